// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const fullDay = 24 * time.Hour

// newOutage returns an overdue notification for a provider with the default retry policy.
func newOutage(format v1alpha1.ProviderType) (*siblings, *v1alpha1.NotificationOutbox) {
	s := newSiblings(format)
	s.provider.Spec.Retry = newRetryPolicy(365*fullDay, time.Second, 10*time.Minute)
	return s, s.add(v1alpha1.TransitionOverdue)
}

// failFor makes each attempt that is due within d, and returns their number. They get the results in turn.
func (s *siblings) failFor(t *testing.T, ob *v1alpha1.NotificationOutbox, d time.Duration, results ...outcome.Result) int {
	t.Helper()
	attempts := 0
	for end := s.now.Add(d); s.now.Before(end); {
		decision := outbox.Decide(s.facts(ob))
		if decision.Action == outbox.Wait {
			s.now = apiutil.Earlier(decision.At, end)
			continue
		}
		if decision.Action != outbox.Attempt {
			t.Fatalf("got %+v after %s, want further attempts", decision, s.now.Sub(noon))
		}
		var start outbox.RunningAttempt
		ob.Status, start = outbox.BeginAttempt(ob, s.provider, nil, "a", s.now)
		ob.Status = outbox.RecordOutcome(ob, s.provider, start, results[attempts%len(results)], s.now, s.now.Add(time.Minute))
		attempts++
	}
	return attempts
}

func lastDelay(ob *v1alpha1.NotificationOutbox) time.Duration {
	return ob.Status.NextAttemptTime.Sub(ob.Status.LastAttempt.FinishTime.Time)
}

func TestDayOfServerErrorsIsRetriedDaily(t *testing.T) {
	t.Parallel()
	statuses := func(codes ...int) (results []outcome.Result) {
		for _, code := range codes {
			results = append(results, httpcall.FromStatus(code))
		}
		return results
	}
	slackError := outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonServerError, HTTPStatus: 200}
	ticketUpdate := httpcall.FromStatus(500)
	ticketUpdate.IsIdempotent = true
	for name, tc := range map[string]struct {
		results []outcome.Result
		window  time.Duration
		isDaily bool
	}{
		"500":                       {results: statuses(500), isDaily: true},
		"507":                       {results: statuses(507), isDaily: true},
		"Slack's internal_error":    {results: []outcome.Result{slackError}, isDaily: true},
		"500 and an occasional 502": {results: statuses(500, 500, 502), isDaily: true},
		"500 with short-lived keys": {results: statuses(500), window: 30 * time.Second, isDaily: true},
		"500 with keys":             {results: statuses(500), window: fullDay},
		"500 for a ticket's update": {results: []outcome.Result{ticketUpdate}},
		"502":                       {results: statuses(502)},
		"503":                       {results: statuses(503)},
		"504":                       {results: statuses(504)},
		"503 and an occasional 500": {results: statuses(503, 503, 503, 500)},
		"no connection":             {results: []outcome.Result{outcome.NotSent(outcome.ReasonConnectionRefused, "")}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, ob := newOutage(v1alpha1.ProviderWebhook)
			if tc.window > 0 {
				s.provider.Spec.Idempotency = makeProvider().Keyed(tc.window).Obj().Spec.Idempotency
			}
			const leastPerDay = 144 // The backoff is at most 10 minutes.
			if n := s.failFor(t, ob, fullDay, tc.results...); n < leastPerDay {
				t.Errorf("%d attempts on the first day, want at least %d", n, leastPerDay)
			}
			n := s.failFor(t, ob, 6*fullDay, tc.results...)
			if tc.isDaily && (n < 6 || n > 9) {
				t.Errorf("%d attempts in the next six days, want one server error a day", n)
			}
			message := apiutil.DeliveredCondition(&ob.Status).Message
			if got := strings.Contains(message, "one attempt a day"); got != tc.isDaily {
				t.Errorf("the message %q reports daily retries: %t, want %t", message, got, tc.isDaily)
			}
			if !tc.isDaily && n < 6*leastPerDay {
				t.Errorf("%d attempts in the next six days, want at least %d", n, 6*leastPerDay)
			}
		})
	}
}

func TestOnlyTimeWithServerErrorsCountsTowardsDailyRetries(t *testing.T) {
	t.Parallel()
	serverError := httpcall.FromStatus(500)
	unavailable := httpcall.FromStatus(503)
	for name, before := range map[string]func(*testing.T, *siblings, *v1alpha1.NotificationOutbox){
		"the receiver was down": func(t *testing.T, s *siblings, ob *v1alpha1.NotificationOutbox) {
			t.Helper()
			s.failFor(t, ob, 3*fullDay, unavailable)
		},
		"the server errors had ended": func(t *testing.T, s *siblings, ob *v1alpha1.NotificationOutbox) {
			t.Helper()
			s.failFor(t, ob, 2*fullDay, serverError)
			s.failFor(t, ob, 2*fullDay, unavailable)
		},
		"the provider was suspended": func(t *testing.T, s *siblings, ob *v1alpha1.NotificationOutbox) {
			t.Helper()
			s.failFor(t, ob, time.Hour, serverError)
			ob.Status = outbox.RecordBlocked(ob, s.provider, outbox.WaitFor(outbox.CauseProviderSuspended, time.Time{}), s.now)
			s.now = s.now.Add(3 * fullDay)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, ob := newOutage(v1alpha1.ProviderWebhook)
			before(t, s, ob)
			s.failFor(t, ob, 22*time.Hour, serverError)
			if delay := lastDelay(ob); delay > time.Hour {
				t.Errorf("the delay is %s after 22 hours of server errors, want the usual backoff", delay)
			}
			s.failFor(t, ob, 3*time.Hour, serverError)
			if delay := lastDelay(ob); delay < fullDay {
				t.Errorf("the delay is %s after 25 hours of server errors, want a day", delay)
			}
		})
	}
}

func TestConfigurationChangeEndsTheWaitForADailyRetry(t *testing.T) {
	t.Parallel()
	s, ob := newOutage(v1alpha1.ProviderWebhook)
	s.failFor(t, ob, 25*time.Hour, httpcall.FromStatus(500))
	s.provider.Status.Correction = &v1alpha1.ProviderCorrection{Time: apiutil.Timestamp(s.now), Generation: s.provider.Generation}
	s.addLater(v1alpha1.TransitionEscalated)
	if got := s.run(time.Minute, func(int) int { return 200 }); got != "0 1" {
		t.Errorf("delivered %q, want both notifications in their order", got)
	}
}

func TestLaterNotificationDoesNotWaitForADailyRetry(t *testing.T) {
	t.Parallel()
	for _, format := range []v1alpha1.ProviderType{v1alpha1.ProviderWebhook, v1alpha1.ProviderSlack, v1alpha1.ProviderTicket} {
		s, ob := newOutage(format)
		s.failFor(t, ob, 25*time.Hour, httpcall.FromStatus(500))
		escalation := s.addLater(v1alpha1.TransitionEscalated)
		if format == v1alpha1.ProviderTicket {
			ob.Spec.Payload.Ticket = &v1alpha1.TicketPayload{}
			escalation.Spec.Payload.Ticket = &v1alpha1.TicketPayload{}
		}
		if got := outbox.Decide(s.facts(escalation)); got.Action != outbox.Attempt {
			t.Errorf("%s: got %+v for the escalation, want an attempt", format, got)
		}
	}
}

func TestWebhookGetsNoObsoleteEventAfterADayOfFailures(t *testing.T) {
	t.Parallel()
	for outage, want := range map[time.Duration]outbox.Action{23 * time.Hour: outbox.Attempt, 25 * time.Hour: outbox.Finish} {
		s, ob := newOutage(v1alpha1.ProviderWebhook)
		s.failFor(t, ob, outage, httpcall.FromStatus(503))
		s.now = ob.Status.NextAttemptTime.Time
		wrappers.Due(noon.Add(30 * fullDay))(s.item)
		s.item.Status.Phase = v1alpha1.PhaseOpen
		if got := outbox.Decide(s.facts(ob)); got.Action != want {
			t.Errorf("after %s: got %+v for a rescheduled item, want the action %d", outage, got, want)
		}
	}
}

func TestAcceptedRequestBringsADailyRetryForwardOnce(t *testing.T) {
	t.Parallel()
	s, ob := newOutage(v1alpha1.ProviderWebhook)
	s.failFor(t, ob, 30*time.Hour, httpcall.FromStatus(500))
	decide := func(lastAccepted time.Time) outbox.Action {
		f := s.facts(ob)
		f.LastAccepted = lastAccepted
		return outbox.Decide(f).Action
	}
	if got := decide(noon); got != outbox.Wait {
		t.Errorf("after a success before the outage, got the action %v, want a wait", got)
	}
	if got := decide(s.now); got != outbox.Attempt {
		t.Errorf("after a new success, got the action %v, want an attempt", got)
	}
	var start outbox.RunningAttempt
	ob.Status, start = outbox.BeginAttempt(ob, s.provider, nil, "a", s.now)
	ob.Status = outbox.RecordOutcome(ob, s.provider, start, httpcall.FromStatus(500), s.now, s.now.Add(time.Minute))
	for range 3 {
		s.now = s.now.Add(time.Hour)
		if got := decide(s.now); got != outbox.Wait {
			t.Errorf("a message that always fails has the action %v, want it to stay daily", got)
		}
		if got := s.failFor(t, ob, fullDay, httpcall.FromStatus(500)); got != 1 {
			t.Errorf("got %d attempts in a day, want 1", got)
		}
	}
}
