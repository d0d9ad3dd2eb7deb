// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// backfillRevisions is the number of revisions that are listed before a watch is tried again. Under load, revisions
// arise faster than they can be listed, but only those before the restart are unavailable to a watch.
const backfillRevisions = 20

// backfill records some of the changes to one kind after the revision from, and returns the last revision that it
// covered. A restarted API server has no earlier events, so a watch that requests them fails as expired. etcd still has
// every version, so the missed changes are listed revision by revision.
func (r *Recorder) backfill(ctx context.Context, list client.ObjectList, from string) (to string, err error) {
	now, err := r.listAt(ctx, list, "", metav1.NamespaceAll)
	if err != nil {
		return "", err
	}
	namespaces, err := r.recordedNamespaces(now)
	if err != nil {
		return "", err
	}
	first, err1 := strconv.ParseUint(from, 10, 64)
	latest, err2 := strconv.ParseUint(now.GetResourceVersion(), 10, 64)
	if err1 != nil || err2 != nil {
		return "", fmt.Errorf("the revisions %q and %q are not numbers", from, now.GetResourceVersion())
	}
	last := min(first+backfillRevisions, latest)
	for _, namespace := range namespaces {
		if err := r.backfillNamespace(ctx, list, namespace, first, last); err != nil {
			return "", err
		}
	}
	return strconv.FormatUint(last, 10), nil
}

// backfillNamespace records the changes in one namespace between two revisions.
func (r *Recorder) backfillNamespace(ctx context.Context, list client.ObjectList, namespace string, first, last uint64) error {
	before := map[id]client.Object{}
	for revision := first; revision <= last; revision++ {
		at := strconv.FormatUint(revision, 10)
		then, err := r.listAt(ctx, list, at, namespace)
		if err != nil {
			return err
		}
		there := map[id]client.Object{}
		if err := meta.EachListItem(then, func(o runtime.Object) error {
			obj, ok := o.(client.Object)
			if !ok {
				return fmt.Errorf("%T is not an object", o)
			}
			there[idOf(obj)] = obj
			if revision == first || obj.GetResourceVersion() != at {
				return nil
			}
			return r.add(obj, false)
		}); err != nil {
			return err
		}
		for k, obj := range before {
			if there[k] == nil {
				if err := r.addDeletion(obj, at); err != nil {
					return err
				}
			}
		}
		before = there
	}
	return nil
}

// recordedNamespaces returns the namespaces that are being recorded, plus new ones in the list. It skips forgotten namespaces,
// because they may be large and each revision costs a list request.
func (r *Recorder) recordedNamespaces(now client.ObjectList) ([]string, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	out := map[string]bool{}
	for namespace, h := range r.namespaces {
		out[namespace] = h != nil
	}
	if err := meta.EachListItem(now, func(o runtime.Object) error {
		obj, ok := o.(client.Object)
		if !ok {
			return fmt.Errorf("%T is not an object", o)
		}
		if _, known := out[obj.GetNamespace()]; !known {
			out[obj.GetNamespace()] = true
		}
		return nil
	}); err != nil {
		return nil, err
	}
	maps.DeleteFunc(out, func(_ string, wanted bool) bool { return !wanted })
	return slices.Sorted(maps.Keys(out)), nil
}

// addDeletion records that an object was deleted at a revision.
func (r *Recorder) addDeletion(obj client.Object, at string) error {
	gone, ok := obj.DeepCopyObject().(client.Object)
	if !ok {
		return fmt.Errorf("%T is not an object", obj)
	}
	gone.SetResourceVersion(at)
	return r.add(gone, true)
}

// listAt lists one kind in a namespace at a revision, or at the latest one if revision is empty.
func (r *Recorder) listAt(ctx context.Context, like client.ObjectList, revision, namespace string) (client.ObjectList, error) {
	list, ok := like.DeepCopyObject().(client.ObjectList)
	if !ok {
		return nil, fmt.Errorf("%T is not a list", like)
	}
	options := &client.ListOptions{Namespace: namespace}
	if revision != "" {
		options.Raw = &metav1.ListOptions{ResourceVersion: revision, ResourceVersionMatch: metav1.ResourceVersionMatchExact}
	}
	if err := r.client.List(ctx, list, options, selector(list)); err != nil {
		return nil, fmt.Errorf("listing %T at revision %q: %w", list, revision, err)
	}
	return list, nil
}
