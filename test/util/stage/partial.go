// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package stage

import (
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// PartialResult returns the result of an e-mail that was accepted for ada@x.test but not for bob@x.test.
func PartialResult(bob outcome.RecipientState) outcome.Result {
	result := outcome.Result{
		Class: outcome.Accepted, Follow: outcome.FollowRetry, Reason: outcome.ReasonRecipientsDeferred, Message: "not sent to bob@x.test",
		Recipients: []outcome.Recipient{
			{ID: "1", Address: "ada@x.test", State: outcome.RecipientAccepted},
			{ID: "2", Address: "bob@x.test", State: bob, Message: "bob@x.test is unavailable"},
		},
	}
	if bob == outcome.RecipientRejected {
		result.Follow, result.Reason = outcome.FollowDeadLetter, outcome.ReasonPartiallyDelivered
	}
	return result
}
