// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package points

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"sync"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// Trace records a manager's requests to the API server and calls to providers, by point name.
type Trace struct {
	trap *Trap

	mu sync.Mutex
	// times counts the occurrences of each name.
	times   map[string]int
	names   []string
	changed chan struct{}
}

// Names returns the points that were reached, in order. Repeated names have a numeric suffix from the second occurrence
// on.
func (t *Trace) Names() []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Clone(t.names)
}

// WaitFor waits until all of these points were reached.
func (t *Trace) WaitFor(ctx context.Context, names []string) error {
	for {
		t.mu.Lock()
		changed := t.changed
		missing := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(t.names, name) })
		t.mu.Unlock()
		if len(missing) == 0 {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return fmt.Errorf("waiting for %v: %w", missing, context.Cause(ctx))
		}
	}
}

// reach records a point and returns the trap that is set there, or nil.
func (t *Trace) reach(name string) *Trap {
	t.mu.Lock()
	defer t.mu.Unlock()
	name = omitMemberNumber(name)
	t.times[name]++
	if n := t.times[name]; n > 1 {
		name += "." + strconv.Itoa(n)
	}
	t.names = append(t.names, name)
	close(t.changed)
	t.changed = make(chan struct{})
	if t.trap != nil && t.trap.Point == name {
		return t.trap
	}
	return nil
}

// traceTransport wraps the manager's wire transport, above, to record its Trace. base is the transport below the wire.
func (m *Manager) traceTransport(journal *framework.Journal, above, base http.RoundTripper) http.RoundTripper {
	return wire.RoundTripper(func(req *http.Request) (*http.Response, error) {
		if m.Crashed() {
			return nil, wire.ErrCut
		}
		req = req.Clone(req.Context()) // A round tripper must not change its request.
		r, err := wire.Parse(req)
		if err != nil {
			return nil, err
		}
		name := nameOf(r)
		if name == "" {
			return above.RoundTrip(req)
		}
		trap := m.Trace.reach(name)
		if trap == nil {
			return above.RoundTrip(req)
		}
		journal.Add("%s hits fault %s at %s", m.Name, trap.Fault, trap.Point)
		return trap.request(m, request{parsed: r, http: req, wire: above, base: base})
	})
}

// request is a request that has hit a trap.
type request struct {
	parsed     *wire.Request
	http       *http.Request
	wire, base http.RoundTripper
}

// resend sends the request directly to the API server, bypassing the manager's wire.
func (r request) resend() (status int, err error) {
	ctx, stop := framework.CleanupContext()
	defer stop()
	req := r.http.Clone(ctx)
	req.Body = io.NopCloser(bytes.NewReader(r.parsed.Body))
	resp, err := r.base.RoundTrip(req)
	if err != nil {
		return 0, fmt.Errorf("sending a late request: %w", err)
	}
	_, _ = io.Copy(io.Discard, resp.Body)
	_ = resp.Body.Close()
	return resp.StatusCode, nil
}
