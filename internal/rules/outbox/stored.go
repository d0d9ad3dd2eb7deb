// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"regexp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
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

// The formats up to a163f13e quote the response to an accepted request, which can hold a secret of the receiver.

const bodySeparator = ": "

// bodyPrefix matches what precedes the quoted body in a message.
var bodyPrefix = regexp.MustCompile(`^(the receiver returned HTTP|the provider answered) 2\d\d` + bodySeparator)

// HasStoredBody reports whether a Sent outbox quotes the response. The outbox may be trimmed.
func HasStoredBody(ob *v1alpha1.NotificationOutbox) bool {
	return ob.Status.Phase == v1alpha1.OutboxSent && bodyPrefix.MatchString(apiutil.DeliveredCondition(&ob.Status).Message)
}

// TrimSentMessage returns what the cache keeps of the message of a Sent outbox, which is just enough for HasStoredBody.
func TrimSentMessage(message string) string {
	return strings.Clone(bodyPrefix.FindString(message)) // A substring would keep the whole message in memory.
}

// ClearStoredBody returns the status of a Sent outbox without the quoted response. The outbox must not be trimmed.
func ClearStoredBody(ob *v1alpha1.NotificationOutbox) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	for i := range st.Conditions {
		st.Conditions[i].Message = cutBody(st.Conditions[i].Message)
	}
	for i := range st.History {
		st.History[i].Message = cutBody(st.History[i].Message)
	}
	if st.LastAttempt != nil {
		st.LastAttempt.Message = cutBody(st.LastAttempt.Message)
	}
	return st
}

func cutBody(message string) string {
	prefix := bodyPrefix.FindString(message)
	if prefix == "" {
		return message
	}
	return strings.TrimSuffix(prefix, bodySeparator)
}
