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
	// stopTimeout is how long the requests that are cancelled after drainTimeout have to send their error response.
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

// CheckReady is a readiness check that fails until the server accepts connections. Without it, a Service would route
// requests to a closed port while the server is still generating its certificate.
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

// serve runs the HTTPS server until ctx ends and the shutdown has finished. listen and drain are parameters so that tests can
// replace them. drain is how long running requests may continue after ctx ends.
func (s *Server) serve(ctx context.Context, listen listenFunc, drain time.Duration) error {
	tlsConfig, err := s.loadTLSConfig(ctx)
	if err != nil {
		return err
	}
	listener, err := listen(ctx, "tcp", s.Address)
	if err != nil {
		return fmt.Errorf("listening on the trigger API address: %w", err)
	}
	s.listening.Store(true)

	// Requests get a separate context, so that they can finish after ctx ends. shutDown cancels that context later.
	requestCtx, cancelRequests := context.WithCancel(context.WithoutCancel(ctx))
	defer cancelRequests()
	server := &http.Server{
		Handler: &handler{
			processor: s.Processor, reviewer: s.Reviewer, limiter: newLimiter(s.Clock), watched: s.Namespaces, log: s.Log, clock: s.Clock,
		},
		BaseContext:       func(net.Listener) context.Context { return requestCtx },
		ReadHeaderTimeout: ioTimeout,
		ReadTimeout:       ioTimeout,
		WriteTimeout:      ioTimeout,
		IdleTimeout:       idleTimeout,
		MaxHeaderBytes:    maxHeaderBytes,
		TLSConfig:         tlsConfig,
	}
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		<-ctx.Done()
		shutDown(ctx, server, drain, cancelRequests)
	}()
	s.Log.Info("Serving the trigger API", "address", listener.Addr().String())
	// The file names are empty, because tlsConfig supplies the certificate.
	if err := server.ServeTLS(listener, "", ""); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serving the trigger API: %w", err)
	}
	<-stopped // ServeTLS returns as soon as the shutdown begins, so wait for the running requests here.
	return nil
}

// shutDown stops the server in two steps. First, running requests may continue for gracePeriod. Then the remaining requests are
// cancelled, and have stopTimeout to send their responses.
func shutDown(ctx context.Context, server *http.Server, gracePeriod time.Duration, cancelRequests context.CancelFunc) {
	drainTimer := time.AfterFunc(gracePeriod, cancelRequests)
	defer drainTimer.Stop()
	// ctx has already ended, so the timeout must not inherit its cancellation.
	shutdownCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), gracePeriod+stopTimeout)
	defer cancel()
	_ = server.Shutdown(shutdownCtx) // After the timeout, the server stops waiting for any remaining requests.
}

// loadTLSConfig returns a TLS configuration with the certificate from CertDir. The certificate is reloaded whenever its files
// change, until ctx ends. If CertDir is empty, loadTLSConfig generates a self-signed certificate instead.
func (s *Server) loadTLSConfig(ctx context.Context) (*tls.Config, error) {
	// Listing only HTTP/1.1 makes it the preferred protocol, but does not disable HTTP/2: net/http appends HTTP/2 to the list.
	config := &tls.Config{MinVersion: tls.VersionTLS12, NextProtos: []string{"http/1.1"}}
	if s.CertDir == "" {
		s.Log.Info("Trigger API uses a self-signed certificate that clients cannot verify. Set --trigger-cert-dir to provide a certificate")
		certificate, err := generateSelfSignedCertificate()
		if err != nil {
			return nil, fmt.Errorf("generating the trigger API certificate: %w", err)
		}
		config.Certificates = []tls.Certificate{certificate}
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

func generateSelfSignedCertificate() (tls.Certificate, error) {
	certPEM, keyPEM, err := certutil.GenerateSelfSignedCertKey("localhost", []net.IP{net.IPv4(127, 0, 0, 1)}, nil)
	if err != nil {
		return tls.Certificate{}, err
	}
	return tls.X509KeyPair(certPEM, keyPEM)
}
