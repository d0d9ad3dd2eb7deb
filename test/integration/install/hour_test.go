// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"strconv"
	"testing"
)

func TestAnotherHourOfAFinishedDayWarnsOnlyIfItReopens(t *testing.T) {
	t.Parallel()
	env := newEnvWithWarnings(t)
	const (
		reopens   = "so this later hour reopens it"
		completed = "state: Completed, completion: {dueTime: @2090}"
		renewed   = completed + ", rescheduled: {dueTime: @2091, replaces: @2090, time: @2021}"
		newYork   = ", allDay: true, timeZone: America/New_York"
		sydney    = ", allDay: true, timeZone: Australia/Sydney"
		honolulu  = ", allDay: true, timeZone: Pacific/Honolulu"
	)
	for i, tt := range []struct{ name, state, dueTime, rest, want string }{
		{"another offset", completed, "2090-01-01T09:00:00-05:00", newYork, reopens},
		{"a renewed item", renewed, "2090-01-01T09:00:00-05:00", newYork, reopens},
		{"no zone", completed, "2090-01-01T17:00:00Z", ", allDay: true", reopens},
		{"the old time was on the eve", completed, "2090-01-01T09:00:00-10:00", honolulu, reopens},
		{"the same day, written in UTC", completed, "2090-01-01T14:00:00Z", newYork, reopens},

		{"the day before", completed, "2089-12-31T09:00:00-05:00", newYork, ""},
		{"an earlier hour", completed, "2090-01-01T09:00:00+11:00", sydney, ""},
		{"an earlier hour of a renewed item", renewed, "2090-01-01T09:00:00+11:00", sydney, ""},
		{"the same instant", completed, "2090-01-01T04:00:00-05:00", newYork, ""},
		{"the next day", completed, "2090-01-02T09:00:00+11:00", sydney, ""},
		{"the next year", renewed, "2091-01-01T09:00:00-05:00", newYork, ""},
		{"an active item", "state: Active", "2090-01-01T09:00:00-05:00", newYork, ""},
		{"a cancelled item", "state: Cancelled", "2090-01-01T09:00:00-05:00", newYork, ""},
		{"only the state", "state: Completed", "2090-01-01T09:00:00-05:00", newYork, ""},
	} {
		name := "day-" + strconv.Itoa(i)
		application{spec: tt.state + ", dueTime: @2090"}.send(env, name)
		update := application{spec: tt.state + ", dueTime: '" + tt.dueTime + "'" + tt.rest}
		checkWarning(t, tt.name, update.send(env, name), tt.want)
		checkWarning(t, tt.name+", applied again", update.send(env, name), "")
	}
}
