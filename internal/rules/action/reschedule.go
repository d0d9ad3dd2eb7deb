// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// Reschedule moves the due time without completing it, and ends any snooze. A move to the current due time confirms it, and
// so discards a due time that a manifest has dropped.
type Reschedule struct {
	To Date
	// IsCorrection means that the stored date was wrong. The right one may have passed, but cannot be a completed one.
	IsCorrection bool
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
	restoresDropped := to.Equal(d.Dropped)
	if a.IsCorrection && d.Previous != nil && !d.Previous.DueTime.Before(to) {
		return NotAfterDueTime
	}
	isToday := a.To.IsDay && deadline.CalendarOf(c.before).IsDueToday(to.Time, c.Time)
	mayHavePassed := a.IsCorrection || confirmsDueTime || restoresDropped || isToday
	if !to.After(c.Time) && !mayHavePassed {
		return InThePast
	}
	if isMove || confirmsDueTime || d.IsSnoozedPastDue() {
		c.reschedule(c.item, to)
	}
	if isMove {
		c.warnIfFarAhead(to)
		warnIfSeriesShifts(c)
	}
	c.attribute(v1alpha1.ActionRescheduled)
	return NotRefused
}

// reschedule moves a copy of the item.
func (c *change) reschedule(item *v1alpha1.WorkItem, to *metav1.Time) {
	if deadline.RelationOf(c.before, c.records) == deadline.Corrected {
		// The work has to be completed again. Next to the old completion, the new due time would look like the next deadline.
		deadline.RemoveCompletion(item)
	}
	deadline.Reschedule(item, to, c.Time)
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
	unmoved := c.before.DeepCopy()
	c.reschedule(unmoved, c.findUnmovedDueTime())
	former := deadline.DefaultNextDueTime(unmoved, completedAt)
	shifted := deadline.DefaultNextDueTime(c.item, completedAt)
	if !former.Equal(shifted) {
		c.warn(ShiftsSeries, former.Time, shifted.Time)
	}
}

// findUnmovedDueTime returns the due time that a manifest or a renewal gave the current deadline. For example, it returns the
// 10th if users have rescheduled the item from the 10th to the 20th, and then to the 22nd.
func (c *change) findUnmovedDueTime() *metav1.Time {
	d := deadline.Of(c.before)
	if d.Origin != deadline.Moved {
		return d.Due
	}
	manifest := deadline.ManifestDueTime(c.before)
	if isManifestOutdated := d.Previous != nil && !d.Previous.DueTime.Before(manifest); isManifestOutdated {
		return cmp.Or(c.records.Current.RenewedDueTime, d.Due)
	}
	return cmp.Or(manifest, c.records.Current.FirstDueTime, d.Due)
}
