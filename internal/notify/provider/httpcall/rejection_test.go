// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall_test

import (
	"crypto/tls"
	"io"
	"net"
	"strings"
	"testing"

	"golang.org/x/net/http2"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// A server that requires a client certificate reads no request until it has verified one. In TLS 1.3, the client has
// already sent the request by then.
func TestRejectedClientCertificateCountsAsNotSent(t *testing.T) {
	t.Parallel()
	for name, opts := range map[string]deliverytest.ServerOptions{
		"HTTP/1.1 over TLS 1.3": {},
		"HTTP/1.1 over TLS 1.2": {MaxTLS: tls.VersionTLS12},
		"HTTP/2 over TLS 1.3":   {HTTP2: true},
		"HTTP/2 over TLS 1.2":   {HTTP2: true, MaxTLS: tls.VersionTLS12},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			opts.TLS, opts.ClientCABundle = true, deliverytest.StartServer(t, deliverytest.ServerOptions{TLS: true}).CABundle()
			server := deliverytest.StartServer(t, opts)
			endpoint := server.Endpoint("/hook", deliverytest.None, nil)
			sender := newSender(t, httpcall.Config{URL: endpoint.URL(), CABundle: server.CABundle()})
			named := 0
			for range 20 {
				got := sender.Send(t.Context(), newMessage())
				if got.Class != outcome.Rejected || got.Follow != outcome.FollowRetry {
					t.Errorf("got %+v", got)
				}
				// The alert is lost if the server closes before the client has finished writing.
				if got.Reason == outcome.ReasonTLSFailed && strings.Contains(got.Message, "tls: ") {
					named++
				}
			}
			if named == 0 {
				t.Error("no message includes the TLS alert")
			}
			if calls := endpoint.Calls(); len(calls) > 0 {
				t.Errorf("%d requests, want 0", len(calls))
			}
		})
	}
}

// streamServer starts an HTTP/2 server that reads each request and then calls respond.
func streamServer(t *testing.T, respond func(framer *http2.Framer, stream uint32) error) httpcall.Config {
	t.Helper()
	identity := deliverytest.StartServer(t, deliverytest.ServerOptions{TLS: true})
	listener, err := tls.Listen("tcp", "127.0.0.1:0", identity.TLSConfig("h2"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go serveStreams(conn, respond)
		}
	}()
	return httpcall.Config{URL: "https://" + listener.Addr().String() + "/hook", CABundle: identity.CABundle()}
}

func serveStreams(conn net.Conn, respond func(*http2.Framer, uint32) error) {
	defer func() { _ = conn.Close() }()
	if _, err := io.ReadFull(conn, make([]byte, len(http2.ClientPreface))); err != nil {
		return
	}
	framer := http2.NewFramer(conn, conn)
	if framer.WriteSettings() != nil {
		return
	}
	for {
		frame, err := framer.ReadFrame()
		if err != nil {
			return
		}
		if data, ok := frame.(*http2.DataFrame); ok && data.StreamEnded() && respond(framer, data.StreamID) != nil {
			return
		}
	}
}

func TestRefusedStreams(t *testing.T) {
	t.Parallel()
	reset := func(code http2.ErrCode) func(*http2.Framer, uint32) error {
		return func(framer *http2.Framer, stream uint32) error { return framer.WriteRSTStream(stream, code) }
	}
	goAway := func(before uint32, code http2.ErrCode) func(*http2.Framer, uint32) error {
		return func(framer *http2.Framer, stream uint32) error {
			_ = framer.WriteGoAway(stream-before, code, []byte("REFUSED_STREAM"))
			return io.EOF
		}
	}
	refused, lost := outcome.NotSent(outcome.ReasonNotProcessed, ""), outcome.NoResponse(outcome.ReasonConnectionLost, "")
	for name, tc := range map[string]struct {
		respond func(*http2.Framer, uint32) error
		want    outcome.Result
	}{
		"refused":                     {reset(http2.ErrCodeRefusedStream), refused},
		"cancelled":                   {reset(http2.ErrCodeCancel), lost},
		"failed":                      {reset(http2.ErrCodeInternal), lost},
		"protocol error":              {reset(http2.ErrCodeProtocol), lost},
		"GOAWAY before the stream":    {goAway(1, http2.ErrCodeNo), refused},
		"throttled before the stream": {goAway(1, http2.ErrCodeEnhanceYourCalm), refused},
		"GOAWAY after the stream":     {goAway(0, http2.ErrCodeNo), lost},
		"throttled after the stream":  {goAway(0, http2.ErrCodeEnhanceYourCalm), lost},
		"closed without any reason":   {func(*http2.Framer, uint32) error { return io.EOF }, lost},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			sender := newSender(t, streamServer(t, tc.respond))
			for range 3 {
				got := sender.Send(t.Context(), newMessage())
				checkResult(t, name, got, tc.want)
				if tc.want.Reason == refused.Reason && !strings.Contains(got.Message, "did not process") {
					t.Errorf("%q does not report an unprocessed request", got.Message)
				}
			}
		})
	}
}
