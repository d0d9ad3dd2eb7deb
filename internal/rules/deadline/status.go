// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"cmp"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// RecordReschedule updates the fields of an item's next status that describe spec.rescheduled.
func RecordReschedule(st *v1alpha1.WorkItemStatus, item *v1alpha1.WorkItem) {
	st.RescheduledDueTime = nil
	st.RescheduledTimeZone = ""
	st.OverriddenReschedule = nil
	if isRescheduled(item) {
		st.RescheduledDueTime = CurrentDueTime(item)
		st.RescheduledTimeZone = rescheduledZoneName(item)
	}
	if isOverridden(item) {
		st.OverriddenReschedule = item.Spec.Rescheduled.DeepCopy()
	}
}

// rescheduledZoneName returns the value of status.rescheduledTimeZone for an item whose spec.rescheduled applies.
func rescheduledZoneName(item *v1alpha1.WorkItem) string {
	if item.Spec.Rescheduled.Replaces == nil {
		return "" // It names days, which need no zone.
	}
	if dayIn(FormatDue(item)) == "" {
		return ""
	}
	return cmp.Or(formerZone(item), CalendarOf(item).Zone, time.UTC).String()
}

// FormatDue returns the value of status.due. Without a zone it is the exact time, because the day in UTC may not be the user's.
func FormatDue(item *v1alpha1.WorkItem) string {
	due := CurrentDueTime(item)
	zone := CalendarOf(item).Zone
	if due == nil || zone == nil {
		return apiutil.FormatTimestamp(due)
	}
	return due.In(zone).Format(time.DateOnly)
}

// isOverridden reports whether spec.dueTime has changed since spec.rescheduled was set. The result stays true if a user
// reverts that change, because status.overriddenReschedule remembers it.
func isOverridden(item *v1alpha1.WorkItem) bool {
	rescheduled := resolvedRescheduled(item)
	if rescheduled == nil {
		return false
	}
	differsNow := !rescheduled.Replaces.Equal(ManifestDueTime(item))
	return differsNow || wasOverridden(item)
}

// findObserved returns the spec as of the last status write.
func findObserved(item *v1alpha1.WorkItem) v1alpha1.ObservedSpec {
	st := &item.Status
	if st.History != nil {
		return st.History.Observed
	}
	// The formats fcd4b56 and 0e26efe have no history. They lack spec.rescheduled too, so that is new.
	observed := v1alpha1.ObservedSpec{DueTime: cmp.Or(st.RescheduledDueTime, ManifestDueTime(item))}
	if st.ObservedGeneration == item.Generation {
		observed.SnoozedUntil = item.Spec.SnoozedUntil
	}
	return observed
}
