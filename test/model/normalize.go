// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// States that differ only in times that are never compared again are equivalent. This file drops the times that no
// rule, actor or invariant can observe: it does not matter how long ago a claim expired, or when a window, deadline or
// TTL began if the space ends long before it does.

// distantPast is older than any duration that the rules compare.
const distantPast instant = 1

// longWindow is the length, in seconds, from which the start of a window or deadline no longer matters.
const longWindow = 3600

// isTimeless reports whether the space is independent of when the first attempt was made and when an outbox finished.
// That requires that no window, deadline or TTL expires within the space, that each item has only one notification (so
// its result is reported immediately), and that no due time is moved.
func (c *config) isTimeless() bool {
	if c.exactTimes {
		return false
	}
	perItem := [maxItems]int{}
	for _, s := range c.slots {
		perItem[s.item]++
		if perItem[s.item] > 1 {
			return false
		}
	}
	if slices.Contains(c.edits, reopen) {
		return false
	}
	return c.window >= longWindow && c.deadline >= longWindow && c.budget.Long == 0
}

// normalizeOutboxTimes resets the timestamps of an outbox in a timeless space.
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

// normalizeInstant returns t, or startTime in a timeless space.
func (m *model) normalizeInstant(t instant) instant {
	if m.timeless {
		return startTime
	}
	return t
}

// normalizeTimes drops the times that no longer affect any step.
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

// hasNoOlderLease reports whether no Lease version was written before startedAt.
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

// normalizeClaimTimes drops the claim of a request once it is no longer trusted, and its expiry once the outcome does
// not depend on it.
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
