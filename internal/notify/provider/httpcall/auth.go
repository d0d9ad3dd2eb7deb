// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"maps"
	"net/http"
)

// HasAuthorization reports whether requests already carry an Authorization header.
func (c *Client) HasAuthorization() bool { return c.header.Get("Authorization") != "" }

// WithBearerToken returns a Client that shares the connections of c, sends the token, and redacts it.
func (c *Client) WithBearerToken(token string) *Client {
	out := *c
	out.header = c.header.Clone()
	out.redactor = c.redactor.With(token)
	out.header.Set("Authorization", "Bearer "+token)
	return &out
}

// HTTPClient returns a client for libraries that build their own requests. It applies the address guard,
// the proxy and the TLS settings, and follows no redirects.
func (c *Client) HTTPClient() *http.Client {
	return &http.Client{
		Transport:     guardedTransport{c},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

type guardedTransport struct{ client *Client }

// RoundTrip implements http.RoundTripper.
func (t guardedTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	c := t.client
	if c.proxy != nil { // Otherwise the dialer checks the address.
		if err := checkProxyTarget(req.Context(), c.guard, req.URL); err != nil {
			return nil, err
		}
	}
	req = req.Clone(req.Context())
	maps.Copy(req.Header, c.header)
	return c.transport.RoundTrip(req)
}
