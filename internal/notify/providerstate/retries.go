// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerstate

import (
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// AddRetry notes that one more notification waits for its next attempt at a provider.
// While any does, the provider reconciler keeps looking at the provider's Secrets: a
// Secret that is corrected ends the wait.
func (p *Store) AddRetry(provider *v1alpha1.NotificationProvider) {
	p.mu.Lock()
	p.retries[provider.UID]++
	first := p.retries[provider.UID] == 1
	p.mu.Unlock()
	if first {
		p.Check(provider)
	}
}

// EndRetry notes that one notification fewer waits for its next attempt at a provider.
func (p *Store) EndRetry(provider types.UID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.retries[provider]--; p.retries[provider] <= 0 {
		delete(p.retries, provider)
	}
}

// Retrying tells whether a notification waits for its next attempt at a provider.
func (p *Store) Retrying(provider types.UID) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.retries[provider] > 0
}
