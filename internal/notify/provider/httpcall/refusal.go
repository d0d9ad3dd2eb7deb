// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"crypto/tls"
	"errors"
	"net"
	"strings"
)

// certificateAlerts are the TLS alerts with which a server refuses a client's
// certificate, or its absence: RFC 8446 section 6.2. In TLS 1.3 the client's
// handshake is over before the server has looked at that certificate, so that the
// alert arrives in place of an answer. The server reads no request before its own
// handshake is over, and later it cannot ask: Go offers no authentication after the
// handshake, and does not renegotiate.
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

// isHandshakeRejected tells whether the server ended its TLS handshake with a no.
func isHandshakeRejected(err error) bool {
	alert, ok := errors.AsType[*net.OpError](err)
	if !ok || alert.Op != "remote error" {
		return false
	}
	// The alert's type is crypto/tls's own; its words are those of AlertError.
	for _, known := range certificateAlerts {
		if alert.Err.Error() == known.Error() {
			return true
		}
	}
	return false
}

// The beginnings of the errors that net/http gives for an HTTP/2 stream that the
// server has certainly not processed, RFC 9113 section 8.7: one that it refused
// (REFUSED_STREAM), and one beyond the last that its GOAWAY names. Their types do not
// get out of net/http: it would send the request again, cannot, and says so in words.
var unprocessedStreamPrefixes = []string{
	"http2: Transport: cannot retry err [http2: Transport received Server's graceful shutdown GOAWAY]",
	"http2: Transport received GOAWAY from server ErrCode:",
}

// isStreamUnprocessed tells whether the error of an HTTP/2 call proves that the server has
// not processed it.
func isStreamUnprocessed(err error) bool {
	text := err.Error()
	for _, known := range unprocessedStreamPrefixes {
		if strings.HasPrefix(text, known) {
			return true
		}
	}
	rest, retriable := strings.CutPrefix(text, "http2: Transport: cannot retry err [stream error: stream ID ")
	_, code, _ := strings.Cut(rest, "; ")
	return retriable && strings.HasPrefix(code, "REFUSED_STREAM")
}

// isClosedBeforeWrite tells whether net/http found an HTTP/2 connection closed when it was about
// to write the request to it.
func isClosedBeforeWrite(err error) bool {
	return err.Error() == "http2: client conn could not be established"
}
