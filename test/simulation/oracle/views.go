// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"
)

// checkViews compares what a user saw with the item, and with the deadlines that it has had.
func (j *journalJudge) checkViews(e Entry, earlier []Entry) {
	for _, view := range e.Views.Items {
		j.checkItemView(e, view)
	}
	outcomes := j.listOutcomes(e, earlier)
	if j.isDueToday(e) {
		outcomes[e.Before.Due] = "Open"
	}
	for _, due := range slices.SortedFunc(maps.Keys(outcomes), time.Time.Compare) {
		j.checkRow(e, "export", e.Views.Export, due, outcomes[due])
		if strings.HasPrefix(j.dayOf(due), e.Views.Month.Format("2006-01")) {
			j.checkRow(e, "export --period", e.Views.MonthExport, due, outcomes[due])
		}
	}
	for _, row := range e.Views.Export {
		if strings.HasPrefix(row.Outcome, Completed) {
			j.record(ReportComplete, e.At, mayBeCompleted(row, earlier), "export has %q, which no one has completed", row)
		}
	}
	isSame := slices.Equal(e.Views.MonthDownload, e.Views.MonthExport)
	j.record(DownloadComplete, e.At, isSame, "the board has %q, but export has %q", e.Views.MonthDownload, e.Views.MonthExport)
}

func (j *journalJudge) dayOf(t time.Time) string {
	return t.In(cmp.Or(j.DayZone, j.Zone, time.UTC)).Format(time.DateOnly)
}

func (j *journalJudge) isSameDay(a, b time.Time) bool {
	return j.DayZone != nil && j.dayOf(a) == j.dayOf(b)
}

func (j *journalJudge) isDueToday(e Entry) bool {
	return j.DayZone != nil && e.Before.State == Active && j.dayOf(e.At) == j.dayOf(e.Before.Due)
}

func (j *journalJudge) checkItemView(e Entry, view ItemView) {
	item := e.Before
	check := ViewsAgree
	if item.State == Active && item.SnoozedUntil.After(item.Due) {
		check = SnoozeIsSeparate
	}
	if view.Dates != nil {
		hasDue := slices.ContainsFunc(view.Dates, item.Due.Equal)
		j.record(check, e.At, hasDue, "%s does not show the due time %s. %s", view.Name, formatDate(item.Due), view.Text)
	}
	if item.State == Active && item.Due.Before(e.At) {
		j.record(check, e.At, !strings.HasPrefix(view.RelativeDue, "in "), "%s shows a missed date as due %s", view.Name, view.RelativeDue)
	}
	if view.Days != nil {
		hasDueDay := j.DayZone != nil && slices.Contains(view.Days, j.dayOf(item.Due))
		j.record(check, e.At, hasDueDay, "%s shows the days %s for the due time %s", view.Name, view.Days, formatDate(item.Due))
	}
	if view.State == "Due today" && j.DayZone != nil {
		j.record(ViewsAgree, e.At, j.isDueToday(e), "%s shows an item that is %s as due today", view.Name, item)
		return
	}
	if view.State != "" {
		j.record(ViewsAgree, e.At, isStateWord(view.State, item, e.At), "%s shows %q for an item that is %s", view.Name, view.State, item)
	}
}

// isStateWord reports whether a view's word for an item leaves the user with the right belief.
func isStateWord(word string, item ItemState, now time.Time) bool {
	if item.State != Active || word == Completed || word == Cancelled {
		return word == item.State
	}
	isMissed := !item.Due.After(now)
	if item.SnoozedUntil.After(now) {
		return word != overdue || isMissed
	}
	if word == "Acknowledged" {
		return true // This is explain's word both before and after the due time.
	}
	return word != "Snoozed" && (word == overdue) == isMissed
}

// anyOutcome stands for a deadline that must be in a report, but whose outcome the journal does not decide.
const anyOutcome = ""

// wasLeftFinished reports whether a manifest has reopened the item by moving it from a finished due time to an earlier one.
func (j *journalJudge) wasLeftFinished(due time.Time) bool {
	return slices.ContainsFunc(j.Entries, func(e Entry) bool {
		return e.Kind == Reschedule && e.Before.State != Active && e.Before.Due.Equal(due) && e.After.Due.Before(due)
	})
}

// listOutcomes returns the due times that a report must have at the time of an entry, with the start of their outcomes.
func (j *journalJudge) listOutcomes(look Entry, earlier []Entry) map[time.Time]string {
	outcomes := map[time.Time]string{}
	var lastCompleted time.Time
	isCompletedAgain := false
	for i, e := range earlier[1:] { // The first entry creates the item.
		staysFinished := e.Before.State != Active && e.After.State != Active
		if staysFinished && e.Before.State != e.After.State {
			outcomes[e.Before.Due] = e.After.State // For example, the user has cancelled a completed item.
		}
		canComplete := e.Before.State == Active || e.Named.Equal(e.Before.Due) // A finished item ignores any other due time.
		if _, isKnown := outcomes[e.Named]; isKnown && e.Kind == Complete && e.keepsDeadline() && canComplete {
			lastCompleted = e.Named // A user has completed an earlier due time again.
			isCompletedAgain = e.Named.Before(e.Before.Due) && j.wasLeftFinished(e.Named)
		}
		if e.Kind == Reopen && (e.IsWarned || isCompletedAgain) && e.keepsDeadline() {
			delete(outcomes, lastCompleted) // The completion is undone, and the due time stays.
		}
		if e.keepsDeadline() {
			continue
		}
		if outcome, has := outcomes[e.Before.Due]; has && staysFinished && j.isSameDay(e.Before.Due, e.After.Due) {
			// Another hour of a finished day is the same deadline.
			delete(outcomes, e.Before.Due)
			outcomes[e.After.Due] = outcome
			if lastCompleted.Equal(e.Before.Due) {
				lastCompleted = e.After.Due
			}
		}
		isCorrection := e.After.Due.Before(e.Before.Due) || j.isSameDay(e.Before.Due, e.After.Due)
		if e.Before.State == Active && e.Before.Due.Before(e.At) && !j.isDueToday(e) && !isCorrection && !isTypo(earlier[:i+2]) {
			outcomes[e.Before.Due] = anyOutcome // A date that was missed stays in reports, even if it is postponed.
		}
		if e.completesDeadline() {
			lastCompleted = e.Before.Due
			outcomes[lastCompleted] = Completed
		}
		if e.Kind == Reopen {
			delete(outcomes, lastCompleted)
		}
		if e.After.State == Active {
			// It is open again, even at another hour of a whole day.
			maps.DeleteFunc(outcomes, func(due time.Time, _ string) bool { return due.Equal(e.After.Due) || j.isSameDay(due, e.After.Due) })
		}
	}
	item := look.Before
	switch {
	case item.State != Active:
		outcomes[item.Due] = item.State
	case item.Due.After(look.At):
		outcomes[item.Due] = "Open"
	default:
		outcomes[item.Due] = overdue
	}
	return outcomes
}

// isTypo reports whether the last entry replaces a due time that had already passed when it was set, less than an hour earlier.
func isTypo(entries []Entry) bool {
	last := entries[len(entries)-1]
	for _, e := range slices.Backward(entries[:len(entries)-1]) {
		if !e.Before.Due.Equal(e.After.Due) {
			return last.At.Sub(e.At) < time.Hour && !e.After.Due.After(e.At)
		}
	}
	return false
}

func (r Row) isDue(due time.Time) bool {
	shown := due.In(r.Zone)
	return r.Due == shown.Format(time.DateTime) || r.Due == shown.Format(time.DateOnly)
}

func (j *journalJudge) checkRow(e Entry, name string, rows []Row, due time.Time, outcome string) {
	hasRow := slices.ContainsFunc(rows, func(r Row) bool { return r.isDue(due) && strings.HasPrefix(r.Outcome, outcome) })
	j.record(ReportComplete, e.At, hasRow, "%s lacks %s %s: %q", name, formatDate(due), outcome, rows)
}

// mayBeCompleted reports whether a completion has named the due time of a row, or the item was completed while it had it.
func mayBeCompleted(row Row, entries []Entry) bool {
	return slices.ContainsFunc(entries, func(e Entry) bool {
		if e.After.State == Completed && row.isDue(e.After.Due) {
			return true
		}
		if e.completesDeadline() && row.isDue(e.Before.Due) {
			return true
		}
		return e.Kind == Complete && row.isDue(e.Named)
	})
}
