// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestI9_LostResponseToAnyWriteCausesNoLossOrDuplicate(t *testing.T) {
	t.Parallel()
	writes := map[string]wire.Match{
		"transition": transition,
		"outbox":     createOutbox,
		"claim":      createLease,
		"record":     recordOutbox,
		"report":     commitItem.And(wire.BodyHas(`"phase":"Sent"`)),
	}
	faults := map[string]wire.Fault{
		"is lost": wire.DropResponse(), "becomes a 500": wire.ReplaceResponse(500), "becomes a 409": wire.ReplaceResponse(409),
	}
	for write, match := range writes {
		for how, fault := range faults {
			t.Run(write+" "+how, func(t *testing.T) {
				t.Parallel()
				env := framework.New(t)
				provider := env.Provider("ops", ok)
				m := env.StartManager()
				hit := m.Wire.Inject(match, 1, fault)
				env.Item("report", wrappers.Notify("ops"))
				item := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
				if hit.Hits() != 1 {
					t.Fatalf("the fault was injected %d times: the test proves nothing", hit.Hits())
				}
				wantCalls(t, provider, 1, 1)
				ob := env.GetOutbox(item.Status.Notifications[0].OutboxName)
				if item.Status.Occurrence != 1 || len(env.Outboxes()) != 1 || ob.Status.Attempts != 1 {
					t.Errorf("there are %d occurrences, %d outboxes and %d attempts, want one of each", item.Status.Occurrence, len(env.Outboxes()), ob.Status.Attempts)
				}
				if *env.GetLease(ob.Name).Spec.LeaseTransitions != 0 {
					t.Error("the process treated its own claim as another holder's")
				}
			})
		}
	}
}

func TestI9_APIServerOutageDelaysButLosesNothing(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	m := env.StartManager()
	var outages []*wire.Injection
	for _, step := range []wire.Match{transition, createOutbox, createLease, recordOutbox} {
		outages = append(outages, m.Wire.Inject(step, 2, wire.FailWith(503)))
	}
	env.Item("report", wrappers.Notify("ops"))
	for _, outage := range outages {
		env.Await("two failed writes", outage.WaitHits(env.Within(framework.Later), 2))
	}
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, provider, 1, 1)
}
