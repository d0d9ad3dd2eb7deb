// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// IsMisreportedAsInvalid reports whether an old version of the operator has wrongly marked a provider as SecretInvalid.
// That version supports only webhooks, and marks every other type in this way. During a rollout it overwrites the
// correct status at once, so trusting the status would stall the provider.
//
// The newest version that needs it is fcd4b56. Remove it when upgrades from that version are no longer supported.
func IsMisreportedAsInvalid(provider *v1alpha1.NotificationProvider) bool {
	if provider == nil || apiutil.TraitsOf(provider.Spec.Type).IsGeneric {
		return false
	}
	if provider.Status.Correction != nil {
		return false // The old version drops this field, so a newer one wrote the status.
	}
	ready := meta.FindStatusCondition(provider.Status.Conditions, v1alpha1.ConditionReady)
	return ready != nil && ready.Reason == v1alpha1.ReasonSecretInvalid
}
