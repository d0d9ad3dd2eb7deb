// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

type (
	spec = v1alpha1.WorkItemScheduleSpec
	item = v1alpha1.WorkItem
)

// inMarch returns a full hour in UTC.
func inMarch(day, hour int) time.Time { return time.Date(2027, 3, day, hour, 0, 0, 0, time.UTC) }

// newMonthly returns the fixture of a new schedule that is due on the 3rd at 09:00, which is within its reminder.
func newMonthly(t *testing.T, change func(*spec)) *fixture {
	t.Helper()
	l := newFixture(t, func(s *v1alpha1.WorkItemSchedule) {
		s.CreationTimestamp, s.Status = metav1.NewTime(noon), v1alpha1.WorkItemScheduleStatus{}
		s.Spec.Schedule = "0 9 3 * *"
		s.Spec.Template.Spec.Assignee = "ada"
		s.Spec.Template.Spec.Reminders = []v1alpha1.Reminder{{Before: "1w"}}
		if change != nil {
			change(&s.Spec)
		}
	})
	l.setQuota(100)
	return l
}

// formerSchedule returns an older copy of the schedule with the name "old". It is not stored.
func (l *fixture) formerSchedule(change func(*spec)) *v1alpha1.WorkItemSchedule {
	old := &v1alpha1.WorkItemSchedule{
		Name: "old", Namespace: "ops", CreationTimestamp: metav1.NewTime(noon.Add(-time.Hour)),
		Spec: l.schedule().Spec,
	}
	if change != nil {
		change(&old.Spec)
	}
	return old
}

func (l *fixture) must(err error) {
	l.Helper()
	if err != nil {
		l.Fatal(err)
	}
}

func (l *fixture) createItemOf(s *v1alpha1.WorkItemSchedule, due time.Time, change func(*item)) {
	l.Helper()
	created := recurrence.NewItem(s, recurrence.Entries(s)[0], due)
	created.Spec.Priority = v1alpha1.PriorityNormal // The fake client applies no defaults.
	if change != nil {
		change(created)
	}
	l.must(l.client.Create(l.Context(), created))
}

func (l *fixture) allItems() []item {
	l.Helper()
	var list v1alpha1.WorkItemList
	l.must(l.client.List(l.Context(), &list))
	return list.Items
}

// expectWork compares the schedule, due time and state of all items.
func (l *fixture) expectWork(want ...string) {
	l.Helper()
	var got []string
	for _, it := range l.allItems() {
		due := deadline.CurrentDueTime(&it).UTC().Format("Jan 2 15:04")
		got = append(got, fmt.Sprintf("%s %s %s", it.Labels[v1alpha1.LabelSchedule], due, deadline.Wanted(&it)))
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		l.Fatalf("got the items %q, want %q", got, want)
	}
}

func markCompleted(it *item) { it.Spec.State = v1alpha1.StateCompleted }
func markCancelled(it *item) { it.Spec.State = v1alpha1.StateCancelled }

func TestItemOfADeletedScheduleIsAdoptedOnlyForTheSameWork(t *testing.T) {
	t.Parallel()
	const created = "review Mar 3 09:00 Active"
	description := func(s *spec) { s.Template.Spec.Description = "former" }
	expired := func(it *item) {
		markCompleted(it)
		it.Status = v1alpha1.WorkItemStatus{Phase: v1alpha1.PhaseCompleted, TransitionTime: &metav1.Time{Time: noon.AddDate(0, 0, -20)}}
	}
	for name, tc := range map[string]struct {
		current, former func(*spec)
		due             time.Time
		change          func(*item)
		want            []string
	}{
		"open":                      {want: []string{created}},
		"completed":                 {former: description, change: markCompleted, want: []string{"review Mar 3 09:00 Completed"}},
		"cancelled":                 {change: markCancelled, want: []string{"review Mar 3 09:00 Cancelled"}},
		"cancelled, other template": {former: description, change: markCancelled, want: []string{"old Mar 3 09:00 Cancelled", created}},
		"edited by a user": {
			change: func(it *item) { it.Spec.Assignee, it.Spec.Title = "bob", "edited" }, want: []string{created},
		},
		"other title":    {former: func(s *spec) { s.Template.Spec.Title = "other" }, want: []string{"old Mar 3 09:00 Active", created}},
		"other assignee": {former: func(s *spec) { s.Template.Spec.Assignee = "bob" }, want: []string{"old Mar 3 09:00 Active", created}},
		"other entry": {
			former: func(s *spec) { s.Each = []v1alpha1.ScheduledFor{{Name: "shop"}} }, want: []string{"old Mar 3 09:00 Active", created},
		},
		"other entry without its label": {
			former: func(s *spec) { s.Each = []v1alpha1.ScheduledFor{{Name: "shop"}} },
			change: func(it *item) { delete(it.Labels, v1alpha1.LabelEntry) }, want: []string{"old Mar 3 09:00 Active", created},
		},
		"other namespace":       {change: func(it *item) { it.Namespace = "shop" }, want: []string{"old Mar 3 09:00 Active", created}},
		"other day":             {due: inMarch(4, 9), want: []string{"old Mar 4 09:00 Active", created}},
		"other hour":            {due: inMarch(3, 14), want: []string{created}},
		"other hour, completed": {due: inMarch(3, 14), change: markCompleted, want: []string{"review Mar 3 14:00 Completed"}},
		"overdue":               {due: inMarch(3, 9).AddDate(0, -1, 0), want: []string{"review Feb 3 09:00 Active", created}},
		"record beyond the retention": {
			current: func(s *spec) { s.KeepFinished = "1w" }, due: inMarch(3, 9).AddDate(0, -1, 0), change: expired,
			want: []string{"old Feb 3 09:00 Completed", created},
		},
		"suspended": {current: func(s *spec) { s.Suspend = true }, want: []string{"old Mar 3 09:00 Active"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := newMonthly(t, tc.current)
			if tc.due.IsZero() {
				tc.due = inMarch(3, 9)
			}
			l.createItemOf(l.formerSchedule(tc.former), tc.due, tc.change)
			for range 2 {
				l.reconcile()
				l.expectWork(tc.want...)
			}
		})
	}
}

func TestAdoptedItemGetsTheTemplateAndKeepsEdits(t *testing.T) {
	t.Parallel()
	l := newMonthly(t, func(s *spec) { s.Template.Spec.Description = "current" })
	old := l.formerSchedule(func(s *spec) { s.Template.Spec.Description = "former" })
	l.createItemOf(old, inMarch(3, 9), func(it *item) { it.Spec.Assignee = "bob" })
	l.reconcile()
	if got := l.allItems()[0].Spec; got.Description != "current" || got.Assignee != "bob" {
		t.Errorf("got the spec %+v, want the new description and the user's assignee", got)
	}
	if got := l.status().OpenItems; got != 1 {
		t.Errorf("got %d open items, want 1", got)
	}
}

func TestItemAdoptedBeforeItsReminderIsNeitherForecastNorCreated(t *testing.T) {
	t.Parallel()
	l := newMonthly(t, func(s *spec) { s.Template.Spec.Reminders = nil })
	l.createItemOf(l.formerSchedule(nil), inMarch(3, 9), markCompleted)
	l.reconcile()
	index := recurrence.ItemIndex{}
	index.Add(&l.allItems()[0])
	window := recurrence.Window{Selector: labels.Everything(), To: inMarch(10, 0), Limit: 10}
	if forecast, err := index.ListScheduledItems(l.schedule(), window, l.clock.Now()); len(forecast) != 0 || err != nil {
		t.Errorf("got %d scheduled items and the error %v, want neither", len(forecast), err)
	}
	l.clock.SetTime(inMarch(3, 9))
	l.reconcile()
	l.expectWork("review Mar 3 09:00 Completed")
}

func TestScheduleThatDiffersInAnythingKeepsItsOwnItem(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*spec){
		"provider":  func(s *spec) { s.Template.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "shop"}} },
		"retention": func(s *spec) { s.KeepFinished = "1y" },
		"label":     func(s *spec) { s.Template.Metadata.Labels = map[string]v1alpha1.LabelValue{"team": "shop"} },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := newMonthly(t, nil)
			old := l.formerSchedule(change)
			l.must(l.client.Create(t.Context(), old))
			l.createItemOf(old, inMarch(3, 9), markCompleted)
			l.reconcile()
			l.must(l.client.Delete(t.Context(), old))
			l.reconcile()
			l.expectWork("old Mar 3 09:00 Completed", "review Mar 3 09:00 Active")

			l.deleteItem("review-20270303t0900")
			l.reconcile()
			if name != "retention" { // With the same template, nothing distinguishes the two items.
				l.expectWork("old Mar 3 09:00 Completed")
			}
		})
	}
}

func TestCopyOfAScheduleGetsItsItemOnceItIsEdited(t *testing.T) {
	t.Parallel()
	l := newMonthly(t, nil)
	old := l.formerSchedule(nil)
	l.must(l.client.Create(t.Context(), old))
	l.reconcile()
	l.expectWork() // The older schedule is about to create the item.
	l.createItemOf(old, inMarch(3, 9), nil)
	l.reconcile()
	l.expectWork("old Mar 3 09:00 Active")
	c := meta.FindStatusCondition(l.status().Conditions, v1alpha1.ConditionDuplicate)
	if c == nil || !strings.HasPrefix(c.Message, "WorkItemSchedule old ") {
		t.Errorf("got the condition %+v, want one that names the other schedule", c)
	}

	l.editSpec(func(s *spec) { s.Template.Spec.Assignee = "bob" })
	l.reconcile()
	l.expectWork("old Mar 3 09:00 Active", "review Mar 3 09:00 Active")
	if c := meta.FindStatusCondition(l.status().Conditions, v1alpha1.ConditionDuplicate); c != nil {
		t.Errorf("got the condition %+v, want none", c)
	}
}

func TestLastingTwinMissesNoDueTime(t *testing.T) {
	t.Parallel()
	l := newMonthly(t, nil)
	old := l.formerSchedule(nil)
	l.must(l.client.Create(t.Context(), old))
	for month := range 3 {
		due := inMarch(3, 9).AddDate(0, month, 0)
		l.createItemOf(old, due, nil)
		l.clock.SetTime(due)
		l.reconcile()
		if st := l.status(); !st.LastDueTime.Time.Equal(due) || meta.IsStatusConditionTrue(st.Conditions, v1alpha1.ConditionMissedTimes) {
			t.Fatalf("got the status %+v, want %s as done", st, due)
		}
	}
	l.must(l.client.Delete(t.Context(), old))
	l.reconcile()
	l.expectWork("review Mar 3 09:00 Active", "review Apr 3 09:00 Active", "review May 3 09:00 Active")
}

func TestItemFollowsANewTimeOfDay(t *testing.T) {
	t.Parallel()
	reschedule := func(it *item) { it.Spec.DueTime = &metav1.Time{Time: inMarch(5, 9)} }
	for name, tc := range map[string]struct {
		from string
		// edits are the schedule's later cron expressions.
		edits  []string
		zone   string
		change func(*item)
		want   []string
	}{
		"open":            {"0 9 3 * *", []string{"0 14 3 * *"}, "", nil, []string{"Mar 3 14:00 Active"}},
		"completed":       {"0 9 3 * *", []string{"0 14 3 * *"}, "", markCompleted, []string{"Mar 3 09:00 Completed"}},
		"cancelled":       {"0 9 3 * *", []string{"0 6 3 * *"}, "", markCancelled, []string{"Mar 3 09:00 Cancelled"}},
		"moved by a user": {"0 9 3 * *", []string{"0 14 3 * *"}, "", reschedule, []string{"Mar 5 09:00 Active"}},
		"other zone":      {"0 9 3 * *", []string{"0 9 3 * *"}, "Pacific/Auckland", nil, []string{"Mar 2 20:00 Active"}},
		"other day":       {"0 9 3 * *", []string{"0 9 4 * *"}, "", markCompleted, []string{"Mar 3 09:00 Completed", "Mar 4 09:00 Active"}},
		"added time":      {"0 9 3 * *", []string{"0 9,14 3 * *"}, "", markCompleted, []string{"Mar 3 09:00 Completed", "Mar 3 14:00 Active"}},
		"two new times":   {"0 9 3 * *", []string{"0 8,14 3 * *"}, "", markCompleted, []string{"Mar 3 09:00 Completed", "Mar 3 14:00 Active"}},
		"both move":       {"0 9,14 3 * *", []string{"0 13,18 3 * *"}, "", markCompleted, []string{"Mar 3 09:00 Completed", "Mar 3 18:00 Active"}},
		"two become one":  {"0 9,14 3 * *", []string{"0 15 3 * *"}, "", markCompleted, []string{"Mar 3 09:00 Completed", "Mar 3 15:00 Active"}},
		"there and back":  {"0 9 3 * *", []string{"0 14 3 * *", "0 9 3 * *"}, "", nil, []string{"Mar 3 09:00 Active"}},
		"time returns":    {"0 9 3 * *", []string{"0 14 3 * *", "0 9,14 3 * *"}, "", nil, []string{"Mar 3 09:00 Active", "Mar 3 14:00 Active"}},
		"to a past hour":  {"0 17 1 * *", []string{"0 9 1 * *"}, "", nil, []string{"Mar 1 09:00 Active"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := newMonthly(t, func(s *spec) { s.Schedule = tc.from })
			l.reconcile()
			if tc.change != nil {
				first := l.allItems()[0]
				tc.change(&first)
				l.must(l.client.Update(t.Context(), &first))
			}
			for _, cron := range tc.edits {
				l.editSpec(func(s *spec) { s.Schedule, s.TimeZone = cron, tc.zone })
				l.reconcile()
			}
			l.reconcile()
			var want []string
			for _, work := range tc.want {
				want = append(want, "review "+work)
			}
			l.expectWork(want...)
		})
	}
}

func TestMorningItemStandsOnlyForANewTimeOfItsDay(t *testing.T) {
	t.Parallel()
	for from, want := range map[string][]string{
		"0 13 1 * *":    {"review Mar 1 13:00 Completed"},
		"0 13,18 1 * *": {"review Mar 1 13:00 Completed", "review Mar 1 18:00 Active"},
	} {
		l := newMonthly(t, func(s *spec) { s.Schedule, s.Template.Spec.Reminders = from, nil })
		l.clock.SetTime(inMarch(1, 13))
		l.reconcile()
		done := l.allItems()[0]
		deadline.Complete(&done, deadline.CurrentDueTime(&done), deadline.Author{Time: l.clock.Now()})
		l.must(l.client.Update(t.Context(), &done))
		l.editSpec(func(s *spec) { s.Schedule = "0 18 1 * *" })
		l.reconcile()
		l.clock.SetTime(inMarch(1, 18))
		l.reconcile()
		l.expectWork(want...)
	}
}

func TestTimeThatReturnsGetsTheItemsThatHaveMovedAway(t *testing.T) {
	t.Parallel()
	l := newMonthly(t, func(s *spec) { s.Each = []v1alpha1.ScheduledFor{{Name: "billing"}, {Name: "shop"}} })
	l.accepts = func(name string, _ []string) bool { return !strings.Contains(name, "shop") }
	l.reconcile()
	for _, cron := range []string{"0 14 3 * *", "0 9,14 3 * *"} {
		l.editSpec(func(s *spec) { s.Schedule = cron })
		l.reconcile()
	}
	l.expectWork("review Mar 3 09:00 Active", "review Mar 3 14:00 Active")
}
