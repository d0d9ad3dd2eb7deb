// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"net/http"
	"net/url"
)

// Network configures how senders connect to receivers. The zero value uses no proxy and the default Guard.
type Network struct {
	// Guard restricts the reachable addresses. If nil, the zero Guard is used.
	Guard *Guard
	// Proxy selects the proxy for HTTP receivers. If nil, connections are direct.
	Proxy Proxy
	// UserAgent identifies the operator in HTTP requests.
	UserAgent string
	// Transport, if set, handles requests to http URLs in place of the network. Only simulations set it.
	Transport Transport
}

// Transport sends HTTP requests.
type Transport = http.RoundTripper

// Proxy returns the HTTP proxy to use for a URL, or nil for a direct connection.
type Proxy func(target *url.URL) *url.URL
