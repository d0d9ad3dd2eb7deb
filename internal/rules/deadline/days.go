// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// A spec can name a due time by its day. The functions in this file turn days into instants, so the rules compare only those.

// IsAllDay reports whether the work is on time until its day ends.
func IsAllDay(item *v1alpha1.WorkItem) bool { return item.Spec.AllDay || item.Spec.DueDate != "" }

// SpecZone returns the time zone of the days that the spec names: timeZone, or else renewal.timeZone, the inherited zone or UTC.
// If a stored name is unknown, it returns UTC and false.
func SpecZone(item *v1alpha1.WorkItem) (zone *time.Location, isKnown bool) {
	name := item.Settings().TimeZone
	if name == "" && item.Spec.Renewal != nil {
		name = item.Spec.Renewal.TimeZone
	}
	if zone, isKnown := v1alpha1.LoadZone(name); isKnown {
		return zone, true
	}
	return time.UTC, name == ""
}

// ManifestDueTime returns the due time that dueTime or dueDate gives, or nil.
func ManifestDueTime(item *v1alpha1.WorkItem) *metav1.Time {
	if item.Spec.DueDate == "" {
		return item.Spec.DueTime
	}
	return timeOn(item, item.Spec.DueDate)
}

// SetManifestDueTime changes ManifestDueTime. An item keeps its dueDate if that can express the time, and otherwise stays all-day.
// An item with dueTime inherits no time zone, so it gets the one that it has inherited in its spec.
func SetManifestDueTime(item *v1alpha1.WorkItem, due *metav1.Time) {
	wasAllDay := IsAllDay(item)
	zone := item.Settings().TimeZone
	item.Spec.DueTime, item.Spec.DueDate = spell(item, due)
	if item.Spec.DueDate == "" {
		item.Spec.AllDay = wasAllDay
	}
	if item.Spec.DueTime != nil {
		item.Spec.TimeZone = zone
	}
}

// spell returns a due time as an instant or as a day; the other result is empty. Only an item with dueDate gets a day, which
// then follows a change of its zone.
func spell(item *v1alpha1.WorkItem, due *metav1.Time) (*metav1.Time, v1alpha1.Date) {
	if item.Spec.DueDate == "" || due == nil {
		return due, ""
	}
	if zone, _ := SpecZone(item); FitsDueDate(due.In(zone)) {
		return nil, dayOf(item, due)
	}
	return due, ""
}

// FitsDueDate reports whether a time is the default hour of a day that the schema allows as a dueDate. That excludes 9999-12-31,
// which spreadsheets use for "never".
func FitsDueDate(due time.Time) bool {
	const firstYear, lastYear = 1971, 9998
	isDefaultHour := v1alpha1.DateOf(due).In(due.Location()).Equal(due)
	return isDefaultHour && due.Year() >= firstYear && due.Year() <= lastYear
}

func timeOn(item *v1alpha1.WorkItem, day v1alpha1.Date) *metav1.Time {
	zone, _ := SpecZone(item)
	return &metav1.Time{Time: day.In(zone).UTC()}
}

// keepDay returns the due time on the day that t had in a former zone.
func keepDay(item *v1alpha1.WorkItem, t *metav1.Time, former *time.Location) *metav1.Time {
	return timeOn(item, v1alpha1.DateOf(t.In(former)))
}

func dayOf(item *v1alpha1.WorkItem, t *metav1.Time) v1alpha1.Date {
	zone, _ := SpecZone(item)
	return v1alpha1.DateOf(t.In(zone))
}

// isOn reports whether a time, which may be nil, is on a day.
func isOn(item *v1alpha1.WorkItem, t *metav1.Time, day v1alpha1.Date) bool {
	return t != nil && dayOf(item, t) == day.Day()
}

// isSameWholeDay reports whether two times, which may be nil, are on the same day of an all-day item.
func isSameWholeDay(item *v1alpha1.WorkItem, a, b *metav1.Time) bool {
	if !IsAllDay(item) || a == nil {
		return false
	}
	_, isZoneKnown := SpecZone(item)
	return isZoneKnown && isOn(item, b, dayOf(item, a))
}

// resolvedRescheduled returns spec.rescheduled with instants for its days, or nil. If it replaces the manifest's day, Replaces is
// ManifestDueTime. The result must not be modified.
func resolvedRescheduled(item *v1alpha1.WorkItem) *v1alpha1.Rescheduled {
	resolved := resolveRescheduled(item)
	if zone := formerZone(item); zone != nil {
		resolved.Replaces = ManifestDueTime(item)
		resolved.DueTime = keepDay(item, resolved.DueTime, zone)
	}
	return resolved
}

// formerZone returns status.rescheduledTimeZone if the manifest has kept its day, but a new zone has put an instant of spec.rescheduled
// on another one. For example, an item is renewed while it has dueTime, and then gets dueDate and a zone further west. Otherwise it
// returns nil.
func formerZone(item *v1alpha1.WorkItem) *time.Location {
	r := item.Spec.Rescheduled
	if item.Spec.DueDate == "" || r == nil || r.Replaces == nil || r.DueTime == nil {
		return nil
	}
	zone, isKnown := v1alpha1.LoadZone(item.Status.RescheduledTimeZone)
	if !isKnown || v1alpha1.DateOf(r.Replaces.In(zone)) != item.Spec.DueDate.Day() {
		return nil
	}
	if isOn(item, r.Replaces, item.Spec.DueDate) && isOn(item, r.DueTime, v1alpha1.DateOf(r.DueTime.In(zone))) {
		return nil
	}
	return zone
}

func resolveRescheduled(item *v1alpha1.WorkItem) *v1alpha1.Rescheduled {
	r := item.Spec.Rescheduled
	if r == nil {
		return nil
	}
	resolved := &v1alpha1.Rescheduled{DueTime: r.DueTime, Replaces: r.Replaces, Time: r.Time}
	if r.DueDate != "" {
		resolved.DueTime = timeOn(item, r.DueDate)
	}
	if r.ReplacesDate != "" {
		resolved.Replaces = timeOn(item, r.ReplacesDate)
	}
	manifest := ManifestDueTime(item)
	replacesDay := (r.ReplacesDate != "" && isOn(item, manifest, r.ReplacesDate)) || isSameWholeDay(item, manifest, r.Replaces)
	// If the user has only chosen another hour of that day, a new hour in the manifest overrides it.
	if replacesDay && !isOn(item, resolved.DueTime, dayOf(item, manifest)) {
		resolved.Replaces = manifest
	}
	return resolved
}

// completedDueTime returns the due time that spec.completion names, or nil. A merge patch of dueTime or dueDate inherits the other
// field from the previous completion, so the later one counts.
func completedDueTime(item *v1alpha1.WorkItem) *metav1.Time {
	c := item.Spec.Completion
	if c.DueDate == "" {
		return c.DueTime
	}
	if onDay := dueTimeOnCompletedDay(item); !onDay.Before(c.DueTime) {
		return onDay
	}
	return c.DueTime
}

func dueTimeOnCompletedDay(item *v1alpha1.WorkItem) *metav1.Time {
	c := item.Spec.Completion
	r := resolveRescheduled(item)
	isMovedToDay := r != nil && isOn(item, r.DueTime, c.DueDate)
	if isMovedToDay && c.Time != nil && !r.Time.Before(c.Time) {
		return timeOn(item, c.DueDate) // A user has renewed the item to a later hour of that day.
	}
	if manifest := ManifestDueTime(item); isOn(item, manifest, c.DueDate) {
		return manifest
	}
	if isMovedToDay {
		return r.DueTime
	}
	return timeOn(item, c.DueDate)
}

// extendToManifest returns a completed due time, or the later hour that an all-day manifest has given its day.
func extendToManifest(item *v1alpha1.WorkItem, completed *metav1.Time) *metav1.Time {
	manifest := ManifestDueTime(item)
	if !completed.Before(manifest) || !isSameWholeDay(item, completed, manifest) {
		return completed
	}
	r := resolvedRescheduled(item)
	if r == nil {
		return manifest
	}
	if r.Replaces.Equal(manifest) && !wasOverridden(item) {
		return completed // The user's due time applies, and not the manifest's.
	}
	if completed.Before(r.DueTime) && isSameWholeDay(item, completed, r.DueTime) {
		return completed // A user has chosen a later hour of that day, which is still to be completed.
	}
	return manifest
}

// resolvedCompletion returns spec.completion with the instant for which it holds in DueTime, or nil. The result must not be
// modified, and does not have the digest of the stored record.
func resolvedCompletion(item *v1alpha1.WorkItem) *v1alpha1.Completion {
	c := item.Spec.Completion
	if c == nil {
		return nil
	}
	due := completedDueTime(item)
	if zone := formerZone(item); zone != nil && c.DueDate == "" && follows(item.Spec.Rescheduled, c) {
		due = keepDay(item, due, zone)
	}
	if moved := FindMovedAction(item, v1alpha1.ActionCompleted); moved != nil && due.Before(moved.DueTime) {
		due = moved.DueTime // For example, the completed day has got another time zone.
	}
	if !HasLapsed(item, v1alpha1.ActionCompleted) {
		due = extendToManifest(item, due)
	}
	if due.Equal(c.DueTime) {
		return c
	}
	resolved := *c
	resolved.DueTime = due
	return &resolved
}
