// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package tracing sends traces of notifications to an OpenTelemetry collector, if the environment of the
// process names one. Otherwise every function here returns at once and changes nothing.
//
// These are the spans of one trace:
//
//	schedule                    the pass that found the transition due; or, in its place, the request to the
//	                            HTTP trigger, which continues the trace of its caller
//	  transition                the status write with the intents; one span for each transition that it commits
//	    outbox                  the outbox of one provider is created
//	      attempt               from the claim until the outcome is recorded
//	        claim, call         the steps up to the call, and the call, whose traceparent the receiver gets
//
// A notification passes from process to process, some of which die. Two things hold its trace together:
//
//   - The IDs of all these spans are made from the notification's idempotency key, which every process knows.
//     An outbox that another process creates long after the transition belongs to the same trace, and whoever
//     takes over a claim tells of the attempt that its holder left without an outcome, under the IDs that the
//     receiver got. No status has a field for that.
//   - The trace of a trigger's caller cannot be made again. The outbox has it in an annotation, beside what is
//     frozen. If the process dies between the transition and the outbox, the outbox begins the trace that the
//     schedule would have had.
//
// A span is sent after it has ended. What a dying process had not sent is missing, except for its attempt.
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

// flushTimeout is how long the end of the process waits for the last spans to be sent.
const flushTimeout = 2 * time.Second

// tracer makes the spans of this process; nil while tracing is off. It is set before anything else runs.
var tracer trace.Tracer

// Process says who sends the traces.
type Process struct {
	// Version is the version of the program.
	Version string
	// Identity names the process, unique per start.
	Identity string
	// Log is told what keeps traces from being sent.
	Log logr.Logger
}

// Start turns tracing on if the environment asks for it, by the variables of OpenTelemetry. stop sends what is
// left. An error says what is wrong with the variables; tracing is off then.
func Start(ctx context.Context, p Process) (stop func(), err error) {
	if on, err := isEnabled(); !on || err != nil {
		return func() {}, err
	}
	endpoint, err := parseEndpoint()
	if err != nil {
		return func() {}, err
	}
	// Later ones replace earlier ones: OTEL_SERVICE_NAME and OTEL_RESOURCE_ATTRIBUTES have the last word.
	source, err := resource.New(ctx, resource.WithTelemetrySDK(), resource.WithAttributes(
		attribute.String("service.name", "workitem-operator"),
		attribute.String("service.version", p.Version),
		attribute.String("service.instance.id", p.Identity),
	), resource.WithFromEnv())
	if err != nil {
		return func() {}, fmt.Errorf("reading OTEL_RESOURCE_ATTRIBUTES: %w", err)
	}
	exporter, err := newExporter(ctx, endpoint)
	if err != nil {
		return func() {}, err
	}
	otel.SetErrorHandler(otel.ErrorHandlerFunc(func(err error) { p.Log.Info("Traces are not complete", "cause", err.Error()) }))
	// The SDK reads OTEL_TRACES_SAMPLER, OTEL_BSP_* and the limits by itself.
	provider := sdktrace.NewTracerProvider(sdktrace.WithBatcher(exporter), sdktrace.WithResource(source), sdktrace.WithIDGenerator(seededIDGenerator{}))
	tracer = provider.Tracer("github.com/workitem-operator/workitem-operator")
	p.Log.Info("Sending traces", "endpoint", endpoint.Scheme+"://"+endpoint.Host)
	return func() {
		flushCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), flushTimeout)
		defer cancel()
		if err := provider.Shutdown(flushCtx); err != nil {
			p.Log.Info("The last traces were not sent", "cause", err.Error())
		}
	}, nil
}

// isEnabled tells whether the environment asks for traces. OpenTelemetry would send them to this machine by
// default; here somebody has to say so.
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
		return false, fmt.Errorf("OTEL_EXPORTER_OTLP_PROTOCOL is %q: only http/protobuf is supported, usually at port 4318", protocol)
	}
	return true, nil
}

// exporterEnv is a variable of the exporter: the one for traces, or else the one for all signals.
func exporterEnv(name string) string {
	return cmp.Or(strings.TrimSpace(os.Getenv("OTEL_EXPORTER_OTLP_TRACES_"+name)), strings.TrimSpace(os.Getenv("OTEL_EXPORTER_OTLP_"+name)))
}
