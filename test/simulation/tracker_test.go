// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"slices"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// In a random plan, the next notification usually repairs a ticket before the oracle looks at it.
func TestTicketCatchesUpAfterAFault(t *testing.T) {
	t.Parallel()
	newStep := func(kind oracle.Kind, offset time.Duration) step {
		return step{kind: kind, items: []string{"a"}, provider: oracle.Tracker, offset: offset, wait: time.Minute}
	}
	create := newStep(oracle.Create, time.Hour)
	create.policy.Reminders = []time.Duration{2 * time.Hour, 40 * time.Minute}
	acknowledgeBriefly := []step{newStep(oracle.Acknowledge, time.Hour), newStep(oracle.Unacknowledge, 0)}
	for name, edits := range map[string][]step{
		"move":                 {newStep(oracle.Move, 3*time.Hour)},
		"move past a reminder": append([]step{newStep(oracle.Move, 30*time.Minute)}, acknowledgeBriefly...),
		"undo a completion":    {newStep(oracle.Complete, 0), newStep(oracle.Reopen, 0), newStep(oracle.Snooze, 30*time.Minute)},
		"renew twice":          {newStep(oracle.Renew, 90*time.Minute), newStep(oracle.Renew, 2*time.Hour+time.Second)},
		"undo a renewal":       {newStep(oracle.Renew, 90*time.Minute), newStep(oracle.UndoRenewal, 0)},
	} {
		for _, fault := range trackerFaults {
			start := []step{newStep(oracle.AddTracker, 0), create, newStep(fault, 0)}
			r := runPlan(t, slices.Concat(start, edits, []step{newStep(oracle.Repair, 0)}))
			for _, failure := range r.listFailures() {
				t.Errorf("%s: %s\n%s", name, failure, r.formatTrace(failure))
			}
			if r.Exercised[oracle.TitleCurrent] == 0 {
				t.Errorf("%s: want an open ticket to check\n%s", name, r.formatTrace(""))
			}
		}
	}
}
