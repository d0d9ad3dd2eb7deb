// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

// checkArrivals checks each message against the earlier ones and the state of its item, and assigns triggers to terms.
func (j *judge) checkArrivals() {
	latest := map[[2]string]*message{}
	for i, m := range j.messages {
		if m.item == "" {
			continue
		}
		j.checkDueTime(m)
		isCopy := j.checkCopies(m, j.messages[:i])
		if !isCopy && !m.isAfterBackup && !j.mayBeStale(m) && (m.isTrigger() || m.kind == cleared) {
			stream := [2]string{m.item, m.Provider}
			j.checkOrder(m, latest[stream])
			latest[stream] = m
		}
		if m.kind == cleared {
			j.checkReplayedFollowUp(m)
		}
		if !m.isTrigger() {
			continue
		}
		t := j.findTerm(m)
		if t == nil {
			j.verify(NoneWithoutCause, m.At, false, "the item was not active when this was committed: %s", m)
			continue
		}
		if !j.mayBeStale(m) {
			j.checkSilence(m, t)
			j.checkReplay(m)
		}
		if !isCopy {
			t.triggers = append(t.triggers, m)
		}
	}
	for _, m := range j.messages {
		if m.isTrigger() && m.At.Before(j.backup) && !j.mayBeRetried(m) && j.findTerm(m) != nil && j.findTerm(m).has(j.live.from) {
			isRepeated := slices.ContainsFunc(j.messages, func(o *message) bool { return j.live.has(o.At) && o.isCopyOf(m) })
			j.verify(RestoreRepeatsNothing, j.live.to, !isRepeated, "sent again: %s", m)
		}
	}
}

func (j *judge) findTerm(m *message) *term {
	if it := j.items[m.item]; it != nil {
		return it.termAt(m.committed)
	}
	return nil
}

// checkDueTime checks the due time in a message. If a user moves the item between the commit and the creation of the outbox,
// the message names the new one.
func (j *judge) checkDueTime(m *message) {
	it := j.items[m.item]
	if it == nil {
		return // checkArrivals reports a trigger for an unknown item.
	}
	pending := span{m.committed, m.At.Add(1)}
	isTrue := slices.ContainsFunc(it.specs, func(s spec) bool { return s.overlaps(pending) && s.due.Equal(m.due) })
	j.verify(DueTimeTrue, m.At, isTrue, "the item was due at %s: %s", formatTime(it.specAt(m.committed).due), m)
}

// checkCopies reports whether a message has arrived before, and checks that the operator could not know.
func (j *judge) checkCopies(m *message, before []*message) (isCopy bool) {
	for _, previous := range slices.Backward(before) {
		// One write can commit the ends of several deadlines, which look the same.
		if m.isCopyOf(previous) && (m.isTrigger() || j.mayBeRetried(previous) || string(m.Body) == string(previous.Body)) {
			j.verify(NoCopies, m.At, j.mayBeRetried(previous) || j.followsDeletion(m), "already confirmed at %s: %s", formatTime(previous.At), m)
			return true
		}
	}
	return false
}

// followsDeletion reports whether a message's item has just been deleted. That also deletes the claims, so a second
// replica with a stale cache can send a copy.
func (j *judge) followsDeletion(m *message) bool {
	return j.hasOccurred(span{to: m.At}, "", StartPeer) && j.hasOccurred(span{j.findDecision(m).Add(-Lag), m.At.Add(1)}, m.item, Delete)
}

func (j *judge) checkOrder(m, previous *message) {
	isUnknown := j.items[m.item] == nil // Such as a copy, which must send nothing.
	if previous == nil || isUnknown || j.items[m.item].wasDeleted(span{earlier(m.committed, previous.committed), m.At}) {
		return
	}
	// Except at a webhook without quiet hours, the latest trigger is tried first, and the earlier ones are dropped once it is
	// confirmed.
	getsEveryEvent := m.Provider == Hook && j.settings[Hook].quiet.to.IsZero()
	if !getsEveryEvent && j.mayBeRetried(previous) {
		return
	}
	late := span{m.committed.Add(overtakeAfter - time.Second), previous.At.Add(1)}
	mayBeOvertaken := j.mayBeAmbiguous(m.Provider, late) || j.hasOccurred(late, m.Provider, Throttle)
	if mayBeOvertaken && (m.Provider == Hook || !m.isTrigger()) {
		return
	}
	// A webhook gets every step, including a waiting one that a user has removed and added again.
	if m.Provider == Hook && m.kind == escalated && j.hasOccurred(span{previous.At, m.At.Add(1)}, m.item, EditSteps) {
		return
	}
	// Reopening an item resumes a reminder that was waiting when the item was finished.
	if m.kind == reminder && previous.kind == cleared && j.hasOccurred(span{previous.committed, m.At.Add(1)}, m.item, Reopen) {
		return
	}
	isEarlierStep := m.committed.Equal(previous.committed) && m.isAlert() && m.kind != repeated && m.level < previous.level &&
		!j.hasOccurred(span{to: m.At.Add(1)}, m.item, EditSteps)
	j.verify(InOrder, m.At, !m.committed.Before(previous.committed) && !isEarlierStep, "%s arrived after %s", m, previous)
}

func (it *item) wasDeleted(during span) bool {
	return slices.ContainsFunc(it.specs, func(s spec) bool { return !s.exists && during.has(s.from) })
}

// checkSilence checks that a trigger was still wanted, both when it was committed and when it arrived.
func (j *judge) checkSilence(m *message, t *term) {
	wanted := t.active
	if m.kind == reminder || m.Provider == Hook {
		wanted = findLateDelivery(m, t)
	}
	if m.kind == reminder {
		wanted = wanted.without(t.listEarlySnoozes()...)
	}
	isHandover := m.kind == repeated && j.hasOccurred(span{t.from, m.committed.Add(1)}, m.item, Reassign) && m.Provider == Chat
	for _, ack := range t.acks {
		// An acknowledgement stops further notifications, but not the first one about the missed deadline.
		if m.kind != overdue {
			isDeferredEdit := m.kind == escalated && !ack.certain.has(m.At) && j.hasOccurred(t.span, m.item, EditSteps)
			j.verify(NoneWhileSilenced, m.At, !ack.certain.has(m.committed) || isDeferredEdit, "committed while acknowledged: %s", m)
			if ack.isByAssignee || !isHandover {
				wanted = wanted.without(ack.certain)
			}
		}
	}
	var last time.Time
	for _, s := range wanted.within(span{to: m.At.Add(1)}) {
		last = s.to
	}
	if m.kind == reminder {
		last = later(last, j.findRacedSnoozeEnd(t, m.At))
	}
	check := NoneWhileSilenced
	if j.mayBeReplayed(m) {
		check = ReplayIsTrue
	}
	j.verify(check, m.At, !j.wasObserved(later(last, m.committed), j.findDecision(m)), "not wanted since %s: %s", formatTime(last), m)
}

// findLateDelivery returns when a trigger may be delivered that can outlast its term. A reminder applies whenever the
// item has its due time. A webhook gets the steps of a missed deadline even if the item was rescheduled since,
// but not once that deadline is completed.
func findLateDelivery(m *message, t *term) spans {
	var out spans
	for _, s := range t.item.specs {
		isSameDueTime := m.kind == reminder && s.deadline().Equal(t.deadline)
		isCompleted := !s.completedFor.Before(t.specs[0].due)
		isStep := (m.kind == overdue || m.kind == escalated) && !isCompleted
		if s.isActive() && (t.has(s.from) || isSameDueTime || isStep) {
			out = out.plus(s.span)
		}
	}
	return out
}

// checkCauses checks that each trigger of a term was due and that no other one has the same cause.
func (j *judge) checkCauses(t *term) {
	for i, m := range t.triggers {
		before := slices.DeleteFunc(slices.Clone(t.triggers[:i]), func(o *message) bool { return o.Provider != m.Provider || o.committed.After(m.committed) })
		var hasCause bool
		switch m.kind {
		case reminder:
			hasCause = j.isReminderDue(t, m, before)
		case repeated:
			hasCause = j.isRepeatDue(t, m, before)
		default:
			hasCause = j.isStepDue(t, m, before)
		}
		j.verify(NoneWithoutCause, m.At, hasCause, "nothing calls for %s", m)
	}
	j.checkUndoRepeatsNoStep(t)
}

// checkUndoRepeatsNoStep checks that an undo sends no escalation again whose arrival the manager has recorded.
func (j *judge) checkUndoRepeatsNoStep(t *term) {
	if t.resumed == nil || j.hasOccurred(span{t.deadline, t.to}, t.item.name, EditSteps) || j.live.from.After(t.deadline) {
		return
	}
	for _, p := range Providers {
		for _, sent := range t.listResumedEscalations(p) {
			if j.mayBeRetried(sent) || !j.wasObserved(sent.At, t.from) {
				continue
			}
			isRepeated := slices.ContainsFunc(t.triggers, func(m *message) bool {
				return m.kind == escalated && m.Provider == p && m.level == sent.level
			})
			j.verify(UndoRepeatsNoStep, t.from, !isRepeated, "sent again after an undo: %s", sent)
		}
	}
}

// isStepDue allows each step once after the item was created or reopened. An escalation covers all steps whose time has
// passed, so moving a step within the past does not repeat it.
func (j *judge) isStepDue(t *term, m *message, before []*message) bool {
	times := t.listStepTimes(t.item.specAt(m.committed).policy, m.Provider)
	if m.kind == overdue {
		times = nil
		if slices.Contains(t.policy.Notify, m.Provider) {
			times = []time.Time{t.deadline}
		}
	}
	covered, sentTogether := time.Time{}, 0
	for _, o := range before {
		switch {
		case o.kind != m.kind || o.committed.Before(t.activeAt(m.committed).from):
		case o.kind == escalated && j.mayBeGivenUp(o, m.committed):
			// It still covers the steps that it was sent for, but none that an edit adds, or removes and adds again.
			times = slices.DeleteFunc(times, func(at time.Time) bool {
				return !at.After(o.committed) && t.keepsStep(m.Provider, at, span{o.committed, m.committed})
			})
		case o.committed.Equal(m.committed):
			sentTogether++
		default:
			covered = later(covered, o.committed)
		}
	}
	return len(slices.DeleteFunc(times, func(at time.Time) bool { return !isBetween(at, covered, m.committed) })) > sentTogether
}

// mayBeGivenUp reports whether the steps were edited by a time, and no attempt to send an escalation had been confirmed.
func (j *judge) mayBeGivenUp(step *message, at time.Time) bool {
	isConfirmed := slices.ContainsFunc(j.messages, func(o *message) bool {
		return o.isCopyOf(step) && o.At.Before(at) && !j.mayBeRetried(o)
	})
	return !isConfirmed && j.hasOccurred(span{step.At, at.Add(1)}, step.item, EditSteps)
}

// isRepeatDue reports whether anything has happened since the provider's previous alert that calls for another one.
func (j *judge) isRepeatDue(t *term, m *message, before []*message) bool {
	previous := &message{committed: t.deadline}
	for _, o := range before {
		if o.isAlert() && !o.committed.Before(previous.committed) {
			previous = o
		}
	}
	isNew := func(cause time.Time) bool { return isBetween(cause, previous.committed, m.committed) }
	// An alert that was still waiting when the manager noticed the cause serves that cause too.
	isNewRecipient := m.Provider == Chat && slices.ContainsFunc(t.reassignments(), func(s spec) bool {
		mayHaveMissedRecipient := j.mayBeRetried(previous) || previous.channel != m.channel
		if previous.kind == escalated && previous.committed.Equal(m.committed) && mayHaveMissedRecipient {
			return !s.from.After(m.committed) // The step that fired with the reassignment may not have reached the assignee.
		}
		if j.mayBeReplayed(m) || slices.ContainsFunc(t.listStepTimes(t.item.specAt(m.committed).policy, Chat), isNew) {
			return isNew(s.from) // It can stand in for a failed or waiting step, which the oracle has not seen.
		}
		return isNew(s.from) && (previous.channel != m.channel || j.mayBeRetried(previous) || !j.wasObserved(s.from, j.findDecision(previous)))
	})
	// The deletion has resolved the incidents that the backup records as open.
	isUndeleted := m.Provider == Pager && slices.ContainsFunc(j.undeleted, func(a Action) bool { return a.Subject == m.item && isNew(a.At) })
	hasSilenceEnded := slices.ContainsFunc(t.acks, func(ack acknowledgement) bool {
		// The operator cannot know whether a step from a backup has opened its incident before the acknowledgement silenced it.
		mayBeSilent := m.Provider == Pager && previous.committed.Before(j.backup)
		// If two steps fired together and the higher one is unconfirmed, the lower one does not replace the repeat.
		isFallback := slices.ContainsFunc(before, func(o *message) bool {
			return o.level > previous.level && o.committed.Equal(previous.committed) && j.mayBeRetried(o)
		})
		isHeardStep := previous.kind == escalated && !slices.Contains(j.unheard, previous) && !mayBeSilent && !isFallback
		// A webhook also gets a waiting step that a user has removed and added again. The edit has deferred that one.
		mayHaveReturned := m.Provider == Hook && t.hasLostStep(Hook, span{previous.committed, m.committed})
		wasDeferred := isHeardStep && !mayHaveReturned && !previous.At.Before(ack.possible.to) && j.wasObserved(ack.certain.from, ack.certain.to)
		return (isNew(ack.certain.to) || isNew(ack.possible.to)) && !wasDeferred
	})
	every := t.policy.RepeatEvery
	isPeriodic := every > 0 && isNew(m.committed.Add(-m.committed.Sub(t.deadline)%every))
	targets, _ := t.targetsAt(m.committed)
	// If a repeat has been due, the dispatcher cannot tell whether a handover stands in for it, and sends the handover.
	getsRepeats := slices.Contains(targets, m.Provider) || j.isHandoverToMissingChat(m, previous)
	mayBeReached := func(p string) bool {
		return len(j.missing[p].within(span{m.committed.Add(-Lag), m.committed.Add(1)})) == 0
	}
	if isPeriodic && !slices.ContainsFunc(targets, mayBeReached) && t.isNotifiedBy(m.Provider, m.committed) {
		return true // It stands in for the missing providers of the last step.
	}
	if isUndeleted || !getsRepeats {
		learnsOfEnd := slices.Contains(t.policy.Notify, m.Provider) || (m.Provider == Pager && t.isNotifiedBy(Pager, m.committed))
		return isUndeleted || isNewRecipient || (learnsOfEnd && hasSilenceEnded)
	}
	return isNewRecipient || hasSilenceEnded || isPeriodic
}

// isHandoverToMissingChat reports whether a repeat was committed for a reassignment while Chat's recipients were unknown.
func (j *judge) isHandoverToMissingChat(m, previous *message) bool {
	if m.Provider != Chat || !j.hasOccurred(span{previous.committed, m.committed.Add(1)}, m.item, Reassign) {
		return false
	}
	return len(j.missing[Chat].within(span{m.committed.Add(-Lag), m.committed.Add(1)})) > 0
}

// isBetween reports whether after < t <= until.
func isBetween(t, after, until time.Time) bool { return t.After(after) && !t.After(until) }
