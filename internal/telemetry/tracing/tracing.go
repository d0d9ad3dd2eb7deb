// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package tracing exports notification traces to an OpenTelemetry collector if the environment configures one.
// Otherwise all its functions are no-ops.
//
// A trace has these spans:
//
//	schedule                    the reconcile that found the transition due, or instead the HTTP trigger
//	                            request, which continues its caller's trace
//	  transition                the status write that adds the intents; one span per committed transition
//	    outbox                  creation of the outbox for one provider
//	      attempt               from the claim until the outcome is recorded
//	        claim, call         the steps before the request, and the request, which carries the traceparent
//
// A notification may be handled by several processes, any of which can crash. Two things keep its trace connected:
//
//   - Span IDs are derived from the notification's idempotency key, which every process knows. An outbox that
//     another process creates long after the transition joins the same trace. A process that takes over a claim
//     exports the previous holder's unfinished attempt under the IDs that the receiver saw. No status field is
//     needed for this.
//   - The trace ID of a trigger caller cannot be derived, so the outbox stores it in an annotation, outside the
//     frozen payload. If the process crashes between the transition and creating the outbox, the outbox uses the
//     trace that the schedule span would have started.
//
// Spans are exported after they end. Those that a crashed process had not exported are lost, except for its attempt.
package tracing

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/sdk/resource"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
)

// flushTimeout limits how long shutdown waits for the remaining spans to be exported.
const flushTimeout = 2 * time.Second

// tracer is nil while tracing is disabled. It is set at startup, before any controller runs.
var tracer trace.Tracer

// Process identifies the process that exports the traces.
type Process struct {
	// Version is the version of the program.
	Version string
	// Identity is unique to each start of the process.
	Identity string
	// Log receives export errors.
	Log logr.Logger
}

// Start enables tracing if the OTEL_* environment variables request it. stop flushes the remaining spans. If the
// variables are invalid, Start returns an error and tracing stays disabled.
func Start(ctx context.Context, p Process) (stop func(), err error) {
	if on, err := isEnabled(); !on || err != nil {
		return func() {}, err
	}
	endpoint, err := parseEndpoint()
	if err != nil {
		return func() {}, err
	}
	// Later options win, so OTEL_SERVICE_NAME and OTEL_RESOURCE_ATTRIBUTES override the defaults.
	source, err := resource.New(ctx, resource.WithTelemetrySDK(), resource.WithAttributes(
		attribute.String("service.name", "workitem-operator"),
		attribute.String("service.version", p.Version),
		attribute.String("service.instance.id", p.Identity),
	), resource.WithFromEnv())
	if err != nil {
		return func() {}, fmt.Errorf("reading OTEL_RESOURCE_ATTRIBUTES: %w", err)
	}
	otel.SetLogger(p.Log) // The exporter logs the variables that it ignores.
	exporter, err := newExporter(ctx, endpoint)
	if err != nil {
		return func() {}, fmt.Errorf("starting the trace exporter: %w", err)
	}
	origin := endpoint.Scheme + "://" + endpoint.Host
	// Some collectors take a token in the path.
	describe := func(err error) string { return strings.ReplaceAll(err.Error(), endpoint.String(), origin) }
	otel.SetErrorHandler(otel.ErrorHandlerFunc(func(err error) { p.Log.Info("Failed to export traces", "cause", describe(err)) }))
	// The SDK reads OTEL_TRACES_SAMPLER, OTEL_BSP_* and the limits by itself.
	provider := sdktrace.NewTracerProvider(
		sdktrace.WithBatcher(exporter),
		sdktrace.WithResource(source),
		sdktrace.WithIDGenerator(seededIDGenerator{}),
	)
	tracer = provider.Tracer("github.com/workitem-operator/workitem-operator")
	p.Log.Info("Sending traces", "endpoint", origin)
	return func() {
		flushCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), flushTimeout)
		defer cancel()
		if err := provider.Shutdown(flushCtx); err != nil {
			p.Log.Info("Failed to flush traces during shutdown", "cause", describe(err))
		}
	}, nil
}

// isEnabled reports whether the environment enables tracing. OpenTelemetry exports to localhost by default, but here
// tracing is opt-in.
func isEnabled() (bool, error) {
	if strings.EqualFold(os.Getenv("OTEL_SDK_DISABLED"), "true") {
		return false, nil
	}
	switch exporter := os.Getenv("OTEL_TRACES_EXPORTER"); exporter {
	case "otlp":
	case "none":
		return false, nil
	case "":
		if exporterEnv("ENDPOINT") == "" {
			return false, nil
		}
	default:
		return false, fmt.Errorf("OTEL_TRACES_EXPORTER is %q: only otlp and none are supported", exporter)
	}
	if protocol := exporterEnv("PROTOCOL"); protocol != "" && protocol != "http/protobuf" {
		return false, fmt.Errorf("OTEL_EXPORTER_OTLP_PROTOCOL is %q: only http/protobuf is supported, usually on port 4318", protocol)
	}
	return true, nil
}

// exporterEnv returns the trace-specific exporter variable, falling back to the one for all signals.
func exporterEnv(name string) string {
	forTraces := strings.TrimSpace(os.Getenv("OTEL_EXPORTER_OTLP_TRACES_" + name))
	forAll := strings.TrimSpace(os.Getenv("OTEL_EXPORTER_OTLP_" + name))
	return cmp.Or(forTraces, forAll)
}
