// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"cmp"
	"slices"
	"time"
)

// checkMove checks what the owner receives after an entry that changes the due time.
func (j *journalJudge) checkMove(e Entry, following []Entry) {
	if e.After.State != Active || e.After.Due.Equal(e.Before.Due) {
		return
	}
	j.checkEarlierDay(e, following)
	j.checkHalfwayReminder(e, following)
}

// checkEarlierDay requires a reminder at once, or at the end of a snooze, if the owner's last message has a later day.
func (j *journalJudge) checkEarlierDay(e Entry, following []Entry) {
	if e.Before.State != Active || e.Before.Due.Sub(e.After.Due) < day {
		return // Whether a smaller move changes the day depends on the reader's time zone.
	}
	if !j.wasLastRemindedOf(e.Before.Due, e.At) {
		return
	}
	expected := later(e.At, e.After.SnoozedUntil)
	if !j.undisturbedPeriod(e, following).has(expected.Add(Lag)) {
		return
	}
	isReminded := j.hasReminder(e.After.Due, span{expected, expected.Add(Grace)})
	j.record(EarlierDayReminded, expected, isReminded, "the owner still expects %s", formatDate(e.Before.Due))
}

// HalfwayTime returns when a reminder is due because an entry has postponed or renewed the item, and has left it no other.
// It returns zero for any other entry.
func (j Journal) HalfwayTime(e Entry) time.Time {
	if len(j.Reminders) == 0 || e.After.State != Active {
		return time.Time{}
	}
	if !e.isRenewal() && e.After.Due.Sub(e.Before.Due) < day {
		return time.Time{}
	}
	remaining := e.After.Due.Sub(e.At)
	if remaining <= 0 || remaining > slices.Min(j.Reminders) {
		return time.Time{}
	}
	if remaining < 2*day {
		return e.At.Add(remaining / 2)
	}
	wholeDays := int((remaining + day) / (2 * day))
	return e.After.Due.In(cmp.Or(j.Zone, time.UTC)).AddDate(0, 0, -wholeDays)
}

func (j *journalJudge) checkHalfwayReminder(e Entry, following []Entry) {
	halfway := j.HalfwayTime(e)
	if halfway.IsZero() {
		return
	}
	expected := later(halfway, e.After.SnoozedUntil)
	period := j.undisturbedPeriod(e, following)
	if !period.has(expected.Add(Grace)) {
		return
	}
	window := span{expected.Add(-Lag), expected.Add(Grace)}
	// The moves of a finished item count as one, and so do those during a snooze past the due time.
	netMove := e.After.Due.Sub(j.lastDueWithReminders(e))
	if (e.Before.State != Active || e.Before.SnoozedUntil.After(e.Before.Due)) && netMove < day {
		window.from = e.At
	}
	isReminded := j.hasReminder(e.After.Due, window)
	isKnown := j.wasLastRemindedOf(e.After.Due, e.At) // The date has left and returned without any message.
	if netMove > 0 && netMove < day {
		isKnown = isKnown || j.wasLastRemindedOf(j.lastDueWithReminders(e), e.At) // It has returned with a later hour.
	}
	j.record(HalfwayReminded, expected, isReminded || isKnown, "no reminder names %s", formatDate(e.After.Due))
	received := j.triggersDuring(period)
	j.record(HalfwayReminded, period.to, len(received) <= 1, "the owner got more than one: %s", received)
}

// lastDueWithReminders returns the due time that the item had when it could last send reminders before an entry.
func (j *journalJudge) lastDueWithReminders(e Entry) time.Time {
	for _, o := range slices.Backward(j.Entries) {
		canRemind := o.Before.State == Active && !o.Before.SnoozedUntil.After(o.Before.Due)
		if canRemind && !o.At.After(e.At) {
			return o.Before.Due
		}
	}
	return e.Before.Due
}

// checkSnoozedMove checks that a new due time ends a snooze whose user never saw it, and that a correction does not.
func (j *journalJudge) checkSnoozedMove(e Entry, earlier []Entry) {
	end := e.Before.SnoozedUntil
	if e.After.State != Active || !end.After(e.At.Add(Grace)) || e.After.Due.Equal(e.Before.Due) {
		return
	}
	if e.Kind != Reschedule {
		if e.hidesDateFrom(e.Before.Due) {
			j.record(SnoozeHidesNoDate, e.At, e.After.SnoozedUntil.IsZero(), "the snooze continues")
		}
		return
	}
	seen := findSnoozedDueTime(earlier, end)
	isMissedDateCorrected := !seen.After(e.At) && !e.After.Due.After(e.At)
	switch {
	case seen.Equal(e.After.Due), j.isSameDay(seen, e.After.Due), isMissedDateCorrected:
		j.record(SnoozeKept, e.At, e.After.SnoozedUntil.Equal(end), "the snooze for %s has ended", formatDate(seen))
	case e.After.Due.Before(end):
		j.record(SnoozeHidesNoDate, e.At, e.After.SnoozedUntil.IsZero(), "the snooze for %s continues", formatDate(seen))
	}
}

// findSnoozedDueTime returns the due time that the item had when a user snoozed it until a time.
func findSnoozedDueTime(entries []Entry, end time.Time) time.Time {
	for _, e := range slices.Backward(entries) {
		if e.Kind != Reschedule && e.After.SnoozedUntil.Equal(end) && !e.Before.SnoozedUntil.Equal(end) {
			return e.After.Due
		}
	}
	return time.Time{}
}

// hidesDateFrom reports whether the snooze from before an entry would hide the new due time from a user who has seen another.
func (e Entry) hidesDateFrom(seen time.Time) bool {
	end := e.Before.SnoozedUntil
	movesIntoSnooze := !seen.Before(end) && e.After.Due.Before(end)
	replacesMissedDate := !seen.After(e.At) && e.After.Due.After(e.At)
	return movesIntoSnooze || replacesMissedDate
}

// checkSnoozeIsSilent checks that no change of the due time lets a notification bypass a snooze.
func (j *journalJudge) checkSnoozeIsSilent(e Entry, following []Entry) {
	snooze := span{e.At, e.After.SnoozedUntil}
	if !snooze.has(e.At) {
		return
	}
	if len(following) > 0 {
		snooze.to = earlier(snooze.to, following[0].At)
	}
	received := j.triggersDuring(snooze)
	j.record(NoneWhileSilenced, snooze.to, len(received) == 0, "sent during the snooze: %s", received)
}

// undisturbedPeriod returns the time from an entry until its due time passes, or the item is changed or silenced.
func (j *journalJudge) undisturbedPeriod(e Entry, following []Entry) span {
	period := span{e.At, earlier(e.After.Due, j.End)}
	for _, o := range following {
		if !o.keepsDeadline() || !o.After.SnoozedUntil.Equal(o.Before.SnoozedUntil) || o.Kind == Acknowledge {
			period.to = earlier(period.to, o.At)
		}
	}
	return period
}

// triggersDuring returns the reminders and alerts that arrived at Hook in a period.
func (j *journalJudge) triggersDuring(period span) []*message {
	return slices.DeleteFunc(slices.Clone(j.messages), func(m *message) bool { return !m.isTrigger() || !period.has(m.At) })
}

// wasLastRemindedOf reports whether the owner's last message before a time is a reminder of a due time.
func (j *journalJudge) wasLastRemindedOf(due, before time.Time) bool {
	received := j.triggersDuring(span{to: before})
	if len(received) == 0 {
		return false
	}
	last := received[len(received)-1]
	return last.kind == reminder && last.due.Equal(due)
}

func (j *journalJudge) hasReminder(due time.Time, period span) bool {
	return slices.ContainsFunc(j.triggersDuring(period), func(m *message) bool { return m.kind == reminder && m.due.Equal(due) })
}
