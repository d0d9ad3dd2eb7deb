// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack

import (
	"context"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// shouldEditRoot reports whether a message needs a second request, which copies it to the first message of its thread.
// spec.rateLimit does not count that request.
func (s *Sender) shouldEditRoot(msg delivery.Message) bool {
	if !s.editsMessages || msg.Root == "" {
		return false
	}
	if !msg.IsFollowUp {
		// After a reassignment to another channel, the outcome would never reach this root.
		channel, _ := s.resolveRecipient(msg)
		_, isInThread := parseThread(msg.Root, channel)
		return isInThread
	}
	if _, _, isEditable := parseEditable(msg.Thread); !isEditable || !msg.CanReplace {
		return false // The body was rendered as a reply, without the item's details and its link.
	}
	return msg.Root != msg.Thread
}

// sendAfterRoot sends a follow-up. No message may come after it, so a transient failure of the root's edit is retried. That
// edit is first because it is safe to repeat, whereas the follow-up may have to be a reply.
func (s *Sender) sendAfterRoot(ctx context.Context, msg delivery.Message) outcome.Result {
	root := s.editRoot(ctx, msg)
	isRefused := shouldLeaveThread(root) // A user may have deleted the root, for example.
	if root.Class != outcome.Accepted && !isRefused {
		return root
	}
	return s.addRootFailure(s.sendMessage(ctx, msg), root)
}

// sendBeforeRoot sends a message that asks for action. A failure of the root's edit must neither delay nor repeat it, so
// the root is then left to the next message.
func (s *Sender) sendBeforeRoot(ctx context.Context, msg delivery.Message) outcome.Result {
	result := s.sendMessage(ctx, msg)
	if result.Class != outcome.Accepted {
		return result
	}
	return s.addRootFailure(result, s.editRoot(ctx, msg))
}

func (s *Sender) editRoot(ctx context.Context, msg delivery.Message) outcome.Result {
	editor := s.Sender
	editor.Request = buildEdit
	msg.Thread = msg.Root
	return editor.Send(ctx, msg)
}

// addRootFailure notes in the result of a message that its root is out of date, unless the root's edit was accepted.
func (s *Sender) addRootFailure(result, root outcome.Result) outcome.Result {
	if root.Class != outcome.Accepted {
		result.Message = s.Client.Redactor().Text(result.Message + "; editing the thread's first message failed: " + root.Message)
	}
	return result
}
