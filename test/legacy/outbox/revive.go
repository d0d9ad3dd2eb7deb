// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/test/legacy/intent"
)

// reviveAfter is the shortest time for which an outbox stays superseded because its item was
// completed or cancelled. During a rolling update, a replica of an older version may see a
// completed item where this one sees an active one. Without the delay, the two would undo each
// other's writes all the time.
const reviveAfter = 30 * time.Second

// Revives tells whether a superseded outbox is to be sent after all, with the same key and the
// same bytes. That is only possible if no attempt may have arrived.
func Revives(f Facts) bool {
	at, revives := revival(f)
	return revives && !f.Now.Before(at)
}

// revival tells whether a superseded outbox is to be sent after all, and from what time on.
func revival(f Facts) (at time.Time, revives bool) {
	st := &f.Outbox.Status
	if st.Phase != v1alpha1.OutboxSuperseded || apiutil.MayHaveArrived(f.Outbox) || f.Item == nil || f.Outbox.DeletionTimestamp != nil {
		return time.Time{}, false
	}
	reason := apiutil.DeliveredCondition(st).Reason
	in := f.Item.Status.Notification(f.Outbox.Name)
	// GivenUp is final. An older version said so of notifications that were refused, too.
	if !intent.IsReversible(reason) || in == nil || in.Reason == v1alpha1.ReasonGivenUp || !MatchesIntent(f.Outbox, f.Item, in) || !intent.CanRevive(f.Item, in) {
		return time.Time{}, false
	}
	if st.FinishedTime != nil && intent.IsTerminalReason(reason) {
		at = st.FinishedTime.Add(reviveAfter)
	}
	return at, true
}

// RecordRevival returns the status of a superseded outbox that is to be sent after all. It has a time
// for the next attempt. This shows that the outbox has been worked on: its Lease belongs to the
// process that superseded it, and does not stand for a call. The time for retries begins again: nobody
// tried while it was superseded.
func RecordRevival(ob *v1alpha1.NotificationOutbox, now time.Time) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	st.Phase = v1alpha1.OutboxPending
	st.FinishedTime, st.NextAttemptTime, st.RetryStartTime = nil, apiutil.Timestamp(now), nil
	setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonRevived, "it is sent after all: the reason for superseding it no longer holds", ob.Generation, now)
	return st
}

// SpecAffectsDelivery tells whether a change of an item may stop some of its notifications, or have
// them sent after all.
func SpecAffectsDelivery(before, after *v1alpha1.WorkItemSpec) bool {
	return before.Wanted() != after.Wanted() || !before.SnoozedUntil.Equal(after.SnoozedUntil) || !before.DueTime.Equal(after.DueTime) ||
		!equality.Semantic.DeepEqual(before.Reminders, after.Reminders) ||
		!equality.Semantic.DeepEqual(before.Notify, after.Notify) ||
		!equality.Semantic.DeepEqual(before.Escalations, after.Escalations)
}
