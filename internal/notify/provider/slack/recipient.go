// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack

import (
	"bytes"
	"cmp"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// resolveRecipient returns the channel to post to and the mention in Slack's markup. The channel is empty for an
// incoming webhook's own channel, and the mention is empty if there is none.
func (s *Sender) resolveRecipient(msg delivery.Message) (channel, mention string) {
	if apiutil.IsSlackMention(msg.Recipient) {
		return s.channel, formatMention(msg.Recipient)
	}
	return cmp.Or(msg.Recipient, s.channel), formatMention(msg.Mention)
}

// formatMention returns a mention in Slack's markup, or "" for any other recipient.
func formatMention(to string) string {
	switch {
	case !apiutil.IsSlackMention(to):
		return ""
	case to[0] == '@':
		return "<!" + to[1:] + ">"
	case to[0] == 'S':
		return "<!subteam^" + to + ">"
	}
	return "<@" + to + ">"
}

// addMention prepends a block with a mention, so that Slack notifies the recipient. The byte search cannot match user
// text, because quotation marks in JSON strings are escaped.
func addMention(body []byte, mention string) []byte {
	const blocks = `"blocks":[`
	mentionBlock := `{"type":"section","text":{"type":"mrkdwn","text":"` + mention + `"}}`
	return bytes.Replace(body, []byte(blocks), []byte(blocks+mentionBlock+","), 1)
}

// isChannelSpecific reports whether a result may be specific to the message's channel, rather than caused by the
// credentials or a transient failure.
func isChannelSpecific(result outcome.Result) bool {
	switch result.Reason {
	case outcome.ReasonAccepted, outcome.ReasonEndpointNotFound, outcome.ReasonForbidden, outcome.ReasonInvalidMessage:
		return true
	}
	return false
}
