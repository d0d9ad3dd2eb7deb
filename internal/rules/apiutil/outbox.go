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

// MayHaveArrived reports whether the provider may have accepted an outbox. It returns false only if the outbox proves that
// every attempt was rejected, or that there was no attempt.
func MayHaveArrived(ob *v1alpha1.NotificationOutbox) bool {
	st := &ob.Status
	if st.Phase == v1alpha1.OutboxSent {
		return true
	}
	if ob.Spec.PreviousKey != "" {
		return true // The item was restored from a backup. The notification may have been sent after the backup was taken.
	}
	// st.History keeps only the latest attempts. Of the dropped attempts, EarlierRejections counts those that were
	// rejected. Any other dropped attempt may have arrived.
	unknownOutcomes := int(st.Attempts-st.EarlierRejections) - len(st.History)
	if unknownOutcomes > 0 {
		return true
	}
	return slices.ContainsFunc(st.History, func(a v1alpha1.Attempt) bool { return a.Outcome != v1alpha1.OutcomeRejected })
}

// IsFinished reports whether an outbox is Sent, DeadLettered, Held or Superseded. It is not sent again unless it is
// replayed or revived. An empty phase means Pending.
func IsFinished(st *v1alpha1.NotificationOutboxStatus) bool {
	return st.Phase != "" && st.Phase != v1alpha1.OutboxPending
}

// LastAttemptReason returns the reason of an outbox's last attempt, or "" if there is none.
func LastAttemptReason(st *v1alpha1.NotificationOutboxStatus) string {
	if st.LastAttempt == nil {
		return ""
	}
	return st.LastAttempt.Reason
}

// DeliveredCondition returns the Delivered condition of an outbox, or the zero value if there is none.
func DeliveredCondition(st *v1alpha1.NotificationOutboxStatus) metav1.Condition {
	if c := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionDelivered); c != nil {
		return *c
	}
	return metav1.Condition{}
}

// Hash returns the SHA-256 hash of body in the format of payloadDigest.
func Hash(body string) string {
	sum := sha256.Sum256([]byte(body))
	return "sha256:" + hex.EncodeToString(sum[:])
}
