// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"context"
	"fmt"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// entryPoint is how a process detects that an item is due. It starts a process and returns a function that triggers a
// reconcile once the item is due.
type entryPoint func(env *framework.Env, d design, opts ...framework.ManagerOption) (m *framework.Manager, trigger func())

// scheduled starts a process that watches items and their due times, so it needs no trigger.
func scheduled(env *framework.Env, d design, opts ...framework.ManagerOption) (m *framework.Manager, trigger func()) {
	return d.start(env, opts...), func() {}
}

// triggeredByHTTP starts a process that is not the leader, so it reconciles only on an HTTP request.
func triggeredByHTTP(env *framework.Env, d design, opts ...framework.ManagerOption) (m *framework.Manager, trigger func()) {
	m = d.start(env, append(opts, framework.AsFollower(), framework.WithTrigger())...)
	url, token := d.trigger(env, m)
	return m, func() {
		m.AwaitCached(&v1alpha1.WorkItem{}, report) // The trigger reconciles the cached items.
		callTrigger(env, url, token)
	}
}

// twoEntrants is W1: two processes read the same Open item, each through its entry point, and race to commit. The first
// one must not need a trigger.
func twoEntrants(one, other entryPoint) func(*framework.Env, design) cell {
	return func(env *framework.Env, d design) cell {
		provider := env.Provider(ops, nil, keyed)
		openItem(env)
		setOverdue(env)
		barrier := wire.NewBarrier(2)
		meet := framework.OnWire(func(w *wire.Wire) { w.Inject(commit, 1, wire.HoldAtBarrier(barrier)) })
		a, triggerA := one(env, d, meet)
		b, triggerB := other(env, d, meet)
		triggerA()
		triggerB()
		awaitResponses(env, commit, 1, a, b)
		d.awaitNotified(env, report)
		stop(a, b)
		out := cell{
			Transitions: new(countTransitions(env, a, b)),
			Calls:       new(len(provider.Calls())), Effects: new(provider.Effects()),
		}
		out.countOutboxes(env)
		return out
	}
}

// crashBetween is W2: a process crashes between the two steps of a notification.
func crashBetween(env *framework.Env, d design) cell {
	provider := env.Provider(ops, nil, keyed)
	a := d.start(env)
	crash := a.CrashBefore(d.crashBefore)
	openItem(env)
	setOverdue(env)
	env.Await("the crash", crash.WaitHits(env.Within(framework.Soon), 1))
	a.Stop()
	out := cell{Left: describeLeftovers(env)}
	b := d.start(env)
	d.awaitNotified(env, report)
	awaitResponses(env, commit, 1, b) // A write is visible before its writer gets the response.
	stop(b)
	out.Transitions = new(countTransitions(env, a, b))
	out.countOutboxes(env)
	out.Calls, out.Effects = new(len(provider.Calls())), new(provider.Effects())
	return out
}

// staleItem has an entrant reconcile an item from a stale cache that predates the first reconcile.
func staleItem(env *framework.Env, d design) cell {
	provider := env.Provider(ops, nil, keyed)
	openItem(env)
	setOverdue(env)
	stale := env.StartCustomManager(setupCachesOnly(env.T.Context()))
	for name, obj := range map[string]client.Object{report: &v1alpha1.WorkItem{}, ops: &v1alpha1.NotificationProvider{}} {
		stale.AwaitCached(obj, name)
	}
	stale.Wire.Freeze("workitems")
	stale.Wire.Freeze("notificationoutboxes")
	first := d.start(env)
	d.awaitNotified(env, report)
	awaitResponses(env, commit, 1, first)
	stop(first)
	calls, effects := len(provider.Calls()), provider.Effects()

	request := ctrl.Request{Namespace: env.Namespace, Name: report}
	if _, err := d.entrant(stale).Reconcile(env.T.Context(), request); err != nil {
		env.T.Fatal("reconciling the stale item:", err)
	}
	return cell{
		Transitions: new(countTransitions(env, stale)),
		Calls:       new(len(provider.Calls()) - calls), Effects: new(provider.Effects() - effects),
		Accepted: new(countRequests(accepted(commit), stale)), Rejected: new(countRequests(rejected(commit), stale)),
	}
}

// setupCachesOnly sets up a manager with caches but no controllers.
func setupCachesOnly(ctx context.Context) func(ctrl.Manager, string) error {
	return func(mgr ctrl.Manager, _ string) error {
		for _, obj := range []client.Object{&v1alpha1.WorkItem{}, &v1alpha1.NotificationProvider{}, &v1alpha1.NotificationOutbox{}} {
			if _, err := mgr.GetCache().GetInformer(ctx, obj); err != nil {
				return fmt.Errorf("watching %T: %w", obj, err)
			}
		}
		return nil
	}
}

// freshProcess has a new process reconcile an item after the first process has stopped. A label change triggers the
// reconcile, and the notification of a later item shows that it has run.
func freshProcess(env *framework.Env, d design) cell {
	provider := env.Provider(ops, nil, keyed)
	others := env.Provider("others", nil, keyed)
	openItem(env)
	setOverdue(env)
	first := d.start(env)
	d.awaitNotified(env, report)
	stop(first)
	calls, effects := len(provider.Calls()), provider.Effects()

	second := d.start(env)
	env.ChangeItem(report, func(item *v1alpha1.WorkItem) { item.Labels = map[string]string{"looked-at": "again"} })
	env.Item("marker", wrappers.Notify("others"))
	env.AwaitCalls(others, 1)
	d.awaitNotified(env, "marker")
	stop(second)
	names := map[string]bool{report: true}
	for _, in := range env.GetItem(report).Status.Notifications {
		names[in.OutboxName] = true
	}
	about := wire.Match(wire.AnyWrite).And(func(r *wire.Request) bool { return names[r.Name] })
	return cell{
		Transitions: new(countTransitions(env, second)),
		Calls:       new(len(provider.Calls()) - calls), Effects: new(provider.Effects() - effects),
		Accepted: new(countRequests(accepted(about), second)), Rejected: new(countRequests(rejected(about), second)),
	}
}
