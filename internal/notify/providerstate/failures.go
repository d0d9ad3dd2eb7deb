// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerstate

import (
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// ExpressionFailure is an event for which the expression of a provider failed.
type ExpressionFailure struct {
	// Key is the event's idempotency key.
	Key string
	// Error is the cause of the failure.
	Error string
	// generation is the generation of the provider that had the expression.
	generation int64
}

// RecordExpressionFailure records that the provider's expression failed when an outbox was rendered. One example is enough for a
// user to fix the expression, so only the first failure of each generation is kept.
func (s *Store) RecordExpressionFailure(provider *v1alpha1.NotificationProvider, ob *v1alpha1.NotificationOutbox) {
	payload := &ob.Spec.Payload
	if payload.ExpressionError == "" || payload.ProviderGeneration < provider.Generation ||
		ob.CreationTimestamp.Before(&provider.CreationTimestamp) { // It belongs to an earlier provider with this name.
		return
	}
	if condition := meta.FindStatusCondition(provider.Status.Conditions, v1alpha1.ConditionExpressionFailed); condition != nil &&
		condition.ObservedGeneration == payload.ProviderGeneration {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if r := s.records[provider.UID]; r.failure == nil || r.failure.generation < payload.ProviderGeneration {
		r.failure = &ExpressionFailure{Key: ob.Spec.IdempotencyKey, Error: payload.ExpressionError, generation: payload.ProviderGeneration}
		s.records[provider.UID] = r
		s.Enqueue(provider)
	}
}

// ExpressionFailure returns an event for which the provider's current expression failed; nil if none is known.
func (s *Store) ExpressionFailure(provider *v1alpha1.NotificationProvider) *ExpressionFailure {
	s.mu.Lock()
	defer s.mu.Unlock()
	if failure := s.records[provider.UID].failure; failure != nil && failure.generation == provider.Generation {
		return failure
	}
	return nil
}
