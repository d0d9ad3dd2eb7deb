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

// ids makes IDs from the seed in the context: the same ones in every process. Without a seed they are random.
type ids struct{}

// NewIDs implements sdktrace.IDGenerator.
func (ids) NewIDs(ctx context.Context) (of trace.TraceID, id trace.SpanID) {
	var sum [sha256.Size]byte
	if seed, _ := ctx.Value(seedKey{}).(string); seed != "" {
		sum = sha256.Sum256([]byte(seed))
	} else {
		_, _ = rand.Read(sum[:]) // It never fails.
	}
	copy(of[:], sum[:])
	copy(id[:], sum[len(of):])
	return of, id
}

// NewSpanID implements sdktrace.IDGenerator.
func (g ids) NewSpanID(ctx context.Context, _ trace.TraceID) trace.SpanID {
	_, id := g.NewIDs(ctx)
	return id
}
