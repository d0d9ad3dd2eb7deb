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
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/faults/points"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/invariants"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// suite is what all worlds share.
type suite struct {
	worlds   *points.Worlds
	recorder *invariants.Recorder
	known    pointNames
	recorded recording
}

// TestFaults tries a fault at every point of every scenario. One world is
// TestFaults/<scenario>/<point>/<way>/<dialect>.
func TestFaults(t *testing.T) {
	t.Parallel()
	s := &suite{worlds: points.NewWorlds(t), recorded: recording{got: pointNames{}}}
	var err error
	if s.known, err = readPoints(); err != nil {
		t.Fatal(err)
	}
	if s.recorder, err = invariants.Watch(t.Context(), framework.Config()); err != nil {
		t.Fatal("recording all objects:", err)
	}
	t.Cleanup(s.recorder.Stop)
	t.Cleanup(func() { s.finish(t) })
	isSampled := parseSample(t)
	for _, sc := range scenarios() {
		t.Run(sc.name, func(t *testing.T) {
			t.Parallel()
			for _, dialect := range sc.supportedDialects() {
				t.Run("undisturbed/"+string(dialect), func(t *testing.T) {
					t.Parallel()
					s.runBaseline(t, sc, dialect)
				})
			}
			if *record {
				return
			}
			total.points(sc, s.known[sc.name])
			for _, point := range s.known[sc.name] {
				for _, fault := range sc.faultsAt(point) {
					for _, dialect := range sc.supportedDialects() {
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

// parts reads the flag -sample and returns what tells whether a world is in the part.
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

// undisturbed runs a scenario without a fault, and compares its points with the list.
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
	ctx, stop := context.WithTimeoutCause(t.Context(), worldTimeout, fmt.Errorf("not within %s", worldTimeout))
	defer stop()
	if err := subject.Trace.WaitFor(ctx, wanted); err != nil {
		t.Error("an undisturbed run does not reach all points:", err)
	}
	got := sc.points(subject.Trace.Names())
	s.recorded.add(sc.name, got)
	if !*record {
		for _, name := range unlistedPoints(sc.requiredPoints(got), s.known[sc.name]) {
			t.Errorf("an undisturbed run reaches %s, which testdata/points.txt does not list; -record adds a point that is intended", name)
		}
	}
	s.forget(w)
}

// try runs a scenario with a fault at one point.
func (s *suite) runWithFault(t *testing.T, sc *scenario, dialect deliverytest.Dialect, newTrap func() *points.Trap) {
	t.Helper()
	if w, subject := s.run(t, sc, dialect, newTrap); subject != nil {
		s.forget(w)
	}
}

// run makes a world, runs it and judges it. It returns no manager if that failed. The invariants
// compare times of day, so a world in which something is broken does not count if the machine's
// clock was set meanwhile: another one takes its place.
func (s *suite) run(t *testing.T, sc *scenario, dialect deliverytest.Dialect, newTrap func() *points.Trap) (*world, *points.Manager) {
	t.Helper()
	for {
		w, trap, start := newWorld(t, s.worlds, sc, dialect), newTrap(), time.Now()
		if trap != nil {
			trap.Race = w.interfere
		}
		subject, v := s.runOnce(w, trap)
		if by := clockJump(start, time.Now()); len(v.violations) > 0 && by.Abs() > time.Second {
			t.Logf("the machine's clock was set by %s, running again after: %s", by, strings.Join(v.violations, "; "))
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

// clockSet is by how much the time of day has moved further than time has passed.
func clockJump(start, end time.Time) time.Duration {
	return end.Round(0).Sub(start.Round(0)) - end.Sub(start)
}

// forget lets go of a world: there are thousands.
func (s *suite) forget(w *world) {
	w.Forget()
	s.recorder.Forget(w.Namespace)
}

// pass runs a world and judges it.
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

// interfere is somebody else who changes the object of a request just before it arrives.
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
		return fmt.Errorf("nobody else changes %s", r.Resource)
	}
	return w.patch(obj, r.Name, touch)
}

// finish ends the run: the list of points is written if that is asked for, and a fresh
// manager looks at every world that has come to its end (I10).
func (s *suite) finish(t *testing.T) {
	t.Helper()
	if *record {
		if t.Failed() {
			t.Error("the points are not written, because a run failed")
		} else if err := s.recorded.got.write(); err != nil {
			t.Error(err)
		}
	}
	ctx, stop := context.WithTimeoutCause(context.Background(), 10*time.Minute, fmt.Errorf("not within %s", 10*time.Minute))
	defer stop()
	passedNamespaces := total.passedNamespaces()
	sideEffects, reconciles, err := s.worlds.ReconcileAll(ctx, t, passedNamespaces)
	if err != nil {
		t.Error("the second pass over all worlds:", err)
		return
	}
	total.recordRecheck(len(passedNamespaces), reconciles)
	for namespace, violations := range sideEffects {
		t.Errorf("%s:\n%s", total.recordRecheckViolation(namespace), strings.Join(violations, "\n"))
	}
}
