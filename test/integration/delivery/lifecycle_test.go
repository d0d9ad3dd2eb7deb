// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// terminalStates maps the states in which a user can finish an item to the resulting phase and reason.
var terminalStates = map[v1alpha1.WorkItemState]struct {
	phase  v1alpha1.WorkItemPhase
	reason string
}{
	v1alpha1.StateCompleted: {v1alpha1.PhaseCompleted, v1alpha1.ReasonWorkItemCompleted},
	v1alpha1.StateCancelled: {v1alpha1.PhaseCancelled, v1alpha1.ReasonWorkItemCancelled},
}

// terminalCase is one terminal state with its own test environment.
type terminalCase struct {
	env    *framework.Env
	end    func()
	phase  v1alpha1.WorkItemPhase
	reason string
}

// forEachTerminalState runs a test for each terminal state.
func forEachTerminalState(t *testing.T, test func(terminalCase)) {
	t.Helper()
	for state, c := range terminalStates {
		t.Run(string(state), func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			end := func() {
				env.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.State = state })
			}
			test(terminalCase{env: env, end: end, phase: c.phase, reason: c.reason})
		})
	}
}

// wantSuperseded checks that an item is in a terminal phase and that its only notification is superseded.
func wantSuperseded(t *testing.T, env *framework.Env, phase v1alpha1.WorkItemPhase, reason string) {
	t.Helper()
	item := env.AwaitReported("report", v1alpha1.NotificationSuperseded, 1)
	if item.Status.Phase != phase || item.Status.Notifications[0].Reason != reason {
		t.Errorf("the item is %s and its notification finished with reason %s", item.Status.Phase, item.Status.Notifications[0].Reason)
	}
}

func TestTerminalPhase_BeforeTheOutboxExists(t *testing.T) {
	t.Parallel()
	forEachTerminalState(t, func(x terminalCase) {
		t, env, end, phase, reason := x.env.T, x.env, x.end, x.phase, x.reason
		env.StartManager()
		env.Item("report", wrappers.Notify("ops"))
		env.EventuallyItem("report", "Overdue", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOverdue })
		end()
		wantSuperseded(t, env, phase, reason)
		provider := env.Provider("ops", ok)
		env.Item("marker", wrappers.Notify("ops"))
		env.AwaitReported("marker", v1alpha1.NotificationSent, 1)
		wantCalls(t, provider, 1, 1)
		if n := len(env.Outboxes()); n != 1 {
			t.Errorf("there are %d outboxes, want only the marker's", n)
		}
	})
}

func TestTerminalPhase_SupersedesAPendingNotification(t *testing.T) {
	t.Parallel()
	forEachTerminalState(t, func(x terminalCase) {
		t, env, end, phase, reason := x.env.T, x.env, x.end, x.phase, x.reason
		provider := env.Endpoint("ops", deliverytest.None, ok)
		ob := createPendingOutbox(env) // No dispatcher runs.
		end()
		m := env.StartManager(framework.Run(options.Dispatcher))
		wantSuperseded(t, env, phase, reason)
		ob = env.GetOutbox(ob.Name)
		if ob.Status.Phase != v1alpha1.OutboxSuperseded || framework.DeliveredReason(ob) != reason || ob.Status.Attempts != 0 {
			t.Errorf("the outbox is %+v", ob.Status)
		}
		if lease := env.GetLease(ob.Name); *lease.Spec.HolderIdentity != m.Identity {
			t.Error("it was superseded without a claim")
		}
		wantCalls(t, provider, 0, 0)
	})
}

func TestTerminalPhase_AfterAFailedAttempt(t *testing.T) {
	t.Parallel()
	for name, status := range map[string]int{"rejected": 425, "ambiguous": 500} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			forEachTerminalState(t, func(x terminalCase) {
				t, env, end, phase, reason := x.env.T, x.env, x.end, x.phase, x.reason
				provider := env.Provider("ops", deliverytest.AlwaysStatus(status), slowRetry)
				m := env.StartManager()
				env.Item("report", wrappers.Notify("ops"))
				ob := env.OutboxOf("report", "ops")
				env.EventuallyOutbox(ob.Name, "one attempt", framework.Soon, hasAttempts(1))
				end()
				if name == "ambiguous" {
					env.SkipClaim(ob.Name, m)
				}
				wantSuperseded(t, env, phase, reason)
				ob = env.GetOutbox(ob.Name)
				if ob.Status.Attempts != 1 || len(ob.Status.History) != 1 {
					t.Errorf("the outbox is %+v", ob.Status)
				}
				wantCalls(t, provider, 1, 0)
			})
		})
	}
}

func TestTerminalPhase_DuringAnAttempt(t *testing.T) {
	t.Parallel()
	forEachTerminalState(t, func(x terminalCase) {
		t, env, end, phase := x.env.T, x.env, x.end, x.phase
		gate := wire.NewGate()
		t.Cleanup(gate.Open)
		provider := env.Provider("ops", holdResponses(gate))
		env.StartManager()
		env.StartManager()
		env.Item("report", wrappers.Notify("ops"))
		env.AwaitCalls(provider, 1)
		end()
		env.EventuallyItem("report", string(phase), framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == phase })
		gate.Open()
		// The request was delivered, so the status must report Sent.
		item := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
		if item.Status.Phase != phase {
			t.Errorf("the item is %s", item.Status.Phase)
		}
		wantCalls(t, provider, 1, 1)
	})
}

func TestTerminalPhase_AfterDelivery(t *testing.T) {
	t.Parallel()
	forEachTerminalState(t, func(x terminalCase) {
		t, env, end, phase := x.env.T, x.env, x.end, x.phase
		provider := env.Provider("ops", ok)
		env.StartManager()
		env.Item("report", wrappers.Notify("ops"))
		item := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
		before := env.GetOutbox(item.Status.Notifications[0].OutboxName)
		end()
		item = env.EventuallyItem("report", string(phase), framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == phase })
		if item.Status.Notifications[0].Phase != v1alpha1.NotificationSent || env.GetOutbox(before.Name).ResourceVersion != before.ResourceVersion {
			t.Errorf("the sent notification became %+v", item.Status.Notifications[0])
		}
		wantCalls(t, provider, 1, 1)
	})
}

func TestDeletedItemSendsNoNotification(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, wrappers.Suspended)
	env.StartManager()
	item := env.Item("report", wrappers.Notify("ops"))
	ob := env.OutboxOf("report", "ops")
	if err := env.Client.Delete(t.Context(), item); err != nil {
		t.Fatal(err)
	}
	// No garbage collector runs here, so the outbox remains.
	ended := env.EventuallyOutbox(ob.Name, "Superseded", framework.Soon, framework.InPhase(v1alpha1.OutboxSuperseded))
	if got := framework.DeliveredReason(ended); got != v1alpha1.ReasonWorkItemGone {
		t.Errorf("the reason is %s", got)
	}
	// A recreated item with the same name is a different item.
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	env.Item("report", wrappers.Notify("ops"))
	again := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	if again.Status.Notifications[0].OutboxName == ob.Name {
		t.Error("the new item has the outbox of the old one")
	}
	wantCalls(t, provider, 1, 1)
}

func TestDue_MovedIntoTheFutureOpensTheItemAgain(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	env.StartManager()
	env.Item("report", wrappers.DueIn(time.Hour), wrappers.Notify("ops"))
	env.EventuallyItem("report", "Open", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOpen })
	move := func(d time.Duration) {
		env.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.DueTime = wrappers.DueTime(time.Now().Add(d)) })
	}
	move(-time.Minute)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	move(time.Hour)
	item := env.EventuallyItem("report", "Open again", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOpen })
	if item.Status.Occurrence != 1 {
		t.Errorf("opening it again counted occurrence %d", item.Status.Occurrence)
	}
	move(2 * time.Second)
	second := env.EventuallyItem("report", "the second notification is Sent", framework.Later, func(it *v1alpha1.WorkItem) bool {
		return it.Status.Occurrence == 2 && framework.Condition(it, v1alpha1.ConditionNotified).Status == metav1.ConditionTrue
	})
	if early := provider.Calls()[1].Time; early.Before(second.Spec.DueTime.Time) {
		t.Errorf("the request arrived at %s, before the due time %s", early, second.Spec.DueTime)
	}
	// Moving the due time within the past keeps the occurrence.
	move(-time.Minute)
	env.EventuallyItem("report", "observed", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.ObservedGeneration == it.Generation })
	wantCalls(t, provider, 2, 2)
}

func TestBecomingOverdueAgainIsANewOccurrence(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	for occurrence := int32(1); occurrence <= 3; occurrence++ {
		env.EventuallyItem("report", fmt.Sprintf("occurrence %d is notified", occurrence), framework.Later, func(it *v1alpha1.WorkItem) bool {
			return it.Status.Occurrence == occurrence && framework.Condition(it, v1alpha1.ConditionNotified).Status == metav1.ConditionTrue
		})
		for _, state := range []v1alpha1.WorkItemState{v1alpha1.StateCompleted, v1alpha1.StateActive} {
			if occurrence == 3 {
				break
			}
			env.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.State = state })
			env.EventuallyItem("report", "observed", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.ObservedGeneration == it.Generation })
		}
	}
	wantCalls(t, provider, 3, 3)
	keys := map[string]bool{}
	for n, call := range provider.Calls() {
		keys[call.Key] = true
		if !strings.HasSuffix(call.Key, fmt.Sprintf(":status:Overdue:%d:ops", n+1)) {
			t.Errorf("request %d has key %s", n+1, call.Key)
		}
	}
	if len(keys) != 3 {
		t.Errorf("there are %d keys, want 3", len(keys))
	}
	if n := len(env.GetItem("report").Status.Notifications); n > 2 {
		t.Errorf("%d intents are kept, want those of earlier occurrences removed", n)
	}
}

func TestEscalation_FiresInOrderAndEndsWithTheItem(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	ops, pager := env.Provider("ops", ok), env.Provider("pager", ok)
	env.StartManager()
	env.StartManager()
	item := env.NewItem("report", wrappers.DueIn(time.Second), wrappers.Notify("ops"),
		wrappers.Escalate(2*time.Second, "pager"), wrappers.Escalate(time.Hour, "pager", "ops"))
	env.Create(item)
	env.AwaitReported("report", v1alpha1.NotificationSent, 2)
	due := item.Spec.DueTime.Time
	if at := ops.Calls()[0].Time; at.Before(due) {
		t.Errorf("the first notification was sent at %s, before %s", at, due)
	}
	if at := pager.Calls()[0].Time; at.Before(due.Add(2 * time.Second)) {
		t.Errorf("the step fired at %s, before %s", at, due.Add(2*time.Second))
	}
	if got := env.GetItem("report"); got.Status.EscalationLevel != 1 || got.Status.Occurrence != 1 {
		t.Errorf("the item is at level %d of occurrence %d", got.Status.EscalationLevel, got.Status.Occurrence)
	}
	env.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	env.EventuallyItem("report", "Completed", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseCompleted })
	wantCalls(t, ops, 1, 1)
	wantCalls(t, pager, 1, 1)
}

func TestOutboxFinishedBeforeARestartIsCollected(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, func(p *v1alpha1.NotificationProvider) { p.Spec.TTLAfterFinished.Duration = 10 * time.Minute })
	first := env.StartManager()
	env.Item("old", wrappers.Notify("ops"))
	env.Item("young", wrappers.Notify("ops"))
	old := env.AwaitReported("old", v1alpha1.NotificationSent, 1).Status.Notifications[0].OutboxName
	young := env.AwaitReported("young", v1alpha1.NotificationSent, 1).Status.Notifications[0].OutboxName
	first.Stop()
	ob := env.GetOutbox(old)
	ob.Status.FinishedTime = &metav1.Time{Time: time.Now().Add(-11 * time.Minute)}
	if err := env.Client.Status().Update(t.Context(), ob); err != nil {
		t.Fatal(err)
	}
	clk := newSkewedClock(0)
	second := env.StartManager(framework.WithClock(clk))
	awaitCollected(env, second, clk, old)
	env.GetOutbox(young)
	// Reconciling the item again must not recreate its outbox.
	env.ChangeItem("old", func(it *v1alpha1.WorkItem) { it.Spec.Title = "Another title" })
	env.EventuallyItem("old", "observed", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.ObservedGeneration == it.Generation })
	if item := env.GetItem("old"); item.Status.Notifications[0].Phase != v1alpha1.NotificationSent {
		t.Errorf("the notification is %s", item.Status.Notifications[0].Phase)
	}
	if n := len(env.Outboxes()); n != 1 {
		t.Errorf("there are %d outboxes, want only the newer one", n)
	}
	wantCalls(t, provider, 2, 2)
}
