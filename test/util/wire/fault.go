// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package wire

import (
	"context"
	"fmt"
	"net/http"
	"slices"
)

// Fault describes how to interfere with a request.
type Fault struct {
	// Before runs before the request is sent, with the request's context, and may block. If it returns an error, the
	// request fails without reaching the API server.
	Before func(ctx context.Context, r *Request) error
	// Status is the response status to return. Unless Forward is set, the request does not reach the API server.
	Status int
	// Forward sends the request to the API server before Status is returned.
	Forward bool
	// After runs after the API server has responded and before the manager receives the response.
	After func(r *Request)
	// Lose drops the API server's response.
	Lose bool
}

// HoldUntil delays a request until the gate opens.
func HoldUntil(gate *Gate) Fault {
	return Fault{Before: func(ctx context.Context, _ *Request) error { return gate.Wait(ctx) }}
}

// HoldAtBarrier delays a request until all participants have reached the barrier.
func HoldAtBarrier(barrier *Barrier) Fault {
	return Fault{Before: func(ctx context.Context, _ *Request) error { return barrier.Arrive(ctx) }}
}

// FailWith responds with status without forwarding the request.
func FailWith(status int) Fault { return Fault{Status: status} }

// DropResponse forwards a request and drops its response.
func DropResponse() Fault { return Fault{Lose: true} }

// ReplaceResponse forwards a request and replaces the response with status.
func ReplaceResponse(status int) Fault { return Fault{Status: status, Forward: true} }

// Unreachable fails a request as if the API server were unreachable.
func Unreachable() Fault {
	return Fault{Before: func(context.Context, *Request) error { return ErrCut }}
}

// Injection is a Fault registered for matching requests.
type Injection struct {
	wire  *Wire
	match Match
	fault Fault
	left  int
	hits  int
}

// Inject applies a fault to the next times matching requests, or to all of them if times is 0. If several injections
// match, the most recent one applies.
func (w *Wire) Inject(match Match, times int, fault Fault) *Injection {
	w.mu.Lock()
	defer w.mu.Unlock()
	in := &Injection{wire: w, match: match, fault: fault, left: times}
	if times == 0 {
		in.left = -1
	}
	w.faults = append(w.faults, in)
	return in
}

// Hits returns the number of requests that the fault was applied to.
func (in *Injection) Hits() int {
	in.wire.mu.Lock()
	defer in.wire.mu.Unlock()
	return in.hits
}

// Remove disables the fault.
func (in *Injection) Remove() {
	in.wire.mu.Lock()
	defer in.wire.mu.Unlock()
	in.left = 0
}

// WaitHits waits until the fault has been applied to n requests.
func (in *Injection) WaitHits(ctx context.Context, n int) error {
	for {
		in.wire.mu.Lock()
		hits, changed := in.hits, in.wire.changed
		in.wire.mu.Unlock()
		if hits >= n {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return fmt.Errorf("waiting for %d requests of %s to hit a fault; %d have: %w", n, in.wire.name, hits, context.Cause(ctx))
		}
	}
}

// matchFault returns the injection that applies to a request, or nil, and counts the hit.
func (w *Wire) matchFault(r *Request) *Injection {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, in := range slices.Backward(w.faults) {
		if in.left == 0 || !in.match(r) {
			continue
		}
		if in.left > 0 {
			in.left--
		}
		in.hits++
		w.notifyWaiters()
		return in
	}
	return nil
}

func (in *Injection) runBefore(ctx context.Context, w *Wire, r *Request) error {
	if in == nil || in.fault.Before == nil {
		return nil
	}
	w.log("%s %s hit a fault", w.name, r)
	return in.fault.Before(ctx, r)
}

func (in *Injection) shouldSkipServer() bool {
	return in != nil && in.fault.Status != 0 && !in.fault.Forward
}

func (in *Injection) runAfter(w *Wire, r *Request, req *http.Request, resp *http.Response) (*http.Response, error) {
	if in == nil {
		return resp, nil
	}
	if in.fault.After != nil {
		in.fault.After(r)
	}
	switch {
	case in.fault.Lose:
		_ = resp.Body.Close()
		w.log("%s %s: the response is dropped", w.name, r)
		return nil, ErrCut
	case in.fault.Status != 0:
		_ = resp.Body.Close()
		w.log("%s %s: the response is replaced with %d", w.name, r, in.fault.Status)
		return NewErrorResponse(req, in.fault.Status), nil
	}
	return resp, nil
}
