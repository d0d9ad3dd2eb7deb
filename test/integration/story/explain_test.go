// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package story

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// awaitFinding waits until explain reports the given state for an item, or for its notification to a provider.
func (u user) awaitFinding(item, provider string, want explain.State) {
	u.T.Helper()
	u.Eventually("the explanation of "+item, framework.Soon, func() error {
		var seen []string
		for _, a := range runJSON[explain.Explanation](u, "explain", item).Findings {
			about := provider != "" && a.Notification == provider+"/overdue-1"
			if (about || provider == a.Notification) && a.State == want {
				return nil
			}
			seen = append(seen, fmt.Sprintf("%+v", a))
		}
		return fmt.Errorf("want %s, got %v", want, seen)
	})
}

func respondWith(code int) deliverytest.Script { return deliverytest.AlwaysStatus(code) }

// slowRetry sets a backoff that outlasts the test.
func slowRetry(p *v1alpha1.NotificationProvider) {
	wrappers.Retry(time.Hour, 10*time.Minute, 10*time.Minute)(p)
}

func TestExplain_ReportsWhatBlocksANotification(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	u := login(env, framework.Config())
	gate := wire.NewGate()
	t.Cleanup(gate.Open)
	limited := deliverytest.Always(deliverytest.Response{Status: 429, Header: http.Header{"Retry-After": {"300"}}})
	env.Provider("suspended", nil, wrappers.Suspended)
	env.Provider("secretless", nil, wrappers.SignedWith("absent", "whsec"))
	env.Provider("limited", limited, wrappers.Retry(time.Hour, 100*time.Millisecond, 10*time.Minute))
	env.Provider("paused", respondWith(401), slowRetry)
	env.Provider("failing", respondWith(500), slowRetry)
	env.Provider("ambiguous", deliverytest.Always(deliverytest.Response{Drop: true}), wrappers.HoldAmbiguous)
	env.Provider("rejecting", respondWith(400))
	env.Provider("accepting", nil)
	env.Provider("busy", deliverytest.Always(deliverytest.Response{Hold: gate.Opened()}), wrappers.MaxInFlight(1))
	env.StartManager()
	for provider, want := range map[string]explain.State{
		"missing":    explain.State(v1alpha1.ReasonProviderNotFound),
		"suspended":  explain.State(v1alpha1.ReasonProviderSuspended),
		"secretless": explain.State(v1alpha1.ReasonSecretNotFound),
		"limited":    explain.Throttled,
		"paused":     explain.State(v1alpha1.ReasonProviderNotReady),
		"failing":    explain.BackingOff,
		"ambiguous":  explain.State(v1alpha1.OutboxHeld),
		"rejecting":  explain.State(v1alpha1.OutboxDeadLettered),
		"accepting":  explain.State(v1alpha1.OutboxSent),
		"busy":       explain.Claimed,
	} {
		env.Item(provider, wrappers.Notify(provider))
		u.awaitFinding(provider, provider, want)
	}
	env.Item("second", wrappers.Notify("busy"))
	u.awaitFinding("second", "busy", explain.SlotsFull)
	env.ChangeItem("suspended", func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	u.awaitFinding("suspended", "suspended", explain.State(v1alpha1.OutboxSuperseded))
	u.awaitFinding("suspended", "", explain.State(v1alpha1.PhaseCompleted))
}

func TestExplain_ReportsWhyAnItemIsNotOverdue(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	u := login(env, framework.Config())
	env.StartManager()
	env.Item("never", func(item *v1alpha1.WorkItem) { item.Spec.DueTime = nil })
	u.awaitFinding("never", "", explain.NoDueTime)
	env.Item("later", wrappers.DueIn(time.Hour))
	u.awaitFinding("later", "", explain.NotDue)
	env.Item("late")
	u.awaitFinding("late", "", explain.State(v1alpha1.PhaseOverdue))
	env.ChangeItem("late", wrappers.DueIn(time.Hour))
	u.awaitFinding("late", "", explain.NotDue)
	env.ChangeItem("late", func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = item.Spec.DueTime })
	u.awaitFinding("late", "", explain.Snoozed)
}

func TestExplain_ReportsANameConflict(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("ops", nil)
	item := env.Item("report", wrappers.Notify("ops"))
	identity := intent.Identity{WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 1, Provider: "ops"}
	name := identity.Name()
	other := item.DeepCopy()
	other.UID = "11111111-2222-3333-4444-555555555555"
	identity.WorkItemUID = other.UID
	in := intent.New(identity, time.Now())
	conflicting := wrappers.Desired(other, &in, env.NewProvider("ops"))
	conflicting.Name = name
	env.Create(conflicting)
	env.StartManager()
	login(env, framework.Config()).awaitFinding("report", "ops", explain.State(v1alpha1.ReasonOutboxNameTaken))
}

func TestExplain_ReportsAnOpenCircuitBreaker(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	u := login(env, framework.Config())
	endpoint := env.Provider("ops", respondWith(503), slowRetry)
	env.StartManager()
	for n := range providerhealth.BreakerThreshold {
		env.Item(fmt.Sprintf("failed-%d", n), wrappers.Notify("ops"))
	}
	env.AwaitCalls(endpoint, providerhealth.BreakerThreshold)
	// Every 15 seconds, one of these items probes the receiver and then backs off.
	const waiting = 6
	for n := range waiting {
		env.Item(fmt.Sprintf("waiting-%d", n), wrappers.Notify("ops"))
	}
	env.Eventually("an item waits for the circuit breaker", framework.Soon, func() error {
		var seen []explain.State
		for n := range waiting {
			for _, a := range runJSON[explain.Explanation](u, "explain", fmt.Sprintf("waiting-%d", n)).Findings {
				if a.State == explain.BreakerOpen {
					return nil
				}
				seen = append(seen, a.State)
			}
		}
		return fmt.Errorf("the states are %v", seen)
	})
}

func TestExplain_ReportsThatNoManagerIsRunning(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	u := login(env, framework.Config())
	gate := wire.NewGate()
	t.Cleanup(gate.Open)
	endpoint := env.Provider("ops", deliverytest.Always(deliverytest.Response{Hold: gate.Opened()}))
	m := env.StartManager()
	env.Item("called", wrappers.Notify("ops"))
	env.AwaitCalls(endpoint, 1)
	m.Crash()
	env.ShortenClaims(m.Identity, time.Second)
	env.Item("unseen")
	u.awaitFinding("called", "ops", explain.ClaimLeft)
	u.awaitFinding("unseen", "", explain.NotWatched)
}
