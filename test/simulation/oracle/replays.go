// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import "slices"

// What a user gets from a replay.
const (
	ReplayIsTrue   Check = "no replayed trigger reaches a user once it is out of date"
	ReplayIsLatest Check = "no replayed reminder or repeat reaches a user once a later trigger has replaced it"
	ReplayArrives  Check = "a replayed trigger that is still true arrives"
	FollowUpIsTrue Check = "no replayed follow-up reaches a user once the item has contradicted it"
)

// ReplayChecks lists the checks of Judge that need a replay.
var ReplayChecks = []Check{ReplayIsTrue, ReplayIsLatest, ReplayArrives, FollowUpIsTrue}

// mayBeReplayed reports whether a user may have asked for a message.
func (j *judge) mayBeReplayed(m *message) bool {
	return j.hasOccurred(span{m.committed, m.At.Add(1)}, m.Provider, Replay)
}

// mayBeStale reports whether a message can be late and out of order, which only a replayed webhook event can.
func (j *judge) mayBeStale(m *message) bool {
	return j.mayBeReplayed(m) && m.Provider == Hook
}

// checkReplay checks that no later trigger had replaced a replayed reminder or repeat.
func (j *judge) checkReplay(m *message) {
	if !j.mayBeReplayed(m) || (m.kind != reminder && m.kind != repeated) {
		return
	}
	if m.kind == repeated && j.hasOccurred(span{to: m.committed.Add(1)}, m.item, Reassign) {
		return // It may be for a new assignee, which an ordinary repeat does not replace.
	}
	isReplaced := slices.ContainsFunc(j.messages, func(other *message) bool {
		isSibling := other.item == m.item && other.Provider == m.Provider && other.isTrigger()
		return isSibling && other.committed.After(m.committed) && j.wasObserved(other.committed, j.findDecision(m))
	})
	j.verify(ReplayIsLatest, m.At, !isReplaced, "sent anyway: %s", m)
}

// checkReplayedFollowUp checks that a Cleared in the chat is still true. It may name a date that was postponed again, but
// checkOrder allows that only if no later message has arrived.
func (j *judge) checkReplayedFollowUp(m *message) {
	it := j.items[m.item]
	if it == nil || m.Provider != Chat {
		return
	}
	isReplayed := slices.ContainsFunc(j.actions, func(a Action) bool {
		return a.Kind == Replay && a.Subject == m.Provider && a.Time.Equal(m.committed) && !a.At.After(m.At)
	})
	if !isReplayed {
		return // A follow-up that was only delayed, for example by a rate limit, is sent as it was recorded.
	}
	described := it.specAt(m.committed)
	current := it.specAt(m.At)
	if !j.wasObserved(current.from, j.findDecision(m)) {
		return
	}
	isStillOpen := current.isActive() && !current.done.After(described.done)
	var isTrue bool
	switch m.reason {
	case "Rescheduled":
		isTrue = isStillOpen && !current.due.Before(m.due)
	case "Snoozed":
		isTrue = isStillOpen && current.snoozed.Equal(described.snoozed)
	default:
		finishedDue := described.due
		if described.isActive() {
			finishedDue = described.done // The item was renewed.
		}
		isTrue = !current.isActive() || current.due.After(finishedDue)
		if described.isActive() && current.due.Before(described.due) {
			isTrue = false // The message names the next due time.
		}
	}
	j.verify(FollowUpIsTrue, m.At, isTrue, "%s is false after %q: %s", m.reason, current.cause.Kind, m)
}
