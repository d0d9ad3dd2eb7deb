// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providertest

import (
	"context"
	"slices"
	"sync"
)

// Inbox implements the protocol-independent part of Receiver. Embed it and pass each incoming message to Receive. It
// initially accepts messages, and is safe for concurrent use.
type Inbox struct {
	mu        sync.Mutex
	behaviour Behaviour
	arrived   []Arrival
	waiting   int
	// changed is closed and replaced whenever one of the fields above changes.
	changed chan struct{}
}

// NewInbox returns an empty Inbox.
func NewInbox() *Inbox { return &Inbox{behaviour: Accept, changed: make(chan struct{})} }

// Receive records a message, blocks while the behaviour is Wait, and returns the behaviour to apply. The caller closes
// gone when the client disconnects, which ends the wait with Disconnect.
func (i *Inbox) Receive(message Arrival, gone <-chan struct{}) Behaviour {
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
			return Disconnect
		}
	}
}

// SetBehaviour implements Receiver.
func (i *Inbox) SetBehaviour(behaviour Behaviour) { i.update(func() { i.behaviour = behaviour }) }

// Received implements Receiver.
func (i *Inbox) Received() []Arrival {
	i.mu.Lock()
	defer i.mu.Unlock()
	return slices.Clone(i.arrived)
}

// WaitForMessages implements Receiver.
func (i *Inbox) WaitForMessages(ctx context.Context, n int) error {
	return i.waitUntil(ctx, func() bool { return len(i.arrived) >= n })
}

// WaitForDisconnect implements Receiver.
func (i *Inbox) WaitForDisconnect(ctx context.Context) error {
	return i.waitUntil(ctx, func() bool { return i.waiting == 0 })
}

func (i *Inbox) update(mutate func()) {
	i.mu.Lock()
	defer i.mu.Unlock()
	mutate()
	close(i.changed)
	i.changed = make(chan struct{})
}

// waitUntil blocks until reached returns true or ctx is done.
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
