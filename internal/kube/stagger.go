// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"sync/atomic"
	"time"
)

const (
	// immediateObjects is the number of objects whose reconciles cost too little to delay them.
	immediateObjects = 100
	// headStart is how long the other objects wait at least, so that due notifications are sent first.
	headStart = 5 * time.Second
)

// Stagger spreads out the first reconciles of objects that have nothing to do. A low queue priority is not enough: they
// would still take CPU time and memory from the deliveries that the start has delayed. It is safe for concurrent use.
type Stagger struct {
	// PerSecond is the number of objects to reconcile per second.
	PerSecond int64

	count atomic.Int64
}

// NextDelay returns the delay for one more object.
func (s *Stagger) NextDelay() time.Duration {
	position := s.count.Add(1) - immediateObjects
	if position <= 0 {
		return 0
	}
	return headStart + time.Duration(position)*time.Second/time.Duration(s.PerSecond)
}
