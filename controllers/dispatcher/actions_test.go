// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// I9, I10: if the outbox were deleted at once, a reconcile that read the item before the result was reported would
// create it again.
func TestI10_CollectionWaitsUntilAllReplicasSawTheReport(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	clk := clocktesting.NewFakeClock(now)
	item := wrappers.MakeWorkItem("report", "ops").Obj()
	ob := wrappers.MakeOutbox("report-overdue-1-0", "ops").Finished(v1alpha1.OutboxSent, now.Add(-2*365*24*time.Hour)).Obj()
	ob.Spec.WorkItemRef = v1alpha1.WorkItemReference{Name: item.Name, UID: item.UID}
	item.Status.Notifications = []v1alpha1.Intent{{OutboxName: ob.Name, Phase: v1alpha1.NotificationSent}}
	r, api := newFakeReconciler(t, clk, item, ob)
	reconcile := func() (left time.Duration, exists bool) {
		t.Helper()
		key := client.ObjectKeyFromObject(ob)
		result, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: key})
		if err != nil {
			t.Fatal(err)
		}
		err = api.Get(t.Context(), key, &v1alpha1.NotificationOutbox{})
		if client.IgnoreNotFound(err) != nil {
			t.Fatal(err)
		}
		return result.RequeueAfter, !apierrors.IsNotFound(err)
	}
	if left, exists := reconcile(); left != collectAfter || !exists {
		t.Fatalf("when the report is first seen: exists %t, requeue after %s, want %s", exists, left, collectAfter)
	}
	clk.Step(collectAfter - time.Second)
	if left, exists := reconcile(); left != time.Second || !exists {
		t.Fatalf("a second too early: exists %t, requeue after %s", exists, left)
	}
	clk.Step(time.Second)
	if _, exists := reconcile(); exists {
		t.Error("the outbox was not collected")
	}
}

func TestI11_SnoozedReminderIsRequeuedAtTheEndOfTheWindow(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	due := now.Add(10 * time.Hour)
	provider := wrappers.MakeProvider("hook", "ops").Keyed(10 * time.Minute).Obj()
	item := wrappers.MakeWorkItem("report", "ops").Due(due).Notify("hook").Phase(v1alpha1.PhaseOpen).Obj()
	item.Spec.Reminders, item.Spec.SnoozedUntil = []v1alpha1.Reminder{{Before: "24h"}}, &metav1.Time{Time: now.Add(5 * time.Hour)}
	in := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionReminder,
		Detail: intent.ReminderDetail(24*time.Hour, due), Occurrence: 1, Provider: "hook",
	}, now)
	item.Status.Notifications = []v1alpha1.Intent{in}
	ob := wrappers.OutboxFrom(wrappers.Desired(item, &in, provider)).Attempts(1, now).LastAttempt("a", v1alpha1.OutcomeAmbiguous, outcome.ReasonTimeout).Obj()
	ob.Status.Guarantee = v1alpha1.GuaranteeEffectivelyOnce
	r, _ := newFakeReconciler(t, clocktesting.NewFakeClock(now), item, ob, provider)
	result, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(ob)})
	if err != nil || result.RequeueAfter != 10*time.Minute {
		t.Errorf("requeue after %s with error %v, want 10m", result.RequeueAfter, err)
	}
}

func newFakeReconciler(t *testing.T, clk *clocktesting.FakeClock, objects ...client.Object) (*Reconciler, client.Client) {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	api := fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).Build()
	return New(Options{Client: api, API: api, Clock: clk, Identity: "a", Health: providerstate.NewStore(), Providers: sharing.New(api, nil, nil)}), api
}
