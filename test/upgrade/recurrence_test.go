// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// startReleasedPlanner starts the schedule controller of a release.
func startReleasedPlanner(env *framework.Env, binary string) *framework.Process {
	env.T.Helper()
	return env.StartProcessWith(launch.Options{
		Name: "released", Binary: binary, Flags: []string{"--controllers=" + options.Schedule}, Controllers: 1,
	})
}

func createSchedules(env *framework.Env, specs map[string]v1alpha1.WorkItemScheduleSpec) {
	env.T.Helper()
	for name, spec := range specs {
		spec.Template.Spec = v1alpha1.WorkItemTemplateSpec{Title: "Review"}
		env.Create(&v1alpha1.WorkItemSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace, Name: name}, Spec: spec})
	}
}

// awaitScheduleConditions waits until every schedule has a condition with the given reason, and returns the schedules.
func awaitScheduleConditions(env *framework.Env, kind, reason string) []v1alpha1.WorkItemSchedule {
	env.T.Helper()
	var list v1alpha1.WorkItemScheduleList
	env.Eventually("every schedule reports "+reason, framework.Soon, func() error {
		list = v1alpha1.WorkItemScheduleList{}
		if err := env.Client.List(env.T.Context(), &list, client.InNamespace(env.Namespace)); err != nil {
			return err
		}
		for i := range list.Items {
			if c := meta.FindStatusCondition(list.Items[i].Status.Conditions, kind); c == nil || c.Reason != reason {
				return fmt.Errorf("%s has the status %+v", list.Items[i].Name, list.Items[i].Status)
			}
		}
		return nil
	})
	return list.Items
}

// A rollback must count as an outage, not as a suspension: the latest due time gets its item, and the others are reported.
// This is the only test of how the planner recovers the start time that the second release removes.
func TestExtendedSchedulesCatchUpAfterARollback(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, secondRelease)
	env := framework.New(t)
	first := time.Now().UTC().Add(day / 2).Truncate(time.Minute)
	daily, exclude := first.Format("4 15 * * "), []v1alpha1.ExcludedDate{v1alpha1.ExcludedDate(first.Add(day).Format(time.DateOnly))}
	createSchedules(env, map[string]v1alpha1.WorkItemScheduleSpec{
		"cron":      {Schedule: daily + "1-7"},
		"exclusion": {Recurrence: &v1alpha1.Recurrence{Cron: daily + "*", Exclude: exclude}},
		"interval":  {Recurrence: &v1alpha1.Recurrence{Every: "1d", Start: first.Format("2006-01-02T15:04"), Exclude: exclude}},
	})
	current := env.StartManager(framework.Run(options.Schedule))
	awaitScheduleConditions(env, v1alpha1.ConditionReady, v1alpha1.ReasonReconciled)
	current.Stop()
	released := startReleasedPlanner(env, binary)
	awaitScheduleConditions(env, v1alpha1.ConditionStalled, v1alpha1.ReasonScheduleInvalid)

	// Three days later both versions run, so Ready depends on which of them wrote last.
	later := framework.WithClock(framework.OffsetClock{Offset: 3 * day})
	current = env.StartManager(framework.Run(options.Schedule), later)
	var want []string
	for _, s := range awaitScheduleConditions(env, v1alpha1.ConditionMissedTimes, v1alpha1.ConditionMissedTimes) {
		want = append(want, recurrence.ItemName(s.Name, "", first.Add(2*day)))
		missed := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionMissedTimes).Message
		hasSecondDay := strings.Contains(missed, first.Add(day).Format(time.RFC3339))
		if !strings.Contains(missed, first.Format(time.RFC3339)) || hasSecondDay != (s.Spec.Recurrence == nil) {
			t.Errorf("%s reports: %s", s.Name, missed)
		}
	}
	current.Stop()
	released.Kill()

	env.StartManager(framework.Run(options.Schedule), later)
	awaitScheduleConditions(env, v1alpha1.ConditionReady, v1alpha1.ReasonReconciled)
	if got := env.Items(); !slices.EqualFunc(got, want, func(item v1alpha1.WorkItem, name string) bool { return item.Name == name }) {
		t.Errorf("got %d items, want %v", len(got), want)
	}
}
