// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// IsFullyDelivered reports whether an item can be deleted without losing a notification. All notifications must have
// finished, and no Cleared may be held or dead-lettered. Deleting the item would delete the outbox of such a Cleared, and a
// user could then no longer replay it to resolve the incident.
func IsFullyDelivered(st *v1alpha1.WorkItemStatus) bool {
	return !slices.ContainsFunc(st.Notifications, func(in v1alpha1.Intent) bool {
		return intent.IsPending(in.Phase) || intent.MayLeaveIncidentOpen(&in)
	})
}
