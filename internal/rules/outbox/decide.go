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
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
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
	// LastAccepted is the start of the last request of this process that the provider has accepted, or zero.
	LastAccepted time.Time
	// Quiet holds the quiet hours of the item's providers; see QuietHours.
	Quiet map[string]*v1alpha1.QuietHours
	// FindOutbox returns another outbox of the namespace from the cache, or nil if there is none. If the function is nil,
	// the outbox waits for no other.
	FindOutbox func(name string) *v1alpha1.NotificationOutbox
	// ListRepeats returns cached repeats with the outbox's item and provider. It may omit some, and it may be nil.
	ListRepeats func() []v1alpha1.NotificationOutbox
	// CanUpdate reports whether a receipt identifies a ticket at the provider's current URL. If it is nil, every receipt does.
	CanUpdate func(receipt string) bool
	// ResolvedIncident is set for a deletion resolve. It is the incident key or ticket key in the payload, or "" if the
	// payload is not a resolve.
	ResolvedIncident string
	// Now is the time of the decision.
	Now time.Time
}

// Decision is the result of Decide.
type Decision struct {
	// Action is the next step.
	Action Action
	// At is when a Wait ends, or zero if only an event can end it. RecordWait may requeue an outbox sooner. For Collect, it
	// is when the TTL expired, if a TTL applies.
	At time.Time
	// Cause is set for Wait.
	Cause Cause
	// Phase and Reason are set for Finish.
	Phase  v1alpha1.OutboxPhase
	Reason string
	// Message is set if it adds to the cause or the reason, and always for a blocking cause.
	Message string
}

// Decide returns the next step for an outbox. Notifications of the same item and provider are sent one after another, so an
// outbox that is otherwise ready may have to wait for its turn.
func Decide(f Facts) Decision {
	decision := decideIgnoringOrder(f)
	if decision.Action != Attempt {
		return decision
	}
	if wait, isWaiting := checkOrder(f); isWaiting {
		return wait
	}
	// The cache can change during a decision. A later notification that was in flight during the first checks may have been
	// delivered by the time of checkOrder, and must not be followed by this older one.
	return runChecks(f, checkReplaced, checkTicketOverwrite)
}

// decideIgnoringOrder returns the next step for an outbox as if no other were ahead of it. The order of the checks is the
// policy: the first one that returns a decision wins, and the notification is sent only if none does.
func decideIgnoringOrder(f Facts) Decision {
	if f.Outbox.DeletionTimestamp != nil {
		return Decision{Action: Ignore}
	}
	// A revival makes a superseded outbox pending again. It comes before a user's manual decision, such as Abandon:
	// ValidateDecision rejects that decision for a superseded outbox, but accepts it for a pending one.
	if canRevive(f) {
		return Decision{Action: Revive}
	}
	if f.Outbox.Annotations[v1alpha1.AnnotationDecision] != "" {
		return Decision{Action: ApplyDecision}
	}
	if IsDeletionResolve(f.Outbox) {
		return decideDeletionResolve(f) // It has no intent and outlives its item, so it has its own rules.
	}
	if apiutil.IsFinished(&f.Outbox.Status) {
		return decideCollection(f)
	}
	return runChecks(f,
		checkIntent, checkReplaced, checkTicketOverwrite, checkSuppression, checkReplay, // Is the notification still wanted?
		checkProvider,
		checkRestored, checkAttribution, checkAmbiguous, checkDeadline, // Must the attempts stop?
		checkQuietHours, checkBackoff, // Is the next attempt due?
	)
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

// checkIntent stops an outbox that has no matching intent in its item's status (I2), such as an outbox that a user has
// created. It also supersedes an outbox whose item is gone.
func checkIntent(f Facts) (Decision, bool) {
	if !isWellFormed(f.Outbox) {
		return blockWith(CauseNotRequested, conditions.NotRequested), true
	}
	if f.Item == nil {
		// The cache may not show a new item yet, so only the API server can prove that the item is gone.
		return requireUncachedItem(f, finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonWorkItemGone)), true
	}
	if hasCountedAttempt(&f.Outbox.Status) || isReplayed(f.Outbox) {
		// A retry or a replay is not checked. The item removes the intents of earlier occurrences, so a valid outbox may
		// have none by now.
		return Decision{}, false
	}
	notification := f.Item.Status.Notification(f.Outbox.Name)
	if notification != nil && MatchesIntent(f.Outbox, f.Item, notification) {
		return Decision{}, false
	}
	if !f.IsItemLive {
		return Decision{Action: Confirm}, true // The cache may not show a new intent yet.
	}
	if notification == nil && f.Outbox.Spec.Occurrence < f.Item.Status.Occurrence {
		// The outbox was created late. Meanwhile the item was completed, pruned the intent and became overdue again.
		return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonOvertaken), true
	}
	return blockWith(CauseNotRequested, conditions.NotRequested), true
}

// hasCountedAttempt reports whether an outbox has certainly had an attempt, and so has passed checkIntent before. A lost
// first attempt is not certain, because it is inferred from a Lease. A replica also creates a Lease to finish an outbox
// without sending it.
func hasCountedAttempt(st *v1alpha1.NotificationOutboxStatus) bool {
	return st.Attempts > 1 || (st.Attempts == 1 && apiutil.LastAttemptReason(st) != v1alpha1.ReasonHolderLost)
}

// FindIntent returns the intent of an outbox whose item exists. checkIntent lets a retry or a replay pass after its intent
// was pruned. The intent is then rebuilt from the outbox, and is assumed to be about the current deadline unless it names
// another due time.
func FindIntent(f Facts) *v1alpha1.Intent {
	if listed := f.Item.Status.Notification(f.Outbox.Name); listed != nil {
		return listed
	}
	rebuilt := intent.New(intent.IdentityOf(f.Outbox), f.Now)
	if intent.IsFollowUp(rebuilt.Transition) && rebuilt.Occurrence < f.Item.Status.Occurrence {
		return &rebuilt // The deadline stays unknown, so that last year's closing cannot match this year's ticket.
	}
	_, due, isReminder := intent.ParseReminder(&rebuilt)
	if !isReminder || due.Equal(apiutil.TimeOf(deadline.CurrentDueTime(f.Item))) {
		rebuilt.Deadline = f.Item.Status.Deadline
	}
	return &rebuilt
}

// checkSuppression supersedes a notification that the item no longer needs, for example because it was completed. It also
// delays a reminder during a snooze. intent.Evaluate has the rules.
func checkSuppression(f Facts) (Decision, bool) {
	notification := FindIntent(f)
	facts := intent.NewFacts(f.Item, f.Now)
	facts.Provider.SendsResolved = sendsResolved(f.Provider)
	isEvent := apiutil.TraitsOf(f.Outbox.Spec.Payload.Format).WantsEveryEvent
	facts.IsReplayedEvent = isEvent && isReplayed(f.Outbox)
	facts.MustBeCurrent = !isEvent || wasDelayedByQuietHours(f.Outbox) || hasFailedForADay(&f.Outbox.Status)
	switch result := intent.Evaluate(facts, notification); result.Action {
	case intent.Suppress:
		// NoLongerNotified can be wrong just after an edit. If a user inserts an escalation step, step 1 becomes step 2,
		// but status.escalationLevel is still 1. The step then seems not to have fired, until the WorkItem controller
		// updates the status.
		isLevelStale := len(f.Item.Settings().Escalations) > 0 && f.Item.Status.ObservedGeneration != f.Item.Generation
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
	provider := f.Provider
	name := f.Outbox.Spec.ProviderName
	if provider == nil {
		hint := conditions.SharingHint(f.Outbox.Namespace, f.CannotReadNamespaces, name)
		return blockWith(CauseProviderNotFound, conditions.AwaitingProvider.With(name)+hint), true
	}
	if provider.Spec.Suspend {
		return blockWith(CauseProviderSuspended, conditions.ProviderSuspended.With(name)), true
	}
	if format := f.Outbox.Spec.Payload.Format; provider.Spec.Type != format {
		// The provider's type has changed since the payload was rendered.
		return blockWith(CauseFormatMismatch, conditions.FormatMismatch.With(name, string(format), string(provider.Spec.Type))), true
	}
	if problem := findConfigurationProblem(provider); problem != nil {
		return blockWith(Cause(problem.Reason), NotReadyMessage(f.Outbox, problem.Reason, problem.Message)), true
	}
	return checkPause(f)
}

// findConfigurationProblem returns the provider's Ready condition if it reports a fault in the current spec or in a Secret.
// Otherwise it returns nil.
func findConfigurationProblem(provider *v1alpha1.NotificationProvider) *metav1.Condition {
	ready := meta.FindStatusCondition(provider.Status.Conditions, v1alpha1.ConditionReady)
	if ready == nil || ready.Status != metav1.ConditionFalse {
		return nil
	}
	if ready.ObservedGeneration != provider.Generation {
		return nil // The spec has changed since, which may have fixed the problem.
	}
	if !isConfigurationProblem(ready.Reason) {
		return nil
	}
	return ready
}

// checkPause delays the outbox while its provider is paused for a fault that a user has to fix.
func checkPause(f Facts) (Decision, bool) {
	pause := ApplicablePause(f)
	if pause == nil {
		return Decision{}, false
	}
	if !providerhealth.NeedsFix(pause) {
		return Decision{}, false // The receiver has asked for this pause with Retry-After; see checkBackoff.
	}
	if IsReplayedSincePause(f.Outbox, pause) {
		return Decision{}, false // The replay tests whether the provider works again.
	}
	until := apiutil.TimeOf(pause.Until) // It is zero if only a change of the configuration ends the pause.
	if isPausedByOwnAttempt(&f.Outbox.Status) {
		// This outbox's own attempt caused the pause, and its status already shows why. CauseProbe keeps that status.
		return WaitFor(CauseProbe, until), true
	}
	message := conditions.ProviderNotReady.With(f.Outbox.Spec.ProviderName, pause.Reason)
	return WaitFor(CauseProviderNotReady, until).WithMessage(message), true
}

// IsReplayedSincePause reports whether a user replayed an outbox after its provider was paused. Such an outbox gets an
// attempt despite the pause, which shows whether the provider works again.
func IsReplayedSincePause(ob *v1alpha1.NotificationOutbox, pause *v1alpha1.ProviderPause) bool {
	if pause.Until == nil {
		return false // The endpoint is gone, so only a change of the configuration ends the pause.
	}
	if StateOf(ob) != StateReplayed {
		return false
	}
	if ob.Status.ExcusedSince != nil {
		return false // The retry deadline was paused after the replay, so the outbox is blocked again.
	}
	// Different replicas may have written the two times. Clock skew can cause an extra attempt or a longer wait.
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

// checkAttribution decides whether a permanent rejection, such as HTTP 400, is the fault of the notification or of the
// provider. It first waits briefly for the results of other notifications. If the receiver rejects those too, the outbox is
// retried. Otherwise the outbox is dead-lettered.
func checkAttribution(f Facts) (Decision, bool) {
	st := &f.Outbox.Status
	if StateOf(f.Outbox) != StateAwaitingAttribution {
		return Decision{}, false
	}
	if providerhealth.IsFixedSinceAttempt(st, f.Provider) {
		return Decision{}, false // A retry may succeed with the new configuration.
	}
	waitEnd := st.LastAttempt.FinishTime.Add(providerhealth.AttributionDelay)
	if f.Now.Before(waitEnd) {
		return WaitFor(CauseAttribution, waitEnd), true
	}
	if f.RejectsAll {
		return Decision{}, false // The provider may be at fault, so the notification is retried.
	}
	// Keep the message that RecordOutcome wrote, which has the receiver's response and any advice.
	rejection := apiutil.DeliveredCondition(st).Message
	return finishAs(v1alpha1.OutboxDeadLettered, st.LastAttempt.Reason).WithMessage(rejection), true
}

// checkAmbiguous holds an outbox whose last attempt was ambiguous, if the provider has onAmbiguous: Hold.
func checkAmbiguous(f Facts) (Decision, bool) {
	last := f.Outbox.Status.LastAttempt
	wasAmbiguous := last != nil && last.Outcome == v1alpha1.OutcomeAmbiguous
	if !wasAmbiguous || !HoldsAmbiguous(f) {
		return Decision{}, false
	}
	if StateOf(f.Outbox) == StateReplayed {
		return Decision{}, false // A user has accepted the risk of a duplicate.
	}
	return finishAs(v1alpha1.OutboxHeld, v1alpha1.ReasonAmbiguousOutcome), true
}

// checkDeadline dead-letters an outbox whose retry deadline has passed, unless it has a retry left.
func checkDeadline(f Facts) (Decision, bool) {
	expiry, expires := Expiry(f)
	if expires && !f.Now.Before(expiry) {
		return endAtDeadline(&f.Outbox.Status), true
	}
	return Decision{}, false
}

// checkBackoff delays the outbox until its next attempt is due.
func checkBackoff(f Facts) (Decision, bool) {
	at := NextAttempt(f)
	if !f.Now.Before(at) {
		return Decision{}, false
	}
	endsWithPause := ApplicablePause(f) != nil && at.Equal(apiutil.TimeOf(f.Pause.Until))
	if endsWithPause {
		// The receiver has asked for this pause with Retry-After. checkPause has already handled a pause that needs a fix.
		return WaitForAttempt(f, CauseRetryAfter, at), true
	}
	return WaitForAttempt(f, CauseBackoff, at), true
}

// NextAttempt returns the earliest time for the next attempt: when both the outbox's backoff and the provider's pause have
// ended. The result is never before f.Now.
//
// NextAttempt does not consider claims. After an attempt with an unknown outcome, the caller must also wait until the claim
// of that attempt has expired.
func NextAttempt(f Facts) time.Time {
	st := &f.Outbox.Status
	at := f.Now
	// The backoff does not apply if the outbox only waits for a fix of the provider. It also does not apply if the
	// provider's configuration has changed since the last attempt.
	skipsBackoff := StateOf(f.Outbox) == StateAwaitingFix || providerhealth.IsFixedSinceAttempt(st, f.Provider)
	if !skipsBackoff && !hasRecovered(f) {
		at = datetime.Later(at, apiutil.TimeOf(st.NextAttemptTime))
	}
	pause := ApplicablePause(f)
	if pause == nil || pause.Until == nil {
		return at // No pause has an end to wait for. checkPause blocks the outbox during an endless one.
	}
	if providerhealth.NeedsFix(pause) && IsReplayedSincePause(f.Outbox, pause) {
		return at // The replay tests whether the provider works again.
	}
	return datetime.Later(at, pause.Until.Time)
}

// requireUncachedItem returns the decision only if the item was read from the API server. If the item came from the cache,
// which may be stale, it returns Confirm. The dispatcher then reads the item from the API server and decides again.
func requireUncachedItem(f Facts, decision Decision) Decision {
	if !f.IsItemLive {
		return Decision{Action: Confirm}
	}
	return decision
}

// finishAs returns the decision to finish an outbox without an attempt.
func finishAs(phase v1alpha1.OutboxPhase, reason string) Decision {
	return Decision{Action: Finish, Phase: phase, Reason: reason}
}

// WithMessage returns the decision with a message for the Delivered condition.
func (d Decision) WithMessage(message string) Decision {
	d.Message = message
	return d
}
