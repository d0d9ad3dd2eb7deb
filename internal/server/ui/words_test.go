// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

func TestDatesAreDescribedInTheZoneOfThePage(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	now := noon.In(time.FixedZone("NZDT", 13*60*60)) // 2 December, 01:00.
	for distance, want := range map[time.Duration]string{
		0:                 "1 minute late, Today",
		152 * time.Minute: "in 2 hours, Today",
		-2 * time.Hour:    "2 hours late, 1 Dec",
		7*day - time.Hour: "in 7 days, 9 Dec",
		-13 * day:         "13 days late, 19 Nov",
		365 * day:         "in 12 months, 2 Dec 2027",
		1096 * day:        "in 3 years, 2 Dec 2029",
	} {
		due := noon.Add(distance)
		if got := ui.DescribeDistance(due, now) + ", " + ui.DescribeDay(due, now); got != want {
			t.Errorf("%v: got %q, want %q", distance, got, want)
		}
	}
}
