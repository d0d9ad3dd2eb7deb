// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deliverytest

import (
	"net/http"
	"time"
)

// Dialect selects how an endpoint handles idempotency keys.
type Dialect string

const (
	// IETF follows draft-ietf-httpapi-idempotency-key-header-07. The Idempotency-Key header is a quoted
	// structured-field string, and a request without it gets 400. A known key gets 422 if the payload differs, and
	// otherwise 409 while the first request is in progress. The response to a request that had a side effect is
	// replayed; a request without one may be retried.
	IETF Dialect = "IETF"
	// Raw behaves like Stripe. The key is the verbatim header value. Once execution has started, which a 4xx or 503
	// rules out, the first status and body are stored and replayed, even for failures. A different payload gets 400,
	// and a key that is in progress gets 409.
	Raw Dialect = "Raw"
	// SilentReplay replays the first successful response for a key, regardless of the payload. A key that is in
	// progress gets 409.
	SilentReplay Dialect = "SilentReplay"
	// None ignores idempotency keys: every accepted request has a side effect.
	None Dialect = "None"
)

// Call records a received request and its result.
type Call struct {
	// Time is when the request was fully received.
	Time time.Time
	// Method, Path, Query, Proto, Header and Body are copied in full from the request.
	Method string
	Path   string
	Query  string
	Proto  string
	Header http.Header
	Body   []byte
	// Key identifies the notification. It is the webhook-id header, or else the unquoted Idempotency-Key header.
	Key string
	// WireKey is the verbatim Idempotency-Key header.
	WireKey string
	// NthForKey and Nth are the 1-based position of the request at this endpoint, among those with the same key and
	// among all requests.
	NthForKey int
	Nth       int
	// Replayed reports whether the response came from the key store.
	Replayed bool
	// Status is the response status, or 0 if no response has been sent.
	Status int
	// EndTime is when the request was completed, dropped or abandoned by the client. It is zero while in flight.
	EndTime time.Time
	// ClientGone reports whether the client disconnected before the response.
	ClientGone bool
}

// Response is a scripted response. The zero value is a 200 with a side effect.
type Response struct {
	// Status is the response status. 0 means 200.
	Status int
	// Header and Body are the response headers and body.
	Header http.Header
	Body   string
	// Effect forces the side effect before Hold, regardless of the status and even if the connection is dropped.
	// Without it, only a 2xx has a side effect, after Hold.
	Effect bool
	// Drop closes the connection without a response. Status is ignored.
	Drop bool
	// Hold delays the response until the channel is closed. A held 2xx has its side effect even if the client has
	// disconnected.
	Hold <-chan struct{}
	// HoldBody keeps the response open after Header and Body are sent, until the channel is closed or the client
	// disconnects.
	HoldBody <-chan struct{}
}

// Script returns the response to a request. It is called concurrently, with a copy of the log entry that it may keep.
type Script func(call Call) Response

// Always returns a Script that gives the same response to every request.
func Always(response Response) Script {
	return func(Call) Response { return response }
}

// AlwaysStatus returns a Script that responds to every request with only a status.
func AlwaysStatus(status int) Script { return Always(Response{Status: status}) }

// Unavailable returns a 503 with a Retry-After of one second, which is a definite rejection. A 503 without that
// header is ambiguous.
func Unavailable() Response {
	return Response{Status: http.StatusServiceUnavailable, Header: http.Header{"Retry-After": {"1"}}}
}

// Sequence returns a Script that gives the nth response to the nth request for each key, and then repeats the last
// one. Without arguments it gives the zero value.
func Sequence(responses ...Response) Script {
	return func(call Call) Response {
		if len(responses) == 0 {
			return Response{}
		}
		return responses[min(call.NthForKey, len(responses))-1]
	}
}

// status returns the status sent to the client, or 0 if the connection is dropped.
func (a Response) status() int {
	switch {
	case a.Drop:
		return 0
	case a.Status == 0:
		return http.StatusOK
	}
	return a.Status
}

// hasEffect reports whether the request has a side effect.
func (a Response) hasEffect() bool {
	return a.Effect || isSuccess(a.status())
}

func isSuccess(status int) bool { return status >= 200 && status <= 299 }
