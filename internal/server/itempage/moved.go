// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// isLinkOfLastMove reports whether a link is from an edited message that announced the move to the item's current due time.
// Its token has the occurrence of the message that was replaced, although the move may have ended that occurrence.
func isLinkOfLastMove(item *v1alpha1.WorkItem, link *signedlink.Grant, now time.Time) bool {
	cleared := findLinkedCleared(item, link)
	if cleared == nil {
		return false
	}
	if cleared.Deadline == 0 || cleared.Deadline != item.Status.Deadline {
		return false // The new date may be the next deadline, such as the expiry of a renewed certificate.
	}
	// One status write records the move and its Cleared, so both have the same time.
	var moves []time.Time
	actions := history.Of(item, now).Actions
	for _, record := range actions {
		recorded := apiutil.TimeOf(record.RecordedTime)
		// A later move counts even if the clock that recorded it is behind.
		isSinceLink := len(moves) > 0 || !recorded.Before(link.Since)
		if record.Type == v1alpha1.ActionRescheduled && isSinceLink {
			moves = append(moves, recorded)
		}
	}
	return len(moves) == 1 && moves[0].Equal(link.Since)
}

// findLinkedCleared returns the Cleared notification that contained a link, or nil. Notifications of the same second have
// the same link, so the result is also nil if another message may have contained it.
func findLinkedCleared(item *v1alpha1.WorkItem, link *signedlink.Grant) *v1alpha1.Intent {
	var cleared *v1alpha1.Intent
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if in.ProviderName != link.Provider || in.Occurrence != link.Occurrence {
			continue
		}
		if !apiutil.TimeOf(in.TransitionTime).Equal(link.Since) {
			continue
		}
		if in.Cleared == nil || in.Cleared.Reason != v1alpha1.ClearRescheduled {
			return nil
		}
		cleared = in
	}
	return cleared
}

// findLinkedOccurrence returns the occurrence that a link acts on.
func findLinkedOccurrence(item *v1alpha1.WorkItem, link *signedlink.Grant, now time.Time) int32 {
	hasBeenOverdueSince := apiutil.TimeOf(item.Status.OccurrenceTime).After(link.Since)
	if !hasBeenOverdueSince && isLinkOfLastMove(item, link, now) {
		return item.Status.Occurrence + 1
	}
	return link.Occurrence
}

// findDueTimeAt returns the due time that an item had at an earlier time, or nil if its history does not reach back that far.
func findDueTimeAt(item *v1alpha1.WorkItem, at, now time.Time) *metav1.Time {
	h := history.Of(item, now)
	start := h.StartTime
	if h.DroppedActions > 0 && len(h.Actions) > 0 {
		start = h.Actions[0].RecordedTime
	}
	if apiutil.TimeOf(start).After(at) {
		return nil
	}
	for _, record := range h.Actions {
		if record.Type == v1alpha1.ActionRescheduled && record.RecordedTime.After(at) {
			return record.DueTime
		}
	}
	return deadline.CurrentDueTime(item)
}

// describeMove tells the user of a link that the page shows another due date than the notification did. Otherwise it returns nil.
func describeMove(item *v1alpha1.WorkItem, link *signedlink.Grant, now time.Time) *ui.Sentence {
	former := findDueTimeAt(item, link.Since, now)
	due := deadline.CurrentDueTime(item)
	if former == nil || due == nil {
		return nil
	}
	calendar := deadline.CalendarOf(item)
	if former.Equal(due) || calendar.IsSameDay(former.Time, due.Time) {
		return nil
	}
	return new(ui.DueSentence(calendar, "The due date has changed since your notification. It was", former.Time, "."))
}
