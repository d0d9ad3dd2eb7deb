// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"bytes"
	"cmp"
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

// mishap is what goes wrong with one request.
type mishap int

const (
	noMishap mishap = iota
	// throttle responds with 429, and throttleWithDelay adds Retry-After.
	throttle
	throttleWithDelay
	// failAfterProcessing processes the request and then responds with an error.
	failAfterProcessing
	// crashSender processes the request and crashes its sender, which restarts a few seconds later.
	crashSender
)

// receiver is the state of a provider's receiver.
type receiver struct {
	// fault is the action that oracle.Repair has to undo, or empty.
	fault oracle.Kind
	// mishaps apply to the next requests.
	mishaps []mishap
	// lostChannel is a Slack channel that does not exist at the moment, or empty.
	lostChannel string
}

// exchange is a request in flight. Its arrival and its response are separate steps, so anything can happen in between.
type exchange struct {
	sender                 *process
	provider, method, path string
	// key is the idempotency key, if the request has one.
	key      string
	body     []byte
	response *http.Response
	done     chan struct{}
}

// transport connects the senders of a process to the receivers.
type transport struct{ process *process }

// RoundTrip implements http.RoundTripper.
func (t transport) RoundTrip(req *http.Request) (*http.Response, error) {
	body, err := io.ReadAll(cmp.Or[io.Reader](req.Body, http.NoBody))
	if err != nil {
		return nil, fmt.Errorf("reading the request: %w", err)
	}
	ctx, w := req.Context(), t.process.world
	httptrace.ContextClientTrace(ctx).GotConn(httptrace.GotConnInfo{}) // From now on, a failure is ambiguous.
	e := &exchange{
		sender: t.process, provider: strings.TrimSuffix(req.URL.Host, ".invalid"), method: req.Method, path: req.URL.Path,
		key: req.Header.Get("Webhook-Id"), body: body, done: make(chan struct{}),
	}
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
	if state.fault == oracle.LoseAccess {
		return newResponse(http.StatusNotFound, "")
	}
	if state.lostChannel != "" && bytes.Contains(e.body, []byte(`"channel":"`+state.lostChannel+`"`)) {
		return newResponse(http.StatusOK, `{"ok":false,"error":"channel_not_found"}`)
	}
	if response, isRead := w.readTicket(e); isRead {
		return response // The mishaps are meant for the requests that write.
	}
	var next mishap
	if len(state.mishaps) > 0 {
		next, state.mishaps = state.mishaps[0], state.mishaps[1:]
	}
	if next == throttle || next == throttleWithDelay {
		w.record(oracle.Action{Kind: oracle.Throttle, Subject: e.provider})
		response := newResponse(http.StatusTooManyRequests, "")
		if next == throttleWithDelay {
			response.Header.Set("Retry-After", "20")
		}
		return response
	}
	if next == crashSender && !e.sender.isDead && !e.sender.isStopping {
		e.sender.crash()
		w.restartAt = time.Now().Add(3 * time.Second)
	}
	if e.provider == oracle.Tracker {
		return w.receiveTicket(e, next == failAfterProcessing)
	}
	receipt := fmt.Sprintf("1.%d", len(w.history.Requests)+1)
	w.history.Requests = append(w.history.Requests, oracle.Request{
		At: time.Now(), Provider: e.provider, Body: e.body, Receipt: receipt, IsUnconfirmed: next == failAfterProcessing || e.sender.isDead,
	})
	switch {
	case next == failAfterProcessing:
		return newResponse(http.StatusInternalServerError, "")
	case e.provider == oracle.Chat:
		var posted struct {
			Channel string `json:"channel"`
		}
		if json.Unmarshal(e.body, &posted) != nil {
			return newResponse(http.StatusBadRequest, "")
		}
		return newResponse(http.StatusOK, fmt.Sprintf(`{"ok":true,"channel":%q,"ts":%q}`, posted.Channel, receipt))
	}
	return newResponse(http.StatusAccepted, "")
}

func newResponse(status int, body string) *http.Response {
	header := http.Header{"Content-Type": {"application/json"}}
	return &http.Response{StatusCode: status, Header: header, Body: io.NopCloser(strings.NewReader(body))}
}
