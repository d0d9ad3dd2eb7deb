// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
)

// resolveOwnership decides which source has the items of a selected object. It reports whether this one does.
func (s *objectSync) resolveOwnership(ctx context.Context) (isOwner bool, err error) {
	twin, err := s.findOwningTwin(ctx)
	if err != nil {
		return false, err
	}
	if twin != "" {
		s.result.twin = twin
		s.result.hasItem = s.task != nil
		return false, nil
	}
	if err := s.adoptOrphans(ctx); err != nil {
		return false, err
	}
	return true, nil
}

// findOwningTwin returns the name of the twin to which the source leaves the object, or "". A twin is another source with the same
// spec, such as the old name during a rename. The object stays with a source that has items for it, and otherwise goes to the oldest.
func (s *objectSync) findOwningTwin(ctx context.Context) (string, error) {
	if len(s.items) > 0 {
		return "", nil
	}
	own := s.state.source
	oldest := own
	for _, other := range s.sources {
		if other.Name == own.Name || !datesource.IsSameSpec(other, own) {
			continue
		}
		items, err := s.listItems(ctx, other.Name+"/"+s.object.Name, client.InNamespace(s.namespace))
		if err != nil {
			return "", err
		}
		if len(slices.DeleteFunc(items, isBeingDeleted)) > 0 {
			return other.Name, nil
		}
		if apiutil.CompareAge(other, oldest) < 0 {
			oldest = other
		}
	}
	if oldest.Name == own.Name {
		return "", nil
	}
	// The twin may have left the object to this source, whose last item has since been deleted.
	kube.EnqueueLowestPriority(s.queue, newObjectRequest(oldest.Name, s.namespace, s.object.Name))
	return oldest.Name, nil
}

// adoptOrphans takes over the object's items from a deleted source. It returns errStaleCache if it has changed any.
func (s *objectSync) adoptOrphans(ctx context.Context) error {
	tracking, err := s.listItems(ctx, objectUIDKey(s.object.UID), client.InNamespace(s.namespace))
	if err != nil {
		return err
	}
	formerSources := map[string]bool{}
	for _, item := range slices.DeleteFunc(tracking, isBeingDeleted) {
		isLoaded := slices.ContainsFunc(s.items, func(own *v1alpha1.WorkItem) bool { return own.Name == item.Name })
		if s.isItemOfObject(item) && !isLoaded {
			return errStaleCache // Its adoption has reached the cache after loadItems.
		}
		if name := item.Labels[v1alpha1.LabelSource]; !s.hasSource(name) {
			formerSources[name] = true
		}
	}
	for _, name := range slices.Sorted(maps.Keys(formerSources)) {
		orphans, err := s.listItems(ctx, name+"/"+s.object.Name, client.InNamespace(s.namespace))
		if err != nil {
			return err
		}
		orphans = slices.DeleteFunc(orphans, isBeingDeleted)
		changes := s.state.rules.PlanAdoption(s.object, s.task, s.items, orphans, s.Clock.Now())
		if len(changes) == 0 {
			continue
		}
		// The cache can have an item without the item's source.
		former := &v1alpha1.WorkItemSource{}
		err = s.API.Get(ctx, client.ObjectKey{Name: name}, former)
		if kube.IgnoreObjectNotFound(err) != nil {
			return fmt.Errorf("reading WorkItemSource %s: %w", name, err)
		}
		if isGone := err != nil || former.DeletionTimestamp != nil; isGone {
			return s.relabel(ctx, name, changes)
		}
	}
	return nil
}

func (s *objectSync) relabel(ctx context.Context, formerSource string, changes []datesource.Change) error {
	for _, change := range changes {
		patch := client.MergeFromWithOptions(change.From, client.MergeFromWithOptimisticLock{})
		if err := s.Client.Patch(ctx, change.To, patch); err != nil {
			return s.classifyError(change.From, err)
		}
		s.Events.Eventf(change.To, nil, corev1.EventTypeNormal, reasonItemAdopted, actionReconcile,
			"WorkItemSource %s has adopted this item of the deleted source %s", s.state.source.Name, formerSource)
	}
	s.state.recountCapacity(s.namespace)
	return errStaleCache
}

func (s *objectSync) hasSource(name string) bool {
	return slices.ContainsFunc(s.sources, func(src *v1alpha1.WorkItemSource) bool { return src.Name == name })
}

func isBeingDeleted(item *v1alpha1.WorkItem) bool { return item.DeletionTimestamp != nil }

// enqueueObjectsOfPeers enqueues the objects of the other sources that isAffected selects.
func (r *Reconciler) enqueueObjectsOfPeers(changed string, isAffected func(peer *v1alpha1.WorkItemSource) bool, queue requestQueue) {
	r.mu.Lock()
	states := maps.Clone(r.states)
	r.mu.Unlock()
	for name, state := range states {
		if name == changed || !isAffected(state.source) {
			continue
		}
		for _, object := range state.listObjects(corev1.NamespaceAll) {
			kube.EnqueueLowestPriority(queue, state.objectRequest(object))
		}
	}
}
