// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// buildIntents returns the existing intents plus those of the transitions that fire now. A transition and its intents
// are therefore committed in one write (I2).
func buildIntents(f Facts, d Decision, syncOutboxes bool) []v1alpha1.Intent {
	var intents []v1alpha1.Intent
	// A copy is detached only once, in the write that adopts its status. After that write, IsRestored is false.
	if f.IsCopy && intent.IsRestored(f.Item) {
		intents = detachCopy(f.Item)
	} else {
		intents = slices.Clone(f.Item.Status.Notifications)
	}
	rekeyRestored(f.Item, intents)
	adoptIntents(f.Item, d, intents)
	settleLateCleared(d, intents)

	firstNew := len(intents)
	intents = appendKeptEscalations(&d, intents)
	intents = appendFired(f, d, intents)
	intents = appendReplacements(f, d, intents)
	// Only a new repeat can join an incident. A committed repeat may have an outbox already, so its key must not change.
	for i := firstNew; i < len(intents); i++ {
		if in := &intents[i]; in.Transition == v1alpha1.TransitionRepeated {
			joinAlertingIncident(f, d, in, intents[:firstNew])
		}
	}
	recordIncidents(f, intents) // Before the results are copied: a trigger that finishes in this write needs its key too.

	for i := range intents[:firstNew] {
		in := &intents[i]
		if ob := f.Outboxes[in.OutboxName]; syncOutboxes && ob != nil {
			syncWithOutbox(f, d, in, ob)
			recordTicketRead(intents[:i], ob)
		}
		markDeletedOutbox(in, f.AbsentOutboxes[in.OutboxName] && !intent.IsResolve(in)) // A failed resolve gets a new outbox.
		markUnknownTicket(f, in)
		if !intent.IsPending(in.Phase) && intent.IsReplaced(intents, in) {
			// A later notification replaces this finished reminder or repeat, so it must not be revived. applySuppression
			// could revive it by mistake, because that function does not see a replacement that this write adds.
			continue
		}
		applySuppression(in, f.Item, d, f.AbsentOutboxes[in.OutboxName])
	}
	markReplaced(intents)

	intents = reconcileFollowUps(f, d, intents)
	intents = reconcileTickets(f, d, intents)
	orderNewIntents(d, intents[firstNew:])
	markWithdrawn(intents)

	// An intent that was revived above may still have its key from before a restore, and may have no incident key.
	rekeyRestored(f.Item, intents)
	recordIncidents(f, intents)

	if syncOutboxes {
		recordUnconfirmedTickets(f, intents)
		recordTicketEndPolicies(f, intents) // Not worth a write of its own.
		intents = prune(f, d, intents)
	}
	return intents
}

// orderNewIntents moves the new follow-ups of an ended deadline before the new intents of the current one. Otherwise a chat could
// get "Overdue" and then "Completed". Reminders come last, because a Cleared withdraws those that precede it.
func orderNewIntents(d Decision, added []v1alpha1.Intent) {
	var ended, current, reminders []v1alpha1.Intent
	for _, in := range added {
		switch {
		case in.Deadline != d.Deadline:
			ended = append(ended, in)
		case in.Transition == v1alpha1.TransitionReminder && d.Edit.HasMoved:
			reminders = append(reminders, in)
		default:
			current = append(current, in)
		}
	}
	copy(added, slices.Concat(ended, current, reminders))
}

// appendFired appends an intent for each provider of each transition that fires now.
func appendFired(f Facts, d Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	for _, fired := range slices.Concat(d.Added, d.Fired) {
		for _, target := range fired.Notify {
			in := fired.newIntent(f.Item, d, target, f.Now)
			// The intent can exist already if a user has lowered status.occurrence manually.
			exists := slices.ContainsFunc(intents, func(other v1alpha1.Intent) bool { return other.OutboxName == in.OutboxName })
			if !exists {
				intents = append(intents, in)
			}
		}
	}
	return intents
}

// newIntent returns the intent that notifies one provider of the transition.
func (f Firing) newIntent(item *v1alpha1.WorkItem, d Decision, target v1alpha1.NotifyTarget, now time.Time) v1alpha1.Intent {
	occurrence := d.Occurrence
	if f.Transition == v1alpha1.TransitionReminder {
		occurrence++ // A reminder belongs to the upcoming occurrence.
	}
	in := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: f.Transition, Level: f.Level, Detail: f.Detail,
		Occurrence: occurrence, Provider: target.ProviderName,
	}, now)
	in.Deadline = d.Deadline
	in.Cause = f.Cause
	return in
}
