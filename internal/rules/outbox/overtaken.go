// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// A webhook can get a Cleared after a later notification, if the Cleared has failed for long or is replayed. It would then
// resolve the alert of an overdue item. Within one thread, the Cleared is superseded. Otherwise it is still sent, because the
// receiver may keep an alert for each occurrence, and the item sends a repeat after it.

// isOvertakenBy reports whether a sibling is a Cleared whose thread a later trigger has continued. The Cleared of that trigger
// will cover the whole thread.
func (s sibling) isOvertakenBy(later sibling) bool {
	if s.Transition != v1alpha1.TransitionCleared || intent.IsFollowUp(later.Transition) {
		return false
	}
	return intent.IsSameThread(s.Intent, later.Intent) && later.isDelivered()
}

// IsOutOfOrder reports whether an outbox is a Cleared to a webhook whose attempt may undo a notification of the ongoing
// occurrence.
func IsOutOfOrder(f Facts) bool {
	if f.Outbox.Spec.Transition != v1alpha1.TransitionCleared || !apiutil.TraitsOf(f.Outbox.Spec.Payload.Format).WantsEveryEvent {
		return false
	}
	if f.Item == nil || f.Item.Status.Phase != v1alpha1.PhaseOverdue {
		return false
	}
	siblings, _ := listSiblings(f)
	return slices.ContainsFunc(siblings, func(s sibling) bool {
		return intent.IsAboutOverdue(s.Intent, f.Item.Status.Occurrence) && mayArriveFirst(f, s)
	})
}

// mayArriveFirst reports whether a trigger may take effect before the attempt of f.Outbox, and not again after it.
func mayArriveFirst(f Facts, trigger sibling) bool {
	ob := trigger.outbox
	if ob == nil {
		return !intent.IsPending(trigger.Phase) && !intent.WasNeverSent(trigger.Intent)
	}
	if apiutil.IsFinished(&ob.Status) || StateOf(ob) == StateInFlight {
		return apiutil.MayHaveArrived(ob)
	}
	if ob.Status.Guarantee == v1alpha1.GuaranteeEffectivelyOnce && apiutil.MayHaveArrived(ob) {
		return true // The receiver may discard the retry as a duplicate.
	}
	f.Outbox = ob
	return Decide(f).Action == Attempt // No status shows a first attempt that is in flight.
}

// RecordOutOfOrder returns the status after an attempt for which IsOutOfOrder was true. The item copies the reason.
func RecordOutOfOrder(st v1alpha1.NotificationOutboxStatus) v1alpha1.NotificationOutboxStatus {
	if st.Phase == v1alpha1.OutboxSent {
		st.Conditions = slices.Clone(st.Conditions)
		meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionDelivered).Reason = intent.ReasonSentOutOfOrder
	}
	return st
}
