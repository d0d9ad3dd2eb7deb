// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controllers

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// NewPlannerCollector returns a collector that counts the cached schedules and sources that are not ready or may notify no one, for the
// controllers that this process runs. A source whose kind was never installed is not counted, because users apply all of
// config/sources regardless of what is installed.
func NewPlannerCollector(reader client.Reader, o options.Options) metrics.PlannerCollector {
	return metrics.PlannerCollector{Count: func() map[metrics.NotReadyLabels]int {
		ctx, cancel := context.WithTimeout(context.Background(), metrics.ScrapeTimeout)
		defer cancel()
		var schedules v1alpha1.WorkItemScheduleList
		if o.Runs(options.Schedule) {
			if err := reader.List(ctx, &schedules, client.UnsafeDisableDeepCopy); err != nil {
				return nil
			}
		}
		var sources v1alpha1.WorkItemSourceList
		if o.Runs(options.Source) {
			if err := reader.List(ctx, &sources, client.UnsafeDisableDeepCopy); err != nil {
				return nil
			}
		}
		counts := map[metrics.NotReadyLabels]int{}
		for i := range schedules.Items {
			schedule := &schedules.Items[i]
			reason := problemReason(schedule.Status.Conditions)
			if reason == "" && meta.IsStatusConditionTrue(schedule.Status.Conditions, v1alpha1.ConditionProviderMissing) {
				reason = v1alpha1.ReasonProviderNotFound // Ready stays True, so that Flux does not wait for the provider.
			}
			if reason != "" {
				counts[metrics.NotReadyLabels{Kind: v1alpha1.KindWorkItemSchedule, Namespace: schedule.Namespace, Reason: reason}]++
			}
		}
		for i := range sources.Items {
			st := &sources.Items[i].Status
			reason := problemReason(st.Conditions)
			wasNeverInstalled := reason == v1alpha1.ReasonKindNotInstalled && st.Objects <= 0
			if reason != "" && !wasNeverInstalled {
				counts[metrics.NotReadyLabels{Kind: v1alpha1.KindWorkItemSource, Reason: reason}]++
			}
		}
		return counts
	}}
}

// problemReason returns the reason of the Ready condition if it is False, or else why new items would be Degraded, or "". A source's other
// reasons for Degraded have their own metrics.
func problemReason(conditions []metav1.Condition) string {
	if ready := meta.FindStatusCondition(conditions, v1alpha1.ConditionReady); ready != nil && ready.Status == metav1.ConditionFalse {
		return ready.Reason
	}
	degraded := meta.FindStatusCondition(conditions, v1alpha1.ConditionDegraded)
	if degraded != nil && itemfields.IsClassProblem(degraded.Reason) {
		return degraded.Reason
	}
	return ""
}
