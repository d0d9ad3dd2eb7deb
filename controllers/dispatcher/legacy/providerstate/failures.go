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
	// Error says why it failed.
	Error string
	// generation is the provider's metadata.generation that had the expression.
	generation int64
}

// NoteFailure takes in that an outbox was rendered although the provider's expression had failed.
// One event is enough for people to correct the expression, so only the first after a change of
// the spec leads to anything.
func (p *Store) NoteFailure(provider *v1alpha1.NotificationProvider, ob *v1alpha1.NotificationOutbox) {
	payload := &ob.Spec.Payload
	if payload.ExpressionError == "" || payload.ProviderGeneration < provider.Generation ||
		ob.CreationTimestamp.Before(&provider.CreationTimestamp) { // Of an earlier provider of this name.
		return
	}
	if said := meta.FindStatusCondition(provider.Status.Conditions, v1alpha1.ConditionExpressionFailed); said != nil &&
		said.ObservedGeneration == payload.ProviderGeneration {
		return
	}
	p.mu.Lock()
	last, known := p.failures[provider.UID]
	known = known && last.generation >= payload.ProviderGeneration
	if !known {
		p.failures[provider.UID] = ExpressionFailure{
			Key: ob.Spec.IdempotencyKey, Error: payload.ExpressionError, generation: payload.ProviderGeneration,
		}
	}
	p.mu.Unlock()
	if !known {
		p.Check(provider)
	}
}

// Failure is an event for which the present expression of a provider failed; nil if none is known.
func (p *Store) Failure(provider *v1alpha1.NotificationProvider) *ExpressionFailure {
	p.mu.Lock()
	defer p.mu.Unlock()
	if failure, ok := p.failures[provider.UID]; ok && failure.generation == provider.Generation {
		return &failure
	}
	return nil
}
