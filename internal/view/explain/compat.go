// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// normalizeLegacyReason treats a key conflict as a plain rejection if the provider does not use idempotency keys.
// Releases up to 2 recorded every 422 as a key conflict. Remove it when objects stored by release 2 are no longer
// supported.
func normalizeLegacyReason(reason string, p *v1alpha1.NotificationProvider) string {
	if reason == outcome.ReasonIdempotencyKeyConflict && p != nil && p.Spec.Idempotency.Mode != v1alpha1.IdempotencyKeyed {
		return outcome.ReasonRefused
	}
	return reason
}
