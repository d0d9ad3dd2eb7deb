// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// missingFor is how long a provider may be missing before the operator complains. An item and
// its provider are often applied together, in either order.
const missingFor = 5 * time.Second

// absences remembers since when the providers that an item names are missing. Its zero value is
// ready to use.
type absences struct {
	mu    sync.Mutex
	since map[types.NamespacedName]map[string]time.Time
}

// look notes which providers of an item are missing. It returns those that have been missing
// for missingFor, sorted, and the time at which the next one will have been; zero if there is
// none. known tells that the item's status is already about this version of the spec. Then a
// provider that this process looks for the first time counts as missing at once.
func (a *absences) look(item types.NamespacedName, missing []string, known bool, now time.Time) (lacking []string, next time.Time) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if len(missing) == 0 {
		delete(a.since, item)
		return nil, time.Time{}
	}
	since := map[string]time.Time{}
	for _, name := range missing {
		at, noted := a.since[item][name]
		if !noted {
			at = now
			if known {
				at = now.Add(-missingFor)
			}
		}
		since[name] = at
		if over := at.Add(missingFor); !now.Before(over) {
			lacking = append(lacking, name)
		} else if next.IsZero() || over.Before(next) {
			next = over
		}
	}
	if a.since == nil {
		a.since = map[types.NamespacedName]map[string]time.Time{}
	}
	a.since[item] = since
	slices.Sort(lacking)
	return lacking, next
}

func (a *absences) forget(item types.NamespacedName) { a.look(item, nil, false, time.Time{}) }

// complain decides which of the missing providers the status mentions.
func (p *pass) complain() {
	var missing []string
	for name := range p.facts.MissingProviders {
		missing = append(missing, name)
	}
	c := meta.FindStatusCondition(p.item.Status.Conditions, v1alpha1.ConditionProviderMissing)
	known := c != nil && c.ObservedGeneration == p.item.Generation
	var next time.Time
	p.facts.ReportedMissing, next = p.absences.look(client.ObjectKeyFromObject(p.item), missing, known, p.now)
	p.sooner(next)
}
