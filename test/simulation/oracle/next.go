// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

// acknowledgementLength is how long the users of a Journal acknowledge an item.
const acknowledgementLength = day

func (j *journalJudge) checkSnoozeShortened(e Entry) {
	if e.Kind != Snooze || !e.IsOffered || e.Before.State != Active {
		return
	}
	if !e.Named.IsZero() && !e.Named.Equal(e.Before.Due) {
		return // The request comes from an old message.
	}
	if e.SnoozeEnd.Before(e.Before.SnoozedUntil) {
		j.record(SnoozeShortened, e.At, !e.After.SnoozedUntil.After(e.SnoozeEnd), "want a snooze until %s", formatDate(e.SnoozeEnd))
	}
}

// checkRemindersResume requires each reminder that is still ahead when a user snoozes the item. It arrives at its own time, or
// at the end of the snooze if that is later.
func (j *journalJudge) checkRemindersResume(e Entry, earlier, following []Entry) {
	if e.Kind != Snooze || e.After.SnoozedUntil.Equal(e.Before.SnoozedUntil) {
		return
	}
	period := j.undisturbedPeriod(e, following)
	for _, lead := range j.Reminders {
		planned := e.After.Due.Add(-lead)
		expected := later(planned, e.After.SnoozedUntil)
		if !planned.After(e.At.Add(Grace)) || !period.has(expected.Add(Grace)) {
			continue
		}
		isAcknowledged := slices.ContainsFunc(earlier, func(o Entry) bool {
			return o.Kind == Acknowledge && !o.At.Add(acknowledgementLength).Before(expected)
		})
		if isAcknowledged {
			continue
		}
		isReminded := j.hasReminder(e.After.Due, span{expected, expected.Add(Grace)})
		j.record(RemindersResume, expected, isReminded, "the snooze has ended, but no reminder arrives %s before the due time", lead)
	}
}

// checkNextAsShown compares the next notification that each view shows with what the owner receives until a user acts again.
func (j *journalJudge) checkNextAsShown(look Entry, following []Entry) {
	end := j.End
	if next := slices.IndexFunc(following, func(e Entry) bool { return e.Kind != Look }); next >= 0 {
		end = following[next].At
	}
	for _, view := range look.Views.Items {
		if !view.ShowsNext {
			continue
		}
		quiet := span{look.At.Add(time.Second), end}
		if !view.Next.IsZero() {
			quiet.to = earlier(end, view.Next)
		}
		early := j.triggersDuring(quiet)
		j.record(NextAsShown, look.At, len(early) == 0, "%s shows %s as next, but the owner got %s", view.Name, formatDate(view.Next), early)

		arrival := span{view.Next, view.Next.Add(Grace)}
		if !view.Next.IsZero() && !arrival.to.After(end) {
			hasArrived := len(j.triggersDuring(arrival)) > 0
			j.record(NextAsShown, view.Next, hasArrived, "%s has shown this time, but nothing arrives", view.Name)
		}
	}
}
