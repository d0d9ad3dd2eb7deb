// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"slices"
	"sync"
	"time"

	"k8s.io/utils/clock"
)

// OffsetClock runs at the speed of the real clock from another starting point.
type OffsetClock struct {
	clock.RealClock
	Offset time.Duration
}

// Now implements clock.Clock.
func (c OffsetClock) Now() time.Time { return time.Now().Add(c.Offset) }

// Since implements clock.Clock.
func (c OffsetClock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }

// Clock runs at the speed of the real clock, and a test can step it. Only the timers of NewTimer follow a step.
// The zero value shows the real time.
type Clock struct {
	clock.RealClock

	mu     sync.Mutex
	steps  []clockStep
	timers []*timer
}

type clockStep struct {
	realTime time.Time
	by       time.Duration
}

// Now implements clock.Clock. Steps also apply to the monotonic reading.
func (c *Clock) Now() time.Time { return c.At(time.Now()) }

// Since implements clock.Clock.
func (c *Clock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }

// At returns what the clock showed at a real time, such as the arrival of a request at a receiver.
func (c *Clock) At(realTime time.Time) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	shown := realTime
	for _, step := range c.steps {
		if !step.realTime.After(realTime) {
			shown = shown.Add(step.by)
		}
	}
	return shown
}

// Step moves the clock, and fires the timers that become due.
func (c *Clock) Step(by time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.steps = append(c.steps, clockStep{realTime: time.Now(), by: by})
	for _, t := range c.timers {
		t.realDeadline = t.realDeadline.Add(-by)
		if wasRunning := t.timer.Stop(); wasRunning {
			t.timer.Reset(time.Until(t.realDeadline))
		}
	}
}

// NewTimer implements clock.Clock.
func (c *Clock) NewTimer(d time.Duration) clock.Timer {
	t := &timer{clock: c, timer: time.NewTimer(d)}
	t.Reset(d)
	return t
}

// timeLeft returns the time until a timer that was set for d fires.
func (c *Clock) timeLeft(d time.Duration) (left time.Duration, isRunning bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, t := range c.timers {
		left = time.Until(t.realDeadline)
		if t.duration == d && left > 0 {
			return left, true
		}
	}
	return 0, false
}

type timer struct {
	clock        *Clock
	timer        *time.Timer
	duration     time.Duration
	realDeadline time.Time
}

// C implements clock.Timer.
func (t *timer) C() <-chan time.Time { return t.timer.C }

// Stop implements clock.Timer.
func (t *timer) Stop() bool {
	t.clock.mu.Lock()
	defer t.clock.mu.Unlock()
	t.clock.timers = slices.DeleteFunc(t.clock.timers, func(other *timer) bool { return other == t })
	return t.timer.Stop()
}

// Reset implements clock.Timer.
func (t *timer) Reset(d time.Duration) bool {
	wasRunning := t.Stop()
	t.clock.mu.Lock()
	defer t.clock.mu.Unlock()
	t.duration = d
	t.realDeadline = time.Now().Add(d)
	t.timer.Reset(d)
	t.clock.timers = append(t.clock.timers, t)
	return wasRunning
}
