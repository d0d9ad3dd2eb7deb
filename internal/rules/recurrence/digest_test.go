// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence_test

import (
	"maps"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestClassifyDigests(t *testing.T) {
	t.Parallel()
	const name = "weekly-20261201t0900"
	for description, tc := range map[string]struct {
		phase    v1alpha1.WorkItemPhase
		notified string
		ready    metav1.ConditionStatus
		want     recurrence.DigestState
	}{
		"sent":                       {v1alpha1.PhaseOverdue, v1alpha1.ReasonAllSent, metav1.ConditionTrue, recurrence.DigestSent},
		"sent, reopened and snoozed": {v1alpha1.PhaseOpen, v1alpha1.ReasonAllSent, metav1.ConditionTrue, recurrence.DigestWaiting},
		"pending":                    {v1alpha1.PhaseOverdue, v1alpha1.ReasonPending, metav1.ConditionTrue, recurrence.DigestWaiting},
		"without an outbox":          {v1alpha1.PhaseOverdue, v1alpha1.ReasonPending, metav1.ConditionFalse, recurrence.DigestFailed},
		"dead-lettered":              {v1alpha1.PhaseOverdue, v1alpha1.ReasonNotAllSent, metav1.ConditionTrue, recurrence.DigestFailed},
	} {
		item := &v1alpha1.WorkItem{}
		wrappers.Digest(item)
		item.Status.Phase = tc.phase
		item.Status.Conditions = []metav1.Condition{
			{Type: v1alpha1.ConditionNotified, Reason: tc.notified}, {Type: v1alpha1.ConditionReady, Status: tc.ready},
		}
		if got := recurrence.ClassifyDigests(map[string]*v1alpha1.WorkItem{name: item})[name]; got != tc.want {
			t.Errorf("%s: the state is %d, want %d", description, got, tc.want)
		}
	}
}

func TestLaterDigestReplacesOneWithAFallbackName(t *testing.T) {
	t.Parallel()
	const earlier, later, other = "weekly-ada-c97ace4c-20261201t0900", "weekly-ada-20261208t0900", "weekly-bob-20261201t0900"
	items := map[string]*v1alpha1.WorkItem{}
	for name, entry := range map[string]string{earlier: "ada", later: "ada", other: "bob"} {
		items[name] = &v1alpha1.WorkItem{}
		wrappers.Digest(items[name])
		items[name].Labels[v1alpha1.LabelEntry] = entry
	}
	want := map[string]recurrence.DigestState{earlier: recurrence.DigestReplaced, later: recurrence.DigestWaiting, other: recurrence.DigestWaiting}
	if got := recurrence.ClassifyDigests(items); !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
