// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// recordedResults omits Superseded, because such a notification was not needed.
var recordedResults = []v1alpha1.NotificationPhase{v1alpha1.NotificationSent, v1alpha1.NotificationDeadLettered, v1alpha1.NotificationHeld}

// maxRecipientBytes is the limit of the schema.
const maxRecipientBytes = 320

// hasNewResult reports whether an outbox has a result that the committed status does not show yet. The write that records
// it also copies it to the intent, so it is recorded once. ob may be nil.
func hasNewResult(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) bool {
	if ob == nil || intent.IsFollowUp(in.Transition) {
		return false
	}
	result := v1alpha1.NotificationPhase(ob.Status.Phase)
	return result != in.Phase && slices.Contains(recordedResults, result)
}

func newDeliveryRecord(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox, now time.Time) v1alpha1.DeliveryRecord {
	record := v1alpha1.DeliveryRecord{
		Transition: in.Transition, EscalationLevel: in.EscalationLevel, ProviderName: in.ProviderName,
		Result: v1alpha1.NotificationPhase(ob.Status.Phase), Time: cmp.Or(ob.Status.FinishedTime, apiutil.Timestamp(now)),
	}
	if reason := apiutil.DeliveredCondition(&ob.Status).Reason; reason != v1alpha1.ReasonSent {
		record.Reason = reason
	}
	return record
}

// findRecipient returns the recipient of an outbox's last attempt. The outbox does not name default recipients, so they
// come from the provider's current spec, without those that the mail server did not accept.
func findRecipient(ob *v1alpha1.NotificationOutbox, routing apiutil.Routing) v1alpha1.Recipient {
	if attempt := ob.Status.LastAttempt; attempt != nil && attempt.Recipient != "" {
		return attempt.Recipient
	}
	if strings.Contains(ob.Spec.ProviderName, "/") {
		return "" // The spec of a shared provider is not disclosed to other namespaces.
	}
	names := slices.DeleteFunc(slices.Clone(routing.Defaults), func(name string) bool {
		return slices.ContainsFunc(ob.Status.Recipients, func(r v1alpha1.RecipientStatus) bool {
			return strings.EqualFold(r.Address, name) && r.State != v1alpha1.RecipientAccepted
		})
	})
	return v1alpha1.Recipient(shorten(strings.Join(names, ", "), maxRecipientBytes))
}

// appendDelivery combines a repeat with an earlier one that differs only in its time, so that frequent repeats do not
// displace other records.
func appendDelivery(records []v1alpha1.DeliveryRecord, added v1alpha1.DeliveryRecord) []v1alpha1.DeliveryRecord {
	earlier := slices.IndexFunc(records, func(r v1alpha1.DeliveryRecord) bool {
		r.Time, r.Count = added.Time, 0
		return r.Transition == v1alpha1.TransitionRepeated && equality.Semantic.DeepEqual(r, added)
	})
	if earlier >= 0 {
		added.Count = addCapped(max(records[earlier].Count, 1), 1)
		records = slices.Delete(records, earlier, earlier+1)
	}
	return append(records, added)
}

// findDeadline returns the spec.dueTime that a notification was about, or nil if its occurrence is no longer the latest.
func findDeadline(h *v1alpha1.History, st *v1alpha1.WorkItemStatus, in *v1alpha1.Intent) *metav1.Time {
	if _, due, isReminder := intent.ParseReminder(in); isReminder {
		return apiutil.Timestamp(due)
	}
	if in.Occurrence != st.Occurrence || st.OverdueTime == nil {
		return nil
	}
	// After a snooze, overdueTime is the end of that snooze.
	for _, a := range slices.Backward(h.Actions) {
		if a.Type != v1alpha1.ActionAcknowledged && a.Until.Equal(st.OverdueTime) {
			return a.DueTime
		}
	}
	return st.OverdueTime
}
