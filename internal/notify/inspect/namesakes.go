// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package inspect

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// ListSharedNamesakes returns the references to the providers of this name that are shared with a namespace. Most tenants
// cannot read them, so errors are ignored.
func ListSharedNamesakes(ctx context.Context, c client.Reader, namespace, name string) []string {
	var own corev1.Namespace
	if err := c.Get(ctx, client.ObjectKey{Name: namespace}, &own); err != nil {
		return nil
	}
	var all v1alpha1.NotificationProviderList
	if err := c.List(ctx, &all); err != nil {
		return nil
	}
	return apiutil.ListSharedNamesakes(all.Items, name, own.Labels)
}

// loadSharedNamesakes looks for shared providers that have the names of the item's missing ones.
func (l *SnapshotLoader) loadSharedNamesakes(ctx context.Context) {
	d := l.Snapshot
	if d.UnreadCause(v1alpha1.KindNotificationProvider) != "" {
		return
	}
	d.SharedNamesakes = map[string][]string{}
	for _, name := range lifecycle.ProviderNames(d.Item) {
		if d.Provider(name) == nil && !apiutil.IsCrossNamespace(d.Item.Namespace, name) {
			d.SharedNamesakes[name] = ListSharedNamesakes(ctx, l.client, d.Item.Namespace, name)
		}
	}
}
