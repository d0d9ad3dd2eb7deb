// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// SkipInitialList is a predicate for the watch of a related kind. At startup, a controller reconciles all its own objects
// after every cache has synced, so looking up those that each related object affects would only delay it.
var SkipInitialList = predicate.Funcs{CreateFunc: func(e event.CreateEvent) bool { return !e.IsInInitialList }}

// MapByIndex maps an object to the objects in its namespace that are indexed under its name. newList returns an empty list
// of their kind.
func MapByIndex(reader client.Reader, newList func() client.ObjectList, index string) handler.MapFunc {
	return func(ctx context.Context, obj client.Object) []reconcile.Request {
		return ListRequests(ctx, reader, newList(), client.InNamespace(obj.GetNamespace()), client.MatchingFields{index: obj.GetName()})
	}
}

// ListRequests returns a reconcile request for each listed object. The cache must have the indexes that the options use.
func ListRequests(ctx context.Context, reader client.Reader, list client.ObjectList, options ...client.ListOption) []reconcile.Request {
	var out []reconcile.Request
	// Only names are read, so nothing needs to be copied.
	err := reader.List(ctx, list, append(options, client.UnsafeDisableDeepCopy)...)
	if err == nil {
		err = meta.EachListItem(list, func(item runtime.Object) error {
			if found, ok := item.(client.Object); ok {
				out = append(out, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(found)})
			}
			return nil
		})
	}
	if err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list the objects affected by a watch event")
		return nil
	}
	return out
}
