// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// canRevive reports whether a superseded outbox should become pending again, with the same key and body. For example, an
// acknowledgement superseded an escalation before it was sent, and has now expired.
func canRevive(f Facts) bool {
	st := &f.Outbox.Status
	if st.Phase != v1alpha1.OutboxSuperseded {
		return false
	}
	if !intent.IsReversible(apiutil.DeliveredCondition(st).Reason) {
		return false // For example, a user has abandoned the outbox, or a later notification has replaced it.
	}
	if apiutil.MayHaveArrived(f.Outbox) {
		return false // Sending it again could cause a duplicate.
	}

	// The item must still have the intent from which this outbox was created.
	if f.Item == nil {
		return false
	}
	notification := f.Item.Status.Notification(f.Outbox.Name)
	if notification == nil || !MatchesIntent(f.Outbox, f.Item, notification) {
		return false
	}
	if wasGivenUp(notification) {
		return false // The item has recorded the result as final.
	}
	return intent.CanRevive(f.Item, notification)
}

// RecordRevival returns the status of a superseded outbox that becomes pending again. The retry deadline restarts with the next
// attempt, because nothing was attempted while the outbox was superseded.
func RecordRevival(ob *v1alpha1.NotificationOutbox, now time.Time) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	st.Phase = v1alpha1.OutboxPending
	st.FinishedTime = nil
	// Superseding the outbox has left a Lease behind. An outbox with a Lease, no attempts and no nextAttemptTime looks as
	// if its first attempt was lost. Setting the time shows that nothing was sent; see StateRequeued.
	st.NextAttemptTime = apiutil.Timestamp(now)
	st.RetryStartTime = nil
	setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonRevived,
		"requeued because the reason for superseding the notification no longer applies", ob.Generation, now)
	return st
}
