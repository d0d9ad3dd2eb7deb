// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// newTicketDeletionFacts is newDeletionFacts for the open ticket 17, after the first reconcile of its outbox.
func newTicketDeletionFacts() outbox.Facts {
	f := newDeletionFacts()
	f.Provider.Spec.Type = v1alpha1.ProviderTicket
	f.Item.Status.UID = f.Item.UID
	f.Item.Status.Deadline = 1
	trigger := &f.Item.Status.Notifications[0]
	trigger.Deadline = 1
	trigger.Receipt = "17@ab"
	trigger.TicketIdentity = "cd.ef"
	f.ResolvedIncident = intent.TicketKey("u1", 1, "pager")
	id := intent.TicketDeletionIdentity("renew", f.ResolvedIncident, "pager")
	f.Outbox = outbox.NewDeletionResolve("ns", id, v1alpha1.Payload{Format: v1alpha1.ProviderTicket, Body: "{}"})
	f.Outbox.Status, _ = outbox.RecordWait(f, outbox.Decide(f))
	return f
}

func TestDecideDeletionResolveOfATicket(t *testing.T) {
	t.Parallel()
	type change = func(*outbox.Facts)
	deleted := func(f *outbox.Facts) { f.Item = nil }
	due := func(f *outbox.Facts) { f.Outbox.Status.NextAttemptTime = apiutil.Timestamp(f.Now) }
	recreated := func(f *outbox.Facts) {
		f.Item.UID = "u2"
		f.Item.Status.UID = "u2"
	}
	withOtherTicket := func(f *outbox.Facts) { f.Item.Status.Notifications[0].Receipt = "18@ab" }
	withoutReceipt := func(f *outbox.Facts) { f.Outbox.Status.Receipt = "" }
	creating := func(f *outbox.Facts) { f.Outbox.Status = outbox.RecordCreationStart(f.Outbox, f.Now) }
	ignoring := func(f *outbox.Facts) { f.Provider.Spec.OnEnd = v1alpha1.EndIgnore }
	renamed := func(f *outbox.Facts) {
		f.Provider = nil
		f.Item.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "issues"}}
	}
	withSuccessor := func(f *outbox.Facts) {
		f.FindOutbox = func(string) *v1alpha1.NotificationOutbox { return &v1alpha1.NotificationOutbox{} }
	}
	changed := func(to v1alpha1.TicketChange, phase v1alpha1.NotificationPhase) change {
		return func(f *outbox.Facts) {
			f.Item.Status.Notifications = append(f.Item.Status.Notifications, v1alpha1.Intent{
				Transition: v1alpha1.TransitionCleared, Deadline: 1, ProviderName: "pager", Phase: phase, Cleared: &v1alpha1.Clearing{Ticket: to},
			})
		}
	}
	closed := changed(v1alpha1.TicketClose, v1alpha1.NotificationSent)
	for name, c := range map[string]struct {
		changes []change
		want    outbox.Action
	}{
		"open":                        {nil, outbox.Wait},
		"snoozed":                     {[]change{changed(v1alpha1.TicketUpdate, v1alpha1.NotificationSent)}, outbox.Wait},
		"closing failed":              {[]change{changed(v1alpha1.TicketClose, v1alpha1.NotificationDeadLettered)}, outbox.Wait},
		"closed":                      {[]change{closed}, outbox.Collect},
		"being reopened":              {[]change{closed, changed(v1alpha1.TicketReopen, v1alpha1.NotificationPending)}, outbox.Wait},
		"deleted":                     {[]change{deleted, due}, outbox.Attempt},
		"namesake with a ticket":      {[]change{recreated, withOtherTicket, due}, outbox.Attempt},
		"backup restored twice":       {[]change{recreated}, outbox.Collect},
		"deleted without a ticket":    {[]change{deleted, withoutReceipt, due}, outbox.Collect},
		"deleted just before one":     {[]change{deleted, withoutReceipt}, outbox.Wait},
		"deleted during the creation": {[]change{deleted, withoutReceipt, creating, due}, outbox.Finish},
		"deleted with onEnd: Ignore":  {[]change{deleted, ignoring}, outbox.Collect},
		"provider missing":            {[]change{renamed}, outbox.Wait},
		"provider with its successor": {[]change{renamed, withSuccessor}, outbox.Collect},
	} {
		f := newTicketDeletionFacts()
		for _, apply := range c.changes {
			apply(&f)
		}
		if d := outbox.Decide(f); d.Action != c.want || d.Cause == outbox.CauseNotRequested {
			t.Errorf("%s: got %+v, want the action %d", name, d, c.want)
		}
	}
}

func TestDeletionResolveClosesTheNewestTicket(t *testing.T) {
	t.Parallel()
	f := newTicketDeletionFacts()
	second := f.Item.Status.Notifications[0]
	second.Receipt = "18@ab"
	second.TicketIdentity = "01.23"
	f.Item.Status.Notifications = append(f.Item.Status.Notifications, second)
	f.Outbox.Status, _ = outbox.RecordWait(f, outbox.Decide(f))
	f.Item = nil
	receipt := outbox.FindTicket(f)
	if identity := outbox.FindTicketIdentity(f, receipt); receipt != second.Receipt || identity != second.TicketIdentity {
		t.Errorf("got the ticket %s with the identity %s, want that of %+v", receipt, identity, second)
	}
}

// A dispatcher of a163f13e could not parse the payload, and stored that no item had requested the outbox.
func TestStoredNotRequestedOfATicketsDeletionResolveIsCorrected(t *testing.T) {
	t.Parallel()
	for _, isDeleted := range []bool{false, true} {
		f := newTicketDeletionFacts()
		if isDeleted {
			f.Item = nil
			f.Provider = nil
		}
		unparsed := f
		unparsed.ResolvedIncident = ""
		f.Outbox.Status, _ = outbox.RecordWait(unparsed, outbox.Decide(unparsed))
		if reason := apiutil.DeliveredCondition(&f.Outbox.Status).Reason; reason != v1alpha1.ReasonNotRequested {
			t.Fatalf("got the stored reason %s, want NotRequested", reason)
		}
		if st, _ := outbox.RecordWait(f, outbox.Decide(f)); apiutil.DeliveredCondition(&st).Reason == v1alpha1.ReasonNotRequested {
			t.Errorf("got %+v after the upgrade, want the condition corrected", st)
		}
	}
}

func TestReopeningGivesItsReceiptToTheNewClosing(t *testing.T) {
	t.Parallel()
	f := newTicketDeletionFacts()
	closing := f.Outbox
	closing.Status = v1alpha1.NotificationOutboxStatus{}
	f.Item.Status.Notifications = append(f.Item.Status.Notifications, v1alpha1.Intent{
		OutboxName: "reopening", Transition: v1alpha1.TransitionCleared, Deadline: 1, ProviderName: "pager",
		Cleared: &v1alpha1.Clearing{Ticket: v1alpha1.TicketReopen},
	})
	f.Outbox = &v1alpha1.NotificationOutbox{Name: "reopening", Spec: v1alpha1.NotificationOutboxSpec{
		ProviderName: "pager", Payload: v1alpha1.Payload{Format: v1alpha1.ProviderTicket},
	}}
	if got := outbox.FindClosing(f, "17@ab"); got != closing.Name {
		t.Errorf("got the closing %q, want %q, which lacks the receipt", got, closing.Name)
	}
	if got := outbox.RecordReceipt(closing, "17@ab", "cd.ef"); got.Receipt != "17@ab" || got.TicketIdentity != "cd.ef" {
		t.Errorf("got %+v, want the receipt and the identity", got)
	}
}
