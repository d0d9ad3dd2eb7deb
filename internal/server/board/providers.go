// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

const (
	providersResource = "notificationproviders"
	// providersTimeout is shorter than formTimeout, because a form with settings to copy works without the providers.
	providersTimeout = 5 * time.Second
)

// teamProviders maps a namespace to the providers that its items can notify, spelled as in providerName.
type teamProviders map[string][]string

// providersKey identifies the last teamProviders in the authorizer's cache.
type providersKey struct{}

// readProviders asks the API server, so that a form offers no provider that has just been deleted or is no longer shared. It needs
// the role for editing.
func (t *teamBoard) readProviders(ctx context.Context) (teamProviders, error) {
	ctx, cancel := context.WithTimeout(ctx, providersTimeout)
	defer cancel()
	providers := teamProviders{}
	var shared []*v1alpha1.NotificationProvider
	err := lister.ForEach(ctx, t.Client, &v1alpha1.NotificationProviderList{}, func(p *v1alpha1.NotificationProvider) {
		if p.Spec.Suspend || p.DeletionTimestamp != nil {
			return // It would send nothing.
		}
		providers[p.Namespace] = append(providers[p.Namespace], p.Name)
		if p.Spec.SharedWith != nil {
			shared = append(shared, p)
		}
	})
	if err != nil {
		return nil, fmt.Errorf("listing providers: %w", err)
	}
	if len(shared) == 0 {
		return providers, nil
	}
	err = lister.ForEach(ctx, t.Client, &corev1.NamespaceList{}, func(team *corev1.Namespace) {
		for _, p := range shared {
			if p.Namespace != team.Name && apiutil.IsSharedWith(p, team.Labels) {
				providers[team.Name] = append(providers[team.Name], p.Namespace+"/"+p.Name)
			}
		}
	})
	if err != nil {
		return nil, fmt.Errorf("listing namespaces: %w", err)
	}
	return providers, nil
}

// loadCachedProviders is for the pages that poll. It returns none if editing is off. It also caches a failure, which only hides
// the teams that have no deadlines.
func (t *teamBoard) loadCachedProviders(ctx context.Context) teamProviders {
	cached, _ := t.access.cache.Get(providersKey{})
	if providers, ok := cached.(teamProviders); ok {
		return providers
	}
	if t.requireEditing(ctx) != nil {
		return nil
	}
	providers, err := t.readProviders(context.WithoutCancel(ctx)) // Other users get the result too.
	if err != nil {
		t.log.Info("Failed to find the teams without deadlines", "cause", err.Error())
	}
	t.access.cache.Set(providersKey{}, providers, accessTTL)
	return providers
}

// addTeamsTo returns a copy of a set of namespaces that also has those with a provider.
func (p teamProviders) addTeamsTo(teams map[string]bool) map[string]bool {
	all := map[string]bool{}
	maps.Copy(all, teams)
	for team := range p {
		all[team] = true
	}
	return all
}
