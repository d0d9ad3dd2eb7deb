// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/slack"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

func newMessage() delivery.Message {
	return delivery.Message{Key: "key", Body: []byte(`{"text":"Overdue"}`), Time: time.Unix(1796115600, 0)}
}

func TestResponseClassification(t *testing.T) {
	t.Parallel()
	rejected, ambiguous := outcome.Rejected, outcome.Ambiguous
	cases := []struct {
		status      int
		body        string
		class       outcome.Class
		follow      outcome.Follow
		reason      string
		wantMessage string
	}{
		{200, "ok\n", outcome.Accepted, outcome.FollowNone, outcome.ReasonAccepted, "returned HTTP 200"},
		{200, `{"ok":true}`, outcome.Accepted, outcome.FollowNone, outcome.ReasonAccepted, "returned HTTP 200"},
		{200, `{"ok":true,"channel":"C0","ts":"1.`, outcome.Accepted, outcome.FollowNone, outcome.ReasonAccepted, "returned HTTP 200"},
		{200, `{"ok":false,"error":"fatal_error"}`, ambiguous, outcome.FollowRetry, outcome.ReasonServerError, "may have been posted"},
		{200, `{"ok":false,"error":"internal_error"}`, ambiguous, outcome.FollowRetry, outcome.ReasonServerError, "may have been posted"},
		{200, `{"ok":false,"error":"request_timeout"}`, ambiguous, outcome.FollowRetry, outcome.ReasonRequestTimeout, "may have been posted"},
		{200, `{"ok":false,"error":"ratelimited"}`, rejected, outcome.FollowRetry, outcome.ReasonRateLimited, "rate limit was exceeded"},
		{200, `{"ok":false,"error":"service_unavailable"}`, rejected, outcome.FollowRetry, outcome.ReasonUnavailable, "is unavailable"},
		{200, `{"ok":false,"error":"invalid_auth"}`, rejected, outcome.FollowPause, outcome.ReasonUnauthorized, "xoxb-"},
		{200, `{"ok":false,"error":"token_expired"}`, rejected, outcome.FollowPause, outcome.ReasonUnauthorized, "token rotation"},
		{200, `{"ok":false,"error":"missing_scope","needed":"chat:write"}`, rejected, outcome.FollowPause, outcome.ReasonForbidden, "add the chat:write scope"},
		{200, `{"ok":false,"error":"not_in_channel"}`, rejected, outcome.FollowPause, outcome.ReasonForbidden, "invite the bot"},
		{200, `{"ok":false,"error":"channel_not_found"}`, rejected, outcome.FollowPause, outcome.ReasonEndpointNotFound, "private"},
		{200, `{"ok":false,"error":"is_archived"}`, rejected, outcome.FollowPause, outcome.ReasonEndpointNotFound, "archive"},
		{200, `{"ok":false,"error":"invalid_blocks"}`, rejected, outcome.FollowDeadLetter, outcome.ReasonRefused, "the message is invalid"},
		{200, `{"ok":false,"error":"msg_blocks_too_long"}`, rejected, outcome.FollowDeadLetter, outcome.ReasonRefused, "shorten"},
		{200, `{"ok":false,"error":"a_new_one"}`, rejected, outcome.FollowRetry, outcome.ReasonNotProcessed, "a_new_one"},
		{200, `{"ok":false,"err`, ambiguous, outcome.FollowRetry, outcome.ReasonUnclearAnswer, "does not confirm"},
		{200, `{"message":{"ok":true}}`, ambiguous, outcome.FollowRetry, outcome.ReasonUnclearAnswer, "does not confirm"},
		{200, "<html>Sign in</html>", ambiguous, outcome.FollowRetry, outcome.ReasonUnclearAnswer, "does not confirm"},
		{400, "invalid_payload", rejected, outcome.FollowDeadLetter, outcome.ReasonRefused, "the message is invalid"},
		{400, "user_not_found", rejected, outcome.FollowPause, outcome.ReasonEndpointNotFound, "check that the channel exists"},
		{403, "action_prohibited", rejected, outcome.FollowPause, outcome.ReasonForbidden, "administrator"},
		{403, "invalid_token", rejected, outcome.FollowPause, outcome.ReasonUnauthorized, "a new incoming webhook"},
		{404, "no_service", rejected, outcome.FollowPause, outcome.ReasonUnauthorized, "a new incoming webhook"},
		{410, "channel_is_archived", rejected, outcome.FollowPause, outcome.ReasonEndpointNotFound, "archive"},
		{429, `{"ok":false,"error":"ratelimited"}`, rejected, outcome.FollowRetry, outcome.ReasonRateLimited, "ratelimited"},
		{500, "rollup_error", ambiguous, outcome.FollowRetry, outcome.ReasonServerError, "rollup_error"},
	}
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	for _, tc := range cases {
		endpoint := server.Endpoint("/", deliverytest.None, deliverytest.Always(deliverytest.Response{Status: tc.status, Body: tc.body}))
		for _, channel := range []string{"", "#ops"} {
			sender := newSender(t, slack.Config{HTTP: httpcall.Config{URL: endpoint.URL()}, Channel: channel})
			got := sender.Send(t.Context(), newMessage())
			if got.Class != tc.class || got.Follow != tc.follow || got.Reason != tc.reason || got.HTTPStatus != tc.status || got.Receipt != "" {
				t.Errorf("%d %s: got %+v", tc.status, tc.body, got)
			}
			if !strings.Contains(got.Message, tc.wantMessage) {
				t.Errorf("%d %s: %q does not contain %q", tc.status, tc.body, got.Message, tc.wantMessage)
			}
		}
	}
}

func TestOnlyAThreadOfTheSameChannelIsUsed(t *testing.T) {
	t.Parallel()
	const inThread = `{"channel":"C0123456789","thread_ts":"1796115600.000100","reply_broadcast":true,"text":"Overdue"}`
	for _, tc := range []struct{ channel, receipt, want string }{
		{"C0123456789", "C0123456789/1796115600.000100", inThread},
		{"#ops", "C0123456789/1796115600.000100/#ops", inThread},
		{"#ops", "C0123456789/1796115600.000100", `{"channel":"#ops","text":"Overdue"}`},
		{"#ops", "C0123456789/1796115600.000100/#dev", `{"channel":"#ops","text":"Overdue"}`},
		{"C9", "C0123456789/1796115600.000100", `{"channel":"C9","text":"Overdue"}`},
		{"C9", "C9/1796115600", `{"channel":"C9","text":"Overdue"}`},
		{"C9", "C9/", `{"channel":"C9","text":"Overdue"}`},
		{"C9", "Q1ABCDEF", `{"channel":"C9","text":"Overdue"}`},
		{"C9", "", `{"channel":"C9","text":"Overdue"}`},
		{"", "C9/1796115600.000100", `{"text":"Overdue"}`},
	} {
		sender := newSender(t, slack.Config{HTTP: httpcall.Config{URL: "https://slack.example.com/"}, Channel: tc.channel})
		msg := newMessage()
		msg.Thread = tc.receipt
		preview, err := sender.Preview(msg)
		if err != nil {
			t.Fatal(err)
		}
		if _, got, _ := strings.Cut(preview, "\n\n"); got != tc.want {
			t.Errorf("%+v: got %s", tc, got)
		}
	}
}

func TestIncomingWebhookAcceptsResponsesOfCompatibleServices(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	for _, tc := range []struct {
		status int
		body   string
		want   outcome.Class
	}{
		{200, `{"success":true}`, outcome.Accepted},
		{200, `{"result":"success","msg":""}`, outcome.Accepted},
		{200, `{"status":"ok"}`, outcome.Accepted},
		{200, "", outcome.Accepted},
		{200, "{}", outcome.Accepted},
		{200, "OK\r\n", outcome.Accepted},
		{200, `"ok"`, outcome.Accepted},
		{204, "", outcome.Accepted},
		{200, `{"success":false,"error":"invalid-channel"}`, outcome.Rejected},
		{400, `{"success":true}`, outcome.Rejected},
		{200, `{"success":false}`, outcome.Ambiguous},
		{200, `{"success":false,"status":"ok"}`, outcome.Ambiguous},
		{200, `{"result":"error"}`, outcome.Ambiguous},
	} {
		endpoint := server.Endpoint("/", deliverytest.None, deliverytest.Always(deliverytest.Response{Status: tc.status, Body: tc.body}))
		if got := newSender(t, slack.Config{HTTP: httpcall.Config{URL: endpoint.URL()}}).Send(t.Context(), newMessage()); got.Class != tc.want {
			t.Errorf("%d %q: got %+v, want %s", tc.status, tc.body, got, tc.want)
		}
	}
}

func TestAnUnreadBodyIsNotAnEmptySuccess(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", "100") // The connection closes without the body.
	}))
	defer server.Close()
	if got := newSender(t, slack.Config{HTTP: httpcall.Config{URL: server.URL}}).Send(t.Context(), newMessage()); got.Class != outcome.Ambiguous {
		t.Errorf("got %+v", got)
	}
}
