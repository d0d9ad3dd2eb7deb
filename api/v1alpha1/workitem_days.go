// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A spec can name a due time by its day. The methods in this file turn days into instants, so the rules compare only those.

// IsAllDay reports whether the work is on time until its day ends.
func (s *WorkItemSpec) IsAllDay() bool { return s.AllDay || s.DueDate != "" }

// DayZone returns the time zone of the days that the spec names: timeZone, or else renewal.timeZone or UTC. If a stored name is
// unknown, it returns UTC and false.
func (s *WorkItemSpec) DayZone() (zone *time.Location, isKnown bool) {
	name := s.TimeZone
	if name == "" && s.Renewal != nil {
		name = s.Renewal.TimeZone
	}
	if zone, isKnown := LoadZone(name); isKnown {
		return zone, true
	}
	return time.UTC, name == ""
}

// ManifestDueTime returns the due time that dueTime or dueDate gives, or nil.
func (s *WorkItemSpec) ManifestDueTime() *metav1.Time {
	if s.DueDate == "" {
		return s.DueTime
	}
	return s.timeOn(s.DueDate)
}

// SetManifestDueTime changes ManifestDueTime. An item keeps its dueDate if that can express the time, and otherwise stays all-day.
func (s *WorkItemSpec) SetManifestDueTime(due *metav1.Time) {
	wasAllDay := s.IsAllDay()
	s.DueTime, s.DueDate = s.Spell(due)
	if s.DueDate == "" {
		s.AllDay = wasAllDay
	}
}

// Spell returns a due time as an instant or as a day; the other result is empty. Only an item with dueDate gets a day, which
// then follows a change of its zone.
func (s *WorkItemSpec) Spell(due *metav1.Time) (*metav1.Time, Date) {
	if s.DueDate == "" || due == nil {
		return due, ""
	}
	if day := s.dayOf(due); s.timeOn(day).Equal(due) {
		return nil, day
	}
	return due, ""
}

func (s *WorkItemSpec) timeOn(day Date) *metav1.Time {
	zone, _ := s.DayZone()
	return &metav1.Time{Time: day.In(zone).UTC()}
}

// keepDay returns the due time on the day that t had in a former zone.
func (s *WorkItemSpec) keepDay(t *metav1.Time, former *time.Location) *metav1.Time {
	return s.timeOn(DateOf(t.In(former)))
}

func (s *WorkItemSpec) dayOf(t *metav1.Time) Date {
	zone, _ := s.DayZone()
	return DateOf(t.In(zone))
}

// isOn reports whether a time, which may be nil, is on a day.
func (s *WorkItemSpec) isOn(t *metav1.Time, day Date) bool {
	return t != nil && s.dayOf(t) == day.Day()
}

// isSameWholeDay reports whether two times, which may be nil, are on the same day of an all-day item.
func (s *WorkItemSpec) isSameWholeDay(a, b *metav1.Time) bool {
	if !s.IsAllDay() || a == nil {
		return false
	}
	_, isZoneKnown := s.DayZone()
	return isZoneKnown && s.isOn(b, s.dayOf(a))
}

// ResolvedRescheduled returns spec.rescheduled with instants for its days, or nil. If it replaces the manifest's day, Replaces is
// ManifestDueTime. The result must not be modified.
func (w *WorkItem) ResolvedRescheduled() *Rescheduled {
	s := &w.Spec
	resolved := s.resolveRescheduled()
	if zone := w.FormerZone(); zone != nil {
		resolved.Replaces = s.ManifestDueTime()
		resolved.DueTime = s.keepDay(resolved.DueTime, zone)
	}
	return resolved
}

// FormerZone returns status.rescheduledTimeZone if the manifest has kept its day, but a new zone has put an instant of spec.rescheduled
// on another one. For example, an item is renewed while it has dueTime, and then gets dueDate and a zone further west. Otherwise it
// returns nil.
func (w *WorkItem) FormerZone() *time.Location {
	s := &w.Spec
	r := s.Rescheduled
	if s.DueDate == "" || r == nil || r.Replaces == nil || r.DueTime == nil {
		return nil
	}
	zone, isKnown := LoadZone(w.Status.RescheduledTimeZone)
	if !isKnown || DateOf(r.Replaces.In(zone)) != s.DueDate.Day() {
		return nil
	}
	if s.isOn(r.Replaces, s.DueDate) && s.isOn(r.DueTime, DateOf(r.DueTime.In(zone))) {
		return nil
	}
	return zone
}

func (s *WorkItemSpec) resolveRescheduled() *Rescheduled {
	r := s.Rescheduled
	if r == nil {
		return nil
	}
	resolved := &Rescheduled{DueTime: r.DueTime, Replaces: r.Replaces, Time: r.Time}
	if r.DueDate != "" {
		resolved.DueTime = s.timeOn(r.DueDate)
	}
	if r.ReplacesDate != "" {
		resolved.Replaces = s.timeOn(r.ReplacesDate)
	}
	manifest := s.ManifestDueTime()
	replacesDay := (r.ReplacesDate != "" && s.isOn(manifest, r.ReplacesDate)) || s.isSameWholeDay(manifest, r.Replaces)
	// If the user has only chosen another hour of that day, a new hour in the manifest overrides it.
	if replacesDay && !s.isOn(resolved.DueTime, s.dayOf(manifest)) {
		resolved.Replaces = manifest
	}
	return resolved
}

// completedDueTime returns the due time that spec.completion names, or nil. A merge patch of dueTime or dueDate inherits the other
// field from the previous completion, so the later one counts.
func (s *WorkItemSpec) completedDueTime() *metav1.Time {
	c := s.Completion
	if c.DueDate == "" {
		return c.DueTime
	}
	if onDay := s.dueTimeOnCompletedDay(); !onDay.Before(c.DueTime) {
		return onDay
	}
	return c.DueTime
}

func (s *WorkItemSpec) dueTimeOnCompletedDay() *metav1.Time {
	c := s.Completion
	r := s.resolveRescheduled()
	isMovedToDay := r != nil && s.isOn(r.DueTime, c.DueDate)
	if isMovedToDay && c.Time != nil && !r.Time.Before(c.Time) {
		return s.timeOn(c.DueDate) // A user has renewed the item to a later hour of that day.
	}
	if manifest := s.ManifestDueTime(); s.isOn(manifest, c.DueDate) {
		return manifest
	}
	if isMovedToDay {
		return r.DueTime
	}
	return s.timeOn(c.DueDate)
}

// extendToManifest returns a completed due time, or the later hour that an all-day manifest has given its day.
func (w *WorkItem) extendToManifest(completed *metav1.Time) *metav1.Time {
	s := &w.Spec
	manifest := s.ManifestDueTime()
	if !completed.Before(manifest) || !s.isSameWholeDay(completed, manifest) {
		return completed
	}
	r := w.ResolvedRescheduled()
	if r == nil {
		return manifest
	}
	if r.Replaces.Equal(manifest) && !w.WasOverridden() {
		return completed // The user's due time applies, and not the manifest's.
	}
	if completed.Before(r.DueTime) && s.isSameWholeDay(completed, r.DueTime) {
		return completed // A user has chosen a later hour of that day, which is still to be completed.
	}
	return manifest
}

// ResolvedCompletion returns spec.completion with the instant for which it holds in DueTime, or nil. The result must not be
// modified, and does not have the digest of the stored record.
func (w *WorkItem) ResolvedCompletion() *Completion {
	c := w.Spec.Completion
	if c == nil {
		return nil
	}
	due := w.Spec.completedDueTime()
	if zone := w.FormerZone(); zone != nil && c.DueDate == "" && w.Spec.Rescheduled.Follows(c) {
		due = w.Spec.keepDay(due, zone)
	}
	if moved := w.FindMovedAction(ActionCompleted); moved != nil && due.Before(moved.DueTime) {
		due = moved.DueTime // For example, the completed day has got another time zone.
	}
	if !w.HasLapsed(ActionCompleted) {
		due = w.extendToManifest(due)
	}
	if due.Equal(c.DueTime) {
		return c
	}
	resolved := *c
	resolved.DueTime = due
	return &resolved
}
