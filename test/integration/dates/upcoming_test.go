// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestDigest_ListsScheduledWorkOnce(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	start := dueOn(1).Add(-time.Hour)
	filing := newSchedule(env, "filing", "0 9 5,20 * *", func(s *v1alpha1.WorkItemScheduleSpec) { s.Template.Spec.Title = "Tax filing" })
	createStartedSchedule(env, filing, start)
	env.Create(recurrence.NewItem(filing, v1alpha1.ScheduledFor{}, dueOn(20))) // As run-now does, without a status write.
	createStartedSchedule(env, newSchedule(env, "paused", "0 9 5 * *", func(s *v1alpha1.WorkItemScheduleSpec) { s.Suspend = true }), start)
	createStartedSchedule(env, newSchedule(env, "typo", "0 25 5 * *"), start)
	newSteppedPlanner(env).expectReady(dueOn(1))
	const want = "Due within 30 days (2)\n• Tax filing (due Tue 5 Jan 09:00, scheduled)\n• Tax filing (due Wed 20 Jan 09:00)\n\nSome work of 1 schedule is missing"
	if text := env.GetItem(nameOn(1)).Spec.Description; !strings.HasPrefix(text, want) {
		t.Errorf("got\n%s", text)
	}
}

func TestDigest_WildcardCoversEveryAssignee(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	for name, assignee := range map[string]string{"a": "ada@example.com", "b": "Bob", "c": " bob", "d": "", "e": "Ёж"} {
		createTask(env, name, "Task "+name, assignee, dueOn(1))
	}
	createTask(env, "later", "Later", "Eve", dueOn(100))
	p := newSteppedPlanner(env, withEntries("ada"), func(s *v1alpha1.WorkItemScheduleSpec) { s.Template.Spec.Assignee = "lead" })
	p.expectReady(dueOn(1))
	p.expectWarning("AssigneesOmitted")

	editReviewSchedule(env, func(s *v1alpha1.WorkItemScheduleSpec) { s.Each = append(s.Each, v1alpha1.ScheduledFor{Name: "*"}) })
	p.expectReady(dueOn(2))
	p.expectReady(dueOn(2).Add(time.Minute))
	var got []string
	for _, item := range env.Items() {
		if apiutil.IsDigest(&item) && isDueAt(dueOn(2))(&item) {
			got = append(got, item.Spec.Assignee+": "+strings.TrimSuffix(item.Spec.Title, " overdue, 0 due within 30 days"))
		}
	}
	slices.Sort(got)
	want := []string{"Bob: Deadlines (Bob): 2", "ada@example.com: Deadlines (ada@example.com): 1", "lead: Deadlines (unassigned): 1", "Ёж: Deadlines (Ёж): 1"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if err := env.Client.Create(t.Context(), newSchedule(env, "tasks", "@daily", func(s *v1alpha1.WorkItemScheduleSpec) {
		s.Each = []v1alpha1.ScheduledFor{{Name: "*"}}
	})); err == nil || !strings.Contains(err.Error(), "digest must be set") {
		t.Errorf("a schedule of tasks with the wildcard: got %v", err)
	}
}

func TestSchedule_AMovedDeadlineNamesItsEarlierItem(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	p := newSteppedPlanner(env, func(s *v1alpha1.WorkItemScheduleSpec) {
		s.Schedule, s.Digest, s.Template.Spec.Reminders = "0 9 5 1 *", nil, []v1alpha1.Reminder{{Before: "1mo"}}
	})
	p.expectReady(dueOn(1))
	editReviewSchedule(env, func(s *v1alpha1.WorkItemScheduleSpec) {
		s.Schedule, s.Recurrence = "", &v1alpha1.Recurrence{
			Cron: s.Schedule, Exclude: []v1alpha1.ExcludedDate{"SAT-SUN", "01-05"}, OnExcluded: v1alpha1.ExclusionNextWorkingDay,
		}
	})
	p.expectReady(dueOn(2))
	p.expectWarning("DueTimesChanged The schedule is no longer due at the time of 1 existing item, such as " + nameOn(5))
	if got := itemNames(env); !slices.Equal(got, []string{nameOn(5), nameOn(6)}) {
		t.Errorf("got the items %v", got)
	}
}

func TestItem_ReportsAReminderInMinutesUntilItIsCorrected(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.StartManager()
	env.Item("license", wrappers.Due(day(200)), func(item *v1alpha1.WorkItem) { item.Spec.Reminders = []v1alpha1.Reminder{{Before: "6m"}} })
	if note := env.EventuallyEvent("WorkItem", "license", v1alpha1.ConditionMisleading).Note; !strings.Contains(note, "write 6mo") {
		t.Errorf("got the Event %q", note)
	}
	env.ChangeItem("license", func(item *v1alpha1.WorkItem) { item.Spec.Reminders[0].Before = "6mo" })
	env.EventuallyItem("license", "has no warning", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionMisleading) == nil
	})
}
