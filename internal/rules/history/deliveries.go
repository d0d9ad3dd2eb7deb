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
var recordedResults = []v1alpha1.NotificationPhase{
	v1alpha1.NotificationSent, v1alpha1.NotificationDeadLettered, v1alpha1.NotificationHeld,
}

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

// addRecipients returns a record with the recipient of an outbox's last attempt. The outbox does not name default
// recipients, so they come from the provider's current spec. A partial delivery has two records.
func addRecipients(record v1alpha1.DeliveryRecord, ob *v1alpha1.NotificationOutbox, routing apiutil.Routing) []v1alpha1.DeliveryRecord {
	var accepted, others []string
	for _, r := range ob.Status.Recipients {
		if r.State == v1alpha1.RecipientAccepted {
			accepted = append(accepted, r.Address)
		} else {
			others = append(others, r.Address)
		}
	}
	if len(accepted) > 0 && len(others) > 0 {
		sent := record
		sent.Result = v1alpha1.NotificationSent
		sent.Reason = ""
		sent.Recipient = joinRecipients(accepted)
		record.Recipient = joinRecipients(others)
		return []v1alpha1.DeliveryRecord{sent, record}
	}
	switch attempt := ob.Status.LastAttempt; {
	case attempt != nil && attempt.Recipient != "":
		record.Recipient = attempt.Recipient
	case !apiutil.IsCrossNamespace(ob.Namespace, ob.Spec.ProviderName): // A provider's spec is not disclosed to other namespaces.
		record.Recipient = joinRecipients(routing.Defaults)
	}
	return []v1alpha1.DeliveryRecord{record}
}

// joinRecipients returns "" for the addresses of a shared provider, which an outbox leaves empty.
func joinRecipients(names []string) v1alpha1.Recipient {
	if slices.Contains(names, "") {
		return ""
	}
	return v1alpha1.Recipient(apiutil.ShortenBytes(strings.Join(names, ", "), maxRecipientBytes))
}

// appendDelivery combines a repeat with an earlier one that differs only in its time, so that frequent repeats do not
// displace other records.
func appendDelivery(records []v1alpha1.DeliveryRecord, added v1alpha1.DeliveryRecord) []v1alpha1.DeliveryRecord {
	earlier := slices.IndexFunc(records, func(r v1alpha1.DeliveryRecord) bool {
		// r is a copy. Its time and count must not affect the comparison.
		r.Time = added.Time
		r.Count = 0
		return r.Transition == v1alpha1.TransitionRepeated && equality.Semantic.DeepEqual(r, added)
	})
	if earlier >= 0 {
		earlierCount := max(records[earlier].Count, 1) // A single delivery has no count.
		added.Count = addCapped(earlierCount, 1)
		records = slices.Delete(records, earlier, earlier+1)
	}
	return append(records, added)
}

// findDeadline returns the due time that an item had when it committed an intent.
func findDeadline(item *v1alpha1.WorkItem, in *v1alpha1.Intent) *metav1.Time {
	if _, due, isReminder := intent.ParseReminder(in); isReminder {
		return apiutil.Timestamp(due)
	}
	stored := item.Status.History
	if stored == nil {
		return item.CurrentDueTime()
	}
	// The first move after the intent was committed records the due time that it replaced.
	for _, a := range stored.Actions {
		if a.Type == v1alpha1.ActionRescheduled && in.TransitionTime.Before(a.RecordedTime) {
			return a.DueTime
		}
	}
	return stored.Observed.DueTime
}
