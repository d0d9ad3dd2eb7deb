// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"math"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// MaxHistory is the number of finished attempts that an outbox keeps.
const MaxHistory = 10

// RunningAttempt is a delivery attempt that has started.
type RunningAttempt struct {
	// Number is the number of the attempt, counted from 1.
	Number int32
	// Holder is the identity of the process that makes the attempt.
	Holder string
	// Recipient is the result of CurrentRecipient.
	Recipient v1alpha1.Recipient
	// Group is the GroupID of the message, or "" if the notification is sent individually.
	Group string
	// At is when the attempt started.
	At time.Time
}

// LostAttempt describes an attempt whose holder never recorded an outcome, as found when its claim is taken over.
type LostAttempt struct {
	// Holder is the former holder of the claim.
	Holder string
	// Recipient is the presumed recipient of the attempt.
	Recipient v1alpha1.Recipient
	// Since is when the Lease was created, which precedes any request. It is nil if unknown.
	Since *metav1.Time
}

// BeginAttempt returns the status that counts an attempt, which must be written before the request (I8). The first
// attempt skips that write, because creating the Lease records it.
//
// An earlier attempt without an outcome is recorded as Ambiguous, since its holder is gone. lost is set if the Lease
// had a holder that the status does not show.
func BeginAttempt(
	ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, lost *LostAttempt, holder string, now time.Time,
) (v1alpha1.NotificationOutboxStatus, RunningAttempt) {
	st := RecordLostAttempt(ob, lost)
	st.FirstAttemptTime = cmp.Or(st.FirstAttemptTime, apiutil.Timestamp(now))
	runRetryDeadline(&st, now)
	number := min(st.Attempts, math.MaxInt32-1) + 1 // The count must not overflow.
	start := RunningAttempt{Number: number, Holder: holder, At: now}
	st.Attempts = start.Number
	st.Phase = v1alpha1.OutboxPending
	st.NextAttemptTime = nil
	st.LastAttempt = &v1alpha1.Attempt{Number: start.Number, Holder: holder, StartTime: apiutil.Timestamp(now)}
	st.Guarantee = GuaranteeNow(&ob.Spec, &st, provider, now)
	setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonAttemptRunning, "an attempt is in flight", ob.Generation, now)
	return st, start
}

// RecordLostAttempt returns the status with a lost attempt, if there is one, recorded as Ambiguous.
func RecordLostAttempt(ob *v1alpha1.NotificationOutbox, lost *LostAttempt) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	const message = "the process that made this attempt did not record its outcome"
	switch state := StateOf(ob); {
	case state == StateInFlight:
		a := *st.LastAttempt
		a.Outcome = v1alpha1.OutcomeAmbiguous
		a.Reason = v1alpha1.ReasonHolderLost
		a.Message = message
		appendHistory(&st, a)
	case state == StateNew && lost != nil:
		a := v1alpha1.Attempt{
			Number: 1, Holder: apiutil.Truncate(lost.Holder, 253), Recipient: lost.Recipient, StartTime: lost.Since,
			Outcome: v1alpha1.OutcomeAmbiguous, Reason: v1alpha1.ReasonHolderLost, Message: message,
		}
		st.Attempts = 1
		if lost.Since != nil {
			st.FirstAttemptTime = apiutil.Timestamp(lost.Since.Time)
			st.RetryStartTime = apiutil.Timestamp(lost.Since.Time)
			if st.ExcusedSince != nil && st.ExcusedSince.Before(lost.Since) {
				// The outbox was blocked before that attempt, and may have been blocked again since.
				st.ExcusedSince = apiutil.Timestamp(lost.Since.Time)
			}
		}
		appendHistory(&st, a)
	}
	return st
}

func appendHistory(st *v1alpha1.NotificationOutboxStatus, a v1alpha1.Attempt) {
	st.LastAttempt = &a
	st.History = append(st.History, a)
	for len(st.History) > MaxHistory {
		if st.History[0].Outcome == v1alpha1.OutcomeRejected {
			st.EarlierRejections++
		}
		st.History = st.History[1:]
	}
}

// RecordOutcome returns the status that records the outcome of an attempt. claimEnds is the latest expiry of the claim.
// After an ambiguous outcome, the next attempt is not scheduled before it.
func RecordOutcome(
	ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, start RunningAttempt,
	res outcome.Result, now, claimEnds time.Time,
) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	isCrossNamespace := apiutil.IsCrossNamespace(ob.Namespace, ob.Spec.ProviderName)
	if isCrossNamespace {
		res = redactForOtherNamespace(res)
	}
	res = stopIfProgressIsLost(&st, res)
	recordProgress(&st, res, isCrossNamespace)
	st.FirstAttemptTime = cmp.Or(st.FirstAttemptTime, apiutil.Timestamp(start.At))
	if st.RetryStartTime == nil {
		runRetryDeadline(&st, start.At)
	}
	st.Attempts = start.Number
	st.NextAttemptTime = nil
	st.ObservedCorrectionTime = providerhealth.LastConfigChange(provider)
	// The request may have arrived after the idempotency window ended. Only a response within the window proves that
	// the provider still knew the key.
	st.Guarantee = GuaranteeNow(&ob.Spec, &st, provider, now)
	appendHistory(&st, attemptOf(start, res, now))

	phase := v1alpha1.OutboxPending
	delivered := metav1.ConditionFalse
	reason := res.Reason
	message := apiutil.Truncate(res.Message, 1024)
	mayBeDuplicated := res.Class == outcome.Ambiguous && !res.IsIdempotent
	switch {
	case res.IsComplete():
		phase = v1alpha1.OutboxSent
		delivered = metav1.ConditionTrue
		reason = v1alpha1.ReasonSent
		st.SentTime = apiutil.Timestamp(now)
		st.Receipt = apiutil.Truncate(res.Receipt, 1024)
	case res.Follow == outcome.FollowRetry && providerhealth.IsPermanentRejection(res.Reason):
		message += rejectionAdvice(ob, res) // The provider may be at fault; checkDeadline decides later.
	case res.Follow == outcome.FollowHold:
		phase = v1alpha1.OutboxHeld
	case res.Follow == outcome.FollowDeadLetter:
		phase = v1alpha1.OutboxDeadLettered
		message += rejectionAdvice(ob, res)
	case mayBeDuplicated && provider.Spec.OnAmbiguous == v1alpha1.AmbiguousHold:
		phase = v1alpha1.OutboxHeld
		reason = v1alpha1.ReasonAmbiguousOutcome
	case mayBeDuplicated && hasReachedDuplicateLimit(&st, provider):
		phase = v1alpha1.OutboxHeld
		reason = v1alpha1.ReasonDuplicateLimitReached
		message = duplicateLimitMessage + message
	default:
		// The members of a group get the same jitter, so that they are retried together.
		jitterKey := cmp.Or(start.Group, ob.Spec.IdempotencyKey)
		scheduleRetry(&st, jitterKey, provider, res, now, claimEnds)
		if providerhealth.IsTimeout(res) && !isCrossNamespace {
			message += timeoutAdvice(provider)
		}
	}
	st.Phase = phase
	if phase != v1alpha1.OutboxPending {
		finish(&ob.Spec, &st, phase, provider, now)
	}
	setDelivered(&st, delivered, reason, message+decisionAdvice(ob, reason), ob.Generation, now)
	return st
}

// RecordAbort returns the status after an attempt was aborted before sending, so that the next claim holder does not
// treat it as ambiguous. The notification stays due.
//
// A first attempt is not counted, and leads to StateRequeued. One that was already counted is recorded as Rejected.
func RecordAbort(
	ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, start RunningAttempt, now time.Time,
) v1alpha1.NotificationOutboxStatus {
	res := outcome.NotSent(outcome.ReasonCancelled, "the attempt was cancelled before the request was sent")
	st := *ob.Status.DeepCopy()
	if st.Attempts > 0 {
		st = RecordOutcome(ob, provider, start, res, now, now)
	}
	st.Phase = v1alpha1.OutboxPending
	st.NextAttemptTime = apiutil.Timestamp(now)
	setDelivered(&st, metav1.ConditionFalse, res.Reason, res.Message, ob.Generation, now)
	return st
}

// attemptOf returns the history entry for a completed attempt.
func attemptOf(start RunningAttempt, res outcome.Result, now time.Time) v1alpha1.Attempt {
	a := v1alpha1.Attempt{
		Number: start.Number, Holder: start.Holder, Recipient: start.Recipient, Group: start.Group,
		StartTime: apiutil.Timestamp(start.At), FinishTime: apiutil.Timestamp(now),
		Outcome: v1alpha1.AttemptOutcome(res.Class),
		Reason:  apiutil.Truncate(res.Reason, 128),
		Message: apiutil.Truncate(res.Message, 2048),
	}
	if res.HTTPStatus >= 100 && res.HTTPStatus <= 999 {
		a.HTTPStatus = int32(res.HTTPStatus)
	}
	return a
}

// AttemptState is the state of an attempt according to the current outbox.
type AttemptState int

const (
	// StillRunning means that the attempt is the latest one and has no outcome yet, so its outcome may be recorded.
	StillRunning AttemptState = iota + 1
	// AlreadyRecorded means that the outcome is stored: the write succeeded, but its response was lost.
	AlreadyRecorded
	// TooLate means that another holder has taken over the outbox, or that the outbox has finished.
	TooLate
)

// StateOfAttempt returns the state of an attempt. Unlike later attempts, the first does not appear in the status until
// it has an outcome.
func StateOfAttempt(ob *v1alpha1.NotificationOutbox, start RunningAttempt) AttemptState {
	last := ob.Status.LastAttempt
	isLast := last != nil && last.Number == start.Number && last.Holder == start.Holder
	// HolderLost is not the attempt's own outcome: the next holder of the claim has recorded it.
	if isLast && last.Outcome != "" && last.Reason != v1alpha1.ReasonHolderLost {
		return AlreadyRecorded
	}
	if apiutil.IsFinished(&ob.Status) {
		return TooLate
	}
	isUnrecordedFirst := start.Number == 1 && last == nil && ob.Status.Attempts == 0
	if isUnrecordedFirst || (isLast && last.Outcome == "") {
		return StillRunning
	}
	return TooLate
}
