// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// simulation applies the results of Decide to a schedule, as the controller would.
type simulation struct {
	*testing.T
	*v1alpha1.WorkItemSchedule
	created []string
	missed  []string
}

// newSimulation creates a schedule with the given creation time.
func newSimulation(t *testing.T, created, schedule string, reminders ...string) *simulation {
	t.Helper()
	s := &v1alpha1.WorkItemSchedule{
		Name: "review", Namespace: "ops", Generation: 1, CreationTimestamp: metav1.Time{Time: mustParseTime(t, created)},
	}
	s.Spec.Schedule, s.Spec.TimeZone = schedule, "Europe/Berlin"
	for _, before := range reminders {
		s.Spec.Template.Spec.Reminders = append(s.Spec.Template.Spec.Reminders, v1alpha1.Reminder{Before: before})
	}
	s.Status.ObservedGeneration = -1
	return &simulation{T: t, WorkItemSchedule: s}
}

// reconcile runs Decide once, and returns the time of the next reconcile.
func (f *simulation) reconcile(now time.Time) time.Time {
	f.Helper()
	d, err := recurrence.Decide(f.WorkItemSchedule, now)
	if err != nil {
		f.Log(err)
	}
	for _, due := range d.Due {
		f.created = append(f.created, due.Format(time.RFC3339))
	}
	for _, due := range d.Missed {
		f.missed = append(f.missed, due.Format(time.RFC3339))
	}
	f.Status.ObservedGeneration, f.Status.ObservedSchedule = f.Generation, d.ObservedSchedule
	f.Status.ObservedRecurrence = d.ObservedRecurrence.DeepCopy()
	f.Status.ObservedEntries = d.ObservedEntries
	f.Status.InterruptionTime = nil
	if d.Start.IsZero() {
		f.Status.InterruptionTime = toAPITime(d.Interrupted)
	}
	f.Status.StartTime, f.Status.LastDueTime = toAPITime(d.Start), toAPITime(d.Last)
	return d.RequeueAt
}

// toAPITime converts t to the form that the status stores.
func toAPITime(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return &metav1.Time{Time: t.UTC().Truncate(time.Second)}
}

// run reconciles the schedule over an interval, only at the times that Decide requests.
func (f *simulation) run(from, until string) {
	f.Helper()
	for now := mustParseTime(f.T, from); !now.IsZero() && !now.After(mustParseTime(f.T, until)); {
		next := f.reconcile(now)
		if !next.IsZero() && !next.After(now) {
			f.Fatalf("at %s the next reconcile is at %s", now, next)
		}
		now = next
	}
}

func (f *simulation) expect(created, missed string) {
	f.Helper()
	if got := strings.Join(f.created, " "); got != created {
		f.Errorf("created\n%s\nwant\n%s", got, created)
	}
	if got := strings.Join(f.missed, " "); got != missed {
		f.Errorf("missed\n%s\nwant\n%s", got, missed)
	}
}

func TestDecide_StartsAfterCreation(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2026-12-20T12:00:00Z", "0 9 * * *")
	f.run("2026-12-20T12:00:00Z", "2026-12-22T12:00:00Z")
	f.expect("2026-12-21T08:00:00Z 2026-12-22T08:00:00Z", "")
}

func TestDecide_CreatesItemsAtTheFirstReminder(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2026-12-20T12:00:00Z", "0 9 15 * *", "1d", "30d")
	f.run("2026-12-20T12:00:00Z", "2026-12-20T12:00:00Z")
	f.expect("2027-01-15T08:00:00Z", "") // Its first reminder has passed, but it is not due.
	if requeueAt := f.reconcile(mustParseTime(t, "2026-12-20T12:00:01Z")); !requeueAt.Equal(mustParseTime(t, "2027-01-16T08:00:00Z")) {
		t.Errorf("the next item is created at %s", requeueAt)
	}
}

func TestDecide_CatchesUpOnlyTheLatestMissedTime(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2026-12-20T12:00:00Z", "0 9 * * *", "2d")
	f.run("2026-12-20T12:00:00Z", "2026-12-21T12:00:00Z") // Creates items up to the 23rd.
	f.created = nil
	f.reconcile(mustParseTime(t, "2026-12-28T12:00:00Z"))
	f.expect("2026-12-28T08:00:00Z 2026-12-29T08:00:00Z 2026-12-30T08:00:00Z",
		"2026-12-24T08:00:00Z 2026-12-25T08:00:00Z 2026-12-26T08:00:00Z 2026-12-27T08:00:00Z")
}

func TestDecide_ReportsAtMostTenMissedTimes(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2024-12-20T12:00:00Z", "* * * * *")
	d, err := recurrence.Decide(f.WorkItemSchedule, mustParseTime(t, "2026-12-20T12:00:30Z"))
	if err != nil || len(d.Missed) != 10 || !d.MoreMissed || len(d.Due) != 1 || !d.Due[0].Equal(mustParseTime(t, "2026-12-20T12:00:00Z")) {
		t.Errorf("after two years of a due time in each minute: %+v, %v", d, err)
	}
}

func TestDecide_SkipsDueTimesWhileSuspended(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2026-12-20T12:00:00Z", "0 9 * * *", "1d")
	f.run("2026-12-20T12:00:00Z", "2026-12-20T12:00:00Z") // The 21st.
	f.Spec.Suspend = true
	if requeueAt := f.reconcile(mustParseTime(t, "2026-12-20T13:00:00Z")); !requeueAt.IsZero() {
		t.Errorf("a suspended schedule is requeued at %s", requeueAt)
	}
	f.reconcile(mustParseTime(t, "2026-12-24T12:00:00Z"))
	f.Spec.Suspend = false
	f.reconcile(mustParseTime(t, "2026-12-25T12:00:00Z"))
	f.run("2026-12-25T12:00:00Z", "2026-12-26T12:00:00Z")
	f.expect("2026-12-21T08:00:00Z 2026-12-26T08:00:00Z 2026-12-27T08:00:00Z", "")
}

func TestDecide_DoesNotRecreateFutureItemsAfterResume(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2026-12-20T12:00:00Z", "0 9 15 * *", "30d")
	f.reconcile(mustParseTime(t, "2026-12-20T12:00:00Z"))
	f.Spec.Suspend = true
	f.reconcile(mustParseTime(t, "2026-12-21T12:00:00Z"))
	f.Spec.Suspend = false
	f.run("2026-12-22T12:00:00Z", "2027-01-20T12:00:00Z")
	f.expect("2027-01-15T08:00:00Z 2027-02-15T08:00:00Z", "")
}

func TestDecide_RestartsAfterScheduleChange(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2026-12-01T00:00:00Z", "0 9 20 * *", "10d")
	f.run("2026-12-01T00:00:00Z", "2026-12-12T00:00:00Z") // The 20th, ahead.
	f.Spec.Schedule = "0 9 5,18,20,21 * *"
	f.run("2026-12-12T00:00:00Z", "2026-12-25T00:00:00Z")
	// The 5th is not backfilled. The 20th does not hide the 18th, and is not created again.
	f.expect("2026-12-20T08:00:00Z 2026-12-18T08:00:00Z 2026-12-21T08:00:00Z", "")
}

func TestDecide_CatchesUpOnThePreviousSchedule(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2026-12-01T00:00:00Z", "0 9 5 * *")
	f.reconcile(mustParseTime(t, "2026-12-01T00:00:00Z"))
	f.Spec.Schedule = "0 10 5 * *" // Changed while the operator is down.
	f.run("2026-12-07T00:00:00Z", "2027-01-06T00:00:00Z")
	f.expect("2026-12-05T08:00:00Z 2027-01-05T09:00:00Z", "")
}

func TestDecide_KeepsADeadlineThatAnEditMovesToAnEarlierHour(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ before, reminder, after, zone, want string }{
		"another hour":       {"0 17 5 * *", "1m", "0 9 5 * *", "Europe/Berlin", "2027-01-05T08:00:00Z"},
		"another zone":       {"0 17 5 * *", "1m", "0 17 5 * *", "Asia/Tokyo", "2027-01-05T08:00:00Z"},
		"the day before":     {"0 3 6 * *", "1m", "0 0 6 * *", "Pacific/Auckland", "2027-01-05T11:00:00Z"},
		"still ahead":        {"0 17 5 * *", "1m", "0 9,15 5 * *", "Europe/Berlin", "2027-01-05T14:00:00Z"},
		"another day":        {"0 17 5 * *", "1m", "0 9 4 * *", "Europe/Berlin", ""},
		"created in advance": {"0 17 5 * *", "1d", "0 9 5 * *", "Europe/Berlin", "2027-01-05T16:00:00Z"},
		"due earlier today":  {"0 8,17 5 * *", "1m", "0 9 5 * *", "Europe/Berlin", "2027-01-05T07:00:00Z"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newSimulation(t, "2027-01-01T00:00:00Z", c.before, c.reminder)
			f.run("2027-01-01T00:00:00Z", "2027-01-05T12:00:00Z")
			f.Spec.Schedule = c.after
			f.Spec.TimeZone = c.zone
			f.run("2027-01-05T12:00:00Z", "2027-01-20T00:00:00Z")
			f.expect(c.want, "")
		})
	}
}

func TestDecide_CatchesUpOnceAnInvalidScheduleIsFixed(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2026-12-01T00:00:00Z", "0 9 31 2 *")
	f.reconcile(mustParseTime(t, "2026-12-01T00:00:00Z"))
	f.Spec.Schedule = "0 9 * * *"
	f.run("2026-12-05T12:00:00Z", "2026-12-06T12:00:00Z")
	f.expect("2026-12-05T08:00:00Z 2026-12-06T08:00:00Z", "2026-12-01T08:00:00Z 2026-12-02T08:00:00Z 2026-12-03T08:00:00Z 2026-12-04T08:00:00Z")
}

func TestDecide_RejectsTooManyFutureDueTimes(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2026-12-01T00:00:00Z", "* * * * *", "30d")
	d, err := recurrence.Decide(f.WorkItemSchedule, mustParseTime(t, "2026-12-02T00:00:00Z"))
	if err == nil || !strings.Contains(err.Error(), "shorten the reminders") || len(d.Due) != 0 {
		t.Errorf("got %d due times and %v", len(d.Due), err)
	}
}

func TestDecide_CountsTheItemsOfAllEntries(t *testing.T) {
	t.Parallel()
	for cron, isValid := range map[string]bool{"* * * * *": false, "0 * * * *": true} {
		f := newSimulation(t, "2026-12-01T00:00:00Z", cron, "6h")
		for i := range 200 {
			f.Spec.Each = append(f.Spec.Each, v1alpha1.ScheduledFor{Name: "team-" + strconv.Itoa(i)})
		}
		if _, err := recurrence.Decide(f.WorkItemSchedule, mustParseTime(t, "2026-12-01T00:00:00Z")); (err == nil) != isValid {
			t.Errorf("%s: got the error %v, want valid: %t", cron, err, isValid)
		}
	}
}

func TestDecide_HandlesDSTAndAnOutageOverTwoYears(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2026-12-24T12:00:00Z", "30 2 * * 0", "1d") // The clocks change on Sundays.
	f.run("2026-12-24T12:00:00Z", "2027-06-01T00:00:00Z")
	f.run("2027-07-01T00:00:00Z", "2028-12-24T00:00:00Z")
	var sundays []string
	for day := mustParseTime(t, "2026-12-27T00:00:00Z"); day.Before(mustParseTime(t, "2028-12-25T00:00:00Z")); day = day.AddDate(0, 0, 7) {
		sundays = append(sundays, day.Format(time.DateOnly))
	}
	got := slices.Concat(f.created, f.missed)
	slices.Sort(got)
	if len(got) != len(sundays) || len(f.missed) != 3 { // Only the last of the four in June gets an item.
		t.Fatalf("there are %d items and %d missed times, want %d", len(f.created), len(f.missed), len(sundays))
	}
	for i, sunday := range sundays {
		want := "T01:30:00Z"
		switch midday := mustParseTime(t, sunday+"T12:00:00Z"); {
		case sunday == "2027-03-28" || sunday == "2028-03-26":
			want = "T01:00:00Z"
		case (midday.Month() >= 4 && midday.Month() < 10) || midday.Month() == 10 || (midday.Month() == 3 && midday.Day() > 28):
			want = "T00:30:00Z"
		}
		if got[i] != sunday+want {
			t.Errorf("got %s, want %s", got[i], sunday+want)
		}
	}
}

func TestLastDueTimeAfter(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2026-12-20T12:00:00Z", "0 9 * * *", "2d")
	d, err := recurrence.Decide(f.WorkItemSchedule, mustParseTime(t, "2026-12-20T12:00:00Z"))
	if err != nil || len(d.Due) != 2 {
		t.Fatalf("%+v, %v", d, err)
	}
	for n, want := range []time.Time{{}, d.Due[0], d.Due[1]} {
		if got, ok := d.LastDueTimeAfter(n); !ok || !got.Equal(want) {
			t.Errorf("with %d of 2 items created, the last due time is %s, want %s", n, got, want)
		}
	}
}
