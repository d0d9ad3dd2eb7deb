// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

func TestOnlyAnItemThatLacksAProviderGetsThoseOfTheTemplate(t *testing.T) {
	t.Parallel()
	notifying := func(provider string) *v1alpha1.WorkItemSchedule {
		targets := []v1alpha1.NotifyTarget{{ProviderName: provider}}
		s := &v1alpha1.WorkItemSchedule{Name: "review"}
		s.Spec.Template.Spec = v1alpha1.WorkItemTemplateSpec{
			Title: provider, Notify: targets, Reminders: []v1alpha1.Reminder{{Before: "1d", Notify: targets}},
			Escalations: []v1alpha1.EscalationStep{{Notify: targets}},
		}
		return s
	}
	missingAt := func(generation int64) []metav1.Condition {
		return []metav1.Condition{{Type: v1alpha1.ConditionProviderMissing, Status: metav1.ConditionTrue, ObservedGeneration: generation}}
	}
	for name, tc := range map[string]struct {
		conditions []metav1.Condition
		want       string
	}{
		"missing":                {missingAt(2), "new"},
		"present":                {nil, "old"},
		"missing before an edit": {missingAt(1), "old"},
	} {
		item := recurrence.NewItem(notifying("old"), v1alpha1.ScheduledFor{}, time.Date(2027, 3, 1, 9, 0, 0, 0, time.UTC))
		item.Generation, item.Status.Conditions = 2, tc.conditions
		merged, _ := recurrence.MergeTemplate(notifying("new"), item)
		spec := merged.Spec
		for _, targets := range [][]v1alpha1.NotifyTarget{spec.Notify, spec.Reminders[0].Notify, spec.Escalations[0].Notify} {
			if targets[0].ProviderName != tc.want || spec.Title != "old" {
				t.Errorf("%s: got the spec %+v, want the provider %s and the old title", name, spec, tc.want)
			}
		}
	}
}
