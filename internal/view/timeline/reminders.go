// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline

import (
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// addAcknowledgement adds the item's acknowledgement. It ignores one that was copied from another item.
func (t *builder) addAcknowledgement() {
	ack := t.Item.Spec.Acknowledgement
	if ack == nil || ack.Time == nil {
		return
	}
	if ack.UID != "" && !intent.HasUID(t.Item, ack.UID) {
		return
	}
	var until, ended string
	if t.Item.Status.EndedAcknowledgementDigest != "" {
		ended = "ended when the item was reassigned"
	}
	if end := t.findAcknowledgedEnd(); end != nil {
		until = "until " + formatTime(end.Time)
	}
	t.addFact(Fact{
		Time: *ack.Time, What: FactType(v1alpha1.ConditionAcknowledged), Source: t.itemSource("spec.acknowledgement"), By: ack.By,
		Detail: joinDetails(ack.Note, until, ended), actionNumber: t.numberInSpec(v1alpha1.ActionAcknowledged),
	})
}

// addRemindersAndRepeats adds one fact per reminder and repeat, regardless of the number of providers.
func (t *builder) addRemindersAndRepeats() {
	seen := map[string]bool{}
	add := func(in v1alpha1.Intent, at *metav1.Time, source Source) {
		// The label omits the UID, which differs between the keys of a restored item.
		key := strings.TrimPrefix(snapshot.NotificationLabel(in.IdempotencyKey), in.ProviderName)
		keyWithCause := key + string(in.Cause)
		if at == nil || seen[keyWithCause] {
			return
		}
		seen[keyWithCause] = true
		seen[key] = true // The intent's outbox, which is read later, does not record the cause.
		f := Fact{Time: *at, What: FactType(in.Transition), Source: source}
		_, due, isReminder := intent.ParseReminder(&in)
		switch {
		case isReminder:
			f.Detail = lifecycle.FormatLeadTime(t.Item, &in) + " before the due time " + formatTime(due)
		case in.Transition == v1alpha1.TransitionRepeated:
			f.Detail = "occurrence " + strconv.Itoa(int(in.Occurrence)) + ", repeat " + strconv.Itoa(intent.SequenceNumber(&in))
			if cause := snapshot.DescribeCause(in.Cause); cause != "" {
				f.Detail += ", " + cause
			}
		default:
			return
		}
		f.By = t.findStatusWriter("", string(f.What), f.Time)
		t.addFact(f)
	}
	for _, in := range t.Item.Status.Notifications {
		add(in, in.TransitionTime, t.itemSource("status.notifications"))
	}
	for i := range t.Outboxes {
		ob := &t.Outboxes[i]
		if at, ok := outbox.TransitionTime(ob); ok && ob.Spec.WorkItemRef.UID == t.Item.UID {
			in := v1alpha1.Intent{
				IdempotencyKey: ob.Spec.IdempotencyKey, ProviderName: ob.Spec.ProviderName,
				Transition: ob.Spec.Transition, Occurrence: ob.Spec.Occurrence,
			}
			add(in, new(toFactTime(at)), outboxSource(ob, "spec.transitionTime"))
		}
	}
}
