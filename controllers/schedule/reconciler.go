// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/classes"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// +kubebuilder:rbac:groups=workitem.dev,resources=workitemschedules,verbs=get;list;watch
// +kubebuilder:rbac:groups=workitem.dev,resources=workitemschedules/status,verbs=update;patch
// +kubebuilder:rbac:groups=workitem.dev,resources=workitems,verbs=get;list;watch;create;delete
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create

const (
	// maxRequeueDelay caps the wait for a schedule's next due time, so that the controller recovers from clock jumps.
	maxRequeueDelay = time.Hour
	// rejectionBackoff is the delay before retrying a rejected request.
	rejectionBackoff = time.Minute
	// staleCacheDelay is the requeue delay while the cache lacks the latest version of a schedule.
	staleCacheDelay = kube.ConflictTTL
)

// Options are the dependencies and settings of a Reconciler.
type Options struct {
	// Client reads through the cache and writes. API reads from the API server, where a stale object would be unsafe.
	Client client.Client
	API    client.Reader
	// Clock is the time of every decision.
	Clock clock.WithTicker
	// Events records the Events on schedules.
	Events kube.Recorder
	// Providers looks up the providers that a template references.
	Providers *sharing.Providers
	// Classes looks up the class of a template. If it is nil, there are no classes.
	Classes *classes.Cache
	// DigestNamespaces lists the namespaces whose schedules may use spec.digest.namespaceSelector.
	DigestNamespaces []string
}

// Reconciler reconciles WorkItemSchedules.
type Reconciler struct {
	Options
	versions       kube.Versions
	rejections     kube.Rejections
	messages       kube.MessageGuard
	rejectedWrites kube.RejectedWrites
}

// New returns a Reconciler.
func New(o Options) *Reconciler { return &Reconciler{Options: o} }

// Reconcile reconciles one schedule. See the package comment for the steps.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	s := &v1alpha1.WorkItemSchedule{}
	if err := r.Client.Get(ctx, req.NamespacedName, s); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if s.DeletionTimestamp != nil {
		return ctrl.Result{}, nil
	}
	if r.versions.IsStale(s, r.Clock.Now()) {
		return ctrl.Result{RequeueAfter: staleCacheDelay}, nil
	}
	if wait := r.Events.AwaitRestore(s, s.Status.ObservedGeneration, r.Clock.Now()); wait > 0 {
		return ctrl.Result{RequeueAfter: wait}, nil
	}
	p := &reconciliation{Reconciler: r, schedule: s, now: r.Clock.Now(), uncommitted: map[string]bool{}}
	err := p.run(ctx)
	switch {
	case kube.IsObjectNotFound(err): // The schedule was deleted during the reconcile.
		return ctrl.Result{}, nil
	case errors.Is(err, errStaleCache):
		return ctrl.Result{RequeueAfter: staleCacheDelay}, nil
	case apierrors.IsConflict(err):
		logf.FromContext(ctx).V(1).Info("WorkItemSchedule was modified concurrently, retrying")
		metrics.RecordConflict(v1alpha1.KindWorkItemSchedule)
		r.versions.RecordConflict(p.schedule, r.Clock.Now())
		return ctrl.Result{RequeueAfter: staleCacheDelay}, nil
	case err != nil:
		return ctrl.Result{}, fmt.Errorf("reconciling WorkItemSchedule: %w", err)
	}
	return p.requeueResult(), nil
}

// reconciliation holds the state of a single Reconcile call.
type reconciliation struct {
	*Reconciler
	schedule *v1alpha1.WorkItemSchedule
	now      time.Time
	plan     recurrence.Plan
	// inherited is the next value of status.inherited, and classProblem is why the next items would be Degraded.
	inherited    *v1alpha1.Inherited
	classProblem itemfields.Problem
	// invalid is the schedule's validation error, if any.
	invalid error
	// items are the schedule's items by name, both cached and newly created.
	items map[string]*v1alpha1.WorkItem
	// slots has the items that existed after the transfers.
	slots map[recurrence.Slot]*v1alpha1.WorkItem
	// neighbors are the other schedules in the namespace, and orphans are the items of its deleted ones.
	neighbors []v1alpha1.WorkItemSchedule
	orphans   []v1alpha1.WorkItem
	// twins are the neighbors with the same spec. duplicateOf names one to which the schedule leaves items, if any.
	twins       []twin
	duplicateOf string
	// uncommitted holds the names of items whose creation is not yet recorded in the status. If deleted now, they would
	// be recreated.
	uncommitted map[string]bool
	// reached is the number of leading due times in the plan that have all their items. started lists the later
	// ones that have at least one.
	reached int
	started []v1alpha1.StartedDueTime
	// rejection describes an item that could not be written, and why.
	rejection string
	// isQuotaFull means that every further creation would be rejected too.
	isQuotaFull bool
	// snapshot is nil until a digest has to be created.
	snapshot *snapshot
	// failedDigests names the open digests that were not sent and are not retried.
	failedDigests []string
	// outdated names the open items that have values from an earlier template.
	outdated []string
	// missingProviders is the message of ProviderMissing, or empty if the condition is absent.
	missingProviders string
	// requeueAt is the time of the next reconcile; zero means none.
	requeueAt time.Time
}

// requeueBy schedules the next reconcile no later than t. A zero t is ignored.
func (p *reconciliation) requeueBy(t time.Time) {
	p.requeueAt = apiutil.Earlier(p.requeueAt, t)
}

func (p *reconciliation) run(ctx context.Context) error {
	steps := []func(context.Context) error{
		p.decideDueTimes, p.listOrphans, p.listItems, p.listTwins, p.transferItems, p.createDueItems,
		p.finishDigests, p.protectItems, p.mergeTemplates, p.deleteExpired, p.checkProviders,
	}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return p.commitStatus(ctx)
}

func (p *reconciliation) decideDueTimes(ctx context.Context) error {
	p.inherit(ctx)
	p.plan, p.invalid = recurrence.Decide(p.withInherited(p.schedule), p.now)
	if len(p.plan.Due) == 0 {
		return nil
	}
	// A stale cached status could recreate an item that a user has since deleted.
	live := &v1alpha1.WorkItemSchedule{}
	if err := p.API.Get(ctx, client.ObjectKeyFromObject(p.schedule), live); err != nil {
		return err
	}
	p.versions.Observe(live, p.now)
	p.schedule = live
	p.inherit(ctx)
	p.plan, p.invalid = recurrence.Decide(p.withInherited(live), p.now)
	return nil
}

// hasNextItems is false for a schedule that is suspended or has ended. Its existing items report their own problems.
func (p *reconciliation) hasNextItems() bool {
	hasEnded := p.invalid == nil && p.plan.Next.IsZero()
	return !p.schedule.Spec.Suspend && !hasEnded
}

// requeueResult returns the result that schedules the next reconcile, if one is needed.
func (p *reconciliation) requeueResult() ctrl.Result {
	p.requeueBy(p.plan.RequeueAt)
	if p.requeueAt.IsZero() {
		return ctrl.Result{}
	}
	// RequeueAfter must be positive even for a time in the past, because zero disables the requeue.
	delay := max(p.requeueAt.Sub(p.now), time.Millisecond)
	return ctrl.Result{RequeueAfter: min(delay, maxRequeueDelay)}
}
