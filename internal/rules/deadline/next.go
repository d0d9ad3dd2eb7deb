// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"encoding/json"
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
	return item.Spec.Renewal != nil && CurrentDueTime(item) != nil && CanReschedule(item)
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
	year := apiutil.TimeOf(ManifestDueTime(item)).Year()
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
	series := seriesOf(item, every, CurrentDueTime(item).In(zone))
	if series.isFromCompletion {
		// Count from today, but keep the time of day. A weekly item that is due at 09:00 and completed on Tuesday at 15:00
		// is next due on the following Tuesday at 09:00.
		series = series.countedFrom(now)
	}
	// A late completion skips the due times that have passed.
	return apiutil.Timestamp(series.At(series.CountUpTo(now) + 1))
}

// MaxSkipped is the largest number of due times that ListSkipped returns.
const MaxSkipped = 100

// ListSkipped returns the due times that a late renewal to next skips, earliest first and in the item's Zone. They follow
// the current due time, have passed, and are on a day before next. If there are MaxSkipped, there may be more.
func ListSkipped(item *v1alpha1.WorkItem, next *metav1.Time, now time.Time) []time.Time {
	every, ok := findInterval(item)
	if !ok || next == nil {
		return nil
	}
	zone := Zone(item, now.Location())
	series := seriesOf(item, every, CurrentDueTime(item).In(zone)).IfOpenUntil(now)
	nextDay := datetime.StartOfDay(next.In(zone), zone)
	count := series.CountUpTo(apiutil.Earlier(now, nextDay.Add(-time.Second)))
	var skipped []time.Time
	for n := range min(count, MaxSkipped) {
		skipped = append(skipped, series.At(n+1))
	}
	return skipped
}

func findInterval(item *v1alpha1.WorkItem) (every datetime.Interval, ok bool) {
	if !HasRenewalInterval(item) {
		return datetime.Interval{}, false
	}
	every, err := datetime.ParseInterval(item.Spec.Renewal.Every)
	return every, err == nil // Validation rejects an invalid interval.
}
