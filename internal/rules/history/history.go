// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package history maintains the bounded record of an item's user actions and notifications.
//
// The records never cause a write: they are updated only when the status is written for another reason. Views and follow-ups read
// them, and package past applies each new action to the records of deadlines. History.Observed is updated with them, and
// deadline.Classify compares the spec with it.
package history

import (
	"cmp"
	"math"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// The limits of the schema. Actions and deliveries are separate, so that notifications cannot displace user actions.
const (
	MaxActions    = 32
	MaxDeliveries = 64
)

// Of returns a copy of an item's stored history, plus the actions in the spec that the operator has not recorded yet.
// Those actions get now as their RecordedTime. If the item has no stored history, the result has now as its StartTime.
// Its Deadlines are the stored ones, which it shares with the item. Package past updates them.
func Of(item *v1alpha1.WorkItem, now time.Time) *v1alpha1.History {
	h, _ := Observe(item, now)
	return h
}

// Observe is Of, but also returns the new actions. There can be more than the history keeps.
func Observe(item *v1alpha1.WorkItem, now time.Time) (h *v1alpha1.History, added []v1alpha1.ActionRecord) {
	h = Stored(item)
	if h == nil {
		h = &v1alpha1.History{StartTime: apiutil.Timestamp(now), Observed: v1alpha1.ObservedSpec{DueTime: deadline.CurrentDueTime(item)}}
		if recent := item.Spec.RecentActions; len(recent) > 0 {
			h.Observed.DueTime = recent[0].DueTime // For example, the item was restored without its status.
		}
		// Mark an expired snooze as already observed. recordActions would otherwise record it as a new snooze.
		if until := deadline.RequestedSnoozeEnd(item); apiutil.TimeOf(until).Before(now) {
			h.Observed.SnoozedUntil = until
		}
	}
	return h, recordActions(h, item, now)
}

// Stored returns a copy of an item's stored history, or nil. It shares its Deadlines with the item.
func Stored(item *v1alpha1.WorkItem) *v1alpha1.History {
	if item.Status.History == nil {
		return nil
	}
	stored := *item.Status.History
	stored.Deadlines = nil
	h := stored.DeepCopy()
	h.Deadlines = item.Status.History.Deadlines
	classifyStored(h)
	return h
}

// AddDeliveries adds the new results of an item's notifications to its next history, which must have its next Deadlines. The maps hold
// the outboxes and providers of the item's intents by name.
func AddDeliveries(
	h *v1alpha1.History, item *v1alpha1.WorkItem, outboxes map[string]*v1alpha1.NotificationOutbox, providers map[string]intent.Capabilities,
	now time.Time,
) {
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		ob := outboxes[in.OutboxName]
		if !hasNewResult(in, ob) {
			continue
		}
		record := newDeliveryRecord(in, ob, now)
		record.DueTime = findDueTime(item, h.Deadlines, in)
		for _, r := range addRecipients(record, ob, providers[in.ProviderName].Routing) {
			h.Deliveries = appendDelivery(h.Deliveries, r)
		}
	}
	h.Deliveries = keepLatest(h.Deliveries, MaxDeliveries, &h.DroppedDeliveries)
}

// TimeOf returns when an action was taken, or else when it was recorded.
func TimeOf(a *v1alpha1.ActionRecord) *metav1.Time { return cmp.Or(a.Time, a.RecordedTime) }

// IsImpliedMove reports whether an action is the move that belongs to the renewal or the undo before it.
func IsImpliedMove(action *v1alpha1.ActionRecord) bool {
	return action.Origin == v1alpha1.MovedByRenewal || action.Origin == v1alpha1.MovedByUndo
}

// FindImpliedMove returns the move that belongs to actions[i], or nil.
func FindImpliedMove(actions []v1alpha1.ActionRecord, i int) *v1alpha1.ActionRecord {
	if i+1 < len(actions) && IsImpliedMove(&actions[i+1]) {
		return &actions[i+1]
	}
	return nil
}

// keepLatest drops the oldest records that exceed the limit, and adds their number to the counter *dropped.
func keepLatest[T any](records []T, limit int, dropped *int32) []T {
	excess := max(0, len(records)-limit)
	*dropped = addCapped(*dropped, excess)
	return records[excess:]
}

// addCapped returns count+n, or the largest int32 if the sum is larger. An overflow would make the count negative, and the
// API server would then reject the whole status.
func addCapped(count int32, n int) int32 {
	return int32(min(int64(count)+int64(n), math.MaxInt32)) //nolint:gosec // min prevents the overflow.
}
