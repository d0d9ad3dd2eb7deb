// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// PendingSince returns when an outbox's transition was committed, or its EnqueueTime if that is unknown.
func PendingSince(ob *v1alpha1.NotificationOutbox) time.Time {
	if at, ok := TransitionTime(ob); ok {
		return at
	}
	return EnqueueTime(ob).Time
}

// WasLastAttemptRejected reports whether the provider responded to the last attempt with a rejection.
func WasLastAttemptRejected(st *v1alpha1.NotificationOutboxStatus) bool {
	return st.LastAttempt != nil && wasRejected(st.LastAttempt)
}

// wasRejected reports whether the provider responded to an attempt with a rejection. A request to retry later does not
// count, nor does the rejection of a recipient that will not be tried again.
func wasRejected(a *v1alpha1.Attempt) bool {
	if a.Outcome != v1alpha1.OutcomeRejected || !(outcome.Result{Reason: a.Reason, HTTPStatus: int(a.HTTPStatus)}).HasResponse() {
		return false
	}
	switch a.Reason {
	case outcome.ReasonRateLimited, outcome.ReasonUnavailable, outcome.ReasonRequestTimeout, outcome.ReasonTooEarly,
		outcome.ReasonQuotaExceeded, outcome.ReasonRecipientRefused:
		return false
	}
	return true
}
