// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"sync"

	"k8s.io/apimachinery/pkg/types"
)

// itemLocks serializes the controller and the HTTP trigger of one process for each item, so that the second sees the
// first one's write instead of conflicting with it. Between processes, the resourceVersion resolves races. The zero
// value is ready to use.
type itemLocks struct {
	mu   sync.Mutex
	held map[types.NamespacedName]chan struct{}
}

// lock blocks until it acquires the item's lock or ctx is done. On success, the caller must call unlock.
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
