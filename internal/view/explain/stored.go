// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// normalizeStoredReason treats a key conflict as a plain rejection unless the provider has keys in the IETF dialect.
// The formats up to 0e26efe have every 422 as a key conflict, and those up to f88c4f5c can have it so for every dialect.
func normalizeStoredReason(reason string, p *v1alpha1.NotificationProvider) string {
	if reason != outcome.ReasonIdempotencyKeyConflict || p == nil {
		return reason
	}
	idempotency := p.Spec.Idempotency
	isIETF := cmp.Or(idempotency.Dialect, v1alpha1.DialectIETF) == v1alpha1.DialectIETF
	if idempotency.Mode != v1alpha1.IdempotencyKeyed || !isIETF {
		return outcome.ReasonRefused
	}
	return reason
}
