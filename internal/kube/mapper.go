// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"fmt"
	"net/http"
	"sync"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// NewMapper returns controller-runtime's dynamic RESTMapper with a cache in front. A namespace-restricted informer
// cache looks up a mapping on every read, and searching the discovery data each time accounts for a quarter of the
// manager's allocations.
func NewMapper(cfg *rest.Config, c *http.Client) (meta.RESTMapper, error) {
	mapper, err := apiutil.NewDynamicRESTMapper(cfg, c)
	if err != nil {
		return nil, fmt.Errorf("creating the REST mapper: %w", err)
	}
	return &cachingMapper{RESTMapper: mapper}, nil
}

// cachingMapper caches REST mappings. They cannot go stale: the scope of a resource does not change while it exists,
// and the scopes of this operator's resources never change.
type cachingMapper struct {
	meta.RESTMapper

	mappings sync.Map // schema.GroupVersionKind -> *meta.RESTMapping
}

// RESTMapping implements meta.RESTMapper.
func (m *cachingMapper) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	if len(versions) != 1 {
		return m.RESTMapper.RESTMapping(kind, versions...)
	}
	key := kind.WithVersion(versions[0])
	if mapping, ok := m.mappings.Load(key); ok {
		return mapping.(*meta.RESTMapping), nil
	}
	mapping, err := m.RESTMapper.RESTMapping(kind, versions...)
	if err == nil {
		m.mappings.Store(key, mapping)
	}
	return mapping, err
}
