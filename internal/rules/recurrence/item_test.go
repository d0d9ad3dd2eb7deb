// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

func TestItemName(t *testing.T) {
	t.Parallel()
	due := mustParseTime(t, "2027-01-15T09:00:00+01:00")
	if got := recurrence.ItemName("access-review", "billing", due); got != "access-review-billing-20270115t0800" {
		t.Error(got)
	}
	if got := recurrence.ItemName("access-review", "", due); got != "access-review-20270115t0800" {
		t.Error(got)
	}
	names := map[string]bool{}
	for _, schedule := range []string{strings.Repeat("a", 253), strings.Repeat("a", 252) + "b", strings.Repeat("a.", 120) + "b"} {
		for _, each := range []string{"", strings.Repeat("x", 40), strings.Repeat("x", 39) + "y"} {
			name := recurrence.ItemName(schedule, each, due)
			if errs := validation.IsDNS1123Subdomain(name); len(errs) > 0 || names[name] {
				t.Errorf("%s: duplicate %t, %v", name, names[name], errs)
			}
			names[name] = true
			s := &v1alpha1.WorkItemSchedule{Name: schedule}
			if item := recurrence.NewItem(s, v1alpha1.ScheduledFor{Name: each}, due); !recurrence.BelongsToSchedule(s, item) {
				t.Errorf("%s is not recognized as an item of its schedule", name)
			}
		}
		if errs := validation.IsValidLabelValue(recurrence.LabelValue(schedule)); len(errs) > 0 {
			t.Errorf("the label of %s: %v", schedule, errs)
		}
	}
}

func TestItem_CopiesTheTemplate(t *testing.T) {
	t.Parallel()
	s := &v1alpha1.WorkItemSchedule{Name: "review", Namespace: "ops", UID: "1"}
	s.Spec.Template.Metadata.Labels = map[string]v1alpha1.LabelValue{"team": "sre", v1alpha1.LabelSchedule: "forged"}
	s.Spec.Template.Spec = v1alpha1.WorkItemTemplateSpec{Title: "Review access", Assignee: "ada", Priority: v1alpha1.PriorityHigh, RepeatEvery: "1d"}
	due := mustParseTime(t, "2027-01-15T08:00:00Z")
	item := recurrence.NewItem(s, v1alpha1.ScheduledFor{Name: "billing", Assignee: "bob"}, due)
	if item.Spec.Title != "Review access" || item.Spec.Assignee != "bob" || item.Spec.Priority != v1alpha1.PriorityHigh || item.Spec.RepeatEvery != "1d" || !item.Spec.DueTime.Time.Equal(due) {
		t.Errorf("%+v", item.Spec)
	}
	if item.Labels["team"] != "sre" || item.Labels[v1alpha1.LabelSchedule] != "review" || len(item.OwnerReferences) > 0 || len(s.Spec.Template.Metadata.Labels) != 2 {
		t.Errorf("%+v", item.ObjectMeta)
	}
	if got := item.Labels[v1alpha1.LabelEntry]; got != "billing" {
		t.Errorf("the entry label is %q", got)
	}
	if got := recurrence.NewItem(s, v1alpha1.ScheduledFor{Name: "billing"}, due).Spec.Assignee; got != "ada" {
		t.Errorf("the assignee is %q", got)
	}
}

func TestExpiry_RequiresFinishedAndFullyDeliveredItem(t *testing.T) {
	t.Parallel()
	s := &v1alpha1.WorkItemSchedule{Name: "review", Namespace: "ops"}
	s.Spec.KeepFinished = "4w"
	ended := mustParseTime(t, "2027-01-15T08:00:00Z")
	finished := func(change func(*v1alpha1.WorkItem)) *v1alpha1.WorkItem {
		item := recurrence.NewItem(s, v1alpha1.ScheduledFor{}, ended)
		item.Spec.State, item.Generation = v1alpha1.StateCompleted, 2
		item.Status = v1alpha1.WorkItemStatus{
			Phase: v1alpha1.PhaseCompleted, ObservedGeneration: 2, TransitionTime: &metav1.Time{Time: ended},
			Notifications: []v1alpha1.Intent{{Phase: v1alpha1.NotificationSent}},
		}
		change(item)
		return item
	}
	if got := recurrence.ExpiryTime(s, finished(func(*v1alpha1.WorkItem) {})); !got.Equal(ended.Add(28 * 24 * time.Hour)) {
		t.Errorf("a completed item expires at %s", got)
	}
	for name, item := range map[string]*v1alpha1.WorkItem{
		"it is open":                finished(func(i *v1alpha1.WorkItem) { i.Spec.State = v1alpha1.StateActive }),
		"it was reopened just now":  finished(func(i *v1alpha1.WorkItem) { i.Generation++ }),
		"it is not reconciled yet":  finished(func(i *v1alpha1.WorkItem) { i.Status.Phase = v1alpha1.PhaseOverdue }),
		"a notification is pending": finished(func(i *v1alpha1.WorkItem) { i.Status.Notifications[0].Phase = v1alpha1.NotificationRecorded }),
		"an incident is still open": finished(func(i *v1alpha1.WorkItem) {
			i.Status.Notifications = append(i.Status.Notifications, v1alpha1.Intent{Transition: v1alpha1.TransitionCleared, Phase: v1alpha1.NotificationDeadLettered})
		}),
		"it has no label":                finished(func(i *v1alpha1.WorkItem) { i.Labels = nil }),
		"a user added the label":         finished(func(i *v1alpha1.WorkItem) { i.Name = "passport" }),
		"it has another schedule's name": finished(func(i *v1alpha1.WorkItem) { i.Name = "audit-20270115t0800" }),
		"its name has no time":           finished(func(i *v1alpha1.WorkItem) { i.Name = "review-20271315t0800" }),
		"it is in another namespace":     finished(func(i *v1alpha1.WorkItem) { i.Namespace = "dev" }),
		"its due time has moved": finished(func(i *v1alpha1.WorkItem) {
			i.Spec.Completion = &v1alpha1.Completion{DueTime: &metav1.Time{Time: ended.Add(-time.Hour)}}
		}),
	} {
		if got := recurrence.ExpiryTime(s, item); !got.IsZero() {
			t.Errorf("%s, and it expires at %s", name, got)
		}
	}
	s.Spec.KeepFinished = ""
	if got := recurrence.ExpiryTime(s, finished(func(*v1alpha1.WorkItem) {})); !got.IsZero() {
		t.Errorf("without keepFinished it expires at %s", got)
	}
}
