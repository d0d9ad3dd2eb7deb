// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// story is a yearly item that is due on day 10. It notifies the team, the boss a day later, and the board on day 15.
type story struct {
	t         *testing.T
	item      *v1alpha1.WorkItem
	now       time.Time
	providers lifecycle.Providers
	// isPaused stops the controller, and failing is a provider that accepts nothing.
	isPaused bool
	failing  string
	sent     []string
}

func newStory(t *testing.T) *story {
	t.Helper()
	step := func(days int, provider string) v1alpha1.EscalationStep {
		after := v1alpha1.Duration{Duration: time.Duration(days) * 24 * time.Hour}
		return v1alpha1.EscalationStep{After: after, Notify: []v1alpha1.NotifyTarget{{ProviderName: provider}}}
	}
	item := makeObservedItem()
	item.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "team"}}
	item.Spec.Escalations = []v1alpha1.EscalationStep{step(1, "boss"), step(5, "board")}
	return &story{t: t, item: item, now: now}
}

// reconcile commits what is due, and delivers it.
func (s *story) reconcile() {
	if s.isPaused {
		return
	}
	for range 2 {
		facts := lifecycle.Facts{Item: s.item, Now: s.now, Providers: s.providers}
		s.item.Status = lifecycle.NextStatus(facts, lifecycle.Evaluate(s.item, s.providers, s.now)).Status
		for i := range s.item.Status.Notifications {
			in := &s.item.Status.Notifications[i]
			if intent.IsPending(in.Phase) && in.ProviderName != s.failing && !intent.IsSuppressed(s.item, in) {
				in.Phase = v1alpha1.NotificationSent
				s.sent = append(s.sent, fmt.Sprint(int(s.now.Sub(now).Hours()/24), " ", in.Transition, " ", in.ProviderName))
			}
		}
	}
}

// runUntil reconciles the item once a day, and returns what was sent since the last call.
func (s *story) runUntil(day int) []string {
	for s.now.Before(inDays(day).Time) {
		s.now = s.now.Add(24 * time.Hour)
		s.reconcile()
	}
	sent := s.sent
	s.sent = nil
	return sent
}

func (s *story) take(actor action.Actor, actions ...action.Action) {
	s.t.Helper()
	for _, a := range actions {
		s.now = s.now.Add(time.Minute)
		if !take(s.item, actor, a, "", s.now) {
			s.t.Fatalf("%#v changed nothing, want a change", a)
		}
		s.reconcile()
	}
}

func (s *story) expectUntil(day int, want ...string) {
	s.t.Helper()
	if got := s.runUntil(day); !slices.Equal(got, want) {
		s.t.Errorf("until day %d, got %q, want %q", day, got, want)
	}
}

var (
	undoRenewal        = action.Undo{What: v1alpha1.UndoneRenewal}
	acknowledgeOverdue = action.Acknowledge{Period: lifecycle.PeriodOf(v1alpha1.PhaseOverdue, 1), Until: inDays(14)}
)

// forEachMistake runs a test for each way to end a deadline and to undo that.
func forEachMistake(t *testing.T, test func(s *story, makeAndUndo func())) {
	t.Helper()
	for name, tc := range map[string]struct {
		actor   action.Actor
		actions []action.Action
	}{
		"renewal on a link":     {link, []action.Action{action.Complete{}, undoRenewal}},
		"renewal in the plugin": {ada, []action.Action{action.Complete{}, action.Reopen{}}},
		"completion on a link":  {link, []action.Action{action.Complete{IsFinal: true}, action.Undo{What: v1alpha1.UndoneCompletion}}},
		"cancellation":          {ada, []action.Action{action.Cancel{}, action.Reopen{}}},
		"twice":                 {ada, []action.Action{action.Complete{}, undoRenewal, action.Complete{IsFinal: true}, action.Reopen{}}},
		"two renewals":          {ada, []action.Action{action.Complete{}, action.Complete{}, undoRenewal, undoRenewal}},
		"renewal and move":      {ada, []action.Action{action.Complete{}, rescheduleTo(380).Action, undoRenewal}},
		"next date added later": {ada, []action.Action{
			action.Complete{IsFinal: true}, action.Complete{Next: &action.Date{Time: inDays(99).Time}}, undoRenewal,
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newStory(t)
			test(s, func() { s.take(tc.actor, tc.actions...) })
		})
	}
}

func TestUndoRestoresASnooze(t *testing.T) {
	t.Parallel()
	forEachMistake(t, func(s *story, makeAndUndo func()) {
		s.runUntil(12)
		s.take(ada, action.Snooze{Until: inDays(20)})
		makeAndUndo()
		s.expectUntil(25, "20 Overdue team", "21 Escalated boss", "25 Escalated board")
	})
}

func TestUndoRestoresASnoozeThatTheControllerHasNotSeen(t *testing.T) {
	t.Parallel()
	forEachMistake(t, func(s *story, makeAndUndo func()) {
		s.runUntil(12)
		s.isPaused = true
		s.take(ada, action.Snooze{Until: inDays(20)})
		makeAndUndo()
		s.isPaused = false
		s.expectUntil(21, "20 Overdue team", "21 Escalated boss")
	})
}

func TestUndoRestoresAnAcknowledgement(t *testing.T) {
	t.Parallel()
	forEachMistake(t, func(s *story, makeAndUndo func()) {
		s.runUntil(12)
		s.take(ada, acknowledgeOverdue)
		makeAndUndo()
		if !intent.IsAcknowledged(s.item) {
			s.t.Error("the item is not acknowledged")
		}
		s.expectUntil(20, "14 Overdue team", "14 Repeated boss", "15 Escalated board")
	})
}

func TestUndoEscalatesToNoOneAgain(t *testing.T) {
	t.Parallel()
	forEachMistake(t, func(s *story, makeAndUndo func()) {
		s.runUntil(12)
		makeAndUndo()
		if got := slices.Compact(s.runUntil(20)); !slices.Equal(got, []string{"12 Overdue team", "15 Escalated board"}) {
			s.t.Errorf("got %q, want the overdue notification, and then only the second step", got)
		}
		if c := meta.FindStatusCondition(s.item.Status.Conditions, v1alpha1.ConditionNotified); c.Status != metav1.ConditionTrue {
			s.t.Errorf("got %+v, want that the item counts as notified", c)
		}
	})
}

func TestUndoStillCountsEscalationsFromAnExpiredSnooze(t *testing.T) {
	t.Parallel()
	forEachMistake(t, func(s *story, makeAndUndo func()) {
		s.take(ada, action.Snooze{Until: inDays(20)})
		s.runUntil(22)
		makeAndUndo()
		if got := slices.Compact(s.runUntil(30)); !slices.Equal(got, []string{"22 Overdue team", "25 Escalated board"}) {
			s.t.Errorf("got %q, want the overdue notification, and the second step five days after the snooze", got)
		}
	})
}

func TestUndoingASnoozeEscalatesToNoOneAgain(t *testing.T) {
	t.Parallel()
	s := newStory(t)
	s.take(link, action.Snooze{Until: inDays(20)})
	s.runUntil(22)
	s.take(link, action.Snooze{Until: inDays(40)}, action.Snooze{Until: inDays(50)}, action.Undo{What: v1alpha1.UndoneSnooze})
	s.expectUntil(30, "22 Overdue team", "25 Escalated board")
}

func TestUndoSendsAnEscalationThatNeverArrived(t *testing.T) {
	t.Parallel()
	s := newStory(t)
	s.failing = "boss"
	s.runUntil(12)
	s.take(ada, action.Complete{})
	s.failing = ""
	s.take(ada, undoRenewal)
	s.expectUntil(13, "12 Overdue team", "12 Escalated boss")
}

func TestUndoNotifiesTheFirstStepOfAnItemWithoutOtherProviders(t *testing.T) {
	t.Parallel()
	s := newStory(t)
	s.item.Spec.Notify = nil
	s.runUntil(16)
	s.take(ada, action.Complete{}, undoRenewal)
	s.expectUntil(20, "16 Escalated boss")
}

func TestUndoNotifiesAFirstStepWhateverItsNumberWas(t *testing.T) {
	t.Parallel()
	for name, edit := range map[string]func(*v1alpha1.WorkItemSpec){
		"the step before it was removed": func(spec *v1alpha1.WorkItemSpec) { spec.Escalations = spec.Escalations[1:] },
		"a later step has its provider":  func(*v1alpha1.WorkItemSpec) {},
	} {
		s := newStory(t)
		s.item.Spec.Notify = nil
		s.item.Spec.Escalations[1].Notify = s.item.Spec.Escalations[0].Notify
		s.runUntil(16)
		edit(&s.item.Spec)
		s.item.Generation++
		s.runUntil(17)
		s.take(ada, action.Complete{}, undoRenewal)
		if got := slices.Compact(s.runUntil(20)); !slices.Equal(got, []string{"17 Escalated boss"}) {
			t.Errorf("%s: got %q, want that the first step's provider is notified", name, got)
		}
	}
}

func TestUndoReopensATicketThatOnlyANotificationCanReopen(t *testing.T) {
	t.Parallel()
	s := newStory(t)
	s.providers = lifecycle.Providers{"boss": {HasTickets: true, SendsResolved: true}}
	s.runUntil(12)
	s.take(ada, action.Complete{}, undoRenewal)
	s.expectUntil(13, "12 Cleared boss", "12 Overdue team", "12 Escalated boss")
}

func TestNextDeadlineEscalatesAfterAnUndo(t *testing.T) {
	t.Parallel()
	s := newStory(t)
	s.runUntil(12)
	s.take(ada, action.Acknowledge{Period: acknowledgeOverdue.Period, Until: inDays(99)}, action.Complete{}, undoRenewal)
	s.take(ada, action.Complete{Next: &action.Date{Time: inDays(30).Time}})
	s.expectUntil(31, "30 Overdue team", "31 Escalated boss")
}

func TestRepeatThatIsMissedAfterAnUndoReachesTheLastStep(t *testing.T) {
	t.Parallel()
	s := newStory(t)
	s.item.Spec.Escalations = s.item.Spec.Escalations[:1]
	s.item.Spec.RepeatEvery = "3d"
	s.runUntil(12)
	s.take(ada, action.Complete{IsFinal: true})
	s.isPaused = true
	s.take(ada, action.Reopen{})
	s.now = inDays(14).Time
	s.isPaused = false
	s.expectUntil(15, "15 Overdue team", "15 Repeated boss")
}

func TestUndoRestoresNoSnoozeThatHadEnded(t *testing.T) {
	t.Parallel()
	s := newStory(t)
	s.take(ada, action.Snooze{Until: inDays(20)}, action.Complete{}, undoRenewal, action.Reopen{}, action.Complete{}, undoRenewal)
	s.expectUntil(10, "10 Overdue team")
}

func TestUndoRestoresTheEarlierRenewal(t *testing.T) {
	t.Parallel()
	for name, mistake := range map[string]action.Action{"renewal": action.Complete{}, "completion": action.Complete{IsFinal: true}} {
		s := newStory(t)
		s.take(action.Link{Provider: "mail", User: &v1alpha1.LinkUser{Name: "Bob"}}, action.Complete{})
		want := s.item.DeepCopy()
		s.take(ada, mistake, action.Reopen{})
		if diff := cmp.Diff(want.Spec.Completion, s.item.Spec.Completion); diff != "" {
			t.Errorf("%s: the completion (-want +got):\n%s", name, diff)
		}
		if s.item.Status.Deadline != want.Status.Deadline {
			t.Errorf("%s: the deadline has the number %d, want %d", name, s.item.Status.Deadline, want.Status.Deadline)
		}
		completions := slices.DeleteFunc(slices.Clone(s.item.Status.History.Actions), func(a v1alpha1.ActionRecord) bool {
			return a.Type != v1alpha1.ActionCompleted
		})
		if len(completions) != 2 {
			t.Errorf("%s: the history has the completions %+v, want two", name, completions)
		}
		s.item.Spec.DueTime = inDays(5)
		if d := deadline.Of(s.item); !d.Due.Equal(deadline.CurrentDueTime(want)) {
			t.Errorf("%s: an outdated manifest makes the item due at %s, want the renewed date", name, d.Due)
		}
	}
}

func TestUndoRestoresNoAcknowledgementOfAFormerAssignee(t *testing.T) {
	t.Parallel()
	for _, mistake := range []action.Action{action.Complete{}, action.Snooze{Until: inDays(20)}} {
		s := newStory(t)
		s.runUntil(12)
		s.take(ada, acknowledgeOverdue, mistake, action.Assign{Assignee: "bob"}, action.Reopen{})
		s.expectUntil(13, "12 Overdue team")
	}
}

func TestUndoReopensAnIncidentThatTheUndoneActionResolved(t *testing.T) {
	t.Parallel()
	forEachMistake(t, func(s *story, makeAndUndo func()) {
		s.providers = lifecycle.Providers{"boss": {OpensIncidents: true, SendsResolved: true}}
		s.runUntil(12)
		makeAndUndo()
		got := s.runUntil(13)
		if want := []string{"12 Cleared boss", "12 Overdue team", "12 Escalated boss"}; !slices.Equal(got[max(0, len(got)-3):], want) {
			s.t.Errorf("got %q, want it to end with %q", got, want)
		}
	})
}

func TestUndoOpensNoSecondIncidentIfTheFirstWasLeftOpen(t *testing.T) {
	t.Parallel()
	s := newStory(t)
	s.providers = lifecycle.Providers{"boss": {OpensIncidents: true}}
	s.runUntil(12)
	s.take(ada, action.Complete{}, undoRenewal)
	s.expectUntil(13, "12 Overdue team")
}

func TestUndoReopensNoIncidentUntilTheAcknowledgementEnds(t *testing.T) {
	t.Parallel()
	s := newStory(t)
	s.providers = lifecycle.Providers{"boss": {OpensIncidents: true, SendsResolved: true}}
	s.runUntil(12)
	s.take(ada, acknowledgeOverdue, action.Complete{}, undoRenewal)
	s.expectUntil(14, "12 Cleared boss", "14 Overdue team", "14 Escalated boss")
}

// forEachZoneChange runs a test for an all-day item that is due on day 10, and whose manifest gets another time zone.
func forEachZoneChange(t *testing.T, test func(s *story, changeZone func())) {
	t.Helper()
	day := v1alpha1.DateOf(inDays(10).UTC())
	for _, hasDueDate := range []bool{false, true} {
		for _, zone := range []string{"Pacific/Auckland", "Europe/Berlin", "Pacific/Pago_Pago"} {
			for _, isPaused := range []bool{false, true} {
				t.Run(fmt.Sprintf("%s, dueDate %t, paused %t", zone, hasDueDate, isPaused), func(t *testing.T) {
					t.Parallel()
					s := newStory(t)
					s.item.Spec.Escalations = nil
					s.item.Spec.AllDay = true
					s.item.Spec.DueTime = &metav1.Time{Time: day.In(time.UTC).Add(5 * time.Hour)}
					if hasDueDate {
						s.item.Spec.DueTime, s.item.Spec.DueDate = nil, day
					}
					s.runUntil(12)
					test(s, func() {
						s.isPaused = isPaused
						s.item.Spec.DueTime, s.item.Spec.DueDate = nil, day
						s.item.Spec.TimeZone = zone
						s.item.Generation++
						s.reconcile()
					})
				})
			}
		}
	}
}

func TestUndoAfterAZoneChangeContinuesTheDeadline(t *testing.T) {
	t.Parallel()
	forEachZoneChange(t, func(s *story, changeZone func()) {
		s.take(ada, action.Snooze{Until: inDays(20)}, action.Complete{})
		changeZone()
		s.take(ada, action.Reopen{})
		s.isPaused = false
		s.expectUntil(20, "20 Overdue team")
		if got := s.item.Status.Deadline; got != 1 {
			s.t.Errorf("the deadline has the number %d, want 1, which has the ticket", got)
		}
		actions := s.item.Status.History.Actions
		reopened := slices.IndexFunc(actions, func(a v1alpha1.ActionRecord) bool { return a.Type == v1alpha1.ActionReopened })
		if got := actions[reopened].Undone; got != v1alpha1.UndoneRenewal {
			s.t.Errorf("the history shows %q, want that the renewal was undone", got)
		}
	})
}

func TestUndoAfterAZoneChangeGoesBackOneRenewal(t *testing.T) {
	t.Parallel()
	forEachZoneChange(t, func(s *story, changeZone func()) {
		s.take(ada, action.Complete{}, action.Complete{})
		changeZone()
		s.take(ada, action.Reopen{})
		s.isPaused = false
		s.expectUntil(13)
		if got := s.item.Status.Deadline; got != 2 {
			s.t.Errorf("the deadline has the number %d, want 2", got)
		}
		if got := s.item.Status.Due; got != "2028-01-11" {
			s.t.Errorf("the item is due on %s, want the day of the first renewal", got)
		}
	})
}

func TestRenewalAndUndoDuringAZoneChangeKeepTheDeadline(t *testing.T) {
	t.Parallel()
	forEachZoneChange(t, func(s *story, changeZone func()) {
		s.take(ada, action.Complete{})
		s.isPaused = true
		s.take(ada, action.Complete{})
		changeZone()
		s.take(ada, action.Reopen{})
		s.isPaused = false
		s.expectUntil(13)
		if got := s.item.Status.Deadline; got != 2 {
			s.t.Errorf("the deadline has the number %d, want 2", got)
		}
	})
}
