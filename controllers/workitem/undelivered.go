// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// Untold returns the collector for the metrics on undelivered notifications and on how long notifications have been
// waiting. It reads from the cache on every replica, so the metrics are available even when there is no leader.
func Untold(reader client.Reader, clk clock.PassiveClock) metrics.UndeliveredCollector {
	return metrics.UndeliveredCollector{Look: func() metrics.UndeliveredStats {
		ctx, cancel := context.WithTimeout(context.Background(), metrics.ScrapeTimeout)
		defer cancel()
		items, err := kube.ListItems(ctx, reader)
		if err != nil {
			return metrics.UndeliveredStats{}
		}
		out := metrics.UndeliveredStats{MissingProvider: map[string]int{}, Items: map[metrics.UndeliveredLabels]int{}, Oldest: map[metrics.WaitingLabels]time.Duration{}}
		related := relatedObjects{reader: reader}
		now := clk.Now()
		for _, item := range items {
			c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionProviderMissing)
			if c != nil && c.Reason == v1alpha1.ReasonNotTold {
				out.MissingProvider[item.Namespace]++
			}
			diagnosed := diagnosis.Diagnose(item, related.lookupFor(ctx, item), now)
			if diagnosed.Undelivered != "" {
				out.Items[metrics.UndeliveredLabels{Namespace: item.Namespace, Priority: string(item.Spec.Priority), Reason: string(diagnosed.Undelivered)}]++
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

// relatedObjects holds the outboxes and providers of all namespaces. They are listed on first use.
type relatedObjects struct {
	reader    client.Reader
	err       error
	outboxes  map[types.NamespacedName]*v1alpha1.NotificationOutbox
	providers map[types.NamespacedName]*v1alpha1.NotificationProvider
}

// lookupFor returns the lookup functions for an item. It relies on the item's ProviderMissing condition to determine
// whether a provider in another namespace is shared with the item's namespace.
func (s *relatedObjects) lookupFor(ctx context.Context, item *v1alpha1.WorkItem) diagnosis.Lookup {
	return diagnosis.Lookup{
		Outbox: func(name string) *v1alpha1.NotificationOutbox {
			s.load(ctx)
			return s.outboxes[types.NamespacedName{Namespace: item.Namespace, Name: name}]
		},
		Provider: func(name string) *v1alpha1.NotificationProvider {
			s.load(ctx)
			provider := s.providers[apiutil.ProviderKey(item.Namespace, name)]
			if provider == nil || !apiutil.IsCrossNamespace(item.Namespace, name) {
				return provider
			}
			if provider.Spec.SharedWith == nil || conditions.NamesMissingProvider(item, name) {
				return nil
			}
			return provider
		},
	}
}

// countUnresolved counts the incidents whose resolve failed or is blocked.
func (s *relatedObjects) countUnresolved(ctx context.Context, items []*v1alpha1.WorkItem) map[metrics.WaitingLabels]int {
	s.load(ctx)
	hasItem := make(map[types.UID]bool, len(items))
	for i := range items {
		hasItem[items[i].UID] = true
	}
	counts := map[metrics.WaitingLabels]int{}
	for _, ob := range s.outboxes {
		if reason := diagnosis.DiagnoseResolve(ob, hasItem[ob.Spec.WorkItemRef.UID]); reason != "" {
			counts[metrics.WaitingLabels{Namespace: ob.Namespace, Provider: ob.Spec.ProviderName, Reason: reason}]++
		}
	}
	return counts
}

func (s *relatedObjects) load(ctx context.Context) {
	if s.outboxes != nil {
		return
	}
	s.outboxes, s.providers = map[types.NamespacedName]*v1alpha1.NotificationOutbox{}, map[types.NamespacedName]*v1alpha1.NotificationProvider{}
	var (
		outboxes  v1alpha1.NotificationOutboxList
		providers v1alpha1.NotificationProviderList
	)
	if s.err = s.reader.List(ctx, &outboxes, client.UnsafeDisableDeepCopy); s.err != nil {
		return
	}
	if s.err = s.reader.List(ctx, &providers, client.UnsafeDisableDeepCopy); s.err != nil {
		return
	}
	for i := range outboxes.Items {
		s.outboxes[client.ObjectKeyFromObject(&outboxes.Items[i])] = &outboxes.Items[i]
	}
	for i := range providers.Items {
		s.providers[client.ObjectKeyFromObject(&providers.Items[i])] = &providers.Items[i]
	}
}
