// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package compatibility

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// stepTitle matches the bold title of an entry in an ordered list.
var stepTitle = regexp.MustCompile(`(?m)^\d+\. \*\*(.+?)\.?\*\*`)

// listUpgradeSteps returns the titles under "Upgrade steps" in the newest section of a changelog.
func listUpgradeSteps(changelogText string) []string {
	_, releases, _ := strings.Cut(changelogText, "\n## ")
	newest, _, _ := strings.Cut(releases, "\n## ")
	_, steps, _ := strings.Cut(newest, "\n### Upgrade steps\n")
	steps, _, _ = strings.Cut(steps, "\n### ")
	var titles []string
	for _, match := range stepTitle.FindAllStringSubmatch(steps, -1) {
		titles = append(titles, match[1])
	}
	return titles
}

// checkAccepted returns the findings that are not accepted with an upgrade step, and the accepted ones that no longer occur.
func checkAccepted(findings []string, acceptedText, changelogText string) (problems []string) {
	steps := listUpgradeSteps(changelogText)
	var accepted []string
	step := ""
	for line := range strings.Lines(acceptedText) {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		if title, isStep := strings.CutPrefix(line, "step: "); isStep {
			step = title
			continue
		}
		accepted = append(accepted, line)
		if !slices.Contains(steps, step) {
			problems = append(problems, fmt.Sprintf("accepted, but the changelog has no upgrade step %q: %s", step, line))
		}
		if !slices.Contains(findings, line) {
			problems = append(problems, "accepted, but no longer found: "+line)
		}
	}
	for _, finding := range findings {
		if !slices.Contains(accepted, finding) {
			problems = append(problems, finding)
		}
	}
	slices.Sort(problems)
	return problems
}

func TestABreakNeedsItsLineAndItsUpgradeStep(t *testing.T) {
	const (
		finding  = "metrics: removed or changed: sent_total | type counter"
		accepted = "# A comment.\nstep: Dashboards\n" + finding + "\n"
		step     = "1. **Dashboards.** Use `delivered_total`.\n"
		start    = "# Changelog\n\n## [Unreleased]\n\n### Upgrade steps\n\n"
	)
	for name, c := range map[string]struct {
		findings                  []string
		accepted, changelog, want string
	}{
		"both":                     {[]string{finding}, accepted, start + step, ""},
		"no line":                  {[]string{finding}, "", start + step, finding},
		"no step":                  {[]string{finding}, accepted, start, `no upgrade step "Dashboards"`},
		"line without a step":      {[]string{finding}, finding, start + step, `no upgrade step ""`},
		"step under other heading": {[]string{finding}, accepted, start + "### Added\n\n" + step, "no upgrade step"},
		"step of an older release": {[]string{finding}, accepted, start + "## [0.1.0]\n\n### Upgrade steps\n\n" + step, "no upgrade step"},
		"break was undone":         {nil, accepted, start + step, "no longer found"},
	} {
		t.Run(name, func(t *testing.T) { checkFindings(t, checkAccepted(c.findings, c.accepted, c.changelog), c.want) })
	}
}
