// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// firstOnly returns response to the first call, and 200 to all others.
func firstOnly(response deliverytest.Response) deliverytest.Script {
	return func(call deliverytest.Call) deliverytest.Response {
		if call.Nth == 1 {
			return response
		}
		return deliverytest.Response{}
	}
}

// twoDispatchers is W3: a second process sees the same Pending outbox while the first one's call is blocked.
func twoDispatchers(env *framework.Env, d design) cell {
	gate := newGate(env)
	provider := env.Provider(ops, deliverytest.Always(deliverytest.Response{Hold: gate.Opened()}), keyed)
	ob := createOverdueItem(env)
	a := d.start(env)
	env.AwaitCalls(provider, 1)
	b := d.start(env)
	d.awaitSecondDispatcher(env, b, provider)
	each := []int{countCalls(provider, a), countCalls(provider, b)}
	gate.Open()
	for i, m := range []*framework.Manager{a, b} {
		awaitResponses(env, record, each[i], m) // Each process records the outcome of its calls.
	}
	awaitSent(env, ob.Name)
	stop(a, b)
	return cell{
		CallsOfEach: []int{countCalls(provider, a), countCalls(provider, b)}, Effects: new(provider.Effects()),
		Accepted: new(countRequests(accepted(record), a, b)), Rejected: new(countRequests(rejected(record), a, b)),
	}
}

// stalledHolder is W3b: the first process stalls in its call and cannot renew its claim, if it has one. Its write
// arrives after the second process has finished.
func stalledHolder(env *framework.Env, d design) cell {
	gate, late := newGate(env), newGate(env)
	provider := env.Provider(ops, firstOnly(deliverytest.Response{Hold: gate.Opened()}), keyed)
	ob := createOverdueItem(env)
	a := d.start(env, framework.OnWire(func(w *wire.Wire) {
		w.Inject(wire.Is("update", "leases"), 0, wire.Unreachable())
		w.Inject(record, 0, wire.HoldUntil(late))
	}))
	env.AwaitCalls(provider, 1)
	b := d.start(env)
	out := cell{Call: "request continues"}
	if end, claims := claimEnd(env, a); claims {
		b.AwaitClaimObserved(ob.Name)
		env.AwaitRenewalTimer()
		env.SkipUntil(end.Add(-claim.Term{Duration: framework.Lease}.Margin()))
		env.Await("the end of the first request", provider.WaitFor(env.Within(framework.Soon), func(calls []deliverytest.Call) bool {
			return calls[0].ClientGone || len(calls) > 1
		}))
		gate.Open() // The provider still acts on the cancelled call.
		env.SkipUntil(end)
	}
	awaitSent(env, ob.Name)
	gate.Open()
	late.Open()
	awaitResponses(env, record, 1, a)
	ob = env.GetOutbox(ob.Name)
	stop(a, b)
	if call := provider.Calls()[0]; call.ClientGone {
		out.Call = "request cancelled after claim expiry"
		if end, _ := claimEnd(env, a); env.Clock.At(call.EndTime).Before(end) {
			out.Call = "request cancelled before claim expiry"
		}
	}
	out.Late = "late write accepted"
	if countRequests(accepted(record), a) == 0 {
		out.Late = "late write rejected"
	}
	out.Calls, out.Keys, out.Effects = new(len(provider.Calls())), new(countKeys(provider)), new(provider.Effects())
	out.Outcome = outcomeOf(ob, a, b)
	return out
}

// lostResponse is W4: the provider accepts a call, but its response is lost.
func lostResponse(options ...wrappers.ProviderChange) func(*framework.Env, design) cell {
	return func(env *framework.Env, d design) cell {
		provider := env.Provider(ops, firstOnly(deliverytest.Response{Effect: true, Drop: true}), options...)
		ob := createOverdueItem(env)
		m := d.start(env)
		env.AwaitCalls(provider, 1)
		if _, claims := claimEnd(env, m); claims {
			env.SkipClaimAfterAttempt(ob.Name, 1, m)
		}
		ob = awaitSent(env, ob.Name)
		stop(m)
		return cell{
			Calls: new(len(provider.Calls())), Keys: new(countKeys(provider)), Effects: new(provider.Effects()), Label: labelOf(ob),
		}
	}
}

// staleOutbox has a dispatcher reconcile an outbox that another process has sent, but that is still Pending in its
// stale cache. Resuming the suspended provider triggers the reconcile.
func staleOutbox(env *framework.Env, d design) cell {
	provider := env.Provider(ops, nil, keyed, wrappers.Suspended)
	ob := createOverdueItem(env)
	stale := d.start(env)
	d.awaitSuspended(env, ob.Name)
	stale.AwaitCached(&v1alpha1.NotificationOutbox{}, ob.Name)
	stale.AwaitCached(&v1alpha1.NotificationProvider{}, ops)
	thaw := stale.Wire.Freeze("notificationproviders")
	for _, resource := range []string{"notificationoutboxes", "workitems", "leases"} {
		stale.Wire.Freeze(resource)
	}
	env.ChangeProvider(ops, func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	first := d.start(env)
	awaitSent(env, ob.Name)
	stop(first)
	env.ShortenClaims(first.Identity, time.Second)
	calls, effects := len(provider.Calls()), provider.Effects()
	mark, seen := stale.Wire.Mark(), countRequests(d.staleReadRequest, stale)
	thaw()
	env.Await("a reconcile of the stale outbox", stale.Wire.WaitFor(env.Within(framework.Later), seen+1, d.staleReadRequest))
	stop(stale)
	return cell{
		Calls: new(len(provider.Calls()) - calls), Effects: new(provider.Effects() - effects),
		Accepted: new(len(stale.Wire.Since(mark, accepted(record)))), Rejected: new(len(stale.Wire.Since(mark, rejected(record)))),
	}
}
