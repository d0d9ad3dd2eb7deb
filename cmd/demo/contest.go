// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"

	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// contest is a write that every replica attempts. The proxies delay it until all replicas have sent it, so none can
// have seen the result of another.
type contest struct {
	match    wire.Match
	gate     *wire.Gate
	replicas []*replica
	delays   []*wire.Injection
}

// entry is the write of one replica in a contest.
type entry struct {
	replica *replica
	request wire.Request
}

// newContest starts to delay the matching writes of the replicas.
func newContest(match wire.Match, replicas []*replica) *contest {
	c := &contest{match: match, gate: wire.NewGate(), replicas: replicas}
	for _, r := range replicas {
		c.delays = append(c.delays, r.proxy.Wire.Inject(match, 0, wire.HoldUntil(c.gate)))
	}
	return c
}

// run waits for the write of each replica, releases the writes together, and returns them with their responses.
func (c *contest) run(ctx context.Context) ([]entry, error) {
	for i, delay := range c.delays {
		if err := delay.WaitHits(ctx, 1); err != nil {
			return nil, fmt.Errorf("%s did not send the write: %w", c.replicas[i].Name(), context.Cause(ctx))
		}
	}
	c.gate.Open()
	var entries []entry
	for _, r := range c.replicas {
		request, err := r.awaitResponse(ctx, c.match)
		if err != nil {
			return nil, err
		}
		entries = append(entries, entry{replica: r, request: request})
	}
	return entries, nil
}

// isReleased reports whether the writes may have reached the API server.
func (c *contest) isReleased() bool {
	select {
	case <-c.gate.Opened():
		return true
	default:
		return false
	}
}
