// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/past"
)

const (
	// revivalPeriod is how long a withdrawn item reopens if its date returns.
	revivalPeriod = 24 * time.Hour
	// DefaultKeepWithdrawn leaves a month to export the report of the previous year.
	DefaultKeepWithdrawn = 400 * 24 * time.Hour
)

// RecordRetention returns how long a source keeps a withdrawn item that has missed a deadline.
func RecordRetention(spec *v1alpha1.WorkItemSourceSpec) time.Duration {
	keep, err := datetime.ParseLeadTime(spec.KeepWithdrawn)
	if err != nil {
		return DefaultKeepWithdrawn // The field is unset, because the API server rejects an invalid value.
	}
	return max(keep.Longest(), revivalPeriod)
}

// IsRecordOnly reports whether an item was withdrawn so long ago that it only serves reports. A date that returns gets a new item.
func IsRecordOnly(item *v1alpha1.WorkItem, now time.Time) bool {
	status := &item.Status
	if !isWithdrawn(item) {
		return false
	}
	if status.Phase != v1alpha1.PhaseCancelled || status.TransitionTime == nil {
		return false // The WorkItem controller has not recorded the withdrawal.
	}
	return now.Sub(status.TransitionTime.Time) >= revivalPeriod
}

// deletionTime returns when a withdrawn item may be deleted. A zero deleteAt means immediately.
//
// isKnown is false while the item must be kept in any case: the WorkItem controller has not yet recorded the cancellation, or a
// notification is unfinished.
func (s *Source) deletionTime(item *v1alpha1.WorkItem, o *Object) (deleteAt time.Time, isKnown bool) {
	status := &item.Status
	isCancellationRecorded := status.Phase == v1alpha1.PhaseCancelled && status.ObservedGeneration == item.Generation
	if !isCancellationRecorded || !lifecycle.IsFullyDelivered(status) {
		return time.Time{}, false
	}
	// The retention counts from TransitionTime, which is when the WorkItem controller recorded the cancellation.
	if status.TransitionTime == nil {
		return time.Time{}, true
	}
	if hasMissedDeadline(item) {
		return status.TransitionTime.Add(RecordRetention(s.spec)), true
	}
	if s.isWorthReviving(item, o) {
		return status.TransitionTime.Add(revivalPeriod), true
	}
	return time.Time{}, true
}

// hasMissedDeadline reports whether a withdrawn item was ever open after a due time.
func hasMissedDeadline(item *v1alpha1.WorkItem) bool {
	if item.Status.Occurrence > 0 {
		return true
	}
	// A deadline that passes during a snooze starts no occurrence.
	if deadline.Of(item).Due.Before(item.Status.TransitionTime) {
		return true
	}
	records := past.List(lifecycle.HistoryOf(item, item.Status.TransitionTime.Time).Deadlines)
	return slices.ContainsFunc(records, func(record *v1alpha1.DeadlineRecord) bool { return record.Outcome == v1alpha1.DeadlineMissed })
}

// isWorthReviving reports whether to keep a withdrawn item for revivalPeriod, in case its date returns. Keeping all would fill the
// caches with the items of short-lived objects, such as pipeline runs.
func (s *Source) isWorthReviving(item *v1alpha1.WorkItem, o *Object) bool {
	if o.Content != nil {
		return true // The object still exists.
	}
	if applied, _ := readLastApplied(item); applied.DateExpression != s.dateHash {
		return true // The source was edited. With another spec.resource or spec.certificates, it may no longer see an existing object.
	}
	if hasNotified(item) {
		return true
	}
	if s.date.hasVariable("item") {
		return true // Only the item may have the date, such as the day on which a scanner first reported a finding.
	}
	return item.Spec.Acknowledgement != nil || deadline.Of(item).SnoozeEnd != nil || hasEditedFields(item)
}

func hasNotified(item *v1alpha1.WorkItem) bool {
	if len(item.Status.Notifications) > 0 {
		return true
	}
	return item.Status.History != nil && len(item.Status.History.Deliveries) > 0
}
