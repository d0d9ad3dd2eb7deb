// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// NameZone returns the IANA name of a time's zone, or "" if it has none, as for a UTC offset or the local zone on Windows.
func NameZone(at time.Time) string {
	name := report.FindZoneName(at)
	// The variable TZ can name a file, such as /usr/share/zoneinfo/posix/Europe/Berlin.
	if _, inDatabase, isFile := strings.Cut(name, "zoneinfo/"); isFile {
		name = inDatabase
	}
	name = strings.TrimPrefix(name, "posix/")
	zone, ok := v1alpha1.LoadZone(name)
	if !ok {
		return ""
	}
	if datetime.Offset(zone, at) != datetime.Offset(at.Location(), at) {
		return "" // For example, a container has the host's zone mounted over the file for UTC.
	}
	return name
}

// NameRegion is like NameZone, but only for a name such as Asia/Tokyo. A timestamp has Z or GMT wherever its work is due.
func NameRegion(at time.Time) string {
	if name := NameZone(at); strings.Contains(name, "/") {
		return name
	}
	return ""
}

// ParseZoneFlag returns the time zone that --time-zone names, or fallback if the flag is not set.
func ParseZoneFlag(name string, fallback *time.Location) (*time.Location, error) {
	if name == "" {
		return fallback, nil
	}
	zone, ok := v1alpha1.LoadZone(name)
	if !ok {
		return nil, UsageErrorf("invalid --time-zone value %q: use %s", name, datetime.SuggestZone(name))
	}
	return zone, nil
}

// SpellAsDay replaces the dueTime of an all-day item with a dueDate that means the same. It reports false if there is none.
func SpellAsDay(item *v1alpha1.WorkItem) bool {
	spec := &item.Spec
	zone, isKnown := deadline.SpecZone(item)
	if !spec.AllDay || spec.DueTime == nil || !isKnown {
		return false
	}
	due := spec.DueTime.In(zone)
	if !deadline.FitsDueDate(due) {
		return false
	}
	spec.DueDate = v1alpha1.DateOf(due)
	spec.DueTime = nil
	spec.AllDay = false
	return true
}

// OmitZones lets an item with a dueDate inherit its time zone.
func OmitZones(spec *v1alpha1.WorkItemSpec) {
	spec.TimeZone = ""
	if spec.Renewal != nil {
		spec.Renewal.TimeZone = ""
	}
}

// RegionIn returns the zone that a text such as "monday 14:00 Asia/Tokyo" names, or "".
func RegionIn(text string, now time.Time) string {
	at, err := datetime.ParseFrom(text, now.UTC(), DefaultTimeOfDay)
	if err != nil {
		return ""
	}
	return NameRegion(at)
}

// IsDayWithoutZone reports whether a text is a date that names neither a time of day nor a time zone.
func IsDayWithoutZone(text string) bool {
	unnamed := time.FixedZone("", 1)
	day, err := datetime.ParseFrom(text, time.Unix(0, 0).In(unnamed), DefaultTimeOfDay)
	return err == nil && datetime.IsDay(text) && day.Location() == unnamed
}
