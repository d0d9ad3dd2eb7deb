// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack

import (
	"cmp"
	"regexp"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// receiptForm is the form of receipts: the ID of the channel, the time by which Slack knows the
// first message of the thread, and the channel as it is configured, unless that is the ID.
var receiptForm = regexp.MustCompile(`^([A-Z][A-Z0-9]{1,31})/([0-9]{1,20}\.[0-9]{1,10})(?:/(.+))?$`)

// thread is a thread that a message can go into.
type thread struct{ channel, first string }

// receipt is the receipt of a message in a channel, whose ID this is; empty if Slack did not say it.
func receipt(channel, first string) string {
	receipt := channel + "/" + first
	if !receiptForm.MatchString(receipt) {
		return ""
	}
	return receipt
}

// threadOf is the thread that a receipt names. There is none if the message goes to another
// channel: people there know nothing of the thread.
func threadOf(receipt, channel string) (t thread, ok bool) {
	found := receiptForm.FindStringSubmatch(receipt)
	if found == nil || cmp.Or(found[3], found[1]) != channel {
		return thread{}, false
	}
	return thread{channel: found[1], first: found[2]}, true
}

// leaves tells whether a message that was refused in a thread may be taken outside of it. A thread
// can be locked, and its channel archived while another one has got its name.
func leaves(result outcome.Result) bool {
	if result.Class != outcome.Rejected || result.HTTPStatus == 0 {
		return false
	}
	switch result.Reason {
	case outcome.ReasonRefused, outcome.ReasonForbidden, outcome.ReasonEndpointNotFound, outcome.ReasonNotProcessed:
		return true
	}
	return false
}
