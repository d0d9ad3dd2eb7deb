// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"fmt"
	"net/http"
	"time"

	"k8s.io/client-go/rest"
)

// slowResponse is how long a request may take before the user learns what the command is waiting for. Without etcd, the API server
// keeps a request open for a minute.
const slowResponse = 5 * time.Second

// reportSlowResponses is the ConfigFlags.WrapConfigFn, which also covers discovery.
func (f *Factory) reportSlowResponses(config *rest.Config) *rest.Config {
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return slowResponseReporter{factory: f, next: next} })
	return config
}

type slowResponseReporter struct {
	factory *Factory
	next    http.RoundTripper
}

// RoundTrip implements http.RoundTripper. It prints at most one line for each command.
func (r slowResponseReporter) RoundTrip(request *http.Request) (*http.Response, error) {
	f := r.factory
	timer := time.AfterFunc(slowResponse, func() {
		f.slowResponseNote.Do(func() {
			fmt.Fprintf(f.MessageWriter(), "Waiting for the API server %s to respond...\n", request.URL.Host)
		})
	})
	defer timer.Stop()
	return r.next.RoundTrip(request)
}

// WrappedRoundTripper lets client-go reach the transport below, to cancel requests and close connections.
func (r slowResponseReporter) WrappedRoundTripper() http.RoundTripper { return r.next }
