// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"net/http"
	"os"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// renameOrders has, for each order of a rename, whether the new name is applied before the old one is deleted.
var renameOrders = map[string]bool{"new name first": true, "deletion first": false}

// asPlanner gives a manager only the permissions of the shipped planner role.
func asPlanner(env *framework.Env) framework.ManagerOption {
	env.T.Helper()
	manifest, err := os.ReadFile(repository + "/config/rbac/planner/role.yaml")
	env.Await("reading the planner's role", err)
	role := &rbacv1.ClusterRole{}
	env.Await("decoding the planner's role", yaml.Unmarshal(manifest, role))
	role.Name = uniqueName(env, "planner")
	env.Create(role)
	env.BindClusterWide(role.Name, "planner")
	return framework.Prepare(func(m *framework.Manager) {
		m.Above = func(next, _ http.RoundTripper) http.RoundTripper {
			return wire.RoundTripper(func(req *http.Request) (*http.Response, error) {
				req = req.Clone(req.Context())
				req.Header.Set("Impersonate-User", "system:serviceaccount:"+env.Namespace+":planner")
				return next.RoundTrip(req)
			})
		}
	})
}

func acknowledgeOverdue(item *v1alpha1.WorkItem) {
	item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", UID: item.UID, Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
}

func markCompleted(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }

// isObservedWith reports whether an item has a label, and the WorkItem controller has seen its latest spec.
func isObservedWith(key, value string) func(*v1alpha1.WorkItem) bool {
	return func(item *v1alpha1.WorkItem) bool {
		_, awaitsTemplate := item.Annotations[v1alpha1.AnnotationReapplyTemplate]
		return item.Labels[key] == value && !awaitsTemplate && item.Status.ObservedGeneration == item.Generation
	}
}

// countIntents returns the number of notifications that the items have asked for.
func countIntents(items []v1alpha1.WorkItem) (n int) {
	for i := range items {
		n += len(items[i].Status.Notifications)
	}
	return n
}

func TestSchedule_RenameRepeatsNothing(t *testing.T) {
	t.Parallel()
	for order, isNewFirst := range renameOrders {
		t.Run(order, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			receiver := env.Provider("pager", nil)
			overdue := time.Now().UTC().Add(-12 * time.Hour).Truncate(time.Minute)
			upcoming := overdue.Add(24 * time.Hour)
			daily := func(name string) *v1alpha1.WorkItemSchedule {
				s := newSchedule(env, name, overdue.Format("4 15 * * *"), withEntries("open", "acked", "done"), withOneDayReminder)
				s.Spec.Template.Spec.Notify = wrappers.Targets([]string{"pager"})
				return s
			}
			old := daily("doors")
			for _, entry := range old.Spec.Each {
				env.Create(recurrence.NewItem(old, entry, overdue))
			}
			env.Create(old)
			env.StartManager()
			env.StartManager(framework.Run(options.Schedule), asPlanner(env))
			env.AwaitCalls(receiver, 6)
			env.ChangeItem(recurrence.ItemName("doors", "acked", overdue), acknowledgeOverdue)
			env.ChangeItem(recurrence.ItemName("doors", "done", overdue), markCompleted)
			env.ChangeItem(recurrence.ItemName("doors", "done", upcoming), markCompleted)
			before := awaitItems(env, "the actions are recorded", 6, isObservedWith(v1alpha1.LabelSchedule, "doors"))

			if isNewFirst {
				env.Create(daily("fire-doors"))
				awaitSchedule(env, "fire-doors", "it reports its twin", hasReason(v1alpha1.ConditionDuplicate, v1alpha1.ConditionDuplicate))
			}
			env.Await("deleting the old schedule", env.Client.Delete(t.Context(), old))
			if !isNewFirst {
				env.Create(daily("fire-doors"))
			}
			awaitSchedule(env, "fire-doors", "it has the open items", func(st *v1alpha1.WorkItemScheduleStatus) bool {
				return hasCreatedItems(st) && st.OpenItems == 4 && len(st.Conditions) == 1
			})
			after := awaitItems(env, "the items are adopted", 6, isObservedWith(v1alpha1.LabelSchedule, "fire-doors"))
			if got, want := countIntents(after), countIntents(before); got != want {
				t.Errorf("got %d notifications, want the %d from before the rename", got, want)
			}
			acked := env.GetItem(recurrence.ItemName("doors", "acked", overdue))
			if framework.Condition(acked, v1alpha1.ConditionAcknowledged).Status != "True" {
				t.Errorf("got the conditions %+v, want Acknowledged", acked.Status.Conditions)
			}
		})
	}
}

func TestSchedule_TwinsShareAnItemUntilTheOriginalIsEdited(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	cron := day(3).Format("0 9 2 Jan *")
	for _, name := range []string{"review", "second"} {
		env.Create(newSchedule(env, name, cron, withOneWeekReminder))
	}
	env.StartManager(framework.Run(options.Schedule), asPlanner(env))
	awaitSchedule(env, "review", "it has created the item", hasCreatedItems)
	awaitSchedule(env, "second", "it reports its twin", hasReason(v1alpha1.ConditionDuplicate, v1alpha1.ConditionDuplicate))
	awaitItems(env, "they share an item", 1, nil)

	editReviewSchedule(env, func(s *v1alpha1.WorkItemScheduleSpec) { s.Template.Spec.Assignee = "bob" })
	awaitItems(env, "each has an item", 2, nil)
}

func withOneWeekReminder(spec *v1alpha1.WorkItemScheduleSpec) {
	spec.Template.Spec.Reminders = []v1alpha1.Reminder{{Before: "1w"}}
}

func TestSchedule_NewTimeOfDayRepeatsNothing(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	receiver := env.Provider("pager", nil)
	at := func(hour int) time.Time {
		return day(3).UTC().Truncate(24 * time.Hour).Add(time.Duration(hour) * time.Hour)
	}
	s := newSchedule(env, "review", at(9).Format("0 15 2 Jan *"), withEntries("open", "done"), withOneWeekReminder)
	s.Spec.Template.Spec.Notify = wrappers.Targets([]string{"pager"})
	env.Create(s)
	env.StartManager()
	env.StartManager(framework.Run(options.Schedule), asPlanner(env))
	env.AwaitCalls(receiver, 2)
	env.ChangeItem(recurrence.ItemName("review", "done", at(9)), markCompleted)

	editReviewSchedule(env, func(s *v1alpha1.WorkItemScheduleSpec) { s.Schedule = at(14).Format("0 15 2 Jan *") })
	awaitSchedule(env, "review", "the new time has its items", func(st *v1alpha1.WorkItemScheduleStatus) bool {
		return hasCreatedItems(st) && st.LastDueTime.Time.Equal(at(14))
	})
	after := awaitItems(env, "the items stay", 2, isObservedWith(v1alpha1.LabelSchedule, "review"))
	if open := env.GetItem(recurrence.ItemName("review", "open", at(9))); !isDueAt(at(14))(open) {
		t.Errorf("the open item is due at %s, want %s", open.Spec.DueTime, at(14))
	}
	if got := countIntents(after); got != 2 {
		t.Errorf("got %d notifications, want the 2 reminders from before the edit", got)
	}
}
