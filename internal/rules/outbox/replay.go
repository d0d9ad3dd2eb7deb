// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// isReplayed reports whether a user has replayed an outbox. It is also true after MarkSent or Abandon, but the outbox has
// then finished.
func isReplayed(ob *v1alpha1.NotificationOutbox) bool { return ob.Status.Decision != nil }

// IsReplayedEvent reports whether a user has replayed an outbox to a webhook, which gets it even if it is out of date.
func IsReplayedEvent(ob *v1alpha1.NotificationOutbox) bool {
	return isReplayed(ob) && apiutil.TraitsOf(ob.Spec.Payload.Format).WantsEveryEvent
}

// isTriggerForUsers reports whether an outbox is a reminder, an overdue notification, an escalation or a repeat, and is not a
// webhook event. Such a message must be true when it arrives, even if it is replayed.
func isTriggerForUsers(ob *v1alpha1.NotificationOutbox) bool {
	return !intent.IsFollowUp(ob.Spec.Transition) && !apiutil.TraitsOf(ob.Spec.Payload.Format).WantsEveryEvent
}

// isMessageForUsers reports whether an outbox is a trigger for users, or a follow-up by email or in a chat. The follow-up of an
// incident or a ticket is not: it is needed however late it is, because it closes something at the receiver.
func isMessageForUsers(ob *v1alpha1.NotificationOutbox) bool {
	if intent.IsFollowUp(ob.Spec.Transition) && (apiutil.HasIncident(ob) || HasTicket(ob)) {
		return false
	}
	return !apiutil.TraitsOf(ob.Spec.Payload.Format).WantsEveryEvent
}

// checkReplay supersedes a replayed message that the item has moved past. The status prunes a failed repeat once another
// follows, so a missing intent means that it was replaced.
func checkReplay(f Facts) (Decision, bool) {
	if !isReplayed(f.Outbox) || !isMessageForUsers(f.Outbox) {
		return Decision{}, false
	}
	if intent.IsFollowUp(f.Outbox.Spec.Transition) {
		return checkReplayedFollowUp(f)
	}
	notification := f.Item.Status.Notification(f.Outbox.Name)
	if notification == nil {
		return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonOutdated), true
	}
	if !intent.Applies(f.Item, notification) {
		return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonLapsed), true
	}
	if apiutil.HasIncident(f.Outbox) && intent.IsAcknowledged(f.Item) && apiutil.MayHaveArrived(f.Outbox) {
		// The operator has not waited with its follow-up, so nothing would acknowledge the incident that the replay opens.
		return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonLapsed), true
	}
	return Decision{}, false
}

// DescribeStaleReplay returns why a replay of a trigger is rejected as out of date, or "" if it is not. Applying that replay
// would only supersede the outbox, and so hide its failure. f.Item must not come from a cache.
func DescribeStaleReplay(f Facts) string {
	if !isTriggerForUsers(f.Outbox) {
		return ""
	}
	replayed := f.Outbox.DeepCopy()
	replayed.Status = RecordDecision(f.Outbox, f.Provider, nil, v1alpha1.Decision{Action: v1alpha1.DecisionReplay}, f.Now)
	f.Outbox = replayed
	f.IsItemLive = true
	d := runChecks(f, checkIntent, checkReplaced, checkSuppression, checkReplay)
	if d.Action != Finish {
		return ""
	}
	return "out of date (" + d.Reason + "): " + cmp.Or(d.Message, finishMessages[d.Reason])
}

// SortForReplay reorders outboxes that are sorted oldest first. The triggers of one item to one provider swap places, so that
// the newest is replayed first and supersedes the others. Otherwise a user would get "Overdue" and "Still overdue" at once.
func SortForReplay(outboxes []v1alpha1.NotificationOutbox) {
	type queue struct{ item, provider string }
	positions := map[queue][]int{}
	for i := range outboxes {
		if ob := &outboxes[i]; isTriggerForUsers(ob) {
			key := queue{ob.Spec.WorkItemRef.Name, ob.Spec.ProviderName}
			positions[key] = append(positions[key], i)
		}
	}
	for _, places := range positions {
		for n, first := range places[:len(places)/2] {
			last := places[len(places)-1-n]
			outboxes[first], outboxes[last] = outboxes[last], outboxes[first]
		}
	}
}
