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
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// Subject is a type of provider under test, with what the suite has to know of it.
type Subject struct {
	// New returns a sender to a target. It fails the test if it cannot, and releases the
	// sender with t.Cleanup.
	New func(t *testing.T, target Target) delivery.Sender
	// SendsKeys tells that a receiver is told the idempotency key.
	SendsKeys bool
	// Body is one that the type renders; nil if its senders send any. Receivers give it back as
	// it was.
	Body []byte
	// HTTP is set for a type that calls by HTTP.
	HTTP *HTTP
	// Receivers start the receivers of a type that does not, each in a way of its own to be
	// reached, such as with TLS.
	Receivers map[string]func(t *testing.T) Receiver
}

// HTTP is what the suite has to know of a type that calls by HTTP.
type HTTP struct {
	// Dialect is the one that the type's keys are made for. For None its receivers keep no
	// keys, and these are not tested.
	Dialect deliverytest.Dialect
	// WireKey gives the header Idempotency-Key that has to be sent for a key; nil if there
	// is none.
	WireKey func(key string) string
	// Body is the request's body that has to arrive for a message's; nil if that is the same. A
	// service may want more in it than is frozen.
	Body func(target Target, frozen []byte) []byte
	// Credential is the part of a call that has the target's credential; nil if the URL is all
	// that is secret.
	Credential func(call deliverytest.Call) string
	// Yes is the body with which the service accepts a message, if it says that there.
	Yes string
	// Means is what a 2xx with a body has to lead to; nil if the status says all.
	Means func(status int, body string) outcome.Result
}

// responseBody is what the service answers beside a status: Yes with any that accepts and can have one.
func (h *HTTP) responseBody(status int) string {
	if status < 200 || status > 299 || status == http.StatusNoContent || status == http.StatusResetContent {
		return ""
	}
	return h.Yes
}

// expectedResult is what an answer with a status has to lead to.
func (h *HTTP) expectedResult(status int, body string) outcome.Result {
	if h.Dialect == deliverytest.None && status == http.StatusUnprocessableEntity {
		return httpcall.ByStatus(httpcall.Answer{Status: status})
	}
	if h.Means == nil || status < 200 || status > 299 {
		return httpcall.FromStatus(status)
	}
	return h.Means(status, body)
}

// expectedBody is the request's body that has to arrive for a message's.
func (s suite) expectedBody(target Target, frozen []byte) []byte {
	if s.HTTP == nil || s.HTTP.Body == nil {
		return frozen
	}
	return s.HTTP.Body(target, frozen)
}

// wrapScript has endpoints answer as the service does.
func (h *HTTP) wrapScript(script deliverytest.Script) deliverytest.Script {
	return func(call deliverytest.Call) deliverytest.Answer {
		response := deliverytest.Answer{}
		if script != nil {
			response = script(call)
		}
		if response.Body == "" && !response.Drop {
			response.Body = h.responseBody(max(response.Status, http.StatusOK))
		}
		return response
	}
}

// Target is what a sender under test is configured for.
type Target struct {
	// URL is where to send to. It is on this machine, which the sender must not deny.
	URL string
	// URLIsSecret says that no text may show the URL.
	URLIsSecret bool
	// CABundle is the authority to trust, in PEM; nil without TLS.
	CABundle []byte
	// Credential, if not empty, is a secret that the sender has to send with every message.
	Credential string
}

// Receiver is the other end of a sender under test. Its methods are safe for concurrent use.
type Receiver interface {
	// Target is where it is.
	Target() Target
	// Do says what becomes of messages, of those that wait too. At first they are accepted.
	Do(behaviour Behaviour)
	// Arrived are the messages that have arrived, in their order.
	Arrived() []Arrival
	// Await returns as soon as n messages have arrived, or with an error when ctx ends.
	Await(ctx context.Context, n int) error
	// Deserted returns as soon as nobody waits for the answer to the last message, or with an
	// error when ctx ends.
	Deserted(ctx context.Context) error
	// Leave ends the receiver: nobody is there any more.
	Leave()
}

// Behaviour is what a Receiver does with a message.
type Behaviour int

const (
	// Accept takes messages over, and says so.
	Accept Behaviour = iota + 1
	// Refuse says no for good.
	Refuse
	// Wait takes messages and says nothing, until the receiver is to do something else.
	Wait
	// BreakOff takes messages and ends the connection without a word.
	BreakOff
)

// Arrival is a message as a Receiver got it.
type Arrival struct {
	// Key is empty for types that send none.
	Key  string
	Body []byte
}

type suite struct{ Subject }

// Exercise tests that the senders of a type keep the contract of delivery.Sender.
func Exercise(t *testing.T, subject Subject) {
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
				"a message is the same in every attempt": s.testIdenticalAttempts,
				"a refusal is one":                       s.testRejection,
				"nobody is there":                        s.testReceiverDown,
				"the context has ended before":           s.testCancelBeforeSend,
				"the context ends in flight":             s.testCancelInFlight,
				"a call is made once":                    s.testNoImplicitRetry,
				"secrets are in no text":                 s.testRedaction,
				"calls run at the same time":             s.testConcurrency,
			} {
				t.Run(name, func(t *testing.T) { test(t, receivers[transport](t)) })
			}
		})
	}
}
