// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/legacy/intent"
)

// IsFullyDelivered tells whether everybody has heard of the end of an item, so that it may be deleted. All notifications
// have ended, and none of the transition Cleared waits for a person: its outbox would go with the item, and an
// incident would stay open that nobody can resolve by a replay any more.
func IsFullyDelivered(st *v1alpha1.WorkItemStatus) bool {
	return !slices.ContainsFunc(st.Notifications, func(in v1alpha1.Intent) bool {
		return IsPending(in.Phase) || intent.MayLeaveIncidentOpen(&in)
	})
}
