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

// awaitsRevival reports whether a superseded outbox must be kept because its notification may be needed again, for example
// when an acknowledgement expires. A deleted outbox would be created again with a newly rendered body. The receiver could
// then get two different bodies under one idempotency key.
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
	// Applies is true while the message is still accurate, for example while the item is overdue in the same occurrence.
	return intent.IsReversible(notification.Reason) && intent.Applies(f.Item, notification)
}

// sendsResolved reports whether a provider gets Cleared notifications. The caller must have applied the defaults of the
// provider type to the spec.
func sendsResolved(provider *v1alpha1.NotificationProvider) bool {
	return provider != nil && provider.Spec.OnEnd.Notifies()
}

// awaitsClearing reports whether an outbox must be kept because a Cleared notification may still follow it. A Cleared is
// sent when the occurrence ends, and needs the receiver's message ID from this outbox.
func awaitsClearing(f Facts) bool {
	if f.Item == nil || !canBeCleared(f) {
		return false
	}
	notification := f.Item.Status.Notification(f.Outbox.Name)
	// A notification that still applies, for example because the item is still overdue, gets its Cleared later.
	stillApplies := notification != nil && intent.Applies(f.Item, notification)
	// A retrigger reuses the incident of an earlier notification. Keeping the earlier outbox is enough.
	if stillApplies && !intent.IsRetrigger(notification) {
		return true
	}
	// The item may already list the Cleared. The outbox is then kept while that Cleared is pending, held or dead-lettered,
	// because it can still be sent.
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
	// A PagerDuty incident stays open if its provider is deleted or changed to another type. A user may restore the
	// provider, and the Cleared is then sent.
	isProviderGone := f.Provider == nil || f.Provider.Spec.Type != f.Outbox.Spec.Payload.Format
	return isProviderGone && apiutil.HasIncident(f.Outbox)
}

// awaitsDecision reports whether a finished outbox must be kept until a user replays it, marks it as sent or abandons it.
// That applies to a Held outbox. It also applies to a dead-lettered resolve, because its incident is still open.
func awaitsDecision(f Facts) bool {
	phase := f.Outbox.Status.Phase
	if phase == v1alpha1.OutboxHeld {
		return true
	}
	isFailedResolve := phase == v1alpha1.OutboxDeadLettered && (apiutil.IsResolve(f.Outbox) || IsDeletionResolve(f.Outbox))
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
		return false // A repeat keeps the full TTL for as long as the item's status lists it.
	}
	return countLaterRepeats(f) >= MaxKeptRepeats
}

// countLaterRepeats returns how many repeats of the same item and provider are newer than the outbox. f.ListRepeats may
// omit some. A count that is too low is safe, because it only delays a deletion.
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
	// The sequence number is stored only in the idempotency key, from which SequenceNumber parses it.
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

// decideCollection decides whether a finished outbox may be deleted. The outbox is kept until its TTL expires, and longer
// if it is still needed. See docs/development/design/0006-outbox-garbage-collection.md.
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
		// The item has not copied the result yet. If the outbox were deleted, the WorkItem controller would create it again.
		// No timer is needed, because the update of the item enqueues its outboxes.
		return Decision{Action: Ignore}
	}
	if awaitsClearing(f) || awaitsRevival(f) {
		return WaitFor(CauseRetention, nextCheck)
	}
	expiry := finishedTime.Add(retentionOf(f))
	if f.Now.Before(expiry) {
		return WaitFor(CauseRetention, apiutil.Earlier(expiry, nextCheck))
	}
	// A deletion cannot be undone, and a stale cache could hide that the item still needs the outbox.
	return requireUncachedItem(f, Decision{Action: Collect, At: expiry})
}

// DefaultTTL is how long a finished outbox is kept if its provider does not exist.
const DefaultTTL = 168 * time.Hour

// MinTTL is the minimum time for which a finished outbox is kept. Its Lease is deleted with it. Without the Lease, a
// replica whose stale cache shows the outbox as unsent could send it again.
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
	// If a superseded notification may have arrived, only its outbox shows that. The item must record the reason GivenUp
	// before the outbox is deleted, or a later revival could send a duplicate.
	mustRecordGivenUp := intent.IsGivenUp(&item.Status, notification, ob)
	return !mustRecordGivenUp
}
