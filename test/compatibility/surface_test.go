// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package compatibility

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// surface is a set of facts, each a subject with one of its properties.
type surface map[fact]bool

// fact is a line of a baseline. An ordinary fact must remain true. A constraint restricts
// the input, so it may be dropped or relaxed, but not added to an existing subject.
type fact struct{ subject, property string }

const (
	separator        = " | "
	constraintPrefix = "requires "
)

func (f fact) String() string { return f.subject + separator + f.property }

func (s surface) addf(subject, format string, args ...any) {
	s[fact{subject, strings.Join(strings.Fields(fmt.Sprintf(format, args...)), " ")}] = true
}

// addColumns pins each column to its position, so that columns can only be appended.
func (s surface) addColumns(table string, names []string) {
	for i, name := range names {
		s.addf(table, "column %02d %s", i+1, name)
	}
}

func (s surface) String() string {
	lines := make([]string, 0, len(s))
	for f := range s {
		lines = append(lines, f.String()+"\n")
	}
	slices.Sort(lines)
	return strings.Join(lines, "")
}

func parseSurface(text string) surface {
	s := surface{}
	for line := range strings.Lines(text) {
		subject, property, _ := strings.Cut(strings.TrimSpace(line), separator)
		s[fact{subject, property}] = true
	}
	return s
}

func (s surface) groupBySubject() map[string][]string {
	out := map[string][]string{}
	for f := range s {
		out[f.subject] = append(out[f.subject], f.property)
	}
	return out
}

// findBreaks returns the incompatible differences between two surfaces.
func findBreaks(released, current surface) (findings []string) {
	for f := range released {
		if !current[f] && !strings.HasPrefix(f.property, constraintPrefix) {
			findings = append(findings, "removed or changed: "+f.String())
		}
	}
	before := released.groupBySubject()
	added := slices.DeleteFunc(slices.Collect(maps.Keys(current.groupBySubject())), func(subject string) bool { return before[subject] != nil })
	for f := range current {
		if !strings.HasPrefix(f.property, constraintPrefix) || released[f] || before[f.subject] == nil {
			continue
		}
		relaxed := slices.ContainsFunc(before[f.subject], func(old string) bool { return isRelaxed(old, f.property) })
		if !relaxed && !isRuleAbout(f, added) {
			findings = append(findings, "new or stricter validation: "+f.String())
		}
	}
	return findings
}

// isRelaxed reports whether a bound or an enum accepts everything that an older one did.
func isRelaxed(older, newer string) bool {
	keyword, was, _ := strings.Cut(strings.TrimPrefix(older, constraintPrefix), " ")
	is, sameKeyword := strings.CutPrefix(newer, constraintPrefix+keyword+" ")
	var from, to any
	if !sameKeyword || json.Unmarshal([]byte(was), &from) != nil || json.Unmarshal([]byte(is), &to) != nil {
		return false
	}
	switch {
	case keyword == "enum":
		return !slices.ContainsFunc(from.([]any), func(value any) bool { return !slices.Contains(to.([]any), value) })
	case strings.HasPrefix(keyword, "max"):
		return to.(float64) >= from.(float64)
	case strings.HasPrefix(keyword, "min"):
		return to.(float64) <= from.(float64)
	}
	return false
}

// isRuleAbout reports whether a fact is a CEL rule that refers to one of the fields. The rules of
// a new field often have to be declared on its parent, and count as part of the addition.
func isRuleAbout(f fact, fields []string) bool {
	return strings.HasPrefix(f.property, constraintPrefix+"rule ") && slices.ContainsFunc(fields, func(field string) bool {
		relative, isBelow := strings.CutPrefix(field, f.subject+".")
		return isBelow && regexp.MustCompile(`self\.`+regexp.QuoteMeta(relative)+`\b`).MatchString(f.property)
	})
}

// edit replaces a string in an example. finding is a substring of the expected finding, or empty if the edit is
// compatible.
type edit struct{ name, from, to, finding string }

func checkEdits(t *testing.T, describe func(*testing.T, string) surface, example string, edits []edit) {
	t.Helper()
	released := parseSurface(describe(t, example).String())
	for _, e := range edits {
		t.Run(e.name, func(t *testing.T) {
			checkFindings(t, findBreaks(released, describe(t, e.apply(t, example))), e.finding)
		})
	}
}

func (e edit) apply(t *testing.T, example string) string {
	t.Helper()
	if !strings.Contains(example, e.from) {
		t.Fatalf("the example does not contain %q", e.from)
	}
	return strings.Replace(example, e.from, e.to, 1)
}

func checkFindings(t *testing.T, findings []string, want string) {
	t.Helper()
	if got := strings.Join(findings, "\n"); !strings.Contains(got, want) || (want == "" && got != "") {
		t.Errorf("the findings are %q, want %q", findings, want)
	}
}
