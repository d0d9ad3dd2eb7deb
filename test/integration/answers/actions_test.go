// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// createProviders creates providers that accept every request.
func createProviders(env *framework.Env, names ...string) map[string]*deliverytest.Endpoint {
	out := map[string]*deliverytest.Endpoint{}
	for _, name := range names {
		out[name] = env.Provider(name, deliverytest.Always(deliverytest.Response{}))
	}
	return out
}

// The pager is suspended, so that its notification stays pending while spec.notify changes.
func TestRemovedProviderIsNotNotifiedUnlessAddedAgain(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	pager := env.Provider("pager", deliverytest.Always(deliverytest.Response{}), wrappers.Suspended)
	others := createProviders(env, "a", "b")
	env.StartManager()
	env.StartManager()
	env.Item("renew", wrappers.Notify("a", "pager"))
	ob := env.OutboxOf("renew", "pager")
	env.AwaitCalls(others["a"], 1)

	env.ChangeItem("renew", wrappers.Notify("a", "b"))
	env.AwaitCalls(others["b"], 1)
	env.EventuallyOutbox(ob.Name, "is superseded", framework.Soon, framework.InPhase(v1alpha1.OutboxSuperseded))
	env.ChangeProvider("pager", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })

	env.ChangeItem("renew", wrappers.Notify("a", "b", "pager"))
	calls := env.AwaitCalls(pager, 1)
	if key := calls[0].Key; key != ob.Spec.IdempotencyKey {
		t.Errorf("the pager got the key %s, want the original key %s", key, ob.Spec.IdempotencyKey)
	}
	item := env.AwaitReported("renew", v1alpha1.NotificationSent, 3)
	if item.Status.Occurrence != 1 || len(others["a"].Calls()) != 1 || len(others["b"].Calls()) != 1 {
		t.Errorf("a provider was notified twice: occurrence %d, %d and %d requests", item.Status.Occurrence, len(others["a"].Calls()), len(others["b"].Calls()))
	}
	if got := env.GetOutbox(ob.Name); got.Status.Attempts != 1 || got.UID != ob.UID {
		t.Errorf("got %d attempts, want 1 on the original outbox", got.Status.Attempts)
	}
}

func TestNothingIsSentDuringASnooze(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	pager := env.Provider("pager", deliverytest.Always(deliverytest.Response{}), wrappers.Suspended)
	env.StartManager()
	env.Item("renew", wrappers.Notify("pager"))
	ob := env.OutboxOf("renew", "pager")
	until := wrappers.DueTime(time.Now().Add(time.Hour))
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.SnoozedUntil = until })
	env.EventuallyOutbox(ob.Name, "is superseded", framework.Soon, framework.HasReason(v1alpha1.ReasonSnoozed))
	env.ChangeProvider("pager", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	env.SkipSnooze("renew")

	call := env.AwaitCalls(pager, 1)[0]
	if env.Clock.At(call.Time).Before(until.Time) {
		t.Errorf("the pager was notified at %s, during the snooze until %s", env.Clock.At(call.Time), until)
	}
	item := env.EventuallyItem("renew", "is overdue again", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.Phase == v1alpha1.PhaseOverdue && framework.Condition(it, v1alpha1.ConditionNotified).Status == metav1.ConditionTrue
	})
	if item.Status.Occurrence != 2 || !item.Status.OverdueTime.Equal(until) || len(pager.Calls()) != 1 {
		t.Errorf("occurrence %d since %s, %d requests; want the second one since %s, and one", item.Status.Occurrence, item.Status.OverdueTime, len(pager.Calls()), until)
	}
}

// A completion does not cover a later due time, so the item reopens, even if it has only spec.state.
func TestCompletionDoesNotApplyToALaterDueTime(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	a := createProviders(env, "a")["a"]
	env.StartManager()
	due := wrappers.DueTime(time.Now().Add(-time.Hour))
	for _, name := range []string{"evidence", "state-alone"} {
		env.Item(name, wrappers.Due(due.Time), wrappers.Notify("a"), func(it *v1alpha1.WorkItem) {
			it.Spec.State = v1alpha1.StateCompleted
			if name == "evidence" {
				it.Spec.Completion = &v1alpha1.Completion{By: "ada", DueTime: due}
			}
		})
		env.EventuallyItem(name, "is completed", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseCompleted })
		env.ChangeItem(name, func(it *v1alpha1.WorkItem) { it.Spec.DueTime = wrappers.DueTime(time.Now().Add(-time.Minute)) })
	}
	env.AwaitReported("evidence", v1alpha1.NotificationSent, 1)
	env.AwaitReported("state-alone", v1alpha1.NotificationSent, 1)
	if got := len(a.Calls()); got != 2 {
		t.Errorf("got %d requests, want one for each item", got)
	}
}
