// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// wasNewAssigneeNotified reports whether the repeat for a reassignment is unnecessary, because the previous notification
// has already reached the new assignee. For example, the Overdue notification was still pending when the item was
// reassigned from Ada to Bob, so it went to Bob.
func wasNewAssigneeNotified(f Facts, repeat sibling, earlier []sibling) bool {
	if f.Provider == nil {
		return false // The recipients are unknown.
	}
	if apiutil.CommentsOnTickets(f.Provider) {
		return false // The ticket's last comment names the previous assignee.
	}
	// lastIndex is the latest earlier notification, apart from follow-ups.
	lastIndex := findLastIndex(earlier, func(s sibling) bool { return !intent.IsFollowUp(s.Transition) })
	if lastIndex < 0 {
		return false
	}
	routing := apiutil.RoutingOf(f.Provider)
	if !routing.IsEnabled() {
		// Every assignee has the same recipient, so there is also no reason to interrupt an acknowledgement.
		return earlier[lastIndex].isDelivered() || intent.IsAcknowledged(f.Item)
	}

	// The recipient depends on the assignee. Find the latest notification that was not superseded, to see who received it.
	previousIndex := findLastIndex(earlier, func(s sibling) bool {
		phase, _ := s.result()
		return !intent.IsFollowUp(s.Transition) && phase != v1alpha1.NotificationSuperseded
	})
	if previousIndex < 0 {
		return false
	}
	previous := earlier[previousIndex]
	previousOutbox := findOutboxOf(f, previous.Intent)
	if previousOutbox == nil || previousOutbox.Status.Phase != v1alpha1.OutboxSent {
		return false
	}

	// The repeat may be needed for more than the reassignment. It may stand in for a superseded notification that came
	// after the previous one. It may also stand in for an ordinary repeat that has become due since, for example
	// because an acknowledgement ended. In both cases, an old delivery to the new assignee is not enough.
	repeatTime := f.Item.Status.RepeatTime
	wasRepeatDue := previous.TransitionTime.Before(repeatTime) || repeat.TransitionTime.Equal(repeatTime)
	hasSecondPurpose := previousIndex < lastIndex || wasRepeatDue
	if hasSecondPurpose && !isRecentEnough(previous, previousOutbox.Status.SentTime, repeat) {
		return false
	}
	return DeliveredRoute(previousOutbox) == routing.FindRoute(f.Item.Namespace, f.Item.Spec.Assignee)
}

// isRecentEnough reports whether the previous notification was sent after a repeat was committed, so that it can take the
// repeat's place. The times have a precision of one second. An escalation that was sent in the same second counts too,
// because one status write can record both the escalation and the repeat.
func isRecentEnough(previous sibling, sentTime *metav1.Time, repeat sibling) bool {
	if previous.Transition == v1alpha1.TransitionEscalated {
		return !sentTime.Before(repeat.TransitionTime)
	}
	return repeat.TransitionTime.Before(sentTime)
}

// findLastIndex returns the index of the last sibling that matches, or -1 if none does.
func findLastIndex(siblings []sibling, matches func(sibling) bool) int {
	for i, s := range slices.Backward(siblings) {
		if matches(s) {
			return i
		}
	}
	return -1
}
