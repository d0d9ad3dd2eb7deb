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

// ManualDecision is a person's decision, as the annotations of an outbox say it.
type ManualDecision struct {
	// Action is the decision. It may be an unknown one.
	Action v1alpha1.DecisionAction
	// Reason is why, in the person's own words. By is the name that the person gave, or that of
	// the client that set the annotation.
	Reason, By string
}

// DecisionValidity says what to do about a person's decision.
type DecisionValidity int

const (
	// DecisionValid means that the decision has to be carried out.
	DecisionValid DecisionValidity = iota + 1
	// DecisionApplied means that the decision was carried out before, and that only the annotations have
	// to be removed.
	DecisionApplied
	// DecisionInvalid means that the decision cannot be carried out.
	DecisionInvalid
)

// ReadDecision reads a person's decision.
func ReadDecision(ob *v1alpha1.NotificationOutbox) ManualDecision {
	a := ManualDecision{
		Action: v1alpha1.DecisionAction(ob.Annotations[v1alpha1.AnnotationDecision]),
		Reason: apiutil.Truncate(strings.TrimSpace(ob.Annotations[v1alpha1.AnnotationDecisionReason]), 1024),
		By:     apiutil.Truncate(strings.TrimSpace(ob.Annotations[v1alpha1.AnnotationDecisionBy]), 253),
	}
	if a.By == "" {
		a.By = annotator(ob)
	}
	return a
}

// annotator is the name of the field manager that set the annotation.
func annotator(ob *v1alpha1.NotificationOutbox) string {
	for _, m := range ob.ManagedFields {
		if m.FieldsV1 != nil && strings.Contains(m.FieldsV1.String(), `"f:`+v1alpha1.AnnotationDecision+`"`) {
			return m.Manager
		}
	}
	return "unknown"
}

// ValidateDecision says what to do about a person's decision. If it is refused, why says the reason.
func ValidateDecision(ob *v1alpha1.NotificationOutbox, asked ManualDecision) (verdict DecisionValidity, why string) {
	phase := ob.Status.Phase
	if asked.Reason == "" {
		return DecisionInvalid, "the annotation " + v1alpha1.AnnotationDecisionReason + " must say why"
	}
	switch asked.Action {
	case v1alpha1.DecisionReplay:
		return validateReplay(ob, asked)
	case v1alpha1.DecisionMarkSent, v1alpha1.DecisionAbandon:
		if phase != v1alpha1.OutboxSent && phase != v1alpha1.OutboxSuperseded {
			return DecisionValid, ""
		}
		if isApplied(ob, asked) {
			return DecisionApplied, ""
		}
		return DecisionInvalid, "the outbox is " + string(phase) + ", which is final"
	}
	return DecisionInvalid, "the annotation " + v1alpha1.AnnotationDecision + " must be Replay, MarkSent or Abandon"
}

// validateReplay is Judge for the decision to send a notification again, or at once.
func validateReplay(ob *v1alpha1.NotificationOutbox, asked ManualDecision) (verdict DecisionValidity, why string) {
	st := &ob.Status
	switch {
	case st.Phase == v1alpha1.OutboxHeld, st.Phase == v1alpha1.OutboxDeadLettered:
		return DecisionValid, ""
	case isApplied(ob, asked) && (apiutil.IsFinished(st) || st.NextAttemptTime.Equal(st.Decision.Time)):
		return DecisionApplied, "" // It has ended since, or was not tried since.
	case !apiutil.IsFinished(st) && (hasCountedAttempt(st) || apiutil.DeliveredCondition(st).Reason == v1alpha1.ReasonProviderNotReady):
		return DecisionValid, ""
	}
	return DecisionInvalid, "only an outbox that is Held or DeadLettered can be replayed, or one that waits for its next attempt"
}

// NeedsClaim tells whether only the holder of the claim may carry a decision out. A decision
// that ends the outbox must not overtake a call. A decision that only makes the next attempt
// due needs no claim: the attempt itself waits for it.
func NeedsClaim(ob *v1alpha1.NotificationOutbox, asked ManualDecision) bool {
	last := ob.Status.LastAttempt
	return !apiutil.IsFinished(&ob.Status) && (asked.Action != v1alpha1.DecisionReplay || last == nil || last.Outcome == "")
}

func isApplied(ob *v1alpha1.NotificationOutbox, asked ManualDecision) bool {
	d := ob.Status.Decision
	return d != nil && d.Action == asked.Action && d.Reason == asked.Reason
}

// RecordDecision returns the status after a person's decision was carried out.
func RecordDecision(ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, lost *LostAttempt, asked ManualDecision, now time.Time) v1alpha1.NotificationOutboxStatus {
	st := RecordLostAttempt(ob, lost)
	st.Decision = &v1alpha1.Decision{Action: asked.Action, Reason: asked.Reason, By: asked.By, Time: apiutil.Timestamp(now)}
	words := "by " + asked.By + ": " + asked.Reason
	switch asked.Action {
	case v1alpha1.DecisionReplay:
		st.Phase = v1alpha1.OutboxPending
		// The time for the next attempt distinguishes a replay from an attempt whose holder was
		// lost. With onAmbiguous: Hold, the latter would be Held again.
		st.FinishedTime, st.NextAttemptTime, st.ExcusedSince = nil, apiutil.Timestamp(now), nil
		st.RetryStartTime, st.ExcusedSeconds = apiutil.Timestamp(now), 0
		requeueRejectedRecipients(&st)
		st.Guarantee = GuaranteeNow(&st, provider, now)
		setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonReplayed, words, ob.Generation, now)
	case v1alpha1.DecisionMarkSent:
		finish(&st, v1alpha1.OutboxSent, provider, now)
		st.SentTime = apiutil.Timestamp(now)
		setDelivered(&st, metav1.ConditionTrue, v1alpha1.ReasonMarkedSent, words, ob.Generation, now)
	case v1alpha1.DecisionAbandon:
		finish(&st, v1alpha1.OutboxSuperseded, provider, now)
		setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonAbandoned, words, ob.Generation, now)
	}
	return st
}
