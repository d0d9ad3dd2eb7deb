// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package itemquery searches, filters and sorts the deadlines of WorkItems for the lists, the board and the reports.
//
// Its functions are pure: they take objects and the current time, and never modify the objects.
package itemquery

import (
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// Query selects and orders entries. An entry must pass every filter that is set. The zero value selects all entries,
// by urgency.
type Query struct {
	// Now is the present time in the reader's zone.
	Now time.Time
	// Words are lowercase and have no accents. Each must occur in the name, title, description or assignee.
	Words      []string
	Phases     []v1alpha1.WorkItemPhase
	Priorities []v1alpha1.WorkItemPriority
	// Namespaces is not set by Parse, because "list" leaves the choice of a namespace to the API server.
	Namespaces []string
	// Assignee points to the empty string to select unassigned items. Aliases are other names of that person.
	Assignee     *string
	Aliases      []string
	Acknowledged *bool
	// DueFrom and DueTo are inclusive. If either is set, items without a due time do not match.
	DueFrom, DueTo time.Time
	Exact          deadline.ExactBounds
	// HasForecast selects all later dates of recurring work, up to ForecastEnd. Without it, only the next one is selected.
	HasForecast bool
	// IsOpenAllDay is set by the board, on which all-day work is not overdue on its day, even if it has notified. That applies to
	// its phase, and to the bound "now", which separates overdue work from the rest.
	IsOpenAllDay bool

	SortBy       SortKey
	IsDescending bool
}

// IsMatch reports whether an entry passes all filters.
func (q *Query) IsMatch(e Entry) bool {
	return q.hasPhase(q.shownPhase(e)) && q.isInDueRange(e) && q.hasProperties(e)
}

func (q *Query) shownPhase(e Entry) v1alpha1.WorkItemPhase {
	if q.IsOpenAllDay && e.Phase == v1alpha1.PhaseOverdue && e.Calendar().IsDueToday(e.Due, q.Now) {
		return v1alpha1.PhaseOpen
	}
	return e.Phase
}

func (q *Query) hasPhase(phase v1alpha1.WorkItemPhase) bool {
	return len(q.Phases) == 0 || slices.Contains(q.Phases, phase)
}

// hasProperties applies the filters other than the phase and the due time.
func (q *Query) hasProperties(e Entry) bool {
	if len(q.Priorities) > 0 && !slices.Contains(q.Priorities, e.Priority()) {
		return false
	}
	if q.Acknowledged != nil && *q.Acknowledged != e.IsAcknowledged {
		return false
	}
	return q.HasNamespace(e.Item.Namespace) && q.HasAssignee(e) && q.hasWords(e)
}

// HasNamespace reports whether a namespace passes the namespace filter.
func (q *Query) HasNamespace(namespace string) bool {
	return len(q.Namespaces) == 0 || slices.Contains(q.Namespaces, namespace)
}

// HasAssignee reports whether an entry passes the assignee filter.
func (q *Query) HasAssignee(e Entry) bool {
	return q.Assignee == nil || e.IsAssignedTo(*q.Assignee) || slices.ContainsFunc(q.Aliases, e.IsAssignedTo)
}

// HasDueRange reports whether the query filters by due time.
func (q *Query) HasDueRange() bool { return !q.DueFrom.IsZero() || !q.DueTo.IsZero() }

// IsPeriod reports whether the due range consists of days, as that of a report does. A range such as "up to now" or "within 30d"
// asks for work that is still to do.
func (q *Query) IsPeriod() bool { return q.HasDueRange() && !q.Exact.From && !q.Exact.To }

// DueRange returns the first and last due time that the query selects for an item. A zero time leaves that side open.
func (q *Query) DueRange(calendar deadline.Calendar) (first, last time.Time) {
	first, last = q.Exact.Range(calendar, q.DueFrom, q.DueTo)
	if !q.IsOpenAllDay || !calendar.IsAllDay {
		return first, last
	}
	today := datetime.StartOfDay(q.Now.In(calendar.Zone), calendar.Zone)
	if q.Exact.From && first.Equal(q.Now) {
		first = today
	}
	if q.Exact.To && last.Equal(q.Now) {
		last = today.Add(-time.Second)
	}
	return first, last
}

// ForecastEnd returns the time up to which all dates of recurring work are selected, or zero. A range without an end lasts a year.
func (q *Query) ForecastEnd() time.Time {
	if !q.HasForecast {
		return time.Time{}
	}
	if !q.DueTo.IsZero() {
		return q.DueTo
	}
	return datetime.Later(q.DueFrom, q.Now).AddDate(1, 0, 0).Add(-time.Second)
}

// isInDueRange reports whether an entry is due between DueFrom and DueTo. One without a due time matches only a query without
// a range.
func (q *Query) isInDueRange(e Entry) bool {
	if !q.HasDueRange() {
		return true
	}
	first, last := q.DueRange(e.Calendar())
	if e.Due.IsZero() || e.Due.Before(first) {
		return false
	}
	return last.IsZero() || !e.Due.After(last)
}

// hasWords reports whether every search word occurs in the entry's texts, or is the start of its namespace/name.
func (q *Query) hasWords(e Entry) bool {
	if len(q.Words) == 0 {
		return true
	}
	item := e.Item
	text := fold(item.Name + " " + e.Title + " " + e.Assignee + " " + item.Spec.Description)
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
