// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// The default retry deadline outlasts any outage. These rules limit the harm of retrying for so long.

const (
	// longOutage is how long failures last before the rules apply, and also the delay of a daily retry.
	longOutage = 24 * time.Hour
	// minServerErrors is how many attempts in the history must be server errors for a daily retry. A receiver that is down
	// may return a few while it starts.
	minServerErrors = MaxHistory / 2
	// minKeyWindow is the shortest idempotency window that limits copies. A receiver that keeps a key for 30 seconds
	// would post almost every retry.
	minKeyWindow = time.Hour
)

const dailyRetryAdvice = "; the receiver has failed for a day and may post a copy each time, so it gets one attempt a day; " +
	"after fixing it, test the provider to retry at once"

// isServerError reports whether the receiver itself failed, possibly after it had posted the message. 502, 503 and 504
// usually mean that the request did not reach it.
func isServerError(attempt *v1alpha1.Attempt) bool {
	const badGateway, gatewayTimeout = 502, 504
	isFromGateway := attempt.HTTPStatus == badGateway || attempt.HTTPStatus == gatewayTimeout
	return attempt.Reason == outcome.ReasonServerError && !isFromGateway
}

func countServerErrors(history []v1alpha1.Attempt) int {
	count := 0
	for i := range history {
		if isServerError(&history[i]) {
			count++
		}
	}
	return count
}

// trackServerErrors updates serverErrorsSince after an attempt, because the history covers only about an hour. One other
// result, such as a 502 during a deployment, does not restart the count.
func trackServerErrors(st *v1alpha1.NotificationOutboxStatus, now time.Time) {
	if countServerErrors(st.History) == 0 {
		st.ServerErrorsSince = nil
		return
	}
	st.ServerErrorsSince = cmp.Or(st.ServerErrorsSince, apiutil.Timestamp(now))
}

// needsDailyRetry reports whether the usual backoff could cause endless copies. The last attempt must be in the history,
// and the retry deadline must not be paused.
func needsDailyRetry(st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider, now time.Time) bool {
	keys := provider.Spec.Idempotency
	if keys.Mode == v1alpha1.IdempotencyKeyed && keys.Window.Duration >= minKeyWindow {
		return false
	}
	if !isServerError(st.LastAttempt) || countServerErrors(st.History) < minServerErrors {
		return false
	}
	if st.RetryStartTime == nil {
		return false // Another member of a group may have caused the failures.
	}
	retried := now.Sub(st.RetryStartTime.Time) - pausedFor(st, now)
	if retried < longOutage {
		return false // For example, the provider was suspended over the weekend.
	}
	return now.Sub(st.ServerErrorsSince.Time) >= longOutage
}

// hasDailyRetry reports whether the last attempt of an outbox has scheduled the next for a day later.
func hasDailyRetry(st *v1alpha1.NotificationOutboxStatus) bool {
	if st.NextAttemptTime == nil || st.LastAttempt == nil || st.LastAttempt.FinishTime == nil {
		return false
	}
	return isServerError(st.LastAttempt) && st.NextAttemptTime.Sub(st.LastAttempt.FinishTime.Time) >= longOutage
}

// AwaitsRecovery reports whether the provider's next accepted request brings the daily retry of an outbox forward. That happens only
// once, because the receiver may fail on this message alone, and post a copy each time.
func AwaitsRecovery(st *v1alpha1.NotificationOutboxStatus) bool {
	return hasDailyRetry(st) && st.EarlyRetries == 0
}

func hasRecovered(f Facts) bool {
	st := &f.Outbox.Status
	return AwaitsRecovery(st) && f.LastAccepted.After(st.LastAttempt.FinishTime.Time)
}

// isEarlyRetry reports whether only hasRecovered explains an attempt that begins now.
func isEarlyRetry(st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider, now time.Time) bool {
	return hasDailyRetry(st) && now.Before(st.NextAttemptTime.Time) && !providerhealth.IsFixedSinceAttempt(st, provider)
}

// awaitsDailyRetry reports whether a sibling has a daily retry that is not due yet. A configuration change or a recovery makes it due.
func awaitsDailyRetry(f Facts, s sibling) bool {
	if s.outbox == nil || !hasDailyRetry(&s.outbox.Status) {
		return false
	}
	f.Outbox = s.outbox
	return NextAttempt(f).After(f.Now)
}

// hasFailedForADay reports whether a pending outbox has failed again a day after its first attempt or its replay.
func hasFailedForADay(st *v1alpha1.NotificationOutboxStatus) bool {
	if apiutil.IsFinished(st) || len(st.History) == 0 {
		return false
	}
	return daysOfFailure(st, &st.History[len(st.History)-1]) > 0
}

// BeginsDayOfFailures reports whether the last attempt of a pending outbox is its first failure on a further day.
func BeginsDayOfFailures(st *v1alpha1.NotificationOutboxStatus) bool {
	last := len(st.History) - 1
	if apiutil.IsFinished(st) || last < 1 {
		return false
	}
	return daysOfFailure(st, &st.History[last]) > daysOfFailure(st, &st.History[last-1])
}

// daysOfFailure returns the whole days for which an outbox had been retried when an attempt began.
func daysOfFailure(st *v1alpha1.NotificationOutboxStatus, attempt *v1alpha1.Attempt) int {
	if st.RetryStartTime == nil || attempt.StartTime == nil {
		return 0
	}
	retried := max(attempt.StartTime.Sub(st.RetryStartTime.Time), 0) // The attempt may precede a replay.
	return int(retried / longOutage)
}
