// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// Cause is why an outbox waits. A cause that the status records has the value of its reason.
type Cause string

// The causes that a condition records. The API documents their reasons.
const (
	CauseNotRequested      Cause = v1alpha1.ReasonNotRequested
	CauseClaimRefused      Cause = v1alpha1.ReasonClaimRefused
	CauseProviderNotFound  Cause = v1alpha1.ReasonProviderNotFound
	CauseProviderSuspended Cause = v1alpha1.ReasonProviderSuspended
	CauseProviderNotReady  Cause = v1alpha1.ReasonProviderNotReady
	CauseFormatMismatch    Cause = v1alpha1.ReasonFormatMismatch
	CauseSpecInvalid       Cause = v1alpha1.ReasonSpecInvalid
	CauseSecretNotFound    Cause = v1alpha1.ReasonSecretNotFound
	CauseSecretInvalid     Cause = v1alpha1.ReasonSecretInvalid
	CauseSecretForbidden   Cause = v1alpha1.ReasonSecretForbidden
	CauseQuietHours        Cause = v1alpha1.ReasonQuietHours
	CauseFailingSibling    Cause = v1alpha1.ReasonWaitingForOrder
	CauseRateLimit         Cause = v1alpha1.ReasonWaitingForRateLimit
	CauseDormant           Cause = v1alpha1.ReasonAwaitingDeletion
	CauseActivation        Cause = v1alpha1.ReasonResolvingAfterDeletion
)

// The causes that no condition records.
const (
	CauseSnooze         Cause = "Snooze"         // The item's snooze delays a reminder.
	CauseItemStatus     Cause = "ItemStatus"     // The escalation steps may have been edited, and the item's status is stale.
	CauseBackoff        Cause = "Backoff"        // The last attempt failed.
	CauseAttribution    Cause = "Attribution"    // See StateAwaitingAttribution.
	CauseProbe          Cause = "Probe"          // The provider is paused until it accepts a request.
	CauseRetryAfter     Cause = "RetryAfter"     // The receiver has asked for a pause.
	CauseBreaker        Cause = "Breaker"        // The circuit breaker is open.
	CauseEarlierSibling Cause = "EarlierSibling" // An earlier notification of the item is sent first.
	CauseLaterSibling   Cause = "LaterSibling"   // A later notification of the item may replace this one.
	CauseGrouping       Cause = "Grouping"       // The group is still collecting members.
	CauseSlot           Cause = "Slot"           // Other notifications get the provider's slots first.
	CauseQueued         Cause = "Queued"         // The attempt is about to begin, or in flight.
	CauseQueuedRetry    Cause = "QueuedRetry"    // A retry is about to begin, or in flight.
	CauseRetention      Cause = "Retention"      // The outbox has finished, and may not be deleted yet.
)

// effect is what a wait does to the status.
type effect int

const (
	// noChange leaves the status as it is.
	noChange effect = iota
	// resumesDeadline ends an earlier block, so the wait counts towards the retry deadline.
	resumesDeadline
	// pausesDeadline records the cause and pauses the retry deadline.
	pausesDeadline
	// recordsOnly records the cause, and the retry deadline continues.
	recordsOnly
)

// causes classifies each cause once, so that the dispatcher, the views and the metrics agree.
var causes = map[Cause]struct {
	effect effect
	names  Names
}{
	CauseNotRequested: {recordsOnly, Names{
		NoticeWaiting, ObstacleRefused, v1alpha1.ReasonNotRequested, "",
	}},
	CauseClaimRefused: {recordsOnly, Names{
		NoticeWaiting, ObstacleRefused, v1alpha1.ReasonClaimRefused, v1alpha1.ReasonClaimRefused,
	}},
	CauseProviderNotFound: {pausesDeadline, Names{
		NoticeWaiting, ObstacleProviderNotFound, v1alpha1.ReasonProviderNotFound, v1alpha1.ReasonProviderNotFound,
	}},
	CauseProviderSuspended: {pausesDeadline, Names{
		NoticeSuspended, ObstacleProviderSuspended, v1alpha1.ReasonProviderSuspended, v1alpha1.ReasonProviderSuspended,
	}},
	CauseProviderNotReady: {pausesDeadline, Names{
		NoticeWaiting, ObstacleProviderNotReady, v1alpha1.ReasonProviderNotReady, v1alpha1.ReasonProviderNotReady,
	}},
	CauseFormatMismatch: {pausesDeadline, Names{
		NoticeWaiting, ObstacleProviderNotReady, v1alpha1.ReasonFormatMismatch, v1alpha1.ReasonFormatMismatch,
	}},
	CauseSpecInvalid: {pausesDeadline, Names{
		NoticeWaiting, ObstacleProviderNotReady, v1alpha1.ReasonSpecInvalid, v1alpha1.ReasonProviderNotReady,
	}},
	CauseSecretNotFound: {pausesDeadline, Names{
		NoticeWaiting, ObstacleProviderNotReady, v1alpha1.ReasonSecretNotFound, v1alpha1.ReasonProviderNotReady,
	}},
	CauseSecretInvalid: {pausesDeadline, Names{
		NoticeWaiting, ObstacleProviderNotReady, v1alpha1.ReasonSecretInvalid, v1alpha1.ReasonProviderNotReady,
	}},
	CauseSecretForbidden: {pausesDeadline, Names{
		NoticeWaiting, ObstacleProviderNotReady, v1alpha1.ReasonSecretForbidden, v1alpha1.ReasonProviderNotReady,
	}},
	CauseQuietHours: {pausesDeadline, Names{
		NoticeQuiet, ObstacleQuietHours, v1alpha1.ReasonQuietHours, "",
	}},
	CauseFailingSibling: {pausesDeadline, Names{
		NoticePending, ObstacleAttemptFailed, v1alpha1.ReasonWaitingForOrder, "",
	}},
	CauseBackoff:        {resumesDeadline, Names{NoticeRetrying, ObstacleAttemptFailed, FindingBackingOff, ""}},
	CauseRetryAfter:     {resumesDeadline, Names{NoticePending, ObstaclePending, FindingThrottled, ""}},
	CauseBreaker:        {resumesDeadline, Names{NoticePending, ObstaclePending, FindingBreakerOpen, ""}},
	CauseRateLimit:      {resumesDeadline, Names{NoticePending, ObstacleRateLimited, v1alpha1.ReasonWaitingForRateLimit, ""}},
	CauseGrouping:       {resumesDeadline, Names{NoticePending, ObstacleGrouping, FindingWaitingForGroup, ""}},
	CauseSlot:           {resumesDeadline, Names{NoticePending, ObstaclePending, FindingSlotsFull, ""}},
	CauseSnooze:         {noChange, Names{NoticeNotDue, "", FindingSnoozed, ""}},
	CauseAttribution:    {noChange, Names{NoticeRetrying, ObstacleAttemptFailed, FindingBackingOff, ""}},
	CauseProbe:          {noChange, Names{NoticeWaiting, ObstacleAttemptFailed, v1alpha1.ReasonProviderNotReady, ""}},
	CauseEarlierSibling: {noChange, Names{NoticePending, ObstaclePending, v1alpha1.ReasonWaitingForOrder, ""}},
	CauseLaterSibling:   {noChange, Names{NoticePending, ObstaclePending, v1alpha1.ReasonOutdated, ""}},
	CauseItemStatus:     {noChange, Names{NoticePending, ObstaclePending, FindingExpected, ""}},
	CauseQueued:         {noChange, Names{NoticePending, ObstaclePending, FindingExpected, ""}},
	CauseQueuedRetry:    {noChange, Names{NoticePending, ObstacleAttemptFailed, FindingExpected, ""}},
	// No view reports these as a delay.
	CauseDormant: {}, CauseActivation: {}, CauseRetention: {},
}

// Names returns the public names of a cause.
func (c Cause) Names() Names { return causes[c].names }

// IsBlocking reports whether a cause is a block: it prevents any attempt, and the Delivered condition shows it as its
// reason. A suspended provider and quiet hours are blocks, but a backoff is not.
func (c Cause) IsBlocking() bool {
	return causes[c].effect == pausesDeadline || causes[c].effect == recordsOnly
}

// AwaitsOnlyAttempt reports whether an outbox with this cause only waits for its turn, as in a backoff or a rate limit.
// Such a wait ends without a change to any object.
func (c Cause) AwaitsOnlyAttempt() bool { return causes[c].effect == resumesDeadline }

// RecordedCause returns why an unfinished outbox waits, as far as its status shows.
func RecordedCause(ob *v1alpha1.NotificationOutbox) Cause {
	cause := Cause(apiutil.DeliveredCondition(&ob.Status).Reason)
	// Delivered keeps a reason such as ProviderSuspended until the next attempt, even after the provider is resumed. The
	// block has ended if the retry deadline is no longer paused, or if the outbox now waits for the rate limit.
	isDeadlineResumed := causes[cause].effect == pausesDeadline && ob.Status.ExcusedSince == nil
	hasBlockEnded := isDeadlineResumed || IsRateLimited(&ob.Status)
	if cause.IsBlocking() && !hasBlockEnded {
		return cause
	}
	return unblockedCause(ob)
}

// CurrentCause returns why an unfinished outbox waits now. It checks RecordedCause against the provider, because the status
// can be out of date. For example, it still shows ProviderSuspended while the outbox of a resumed provider waits for a slot.
//
// The provider must not be nil. The outbox needs no payload body.
func CurrentCause(f Facts) Cause {
	recorded := RecordedCause(f.Outbox)
	if recorded == CauseProviderNotFound && apiutil.IsCrossNamespace(f.Outbox.Namespace, f.Outbox.Spec.ProviderName) {
		return recorded // The provider exists, but may not be shared with the outbox's namespace.
	}
	if isConfigurationProblem(string(recorded)) {
		ready := meta.FindStatusCondition(f.Provider.Status.Conditions, v1alpha1.ConditionReady)
		// ExcusedSince is when the block began, because such a block pauses the retry deadline.
		isReadyOlderThanBlock := ready == nil || ready.LastTransitionTime.Before(f.Outbox.Status.ExcusedSince)
		if isReadyOlderThanBlock {
			return recorded // The dispatcher can find a missing Secret before the provider's status reports it.
		}
	}
	if recorded == CauseFailingSibling || causes[recorded].effect == recordsOnly {
		return recorded // Another outbox, a missing intent or a denied claim blocks the outbox, regardless of the provider.
	}
	// Any other block comes from the provider or its quiet hours, so these two checks show whether one applies now.
	if decision := runChecks(f, checkProvider, checkQuietHours); decision.Cause != "" {
		return decision.Cause
	}
	return unblockedCause(f.Outbox)
}

// unblockedCause returns what an outbox waits for, assuming that nothing blocks it; see Cause.IsBlocking.
func unblockedCause(ob *v1alpha1.NotificationOutbox) Cause {
	state := StateOf(ob)
	if state == StateAwaitingFix {
		return CauseProbe // The outbox is retried as soon as the paused provider allows a request.
	}
	if state == StateAwaitingAttribution {
		return CauseAttribution
	}
	if state == StateBackingOff {
		// The backoff is checked before the rate limit. Otherwise a failing provider whose retries use up the limit would
		// be reported as rate limited and not as failing.
		return CauseBackoff
	}
	if IsRateLimited(&ob.Status) {
		return CauseRateLimit
	}
	if ob.Status.Attempts > 0 {
		return CauseQueuedRetry
	}
	return CauseQueued
}

// wasDelayedByQuietHours reports whether the Delivered condition has the reason QuietHours. The reason stays after the
// quiet hours end, and a later wait in a queue must not overwrite it. checkSuppression and isReplaceable need it to drop a
// delayed webhook event that has become obsolete.
func wasDelayedByQuietHours(ob *v1alpha1.NotificationOutbox) bool {
	return ob != nil && apiutil.DeliveredCondition(&ob.Status).Reason == v1alpha1.ReasonQuietHours
}
