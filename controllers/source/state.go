// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"slices"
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

// sourceState is the in-memory state of one generation of a source.
type sourceState struct {
	source *v1alpha1.WorkItemSource
	rules  *datesource.Source
	// compileError is set if the source's spec is invalid.
	compileError error
	// isSecretDataDenied is set if the source needs --read-tls-secrets, and that is not set.
	isSecretDataDenied bool
	// lacksPrometheus is set if the source needs --prometheus-url, and that is not set.
	lacksPrometheus bool
	// objects has one feed for all namespaces, or one for each of spec.certificates.namespaces. Like namespaces, it is nil
	// if the source is suspended, invalid or not allowed.
	objects    []*feed
	namespaces *feed

	// Only reconciles of the source itself use the next four fields, and those never overlap.

	// editError is the result of datesource.Source.CheckEdit. While it is set, no object is reconciled.
	editError error
	// hasSelectorTypo is the result of isSelectionMistyped, and has the same effect.
	hasSelectorTypo bool
	// isInitialized is set once the Ready condition was something other than ReadingObjects.
	isInitialized bool
	// lastStatusWrite is used to rate-limit status writes.
	lastStatusWrite time.Time

	mu sync.Mutex
	// started is set when the source enqueues all its objects. pending holds those that are not reconciled yet.
	started bool
	pending map[types.NamespacedName]struct{}
	// results has the result of each selected, missing or failing object, by its request.
	results map[types.NamespacedName]objectResult
	// uncached maps items that exist on the API server, but may not be cached yet, to the name of their object.
	uncached map[types.NamespacedName]string
	// namespaceStates has an entry for each namespace in which the source creates items.
	namespaceStates map[string]*namespaceState
}

// namespaceState tracks a source's items in one namespace. sourceState.mu guards all fields except listMu.
type namespaceState struct {
	// listMu is held while items are listed from the API server, and lastList is the time of the latest list.
	listMu   sync.Mutex
	lastList time.Time
	// remaining is the estimated number of items that still fit under spec.limitPerNamespace.
	remaining int
}

// listFeeds returns all feeds that the source reads.
func (st *sourceState) listFeeds() []*feed {
	if st.namespaces == nil {
		return nil
	}
	return append(slices.Clip(st.objects), st.namespaces)
}

// hasSynced reports whether the source has feeds, and all of them have synced.
func (st *sourceState) hasSynced() bool {
	if st.objects == nil {
		return false
	}
	for _, fd := range st.listFeeds() {
		if !cache.IsDone(fd.informer.HasSyncedChecker()) {
			return false
		}
	}
	return true
}

// watchFailure returns why the objects or their namespaces may be out of date.
func (st *sourceState) watchFailure() watchFailure {
	for _, fd := range st.listFeeds() {
		if failure := fd.currentFailure(); failure.reason != "" {
			return failure
		}
	}
	return watchFailure{}
}

// mayBeStale reports whether an object in a namespace, or its date, may have returned unnoticed.
func (st *sourceState) mayBeStale(namespace string) bool {
	return slices.ContainsFunc(st.listFeeds(), func(fd *feed) bool {
		if fd.namespace != "" && fd.namespace != namespace {
			return false
		}
		reason := fd.currentFailure().reason
		return reason != "" && reason != v1alpha1.ReasonKindNotInstalled
	})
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

// requestResync makes the next reconcile of the source enqueue all objects again.
func (st *sourceState) requestResync() {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.started = false
	clear(st.namespaceStates) // Another replica may have created items in the meantime.
}

// setPending records the object requests that are waiting to be reconciled.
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
	if result.isSelected || result.isMissing || result.err != nil {
		st.results[request] = result
	}
}

// listObjects returns the identities of the objects in a namespace, or all of them if namespace is empty.
func (st *sourceState) listObjects(namespace string) []*unstructured.Unstructured {
	var out []*unstructured.Unstructured
	for _, fd := range st.objects {
		for _, object := range fd.listObjects(namespace) {
			out = append(out, object.Unstructured)
		}
	}
	return out
}

// itemNamespace returns the namespace for an object's items. It is empty if a cluster-scoped object needs
// spec.itemNamespace and that is not set.
func (st *sourceState) itemNamespace(object *unstructured.Unstructured) string {
	switch {
	case object.GetNamespace() != "":
		return object.GetNamespace()
	case st.source.Spec.ItemNamespace == "" && st.objects[0].kind == namespaces:
		return object.GetName()
	}
	return st.source.Spec.ItemNamespace
}

// objectRequest returns the request that syncs an object's items.
func (st *sourceState) objectRequest(object *unstructured.Unstructured) ctrl.Request {
	return newObjectRequest(st.source.Name, st.itemNamespace(object), object.GetName())
}

// findObject returns the object whose items are in a namespace; nil if it is gone.
func (st *sourceState) findObject(namespace, name string) *cachedObject {
	for _, fd := range st.objects {
		if object := fd.getObject(namespace, name); object != nil {
			return object
		}
		if object := fd.getObject("", name); object != nil && st.itemNamespace(object.Unstructured) == namespace {
			return object
		}
	}
	return nil
}

// selects is the source's selector for its feeds.
func (st *sourceState) selects(object *unstructured.Unstructured) bool {
	labelled := &datesource.Object{Labels: object.GetLabels()}
	if namespace := st.namespaces.getObject("", object.GetNamespace()); namespace != nil {
		labelled.NamespaceLabels = namespace.GetLabels()
	}
	return st.rules.Selects(labelled)
}

// toRuleObject converts an object and its namespace to the input of the datesource rules. Before an expression runs, Content
// must be replaced with the result of loadContent.
func (st *sourceState) toRuleObject(object *cachedObject) *datesource.Object {
	out := &datesource.Object{
		Content: object.Object, Name: object.GetName(), UID: string(object.GetUID()), Labels: object.GetLabels(),
		CreationTime: object.GetCreationTimestamp().Time, Namespace: map[string]any{}, Series: object.series,
	}
	namespace := object
	if st.objects[0].kind != namespaces {
		namespace = st.namespaces.getObject("", object.GetNamespace())
	}
	if namespace != nil {
		out.Namespace = namespace.Object
		out.NamespaceLabels = namespace.GetLabels()
	}
	return out
}

// namespaceState returns the state of a namespace, creating it if necessary. The caller must hold mu.
func (st *sourceState) namespaceState(namespace string) *namespaceState {
	if st.namespaceStates[namespace] == nil {
		st.namespaceStates[namespace] = &namespaceState{}
	}
	return st.namespaceStates[namespace]
}

// markCached records that the items have appeared in the cache.
func (st *sourceState) markCached(items []*v1alpha1.WorkItem) {
	st.mu.Lock()
	defer st.mu.Unlock()
	for i := range items {
		delete(st.uncached, client.ObjectKeyFromObject(items[i]))
	}
}

// listUncached returns the items of an object that may exist without being in the cache.
func (st *sourceState) listUncached(namespace, object string) []types.NamespacedName {
	st.mu.Lock()
	defer st.mu.Unlock()
	var items []types.NamespacedName
	for item, tracked := range st.uncached {
		if tracked == object && item.Namespace == namespace {
			items = append(items, item)
		}
	}
	return items
}
