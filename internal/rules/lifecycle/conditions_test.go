// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func summarizeConditions(st v1alpha1.WorkItemStatus) map[string]string {
	out := map[string]string{}
	for _, c := range st.Conditions {
		out[c.Type] = string(c.Status) + " " + c.Reason
	}
	return out
}

func TestConditions(t *testing.T) {
	t.Parallel()
	ready := "True Reconciled"
	overdueItem := func(phases ...v1alpha1.NotificationPhase) *v1alpha1.WorkItem {
		obj := item().Due(noon.Add(-time.Hour)).Phase(v1alpha1.PhaseOverdue).Occurrence(2).OverdueTime(noon.Add(-time.Hour)).Obj()
		for i, phase := range phases {
			obj.Status.Notifications = append(obj.Status.Notifications, intentOf(obj, v1alpha1.TransitionOverdue, 0, 2, "p"+string(rune('0'+i)), phase))
		}
		return obj
	}
	nameOf := func(obj *v1alpha1.WorkItem, i int) string { return obj.Status.Notifications[i].OutboxName }
	open := overdueItem(v1alpha1.NotificationRecorded, v1alpha1.NotificationRecorded)
	former := overdueItem(v1alpha1.NotificationSent)
	former.Status.Notifications = append(former.Status.Notifications, intentOf(former, v1alpha1.TransitionOverdue, 0, 1, "p0", v1alpha1.NotificationDeadLettered))

	cases := map[string]struct {
		item  *v1alpha1.WorkItem
		facts lifecycle.Facts
		want  map[string]string
	}{
		"no due time and no providers": {
			item: wrappers.MakeWorkItem("a", "ops").Obj(),
			want: map[string]string{"Ready": ready, "Overdue": "False NoDueTime", "Notified": "Unknown NobodyToNotify"},
		},
		"not due, with a provider": {
			item: item().Due(noon.Add(time.Hour)).Obj(),
			want: map[string]string{"Ready": ready, "Overdue": "False NotDue", "Notified": "False Pending"},
		},
		"not due, with only an escalation provider": {
			item: wrappers.MakeWorkItem("a", "ops").Due(noon.Add(time.Hour)).Escalate(time.Hour, "pager").Obj(),
			want: map[string]string{"Ready": ready, "Overdue": "False NotDue", "Notified": "False Pending"},
		},
		"overdue, and one of two is pending": {
			item: overdueItem(v1alpha1.NotificationSent, v1alpha1.NotificationPending),
			want: map[string]string{"Ready": ready, "Overdue": "True DuePassed", "Notified": "False Pending"},
		},
		"overdue, and all are Sent": {
			item: overdueItem(v1alpha1.NotificationSent, v1alpha1.NotificationSent),
			want: map[string]string{"Ready": ready, "Overdue": "True DuePassed", "Notified": "True AllSent"},
		},
		"overdue, and one is dead-lettered": {
			item: overdueItem(v1alpha1.NotificationSent, v1alpha1.NotificationDeadLettered),
			want: map[string]string{"Ready": ready, "Overdue": "True DuePassed", "Notified": "False NotAllSent"},
		},
		"overdue, and one is held": {
			item: overdueItem(v1alpha1.NotificationHeld),
			want: map[string]string{"Ready": ready, "Overdue": "True DuePassed", "Notified": "False NotAllSent"},
		},
		"only the current occurrence counts": {
			item: former,
			want: map[string]string{"Ready": ready, "Overdue": "True DuePassed", "Notified": "True AllSent"},
		},
		"completed before any notification": {
			item: item().State(v1alpha1.StateCompleted).Obj(),
			want: map[string]string{"Ready": ready, "Overdue": "False Completed", "Finished": "True Completed", "Notified": "Unknown NobodyToNotify"},
		},
		"cancelled": {
			item: item().State(v1alpha1.StateCancelled).Obj(),
			want: map[string]string{"Ready": ready, "Overdue": "False Cancelled", "Finished": "True Cancelled", "Notified": "Unknown NobodyToNotify"},
		},
		"a missing provider sets Reconciling": {
			item: open, facts: lifecycle.Facts{MissingProviders: map[string]bool{"p1": true}},
			want: map[string]string{"Ready": "False ProviderNotFound", "Reconciling": "True ProviderNotFound", "Overdue": "True DuePassed", "Notified": "False Pending"},
		},
		"a missing provider is ignored once the outbox exists": {
			item: open, facts: lifecycle.Facts{MissingProviders: map[string]bool{"p1": true}, Outboxes: map[string]*v1alpha1.NotificationOutbox{nameOf(open, 1): outboxOf(open, open.Status.Notifications[1]).Obj()}},
			want: map[string]string{"Ready": ready, "Overdue": "True DuePassed", "Notified": "False Pending"},
		},
		"a missing provider is ignored once the notification is finished": {
			item: overdueItem(v1alpha1.NotificationSent), facts: lifecycle.Facts{MissingProviders: map[string]bool{"p0": true}},
			want: map[string]string{"Ready": ready, "Overdue": "True DuePassed", "Notified": "True AllSent"},
		},
		"a name conflict stalls the item": {
			item: open, facts: lifecycle.Facts{NameConflicts: map[string]bool{nameOf(open, 0): true}},
			want: map[string]string{
				"Ready": "False OutboxNameTaken", "Stalled": "True OutboxNameTaken", "Degraded": "True OutboxNameTaken",
				"Overdue": "True DuePassed", "Notified": "False Pending",
			},
		},
		"a rejected create stalls the item": {
			item: open, facts: lifecycle.Facts{CreateErrors: map[string]string{nameOf(open, 0): "exceeded quota"}},
			want: map[string]string{
				"Ready": "False OutboxRefused", "Stalled": "True OutboxRefused", "Degraded": "True OutboxRefused",
				"Overdue": "True DuePassed", "Notified": "False Pending",
			},
		},
		"Stalled takes precedence over Reconciling": {
			item: open, facts: lifecycle.Facts{CreateErrors: map[string]string{nameOf(open, 0): "exceeded quota"}, MissingProviders: map[string]bool{"p1": true}},
			want: map[string]string{
				"Ready": "False OutboxRefused", "Stalled": "True OutboxRefused", "Degraded": "True OutboxRefused",
				"Overdue": "True DuePassed", "Notified": "False Pending",
			},
		},
		"a missing provider is reported in the same write as the transition": {
			item: item().Due(noon).Obj(), facts: lifecycle.Facts{MissingProviders: map[string]bool{"hook": true}},
			want: map[string]string{"Ready": "False ProviderNotFound", "Reconciling": "True ProviderNotFound", "Overdue": "True DuePassed", "Notified": "False Pending"},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			obj := tc.item.DeepCopy()
			obj.Generation = 7
			// Conditions from an earlier reconcile must not survive.
			for _, kind := range []string{"Reconciling", "Stalled"} {
				meta.SetStatusCondition(&obj.Status.Conditions, metav1.Condition{Type: kind, Status: metav1.ConditionTrue, Reason: "Old"})
			}
			st := reconciled(t, obj, tc.facts).Status
			if diff := cmp.Diff(tc.want, summarizeConditions(st)); diff != "" {
				t.Errorf("conditions (-want +got):\n%s", diff)
			}
			for _, c := range st.Conditions {
				if c.ObservedGeneration != 7 || c.Message == "" || c.LastTransitionTime.IsZero() {
					t.Errorf("condition %s is incomplete: %+v", c.Type, c)
				}
			}
			if meta.IsStatusConditionTrue(st.Conditions, "Stalled") && meta.IsStatusConditionTrue(st.Conditions, "Reconciling") {
				t.Error("both Stalled and Reconciling")
			}
		})
	}
}

func TestConditionMessageIsBounded(t *testing.T) {
	t.Parallel()
	base := reconciled(t, item().Due(noon).Obj(), lifecycle.Facts{})
	name := base.Status.Notifications[0].OutboxName
	for _, message := range []string{strings.Repeat("€", 40_000), strings.Repeat("a", 40_000)} {
		st := reconciled(t, base, lifecycle.Facts{CreateErrors: map[string]string{name: message}}).Status
		msg := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionReady).Message
		if len(msg) > 1024 || !utf8.ValidString(msg) {
			t.Errorf("message of %d bytes, valid UTF-8: %t", len(msg), utf8.ValidString(msg))
		}
	}
}

func TestTransitionTimeMovesWithTheStatus(t *testing.T) {
	t.Parallel()
	obj := reconciled(t, item().Due(noon.Add(time.Hour)).Obj(), lifecycle.Facts{})
	obj.Generation++
	later := noon.Add(time.Minute)
	plan := lifecycle.NextStatus(lifecycle.Facts{Item: obj, Now: later}, lifecycle.Evaluate(obj, nil, later))
	if !plan.ShouldWrite {
		t.Fatal("a new generation is not observed")
	}
	for _, c := range plan.Status.Conditions {
		if !c.LastTransitionTime.Time.Equal(noon) {
			t.Errorf("lastTransitionTime of %s changed to %s although the status stayed %s", c.Type, c.LastTransitionTime, c.Status)
		}
	}
	if !plan.Status.TransitionTime.Time.Equal(noon) {
		t.Errorf("transitionTime moved to %s without a transition", plan.Status.TransitionTime)
	}
}
