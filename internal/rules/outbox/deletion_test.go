// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newDeletionFacts returns the facts of a dormant outbox whose item is overdue, with one open incident.
func newDeletionFacts() outbox.Facts {
	at := time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)
	item := wrappers.MakeWorkItem("renew", "ns").UID("u1").Notify("pager").Phase(v1alpha1.PhaseOverdue).Occurrence(1).Obj()
	item.CreationTimestamp, item.Status.ObservedGeneration = metav1.NewTime(at), item.Generation
	trigger := intent.New(intent.Identity{
		WorkItemName: "renew", WorkItemUID: "u1", Transition: v1alpha1.TransitionOverdue, Occurrence: 1, Provider: "pager",
	}, at)
	trigger.Phase, trigger.Receipt = v1alpha1.NotificationSent, "digest"
	item.Status.Notifications = []v1alpha1.Intent{trigger}
	provider := wrappers.MakeProvider("pager", "ns").Type(v1alpha1.ProviderPagerDuty).Obj()
	provider.Spec.OnEnd = v1alpha1.EndNotify
	id := intent.DeletionIdentity("renew", trigger.IdempotencyKey, 1, "pager")
	ob := outbox.NewDeletionResolve("ns", id, v1alpha1.Payload{Format: v1alpha1.ProviderPagerDuty, Body: "{}"})
	ob.CreationTimestamp = metav1.NewTime(at.Add(time.Minute))
	return outbox.Facts{
		Outbox: ob, Item: item, IsItemLive: true, Provider: provider, ResolvedIncident: trigger.IdempotencyKey, Now: at.Add(time.Hour),
	}
}

func TestDecideDeletionResolve(t *testing.T) {
	t.Parallel()
	type change = func(*outbox.Facts)
	deleted := func(f *outbox.Facts) { f.Item = nil }
	cached := func(f *outbox.Facts) { f.IsItemLive = false }
	pruned := func(f *outbox.Facts) { f.Item.Status.Notifications = nil }
	recreated := func(f *outbox.Facts) { f.Item.UID, f.Item.CreationTimestamp = "u2", metav1.NewTime(f.Now) }
	adopted := func(f *outbox.Facts) { f.Item.Status.UID = f.Item.UID }
	restoredEarlier := func(f *outbox.Facts) { f.Item.UID, f.Item.Status.PreviousUIDs = "u2", []types.UID{"u1"} }
	completed := func(f *outbox.Facts) { f.Item.Status.Phase = v1alpha1.PhaseCompleted }
	edited := func(f *outbox.Facts) { f.Item.Generation++ }
	due := func(f *outbox.Facts) { f.Outbox.Status.NextAttemptTime = new(metav1.NewTime(f.Now)) }
	waived := func(f *outbox.Facts) { f.Outbox.Status.Decision = &v1alpha1.Decision{Action: v1alpha1.DecisionAbandon} }
	resolving := func(key string) change { return func(f *outbox.Facts) { f.ResolvedIncident = key } }
	finished := func(phase v1alpha1.OutboxPhase) change {
		return func(f *outbox.Facts) {
			f.Outbox.Status.Phase, f.Outbox.Status.FinishedTime = phase, new(metav1.NewTime(f.Now.AddDate(-1, 0, 0)))
		}
	}
	resolve := func(phase v1alpha1.NotificationPhase, reason string) change {
		return func(f *outbox.Facts) {
			st := &f.Item.Status
			st.Notifications = append(st.Notifications, v1alpha1.Intent{
				OutboxName: "resolve", IdempotencyKey: "work-item:u1:status:Cleared-1:1:pager", Transition: v1alpha1.TransitionCleared,
				Occurrence: 1, ProviderName: "pager", Phase: phase, Reason: reason,
				Cleared: &v1alpha1.Clearing{OutboxName: st.Notifications[0].OutboxName},
			})
		}
	}
	const dormant, activated = v1alpha1.ReasonAwaitingDeletion, v1alpha1.ReasonResolvingAfterDeletion
	for name, c := range map[string]struct {
		changes []change
		action  outbox.Action
		reason  string
	}{
		"open incident":              {[]change{cached}, outbox.Wait, dormant},
		"pending resolve":            {[]change{completed, resolve(v1alpha1.NotificationRecorded, "")}, outbox.Wait, dormant},
		"failed resolve":             {[]change{completed, resolve(v1alpha1.NotificationDeadLettered, "")}, outbox.Wait, dormant},
		"replaced while overdue":     {[]change{resolve(v1alpha1.NotificationSent, "")}, outbox.Collect, ""},
		"abandoned resolve":          {[]change{resolve(v1alpha1.NotificationSuperseded, v1alpha1.ReasonAbandoned)}, outbox.Collect, ""},
		"ended without a resolve":    {[]change{completed}, outbox.Collect, ""},
		"status behind the spec":     {[]change{completed, edited}, outbox.Wait, dormant},
		"pruned":                     {[]change{pruned}, outbox.Collect, ""},
		"pruned by a restored item":  {[]change{restoredEarlier, pruned}, outbox.Collect, ""},
		"not cached yet":             {[]change{pruned, cached}, outbox.Confirm, ""},
		"cache miss":                 {[]change{deleted, cached}, outbox.Confirm, ""},
		"deleted":                    {[]change{deleted}, outbox.Wait, activated},
		"unrelated item":             {[]change{recreated, pruned}, outbox.Wait, activated},
		"restored item":              {[]change{recreated}, outbox.Wait, dormant},
		"due":                        {[]change{deleted, due}, outbox.Attempt, ""},
		"restored when due":          {[]change{recreated, due}, outbox.Wait, dormant},
		"restored after it was sent": {[]change{recreated, finished(v1alpha1.OutboxSent)}, outbox.Ignore, ""},
		"adopted after it was sent":  {[]change{recreated, adopted, finished(v1alpha1.OutboxSent)}, outbox.Collect, ""},
		"abandoned while dormant":    {[]change{waived, finished(v1alpha1.OutboxSuperseded)}, outbox.Ignore, ""},
		"sent long ago":              {[]change{deleted, finished(v1alpha1.OutboxSent)}, outbox.Collect, ""},
		"dead-lettered long ago":     {[]change{deleted, finished(v1alpha1.OutboxDeadLettered)}, outbox.Wait, string(outbox.CauseRetention)},
		"not a resolve":              {[]change{deleted, due, resolving("")}, outbox.Wait, v1alpha1.ReasonNotRequested},
		"another incident":           {[]change{deleted, due, resolving("work-item:u1:other")}, outbox.Wait, v1alpha1.ReasonNotRequested},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newDeletionFacts()
			for _, apply := range c.changes {
				apply(&f)
			}
			if d := outbox.Decide(f); d.Action != c.action || string(d.Cause) != c.reason {
				t.Errorf("the decision is %+v, want action %d with reason %q", d, c.action, c.reason)
			}
		})
	}
}

func TestDeletionResolveIsBacklogFromItsActivation(t *testing.T) {
	t.Parallel()
	f := newDeletionFacts()
	f.Outbox.Status, _ = outbox.RecordWait(f, outbox.Decide(f))
	if !outbox.IsDormant(f.Outbox) {
		t.Errorf("the outbox is not dormant: %+v", f.Outbox.Status)
	}
	f.Item, f.Now = nil, f.Now.Add(time.Hour)
	f.Outbox.Status, _ = outbox.RecordWait(f, outbox.Decide(f))
	if outbox.IsDormant(f.Outbox) || !outbox.PendingSince(f.Outbox).Equal(f.Now) || f.Outbox.Status.Receipt != "digest" {
		t.Errorf("after the deletion, the status is %+v", f.Outbox.Status)
	}
}
