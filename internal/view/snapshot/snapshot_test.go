// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package snapshot_test

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestLastWriteUsesTheFieldOwner(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("renew", "ops").Obj()
	at := func(minute int) *metav1.Time {
		return &metav1.Time{Time: time.Date(2026, 12, 1, 12, minute, 0, 0, time.UTC)}
	}
	item.CreationTimestamp = *at(0)
	item.ManagedFields = []metav1.ManagedFieldsEntry{
		{Manager: "kubectl-create", Time: at(0), FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:title":{},"f:notify":{}}}`)},
		{Manager: "kubectl-workitem", Time: at(5), FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:dueTime":{}}}`)},
		{Manager: "workitem-operator", Subresource: "status", Time: at(9), FieldsV1: metav1.NewFieldsV1(`{"f:status":{}}`)},
		{Manager: "broken", FieldsV1: metav1.NewFieldsV1(`{`)},
		{Manager: "empty"},
	}
	for field, want := range map[string]string{"title": "kubectl-create", "dueTime": "kubectl-workitem", "state": ""} {
		if w, ok := snapshot.LastWrite(item, "spec", field); w.Manager != want || ok != (want != "") {
			t.Errorf("spec.%s was written by %q, want %q", field, w.Manager, want)
		}
	}
	if w, _ := snapshot.LastWrite(item, "spec", "title"); !slices.Equal(w.OtherFields, []string{"notify"}) {
		t.Errorf("unexpected other fields for the manager of spec.title: %v", w.OtherFields)
	}
	if w, _ := snapshot.LastWrite(item, "spec", "dueTime"); len(w.OtherFields) > 0 {
		t.Errorf("unexpected other fields for the manager of spec.dueTime: %v", w.OtherFields)
	}
	if w, _ := snapshot.LastWrite(item, "status", "phase"); w.Manager != "workitem-operator" || !w.Time.Equal(at(9).Time) {
		t.Errorf("status.phase was written by %+v", w)
	}
	if got := snapshot.LastSpecWriteTime(item); !got.Equal(at(5).Time) {
		t.Errorf("unexpected spec write time %s", got)
	}
}

func TestReplicaNameDistinguishesRestarts(t *testing.T) {
	t.Parallel()
	for identity, want := range map[string]string{
		"":     "",
		"dead": "dead",
		"host": "host",
		"manager-7d9f_1b2c3d4e-0000-0000-0000-000000000000":    "manager-7d9f_1b2c3d4e",
		"manager_1b2c3d4e-0000-0000-0000-000000000000 on here": "manager_1b2c3d4e on here",
		"john_smithsonian": "john_smithsonian",
	} {
		if got := snapshot.ShortReplicaName(identity); got != want {
			t.Errorf("ShortReplicaName(%q) = %q, want %q", identity, got, want)
		}
	}
}

func TestLabelsAreDistinct(t *testing.T) {
	t.Parallel()
	for want, id := range map[string]intent.Identity{
		"hook/overdue-2":     {Transition: v1alpha1.TransitionOverdue, Occurrence: 2, Provider: "hook"},
		"hook/escalated-3-1": {Transition: v1alpha1.TransitionEscalated, Level: 3, Occurrence: 1, Provider: "hook"},
		"hook/cleared-2-1":   {Transition: v1alpha1.TransitionCleared, Detail: "2", Occurrence: 1, Provider: "hook"},
		"hook/reminder-1h-19700101T0000-resend-2": {
			Transition: v1alpha1.TransitionReminder, Detail: intent.ResentReminderDetail(time.Hour, time.Unix(0, 0), 2), Occurrence: 1, Provider: "hook",
		},
		"hook/reminder-36h-20270301T0900": {
			Transition: v1alpha1.TransitionReminder, Detail: intent.ReminderDetail(36*time.Hour, time.Date(2027, 3, 1, 9, 0, 0, 0, time.UTC)), Occurrence: 1, Provider: "hook",
		},
		"hook/reminder-36h-20270301T090030": {
			Transition: v1alpha1.TransitionReminder, Detail: intent.ReminderDetail(36*time.Hour, time.Date(2027, 3, 1, 9, 0, 30, 0, time.UTC)), Occurrence: 1, Provider: "hook",
		},
	} {
		if got := snapshot.NotificationLabel(id.Key()); got != want {
			t.Errorf("got label %q, want %q", got, want)
		}
	}
}

func TestSimilarNameIsSuggested(t *testing.T) {
	t.Parallel()
	names := []string{"pager", "ops-webhook", "mail"}
	for input, want := range map[string]string{"ops-webhok": "ops-webhook", "opswebhook": "ops-webhook", "pagr": "pager", "chat": "", "mail": ""} {
		if got := snapshot.FindSimilar(input, names); got != want {
			t.Errorf("%s: got %q, want %q", input, got, want)
		}
	}
}
