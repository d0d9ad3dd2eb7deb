// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"context"
	"fmt"
	"maps"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// createItem creates the item of a task, unless the API server already has one that is not in the cache.
func (s *objectSync) createItem(ctx context.Context, task *datesource.Task) error {
	isStale, err := s.hasUncachedItem(ctx)
	if err != nil {
		return err
	}
	if isStale {
		return errStaleCache
	}
	taken := map[string]bool{}
	for _, item := range s.items {
		taken[item.Name] = true
	}
	for {
		item := s.state.rules.NewItem(s.object, task, s.namespace, func(name string) bool { return taken[name] })
		fits, err := s.reserveCapacity(ctx, item)
		if err != nil {
			return err
		}
		if !fits {
			return errLimitReached
		}
		err = s.Client.Create(ctx, item)
		if err == nil {
			return nil
		}
		s.state.releaseReservation(client.ObjectKeyFromObject(item))
		if !apierrors.IsAlreadyExists(err) {
			hint := conditions.ExemptionHint(conditions.WorkItems, err.Error())
			return fmt.Errorf("creating the WorkItem: %w%s%s", err, hint, s.quotaHint(ctx, err))
		}
		found := &v1alpha1.WorkItem{}
		if err := s.API.Get(ctx, client.ObjectKeyFromObject(item), found); err != nil {
			return s.classifyError(item, err)
		}
		if !s.isItemOfObject(found) {
			taken[item.Name] = true
			continue // Try the next name.
		}
		if found.DeletionTimestamp != nil {
			return fmt.Errorf("WorkItem %s is being deleted and still has finalizers", found.Name)
		}
		return errStaleCache // Another replica created it, or it was restored from a backup.
	}
}

// isItemOfObject reports whether this source created an item for the object, or for a deleted one with the same name.
func (s *objectSync) isItemOfObject(item *v1alpha1.WorkItem) bool {
	return item.Labels[v1alpha1.LabelSource] == s.state.source.Name && item.Annotations[v1alpha1.AnnotationObject] == s.object.Name
}

// relistInterval is how long a live list of a namespace's items is reused. This process tracks the items that it
// creates in the meantime; only another leader or a restore can add others.
const relistInterval = time.Minute

// hasUncachedItem reports whether the API server has an item of the object that is not in the cache. It starts from
// one list per namespace, because a list per object gets slower as the number of items grows.
func (s *objectSync) hasUncachedItem(ctx context.Context) (bool, error) {
	if err := s.findUncachedItems(ctx); err != nil {
		return false, err
	}
	for _, key := range s.state.listUncached(s.namespace, s.object.Name) {
		item := &v1alpha1.WorkItem{}
		if err := s.API.Get(ctx, key, item); kube.IgnoreObjectNotFound(err) != nil {
			return false, fmt.Errorf("reading WorkItem %s: %w", key.Name, err)
		}
		if s.isItemOfObject(item) {
			return true, nil
		}
		s.state.releaseReservation(key) // The item was deleted or relabelled.
	}
	return false, nil
}

// findUncachedItems records the source's items in the namespace that are not in the cache.
func (s *objectSync) findUncachedItems(ctx context.Context) error {
	s.state.mu.Lock()
	ns := s.state.namespaceState(s.namespace)
	s.state.mu.Unlock()
	ns.listMu.Lock()
	defer ns.listMu.Unlock()
	now := s.Clock.Now()
	if !ns.lastList.IsZero() && now.Sub(ns.lastList) < relistInterval {
		return nil
	}
	live, err := s.listLiveItems(ctx)
	if err != nil {
		return err
	}
	cached, err := s.listCachedItems(ctx, s.state.source.Name, client.InNamespace(s.namespace))
	if err != nil {
		return err
	}
	for i := range cached {
		delete(live, client.ObjectKeyFromObject(&cached[i]))
	}
	s.state.mu.Lock()
	defer s.state.mu.Unlock()
	maps.Copy(s.state.uncached, live)
	ns.lastList = now
	ns.remaining = 0 // The next reservation recounts.
	return nil
}

// listLiveItems returns the source's items in the namespace from the API server, each with the name of its object.
func (s *objectSync) listLiveItems(ctx context.Context) (map[types.NamespacedName]string, error) {
	labelled := client.MatchingLabels{v1alpha1.LabelSource: s.state.source.Name}
	all := map[types.NamespacedName]string{}
	next := ""
	for {
		page := &metav1.PartialObjectMetadataList{}
		page.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("WorkItemList"))
		err := s.API.List(ctx, page, client.InNamespace(s.namespace), labelled, client.Limit(pageSize), client.Continue(next))
		if err != nil {
			return nil, fmt.Errorf("listing the WorkItems of the source: %w", err)
		}
		for i := range page.Items {
			item := &page.Items[i]
			all[client.ObjectKeyFromObject(item)] = item.Annotations[v1alpha1.AnnotationObject]
		}
		next = page.Continue
		if next == "" {
			return all, nil
		}
	}
}

// pageSize is the page size for listing items from the API server.
const pageSize = 500

// reserveCapacity counts an item towards the namespace's limit, and reports whether it fits. It recounts the existing items
// only when the namespace seems full or was just listed.
func (s *objectSync) reserveCapacity(ctx context.Context, item *v1alpha1.WorkItem) (bool, error) {
	s.state.mu.Lock()
	defer s.state.mu.Unlock()
	ns := s.state.namespaceState(s.namespace)
	if ns.remaining <= 0 {
		items, err := s.listCachedItems(ctx, s.state.source.Name, client.InNamespace(s.namespace))
		if err != nil {
			return false, err
		}
		remaining := int(s.state.source.Spec.LimitPerNamespace)
		for i := range items {
			delete(s.state.uncached, client.ObjectKeyFromObject(&items[i]))
			if deadline.Of(&items[i]).IsActive() {
				remaining--
			}
		}
		for other := range s.state.uncached {
			if other.Namespace == s.namespace {
				remaining--
			}
		}
		ns.remaining = remaining
		if remaining <= 0 {
			return false, nil
		}
	}
	ns.remaining--
	s.state.uncached[client.ObjectKeyFromObject(item)] = s.object.Name
	return true, nil
}

// recountCapacity makes the next reservation count the items of a namespace.
func (st *sourceState) recountCapacity(namespace string) {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.namespaceState(namespace).remaining = 0
}

// releaseReservation undoes reserveCapacity.
func (st *sourceState) releaseReservation(item types.NamespacedName) {
	st.mu.Lock()
	defer st.mu.Unlock()
	delete(st.uncached, item)
	if ns := st.namespaceState(item.Namespace); ns.remaining > 0 { // Otherwise the next reservation recounts.
		ns.remaining++
	}
}
