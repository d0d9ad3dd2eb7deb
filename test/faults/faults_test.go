// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"strconv"
	"strings"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/faults/points"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/invariants"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// suite holds the state that all worlds share.
type suite struct {
	worlds   *points.Worlds
	recorder *invariants.Recorder
	known    pointNames
	recorded recording
}

// TestFaults injects a fault at every point of every scenario. Each world is a subtest named
// TestFaults/<scenario>/<point>/<fault>/<dialect>.
func TestFaults(t *testing.T) {
	t.Parallel()
	s := &suite{worlds: points.NewWorlds(t), recorded: recording{got: pointNames{}}}
	var err error
	s.known, err = readPoints()
	if err != nil {
		t.Fatal(err)
	}
	s.recorder, err = invariants.Watch(t.Context(), framework.Config())
	if err != nil {
		t.Fatal("recording all objects:", err)
	}
	t.Cleanup(s.recorder.Stop)
	t.Cleanup(func() { s.finish(t) })
	isSampled := parseSample(t)
	for _, sc := range scenarios() {
		t.Run(sc.name, func(t *testing.T) {
			t.Parallel()
			for _, dialect := range sc.supportedDialects() {
				t.Run("baseline/"+string(dialect), func(t *testing.T) {
					t.Parallel()
					s.runBaseline(t, sc, dialect)
				})
			}
			if *record {
				return
			}
			total.points(sc, s.known[sc.name])
			for i, point := range s.known[sc.name] {
				for j, fault := range sc.faultsAt(point) {
					selected := sc.supportedDialects()
					if *reduced {
						selected = reduceDialects(selected, point, i+j)
					}
					for _, dialect := range selected {
						name := fmt.Sprintf("%s/%s/%s", point, fault, dialect)
						if !isSampled(sc.name + "/" + name) {
							continue
						}
						t.Run(name, func(t *testing.T) {
							t.Parallel()
							s.runWithFault(t, sc, dialect, func() *points.Trap { return points.NewTrap(point, fault) })
						})
					}
				}
			}
		})
	}
}

// reduceDialects keeps all dialects at a call to the receiver, which is where they differ. At an API request they take
// turns.
func reduceDialects(all []deliverytest.Dialect, point string, turn int) []deliverytest.Dialect {
	if strings.HasPrefix(point, "call.") {
		return all
	}
	return []deliverytest.Dialect{all[turn%len(all)]}
}

// parseSample parses -sample and returns a function that reports whether a world is in the sample.
func parseSample(t *testing.T) func(name string) bool {
	t.Helper()
	n, m, found := strings.Cut(*sample, "/")
	nth, err1 := strconv.Atoi(n)
	of, err2 := strconv.Atoi(m)
	if !found || err1 != nil || err2 != nil || nth < 1 || nth > of {
		t.Fatalf("-sample is %q, and must be n/m with n from 1 to m", *sample)
	}
	return func(name string) bool {
		h := fnv.New32a()
		_, _ = h.Write([]byte(name))
		return int(h.Sum32()%uint32(of)) == nth-1
	}
}

// runBaseline runs a scenario without a fault and compares its points with testdata/points.txt.
func (s *suite) runBaseline(t *testing.T, sc *scenario, dialect deliverytest.Dialect) {
	t.Helper()
	w, subject := s.run(t, sc, dialect, func() *points.Trap { return nil })
	if subject == nil {
		return
	}
	wanted := sc.events
	if !*record {
		wanted = sc.requiredPoints(s.known[sc.name])
	}
	ctx, stop := context.WithTimeoutCause(t.Context(), worldTimeout, fmt.Errorf("timed out after %s", worldTimeout))
	defer stop()
	if err := subject.Trace.WaitFor(ctx, wanted); err != nil {
		t.Error("the baseline run did not reach all points:", err)
	}
	got := sc.points(subject.Trace.Names())
	s.recorded.add(sc.name, got)
	if !*record {
		for _, name := range unlistedPoints(sc.requiredPoints(got), s.known[sc.name]) {
			t.Errorf("the baseline run reached %s, which is not in testdata/points.txt; run with -record if that is intended", name)
		}
	}
	s.forget(w)
}

// runWithFault runs a scenario with a fault at one point.
func (s *suite) runWithFault(t *testing.T, sc *scenario, dialect deliverytest.Dialect, newTrap func() *points.Trap) {
	t.Helper()
	if w, subject := s.run(t, sc, dialect, newTrap); subject != nil {
		s.forget(w)
	}
}

// run creates, runs and evaluates a world. The returned manager is nil if the world failed. The invariants compare wall
// clock times, so a failed world is run again if the system clock jumped during it.
func (s *suite) run(t *testing.T, sc *scenario, dialect deliverytest.Dialect, newTrap func() *points.Trap) (*world, *points.Manager) {
	t.Helper()
	for {
		w, trap, start := newWorld(t, s.worlds, sc, dialect), newTrap(), time.Now()
		if trap != nil {
			trap.Race = w.interfere
		}
		subject, v := s.runOnce(w, trap)
		if by := clockJump(start, time.Now()); len(v.violations) > 0 && by.Abs() > time.Second {
			t.Logf("the system clock jumped by %s, running again after: %s", by, strings.Join(v.violations, "; "))
			continue
		}
		total.add(w, trap, v)
		if len(v.violations) == 0 {
			return w, subject
		}
		t.Errorf("%s\nto run it alone: -run '^%s$'\n%s", strings.Join(v.violations, "\n"), strings.ReplaceAll(t.Name(), "/", "$/^"), total.details(w))
		return w, nil
	}
}

// clockJump returns how much further the wall clock moved than the monotonic clock.
func clockJump(start, end time.Time) time.Duration {
	return end.Round(0).Sub(start.Round(0)) - end.Sub(start)
}

// forget releases a world's memory, which matters with thousands of worlds.
func (s *suite) forget(w *world) {
	w.Forget()
	for _, namespace := range w.Namespaces() {
		s.recorder.Forget(namespace)
	}
}

// runOnce runs and evaluates a world.
func (s *suite) runOnce(w *world, trap *points.Trap) (*points.Manager, evaluation) {
	w.t.Helper()
	subject, err := w.runScenario(trap)
	if errors.Is(err, errPointSkipped) {
		total.countSkipped()
		s.forget(w)
		w.t.Skip(err)
	}
	if err != nil {
		v := evaluation{}
		v.addViolation("%v", err)
		return subject, v
	}
	ctx, stop := context.WithTimeout(w.t.Context(), worldTimeout)
	defer stop()
	return subject, w.evaluate(ctx, s.recorder, trap, subject)
}

// interfere modifies the object of a request just before the request arrives.
func (w *world) interfere(r *wire.Request) error {
	touch := `{"metadata":{"labels":{"example.com/touched":"yes"}}}`
	var obj client.Object
	switch strings.TrimSuffix(r.Resource, "/status") {
	case "workitems":
		return w.changeItem(`{"title":"Do it another way"}`)
	case "notificationoutboxes":
		obj = &v1alpha1.NotificationOutbox{}
	case "notificationproviders":
		obj = &v1alpha1.NotificationProvider{}
	case "leases":
		obj = &coordinationv1.Lease{}
	default:
		return fmt.Errorf("no concurrent change is defined for %s", r.Resource)
	}
	obj.SetNamespace(r.Namespace)
	return w.patch(obj, r.Name, touch)
}

// finish writes the list of points if -record is set, and has a new manager reconcile every world that passed (I10).
func (s *suite) finish(t *testing.T) {
	t.Helper()
	if *record {
		if t.Failed() {
			t.Error("the points are not written, because a run failed")
		} else if err := s.recorded.got.write(); err != nil {
			t.Error(err)
		}
	}
	ctx, stop := context.WithTimeoutCause(context.Background(), 10*time.Minute, fmt.Errorf("timed out after %s", 10*time.Minute))
	defer stop()
	passedNamespaces := total.passedNamespaces()
	sideEffects, reconciles, err := s.worlds.ReconcileAll(ctx, t, passedNamespaces)
	if err != nil {
		t.Error("reconciling all worlds again:", err)
		return
	}
	total.recordRecheck(len(passedNamespaces), reconciles)
	for namespace, violations := range sideEffects {
		t.Errorf("%s:\n%s", total.recordRecheckViolation(namespace), strings.Join(violations, "\n"))
	}
}
