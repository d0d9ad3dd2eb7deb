// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package tracing

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"net/http"
	"strconv"
	"strings"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// traceParentHeader is the W3C Trace Context propagation header.
const traceParentHeader = "traceparent"

// startSpan starts a span. Its ID is derived from seed, as is the trace ID if ctx has no trace. An empty seed gives
// random IDs, and a zero time means now.
func startSpan(
	ctx context.Context, seed, name string, at time.Time, options ...trace.SpanStartOption,
) (context.Context, trace.Span) {
	if !at.IsZero() {
		options = append(options, trace.WithTimestamp(at))
	}
	return tracer.Start(context.WithValue(ctx, seedKey{}, seed), name, options...)
}

// StartRequest starts the server span of an authorized HTTP trigger request. It continues the caller's trace and is the
// parent of the transitions that the request commits. Call done with the response status.
func StartRequest(ctx context.Context, req *http.Request, route string) (_ context.Context, done func(status int)) {
	if tracer == nil {
		return ctx, func(int) {}
	}
	ctx = propagation.TraceContext{}.Extract(ctx, propagation.HeaderCarrier(req.Header))
	ctx, span := startSpan(ctx, "", req.Method+" "+route, time.Time{},
		trace.WithSpanKind(trace.SpanKindServer),
		trace.WithAttributes(attribute.String("http.request.method", req.Method), attribute.String("http.route", route)))
	return ctx, func(status int) {
		span.SetAttributes(attribute.Int("http.response.status_code", status))
		if status >= http.StatusInternalServerError {
			span.SetStatus(codes.Error, "")
		}
		span.End()
	}
}

// RecordCommit records the spans of a status write that added intents to an item. before is the item as it was before the
// write.
func RecordCommit(
	ctx context.Context, before *v1alpha1.WorkItem, added []v1alpha1.Intent, reconcileStart, writeStart time.Time,
) {
	if tracer == nil {
		return
	}
	traced := map[string]bool{}
	for i := range before.Status.Notifications { // A provider may be added to a transition later.
		traced[transitionKey(before.Status.Notifications[i].IdempotencyKey)] = true
	}
	for i := range added {
		transitionID := transitionKey(added[i].IdempotencyKey)
		if traced[transitionID] {
			continue
		}
		traced[transitionID] = true
		_, schedule, transition := startCommitSpans(ctx, added[i].IdempotencyKey, reconcileStart, writeStart)
		transition.SetAttributes(itemAttributes(before.Namespace, before.Name, added[i].Transition)...)
		transition.End()
		schedule.End()
	}
}

// transitionKey strips the provider from an idempotency key. All notifications of a transition share the result.
func transitionKey(key string) string {
	transition, _, found := strings.CutLast(key, ":")
	if !found {
		return ""
	}
	return transition
}

// startCommitSpans starts the spans of the write that committed a notification. Every process derives the same spans to
// use as parents, but only the process that made the write ends, and thereby exports, them.
func startCommitSpans(
	ctx context.Context, key string, reconcileStart, writeStart time.Time,
) (_ context.Context, schedule, transition trace.Span) {
	transitionID := transitionKey(key)
	schedule = trace.SpanFromContext(context.Background()) // No-op if a trigger request is the parent.
	if !trace.SpanContextFromContext(ctx).IsValid() {
		ctx, schedule = startSpan(ctx, transitionID, "schedule", reconcileStart)
	}
	ctx, transition = startSpan(ctx, transitionID+":transition", "transition", writeStart)
	return ctx, schedule, transition
}

// StartOutbox starts the span for creating an outbox and stores its trace context in an annotation. Call created once the
// API server has accepted the outbox. If committedHere is true, the current reconcile committed the intent, and the
// span joins the trace in ctx, if any.
func StartOutbox(ctx context.Context, ob *v1alpha1.NotificationOutbox, committedHere bool) (created func()) {
	if tracer == nil {
		return func() {}
	}
	if !committedHere {
		ctx = trace.ContextWithSpanContext(ctx, trace.SpanContext{})
	}
	ctx, _, _ = startCommitSpans(ctx, ob.Spec.IdempotencyKey, time.Time{}, time.Time{})
	ctx, span := startSpan(ctx, ob.Spec.IdempotencyKey, "outbox", time.Time{}, trace.WithAttributes(outboxAttributes(ob)...))
	carrier := propagation.MapCarrier{}
	propagation.TraceContext{}.Inject(ctx, carrier)
	metav1.SetMetaDataAnnotation(&ob.ObjectMeta, v1alpha1.AnnotationTraceParent, carrier[traceParentHeader])
	return func() { span.End() }
}

// Attempt holds the spans of a delivery attempt. The zero value is a no-op.
type Attempt struct{ attempt, call trace.Span }

// StartAttempt starts the spans of a delivery attempt whose claim phase lasted from began to claimed. The returned context
// propagates the trace to the receiver.
func StartAttempt(
	ctx context.Context, ob *v1alpha1.NotificationOutbox, number int32, began, claimed time.Time,
) (context.Context, Attempt) {
	if tracer == nil {
		return ctx, Attempt{}
	}
	attemptCtx, callCtx, a := startAttemptSpans(ctx, ob, number, began, time.Time{})
	_, claim := startSpan(attemptCtx, attemptSeed(ob, number)+":claim", "claim", began)
	claim.End(trace.WithTimestamp(claimed))
	return callCtx, a
}

func startAttemptSpans(
	ctx context.Context, ob *v1alpha1.NotificationOutbox, number int32, began, called time.Time,
) (attemptCtx, callCtx context.Context, a Attempt) {
	carrier := propagation.MapCarrier{traceParentHeader: ob.Annotations[v1alpha1.AnnotationTraceParent]}
	ctx = propagation.TraceContext{}.Extract(ctx, carrier)
	if !trace.SpanContextFromContext(ctx).IsValid() { // The outbox was created while tracing was disabled.
		ctx, _, _ = startCommitSpans(ctx, ob.Spec.IdempotencyKey, time.Time{}, time.Time{})
	}
	attributes := append(outboxAttributes(ob), attribute.Int("workitem.attempt", int(number)))
	attemptCtx, a.attempt = startSpan(ctx, attemptSeed(ob, number), "attempt", began, trace.WithAttributes(attributes...))
	callCtx, a.call = startSpan(attemptCtx, attemptSeed(ob, number)+":call", "call", called,
		trace.WithSpanKind(trace.SpanKindClient), trace.WithAttributes(attribute.String("workitem.provider", ob.Spec.ProviderName)))
	return attemptCtx, callCtx, a
}

func attemptSeed(ob *v1alpha1.NotificationOutbox, number int32) string {
	return ob.Spec.IdempotencyKey + ":" + strconv.Itoa(int(number))
}

// EndRequest records the result of the request and ends the "call" span.
func (a Attempt) EndRequest(res outcome.Result) {
	if a.call == nil {
		return
	}
	if res.HTTPStatus != 0 {
		a.call.SetAttributes(attribute.Int("http.response.status_code", res.HTTPStatus))
	}
	a.setOutcome(string(res.Class), res.Reason)
	a.call.End()
}

// End ends the "attempt" span, once the outcome is stored in the outbox.
func (a Attempt) End() {
	if a.attempt != nil {
		a.attempt.End()
	}
}

// RecordAbandonedAttempt exports the spans of an attempt that another process left without an outcome. That process may have died,
// and the receiver's own spans may refer to the "call" span as their parent. observed and updated are the outbox before
// and after the outcome was assigned.
func RecordAbandonedAttempt(observed, updated *v1alpha1.NotificationOutbox) {
	last := updated.Status.LastAttempt
	if tracer == nil || last == nil || last.Reason != v1alpha1.ReasonHolderLost {
		return
	}
	hadOutcome := observed.Status.LastAttempt != nil && observed.Status.LastAttempt.Outcome != ""
	if hadOutcome {
		return
	}
	at := apiutil.TimeOf(last.StartTime)
	_, _, a := startAttemptSpans(context.Background(), updated, last.Number, at, at)
	a.setOutcome(string(last.Outcome), last.Reason)
	a.call.End()
	a.attempt.End()
}

// setOutcome records the outcome on both spans.
func (a Attempt) setOutcome(class, reason string) {
	for _, span := range []trace.Span{a.attempt, a.call} {
		span.SetAttributes(attribute.String("workitem.outcome", class))
		if class != string(outcome.Accepted) {
			span.SetAttributes(attribute.String("error.type", reason))
			span.SetStatus(codes.Error, reason)
		}
	}
}

func outboxAttributes(ob *v1alpha1.NotificationOutbox) []attribute.KeyValue {
	attributes := itemAttributes(ob.Namespace, ob.Spec.WorkItemRef.Name, ob.Spec.Transition)
	return append(attributes, attribute.String("workitem.provider", ob.Spec.ProviderName))
}

func itemAttributes(namespace, item string, transition v1alpha1.Transition) []attribute.KeyValue {
	return []attribute.KeyValue{
		attribute.String("k8s.namespace.name", namespace),
		attribute.String("workitem.name", item),
		attribute.String("workitem.transition", string(transition)),
	}
}

// seedKey is the context key for the seed of the next span's IDs.
type seedKey struct{}

// seededIDGenerator derives IDs from the seed in the context, so that every process computes the same ones. Without a
// seed the IDs are random.
type seededIDGenerator struct{}

// NewIDs implements sdktrace.IDGenerator.
func (seededIDGenerator) NewIDs(ctx context.Context) (traceID trace.TraceID, spanID trace.SpanID) {
	var sum [sha256.Size]byte
	if seed, _ := ctx.Value(seedKey{}).(string); seed != "" {
		sum = sha256.Sum256([]byte(seed))
	} else {
		_, _ = rand.Read(sum[:]) // It never fails.
	}
	copy(traceID[:], sum[:])
	copy(spanID[:], sum[len(traceID):])
	return traceID, spanID
}

// NewSpanID implements sdktrace.IDGenerator.
func (g seededIDGenerator) NewSpanID(ctx context.Context, _ trace.TraceID) trace.SpanID {
	_, id := g.NewIDs(ctx)
	return id
}
