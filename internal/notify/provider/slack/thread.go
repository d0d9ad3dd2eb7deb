// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack

import (
	"cmp"
	"regexp"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// receiptPattern matches a receipt: the channel ID, the timestamp of the thread's first message, the configured channel
// unless it equals the ID, and the message's own timestamp if it may be edited.
var receiptPattern = regexp.MustCompile(`^([A-Z][A-Z0-9]{1,31})/([0-9]{1,20}\.[0-9]{1,10})(?:/([^@]+))?(?:@([0-9]{1,20}\.[0-9]{1,10}))?$`)

// The capture groups of receiptPattern.
const (
	receiptChannelID = iota + 1
	receiptFirstTimestamp
	receiptConfiguredChannel
	receiptOwnTimestamp
)

// thread identifies a Slack thread by its channel ID and the timestamp of its first message.
type thread struct{ channel, first string }

// parseEditable returns the channel ID and the timestamp of the message that a receipt refers to. ok is false if that
// message must not be edited.
func parseEditable(receipt string) (channel, timestamp string, ok bool) {
	found := receiptPattern.FindStringSubmatch(receipt)
	if found == nil {
		return "", "", false
	}
	channel = found[receiptChannelID]
	timestamp = found[receiptOwnTimestamp]
	return channel, timestamp, timestamp != ""
}

// formatReceipt builds a receipt from a channel ID and a message timestamp. It returns "" if Slack's response lacked
// valid ones.
func formatReceipt(channel, first string) string {
	receipt := channel + "/" + first
	if !receiptPattern.MatchString(receipt) {
		return ""
	}
	return receipt
}

// parseThread returns the thread that a receipt refers to. ok is false if the message goes to a different channel,
// where that thread is not visible.
func parseThread(receipt, channel string) (t thread, ok bool) {
	found := receiptPattern.FindStringSubmatch(receipt)
	if found == nil {
		return thread{}, false
	}
	configuredChannel := cmp.Or(found[receiptConfiguredChannel], found[receiptChannelID])
	if configuredChannel != channel {
		return thread{}, false
	}
	return thread{channel: found[receiptChannelID], first: found[receiptFirstTimestamp]}, true
}

// shouldLeaveThread reports whether a message that was rejected in a thread might be accepted outside it. The thread
// may be locked, or its channel archived and the name reused for another.
func shouldLeaveThread(result outcome.Result) bool {
	if result.Class != outcome.Rejected || result.HTTPStatus == 0 {
		return false
	}
	switch result.Reason {
	case outcome.ReasonRefused, outcome.ReasonForbidden, outcome.ReasonEndpointNotFound, outcome.ReasonNotProcessed:
		return true
	}
	return false
}
