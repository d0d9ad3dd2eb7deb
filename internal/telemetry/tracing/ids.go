// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package tracing

import (
	"context"
	"crypto/rand"
	"crypto/sha256"

	"go.opentelemetry.io/otel/trace"
)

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
