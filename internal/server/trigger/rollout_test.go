// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"context"
	"net"
	"net/http"
	"sync"
	"testing"
	"time"
)

// stoppingProcessor stops the server during a request, and returns once the listener is closed.
type stoppingProcessor struct{ stop func() }

// ProcessDue implements Processor.
func (p stoppingProcessor) ProcessDue(ctx context.Context, _ string, _ time.Duration) (Result, error) {
	stopping := make(chan struct{})
	ctx.Value(http.ServerContextKey).(*http.Server).RegisterOnShutdown(sync.OnceFunc(func() { close(stopping) }))
	p.stop()
	<-stopping
	return Result{}, ctx.Err()
}

func TestInFlightRequestCompletesDuringShutdown(t *testing.T) {
	t.Parallel()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	server := &Server{Processor: stoppingProcessor{stop}, Reviewer: fakeReviewer{namespaces: []string{""}}}
	if status, body := postTrigger(t, startServerWithContext(ctx, t, server, new(net.ListenConfig).Listen), "good"); status != http.StatusOK {
		t.Errorf("got status %d: %s", status, body)
	}
}

func TestServerIsReadyOnlyWhenListening(t *testing.T) {
	t.Parallel()
	server := &Server{}
	if server.CheckReady(nil) == nil {
		t.Error("the server is ready before it has started")
	}
	startServer(t, server)
	if err := server.CheckReady(nil); err != nil {
		t.Error(err)
	}
}
