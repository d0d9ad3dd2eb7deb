// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// Lineage describes where an item's status comes from. Several items have the same status if a backup is restored next to
// the original, or is restored twice. Only one of these items may act on the incidents in that status. The other items are
// copies; see IsCopyOf.
type Lineage struct {
	UID     types.UID
	Created time.Time
	// IsRestored is true if the item has not adopted its status yet.
	IsRestored bool
	// IncidentUIDs are the item's own UID, the UID for which its status was written, and the UIDs in its incident keys. Two
	// items that share one of these UIDs may refer to the same incidents.
	IncidentUIDs []types.UID
}

// NewLineage returns the lineage of an item.
func NewLineage(item *v1alpha1.WorkItem) Lineage {
	uids := []types.UID{item.UID, intent.StatusUID(item)}
	for i := range item.Status.Notifications {
		key := intent.IncidentKey(&item.Status.Notifications[i])
		uids = append(uids, intent.UIDOfKey(key))
	}
	slices.Sort(uids)
	return Lineage{
		UID:          item.UID,
		Created:      item.CreationTimestamp.Time,
		IsRestored:   intent.IsRestored(item),
		IncidentUIDs: slices.Compact(uids),
	}
}

// IsCopyOf reports whether the restored item l is a copy, which must leave its incidents to the other item. Call it only
// for items that share one of their IncidentUIDs. The other item is then the original, or another restore of the same
// original.
func (l Lineage) IsCopyOf(other Lineage) bool {
	if other.UID == l.UID {
		return false
	}
	if !other.IsRestored {
		return true // The other item already acts on the incidents.
	}
	// Neither has adopted its status yet, so the older one gets the incidents.
	if !other.Created.Equal(l.Created) {
		return other.Created.Before(l.Created)
	}
	return other.UID < l.UID // Creation times have whole seconds, so the UID breaks a tie.
}

// detachCopy returns the intents for a copy, which is an item that was restored while its original still exists. The
// intents get the copy's own keys, and no longer refer to the incidents and messages of the original. A notification that
// the original has sent stays recorded, so that the copy does not send it again. The copy sends the pending notifications
// itself.
func detachCopy(item *v1alpha1.WorkItem) []v1alpha1.Intent {
	var detached []v1alpha1.Intent
	for _, in := range item.Status.Notifications {
		if intent.IsFollowUp(in.Transition) {
			continue // A follow-up would update an incident or a message of the original.
		}
		switch {
		case intent.IsPending(in.Phase):
			in.Phase = v1alpha1.NotificationRecorded // The copy has no outbox for it yet.
		case in.Phase == v1alpha1.NotificationSent:
			// With the reason Copied, intent.WasNeverSent is true, so the copy sends no follow-up for this notification.
			in.Reason = v1alpha1.ReasonCopied
		case !intent.WasNeverSent(&in):
			// The notification failed or may have arrived. A user can replay it on the original only.
			in.Phase = v1alpha1.NotificationSuperseded
			in.Reason = v1alpha1.ReasonCopied
		}
		id := intent.IdentityIn(item, &in)
		in.OutboxName = id.Name()
		in.IdempotencyKey = id.Key()
		in.PreviousKey = ""
		in.IncidentKey = ""
		in.Receipt = ""
		in.TicketIdentity = ""
		in.CreationOutcome = ""
		in.UnconfirmedRequest = nil
		in.Outcome = ""
		detached = append(detached, in)
	}
	return detached
}
