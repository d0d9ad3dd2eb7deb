// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack

import (
	"bytes"
	"regexp"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// memberID matches a Slack member ID.
var memberID = regexp.MustCompile(`^[UW][A-Z0-9]+$`)

// resolveRecipient returns the channel to post to and the member to mention. The channel is empty for an incoming
// webhook's own channel, and the member is empty if there is no mention.
func (s *Sender) resolveRecipient(msg delivery.Message) (channel, member string) {
	switch {
	case memberID.MatchString(msg.Recipient):
		return s.channel, msg.Recipient
	case msg.Recipient != "":
		return msg.Recipient, ""
	}
	return s.channel, ""
}

// addMention prepends a block that mentions a member, so that Slack notifies them. The byte search cannot match user
// text, because quotation marks in JSON strings are escaped.
func addMention(body []byte, member string) []byte {
	const blocks = `"blocks":[`
	return bytes.Replace(body, []byte(blocks), []byte(blocks+`{"type":"section","text":{"type":"mrkdwn","text":"<@`+member+`>"}},`), 1)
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
