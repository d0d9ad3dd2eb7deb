// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/utils/ptr"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// tenure is the period for which one holder has a claim.
type tenure struct {
	holder string
	// acquired is the revision at which the claim was acquired.
	acquired uint64
	// start is the acquisition time, and expiry follows from the last renewal. Both use the receiver's clock.
	start, expiry time.Time
}

// tenures returns the tenures of a Lease in order.
func (c *checker) tenures(lease *objectHistory[*coordinationv1.Lease]) []tenure {
	var out []tenure
	var acquired time.Time
	for _, v := range lease.versions {
		spec := &v.obj.Spec
		if spec.AcquireTime == nil || spec.RenewTime == nil {
			continue
		}
		holder := ptr.Deref(spec.HolderIdentity, "")
		ends := spec.RenewTime.Add(time.Duration(ptr.Deref(spec.LeaseDurationSeconds, 0)) * time.Second)
		if len(out) == 0 || !spec.AcquireTime.Time.Equal(acquired) || out[len(out)-1].holder != holder {
			out = append(out, tenure{holder: holder, acquired: v.rv, start: spec.AcquireTime.Time})
			acquired = spec.AcquireTime.Time
		}
		out[len(out)-1].expiry = ends
	}
	return out
}

// leaseOf returns the history of an outbox's Lease, or nil if it never had one.
func (c *checker) leaseOf(ob *objectHistory[*v1alpha1.NotificationOutbox]) *objectHistory[*coordinationv1.Lease] {
	for _, lease := range c.history.leases {
		for _, owner := range lease.last().obj.OwnerReferences {
			if owner.UID == ob.first().obj.UID {
				return lease
			}
		}
	}
	return nil
}

// checkTakeovers checks I7: no claim starts before the previous one has expired. The new holder must observe the old claim
// for its full duration, so at least that much time separates the two writes.
func (c *checker) checkTakeovers(lease *objectHistory[*coordinationv1.Lease]) {
	all := c.tenures(lease)
	for i := 1; i < len(all); i++ {
		if all[i].start.Before(all[i-1].expiry) && !c.world.Stalled[all[i].holder] {
			c.addViolation("I7", "%s takes over %s from %s %s before its claim has expired",
				all[i].holder, lease.last().obj.Name, all[i-1].holder, all[i-1].expiry.Sub(all[i].start))
		}
	}
}

// checkClaim checks I5: the sender of a request holds an unexpired claim, which it acquired while the outbox was not
// finished.
func (c *checker) checkClaim(call deliverytest.Call) {
	holder := c.world.Holder(call)
	if c.world.Stalled[holder] {
		return
	}
	for _, ob := range c.history.outboxes {
		if ob.first().obj.Spec.IdempotencyKey != call.Key {
			continue
		}
		lease := c.leaseOf(ob)
		if lease == nil {
			c.addViolation("I5", "request %d with the key %s was sent without a claim", call.NthForKey, call.Key)
			return
		}
		held, ok := c.tenureAt(lease, holder, call.Time)
		switch {
		case !ok:
			c.addViolation("I5", "request %d with the key %s was sent by %q, who held no claim", call.NthForKey, call.Key, holder)
		case !isUnfinishedSince(ob, held.acquired):
			c.addViolation("I5", "request %d with the key %s was sent by %q after the outbox had finished", call.NthForKey, call.Key, holder)
		}
		return
	}
}

// tenureAt returns the tenure during which a process sent a request. An empty name matches any holder.
func (c *checker) tenureAt(lease *objectHistory[*coordinationv1.Lease], holder string, at time.Time) (tenure, bool) {
	for _, t := range slices.Backward(c.tenures(lease)) {
		if t.start.After(at) {
			continue // The tenure started after the request.
		}
		return t, (holder == "" || t.holder == holder) && at.Before(t.expiry)
	}
	return tenure{}, false
}

// isUnfinishedSince reports whether an outbox was unfinished at a revision or at any later one.
func isUnfinishedSince(ob *objectHistory[*v1alpha1.NotificationOutbox], rv uint64) bool {
	if current, ok := ob.at(rv); ok && !isFinished(&current.obj.Status) {
		return true
	}
	for _, v := range ob.versions {
		if v.rv >= rv && !isFinished(&v.obj.Status) {
			return true
		}
	}
	return false
}

// checkAmbiguousRetries checks I12: the attempt after an ambiguous one uses a new claim, which by I7 started after the old one
// expired. If the provider's onAmbiguous is Hold, no attempt follows without a decision.
func (c *checker) checkAmbiguousRetries(ob *objectHistory[*v1alpha1.NotificationOutbox]) {
	lease := c.leaseOf(ob)
	if lease == nil {
		return
	}
	all := c.tenures(lease)
	tenureOf := func(holder string, rv uint64) uint64 {
		var last uint64
		for _, t := range all {
			if t.acquired < rv && t.holder == holder {
				last = t.acquired
			}
		}
		return last
	}
	// begun maps each attempt to its claim: the holder's last one before the outbox records the attempt. The first
	// attempt may be recorded only after a takeover.
	begun := map[int32]uint64{}
	for _, v := range ob.versions {
		a := v.obj.Status.LastAttempt
		if a == nil {
			continue
		}
		if _, known := begun[a.Number]; !known {
			begun[a.Number] = tenureOf(a.Holder, v.rv)
		}
		if a.Outcome != "" || a.Number < 2 {
			continue
		}
		c.checkAttemptAfterAmbiguity(v, begun[a.Number-1], begun[a.Number])
	}
}

// checkAttemptAfterAmbiguity checks I12 for a version that starts an attempt.
func (c *checker) checkAttemptAfterAmbiguity(v version[*v1alpha1.NotificationOutbox], former, current uint64) {
	number := v.obj.Status.LastAttempt.Number
	for _, a := range v.obj.Status.History {
		if a.Number != number-1 || a.Outcome != v1alpha1.OutcomeAmbiguous {
			continue
		}
		// The attempt of a lost holder is recorded in the write that starts the next attempt.
		if a.Reason != v1alpha1.ReasonHolderLost && former == current {
			c.addViolation("I12", "attempt %d of %s follows an ambiguous one under the same claim", number, v.obj.Name)
		}
		if c.isAlwaysHold(v.obj.Spec.ProviderName) && v.obj.Status.Decision == nil {
			c.addViolation("I12", "attempt %d of %s follows an ambiguous one, without the required manual decision", number, v.obj.Name)
		}
	}
}

// isAlwaysHold reports whether onAmbiguous is Hold in every version of a provider.
func (c *checker) isAlwaysHold(provider string) bool {
	for _, p := range c.history.providers {
		if p.first().obj.Name == provider {
			for _, v := range p.versions {
				if v.obj.Spec.OnAmbiguous != v1alpha1.AmbiguousHold {
					return false
				}
			}
			return true
		}
	}
	return false
}
