// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const fullDay = 24 * time.Hour

// dayZones reach from UTC-11 to UTC+14. Santiago skips midnight, and Lord Howe shifts by half an hour.
var dayZones = []string{
	"", "Pacific/Pago_Pago", "Pacific/Honolulu", "America/Adak", "America/Los_Angeles", "America/Santiago", "America/St_Johns", "UTC",
	"Europe/Berlin", "Asia/Kathmandu", "Asia/Tokyo", "Australia/Sydney", "Australia/Lord_Howe", "Pacific/Chatham", "Pacific/Kiritimati",
}

func mustLoadZone(t *testing.T, name string) *time.Location {
	t.Helper()
	zone, err := time.LoadLocation(name)
	if err != nil {
		t.Fatal(err)
	}
	return zone
}

// dayWorld is an item whose manifest a test rewrites.
type dayWorld struct {
	*world
	t *testing.T
	// sent has the time, key and body of each notification that has an outbox.
	sent []string
	seen map[string]bool
}

func newDayWorld(t *testing.T, now time.Time, change func(*v1alpha1.WorkItemSpec)) *dayWorld {
	t.Helper()
	item := wrappers.MakeWorkItem("tax", "ops").Notify(team, pager).Obj()
	item.UID = "5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10"
	w := &dayWorld{world: newWorld(item, team, "boss", pager), t: t, seen: map[string]bool{}}
	w.capabilities = lifecycle.Providers{pager: pagerCapabilities}
	w.now = now
	w.edit(change)
	return w
}

func (w *dayWorld) edit(change func(*v1alpha1.WorkItemSpec)) {
	w.t.Helper()
	w.item = w.item.DeepCopy()
	change(&w.item.Spec)
	w.item.Generation++
	w.runUntil(w.now.Add(time.Minute))
}

func (w *dayWorld) act(a action.Action) {
	w.t.Helper()
	request := action.Request{Action: a, Actor: action.User{Name: "ada"}, SeenDue: deadline.CurrentDueTime(w.item), Time: w.now}
	w.edit(func(spec *v1alpha1.WorkItemSpec) {
		if result := action.Apply(w.item, request); result.IsChanged() {
			*spec = *result.Spec
		}
	})
}

func (w *dayWorld) runUntil(end time.Time) {
	w.t.Helper()
	for {
		_, next := w.runUntilIdle(w.t)
		for _, in := range w.item.Status.Notifications {
			if ob := w.outboxes[in.OutboxName]; ob != nil && !w.seen[in.OutboxName] {
				w.seen[in.OutboxName] = true
				w.sent = append(w.sent, fmt.Sprint(in.TransitionTime.UTC(), " ", in.IdempotencyKey, " ", ob.Spec.Payload.Body))
			}
		}
		if next.IsZero() || next.After(end) {
			w.now = end
			return
		}
		w.now = next
	}
}

// writeDay writes a day as dueDate, as Kustomize's dueDate or, for any other form, as dueTime with allDay.
func writeDay(t *testing.T, spec *v1alpha1.WorkItemSpec, day time.Time, form int) {
	t.Helper()
	spec.DueTime = nil
	spec.AllDay = false
	spec.DueDate = v1alpha1.Date(day.Format(time.DateOnly))
	switch form {
	case 0:
	case 1:
		spec.DueDate += "T00:00:00Z"
	default:
		spec.DueDate = ""
		spec.AllDay = true
		spec.DueTime = wrappers.DueTime(time.Date(day.Year(), day.Month(), day.Day(), 9, 0, 0, 0, mustLoadZone(t, spec.TimeZone)).UTC())
	}
}

// playDays returns the notifications of a random story. chooseForm is called for each edit of the manifest.
func playDays(t *testing.T, seed uint64, chooseForm func() int) []string {
	t.Helper()
	rnd := rand.New(rand.NewPCG(seed, 0))
	// Most zones change their offset between these days and their renewals.
	day := time.Date(2027, []time.Month{time.February, time.August}[rnd.IntN(2)], 20+rnd.IntN(60), 0, 0, 0, 0, time.UTC)
	w := newDayWorld(t, day.Add(-40*fullDay), func(spec *v1alpha1.WorkItemSpec) {
		spec.TimeZone = dayZones[seed%uint64(len(dayZones))]
		spec.Reminders = []v1alpha1.Reminder{{Before: "1mo"}, {Before: "1d"}}
		spec.Escalations = []v1alpha1.EscalationStep{{After: v1alpha1.Duration{Duration: fullDay}, Notify: targets("boss")}}
		if rnd.IntN(2) == 0 {
			spec.Renewal = &v1alpha1.Renewal{Every: "1mo"}
		}
		writeDay(t, spec, day, chooseForm())
	})
	for range 8 {
		w.runUntil(w.now.Add(time.Duration(rnd.IntN(25*24)) * time.Hour))
		later := w.now.Add(time.Duration(2+rnd.IntN(40)) * fullDay)
		switch rnd.IntN(8) {
		case 0, 1:
			w.act(action.Complete{})
		case 2:
			w.act(action.Cancel{})
		case 3:
			w.act(action.Snooze{Until: wrappers.DueTime(later)})
		case 4:
			w.act(action.Reschedule{To: action.Date{Time: later, IsDay: rnd.IntN(3) > 0}})
		case 5:
			w.act(action.Reopen{})
		case 6:
			day = later
		case 7:
			day = deadline.CalendarOf(w.item).In(deadline.CurrentDueTime(w.item).Time, nil) // Git adopts the user's day.
		}
		w.edit(func(spec *v1alpha1.WorkItemSpec) { writeDay(t, spec, day, chooseForm()) })
	}
	return append(w.sent, fmt.Sprint(w.item.Status.Phase, " ", w.item.Status.Due))
}

func TestDueDateGivesTheMessagesOfItsDueTimeForm(t *testing.T) {
	t.Parallel()
	storiesPerZone := 6
	if testing.Short() {
		storiesPerZone = 2
	}
	messages := 0
	for seed := range uint64(storiesPerZone * len(dayZones)) {
		want := playDays(t, seed, func() int { return 2 })
		messages += len(want) - 1
		switching := rand.New(rand.NewPCG(seed, 1))
		for name, chooseForm := range map[string]func() int{
			"dueDate": func() int { return int(seed % 2) }, "a changing form": func() int { return switching.IntN(3) },
		} {
			if diff := cmp.Diff(want, playDays(t, seed, chooseForm)); diff != "" {
				t.Fatalf("seed %d with %s (-dueTime +got):\n%s", seed, name, diff)
			}
		}
	}
	if want := 50 * storiesPerZone; messages < want {
		t.Errorf("the stories have %d messages, want at least %d", messages, want)
	}
}

func TestFinishedDayStaysFinishedInAnotherFormOrZone(t *testing.T) {
	t.Parallel()
	due := time.Date(2027, time.March, 1, 0, 0, 0, 0, time.UTC)
	patch := func(change func(*v1alpha1.WorkItemSpec)) func(*dayWorld) { return func(w *dayWorld) { w.edit(change) } }
	finishes := map[string]func(*dayWorld){
		"complete":   func(w *dayWorld) { w.act(action.Complete{}) },
		"cancel":     func(w *dayWorld) { w.act(action.Cancel{}) },
		"only state": patch(func(spec *v1alpha1.WorkItemSpec) { spec.State = v1alpha1.StateCompleted }),
		"a named day": patch(func(spec *v1alpha1.WorkItemSpec) {
			spec.State = v1alpha1.StateCompleted
			spec.Completion = &v1alpha1.Completion{DueDate: "2027-03-01"}
		}),
	}
	for name, finish := range finishes {
		for _, first := range dayZones {
			w := newDayWorld(t, due.Add(2*fullDay), func(spec *v1alpha1.WorkItemSpec) {
				spec.TimeZone = first
				spec.AllDay = true
				spec.DueTime = wrappers.DueTime(time.Date(2027, time.March, 1, 0, 0, 0, 0, mustLoadZone(t, first)))
			})
			finish(w)
			phase := w.item.Status.Phase
			sent := len(w.sent)
			for i, zone := range []string{first, "Pacific/Pago_Pago", "Pacific/Kiritimati", "Europe/Berlin"} {
				w.edit(func(spec *v1alpha1.WorkItemSpec) {
					spec.TimeZone = zone
					writeDay(t, spec, due, 2-i%3)
				})
				if st := w.item.Status; st.Phase != phase || st.Deadline != 1 || len(w.sent) != sent {
					t.Fatalf("%s, from %q to %q: got %s in deadline %d with %q, want it to stay %s", name, first, zone, st.Phase, st.Deadline, w.sent[sent:], phase)
				}
			}
			w.edit(func(spec *v1alpha1.WorkItemSpec) { writeDay(t, spec, due.Add(fullDay), 0) })
			if got := w.item.Status.Phase; got != v1alpha1.PhaseOverdue {
				t.Errorf("%s, from %q: the next day is %s, want it to notify", name, first, got)
			}
		}
	}
}

// 09:00 on 1 March in Los Angeles is on 2 March in Sydney.
func TestNextDayNotifiesInAZoneThatIsADayAhead(t *testing.T) {
	t.Parallel()
	due := time.Date(2027, time.March, 1, 0, 0, 0, 0, time.UTC)
	for _, finish := range []action.Action{action.Complete{}, action.Cancel{}} {
		for form := range 3 {
			for _, days := range [][]time.Time{{due.Add(fullDay)}, {due, due.Add(fullDay)}} {
				w := newDayWorld(t, due.Add(5*fullDay), func(spec *v1alpha1.WorkItemSpec) {
					spec.TimeZone = "America/Los_Angeles"
					writeDay(t, spec, due, form)
				})
				w.act(finish)
				for _, day := range days {
					w.edit(func(spec *v1alpha1.WorkItemSpec) {
						spec.TimeZone = "Australia/Sydney"
						writeDay(t, spec, day, 0)
					})
				}
				if st := w.item.Status; st.Phase != v1alpha1.PhaseOverdue || st.Occurrence != 2 {
					t.Errorf("%T, form %d, %d edits: got %s in occurrence %d, want the next day to notify", finish, form, len(days), st.Phase, st.Occurrence)
				}
			}
		}
	}
}

func TestRenewedDayStaysInAnotherFormOrZone(t *testing.T) {
	t.Parallel()
	due := time.Date(2027, time.March, 1, 0, 0, 0, 0, time.UTC)
	w := newDayWorld(t, due.Add(2*fullDay), func(spec *v1alpha1.WorkItemSpec) {
		spec.AllDay = true
		spec.DueTime = wrappers.DueTime(due)
		spec.Renewal = &v1alpha1.Renewal{Every: "1mo"}
	})
	expect := func(step, want string) {
		t.Helper()
		st := w.item.Status
		if problems := lifecycle.ListProblems(w.item, w.now); st.Phase != v1alpha1.PhaseOpen || st.Due != want || len(problems) > 0 {
			t.Fatalf("%s: got %s on %s with %v, want it to be open until %s", step, st.Phase, st.Due, problems, want)
		}
	}
	w.act(action.Complete{})
	w.edit(func(spec *v1alpha1.WorkItemSpec) { writeDay(t, spec, due, 0) })
	expect("adopting dueDate", "2027-04-01")
	w.edit(func(spec *v1alpha1.WorkItemSpec) { writeDay(t, spec, due.AddDate(0, 1, 0), 0) })
	w.runUntil(due.AddDate(0, 1, 2))
	w.act(action.Complete{})
	for _, zone := range dayZones {
		w.edit(func(spec *v1alpha1.WorkItemSpec) { spec.TimeZone = zone })
		expect(zone, "2027-05-01")
	}
	w.act(action.Reopen{})
	if got := deadline.CurrentDueTime(w.item); !got.Equal(deadline.ManifestDueTime(w.item)) {
		t.Errorf("undoing the renewal gives %s, want the manifest's day in the new zone", got)
	}
}

func TestRenewalThatNamesInstantsKeepsItsDaysInEveryZone(t *testing.T) {
	t.Parallel()
	due := time.Date(2027, time.March, 1, 0, 0, 0, 0, time.UTC)
	for _, first := range dayZones {
		for _, hour := range []int{0, 9} {
			w := newDayWorld(t, due.Add(2*fullDay), func(spec *v1alpha1.WorkItemSpec) {
				spec.TimeZone = first
				spec.AllDay = hour != 0 // Midnight means a day even without it.
				spec.DueTime = wrappers.DueTime(time.Date(2027, time.March, 1, hour, 0, 0, 0, mustLoadZone(t, first)).UTC())
				spec.Renewal = &v1alpha1.Renewal{Every: "1mo"}
			})
			w.act(action.Complete{})
			sent := len(w.sent)
			for _, zone := range slices.Concat(dayZones, []string{"Pacific/Pago_Pago"}) {
				w.edit(func(spec *v1alpha1.WorkItemSpec) {
					spec.TimeZone = zone
					writeDay(t, spec, due, 0)
				})
				day := deadline.CurrentDueTime(w.item).In(mustLoadZone(t, zone)).Format(time.DateOnly)
				problems := lifecycle.ListProblems(w.item, w.now)
				if day != "2027-04-01" || len(problems) > 0 || len(w.sent) != sent {
					t.Fatalf("%d:00 in %q, then %q: got %s with %v and %q, want 1 April, quietly", hour, first, zone, day, problems, w.sent[sent:])
				}
			}
			renewed := w.item
			w.act(action.Reopen{})
			if got := w.item.Status.Due; got != "2027-03-01" {
				t.Errorf("%d:00 in %q: undoing the renewal gives %s, want the manifest's day", hour, first, got)
			}
			w.item = renewed
			w.edit(func(spec *v1alpha1.WorkItemSpec) { writeDay(t, spec, due.Add(10*fullDay), 0) })
			if got := deadline.CurrentDueTime(w.item); !got.Equal(deadline.ManifestDueTime(w.item)) {
				t.Errorf("%d:00 in %q: another day in the manifest gives %s, want that day", hour, first, got)
			}
		}
	}
}

func TestLaterHourThatAUserChoseIsAnotherDueTime(t *testing.T) {
	t.Parallel()
	due := time.Date(2027, time.March, 1, 0, 0, 0, 0, time.UTC)
	evening := due.Add(17 * time.Hour)
	for form := range 3 {
		w := newDayWorld(t, due.Add(10*time.Hour), func(spec *v1alpha1.WorkItemSpec) { writeDay(t, spec, due, form) })
		w.act(action.Complete{Next: &action.Date{Time: evening}})
		w.edit(func(*v1alpha1.WorkItemSpec) { deadline.SetManifestDueTime(w.item, wrappers.DueTime(evening)) })
		w.runUntil(evening)
		if st := w.item.Status; st.Phase != v1alpha1.PhaseOverdue || st.Occurrence != 2 {
			t.Errorf("form %d: got %s in occurrence %d, want the evening to notify", form, st.Phase, st.Occurrence)
		}
	}
}

func TestReminderIsNotRepeatedIfItsMonthsAreWrittenAsDays(t *testing.T) {
	t.Parallel()
	due := time.Date(2027, time.March, 1, 0, 0, 0, 0, time.UTC)
	w := newDayWorld(t, due.Add(-70*fullDay), func(spec *v1alpha1.WorkItemSpec) {
		spec.TimeZone = "Australia/Sydney"
		spec.Reminders = []v1alpha1.Reminder{{Before: "2mo"}}
		writeDay(t, spec, due, 0)
	})
	w.runUntil(due.Add(-50 * fullDay))
	if got := lifecycle.FormatLeadTime(w.item, &w.item.Status.Notifications[0]); got != "59d" {
		t.Errorf("the reminder is shown as %s ahead, want 59d", got)
	}
	w.edit(func(spec *v1alpha1.WorkItemSpec) { spec.Reminders[0].Before = "59d" })
	if len(w.sent) != 2 {
		t.Errorf("got %q, want one reminder for each provider", w.sent)
	}
}

func TestReminderCountsMonthsInTheItemsZone(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ zone, day, before, want string }{
		{"Australia/Sydney", "2027-03-01", "1mo", "02-01 09:00 (744h)"},
		{"Australia/Sydney", "2027-12-31", "3mo", "09-30 09:00 (2184h)"},
		{"Europe/Berlin", "2027-04-15", "1mo", "03-15 09:00 (744h)"},
		{"Australia/Sydney", "2027-03-01", "1mo 30d 1d", "01-30 09:00 (720h), 02-01 09:00 (744h), 02-28 09:00 (24h)"},
		{"Australia/Sydney", "2027-03-01", "1mo 31d", "01-29 09:00 (744h)"},
		{"Australia/Sydney", "2027-03-01", "1mo 28d", "02-01 09:00 (672h)"},
		{"Australia/Sydney", "2027-07-01", "1mo 30d 29d", "06-01 09:00 (720h), 06-02 09:00 (696h)"},
	} {
		w := newDayWorld(t, time.Date(2027, time.January, 1, 0, 0, 0, 0, time.UTC), func(spec *v1alpha1.WorkItemSpec) {
			spec.DueDate = v1alpha1.Date(tc.day)
			spec.TimeZone = tc.zone
			for before := range strings.FieldsSeq(tc.before) {
				spec.Reminders = append(spec.Reminders, v1alpha1.Reminder{Before: before, Notify: targets(team)})
			}
		})
		w.runUntil(deadline.CurrentDueTime(w.item).Add(-time.Hour))
		var got []string
		for _, in := range w.item.Status.Notifications {
			if keyLength, _, _ := intent.ParseReminder(&in); in.Phase == v1alpha1.NotificationSent {
				got = append(got, fmt.Sprintf("%s (%.0fh)", in.TransitionTime.In(mustLoadZone(t, tc.zone)).Format("01-02 15:04"), keyLength.Hours()))
			}
		}
		if text := strings.Join(got, ", "); text != tc.want {
			t.Errorf("%s before %s in %s: got %s, want %s", tc.before, tc.day, tc.zone, text, tc.want)
		}
	}
}

// Without a zone, months count in UTC, as they did for every item in a163f13e.
func TestReminderThatUTCHasSentIsNotRepeatedInTheZone(t *testing.T) {
	t.Parallel()
	due := time.Date(2027, time.March, 1, 9, 0, 0, 0, mustLoadZone(t, "Australia/Sydney"))
	w := newDayWorld(t, due.Add(-40*fullDay), func(spec *v1alpha1.WorkItemSpec) {
		spec.DueTime = wrappers.DueTime(due)
		spec.Reminders = []v1alpha1.Reminder{{Before: "1mo"}}
	})
	w.runUntil(due.Add(-30 * fullDay))
	sent := len(w.sent)
	w.item.Spec.TimeZone = "Australia/Sydney"
	w.runUntil(due.Add(-time.Hour))
	if sent != 2 || len(w.sent) != sent {
		t.Errorf("got %q, want one reminder for each provider", w.sent)
	}
}

// In UTC, 1mo before 1 March in Sydney is a day before 30d, and in Sydney two days after it.
func TestMonthThatUTCHasSentLeavesTheLaterReminder(t *testing.T) {
	t.Parallel()
	due := time.Date(2027, time.March, 1, 9, 0, 0, 0, mustLoadZone(t, "Australia/Sydney"))
	w := newDayWorld(t, due.Add(-40*fullDay), func(spec *v1alpha1.WorkItemSpec) {
		spec.DueTime = wrappers.DueTime(due)
		spec.Reminders = []v1alpha1.Reminder{{Before: "1mo", Notify: targets(team)}, {Before: "30d", Notify: targets(team, "boss")}}
	})
	w.runUntil(due.Add(-30*fullDay - time.Hour))
	w.item.Spec.TimeZone = "Australia/Sydney"
	w.runUntil(due.Add(-time.Hour))
	if len(w.sent) != 3 {
		t.Errorf("got %q, want 1mo for the team, and 30d for the team and the boss", w.sent)
	}
}

// In UTC, 1mo before the evening of 28 February in Los Angeles is two days after 30d, and in Los Angeles a day before it.
func TestMonthThatUTCHasNotSentStillReachesItsProvider(t *testing.T) {
	t.Parallel()
	due := time.Date(2027, time.February, 28, 18, 0, 0, 0, mustLoadZone(t, "America/Los_Angeles"))
	w := newDayWorld(t, due.Add(-40*fullDay), func(spec *v1alpha1.WorkItemSpec) {
		spec.DueTime = wrappers.DueTime(due)
		spec.Reminders = []v1alpha1.Reminder{{Before: "1mo", Notify: targets(team, "boss")}, {Before: "30d", Notify: targets(team)}}
	})
	w.runUntil(due.Add(-29 * fullDay))
	w.item.Spec.TimeZone = "America/Los_Angeles"
	w.runUntil(due.Add(-time.Hour))
	if len(w.sent) != 2 {
		t.Errorf("got %q, want 30d for the team, and 1mo for the boss", w.sent)
	}
}

func TestLateItemGetsOneOfTwoRemindersThatUTCOrdersDifferently(t *testing.T) {
	t.Parallel()
	due := time.Date(2027, time.March, 1, 0, 0, 0, 0, time.UTC)
	w := newDayWorld(t, due.Add(-20*fullDay), func(spec *v1alpha1.WorkItemSpec) {
		spec.TimeZone = "Australia/Sydney"
		spec.Reminders = []v1alpha1.Reminder{{Before: "1mo", Notify: targets(team)}, {Before: "30d", Notify: targets(team)}}
		writeDay(t, spec, due, 0)
	})
	w.runUntil(due.Add(-fullDay))
	if len(w.sent) != 1 {
		t.Errorf("got %q, want one reminder", w.sent)
	}
}

// The manager's cache does not have the record of an import, so the plugin would predict another day.
func TestReminderIgnoresTheZoneOfAnImport(t *testing.T) {
	t.Parallel()
	due := time.Date(2027, time.March, 1, 9, 0, 0, 0, mustLoadZone(t, "Australia/Sydney"))
	item := wrappers.MakeWorkItem("tax", "ops").Obj()
	item.Annotations = map[string]string{v1alpha1.AnnotationLastImported: `{"timeZone":"Australia/Sydney"}`}
	month, err := datetime.ParseLeadTime("1mo")
	if err != nil {
		t.Fatal(err)
	}
	if got := deadline.LeadTime(item, month, due); got != 31*fullDay {
		t.Errorf("1mo is %s, want the 31 days of UTC", got)
	}
}
