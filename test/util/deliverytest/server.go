// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deliverytest

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"path"
	"slices"
	"sync"
	"testing"
	"time"
)

// maxBody is the request body size limit in bytes.
const maxBody = 1 << 20

// ServerOptions configures a Server. The zero value serves plain HTTP/1.1 on a free port of 127.0.0.1.
type ServerOptions struct {
	// Addr is the address to listen on, host:port; 127.0.0.1:0 if empty.
	Addr string
	// TLS serves HTTPS with a generated certificate for localhost, the loopback addresses and hooks.test (for use
	// with a Proxy). Server.CABundle returns the certificate to trust.
	TLS bool
	// HTTP2 offers HTTP/2 in addition to HTTP/1.1. It requires TLS.
	HTTP2 bool
	// ClientCABundle, if set, requires client certificates signed by one of these PEM-encoded CAs. It requires TLS.
	ClientCABundle []byte
	// MaxTLS is the maximum TLS version, such as tls.VersionTLS12. 0 means the latest.
	MaxTLS uint16
	// Now is the clock for the request log. It defaults to time.Now.
	Now func() time.Time
}

// Server is a scripted mock receiver. It is safe for concurrent use.
type Server struct {
	base     string
	caBundle []byte
	identity *tls.Certificate
	now      func() time.Time
	server   *http.Server
	done     chan struct{}
	closing  sync.Once
	serving  sync.WaitGroup

	mu          sync.Mutex
	endpoints   map[string]*Endpoint
	unmatched   []string
	connections int
}

// connKey is the context key for a request's connection.
type connKey struct{}

// NewServer starts a Server. Call Close to stop it.
func NewServer(opts ServerOptions) (*Server, error) {
	if (opts.HTTP2 || opts.ClientCABundle != nil) && !opts.TLS {
		return nil, errors.New("starting a provider: HTTP/2 and client certificates need TLS")
	}
	addr := cmp.Or(opts.Addr, "127.0.0.1:0")
	s := &Server{now: opts.Now, done: make(chan struct{}), endpoints: map[string]*Endpoint{}}
	if s.now == nil {
		s.now = time.Now
	}
	s.server = &http.Server{
		Handler:           s,
		ErrorLog:          log.New(io.Discard, "", 0),
		ReadHeaderTimeout: time.Minute,
		Protocols:         &http.Protocols{},
		ConnState:         s.connState,
		ConnContext: func(ctx context.Context, conn net.Conn) context.Context {
			return context.WithValue(ctx, connKey{}, conn)
		},
	}
	s.server.Protocols.SetHTTP1(true)
	s.server.Protocols.SetHTTP2(opts.HTTP2)
	if opts.TLS {
		cert, bundle, err := newCertificate(s.now())
		if err != nil {
			return nil, fmt.Errorf("creating a certificate: %w", err)
		}
		s.caBundle, s.identity = bundle, &cert
		s.server.TLSConfig = opts.tlsConfig(cert)
	}
	listener, err := (&net.ListenConfig{}).Listen(context.Background(), "tcp", addr)
	if err != nil {
		return nil, fmt.Errorf("starting a provider: %w", err)
	}
	s.serve(listener)
	return s, nil
}

func (o ServerOptions) tlsConfig(cert tls.Certificate) *tls.Config {
	cfg := &tls.Config{Certificates: []tls.Certificate{cert}, MinVersion: tls.VersionTLS12, MaxVersion: o.MaxTLS}
	if o.ClientCABundle != nil {
		cfg.ClientAuth, cfg.ClientCAs = tls.RequireAndVerifyClientCert, x509.NewCertPool()
		cfg.ClientCAs.AppendCertsFromPEM(o.ClientCABundle)
	}
	return cfg
}

func (s *Server) serve(listener net.Listener) {
	if s.server.TLSConfig == nil {
		s.base = "http://" + listener.Addr().String()
		s.serving.Go(func() { _ = s.server.Serve(listener) })
		return
	}
	s.base = "https://" + listener.Addr().String()
	s.serving.Go(func() { _ = s.server.ServeTLS(listener, "", "") })
}

// Close stops the Server immediately. Held requests end without a response or a side effect.
func (s *Server) Close() {
	s.closing.Do(func() {
		close(s.done)
		_ = s.server.Close()
		// If Serve has not started yet, the listener stays open until it does.
		s.serving.Wait()
	})
}

// URL returns the base URL of the Server, without a path.
func (s *Server) URL() string { return s.base }

// CABundle returns the PEM-encoded certificate that clients must trust, or nil without TLS.
func (s *Server) CABundle() []byte { return slices.Clone(s.caBundle) }

// TLSConfig returns a configuration that lets another server use this Server's certificate, with the given ALPN
// protocols. It returns nil without TLS.
func (s *Server) TLSConfig(protocols ...string) *tls.Config {
	if s.identity == nil {
		return nil
	}
	return &tls.Config{Certificates: []tls.Certificate{*s.identity}, MinVersion: tls.VersionTLS12, NextProtos: protocols}
}

// UnmatchedRequests returns the requests to paths without an endpoint, as "METHOD path". They received a 404.
func (s *Server) UnmatchedRequests() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.unmatched)
}

// Connections returns the number of connections that clients have opened.
func (s *Server) Connections() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.connections
}

// Endpoint registers an endpoint at a path, which must start with a slash. The script handles every request that the
// dialect admits; a nil script responds with 200. An existing endpoint at that path is replaced, along with its
// request log and keys. A final /* matches any one segment.
func (s *Server) Endpoint(pattern string, dialect Dialect, script Script) *Endpoint {
	e := newEndpoint(s.base+pattern, dialect, script, s.now, s.done)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.endpoints[pattern] = e
	return e
}

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	s.mu.Lock()
	e := cmp.Or(s.endpoints[req.URL.Path], s.endpoints[path.Dir(req.URL.Path)+"/*"])
	if e == nil {
		s.unmatched = append(s.unmatched, req.Method+" "+req.URL.Path)
	}
	s.mu.Unlock()
	if e == nil {
		w.WriteHeader(http.StatusNotFound)
		return
	}
	body, err := io.ReadAll(http.MaxBytesReader(w, req.Body, maxBody))
	if err != nil {
		w.WriteHeader(http.StatusRequestEntityTooLarge)
		return
	}
	e.serve(w, req, body)
}

func (s *Server) connState(_ net.Conn, state http.ConnState) {
	if state != http.StateNew {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.connections++
}

// StartServer starts a Server and closes it when the test ends. It fails the test if the Server cannot start.
func StartServer(t *testing.T, opts ServerOptions) *Server {
	t.Helper()
	server, err := NewServer(opts)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	return server
}
