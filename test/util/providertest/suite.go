// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providertest

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// Subject describes the provider type under test.
type Subject struct {
	// New returns a sender for a target. It fails the test on error and closes the sender with t.Cleanup.
	New func(t *testing.T, target Target) delivery.Sender
	// SendsKeys is true if the sender transmits the idempotency key.
	SendsKeys bool
	// Body is a body rendered by the type, or nil if its senders accept any body. Receivers must report it unchanged.
	Body []byte
	// HTTP is set for HTTP-based types.
	HTTP *HTTP
	// Receivers start the receivers for other types, one per transport variant, such as with and without TLS.
	Receivers map[string]func(t *testing.T) Receiver
}

// HTTP describes an HTTP-based provider type.
type HTTP struct {
	// Dialect is the idempotency key dialect that the type uses. None skips the idempotency key tests.
	Dialect deliverytest.Dialect
	// WireKey returns the expected Idempotency-Key header for a key. It is nil if the type sends no such header.
	WireKey func(key string) string
	// Body returns the expected request body for a stored payload, for services that need additional fields. If nil,
	// the payload is expected unchanged.
	Body func(target Target, frozen []byte) []byte
	// Credential returns the part of a request that carries the target's credential. It is nil if the URL is the only
	// secret.
	Credential func(call deliverytest.Call) string
	// SuccessBody is the response body that signals success, if the service has one.
	SuccessBody string
	// ExpectedResult returns the expected result for a 2xx response with a body. It is nil if the status alone decides.
	ExpectedResult func(status int, body string) outcome.Result
	// NotFoundStatuses lists the statuses that the type classifies like 404.
	NotFoundStatuses []int
}

// responseBody returns the success body for a 2xx status that allows a body, and "" otherwise.
func (h *HTTP) responseBody(status int) string {
	if status < 200 || status > 299 || status == http.StatusNoContent || status == http.StatusResetContent {
		return ""
	}
	return h.SuccessBody
}

// expectedResult returns the result that a response must produce.
func (h *HTTP) expectedResult(status int, body string) outcome.Result {
	followsDraft := h.Dialect != deliverytest.None && h.Dialect != deliverytest.Raw
	if !followsDraft && status == http.StatusUnprocessableEntity {
		return httpcall.ClassifyByStatus(httpcall.Response{Status: status})
	}
	if slices.Contains(h.NotFoundStatuses, status) {
		result := httpcall.FromStatus(http.StatusNotFound)
		result.HTTPStatus = status
		return result
	}
	if h.ExpectedResult == nil || status < 200 || status > 299 {
		return httpcall.FromStatus(status)
	}
	return h.ExpectedResult(status, body)
}

// expectedBody returns the body that the receiver must get for a stored payload.
func (s suite) expectedBody(target Target, frozen []byte) []byte {
	if s.HTTP == nil || s.HTTP.Body == nil {
		return frozen
	}
	return s.HTTP.Body(target, frozen)
}

// wrapScript fills in the service's success body where a script leaves the body empty.
func (h *HTTP) wrapScript(script deliverytest.Script) deliverytest.Script {
	return func(call deliverytest.Call) deliverytest.Response {
		response := deliverytest.Response{}
		if script != nil {
			response = script(call)
		}
		if response.Body == "" && !response.Drop {
			response.Body = h.responseBody(max(response.Status, http.StatusOK))
		}
		return response
	}
}

// Target is the destination that a sender under test is configured with.
type Target struct {
	// URL is a local address, which the sender must allow.
	URL string
	// URLIsSecret requires the URL to be redacted from all messages.
	URLIsSecret bool
	// CABundle is the PEM-encoded CA to trust, or nil without TLS.
	CABundle []byte
	// Credential, if set, is a secret that the sender must include with every message.
	Credential string
}

// Receiver is the server that a sender under test connects to. Its methods are safe for concurrent use.
type Receiver interface {
	// Target returns the receiver's connection settings.
	Target() Target
	// SetBehaviour sets the behaviour for new and waiting messages. The initial behaviour is Accept.
	SetBehaviour(behaviour Behaviour)
	// Received returns the messages received so far, in order.
	Received() []Arrival
	// WaitForMessages blocks until n messages have arrived. It returns an error if ctx is done first.
	WaitForMessages(ctx context.Context, n int) error
	// WaitForDisconnect blocks until the client has stopped waiting for the response to the last message. It returns an error
	// if ctx is done first.
	WaitForDisconnect(ctx context.Context) error
	// Close shuts the receiver down.
	Close()
}

// Behaviour is what a Receiver does with a message.
type Behaviour int

const (
	// Accept responds with success.
	Accept Behaviour = iota + 1
	// Reject responds with a permanent rejection.
	Reject
	// Wait reads the message and delays the response until the behaviour changes.
	Wait
	// Disconnect reads the message and closes the connection without a response.
	Disconnect
)

// Arrival is a message that a Receiver received.
type Arrival struct {
	// Key is empty for types that send none.
	Key  string
	Body []byte
}

type suite struct{ Subject }

// RunConformance verifies that a type's senders follow the contract of delivery.Sender.
func RunConformance(t *testing.T, subject Subject) {
	t.Helper()
	s, receivers := suite{subject}, subject.Receivers
	if subject.HTTP != nil {
		receivers = httpReceivers(subject.HTTP)
		t.Run("HTTP", s.testHTTP)
	}
	for _, transport := range slices.Sorted(maps.Keys(receivers)) {
		t.Run(transport, func(t *testing.T) {
			t.Parallel()
			for name, test := range map[string]func(*testing.T, Receiver){
				"retries send identical messages": s.testIdenticalAttempts,
				"permanent rejection":             s.testRejection,
				"receiver down":                   s.testReceiverDown,
				"cancelled before sending":        s.testCancelBeforeSend,
				"cancelled in flight":             s.testCancelInFlight,
				"no implicit retry":               s.testNoImplicitRetry,
				"secrets are redacted":            s.testRedaction,
				"concurrent requests":             s.testConcurrency,
			} {
				t.Run(name, func(t *testing.T) { test(t, receivers[transport](t)) })
			}
		})
	}
}
