// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providertest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// waitTimeout limits every wait in the suite. A working sender needs far less.
const waitTimeout = 30 * time.Second

// newMessage returns a message whose body is likely to change if a sender re-encodes it.
func newMessage(key string) delivery.Message {
	return delivery.Message{
		Key:  "work-item:5d0c3f8e-6f0a-4a5e-9c60-0e2f1b7a9d11:status:Overdue:1:" + key,
		Body: []byte("{\"title\": \"<Ünïcode> & \\\"quotes\\\" {{.}} \\u0000\",\t\"emoji\":\"🎉\"}\r\n\n"),
		Time: time.Date(2026, time.December, 1, 9, 0, 0, 999, time.UTC),
	}
}

// newSendableMessage returns a message that the type under test can send.
func (s suite) newSendableMessage(key string) delivery.Message {
	msg := newMessage(key)
	if s.Body != nil {
		msg.Body = bytes.Clone(s.Body)
	}
	return msg
}

// timeoutContext returns a context that expires if the test hangs.
func timeoutContext(t *testing.T) context.Context {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
	t.Cleanup(cancel)
	return ctx
}

// checkAccepted fails the test unless the message was accepted.
func checkAccepted(t *testing.T, what string, got outcome.Result) {
	t.Helper()
	if got.Class != outcome.Accepted || got.Follow != outcome.FollowNone || outcome.HealthOf(got, 1) != outcome.Reachable {
		t.Errorf("%s: got %+v, want Accepted", what, got)
	}
}

func (s suite) testIdenticalAttempts(t *testing.T, receiver Receiver) {
	target, msg := receiver.Target(), s.newSendableMessage("same")
	sender, sent := s.New(t, target), bytes.Clone(msg.Body)
	for range 3 {
		checkAccepted(t, "sending", sender.Send(timeoutContext(t), msg))
		msg.Time = msg.Time.Add(time.Minute)
	}
	if !bytes.Equal(msg.Body, sent) {
		t.Error("the message's body was changed")
	}
	arrived := receiver.Received()
	if len(arrived) != 3 {
		t.Fatalf("%d messages arrived, want 3", len(arrived))
	}
	for _, got := range arrived {
		if want := s.expectedBody(target, sent); !bytes.Equal(got.Body, want) || (s.SendsKeys && got.Key != msg.Key) {
			t.Errorf("%q %q arrived, want %q %q", got.Key, got.Body, msg.Key, want)
		}
	}
}

func (s suite) testRejection(t *testing.T, receiver Receiver) {
	receiver.SetBehaviour(Reject)
	got := s.New(t, receiver.Target()).Send(timeoutContext(t), s.newSendableMessage("refused"))
	if got.Class != outcome.Rejected || got.Follow != outcome.FollowDeadLetter || !got.HasResponse() || outcome.HealthOf(got, 1) != outcome.Reachable {
		t.Errorf("got %+v, want a permanent rejection", got)
	}
}

func (s suite) testReceiverDown(t *testing.T, receiver Receiver) {
	target := receiver.Target()
	receiver.Close()
	got := s.New(t, target).Send(timeoutContext(t), s.newSendableMessage("absent"))
	if got.Class != outcome.Rejected || got.Follow != outcome.FollowRetry || got.HasResponse() {
		t.Errorf("got %+v, want a retry of an unsent request", got)
	}
}

// cancelCauses lists the ways to cancel a context, with the expected reason for each.
var cancelCauses = map[string]struct {
	cause  error
	reason string
}{
	"cancelled":    {context.Canceled, outcome.ReasonCancelled},
	"custom cause": {errors.New("claim expired"), outcome.ReasonCancelled},
	"timed out":    {context.DeadlineExceeded, outcome.ReasonTimeout},
	"nil cause":    {nil, outcome.ReasonCancelled},
}

func (s suite) testCancelBeforeSend(t *testing.T, receiver Receiver) {
	sender := s.New(t, receiver.Target())
	for name, tc := range cancelCauses {
		ctx, cancel := context.WithCancelCause(timeoutContext(t))
		cancel(tc.cause)
		checkResult(t, name, sender.Send(ctx, s.newSendableMessage("before")), outcome.NotSent(tc.reason, ""))
	}
	ctx, cancel := context.WithDeadline(timeoutContext(t), time.Unix(0, 0))
	defer cancel()
	checkResult(t, "deadline", sender.Send(ctx, s.newSendableMessage("before")), outcome.NotSent(outcome.ReasonTimeout, ""))
	if arrived := receiver.Received(); len(arrived) > 0 {
		t.Errorf("%d messages arrived", len(arrived))
	}
}

func (s suite) testCancelInFlight(t *testing.T, receiver Receiver) {
	sender, calls := s.New(t, receiver.Target()), 0
	receiver.SetBehaviour(Wait)
	for name, tc := range cancelCauses {
		ctx, cancel := context.WithCancelCause(timeoutContext(t))
		result := make(chan outcome.Result, 1)
		go func() { result <- sender.Send(ctx, s.newSendableMessage("in-flight")) }()
		calls++
		if err := receiver.WaitForMessages(timeoutContext(t), calls); err != nil {
			t.Fatal(err)
		}
		cancel(tc.cause)
		checkResult(t, name, <-result, outcome.NoResponse(tc.reason, ""))
		if err := receiver.WaitForDisconnect(timeoutContext(t)); err != nil {
			t.Errorf("%s: the request is still open after Send returned: %v", name, err)
		}
	}
	if arrived := receiver.Received(); len(arrived) != calls {
		t.Errorf("%d messages arrived, want %d", len(arrived), calls)
	}
}

// testNoImplicitRetry drops the connection during requests. It covers new connections and reused ones, on which
// libraries tend to retry automatically.
func (s suite) testNoImplicitRetry(t *testing.T, receiver Receiver) {
	sender := s.New(t, receiver.Target())
	for n := range 8 {
		broken := n%2 == 0
		if broken {
			receiver.SetBehaviour(Disconnect)
			checkResult(t, "disconnected", sender.Send(timeoutContext(t), s.newSendableMessage("once")), outcome.NoResponse(outcome.ReasonConnectionLost, ""))
		} else {
			receiver.SetBehaviour(Accept)
			checkAccepted(t, "afterwards", sender.Send(timeoutContext(t), s.newSendableMessage("once")))
		}
		if arrived := receiver.Received(); len(arrived) != n+1 {
			t.Fatalf("%d messages arrived after %d calls to Send", len(arrived), n+1)
		}
	}
}

func (s suite) testRedaction(t *testing.T, receiver Receiver) {
	target := receiver.Target()
	target.URLIsSecret, target.Credential = true, credential
	sender := s.New(t, target)
	for name, behaviour := range map[string]Behaviour{"accepted": Accept, "rejected": Reject, "disconnected": Disconnect} {
		receiver.SetBehaviour(behaviour)
		checkText(t, name, sender.Send(timeoutContext(t), s.newSendableMessage("secret")), credential, target.URL)
	}
	receiver.Close()
	checkText(t, "receiver down", sender.Send(timeoutContext(t), s.newSendableMessage("secret")), credential, target.URL)
}

func (s suite) testConcurrency(t *testing.T, receiver Receiver) {
	const calls = 24
	sender, ctx := s.New(t, receiver.Target()), timeoutContext(t)
	receiver.SetBehaviour(Wait)
	results := make(chan outcome.Result, calls)
	for n := range calls {
		go func() { results <- sender.Send(ctx, s.newSendableMessage(fmt.Sprint("concurrent-", n))) }()
	}
	if err := receiver.WaitForMessages(ctx, calls); err != nil {
		t.Fatal(err)
	}
	receiver.SetBehaviour(Accept)
	for range calls {
		checkAccepted(t, "concurrent request", <-results)
	}
	if arrived := receiver.Received(); len(arrived) != calls {
		t.Errorf("%d messages arrived, want %d", len(arrived), calls)
	}
}
