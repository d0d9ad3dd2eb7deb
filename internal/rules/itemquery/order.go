// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itemquery

import (
	"cmp"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// SortKey names an order of entries.
type SortKey string

const (
	// SortByUrgency starts with overdue items, by priority and then unacknowledged first. Open work follows by due time,
	// which puts snoozed items that are past due first. Finished items come last.
	SortByUrgency SortKey = "urgency"
	// SortByDue starts with the earliest due time and ends with the items that have none.
	SortByDue SortKey = "due"
	// SortByPriority starts with Critical.
	SortByPriority SortKey = "priority"
	// SortByName is alphabetical.
	SortByName SortKey = "name"
	// SortByTitle is alphabetical, ignoring case.
	SortByTitle SortKey = "title"
	// SortByAssignee is alphabetical, ignoring case, and ends with the unassigned items.
	SortByAssignee SortKey = "assignee"
	// SortByCreated starts with the oldest item.
	SortByCreated SortKey = "created"
)

// SortKeys lists all keys.
var SortKeys = []SortKey{SortByUrgency, SortByDue, SortByPriority, SortByName, SortByTitle, SortByAssignee, SortByCreated}

// Compare orders entries by the sort key, then by urgency, namespace and name. The order is total, so a list that is shown
// in pages neither repeats nor skips an item.
func (q *Query) Compare(a, b Entry) int {
	if q.IsDescending {
		a, b = b, a
	}
	if order := compareByKey(q.SortBy, a, b); order != 0 {
		return order
	}
	if order := compareUrgency(a, b); order != 0 {
		return order
	}
	return cmp.Or(strings.Compare(a.Item.Namespace, b.Item.Namespace), strings.Compare(a.Item.Name, b.Item.Name))
}

// compareByKey orders entries by one key. It returns 0 for SortByUrgency, because Compare then breaks the tie by urgency.
func compareByKey(key SortKey, a, b Entry) int {
	switch key {
	case SortByDue:
		return CompareDue(a, b)
	case SortByPriority:
		return comparePriority(a, b)
	case SortByName:
		return strings.Compare(a.Item.Name, b.Item.Name)
	case SortByTitle:
		return compareText(a.Title, b.Title)
	case SortByAssignee:
		return compareText(a.Assignee, b.Assignee)
	case SortByCreated:
		return a.Item.CreationTimestamp.Compare(b.Item.CreationTimestamp.Time)
	case SortByUrgency:
	}
	return 0
}

// compareUrgency implements SortByUrgency. Overdue items are all late, so they are ordered by priority first. Other items
// are ordered by due time first.
func compareUrgency(a, b Entry) int {
	if order := RankPhase(a.Phase) - RankPhase(b.Phase); order != 0 {
		return order
	}
	if a.Phase == v1alpha1.PhaseOverdue {
		return cmp.Or(comparePriority(a, b), compareFalseFirst(a.IsAcknowledged, b.IsAcknowledged), CompareDue(a, b))
	}
	return cmp.Or(CompareDue(a, b), comparePriority(a, b))
}

// RankPhase returns the sort order of a phase: overdue, then open or scheduled, then finished.
func RankPhase(phase v1alpha1.WorkItemPhase) int {
	if phase == v1alpha1.PhaseOverdue {
		return 0
	}
	if slices.Contains(FinishedPhases, phase) {
		return 2
	}
	return 1
}

// CompareDue orders entries by due time. Those without one come last.
func CompareDue(a, b Entry) int {
	return datetime.CompareZeroLast(a.Due, b.Due)
}

func comparePriority(a, b Entry) int {
	return slices.Index(Priorities, a.Priority()) - slices.Index(Priorities, b.Priority())
}

// compareText ignores case, and sorts empty text last.
func compareText(a, b string) int {
	return cmp.Or(compareFalseFirst(a == "", b == ""), strings.Compare(strings.ToLower(a), strings.ToLower(b)))
}

func compareFalseFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}
