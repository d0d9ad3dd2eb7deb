// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package tracing

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/go-logr/logr/funcr"
)

func TestCredentialsInTheEndpointAreRefused(t *testing.T) {
	for _, name := range []string{"OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"} {
		for _, value := range []string{"http://ada:hunter2@collector", "https://hunter2@collector", "http://collector/?key=hunter2"} {
			t.Run(name+"="+value, func(t *testing.T) {
				t.Setenv(name, value)
				_, err := Start(t.Context(), Process{})
				if err == nil || !strings.HasPrefix(err.Error(), name) || !strings.HasSuffix(err.Error(), "OTEL_EXPORTER_OTLP_HEADERS") {
					t.Fatalf("got %v, want an error that names the variable and the headers", err)
				}
				if strings.Contains(err.Error(), "hunter2") {
					t.Errorf("got %v, want no credential", err)
				}
			})
		}
	}
}

func TestLogNamesFaultsButNoCredentials(t *testing.T) {
	requests := make(chan string, 1)
	collector := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		requests <- req.URL.Path + " " + req.Header.Get("X-Tenant")
		w.WriteHeader(http.StatusUnauthorized)
	}))
	defer collector.Close()
	t.Setenv("OTEL_EXPORTER_OTLP_ENDPOINT", collector.URL+"/hunter2")
	t.Setenv("OTEL_EXPORTER_OTLP_HEADERS", "x-tenant=team%20a,hunter2")
	t.Setenv("OTEL_BSP_MAX_EXPORT_BATCH_SIZE", "1")
	lines := make(chan string, 100)
	stop, err := Start(t.Context(), Process{Log: funcr.New(func(_, line string) { lines <- line }, funcr.Options{Verbosity: 10})})
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	defer func() { tracer = nil }()

	_, span := tracer.Start(t.Context(), "attempt")
	span.End()
	if got, want := <-requests, "/hunter2/v1/traces team a"; got != want {
		t.Errorf("the collector got %q, want %q", got, want)
	}
	var log strings.Builder
	for !strings.Contains(log.String(), "Failed to export traces") {
		log.WriteString(<-lines + "\n")
	}
	got := log.String()
	if !strings.Contains(got, "401") || !strings.Contains(got, "OTEL_EXPORTER_OTLP_HEADERS") || strings.Contains(got, "hunter2") {
		t.Errorf("want the status and the invalid variable, without credentials, in:\n%s", got)
	}
}
