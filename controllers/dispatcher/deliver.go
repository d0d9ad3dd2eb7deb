// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/flowcontrol"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/tracing"
)

const (
	// requestTimeout bounds one request that records an outcome.
	requestTimeout = 10 * time.Second
	// firstRecordRetry and lastRecordRetry bound the backoff for recording an outcome while the API server is
	// unavailable.
	firstRecordRetry = 200 * time.Millisecond
	lastRecordRetry  = 5 * time.Second
)

// errClaimLost cancels a request whose claim could not be renewed in time.
var errClaimLost = errors.New("the claim could not be renewed in time")

// job is an attempt whose request is ready to be sent.
type job struct {
	outbox   *v1alpha1.NotificationOutbox
	item     *v1alpha1.WorkItem
	provider *v1alpha1.NotificationProvider
	held     *heldClaim
	start    outbox.RunningAttempt
	message  delivery.Message
	// began is the start of the reconcile that prepared the attempt, and claimed is when the attempt was ready.
	began, claimed time.Time
	// attempt is the trace of the attempt.
	attempt tracing.Attempt
	// sender sends the request. If it is nil, the attempt is aborted.
	sender  delivery.Sender
	secrets string
	// timeout bounds the request.
	timeout time.Duration
	slot    *flowcontrol.Slot
	// admitted is when the provider's health was checked, and prior classifies the previous attempt.
	admitted time.Time
	prior    providerhealth.PriorRejection
}

// deliver sends the request of a job and records its outcome: steps 5 and 6 of the package comment. The claim is
// renewed throughout.
func (r *Reconciler) deliver(ctx context.Context, j *job) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	renewCtx, release := context.WithCancel(context.WithoutCancel(ctx))
	var renewer sync.WaitGroup
	renewer.Go(func() { r.keepClaimRenewed(renewCtx, j, cancel) })
	defer renewer.Wait()
	defer release()
	if j.sender == nil || !j.slot.Wait(ctx) {
		r.abortAttempt(ctx, j)
		return
	}
	res, wasSent := r.sendRequest(ctx, j)
	if !wasSent {
		r.log(j).V(1).Info("Claim expired before the request was sent, reacquiring it")
		r.abortAttempt(ctx, j)
		return
	}
	now := r.Clock.Now()
	recorded := r.observeResult(j, res, now)
	j.slot.Release(res)
	r.recordOutcome(context.WithoutCancel(ctx), j, recorded, now)
	j.attempt.End()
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
		if left = j.held.currentTerm().TrustedUntil().Sub(r.Clock.Now()); left <= 0 {
			continue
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

// sendRequest sends the one request of a job. It sends none if the claim can no longer be trusted, for example because
// the API server responded too slowly. That does not count as an attempt (I8).
func (r *Reconciler) sendRequest(ctx context.Context, j *job) (res outcome.Result, wasSent bool) {
	if !j.held.isTrusted(r.Clock.Now()) {
		return outcome.Result{}, false
	}
	r.tracker.update(j.outbox, func(known *record) { known.lastSentAttempt = j.start.Number })
	due, known := outbox.DueTime(j.item, j.outbox)
	if known && j.start.Number == 1 {
		metrics.ObserveDueToFirstAttempt(j.outbox.Namespace, j.outbox.Spec.ProviderName, r.Clock.Since(due))
	}
	timed, stop := context.WithTimeout(ctx, j.timeout)
	defer stop()
	timed, j.attempt = tracing.StartAttempt(timed, j.outbox, j.start.Number, j.began, j.claimed)
	res = redactSignature(j.outbox, send(timed, j))
	j.attempt.EndRequest(res)
	if known && res.IsComplete() {
		metrics.ObserveDueToAccepted(j.outbox.Namespace, j.outbox.Spec.ProviderName, r.Clock.Since(due))
	}
	return res, true
}

// send passes the message to the sender. A panic in the sender must not end the process, which other providers depend
// on. It is unknown how far the request got, so its outcome is Ambiguous.
func send(ctx context.Context, j *job) (res outcome.Result) {
	defer func() {
		if cause := recover(); cause != nil {
			logf.Log.WithName("dispatcher").Error(fmt.Errorf("panic: %T", cause), "Provider implementation panicked", "stack", string(debug.Stack()))
			res = outcome.NoResponse(outcome.ReasonConnectionLost,
				"the provider implementation panicked; this is a bug in the operator, please report it")
		}
	}()
	return j.sender.Send(ctx, j.message)
}

// recordOutcome writes the outcome of a request.
func (r *Reconciler) recordOutcome(ctx context.Context, j *job, res outcome.Result, now time.Time) {
	r.retryWrite(ctx, j, string(res.Class), func(ctx context.Context, base *v1alpha1.NotificationOutbox) (*v1alpha1.NotificationOutbox, error) {
		return r.recordOnce(ctx, j, base, res, now)
	})
}

// recordOnce writes an outcome on top of base. If base is an old version, it returns the one to
// try again with; it returns nil if there is nothing left to do.
func (r *Reconciler) recordOnce(ctx context.Context, j *job, base *v1alpha1.NotificationOutbox, res outcome.Result, now time.Time) (*v1alpha1.NotificationOutbox, error) {
	st := outbox.RestampFinish(outbox.RecordOutcome(base, j.provider, j.start, res, now, j.held.endsAt()), r.Clock.Now())
	updated, err := r.updateStatus(ctx, base, st)
	if apierrors.IsConflict(err) {
		return r.rebase(ctx, j, res)
	}
	if err == nil {
		r.reportOutcome(j, updated, res)
	}
	return nil, err
}

// rebase reads an outbox that has changed since the attempt began. It returns nil if the outcome is already recorded,
// or if another holder has taken over. In that case the late outcome is reported and changes nothing (I6).
func (r *Reconciler) rebase(ctx context.Context, j *job, res outcome.Result) (*v1alpha1.NotificationOutbox, error) {
	live := &v1alpha1.NotificationOutbox{}
	if err := r.API.Get(ctx, client.ObjectKeyFromObject(j.outbox), live); err != nil {
		return nil, err
	}
	if live.UID != j.outbox.UID {
		return nil, nil
	}
	switch outbox.StateOfAttempt(live, j.start) {
	case outbox.StillRunning:
		return live, nil
	case outbox.AlreadyRecorded:
		r.trackVersion(live)
		r.reportOutcome(j, live, res)
	case outbox.TooLate:
		r.trackVersion(live)
		metrics.RecordLateResult()
		r.log(j).Info("Discarded late outcome of attempt", "outcome", res.Class, "reason", res.Reason, "httpStatus", res.HTTPStatus)
		r.emitLateResult(live, j, res)
	}
	return nil, nil
}

// abortAttempt ends a job without a request. The claim is kept until the status records that, because a replica that
// took over earlier would count a lost attempt (I8).
func (r *Reconciler) abortAttempt(ctx context.Context, j *job) {
	j.slot.Cancel()
	if errors.Is(context.Cause(ctx), errPreempted) {
		return // The new holder may be sending, and this write must not look like the end of its request.
	}
	r.retryWrite(context.WithoutCancel(ctx), j, "KeptBack", func(ctx context.Context, base *v1alpha1.NotificationOutbox) (*v1alpha1.NotificationOutbox, error) {
		return r.recordAbortOnce(ctx, j, base)
	})
}

// recordAbortOnce records on top of base that the request of a job was not sent. Its results are those of recordOnce.
func (r *Reconciler) recordAbortOnce(ctx context.Context, j *job, base *v1alpha1.NotificationOutbox) (*v1alpha1.NotificationOutbox, error) {
	if _, err := r.updateStatus(ctx, base, outbox.RecordAbort(base, j.provider, j.start, r.Clock.Now())); !apierrors.IsConflict(err) {
		return nil, err
	}
	live := &v1alpha1.NotificationOutbox{}
	if err := r.API.Get(ctx, client.ObjectKeyFromObject(j.outbox), live); err != nil {
		return nil, err
	}
	isRecorded := live.Status.Attempts == 0 && live.Status.NextAttemptTime != nil
	if live.UID != j.outbox.UID || isRecorded || outbox.StateOfAttempt(live, j.start) != outbox.StillRunning {
		return nil, nil
	}
	return live, nil
}

// retryWrite writes the result of a job, however long the API server is unavailable, because only this process knows
// it. once tries to write on top of an outbox, and returns the base for the next try.
func (r *Reconciler) retryWrite(ctx context.Context, j *job, what string, once func(context.Context, *v1alpha1.NotificationOutbox) (*v1alpha1.NotificationOutbox, error)) {
	base := j.outbox
	for retry := firstRecordRetry; ; retry = min(2*retry, lastRecordRetry) {
		bounded, stop := context.WithTimeout(ctx, requestTimeout)
		next, err := once(bounded, base)
		stop()
		switch {
		case err == nil && next == nil, apierrors.IsNotFound(err):
			return // Recorded, fenced or deleted.
		case err == nil:
			base = next
		case kube.IsPermanentRejection(err):
			r.log(j).Error(err, "API server rejected the outcome of an attempt, retrying", "outcome", what)
			retry = lastRecordRetry
		default:
			r.log(j).V(1).Info("Failed to record the outcome of an attempt, retrying", "cause", err.Error())
		}
		if !kube.Sleep(r.Clock, retry, r.workers.halt) {
			r.log(j).Error(err,
				"Failed to record the outcome of an attempt before shutdown; the next Lease holder will record it as Ambiguous", "outcome", what)
			return
		}
	}
}

func (r *Reconciler) log(j *job) klog.Logger {
	return logf.Log.WithName("dispatcher").WithValues("notificationOutbox", klog.KObj(j.outbox))
}
