// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// IsRateLimited reports whether an outbox is recorded as waiting for the rate limit of its provider.
func IsRateLimited(st *v1alpha1.NotificationOutboxStatus) bool {
	c := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionReconciling)
	return c != nil && c.Reason == v1alpha1.ReasonWaitingForRateLimit
}

// MarkRateLimited returns the status of an outbox that waits for the rate limit. The next change of the
// condition Delivered removes the mark, also in earlier versions of the operator.
func MarkRateLimited(ob *v1alpha1.NotificationOutbox, now time.Time) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	st.Phase = v1alpha1.OutboxPending
	message := "waiting for the rate limit of the NotificationProvider " + ob.Spec.ProviderName
	setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonWaitingForRateLimit, message, ob.Generation, now)
	// The result of an attempt or of a user's decision says more than this wait.
	before := apiutil.DeliveredCondition(&ob.Status)
	isResult := (st.Attempts > 0 || st.Decision != nil) && before.Reason != "" && !Cause(before.Reason).IsBlocking()
	if isResult || wasDelayedByQuietHours(ob) {
		meta.SetStatusCondition(&st.Conditions, before)
	}
	return st
}
