// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

// scope is what a link permits on its item.
type scope int

const (
	// scopeExpired permits nothing. The page reveals nothing about the item.
	scopeExpired scope = iota
	// scopeObsolete permits no action. The page explains what happened to the item.
	scopeObsolete
	// scopeComplete permits only completing the item and undoing the snooze, because a snooze has ended the link's occurrence.
	scopeComplete
	// scopeAll permits every action.
	scopeAll
)

// findScope returns what a link permits now. item is nil if it does not exist.
func findScope(item *v1alpha1.WorkItem, g signedlink.Grant, now time.Time) scope {
	if !isLinkedItem(item, g) || !isLinkedDueTime(item, g, now) {
		var due time.Time // A due time that the link is not about does not extend it.
		if isLinkedItem(item, g) && isLinkedRenewal(item, g) {
			due = item.Spec.Completion.DueTime.Time
		}
		if g.IsExpired(due, now) {
			return scopeExpired
		}
		return scopeObsolete
	}
	switch state := observeState(item, now); {
	case g.IsExpired(item.CurrentDueTime().Time, now):
		return scopeExpired
	case !lifecycle.IsActive(item):
		return scopeObsolete
	case state.occurrence == g.Occurrence:
		return scopeAll
	case state.phase == v1alpha1.PhaseOpen && apiutil.IsSnoozedAt(item, now):
		return scopeComplete
	}
	return scopeObsolete
}

// isLinkedItem reports whether an item is the one that a link was issued for, or was restored from it.
func isLinkedItem(item *v1alpha1.WorkItem, g signedlink.Grant) bool {
	return item != nil && item.DeletionTimestamp == nil && intent.HasUID(item, types.UID(g.UID))
}

// isLinkedDueTime reports whether the current due time is still the deadline that a link is about. The token has no due time,
// so the status has to show that.
func isLinkedDueTime(item *v1alpha1.WorkItem, g signedlink.Grant, now time.Time) bool {
	st, due := &item.Status, item.CurrentDueTime()
	if due == nil || g.Occurrence < st.Occurrence || g.Occurrence > st.Occurrence+1 {
		return false
	}
	began := cmp.Or(st.OccurrenceTime, &metav1.Time{Time: g.Since})
	if wasOverdue := g.Occurrence == st.Occurrence && !g.Since.Before(began.Time); wasOverdue {
		return !due.After(began.Time) // A later due time belongs to another occurrence.
	}
	if reminded, ok := findRemindedDueTime(item, g); ok {
		return reminded.Equal(due.Time)
	}
	if movedAt := lifecycle.Evaluate(item, nil, now).ReminderStartTime; movedAt != nil && movedAt.After(g.Since) {
		return false
	}
	// A restored status can be older than the link, so it does not rule out a later due time.
	return types.UID(g.UID) == item.UID || !due.After(g.Since)
}

// isLinkedRenewal reports whether an item was completed for the deadline that a link is about, and has a later one.
func isLinkedRenewal(item *v1alpha1.WorkItem, g signedlink.Grant) bool {
	if item.Spec.State != v1alpha1.StateCompleted || !lifecycle.IsActive(item) {
		return false
	}
	completed, st := item.Spec.Completion.DueTime, &item.Status
	reminded, _ := findRemindedDueTime(item, g)
	wasOverdue := g.Occurrence == st.Occurrence && st.OccurrenceTime != nil && !completed.After(st.OccurrenceTime.Time)
	return wasOverdue || reminded.Equal(completed.Time)
}

// findRemindedDueTime returns the due time in the last reminder up to a link's transition. It is zero if only newer
// reminders remain, which means that the due time has moved. ok is false if the occurrence has no reminder.
func findRemindedDueTime(item *v1alpha1.WorkItem, g signedlink.Grant) (reminded time.Time, ok bool) {
	for _, in := range item.Status.Notifications {
		_, due, isReminder := intent.ParseReminder(&in)
		if !isReminder || in.Occurrence != g.Occurrence {
			continue
		}
		ok = true
		if in.TransitionTime != nil && !in.TransitionTime.After(g.Since) {
			reminded = due
		}
	}
	return reminded, ok
}
