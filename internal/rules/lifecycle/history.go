// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/past"
)

// nextHistory returns the history of an item's next status. f.Item has the next movedActions. The actions come from the committed
// item, because one that applies again is not a new one.
func nextHistory(committed *v1alpha1.WorkItem, f Facts) *v1alpha1.History {
	h, added := history.Observe(committed, f.Now)
	h.Deadlines = past.Next(past.Edit{Item: committed, Actions: added, State: recordedState(f.Item, f.Now), Now: f.Now})
	history.AddDeliveries(h, committed, f.Outboxes, f.Providers, f.Now)
	return h
}

// HistoryOf is history.Of with the item's deadlines, which are never nil and must not be modified. They include the edits that the
// controller has not seen. Such an edit may be old, so it has a time only if its user gave one.
func HistoryOf(item *v1alpha1.WorkItem, now time.Time) *v1alpha1.History {
	h, added := history.Observe(item, now)
	for i := range added {
		added[i].RecordedTime = nil
	}
	h.Deadlines = past.Apply(past.Edit{Item: item, Actions: added, State: recordedState(WithMovedActions(item, now), now), Now: now})
	return h
}
