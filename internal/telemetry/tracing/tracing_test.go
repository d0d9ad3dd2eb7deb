// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package tracing

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

func TestEnvironmentEnablesTracing(t *testing.T) {
	const url, protocol = "OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_PROTOCOL"
	for name, tc := range map[string]struct {
		env     map[string]string
		on      bool
		wantErr string
	}{
		"nothing":              {},
		"a sampler alone":      {env: map[string]string{"OTEL_TRACES_SAMPLER": "always_on"}},
		"an endpoint":          {env: map[string]string{url: "http://collector:4318"}, on: true},
		"traces endpoint":      {env: map[string]string{"OTEL_EXPORTER_OTLP_TRACES_ENDPOINT": "http://collector:4318/v1/traces"}, on: true},
		"the exporter":         {env: map[string]string{"OTEL_TRACES_EXPORTER": "otlp"}, on: true},
		"no exporter":          {env: map[string]string{url: "http://collector:4318", "OTEL_TRACES_EXPORTER": "none"}},
		"another exporter":     {env: map[string]string{url: "http://collector:4318", "OTEL_TRACES_EXPORTER": "zipkin"}, wantErr: "OTEL_TRACES_EXPORTER"},
		"SDK disabled":         {env: map[string]string{url: "http://collector:4318", "OTEL_SDK_DISABLED": "true"}},
		"gRPC":                 {env: map[string]string{url: "http://collector:4317", protocol: "grpc"}, wantErr: protocol},
		"gRPC, not for traces": {env: map[string]string{url: "http://collector:4318", protocol: "grpc", "OTEL_EXPORTER_OTLP_TRACES_PROTOCOL": "http/protobuf"}, on: true},
	} {
		t.Run(name, func(t *testing.T) {
			for key, value := range tc.env {
				t.Setenv(key, value)
			}
			on, err := isEnabled()
			if on != tc.on || (err != nil) != (tc.wantErr != "") || (err != nil && !strings.Contains(err.Error(), tc.wantErr)) {
				t.Errorf("isEnabled() = %t, %v", on, err)
			}
		})
	}
}

func TestParseEndpoint(t *testing.T) {
	const all, traces = "OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"
	for name, tc := range map[string]struct {
		env  map[string]string
		want string
	}{
		"none":            {want: "http://localhost:4318/v1/traces"},
		"for all signals": {env: map[string]string{all: "https://collector/otlp/"}, want: "https://collector/otlp/v1/traces"},
		"for traces":      {env: map[string]string{all: "https://collector", traces: "http://traces:4318/in"}, want: "http://traces:4318/in"},
		"invalid URL":     {env: map[string]string{all: "collector:4318"}},
	} {
		t.Run(name, func(t *testing.T) {
			for key, value := range tc.env {
				t.Setenv(key, value)
			}
			got, err := parseEndpoint()
			if (err != nil) != (tc.want == "") || (err == nil && got.String() != tc.want) {
				t.Errorf("got %v, %v", got, err)
			}
		})
	}
}

func TestDisabledTracingDoesNotAllocate(t *testing.T) {
	ob := &v1alpha1.NotificationOutbox{Spec: v1alpha1.NotificationOutboxSpec{IdempotencyKey: "work-item:1:status:Overdue:1:ops"}}
	item, fired := &v1alpha1.WorkItem{}, []v1alpha1.Intent{{IdempotencyKey: ob.Spec.IdempotencyKey}}
	ctx, now := t.Context(), time.Unix(1796115600, 0)
	allocations := testing.AllocsPerRun(100, func() {
		RecordCommit(ctx, item, fired, now, now)
		StartOutbox(ctx, ob, true)()
		RecordAbandonedAttempt(ob, ob)
		callCtx, attempt := StartAttempt(ctx, ob, 1, now, now)
		attempt.EndRequest(outcome.Result{})
		attempt.End()
		if callCtx != ctx {
			t.Error("StartAttempt returned a different context")
		}
	})
	if allocations != 0 || ob.Annotations != nil {
		t.Errorf("got %v allocations and annotations %v", allocations, ob.Annotations)
	}
}
