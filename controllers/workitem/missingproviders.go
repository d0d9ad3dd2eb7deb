// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// missingGracePeriod is how long a provider may be missing before the status reports it. An item and its provider are
// often applied together, in either order.
const missingGracePeriod = 5 * time.Second

// missingProviders tracks, for each item, since when its providers have been missing. The zero value is ready to use.
type missingProviders struct{ startTimes }

// update records which of an item's providers are missing. It returns the sorted names of those whose grace period has
// expired, and the time of the next expiry, or zero if there is none. If isReported is true, the status already reports
// missing providers for this generation, which ends the grace period: replicas would otherwise overwrite each other.
func (a *missingProviders) update(
	item types.NamespacedName, missing []string, isReported bool, now time.Time,
) (expired []string, next time.Time) {
	known := a.get(item)
	since := map[string]time.Time{}
	for _, name := range missing {
		at, isTracked := known[name]
		if isReported {
			at = now.Add(-missingGracePeriod)
		} else if !isTracked {
			at = now
		}
		since[name] = at
		if deadline := at.Add(missingGracePeriod); !now.Before(deadline) {
			expired = append(expired, name)
		} else {
			next = apiutil.Earlier(next, deadline)
		}
	}
	a.set(item, since)
	slices.Sort(expired)
	return expired, next
}

// reportMissingProviders selects the missing providers to report in the status, and requeues the item for the others.
func (p *reconciliation) reportMissingProviders() {
	missing := slices.Collect(maps.Keys(p.facts.MissingProviders))
	c := meta.FindStatusCondition(p.item.Status.Conditions, v1alpha1.ConditionProviderMissing)
	isReported := c != nil && c.ObservedGeneration == p.item.Generation
	expired, next := p.missing.update(client.ObjectKeyFromObject(p.item), missing, isReported, p.now)
	p.facts.ReportedMissing = expired
	p.requeueBy(next)
}
