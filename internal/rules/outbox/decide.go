// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// Action is what to do about an outbox.
type Action int

const (
	// Ignore means that there is nothing to do until an event changes that.
	Ignore Action = iota + 1
	// Wait means that there is nothing to do before Decision.At.
	Wait
	// Attempt means that the notification may be sent now.
	Attempt
	// Finish means that the outbox ends without a call, with Decision.Phase and Decision.Reason.
	// It must be claimed first.
	Finish
	// Block means that something prevents the notification from being sent. Record
	// Decision.Reason, and look again at Decision.At unless it is zero.
	Block
	// Confirm means that the cached WorkItem does not prove enough. Read it from the API server
	// and decide again.
	Confirm
	// Collect means that the outbox may be deleted now.
	Collect
	// ApplyDecision means that a person's decision has to be carried out.
	ApplyDecision
	// Revive means that a superseded outbox becomes pending again; see RecordRevival.
	Revive
)

// Facts is everything that a decision about an outbox depends on.
type Facts struct {
	// Outbox is the outbox as it was read.
	Outbox *v1alpha1.NotificationOutbox
	// Item is the WorkItem that the outbox refers to; nil if there is none with that name and
	// UID.
	Item *v1alpha1.WorkItem
	// IsItemLive tells that Item comes from the API server and not from a cache.
	IsItemLive bool
	// Provider is the outbox's provider; nil if it does not exist, or is not shared with the outbox's namespace.
	Provider *v1alpha1.NotificationProvider
	// CannotReadNamespaces tells that none is, because the operator may not read the labels of namespaces.
	CannotReadNamespaces bool
	// Pause is the pause that keeps this process from calling the provider; nil if there is
	// none.
	Pause *v1alpha1.ProviderPause
	// RefusesAll tells that the provider has refused different notifications in a row; see State.RejectsAll.
	RefusesAll bool
	// Quiet has the quiet hours of the item's providers; see QuietHours.
	Quiet map[string]*v1alpha1.QuietHours
	// IsOutboxMissing tells, of an intent of the item, that it has no outbox. It is nil if that does not matter.
	IsOutboxMissing func(outboxName string) bool
	// Now is the time of the decision.
	Now time.Time
}

// Decision is what to do about an outbox.
type Decision struct {
	// Action says what to do.
	Action Action
	// At is the time for the actions that have one; zero means never.
	At time.Time
	// CountsTowardsDeadline tells, for the action Wait, that the outbox only waits for its next attempt.
	// That time counts towards the retry deadline.
	CountsTowardsDeadline bool
	// Phase belongs to End, and Reason to End and Block; a Wait has one if it waits for its own end.
	// Message belongs to Block, and to End if it says more than the reason.
	Phase   v1alpha1.OutboxPhase
	Reason  string
	Message conditions.Message
}

// Decide says what to do about an outbox. The order of the questions is the policy: first what
// ends an outbox, then what holds it up, then what sends it.
func Decide(f Facts) Decision {
	isRevivable := canRevive(f)
	switch {
	case f.Outbox.DeletionTimestamp != nil:
		return Decision{Action: Ignore}
	case isRevivable && !f.Now.Before(earliestRevival(f.Outbox)):
		return Decision{Action: Revive}
	case f.Outbox.Annotations[v1alpha1.AnnotationDecision] != "":
		return Decision{Action: ApplyDecision}
	case isRevivable:
		return Decision{Action: Wait, At: earliestRevival(f.Outbox)}
	case apiutil.IsFinished(&f.Outbox.Status):
		return decideCollection(f)
	}
	for _, question := range []func(Facts) (Decision, bool){checkIntent, checkSuppression, checkProvider, checkDeadline, checkQuietHours, checkBackoff} {
		if d, answered := question(f); answered {
			return d
		}
	}
	return Decision{Action: Attempt}
}

// checkIntent asks whether the item has an intent for the outbox (I2). After a counted attempt the
// answer is yes: somebody has checked it then. The intent may have left the item since, if it
// belongs to an earlier occurrence.
func checkIntent(f Facts) (Decision, bool) {
	if !isWellFormed(f.Outbox) {
		return blockWith(v1alpha1.ReasonNotRequested, conditions.NotRequested), true
	}
	if f.Item == nil {
		if !f.IsItemLive {
			return Decision{Action: Confirm}, true
		}
		return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonWorkItemGone), true
	}
	if hasCountedAttempt(&f.Outbox.Status) || f.Outbox.Status.Decision != nil {
		return Decision{}, false
	}
	in := f.Item.Status.Notification(f.Outbox.Name)
	if in != nil && MatchesIntent(f.Outbox, f.Item, in) {
		return Decision{}, false
	}
	if !f.IsItemLive {
		return Decision{Action: Confirm}, true
	}
	if in == nil && f.Outbox.Spec.Occurrence < f.Item.Status.Occurrence {
		// The item was completed, its intent was reported as ended and removed, and the next
		// occurrence began, all before the outbox was created.
		return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonOvertaken), true
	}
	return blockWith(v1alpha1.ReasonNotRequested, conditions.NotRequested), true
}

// hasCountedAttempt tells whether an attempt was made after a check of the intent. A lost holder proves
// nothing: it may have claimed the outbox only to end it.
func hasCountedAttempt(st *v1alpha1.NotificationOutboxStatus) bool {
	return st.Attempts > 1 || (st.Attempts == 1 && apiutil.LastAttemptReason(st) != v1alpha1.ReasonHolderLost)
}

// checkSuppression applies intent.Evaluate.
func checkSuppression(f Facts) (Decision, bool) {
	in := f.Item.Status.Notification(f.Outbox.Name)
	if in == nil { // It was pruned, and a user has replayed the outbox.
		in = new(intent.New(intent.IdentityOf(f.Outbox), f.Now))
	}
	facts := intent.NewFacts(f.Item, f.Now)
	facts.Provider.SendsResolved = sendsResolved(f.Provider)
	facts.IsReplayed = f.Outbox.Status.Decision != nil
	facts.IsDelayed = apiutil.DeliveredCondition(&f.Outbox.Status).Reason == v1alpha1.ReasonQuietHours
	switch verdict := intent.Evaluate(facts, in); verdict.Action {
	case intent.Suppress:
		return finishAs(v1alpha1.OutboxSuperseded, verdict.Reason), true
	case intent.Wait:
		return Decision{Action: Wait, At: verdict.Until}, true
	case intent.Send:
	}
	return Decision{}, false
}

// checkProvider asks whether the provider may be called at all.
func checkProvider(f Facts) (Decision, bool) {
	p, name := f.Provider, f.Outbox.Spec.ProviderName
	switch {
	case p == nil:
		hint := conditions.SharingHint(f.Outbox.Namespace, f.CannotReadNamespaces, name)
		return blockWith(v1alpha1.ReasonProviderNotFound, conditions.AwaitingProvider.With(name).Append(hint)), true
	case p.Spec.Suspend:
		return blockWith(v1alpha1.ReasonProviderSuspended, conditions.ProviderSuspended.With(name)), true
	case p.Spec.Type != f.Outbox.Spec.Payload.Format:
		return blockWith(v1alpha1.ReasonFormatMismatch, conditions.FormatMismatch.With(name, string(f.Outbox.Spec.Payload.Format), string(p.Spec.Type))), true
	}
	if c := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionReady); c != nil && c.Status == metav1.ConditionFalse &&
		c.ObservedGeneration == p.Generation && isConfigurationProblem(c.Reason) && !providerhealth.IsMisreportedAsInvalid(p) {
		return blockWith(c.Reason, NotReadyMessage(f.Outbox, c.Reason, c.Message)), true
	}
	if pause := f.Pause; pause != nil && providerhealth.NeedsFix(pause) && !IsReplayedSincePause(&f.Outbox.Status, pause) {
		if isPausedByOwnAttempt(&f.Outbox.Status) {
			// The last attempt says why, and the time already does not count.
			return Decision{Action: Wait, At: SoonerWindowEnd(&f.Outbox.Status, p, apiutil.TimeOf(pause.Until), f.Now)}, true
		}
		d := blockWith(v1alpha1.ReasonProviderNotReady, conditions.ProviderNotReady.With(name, pause.Reason))
		d.At = apiutil.TimeOf(pause.Until)
		return d, true
	}
	return Decision{}, false
}

// IsReplayedSincePause tells whether a person asked to send a notification after its provider was parked.
// Then the notification is used to try the provider, unless the endpoint is gone. The two times
// may come from different clocks. That can cost one more call, or a longer wait.
func IsReplayedSincePause(st *v1alpha1.NotificationOutboxStatus, pause *v1alpha1.ProviderPause) bool {
	return pause.Until != nil && apiutil.DeliveredCondition(st).Reason == v1alpha1.ReasonReplayed && st.Decision != nil &&
		!apiutil.TimeOf(st.Decision.Time).Before(apiutil.TimeOf(pause.Since))
}

// isPausedByOwnAttempt tells whether an outbox waits for its provider because of its own last attempt. Then
// everything is already recorded.
func isPausedByOwnAttempt(st *v1alpha1.NotificationOutboxStatus) bool {
	last := apiutil.LastAttemptReason(st)
	return st.ExcusedSince != nil && last != "" && (providerhealth.NeedsFixReason(last) || apiutil.DeliveredCondition(st).Reason == last)
}

// isConfigurationProblem reports whether a provider is not Ready because of its spec or a Secret. The
// provider controller notices the fix, so outboxes need not poll for it.
func isConfigurationProblem(reason string) bool {
	switch reason {
	case v1alpha1.ReasonSecretNotFound, v1alpha1.ReasonSecretInvalid, v1alpha1.ReasonSecretForbidden, v1alpha1.ReasonSpecInvalid:
		return true
	}
	return false
}

// checkDeadline asks whether the retry deadline has passed, and whether a person has to decide after
// the last outcome.
func checkDeadline(f Facts) (Decision, bool) {
	st := &f.Outbox.Status
	if providerhealth.Suspect(st) && !providerhealth.IsFixedSinceAttempt(st, f.Provider) {
		at := st.LastAttempt.FinishTime.Add(providerhealth.SuspectFor)
		if f.Now.Before(at) {
			return Decision{Action: Wait, At: at}, true
		}
		if !f.RefusesAll { // Otherwise it is tried again, like those that were refused after it.
			d := finishAs(v1alpha1.OutboxDeadLettered, st.LastAttempt.Reason)
			d.Message = conditions.Message{apiutil.DeliveredCondition(st).Message}
			return d, true
		}
	}
	if last := st.LastAttempt; last != nil && last.Outcome == v1alpha1.OutcomeAmbiguous &&
		f.Provider.Spec.OnAmbiguous == v1alpha1.AmbiguousHold && st.NextAttemptTime == nil {
		return finishAs(v1alpha1.OutboxHeld, v1alpha1.ReasonAmbiguousOutcome), true
	}
	if at, counting := Deadline(st, f.Provider.Spec.Retry, f.Now); counting && !f.Now.Before(at) {
		return endAtDeadline(st), true
	}
	return Decision{}, false
}

// checkBackoff asks whether it is time for the next attempt.
func checkBackoff(f Facts) (Decision, bool) {
	at := NextAttempt(f)
	if !f.Now.Before(at) {
		return Decision{}, false
	}
	return WaitUntil(f, at), true
}

// WaitUntil makes an outbox wait until a time. It waits only until its retry deadline or its
// guarantee ends, if that is sooner.
func WaitUntil(f Facts, at time.Time) Decision {
	st := &f.Outbox.Status
	if end, counting := Deadline(st, f.Provider.Spec.Retry, f.Now); counting && end.Before(at) {
		at = end
	}
	return Decision{Action: Wait, At: SoonerWindowEnd(st, f.Provider, at, f.Now), CountsTowardsDeadline: true}
}

// NextAttempt is the earliest time for the next attempt, by the schedule and by the provider's
// pause; f.Now if nothing delays it. An outbox whose last attempt parked the provider waits
// only for the end of that pause. After a correction of the provider, it waits for nothing. The
// effect of an earlier attempt without a known outcome does not matter here: the claim has to
// run out before the next attempt.
func NextAttempt(f Facts) time.Time {
	st := &f.Outbox.Status
	at := f.Now
	if st.NextAttemptTime != nil && st.NextAttemptTime.After(at) && !isPausedByOwnAttempt(st) && !providerhealth.IsFixedSinceAttempt(st, f.Provider) {
		at = st.NextAttemptTime.Time
	}
	if p := f.Pause; p != nil && p.Until != nil && p.Until.After(at) && (!providerhealth.NeedsFix(p) || !IsReplayedSincePause(st, p)) {
		at = p.Until.Time
	}
	return at
}

// finishAs is the decision to end an outbox without a call.
func finishAs(phase v1alpha1.OutboxPhase, reason string) Decision {
	return Decision{Action: Finish, Phase: phase, Reason: reason}
}

func blockWith(reason string, message conditions.Message) Decision {
	return Decision{Action: Block, Reason: reason, Message: message}
}
