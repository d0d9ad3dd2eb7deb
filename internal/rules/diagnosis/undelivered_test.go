// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package diagnosis_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// now is the time of the diagnosis, five minutes after the transition.
var now = noon.Add(5 * time.Minute)

// overdueItem returns an item that became overdue at noon and has one notification in this phase.
func overdueItem(phase v1alpha1.NotificationPhase) *v1alpha1.WorkItem {
	obj := item().Due(noon).Phase(v1alpha1.PhaseOverdue).Occurrence(1).OverdueTime(noon).Obj()
	obj.Status.Notifications = []v1alpha1.Intent{intentOf(obj, v1alpha1.TransitionOverdue, "hook", phase)}
	return obj
}

// wait returns one notification for the provider hook that has waited since noon.
func wait(obstacle diagnosis.Obstacle) []diagnosis.Wait {
	return []diagnosis.Wait{{Provider: "hook", Obstacle: obstacle, Since: noon}}
}

func TestDiagnose(t *testing.T) {
	t.Parallel()
	open := overdueItem(v1alpha1.NotificationPending)
	outbox := func() *wrappers.Outbox { return outboxOf(open, open.Status.Notifications[0]) }
	hook := func() *wrappers.Provider { return wrappers.MakeProvider("hook", "ops") }
	stalled := overdueItem(v1alpha1.NotificationRecorded)
	stalled.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionStalled, Status: metav1.ConditionTrue}}
	acknowledged := overdueItem(v1alpha1.NotificationDeadLettered)
	acknowledged.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAcknowledged, Status: metav1.ConditionTrue}}
	repeated := overdueItem(v1alpha1.NotificationDeadLettered)
	repeated.Status.Notifications = append(repeated.Status.Notifications, intentOf(repeated, v1alpha1.TransitionRepeated, "hook", v1alpha1.NotificationSent))
	two := overdueItem(v1alpha1.NotificationPending)
	two.Status.Notifications = append(two.Status.Notifications, intentOf(two, v1alpha1.TransitionOverdue, "pager", v1alpha1.NotificationHeld))
	completed := overdueItem(v1alpha1.NotificationPending)
	completed.Spec.State = v1alpha1.StateCompleted
	late := item().Due(noon.Add(-time.Hour)).Phase(v1alpha1.PhaseOpen).Obj()
	late.CreationTimestamp = metav1.Time{Time: noon}
	quietUntil := func(to string) *v1alpha1.NotificationProvider {
		p := hook().Obj()
		wrappers.Quiet("11:00", to)(p)
		return p
	}

	unshared := overdueItem(v1alpha1.NotificationRecorded)
	unshared.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonProviderNotFound}}

	for name, c := range map[string]struct {
		item     *v1alpha1.WorkItem
		outbox   *wrappers.Outbox
		provider *v1alpha1.NotificationProvider
		want     diagnosis.Report
	}{
		"not due":                        {item: item().Due(now.Add(time.Second)).Phase(v1alpha1.PhaseOpen).Obj()},
		"due, not reconciled yet":        {item: late, want: diagnosis.Report{Undelivered: diagnosis.ObstacleNotRecorded, Waits: wait(diagnosis.ObstacleNotRecorded)}},
		"due, without providers":         {item: wrappers.MakeWorkItem("a", "ops").Due(noon).Phase(v1alpha1.PhaseOpen).Obj()},
		"completed":                      {item: completed, outbox: outbox(), provider: hook().Obj()},
		"sent":                           {item: overdueItem(v1alpha1.NotificationSent)},
		"sent, but not reported yet":     {item: open, outbox: outbox().Phase(v1alpha1.OutboxSent), provider: hook().Obj()},
		"dead-lettered":                  {item: overdueItem(v1alpha1.NotificationDeadLettered), want: diagnosis.Report{Undelivered: diagnosis.ObstacleDeadLettered}},
		"dead-lettered, acknowledged":    {item: acknowledged},
		"dead-lettered, notified since":  {item: repeated},
		"the worst obstacle is reported": {item: two, provider: hook().Obj(), want: diagnosis.Report{Undelivered: diagnosis.ObstacleHeld, Waits: wait(diagnosis.ObstaclePending)}},
		"no provider":                    {item: open, want: diagnosis.Report{Undelivered: diagnosis.ObstacleProviderNotFound, Waits: wait(diagnosis.ObstacleProviderNotFound)}},
		"the provider is not shared":     {item: unshared, provider: hook().Obj(), want: diagnosis.Report{Undelivered: diagnosis.ObstacleProviderNotFound, Waits: wait(diagnosis.ObstacleProviderNotFound)}},
		"outbox creation is denied":      {item: stalled, provider: hook().Obj(), want: diagnosis.Report{Undelivered: diagnosis.ObstacleRefused, Waits: wait(diagnosis.ObstacleRefused)}},
		"no outbox yet":                  {item: open, provider: hook().Obj(), want: diagnosis.Report{Undelivered: diagnosis.ObstaclePending, Waits: wait(diagnosis.ObstaclePending)}},
		"no attempt yet":                 {item: open, outbox: outbox(), provider: hook().Obj(), want: diagnosis.Report{Undelivered: diagnosis.ObstaclePending, Waits: wait(diagnosis.ObstaclePending)}},
		"attempts fail": {
			item: open, outbox: outbox().Attempts(2, noon), provider: hook().Obj(),
			want: diagnosis.Report{Undelivered: diagnosis.ObstacleAttemptFailed, Waits: wait(diagnosis.ObstacleAttemptFailed)},
		},
		"the claim is denied": {
			item: open, outbox: outbox().Delivered(metav1.ConditionFalse, v1alpha1.ReasonClaimRefused), provider: hook().Obj(),
			want: diagnosis.Report{Undelivered: diagnosis.ObstacleRefused, Waits: wait(diagnosis.ObstacleRefused)},
		},
		"the provider is not ready": {
			item: open, outbox: outbox(), provider: hook().Ready(metav1.ConditionFalse, v1alpha1.ReasonSecretNotFound, "").Obj(),
			want: diagnosis.Report{Undelivered: diagnosis.ObstacleProviderNotReady, Waits: wait(diagnosis.ObstacleProviderNotReady)},
		},
		"the provider is suspended": {
			item: open, outbox: outbox().Attempts(2, noon), provider: hook().Suspend().Obj(),
			want: diagnosis.Report{Undelivered: diagnosis.ObstacleProviderSuspended, Waits: wait(diagnosis.ObstacleProviderSuspended)},
		},
		"during quiet hours": {
			item: open, outbox: outbox().Delivered(metav1.ConditionFalse, v1alpha1.ReasonQuietHours), provider: quietUntil("12:06"),
			want: diagnosis.Report{Undelivered: diagnosis.ObstacleQuietHours, Waits: wait(diagnosis.ObstacleQuietHours)},
		},
		"after quiet hours, not attempted yet": {
			item: open, outbox: outbox().Delivered(metav1.ConditionFalse, v1alpha1.ReasonQuietHours), provider: quietUntil("12:05"),
			want: diagnosis.Report{Undelivered: diagnosis.ObstaclePending, Waits: wait(diagnosis.ObstaclePending)},
		},
		"after quiet hours, not retried yet": {
			item: open, outbox: outbox().Attempts(2, noon).Delivered(metav1.ConditionFalse, v1alpha1.ReasonQuietHours), provider: quietUntil("12:05"),
			want: diagnosis.Report{Undelivered: diagnosis.ObstacleAttemptFailed, Waits: wait(diagnosis.ObstacleAttemptFailed)},
		},
		"quiet hours were removed": {
			item: open, outbox: outbox().Delivered(metav1.ConditionFalse, v1alpha1.ReasonQuietHours), provider: hook().Obj(),
			want: diagnosis.Report{Undelivered: diagnosis.ObstaclePending, Waits: wait(diagnosis.ObstaclePending)},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			lookup := diagnosis.Lookup{
				Outbox: func(name string) *v1alpha1.NotificationOutbox {
					if c.outbox == nil || name != c.outbox.Obj().Name {
						return nil
					}
					return c.outbox.Obj()
				},
				Provider: func(string) *v1alpha1.NotificationProvider { return c.provider },
			}
			if diff := cmp.Diff(c.want, diagnosis.Diagnose(c.item, lookup, now)); diff != "" {
				t.Errorf("-want +got:\n%s", diff)
			}
		})
	}
}

func TestReplayedNotificationWaitsSinceItsReplay(t *testing.T) {
	t.Parallel()
	obj := overdueItem(v1alpha1.NotificationPending)
	replayed := outboxOf(obj, obj.Status.Notifications[0]).Obj()
	at := now.Add(-time.Minute)
	replayed.Status.Decision = &v1alpha1.Decision{Action: v1alpha1.DecisionReplay, Time: &metav1.Time{Time: at}}
	got := diagnosis.Diagnose(obj, diagnosis.Lookup{
		Outbox:   func(string) *v1alpha1.NotificationOutbox { return replayed },
		Provider: func(string) *v1alpha1.NotificationProvider { return wrappers.MakeProvider("hook", "ops").Obj() },
	}, now)
	if len(got.Waits) != 1 || !got.Waits[0].Since.Equal(at) {
		t.Errorf("got waits %+v, want one since %s", got.Waits, at)
	}
}

func item() *wrappers.WorkItem { return wrappers.MakeWorkItem("renew", "ops").Notify("hook") }

func intentOf(obj *v1alpha1.WorkItem, transition v1alpha1.Transition, provider string, phase v1alpha1.NotificationPhase) v1alpha1.Intent {
	in := intent.New(intent.Identity{WorkItemName: obj.Name, WorkItemUID: obj.UID, Transition: transition, Occurrence: 1, Provider: provider}, noon)
	in.Phase = phase
	return in
}

func outboxOf(obj *v1alpha1.WorkItem, in v1alpha1.Intent) *wrappers.Outbox {
	return wrappers.OutboxFrom(wrappers.Desired(obj, &in, wrappers.MakeProvider(in.ProviderName, obj.Namespace).Obj()))
}
