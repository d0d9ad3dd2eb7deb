// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"cmp"
	"net/http"
)

// WithoutRetries returns a client with which client-go returns 429 and 5xx errors at once. It would otherwise follow
// Retry-After ten times, hiding the error for up to five minutes. The caller must back off itself.
func WithoutRetries(client *http.Client) *http.Client {
	out := *client
	out.Transport = retryAfterRemover{next: cmp.Or(client.Transport, http.DefaultTransport)}
	return &out
}

type retryAfterRemover struct{ next http.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (r retryAfterRemover) RoundTrip(req *http.Request) (*http.Response, error) {
	resp, err := r.next.RoundTrip(req)
	if err == nil {
		resp.Header.Del("Retry-After")
	}
	return resp, err
}
