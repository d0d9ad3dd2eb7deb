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

// Asked is a person's decision, as the annotations of an outbox say it.
type Asked struct {
	// Action is the decision. It may be an unknown one.
	Action v1alpha1.DecisionAction
	// Reason is why, in the person's own words. By is the name that the person gave, or that of
	// the client that set the annotation.
	Reason, By string
}

// Verdict says what to do about a person's decision.
type Verdict int

const (
	// CarryOut means that the decision has to be carried out.
	CarryOut Verdict = iota + 1
	// Done means that the decision was carried out before, and that only the annotations have
	// to be removed.
	Done
	// Refuse means that the decision cannot be carried out.
	Refuse
)

// AskedOf reads a person's decision.
func AskedOf(ob *v1alpha1.NotificationOutbox) Asked {
	a := Asked{
		Action: v1alpha1.DecisionAction(ob.Annotations[v1alpha1.AnnotationDecision]),
		Reason: apiutil.Clip(strings.TrimSpace(ob.Annotations[v1alpha1.AnnotationDecisionReason]), 1024),
		By:     apiutil.Clip(strings.TrimSpace(ob.Annotations[v1alpha1.AnnotationDecisionBy]), 253),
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

// Judge says what to do about a person's decision. If it is refused, why says the reason.
func Judge(ob *v1alpha1.NotificationOutbox, asked Asked) (verdict Verdict, why string) {
	phase := ob.Status.Phase
	if asked.Reason == "" {
		return Refuse, "the annotation " + v1alpha1.AnnotationDecisionReason + " must say why"
	}
	switch asked.Action {
	case v1alpha1.DecisionReplay:
		return judgeReplay(ob, asked)
	case v1alpha1.DecisionMarkSent, v1alpha1.DecisionAbandon:
		if phase != v1alpha1.OutboxSent && phase != v1alpha1.OutboxSuperseded {
			return CarryOut, ""
		}
		if carriedOut(ob, asked) {
			return Done, ""
		}
		return Refuse, "the outbox is " + string(phase) + ", which is final"
	}
	return Refuse, "the annotation " + v1alpha1.AnnotationDecision + " must be Replay, MarkSent or Abandon"
}

// judgeReplay is Judge for the decision to send a notification again, or at once.
func judgeReplay(ob *v1alpha1.NotificationOutbox, asked Asked) (verdict Verdict, why string) {
	st := &ob.Status
	switch {
	case st.Phase == v1alpha1.OutboxHeld, st.Phase == v1alpha1.OutboxDeadLettered:
		return CarryOut, ""
	case carriedOut(ob, asked) && (apiutil.Finished(st) || st.NextAttemptTime.Equal(st.Decision.Time)):
		return Done, "" // It has ended since, or was not tried since.
	case !apiutil.Finished(st) && (counted(st) || apiutil.Delivered(st).Reason == v1alpha1.ReasonProviderNotReady):
		return CarryOut, ""
	}
	return Refuse, "only an outbox that is Held or DeadLettered can be replayed, or one that waits for its next attempt"
}

// NeedsClaim tells whether only the holder of the claim may carry a decision out. A decision
// that ends the outbox must not overtake a call. A decision that only makes the next attempt
// due needs no claim: the attempt itself waits for it.
func NeedsClaim(ob *v1alpha1.NotificationOutbox, asked Asked) bool {
	last := ob.Status.LastAttempt
	return !apiutil.Finished(&ob.Status) && (asked.Action != v1alpha1.DecisionReplay || last == nil || last.Outcome == "")
}

func carriedOut(ob *v1alpha1.NotificationOutbox, asked Asked) bool {
	d := ob.Status.Decision
	return d != nil && d.Action == asked.Action && d.Reason == asked.Reason
}

// Decided returns the status after a person's decision was carried out.
func Decided(ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, lost *Lost, asked Asked, now time.Time) v1alpha1.NotificationOutboxStatus {
	st := Abandoned(ob, lost)
	st.Decision = &v1alpha1.Decision{Action: asked.Action, Reason: asked.Reason, By: asked.By, Time: apiutil.Stamp(now)}
	words := "by " + asked.By + ": " + asked.Reason
	switch asked.Action {
	case v1alpha1.DecisionReplay:
		st.Phase = v1alpha1.OutboxPending
		// The time for the next attempt distinguishes a replay from an attempt whose holder was
		// lost. With onAmbiguous: Hold, the latter would be Held again.
		st.FinishedTime, st.NextAttemptTime, st.ExcusedSince = nil, apiutil.Stamp(now), nil
		st.RetryStartTime, st.ExcusedSeconds = apiutil.Stamp(now), 0
		requeueRejectedRecipients(&st)
		st.Guarantee = GuaranteeNow(&st, provider, now)
		setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonReplayed, words, ob.Generation, now)
	case v1alpha1.DecisionMarkSent:
		finish(&st, v1alpha1.OutboxSent, provider, now)
		st.SentTime = apiutil.Stamp(now)
		setDelivered(&st, metav1.ConditionTrue, v1alpha1.ReasonMarkedSent, words, ob.Generation, now)
	case v1alpha1.DecisionAbandon:
		finish(&st, v1alpha1.OutboxSuperseded, provider, now)
		setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonAbandoned, words, ob.Generation, now)
	}
	return st
}
