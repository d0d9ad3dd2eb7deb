// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"regexp"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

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
