// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"strconv"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// rejectionAdvice returns the remedy to append to the message of a permanent rejection, or "" if the response is clear
// enough.
func rejectionAdvice(ob *v1alpha1.NotificationOutbox, res outcome.Result) string {
	if res.Reason != outcome.ReasonRefused {
		return ""
	}
	advice := "; a replay sends the same " + strconv.Itoa(len(ob.Spec.Payload.Body)) + " bytes, so fix the receiver first"
	if intent.IsFollowUp(ob.Spec.Transition) {
		return advice // A snooze would not replace it.
	}
	shorter := ""
	if res.HTTPStatus == outcome.StatusTooLarge {
		shorter = "shorten the item's description and "
	}
	return advice + ". To send a new message instead, " + shorter + `run "` +
		apiutil.PluginCommand(ob.Namespace, "snooze "+ob.Spec.WorkItemRef.Name+" --for 1m") + `": the item becomes overdue again and all its providers are notified again`
}

// timeoutAdvice returns the remedy to append to the message of a timeout.
func timeoutAdvice(provider *v1alpha1.NotificationProvider) string {
	field, _ := provider.Spec.AnswerTimeout()
	return "; if the receiver needs more time, increase " + field + ", or make the receiver respond before it processes the request"
}
