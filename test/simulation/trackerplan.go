// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// ticketActions is a theme of the steps that change a ticket.
var ticketActions = []oracle.Kind{oracle.Move, oracle.Reschedule, oracle.Snooze, oracle.Complete, oracle.Renew, oracle.UndoRenewal}

// trackerFaults last until oracle.Repair.
var trackerFaults = []oracle.Kind{
	oracle.FailRequests, oracle.FailComments, oracle.LoseResponses, oracle.Disconnect, oracle.RenameRepository, oracle.Rename, oracle.Suspend,
}

// chooseTracker gives a tracker to a quarter of the sequences. A quarter of these trackers get no comments.
func chooseTracker(seed uint64) (kind oracle.Kind, hasTracker bool) {
	if seed%16 == 5 {
		return oracle.AddSilentTracker, true
	}
	return oracle.AddTracker, seed%4 == 1
}

// insertTrackerFaults adds up to three faults to a plan. Each lasts for a few steps, or for a few requests.
func (g generator) insertTrackerFaults(plan []step) []step {
	first := slices.IndexFunc(plan, func(s step) bool { return s.kind == oracle.Create })
	insert := func(at int, kind oracle.Kind) {
		s := g.generateStep(kind)
		s.provider = oracle.Tracker
		if g.isOneIn(2) {
			s.mishaps = slices.Insert(s.mishaps, 0, noMishap) // The update succeeds, and its comment does not.
		}
		plan = slices.Insert(plan, min(at, len(plan)), s)
	}
	for range g.IntN(4) {
		at := first + g.IntN(len(plan)-first)
		if g.isOneIn(4) {
			insert(at, disturb)
			continue
		}
		insert(at, pick(g.Rand, trackerFaults...))
		insert(at+2+g.IntN(3), oracle.Repair)
	}
	return plan
}
