// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package points

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// Fault is a failure to inject at a point.
type Fault string

const (
	// CrashBefore crashes the process before the request is sent.
	CrashBefore Fault = "crash-before"
	// CrashAfter crashes the process after the request is applied, before the response arrives.
	CrashAfter Fault = "crash-after"
	// CrashLate crashes the process after the request is sent. Trap.Deliver delivers the request after the scenario has
	// finished.
	CrashLate Fault = "crash-late"
	// Conflict returns 409 without applying the request.
	Conflict Fault = "409"
	// ServerError returns 500 without applying the request.
	ServerError Fault = "500"
	// GatewayTimeout returns 504 without applying the request.
	GatewayTimeout Fault = "504"
	// TooManyRequests returns 429 without applying the request.
	TooManyRequests Fault = "429"
	// ResponseLost applies the request and drops the response.
	ResponseLost Fault = "lost"
	// TimedOut applies the request and returns 504.
	TimedOut Fault = "timed-out"
	// Raced modifies the object just before the request arrives.
	Raced Fault = "raced"
	// Reset resets the connection of a call before the provider receives it.
	Reset Fault = "reset"
	// Outage makes the API server unreachable for longer than a leader keeps its Lease without renewing it. An API
	// request is applied after the outage; a provider call gets its response during it.
	Outage Fault = "outage"
)

const outageDuration = 18 * time.Second

var statusOf = map[Fault]int{Conflict: 409, ServerError: 500, GatewayTimeout: 504, TooManyRequests: 429}

// IsCrash reports whether the fault crashes the process.
func (w Fault) IsCrash() bool { return w == CrashBefore || w == CrashAfter || w == CrashLate }

// Trap injects a fault when a manager reaches a point.
type Trap struct {
	// Point is the name of the point.
	Point string
	// Fault is the fault to inject.
	Fault Fault
	// Race makes the concurrent change for the fault Raced.
	Race func(r *wire.Request) error

	once    sync.Once
	fired   chan struct{}
	err     error
	deliver func() (int, error)
}

// NewTrap returns a trap for one point.
func NewTrap(point string, fault Fault) *Trap {
	return &Trap{Point: point, Fault: fault, fired: make(chan struct{})}
}

// Err returns the error that prevented the fault from being injected. It is valid once the trap has fired.
func (t *Trap) Err() error { return t.err }

// Deliver delivers the request of a crashed process and returns the response status.
func (t *Trap) Deliver() (int, error) { return t.deliver() }

func (t *Trap) done(err error) {
	t.once.Do(func() {
		t.err = err
		close(t.fired)
	})
}

// request applies the fault to an API request.
func (t *Trap) request(m *Manager, r request) (*http.Response, error) {
	if code, plain := statusOf[t.Fault]; plain {
		t.done(nil)
		return newErrorResponse(r.http, code), nil
	}
	switch t.Fault {
	case Outage:
		t.startOutage(m)
		return r.wire.RoundTrip(r.http)
	case CrashBefore, CrashLate:
		t.deliver = r.resend
		m.Crash()
		t.done(nil)
		return nil, wire.ErrCut
	case Raced:
		err := t.Race(r.parsed)
		t.done(err)
		return r.wire.RoundTrip(r.http)
	case CrashAfter, ResponseLost, TimedOut:
	case Conflict, ServerError, GatewayTimeout, TooManyRequests, Reset:
		return nil, fmt.Errorf("fault %s does not apply to an API request", t.Fault)
	}
	resp, err := r.wire.RoundTrip(r.http)
	if err != nil {
		t.done(fmt.Errorf("the request was not applied: %w", err))
		return nil, err
	}
	_ = resp.Body.Close()
	confirmsDeletion := r.parsed.Verb == "get" && resp.StatusCode == http.StatusNotFound
	if resp.StatusCode >= http.StatusBadRequest && !confirmsDeletion {
		err = fmt.Errorf("the request failed with status %d", resp.StatusCode)
	}
	switch t.Fault {
	case CrashAfter:
		m.Crash()
	case TimedOut:
		t.done(err)
		return newErrorResponse(r.http, http.StatusGatewayTimeout), nil
	case CrashBefore, CrashLate, ResponseLost, Raced, Conflict, ServerError, GatewayTimeout, TooManyRequests, Reset, Outage:
	}
	t.done(err)
	return nil, wire.ErrCut
}

// startOutage partitions a manager from the API server. The trap fires when the outage ends.
func (t *Trap) startOutage(m *Manager) {
	heal := m.Wire.Partition()
	time.AfterFunc(outageDuration, func() {
		heal()
		t.done(nil)
	})
}

// newErrorResponse returns the API server's response to a request that it rejects.
func newErrorResponse(req *http.Request, code int) *http.Response {
	resp := wire.NewErrorResponse(req, code)
	if code == http.StatusTooManyRequests {
		resp.Header.Set("Retry-After", "1")
	}
	return resp
}

// Wait waits until the trap has fired.
func (t *Trap) Wait(ctx context.Context) error {
	select {
	case <-t.fired:
		return t.err
	case <-ctx.Done():
		return fmt.Errorf("the point %s was not reached: %w", t.Point, context.Cause(ctx))
	}
}
