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

// anyShared is what an index has for an object that names a provider with its namespace.
const anyShared = "/"

// Indexed returns what an index of objects by the providers that they name has for one of them.
func Indexed(providers []string) []string {
	if slices.ContainsFunc(providers, func(name string) bool { return strings.Contains(name, "/") }) {
		return append(slices.Clip(providers), anyShared)
	}
	return providers
}

// Users maps a provider to the objects that an index has under one of its names: pager in its own
// namespace, and platform/pager in all.
func (p *Providers) Users(newList func() client.ObjectList, index string) handler.MapFunc {
	return func(ctx context.Context, provider client.Object) []reconcile.Request {
		var out []reconcile.Request
		for _, options := range Named(provider, index) {
			out = append(out, kube.Listed(ctx, p.reader, newList(), options...)...)
		}
		return out
	}
}

// Named returns how to list the objects that an index has under the names of a provider.
func Named(provider client.Object, index string) [][]client.ListOption {
	return [][]client.ListOption{
		{client.InNamespace(provider.GetNamespace()), client.MatchingFields{index: provider.GetName()}},
		{client.MatchingFields{index: provider.GetNamespace() + "/" + provider.GetName()}},
	}
}

// Borrowers has those objects that name a provider with its namespace, whenever the labels of their own
// namespace change.
func (p *Providers) Borrowers(newList func() client.ObjectList, index string) source.Source {
	return p.changes(func(ctx context.Context, namespace client.Object) []reconcile.Request {
		if !p.watches(namespace.GetName()) {
			return nil
		}
		return kube.Listed(ctx, p.reader, newList(), client.InNamespace(namespace.GetName()), client.MatchingFields{index: anyShared})
	})
}
