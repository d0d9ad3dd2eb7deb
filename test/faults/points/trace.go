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

// Track is the way that a manager took: every request to the API server and
// every call to a provider, by a name that is the same in every run.
type Trace struct {
	trap *Trap

	mu sync.Mutex
	// times counts how often each name came up.
	times   map[string]int
	names   []string
	changed chan struct{}
}

// Names are the points that were reached, each once, in the order of the first time. Of
// several of one name, the second and all that follow have their number at the end.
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

// pass notes that a point is reached and returns the trap that is set there; nil if there
// is none.
func (t *Trace) reach(name string) *Trap {
	t.mu.Lock()
	defer t.mu.Unlock()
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

// tracked puts the Track of a manager above its wire; base is the transport below the wire.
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
		journal.Add("%s meets the trap %s at %s", m.Name, trap.Fault, trap.Point)
		return trap.request(m, request{parsed: r, http: req, wire: above, base: base})
	})
}

// request is a request that has met a trap.
type request struct {
	parsed     *wire.Request
	http       *http.Request
	wire, base http.RoundTripper
}

// again is the same request, on its way to the API server without the manager.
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
