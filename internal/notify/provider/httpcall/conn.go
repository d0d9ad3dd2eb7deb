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

// lastWords is how long a write that failed waits for what the other end said before
// it closed. It has come by then, as the closing has.
const lastWords = 250 * time.Millisecond

// conn counts the writes to a connection, below TLS. It is how a call can prove
// that nothing of its request was written. A write counts from its beginning,
// until it has failed without a single byte: the other end had closed before.
type conn struct {
	net.Conn

	mu     sync.Mutex
	writes uint64
	// sealed is whether nothing can be written any more.
	sealed bool

	// read is closed once there is nothing more to read.
	read    chan struct{}
	endRead func()
}

func newConn(dialled net.Conn) *conn {
	c := &conn{Conn: dialled, read: make(chan struct{})}
	c.endRead = sync.OnceFunc(func() { close(c.read) })
	return c
}

// Read implements net.Conn.
func (c *conn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if err != nil {
		c.endRead()
	}
	return n, err
}

// Close implements net.Conn.
func (c *conn) Close() error {
	c.endRead()
	return c.Conn.Close()
}

// Write implements net.Conn. If it fails, whoever reads hears of it first: a server that
// refuses a client's certificate says so and closes, and the transport would report the
// broken pipe alone.
func (c *conn) Write(p []byte) (int, error) {
	c.mu.Lock()
	if c.sealed {
		c.mu.Unlock()
		return 0, fmt.Errorf("writing to a connection that was given up: %w", net.ErrClosed)
	}
	c.writes++
	c.mu.Unlock()
	n, err := c.Conn.Write(p)
	if err != nil {
		c.failed(n)
		enough := time.NewTimer(lastWords)
		defer enough.Stop()
		select {
		case <-c.read:
		case <-enough.C:
		}
	}
	return n, err
}

// failed is told of a write that ended early, after n bytes.
func (c *conn) failed(n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sealed = true
	if n == 0 {
		c.writes--
	}
}

func (c *conn) count() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.writes
}

// sealIfAt tells whether there was no write since count was n. If so, there
// will be none: what has not been written by now must not be written after the
// call has said so.
func (c *conn) sealIfAt(n uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.writes != n {
		return false
	}
	c.sealed = true
	return true
}

// sealedAt tells whether there was no write since count was n, and can be none.
func (c *conn) sealedAt(n uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.sealed && c.writes == n
}

// watch follows one call through its connection. Its hooks may run on other
// goroutines, and even after the call.
type watch struct {
	mu sync.Mutex
	// assigned is whether the call got a connection to write to.
	assigned bool
	// conn is that connection, if its writes are counted, and before is their count
	// at that moment.
	conn   *conn
	before uint64
	// shared is whether other calls may write to it meanwhile, as in HTTP/2.
	shared bool
	// handshake is why a TLS handshake failed.
	handshake error
}

func (w *watch) trace() *httptrace.ClientTrace {
	return &httptrace.ClientTrace{
		GotConn: func(info httptrace.GotConnInfo) { w.gotConn(info.Conn) },
		TLSHandshakeDone: func(_ tls.ConnectionState, err error) {
			w.mu.Lock()
			defer w.mu.Unlock()
			w.handshake = err
		},
	}
}

// gotConn is called before the transport writes anything of the request.
func (w *watch) gotConn(got net.Conn) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.assigned, w.conn, w.shared = true, nil, false
	if secured, ok := got.(*tls.Conn); ok {
		w.shared = secured.ConnectionState().NegotiatedProtocol == "h2"
		got = secured.NetConn()
	}
	if counting, ok := got.(*conn); ok {
		w.conn, w.before = counting, counting.count()
	}
}

// overHTTP2 tells whether the call was made on a connection of HTTP/2.
func (w *watch) overHTTP2() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.shared
}

// begun tells whether anything of the request may have been written. It is true
// in doubt. Ask it once the call has failed.
func (w *watch) begun() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case !w.assigned:
		return false
	case w.conn == nil:
		return true
	case w.shared:
		// Other calls may go on: it is not sealed for this one.
		return !w.conn.sealedAt(w.before)
	}
	return !w.conn.sealIfAt(w.before)
}

func (w *watch) handshakeFailed() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.handshake != nil
}
