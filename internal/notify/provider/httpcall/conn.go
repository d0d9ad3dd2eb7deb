// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"crypto/tls"
	"fmt"
	"net"
	"net/http/httptrace"
	"sync"
	"time"
)

// readGracePeriod is how long a failed write waits for the reader to consume what the peer sent before closing. That
// data has already arrived, because it preceded the close.
const readGracePeriod = 250 * time.Millisecond

// countingConn counts writes below the TLS layer, so that a failed request can be proven unsent. A write counts from
// the moment it starts. It is discounted only if it fails with zero bytes written, which means that the peer had
// already closed the connection.
type countingConn struct {
	net.Conn

	mu     sync.Mutex
	writes uint64
	// sealed is true once further writes are rejected.
	sealed bool

	// readDone is closed when there is nothing more to read.
	readDone     chan struct{}
	markReadDone func()
}

func newCountingConn(dialed net.Conn) *countingConn {
	c := &countingConn{Conn: dialed, readDone: make(chan struct{})}
	c.markReadDone = sync.OnceFunc(func() { close(c.readDone) })
	return c
}

// Read implements net.Conn.
func (c *countingConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if err != nil {
		c.markReadDone()
	}
	return n, err
}

// Close implements net.Conn.
func (c *countingConn) Close() error {
	c.markReadDone()
	return c.Conn.Close()
}

// Write implements net.Conn. On failure, it lets the reader report its error first. A server that rejects a client
// certificate sends an alert and closes, and the transport would otherwise report only the broken pipe.
func (c *countingConn) Write(p []byte) (int, error) {
	c.mu.Lock()
	if c.sealed {
		c.mu.Unlock()
		return 0, fmt.Errorf("writing to an abandoned connection: %w", net.ErrClosed)
	}
	c.writes++
	c.mu.Unlock()
	n, err := c.Conn.Write(p)
	if err != nil {
		c.recordFailedWrite(n)
		timer := time.NewTimer(readGracePeriod)
		defer timer.Stop()
		select {
		case <-c.readDone:
		case <-timer.C:
		}
	}
	return n, err
}

// recordFailedWrite seals the connection after a write failed with n bytes written.
func (c *countingConn) recordFailedWrite(n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sealed = true
	if n == 0 {
		c.writes--
	}
}

func (c *countingConn) writeCount() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.writes
}

// sealIfAt seals the connection if the write count is still n, and reports whether it did. Sealing ensures that a
// request cannot be written after it was reported as unsent.
func (c *countingConn) sealIfAt(n uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.writes != n {
		return false
	}
	c.sealed = true
	return true
}

// isSealedAt reports whether the connection is sealed with a write count of n.
func (c *countingConn) isSealedAt(n uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.sealed && c.writes == n
}

// requestTracker tracks the connection that one request uses. Its hooks may run on other goroutines, even after the
// request has returned.
type requestTracker struct {
	mu sync.Mutex
	// assigned is true once the request has a connection.
	assigned bool
	// conn is that connection, or nil if its writes are not counted. writesBefore is its write count at assignment.
	conn         *countingConn
	writesBefore uint64
	// shared is true if other requests may write to the connection concurrently, as in HTTP/2.
	shared bool
	// handshakeErr is the error of the TLS handshake, if any.
	handshakeErr error
}

func (w *requestTracker) trace() *httptrace.ClientTrace {
	return &httptrace.ClientTrace{
		GotConn: func(info httptrace.GotConnInfo) { w.gotConn(info.Conn) },
		TLSHandshakeDone: func(_ tls.ConnectionState, err error) {
			w.mu.Lock()
			defer w.mu.Unlock()
			w.handshakeErr = err
		},
	}
}

// gotConn is called before the transport writes any part of the request.
func (w *requestTracker) gotConn(got net.Conn) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.assigned = true
	w.conn = nil
	w.shared = false
	if tlsConn, ok := got.(*tls.Conn); ok {
		w.shared = tlsConn.ConnectionState().NegotiatedProtocol == "h2"
		got = tlsConn.NetConn()
	}
	if counting, ok := got.(*countingConn); ok {
		w.conn = counting
		w.writesBefore = counting.writeCount()
	}
}

// isHTTP2 reports whether the request used an HTTP/2 connection.
func (w *requestTracker) isHTTP2() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.shared
}

// mayHaveWritten reports whether any part of the request may have been written, and returns true if that is unknown.
// Call it only after the request has failed, because it may seal the connection.
func (w *requestTracker) mayHaveWritten() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.assigned {
		return false // The request failed before it had a connection.
	}
	if w.conn == nil {
		return true // The writes of this connection are not counted.
	}
	if w.shared {
		// Do not seal a connection that other requests may still be using.
		return !w.conn.isSealedAt(w.writesBefore)
	}
	return !w.conn.sealIfAt(w.writesBefore)
}

func (w *requestTracker) hasHandshakeFailed() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.handshakeErr != nil
}
