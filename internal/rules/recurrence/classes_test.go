// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence_test

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// inheritReminders returns the status.inherited of a class that has a provider and these reminders.
func inheritReminders(before ...string) *v1alpha1.Inherited {
	inherited := &v1alpha1.Inherited{ClassName: "default", Notify: wrappers.Targets([]string{"chat"})}
	for _, lead := range before {
		inherited.Reminders = append(inherited.Reminders, v1alpha1.Reminder{Before: lead})
	}
	return inherited
}

func TestInheritedRemindersReachBackToThePreviousDueTime(t *testing.T) {
	t.Parallel()
	const now = "2027-01-10T12:00:00Z"
	for name, tc := range map[string]struct {
		schedule    string
		own         []v1alpha1.Reminder
		wantCreated int
		wantNext    string
	}{
		"yearly":         {"0 9 1 3 *", nil, 0, "2027-01-30T08:00:00Z"},
		"daily":          {"0 9 * * *", nil, 1, "2027-01-11T08:00:00Z"},
		"every minute":   {"* * * * *", nil, 1, "2027-01-10T12:01:00Z"},
		"no reminders":   {"0 9 1 3 *", []v1alpha1.Reminder{}, 0, "2027-03-01T08:00:00Z"},
		"daily, own one": {"0 9 * * *", []v1alpha1.Reminder{{Before: "3d"}}, 3, "2027-01-11T08:00:00Z"},
	} {
		f := newSimulation(t, now, tc.schedule)
		f.Spec.Template.Spec.Reminders = tc.own
		f.Status.Inherited = inheritReminders("7d", "30d")
		for range 2 {
			if next := f.reconcile(mustParseTime(t, now)); len(f.created) != tc.wantCreated || !next.Equal(mustParseTime(t, tc.wantNext)) {
				t.Errorf("%s: got %v and the next creation at %s, want %d and %s", name, f.created, next, tc.wantCreated, tc.wantNext)
			}
		}
	}
}

func TestClassThatComesAndGoesSkipsAndRepeatsNoDueTime(t *testing.T) {
	t.Parallel()
	const days = 8
	start := mustParseTime(t, "2027-01-10T12:00:00Z")
	var want []string
	for day := range days {
		want = append(want, time.Date(2027, 1, 11+day, 8, 0, 0, 0, time.UTC).Format(time.RFC3339))
	}
	for hasClassOnDay := range 1 << days { // Each bit stands for a day.
		f := newSimulation(t, start.Format(time.RFC3339), "0 9 * * *")
		for day := range days + 1 {
			f.Status.Inherited = nil
			if hasClassOnDay&(1<<day) != 0 {
				f.Status.Inherited = inheritReminders("30d")
			}
			f.reconcile(start.AddDate(0, 0, day))
		}
		if !slices.Equal(f.created, want) || len(f.missed) > 0 {
			t.Fatalf("days %b: created %v and missed %v, want %v", hasClassOnDay, f.created, f.missed, want)
		}
	}
}

func TestScheduledItemHasTheRemindersThatItWillSend(t *testing.T) {
	t.Parallel()
	now := mustParseTime(t, "2027-01-10T12:00:00Z")
	f := newSimulation(t, now.Format(time.RFC3339), "0 9 * * FRI")
	f.Status.Inherited = inheritReminders("30d", "2d")
	f.reconcile(now)
	window := recurrence.Window{Selector: labels.Everything(), HasNext: true, Limit: 1}
	items, err := recurrence.ItemIndex{}.ListScheduledItems(f.WorkItemSchedule, window, now)
	if err != nil || len(items) != 1 {
		t.Fatalf("got %d items (%v), want that of 22 January", len(items), err)
	}
	// The item is created a week before it is due.
	want := mustParseTime(t, "2027-01-15T08:00:00Z")
	if got := lifecycle.Evaluate(&items[0], nil, now); len(got.Fired) > 0 || !got.NextCheck.Equal(want) {
		t.Errorf("got %+v, want the first reminder at %s", got, want)
	}
}

func TestDigestHasNoClass(t *testing.T) {
	t.Parallel()
	s := &v1alpha1.WorkItemSchedule{Name: "digest"}
	s.Spec.Digest = &v1alpha1.Digest{}
	s.Spec.Template.Spec.ClassName = "urgent"
	if got := recurrence.NewItem(s, v1alpha1.ScheduledFor{}, time.Time{}).Spec.ClassName; got != "" || recurrence.UsesClass(s) {
		t.Errorf("the digest uses the class %q, want none", got)
	}
	if got := recurrence.ListWarnings(&s.Spec); len(got) != 1 {
		t.Errorf("got the warnings %q, want one about className", got)
	}
}

func TestItemThatLacksAProviderGetsTheClassThatReplacesIt(t *testing.T) {
	t.Parallel()
	s := &v1alpha1.WorkItemSchedule{Name: "review"}
	s.Spec.Template.Spec.Notify = wrappers.Targets([]string{"deleted"})
	item := recurrence.NewItem(s, v1alpha1.ScheduledFor{}, mustParseTime(t, "2027-03-01T09:00:00Z"))
	item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionProviderMissing, Status: metav1.ConditionTrue}}
	s.Spec.Template.Spec = v1alpha1.WorkItemTemplateSpec{ClassName: "urgent"}
	if merged, _ := recurrence.MergeTemplate(s, item); merged.Spec.ClassName != "urgent" || merged.Spec.Notify != nil {
		t.Errorf("got %+v, want the class and no notify", merged.Spec)
	}
}

func TestSilentScheduleIsNoTwinOfOneThatInherits(t *testing.T) {
	t.Parallel()
	inheriting := &v1alpha1.WorkItemSchedule{}
	silent := inheriting.DeepCopy()
	silent.Spec.Template.Spec.Notify = []v1alpha1.NotifyTarget{}
	if recurrence.IsSameSpec(inheriting, silent) || !recurrence.IsSameSpec(silent, silent.DeepCopy()) {
		t.Error("want an empty notify to equal only an empty one")
	}
}
