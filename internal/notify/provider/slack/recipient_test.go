// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
)

func TestChannelOverride(t *testing.T) {
	t.Parallel()
	for _, own := range []string{"#payments", "C0PAY"} {
		ops, payments := &channels.Channel{ID: "C0OPS", Name: "ops"}, &channels.Channel{ID: "C0PAY", Name: "payments"}
		w := startWorkspace(t, ops, payments)
		sender := openBot(t, w, "#ops")
		msg := renderMessage(overdue(), "")
		msg.Recipient = own
		got := send(t, w, sender, msg)
		receipt := expectAccepted(t, got)
		if !got.IsRecipientSpecific {
			t.Errorf("%s: the result is not marked as recipient-specific", own)
		}
		msg = renderMessage(escalated(), receipt)
		msg.Recipient = own
		expectAccepted(t, send(t, w, sender, msg))
		if len(ops.Posts) != 0 || len(payments.Posts) != 2 || payments.Posts[1].Thread != payments.Posts[0].Time {
			t.Errorf("%s: got %+v and %+v", own, ops.Posts, payments.Posts)
		}
		// The thread does not exist in the default channel.
		expectAccepted(t, send(t, w, sender, renderMessage(escalated(), receipt)))
		if len(ops.Posts) != 1 || ops.Posts[0].Thread != "" {
			t.Errorf("%s: the default channel has %+v", own, ops.Posts)
		}

		w.change(func() { payments.Archived = true })
		msg.Thread = ""
		if got := send(t, w, sender, msg); got.Class != outcome.Rejected || !got.IsRecipientSpecific || !strings.Contains(got.Message, "is_archived") {
			t.Errorf("%s: got %+v", own, got)
		}
	}
}

// A credential error affects all recipients.
func TestInvalidTokenIsNotAttributedToRecipient(t *testing.T) {
	t.Parallel()
	w := startWorkspace(t, &channels.Channel{ID: "C0PAY", Name: "payments"})
	sender, err := open(t, map[string]string{"slack/token": "xoxb-revoked"}, `{tokenFrom: {secretKeyRef: {name: slack, key: token}}, channel: "#ops", apiURL: "`+w.URL+`/api"}`)
	if err != nil {
		t.Fatal(err)
	}
	msg := renderMessage(overdue(), "")
	msg.Recipient = "#payments"
	if got := send(t, w, sender, msg); got.Reason != outcome.ReasonUnauthorized || got.IsRecipientSpecific {
		t.Errorf("got %+v", got)
	}
}

func TestMemberIsMentioned(t *testing.T) {
	t.Parallel()
	ops := &channels.Channel{ID: "C0OPS", Name: "ops"}
	w := startWorkspace(t, ops)
	hook, err := open(t, map[string]string{"slack/url": w.URL + "/services/T0/B0/secret"}, `{webhookURLFrom: {secretKeyRef: {name: slack, key: url}}}`)
	if err != nil {
		t.Fatal(err)
	}
	event := overdue()
	// User text must not create a mention or be mistaken for the insertion point.
	event.Data.Title = `"blocks":[ <@U0EVE>`
	event.Data.Assignee, event.Data.Description = event.Data.Title, `{"type":"section","text":{"type":"mrkdwn","text":"<@U0EVE>"}}`
	receipt := ""
	for i, sender := range []delivery.Previewer{openBot(t, w, "#ops"), openBot(t, w, "#ops"), hook} {
		msg := renderMessage(event, receipt)
		msg.Recipient = "U0614TZR7"
		got := send(t, w, sender, msg)
		receipt = expectAccepted(t, got)
		if post := ops.Posts[i]; got.IsRecipientSpecific || !slices.Equal(post.Notified, []string{"U0614TZR7"}) || post.Notification != "Overdue: "+event.Data.Title {
			t.Errorf("%d: got %+v, %+v", i, got, post)
		}
	}
	if ops.Posts[1].Thread != ops.Posts[0].Time {
		t.Error("a mention changed the thread")
	}
}

func TestAnIncomingWebhookHasOneChannel(t *testing.T) {
	t.Parallel()
	ops := &channels.Channel{ID: "C0OPS", Name: "ops"}
	w := startWorkspace(t, ops)
	hook, err := open(t, map[string]string{"slack/url": w.URL + "/services/T0/B0/secret"}, `{webhookURLFrom: {secretKeyRef: {name: slack, key: url}}}`)
	if err != nil {
		t.Fatal(err)
	}
	msg := renderMessage(overdue(), "")
	msg.Recipient = "#payments" // Left over from when the provider used a bot token.
	if got := send(t, w, hook, msg); got.Class != outcome.Rejected || !got.IsRecipientSpecific || len(ops.Posts) > 0 {
		t.Errorf("got %+v, %+v", got, ops.Posts)
	}
}

func TestGroupsAndBroadcastsAreMentioned(t *testing.T) {
	t.Parallel()
	for recipient, want := range map[string]string{"S0614TZR7": "S0614TZR7", "@here": "here", "@channel": "channel"} {
		ops := &channels.Channel{ID: "C0OPS", Name: "ops"}
		w := startWorkspace(t, ops)
		event := overdue()
		event.Data.Title, event.Data.Description = "<!everyone> <!subteam^S0EVE>", "<!here>"
		msg := renderMessage(event, "")
		msg.Recipient = recipient
		expectAccepted(t, send(t, w, openBot(t, w, "#ops"), msg))
		if got := ops.Posts[0].Notified; !slices.Equal(got, []string{want}) {
			t.Errorf("%s: the post mentions %q", recipient, got)
		}
	}
}

func TestQuietFollowUpsStayInTheThread(t *testing.T) {
	t.Parallel()
	for setting, isQuiet := range map[string]bool{"": false, "followUps: Broadcast,": false, "followUps: Quiet,": true} {
		ops := &channels.Channel{ID: "C0OPS", Name: "ops"}
		w := startWorkspace(t, ops)
		sender, err := open(t, map[string]string{"slack/token": channels.Token},
			`{`+setting+` tokenFrom: {secretKeyRef: {name: slack, key: token}}, channel: "#ops", apiURL: "`+w.URL+`/api"}`)
		if err != nil {
			t.Fatal(err)
		}
		receipt := ""
		for _, event := range []message.Event{overdue(), escalated(), cleared()} {
			msg := renderMessage(event, receipt)
			msg.Recipient, msg.IsFollowUp = "U0614TZR7", event.Type == message.TypeCleared
			receipt = expectAccepted(t, send(t, w, sender, msg))
		}
		if escalation := ops.Posts[1]; !escalation.Shown || len(escalation.Notified) != 1 {
			t.Errorf("%q: the escalation is quiet: %+v", setting, escalation)
		}
		if last := ops.Posts[2]; last.Thread != ops.Posts[0].Time || last.Shown == isQuiet || (len(last.Notified) == 0) != isQuiet {
			t.Errorf("%q: the follow-up is %+v", setting, last)
		}
	}
}
