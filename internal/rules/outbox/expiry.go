// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// Expiry returns when an outbox is dead-lettered without another attempt. ok is false if it gets another attempt first.
//
// The retry deadline limits when a retry may be due, not when it is made. Otherwise an outage of the operator or the API
// server would dead-letter notifications whose receiver has long recovered.
func Expiry(f Facts) (at time.Time, ok bool) {
	deadline, hasStarted := RetryDeadline(&f.Outbox.Status, f.Provider.Spec.Retry, f.Now)
	if !hasStarted || hasRetryLeft(f.Outbox, deadline) {
		return time.Time{}, false
	}
	return deadline, true
}

func hasRetryLeft(ob *v1alpha1.NotificationOutbox, deadline time.Time) bool {
	st := &ob.Status
	state := StateOf(ob)
	reason := apiutil.LastAttemptReason(st)
	if state == StateInFlight || reason == v1alpha1.ReasonHolderLost || reason == outcome.ReasonCancelled {
		return true // A crash or a shutdown during an attempt is no failure of the receiver.
	}
	if apiutil.DeliveredCondition(st).Reason == outcome.ReasonRecipientRefused {
		return true // The attempt for the fallback belongs to the same round.
	}
	due := st.NextAttemptTime
	if due == nil && st.LastAttempt != nil {
		due = st.LastAttempt.FinishTime // There is no backoff, as in StateAwaitingAttribution.
	}
	return due != nil && due.Time.Before(deadline)
}

// restartDeadlineAfterLatePause keeps an outbox whose retry after the deadline has paused the provider, for example because a
// token expired while the operator was down. It would otherwise wait for the fix, and then be dead-lettered without an attempt.
func restartDeadlineAfterLatePause(st *v1alpha1.NotificationOutboxStatus, policy v1alpha1.RetryPolicy, res outcome.Result, now time.Time) {
	pausesProvider := res.Follow == outcome.FollowPause || res.Follow == outcome.FollowDisable
	if !pausesProvider || providerhealth.IsTimeout(res) {
		return // Each timeout may have delivered a copy, so those must end.
	}
	if deadline, hasStarted := RetryDeadline(st, policy, now); hasStarted && !now.Before(deadline) {
		st.RetryStartTime = nil
	}
}
