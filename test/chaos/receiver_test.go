// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"context"
	"io"
	"log"
	"net"
	"net/http"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// callerHeader holds the name of the process that sent a recorded request. All managers send identical headers, so the name is
// derived from the process that owns the connection.
const callerHeader = "X-Chaos-Process"

// providerName is the name of each world's only provider.
const providerName = "ops"

// startReceiver starts the world's receiver and creates its provider.
func (w *world) startReceiver(script deliverytest.Script, options ...wrappers.ProviderChange) {
	w.t.Helper()
	server, err := deliverytest.NewServer(deliverytest.ServerOptions{})
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(server.Close)
	w.endpoint = server.Endpoint("/", deliverytest.IETF, script)
	listener, err := (&net.ListenConfig{}).Listen(w.t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		w.t.Fatal("opening the receiver:", err)
	}
	type callerKey struct{}
	front := &http.Server{
		ReadHeaderTimeout: time.Minute,
		ErrorLog:          log.New(io.Discard, "", 0),
		ConnContext: func(ctx context.Context, conn net.Conn) context.Context {
			return context.WithValue(ctx, callerKey{}, w.connectedBy(conn))
		},
		Handler: http.HandlerFunc(func(rw http.ResponseWriter, req *http.Request) {
			name, _ := req.Context().Value(callerKey{}).(string)
			req.Header.Set(callerHeader, name)
			w.Journal.Add("%s sends a request with %s", name, req.Header.Get("Webhook-Id"))
			server.ServeHTTP(rw, req)
		}),
	}
	go func() { _ = front.Serve(listener) }()
	w.t.Cleanup(func() { _ = front.Close() })
	options = append([]wrappers.ProviderChange{wrappers.KeyedIdempotency(v1alpha1.DialectIETF)}, options...)
	p := w.NewProvider(providerName, options...)
	p.Spec.Webhook.URL = "http://" + listener.Addr().String() + "/"
	w.Create(p)
}

// connectedBy returns the name of the process at the other end of a connection, or "" if it has exited or the platform cannot
// identify it.
func (w *world) connectedBy(conn net.Conn) string {
	local, ok := conn.LocalAddr().(*net.TCPAddr)
	remote, remoteOK := conn.RemoteAddr().(*net.TCPAddr)
	if !ok || !remoteOK {
		return ""
	}
	var pids []int
	names := map[int]string{}
	for _, p := range w.allProcesses() {
		pids = append(pids, p.Pid())
		names[p.Pid()] = p.Name()
	}
	pid, err := launch.ConnectedBy(pids, remote.Port, local.Port)
	if err != nil {
		w.Journal.Add("finding the process of a connection: %v", err)
	}
	return names[pid]
}

// callerOf returns the process that sent a request.
func (w *world) callerOf(call deliverytest.Call) *framework.Process {
	w.t.Helper()
	for _, p := range w.allProcesses() {
		if p.Name() == call.Header.Get(callerHeader) {
			return p
		}
	}
	w.t.Fatalf("cannot identify the sender of request %d", call.Nth)
	return nil
}

// awaitCaller waits for the nth request and returns the process that sent it.
func (w *world) awaitCaller(n int) *framework.Process {
	w.t.Helper()
	return w.callerOf(w.AwaitCalls(w.endpoint, n)[n-1])
}

// acceptAll accepts every request.
var acceptAll deliverytest.Script

// respondFirstWith returns response for the first request with each key and accepts the rest.
func respondFirstWith(response deliverytest.Response) deliverytest.Script {
	return deliverytest.Sequence(response, deliverytest.Response{})
}

// script defines how the receiver responds while a gate is closed and after it opens.
type script func(gate *wire.Gate) deliverytest.Script

// holdThenAccept holds requests until the gate opens and then accepts them.
func holdThenAccept(gate *wire.Gate) deliverytest.Script {
	return deliverytest.Always(deliverytest.Response{Hold: gate.Opened()})
}

// dropWithEffect applies each request, holds it until the gate opens, and drops it without a response. Later requests are
// accepted.
func dropWithEffect(gate *wire.Gate) deliverytest.Script { return holdThenDrop(gate, true) }

// dropWithoutEffect is like dropWithEffect but does not apply the held requests.
func dropWithoutEffect(gate *wire.Gate) deliverytest.Script { return holdThenDrop(gate, false) }

func holdThenDrop(gate *wire.Gate, effect bool) deliverytest.Script {
	return func(deliverytest.Call) deliverytest.Response {
		select {
		case <-gate.Opened():
			return deliverytest.Response{}
		default:
			return deliverytest.Response{Effect: effect, Drop: true, Hold: gate.Opened()}
		}
	}
}

// newGate returns a gate that is opened during test cleanup at the latest.
func (w *world) newGate() *wire.Gate {
	gate := wire.NewGate()
	w.t.Cleanup(gate.Open)
	return gate
}

// awaitRequestsClosed waits until no request is in flight.
func (w *world) awaitRequestsClosed() {
	w.t.Helper()
	w.Await("all requests are closed", w.endpoint.WaitFor(w.Within(framework.Later), func(calls []deliverytest.Call) bool {
		return !slices.ContainsFunc(calls, func(c deliverytest.Call) bool { return c.EndTime.IsZero() })
	}))
}
