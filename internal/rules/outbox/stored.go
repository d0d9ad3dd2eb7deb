// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// wasGivenUp reports whether the item records a notification as GivenUp, which forbids a revival.
//
// Today GivenUp is recorded only if an attempt may have arrived, which forbids a revival anyway. The format 0e26efe
// also has it for notifications that never arrived.
func wasGivenUp(notification *v1alpha1.Intent) bool {
	return notification.Reason == v1alpha1.ReasonGivenUp
}

// TransitionTime returns when the transition of an outbox was recorded in its item. ok is false if that time is unknown.
//
// The format fcd4b56 has the time only in the body.
func TransitionTime(ob *v1alpha1.NotificationOutbox) (at time.Time, ok bool) {
	if ob.Spec.TransitionTime != nil {
		return ob.Spec.TransitionTime.Time, true
	}
	return message.ParseEventTime(ob.Spec.Payload.Body)
}

// IsRevivalContested reports whether a dispatcher of a163f13e, which sees an item with a lapsed action as finished or snoozed,
// would supersede its outboxes again during a rolling upgrade. Holding the claim keeps it from doing so before the next attempt.
// Remove it once a163f13e is no longer the previous release.
func IsRevivalContested(item *v1alpha1.WorkItem) bool {
	return slices.ContainsFunc(item.Status.MovedActions, func(action v1alpha1.MovedAction) bool { return action.IsLapsed() })
}
