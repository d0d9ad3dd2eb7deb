// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

func TestResultOfAnUnannouncedCreationShowsWhetherATicketMayExist(t *testing.T) {
	t.Parallel()
	for class, wantNoTicket := range map[outcome.Class]bool{outcome.Rejected: true, outcome.Ambiguous: false} {
		closing := &v1alpha1.NotificationOutbox{}
		closing.Spec.Payload.Format = v1alpha1.ProviderTicket
		closing.Status = outbox.RecordCreationResult(closing, outcome.Result{Class: class}, false, time.Unix(2e9, 0))
		if got := outbox.HasNoTicket(closing); got != wantNoTicket {
			t.Errorf("%v: HasNoTicket is %t, want %t", class, got, wantNoTicket)
		}
	}
}

func TestOnlyAnAmbiguousAttemptLeavesASentTicketUnconfirmed(t *testing.T) {
	t.Parallel()
	for first, want := range map[v1alpha1.AttemptOutcome]bool{v1alpha1.OutcomeRejected: false, v1alpha1.OutcomeAmbiguous: true} {
		ob := &v1alpha1.NotificationOutbox{Status: v1alpha1.NotificationOutboxStatus{
			Phase: v1alpha1.OutboxSent, Attempts: 5, EarlierRejections: 3,
			History: []v1alpha1.Attempt{{Outcome: first}, {Outcome: v1alpha1.OutcomeAccepted}},
		}}
		ob.Spec.Payload.Format = v1alpha1.ProviderTicket
		trimmed := ob.DeepCopy()
		outbox.Trim(trimmed)
		if outbox.HasUnconfirmedTicketRequest(ob) != want || outbox.HasUnconfirmedTicketRequest(trimmed) != want {
			t.Errorf("after an attempt that was %s, want %t for the stored and the trimmed outbox", first, want)
		}
	}
}

func TestOnlyAttemptsSinceAReplayLeaveItsTicketUnconfirmed(t *testing.T) {
	t.Parallel()
	replayed := time.Unix(2e9, 0)
	for sinceReplay, want := range map[time.Duration]bool{-time.Minute: false, 0: true} {
		ob := &v1alpha1.NotificationOutbox{Status: v1alpha1.NotificationOutboxStatus{
			Phase: v1alpha1.OutboxSent, Attempts: 2,
			Decision: &v1alpha1.Decision{Action: v1alpha1.DecisionReplay, Time: apiutil.Timestamp(replayed)},
			History: []v1alpha1.Attempt{
				{Outcome: v1alpha1.OutcomeAmbiguous, StartTime: apiutil.Timestamp(replayed.Add(sinceReplay))}, {Outcome: v1alpha1.OutcomeAccepted},
			},
		}}
		ob.Spec.Payload.Format = v1alpha1.ProviderTicket
		outbox.Trim(ob)
		if got := outbox.HasUnconfirmedTicketRequest(ob); got != want {
			t.Errorf("a response was lost %s after the replay: got %t, want %t", sinceReplay, got, want)
		}
	}
}

func TestTicketStaysUnconfirmedUnlessEveryCreationHasAKnownResult(t *testing.T) {
	t.Parallel()
	created := outcome.Result{Class: outcome.Accepted, Receipt: "18@ab"}
	for name, tc := range map[string]struct {
		earlierReceipt      string
		result              outcome.Result
		isOnly, isConfirmed bool
	}{
		"the first request":            {"", created, true, true},
		"a retry":                      {"", created, false, false},
		"a rejected retry":             {"", outcome.Result{Class: outcome.Rejected}, false, false},
		"a rejected replacement":       {"17@cd", outcome.Result{Class: outcome.Rejected}, true, true},
		"a lost replacement":           {"17@cd", outcome.Result{Class: outcome.Ambiguous}, true, false},
		"a replacement without a slot": {"17@cd", created, true, false},
	} {
		now := time.Unix(2e9, 0)
		closing := &v1alpha1.NotificationOutbox{}
		closing.Status.Receipt = tc.earlierReceipt
		closing.Status = outbox.RecordCreationStart(closing, now)
		closing.Status = outbox.RecordCreationResult(closing, tc.result, tc.isOnly, now)
		if outbox.IsTicketUnconfirmed(closing) == tc.isConfirmed {
			t.Errorf("%s: got %+v, want the ticket to be confirmed: %t", name, closing.Status, tc.isConfirmed)
		}
	}
}

func TestItemTakesOverTheReportOfAnUnconfirmedTicketOnceItHasAllResults(t *testing.T) {
	t.Parallel()
	for phase, isConfirmed := range map[v1alpha1.NotificationPhase]bool{
		v1alpha1.NotificationPending: false, v1alpha1.NotificationHeld: false, v1alpha1.NotificationSuperseded: true,
	} {
		f := newTicketDeletionFacts()
		f.Item.Status.Notifications[0].Phase = v1alpha1.NotificationSent
		f.Item.Status.Notifications = append(f.Item.Status.Notifications, v1alpha1.Intent{
			Transition: v1alpha1.TransitionEscalated, Deadline: 1, ProviderName: "pager", Phase: phase,
		})
		f.Outbox.Status = outbox.RecordCreationStart(f.Outbox, f.Now)
		f.Outbox.Status, _ = outbox.RecordWait(f, outbox.Decide(f))
		if outbox.IsTicketUnconfirmed(f.Outbox) == isConfirmed {
			t.Errorf("%s: got %+v, want the ticket to be confirmed: %t", phase, f.Outbox.Status, isConfirmed)
		}
	}
}

func TestClosingReportsAnUnconfirmedTicketWhateverItsResult(t *testing.T) {
	t.Parallel()
	for _, res := range []outcome.Result{{Class: outcome.Accepted, Receipt: "17@ab"}, outcome.Unsendable("the URL has changed")} {
		f := newTicketDeletionFacts()
		f.Outbox.Status = outbox.RecordCreationStart(f.Outbox, f.Now)
		st := outbox.RecordOutcome(f.Outbox, f.Provider, outbox.RunningAttempt{Number: 1, At: f.Now}, res, f.Now, f.Now)
		if st.Phase != v1alpha1.OutboxDeadLettered || !strings.Contains(apiutil.DeliveredCondition(&st).Message, "ID is not known") {
			t.Errorf("%v: got %+v, want a dead letter that names the unknown ticket", res.Class, st)
		}
	}
}
