// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package legacy

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/dispatcher/legacy/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// learn takes in what the answer to a call says about the provider. It returns the result to
// record: the notification does not pay for what is the provider's fault.
func (r *Reconciler) learn(j *job, res outcome.Result, now time.Time) outcome.Result {
	if res.Class == outcome.Accepted {
		if providerhealth.Vouches(res, r.Pauses.Known(j.provider)) {
			r.Pauses.Accepted(j.provider, j.start.At)
		}
		return res
	}
	res = outbox.RerouteRejection(res, j.start.Recipient, j.item, j.provider)
	var pause *v1alpha1.ProviderPause
	if refusal := providerhealth.Refusal(res, j.start.Number); refusal == "" {
		pause = providerhealth.PauseAfter(res, j.provider, j.secrets, now)
	} else {
		refused := providerhealth.Refused{Provider: j.provider, Secrets: j.secrets, Last: r.Pauses.Known(j.provider), Alone: j.alone, Again: j.again, Now: now}
		if !j.alone {
			refused.Streak = r.Pauses.Refused(j.provider, refusal, j.outbox)
		}
		res, pause = providerhealth.Blame(res, refused)
	}
	if pause != nil && !j.slot.othersAccepted(res) {
		r.Pauses.Set(j.provider, pause, now)
	}
	return res
}

// overhear learns from a refusal that another replica has recorded: each replica makes only a
// part of the calls.
func (r *Reconciler) overhear(f outbox.Facts) {
	last := f.Outbox.Status.LastAttempt
	if f.Provider == nil || !providerhealth.Suspect(&f.Outbox.Status) && !doubted(f) || last.Holder == r.Identity ||
		providerhealth.IsFixedSinceAttempt(&f.Outbox.Status, f.Provider) || r.Pauses.Known(f.Provider) != nil {
		return
	}
	if f.Provider.Spec.SharedWith != nil && r.Pauses.AcceptedSince(f.Provider, last.StartTime) {
		return
	}
	res := providerhealth.RefusedForGood(last)
	_, pause := providerhealth.Blame(res, providerhealth.Refused{
		Provider: f.Provider, Streak: r.Pauses.Refused(f.Provider, providerhealth.Refusal(res, last.Number), f.Outbox), Now: f.Now,
	})
	if pause != nil {
		r.Pauses.Set(f.Provider, pause, f.Now)
	}
}

const (
	// amid is how recently the provider must have accepted a call for a refusal to concern one
	// notification alone.
	amid = time.Minute
	// aloneUpTo is how many refusals in a row may concern their notifications alone. More than
	// that concern the provider.
	aloneUpTo = 2
)

// verdicts counts the last answers of a provider. The mutex of the gates guards it.
type verdicts struct {
	accepted time.Time
	// refused counts the answers since then that asked to come back later.
	refused int
}

// note counts an answer.
func (v *verdicts) note(res outcome.Result, now time.Time) {
	switch {
	case res.Class == outcome.Accepted:
		v.accepted, v.refused = now, 0
	case asksForTime(res):
		v.refused++
	}
}

func asksForTime(res outcome.Result) bool {
	return res.Class == outcome.Rejected && res.Follow == outcome.FollowRetry && res.RetryAfter > 0
}

// othersAccepted tells whether an answer that asks for time concerns its notification alone,
// because the provider accepts others meanwhile. A limit (429) always concerns the whole provider.
func (s *slot) othersAccepted(res outcome.Result) bool {
	if !asksForTime(res) || res.Reason == outcome.ReasonRateLimited {
		return false
	}
	s.gates.mu.Lock()
	defer s.gates.mu.Unlock()
	v := s.gate.verdicts
	return v.refused < aloneUpTo && !v.accepted.IsZero() && s.gates.clock.Now().Sub(v.accepted) < amid
}

// doubted tells whether a shared provider has just refused an outbox in a way that parks a provider or gives an
// outbox up, and both go on because no other namespace was refused.
func doubted(f outbox.Facts) bool {
	st := &f.Outbox.Status
	last := st.LastAttempt
	return f.Provider.Spec.SharedWith != nil && !apiutil.IsFinished(st) && last != nil && last.Outcome == v1alpha1.OutcomeRejected && (providerhealth.NeedsFixReason(last.Reason) || providerhealth.IsPermanentRejection(last.Reason)) &&
		st.ExcusedSince == nil && last.FinishTime != nil && f.Now.Sub(last.FinishTime.Time) < providerhealth.SuspectFor
}
