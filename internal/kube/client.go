// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// NewClient returns the manager's client. Its updates keep what the cache has dropped from an object; see IsTrimmed.
func NewClient(cfg *rest.Config, o client.Options) (client.Client, error) {
	cached, err := client.New(cfg, o)
	if err != nil {
		return nil, err
	}
	cache := o.Cache.Reader
	o.Cache = nil
	api, err := client.New(cfg, o)
	if err != nil {
		return nil, err
	}
	return &trimAwareClient{Client: cached, api: api, cache: cache}, nil
}

type trimAwareClient struct {
	client.Client

	api, cache client.Reader
}

// Update implements client.Writer. Of a trimmed object, only annotations may be missing.
func (c *trimAwareClient) Update(ctx context.Context, obj client.Object, options ...client.UpdateOption) error {
	if IsTrimmed(obj) {
		if err := c.restoreAnnotations(ctx, obj); err != nil {
			return err
		}
	}
	return c.Client.Update(ctx, obj, options...)
}

// restoreAnnotations adds the annotations of the stored object that obj lacks. If that has another resourceVersion, the
// update fails anyway. It uses a list, because the roles allow that for every cached kind.
func (c *trimAwareClient) restoreAnnotations(ctx context.Context, obj client.Object) error {
	kind, err := c.GroupVersionKindFor(obj)
	if err != nil {
		return err
	}
	var stored metav1.PartialObjectMetadataList
	stored.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	byName := client.MatchingFields{metav1.ObjectNameField: obj.GetName()}
	if err := c.api.List(ctx, &stored, client.InNamespace(obj.GetNamespace()), byName); err != nil {
		return err
	}
	annotations := map[string]string{}
	if len(stored.Items) > 0 {
		maps.Copy(annotations, stored.Items[0].Annotations)
	}
	maps.Copy(annotations, obj.GetAnnotations())
	delete(annotations, annotationTrimmed)
	obj.SetAnnotations(annotations)
	return nil
}

// Status implements client.StatusClient.
func (c *trimAwareClient) Status() client.SubResourceWriter {
	return trimAwareStatus{SubResourceWriter: c.Client.Status()}
}

type trimAwareStatus struct {
	client.SubResourceWriter
}

// Update implements client.SubResourceWriter. It patches the status of a trimmed object. An update would keep the
// annotations that it omits, but up to Kubernetes 1.35 it removes them from their field managers, after which server-side
// apply no longer prunes them.
func (s trimAwareStatus) Update(ctx context.Context, obj client.Object, options ...client.SubResourceUpdateOption) error {
	if !IsTrimmed(obj) {
		return s.SubResourceWriter.Update(ctx, obj, options...)
	}
	return s.Patch(ctx, obj, statusPatch{})
}

// statusPatch replaces the whole status. Like an update, it conflicts unless the stored object has the same
// resourceVersion (I1).
type statusPatch struct{}

// Type implements client.Patch.
func (statusPatch) Type() types.PatchType { return types.JSONPatchType }

// Data implements client.Patch.
func (statusPatch) Data(obj client.Object) ([]byte, error) {
	fields := struct {
		Status json.RawMessage `json:"status"`
	}{Status: json.RawMessage("{}")}
	encoded, err := json.Marshal(obj)
	if err == nil {
		err = json.Unmarshal(encoded, &fields)
	}
	if err != nil {
		return nil, fmt.Errorf("encoding the status: %w", err)
	}
	return json.Marshal([]map[string]any{
		{"op": "replace", "path": "/metadata/resourceVersion", "value": obj.GetResourceVersion()},
		{"op": "add", "path": "/status", "value": fields.Status},
	})
}
