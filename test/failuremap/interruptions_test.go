// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// In W5-cancelled, the provider's timeout cancels the first call. The timeout is raised while that call is blocked,
// because the second call is also blocked and must not time out.
const (
	shortTimeout = 3 * time.Second
	longTimeout  = 2 * time.Minute
)

// stopped is W5: end interrupts the first call before the provider accepts it, and returns the process that continues.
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
		if _, claims := claimEnd(env, a); claims {
			env.SkipClaim(ob.Name, m)
		}
		env.AwaitCalls(provider, 2)
		out := cell{Phase: phaseOf(env.GetOutbox(ob.Name)), Claim: claimAfter(env, provider, a, m)}
		second.Open()
		awaitSent(env, ob.Name)
		stop(m)
		out.Calls, out.Keys, out.Effects = new(len(provider.Calls())), new(countKeys(provider)), new(provider.Effects())
		return out
	}
}

// cancelled lets the call time out. The same process continues.
func cancelled(env *framework.Env, _ design, a *framework.Manager) *framework.Manager {
	env.ChangeProvider(ops, wrappers.Timeout(longTimeout))
	a.AwaitCached(&v1alpha1.NotificationProvider{}, ops)
	return a
}

// stoppedGracefully shuts the process down and starts another one.
func stoppedGracefully(env *framework.Env, d design, a *framework.Manager) *framework.Manager {
	a.Stop()
	return d.start(env)
}

// crashed crashes the process and starts another one.
func crashed(env *framework.Env, d design, a *framework.Manager) *framework.Manager {
	a.Crash()
	return d.start(env)
}
