// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"cmp"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
)

// work is one generation of a source at work.
type work struct {
	source *v1alpha1.WorkItemSource
	rules  *datesource.Source
	// mistake is why the rules cannot be read.
	mistake error
	// objects and namespaces are the feeds that the source reads; nil while it is suspended, or if there
	// is a mistake.
	objects, namespaces *feed

	// Only reconciles of the source itself use the next three fields, and those never overlap.

	// editError is the result of datesource.Source.CheckEdit. While it is set, no object is reconciled.
	editError error
	// isInitialized is set once the Ready condition was something other than ReadingObjects.
	isInitialized bool
	// reported is when the status was written last.
	reported time.Time

	mu sync.Mutex
	// begun tells that all objects are being looked at, or have been. left has those that have not.
	begun bool
	left  map[types.NamespacedName]struct{}
	// results has the result of each selected or failing object, by its request.
	results map[types.NamespacedName]objectResult
	// unseen has the items that the API server has, and that may not be in the cache yet, each with the UID of
	// its object.
	unseen map[types.NamespacedName]string
	// places has what is known of each namespace that items are made in.
	places map[string]*place
}

// place is what is known of the items of a source in one namespace. The mutex of the work guards all but asking.
type place struct {
	// asking is held while the API server is asked which items there are, and asked is when that was.
	asking sync.Mutex
	asked  time.Time
	// room is how many more there may be, as far as is known.
	room int
}

// ready tells whether all objects are known.
func (w *work) ready() bool {
	return w.objects != nil && w.objects.informer.HasSynced() && w.namespaces.informer.HasSynced()
}

// watchFailure returns why the objects or their namespaces may be out of date.
func (w *work) watchFailure() watchFailure {
	if w.objects == nil {
		return watchFailure{}
	}
	return cmp.Or(w.objects.currentFailure(), w.namespaces.currentFailure())
}

// hasBegun reports whether objects may be reconciled.
func (w *work) hasBegun() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.begun
}

func (w *work) markBegun() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.begun = true
}

// again has all objects looked at once more.
func (w *work) again() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.begun = false
	clear(w.places) // Another process may have made items meanwhile.
}

// expect notes what has to be looked at.
func (w *work) expect(all map[types.NamespacedName]struct{}) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.left = all
}

func (w *work) recordResult(request types.NamespacedName, result objectResult) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.left, request)
	delete(w.results, request)
	if result.isSelected || result.err != nil {
		w.results[request] = result
	}
}

// in returns the objects in a namespace, or all objects.
func (w *work) in(namespace string) []*unstructured.Unstructured {
	if w.objects == nil {
		return nil
	}
	found := w.objects.informer.GetIndexer().List()
	if namespace != "" {
		// The index exists.
		found, _ = w.objects.informer.GetIndexer().ByIndex(cache.NamespaceIndex, namespace)
	}
	out := make([]*unstructured.Unstructured, 0, len(found))
	for _, one := range found {
		if object, ok := one.(*unstructured.Unstructured); ok {
			out = append(out, object)
		}
	}
	return out
}

// home is the namespace of an object's item; empty if nobody has named one.
func (w *work) home(object *unstructured.Unstructured) string {
	switch {
	case object.GetNamespace() != "":
		return object.GetNamespace()
	case w.source.Spec.ItemNamespace == "" && w.objects.kind == namespaces:
		return object.GetName()
	}
	return w.source.Spec.ItemNamespace
}

// request is for the items of an object.
func (w *work) request(object *unstructured.Unstructured) ctrl.Request {
	return requestAbout(w.source.Name, w.home(object), object.GetName())
}

// find returns the object whose items are in a namespace; nil if it is gone.
func (w *work) find(namespace, name string) *unstructured.Unstructured {
	if object := w.objects.get(namespace, name); object != nil {
		return object
	}
	if object := w.objects.get("", name); object != nil && w.home(object) == namespace {
		return object
	}
	return nil
}

// describe returns an object as the rules see it.
func (w *work) describe(object *unstructured.Unstructured) *datesource.Object {
	out := &datesource.Object{
		Content: object.Object, Name: object.GetName(), UID: string(object.GetUID()), Labels: object.GetLabels(),
		Namespace: map[string]any{},
	}
	surroundings := object
	if w.objects.kind != namespaces {
		surroundings = w.namespaces.get("", object.GetNamespace())
	}
	if surroundings != nil {
		out.Namespace, out.NamespaceLabels = surroundings.Object, surroundings.GetLabels()
	}
	return out
}

// place returns what is known of a namespace. The caller holds the mutex.
func (w *work) place(namespace string) *place {
	if w.places[namespace] == nil {
		w.places[namespace] = &place{}
	}
	return w.places[namespace]
}

// sees notes that the cache has these items.
func (w *work) sees(items []*v1alpha1.WorkItem) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for i := range items {
		delete(w.unseen, client.ObjectKeyFromObject(items[i]))
	}
}

// listUnseen returns the items of an object that may exist without being in the cache.
func (w *work) listUnseen(namespace, uid string) []types.NamespacedName {
	w.mu.Lock()
	defer w.mu.Unlock()
	var items []types.NamespacedName
	for item, objectUID := range w.unseen {
		if objectUID == uid && item.Namespace == namespace {
			items = append(items, item)
		}
	}
	return items
}
