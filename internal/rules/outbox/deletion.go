// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// defaultActivationDelay is the wait after a deletion if the provider, and with it the timeout, is unknown.
const defaultActivationDelay = 2 * time.Minute

// NewDeletionResolve returns the outbox that resolves an incident after its item is deleted. It has no owner, so that
// it outlives the item. Without LabelWorkItemUID, it is not listed among the item's notifications.
func NewDeletionResolve(namespace string, id intent.Identity, payload v1alpha1.Payload) *v1alpha1.NotificationOutbox {
	return &v1alpha1.NotificationOutbox{
		ObjectMeta: metav1.ObjectMeta{
			Name: id.Name(), Namespace: namespace,
			Labels: map[string]string{v1alpha1.LabelDeletionResolve: "true", v1alpha1.LabelNoBackup: v1alpha1.LabelNoBackupValue},
		},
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

// EnqueueTime returns when an outbox became backlog: at its creation or, for a deletion resolve, at its activation.
func EnqueueTime(ob *v1alpha1.NotificationOutbox) metav1.Time {
	if delivered := apiutil.DeliveredCondition(&ob.Status); IsDeletionResolve(ob) && delivered.Status == metav1.ConditionFalse {
		return delivered.LastTransitionTime
	}
	return ob.CreationTimestamp
}

// decideDeletionResolve is Decide for a deletion resolve. f.Item is the item with its name, whatever the UID.
func decideDeletionResolve(f Facts) Decision {
	ob := f.Outbox
	id := intent.DeletionIdentity(ob.Spec.WorkItemRef.Name, f.ResolvedIncident, ob.Spec.Occurrence, ob.Spec.ProviderName)
	// This replaces the check for an intent (I2): the outbox can do nothing but resolve the incident that its key names.
	isValid := f.ResolvedIncident != "" && id.Name() == ob.Name && id.Key() == ob.Spec.IdempotencyKey
	if !isValid && !apiutil.IsFinished(&ob.Status) {
		return blockWith(CauseNotRequested, conditions.NotRequested)
	}
	if !isValid || f.Item == nil || f.Item.DeletionTimestamp != nil {
		return decideAfterDeletion(f)
	}
	incident := intent.FindIncident(f.Item, f.ResolvedIncident)
	if len(incident.Triggers) == 0 && !intent.HasUID(f.Item, id.WorkItemUID) {
		return decideAfterDeletion(f) // An unrelated item has taken the name.
	}
	return decideWhileItemExists(f, incident)
}

func decideWhileItemExists(f Facts, incident intent.Incident) Decision {
	st := &f.Outbox.Status
	// The status of a changed spec may still record a resolve.
	isStatusCurrent := f.Item.Status.ObservedGeneration == f.Item.Generation && !intent.IsRestored(f.Item)
	if isStatusCurrent && !incident.NeedsDeletionResolve {
		return requireLiveItem(f, Decision{Action: Collect})
	}
	if st.Decision != nil && st.Decision.Action != v1alpha1.DecisionReplay {
		// A user has abandoned the outbox or marked it as sent. It is kept, or it would be created again.
		return Decision{Action: Ignore}
	}
	stayDormant := WaitFor(CauseDormant, time.Time{})
	if IsDormant(f.Outbox) {
		return stayDormant
	}
	if st.Attempts == 0 && !apiutil.IsFinished(st) {
		return requireLiveItem(f, stayDormant) // The item was deleted, and restored before the first attempt.
	}
	if intent.IsRestored(f.Item) {
		// The WorkItem controller learns from this outbox that it must trigger the incident again.
		return Decision{Action: Ignore}
	}
	// The item was restored after an attempt. The WorkItem controller replaces the outbox with a dormant one.
	return requireLiveItem(f, Decision{Action: Collect})
}

func decideAfterDeletion(f Facts) Decision {
	st := &f.Outbox.Status
	if apiutil.IsFinished(st) {
		f.Item = nil
		return decideCollection(f)
	}
	hasProvider := f.Provider != nil && f.Provider.Spec.Type == f.Outbox.Spec.Payload.Format
	if hasProvider && !sendsResolved(f.Provider) && st.Decision == nil {
		// The provider gets no resolves, and no user has asked for this one.
		return requireLiveItem(f, Decision{Action: Collect})
	}
	if IsDormant(f.Outbox) {
		return requireLiveItem(f, WaitFor(CauseActivation, activationEnd(f)))
	}
	return runChecks(f, checkProvider, checkDeadline, checkBackoff)
}

// activationEnd returns when every request about a deleted item has ended. Their Leases cannot show that, because they
// are deleted with the item.
func activationEnd(f Facts) time.Time {
	if f.Provider == nil {
		return f.Now.Add(defaultActivationDelay)
	}
	_, timeout := f.Provider.Spec.AnswerTimeout()
	return f.Now.Add(timeout + f.Provider.Spec.LeaseDuration.Duration)
}

// recordDormancy returns the status of a dormant outbox. It has no phase, so that selectors for Pending skip it.
func recordDormancy(f Facts) v1alpha1.NotificationOutboxStatus {
	old := f.Outbox.Status.DeepCopy()
	st := v1alpha1.NotificationOutboxStatus{Conditions: old.Conditions, Receipt: cmp.Or(old.Receipt, findTriggerReceipt(f))}
	message := "dormant: resolves the incident " + f.ResolvedIncident + " if the WorkItem is deleted; no action is needed"
	if delivered := apiutil.DeliveredCondition(old); delivered.Reason == v1alpha1.ReasonAwaitingDeletion {
		message = delivered.Message // Another version may word it differently.
	}
	setDelivered(&st, metav1.ConditionUnknown, v1alpha1.ReasonAwaitingDeletion, message, f.Outbox.Generation, f.Now)
	return st
}

// recordActivation returns the status of a deletion resolve whose first attempt is due at a time.
func recordActivation(f Facts, at time.Time) v1alpha1.NotificationOutboxStatus {
	st := *f.Outbox.Status.DeepCopy()
	st.Phase = v1alpha1.OutboxPending
	st.NextAttemptTime = apiutil.TimestampRoundedUp(at)
	st.Receipt = cmp.Or(st.Receipt, findTriggerReceipt(f))
	message := "the WorkItem was deleted; the incident " + f.ResolvedIncident + " is resolved once any request in flight has ended"
	setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonResolvingAfterDeletion, message, f.Outbox.Generation, f.Now)
	return st
}

// findTriggerReceipt returns the receipt of the notification that opened the incident, or "" if there is none yet.
func findTriggerReceipt(f Facts) string {
	if f.Item == nil {
		return ""
	}
	for _, trigger := range intent.FindIncident(f.Item, f.ResolvedIncident).Triggers {
		if trigger.Receipt != "" {
			return trigger.Receipt
		}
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
