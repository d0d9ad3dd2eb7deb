// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/faults/points"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/invariants"
)

// evaluation is the result of one world.
type evaluation struct {
	violations []string
	// extra counts the calls in excess of the baseline run.
	extra int
}

func (v *evaluation) addViolation(format string, args ...any) {
	v.violations = append(v.violations, fmt.Sprintf(format, args...))
}

// evaluate returns the violations in a world that has reached its final state.
func (w *world) evaluate(ctx context.Context, rec *invariants.Recorder, trap *points.Trap, subject *points.Manager) evaluation {
	v := evaluation{}
	state, err := w.worlds.ObjectCache.Wait(ctx, w.Namespace, w.scenario.finalState.check)
	if err != nil {
		v.addViolation("the final state is not stable: %v", err)
		return v
	}
	effects := map[string]int{}
	for _, endpoint := range w.endpoints {
		for keys, n := range endpoint.EffectsByKey() {
			for key := range strings.SplitSeq(keys, points.KeySeparator) {
				effects[key] += n
			}
		}
	}
	calls, groupedCalls := w.Ledger.Calls()
	violations, err := rec.Check(ctx, invariants.World{
		Namespace: w.Namespace, Tenants: w.Namespaces()[1:], Calls: calls, GroupedCalls: groupedCalls, Effects: effects,
	})
	if err != nil {
		v.addViolation("reading the history: %v", err)
	}
	v.violations = append(v.violations, violations...)
	w.checkCalls(&v, state, trap, subject)
	w.checkEffects(&v, effects)
	if w.scenario.verify != nil {
		if err := w.scenario.verify(w); err != nil {
			v.addViolation("%v", err)
		}
	}
	return v
}

// checkCalls compares the calls with the baseline run. One extra call is allowed for a fault that left an outcome
// unknown or caused a rejection.
func (w *world) checkCalls(v *evaluation, state points.State, trap *points.Trap, subject *points.Manager) {
	byName := map[string][]points.Arrival{}
	for _, a := range w.Ledger.Arrivals() {
		byName[a.Name] = append(byName[a.Name], a)
	}
	for what, calls := range byName {
		baseline, allowed := w.scenario.calls[what], 0
		if trap != nil && w.explainsExtraCall(state, trap, subject, calls) {
			allowed = 1
		}
		extra := len(calls) - baseline
		if extra > allowed {
			v.addViolation("%s: got %d requests, %d more than the baseline, but the fault explains %d: %s", what, len(calls), extra, allowed, describe(calls))
		}
		v.extra += max(extra, 0)
		for i := 1; i < len(calls); i++ {
			if calls[i].Time.Before(calls[i-1].EndTime) {
				v.addViolation("%s: request %d overlaps the previous request: %s", what, i+1, describe(calls))
			}
		}
	}
	for what, baseline := range w.scenario.calls {
		if baseline > 0 && len(byName[what]) == 0 && !w.scenario.effectOptional {
			v.addViolation("%s: got no requests", what)
		}
		if n := len(byName[what]); trap == nil && n != baseline {
			v.addViolation("%s: the baseline run sent %d requests, want %d", what, n, baseline)
		}
	}
}

// explainsExtraCall reports whether the fault justifies one more of these calls: it hit one of them, or the process
// crashed after a call and before recording the outcome.
func (w *world) explainsExtraCall(state points.State, trap *points.Trap, subject *points.Manager, calls []points.Arrival) bool {
	if trap.Fault == points.Outage {
		return false // The process survives, and the claim outlasts the outage.
	}
	if slices.ContainsFunc(calls, func(a points.Arrival) bool { return a.Fault != "" && a.By == subject.Identity }) {
		return true
	}
	if !trap.Fault.IsCrash() || !slices.ContainsFunc(calls, func(a points.Arrival) bool { return a.By == subject.Identity }) {
		return false
	}
	for _, ob := range state.Outboxes {
		if ob.Spec.IdempotencyKey != calls[0].Key {
			continue
		}
		return slices.ContainsFunc(ob.Status.History, func(a v1alpha1.Attempt) bool {
			return a.Holder == subject.Identity && a.Reason == v1alpha1.ReasonHolderLost
		})
	}
	return false
}

// checkEffects compares the effects with the baseline run. A provider that deduplicates must have one per key
// regardless of the fault. Any other provider may have at most one per call that it received.
func (w *world) checkEffects(v *evaluation, effects map[string]int) {
	seen, got, names := map[string]int{}, map[string]int{}, map[string]string{}
	for _, a := range w.Ledger.Arrivals() {
		names[a.Key] = a.Name
		if a.Seen {
			seen[a.Name]++
		}
	}
	for key, n := range effects {
		got[names[key]] += n
	}
	for what, baseline := range w.scenario.effects {
		least, most := min(baseline, 1), max(baseline, seen[what])
		if w.dialect != deliverytest.None {
			most = min(baseline, 1)
		}
		if w.scenario.effectOptional {
			least = 0
		}
		if n := got[what]; n < least || n > most {
			v.addViolation("%s: got %d effects, want %d to %d", what, n, least, most)
		}
	}
	for what, n := range got {
		if _, known := w.scenario.effects[what]; !known && n > 0 {
			v.addViolation("%s: got %d effects, want none", what, n)
		}
	}
}

func describe(calls []points.Arrival) string {
	var out strings.Builder
	for _, a := range calls {
		fmt.Fprintf(&out, "\n    %s by %s: fault %q, seen %t, status %d", a.Time.Format("15:04:05.000"), a.By, a.Fault, a.Seen, a.Status)
	}
	return out.String()
}
