// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"fmt"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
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

// providerRequest is one request to a provider, for one outbox or for several.
type providerRequest struct {
	provider *v1alpha1.NotificationProvider
	slot     *flowcontrol.Slot
	// sender sends the request. If it is nil, the request is aborted.
	sender  delivery.Sender
	secrets string
	// timeout bounds the request.
	timeout time.Duration
	// health is the provider's health before the request, and admitted is when it was checked.
	health   providerhealth.State
	admitted time.Time
	// ending has a goroutine for each job, so that an outbox that cannot be written delays no other.
	ending sync.WaitGroup
}

// sendClaimed sends one request for the jobs that still have their claim, and aborts the others. It returns the jobs that
// it sent, which may be none.
func (r *Reconciler) sendClaimed(ctx context.Context, req *providerRequest, jobs []*job) (sent []*job, res outcome.Result) {
	for _, j := range jobs {
		r.announceTicket(ctx, j)
	}
	maySend := req.sender != nil && waitForSlot(ctx, req.slot, jobs)
	for _, j := range jobs {
		// A claim can expire before the request, for example because the API server responded too slowly. That does not
		// count as an attempt (I8).
		if maySend && j.hasClaim(r.Clock.Now()) {
			sent = append(sent, j)
			continue
		}
		if !j.held.isTrusted(r.Clock.Now()) {
			r.log(j).V(1).Info("Claim expired before the request was sent, reacquiring it")
		}
		req.ending.Go(func() {
			defer r.endJob(j)
			r.concludeCreation(ctx, j, outcome.NotSent(outcome.ReasonCancelled, ""))
			r.abortAttempt(ctx, j)
		})
	}
	if len(sent) == 0 {
		req.slot.Cancel()
		return nil, res
	}
	return sent, r.sendRequest(ctx, req, sent)
}

// waitForSlot waits until the rate limits allow the request. It returns false if they do not, or if all claims are lost
// first.
func waitForSlot(ctx context.Context, slot *flowcontrol.Slot, jobs []*job) bool {
	ctx, stop := cancelOnLostClaims(ctx, jobs, len(jobs))
	defer stop()
	return slot.Wait(ctx)
}

// cancelOnLostClaims returns a context that is cancelled once n of the jobs have lost their claim.
func cancelOnLostClaims(ctx context.Context, jobs []*job, n int) (_ context.Context, stop func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	var lost atomic.Int64
	for _, j := range jobs {
		// The callback needs no stop: the claim's context has no parent, so both are collected with the job.
		context.AfterFunc(j.claim, func() {
			if lost.Add(1) == int64(n) {
				cancel(context.Cause(j.claim))
			}
		})
	}
	return ctx, func() { cancel(nil) }
}

// sendRequest sends the one request of its jobs, and cancels it if any of them loses its claim (I6).
func (r *Reconciler) sendRequest(ctx context.Context, req *providerRequest, jobs []*job) outcome.Result {
	ctx, release := cancelOnLostClaims(ctx, jobs, 1)
	defer release()
	ctx, stop := context.WithTimeout(ctx, req.timeout)
	defer stop()
	var res outcome.Result
	if len(jobs) == 1 {
		j := jobs[0]
		traced := r.observeStart(ctx, j)
		res = send(traced, req.sender, j.message)
		res = redactSignature(j.outbox, res)
	} else {
		res = r.sendGroup(ctx, req, jobs)
	}
	for _, j := range jobs {
		j.attempt.EndRequest(res)
		if due, known := outbox.DueTime(j.item, j.outbox); known && res.IsComplete() {
			metrics.ObserveDueToAccepted(j.outbox.Namespace, j.outbox.Spec.ProviderName, r.Clock.Since(due))
		}
	}
	return res
}

// observeStart records that the request of a job is about to be sent. The returned context propagates the job's trace.
func (r *Reconciler) observeStart(ctx context.Context, j *job) context.Context {
	r.tracker.update(j.outbox, func(known *record) { known.lastSentAttempt = j.start.Number })
	if due, known := outbox.DueTime(j.item, j.outbox); known && j.start.Number == 1 {
		metrics.ObserveDueToFirstAttempt(j.outbox.Namespace, j.outbox.Spec.ProviderName, r.Clock.Since(due))
	}
	ctx, j.attempt = tracing.StartAttempt(ctx, j.outbox, j.start.Number, j.began, j.claimed)
	return ctx
}

// send passes the message to the sender. A panic in the sender must not end the process, which other providers depend
// on. It is unknown how far the request got, so its outcome is Ambiguous.
func send(ctx context.Context, sender delivery.Sender, msg delivery.Message) (res outcome.Result) {
	defer func() {
		if cause := recover(); cause != nil {
			logf.Log.WithName("dispatcher").Error(fmt.Errorf("panic: %T", cause), "Provider implementation panicked",
				"stack", string(debug.Stack()))
			res = outcome.NoResponse(outcome.ReasonConnectionLost,
				"the provider implementation panicked; this is a bug in the operator, please report it")
		}
	}()
	return sender.Send(ctx, msg)
}

const (
	// requestTimeout bounds one request that records an outcome.
	requestTimeout = 10 * time.Second
	// firstRecordRetry and lastRecordRetry bound the backoff for recording an outcome while the API server is
	// unavailable.
	firstRecordRetry = 200 * time.Millisecond
	lastRecordRetry  = 5 * time.Second
)

// recordOutcomes records the result of a request for each job that was sent, and returns when all jobs have ended.
func (r *Reconciler) recordOutcomes(ctx context.Context, req *providerRequest, sent []*job, res outcome.Result) {
	defer req.ending.Wait()
	if len(sent) == 0 {
		return
	}
	now := r.Clock.Now()
	follow := r.observeResult(req, sent[0], res, now)
	req.slot.Release(res)
	for _, j := range sent {
		req.ending.Go(func() {
			defer r.endJob(j)
			recorded := outbox.MemberResult(res, j.outbox)
			recorded = outbox.ExpireDeferral(recorded, j.outbox, j.provider, j.start, now)
			recorded = outbox.RerouteRejection(recorded, j.start.Route, outbox.Facts{Outbox: j.outbox, Item: j.item, Provider: j.provider})
			recorded.Follow = follow
			r.recordOutcome(context.WithoutCancel(ctx), j, recorded, now)
			r.concludeCreation(ctx, j, res)
			j.attempt.End()
		})
	}
}

// recordOutcome writes the outcome of a request.
func (r *Reconciler) recordOutcome(ctx context.Context, j *job, res outcome.Result, now time.Time) {
	// The claim is renewed for as long as the write fails. Those renewals must not push the retry past the retry deadline.
	claimEnds := j.held.endsAt()
	j.isOutOfOrder = j.isOutOfOrder || r.wasOvertakenInFlight(ctx, j)
	write := func(ctx context.Context, base *v1alpha1.NotificationOutbox) (*v1alpha1.NotificationOutbox, error) {
		return r.recordOnce(ctx, j, base, res, now, claimEnds)
	}
	r.retryWrite(ctx, j, string(res.Class), write)
}

// wasOvertakenInFlight reports whether a sibling may have arrived during the request of a Cleared. For example, siblings do not
// wait for a replay.
func (r *Reconciler) wasOvertakenInFlight(ctx context.Context, j *job) bool {
	if j.outbox.Spec.Transition != v1alpha1.TransitionCleared {
		return false
	}
	f, err := r.gatherFacts(ctx, j.outbox)
	return err == nil && outbox.IsOutOfOrder(f) // A started cache returns no errors.
}

// recordOnce writes an outcome on top of base. If base is an old version, it returns the one to
// try again with; it returns nil if there is nothing left to do.
func (r *Reconciler) recordOnce(
	ctx context.Context, j *job, base *v1alpha1.NotificationOutbox, res outcome.Result, now, claimEnds time.Time,
) (*v1alpha1.NotificationOutbox, error) {
	st := outbox.RecordOutcome(base, j.provider, j.start, res, now, claimEnds)
	if j.isOutOfOrder {
		st = outbox.RecordOutOfOrder(st)
	}
	st = outbox.RestampFinish(st, r.Clock.Now())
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
	write := func(ctx context.Context, base *v1alpha1.NotificationOutbox) (*v1alpha1.NotificationOutbox, error) {
		return r.recordAbortOnce(ctx, j, base)
	}
	r.retryWrite(context.WithoutCancel(ctx), j, "KeptBack", write)
}

// recordAbortOnce records on top of base that the request of a job was not sent. Its results are those of recordOnce.
func (r *Reconciler) recordAbortOnce(ctx context.Context, j *job, base *v1alpha1.NotificationOutbox) (*v1alpha1.NotificationOutbox, error) {
	st := outbox.RecordAbort(base, j.provider, j.start, r.Clock.Now())
	if _, err := r.updateStatus(ctx, base, st); !apierrors.IsConflict(err) {
		return nil, err
	}
	live := &v1alpha1.NotificationOutbox{}
	if err := r.API.Get(ctx, client.ObjectKeyFromObject(j.outbox), live); err != nil {
		return nil, err
	}
	if live.UID != j.outbox.UID {
		return nil, nil
	}
	// An aborted first attempt is not counted, so StateOfAttempt would still report it as running.
	isRecorded := live.Status.Attempts == 0 && outbox.StateOf(live) != outbox.StateNew
	if isRecorded || outbox.StateOfAttempt(live, j.start) != outbox.StillRunning {
		return nil, nil
	}
	return live, nil
}

// retryWrite writes the result of a job, however long the API server is unavailable, because only this process knows
// it. once tries to write on top of an outbox, and returns the base for the next try.
func (r *Reconciler) retryWrite(
	ctx context.Context, j *job, what string,
	once func(context.Context, *v1alpha1.NotificationOutbox) (*v1alpha1.NotificationOutbox, error),
) {
	base := j.outbox
	for retry := firstRecordRetry; ; retry = min(2*retry, lastRecordRetry) {
		bounded, stop := context.WithTimeout(ctx, requestTimeout)
		next, err := once(bounded, base)
		stop()
		switch {
		case err == nil && next == nil, kube.IsObjectNotFound(err):
			return // Recorded, fenced or deleted.
		case err == nil:
			base = next
		case kube.IsPermanentRejection(err), kube.IsUnserved(err):
			r.log(j).Error(err, "API server rejected the outcome of an attempt, retrying", "outcome", what)
			retry = lastRecordRetry
		default:
			r.log(j).V(1).Info("Failed to record the outcome of an attempt, retrying", "cause", err.Error())
		}
		if !kube.Sleep(r.Clock, retry, r.workers.halt) {
			r.log(j).Error(err,
				"Failed to record the outcome of an attempt before shutdown; the next Lease holder will record it as Ambiguous",
				"outcome", what)
			return
		}
	}
}
