// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// IsDeletionResolve reports whether an outbox resolves an incident after its WorkItem is deleted. Such an outbox has no
// owner and no intent. It is recognized by its immutable key, because users can change labels.
func IsDeletionResolve(ob *v1alpha1.NotificationOutbox) bool {
	return intent.IsDeletionKey(ob.Spec.IdempotencyKey)
}

// IsDormant reports whether a deletion resolve still waits for the deletion of its WorkItem. It is not backlog until
// then. Activation sets nextAttemptTime, which older versions preserve, unlike the reason.
func IsDormant(ob *v1alpha1.NotificationOutbox) bool {
	st := &ob.Status
	return IsDeletionResolve(ob) && !apiutil.IsFinished(st) && st.Attempts == 0 && st.NextAttemptTime == nil
}
