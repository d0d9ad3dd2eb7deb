// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// Renew is deadline.Renew.
func (a Action) Renew(item *v1alpha1.WorkItem, next *metav1.Time) {
	deadline.Renew(item, next, deadline.Author(a))
}

// Reschedule is deadline.Reschedule.
func (a Action) Reschedule(item *v1alpha1.WorkItem, due *metav1.Time) {
	deadline.Reschedule(item, due, a.Time)
}

// WasJustRenewed reports whether an active item was renewed so recently that another completion is probably a mistake. For
// example, the item was renewed from January to July, and a user completes it again a minute later. The result becomes
// false when a notification names July, or halfway between the renewal and July.
func WasJustRenewed(item *v1alpha1.WorkItem, now time.Time) bool {
	completion := item.Spec.Completion
	if completion == nil || completion.Time == nil {
		return false
	}
	due := item.CurrentDueTime()
	if !completion.DueTime.Before(due) {
		return false // The item was completed, not renewed.
	}
	if !hasUnnotifiedDueTime(item) {
		return false // A notification has named the next due time, so the user may mean that one.
	}
	elapsed := now.Sub(completion.Time.Time)
	remaining := due.Sub(now)
	return elapsed < remaining
}

// CanUndoRenewal reports whether reopening a renewed item returns it to the due time that was completed.
func CanUndoRenewal(item *v1alpha1.WorkItem, now time.Time) bool {
	if !apiutil.IsRenewed(item) {
		return false
	}
	// Once the next due time has passed, or a user has snoozed or acknowledged it, the renewal is no longer undone.
	// Reopening then applies to the next due time.
	if !item.CurrentDueTime().After(now) {
		return false
	}
	if apiutil.IsSnoozedAt(item, now) {
		return false
	}
	return !Evaluate(item, nil, now).IsAcknowledged
}

// Reopen undoes a completion, a renewal, a cancellation or a snooze. The due time changes only if a renewal is undone: an item
// that was renewed from January to July is then due in January again.
func (a Action) Reopen(item *v1alpha1.WorkItem) {
	if CanUndoRenewal(item, a.Time) {
		deadline.UndoRenewal(item, a.Time)
		return
	}
	deadline.Reopen(item, a.Time)
}
