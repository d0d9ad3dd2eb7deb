// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/kube/undecodable"
)

// strictClient fails writes from which an outdated CRD would prune fields, and names the objects that it cannot decode.
type strictClient struct{ client.WithWatch }

// Get implements client.Reader.
func (c strictClient) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	return undecodable.Reader{Reader: c.WithWatch}.Get(ctx, key, obj, opts...)
}

// List implements client.Reader.
func (c strictClient) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	return undecodable.Reader{Reader: c.WithWatch}.List(ctx, list, opts...)
}

// Create implements client.Writer.
func (c strictClient) Create(ctx context.Context, obj client.Object, opts ...client.CreateOption) error {
	err := c.WithWatch.Create(ctx, obj, append(opts, kube.Strict)...)
	return c.detectOutdatedCRD(obj, err)
}

// Update implements client.Writer.
func (c strictClient) Update(ctx context.Context, obj client.Object, opts ...client.UpdateOption) error {
	err := c.WithWatch.Update(ctx, obj, append(opts, kube.Strict)...)
	return c.detectOutdatedCRD(obj, err)
}

// Patch implements client.Writer.
func (c strictClient) Patch(ctx context.Context, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
	err := c.WithWatch.Patch(ctx, obj, patch, append(opts, kube.Strict)...)
	return c.detectOutdatedCRD(obj, err)
}

func (c strictClient) detectOutdatedCRD(obj client.Object, err error) error {
	if !kube.IsPermanentRejection(err) {
		return err
	}
	kind, lookupErr := c.GroupVersionKindFor(obj)
	if lookupErr != nil || kind.Group != v1alpha1.GroupName {
		return err
	}
	mapping, lookupErr := c.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if lookupErr != nil {
		return err
	}
	return kube.DetectOutdatedCRD(err, mapping.Resource.Resource)
}
