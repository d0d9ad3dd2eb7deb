// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package tracing

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"os"
	"strings"
	"time"

	"go.opentelemetry.io/otel/exporters/otlp/otlptrace"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
)

// newExporter returns the OTLP/HTTP exporter, which reads the other OTEL_EXPORTER_OTLP_* variables itself.
func newExporter(ctx context.Context, endpoint *url.URL) (*otlptrace.Exporter, error) {
	// The default first retry, after 5 s, would miss the flush at shutdown.
	retry := otlptracehttp.RetryConfig{Enabled: true, InitialInterval: time.Second, MaxInterval: 10 * time.Second, MaxElapsedTime: 30 * time.Second}
	return otlptracehttp.New(ctx, otlptracehttp.WithEndpointURL(endpoint.String()), otlptracehttp.WithRetry(retry))
}

// parseEndpoint returns the traces URL. The trace-specific variable holds the full URL, the generic one a base URL. Errors do
// not quote the value, which may have a password.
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
		return nil, errors.New(name + " must be an http:// or https:// URL")
	}
	if u.User != nil || u.RawQuery != "" { // The exporter would silently drop them.
		return nil, errors.New(name + " must not have credentials or a query; put them in OTEL_EXPORTER_OTLP_HEADERS")
	}
	if isBase {
		u.Path = strings.TrimRight(u.Path, "/") + "/v1/traces"
	}
	return u, nil
}
