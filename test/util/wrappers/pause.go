// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package wrappers

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// PauseAfter returns the pause that a single result causes at a healthy provider that is not shared, or nil.
func PauseAfter(res outcome.Result, provider *v1alpha1.NotificationProvider, secrets string, now time.Time) *v1alpha1.ProviderPause {
	provider = provider.DeepCopy()
	provider.Spec.SharedWith = nil
	health, _ := providerhealth.Observe(providerhealth.State{}, providerhealth.Observation{
		Provider: provider, Secrets: secrets, Outbox: &v1alpha1.NotificationOutbox{}, Attempt: 1, Result: res, Admitted: now, Started: now, Now: now,
	})
	return health.Pause
}
