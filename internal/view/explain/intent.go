// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// explainIntent returns the finding for one of the item's intents.
func (e explainer) explainIntent(in *v1alpha1.Intent) Finding {
	if intent.IsDeferredByAcknowledgement(&e.Item.Status, in) && intent.IsAcknowledged(e.Item) {
		return Finding{
			Notification: snapshot.NotificationLabel(in.IdempotencyKey), State: State(v1alpha1.NotificationSuperseded),
			Why:  "The item was acknowledged before an undo or its source reopened it. Its incidents stay resolved for now.",
			Next: "The notification is sent when the acknowledgement ends.",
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
	if !intent.IsPending(in.Phase) {
		return e.explainFinishedIntent(in, why)
	}
	if why != "" {
		return Finding{
			State: Unknown,
			Why: "The item reports the notification as " + string(in.Phase) + ". The outbox has the details but could not be read: " +
				why + ".",
			Next: "Unknown without the outbox.", Do: "Request the missing permission, or ask a user who has it to run this command.",
		}
	}
	if conflicting != nil {
		return Finding{
			State: State(v1alpha1.ReasonOutboxNameTaken),
			Why: "Another object already uses the outbox name " + conflicting.Name +
				". That object does not belong to this notification and is never sent.",
			Next:    "The operator creates the outbox and notifies " + in.ProviderName + " as soon as the name is free.",
			Do:      "Check that the conflicting object is not needed, then delete it.",
			Command: e.kubectlCommand("delete " + outboxesResource + " " + conflicting.Name),
		}
	}
	if predecessors := e.listPendingPredecessors(in); len(predecessors) > 0 {
		return Finding{
			State: State(v1alpha1.NotificationPending),
			Why:   "This notification follows up on " + strings.Join(predecessors, ", ") + ", which must be delivered first.",
			Next:  "It is sent afterward, unless " + in.ProviderName + " never received the earlier notification.",
		}
	}
	if intent.IsSuppressed(e.Item, in) {
		return e.explainSuppressed(in)
	}
	if e.isProviderMissing(in.ProviderName) {
		return e.explainMissingProvider(in.ProviderName)
	}
	if message := e.findExpressionError(in.ProviderName); message != "" {
		return Finding{
			State: State(v1alpha1.ReasonExpressionInvalid), Why: formatSentence(message),
			Next: "The notification is created and sent once the expression is fixed.",
			Do:   "Fix the expression in the provider's spec.", Command: e.describeProviderCommand(in.ProviderName),
		}
	}
	ready := meta.FindStatusCondition(e.Item.Status.Conditions, v1alpha1.ConditionReady)
	if ready != nil && ready.Reason == v1alpha1.ReasonOutboxRefused {
		return e.explainDenial(v1alpha1.ReasonOutboxRefused, outboxesResource, ready.Message)
	}
	since := cmp.Or(in.TransitionTime, &e.Item.CreationTimestamp).Time
	if p := e.Provider(in.ProviderName); p != nil && p.CreationTimestamp.After(since) {
		since = p.CreationTimestamp.Time
	}
	finding := e.explainAwaitingOperator("The notification has been waiting for its outbox", since)
	return e.preferRejectedWrite(finding, e.Item, workItemsResource)
}

// listPendingPredecessors returns the labels of the notifications that must finish before the follow-up notification in
// is sent.
func (e explainer) listPendingPredecessors(in *v1alpha1.Intent) []string {
	if !intent.IsFollowUp(in.Transition) {
		return nil
	}
	var names []string
	for _, earlier := range intent.ReferencedBy(e.Item.Status.Notifications, in) {
		if intent.IsPending(lifecycle.PhaseOf(earlier, e.Outbox(earlier.OutboxName))) {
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
		State: State(v1alpha1.NotificationSuperseded),
		Next:  "The operator marks the notification as Superseded and does not send it.",
	}
	switch reason := intent.Evaluate(intent.NewFacts(e.Item, e.Now), in).Reason; reason {
	case v1alpha1.ReasonWorkItemCompleted:
		finding.Why = "Before the outbox was created, " + e.DescribeResult(reason, "the item was completed") + "."
	case v1alpha1.ReasonWorkItemCancelled:
		finding.Why = "The item was cancelled before the outbox was created."
	case v1alpha1.ReasonSnoozed:
		finding.Why = "The item was snoozed before the outbox was created."
	case v1alpha1.ReasonNoLongerNotified:
		finding.Why = "The item no longer lists " + in.ProviderName + " as a provider."
	default:
		finding.Why = "The notification was suppressed (" + reason + ") before its outbox was created."
	}
	return finding
}

// explainFinishedIntent returns the finding for a finished notification whose outbox was garbage-collected, was not
// restored or could not be read. why is the cause of the read failure, if any.
func (e explainer) explainFinishedIntent(in *v1alpha1.Intent, why string) Finding {
	how := string(in.Phase)
	if in.Reason != "" {
		how += " (" + in.Reason + ")"
	}
	finding := Finding{
		State: State(in.Phase), Why: "The notification ended as " + how + " and has no outbox.",
		Next: "Nothing.", Do: "See the timeline for the remaining history.", Command: e.timelineCommand(),
	}
	if in.Reason == v1alpha1.ReasonAlreadyEscalated {
		finding.Why = "The provider got this escalation before an action that a user has undone, so it is not sent again."
	} else if e.IsFromBackup(in) {
		finding.Why = "The notification ended as " + how + " before the item was restored from a backup, so it has no outbox."
	} else if why != "" {
		finding.Why = "The notification ended as " + how + ". The outbox has the details but could not be read: " + why + "."
	}
	return finding
}

func (e explainer) explainMissingProvider(name string) Finding {
	finding := e.explainProviderReference(name)
	if className := e.findClassThatNames(name); className != "" {
		finding.Do = "Create or share the provider, or ask an administrator to fix its name in the WorkItemClass " + className + "."
		finding.Command = e.pluginCommand("provider list")
		return finding
	}
	hasTemplate := e.Item.Labels[v1alpha1.LabelSchedule] != "" || e.Item.Labels[v1alpha1.LabelSource] != ""
	if hasTemplate && !apiutil.IsDigest(e.Item) {
		finding.Do += " If the item's template has the right provider by now, annotate the item with " +
			v1alpha1.AnnotationReapplyTemplate + "=true."
	}
	return finding
}

func (e explainer) explainProviderReference(name string) Finding {
	if e.isCrossNamespace(name) {
		return e.explainNotShared(name)
	}
	finding := Finding{
		State:   State(v1alpha1.ReasonProviderNotFound),
		Why:     "NotificationProvider " + name + " does not exist in namespace " + e.Item.Namespace + ".",
		Next:    "The notification is sent once the provider exists. Its retry deadline is paused until then.",
		Do:      "Create the provider, or fix its name in the item. This command lists the existing providers.",
		Command: e.pluginCommand("provider list"),
	}
	if namesakes := e.listSharedNamesakes(name); len(namesakes) > 0 {
		references := strings.Join(namesakes, " or ")
		finding.Why += " A shared provider has that name: " + references + "."
		finding.Do = "If you meant that provider, change the name in the item to " + references + "."
		finding.Command = e.kubectlCommand("edit " + workItemsResource + " " + e.Item.Name)
		return finding
	}
	var names []string
	for i := range e.Providers {
		names = append(names, e.Providers[i].Name)
	}
	if similar := snapshot.FindSimilar(name, names); similar != "" {
		finding.Why += " A provider named " + similar + " exists."
		finding.Do = "If you meant that provider, fix the name in the item's spec.notify or spec.escalations."
		finding.Command = e.kubectlCommand("edit " + workItemsResource + " " + e.Item.Name)
	}
	return finding
}
