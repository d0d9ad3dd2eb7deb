// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// WasRerouted reports whether a notification was sent to the default recipient because the assignee's did not accept it.
func WasRerouted(ob *v1alpha1.NotificationOutbox) bool {
	return ob.Status.Phase == v1alpha1.OutboxSent && DeliveredTo(ob) == "" && providerhealth.HadRecipientRejected(ob)
}
