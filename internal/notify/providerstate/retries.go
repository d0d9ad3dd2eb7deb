// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerstate

import (
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// SetRetrying records the provider at which an outbox waits for its next attempt, or nil if it does not wait. While any
// does, the provider controller polls the provider's Secrets, because a fixed Secret ends the wait.
func (s *Store) SetRetrying(outbox types.NamespacedName, provider *v1alpha1.NotificationProvider) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if provider == nil {
		delete(s.retries, outbox)
		return
	}
	if s.retries[outbox] != provider.UID && !s.hasRetriesLocked(provider.UID) {
		s.Enqueue(provider)
	}
	s.retries[outbox] = provider.UID
}

// HasRetries reports whether an outbox waits for its next attempt at a provider.
func (s *Store) HasRetries(provider types.UID) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.hasRetriesLocked(provider)
}

func (s *Store) hasRetriesLocked(provider types.UID) bool {
	for _, uid := range s.retries {
		if uid == provider {
			return true
		}
	}
	return false
}
