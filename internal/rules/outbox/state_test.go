// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

func TestEachRecordLeadsToItsState(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	_, _, ob := newItemAndOutbox(provider)
	now := noon
	expect := func(want outbox.State, st v1alpha1.NotificationOutboxStatus) {
		t.Helper()
		ob.Status, now = st, now.Add(time.Second)
		if got := outbox.StateOf(ob); got != want {
			t.Fatalf("got %s, want %s: %+v", got, want, st)
		}
	}
	attempt := func(res outcome.Result) v1alpha1.NotificationOutboxStatus {
		st, start := outbox.BeginAttempt(ob, provider, nil, "a", now)
		expect(outbox.StateInFlight, st)
		return outbox.RecordOutcome(ob, provider, start, res, now, now)
	}
	unattributed := httpcall.FromStatus(400)
	unattributed.Follow = outcome.FollowRetry

	expect(outbox.StateNew, ob.Status)
	expect(outbox.StateRequeued, outbox.RecordAbort(ob, provider, outbox.RunningAttempt{Number: 1}, now))
	expect(outbox.StateAwaitingAttribution, attempt(unattributed))
	expect(outbox.StateAwaitingFix, attempt(httpcall.FromStatus(401)))
	expect(outbox.StateAwaitingFix, attempt(httpcall.FromStatus(410)))
	expect(outbox.StateReplayed, outbox.RecordDecision(ob, provider, nil, v1alpha1.Decision{Action: v1alpha1.DecisionReplay}, now))
	expect(outbox.StateBackingOff, attempt(httpcall.FromStatus(500)))
	expect(outbox.StateFinished, attempt(httpcall.FromStatus(200)))
}
