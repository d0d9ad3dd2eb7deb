// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"sync"
	"time"

	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// lazySyncTimeout is how long lookups wait for the initial sync of a LazyInformer, counted from the first lookup.
const lazySyncTimeout = 5 * time.Second

// LazyInformer starts on the first lookup, so it never runs in an installation that does not need it. Unlike an informer of the
// manager's cache, it does not keep the controllers from starting.
type LazyInformer struct {
	cache.SharedIndexInformer

	// requested is closed by the first lookup, and syncTimedOut when the sync timeout expires.
	requested, syncTimedOut chan struct{}
	once                    sync.Once
}

var _ manager.LeaderElectionRunnable = (*LazyInformer)(nil)

// NewLazyInformer returns a LazyInformer, which the caller must add to a manager.
func NewLazyInformer(informer cache.SharedIndexInformer) *LazyInformer {
	return &LazyInformer{SharedIndexInformer: informer, requested: make(chan struct{}), syncTimedOut: make(chan struct{})}
}

// Start implements manager.Runnable.
func (l *LazyInformer) Start(ctx context.Context) error {
	select {
	case <-l.requested:
		l.RunWithContext(ctx)
	case <-ctx.Done():
	}
	return nil
}

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (*LazyInformer) NeedLeaderElection() bool { return false }

// AwaitSync starts the informer, and reports whether it has synced. It waits only during the first seconds.
func (l *LazyInformer) AwaitSync(ctx context.Context) bool {
	l.once.Do(func() {
		close(l.requested)
		time.AfterFunc(lazySyncTimeout, func() { close(l.syncTimedOut) })
	})
	select {
	case <-l.HasSyncedChecker().Done():
		return true
	case <-ctx.Done():
	case <-l.syncTimedOut:
	}
	return l.HasSynced()
}
