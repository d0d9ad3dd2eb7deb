// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package tracing

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
	"golang.org/x/net/http/httpguts"
)

// newExporter returns the OTLP/HTTP exporter. It validates the OTEL_EXPORTER_OTLP_* variables first, because
// otlptracehttp ignores an invalid one and logs its value, which may be a credential.
func newExporter(ctx context.Context, endpoint *url.URL) (*otlptrace.Exporter, error) {
	if err := validateHeaders(exporterEnv("HEADERS")); err != nil {
		return nil, err
	}
	timeout, err := strconv.Atoi(cmp.Or(exporterEnv("TIMEOUT"), "10000"))
	if err != nil || timeout <= 0 {
		return nil, fmt.Errorf("OTEL_EXPORTER_OTLP_TIMEOUT is %q, but must be a positive number of milliseconds", exporterEnv("TIMEOUT"))
	}
	config, err := loadTLSConfig()
	if err != nil {
		return nil, err
	}
	transport := &http.Transport{
		Proxy:             http.ProxyFromEnvironment,
		TLSClientConfig:   config,
		ForceAttemptHTTP2: true,
		IdleConnTimeout:   time.Minute,
	}
	client := &http.Client{Transport: endpointTransport{endpoint, transport}, Timeout: time.Duration(timeout) * time.Millisecond}
	otel.SetLogger(logr.Discard())
	exporter, err := otlptracehttp.New(ctx,
		otlptracehttp.WithHTTPClient(client),
		// The transport has the certificates. otlptracehttp would reject them for an http:// endpoint.
		otlptracehttp.WithTLSClientConfig(nil),
		// The transport has the path, which may contain a token. otlptracehttp would log it in errors.
		otlptracehttp.WithURLPath("/"),
		// The default first retry, after 5 s, would miss the flush at shutdown.
		otlptracehttp.WithRetry(otlptracehttp.RetryConfig{
			Enabled:         true,
			InitialInterval: time.Second,
			MaxInterval:     10 * time.Second,
			MaxElapsedTime:  30 * time.Second,
		}),
	)
	if err != nil {
		return nil, fmt.Errorf("starting the trace exporter: %w", err)
	}
	return exporter, nil
}

// endpointTransport sends requests to the whole configured URL. otlptracehttp drops its credentials and query.
type endpointTransport struct {
	endpoint *url.URL
	next     http.RoundTripper
}

// RoundTrip implements http.RoundTripper.
func (t endpointTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	if isRedirect := req.Response != nil; !isRedirect {
		req = req.Clone(req.Context())
		req.URL = t.endpoint
		if user := t.endpoint.User; user != nil && req.Header.Get("Authorization") == "" {
			password, _ := user.Password()
			req.SetBasicAuth(user.Username(), password)
		}
	}
	resp, err := t.next.RoundTrip(req)
	if err != nil {
		return nil, temporaryError{err}
	}
	return resp, nil
}

// temporaryError makes otlptracehttp retry a refused or lost connection, for example while the collector restarts.
type temporaryError struct{ error }

// Temporary is the method that otlptracehttp checks.
func (temporaryError) Temporary() bool { return true }

// parseEndpoint returns the traces URL. The trace-specific variable holds the full URL, the generic one a base URL.
func parseEndpoint() (*url.URL, error) {
	name := "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"
	raw := strings.TrimSpace(os.Getenv(name))
	isBase := raw == ""
	if isBase {
		name = "OTEL_EXPORTER_OTLP_ENDPOINT"
		raw = cmp.Or(exporterEnv("ENDPOINT"), "http://localhost:4318")
	}
	u, err := url.Parse(raw)
	isHTTP := err == nil && (u.Scheme == "http" || u.Scheme == "https")
	if !isHTTP || u.Host == "" {
		return nil, errors.New(name + " must be an http:// or https:// URL") // The value may have a password.
	}
	if isBase {
		u.Path = strings.TrimRight(u.Path, "/") + "/v1/traces"
	}
	return u, nil
}

func validateHeaders(list string) error {
	for pair := range strings.SplitSeq(list, ",") {
		if strings.TrimSpace(pair) == "" {
			continue
		}
		name, value, hasValue := strings.Cut(pair, "=")
		isValidName := httpguts.ValidHeaderFieldName(strings.TrimSpace(name))
		_, err := url.PathUnescape(value)
		if !isValidName || !hasValue || err != nil {
			return errors.New("OTEL_EXPORTER_OTLP_HEADERS must have the form NAME=VALUE,NAME=VALUE")
		}
	}
	return nil
}

func loadTLSConfig() (*tls.Config, error) {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if file := exporterEnv("CERTIFICATE"); file != "" {
		bundle, err := os.ReadFile(file) //nolint:gosec // The administrator selects the file.
		if err != nil {
			return nil, fmt.Errorf("reading OTEL_EXPORTER_OTLP_CERTIFICATE: %w", err)
		}
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(bundle) {
			return nil, errors.New("the file in OTEL_EXPORTER_OTLP_CERTIFICATE has no PEM certificate")
		}
	}
	cert := exporterEnv("CLIENT_CERTIFICATE")
	key := exporterEnv("CLIENT_KEY")
	if cert != "" || key != "" {
		pair, err := tls.LoadX509KeyPair(cert, key)
		if err != nil {
			return nil, fmt.Errorf("reading OTEL_EXPORTER_OTLP_CLIENT_CERTIFICATE and _CLIENT_KEY: %w", err)
		}
		config.Certificates = []tls.Certificate{pair}
	}
	return config, nil
}
