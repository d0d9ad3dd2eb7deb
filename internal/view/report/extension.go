// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// mergeRepeatedCompletions moves each completion that a user had to repeat for a later due time to that deadline, so that one
// piece of work counts once. actions are those of h.
func mergeRepeatedCompletions(actions []Action, item *v1alpha1.WorkItem, h *v1alpha1.History) {
	var recorded deadline.Recorded
	var sameWork []*Action // The completions of the latest piece of work.
	for i := range h.Actions {
		record := &h.Actions[i]
		if record.Type == v1alpha1.ActionCompleted {
			if !recorded.IsRepeatedBy(item, record) {
				sameWork = nil
			}
			for _, earlier := range sameWork {
				earlier.dueTime = actions[i].dueTime
			}
			sameWork = append(sameWork, &actions[i])
		}
		recorded.Add(record)
	}
}
