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
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// design is one column of the table. It defines how to start a process and the waits that differ between designs. The
// measurements are the same for all of them.
type design struct {
	name string
	// start starts a process: its entrant and its dispatcher.
	start func(env *framework.Env, opts ...framework.ManagerOption) *framework.Manager
	// crashBefore is the request before which W2 crashes the process. It follows the call in the drafts, and the
	// transition in the operator.
	crashBefore wire.Match
	// awaitNotified waits until an overdue item's providers are notified and its status reports that.
	awaitNotified func(env *framework.Env, item string)
	// awaitSecondDispatcher waits until a second process has had time to send an outbox whose first call is blocked.
	awaitSecondDispatcher func(env *framework.Env, second *framework.Manager, provider *deliverytest.Endpoint)
	// awaitSuspended waits until the outbox of a suspended provider has its final status.
	awaitSuspended func(env *framework.Env, outbox string)
	// staleReadRequest matches the request that shows that a process has reconciled a finished outbox that is still
	// Pending in its stale cache.
	staleReadRequest wire.Match
	// entrant returns only the entrant, using the cache of another manager.
	entrant func(m *framework.Manager) reconcile.Reconciler
	// trigger returns the URL and token of a process's HTTP trigger.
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

// renewals is the number of renewals after which a claim has outlived its original term.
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
		awaitSecondDispatcher: func(env *framework.Env, second *framework.Manager, _ *deliverytest.Endpoint) {
			second.AwaitClaimObserved(env.OutboxOf(report, ops).Name)
			env.SkipRenewals(renewals)
		},
		awaitSuspended: func(env *framework.Env, outbox string) {
			env.EventuallyOutbox(outbox, "it waits", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderSuspended))
		},
		staleReadRequest: wire.Is("get", "notificationoutboxes"), // The read that follows the claim.
		entrant: func(m *framework.Manager) reconcile.Reconciler {
			return workitem.New(workitem.Options{
				Client: m.Client(), API: m.APIReader(), Clock: clock.RealClock{},
				Events: kube.Recorder{Events: events.NewFakeRecorder(eventBufferSize)}, Providers: sharing.New(m.Client(), nil, nil),
			})
		},
		trigger: func(env *framework.Env, m *framework.Manager) (url, token string) {
			token = env.Token("caller")
			env.GrantTrigger("caller")
			return m.TriggerURL(), token
		},
	}
}

// eventBufferSize exceeds the number of Events that one reconcile records.
const eventBufferSize = 100
