// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"strings"
	"testing"
	"time"

	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// clientWithOutbox adds one outbox to the objects of another client.
type clientWithOutbox struct {
	client.Client

	outbox *v1alpha1.NotificationOutbox
}

func (c clientWithOutbox) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	if ob, ok := obj.(*v1alpha1.NotificationOutbox); ok && key.Name == c.outbox.Name {
		c.outbox.DeepCopyInto(ob)
		return nil
	}
	return c.Client.Get(ctx, key, obj, opts...)
}

func TestOutboxLostInAnEtcdRestoreDoesNotSupersedeItsNotification(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	item := wrappers.MakeWorkItem("renew", "ops").Notify("hook").Due(now).Obj()
	s := stage.New(now, item, wrappers.MakeProvider("hook", "ops").Obj()).Reconcile()
	restored := s.Item.DeepCopy()
	// The restore loses this edit, and the outbox that it supersedes.
	s.UpdateSpec(func(it *v1alpha1.WorkItem) { it.Spec.DueTime = wrappers.DueTime(now.AddDate(1, 0, 0)) })
	superseded := s.Reconcile().Dispatch("hook").LastOutboxFor("hook")

	cluster := &restoredCluster{providerType: v1alpha1.ProviderWebhook}
	cache := clientWithOutbox{Client: cluster, outbox: superseded}
	nextIntent := func(api client.Reader) v1alpha1.Intent {
		r := New(Options{
			Client: cache, API: api, Clock: clocktesting.NewFakeClock(now),
			Providers: sharing.New(cluster, nil, nil),
		})
		p := &reconciliation{Reconciler: r, item: restored, now: now}
		if err := p.gatherFacts(t.Context()); err != nil {
			t.Fatal(err)
		}
		return lifecycle.NextStatus(p.facts, p.decision).Status.Notifications[0]
	}

	if got := nextIntent(cluster); !intent.IsPending(got.Phase) {
		t.Errorf("with a lost outbox: got %s (%s), want a pending notification", got.Phase, got.Reason)
	}
	if got := nextIntent(cache); got.Phase != v1alpha1.NotificationSuperseded {
		t.Errorf("with an existing outbox: got %s, want Superseded", got.Phase)
	}
}

// planStatus returns the plan for the item of a stage, given what the cache and the API server show.
func planStatus(t *testing.T, s *stage.Stage, cache client.Client, api client.Reader) lifecycle.Plan {
	t.Helper()
	r := New(Options{
		Client: cache, API: api, Clock: clocktesting.NewFakeClock(s.Now),
		Providers: sharing.New(cache, nil, nil),
	})
	p := &reconciliation{Reconciler: r, item: s.Item, now: s.Now}
	if err := p.gatherFacts(t.Context()); err != nil {
		t.Fatal(err)
	}
	return lifecycle.NextStatus(p.facts, p.decision)
}

// stageFailure returns an item whose outbox has just reached a phase, and a cluster with and without that outbox.
func stageFailure(phase v1alpha1.OutboxPhase) (s *stage.Stage, with, without client.Client) {
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	item := wrappers.MakeWorkItem("renew", "ops").Notify("hook").Due(now).Obj()
	s = stage.New(now, item, wrappers.MakeProvider("hook", "ops").Obj()).Reconcile()
	ob := s.LastOutboxFor("hook")
	ob.Status.Phase = phase
	without = &restoredCluster{providerType: v1alpha1.ProviderWebhook}
	return s, clientWithOutbox{Client: without, outbox: ob}, without
}

func TestFailureLostInAnEtcdRestoreIsNotReported(t *testing.T) {
	t.Parallel()
	for _, phase := range []v1alpha1.OutboxPhase{v1alpha1.OutboxDeadLettered, v1alpha1.OutboxHeld} {
		s, with, without := stageFailure(phase)
		if got := planStatus(t, s, with, without).Status.Notifications[0].Phase; !intent.IsPending(got) {
			t.Errorf("with a lost outbox: got %s, want a pending notification", got)
		}
		if got := planStatus(t, s, with, with).Status.Notifications[0].Phase; string(got) != string(phase) {
			t.Errorf("with an existing outbox: got %s, want %s", got, phase)
		}
	}
}

func TestRemedyDoesNotReplayADeletedOutbox(t *testing.T) {
	t.Parallel()
	s, with, without := stageFailure(v1alpha1.OutboxDeadLettered)
	s.Item.Status = planStatus(t, s, with, with).Status
	if planStatus(t, s, without, with).ShouldWrite {
		t.Error("want no write if only the cache lacks the outbox")
	}

	s.Item.Status = planStatus(t, s, without, without).Status
	remedy := lifecycle.ListProblems(s.Item, s.Now)[0].Message
	if strings.Contains(remedy, "annotate") || !strings.Contains(remedy, "snooze") {
		t.Errorf("got %q, want a snooze instead of a replay", remedy)
	}

	for name, cache := range map[string]client.Client{"stale": with, "current": without} {
		if planStatus(t, s, cache, nil).ShouldWrite { // A further read from the API server would panic.
			t.Errorf("want no further write with a %s cache", name)
		}
	}
}
