// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// spec is what users have asked for between two actions.
type spec struct {
	span

	// cause is the action that starts the period.
	cause            Action
	policy           Policy
	exists           bool
	created, snoozed time.Time
	dueTimes
	// completedFor and cancelledFor are the due time for which the item was finished, or zero.
	completedFor, cancelledFor time.Time
	// hasFinishLapsed is true while a manifest has given a finished item another deadline.
	hasFinishLapsed bool
	// snoozedFor is the due time that the item had when it was snoozed. isSnoozeLastAction is false once the item has forgotten that.
	snoozedFor           time.Time
	isSnoozeLastAction   bool
	assignee             string
	isCritical, isAllDay bool
}

// dueTimes decides between the due time in the manifest and the one that a user has set.
type dueTimes struct {
	due, manifest time.Time
	// moved is the due time that a user has set, or zero. isMoved is false once a manifest has overridden it.
	moved   time.Time
	isMoved bool
	// done is the due time of the recorded completion, or zero.
	done time.Time
	// renewals has the renewals that an undo can bring back, oldest first. The last one may be that of done.
	renewals []renewal
}

// renewal is a completed due time, with the end of the snooze that it had.
type renewal struct{ done, snoozed time.Time }

// undoCompletion removes the recorded completion, and restores the renewal before it unless the manifest has the due time.
func (d *dueTimes) undoCompletion() {
	d.renewals = slices.DeleteFunc(slices.Clone(d.renewals), func(r renewal) bool { return !r.done.Before(d.done) })
	d.done = time.Time{}
	if len(d.renewals) > 0 && d.isMoved && d.renewals[len(d.renewals)-1].done.Before(d.due) {
		d.done = d.renewals[len(d.renewals)-1].done
	}
}

// findSnoozeOfDone returns the end of the snooze that a renewal of the completed due time has removed, or zero.
func (d *dueTimes) findSnoozeOfDone() time.Time {
	for _, r := range slices.Backward(d.renewals) {
		if r.done.Equal(d.done) {
			return r.snoozed
		}
	}
	return time.Time{}
}

// isRenewal reports whether the user's due time follows a completed one.
func (d *dueTimes) isRenewal() bool { return !d.done.IsZero() && d.moved.After(d.done) }

// isCorrection reports whether a manifest has corrected the completed due time. Any later one within a day counts, and a
// short sequence has no others.
func (d *dueTimes) isCorrection() bool {
	return !d.done.IsZero() && d.due.After(d.done) && !d.due.Equal(d.moved)
}

// sync applies a manifest. A new due time wins, unless it was completed before a renewal.
func (d *dueTimes) sync(due time.Time) {
	if due.Equal(d.manifest) {
		return
	}
	d.manifest, d.due = due, due
	d.isMoved = d.isRenewal() && !due.After(d.done)
	if d.isMoved {
		d.due = d.moved
	}
}

func (d *dueTimes) move(due time.Time) {
	d.due, d.moved, d.isMoved = due, due, !due.Equal(d.manifest)
	if !d.isMoved {
		d.moved = time.Time{}
	}
}

func (d *dueTimes) complete(due time.Time) {
	d.done = due
	if !d.isMoved {
		d.moved = time.Time{}
	}
}

func (s spec) deadline() time.Time { return later(s.due, s.snoozed) }

// isActive reports whether the item has a deadline to meet.
func (s spec) isActive() bool { return s.exists && (!s.isFinished() || s.hasFinishLapsed) }

// isFinished reports whether a user has cancelled the item, or has completed its due time or a later one.
func (s spec) isFinished() bool { return !s.cancelledFor.IsZero() || !s.due.After(s.completedFor) }

// syncManifest applies a manifest's due time. An action holds for its date, and applies again if that returns.
func (s spec) syncManifest(a Action) spec {
	former := s.due
	isDayCompleted := s.isAllDay && !s.due.After(s.completedFor) && !s.isRenewal()
	s.sync(a.Time)
	if isDayCompleted && s.due.After(s.completedFor) {
		s.completedFor, s.done = s.due, s.due
	}
	if s.due.Equal(former) || s.isAllDay {
		return s
	}
	isAhead := s.due.After(a.At)
	finishedFor := cmp.Or(s.cancelledFor, s.completedFor)
	if s.due.Equal(finishedFor) {
		s.hasFinishLapsed = false
	} else if s.isFinished() {
		s.hasFinishLapsed = s.hasFinishLapsed || isAhead || s.due.After(finishedFor)
	}
	replacesMissedDate := !s.snoozedFor.After(a.At)
	if s.snoozed.After(a.At) && isAhead && (replacesMissedDate || s.due.Before(s.snoozed)) {
		s.snoozed = time.Time{}
	}
	return s
}

// unfinish removes a completion or cancellation.
func (s *spec) unfinish() {
	s.completedFor, s.cancelledFor, s.hasFinishLapsed = time.Time{}, time.Time{}, false
}

func (s spec) channel() string { return cmp.Or(Channels[normalizeName(s.assignee)], DefaultChannel) }

func normalizeName(assignee string) string { return strings.ToLower(strings.TrimSpace(assignee)) }

func (s spec) apply(a Action) spec {
	if s.cause.Kind == Unsnooze {
		s.snoozed = time.Time{} // It only marked when the snooze ended.
	}
	switch a.Kind { //nolint:exhaustive // The other actions change none of these fields.
	case Create:
		s = spec{policy: a.Policy, exists: true, created: a.At, due: a.Time, manifest: a.Time, assignee: a.Assignee}
		s.isAllDay = a.IsAllDay
	case Delete:
		s.exists = false
	case Reschedule:
		s = s.syncManifest(a)
	case Reapply:
		s.unfinish()
	case Move:
		s.unfinish()
		s.snoozed = time.Time{}
		if s.isCorrection() {
			s.done = time.Time{} // The work has to be completed again.
		}
		s.move(a.Time)
	case Renew:
		s.unfinish()
		s.renewals = append(slices.Clip(s.renewals), renewal{s.due, s.snoozed})
		s.completedFor, s.snoozed = s.due, time.Time{}
		s.complete(s.due)
		s.move(a.Time)
	case UndoRenewal:
		s.move(s.done)
		s.unfinish()
		s.snoozed, s.snoozedFor = s.findSnoozeOfDone(), s.due
		s.isSnoozeLastAction = true
		s.undoCompletion()
	case Snooze:
		s.snoozed, s.snoozedFor = a.Time, s.due
		s.isSnoozeLastAction = true
	case CompletePrevious:
		s.complete(a.Time)
		s.unfinish()
		s.completedFor = a.Time
		if !s.isSnoozeLastAction || !s.snoozedFor.After(a.Time) {
			s.snoozed = time.Time{}
		}
	case EditSteps, EditReminders:
		s.policy = a.Policy
	case Prioritize:
		s.isCritical = a.IsCritical
	case Complete:
		s.unfinish()
		s.completedFor = s.due
		s.complete(s.due)
	case Cancel:
		s.cancelledFor, s.hasFinishLapsed = s.due, false
	case Reopen, Unsnooze:
		s.unfinish()
		s.isSnoozeLastAction = false
		if a.Kind == Unsnooze {
			s.snoozed = a.At
		}
		if !s.isMoved || !s.isRenewal() {
			s.undoCompletion()
		}
	case Reassign:
		s.assignee = a.Assignee
	}
	s.cause, s.span = a, span{a.At, never}
	return s
}
