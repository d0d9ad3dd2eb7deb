// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"errors"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// observeProviders records the capabilities of the item's providers, and which of the needed ones are missing.
func (p *reconciliation) observeProviders(ctx context.Context) error {
	// The keys are all providers to look up. One is needed, and reported if it is missing, if the spec of an active item
	// names it or a notification needs it for its outbox.
	isNeeded := map[string]bool{}
	for _, name := range lifecycle.ProviderNames(lifecycle.WithMovedActions(p.item, p.now)) {
		isNeeded[name] = true
	}
	for i := range p.item.Status.Notifications {
		in := &p.item.Status.Notifications[i]
		needsOutbox := intent.IsPending(in.Phase) && p.facts.Outboxes[in.OutboxName] == nil && !intent.IsSuppressed(p.item, in)
		isNeeded[in.ProviderName] = isNeeded[in.ProviderName] || needsOutbox
	}
	for _, name := range lifecycle.ListSuccessors(p.item) {
		if _, isListed := isNeeded[name]; !isListed {
			isNeeded[name] = false
		}
	}
	existing := map[string]*v1alpha1.NotificationProvider{}
	p.facts.MayUpdateTicket = func(name, receipt string) bool { return provider.MayUpdateTicket(existing[name], receipt) }
	for name := range isNeeded {
		found, err := p.Providers.Find(ctx, p.item.Namespace, name)
		switch {
		case errors.Is(err, sharing.ErrNotSynced):
			p.requeueBy(p.now.Add(sharingRetry)) // The other providers are notified in the meantime.
			found, err = p.findFormerlyShared(ctx, name)
		case err == nil && found == nil && isNeeded[name]:
			p.facts.MissingProviders[name] = true
			p.facts.SharedNamesakes[name] = p.Providers.ListNamesakes(ctx, p.item.Namespace, name)
			if apiutil.IsCrossNamespace(p.item.Namespace, name) && p.Providers.IsUnreadable(p.item.Namespace) {
				p.facts.CannotReadNamespaces = true
			}
		}
		if err != nil {
			return err
		}
		if found != nil {
			existing[name] = found
			p.facts.ProviderConfigs[name] = lifecycle.ConfigOf(found)
		}
		capabilities := p.capabilitiesOf(name, found)
		capabilities.WasResolvedByDeletion = intent.IsRestored(p.item) && p.wasDeletionResolveSent(ctx, name)
		p.facts.Providers[name] = capabilities
	}
	return nil
}

// capabilitiesOf falls back to the type that an outbox was rendered for if found is nil: the incidents of a deleted
// provider are still open, and the provider may be recreated.
func (p *reconciliation) capabilitiesOf(name string, found *v1alpha1.NotificationProvider) intent.Capabilities {
	if found != nil {
		return intent.CapabilitiesOf(found)
	}
	var assumed intent.Capabilities
	for _, in := range p.item.Status.Notifications {
		if ob := p.facts.Outboxes[in.OutboxName]; ob != nil && in.ProviderName == name {
			standIn := &v1alpha1.NotificationProvider{Spec: v1alpha1.NotificationProviderSpec{Type: ob.Spec.Payload.Format}}
			assumed = intent.CapabilitiesOf(standIn)
			if in.OnEnd == v1alpha1.EndIgnore {
				assumed.SendsResolved = false
			}
			break
		}
	}
	assumed.HasUnknownSettings = !assumed.OpensIncidents
	return assumed
}

// findFormerlyShared returns a provider whose sharing cannot be checked yet, if it was shared when it was notified, so
// that its follow-ups are not lost. An intent that never got an outbox proves nothing.
func (p *reconciliation) findFormerlyShared(ctx context.Context, name string) (*v1alpha1.NotificationProvider, error) {
	for _, in := range p.item.Status.Notifications {
		isOnlyRecorded := in.Phase == v1alpha1.NotificationRecorded && p.facts.Outboxes[in.OutboxName] == nil
		if in.ProviderName == name && !isOnlyRecorded {
			return p.Providers.FindIgnoringSharing(ctx, p.item.Namespace, name)
		}
	}
	return nil, nil
}
