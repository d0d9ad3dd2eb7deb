// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// +kubebuilder:rbac:groups=workitem.dev,resources=workitems,verbs=get;list;watch
// +kubebuilder:rbac:groups=workitem.dev,resources=workitems/status,verbs=update
// +kubebuilder:rbac:groups=workitem.dev,resources=notificationoutboxes,verbs=get;list;watch;create
// +kubebuilder:rbac:groups=workitem.dev,resources=notificationproviders,verbs=list;watch
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create

const (
	// recheck is how long an item that waits for its time is left alone at most. So the
	// operator recovers when the clock jumps.
	recheck = time.Hour
	// refusedRetry is the pause after the API server has refused to create an outbox.
	refusedRetry = time.Minute
	// unknownRetry is when to ask again whether a provider is shared.
	unknownRetry = 5 * time.Second
	// staleRetry is the pause before an item is processed whose newer version is not in the
	// cache yet. The watch event for that version normally comes first.
	staleRetry = kube.ConflictFor
)

// Reconciler reconciles WorkItems.
type Reconciler struct {
	client client.Client
	api    client.Reader
	clock  clock.WithTicker
	events kube.Recorder
	// providers finds those that items name.
	providers *sharing.Providers
	known     kube.Versions
	created   created
	refusals  kube.Refusals
	absences  absences
	turns     turns
	reports   reports
	// answerURL is the address of the page for answers; empty if messages have no link to it.
	answerURL string
}

// New returns a Reconciler. It reads from the cache of c, and from api where a cached object
// may be too old.
func New(c client.Client, api client.Reader, clk clock.WithTicker, recorder kube.Recorder, providers *sharing.Providers) *Reconciler {
	return &Reconciler{client: c, api: api, clock: clk, events: recorder, providers: providers}
}

// LinkTo has messages link to the page for answers at this address. Call it before the first pass.
func (r *Reconciler) LinkTo(address string) { r.answerURL = address }

// Reconcile makes one pass over one item. The package comment has its steps.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	done, err := r.turns.take(ctx, req.NamespacedName)
	if err != nil {
		return ctrl.Result{}, err
	}
	defer done()
	item := &v1alpha1.WorkItem{}
	if err := r.client.Get(ctx, req.NamespacedName, item); err != nil {
		if apierrors.IsNotFound(err) {
			r.absences.forget(req.NamespacedName)
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if item.DeletionTimestamp != nil {
		return ctrl.Result{}, nil
	}
	if r.known.Behind(item, r.clock.Now()) {
		return ctrl.Result{RequeueAfter: staleRetry}, nil
	}
	p := &pass{Reconciler: r, item: item, now: r.clock.Now()}
	result, err := p.run(ctx)
	if lostRace(err) {
		r.lost(ctx, item, err)
		return ctrl.Result{RequeueAfter: staleRetry}, nil
	}
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("reconciling WorkItem: %w", err)
	}
	return result, nil
}

// pass is one pass over one item.
type pass struct {
	*Reconciler
	item *v1alpha1.WorkItem
	now  time.Time
	// committed tells that item is the API server's answer to a write of this pass. So it is up
	// to date.
	committed bool
	// fired are the intents that this pass has committed. transitioned tells whether it has
	// committed a transition, which may have no intents.
	fired        []v1alpha1.Intent
	transitioned bool
	facts        lifecycle.Facts
	decision     lifecycle.Decision
	// at is when the item has to be processed again; zero means never.
	at time.Time
}

// sooner makes sure that the item is processed again at t, or before that. A zero t changes
// nothing.
func (p *pass) sooner(t time.Time) {
	if !t.IsZero() && (p.at.IsZero() || t.Before(p.at)) {
		p.at = t
	}
}

func (p *pass) run(ctx context.Context) (ctrl.Result, error) {
	if err := p.gather(ctx); err != nil {
		return ctrl.Result{}, err
	}
	if p.decision.IsUrgent(p.item) {
		if plan := lifecycle.NextStatus(p.facts, p.decision); plan.Write {
			if err := p.commit(ctx, plan); err != nil {
				return ctrl.Result{}, err
			}
		}
	}
	if err := p.materialise(ctx); err != nil {
		return ctrl.Result{}, err
	}
	plan := lifecycle.NextStatus(p.facts, p.decision)
	if plan.Write {
		if err := p.write(ctx, plan); err != nil {
			return ctrl.Result{}, err
		}
	}
	return p.wake(plan), nil
}

// write commits a plan. If that only reports ends, it may have to wait for its turn.
func (p *pass) write(ctx context.Context, plan lifecycle.Plan) error {
	if plan.Report {
		if wait := p.reports.begin(p.now); wait > 0 {
			p.sooner(p.now.Add(wait))
			return nil
		}
		defer p.reports.end()
	}
	return p.commit(ctx, plan)
}

// wake returns when the item has to be processed again: never, if it waits for nothing.
func (p *pass) wake(plan lifecycle.Plan) ctrl.Result {
	var result ctrl.Result
	if next := p.decision.NextCheck; !next.IsZero() {
		p.sooner(next)
		p.sooner(p.now.Add(recheck))
		// The next pass may have a transition to commit, so the item's priority counts.
		urgency := kube.Urgency(p.facts.Item.Spec.Priority)
		result.Priority = &urgency
	}
	p.sooner(p.decision.NextAdded)
	p.sooner(plan.ReportAt)
	if p.at.IsZero() {
		return ctrl.Result{}
	}
	// A time that has passed means soon. Zero would mean never.
	result.RequeueAfter = max(p.at.Sub(p.now), time.Millisecond)
	return result
}
