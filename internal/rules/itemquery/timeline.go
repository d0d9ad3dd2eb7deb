// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itemquery

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// MaxRenewals is the most dates that one due time's renewals add to a selection. More than a year of a daily item fits.
const MaxRenewals = 400

// Timeline has all deadlines of an item in a compact form, so that a cache need not keep the item's history.
type Timeline struct {
	Current Entry
	// Past is ordered by due time.
	Past []Entry
	// Renewals follow the current deadline. It is nil unless the item is active and renews.
	Renewals *deadline.Series
	// Start is when the current deadline was set, or zero. The dates of Renewals up to then do not count as skipped.
	Start time.Time
	// GapEnd is the time before which deadlines may be missing from Past, or zero if there is no sign of that.
	GapEnd time.Time
}

// NewTimeline returns the current and the later deadlines of an item. Package report adds the past ones.
func NewTimeline(item *v1alpha1.WorkItem, now time.Time) Timeline {
	t := Timeline{Current: NewEntry(item, now)}
	if !t.Current.IsFinished() {
		t.Renewals = deadline.SeriesAfter(item, t.Current.Due.In(now.Location()))
	}
	return t
}

// At returns the timeline of the unchanged item at a later time.
func (t Timeline) At(now time.Time) Timeline {
	evaluated := NewEntry(t.Current.Item, now)
	t.Current.Phase = evaluated.Phase
	t.Current.IsAcknowledged = evaluated.IsAcknowledged
	return t
}

// Selection is the deadlines of one item that match a query.
type Selection struct {
	Entries []Entry
	// OmittedFrom is the first due time that exceeds MaxRenewals, or zero if none does.
	OmittedFrom time.Time
}

// Select returns the matching deadlines of an item: past, skipped, current and projected. Every list and report uses it.
func (q *Query) Select(t *Timeline) Selection {
	var selected Selection
	// A search is the slowest filter, and most deadlines have the texts of the one before.
	var compared *Entry
	hasProperties := false
	for i, past := range t.Past {
		if !q.hasPhase(past.Phase) || !q.isInDueRange(past) {
			continue
		}
		if compared == nil || past.Title != compared.Title || past.Assignee != compared.Assignee || past.Priority() != compared.Priority() {
			compared = &t.Past[i]
			hasProperties = q.hasProperties(past)
		}
		if hasProperties {
			selected.Entries = append(selected.Entries, past)
		}
	}
	if q.IsMatch(t.Current) {
		selected.Entries = append(selected.Entries, t.Current)
	}
	if t.Renewals != nil {
		q.addRenewals(&selected, t)
	}
	return selected
}

// addRenewals adds the matching dates after the current deadline. Those that have passed are skipped, as a renewal would skip them.
func (q *Query) addRenewals(selected *Selection, t *Timeline) {
	e := t.Current
	e.IsAcknowledged = false
	hasOnlyCurrent := !q.HasDueRange() && !q.HasForecast && !q.hasPhase(PhaseSkipped)
	if hasOnlyCurrent || !q.hasProperties(e) {
		return
	}
	series := t.Renewals.IfOpenUntil(q.Now)
	first, last := q.DueRange(e.Calendar())
	skipped := series.CountUpTo(q.Now)

	// The dates from begin to end, as counted by Series.At, are selected.
	begin := series.CountUpTo(first.Add(-time.Nanosecond)) + 1
	begin = max(begin, min(series.CountUpTo(t.Start), skipped)+1)
	if !q.hasPhase(PhaseSkipped) {
		begin = max(begin, skipped+1)
	}
	end := skipped
	if q.hasPhase(PhaseScheduled) {
		end = max(end, q.countProjected(series, t.Current))
	}
	if !last.IsZero() {
		end = min(end, series.CountUpTo(last))
	}
	if end-begin >= MaxRenewals {
		end = begin + MaxRenewals - 1
		selected.OmittedFrom = series.At(end + 1)
	}
	for n := begin; n <= end; n++ {
		e.Due = series.At(n)
		e.Index = len(t.Past) + n
		e.Kind, e.Phase = Projected, PhaseScheduled
		if n <= skipped {
			e.Kind, e.Phase = Past, PhaseSkipped
		}
		selected.Entries = append(selected.Entries, e)
	}
}

// countProjected returns the number of the last date of a series that the query asks for.
func (q *Query) countProjected(series deadline.Series, current Entry) int {
	first, last := q.DueRange(current.Calendar())
	if q.HasForecast && !last.IsZero() {
		return series.CountUpTo(last)
	}
	count := series.CountUpTo(q.ForecastEnd())
	if current.Due.Before(first) {
		// Work that is due every three years must not look as if it had ended.
		next := max(series.CountUpTo(first.Add(-time.Nanosecond)), series.CountUpTo(q.Now)) + 1
		count = max(count, next)
	}
	return count
}

// MayLack reports whether an item may have had matching deadlines that its history no longer has.
func (q *Query) MayLack(t *Timeline) bool {
	if !q.DueFrom.Before(t.GapEnd) {
		return false
	}
	lost := t.Current
	lost.IsAcknowledged = false
	return slices.ContainsFunc(FinishedPhases, q.hasPhase) && q.hasProperties(lost)
}
