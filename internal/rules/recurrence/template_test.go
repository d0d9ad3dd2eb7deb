// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence_test

import (
	"reflect"
	"testing"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

func TestOnlyUneditedFieldsOfOpenItemsFollowTheTemplate(t *testing.T) {
	t.Parallel()
	type (
		spec = v1alpha1.WorkItemScheduleSpec
		item = v1alpha1.WorkItem
	)
	keepSpec := func(*spec) {}
	keepItem := func(*item) {}
	renameProvider := func(s *spec) { s.Template.Spec.Notify[0].ProviderName = "new" }
	addReminder := func(s *spec) { s.Template.Spec.Reminders = []v1alpha1.Reminder{{Before: "1d"}} }
	reassignEntry := func(s *spec) { s.Each[0].Assignee = "bob" }
	dropRecords := func(it *item) {
		delete(it.Annotations, v1alpha1.AnnotationLastApplied)
		delete(it.Labels, v1alpha1.LabelEntry)
	}
	assignOldItem := func(it *item) {
		dropRecords(it)
		it.Spec.Assignee = "eve"
		it.Status.History = &v1alpha1.History{Actions: []v1alpha1.ActionRecord{{Type: v1alpha1.ActionAssigned}}}
	}
	for name, tc := range map[string]struct {
		editSpec     func(*spec)
		editItem     func(*item)
		wantOutdated bool
	}{
		"no change":                      {keepSpec, keepItem, false},
		"renamed provider":               {renameProvider, keepItem, true},
		"new priority":                   {func(s *spec) { s.Template.Spec.Priority = v1alpha1.PriorityHigh }, keepItem, true},
		"new class":                      {func(s *spec) { s.Template.Spec.ClassName = "urgent" }, keepItem, true},
		"emptied reminders":              {func(s *spec) { s.Template.Spec.Reminders = []v1alpha1.Reminder{} }, keepItem, true},
		"emptied escalations":            {func(s *spec) { s.Template.Spec.Escalations = []v1alpha1.EscalationStep{} }, keepItem, true},
		"emptied by a user":              {addReminder, func(it *item) { it.Spec.Reminders = []v1alpha1.Reminder{} }, false},
		"removed label":                  {func(s *spec) { s.Template.Metadata.Labels = nil }, keepItem, true},
		"reassigned entry":               {reassignEntry, keepItem, true},
		"removed entry":                  {func(s *spec) { s.Each = nil }, keepItem, false},
		"reassigned by a user":           {reassignEntry, func(it *item) { it.Spec.Assignee = "eve" }, false},
		"removed by a user":              {renameProvider, func(it *item) { it.Spec.Notify = nil }, false},
		"cancelled item":                 {renameProvider, func(it *item) { it.Spec.State = v1alpha1.StateCancelled }, false},
		"old item":                       {keepSpec, dropRecords, false},
		"old item, reassigned entry":     {reassignEntry, dropRecords, true},
		"old item, reassigned by a user": {keepSpec, assignOldItem, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := &v1alpha1.WorkItemSchedule{Name: "review", Namespace: "ops"}
			s.Spec.Each = []v1alpha1.ScheduledFor{{Name: "billing", Assignee: "ada"}}
			s.Spec.Template.Metadata.Labels = map[string]v1alpha1.LabelValue{"team": "sre"}
			s.Spec.Template.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "old"}}
			before := recurrence.NewItem(s, s.Spec.Each[0], mustParseTime(t, "2027-01-15T08:00:00Z"))
			before.Spec.Priority = v1alpha1.PriorityNormal // The API server's default.
			tc.editSpec(&s.Spec)
			tc.editItem(before)
			isChanged := func(after *item) bool {
				return !reflect.DeepEqual(before.Spec, after.Spec) || !equality.Semantic.DeepEqual(before.Labels, after.Labels)
			}

			merged, isOutdated := recurrence.MergeTemplate(s, before)
			if isOutdated != tc.wantOutdated || isChanged(merged) {
				t.Errorf("got outdated %t and %+v, want %t and no change", isOutdated, merged, tc.wantOutdated)
			}
			merged.Annotations[v1alpha1.AnnotationReapplyTemplate] = "true"
			repaired, _ := recurrence.MergeTemplate(s, merged)
			if isChanged(repaired) != tc.wantOutdated {
				t.Errorf("the repair gives %+v, want a change only for an outdated item", repaired)
			}
			if again, isOutdated := recurrence.MergeTemplate(s, repaired); isOutdated || !equality.Semantic.DeepEqual(again, repaired) {
				t.Errorf("got outdated %t and %+v after the repair, want nothing left to do", isOutdated, again)
			}
		})
	}
}
