// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// maxPreviousUIDs is the schema's limit for status.previousUIDs.
const maxPreviousUIDs = 8

// listPreviousUIDs returns the desired status.previousUIDs: the UIDs that the item had before its restores, oldest first.
// They keep an acknowledgement that names one of them valid; see intent.HasUID.
func listPreviousUIDs(item *v1alpha1.WorkItem) []types.UID {
	uids := slices.Clone(item.Status.PreviousUIDs)
	if intent.IsRestored(item) {
		uids = append(uids, intent.StatusUID(item))
	}
	excess := max(0, len(uids)-maxPreviousUIDs)
	return uids[excess:]
}

// rekeyRestored gives new keys and outbox names to the unfinished intents of an item that was restored from a backup. The
// item has a new UID, and the key of an outbox must contain the UID of its item (guarantee I3). A Held intent counts as
// unfinished, because a user needs an outbox to decide about it. Other finished intents keep their keys, and are not sent
// again.
func rekeyRestored(item *v1alpha1.WorkItem, intents []v1alpha1.Intent) {
	for i := range intents {
		in := &intents[i]
		needsOutbox := intent.IsPending(in.Phase) || in.Phase == v1alpha1.NotificationHeld
		hasCurrentKey := intent.UIDOfKey(in.IdempotencyKey) == item.UID
		if !needsOutbox || hasCurrentKey {
			continue
		}
		id := intent.IdentityIn(item, in)
		renameTrigger(intents[i+1:], in.OutboxName, id.Name()) // Follow-ups always come after their trigger.
		// PreviousKey records that the notification may have been sent under its old key after the backup was taken. An
		// intent that the backup shows as superseded was not waiting to be sent, so it gets no PreviousKey when it is
		// revived.
		backedUp := item.Status.Notification(in.OutboxName)
		if backedUp != nil && backedUp.Phase != v1alpha1.NotificationSuperseded {
			in.PreviousKey = cmp.Or(in.PreviousKey, in.IdempotencyKey)
		}
		in.OutboxName = id.Name()
		in.IdempotencyKey = id.Key()
		if in.Phase == v1alpha1.NotificationHeld {
			// The reason explains why the old outbox was held. The intent becomes pending below, and a pending intent with a
			// reason counts as suppressed.
			in.Reason = ""
		}
		in.Phase = v1alpha1.NotificationRecorded
	}
}

// renameTrigger updates the follow-ups that name a trigger's outbox.
func renameTrigger(intents []v1alpha1.Intent, from, to string) {
	for i := range intents {
		in := &intents[i]
		if in.Acknowledges == from {
			in.Acknowledges = to
		}
		if in.Cleared != nil && in.Cleared.OutboxName == from {
			// The committed status points to the same Clearing, so the Clearing is replaced instead of modified.
			in.Cleared = &v1alpha1.Clearing{Reason: in.Cleared.Reason, OutboxName: to}
		}
	}
}

// retriggerResolved fires a repeat for an overdue item that was deleted and then restored from a backup. The deletion has
// resolved the item's incidents. Without the repeat, the item would be overdue and alert no one.
func retriggerResolved(d *Decision, item *v1alpha1.WorkItem, providers Providers) {
	if !intent.IsRestored(item) {
		// The repeat fires only in the write that adopts the restored status. The same reconcile then evaluates the item
		// again with WasResolvedByDeletion still set, and must not fire a second repeat.
		return
	}
	var targets []v1alpha1.NotifyTarget
	for _, in := range item.Status.Notifications {
		if !providers[in.ProviderName].WasResolvedByDeletion || !intent.IsAboutOverdue(&in, d.Occurrence) {
			continue
		}
		target := v1alpha1.NotifyTarget{ProviderName: in.ProviderName}
		if !slices.Contains(targets, target) {
			targets = append(targets, target)
		}
	}
	fireRepeat(d, item, ordinaryRepeat, targets)
}
