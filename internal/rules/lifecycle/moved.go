// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// isFinishedAfterMove reports whether an edited message shows a move, and a user has now completed or cancelled that deadline.
// The message would otherwise keep offering its link. Call it only if inc has a follow-up.
func (v incidents) isFinishedAfterMove(item *v1alpha1.WorkItem, d Decision, inc *incident) bool {
	editsMessages := inc.provider.UpdatesInPlace && !inc.provider.HasTickets
	if !editsMessages || v.findLastMessage(inc.trigger.ProviderName) != inc {
		return false
	}
	if inc.trigger.Deadline != committedDeadline(&item.Status) {
		return false // The move began the next deadline, which has its own thread.
	}
	last := inc.followUps[len(inc.followUps)-1]
	if last.Cleared == nil || last.Cleared.Reason != v1alpha1.ClearRescheduled {
		return false
	}
	reason := clearReason(item, d)
	return reason == v1alpha1.ClearCompleted || reason == v1alpha1.ClearCancelled
}
