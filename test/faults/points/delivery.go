// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package points

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// Arrival is a call that reached the network, and its result.
type Arrival struct {
	deliverytest.Call
	// By is the identity of the manager that made it.
	By string
	// Fault is the fault that was injected into the call, if any.
	Fault Fault
	// Seen is true if the provider received the call.
	Seen bool
}

// Ledger records every call to the providers of one world, including those that a trap intercepted.
type Ledger struct {
	journal *framework.Journal

	mu    sync.Mutex
	calls []*Arrival
	open  int
	// ended is closed, and replaced, whenever a call ends.
	ended chan struct{}
}

// Arrivals returns a copy of the ledger, in the order of arrival.
func (l *Ledger) Arrivals() []Arrival {
	l.mu.Lock()
	defer l.mu.Unlock()
	out := make([]Arrival, len(l.calls))
	for i, a := range l.calls {
		out[i] = *a
	}
	return out
}

// Calls returns the arrivals in the form in which an endpoint records them.
func (l *Ledger) Calls() []deliverytest.Call {
	var out []deliverytest.Call
	for _, a := range l.Arrivals() {
		out = append(out, a.Call)
	}
	return out
}

// forget releases the journal.
func (l *Ledger) forget() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.journal = framework.NewJournal()
}

// WaitEnded waits until no call is in flight.
func (l *Ledger) WaitEnded(ctx context.Context) error {
	for {
		l.mu.Lock()
		open, ended := l.open, l.ended
		l.mu.Unlock()
		if open == 0 {
			return nil
		}
		select {
		case <-ended:
		case <-ctx.Done():
			return fmt.Errorf("waiting for %d requests to finish: %w", open, context.Cause(ctx))
		}
	}
}

func (l *Ledger) recordArrival(req *http.Request, body []byte) *Arrival {
	l.mu.Lock()
	defer l.mu.Unlock()
	a := &Arrival{By: req.UserAgent(), Call: deliverytest.Call{
		Time: time.Now(), Method: req.Method, Path: req.URL.Path, Header: req.Header.Clone(), Body: body,
		Key: keyOf(req.Header), WireKey: req.Header.Get("Idempotency-Key"), NthForKey: 1, Nth: len(l.calls) + 1,
	}}
	for _, other := range l.calls {
		if other.Key == a.Key {
			a.NthForKey++
		}
	}
	l.calls = append(l.calls, a)
	l.open++
	l.journal.Add("request %d with %s to %s by %s", a.Nth, a.Key, a.Path, a.By)
	return a
}

func (l *Ledger) end(a *Arrival, status int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if a.EndTime.IsZero() {
		a.EndTime, a.Status = time.Now(), status
		l.open--
		close(l.ended)
		l.ended = make(chan struct{})
		l.journal.Add("request %d ends with %d", a.Nth, status)
	}
}

func (l *Ledger) recordFault(a *Arrival, fault Fault, seen bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	a.Fault, a.Seen = fault, seen
}

// serve handles a call to a provider of any world.
func (all *Worlds) serve(w http.ResponseWriter, req *http.Request) {
	world := all.world(req.URL.Path)
	if world == nil {
		w.WriteHeader(http.StatusNotFound)
		return
	}
	body, err := io.ReadAll(req.Body)
	if err != nil {
		panic(http.ErrAbortHandler) // The client has disconnected.
	}
	frozen := body
	if keyOf(req.Header) == "" {
		if ob := all.notificationOf(req.Context(), world.Namespace, body); ob != nil {
			req.Header.Set("Webhook-Id", ob.Spec.IdempotencyKey)
			frozen = []byte(ob.Spec.Payload.Body)
		}
	}
	c := &call{world: world, provider: all.gateway.Provider(), w: w, req: req, body: body, arrival: world.Ledger.recordArrival(req, frozen)}
	defer func() { world.Ledger.end(c.arrival, c.status) }()
	m := world.manager(req.UserAgent())
	if m != nil {
		c.trap = m.Trace.reach(CallName(c.arrival.Key))
	}
	if c.trap == nil {
		c.forward(req.Context(), w)
		return
	}
	c.injectFault(m) //nolint:contextcheck // The call of a process that crashes may outlive its request.
}

// notificationOf finds the outbox of a call by its body, for services that get no idempotency key header. Such a
// service's additional fields precede the stored payload. It returns nil if no outbox matches, which the invariant
// check then reports.
func (all *Worlds) notificationOf(ctx context.Context, namespace string, body []byte) *v1alpha1.NotificationOutbox {
	list := &v1alpha1.NotificationOutboxList{}
	if err := all.Client.List(ctx, list, client.InNamespace(namespace)); err != nil {
		return nil
	}
	for i := range list.Items {
		if outbox.IsDormant(&list.Items[i]) {
			continue // It has the same body as the normal resolve.
		}
		if frozen := strings.TrimPrefix(list.Items[i].Spec.Payload.Body, "{"); strings.HasSuffix(string(body), frozen) {
			return &list.Items[i]
		}
	}
	return nil
}

// call is an in-flight call to a provider.
type call struct {
	world    *World
	provider http.Handler
	w        http.ResponseWriter
	req      *http.Request
	body     []byte
	arrival  *Arrival
	trap     *Trap
	// status is the response status, or 0 if there was no response.
	status int
}

// forward passes the call to the provider, which responds to w. It panics if the provider drops the call.
func (c *call) forward(ctx context.Context, w http.ResponseWriter) {
	fault := Fault("")
	if c.trap != nil {
		fault = c.trap.Fault
	}
	c.world.Ledger.recordFault(c.arrival, fault, true)
	req := c.req.Clone(ctx)
	req.Body = io.NopCloser(bytes.NewReader(c.body))
	recorder := &statusRecorder{ResponseWriter: w}
	c.provider.ServeHTTP(recorder, req)
	c.status = recorder.status
}

// forwardAndDropResponse passes the call to the provider without responding to the caller.
func (c *call) forwardAndDropResponse() (status int) {
	defer func() {
		status, c.status = c.status, 0
		if cause := recover(); cause != nil && cause != http.ErrAbortHandler { //nolint:errorlint // panic values are compared as net/http does
			panic(cause)
		}
	}()
	c.forward(context.WithoutCancel(c.req.Context()), httptest.NewRecorder())
	return 0
}

// injectFault applies the trap's fault to the call.
func (c *call) injectFault(m *Manager) {
	t := c.trap
	c.world.Ledger.recordFault(c.arrival, t.Fault, false)
	c.world.Journal.Add("%s hits fault %s at %s", m.Name, t.Fault, t.Point)
	if code, plain := statusOf[t.Fault]; plain {
		if code == http.StatusTooManyRequests {
			c.w.Header().Set("Retry-After", "1")
		}
		c.w.WriteHeader(code)
		c.status = code
		t.done(nil)
		return
	}
	switch t.Fault {
	case Outage:
		t.startOutage(m)
		c.forward(c.req.Context(), c.w)
		return
	case CrashBefore:
		m.Crash()
	case CrashLate:
		t.deliver = func() (int, error) { return c.forwardAndDropResponse(), nil }
		m.Crash()
	case CrashAfter:
		c.forwardAndDropResponse()
		m.Crash()
	case ResponseLost:
		c.forwardAndDropResponse()
	case Reset:
		if isEmail(c.req) {
			break // The mail server closes the connection.
		}
		if err := framework.Reset(c.req); err != nil {
			t.done(err)
		}
	case Conflict, ServerError, GatewayTimeout, TooManyRequests, TimedOut, Raced:
		t.done(fmt.Errorf("fault %s does not apply to a provider request", t.Fault))
	}
	t.done(nil)
	panic(http.ErrAbortHandler)
}

// statusRecorder records the response status.
type statusRecorder struct {
	http.ResponseWriter
	status int
}

// WriteHeader implements http.ResponseWriter.
func (k *statusRecorder) WriteHeader(status int) {
	if k.status == 0 {
		k.status = status
	}
	k.ResponseWriter.WriteHeader(status)
}

// Unwrap lets http.ResponseController reach the underlying writer.
func (k *statusRecorder) Unwrap() http.ResponseWriter { return k.ResponseWriter }

// By returns the calls that a manager made.
func (l *Ledger) By(identity string) []Arrival {
	return slices.DeleteFunc(l.Arrivals(), func(a Arrival) bool { return a.By != identity })
}
