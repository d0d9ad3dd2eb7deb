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

// sourceState is one generation of a source at work.
type sourceState struct {
	source *v1alpha1.WorkItemSource
	rules  *datesource.Source
	// compileError is why the rules cannot be read.
	compileError error
	// objects and namespaces are the feeds that the source reads; nil while it is suspended, or if there
	// is a mistake.
	objects, namespaces *feed

	// Only reconciles of the source itself use the next three fields, and those never overlap.

	// editError is the result of datesource.Source.CheckEdit. While it is set, no object is reconciled.
	editError error
	// isInitialized is set once the Ready condition was something other than ReadingObjects.
	isInitialized bool
	// lastStatusWrite is when the status was written last.
	lastStatusWrite time.Time

	mu sync.Mutex
	// started tells that all objects are being looked at, or have been. left has those that have not.
	started bool
	pending map[types.NamespacedName]struct{}
	// results has the result of each selected or failing object, by its request.
	results map[types.NamespacedName]objectResult
	// uncached has the items that the API server has, and that may not be in the cache yet, each with the UID of
	// its object.
	uncached map[types.NamespacedName]string
	// namespaceStates has what is known of each namespace that items are made in.
	namespaceStates map[string]*namespaceState
}

// namespaceState is what is known of the items of a source in one namespace. The mutex of the work guards all but asking.
type namespaceState struct {
	// listMu is held while the API server is asked which items there are, and asked is when that was.
	listMu   sync.Mutex
	lastList time.Time
	// remaining is how many more there may be, as far as is known.
	remaining int
}

// hasSynced tells whether all objects are known.
func (st *sourceState) hasSynced() bool {
	return st.objects != nil && st.objects.informer.HasSynced() && st.namespaces.informer.HasSynced()
}

// watchFailure returns why the objects or their namespaces may be out of date.
func (st *sourceState) watchFailure() watchFailure {
	if st.objects == nil {
		return watchFailure{}
	}
	return cmp.Or(st.objects.currentFailure(), st.namespaces.currentFailure())
}

// hasStarted reports whether objects may be reconciled.
func (st *sourceState) hasStarted() bool {
	st.mu.Lock()
	defer st.mu.Unlock()
	return st.started
}

func (st *sourceState) markStarted() {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.started = true
}

// requestResync has all objects looked at once more.
func (st *sourceState) requestResync() {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.started = false
	clear(st.namespaceStates) // Another process may have made items meanwhile.
}

// setPending notes what has to be looked at.
func (st *sourceState) setPending(requests map[types.NamespacedName]struct{}) {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.pending = requests
}

func (st *sourceState) recordResult(request types.NamespacedName, result objectResult) {
	st.mu.Lock()
	defer st.mu.Unlock()
	delete(st.pending, request)
	delete(st.results, request)
	if result.isSelected || result.err != nil {
		st.results[request] = result
	}
}

// listObjects returns the objects in a namespace, or all objects.
func (st *sourceState) listObjects(namespace string) []*unstructured.Unstructured {
	if st.objects == nil {
		return nil
	}
	found := st.objects.informer.GetIndexer().List()
	if namespace != "" {
		// The index exists.
		found, _ = st.objects.informer.GetIndexer().ByIndex(cache.NamespaceIndex, namespace)
	}
	out := make([]*unstructured.Unstructured, 0, len(found))
	for _, fd := range found {
		if object, ok := fd.(*unstructured.Unstructured); ok {
			out = append(out, object)
		}
	}
	return out
}

// itemNamespace is the namespace of an object's item; empty if nobody has named one.
func (st *sourceState) itemNamespace(object *unstructured.Unstructured) string {
	switch {
	case object.GetNamespace() != "":
		return object.GetNamespace()
	case st.source.Spec.ItemNamespace == "" && st.objects.kind == namespaces:
		return object.GetName()
	}
	return st.source.Spec.ItemNamespace
}

// objectRequest is for the items of an object.
func (st *sourceState) objectRequest(object *unstructured.Unstructured) ctrl.Request {
	return newObjectRequest(st.source.Name, st.itemNamespace(object), object.GetName())
}

// findObject returns the object whose items are in a namespace; nil if it is gone.
func (st *sourceState) findObject(namespace, name string) *unstructured.Unstructured {
	if object := st.objects.getObject(namespace, name); object != nil {
		return object
	}
	if object := st.objects.getObject("", name); object != nil && st.itemNamespace(object) == namespace {
		return object
	}
	return nil
}

// toRuleObject returns an object as the rules see it.
func (st *sourceState) toRuleObject(object *unstructured.Unstructured) *datesource.Object {
	out := &datesource.Object{
		Content: object.Object, Name: object.GetName(), UID: string(object.GetUID()), Labels: object.GetLabels(),
		Namespace: map[string]any{},
	}
	namespace := object
	if st.objects.kind != namespaces {
		namespace = st.namespaces.getObject("", object.GetNamespace())
	}
	if namespace != nil {
		out.Namespace, out.NamespaceLabels = namespace.Object, namespace.GetLabels()
	}
	return out
}

// namespaceState returns what is known of a namespace. The caller holds the mutex.
func (st *sourceState) namespaceState(namespace string) *namespaceState {
	if st.namespaceStates[namespace] == nil {
		st.namespaceStates[namespace] = &namespaceState{}
	}
	return st.namespaceStates[namespace]
}

// markCached notes that the cache has these items.
func (st *sourceState) markCached(items []*v1alpha1.WorkItem) {
	st.mu.Lock()
	defer st.mu.Unlock()
	for i := range items {
		delete(st.uncached, client.ObjectKeyFromObject(items[i]))
	}
}

// listUncached returns the items of an object that may exist without being in the cache.
func (st *sourceState) listUncached(namespace, uid string) []types.NamespacedName {
	st.mu.Lock()
	defer st.mu.Unlock()
	var items []types.NamespacedName
	for item, objectUID := range st.uncached {
		if objectUID == uid && item.Namespace == namespace {
			items = append(items, item)
		}
	}
	return items
}
