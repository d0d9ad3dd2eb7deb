// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"slices"
	"strings"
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

func TestRestoreDoesNotCallACompletedDeadlineReplaced(t *testing.T) {
	t.Parallel()
	newStep := func(kind oracle.Kind, offset time.Duration) step {
		return step{kind: kind, items: []string{"a"}, provider: oracle.Tracker, offset: offset, wait: time.Minute}
	}
	create := newStep(oracle.Create, time.Hour)
	create.policy.Reminders = []time.Duration{2 * time.Hour}
	start := []step{newStep(oracle.AddTracker, 0), create, newStep(oracle.Disconnect, 0)}
	renew := newStep(oracle.Renew, 48*time.Hour)
	stop := newStep(oracle.Stop, 0)
	restore := []step{newStep(oracle.Backup, 0), newStep(oracle.Repair, 0), newStep(oracle.Restore, 0)}
	for name, edits := range map[string][]step{
		"the backup has the closing":   {newStep(oracle.Move, 3*time.Hour), renew, stop},
		"the backup lacks the closing": {newStep(oracle.Snooze, 30*time.Minute), stop, renew},
	} {
		r := runPlan(t, slices.Concat(start, edits, restore))
		for _, failure := range r.listFailures() {
			t.Errorf("%s: %s\n%s", name, failure, r.formatTrace(failure))
		}
		trace := r.formatTrace("")
		if strings.Count(trace, "comment on ticket 1") != 1 || !strings.Contains(trace, "**Completed**") {
			t.Errorf("%s: want Completed as the only comment\n%s", name, trace)
		}
	}
}
