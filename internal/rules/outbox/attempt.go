// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"math"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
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
	// Route is the result of CurrentRoute.
	apiutil.Route
	// DeferredSince is the result of the function DeferredSince.
	DeferredSince time.Time
	// Group is the GroupID of the message, or "" if the notification is sent individually.
	Group string
	// At is when the attempt started.
	At time.Time
}

// For returns the attempt with its route. The facts must be those from before the attempt was counted.
func (a RunningAttempt) For(f Facts) RunningAttempt {
	a.Route = CurrentRoute(f)
	a.DeferredSince = DeferredSince(f)
	return a
}

// LostAttempt describes an attempt whose holder never recorded an outcome, as found when its claim is taken over.
type LostAttempt struct {
	// Holder is the former holder of the claim.
	Holder string
	// Route is the presumed route of the attempt.
	apiutil.Route
	// Since is when the Lease was created, which precedes any request. It is nil if unknown.
	Since *metav1.Time
}

// BeginAttempt returns a new attempt and the status that counts it. The caller must write that status before it sends the
// request (I8). The caller also fills in the attempt's Route and Group. The dispatcher skips BeginAttempt if the outbox
// is in StateNew and it has just created the Lease, because that Lease already records the first attempt.
//
// If an earlier attempt was lost, it is recorded first; see RecordLostAttempt.
func BeginAttempt(
	ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, lost *LostAttempt, holder string, now time.Time,
) (v1alpha1.NotificationOutboxStatus, RunningAttempt) {
	st := RecordLostAttempt(ob, lost)
	if isEarlyRetry(&st, provider, now) {
		st.EarlyRetries++
	}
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

// RecordLostAttempt returns the status in which a lost attempt is recorded as Ambiguous. An attempt is lost if the replica
// that made it never recorded an outcome, for example because it crashed. If no attempt was lost, the status is unchanged.
//
// A lost retry shows in the status, as an attempt without an outcome. A lost first attempt leaves only its Lease behind.
// The caller therefore passes lost if the Lease shows that a holder may have sent a request, and nil otherwise.
func RecordLostAttempt(ob *v1alpha1.NotificationOutbox, lost *LostAttempt) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	var attempt v1alpha1.Attempt
	switch state := StateOf(ob); {
	case state == StateInFlight:
		attempt = *st.LastAttempt
	case state == StateNew && lost != nil:
		// The holder comes from the Lease, and the outbox's CRD allows only 253 characters.
		attempt = v1alpha1.Attempt{
			Number: 1, Holder: apiutil.Truncate(lost.Holder, 253), StartTime: lost.Since,
			Recipient: lost.Recipient, NamespaceRecipient: lost.NamespaceRecipient,
		}
		countLostFirstAttempt(&st, lost.Since)
	default:
		return st
	}
	attempt.Outcome = v1alpha1.OutcomeAmbiguous
	attempt.Reason = v1alpha1.ReasonHolderLost
	attempt.Message = "the process that made this attempt did not record its outcome"
	appendHistory(&st, attempt)
	return st
}

// countLostFirstAttempt counts a first attempt that left a Lease but no status. The idempotency window and the retry
// deadline start at startTime, when the Lease was created. startTime is nil if that time is unknown.
func countLostFirstAttempt(st *v1alpha1.NotificationOutboxStatus, startTime *metav1.Time) {
	st.Attempts = 1
	if startTime == nil {
		return
	}
	st.FirstAttemptTime = apiutil.Timestamp(startTime.Time)
	st.RetryStartTime = apiutil.Timestamp(startTime.Time)
	if st.ExcusedSince != nil && st.ExcusedSince.Before(startTime) {
		// The retry deadline is paused, for example by a suspended provider. Only the time after the attempt may extend the
		// deadline. The pause is kept, because the provider may have been suspended again after the attempt.
		st.ExcusedSince = apiutil.Timestamp(startTime.Time)
	}
}

// appendHistory records a finished attempt, and drops the oldest ones beyond MaxHistory. Dropped rejections are counted, so
// that apiutil.MayHaveArrived can still prove that every attempt was rejected.
func appendHistory(st *v1alpha1.NotificationOutboxStatus, attempt v1alpha1.Attempt) {
	st.LastAttempt = &attempt
	st.History = append(st.History, attempt)
	for len(st.History) > MaxHistory {
		if st.History[0].Outcome == v1alpha1.OutcomeRejected {
			st.EarlierRejections++
		}
		st.History = st.History[1:]
	}
}

// RecordOutcome returns the status after an attempt has ended: the outbox either finishes or stays pending for a retry.
// claimEnds is when the attempt's claim expires, as of the response. An ambiguous attempt is not retried before then.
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
	countAttempt(&st, start)
	// IsFixedSinceAttempt compares with this time to detect a later configuration change, which skips the backoff.
	st.ObservedCorrectionTime = providerhealth.LastConfigChange(provider)
	// The guarantee is computed for the time of the response, not for the start of the attempt. A slow request can reach
	// the receiver after the idempotency window has ended, when the receiver has forgotten the key.
	st.Guarantee = GuaranteeNow(&ob.Spec, &st, provider, now)
	appendHistory(&st, attemptOf(start, res, now))
	trackServerErrors(&st, now)

	message := apiutil.Truncate(res.Message, 1024)
	if IsTicketUnconfirmed(ob) {
		message += "; " + describeUnknownTicket(ob)
	}
	if res.IsComplete() && IsTicketUnconfirmed(ob) {
		// The known ticket is closed, but the item was deleted before it could report another one, for example during a retry.
		finish(&ob.Spec, &st, v1alpha1.OutboxDeadLettered, provider, now)
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionTicketUnconfirmed) // Otherwise no replay could succeed.
		setDelivered(&st, metav1.ConditionFalse, outcome.ReasonTicketNotFound, message, ob.Generation, now)
		return st
	}
	if res.IsComplete() {
		st.SentTime = apiutil.Timestamp(now)
		st.Receipt = apiutil.Truncate(res.Receipt, 1024)
		st.TicketIdentity = res.TicketIdentity
		finish(&ob.Spec, &st, v1alpha1.OutboxSent, provider, now)
		setDelivered(&st, metav1.ConditionTrue, v1alpha1.ReasonSent, message, ob.Generation, now)
		return st
	}

	if res.IsComment {
		st.Receipt = res.Receipt // The ticket was updated, and only the comment is missing.
		st.TicketIdentity = res.TicketIdentity
	}
	reason := res.Reason
	mayBeDuplicated := res.Class == outcome.Ambiguous && !res.IsIdempotent // The update of a ticket is idempotent.
	// After a permanent rejection, such as HTTP 400, FollowRetry does not mean a retry yet. It means that it is still
	// unknown whether the notification or the provider is at fault.
	awaitsAttribution := res.Follow == outcome.FollowRetry && providerhealth.IsPermanentRejection(res.Reason)
	switch {
	case awaitsAttribution:
		// No retry is scheduled. checkAttribution later dead-letters the outbox or allows a retry.
		st.Phase = v1alpha1.OutboxPending
		message += rejectionAdvice(ob, res)
	case res.Follow == outcome.FollowHold:
		// The sender requires a user's decision, whatever onAmbiguous is. For example, a tracker has returned no ticket ID.
		finish(&ob.Spec, &st, v1alpha1.OutboxHeld, provider, now)
	case res.Follow == outcome.FollowDeadLetter:
		finish(&ob.Spec, &st, v1alpha1.OutboxDeadLettered, provider, now)
		message += rejectionAdvice(ob, res)
	case mayBeDuplicated && !res.IsComment && provider.Spec.OnAmbiguous == v1alpha1.AmbiguousHold:
		finish(&ob.Spec, &st, v1alpha1.OutboxHeld, provider, now)
		reason = v1alpha1.ReasonAmbiguousOutcome
	case mayBeDuplicated && hasReachedDuplicateLimit(&st, provider):
		finish(&ob.Spec, &st, v1alpha1.OutboxHeld, provider, now)
		reason = v1alpha1.ReasonDuplicateLimitReached
		message = duplicateLimitMessage + message
	default:
		st.Phase = v1alpha1.OutboxPending
		// Another replica may have blocked the outbox during the attempt, which must not seem to have paused the provider.
		resumeRetryDeadline(&st, now)
		// The members of a group get the same jitter, so that they are retried together.
		jitterKey := cmp.Or(start.Group, ob.Spec.IdempotencyKey)
		scheduleRetry(&st, jitterKey, provider, res, now, claimEnds)
		scheduleReroute(&st, provider.Spec.Retry, now)
		if providerhealth.IsTimeout(res) && !isCrossNamespace {
			message += timeoutAdvice(provider)
		}
		if !res.IsIdempotent && needsDailyRetry(&st, provider, now) {
			message += dailyRetryAdvice
		}
	}
	setDelivered(&st, metav1.ConditionFalse, reason, message+decisionAdvice(ob, &st, reason), ob.Generation, now)
	return st
}

// countAttempt sets the attempt count and the start times when an attempt has ended. For a retry, they are already stored.
// A first attempt usually skips the status write before its request, so they are still missing.
func countAttempt(st *v1alpha1.NotificationOutboxStatus, start RunningAttempt) {
	st.FirstAttemptTime = cmp.Or(st.FirstAttemptTime, apiutil.Timestamp(start.At))
	if st.RetryStartTime == nil {
		runRetryDeadline(st, start.At)
	}
	st.Attempts = start.Number
	st.NextAttemptTime = nil
}

// RecordAbort returns the status after an attempt was aborted before its request was sent. Without this record, the next
// holder of the claim would assume that the request may have been sent.
//
// An attempt that the status already counts, such as a retry, gets the outcome Rejected. A first attempt that only its
// Lease shows stays uncounted. Its nextAttemptTime then shows that nothing was sent; see StateRequeued.
func RecordAbort(
	ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, start RunningAttempt, now time.Time,
) v1alpha1.NotificationOutboxStatus {
	res := outcome.NotSent(outcome.ReasonCancelled, "the attempt was cancelled before the request was sent")
	st := *ob.Status.DeepCopy()
	if st.Attempts > 0 {
		st = RecordOutcome(ob, provider, start, res, now, now) // claimEnds matters only for an ambiguous outcome.
	}
	st.Phase = v1alpha1.OutboxPending
	st.NextAttemptTime = apiutil.Timestamp(now) // The receiver has not failed, so there is no backoff.
	setDelivered(&st, metav1.ConditionFalse, res.Reason, res.Message, ob.Generation, now)
	return st
}

// attemptOf returns the history entry for a completed attempt. The reason and the message are cut to the CRD's limits.
func attemptOf(start RunningAttempt, res outcome.Result, now time.Time) v1alpha1.Attempt {
	attempt := v1alpha1.Attempt{
		Number: start.Number, Holder: start.Holder, Recipient: start.Recipient, NamespaceRecipient: start.NamespaceRecipient, Group: start.Group,
		StartTime: apiutil.Timestamp(start.At), FinishTime: apiutil.Timestamp(now),
		Outcome: v1alpha1.AttemptOutcome(res.Class),
		Reason:  apiutil.Truncate(res.Reason, 128),
		Message: apiutil.Truncate(res.Message, 2048),
	}
	// An expired deferral keeps its start too. While the namespace's address is deferred as well, the assignee's would otherwise
	// begin a new hour whenever the history drops its last deferral, and the default recipient would not get its turn.
	if isDeferral(res) || res.IsExpiredDeferral {
		attempt.DeferredSince = deferralStart(start)
	}
	// The CRD rejects a status outside this range.
	if res.HTTPStatus >= 100 && res.HTTPStatus <= 999 {
		attempt.HTTPStatus = int32(res.HTTPStatus)
	}
	return attempt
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

// StateOfAttempt returns what the outbox shows about an attempt, and thus whether its holder may still record the outcome.
func StateOfAttempt(ob *v1alpha1.NotificationOutbox, start RunningAttempt) AttemptState {
	last := ob.Status.LastAttempt
	isLast := last != nil && last.Number == start.Number && last.Holder == start.Holder
	// An outcome with the reason HolderLost was written by another replica, which took over the claim. The real outcome of
	// the attempt is not stored in that case.
	if isLast && last.Outcome != "" && last.Reason != v1alpha1.ReasonHolderLost {
		return AlreadyRecorded
	}
	if apiutil.IsFinished(&ob.Status) {
		return TooLate
	}
	if isLast && last.Outcome == "" {
		return StillRunning
	}
	// The first attempt does not appear in the status until it has an outcome.
	if start.Number == 1 && last == nil && ob.Status.Attempts == 0 {
		return StillRunning
	}
	return TooLate
}
