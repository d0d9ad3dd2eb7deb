// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"context"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// Gateway serves all scripted receivers of a test. It tracks connections by manager, so that a simulated crash aborts
// the manager's in-flight requests and blocks new ones.
type Gateway struct {
	provider *deliverytest.Server
	base     string
	journal  *Journal
	handler  http.HandlerFunc

	mu      sync.Mutex
	blocked map[string]bool
	conns   map[string]map[net.Conn]bool
}

type connKey struct{}

// NewGateway starts a gateway. A non-nil handler serves all requests instead of the scripted receivers.
func NewGateway(t *testing.T, journal *Journal, handler http.HandlerFunc) *Gateway {
	t.Helper()
	provider, err := deliverytest.NewServer(deliverytest.ServerOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(provider.Close)
	g := &Gateway{provider: provider, journal: journal, handler: handler, blocked: map[string]bool{}, conns: map[string]map[net.Conn]bool{}}
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal("opening the gateway to the providers:", err)
	}
	g.base = "http://" + listener.Addr().String()
	server := &http.Server{
		Handler:           g,
		ReadHeaderTimeout: time.Minute,
		ErrorLog:          log.New(io.Discard, "", 0),
		ConnContext: func(ctx context.Context, conn net.Conn) context.Context {
			return context.WithValue(ctx, connKey{}, conn)
		},
	}
	go func() { _ = server.Serve(listener) }()
	t.Cleanup(func() { _ = server.Close() })
	return g
}

// ServeHTTP implements http.Handler.
func (g *Gateway) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	agent := req.UserAgent()
	conn, ok := req.Context().Value(connKey{}).(net.Conn)
	if !ok || !g.trackConnection(agent, conn) {
		panic(http.ErrAbortHandler)
	}
	if g.handler != nil {
		g.handler(w, req)
		return
	}
	g.journal.Add("%s requests %s key=%s", agent, req.URL.Path, req.Header.Get("Webhook-Id"))
	g.provider.ServeHTTP(w, req)
}

func (g *Gateway) trackConnection(agent string, conn net.Conn) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.blocked[agent] {
		return false
	}
	if g.conns[agent] == nil {
		g.conns[agent] = map[net.Conn]bool{}
	}
	g.conns[agent][conn] = true
	return true
}

// disconnect closes a manager's connections and permanently blocks its requests.
func (g *Gateway) disconnect(agent string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.blocked[agent] = true
	for conn := range g.conns[agent] {
		_ = conn.Close()
	}
}

// Provider returns the handler of the scripted receivers.
func (g *Gateway) Provider() http.Handler { return g.provider }

// Reset closes the connection of a request with a TCP reset.
func Reset(req *http.Request) error {
	conn, ok := req.Context().Value(connKey{}).(*net.TCPConn)
	if !ok {
		return errors.New("the request's connection is unknown")
	}
	return errors.Join(conn.SetLinger(0), conn.Close())
}

// URL returns the URL at which managers reach an endpoint.
func (g *Gateway) URL(path string) string { return g.base + path }
