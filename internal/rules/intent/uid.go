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

// StatusUID returns the UID that the item had when its status was written. A restore gives the item a new UID, so the two
// then differ.
//
// The formats up to 0e26efe have no status.uid. For them, the UID comes from the latest idempotency
// key, or else from the valid acknowledgement. If there is neither, the item is assumed not to be restored.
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
	// StatusUID has the old UID until the controller adopts the restored status. PreviousUIDs has it from then on.
	return uid == item.UID || uid == StatusUID(item) || slices.Contains(item.Status.PreviousUIDs, uid)
}
