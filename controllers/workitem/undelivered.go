// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"cmp"
	"context"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// NewUndeliveredCollector returns the collector for the metrics on undelivered notifications and on how long notifications have been
// waiting. It reads from the cache on every replica, so the metrics are available even when there is no leader.
func NewUndeliveredCollector(reader client.Reader, clk clock.PassiveClock) metrics.UndeliveredCollector {
	return metrics.UndeliveredCollector{ReadStats: func() metrics.UndeliveredStats {
		ctx, cancel := context.WithTimeout(context.Background(), metrics.ScrapeTimeout)
		defer cancel()
		items, err := kube.ListItems(ctx, reader)
		if err != nil {
			return metrics.UndeliveredStats{}
		}
		out := metrics.UndeliveredStats{
			MissingProvider: map[string]int{},
			Degraded:        map[metrics.DegradedLabels]int{},
			Items:           map[metrics.UndeliveredLabels]int{},
			Oldest:          map[metrics.WaitingLabels]time.Duration{},
		}
		related := relatedObjects{reader: reader}
		now := clk.Now()
		for _, item := range items {
			c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionProviderMissing)
			if c != nil && c.Reason == v1alpha1.ReasonNotTold {
				out.MissingProvider[item.Namespace]++
			}
			if degraded := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded); degraded != nil {
				out.Degraded[metrics.DegradedLabels{Namespace: item.Namespace, Reason: degraded.Reason}]++
			}
			diagnosed := diagnosis.Diagnose(item, related.lookupFor(ctx, item), now)
			if diagnosed.Undelivered != "" {
				key := metrics.UndeliveredLabels{
					Namespace: item.Namespace, Priority: string(item.Spec.Priority), Reason: string(diagnosed.Undelivered),
				}
				out.Items[key]++
			}
			for _, wait := range diagnosed.Waits {
				key := metrics.WaitingLabels{Namespace: item.Namespace, Provider: wait.Provider, Reason: string(wait.Obstacle)}
				out.Oldest[key] = max(out.Oldest[key], now.Sub(wait.Since))
			}
		}
		out.Unresolved = related.countUnresolved(ctx, items)
		if related.err != nil {
			return metrics.UndeliveredStats{} // Without the list, every provider would appear to be missing.
		}
		return out
	}}
}

// relatedObjects reads the outboxes and providers of all namespaces. The providers are listed on first use.
type relatedObjects struct {
	reader    client.Reader
	err       error
	providers map[types.NamespacedName]*v1alpha1.NotificationProvider
}

// lookupFor returns the lookup functions for an item. It relies on the item's status.missingProviders to determine
// whether a provider in another namespace is shared with the item's namespace.
func (s *relatedObjects) lookupFor(ctx context.Context, item *v1alpha1.WorkItem) diagnosis.Lookup {
	return diagnosis.Lookup{
		Outbox: func(name string) *v1alpha1.NotificationOutbox {
			ob := &v1alpha1.NotificationOutbox{}
			key := client.ObjectKey{Namespace: item.Namespace, Name: name}
			if err := s.reader.Get(ctx, key, ob, client.UnsafeDisableDeepCopy); err != nil {
				return nil // countUnresolved notices a cache that has not synced.
			}
			return ob
		},
		Provider: func(name string) *v1alpha1.NotificationProvider {
			s.loadProviders(ctx)
			provider := s.providers[apiutil.ProviderKey(item.Namespace, name)]
			if provider == nil || !apiutil.IsCrossNamespace(item.Namespace, name) {
				return provider
			}
			if provider.Spec.SharedWith == nil || lifecycle.FindMissingProvider(item, name) != nil {
				return nil
			}
			return provider
		},
	}
}

// countUnresolved counts the incidents whose resolve failed or is blocked.
func (s *relatedObjects) countUnresolved(ctx context.Context, items []*v1alpha1.WorkItem) map[metrics.WaitingLabels]int {
	outboxes, err := kube.ListOutboxes(ctx, s.reader)
	s.err = cmp.Or(s.err, err)
	hasItem := make(map[types.UID]bool, len(items))
	for i := range items {
		hasItem[items[i].UID] = true
	}
	counts := map[metrics.WaitingLabels]int{}
	for _, ob := range outboxes {
		if reason := diagnosis.DiagnoseResolve(ob, hasItem[ob.Spec.WorkItemRef.UID]); reason != "" {
			counts[metrics.WaitingLabels{Namespace: ob.Namespace, Provider: ob.Spec.ProviderName, Reason: reason}]++
		}
	}
	return counts
}

func (s *relatedObjects) loadProviders(ctx context.Context) {
	if s.providers != nil {
		return
	}
	s.providers = map[types.NamespacedName]*v1alpha1.NotificationProvider{}
	var providers v1alpha1.NotificationProviderList
	s.err = s.reader.List(ctx, &providers, client.UnsafeDisableDeepCopy)
	for i := range providers.Items {
		s.providers[client.ObjectKeyFromObject(&providers.Items[i])] = &providers.Items[i]
	}
}
