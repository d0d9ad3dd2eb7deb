// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// Request is what a user asks for.
type Request struct {
	Action Action
	Actor  Actor
	// SeenDue is the due time that the actor saw, or nil if the request names none. Assign, Reschedule, Reopen and Undo
	// only check that the item has had it.
	SeenDue *metav1.Time
	Note    string
	// Submission identifies the form that the actor submitted, if any; see HasSubmission.
	Submission string
	// Time is the current time in the actor's time zone.
	Time time.Time
}

// Action is Complete, Acknowledge, Snooze, Cancel, Reschedule, Assign, Reopen or Undo.
type Action interface {
	// apply modifies c.item and adds details to c.result. After a refusal, Apply discards the modifications.
	apply(c *change) Refusal
}

// Date is a due time that a user has entered.
type Date struct {
	Time time.Time
	// IsDay is true if the user gave no time of day. Only the calendar day of Time counts then, and the item keeps its time of
	// day if it has one.
	IsDay bool
}

// resolve returns the due time that the date means for an item. A day is one in the item's time zone, or else in the user's.
func (d Date) resolve(item *v1alpha1.WorkItem, userZone *time.Location) *metav1.Time {
	if !d.IsDay {
		return apiutil.Timestamp(d.Time)
	}
	zone := deadline.DayZone(item, userZone)
	if due := deadline.CurrentDueTime(item); due != nil {
		return apiutil.Timestamp(datetime.AtTimeOfDay(d.Time, due.In(zone)))
	}
	if deadline.CalendarOf(item).Zone == nil {
		return apiutil.Timestamp(d.Time)
	}
	day := d.Time.Format(time.DateOnly)
	due, _ := datetime.ParseFrom(day, d.Time.In(zone), datetime.DefaultTimeOfDay) // A formatted day always parses.
	return apiutil.Timestamp(due)
}

// isDayOf reports whether the date is the day that a form or the plugin shows for a due time of an item. Unlike DayZone, it
// ignores the zone of a renewal, because the plugin prints such an item's due times in the user's zone.
func (d Date) isDayOf(due *metav1.Time, item *v1alpha1.WorkItem, userZone *time.Location) bool {
	if !d.IsDay || due == nil {
		return false
	}
	zone := cmp.Or(deadline.CalendarOf(item).Zone, userZone)
	return due.In(zone).Format(time.DateOnly) == d.Time.Format(time.DateOnly)
}

// Apply decides what a request does to an item. It does not modify the item.
func Apply(item *v1alpha1.WorkItem, request Request) Result {
	records := lifecycle.HistoryOf(item, request.Time).Deadlines
	item = lifecycle.WithMovedActions(item, request.Time)
	c := &change{Request: request, before: item, item: item.DeepCopy(), records: records}
	c.result = Result{Target: TargetCurrent, OldDue: deadline.CurrentDueTime(item)}
	if request.SeenDue != nil && !c.hasHadDueTime(request.SeenDue) {
		c.result.Refusal = UnknownDueTime
		return c.result
	}
	c.result.Refusal = request.Action.apply(c)
	if c.result.Refusal != NotRefused || !c.isChanged() {
		c.result.Warnings = nil
		return c.result
	}
	c.warnIfDroppedIsDiscarded()
	if c.result.NewDue != nil {
		for _, zone := range deadline.ListUnknownZones(item) {
			c.result.Warnings = append(c.result.Warnings, Warning{Kind: UnknownZone, Zone: zone.Name})
		}
	}
	c.record()
	c.result.Spec = &c.item.Spec
	return c.result
}

// change is a request while it is being applied.
type change struct {
	Request

	// before is the stored item, and item is the copy that the action modifies.
	before, item *v1alpha1.WorkItem
	// records are the deadlines of before, with the edits that the controller has not seen.
	records *v1alpha1.Deadlines
	result  Result
}

// isChanged reports whether the action has had an effect. One that repeats an overridden move may leave the spec as it is.
func (c *change) isChanged() bool {
	return !equality.Semantic.DeepEqual(&c.before.Spec, &c.item.Spec) || !deadline.CurrentDueTime(c.item).Equal(deadline.CurrentDueTime(c.before))
}

func (c *change) author() deadline.Author {
	return deadline.Author{By: c.Actor.RecordedName(), LinkUser: c.Actor.linkUser(), Note: c.Note, Time: c.Time}
}

// attribute records the actor in spec.lastAction, unless the action has changed nothing. If it repeats one that has lapsed, that
// record is the only change of the spec.
func (c *change) attribute(actionType v1alpha1.ActionType) {
	repeatsLapsed := len(c.item.Status.MovedActions) < len(c.before.Status.MovedActions)
	if c.isChanged() || repeatsLapsed {
		deadline.Attribute(c.item, actionType, c.author())
	}
}

func (c *change) warn(kind WarningKind, times ...time.Time) {
	c.result.Warnings = append(c.result.Warnings, Warning{Kind: kind, Times: times})
}

// warnIfDroppedIsDiscarded warns if the item had a dropped due time, and the action has neither kept nor restored it.
func (c *change) warnIfDroppedIsDiscarded() {
	dropped := deadline.Of(c.before).Dropped
	after := deadline.Of(c.item)
	if dropped == nil || dropped.Equal(after.Dropped) || dropped.Equal(after.Due) {
		return
	}
	c.warn(DiscardsDropped, dropped.Time)
}
