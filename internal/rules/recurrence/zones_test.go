// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence_test

import (
	"os"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/timezones"
)

func TestMain(m *testing.M) {
	os.Exit(timezones.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}

func TestNext_MatchesBruteForceAtYearEndsAndOffsetChanges(t *testing.T) {
	t.Parallel()
	timezones.ForEachBoundary(t, func(t *testing.T, zone *time.Location, boundary time.Time) {
		t.Helper()
		from, until := boundary.Add(-48*time.Hour), boundary.Add(48*time.Hour)
		minutes := listWallClockMinutes(zone, from, until)
		for _, schedule := range []string{"0 9 1 1 *", "59 23 31 12 *", "0 0 * * *", "30 2 * * *", "15,45 * * * *"} {
			r, last := mustParseRule(t, schedule, zone.String()), from.Add(-time.Second)
			for _, want := range bruteForceDueTimes(minutes, schedule) {
				for _, after := range []time.Time{last, want.Add(-time.Second)} {
					if got := r.Next(after); !got.Equal(want) {
						t.Fatalf("%s after %s: got %s, want %s", schedule, after, got, want)
					}
				}
				last = want
			}
			if extra := r.Next(last); extra.Before(until) {
				t.Fatalf("%s: unexpected due time %s", schedule, extra)
			}
		}
	})
}
