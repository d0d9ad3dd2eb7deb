// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package tracing

import (
	"context"
	"net/http"
	"strconv"
	"strings"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// traceParentHeader is the W3C's name of what carries a trace on.
const traceParentHeader = "traceparent"

// startSpan begins a span. Its ID is made from seed, and so is that of its trace if ctx has none. An empty seed
// stands for random ones. A zero time is now.
func startSpan(ctx context.Context, seed, name string, at time.Time, options ...trace.SpanStartOption) (context.Context, trace.Span) {
	if !at.IsZero() {
		options = append(options, trace.WithTimestamp(at))
	}
	return tracer.Start(context.WithValue(ctx, seedKey{}, seed), name, options...)
}

// Request is a request to the HTTP trigger whose caller may make a pass. It continues the caller's trace, and
// what the pass commits belongs to it. Call done with the status of the answer.
func Request(ctx context.Context, req *http.Request, route string) (_ context.Context, done func(status int)) {
	if tracer == nil {
		return ctx, func(int) {}
	}
	ctx = propagation.TraceContext{}.Extract(ctx, propagation.HeaderCarrier(req.Header))
	ctx, span := startSpan(ctx, "", req.Method+" "+route, time.Time{}, trace.WithSpanKind(trace.SpanKindServer), trace.WithAttributes(
		attribute.String("http.request.method", req.Method), attribute.String("http.route", route),
	))
	return ctx, func(status int) {
		span.SetAttributes(attribute.Int("http.response.status_code", status))
		if status >= http.StatusInternalServerError {
			span.SetStatus(codes.Error, "")
		}
		span.End()
	}
}

// Committed tells of a status write that has added the intents fired to the item before. The pass began at the
// time began, and the request at the time asked.
func Committed(ctx context.Context, before *v1alpha1.WorkItem, added []v1alpha1.Intent, reconcileStart, writeStart time.Time) {
	if tracer == nil {
		return
	}
	traced := map[string]bool{}
	for i := range before.Status.Notifications { // A provider may be added to a transition later.
		traced[transitionKey(before.Status.Notifications[i].IdempotencyKey)] = true
	}
	for i := range added {
		if transitionID := transitionKey(added[i].IdempotencyKey); !traced[transitionID] {
			traced[transitionID] = true
			_, schedule, transition := startCommitSpans(ctx, added[i].IdempotencyKey, reconcileStart, writeStart)
			transition.SetAttributes(itemAttributes(before.Namespace, before.Name, added[i].Transition)...)
			transition.End()
			schedule.End()
		}
	}
}

// transitionKey is an idempotency key without the provider: all notifications of a transition have it in common.
func transitionKey(key string) string { return key[:max(strings.LastIndexByte(key, ':'), 0)] }

// startCommitSpans begins the spans of the write that committed a notification. Every process makes the same ones, as
// parents of others. Only the process that made the write ends them, which sends them.
func startCommitSpans(ctx context.Context, key string, reconcileStart, writeStart time.Time) (_ context.Context, schedule, transition trace.Span) {
	transitionID := transitionKey(key)
	schedule = trace.SpanFromContext(context.Background()) // It does nothing: the trigger's request is in its place.
	if !trace.SpanContextFromContext(ctx).IsValid() {
		ctx, schedule = startSpan(ctx, transitionID, "schedule", reconcileStart)
	}
	ctx, transition = startSpan(ctx, transitionID+":transition", "transition", writeStart)
	return ctx, schedule, transition
}

// Outbox begins the creation of an outbox, and notes the trace in it. Call created once the API server has it.
// here tells that this pass has committed the intent: then the outbox belongs to the trace in ctx, if there is one.
func Outbox(ctx context.Context, ob *v1alpha1.NotificationOutbox, committedHere bool) (created func()) {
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
	if ob.Annotations == nil {
		ob.Annotations = map[string]string{}
	}
	ob.Annotations[v1alpha1.AnnotationTraceParent] = carrier[traceParentHeader]
	return func() { span.End() }
}

// Attempt has the spans of an attempt to deliver a notification. The zero Attempt has none.
type Attempt struct{ attempt, call trace.Span }

// Begin begins the call of an attempt, which was prepared from the time began until the time claimed. The context
// of the call carries the trace to the receiver.
func Begin(ctx context.Context, ob *v1alpha1.NotificationOutbox, number int32, began, claimed time.Time) (context.Context, Attempt) {
	if tracer == nil {
		return ctx, Attempt{}
	}
	attemptCtx, callCtx, a := startAttemptSpans(ctx, ob, number, began, time.Time{})
	_, claim := startSpan(attemptCtx, attemptSeed(ob, number)+":claim", "claim", began)
	claim.End(trace.WithTimestamp(claimed))
	return callCtx, a
}

func startAttemptSpans(ctx context.Context, ob *v1alpha1.NotificationOutbox, number int32, began, called time.Time) (attemptCtx, callCtx context.Context, a Attempt) {
	ctx = propagation.TraceContext{}.Extract(ctx, propagation.MapCarrier{traceParentHeader: ob.Annotations[v1alpha1.AnnotationTraceParent]})
	if !trace.SpanContextFromContext(ctx).IsValid() { // It was created while tracing was off.
		ctx, _, _ = startCommitSpans(ctx, ob.Spec.IdempotencyKey, time.Time{}, time.Time{})
	}
	attemptCtx, a.attempt = startSpan(ctx, attemptSeed(ob, number), "attempt", began, trace.WithAttributes(append(outboxAttributes(ob), attribute.Int("workitem.attempt", int(number)))...))
	callCtx, a.call = startSpan(attemptCtx, attemptSeed(ob, number)+":call", "call", called,
		trace.WithSpanKind(trace.SpanKindClient), trace.WithAttributes(attribute.String("workitem.provider", ob.Spec.ProviderName)))
	return attemptCtx, callCtx, a
}

func attemptSeed(ob *v1alpha1.NotificationOutbox, number int32) string {
	return ob.Spec.IdempotencyKey + ":" + strconv.Itoa(int(number))
}

// Answered ends the call.
func (a Attempt) Answered(res outcome.Result) {
	if a.call == nil {
		return
	}
	if res.HTTPStatus != 0 {
		a.call.SetAttributes(attribute.Int("http.response.status_code", res.HTTPStatus))
	}
	a.setOutcome(string(res.Class), res.Reason)
	a.call.End()
}

// Recorded ends the attempt, whose outcome the outbox has now.
func (a Attempt) Recorded() {
	if a.attempt != nil {
		a.attempt.End()
	}
}

// Abandoned tells of an attempt that another process left without an outcome, in its place: that process may be
// dead, and the receiver may know the call as the parent of its own spans. found is the outbox, and judged what
// became of it.
func Abandoned(observed, updated *v1alpha1.NotificationOutbox) {
	last := updated.Status.LastAttempt
	if tracer == nil || last == nil || last.Reason != v1alpha1.ReasonHolderLost || observed.Status.LastAttempt != nil && observed.Status.LastAttempt.Outcome != "" {
		return
	}
	var at time.Time
	if last.StartTime != nil {
		at = last.StartTime.Time
	}
	_, _, a := startAttemptSpans(context.Background(), updated, last.Number, at, at)
	a.setOutcome(string(last.Outcome), last.Reason)
	a.call.End()
	a.attempt.End()
}

// setOutcome writes an outcome into both spans.
func (a Attempt) setOutcome(class, reason string) {
	for _, span := range []trace.Span{a.attempt, a.call} {
		span.SetAttributes(attribute.String("workitem.outcome", class))
		if class != string(outcome.Accepted) {
			span.SetAttributes(attribute.String("error.type", reason))
			span.SetStatus(codes.Error, reason)
		}
	}
}

// outboxAttributes are the attributes of an outbox.
func outboxAttributes(ob *v1alpha1.NotificationOutbox) []attribute.KeyValue {
	return append(itemAttributes(ob.Namespace, ob.Spec.WorkItemRef.Name, ob.Spec.Transition), attribute.String("workitem.provider", ob.Spec.ProviderName))
}

func itemAttributes(namespace, item string, transition v1alpha1.Transition) []attribute.KeyValue {
	return []attribute.KeyValue{
		attribute.String("k8s.namespace.name", namespace), attribute.String("workitem.name", item), attribute.String("workitem.transition", string(transition)),
	}
}
