// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package sharing

import (
	"context"
	"errors"
	"maps"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// +kubebuilder:rbac:groups="",resources=namespaces,verbs=list;watch

// syncTimeout is how long lookups wait for the initial cache sync, counted from the first lookup.
const syncTimeout = 5 * time.Second

// ErrNotSynced is returned while the namespace cache has not synced.
var ErrNotSynced = errors.New("the namespace label cache is not synced yet")

// Namespaces caches the labels of all namespaces, if RBAC permits. The watch starts on the first lookup, so it never
// runs in installations without cross-namespace references.
type Namespaces struct {
	informer cache.SharedIndexInformer
	// requested is closed by the first lookup, and syncTimedOut when the sync timeout expires.
	requested, syncTimedOut chan struct{}
	once                    sync.Once
}

var _ manager.LeaderElectionRunnable = (*Namespaces)(nil)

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
	return &Namespaces{informer: informer, requested: make(chan struct{}), syncTimedOut: make(chan struct{})}
}

// deleteSeries removes the metrics of a deleted namespace, which would otherwise last as long as the shared providers it used.
func deleteSeries(namespace any) {
	if name, err := cache.DeletionHandlingObjectToName(namespace); err == nil {
		metrics.DeleteNamespaceSeries(name.Name)
	}
}

// Start implements manager.Runnable.
func (n *Namespaces) Start(ctx context.Context) error {
	select {
	case <-n.requested:
		n.informer.RunWithContext(ctx)
	case <-ctx.Done():
	}
	return nil
}

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (*Namespaces) NeedLeaderElection() bool { return false }

// getLabels returns the labels of a namespace. known is false if the process may not read namespaces, or if the
// namespace is too new to be in the cache.
func (n *Namespaces) getLabels(ctx context.Context, namespace string) (labels map[string]string, known bool, err error) {
	n.once.Do(func() {
		close(n.requested)
		time.AfterFunc(syncTimeout, func() { close(n.syncTimedOut) })
	})
	select {
	case <-n.informer.HasSyncedChecker().Done():
	case <-ctx.Done():
		return nil, false, ctx.Err()
	case <-n.syncTimedOut:
		if !n.informer.HasSynced() {
			return nil, false, ErrNotSynced
		}
	}
	labels, known = n.getCachedLabels(namespace)
	return labels, known, nil
}

func (n *Namespaces) getCachedLabels(namespace string) (labels map[string]string, ok bool) {
	obj, found, err := n.informer.GetStore().GetByKey(namespace)
	ns, isMetadata := obj.(*metav1.PartialObjectMetadata)
	if err != nil || !found || !isMetadata {
		return nil, false
	}
	return ns.Labels, true
}

// IsUnreadable reports whether the process cannot read the labels of a namespace. No provider is shared with such a
// namespace.
func (n *Namespaces) IsUnreadable(namespace string) bool {
	_, known := n.getCachedLabels(namespace)
	return n.informer.HasSynced() && !known
}

// watchLabels returns a source that fires when a namespace is created or its labels change.
func (n *Namespaces) watchLabels(mapFunc handler.MapFunc) source.Source {
	return &source.Informer{
		Informer: n.informer, Handler: handler.EnqueueRequestsFromMapFunc(mapFunc),
		Predicates: []predicate.Predicate{predicate.Funcs{
			UpdateFunc: func(e event.UpdateEvent) bool { return !maps.Equal(e.ObjectOld.GetLabels(), e.ObjectNew.GetLabels()) },
			DeleteFunc: func(event.DeleteEvent) bool { return false },
		}},
	}
}
