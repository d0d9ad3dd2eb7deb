// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// deletionResolveTimeout bounds the time for which the creation of deletion resolves can precede that of a trigger. It
// is also the retry delay after a temporary failure.
const deletionResolveTimeout = 5 * time.Second

// createDeletionResolves gives each open incident and ticket the outbox that resolves it if the item is deleted. It runs
// before the triggers get their outboxes, so that no crash leaves an incident without one. A failure must not stop them, so it
// is only reported.
func (p *reconciliation) createDeletionResolves(ctx context.Context) {
	missing := append(p.findMissingDeletionResolves(ctx), p.findMissingTicketClosings(ctx)...)
	if len(missing) == 0 {
		return
	}
	key := client.ObjectKeyFromObject(p.item)
	failure, retryAt, hasFailed := p.deletionFailures.Lookup(key, p.now)
	if !hasFailed {
		err := p.submitDeletionResolves(ctx, missing)
		if err == nil || ctx.Err() != nil {
			return
		}
		retryAt = p.now.Add(deletionResolveTimeout)
		if kube.IsPermanentRejection(err) {
			retryAt = p.now.Add(rejectedRetry)
		}
		failure = p.deletionFailures.Record(key, err, retryAt)
		metrics.RecordDeletionResolveFailure()
	}
	p.facts.DeletionResolveError = failure
	p.requeueBy(retryAt)
}

// findMissingDeletionResolves returns the outboxes that the cache lacks, for the newest incident first. An incident needs
// one even if its provider is missing or has another type, because the provider may return after the item is deleted.
func (p *reconciliation) findMissingDeletionResolves(ctx context.Context) (missing []*v1alpha1.NotificationOutbox) {
	isSeen := map[string]bool{}
	for _, in := range slices.Backward(p.item.Status.Notifications) {
		if !lifecycle.ResolvesIncident(p.facts, &in) {
			continue
		}
		incidentKey := intent.IncidentKey(&in)
		if intent.IsFollowUp(in.Transition) || isSeen[incidentKey] {
			continue
		}
		isSeen[incidentKey] = true
		id := intent.DeletionIdentity(p.item.Name, incidentKey, in.Occurrence, in.ProviderName)
		if p.hasDeletionResolve(ctx, id) {
			continue
		}
		if !intent.FindIncident(p.item, incidentKey).NeedsDeletionResolve {
			continue
		}
		target, err := p.Providers.Find(ctx, p.item.Namespace, in.ProviderName)
		if err != nil {
			continue // observeProviders has requeued the item.
		}
		if target == nil || !provider.OpensIncidents(target) {
			target = provider.NewIncidentPlaceholder()
		}
		missing = append(missing, p.renderDeletionResolve(target, id, incidentKey))
	}
	return missing
}

func (p *reconciliation) renderDeletionResolve(
	target *v1alpha1.NotificationProvider, id intent.Identity, incidentKey string,
) *v1alpha1.NotificationOutbox {
	payload, _ := provider.RenderResolve(target.Spec.Type, incidentKey) // It fails only for a type without incidents.
	return outbox.NewDeletionResolve(p.item.Namespace, id, payload)
}

// hasDeletionResolve reports whether the outbox is in the cache, or is expected there.
func (p *reconciliation) hasDeletionResolve(ctx context.Context, id intent.Identity) bool {
	key := client.ObjectKey{Namespace: p.item.Namespace, Name: id.Name()}
	if err := p.Client.Get(ctx, key, &v1alpha1.NotificationOutbox{}); err == nil {
		p.created.Delete(key)
		return true
	}
	_, isRecent := p.created.Get(key)
	if isRecent {
		p.requeueBy(p.now.Add(createdTTL))
	}
	return isRecent
}

// wasDeletionResolveSent reports whether a provider may have received a deletion resolve for an incident that the item
// still needs. The dispatcher keeps that outbox until a restored status is adopted.
func (p *reconciliation) wasDeletionResolveSent(ctx context.Context, providerName string) bool {
	ticketKey := intent.TicketKey(intent.StatusUID(p.item), p.item.Status.Deadline, providerName)
	if p.mayHaveArrived(ctx, intent.TicketDeletionIdentity(p.item.Name, ticketKey, providerName)) {
		return true
	}
	return slices.ContainsFunc(p.item.Status.Notifications, func(in v1alpha1.Intent) bool {
		if in.ProviderName != providerName || intent.IsFollowUp(in.Transition) || !intent.Applies(p.item, &in) {
			return false
		}
		return p.mayHaveArrived(ctx, intent.DeletionIdentity(p.item.Name, intent.IncidentKey(&in), in.Occurrence, providerName))
	})
}

func (p *reconciliation) mayHaveArrived(ctx context.Context, id intent.Identity) bool {
	ob := kube.FindOutbox(ctx, p.Client, client.ObjectKey{Namespace: p.item.Namespace, Name: id.Name()})
	return ob != nil && apiutil.MayHaveArrived(ob)
}

// findMissingTicketClosings is findMissingDeletionResolves for tickets.
func (p *reconciliation) findMissingTicketClosings(ctx context.Context) (missing []*v1alpha1.NotificationOutbox) {
	for _, closing := range lifecycle.ListTicketClosings(p.facts) {
		if !p.hasDeletionResolve(ctx, closing.Identity) {
			payload := provider.NewTicketClosing(closing.Key, message.NewItemEvent(p.item, p.ClusterName))
			missing = append(missing, outbox.NewDeletionResolve(p.item.Namespace, closing.Identity, payload))
		}
	}
	return missing
}

// observeTicketClosings records what only the deletion resolves of the item's tickets know.
func (p *reconciliation) observeTicketClosings(ctx context.Context) {
	find := func(name string) *v1alpha1.NotificationOutbox {
		return kube.FindOutbox(ctx, p.Client, client.ObjectKey{Namespace: p.item.Namespace, Name: name})
	}
	p.facts.HasOutbox = func(name string) bool { return find(name) != nil }
	for _, closing := range lifecycle.ListTicketClosings(p.facts) {
		if ob := find(closing.Identity.Name()); ob != nil {
			p.facts.AbandonedTickets[closing.Key] = outbox.IsWaived(ob)
			p.facts.UnconfirmedTickets[closing.Key] = outbox.IsTicketUnconfirmed(ob)
		}
	}
}

// submitDeletionResolves creates the outboxes that the current item needs. A cached item may predate the resolve of an
// incident, and the dispatcher would then delete each outbox again.
func (p *reconciliation) submitDeletionResolves(ctx context.Context, missing []*v1alpha1.NotificationOutbox) error {
	ctx, cancel := context.WithTimeout(ctx, deletionResolveTimeout)
	defer cancel()
	current := p.item
	if !p.committed {
		current = &v1alpha1.WorkItem{}
		if err := p.API.Get(ctx, client.ObjectKeyFromObject(p.item), current); kube.IgnoreObjectNotFound(err) != nil {
			return fmt.Errorf("reading the WorkItem: %w", err)
		}
	}
	for _, ob := range missing {
		// If the item was deleted just now, the outbox is needed all the more.
		stillExists := current.UID == p.item.UID
		if stillExists && !intent.FindIncident(current, provider.ParseResolve(ob)).NeedsDeletionResolve {
			continue
		}
		err := p.Client.Create(ctx, ob)
		switch {
		case err == nil:
			logf.FromContext(ctx).Info("Created dormant NotificationOutbox",
				"notificationOutbox", klog.KObj(ob), "provider", ob.Spec.ProviderName)
		case apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause):
			return nil
		case !apierrors.IsAlreadyExists(err):
			return err
		}
		p.created.Set(client.ObjectKeyFromObject(ob), nil, createdTTL)
	}
	return nil
}

// recordDeletionResolveEvent warns once that an item's incidents would stay open after its deletion.
func (p *reconciliation) recordDeletionResolveEvent(before, after *v1alpha1.WorkItem) {
	const kind = v1alpha1.ConditionDeletionResolveMissing
	c := meta.FindStatusCondition(after.Status.Conditions, kind)
	if c != nil && !meta.IsStatusConditionTrue(before.Status.Conditions, kind) {
		p.Events.Eventf(after, nil, corev1.EventTypeWarning, kind, actionRecord, "%s", c.Message)
	}
}
