// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"strings"
	"time"
)

const day = 24 * time.Hour

// checkDates checks that an entry loses no date that a user or a manifest has set.
func (j *journalJudge) checkDates(e Entry, earlier []Entry) {
	if e.Kind == Reschedule {
		j.checkSync(e, earlier)
		return
	}
	j.checkEnteredDate(e)
	if e.Before.State != Active {
		return
	}
	j.checkOldMessage(e, earlier)
	if e.Kind == Complete {
		j.checkRepeat(e, earlier)
		j.checkNextDeadline(e, earlier)
		j.checkOldDate(e, earlier)
	}
}

// checkNotified requires an overdue notification if the deadline that an entry has set passes unchanged.
func (j *journalJudge) checkNotified(e Entry, following []Entry) {
	// A due time that is corrected within the past continues the occurrence, which was already notified.
	if e.After.State != Active || !e.After.Due.After(e.At) {
		return
	}
	j.expectOverdue(DateNotified, e.After.Due, later(e.After.Due, e.After.SnoozedUntil), following)
}

// checkAnnounced is checkNotified without trusting the item's state: only the commands up to the entry can excuse a silence.
func (j *journalJudge) checkAnnounced(e Entry, entries, following []Entry) {
	due := e.After.Due
	isDue := func(t time.Time) bool { return t.Equal(due) || j.isSameDay(t, due) }
	wasActedOn := slices.ContainsFunc(entries, func(o Entry) bool {
		canSilence := o.Kind == Complete || o.Kind == Cancel || o.Kind == Snooze
		return canSilence && (isDue(o.Before.Due) || isDue(o.Named))
	})
	if due.After(e.At) && !wasActedOn {
		j.expectOverdue(DeadlineAnnounced, due, due, following)
	}
}

// expectOverdue requires an overdue notification at a time, unless another entry precedes that.
func (j *journalJudge) expectOverdue(check Check, due, at time.Time, following []Entry) {
	until := j.End
	if len(following) > 0 {
		until = following[0].At
	}
	if !at.Before(until) {
		return
	}
	isNotified := slices.ContainsFunc(j.messages, func(m *message) bool {
		return m.kind == overdue && m.due.Equal(due) && span{at, at.Add(Grace)}.has(m.At)
	})
	j.record(check, at, isNotified, "no overdue notification names %s", formatDate(due))
}

func (j *journalJudge) checkEnteredDate(e Entry) {
	if e.Date.IsZero() || !e.IsOffered {
		return
	}
	applies := e.After.Due.Equal(e.Date)
	if e.Kind == Complete {
		applies = e.After.Due.In(e.Date.Location()).Format(time.DateOnly) == e.Date.Format(time.DateOnly)
	}
	applies = applies && e.After.State == Active
	isRefused := e.IsWarned && e.keepsDeadline()
	j.record(DateApplied, e.At, applies || isRefused, "the user entered %s, but the item is %s", e.Date, e.After)
}

// checkSync checks a new date in the manifest. Whichever date loses, that one or the user's, a warning must name it.
func (j *journalJudge) checkSync(e Entry, earlier []Entry) {
	if e.Before.State != Active {
		return
	}
	if !e.After.Due.Equal(e.Date) {
		wasCompleted := slices.ContainsFunc(earlier, func(o Entry) bool { return o.completesDeadline() && o.Before.Due.Equal(e.Date) })
		isNamed := strings.Contains(e.After.IgnoredWarning, formatDate(e.Date))
		keepsDay := slices.ContainsFunc(earlier, func(o Entry) bool {
			return (o.Kind == Create || o.Kind == Reschedule) && j.isSameDay(o.Date, e.Date)
		})
		j.record(DateApplied, e.At, wasCompleted || isNamed || keepsDay, "the manifest's date is ignored without a warning")
	}
	if dropsUserDate(e, earlier) {
		dropped := formatDate(e.Before.Due)
		j.record(DroppedWithWarning, e.At, strings.Contains(e.After.DroppedWarning, dropped), "no warning names %s", dropped)
	}
}

// dropsUserDate reports whether a sync has replaced a date that a user had set, and that was still to be notified.
func dropsUserDate(e Entry, earlier []Entry) bool {
	if e.Kind != Reschedule || e.After.Due.Equal(e.Before.Due) || !e.Before.Due.After(e.At) {
		return false
	}
	synced, hasManifest := findManifestDate(earlier)
	return hasManifest && !synced.Equal(e.Before.Due) // A manifest may replace its own date.
}

// findManifestDate returns the date that the manifest had after the entries.
func findManifestDate(entries []Entry) (date time.Time, isFound bool) {
	for _, e := range slices.Backward(entries) {
		if e.Kind == Create || e.Kind == Reschedule {
			return e.Date, true
		}
	}
	return time.Time{}, false
}

func (j *journalJudge) checkOldMessage(e Entry, earlier []Entry) {
	if e.Named.IsZero() || !e.Named.Before(e.Before.Due) || e.Kind == Reopen {
		return
	}
	if e.Kind == Complete && j.isSameDay(e.Named, e.Before.Due) {
		return // The work of that day is done, whatever its hour is now.
	}
	if e.Via == Link && !e.Before.Due.After(e.At) {
		return // The missed date was only corrected, and the page shows the corrected one.
	}
	if j.namesCurrentOccurrence(e, earlier) {
		return // No later message exists from which the user could take the corrected date.
	}
	isSilenced := e.After.SnoozedUntil.After(e.Before.SnoozedUntil)
	j.record(OldMessageHarmless, e.At, e.keepsDeadline() && !isSilenced, "the request was for %s", formatDate(e.Named))
}

// namesCurrentOccurrence reports whether a request names a due time that the item has had since it last became overdue, and that has
// since only been corrected to others that had passed by then. For example, an item that was due on the 14th is reopened on
// the 24th, and then corrected to the 16th.
func (j *journalJudge) namesCurrentOccurrence(e Entry, earlier []Entry) bool {
	var last *message
	for _, m := range j.messages {
		if m.kind == overdue && m.At.Before(e.At) {
			last = m
		}
	}
	if last == nil {
		return false
	}
	// The command in a repeat between two corrections names the first of them.
	wasCorrectedToNamed := func(o Entry) bool { return o.At.After(last.committed) && o.After.Due.Equal(e.Named) }
	if !last.due.Equal(e.Named) && !slices.ContainsFunc(earlier, wasCorrectedToNamed) {
		return false
	}
	endsOccurrence := func(o Entry) bool {
		return o.At.After(last.committed) && (o.After.State != Active || o.After.Due.After(last.committed))
	}
	return !slices.ContainsFunc(earlier, endsOccurrence)
}

// findLastChange returns the position of the latest entry that changed the deadline or tried to undo that.
func findLastChange(entries []Entry) int {
	for i, e := range slices.Backward(entries) {
		if !e.keepsDeadline() || e.Kind == Reopen {
			return i
		}
	}
	return 0
}

// checkRepeat checks a completion that follows a renewal, and that does not name the next deadline.
func (j *journalJudge) checkRepeat(e Entry, earlier []Entry) {
	renewal := earlier[findLastChange(earlier)]
	if !renewal.isRenewal() || e.IsFinal || e.Named.Equal(e.Before.Due) {
		return
	}
	if e.Named.IsZero() && j.mayMeanNextDeadline(e, renewal) {
		return
	}
	if !e.Named.IsZero() && !e.Named.Equal(renewal.Named) {
		return // It comes from another message, which checkOldMessage covers.
	}
	wasAsked := e.Via != Plugin && e.IsWarned
	j.record(RepeatHarmless, e.At, e.keepsDeadline() || wasAsked, "it ends %s, which no one has named", formatDate(e.Before.Due))
}

// mayMeanNextDeadline reports whether a message has named the next deadline, or half of the time until then has passed.
func (j *journalJudge) mayMeanNextDeadline(e, renewal Entry) bool {
	if e.At.Sub(renewal.At) >= e.Before.Due.Sub(e.At) {
		return true
	}
	if slices.ContainsFunc(j.Tickets, func(r TicketRequest) bool { return r.notifiesOf(e.Before.Due) && r.At.Before(e.At) }) {
		return true
	}
	return slices.ContainsFunc(j.messages, func(m *message) bool { return m.due.Equal(e.Before.Due) && m.At.Before(e.At) })
}

// checkOldDate checks a command from a message whose date a user has since moved to an earlier one. It is still the same work.
func (j *journalJudge) checkOldDate(e Entry, earlier []Entry) {
	if j.RenewalMonths == 0 || e.Via != Plugin || e.IsFinal || !e.Date.IsZero() {
		return
	}
	move := earlier[findLastChange(earlier)]
	if move.Kind != Move || !move.Before.Due.Equal(e.Named) || !e.Before.Due.Before(e.Named) {
		return
	}
	// An interval from the completion can end before the current due time. The plugin then asks for a date.
	wasAsked := e.IsWarned && e.keepsDeadline() && e.At.AddDate(0, j.RenewalMonths, -4).Before(e.Before.Due)
	j.record(OldDateRenews, e.At, e.isRenewal() || wasAsked || (e.AsksForDay && j.Zone == nil), "the item is %s", e.After)
}

// checkNextDeadline checks the due time that follows a completion for which the user has not chosen one.
func (j *journalJudge) checkNextDeadline(e Entry, earlier []Entry) {
	if !e.completesDeadline() || e.IsFinal || !e.Date.IsZero() {
		return
	}
	if dropped := findDroppedRenewal(earlier); dropped.After(e.At) {
		// A page submits only the day, which then gets the corrected time of day.
		isRestored := e.isRenewal() && e.After.Due.Sub(dropped).Abs() < day
		j.record(RenewalRestored, e.At, isRestored, "the item should be due %s again", formatDate(dropped))
		return
	}
	if j.RenewalMonths == 0 {
		return
	}
	if !e.isRenewal() {
		// An interval from the completion can end before the current due time. The page then offers no date, and asks.
		wasAsked := e.Via != Plugin && e.IsWarned
		j.record(IntervalRenews, e.At, wasAsked, "the item has no next deadline")
		return
	}
	if slices.ContainsFunc(earlier, func(o Entry) bool { return o.isRenewal() && e.After.Due.Sub(o.After.Due).Abs() < day }) {
		return // It returns to a date that a user has chosen before.
	}
	if strings.Contains(e.Before.DroppedWarning, formatDate(e.After.Due)) {
		return // It returns to the user's date that the warning names, for example after two corrections.
	}
	// The margin allows for time zones, and for a return from the 28th to the 31st.
	limit := later(e.At, later(e.Before.Due, e.Named)).AddDate(0, j.RenewalMonths, 4)
	j.record(IntervalRenews, e.At, isBetween(e.After.Due, later(e.At, e.Before.Due), limit), "it is not due one interval later")
}

// findDroppedRenewal returns the date of a renewal that the latest change has dropped, if that change was a correction
// of the completed date. Otherwise it returns zero.
func findDroppedRenewal(entries []Entry) time.Time {
	i := findLastChange(entries)
	sync := entries[i]
	if !dropsUserDate(sync, entries[:i]) {
		return time.Time{}
	}
	i = findLastChange(entries[:i])
	for entries[i].Kind == Move && entries[i].Before.State == Active {
		i = findLastChange(entries[:i]) // A user has moved the renewed date.
	}
	renewal := entries[i]
	dropped := sync.Before.Due
	if !renewal.isRenewal() {
		return time.Time{}
	}
	if !dropped.After(renewal.Before.Due) {
		return time.Time{} // The user has moved the date to before the completed one, so it cannot follow that.
	}
	manifestDate, _ := findManifestDate(entries[:i])
	if !dropped.Equal(renewal.After.Due) && manifestDate.Equal(renewal.After.Due) {
		return time.Time{} // The user has renewed the item to the manifest's own date, and moved that.
	}
	isCorrection := sync.Date.Sub(renewal.Before.Due).Abs() < sync.Date.Sub(dropped).Abs()
	if !isCorrection {
		return time.Time{}
	}
	return dropped
}
