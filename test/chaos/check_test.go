// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"fmt"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/invariants"
)

// finish waits until all notifications are sent and reported, checks the invariants, and adds the fault to the results table.
func (w *world) finish(fault string) {
	w.t.Helper()
	missing := w.awaitAllSent(framework.Later)
	for _, what := range missing {
		w.t.Errorf("lost: %s", what)
	}
	calls := w.endpoint.Calls()
	r := result{fault: fault, processes: len(w.replicas), items: len(w.items), calls: len(calls), effects: w.endpoint.Effects(), lost: len(missing)}
	r.causes, r.unexplained = w.attributeRepeats(calls)
	if r.effects != r.items {
		w.t.Errorf("%d items had %d effects: %v", r.items, r.effects, w.endpoint.EffectsByKey())
	}
	violations, err := w.recorder.Check(w.Within(framework.Soon), w.invariantsInput(calls))
	if err != nil {
		w.t.Errorf("checking the invariants: %v", err)
	}
	for _, line := range violations {
		w.t.Error(line)
	}
	results.add(r)
}

// wantCalls fails the test unless the receiver got exactly n requests.
func (w *world) wantCalls(n int) {
	w.t.Helper()
	if calls := w.endpoint.Calls(); len(calls) != n {
		w.t.Errorf("got %d requests, want %d:%s", len(calls), n, formatCalls(calls))
	}
}

func formatCalls(calls []deliverytest.Call) string {
	out := ""
	for _, c := range calls {
		out += fmt.Sprintf("\n  %s key=%s by=%s status=%d gone=%t replayed=%t until %s", c.Time.Format(time.StampMilli), c.Key,
			c.Header.Get(callerHeader), c.Status, c.ClientGone, c.Replayed, c.EndTime.Format(time.StampMilli))
	}
	return out
}

// awaitAllSent waits until every item reports its notification as sent. It returns the ones still missing after limit.
func (w *world) awaitAllSent(limit time.Duration) []string {
	w.t.Helper()
	w.mu.Lock()
	names := slices.Clone(w.items)
	w.mu.Unlock()
	return w.AwaitAllSent(names, limit)
}

// invariantsInput converts the world to the input of package invariants.
func (w *world) invariantsInput(calls []deliverytest.Call) invariants.World {
	identities := map[string]string{}
	for _, p := range w.allProcesses() {
		identities[p.Name()] = p.Identity()
	}
	out := invariants.World{
		Namespace: w.Namespace, Calls: calls, Effects: w.endpoint.EffectsByKey(),
		Holder:  func(call deliverytest.Call) string { return identities[call.Header.Get(callerHeader)] },
		Stalled: map[string]bool{},
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, in := range w.incidents {
		if in.Kind == stopped {
			out.Stalled[identities[in.Process]] = true
		}
	}
	return out
}

// attributeRepeats attributes each request that repeats an idempotency key to an incident, and counts those without a cause.
func (w *world) attributeRepeats(calls []deliverytest.Call) (causes invariants.Causes, unexplained int) {
	w.t.Helper()
	w.mu.Lock()
	var incidents []invariants.Incident
	for _, in := range w.incidents {
		incidents = append(incidents, *in)
	}
	w.mu.Unlock()
	causes = invariants.Causes{}
	caller := func(call deliverytest.Call) string { return call.Header.Get(callerHeader) }
	for _, repeat := range invariants.Repeats(calls, caller, incidents) {
		if repeat.Cause != "" {
			causes[repeat.Cause]++
			continue
		}
		unexplained++
		w.t.Errorf("request %d was repeated without a known cause:%s", repeat.Call.NthForKey, formatCalls([]deliverytest.Call{repeat.Before, repeat.Call}))
	}
	return causes, unexplained
}
