// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"errors"
	"sync"
	"time"

	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/tracing"
)

// errClaimLost cancels a request whose claim could not be renewed in time.
var errClaimLost = errors.New("the claim could not be renewed in time")

// job is the attempt of one outbox, from its claim until its outcome is recorded.
type job struct {
	// outbox is the version on which the outcome is recorded, and previous the one before the attempt began.
	outbox, previous *v1alpha1.NotificationOutbox
	item             *v1alpha1.WorkItem
	provider         *v1alpha1.NotificationProvider
	held             *heldClaim
	start            outbox.RunningAttempt
	// isOutOfOrder is the result of outbox.IsOutOfOrder before or after the request.
	isOutOfOrder bool
	// message is sent unless the job shares its request with others.
	message delivery.Message
	// closing is the result of outbox.FindClosing.
	closing string
	// isCreation is true once the job has announced a creation in closing, and isOnlyCreation if no earlier request can have created
	// an unknown ticket.
	isCreation, isOnlyCreation bool
	// began is the start of the reconcile that prepared the attempt, and claimed is when the attempt was ready.
	began, claimed time.Time
	// attempt is the trace of the attempt.
	attempt tracing.Attempt
	// claim is cancelled when the claim is lost.
	claim        context.Context //nolint:containedctx // It is the lifetime of the claim, not of a call.
	stopRenewing func()
}

// startRenewing renews the claim of a job until endJob.
func (r *Reconciler) startRenewing(j *job) {
	claimCtx, lose := context.WithCancelCause(context.Background())
	renewCtx, release := context.WithCancel(context.Background())
	var renewer sync.WaitGroup
	renewer.Go(func() { r.keepClaimRenewed(renewCtx, j, lose) })
	j.claim = claimCtx
	j.stopRenewing = func() {
		release()
		renewer.Wait()
	}
}

// keepClaimRenewed renews a claim until ctx ends. If it cannot, it cancels the request shortly before the claim
// expires (I6). It continues while the outcome is recorded: no replica may send again while the API server accepts
// renewals but not the outcome.
func (r *Reconciler) keepClaimRenewed(ctx context.Context, j *job, cancel context.CancelCauseFunc) {
	next := j.held.currentTerm().RenewInterval()
	for {
		left := j.held.currentTerm().TrustedUntil().Sub(r.Clock.Now())
		if left <= 0 {
			cancel(errClaimLost)
			return
		}
		timer := r.Clock.NewTimer(min(next, left))
		select {
		case <-ctx.Done():
			timer.Stop()
			return
		case <-timer.C():
		}
		left = j.held.currentTerm().TrustedUntil().Sub(r.Clock.Now())
		if left <= 0 {
			continue // The next iteration cancels the request.
		}
		bounded, stop := context.WithTimeout(ctx, left)
		err := r.claims.renew(bounded, j.held, j.outbox)
		stop()
		next = j.held.currentTerm().RenewInterval()
		if errors.Is(err, errPreempted) {
			cancel(errPreempted)
			return
		}
		if err != nil {
			next = j.held.currentTerm().RenewRetryDelay()
		}
	}
}

// hasClaim reports whether the job may still be part of a request (I5).
func (j *job) hasClaim(now time.Time) bool { return j.claim.Err() == nil && j.held.isTrusted(now) }

// isPreempted reports whether another process has taken over the claim.
func (j *job) isPreempted() bool { return errors.Is(context.Cause(j.claim), errPreempted) }

// endJob returns an outbox to its own reconciles.
func (r *Reconciler) endJob(j *job) {
	j.stopRenewing()
	r.workers.unlock(j.outbox.UID)
	r.workers.enqueue(client.ObjectKeyFromObject(j.outbox))
}

func (r *Reconciler) log(j *job) klog.Logger {
	return logf.Log.WithName("dispatcher").WithValues("notificationOutbox", klog.KObj(j.outbox))
}
