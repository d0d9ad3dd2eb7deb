// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/rules/quiethours"
)

// Facts holds the inputs from which a provider's status is computed.
type Facts struct {
	// Provider is the provider as it was read.
	Provider *v1alpha1.NotificationProvider
	// Now is the time of the decision.
	Now time.Time
	// Pause is the last pause that this replica knows of; nil if there was none.
	Pause *v1alpha1.ProviderPause
	// Sender is the provider's sender; nil if it cannot be opened.
	Sender delivery.Sender
	// Secrets lists the versions of the provider's Secrets.
	Secrets string
	// Failed is an event for which the provider's expression failed; nil if none is known.
	Failed *providerstate.ExpressionFailure
	// Problem is the reason why the provider cannot send; nil if it can.
	Problem *endpoint.Problem
	// Waiting is the value for status.waiting; nil if no notification is waiting.
	Waiting *v1alpha1.ProviderWaiting
}

// Next returns the status that a provider should have.
func Next(f Facts) v1alpha1.NotificationProviderStatus {
	st := *f.Provider.Status.DeepCopy()
	st.ObservedGeneration = f.Provider.Generation
	st.Guarantee = outbox.ProviderGuarantee(f.Provider)
	st.Correction = observeCorrection(f)
	st.Pause = nil
	if shouldKeepPause(f, st.Correction) {
		st.Pause = f.Pause.DeepCopy()
	}
	st.Waiting = f.Waiting
	ready, abnormalType := computeReadiness(f, st.Pause)
	setConditions(&st, f, ready, abnormalType)
	return st
}

// shouldKeepPause reports whether a pause remains in effect. A pause that the receiver requested expires. Any other
// pause ends with a configuration change or an accepted request.
func shouldKeepPause(f Facts, correction *v1alpha1.ProviderCorrection) bool {
	if f.Pause == nil {
		return false
	}
	corrected := f.Provider.DeepCopy()
	corrected.Status.Correction = correction
	if providerhealth.NeedsFix(f.Pause) {
		return !providerhealth.IsPauseOutdated(f.Pause, corrected)
	}
	return providerhealth.IsPauseInForce(f.Pause, corrected, f.Now)
}

// computeReadiness returns the Ready condition. If it is False, abnormalType is the accompanying condition type:
// Reconciling or Stalled.
func computeReadiness(f Facts, pause *v1alpha1.ProviderPause) (ready metav1.Condition, abnormalType string) {
	ready = metav1.Condition{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse}
	if f.Provider.Spec.Suspend {
		// Suspension is the desired state, so tools that wait for Ready must not block on it.
		ready.Status = metav1.ConditionTrue
		ready.Reason = v1alpha1.ReasonSuspended
		ready.Message = "spec.suspend is set: notifications are queued until the provider is resumed"
		return ready, ""
	}
	if f.Problem != nil {
		ready.Reason = f.Problem.Reason
		ready.Message = f.Problem.Message
		if f.Problem.Reason == v1alpha1.ReasonSecretNotFound {
			return ready, v1alpha1.ConditionReconciling
		}
		return ready, v1alpha1.ConditionStalled
	}
	if pause != nil && providerhealth.NeedsFix(pause) {
		ready.Reason = pause.Reason
		ready.Message = pause.Message
		return ready, v1alpha1.ConditionStalled
	}
	ready.Status = metav1.ConditionTrue
	ready.Reason = v1alpha1.ReasonReconciled
	ready.Message = "the provider is ready to send notifications"
	if warnings := provider.ListWarnings(f.Provider, f.Sender); len(warnings) > 0 {
		ready.Reason = warnings[0].Reason
		ready.Message = warnings[0].Message
	}
	if c, invalid := quietHoursCondition(f); invalid {
		// The provider stays Ready because notifications are still sent. kubectl get shows the reason.
		ready.Reason = v1alpha1.ReasonQuietHoursInvalid
		ready.Message = "the provider is ready to send notifications, but " + c.Message
	}
	return ready, ""
}

func setConditions(st *v1alpha1.NotificationProviderStatus, f Facts, ready metav1.Condition, abnormalType string) {
	set := func(c metav1.Condition) {
		c.ObservedGeneration = f.Provider.Generation
		c.LastTransitionTime = *apiutil.Timestamp(f.Now)
		meta.SetStatusCondition(&st.Conditions, c)
	}
	set(ready)
	for _, k := range []string{v1alpha1.ConditionReconciling, v1alpha1.ConditionStalled} {
		if k != abnormalType {
			meta.RemoveStatusCondition(&st.Conditions, k)
			continue
		}
		set(metav1.Condition{Type: k, Status: metav1.ConditionTrue, Reason: ready.Reason, Message: ready.Message})
	}
	failed := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionExpressionFailed)
	isReported := failed != nil && failed.ObservedGeneration == f.Provider.Generation
	if !isReported { // A reported failure stays until the spec changes.
		if f.Failed != nil {
			set(metav1.Condition{
				Type: v1alpha1.ConditionExpressionFailed, Status: metav1.ConditionTrue, Reason: v1alpha1.ConditionExpressionFailed,
				Message: f.Failed.Error + "; event " + f.Failed.Key + " was sent in the default format",
			})
		} else {
			meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionExpressionFailed)
		}
	}
	if c, invalid := quietHoursCondition(f); invalid {
		set(c)
	} else {
		meta.RemoveStatusCondition(&st.Conditions, c.Type)
	}
	if provider.HasSilentUpdates(f.Provider) {
		set(metav1.Condition{
			Type: v1alpha1.ConditionUpdatesSilent, Status: metav1.ConditionTrue, Reason: v1alpha1.ConditionUpdatesSilent,
			Message: provider.SilentUpdatesWarning,
		})
	} else {
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionUpdatesSilent)
	}
}

// quietHoursCondition returns the QuietHoursInvalid condition and whether it applies to the provider.
func quietHoursCondition(f Facts) (c metav1.Condition, invalid bool) {
	c = metav1.Condition{Type: v1alpha1.ConditionQuietHoursInvalid, Status: metav1.ConditionTrue}
	hours, err := quiethours.Parse(f.Provider.Spec.Quiet)
	until, isQuiet := hours.At(f.Now)
	isEndless := isQuiet && until.IsZero()
	if isEndless {
		c.Reason = v1alpha1.ReasonQuietHoursEndless
		c.Message = "spec.quiet covers all times, so no notifications are sent; " +
			"leave a gap in the quiet hours, or set spec.suspend instead"
		return c, true
	}
	if err != nil {
		c.Reason = v1alpha1.ReasonQuietHoursUnknown
		c.Message = "spec.quiet." + err.Error()
	}
	return c, err != nil
}

func readyCondition(st v1alpha1.NotificationProviderStatus) metav1.Condition {
	if c := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionReady); c != nil {
		return *c
	}
	return metav1.Condition{Type: v1alpha1.ConditionReady, Status: metav1.ConditionUnknown}
}
