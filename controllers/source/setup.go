// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"context"
	"fmt"
	"maps"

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
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	crsource "sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/kube/leaderelection"
)

const (
	// indexSource finds the items of a source by its name, and those of one of its objects by both
	// names, with a slash between them.
	indexSource = "metadata.labels.source"
	// workers is how many requests are processed at once.
	workers = 8
)

// SetupWithManager adds the reconciler, its index and its watches to a manager. With an election, the
// reconciler works only while this replica leads. election is nil if there is none.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, election *leaderelection.Election) error {
	httpClient := kube.WithoutRetries(mgr.GetHTTPClient())
	dynamicClient, err := dynamic.NewForConfigAndClient(mgr.GetConfig(), httpClient)
	if err != nil {
		return fmt.Errorf("making a client for objects of any kind: %w", err)
	}
	metadataClient, err := metadata.NewForConfigAndClient(mgr.GetConfig(), httpClient)
	if err != nil {
		return fmt.Errorf("making a client for metadata: %w", err)
	}
	discoveryClient, err := discovery.NewDiscoveryClientForConfigAndClient(mgr.GetConfig(), httpClient)
	if err != nil {
		return fmt.Errorf("creating a discovery client: %w", err)
	}
	if err := mgr.GetFieldIndexer().IndexField(ctx, &v1alpha1.WorkItem{}, indexSource, indexItemBySource); err != nil {
		return fmt.Errorf("indexing WorkItems by source: %w", err)
	}
	r.feeds = &feedRegistry{dynamic: dynamicClient, metadata: metadataClient, discovery: discoveryClient, clock: r.clock, toStart: make(chan *feed), byKind: map[schema.GroupVersionResource]*feed{}}
	controller := ctrl.NewControllerManagedBy(mgr).
		Named("workitemsource").
		// Status changes count too: a reconcile that compared with a stale status must be repeated.
		For(&v1alpha1.WorkItemSource{}).
		Watches(&v1alpha1.WorkItem{}, handler.EnqueueRequestsFromMapFunc(mapItemToObject), builder.WithPredicates(relevantItemChanges)).
		WatchesRawSource(crsource.Func(r.startFeeds)).
		WithOptions(kube.ControllerOptions(workers))
	if election == nil {
		return controller.Complete(r)
	}
	return controller.WatchesRawSource(election.EachTerm(r.resyncSources)).Complete(election.Only(r))
}

// startFeeds has the feeds fill the queue.
func (r *Reconciler) startFeeds(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	r.queue = queue
	r.feeds.onStateChange = func(source string) { queue.Add(newSourceRequest(source)) }
	r.feeds.onObjectChange = r.enqueueAffectedObjects
	go r.feeds.run(ctx)
	return nil
}

// enqueueAffectedObjects has the items looked at that a change of an object may concern. source is one of those that read
// its kind.
func (r *Reconciler) enqueueAffectedObjects(source string, kind schema.GroupVersionResource, object *unstructured.Unstructured) {
	state := r.getState(source)
	if state == nil || state.objects == nil {
		return // Once it is at work, it looks at all objects.
	}
	if kind == state.objects.kind {
		kube.AskLater(r.queue, state.objectRequest(object))
	}
	if kind == namespaces {
		for _, member := range state.listObjects(object.GetName()) {
			kube.AskLater(r.queue, state.objectRequest(member))
		}
	}
}

// resyncSources lists all sources for a new leader. Their objects are looked at again, because requests
// were dropped meanwhile.
func (r *Reconciler) resyncSources(ctx context.Context) []ctrl.Request {
	var list v1alpha1.WorkItemSourceList
	if err := r.client.List(ctx, &list, client.UnsafeDisableDeepCopy); err != nil { // A cache that has started makes no request.
		logf.FromContext(ctx).Error(err, "Could not list the WorkItemSources that the new leader has to process")
		return nil
	}
	out := make([]ctrl.Request, 0, len(list.Items))
	for i := range list.Items {
		if state := r.getState(list.Items[i].Name); state != nil {
			state.requestResync()
		}
		out = append(out, newSourceRequest(list.Items[i].Name))
	}
	return out
}

func newSourceRequest(source string) ctrl.Request {
	return ctrl.Request{NamespacedName: client.ObjectKey{Name: source}}
}

// newObjectRequest is for the items of an object, in their namespace.
func newObjectRequest(source, namespace, object string) ctrl.Request {
	return ctrl.Request{NamespacedName: client.ObjectKey{Namespace: namespace, Name: source + "/" + object}}
}

func indexItemBySource(obj client.Object) []string {
	source := obj.GetLabels()[v1alpha1.LabelSource]
	if source == "" {
		return nil
	}
	return []string{source, source + "/" + obj.GetAnnotations()[v1alpha1.AnnotationObject]}
}

func mapItemToObject(_ context.Context, obj client.Object) []reconcile.Request {
	source, object := obj.GetLabels()[v1alpha1.LabelSource], obj.GetAnnotations()[v1alpha1.AnnotationObject]
	if source == "" || object == "" {
		return nil
	}
	return []reconcile.Request{newObjectRequest(source, obj.GetNamespace(), object)}
}

// relevantItemChanges passes the changes of an item but those of the status of one that is not cancelled.
var relevantItemChanges = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		item, ok := e.ObjectNew.(*v1alpha1.WorkItem)
		return !ok || item.Generation != e.ObjectOld.GetGeneration() || item.Spec.State == v1alpha1.StateCancelled ||
			!maps.Equal(item.Labels, e.ObjectOld.GetLabels()) || !maps.Equal(item.Annotations, e.ObjectOld.GetAnnotations())
	},
}
