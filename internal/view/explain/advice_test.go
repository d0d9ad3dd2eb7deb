// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
)

func TestAdviceToSnoozeSaysThatEscalationStartsAgain(t *testing.T) {
	t.Parallel()
	const want = "escalation starts again"
	for name, result := range map[string]outcome.Result{
		"too large":      httpcall.FromStatus(413),
		"rejected":       httpcall.FromStatus(400),
		"ticket deleted": {Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonTicketNotFound},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := stage.New(noon, makeItem().Escalate(time.Hour, "hook").Obj(), makeWebhookProvider().Obj()).Reconcile()
			s.RunAttempt(replicaA, "hook", result, 0)
			addOtherOutbox(s, "other", func(o *stage.Stage) { o.RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0) })
			got := getFinding(t, explain.Build(&s.Snapshot), firstNotification)
			if !strings.Contains(got.Command, "snooze") || !strings.Contains(got.Do, want) {
				t.Errorf("got %+v, want a snooze, and %q", got, want)
			}
			stored := apiutil.DeliveredCondition(&s.LastOutboxFor("hook").Status).Message
			if strings.Contains(stored, "snooze") && !strings.Contains(stored, want) {
				t.Errorf("the outbox advises %q, want it to contain %q", stored, want)
			}
		})
	}
}

func TestKeyConflictWithoutAnEarlierArrivalIsARejection(t *testing.T) {
	t.Parallel()
	invalid := httpcall.FromStatus(422)
	invalid.Message += ": the field channel is required"
	for name, earlier := range map[string][]outcome.Result{
		"first attempt":     nil,
		"after a rejection": {httpcall.FromStatus(429), outcome.NotSent(outcome.ReasonConnectionRefused, "refused")},
	} {
		s := newOverdueStage(makeWebhookProvider().Keyed(time.Hour).Obj())
		for _, result := range append(earlier, invalid) {
			s.AdvanceTime(time.Minute).RunAttempt(replicaA, "hook", result, 0)
		}
		got := getFinding(t, explain.Build(&s.Snapshot), firstNotification)
		if !strings.Contains(got.Why, outcome.ReasonIdempotencyKeyConflict) || !strings.Contains(got.Why, "the field channel is required") {
			t.Errorf("%s: got %q, want the reason and the response", name, got.Why)
		}
		if !strings.Contains(got.Do, "rejected the request") || strings.Contains(got.Do, "as sent") || !strings.Contains(got.Command, "outbox replay") {
			t.Errorf("%s: got %q and %q, want a rejection and a replay", name, got.Do, got.Command)
		}
	}
}
