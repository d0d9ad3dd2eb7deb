// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// assignedFacts returns the facts for an item assigned to payments, for which the provider has a channel.
func assignedFacts() outbox.Facts {
	provider := wrappers.MakeProvider("ops", "default").Obj()
	provider.Spec.Recipients = map[string]v1alpha1.Recipient{"payments": "#payments", "ada": "U1"}
	item, _, ob := newItemAndOutbox(provider)
	item.Spec.Assignee = "payments"
	return outbox.Facts{Outbox: ob, Item: item, Provider: provider, Now: noon}
}

// channelNotFound returns the result for a channel that does not exist.
func channelNotFound(isRecipientSpecific bool) outcome.Result {
	return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: outcome.ReasonEndpointNotFound, Message: "channel_not_found", IsRecipientSpecific: isRecipientSpecific}
}

// recordAttempt records an attempt and returns its result after rerouting.
func recordAttempt(f *outbox.Facts, res outcome.Result) outcome.Result {
	st, start := outbox.BeginAttempt(f.Outbox, f.Provider, nil, "a", f.Now)
	start = start.For(*f)
	f.Outbox.Status = st
	res = outbox.ExpireDeferral(res, f.Outbox, f.Provider, start, f.Now)
	res = outbox.RerouteRejection(res, start.Route, *f)
	f.Outbox.Status = outbox.RecordOutcome(f.Outbox, f.Provider, start, res, f.Now, f.Now.Add(time.Minute))
	return res
}

func TestRecipientIsResolvedForEachAttempt(t *testing.T) {
	t.Parallel()
	f := assignedFacts()
	expect := func(when string, want v1alpha1.Recipient) {
		t.Helper()
		if got := outbox.CurrentRoute(f).Target(); got != want {
			t.Errorf("%s: %q, want %q", when, got, want)
		}
	}
	expect("at first", "#payments")
	f.Item.Spec.Assignee = "ada"
	expect("with another assignee", "U1")
	f.Item.Spec.Assignee = "Ada"
	expect("with the assignee in another case", "U1")
	f.Item.Spec.Assignee = "bob"
	expect("with an unlisted assignee", "")
	f.Item.Spec.Assignee = "payments"

	// An ambiguous attempt is retried with the same recipient.
	recordAttempt(&f, outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonTimeout, IsRecipientSpecific: true})
	expect("after a timeout", "#payments")
	res := recordAttempt(&f, channelNotFound(true))
	expect("after a rejection", "")
	if res.Reason != outcome.ReasonRecipientRefused || !strings.Contains(res.Message, `"payments"`) || !strings.HasSuffix(res.Message, "Check spec.recipients of the provider ops and the receiver's settings: channel_not_found") {
		t.Errorf("got %+v", res)
	}
	if st := &f.Outbox.Status; outbox.StateOf(f.Outbox) != outbox.StateBackingOff || st.ExcusedSince != nil || outbox.WasLastAttemptRejected(st) ||
		wrappers.PauseAfter(res, f.Provider, "", f.Now) != nil || providerhealth.FailureSignature(res, 2) != "" {
		t.Errorf("the notification or the provider is at fault: %+v", st)
	}
	f.Provider.Spec.Recipients["payments"] = "#money"
	expect("after a configuration change", "#money")
}

func TestFollowUpKeepsTheRecipientOfItsTrigger(t *testing.T) {
	t.Parallel()
	for _, transition := range []v1alpha1.Transition{v1alpha1.TransitionCleared, v1alpha1.TransitionAcknowledged} {
		f := assignedFacts()
		f.Outbox.Spec.Transition, f.Outbox.Spec.Payload.Recipient = transition, "#former"
		if got := outbox.CurrentRoute(f).Target(); got != "#former" {
			t.Errorf("%s: got %q", transition, got)
		}
	}
}

func TestOnlyPermanentRecipientRejectionIsRerouted(t *testing.T) {
	t.Parallel()
	for name, res := range map[string]outcome.Result{
		"default recipient":   channelNotFound(false),
		"temporary rejection": {Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonUnavailable, IsRecipientSpecific: true},
		"ambiguous outcome":   {Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonTimeout, IsRecipientSpecific: true},
	} {
		f := assignedFacts()
		if got := outbox.RerouteRejection(res, apiutil.Route{Recipient: "#payments"}, f); !reflect.DeepEqual(got, res) {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

// A Cleared must go to the recipient of its trigger.
func TestDeliveredTo(t *testing.T) {
	t.Parallel()
	accepted := outcome.Result{Class: outcome.Accepted, Follow: outcome.FollowNone, Reason: outcome.ReasonAccepted}
	f := assignedFacts()
	recordAttempt(&f, accepted)
	if got := outbox.DeliveredTo(f.Outbox); got != "#payments" {
		t.Errorf("got %q", got)
	}
	f = assignedFacts()
	recordAttempt(&f, channelNotFound(true))
	recordAttempt(&f, accepted)
	if got := outbox.DeliveredTo(f.Outbox); got != "" {
		t.Errorf("got %q after a rejection", got)
	}
	// The process crashed during the first attempt.
	f = assignedFacts()
	f.Outbox.Status = outbox.RecordFinish(f.Outbox, f.Provider, &outbox.LostAttempt{Holder: "b", Recipient: "#payments"}, outbox.Decision{Phase: v1alpha1.OutboxHeld}, noon)
	if got := outbox.DeliveredTo(f.Outbox); got != "#payments" {
		t.Errorf("got %q after a crash", got)
	}

	f.Outbox.Spec.Transition, f.Outbox.Spec.Payload.Recipient = v1alpha1.TransitionCleared, "#former"
	if got := outbox.CurrentRoute(f).Target(); got != "#former" {
		t.Errorf("a Cleared goes to %q", got)
	}
}

var deferred = outcome.Result{
	Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonUnavailable, IsRecipientSpecific: true, IsRecipientFailure: true,
}

func TestLastingDeferralIsReroutedOnTime(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	for name, tc := range map[string]struct{ deadline, maxBackoff, outage, want time.Duration }{
		"defaults":                       {day, 10 * time.Minute, 0, time.Hour},
		"short deadline":                 {3 * time.Minute, time.Minute, 0, 90 * time.Second},
		"more attempts than the history": {day, 10 * time.Second, 0, time.Hour},
		"long backoff":                   {day, day, 0, time.Hour},
		"after an outage":                {day, 10 * time.Minute, 2 * time.Hour, time.Hour},
		"shortly before the deadline":    {day, 10 * time.Minute, day - 10*time.Minute, 5 * time.Minute},
		"in a retry after the deadline":  {day, 10 * time.Minute, 2 * day, 0},
	} {
		f := assignedFacts()
		f.Provider.Spec.Retry.Deadline.Duration = tc.deadline
		f.Provider.Spec.Retry.MaxBackoff.Duration = tc.maxBackoff
		recordAttempt(&f, outcome.NotSent(outcome.ReasonUnavailable, "shutting down"))
		start := noon.Add(tc.outage)
		f.Now = start
		for outbox.CurrentRoute(f).Target() != "" && f.Outbox.Status.Attempts < 2000 {
			recordAttempt(&f, outbox.GroupResult(deferred))
			f.Now = f.Outbox.Status.NextAttemptTime.Time
		}
		if got, d := f.Now.Sub(start), outbox.Decide(f); got != tc.want || d.Action != outbox.Attempt {
			t.Errorf("%s: got %+v after %s, want an attempt after %s", name, d, got, tc.want)
		}
	}
}

func TestRepeatContinuesTheDeferralOfAnEarlierOne(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		last     outcome.Result
		after    time.Duration
		assignee string
		want     time.Time
	}{
		"still deferred":  {deferred, 30 * time.Minute, "payments", noon},
		"long ago":        {deferred, 2 * time.Hour, "payments", time.Time{}},
		"reassigned":      {deferred, 30 * time.Minute, "ada", time.Time{}},
		"delivered since": {outcome.Result{Class: outcome.Accepted}, 30 * time.Minute, "payments", time.Time{}},
	} {
		earlier := assignedFacts()
		recordAttempt(&earlier, deferred)
		recordAttempt(&earlier, tc.last)
		f := assignedFacts()
		f.Now = noon.Add(tc.after)
		f.Item.Spec.Assignee = tc.assignee
		f.ListRepeats = func() []v1alpha1.NotificationOutbox { return []v1alpha1.NotificationOutbox{*earlier.Outbox} }
		if got := outbox.DeferredSince(f); !got.Equal(tc.want) {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}

func TestRejectionCountsOnlyForTheAttemptThatFollowsAtOnce(t *testing.T) {
	t.Parallel()
	wait := func(cause outbox.Cause) func(*outbox.Facts) {
		return func(f *outbox.Facts) { f.Outbox.Status, _ = outbox.RecordWait(*f, outbox.WaitFor(cause, noon)) }
	}
	for name, tc := range map[string]struct {
		next func(*outbox.Facts)
		want v1alpha1.Recipient
	}{
		"rate limit":                {wait(outbox.CauseRateLimit), ""},
		"no free slot":              {wait(outbox.CauseSlot), ""},
		"pause":                     {wait(outbox.CauseProviderNotReady), "#payments"},
		"suspension":                {wait(outbox.CauseProviderSuspended), "#payments"},
		"quiet hours":               {wait(outbox.CauseQuietHours), "#payments"},
		"default recipient is lost": {func(f *outbox.Facts) { recordAttempt(f, channelNotFound(false)) }, "#payments"},
		"receiver is down":          {func(f *outbox.Facts) { recordAttempt(f, outcome.NotSent(outcome.ReasonUnavailable, "")) }, "#payments"},
		"replay": {func(f *outbox.Facts) {
			f.Outbox.Status = outbox.RecordDecision(f.Outbox, f.Provider, nil, v1alpha1.Decision{Action: v1alpha1.DecisionReplay}, noon)
		}, "#payments"},
	} {
		f := assignedFacts()
		recordAttempt(&f, channelNotFound(true))
		tc.next(&f)
		if got := outbox.CurrentRoute(f).Target(); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestRejectedRecipientWaitsForThePauseOfTheDefaultOne(t *testing.T) {
	t.Parallel()
	f := assignedFacts()
	f.Provider.Spec.Type = v1alpha1.ProviderEmail
	f.Outbox.Spec.Payload.Format = v1alpha1.ProviderEmail
	f.Pause = newPause(outcome.ReasonEndpointNotFound, metaTime(noon.Add(time.Hour)))
	f.Pause.Scope = v1alpha1.PauseScopeDefaultRecipient
	if d := outbox.Decide(f); d.Action != outbox.Attempt {
		t.Errorf("got %+v, want a first attempt despite the pause", d)
	}

	// Another replica blocks the outbox while that attempt is in flight.
	st, start := outbox.BeginAttempt(f.Outbox, f.Provider, nil, "a", noon)
	start = start.For(f)
	f.Outbox.Status = st
	f.Outbox.Status = outbox.RecordBlocked(f.Outbox, f.Provider, outbox.WaitFor(outbox.CauseProviderNotReady, noon), noon)
	res := outbox.RerouteRejection(channelNotFound(true), start.Route, f)
	f.Outbox.Status = outbox.RecordOutcome(f.Outbox, f.Provider, start, res, noon, noon)
	for range 2 {
		d := outbox.Decide(f)
		f.Outbox.Status, _ = outbox.RecordWait(f, d)
		if d.Action != outbox.Wait || !d.At.Equal(f.Pause.Until.Time) || f.Outbox.Status.ExcusedSince == nil {
			t.Errorf("got %+v, want a wait for the end of the pause that does not use up the retry deadline", d)
		}
	}
	if got := outbox.CurrentRoute(f).Target(); got != "#payments" {
		t.Errorf("the next attempt is for %q, want #payments", got)
	}
}

func TestRoundsOfADeferralOfAllKeepTheirBackoffAndEnd(t *testing.T) {
	t.Parallel()
	f := assignedFacts()
	f.Provider.Spec.Retry = wrappers.MakeProvider("ops", "default").Retry(time.Minute, time.Second, time.Second).Obj().Spec.Retry
	for f.Outbox.Status.Attempts < 200 && outbox.Decide(f).Action != outbox.Finish {
		res := deferred
		res.IsRecipientSpecific = outbox.CurrentRoute(f).Target() != ""
		recordAttempt(&f, res)
		next := outbox.NextAttempt(f)
		if !res.IsRecipientSpecific && !next.After(f.Now) {
			t.Fatalf("attempt %d ended a round, want a backoff", f.Outbox.Status.Attempts)
		}
		f.Now = next
	}
	if took := f.Now.Sub(noon); took != time.Minute {
		t.Errorf("the attempts ended after %s, want the retry deadline of a minute", took)
	}
}

func TestRoundThatBeginsAfterTheDeadlineReachesTheDefaultRecipient(t *testing.T) {
	t.Parallel()
	f := assignedFacts()
	recordAttempt(&f, channelNotFound(true))
	recordAttempt(&f, outcome.NotSent(outcome.ReasonUnavailable, ""))
	f.Now = noon.Add(48 * time.Hour) // The operator was down.
	recordAttempt(&f, channelNotFound(true))
	if d, to := outbox.Decide(f), outbox.CurrentRoute(f).Target(); d.Action != outbox.Attempt || to != "" {
		t.Errorf("got %+v for %q, want an attempt for the default recipient", d, to)
	}
}

func TestReroutedMembersDoNotWaitForTheirGroupAgain(t *testing.T) {
	t.Parallel()
	f := assignedFacts()
	f.Provider.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: 5 * time.Minute}}
	f.Outbox.Spec.Payload.Entry = &v1alpha1.GroupEntry{}
	recordAttempt(&f, channelNotFound(true))
	if wait, isGrouped := outbox.GroupingWait(f); !isGrouped || wait != 2*time.Second {
		t.Errorf("got a wait of %s (grouped: %t), want a group after two seconds", wait, isGrouped)
	}
}

func TestOutboxBacksOffIfAnotherReplicaBlocksItInFlight(t *testing.T) {
	t.Parallel()
	f := assignedFacts()
	f.Provider.Spec.Type = v1alpha1.ProviderEmail
	f.Provider.Status.Pause = &v1alpha1.ProviderPause{Reason: outcome.ReasonEndpointNotFound, Scope: v1alpha1.PauseScopeDefaultRecipient}
	st, start := outbox.BeginAttempt(f.Outbox, f.Provider, nil, "a", noon)
	start.Recipient = "ada@example.com"
	f.Outbox.Status = st
	f.Outbox.Status = outbox.RecordBlocked(f.Outbox, f.Provider, outbox.WaitFor(outbox.CauseProviderNotReady, noon), noon)
	f.Outbox.Status = outbox.RecordOutcome(f.Outbox, f.Provider, start, deferred, noon, noon)
	if next := outbox.NextAttempt(f); !next.After(noon) {
		t.Errorf("the next attempt is at %s, want a backoff", next)
	}
}
