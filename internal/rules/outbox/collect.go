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

// awaitsRevival reports whether an outbox that was rejected and then superseded may still be revived. It must be kept,
// because a recreated outbox could send a different body under the same key.
func awaitsRevival(f Facts) bool {
	if f.Item == nil || f.Outbox.Status.Attempts == 0 {
		return false
	}
	in := f.Item.Status.Notification(f.Outbox.Name)
	if in == nil || in.Phase != v1alpha1.NotificationSuperseded {
		return false
	}
	return intent.IsReversible(in.Reason) && intent.Applies(f.Item, in)
}

// sendsResolved reports whether a provider gets Cleared notifications. The caller must have applied the defaults of the
// provider type to the spec.
func sendsResolved(provider *v1alpha1.NotificationProvider) bool {
	return provider != nil && provider.Spec.OnEnd == v1alpha1.EndTell
}

// awaitsClearing reports whether a Cleared for this outbox may still have to be sent. The outbox must be kept, because
// it stores the provider's identifier for the message.
func awaitsClearing(f Facts) bool {
	if f.Item == nil || intent.IsFollowUp(f.Outbox.Spec.Transition) {
		return false
	}
	// An incident outlives its provider, which may be restored.
	isProviderGone := f.Provider == nil || f.Provider.Spec.Type != f.Outbox.Spec.Payload.Format
	mayBeCleared := sendsResolved(f.Provider) || (isProviderGone && apiutil.HasIncident(f.Outbox))
	if !mayBeCleared {
		return false
	}
	in := f.Item.Status.Notification(f.Outbox.Name)
	// A retrigger adds nothing to the first trigger.
	stillApplies := in != nil && intent.Applies(f.Item, in) && !intent.IsRetrigger(in)
	return stillApplies || intent.HasClearing(f.Item.Status.Notifications, f.Outbox.Name, intent.MayLeaveIncidentOpen)
}

// awaitsDecision reports whether only a user may release an outbox: it is Held, or it is the dead letter of a resolve that
// can still be replayed.
func awaitsDecision(f Facts) bool {
	phase := f.Outbox.Status.Phase
	if phase == v1alpha1.OutboxHeld {
		return true
	}
	isFailedResolve := phase == v1alpha1.OutboxDeadLettered && apiutil.IsResolve(f.Outbox)
	canReplay := f.Item != nil || IsDeletionResolve(f.Outbox)
	return isFailedResolve && canReplay
}

// isExcessRepeat reports whether an outbox is a repeat that the item's status no longer lists, and that MaxKeptRepeats
// later ones to the same provider have followed.
func isExcessRepeat(f Facts) bool {
	if f.Outbox.Spec.Transition != v1alpha1.TransitionRepeated || f.ListRepeats == nil {
		return false
	}
	if f.Item != nil && f.Item.Status.Notification(f.Outbox.Name) != nil {
		return false
	}
	repeats := f.ListRepeats()
	later := 0
	for i := range repeats {
		if compareRepeats(&repeats[i], f.Outbox) > 0 {
			later++
		}
	}
	return later >= MaxKeptRepeats
}

// compareRepeats orders repeats by occurrence and number, which do not depend on any clock.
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

// decideCollection decides whether a finished outbox may be deleted. The item's status must show its result, and its
// TTL must have expired. The design note on collection gives the reasons.
func decideCollection(f Facts) Decision {
	st := &f.Outbox.Status
	if awaitsDecision(f) {
		return WaitFor(CauseRetention, f.Now.Add(time.Hour))
	}
	if st.FinishedTime == nil {
		return Decision{Action: Ignore}
	}
	if f.Item != nil && !isReported(f.Item, f.Outbox) {
		return Decision{Action: Ignore}
	}
	if awaitsClearing(f) || awaitsRevival(f) {
		return WaitFor(CauseRetention, f.Now.Add(time.Hour))
	}
	at := st.FinishedTime.Add(retentionOf(f))
	if f.Now.Before(at) {
		// A provider change does not enqueue finished outboxes, so check the TTL hourly.
		return WaitFor(CauseRetention, apiutil.Earlier(at, f.Now.Add(time.Hour)))
	}
	return requireLiveItem(f, Decision{Action: Collect, At: at})
}

// DefaultTTL is how long a finished outbox is kept if its provider does not exist.
const DefaultTTL = 168 * time.Hour

// MinTTL is the minimum time for which a finished outbox is kept. Replicas with a stale cache rely on it.
const MinTTL = 10 * time.Minute

// MaxKeptRepeats is how many repeats of an item to one provider are kept for the provider's TTL. Older ones are kept for
// MinTTL.
const MaxKeptRepeats = 10

// isReported reports whether the item's status needs no further update from a finished outbox.
func isReported(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox) bool {
	in := item.Status.Notification(ob.Name)
	if in == nil {
		return true
	}
	showsPhase := in.Phase == v1alpha1.NotificationPhase(ob.Status.Phase)
	return showsPhase && !intent.IsGivenUp(&item.Status, in, ob)
}
