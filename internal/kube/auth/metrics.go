// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"crypto/tls"
	"errors"
	"net/http"

	"github.com/go-logr/logr"
	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/client-go/rest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

// SecureMetricsOptions returns the options of a metrics server with HTTPS and NewMetricsFilter. If certDir is empty, the
// certificate is self-signed.
func SecureMetricsOptions(address, certDir string) metricsserver.Options {
	return metricsserver.Options{
		BindAddress:    address,
		SecureServing:  true,
		CertDir:        certDir,
		FilterProvider: NewMetricsFilter,
		TLSOpts: []func(*tls.Config){func(c *tls.Config) {
			c.MinVersion = tls.VersionTLS12
			// Scrapes do not need HTTP/2, whose streams are cheap for a client to open and expensive to serve.
			c.NextProtos = []string{"http/1.1"}
		}},
	}
}

// NewMetricsFilter returns a metrics server filter that admits users whose ClusterRole allows get on the requested path, such as
// /metrics, through nonResourceURLs. It responds with 401 without a valid token, 403 without the permission, and 500 if
// a review fails.
func NewMetricsFilter(cfg *rest.Config, c *http.Client) (metricsserver.Filter, error) {
	reviewer, err := NewForConfig(cfg, c)
	if err != nil {
		return nil, err
	}
	return reviewer.filter, nil
}

func (r *Reviewer) filter(log logr.Logger, next http.Handler) (http.Handler, error) {
	return http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		user, err := r.Authenticate(req.Context(), req)
		if err == nil {
			path := &authorizationv1.NonResourceAttributes{Path: req.URL.Path, Verb: "get"}
			err = r.Authorize(req.Context(), user, Attributes{Path: path})
		}
		switch {
		case err == nil:
			next.ServeHTTP(w, req)
		case errors.Is(err, ErrUnauthenticated):
			w.Header().Set("WWW-Authenticate", "Bearer")
			http.Error(w, err.Error(), http.StatusUnauthorized)
		case errors.Is(err, ErrForbidden):
			http.Error(w, "permission denied: cannot get "+req.URL.Path, http.StatusForbidden)
		default:
			log.Error(err, "Failed to authorize a metrics request")
			http.Error(w, "failed to verify the request with the API server", http.StatusInternalServerError)
		}
	}), nil
}
