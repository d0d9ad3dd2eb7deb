// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// Reschedule moves the due time without completing it, and ends any snooze. A move to the current due time confirms it, and
// so discards a due time that a manifest has dropped.
type Reschedule struct {
	To Date
}

func (a Reschedule) apply(c *change) Refusal {
	d := deadline.Of(c.before)
	if isLink(c.Actor) {
		return NotPermitted
	}
	if !deadline.CanReschedule(c.before) {
		return GeneratedDueTime
	}
	if !d.IsActive() {
		return Finished
	}

	to := a.To.resolve(c.before, c.Time.Location())
	c.result.NewDue = to
	isMove := !to.Equal(d.Due)
	confirmsDueTime := !isMove && d.Dropped != nil
	if !to.After(c.Time) && !confirmsDueTime {
		return InThePast
	}
	if isMove || confirmsDueTime || d.IsSnoozedPastDue() {
		deadline.Reschedule(c.item, to, c.Time)
	}
	if isMove {
		c.warnIfFarAhead(to)
		warnIfSeriesShifts(c)
	}
	c.attribute(v1alpha1.ActionRescheduled)
	return NotRefused
}

// warnIfSeriesShifts warns if a move also changes all later due times. For example, a monthly item that moves from the 10th to
// the 20th is renewed to the 20th from then on. Call it after the change.
func warnIfSeriesShifts(c *change) {
	if !deadline.HasRenewalInterval(c.before) || c.before.Spec.Renewal.From == v1alpha1.RenewFromCompletion {
		return
	}
	d := deadline.Of(c.item)
	if d.Origin == deadline.FromManifest {
		return // The item has returned to the manifest's series.
	}
	completedAt := d.Due.In(c.Time.Location())
	former := deadline.DefaultNextDueTime(c.before, completedAt)
	shifted := deadline.DefaultNextDueTime(c.item, completedAt)
	if !former.Equal(shifted) {
		c.warn(ShiftsSeries, former.Time, shifted.Time)
	}
}
