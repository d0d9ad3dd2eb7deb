// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// NewCollector returns a collector that lists the cached providers that are not ready. A suspended provider is ready.
func NewCollector(reader client.Reader) metrics.ProviderCollector {
	return func() []metrics.ProviderLabels {
		ctx, cancel := context.WithTimeout(context.Background(), metrics.ScrapeTimeout)
		defer cancel()
		var providers v1alpha1.NotificationProviderList
		if err := reader.List(ctx, &providers, client.UnsafeDisableDeepCopy); err != nil {
			return nil
		}
		var notReady []metrics.ProviderLabels
		for i := range providers.Items {
			p := &providers.Items[i]
			if ready := readyCondition(p.Status); ready.Status == metav1.ConditionFalse {
				notReady = append(notReady, metrics.ProviderLabels{Namespace: p.Namespace, Provider: p.Name, Reason: ready.Reason})
			}
		}
		return notReady
	}
}
