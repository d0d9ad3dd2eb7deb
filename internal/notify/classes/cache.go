// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package classes caches what items inherit from: the WorkItemClasses, and the annotations of namespaces.
package classes

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	clientutil "sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
)

// Cache looks up classes and namespaces. What the process may not read counts as missing. A nil Cache has no classes.
type Cache struct {
	*kube.LazyInformer

	namespaces *sharing.Namespaces
	// watched lists the namespaces in the manager's cache. Empty means all.
	watched   []string
	isFailing *atomic.Bool
}

// New returns a Cache, which the caller must add to a manager.
func New(cfg *rest.Config, httpClient *http.Client, namespaces *sharing.Namespaces, watched []string) (*Cache, error) {
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		return nil, err
	}
	kind := v1alpha1.GroupVersion.WithKind(v1alpha1.KindWorkItemClass)
	c, err := clientutil.RESTClientForGVK(kind, true, false, cfg, serializer.NewCodecFactory(scheme), httpClient)
	if err != nil {
		return nil, fmt.Errorf("creating the client for classes: %w", err)
	}
	request := func(o metav1.ListOptions) *rest.Request {
		return c.Get().Resource("workitemclasses").VersionedParams(&o, runtime.NewParameterCodec(scheme))
	}
	isFailing := new(atomic.Bool)
	informer := kube.NewObservedInformer(&cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			ctx, cancel := context.WithTimeout(ctx, kube.ListTimeout)
			defer cancel()
			return request(o).Do(ctx).Get()
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			o.Watch = true
			return request(o).Watch(ctx)
		},
	}, &v1alpha1.WorkItemClass{}, 0, cache.Indexers{}, isFailing)
	return &Cache{LazyInformer: kube.NewLazyInformer(informer), namespaces: namespaces, watched: watched, isFailing: isFailing}, nil
}

// MayBeStale reports whether the classes cannot be watched, so that another replica may know a later version of one.
func (c *Cache) MayBeStale() bool { return c != nil && c.isFailing.Load() }

// Find returns what the items of a namespace can inherit from. isComplete is false until the caches have synced, and while the
// namespace is too new to be in them.
func (c *Cache) Find(ctx context.Context, namespace string) (d inheritance.Defaults, isComplete bool) {
	if c == nil {
		return d, true
	}
	hasNamespaces := c.namespaces.AwaitSync(ctx)
	hasClasses := c.AwaitSync(ctx)
	d.FindClass = c.findClass
	if found := c.namespaces.FindCached(namespace); found != nil {
		d.Namespace = inheritance.NewNamespace(found.Annotations)
		return d, hasClasses
	}
	mayReadNamespaces := len(c.namespaces.GetStore().ListKeys()) > 0 // Each cluster has some.
	return d, hasClasses && hasNamespaces && !mayReadNamespaces
}

func (c *Cache) findClass(name string) *v1alpha1.WorkItemClass {
	obj, _, _ := c.GetStore().GetByKey(name)
	class, _ := obj.(*v1alpha1.WorkItemClass)
	return class
}

// ListFunc returns the objects of a namespace that can inherit, or those of all namespaces for metav1.NamespaceAll.
type ListFunc func(ctx context.Context, namespace string) []reconcile.Request

// Watch returns the sources that enqueue objects when what they inherit may have changed. They use the lowest priority, because
// one edit can affect thousands of them.
func (c *Cache) Watch(list ListFunc) []source.Source {
	if c == nil {
		return nil
	}
	inAllNamespaces := func(ctx context.Context, _ client.Object) []reconcile.Request { return list(ctx, metav1.NamespaceAll) }
	inNamespace := func(ctx context.Context, namespace client.Object) []reconcile.Request {
		if len(c.watched) > 0 && !slices.Contains(c.watched, namespace.GetName()) {
			return nil
		}
		return list(ctx, namespace.GetName())
	}
	return []source.Source{
		&source.Informer{Informer: c.SharedIndexInformer, Handler: enqueueLast(inAllNamespaces)},
		&source.Informer{
			Informer: c.namespaces.SharedIndexInformer, Handler: enqueueLast(inNamespace), Predicates: []predicate.Predicate{annotationsChanged},
		},
	}
}

// enqueueLast also gives a deletion the lowest priority, unlike kube.WithLowestPriority.
func enqueueLast(mapFunc handler.MapFunc) handler.EventHandler {
	h := kube.WithLowestPriority(handler.EnqueueRequestsFromMapFunc(mapFunc))
	return handler.Funcs{
		CreateFunc: h.Create,
		UpdateFunc: h.Update,
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q workqueue.TypedRateLimitingInterface[reconcile.Request]) {
			h.Generic(ctx, event.GenericEvent{Object: e.Object}, q)
		},
	}
}

// annotationsChanged also accepts each new namespace. Its items may have been reconciled while the process could not read it.
var annotationsChanged = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		return *inheritance.NewNamespace(e.ObjectOld.GetAnnotations()) != *inheritance.NewNamespace(e.ObjectNew.GetAnnotations())
	},
	DeleteFunc: func(event.DeleteEvent) bool { return false },
}
