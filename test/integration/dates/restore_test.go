// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// recreate replaces an object as a restore without status does: it gets a new UID and the generation 1.
func recreate(env *framework.Env, obj client.Object) {
	env.T.Helper()
	if err := env.Client.Delete(env.T.Context(), obj); err != nil {
		env.T.Fatal(err)
	}
	obj.SetResourceVersion("")
	env.Create(obj)
}

func TestItemRestoredWithoutStatusIsNotDuplicated(t *testing.T) {
	env := framework.New(t)
	env.Provider("pager", nil)
	createConfigMap(env, "license", formatDay(10))
	env.StartManager()
	planner := startSources(env)
	src := createSource(env, "cm", configMapSpec)
	name := awaitItems(env, "the item is created", 1, nil)[0].Name
	annotateLicense(env, "expires", formatDay(-2))
	env.AwaitReported(name, v1alpha1.NotificationSent, 1)
	env.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	planner.Stop()

	recreate(env, env.GetItem(name))
	recreate(env, src)
	recreate(env, framework.Change(env, &corev1.ConfigMap{}, "license", func(*corev1.ConfigMap) {}))
	// The status that the controller writes now does not show the notification either.
	before := env.EventuallyItem(name, "is completed", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return item.Status.Phase == v1alpha1.PhaseCompleted
	})
	startSources(env)
	awaitItems(env, "the item is adopted and keeps its date", 1, func(item *v1alpha1.WorkItem) bool {
		return item.Labels[v1alpha1.LabelObjectUID] != before.Labels[v1alpha1.LabelObjectUID] &&
			item.Annotations[v1alpha1.AnnotationObjectDate] == formatDay(-2) && item.Spec.State == v1alpha1.StateCompleted
	})
}

func TestCancellationAppliesToTheNotifiedDate(t *testing.T) {
	env := framework.New(t)
	env.Provider("pager", nil)
	createConfigMap(env, "license", formatDay(-2))
	env.StartManager()
	startSources(env)
	createSource(env, "cm", configMapSpec)
	name := awaitItems(env, "the item is created", 1, nil)[0].Name
	env.AwaitReported(name, v1alpha1.NotificationSent, 1)
	annotateLicense(env, "expires", formatDay(100))
	awaitItems(env, "the item is rescheduled", 1, isDueAt(day(100)))

	env.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled })
	awaitItems(env, "the notified date is cancelled, and the next date has an item", 2, func(item *v1alpha1.WorkItem) bool {
		date := item.Annotations[v1alpha1.AnnotationObjectDate]
		if item.Name == name {
			return item.Spec.State == v1alpha1.StateCancelled && date == formatDay(-2)
		}
		return item.Spec.State == v1alpha1.StateActive && date == formatDay(100)
	})
}

func TestSchedule_RestoredScheduleCatchesUp(t *testing.T) {
	env := framework.New(t)
	s := newSchedule(env, "review", "0 15 * * *")
	env.Create(s)
	backedUp := recurrence.NewItem(s, v1alpha1.ScheduledFor{}, day(-3))
	backedUp.Spec.State = v1alpha1.StateCompleted
	env.Create(backedUp)
	framework.ChangeStatus(env, &v1alpha1.WorkItemSchedule{}, "review", func(s *v1alpha1.WorkItemSchedule) {
		s.Status = v1alpha1.WorkItemScheduleStatus{
			ObservedGeneration: 4, ObservedSchedule: "0 15 * * * UTC",
			StartTime: &metav1.Time{Time: day(-30)}, LastDueTime: &metav1.Time{Time: day(-3)},
		}
	})
	clk := &offsetClock{}
	clk.set(day(-1).Add(time.Hour))
	startPlanner(env, clk)

	awaitSchedule(env, "review", "the older due time is reported", hasReason(v1alpha1.ConditionMissedTimes, v1alpha1.ConditionMissedTimes))
	if got, want := itemNames(env), []string{backedUp.Name, recurrence.ItemName("review", "", day(-1))}; !slices.Equal(got, want) {
		t.Errorf("the items are %v, want %v", got, want)
	}
}

func TestSchedule_MarkedScheduleWaitsForItsStatus(t *testing.T) {
	env := framework.New(t)
	s := newSchedule(env, "review", "0 15 * * *")
	s.Labels = map[string]string{"velero.io/restore-name": "nightly"}
	s.Spec.Template.Metadata.Labels = map[string]v1alpha1.LabelValue{"velero.io/restore-name": "nightly"}
	env.Create(s)
	clk := &offsetClock{}
	clk.set(day(-1).Add(time.Hour))
	startPlanner(env, clk)

	env.EventuallyEvent(v1alpha1.KindWorkItemSchedule, "review", "AwaitingRestore")
	s.Status = v1alpha1.WorkItemScheduleStatus{
		ObservedGeneration: 4, ObservedSchedule: "0 15 * * * UTC",
		StartTime: &metav1.Time{Time: day(-30)}, LastDueTime: &metav1.Time{Time: day(-2)},
	}
	env.Await("writing the first status", env.Client.Status().Update(t.Context(), s))
	awaitItems(env, "the missed item is created, and is not marked", 1, func(item *v1alpha1.WorkItem) bool {
		return item.Name == recurrence.ItemName("review", "", day(-1)) && item.Labels["velero.io/restore-name"] == ""
	})
}
