// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"context"
	"net/http"
	"sync"
	"testing"
	"time"
)

// stoppingPasser stops the server during a request, and returns once the listener is closed.
type stoppingPasser struct{ stop func() }

// Pass implements Passer.
func (p stoppingPasser) Pass(ctx context.Context, _ string, _ time.Duration) (Result, error) {
	stopping := make(chan struct{})
	ctx.Value(http.ServerContextKey).(*http.Server).RegisterOnShutdown(sync.OnceFunc(func() { close(stopping) }))
	p.stop()
	<-stopping
	return Result{}, ctx.Err()
}

func TestARunningRequestCompletesDuringShutdown(t *testing.T) {
	t.Parallel()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	server := &Server{Options: Options{Passer: stoppingPasser{stop}, Reviewer: person{namespaces: []string{""}}}}
	if status, body := ask(t, serveUntil(ctx, t, server, wireTimeout), "good"); status != http.StatusOK {
		t.Errorf("got the status %d: %s", status, body)
	}
}

func TestTheServerIsReadyOnlyOnceItListens(t *testing.T) {
	t.Parallel()
	server := &Server{}
	if server.CheckReady(nil) == nil {
		t.Error("it is ready before it has started")
	}
	serveWith(t, server)
	if err := server.CheckReady(nil); err != nil {
		t.Error(err)
	}
}
