// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"syscall"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
)

const (
	// idleTimeout closes idle connections before the server does; many servers wait 5 s. A request that races with the
	// server's close fails with an ambiguous outcome.
	idleTimeout = 4 * time.Second
	// idlePerHost is the number of idle connections kept for reuse.
	idlePerHost = 16
	// dialTimeout and handshakeTimeout limit work that the transport continues after a request has ended. The request
	// itself is limited by its context.
	dialTimeout      = 30 * time.Second
	handshakeTimeout = 30 * time.Second
	// pingAfter and pingTimeout detect dead HTTP/2 connections, which would otherwise be reused indefinitely.
	pingAfter   = 10 * time.Second
	pingTimeout = 5 * time.Second
	// maxResponseHeaderBytes limits the size of the response headers.
	maxResponseHeaderBytes = 64 << 10
)

// newTransport returns the transport for one Client. Transports are not shared, because trusted CAs, the address guard
// and idle connections are specific to a receiver.
func newTransport(guard *delivery.Guard, tlsConfig *tls.Config) *http.Transport {
	protocols := &http.Protocols{}
	protocols.SetHTTP1(true)
	protocols.SetHTTP2(true)
	return &http.Transport{
		// Ignore the proxy environment variables. See configureProxy.
		Proxy:                  nil,
		DialContext:            newDialFunc(guard.Control),
		TLSClientConfig:        tlsConfig,
		TLSHandshakeTimeout:    handshakeTimeout,
		Protocols:              protocols,
		HTTP2:                  &http.HTTP2Config{SendPingTimeout: pingAfter, PingTimeout: pingTimeout},
		DisableCompression:     true,
		IdleConnTimeout:        idleTimeout,
		MaxIdleConnsPerHost:    idlePerHost,
		MaxResponseHeaderBytes: maxResponseHeaderBytes,
	}
}

// newDialFunc returns a dial function that connects only to addresses that control allows, or to any if it is nil.
func newDialFunc(
	control func(network, address string, _ syscall.RawConn) error,
) func(context.Context, string, string) (net.Conn, error) {
	d := &net.Dialer{Timeout: dialTimeout, Control: control}
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		dialed, err := d.DialContext(ctx, network, address)
		if err != nil {
			return nil, err
		}
		return newCountingConn(dialed), nil
	}
}

// loadClientCertificate returns a GetClientCertificate callback, or nil if bundle is empty. bundle holds the
// PEM-encoded leaf, intermediates and private key. Errors never quote it.
//
// The callback sends the certificate whenever the server requests one. By default, crypto/tls withholds it if the
// issuer is not among the CAs that the server lists, which can happen with an intermediate CA. The server would then
// report a missing certificate.
func loadClientCertificate(bundle []byte) (func(*tls.CertificateRequestInfo) (*tls.Certificate, error), error) {
	if len(bundle) == 0 {
		return nil, nil
	}
	if bytes.Contains(bundle, []byte("ENCRYPTED")) {
		return nil, errors.New("the client certificate's private key is encrypted: store it without a passphrase")
	}
	identity, err := tls.X509KeyPair(bundle, bundle)
	if err != nil {
		return nil, fmt.Errorf("invalid client certificate or private key: %w", err)
	}
	return func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &identity, nil }, nil
}
