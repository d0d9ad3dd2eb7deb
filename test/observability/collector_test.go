// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"sync"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// span is a span in OTLP JSON encoding.
type span struct {
	TraceID      string `json:"traceId"`
	SpanID       string `json:"spanId"`
	ParentSpanID string `json:"parentSpanId"`
	Name         string `json:"name"`
	Attributes   []struct {
		Key   string `json:"key"`
		Value struct {
			StringValue string `json:"stringValue"`
			IntValue    string `json:"intValue"`
		} `json:"value"`
	} `json:"attributes"`
}

// attribute returns the value of an attribute, or "" if the span does not have it.
func (s span) attribute(key string) string {
	for _, a := range s.Attributes {
		if a.Key == key {
			return a.Value.StringValue + a.Value.IntValue
		}
	}
	return ""
}

// traceparent returns the header that a request sent within the span carries.
func (s span) traceparent() string { return "00-" + s.TraceID + "-" + s.SpanID + "-01" }

// collector is a real OpenTelemetry Collector together with the backend that it exports traces to.
type collector struct {
	env *framework.Env
	// variables are the environment variables that enable tracing in a manager.
	variables []string

	mu    sync.Mutex
	spans []span
}

// startCollector starts a collector that receives OTLP over HTTP.
func startCollector(env *framework.Env) *collector {
	env.T.Helper()
	c := &collector{env: env}
	backend := httptest.NewServer(c)
	env.T.Cleanup(backend.Close)
	address := env.FreeAddress()
	config := fmt.Sprintf(`{
  receivers: {otlp: {protocols: {http: {endpoint: %q}}}},
  exporters: {otlp_http: {endpoint: %q, encoding: json, compression: none}},
  service: {telemetry: {metrics: {level: none}}, pipelines: {traces: {receivers: [otlp], exporters: [otlp_http]}}}
}`, address, backend.URL)
	cmd := exec.Command(requireBinary(env.T, "collector"), "--config=yaml:"+config)
	cmd.Stdout, cmd.Stderr = env.T.Output(), env.T.Output()
	if err := cmd.Start(); err != nil {
		env.T.Fatal("starting the collector:", err)
	}
	env.T.Cleanup(func() {
		_ = cmd.Process.Kill() // It has no state to flush.
		_ = cmd.Wait()
	})
	env.Eventually("the collector listens", framework.Soon, func() error {
		req, err := http.NewRequestWithContext(env.T.Context(), http.MethodPost, "http://"+address+"/v1/traces", http.NoBody)
		if err != nil {
			return err
		}
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			return err
		}
		return resp.Body.Close()
	})
	c.variables = []string{"OTEL_EXPORTER_OTLP_ENDPOINT=http://" + address, "OTEL_BSP_SCHEDULE_DELAY=100"}
	return c
}

// ServeHTTP implements http.Handler and receives traces from the collector.
func (c *collector) ServeHTTP(_ http.ResponseWriter, req *http.Request) {
	var batch struct {
		ResourceSpans []struct {
			ScopeSpans []struct {
				Spans []span `json:"spans"`
			} `json:"scopeSpans"`
		} `json:"resourceSpans"`
	}
	if err := json.NewDecoder(req.Body).Decode(&batch); err != nil {
		c.env.Journal.Add("decoding the collector's request: %v", err)
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, resource := range batch.ResourceSpans {
		for _, scope := range resource.ScopeSpans {
			for i := range scope.Spans {
				c.spans = append(c.spans, scope.Spans[i])
				c.env.Journal.Add("span %s %s with parent %s: %v", scope.Spans[i].Name, scope.Spans[i].SpanID, scope.Spans[i].ParentSpanID, scope.Spans[i].Attributes)
			}
		}
	}
}

// await waits for the single span with the given name and attempt number, which is empty for spans without one.
func (c *collector) await(name, attempt string) span {
	c.env.T.Helper()
	var found []span
	c.env.Eventually("export of span "+name+" "+attempt, framework.Soon, func() error {
		c.mu.Lock()
		defer c.mu.Unlock()
		found = nil
		for _, s := range c.spans {
			if s.Name == name && s.attribute("workitem.attempt") == attempt {
				found = append(found, s)
			}
		}
		if len(found) == 0 {
			return fmt.Errorf("not found among %d spans", len(c.spans))
		}
		return nil
	})
	if len(found) > 1 {
		c.env.T.Errorf("got %d spans %s %s, want 1", len(found), name, attempt)
	}
	return found[0]
}

// awaitCallSpan waits for the "call" span that is a child of attempt.
func (c *collector) awaitCallSpan(attempt span) (call span) {
	c.env.T.Helper()
	c.env.Eventually("export of the attempt's call span", framework.Soon, func() error {
		c.mu.Lock()
		defer c.mu.Unlock()
		for _, s := range c.spans {
			if s.Name == "call" && s.TraceID == attempt.TraceID && s.ParentSpanID == attempt.SpanID {
				call = s
				return nil
			}
		}
		return fmt.Errorf("span %s has no call span", attempt.SpanID)
	})
	return call
}
