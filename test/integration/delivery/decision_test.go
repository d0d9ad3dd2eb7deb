// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/dispatcher"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// awaitDecisionHandled waits until the operator has handled a decision and removed its annotations.
func awaitDecisionHandled(env *framework.Env, outbox string) *v1alpha1.NotificationOutbox {
	env.T.Helper()
	return env.EventuallyOutbox(outbox, "the decision is handled", framework.Later, func(ob *v1alpha1.NotificationOutbox) bool {
		for _, name := range []string{v1alpha1.AnnotationDecision, v1alpha1.AnnotationDecisionReason, v1alpha1.AnnotationDecisionBy} {
			if _, there := ob.Annotations[name]; there {
				return false
			}
		}
		return true
	})
}

// wantDecision checks that a decision is recorded in the status and in an Event.
func wantDecision(env *framework.Env, ob *v1alpha1.NotificationOutbox, action v1alpha1.DecisionAction, reason, by string) {
	env.T.Helper()
	if d := ob.Status.Decision; d == nil || d.Action != action || d.Reason != reason || d.By != by || d.Time == nil {
		env.T.Errorf("the decision is recorded as %+v", d)
	}
	ev := env.EventuallyEvent(v1alpha1.KindNotificationOutbox, ob.Name, string(action))
	if !strings.Contains(ev.Note, by) || !strings.Contains(ev.Note, reason) {
		env.T.Errorf("the Event reports %q", ev.Note)
	}
}

// createDeadLetter creates an item whose only notification is permanently rejected.
func createDeadLetter(env *framework.Env) (*deliverytest.Endpoint, *v1alpha1.NotificationOutbox) {
	env.T.Helper()
	provider := env.Provider("ops", failFirst(1, 400), wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	env.StartManager()
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	item := env.AwaitReported("report", v1alpha1.NotificationDeadLettered, 1)
	return provider, env.GetOutbox(item.Status.Notifications[0].OutboxName)
}

func TestADeadLetterIsCountedAndReplayed(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider, ob := createDeadLetter(env)
	dead := metrics.OutboxLabels{Namespace: env.Namespace, Provider: "ops", Phase: string(v1alpha1.OutboxDeadLettered)}
	// Listing the outboxes of all tests can take longer than the gauge waits.
	if n := dispatcher.NewOutboxCollector(client.NewNamespacedClient(env.Client, env.Namespace)).Count()[dead]; n != 1 {
		t.Errorf("the gauge counts %d dead letters, want 1", n)
	}
	env.Decide(ob.Name, v1alpha1.DecisionReplay, "the endpoint is repaired", "jo")
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	ob = awaitDecisionHandled(env, ob.Name)
	wantDecision(env, ob, v1alpha1.DecisionReplay, "the endpoint is repaired", "jo")
	if ob.Status.Attempts != 2 || len(ob.Status.History) != 2 {
		t.Errorf("there are %d attempts", ob.Status.Attempts)
	}
	wantIdenticalRequests(t, provider.Calls())
	wantCalls(t, provider, 2, 1)
}

func TestReplayAfterAnEffectIsDeduplicatedByTheReceiver(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	// The request has an effect but returns 500, and onAmbiguous is Hold, so a manual decision is required.
	provider := env.Provider("ops", deliverytest.Sequence(deliverytest.Response{Status: 500, Effect: true}, deliverytest.Response{}),
		wrappers.HoldAmbiguous, wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	m := env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	item := env.AwaitReported("report", v1alpha1.NotificationHeld, 1)
	ob := env.GetOutbox(item.Status.Notifications[0].OutboxName)
	env.Decide(ob.Name, v1alpha1.DecisionReplay, "not received", "jo")
	env.SkipClaim(ob.Name, m)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	calls := provider.Calls()
	wantIdenticalRequests(t, calls)
	if !calls[1].Replayed {
		t.Error("the replay carried another key")
	}
	wantCalls(t, provider, 2, 1)
}

func TestDecision_MarkSentAndAbandonSendNoRequest(t *testing.T) {
	t.Parallel()
	for action, want := range map[v1alpha1.DecisionAction]struct {
		phase  v1alpha1.OutboxPhase
		reason string
	}{
		v1alpha1.DecisionMarkSent: {v1alpha1.OutboxSent, v1alpha1.ReasonMarkedSent},
		v1alpha1.DecisionAbandon:  {v1alpha1.OutboxSuperseded, v1alpha1.ReasonAbandoned},
	} {
		t.Run(string(action)+" of a dead letter", func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			provider, ob := createDeadLetter(env)
			env.Decide(ob.Name, action, "notified by phone", "jo")
			item := env.AwaitReported("report", v1alpha1.NotificationPhase(want.phase), 1)
			ob = awaitDecisionHandled(env, ob.Name)
			wantDecision(env, ob, action, "notified by phone", "jo")
			if framework.DeliveredReason(ob) != want.reason {
				t.Errorf("the reason is %s", framework.DeliveredReason(ob))
			}
			if action == v1alpha1.DecisionAbandon && item.Status.Notifications[0].Reason != want.reason {
				t.Errorf("the WorkItem's reason is %s", item.Status.Notifications[0].Reason)
			}
			wantCalls(t, provider, 1, 0)
		})
		t.Run(string(action)+" of a pending outbox", func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			provider := env.Provider("ops", ok, wrappers.Suspended)
			env.StartManager()
			env.StartManager()
			env.Item("report", wrappers.Notify("ops"))
			ob := env.OutboxOf("report", "ops")
			env.EventuallyOutbox(ob.Name, "suspended", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderSuspended))
			env.Decide(ob.Name, action, "notified by phone", "jo")
			env.AwaitReported("report", v1alpha1.NotificationPhase(want.phase), 1)
			wantDecision(env, awaitDecisionHandled(env, ob.Name), action, "notified by phone", "jo")
			env.GetLease(ob.Name) // It was claimed.
			env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
			env.Item("marker", wrappers.Notify("ops"))
			env.AwaitReported("marker", v1alpha1.NotificationSent, 1)
			wantCalls(t, provider, 1, 1)
		})
	}
}

// The decision-by annotation is optional, because the API server records which client set the decision.
func TestDecision_AuthorDefaultsToTheFieldManager(t *testing.T) {
	t.Parallel()
	for name, by := range map[string]string{"none": "", "blanks": "  "} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			_, ob := createDeadLetter(env)
			env.Decide(ob.Name, v1alpha1.DecisionAbandon, "notified by phone", by)
			wantDecision(env, awaitDecisionHandled(env, ob.Name), v1alpha1.DecisionAbandon, "notified by phone", filepath.Base(os.Args[0]))
		})
	}
}

func TestDecision_InFlightWaitsForTheClaim(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	gate := wire.NewGate()
	t.Cleanup(gate.Open)
	provider := env.Provider("ops", holdResponses(gate))
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitCalls(provider, 1)
	other := env.StartManager() // Started after the claim, so that it is not the holder.
	ob := env.OutboxOf("report", "ops")
	env.Decide(ob.Name, v1alpha1.DecisionAbandon, "too late", "jo")
	other.AwaitClaimObserved(ob.Name)
	env.SkipRenewals(renewalsIn(2))
	wantNoFurtherRequest(env, provider, 1)
	if now := env.GetOutbox(ob.Name); now.Status.Phase != "" {
		t.Errorf("a decision took effect during a request: %+v", now.Status)
	}
	gate.Open()
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	ob = awaitDecisionHandled(env, ob.Name)
	if ob.Status.Phase != v1alpha1.OutboxSent || ob.Status.Decision != nil {
		t.Errorf("the outbox is %+v", ob.Status)
	}
	env.EventuallyEvent(v1alpha1.KindNotificationOutbox, ob.Name, "DecisionRefused")
	wantCalls(t, provider, 1, 1)
}

func TestDecision_IsRejectedIfNotApplicable(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		action   v1alpha1.DecisionAction
		reason   string
		sent     bool
		wantNote string
	}{
		"replay of a sent outbox":  {v1alpha1.DecisionReplay, "once more", true, "only an outbox that is Held, DeadLettered or waiting for a retry"},
		"abandon of a sent outbox": {v1alpha1.DecisionAbandon, "no more need", true, "final"},
		"without a reason":         {v1alpha1.DecisionReplay, "", false, "is required"},
		"unknown":                  {"Explode", "because", false, "must be Replay, MarkSent or Abandon"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			calls, effects := 1, 0
			var provider *deliverytest.Endpoint
			var ob *v1alpha1.NotificationOutbox
			if c.sent {
				provider = env.Provider("ops", ok)
				env.StartManager()
				env.Item("report", wrappers.Notify("ops"))
				ob = env.GetOutbox(env.AwaitReported("report", v1alpha1.NotificationSent, 1).Status.Notifications[0].OutboxName)
				effects = 1
			} else {
				provider, ob = createDeadLetter(env)
			}
			env.Decide(ob.Name, c.action, c.reason, "jo")
			after := awaitDecisionHandled(env, ob.Name)
			ev := env.EventuallyEvent(v1alpha1.KindNotificationOutbox, ob.Name, "DecisionRefused")
			if ev.Type != "Warning" || !strings.Contains(ev.Note, c.wantNote) || !strings.Contains(ev.Note, "jo") {
				t.Errorf("the Event reports %s: %s", ev.Type, ev.Note)
			}
			if after.Status.Phase != ob.Status.Phase || after.Status.Decision != nil {
				t.Errorf("the rejected decision changed the outbox to %+v", after.Status)
			}
			wantCalls(t, provider, calls, effects)
		})
	}
}

func TestDecision_IsAppliedOnceDespiteALostResponse(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", failFirst(1, 400))
	m := env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	ob := env.GetOutbox(env.AwaitReported("report", v1alpha1.NotificationDeadLettered, 1).Status.Notifications[0].OutboxName)
	// The cached outbox is trimmed, so its status is patched.
	lost := m.Wire.Inject(wire.Is("patch", "notificationoutboxes/status").And(wire.BodyHas(`"reason":"Replayed"`)), 1, wire.DropResponse())
	env.Decide(ob.Name, v1alpha1.DecisionReplay, "repaired", "jo")
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	awaitDecisionHandled(env, ob.Name)
	if lost.Hits() != 1 {
		t.Fatalf("the fault was injected %d times: the test proves nothing", lost.Hits())
	}
	wantCalls(t, provider, 2, 1)
	if n := len(eventsOn(env, v1alpha1.KindNotificationOutbox, ob.Name, "DecisionRefused")); n != 0 {
		t.Error("an applied decision was rejected afterwards")
	}
}

func TestI9_EveryNotificationReachesAVisibleOutcome(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("sent", ok)
	env.Provider("rejected", deliverytest.AlwaysStatus(405))
	env.Provider("late", deliverytest.AlwaysStatus(429), wrappers.Retry(time.Second, 300*time.Millisecond, 500*time.Millisecond))
	env.Provider("unclear", deliverytest.AlwaysStatus(500), wrappers.HoldAmbiguous)
	env.Provider("suspended", ok, wrappers.Suspended)
	env.StartManager()
	env.StartManager()
	env.Item("report", wrappers.Notify("sent", "rejected", "late", "unclear", "suspended"))
	env.EventuallyItem("report", "all but one have finished", framework.Later, func(it *v1alpha1.WorkItem) bool {
		open := 0
		for _, in := range it.Status.Notifications {
			if in.Phase == v1alpha1.NotificationRecorded || in.Phase == v1alpha1.NotificationPending {
				open++
			}
		}
		return len(it.Status.Notifications) == 5 && open == 1
	})
	env.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	want := map[string][2]string{
		"sent": {"Sent", ""}, "rejected": {"DeadLettered", "Refused"}, "late": {"DeadLettered", v1alpha1.ReasonDeadlineExceeded},
		"unclear": {"Held", v1alpha1.ReasonAmbiguousOutcome}, "suspended": {"Superseded", v1alpha1.ReasonWorkItemCompleted},
	}
	env.Eventually("every notification has a terminal phase and a reason", framework.Later, func() error {
		for _, in := range env.GetItem("report").Status.Notifications {
			if got := [2]string{string(in.Phase), in.Reason}; got != want[in.ProviderName] {
				return errors.New(in.ProviderName + " is " + got[0] + " because of " + got[1])
			}
		}
		return nil
	})
}
