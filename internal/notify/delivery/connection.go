// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"crypto/x509"
	"errors"
	"net"
	"net/http"
	"net/url"
	"syscall"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// ParseCABundle parses a PEM bundle of CA certificates for verifying a receiver. For an empty bundle it returns nil, which
// selects the system roots.
func ParseCABundle(bundle []byte) (*x509.CertPool, error) {
	if len(bundle) == 0 {
		return nil, nil
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(bundle) {
		return nil, errors.New("the CA bundle contains no PEM certificate")
	}
	return pool, nil
}

// ClassifyDialError returns the outcome reason for a failure to connect. It does not recognize TLS errors; the caller that
// performs the handshake classifies those.
func ClassifyDialError(err error) string {
	_, unresolved := errors.AsType[*net.DNSError](err)
	switch {
	case errors.Is(err, ErrAddressForbidden):
		return outcome.ReasonAddressForbidden
	case unresolved:
		return outcome.ReasonNameNotResolved
	case errors.Is(err, syscall.ECONNREFUSED):
		return outcome.ReasonConnectionRefused
	}
	return outcome.ReasonConnectionFailed
}

// Network configures how senders connect to receivers. The zero value uses no proxy and the default Guard.
type Network struct {
	// Guard restricts the reachable addresses. If nil, the zero Guard is used.
	Guard *Guard
	// Proxy selects the proxy for HTTP receivers. If nil, connections are direct.
	Proxy Proxy
	// UserAgent identifies the operator in HTTP requests.
	UserAgent string
	// QuotesAccepted adds the body of any 2xx response to the result of an HTTP request, because some receivers report
	// errors with 200. Set it only if the result is not stored.
	QuotesAccepted bool
	// Transport, if set, handles requests to http URLs in place of the network. Only simulations set it.
	Transport Transport
}

// Transport sends HTTP requests.
type Transport = http.RoundTripper

// Proxy returns the HTTP proxy to use for a URL, or nil for a direct connection.
type Proxy func(target *url.URL) *url.URL
