// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// readHistogram returns the count and sum of a histogram's observations for a namespace.
func readHistogram(t *testing.T, name, namespace string) (count uint64, sum time.Duration) {
	t.Helper()
	var gatherer prometheus.Gatherer = crmetrics.Registry
	families, err := gatherer.Gather()
	if err != nil {
		t.Fatal("reading metrics:", err)
	}
	for _, family := range families {
		for _, metric := range family.GetMetric() {
			for _, label := range metric.GetLabel() {
				if family.GetName() == name && label.GetName() == "namespace" && label.GetValue() == namespace {
					count += metric.GetHistogram().GetSampleCount()
					sum += time.Duration(metric.GetHistogram().GetSampleSum() * float64(time.Second))
				}
			}
		}
	}
	return count, sum
}

func TestMetricsReportNotifiedAndUnnotifiedItems(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	// The first request fails, so that the first attempt and the acceptance have different times.
	env.Provider("ops", failFirst(1, 503))
	env.Provider("night", deliverytest.Sequence(), wrappers.Suspended)
	manager := env.StartManager()
	env.Item("report", wrappers.DueIn(time.Second), wrappers.Notify("ops", "ghost"))
	env.Item("archive", wrappers.Notify("night"))
	env.SkipClaimAfterAttempt(env.OutboxOf("report", "ops").Name, 1, manager)
	env.EventuallyOutbox(env.OutboxOf("report", "ops").Name, "it is sent", framework.Later, framework.InPhase(v1alpha1.OutboxSent))
	env.OutboxOf("archive", "night")

	calls, untilCall := readHistogram(t, "workitem_due_to_call_seconds", env.Namespace)
	accepted, untilAccepted := readHistogram(t, "workitem_due_to_accepted_seconds", env.Namespace)
	if calls != 1 || accepted != 1 || untilCall <= 0 || untilAccepted <= untilCall {
		t.Errorf("%d first requests after %s, and %d accepted ones after %s; want one of each, in this order", calls, untilCall, accepted, untilAccepted)
	}

	for provider, reason := range map[string]diagnosis.Obstacle{"ghost": diagnosis.ObstacleProviderNotFound, "night": diagnosis.ObstacleProviderSuspended} {
		manager.EventuallyUnnotified("an item and its notification wait for "+provider, func(now metrics.UndeliveredStats) bool {
			return now.Items[metrics.UndeliveredLabels{Namespace: env.Namespace, Priority: "Normal", Reason: string(reason)}] == 1 &&
				now.Oldest[metrics.WaitingLabels{Namespace: env.Namespace, Provider: provider, Reason: string(reason)}] > 0
		})
	}
}
