// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	"github.com/workitem-operator/workitem-operator/internal/notify/flowcontrol"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/audit"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// +kubebuilder:rbac:groups=workitem.dev,resources=workitems,verbs=get;list;watch
// +kubebuilder:rbac:groups=workitem.dev,resources=notificationproviders,verbs=list;watch
// +kubebuilder:rbac:groups=workitem.dev,resources=notificationoutboxes,verbs=get;list;watch;patch;delete
// +kubebuilder:rbac:groups=workitem.dev,resources=notificationoutboxes/status,verbs=update;patch
// +kubebuilder:rbac:groups=coordination.k8s.io,resources=leases,verbs=get;list;watch;create;update
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

const (
	// staleRetry is the requeue delay after a reconcile has read a stale outbox.
	staleRetry = kube.ConflictTTL
	// confirmAfter is how long the cache may take to show the WorkItem of an outbox before it is read from the API
	// server.
	confirmAfter = 2 * time.Second
	// collectAfter is the minimum time between the WorkItem's report of a finished outbox and the deletion of the
	// outbox. A reconcile that read the WorkItem before the report would create the outbox again; after this time it
	// has ended.
	collectAfter = 2 * kube.ReconcileTimeout
	// maxRequeueAfter is the longest time between two reconciles. A timer does not notice a change of the system
	// clock, which may bring its target time much closer.
	maxRequeueAfter = time.Hour
)

// Options configures a Reconciler.
type Options struct {
	// Client reads through the cache and writes; API reads from the API server.
	Client client.Client
	API    client.Reader
	// Clock must return times with a monotonic reading.
	Clock clock.WithTicker
	// Events records the Events on outboxes.
	Events kube.Recorder
	// Identity names this process, unique per start.
	Identity string
	// Resolver creates the senders of providers.
	Resolver *endpoint.Resolver
	// Health holds the health of providers.
	Health *providerstate.Store
	// Providers finds the providers that outboxes refer to.
	Providers *sharing.Providers
	// Grace is how long requests in flight may continue after a graceful shutdown has begun.
	Grace time.Duration
	// BoardURL is the URL of the team board, to which grouped messages link. It may be empty.
	BoardURL string
	// LinkKeys reads the keys that sign links in messages; nil if these have none.
	LinkKeys func() (signedlink.Keys, error)
	// Audit receives manual decisions. It is nil if the audit log is disabled.
	Audit *audit.Log
	// Jitter replaces the random numbers in [0, 1) that spread rate-limited claims in a simulation. It is nil otherwise.
	Jitter func() float64
}

// Reconciler reconciles NotificationOutboxes.
type Reconciler struct {
	Options
	tracker        *tracker
	claims         *claims
	limiter        *flowcontrol.Limiter
	workers        *workerPool
	peers          *peers
	groups         flowcontrol.Groups
	probes         probes
	dailyRetries   dailyRetries
	clearings      pacer
	rejectedWrites kube.RejectedWrites
	// deletedResolves has the outboxes that reportLostResolve has yet to check, by key.
	deletedResolves sync.Map
	// startTime is when the reconciler was added to its manager.
	startTime time.Time
}

// New returns a Reconciler.
func New(o Options) *Reconciler {
	known := newTracker()
	r := &Reconciler{
		Options: o,
		tracker: known,
		claims:  &claims{client: o.Client, api: o.API, clock: o.Clock, self: o.Identity, tracker: known},
		workers: newWorkerPool(o.Clock, o.Grace),
		peers:   newPeers(o.Identity),
	}
	r.workers.handOver = r.handOver
	r.limiter = flowcontrol.NewLimiter(o.Clock, r.workers.enqueue)
	if o.Jitter != nil {
		r.limiter.Jitter = o.Jitter
	}
	return r
}

// requeueError is returned by a step that has to wait. Reconcile requeues the outbox and reports no failure.
type requeueError struct{ after time.Duration }

// Error implements error.
func (l requeueError) Error() string { return fmt.Sprintf("nothing to do for %s", l.after) }

// requeueAt requeues the outbox for a time, but no later than after maxRequeueAfter. It returns nil for the zero time,
// so that only an event triggers the next reconcile.
func requeueAt(at, now time.Time) error {
	if at.IsZero() {
		return nil
	}
	wait := max(at.Sub(now), time.Millisecond)
	return requeueError{min(wait, maxRequeueAfter)}
}

// Reconcile reconciles one outbox or one group.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	if !r.workers.beginReconcile() {
		return ctrl.Result{}, nil // No new claims during shutdown.
	}
	defer r.workers.endReconcile()
	defer r.limiter.EndReconcile(req.NamespacedName)
	if isGroupName(req.NamespacedName) {
		return r.reconcileGroup(ctx, req.NamespacedName)
	}
	r.reportLostResolve(ctx, req.NamespacedName)
	ob := &v1alpha1.NotificationOutbox{}
	if err := r.Client.Get(ctx, req.NamespacedName, ob); err != nil {
		if apierrors.IsNotFound(err) {
			r.Health.SetRetrying(req.NamespacedName, nil)
			keptFor := r.tracker.forget(req.NamespacedName, r.Clock.Now())
			return ctrl.Result{RequeueAfter: keptFor}, nil
		}
		return ctrl.Result{}, err
	}
	r.tracker.observeOutbox(ob)
	if r.workers.isLocked(ob.UID) {
		return ctrl.Result{}, nil // The job or the group enqueues the outbox when it unlocks it.
	}
	if r.isStale(ob) {
		return ctrl.Result{RequeueAfter: staleRetry}, nil
	}
	facts, err := r.gatherFacts(ctx, ob)
	if err != nil {
		return ctrl.Result{}, err
	}
	r.observePeerAttempt(facts)
	if facts.Provider != nil {
		r.Health.RecordExpressionFailure(facts.Provider, ob)
	}
	err = r.deliver(ctx, facts)
	after, err := r.toRequeueDelay(ctx, ob, err)
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("reconciling NotificationOutbox: %w", err)
	}
	if ob.Status.Phase == v1alpha1.OutboxSent {
		// All retained outboxes are checked at about the same time each hour, which must not delay a delivery.
		return ctrl.Result{RequeueAfter: after, Priority: new(handler.LowPriority)}, nil
	}
	return withPriority(ctrl.Result{RequeueAfter: after}, facts.Item), nil
}

// deliver takes an outbox through the six steps of a delivery. Their order follows from what a crash after each one
// leaves behind. A group takes steps 2 and 5 once for all its members; see attemptGroup.
func (r *Reconciler) deliver(ctx context.Context, f outbox.Facts) error {
	// 1. Decide whether the notification is due, and whether it is this replica's turn. A crash leaves nothing behind.
	d := outbox.Decide(f)
	r.trackRetry(f, d)
	if d.Action != outbox.Attempt {
		return r.actWithoutAttempt(ctx, f, d)
	}
	if key := r.findGroup(f); key != noGroup {
		return r.joinGroup(ctx, f, key)
	}
	rank, wait := r.yieldToPeers(f)
	if wait > 0 {
		return requeueError{wait}
	}
	if wait := r.yieldToProbe(ctx, f); wait > 0 {
		return r.wait(ctx, f, outbox.WaitFor(outbox.CauseProbe, f.Now.Add(wait)))
	}
	ctx, stop := r.withShutdownGrace(ctx)
	defer stop()

	// 2. Read the provider's Secrets and acquire a slot. A delivery that stops here is not an attempt (I8).
	req, err := r.admitRequest(ctx, f, newCandidate(f, rank))
	if req == nil {
		return err
	}

	// 3. Claim the outbox: create its Lease, or take it over once it was observed unchanged for its whole duration (I5,
	// I7). A crash leaves a Lease, which the next holder lets expire and counts as an attempt.
	held, err := r.acquireClaim(ctx, f, req.slot.Reservation)
	if err != nil {
		req.slot.Cancel()
		return err
	}

	// 4. Count the attempt. Unless the Lease was just created, read the outbox from the API server, and write the
	// attempt's number and holder with that resourceVersion (I6, I8). A crash leaves an attempt without an outcome.
	j, err := r.startJob(ctx, f, held)
	if j == nil {
		req.slot.Cancel()
		return err
	}
	if rank > 0 {
		r.peers.dropUnresponsive(f.Outbox.UID, f.Now)
	}

	r.resolveSender(ctx, req)
	r.workers.launch(func(ctx context.Context) { // A slow provider must not block reconciles.
		// 5. Send one request, and cancel it if the claim cannot be renewed in time. After a crash, the next holder
		// records the attempt as Ambiguous.
		sent, res := r.sendClaimed(ctx, req, []*job{j})

		// 6. Write the outcome with the resourceVersion of step 4. If another holder has begun an attempt meanwhile, the
		// write conflicts and changes nothing.
		r.recordOutcomes(ctx, req, sent, res)
	})
	return nil
}

// toRequeueDelay converts the error of a step to the delay before the next reconcile. It returns the errors that are
// failures.
func (r *Reconciler) toRequeueDelay(ctx context.Context, ob *v1alpha1.NotificationOutbox, err error) (time.Duration, error) {
	wait, waits := errors.AsType[requeueError](err)
	switch {
	case err == nil:
		return 0, nil
	case waits:
		return wait.after, nil
	case apierrors.IsConflict(err):
		metrics.RecordConflict(v1alpha1.KindNotificationOutbox)
		r.tracker.update(ob, func(known *record) { known.version.RecordConflict(ob, r.Clock.Now()) })
		logf.FromContext(ctx).V(1).Info("NotificationOutbox was modified concurrently, retrying")
		return staleRetry, nil
	case kube.IsObjectNotFound(err):
		return staleRetry, nil
	}
	return 0, err
}

// withPriority gives the next reconcile the urgency of the outbox's WorkItem, whatever triggered this one.
func withPriority(result ctrl.Result, item *v1alpha1.WorkItem) ctrl.Result {
	urgency := urgencyOf(item)
	result.Priority = &urgency
	return result
}

// trackRetry records whether the outbox waits for a retry that a fixed Secret would bring forward.
func (r *Reconciler) trackRetry(f outbox.Facts, d outbox.Decision) {
	var provider *v1alpha1.NotificationProvider
	if d.Cause.AwaitsOnlyAttempt() && f.Outbox.Status.LastAttempt != nil && endpoint.HasSecrets(f.Provider) {
		provider = f.Provider
	}
	r.Health.SetRetrying(client.ObjectKeyFromObject(f.Outbox), provider)
}

// isStale reports whether the cache shows an older version of an outbox than this process has seen.
func (r *Reconciler) isStale(ob *v1alpha1.NotificationOutbox) (older bool) {
	r.tracker.update(ob, func(known *record) {
		older = known.version.IsStale(ob, r.Clock.Now())
		if !older {
			known.version = kube.Version{} // After an etcd restore, a lower version can be the latest.
		}
	})
	return older
}

// lock must precede each claim; see workerPool.tryLock. The previous owner of the lock may have written the outbox.
func (r *Reconciler) lock(ob *v1alpha1.NotificationOutbox) error {
	if !r.workers.tryLock(ob.UID) {
		return requeueError{staleRetry}
	}
	if r.isStale(ob) {
		r.workers.unlock(ob.UID)
		return requeueError{staleRetry}
	}
	return nil
}

// trackVersion records the version of an outbox that the API server returned. No reconcile uses an older one.
func (r *Reconciler) trackVersion(ob *v1alpha1.NotificationOutbox) {
	r.tracker.update(ob, func(known *record) { known.version.Observe(ob, r.Clock.Now()) })
}

// updateStatus writes the status of an outbox and returns the new version. The resourceVersion of ob is the
// precondition.
func (r *Reconciler) updateStatus(
	ctx context.Context, ob *v1alpha1.NotificationOutbox, st v1alpha1.NotificationOutboxStatus,
) (*v1alpha1.NotificationOutbox, error) {
	updated := ob.DeepCopy()
	updated.Status = st
	if err := r.Client.Status().Update(ctx, updated); err != nil {
		r.rejectedWrites.Report(r.Events, ob, err)
		return nil, err
	}
	r.trackVersion(updated)
	return updated, nil
}

// urgencyOf returns the urgency of a WorkItem's notifications; Normal if there is no item.
func urgencyOf(item *v1alpha1.WorkItem) int {
	if item == nil {
		return kube.QueuePriority(v1alpha1.PriorityNormal)
	}
	return kube.QueuePriority(item.Spec.Priority)
}
