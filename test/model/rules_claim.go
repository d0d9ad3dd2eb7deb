// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
)

// leaseInfo holds the Lease fields that the model uses.
type leaseInfo struct {
	holder holderID
	// moved is true if the Lease had a different holder before.
	moved   bool
	created instant
}

func summarizeLease(lease *coordinationv1.Lease) leaseInfo {
	return leaseInfo{
		holder:  holderID(slices.Index(holderNames[:], *lease.Spec.HolderIdentity)),
		moved:   *lease.Spec.LeaseTransitions > 0,
		created: toInstant(lease.CreationTimestamp.Time, 0),
	}
}

// normalizeLease removes the fields that no rule reads. The renew time matters only to a dispatcher that compares
// clocks.
func (r *rules) normalizeLease(lease *coordinationv1.Lease) *coordinationv1.Lease {
	lease.Spec.AcquireTime = nil
	if r.off != observedExpiry {
		lease.Spec.RenewTime = nil
	}
	*lease.Spec.LeaseTransitions = min(*lease.Spec.LeaseTransitions, 1)
	return lease
}

// claimDecision wraps claim.Decide for a Lease that has been observed since seen.
func (r *rules) claimDecision(lease id, holder holderID, slot int, seen, now instant, skew int, canRenew bool) (claim.Action, instant) {
	f := claim.Facts{
		Lease: r.leases.get(lease), Self: holderNames[holder], OutboxUID: outboxUID(slot), Duration: r.providers[slot].Spec.LeaseDuration.Duration,
		ObservedAt: toWallTime(seen, skew), Now: toWallTime(now, skew), CanRenew: canRenew,
	}
	if r.off == observedExpiry && f.Lease != nil {
		f.ObservedAt = f.Lease.Spec.RenewTime.Time
	}
	d := claim.Decide(f)
	return d.Action, toInstant(f.Now.Add(d.After), skew)
}

// claimKey holds the inputs of a Lease write.
type claimKey struct {
	action claim.Action
	lease  id
	box    id
	slot   int
	holder holderID
	// now is when the holder sent the request, and created when the API server created the Lease.
	now, created instant
	skew         int
}

// claim returns the Lease that creates, renews or takes over a claim.
func (r *rules) claim(q claimKey) id {
	if n, ok := r.claims[q]; ok {
		return n
	}
	now, d := toWallTime(q.now, q.skew), r.providers[q.slot].Spec.LeaseDuration.Duration
	var lease *coordinationv1.Lease
	switch q.action {
	case claim.Create:
		lease = claim.New(r.boxes.get(q.box), holderNames[q.holder], d, now)
		lease.CreationTimestamp = metav1.Time{Time: toWallTime(q.created, 0)}
	case claim.Renew:
		lease = claim.Renewed(r.leases.get(q.lease), d, now)
	case claim.TakeOver:
		lease = claim.TakenOver(r.leases.get(q.lease), r.boxes.get(q.box), holderNames[q.holder], d, now)
	case claim.Wait:
		panic("claim.Wait does not write a Lease")
	}
	n := r.leases.put(r.normalizeLease(lease))
	r.claims[q] = n
	return n
}

// term returns the period for which a claim that was requested at start is trusted.
func (r *rules) term(start instant, slot int) claim.Term {
	return claim.NewTerm(toWallTime(start, 0), r.providers[slot].Spec.LeaseDuration.Duration)
}

// isTrusted reports whether the holder may still act on a claim that it requested at start.
func (r *rules) isTrusted(start, now instant, slot int) bool {
	return r.term(start, slot).IsTrusted(toWallTime(now, 0))
}

// isRenewable reports whether a claim that was requested at start is due for renewal.
func (r *rules) isRenewable(start, now instant, slot int) bool {
	t := r.term(start, slot)
	return t.IsTrusted(toWallTime(now, 0)) && !toWallTime(now, 0).Before(t.Start.Add(t.RenewInterval()))
}

// renameKey is an object and the change to apply to the identities in it.
type renameKey struct {
	of   kind
	c    id
	swap bool
	dead holderID
}

// rename returns the object with the dispatchers' identities swapped, or with a crashed dispatcher's identity replaced.
func (r *rules) rename(q renameKey) id {
	if q.c == 0 {
		return 0
	}
	if n, ok := r.renamed[q]; ok {
		return n
	}
	n := q.c
	switch q.of {
	case boxKind:
		if h := r.outboxInfo[q.c].holder; q.name(h) != h {
			ob := r.boxes.get(q.c).DeepCopy()
			ob.Status.LastAttempt.Holder = holderNames[q.name(h)]
			n = r.boxes.put(ob)
		}
	case leaseKind:
		if h := r.leaseInfo[q.c].holder; q.name(h) != h {
			lease := r.leases.get(q.c).DeepCopy()
			name := holderNames[q.name(h)]
			lease.Spec.HolderIdentity = &name
			n = r.leases.put(lease)
		}
	case itemKind:
	}
	r.renamed[q] = n
	return n
}

// name returns the identity that replaces h.
func (q renameKey) name(h holderID) holderID {
	switch {
	case q.swap && h == first:
		return second
	case q.swap && h == second:
		return first
	case !q.swap && h == q.dead && h != noHolder:
		return gone
	}
	return h
}
