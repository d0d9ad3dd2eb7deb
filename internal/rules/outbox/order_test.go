// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// siblings holds the notifications of an overdue item to one provider. The item's status never shows their results.
type siblings struct {
	item     *v1alpha1.WorkItem
	provider *v1alpha1.NotificationProvider
	outboxes []*v1alpha1.NotificationOutbox
	now      time.Time
}

func newSiblings(format v1alpha1.ProviderType) *siblings {
	s := &siblings{
		item:     wrappers.MakeWorkItem("renew", "ops").Due(noon).Phase(v1alpha1.PhaseOverdue).Occurrence(2).OverdueTime(noon).Obj(),
		provider: wrappers.MakeProvider("team", "ops").Retry(time.Hour, time.Minute, time.Minute).Obj(), now: noon,
	}
	s.provider.Spec.Type = format
	return s
}

// add commits a notification now and creates its outbox. A Cleared belongs to the previous occurrence.
func (s *siblings) add(transition v1alpha1.Transition) *v1alpha1.NotificationOutbox {
	id := intent.Identity{WorkItemName: s.item.Name, WorkItemUID: s.item.UID, Transition: transition, Occurrence: 2, Provider: "team"}
	if transition == v1alpha1.TransitionEscalated {
		id.Level = int32(len(s.outboxes))
	} else if transition != v1alpha1.TransitionOverdue {
		id.Detail = strconv.Itoa(len(s.outboxes) + 1)
	}
	if transition == v1alpha1.TransitionCleared {
		id.Occurrence = 1
	}
	in := intent.New(id, s.now)
	s.item.Status.Notifications = append(s.item.Status.Notifications, in)
	ob := outbox.New(s.item, &in, v1alpha1.Payload{Format: s.provider.Spec.Type, Body: "{}"})
	ob.CreationTimestamp = metav1.Time{Time: s.now}
	s.outboxes = append(s.outboxes, ob)
	return ob
}

func (s *siblings) addLater(transition v1alpha1.Transition) *v1alpha1.NotificationOutbox {
	s.now = s.now.Add(time.Second)
	return s.add(transition)
}

func (s *siblings) facts(ob *v1alpha1.NotificationOutbox) outbox.Facts {
	find := func(name string) *v1alpha1.NotificationOutbox {
		if i := slices.IndexFunc(s.outboxes, func(other *v1alpha1.NotificationOutbox) bool { return other.Name == name }); i >= 0 {
			return s.outboxes[i]
		}
		return nil
	}
	return outbox.Facts{Outbox: ob, Item: s.item, IsItemLive: true, Provider: s.provider, FindOutbox: find, Now: s.now}
}

func (s *siblings) attempt(ob *v1alpha1.NotificationOutbox, status int) {
	var start outbox.RunningAttempt
	ob.Status, start = outbox.BeginAttempt(ob, s.provider, nil, "a", s.now)
	start.Route = outbox.CurrentRoute(s.facts(ob))
	ob.Status = outbox.RecordOutcome(ob, s.provider, start, httpcall.FromStatus(status), s.now, s.now)
}

// run dispatches the outboxes for a while, and returns the positions of those that were delivered.
func (s *siblings) run(d time.Duration, respond func(position int) int) string {
	var delivered []string
	for end := s.now.Add(d); s.now.Before(end); s.now = s.now.Add(5 * time.Second) {
		for i, ob := range slices.Backward(s.outboxes) {
			f := s.facts(ob)
			switch d := outbox.Decide(f); d.Action {
			case outbox.Attempt:
				s.attempt(ob, respond(i))
				if ob.Status.Phase == v1alpha1.OutboxSent {
					delivered = append(delivered, strconv.Itoa(i))
				}
			case outbox.Finish:
				ob.Status = outbox.RecordFinish(ob, s.provider, nil, d, s.now)
			case outbox.Wait:
				ob.Status, _ = outbox.RecordWait(f, d)
			case outbox.Ignore, outbox.Confirm, outbox.Collect, outbox.ApplyDecision, outbox.Revive:
			}
		}
	}
	return strings.Join(delivered, " ")
}

func TestOrder(t *testing.T) {
	t.Parallel()
	const overdue, escalated, cleared = v1alpha1.TransitionOverdue, v1alpha1.TransitionEscalated, v1alpha1.TransitionCleared
	together := func(s *siblings) { s.add(overdue); s.add(escalated); s.add(escalated) }
	afterOverdue := func(change func(*siblings, *v1alpha1.NotificationOutbox)) func(*siblings) {
		return func(s *siblings) { change(s, s.add(overdue)); s.addLater(escalated) }
	}
	failed := afterOverdue(func(s *siblings, ob *v1alpha1.NotificationOutbox) { s.attempt(ob, 500) })
	for name, tc := range map[string]struct {
		arrange func(*siblings)
		// failing has the status code of each notification that always fails.
		failing       map[int]int
		chat, webhook string
	}{
		"steps committed together":       {arrange: together, chat: "2", webhook: "0 1 2"},
		"the last step is rejected":      {arrange: together, failing: map[int]int{2: 400}, chat: "1", webhook: "0 1"},
		"the last step keeps failing":    {arrange: together, failing: map[int]int{2: 500}, chat: "1", webhook: "0 1"},
		"the first step keeps failing":   {arrange: together, failing: map[int]int{0: 500}, chat: "2", webhook: "1 2"},
		"two steps keep failing":         {arrange: together, failing: map[int]int{0: 500, 1: 500}, chat: "2", webhook: "2"},
		"an earlier one is backing off":  {arrange: failed, chat: "1", webhook: "0 1"},
		"an earlier one may be underway": {arrange: func(s *siblings) { s.add(overdue); s.addLater(escalated) }, chat: "0 1", webhook: "0 1"},
		"the provider was created last": {
			arrange: func(s *siblings) {
				s.add(overdue)
				s.addLater(escalated)
				s.now = s.now.Add(time.Hour)
				s.provider.CreationTimestamp.Time = s.now
				for _, ob := range s.outboxes {
					ob.CreationTimestamp.Time = s.now
				}
			},
			chat: "1", webhook: "0 1",
		},
		"the provider was recreated": {
			arrange: func(s *siblings) {
				s.add(overdue)
				s.addLater(escalated)
				s.provider.CreationTimestamp.Time = s.now.Add(time.Second)
			},
			chat: "0 1", webhook: "0 1",
		},
		"an earlier one is Held": {
			arrange: afterOverdue(func(_ *siblings, ob *v1alpha1.NotificationOutbox) { ob.Status.Phase = v1alpha1.OutboxHeld }),
			chat:    "1", webhook: "1",
		},
		"an earlier one is blocked": {
			arrange: afterOverdue(func(_ *siblings, ob *v1alpha1.NotificationOutbox) { ob.Spec.Payload.Format = v1alpha1.ProviderEmail }),
			chat:    "1", webhook: "1",
		},
		"an earlier one has no outbox": {
			arrange: afterOverdue(func(_ *siblings, ob *v1alpha1.NotificationOutbox) { ob.Name = "other" }), chat: "1", webhook: "1",
		},
		"an earlier one is replayed": {
			arrange: afterOverdue(func(_ *siblings, ob *v1alpha1.NotificationOutbox) { ob.Status.Decision = &v1alpha1.Decision{} }),
			chat:    "0 1", webhook: "1 0",
		},
		"an acknowledgement suppresses the later steps": {
			arrange: func(s *siblings) {
				together(s)
				s.item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAcknowledged, Status: metav1.ConditionTrue}}
			}, chat: "0", webhook: "0",
		},
		"the Cleared of the previous occurrence": {arrange: func(s *siblings) { s.add(overdue); s.add(cleared) }, chat: "1 0", webhook: "1 0"},
		"a Cleared is backing off": {
			arrange: func(s *siblings) { s.attempt(s.add(cleared), 500); s.add(overdue) }, chat: "1", webhook: "0 1",
		},
	} {
		for format, want := range map[v1alpha1.ProviderType]string{v1alpha1.ProviderSlack: tc.chat, v1alpha1.ProviderWebhook: tc.webhook} {
			s := newSiblings(format)
			tc.arrange(s)
			if got := s.run(10*time.Minute, func(i int) int { return max(tc.failing[i], 200) }); got != want {
				t.Errorf("%s: %s got %q, want %q", name, format, got, want)
			}
		}
	}
}

func TestOrder_HoldsAfterAnOutageOfAWebhook(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderWebhook)
	s.add(v1alpha1.TransitionOverdue)
	s.add(v1alpha1.TransitionEscalated)
	s.run(20*time.Minute+30*time.Second, func(int) int { return 502 })
	if got := s.run(5*time.Minute, func(int) int { return 200 }); got != "0 1" {
		t.Errorf("delivered %q", got)
	}
}

func TestOrder_WaitPausesTheRetryDeadline(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderWebhook)
	s.add(v1alpha1.TransitionOverdue) // It stays in flight for longer than the deadline.
	later := s.add(v1alpha1.TransitionEscalated)
	s.attempt(later, 500)
	for range 2 {
		s.now = s.now.Add(45 * time.Minute)
		d := outbox.Decide(s.facts(later))
		if d.Cause != outbox.CauseFailingSibling {
			t.Fatalf("the decision is %+v", d)
		}
		later.Status, _ = outbox.RecordWait(s.facts(later), d)
	}
}

func TestOrder_IncidentsAreIndependentOfResolves(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderPagerDuty)
	resolve, trigger := s.add(v1alpha1.TransitionCleared), s.add(v1alpha1.TransitionOverdue)
	if d := outbox.Decide(s.facts(trigger)); d.Action != outbox.Attempt {
		t.Errorf("the decision for the trigger is %+v", d)
	}
	s.attempt(trigger, 200)
	if d := outbox.Decide(s.facts(resolve)); d.Action != outbox.Attempt {
		t.Errorf("the decision for the resolve is %+v", d)
	}
}

func TestOrder_NewAssigneeGetsOneMessage(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		// assignee and status describe an attempt before the repeat is committed; status is 0 if there is none.
		assignee        string
		status          int
		wasAcknowledged bool
		want            string
	}{
		"not attempted yet":                {want: "0"},
		"delivered to the new assignee":    {assignee: "bob", status: 200},
		"delivered to the old assignee":    {assignee: "ada", status: 200, want: "1"},
		"failed for the old assignee":      {assignee: "ada", status: 500, want: "1"},
		"assigned back after acknowledged": {assignee: "bob", status: 200, wasAcknowledged: true, want: "1"},
	} {
		s := newSiblings(v1alpha1.ProviderSlack)
		s.provider.Spec.Recipients = map[string]v1alpha1.Recipient{"ada": "#ada", "bob": "#bob"}
		s.item.Spec.Assignee = tc.assignee
		if first := s.add(v1alpha1.TransitionOverdue); tc.status != 0 {
			s.attempt(first, tc.status)
		}
		s.addLater(v1alpha1.TransitionRepeated)
		s.item.Spec.Assignee = "Bob"
		if tc.wasAcknowledged {
			s.item.Status.RepeatTime = s.item.Status.Notifications[1].TransitionTime
		}
		s.item.Status.Notifications[1].Cause = v1alpha1.RepeatReassigned
		if got := s.run(5*time.Minute, func(int) int { return 200 }); got != tc.want {
			t.Errorf("%s: delivered %q, want %q", name, got, tc.want)
		}
	}
}

// The end of an acknowledgement caused a handover that was never sent. A second one has replaced it, and it was pruned.
func TestOrder_HandoverBackStandsInForAPrunedRepeat(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderSlack)
	s.provider.Spec.Recipients = map[string]v1alpha1.Recipient{"ada": "#ada", "bob": "#bob"}
	s.item.Spec.Assignee = "ada"
	s.attempt(s.add(v1alpha1.TransitionOverdue), 200)
	s.addLater(v1alpha1.TransitionRepeated)
	handover := &s.item.Status.Notifications[1]
	handover.Cause = v1alpha1.RepeatReassigned
	s.item.Status.RepeatTime = handover.TransitionTime
	handover.TransitionTime = &metav1.Time{Time: handover.TransitionTime.Add(time.Second)}
	if got := s.run(5*time.Minute, func(int) int { return 200 }); got != "1" {
		t.Errorf("delivered %q, want the handover", got)
	}
}

func TestOrder_NewAssigneeGetsOnlyTheStepThatFiresWithTheReassignment(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderSlack)
	s.provider.Spec.Recipients = map[string]v1alpha1.Recipient{"bob": "#bob"}
	s.attempt(s.add(v1alpha1.TransitionOverdue), 200)
	s.addLater(v1alpha1.TransitionEscalated)
	s.add(v1alpha1.TransitionRepeated)
	repeat := &s.item.Status.Notifications[2]
	s.item.Spec.Assignee, repeat.Cause, s.item.Status.RepeatTime = "bob", v1alpha1.RepeatReassigned, repeat.TransitionTime
	if got := s.run(5*time.Minute, func(int) int { return 200 }); got != "1" {
		t.Errorf("delivered %q, want only the step", got)
	}
}

// Otherwise both requests could be in flight at once.
func TestOrder_WaitsForOutboxThatIsCreatedLate(t *testing.T) {
	t.Parallel()
	for name, delay := range map[string]func(*siblings){
		"the provider was missing": func(s *siblings) {
			s.now = s.now.Add(time.Hour)
			s.provider.CreationTimestamp.Time = s.now
		},
		"the notification is revived": func(s *siblings) {
			s.item.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "team"}}
			first := &s.item.Status.Notifications[0]
			first.Phase, first.Reason = v1alpha1.NotificationSuperseded, v1alpha1.ReasonLapsed
		},
	} {
		s := newSiblings(v1alpha1.ProviderSlack)
		s.add(v1alpha1.TransitionOverdue)
		second := s.addLater(v1alpha1.TransitionRepeated)
		delay(s)
		f := s.facts(second)
		f.FindOutbox = func(string) *v1alpha1.NotificationOutbox { return nil }
		if d := outbox.Decide(f); d.Action != outbox.Wait || d.At.IsZero() {
			t.Errorf("%s: decided %+v, want a limited wait", name, d)
		}
	}
}

// The controller records such a repeat if the provider is missing when the assignee changes.
func TestOrder_ReassignmentIsNotSentWithoutRecipients(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderWebhook)
	s.attempt(s.add(v1alpha1.TransitionOverdue), 200)
	s.item.Status.EndedAcknowledgementDigest = apiutil.Hash("")
	s.addLater(v1alpha1.TransitionRepeated)
	s.item.Status.Notifications[1].Cause = v1alpha1.RepeatReassigned
	if got := s.run(5*time.Minute, func(int) int { return 200 }); got != "" {
		t.Errorf("delivered %q, want nothing", got)
	}
}

// Whatever the receiver responds, every notification finishes once it recovers, and a chat never gets an older message
// after a newer one.
func TestOrder_SiblingsNeverDeadlock(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		s := newSiblings(rapid.SampledFrom([]v1alpha1.ProviderType{v1alpha1.ProviderSlack, v1alpha1.ProviderWebhook}).Draw(t, "type"))
		s.add(v1alpha1.TransitionOverdue)
		delivered := ""
		for range rapid.IntRange(1, 4).Draw(t, "notifications") {
			delivered += " " + s.run(time.Duration(rapid.IntRange(0, 2).Draw(t, "pause"))*100*time.Second, func(int) int {
				return rapid.SampledFrom([]int{200, 400, 429, 500}).Draw(t, "status")
			})
			s.add(rapid.SampledFrom([]v1alpha1.Transition{v1alpha1.TransitionEscalated, v1alpha1.TransitionRepeated}).Draw(t, "transition"))
		}
		delivered += " " + s.run(3*time.Minute, func(int) int { return 200 })
		for _, ob := range s.outboxes {
			if !apiutil.IsFinished(&ob.Status) {
				t.Fatalf("%s has not finished: %+v", ob.Name, outbox.Decide(s.facts(ob)))
			}
		}
		if s.provider.Spec.Type == v1alpha1.ProviderSlack && !slices.IsSorted(strings.Fields(delivered)) {
			t.Fatalf("delivered %s", delivered)
		}
	})
}

func (s *siblings) supersede(ob *v1alpha1.NotificationOutbox, reason string) {
	ob.Status = outbox.RecordFinish(ob, s.provider, nil, outbox.Decision{Action: outbox.Finish, Phase: v1alpha1.OutboxSuperseded, Reason: reason}, s.now)
}

func TestOrder_WaitsForSiblingThatAwaitsItsRevival(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderWebhook)
	s.item.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "team"}}
	s.supersede(s.add(v1alpha1.TransitionOverdue), v1alpha1.ReasonWorkItemCompleted)
	if d := outbox.Decide(s.facts(s.addLater(v1alpha1.TransitionEscalated))); d.Cause != outbox.CauseEarlierSibling {
		t.Errorf("decided %+v, want a wait for the first notification", d)
	}
}

// Otherwise the last message would name a former due time.
func TestOrder_LaterFollowUpReplacesADelayedOne(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderSlack)
	s.attempt(s.add(v1alpha1.TransitionCleared), 429)
	s.addLater(v1alpha1.TransitionCleared)
	if got := s.run(5*time.Minute, func(int) int { return 200 }); got != "1" {
		t.Errorf("delivered %q, want only the later follow-up", got)
	}
}

func TestOrder_WaitsForFollowUpWhoseTriggerFinishedLate(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderSlack)
	trigger := s.add(v1alpha1.TransitionOverdue)
	s.add(v1alpha1.TransitionCleared)
	s.item.Status.Notifications[1].Occurrence, s.outboxes = 2, s.outboxes[:1]
	next := s.addLater(v1alpha1.TransitionEscalated)
	s.now = s.now.Add(time.Minute)
	s.attempt(trigger, 200)
	if d := outbox.Decide(s.facts(next)); d.Action != outbox.Wait || d.At.IsZero() {
		t.Errorf("decided %+v, want a limited wait for the outbox of the follow-up", d)
	}
}

func TestOrder_SecondReassignmentIsNotSentIfTheFirstMessageFollowedIt(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderSlack)
	s.provider.Spec.Recipients, s.item.Spec.Assignee = map[string]v1alpha1.Recipient{"bob": "#bob"}, "bob"
	s.add(v1alpha1.TransitionOverdue)
	s.supersede(s.addLater(v1alpha1.TransitionRepeated), v1alpha1.ReasonOutdated)
	s.addLater(v1alpha1.TransitionRepeated)
	s.item.Status.Notifications[2].Cause, s.now = v1alpha1.RepeatReassigned, s.now.Add(time.Second)
	if got := s.run(5*time.Minute, func(int) int { return 200 }); got != "0" {
		t.Errorf("delivered %q, want only the first notification", got)
	}
}

// Both become ready at once when a provider is fixed, so the older one could arrive last and reopen a closed ticket.
func TestOrder_OutdatedUpdateDoesNotOvertakeALaterOne(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		format     v1alpha1.ProviderType
		transition v1alpha1.Transition
		decision   *v1alpha1.Decision
	}{
		"follow-up to a ticket": {v1alpha1.ProviderTicket, v1alpha1.TransitionCleared, nil},
		"follow-up to a chat":   {v1alpha1.ProviderSlack, v1alpha1.TransitionCleared, nil},
		"replay to a ticket":    {v1alpha1.ProviderTicket, v1alpha1.TransitionEscalated, &v1alpha1.Decision{}},
	} {
		s := newSiblings(tc.format)
		older := s.add(tc.transition)
		s.item.Status.Notifications[0].Receipt = "17"
		s.attempt(older, 429)
		older.Status.Decision = tc.decision
		later := s.addLater(tc.transition)
		for range 2 {
			s.attempt(later, 429)
			s.now = s.now.Add(3 * time.Minute)
		}
		if d := outbox.Decide(s.facts(later)); d.Action != outbox.Attempt {
			t.Errorf("%s: the later one got %+v, want an attempt", name, d)
		}
		if d := outbox.Decide(s.facts(older)); d.Cause != outbox.CauseLaterSibling {
			t.Errorf("%s: the older one got %+v, want a wait that is not recorded", name, d)
		}
		later.Status.Phase = v1alpha1.OutboxDeadLettered
		if d := outbox.Decide(s.facts(older)); d.Action != outbox.Attempt {
			t.Errorf("%s: the older one got %+v, want an attempt once the later one is dead-lettered", name, d)
		}
	}
}

// The user completes the item just after the provider has recovered, while the later notification is being sent.
func TestOrder_WaitsForSuppressedSiblingThatMayBeInFlight(t *testing.T) {
	t.Parallel()
	suspend := func(s *siblings, ob *v1alpha1.NotificationOutbox) {
		s.provider.Spec.Suspend = true
		ob.Status, _ = outbox.RecordWait(s.facts(ob), outbox.Decide(s.facts(ob)))
		s.provider.Spec.Suspend = false
	}
	for name, delay := range map[string]func(*siblings, *v1alpha1.NotificationOutbox){
		"first attempt after a block":        suspend,
		"retry that the cache does not show": func(s *siblings, ob *v1alpha1.NotificationOutbox) { s.attempt(ob, 429) },
	} {
		s := newSiblings(v1alpha1.ProviderSlack)
		older := s.add(v1alpha1.TransitionCleared)
		later := s.addLater(v1alpha1.TransitionOverdue)
		suspend(s, older)
		delay(s, later)
		s.item.Spec.State = v1alpha1.StateCompleted
		if d := outbox.Decide(s.facts(older)); d.Cause != outbox.CauseLaterSibling {
			t.Errorf("%s: decided %+v, want a wait for the later notification", name, d)
		}
		s.supersede(later, v1alpha1.ReasonWorkItemCompleted)
		if d := outbox.Decide(s.facts(older)); d.Action != outbox.Attempt {
			t.Errorf("%s: decided %+v, want an attempt once the later notification is superseded", name, d)
		}
	}
}
