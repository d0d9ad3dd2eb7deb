// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"slices"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// AttributionDelay is how long a permanently rejected notification waits before it is dead-lettered. Notifications that
// are due together are rejected together. If the provider turns out to be at fault within this time, even the
// notifications that were rejected first wait for the fix.
const AttributionDelay = 5 * time.Second

// isPendingAfterRejection reports whether the last attempt of an unfinished outbox was rejected. It is false while the
// outbox's retry deadline is paused (ExcusedSince), for example because that rejection has already paused the provider.
func isPendingAfterRejection(status *v1alpha1.NotificationOutboxStatus) bool {
	if apiutil.IsFinished(status) || status.ExcusedSince != nil {
		return false
	}
	last := status.LastAttempt
	return last != nil && last.Outcome == v1alpha1.OutcomeRejected && last.FinishTime != nil
}

// WasRouteRejected reports whether the receiver rejected a route's channel or address in one of an outbox's recorded attempts.
func WasRouteRejected(ob *v1alpha1.NotificationOutbox, route apiutil.Route) bool {
	return slices.ContainsFunc(ob.Status.History, func(attempt v1alpha1.Attempt) bool {
		return attempt.Reason == outcome.ReasonRecipientRefused && apiutil.RouteOf(&attempt).Target() == route.Target()
	})
}

// IsPermanentRejection reports whether a reason means that the provider would reject the same request again.
func IsPermanentRejection(reason string) bool {
	return reason == outcome.ReasonRefused || reason == outcome.ReasonIdempotencyKeyConflict
}

// isAttributable reports whether a rejection with this reason could be the fault of either the notification or the
// provider, so that only the results of other notifications can decide.
func isAttributable(reason string) bool {
	return NeedsFixReason(reason) || IsPermanentRejection(reason)
}

// FailureSignature returns a text that is equal for requests that failed in the same way, such as "Refused 400". If
// different notifications fail with the same signature, the provider is probably at fault. The signature is empty for a
// result that must not count towards that conclusion.
func FailureSignature(res outcome.Result, attempt int32) string {
	if IsTimeout(res) {
		return res.Reason
	}
	if res.Class != outcome.Rejected || !res.HasResponse() {
		return "" // The receiver did not reject the request.
	}
	switch {
	case res.Reason == outcome.ReasonQuotaExceeded:
		return "" // A used-up quota pauses the provider at once, without a comparison.
	case outcome.IsTicketLost(res.Reason):
		return "" // Users can delete any number of tickets while the provider works.
	case outcome.IsPartial(res.Reason):
		return "" // The provider accepted the same message for other recipients.
	case res.Reason == outcome.ReasonIdempotencyKeyConflict && attempt > 1:
		return "" // An earlier attempt of the same notification may have caused the conflict.
	}
	stopsRetries := res.Follow == outcome.FollowDeadLetter || res.Follow == outcome.FollowPause || res.Follow == outcome.FollowDisable
	if !stopsRetries {
		return "" // The rejection is temporary, such as a 429.
	}
	return res.Reason + " " + strconv.Itoa(res.HTTPStatus)
}

// streak holds the consecutive requests that failed with the same signature.
type streak struct {
	signature string
	requests  int
	// notifications and namespaces hold distinct values, and only as many as the thresholds need.
	notifications []types.UID
	namespaces    []string
}

// add returns the streak with one more failed request. A failure with another signature starts a new streak.
func (s streak) add(o Observation) streak {
	if signature := FailureSignature(o.Result, o.Attempt); s.signature != signature {
		s = streak{signature: signature}
	}
	s.requests++
	// The list is compared with two thresholds: that of the failure's class, and in RejectsAll that of classRejected.
	needed := max(policies[classify(o.Result)].threshold, policies[classRejected].threshold)
	s.notifications = addDistinct(s.notifications, o.Outbox.UID, needed)
	s.namespaces = addDistinct(s.namespaces, o.Outbox.Namespace, minNamespaces)
	return s
}

// addDistinct appends value, unless values already contains it or has limit elements. It appends to a copy, because
// earlier States share the slice.
func addDistinct[T comparable](values []T, value T, limit int) []T {
	if len(values) >= limit || slices.Contains(values, value) {
		return values
	}
	return append(slices.Clip(values), value)
}

// RejectsAll reports whether so many different notifications failed in a row that the provider may be at fault.
func (s State) RejectsAll() bool {
	return len(s.streak.notifications) >= policies[classRejected].threshold
}

// PriorRejection describes what an earlier rejection of a notification means for the next one.
type PriorRejection int

const (
	// PriorNone means that no earlier rejection is relevant.
	PriorNone PriorRejection = iota
	// PriorIsolated means that the provider rejected the notification and has accepted others since. A second rejection
	// then shows that the notification is at fault.
	PriorIsolated
	// PriorUnresolved means that a shared provider rejected the notification and is not known to have accepted any
	// since.
	PriorUnresolved
)

// PriorRejection reports whether the provider has accepted other notifications since it rejected the last attempt of an
// outbox. Call it before the next attempt. If that attempt is rejected too, Observe uses the result to decide whether the
// notification or the provider is at fault.
func (s State) PriorRejection(ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider) PriorRejection {
	if s.Pause != nil {
		return PriorNone // The provider was paused, so the rejection may have been its fault.
	}
	if !isAttributable(apiutil.LastAttemptReason(&ob.Status)) {
		return PriorNone
	}
	if IsFixedSinceAttempt(&ob.Status, provider) {
		return PriorNone // The rejection was for an earlier configuration.
	}
	if provider.Spec.SharedWith == nil {
		// Such a rejection either dead-letters the outbox or pauses the provider. The outbox is being retried and the
		// pause is gone, so the provider must have accepted a request since, possibly from another replica.
		return PriorIsolated
	}
	// Rejections in only one namespace never pause a shared provider, so it may be broken although it has no pause.
	if s.hasAcceptedSince(ob.Status.LastAttempt) {
		return PriorIsolated
	}
	return PriorUnresolved
}

// hasAcceptedSince reports whether the provider accepted a request of this replica that started after the attempt. An
// attempt without a start time counts as older than any request.
func (s State) hasAcceptedSince(attempt *v1alpha1.Attempt) bool {
	return attempt.StartTime == nil || s.lastAccepted.After(attempt.StartTime.Time)
}

// observeRejection decides whether the notification or the provider is at fault for a failure that has a
// FailureSignature. It pauses a provider that is at fault, and returns the next step for the notification.
func (s *State) observeRejection(o Observation) outcome.Follow {
	class := classify(o.Result)
	if o.Result.Follow == outcome.FollowPause && scopeOf(o.Result, o.Provider) == v1alpha1.PauseScopeDefaultRecipient {
		// The receiver has named the cause, which depends on neither the notification nor its namespace.
		s.pause(class, o)
		return outcome.FollowPause
	}
	if o.Prior != PriorIsolated {
		s.streak = s.streak.add(o)
		return s.attributeStreak(s.streak, o)
	}
	// The notification has failed again, although the provider accepted others between the two attempts.
	if class == classRejected {
		return outcome.FollowDeadLetter // The notification is at fault.
	}
	if class == classMisconfigured || class == classNotFound {
		return outcome.FollowRetry // The provider works for other notifications, so this 401 or 404 must not pause it.
	}
	// A timeout or a removed endpoint is evaluated as a separate streak of one failure. s.streak stays unchanged.
	return s.attributeStreak(streak{}.add(o), o)
}

// attributeStreak pauses the provider if a streak of failures shows that the provider is at fault. o is the last failure
// of the streak. The result is the next step for o's notification.
func (s *State) attributeStreak(failures streak, o Observation) outcome.Follow {
	class := classify(o.Result)
	threshold := policies[class].threshold
	hasReachedThreshold := len(failures.notifications) >= threshold

	if s.affectsOneTenant(failures, o.Provider) { // One namespace must not pause a shared provider for the others.
		mayBeProviderFault := hasReachedThreshold || o.Prior == PriorUnresolved
		if class == classRejected && mayBeProviderFault {
			return outcome.FollowRetryRejection // Retry the notification after a backoff instead of dead-lettering it.
		}
		// After a permanent rejection, the outbox waits for AttributionDelay, and is then dead-lettered unless RejectsAll
		// has become true. Any other failure, such as a 401, is retried.
		return outcome.FollowRetry
	}
	if hasReachedThreshold || s.isFailedProbe(class, o) {
		s.pause(class, o)
		if class == classGone {
			return outcome.FollowDisable
		}
		return outcome.FollowPause
	}
	if class == classTimeout && failures.requests >= threshold {
		// Several requests timed out, but they belong to too few notifications to blame the provider. For example, one
		// notification timed out three times. Report the problem in the provider's status without delaying any request.
		s.publish(newPause(class, o, reportOnly), o)
	}
	// The provider is not known to be at fault. After a timeout, FollowRetry leads to a retry. After a permanent rejection,
	// the outbox waits for AttributionDelay and is then dead-lettered.
	return outcome.FollowRetry
}

// affectsOneTenant reports whether a provider is shared, and is known to fail for only one namespace.
func (s *State) affectsOneTenant(failures streak, provider *v1alpha1.NotificationProvider) bool {
	if provider.Spec.SharedWith == nil {
		return false
	}
	if s.isPausedForAll() {
		return false // The pause shows that several namespaces are affected, even if this replica has seen only one.
	}
	return len(failures.namespaces) < minNamespaces
}

// isFailedProbe reports whether a rejection or a timeout repeats the fault for which the provider was last paused. The
// request then was the probe after that pause, and its failure pauses the provider again without a new streak.
func (s *State) isFailedProbe(class failureClass, o Observation) bool {
	reason := policies[class].reason
	if s.Pause == nil || s.Pause.Reason != reason {
		return false // A class whose policy has no reason, such as classGone, always ends here.
	}
	if !s.isPausedForAll() && !o.Result.IsRecipientFailure {
		return false // For example, the default mailbox is full, and another message is too large.
	}
	if class == classRejected {
		return true
	}
	// The class is classTimeout. A TimesOut pause of length reportOnly is only a warning in the status. The provider was
	// not really paused, so the request was not a probe.
	return s.lastPauseLength(reason) > reportOnly
}

// ObservePeer returns the state after counting a rejection that another replica has recorded as the last attempt of an
// outbox. Each replica sends only some of the requests, so its own rejections alone may never reach a threshold.
// isUnattributed is true while the outbox waits for AttributionDelay to pass.
func ObservePeer(
	s State, provider *v1alpha1.NotificationProvider, ob *v1alpha1.NotificationOutbox, isUnattributed bool, now time.Time,
) State {
	if s.isPausedForAll() {
		return s // The rejections are counted only to decide on a first pause.
	}
	if !isAttributableRejection(&ob.Status, provider) {
		return s
	}
	last := ob.Status.LastAttempt
	shouldCount := isUnattributed
	if provider.Spec.SharedWith != nil {
		// After a rejection by a shared provider, an outbox may be scheduled for a retry, so isUnattributed can be false.
		// Count every rejection that is younger than AttributionDelay too. Count none that an accepted request followed.
		isRecent := now.Sub(last.FinishTime.Time) < AttributionDelay
		shouldCount = (isUnattributed || isRecent) && !s.hasAcceptedSince(last)
	}
	if !shouldCount {
		return s
	}
	// The other replica has already chosen the outbox's next step, so the result of observeRejection is not needed.
	observation := Observation{Provider: provider, Outbox: ob, Attempt: last.Number, Result: toRejection(last), Now: now}
	return s.update(provider, func(s *State) { s.observeRejection(observation) })
}

// isAttributableRejection reports whether the last attempt of an outbox is a rejection that can count against the
// current configuration of the provider.
func isAttributableRejection(status *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider) bool {
	if !isPendingAfterRejection(status) || !isAttributable(status.LastAttempt.Reason) {
		return false
	}
	if IsFixedSinceAttempt(status, provider) {
		return false // The rejection was for an earlier configuration.
	}
	// Ignore a grouped message. Each of its outboxes records the same request, so one rejection would count several times.
	return status.LastAttempt.Group == ""
}

// toRejection rebuilds the result of a request from the rejected attempt that an outbox stores.
// An attempt does not store Follow, so Follow is derived from the reason.
func toRejection(attempt *v1alpha1.Attempt) outcome.Result {
	follow := outcome.FollowDeadLetter
	if NeedsFixReason(attempt.Reason) {
		follow = outcome.FollowPause
	}
	return outcome.Result{
		Class:      outcome.Rejected,
		Follow:     follow,
		Reason:     attempt.Reason,
		HTTPStatus: int(attempt.HTTPStatus),
		Message:    attempt.Message,
	}
}
