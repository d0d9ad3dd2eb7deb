// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package digest

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// assigneeFilter returns the assignee whose items are listed in the digest for an entry of spec.each. The empty assignee
// selects the unassigned items. If isFiltered is false, the digest lists the items of all assignees.
func (q *Query) assigneeFilter(entry v1alpha1.ScheduledFor) (assignee string, isFiltered bool) {
	if entry.Name == unassignedEntry {
		return "", true // ListOtherAssignees generated this entry. It must not fall back to the template's assignee.
	}
	assignee = cmp.Or(entry.Assignee, q.schedule.Spec.Template.Spec.Assignee)
	// The entry has no name if the schedule has no spec.each. The schedule's only digest then lists the items of all
	// assignees, and the template's assignee only selects who is notified.
	return assignee, entry.Name != ""
}

// FindListedAssignee is like assigneeFilter, for a digest that was already created.
func FindListedAssignee(item *v1alpha1.WorkItem) (assignee string, isFiltered bool) {
	entry := item.Labels[v1alpha1.LabelEntry]
	if entry == unassignedEntry {
		return "", true
	}
	return strings.TrimSpace(item.Spec.Assignee), entry != ""
}

// ListOtherAssignees expands the wildcard "*" in spec.each. It returns an entry for each assignee who has matching items
// and is not covered by another entry of spec.each. All unassigned items share one entry. The result is sorted by name.
func (q *Query) ListOtherAssignees(work Work, now time.Time) []v1alpha1.ScheduledFor {
	others := map[string]v1alpha1.ScheduledFor{}
	for i := range work.Items {
		item := &work.Items[i]
		if q.hasEntryFor(item.Spec.Assignee) || !q.Matches(item, now) {
			continue
		}
		// "Ada" and "ada" get the same entry name. The first spelling is kept as the assignee.
		entryName := nameEntry(item.Spec.Assignee)
		if _, isKnown := others[entryName]; !isKnown {
			others[entryName] = v1alpha1.ScheduledFor{Name: entryName, Assignee: strings.TrimSpace(item.Spec.Assignee)}
		}
	}
	return slices.SortedFunc(maps.Values(others), func(a, b v1alpha1.ScheduledFor) int { return cmp.Compare(a.Name, b.Name) })
}

// hasEntryFor reports whether an entry of spec.each, other than the wildcard, lists the items of an assignee.
func (q *Query) hasEntryFor(assignee string) bool {
	return slices.ContainsFunc(q.schedule.Spec.Each, func(entry v1alpha1.ScheduledFor) bool {
		entryAssignee, _ := q.assigneeFilter(entry)
		return entry.Name != v1alpha1.EntryWildcard && apiutil.IsSameAssignee(entryAssignee, assignee)
	})
}

// CheckCoverage returns a warning if some assignees have matching items but no entry in spec.each, and otherwise "".
func (q *Query) CheckCoverage(work Work, now time.Time) string {
	each := q.schedule.Spec.Each
	hasWildcard := slices.ContainsFunc(each, func(e v1alpha1.ScheduledFor) bool { return e.Name == v1alpha1.EntryWildcard })
	if len(each) == 0 || hasWildcard {
		return "" // Either one digest lists all items, or every assignee gets one.
	}
	others := q.ListOtherAssignees(work, now)
	if len(others) == 0 {
		return ""
	}
	example := cmp.Or(toLine(others[0].Assignee, maxAssignee), "(unassigned)")
	return fmt.Sprintf(`no digest lists the items of %s, such as %s; add {name: "*"} to spec.each to give each assignee a digest`,
		apiutil.Pluralize(len(others), "assignee", "assignees"), example)
}

var (
	invalidNameChars = regexp.MustCompile(`[^a-z0-9]+`)
	unassignedEntry  = nameEntry("")
)

// nameEntry returns the name of an assignee's generated entry: a readable prefix, and a hash that separates assignees with
// the same prefix. The name depends only on the assignee, so that all replicas create the same digest item.
func nameEntry(assignee string) string {
	const maxPrefix = 31 // With the hyphen and 8 hash digits, the name has at most the 40 characters that an entry allows.
	assignee = strings.ToLower(strings.TrimSpace(assignee))
	prefix := invalidNameChars.ReplaceAllString(cmp.Or(assignee, "unassigned"), "-")
	prefix = prefix[:min(len(prefix), maxPrefix)]
	prefix = strings.TrimRight(prefix, "-")
	sum := sha256.Sum256([]byte(assignee))
	name := fmt.Sprintf("%s-%x", prefix, sum[:4])
	return strings.TrimLeft(name, "-") // The prefix may be empty, or start with a replaced character as in "@ada".
}
