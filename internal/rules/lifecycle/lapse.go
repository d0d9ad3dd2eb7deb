// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// WithMovedActions returns an item as it is once the controller has recorded which of its actions have lapsed. The result
// may share memory with the item, or be the item.
func WithMovedActions(item *v1alpha1.WorkItem, now time.Time) *v1alpha1.WorkItem {
	return reopenSilenced(replaceMovedActions(item, deadline.ListMovedActions(item, now), item.Status.ReopenTime), now)
}

func replaceMovedActions(item *v1alpha1.WorkItem, actions []v1alpha1.MovedAction, reopenTime *metav1.Time) *v1alpha1.WorkItem {
	if !deadline.CurrentDueTime(item).Before(reopenTime) {
		reopenTime = nil
	}
	if len(actions) == 0 && len(item.Status.MovedActions) == 0 && reopenTime.Equal(item.Status.ReopenTime) {
		return item
	}
	replaced := *item
	replaced.Status.MovedActions = actions
	replaced.Status.ReopenTime = reopenTime
	return &replaced
}
