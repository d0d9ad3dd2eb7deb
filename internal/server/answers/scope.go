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

// findScope returns what an actor may do now. item is nil if it does not exist.
func findScope(item *v1alpha1.WorkItem, who actor, now time.Time) scope {
	if who.user == nil {
		return findLinkScope(item, who, now)
	}
	if isLinkedItem(item, who) && lifecycle.IsActive(item) { // A user acts on whatever the page showed.
		return scopeAll
	}
	return scopeObsolete
}

func findLinkScope(item *v1alpha1.WorkItem, who actor, now time.Time) scope {
	if !isLinkedItem(item, who) || !isLinkedDueTime(item, who, now) {
		var due time.Time // A due time that the link is not about does not extend it.
		if isLinkedItem(item, who) && isLinkedRenewal(item, who) {
			due = item.Spec.Completion.DueTime.Time
		}
		if who.IsExpired(due, now) {
			return scopeExpired
		}
		return scopeObsolete
	}
	if who.IsExpired(item.CurrentDueTime().Time, now) {
		return scopeExpired
	}
	if !lifecycle.IsActive(item) {
		return scopeObsolete
	}
	state := observeState(item, now)
	if state.occurrence == who.Occurrence {
		return scopeAll
	}
	if state.phase == v1alpha1.PhaseOpen && apiutil.IsSnoozedAt(item, now) {
		return scopeComplete
	}
	return scopeObsolete
}

// isLinkedItem reports whether an item is the one that a link was issued for, or was restored from it.
func isLinkedItem(item *v1alpha1.WorkItem, who actor) bool {
	return item != nil && item.DeletionTimestamp == nil && intent.HasUID(item, types.UID(who.UID))
}

// isLinkedDueTime reports whether the current due time is still the deadline that a link is about. The token has no due time,
// so the status has to show that.
func isLinkedDueTime(item *v1alpha1.WorkItem, who actor, now time.Time) bool {
	st := &item.Status
	due := item.CurrentDueTime()
	if due == nil {
		return false
	}
	// A link belongs to the current occurrence or, as that of a reminder does, to the upcoming one.
	if who.Occurrence < st.Occurrence || who.Occurrence > st.Occurrence+1 {
		return false
	}
	began := cmp.Or(st.OccurrenceTime, &metav1.Time{Time: who.Since})
	wasSentWhileOverdue := who.Occurrence == st.Occurrence && !who.Since.Before(began.Time)
	if wasSentWhileOverdue {
		return !due.After(began.Time) // A later due time belongs to another occurrence.
	}
	if reminded, ok := findRemindedDueTime(item, who); ok {
		return reminded.Equal(due.Time)
	}
	movedAt := lifecycle.Evaluate(item, nil, now).ReminderStartTime
	if movedAt != nil && movedAt.After(who.Since) {
		return false // The due time was moved after the link was sent.
	}
	if types.UID(who.UID) == item.UID {
		return true
	}
	// The item was restored. Its status can be older than the link, so it does not rule out that the due time was moved.
	return !due.After(who.Since)
}

// isLinkedRenewal reports whether an item was completed for the deadline that a link is about, and has a later one.
func isLinkedRenewal(item *v1alpha1.WorkItem, who actor) bool {
	if item.Spec.State != v1alpha1.StateCompleted || !lifecycle.IsActive(item) {
		return false
	}
	completed := item.Spec.Completion.DueTime
	st := &item.Status
	reminded, _ := findRemindedDueTime(item, who)
	wasOverdue := who.Occurrence == st.Occurrence && st.OccurrenceTime != nil && !completed.After(st.OccurrenceTime.Time)
	return wasOverdue || reminded.Equal(completed.Time)
}

// findRemindedDueTime returns the due time in the last reminder up to a link's transition. It is zero if only newer
// reminders remain, which means that the due time has moved. ok is false if the occurrence has no reminder.
func findRemindedDueTime(item *v1alpha1.WorkItem, who actor) (reminded time.Time, ok bool) {
	for _, in := range item.Status.Notifications {
		_, due, isReminder := intent.ParseReminder(&in)
		if !isReminder || in.Occurrence != who.Occurrence {
			continue
		}
		ok = true
		if in.TransitionTime != nil && !in.TransitionTime.After(who.Since) {
			reminded = due
		}
	}
	return reminded, ok
}
