// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"cmp"
	"encoding/json"
	"slices"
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

// Zone returns the time zone in which an item's days and months are counted, so that the next due time does not depend on
// who renews it. That is spec.renewal.timeZone, or else the zone of the item's Calendar or of its import, or else fallback. An
// unknown name counts as absent.
func Zone(item *v1alpha1.WorkItem, fallback *time.Location) *time.Location {
	if zone, ok := v1alpha1.LoadZone(renewalZoneName(item)); ok {
		return zone
	}
	if zone := CalendarOf(item).Zone; zone != nil {
		return zone
	}
	return findImportZone(item, fallback)
}

// findImportZone returns the time zone in which an import read the item's due time, or fallback if none is recorded.
func findImportZone(item *v1alpha1.WorkItem, fallback *time.Location) *time.Location {
	// Package importer writes this record.
	var record struct {
		TimeZone   string `json:"timeZone"`
		HeaderZone string `json:"headerZone"`
	}
	encoded := item.Annotations[v1alpha1.AnnotationLastImported]
	if err := json.Unmarshal([]byte(encoded), &record); err != nil {
		return fallback
	}
	zone := fallback
	if chosen, ok := v1alpha1.LoadZone(record.TimeZone); ok {
		zone = chosen
	}
	// A zone in the header of the due column takes precedence. It can also be an abbreviation or an offset.
	year := apiutil.TimeOf(item.Spec.ManifestDueTime()).Year()
	if inHeader, err := datetime.ParseZone(record.HeaderZone, zone, year); err == nil {
		return inHeader
	}
	return zone
}

// DefaultNextDueTime returns the next due time that spec.renewal gives if the item is completed now, or nil if there is
// none. Days are counted in the item's Zone, which defaults to that of now.
//
// If the interval counts from the completion, the result can precede the current due time. For example, a monthly item that
// is completed two months early gets a due time one month before the current one.
func DefaultNextDueTime(item *v1alpha1.WorkItem, now time.Time) *metav1.Time {
	every, ok := findInterval(item)
	if !ok {
		return nil
	}
	zone := Zone(item, now.Location())
	due := item.CurrentDueTime().In(zone)
	if item.Spec.Renewal.From == v1alpha1.RenewFromCompletion {
		// Count from today, but keep the time of day. A weekly item that is due at 09:00 and completed on Tuesday at 15:00
		// is next due on the following Tuesday at 09:00.
		today := datetime.AtTimeOfDay(now.In(zone), due)
		return apiutil.Timestamp(findFirstAfter(today, every, now))
	}
	// The result must be later than both the current due time and now. A late completion thus skips the due times that
	// have passed.
	anchor := findAnchor(item, every, due)
	return apiutil.Timestamp(findFirstAfter(anchor, every, datetime.Later(due, now)))
}

// MaxSkipped is the largest number of due times that ListSkipped returns.
const MaxSkipped = 100

// ListSkipped returns the due times that a late renewal to next skips, earliest first and in the item's Zone. They follow
// the current due time, have passed, and are on a day before next. If there are MaxSkipped, there may be more.
func ListSkipped(item *v1alpha1.WorkItem, next *metav1.Time, now time.Time) []time.Time {
	series := SeriesAfter(item, apiutil.TimeOf(item.CurrentDueTime()).In(now.Location()))
	if series == nil || next == nil {
		return nil
	}
	return series.ListSkipped(next.Time, now, MaxSkipped)
}

func findInterval(item *v1alpha1.WorkItem) (every datetime.Interval, ok bool) {
	if !HasRenewalInterval(item) {
		return datetime.Interval{}, false
	}
	every, err := datetime.ParseInterval(item.Spec.Renewal.Every)
	return every, err == nil // Validation rejects an invalid interval.
}

// findAnchor returns the due time from which renewal intervals are counted. That is due, the current due time, unless a
// short month has shifted it. For example, a monthly item was due on 31 January and is now due on 28 February. Counting
// from 31 January gives 31 March, whereas counting from 28 February would give 28 March.
func findAnchor(item *v1alpha1.WorkItem, every datetime.Interval, due time.Time) time.Time {
	anchor := due
	for _, former := range listFormerDueTimes(item, due) {
		if !isLastDayOfMonth(anchor) {
			break // No month has shifted this date. A series that a user moved from the 31st to 30 March stays on the 30th.
		}
		// The times of day can differ if a user in another time zone renewed the item across a change of daylight saving time.
		candidate := datetime.AtTimeOfDay(former, due)
		leadsToAnchor := findFirstAfter(candidate, every, anchor.Add(-time.Second)).Equal(anchor)
		if leadsToAnchor {
			anchor = candidate
		}
	}
	return anchor
}

// listFormerDueTimes returns the known due times before due, in its time zone and with the latest month first. Within a
// month, a date comes before the one that it replaced.
func listFormerDueTimes(item *v1alpha1.WorkItem, due time.Time) []time.Time {
	var known []*metav1.Time
	if previous := Of(item).Previous; previous != nil {
		known = append(known, previous.DueTime)
	}
	if history := item.Status.History; history != nil {
		for _, action := range slices.Backward(history.Actions) {
			known = append(known, action.DueTime)
		}
	}
	known = append(known, item.Spec.ManifestDueTime())

	var former []time.Time
	for _, at := range known {
		if at != nil && at.Time.Before(due) {
			former = append(former, at.In(due.Location()))
		}
	}
	slices.SortStableFunc(former, func(a, b time.Time) int {
		return cmp.Or(cmp.Compare(b.Year(), a.Year()), cmp.Compare(b.Month(), a.Month()))
	})
	return former
}

func isLastDayOfMonth(t time.Time) bool {
	nextDay := time.Date(t.Year(), t.Month(), t.Day()+1, 0, 0, 0, 0, time.UTC)
	return nextDay.Day() == 1
}

// findFirstAfter returns the first time that is one or more intervals after start, and later than limit.
func findFirstAfter(start time.Time, every datetime.Interval, limit time.Time) time.Time {
	return every.After(start, countIntervals(start, every, limit)+1)
}

// countIntervals returns the largest number of intervals from start that does not end after limit.
func countIntervals(start time.Time, every datetime.Interval, limit time.Time) int {
	if every.After(start, 1).After(limit) {
		return 0 // The usual case needs no search.
	}
	// Months differ in length, so a binary search finds the number instead of a division.
	const largestStep = 1 << 21 // Together, the steps reach the year 9999 even if the interval is one day.
	count := 0
	for step := largestStep; step > 0; step /= 2 {
		if !every.After(start, count+step).After(limit) {
			count += step
		}
	}
	return count
}
