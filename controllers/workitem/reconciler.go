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
	// maxRequeueDelay is how long an item that waits for its time is left alone at most. So the
	// operator recovers when the clock jumps.
	maxRequeueDelay = time.Hour
	// rejectedRetry is the pause after the API server has refused to create an outbox.
	rejectedRetry = time.Minute
	// sharingRetry is when to ask again whether a provider is shared.
	sharingRetry = 5 * time.Second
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
	providers  *sharing.Providers
	versions   kube.Versions
	created    createdOutboxes
	rejections kube.Refusals
	missing    missingProviders
	locks      itemLocks
	reports    reportLimiter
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
	unlock, err := r.locks.lock(ctx, req.NamespacedName)
	if err != nil {
		return ctrl.Result{}, err
	}
	defer unlock()
	item := &v1alpha1.WorkItem{}
	if err := r.client.Get(ctx, req.NamespacedName, item); err != nil {
		if apierrors.IsNotFound(err) {
			r.missing.forget(req.NamespacedName)
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if item.DeletionTimestamp != nil {
		return ctrl.Result{}, nil
	}
	if r.versions.Behind(item, r.clock.Now()) {
		return ctrl.Result{RequeueAfter: staleRetry}, nil
	}
	p := &reconciliation{Reconciler: r, item: item, now: r.clock.Now()}
	result, err := p.run(ctx)
	if isLostRace(err) {
		r.recordLostRace(ctx, item, err)
		return ctrl.Result{RequeueAfter: staleRetry}, nil
	}
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("reconciling WorkItem: %w", err)
	}
	return result, nil
}

// reconciliation is one pass over one item.
type reconciliation struct {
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
	// requeueAt is when the item has to be processed again; zero means never.
	requeueAt time.Time
}

// requeueBy makes sure that the item is processed again at t, or before that. A zero t changes
// nothing.
func (p *reconciliation) requeueBy(t time.Time) {
	if !t.IsZero() && (p.requeueAt.IsZero() || t.Before(p.requeueAt)) {
		p.requeueAt = t
	}
}

func (p *reconciliation) run(ctx context.Context) (ctrl.Result, error) {
	if err := p.gatherFacts(ctx); err != nil {
		return ctrl.Result{}, err
	}
	if p.decision.IsUrgent(p.item) {
		if plan := lifecycle.NextStatus(p.facts, p.decision); plan.Write {
			if err := p.commitStatus(ctx, plan); err != nil {
				return ctrl.Result{}, err
			}
		}
	}
	if err := p.createMissingOutboxes(ctx); err != nil {
		return ctrl.Result{}, err
	}
	plan := lifecycle.NextStatus(p.facts, p.decision)
	if plan.Write {
		if err := p.commitOrDefer(ctx, plan); err != nil {
			return ctrl.Result{}, err
		}
	}
	return p.requeueResult(plan), nil
}

// commitOrDefer commits a plan. If that only reports ends, it may have to wait for its turn.
func (p *reconciliation) commitOrDefer(ctx context.Context, plan lifecycle.Plan) error {
	if plan.Report {
		if wait := p.reports.tryAcquire(p.now); wait > 0 {
			p.requeueBy(p.now.Add(wait))
			return nil
		}
		defer p.reports.release()
	}
	return p.commitStatus(ctx, plan)
}

// requeueResult returns when the item has to be processed again: never, if it waits for nothing.
func (p *reconciliation) requeueResult(plan lifecycle.Plan) ctrl.Result {
	var result ctrl.Result
	if next := p.decision.NextCheck; !next.IsZero() {
		p.requeueBy(next)
		p.requeueBy(p.now.Add(maxRequeueDelay))
		// The next pass may have a transition to commit, so the item's priority counts.
		urgency := kube.Urgency(p.facts.Item.Spec.Priority)
		result.Priority = &urgency
	}
	p.requeueBy(p.decision.NextAdded)
	p.requeueBy(plan.ReportAt)
	if p.requeueAt.IsZero() {
		return ctrl.Result{}
	}
	// A time that has passed means soon. Zero would mean never.
	result.RequeueAfter = max(p.requeueAt.Sub(p.now), time.Millisecond)
	return result
}
