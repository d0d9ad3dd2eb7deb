// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"crypto/tls"
	"errors"
	"io"
	"net"
	"testing"
)

// newDiscardConn returns a connection whose peer discards all data.
func newDiscardConn(t *testing.T) *countingConn {
	t.Helper()
	near, far := net.Pipe()
	t.Cleanup(func() {
		_ = near.Close()
		_ = far.Close()
	})
	go func() { _, _ = io.Copy(io.Discard, far) }()
	return newCountingConn(near)
}

func TestSealedConnectionRejectsWrites(t *testing.T) {
	t.Parallel()
	c, w := newDiscardConn(t), &requestTracker{}
	if _, err := c.Write([]byte("an earlier call")); err != nil {
		t.Fatal(err)
	}
	if w.mayHaveWritten() {
		t.Error("reported as written without a connection")
	}
	w.gotConn(c)
	if w.mayHaveWritten() {
		t.Error("reported as written without a write")
	}
	if _, err := c.Write([]byte("too late")); !errors.Is(err, net.ErrClosed) {
		t.Errorf("write to a sealed connection: got %v, want ErrClosed", err)
	}
}

// failingConn fails every write after a fixed number of bytes.
type failingConn struct {
	net.Conn
	written int
}

func (s failingConn) Write([]byte) (int, error) { return s.written, net.ErrClosed }

func TestFailedWriteCountsOnlyIfPartial(t *testing.T) {
	t.Parallel()
	for _, shared := range []bool{false, true} {
		for written, want := range []bool{false, true} {
			c, w := newCountingConn(failingConn{written: written}), &requestTracker{}
			w.gotConn(c)
			w.shared = shared
			if _, err := c.Write([]byte("fails")); err == nil {
				t.Fatal("no error")
			}
			if got := w.mayHaveWritten(); got != want {
				t.Errorf("%d bytes written, shared %t: mayHaveWritten() = %t", written, shared, got)
			}
		}
	}
}

// A failed request must leave a shared connection usable for other requests.
func TestSharedConnectionIsNotSealed(t *testing.T) {
	t.Parallel()
	c, w := newDiscardConn(t), &requestTracker{}
	w.gotConn(c)
	w.shared = true
	if !w.mayHaveWritten() {
		t.Error("reported as unwritten, although a write is still possible")
	}
	if _, err := c.Write([]byte("another call")); err != nil {
		t.Errorf("the other request failed: %v", err)
	}
}

func TestUntrackedConnectionCountsAsWritten(t *testing.T) {
	t.Parallel()
	near, _ := net.Pipe()
	for name, c := range map[string]net.Conn{"not counted": near, "TLS over it": tls.Client(near, &tls.Config{MinVersion: tls.VersionTLS12})} {
		w := &requestTracker{}
		w.gotConn(c)
		if !w.mayHaveWritten() {
			t.Errorf("%s: reported as unwritten", name)
		}
	}
}

// A proxy from the environment would bypass the address guard.
func TestTransport(t *testing.T) {
	t.Parallel()
	client, err := New(Config{URL: "https://example.com/"})
	if err != nil {
		t.Fatal(err)
	}
	transport := client.transport
	if transport.TLSClientConfig.RootCAs != nil {
		t.Error("system CAs are not used without a bundle")
	}
	if transport.Proxy != nil {
		t.Error("the transport uses a proxy")
	}
	if transport.TLSClientConfig.MinVersion < tls.VersionTLS12 || transport.TLSClientConfig.InsecureSkipVerify {
		t.Error("the transport accepts weak TLS")
	}
}
