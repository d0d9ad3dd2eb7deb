// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate

import (
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// checkMidnight notes an all-day item whose dueTime is probably an unquoted date, which Kustomize turns into midnight UTC. That is
// the day before in America. config/policy/warnings.yaml has the same rule.
func (v *validator) checkMidnight(o object, item *v1alpha1.WorkItem) {
	text, _, _ := unstructured.NestedString(o.Object.Object, "spec", "dueTime") // Decoding has discarded the offset.
	writtenDay, isMidnight := strings.CutSuffix(text, v1alpha1.DateSuffix)
	if !isMidnight || !deadline.CanReschedule(item) {
		return // A schedule or a source writes any time in UTC.
	}
	calendar := deadline.CalendarOf(item)
	if day := calendar.Day(deadline.ManifestDueTime(item).Time); calendar.IsAllDay && day != writtenDay {
		v.addNote(checkSettings, o.locate("spec.dueTime"), fmt.Sprintf(
			"this is %s in %s; for %s, replace it with dueDate: %[3]s", day, calendar.Zone, writtenDay))
	}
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
	if zone, isKnown := v1alpha1.LoadZone(name); isKnown && next != nil {
		writtenDay := next.UTC().Format(time.DateOnly)
		day := next.In(zone).Format(time.DateOnly)
		if day != writtenDay {
			effect = fmt.Sprintf("so %s is %s in %s", writtenDay, day, name)
		}
	}
	v.addNote(checkSettings, o.locate("spec.template.spec.timeZone"),
		"due times are still calculated in UTC, "+effect+"; set spec.timeZone to "+name)
}
