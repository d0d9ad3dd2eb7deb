// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package clitest

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// MakeOverdueItem returns a builder for an item in its second overdue occurrence.
func MakeOverdueItem(name string) *wrappers.WorkItem {
	return wrappers.MakeWorkItem(name, "ops").UID("uid-1").Due(Now.Add(-time.Hour)).Phase(v1alpha1.PhaseOverdue).Occurrence(2)
}

// MakeAcknowledgedItem returns an overdue item named x with an acknowledgement, which change may modify.
func MakeAcknowledgedItem(by string, change func(*v1alpha1.Acknowledgement)) *v1alpha1.WorkItem {
	item := MakeOverdueItem("x").Obj()
	item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{
		By: by, Time: MetaTime(Now.Add(-5 * time.Minute)), UID: item.UID, Occurrence: 2, Phase: v1alpha1.PhaseOverdue, Note: "waiting",
	}
	change(item.Spec.Acknowledgement)
	return item
}

// NewOverdueStage returns a stage whose item has just become overdue.
func NewOverdueStage(provider *wrappers.Provider) *stage.Stage {
	item := wrappers.MakeWorkItem("renew", "ops").UID("5d0c").Due(Now).Notify("hook").Obj()
	return stage.New(Now.Add(-time.Hour), item, provider.Obj()).Reconcile().AdvanceTime(time.Hour).Reconcile()
}

// SampleItems returns items in several phases and with different due times. One is in another namespace.
func SampleItems() []client.Object {
	item := func(name string, phase v1alpha1.WorkItemPhase, due time.Duration) client.Object {
		item := wrappers.MakeWorkItem(name, "ops").Due(Now.Add(due)).Obj()
		item.Status.Phase = phase
		return item
	}
	return []client.Object{
		item("a-done", v1alpha1.PhaseCompleted, -48*time.Hour),
		item("b-later", v1alpha1.PhaseOpen, 3*time.Hour),
		item("c-late", v1alpha1.PhaseOverdue, -time.Hour),
		item("d-very-late", v1alpha1.PhaseOverdue, -2*time.Hour),
		item("e-soon", v1alpha1.PhaseOpen, time.Minute),
		wrappers.MakeWorkItem("f-elsewhere", "team-a").Obj(),
	}
}

// MetaTime converts t to the API time type.
func MetaTime(t time.Time) *metav1.Time { return &metav1.Time{Time: t} }

// MakeOutbox returns an outbox of item that was created the given number of minutes ago.
func MakeOutbox(name string, item *v1alpha1.WorkItem, phase v1alpha1.OutboxPhase, reason string, minutes int) *v1alpha1.NotificationOutbox {
	ob := wrappers.MakeOutbox(name, item.Namespace).Spec(v1alpha1.NotificationOutboxSpec{
		WorkItemRef: v1alpha1.WorkItemReference{Name: item.Name, UID: item.UID}, ProviderName: "hook",
		Payload: v1alpha1.Payload{Format: v1alpha1.ProviderWebhook},
	}).Phase(phase).Obj()
	if reason != "" {
		status := metav1.ConditionFalse
		if phase == v1alpha1.OutboxSent {
			status = metav1.ConditionTrue
		}
		ob.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDelivered, Status: status, Reason: reason, Message: "test message"}}
	}
	ob.Labels = map[string]string{v1alpha1.LabelWorkItemUID: string(item.UID)}
	ob.CreationTimestamp = metav1.Time{Time: Now.Add(-time.Duration(minutes) * time.Minute)}
	return ob
}

// SampleOutboxes returns two items and their outboxes, which cover every phase.
func SampleOutboxes() []client.Object {
	one, other := wrappers.MakeWorkItem("one", "ops").Obj(), wrappers.MakeWorkItem("other", "ops").Obj()
	return []client.Object{
		one, other,
		MakeOutbox("a-sent", one, v1alpha1.OutboxSent, v1alpha1.ReasonSent, 9),
		MakeOutbox("b-new", one, "", "", 1),
		MakeOutbox("c-dead", other, v1alpha1.OutboxDeadLettered, "Refused", 5),
		MakeOutbox("d-dead-longer", one, v1alpha1.OutboxDeadLettered, "Refused", 6),
		MakeOutbox("e-held", other, v1alpha1.OutboxHeld, v1alpha1.ReasonAmbiguousOutcome, 2),
		MakeOutbox("f-over", other, v1alpha1.OutboxSuperseded, v1alpha1.ReasonAbandoned, 2),
	}
}

// UnsentDigest returns a digest named weekly that was due before all of SampleItems.
func UnsentDigest() *v1alpha1.WorkItem {
	item := wrappers.MakeWorkItem("weekly", "ops").Due(Now.Add(-24 * time.Hour)).Phase(v1alpha1.PhaseOverdue).Occurrence(1).Obj()
	wrappers.Digest(item)
	return item
}
