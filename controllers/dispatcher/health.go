// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// observeResult updates the health of the provider with the result of a request. It returns the result to record, which
// does not penalize the notification for a fault of the provider.
func (r *Reconciler) observeResult(j *job, res outcome.Result, now time.Time) outcome.Result {
	observation := providerhealth.Observation{
		Provider: j.provider, Secrets: j.secrets, Outbox: j.outbox, Attempt: j.start.Number, Prior: j.prior, Result: res,
		Admitted: j.admitted, Started: j.start.At, Now: now,
	}
	recorded := outbox.RerouteRejection(res, j.start.Recipient, j.item, j.provider)
	r.Pauses.Update(j.provider, func(health providerhealth.State) providerhealth.State {
		health, recorded.Follow = providerhealth.Observe(health, observation)
		return health
	})
	return recorded
}

// observePeerAttempt updates the health of the provider with the last attempt of an outbox, if another replica made it.
func (r *Reconciler) observePeerAttempt(f outbox.Facts) {
	if last := f.Outbox.Status.LastAttempt; f.Provider == nil || last == nil || last.Holder == r.Identity {
		return
	}
	r.Pauses.Update(f.Provider, func(health providerhealth.State) providerhealth.State {
		return providerhealth.ObservePeer(health, f.Provider, f.Outbox, f.Now)
	})
}
