// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"errors"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// decide evaluates the item. What follows may depend on how providers hear of later changes.
func (p *pass) decide(ctx context.Context) error {
	d := lifecycle.Evaluate(p.item, p.now)
	for i := range p.item.Status.Notifications {
		in := &p.item.Status.Notifications[i]
		if d.IsAcknowledged || !intent.AppliesIn(p.item, d.Phase, d.Occurrence, in) {
			if err := p.askHearing(ctx, in.ProviderName, p.facts.Outboxes[in.OutboxName]); err != nil {
				return err
			}
		}
	}
	for _, fired := range d.Fired {
		for _, target := range fired.Notify {
			if d.IsAcknowledged || fired.Transition == v1alpha1.TransitionRepeated {
				if err := p.askHearing(ctx, target.ProviderName, nil); err != nil {
					return err
				}
			}
		}
	}
	p.decision = d.Heed(p.item, p.facts.Hears)
	return nil
}

// askHearing finds out how a provider hears of later changes. If it does not exist, the type decides for
// which an outbox was rendered, unless ob is nil: its incidents are still open, and the provider may come
// back.
func (p *pass) askHearing(ctx context.Context, name string, ob *v1alpha1.NotificationOutbox) error {
	if _, asked := p.facts.Hears[name]; asked {
		return nil
	}
	to, err := p.providers.Find(ctx, p.item.Namespace, name)
	if errors.Is(err, sharing.ErrNotYet) {
		// The transition concerns others, too, so it does not wait.
		p.sooner(p.now.Add(unknownRetry))
		to, err = p.lent(ctx, name)
	}
	if err != nil || to == nil && ob == nil {
		return err
	}
	if to == nil {
		to = &v1alpha1.NotificationProvider{Spec: v1alpha1.NotificationProviderSpec{Type: ob.Spec.Payload.Format}}
		provider.ApplyDefaults(to)
	}
	p.facts.Hears[name] = hearingOf(to)
	return nil
}

// lent returns a provider of which it is not known whether it is shared, if it was when it was notified of the item.
// So what it still has to hear is not lost. An intent that was never more than Recorded proves nothing.
func (p *pass) lent(ctx context.Context, name string) (*v1alpha1.NotificationProvider, error) {
	for _, in := range p.item.Status.Notifications {
		if in.ProviderName == name && (in.Phase != v1alpha1.NotificationRecorded || p.facts.Outboxes[in.OutboxName] != nil) {
			return p.providers.Lent(ctx, p.item.Namespace, name)
		}
	}
	return nil, nil
}

func hearingOf(to *v1alpha1.NotificationProvider) lifecycle.Hearing {
	switch {
	case provider.OpensIncidents(to) && to.Spec.OnEnd == v1alpha1.EndTell:
		return lifecycle.HearsEach
	case provider.OpensIncidents(to):
		return lifecycle.HearsAnswers
	case to.Spec.OnEnd == v1alpha1.EndTell:
		return lifecycle.HearsOnce
	}
	return lifecycle.HearsNothing
}
