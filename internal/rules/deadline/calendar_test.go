// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

func TestAllDayItemFallsBackToItsRenewalZoneAndThenToUTC(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ zone, renewalZone, want string }{
		{"Europe/Berlin", "Australia/Sydney", "Europe/Berlin"},
		{"", "Australia/Sydney", "Australia/Sydney"},
		{"", "", "UTC"},
	} {
		item := recurringItem(nineOn(t, "2027-03-01"), v1alpha1.Renewal{Every: "1y", TimeZone: tc.renewalZone})
		item.Spec.AllDay = true
		item.Spec.TimeZone = tc.zone
		if got := deadline.CalendarOf(item).Zone.String(); got != tc.want {
			t.Errorf("with the zones %q and %q: got %s, want %s", tc.zone, tc.renewalZone, got, tc.want)
		}
	}
}
