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
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// wait leaves an outbox alone until its time comes. Meanwhile the guarantee that the outbox
// shows stays true (I11).
func (r *Reconciler) wait(ctx context.Context, f outbox.Facts, d outbox.Decision) error {
	updated := f.Outbox.DeepCopy()
	changed, counts := false, false
	if d.CountsTowardsDeadline {
		updated.Status, counts = outbox.ResumeDeadline(updated, f.Now)
	}
	updated.Status, changed = outbox.RefreshGuarantee(updated, f.Provider, f.Now)
	if changed || counts {
		if wait := r.versionSkewDelay(f); wait > 0 {
			return later{wait}
		}
		if err := r.updateStatus(ctx, updated); err != nil {
			return err
		}
		r.memory.note(f.Outbox, func(known *record) { known.heldUp = f.Now })
	}
	return laterAt(d.At, f.Now)
}

// reportRateLimitAfter is the shortest wait for a rate limit that is worth a write.
const reportRateLimitAfter = 10 * time.Second

// waitForSlot requeues an outbox that is due but has no slot. It reports a long wait for the rate limit once.
func (r *Reconciler) waitForSlot(ctx context.Context, f outbox.Facts, d outbox.Decision) error {
	if !r.shouldReportRateLimit(f) {
		return r.wait(ctx, f, d)
	}
	updated := f.Outbox.DeepCopy()
	updated.Status = outbox.MarkRateLimited(f.Outbox, f.Now)
	if err := r.updateStatus(ctx, updated); err != nil {
		return err
	}
	r.memory.note(f.Outbox, func(known *record) { known.heldUp = f.Now })
	r.eventRateLimited(f.Provider)
	return laterAt(d.At, f.Now)
}

func (r *Reconciler) shouldReportRateLimit(f outbox.Facts) bool {
	backlog := r.gates.EstimateBacklog(f.Provider)
	if backlog == 0 || outbox.IsRateLimited(&f.Outbox.Status) {
		return false
	}
	r.memory.note(f.Outbox, func(known *record) { known.rateLimited = cmp.Or(known.rateLimited, f.Now) })
	known, last := r.memory.recall(f.Outbox), f.Outbox.Status.LastAttempt
	// The attempt of another replica would conflict with the write. A claim that has expired is no such attempt.
	isClaimed := f.Now.Sub(known.lease.at) < known.lease.duration
	mayBeRunning := untouched(f.Outbox) || (last != nil && last.Outcome == "")
	// A replica that sees another obstacle overwrites the reason, and the two must not take turns quickly.
	wroteRecently := f.Now.Sub(known.heldUp) < reportRateLimitAfter
	if (isClaimed && mayBeRunning) || wroteRecently {
		return false
	}
	return f.Now.Sub(known.rateLimited)+backlog >= reportRateLimitAfter
}

// holdUp records what keeps an outbox from being sent, once for each reason.
func (r *Reconciler) holdUp(ctx context.Context, f outbox.Facts, d outbox.Decision) error {
	updated := f.Outbox.DeepCopy()
	updated.Status = outbox.RecordBlocked(f.Outbox, f.Provider, d, f.Now)
	if !equality.Semantic.DeepEqual(updated.Status, f.Outbox.Status) {
		if wait := r.versionSkewDelay(f); wait > 0 {
			return later{wait}
		}
		if err := r.updateStatus(ctx, updated); err != nil {
			return err
		}
		r.memory.note(f.Outbox, func(known *record) { known.heldUp = f.Now })
		logf.FromContext(ctx).Info("NotificationOutbox is held up", "reason", d.Reason)
		r.eventHeldUp(updated, f.Item, d)
	}
	return laterAt(outbox.SoonerWindowEnd(&f.Outbox.Status, f.Provider, d.At, f.Now), f.Now)
}

// end ends an outbox without a call. It claims the outbox first: a Lease that another process
// could create afterwards would prove the wrong thing.
func (r *Reconciler) end(ctx context.Context, f outbox.Facts, d outbox.Decision) error {
	ctx, stop := r.carryThrough(ctx)
	defer stop()
	held, err := r.claim(ctx, f, nil)
	if err != nil {
		return err
	}
	if !r.firstByProof(f, held) {
		if f, d, err = r.decideAgain(ctx, f, held); err != nil {
			return err
		}
		if d.Action != outbox.Finish {
			return later{againRetry}
		}
	}
	return r.endHeld(ctx, f, held, d)
}

// endHeld ends an outbox whose claim this process holds.
func (r *Reconciler) endHeld(ctx context.Context, f outbox.Facts, held *holding, d outbox.Decision) error {
	updated := f.Outbox.DeepCopy()
	updated.Status = outbox.RecordFinish(f.Outbox, f.Provider, held.lost, d, f.Now)
	if err := r.updateStatus(ctx, updated); err != nil {
		return err
	}
	logf.FromContext(ctx).Info("Ended NotificationOutbox without a call", "phase", d.Phase, "reason", d.Reason)
	r.announceEnd(updated, f.Item)
	return nil
}

// revive opens a superseded outbox again, because the reason for its end is gone. The cached
// item may be older than that reason, so it is read from the API server first. No claim is
// needed: the outbox's resourceVersion lets one writer through, and whoever calls afterwards
// claims the outbox and counts the attempt.
func (r *Reconciler) revive(ctx context.Context, f outbox.Facts) error {
	item, err := r.item(ctx, r.API, f.Outbox)
	if err != nil {
		return err
	}
	f.Item = item
	if outbox.Decide(f).Action != outbox.Revive {
		return later{staleRetry}
	}
	updated := f.Outbox.DeepCopy()
	updated.Status = outbox.RecordRevival(f.Outbox, f.Now)
	if err := r.updateStatus(ctx, updated); err != nil {
		return err
	}
	logf.FromContext(ctx).Info("Sending NotificationOutbox after all: the reason fell away for which it was superseded")
	return nil
}

// resolve carries out a person's decision and removes its annotations.
func (r *Reconciler) resolve(ctx context.Context, f outbox.Facts) error {
	if strings.TrimSpace(f.Outbox.Annotations[v1alpha1.AnnotationDecisionBy]) == "" {
		// The decision is then ascribed to the client that set the annotation. Cached outboxes
		// do not tell who wrote what.
		live := &v1alpha1.NotificationOutbox{}
		if err := r.API.Get(ctx, client.ObjectKeyFromObject(f.Outbox), live); err != nil {
			return err
		}
		if live.ResourceVersion != f.Outbox.ResourceVersion {
			return later{staleRetry}
		}
		f.Outbox = live
	}
	asked := outbox.ReadDecision(f.Outbox)
	verdict, why := outbox.ValidateDecision(f.Outbox, asked)
	switch verdict {
	case outbox.DecisionApplied:
	case outbox.DecisionInvalid:
		r.eventRefused(f.Outbox, asked, why)
	case outbox.DecisionValid:
		done, err := r.carryOut(ctx, f, asked)
		if err != nil {
			return err
		}
		f.Outbox = done
	}
	return r.removeDecision(ctx, f.Outbox)
}

// carryOut writes what a person decided, under the claim where that is needed.
func (r *Reconciler) carryOut(ctx context.Context, f outbox.Facts, asked outbox.ManualDecision) (*v1alpha1.NotificationOutbox, error) {
	ctx, stop := r.carryThrough(ctx)
	defer stop()
	var lost *outbox.LostAttempt
	if outbox.NeedsClaim(f.Outbox, asked) {
		held, err := r.claim(ctx, f, nil)
		if err != nil {
			return nil, err
		}
		lost = held.lost
	}
	updated := f.Outbox.DeepCopy()
	updated.Status = outbox.RecordDecision(f.Outbox, f.Provider, lost, asked, f.Now)
	if err := r.updateStatus(ctx, updated); err != nil {
		return nil, err
	}
	logf.FromContext(ctx).Info("Carried out decision on NotificationOutbox", "action", asked.Action, "by", asked.By, "phase", updated.Status.Phase)
	r.eventDecision(updated, f.Item, asked)
	return updated, nil
}

// removeDecision removes the annotations of a decision. The resourceVersion is the
// precondition: annotations that a person has set since are another decision.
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
	r.wrote(patched)
	return nil
}

// collect deletes a finished outbox. Its Lease is deleted with it, through its owner reference.
func (r *Reconciler) collect(ctx context.Context, f outbox.Facts) error {
	err := r.Client.Delete(ctx, f.Outbox, client.Preconditions{UID: &f.Outbox.UID, ResourceVersion: &f.Outbox.ResourceVersion})
	if err != nil {
		return err
	}
	logf.FromContext(ctx).Info("Collected NotificationOutbox", "phase", f.Outbox.Status.Phase)
	return nil
}
