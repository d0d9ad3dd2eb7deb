// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package wire

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ErrCut is returned for a request that a fault blocked or whose response it dropped.
var ErrCut = errors.New("the connection to the API server is cut")

// responseTimeout bounds the wait for the response to a write, so that an unresponsive API server cannot block a test.
const responseTimeout = 10 * time.Second

// Wire records a manager's requests to the API server and injects faults into them.
type Wire struct {
	name string
	log  func(format string, args ...any)

	mu        sync.Mutex
	requests  []*Request
	faults    []*Injection
	frozen    map[string]*Gate
	partition *Gate
	dead      *Gate
	changed   chan struct{}
	// writing has a gate for each write that was sent to the API server. It opens when the write ends.
	writing map[*Request]*Gate
	// events holds the delivered watch events by resource. It is nil unless KeepEvents was called.
	events map[string][]byte
}

// New returns a Wire for the named manager. It logs every request and fault to log.
func New(name string, log func(format string, args ...any)) *Wire {
	return &Wire{
		name: name, log: log, frozen: map[string]*Gate{}, dead: NewGate(), changed: make(chan struct{}),
		writing: map[*Request]*Gate{},
	}
}

// Mark returns the current position in the request log, for use with Since.
func (w *Wire) Mark() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.requests)
}

// Since returns copies of the requests after a mark that match. It first waits for the responses to the writes
// in progress: a test can observe the effect of a write before its response arrives.
func (w *Wire) Since(mark int, match Match) []Request {
	w.awaitWrites()
	return w.matchingRequests(mark, match)
}

func (w *Wire) awaitWrites() {
	w.mu.Lock()
	writes := slices.Collect(maps.Values(w.writing))
	w.mu.Unlock()
	timeout := time.After(responseTimeout)
	for _, ended := range writes {
		select {
		case <-ended.Opened():
		case <-timeout:
			return
		}
	}
}

func (w *Wire) matchingRequests(mark int, match Match) []Request {
	w.mu.Lock()
	defer w.mu.Unlock()
	var out []Request
	for _, r := range w.requests[mark:] {
		if match(r) {
			out = append(out, *r)
		}
	}
	return out
}

// Requests returns copies of all requests that match.
func (w *Wire) Requests(match Match) []Request { return w.Since(0, match) }

// WaitFor waits until the API server has responded to n matching requests.
func (w *Wire) WaitFor(ctx context.Context, n int, match Match) error {
	for {
		w.mu.Lock()
		changed := w.changed
		w.mu.Unlock()
		hasResponse := func(r *Request) bool { return r.Code != 0 && match(r) }
		got := len(w.matchingRequests(0, hasResponse))
		if got >= n {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return fmt.Errorf("waiting for request %d of %s; there are %d: %w", n, w.name, got, context.Cause(ctx))
		}
	}
}

// Freeze delays the events of a resource's current and future watches until thaw is called, which makes the manager's
// cache stale.
func (w *Wire) Freeze(resource string) (thaw func()) {
	gate := NewGate()
	w.mu.Lock()
	w.frozen[resource] = gate
	w.mu.Unlock()
	w.log("%s freezes the watches of %s", w.name, resource)
	return func() {
		w.mu.Lock()
		if w.frozen[resource] == gate {
			delete(w.frozen, resource)
		}
		w.mu.Unlock()
		w.log("%s thaws the watches of %s", w.name, resource)
		gate.Open()
	}
}

// Partition simulates a network partition: it blocks all requests and watch events until heal is called.
func (w *Wire) Partition() (heal func()) {
	gate := NewGate()
	w.mu.Lock()
	w.partition = gate
	w.mu.Unlock()
	w.log("%s is partitioned from the API server", w.name)
	return func() {
		w.mu.Lock()
		w.partition = nil
		w.mu.Unlock()
		w.log("%s is healed", w.name)
		gate.Open()
	}
}

// Cut permanently fails all requests and watches.
func (w *Wire) Cut() {
	w.log("%s is disconnected", w.name)
	w.dead.Open()
}

func (w *Wire) isDead() bool {
	select {
	case <-w.dead.open:
		return true
	default:
		return false
	}
}

// blockingGate returns the gate that currently blocks a resource's traffic, or nil.
func (w *Wire) blockingGate(resource string, events bool) *Gate {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.partition != nil {
		return w.partition
	}
	if events {
		return w.frozen[resource]
	}
	return nil
}

// awaitUnblocked waits until a resource's traffic is not blocked.
func (w *Wire) awaitUnblocked(ctx context.Context, resource string, events bool) error {
	for {
		if w.isDead() {
			return ErrCut
		}
		gate := w.blockingGate(resource, events)
		if gate == nil {
			return nil
		}
		select {
		case <-gate.open:
		case <-w.dead.open:
			return ErrCut
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

func (w *Wire) recordRequest(r *Request) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.requests = append(w.requests, r)
	w.notifyWaiters()
}

func (w *Wire) recordResponse(r *Request, code int) {
	w.mu.Lock()
	r.Code = code
	line := r.String()
	w.notifyWaiters()
	w.mu.Unlock()
	w.log("%s %s", w.name, line)
}

// notifyWaiters wakes all waiters. The caller must hold the mutex.
func (w *Wire) notifyWaiters() {
	close(w.changed)
	w.changed = make(chan struct{})
}

// Wrap returns a transport that sends requests through the Wire to next.
func (w *Wire) Wrap(next http.RoundTripper) http.RoundTripper {
	return RoundTripper(func(req *http.Request) (*http.Response, error) {
		req = req.Clone(req.Context()) // A round tripper must not change its request.
		r, err := Parse(req)
		if err != nil {
			return nil, err
		}
		convertBodyToJSON(r, req.Header.Get("Content-Type"))
		return w.roundTrip(req, r, next)
	})
}

// RoundTripper is a function that sends a request.
type RoundTripper func(*http.Request) (*http.Response, error)

// RoundTrip implements http.RoundTripper.
func (f RoundTripper) RoundTrip(req *http.Request) (*http.Response, error) { return f(req) }

// forward sends a request to the API server and records the status of the response.
func (w *Wire) forward(req *http.Request, r *Request, next http.RoundTripper) (*http.Response, error) {
	if req.Method != http.MethodGet {
		ended := NewGate()
		w.mu.Lock()
		w.writing[r] = ended
		w.mu.Unlock()
		defer func() {
			w.mu.Lock()
			defer w.mu.Unlock()
			delete(w.writing, r)
			ended.Open()
		}()
	}
	resp, err := next.RoundTrip(req)
	if err != nil {
		return nil, err
	}
	w.recordResponse(r, resp.StatusCode)
	return resp, nil
}

func (w *Wire) roundTrip(req *http.Request, r *Request, next http.RoundTripper) (*http.Response, error) {
	ctx := req.Context()
	if err := w.awaitUnblocked(ctx, r.Resource, false); err != nil {
		return nil, err
	}
	w.recordRequest(r)
	hit := w.matchFault(r)
	if err := hit.runBefore(ctx, w, r); err != nil {
		return nil, err
	}
	if w.isDead() {
		return nil, ErrCut
	}
	if hit.shouldSkipServer() {
		w.log("%s %s got %d without reaching the API server", w.name, r, hit.fault.Status)
		return NewErrorResponse(req, hit.fault.Status), nil
	}
	resp, err := w.forward(req, r, next)
	if err != nil {
		return nil, err
	}
	resp, err = hit.runAfter(w, r, req, resp)
	if err != nil {
		return nil, err
	}
	if w.isDead() {
		_ = resp.Body.Close()
		return nil, ErrCut
	}
	if r.Verb == "watch" {
		resp.Body = &watchBody{ReadCloser: resp.Body, wire: w, resource: r.Resource, ctx: ctx}
	}
	return resp, nil
}

// watchBody is the body of a watch response. It can delay events.
type watchBody struct {
	io.ReadCloser
	wire     *Wire
	resource string
	ctx      context.Context //nolint:containedctx // Read takes no context, so the stream keeps the request's.
}

// Read implements io.Reader.
func (s *watchBody) Read(p []byte) (int, error) {
	n, err := s.ReadCloser.Read(p)
	if held := s.wire.awaitUnblocked(s.ctx, s.resource, true); held != nil {
		return 0, held
	}
	s.wire.recordEvents(s.resource, p[:n])
	return n, err
}

// KeepEvents enables recording of watch events, which AwaitEvent requires.
func (w *Wire) KeepEvents() { w.events = map[string][]byte{} }

// AwaitEvent waits until a watch of the resource has delivered an event that contains text.
func (w *Wire) AwaitEvent(ctx context.Context, resource, text string) error {
	for {
		w.mu.Lock()
		passed, changed := bytes.Contains(w.events[resource], []byte(text)), w.changed
		w.mu.Unlock()
		if passed {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return fmt.Errorf("waiting for an event of %s with %s: %w", resource, text, context.Cause(ctx))
		}
	}
}

// recordEvents records delivered watch events.
func (w *Wire) recordEvents(resource string, events []byte) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.events != nil {
		w.events[resource] = append(w.events[resource], events...)
		w.notifyWaiters()
	}
}

var reasons = map[int]metav1.StatusReason{
	http.StatusForbidden:           metav1.StatusReasonForbidden,
	http.StatusNotFound:            metav1.StatusReasonNotFound,
	http.StatusConflict:            metav1.StatusReasonConflict,
	http.StatusTooManyRequests:     metav1.StatusReasonTooManyRequests,
	http.StatusInternalServerError: metav1.StatusReasonInternalError,
	http.StatusServiceUnavailable:  metav1.StatusReasonServiceUnavailable,
	http.StatusGatewayTimeout:      metav1.StatusReasonTimeout,
}

// NewErrorResponse builds an API server error response with the reason that corresponds to the status code.
func NewErrorResponse(req *http.Request, code int) *http.Response {
	body, err := json.Marshal(metav1.Status{
		Kind: "Status", APIVersion: "v1",
		Status: metav1.StatusFailure, Code: int32(code), Message: "a fault of the test", Reason: reasons[code],
	})
	if err != nil {
		panic("encoding a Status cannot fail: " + err.Error())
	}
	return &http.Response{
		StatusCode: code, Status: http.StatusText(code), Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1,
		Header: http.Header{"Content-Type": {"application/json"}}, Body: io.NopCloser(bytes.NewReader(body)),
		ContentLength: int64(len(body)), Request: req,
	}
}
