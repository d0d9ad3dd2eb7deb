// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"fmt"
	"slices"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func nameOfEntry(entry string) string { return recurrence.ItemName("review", entry, dueOn(15)) }

// newPlannerWithEntries returns a planner that has created the items of the entries for 15 January.
func newPlannerWithEntries(env *framework.Env, entries ...string) *steppedPlanner {
	env.T.Helper()
	p := newSteppedPlanner(env, withEntries(entries...), func(s *v1alpha1.WorkItemScheduleSpec) {
		s.Schedule, s.Digest, s.Template.Spec.Reminders = "0 9 15 * *", nil, []v1alpha1.Reminder{{Before: "14d"}}
	})
	p.expectReady(dueOn(2))
	return p
}

func TestSchedule_EntryThatGitAddsGetsTheCreatedDueTime(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	p := newPlannerWithEntries(env, "billing", "web")
	env.Await("deleting an item", env.Client.Delete(t.Context(), env.GetItem(nameOfEntry("web"))))
	manifest := fmt.Sprintf(`
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSchedule
metadata: {name: review, namespace: %s}
spec:
  each: [{name: shop}, {name: web}, {name: billing}]
  schedule: "0 9 15 * *"
  template: {spec: {title: Review, reminders: [{before: 14d}]}}
`, env.Namespace)
	git := flux.Kustomization{Client: env.Client}

	git.Sync(t, manifest)
	p.expectReady(dueOn(5))
	if got, want := itemNames(env), []string{nameOfEntry("billing"), nameOfEntry("shop")}; !slices.Equal(got, want) {
		t.Fatalf("got the items %v, want %v", got, want)
	}

	env.Await("deleting the new item", env.Client.Delete(t.Context(), env.GetItem(nameOfEntry("shop"))))
	git.Sync(t, manifest)
	p.expectReady(dueOn(6))
	if got, want := itemNames(env), []string{nameOfEntry("billing")}; !slices.Equal(got, want) {
		t.Errorf("after another sync: got the items %v, want %v", got, want)
	}
}

func TestSchedule_RestoreKeepsTheRecordOfEntries(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	p := newPlannerWithEntries(env, "billing", "web")
	env.Await("deleting an item", env.Client.Delete(t.Context(), env.GetItem(nameOfEntry("web"))))
	editReviewSchedule(env, withEntries("shop")) // The backup is taken before the planner sees this edit.
	backup := awaitSchedule(env, "review", "the backup", hasCreatedItems)

	recreate(env, backup.DeepCopy())
	framework.ChangeStatus(env, &v1alpha1.WorkItemSchedule{}, "review", func(s *v1alpha1.WorkItemSchedule) { s.Status = backup.Status })
	p.expectReady(dueOn(5))

	if got, want := itemNames(env), []string{nameOfEntry("billing"), nameOfEntry("shop")}; !slices.Equal(got, want) {
		t.Errorf("got the items %v, want %v", got, want)
	}
}
