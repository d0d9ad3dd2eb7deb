// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package sharing resolves the provider references of items, both within a namespace and to providers that another
// namespace shares.
//
// Callers cannot distinguish a missing provider from one that is not shared, so references cannot be used to discover
// the providers of another namespace.
package sharing

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// Providers looks up providers in the cache. It is safe for concurrent use.
type Providers struct {
	*Namespaces

	reader client.Reader
	// watched lists the cached namespaces. Empty means all.
	watched []string
}

// New returns a Providers that reads from a manager's cache. watched lists the cached namespaces; empty means all.
func New(reader client.Reader, namespaces *Namespaces, watched []string) *Providers {
	return &Providers{Namespaces: namespaces, reader: reader, watched: watched}
}

// Find resolves a provider reference made from a namespace. It returns nil if the provider does not exist or is not
// shared with that namespace. A cross-namespace reference fails with ErrNotSynced until the namespace cache has synced.
func (p *Providers) Find(ctx context.Context, namespace, name string) (*v1alpha1.NotificationProvider, error) {
	key := apiutil.ProviderKey(namespace, name)
	isCrossNamespace := key.Namespace != namespace
	var labels map[string]string
	if isCrossNamespace {
		var known bool
		var err error
		// Read the labels first, so that timing does not reveal whether the provider exists.
		labels, known, err = p.getLabels(ctx, namespace)
		if err != nil {
			return nil, fmt.Errorf("getting provider %s: %w", name, err)
		}
		if !known { // A selector that only excludes labels would match the empty set.
			return nil, nil
		}
	}
	provider, err := p.FindIgnoringSharing(ctx, namespace, name)
	if err != nil || provider == nil {
		return nil, err
	}
	if isCrossNamespace && !apiutil.IsSharedWith(provider, labels) {
		return nil, nil
	}
	return provider, nil
}

// FindIgnoringSharing resolves a provider reference without checking that the provider is still shared. Use it for a provider that
// was already notified about the item. It returns nil if the provider does not exist.
func (p *Providers) FindIgnoringSharing(ctx context.Context, namespace, name string) (*v1alpha1.NotificationProvider, error) {
	key := apiutil.ProviderKey(namespace, name)
	if key.Namespace != namespace && !p.isWatched(key.Namespace) {
		return nil, nil
	}
	provider := &v1alpha1.NotificationProvider{}
	err := p.reader.Get(ctx, key, provider)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("getting provider %s: %w", name, err)
	}
	return provider, nil
}

// ListNamesakes returns the references to the providers of this name that are shared with a namespace. They are only a hint, so
// the result is empty if they cannot be determined.
func (p *Providers) ListNamesakes(ctx context.Context, namespace, name string) []string {
	var all v1alpha1.NotificationProviderList
	if err := p.reader.List(ctx, &all, client.UnsafeDisableDeepCopy); err != nil {
		return nil
	}
	isShared := func(provider v1alpha1.NotificationProvider) bool { return provider.Spec.SharedWith != nil }
	if !slices.ContainsFunc(all.Items, isShared) {
		return nil // An installation without shared providers must not start to watch namespaces.
	}
	labels, known, err := p.getLabels(ctx, namespace)
	if err != nil || !known {
		return nil
	}
	return apiutil.ListSharedNamesakes(all.Items, name, labels)
}

func (p *Providers) isWatched(namespace string) bool {
	return len(p.watched) == 0 || slices.Contains(p.watched, namespace)
}
