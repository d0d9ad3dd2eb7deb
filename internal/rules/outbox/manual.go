// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// DecisionValidity is the result of ValidateDecision.
type DecisionValidity int

const (
	// DecisionValid means that the decision must be applied.
	DecisionValid DecisionValidity = iota + 1
	// DecisionApplied means that the decision was already applied, and only its annotations remain to be removed.
	DecisionApplied
	// DecisionInvalid means that the decision cannot be applied.
	DecisionInvalid
)

// ReadDecision returns the manual decision that a user has requested through an outbox's annotations, without
// validating it. If the user gave no name, By is the field manager of the annotation. The reason and the name are cut
// to the CRD's limits.
func ReadDecision(ob *v1alpha1.NotificationOutbox) v1alpha1.Decision {
	requested := v1alpha1.Decision{
		Action: v1alpha1.DecisionAction(ob.Annotations[v1alpha1.AnnotationDecision]),
		Reason: apiutil.Truncate(strings.TrimSpace(ob.Annotations[v1alpha1.AnnotationDecisionReason]), 1024),
		By:     apiutil.Truncate(strings.TrimSpace(ob.Annotations[v1alpha1.AnnotationDecisionBy]), 253),
	}
	if requested.By == "" {
		requested.By = findDecisionManager(ob)
	}
	return requested
}

// findDecisionManager returns the field manager that set the decision annotation, or "unknown".
func findDecisionManager(ob *v1alpha1.NotificationOutbox) string {
	for _, entry := range ob.ManagedFields {
		if apiutil.OwnedFields(entry).Has("metadata", "annotations", v1alpha1.AnnotationDecision) {
			return entry.Manager
		}
	}
	return "unknown"
}

// ValidateDecision checks whether a manual decision can be applied to the outbox in its current state. If it cannot, the
// second result explains that to the user.
func ValidateDecision(ob *v1alpha1.NotificationOutbox, requested v1alpha1.Decision) (validity DecisionValidity, why string) {
	phase := ob.Status.Phase
	if requested.Reason == "" {
		return DecisionInvalid, "the annotation " + v1alpha1.AnnotationDecisionReason + " is required"
	}
	switch requested.Action {
	case v1alpha1.DecisionReplay:
		return validateReplay(ob, requested)
	case v1alpha1.DecisionMarkSent, v1alpha1.DecisionAbandon:
		// Held and DeadLettered are finished too, but they are the phases that wait for such a decision.
		isFinal := phase == v1alpha1.OutboxSent || phase == v1alpha1.OutboxSuperseded
		if !isFinal {
			return DecisionValid, ""
		}
		if isApplied(ob, requested) {
			return DecisionApplied, ""
		}
		return DecisionInvalid, "the outbox is " + string(phase) + ", which is final"
	}
	return DecisionInvalid, "the annotation " + v1alpha1.AnnotationDecision + " must be Replay, MarkSent or Abandon"
}

// validateReplay validates a Replay, which resends a finished notification or skips the backoff of a pending one.
func validateReplay(ob *v1alpha1.NotificationOutbox, requested v1alpha1.Decision) (validity DecisionValidity, why string) {
	st := &ob.Status
	if st.Phase == v1alpha1.OutboxHeld || st.Phase == v1alpha1.OutboxDeadLettered {
		return DecisionValid, ""
	}
	isFinished := apiutil.IsFinished(st)
	// The status may already record a replay with the same reason. The request is then a duplicate if the replayed attempt
	// has not begun, or if the outbox has finished. If the replayed attempt has failed, the user is asking for another one.
	if isApplied(ob, requested) && (isFinished || StateOf(ob) == StateReplayed) {
		return DecisionApplied, ""
	}
	// An outbox that a paused provider blocks may be replayed even before its first attempt; see IsReplayedSincePause.
	awaitsRetry := hasCountedAttempt(st) || apiutil.DeliveredCondition(st).Reason == v1alpha1.ReasonProviderNotReady
	if !isFinished && awaitsRetry {
		return DecisionValid, ""
	}
	return DecisionInvalid, "only an outbox that is Held, DeadLettered or waiting for a retry can be replayed"
}

// NeedsClaim reports whether the dispatcher must hold the claim to apply a manual decision. The claim keeps the decision from
// racing with an attempt in flight.
func NeedsClaim(ob *v1alpha1.NotificationOutbox, requested v1alpha1.Decision) bool {
	if apiutil.IsFinished(&ob.Status) {
		return false // A finished outbox has no attempt in flight.
	}
	if requested.Action != v1alpha1.DecisionReplay {
		return true // The decision finishes the outbox, so no attempt may begin meanwhile.
	}
	// A replay only makes the next attempt due, so it needs the claim only if an attempt may be in flight now. Without a
	// last attempt, the first one may be in flight, because the status does not show a first attempt until it ends.
	last := ob.Status.LastAttempt
	return last == nil || last.Outcome == ""
}

// isApplied reports whether the status already records a decision with the same action and reason.
func isApplied(ob *v1alpha1.NotificationOutbox, requested v1alpha1.Decision) bool {
	recorded := ob.Status.Decision
	return recorded != nil && recorded.Action == requested.Action && recorded.Reason == requested.Reason
}

// RecordDecision returns the status after applying a manual decision. An earlier attempt that was lost may have delivered
// the notification, so it is recorded first; see RecordLostAttempt.
func RecordDecision(
	ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, lost *LostAttempt,
	requested v1alpha1.Decision, now time.Time,
) v1alpha1.NotificationOutboxStatus {
	st := RecordLostAttempt(ob, lost)
	requested.Time = apiutil.Timestamp(now)
	st.Decision = &requested
	message := "by " + requested.By + ": " + requested.Reason
	switch requested.Action {
	case v1alpha1.DecisionReplay:
		st.Phase = v1alpha1.OutboxPending
		st.FinishedTime = nil
		// StateOf recognizes a replay by a nextAttemptTime that equals the decision's time.
		st.NextAttemptTime = apiutil.Timestamp(now)
		// The retry deadline starts again. firstAttemptTime stays, so that status.guarantee still shows whether the
		// idempotency window has ended.
		st.RetryStartTime = apiutil.Timestamp(now)
		st.ExcusedSince = nil
		st.ExcusedSeconds = 0
		requeueRejectedRecipients(&st)
		st.Guarantee = GuaranteeNow(&ob.Spec, &st, provider, now)
		setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonReplayed, message, ob.Generation, now)
	case v1alpha1.DecisionMarkSent:
		finish(&ob.Spec, &st, v1alpha1.OutboxSent, provider, now)
		st.SentTime = apiutil.Timestamp(now)
		setDelivered(&st, metav1.ConditionTrue, v1alpha1.ReasonMarkedSent, message, ob.Generation, now)
	case v1alpha1.DecisionAbandon:
		finish(&ob.Spec, &st, v1alpha1.OutboxSuperseded, provider, now)
		setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonAbandoned, message, ob.Generation, now)
	}
	return st
}
