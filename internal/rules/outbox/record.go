// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// RestampFinish sets the finishedTime of a finished status to now. The dispatcher calls it just before each try to write an
// outcome, because the TTL starts at finishedTime. Otherwise, after a long API server outage, an outbox could be deleted as
// soon as its result became visible.
func RestampFinish(st v1alpha1.NotificationOutboxStatus, now time.Time) v1alpha1.NotificationOutboxStatus {
	if apiutil.IsFinished(&st) {
		st.FinishedTime = apiutil.Timestamp(now)
	}
	return st
}

// finish moves an outbox to a terminal phase. An outbox with attempts must report a guarantee (I11). If its only attempt
// was lost, the guarantee is still empty, so finish sets it.
func finish(
	spec *v1alpha1.NotificationOutboxSpec, st *v1alpha1.NotificationOutboxStatus, phase v1alpha1.OutboxPhase,
	provider *v1alpha1.NotificationProvider, now time.Time,
) {
	st.Phase = phase
	if st.Attempts > 0 && st.Guarantee == "" {
		st.Guarantee = GuaranteeNow(spec, st, provider, now)
	}
	st.FinishedTime = apiutil.Timestamp(now)
	st.NextAttemptTime = nil
	st.ExcusedSince = nil // The length of the pause is not needed: a replay or a revival restarts the retry deadline.
}

// RecordFinish returns the status of an outbox that finishes without a new attempt, for example because its item was
// completed or its retry deadline has passed.
//
// A replica may have crashed during an earlier attempt. That attempt may have delivered the notification, so it is recorded
// first. See RecordLostAttempt for the meaning of lost, which may be nil.
func RecordFinish(
	ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, lost *LostAttempt, d Decision, now time.Time,
) v1alpha1.NotificationOutboxStatus {
	st := RecordLostAttempt(ob, lost)
	finish(&ob.Spec, &st, d.Phase, provider, now)
	message := cmp.Or(d.Message, finishMessages[d.Reason]) + decisionAdvice(ob, &st, d.Reason)
	setDelivered(&st, metav1.ConditionFalse, d.Reason, message, ob.Generation, now)
	return st
}

var finishMessages = map[string]string{
	v1alpha1.ReasonDeadlineExceeded:  "the retry deadline passed",
	v1alpha1.ReasonAmbiguousOutcome:  "the provider may or may not have accepted the last attempt",
	v1alpha1.ReasonWorkItemCompleted: "the WorkItem was completed",
	v1alpha1.ReasonWorkItemCancelled: "the WorkItem was cancelled",
	v1alpha1.ReasonWorkItemGone:      "the WorkItem was deleted",
	v1alpha1.ReasonSnoozed:           "the WorkItem was snoozed",
	v1alpha1.ReasonNoLongerNotified:  "the provider was removed from the WorkItem, or its step or reminder was changed",
	v1alpha1.ReasonOvertaken:         "the notification is obsolete: the WorkItem has since become overdue again several times",
	v1alpha1.ReasonNotOverdue:        "the WorkItem is no longer overdue",
	v1alpha1.ReasonOutdated:          "a later notification for the WorkItem supersedes this one",
	v1alpha1.ReasonLapsed:            "the notification no longer applies: the WorkItem was rescheduled, snoozed or acknowledged",
}

// setDelivered sets the Delivered condition, and copies its reason and message to the Reconciling or Stalled condition. The
// phase decides which of the two applies, so the caller must set the phase first. A second call with the same values
// changes nothing, and so causes no write.
func setDelivered(
	st *v1alpha1.NotificationOutboxStatus, status metav1.ConditionStatus, reason, message string, generation int64, now time.Time,
) {
	st.ObservedGeneration = generation
	delivered := metav1.Condition{
		Type: v1alpha1.ConditionDelivered, Status: status, Reason: reason, Message: message,
		ObservedGeneration: generation, LastTransitionTime: *apiutil.Timestamp(now),
	}
	meta.SetStatusCondition(&st.Conditions, delivered)

	// At most one of Reconciling and Stalled is present, and it is always True.
	progress := delivered
	progress.Type = progressConditionType(st.Phase, reason)
	progress.Status = metav1.ConditionTrue
	for _, conditionType := range []string{v1alpha1.ConditionReconciling, v1alpha1.ConditionStalled} {
		if conditionType == progress.Type {
			meta.SetStatusCondition(&st.Conditions, progress)
		} else {
			meta.RemoveStatusCondition(&st.Conditions, conditionType)
		}
	}
}

// progressConditionType returns Reconciling for an outbox that makes progress on its own, Stalled for one that needs manual action,
// and "" for one that is done.
func progressConditionType(phase v1alpha1.OutboxPhase, reason string) string {
	switch {
	case phase == v1alpha1.OutboxDeadLettered || phase == v1alpha1.OutboxHeld || reason == v1alpha1.ReasonNotRequested:
		return v1alpha1.ConditionStalled
	case phase == v1alpha1.OutboxPending:
		return v1alpha1.ConditionReconciling
	}
	return ""
}
