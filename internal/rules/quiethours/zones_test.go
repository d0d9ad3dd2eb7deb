// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package quiethours_test

import (
	"os"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/quiethours"
	"github.com/workitem-operator/workitem-operator/test/util/timezones"
)

func TestMain(m *testing.M) {
	os.Exit(timezones.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}

func TestAt_MatchesBruteForceAtYearEndsAndOffsetChanges(t *testing.T) {
	t.Parallel()
	const step = 15 * time.Minute // Every offset and every window below is a multiple of it.
	timezones.ForEachBoundary(t, func(t *testing.T, zone *time.Location, boundary time.Time) {
		t.Helper()
		day := boundary.In(zone).Format(time.DateOnly)
		for _, q := range []v1alpha1.QuietHours{
			{Weekly: []v1alpha1.QuietTime{nights, weekends}},
			{Weekly: []v1alpha1.QuietTime{{From: "23:30", To: "00:30"}, {From: "01:45", To: "02:15"}}},
			{Dates: []v1alpha1.QuietDate{v1alpha1.QuietDate(day + "/" + day)}},
		} {
			q.TimeZone = zone.String()
			hours, err := quiethours.Parse(&q)
			if err != nil {
				t.Fatal(err)
			}
			var end time.Time
			for at := boundary.Add(-48 * time.Hour); at.Before(boundary.Add(48 * time.Hour)); at = at.Add(step) {
				if end.Before(at) {
					for end = at; isQuietByBruteForce(&q, end.In(zone)); {
						end = end.Add(step)
					}
				}
				if until, isQuiet := hours.At(at); isQuiet != end.After(at) || !until.Equal(end) {
					t.Fatalf("%+v at %s: quiet=%t until %s, want until %s", q, at, isQuiet, until, end)
				}
			}
		}
	})
}
