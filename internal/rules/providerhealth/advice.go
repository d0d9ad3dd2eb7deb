// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"cmp"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// pauseMessage returns the cause of a pause and, unless the provider asked for the pause, the remedy.
func pauseMessage(class failureClass, res outcome.Result, provider *v1alpha1.NotificationProvider) string {
	switch class {
	case classMisconfigured, classGone:
		return appendAdvice(res.Message, adviceFor(res), provider)
	case classRejected:
		cause := "it refused several different notifications in the same way; the last answer: " + res.Message
		return appendAdvice(cause, faultAdvice(v1alpha1.ReasonRefusesAll, provider), provider)
	case classTimeout:
		field, limit := provider.Spec.AnswerTimeout()
		return appendAdvice("it did not answer within "+field+" ("+limit.String()+")", faultAdvice(v1alpha1.ReasonTimesOut, provider), provider)
	case classNone, classRateLimited, classRetryAfter, classUnreachable:
	}
	return res.Message
}

// adviceByReason has the remedy for each response that pauses a provider.
var adviceByReason = map[string]string{
	outcome.ReasonRedirected:       "give the provider the new address",
	outcome.ReasonUnauthorized:     "correct the credentials of the provider",
	outcome.ReasonForbidden:        "correct the credentials of the provider, or allow them at the receiver",
	outcome.ReasonEndpointNotFound: "correct the address of the provider",
	outcome.ReasonEndpointGone:     "the receiver takes no more calls: give the provider another address",
}

// adviceFor returns the remedy for a response that pauses a provider; empty if its message already has one.
func adviceFor(res outcome.Result) string {
	if res.HasAdvice {
		return ""
	}
	return cmp.Or(adviceByReason[res.Reason], "correct the provider or its receiver")
}

// maxCauseBytes limits the cause, so that the advice also fits into the message of a pause.
const maxCauseBytes = 1024

// nextSteps begins the general advice at the end of a pause's message. MessageWithoutAdvice cuts stored messages at
// this text, so after a rewording it must still recognize the old text.
const nextSteps = ". Waiting notifications are sent when "

// appendAdvice joins the cause, the remedy, and what to do after the fix.
func appendAdvice(cause, advice string, provider *v1alpha1.NotificationProvider) string {
	if advice != "" {
		advice = "; " + advice
	}
	return apiutil.Truncate(apiutil.Truncate(cause, maxCauseBytes)+advice+nextSteps+"the provider or one of its Secrets changes. "+
		"If you corrected only the receiver, run: "+retryNowCommand(provider), 2048)
}

// MessageWithoutAdvice returns the message of a pause without the general advice at its end.
func MessageWithoutAdvice(pause *v1alpha1.ProviderPause) string {
	cause, _, _ := strings.Cut(pause.Message, nextSteps)
	return cause
}

// retryNowCommand returns the command that makes the operator send all notifications that wait for a provider.
func retryNowCommand(provider *v1alpha1.NotificationProvider) string {
	return "kubectl -n " + provider.Namespace + " annotate notificationproviders.workitem.dev " + provider.Name + " --overwrite " + v1alpha1.AnnotationRetryNow + `="$(date)"`
}

// faultAdvice returns the remedy for a provider that fails different notifications in the same way.
func faultAdvice(reason string, provider *v1alpha1.NotificationProvider) string {
	if reason == v1alpha1.ReasonTimesOut {
		field, _ := provider.Spec.AnswerTimeout()
		return "set a longer " + field + ", or have the receiver answer before it does its work"
	}
	others := ""
	if provider.Spec.SharedWith != nil {
		others = ", and in other namespaces with --provider " + provider.Namespace + "/" + provider.Name
	}
	return "correct it until this succeeds: " + apiutil.PluginCommand(provider.Namespace, "provider test "+provider.Name) +
		". Then send the notifications again that the operator has given up: " +
		apiutil.PluginCommand(provider.Namespace, "outbox replay --provider "+provider.Name+" --phase DeadLettered --reason corrected") + others
}
