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
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// +kubebuilder:rbac:groups=workitem.dev,resources=workitemschedules,verbs=get;list;watch
// +kubebuilder:rbac:groups=workitem.dev,resources=workitemschedules/status,verbs=update
// +kubebuilder:rbac:groups=workitem.dev,resources=workitems,verbs=get;list;watch;create;delete
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create

const (
	// maxRequeueDelay is how long a schedule that waits for its time is left alone at most. So the operator
	// recovers when the clock jumps.
	maxRequeueDelay = time.Hour
	// rejectionBackoff is the pause after an item could not be made or deleted.
	rejectionBackoff = time.Minute
	// staleCacheDelay is the pause before a schedule is processed whose newer version is not in the cache yet.
	staleCacheDelay = kube.ConflictFor
)

// Reconciler reconciles WorkItemSchedules.
type Reconciler struct {
	client     client.Client
	api        client.Reader
	clock      clock.WithTicker
	events     kube.Recorder
	versions   kube.Versions
	rejections kube.Refusals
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
	if r.versions.Behind(s, r.clock.Now()) {
		return ctrl.Result{RequeueAfter: staleCacheDelay}, nil
	}
	p := &reconciliation{Reconciler: r, schedule: s, now: r.clock.Now(), uncommitted: map[string]bool{}}
	err := p.run(ctx)
	switch {
	case apierrors.IsNotFound(err): // It was deleted meanwhile.
		return ctrl.Result{}, nil
	case apierrors.IsConflict(err):
		logf.FromContext(ctx).V(1).Info("WorkItemSchedule changed meanwhile, deciding again")
		metrics.Conflict(v1alpha1.KindWorkItemSchedule)
		r.versions.Outdated(p.schedule, r.clock.Now())
		return ctrl.Result{RequeueAfter: staleCacheDelay}, nil
	case err != nil:
		return ctrl.Result{}, fmt.Errorf("reconciling WorkItemSchedule: %w", err)
	}
	return p.requeueResult(), nil
}

// reconciliation is one pass over one schedule.
type reconciliation struct {
	*Reconciler
	schedule *v1alpha1.WorkItemSchedule
	now      time.Time
	decision recurrence.Decision
	// invalid says why the schedule cannot be followed; nil if it can.
	invalid error
	// items are those of the schedule, by name: from the cache, and those that this pass has made.
	items map[string]*v1alpha1.WorkItem
	// uncommitted has the names of the items of which the status does not say that they were made. One that is
	// deleted before that would be made again.
	uncommitted map[string]bool
	// reached is how many of the decision's due times have all their items. started are those after them that
	// have any.
	reached int
	started []v1alpha1.StartedDueTime
	// rejection says which item could not be made or deleted, and why.
	rejection string
	// requeueAt is when the schedule has to be processed again; zero means never.
	requeueAt time.Time
}

// requeueBy makes sure that the schedule is processed again at t, or before that. A zero t changes nothing.
func (p *reconciliation) requeueBy(t time.Time) {
	if !t.IsZero() && (p.requeueAt.IsZero() || t.Before(p.requeueAt)) {
		p.requeueAt = t
	}
}

func (p *reconciliation) run(ctx context.Context) error {
	if err := p.decideDueTimes(ctx); err != nil {
		return err
	}
	if err := p.listItems(ctx); err != nil {
		return err
	}
	if err := p.createDueItems(ctx); err != nil {
		return err
	}
	if err := p.deleteExpired(ctx); err != nil {
		return err
	}
	return p.commitStatus(ctx)
}

func (p *reconciliation) decideDueTimes(ctx context.Context) error {
	p.decision, p.invalid = recurrence.Decide(p.schedule, p.now)
	if len(p.decision.Due) == 0 {
		return nil
	}
	live := &v1alpha1.WorkItemSchedule{}
	if err := p.api.Get(ctx, client.ObjectKeyFromObject(p.schedule), live); err != nil {
		return err
	}
	p.versions.Wrote(live, p.now)
	p.schedule = live
	p.decision, p.invalid = recurrence.Decide(live, p.now)
	return nil
}

// requeueResult returns when the schedule has to be processed again: never, if it waits for nothing.
func (p *reconciliation) requeueResult() ctrl.Result {
	p.requeueBy(p.decision.Wake)
	if p.requeueAt.IsZero() {
		return ctrl.Result{}
	}
	// A time that has passed means soon. Zero would mean never.
	return ctrl.Result{RequeueAfter: min(max(p.requeueAt.Sub(p.now), time.Millisecond), maxRequeueDelay)}
}
