// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestI6_LateSuccessOfAFencedHolderChangesNothing(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	var heal func()
	first := env.StartManager()
	// The claim succeeds, and then the manager is partitioned.
	provider.SetScript(func(call deliverytest.Call) deliverytest.Response {
		if call.Nth == 1 {
			heal = first.Wire.Partition()
		}
		return deliverytest.Response{}
	})
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitCalls(provider, 1)
	second := env.StartManager()
	env.SkipClaim(env.OutboxOf("report", "ops").Name, second)
	item := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	before := env.GetOutbox(item.Status.Notifications[0].OutboxName)
	heal()
	env.Await("the late write", first.Wire.WaitFor(env.Within(framework.Soon), 1, recordOutbox))
	if writes := first.Wire.Requests(succeeded(recordOutbox)); len(writes) > 0 {
		t.Fatalf("the fenced holder wrote the outbox: %s", &writes[0])
	}

	late := env.EventuallyEvent(v1alpha1.KindNotificationOutbox, before.Name, "LateResult")
	if late.Type != "Normal" || !strings.Contains(late.Note, "Attempt 1") {
		t.Errorf("the late result is reported as %s: %s", late.Type, late.Note)
	}
	after := env.GetOutbox(before.Name)
	if after.ResourceVersion != before.ResourceVersion {
		t.Errorf("the outbox was changed by the late result: %+v", after.Status)
	}
	if after.Status.Attempts != 2 || len(after.Status.History) != 2 || after.Status.History[0].Reason != v1alpha1.ReasonHolderLost ||
		after.Status.LastAttempt.Holder != second.Identity {
		t.Errorf("the history is %+v", after.Status.History)
	}
	if n := len(first.Wire.Requests(conflicted(recordOutbox))); n != 1 {
		t.Errorf("%d writes of the fenced holder were rejected, want 1", n)
	}
	wantCalls(t, provider, 2, 1)
}

func TestALateFailureDoesNotTouchAnAttemptInFlight(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	gates := [2]*wire.Gate{wire.NewGate(), wire.NewGate()}
	t.Cleanup(gates[0].Open)
	t.Cleanup(gates[1].Open)
	provider := env.Provider("ops", func(call deliverytest.Call) deliverytest.Response {
		if call.Nth == 1 {
			return deliverytest.Response{Status: 400}
		}
		return deliverytest.Response{Hold: gates[1].Opened()}
	})
	first := env.StartManager()
	held := first.Wire.Inject(recordOutbox, 0, wire.HoldUntil(gates[0]))
	first.Wire.Inject(updateLease, 0, wire.Unreachable())
	env.Item("report", wrappers.Notify("ops"))
	env.Await("the status write", held.WaitHits(env.Within(framework.Soon), 1))
	second := env.StartManager(framework.Run(options.Dispatcher))
	env.SkipClaim(env.OutboxOf("report", "ops").Name, second)
	env.AwaitCalls(provider, 2)
	gates[0].Open()

	ob := env.OutboxOf("report", "ops")
	env.EventuallyEvent(v1alpha1.KindNotificationOutbox, ob.Name, "LateResult")
	ob = env.GetOutbox(ob.Name)
	if ob.Status.Phase != v1alpha1.OutboxPending || ob.Status.Attempts != 2 || ob.Status.LastAttempt.Holder != second.Identity || ob.Status.LastAttempt.Outcome != "" {
		t.Errorf("the running attempt was touched: %+v", ob.Status)
	}
	gates[1].Open()
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, provider, 2, 1)
}

func TestTakeoverDoesNotOverwriteATerminalPhase(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	record, begin := wire.NewGate(), wire.NewGate()
	t.Cleanup(record.Open)
	t.Cleanup(begin.Open)
	first := env.StartManager()
	recording := first.Wire.Inject(recordOutbox, 0, wire.HoldUntil(record))
	first.Wire.Inject(updateLease, 0, wire.Unreachable())
	env.Item("report", wrappers.Notify("ops"))
	env.Await("the status write", recording.WaitHits(env.Within(framework.Soon), 1))
	second := env.StartManager(framework.Run(options.Dispatcher), framework.OnWire(func(w *wire.Wire) {
		w.Inject(recordOutbox, 0, wire.HoldUntil(begin))
	}))
	env.SkipClaim(env.OutboxOf("report", "ops").Name, second)
	// The second manager has read the outbox and is about to start an attempt.
	env.Await("the read", second.Wire.WaitFor(env.Within(framework.Later), 1, readOutbox))
	record.Open()
	ob := env.OutboxOf("report", "ops")
	before := env.EventuallyOutbox(ob.Name, "Sent", framework.Soon, isSent)
	begin.Open()
	env.Await("the conflict", second.Wire.WaitFor(env.Within(framework.Soon), 1, conflicted(recordOutbox)))

	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	after := env.GetOutbox(ob.Name)
	if after.ResourceVersion != before.ResourceVersion || after.Status.Attempts != 1 || after.Status.LastAttempt.Holder != first.Identity {
		t.Errorf("the terminal phase was overwritten: %+v", after.Status)
	}
	wantCalls(t, provider, 1, 1)
	wantNoErrorsOrWarnings(t, env, first, second)
}

func TestStalledHolderCannotResumeItsFormerClaim(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	gate := wire.NewGate()
	t.Cleanup(gate.Open)
	provider := env.Provider("ops", holdResponses(gate), wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	stalled := env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitCalls(provider, 1)
	name := env.OutboxOf("report", "ops").Name
	heal := stalled.Wire.Partition()
	gone := env.StartManager(framework.Run(options.Dispatcher))
	env.SkipClaim(name, gone)
	env.AwaitCalls(provider, 2)
	gone.Crash()
	last := env.StartManager()
	env.SkipClaim(name, last)
	env.AwaitCalls(provider, 3)
	gate.Open()
	env.SkipClaimAfterAttempt(name, 3, last) // The receiver was still processing the first request.
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	lease := env.GetLease(name)
	mark := stalled.Wire.Mark()
	heal()

	env.EventuallyEvent(v1alpha1.KindNotificationOutbox, name, "LateResult")
	if now := env.GetLease(name); now.ResourceVersion != lease.ResourceVersion || *now.Spec.HolderIdentity != last.Identity {
		t.Errorf("the stalled holder changed the Lease: %+v", now.Spec)
	}
	if *lease.Spec.LeaseTransitions != 2 {
		t.Errorf("leaseTransitions is %d, want 2", *lease.Spec.LeaseTransitions)
	}
	if writes := stalled.Wire.Since(mark, succeeded(updateLease)); len(writes) != 0 {
		t.Errorf("the stalled holder wrote the Lease: %v", writes)
	}
	if ob := env.GetOutbox(name); ob.Status.LastAttempt.Holder != last.Identity || ob.Status.Phase != v1alpha1.OutboxSent {
		t.Errorf("the outbox finished as %+v", ob.Status)
	}
	if effects := provider.Effects(); effects != 1 {
		t.Errorf("the requests had %d effects, want 1", effects)
	}
}

func TestI6_AClaimIsKeptUntilTheOutcomeIsRecorded(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	record := wire.NewGate()
	t.Cleanup(record.Open)
	first := env.StartManager()
	first.Wire.Inject(recordOutbox, 0, wire.HoldUntil(record))
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitCalls(provider, 1)
	second := env.StartManager(framework.Run(options.Dispatcher))
	second.AwaitClaimObserved(env.OutboxOf("report", "ops").Name)
	env.SkipRenewals(renewalsIn(3))
	wantNoFurtherRequest(env, provider, 1)
	record.Open()
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, provider, 1, 1)
	wantNoErrorsOrWarnings(t, env, first, second)
}
