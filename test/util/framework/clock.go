// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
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
