// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

// listEarlySnoozes returns the periods in which an item is snoozed before its due time. A snooze that is extended is one period.
func (t *term) listEarlySnoozes() spans {
	if !t.specs[0].due.Equal(t.deadline) {
		return nil // The snooze passes the due time, so it has ended the previous term.
	}
	var out spans
	for _, s := range t.listSnoozes() {
		if s.from.Before(s.to) {
			out = out.plus(s)
		}
	}
	return out
}

// findRacedSnoozeEnd returns the last time up to a limit at which a snooze was to end, although a user had acted again just
// before. The manager may send a waiting reminder before it notices that action.
func (j *judge) findRacedSnoozeEnd(t *term, limit time.Time) (end time.Time) {
	for _, s := range t.specs {
		isInterrupted := !s.snoozed.Before(s.to) && s.snoozed.Before(t.deadline)
		if isInterrupted && !s.snoozed.After(limit) && !j.wasObserved(s.to, s.snoozed) {
			end = later(end, s.snoozed)
		}
	}
	return end
}

// expectSilentSnoozes requires that an incident is resolved during a snooze, and is not open beside the one that follows.
func (j *judge) expectSilentSnoozes(in *incident) {
	for _, snooze := range in.term.listEarlySnoozes() {
		if !in.trigger.committed.Before(snooze.to) || !in.to.After(snooze.from) {
			continue
		}
		if !in.from.Before(snooze.to) {
			continue // The snooze has delayed the reminder, so this is the incident that follows. A later reminder has its own.
		}
		needed := spans{snooze}.within(span{in.from, never})
		if deadline, ok := j.findDeadline(in.term, needed, 0, Pager); ok {
			j.verify(NoIncidentWhileSnoozed, deadline, !in.has(deadline), "still open: %s", in.trigger)
		}
		next := j.findIncident(func(other *incident) bool { return other.term == in.term && !other.trigger.committed.Before(snooze.to) })
		if next == nil || !j.wasObserved(snooze.from, snooze.to) {
			continue
		}
		if deadline, ok := j.findDeadline(in.term, spans{next.span}, 0, Pager); ok {
			j.verify(NoIncidentWhileSnoozed, deadline, !in.has(deadline), "still open beside %s: %s", next.trigger, in.trigger)
		}
	}
}

// wasSnoozed reports whether the item was snoozed between the trigger of an incident and its resolve.
func (in *incident) wasSnoozed() bool {
	return len(in.term.listEarlySnoozes().within(span{in.trigger.committed, in.to.Add(1)})) > 0
}

// expectIncidentAfterSnooze requires a new incident in place of one that a snooze has resolved.
func (j *judge) expectIncidentAfterSnooze(old *incident) {
	t := old.term
	if j.hasOccurred(t.span, t.item.name, EditReminders) {
		return // The reminder may have been removed.
	}
	needed := j.findNeed(t, Pager, old.to).without(t.listSnoozes()...).within(span{to: t.deadline})
	j.expect(ResolvedOnlyIfReplaced, t, needed, []string{Pager}, func(m *message) bool { return m.isTrigger() && !m.At.Before(old.to) })
}

// expectSnoozeAnnounced requires that a chat which has had a reminder is notified of a snooze before the due time.
func (j *judge) expectSnoozeAnnounced(t *term) {
	if !j.mustNotifyOfEnds() {
		return
	}
	for _, snooze := range t.listEarlySnoozes() {
		if j.wasReminded(t, Chat, snooze.from) {
			j.expect(SnoozeAnnounced, t, spans{snooze}, []string{Chat}, func(m *message) bool {
				return m.kind == cleared && !m.committed.Before(t.findLastTrigger(Chat, snooze.from))
			})
		}
	}
}

// mustNotifyOfEnds reports whether Chat is certain to get follow-ups. A provider that is missing at the time gets none.
func (j *judge) mustNotifyOfEnds() bool {
	return !j.settings[Chat].ignoresEnd && len(j.missing[Chat]) == 0
}

// findLastTrigger returns when the last trigger was committed that a provider got before a time.
func (t *term) findLastTrigger(provider string, before time.Time) (committed time.Time) {
	for _, m := range t.triggers {
		if m.Provider == provider && m.At.Before(before) {
			committed = m.committed
		}
	}
	return committed
}

// expectRenewalAnnounced requires another message if a chat was last notified of a snooze, and the item is then renewed.
// Its readers would otherwise expect the deadline to return.
func (j *judge) expectRenewalAnnounced(t *term) {
	last := t.specs[len(t.specs)-1]
	if t.endedBy != Renew || !last.snoozed.After(t.to) || !j.mustNotifyOfEnds() {
		return
	}
	i := slices.IndexFunc(t.specs, func(s spec) bool { return s.cause.Kind == Snooze && s.snoozed.Equal(last.snoozed) })
	if i < 0 {
		return
	}
	if j.wasEndAnnounced(t.item, span{t.specs[i].from, t.to}) {
		return // The item was reopened since, but the chat's last message promises no return.
	}
	beforeSnooze := t.item.specAt(t.specs[i].from.Add(-1))
	if beforeSnooze.cause.Kind == Renew && !j.wasObserved(beforeSnooze.from, beforeSnooze.to) {
		return // The manager may see the snooze together with the renewal before it, and announce only that.
	}
	wasAnnounced := slices.ContainsFunc(j.messages, func(m *message) bool {
		isAboutSnooze := m.kind == cleared && m.committed.Equal(t.specs[i].from)
		return m.Provider == Chat && m.item == t.item.name && isAboutSnooze && m.At.Before(t.to)
	})
	renewed := t.item.specAt(t.to)
	if wasAnnounced && j.wasObserved(renewed.from, renewed.to) {
		j.expect(RenewalAnnounced, t, spans{renewed.span}, []string{Chat}, func(m *message) bool { return !m.committed.Before(t.to) })
	}
}

// wasEndAnnounced reports whether Chat was notified of a completion or cancellation that was committed in a period.
func (j *judge) wasEndAnnounced(it *item, during span) bool {
	return slices.ContainsFunc(j.messages, func(m *message) bool {
		if m.Provider != Chat || m.item != it.name || m.kind != cleared {
			return false
		}
		return during.has(m.committed) && !it.specAt(m.committed).isActive()
	})
}
