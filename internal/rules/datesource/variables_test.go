// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
)

func TestExpressionsReadTheItemsOfTheirObject(t *testing.T) {
	item := func(date, objectUID string, state v1alpha1.WorkItemState) *v1alpha1.WorkItem {
		return &v1alpha1.WorkItem{
			Spec:        v1alpha1.WorkItemSpec{State: state},
			Labels:      map[string]string{v1alpha1.LabelSource: "other", v1alpha1.LabelObjectUID: objectUID},
			Annotations: map[string]string{v1alpha1.AnnotationObjectDate: date},
		}
	}
	const first, second, none = "2027-01-01", "2027-02-01", "2099-01-01"
	open, completed := item(first, "uid", v1alpha1.StateActive), item(second, "uid", v1alpha1.StateCompleted)
	source := mustCompile(t, newSource("item.?date.orValue('"+none+"')", func(spec *v1alpha1.WorkItemSourceSpec) {
		spec.TitleExpression = "'sources:' + otherSources.join(',')"
	}))
	for name, tc := range map[string]struct {
		items       []*v1alpha1.WorkItem
		date, title string
	}{
		"no item":                          {nil, none, "sources:"},
		"an open and a finished item":      {[]*v1alpha1.WorkItem{open, completed}, first, "sources:other"},
		"two finished items":               {[]*v1alpha1.WorkItem{completed, item(first, "uid", v1alpha1.StateCancelled)}, first, "sources:other"},
		"a withdrawn item":                 {[]*v1alpha1.WorkItem{item("", "uid", v1alpha1.StateCancelled)}, none, "sources:"},
		"an open item of a predecessor":    {[]*v1alpha1.WorkItem{item(first, "old", v1alpha1.StateActive)}, first, "sources:other"},
		"a finished item of a predecessor": {[]*v1alpha1.WorkItem{item(first, "old", v1alpha1.StateCompleted)}, first, "sources:other"},
	} {
		object := &datesource.Object{Name: "web", UID: "uid"}
		object.SetItems(tc.items, tc.items, time.Time{})
		if task, err := source.Evaluate(object); err != nil || task.Date.String() != tc.date || task.Title != tc.title {
			t.Errorf("%s: got %+v and %v, want %s and %q", name, task, err, tc.date, tc.title)
		}
	}
}
