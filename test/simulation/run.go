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

	// listEvents returns the lines of the trace, and layout is the format of their times.
	listEvents func() []event
	layout     string
	// err is set if the run could not be completed.
	err error
}

// event is a line of a trace.
type event struct {
	at   time.Time
	text string
}

// listFailures returns the error or the violated checks.
func (r result) listFailures() []string {
	if r.err != nil {
		return []string{r.err.Error()}
	}
	var out []string
	for _, v := range r.Violations {
		if !slices.Contains(out, string(v.Check)) {
			out = append(out, string(v.Check))
		}
	}
	return out
}

// runPlan runs a plan on a fake clock and judges it.
func runPlan(t *testing.T, plan []step) result {
	t.Helper()
	return inspectPlan(t, plan, new(waitSampler).sample)
}

// inspectPlan is runPlan with a function for world.inspect.
func inspectPlan(t *testing.T, plan []step, inspect func(*world)) result {
	t.Helper()
	history, err := simulate(t, func(ctx context.Context, w *world) error {
		w.inspect = inspect
		return w.run(ctx, plan)
	})
	return judgeHistory(history, err)
}

// judgeHistory judges a run, unless err has ended it.
func judgeHistory(history oracle.History, err error) result {
	r := result{err: err, listEvents: func() []event { return listHistory(history) }, layout: time.TimeOnly}
	if err == nil {
		r.Report, r.err = oracle.Judge(history)
	}
	return r
}

// simulate calls run with a new world on a fake clock.
func simulate(t *testing.T, run func(context.Context, *world) error) (history oracle.History, err error) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		w := newWorld()
		err = run(t.Context(), w)
		history = w.history
		history.End = time.Now()
		w.killProcesses(w.processes)
		w.goroutines.Wait()
		time.Sleep(time.Minute) // The clock stops when this function returns, and some goroutines end only after a timeout.
	})
	return history, err
}

// run installs the operator, applies a plan, and then repairs everything so that all outstanding work must get done.
func (w *world) run(ctx context.Context, plan []step) error {
	var err error
	steps := slices.Concat([]step{{kind: oracle.Start, wait: time.Minute}}, plan)
	for _, name := range oracle.Providers {
		err = errors.Join(err, w.store.create(newSecret(w.providers[name])), w.store.create(w.providers[name].DeepCopy()))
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

// shrinkPlan removes steps for as long as the plan has a failure, and returns the result of the remaining ones.
func shrinkPlan[S any](plan []S, failure string, run func([]S) result) result {
	for size := len(plan) + 1; len(plan) < size; {
		size = len(plan)
		for i := size - 1; i >= 0; i-- {
			shorter := slices.Delete(slices.Clone(plan), i, i+1)
			if slices.Contains(run(shorter).listFailures(), failure) {
				plan = shorter
			}
		}
	}
	return run(plan)
}

// formatTrace lists the events of a run, up to the first violation of a check if there is one.
func (r result) formatTrace(check string) string {
	events := r.listEvents()
	if i := slices.IndexFunc(r.Violations, func(v oracle.Violation) bool { return string(v.Check) == check }); i >= 0 {
		v := r.Violations[i]
		events = slices.DeleteFunc(events, func(e event) bool { return e.at.After(v.At) })
		events = append(events, event{v.At, "VIOLATION: " + v.Detail})
	}
	slices.SortStableFunc(events, func(a, b event) int { return a.at.Compare(b.at) })
	var out strings.Builder
	for _, e := range events {
		fmt.Fprintf(&out, "%s %s\n", e.at.UTC().Format(r.layout), e.text)
	}
	return out.String()
}

func listHistory(h oracle.History) []event { return append(listActions(h.Actions), listRequests(h)...) }

func listActions(actions []oracle.Action) []event {
	var out []event
	for _, a := range actions {
		out = append(out, event{a.At, formatAction(a)})
	}
	return out
}

func listRequests(h oracle.History) []event {
	var out []event
	for _, r := range h.Tickets {
		out = append(out, event{r.At, "    -> " + r.String()})
	}
	for _, r := range h.Requests {
		text := "    -> " + r.String()
		if r.IsUnconfirmed {
			text += ", unconfirmed"
		}
		out = append(out, event{r.At, text})
	}
	return out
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
