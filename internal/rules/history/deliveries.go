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
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// recordedResults omits Superseded, because such a notification was not needed.
var recordedResults = []v1alpha1.NotificationPhase{
	v1alpha1.NotificationSent, v1alpha1.NotificationDeadLettered, v1alpha1.NotificationHeld,
}

// maxRecipientBytes is the limit of the schema.
const maxRecipientBytes = 320

// hasNewResult reports whether an outbox has a result that the history must record. The outbox may be nil. Follow-ups are
// never recorded.
//
// A result is new while the intent's phase differs from it. The status write that records the result also updates the
// intent's phase, so each result is recorded once.
func hasNewResult(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) bool {
	if ob == nil || intent.IsFollowUp(in.Transition) {
		return false
	}
	result := v1alpha1.NotificationPhase(ob.Status.Phase)
	return result != in.Phase && slices.Contains(recordedResults, result)
}

// FindOutbox returns the outbox for which AddDeliveries has just added a record, or nil. It needs the same next history and outboxes.
func FindOutbox(
	next *v1alpha1.History, item *v1alpha1.WorkItem, outboxes map[string]*v1alpha1.NotificationOutbox, record *v1alpha1.DeliveryRecord,
) *v1alpha1.NotificationOutbox {
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		ob := outboxes[in.OutboxName]
		if !hasNewResult(in, ob) || in.ProviderName != record.ProviderName {
			continue
		}
		if in.Transition != record.Transition || in.EscalationLevel != record.EscalationLevel {
			continue
		}
		if ob.Status.FinishedTime.Equal(record.Time) && findDueTime(item, next.Deadlines, in).Equal(record.DueTime) {
			return ob
		}
	}
	return nil
}

// LastDelivery returns the latest result for the provider of an intent, or nil. It skips results for an earlier deadline: the replay
// of last year's notification does not tell anyone about this year's.
func LastDelivery(item *v1alpha1.WorkItem, in *v1alpha1.Intent) *v1alpha1.DeliveryRecord {
	if item.Status.History == nil {
		return nil
	}
	notifiedDue := findDueTime(item, item.Status.History.Deadlines, in)
	for _, record := range slices.Backward(item.Status.History.Deliveries) {
		isEarlierDeadline := record.DueTime.Before(notifiedDue) && record.DueTime.Before(deadline.CurrentDueTime(item))
		if record.ProviderName == in.ProviderName && !isEarlierDeadline {
			return &record
		}
	}
	return nil
}

// newDeliveryRecord returns the record of an outbox's result, without its due time and recipient.
func newDeliveryRecord(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox, now time.Time) v1alpha1.DeliveryRecord {
	record := v1alpha1.DeliveryRecord{
		Transition: in.Transition, EscalationLevel: in.EscalationLevel, ProviderName: in.ProviderName,
		Result: v1alpha1.NotificationPhase(ob.Status.Phase), Time: cmp.Or(ob.Status.FinishedTime, apiutil.Timestamp(now)),
	}
	if reason := apiutil.DeliveredCondition(&ob.Status).Reason; reason != v1alpha1.ReasonSent {
		record.Reason = reason // The reason Sent would only repeat the result.
	} else {
		record.Reason = rerouteReason(ob)
	}
	return record
}

// rerouteReason returns why a notification was sent to a fallback, or "" if it was not.
func rerouteReason(ob *v1alpha1.NotificationOutbox) string {
	missed, wasRerouted := outbox.MissedRoute(ob)
	switch {
	case !wasRerouted:
		return ""
	case missed.NamespaceRecipient != "":
		return v1alpha1.ReasonNamespaceNotReached
	}
	return outcome.ReasonRecipientRefused
}

// addRecipients returns the record of an outbox with its recipient filled in. A partial delivery gives two records: one for
// the recipients that were accepted, and one for the others.
func addRecipients(record v1alpha1.DeliveryRecord, ob *v1alpha1.NotificationOutbox, routing apiutil.Routing) []v1alpha1.DeliveryRecord {
	var accepted, others []string
	for _, recipient := range ob.Status.Recipients {
		if recipient.State == v1alpha1.RecipientAccepted {
			accepted = append(accepted, recipient.Address)
		} else {
			others = append(others, recipient.Address)
		}
	}
	if len(accepted) > 0 && len(others) > 0 {
		// record keeps the outbox's result and reason, which describe the failure for the others.
		sent := record
		sent.Result = v1alpha1.NotificationSent
		sent.Reason = ""
		sent.Recipient = joinRecipients(accepted)
		record.Recipient = joinRecipients(others)
		return []v1alpha1.DeliveryRecord{sent, record}
	}
	record.Recipient = findRecipient(ob, routing)
	return []v1alpha1.DeliveryRecord{record}
}

// findRecipient returns the recipient of an outbox's last attempt, or "" if it is unknown.
func findRecipient(ob *v1alpha1.NotificationOutbox, routing apiutil.Routing) v1alpha1.Recipient {
	if attempt := ob.Status.LastAttempt; attempt != nil && apiutil.RouteOf(attempt).Target() != "" {
		return cmp.Or(attempt.Recipient, attempt.NamespaceRecipient) // A mention says more than its channel.
	}
	// The attempt names no recipient if it went to the provider's default recipients. Those are read from the provider's
	// current spec.
	if apiutil.IsCrossNamespace(ob.Namespace, ob.Spec.ProviderName) {
		// The provider is in another namespace, and its spec must not be disclosed to the item's users.
		return ""
	}
	return joinRecipients(routing.Defaults)
}

// joinRecipients returns a comma-separated list that fits into a record.
func joinRecipients(recipients []string) v1alpha1.Recipient {
	if slices.Contains(recipients, "") {
		return "" // An outbox leaves the addresses of a shared provider empty.
	}
	return v1alpha1.Recipient(apiutil.ShortenBytes(strings.Join(recipients, ", "), maxRecipientBytes))
}

// appendDelivery appends a record. If the record is a repeat that equals an earlier one except for its time and count, the
// earlier record is removed and the new record continues its count. Frequent repeats would otherwise push all other
// records out of the history.
func appendDelivery(records []v1alpha1.DeliveryRecord, added v1alpha1.DeliveryRecord) []v1alpha1.DeliveryRecord {
	index := slices.IndexFunc(records, func(earlier v1alpha1.DeliveryRecord) bool { return isSameRepeat(earlier, added) })
	if index >= 0 {
		earlierCount := max(records[index].Count, 1) // The record of a single delivery has Count 0.
		added.Count = addCapped(earlierCount, 1)
		records = slices.Delete(records, index, index+1)
	}
	return append(records, added)
}

// isSameRepeat reports whether two records are repeats that differ only in their time and count.
func isSameRepeat(a, b v1alpha1.DeliveryRecord) bool {
	if a.Transition != v1alpha1.TransitionRepeated {
		return false
	}
	// a is a copy. Giving it b's time and count excludes those fields from the comparison.
	a.Time = b.Time
	a.Count = b.Count
	return equality.Semantic.DeepEqual(a, b)
}

// findDueTime returns the due time that an item had when an intent was committed. The item may have been rescheduled
// while the notification was pending.
func findDueTime(item *v1alpha1.WorkItem, deadlines *v1alpha1.Deadlines, in *v1alpha1.Intent) *metav1.Time {
	if _, due, isReminder := intent.ParseReminder(in); isReminder {
		return apiutil.Timestamp(due)
	}
	stored := item.Status.History
	if stored == nil {
		return deadline.CurrentDueTime(item)
	}
	if deadlines != nil {
		for _, former := range deadlines.FormerDueTimes {
			if in.TransitionTime.Before(former.Until) {
				return former.DueTime // The item has moved since the intent was committed.
			}
		}
	}
	return stored.Observed.DueTime // The spec may have got another due time within the intent's second.
}
