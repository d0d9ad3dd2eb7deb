// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// gatherFacts reads everything that the decision depends on. Nearly all of it comes from the cache.
// It asks the API server only about outboxes that are no longer needed, and about outboxes that
// contradict an end that was reported.
func (p *reconciliation) gatherFacts(ctx context.Context) error {
	p.facts = lifecycle.Facts{
		Item: p.item, Now: p.now,
		Outboxes:       map[string]*v1alpha1.NotificationOutbox{},
		AbsentOutboxes: map[string]bool{}, MissingProviders: map[string]bool{},
		NameConflicts: map[string]bool{}, CreateErrors: map[string]string{},
		Providers: lifecycle.Providers{},
	}
	for i := range p.item.Status.Notifications {
		if err := p.observeIntent(ctx, &p.item.Status.Notifications[i]); err != nil {
			return err
		}
	}
	if err := p.observeProviders(ctx); err != nil {
		return err
	}
	p.decision = lifecycle.Evaluate(p.item, p.facts.Providers, p.now)
	p.reportMissingProviders()
	for _, in := range lifecycle.FindUnverified(p.item, p.decision) {
		if p.facts.Outboxes[in.OutboxName] != nil {
			continue
		}
		if err := p.observeOutbox(ctx, p.api, in); err != nil {
			return err
		}
		// An object that is not the outbox of the intent also proves that there is no such
		// outbox.
		p.facts.AbsentOutboxes[in.OutboxName] = p.facts.Outboxes[in.OutboxName] == nil
	}
	return nil
}

// observeIntent looks for the outbox of an intent in the cache. An outbox in the cache may be
// older than the report of its end. It must not open the intent again: once the outbox is
// deleted, it would be created, and sent, again (I9, I10).
func (p *reconciliation) observeIntent(ctx context.Context, in *v1alpha1.Intent) error {
	if err := p.observeOutbox(ctx, p.client, in); err != nil {
		return err
	}
	if !lifecycle.IsReopened(in, p.facts.Outboxes[in.OutboxName]) {
		return nil
	}
	delete(p.facts.Outboxes, in.OutboxName)
	return p.observeOutbox(ctx, p.api, in)
}

// observeOutbox looks for the object that has the name of an intent's outbox.
func (p *reconciliation) observeOutbox(ctx context.Context, reader client.Reader, in *v1alpha1.Intent) error {
	ob := &v1alpha1.NotificationOutbox{}
	key := client.ObjectKey{Namespace: p.item.Namespace, Name: in.OutboxName}
	err := reader.Get(ctx, key, ob)
	switch {
	case apierrors.IsNotFound(err):
		return nil
	case err != nil:
		return fmt.Errorf("looking for outbox %s: %w", key.Name, err)
	}
	p.created.forget(key)
	p.classifyOutbox(ob, in)
	return nil
}

// classifyOutbox decides whether an object is the outbox of an intent, or another object that has taken
// its name (I3).
func (p *reconciliation) classifyOutbox(ob *v1alpha1.NotificationOutbox, in *v1alpha1.Intent) {
	if outbox.MatchesIntent(ob, p.item, in) {
		p.facts.Outboxes[in.OutboxName] = ob
		return
	}
	p.facts.NameConflicts[in.OutboxName] = lifecycle.IsPending(in.Phase)
}
