// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// createConfigMap creates an object for a source. With an empty expires it has no date.
func createConfigMap(env *framework.Env, source, name, expires string) {
	env.T.Helper()
	annotations := map[string]string{"owner": "ada"}
	if expires != "" {
		annotations["expires"] = expires
	}
	env.Create(&corev1.ConfigMap{
		Namespace: env.Namespace, Name: name, Labels: map[string]string{"source": source}, Annotations: annotations,
	})
}

func annotateConfigMap(env *framework.Env, name, key, value string) {
	env.T.Helper()
	framework.Change(env, &corev1.ConfigMap{}, name, func(cm *corev1.ConfigMap) { cm.Annotations[key] = value })
}

// awaitPlannedItem returns the name of the first item that is named stem followed by a date.
func awaitPlannedItem(env *framework.Env, stem string) (name string) {
	env.T.Helper()
	env.Eventually("the item of "+stem, framework.Soon, func() error {
		for _, item := range env.Items() {
			if strings.HasPrefix(item.Name, stem+"-2") {
				name = item.Name
				return nil
			}
		}
		return errors.New("it does not exist")
	})
	return name
}

// awaitSource waits until mainSource satisfies a condition.
func awaitSource(env *framework.Env, what string, isDone func(*v1alpha1.WorkItemSource) bool) {
	env.T.Helper()
	env.Eventually("the source "+what, framework.Soon, func() error {
		source := &v1alpha1.WorkItemSource{}
		if err := env.Client.Get(env.T.Context(), client.ObjectKey{Name: mainSource}, source); err != nil {
			return err
		}
		if !isDone(source) {
			return fmt.Errorf("its status is %+v", source.Status)
		}
		return nil
	})
}

// awaitSourceObjects waits until the running manager has reconciled every object of mainSource.
// A takeover need not write anything, so it adds an undated object and waits for the new count.
func awaitSourceObjects(env *framework.Env, manager string) {
	env.T.Helper()
	createConfigMap(env, mainSource, "seen-by-"+manager, "")
	selected := countObjects(env, &corev1.ConfigMapList{}, client.MatchingLabels{"source": mainSource})
	awaitSource(env, "has counted every object", func(s *v1alpha1.WorkItemSource) bool { return int(s.Status.Objects) == selected })
}

// checkItemFollowsItsObject checks that the source still manages an item that the release created.
func checkItemFollowsItsObject(env *framework.Env) {
	env.T.Helper()
	name := awaitPlannedItem(env, "cm-open")
	due := env.GetItem(name).Spec.DueTime.Add(day)
	annotateConfigMap(env, "cm-open", "expires", due.Format(time.RFC3339))
	env.EventuallyItem(name, "moved to the new date", framework.Soon, func(item *v1alpha1.WorkItem) bool { return item.Spec.DueTime.Time.Equal(due) })
}

func listSchedules(env *framework.Env) []v1alpha1.WorkItemSchedule {
	env.T.Helper()
	var schedules v1alpha1.WorkItemScheduleList
	if err := env.Client.List(env.T.Context(), &schedules); err != nil {
		env.T.Fatal(err)
	}
	return schedules.Items
}

// checkSchedulesKept fails the test if a schedule lost its position, from which it would repeat or skip a due time.
func checkSchedulesKept(env *framework.Env, before []v1alpha1.WorkItemSchedule) {
	env.T.Helper()
	isSame := func(was, is v1alpha1.WorkItemSchedule) bool {
		return is.UID == was.UID && is.Status.StartTime.Equal(was.Status.StartTime) &&
			is.Status.LastDueTime.Equal(was.Status.LastDueTime) && is.Status.NextDueTime.Equal(was.Status.NextDueTime)
	}
	if after := listSchedules(env); !slices.EqualFunc(before, after, isSame) {
		env.T.Errorf("the takeover changed the schedules (-before +after):\n%s", cmp.Diff(before, after))
	}
}
