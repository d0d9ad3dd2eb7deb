// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package diagnosis

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// DiagnoseResolve returns why an outbox leaves an incident open, or "" if it does not. It needs no intent, so it also
// covers deleted items. The other outboxes of a deleted item are never sent, and do not count.
func DiagnoseResolve(ob *v1alpha1.NotificationOutbox, hasItem bool) string {
	if outbox.IsDormant(ob) || (!hasItem && !outbox.IsDeletionResolve(ob)) {
		return ""
	}
	return lifecycle.UnresolvedReason(ob)
}
