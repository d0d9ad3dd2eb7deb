// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controllers

import (
	"context"
	"fmt"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// Run runs mgr until ctx is done, and then waits for its graceful shutdown.
//
// If the caches have not synced by then, no work has started, and Run returns immediately without stopping the manager.
// controller-runtime (v0.25.2) would otherwise wait for the caches forever, in a busy loop. That happens when the API
// server is unavailable or a permission is missing.
func Run(ctx context.Context, mgr ctrl.Manager) error {
	synced := make(chan struct{})
	if err := mgr.Add(cacheSyncSignal(synced)); err != nil {
		return fmt.Errorf("adding the cache sync signal: %w", err)
	}
	mgrCtx, stop := context.WithCancel(context.WithoutCancel(ctx))
	done := make(chan error, 1)
	go func() {
		defer stop()
		done <- mgr.Start(mgrCtx)
	}()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
	}
	select {
	case <-synced:
		stop()
		return <-done
	default:
	}
	go func() { // If the caches sync later, the manager must not start working.
		select {
		case <-synced:
			stop()
		case <-mgrCtx.Done():
		}
	}()
	return nil
}

// cacheSyncSignal is closed when the manager starts the runnables that depend on its caches.
type cacheSyncSignal chan struct{}

var _ manager.LeaderElectionRunnable = cacheSyncSignal(nil)

// Start implements manager.Runnable.
func (s cacheSyncSignal) Start(context.Context) error {
	close(s)
	return nil
}

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (cacheSyncSignal) NeedLeaderElection() bool { return false }
