// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"crypto/tls"
	"errors"
	"net"
	"slices"
	"strings"
)

// certificateAlerts are the TLS alerts that a server sends for an invalid or missing client certificate (RFC 8446
// section 6.2). In TLS 1.3, the client finishes its handshake before the server has verified the certificate, so the
// alert arrives in place of a response. It still proves that the request was not processed: the server reads no
// request until its own handshake is complete, and it cannot ask for a certificate later, because Go offers neither
// post-handshake authentication nor renegotiation.
var certificateAlerts = []tls.AlertError{
	40,  // handshake_failure
	42,  // bad_certificate
	43,  // unsupported_certificate
	44,  // certificate_revoked
	45,  // certificate_expired
	46,  // certificate_unknown
	48,  // unknown_ca
	49,  // access_denied
	51,  // decrypt_error
	116, // certificate_required
}

// isHandshakeRejected reports whether the server aborted the TLS handshake with one of certificateAlerts.
func isHandshakeRejected(err error) bool {
	alert, ok := errors.AsType[*net.OpError](err)
	if !ok || alert.Op != "remote error" {
		return false
	}
	// The alert's type is unexported in crypto/tls, but its text matches that of AlertError.
	return slices.ContainsFunc(certificateAlerts, func(known tls.AlertError) bool { return alert.Err.Error() == known.Error() })
}

// unprocessedStreamPrefixes match the net/http errors for an HTTP/2 stream above the last stream ID in the server's
// GOAWAY. Such a stream was not processed, and neither was one reset with REFUSED_STREAM (RFC 9113 section 8.7).
// net/http does not expose the error types: when it cannot retry the request, it reports the cause only as text.
var unprocessedStreamPrefixes = []string{
	"http2: Transport: cannot retry err [http2: Transport received Server's graceful shutdown GOAWAY]",
	"http2: Transport received GOAWAY from server ErrCode:",
}

// isStreamUnprocessed reports whether an HTTP/2 error proves that the server did not process the request.
func isStreamUnprocessed(err error) bool {
	text := err.Error()
	if slices.ContainsFunc(unprocessedStreamPrefixes, func(known string) bool { return strings.HasPrefix(text, known) }) {
		return true
	}
	rest, retriable := strings.CutPrefix(text, "http2: Transport: cannot retry err [stream error: stream ID ")
	_, code, _ := strings.Cut(rest, "; ")
	return retriable && strings.HasPrefix(code, "REFUSED_STREAM")
}

// isClosedBeforeWrite reports whether net/http found the HTTP/2 connection closed before it wrote the request.
func isClosedBeforeWrite(err error) bool {
	return err.Error() == "http2: client conn could not be established"
}
