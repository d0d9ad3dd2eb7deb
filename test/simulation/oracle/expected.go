// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"fmt"
	"slices"
	"time"
)

// checkExpected checks that the notifications of a term have arrived.
func (j *judge) checkExpected(t *term) {
	j.expectReminders(t)
	j.expectOverdue(t)
	j.expectSteps(t)
	j.expectRepeats(t)
	j.expectAcknowledgementEnds(t)
	j.expectRecipients(t)
	j.expectEnd(t)
}

// expect requires that one of the providers gets a matching message about the term's item, if they are all available
// for long enough while it is needed. A trigger that pages no one does not count.
func (j *judge) expect(check Check, t *term, needed spans, providers []string, matches func(*message) bool) {
	deadline, ok := j.findDeadline(needed, providers...)
	if !ok {
		return
	}
	hasArrived := slices.ContainsFunc(j.messages, func(m *message) bool {
		isRelevant := m.item == t.item.name && slices.Contains(providers, m.Provider)
		return isRelevant && !m.At.After(deadline) && matches(m) && !slices.Contains(j.unheard, m)
	})
	detail := ""
	if !hasArrived {
		detail = fmt.Sprintf("%v got nothing about %s, needed since %s", providers, t.item.name, formatTime(needed[0].from))
	}
	j.verify(check, deadline, hasArrived, "%s", detail)
	if needed[0].from.Before(j.live.from) {
		j.verify(RestoreLosesNothing, deadline, hasArrived, "%s", detail)
	}
}

// isAlertSince returns a predicate for the alerts of a term that were committed at or after a time and name the right
// due time.
func isAlertSince(t *term, since time.Time) func(*message) bool {
	return func(m *message) bool {
		return m.isAlert() && t.has(m.committed) && !m.committed.Before(since) && m.due.Equal(t.item.specAt(m.committed).due)
	}
}

func (j *judge) expectReminders(t *term) {
	if !t.specs[0].due.Equal(t.deadline) {
		return // The item is snoozed past its due time.
	}
	for _, lead := range t.policy.Reminders {
		at := t.deadline.Add(-lead)
		if !j.wasObserved(t.from, at) && j.maySkipPassedReminders(t) {
			continue
		}
		needed := t.unsilenced(later(at, t.specs[0].snoozed)).within(span{to: t.deadline})
		for _, p := range t.policy.Notify {
			j.expect(ReminderNotified, t, needed, []string{p}, func(m *message) bool {
				return m.kind == reminder && m.due.Equal(t.deadline) && !m.committed.Before(at)
			})
		}
	}
}

// maySkipPassedReminders reports whether an item was postponed, or was already reminded of another due time.
func (j *judge) maySkipPassedReminders(t *term) bool {
	wasPostponed := slices.ContainsFunc(t.item.specs, func(s spec) bool {
		return s.from.Before(t.from) && s.due.Before(t.deadline) && !t.item.wasDeleted(span{s.from, t.from})
	})
	return wasPostponed || slices.ContainsFunc(j.messages, func(m *message) bool {
		return m.item == t.item.name && m.kind == reminder && m.committed.Before(t.from)
	})
}

func (j *judge) expectOverdue(t *term) {
	check := OverdueNotified
	if t.specs[0].snoozed.Equal(t.deadline) {
		check = SnoozeEnds
	}
	for _, p := range t.policy.Notify {
		j.expect(check, t, t.unsilenced(t.deadline), []string{p}, isAlertSince(t, t.deadline))
	}
}

// expectSteps lets a later alert stand in for a step, except at a webhook, which gets every event.
func (j *judge) expectSteps(t *term) {
	for i, step := range t.policy.Escalations {
		at := t.deadline.Add(step.After)
		isAlert := isAlertSince(t, at)
		for _, p := range step.Notify {
			needed := t.unsilenced(at)
			for _, ack := range t.acks {
				// An attempt that may have arrived is not repeated after an acknowledgement.
				if before := (span{at, j.findObservation(ack.possible.from)}); at.Before(ack.possible.from) && j.mayBeAmbiguous(p, before) {
					needed = needed.within(span{to: ack.possible.from})
				}
			}
			j.expect(StepNotified, t, needed, []string{p}, func(m *message) bool { return isAlert(m) && (p != Hook || m.level == i+1) })
		}
	}
}

func (j *judge) expectRepeats(t *term) {
	every := t.policy.RepeatEvery
	if every == 0 {
		return
	}
	for at := t.deadline.Add(every); at.Before(earlier(t.to, j.live.to)); at = at.Add(every) {
		targets, nextStep := t.targetsAt(at)
		needed := t.unsilenced(at).within(span{to: nextStep})
		if len(needed) == 0 || !needed[0].from.Equal(at) {
			continue
		}
		for _, p := range targets {
			check := RepeatNotified
			if p == Pager && j.isResolvedByHand(t, at) {
				check = TriggeredAgain
			}
			// A step that was delayed until now stands in for the repeat.
			j.expect(check, t, needed[:1], []string{p}, func(m *message) bool { return isAlertSince(t, t.deadline)(m) && !m.At.Before(at) })
		}
	}
}

// expectAcknowledgementEnds accepts any provider, because a step that the acknowledgement deferred takes precedence
// over a repeat.
func (j *judge) expectAcknowledgementEnds(t *term) {
	isAlert := isAlertSince(t, t.deadline)
	for _, ack := range t.acks {
		end := ack.possible.to
		needed := t.unsilenced(end)
		isSilence := !ack.possible.from.Before(t.deadline) && (ack.hasExpired || j.wasObserved(ack.certain.from, ack.certain.to))
		if !isSilence || len(needed) == 0 || !needed[0].from.Equal(end) {
			continue
		}
		j.expect(AcknowledgementEnds, t, needed[:1], Providers, func(m *message) bool { return isAlert(m) && !m.At.Before(ack.certain.to) })
	}
}

func (j *judge) expectRecipients(t *term) {
	isAlert, changes := isAlertSince(t, t.deadline), t.reassignments()
	for i, s := range changes {
		until := never
		if i+1 < len(changes) {
			until = changes[i+1].from
		}
		since := s.from
		if i > 0 && !j.wasObserved(changes[i-1].from, s.from) {
			since = t.deadline // The item may have returned to its assignee before the manager noticed.
		}
		if slices.ContainsFunc(t.triggers, func(m *message) bool { return m.Provider == Chat && m.isAlert() && m.At.Before(s.from) }) {
			j.expect(RecipientNotified, t, t.unsilenced(s.from).within(span{to: until}), []string{Chat}, func(m *message) bool {
				return isAlert(m) && m.channel == s.channel() && !m.At.Before(since)
			})
		}
	}
}

// expectEnd requires the message of onEnd: Tell, or a trigger for a later deadline that replaces it. Unlike a resolve, it
// is not guaranteed if the item is deleted or the provider is missing.
func (j *judge) expectEnd(t *term) {
	var (
		channels []string
		end      time.Time
	)
	for _, m := range t.triggers {
		if m.Provider == Chat && m.isAlert() {
			channels, end = append(channels, m.channel), later(end, t.activeAt(m.committed).to)
		}
	}
	if len(channels) == 0 {
		return
	}
	needed := span{t.to, never}
	if i := slices.IndexFunc(t.item.specs, func(s spec) bool { return !s.exists && !s.from.Before(t.to) }); i >= 0 {
		needed.to = t.item.specs[i].from
	}
	for _, missing := range j.missing[Chat] {
		if j.findObservation(missing.to).After(end) {
			needed.to = earlier(needed.to, missing.from)
		}
	}
	j.expect(EndNotified, t, spans{needed}, []string{Chat}, func(m *message) bool {
		// After a crash, a restore or a server error, the operator may not know who got the last alert.
		isAnnouncement := m.kind == cleared && (slices.Contains(channels, m.channel) || j.mayBeAmbiguous(Chat, span{t.from, m.At}))
		return (isAnnouncement || m.isTrigger()) && !m.committed.Before(end)
	})
}
