// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package promclient

import (
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/common/model"

	"github.com/workitem-operator/workitem-operator/test/util/promtest"
)

func respondWith(status int, body string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
	})
}

func serveSeries(n int) http.Handler {
	sample := &model.Sample{Metric: model.Metric{"instance": "shop"}, Value: 2e9}
	return promtest.Handler(func() model.Vector { return slices.Repeat(model.Vector{sample}, n) })
}

func TestQueryReturnsTheWholeResultOrNamesTheCause(t *testing.T) {
	t.Parallel()
	const success = `{"status":"success","data":{"resultType":%q,"result":[]}%s}`
	for name, tc := range map[string]struct {
		server     http.Handler
		wantError  string
		isUnusable bool
	}{
		"the limit":         {serveSeries(maxSeries), "", false},
		"a hint":            {respondWith(200, fmt.Sprintf(success, "vector", `,"infos":["metric might not be a counter"]`)), "", false},
		"too many series":   {serveSeries(maxSeries + 1), "more than 10000 series", true},
		"too many bytes":    {respondWith(200, strings.Repeat(" ", maxResponseBytes+1)), "more than 32 MiB", true},
		"a range":           {respondWith(200, fmt.Sprintf(success, "matrix", "")), "instant vector", true},
		"a syntax error":    {respondWith(400, `{"status":"error","errorType":"bad_data","error":"parse error"}`), "is invalid: parse error", true},
		"a partial result":  {respondWith(200, fmt.Sprintf(success, "vector", `,"warnings":["store is down"]`)), "partial: store is down", false},
		"an outage":         {respondWith(503, "try later"), "503", false},
		"a sign-in page":    {respondWith(200, "<html>"), "bad_response", false},
		"missing the token": {respondWith(401, "Unauthorized"), "401", false},
	} {
		server := httptest.NewServer(tc.server)
		samples, err := Client{URL: server.URL}.Query(t.Context(), "expiry")
		server.Close()
		if tc.wantError == "" {
			if err != nil {
				t.Errorf("%s: got %v, want no error", name, err)
			}
			continue
		}
		if err == nil || !strings.Contains(err.Error(), tc.wantError) || errors.Is(err, ErrUnusableQuery) != tc.isUnusable || samples != nil {
			t.Errorf("%s: got %d samples and %v, want only an error with %q", name, len(samples), err, tc.wantError)
		}
	}
}

func TestQueryUsesTheCurrentConfigFileAndPrintsNoSecret(t *testing.T) {
	t.Parallel()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer hunter2" || r.Header.Get("X-Scope-OrgID") != "platform" || r.URL.Path != "/eu/api/v1/query" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		serveSeries(1).ServeHTTP(w, r)
	}))
	defer server.Close()
	dir := t.TempDir()
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("token", "hunter2\n")
	write("ca.crt", string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})))
	prometheus := Client{URL: server.URL + "/eu/", ConfigFile: filepath.Join(dir, "config.yaml")}
	const rest = "\ntls_config: {ca_file: ca.crt}\nhttp_headers: {X-Scope-OrgID: {values: [platform]}}\n"
	for text, wantError := range map[string]string{
		"authorization: {credentials_file: token}" + rest: "",
		"authorization: {credentials: hunter3}" + rest:    "401",
		"authorization: {credentials: hunter2}":           "unknown authority",
		"authorization: hunter2":                          "line 1",
		"authorization: \"hunter\\nhunter\"":              "line 1",
		"authorization: {credentials: *hunter2}":          "--prometheus-config-file",
		"authorization: {credentials:hunter2}":            "line 1",
		"authorisation: {credentials: hunter2}":           "line 1",
	} {
		write("config.yaml", text)
		samples, err := prometheus.Query(t.Context(), "expiry")
		if wantError == "" {
			if err != nil || len(samples) != 1 || samples[0].Labels["instance"] != "shop" || samples[0].Value != 2e9 {
				t.Errorf("%s: got %v and %v, want the sample", text, samples, err)
			}
			continue
		}
		got := fmt.Sprint(err)
		if !strings.Contains(got, wantError) || strings.Contains(got, "hunter") || strings.Contains(got, server.URL) {
			t.Errorf("%s: got %q, want %q without a secret or the URL", text, got, wantError)
		}
	}
}
