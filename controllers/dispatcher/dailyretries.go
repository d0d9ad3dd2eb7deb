// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
)

// dailyRetries has the outboxes whose daily retry an accepted request of their provider brings forward. The zero value is ready to use.
// An outbox that has ended meanwhile only gets a needless reconcile.
type dailyRetries struct {
	mu         sync.Mutex
	byProvider map[types.UID]sets.Set[types.NamespacedName]
}

func (d *dailyRetries) add(provider types.UID, outbox types.NamespacedName) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.byProvider == nil {
		d.byProvider = map[types.UID]sets.Set[types.NamespacedName]{}
	}
	if d.byProvider[provider] == nil {
		d.byProvider[provider] = sets.New[types.NamespacedName]()
	}
	d.byProvider[provider].Insert(outbox)
}

// take removes and returns the outboxes of a provider.
func (d *dailyRetries) take(provider types.UID) sets.Set[types.NamespacedName] {
	d.mu.Lock()
	defer d.mu.Unlock()
	outboxes := d.byProvider[provider]
	delete(d.byProvider, provider)
	return outboxes
}
