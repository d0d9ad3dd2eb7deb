// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

// maxReservation is how long a claimed notification can wait for a rate limit. It is sent whatever happens meanwhile.
const maxReservation = 30 * time.Second

// settings are the settings of one provider.
type settings struct {
	holds, ignoresEnd   bool
	interval, groupWait time.Duration
	quiet               span
}

func (s settings) apply(a Action) settings {
	switch a.Kind { //nolint:exhaustive // The other actions change no setting.
	case SetHold:
		s.holds = true
	case SetIgnoreEnd:
		s.ignoresEnd = true
	case SetRateLimit:
		s.interval = a.Duration
	case SetGrouping:
		s.groupWait = a.Duration
	case SetQuietHours:
		s.quiet = span{a.Time, a.Time.Add(a.Duration)}
	}
	return s
}

// findDecision returns the earliest time at which the dispatcher may have decided to send a message.
func (j *judge) findDecision(m *message) time.Time {
	if j.settings[m.Provider].interval > 0 {
		return m.At.Add(-maxReservation)
	}
	return m.At
}

// checkSettings checks each message against the settings of its provider.
func (j *judge) checkSettings() {
	latest := map[string]*message{}
	for i, m := range j.messages {
		previous, s := latest[m.Provider], j.settings[m.Provider]
		latest[m.Provider] = m
		isWithin := func(period span) bool { return period.has(m.At) && j.wasObserved(period.from, j.findDecision(m)) }
		if blocked := j.blocked[m.Provider]; len(blocked) > 0 {
			j.verify(NoneWhileBlocked, m.At, !slices.ContainsFunc(blocked, isWithin), "sent anyway: %s", m)
		}
		if !s.quiet.to.IsZero() && m.isTrigger() && !j.mayBeAmbiguous(m.Provider, span{m.committed, m.At}) {
			j.verify(NoneInQuietHours, m.At, !isWithin(s.quiet), "sent anyway: %s", m)
		}
		if s.holds && m.IsUnconfirmed && m.isTrigger() {
			j.checkHold(m, j.messages[i+1:])
		}
		switch {
		case previous == nil:
		case m.entry > 0:
			j.verify(GroupedByKind, m.At, m.kind == previous.kind, "%s is listed with %s", m, previous)
		case s.interval > 0:
			j.checkRate(m, previous)
			j.checkPriority(m, previous)
		}
	}
}

// checkHold checks the next copy of an unconfirmed message. A restore forgets attempts that have no result yet.
func (j *judge) checkHold(m *message, following []*message) {
	until, isRepeated := j.live.to, false
	if i := slices.IndexFunc(following, m.isCopyOf); i >= 0 {
		until, isRepeated = following[i].At, true
	}
	since := span{m.At, until.Add(1)}
	isAllowed := j.hasOccurred(since, m.Provider, Replay) || j.hasOccurred(since, "", Restore)
	j.verify(HeldUntilReplayed, until, !isRepeated || isAllowed, "may have arrived at %s: %s", formatTime(m.At), m)
}

// checkRate compares consecutive requests. The limit starts anew for a recreated provider, and a replica that starts
// cannot count the requests of deleted items.
func (j *judge) checkRate(m, previous *message) {
	since := span{previous.At.Add(-maxReservation - Lag), m.At.Add(1)}
	if !j.hasOccurred(since, m.Provider, Rename) && !j.hasOccurred(since, "", Start, StartPeer) {
		isSpaced := m.At.Sub(previous.At) >= j.settings[m.Provider].interval-Lag
		j.verify(WithinRateLimit, m.At, isSpaced, "the previous request was at %s: %s", formatTime(previous.At), m)
	}
}

// checkPriority checks that a Critical item's trigger did not wait behind another item's, if only the rate limit delayed it.
func (j *judge) checkPriority(m, previous *message) {
	s, waiting := j.settings[m.Provider], span{m.committed, m.At.Add(1)}
	if !m.isTrigger() || j.items[m.item] == nil || j.items[previous.item] == nil || s.groupWait > 0 || !s.quiet.to.IsZero() {
		return
	}
	isDisturbed := j.mayBeAmbiguous(m.Provider, span{to: m.At}) || slices.ContainsFunc(j.actions, func(a Action) bool {
		concernsIt := a.Subject == m.item || a.Subject == m.Provider || a.Subject == ""
		return a.Kind == StartPeer || (concernsIt && waiting.has(a.At) && a.Kind != Prioritize && a.Kind != Create)
	})
	own, other := j.items[m.item].specAt(previous.At), j.items[previous.item].specAt(previous.At)
	if own.isCritical && !isDisturbed {
		wasOvertaken := !other.isCritical && j.wasObserved(later(m.committed, later(own.from, other.from)), previous.At)
		j.verify(CriticalFirst, m.At, !wasOvertaken, "%s waited for %s", m, previous)
	}
}
