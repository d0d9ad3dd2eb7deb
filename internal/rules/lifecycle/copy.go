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

// Lineage describes where an item's status comes from. If several items have the same status, because a backup was
// restored next to the original or more than once, it decides which of them acts on the incidents. The others are copies.
type Lineage struct {
	UID     types.UID
	Created time.Time
	// IsRestored is true if the item has not adopted its status yet.
	IsRestored bool
	// IncidentUIDs are the UIDs whose incidents the item may act on. A copy has none of its status.previousUIDs here.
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

// IsCopyOf reports whether a restored item must leave its incidents to the other item. The two must share one of their
// IncidentUIDs, so the other is the item that was backed up, or another restore of it.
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

// detachCopy returns the intents of a copy without any reference to the keys, incidents and messages of its original.
// What the original has sent stays recorded, so that it is not sent again. What is pending becomes the copy's own.
func detachCopy(item *v1alpha1.WorkItem) []v1alpha1.Intent {
	var detached []v1alpha1.Intent
	for _, in := range item.Status.Notifications {
		if intent.IsFollowUp(in.Transition) {
			continue // It updates an incident or a message of the original.
		}
		switch {
		case intent.IsPending(in.Phase):
			in.Phase = v1alpha1.NotificationRecorded
		case in.Phase == v1alpha1.NotificationSent:
			in.Reason = v1alpha1.ReasonCopied
		case !intent.WasNeverSent(&in):
			// It failed or may have arrived. A user can replay it on the original only.
			in.Phase = v1alpha1.NotificationSuperseded
			in.Reason = v1alpha1.ReasonCopied
		}
		id := intent.IdentityIn(item, &in)
		in.OutboxName = id.Name()
		in.IdempotencyKey = id.Key()
		in.PreviousKey = ""
		in.IncidentKey = ""
		in.Receipt = ""
		in.Outcome = ""
		detached = append(detached, in)
	}
	return detached
}
