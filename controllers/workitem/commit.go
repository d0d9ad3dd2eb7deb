// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"cmp"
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
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/tracing"
)

// commit writes a status and announces what it committed. The write carries the resourceVersion
// that was read (I1).
func (p *pass) commit(ctx context.Context, plan lifecycle.Plan) error {
	before := p.item
	item := before.DeepCopy()
	item.Status = plan.Status
	asked, known := p.clock.Now(), len(p.fired)
	if err := p.client.Status().Update(ctx, item); err != nil {
		return err
	}
	p.known.Wrote(item, p.clock.Now())
	p.item, p.committed = item, true
	p.noteFired(before)
	tracing.Committed(ctx, before, p.fired[known:], p.now, asked)
	p.announce(ctx, before, p.decision)
	p.facts.Item = item
	p.decision = lifecycle.Evaluate(item, p.facts.Providers, p.now)
	return nil
}

// noteFired notes the intents that this pass has added to the item.
func (p *pass) noteFired(before *v1alpha1.WorkItem) {
	p.transitioned = p.transitioned || len(p.decision.Fired) > 0
	for _, in := range p.item.Status.Notifications {
		if before.Status.Notification(in.OutboxName) == nil {
			p.fired = append(p.fired, in)
		}
	}
}

// lostRace tells whether an error means that somebody else changed or deleted the item first.
// The caller then has to decide again.
func lostRace(err error) bool { return apierrors.IsConflict(err) || apierrors.IsNotFound(err) }

// lost notes a lost race, which is not an error.
func (r *Reconciler) lost(ctx context.Context, item *v1alpha1.WorkItem, err error) {
	logf.FromContext(ctx).V(1).Info("WorkItem changed meanwhile, deciding again", "cause", err.Error())
	if apierrors.IsConflict(err) {
		metrics.Conflict(v1alpha1.KindWorkItem)
		r.known.Outdated(item, r.clock.Now())
	}
}

// materialise creates the outboxes that are missing for the committed intents.
func (p *pass) materialise(ctx context.Context) error {
	for i := range p.item.Status.Notifications {
		in := &p.item.Status.Notifications[i]
		if !lifecycle.IsPending(in.Phase) || p.facts.Outboxes[in.OutboxName] != nil || p.facts.NameConflicts[in.OutboxName] ||
			p.facts.MissingProviders[in.ProviderName] || lifecycle.IsBlockedByTrigger(p.facts, in) || intent.IsSuppressed(p.item, in) {
			continue
		}
		if err := p.create(ctx, *in); err != nil {
			return err
		}
	}
	return nil
}

// create makes the outbox of an intent, unless it exists.
func (p *pass) create(ctx context.Context, in v1alpha1.Intent) error {
	key := client.ObjectKey{Namespace: p.item.Namespace, Name: in.OutboxName}
	if p.created.recently(key, p.now) {
		p.sooner(p.now.Add(createdFor))
		return nil // This process has created it, but the cache does not have it yet.
	}
	if words, until, stands := p.refusals.Standing(key, p.now); stands {
		p.facts.CreateErrors[in.OutboxName] = words
		p.sooner(until)
		return nil
	}
	to, err := p.providers.Find(ctx, key.Namespace, in.ProviderName)
	if errors.Is(err, sharing.ErrNotYet) {
		p.sooner(p.now.Add(unknownRetry))
		return nil
	}
	if err != nil || to == nil {
		return err
	}
	if provider.Check(to) != nil {
		// A replica of the version that knows the type makes the outbox, or this one does once the
		// expression is corrected: see comesOrGoes. Until then nothing is read for it.
		p.sooner(p.now.Add(refusedRetry))
		return nil //nolint:nilerr // The provider's status has the error.
	}
	source, err := p.source(ctx, in)
	if err != nil || source == nil {
		return err
	}
	event, replyTo, told := p.tell(source, &in)
	payload, err := provider.Payload(to, event)
	if err != nil {
		return fmt.Errorf("rendering outbox %s: %w", key.Name, err)
	}
	payload.ReplyTo, payload.Recipient = replyTo, told
	ob := outbox.New(source, &in, payload)
	here := slices.ContainsFunc(p.fired, func(fired v1alpha1.Intent) bool { return fired.OutboxName == in.OutboxName })
	created := tracing.Outbox(ctx, ob, here)
	err = p.client.Create(ctx, ob)
	switch {
	case err == nil:
		created()
		p.created.note(key, p.now)
		p.facts.Outboxes[in.OutboxName] = ob
		logf.FromContext(ctx).Info("Recorded NotificationOutbox", "notificationOutbox", klog.KObj(ob), "provider", in.ProviderName)
		return nil
	case apierrors.IsAlreadyExists(err):
		return p.observe(ctx, p.api, &in)
	case apierrors.IsNotFound(err):
		return nil // The namespace is gone.
	case kube.Refused(err):
		until := p.now.Add(refusedRetry)
		p.facts.CreateErrors[in.OutboxName] = p.refusals.Note(key, err, until)
		p.sooner(until)
		return nil
	}
	return fmt.Errorf("creating outbox %s: %w", key.Name, err)
}

// tell is the event of an intent. If that refers to earlier messages, told is who got the last of them, and
// replyTo is what the provider calls the first of those that went there.
func (p *pass) tell(item *v1alpha1.WorkItem, in *v1alpha1.Intent) (event message.Event, replyTo string, told v1alpha1.Recipient) {
	event = message.Of(item, in)
	if !intent.IsFollowUp(in.Transition) {
		if grant, ok := signedlink.OfIntent(item, in); ok && p.answerURL != "" {
			event.Data.AnswerURL = grant.Frozen(p.answerURL)
		}
		return event, "", ""
	}
	for _, earlier := range intent.ReferencedBy(item.Status.Notifications, in) {
		ob := p.facts.Outboxes[earlier.OutboxName]
		if ob != nil && !apiutil.MayHaveArrived(ob) {
			continue
		}
		if in.Transition == v1alpha1.TransitionAcknowledged {
			event.Data.Acknowledges = earlier.IdempotencyKey
		} else {
			event.Data.Clears = append(event.Data.Clears, earlier.IdempotencyKey)
		}
		if ob != nil {
			if latest := outbox.DeliveredTo(ob); latest != told {
				replyTo, told = "", latest
			}
			replyTo = cmp.Or(replyTo, ob.Status.Receipt)
		}
	}
	return event, replyTo, told
}

// source is the item that an outbox is rendered from; nil if the intent is no longer open. It
// is the item that this pass has committed, or else the one that the API server has. An item
// from the cache may be too old: its notification may have ended, and the outbox may be
// deleted. Creating that outbox again would send it again (I9, I10).
func (p *pass) source(ctx context.Context, in v1alpha1.Intent) (*v1alpha1.WorkItem, error) {
	if p.committed {
		return p.item, nil
	}
	live := &v1alpha1.WorkItem{}
	if err := p.api.Get(ctx, client.ObjectKeyFromObject(p.item), live); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	if live.UID != p.item.UID {
		return nil, nil
	}
	if now := live.Status.Notification(in.OutboxName); now == nil || !lifecycle.IsPending(now.Phase) || intent.IsSuppressed(live, now) {
		return nil, nil
	}
	return live, nil
}

// announce tells of a committed write. There is one log line for a transition, and an Event for
// each thing that people want to know.
func (p *pass) announce(ctx context.Context, before *v1alpha1.WorkItem, d lifecycle.Decision) {
	log := logf.FromContext(ctx)
	after := p.item
	if before.Status.Phase != after.Status.Phase && before.Status.Phase != "" || len(d.Fired) > 0 {
		log.Info("Committed transition of WorkItem", "from", before.Status.Phase, "to", after.Status.Phase,
			"occurrence", after.Status.Occurrence, "escalationLevel", after.Status.EscalationLevel,
			"notifications", len(after.Status.Notifications), "resourceVersion", after.ResourceVersion)
	}
	if before.Status.Phase != after.Status.Phase && after.Status.Phase != v1alpha1.PhaseOverdue && before.Status.Phase != "" {
		metrics.Transition(string(after.Status.Phase))
		p.eventPhase(after)
	}
	for _, fired := range d.Fired {
		metrics.Transition(string(fired.Transition))
	}
	p.eventsFired(after, d.Fired)
	p.eventTaken(before, after)
	p.eventProblem(before, after)
	p.eventMissing(ctx, before, after)
	p.eventAdded(after, d.Added)
	p.eventDueMoved(before, after)
}

// lateness is how long after the missed due time a transition was committed.
func lateness(item *v1alpha1.WorkItem) time.Duration {
	if item.Status.OverdueTime == nil || item.Status.TransitionTime == nil {
		return 0
	}
	return item.Status.TransitionTime.Sub(item.Status.OverdueTime.Time)
}
