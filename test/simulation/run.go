// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// result is a judged run.
type result struct {
	oracle.Report

	history oracle.History
	// err is set if the run could not be completed.
	err error
}

// describeFailure returns the first violated check or the error, or "" if the run passed.
func (r result) describeFailure() string {
	switch {
	case r.err != nil:
		return r.err.Error()
	case len(r.Violations) > 0:
		return string(r.Violations[0].Check)
	}
	return ""
}

// runPlan runs a plan on a fake clock and judges it.
func runPlan(t *testing.T, plan []step) result {
	t.Helper()
	return inspectPlan(t, plan, nil)
}

// inspectPlan is runPlan with a function for world.inspect.
func inspectPlan(t *testing.T, plan []step, inspect func(*world)) (r result) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		w := newWorld()
		w.inspect = inspect
		r.err = w.run(t.Context(), plan)
		r.history, r.history.End = w.history, time.Now()
		w.killProcesses(w.processes)
		w.goroutines.Wait()
		time.Sleep(time.Minute) // The clock stops when this function returns, and some goroutines end only after a timeout.
	})
	if r.err == nil {
		r.Report, r.err = oracle.Judge(r.history)
	}
	return r
}

// run installs the operator, applies a plan, and then repairs everything so that all outstanding work must get done.
func (w *world) run(ctx context.Context, plan []step) error {
	var err error
	steps := slices.Concat([]step{{kind: oracle.Start, wait: time.Minute}}, plan)
	for _, name := range oracle.Providers {
		err = errors.Join(err, w.store.create(newSecret(w.providers[name])), w.store.create(newProvider(name)))
		steps = append(steps, step{kind: oracle.Repair, provider: name, wait: time.Second})
	}
	for _, s := range append(steps, step{kind: oracle.Start, wait: 3 * oracle.Grace}) {
		if err != nil {
			break
		}
		w.random = rand.New(rand.NewPCG(s.seed, 0))
		err = errors.Join(w.apply(ctx, s), w.continueAfter(ctx, s))
	}
	return err
}

func (w *world) continueAfter(ctx context.Context, s step) error {
	end := time.Now().Add(s.wait)
	switch s.pace {
	case wait:
		return w.runUntil(ctx, end, nil)
	case intercept:
		if err := w.runUntil(ctx, end, func() bool { return len(w.inFlight) > 0 }); err != nil {
			return err
		}
	case awaitCrash:
		hasCrashed := func() bool { return !w.restartAt.IsZero() }
		if err := w.runUntil(ctx, end, hasCrashed); err != nil || !hasCrashed() {
			return err
		}
	case hurry:
	}
	return w.runSteps(ctx, s.count)
}

// shrinkPlan removes steps for as long as the plan fails in the same way.
func shrinkPlan(t *testing.T, plan []step, failed result) result {
	t.Helper()
	for size := len(plan) + 1; len(plan) < size; {
		size = len(plan)
		for i := size - 1; i >= 0; i-- {
			shorter := slices.Delete(slices.Clone(plan), i, i+1)
			if r := runPlan(t, shorter); r.describeFailure() == failed.describeFailure() {
				plan, failed = shorter, r
			}
		}
	}
	return failed
}

// formatTrace lists the actions and requests of a run, up to its first violation.
func (r result) formatTrace() string {
	type line struct {
		at   time.Time
		text string
	}
	var lines []line
	for _, a := range r.history.Actions {
		lines = append(lines, line{a.At, formatAction(a)})
	}
	for _, req := range r.history.Requests {
		text := "    -> " + req.String()
		if req.IsUnconfirmed {
			text += ", unconfirmed"
		}
		lines = append(lines, line{req.At, text})
	}
	if len(r.Violations) > 0 {
		v := r.Violations[0]
		lines = append(slices.DeleteFunc(lines, func(l line) bool { return l.at.After(v.At) }), line{v.At, "VIOLATION: " + v.Detail})
	}
	slices.SortStableFunc(lines, func(a, b line) int { return a.at.Compare(b.at) })
	var out strings.Builder
	for _, l := range lines {
		fmt.Fprintf(&out, "%s %s\n", l.at.UTC().Format(time.TimeOnly), l.text)
	}
	return out.String()
}

func formatAction(a oracle.Action) string {
	text := strings.TrimSpace(string(a.Kind) + " " + a.Subject)
	if !a.Time.IsZero() {
		text += " (" + a.Time.UTC().Format(time.TimeOnly) + ")"
	}
	if a.Duration > 0 {
		text += " " + a.Duration.String()
	}
	switch a.Kind { //nolint:exhaustive // The other actions have no further details.
	case oracle.Create, oracle.Reassign:
		text += fmt.Sprintf(" to %q", a.Assignee)
	case oracle.Acknowledge:
		text += fmt.Sprintf(" by %q", a.Assignee)
	case oracle.Prioritize:
		text += fmt.Sprintf(" critical=%t", a.IsCritical)
	}
	if a.Policy.Notify != nil {
		text += fmt.Sprintf(" %+v", a.Policy)
	}
	return text
}
