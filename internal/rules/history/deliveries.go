// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// recordedResults omits Superseded, because such a notification was not needed.
var recordedResults = []v1alpha1.NotificationPhase{v1alpha1.NotificationSent, v1alpha1.NotificationDeadLettered, v1alpha1.NotificationHeld}

// recordDeliveries appends the results that the committed status does not show yet. The same write copies them to the
// intents, so each is recorded once.
func recordDeliveries(h *v1alpha1.History, st *v1alpha1.WorkItemStatus, outboxes map[string]*v1alpha1.NotificationOutbox, now time.Time) {
	for i := range st.Notifications {
		in := &st.Notifications[i]
		ob := outboxes[in.OutboxName]
		if ob == nil || intent.IsFollowUp(in.Transition) {
			continue
		}
		result := v1alpha1.NotificationPhase(ob.Status.Phase)
		if result == in.Phase || !slices.Contains(recordedResults, result) {
			continue
		}
		record := v1alpha1.DeliveryRecord{
			Transition: in.Transition, EscalationLevel: in.EscalationLevel, ProviderName: in.ProviderName, Result: result,
			Time: cmp.Or(ob.Status.FinishedTime, apiutil.Timestamp(now)), DueTime: findDeadline(h, st, in),
		}
		if reason := apiutil.DeliveredCondition(&ob.Status).Reason; reason != v1alpha1.ReasonSent {
			record.Reason = reason
		}
		if attempt := ob.Status.LastAttempt; attempt != nil {
			record.Recipient = attempt.Recipient
		}
		h.Deliveries = appendDelivery(h.Deliveries, record)
	}
	h.Deliveries = keepLatest(h.Deliveries, MaxDeliveries, &h.DroppedDeliveries)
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
