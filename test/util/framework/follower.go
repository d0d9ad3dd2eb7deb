// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// AsFollower runs a manager as a replica that never becomes leader, so its timer commits no transitions.
func AsFollower() ManagerOption {
	return func(c *managerConfig) {
		c.options.LeaderElect, c.lock = true, foreignLeaderLock{}
	}
}

// AwaitCached waits until the manager's cache has the current version of an object.
func (m *Manager) AwaitCached(obj client.Object, name string) {
	m.env.T.Helper()
	key := client.ObjectKey{Namespace: m.env.Namespace, Name: name}
	m.env.Eventually("the cache of "+m.Name+" contains "+name, Soon, func() error {
		if err := m.env.Client.Get(m.env.T.Context(), key, obj); err != nil {
			return fmt.Errorf("reading it: %w", err)
		}
		version := obj.GetResourceVersion()
		if err := m.Client().Get(m.env.T.Context(), key, obj); err != nil {
			return fmt.Errorf("reading it from the cache: %w", err)
		}
		if obj.GetResourceVersion() != version {
			return errors.New("the cached version is stale")
		}
		return nil
	})
}

// foreignLeaderLock is a leader election lock that another replica always holds.
type foreignLeaderLock struct{}

var (
	_ resourcelock.Interface = foreignLeaderLock{}

	errForeignLeader = errors.New("another replica is the leader")
)

// Get implements resourcelock.Interface. The raw record changes on every call, as if the lock had just been renewed.
func (foreignLeaderLock) Get(context.Context) (*resourcelock.LeaderElectionRecord, []byte, error) {
	record := &resourcelock.LeaderElectionRecord{HolderIdentity: "another", LeaseDurationSeconds: 15}
	return record, []byte(time.Now().Format(time.RFC3339Nano)), nil
}

// Create implements resourcelock.Interface.
func (foreignLeaderLock) Create(context.Context, resourcelock.LeaderElectionRecord) error {
	return errForeignLeader
}

// Update implements resourcelock.Interface.
func (foreignLeaderLock) Update(context.Context, resourcelock.LeaderElectionRecord) error {
	return errForeignLeader
}

// RecordEvent implements resourcelock.Interface.
func (foreignLeaderLock) RecordEvent(string) {}

// Identity implements resourcelock.Interface.
func (foreignLeaderLock) Identity() string { return "follower" }

// Describe implements resourcelock.Interface.
func (foreignLeaderLock) Describe() string { return "an election that another replica has won" }
