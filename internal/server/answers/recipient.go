// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// findRecipient returns to whom a link was sent, or "" if the history does not show that. The token cannot contain it, because
// the recipient is selected after the message is rendered.
func findRecipient(item *v1alpha1.WorkItem, who actor) v1alpha1.Recipient {
	h := item.Status.History
	if h == nil {
		return ""
	}
	for i, d := range h.Deliveries {
		if apiutil.TimeOf(d.Time).Before(who.Since) {
			continue // The delivery is older than the link.
		}
		if i == 0 && h.DroppedDeliveries > 0 {
			return "" // The delivery of the link may be among those that were dropped.
		}
		if d.ProviderName == who.Provider && d.Result == v1alpha1.NotificationSent {
			return d.Recipient
		}
	}
	return ""
}

// describeHandover returns a notice if an item has another assignee than when a link was sent, and nil otherwise.
func describeHandover(item *v1alpha1.WorkItem, who actor, now time.Time) *ui.Sentence {
	for _, a := range history.Of(item, now).Actions {
		if a.Type != v1alpha1.ActionAssigned || !a.RecordedTime.After(who.Since) {
			continue
		}
		if a.PreviousAssignee != nil && apiutil.IsSameAssignee(*a.PreviousAssignee, item.Spec.Assignee) {
			break // The item is back with the assignee that it had when the link was sent.
		}
		if item.Spec.Assignee == "" {
			return &ui.Sentence{Before: "This item was unassigned after your notification."}
		}
		return &ui.Sentence{Before: "This item has a new owner since your notification: " + item.Spec.Assignee + "."}
	}
	return nil
}
