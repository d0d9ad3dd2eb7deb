// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/slack"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

func TestFailedEditOfTheRoot(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		isFollowUp bool
		code       string
		want       outcome.Follow
	}{
		"a follow-up is retried":          {true, "ratelimited", outcome.FollowRetry},
		"a deleted root blocks nothing":   {true, "message_not_found", outcome.FollowNone},
		"an escalation is not sent twice": {false, "internal_error", outcome.FollowNone},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			respond := func(call deliverytest.Call) deliverytest.Response {
				if strings.Contains(string(call.Body), `"ts":"1.1"`) {
					return deliverytest.Response{Body: `{"ok":false,"error":"` + tc.code + `"}`}
				}
				return deliverytest.Response{Body: `{"ok":true,"channel":"C1","ts":"1.2"}`}
			}
			server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
			server.Endpoint("/api/chat.update", deliverytest.None, respond)
			posts := server.Endpoint("/api/chat.postMessage", deliverytest.None, respond)
			sender := newSender(t, slack.Config{HTTP: httpcall.Config{URL: posts.URL()}, Channel: "C1", EditsMessages: true})
			msg := newMessage()
			msg.Root = "C1/1.1@1.1"
			msg.Thread = "C1/1.1@1.2"
			msg.IsFollowUp = tc.isFollowUp
			msg.CanReplace = tc.isFollowUp
			if got := sender.Send(t.Context(), msg); got.Follow != tc.want || !strings.Contains(got.Message, tc.code) {
				t.Errorf("got %+v, want %s and a message with %s", got, tc.want, tc.code)
			}
		})
	}
}
