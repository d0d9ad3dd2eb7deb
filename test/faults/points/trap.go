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
type Way string

const (
	// CrashBefore ends the process before the request leaves.
	CrashBefore Way = "crash-before"
	// CrashAfter ends the process when the request was carried out, before it hears of it.
	CrashAfter Way = "crash-after"
	// CrashLate ends the process when the request has left; it arrives when everything is
	// over, by Trap.Deliver.
	CrashLate Way = "crash-late"
	// Conflict answers 409, and nothing is carried out.
	Conflict Way = "409"
	// ServerError answers 500, and nothing is carried out.
	ServerError Way = "500"
	// GatewayTimeout answers 504, and nothing is carried out.
	GatewayTimeout Way = "504"
	// TooMany answers 429, and nothing is carried out.
	TooMany Way = "429"
	// Lost lets the request be carried out and loses its answer.
	Lost Way = "lost"
	// TimedOut lets the request be carried out and answers 504.
	TimedOut Way = "timed-out"
	// Raced lets somebody else change the object just before the request arrives.
	Raced Way = "raced"
	// Reset resets a connection when the call has arrived, and the provider never sees it.
	Reset Way = "reset"
	// Outage takes the API server away for longer than a leader keeps its lock without a
	// renewal. A request is carried out when it is back; a call is answered meanwhile.
	Outage Way = "outage"
)

// outage is how long that is.
const outage = 18 * time.Second

var statusOf = map[Way]int{Conflict: 409, ServerError: 500, GatewayTimeout: 504, TooMany: 429}

// Crashes tells whether a way ends the process.
func (w Way) Crashes() bool { return w == CrashBefore || w == CrashAfter || w == CrashLate }

// Trap waits for a manager at one point of its way.
type Trap struct {
	// Point is the name of the point.
	Point string
	// Way is what happens there.
	Way Way
	// Race is who else changes the object, for the way Raced.
	Race func(r *wire.Request) error

	once    sync.Once
	sprung  chan struct{}
	err     error
	deliver func() (int, error)
}

// NewTrap returns a trap for one point.
func NewTrap(point string, way Way) *Trap {
	return &Trap{Point: point, Way: way, sprung: make(chan struct{})}
}

// Err tells what kept the trap from doing what its way says; it is known once it is
// sprung.
func (t *Trap) Err() error { return t.err }

// Deliver has the request of a crashed process arrive, and returns what was answered.
func (t *Trap) Deliver() (int, error) { return t.deliver() }

func (t *Trap) done(err error) {
	t.once.Do(func() {
		t.err = err
		close(t.sprung)
	})
}

// request does to a request what the way says.
func (t *Trap) request(m *Manager, r request) (*http.Response, error) {
	if code, plain := statusOf[t.Way]; plain {
		t.done(nil)
		return refusal(r.http, code), nil
	}
	switch t.Way {
	case Outage:
		t.away(m)
		return r.wire.RoundTrip(r.http)
	case CrashBefore, CrashLate:
		t.deliver = r.again
		m.Crash()
		t.done(nil)
		return nil, wire.ErrCut
	case Raced:
		err := t.Race(r.parsed)
		t.done(err)
		return r.wire.RoundTrip(r.http)
	case CrashAfter, Lost, TimedOut:
	case Conflict, ServerError, GatewayTimeout, TooMany, Reset:
		return nil, fmt.Errorf("a request cannot go the way %s", t.Way)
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
	switch t.Way {
	case CrashAfter:
		m.Crash()
	case TimedOut:
		t.done(err)
		return refusal(r.http, http.StatusGatewayTimeout), nil
	case CrashBefore, CrashLate, Lost, Raced, Conflict, ServerError, GatewayTimeout, TooMany, Reset, Outage:
	}
	t.done(err)
	return nil, wire.ErrCut
}

// away takes the API server away from a manager. The trap is sprung when it is back.
func (t *Trap) away(m *Manager) {
	heal := m.Wire.Partition()
	time.AfterFunc(outage, func() {
		heal()
		t.done(nil)
	})
}

// refusal is the API server's answer to a request that it does not carry out.
func refusal(req *http.Request, code int) *http.Response {
	resp := wire.NewErrorResponse(req, code)
	if code == http.StatusTooManyRequests {
		resp.Header.Set("Retry-After", "1")
	}
	return resp
}

// Wait waits until the trap is sprung.
func (t *Trap) Wait(ctx context.Context) error {
	select {
	case <-t.sprung:
		return t.err
	case <-ctx.Done():
		return fmt.Errorf("the point %s was not reached: %w", t.Point, context.Cause(ctx))
	}
}
