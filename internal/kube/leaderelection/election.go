// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package leaderelection elects one replica to commit transitions when they become due.
//
// The election is only an optimization that spares the other replicas conflicting writes. Safety comes from the
// resourceVersion in each write. A replica that loses leadership therefore keeps running: it finishes its delivery
// attempts, records their outcomes, and may be elected again.
package leaderelection

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// These are the controller-runtime defaults. All replicas must use the same
// values, or there could be two leaders at once.
const (
	// leaseDuration is how long other replicas wait for a leader that stops renewing its lock.
	leaseDuration = 15 * time.Second
	// RenewDeadline is how long the leader tries to renew its lock before it steps down.
	RenewDeadline = 10 * time.Second
	// retryPeriod is the interval between attempts to acquire or renew the lock.
	retryPeriod = 2 * time.Second
)

// Election keeps a replica in a leader election for as long as it runs.
type Election struct {
	elector *leaderelection.LeaderElector
	log     logr.Logger

	mu sync.Mutex
	// term is closed when this replica's latest term ends. It is nil before the first term.
	term <-chan struct{}
	// nextTerm is closed when the next term begins.
	nextTerm chan struct{}
}

// The manager's built-in leader election is disabled, so it starts an Election immediately and stops it last. During
// shutdown a replica remains the leader until its delivery attempts have finished.
var _ manager.Runnable = &Election{}

// New returns an Election that uses lock. name is its label in the leader_election_master_status metric.
func New(name string, lock resourcelock.Interface, log logr.Logger) (*Election, error) {
	e := &Election{log: log, nextTerm: make(chan struct{})}
	var err error
	e.elector, err = leaderelection.NewLeaderElector(leaderelection.LeaderElectionConfig{
		Name: name, Lock: &diagnosticLock{Interface: lock, log: log},
		LeaseDuration: leaseDuration, RenewDeadline: RenewDeadline, RetryPeriod: retryPeriod,
		ReleaseOnCancel: true,
		Callbacks:       leaderelection.LeaderCallbacks{OnStartedLeading: e.onStartedLeading, OnStoppedLeading: func() {}},
	})
	if err != nil {
		return nil, fmt.Errorf("creating the leader elector: %w", err)
	}
	return e, nil
}

// Start implements manager.Runnable. After losing leadership it waits, so that other replicas can try first.
func (e *Election) Start(ctx context.Context) error {
	wait.UntilWithContext(logr.NewContext(ctx, e.log), e.elector.Run, retryPeriod)
	return nil
}

// onStartedLeading begins a term, which lasts until its context is done. It runs in its own goroutine, so the term may
// already be over.
func (e *Election) onStartedLeading(term context.Context) {
	if !e.beginTerm(term) {
		return
	}
	e.log.Info("Became leader; this replica now commits transitions")
	<-term.Done()
	e.log.Info("Lost leadership; this replica continues to deliver notifications")
}

func (e *Election) beginTerm(term context.Context) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	if term.Err() != nil {
		return false
	}
	e.term = term.Done()
	close(e.nextTerm)
	e.nextTerm = make(chan struct{})
	return true
}

// IsLeader reports whether this replica is the leader.
func (e *Election) IsLeader() bool {
	isLeader, _ := e.leaderState()
	return isLeader
}

// leaderState returns whether this replica is the leader, and a channel that is closed when its next term begins.
func (e *Election) leaderState() (isLeader bool, nextTerm <-chan struct{}) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.term == nil {
		return false, e.nextTerm // This replica has never been the leader.
	}
	select {
	case <-e.term:
		return false, e.nextTerm
	default:
		return true, e.nextTerm
	}
}
