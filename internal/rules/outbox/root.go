// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// FindRootToEdit returns the receipt of a thread's first message if that must show the outbox's message too, or else "".
// thread is the receipt of the message that the outbox replies to or replaces.
//
// The root stays as it was posted until the first follow-up. From then on it follows every message, or it would still
// show "Completed" after a user has undone the completion.
func FindRootToEdit(f Facts, thread string) string {
	if f.Item == nil || !apiutil.EditsMessages(f.Provider) {
		return ""
	}
	own := FindIntent(f)
	var root, latest string
	hasFollowUp := false
	for i := range f.Item.Status.Notifications {
		in := &f.Item.Status.Notifications[i]
		if !intent.IsSameThread(in, own) {
			continue
		}
		if in.Phase != v1alpha1.NotificationSuperseded {
			latest = in.OutboxName
		}
		if intent.IsFollowUp(in.Transition) {
			hasFollowUp = true
		}
		receipt := in.Receipt
		if ob := findOutboxOf(f, in); ob != nil {
			receipt = ob.Status.Receipt // The item may not have copied it yet.
		}
		if apiutil.IsEditableRoot(receipt, thread) {
			root = receipt
		}
	}
	if !hasFollowUp {
		return ""
	}
	isReplayed := f.Outbox.Status.Decision != nil
	if isReplayed && latest != f.Outbox.Name {
		return "" // A replay can follow a later notification that has failed, and must not hide the later state.
	}
	return root
}
