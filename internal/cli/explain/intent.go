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

// intent is the answer for one notification of the item.
func (e explainer) intent(in *v1alpha1.Intent) Answer {
	if intent.IsDeferredByAcknowledgement(&e.Item.Status, in) && intent.IsAcknowledged(e.Item) {
		return Answer{
			Notification: snapshot.Label(in.IdempotencyKey), State: State(v1alpha1.NotificationSuperseded),
			Why:  "The item was acknowledged before its source withdrew and restored it. Its incidents stay resolved for now.",
			Next: "The notification is sent when the acknowledgement ends.", Do: "Nothing.",
		}
	}
	ob := e.Outbox(in.OutboxName)
	if ob != nil && outbox.MatchesIntent(ob, e.Item, in) {
		return e.delivery(ob)
	}
	a := e.withoutOutbox(in, ob)
	a.Notification = snapshot.Label(in.IdempotencyKey)
	return a
}

// withoutOutbox is the answer for an intent that has no outbox; taken is the object that
// has its name, if there is one.
func (e explainer) withoutOutbox(in *v1alpha1.Intent, taken *v1alpha1.NotificationOutbox) Answer {
	why := e.WhyUnread(v1alpha1.KindNotificationOutbox)
	ready := meta.FindStatusCondition(e.Item.Status.Conditions, v1alpha1.ConditionReady)
	switch {
	case !lifecycle.IsPending(in.Phase):
		return e.ended(in, why)
	case why != "":
		return Answer{
			State: Unknown,
			Why:   "The item says " + string(in.Phase) + ". More stands in the outbox, which could not be read: " + why + ".",
			Next:  "That depends on the outbox.", Do: "Ask for the permission, or ask somebody who has it.",
		}
	case taken != nil:
		return Answer{
			State: State(v1alpha1.ReasonOutboxNameTaken),
			Why: "Another object has the name of the outbox: " + taken.Name +
				". It was not made for this notification, and is never sent.",
			Next: "The operator makes the outbox as soon as the name is free, and notifies " + in.ProviderName + " then.",
			Do:   "Make sure that nobody needs that object, and delete it.", Command: e.kubectl("delete " + outboxes + " " + taken.Name),
		}
	case len(e.unfinished(in)) > 0:
		return Answer{
			State: State(v1alpha1.NotificationPending),
			Why:   "It is about " + strings.Join(e.unfinished(in), ", ") + ", and must not come first.",
			Next:  "It is sent when that has ended, unless " + in.ProviderName + " never heard of it.", Do: "Nothing.",
		}
	case intent.IsSuppressed(e.Item, in):
		return e.withheld(in)
	case e.lacks(in.ProviderName):
		return e.noProvider(in.ProviderName)
	case e.invalidExpression(in.ProviderName) != "":
		return Answer{
			State: State(v1alpha1.ReasonExpressionInvalid), Why: sentence(e.invalidExpression(in.ProviderName)),
			Next: "The notification is made and sent as soon as that is put right.",
			Do:   "Correct the expression in the provider's spec.", Command: e.showProvider(in.ProviderName),
		}
	case ready != nil && ready.Reason == v1alpha1.ReasonOutboxRefused:
		return Answer{
			State: State(ready.Reason), Why: "The API server refuses the outbox: " + ready.Message + ".",
			Next:    "The operator tries again every minute.",
			Do:      "Put right what the API server names, such as a quota.",
			Command: e.kubectl("get resourcequota"),
		}
	}
	since := e.Item.CreationTimestamp.Time
	if in.TransitionTime != nil {
		since = in.TransitionTime.Time
	}
	if p := e.Provider(in.ProviderName); p != nil && p.CreationTimestamp.After(since) {
		since = p.CreationTimestamp.Time
	}
	return e.awaited("The notification has waited for its outbox", since)
}

// unfinished are the notifications that have to end before one that is about them.
func (e explainer) unfinished(in *v1alpha1.Intent) []string {
	if !intent.IsFollowUp(in.Transition) {
		return nil
	}
	var names []string
	for _, earlier := range intent.ReferencedBy(e.Item.Status.Notifications, in) {
		if lifecycle.IsPending(lifecycle.PhaseOf(earlier, e.Outbox(earlier.OutboxName))) {
			names = append(names, snapshot.Label(earlier.IdempotencyKey))
		}
	}
	return names
}

// invalidExpression says what is wrong with the expression of a provider; it is empty if that can be used.
func (e explainer) invalidExpression(provider string) string {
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

// withheld is the answer for an intent that is to get no outbox, as the item is now.
func (e explainer) withheld(in *v1alpha1.Intent) Answer {
	a := Answer{
		State: State(v1alpha1.NotificationSuperseded), Why: "The item ended before the notification had an outbox.",
		Next: "The operator records that it is not sent.", Do: "Nothing.",
	}
	switch intent.Evaluate(intent.NewFacts(e.Item, e.Now), in).Reason {
	case v1alpha1.ReasonSnoozed:
		a.Why = "The item was put off before the notification had an outbox."
	case v1alpha1.ReasonNoLongerNotified:
		a.Why = "The item does not name " + in.ProviderName + " any more."
	}
	return a
}

// ended is the answer for a notification that has ended, when its outbox was collected
// since or could not be read, which why says.
func (e explainer) ended(in *v1alpha1.Intent, why string) Answer {
	how := string(in.Phase)
	if in.Reason != "" {
		how += " (" + in.Reason + ")"
	}
	a := Answer{
		State: State(in.Phase), Why: "The notification ended as " + how + ", and there is no outbox for it.",
		Next: "Nothing.", Do: "Look at what is still known.", Command: e.timeline(),
	}
	if why != "" {
		a.Why = "The notification ended as " + how + ". More stands in its outbox, which could not be read: " + why + "."
	}
	return a
}

func (e explainer) noProvider(name string) Answer {
	if e.borrowed(name) {
		return e.notShared(name)
	}
	a := Answer{
		State: State(v1alpha1.ReasonProviderNotFound),
		Why:   "There is no NotificationProvider " + name + " in the namespace " + e.Item.Namespace + ".",
		Next:  "The notification is sent as soon as it exists. The wait does not count towards its deadline.",
		Do:    "Create it, or correct the name in the item; this shows which ones there are.", Command: e.kubectl("get " + providers),
	}
	var names []string
	for i := range e.Providers {
		names = append(names, e.Providers[i].Name)
	}
	if meant := snapshot.Similar(name, names); meant != "" {
		a.Why += " There is one called " + meant + "."
		a.Do, a.Command = "If you meant that one, correct the name in spec.notify or spec.escalations of the item.", e.kubectl("edit "+workItems+" "+e.Item.Name)
	}
	return a
}
