// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package leaderelection lets one replica at a time commit transitions on schedule.
//
// That saves the other replicas the writes that would lose a race. Nothing else depends on it:
// the resourceVersion that a write carries makes the write safe. So a process that loses the
// leadership goes on. It finishes its calls, records their outcomes, and may lead again.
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

// These are the defaults of controller-runtime, which managers of earlier versions use. All
// replicas must use the same values, or two could lead at the same time.
const (
	// leaseDuration is how long other replicas wait for a leader that does not renew its lock.
	leaseDuration = 15 * time.Second
	// RenewDeadline is how long a leader tries to renew its lock before it stops leading.
	RenewDeadline = 10 * time.Second
	// retryPeriod is the pause between two attempts to get the lock or to renew it.
	retryPeriod = 2 * time.Second
)

// Election makes a replica take part in an election for as long as it runs.
type Election struct {
	elector *leaderelection.LeaderElector
	log     logr.Logger

	mu sync.Mutex
	// term is closed when the latest term of this replica ends; nil before the first term.
	term <-chan struct{}
	// nextTerm is closed when the next term begins.
	nextTerm chan struct{}
}

// Election does not need the manager's own leader election, which is off. So the manager starts
// it at once and stops it last: a replica that stops leads until its calls have ended.
var _ manager.Runnable = &Election{}

// New returns an election for a lock. name is its label in the metric
// leader_election_master_status.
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
		return nil, fmt.Errorf("making an elector: %w", err)
	}
	return e, nil
}

// Start implements manager.Runnable. After it has lost a term, it lets the others try first.
func (e *Election) Start(ctx context.Context) error {
	wait.UntilWithContext(logr.NewContext(ctx, e.log), e.elector.Run, retryPeriod)
	return nil
}

// onStartedLeading begins a term, which lasts as long as its context. It runs in a goroutine of its own, so
// the term may already be over.
func (e *Election) onStartedLeading(term context.Context) {
	if !e.beginTerm(term) {
		return
	}
	e.log.Info("This replica leads and commits transitions")
	<-term.Done()
	e.log.Info("This replica leads no longer, and goes on delivering")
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

// Leads tells whether this replica leads.
func (e *Election) Leads() bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.isLeaderLocked()
}

// isLeaderLocked is Leads for a caller that holds the mutex.
func (e *Election) isLeaderLocked() bool {
	if e.term == nil {
		return false
	}
	select {
	case <-e.term:
		return false
	default:
		return true
	}
}

// leaderState returns whether this replica leads, and a channel that is closed when its next term
// begins.
func (e *Election) leaderState() (isLeader bool, nextTerm <-chan struct{}) {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.isLeaderLocked(), e.nextTerm
}
