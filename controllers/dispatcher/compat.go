// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// versionSkewBackoff is the minimum time between two status writes that correct a replica of an older version.
// Each write makes the other replica reconcile and write again.
const versionSkewBackoff = 30 * time.Second

// versionSkewDelay returns how long to leave the status of an outbox alone because an older replica keeps
// overwriting it during a rolling upgrade.
//
// The newest version that needs it is 0e26efe. Remove it when upgrades from that version are no longer supported.
func (r *Reconciler) versionSkewDelay(f outbox.Facts) time.Duration {
	switch reason := apiutil.DeliveredCondition(&f.Outbox.Status).Reason; {
	// fcd4b56 knows only the transitions Overdue and Escalated, and 0e26efe does not know deletion resolves.
	case reason == v1alpha1.ReasonNotRequested:
	// fcd4b56 knows only webhook providers.
	case reason == v1alpha1.ReasonSecretInvalid && providerhealth.IsMisreportedAsInvalid(f.Provider):
	// fcd4b56 does not find providers that another namespace shares.
	case reason == v1alpha1.ReasonProviderNotFound && f.Provider != nil && apiutil.IsCrossNamespace(f.Outbox.Namespace, f.Outbox.Spec.ProviderName):
	default:
		return 0
	}
	return versionSkewBackoff - f.Now.Sub(r.tracker.get(f.Outbox).lastWaitWrite)
}
