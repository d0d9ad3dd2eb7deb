// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"sync"

	"k8s.io/apimachinery/pkg/types"
)

// itemLocks makes the schedule and the HTTP trigger of one process take turns on each item. The
// second one then sees what the first one has written, and does not lose a race against it.
// Between processes, the resourceVersion decides. Its zero value is ready to use.
type itemLocks struct {
	mu   sync.Mutex
	held map[types.NamespacedName]chan struct{}
}

// lock waits for the turn on an item, or until ctx ends. The caller must call done afterwards.
func (t *itemLocks) lock(ctx context.Context, key types.NamespacedName) (unlock func(), err error) {
	for {
		t.mu.Lock()
		if t.held == nil {
			t.held = map[types.NamespacedName]chan struct{}{}
		}
		released, isHeld := t.held[key]
		if !isHeld {
			ch := make(chan struct{})
			t.held[key] = ch
			t.mu.Unlock()
			return func() {
				t.mu.Lock()
				delete(t.held, key)
				t.mu.Unlock()
				close(ch)
			}, nil
		}
		t.mu.Unlock()
		select {
		case <-released:
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}
