// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// checkRequests checks the requests that the receiver of the race has got so far.
func checkRequests(calls []deliverytest.Call, canLeaseExist bool) error {
	if len(calls) == 0 {
		return nil
	}
	if !canLeaseExist {
		return errors.New("a manager sent a request without a Lease")
	}
	first := calls[0]
	if first.WireKey == "" {
		return errors.New("the request has no idempotency key")
	}
	if len(calls) == 1 {
		return nil
	}
	second := calls[1]
	if second.WireKey != first.WireKey {
		return fmt.Errorf("the idempotency key changed from %s to %s", first.WireKey, second.WireKey)
	}
	if first.EndTime.IsZero() || second.Time.Before(first.EndTime) {
		return errors.New("the Lease did not stop a second request while the first was in progress")
	}
	if !second.Replayed {
		return errors.New("the receiver did not recognize the second request as a duplicate")
	}
	if len(calls) > 2 {
		return fmt.Errorf("expected 2 requests, got %d", len(calls))
	}
	return nil
}

// checkResult checks the outbox's status and the number of effects at the end of the race.
func checkResult(status *v1alpha1.NotificationOutboxStatus, effects int) error {
	if effects != 1 {
		return fmt.Errorf("expected one effect, got %d", effects)
	}
	if status.Phase != v1alpha1.OutboxSent {
		return fmt.Errorf("expected the outbox to be Sent, got %s", status.Phase)
	}
	isAmbiguous := func(attempt v1alpha1.Attempt) bool { return attempt.Outcome == v1alpha1.OutcomeAmbiguous }
	if !slices.ContainsFunc(status.History, isAmbiguous) {
		return errors.New("the outbox does not record the lost response, so the second request was not its retry")
	}
	return nil
}

// checkHealthy checks that no item reports a problem, because users copy the samples.
func checkHealthy(items []v1alpha1.WorkItem) error {
	for i := range items {
		if c := meta.FindStatusCondition(items[i].Status.Conditions, v1alpha1.ConditionDegraded); c != nil {
			return fmt.Errorf("expected no problem, but %s has %s: %s", items[i].Name, c.Reason, c.Message)
		}
	}
	return nil
}

// checkSentOnce checks that the channels have got the expected number of notifications, each of them once.
func checkSentOnce(all []channel, expected int) error {
	calls, effects, distinct := countMessages(all)
	if calls != expected || effects != expected || distinct != expected {
		return fmt.Errorf("expected %d notifications to arrive once each, got %d requests, %d effects and %d distinct",
			expected, calls, effects, distinct)
	}
	return nil
}
