// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package past

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// CalendarOf returns the calendar that an item had when a deadline ended.
func CalendarOf(record *v1alpha1.DeadlineRecord) deadline.Calendar {
	return deadline.RecordedCalendar(record.TimeZone, record.AllDay)
}

// List returns all records with an outcome, in the order in which they ended. deadlines may be nil.
func List(deadlines *v1alpha1.Deadlines) []*v1alpha1.DeadlineRecord {
	if deadlines == nil {
		return nil
	}
	var records []*v1alpha1.DeadlineRecord
	for i := range deadlines.Ended {
		records = append(records, &deadlines.Ended[i])
	}
	if deadlines.Current.Outcome != "" {
		records = append(records, &deadlines.Current)
	}
	return records
}

// Diff returns the records that one update has added or corrected.
func Diff(before, after *v1alpha1.Deadlines) []*v1alpha1.DeadlineRecord {
	if before == after {
		return nil
	}
	stored := List(before)
	return slices.DeleteFunc(List(after), func(record *v1alpha1.DeadlineRecord) bool {
		return slices.ContainsFunc(stored, func(old *v1alpha1.DeadlineRecord) bool {
			hasSameTimes := old.DueTime.Equal(record.DueTime) && old.OutcomeTime.Equal(record.OutcomeTime)
			wasCut := record.Note == apiutil.Shorten(old.Note, cutNoteLength)
			return hasSameTimes && old.Outcome == record.Outcome && old.By == record.By && (old.Note == record.Note || wasCut)
		})
	})
}

// AtDueTimeOf returns deadlines whose current one has an item's due time. They differ from the stored ones if the item has stayed finished
// with another date, because every view must also show it under that date.
func AtDueTimeOf(item *v1alpha1.WorkItem, stored *v1alpha1.Deadlines) *v1alpha1.Deadlines {
	due := deadline.CurrentDueTime(item)
	calendar := deadline.CalendarOf(item)
	finished := stored.Current
	if finished.Outcome == "" || due == nil || isOn(&finished, CalendarOf(&finished), due, calendar) {
		return stored
	}
	shown := *stored
	shown.Ended = append(slices.Clone(stored.Ended), finished)
	for _, record := range stored.Ended {
		hasSameState := record.Outcome.IsFinish() && record.Outcome.IsCompletion() == finished.Outcome.IsCompletion()
		if hasSameState && isOn(&record, CalendarOf(&record), due, calendar) {
			shown.Current = record // For example, Git has returned to last year's date.
			return &shown
		}
	}
	current := &shown.Current
	current.DueTime = due
	current.TimeZone = calendar.ZoneName()
	current.AllDay = calendar.IsAllDay
	current.FirstDueTime = nil
	current.Skipped = nil
	if current.Outcome.IsCompletion() {
		current.Outcome = completionOutcome(current, current.OutcomeTime)
	}
	return &shown
}

// isOn reports whether a record with its own calendar is about a due time with another. A whole day stays the same deadline with another
// hour or zone.
func isOn(record *v1alpha1.DeadlineRecord, own deadline.Calendar, due *metav1.Time, calendar deadline.Calendar) bool {
	if record.DueTime == nil || due == nil || !calendar.IsAllDay {
		return record.DueTime.Equal(due)
	}
	day := calendar.Day(due.Time)
	if own.In(record.DueTime.Time, nil).Format(time.DateOnly) == day || record.DueTime.Equal(due) {
		return true
	}
	return own.Zone == nil && calendar.Day(record.DueTime.Time) == day // Without a zone, it may stand for its day in the new one.
}

// RenewalBefore returns the completed deadline from which a user's renewal has led to a due time, or nil.
func RenewalBefore(deadlines *v1alpha1.Deadlines, due *metav1.Time) *v1alpha1.DeadlineRecord {
	isRenewed := false
	for _, record := range slices.Backward(append(slices.Clone(deadlines.Ended), deadlines.Current)) {
		if isRenewed && record.Outcome.IsCompletion() {
			return &record
		}
		if record.DueTime.Equal(due) && record.RenewedDueTime != nil {
			isRenewed = true
		}
	}
	return nil
}
