// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Command receiver is the helper that the e2e suite runs in pods. Without arguments, it receives notifications on port 8080,
// deduplicates them by idempotency key, and serves its request log on port 8081. With the argument "ask", it posts to a URL as
// its pod's ServiceAccount.
package main

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/signal"
	"sync"
	"syscall"
	"time"

	"github.com/workitem-operator/workitem-operator/test/e2e/ledger"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	run := receive
	if len(os.Args) > 1 && os.Args[1] == "ask" {
		run = postRequest
	}
	if err := run(ctx); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1) //nolint:forbidigo // This is main.
	}
}

// receiver has an endpoint for each path that the admin port has opened.
type receiver struct {
	provider *deliverytest.Server

	mu        sync.Mutex
	endpoints map[string]*endpoint
}

// receive serves both ports until ctx is cancelled.
func receive(ctx context.Context) error {
	provider, err := deliverytest.NewServer(deliverytest.ServerOptions{}) //nolint:contextcheck // Close ends it.
	if err != nil {
		return err
	}
	defer provider.Close()
	r := &receiver{provider: provider, endpoints: map[string]*endpoint{}}
	ended := make(chan error, 2)
	for addr, handler := range map[string]http.Handler{":8080": http.HandlerFunc(r.handleNotification), ":8081": r.admin()} {
		server := &http.Server{Addr: addr, Handler: handler, ReadHeaderTimeout: time.Minute}
		go func() { ended <- server.ListenAndServe() }()
		defer func() { _ = server.Close() }()
	}
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
		return nil
	}
}

// handleNotification records the request's source address and passes the request to the mock provider.
func (r *receiver) handleNotification(w http.ResponseWriter, req *http.Request) {
	host, _, err := net.SplitHostPort(req.RemoteAddr)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	req.Header.Set(ledger.CallerHeader, host)
	r.provider.ServeHTTP(w, req)
}
