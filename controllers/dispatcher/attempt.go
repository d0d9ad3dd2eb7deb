// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/klog/v2"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	"github.com/workitem-operator/workitem-operator/internal/notify/flowcontrol"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/tracing"
)

const (
	// deniedClaimRetry is the delay before retrying a claim that the API server denied.
	deniedClaimRetry = 30 * time.Second
	// problemRetry is the requeue delay while a Secret is missing and the provider's status does not report it yet.
	problemRetry = 2 * time.Second
	// changedDecisionRetry is the requeue delay if the decision for an outbox changed after it was claimed.
	changedDecisionRetry = time.Second
	// shutdownRequestGrace is how long the API requests that precede an attempt may take after shutdown has begun.
	shutdownRequestGrace = 3 * time.Second
)

// admitRequest reads the provider's Secrets and acquires a slot. It returns no request if the outbox has to wait.
// It runs before the claim, so that a missing Secret costs no write.
func (r *Reconciler) admitRequest(ctx context.Context, f outbox.Facts, candidate flowcontrol.Candidate) (*providerRequest, error) {
	_, err := r.Resolver.Resolve(ctx, f.Provider, requiredSecretFreshness(f))
	if problem, ok := errors.AsType[*endpoint.Problem](err); ok {
		// The provider controller finds the same problem and writes it to the provider's status. Until then this
		// outbox polls.
		r.Health.Enqueue(f.Provider)
		d := outbox.WaitFor(outbox.Cause(problem.Reason), f.Now.Add(problemRetry))
		return nil, r.wait(ctx, f, d.WithMessage(outbox.NotReadyMessage(f.Outbox, problem.Reason, problem.Message)))
	}
	if err != nil {
		return nil, err
	}
	admitted := r.Clock.Now()
	health := r.Health.Admit(f.Provider)
	admission := health.Admission(f.Provider, admitted)
	r.limiter.SetOrder(f.Provider, queueOrder(health, admitted))
	slot, wait := r.limiter.Acquire(f.Provider, candidate, admission.Concurrency, admission.NotBefore)
	if slot == nil {
		if !admission.NotBefore.IsZero() {
			r.limiter.Queue(f.Provider, candidate) // Otherwise the first outbox to be reconciled after the break would probe.
		}
		cause := outbox.CauseSlot
		switch {
		case admission.NeedsFix && !outbox.SkipsProbe(f, health.Pause):
			cause = outbox.CauseProbe
		case r.shouldReportRateLimit(f):
			cause = outbox.CauseRateLimit
		case !admission.NotBefore.IsZero():
			cause = outbox.CauseBreaker
		}
		return nil, r.wait(ctx, f, outbox.WaitForAttempt(f, cause, f.Now.Add(wait)))
	}
	if latest := r.Health.Health(f.Provider).Admission(f.Provider, admitted); !latest.NotBefore.IsZero() {
		slot.Cancel() // The request that freed this slot has failed since the check above, and has opened the circuit breaker.
		return r.admitRequest(ctx, f, candidate)
	}
	return &providerRequest{provider: f.Provider, slot: slot, admitted: admitted, health: health}, nil
}

// requiredSecretFreshness returns how old the Secrets of a request may be. After a configuration change they must be
// read again.
func requiredSecretFreshness(f outbox.Facts) endpoint.Freshness {
	if providerhealth.IsFixedSinceAttempt(&f.Outbox.Status, f.Provider) {
		return endpoint.Now
	}
	return endpoint.Recent
}

// acquireClaim locks and claims an outbox. Unless it returns an error, this process holds the claim, and the caller must
// unlock the outbox.
func (r *Reconciler) acquireClaim(ctx context.Context, f outbox.Facts, reserved *flowcontrol.Reservation) (held *heldClaim, err error) {
	if err := r.lock(f.Outbox); err != nil {
		return nil, err
	}
	defer func() {
		if held == nil {
			r.workers.unlock(f.Outbox.UID)
		}
	}()
	if denial := r.tracker.get(f.Outbox).denial; denial.IsActive(f.Now) {
		return nil, r.blockOnDeniedClaim(ctx, f, denial)
	}
	held, err = r.claims.acquire(ctx, f.Outbox, leaseDuration(f.Provider), r.getOwnRequests(f.Outbox), reserved)
	if denied, ok := errors.AsType[deniedError](err); ok {
		delay := kube.ChooseRetryDelay(denied.error, deniedClaimRetry)
		denial := kube.NewRejection(denied, f.Now.Add(delay))
		r.tracker.update(f.Outbox, func(known *record) { known.denial = denial })
		return nil, r.blockOnDeniedClaim(ctx, f, denial)
	}
	if err != nil {
		return nil, err
	}
	if held.lost != nil {
		held.lost.Route = outbox.CurrentRoute(f)
	}
	if held.from != "" {
		logf.FromContext(ctx).Info("Took over claim", "lease", klog.KObj(held.lease), "from", held.from,
			"leaseTransitions", ptr.Deref(held.lease.Spec.LeaseTransitions, 0))
	}
	return held, nil
}

// blockOnDeniedClaim records that the API server denied the claim, and requeues the outbox for the next try.
func (r *Reconciler) blockOnDeniedClaim(ctx context.Context, f outbox.Facts, denial kube.Rejection) error {
	hint := conditions.ExemptionHint(conditions.Leases, denial.Message)
	message := conditions.ClaimDenied.With(denial.Message) + hint
	d := outbox.WaitFor(outbox.CauseClaimRefused, denial.Until).WithMessage(message)
	return r.wait(ctx, f, d)
}

// leaseDuration returns the duration of a claim; a minute if there is no provider.
func leaseDuration(provider *v1alpha1.NotificationProvider) time.Duration {
	if provider == nil {
		return time.Minute
	}
	return provider.Spec.LeaseDuration.Duration
}

// startJob counts the attempt of a claimed outbox, and renews the claim from then on. If it returns a job, that must be
// passed to sendClaimed. Otherwise it unlocks the outbox.
func (r *Reconciler) startJob(ctx context.Context, f outbox.Facts, held *heldClaim) (j *job, err error) {
	defer func() {
		if j == nil {
			r.workers.unlock(f.Outbox.UID)
		}
	}()
	isOutOfOrder := outbox.IsOutOfOrder(f) // Once the attempt is counted, the siblings seem to wait for it.
	j, err = r.countAttempt(ctx, f, held)
	if j == nil {
		return nil, err
	}
	r.tracker.update(f.Outbox, func(known *record) { known.rateLimited = time.Time{} })
	j.began = f.Now
	j.claimed = r.Clock.Now()
	j.previous = f.Outbox
	j.isOutOfOrder = isOutOfOrder
	j.message.Thread = r.findThread(ctx, f, j.start.Target())
	j.message.Root = outbox.FindRootToEdit(f, j.message.Thread)
	addTicket(&j.message, f)
	j.closing = outbox.FindClosing(f, j.message.Thread)
	if st := &j.outbox.Status; outbox.HasPartialDelivery(st) {
		j.message.Thread = st.Receipt // The remaining recipients get the same bytes.
	}
	r.startRenewing(j) //nolint:contextcheck // The claim outlives this reconcile.
	return j, nil
}

// countAttempt returns the job of a counted attempt, or none if the outbox turns out not to be due.
func (r *Reconciler) countAttempt(ctx context.Context, f outbox.Facts, held *heldClaim) (_ *job, err error) {
	if !r.isProvenFirstAttempt(f, held) {
		var d outbox.Decision
		group := r.findGroup(f)
		f, d, err = r.decideAgain(ctx, f, held)
		if err != nil {
			return nil, err
		}
		if d.Action == outbox.Finish {
			return nil, r.finishClaimed(ctx, f, held, d)
		}
		if d.Action != outbox.Attempt || r.findGroup(f) != group {
			return nil, requeueError{changedDecisionRetry}
		}
	}
	start := outbox.RunningAttempt{Number: 1, Holder: r.Identity, At: f.Now}
	if held.created && outbox.StateOf(f.Outbox) == outbox.StateNew {
		return r.newJob(f, held, start.For(f)), nil // The created Lease is the record of a first attempt.
	}
	if r.hasUnsentAttempt(f.Outbox) {
		start.Number = f.Outbox.Status.LastAttempt.Number
		return r.newJob(f, held, start.For(f)), nil
	}
	return r.beginAttempt(ctx, f, held)
}

// isProvenFirstAttempt reports whether it is certain, without a read, that no replica has attempted or finished an
// outbox: this process created its Lease and has sent nothing for it, and the cache is too recent to show an outbox that
// was deleted together with an earlier Lease.
func (r *Reconciler) isProvenFirstAttempt(f outbox.Facts, held *heldClaim) bool {
	if !held.created {
		return false
	}
	if outbox.StateOf(f.Outbox) != outbox.StateNew || r.tracker.get(f.Outbox).lastSentAttempt != 0 {
		return false
	}
	return r.tracker.isCacheTrusted(f.Outbox.Namespace, f.Now)
}

// decideAgain reads a claimed outbox from the API server and decides again, because a stale cache must never cause a
// request (I5). An attempt that a former holder left without an outcome is counted.
func (r *Reconciler) decideAgain(ctx context.Context, f outbox.Facts, held *heldClaim) (outbox.Facts, outbox.Decision, error) {
	live := &v1alpha1.NotificationOutbox{}
	if err := r.API.Get(ctx, client.ObjectKeyFromObject(f.Outbox), live); err != nil {
		return f, outbox.Decision{}, fmt.Errorf("reading outbox: %w", err)
	}
	if live.UID != f.Outbox.UID {
		return f, outbox.Decision{Action: outbox.Ignore}, nil
	}
	r.trackVersion(live)
	isDeletionResolve := outbox.IsDeletionResolve(live)
	if isDeletionResolve || live.Status.Decision != nil {
		// A user may have replayed the outbox after it had finished, and the item may have been completed since. A
		// provider that was notified of the completion must not get this notification afterwards. Likewise, the item of
		// a deletion resolve may have been restored.
		item, err := r.getItem(ctx, r.API, live)
		if err != nil {
			return f, outbox.Decision{}, err
		}
		f.Item = item
		if isDeletionResolve {
			f.IsItemLive = true
		}
	}
	f.Now = r.Clock.Now()
	f.Outbox = live
	withLostAttempt := live.DeepCopy()
	if !r.hasUnsentAttempt(live) {
		withLostAttempt.Status = outbox.RecordLostAttempt(live, held.lost)
		tracing.RecordAbandonedAttempt(live, withLostAttempt)
	}
	facts := f
	facts.Outbox = withLostAttempt
	return f, outbox.Decide(facts), nil
}

// ownRequests is what this process knows about its own requests for an outbox.
type ownRequests struct {
	// hasSent is true if it sent any.
	hasSent bool
	// areSettled is true if none of them can still take effect: it sent none, the last one had a definite result, or
	// the request of the counted attempt was not sent.
	areSettled bool
}

func (r *Reconciler) getOwnRequests(ob *v1alpha1.NotificationOutbox) ownRequests {
	if r.tracker.get(ob).lastSentAttempt == 0 {
		return ownRequests{hasSent: false, areSettled: true}
	}
	last := ob.Status.LastAttempt
	isOwn := last != nil && last.Holder == r.Identity
	hasDefiniteResult := isOwn && (last.Outcome == v1alpha1.OutcomeRejected || outcome.IsPartial(last.Reason))
	return ownRequests{hasSent: true, areSettled: hasDefiniteResult || r.hasUnsentAttempt(ob)}
}

// hasUnsentAttempt reports whether this process counted the last attempt but sent no request, because the response to
// the status write was lost or the claim expired.
func (r *Reconciler) hasUnsentAttempt(ob *v1alpha1.NotificationOutbox) bool {
	last := ob.Status.LastAttempt
	if last == nil || last.Holder != r.Identity {
		return false
	}
	return last.Outcome == "" && last.Number > r.tracker.get(ob).lastSentAttempt
}

// findUnsentAttempt returns the attempt that a successor would count as lost although this process sent no request:
// the last one in the status, or the first one, which only the Lease records. lost is a former holder's attempt that
// was never recorded.
func (r *Reconciler) findUnsentAttempt(ob *v1alpha1.NotificationOutbox, lost *outbox.LostAttempt) (_ outbox.RunningAttempt, ok bool) {
	start := outbox.RunningAttempt{Number: 1, Holder: r.Identity}
	if !r.hasUnsentAttempt(ob) {
		return start, outbox.StateOf(ob) == outbox.StateNew && lost == nil
	}
	last := ob.Status.LastAttempt
	start.Number = last.Number
	start.At = apiutil.TimeOf(last.StartTime)
	return start, true
}

// beginAttempt records an attempt before its request is sent (I6, I8). After that, a former holder of the claim cannot
// record anything.
func (r *Reconciler) beginAttempt(ctx context.Context, f outbox.Facts, held *heldClaim) (*job, error) {
	st, start := outbox.BeginAttempt(f.Outbox, f.Provider, held.lost, r.Identity, f.Now)
	start = start.For(f)
	st.LastAttempt.Recipient = start.Recipient
	st.LastAttempt.NamespaceRecipient = start.NamespaceRecipient
	updated, err := r.updateStatus(ctx, f.Outbox, st)
	if err != nil {
		return nil, err
	}
	f.Outbox = updated
	return r.newJob(f, held, start), nil
}

func (r *Reconciler) newJob(f outbox.Facts, held *heldClaim, start outbox.RunningAttempt) *job {
	ticket := ptr.Deref(f.Outbox.Spec.Payload.Ticket, v1alpha1.TicketPayload{})
	return &job{
		outbox: f.Outbox, item: f.Item, provider: f.Provider, held: held, start: start,
		message: delivery.Message{
			Key:              f.Outbox.Spec.IdempotencyKey,
			Body:             r.signBody(f.Outbox),
			Update:           []byte(ticket.Update),
			Comment:          []byte(ticket.Comment),
			IsFollowUp:       intent.IsFollowUp(f.Outbox.Spec.Transition),
			ContentType:      f.Outbox.Spec.Payload.ContentType,
			Recipient:        string(start.Target()),
			Mention:          string(start.Mention()),
			Time:             f.Now,
			FirstAttemptTime: apiutil.TimeOf(f.Outbox.Status.FirstAttemptTime),
			Progress:         outbox.ReadProgress(&f.Outbox.Status),
			CanReplace:       f.Outbox.Spec.Payload.ReplyTo != "",
			IsFallback:       f.Outbox.Spec.Payload.ExpressionError != "",
		},
	}
}

func newCandidate(f outbox.Facts, rank int) flowcontrol.Candidate {
	if f.Provider.Spec.RateLimit != nil {
		rank = 0 // Whichever replica gets the next request must use it for the most urgent outbox.
	}
	candidate := flowcontrol.Candidate{
		Key: client.ObjectKeyFromObject(f.Outbox), Namespace: f.Outbox.Namespace, Rank: rank, Urgency: urgencyOf(f.Item),
		GoesLast: outbox.WasLastAttemptRejected(&f.Outbox.Status), Since: outbox.QueuedSince(f),
	}
	if last := f.Outbox.Status.LastAttempt; last != nil {
		candidate.LastAttempt = apiutil.TimeOf(last.StartTime)
	}
	return candidate
}

// resolveSender reads the provider's Secrets again, because they may have become too old while the claims were acquired.
func (r *Reconciler) resolveSender(ctx context.Context, req *providerRequest) {
	ep, err := r.Resolver.Resolve(ctx, req.provider, endpoint.Recent)
	if err != nil {
		r.Health.Enqueue(req.provider)
		logf.FromContext(ctx).V(1).Info("Provider became unusable after the claim was acquired", "cause", err.Error())
		return
	}
	req.sender = ep.Sender
	req.secrets = ep.Secrets
	req.timeout = ep.Timeout
}

// withShutdownGrace returns a context for API requests that must finish even if shutdown begins: a claim without a
// request looks like an attempt whose outcome was lost. Shutdown waits at most shutdownRequestGrace for them.
func (r *Reconciler) withShutdownGrace(ctx context.Context) (context.Context, context.CancelFunc) {
	carried, cancel := context.WithTimeout(context.WithoutCancel(ctx), kube.ReconcileTimeout)
	detach := context.AfterFunc(ctx, func() {
		if kube.Sleep(r.Clock, shutdownRequestGrace, carried.Done()) {
			cancel()
		}
	})
	return carried, func() {
		detach()
		cancel()
	}
}
