// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"crypto/sha256"
	"encoding/binary"
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/rules/ratelimit"
)

// scheduleRetry sets nextAttemptTime after a failed attempt. If the failure pauses the provider, it also pauses the retry
// deadline, so that the outbox does not expire while it waits for the fix.
func scheduleRetry(
	st *v1alpha1.NotificationOutboxStatus, jitterKey string, provider *v1alpha1.NotificationProvider,
	res outcome.Result, now, claimEnds time.Time,
) {
	if last := st.LastAttempt; last.Group != "" && mayDependOnContent(last) {
		// Another member of the group may have caused the failure, so this outbox's retry deadline restarts with its next
		// attempt. The restarts are limited: after maxGroupedFailures, the notification is sent individually.
		st.RetryStartTime = nil
	}
	policy := provider.Spec.Retry
	restartDeadlineAfterLatePause(st, policy, res, now)
	delay := Backoff(policy, jitterKey, st.Attempts)
	// Setting ExcusedSince pauses the retry deadline.
	switch {
	case providerhealth.IsTimeout(res):
		delay = max(delay, timeoutBackoff(policy, st.History))
		if res.Follow == outcome.FollowPause { // Timeouts of several notifications in a row have paused the provider.
			st.ExcusedSince = apiutil.Timestamp(now)
		}
	case res.Follow == outcome.FollowPause:
		delay = policy.MaxBackoff.Duration
		st.ExcusedSince = apiutil.Timestamp(now)
	case res.Follow == outcome.FollowDisable:
		st.ExcusedSince = apiutil.Timestamp(now)
		return // No attempt is scheduled until the provider's configuration changes.
	case !res.IsIdempotent && needsDailyRetry(st, provider, now):
		delay = max(delay, longOutage)
	case res.RetryAfter > 0 && res.Class == outcome.Rejected:
		delay = max(delay, ratelimit.RetryAfter(policy, res.RetryAfter)) // RetryAfter caps the requested delay at maxBackoff.
	}
	at := now.Add(delay)
	if res.Class == outcome.Ambiguous && at.Before(claimEnds) {
		at = claimEnds // The request may still be in progress at the receiver, so wait until its claim has expired.
	}
	st.NextAttemptTime = apiutil.TimestampRoundedUp(at) // The API stores whole seconds, and the retry must not be early.
}

// timeoutBackoff returns the minimum delay after a timeout. The history must end with the attempt that timed out. The delay
// quadruples with each timeout in a row, because a slow receiver may process every request although its response comes too
// late.
func timeoutBackoff(policy v1alpha1.RetryPolicy, history []v1alpha1.Attempt) time.Duration {
	delay := providerhealth.FirstTimeoutBackoff
	earlier := history[:len(history)-1]
	for _, attempt := range slices.Backward(earlier) {
		if attempt.Reason != outcome.ReasonTimeout {
			break
		}
		delay *= 4
	}
	return min(delay, policy.MaxBackoff.Duration)
}

// Backoff returns the delay after an attempt, counted from 1. It lies between initialBackoff and a ceiling that doubles with
// each attempt, up to maxBackoff.
//
// The position in that range looks random, so that notifications that failed together are not retried together. It is derived
// from the key, so the same arguments always give the same delay.
func Backoff(policy v1alpha1.RetryPolicy, key string, attempt int32) time.Duration {
	floor := min(policy.InitialBackoff.Duration, policy.MaxBackoff.Duration)
	exponential := math.Ldexp(float64(floor), int(max(attempt, 0))) // floor * 2^attempt could overflow a Duration.
	ceiling := min(exponential, float64(policy.MaxBackoff.Duration))
	jitter := time.Duration(jitterFraction(key, attempt) * (ceiling - float64(floor)))
	return min(floor+jitter, policy.MaxBackoff.Duration) // Floating-point rounding could exceed maxBackoff.
}

// jitterFraction returns a pseudo-random number in [0, 1) that depends only on key and attempt.
func jitterFraction(key string, attempt int32) float64 {
	sum := sha256.Sum256([]byte(key + "#" + strconv.Itoa(int(attempt))))
	return float64(binary.BigEndian.Uint32(sum[:])) / (1 << 32)
}

// maxPausedSeconds caps excusedSeconds at a hundred years, which fits in a time.Duration.
const maxPausedSeconds = 100 * 365 * 24 * 3600

// RetryDeadline returns the time before which a retry must be due. Time during which the deadline was paused, for example by
// a suspended provider, is added. ok is false if the deadline has not started, as before the first attempt.
func RetryDeadline(st *v1alpha1.NotificationOutboxStatus, policy v1alpha1.RetryPolicy, now time.Time) (at time.Time, ok bool) {
	if st.RetryStartTime == nil {
		return time.Time{}, false
	}
	excused := pausedFor(st, now)
	return st.RetryStartTime.Add(policy.Deadline.Duration + excused), true
}

// pausedFor returns how long the retry deadline has been paused in total.
func pausedFor(st *v1alpha1.NotificationOutboxStatus, now time.Time) time.Duration {
	// ExcusedSeconds is the sum of the pauses that have ended. ExcusedSince is the start of the current pause.
	seconds := min(max(st.ExcusedSeconds, 0), maxPausedSeconds)
	paused := time.Duration(seconds) * time.Second
	if st.ExcusedSince != nil {
		paused += max(now.Sub(st.ExcusedSince.Time), 0) // A replica whose clock is ahead may have written ExcusedSince.
	}
	return paused
}

// runRetryDeadline ensures that the retry deadline is running when an attempt begins. It resumes a paused deadline, and
// starts one that has not started.
func runRetryDeadline(st *v1alpha1.NotificationOutboxStatus, now time.Time) {
	resumeRetryDeadline(st, now)
	if st.RetryStartTime == nil {
		st.RetryStartTime = apiutil.Timestamp(now)
		st.ExcusedSeconds = 0 // Pauses before the start do not extend the deadline.
	}
}

// resumeRetryDeadline ends the pause of the retry deadline, if there is one, and adds the length of the pause to
// excusedSeconds, rounded down.
//
// The length is added even if the deadline has not started. A lost first attempt may be discovered later, and the deadline
// then starts at that attempt, before the pause.
func resumeRetryDeadline(st *v1alpha1.NotificationOutboxStatus, now time.Time) {
	if st.ExcusedSince != nil {
		paused := max(now.Sub(st.ExcusedSince.Time), 0) // A replica whose clock is ahead may have written ExcusedSince.
		st.ExcusedSeconds += int64(paused / time.Second)
	}
	st.ExcusedSince = nil
}

// duplicateLimits caps the ambiguous attempts per reason at a provider without idempotency keys. With these
// reasons the receiver got the request and reported no error, so each attempt may well be another copy.
// Server errors are not listed: they usually mean an outage, which retries must outlast; see needsDailyRetry.
var duplicateLimits = map[string]int{
	outcome.ReasonUnclearAnswer:     3,
	outcome.ReasonTimeout:           5,
	outcome.ReasonConnectionLost:    5,
	outcome.ReasonRequestInProgress: 5,
}

const duplicateLimitMessage = "several attempts had the same ambiguous result and each may have delivered a copy, " +
	"so retries stopped. Last result: "

// hasReachedDuplicateLimit reports whether retries must stop, because too many ambiguous attempts may each have delivered a
// copy. The last attempt must already be in the history. A replay does not reset the count: if the replayed attempt ends in
// the same way, the outbox is held again at once.
func hasReachedDuplicateLimit(st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider) bool {
	if provider.Spec.Idempotency.Mode == v1alpha1.IdempotencyKeyed {
		return false // The receiver drops duplicates.
	}
	last := st.LastAttempt
	limit, isLimited := duplicateLimits[last.Reason]
	if !isLimited || last.Outcome != v1alpha1.OutcomeAmbiguous {
		return false
	}
	copies := 0
	for _, attempt := range st.History {
		if attempt.Outcome == v1alpha1.OutcomeAmbiguous && attempt.Reason == last.Reason {
			copies++
		}
	}
	return copies >= limit
}
