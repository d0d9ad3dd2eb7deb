// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"context"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"
)

// pipeListener accepts in-memory connections, whose deadlines follow the fake clock of synctest.
type pipeListener chan net.Conn

// Accept implements net.Listener.
func (l pipeListener) Accept() (net.Conn, error) {
	if conn, ok := <-l; ok {
		return conn, nil
	}
	return nil, net.ErrClosed
}

// Close implements net.Listener.
func (l pipeListener) Close() error {
	close(l)
	return nil
}

// Addr implements net.Listener.
func (pipeListener) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)} }

func (l pipeListener) listen(context.Context, string, string) (net.Listener, error) { return l, nil }

func (l pipeListener) dial(context.Context, string, string) (net.Conn, error) {
	client, server := net.Pipe()
	l <- server
	return client, nil
}

// slowProcessor responds after a delay, unless the request is cancelled first.
type slowProcessor struct{ delay time.Duration }

// ProcessDue implements Processor.
func (s slowProcessor) ProcessDue(ctx context.Context, _ string, _ time.Duration) (Result, error) {
	select {
	case <-time.After(s.delay):
		return Result{ProcessedCount: 1}, nil
	case <-ctx.Done():
		return Result{}, context.Cause(ctx)
	}
}

// The clock is fake because a shorter timeout would also limit the TLS handshake, which is slow on a busy machine.
func TestProcessingMayExceedWriteTimeout(t *testing.T) {
	t.Parallel()
	only1, only2 := &http.Protocols{}, &http.Protocols{}
	only1.SetHTTP1(true)
	only2.SetHTTP2(true)
	for name, protocols := range map[string]*http.Protocols{"HTTP/1.1": only1, "only HTTP/2": only2} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				listener := make(pipeListener)
				server := &Server{Processor: slowProcessor{delay: 4 * ioTimeout}, Reviewer: fakeReviewer{namespaces: []string{""}}}
				address := startServerWithContext(t.Context(), t, server, listener.listen)
				transport := &http.Transport{DialContext: listener.dial, Protocols: protocols}
				if status, body := postTriggerWithTransport(t, transport, address, "good"); status != http.StatusOK {
					t.Errorf("got status %d: %s", status, body)
				}
			})
		})
	}
}
