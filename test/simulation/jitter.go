// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"reflect"
	"time"

	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/controllers/dispatcher"
)

func (p *process) applyNextEvent(kind string) {
	if kind == kindLease {
		p.handleEvents(func() { p.cache.applyNextEvent(kind) })
	} else {
		p.cache.applyNextEvent(kind)
	}
}

// handleEvents runs the handlers of watch events. For each Lease, the rate limiter draws a jitter from a generator that
// has no seed, so handleEvents then replaces that jitter with one from the scheduler's generator.
func (p *process) handleEvents(handle func()) {
	p.events.Lock()
	defer p.events.Unlock()
	handle()
	jitter := p.world.random.Float64()
	for _, q := range p.queues {
		if r, ok := q.reconciler.(*dispatcher.Reconciler); ok {
			for _, limiter := range fieldOf(r, "limiter").Elem().FieldByName("providers").Seq2() {
				field := limiter.Elem().FieldByName("rateLimit").FieldByName("jitter")
				reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem().SetFloat(jitter)
			}
		}
	}
}

// processClock keeps a delivery from reading the jitter before handleEvents has replaced it. A delivery that a watch
// event wakes first stops its timer.
type processClock struct {
	clock.RealClock

	process *process
}

// NewTimer implements clock.Clock.
func (c processClock) NewTimer(d time.Duration) clock.Timer {
	return processTimer{c.RealClock.NewTimer(d), c.process}
}

type processTimer struct {
	clock.Timer

	process *process
}

// Stop implements clock.Timer.
func (t processTimer) Stop() bool {
	t.process.events.Lock()
	defer t.process.events.Unlock()
	return t.Timer.Stop()
}
