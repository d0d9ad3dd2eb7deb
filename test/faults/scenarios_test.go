// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"errors"
	"net/http"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/faults/points"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	overdue1  = "job-overdue-1"
	overdue2  = "job-overdue-2"
	escalated = "job-escalated-1-1"

	callOverdue1  = "call.Overdue-1-ops"
	callOverdue2  = "call.Overdue-2-ops"
	callEscalated = "call.Escalated-1-1-boss"

	writeOverduePending   = "update.workitems-status.Overdue.overdue-1-Pending"
	writeCompletedPending = "update.workitems-status.Completed.overdue-1-Pending"

	sent         = v1alpha1.OutboxSent
	reportedSent = v1alpha1.NotificationSent
)

// lostWithEffect makes the provider act on a call and lose the response.
var lostWithEffect = deliverytest.Response{Effect: true, Drop: true}

// notifiedOnce is the final state after one Overdue notification to one provider.
var notifiedOnce = finalState{
	phase: v1alpha1.PhaseOverdue, occurrence: 1,
	intents:  map[string]v1alpha1.NotificationPhase{overdue1: reportedSent},
	outboxes: map[string]v1alpha1.OutboxPhase{overdue1: sent},
}

func scenarios() []*scenario {
	return []*scenario{
		first(), slow(), rejected(), ambiguous(), takeover(), escalation(), reopened(),
		completed(), completedMeanwhile(), deadLetter(), held(), lateProvider(), leader(), reminded(), incident(),
		unacknowledged(), deleted(), restored(), slack(), teams(), email(), group(), groupRejected(),
	}
}

// start creates a provider and an item that is due.
func start(w *world, script deliverytest.Script, options ...wrappers.ProviderChange) {
	w.Create(w.provider("ops", script, options...))
	w.Item(itemName, wrappers.Notify("ops"))
}

func checkProviderReady(s points.State) error {
	if p := s.Providers["ops"]; p == nil || !meta.IsStatusConditionTrue(p.Status.Conditions, v1alpha1.ConditionReady) {
		return errors.New("the provider is not Ready")
	}
	return nil
}

// first is a first delivery with signed requests. It starts before the item is due.
func first() *scenario {
	return &scenario{
		name: "first",
		setup: func(w *world) {
			w.secret("signing", "whsec_QUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUE=")
			w.Create(w.provider("ops", nil, wrappers.SignedWith("signing", "key")))
		},
		actions: []action{{
			description: "create the item",
			when:        checkProviderReady,
			// The item is due after the cached Secret has expired.
			do: func(w *world) error {
				return w.Client.Create(w.t.Context(), w.NewItem(itemName, wrappers.Notify("ops"), wrappers.DueIn(3*time.Second)))
			},
		}},
		finalState: notifiedOnce, calls: map[string]int{callOverdue1: 1}, effects: map[string]int{callOverdue1: 1},
		events: []string{"create.events.Overdue", "create.events.Sent"}, includesStartup: true,
	}
}

// leader is a first delivery with leader election, to a provider that holds ambiguous outcomes.
func leader() *scenario {
	return &scenario{
		name: "leader",
		setup: func(w *world) {
			p := w.provider("ops", nil, wrappers.HoldAmbiguous)
			p.Spec.LeaseDuration.Duration = time.Minute // Longer than the outage.
			w.Create(p)
			w.Item(itemName, wrappers.Notify("ops"))
		},
		finalState: notifiedOnce, calls: map[string]int{callOverdue1: 1}, effects: map[string]int{callOverdue1: 1},
		events: []string{"create.events.Overdue", "create.events.Sent"}, leaderElection: true,
	}
}

// slow is a call that takes longer than a third of the claim.
func slow() *scenario {
	return &scenario{
		name:  "slow",
		setup: func(w *world) { start(w, deliverytest.Always(deliverytest.Response{Hold: w.gate.Opened()})) },
		actions: []action{{
			description: "let the provider respond",
			when:        renewed,
			do: func(w *world) error {
				w.gate.Open()
				return nil
			},
		}},
		// No process renews the claim of a crashed one. Respond to its call before the next one arrives. A crash at any
		// point can follow that call, because Events and the provider's status are written concurrently.
		afterCrash: func(w *world) {
			if len(w.endpoints["ops"].Calls()) > 0 {
				w.gate.Open()
			}
		},
		finalState: notifiedOnce, calls: map[string]int{callOverdue1: 1}, effects: map[string]int{callOverdue1: 1},
		events: []string{"create.events.Overdue", "create.events.Sent"}, includesRenewal: true,
	}
}

// renewed is the condition that a claim was renewed, or that the outbox is sent and needs none.
func renewed(s points.State) error {
	for _, lease := range s.Leases {
		if isRenewed(lease) {
			return nil
		}
	}
	if ob := outbox(s, overdue1); ob != nil && ob.Status.Phase == sent {
		return nil
	}
	return errors.New("no claim was renewed")
}

func isRenewed(lease *coordinationv1.Lease) bool {
	return lease.Spec.AcquireTime != nil && lease.Spec.RenewTime != nil && !lease.Spec.AcquireTime.Equal(lease.Spec.RenewTime)
}

// editing wraps a script to change the item's title during the first call, before the response.
func editing(w *world, script deliverytest.Script) deliverytest.Script {
	return func(call deliverytest.Call) deliverytest.Response {
		if call.NthForKey == 1 {
			if err := w.changeItem(`{"title":"Do something else"}`); err != nil {
				w.t.Error("editing the title:", err)
			}
		}
		return script(call)
	}
}

// rejected is a retry after a rejection, with a title change in between.
func rejected() *scenario {
	return &scenario{
		name:     "rejected",
		optional: []string{writeOverduePending},
		setup: func(w *world) {
			start(w, editing(w, deliverytest.Sequence(deliverytest.Response{Status: http.StatusTooEarly}, deliverytest.Response{})))
		},
		finalState: notifiedOnce, calls: map[string]int{callOverdue1: 2}, effects: map[string]int{callOverdue1: 1},
		events: []string{"create.events.Overdue", "create.events.Sent"}, includesRenewal: true,
	}
}

// ambiguous is a lost response followed by an accepted call, with a title change in between.
func ambiguous() *scenario {
	return &scenario{
		name: "ambiguous",
		setup: func(w *world) {
			start(w, editing(w, deliverytest.Sequence(lostWithEffect, deliverytest.Response{})))
		},
		finalState: notifiedOnce, calls: map[string]int{callOverdue1: 2}, effects: map[string]int{callOverdue1: 2},
		events: []string{"create.events.Overdue", "create.events.Sent"},
	}
}

// takeover is a claim whose holder crashed during a call that the provider accepted.
func takeover() *scenario {
	return &scenario{
		name:  "takeover",
		setup: func(w *world) { w.Create(w.provider("ops", deliverytest.Always(deliverytest.Response{}))) },
		before: func(w *world) {
			trap := points.NewTrap(callOverdue1, points.CrashAfter)
			m := w.StartTracedManager(trap)
			// Otherwise either manager could write the provider's first status.
			_, err := w.worlds.ObjectCache.Wait(w.Within(worldTimeout), w.Namespace, checkProviderReady)
			w.Await("the provider is Ready", err)
			w.Item(itemName, wrappers.Notify("ops"))
			w.Await("the request of the first holder", trap.Wait(w.Within(worldTimeout)))
			w.crashed[m.Identity] = true
		},
		finalState: notifiedOnce, calls: map[string]int{callOverdue1: 2}, effects: map[string]int{callOverdue1: 2},
		events: []string{"create.events.Sent"},
	}
}

// escalation is an escalation step after the first notification.
func escalation() *scenario {
	return &scenario{
		name: "escalation",
		setup: func(w *world) {
			w.Create(w.provider("boss", nil))
			w.Create(w.provider("ops", nil))
			w.Item(itemName, wrappers.Notify("ops"), wrappers.Escalate(time.Hour, "boss"))
		},
		actions: []action{{
			description: "move the due time further into the past",
			when:        reported(reportedSent),
			do:          func(w *world) error { return w.setDueIn(-2 * time.Hour) },
		}},
		finalState: finalState{
			phase: v1alpha1.PhaseOverdue, occurrence: 1, level: 1,
			intents:  map[string]v1alpha1.NotificationPhase{overdue1: reportedSent, escalated: reportedSent},
			outboxes: map[string]v1alpha1.OutboxPhase{overdue1: sent, escalated: sent},
		},
		calls:   map[string]int{callOverdue1: 1, callEscalated: 1},
		effects: map[string]int{callOverdue1: 1, callEscalated: 1},
		events:  []string{"create.events.Overdue", "create.events.Sent", "create.events.Escalated", "create.events.Sent.2"},
	}
}

// reopened is an item whose due time moves to the future, and passes again.
func reopened() *scenario {
	return &scenario{
		name:  "reopened",
		setup: func(w *world) { start(w, nil) },
		actions: []action{{
			description: "move the due time to the future",
			when:        reported(reportedSent),
			do:          func(w *world) error { return w.setDueIn(time.Hour) },
		}, {
			description: "move it back",
			when:        inPhase(v1alpha1.PhaseOpen),
			do:          func(w *world) error { return w.setDueIn(-time.Minute) },
		}},
		finalState: finalState{
			phase: v1alpha1.PhaseOverdue, occurrence: 2,
			intents:  map[string]v1alpha1.NotificationPhase{overdue2: reportedSent},
			outboxes: map[string]v1alpha1.OutboxPhase{overdue1: sent, overdue2: sent},
		},
		calls:   map[string]int{callOverdue1: 1, callOverdue2: 1},
		effects: map[string]int{callOverdue1: 1, callOverdue2: 1},
		events:  []string{"create.events.Overdue", "create.events.Sent", "create.events.Open", "create.events.Overdue.2", "create.events.Sent.2"},
	}
}

// completed is an item that is completed before its first attempt.
func completed() *scenario {
	return &scenario{
		name:     "completed",
		optional: []string{writeCompletedPending},
		setup:    func(w *world) { start(w, nil, wrappers.Suspended) },
		actions: []action{{
			description: "complete the item",
			when:        hasReason(overdue1, v1alpha1.ReasonProviderSuspended),
			do:          func(w *world) error { return w.changeItem(`{"state":"Completed"}`) },
		}},
		finalState: supersededEnd(true), calls: map[string]int{}, effects: map[string]int{},
		events: []string{"create.events.Overdue", "create.events.Completed", "create.events.Superseded"},
	}
}

func supersededEnd(suspended bool) finalState {
	return finalState{
		phase: v1alpha1.PhaseCompleted, occurrence: 1, suspended: suspended,
		intents:  map[string]v1alpha1.NotificationPhase{overdue1: v1alpha1.NotificationSuperseded},
		outboxes: map[string]v1alpha1.OutboxPhase{overdue1: v1alpha1.OutboxSuperseded},
	}
}

// completedMeanwhile is an item that is completed during a call that is rejected.
func completedMeanwhile() *scenario {
	return &scenario{
		name:     "completed-meanwhile",
		optional: []string{writeCompletedPending, "create.leases.job-overdue-1.2", "get.leases.job-overdue-1"},
		setup: func(w *world) {
			start(w, func(deliverytest.Call) deliverytest.Response {
				if err := w.changeItem(`{"state":"Completed"}`); err != nil {
					w.t.Error("completing the item:", err)
				}
				return deliverytest.Response{Status: http.StatusTooEarly}
			})
		},
		finalState: supersededEnd(false), calls: map[string]int{callOverdue1: 1}, effects: map[string]int{},
		events: []string{"create.events.Overdue", "create.events.Completed", "create.events.Superseded"}, includesRenewal: true,
	}
}

// deadLetter is a notification that is rejected permanently and then replayed by a user.
func deadLetter() *scenario {
	return &scenario{
		name:     "dead-letter",
		optional: []string{writeOverduePending, "get.notificationoutboxes.job-overdue-1.4"},
		setup: func(w *world) {
			start(w, func(deliverytest.Call) deliverytest.Response {
				select {
				case <-w.gate.Opened():
					return deliverytest.Response{}
				default:
					return deliverytest.Response{Status: http.StatusBadRequest}
				}
			})
		},
		actions: []action{{
			description: "fix the provider and replay the dead letter",
			when:        reported(v1alpha1.NotificationDeadLettered),
			do: func(w *world) error {
				w.gate.Open()
				return w.decide(overdue1, v1alpha1.DecisionReplay)
			},
		}},
		finalState: notifiedOnce, calls: map[string]int{callOverdue1: 2}, effects: map[string]int{callOverdue1: 1},
		events: []string{
			"create.events.Overdue", "create.events.DeadLettered", "create.events.Degraded", "create.events.Replay", "create.events.Sent",
		},
		includesRenewal: true,
	}
}

// held is a lost response from a provider that holds ambiguous outcomes.
func held() *scenario {
	return &scenario{
		name: "held",
		setup: func(w *world) {
			start(w, deliverytest.Sequence(lostWithEffect, deliverytest.Response{}), wrappers.HoldAmbiguous)
		},
		actions: []action{{
			description: "mark it as sent",
			when:        reported(v1alpha1.NotificationHeld),
			do:          func(w *world) error { return w.decide(overdue1, v1alpha1.DecisionMarkSent) },
		}},
		finalState: notifiedOnce, calls: map[string]int{callOverdue1: 1}, effects: map[string]int{callOverdue1: 1}, effectOptional: true,
		events: []string{"create.events.Overdue", "create.events.Held", "create.events.Degraded", "create.events.MarkSent"},
	}
}

// lateProvider is a provider that is created while the item is waiting for it.
func lateProvider() *scenario {
	return &scenario{
		name: "late-provider",
		setup: func(w *world) {
			w.lateProvider = w.provider("ops", nil)
			w.Item(itemName, wrappers.Notify("ops"))
		},
		actions: []action{{
			description: "create the provider",
			when: func(s points.State) error {
				item := s.Items[itemName]
				if item == nil {
					return errors.New("the item does not exist")
				}
				if c := framework.Condition(item, v1alpha1.ConditionReady); c.Reason != v1alpha1.ReasonProviderNotFound {
					return errors.New("the item is not waiting for the provider")
				}
				return nil
			},
			do: func(w *world) error { return w.Client.Create(w.t.Context(), w.lateProvider) },
		}},
		finalState: notifiedOnce, calls: map[string]int{callOverdue1: 1}, effects: map[string]int{callOverdue1: 1},
		events: []string{"create.events.Overdue", "create.events.Sent"},
	}
}

const (
	reminder1     = "job-reminder-2592000-1"
	acknowledged1 = "job-acknowledged-1-1"
	cleared1      = "job-cleared-1-1"

	callReminder1     = "call.Reminder-2592000-1-ops"
	callAcknowledged1 = "call.Acknowledged-1-1-ops"
	callCleared1      = "call.Cleared-1-1-ops"
)

// reminded is an item with a reminder, which a user acknowledges and completes before it is due. The provider is a
// webhook that is also notified of the completion.
func reminded() *scenario {
	return &scenario{
		name: "reminded",
		setup: func(w *world) {
			w.Create(w.provider("ops", nil, func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndNotify }))
			w.createItemWithReminder()
		},
		actions: acknowledgeAndComplete(reminder1), finalState: completedBeforeDue(reminder1, cleared1),
		calls:    map[string]int{callReminder1: 1, callCleared1: 1},
		effects:  map[string]int{callReminder1: 1, callCleared1: 1},
		events:   []string{"create.events.Reminder", "create.events.Sent", "create.events.Acknowledged", "create.events.Completed", "create.events.Sent.2"},
		dialects: []deliverytest.Dialect{deliverytest.IETF, deliverytest.None},
	}
}

// incident is like reminded, but with PagerDuty, where the reminder triggers an incident.
func incident() *scenario {
	return &scenario{
		name: "incident",
		setup: func(w *world) {
			w.createPagerDuty()
			w.createItemWithReminder()
		},
		actions: acknowledgeAndComplete(acknowledged1), finalState: completedBeforeDue(reminder1, acknowledged1, cleared1),
		calls:    map[string]int{callReminder1: 1, callAcknowledged1: 1, callCleared1: 1},
		effects:  map[string]int{callReminder1: 1, callAcknowledged1: 1, callCleared1: 1},
		events:   []string{"create.events.Reminder", "create.events.Sent", "create.events.Acknowledged", "create.events.Completed", "create.events.Sent.3"},
		optional: []string{"get.workitems.2", stayDormant, stayDormant + ".2"},
		dialects: pagerDutyDialects,
	}
}

// createItemWithReminder creates an item that is due tomorrow and whose reminder fires immediately.
func (w *world) createItemWithReminder() {
	w.Item(itemName, wrappers.Notify("ops"), wrappers.DueIn(24*time.Hour), func(item *v1alpha1.WorkItem) {
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}}
	})
}

// acknowledgeAndComplete acknowledges the item after its reminder, and completes it once the notification named last is
// sent.
func acknowledgeAndComplete(last string) []action {
	return []action{{
		description: "acknowledge the item",
		when:        reportedOf(reminder1, reportedSent),
		do: func(w *world) error {
			return w.changeItem(`{"acknowledgement":{"by":"ada","occurrence":1,"phase":"Open"}}`)
		},
	}, {
		description: "complete it",
		when: func(s points.State) error {
			if item := s.Items[itemName]; item == nil || !meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionAcknowledged) {
				return errors.New("the item is not acknowledged")
			}
			return reportedOf(last, reportedSent)(s)
		},
		do: func(w *world) error { return w.changeItem(`{"state":"Completed"}`) },
	}}
}

// completedBeforeDue returns the final state of an item that was never overdue and sent the named notifications.
func completedBeforeDue(names ...string) finalState {
	e := finalState{phase: v1alpha1.PhaseCompleted, intents: map[string]v1alpha1.NotificationPhase{}, outboxes: map[string]v1alpha1.OutboxPhase{}}
	for _, name := range names {
		e.intents[name], e.outboxes[name] = reportedSent, sent
	}
	return e
}
