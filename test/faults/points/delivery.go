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
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// Arrival is a call that reached the network, and its result. A grouped request is one Arrival per member.
type Arrival struct {
	deliverytest.Call
	// Name identifies the notification in every world of a scenario.
	Name string
	// IsGrouped is true for a member of a grouped request.
	IsGrouped bool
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
func (l *Ledger) Calls() (individual, grouped []deliverytest.Call) {
	for _, a := range l.Arrivals() {
		if a.IsGrouped {
			grouped = append(grouped, a.Call)
		} else {
			individual = append(individual, a.Call)
		}
	}
	return individual, grouped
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

// recordArrival adds an arrival whose notification is identified, and fills in the details of its request.
func (l *Ledger) recordArrival(a *Arrival, req *http.Request) {
	l.mu.Lock()
	defer l.mu.Unlock()
	a.By, a.Time, a.Method, a.Path, a.Header = req.UserAgent(), time.Now(), req.Method, req.URL.Path, req.Header.Clone()
	a.WireKey, a.NthForKey, a.Nth = req.Header.Get("Idempotency-Key"), 1, len(l.calls)+1
	for _, other := range l.calls {
		if other.Key == a.Key {
			a.NthForKey++
		}
	}
	l.calls = append(l.calls, a)
	l.open++
	l.journal.Add("request %d with %s to %s by %s", a.Nth, a.Key, a.Path, a.By)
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

func (l *Ledger) recordFault(arrivals []*Arrival, fault Fault, seen bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, a := range arrivals {
		a.Fault, a.Seen = fault, seen
	}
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
	c := &call{world: world, provider: all.gateway.Provider(), w: w, req: req, body: body}
	var point string
	point, c.arrivals = world.identifyNotifications(req, body)
	for _, a := range c.arrivals {
		world.Ledger.recordArrival(a, req)
	}
	defer func() {
		for _, a := range c.arrivals {
			world.Ledger.end(a, c.status)
		}
	}()
	m := world.manager(req.UserAgent())
	if m != nil {
		c.trap = m.Trace.reach(point)
	}
	if c.trap == nil {
		c.forward(req.Context(), w)
		return
	}
	c.injectFault(m) //nolint:contextcheck // The call of a process that crashes may outlive its request.
}

// identifyNotifications returns the point name of a request, and an arrival for each notification in it. If the service
// gets no idempotency key, it adds one to the request, so that the endpoint can count the effects.
func (w *World) identifyNotifications(req *http.Request, body []byte) (point string, arrivals []*Arrival) {
	point, arrivals = w.identifyMembers(body)
	if len(arrivals) > 0 {
		keys := make([]string, len(arrivals))
		for i, a := range arrivals {
			keys[i] = a.Key
		}
		req.Header.Set("Webhook-Id", strings.Join(keys, KeySeparator))
		return point, arrivals
	}
	if keyOf(req.Header) == "" {
		// The request has arrived, even if a crash at another point disconnects its sender during the lookup.
		if ob := w.notificationOf(context.WithoutCancel(req.Context()), body); ob != nil {
			req.Header.Set("Webhook-Id", ob.Spec.IdempotencyKey)
			body = []byte(ob.Spec.Payload.Body)
		}
	}
	key := keyOf(req.Header)
	return callName(key), []*Arrival{{Name: callName(key), Key: key, Body: body}}
}

// notificationOf finds the outbox of a call by its body, for services that get no idempotency key header. It returns nil
// if no outbox matches, which the invariant check then reports.
func (w *World) notificationOf(ctx context.Context, body []byte) *v1alpha1.NotificationOutbox {
	list := &v1alpha1.NotificationOutboxList{}
	if err := w.all.Client.List(ctx, list, client.InNamespace(w.Namespace)); err != nil {
		return nil
	}
	for i := range list.Items {
		// A dormant outbox has the same body as the normal resolve.
		if ob := &list.Items[i]; !outbox.IsDormant(ob) && hasPayloadOf(body, ob) {
			return ob
		}
	}
	return nil
}

// hasPayloadOf reports whether a request has the body of an outbox. A service's additional fields precede the stored payload.
func hasPayloadOf(body []byte, ob *v1alpha1.NotificationOutbox) bool {
	return strings.HasSuffix(string(body), strings.TrimPrefix(ob.Spec.Payload.Body, "{"))
}

// call is an in-flight call to a provider.
type call struct {
	world    *World
	provider http.Handler
	w        http.ResponseWriter
	req      *http.Request
	body     []byte
	arrivals []*Arrival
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
	c.world.Ledger.recordFault(c.arrivals, fault, true)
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
	c.world.Ledger.recordFault(c.arrivals, t.Fault, false)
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
