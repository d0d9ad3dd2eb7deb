// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

// maxPostponement is how far ahead a date can always be moved without beginning the next deadline.
const maxPostponement = 30 * day

// checkKeys checks that a receiver which drops duplicates would drop nothing. A long sequence has no retries.
func (j *journalJudge) checkKeys() {
	isUsed := map[string]bool{}
	for _, m := range j.messages {
		j.record(UniqueKeys, m.At, !isUsed[m.eventID], "%s reuses the key %q", m, m.eventID)
		isUsed[m.eventID] = true
	}
}

// isPostponement reports whether a manifest moves a date by a day or more, and so far ahead that it stands for the next deadline.
func (j *journalJudge) isPostponement(e Entry) bool {
	if e.Kind != Reschedule || e.After.Due.Sub(e.Before.Due) < 23*time.Hour {
		return false
	}
	if j.restoresMovedDate(e) {
		return false
	}
	remaining := e.After.Due.Sub(e.At)
	hasPassedReminder := slices.ContainsFunc(j.Reminders, func(lead time.Duration) bool { return lead >= remaining })
	return remaining > maxPostponement && !hasPassedReminder
}

// restoresMovedDate reports whether a manifest's own date is ignored, so that the one to which a user moved the item applies again.
func (j *journalJudge) restoresMovedDate(e Entry) bool {
	if e.After.Due.Equal(e.Date) {
		return false
	}
	for _, o := range slices.Backward(j.Entries) {
		if o.At.Before(e.At) && o.Kind != Reschedule && !o.After.Due.Equal(o.Before.Due) {
			return o.Kind == Move
		}
	}
	return false
}

// checkNewThread checks that the first post after an entry which begins the next deadline starts a thread.
func (j *journalJudge) checkNewThread(e Entry, following []Entry) {
	if !e.isRenewal() && !j.isPostponement(e) {
		return
	}
	i := slices.IndexFunc(j.posts, func(m *message) bool { return !m.committed.Before(e.At) })
	if i <= 0 {
		return // There is no later post, or no earlier thread.
	}
	first := j.posts[i]
	returns := func(o Entry) bool { return !o.At.After(first.committed) && o.After.Due.Equal(e.Before.Due) }
	if slices.ContainsFunc(following, returns) {
		return // The former deadline continues.
	}
	// A manifest has corrected a renewal's date and restored it, and a user then undoes the renewal.
	reopensThread := func(o Entry) bool {
		isOlderDeadline := o.Kind == Reopen && !o.At.After(first.committed) && o.After.Due.Before(e.Before.Due)
		return isOlderDeadline && slices.ContainsFunc(j.posts[:i], func(root *message) bool {
			return root.Receipt == first.thread && root.due.Equal(o.After.Due)
		})
	}
	if slices.ContainsFunc(following, reopensThread) {
		return
	}
	isUndoneRoot := func(root *message) bool { return root.Receipt == first.thread && j.wasUndone(root, e.At) }
	if slices.ContainsFunc(j.posts[:i], isUndoneRoot) {
		return // The item gets the same next deadline again, as when a user undoes a renewal to correct its date.
	}
	check := NewThread
	if !e.isRenewal() {
		check = PostponedThread
	} else if slices.ContainsFunc(j.posts[:i], func(m *message) bool { return m.due.Equal(first.due) }) {
		check = ReusedDateThread
	}
	j.record(check, first.At, first.thread == "", "in the thread of the deadline %s: %s", formatDate(e.Before.Due), first)
}

// wasUndone reports whether the item has returned from the deadline of a post to the former one by a time.
func (j *journalJudge) wasUndone(post *message, by time.Time) bool {
	for _, begin := range slices.Backward(j.Entries) {
		if begin.At.After(post.committed) || (!begin.isRenewal() && !j.isPostponement(begin)) {
			continue
		}
		return slices.ContainsFunc(j.Entries, func(e Entry) bool {
			return isBetween(e.At, post.committed, by) && e.After.Due.Equal(begin.Before.Due)
		})
	}
	return false
}

// checkContinuedThreads checks that the post after a reminder replies to its thread if the date was only moved in between.
func (j *journalJudge) checkContinuedThreads() {
	for i := 1; i < len(j.posts); i++ {
		previous, m := j.posts[i-1], j.posts[i]
		if previous.kind != reminder || previous.due.Equal(m.due) {
			continue
		}
		mayEndDeadline := func(e Entry) bool {
			if !e.At.After(previous.committed) || e.At.After(m.committed) || e.keepsDeadline() {
				return false
			}
			if e.After.State != Active {
				return true // A manifest has set a date that is already completed.
			}
			isMove := e.Kind == Move || e.Kind == Reschedule
			return !isMove || j.isPostponement(e) || j.returnsToFormerDate(e)
		}
		if !slices.ContainsFunc(j.Entries, mayEndDeadline) {
			j.record(MovedThread, m.At, m.thread != "", "in a new thread: %s", m)
		}
	}
}

// returnsToFormerDate reports whether an entry sets a date that the item has had before, which may be that of the former deadline.
func (j *journalJudge) returnsToFormerDate(e Entry) bool {
	return slices.ContainsFunc(j.Entries, func(o Entry) bool { return o.At.Before(e.At) && o.After.Due.Equal(e.After.Due) })
}
