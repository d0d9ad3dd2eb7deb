// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// CanReschedule reports whether a user can set an item's due time. Schedules and sources set the due times of their
// own items.
func CanReschedule(item *v1alpha1.WorkItem) bool {
	return item.Labels[v1alpha1.LabelSchedule] == "" && item.Labels[v1alpha1.LabelSource] == ""
}

// HasRenewalInterval reports whether spec.renewal gives an item a next due time.
func HasRenewalInterval(item *v1alpha1.WorkItem) bool {
	return item.Spec.Renewal != nil && item.CurrentDueTime() != nil && CanReschedule(item)
}

// DefaultNextDueTime returns the next due time that spec.renewal gives if the item is completed now, or nil if there is
// none. Days are counted in the time zone of now.
//
// If the interval counts from the completion, the result can precede the current due time. For example, a monthly item that
// is completed two months early gets a due time one month before the current one.
func DefaultNextDueTime(item *v1alpha1.WorkItem, now time.Time) *metav1.Time {
	if !HasRenewalInterval(item) {
		return nil
	}
	every, err := datetime.ParseInterval(item.Spec.Renewal.Every)
	if err != nil {
		return nil // Validation rejects such an interval.
	}
	due := item.CurrentDueTime()
	zone := now.Location()
	// findMultiple(start, every, notBefore) adds one interval to start, and then more until it reaches notBefore. The result
	// can equal notBefore, so both cases below add a second to that bound, to get a strictly later time.
	if item.Spec.Renewal.From == v1alpha1.RenewFromCompletion {
		// Count from today, but keep the time of day. A weekly item that is due at 09:00 and completed on Tuesday at 15:00
		// is next due on the following Tuesday at 09:00.
		today := datetime.AtTimeOfDay(now, due.In(zone))
		return apiutil.Timestamp(findMultiple(today, every, now.Add(time.Second)))
	}
	// Count from the anchor, which is the current due time or a former one. The result must be later than both the current
	// due time and now. A late completion thus skips the due times that have passed.
	notBefore := datetime.Later(due.Time, now).Add(time.Second)
	anchor := findAnchor(item, every, zone)
	return apiutil.Timestamp(findMultiple(anchor, every, notBefore))
}

// findAnchor returns the due time from which renewal intervals are counted. It prefers a former due time, so that a short
// month does not shift all later due times. For example, a monthly item was first due on 31 January and is now due on 28
// February. Counting from 31 January gives 31 March, whereas counting from 28 February would give 28 March.
//
// A former due time qualifies only if whole intervals lead from it to the current due time. If none qualifies, the anchor
// is the current due time.
func findAnchor(item *v1alpha1.WorkItem, every datetime.Interval, zone *time.Location) time.Time {
	due := item.CurrentDueTime()
	candidates := []*metav1.Time{item.Spec.DueTime}
	if completion := item.Spec.Completion; completion != nil {
		candidates = append(candidates, completion.DueTime)
	}
	for _, candidate := range candidates {
		if !candidate.Before(due) {
			continue // The candidate is nil, or is not a former due time.
		}
		// The anchor has the candidate's day and the current due time's time of day. The two times of day can differ if a
		// user in another time zone renewed the item across a change of daylight saving time.
		anchor := datetime.AtTimeOfDay(candidate.In(zone), due.In(zone))
		leadsToDueTime := findMultiple(anchor, every, due.Time).Equal(due.Time)
		if leadsToDueTime {
			return anchor
		}
	}
	return due.In(zone)
}

// findMultiple returns the first time that is one or more intervals after start, and not before notBefore.
func findMultiple(start time.Time, every datetime.Interval, notBefore time.Time) time.Time {
	// tooEarly becomes the largest number of intervals that still ends before notBefore. Months differ in length, so a
	// binary search finds that number instead of a division.
	const largestStep = 1 << 21 // Together, the steps reach the year 9999 even if the interval is one day.
	tooEarly := 0
	for step := largestStep; step > 0; step /= 2 {
		if every.After(start, tooEarly+step).Before(notBefore) {
			tooEarly += step
		}
	}
	return every.After(start, tooEarly+1)
}

// FindDroppedRenewal returns the renewed due time that a correction of the completed one has dropped, or nil. For example, an
// item was renewed from 1 December to next December, and the manifest then corrects 1 December to the 3rd. The item is
// due on the 3rd, and next December is still the date that follows it.
func FindDroppedRenewal(item *v1alpha1.WorkItem) *metav1.Time {
	d := Of(item)
	if d.Dropped == nil || !item.Spec.Rescheduled.Follows(d.Previous) {
		return nil
	}
	if !isNearer(d.Due, d.Previous.DueTime, d.Dropped) {
		return nil // The manifest has its own date for the next deadline.
	}
	return d.Dropped
}
