// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"fmt"
	"strconv"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func allDayIn(zone, dueTime string) string {
	return fmt.Sprintf("allDay: true, timeZone: %s, dueTime: '%s'", zone, dueTime)
}

func TestCreationWarnsAboutAnotherDayThanTheWrittenOne(t *testing.T) {
	t.Parallel()
	env := newEnvWithWarnings(t)
	midnight := allDayIn("America/New_York", "2027-03-01T00:00:00Z")
	for name, tt := range map[string]struct {
		application
		want string
	}{
		"midnight": {
			application{spec: midnight},
			"new is due on 2027-02-28 in America/New_York; to keep 2027-03-01, set spec.dueTime to 2027-03-01T09:00:00-05:00",
		},
		"the end of the day": {application{spec: allDayIn("Europe/Berlin", "2027-03-01T23:59:59Z")}, "is due on 2027-03-02 in Europe/Berlin"},
		"the end of a year":  {application{spec: allDayIn("Asia/Kolkata", "2027-12-31T23:59:59Z")}, "to 2027-12-31T09:00:00+05:30"},
		"far west":           {application{spec: allDayIn("Pacific/Honolulu", "2027-03-01T09:00:00Z")}, "to 2027-03-01T09:00:00-10:00"},
		"far east":           {application{spec: allDayIn("Pacific/Auckland", "2027-03-01T12:00:00Z")}, "to 2027-03-01T09:00:00+13:00"},
		"another offset":     {application{spec: allDayIn("Asia/Shanghai", "2027-03-01T17:00:00-08:00")}, "is due on 2027-03-02"},
		"no zone": {
			application{spec: "allDay: true, dueTime: '2027-03-01T17:00:00-08:00'"},
			"is due on 2027-03-02 in UTC; to keep 2027-03-01, set spec.timeZone",
		},
		"the zone of the renewal": {
			application{spec: "allDay: true, dueTime: '2027-03-01T00:00:00Z', renewal: {every: 1y, timeZone: America/New_York}"},
			"is due on 2027-02-28 in America/New_York",
		},

		"the zone's offset":    {application{spec: allDayIn("America/New_York", "2027-03-01T23:00:00-05:00")}, ""},
		"the same day":         {application{spec: allDayIn("Europe/Berlin", "2027-03-01T00:00:00Z")}, ""},
		"a generated manifest": {application{spec: allDayIn("Australia/Sydney", "2027-02-28T22:00:00Z")}, ""},
		"an instant":           {application{spec: "timeZone: America/New_York, dueTime: '2027-03-01T00:00:00Z'"}, ""},
		"undated":              {application{spec: "allDay: true, timeZone: America/New_York"}, ""},
		"the planner":          {application{spec: midnight, user: operatorUser + "-planner"}, ""},
		"the plugin":           {application{spec: midnight, manager: "kubectl-workitem"}, ""},
		"a plugin's action":    {application{spec: midnight, manager: "workitem-cli"}, ""},
	} {
		checkWarning(t, name, tt.send(env, "new", client.DryRunAll), tt.want)
	}
}

func TestUpdateWarnsOnlyIfItChangesTheDay(t *testing.T) {
	t.Parallel()
	env := newEnvWithWarnings(t)
	const otherDay = "is due on 2090-02-28"
	midnight := allDayIn("America/New_York", "2090-03-01T00:00:00Z")
	for i, tt := range []struct{ name, label, before, after, want string }{
		{"a new date", "", allDayIn("America/New_York", "2089-03-01T00:00:00Z"), midnight, otherDay},
		{"the first date", "", "allDay: true, timeZone: America/New_York", midnight, otherDay},
		{"a new zone", "", allDayIn("UTC", "2090-03-01T00:00:00Z"), midnight, otherDay},
		{"whole days", "", "timeZone: America/New_York, dueTime: '2090-03-01T00:00:00Z'", midnight, otherDay},
		{"an unrelated edit", "", midnight, midnight + ", assignee: ada", ""},
		{"a client converts to UTC", "", allDayIn("America/New_York", "2090-02-28T19:00:00-05:00"), midnight, ""},
		{"a zone with the same day", "", allDayIn("America/Chicago", "2090-03-01T00:00:00Z"), midnight, ""},
		{"the item of a schedule", v1alpha1.LabelSchedule, "", midnight, ""},
		{"the item of a source", v1alpha1.LabelSource, "", midnight, ""},
	} {
		name := "item-" + strconv.Itoa(i)
		application{spec: tt.before}.send(env, name)
		if tt.label != "" {
			env.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Labels = map[string]string{tt.label: "owner"} })
		}
		update := application{spec: tt.after}
		checkWarning(t, tt.name, update.send(env, name), tt.want)
		checkWarning(t, tt.name+", applied again", update.send(env, name), "")
	}
}

func TestScheduleWarnsIfTheZoneOfItsTemplateChangesTheDay(t *testing.T) {
	t.Parallel()
	env := newEnvWithWarnings(t)
	const (
		dayBefore = "the day before in America/New_York; set spec.timeZone to America/New_York"
		dayAfter  = "the day after in Australia/Sydney; set spec.timeZone to Australia/Sydney"
	)
	for i, tt := range []struct{ spec, zone, want string }{
		{"schedule: '0 0 1 * *'", "America/New_York", dayBefore},
		{"schedule: '@monthly'", "America/New_York", dayBefore},
		{"schedule: '30  4 1 * *'", "America/New_York", dayBefore},
		{"schedule: '0 9,17 * * 1'", "Australia/Sydney", dayAfter},
		{"schedule: '0 */6 * * 1'", "Australia/Sydney", dayAfter},
		{"recurrence: {cron: '0 17 1 * *'}", "Australia/Sydney", dayAfter},
		{"recurrence: {every: 2w, start: '2027-01-04T17:00'}", "Australia/Sydney", dayAfter},
		{"schedule: '45 18 1 * *'", "Asia/Kolkata", "the day after"},
		{"schedule: '0 9 1 * *'", "America/New_York", ""},
		{"schedule: '@monthly'", "Australia/Sydney", ""},
		{"recurrence: {every: 2w, start: '2027-01-04T09:00'}", "Australia/Sydney", ""},
		{"schedule: '0 0 1 * *', timeZone: America/New_York", "America/New_York", ""},
		{"schedule: '0 0 1 * *', timeZone: UTC", "America/New_York", ""},
		{"schedule: '0 0 1 * *'", "UTC", ""},
	} {
		name := "schedule-" + strconv.Itoa(i)
		spec := tt.spec + ", template: {spec: {title: Tax, allDay: true, timeZone: " + tt.zone + "}}"
		schedule := application{kind: v1alpha1.KindWorkItemSchedule, spec: spec}
		checkWarning(t, spec, schedule.send(env, name), tt.want)
		schedule.spec += ", suspend: true"
		checkWarning(t, schedule.spec, schedule.send(env, name), "")
	}
}
