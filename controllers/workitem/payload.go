// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

// findRenderingProvider returns the provider for which an intent is rendered, or nil if the intent must wait for it. A
// resolve does not wait: its outbox shows that the incident is still open, and lets a user abandon it.
func (p *reconciliation) findRenderingProvider(ctx context.Context, in *v1alpha1.Intent) (*v1alpha1.NotificationProvider, error) {
	found, err := p.Providers.Find(ctx, p.item.Namespace, in.ProviderName)
	if err != nil || !intent.IsResolve(in) {
		return found, err
	}
	if found == nil || !provider.OpensIncidents(found) {
		return provider.NewIncidentPlaceholder(), nil
	}
	return found, nil
}

// renderPayload returns the payload of an intent's outbox.
func (p *reconciliation) renderPayload(
	item *v1alpha1.WorkItem, in *v1alpha1.Intent, target *v1alpha1.NotificationProvider,
) (v1alpha1.Payload, error) {
	event := message.NewEvent(item, in)
	event.Data.Cluster = p.ClusterName
	event = addBoardLinks(event, item, p.BoardURL)
	earlier := p.findEarlierMessages(item, in)
	replyTo, recipient := p.findThread(earlier, intent.CapabilitiesOf(target).UpdatesInPlace)
	event.ReplacesMessage = event.IsFollowUp() && provider.CanEdit(target, replyTo)
	if grant, ok := signedlink.GrantForIntent(item, in); ok && needsLink(event) && p.AnswerURL != "" {
		event.Data.AnswerURL = grant.UnsignedURL(p.AnswerURL)
	}
	if in.Transition == v1alpha1.TransitionAcknowledged && len(earlier) > 0 {
		event.Data.Acknowledges = earlier[0].IdempotencyKey
	}
	if in.Transition == v1alpha1.TransitionCleared {
		event.Data.Clears = listKeys(earlier)
	}
	payload, err := provider.RenderPayload(target, event)
	payload.ReplyTo = replyTo
	payload.Recipient = recipient
	return payload, err
}

// needsLink reports whether a message has an answer link. A follow-up has one only if it replaces the message with the link,
// and the work is still open.
func needsLink(event message.Event) bool {
	if !event.IsFollowUp() {
		return true
	}
	reason := v1alpha1.ClearReason(event.Data.Reason)
	isFinished := reason == v1alpha1.ClearCompleted || reason == v1alpha1.ClearCancelled
	return event.ReplacesMessage && !isFinished
}

// listKeys returns the idempotency keys with which some notifications may have arrived.
func listKeys(notifications []*v1alpha1.Intent) (keys []string) {
	for _, in := range notifications {
		if in.PreviousKey != "" {
			keys = append(keys, in.PreviousKey)
		}
		keys = append(keys, in.IdempotencyKey)
	}
	return keys
}

// findEarlierMessages returns the notifications that a follow-up or a retrigger refers to and that may have arrived.
func (p *reconciliation) findEarlierMessages(item *v1alpha1.WorkItem, in *v1alpha1.Intent) []*v1alpha1.Intent {
	var out []*v1alpha1.Intent
	for _, earlier := range intent.ReferencedBy(item.Status.Notifications, in) {
		if ob := p.facts.Outboxes[earlier.OutboxName]; ob == nil || apiutil.MayHaveArrived(ob) {
			out = append(out, earlier)
		}
	}
	return out
}

// findThread returns the recipient of the most recent of some messages, and the provider's ID for the first or the last
// of them that went to that recipient.
func (p *reconciliation) findThread(messages []*v1alpha1.Intent, wantsLast bool) (replyTo string, recipient v1alpha1.Recipient) {
	for _, in := range messages {
		receipt := in.Receipt
		if ob := p.facts.Outboxes[in.OutboxName]; ob != nil {
			if latest := outbox.DeliveredTo(ob); latest != recipient {
				recipient = latest
				replyTo = "" // The messages so far went to another recipient.
			}
			receipt = ob.Status.Receipt
		}
		if receipt == "" {
			continue
		}
		if replyTo == "" || wantsLast {
			replyTo = receipt
		}
	}
	return replyTo, recipient
}
