// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// observeResult updates the health of the provider with the result of a request. A grouped request counts once, as an
// attempt of its first job. It returns the next step for the notifications, which does not penalize them for a fault of
// the provider.
func (r *Reconciler) observeResult(req *providerRequest, first *job, res outcome.Result, now time.Time) (follow outcome.Follow) {
	observation := providerhealth.Observation{
		Provider: req.provider, Secrets: req.secrets, Outbox: first.outbox, Attempt: first.start.Number, Result: res,
		Prior: req.health.PriorRejection(first.previous, req.provider), Admitted: req.admitted, Started: first.start.At, Now: now,
	}
	r.Pauses.Update(req.provider, func(health providerhealth.State) providerhealth.State {
		health, follow = providerhealth.Observe(health, observation)
		return health
	})
	return follow
}

// observePeerAttempt updates the health of the provider with the last attempt of an outbox, if another replica made it.
func (r *Reconciler) observePeerAttempt(f outbox.Facts) {
	if last := f.Outbox.Status.LastAttempt; f.Provider == nil || last == nil || last.Holder == r.Identity {
		return
	}
	r.Pauses.Update(f.Provider, func(health providerhealth.State) providerhealth.State {
		return providerhealth.ObservePeer(health, f.Provider, f.Outbox, outbox.StateOf(f.Outbox) == outbox.StateAwaitingAttribution, f.Now)
	})
}
