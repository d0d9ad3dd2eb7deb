// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestSchedule_IntervalFollowsItsExclusions(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	first := time.Now().UTC().AddDate(0, 0, 1).Truncate(time.Minute)
	dueTime := func(n int) time.Time { return first.AddDate(0, 0, 14*n) }
	itemName := func(n int) string { return recurrence.ItemName("review", "", dueTime(n)) }
	exclude := func(n int) []v1alpha1.ExcludedDate {
		return []v1alpha1.ExcludedDate{v1alpha1.ExcludedDate(dueTime(n).Format(time.DateOnly))}
	}
	expectItems := func(generation int64, names ...string) {
		t.Helper()
		awaitSchedule(env, "review", "the schedule is reconciled", func(st *v1alpha1.WorkItemScheduleStatus) bool {
			return st.ObservedGeneration == generation
		})
		if got := itemNames(env); !slices.Equal(got, names) {
			t.Fatalf("got the items %v, want %v", got, names)
		}
	}
	env.Create(newSchedule(env, "review", "", func(spec *v1alpha1.WorkItemScheduleSpec) {
		spec.Recurrence = &v1alpha1.Recurrence{Every: "2w", Start: first.Format("2006-01-02T15:04"), Exclude: exclude(1)}
		spec.Template.Spec.Reminders = []v1alpha1.Reminder{{Before: "5w"}}
	}))
	startPlanner(env, &offsetClock{})
	expectItems(1, itemName(0), itemName(2))

	// The deleted item must not return, and the item on the newly excluded date must stay.
	if err := env.Client.Delete(t.Context(), env.GetItem(itemName(0))); err != nil {
		t.Fatal(err)
	}
	editReviewSchedule(env, func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Recurrence.Exclude = exclude(2) })
	expectItems(2, itemName(1), itemName(2))

	env.Create(newSchedule(env, "cron", "", func(spec *v1alpha1.WorkItemScheduleSpec) {
		spec.Recurrence, spec.Suspend = &v1alpha1.Recurrence{Cron: "0 9 LW * *"}, true
	}))
	table, err := env.Kubectl("", "get", "wis", "-n", env.Namespace, "-o", "wide")
	for _, want := range []string{" 2w ", " 0 9 LW * *", string(exclude(2)[0])} {
		if err != nil || !strings.Contains(table, want) {
			t.Errorf("kubectl get lacks %q: %v\n%s", want, err, table)
		}
	}
}
