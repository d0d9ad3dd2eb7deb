// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack

import (
	"bytes"
	"regexp"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// memberID is the form of the ID of a person.
var memberID = regexp.MustCompile(`^[UW][A-Z0-9]+$`)

// addressees are the channel that a message goes to, and the person whom it mentions. The channel is
// empty for that of an incoming webhook, and the person for nobody.
func (s *Sender) addressees(msg delivery.Message) (channel, person string) {
	switch {
	case memberID.MatchString(msg.Recipient):
		return s.channel, msg.Recipient
	case msg.Recipient != "":
		return msg.Recipient, ""
	}
	return s.channel, ""
}

// mention puts a person before the blocks of a body, so that Slack notifies them. The list of blocks
// begins where it seems to: within a text, a quotation mark is escaped.
func mention(body []byte, person string) []byte {
	const blocks = `"blocks":[`
	return bytes.Replace(body, []byte(blocks), []byte(blocks+`{"type":"section","text":{"type":"mrkdwn","text":"<@`+person+`>"}},`), 1)
}

// aboutChannel tells whether an answer may be about the channel of a message, as opposed to the
// credential or the moment.
func aboutChannel(result outcome.Result) bool {
	switch result.Reason {
	case outcome.ReasonAccepted, outcome.ReasonEndpointNotFound, outcome.ReasonForbidden, outcome.ReasonInvalidMessage:
		return true
	}
	return false
}
