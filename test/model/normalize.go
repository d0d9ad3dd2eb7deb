// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// States that differ only by times that nobody will ever compare are the same. What is
// forgotten here is forgotten because no rule, actor or invariant can tell: a claim that
// has run out has run out however long ago, and in a space that ends long before a
// window, a deadline or a time to live does, it makes no difference when those began.

// ancient is a time that is longer ago than any duration that is compared.
const distantPast instant = 1

// far is how far away a window or a deadline has to be for its beginning not to matter,
// in seconds.
const longWindow = 3600

// timeless tells whether nothing in the space depends on when an attempt was first made
// or an outbox finished: no window, deadline or time to live ends within it, an item has
// one notification at a time, so that its end is reported at once, and no due time is
// moved.
func (c *config) isTimeless() bool {
	if c.exactTimes {
		return false
	}
	perItem := [maxItems]int{}
	for _, s := range c.slots {
		if perItem[s.item]++; perItem[s.item] > 1 {
			return false
		}
	}
	if slices.Contains(c.edits, reopen) {
		return false
	}
	return c.window >= longWindow && c.deadline >= longWindow && c.budget.Long == 0
}

// blurBox is an outbox as a timeless space keeps it.
func (r *rules) normalizeOutboxTimes(st *v1alpha1.NotificationOutboxStatus) {
	if !r.timeless {
		return
	}
	for _, t := range []*metav1.Time{st.FirstAttemptTime, st.RetryStartTime, st.FinishedTime} {
		if t != nil {
			t.Time = toWallTime(startTime, 0)
		}
	}
}

// moment is a time that matters only if the space is not timeless.
func (m *model) normalizeInstant(t instant) instant {
	if m.timeless {
		return startTime
	}
	return t
}

// blur forgets what does not matter any more.
func (m *model) normalizeTimes(s *state) {
	if m.exactTimes {
		return
	}
	for k := range m.slots {
		lease, f := &s.leases[k], &s.facts[k]
		if lease.at != 0 && s.now-lease.at >= leaseFor {
			lease.at = distantPast
		}
		for j := range lease.n {
			if s.now-lease.oldAt[j] >= leaseFor {
				lease.oldAt[j] = distantPast
			}
		}
		if s.now >= f.barrier {
			f.barrier = 0
		}
	}
	for d := range s.dispatchers {
		w := &s.dispatchers[d]
		if s.now-w.startedAt >= leaseFor || m.hasNoOlderLease(s, w.startedAt) {
			w.startedAt = distantPast
		}
		for k := range m.slots {
			m.normalizeClaimTimes(s, &w.d[k], k)
		}
	}
}

// unseen tells whether no Lease is older than a process that started at born.
func (m *model) hasNoOlderLease(s *state, startedAt instant) bool {
	for k := range m.slots {
		lease := &s.leases[k]
		if lease.cur != 0 && lease.at < startedAt {
			return false
		}
		for j := range lease.n {
			if lease.old[j] != 0 && lease.oldAt[j] < startedAt {
				return false
			}
		}
	}
	return true
}

// blurCall forgets the claim of a call once it cannot be trusted any more, and when it
// runs out once that is of no interest to the outcome.
func (m *model) normalizeClaimTimes(s *state, p *delivery, k int) {
	if !p.hasRunningJob() && p.pc != toLaunch && p.pc != toSend {
		return
	}
	if p.start != 0 && !m.isTrusted(p.start, s.now, k) && s.now >= p.start+leaseFor {
		p.start = distantPast
	}
	if p.pc != toRecord && p.pc != toRebase {
		return
	}
	if !m.isTrusted(p.start, s.now, k) {
		p.start, p.renewal, p.renewalStart, p.lease = distantPast, renewalOff, 0, view{}
	}
	if p.res != responseLost && p.res != cancelled {
		p.ends = 0
	}
}
