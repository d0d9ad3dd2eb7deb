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

// NewMapper returns a mapper that asks the API server about kinds, as that of
// controller-runtime does, and also caches the answers. A cache that is limited to some
// namespaces asks for a mapping at each read. Without this, a quarter of the manager's
// allocations came from searching the discovery information.
func NewMapper(cfg *rest.Config, c *http.Client) (meta.RESTMapper, error) {
	mapper, err := apiutil.NewDynamicRESTMapper(cfg, c)
	if err != nil {
		return nil, fmt.Errorf("making a mapper of kinds: %w", err)
	}
	return &cachingMapper{RESTMapper: mapper}, nil
}

// cachingMapper caches the mappings of kinds. They cannot become wrong: the scope of a resource
// never changes while it exists, and those of this operator always keep theirs.
type cachingMapper struct {
	meta.RESTMapper

	mappings sync.Map // of schema.GroupVersionKind to *meta.RESTMapping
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
