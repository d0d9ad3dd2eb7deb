// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// statusInternalServerError is the HTTP status that a receiver may cache for an idempotency key.
const statusInternalServerError = 500

// adviseProviderFix returns advice on which field or Secret to fix when a provider is paused.
func adviseProviderFix(p *v1alpha1.NotificationProvider, pause *v1alpha1.ProviderPause) string {
	if advice := adviseOnPausedTracker(p, pause); advice != "" {
		return advice
	}
	switch reason := pause.Reason; reason {
	case outcome.ReasonUnauthorized, outcome.ReasonForbidden:
		if reason == outcome.ReasonUnauthorized && p.Spec.Email != nil && apiutil.IsGmail(p.Spec.Email.Host) {
			return "Gmail requires an app password in spec.email.auth.passwordFrom, or its SMTP relay service."
		}
		if reason == outcome.ReasonUnauthorized && hasSMTPPassword(p) {
			return "Check " + locateCredentials(p) +
				". The server may require an app password or, like Exchange Online, spec.email.auth.oauth2."
		}
		return "Fix the credential: " + locateCredentials(p) + "."
	case outcome.ReasonEndpointNotFound, outcome.ReasonEndpointGone, outcome.ReasonRedirected:
		return "Fix the address: " + locateAddress(p) + "."
	case v1alpha1.ReasonTimesOut, outcome.ReasonTimeout:
		return adviseLongerTimeout(p)
	}
	return "Check the receiver's response and fix the provider's spec."
}

func hasSMTPPassword(p *v1alpha1.NotificationProvider) bool {
	settings := p.Spec.Email
	if !apiutil.TraitsOf(p.Spec.Type).UsesSMTP || settings == nil {
		return false
	}
	return settings.Auth != nil && settings.Auth.OAuth2 == nil
}

// adviseWhereToLook returns advice on how to check whether a notification arrived. Before a restore, it had another key.
func adviseWhereToLook(ob *v1alpha1.NotificationOutbox) string {
	keys := cmp.Or(ob.Spec.PreviousKey, ob.Spec.IdempotencyKey)
	if ob.Spec.PreviousKey != "" && ob.Status.Attempts > 0 {
		keys += " or " + ob.Spec.IdempotencyKey
	}
	return cmp.Or(apiutil.TraitsOf(ob.Spec.Payload.Format).WhereToLook, "search the receiver for the idempotency key "+keys)
}

// locateServiceCredential describes where the credential of a non-webhook provider is configured. That is also its
// address, or part of it. It returns "" for a webhook.
func locateServiceCredential(p *v1alpha1.NotificationProvider) string {
	switch account := apiutil.AccountOf(p); {
	case account.Credential != nil && account.Field != "":
		return describeSecretKey(account.Credential.SecretKeyRef) + ", or " + account.Field
	case account.Credential != nil:
		return describeSecretKey(account.Credential.SecretKeyRef)
	case !apiutil.TraitsOf(p.Spec.Type).IsGeneric || p.Spec.Webhook == nil:
		return "see the provider's spec"
	}
	return ""
}

// locateCredentials describes where a provider's credentials are configured.
func locateCredentials(p *v1alpha1.NotificationProvider) string {
	if place := locateServiceCredential(p); place != "" {
		return place
	}
	hook := p.Spec.Webhook
	var places []string
	for _, h := range hook.Headers {
		if h.ValueFrom != nil {
			places = append(places, describeSecretKey(h.ValueFrom.SecretKeyRef)+" (header "+h.Name+")")
		}
	}
	if hook.OAuth2 != nil {
		places = append(places, describeSecretKey(hook.OAuth2.ClientSecretFrom.SecretKeyRef)+" (spec.webhook.oauth2)")
	}
	if hook.SigningSecretRef != nil {
		places = append(places, describeSecretKey(*hook.SigningSecretRef)+" (signing secret)")
	}
	if hook.URLFrom != nil {
		places = append(places, describeSecretKey(hook.URLFrom.SecretKeyRef)+" (URL)")
	}
	if len(places) == 0 {
		return "the provider has none; add one in spec.webhook.headers"
	}
	return strings.Join(places, ", or ")
}

// locateAddress describes where a provider's address is configured.
func locateAddress(p *v1alpha1.NotificationProvider) string {
	account := apiutil.AccountOf(p)
	if account.URLFrom != nil {
		return describeSecretKey(account.URLFrom.SecretKeyRef)
	}
	if account.URLField != "" {
		return account.URLField
	}
	if place := locateServiceCredential(p); place != "" {
		return place
	}
	if from := p.Spec.Webhook.URLFrom; from != nil {
		return describeSecretKey(from.SecretKeyRef)
	}
	return "spec.webhook.url"
}

func describeSecretKey(ref v1alpha1.SecretKeyReference) string {
	return "key " + ref.Key + " in Secret " + ref.Name
}

// adviseLongerTimeout returns advice for a receiver that does not respond within the timeout.
func adviseLongerTimeout(p *v1alpha1.NotificationProvider) string {
	field, limit := p.Spec.AnswerTimeout()
	return "Increase " + field + " of " + p.Name + " (currently " + limit.String() +
		") to cover the receiver's response time, or make the receiver respond before it processes the request."
}

// hasCachedFailure reports whether the receiver appears to return a cached failure for the idempotency key, as some
// receivers that store keys do. Retries cannot succeed in that case.
func hasCachedFailure(ob *v1alpha1.NotificationOutbox, p *v1alpha1.NotificationProvider) bool {
	const minFailures = 3
	if p == nil || p.Spec.Idempotency.Mode != v1alpha1.IdempotencyKeyed {
		return false
	}
	for _, a := range ob.Status.History {
		if a.HTTPStatus != statusInternalServerError {
			return false
		}
	}
	return len(ob.Status.History) >= minFailures
}

// adviseOnCachedFailure returns advice for an outbox that hasCachedFailure matches.
func adviseOnCachedFailure(ob *v1alpha1.NotificationOutbox) string {
	return "The receiver returns 500 on every attempt. If it caches responses by idempotency key, a replay cannot succeed. " +
		"Search the receiver for the key " + ob.Spec.IdempotencyKey +
		". If it processed the request, or the recipients already know, mark the notification as sent."
}

// adviseOnDeadLetter returns advice and a command for a dead-lettered notification.
func (e explainer) adviseOnDeadLetter(ob *v1alpha1.NotificationOutbox) (do, command string) {
	name := ob.Spec.ProviderName
	p := e.Provider(name)
	last := ob.Status.LastAttempt
	reason, _ := readDeliveredCondition(ob)
	reason = normalizeStoredReason(reason, p)
	canRenotify := outbox.IsRenewedBySnooze(ob) && e.Item.Status.Phase == v1alpha1.PhaseOverdue
	isContentRejected := reason == outcome.ReasonRefused && canRenotify
	switch {
	case reason == outcome.ReasonPartiallyDelivered:
		return "Fix or remove the failing addresses in spec.email.to of " + name +
			", then replay. Recipients who already received the message are skipped.", outbox.ReplayCommand(ob)
	case reason == outcome.ReasonTicketMismatch:
		return adviseOnOtherTicket(ob)
	case reason == outcome.ReasonTicketNotFound:
		return e.adviseOnLostTicket(ob)
	case outbox.HasTicket(ob) && reason == outcome.ReasonInvalidMessage:
		return e.adviseOnUnsendableTicket(ob)
	case outbox.HasTicket(ob) && reason == outcome.ReasonRefused && ob.Status.Receipt != "":
		return "The ticket was updated, but the comment was rejected. Unlock the ticket or correct spec.ticket.comment.path, " +
				"then replay. If spec.ticket.comment.body was wrong, a replay cannot succeed: correct it, and add this comment by hand.",
			outbox.ReplayCommand(ob)
	case reason == outcome.ReasonIdempotencyKeyConflict && !apiutil.MayHaveArrived(ob):
		// Receivers also respond with 422 to an invalid request, and this one cannot have got the key from an earlier attempt.
		return "The receiver rejected the request, and no earlier attempt had an effect. Fix the cause that its response names, " +
			"then replay the notification. A replay sends the same payload.", outbox.ReplayCommand(ob)
	case reason == outcome.ReasonIdempotencyKeyConflict:
		return "The receiver has already seen the idempotency key " + ob.Spec.IdempotencyKey +
			" with a different payload. If it processed that request, mark this notification as sent.", outbox.MarkSentCommand(ob)
	case isContentRejected && last != nil && last.HTTPStatus == outcome.StatusTooLarge:
		return "The payload is too large for the receiver, and a replay would send the same payload. Shorten the title or " +
			"description, then snooze the item for a minute." + renotifyEffect, e.renotifyCommand()
	case isContentRejected && e.hasAcceptedAny(name):
		return name + " accepts other notifications, so it is rejecting this content, and a replay would send the same payload. " +
			"Change the title or description, then snooze the item for a minute." + renotifyEffect, e.renotifyCommand()
	case reason == outcome.ReasonRedirected && p != nil:
		return "Fix the address: " + locateAddress(p) + ". Then replay the dead-lettered notifications for " + name + ".",
			e.replayAllCommand(name)
	case hasCachedFailure(ob, p):
		return adviseOnCachedFailure(ob), outbox.MarkSentCommand(ob)
	case last != nil && last.Reason == outcome.ReasonTimeout && p != nil:
		return adviseLongerTimeout(p) + " Then replay the provider's dead-lettered notifications.", e.replayAllCommand(name)
	}
	return "Fix the receiver, then replay the dead-lettered notifications for " + name + ". They keep their idempotency keys.",
		e.replayAllCommand(name)
}

// hasAcceptedAny reports whether a provider is known to have accepted any notification.
func (e explainer) hasAcceptedAny(provider string) bool {
	return slices.ContainsFunc(e.listProviderOutboxes(provider), func(ob *v1alpha1.NotificationOutbox) bool {
		return ob.Status.SentTime != nil && ob.Status.Attempts > 0
	})
}
