// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// UIDOfKey returns the item's UID in an idempotency key.
func UIDOfKey(key string) types.UID {
	uid, _, _ := strings.Cut(strings.TrimPrefix(key, keyPrefix), ":")
	return types.UID(uid)
}

// StatusUID returns the UID of the item for which the status was written. After a restore, it differs from the item's UID.
// Older versions did not record it. It is then taken from the latest idempotency key, or else from the acknowledgement that
// the status shows. A status with neither counts as the item's own.
func StatusUID(item *v1alpha1.WorkItem) types.UID {
	st := &item.Status
	ack := item.Spec.Acknowledgement
	switch {
	case st.UID != "":
		return st.UID
	case len(st.Notifications) > 0:
		return UIDOfKey(st.Notifications[len(st.Notifications)-1].IdempotencyKey)
	case IsAcknowledged(item) && ack != nil && ack.UID != "":
		return ack.UID
	}
	return item.UID
}

// IsRestored reports whether an item has a restored status that the controller has not adopted yet.
func IsRestored(item *v1alpha1.WorkItem) bool { return StatusUID(item) != item.UID }

// HasUID reports whether an item has this UID, or had it before it was restored with its status.
func HasUID(item *v1alpha1.WorkItem, uid types.UID) bool {
	return uid == item.UID || uid == StatusUID(item) || slices.Contains(item.Status.PreviousUIDs, uid)
}
