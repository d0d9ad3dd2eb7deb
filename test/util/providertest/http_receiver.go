// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providertest

import (
	"context"
	"net/http"
	"sync"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// httpReceivers returns a receiver for each HTTP transport. They differ in how connections are opened, reused and
// lost.
func httpReceivers(service *HTTP) map[string]func(t *testing.T) Receiver {
	receivers := map[string]func(t *testing.T) Receiver{}
	for name, opts := range map[string]deliverytest.ServerOptions{
		"HTTP/1.1": {}, "HTTP/1.1 over TLS": {TLS: true}, "HTTP/2 over TLS": {TLS: true, HTTP2: true},
	} {
		receivers[name] = func(t *testing.T) Receiver {
			t.Helper()
			server := deliverytest.StartServer(t, opts)
			endpoint := server.Endpoint("/hook", deliverytest.None, service.wrapScript(nil))
			return &httpReceiver{service: service, server: server, endpoint: endpoint}
		}
	}
	return receivers
}

// httpReceiver is an endpoint that does not store idempotency keys.
type httpReceiver struct {
	service  *HTTP
	server   *deliverytest.Server
	endpoint *deliverytest.Endpoint

	mu sync.Mutex
	// release unblocks waiting requests. It is nil unless the behaviour is Wait.
	release chan struct{}
}

// Target implements Receiver.
func (r *httpReceiver) Target() Target {
	return Target{URL: r.endpoint.URL(), CABundle: r.server.CABundle()}
}

// SetBehaviour implements Receiver.
func (r *httpReceiver) SetBehaviour(behaviour Behaviour) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.release != nil {
		close(r.release)
		r.release = nil
	}
	var response deliverytest.Response
	switch behaviour {
	case Accept:
	case Reject:
		response.Status = http.StatusBadRequest
	case Wait:
		r.release = make(chan struct{})
		response.Hold = r.release
	case Disconnect:
		response.Drop = true
	}
	r.endpoint.SetScript(r.service.wrapScript(deliverytest.Always(response)))
}

// Received implements Receiver.
func (r *httpReceiver) Received() []Arrival {
	var arrived []Arrival
	for _, call := range r.endpoint.Calls() {
		arrived = append(arrived, Arrival{Key: call.Key, Body: call.Body})
	}
	return arrived
}

// WaitForMessages implements Receiver.
func (r *httpReceiver) WaitForMessages(ctx context.Context, n int) error {
	return r.endpoint.WaitForCalls(ctx, n)
}

// WaitForDisconnect implements Receiver.
func (r *httpReceiver) WaitForDisconnect(ctx context.Context) error {
	return r.endpoint.WaitFor(ctx, func(calls []deliverytest.Call) bool { return calls[len(calls)-1].ClientGone })
}

// Close implements Receiver.
func (r *httpReceiver) Close() { r.server.Close() }
