// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providertest

import (
	"context"
	"slices"
	"sync"
)

// Inbox is what receivers have in common whatever they speak: embed one, and give it what arrives.
// It accepts messages at first. An Inbox is safe for concurrent use.
type Inbox struct {
	mu        sync.Mutex
	behaviour Behaviour
	arrived   []Arrival
	waiting   int
	// changed is closed, and replaced, whenever one of these changes.
	changed chan struct{}
}

// NewInbox returns an empty Inbox.
func NewInbox() *Inbox { return &Inbox{behaviour: Accept, changed: make(chan struct{})} }

// Take returns what to do with a message that has arrived, as soon as that is not to wait. gone is
// closed when nobody waits for an answer any more; then there is nothing to do but to break off.
func (i *Inbox) Take(message Arrival, gone <-chan struct{}) Behaviour {
	i.update(func() {
		i.waiting++
		i.arrived = append(i.arrived, message)
	})
	defer i.update(func() { i.waiting-- })
	for {
		i.mu.Lock()
		behaviour, changed := i.behaviour, i.changed
		i.mu.Unlock()
		if behaviour != Wait {
			return behaviour
		}
		select {
		case <-changed:
		case <-gone:
			return BreakOff
		}
	}
}

// Do implements Receiver.
func (i *Inbox) Do(behaviour Behaviour) { i.update(func() { i.behaviour = behaviour }) }

// Arrived implements Receiver.
func (i *Inbox) Arrived() []Arrival {
	i.mu.Lock()
	defer i.mu.Unlock()
	return slices.Clone(i.arrived)
}

// Await implements Receiver.
func (i *Inbox) Await(ctx context.Context, n int) error {
	return i.waitUntil(ctx, func() bool { return len(i.arrived) >= n })
}

// Deserted implements Receiver.
func (i *Inbox) Deserted(ctx context.Context) error {
	return i.waitUntil(ctx, func() bool { return i.waiting == 0 })
}

func (i *Inbox) update(mutate func()) {
	i.mu.Lock()
	defer i.mu.Unlock()
	mutate()
	close(i.changed)
	i.changed = make(chan struct{})
}

// waitUntil returns as soon as reached is true, or with an error when ctx ends.
func (i *Inbox) waitUntil(ctx context.Context, reached func() bool) error {
	for {
		i.mu.Lock()
		done, changed := reached(), i.changed
		i.mu.Unlock()
		if done {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}
