// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package diagnosis_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestOnlyAWaitThatIsNotOrdinaryStalls(t *testing.T) {
	t.Parallel()
	start := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	now := start.Add(10 * time.Minute)
	recently := now.Add(-10 * time.Second)
	respond := func(status int) func(*stage.Stage) {
		return func(s *stage.Stage) { s.RunAttempt("a", "hook", httpcall.FromStatus(status), 0) }
	}
	configure := func(change wrappers.ProviderChange) func(*stage.Stage) {
		return func(s *stage.Stage) { change(s.Provider("hook")) }
	}
	queued := func(*stage.Stage) {}
	limited := configure(func(p *v1alpha1.NotificationProvider) {
		p.Spec.RateLimit = &v1alpha1.RateLimit{Requests: 1, Period: v1alpha1.Duration{Duration: time.Hour}}
	})
	replayed := func(s *stage.Stage) {
		respond(500)(s)
		s.AdvanceTime(time.Minute).ApplyDecision("hook", v1alpha1.DecisionReplay, "fixed", "ada")
	}
	suspendedAtNight := func(s *stage.Stage) {
		configure(wrappers.Suspended)(s)
		configure(wrappers.Quiet("11:00", "13:00"))(s)
	}
	busy := diagnosis.Activity{LastDelivery: recently}
	failing := diagnosis.Activity{IsFailing: true}
	draining := diagnosis.Activity{LastDelivery: recently, IsFailing: true}
	for name, tc := range map[string]struct {
		arrange   func(*stage.Stage)
		activity  diagnosis.Activity
		isStalled bool
	}{
		"backlog":                               {queued, busy, false},
		"backlog in which another one fails":    {queued, draining, false},
		"queue behind a failing provider":       {queued, failing, true},
		"backlog of replays":                    {replayed, busy, false},
		"suspended during quiet hours":          {suspendedAtNight, busy, false},
		"nothing is sent":                       {queued, diagnosis.Activity{}, true},
		"own attempt failed":                    {respond(500), draining, true},
		"throttled while others arrive":         {respond(429), draining, false},
		"throttled while nothing arrives":       {respond(429), failing, true},
		"rate limit":                            {limited, diagnosis.Activity{}, false},
		"rate limit of a failing provider":      {limited, failing, true},
		"suspended":                             {configure(wrappers.Suspended), busy, true},
		"quiet hours of a provider that failed": {configure(wrappers.Quiet("11:00", "13:00")), failing, false},
	} {
		item := wrappers.MakeWorkItem("renew", "ops").Due(start).Notify("hook").Obj()
		s := stage.New(start, item, wrappers.MakeProvider("hook", "ops").Obj()).Reconcile()
		tc.arrange(s)
		lookup := diagnosis.Lookup{Outbox: s.Outbox, Provider: s.Provider}
		stall := diagnosis.FindStall(item, &item.Status.Notifications[0], lookup, tc.activity, start, now)
		if isStalled := !stall.At.IsZero() && !stall.At.After(now); isStalled != tc.isStalled {
			t.Errorf("%s: got %+v, want a stall: %t", name, stall, tc.isStalled)
		}
	}
}
