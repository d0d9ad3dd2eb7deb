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
	// firstRecordRetry and lastRecordRetry bound the time between two tries to record an
	// outcome while the API server is away.
	firstRecordRetry = 200 * time.Millisecond
	lastRecordRetry  = 5 * time.Second
)

// errClaimLost is why a call is cancelled whose claim could not be renewed in time.
var errClaimLost = errors.New("the claim could not be renewed in time")

// job is one attempt that is ready to be made.
type job struct {
	outbox   *v1alpha1.NotificationOutbox
	item     *v1alpha1.WorkItem
	provider *v1alpha1.NotificationProvider
	held     *heldClaim
	start    outbox.RunningAttempt
	message  delivery.Message
	// began is when the pass began that prepared the attempt, and claimed when it was ready.
	began, claimed time.Time
	// attempt is what a trace tells of it.
	attempt tracing.Attempt
	// sender makes the call; without one the call is kept back.
	sender  delivery.Sender
	secrets string
	// timeout is how long the call may take.
	timeout time.Duration
	slot    *flowcontrol.Slot
	// admitted is when the provider's health was checked, and prior is the state of the outbox at that time.
	admitted time.Time
	prior    providerhealth.PriorRejection
}

// deliver makes the call of a job and records its outcome: steps 5 and 6 of the package
// comment. The claim is renewed all the while.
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
		r.log(j).V(1).Info("Claim ran out before the call, claiming again")
		r.abortAttempt(ctx, j)
		return
	}
	now := r.Clock.Now()
	recorded := r.observeResult(j, res, now)
	j.slot.Release(res)
	r.recordOutcome(context.WithoutCancel(ctx), j, recorded, now)
	j.attempt.Recorded()
}

// keepClaimRenewed renews a claim until ctx ends. If it cannot, it cancels the call a margin before
// the claim runs out (I6). It goes on while the outcome is recorded: nobody may send again as
// long as the API server takes renewals and not the outcome.
func (r *Reconciler) keepClaimRenewed(ctx context.Context, j *job, cancel context.CancelCauseFunc) {
	next := j.held.currentTerm().RenewEvery()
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
		next = j.held.currentTerm().RenewEvery()
		if errors.Is(err, errPreempted) {
			cancel(errPreempted)
			return
		}
		if err != nil {
			next = j.held.currentTerm().RetryRenewAfter()
		}
	}
}

// sendRequest makes the one call of a job. It makes none if the claim cannot be trusted any more, for
// example because the API server took too long to answer: that is no attempt (I8).
func (r *Reconciler) sendRequest(ctx context.Context, j *job) (res outcome.Result, wasSent bool) {
	if !j.held.isTrusted(r.Clock.Now()) {
		return outcome.Result{}, false
	}
	r.tracker.update(j.outbox, func(known *record) { known.lastSentAttempt = j.start.Number })
	due, known := outbox.DueTime(j.item, j.outbox)
	if known && j.start.Number == 1 {
		metrics.Called(j.outbox.Namespace, j.outbox.Spec.ProviderName, r.Clock.Since(due))
	}
	timed, stop := context.WithTimeout(ctx, j.timeout)
	defer stop()
	timed, j.attempt = tracing.Begin(timed, j.outbox, j.start.Number, j.began, j.claimed)
	res = redactSignature(j.outbox, send(timed, j))
	j.attempt.Answered(res)
	if known && res.IsComplete() {
		metrics.Accepted(j.outbox.Namespace, j.outbox.Spec.ProviderName, r.Clock.Since(due))
	}
	return res, true
}

// send hands the message to the sender. A panic in there must not end the process, which
// other providers need. Nobody knows how far the call got, so its outcome is Ambiguous.
func send(ctx context.Context, j *job) (res outcome.Result) {
	defer func() {
		if cause := recover(); cause != nil {
			logf.Log.WithName("dispatcher").Error(fmt.Errorf("panic: %T", cause), "Provider's implementation failed", "stack", string(debug.Stack()))
			res = outcome.Unanswered(outcome.ReasonConnectionLost, "the provider's implementation failed; this is a bug of the operator")
		}
	}()
	return j.sender.Send(ctx, j.message)
}

// recordOutcome writes the outcome of a call.
func (r *Reconciler) recordOutcome(ctx context.Context, j *job, res outcome.Result, now time.Time) {
	r.retryWrite(ctx, j, string(res.Class), func(ctx context.Context, base *v1alpha1.NotificationOutbox) (*v1alpha1.NotificationOutbox, error) {
		return r.recordOnce(ctx, j, base, res, now)
	})
}

// recordOnce writes an outcome on top of base. If base is an old version, it returns the one to
// try again with; it returns nil if there is nothing left to do.
func (r *Reconciler) recordOnce(ctx context.Context, j *job, base *v1alpha1.NotificationOutbox, res outcome.Result, now time.Time) (*v1alpha1.NotificationOutbox, error) {
	updated := base.DeepCopy()
	updated.Status = outbox.RestampFinish(outbox.RecordOutcome(base, j.provider, j.start, res, now, j.held.endsAt()), r.Clock.Now())
	err := r.updateStatus(ctx, updated)
	if apierrors.IsConflict(err) {
		return r.rebase(ctx, j, res)
	}
	if err == nil {
		r.reportOutcome(j, updated, res)
	}
	return nil, err
}

// rebase reads an outbox that has changed since the attempt was begun. It returns nil if the
// outcome is recorded already, or if another holder has taken the outbox over: then the late
// outcome is reported and changes nothing (I6).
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
		metrics.LateResult()
		r.log(j).Info("Outcome came too late to be recorded", "outcome", res.Class, "reason", res.Reason, "httpStatus", res.HTTPStatus)
		r.emitLateResult(live, j, res)
	}
	return nil, nil
}

// abortAttempt gives up a job without a call. The claim is kept until the outbox says so: whoever
// takes it over before would count a call whose outcome was lost (I8).
func (r *Reconciler) abortAttempt(ctx context.Context, j *job) {
	j.slot.Cancel()
	if errors.Is(context.Cause(ctx), errPreempted) {
		return // The new holder may be calling, and this must not be read as the end of its call.
	}
	r.retryWrite(context.WithoutCancel(ctx), j, "KeptBack", func(ctx context.Context, base *v1alpha1.NotificationOutbox) (*v1alpha1.NotificationOutbox, error) {
		return r.recordAbortOnce(ctx, j, base)
	})
}

// recordAbortOnce writes on top of base that the call of a job is not made. It returns what
// recordOnce does.
func (r *Reconciler) recordAbortOnce(ctx context.Context, j *job, base *v1alpha1.NotificationOutbox) (*v1alpha1.NotificationOutbox, error) {
	kept := base.DeepCopy()
	kept.Status = outbox.RecordAbort(base, j.provider, j.start, r.Clock.Now())
	if err := r.updateStatus(ctx, kept); !apierrors.IsConflict(err) {
		return nil, err
	}
	live := &v1alpha1.NotificationOutbox{}
	if err := r.API.Get(ctx, client.ObjectKeyFromObject(j.outbox), live); err != nil {
		return nil, err
	}
	known := live.Status.Attempts == 0 && live.Status.NextAttemptTime != nil
	if live.UID != j.outbox.UID || known || outbox.StateOfAttempt(live, j.start) != outbox.StillRunning {
		return nil, nil
	}
	return live, nil
}

// retryWrite writes what came of a job, however long the API server is away: this process is the
// only witness of it. once tries to write it on top of an outbox, and returns the one for the
// next try.
func (r *Reconciler) retryWrite(ctx context.Context, j *job, what string, once func(context.Context, *v1alpha1.NotificationOutbox) (*v1alpha1.NotificationOutbox, error)) {
	base := j.outbox
	for retry := firstRecordRetry; ; retry = min(2*retry, lastRecordRetry) {
		bounded, stop := context.WithTimeout(ctx, requestTimeout)
		next, err := once(bounded, base)
		stop()
		switch {
		case err == nil && next == nil, apierrors.IsNotFound(err):
			return // Recorded, overtaken, or deleted: nobody needs it any more.
		case err == nil:
			base = next
		case kube.Refused(err):
			r.log(j).Error(err, "API server refuses the outcome of an attempt, trying again", "outcome", what)
			retry = lastRecordRetry
		default:
			r.log(j).V(1).Info("Could not record the outcome of an attempt yet", "cause", err.Error())
		}
		if r.workers.waitForClose(r.workers.halt, retry) {
			r.log(j).Error(err, "Outcome of an attempt is not recorded because the process stops; the next holder records it as Ambiguous", "outcome", what)
			return
		}
	}
}

func (r *Reconciler) log(j *job) klog.Logger {
	return logf.Log.WithName("dispatcher").WithValues("notificationOutbox", klog.KObj(j.outbox))
}
