// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/tracing"
)

// commitStatus writes the planned status and reports it in logs, metrics and Events. The update carries the
// resourceVersion that was read (I1).
func (p *reconciliation) commitStatus(ctx context.Context, plan lifecycle.Plan) error {
	before := p.item
	item := before.DeepCopy()
	item.Status = plan.Status
	p.auditStatus(ctx, &plan.Status)
	requestedAt := p.Clock.Now()
	if err := p.Client.Status().Update(ctx, item); err != nil {
		p.rejectedWrites.Report(p.Events, before, err)
		return err
	}
	p.versions.Observe(item, p.Clock.Now())
	p.item = item
	p.committed = true
	if len(p.decision.Fired) > 0 {
		p.transitioned = true
	}
	firedBefore := len(p.fired)
	for _, in := range item.Status.Notifications {
		if before.Status.Notification(in.OutboxName) == nil {
			p.fired = append(p.fired, in)
		}
	}

	tracing.RecordCommit(ctx, before, p.fired[firedBefore:], p.now, requestedAt)
	p.reportCommit(ctx, before, p.decision)
	p.facts.Item = item
	p.facts.HasOnlyInherited = false
	p.evaluate()
	return nil
}

// isLostRace reports whether err means that another client updated or deleted the item first. The caller must then
// evaluate the item again.
func isLostRace(err error) bool { return apierrors.IsConflict(err) || kube.IsObjectNotFound(err) }

// recordLostRace logs a lost race, which is not an error. After a conflict it marks the cached item as stale.
func (r *Reconciler) recordLostRace(ctx context.Context, item *v1alpha1.WorkItem, err error) {
	logf.FromContext(ctx).V(1).Info("WorkItem was modified concurrently, retrying", "cause", err.Error())
	if apierrors.IsConflict(err) {
		metrics.RecordConflict(v1alpha1.KindWorkItem)
		r.versions.RecordConflict(item, r.Clock.Now())
	}
}

// createMissingOutboxes creates the outboxes that are missing for the committed intents.
func (p *reconciliation) createMissingOutboxes(ctx context.Context) error {
	for i := range p.item.Status.Notifications {
		in := &p.item.Status.Notifications[i]
		if !p.shouldCreateOutbox(in) {
			continue
		}
		if err := p.createOutbox(ctx, *in); err != nil {
			p.reportFailedCreation(ctx, in, err)
			return err
		}
	}
	return nil
}

// reportFailedCreation shows in the status that an intent has lacked its outbox for creationGracePeriod. Before that it writes
// nothing, so a replica whose clock is behind does not remove another replica's report.
func (p *reconciliation) reportFailedCreation(ctx context.Context, in *v1alpha1.Intent, cause error) {
	waited := p.now.Sub(apiutil.TimeOf(in.TransitionTime))
	if waited < creationGracePeriod || isLostRace(cause) {
		return
	}
	p.facts.StuckProvider = in.ProviderName
	plan := lifecycle.NextStatus(p.facts, p.decision)
	if !plan.ShouldWrite {
		return
	}
	if err := p.commitOrDefer(ctx, plan); err != nil {
		// The retry of the creation also repeats this write.
		logf.FromContext(ctx).V(1).Info("Could not report the missing NotificationOutbox", "cause", err.Error())
	}
}

// shouldCreateOutbox reports whether an intent lacks its outbox and can get it now.
func (p *reconciliation) shouldCreateOutbox(in *v1alpha1.Intent) bool {
	if !intent.IsPending(in.Phase) || p.facts.Outboxes[in.OutboxName] != nil {
		return false
	}
	if p.facts.NameConflicts[in.OutboxName] {
		return false
	}
	if p.facts.MissingProviders[in.ProviderName] && !intent.IsResolve(in) {
		return false // Only a resolve can be rendered without its provider; see findRenderingProvider.
	}
	if lifecycle.IsBlockedByTrigger(p.facts, in) {
		return false
	}
	return !intent.IsSuppressed(p.item, in)
}

// createOutbox creates the outbox for an intent unless it already exists.
func (p *reconciliation) createOutbox(ctx context.Context, in v1alpha1.Intent) error {
	key := client.ObjectKey{Namespace: p.item.Namespace, Name: in.OutboxName}
	if _, isRecent := p.created.Get(key); isRecent {
		p.requeueBy(p.now.Add(createdTTL))
		return nil // This process created it, but it is not in the cache yet.
	}
	if rejection, until, isRejected := p.rejections.Lookup(key, p.now); isRejected {
		p.facts.CreateErrors[in.OutboxName] = rejection
		p.requeueBy(until)
		return nil
	}
	target, err := p.findRenderingProvider(ctx, &in)
	if errors.Is(err, sharing.ErrNotSynced) {
		p.requeueBy(p.now.Add(sharingRetry))
		return nil
	}
	if err != nil || target == nil {
		return err
	}
	if provider.Validate(target) != nil {
		// A replica whose version supports the provider type creates the outbox, or this one does once the expression
		// is fixed (see providerAvailabilityChanged). Until then, avoid reading from the API server.
		p.requeueBy(p.now.Add(rejectedRetry))
		return nil //nolint:nilerr // The provider's status has the error.
	}
	source, err := p.getCurrentItem(ctx, in)
	if err != nil || source == nil {
		return err
	}
	payload, err := p.renderPayload(source, &in, target)
	if err != nil {
		return fmt.Errorf("rendering outbox %s: %w", key.Name, err)
	}
	ob := outbox.New(source, &in, payload)
	isCommittedHere := slices.ContainsFunc(p.fired, func(fired v1alpha1.Intent) bool { return fired.OutboxName == in.OutboxName })
	recordSpan := tracing.StartOutbox(ctx, ob, isCommittedHere)
	err = p.Client.Create(ctx, ob)
	switch {
	case err == nil:
		recordSpan()
		p.created.Set(key, nil, createdTTL)
		p.facts.Outboxes[in.OutboxName] = ob
		logf.FromContext(ctx).Info("Created NotificationOutbox", "notificationOutbox", klog.KObj(ob), "provider", in.ProviderName)
		return nil
	case apierrors.IsAlreadyExists(err):
		return p.observeOutbox(ctx, p.API, &in)
	case kube.IsRejection(err):
		until := p.now.Add(kube.ChooseRetryDelay(err, rejectedRetry))
		p.facts.CreateErrors[in.OutboxName] = p.rejections.Record(key, err, until)
		p.requeueBy(until)
		return nil
	}
	return fmt.Errorf("creating outbox %s: %w", key.Name, err)
}

// getCurrentItem returns the item to render an outbox from, or nil if the intent is no longer pending or is suppressed.
// It uses the result of this reconciliation's status write, or else reads from the API server. A cached item may be
// stale: the notification may have finished and its outbox may have been deleted, so recreating the outbox would send a
// duplicate (I9, I10).
func (p *reconciliation) getCurrentItem(ctx context.Context, in v1alpha1.Intent) (*v1alpha1.WorkItem, error) {
	if p.committed {
		return p.item, nil
	}
	live := &v1alpha1.WorkItem{}
	if err := p.API.Get(ctx, client.ObjectKeyFromObject(p.item), live); err != nil {
		return nil, kube.IgnoreObjectNotFound(err)
	}
	if live.UID != p.item.UID {
		return nil, nil
	}
	current := live.Status.Notification(in.OutboxName)
	if current == nil || !intent.IsPending(current.Phase) {
		return nil, nil
	}
	if intent.IsSuppressed(live, current) {
		return nil, nil
	}
	return live, nil
}

// reportCommit emits the log line, metrics and Events for a successful status write.
func (p *reconciliation) reportCommit(ctx context.Context, before *v1alpha1.WorkItem, d lifecycle.Decision) {
	log := logf.FromContext(ctx)
	after := p.item
	hasPhaseChanged := before.Status.Phase != after.Status.Phase && before.Status.Phase != ""
	if hasPhaseChanged || len(d.Fired) > 0 {
		log.Info("Committed transition of WorkItem", "from", before.Status.Phase, "to", after.Status.Phase,
			"occurrence", after.Status.Occurrence, "escalationLevel", after.Status.EscalationLevel,
			"notifications", len(after.Status.Notifications), "resourceVersion", after.ResourceVersion)
	}
	if !apiutil.IsDigest(after) { // A digest passes through the phases only to be sent.
		p.reportTransitions(hasPhaseChanged, d.Fired)
	}
	p.recordAcknowledgementEvent(before, after)
	p.recordStalledEvent(before, after)
	p.recordWarningEvents(before, after, v1alpha1.ConditionIncidentUnresolved, v1alpha1.ConditionMisleading, v1alpha1.ConditionDegraded)
	if deadline.Of(after).HasDroppedDay() {
		p.recordWarningEvents(before, after, v1alpha1.ConditionDueTimeDropped)
	}
	p.recordDeletionResolveEvent(before, after)
	p.recordMissingProviderEvent(ctx, before, after)
	p.recordProviderAddedEvent(after, d.Added)
	p.recordLapseEvent(before, after)
	p.recordUnnamedFinishEvent(before, after)
	p.recordStepRescheduledEvent(before, after)
	p.recordRestoredEvent(before, after)
	if before.Status.Phase == "" {
		p.Events.WarnIfNotRestored(after, before.Status.ObservedGeneration)
	}
}

// reportTransitions emits the metrics and Events for the committed transitions.
func (p *reconciliation) reportTransitions(hasPhaseChanged bool, fired []lifecycle.Firing) {
	if hasPhaseChanged && p.item.Status.Phase != v1alpha1.PhaseOverdue {
		metrics.RecordTransition(string(p.item.Status.Phase))
		p.recordPhaseEvent(p.item)
	}
	for _, f := range fired {
		metrics.RecordTransition(string(f.Transition))
	}
	p.recordTransitionEvents(p.item, fired)
}

// transitionDelay returns the time between the missed due time and the commit of the transition.
func transitionDelay(item *v1alpha1.WorkItem) time.Duration {
	if item.Status.OverdueTime == nil || item.Status.TransitionTime == nil {
		return 0
	}
	return item.Status.TransitionTime.Sub(item.Status.OverdueTime.Time)
}
