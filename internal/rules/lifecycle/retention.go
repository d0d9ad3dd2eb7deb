// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// IsFullyDelivered reports whether an item's notifications allow its deletion: all have finished, and no Cleared needs
// manual action. Deleting the item would delete that outbox, so it could not be replayed to resolve its incident.
func IsFullyDelivered(st *v1alpha1.WorkItemStatus) bool {
	return !slices.ContainsFunc(st.Notifications, func(in v1alpha1.Intent) bool {
		return intent.IsPending(in.Phase) || intent.MayLeaveIncidentOpen(&in)
	})
}
