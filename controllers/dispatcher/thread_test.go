// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// Later messages about an overdue item join the thread of the first one. Each occurrence has its own thread.
func TestThread_IsTheReceiptOfTheFirstMessage(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		receipt    string
		occurrence int32
		deadline   int32
		want       string
	}{
		"the same occurrence": {"C1/1.2", 1, 0, "C1/1.2"},
		"no receipt":          {"", 1, 0, ""},
		"the next occurrence": {"C1/1.2", 2, 0, ""},
		"the next deadline":   {"C1/1.2", 1, 2, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newFakeCluster(t)
			r := w.newReplica("a")
			f := w.facts(t, r)
			accepted := outcome.Result{Class: outcome.Accepted, Follow: outcome.FollowNone, Reason: outcome.ReasonAccepted, Receipt: tc.receipt}
			f.Outbox.Status = outbox.RecordOutcome(f.Outbox, f.Provider, outbox.RunningAttempt{Number: 1, Holder: "a", At: f.Now}, accepted, f.Now, f.Now)
			if err := w.Status().Update(t.Context(), f.Outbox); err != nil {
				t.Fatal(err)
			}
			if got := r.findThread(t.Context(), f, ""); got != "" {
				t.Errorf("the first message belongs to %q", got)
			}

			in := intent.New(intent.Identity{
				WorkItemName: f.Item.Name, WorkItemUID: f.Item.UID, Transition: v1alpha1.TransitionEscalated, Level: 1,
				Occurrence: tc.occurrence, Provider: "ops",
			}, time.Now())
			in.Deadline = tc.deadline
			f.Item.Status.Notifications = append(f.Item.Status.Notifications, in)
			f.Outbox = wrappers.Desired(f.Item, &in, f.Provider)
			if got := r.findThread(t.Context(), f, ""); got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}

// Messages about one item may have gone to several recipients, each with its own thread.
func TestThread_MatchesTheRecipient(t *testing.T) {
	t.Parallel()
	w := newFakeCluster(t)
	r := w.newReplica("a")
	f := w.facts(t, r)
	deliver := func(to v1alpha1.Recipient, receipt string) {
		t.Helper()
		accepted := outcome.Result{Class: outcome.Accepted, Follow: outcome.FollowNone, Reason: outcome.ReasonAccepted, Receipt: receipt}
		f.Outbox.Status = outbox.RecordOutcome(f.Outbox, f.Provider, outbox.RunningAttempt{Number: 1, Holder: "a", Recipient: to, At: f.Now}, accepted, f.Now, f.Now)
		if err := w.Status().Update(t.Context(), f.Outbox); err != nil {
			t.Fatal(err)
		}
	}
	escalate := func(level int32) {
		t.Helper()
		in := intent.New(intent.Identity{
			WorkItemName: f.Item.Name, WorkItemUID: f.Item.UID, Transition: v1alpha1.TransitionEscalated, Level: level,
			Occurrence: 1, Provider: "ops",
		}, f.Now)
		f.Item.Status.Notifications = append(f.Item.Status.Notifications, in)
		f.Outbox = wrappers.Desired(f.Item, &in, f.Provider)
	}
	deliver("", "C1/3.4")
	escalate(1)
	if err := w.Create(t.Context(), f.Outbox); err != nil {
		t.Fatal(err)
	}
	deliver("#payments", "C9/1.2/#payments")
	escalate(2)
	for to, want := range map[v1alpha1.Recipient]string{"": "C1/3.4", "#payments": "C9/1.2/#payments", "U0614TZR7": "C1/3.4"} {
		if got := r.findThread(t.Context(), f, to); got != want {
			t.Errorf("%q: got %q, want %q", to, got, want)
		}
	}
}
