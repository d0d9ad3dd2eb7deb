// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package tracing

import (
	"compress/gzip"
	"encoding/pem"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"go.opentelemetry.io/otel/sdk/trace/tracetest"
	collectorpb "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	"google.golang.org/protobuf/proto"
)

// exportSpan exports one span named "attempt" to a collector's base URL.
func exportSpan(t *testing.T, baseURL string) error {
	t.Helper()
	t.Setenv("OTEL_EXPORTER_OTLP_ENDPOINT", baseURL)
	endpoint, err := parseEndpoint()
	if err != nil {
		t.Fatal(err)
	}
	exporter, err := newExporter(t.Context(), endpoint)
	if err != nil {
		t.Fatal(err)
	}
	return exporter.ExportSpans(t.Context(), tracetest.SpanStubs{{Name: "attempt"}}.Snapshots())
}

func TestExportUsesTheEnvironmentAndRetries(t *testing.T) {
	var requests atomic.Int32
	collector := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		if requests.Add(1) == 1 {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		_, password, _ := req.BasicAuth()
		if req.RequestURI != "/v1/traces?key=1" || password != "hunter2" || req.Header.Get("X-Tenant") != "team a" {
			t.Errorf("got %s with %v", req.RequestURI, req.Header)
		}
		unpacked, err := gzip.NewReader(req.Body)
		if err != nil {
			t.Error(err)
			return
		}
		body, err := io.ReadAll(unpacked)
		traces := &collectorpb.ExportTraceServiceRequest{}
		if err != nil || proto.Unmarshal(body, traces) != nil || !strings.Contains(traces.String(), `"attempt"`) {
			t.Errorf("got %q, %v", body, err)
		}
	}))
	defer collector.Close()
	t.Setenv("OTEL_EXPORTER_OTLP_HEADERS", "x-tenant=team%20a,")
	t.Setenv("OTEL_EXPORTER_OTLP_COMPRESSION", "gzip")
	if err := exportSpan(t, "http://ada:hunter2@"+collector.Listener.Addr().String()+"?key=1"); err != nil || requests.Load() != 2 {
		t.Errorf("got %v after %d requests, want success after 2", err, requests.Load())
	}
}

func TestLostConnectionIsRetried(t *testing.T) {
	var requests atomic.Int32
	collector := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		if requests.Add(1) == 1 {
			panic(http.ErrAbortHandler)
		}
	}))
	defer collector.Close()
	if err := exportSpan(t, collector.URL); err != nil || requests.Load() != 2 {
		t.Errorf("got %v after %d requests, want success after 2", err, requests.Load())
	}
}

func TestCollectorResponses(t *testing.T) {
	partial, err := proto.Marshal(&collectorpb.ExportTraceServiceResponse{
		PartialSuccess: &collectorpb.ExportTracePartialSuccess{RejectedSpans: 1, ErrorMessage: "span too old"},
	})
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		status  int
		body    []byte
		wantErr string
	}{
		"202 is a success":               {status: http.StatusAccepted},
		"partial success is reported":    {status: http.StatusOK, body: partial, wantErr: "span too old"},
		"no retry before Retry-After":    {status: http.StatusTooManyRequests, wantErr: "retry"},
		"rejection shows no credentials": {status: http.StatusUnauthorized, wantErr: "401"},
	} {
		t.Run(name, func(t *testing.T) {
			var requests atomic.Int32
			collector := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				requests.Add(1)
				w.Header().Set("Content-Type", "application/x-protobuf")
				w.Header().Set("Retry-After", "3600")
				w.WriteHeader(tc.status)
				_, _ = w.Write(tc.body)
			}))
			defer collector.Close()
			err := exportSpan(t, "http://ada:hunter2@"+collector.Listener.Addr().String()+"/hunter2?key=hunter2")
			if (err == nil) != (tc.wantErr == "") || requests.Load() != 1 {
				t.Fatalf("got %v after %d requests", err, requests.Load())
			}
			if err != nil && (!strings.Contains(err.Error(), tc.wantErr) || strings.Contains(err.Error(), "hunter2")) {
				t.Errorf("got %v, want %q without credentials", err, tc.wantErr)
			}
		})
	}
}

func TestCertificateVariableWorksWithBothSchemes(t *testing.T) {
	accept := http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})
	secure, plain := httptest.NewTLSServer(accept), httptest.NewServer(accept)
	defer secure.Close()
	defer plain.Close()
	file := filepath.Join(t.TempDir(), "ca.crt")
	if err := os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: secure.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("OTEL_EXPORTER_OTLP_CERTIFICATE", file)
	for _, url := range []string{secure.URL, plain.URL} {
		if err := exportSpan(t, url); err != nil {
			t.Errorf("%s: %v", url, err)
		}
	}
}
