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

// assigneeFilter returns the assignee whose items an entry's digest lists; "" stands for unassigned items. ok is false
// for a schedule without spec.each, whose template's assignee only routes the notification.
func (q *Query) assigneeFilter(entry v1alpha1.ScheduledFor) (assignee string, ok bool) {
	if entry.Name == unassignedEntry {
		return "", true
	}
	return cmp.Or(entry.Assignee, q.schedule.Spec.Template.Spec.Assignee), entry.Name != ""
}

// ListOtherAssignees returns an entry for each assignee who has matching items and no entry in spec.each, sorted by name. Unassigned
// items count as one assignee. These are the entries that v1alpha1.EntryWildcard stands for.
func (q *Query) ListOtherAssignees(work Work, now time.Time) []v1alpha1.ScheduledFor {
	others := map[string]v1alpha1.ScheduledFor{}
	for i := range work.Items {
		item := &work.Items[i]
		isListed := slices.ContainsFunc(q.schedule.Spec.Each, func(entry v1alpha1.ScheduledFor) bool {
			assignee, _ := q.assigneeFilter(entry)
			return entry.Name != v1alpha1.EntryWildcard && apiutil.IsSameAssignee(assignee, item.Spec.Assignee)
		})
		if isListed || !q.Matches(item, now) {
			continue
		}
		// Assignees that differ only in case share a name. The first spelling is kept.
		name := nameEntry(item.Spec.Assignee)
		if _, isKnown := others[name]; !isKnown {
			others[name] = v1alpha1.ScheduledFor{Name: name, Assignee: strings.TrimSpace(item.Spec.Assignee)}
		}
	}
	return slices.SortedFunc(maps.Values(others), func(a, b v1alpha1.ScheduledFor) int { return cmp.Compare(a.Name, b.Name) })
}

// CheckCoverage returns a warning if spec.each leaves the items of some assignees out of every digest, or "".
func (q *Query) CheckCoverage(work Work, now time.Time) string {
	each := q.schedule.Spec.Each
	hasWildcard := slices.ContainsFunc(each, func(e v1alpha1.ScheduledFor) bool { return e.Name == v1alpha1.EntryWildcard })
	if len(each) == 0 || hasWildcard {
		return ""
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

// nameEntry returns a valid entry name that depends only on the assignee, so that replicas create the same item.
func nameEntry(assignee string) string {
	const maxPrefix = 31
	assignee = strings.ToLower(strings.TrimSpace(assignee))
	prefix := invalidNameChars.ReplaceAllString(cmp.Or(assignee, "unassigned"), "-")
	prefix = prefix[:min(len(prefix), maxPrefix)]
	prefix = strings.TrimRight(prefix, "-")
	sum := sha256.Sum256([]byte(assignee))
	name := fmt.Sprintf("%s-%x", prefix, sum[:4])
	return strings.TrimLeft(name, "-")
}
