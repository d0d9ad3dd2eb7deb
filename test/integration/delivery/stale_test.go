// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/workitem"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// awaitSuspensionCached waits until an outbox has the reason ProviderSuspended, and a manager has cached the outbox and
// its item. If its watch is frozen before its own write arrives, the manager ignores the outbox for kube.WriteTTL.
func awaitSuspensionCached(env *framework.Env, m *framework.Manager, name string) {
	env.T.Helper()
	ob := env.EventuallyOutbox(name, "suspended", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderSuspended))
	m.AwaitCached(&v1alpha1.NotificationOutbox{}, name)
	m.AwaitCached(&v1alpha1.WorkItem{}, ob.Spec.WorkItemRef.Name)
}

// awaitLiveRead waits until a manager with a stale cache has read from the API server. It fails as soon as the manager
// makes the write that this read must prevent.
func awaitLiveRead(env *framework.Env, m *framework.Manager, mark int, read, write wire.Match) {
	env.T.Helper()
	env.Eventually("a live read by "+m.Name, framework.Later, func() error {
		if writes := m.Wire.Since(mark, write); len(writes) > 0 {
			env.T.Fatalf("%s acted on its stale cache: %s", m.Name, &writes[0])
		}
		if !slices.ContainsFunc(m.Wire.Requests(read), func(r wire.Request) bool { return r.Code != 0 }) {
			return errors.New("no read has a response")
		}
		return nil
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
			clk := newSkewedClock(0)
			first, stale := env.StartManager(), env.StartManager(framework.Run(options.Dispatcher), framework.WithClock(clk))
			env.Item("report", wrappers.Notify("ops"))
			ob := env.OutboxOf("report", "ops")
			awaitSuspensionCached(env, stale, ob.Name)
			// The stale manager sees the provider change last, after the delivery has finished.
			thaw := stale.Wire.Freeze("notificationproviders")
			for _, resource := range frozen {
				stale.Wire.Freeze(resource)
			}
			// Setting the clock back makes the frozen watches look like watches that lag but still deliver events.
			clk.Step(-time.Minute)
			env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
			env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			env.ShortenClaims(first.Identity, time.Second)
			before := env.GetOutbox(ob.Name)
			mark := stale.Wire.Mark()
			thaw()

			// The stale manager claims the outbox because its cache shows it as pending, and then reads it from the API
			// server.
			awaitLiveRead(env, stale, mark, readOutbox, beginAttempt)
			if n := len(stale.Wire.Since(mark, succeeded(updateLease))); n != 1 {
				t.Errorf("the stale manager took the claim over %d times, want once", n)
			}
			env.Consistently("the outbox is unchanged", 2*time.Second, func() error {
				if after := env.GetOutbox(ob.Name); after.ResourceVersion != before.ResourceVersion {
					return fmt.Errorf("the stale manager changed it: %+v", after.Status)
				}
				return nil
			})
			wantCalls(t, provider, 1, 1)
			wantNoErrorsOrWarnings(t, env, first, stale)
		})
	}
}

// Deleting an item immediately deletes its outbox and Lease, however new they are. A replica whose watches lag by a few
// seconds can then recreate the Lease, so a successful create does not prove that the outbox is unsent.
func TestI5_DeletedOutboxInAStaleCacheCausesNoDelivery(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, wrappers.Suspended)
	clk := newSkewedClock(0)
	first, stale := env.StartManager(), env.StartManager(framework.Run(options.Dispatcher), framework.WithClock(clk))
	item := env.Item("report", wrappers.Notify("ops"))
	ob := env.OutboxOf("report", "ops")
	awaitSuspensionCached(env, stale, ob.Name)
	thaw := stale.Wire.Freeze("notificationproviders")
	for _, resource := range []string{"notificationoutboxes", "workitems", "leases"} {
		stale.Wire.Freeze(resource)
	}
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	lease := &coordinationv1.Lease{Namespace: ob.Namespace, Name: ob.Name}
	for _, obj := range []client.Object{item, ob, lease} { // No garbage collector runs here.
		if err := env.Client.Delete(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	clk.Step(5 * time.Second)
	mark := stale.Wire.Mark()
	thaw()
	awaitLiveRead(env, stale, mark, readOutbox, recordOutbox.And(wire.BodyHas(`"phase":"Sent"`)))
	env.Consistently("no duplicate is sent", 2*time.Second, func() error {
		if n := len(provider.Calls()); n != 1 {
			return fmt.Errorf("%d requests", n)
		}
		return nil
	})
	wantNoErrorsOrWarnings(t, env, first, stale)
}

// If the item is deleted during a request, the outcome cannot be written. The replica's cache still shows an unsent
// outbox and has never shown the Lease, so only the replica's own record prevents a second request.
func TestI5_OutboxDeletedDuringItsRequestIsNotSentAgain(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	release := make(chan struct{})
	provider := env.Provider("ops", func(deliverytest.Call) deliverytest.Response {
		select {
		case <-release:
		case <-t.Context().Done():
		}
		return deliverytest.Response{}
	})
	manager := env.StartManager()
	manager.Wire.Freeze("leases")
	item := env.Item("report", wrappers.Notify("ops"))
	ob := env.OutboxOf("report", "ops")
	env.Await("the request", provider.WaitForCalls(env.Within(framework.Later), 1))
	manager.Wire.Freeze("notificationoutboxes")
	manager.Wire.Freeze("workitems")
	lease := &coordinationv1.Lease{Namespace: ob.Namespace, Name: ob.Name}
	for _, obj := range []client.Object{item, ob, lease} { // No garbage collector runs here.
		if err := env.Client.Delete(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	close(release)
	env.Consistently("no duplicate is sent", 2*time.Second, func() error {
		if n := len(provider.Calls()); n > 1 {
			return fmt.Errorf("%d requests", n)
		}
		return nil
	})
}

func TestAStaleCacheOfItemsWritesNothing(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	clk := &pausedClock{at: time.Now()}
	first, stale := env.StartManager(framework.WithClock(clk)), env.StartManager(framework.Run(options.Dispatcher))
	item := env.Item("report", clk.dueSoon(), wrappers.Notify("ops"))
	env.EventuallyItem("report", "Open", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOpen })
	stale.AwaitCached(&v1alpha1.WorkItem{}, item.Name)
	stale.Wire.Freeze("workitems")
	clk.isResumed.Store(true)
	reported := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	mark := stale.Wire.Mark()

	// The first reconciles each use a new reconciler without in-memory state, which is the worst case.
	recorder := kube.Recorder{Events: events.NewFakeRecorder(100)}
	request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(item)}
	var r *workitem.Reconciler
	for n := range 10 {
		if n <= 5 {
			r = workitem.New(workitem.Options{
				Client: stale.Client(), API: stale.APIReader(), Clock: clock.RealClock{},
				Events: recorder, Providers: sharing.New(stale.Client(), nil, nil),
			})
		}
		result, err := r.Reconcile(t.Context(), request)
		if err != nil || result.RequeueAfter <= 0 {
			t.Errorf("reconcile %d: got %+v and %v, want a requeue and no error", n, result, err)
		}
	}
	if n := len(stale.Wire.Since(mark, succeeded(wire.AnyWrite))); n != 0 {
		t.Errorf("the stale reconciles wrote %d times", n)
	}
	if n := len(stale.Wire.Since(mark, conflicted(commitItem))); n != 6 {
		t.Errorf("%d writes conflicted, want 6: one for each new reconciler", n)
	}
	if now := env.GetItem("report"); now.ResourceVersion != reported.ResourceVersion {
		t.Errorf("the item changed from %s to %s", reported.ResourceVersion, now.ResourceVersion)
	}
	if n := len(env.Outboxes()); n != 1 {
		t.Errorf("there are %d outboxes, want 1", n)
	}
	wantCalls(t, provider, 1, 1)
	wantNoErrorsOrWarnings(t, env, first, stale)
}

func TestI10_SecondReconcileSendsAndWritesNothing(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	first := env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	reported := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	first.Stop()

	second := env.StartManager()
	// Delivery of a later item shows that the second manager has reconciled the first one.
	env.Item("marker", wrappers.Notify("ops"))
	env.AwaitReported("marker", v1alpha1.NotificationSent, 1)
	about := func(r *wire.Request) bool {
		return r.IsWrite() && (r.Name == "report" || r.Name == reported.Status.Notifications[0].OutboxName)
	}
	if again := second.Wire.Requests(about); len(again) != 0 {
		t.Errorf("the second reconcile wrote %v", again)
	}
	if now := env.GetItem("report"); now.ResourceVersion != reported.ResourceVersion {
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
	awaitSuspensionCached(env, stale, ob.Name)
	stale.Wire.Freeze("notificationoutboxes")
	mark := stale.Wire.Mark()
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	reported := env.AwaitReported("report", v1alpha1.NotificationSent, 1)

	// The stale manager sees a reported result but an unsent outbox, so it reads the outbox from the API server.
	awaitLiveRead(env, stale, mark, readOutbox, commitItem)
	env.Consistently("the item is unchanged", 2*time.Second, func() error {
		if n := len(stale.Wire.Since(mark, commitItem)); n != 0 {
			return fmt.Errorf("the stale manager wrote it %d times", n)
		}
		return nil
	})
	if now := env.GetItem("report"); now.ResourceVersion != reported.ResourceVersion {
		t.Errorf("the item changed: %+v", now.Status)
	}
	wantCalls(t, provider, 1, 1)
	wantNoErrorsOrWarnings(t, env, first, stale)
}

func TestI10_StaleItemDoesNotRecreateAReportedOutbox(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, wrappers.Suspended, func(p *v1alpha1.NotificationProvider) {
		p.Spec.TTLAfterFinished.Duration = 10 * time.Minute
	})
	clk := newSkewedClock(0)
	m := env.StartManager(framework.WithClock(clk))
	env.Item("report", wrappers.Notify("ops"))
	ob := env.OutboxOf("report", "ops")
	stale := env.StartManager(framework.Run(options.WorkItem))
	awaitSuspensionCached(env, stale, ob.Name)
	stale.Wire.Freeze("workitems")
	stale.Wire.Inject(commitItem, 0, wire.FailWith(503)) // Only the other manager may report the result.
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	mark := stale.Wire.Mark()
	framework.ChangeStatus(env, &v1alpha1.NotificationOutbox{}, ob.Name, func(ob *v1alpha1.NotificationOutbox) {
		ob.Status.FinishedTime.Time = time.Now().Add(-time.Hour)
	})
	awaitCollected(env, m, clk, ob.Name)

	// The stale manager's cache still shows the notification as pending.
	awaitLiveRead(env, stale, mark, wire.Is("get", "workitems"), createOutbox)
	env.Consistently("no outbox is created", 2*time.Second, func() error {
		if n := len(stale.Wire.Since(mark, createOutbox)); n != 0 {
			return fmt.Errorf("got %d create requests", n)
		}
		return nil
	})
	if n := len(env.Outboxes()); n != 0 {
		t.Errorf("there are %d outboxes, want none", n)
	}
	wantCalls(t, provider, 1, 1)
}
