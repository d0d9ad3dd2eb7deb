// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// plantedSeeds is the number of random sequences in which faults are planted. They start at defaultSeed, whatever the flags say.
const plantedSeeds = 100

// calmPlan has every kind of request, with time to miss each. Random sequences rarely leave a reminder alone for that long.
var calmPlan = []step{
	{kind: oracle.AddTracker, wait: time.Second},
	{kind: oracle.Create, items: []string{"a"}, offset: 20 * time.Minute, wait: 38 * time.Minute, policy: oracle.Policy{
		Notify:      oracle.Providers,
		Reminders:   []time.Duration{10 * time.Minute},
		Escalations: []oracle.Escalation{{After: 6 * time.Minute, Notify: oracle.Providers}},
		RepeatEvery: 12 * time.Minute,
	}},
	{kind: oracle.Acknowledge, items: []string{"a"}, isVariant: true, wait: 6 * time.Minute},
	{kind: oracle.Complete, items: []string{"a"}, wait: 6 * time.Minute},
}

func TestOracleReportsPlantedFaults(t *testing.T) {
	t.Parallel()
	planted := map[faultSite]int{}
	plantAll := func(name string, plan []step) {
		history, err := simulate(t, func(ctx context.Context, w *world) error { return w.run(ctx, plan) })
		if failures := judgeHistory(history, err).listFailures(); len(failures) > 0 {
			t.Fatalf("%s must pass without a planted fault, but fails: %v", name, failures)
		}
		for _, f := range slices.Concat(plantInMessages(history), plantInTickets(history)) {
			if f.tolerance() != mustBeReported {
				continue
			}
			planted[faultSite{f.kind, f.target.provider, f.target.kind}]++
			r := judgeHistory(f.history, nil)
			if r.err != nil {
				t.Fatalf("%s cannot be judged with the %s: %v", name, f.kind, r.err)
			}
			if len(r.Violations) == 0 {
				at := f.target.at.UTC().Format(time.TimeOnly)
				t.Errorf("%s passes, want a violation for the %s at %s: %s", name, f.kind, at, f.target.text)
			}
		}
	}
	plantAll("The calm sequence", calmPlan)
	for i := range uint64(plantedSeeds) {
		seed := defaultSeed + i
		plantAll(fmt.Sprintf("Seed %d", seed), generatePlan(seed))
	}
	for _, site := range listRequiredFaults() {
		t.Logf("%6d  %s", planted[site], site)
		if planted[site] == 0 {
			t.Errorf("No run had this fault, want at least one: %s", site)
		}
	}
}

// faultSite is a kind of fault in one kind of request to one receiver.
type faultSite struct {
	fault             faultKind
	provider, request string
}

func (s faultSite) String() string { return fmt.Sprintf("%s: %s %s", s.fault, s.provider, s.request) }

func listRequiredFaults() []faultSite {
	var out []faultSite
	for _, fault := range []faultKind{lostMessage, repeatedMessage, wrongDueTime} {
		for _, provider := range oracle.Providers {
			for _, transition := range []string{"Reminder", "Overdue", "Escalated", "Repeated"} {
				out = append(out, faultSite{fault, provider, transition})
			}
		}
		out = append(out, faultSite{fault, oracle.Chat, "Cleared"}, faultSite{fault, oracle.Tracker, string(oracle.CreateTicket)})
	}
	return append(out,
		faultSite{lostMessage, oracle.Pager, acknowledgeEvent},
		faultSite{lostMessage, oracle.Tracker, string(oracle.CommentOnTicket)},
		faultSite{repeatedMessage, oracle.Tracker, string(oracle.CommentOnTicket)},
		faultSite{wrongDueTime, oracle.Tracker, string(oracle.UpdateTicket)},
		faultSite{staysOpen, oracle.Pager, resolveEvent},
		faultSite{staysOpen, oracle.Tracker, string(oracle.UpdateTicket)},
	)
}
