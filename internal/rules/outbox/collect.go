// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// awaitsRevival tells whether an outbox that was refused, and then superseded, may still be sent after all. It is
// kept until then: another one could have other bytes under the same key.
func awaitsRevival(f Facts) bool {
	if f.Item == nil || f.Outbox.Status.Attempts == 0 {
		return false
	}
	in := f.Item.Status.Notification(f.Outbox.Name)
	return in != nil && in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason) && intent.Applies(f.Item, in)
}

// sendsResolved tells whether a provider hears that an item is not overdue any more. The types of
// providers have written their default into the spec.
func sendsResolved(provider *v1alpha1.NotificationProvider) bool {
	return provider != nil && provider.Spec.OnEnd == v1alpha1.EndTell
}

// awaitsClearing tells whether the provider still has to hear that an outbox does not hold any
// more. The outbox is kept until then: it knows what the provider calls the message.
func awaitsClearing(f Facts) bool {
	if f.Item == nil || intent.IsFollowUp(f.Outbox.Spec.Transition) || !sendsResolved(f.Provider) {
		return false
	}
	in := f.Item.Status.Notification(f.Outbox.Name)
	return in != nil && intent.Applies(f.Item, in) || slices.ContainsFunc(intent.ClearingsOf(f.Item.Status.Notifications, f.Outbox.Name), intent.MayLeaveIncidentOpen)
}

// decideCollection says when a finished outbox may be deleted: once the item reports its end, and its
// time is up. The design note on collection has the reasons. A Held outbox waits for a person,
// however long that takes.
func decideCollection(f Facts) Decision {
	st := &f.Outbox.Status
	if st.Phase == v1alpha1.OutboxHeld {
		return Decision{Action: Wait, At: SoonerWindowEnd(st, f.Provider, f.Now.Add(time.Hour), f.Now)}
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
		// A change of the provider does not wake a finished outbox, so look once an hour.
		return Decision{Action: Wait, At: apiutil.Earlier(at, f.Now.Add(time.Hour))}
	}
	if !f.IsItemLive {
		return Decision{Action: Confirm}
	}
	return Decision{Action: Collect, At: at}
}

// DefaultTTL is how long a finished outbox is kept if its provider does not exist.
const DefaultTTL = 168 * time.Hour

// MinTTL is the shortest time for which a finished outbox is kept. Replicas with an old cache
// rely on it.
const MinTTL = 10 * time.Minute

func isReported(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox) bool {
	in := item.Status.Notification(ob.Name)
	return in == nil || in.Phase == v1alpha1.NotificationPhase(ob.Status.Phase) && !intent.IsGivenUp(&item.Status, in, ob)
}
