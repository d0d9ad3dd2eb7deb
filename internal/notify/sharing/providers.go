// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package sharing finds the providers that items name: those of their own namespace, and those that
// another namespace shares with it.
//
// A provider that does not exist and one that is not shared are the same to whoever asks. So nobody learns
// from a name what another namespace has.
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

// Providers finds providers in the cache. It is safe for concurrent use.
type Providers struct {
	*Namespaces

	reader client.Reader
	// watched are the namespaces that the cache has; empty for all.
	watched []string
}

// New returns a Providers that reads from the cache of a manager. watched are the namespaces that the
// cache has; empty for all.
func New(reader client.Reader, namespaces *Namespaces, watched []string) *Providers {
	return &Providers{Namespaces: namespaces, reader: reader, watched: watched}
}

// Find returns the provider that the items of a namespace mean by a name; nil if there is none that they
// may use. The error is ErrNotYet as long as it is not known with whom others share.
func (p *Providers) Find(ctx context.Context, namespace, name string) (*v1alpha1.NotificationProvider, error) {
	key := apiutil.ProviderKey(namespace, name)
	borrowed := key.Namespace != namespace
	var labels map[string]string
	if borrowed {
		var known bool
		var err error
		// This comes first, so that the answer takes as long for a provider that does not exist.
		if labels, known, err = p.labels(ctx, namespace); err != nil {
			return nil, fmt.Errorf("looking for provider %s: %w", name, err)
		}
		if !known { // Without labels, a selector that excludes some would select all.
			return nil, nil
		}
	}
	provider, err := p.Lent(ctx, namespace, name)
	if err != nil || provider == nil || borrowed && !apiutil.IsSharedWith(provider, labels) {
		return nil, err
	}
	return provider, nil
}

// Lent returns the provider that has been notified of an item of a namespace under a name, whether or not it is
// still shared; nil if it does not exist.
func (p *Providers) Lent(ctx context.Context, namespace, name string) (*v1alpha1.NotificationProvider, error) {
	key := apiutil.ProviderKey(namespace, name)
	if key.Namespace != namespace && !p.watches(key.Namespace) {
		return nil, nil
	}
	provider := &v1alpha1.NotificationProvider{}
	if err := p.reader.Get(ctx, key, provider); apierrors.IsNotFound(err) {
		return nil, nil
	} else if err != nil {
		return nil, fmt.Errorf("looking for provider %s: %w", name, err)
	}
	return provider, nil
}

func (p *Providers) watches(namespace string) bool {
	return len(p.watched) == 0 || slices.Contains(p.watched, namespace)
}
