// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"sync/atomic"
	"time"
)

const (
	// unpacedObjects is the number of objects whose reconciles cost too little to delay them.
	unpacedObjects = 100
	// headStart is the time that other objects leave to the controllers to start, and to send what is due.
	headStart = 5 * time.Second
)

// Pacer spreads out the first reconciles of objects that have nothing to do. A low queue priority is not enough: they
// would still take CPU time and memory from the deliveries that the start has delayed. It is safe for concurrent use.
type Pacer struct {
	// PerSecond is the number of objects to reconcile per second.
	PerSecond int64

	count atomic.Int64
}

// NextDelay returns the delay for one more object.
func (p *Pacer) NextDelay() time.Duration {
	position := p.count.Add(1) - unpacedObjects
	if position <= 0 {
		return 0
	}
	return headStart + time.Duration(position)*time.Second/time.Duration(p.PerSecond)
}
