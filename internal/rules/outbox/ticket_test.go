// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

func TestOneNotificationAtATimeMayCreateTheTicket(t *testing.T) {
	t.Parallel()
	type box = *v1alpha1.NotificationOutbox
	replay := func(s *siblings, ob box) {
		ob.Status = outbox.RecordDecision(ob, s.provider, nil, v1alpha1.Decision{Action: v1alpha1.DecisionReplay}, s.now)
	}
	end := func(s *siblings, ob box, phase v1alpha1.OutboxPhase) {
		s.attempt(ob, 400)
		ob.Status.Phase = phase
	}
	for name, tc := range map[string]struct {
		arrange func(s *siblings, first, second box)
		// want has the positions of the outboxes that may be attempted.
		want []int
	}{
		"committed together": {func(*siblings, box, box) {}, []int{0}},
		"the first keeps failing": {func(s *siblings, first, _ box) {
			for range 5 {
				s.attempt(first, 429)
				s.now = s.now.Add(2 * time.Minute)
			}
		}, []int{0}},
		"the first is dead-lettered": {func(s *siblings, first, _ box) { end(s, first, v1alpha1.OutboxDeadLettered) }, []int{1}},
		"the first is held":          {func(s *siblings, first, _ box) { end(s, first, v1alpha1.OutboxHeld) }, nil},
		"the first is replayed while the second may be in flight": {func(s *siblings, first, _ box) {
			end(s, first, v1alpha1.OutboxDeadLettered)
			replay(s, first)
		}, []int{1}},
		"both are replayed": {func(s *siblings, first, second box) {
			for _, ob := range []box{second, first} {
				end(s, ob, v1alpha1.OutboxDeadLettered)
				replay(s, ob)
			}
		}, []int{0}},
		"one of two held ones is replayed": {func(s *siblings, first, second box) {
			end(s, first, v1alpha1.OutboxHeld)
			end(s, second, v1alpha1.OutboxHeld)
			replay(s, second)
		}, []int{1}},
		"the first is replayed while a follow-up waits": {func(s *siblings, first, second box) {
			end(s, second, v1alpha1.OutboxDeadLettered)
			end(s, first, v1alpha1.OutboxHeld)
			s.item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAcknowledged, Status: metav1.ConditionTrue}}
			s.add(v1alpha1.TransitionAcknowledged)
			replay(s, first)
		}, []int{0}},
		"the first was revived, and may be in flight although it no longer applies": {func(s *siblings, first, _ box) {
			first.Status = outbox.RecordRevival(first, s.now)
			s.item.Status.Notifications[0].Occurrence = 1
			s.numberDeadlines(1, 1)
		}, nil},
		"the second is in flight": {func(s *siblings, _, second box) {
			second.Status, _ = outbox.BeginAttempt(second, s.provider, nil, "a", s.now)
		}, []int{1}},
	} {
		s := newSiblings(v1alpha1.ProviderTicket)
		tc.arrange(s, s.add(v1alpha1.TransitionOverdue), s.add(v1alpha1.TransitionEscalated))
		var got []int
		for i, ob := range s.outboxes {
			if outbox.Decide(s.facts(ob)).Action == outbox.Attempt {
				got = append(got, i)
			}
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: %v may be attempted, want %v", name, got, tc.want)
		}
	}
}

func TestNextDeadlineDoesNotReplaceTheClosingOfATicket(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderTicket)
	cleared := s.add(v1alpha1.TransitionCleared)
	cleared.Spec.Payload.ReplyTo = "17"
	s.attempt(cleared, 500)
	next := s.addLater(v1alpha1.TransitionOverdue)
	s.numberDeadlines(1, 2)
	if got := outbox.FindTicket(s.facts(next)); got != "" {
		t.Errorf("the next deadline uses the ticket %s", got)
	}
	if got := s.run(5*time.Minute, func(int) int { return 200 }); got != "1 0" {
		t.Errorf("%q were delivered, want both", got)
	}
}

func TestReceiptFromAnotherURLIsIgnored(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		// valid is the receipt of the current URL, and reason is that of the ambiguous attempt.
		valid, reason string
		isHeld        bool
	}{
		"crash at the same URL":       {"old", v1alpha1.ReasonHolderLost, false},
		"crash at a new URL":          {"new", v1alpha1.ReasonHolderLost, true},
		"lost update before the move": {"new", outcome.ReasonConnectionLost, false},
	} {
		s := newSiblings(v1alpha1.ProviderTicket)
		s.provider.Spec.OnAmbiguous = v1alpha1.AmbiguousHold
		first, second := s.add(v1alpha1.TransitionOverdue), s.add(v1alpha1.TransitionEscalated)
		s.attempt(first, 200)
		first.Status.Receipt = "old"
		second.Status.Attempts = 1
		second.Status.LastAttempt = &v1alpha1.Attempt{Number: 1, Outcome: v1alpha1.OutcomeAmbiguous, Reason: tc.reason}
		f := s.facts(second)
		f.CanUpdate = func(receipt string) bool { return receipt == tc.valid }
		if d := outbox.Decide(f); (d.Phase == v1alpha1.OutboxHeld) != tc.isHeld || (d.Action == outbox.Attempt) == tc.isHeld {
			t.Errorf("%s: got %+v, want held to be %t", name, d, tc.isHeld)
		}
	}
}

func TestFollowUpFindsTheTicketAtTheCurrentURL(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderTicket)
	s.add(v1alpha1.TransitionOverdue).Status.Receipt = "first"
	s.add(v1alpha1.TransitionEscalated).Status.Receipt = "second"
	f := s.facts(s.add(v1alpha1.TransitionAcknowledged))
	f.Outbox.Spec.Payload.ReplyTo = "second"
	for valid, want := range map[string]string{"first": "first", "second": "second", "third": ""} {
		f.CanUpdate = func(receipt string) bool { return receipt == valid }
		if got := outbox.FindTicket(f); got != want {
			t.Errorf("at the %s URL, the ticket is %q, want %q", valid, got, want)
		}
	}
}

// numberDeadlines assigns the notifications to deadlines. The last is the item's current one.
func (s *siblings) numberDeadlines(numbers ...int32) {
	for i, number := range numbers {
		s.item.Status.Notifications[i].Deadline = number
		s.item.Status.Deadline = number
	}
}

func TestRetriedClosingDoesNotFollowTheReopening(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderTicket)
	s.attempt(s.add(v1alpha1.TransitionCleared), 500)
	s.addLater(v1alpha1.TransitionOverdue)
	s.numberDeadlines(1, 1)
	s.item.Status.Notifications[0].Receipt = "17"
	if got := s.run(5*time.Minute, func(int) int { return 200 }); got != "1" {
		t.Errorf("%q were delivered, want only the overdue notification", got)
	}
}

func TestClosingIsDroppedOnceTheReopeningMayHaveArrived(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		status      int
		previousKey string
		want        bool
	}{
		"the update is rejected": {429, "", false},
		"the item was restored":  {429, "former", true},
		"the response is lost":   {502, "", true},
	} {
		s := newSiblings(v1alpha1.ProviderTicket)
		closing := s.add(v1alpha1.TransitionCleared)
		s.attempt(closing, 500)
		reopening := s.addLater(v1alpha1.TransitionOverdue)
		s.numberDeadlines(1, 1)
		s.attempt(reopening, tc.status)
		s.item.Status.Notifications[1].PreviousKey = tc.previousKey
		if d := outbox.Decide(s.facts(closing)); (d.Reason == v1alpha1.ReasonOutdated) != tc.want {
			t.Errorf("%s: the closing got %+v, want outdated = %t", name, d, tc.want)
		}
	}
}

func TestHeldReminderNeitherBlocksNorOverwritesTheOverdueNotification(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderTicket)
	s.provider.Spec.OnAmbiguous = v1alpha1.AmbiguousHold
	reminder := s.add(v1alpha1.TransitionReminder)
	s.attempt(reminder, 502)
	overdue := s.addLater(v1alpha1.TransitionOverdue)
	if got := s.run(time.Minute, func(int) int { return 200 }); got != "1" {
		t.Fatalf("%q were delivered, want the overdue notification", got)
	}
	overdue.Status.Receipt = "17"
	reminder.Status = outbox.RecordDecision(reminder, s.provider, nil, v1alpha1.Decision{Action: v1alpha1.DecisionReplay}, s.now)
	if d := outbox.Decide(s.facts(reminder)); d.Reason != v1alpha1.ReasonOutdated {
		t.Errorf("the replay got %+v, want it to be outdated", d)
	}
}

func TestReplayToATicketWaitsForALaterNotification(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderTicket)
	first := s.add(v1alpha1.TransitionOverdue)
	s.item.Status.Notifications[0].Receipt = "17"
	s.attempt(first, 400)
	s.addLater(v1alpha1.TransitionEscalated)
	first.Status = outbox.RecordDecision(first, s.provider, nil, v1alpha1.Decision{Action: v1alpha1.DecisionReplay}, s.now)
	if d := outbox.Decide(s.facts(first)); d.Action != outbox.Wait {
		t.Errorf("the replay got %+v, want it to wait", d)
	}
}

func TestNextOccurrenceReplacesADeletedTicket(t *testing.T) {
	t.Parallel()
	for reason, want := range map[string]string{outcome.ReasonRefused: "17", outcome.ReasonTicketNotFound: ""} {
		s := newSiblings(v1alpha1.ProviderTicket)
		s.add(v1alpha1.TransitionCleared).Status.Receipt = "17"
		s.add(v1alpha1.TransitionCleared).Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDelivered, Reason: reason}}
		overdue := s.addLater(v1alpha1.TransitionOverdue)
		s.numberDeadlines(1, 1, 1)
		if got := outbox.FindTicket(s.facts(overdue)); got != want {
			t.Errorf("after %s, the ticket is %q, want %q", reason, got, want)
		}
	}
}

func TestLostCommentsAreRetriedUpToTheDuplicateLimitAndBlockNothing(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderTicket)
	s.provider.Spec.OnAmbiguous = v1alpha1.AmbiguousHold
	s.provider.Spec.Idempotency.Mode = v1alpha1.IdempotencyNone
	ob := s.add(v1alpha1.TransitionOverdue)
	lost := outcome.NoResponse(outcome.ReasonConnectionLost, "reset")
	lost.IsComment = true
	lost.Receipt = "17"
	for attempt := 1; attempt <= 5; attempt++ {
		var start outbox.RunningAttempt
		ob.Status, start = outbox.BeginAttempt(ob, s.provider, nil, "a", s.now)
		ob.Status = outbox.RecordOutcome(ob, s.provider, start, lost, s.now, s.now)
		if isHeld := ob.Status.Phase == v1alpha1.OutboxHeld; isHeld != (attempt == 5) {
			t.Fatalf("the phase is %s after attempt %d, want Held only after the fifth", ob.Status.Phase, attempt)
		}
	}
	if d := outbox.Decide(s.facts(s.addLater(v1alpha1.TransitionEscalated))); d.Action != outbox.Attempt {
		t.Errorf("the escalation got %+v, want an attempt", d)
	}
}

func TestRetriedFollowUpDoesNotUndoAnUpdateWhoseCommentFailed(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderTicket)
	snooze := s.add(v1alpha1.TransitionCleared)
	s.attempt(snooze, 502)
	closing := s.addLater(v1alpha1.TransitionCleared)
	s.attempt(closing, 400)
	closing.Status.Receipt = "17"
	if got := s.run(5*time.Minute, func(int) int { return 200 }); got != "" {
		t.Errorf("%q were delivered, want none", got)
	}
}

func TestEscalationReplacesATicketThatWasDeletedDuringASnooze(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderTicket)
	s.add(v1alpha1.TransitionCleared).Status.Receipt = "17"
	overdue := s.add(v1alpha1.TransitionOverdue)
	overdue.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDelivered, Reason: outcome.ReasonTicketNotFound}}
	escalation := s.addLater(v1alpha1.TransitionEscalated)
	s.numberDeadlines(1, 1, 1)
	if got := outbox.FindTicket(s.facts(escalation)); got != "" {
		t.Errorf("the escalation updates the ticket %s, want a new one", got)
	}
}

func TestClosingIsNotSentIfTheReopeningArrivesDuringTheDecision(t *testing.T) {
	t.Parallel()
	for arrival := range 10 {
		s := newSiblings(v1alpha1.ProviderTicket)
		closing := s.add(v1alpha1.TransitionCleared)
		s.attempt(closing, 500)
		reopening := s.addLater(v1alpha1.TransitionOverdue)
		s.numberDeadlines(1, 1)
		s.item.Status.Notifications[0].Receipt = "17"
		s.now = s.now.Add(time.Minute)
		f := s.facts(closing)
		reads := 0
		f.FindOutbox = func(name string) *v1alpha1.NotificationOutbox {
			if reads == arrival {
				s.attempt(reopening, 200)
			}
			reads++
			return s.facts(closing).FindOutbox(name).DeepCopy()
		}
		if d := outbox.Decide(f); d.Action == outbox.Attempt {
			t.Errorf("the reopening arrived after %d reads of the cache: got an attempt, want none", arrival)
		}
	}
}
