// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// isRootOfLastMessage reports whether an incident's trigger started the Slack thread of the latest message. Only its
// receipt shows that later notifications may edit it.
func (inc *incident) isRootOfLastMessage(later incidents) bool {
	for _, other := range slices.Backward(later) {
		if other.trigger.Receipt != "" && intent.IsSameThread(other.trigger, inc.trigger) {
			return apiutil.IsEditableRoot(inc.trigger.Receipt, other.trigger.Receipt)
		}
	}
	return false
}
