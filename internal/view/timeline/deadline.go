// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// addEarlierDueTime adds the time at which the item last became overdue, if the spec no longer has that time.
func (t *builder) addEarlierDueTime() {
	missed := t.Item.Status.OverdueTime
	if missed == nil || missed.Equal(t.deadline.Due) || t.wasOverdueAtSnoozeEnd() {
		return
	}
	t.addFact(Fact{
		Time: *missed, What: Due, Source: t.itemSource("status.overdueTime"),
		Detail: "an earlier due time, or the end of an earlier snooze",
	})
}

// wasOverdueAtSnoozeEnd reports whether the end of the latest snooze, and not the due time, last made the item overdue.
func (t *builder) wasOverdueAtSnoozeEnd() bool {
	return t.deadline.IsSnoozedPastDue() && t.deadline.SnoozeEnd.Equal(t.Item.Status.OverdueTime)
}

// addDueTime adds the past or future due time.
func (t *builder) addDueTime() {
	d := t.deadline
	if d.Due == nil || t.wasFinishedBefore(d.Due.Time) {
		return
	}
	field := deadline.ManifestField(t.Item)
	f := Fact{Time: *d.Due, What: Due, Source: t.itemSource("spec." + field), Detail: "the due time passed"}
	if d.Due.After(t.Now) {
		f.Detail = "upcoming"
	} else if d.IsSnoozedAt(t.Now) {
		f.Detail = joinDetails(f.Detail, t.describeLateness()+" and snoozed")
	}
	if d.Origin == deadline.FromManifest {
		f.Detail = joinDetails(f.Detail, t.describeSpecChange(field))
	} else {
		f.Source = t.itemSource("spec.rescheduled")
	}
	t.addFact(f)
}

// describeLateness returns a text such as "3h late" for work whose due time has passed.
func (t *builder) describeLateness() string {
	calendar := deadline.CalendarOf(t.Item)
	due := t.deadline.Due.Time
	if calendar.IsDueToday(due, t.Now) {
		return "due today"
	}
	return duration.HumanDuration(t.Now.Sub(calendar.End(due))) + " late"
}

// addSnoozeEnd adds the end of the current snooze, or of an earlier one that delayed the overdue notification.
func (t *builder) addSnoozeEnd() {
	d := t.deadline
	if d.SnoozeEnd == nil {
		return
	}
	f := Fact{Time: *d.SnoozeEnd, What: SnoozeEnd, Source: t.itemSource("spec.snoozedUntil")}
	if d.IsSnoozedPastDue() {
		f.What = Due // Scripts find the time at which the item becomes overdue under this type.
		f.Label = string(SnoozeEnd)
	}
	if d.IsSnoozedAt(t.Now) {
		f.Detail = "upcoming: the snooze ends"
		if _, isKnown := t.findSnoozeWrite(); !isKnown && !t.isSnoozeInHistory() {
			f.Detail = joinDetails(f.Detail, t.describeSpecChange("snoozedUntil"))
		}
		t.addFact(f)
		return
	}
	isOverdueSince := d.IsActive() && d.IsSnoozedPastDue() // The controller may not have recorded that yet.
	if isOverdueSince || t.wasOverdueAtSnoozeEnd() {
		f.Detail = "the snooze ended"
		t.addFact(f)
	}
}

// addDroppedDueTime adds the change of spec.dueTime that has replaced a due time that a user set.
func (t *builder) addDroppedDueTime() {
	dropped := t.deadline.Dropped
	if dropped == nil {
		return
	}
	t.addFact(Fact{
		Time: t.findDropTime(), What: Dropped, Source: t.itemSource("spec.rescheduled"),
		Detail: "a change of spec." + deadline.ManifestField(t.Item) + " dropped the due time " + formatTime(dropped.Time) + " that a user set",
	})
}

// findDropTime returns when the controller saw the item leave the dropped due time, or else the time of the last edit.
func (t *builder) findDropTime() metav1.Time {
	lastEdit := toFactTime(snapshot.LastSpecWriteTime(t.Item))
	stored := t.Item.Status.History
	if stored == nil || stored.Observed.DueTime.Equal(t.deadline.Dropped) {
		return lastEdit
	}
	for _, a := range slices.Backward(stored.Actions) {
		if a.Type == v1alpha1.ActionRescheduled && a.DueTime.Equal(t.deadline.Dropped) && a.RecordedTime != nil {
			return *a.RecordedTime
		}
	}
	return lastEdit
}

// wasFinishedBefore reports whether the item was completed or cancelled before at. That happened no later than the last
// spec write, and no later than the phase transition.
func (t *builder) wasFinishedBefore(at time.Time) bool {
	if t.deadline.IsActive() {
		return false
	}
	if at.After(snapshot.LastSpecWriteTime(t.Item)) {
		return true
	}
	since := t.Item.Status.TransitionTime
	return t.isStateApplied() && since != nil && at.After(since.Time)
}

// isStateApplied reports whether the phase shows that the item is active, completed or cancelled, as its spec requests.
func (t *builder) isStateApplied() bool {
	phase := t.Item.Status.Phase
	if t.deadline.IsCompleted() {
		return phase == v1alpha1.PhaseCompleted
	}
	if t.deadline.IsCancelled() {
		return phase == v1alpha1.PhaseCancelled
	}
	return phase != v1alpha1.PhaseCompleted && phase != v1alpha1.PhaseCancelled
}
