// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// PendingSince is when the transition of an outbox was committed. If neither the outbox nor the
// WorkItem says so, it is when the outbox was created.
func PendingSince(f Facts) time.Time {
	if at := f.Outbox.Spec.TransitionTime; at != nil {
		return at.Time
	}
	if f.Item != nil {
		if in := f.Item.Status.Notification(f.Outbox.Name); in != nil && in.TransitionTime != nil {
			return in.TransitionTime.Time
		}
	}
	return f.Outbox.CreationTimestamp.Time
}

// WasLastAttemptRejected tells whether a provider refused the last attempt of an outbox. Asking for a
// later call is not a refusal, and neither is the answer of a recipient who is not asked again.
func WasLastAttemptRejected(st *v1alpha1.NotificationOutboxStatus) bool {
	last := st.LastAttempt
	if last == nil || last.Outcome != v1alpha1.OutcomeRejected ||
		!(outcome.Result{Reason: last.Reason, HTTPStatus: int(last.HTTPStatus)}).Answered() {
		return false
	}
	switch last.Reason {
	case outcome.ReasonRateLimited, outcome.ReasonUnavailable, outcome.ReasonRequestTimeout, outcome.ReasonTooEarly,
		outcome.ReasonRecipientRefused:
		return false
	}
	return true
}
