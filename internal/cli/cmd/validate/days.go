// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// checkDueOffset notes a due time that is written with another day than the one that the item shows or renews from.
func (v *validator) checkDueOffset(o object, item *v1alpha1.WorkItem) {
	text, _, _ := unstructured.NestedString(o.Object.Object, "spec", "dueTime") // Decoding has discarded the offset.
	written, err := time.Parse(time.RFC3339, text)
	if err != nil || len(deadline.ListUnknownZones(item)) > 0 {
		return
	}
	zone := deadline.DayZone(item, time.UTC)
	day := written.In(zone).Format(time.DateOnly)
	writtenDay := written.Format(time.DateOnly)
	if day == writtenDay || isGenerated(item, written) {
		return
	}
	_, offset := written.Zone()
	if item.Spec.AllDay && zone.String() != "UTC" {
		meant := time.Date(written.Year(), written.Month(), written.Day(), written.Hour(), written.Minute(), written.Second(), 0, zone)
		meant = datetime.Later(meant, datetime.StartOfDay(written, zone)) // A DST change can skip midnight.
		v.addNote(checkSettings, o.locate("spec.dueTime"), fmt.Sprintf(
			"this is %s in %s; to keep %s, write %s", day, zone, writtenDay, meant.Format(time.RFC3339)))
	} else if offset != 0 {
		v.addNote(checkSettings, o.locate("spec.dueTime"), fmt.Sprintf(
			"this is %s in %s, so messages and renewals can use that day; to keep %s, set spec.timeZone to the zone of the offset",
			day, zone, writtenDay))
	}
}

// isGenerated reports whether a due time looks like one that the plugin, the board, a schedule or a source has written. They write
// it in UTC, whatever its day is there. config/policy/warnings.yaml has the same rule.
func isGenerated(item *v1alpha1.WorkItem, written time.Time) bool {
	if _, offset := written.Zone(); offset != 0 {
		return false
	}
	if item.Labels[v1alpha1.LabelSchedule] != "" || deadline.HasSource(item) {
		return true
	}
	local := written.In(deadline.DayZone(item, time.UTC))
	timeOfDay := time.Duration(local.Hour())*time.Hour + time.Duration(local.Minute())*time.Minute
	return timeOfDay == datetime.DefaultTimeOfDay
}

// checkRenewalDay notes an item that renews from another day than it shows, as after a user has corrected only one of its zones.
func (v *validator) checkRenewalDay(o object, item *v1alpha1.WorkItem) {
	shown, counted := deadline.RenewalDays(item)
	if shown != counted {
		v.addNote(checkSettings, o.locate("spec.renewal.timeZone"), fmt.Sprintf(
			"renewals count from %s, although the item is due on %s; to count in spec.timeZone, remove this field", counted, shown))
	}
}

// checkTemplateZone notes a time zone that is set only in the template, where it has no effect on due times. next is the next due
// time, or nil if that is unknown.
func (v *validator) checkTemplateZone(o object, name string, next *time.Time) {
	ownerZone, _, _ := unstructured.NestedString(o.Object.Object, "spec", "timeZone")
	if ownerZone != "" || name == "" || name == "UTC" {
		return
	}
	effect := "and can fall on another day in this zone"
	if zone, isKnown := datetime.LoadZone(name); isKnown && next != nil {
		writtenDay := next.UTC().Format(time.DateOnly)
		day := next.In(zone).Format(time.DateOnly)
		if day != writtenDay {
			effect = fmt.Sprintf("so %s is %s in %s", writtenDay, day, name)
		}
	}
	v.addNote(checkSettings, o.locate("spec.template.spec.timeZone"),
		"due times are still calculated in UTC, "+effect+"; set spec.timeZone to "+name)
}
