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
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// callerHeader is where the ledger has the name of the process that made a call. Its
// processes all call themselves the same; the system knows whose a connection is.
const callerHeader = "X-Chaos-Process"

// providerName is that of the only provider of a world.
const providerName = "ops"

// receive opens the receiver of a world and creates its provider.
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
			w.Journal.Add("%s calls with %s", name, req.Header.Get("Webhook-Id"))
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

// connectedBy is the name of the process at the other end of a connection; empty if it
// is gone already, or if the system does not tell.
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

// callerOf is the process that made a call.
func (w *world) callerOf(call deliverytest.Call) *framework.Process {
	w.t.Helper()
	for _, p := range w.allProcesses() {
		if p.Name() == call.Header.Get(callerHeader) {
			return p
		}
	}
	w.t.Fatalf("nobody knows who made call %d", call.Nth)
	return nil
}

// called waits for the n-th call and returns the process that made it.
func (w *world) awaitCaller(n int) *framework.Process {
	w.t.Helper()
	return w.callerOf(w.AwaitCalls(w.endpoint, n)[n-1])
}

// acceptAll lets every call have its effect.
var acceptAll deliverytest.Script

// first gives the first call of each key one answer, and accepts all that follow.
func respondFirstWith(response deliverytest.Response) deliverytest.Script {
	return deliverytest.Sequence(response, deliverytest.Response{})
}

// script says what becomes of calls while a gate is closed, and afterwards.
type script func(gate *wire.Gate) deliverytest.Script

// answered holds calls until the gate is open, and accepts them then.
func holdThenAccept(gate *wire.Gate) deliverytest.Script {
	return deliverytest.Always(deliverytest.Response{Hold: gate.Opened()})
}

// effective lets calls have their effect, and holds them until the gate is open without
// ever answering them. Those that come afterwards are accepted.
func dropWithEffect(gate *wire.Gate) deliverytest.Script { return holdThenDrop(gate, true) }

// futile does the same without an effect.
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

// gate makes a gate that is open at the end of the test at the latest.
func (w *world) newGate() *wire.Gate {
	gate := wire.NewGate()
	w.t.Cleanup(gate.Open)
	return gate
}

// left waits until nobody is at the other end of any call so far.
func (w *world) awaitRequestsClosed() {
	w.t.Helper()
	w.Await("the calls are left", w.endpoint.WaitFor(w.Within(framework.Later), func(calls []deliverytest.Call) bool {
		return !slices.ContainsFunc(calls, func(c deliverytest.Call) bool { return c.EndTime.IsZero() })
	}))
}
