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

func TestCreationWarnsIfMidnightUTCIsTheDayBefore(t *testing.T) {
	t.Parallel()
	env := newEnvWithWarnings(t)
	midnight := allDayIn("America/New_York", "2027-03-01T00:00:00Z")
	for name, tt := range map[string]struct {
		application
		want string
	}{
		"midnight": {
			application{spec: midnight},
			"new is due at midnight UTC, which is the day before in America/New_York; replace spec.dueTime with dueDate: 2027-03-01",
		},
		"the zone of the renewal": {
			application{spec: "allDay: true, dueTime: '2027-03-01T00:00:00Z', renewal: {every: 1y, timeZone: America/New_York}"},
			"the day before in America/New_York",
		},

		"local midnight":       {application{spec: allDayIn("Europe/Madrid", "2027-05-31T22:00:00Z")}, ""},
		"a dueDate":            {application{spec: "timeZone: America/New_York, dueDate: '2027-03-01T00:00:00Z'"}, ""},
		"the zone's offset":    {application{spec: allDayIn("America/New_York", "2027-03-01T23:00:00-05:00")}, ""},
		"the same day":         {application{spec: allDayIn("Europe/Berlin", "2027-03-01T00:00:00Z")}, ""},
		"a generated manifest": {application{spec: allDayIn("Australia/Sydney", "2027-02-28T22:00:00Z")}, ""},
		"an instant":           {application{spec: "timeZone: America/New_York, dueTime: '2027-03-01T00:00:00Z'"}, ""},
		"undated":              {application{spec: "allDay: true, timeZone: America/New_York"}, ""},
		"the planner":          {application{spec: midnight, user: operatorUser + "-planner"}, ""},
		"the plugin":           {application{spec: midnight, manager: "kubectl-workitem"}, ""},
	} {
		checkWarning(t, name, tt.send(env, "new", client.DryRunAll), tt.want)
	}
}

func TestUpdateWarnsOnlyIfItChangesTheDay(t *testing.T) {
	t.Parallel()
	env := newEnvWithWarnings(t)
	const otherDay = "dueDate: 2090-03-01"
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
