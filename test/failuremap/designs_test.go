// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"net/http/httptest"

	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/workitem"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// design is one column of the table: how its processes are started, and where the
// harness has to wait for something else in it than in the others. What is measured is
// measured in the same way for all of them.
type design struct {
	name string
	// start starts a process: its entrant and its dispatcher.
	start func(env *framework.Env, opts ...framework.ManagerOption) *framework.Manager
	// between is the request that a crash is put before, in W2: what has to follow the
	// first half, which is the call in one design and the transition in the other.
	crashBefore wire.Match
	// notified waits until whoever an overdue item names was told, and the item says so.
	awaitNotified func(env *framework.Env, item string)
	// considered waits until a second process has had its time to send an outbox whose
	// first call is held.
	awaitSecondDispatcher func(env *framework.Env, first *framework.Manager, provider *deliverytest.Endpoint)
	// held waits until all that is to be said of the outbox of a suspended provider is
	// written.
	awaitSuspended func(env *framework.Env, outbox string)
	// looked is the request by which a process with an old cache that shows a finished
	// outbox as Pending shows that it has looked.
	staleReadRequest wire.Match
	// entrant is the entrant alone, on the cache of another manager.
	entrant func(m *framework.Manager) reconcile.Reconciler
	// trigger is where a process is asked for a pass over HTTP, and the token for that.
	trigger func(env *framework.Env, m *framework.Manager) (url, token string)
}

func designs() []design {
	product := product()
	naive := newDraftDesign("naive", startNaive, func(m *framework.Manager) reconcile.Reconciler {
		return &naiveEntrant{m.Client(), newNotifier(m.Client(), m.Identity)}
	})
	versioned := newDraftDesign("resourceVersion", startVersioned, func(m *framework.Manager) reconcile.Reconciler {
		return &versionedEntrant{m.Client(), m.APIReader(), newNotifier(m.Client(), m.Identity)}
	})
	return []design{naive, versioned, product}
}

// newDraftDesign is a design that notifies and then writes.
func newDraftDesign(name string, setup func(ctrl.Manager, string) error, entrant func(*framework.Manager) reconcile.Reconciler) design {
	return design{
		name: name,
		start: func(env *framework.Env, opts ...framework.ManagerOption) *framework.Manager {
			return env.StartCustomManager(setup, opts...)
		},
		crashBefore:   commit,
		awaitNotified: func(env *framework.Env, item string) { awaitOverdue(env, item) },
		awaitSecondDispatcher: func(env *framework.Env, _ *framework.Manager, provider *deliverytest.Endpoint) {
			env.AwaitCalls(provider, 2)
		},
		awaitSuspended:   func(*framework.Env, string) {},
		staleReadRequest: record,
		entrant:          entrant,
		trigger: func(env *framework.Env, m *framework.Manager) (url, token string) {
			server := httptest.NewServer(&httpTrigger{m.Client(), env.Namespace, entrant(m)})
			env.T.Cleanup(server.Close)
			return server.URL, ""
		},
	}
}

// renewals is how often a claim is renewed until it has lasted for longer than it
// would have without.
const renewals = 4

func product() design {
	return design{
		name: "product",
		start: func(env *framework.Env, opts ...framework.ManagerOption) *framework.Manager {
			return env.StartManager(opts...)
		},
		crashBefore: wire.Is("create", "notificationoutboxes"),
		awaitNotified: func(env *framework.Env, item string) {
			env.AwaitReported(item, v1alpha1.NotificationSent, 1)
		},
		awaitSecondDispatcher: func(env *framework.Env, first *framework.Manager, _ *deliverytest.Endpoint) {
			env.Await("renewals", first.Wire.WaitFor(env.Within(framework.Later), renewals, accepted(wire.Is("update", "leases"))))
		},
		awaitSuspended: func(env *framework.Env, outbox string) {
			env.EventuallyOutbox(outbox, "it waits", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderSuspended))
		},
		staleReadRequest: wire.Is("get", "notificationoutboxes"), // The read that follows the claim.
		entrant: func(m *framework.Manager) reconcile.Reconciler {
			return workitem.New(m.Client(), m.APIReader(), clock.RealClock{}, kube.Recorder{Events: events.NewFakeRecorder(eventBufferSize)}, sharing.New(m.Client(), nil, nil))
		},
		trigger: func(env *framework.Env, m *framework.Manager) (url, token string) {
			token = env.Token("caller")
			env.GrantTrigger("caller")
			return m.TriggerURL(), token
		},
	}
}

// eventsKept is more Events than a pass has.
const eventBufferSize = 100
