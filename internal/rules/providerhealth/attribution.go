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
// are due together are rejected together. If the provider turns out to be at fault within this time, the first
// ones wait for the fix like all the others.
const AttributionDelay = 5 * time.Second

// isPendingAfterRejection reports whether the last attempt was rejected without finishing the outbox or pausing its
// retry deadline.
func isPendingAfterRejection(st *v1alpha1.NotificationOutboxStatus) bool {
	if apiutil.IsFinished(st) || st.ExcusedSince != nil {
		return false
	}
	last := st.LastAttempt
	return last != nil && last.Outcome == v1alpha1.OutcomeRejected && last.FinishTime != nil
}

// IsPermanentRejection reports whether a reason means that the provider would reject the same request again.
func IsPermanentRejection(reason string) bool {
	return reason == outcome.ReasonRefused || reason == outcome.ReasonIdempotencyKeyConflict
}

// isAttributable reports whether either the notification or the provider can be at fault for a reason.
func isAttributable(reason string) bool {
	return NeedsFixReason(reason) || IsPermanentRejection(reason)
}

// FailureSignature returns a signature that is equal for requests that failed in the same way. It is empty if the result does
// not help to decide whether the notification or the provider is at fault.
func FailureSignature(res outcome.Result, attempt int32) string {
	switch {
	case IsTimeout(res):
		return res.Reason
	case res.Class != outcome.Rejected || !res.HasResponse() || res.Reason == outcome.ReasonQuotaExceeded:
		return ""
	case res.Reason == outcome.ReasonTicketNotFound:
		return "" // Users can delete any number of tickets.
	case outcome.IsPartial(res.Reason):
		return "" // The provider accepted the same message for other recipients.
	case res.Reason == outcome.ReasonIdempotencyKeyConflict && attempt > 1:
		return "" // The provider may know the key from an earlier attempt.
	case res.Follow == outcome.FollowDeadLetter || res.Follow == outcome.FollowPause || res.Follow == outcome.FollowDisable:
		return res.Reason + " " + strconv.Itoa(res.HTTPStatus)
	}
	return ""
}

// streak holds the consecutive requests that failed with the same signature.
type streak struct {
	signature string
	requests  int
	// notifications and namespaces hold distinct values, and only as many as the thresholds need.
	notifications []types.UID
	namespaces    []string
}

func (s streak) add(o Observation) streak {
	if signature := FailureSignature(o.Result, o.Attempt); s.signature != signature {
		s = streak{signature: signature}
	}
	s.requests++
	// RejectsAll applies the threshold of classRejected to a streak of any class.
	needed := max(policies[classify(o.Result)].threshold, policies[classRejected].threshold)
	s.notifications = addDistinct(s.notifications, o.Outbox.UID, needed)
	s.namespaces = addDistinct(s.namespaces, o.Outbox.Namespace, minNamespaces)
	return s
}

// addDistinct does not modify values, which earlier states still refer to.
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
	// PriorIsolated means that the provider has accepted other notifications since it rejected this one. If it
	// rejects this one again, the notification is at fault.
	PriorIsolated
	// PriorUnresolved means that a shared provider rejected the notification and is not known to have accepted any
	// since.
	PriorUnresolved
)

// PriorRejection classifies the last attempt of an outbox. Call it before the next request.
func (s State) PriorRejection(ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider) PriorRejection {
	if s.Pause != nil || !isAttributable(apiutil.LastAttemptReason(&ob.Status)) {
		return PriorNone
	}
	if IsFixedSinceAttempt(&ob.Status, provider) {
		return PriorNone
	}
	if provider.Spec.SharedWith != nil && !s.hasAcceptedSince(ob.Status.LastAttempt) {
		return PriorUnresolved
	}
	// A provider that is not shared must have accepted a request, possibly from another replica. Otherwise it would
	// still be paused, or the outbox would have finished.
	return PriorIsolated
}

func (s State) hasAcceptedSince(attempt *v1alpha1.Attempt) bool {
	return attempt.StartTime == nil || s.lastAccepted.After(attempt.StartTime.Time)
}

// observeRejection decides whether the notification or the provider is at fault for a result that has a signature.
func (s *State) observeRejection(o Observation) outcome.Follow {
	class := classify(o.Result)
	isIsolated := o.Prior == PriorIsolated
	if isIsolated && class == classRejected {
		return outcome.FollowDeadLetter // The provider accepts others, so the notification is at fault.
	}
	if isIsolated && class == classMisconfigured {
		return outcome.FollowRetry // The provider accepts others, so it is not paused for this one.
	}
	// An isolated failure is judged on its own, and does not add to the streak.
	evidence := streak{}.add(o)
	if !isIsolated {
		s.streak = s.streak.add(o)
		evidence = s.streak
	}
	p := policies[class]
	hasReachedThreshold := len(evidence.notifications) >= p.threshold

	// An earlier pause shows that other namespaces are affected, even if this process has just started.
	isSingleTenant := o.Provider.Spec.SharedWith != nil && len(evidence.namespaces) < minNamespaces && s.Pause == nil
	if isSingleTenant { // One namespace must not pause a shared provider for the others.
		if class == classRejected && (hasReachedThreshold || o.Prior == PriorUnresolved) {
			return outcome.FollowRetryRejection
		}
		return outcome.FollowRetry
	}

	wasPausedForThis := s.Pause != nil && s.Pause.Reason == p.reason
	// A TimesOut pause without a length was only a report; see below.
	isFailedProbe := wasPausedForThis && (class == classRejected || s.lastPauseLength(p.reason) > 0)
	if hasReachedThreshold || isFailedProbe {
		s.pause(class, o)
		if class == classGone {
			return outcome.FollowDisable
		}
		return outcome.FollowPause
	}
	if class == classTimeout && evidence.requests >= p.threshold {
		// Repeated timeouts of too few notifications prove little. The provider reports the problem, but other
		// notifications probe it at once.
		s.publish(newPause(class, o, reportOnly), o)
	}
	return outcome.FollowRetry // For a permanent rejection, see AttributionDelay.
}

// ObservePeer returns the state after another replica has recorded the last attempt of an outbox. Each replica sends
// only some of the requests, so it also counts the rejections that the others could not attribute yet.
func ObservePeer(
	s State, provider *v1alpha1.NotificationProvider, ob *v1alpha1.NotificationOutbox, isUnattributed bool, now time.Time,
) State {
	st := &ob.Status
	if s.Pause != nil || !isPendingAfterRejection(st) {
		return s
	}
	last := st.LastAttempt
	if !isAttributable(last.Reason) || IsFixedSinceAttempt(st, provider) {
		return s
	}
	if last.Group != "" {
		return s // One request would count once for each member.
	}
	if provider.Spec.SharedWith != nil {
		// The rejections of a single tenant are retried, so they count only while they are recent.
		isRecent := now.Sub(last.FinishTime.Time) < AttributionDelay
		isUnattributed = (isUnattributed || isRecent) && !s.hasAcceptedSince(last)
	}
	if !isUnattributed {
		return s
	}
	res := outcome.Result{
		Class: outcome.Rejected, Follow: outcome.FollowDeadLetter,
		Reason: last.Reason, HTTPStatus: int(last.HTTPStatus), Message: last.Message,
	}
	if NeedsFixReason(last.Reason) {
		res.Follow = outcome.FollowPause
	}
	return s.update(provider, func(s *State) {
		s.observeRejection(Observation{Provider: provider, Outbox: ob, Attempt: last.Number, Result: res, Now: now})
	})
}
