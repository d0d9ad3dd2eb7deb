// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

// What kubectl must show of a notification that waits.
const (
	WaitShown       Check = "a notification that is due for two minutes is in an ordinary wait, or its item is Degraded"
	OrdinaryIsQuiet Check = "an ordinary wait is no problem"
)

// notDelivered is the problem of an item whose notification waits.
const notDelivered = "NotDelivered"

// Wait is a pending trigger of an item that is not acknowledged, snoozed or finished.
type Wait struct {
	// At is the time of the sample, and Since the start of the wait.
	At, Since time.Time
	Item      string
	Provider  string
	// Problem is the reason of the item's Degraded condition, or empty.
	Problem string
}

// checkWaits checks the problem of each item that has a waiting notification.
func (j *judge) checkWaits(waits []Wait) {
	for _, w := range waits {
		if !j.live.has(w.At) {
			continue
		}
		if j.isStalled(w) {
			j.verify(WaitShown, w.At, w.Problem != "", "%s has waited for %s since %s", w.Item, w.Provider, formatTime(w.Since))
		}
		if w.At.Sub(w.Since) >= time.Minute && !j.hasHadFault(w.At) {
			j.verify(OrdinaryIsQuiet, w.At, w.Problem != notDelivered, "%s has waited for %s since %s", w.Item, w.Provider, formatTime(w.Since))
		}
	}
}

// isStalled reports whether a notification has certainly been due for Grace, outside an ordinary wait and with a running manager.
func (j *judge) isStalled(w Wait) bool {
	s := j.settings[w.Provider]
	due := w.Since
	if !s.quiet.to.IsZero() {
		due = later(due, s.quiet.to).Add(s.quiet.to.Sub(s.quiet.from)) // After quiet hours, the steps keep their intervals.
	}
	bound := Grace + s.groupWait + s.interval // The first attempt can take that long to show a fault.
	if s.interval > 0 && j.hasOccurred(span{to: w.At}, "", StartPeer) {
		bound += maxReservation // If two replicas reserve at once, the unused reservation counts too.
	}
	period := span{w.At.Add(-bound), w.At}
	if period.from.Before(due) || !j.running.has(period.from) {
		return false
	}
	// A user's action may have ended the need, and a manager that starts observes the wait anew.
	isInterrupted := slices.ContainsFunc(j.actions, func(a Action) bool {
		return (a.Subject == w.Item || a.Subject == "") && span{period.from, w.At.Add(1)}.has(a.At)
	})
	isJustRepaired := j.hasOccurred(span{period.from, w.At.Add(1)}, w.Provider, Repair) // The provider then has a backlog.
	if isInterrupted || isJustRepaired {
		return false
	}
	if s.interval > 0 || s.groupWait > 0 {
		_, isDown := j.outages[w.Provider].within(period).findRun(bound)
		acceptsTriggers := j.hasOccurred(span{to: w.At}, w.Provider, RejectResolves)
		return isDown && !acceptsTriggers // The queue of a provider that works is a backlog.
	}
	return true
}

// hasHadFault reports whether the manager, a provider or a request has failed before a time.
func (j *judge) hasHadFault(at time.Time) bool {
	before := span{to: at.Add(1)}
	for _, periods := range j.outages {
		if len(periods.within(before)) > 0 {
			return true
		}
	}
	isUnconfirmed := func(m *message) bool { return m.IsUnconfirmed && before.has(m.At) }
	isTicketUnconfirmed := func(r TicketRequest) bool { return r.IsUnconfirmed && before.has(r.At) }
	isFault := func(a Action) bool {
		return before.has(a.At) && slices.Contains([]Kind{Crash, CrashPeer, Stop, StopPeer, Restore, Throttle}, a.Kind)
	}
	return slices.ContainsFunc(j.messages, isUnconfirmed) || slices.ContainsFunc(j.tickets, isTicketUnconfirmed) ||
		slices.ContainsFunc(j.actions, isFault)
}
