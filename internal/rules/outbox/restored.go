// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
)

// HasChangedKey reports whether a restore changed the key by which the receiver deduplicates a notification. A restore
// preserves incident keys.
func HasChangedKey(spec *v1alpha1.NotificationOutboxSpec) bool {
	return spec.PreviousKey != "" && !apiutil.TraitsOf(spec.Payload.Format).OpensIncidents
}

// checkRestored applies onAmbiguous: Hold to a notification that was unfinished in a backup. It may have been delivered
// after the backup was taken, which is an ambiguous outcome (I12).
func checkRestored(f Facts) (Decision, bool) {
	key := f.Outbox.Spec.PreviousKey
	if key == "" || f.Provider.Spec.OnAmbiguous != v1alpha1.AmbiguousHold || f.Outbox.Status.Decision != nil {
		return Decision{}, false
	}
	return finishAs(v1alpha1.OutboxHeld, v1alpha1.ReasonAmbiguousOutcome).WithMessage(conditions.Message{
		"the WorkItem was restored from a backup, and the provider may already have accepted this notification with the key " + key,
	}), true
}
