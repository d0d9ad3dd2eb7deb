// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/snapshot"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// explainIntent returns the finding for one of the item's intents.
func (e explainer) explainIntent(in *v1alpha1.Intent) Finding {
	if intent.IsDeferredByAcknowledgement(&e.Item.Status, in) && intent.IsAcknowledged(e.Item) {
		return Finding{
			Notification: snapshot.NotificationLabel(in.IdempotencyKey), State: State(v1alpha1.NotificationSuperseded),
			Why:  "The item was acknowledged before its source withdrew and restored it. Its incidents stay resolved for now.",
			Next: "The notification is sent when the acknowledgement ends.", Do: "Nothing.",
		}
	}
	ob := e.Outbox(in.OutboxName)
	if ob != nil && outbox.MatchesIntent(ob, e.Item, in) {
		return e.explainOutbox(ob)
	}
	finding := e.explainMissingOutbox(in, ob)
	finding.Notification = snapshot.NotificationLabel(in.IdempotencyKey)
	return finding
}

// explainMissingOutbox returns the finding for an intent without an outbox. conflicting is the unrelated object that
// has the outbox's name, if any.
func (e explainer) explainMissingOutbox(in *v1alpha1.Intent, conflicting *v1alpha1.NotificationOutbox) Finding {
	why := e.UnreadCause(v1alpha1.KindNotificationOutbox)
	ready := meta.FindStatusCondition(e.Item.Status.Conditions, v1alpha1.ConditionReady)
	switch {
	case !lifecycle.IsPending(in.Phase):
		return e.explainFinishedIntent(in, why)
	case why != "":
		return Finding{
			State: Unknown,
			Why:   "The item says " + string(in.Phase) + ". More stands in the outbox, which could not be read: " + why + ".",
			Next:  "That depends on the outbox.", Do: "Ask for the permission, or ask somebody who has it.",
		}
	case conflicting != nil:
		return Finding{
			State: State(v1alpha1.ReasonOutboxNameTaken),
			Why: "Another object has the name of the outbox: " + conflicting.Name +
				". It was not made for this notification, and is never sent.",
			Next: "The operator makes the outbox as soon as the name is free, and notifies " + in.ProviderName + " then.",
			Do:   "Make sure that nobody needs that object, and delete it.", Command: e.kubectlCommand("delete " + outboxesResource + " " + conflicting.Name),
		}
	case len(e.listPendingPredecessors(in)) > 0:
		return Finding{
			State: State(v1alpha1.NotificationPending),
			Why:   "It is about " + strings.Join(e.listPendingPredecessors(in), ", ") + ", and must not come first.",
			Next:  "It is sent when that has ended, unless " + in.ProviderName + " never heard of it.", Do: "Nothing.",
		}
	case intent.IsSuppressed(e.Item, in):
		return e.explainSuppressed(in)
	case e.isProviderMissing(in.ProviderName):
		return e.explainMissingProvider(in.ProviderName)
	case e.findExpressionError(in.ProviderName) != "":
		return Finding{
			State: State(v1alpha1.ReasonExpressionInvalid), Why: formatSentence(e.findExpressionError(in.ProviderName)),
			Next: "The notification is made and sent as soon as that is put right.",
			Do:   "Correct the expression in the provider's spec.", Command: e.describeProviderCommand(in.ProviderName),
		}
	case ready != nil && ready.Reason == v1alpha1.ReasonOutboxRefused:
		return Finding{
			State: State(ready.Reason), Why: "The API server refuses the outbox: " + ready.Message + ".",
			Next:    "The operator tries again every minute.",
			Do:      "Put right what the API server names, such as a quota.",
			Command: e.kubectlCommand("get resourcequota"),
		}
	}
	since := e.Item.CreationTimestamp.Time
	if in.TransitionTime != nil {
		since = in.TransitionTime.Time
	}
	if p := e.Provider(in.ProviderName); p != nil && p.CreationTimestamp.After(since) {
		since = p.CreationTimestamp.Time
	}
	return e.explainAwaitingOperator("The notification has waited for its outbox", since)
}

// listPendingPredecessors returns the labels of the notifications that must finish before the follow-up notification in
// is sent.
func (e explainer) listPendingPredecessors(in *v1alpha1.Intent) []string {
	if !intent.IsFollowUp(in.Transition) {
		return nil
	}
	var names []string
	for _, earlier := range intent.ReferencedBy(e.Item.Status.Notifications, in) {
		if lifecycle.IsPending(lifecycle.PhaseOf(earlier, e.Outbox(earlier.OutboxName))) {
			names = append(names, snapshot.NotificationLabel(earlier.IdempotencyKey))
		}
	}
	return names
}

// findExpressionError returns the error that a provider's status reports for its expression, or "" if there is none.
func (e explainer) findExpressionError(provider string) string {
	p := e.Provider(provider)
	if p == nil {
		return ""
	}
	ready := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionReady)
	if ready == nil || ready.Reason != v1alpha1.ReasonExpressionInvalid || ready.ObservedGeneration != p.Generation {
		return ""
	}
	return ready.Message
}

// explainSuppressed returns the finding for an intent that gets no outbox in the item's current state.
func (e explainer) explainSuppressed(in *v1alpha1.Intent) Finding {
	finding := Finding{
		State: State(v1alpha1.NotificationSuperseded), Why: "The item ended before the notification had an outbox.",
		Next: "The operator records that it is not sent.", Do: "Nothing.",
	}
	switch reason := intent.Evaluate(intent.NewFacts(e.Item, e.Now), in).Reason; reason {
	case v1alpha1.ReasonWorkItemCompleted, v1alpha1.ReasonWorkItemCancelled:
	case v1alpha1.ReasonSnoozed:
		finding.Why = "The item was put off before the notification had an outbox."
	case v1alpha1.ReasonNoLongerNotified:
		finding.Why = "The item does not name " + in.ProviderName + " any more."
	default:
		finding.Why = "The notification was suppressed (" + reason + ") before it had an outbox."
	}
	return finding
}

// explainFinishedIntent returns the finding for a finished notification whose outbox was garbage-collected or could not
// be read. why is the cause of the read failure, if any.
func (e explainer) explainFinishedIntent(in *v1alpha1.Intent, why string) Finding {
	how := string(in.Phase)
	if in.Reason != "" {
		how += " (" + in.Reason + ")"
	}
	finding := Finding{
		State: State(in.Phase), Why: "The notification ended as " + how + ", and there is no outbox for it.",
		Next: "Nothing.", Do: "Look at what is still known.", Command: e.timelineCommand(),
	}
	if why != "" {
		finding.Why = "The notification ended as " + how + ". More stands in its outbox, which could not be read: " + why + "."
	}
	return finding
}

func (e explainer) explainMissingProvider(name string) Finding {
	if e.isCrossNamespace(name) {
		return e.explainNotShared(name)
	}
	finding := Finding{
		State: State(v1alpha1.ReasonProviderNotFound),
		Why:   "There is no NotificationProvider " + name + " in the namespace " + e.Item.Namespace + ".",
		Next:  "The notification is sent as soon as it exists. The wait does not count towards its deadline.",
		Do:    "Create it, or correct the name in the item; this shows which ones there are.", Command: e.kubectlCommand("get " + providersResource),
	}
	var names []string
	for i := range e.Providers {
		names = append(names, e.Providers[i].Name)
	}
	if similar := snapshot.FindSimilar(name, names); similar != "" {
		finding.Why += " There is one called " + similar + "."
		finding.Do, finding.Command = "If you meant that one, correct the name in spec.notify or spec.escalations of the item.", e.kubectlCommand("edit "+workItemsResource+" "+e.Item.Name)
	}
	return finding
}
