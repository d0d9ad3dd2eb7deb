// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package claim_test

import (
	"fmt"
	"strconv"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"pgregory.net/rapid"

	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// store holds one Lease with API server semantics: only one create succeeds, and an update needs the current
// resourceVersion.
type store struct {
	lease *coordinationv1.Lease
	rv    int
}

func (s *store) put(lease *coordinationv1.Lease) {
	s.rv++
	s.lease = lease.DeepCopy()
	s.lease.ResourceVersion = strconv.Itoa(s.rv)
}

func (s *store) create(lease *coordinationv1.Lease) bool {
	if s.lease != nil {
		return false
	}
	s.put(lease)
	return true
}

func (s *store) update(lease *coordinationv1.Lease) bool {
	if s.lease == nil || s.lease.ResourceVersion != lease.ResourceVersion {
		return false
	}
	s.put(lease)
	return true
}

// process competes for the claim. Its wall clock is off by skew, and its monotonic clock has its own epoch.
type process struct {
	self     string
	skew     time.Duration
	cache    *coordinationv1.Lease
	seenRV   string
	seenAt   time.Time
	canRenew bool
	term     *claim.Term
	// request is an in-flight write, which reaches the store later or never.
	request func()
}

// I5, I6, I7: no two processes trust their claim at the same time, regardless of clock skew, request order and stale
// caches.
func TestI7_NoTwoHoldersTrustTheirTerm(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		const duration = 10 * time.Second
		now := noon // True time.
		s := &store{}
		ob := wrappers.MakeOutbox("o", "ops").Obj()
		var processes []*process
		for i := range 4 {
			processes = append(processes, &process{
				self: fmt.Sprintf("node_%d", i), skew: time.Duration(rapid.IntRange(-600, 600).Draw(t, "skew")) * time.Second,
			})
		}
		local := func(p *process) time.Time { return now.Add(p.skew) }
		refreshCache := func(p *process) {
			p.cache = s.lease.DeepCopy()
			if p.cache != nil && p.cache.ResourceVersion != p.seenRV {
				p.seenRV, p.seenAt = p.cache.ResourceVersion, local(p)
			}
		}
		send := func(p *process, write func() bool, canRenew bool) {
			start := local(p)
			term := claim.NewTerm(start, duration)
			p.request = func() {
				if write() {
					p.term, p.canRenew = &term, canRenew
				}
			}
		}
		decide := func(p *process) {
			if p.request != nil {
				return
			}
			cached := p.cache
			d := claim.Decide(claim.Facts{
				Lease: cached, Self: p.self, OutboxUID: ob.UID, Duration: duration,
				ObservedAt: p.seenAt, Now: local(p), CanRenew: p.canRenew,
			})
			switch d.Action {
			case claim.Create:
				lease := claim.New(ob, p.self, duration, local(p))
				send(p, func() bool { return s.create(lease) }, false)
			case claim.Renew:
				lease := claim.Renewed(cached, duration, local(p))
				send(p, func() bool { return s.update(lease) }, false)
			case claim.TakeOver:
				lease := claim.TakenOver(cached, ob, p.self, duration, local(p))
				send(p, func() bool { return s.update(lease) }, false)
			case claim.Wait:
				if d.After <= 0 {
					t.Fatalf("waits %s", d.After)
				}
			}
		}
		randomProcess := func(t *rapid.T) *process { return rapid.SampledFrom(processes).Draw(t, "process") }
		t.Repeat(map[string]func(*rapid.T){
			"": func(t *rapid.T) {
				var holders []string
				for _, p := range processes {
					if p.term != nil && p.term.IsTrusted(local(p)) {
						holders = append(holders, p.self)
					}
				}
				if len(holders) > 1 {
					t.Fatalf("I5: %v trust their claim at the same time", holders)
				}
			},
			"time": func(t *rapid.T) {
				now = now.Add(time.Duration(rapid.IntRange(1, 4000).Draw(t, "ms")) * time.Millisecond)
			},
			"long time":     func(t *rapid.T) { now = now.Add(time.Duration(rapid.IntRange(1, 12).Draw(t, "s")) * time.Second) },
			"refresh cache": func(t *rapid.T) { refreshCache(randomProcess(t)) },
			"claim": func(t *rapid.T) {
				p := randomProcess(t)
				refreshCache(p)
				decide(p)
			},
			"claim with a stale cache": func(t *rapid.T) { decide(randomProcess(t)) },
			"a request arrives": func(t *rapid.T) {
				p := randomProcess(t)
				if p.request != nil {
					p.request()
					p.request = nil
				}
			},
			"a request is lost": func(t *rapid.T) { randomProcess(t).request = nil },
			"renew": func(t *rapid.T) {
				p := randomProcess(t)
				if p.request != nil || p.term == nil || !p.term.IsTrusted(local(p)) {
					t.Skip("nothing to renew")
				}
				refreshCache(p)
				if !claim.IsHeldBy(p.cache, p.self, ob.UID) {
					t.Fatalf("I6: %s trusts a claim held by %q", p.self, *p.cache.Spec.HolderIdentity)
				}
				lease := claim.Renewed(p.cache, duration, local(p))
				send(p, func() bool { return s.update(lease) }, false)
			},
			"definite rejection": func(t *rapid.T) {
				if p := randomProcess(t); p.term != nil && p.term.IsTrusted(local(p)) {
					p.term, p.canRenew = nil, true
				}
			},
			"process restarts": func(t *rapid.T) {
				p := randomProcess(t)
				*p = process{self: p.self + "'", skew: p.skew}
			},
		})
	})
}
