// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deliverytest

import (
	"context"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"slices"
	"sync"
	"time"
)

// Endpoint is one path of a Server, with its own idempotency key store and request log. It is safe for concurrent
// use.
type Endpoint struct {
	url  string
	now  func() time.Time
	done <-chan struct{}

	mu       sync.Mutex
	script   Script
	keys     keyStore
	calls    []*Call
	effects  map[string]int
	inFlight map[string]int
	open     int
	peakKey  int
	peakAll  int
	// changed is closed and replaced whenever the request log changes.
	changed chan struct{}
}

func newEndpoint(url string, dialect Dialect, script Script, now func() time.Time, done <-chan struct{}) *Endpoint {
	return &Endpoint{
		url: url, now: now, done: done, script: script,
		keys:    keyStore{dialect: dialect, entries: map[string]*entry{}},
		effects: map[string]int{}, inFlight: map[string]int{}, changed: make(chan struct{}),
	}
}

// URL returns the full URL of the endpoint.
func (e *Endpoint) URL() string { return e.url }

// SetScript replaces the script for subsequent requests. A nil script responds with 200. Stored keys and the request
// log are kept.
func (e *Endpoint) SetScript(script Script) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.script = script
}

// Calls returns a copy of the request log in order of arrival.
func (e *Endpoint) Calls() []Call {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.snapshot()
}

// EffectsByKey returns the number of side effects per idempotency key.
func (e *Endpoint) EffectsByKey() map[string]int {
	e.mu.Lock()
	defer e.mu.Unlock()
	return maps.Clone(e.effects)
}

// Effects returns the total number of side effects.
func (e *Endpoint) Effects() int {
	total := 0
	for _, n := range e.EffectsByKey() {
		total += n
	}
	return total
}

// Peak returns the highest number of concurrent requests for a single key and overall. A request counts from its
// arrival until the response is sent or the client disconnects.
func (e *Endpoint) Peak() (perKey, all int) {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.peakKey, e.peakAll
}

// WaitFor blocks until reached returns true, evaluating it whenever the request log changes. It returns an error if
// ctx is done first.
func (e *Endpoint) WaitFor(ctx context.Context, reached func(calls []Call) bool) error {
	for {
		e.mu.Lock()
		calls, changed := e.snapshot(), e.changed
		e.mu.Unlock()
		if reached(calls) {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return fmt.Errorf("waiting for requests, got %d: %w", len(calls), context.Cause(ctx))
		}
	}
}

// WaitForCalls blocks until n requests have arrived. It returns an error if ctx is done first.
func (e *Endpoint) WaitForCalls(ctx context.Context, n int) error {
	return e.WaitFor(ctx, func(calls []Call) bool { return len(calls) >= n })
}

// snapshot copies the request log. The caller must hold the mutex.
func (e *Endpoint) snapshot() []Call {
	calls := make([]Call, len(e.calls))
	for i, call := range e.calls {
		calls[i] = call.clone()
	}
	return calls
}

func (c *Call) clone() Call {
	out := *c
	out.Header = c.Header.Clone()
	out.Body = slices.Clone(c.Body)
	return out
}

// notify unblocks WaitFor. The caller must hold the mutex.
func (e *Endpoint) notify() {
	close(e.changed)
	e.changed = make(chan struct{})
}

// serve handles a request whose body has already been read.
func (e *Endpoint) serve(w http.ResponseWriter, req *http.Request, body []byte) {
	call, admitted, script := e.recordArrival(req, body)
	stop := context.AfterFunc(req.Context(), func() { e.recordDisconnect(call) })
	defer stop()
	if !admitted.execute {
		e.recordResponse(call, admitted.status)
		w.WriteHeader(admitted.status)
		_, _ = io.WriteString(w, admitted.body)
		return
	}
	e.mu.Lock()
	copied := call.clone()
	e.mu.Unlock()
	response := Response{}
	if script != nil {
		response = script(copied)
	}
	e.execute(call, response)
	e.recordResponse(call, response.status())
	if response.Drop {
		dropConnection(req)
	}
	e.writeResponse(w, req, response)
}

// recordArrival logs the request and looks up its idempotency key.
func (e *Endpoint) recordArrival(req *http.Request, body []byte) (*Call, admission, Script) {
	call := &Call{
		Time: e.now(), Method: req.Method, Path: req.URL.Path, Query: req.URL.RawQuery, Proto: req.Proto,
		Header: req.Header.Clone(), Body: body,
		Key: extractKey(req.Header), WireKey: req.Header.Get("Idempotency-Key"), NthForKey: 1,
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, other := range e.calls {
		if other.Key == call.Key {
			call.NthForKey++
		}
	}
	e.calls = append(e.calls, call)
	call.Nth = len(e.calls)
	e.inFlight[call.Key]++
	e.open++
	e.peakKey = max(e.peakKey, e.inFlight[call.Key])
	e.peakAll = max(e.peakAll, e.open)
	admitted := e.keys.admit(call)
	call.Replayed = admitted.replayed
	e.notify()
	return call, admitted, e.script
}

// recordResponse records that the server finished a request. status is 0 if it sent no response.
func (e *Endpoint) recordResponse(call *Call, status int) {
	e.mu.Lock()
	defer e.mu.Unlock()
	wasInFlight := e.endCall(call)
	if wasInFlight {
		call.Status = status
	}
}

// recordDisconnect records that the client abandoned a request.
func (e *Endpoint) recordDisconnect(call *Call) {
	e.mu.Lock()
	defer e.mu.Unlock()
	wasInFlight := e.endCall(call)
	if wasInFlight {
		call.ClientGone = true
	}
}

// endCall marks a request as no longer in flight. It returns false if the request had already ended. The caller must
// hold the mutex.
func (e *Endpoint) endCall(call *Call) bool {
	if !call.EndTime.IsZero() {
		return false
	}
	call.EndTime = e.now()
	e.open--
	e.inFlight[call.Key]--
	if e.inFlight[call.Key] == 0 {
		delete(e.inFlight, call.Key)
	}
	e.notify()
	return true
}

// execute applies the side effect, before or after any Hold, and records the result in the key store.
func (e *Endpoint) execute(call *Call, response Response) {
	if response.Effect {
		e.recordEffect(call)
	}
	if response.Hold != nil {
		select {
		case <-response.Hold:
		case <-e.done:
			e.mu.Lock()
			e.keys.abandon(call)
			e.mu.Unlock()
			e.recordResponse(call, 0)
			panic(http.ErrAbortHandler)
		}
	}
	if response.hasEffect() && !response.Effect {
		e.recordEffect(call)
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.keys.recordResult(call, response)
}

func (e *Endpoint) recordEffect(call *Call) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.effects[call.Key]++
	e.notify()
}

func (e *Endpoint) writeResponse(w http.ResponseWriter, req *http.Request, response Response) {
	maps.Copy(w.Header(), response.Header)
	w.WriteHeader(response.status())
	_, _ = io.WriteString(w, response.Body)
	if response.HoldBody == nil {
		return
	}
	_ = http.NewResponseController(w).Flush()
	select {
	case <-response.HoldBody:
	case <-req.Context().Done():
	case <-e.done:
	}
}

// dropConnection closes the underlying connection and aborts the handler. It does not return.
func dropConnection(req *http.Request) {
	if conn, ok := req.Context().Value(connKey{}).(net.Conn); ok {
		_ = conn.Close()
	}
	panic(http.ErrAbortHandler)
}
