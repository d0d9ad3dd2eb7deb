// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func day(n int) *metav1.Time {
	return &metav1.Time{Time: time.Date(2027, time.March, n, 9, 0, 0, 0, time.UTC)}
}

// fixture runs the rules of the WorkItem controller on one item.
type fixture struct {
	item     *v1alpha1.WorkItem
	outboxes map[string]*v1alpha1.NotificationOutbox
	now      time.Time
	writes   int
}

// newFixture returns a reconciled item on March 1 that is due on March 10.
func newFixture() *fixture {
	f := &fixture{now: day(1).Time, outboxes: map[string]*v1alpha1.NotificationOutbox{}, item: &v1alpha1.WorkItem{
		Name: "renew", UID: "uid", CreationTimestamp: *day(1),
		Spec: v1alpha1.WorkItemSpec{
			Title: "Renew", State: v1alpha1.StateActive, DueTime: day(10), Assignee: "ada", Notify: []v1alpha1.NotifyTarget{{ProviderName: "mail"}},
		},
	}}
	f.edit(func(*v1alpha1.WorkItem) {})
	return f
}

func (f *fixture) reconcile() {
	for {
		facts := lifecycle.Facts{Item: f.item, Now: f.now, Outboxes: f.outboxes}
		plan := lifecycle.NextStatus(facts, lifecycle.Evaluate(f.item, nil, f.now))
		if !plan.ShouldWrite {
			return
		}
		f.item.Status = plan.Status
		f.writes++
	}
}

func (f *fixture) edit(change func(*v1alpha1.WorkItem)) {
	change(f.item)
	f.item.Generation++
	f.reconcile()
}

// deliverOn advances to a day and finishes the notifications that are then pending.
func (f *fixture) deliverOn(n int, phase v1alpha1.OutboxPhase, recipient v1alpha1.Recipient) {
	f.now = day(n).Time
	f.reconcile()
	for _, in := range f.item.Status.Notifications {
		if intent.IsPending(in.Phase) {
			f.outboxes[in.OutboxName] = &v1alpha1.NotificationOutbox{Status: v1alpha1.NotificationOutboxStatus{
				Phase: phase, FinishedTime: day(n), LastAttempt: &v1alpha1.Attempt{Recipient: recipient},
			}}
		}
	}
	f.reconcile()
}

func (f *fixture) as(user, note string) deadline.Author {
	return deadline.Author{By: user, Note: note, Time: f.now}
}

// formatDay returns the day of the month, or 0 for nil.
func formatDay(t *metav1.Time) int {
	if t == nil {
		return 0
	}
	return t.Day()
}

func summarizeActions(h *v1alpha1.History) []string {
	var lines []string
	for _, a := range h.Actions {
		line := fmt.Sprintf("%s due=%d %s %s %s", a.Type, formatDay(a.DueTime), a.By, a.Note, a.Assignee)
		if next := max(formatDay(a.Until), formatDay(a.NewDueTime)); next > 0 {
			line += fmt.Sprint(" to=", next)
		}
		lines = append(lines, strings.Join(strings.Fields(line), " "))
	}
	return lines
}

func TestActionsAreRecordedOnce(t *testing.T) {
	type step = func(*fixture, *v1alpha1.WorkItem)
	complete := func(user string) step {
		return func(f *fixture, item *v1alpha1.WorkItem) { wrappers.Complete(f.as(user, "done"))(item) }
	}
	declare := func(actionType v1alpha1.ActionType, change step) step {
		return func(f *fixture, item *v1alpha1.WorkItem) {
			change(f, item)
			deadline.Attribute(item, actionType, f.as("bob", "why"))
		}
	}
	setState := func(state v1alpha1.WorkItemState) step {
		return func(_ *fixture, item *v1alpha1.WorkItem) { item.Spec.State = state }
	}
	reopen := func(_ *fixture, item *v1alpha1.WorkItem) {
		item.Spec.State, item.Spec.Completion, item.Spec.SnoozedUntil = v1alpha1.StateActive, nil, nil
	}
	snooze := func(_ *fixture, item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = day(12) }
	move := func(_ *fixture, item *v1alpha1.WorkItem) { item.Spec.DueTime = day(20) }
	assign := func(_ *fixture, item *v1alpha1.WorkItem) { item.Spec.Assignee = "eve" }
	together := func(a, b step) step {
		return func(f *fixture, item *v1alpha1.WorkItem) { a(f, item); b(f, item) }
	}
	for name, tt := range map[string]struct {
		steps []step
		want  []string
	}{
		"a second completion keeps the first": {
			[]step{complete("ada"), move, complete("bob")},
			[]string{"Completed due=10 ada done", "Rescheduled due=10 to=20", "Completed due=20 bob done"},
		},
		"a completion and a move between two reconciles": {
			[]step{together(complete("ada"), move)}, []string{"Completed due=10 ada done", "Rescheduled due=10 to=20"},
		},
		"a completion, and then a manifest with the next due time and an active state": {
			[]step{together(complete("ada"), together(move, setState(v1alpha1.StateActive)))},
			[]string{"Completed due=10 ada done", "Rescheduled due=10 to=20"},
		},
		"an identical completion after reopening": {
			[]step{complete("ada"), reopen, complete("ada")},
			[]string{"Completed due=10 ada done", "Reopened due=10", "Completed due=10 ada done"},
		},
		"a leftover completion is not attributed again": {
			[]step{complete("ada"), setState(v1alpha1.StateActive), setState(v1alpha1.StateCompleted)},
			[]string{"Completed due=10 ada done", "Reopened due=10", "Completed due=10"},
		},
		"a leftover lastAction is not attributed again": {
			[]step{declare(v1alpha1.ActionCancelled, setState(v1alpha1.StateCancelled)), reopen, setState(v1alpha1.StateCancelled)},
			[]string{"Cancelled due=10 bob why", "Reopened due=10", "Cancelled due=10"},
		},
		"a lastAction without its change": {
			[]step{declare(v1alpha1.ActionCancelled, setState(v1alpha1.StateActive))}, nil,
		},
		"a reverted lastAction is not attributed to a later change": {
			[]step{declare(v1alpha1.ActionCancelled, reopen), setState(v1alpha1.StateCancelled)}, []string{"Cancelled due=10"},
		},
		"a lastAction that a manifest has overwritten": {
			[]step{together(declare(v1alpha1.ActionAssigned, reopen), assign)}, []string{"Assigned due=10 eve"},
		},
		"attributed changes": {
			[]step{declare(v1alpha1.ActionSnoozed, snooze), declare(v1alpha1.ActionAssigned, assign), declare(v1alpha1.ActionReopened, reopen)},
			[]string{"Snoozed due=10 bob why to=12", "Assigned due=10 bob why eve", "Reopened due=10 bob why"},
		},
		"changes from a manifest": {
			[]step{snooze, assign, reopen}, []string{"Snoozed due=10 to=12", "Assigned due=10 eve", "Reopened due=10"},
		},
		"reopening with a snooze": {
			[]step{setState(v1alpha1.StateCancelled), declare(v1alpha1.ActionReopened, together(reopen, snooze))},
			[]string{"Cancelled due=10", "Reopened due=10 bob why to=12"},
		},
		"an acknowledgement copied from another item": {
			[]step{func(_ *fixture, item *v1alpha1.WorkItem) {
				item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1, UID: "other"}
			}}, nil,
		},
		"a released acknowledgement": {
			[]step{func(f *fixture, item *v1alpha1.WorkItem) {
				ack := action.Acknowledge{Period: lifecycle.PeriodOf(v1alpha1.PhaseOpen, 0), Until: day(5)}
				item.Spec = *action.Apply(item, action.Request{Action: ack, Actor: action.User{Name: "ada"}, Note: "on it", Time: f.now}).Spec
			}, func(_ *fixture, item *v1alpha1.WorkItem) { item.Spec.Acknowledgement.Until = day(2) }, assign},
			[]string{"Acknowledged due=10 ada on it to=2", "Assigned due=10 eve"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture()
			for _, change := range tt.steps {
				f.edit(func(item *v1alpha1.WorkItem) { change(f, item) })
			}
			f.edit(func(item *v1alpha1.WorkItem) { item.Spec.Title = "Another title" })
			if diff := cmp.Diff(tt.want, summarizeActions(f.item.Status.History)); diff != "" {
				t.Errorf("actions (-want +got):\n%s", diff)
			}
		})
	}
}

func TestDeliveriesOutliveTheirOutboxes(t *testing.T) {
	f := newFixture()
	f.edit(func(item *v1alpha1.WorkItem) {
		item.Spec.Reminders, item.Spec.RepeatEvery = []v1alpha1.Reminder{{Before: "2d"}}, "1d"
	})
	f.deliverOn(8, v1alpha1.OutboxDeadLettered, "")
	for n := 10; n <= 13; n++ {
		f.deliverOn(n, v1alpha1.OutboxSent, "ada@example.com")
	}
	f.edit(func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = day(20) })
	f.deliverOn(20, v1alpha1.OutboxSent, "bob@example.com")
	f.edit(func(item *v1alpha1.WorkItem) { item.Spec.DueTime = day(15) })
	f.now = day(21).Time
	f.reconcile() // The repeat is in flight during the next move.
	f.now = f.now.Add(time.Minute)
	f.edit(func(item *v1alpha1.WorkItem) { item.Spec.DueTime = day(30) })
	f.deliverOn(22, v1alpha1.OutboxSent, "bob@example.com")
	clear(f.outboxes)
	f.edit(func(item *v1alpha1.WorkItem) { wrappers.Complete(f.as("bob", ""))(item) })

	var got []string
	for _, d := range f.item.Status.History.Deliveries {
		got = append(got, fmt.Sprintf("%d %s %s %s<%s> due=%d x%d",
			formatDay(d.Time), d.Transition, d.Result, d.ProviderName, d.Recipient, formatDay(d.DueTime), d.Count))
	}
	want := []string{
		"8 Reminder DeadLettered mail<> due=10 x0",
		"10 Overdue Sent mail<ada@example.com> due=10 x0",
		"13 Repeated Sent mail<ada@example.com> due=10 x3",
		"20 Overdue Sent mail<bob@example.com> due=10 x0",
		"22 Repeated Sent mail<bob@example.com> due=15 x0",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("deliveries (-want +got):\n%s", diff)
	}
}

func TestHistoryCausesNoWrite(t *testing.T) {
	f := newFixture()
	f.writes = 0
	f.deliverOn(10, v1alpha1.OutboxSent, "")
	if got := len(f.item.Status.History.Deliveries); f.writes != 2 || got != 1 {
		t.Errorf("got %d status writes and %d records, want 2 (transition and result) and 1", f.writes, got)
	}

	f.edit(func(item *v1alpha1.WorkItem) { wrappers.Complete(f.as("ada", "done"))(item) })
	f.item.Status.History, f.writes = nil, 0 // An older version removed it.
	f.reconcile()
	if f.writes != 0 {
		t.Errorf("got %d writes for a missing history, want none", f.writes)
	}
	if diff := cmp.Diff([]string{"Completed due=10 ada done"}, summarizeActions(history.Of(f.item, f.now))); diff != "" {
		t.Errorf("actions from the spec (-want +got):\n%s", diff)
	}
}

func TestHistoryIsBounded(t *testing.T) {
	const rounds = 70
	f := newFixture()
	for n := range rounds {
		f.edit(func(item *v1alpha1.WorkItem) { item.Spec.State, item.Spec.Completion = v1alpha1.StateActive, nil })
		f.deliverOn(10+n, v1alpha1.OutboxSent, "")
		f.edit(func(item *v1alpha1.WorkItem) { wrappers.Complete(f.as("ada", strings.Repeat("🔥", 4096)))(item) })
	}
	h := f.item.Status.History
	got := []int{len(h.Actions), int(h.DroppedActions), len(h.Deliveries), int(h.DroppedDeliveries)}
	want := []int{history.MaxActions, 2*rounds - 1 - history.MaxActions, history.MaxDeliveries, rounds - history.MaxDeliveries}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("actions, dropped, deliveries, dropped (-want +got):\n%s", diff)
	}
	last := h.Actions[len(h.Actions)-1]
	if !last.Time.Time.Equal(f.now) || utf8.RuneCountInString(last.Note) != v1alpha1.MaxRecordedNoteLength || !utf8.ValidString(last.Note) || !strings.HasSuffix(last.Note, "🔥…") {
		t.Errorf("got %+v, want the latest completion with a truncated note", last)
	}
}

func TestAnExpiredSnoozeIsNotDatedToTheStartOfTheHistory(t *testing.T) {
	f := newFixture()
	f.item.Status.History, f.now = nil, day(20).Time
	f.edit(func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = day(12) })
	if got := summarizeActions(f.item.Status.History); len(got) > 0 {
		t.Errorf("got %q, want no actions", got)
	}
}

func TestDefaultRecipientsAreRecorded(t *testing.T) {
	two, many := []string{"ops@example.com", "gone@example.com"}, slices.Repeat([]string{"ops@example.com"}, 50)
	partial := func(accepted, rejected string) v1alpha1.NotificationOutboxStatus {
		return v1alpha1.NotificationOutboxStatus{Phase: v1alpha1.OutboxDeadLettered, Recipients: []v1alpha1.RecipientStatus{
			{Address: accepted, State: v1alpha1.RecipientAccepted}, {Address: rejected, State: v1alpha1.RecipientRejected},
		}}
	}
	sent := v1alpha1.NotificationOutboxStatus{Phase: v1alpha1.OutboxSent}
	for name, tt := range map[string]struct {
		provider string
		to       []string
		status   v1alpha1.NotificationOutboxStatus
		want     []string
	}{
		"all addresses":        {"mail", two, sent, []string{"Sent ops@example.com, gone@example.com"}},
		"one is rejected":      {"mail", two, partial(two[0], two[1]), []string{"Sent ops@example.com", "DeadLettered gone@example.com"}},
		"own namespace":        {"ops/mail", two[:1], sent, []string{"Sent ops@example.com"}},
		"a shared provider":    {"platform/mail", two, sent, []string{"Sent "}},
		"shared, one rejected": {"platform/mail", two, partial("", ""), []string{"Sent ", "DeadLettered "}},
		"too many":             {"mail", many, sent, []string{"Sent " + strings.Join(many, ", ")[:317] + "…"}},
	} {
		t.Run(name, func(t *testing.T) {
			item := &v1alpha1.WorkItem{Status: v1alpha1.WorkItemStatus{Notifications: []v1alpha1.Intent{
				{OutboxName: "ob", Transition: v1alpha1.TransitionOverdue, ProviderName: tt.provider, Phase: v1alpha1.NotificationPending},
			}}}
			outboxes := map[string]*v1alpha1.NotificationOutbox{
				"ob": {Spec: v1alpha1.NotificationOutboxSpec{ProviderName: tt.provider}, Status: tt.status},
			}
			outboxes["ob"].Namespace = "ops"
			providers := lifecycle.Providers{tt.provider: {Routing: apiutil.Routing{Defaults: tt.to}}}
			var got []string
			for _, d := range addDeliveries(item, outboxes, providers).Deliveries {
				got = append(got, fmt.Sprint(d.Result, " ", d.Recipient))
			}
			if diff := cmp.Diff(tt.want, got); diff != "" {
				t.Errorf("deliveries (-want +got):\n%s", diff)
			}
		})
	}
}

func addDeliveries(
	item *v1alpha1.WorkItem, outboxes map[string]*v1alpha1.NotificationOutbox, providers map[string]intent.Capabilities,
) *v1alpha1.History {
	h := history.Of(item, day(10).Time)
	history.AddDeliveries(h, item, outboxes, providers, day(10).Time)
	return h
}
