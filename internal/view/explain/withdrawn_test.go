// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
)

func TestWithdrawnAndRestoredItemIsExplained(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0)
	until := s.Now.Add(time.Hour)
	s.UpdateSpec(func(item *v1alpha1.WorkItem) {
		item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue, Until: &metav1.Time{Time: until}}
		item.Spec.State, item.Annotations = v1alpha1.StateCancelled, map[string]string{v1alpha1.AnnotationWithdrawnDate: "2026-12-01"}
	}).Reconcile()
	if got := fmt.Sprint(explain.Build(&s.Snapshot)); !strings.Contains(got, "reopens if the date returns") {
		t.Errorf("withdrawn: %s", got)
	}

	s.UpdateSpec(func(item *v1alpha1.WorkItem) {
		item.Spec.State = v1alpha1.StateActive
		item.Annotations = map[string]string{v1alpha1.AnnotationResumedOccurrences: intent.FormatResumedOccurrences(item, 1, 2)}
	}).Reconcile().Dispatch("hook").Reconcile()
	if got := fmt.Sprint(explain.Build(&s.Snapshot)); !strings.Contains(got, "sent when the acknowledgement ends") {
		t.Errorf("restored: %s", got)
	}
	if got := diagnosis.Notified(s.Item, diagnosis.Lookup{Outbox: s.Outbox, Provider: s.Provider}, s.Now); got != diagnosis.NoticeSuperseded {
		t.Errorf("NOTIFIED is %s", got)
	}
	if next := lifecycle.NextNotification(s.Item, nil, s.Now); next.Transition != v1alpha1.TransitionOverdue || !next.At.Equal(until) {
		t.Errorf("NEXT is %+v at %s", next, next.At)
	}
}

func TestItemOfADeletedObjectIsExplained(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0)
	expect := func(want string) {
		t.Helper()
		if got := fmt.Sprint(explain.Build(&s.Snapshot)); !strings.Contains(got, want) {
			t.Errorf("got %s, want %q", got, want)
		}
	}
	s.Item.Annotations = map[string]string{
		v1alpha1.AnnotationObjectDate: "2026-12-01", v1alpha1.AnnotationObjectDeletionTime: s.Now.Format(time.RFC3339),
	}
	expect("withdraws the item after about 2 minutes")

	s.UpdateSpec(func(item *v1alpha1.WorkItem) {
		item.Spec.State = v1alpha1.StateCancelled
		item.Annotations = map[string]string{v1alpha1.AnnotationWithdrawnDate: "2026-12-01"}
	}).Reconcile()
	s.Now = s.Now.Add(25 * time.Hour)
	expect("it gets a new item")
}

func TestMissingProviderOfAGeneratedItemNamesTheRepair(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Obj())
	s.Providers = nil
	for label, want := range map[string]bool{v1alpha1.LabelSchedule: true, v1alpha1.LabelSource: true, "team": false} {
		s.Item.Labels = map[string]string{label: "reviews"}
		if got := fmt.Sprint(explain.Build(&s.Snapshot)); strings.Contains(got, v1alpha1.AnnotationReapplyTemplate) != want {
			t.Errorf("with the label %s: got %s, want the repair: %t", label, got, want)
		}
	}
}
