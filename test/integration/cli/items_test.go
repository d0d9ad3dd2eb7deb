// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// yamlBlock matches a manifest in a Markdown page.
var yamlBlock = regexp.MustCompile("(?s)```yaml\n(.*?)```")

// topLevelKind distinguishes a complete manifest from a fragment.
var topLevelKind = regexp.MustCompile(`(?m)^kind:`)

func readItemsPage(t *testing.T) string {
	t.Helper()
	return readDocsPage(t, "guides/work-items.md")
}

// readDocsPage returns the content of a file in docs/.
func readDocsPage(t *testing.T, name string) string {
	t.Helper()
	root, err := controlplane.ModuleRoot()
	if err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile(filepath.Join(root, "docs", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(page)
}

func TestManifestsInTheDocsWorkUnchanged(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	_, cronJobExample, found := strings.Cut(readDocsPage(t, "guides/sources.md"), "\n## Monitor a CronJob\n")
	if !found {
		t.Fatal("want a CronJob example in the guide to sources")
	}
	page := readItemsPage(t) + readDocsPage(t, "guides/escalations-and-reminders.md") +
		readDocsPage(t, "operations/monitoring.md") + cronJobExample + readDocsPage(t, "guides/schedules.md") +
		readDocsPage(t, "guides/quiet-hours-and-grouping.md") + readDocsPage(t, "guides/digests.md")
	manifests := slices.DeleteFunc(yamlBlock.FindAllStringSubmatch(page, -1), func(m []string) bool { return !topLevelKind.MatchString(m[1]) })
	for i, m := range manifests {
		file := strconv.Itoa(i) + ".yaml"
		if err := os.WriteFile(filepath.Join(term.dir, file), []byte(m[1]), 0o600); err != nil {
			t.Fatal(err)
		}
		if output, code := term.run("kubectl apply --validate=strict -f " + file); code != 0 || strings.Contains(output, "Warning") {
			t.Errorf("kubectl rejects\n%s\n%s", m[1], output)
		}
	}
	if len(manifests) < 9 {
		t.Errorf("the pages have %d manifests, want at least 9", len(manifests))
	}
}

func TestDocsExplainEveryNoticeValue(t *testing.T) {
	t.Parallel()
	page := readItemsPage(t)
	for _, n := range diagnosis.Notices {
		if !strings.Contains(page, "| `"+string(n.Notice)+"` |") {
			t.Errorf("the page does not explain %s", n.Notice)
		}
	}
}

func TestAlternativeCommandFormsAreAccepted(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	for _, name := range []string{"renew-ingress-certificate", "rotate-database-password"} {
		term.Item(name, wrappers.Notify("ops-webhook"))
	}
	for _, line := range []string{
		"snooze renew-ingress-certificate 2h",
		"list renew-ingress-certificate",
		"get workitems",
		"complete workitem renew-ingress-certificate",
		"complete workitems/nope",
	} {
		term.record("kubectl workitem " + line)
	}
	term.checkGolden("meant")
}
