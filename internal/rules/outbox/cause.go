// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// Cause is why an outbox waits. A cause that the status records has the value of its reason.
type Cause string

// The causes that the status records. The API documents their reasons.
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

// The causes that are not worth a write.
const (
	CauseSnooze         Cause = "Snooze"         // The item's snooze delays a reminder.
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
	CauseQueuedRetry    Cause = "QueuedRetry"    // The same after an earlier attempt.
	CauseRevival        Cause = "Revival"        // See earliestRevival.
	CauseRetention      Cause = "Retention"      // The outbox has finished, and may not be deleted yet.
)

// effect is what a wait does to the status.
type effect int

const (
	// keeps changes nothing.
	keeps effect = iota
	// runs ends an earlier block, so the wait counts towards the retry deadline.
	runs
	// blocks records the cause and pauses the retry deadline.
	blocks
	// stalls records the cause, and the retry deadline continues.
	stalls
)

// Words are the public names of a cause.
type Words struct {
	// Notice is shown by list and the board. Obstacle is the reason label of the metrics. Finding is the state in explain.
	Notice, Obstacle, Finding string
	// Unresolved is the reason of the IncidentUnresolved condition, if the cause alone justifies one.
	Unresolved string
}

// causes classifies each cause once, so that the dispatcher, the views and the metrics agree.
var causes = map[Cause]struct {
	effect effect
	words  Words
}{
	CauseNotRequested:      {stalls, Words{"Waiting", "OutboxRefused", "NotRequested", ""}},
	CauseClaimRefused:      {stalls, Words{"Waiting", "OutboxRefused", "ClaimRefused", "ClaimRefused"}},
	CauseProviderNotFound:  {blocks, Words{"Waiting", "ProviderNotFound", "ProviderNotFound", "ProviderNotFound"}},
	CauseProviderSuspended: {blocks, Words{"Suspended", "ProviderSuspended", "ProviderSuspended", "ProviderSuspended"}},
	CauseProviderNotReady:  {blocks, Words{"Waiting", "ProviderNotReady", "ProviderNotReady", "ProviderNotReady"}},
	CauseFormatMismatch:    {blocks, Words{"Waiting", "ProviderNotReady", "FormatMismatch", "FormatMismatch"}},
	CauseSpecInvalid:       {blocks, Words{"Waiting", "ProviderNotReady", "SpecInvalid", "ProviderNotReady"}},
	CauseSecretNotFound:    {blocks, Words{"Waiting", "ProviderNotReady", "SecretNotFound", "ProviderNotReady"}},
	CauseSecretInvalid:     {blocks, Words{"Waiting", "ProviderNotReady", "SecretInvalid", "ProviderNotReady"}},
	CauseSecretForbidden:   {blocks, Words{"Waiting", "ProviderNotReady", "SecretForbidden", "ProviderNotReady"}},
	CauseQuietHours:        {blocks, Words{"Quiet", "QuietHours", "QuietHours", ""}},
	CauseFailingSibling:    {blocks, Words{"Pending", "AttemptFailed", "WaitingForOrder", ""}},
	CauseBackoff:           {runs, Words{"Retrying", "AttemptFailed", "BackingOff", ""}},
	CauseRetryAfter:        {runs, Words{"Pending", "Pending", "Throttled", ""}},
	CauseBreaker:           {runs, Words{"Pending", "Pending", "BreakerOpen", ""}},
	CauseRateLimit:         {runs, Words{"Pending", "RateLimited", "WaitingForRateLimit", ""}},
	CauseGrouping:          {runs, Words{"Pending", "Grouping", "WaitingForGroup", ""}},
	CauseSlot:              {runs, Words{"Pending", "Pending", "SlotsFull", ""}},
	CauseSnooze:            {keeps, Words{"NotDue", "", "Snoozed", ""}},
	CauseAttribution:       {keeps, Words{"Retrying", "AttemptFailed", "BackingOff", ""}},
	CauseProbe:             {keeps, Words{"Waiting", "AttemptFailed", "ProviderNotReady", ""}},
	CauseEarlierSibling:    {keeps, Words{"Pending", "Pending", "WaitingForOrder", ""}},
	CauseLaterSibling:      {keeps, Words{"Pending", "Pending", "Outdated", ""}},
	CauseQueued:            {keeps, Words{"Pending", "Pending", "Expected", ""}},
	CauseQueuedRetry:       {keeps, Words{"Pending", "AttemptFailed", "Expected", ""}},
	// No view reports these as a delay.
	CauseDormant: {}, CauseActivation: {}, CauseRevival: {}, CauseRetention: {},
}

// Words returns the public names of a cause.
func (c Cause) Words() Words { return causes[c].words }

// IsBlocking reports whether a cause prevents any attempt, which the Delivered condition then records.
func (c Cause) IsBlocking() bool { return causes[c].effect == blocks || causes[c].effect == stalls }

// AwaitsOnlyAttempt reports whether an outbox with this cause gets its next attempt without any change to an object.
func (c Cause) AwaitsOnlyAttempt() bool { return causes[c].effect == runs }

// RecordedCause returns what the status alone shows about the wait of an unfinished outbox. Delivered keeps the reason of
// a block until the next attempt, but the block has ended once it no longer pauses the retry deadline.
func RecordedCause(ob *v1alpha1.NotificationOutbox) Cause {
	c := Cause(apiutil.DeliveredCondition(&ob.Status).Reason)
	hasEnded := IsRateLimited(&ob.Status) || (causes[c].effect == blocks && ob.Status.ExcusedSince == nil)
	if c.IsBlocking() && !hasEnded {
		return c
	}
	return UnblockedCause(ob)
}

// UnblockedCause is RecordedCause for an outbox that is known not to be blocked.
func UnblockedCause(ob *v1alpha1.NotificationOutbox) Cause {
	switch state := StateOf(ob); {
	case state == StateAwaitingFix:
		return CauseProbe
	case state == StateAwaitingAttribution:
		return CauseAttribution
	case state == StateBackingOff: // A provider that fails must alert as such, even if its retries use up the rate limit.
		return CauseBackoff
	case IsRateLimited(&ob.Status):
		return CauseRateLimit
	case ob.Status.Attempts > 0:
		return CauseQueuedRetry
	}
	return CauseQueued
}

// wasDelayedByQuietHours reports whether quiet hours were the last cause to block an outbox. Rules depend on that after
// they have ended, so a wait in a queue does not replace this reason.
func wasDelayedByQuietHours(ob *v1alpha1.NotificationOutbox) bool {
	return ob != nil && apiutil.DeliveredCondition(&ob.Status).Reason == v1alpha1.ReasonQuietHours
}
