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
	j.expectResentReminders(t)
	j.expectOverdue(t)
	j.expectSteps(t)
	j.expectRepeats(t)
	j.expectAcknowledgementEnds(t)
	j.expectRecipients(t)
	j.expectEnd(t)
	j.expectEndAfterReminder(t)
	j.expectSnoozeAnnounced(t)
	j.expectRenewalAnnounced(t)
}

// expect requires that one of the providers gets a matching message about the term's item, if they are all available
// for long enough while it is needed. A trigger that pages no one does not count.
func (j *judge) expect(check Check, t *term, needed spans, providers []string, matches func(*message) bool) {
	var shift time.Duration
	for _, p := range providers {
		quiet := j.settings[p].quiet
		needed = needed.without(quiet)
		// After quiet hours, the steps keep their intervals.
		if slices.ContainsFunc(t.specs, func(s spec) bool { return len(t.listStepTimes(s.policy, p)) > 0 }) {
			shift = max(shift, quiet.to.Sub(later(quiet.from, t.deadline)))
		}
	}
	if deadline, ok := j.findDeadline(t, needed, shift, providers...); ok {
		j.verifyArrival(check, t, span{needed[0].from, deadline}, providers, matches)
	}
}

// verifyArrival requires a matching message by the end of a period.
func (j *judge) verifyArrival(check Check, t *term, needed span, providers []string, matches func(*message) bool) {
	deadline := needed.to
	hasArrived := slices.ContainsFunc(j.messages, func(m *message) bool {
		isRelevant := m.item == t.item.name && slices.Contains(providers, m.Provider)
		return isRelevant && !m.At.After(deadline) && matches(m) && !slices.Contains(j.unheard, m)
	})
	detail := ""
	if !hasArrived {
		detail = fmt.Sprintf("%v got nothing about %s, needed since %s", providers, t.item.name, formatTime(needed.from))
	}
	j.verify(check, deadline, hasArrived, "%s", detail)
	if needed.from.Before(j.live.from) {
		j.verify(RestoreLosesNothing, deadline, hasArrived, "%s", detail)
	}
	if slices.ContainsFunc(providers, func(p string) bool { return j.hasOccurred(needed, p, Replay) }) {
		j.verify(ReplayArrives, deadline, hasArrived, "%s", detail)
	}
}

// isAlertSince returns a predicate for the alerts of a term that were committed at or after a time and name the right
// due time.
func isAlertSince(t *term, since time.Time) func(*message) bool {
	return func(m *message) bool {
		return m.isAlert() && t.has(m.committed) && !m.committed.Before(since) && m.due.Equal(t.item.specAt(m.committed).due)
	}
}

func (j *judge) expectOverdue(t *term) {
	check := OverdueNotified
	if t.specs[0].snoozed.Equal(t.deadline) {
		check = SnoozeEnds
	} else if t.specs[0].isMoved {
		check = RenewalNotified
	}
	for _, p := range t.policy.Notify {
		j.expect(check, t, t.unsilenced(t.deadline), []string{p}, isAlertSince(t, t.deadline))
	}
}

// findNeed returns when a provider needs a step or a reminder that is due at a time. An attempt that may have arrived is
// not repeated after an acknowledgement.
func (j *judge) findNeed(t *term, provider string, at time.Time) spans {
	needed := t.unsilenced(at)
	for _, ack := range t.acks {
		if before := (span{at, j.findObservation(ack.possible.from)}); at.Before(ack.possible.from) && j.mayBeAmbiguous(provider, before) {
			needed = needed.within(span{to: ack.possible.from})
		}
	}
	return needed
}

// expectSteps lets a later alert stand in for a step, except at a webhook, which gets every event unless it has
// quiet hours. Edits renumber the steps.
func (j *judge) expectSteps(t *term) {
	isEdited := j.hasOccurred(span{t.deadline, t.to}, t.item.name, EditSteps)
	for _, p := range Providers {
		for _, e := range t.traceEntries(func(policy Policy) []time.Time { return t.listStepTimes(policy, p) }) {
			if slices.ContainsFunc(t.listResumedEscalations(p), func(m *message) bool { return !m.committed.Before(e.at) }) {
				continue // It has arrived before the action that was undone.
			}
			at, isAlert, needed := e.at, isAlertSince(t, e.at), j.findNeed(t, p, e.at).within(e.span).within(span{to: j.findRetiming(t, p, e)})
			level := 1 + slices.IndexFunc(t.item.specAt(later(at, e.from)).policy.Escalations, func(s Escalation) bool { return t.deadline.Add(s.After).Equal(at) })
			j.expect(StepNotified, t, needed, []string{p}, func(m *message) bool {
				isOwnEvent := m.kind == escalated && (isEdited || m.level == level)
				return isAlert(m) && (p != Hook || !j.settings[p].quiet.to.IsZero() || isOwnEvent)
			})
		}
	}
}

// findRetiming returns the time of the first edit after which a step that is already due looks like a retimed one: its
// provider has as many earlier escalations as steps up to that one name it. A step that the manager has seen waiting for its
// time never does.
func (j *judge) findRetiming(t *term, provider string, e entry) time.Time {
	if j.wasObserved(e.from, e.at) {
		return never
	}
	for _, s := range t.specs {
		seen := j.findObservation(s.from)
		if s.cause.Kind != EditSteps || e.at.After(seen) {
			continue
		}
		steps := slices.DeleteFunc(t.listStepTimes(s.policy, provider), e.at.Before)
		triggers := slices.Concat(t.listResumedEscalations(provider), t.triggers)
		committed := slices.DeleteFunc(slices.Clone(triggers), func(m *message) bool {
			return m.Provider != provider || m.kind != escalated || m.committed.After(seen)
		})
		// Except at a webhook, one message stands for all steps that were due together. A repeat also stands for the steps
		// that were still waiting, as during an outage.
		isCombined := provider != Hook && slices.ContainsFunc(triggers, func(m *message) bool {
			if m.Provider != provider || (m.kind != escalated && m.kind != repeated) || m.committed.After(seen) {
				return false
			}
			return len(slices.DeleteFunc(t.listStepTimes(t.item.specAt(m.committed).policy, provider), m.committed.Before)) >= len(steps)
		})
		if len(steps) > 0 && (len(committed) >= len(steps) || isCombined) {
			return s.from
		}
	}
	return never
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
		if slices.ContainsFunc(t.specs, func(s spec) bool { return s.cause.Kind == EditSteps && !s.from.After(at) && !j.wasObserved(s.from, at) }) {
			continue // An edited step may fire now, which restarts the interval for all providers.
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
// over a repeat. Removing that step drops its notification.
func (j *judge) expectAcknowledgementEnds(t *term) {
	isAlert := isAlertSince(t, t.deadline)
	for _, ack := range t.acks {
		end := ack.possible.to
		needed := t.unsilenced(end).within(span{to: t.findStepEdit(end)})
		isSilence := !ack.possible.from.Before(t.deadline) && (ack.hasExpired || j.wasObserved(ack.certain.from, ack.certain.to))
		if !isSilence || len(needed) == 0 || !needed[0].from.Equal(end) {
			continue
		}
		j.expect(AcknowledgementEnds, t, needed[:1], Providers, func(m *message) bool {
			// A step whose result may not be recorded yet has only just alerted the user.
			isRecentStep := m.kind == escalated && m.At.After(ack.certain.to.Add(-Lag))
			return isAlert(m) && (isRecentStep || !m.At.Before(ack.certain.to))
		})
		j.expectRepeatAfter(t, ack, needed[:1])
	}
}

// expectRepeatAfter requires an alert for each provider that gets repeats or is in Notify, unless a step may take its place.
func (j *judge) expectRepeatAfter(t *term, ack acknowledgement, needed spans) {
	hasRecentStep := slices.ContainsFunc(t.triggers, func(m *message) bool {
		return m.kind == escalated && !m.committed.After(ack.possible.to.Add(Lag)) && m.At.After(ack.possible.from.Add(-Lag))
	})
	if hasRecentStep || j.hasOccurred(t.span, t.item.name, EditSteps) {
		return
	}
	targets, nextStep := t.targetsAt(ack.possible.from)
	for _, p := range slices.Concat(targets, t.policy.Notify) {
		j.expect(AllAlertedAgain, t, needed.within(span{to: nextStep}), []string{p}, func(m *message) bool {
			return isAlertSince(t, t.deadline)(m) && !m.At.Before(ack.certain.to)
		})
	}
}

// expectRecipients requires a message for a new assignee, even if another user acknowledges the item while it waits.
func (j *judge) expectRecipients(t *term) {
	isAlert, changes := isAlertSince(t, t.deadline), t.reassignments()
	first := slices.IndexFunc(t.triggers, func(m *message) bool { return m.Provider == Chat && m.isAlert() })
	if first < 0 {
		return
	}
	for i, s := range changes {
		until := never
		if i+1 < len(changes) {
			until = changes[i+1].from
		}
		since := s.from
		if i > 0 && !j.wasObserved(changes[i-1].from, s.from) {
			since = t.deadline // The item may have returned to its assignee before the manager noticed.
		}
		needed := t.active.within(span{s.from, earlier(until, t.findRemoval(Chat, t.triggers[first].committed))})
		for _, ack := range t.acks {
			if ack.possible.from.Before(s.from) {
				needed = needed.without(ack.possible)
			} else if ack.isByAssignee {
				needed = needed.within(span{to: ack.possible.from})
			}
		}
		if channel := t.findLastChannel(s.from); channel != "" && channel != s.channel() {
			j.expect(RecipientNotified, t, needed, []string{Chat}, func(m *message) bool {
				return isAlert(m) && m.channel == s.channel() && !m.At.Before(since)
			})
		}
	}
}

// findLastChannel returns the channel that got a term's last alert before a time, or "". An assignee who acknowledges at once gets none.
func (t *term) findLastChannel(before time.Time) (channel string) {
	for _, m := range t.triggers {
		if m.Provider == Chat && m.isAlert() && m.At.Before(before) {
			channel = m.channel
		}
	}
	return channel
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
	if len(channels) == 0 || j.settings[Chat].ignoresEnd {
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

// expectEndAfterReminder is expectEnd for an item that is finished, or snoozed past its due time, after a reminder.
func (j *judge) expectEndAfterReminder(t *term) {
	isAnnounced := slices.Contains([]Kind{Complete, Renew, Cancel, Snooze}, t.endedBy)
	if !isAnnounced || !j.mustNotifyOfEnds() || !j.wasReminded(t, Chat, t.to) {
		return
	}
	reminded := t.findLastTrigger(Chat, t.to)
	j.expect(EndFollowsReminder, t, spans{t.item.specAt(t.to).span}, []string{Chat}, func(m *message) bool {
		return m.committed.After(reminded)
	})
}
