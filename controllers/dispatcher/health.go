// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/flowcontrol"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// observeResult updates the health of the provider with the result of a request. A grouped request counts once, as an
// attempt of its first job. It returns the next step for the notifications, which does not penalize them for a fault of
// the provider.
func (r *Reconciler) observeResult(req *providerRequest, first *job, res outcome.Result, now time.Time) (follow outcome.Follow) {
	observation := providerhealth.Observation{
		Provider: req.provider, Secrets: req.secrets, Outbox: first.outbox, Attempt: first.start.Number, Route: first.start.Route, Result: res,
		Prior: req.health.PriorRejection(first.previous, req.provider), Admitted: req.admitted, Started: first.start.At, Now: now,
	}
	r.Health.Update(req.provider, func(health providerhealth.State) providerhealth.State {
		health, follow = providerhealth.Observe(health, observation)
		return health
	})
	if res.Class == outcome.Accepted {
		for key := range r.dailyRetries.take(req.provider.UID) {
			go r.workers.enqueue(key) // It can block.
		}
	}
	return follow
}

func queueOrder(health providerhealth.State, now time.Time) flowcontrol.Order {
	switch {
	case health.IsDown(now):
		return flowcontrol.SparingUrgent
	case health.IsBreakerOpen():
		return flowcontrol.InTurns
	}
	return flowcontrol.ByUrgency
}

// observePeerAttempt updates the health of the provider with the last attempt of an outbox, if another replica made it.
func (r *Reconciler) observePeerAttempt(f outbox.Facts) {
	last := f.Outbox.Status.LastAttempt
	if f.Provider == nil || last == nil || last.Holder == r.Identity {
		return
	}
	r.Health.Update(f.Provider, func(health providerhealth.State) providerhealth.State {
		isUnattributed := outbox.StateOf(f.Outbox) == outbox.StateAwaitingAttribution
		return providerhealth.ObservePeer(health, f.Provider, f.Outbox, isUnattributed, f.Now)
	})
}

// probeTimeout is how long the chosen outbox has to probe a paused provider before another one is chosen. Its claim
// may have to expire first.
const probeTimeout = 5 * time.Second

// probes tracks which outbox probes each paused provider. The zero value is ready to use.
type probes struct {
	mu         sync.Mutex
	byProvider map[types.UID]*probe
}

type probe struct {
	// since is the start of the pause that the probe follows.
	since *metav1.Time
	// chosen is the outbox that probes, and at is when it was chosen. tried has all outboxes that were chosen after
	// the same pause.
	chosen types.UID
	at     time.Time
	tried  map[types.UID]bool
	// waiting is how many unfinished outboxes the provider has.
	waiting int
}

// yieldToProbe returns how long an outbox has to wait while another one probes a paused provider. It returns 0 if the
// provider needs no fix, if this outbox is the chosen one or is for another recipient, or if a user replayed it.
func (r *Reconciler) yieldToProbe(ctx context.Context, f outbox.Facts) time.Duration {
	health := r.Health.Health(f.Provider)
	r.probes.mu.Lock()
	defer r.probes.mu.Unlock()
	if !health.Admission(f.Provider, f.Now).NeedsFix {
		delete(r.probes.byProvider, f.Provider.UID)
		return 0
	}
	if outbox.SkipsProbe(f, health.Pause) || outbox.IsReplayedSincePause(f.Outbox, health.Pause) {
		return 0
	}
	p := r.probes.getOrReset(f.Provider.UID, health.Pause.Since)
	if f.Now.Sub(p.at) >= probeTimeout {
		r.chooseProbe(ctx, f, p)
	}
	if p.chosen == f.Outbox.UID || p.chosen == "" {
		return 0
	}
	untilNextChoice := probeTimeout - f.Now.Sub(p.at)
	pollInterval := time.Duration(p.waiting) * time.Second / flowcontrol.PollsPerSecond
	return max(untilNextChoice, pollInterval)
}

// getOrReset returns the probe after a pause that began at since. The caller holds the mutex.
func (p *probes) getOrReset(provider types.UID, since *metav1.Time) *probe {
	known := p.byProvider[provider]
	if known == nil || !known.since.Equal(since) {
		known = &probe{since: since, tried: map[types.UID]bool{}}
		if p.byProvider == nil {
			p.byProvider = map[types.UID]*probe{}
		}
		p.byProvider[provider] = known
	}
	return known
}

// chooseProbe chooses the outbox that probes the provider next. If the cache shows none, any outbox may probe.
func (r *Reconciler) chooseProbe(ctx context.Context, f outbox.Facts, p *probe) {
	p.chosen = ""
	p.at = f.Now
	var waiting []v1alpha1.NotificationOutbox
	for _, options := range sharing.ListOptionsFor(f.Provider, indexProvider) {
		list := &v1alpha1.NotificationOutboxList{}
		if err := r.Client.List(ctx, list, append(options, client.UnsafeDisableDeepCopy)...); err != nil {
			logf.FromContext(ctx).V(1).Info("Failed to select a notification to probe the provider", "cause", err.Error())
			return
		}
		waiting = append(waiting, list.Items...)
	}
	p.waiting = len(waiting)
	pause := r.Health.Health(f.Provider).Pause
	shouldSkip := func(ob *v1alpha1.NotificationOutbox) bool {
		to, err := r.Providers.Find(ctx, ob.Namespace, ob.Spec.ProviderName)
		if err != nil || to == nil {
			return true // For example, the provider is not shared with the outbox's namespace.
		}
		return p.tried[ob.UID] || !r.canProbe(ctx, ob, pause)
	}
	next := outbox.ChooseProbe(waiting, f.Provider, f.Now, shouldSkip)
	if next == nil {
		clear(p.tried)
		return
	}
	p.chosen = next.UID
	p.tried[next.UID] = true
	if next.UID != f.Outbox.UID {
		go r.workers.enqueue(client.ObjectKeyFromObject(next)) // Its reconcile may be over already, and enqueue can block.
	}
}

// canProbe reports whether an outbox can be sent next, and would show whether the cause of a pause is fixed.
func (r *Reconciler) canProbe(ctx context.Context, ob *v1alpha1.NotificationOutbox, pause *v1alpha1.ProviderPause) bool {
	f, err := r.gatherFacts(ctx, ob)
	if err != nil {
		return true // Its own reconcile reports the error, and another outbox is chosen after probeTimeout.
	}
	return !outbox.IsWaitingForOrder(f) && !outbox.SkipsProbe(f, pause)
}
