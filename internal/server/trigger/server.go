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
	// ioTimeout is how long a request may take to arrive, and how long an answer may take to
	// leave.
	ioTimeout   = 15 * time.Second
	idleTimeout = time.Minute
	// maxHeaderBytes is the size limit for all headers together, in bytes. A token that names its
	// owner's groups has 8 to 16 KiB, and more in large companies. The API server takes 1 MiB.
	// Proxies on the way take at most 60 KiB.
	maxHeaderBytes = 64 << 10
	// drainTimeout is how long running requests may continue when the server stops.
	drainTimeout = 3 * time.Second
	// stopTimeout is how long they then have to respond that they were cancelled.
	stopTimeout = 5 * time.Second
)

// Options are what a Server needs.
type Options struct {
	// Address is the address to listen on.
	Address string
	// CertDir is the directory with tls.crt and tls.key, which are read again when they change.
	// If it is empty, the server makes a self-signed certificate.
	CertDir string
	// Namespaces are the namespaces that the operator watches; empty for all.
	Namespaces []string
	// Passer makes the passes, and Reviewer checks the callers.
	Passer   Passer
	Reviewer Reviewer
	Clock    clock.PassiveClock
	Log      logr.Logger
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
		return errors.New("the trigger is not listening yet")
	}
	return nil
}

// NeedLeaderElection tells the manager that every replica serves.
func (s *Server) NeedLeaderElection() bool { return false }

// Start serves until ctx ends. Requests that are still running drainTimeout later are cancelled
// and get a 503 response.
func (s *Server) Start(ctx context.Context) error { return s.serve(ctx, ioTimeout, drainTimeout) }

// serve is Start with another ioTimeout and drainTimeout.
func (s *Server) serve(ctx context.Context, timeout, drain time.Duration) error {
	config, err := s.loadTLSConfig(ctx)
	if err != nil {
		return err
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", s.Address)
	if err != nil {
		return fmt.Errorf("listening for the trigger: %w", err)
	}
	s.listening.Store(true)
	requests, cancelRequests := context.WithCancel(context.WithoutCancel(ctx))
	defer cancelRequests()
	server := &http.Server{
		Handler: &handler{
			processor: s.Passer, reviewer: s.Reviewer, limiter: newLimiter(s.Clock), watched: s.Namespaces, log: s.Log, clock: s.Clock, writeTimeout: timeout,
		},
		BaseContext:       func(net.Listener) context.Context { return requests },
		ReadHeaderTimeout: timeout, ReadTimeout: timeout, WriteTimeout: timeout, IdleTimeout: idleTimeout,
		MaxHeaderBytes: maxHeaderBytes,
		TLSConfig:      config,
	}
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		<-ctx.Done()
		defer time.AfterFunc(drain, cancelRequests).Stop()
		shutdownCtx, stop := context.WithTimeout(context.WithoutCancel(ctx), drain+stopTimeout)
		defer stop()
		_ = server.Shutdown(shutdownCtx)
	}()
	s.Log.Info("Serving the trigger", "address", listener.Addr().String())
	if err := server.ServeTLS(listener, "", ""); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serving the trigger: %w", err)
	}
	<-stopped
	return nil
}

// loadTLSConfig returns the TLS configuration, with the certificate.
func (s *Server) loadTLSConfig(ctx context.Context) (*tls.Config, error) {
	// HTTP/1.1 comes first; net/http adds HTTP/2, for clients that speak nothing else.
	config := &tls.Config{MinVersion: tls.VersionTLS12, NextProtos: []string{"http/1.1"}}
	if s.CertDir == "" {
		s.Log.Info("The trigger uses a self-signed certificate, which callers cannot verify. Set --trigger-cert-dir to use another one")
		cert, key, err := certutil.GenerateSelfSignedCertKey("localhost", []net.IP{net.IPv4(127, 0, 0, 1)}, nil)
		if err != nil {
			return nil, fmt.Errorf("making a certificate for the trigger: %w", err)
		}
		pair, err := tls.X509KeyPair(cert, key)
		if err != nil {
			return nil, fmt.Errorf("making a certificate for the trigger: %w", err)
		}
		config.Certificates = []tls.Certificate{pair}
		return config, nil
	}
	watcher, err := certwatcher.New(filepath.Join(s.CertDir, "tls.crt"), filepath.Join(s.CertDir, "tls.key"))
	if err != nil {
		return nil, fmt.Errorf("reading the trigger's certificate: %w", err)
	}
	go func() {
		if err := watcher.Start(ctx); err != nil {
			s.Log.Error(err, "Changes of the trigger's certificate are no longer noticed")
		}
	}()
	config.GetCertificate = watcher.GetCertificate
	return config, nil
}
