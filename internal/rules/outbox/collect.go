// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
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
	return in != nil && in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason) && intent.Applies(f.Item, in)
}

// sendsResolved reports whether a provider gets Cleared notifications. The caller must have applied the defaults of the
// provider type to the spec.
func sendsResolved(provider *v1alpha1.NotificationProvider) bool {
	return provider != nil && provider.Spec.OnEnd == v1alpha1.EndTell
}

// awaitsClearing reports whether a Cleared for this outbox may still have to be sent. The outbox must be kept, because
// it stores the provider's identifier for the message.
func awaitsClearing(f Facts) bool {
	if f.Item == nil || intent.IsFollowUp(f.Outbox.Spec.Transition) || !sendsResolved(f.Provider) {
		return false
	}
	in := f.Item.Status.Notification(f.Outbox.Name)
	stillApplies := in != nil && intent.Applies(f.Item, in)
	return stillApplies || intent.HasClearing(f.Item.Status.Notifications, f.Outbox.Name, intent.MayLeaveIncidentOpen)
}

// decideCollection decides whether a finished outbox may be deleted. The item's status must show its result, and its
// TTL must have expired. A Held outbox is kept until a user decides. The design note on collection gives the reasons.
func decideCollection(f Facts) Decision {
	st := &f.Outbox.Status
	if st.Phase == v1alpha1.OutboxHeld {
		return Decision{Action: Wait, At: f.Now.Add(time.Hour)}
	}
	if st.FinishedTime == nil {
		return Decision{Action: Ignore}
	}
	if f.Item != nil && !isReported(f.Item, f.Outbox) {
		return Decision{Action: Ignore}
	}
	if awaitsClearing(f) || awaitsRevival(f) {
		return Decision{Action: Wait, At: f.Now.Add(time.Hour)}
	}
	ttl := DefaultTTL
	if f.Provider != nil {
		ttl = f.Provider.Spec.TTLAfterFinished.Duration
	}
	at := st.FinishedTime.Add(max(ttl, MinTTL))
	if f.Now.Before(at) {
		// A provider change does not enqueue finished outboxes, so check the TTL hourly.
		return Decision{Action: Wait, At: apiutil.Earlier(at, f.Now.Add(time.Hour))}
	}
	if !f.IsItemLive {
		return Decision{Action: Confirm}
	}
	return Decision{Action: Collect, At: at}
}

// DefaultTTL is how long a finished outbox is kept if its provider does not exist.
const DefaultTTL = 168 * time.Hour

// MinTTL is the minimum time for which a finished outbox is kept. Replicas with a stale cache rely on it.
const MinTTL = 10 * time.Minute

// isReported reports whether the item's status needs no further update from a finished outbox.
func isReported(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox) bool {
	in := item.Status.Notification(ob.Name)
	return in == nil || (in.Phase == v1alpha1.NotificationPhase(ob.Status.Phase) && !intent.IsGivenUp(&item.Status, in, ob))
}
