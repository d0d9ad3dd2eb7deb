// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package itemquery searches, filters and sorts WorkItems for "kubectl workitem list" and the board.
//
// Its functions are pure: they take objects and the current time, and never modify the objects.
package itemquery

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// PhaseScheduled is the phase of an entry for work whose item a schedule has not created yet.
const PhaseScheduled v1alpha1.WorkItemPhase = "Scheduled"

// ItemPhases are the phases of existing items, and Priorities their priorities. Both start with the most urgent.
var (
	ItemPhases = []v1alpha1.WorkItemPhase{v1alpha1.PhaseOverdue, v1alpha1.PhaseOpen, v1alpha1.PhaseCompleted, v1alpha1.PhaseCancelled}
	Priorities = []v1alpha1.WorkItemPriority{
		v1alpha1.PriorityCritical, v1alpha1.PriorityHigh, v1alpha1.PriorityNormal, v1alpha1.PriorityLow,
	}
)

// Entry is an item with the state that queries use, which is computed once instead of for each comparison.
type Entry struct {
	Item  *v1alpha1.WorkItem
	Phase v1alpha1.WorkItemPhase
	// Due is zero if the item has no due time. A snooze does not change it, so an entry can be Open and past due.
	Due            time.Time
	IsAcknowledged bool
}

// NewEntry evaluates an item at now. It computes the phase instead of reading the status, so that a filter for overdue
// items also finds them while the operator is down.
func NewEntry(item *v1alpha1.WorkItem, now time.Time) Entry {
	decision := lifecycle.Evaluate(item, nil, now) // No providers are passed, because they affect only repeats and reminders.
	phase := decision.Phase
	switch {
	case item.Status.Phase == PhaseScheduled:
		phase = PhaseScheduled // The item is only a preview of one that its schedule will create.
	case phase == v1alpha1.PhaseOverdue && apiutil.IsDigest(item):
		phase = v1alpha1.PhaseOpen // A digest becomes overdue only to trigger its notification. It is not late work.
	}
	return Entry{Item: item, Phase: phase, Due: apiutil.TimeOf(deadline.Of(item).Due), IsAcknowledged: decision.IsAcknowledged}
}

// Priority returns the item's priority, or the default for an item that the API server has not defaulted.
func (e Entry) Priority() v1alpha1.WorkItemPriority {
	return cmp.Or(e.Item.Spec.Priority, v1alpha1.PriorityNormal)
}

// Query selects and orders entries. An entry must pass every filter that is set. The zero value selects all entries,
// by urgency.
type Query struct {
	// Words are lowercase and have no accents. Each must occur in the name, title, description or assignee.
	Words      []string
	Phases     []v1alpha1.WorkItemPhase
	Priorities []v1alpha1.WorkItemPriority
	// Namespaces is not set by Parse, because "list" leaves the choice of a namespace to the API server.
	Namespaces []string
	// Assignee points to the empty string to select unassigned items.
	Assignee     *string
	Acknowledged *bool
	// DueFrom and DueTo are inclusive. If either is set, items without a due time do not match.
	DueFrom, DueTo time.Time
	// Exact is not set by Parse, because the board selects all-day items by day, as its reports do.
	Exact deadline.ExactBounds

	SortBy       SortKey
	IsDescending bool
}

// Select returns the matching entries in order, as a new slice.
func (q *Query) Select(entries []Entry) []Entry {
	selected := slices.DeleteFunc(slices.Clone(entries), func(e Entry) bool { return !q.IsMatch(e) })
	slices.SortFunc(selected, q.Compare)
	return selected
}

// IsMatch reports whether an entry passes all filters.
func (q *Query) IsMatch(e Entry) bool {
	if len(q.Phases) > 0 && !slices.Contains(q.Phases, e.Phase) {
		return false
	}
	if len(q.Priorities) > 0 && !slices.Contains(q.Priorities, e.Priority()) {
		return false
	}
	if q.Acknowledged != nil && *q.Acknowledged != e.IsAcknowledged {
		return false
	}
	if !q.HasNamespace(e.Item.Namespace) {
		return false
	}
	return q.HasAssignee(e) && q.isInDueRange(e) && q.hasWords(e.Item)
}

// HasNamespace reports whether a namespace passes the namespace filter.
func (q *Query) HasNamespace(namespace string) bool {
	return len(q.Namespaces) == 0 || slices.Contains(q.Namespaces, namespace)
}

// HasAssignee reports whether an entry passes the assignee filter.
func (q *Query) HasAssignee(e Entry) bool {
	return q.Assignee == nil || apiutil.IsSameAssignee(*q.Assignee, e.Item.Spec.Assignee)
}

// HasDueRange reports whether the query filters by due time.
func (q *Query) HasDueRange() bool { return !q.DueFrom.IsZero() || !q.DueTo.IsZero() }

// isInDueRange reports whether an entry is due between DueFrom and DueTo. One without a due time matches only a query without
// a range.
func (q *Query) isInDueRange(e Entry) bool {
	if !q.HasDueRange() {
		return true
	}
	first, last := q.Exact.Range(deadline.CalendarOf(e.Item), q.DueFrom, q.DueTo)
	if e.Due.IsZero() || e.Due.Before(first) {
		return false
	}
	return last.IsZero() || !e.Due.After(last)
}

// hasWords reports whether every search word occurs in the item's texts, or is the start of its namespace/name.
func (q *Query) hasWords(item *v1alpha1.WorkItem) bool {
	if len(q.Words) == 0 {
		return true
	}
	text := fold(item.Name + " " + item.Spec.Title + " " + item.Spec.Assignee + " " + item.Spec.Description)
	for _, word := range q.Words {
		// Only a word with a slash, such as "payments/", is compared with namespace/name. Otherwise, a search for "pay"
		// would match every item in the namespace "payments".
		isQualifiedName := strings.Contains(word, "/") && strings.HasPrefix(item.Namespace+"/"+item.Name, word)
		if !isQualifiedName && !strings.Contains(text, word) {
			return false
		}
	}
	return true
}
