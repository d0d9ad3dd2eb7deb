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

// Way is what becomes of a manager at a point.
type Fault string

const (
	// CrashBefore ends the process before the request leaves.
	CrashBefore Fault = "crash-before"
	// CrashAfter ends the process when the request was carried out, before it hears of it.
	CrashAfter Fault = "crash-after"
	// CrashLate ends the process when the request has left; it arrives when everything is
	// over, by Trap.Deliver.
	CrashLate Fault = "crash-late"
	// Conflict answers 409, and nothing is carried out.
	Conflict Fault = "409"
	// ServerError answers 500, and nothing is carried out.
	ServerError Fault = "500"
	// GatewayTimeout answers 504, and nothing is carried out.
	GatewayTimeout Fault = "504"
	// TooMany answers 429, and nothing is carried out.
	TooManyRequests Fault = "429"
	// Lost lets the request be carried out and loses its answer.
	ResponseLost Fault = "lost"
	// TimedOut lets the request be carried out and answers 504.
	TimedOut Fault = "timed-out"
	// Raced lets somebody else change the object just before the request arrives.
	Raced Fault = "raced"
	// Reset resets a connection when the call has arrived, and the provider never sees it.
	Reset Fault = "reset"
	// Outage takes the API server away for longer than a leader keeps its lock without a
	// renewal. A request is carried out when it is back; a call is answered meanwhile.
	Outage Fault = "outage"
)

// outage is how long that is.
const outageDuration = 18 * time.Second

var statusOf = map[Fault]int{Conflict: 409, ServerError: 500, GatewayTimeout: 504, TooManyRequests: 429}

// Crashes tells whether a way ends the process.
func (w Fault) IsCrash() bool { return w == CrashBefore || w == CrashAfter || w == CrashLate }

// Trap waits for a manager at one point of its way.
type Trap struct {
	// Point is the name of the point.
	Point string
	// Way is what happens there.
	Fault Fault
	// Race is who else changes the object, for the way Raced.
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

// Err tells what kept the trap from doing what its way says; it is known once it is
// sprung.
func (t *Trap) Err() error { return t.err }

// Deliver has the request of a crashed process arrive, and returns what was answered.
func (t *Trap) Deliver() (int, error) { return t.deliver() }

func (t *Trap) done(err error) {
	t.once.Do(func() {
		t.err = err
		close(t.fired)
	})
}

// request does to a request what the way says.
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
		return nil, fmt.Errorf("a request cannot go the way %s", t.Fault)
	}
	resp, err := r.wire.RoundTrip(r.http)
	if err != nil {
		t.done(fmt.Errorf("the request was not carried out: %w", err))
		return nil, err
	}
	_ = resp.Body.Close()
	if resp.StatusCode >= http.StatusBadRequest {
		err = fmt.Errorf("the request was answered %d", resp.StatusCode)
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

// away takes the API server away from a manager. The trap is sprung when it is back.
func (t *Trap) startOutage(m *Manager) {
	heal := m.Wire.Partition()
	time.AfterFunc(outageDuration, func() {
		heal()
		t.done(nil)
	})
}

// refusal is the API server's answer to a request that it does not carry out.
func newErrorResponse(req *http.Request, code int) *http.Response {
	resp := wire.NewErrorResponse(req, code)
	if code == http.StatusTooManyRequests {
		resp.Header.Set("Retry-After", "1")
	}
	return resp
}

// Wait waits until the trap is sprung.
func (t *Trap) Wait(ctx context.Context) error {
	select {
	case <-t.fired:
		return t.err
	case <-ctx.Done():
		return fmt.Errorf("the point %s was not reached: %w", t.Point, context.Cause(ctx))
	}
}
