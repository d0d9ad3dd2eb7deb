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

// An API server that was started anew knows no events from before. A watch that asks for
// such ends as expired, and what it missed is read revision by revision: etcd still has
// every version.

// bridge records what happened to one kind after the revision from, and returns the
// revision up to which it did.
func (r *Recorder) bridge(ctx context.Context, list client.ObjectList, from string) (to string, err error) {
	now, err := r.listAt(ctx, list, "", metav1.NamespaceAll)
	if err != nil {
		return "", err
	}
	namespaces, err := r.remembered(now)
	if err != nil {
		return "", err
	}
	to = now.GetResourceVersion()
	first, err1 := strconv.ParseUint(from, 10, 64)
	last, err2 := strconv.ParseUint(to, 10, 64)
	if err1 != nil || err2 != nil {
		return "", fmt.Errorf("the revisions %q and %q are no numbers", from, to)
	}
	for _, namespace := range namespaces {
		if err := r.bridgeIn(ctx, list, namespace, first, last); err != nil {
			return "", err
		}
	}
	return to, nil
}

// bridgeIn does that for one namespace.
func (r *Recorder) bridgeIn(ctx context.Context, list client.ObjectList, namespace string, first, last uint64) error {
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
				return fmt.Errorf("%T is no object", o)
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
				if err := r.addGone(obj, at); err != nil {
					return err
				}
			}
		}
		before = there
	}
	return nil
}

// remembered are the namespaces whose history is not forgotten, and those that the list has
// and nobody has heard of. Others may hold a lot, and each revision is a list.
func (r *Recorder) remembered(now client.ObjectList) ([]string, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	out := map[string]bool{}
	for namespace, h := range r.spaces {
		out[namespace] = h != nil
	}
	if err := meta.EachListItem(now, func(o runtime.Object) error {
		obj, ok := o.(client.Object)
		if !ok {
			return fmt.Errorf("%T is no object", o)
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

// addGone records that an object was deleted at a revision.
func (r *Recorder) addGone(obj client.Object, at string) error {
	gone, ok := obj.DeepCopyObject().(client.Object)
	if !ok {
		return fmt.Errorf("%T is no object", obj)
	}
	gone.SetResourceVersion(at)
	return r.add(gone, true)
}

// listAt lists one kind of a namespace as it was at a revision, or as it is now.
func (r *Recorder) listAt(ctx context.Context, like client.ObjectList, revision, namespace string) (client.ObjectList, error) {
	list, ok := like.DeepCopyObject().(client.ObjectList)
	if !ok {
		return nil, fmt.Errorf("%T is no list", like)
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
