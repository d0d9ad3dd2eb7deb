// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// receiver is the state of a provider's receiver.
type receiver struct {
	// fault is oracle.Disconnect, oracle.RejectResolves or empty.
	fault oracle.Kind
	// failsNext makes it process the next request and then respond with an error.
	failsNext bool
}

// exchange is a request in flight. Its arrival and its response are separate steps, so anything can happen in between.
type exchange struct {
	sender   *process
	provider string
	body     []byte
	response *http.Response
	done     chan struct{}
}

// transport connects the senders of a process to the receivers.
type transport struct{ process *process }

// RoundTrip implements http.RoundTripper.
func (t transport) RoundTrip(req *http.Request) (*http.Response, error) {
	body, err := io.ReadAll(req.Body)
	if err != nil {
		return nil, fmt.Errorf("reading the request: %w", err)
	}
	ctx, w := req.Context(), t.process.world
	httptrace.ContextClientTrace(ctx).GotConn(httptrace.GotConnInfo{}) // From now on, a failure is ambiguous.
	e := &exchange{sender: t.process, provider: strings.TrimSuffix(req.URL.Host, ".invalid"), body: body, done: make(chan struct{})}
	w.mu.Lock()
	if !t.process.isDead {
		w.inFlight = append(w.inFlight, e)
		w.wakeScheduler()
	}
	w.mu.Unlock()
	select {
	case <-e.done:
		return e.response, nil
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

// advanceExchange lets a request arrive, or returns its response if it has arrived.
func (w *world) advanceExchange(e *exchange) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if e.response == nil {
		e.response = w.receive(e) //nolint:bodyclose // The sender closes it.
		return
	}
	w.inFlight = slices.DeleteFunc(w.inFlight, func(other *exchange) bool { return other == e })
	close(e.done)
}

func (w *world) receive(e *exchange) *http.Response {
	state := w.receivers[e.provider]
	if state.fault == oracle.Disconnect {
		return newResponse(http.StatusServiceUnavailable, "")
	}
	if state.fault == oracle.RejectResolves && bytes.Contains(e.body, []byte(`"event_action":"resolve"`)) {
		return newResponse(http.StatusBadRequest, "")
	}
	w.history.Requests = append(w.history.Requests, oracle.Request{
		At: time.Now(), Provider: e.provider, Body: e.body, IsUnconfirmed: state.failsNext || e.sender.isDead,
	})
	switch {
	case state.failsNext:
		state.failsNext = false
		return newResponse(http.StatusInternalServerError, "")
	case e.provider == oracle.Chat:
		var posted struct {
			Channel string `json:"channel"`
		}
		if json.Unmarshal(e.body, &posted) != nil {
			return newResponse(http.StatusBadRequest, "")
		}
		return newResponse(http.StatusOK, fmt.Sprintf(`{"ok":true,"channel":%q,"ts":"1.%d"}`, posted.Channel, len(w.history.Requests)))
	}
	return newResponse(http.StatusAccepted, "")
}

func newResponse(status int, body string) *http.Response {
	header := http.Header{"Content-Type": {"application/json"}}
	return &http.Response{StatusCode: status, Header: header, Body: io.NopCloser(strings.NewReader(body))}
}
