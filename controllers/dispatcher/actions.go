// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// actWithoutAttempt executes a decision that sends nothing.
func (r *Reconciler) actWithoutAttempt(ctx context.Context, f outbox.Facts, d outbox.Decision) error {
	switch d.Action {
	case outbox.Wait:
		r.queueIfUrgent(f, d)
		return r.wait(ctx, f, d)
	case outbox.Finish:
		return r.finish(ctx, f, d)
	case outbox.Confirm:
		return r.confirmItem(ctx, f)
	case outbox.Collect:
		return r.collect(ctx, f)
	case outbox.Revive:
		return r.revive(ctx, f)
	case outbox.ApplyDecision:
		return r.handleDecision(ctx, f)
	case outbox.Ignore, outbox.Attempt:
	}
	return nil
}

// queueIfUrgent keeps a position for a High or Critical outbox during a Retry-After. All outboxes become due at once when
// the pause ends, and the first to be reconciled would otherwise take the one request that the rate limit allows.
func (r *Reconciler) queueIfUrgent(f outbox.Facts, d outbox.Decision) {
	isUrgent := urgencyOf(f.Item) > kube.QueuePriority(v1alpha1.PriorityNormal)
	if d.Cause == outbox.CauseRetryAfter && isUrgent {
		r.limiter.Queue(f.Provider, newCandidate(f, 0))
	}
}

// wait requeues an outbox that is not due or is blocked, and writes its status if that changes. Every replica makes
// these writes without a claim.
func (r *Reconciler) wait(ctx context.Context, f outbox.Facts, d outbox.Decision) error {
	if d.Cause == outbox.CauseRetention && f.Outbox.Status.Phase == v1alpha1.OutboxSent {
		r.tracker.release(f.Outbox)
		if outbox.HasStoredBody(f.Outbox) {
			return r.clearStoredBody(ctx, f)
		}
		return requeueAt(d.At, f.Now)
	}
	st, next := outbox.RecordWait(f, d)
	if equality.Semantic.DeepEqual(st, f.Outbox.Status) {
		return requeueAt(next, f.Now)
	}
	// Replicas can disagree for a while about whether a block has ended, and each write makes the others reconcile.
	isDisputable := equality.Semantic.DeepEqual(st.Conditions, f.Outbox.Status.Conditions)
	nextWrite := r.tracker.get(f.Outbox).lastWaitWrite.Add(time.Second)
	if isDisputable && f.Now.Before(nextWrite) {
		return requeueAt(apiutil.Earlier(next, nextWrite), f.Now)
	}
	if _, err := r.updateStatus(ctx, f.Outbox, st); err != nil {
		return err
	}
	r.tracker.update(f.Outbox, func(known *record) {
		known.lastWaitWrite = f.Now
		if d.Cause == outbox.CauseRateLimit {
			known.lastRateLimitWrite = f.Now
		}
	})
	r.reportWaiting(ctx, f, d)
	return requeueAt(next, f.Now)
}

// reportRateLimitAfter is the shortest wait for a rate limit that is worth a write.
const reportRateLimitAfter = 10 * time.Second

// shouldReportRateLimit reports whether an outbox without a slot should show that it waits for the rate limit.
func (r *Reconciler) shouldReportRateLimit(f outbox.Facts) bool {
	backlog := r.limiter.EstimateBacklog(f.Provider)
	if backlog == 0 || outbox.IsRateLimited(&f.Outbox.Status) {
		return false
	}
	r.tracker.update(f.Outbox, func(known *record) { known.rateLimited = cmp.Or(known.rateLimited, f.Now) })
	known := r.tracker.get(f.Outbox)
	// The attempt of another replica would conflict with the write. A claim that has expired is no such attempt.
	isClaimed := f.Now.Sub(known.lease.at) < known.lease.duration
	if isClaimed && outbox.MayBeInFlight(f.Outbox) {
		return false
	}
	// A replica that sees another obstacle overwrites the reason, and the two must not take turns quickly.
	if showsBlockOfSharedProvider(f.Outbox) {
		return f.Now.Sub(known.lastRateLimitWrite) >= reportRateLimitAfter
	}
	if f.Now.Sub(known.lastWaitWrite) < reportRateLimitAfter {
		return false
	}
	waited := f.Now.Sub(known.rateLimited)
	return waited+backlog >= reportRateLimitAfter
}

// showsBlockOfSharedProvider reports whether an outbox shows a reason such as ProviderNotFound for a provider in another
// namespace. A tenant cannot read that provider to see that the block has ended, so even a short wait is worth a write.
func showsBlockOfSharedProvider(ob *v1alpha1.NotificationOutbox) bool {
	if !apiutil.IsCrossNamespace(ob.Namespace, ob.Spec.ProviderName) {
		return false
	}
	cause := outbox.RecordedCause(ob)
	return cause.IsBlocking() && cause != outbox.CauseClaimRefused // Only the next claim shows whether a denial has ended.
}

// finish moves an outbox to a terminal phase without a request. It claims the outbox first. Otherwise another process
// could create the Lease afterwards and take that as proof that the outbox is new.
func (r *Reconciler) finish(ctx context.Context, f outbox.Facts, d outbox.Decision) error {
	ctx, stop := r.withShutdownGrace(ctx)
	defer stop()
	held, err := r.acquireClaim(ctx, f, nil)
	if err != nil {
		return err
	}
	defer r.workers.unlock(f.Outbox.UID)
	if !r.isProvenFirstAttempt(f, held) {
		f, d, err = r.decideAgain(ctx, f, held)
		if err != nil {
			return err
		}
		if d.Action != outbox.Finish {
			return requeueError{changedDecisionRetry}
		}
	}
	return r.finishClaimed(ctx, f, held, d)
}

// finishClaimed moves an outbox that this process has claimed to a terminal phase.
func (r *Reconciler) finishClaimed(ctx context.Context, f outbox.Facts, held *heldClaim, d outbox.Decision) error {
	st := outbox.RecordFinish(f.Outbox, f.Provider, held.lost, d, f.Now)
	updated, err := r.updateStatus(ctx, f.Outbox, st)
	if err != nil {
		return err
	}
	logf.FromContext(ctx).Info("Finished NotificationOutbox without a delivery attempt", "phase", d.Phase, "reason", d.Reason)
	r.reportFinished(updated, f.Item)
	return nil
}

// revive requeues a superseded outbox because the reason for superseding it no longer applies. The cached item may
// predate that reason, so it is read from the API server first. The write needs no claim: the outbox's resourceVersion
// admits one writer, and the next attempt claims the outbox and is counted as usual.
func (r *Reconciler) revive(ctx context.Context, f outbox.Facts) error {
	item, err := r.getItem(ctx, r.API, f.Outbox)
	if err != nil {
		return err
	}
	f.Item = item
	if outbox.Decide(f).Action != outbox.Revive {
		return requeueError{staleRetry}
	}
	if _, err := r.updateStatus(ctx, f.Outbox, outbox.RecordRevival(f.Outbox, f.Now)); err != nil {
		return err
	}
	logf.FromContext(ctx).Info("Requeued superseded NotificationOutbox")
	return nil
}

// handleDecision applies a user's manual decision and removes its annotations.
func (r *Reconciler) handleDecision(ctx context.Context, f outbox.Facts) error {
	if strings.TrimSpace(f.Outbox.Annotations[v1alpha1.AnnotationDecisionBy]) == "" {
		// The decision is attributed to the field manager of the annotation, which cached outboxes do not record.
		live := &v1alpha1.NotificationOutbox{}
		if err := r.API.Get(ctx, client.ObjectKeyFromObject(f.Outbox), live); err != nil {
			return err
		}
		if live.ResourceVersion != f.Outbox.ResourceVersion {
			return requeueError{staleRetry}
		}
		f.Outbox = live
	}
	decision := outbox.ReadDecision(f.Outbox)
	validity, why, err := r.validateDecision(ctx, f, decision)
	if err != nil {
		return err
	}
	switch validity {
	case outbox.DecisionApplied: // Only its annotations are left.
	case outbox.DecisionInvalid:
		r.emitDecisionRejected(f.Outbox, decision, why)
	case outbox.DecisionValid:
		done, err := r.applyDecision(ctx, f, decision)
		if err != nil {
			return err
		}
		f.Outbox = done
	}
	return r.removeDecision(ctx, f.Outbox)
}

// validateDecision is outbox.ValidateDecision, but also rejects a replay that is out of date.
func (r *Reconciler) validateDecision(
	ctx context.Context, f outbox.Facts, decision v1alpha1.Decision,
) (validity outbox.DecisionValidity, why string, err error) {
	validity, why = outbox.ValidateDecision(f.Outbox, decision)
	if validity != outbox.DecisionValid || decision.Action != v1alpha1.DecisionReplay {
		return validity, why, nil
	}
	f.Item, err = r.getItem(ctx, r.API, f.Outbox) // The user may have changed the item just before the replay.
	if err != nil {
		return validity, "", err
	}
	if stale := outbox.DescribeStaleReplay(f); stale != "" {
		return outbox.DecisionInvalid, "the notification is " + stale, nil
	}
	return validity, "", nil
}

// applyDecision writes a manual decision to the status, with a claim if the decision needs one.
func (r *Reconciler) applyDecision(ctx context.Context, f outbox.Facts, decision v1alpha1.Decision) (*v1alpha1.NotificationOutbox, error) {
	ctx, stop := r.withShutdownGrace(ctx)
	defer stop()
	var lost *outbox.LostAttempt
	if outbox.NeedsClaim(f.Outbox, decision) {
		held, err := r.acquireClaim(ctx, f, nil)
		if err != nil {
			return nil, err
		}
		lost = held.lost
	} else if err := r.lock(f.Outbox); err != nil {
		return nil, err
	}
	defer r.workers.unlock(f.Outbox.UID)
	r.auditDecision(ctx, f, decision)
	st := outbox.RecordDecision(f.Outbox, f.Provider, lost, decision, f.Now)
	updated, err := r.updateStatus(ctx, f.Outbox, st)
	if err != nil {
		return nil, err
	}
	logf.FromContext(ctx).Info("Applied manual decision to NotificationOutbox",
		"action", decision.Action, "by", decision.By, "phase", updated.Status.Phase)
	r.emitDecision(updated, f.Item, decision)
	return updated, nil
}

// removeDecision removes the annotations of a decision. The resourceVersion precondition protects a newer decision.
func (r *Reconciler) removeDecision(ctx context.Context, ob *v1alpha1.NotificationOutbox) error {
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{
		"resourceVersion": ob.ResourceVersion,
		"annotations": map[string]any{
			v1alpha1.AnnotationDecision: nil, v1alpha1.AnnotationDecisionReason: nil, v1alpha1.AnnotationDecisionBy: nil,
		},
	}})
	if err != nil {
		return fmt.Errorf("encoding a patch: %w", err)
	}
	patched := ob.DeepCopy()
	if err := r.Client.Patch(ctx, patched, client.RawPatch(types.MergePatchType, patch)); err != nil {
		return err
	}
	r.trackVersion(patched)
	return nil
}

// collect deletes a finished outbox, or a deletion resolve that is no longer needed. Its Lease is deleted with it,
// through its owner reference.
func (r *Reconciler) collect(ctx context.Context, f outbox.Facts) error {
	err := r.Client.Delete(ctx, f.Outbox, client.Preconditions{UID: &f.Outbox.UID, ResourceVersion: &f.Outbox.ResourceVersion})
	if err != nil {
		return err
	}
	logf.FromContext(ctx).Info("Garbage-collected NotificationOutbox", "phase", f.Outbox.Status.Phase)
	return nil
}

// confirmItem decides again with the WorkItem from the API server, once the cache has had time to catch up.
func (r *Reconciler) confirmItem(ctx context.Context, f outbox.Facts) error {
	if left := r.confirmationDelay(f); left > 0 {
		return requeueError{left}
	}
	item, err := r.getItem(ctx, r.API, f.Outbox)
	if err != nil {
		return err
	}
	f.Item = item
	f.IsItemLive = true
	return r.deliver(ctx, f)
}

// confirmationDelay returns how long to wait before reading the WorkItem from the API server. It is longer for a
// finished outbox, because every replica must have seen the WorkItem's report of it.
func (r *Reconciler) confirmationDelay(f outbox.Facts) time.Duration {
	if outbox.IsDeletionResolve(f.Outbox) {
		// Deleting the item during the wait would resolve its incident twice, or leave it open after a restore.
		return 0
	}
	wait := confirmAfter
	var finished time.Time
	if at := f.Outbox.Status.FinishedTime; at != nil {
		wait = collectAfter
		finished = at.Time
	}
	since := f.Now
	r.tracker.update(f.Outbox, func(known *record) {
		if known.confirmation.since.IsZero() || !known.confirmation.finished.Equal(finished) {
			known.confirmation = pendingConfirmation{since: f.Now, finished: finished}
		}
		since = known.confirmation.since
	})
	return wait - f.Now.Sub(since)
}
