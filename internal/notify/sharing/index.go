// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package sharing

import (
	"context"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/workitem-operator/workitem-operator/internal/kube"
)

// anyShared is the index value shared by all objects that have a namespace-qualified provider reference.
const anyShared = "/"

// IndexValues returns the field index values for an object that references the given providers.
func IndexValues(providers []string) []string {
	hasNamespace := func(name string) bool { return strings.Contains(name, "/") }
	if slices.ContainsFunc(providers, hasNamespace) {
		return append(slices.Clip(providers), anyShared)
	}
	return providers
}

// MapToReferrers returns a MapFunc from a provider to the objects that reference it, either as "pager" in its own namespace or
// as "platform/pager" in any namespace.
func (p *Providers) MapToReferrers(newList func() client.ObjectList, index string) handler.MapFunc {
	return func(ctx context.Context, provider client.Object) []reconcile.Request {
		var out []reconcile.Request
		for _, options := range ListOptionsFor(provider, index) {
			out = append(out, kube.ListRequests(ctx, p.reader, newList(), options...)...)
		}
		return out
	}
}

// ListOptionsFor returns the list options that select the objects referencing a provider: one set for its plain name and one
// for its namespace-qualified name.
func ListOptionsFor(provider client.Object, index string) [][]client.ListOption {
	return [][]client.ListOption{
		{client.InNamespace(provider.GetNamespace()), client.MatchingFields{index: provider.GetName()}},
		{client.MatchingFields{index: provider.GetNamespace() + "/" + provider.GetName()}},
	}
}

// WatchNamespaceLabels returns a source that enqueues objects with a namespace-qualified provider reference whenever the labels
// of their own namespace change.
func (p *Providers) WatchNamespaceLabels(newList func() client.ObjectList, index string) source.Source {
	return p.watchLabels(func(ctx context.Context, namespace client.Object) []reconcile.Request {
		if !p.isWatched(namespace.GetName()) {
			return nil
		}
		return kube.ListRequests(ctx, p.reader, newList(),
			client.InNamespace(namespace.GetName()), client.MatchingFields{index: anyShared})
	})
}
