// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// IsMisreportedAsInvalid reports whether an old version of the operator has wrongly marked a provider as SecretInvalid.
// That version supports only webhooks, and marks providers of every other type as SecretInvalid. During a rollout, an
// old replica keeps overwriting the correct status, so trusting the status would stall delivery.
//
// Remove this function when upgrades from version fcd4b56 and earlier are no longer supported.
func IsMisreportedAsInvalid(provider *v1alpha1.NotificationProvider) bool {
	if provider == nil || apiutil.TraitsOf(provider.Spec.Type).IsGeneric {
		return false // The only generic type is Webhook, which the old version reports correctly.
	}
	if provider.Status.Correction != nil {
		return false // The old version drops this field, so a newer one wrote the status.
	}
	ready := meta.FindStatusCondition(provider.Status.Conditions, v1alpha1.ConditionReady)
	return ready != nil && ready.Reason == v1alpha1.ReasonSecretInvalid
}
