// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email_test

import (
	"context"
	"net"
	"net/textproto"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/email"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

func overdueMessage() delivery.Message {
	body, contentType := email.Type{}.Render(nil, overdue())
	return delivery.Message{Key: key, Body: []byte(body), ContentType: contentType, Time: noon}
}

// expectResult checks the classification of a result and that its message contains the given strings.
func expectResult(t *testing.T, what string, got, want outcome.Result, wantParts ...string) {
	t.Helper()
	if got.Class != want.Class || got.Follow != want.Follow || got.Reason != want.Reason || got.HTTPStatus != 0 {
		t.Errorf("%s: got %+v, want %+v", what, got, want)
	}
	for _, wantPart := range wantParts {
		if !strings.Contains(got.Message, wantPart) {
			t.Errorf("%s: %q lacks %q", what, got.Message, wantPart)
		}
	}
}

func pauseResult(reason string) outcome.Result {
	return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: reason}
}

func retryResult(reason string) outcome.Result { return outcome.NotSent(reason, "") }

func TestReplyClassification(t *testing.T) {
	t.Parallel()
	accepted := outcome.Result{Class: outcome.Accepted, Follow: outcome.FollowNone, Reason: outcome.ReasonAccepted}
	rejected := outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonRefused}
	for _, tc := range []struct {
		command, reply string
		want           outcome.Result
	}{
		{"", "554 5.7.1 blocked by a list", pauseResult(outcome.ReasonForbidden)},
		{"", "421 4.7.0 too many connections from you", retryResult(outcome.ReasonRateLimited)},
		{"", "", retryResult(outcome.ReasonConnectionFailed)},
		{"", "HTTP/1.1 400 Bad Request", retryResult(outcome.ReasonConnectionFailed)},
		{"STARTTLS", "454 4.7.0 no TLS today", retryResult(outcome.ReasonTLSFailed)},
		{"EHLO", "250 mail.test", retryResult(outcome.ReasonTLSFailed)},
		{"AUTH", "535 5.7.8 wrong password", pauseResult(outcome.ReasonUnauthorized)},
		{"AUTH", "454 4.7.0 the directory is away", retryResult(outcome.ReasonUnavailable)},
		{"MAIL", "530 5.7.0 log in first", pauseResult(outcome.ReasonUnauthorized)},
		{"MAIL", "553 5.7.1 not your address", pauseResult(outcome.ReasonForbidden)},
		{"MAIL", "452 4.3.1 the disk is full", retryResult(outcome.ReasonUnavailable)},
		{"RCPT", "550 5.1.1 nobody of that name", pauseResult(outcome.ReasonEndpointNotFound)},
		{"RCPT", "450 4.2.0 greylisted, operating as usual", retryResult(outcome.ReasonUnavailable)},
		{"RCPT", "450 4.2.1 receives mail too quickly", retryResult(outcome.ReasonRateLimited)},
		{"AUTH", "432 4.3.2 STOREDRV.ClientSubmit; sender thread limit exceeded", retryResult(outcome.ReasonRateLimited)},
		{"RCPT", "", retryResult(outcome.ReasonConnectionFailed)},
		{"DATA", "554 5.5.1 not now and never", pauseResult(outcome.ReasonForbidden)},
		{"DATA", "", retryResult(outcome.ReasonConnectionFailed)},
		{".", "250 2.0.0 queued as 4711", accepted},
		{".", "251 it moved on", accepted},
		{".", "451 4.3.0 try again", retryResult(outcome.ReasonUnavailable)},
		{".", "450 4.7.1 rate limit exceeded", retryResult(outcome.ReasonRateLimited)},
		{".", "552 5.3.4 too large", rejected},
		{".", "354 what", outcome.NoResponse(outcome.ReasonUnclearAnswer, "")},
		{".", "well", outcome.NoResponse(outcome.ReasonConnectionLost, "")},
		{".", "", outcome.NoResponse(outcome.ReasonConnectionLost, "")},
	} {
		server := startServer(t, email.StartTLS, func(s *channels.MailServer) { s.Replies[tc.command] = tc.reply })
		cfg := configFor(t, server.Target())
		cfg.Username, cfg.Password = "operator", "s3cret"
		got := newSender(t, cfg).Send(t.Context(), overdueMessage())
		wantPart := tc.reply
		if tc.command == "EHLO" {
			wantPart = "does not offer STARTTLS"
		} else if got.Reason == outcome.ReasonConnectionFailed || got.Reason == outcome.ReasonConnectionLost {
			wantPart = "the mail server"
		}
		expectResult(t, tc.command+" "+tc.reply, got, tc.want, wantPart)
		if sent := len(server.Received()) > 0; sent != (tc.command == ".") {
			t.Errorf("%s %s: sent is %t", tc.command, tc.reply, sent)
		}
		if commands := server.Commands(); tc.want.Reason == outcome.ReasonTLSFailed && len(commands) > 2 {
			t.Errorf("%s: continued without TLS: %q", tc.reply, commands)
		}
	}
}

func TestPartialRecipientRejection(t *testing.T) {
	t.Parallel()
	server := startServer(t, email.None, func(s *channels.MailServer) {
		s.Replies["RCPT TO:<gone@example.com>"], s.Replies["RCPT TO:<full@example.com>"] = "550 5.1.1 unknown", "452 4.2.2 full"
	})
	cfg := configFor(t, server.Target())
	cfg.To = []string{"gone@example.com", "Ann <ann@example.com>", "full@example.com"}
	got := newSender(t, cfg).Send(t.Context(), overdueMessage())
	expectResult(t, "one recipient accepted", got, outcome.Result{Class: outcome.Accepted, Follow: outcome.FollowRetry, Reason: outcome.ReasonRecipientsDeferred},
		"not sent to gone@example.com: 550 5.1.1 unknown", "not sent to full@example.com: 452 4.2.2 full", "queued as 4711")
	cfg.To = []string{"gone@example.com", "full@example.com"}
	got = newSender(t, cfg).Send(t.Context(), overdueMessage())
	expectResult(t, "no recipient accepted, one deferred", got, retryResult(outcome.ReasonUnavailable), "452 4.2.2 full")
}

func TestThreads(t *testing.T) {
	t.Parallel()
	const first = "<work-item.5d0c3f8e-6f0a-4a5e-9c60-0e2f1b7a9d11.status.Overdue.1.mail@example.com>"
	server, msg := startServer(t, email.None), overdueMessage()
	if got := newSender(t, configFor(t, server.Target())).Send(t.Context(), msg); got.Receipt != first || readSingleMessage(t, server).Header.Get("Message-ID") != first {
		t.Errorf("first receipt is %q", got.Receipt)
	}
	server, msg.Key, msg.Thread = startServer(t, email.None), key+"-2", first
	got := newSender(t, configFor(t, server.Target())).Send(t.Context(), msg)
	if header := readSingleMessage(t, server).Header; got.Receipt != first || header.Get("References") != first || header.Get("In-Reply-To") != first {
		t.Errorf("second receipt is %q, headers are %v", got.Receipt, header)
	}
}

// spec.timeout applies before the terminating dot, and replyTimeout after it.
func TestTimeouts(t *testing.T) {
	t.Parallel()
	silent, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0") // Accepts connections but never greets.
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = silent.Close() })
	cfg := configFor(t, providertest.Target{URL: "StartTLS://" + silent.Addr().String()})
	cfg.Timeout = 100 * time.Millisecond
	expectResult(t, "no greeting", newSender(t, cfg).Send(t.Context(), overdueMessage()), retryResult(outcome.ReasonTimeout), "spec.timeout (100ms)")

	server := startServer(t, email.None)
	server.SetBehaviour(providertest.Wait)
	cfg = configFor(t, server.Target())
	cfg.ReplyTimeout = 100 * time.Millisecond
	expectResult(t, "no reply", newSender(t, cfg).Send(t.Context(), overdueMessage()), outcome.NoResponse(outcome.ReasonTimeout, ""), "spec.email.replyTimeout (100ms)")
}

// A server must not be able to exhaust memory or CPU.
func TestServerCannotExhaustResources(t *testing.T) {
	t.Parallel()
	server := startServer(t, email.None, func(s *channels.MailServer) { s.Replies[""] = strings.Repeat("220-and so on\r\n", 1<<16) })
	expectResult(t, "an endless greeting", newSender(t, configFor(t, server.Target())).Send(t.Context(), overdueMessage()), retryResult(outcome.ReasonConnectionFailed))

	server = startServer(t, email.StartTLS, func(s *channels.MailServer) {
		s.Replies["EHLO"] = "250-mail.test\r\n250-STARTTLS\r\n250 AUTH SCRAM-SHA-256"
		s.Login = func(text *textproto.Conn, _, _ string) bool { return scramServer(text, 2_000_000_000) }
	})
	cfg := configFor(t, server.Target())
	cfg.Username, cfg.Password = "operator", "s3cret"
	got := newSender(t, cfg).Send(t.Context(), overdueMessage())
	expectResult(t, "an endless login", got, retryResult(outcome.ReasonConnectionFailed), "too many password hash iterations")
}

func TestConnectionFailureReasons(t *testing.T) {
	t.Parallel()
	server := startServer(t, email.StartTLS)
	good := configFor(t, server.Target())
	for name, tc := range map[string]struct {
		change func(*email.Config)
		reason string
	}{
		"blocked address":       {func(c *email.Config) { c.Network = delivery.Network{} }, outcome.ReasonAddressForbidden},
		"untrusted certificate": {func(c *email.Config) { c.CABundle = nil }, outcome.ReasonTLSFailed},
		"no TLS":                {func(c *email.Config) { c.TLS = email.Implicit }, outcome.ReasonTLSFailed},
		"unresolvable host":     {func(c *email.Config) { c.Host = "no such host" }, outcome.ReasonNameNotResolved},
	} {
		cfg := good
		tc.change(&cfg)
		expectResult(t, name, newSender(t, cfg).Send(t.Context(), overdueMessage()), retryResult(tc.reason))
	}
	server.Close()
	expectResult(t, "server down", newSender(t, good).Send(t.Context(), overdueMessage()), retryResult(outcome.ReasonConnectionRefused))
}

func TestAddresses(t *testing.T) {
	t.Parallel()
	server := startServer(t, email.None)
	cfg := configFor(t, server.Target())
	cfg.From, cfg.To = `"Zoë, ops" <zoe@müller.example>`, []string{`"a b"@example.com`, "<c@example.com>"}
	newSender(t, cfg).Send(t.Context(), overdueMessage())
	want := []string{"EHLO xn--mller-kva.example", "MAIL FROM:<zoe@xn--mller-kva.example> BODY=8BITMIME", `RCPT TO:<"a b"@example.com>`, "RCPT TO:<c@example.com>", "DATA"}
	if commands := server.Commands(); !slices.Equal(commands[:min(5, len(commands))], want) {
		t.Errorf("sent commands %q, want %q", commands, want)
	}
	from, err := readSingleMessage(t, server).Header.AddressList("From")
	if err != nil || from[0].Name != "Zoë, ops" {
		t.Errorf("from %v, %v", from, err)
	}
	for _, bad := range []string{"", "ops", "ops@", "a@example.com, b@example.com", "a@example.com\r\nBcc: b@example.com", "zoë@example.com", "a@exa mple.com", "a@" + strings.Repeat("証.", 150) + "com"} {
		cfg.To = []string{bad}
		if _, err := email.New(cfg); err == nil {
			t.Errorf("%q was accepted", bad)
		}
	}
}

func TestInvalidMessageIsNotSent(t *testing.T) {
	t.Parallel()
	server := startServer(t, email.None)
	for name, change := range map[string]func(*delivery.Message){
		"invalid JSON": func(m *delivery.Message) { m.Body = []byte("hello") },
		"other format": func(m *delivery.Message) { m.Body = []byte(`{"title":"Renew"}`) },
		"no key":       func(m *delivery.Message) { m.Key = "" },
		"invalid key":  func(m *delivery.Message) { m.Key = "a>\r\nBcc: b@example.com" },
	} {
		msg := overdueMessage()
		change(&msg)
		expectResult(t, name, newSender(t, configFor(t, server.Target())).Send(context.WithoutCancel(t.Context()), msg), outcome.Unsendable(""))
	}
	if commands := server.Commands(); len(commands) > 0 {
		t.Errorf("sent commands %q", commands)
	}
}
