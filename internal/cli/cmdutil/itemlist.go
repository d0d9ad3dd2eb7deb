// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"context"
	"encoding/json/v2"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// itemListClient decodes a list of work items in one pass, while the API server still sends it. client-go waits for the whole
// response and then passes over it three times, and controller-runtime has no option to replace that decoder.
type itemListClient struct {
	client.WithWatch

	rest rest.Interface
}

// List implements client.Reader.
func (c itemListClient) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	items, ok := list.(*v1alpha1.WorkItemList)
	if !ok {
		return c.WithWatch.List(ctx, list, opts...)
	}
	kind := v1alpha1.GroupVersion.WithKind(v1alpha1.KindWorkItem)
	mapping, err := c.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return err // For example, the CRD is not installed.
	}
	options := (&client.ListOptions{}).ApplyOptions(opts)
	body, err := c.rest.Get().
		NamespaceIfScoped(options.Namespace, options.Namespace != metav1.NamespaceAll).
		Resource(mapping.Resource.Resource).
		VersionedParams(options.AsListOptions(), metav1.ParameterCodec).
		Stream(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = body.Close() }()
	*items = v1alpha1.WorkItemList{}
	if err := json.UnmarshalRead(body, items); err != nil {
		// This decoder is the stricter one, so client-go's decides whether an item is undecodable. A lost connection ends here too.
		return c.WithWatch.List(ctx, list, opts...)
	}
	items.TypeMeta = metav1.TypeMeta{} // As client-go leaves it.
	return nil
}
