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
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// Action is the dispatcher's next step for an outbox.
type Action int

const (
	// Ignore means that there is nothing to do until an event changes that.
	Ignore Action = iota + 1
	// Wait means that the outbox waits for Decision.Cause; see RecordWait.
	Wait
	// Attempt means that the notification may be sent now.
	Attempt
	// Finish means that the outbox ends without an attempt, with Decision.Phase and Decision.Reason. The dispatcher
	// must claim it first.
	Finish
	// Confirm means that the cached WorkItem may be stale. Read it from the API server and decide again.
	Confirm
	// Collect means that the outbox may be deleted now.
	Collect
	// ApplyDecision means that a user has requested a manual decision; see ReadDecision.
	ApplyDecision
	// Revive means that a superseded outbox becomes pending again; see RecordRevival.
	Revive
)

// Facts is the input of Decide.
type Facts struct {
	// Outbox is the outbox to decide about.
	Outbox *v1alpha1.NotificationOutbox
	// Item is the WorkItem that the outbox refers to, or nil if none has that name and UID. For a deletion resolve, only
	// the name must match.
	Item *v1alpha1.WorkItem
	// IsItemLive is true if Item was read from the API server and not from a cache.
	IsItemLive bool
	// Provider is the outbox's provider, or nil if it does not exist or is not shared with the outbox's namespace.
	Provider *v1alpha1.NotificationProvider
	// CannotReadNamespaces is true if the operator lacks permission to read namespace labels, so no provider counts as
	// shared.
	CannotReadNamespaces bool
	// Pause is the provider's pause as this process knows it, or nil if there is none.
	Pause *v1alpha1.ProviderPause
	// RejectsAll is true if the provider has rejected several different notifications in a row; see
	// providerhealth.State.RejectsAll.
	RejectsAll bool
	// Quiet holds the quiet hours of the item's providers; see QuietHours.
	Quiet map[string]*v1alpha1.QuietHours
	// FindOutbox returns another outbox of the namespace from the cache, or nil if there is none. If the function is nil,
	// the outbox waits for no other.
	FindOutbox func(name string) *v1alpha1.NotificationOutbox
	// ListRepeats returns cached repeats with the outbox's item and provider. It may omit some, and it may be nil.
	ListRepeats func() []v1alpha1.NotificationOutbox
	// CanUpdate reports whether a receipt identifies a ticket at the provider's current URL. If it is nil, every receipt does.
	CanUpdate func(receipt string) bool
	// ResolvedIncident is the key of the incident that the payload of a deletion resolve resolves, or "" if it does anything
	// else.
	ResolvedIncident string
	// Now is the time of the decision.
	Now time.Time
}

// Decision is the result of Decide.
type Decision struct {
	// Action is the next step.
	Action Action
	// At is the time for the actions that have one. Zero means never. RecordWait may requeue an outbox sooner.
	At time.Time
	// Cause is set for Wait.
	Cause Cause
	// Phase and Reason are set for Finish.
	Phase  v1alpha1.OutboxPhase
	Reason string
	// Message is set if it adds to the cause or the reason, and always for a blocking cause.
	Message conditions.Message
}

// Decide returns the next step for an outbox. The order of the checks is the policy: the first one that returns a
// decision wins, and the notification is sent only if none does.
func Decide(f Facts) Decision {
	d := decideIgnoringOrder(f)
	if d.Action == Attempt {
		if wait, isWaiting := checkOrder(f); isWaiting {
			return wait
		}
	}
	return d
}

func decideIgnoringOrder(f Facts) Decision {
	isRevivable := canRevive(f)
	switch {
	case f.Outbox.DeletionTimestamp != nil:
		return Decision{Action: Ignore}
	case isRevivable && !f.Now.Before(earliestRevival(f.Outbox)):
		return Decision{Action: Revive}
	case f.Outbox.Annotations[v1alpha1.AnnotationDecision] != "":
		return Decision{Action: ApplyDecision}
	case IsDeletionResolve(f.Outbox):
		return decideDeletionResolve(f)
	case isRevivable:
		return WaitFor(CauseRevival, earliestRevival(f.Outbox))
	case apiutil.IsFinished(&f.Outbox.Status):
		return decideCollection(f)
	}
	return runChecks(f,
		checkIntent, checkReplaced, checkSuppression, checkProvider, checkRestored, checkDeadline, checkQuietHours, checkBackoff)
}

// runChecks returns the decision of the first check that has one, and otherwise Attempt.
func runChecks(f Facts, checks ...func(Facts) (Decision, bool)) Decision {
	for _, check := range checks {
		if d, isDecided := check(f); isDecided {
			return d
		}
	}
	return Decision{Action: Attempt}
}

// checkIntent verifies that the item has an intent for the outbox (I2). An outbox that was attempted or has a manual
// decision is exempt, because its intent may have been pruned with an earlier occurrence.
func checkIntent(f Facts) (Decision, bool) {
	if !isWellFormed(f.Outbox) {
		return blockWith(CauseNotRequested, conditions.NotRequested), true
	}
	if f.Item == nil {
		return requireLiveItem(f, finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonWorkItemGone)), true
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
		// Before the outbox was created, the item was completed, the intent finished and was pruned, and the next
		// occurrence started.
		return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonOvertaken), true
	}
	return blockWith(CauseNotRequested, conditions.NotRequested), true
}

// hasCountedAttempt reports whether an attempt was made, which proves that the intent was verified. A single lost
// attempt proves nothing: its holder may have claimed the outbox only to finish it.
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
	isWantedAnyway := facts.IsReplayed || apiutil.TraitsOf(f.Outbox.Spec.Payload.Format).WantsEveryEvent
	facts.MustBeCurrent = !isWantedAnyway || wasDelayedByQuietHours(f.Outbox)
	switch result := intent.Evaluate(facts, in); result.Action {
	case intent.Suppress:
		// Inserting a step moves the others beyond status.escalationLevel until the controller has seen the edit.
		isLevelStale := len(f.Item.Spec.Escalations) > 0 && f.Item.Status.ObservedGeneration != f.Item.Generation
		if isLevelStale && result.Reason == v1alpha1.ReasonNoLongerNotified {
			return WaitFor(CauseItemStatus, time.Time{}), true
		}
		return finishAs(v1alpha1.OutboxSuperseded, result.Reason), true
	case intent.Wait:
		return WaitFor(CauseSnooze, result.Until), true
	case intent.Send:
	}
	return Decision{}, false
}

// checkProvider blocks the outbox if its provider is missing, suspended, misconfigured or paused until it is fixed.
func checkProvider(f Facts) (Decision, bool) {
	p := f.Provider
	name := f.Outbox.Spec.ProviderName
	if p == nil {
		hint := conditions.SharingHint(f.Outbox.Namespace, f.CannotReadNamespaces, name)
		return blockWith(CauseProviderNotFound, conditions.AwaitingProvider.With(name).Append(hint)), true
	}
	if p.Spec.Suspend {
		return blockWith(CauseProviderSuspended, conditions.ProviderSuspended.With(name)), true
	}
	if format := f.Outbox.Spec.Payload.Format; p.Spec.Type != format {
		return blockWith(CauseFormatMismatch, conditions.FormatMismatch.With(name, string(format), string(p.Spec.Type))), true
	}
	ready := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionReady)
	isNotReady := ready != nil && ready.Status == metav1.ConditionFalse && ready.ObservedGeneration == p.Generation
	if isNotReady && isConfigurationProblem(ready.Reason) && !providerhealth.IsMisreportedAsInvalid(p) {
		return blockWith(Cause(ready.Reason), NotReadyMessage(f.Outbox, ready.Reason, ready.Message)), true
	}
	if pause := f.Pause; pause != nil && providerhealth.NeedsFix(pause) && !IsReplayedSincePause(f.Outbox, pause) {
		until := apiutil.TimeOf(pause.Until)
		if isPausedByOwnAttempt(&f.Outbox.Status) {
			// The last attempt has already recorded the reason and paused the retry deadline.
			return WaitFor(CauseProbe, until), true
		}
		return WaitFor(CauseProviderNotReady, until).WithMessage(conditions.ProviderNotReady.With(name, pause.Reason)), true
	}
	return Decision{}, false
}

// IsReplayedSincePause reports whether a user replayed an outbox after its provider was paused, and nothing has blocked
// it since. The outbox then probes the provider, unless the endpoint is gone. The two times may come from different
// clocks, which can cost an extra attempt or a longer wait.
func IsReplayedSincePause(ob *v1alpha1.NotificationOutbox, pause *v1alpha1.ProviderPause) bool {
	if pause.Until == nil {
		return false // The endpoint is gone.
	}
	if StateOf(ob) != StateReplayed {
		return false
	}
	if ob.Status.ExcusedSince != nil {
		return false // A replay clears this field, so the outbox was blocked afterwards.
	}
	return !ob.Status.Decision.Time.Before(pause.Since)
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

// checkDeadline ends the retries of an outbox. It dead-letters the outbox after a permanent rejection that the provider
// turns out not to have caused, or at the retry deadline. It holds the outbox after an ambiguous outcome if the
// provider specifies onAmbiguous: Hold.
func checkDeadline(f Facts) (Decision, bool) {
	st := &f.Outbox.Status
	if StateOf(f.Outbox) == StateAwaitingAttribution && !providerhealth.IsFixedSinceAttempt(st, f.Provider) {
		at := st.LastAttempt.FinishTime.Add(providerhealth.AttributionDelay)
		if f.Now.Before(at) {
			return WaitFor(CauseAttribution, at), true
		}
		if !f.RejectsAll { // Otherwise the provider may be at fault, so retry like the later rejections.
			return finishAs(v1alpha1.OutboxDeadLettered, st.LastAttempt.Reason).
				WithMessage(conditions.Message{apiutil.DeliveredCondition(st).Message}), true
		}
	}
	wasAmbiguous := st.LastAttempt != nil && st.LastAttempt.Outcome == v1alpha1.OutcomeAmbiguous
	if wasAmbiguous && HoldsAmbiguous(f) && StateOf(f.Outbox) != StateReplayed {
		return finishAs(v1alpha1.OutboxHeld, v1alpha1.ReasonAmbiguousOutcome), true
	}
	if at, counting := RetryDeadline(st, f.Provider.Spec.Retry, f.Now); counting && !f.Now.Before(at) {
		return endAtDeadline(st), true
	}
	return Decision{}, false
}

// checkBackoff delays the outbox until its next attempt is due.
func checkBackoff(f Facts) (Decision, bool) {
	at := NextAttempt(f)
	if !f.Now.Before(at) {
		return Decision{}, false
	}
	if f.Pause != nil && at.Equal(apiutil.TimeOf(f.Pause.Until)) {
		return WaitForAttempt(f, CauseRetryAfter, at), true
	}
	return WaitForAttempt(f, CauseBackoff, at), true
}

// NextAttempt returns the earliest time that the backoff and the provider's pause allow for the next attempt, or f.Now.
// The backoff is skipped if the outbox's own attempt paused the provider, or if the provider was fixed since.
//
// An earlier attempt with an unknown outcome is not considered here: its claim has to expire before the next attempt.
func NextAttempt(f Facts) time.Time {
	st := &f.Outbox.Status
	at := f.Now
	if StateOf(f.Outbox) != StateAwaitingFix && !providerhealth.IsFixedSinceAttempt(st, f.Provider) {
		at = datetime.Later(at, apiutil.TimeOf(st.NextAttemptTime))
	}
	pause := f.Pause
	if pause == nil || pause.Until == nil {
		return at
	}
	if providerhealth.NeedsFix(pause) && IsReplayedSincePause(f.Outbox, pause) {
		return at // The replay probes the provider.
	}
	return datetime.Later(at, pause.Until.Time)
}

// requireLiveItem returns d unless it rests on a cached item.
func requireLiveItem(f Facts, d Decision) Decision {
	if !f.IsItemLive {
		return Decision{Action: Confirm}
	}
	return d
}

// finishAs returns the decision to finish an outbox without an attempt.
func finishAs(phase v1alpha1.OutboxPhase, reason string) Decision {
	return Decision{Action: Finish, Phase: phase, Reason: reason}
}

// WithMessage returns the decision with a message for the Delivered condition.
func (d Decision) WithMessage(message conditions.Message) Decision {
	d.Message = message
	return d
}
