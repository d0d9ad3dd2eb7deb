// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline

import (
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// addAcknowledgement adds the item's acknowledgement. It ignores one that was copied from another item.
func (t *builder) addAcknowledgement() {
	ack := t.Item.Spec.Acknowledgement
	if ack == nil || ack.Time == nil || (ack.UID != "" && !intent.HasUID(t.Item, ack.UID)) {
		return
	}
	until, ended := "", ""
	if t.Item.Status.EndedAcknowledgementDigest != "" {
		ended = "ended when the item was reassigned"
	}
	if ack.Until != nil {
		until = "until " + formatTime(ack.Until.Time)
	}
	t.addFact(Fact{
		Time: *ack.Time, What: FactType(v1alpha1.ConditionAcknowledged), Source: t.itemSource("spec.acknowledgement"), By: ack.By,
		Detail: joinDetails(ack.Note, until, ended),
	})
}

// addRemindersAndRepeats adds one fact per reminder and repeat, regardless of the number of providers.
func (t *builder) addRemindersAndRepeats() {
	seen := map[string]bool{}
	add := func(in v1alpha1.Intent, at *metav1.Time, source Source) {
		// The label omits the UID, which differs between the keys of a restored item. An outbox does not record the cause.
		key := strings.TrimPrefix(snapshot.NotificationLabel(in.IdempotencyKey), in.ProviderName)
		if at == nil || seen[key+string(in.Cause)] {
			return
		}
		seen[key], seen[key+string(in.Cause)] = true, true
		f := Fact{Time: *at, What: FactType(in.Transition), Source: source}
		switch before, due, reminder := intent.ParseReminder(&in); {
		case reminder:
			f.Detail = datetime.FormatPeriod(before) + " before the due time " + formatTime(due)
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
			m := toFactTime(at)
			in := v1alpha1.Intent{
				IdempotencyKey: ob.Spec.IdempotencyKey, ProviderName: ob.Spec.ProviderName, Transition: ob.Spec.Transition, Occurrence: ob.Spec.Occurrence,
			}
			add(in, &m, outboxSource(ob, "spec.transitionTime"))
		}
	}
}
