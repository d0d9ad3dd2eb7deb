// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package tracing

import (
	"context"
	"crypto/rand"
	"crypto/sha256"

	"go.opentelemetry.io/otel/trace"
)

// seedKey is the context key of what the IDs of the next span are made from.
type seedKey struct{}

// seededIDGenerator makes IDs from the seed in the context: the same ones in every process. Without a seed they are random.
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
