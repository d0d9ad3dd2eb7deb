// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestStatusShowsTheItemsOwnDay(t *testing.T) {
	t.Parallel()
	due := time.Date(2027, 2, 28, 22, 0, 0, 0, time.UTC)
	for want, change := range map[string]func(*v1alpha1.WorkItem){
		"2027-02-28T22:00:00Z": func(*v1alpha1.WorkItem) {},
		"2027-02-28":           func(item *v1alpha1.WorkItem) { item.Spec.AllDay = true },
		"2027-03-01":           func(item *v1alpha1.WorkItem) { item.Spec.TimeZone = "Australia/Sydney" },
		"":                     func(item *v1alpha1.WorkItem) { item.Spec.DueTime = nil },
		"2027-04-01": func(item *v1alpha1.WorkItem) {
			item.Spec.TimeZone = "Australia/Sydney"
			deadline.Renew(item, wrappers.DueTime(due.AddDate(0, 0, 31)), deadline.Author{Time: noon})
		},
	} {
		w := newWorld(wrappers.MakeWorkItem("tax", "ops").Due(due).Obj())
		change(w.item)
		w.reconcile(t)
		if got := w.item.Status.Due; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestUpgradeAddsTheDayWithAWriteThatYields(t *testing.T) {
	t.Parallel()
	w := newWorld(wrappers.MakeWorkItem("tax", "ops").Due(noon.Add(time.Hour)).Obj())
	w.reconcile(t)
	want := w.item.Status.Due
	w.item.Status.Due = ""
	d := w.decide()
	if plan := lifecycle.NextStatus(w.facts(d), d); !plan.ShouldWrite || !plan.IsResultsOnly || plan.Status.Due != want {
		t.Errorf("got %+v, want a write of %s that yields to transitions", plan, want)
	}
}
