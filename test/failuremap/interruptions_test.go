// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// In the window with a cancellation, the time limit of the provider is what cancels the
// first call. It is raised while that call is held, because the second call is held, too,
// and must not run into it.
const (
	shortTimeout = 3 * time.Second
	longTimeout  = 2 * time.Minute
)

// stopped is W5: the first call ends before the provider accepts it, by what the end
// says; it returns the process that goes on.
func stopped(end func(*framework.Env, design, *framework.Manager) *framework.Manager, options ...wrappers.ProviderChange) func(*framework.Env, design) cell {
	return func(env *framework.Env, d design) cell {
		first, second := newGate(env), newGate(env)
		provider := env.Provider(ops, func(call deliverytest.Call) deliverytest.Response {
			switch call.Nth {
			case 1:
				return deliverytest.Response{Status: 503, Hold: first.Opened()}
			case 2:
				return deliverytest.Response{Hold: second.Opened()}
			}
			return deliverytest.Response{}
		}, append(options, keyed)...)
		ob := createOverdueItem(env)
		a := d.start(env, framework.WithGracePeriod(0))
		env.AwaitCalls(provider, 1)
		m := end(env, d, a)
		env.AwaitDisconnect(provider)
		first.Open()
		env.AwaitCalls(provider, 2)
		out := cell{Phase: phaseOf(env.GetOutbox(ob.Name)), Claim: claimAfter(env, provider, a, m)}
		second.Open()
		awaitSent(env, ob.Name)
		stop(m)
		out.Calls, out.Keys, out.Effects = new(len(provider.Calls())), new(countKeys(provider)), new(provider.Effects())
		return out
	}
}

// cancelled lets the call run into its time limit. The process goes on.
func cancelled(env *framework.Env, _ design, a *framework.Manager) *framework.Manager {
	env.ChangeProvider(ops, wrappers.Timeout(longTimeout))
	a.AwaitCached(&v1alpha1.NotificationProvider{}, ops)
	return a
}

// told tells the process to stop, and starts another one.
func stoppedGracefully(env *framework.Env, d design, a *framework.Manager) *framework.Manager {
	a.Stop()
	return d.start(env)
}

// crashed has the process crash, and starts another one.
func crashed(env *framework.Env, d design, a *framework.Manager) *framework.Manager {
	a.Crash()
	return d.start(env)
}
