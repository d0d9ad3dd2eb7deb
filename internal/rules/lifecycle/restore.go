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

// listPreviousUIDs returns the desired status.previousUIDs.
func listPreviousUIDs(item *v1alpha1.WorkItem) []types.UID {
	uids := slices.Clone(item.Status.PreviousUIDs)
	if intent.IsRestored(item) {
		uids = append(uids, intent.StatusUID(item))
	}
	excess := max(0, len(uids)-maxPreviousUIDs)
	return uids[excess:]
}

// rekeyRestored gives new keys to the restored intents that need an outbox, because an outbox's key must contain the
// UID of its item (I3). That includes Held intents, so that a user can still decide about them. Finished intents keep
// their keys, and are therefore not sent again.
func rekeyRestored(item *v1alpha1.WorkItem, intents []v1alpha1.Intent) {
	for i := range intents {
		in := &intents[i]
		needsOutbox := intent.IsPending(in.Phase) || in.Phase == v1alpha1.NotificationHeld
		hasCurrentKey := intent.UIDOfKey(in.IdempotencyKey) == item.UID
		if !needsOutbox || hasCurrentKey {
			continue
		}
		id := intent.IdentityIn(item, in)
		renameTrigger(intents[i+1:], in.OutboxName, id.Name())
		// PreviousKey records that the notification may have been sent under its old key. That does not apply to an
		// intent that is superseded in the backup and was revived since.
		backedUp := item.Status.Notification(in.OutboxName)
		if backedUp != nil && backedUp.Phase != v1alpha1.NotificationSuperseded {
			in.PreviousKey = cmp.Or(in.PreviousKey, in.IdempotencyKey)
		}
		in.OutboxName = id.Name()
		in.IdempotencyKey = id.Key()
		if in.Phase == v1alpha1.NotificationHeld {
			in.Reason = "" // It described the old outbox. On a pending intent, a reason would mean that it is suppressed.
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
			in.Cleared = &v1alpha1.Clearing{Reason: in.Cleared.Reason, OutboxName: to} // The committed status shares the old one.
		}
	}
}

// retriggerResolved fires a repeat for an overdue item that was deleted and then restored. The deletion has resolved its
// incidents, so it would otherwise be overdue without alerting anyone.
func retriggerResolved(d *Decision, item *v1alpha1.WorkItem, providers Providers) {
	if !intent.IsRestored(item) {
		// A reconcile evaluates the item again after adopting its status. The providers still have WasResolvedByDeletion
		// then, but the repeat has fired.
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
