// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
)

// leaseInfo is what the model needs to know of the content of a Lease.
type leaseInfo struct {
	holder holderID
	// moved tells that it had another holder before; created is when it was created.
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

// normalLease is a Lease without what no rule reads. The time at which it was renewed
// matters only to a dispatcher that compares clocks.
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

// claimKey is all that the Lease to be written depends on.
type claimKey struct {
	action claim.Action
	lease  id
	box    id
	slot   int
	holder holderID
	// now is when the holder asked for it, created when the API server created it.
	now, created instant
	skew         int
}

// claim is the Lease that creates, renews or takes over a claim.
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
		panic("nothing is written to wait")
	}
	n := r.leases.put(r.normalizeLease(lease))
	r.claims[q] = n
	return n
}

// term is how long a claim that was asked for at start may be trusted.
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

// renameKey is a content, and what happens to the identities in it.
type renameKey struct {
	of   kind
	c    id
	swap bool
	dead holderID
}

// rename is a content with the dispatchers' identities exchanged, or with that of a
// dead one replaced.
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

// name is what becomes of one identity.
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
