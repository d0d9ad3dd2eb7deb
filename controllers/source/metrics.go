// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// NewCollector returns the metrics of the sources and items in a cache.
func NewCollector(reader client.Reader) metrics.SourceCollector {
	return func() map[string]metrics.SourceProblems {
		ctx, cancel := context.WithTimeout(context.Background(), metrics.ScrapeTimeout)
		defer cancel()
		var sources v1alpha1.WorkItemSourceList
		if err := reader.List(ctx, &sources, client.UnsafeDisableDeepCopy); err != nil {
			return nil
		}
		var items v1alpha1.WorkItemList
		if err := reader.List(ctx, &items, client.HasLabels{v1alpha1.LabelSource}, client.UnsafeDisableDeepCopy); err != nil {
			return nil
		}
		// Every open item counts as orphaned until the loop below finds its source.
		problems := map[string]metrics.SourceProblems{}
		for i := range items.Items {
			if item := &items.Items[i]; deadline.Of(item).IsActive() {
				source := item.Labels[v1alpha1.LabelSource]
				problems[source] = metrics.SourceProblems{OrphanedItems: problems[source].OrphanedItems + 1}
			}
		}
		for _, src := range sources.Items {
			problems[src.Name] = metrics.SourceProblems{
				FailedObjects:           src.Status.Failed,
				OutdatedItems:           src.Status.OutdatedItems,
				MissingSeries:           src.Status.MissingSeries,
				HasReplacedCertificates: meta.IsStatusConditionTrue(src.Status.Conditions, v1alpha1.ConditionCertificatesReplaced),
				DegradedReason:          findReason(&src, v1alpha1.ConditionDegraded),
			}
		}
		return problems
	}
}
