// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lister

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// SelectorFallbackClient repeats a list or watch without its field selector if the API server
// rejects it. Field selectors for custom resources are enabled by default only since Kubernetes 1.31.
// Use it where the selector saves traffic and additional objects do no harm.
type SelectorFallbackClient struct{ client.WithWatch }

// List implements client.Reader.
func (c SelectorFallbackClient) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	err := c.WithWatch.List(ctx, list, opts...)
	if apierrors.IsBadRequest(err) {
		return c.WithWatch.List(ctx, list, removeFieldSelector(opts))
	}
	return err
}

// Watch implements client.WithWatch.
func (c SelectorFallbackClient) Watch(ctx context.Context, list client.ObjectList, opts ...client.ListOption) (watch.Interface, error) {
	w, err := c.WithWatch.Watch(ctx, list, opts...)
	if apierrors.IsBadRequest(err) {
		return c.WithWatch.Watch(ctx, list, removeFieldSelector(opts))
	}
	return w, err
}

func removeFieldSelector(opts []client.ListOption) *client.ListOptions {
	options := (&client.ListOptions{}).ApplyOptions(opts)
	options.FieldSelector = fields.Everything() // With nil, the selector that the first request left in Raw would apply.
	return options
}
