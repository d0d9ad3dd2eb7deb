// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// replica is a manager process behind a proxy, which records its API requests and can delay them.
type replica struct {
	*launch.Manager

	proxy *launch.Proxy
}

// startReplica starts a manager for the namespace of the race, and waits until it is ready. It has no leader election,
// so it acts on every item.
func (s *environment) startReplica(ctx context.Context, name string) (*replica, error) {
	proxy, err := s.plane.Proxy(name, func(string, ...any) {}) //nolint:contextcheck // Close ends it.
	if err != nil {
		return nil, err
	}
	logFile := filepath.Join(s.root, "bin", name+".log")
	_ = os.Remove(logFile) // The log may not exist.
	manager, err := launch.Start(launch.Options{
		Name: name, Binary: s.managerPath(), Proxy: proxy, Namespace: raceNamespace, LogFile: logFile,
		Flags: []string{"--cluster-name=demo"}, OwnProcessGroup: true,
	})
	if err != nil {
		return nil, errors.Join(err, proxy.Close())
	}
	r := &replica{Manager: manager, proxy: proxy}
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	if err := manager.AwaitReady(ctx); err != nil {
		return nil, errors.Join(err, r.close())
	}
	return r, nil
}

// close stops the manager and then its proxy.
func (r *replica) close() error {
	err := r.Stop()
	return errors.Join(err, r.proxy.Close())
}

// awaitResponse returns the first matching request that the API server has responded to.
func (r *replica) awaitResponse(ctx context.Context, match wire.Match) (wire.Request, error) {
	if err := r.proxy.Wire.WaitFor(ctx, 1, match); err != nil {
		return wire.Request{}, err
	}
	hasResponse := func(req *wire.Request) bool { return req.Code != 0 }
	return r.proxy.Wire.Requests(match.And(hasResponse))[0], nil
}
