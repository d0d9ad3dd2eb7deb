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

	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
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
}

// deliver sends a request and records its outcome for each job: steps 5 and 6 of the package comment. Each job ends in
// its own goroutine, so that an outbox that cannot be written delays no other.
func (r *Reconciler) deliver(ctx context.Context, req *providerRequest, jobs []*job) {
	var ending sync.WaitGroup
	defer ending.Wait()
	maySend := req.sender != nil && waitForSlot(ctx, req.slot, jobs)
	var sending []*job
	for _, j := range jobs {
		// A claim can expire before the request, for example because the API server responded too slowly. That does not
		// count as an attempt (I8).
		if maySend && j.hasClaim(r.Clock.Now()) {
			sending = append(sending, j)
			continue
		}
		if !j.held.isTrusted(r.Clock.Now()) {
			r.log(j).V(1).Info("Claim expired before the request was sent, reacquiring it")
		}
		ending.Go(func() {
			defer r.endJob(j)
			r.abortAttempt(ctx, j)
		})
	}
	if len(sending) == 0 {
		req.slot.Cancel()
		return
	}
	res := r.sendRequest(ctx, req, sending)
	now := r.Clock.Now()
	follow := r.observeResult(req, sending[0], res, now)
	req.slot.Release(res)
	for _, j := range sending {
		ending.Go(func() {
			defer r.endJob(j)
			recorded := outbox.RerouteRejection(outbox.MemberResult(res, j.outbox), j.start.Recipient, j.item, j.provider)
			recorded.Follow = follow
			r.recordOutcome(context.WithoutCancel(ctx), j, recorded, now)
			j.attempt.End()
		})
	}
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
	if j := jobs[0]; len(jobs) == 1 {
		res = redactSignature(j.outbox, send(r.observeStart(ctx, j), req.sender, j.message))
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
			logf.Log.WithName("dispatcher").Error(fmt.Errorf("panic: %T", cause), "Provider implementation panicked", "stack", string(debug.Stack()))
			res = outcome.NoResponse(outcome.ReasonConnectionLost,
				"the provider implementation panicked; this is a bug in the operator, please report it")
		}
	}()
	return sender.Send(ctx, msg)
}
