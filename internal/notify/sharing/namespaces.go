// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package sharing

import (
	"cmp"
	"context"
	"errors"
	"maps"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// +kubebuilder:rbac:groups="",resources=namespaces,verbs=list;watch

// ErrNotSynced is returned while the namespace cache has not synced.
var ErrNotSynced = errors.New("the namespace label cache is not synced yet")

// Namespaces caches the metadata of all namespaces, if RBAC permits. The watch starts on the first lookup.
type Namespaces struct{ *kube.LazyInformer }

// NewNamespaces returns a Namespaces, which the caller must add to a manager.
func NewNamespaces(c metadata.Interface) *Namespaces {
	objects := c.Resource(corev1.SchemeGroupVersion.WithResource("namespaces"))
	informer := kube.NewTolerantInformer(&cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			ctx, cancel := context.WithTimeout(ctx, kube.ListTimeout)
			defer cancel()
			return objects.List(ctx, o)
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			return objects.Watch(ctx, o)
		},
	}, &metav1.PartialObjectMetadata{Kind: "Namespace"}, 0, cache.Indexers{})
	// This cannot fail before the informer has started.
	_, _ = informer.AddEventHandler(cache.ResourceEventHandlerFuncs{DeleteFunc: deleteSeries})
	return &Namespaces{kube.NewLazyInformer(informer)}
}

// deleteSeries removes the metrics of a deleted namespace, which would otherwise last as long as the shared providers it used.
func deleteSeries(namespace any) {
	if name, err := cache.DeletionHandlingObjectToName(namespace); err == nil {
		metrics.DeleteNamespaceSeries(name.Name)
	}
}

// getLabels returns the labels of a namespace. known is false if the process may not read namespaces, or if the
// namespace is too new to be in the cache.
func (n *Namespaces) getLabels(ctx context.Context, namespace string) (labels map[string]string, known bool, err error) {
	if !n.AwaitSync(ctx) {
		return nil, false, cmp.Or(ctx.Err(), ErrNotSynced)
	}
	found := n.FindCached(namespace)
	if found == nil {
		return nil, false, nil
	}
	return found.Labels, true, nil
}

// FindCached returns a namespace, which the caller must not modify, or nil if it is not in the cache.
func (n *Namespaces) FindCached(name string) *metav1.PartialObjectMetadata {
	obj, _, _ := n.GetStore().GetByKey(name)
	namespace, _ := obj.(*metav1.PartialObjectMetadata)
	return namespace
}

// IsUnreadable reports whether the process cannot read the labels of a namespace. No provider is shared with such a
// namespace.
func (n *Namespaces) IsUnreadable(namespace string) bool {
	return n.HasSynced() && n.FindCached(namespace) == nil
}

// watchLabels returns a source that fires when a namespace is created or its labels change.
func (n *Namespaces) watchLabels(mapFunc handler.MapFunc) source.Source {
	return &source.Informer{
		Informer: n.SharedIndexInformer, Handler: handler.EnqueueRequestsFromMapFunc(mapFunc),
		Predicates: []predicate.Predicate{predicate.Funcs{
			UpdateFunc: func(e event.UpdateEvent) bool { return !maps.Equal(e.ObjectOld.GetLabels(), e.ObjectNew.GetLabels()) },
			DeleteFunc: func(event.DeleteEvent) bool { return false },
		}},
	}
}
