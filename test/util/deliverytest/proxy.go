// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deliverytest

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"slices"
	"sync"
	"time"
)

// Proxy is an HTTP proxy for tests. It only connects to addresses registered with Route. It is safe for concurrent
// use.
type Proxy struct {
	server  *http.Server
	serving sync.WaitGroup
	base    string

	mu           sync.Mutex
	routes       map[string]string
	rejectStatus int
	requests     []ProxyRequest
}

// ProxyRequest is a request received by a Proxy.
type ProxyRequest struct {
	// Method is CONNECT for a tunnel.
	Method string
	// Target is the host and the port.
	Target string
	// Authorization is the Proxy-Authorization header.
	Authorization string
}

// NewProxy starts a Proxy on a free port of 127.0.0.1. Call Close to stop it.
func NewProxy() (*Proxy, error) {
	listener, err := (&net.ListenConfig{}).Listen(context.Background(), "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("starting a proxy: %w", err)
	}
	p := &Proxy{base: "http://" + listener.Addr().String(), routes: map[string]string{}}
	p.server = &http.Server{Handler: p, ReadHeaderTimeout: time.Minute}
	p.serving.Go(func() { _ = p.server.Serve(listener) })
	return p, nil
}

// Close stops the Proxy. Established tunnels stay open until either side disconnects.
func (p *Proxy) Close() {
	_ = p.server.Close()
	// If Serve has not started yet, the listener stays open until it does.
	p.serving.Wait()
}

// URL returns the URL of the Proxy.
func (p *Proxy) URL() string { return p.base }

// Route forwards a target, such as hooks.test:443, to the address of a Server, such as 127.0.0.1:34567.
func (p *Proxy) Route(target, address string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.routes[target] = address
}

// RejectWith makes the Proxy respond to every request with the given status. 0 restores forwarding.
func (p *Proxy) RejectWith(status int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.rejectStatus = status
}

// Requests returns the requests that the Proxy received, in order of arrival.
func (p *Proxy) Requests() []ProxyRequest {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.requests)
}

// ServeHTTP implements http.Handler.
func (p *Proxy) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	address, rejectStatus := p.recordRequest(req)
	switch {
	case rejectStatus != 0:
		w.WriteHeader(rejectStatus)
	case address == "":
		w.WriteHeader(http.StatusBadGateway)
	case req.Method == http.MethodConnect:
		p.tunnel(w, req, address)
	default:
		forward := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.Out.URL.Host = address }}
		forward.ServeHTTP(w, req)
	}
}

func (p *Proxy) recordRequest(req *http.Request) (address string, rejectStatus int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.requests = append(p.requests, ProxyRequest{req.Method, req.Host, req.Header.Get("Proxy-Authorization")})
	return p.routes[req.Host], p.rejectStatus
}

func (p *Proxy) tunnel(w http.ResponseWriter, req *http.Request, address string) {
	upstream, err := (&net.Dialer{}).DialContext(req.Context(), "tcp", address)
	if err != nil {
		w.WriteHeader(http.StatusBadGateway)
		return
	}
	defer func() { _ = upstream.Close() }()
	downstream, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	defer func() { _ = downstream.Close() }()
	if _, err := io.WriteString(downstream, "HTTP/1.1 200 Connection established\r\n\r\n"); err != nil {
		return
	}
	go func() {
		_, _ = io.Copy(upstream, downstream)
		_ = upstream.Close()
	}()
	_, _ = io.Copy(downstream, upstream)
}
