// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

func TestClearedIsOutOfOrderOnlyIfATriggerMayArriveFirst(t *testing.T) {
	t.Parallel()
	respond := func(status int) func(*siblings, *v1alpha1.NotificationOutbox, *v1alpha1.NotificationOutbox) {
		return func(s *siblings, _, overdue *v1alpha1.NotificationOutbox) { s.attempt(overdue, status) }
	}
	for name, tc := range map[string]struct {
		arrange func(s *siblings, cleared, overdue *v1alpha1.NotificationOutbox)
		want    bool
	}{
		"the trigger waits":        {arrange: func(s *siblings, cleared, _ *v1alpha1.NotificationOutbox) { s.attempt(cleared, 500) }},
		"the trigger is retried":   {arrange: respond(502)},
		"the trigger was rejected": {arrange: respond(400)},
		"the trigger was sent":     {arrange: respond(200), want: true},
		"the retry of the trigger may be discarded": {
			arrange: func(s *siblings, _, overdue *v1alpha1.NotificationOutbox) {
				s.provider.Spec.Idempotency.Mode = v1alpha1.IdempotencyKeyed
				s.provider.Spec.Idempotency.Window.Duration = time.Hour
				s.attempt(overdue, 502)
			},
			want: true,
		},
		"the trigger is overtaking": {
			arrange: func(s *siblings, cleared, _ *v1alpha1.NotificationOutbox) {
				s.attempt(cleared, 500)
				s.now = s.now.Add(3 * time.Minute)
				s.attempt(cleared, 500)
			},
			want: true,
		},
		"the item is no longer overdue": {
			arrange: func(s *siblings, _, overdue *v1alpha1.NotificationOutbox) {
				s.attempt(overdue, 200)
				s.item.Status.Phase = v1alpha1.PhaseCompleted
			},
		},
	} {
		s := newSiblings(v1alpha1.ProviderWebhook)
		cleared := s.add(v1alpha1.TransitionCleared)
		tc.arrange(s, cleared, s.add(v1alpha1.TransitionOverdue))
		if got := outbox.IsOutOfOrder(s.facts(cleared)); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}

func TestOvertakenClearedIsSupersededOnlyWithinItsThread(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		occurrence, deadline int32
		want                 v1alpha1.OutboxPhase
	}{
		"the same thread":    {occurrence: 2, want: v1alpha1.OutboxSuperseded},
		"another occurrence": {occurrence: 1, want: v1alpha1.OutboxSent},
		"another deadline":   {occurrence: 2, deadline: 1, want: v1alpha1.OutboxSent},
	} {
		s := newSiblings(v1alpha1.ProviderWebhook)
		cleared := s.add(v1alpha1.TransitionCleared)
		s.add(v1alpha1.TransitionOverdue)
		s.attempt(cleared, 500)
		s.item.Status.Notifications[0].Occurrence = tc.occurrence
		s.item.Status.Notifications[0].Deadline = tc.deadline
		s.attempt(s.outboxes[1], 200)
		s.run(5*time.Minute, func(int) int { return 200 })
		if got := cleared.Status.Phase; got != tc.want {
			t.Errorf("%s: the Cleared is %s, want %s", name, got, tc.want)
		}
	}
}
