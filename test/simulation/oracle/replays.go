// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import "slices"

// What a user gets from a replay.
const (
	ReplayIsTrue   Check = "no replayed trigger reaches a user once it is out of date"
	ReplayIsLatest Check = "no replayed reminder or repeat reaches a user once a later trigger has replaced it"
	ReplayArrives  Check = "a replayed trigger that is still true arrives"
)

// ReplayChecks lists the checks of Judge that need a replay.
var ReplayChecks = []Check{ReplayIsTrue, ReplayIsLatest, ReplayArrives}

// mayBeReplayed reports whether a user may have asked for a message.
func (j *judge) mayBeReplayed(m *message) bool {
	return j.hasOccurred(span{m.committed, m.At.Add(1)}, m.Provider, Replay)
}

// mayBeStale reports whether a message can be late and out of order, which only a replayed follow-up or webhook event can.
func (j *judge) mayBeStale(m *message) bool {
	return j.mayBeReplayed(m) && (m.Provider == Hook || !m.isTrigger())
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
