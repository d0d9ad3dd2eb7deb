// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

const (
	// requestTimeout bounds one request that records an outcome.
	requestTimeout = 10 * time.Second
	// firstRecordRetry and lastRecordRetry bound the backoff for recording an outcome while the API server is
	// unavailable.
	firstRecordRetry = 200 * time.Millisecond
	lastRecordRetry  = 5 * time.Second
)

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
	if j.isPreempted() {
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
	isRecorded := live.Status.Attempts == 0 && outbox.StateOf(live) != outbox.StateNew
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
