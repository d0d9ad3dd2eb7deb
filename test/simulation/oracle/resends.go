// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

// listSnoozes returns the periods of a term in which the item is snoozed.
func (t *term) listSnoozes() (out []span) {
	for _, s := range t.specs {
		out = append(out, span{s.from, earlier(s.to, s.snoozed)})
	}
	return out
}

// hasCauseToResend reports whether a snooze ended or the recipient changed between two reminders.
func (j *judge) hasCauseToResend(t *term, provider string, previous, next time.Time) bool {
	for i, s := range t.specs {
		if isBetween(s.snoozed, previous, next) {
			return true
		}
		if i == 0 || !isBetween(s.from, previous, next) || normalizeName(s.assignee) == normalizeName(t.specs[i-1].assignee) {
			continue
		}
		// The recipients of a missing provider are unknown.
		if (provider == Chat && s.channel() != t.specs[i-1].channel()) || len(j.missing[provider].within(span{s.from.Add(-Lag), next.Add(1)})) > 0 {
			return true
		}
	}
	return false
}

// expectResentReminders requires another reminder for a provider that has had one, after a snooze or for a new recipient.
func (j *judge) expectResentReminders(t *term) {
	for i, s := range t.specs {
		if i == 0 || !s.due.Equal(t.deadline) {
			continue
		}
		for _, p := range t.policy.Notify {
			switch {
			case !j.wasReminded(t, p, s.from):
			case s.cause.Kind == Snooze:
				j.expectReminderAfter(EarlySnoozeEnds, t, s, p, s.snoozed, "")
			case s.cause.Kind == Unsnooze && j.learnsOfSnoozes(p) && j.wasObserved(t.specs[i-1].from, s.from):
				j.expectReminderAfter(EarlySnoozeEnds, t, s, p, s.from, "")
			case p == Chat && s.channel() != t.specs[i-1].channel() && j.wasObserved(t.specs[i-1].from, s.from):
				j.expectReminderAfter(RecipientReminded, t, s, p, later(s.from, s.snoozed), s.channel())
			}
		}
	}
}

// learnsOfSnoozes reports whether a provider is certain to be notified of a snooze. For the others, undoing one changes nothing.
func (j *judge) learnsOfSnoozes(provider string) bool {
	return provider == Pager || (provider == Chat && j.mustNotifyOfEnds())
}

// wasReminded reports whether a provider has confirmed a reminder of a term by a time, which no edit has removed since.
func (j *judge) wasReminded(t *term, provider string, at time.Time) bool {
	return slices.ContainsFunc(t.triggers, func(m *message) bool {
		isConfirmed := m.At.Before(at) && !j.mayBeRetried(m)
		return m.Provider == provider && m.kind == reminder && isConfirmed && !j.hasOccurred(span{m.committed, at}, t.item.name, EditReminders)
	})
}

// expectReminderAfter requires a reminder after a time, unless the user acts again. An empty channel matches any.
func (j *judge) expectReminderAfter(check Check, t *term, s spec, provider string, at time.Time, channel string) {
	needed := j.findNeed(t, provider, at).within(span{at, earlier(s.to, t.deadline)})
	j.expect(check, t, needed, []string{provider}, func(m *message) bool {
		isInTime := !m.At.Before(at) || j.isStillInFlight(m, at)
		return m.kind == reminder && m.due.Equal(t.deadline) && isInTime && (channel == "" || m.channel == channel)
	})
}

// isStillInFlight reports whether the manager was frozen from the arrival of a message until a time, so that it saw the
// response only afterwards.
func (j *judge) isStillInFlight(m *message, at time.Time) bool {
	return j.hasOccurred(span{m.At, m.At.Add(1)}, "", Freeze) && len(j.running.within(span{m.At, at})) == 0
}
