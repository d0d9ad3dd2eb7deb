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

// readGracePeriod is how long a write that failed waits for what the other end said before
// it closed. It has come by then, as the closing has.
const readGracePeriod = 250 * time.Millisecond

// countingConn counts the writes to a connection, below TLS. It is how a call can prove
// that nothing of its request was written. A write counts from its beginning,
// until it has failed without a single byte: the other end had closed before.
type countingConn struct {
	net.Conn

	mu     sync.Mutex
	writes uint64
	// sealed is whether nothing can be written any more.
	sealed bool

	// readDone is closed once there is nothing more to read.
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

// Write implements net.Conn. If it fails, whoever reads hears of it first: a server that
// refuses a client's certificate says so and closes, and the transport would report the
// broken pipe alone.
func (c *countingConn) Write(p []byte) (int, error) {
	c.mu.Lock()
	if c.sealed {
		c.mu.Unlock()
		return 0, fmt.Errorf("writing to a connection that was given up: %w", net.ErrClosed)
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

// recordFailedWrite is told of a write that ended early, after n bytes.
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

// sealIfAt tells whether there was no write since count was n. If so, there
// will be none: what has not been written by now must not be written after the
// call has said so.
func (c *countingConn) sealIfAt(n uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.writes != n {
		return false
	}
	c.sealed = true
	return true
}

// isSealedAt tells whether there was no write since count was n, and can be none.
func (c *countingConn) isSealedAt(n uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.sealed && c.writes == n
}

// requestTracker follows one call through its connection. Its hooks may run on other
// goroutines, and even after the call.
type requestTracker struct {
	mu sync.Mutex
	// assigned is whether the call got a connection to write to.
	assigned bool
	// conn is that connection, if its writes are counted, and before is their count
	// at that moment.
	conn         *countingConn
	writesBefore uint64
	// shared is whether other calls may write to it meanwhile, as in HTTP/2.
	shared bool
	// handshakeErr is why a TLS handshake failed.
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

// gotConn is called before the transport writes anything of the request.
func (w *requestTracker) gotConn(got net.Conn) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.assigned, w.conn, w.shared = true, nil, false
	if tlsConn, ok := got.(*tls.Conn); ok {
		w.shared = tlsConn.ConnectionState().NegotiatedProtocol == "h2"
		got = tlsConn.NetConn()
	}
	if counting, ok := got.(*countingConn); ok {
		w.conn, w.writesBefore = counting, counting.writeCount()
	}
}

// isHTTP2 tells whether the call was made on a connection of HTTP/2.
func (w *requestTracker) isHTTP2() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.shared
}

// mayHaveWritten tells whether anything of the request may have been written. It is true
// in doubt. Ask it once the call has failed.
func (w *requestTracker) mayHaveWritten() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case !w.assigned:
		return false
	case w.conn == nil:
		return true
	case w.shared:
		// Other calls may go on: it is not sealed for this one.
		return !w.conn.isSealedAt(w.writesBefore)
	}
	return !w.conn.sealIfAt(w.writesBefore)
}

func (w *requestTracker) hasHandshakeFailed() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.handshakeErr != nil
}
