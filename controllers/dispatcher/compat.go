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
	if !mayBeWrittenByOlderReplica(f) {
		return 0
	}
	known := r.tracker.get(f.Outbox)
	if known.lastWaitCause == outbox.CauseProviderNotFound && f.Provider != nil {
		return 0 // This process found the provider missing too, and it has been restored since.
	}
	return versionSkewBackoff - f.Now.Sub(known.lastWaitWrite)
}

// mayBeWrittenByOlderReplica reports whether an outbox is blocked for a reason that an older version records by mistake.
func mayBeWrittenByOlderReplica(f outbox.Facts) bool {
	switch apiutil.DeliveredCondition(&f.Outbox.Status).Reason {
	case v1alpha1.ReasonNotRequested:
		// fcd4b56 knows only the transitions Overdue and Escalated, and 0e26efe does not know deletion resolves.
		return true
	case v1alpha1.ReasonSecretInvalid:
		// fcd4b56 knows only webhook providers.
		return providerhealth.IsMisreportedAsInvalid(f.Provider)
	case v1alpha1.ReasonProviderNotFound:
		// fcd4b56 does not find providers that another namespace shares.
		return f.Provider != nil && apiutil.IsCrossNamespace(f.Outbox.Namespace, f.Outbox.Spec.ProviderName)
	}
	return false
}
