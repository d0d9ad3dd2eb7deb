// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"strings"
	"sync"
	"time"
)

// DefaultHour is when an item notifies if a user gives only a day.
const DefaultHour = 9

// DateSuffix is what Kustomize appends to an unquoted date. It does not change the day.
const DateSuffix = "T00:00:00Z"

// Date is a calendar day, such as 2027-03-01.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=64
type Date string

// DateOf returns the day of a time in its own zone.
func DateOf(t time.Time) Date { return Date(t.Format(time.DateOnly)) }

// Day returns the date without DateSuffix.
func (d Date) Day() Date { return Date(strings.TrimSuffix(string(d), DateSuffix)) }

// In returns DefaultHour on the day in a zone. Validation rejects a date that does not parse.
func (d Date) In(zone *time.Location) time.Time {
	day, _ := time.Parse(time.DateOnly, string(d.Day()))
	return time.Date(day.Year(), day.Month(), day.Day(), DefaultHour, 0, 0, 0, zone)
}

// zoneCache caches time zones by name, because loading one reads a file.
var zoneCache sync.Map

// LoadZone returns the time zone with an IANA name. It rejects the empty name, which Go would read as UTC, and the names
// Local and localtime, whose meaning depends on the host.
func LoadZone(name string) (zone *time.Location, ok bool) {
	if cached, ok := zoneCache.Load(name); ok {
		return cached.(*time.Location), true
	}
	if name == "" || strings.EqualFold(name, "Local") || strings.EqualFold(name, "localtime") {
		return nil, false
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return nil, false
	}
	zoneCache.Store(name, zone)
	return zone, true
}
