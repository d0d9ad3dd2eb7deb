// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"cmp"
	"strconv"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/snapshot"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// delivery is the answer for a notification that has an outbox.
func (e explainer) delivery(ob *v1alpha1.NotificationOutbox) Answer {
	a := e.decide(ob)
	a.Why += describeRecipients(&ob.Status)
	a.Notification = snapshot.Label(ob.Spec.IdempotencyKey)
	return a
}

// decide asks what the dispatcher would do now.
func (e explainer) decide(ob *v1alpha1.NotificationOutbox) Answer {
	f := outbox.Facts{Outbox: ob, Item: e.Item, IsItemLive: true, Provider: e.Provider(ob.Spec.ProviderName), Now: e.Now}
	f.Quiet = outbox.QuietHours(e.Item, f.Provider, e.Provider)
	if p := f.Provider; p != nil && providerhealth.IsPauseInForce(p.Status.Pause, p, e.Now) {
		f.Pause = p.Status.Pause
	}
	if ob.Annotations[v1alpha1.AnnotationDecision] == "" && apiutil.IsFinished(&ob.Status) {
		return e.finished(ob)
	}
	if lease := e.Claim(ob); e.borrowed(ob.Spec.ProviderName) && (lease == nil || !running(ob)) {
		return e.lent(ob)
	}
	if why := e.WhyUnread(v1alpha1.KindNotificationProvider); f.Provider == nil && why != "" {
		return e.recorded(ob, ", which could not be read: "+why)
	}
	d := outbox.Decide(f)
	if why := e.WhyUnread(snapshot.KindLease); why != "" && (d.Action == outbox.Attempt || d.Action == outbox.Finish) {
		return Answer{
			State: Unknown, Why: "Whether a replica is at it stands in a Lease, which could not be read: " + why + ".",
			Next: "That depends on the claim.", Do: "Ask for the permission, or ask somebody who has it.",
		}
	}
	switch d.Action {
	case outbox.Ignore:
		return Answer{State: Deleting, Why: "The outbox is being deleted.", Next: "It is not sent.", Do: "Nothing."}
	case outbox.ApplyDecision:
		return e.deciding(ob)
	case outbox.Block:
		return e.heldUp(f, d)
	case outbox.Wait:
		if d.Reason == v1alpha1.ReasonOutdated {
			return e.outdated(ob)
		}
		return e.waiting(f)
	case outbox.Finish:
		return e.ending(f, d)
	case outbox.Attempt:
		return e.ready(f)
	case outbox.Confirm, outbox.Collect, outbox.Revive:
	}
	return e.finished(ob)
}

// ending is the answer for what ends without another call. Whoever records that has to
// have the claim.
func (e explainer) ending(f outbox.Facts, d outbox.Decision) Answer {
	lease, end := e.Claim(f.Outbox), "It ends as "+string(d.Phase)+" ("+d.Reason+") "
	if lease != nil && running(f.Outbox) {
		a := e.calling(f, lease)
		a.Next = end + "after that, unless the call is accepted."
		return a
	}
	if lease != nil {
		if s := e.standing(lease, f.Outbox); s.Action == claim.Wait {
			a := e.reserved(f.Outbox, lease, e.Now.Add(s.After))
			a.Next = end + "without another call, when the claim has run out at the latest."
			return a
		}
	}
	return e.awaited("The notification has been due to end as "+string(d.Phase)+" ("+d.Reason+")", e.readySince(f))
}

// finished is the answer for a notification that has ended.
func (e explainer) finished(ob *v1alpha1.NotificationOutbox) Answer {
	st, name := &ob.Status, ob.Spec.ProviderName
	a := Answer{State: State(st.Phase), Next: "Nothing.", Do: "Nothing.", Command: e.timeline()}
	reason, words := delivered(ob)
	if last := st.LastAttempt; last != nil && last.Reason == reason && last.Message != "" {
		words = last.Message // Without the advice, which has a line of its own here.
	}
	if st.FinishedTime != nil {
		words = "at " + e.at(st.FinishedTime.Time) + ": " + words
	}
	switch st.Phase {
	case v1alpha1.OutboxSent:
		a.Why = name + " accepted it" + e.recipient(ob) + " at attempt " + strconv.Itoa(int(st.Attempts)) + ", " + words + "."
		if reason == v1alpha1.ReasonMarkedSent {
			a.Why = "It was marked as sent " + words + "."
		}
		a.Do = "If nobody saw it, " + search(ob) + "."
	case v1alpha1.OutboxDeadLettered:
		a.Why = "The operator gave up (" + reason + ") " + words + "."
		a.Next = "Nothing, until a person decides. The outbox is kept for the ttlAfterFinished of " + name + "."
		a.Do, a.Command = e.buried(ob)
	case v1alpha1.OutboxHeld:
		a.Why = name + " may or may not have accepted the last attempt" + e.recipient(ob) + ", and its onAmbiguous is Hold; " + words + "."
		a.Next = "Nothing, until a person decides."
		a.Do = "To find out, " + search(ob) + ". If it is not there, send it again; if it is, mark it as sent."
		a.Command = e.replay(ob)
		switch {
		case reason == v1alpha1.ReasonDuplicateLimitReached:
			a.Why = name + " does not deduplicate requests, and the notification was held " + words + "."
			a.Command = e.markSent(ob)
		case reason == outcome.ReasonKeyGone:
			a.Why = "An incident stays open, " + words + "."
			a.Do, a.Command = "Resolve it there, and mark this as sent.", e.markSent(ob)
		case keepsItsAnswer(ob, e.Provider(name)):
			a.Do, a.Command = keptAnswer(ob), e.markSent(ob)
		}
	case v1alpha1.OutboxSuperseded:
		a.Why = "There was no more need to send it (" + reason + ") " + words + "."
	case v1alpha1.OutboxPending:
	}
	if (st.Phase == v1alpha1.OutboxHeld || st.Phase == v1alpha1.OutboxDeadLettered) && !lifecycle.IsActive(e.Item) &&
		ob.Spec.Transition != v1alpha1.TransitionCleared {
		a.Do, a.Command = "Nothing: the item has ended, so it would not be sent again.", e.timeline()
	}
	return a
}

// recipient says for whom the last attempt was, where a provider has more than one recipient.
func (e explainer) recipient(ob *v1alpha1.NotificationOutbox) string {
	if last := ob.Status.LastAttempt; last != nil {
		if who := e.Recipient(ob.Spec.ProviderName, last); who != "" {
			return " for " + who
		}
	}
	return ""
}

// delivered is what the condition Delivered says.
func delivered(ob *v1alpha1.NotificationOutbox) (reason, words string) {
	c := apiutil.DeliveredCondition(&ob.Status)
	return cmp.Or(c.Reason, "unknown"), cmp.Or(c.Message, c.Reason, "no reason is recorded")
}

// recorded is the answer when the provider is not known, which why explains: what the dispatcher wrote
// down last.
func (e explainer) recorded(ob *v1alpha1.NotificationOutbox, why string) Answer {
	a := Answer{
		State: Unknown,
		Next:  "That depends on the NotificationProvider " + ob.Spec.ProviderName + why + ".",
		Do:    "Ask for the permission, or ask somebody who has it.", Why: "The operator has recorded nothing about it yet.",
	}
	if reason, words := delivered(ob); len(ob.Status.Conditions) > 0 {
		a.State, a.Why = State(reason), "The operator recorded "+reason+": "+words+"."
	}
	if next := ob.Status.NextAttemptTime; next != nil && next.After(e.Now) {
		a.Next = "The next attempt is due at " + e.at(next.Time) + ". " + a.Next
		return a.when(next.Time)
	}
	return a
}

func (e explainer) deciding(ob *v1alpha1.NotificationOutbox) Answer {
	asked := outbox.ReadDecision(ob)
	a := Answer{
		State: Deciding, Why: asked.By + " decided " + string(asked.Action) + ", and the operator has not carried it out yet.",
		Next: "It does, or refuses with an Event that says why, as soon as a replica has the claim.",
		Do:   "If this stays so, look for the operator.", Command: operatorPods,
	}
	return a
}
