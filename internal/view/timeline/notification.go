// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

func outboxSource(ob *v1alpha1.NotificationOutbox, field string) Source {
	return Source{Kind: v1alpha1.KindNotificationOutbox, Name: ob.Name, Field: field}
}

// addIntent adds the creation of an intent. If its outbox is gone, it also adds the result that the item's status
// records.
func (t *builder) addIntent(in *v1alpha1.Intent) {
	at := *cmp.Or(in.TransitionTime, &t.Item.CreationTimestamp)
	f := Fact{
		Time: at, What: Intent, Notification: snapshot.NotificationLabel(in.IdempotencyKey), Source: t.itemSource("status.notifications"),
		Detail: "recorded with the transition; key " + in.IdempotencyKey,
	}
	if intent.IsFollowUp(in.Transition) {
		for _, earlier := range intent.ReferencedBy(t.Item.Status.Notifications, in) {
			f.Detail += "; follows up on " + snapshot.NotificationLabel(earlier.IdempotencyKey)
		}
	}
	phrases := joinDetails(snapshot.DescribeIntent(in)...)
	f.Detail = joinDetails(f.Detail, phrases)
	ob := t.Outbox(in.OutboxName)
	why := t.UnreadCause(v1alpha1.KindNotificationOutbox)
	switch {
	case ob == nil && why == "" && intent.IsPending(in.Phase):
		f.Detail += "; outbox not created yet"
	case ob == nil && why != "" && intent.IsPending(in.Phase):
		f.Detail += "; phase " + string(in.Phase) + "; the outbox could not be read: " + why
	case ob != nil && !outbox.MatchesIntent(ob, t.Item, in):
		f.Detail += "; another object uses the outbox name " + ob.Name
	}
	t.addFact(f)
	if ob != nil || intent.IsPending(in.Phase) {
		return
	}
	how := "the outbox and its attempt history were garbage-collected"
	if t.IsFromBackup(in) {
		how = "finished before the item was restored; backups do not include outboxes"
	} else if why != "" {
		how = "the outbox could not be read: " + why
	}
	reported, _ := snapshot.LastWrite(t.Item, "status")
	t.addFact(Fact{
		Time: at, Until: rangeEnd(at.Time, reported.Time), What: FactType(in.Phase), Notification: f.Notification, Source: f.Source,
		Detail: joinDetails(in.Reason, how),
	})
}

// addOutbox adds all facts about one outbox.
func (t *builder) addOutbox(ob *v1alpha1.NotificationOutbox) {
	label := snapshot.NotificationLabel(ob.Spec.IdempotencyKey)
	created := Fact{
		Time: ob.CreationTimestamp, What: Outbox, Notification: label, Source: outboxSource(ob, "metadata.creationTimestamp"),
		Detail: ob.Name + " stores the key and payload for all attempts",
	}
	if w, ok := snapshot.LastWrite(ob, "spec"); ok {
		created.By = w.Manager
	}
	t.addFact(created)
	t.addClaims(ob, label)
	t.addAttempts(ob, label)
	t.addDecisions(ob, label)
	t.addResult(ob, label)
	t.addGuarantee(ob, label)
}

// addDecisions adds the pending manual decision and the last applied one.
func (t *builder) addDecisions(ob *v1alpha1.NotificationOutbox, label string) {
	if requested := outbox.ReadDecision(ob); requested.Action != "" {
		at, ok := snapshot.LastWrite(ob, "metadata", "annotations", v1alpha1.AnnotationDecision)
		if !ok {
			at.Time = ob.CreationTimestamp.Time
		}
		t.addFact(Fact{
			Time: toFactTime(at.Time), What: FactType(requested.Action), Notification: label, By: requested.By,
			Detail: joinDetails("requested, not yet applied", requested.Reason), Source: outboxSource(ob, "metadata.annotations"),
		})
	}
	if d := ob.Status.Decision; d != nil {
		at := *cmp.Or(d.Time, &ob.CreationTimestamp)
		t.addFact(Fact{
			Time: at, What: FactType(d.Action), Notification: label, By: d.By,
			Detail: d.Reason, Source: outboxSource(ob, "status.decision"),
		})
	}
}

// addResult adds the terminal phase of a notification, or the reason it is blocked.
func (t *builder) addResult(ob *v1alpha1.NotificationOutbox, label string) {
	st := &ob.Status
	f := Fact{Notification: label, Source: outboxSource(ob, "status.phase")}
	c := apiutil.DeliveredCondition(st)
	if outbox.IsRateLimited(st) {
		c = *meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionReconciling)
	}
	if apiutil.IsFinished(st) {
		if st.FinishedTime == nil {
			return
		}
		f.Time = *st.FinishedTime
		f.What = FactType(st.Phase)
		f.Detail = describeAttemptCount(st.Attempts)
		if c.Reason != "" && c.Reason != v1alpha1.ReasonSent {
			f.Detail += ", " + c.Reason + ": " + t.DescribeResult(c.Reason, c.Message)
		}
		t.addFact(f)
		return
	}
	if c.Reason == "" {
		return
	}
	if c.Reason == v1alpha1.ReasonAttemptRunning || c.Reason == v1alpha1.ReasonReplayed {
		return // The attempt or the manual decision already shows this.
	}
	if st.LastAttempt != nil && c.Reason == st.LastAttempt.Reason {
		return // The last attempt already shows this.
	}
	// LastTransitionTime is when the first reason was set after the outbox became pending, so report a range.
	f.Time = c.LastTransitionTime
	f.Until = rangeEnd(c.LastTransitionTime.Time, lastStatusWriteTime(ob))
	f.What = FactType(c.Reason)
	f.Detail = c.Message
	f.Source.Field = "status.conditions"
	t.addFact(f)
}

func describeAttemptCount(attempts int32) string {
	if attempts == 0 {
		return "with no attempts"
	}
	return "after " + apiutil.Pluralize(int(attempts), "attempt", "attempts")
}

// lastStatusWriteTime returns the last known write of an outbox's status, or its creation time.
func lastStatusWriteTime(ob *v1alpha1.NotificationOutbox) time.Time {
	if w, ok := snapshot.LastWrite(ob, "status"); ok {
		return w.Time
	}
	return ob.CreationTimestamp.Time
}

// addGuarantee adds the delivery guarantee and its reason, as of the terminal phase or the last attempt.
func (t *builder) addGuarantee(ob *v1alpha1.NotificationOutbox, label string) {
	st := &ob.Status
	if st.Attempts == 0 && (apiutil.IsFinished(st) || t.Claim(ob) == nil) {
		return // No attempt was made.
	}
	at := firstKnownTime(st.FinishedTime, &ob.CreationTimestamp).Time
	if last := st.LastAttempt; last != nil && !apiutil.IsFinished(st) {
		at = firstKnownTime(last.FinishTime, last.StartTime, &ob.CreationTimestamp).Time
	}
	provider := t.Provider(ob.Spec.ProviderName)
	guarantee := st.Guarantee
	if guarantee == "" {
		if provider == nil {
			return // No guarantee is recorded, and there is no provider to derive one from.
		}
		guarantee = outbox.GuaranteeNow(&ob.Spec, st, provider, at)
	}
	reason := t.explainGuarantee(ob, provider, guarantee, at)
	t.addFact(Fact{
		Time: toFactTime(at), What: Guarantee, Notification: label, Source: outboxSource(ob, "status.guarantee"),
		Detail: string(guarantee) + ": " + reason, GuaranteeReason: reason,
	})
}

// explainGuarantee returns the reason for a delivery guarantee.
func (t *builder) explainGuarantee(
	ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, guarantee v1alpha1.Guarantee, at time.Time,
) string {
	name := ob.Spec.ProviderName
	switch why := t.UnreadCause(v1alpha1.KindNotificationProvider); {
	case apiutil.IsCrossNamespace(ob.Namespace, name):
		return "as recorded in the outbox; " + name + " is in another namespace"
	case provider == nil && why != "":
		return "as recorded in the outbox; the provider could not be read: " + why
	case provider == nil:
		return "as recorded in the outbox; " + name + " no longer exists"
	case guarantee != outbox.GuaranteeNow(&ob.Spec, &ob.Status, provider, at):
		return "as recorded in the outbox; " + name + " has changed since then"
	case outbox.HasChangedKey(&ob.Spec):
		return "the item was restored from a backup, and " + name + " may already have accepted the key " + ob.Spec.PreviousKey
	case provider.Spec.Idempotency.Mode != v1alpha1.IdempotencyKeyed && !apiutil.TraitsOf(provider.Spec.Type).IsGeneric:
		return name + " does not support idempotency keys, so a retry may create a duplicate"
	case provider.Spec.Idempotency.Mode != v1alpha1.IdempotencyKeyed:
		return name + " is not configured to deduplicate by idempotency key, so a retry may create a duplicate"
	}
	end, wasAttempted := outbox.WindowEnd(&ob.Status, provider)
	switch {
	case !wasAttempted:
		return name + " deduplicates requests for " + duration.HumanDuration(provider.Spec.Idempotency.Window.Duration) +
			" after the first attempt"
	case guarantee == v1alpha1.GuaranteeEffectivelyOnce:
		return name + " deduplicates this key until " + formatTime(end) + ", so a retry creates no duplicate"
	}
	return name + " deduplicated this key only until " + formatTime(end) + ", so a retry may create a duplicate"
}

// firstKnownTime returns the first argument that is neither nil nor zero.
func firstKnownTime(times ...*metav1.Time) metav1.Time {
	for _, at := range times {
		if at != nil && !at.IsZero() {
			return *at
		}
	}
	return metav1.Time{}
}
