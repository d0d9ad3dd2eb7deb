// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// defaultActivationDelay is how long a deletion resolve waits if its provider is missing, so that the provider's timeout is
// unknown; see activationEnd.
const defaultActivationDelay = 2 * time.Minute

// NewDeletionResolve returns the outbox that resolves an incident after its item is deleted. The outbox has no owner, so
// that it outlives the item. It also has no LabelWorkItemUID, so that it is not listed among the item's notifications.
func NewDeletionResolve(namespace string, id intent.Identity, payload v1alpha1.Payload) *v1alpha1.NotificationOutbox {
	return &v1alpha1.NotificationOutbox{
		Name: id.Name(), Namespace: namespace,
		Labels: map[string]string{v1alpha1.LabelDeletionResolve: "true", v1alpha1.LabelNoBackup: v1alpha1.LabelNoBackupValue},
		Spec: v1alpha1.NotificationOutboxSpec{
			WorkItemRef: v1alpha1.WorkItemReference{Name: id.WorkItemName, UID: id.WorkItemUID},
			Transition:  id.Transition, Occurrence: id.Occurrence, ProviderName: id.Provider, IdempotencyKey: id.Key(),
			Payload: payload, PayloadDigest: apiutil.Hash(payload.Body),
		},
	}
}

// IsDeletionResolve reports whether an outbox resolves an incident after its WorkItem is deleted. Such an outbox has no
// owner and no intent. It is recognized by its immutable key, because users can change labels.
func IsDeletionResolve(ob *v1alpha1.NotificationOutbox) bool {
	return intent.IsDeletionKey(ob.Spec.IdempotencyKey)
}

// AbandonCommand returns the command that abandons a resolve after a user has resolved its incident.
func AbandonCommand(namespace, outboxName string) string {
	return apiutil.PluginCommand(namespace, "outbox resolve "+outboxName+" --mark abandoned --reason 'resolved manually'")
}

// IsWaived reports whether a user has abandoned an outbox or marked it as sent.
func IsWaived(ob *v1alpha1.NotificationOutbox) bool {
	return ob.Status.Decision != nil && ob.Status.Decision.Action != v1alpha1.DecisionReplay
}

// EnqueueTime returns when an outbox began to wait for its delivery. That is its creation, except for a deletion resolve,
// which is dormant until its item is deleted.
func EnqueueTime(ob *v1alpha1.NotificationOutbox) metav1.Time {
	// When the item is deleted, the Delivered condition of a deletion resolve changes from Unknown to False.
	delivered := apiutil.DeliveredCondition(&ob.Status)
	if IsDeletionResolve(ob) && delivered.Status == metav1.ConditionFalse {
		return delivered.LastTransitionTime
	}
	return ob.CreationTimestamp
}

// decideDeletionResolve returns the next step for the outbox that resolves an incident after its item is deleted. The
// outbox is dormant while the item exists, and is sent once the item is gone.
//
// f.Item is looked up by name only. It may be the original item, the same item restored from a backup, or an unrelated
// item.
func decideDeletionResolve(f Facts) Decision {
	ob := f.Outbox
	id := intent.DeletionIdentity(ob.Spec.WorkItemRef.Name, f.ResolvedIncident, ob.Spec.Occurrence, ob.Spec.ProviderName)
	// Other outboxes are verified against their intent (I2), but a deletion resolve has none. Instead, its name and key
	// must be those that the operator derives from the incident in its payload.
	fitsFormat := intent.IsTicketKey(f.ResolvedIncident) == HasTicket(ob)
	isValid := f.ResolvedIncident != "" && fitsFormat && id.Name() == ob.Name && id.Key() == ob.Spec.IdempotencyKey
	if !isValid {
		if apiutil.IsFinished(&ob.Status) {
			return decideCollectionWithoutItem(f)
		}
		return blockWith(CauseNotRequested, conditions.NotRequested)
	}
	if f.Item == nil || f.Item.DeletionTimestamp != nil {
		return decideAfterDeletion(f)
	}
	incident := intent.FindIncident(f.Item, f.ResolvedIncident)
	tracksIncident := len(incident.Triggers) > 0 || hasReceiptOfTicket(f.Item, ob)
	// id.WorkItemUID is the UID that the item had when it opened the incident. HasUID also accepts a UID from before a restore.
	if !tracksIncident && !intent.HasUID(f.Item, id.WorkItemUID) {
		return decideAfterDeletion(f) // An unrelated item has taken the name.
	}
	return decideWhileItemExists(f, incident)
}

// hasReceiptOfTicket reports whether an item continues the ticket of a deletion resolve. Its UIDs need not show that: if one backup
// is restored twice, the second item does not know the UID of the first.
func hasReceiptOfTicket(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox) bool {
	return slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		if !intent.HasTicketReceipt(&in) || in.Receipt != ob.Status.Receipt {
			return false
		}
		isUnchecked := in.TicketIdentity == "" || ob.Status.TicketIdentity == ""
		return isUnchecked || outcome.IsSameTicketIdentity(in.TicketIdentity, ob.Status.TicketIdentity)
	})
}

// decideWhileItemExists keeps a deletion resolve dormant while the incident may be open. Once the incident needs no
// resolve, the outbox is deleted.
func decideWhileItemExists(f Facts, incident intent.Incident) Decision {
	// After an edit or a restore, the state of the incident is not certain until the controller has updated the status.
	isStatusCurrent := f.Item.Status.ObservedGeneration == f.Item.Generation && !intent.IsRestored(f.Item)
	if isStatusCurrent && !incident.NeedsDeletionResolve {
		return requireUncachedItem(f, Decision{Action: Collect})
	}
	if IsWaived(f.Outbox) {
		return Decision{Action: Ignore} // It is kept, or the controller would create it again.
	}
	if hasSuccessor(f) {
		return requireUncachedItem(f, Decision{Action: Collect})
	}
	if !IsDormant(f.Outbox) {
		return decideAfterRestore(f)
	}
	if canConfirmTicket(f) {
		return requireUncachedItem(f, WaitFor(CauseDormant, time.Time{})) // A cached item may lack the latest notification.
	}
	return WaitFor(CauseDormant, time.Time{})
}

// decideAfterRestore handles a deletion resolve whose item was deleted and then restored from a backup. The deletion has
// activated the outbox, but the restored item needs a dormant outbox again.
func decideAfterRestore(f Facts) Decision {
	st := &f.Outbox.Status
	if st.Attempts == 0 && !apiutil.IsFinished(st) {
		return requireUncachedItem(f, WaitFor(CauseDormant, time.Time{})) // Nothing was sent, so this outbox can be reused.
	}
	if intent.IsRestored(f.Item) {
		// The WorkItem controller has not processed the restored item yet. Keep the outbox, because it shows the controller
		// that the incident may have been resolved and must be triggered again.
		return Decision{Action: Ignore}
	}
	// Once this outbox is deleted, the WorkItem controller creates a dormant one.
	return requireUncachedItem(f, Decision{Action: Collect})
}

// decideAfterDeletion returns the next step for a deletion resolve whose item is gone. A dormant outbox is first activated,
// which schedules its first attempt. From then on it is sent and retried like any other outbox.
func decideAfterDeletion(f Facts) Decision {
	st := &f.Outbox.Status
	if apiutil.IsFinished(st) {
		return decideCollectionWithoutItem(f)
	}
	// A provider that is missing or has another type may be restored, so the outbox is kept; checkProvider then blocks it.
	hasProvider := f.Provider != nil && f.Provider.Spec.Type == f.Outbox.Spec.Payload.Format
	if hasProvider && !sendsResolved(f.Provider) && st.Decision == nil {
		// The provider does not have onEnd: Notify, and no user has replayed the outbox, so the resolve is not wanted.
		return requireUncachedItem(f, Decision{Action: Collect})
	}
	if IsDormant(f.Outbox) {
		return requireUncachedItem(f, WaitFor(CauseActivation, activationEnd(f)))
	}
	if HasTicket(f.Outbox) && st.Receipt == "" {
		return decideWithoutTicket(f)
	}
	// The other checks do not apply: a deletion resolve has no intent and no previous key, and quiet hours delay no follow-up.
	return runChecks(f, checkProvider, checkAttribution, checkAmbiguous, checkDeadline, checkBackoff)
}

// decideCollectionWithoutItem decides whether a finished deletion resolve may be deleted. It ignores f.Item, because no
// item has an intent for a deletion resolve.
func decideCollectionWithoutItem(f Facts) Decision {
	f.Item = nil
	return decideCollection(f)
}

// activationEnd returns when a deletion resolve may be sent. The notification that opens the incident may still be in
// flight. If it arrived after the resolve, the incident would open again. No Lease shows whether it is in flight, because
// the Leases are deleted with the item. The resolve therefore waits for as long as any request can take.
func activationEnd(f Facts) time.Time {
	if f.Provider == nil {
		return f.Now.Add(defaultActivationDelay)
	}
	_, timeout := f.Provider.Spec.AnswerTimeout()
	return f.Now.Add(timeout + f.Provider.Spec.LeaseDuration.Duration)
}

// recordDormancy returns the status of a deletion resolve whose item still exists. The status has no phase, so that
// selectors for Pending skip the outbox. It keeps a copy of the receipt of the notification that opened the incident,
// because the original is deleted with the item.
func recordDormancy(f Facts) v1alpha1.NotificationOutboxStatus {
	old := f.Outbox.Status.DeepCopy()
	st := v1alpha1.NotificationOutboxStatus{Conditions: old.Conditions}
	st.Receipt, st.TicketIdentity = findReceiptToResolve(f)
	if canConfirmTicket(f) {
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionTicketUnconfirmed)
	}
	message := "dormant: resolves " + describeResolved(f) + " if the WorkItem is deleted; no action is needed"
	if intent.IsUnconfirmedTicketKey(f.ResolvedIncident) {
		message = "dormant: stands for a ticket whose ID is not known, which is reported when the deadline ends or the WorkItem is deleted"
	}
	if request := intent.FindIncident(f.Item, f.ResolvedIncident).UnconfirmedRequest; request != nil && !IsTicketUnconfirmed(f.Outbox) {
		markUnconfirmed(&st, f.Outbox.Generation, request, f.Now) // The report must name the request after the item is gone.
	}
	if delivered := apiutil.DeliveredCondition(old); delivered.Reason == v1alpha1.ReasonAwaitingDeletion {
		// Keep the stored message. Otherwise two operator versions with different wordings would overwrite each other.
		message = delivered.Message
	}
	setDelivered(&st, metav1.ConditionUnknown, v1alpha1.ReasonAwaitingDeletion, message, f.Outbox.Generation, f.Now)
	return st
}

// recordActivation returns the status of a deletion resolve whose item has just been deleted. It schedules the first attempt.
func recordActivation(f Facts, firstAttempt time.Time) v1alpha1.NotificationOutboxStatus {
	st := *f.Outbox.Status.DeepCopy()
	st.Phase = v1alpha1.OutboxPending
	st.NextAttemptTime = apiutil.TimestampRoundedUp(firstAttempt)
	st.Receipt, st.TicketIdentity = findReceiptToResolve(f)
	message := "the WorkItem was deleted; " + describeResolved(f) + " is resolved once any request in flight has ended"
	setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonResolvingAfterDeletion, message, f.Outbox.Generation, f.Now)
	return st
}

func describeResolved(f Facts) string {
	if HasTicket(f.Outbox) {
		return "its ticket"
	}
	return "the incident " + f.ResolvedIncident
}

// findReceiptToResolve returns the receipt and the ticket identity that the status of a deletion resolve must have.
func findReceiptToResolve(f Facts) (receipt, ticketIdentity string) {
	st := &f.Outbox.Status
	if !HasTicket(f.Outbox) {
		return cmp.Or(st.Receipt, findTriggerReceipt(f)), ""
	}
	if f.Item == nil {
		return st.Receipt, st.TicketIdentity
	}
	// The newest receipt counts, because a deadline gets another ticket if the first is gone. It must come from the item's status,
	// which then gives the first ticket a deletion resolve of its own.
	for _, trigger := range slices.Backward(intent.FindIncident(f.Item, f.ResolvedIncident).Triggers) {
		if ob := findOutboxOf(f, trigger); st.Receipt == "" && ob != nil && HasTicket(ob) && ob.Status.Receipt != "" {
			return ob.Status.Receipt, ob.Status.TicketIdentity // The item may not have copied them yet.
		}
		if intent.HasTicketReceipt(trigger) {
			return trigger.Receipt, trigger.TicketIdentity
		}
	}
	return st.Receipt, st.TicketIdentity
}

// hasSuccessor reports whether the provider of a deletion resolve was renamed, and the new name has one for the same ticket.
func hasSuccessor(f Facts) bool {
	hasProvider := f.Provider != nil && f.Provider.Spec.Type == f.Outbox.Spec.Payload.Format
	if hasProvider || !HasTicket(f.Outbox) || f.FindOutbox == nil {
		return false
	}
	named := intent.NamedProviders(f.Item)
	if slices.Contains(named, f.Outbox.Spec.ProviderName) {
		return false
	}
	return slices.ContainsFunc(named, func(provider string) bool {
		return f.FindOutbox(intent.TicketDeletionIdentity(f.Item.Name, f.ResolvedIncident, provider).Name()) != nil
	})
}

// findTriggerReceipt returns the receipt of the notification that opened the incident, or "" if there is none yet. For
// PagerDuty, the receipt identifies the routing key that the resolve must use.
func findTriggerReceipt(f Facts) string {
	if f.Item == nil {
		return ""
	}
	for _, trigger := range intent.FindIncident(f.Item, f.ResolvedIncident).Triggers {
		if trigger.Receipt != "" {
			return trigger.Receipt
		}
		// The item's status may not have copied the receipt yet, so look in the trigger's outbox too.
		if f.FindOutbox == nil {
			continue
		}
		ob := f.FindOutbox(trigger.OutboxName)
		if ob != nil && ob.Spec.IdempotencyKey == trigger.IdempotencyKey && ob.Status.Receipt != "" {
			return ob.Status.Receipt
		}
	}
	return ""
}
