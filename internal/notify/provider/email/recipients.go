// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email

import (
	"cmp"
	"fmt"
	"net/mail"
	"net/textproto"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// recipientList tracks the delivery of one message to each of its recipients during an attempt.
type recipientList struct {
	// all has the state of each recipient. Those that this attempt sends to start without one.
	all []outcome.Recipient
	// isResumed reports whether an earlier attempt delivered the message to some recipients.
	isResumed bool
}

func newRecipientList(msg delivery.Message, to []*mail.Address) recipientList {
	list := recipientList{isResumed: len(msg.Progress) > 0}
	for _, address := range to {
		r := outcome.Recipient{ID: outcome.RecipientID(msg.Key, address.Address), Address: address.Address}
		for _, earlier := range msg.Progress {
			if earlier.ID == r.ID && earlier.State != outcome.RecipientDeferred {
				r.State = earlier.State
				r.Message = earlier.Message
			}
		}
		list.all = append(list.all, r)
	}
	return list
}

// listPending returns the recipients that have no result yet.
func (l recipientList) listPending() []*outcome.Recipient {
	var pending []*outcome.Recipient
	for i := range l.all {
		if l.all[i].State == "" {
			pending = append(pending, &l.all[i])
		}
	}
	return pending
}

// hasNothingToResend reports whether a resumed delivery has no recipient left in this attempt.
func (l recipientList) hasNothingToResend() bool {
	return l.isResumed && len(l.listPending()) == 0
}

// setPendingState sets the same result for all pending recipients.
func (l recipientList) setPendingState(state outcome.RecipientState, message string) {
	for _, r := range l.listPending() {
		r.State = state
		r.Message = message
	}
}

// summarize returns the result of an attempt after which every recipient has a state and at least one has received the
// message. class is Accepted if this attempt delivered a copy.
func (l recipientList) summarize(class outcome.Class) outcome.Result {
	result := outcome.Result{
		Class:      class,
		Follow:     outcome.FollowDeadLetter,
		Reason:     outcome.ReasonPartiallyDelivered,
		Recipients: l.all,
	}
	var failures []string
	for _, r := range l.all {
		if r.State == outcome.RecipientDeferred {
			result.Follow = outcome.FollowRetry
			result.Reason = outcome.ReasonRecipientsDeferred
		}
		if r.State != outcome.RecipientAccepted {
			failures = append(failures, "; not sent to "+r.Address+": "+cmp.Or(r.Message, "rejected earlier"))
		}
	}
	if len(failures) == 0 {
		result.Class = outcome.Accepted
		result.Follow = outcome.FollowNone
		result.Reason = outcome.ReasonAccepted
	}
	accepted := len(l.all) - len(failures)
	result.Message = fmt.Sprintf("accepted for %d of %d recipients%s", accepted, len(l.all), strings.Join(failures, ""))
	return result
}

// classifyRecipientError returns the state of a recipient after a negative reply to RCPT.
func classifyRecipientError(reply *textproto.Error) outcome.RecipientState {
	// Some servers report their limit of recipients per message as permanent (RFC 5321 section 4.5.3.1.10).
	isOverLimit := strings.HasPrefix(reply.Msg, "5.5.3 ") || strings.Contains(strings.ToLower(reply.Msg), "too many recipients")
	if reply.Code < 500 || isOverLimit || findLimit(reply, stepRcpt) == senderQuota {
		return outcome.RecipientDeferred
	}
	return outcome.RecipientRejected
}

// rankRecipientError returns a lower number for a reply that should determine the result if the server accepts no
// recipient. A failure that can end by itself takes precedence over a permanent one.
func rankRecipientError(reply *textproto.Error) int {
	const (
		rankFirst           = 0
		rankBeforePermanent = 499
	)
	switch found := findLimit(reply, stepRcpt); {
	case found == senderQuota:
		return rankFirst
	case found == fullMailbox && reply.Code >= 500:
		return rankBeforePermanent
	}
	return reply.Code // 4xx comes before 5xx.
}
