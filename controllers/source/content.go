// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"context"
	"fmt"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"

	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
)

// cachedObject is one version of an object in a feed. The feed has all objects, because with a selector on the API server, a lost
// label would look like a deletion. It keeps only the content of those that a source selects.
type cachedObject struct {
	// Unstructured has the identity and the labels. For a Namespace it has everything, because any expression can read it.
	*unstructured.Unstructured

	feed *feed
	// content is the whole object, or nil.
	content atomic.Pointer[unstructured.Unstructured]
	// series is set if the object comes from Prometheus. Its content is then only its identity.
	series *datesource.Series
}

// selector reports whether a source selects an object. It reads only the identity and the labels.
type selector func(*unstructured.Unstructured) bool

// toCachedObject is the transform of a feed's informer.
func (fd *feed) toCachedObject(received any) (any, error) {
	if cached, ok := received.(*cachedObject); ok {
		return cached, nil
	}
	object, err := fd.trimObject(received)
	if err != nil {
		return nil, err
	}
	cached := &cachedObject{Unstructured: object, feed: fd}
	if fd.kind != namespaces {
		cached.Unstructured = identityAndLabels(object)
	}
	cached.content.Store(object)
	cached.dropUnselectedContent()
	return cached, nil
}

func identityAndLabels(object *unstructured.Unstructured) *unstructured.Unstructured {
	metadata := map[string]any{}
	for _, field := range []string{"name", "namespace", "uid", "resourceVersion", "creationTimestamp", "labels"} {
		if value, isSet, _ := unstructured.NestedFieldNoCopy(object.Object, "metadata", field); isSet {
			metadata[field] = value
		}
	}
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": object.GetAPIVersion(), "kind": object.GetKind(), "metadata": metadata,
	}}
}

// dropUnselectedContent frees the content unless one of the feed's sources selects the object.
func (c *cachedObject) dropUnselectedContent() {
	if c.feed.kind == namespaces || c.content.Load() == nil {
		return
	}
	c.feed.mu.Lock()
	defer c.feed.mu.Unlock()
	for _, selects := range c.feed.subscribers {
		if selects(c.Unstructured) {
			return
		}
	}
	c.content.Store(nil)
}

// loadContent returns the whole object. It makes a request if the object has become selected without changing, for example through a
// new source or a label on its namespace.
func (f *feedRegistry) loadContent(ctx context.Context, cached *cachedObject) (map[string]any, error) {
	if content := cached.content.Load(); content != nil {
		return content.Object, nil
	}
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	lw := &listWatcher{feeds: f, feed: cached.feed, resource: cached.feed.kind}
	lw.resource.Version = cached.GroupVersionKind().Version
	// The roles of sources allow list, but not get.
	byName := metav1.ListOptions{FieldSelector: fields.OneTermEqualSelector(metav1.ObjectNameField, cached.GetName()).String()}
	page, err := lw.requestPage(ctx, cached.GetNamespace(), byName)
	if err != nil {
		return nil, fmt.Errorf("reading the object: %w", err)
	}
	listed, err := meta.ExtractListWithAlloc(page)
	if err != nil {
		return nil, err
	}
	for _, received := range listed {
		object, err := cached.feed.trimObject(received)
		if err != nil {
			return nil, err
		}
		// With a newer version, the item would move back in time when the watch delivers the versions in between.
		if object.GetName() == cached.GetName() && object.GetResourceVersion() == cached.GetResourceVersion() {
			cached.content.Store(object)
			return object.Object, nil
		}
	}
	return nil, errStaleCache
}
