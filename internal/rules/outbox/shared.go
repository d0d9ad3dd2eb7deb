// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// redactForOtherNamespace replaces the message of a result for an outbox in another namespace than its provider. The
// receiver's text may contain its address or a recipient, so it appears only in an Event on the provider.
func redactForOtherNamespace(res outcome.Result) outcome.Result {
	switch {
	case res.IsComplete():
		res.Message = "the receiver accepted the notification"
	case res.HTTPStatus != 0:
		res.Message = outcome.StatusMessage(res.HTTPStatus) + seeEvents
	default:
		res.Message = "the delivery attempt failed with reason " + res.Reason + seeEvents
	}
	return res
}

const seeEvents = "; for details, see the Events in the provider's namespace"

// NotReadyMessage returns the message for an outbox whose provider is not Ready. Across namespaces it omits the
// provider's own message, which can name a Secret.
func NotReadyMessage(ob *v1alpha1.NotificationOutbox, reason, message string) conditions.Message {
	if !apiutil.IsCrossNamespace(ob.Namespace, ob.Spec.ProviderName) {
		return conditions.Message{message}
	}
	return conditions.ProviderNotReady.With(ob.Spec.ProviderName, reason)
}
