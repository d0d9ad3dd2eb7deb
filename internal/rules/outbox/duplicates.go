// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// duplicateLimits caps the ambiguous attempts per reason at a provider without idempotency keys. With these
// reasons the receiver got the request and reported no error, so each attempt may well be another copy.
// Server errors are not listed: they usually mean an outage, which retries must outlast.
var duplicateLimits = map[string]int{
	outcome.ReasonUnclearAnswer:     3,
	outcome.ReasonTimeout:           5,
	outcome.ReasonConnectionLost:    5,
	outcome.ReasonRequestInProgress: 5,
}

const duplicateLimitMessage = "several attempts had the same ambiguous result and each may have delivered a copy, so retries stopped. Last result: "

// hasReachedDuplicateLimit reports whether the attempt just recorded must be the last automatic one. A
// replay does not reset the count, so it adds at most one such copy.
func hasReachedDuplicateLimit(st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider) bool {
	last := st.LastAttempt
	limit, isLimited := duplicateLimits[last.Reason]
	if !isLimited || last.Outcome != v1alpha1.OutcomeAmbiguous || provider.Spec.Idempotency.Mode == v1alpha1.IdempotencyKeyed {
		return false
	}
	copies := 0
	for _, a := range st.History {
		if a.Outcome == last.Outcome && a.Reason == last.Reason {
			copies++
		}
	}
	return copies >= limit
}
