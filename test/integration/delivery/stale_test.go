// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/workitem"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// sawOutbox waits until a manager's cache shows an outbox.
func sawOutbox(env *framework.Env, m *framework.Manager, name string) {
	env.T.Helper()
	env.Eventually("the cache of "+m.Name+" shows the outbox", framework.Soon, func() error {
		return m.Client().Get(env.T.Context(), client.ObjectKey{Namespace: env.Namespace, Name: name}, &v1alpha1.NotificationOutbox{})
	})
}

func TestI5_StaleOutboxCacheCausesNoDelivery(t *testing.T) {
	t.Parallel()
	for name, frozen := range map[string][]string{
		"outboxes":            {"notificationoutboxes", "workitems"},
		"outboxes and leases": {"notificationoutboxes", "workitems", "leases"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			provider := env.Provider("ops", ok, wrappers.Suspended)
			clk := newSkewed(0)
			first, stale := env.StartManager(), env.StartManager(framework.Run(options.Dispatcher), framework.WithClock(clk))
			env.Item("report", wrappers.Notify("ops"))
			ob := env.OutboxOf("report", "ops")
			sawOutbox(env, stale, ob.Name)
			// The stale one hears of the provider last, when all is over.
			thaw := stale.Wire.Freeze("notificationproviders")
			for _, resource := range frozen {
				stale.Wire.Freeze(resource)
			}
			// Watches that are late but not silent look alive, and so do these to a clock set back.
			clk.leap(-time.Minute)
			env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
			env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			before := env.GetOutbox(ob.Name)
			mark := stale.Wire.Mark()
			thaw()

			// It claims, because it believes that there is something to do; then it reads.
			env.Await("the read after the claim", stale.Wire.WaitFor(env.Within(framework.Later), 1, readOutbox))
			if n := len(stale.Wire.Since(mark, succeeded(updateLease))); n != 1 {
				t.Errorf("the stale manager took the claim over %d times, want once", n)
			}
			env.Consistently("the outbox is as it was", 2*time.Second, func() error { return nil })
			if after := env.GetOutbox(ob.Name); after.ResourceVersion != before.ResourceVersion {
				t.Errorf("the stale manager changed the outbox: %+v", after.Status)
			}
			wantCalls(t, provider, 1, 1)
			wantNoComplaint(t, env, first, stale)
		})
	}
}

// A deleted item takes its outbox and the Lease along at once, however short their lives
// were. A replica whose watches are late by a few seconds creates the Lease anew, and that
// proves nothing.
func TestI5_DeletedOutboxInAStaleCacheCausesNoDelivery(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, wrappers.Suspended)
	clk := newSkewed(0)
	first, stale := env.StartManager(), env.StartManager(framework.Run(options.Dispatcher), framework.WithClock(clk))
	item := env.Item("report", wrappers.Notify("ops"))
	ob := env.OutboxOf("report", "ops")
	sawOutbox(env, stale, ob.Name)
	thaw := stale.Wire.Freeze("notificationproviders")
	for _, resource := range []string{"notificationoutboxes", "workitems", "leases"} {
		stale.Wire.Freeze(resource)
	}
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: ob.Namespace, Name: ob.Name}}
	for _, obj := range []client.Object{item, ob, lease} { // No garbage collector runs here.
		if err := env.Client.Delete(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	clk.leap(5 * time.Second)
	thaw()
	env.Await("the read after the claim", stale.Wire.WaitFor(env.Within(framework.Later), 1, readOutbox))
	env.Consistently("nobody is told again", 2*time.Second, func() error {
		if n := len(provider.Calls()); n != 1 {
			return fmt.Errorf("%d calls", n)
		}
		return nil
	})
	wantNoComplaint(t, env, first, stale)
}

func TestAStaleCacheOfItemsWritesNothing(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	first, stale := env.StartManager(), env.StartManager(framework.Run(options.Dispatcher))
	item := env.Item("report", wrappers.DueIn(4*time.Second), wrappers.Notify("ops"))
	env.EventuallyItem("report", "Open", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOpen })
	env.Eventually("the stale cache shows it as Open", framework.Soon, func() error {
		return stale.Client().Get(t.Context(), client.ObjectKeyFromObject(item), &v1alpha1.WorkItem{})
	})
	stale.Wire.Freeze("workitems")
	settled := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	mark := stale.Wire.Mark()

	// The first passes have no memory of one another, which is the worst case.
	recorder := kube.Recorder{Events: events.NewFakeRecorder(100)}
	request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(item)}
	var r *workitem.Reconciler
	for n := range 10 {
		if n <= 5 {
			r = workitem.New(stale.Client(), stale.APIReader(), clock.RealClock{}, recorder, sharing.New(stale.Client(), nil, nil))
		}
		result, err := r.Reconcile(t.Context(), request)
		if err != nil || result.RequeueAfter <= 0 {
			t.Errorf("pass %d: got %+v and %v, want another look and no error", n, result, err)
		}
	}
	if n := len(stale.Wire.Since(mark, succeeded(wire.AnyWrite))); n != 0 {
		t.Errorf("the stale passes wrote %d times", n)
	}
	if n := len(stale.Wire.Since(mark, conflicted(commitItem))); n != 6 {
		t.Errorf("%d writes conflicted, want 6: one for each reconciler that had no memory", n)
	}
	if now := env.GetItem("report"); now.ResourceVersion != settled.ResourceVersion {
		t.Errorf("the item changed from %s to %s", settled.ResourceVersion, now.ResourceVersion)
	}
	if n := len(env.Outboxes()); n != 1 {
		t.Errorf("there are %d outboxes, want 1", n)
	}
	wantCalls(t, provider, 1, 1)
	wantNoComplaint(t, env, first, stale)
}

func TestI10_SecondReconcileSendsAndWritesNothing(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	first := env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	settled := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	first.Stop()

	second := env.StartManager()
	// A later item of the same kind shows that the second pass is through.
	env.Item("marker", wrappers.Notify("ops"))
	env.AwaitReported("marker", v1alpha1.NotificationSent, 1)
	about := func(r *wire.Request) bool {
		return r.IsWrite() && (r.Name == "report" || r.Name == settled.Status.Notifications[0].OutboxName)
	}
	if again := second.Wire.Requests(about); len(again) != 0 {
		t.Errorf("the second pass wrote %v", again)
	}
	if now := env.GetItem("report"); now.ResourceVersion != settled.ResourceVersion {
		t.Errorf("the item changed: %+v", now.Status)
	}
	wantCalls(t, provider, 2, 2)
}

func TestI9_StaleOutboxDoesNotReopenAReportedNotification(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, wrappers.Suspended)
	first := env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	ob := env.OutboxOf("report", "ops")
	stale := env.StartManager(framework.Run(options.WorkItem))
	sawOutbox(env, stale, ob.Name)
	stale.Wire.Freeze("notificationoutboxes")
	mark := stale.Wire.Mark()
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	settled := env.AwaitReported("report", v1alpha1.NotificationSent, 1)

	// The stale one sees the report, and an outbox that was not sent yet: it asks.
	env.Await("a look at the outbox", stale.Wire.WaitFor(env.Within(framework.Soon), 1, readOutbox))
	env.Consistently("the item is as it was", 2*time.Second, func() error {
		if n := len(stale.Wire.Since(mark, commitItem)); n != 0 {
			return fmt.Errorf("the stale manager wrote it %d times", n)
		}
		return nil
	})
	if now := env.GetItem("report"); now.ResourceVersion != settled.ResourceVersion {
		t.Errorf("the item changed: %+v", now.Status)
	}
	wantCalls(t, provider, 1, 1)
	wantNoComplaint(t, env, first, stale)
}

func TestI10_StaleItemDoesNotRecreateAReportedOutbox(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, wrappers.Suspended, func(p *v1alpha1.NotificationProvider) {
		p.Spec.TTLAfterFinished.Duration = 10 * time.Minute
	})
	clk := newSkewed(0)
	m := env.StartManager(framework.WithClock(clk))
	env.Item("report", wrappers.Notify("ops"))
	ob := env.OutboxOf("report", "ops")
	stale := env.StartManager(framework.Run(options.WorkItem))
	sawOutbox(env, stale, ob.Name)
	stale.Wire.Freeze("workitems")
	stale.Wire.Inject(commitItem, 0, wire.FailWith(503)) // It is not the one that reports.
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	mark := stale.Wire.Mark()
	framework.ChangeStatus(env, &v1alpha1.NotificationOutbox{}, ob.Name, func(ob *v1alpha1.NotificationOutbox) {
		ob.Status.FinishedTime.Time = time.Now().Add(-time.Hour)
	})
	awaitCollected(env, m, clk, ob.Name)

	// The stale one still believes that it is to be sent.
	env.Await("a look at the item", stale.Wire.WaitFor(env.Within(framework.Soon), 1, wire.Is("get", "workitems")))
	env.Consistently("no outbox is made", 2*time.Second, func() error {
		if n := len(stale.Wire.Since(mark, createOutbox)); n != 0 {
			return fmt.Errorf("%d were", n)
		}
		return nil
	})
	if n := len(env.Outboxes()); n != 0 {
		t.Errorf("there are %d outboxes, want none", n)
	}
	wantCalls(t, provider, 1, 1)
}
