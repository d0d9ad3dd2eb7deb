// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// +kubebuilder:rbac:groups=workitem.dev,resources=workitemschedules,verbs=get;list;watch
// +kubebuilder:rbac:groups=workitem.dev,resources=workitemschedules/status,verbs=update
// +kubebuilder:rbac:groups=workitem.dev,resources=workitems,verbs=get;list;watch;create;delete
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create

const (
	// recheck is how long a schedule that waits for its time is left alone at most. So the operator
	// recovers when the clock jumps.
	recheck = time.Hour
	// refusedRetry is the pause after an item could not be made or deleted.
	refusedRetry = time.Minute
	// staleRetry is the pause before a schedule is processed whose newer version is not in the cache yet.
	staleRetry = kube.ConflictFor
)

// Reconciler reconciles WorkItemSchedules.
type Reconciler struct {
	client   client.Client
	api      client.Reader
	clock    clock.WithTicker
	events   kube.Recorder
	known    kube.Versions
	refusals kube.Refusals
}

// New returns a Reconciler. It reads from the cache of c, and from api where a cached object may be too old.
func New(c client.Client, api client.Reader, clk clock.WithTicker, recorder kube.Recorder) *Reconciler {
	return &Reconciler{client: c, api: api, clock: clk, events: recorder}
}

// Reconcile makes one pass over one schedule. The package comment has its steps.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	s := &v1alpha1.WorkItemSchedule{}
	if err := r.client.Get(ctx, req.NamespacedName, s); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if s.DeletionTimestamp != nil {
		return ctrl.Result{}, nil
	}
	if r.known.Behind(s, r.clock.Now()) {
		return ctrl.Result{RequeueAfter: staleRetry}, nil
	}
	p := &pass{Reconciler: r, schedule: s, now: r.clock.Now(), fresh: map[string]bool{}}
	err := p.run(ctx)
	switch {
	case apierrors.IsNotFound(err): // It was deleted meanwhile.
		return ctrl.Result{}, nil
	case apierrors.IsConflict(err):
		logf.FromContext(ctx).V(1).Info("WorkItemSchedule changed meanwhile, deciding again")
		metrics.Conflict(v1alpha1.KindWorkItemSchedule)
		r.known.Outdated(p.schedule, r.clock.Now())
		return ctrl.Result{RequeueAfter: staleRetry}, nil
	case err != nil:
		return ctrl.Result{}, fmt.Errorf("reconciling WorkItemSchedule: %w", err)
	}
	return p.wake(), nil
}

// pass is one pass over one schedule.
type pass struct {
	*Reconciler
	schedule *v1alpha1.WorkItemSchedule
	now      time.Time
	decision recurrence.Decision
	// invalid says why the schedule cannot be followed; nil if it can.
	invalid error
	// items are those of the schedule, by name: from the cache, and those that this pass has made.
	items map[string]*v1alpha1.WorkItem
	// fresh has the names of the items of which the status does not say that they were made. One that is
	// deleted before that would be made again.
	fresh map[string]bool
	// reached is how many of the decision's due times have all their items. started are those after them that
	// have any.
	reached int
	started []v1alpha1.StartedDueTime
	// refused says which item could not be made or deleted, and why.
	refused string
	// at is when the schedule has to be processed again; zero means never.
	at time.Time
}

// sooner makes sure that the schedule is processed again at t, or before that. A zero t changes nothing.
func (p *pass) sooner(t time.Time) {
	if !t.IsZero() && (p.at.IsZero() || t.Before(p.at)) {
		p.at = t
	}
}

func (p *pass) run(ctx context.Context) error {
	if err := p.decide(ctx); err != nil {
		return err
	}
	if err := p.list(ctx); err != nil {
		return err
	}
	if err := p.makeItems(ctx); err != nil {
		return err
	}
	if err := p.deleteExpired(ctx); err != nil {
		return err
	}
	return p.commit(ctx)
}

func (p *pass) decide(ctx context.Context) error {
	p.decision, p.invalid = recurrence.Decide(p.schedule, p.now)
	if len(p.decision.Due) == 0 {
		return nil
	}
	live := &v1alpha1.WorkItemSchedule{}
	if err := p.api.Get(ctx, client.ObjectKeyFromObject(p.schedule), live); err != nil {
		return err
	}
	p.known.Wrote(live, p.now)
	p.schedule = live
	p.decision, p.invalid = recurrence.Decide(live, p.now)
	return nil
}

// wake returns when the schedule has to be processed again: never, if it waits for nothing.
func (p *pass) wake() ctrl.Result {
	p.sooner(p.decision.Wake)
	if p.at.IsZero() {
		return ctrl.Result{}
	}
	// A time that has passed means soon. Zero would mean never.
	return ctrl.Result{RequeueAfter: min(max(p.at.Sub(p.now), time.Millisecond), recheck)}
}
