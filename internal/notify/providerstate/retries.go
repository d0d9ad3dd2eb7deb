// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerstate

import (
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// AddRetry records that one more notification waits for its next attempt. While any does, the provider controller
// polls the provider's Secrets, because a fixed Secret ends the wait.
func (s *Store) AddRetry(provider *v1alpha1.NotificationProvider) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.records[provider.UID]
	r.retries++
	s.records[provider.UID] = r
	if r.retries == 1 {
		s.Enqueue(provider)
	}
}

// EndRetry records that one notification fewer waits for its next attempt.
func (s *Store) EndRetry(provider types.UID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r := s.records[provider]; r.retries > 0 {
		r.retries--
		s.records[provider] = r
	}
}

// HasRetries reports whether a notification waits for its next attempt.
func (s *Store) HasRetries(provider types.UID) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.records[provider].retries > 0
}
