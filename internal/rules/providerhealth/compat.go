// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// IsMisreportedAsInvalid reports whether a provider's status is from a version that supports only webhooks
// and reports every other type as SecretInvalid. That version also drops status.correction. During a rollout
// it overwrites the correct status at once, so trusting it would stall the provider.
//
// The newest version that needs it is fcd4b56. Remove it when upgrades from that version are no longer supported.
func IsMisreportedAsInvalid(p *v1alpha1.NotificationProvider) bool {
	if p == nil || apiutil.TraitsOf(p.Spec.Type).IsGeneric || p.Status.Correction != nil {
		return false
	}
	c := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionReady)
	return c != nil && c.Reason == v1alpha1.ReasonSecretInvalid
}
