// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// MayHaveArrived tells whether the provider may have taken an outbox over. It is certain that it has not
// if it refused every attempt, or if there was none.
func MayHaveArrived(ob *v1alpha1.NotificationOutbox) bool {
	st := &ob.Status
	return st.Phase == v1alpha1.OutboxSent || int(st.Attempts-st.EarlierRejections) > len(st.History) ||
		slices.ContainsFunc(st.History, func(a v1alpha1.Attempt) bool { return a.Outcome != v1alpha1.OutcomeRejected })
}

// IsFinished tells whether an outbox has ended. It is not sent any more unless a person replays
// it.
func IsFinished(st *v1alpha1.NotificationOutboxStatus) bool {
	return st.Phase != "" && st.Phase != v1alpha1.OutboxPending
}

func LastAttemptReason(st *v1alpha1.NotificationOutboxStatus) string {
	if st.LastAttempt == nil {
		return ""
	}
	return st.LastAttempt.Reason
}

// DeliveredCondition is the condition Delivered of an outbox; the zero value, which has no reason, if
// there is none.
func DeliveredCondition(st *v1alpha1.NotificationOutboxStatus) metav1.Condition {
	if c := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionDelivered); c != nil {
		return *c
	}
	return metav1.Condition{}
}

// Digest is the payloadDigest of a body.
func Digest(body string) string {
	sum := sha256.Sum256([]byte(body))
	return "sha256:" + hex.EncodeToString(sum[:])
}
