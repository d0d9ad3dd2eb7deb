// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"syscall"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
)

const (
	// idleTimeout closes an unused connection before the server does, of which
	// many wait 5 s: a request that crosses a server's closing of the
	// connection is lost with an ambiguous outcome.
	idleTimeout = 4 * time.Second
	// idlePerHost is how many connections are kept for the next call.
	idlePerHost = 16
	// dialTimeout and handshakeTimeout end what the transport may go on doing
	// for a call that has ended; the call itself ends with its context.
	dialTimeout      = 30 * time.Second
	handshakeTimeout = 30 * time.Second
	// pingAfter and pingTimeout find out an HTTP/2 connection that leads
	// nowhere any more, and would otherwise be used again and again.
	pingAfter   = 10 * time.Second
	pingTimeout = 5 * time.Second
	// maxResponseHeaderBytes bounds the answer's headers, in bytes.
	maxResponseHeaderBytes = 64 << 10
)

// newTransport returns the transport of one Client. It is not shared: trust,
// guard and kept connections are that receiver's alone.
func newTransport(guard *delivery.Guard, tlsConfig *tls.Config) *http.Transport {
	protocols := &http.Protocols{}
	protocols.SetHTTP1(true)
	protocols.SetHTTP2(true)
	return &http.Transport{
		// Not the environment's: see configureProxy.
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

// newDialFunc connects to the addresses that control lets pass, or to any if it is nil.
func newDialFunc(control func(network, address string, _ syscall.RawConn) error) func(context.Context, string, string) (net.Conn, error) {
	d := &net.Dialer{Timeout: dialTimeout, Control: control}
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		dialed, err := d.DialContext(ctx, network, address)
		if err != nil {
			return nil, err
		}
		return newCountingConn(dialed), nil
	}
}
