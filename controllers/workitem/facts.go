// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// gatherFacts reads the inputs of the lifecycle rules and evaluates the item. It reads from the cache, except for
// outboxes whose absence must be verified and outboxes that contradict the item's status.
func (p *reconciliation) gatherFacts(ctx context.Context) error {
	p.facts = lifecycle.Facts{
		Item:               p.item,
		Now:                p.now,
		ClassProblem:       p.classProblem,
		HasOnlyInherited:   p.hasOnlyInherited,
		Outboxes:           map[string]*v1alpha1.NotificationOutbox{},
		AbsentOutboxes:     map[string]bool{},
		MissingProviders:   map[string]bool{},
		SharedNamesakes:    map[string][]string{},
		NameConflicts:      map[string]bool{},
		CreateErrors:       map[string]string{},
		AbandonedTickets:   map[string]bool{},
		UnconfirmedTickets: map[string]bool{},
		Providers:          lifecycle.Providers{},
		ProviderConfigs:    map[string]lifecycle.ProviderConfig{},
	}
	if err := p.observeOriginal(ctx); err != nil {
		return err
	}
	for i := range p.item.Status.Notifications {
		if err := p.observeIntent(ctx, &p.item.Status.Notifications[i]); err != nil {
			return err
		}
	}
	if err := p.observeProviders(ctx); err != nil {
		return err
	}
	p.observeTicketClosings(ctx)
	p.evaluate()
	p.reportMissingProviders()
	if _, isSilenced := history.FindMoveAfterSnoozing(p.item, p.now); isSilenced {
		p.requeueBy(deadline.Of(p.item).SnoozeEnd.Time) // The problem ends then, even if no transition is due.
	}
	for _, in := range slices.Concat(lifecycle.FindUnverified(p.item, p.decision), lifecycle.FindReplayable(p.item)) {
		if p.facts.Outboxes[in.OutboxName] != nil {
			continue
		}
		if err := p.observeOutbox(ctx, p.API, in); err != nil {
			return err
		}
		// An unrelated object with the same name also proves that the outbox does not exist.
		p.facts.AbsentOutboxes[in.OutboxName] = p.facts.Outboxes[in.OutboxName] == nil
	}
	return nil
}

// observeIntent reads an intent's outbox from the cache. A cached outbox may predate the result in the item's status.
// It must not reopen the intent, or the outbox would be recreated and sent again after its deletion (I9, I10).
func (p *reconciliation) observeIntent(ctx context.Context, in *v1alpha1.Intent) error {
	if err := p.observeOutbox(ctx, p.Client, in); err != nil {
		return err
	}
	cached := p.facts.Outboxes[in.OutboxName]
	if !lifecycle.IsReopened(in, cached) && !p.dropsWantedNotification(in, cached) {
		return nil
	}
	delete(p.facts.Outboxes, in.OutboxName)
	return p.observeOutbox(ctx, p.API, in)
}

// dropsWantedNotification reports whether an outbox would end a notification that the item still wants, without a delivery.
// After an etcd restore, the cache can show a lost outbox, which had failed or which a lost edit had superseded.
func (p *reconciliation) dropsWantedNotification(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) bool {
	if ob == nil || !apiutil.IsFinished(&ob.Status) || ob.Status.Phase == v1alpha1.OutboxSent {
		return false
	}
	if intent.IsReversible(apiutil.DeliveredCondition(&ob.Status).Reason) {
		return false // The intent is revived once the cache has dropped the outbox.
	}
	return intent.IsPending(in.Phase) && !intent.IsSuppressed(p.item, in)
}

// observeOutbox reads the object with the intent's outbox name, if any, and adds it to the facts.
func (p *reconciliation) observeOutbox(ctx context.Context, reader client.Reader, in *v1alpha1.Intent) error {
	ob := &v1alpha1.NotificationOutbox{}
	key := client.ObjectKey{Namespace: p.item.Namespace, Name: in.OutboxName}
	err := reader.Get(ctx, key, ob)
	switch {
	case kube.IsObjectNotFound(err):
		return nil
	case err != nil:
		return fmt.Errorf("getting outbox %s: %w", key.Name, err)
	}
	p.created.Delete(key)
	// An unrelated object may have the name (I3).
	if outbox.MatchesIntent(ob, p.item, in) {
		p.facts.Outboxes[in.OutboxName] = ob
	} else {
		p.facts.NameConflicts[in.OutboxName] = intent.IsPending(in.Phase)
	}
	return nil
}
