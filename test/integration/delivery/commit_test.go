// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"errors"
	"strconv"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// sumCounter sums the series of a counter that have the given labels.
func sumCounter(t *testing.T, name string, labels map[string]string) float64 {
	t.Helper()
	var gatherer prometheus.Gatherer = crmetrics.Registry
	families, err := gatherer.Gather()
	if err != nil {
		t.Fatal("reading metrics:", err)
	}
	total := 0.0
	for _, family := range families {
		if family.GetName() != name {
			continue
		}
		for _, metric := range family.GetMetric() {
			matching := 0
			for _, label := range metric.GetLabel() {
				if labels[label.GetName()] == label.GetValue() {
					matching++
				}
			}
			if matching == len(labels) {
				total += metric.GetCounter().GetValue()
			}
		}
	}
	return total
}

// raceCommits starts two managers that commit the transition of one item at the same time.
func raceCommits(t *testing.T, env *framework.Env) (a, b *framework.Manager) {
	t.Helper()
	barrier := wire.NewBarrier(2)
	meet := framework.OnWire(func(w *wire.Wire) { w.Inject(transition, 1, wire.HoldAtBarrier(barrier)) })
	a, b = env.StartManager(meet), env.StartManager(meet)
	env.Item("report", wrappers.DueIn(time.Second), wrappers.Notify("ops"))
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	if !barrier.Passed() {
		t.Fatal("the two commits were not concurrent: the test proves nothing")
	}
	return a, b
}

// newestVersion returns the highest resourceVersion that the matching writes of a WorkItem were based on.
func newestVersion(t *testing.T, writes wire.Match, managers ...*framework.Manager) (newest uint64) {
	t.Helper()
	for _, m := range managers {
		for _, request := range m.Wire.Requests(writes) {
			var item v1alpha1.WorkItem
			if err := request.Decode(&item); err != nil {
				t.Fatal(err)
			}
			version, err := strconv.ParseUint(item.ResourceVersion, 10, 64)
			if err != nil {
				t.Fatal(err)
			}
			newest = max(newest, version)
		}
	}
	return newest
}

// Not parallel: it reads counters that all managers of this process share.
func TestI1_ConcurrentReconcilesCommitOneTransition(t *testing.T) {
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	conflicts := map[string]string{"kind": v1alpha1.KindWorkItem}
	failures := map[string]string{"controller": "workitem"}
	lost, failed := sumCounter(t, "workitem_transition_conflicts_total", conflicts), sumCounter(t, "controller_runtime_reconcile_errors_total", failures)

	a, b := raceCommits(t, env)

	attempted := transition.And(wire.BodyHas(`"phase":"Recorded"`))
	committed := succeeded(attempted)
	// The winner can finish the delivery before the loser has its response.
	env.Eventually("the conflict is counted", framework.Soon, func() error {
		won := len(a.Wire.Requests(committed)) + len(b.Wire.Requests(committed))
		if won > 1 {
			t.Fatalf("%d transitions were committed, want 1", won)
		}
		if won == 0 {
			return errors.New("no commit has succeeded")
		}
		if sumCounter(t, "workitem_transition_conflicts_total", conflicts) == lost {
			return errors.New("workitem_transition_conflicts_total has not grown")
		}
		return nil
	})
	// A retry with a newer version could overwrite the winner, even if it has conflicted this time.
	if newest := newestVersion(t, attempted, a, b); newest != newestVersion(t, committed, a, b) {
		t.Errorf("a commit was retried with resourceVersion %d, want none after the winner's", newest)
	}
	if conflictCount := len(a.Wire.Requests(conflicted(transition))) + len(b.Wire.Requests(conflicted(transition))); conflictCount == 0 {
		t.Error("no commit conflicted")
	}
	if n := sumCounter(t, "controller_runtime_reconcile_errors_total", failures) - failed; n != 0 {
		t.Errorf("%v reconciles failed, want none", n)
	}
	wantCalls(t, provider, 1, 1)
	if n := len(env.Outboxes()); n != 1 {
		t.Errorf("there are %d outboxes, want 1", n)
	}
	if item := env.GetItem("report"); item.Status.Occurrence != 1 {
		t.Errorf("the occurrence is %d, want 1", item.Status.Occurrence)
	}
}

func TestConflictIsNotAFailure(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("ops", ok)
	a, b := raceCommits(t, env)
	env.EventuallyEvent(v1alpha1.KindWorkItem, "report", "Overdue")
	wantNoErrorsOrWarnings(t, env, a, b)
	if n := len(eventsOn(env, v1alpha1.KindWorkItem, "report", "Overdue")); n != 1 {
		t.Errorf("the transition has %d Events, want 1", n)
	}
}

func TestI2_TheTransitionCommitsWithItsIntents(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("ops", ok)
	env.Provider("pager", ok)
	m := env.StartManager(framework.Run(options.WorkItem))
	env.Item("report", wrappers.Notify("ops", "pager"), wrappers.Escalate(0, "pager"))
	env.Await("the outboxes", m.Wire.WaitFor(env.Within(framework.Soon), 3, succeeded(createOutbox)))

	requests := m.Wire.Requests(succeeded(wire.AnyWrite))
	var first v1alpha1.WorkItem
	if err := requests[0].Decode(&first); err != nil {
		t.Fatal(err)
	}
	if requests[0].Resource != "workitems/status" || first.Status.Phase != v1alpha1.PhaseOverdue || len(first.Status.Notifications) != 3 {
		t.Errorf("the first write is %s with status %+v, want the transition with its 3 intents", &requests[0], first.Status)
	}
	committed := map[string]string{}
	for _, in := range first.Status.Notifications {
		committed[in.OutboxName] = in.IdempotencyKey
	}
	for _, ob := range env.Outboxes() {
		if committed[ob.Name] != ob.Spec.IdempotencyKey {
			t.Errorf("outbox %s has key %s, but the intent has %q", ob.Name, ob.Spec.IdempotencyKey, committed[ob.Name])
		}
	}
}

// crashAndRestart crashes a manager and starts a replacement.
func crashAndRestart(env *framework.Env, crash func(m *framework.Manager) *wire.Injection) {
	env.T.Helper()
	first := env.StartManager()
	crashed := crash(first)
	env.Item("report", wrappers.Notify("ops"))
	env.Await("the crash", crashed.WaitHits(env.Within(framework.Soon), 1))
	first.Stop()
	env.ShortenClaims(first.Identity, time.Second)
	env.StartManager()
}

func TestW2_ACrashBetweenTransitionAndOutboxIsRepaired(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	crashAndRestart(env, func(m *framework.Manager) *wire.Injection { return m.CrashBefore(createOutbox) })
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, provider, 1, 1)
	if n := len(env.Outboxes()); n != 1 {
		t.Errorf("there are %d outboxes, want 1", n)
	}
}

func TestW2_ACrashAfterTheTransitionWasWrittenLosesNothing(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	crashAndRestart(env, func(m *framework.Manager) *wire.Injection { return m.CrashAfter(transition) })
	item := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, provider, 1, 1)
	if item.Status.Occurrence != 1 {
		t.Errorf("the repair began occurrence %d", item.Status.Occurrence)
	}
}

func TestARestartBeforeTheOutboxExistsLosesNothing(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	first := env.StartManager()
	crashed := first.CrashBefore(createOutbox)
	env.Item("report", wrappers.Notify("ops"))
	env.Await("the crash", crashed.WaitHits(env.Within(framework.Soon), 1))
	if n := len(env.Outboxes()); n != 0 {
		t.Fatalf("there are %d outboxes before the restart, want none", n)
	}
	second := env.StartManager()
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	if n := len(second.Wire.Requests(createOutbox)); n != 1 {
		t.Errorf("the repair took %d creates, want 1", n)
	}
	if n := len(second.Wire.Requests(succeeded(transition.And(wire.BodyHas(`"phase":"Recorded"`))))); n != 0 {
		t.Errorf("the repair committed %d transitions, want none", n)
	}
	wantCalls(t, provider, 1, 1)
}
