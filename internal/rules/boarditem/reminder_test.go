// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import "testing"

func TestNinthReminderIsNotAdded(t *testing.T) {
	full := remindVia("mail", "1d", "2d", "3d", "4d", "5d", "6d", "7d", "8d")
	offer, ok := Offer{Settings: full}.WithReminder("3mo")
	if ok || len(offer.Settings.Reminders) != MaxReminders {
		t.Errorf("got %d reminders and ok = %t, want %d and false", len(offer.Settings.Reminders), ok, MaxReminders)
	}
}
