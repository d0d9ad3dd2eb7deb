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
	if payload.ExpressionError == "" {
		return
	}
	if payload.ProviderGeneration < provider.Generation {
		return // The spec has changed since, which may have fixed the expression.
	}
	if ob.CreationTimestamp.Before(&provider.CreationTimestamp) {
		return // The outbox belongs to an earlier provider with this name.
	}
	condition := meta.FindStatusCondition(provider.Status.Conditions, v1alpha1.ConditionExpressionFailed)
	if condition != nil && condition.ObservedGeneration == payload.ProviderGeneration {
		return // The status already reports a failure of this generation.
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.records[provider.UID]
	if r.failure != nil && r.failure.generation >= payload.ProviderGeneration {
		return
	}
	r.failure = &ExpressionFailure{
		Key:        ob.Spec.IdempotencyKey,
		Error:      payload.ExpressionError,
		generation: payload.ProviderGeneration,
	}
	s.records[provider.UID] = r
	s.Enqueue(provider)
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
