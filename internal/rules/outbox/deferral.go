// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// maxDeferral is how long a mail server may defer the address of an assignee or a namespace before its fallback is notified.
// Greylisting ends well before that, whereas a full mailbox can last for weeks.
const maxDeferral = time.Hour

// isDeferral reports whether the receiver temporarily rejected only the message's own recipient.
func isDeferral(res outcome.Result) bool {
	return res.IsRecipientSpecific && res.IsRecipientFailure && res.Reason == outcome.ReasonUnavailable
}

// DeferredSince returns since when the receiver has deferred the current recipient of an outbox, or the zero time if it
// has not.
//
// A new notification continues the count of its siblings. Otherwise, with "repeatEvery: 30m", each repeat would take the
// place of the previous one before that is rerouted.
func DeferredSince(f Facts) time.Time {
	recipient := CurrentRoute(f).Target()
	if recipient == "" {
		return time.Time{}
	}
	if own := lastDeferral(f.Outbox, recipient); own != nil {
		return own.DeferredSince.Time
	}
	var since, lastDelivery time.Time
	for _, other := range listRelatedOutboxes(f) {
		if other.Status.Phase == v1alpha1.OutboxSent && DeliveredTo(other) == recipient {
			lastDelivery = datetime.Later(lastDelivery, apiutil.TimeOf(other.Status.SentTime))
		}
		// An old deferral, such as the greylisting of last week's reminder, shows nothing about the present.
		deferral := lastDeferral(other, recipient)
		if deferral != nil && f.Now.Sub(apiutil.TimeOf(deferral.FinishTime)) <= maxDeferral {
			since = datetime.Later(since, deferral.DeferredSince.Time)
		}
	}
	if !lastDelivery.Before(since) {
		return time.Time{}
	}
	return since
}

// listRelatedOutboxes returns the known outboxes with the same item and provider. One may be listed twice.
func listRelatedOutboxes(f Facts) []*v1alpha1.NotificationOutbox {
	var related []*v1alpha1.NotificationOutbox
	siblings, _ := listSiblings(f)
	for _, s := range siblings {
		if ob := findOutboxOf(f, s.Intent); ob != nil {
			related = append(related, ob)
		}
	}
	if f.ListRepeats == nil {
		return related
	}
	repeats := f.ListRepeats() // The item does not list its earlier repeats.
	for i := range repeats {
		related = append(related, &repeats[i])
	}
	return related
}

// lastDeferral returns the latest attempt in which a recipient was deferred, or nil.
func lastDeferral(ob *v1alpha1.NotificationOutbox, recipient v1alpha1.Recipient) *v1alpha1.Attempt {
	for _, attempt := range slices.Backward(ob.Status.History) {
		if apiutil.RouteOf(&attempt).Target() == recipient && attempt.DeferredSince != nil {
			return &attempt
		}
	}
	return nil
}

// deferralStart returns since when the recipient of a deferred attempt has been deferred.
func deferralStart(start RunningAttempt) *metav1.Time {
	if start.DeferredSince.IsZero() {
		return apiutil.Timestamp(start.At)
	}
	return apiutil.Timestamp(start.DeferredSince)
}

// rerouteTime returns when a deferral that began at since has lasted too long.
func rerouteTime(st *v1alpha1.NotificationOutboxStatus, policy v1alpha1.RetryPolicy, since, now time.Time) time.Time {
	available := policy.Deadline.Duration
	if deadline, hasStarted := RetryDeadline(st, policy, now); hasStarted {
		available = min(available, deadline.Sub(since)) // An outage may have used up most of the time.
	}
	return since.Add(min(maxDeferral, available/2))
}

// ExpireDeferral turns a deferral that has lasted too long into a permanent rejection, which RerouteRejection then reroutes.
// Any other result is returned unchanged.
func ExpireDeferral(
	res outcome.Result, ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, start RunningAttempt, now time.Time,
) outcome.Result {
	if !isDeferral(res) {
		return res
	}
	since := deferralStart(start).Time
	if now.Before(rerouteTime(&ob.Status, provider.Spec.Retry, since, now)) {
		return res
	}
	res.IsExpiredDeferral = true
	res.Follow = outcome.FollowDeadLetter
	res.Message = "deferred since " + since.UTC().Format(time.RFC3339) + ": " + res.Message
	return res
}

// scheduleReroute brings a scheduled retry forward, so that a long backoff does not delay the fallback.
func scheduleReroute(st *v1alpha1.NotificationOutboxStatus, policy v1alpha1.RetryPolicy, now time.Time) {
	last := st.LastAttempt
	isRejected := last.Reason == outcome.ReasonRecipientRefused
	if last.DeferredSince != nil && !isRejected {
		lastChance := apiutil.TimestampRoundedUp(rerouteTime(st, policy, last.DeferredSince.Time, now))
		if lastChance.Before(st.NextAttemptTime) {
			st.NextAttemptTime = lastChance
		}
		return
	}
	if !isRejected {
		return
	}
	st.NextAttemptTime = apiutil.TimestampRoundedUp(now)
	deadline, _ := RetryDeadline(st, policy, now)
	wasDefaultTried := slices.ContainsFunc(st.History, func(attempt v1alpha1.Attempt) bool { return apiutil.RouteOf(&attempt).IsDefault() })
	if !wasDefaultTried && !st.NextAttemptTime.Time.Before(deadline) {
		st.RetryStartTime = nil // The default recipient has had no attempt yet, so the retry deadline restarts.
	}
}
