// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The status reports the approximate number of waiting notifications and when the rate limit will have let them
// through. A replica that counts slightly later leaves the status unchanged.
func TestStatusReportsTheBacklog(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	slack := wrappers.MakeProvider("chat", "ops").Type(v1alpha1.ProviderSlack).Obj()
	provider.ApplyDefaults(slack)
	hook := wrappers.MakeProvider("hook", "ops").Obj()
	objects := fake.NewClientBuilder().WithScheme(scheme).WithObjects(slack, hook)
	for i := range 120 {
		ob := wrappers.MakeOutbox(fmt.Sprint("ob-", i), "ops").Spec(v1alpha1.NotificationOutboxSpec{ProviderName: "chat"}).Obj()
		ob.CreationTimestamp = metav1.Time{Time: now.Add(-time.Minute + time.Duration(i%30)*time.Second)}
		if i >= 100 {
			ob.Status.Phase = v1alpha1.OutboxSent
		}
		objects = objects.WithObjects(ob)
	}
	fresh := wrappers.MakeOutbox("fresh", "ops").Spec(v1alpha1.NotificationOutboxSpec{ProviderName: "hook"}).Obj()
	fresh.CreationTimestamp = metav1.Time{Time: now.Add(-time.Second)}
	dormant := wrappers.MakeOutbox("dormant", "ops").Spec(v1alpha1.NotificationOutboxSpec{
		ProviderName: "chat", IdempotencyKey: "work-item:u1:status:Cleared-deletion-0:1:chat",
	}).Obj()
	dormant.CreationTimestamp = metav1.Time{Time: now.Add(-time.Hour)}
	b := newBacklog(objects.WithObjects(fresh, dormant).Build(), nil, clocktesting.NewFakeClock(now))
	done := make(chan error, 1)
	go func() { done <- b.refresh(t.Context()) }()
	if got := (<-b.changes).Object.Name; got != "chat" {
		t.Errorf("enqueued %s, want chat", got)
	}
	if err := <-done; err != nil {
		t.Fatal(err)
	}
	slack.Status = Next(Facts{Provider: slack, Now: now, Waiting: b.takeWaitingStatus(slack, now)})
	want := &v1alpha1.ProviderWaiting{Notifications: 100, Since: &metav1.Time{Time: now.Add(-time.Minute)}, Until: &metav1.Time{Time: now.Add(100 * time.Second)}}
	if diff := cmp.Diff(want, slack.Status.Waiting); diff != "" {
		t.Errorf("Slack backlog (-want +got):\n%s", diff)
	}
	for count, reported := range map[int32]int32{80: 100, 125: 100, 74: 74, 126: 126} {
		if got := computeWaitingStatus(slack, &v1alpha1.ProviderWaiting{Notifications: count}, now); got.Notifications != reported {
			t.Errorf("%d waiting: status reports %d, want %d", count, got.Notifications, reported)
		}
	}
	other := newBacklog(nil, nil, clocktesting.NewFakeClock(now)) // This replica has not counted yet.
	if got := other.takeWaitingStatus(slack, now); got != slack.Status.Waiting || computeWaitingStatus(slack, nil, now) != nil || b.takeWaitingStatus(hook, now) != nil {
		t.Errorf("another replica reports %v", got)
	}
}

// During quiet hours or a suspension, every estimate that is based on the rate limit passes without progress.
func TestStalledBacklogCausesNoFurtherWrites(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	slack := wrappers.MakeProvider("chat", "ops").Type(v1alpha1.ProviderSlack).Obj()
	provider.ApplyDefaults(slack)
	count := &v1alpha1.ProviderWaiting{Notifications: 1, Since: &metav1.Time{Time: now.Add(-time.Minute)}}
	slack.Status.Waiting = computeWaitingStatus(slack, count, now)
	now = now.Add(backlogInterval)

	moving := &v1alpha1.ProviderWaiting{Notifications: 1, Since: &metav1.Time{Time: now.Add(-time.Minute)}}
	if got := computeWaitingStatus(slack, moving, now); got.Until == nil || !got.Until.After(now) {
		t.Errorf("a backlog that moves got no new estimate: %+v", got)
	}
	slack.Status.Waiting = computeWaitingStatus(slack, count, now)
	if diff := cmp.Diff(count, slack.Status.Waiting); diff != "" {
		t.Errorf("after the estimate passed (-want +got):\n%s", diff)
	}
	if got := computeWaitingStatus(slack, count, now.Add(time.Hour)); got != slack.Status.Waiting {
		t.Errorf("the status changed to %+v", got)
	}
}
