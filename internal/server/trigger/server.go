// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	certutil "k8s.io/client-go/util/cert"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/certwatcher"
)

const (
	// ioTimeout limits reading a request and writing a response.
	ioTimeout   = 15 * time.Second
	idleTimeout = time.Minute
	// maxHeaderBytes limits the total size of the headers. A token with group claims is 8 to 16 KiB, and more in large
	// organizations. The API server accepts 1 MiB, and intermediate proxies at most 60 KiB.
	maxHeaderBytes = 64 << 10
	// drainTimeout is how long running requests may continue when the server stops.
	drainTimeout = 3 * time.Second
	// stopTimeout is how long they then have to respond that they were cancelled.
	stopTimeout = 5 * time.Second
)

// Options configures a Server.
type Options struct {
	// Address is the address to listen on.
	Address string
	// CertDir holds tls.crt and tls.key, which are reloaded when they change. If it is empty, a self-signed certificate
	// is generated.
	CertDir string
	// Namespaces lists the watched namespaces. Empty means all.
	Namespaces []string
	// Processor processes the due items, and Reviewer authenticates and authorizes callers.
	Processor Processor
	Reviewer  Reviewer
	Clock     clock.PassiveClock
	Log       logr.Logger
}

// Server serves the trigger. Every replica runs one.
type Server struct {
	Options

	listening atomic.Bool
}

// CheckReady is a readiness check that fails until the server accepts connections. Generating
// a certificate takes long enough for a Service to route requests to a closed port otherwise.
func (s *Server) CheckReady(*http.Request) error {
	if !s.listening.Load() {
		return errors.New("the trigger API is not listening yet")
	}
	return nil
}

// NeedLeaderElection returns false, so that every replica serves the trigger.
func (s *Server) NeedLeaderElection() bool { return false }

// Start serves until ctx ends. Requests that are still running drainTimeout later are cancelled
// and get a 503 response.
func (s *Server) Start(ctx context.Context) error {
	return s.serve(ctx, new(net.ListenConfig).Listen, drainTimeout)
}

type listenFunc func(ctx context.Context, network, address string) (net.Listener, error)

// serve is Start with a configurable listener and drain timeout.
func (s *Server) serve(ctx context.Context, listen listenFunc, drain time.Duration) error {
	config, err := s.loadTLSConfig(ctx)
	if err != nil {
		return err
	}
	listener, err := listen(ctx, "tcp", s.Address)
	if err != nil {
		return fmt.Errorf("listening on the trigger API address: %w", err)
	}
	s.listening.Store(true)
	requests, cancelRequests := context.WithCancel(context.WithoutCancel(ctx))
	defer cancelRequests()
	server := &http.Server{
		Handler: &handler{
			processor: s.Processor, reviewer: s.Reviewer, limiter: newLimiter(s.Clock), watched: s.Namespaces, log: s.Log, clock: s.Clock,
		},
		BaseContext:       func(net.Listener) context.Context { return requests },
		ReadHeaderTimeout: ioTimeout,
		ReadTimeout:       ioTimeout,
		WriteTimeout:      ioTimeout,
		IdleTimeout:       idleTimeout,
		MaxHeaderBytes:    maxHeaderBytes,
		TLSConfig:         config,
	}
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		<-ctx.Done()
		drainTimer := time.AfterFunc(drain, cancelRequests)
		defer drainTimer.Stop()
		shutdownCtx, stop := context.WithTimeout(context.WithoutCancel(ctx), drain+stopTimeout)
		defer stop()
		_ = server.Shutdown(shutdownCtx)
	}()
	s.Log.Info("Serving the trigger API", "address", listener.Addr().String())
	if err := server.ServeTLS(listener, "", ""); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serving the trigger API: %w", err)
	}
	<-stopped
	return nil
}

// loadTLSConfig returns a TLS configuration with the certificate from CertDir or a self-signed one.
func (s *Server) loadTLSConfig(ctx context.Context) (*tls.Config, error) {
	// Prefer HTTP/1.1. net/http appends HTTP/2 for clients that support nothing else.
	config := &tls.Config{MinVersion: tls.VersionTLS12, NextProtos: []string{"http/1.1"}}
	if s.CertDir == "" {
		s.Log.Info("Trigger API uses a self-signed certificate that clients cannot verify. Set --trigger-cert-dir to provide a certificate")
		cert, key, err := certutil.GenerateSelfSignedCertKey("localhost", []net.IP{net.IPv4(127, 0, 0, 1)}, nil)
		if err != nil {
			return nil, fmt.Errorf("generating the trigger API certificate: %w", err)
		}
		pair, err := tls.X509KeyPair(cert, key)
		if err != nil {
			return nil, fmt.Errorf("generating the trigger API certificate: %w", err)
		}
		config.Certificates = []tls.Certificate{pair}
		return config, nil
	}
	watcher, err := certwatcher.New(filepath.Join(s.CertDir, "tls.crt"), filepath.Join(s.CertDir, "tls.key"))
	if err != nil {
		return nil, fmt.Errorf("loading the trigger API certificate: %w", err)
	}
	go func() {
		if err := watcher.Start(ctx); err != nil {
			s.Log.Error(err, "Failed to watch the trigger API certificate; changes will not be reloaded")
		}
	}()
	config.GetCertificate = watcher.GetCertificate
	return config, nil
}
