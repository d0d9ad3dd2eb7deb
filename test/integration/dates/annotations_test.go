// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

func TestSource_ForeignAnnotationsSurvive(t *testing.T) {
	env := framework.New(t)
	createConfigMap(env, "license", formatDay(10))
	startSources(env)
	annotate := func(annotations map[string]v1alpha1.AnnotationValue) func(*v1alpha1.WorkItemSourceSpec) {
		return func(s *v1alpha1.WorkItemSourceSpec) {
			configMapSpec(s)
			s.Template.Metadata.Annotations = annotations
		}
	}
	src := createSource(env, "cm", annotate(map[string]v1alpha1.AnnotationValue{"example.com/runbook": "old"}))
	name := awaitItems(env, "the item is created", 1, nil)[0].Name
	ofItem, ofSource := env.ApplyForeignAnnotation(&v1alpha1.WorkItem{}, name), env.ApplyForeignAnnotation(&v1alpha1.WorkItemSource{}, src.Name)

	// The user's annotation wins over the template's, although the cache does not have it.
	editSource(env, src.Name, annotate(map[string]v1alpha1.AnnotationValue{"example.com/runbook": "new", framework.ForeignAnnotation: "template"}))
	awaitSource(env, src.Name, "reports the outdated item", hasOutdatedItem)
	annotateLicense(env, "expires", formatDay(100))
	if item := awaitItems(env, "the item is rescheduled", 1, isDueAt(day(100)))[0]; item.Annotations["example.com/runbook"] != "new" {
		t.Errorf("the item has the annotations %v", item.Annotations)
	}
	awaitSource(env, src.Name, "reports no outdated item", func(s *v1alpha1.WorkItemSource) bool { return s.Status.OutdatedItems == 0 })
	ofItem()
	ofSource()
}

func TestSchedule_ForeignAnnotationsSurvive(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Create(newSchedule(env, "review", "0 9 * * *", withOneDayReminder))
	ofSchedule := env.ApplyForeignAnnotation(&v1alpha1.WorkItemSchedule{}, "review")
	m := startPlanner(env, &offsetClock{})
	name := awaitItems(env, "the item is created", 1, nil)[0].Name
	ofItem := env.ApplyForeignAnnotation(&v1alpha1.WorkItem{}, name)
	env.ChangeItem(name, func(it *v1alpha1.WorkItem) { it.Labels[instanceLabel] = "shop" })
	env.EventuallyItem(name, "protected", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Annotations[syncOptions] != "" })
	env.ChangeItem(name, func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	env.Await("a status write", m.Wire.WaitFor(env.Within(framework.Soon), 1, wire.Is("patch", "workitemschedules/status")))
	ofItem()
	ofSchedule()
}
