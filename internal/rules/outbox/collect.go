// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// awaitsRevival reports whether a superseded outbox must be kept for a possible revival. If it were deleted and then created
// again, the receiver could get a different body under a key that it has already seen.
func awaitsRevival(f Facts) bool {
	if f.Item == nil {
		return false
	}
	if f.Outbox.Status.Attempts == 0 {
		return false // The receiver has not seen the key.
	}
	notification := f.Item.Status.Notification(f.Outbox.Name)
	if notification == nil || notification.Phase != v1alpha1.NotificationSuperseded {
		return false
	}
	return intent.IsReversible(notification.Reason) && intent.Applies(f.Item, notification)
}

// sendsResolved reports whether a provider gets Cleared notifications. The caller must have applied the defaults of the
// provider type to the spec.
func sendsResolved(provider *v1alpha1.NotificationProvider) bool {
	return provider != nil && provider.Spec.OnEnd == v1alpha1.EndTell
}

// awaitsClearing reports whether an outbox must be kept because a Cleared notification may still follow it. The Cleared
// needs the receiver's message ID, which the outbox stores.
func awaitsClearing(f Facts) bool {
	if f.Item == nil || !canBeCleared(f) {
		return false
	}
	notification := f.Item.Status.Notification(f.Outbox.Name)
	// A notification that still applies, for example because the item is still overdue, gets its Cleared later.
	stillApplies := notification != nil && intent.Applies(f.Item, notification)
	// If several notifications trigger the same incident, it is enough to keep the outbox of the one that opened it.
	if stillApplies && !intent.IsRetrigger(notification) {
		return true
	}
	// If the item already has the Cleared, keep the outbox while that Cleared is pending, or is held or dead-lettered and
	// may be replayed.
	return intent.HasClearing(f.Item.Status.Notifications, f.Outbox.Name, intent.MayLeaveIncidentOpen)
}

// canBeCleared reports whether the provider gets a Cleared for notifications like that of the outbox.
func canBeCleared(f Facts) bool {
	if intent.IsFollowUp(f.Outbox.Spec.Transition) {
		return false // A follow-up has no follow-ups of its own.
	}
	if sendsResolved(f.Provider) {
		return true
	}
	// An incident stays open if its provider is deleted or gets another type, and a user may restore the provider.
	isProviderGone := f.Provider == nil || f.Provider.Spec.Type != f.Outbox.Spec.Payload.Format
	return isProviderGone && apiutil.HasIncident(f.Outbox)
}

// awaitsDecision reports whether a finished outbox must be kept until a user replays or resolves it. That applies to a Held
// outbox, and to a dead-lettered resolve, whose incident is still open.
func awaitsDecision(f Facts) bool {
	phase := f.Outbox.Status.Phase
	if phase == v1alpha1.OutboxHeld {
		return true
	}
	isFailedResolve := phase == v1alpha1.OutboxDeadLettered && apiutil.IsResolve(f.Outbox)
	canReplay := f.Item != nil || IsDeletionResolve(f.Outbox) // Only a deletion resolve is sent without its item.
	return isFailedResolve && canReplay
}

// isExcessRepeat reports whether an outbox is an old repeat, which may be deleted early. Only the newest MaxKeptRepeats are
// kept for the full TTL. Otherwise "repeatEvery: 5m" would keep 2,016 outboxes a week for each item and provider.
func isExcessRepeat(f Facts) bool {
	if f.Outbox.Spec.Transition != v1alpha1.TransitionRepeated {
		return false
	}
	isListedInItem := f.Item != nil && f.Item.Status.Notification(f.Outbox.Name) != nil
	if isListedInItem {
		return false // A repeat is only old once the item has pruned its intent.
	}
	return countLaterRepeats(f) >= MaxKeptRepeats
}

// countLaterRepeats returns how many repeats of the same item and provider are newer than the outbox. The count may be too
// low, which only delays a deletion.
func countLaterRepeats(f Facts) int {
	if f.ListRepeats == nil {
		return 0 // Only the dispatcher lists repeats, because only it deletes outboxes.
	}
	repeats := f.ListRepeats()
	count := 0
	for i := range repeats {
		if compareRepeats(&repeats[i], f.Outbox) > 0 {
			count++
		}
	}
	return count
}

// compareRepeats orders repeats from oldest to newest. It uses the occurrence and the sequence number, which do not depend on
// any clock.
func compareRepeats(a, b *v1alpha1.NotificationOutbox) int {
	number := func(ob *v1alpha1.NotificationOutbox) int {
		return intent.SequenceNumber(&v1alpha1.Intent{IdempotencyKey: ob.Spec.IdempotencyKey, Transition: ob.Spec.Transition})
	}
	return cmp.Or(cmp.Compare(a.Spec.Occurrence, b.Spec.Occurrence), cmp.Compare(number(a), number(b)))
}

// retentionOf returns how long a finished outbox is kept.
func retentionOf(f Facts) time.Duration {
	if isExcessRepeat(f) {
		return MinTTL
	}
	if f.Provider == nil {
		return DefaultTTL
	}
	return max(f.Provider.Spec.TTLAfterFinished.Duration, MinTTL)
}

// decideCollection decides whether a finished outbox may be deleted. It is kept while anything may still need it, and at
// least until its TTL expires. The design note on garbage collection has the details.
func decideCollection(f Facts) Decision {
	// A change of the provider, such as a new TTL, does not enqueue finished outboxes. They are checked hourly instead.
	nextCheck := f.Now.Add(time.Hour)
	if awaitsDecision(f) {
		return WaitFor(CauseRetention, nextCheck)
	}
	finishedTime := f.Outbox.Status.FinishedTime
	if finishedTime == nil {
		return Decision{Action: Ignore} // The TTL has no start.
	}
	if f.Item != nil && !isReported(f.Item, f.Outbox) {
		return Decision{Action: Ignore} // Without the result, the WorkItem controller would create the outbox again.
	}
	if awaitsClearing(f) || awaitsRevival(f) {
		return WaitFor(CauseRetention, nextCheck)
	}
	expiry := finishedTime.Add(retentionOf(f))
	if f.Now.Before(expiry) {
		return WaitFor(CauseRetention, apiutil.Earlier(expiry, nextCheck))
	}
	return requireLiveItem(f, Decision{Action: Collect, At: expiry})
}

// DefaultTTL is how long a finished outbox is kept if its provider does not exist.
const DefaultTTL = 168 * time.Hour

// MinTTL is the minimum time for which a finished outbox is kept. Replicas with a stale cache rely on it.
const MinTTL = 10 * time.Minute

// MaxKeptRepeats is how many repeats of an item to one provider are kept for the provider's TTL. Older ones are kept for
// MinTTL.
const MaxKeptRepeats = 10

// isReported reports whether the item's status has copied everything that it needs from a finished outbox.
func isReported(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox) bool {
	notification := item.Status.Notification(ob.Name)
	if notification == nil {
		return true // There is no intent to update.
	}
	if notification.Phase != v1alpha1.NotificationPhase(ob.Status.Phase) {
		return false
	}
	// A superseded notification that may have arrived must first get the reason GivenUp, which prevents its revival.
	mustRecordGivenUp := intent.IsGivenUp(&item.Status, notification, ob)
	return !mustRecordGivenUp
}
