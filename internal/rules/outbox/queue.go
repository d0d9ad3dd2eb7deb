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

// WasLastAttemptRejected reports whether the provider responded to the last attempt with a rejection. A request to
// retry later does not count, nor does the rejection of a recipient that will not be tried again.
func WasLastAttemptRejected(st *v1alpha1.NotificationOutboxStatus) bool {
	last := st.LastAttempt
	if last == nil || last.Outcome != v1alpha1.OutcomeRejected ||
		!(outcome.Result{Reason: last.Reason, HTTPStatus: int(last.HTTPStatus)}).HasResponse() {
		return false
	}
	switch last.Reason {
	case outcome.ReasonRateLimited, outcome.ReasonUnavailable, outcome.ReasonRequestTimeout, outcome.ReasonTooEarly,
		outcome.ReasonRecipientRefused:
		return false
	}
	return true
}
