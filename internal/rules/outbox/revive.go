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

// canRevive reports whether a superseded outbox should be requeued, with the same key and body. That is only
// safe if no attempt may have arrived.
func canRevive(f Facts) bool {
	st := &f.Outbox.Status
	if st.Phase != v1alpha1.OutboxSuperseded || apiutil.MayHaveArrived(f.Outbox) || f.Item == nil {
		return false
	}
	in := f.Item.Status.Notification(f.Outbox.Name)
	if in == nil || !MatchesIntent(f.Outbox, f.Item, in) || wasGivenUp(in) {
		return false
	}
	return intent.IsReversible(apiutil.DeliveredCondition(st).Reason) && intent.CanRevive(f.Item, in)
}

// RecordRevival returns the status of a superseded outbox that becomes pending again. The retry deadline restarts,
// because nothing was attempted in the meantime.
//
// The outbox must not return to StateNew, in which the Lease of the process that superseded it would count as a lost
// attempt.
func RecordRevival(ob *v1alpha1.NotificationOutbox, now time.Time) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	st.Phase = v1alpha1.OutboxPending
	st.FinishedTime = nil
	st.NextAttemptTime = apiutil.Timestamp(now)
	st.RetryStartTime = nil
	setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonRevived,
		"requeued because the reason for superseding the notification no longer applies", ob.Generation, now)
	return st
}
