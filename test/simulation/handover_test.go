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

func TestReassignmentWhileAnEscalationAwaitsItsProvider(t *testing.T) {
	t.Parallel()
	for _, provider := range oracle.Providers {
		newStep := func(kind oracle.Kind, assignee string, offset time.Duration) step {
			return step{kind: kind, items: []string{"a"}, provider: provider, assignee: assignee, offset: offset, wait: 3 * time.Minute}
		}
		create := newStep(oracle.Create, "ada", time.Second)
		create.policy.Notify = []string{provider}
		create.policy.Escalations = []oracle.Escalation{{After: 4 * time.Minute, Notify: []string{provider}}}
		start := []step{create, newStep(oracle.Rename, "", 0), newStep(oracle.Reassign, "bob", 0)}
		repair := newStep(oracle.Repair, "", 0)
		for _, end := range [][]step{{repair}, {newStep(oracle.Acknowledge, "cy", 7*time.Minute), repair}} {
			r := runPlan(t, slices.Concat(start, end))
			for _, failure := range r.listFailures() {
				t.Errorf("%s: %s\n%s", provider, failure, r.formatTrace(failure))
			}
			if provider == oracle.Chat && r.Exercised[oracle.RecipientNotified] == 0 {
				t.Errorf("want a new recipient to check\n%s", r.formatTrace(""))
			}
		}
	}
}

func TestReassignmentWhileARepeatAwaitsItsProvider(t *testing.T) {
	t.Parallel()
	for _, provider := range oracle.Providers {
		newStep := func(kind oracle.Kind, assignee string, offset time.Duration) step {
			return step{kind: kind, items: []string{"a"}, provider: provider, assignee: assignee, offset: offset, wait: 3 * time.Minute}
		}
		create := newStep(oracle.Create, "ada", time.Second)
		create.policy.Notify = []string{provider}
		// The acknowledgement ends while the provider is missing, which causes the repeat.
		start := []step{
			create, newStep(oracle.Acknowledge, "ada", 4*time.Minute), newStep(oracle.Rename, "", 0), newStep(oracle.Reassign, "bob", 0),
		}
		repair := newStep(oracle.Repair, "", 0)
		for name, end := range map[string][]step{
			"no further action": {repair},
			"assigned back":     {newStep(oracle.Reassign, "ada", 0), repair},
			"acknowledged":      {newStep(oracle.Acknowledge, "cy", 7*time.Minute), repair},
		} {
			r := runPlan(t, slices.Concat(start, end))
			for _, failure := range r.listFailures() {
				t.Errorf("%s, %s: %s\n%s", provider, name, failure, r.formatTrace(failure))
			}
		}
	}
}

// The dispatcher cannot tell which providers an earlier repeat was for. In doubt, it sends the handover.
func TestReassignmentWhileAProviderOfAnEarlierStepIsMissing(t *testing.T) {
	t.Parallel()
	newStep := func(kind oracle.Kind, assignee string, offset time.Duration) step {
		return step{kind: kind, items: []string{"a"}, provider: oracle.Chat, assignee: assignee, offset: offset, wait: 3 * time.Minute}
	}
	create := newStep(oracle.Create, "", time.Second)
	create.policy.Notify = []string{oracle.Chat}
	create.policy.Escalations = []oracle.Escalation{{After: time.Minute, Notify: []string{oracle.Hook}}}
	handover := []step{newStep(oracle.Rename, "", 0), newStep(oracle.Reassign, "cy", 0), newStep(oracle.Repair, "", 0)}
	for name, tc := range map[string]struct {
		start       []step
		wantRepeats int
	}{
		"no repeat was due":            {[]step{create}, 0},
		"an acknowledgement has ended": {[]step{create, newStep(oracle.Acknowledge, "ada", time.Minute)}, 1},
	} {
		r := runPlan(t, slices.Concat(tc.start, handover))
		for _, failure := range r.listFailures() {
			t.Errorf("%s: %s\n%s", name, failure, r.formatTrace(failure))
		}
		trace := r.formatTrace("")
		if got := strings.Count(trace, "-> chat a Repeated"); got != tc.wantRepeats {
			t.Errorf("%s: the chat got %d repeats, want %d\n%s", name, got, tc.wantRepeats, trace)
		}
	}
}
