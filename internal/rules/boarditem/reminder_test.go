// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import "testing"

func TestFirstReminderIsNotLateAtTheEndOfAMonth(t *testing.T) {
	for date, want := range map[string]string{"2027-12-31": "93d", "2027-12-15": "3mo"} {
		submission := Submission{Values: Values{FieldDate: date, FieldReminder: "3mo"}, Time: now.In(auckland)}
		settings, _ := submission.WithFirstReminder(remindVia("mail"))
		if got := settings.Reminders[0].Before; got != want {
			t.Errorf("%s: got %s, want %s", date, got, want)
		}
	}
}

func TestNinthReminderIsNotAdded(t *testing.T) {
	full := remindVia("mail", "1d", "2d", "3d", "4d", "5d", "6d", "7d", "8d")
	settings, ok := full.WithReminder("3mo")
	if ok || len(settings.Reminders) != MaxReminders {
		t.Errorf("got %d reminders and ok = %t, want %d and false", len(settings.Reminders), ok, MaxReminders)
	}
}
