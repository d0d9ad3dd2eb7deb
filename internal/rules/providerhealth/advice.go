// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// pauseMessage returns the cause of a pause and the remedy. A pause for Retry-After needs no remedy, so it has only the cause.
func pauseMessage(class failureClass, res outcome.Result, provider *v1alpha1.NotificationProvider) string {
	switch class {
	case classMisconfigured, classNotFound, classGone:
		cause := res.Message
		if scopeOf(res, provider) == v1alpha1.PauseScopeDefaultRecipient {
			cause = "only notifications for the default recipient are paused: " + cause
		}
		return appendAdvice(cause, adviceFor(res), provider)
	case classQuota:
		return appendAdvice(DescribeQuota(res), "", provider) // The description includes the remedy.
	case classRejected:
		cause := "the receiver rejected several different notifications with the same error; last response: " + res.Message
		return appendAdvice(cause, faultAdvice(v1alpha1.ReasonRefusesAll, provider), provider)
	case classTimeout:
		field, limit := provider.Spec.AnswerTimeout()
		cause := "the receiver did not respond within " + field + " (" + limit.String() + ")"
		return appendAdvice(cause, faultAdvice(v1alpha1.ReasonTimesOut, provider), provider)
	case classNone, classRateLimited, classRetryAfter, classUnreachable:
	}
	return res.Message
}

// maxQuotaResponseBytes limits the response in DescribeQuota, so that the remedy also fits into an Event.
const maxQuotaResponseBytes = 600

// DescribeQuota returns the cause and the remedy for a result with the reason QuotaExceeded.
func DescribeQuota(res outcome.Result) string {
	return "the sender's quota is used up (" + apiutil.Truncate(res.Message, maxQuotaResponseBytes) +
		"); delivery resumes automatically when the server accepts messages again. To avoid the delay, raise the quota, " +
		"free up space if the sender's mailbox is full, or set spec.grouping to send fewer messages"
}

// adviceByReason has the remedy for each response that pauses a provider.
var adviceByReason = map[string]string{
	outcome.ReasonRedirected:       "update the provider with the new URL",
	outcome.ReasonUnauthorized:     "fix the provider's credentials",
	outcome.ReasonForbidden:        "fix the provider's credentials, or grant them access at the receiver",
	outcome.ReasonEndpointNotFound: "fix the provider's address",
	outcome.ReasonEndpointGone:     "the endpoint was removed permanently, so update the provider with a new address",
}

// adviceFor returns the remedy for a response that pauses a provider, or "" if res.Message already includes a remedy.
func adviceFor(res outcome.Result) string {
	if res.HasAdvice {
		return ""
	}
	return cmp.Or(adviceByReason[res.Reason], "fix the provider or its receiver")
}

// maxCauseBytes limits the cause, so that the advice also fits into the message of a pause.
const maxCauseBytes = 1024

// appendAdvice returns the message of a pause: the cause, the advice if there is any, and how delivery resumes after the fix.
func appendAdvice(cause, advice string, provider *v1alpha1.NotificationProvider) string {
	if advice != "" {
		advice = "; " + advice
	}
	// PauseNextSteps is the first half of a sentence: ". Pending notifications are sent when ".
	message := apiutil.Truncate(cause, maxCauseBytes) + advice + conditions.PauseNextSteps +
		"the provider or one of its Secrets changes. If you fixed only the receiver, run: " + retryNowCommand(provider)
	return apiutil.Truncate(message, 2048) // The API server's limit for status.pause.message.
}

// retryNowCommand returns the command that makes the operator send all notifications that wait for a provider.
func retryNowCommand(provider *v1alpha1.NotificationProvider) string {
	return "kubectl -n " + provider.Namespace + " annotate notificationproviders.workitem.dev " + provider.Name +
		" --overwrite " + v1alpha1.AnnotationRetryNow + `="$(date)"`
}

// faultAdvice returns the remedy for a provider that fails different notifications in the same way. reason is the
// reason of its pause: TimesOut or RefusesAll.
func faultAdvice(reason string, provider *v1alpha1.NotificationProvider) string {
	if reason == v1alpha1.ReasonTimesOut {
		field, _ := provider.Spec.AnswerTimeout()
		return "increase " + field + ", or make the receiver respond before it processes the request"
	}
	sharedHint := ""
	if provider.Spec.SharedWith != nil {
		sharedHint = "; in other namespaces, use --provider " + provider.Namespace + "/" + provider.Name
	}
	test := apiutil.PluginCommand(provider.Namespace, "provider test "+provider.Name)
	replay := apiutil.PluginCommand(provider.Namespace, "outbox replay --provider "+provider.Name+" --phase DeadLettered --reason fixed")
	return "fix the provider or its receiver, and verify the fix with: " + test +
		". Then replay the dead-lettered notifications: " + replay + sharedHint
}
