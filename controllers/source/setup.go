// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"context"
	"fmt"
	"maps"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	crsource "sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

const (
	// indexSource indexes items under three keys: "SOURCE", "SOURCE/OBJECT" and the result of objectUIDKey.
	indexSource = "metadata.labels.source"
	// workers is the number of concurrent reconciles.
	workers = 8
)

// SetupWithManager registers the reconciler, its index and its watches with a manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager) error {
	httpClient := kube.WithoutRetries(mgr.GetHTTPClient())
	dynamicClient, err := dynamic.NewForConfigAndClient(mgr.GetConfig(), httpClient)
	if err != nil {
		return fmt.Errorf("creating the dynamic client: %w", err)
	}
	metadataClient, err := metadata.NewForConfigAndClient(mgr.GetConfig(), httpClient)
	if err != nil {
		return fmt.Errorf("creating the metadata client: %w", err)
	}
	discoveryClient, err := discovery.NewDiscoveryClientForConfigAndClient(mgr.GetConfig(), httpClient)
	if err != nil {
		return fmt.Errorf("creating a discovery client: %w", err)
	}
	if err := mgr.GetFieldIndexer().IndexField(ctx, &v1alpha1.WorkItem{}, indexSource, indexItemBySource); err != nil {
		return fmt.Errorf("indexing WorkItems by source: %w", err)
	}
	r.feeds = &feedRegistry{
		dynamic:    dynamicClient,
		metadata:   metadataClient,
		discovery:  discoveryClient,
		prometheus: r.Prometheus,
		clock:      r.Clock,
		toStart:    make(chan *feed),
		byKey:      map[feedKey]*feed{},
	}
	controller := ctrl.NewControllerManagedBy(mgr).
		Named("workitemsource").
		// Status changes count too: a reconcile that compared with a stale status must be repeated.
		For(&v1alpha1.WorkItemSource{}).
		Watches(&v1alpha1.WorkItemSource{}, handler.Funcs{UpdateFunc: r.onSourceUpdate, DeleteFunc: r.onSourceDelete}).
		Watches(&v1alpha1.WorkItem{}, handler.EnqueueRequestsFromMapFunc(mapItemToObject), builder.WithPredicates(relevantItemChanges)).
		WatchesRawSource(crsource.Func(r.startFeeds)).
		WithOptions(kube.ControllerOptions(workers))
	for _, changes := range r.Classes.Watch(r.listHeirs) {
		controller = controller.WatchesRawSource(changes)
	}
	return controller.Complete(r)
}

type requestQueue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// onSourceUpdate enqueues the objects that a source's twins have left to it, once its spec is no longer theirs.
func (r *Reconciler) onSourceUpdate(ctx context.Context, e event.UpdateEvent, queue requestQueue) {
	before := e.ObjectOld.(*v1alpha1.WorkItemSource)
	after := e.ObjectNew.(*v1alpha1.WorkItemSource)
	if before.DeletionTimestamp == nil && after.DeletionTimestamp != nil {
		r.onSourceDelete(ctx, event.DeleteEvent{Object: before}, queue)
		return
	}
	if !isSameSpec(before, after) {
		wasTwin := func(peer *v1alpha1.WorkItemSource) bool { return datesource.IsSameSpec(peer, before) }
		r.enqueueObjectsOfPeers(before.Name, wasTwin, queue)
	}
}

// onSourceDelete enqueues the objects whose items another source may adopt.
func (r *Reconciler) onSourceDelete(_ context.Context, e event.DeleteEvent, queue requestQueue) {
	deleted := e.Object.(*v1alpha1.WorkItemSource)
	hasSameResource := func(peer *v1alpha1.WorkItemSource) bool { return formatResource(peer) == formatResource(deleted) }
	r.enqueueObjectsOfPeers(deleted.Name, hasSameResource, queue)
}

// startFeeds connects the feeds to the controller's queue and starts them.
func (r *Reconciler) startFeeds(ctx context.Context, queue requestQueue) error {
	r.queue = queue
	r.feeds.onStateChange = func(source string) { queue.Add(newSourceRequest(source)) }
	r.feeds.onObjectChange = r.enqueueAffectedObjects
	go r.feeds.run(ctx)
	return nil
}

// enqueueAffectedObjects enqueues a changed object for one subscribed source. For a namespace, it also enqueues the
// objects in it.
func (r *Reconciler) enqueueAffectedObjects(source string, kind schema.GroupVersionResource, object *unstructured.Unstructured) {
	state := r.getState(source)
	if state == nil || len(state.objects) == 0 {
		return // The source enqueues all objects when it starts.
	}
	if kind == state.objects[0].kind {
		kube.EnqueueLowestPriority(r.queue, state.objectRequest(object))
	}
	if kind == namespaces {
		if state.objects[0].namespace != "" {
			r.queue.AddAfter(newSourceRequest(source), debounceDelay) // The status reports listed namespaces that do not exist.
		}
		for _, member := range state.listObjects(object.GetName()) {
			kube.EnqueueLowestPriority(r.queue, state.objectRequest(member))
		}
	}
}

func newSourceRequest(source string) ctrl.Request {
	return ctrl.Request{Name: source}
}

// newObjectRequest returns the request for an object's items. namespace is the namespace of the items.
func newObjectRequest(source, namespace, object string) ctrl.Request {
	return ctrl.Request{Namespace: namespace, Name: source + "/" + object}
}

func indexItemBySource(obj client.Object) []string {
	source := obj.GetLabels()[v1alpha1.LabelSource]
	if source == "" {
		return nil
	}
	return []string{
		source, source + "/" + obj.GetAnnotations()[v1alpha1.AnnotationObject], objectUIDKey(obj.GetLabels()[v1alpha1.LabelObjectUID]),
	}
}

// objectUIDKey returns the key of indexSource for an object's items from all sources.
func objectUIDKey(uid string) string { return "/" + uid }

func mapItemToObject(_ context.Context, obj client.Object) []reconcile.Request {
	source := obj.GetLabels()[v1alpha1.LabelSource]
	object := obj.GetAnnotations()[v1alpha1.AnnotationObject]
	if source == "" || object == "" {
		return nil
	}
	return []reconcile.Request{newObjectRequest(source, obj.GetNamespace(), object)}
}

// relevantItemChanges filters out status-only updates, unless the item is cancelled or has lost a provider.
var relevantItemChanges = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		item, ok := e.ObjectNew.(*v1alpha1.WorkItem)
		if !ok {
			return true
		}
		old := e.ObjectOld.(*v1alpha1.WorkItem)
		if item.UID != old.UID || item.Generation != old.Generation {
			return true
		}
		if !equality.Semantic.DeepEqual(item.Spec, old.Spec) {
			return true // An edit after an etcd restore reuses the generation of a lost edit.
		}
		if item.Spec.State == v1alpha1.StateCancelled {
			return true // The status shows when a withdrawn item may be deleted.
		}
		if itemfields.LacksProvider(item) && !itemfields.LacksProvider(old) {
			return true // The template may have the provider's new name.
		}
		return !maps.Equal(item.Labels, old.Labels) || !maps.Equal(item.Annotations, old.Annotations)
	},
}
