// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controllers

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

func TestIdleCountsNotReadySchedulesAndSources(t *testing.T) {
	t.Parallel()
	ready := func(status metav1.ConditionStatus, reason string) []metav1.Condition {
		return []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: status, Reason: reason}}
	}
	degraded := func(reason string) []metav1.Condition {
		c := metav1.Condition{Type: v1alpha1.ConditionDegraded, Status: metav1.ConditionTrue, Reason: reason}
		return append(ready(metav1.ConditionTrue, v1alpha1.ReasonReconciled), c)
	}
	schedule := func(namespace, name string, conditions []metav1.Condition) *v1alpha1.WorkItemSchedule {
		return &v1alpha1.WorkItemSchedule{
			Namespace: namespace, Name: name, Status: v1alpha1.WorkItemScheduleStatus{Conditions: conditions},
		}
	}
	source := func(name string, objects int32, conditions []metav1.Condition) *v1alpha1.WorkItemSource {
		return &v1alpha1.WorkItemSource{
			Name: name, Status: v1alpha1.WorkItemSourceStatus{Objects: objects, Conditions: conditions},
		}
	}
	reader := fake.NewClientBuilder().WithScheme(NewScheme()).WithObjects(
		schedule("ops", "works", ready(metav1.ConditionTrue, v1alpha1.ReasonReconciled)),
		schedule("ops", "is-new", nil),
		schedule("ops", "a", ready(metav1.ConditionFalse, v1alpha1.ReasonItemRefused)),
		schedule("ops", "b", ready(metav1.ConditionFalse, v1alpha1.ReasonItemRefused)),
		schedule("ops", "c", append(ready(metav1.ConditionTrue, v1alpha1.ReasonReconciled),
			metav1.Condition{Type: v1alpha1.ConditionProviderMissing, Status: metav1.ConditionTrue})),
		schedule("ops", "d", degraded(v1alpha1.ReasonNobodyToNotify)),
		source("classless", 4, degraded(v1alpha1.ReasonClassNotFound)),
		source("failing", 4, degraded(v1alpha1.ConditionObjectsFailed)),
		source("works", 4, ready(metav1.ConditionTrue, v1alpha1.ReasonReconciled)),
		source("forbidden", 0, ready(metav1.ConditionFalse, v1alpha1.ReasonKindForbidden)),
		source("never-installed", 0, ready(metav1.ConditionFalse, v1alpha1.ReasonKindNotInstalled)),
		source("gone", 4, ready(metav1.ConditionFalse, v1alpha1.ReasonKindNotInstalled)),
	).Build()
	rejected := metrics.NotReadyLabels{Kind: "WorkItemSchedule", Namespace: "ops", Reason: "ItemRefused"}
	lacksProvider := metrics.NotReadyLabels{Kind: "WorkItemSchedule", Namespace: "ops", Reason: "ProviderNotFound"}
	silent := metrics.NotReadyLabels{Kind: "WorkItemSchedule", Namespace: "ops", Reason: "NobodyToNotify"}
	classless := metrics.NotReadyLabels{Kind: "WorkItemSource", Reason: "ClassNotFound"}
	for name, c := range map[string]struct {
		controllers []string
		want        map[metrics.NotReadyLabels]int
	}{
		"a planner":      {[]string{options.Schedule, options.Source}, map[metrics.NotReadyLabels]int{rejected: 2, lacksProvider: 1, silent: 1, classless: 1, {Kind: "WorkItemSource", Reason: "KindForbidden"}: 1, {Kind: "WorkItemSource", Reason: "KindNotInstalled"}: 1}},
		"schedules only": {[]string{options.Schedule}, map[metrics.NotReadyLabels]int{rejected: 2, lacksProvider: 1, silent: 1}},
		"no planner":     {[]string{options.WorkItem, options.Dispatcher}, map[metrics.NotReadyLabels]int{}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if diff := cmp.Diff(c.want, NewPlannerCollector(reader, options.Options{Controllers: c.controllers}).Count()); diff != "" {
				t.Errorf("-want +got:\n%s", diff)
			}
		})
	}
}
