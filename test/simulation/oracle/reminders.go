// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

func (t *term) listReminderTimes(policy Policy) (out []time.Time) {
	for _, lead := range policy.Reminders {
		out = append(out, t.deadline.Add(-lead))
	}
	return out
}

// isBroughtForward reports whether quiet hours would delay a reminder until the due time, so that it is sent before them.
func (j *judge) isBroughtForward(t *term, provider string, at time.Time) bool {
	quiet := j.settings[provider].quiet
	return quiet.has(at) && !quiet.to.Before(t.deadline)
}

func (j *judge) expectReminders(t *term) {
	if !t.specs[0].due.Equal(t.deadline) {
		return // The item is snoozed past its due time.
	}
	entries := t.traceEntries(t.listReminderTimes)
	for _, e := range entries {
		for _, p := range t.policy.Notify {
			if !j.wasObserved(t.from, e.at) && j.maySkipPassedReminders(t, p) {
				continue
			}
			at := e.at
			if j.isBroughtForward(t, p, at) {
				at = t.from
			}
			since := at
			hasEarlyReminder := slices.ContainsFunc(entries, func(other entry) bool { return j.isBroughtForward(t, p, other.at) })
			if hasEarlyReminder {
				since = t.from // A reminder stands in for those with longer lead times.
				if j.stillKnowsDueTime(t, p) {
					since = time.Time{}
				}
			}
			matches := func(m *message) bool {
				// An early reminder that a completion stopped is sent with its original time when the item is reopened.
				isRevived := hasEarlyReminder && !m.At.Before(since)
				return m.kind == reminder && m.due.Equal(t.deadline) && (!m.committed.Before(since) || isRevived)
			}
			needed := j.findNeed(t, p, later(at, t.specs[0].snoozed)).without(t.listSnoozes()...).within(span{e.from, earlier(e.to, t.deadline)})
			j.expect(ReminderNotified, t, needed, []string{p}, matches)
			j.expectBeforeQuietHours(t, needed, p, matches)
		}
	}
}

// stillKnowsDueTime reports whether an item has returned to the due time of a provider's last reminder, and no follow-up has
// withdrawn that.
func (j *judge) stillKnowsDueTime(t *term, provider string) bool {
	getsFollowUps := provider != Hook && !j.settings[provider].ignoresEnd
	if t.specs[0].cause.Kind == Create || getsFollowUps {
		return false
	}
	for _, m := range slices.Backward(j.messages) {
		if m.item == t.item.name && m.Provider == provider && m.kind == reminder && !m.committed.After(t.from) {
			return m.due.Equal(t.deadline)
		}
	}
	return false
}

// expectBeforeQuietHours requires that the wait for a group does not push a reminder into quiet hours.
func (j *judge) expectBeforeQuietHours(t *term, needed spans, provider string, matches func(*message) bool) {
	s := j.settings[provider]
	last := span{s.quiet.from.Add(-4 * Lag), s.quiet.from}
	recent := span{last.from.Add(-Grace), last.to}
	_, isNeeded := needed.within(last).findRun(4 * Lag)
	isDisturbed := len(j.outages[provider].within(recent))+len(j.failures[provider].within(recent)) > 0 ||
		j.hasOccurred(recent, provider, Throttle) || j.hasOccurred(recent, "", Stop, Crash, StopPeer, CrashPeer) ||
		len(spans{last}.without(j.running...)) > 0
	if s.groupWait > 0 && s.interval == 0 && isNeeded && !isDisturbed {
		j.verifyArrival(ReminderNotified, t, span{needed[0].from, last.to}, []string{provider}, matches)
	}
}

// maySkipPassedReminders reports whether an item was postponed, or the provider's last message names a similar due time:
// one that differs by less than the time that is left.
func (j *judge) maySkipPassedReminders(t *term, provider string) bool {
	for _, s := range slices.Backward(t.item.specs) {
		if !s.from.Before(t.from) {
			continue
		}
		if !s.exists {
			break
		}
		if !s.due.After(t.deadline) {
			return true
		}
		// The manager compares with the last due time that it has seen with reminders.
		if s.isActive() && s.due.Equal(s.deadline()) && j.wasObserved(s.from, s.to) {
			break
		}
	}
	isSimilar := false
	for _, m := range j.messages {
		if m.item == t.item.name && m.Provider == provider && m.committed.Before(t.from) && (m.kind == reminder || m.kind == cleared) {
			isSimilar = m.due.Sub(t.deadline).Abs() < t.deadline.Sub(t.from)
		}
	}
	return isSimilar || (j.settings[provider].holds && j.mayBeAmbiguous(provider, span{to: t.from}))
}

// isReminderDue requires a reminder whose time has come and that no earlier message can have covered.
func (j *judge) isReminderDue(t *term, m *message, before []*message) bool {
	findLatest := func(m *message) (latest time.Time) {
		for _, at := range t.listReminderTimes(t.item.specAt(m.committed).policy) {
			isEarly := j.isBroughtForward(t, m.Provider, at) && m.committed.Before(j.settings[m.Provider].quiet.from)
			if isEarly || !at.After(m.committed) {
				latest = later(latest, at)
			}
		}
		return latest
	}
	isCleared := func(o *message) bool {
		return m.Provider != Hook && !j.settings[m.Provider].ignoresEnd && o.committed.Before(t.activeAt(m.committed).from)
	}
	isResent := func(o *message) bool { return j.hasCauseToResend(t, m.Provider, o.committed, m.committed) }
	// A held reminder cannot be replayed once an edit has removed it, so another one takes its place.
	isHeldAndRemoved := func(o *message) bool {
		times := t.listReminderTimes(t.item.specAt(m.committed).policy)
		return j.settings[m.Provider].holds && o.IsUnconfirmed && !slices.ContainsFunc(times, findLatest(o).Equal)
	}
	own := findLatest(m)
	covers := func(o *message) bool {
		return !findLatest(o).Before(own) && !isCleared(o) && !isResent(o) && !isHeldAndRemoved(o)
	}
	return m.committed.Before(t.deadline) && slices.Contains(t.policy.Notify, m.Provider) && !own.IsZero() &&
		!slices.ContainsFunc(before, covers)
}
