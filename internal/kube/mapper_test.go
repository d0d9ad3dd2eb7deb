// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// countingMapper is a RESTMapper that serves one version and counts its lookups.
type countingMapper struct {
	meta.RESTMapper

	calls         int
	servedVersion string
}

func (a *countingMapper) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	a.calls++
	for _, v := range versions {
		if v != a.servedVersion {
			return nil, &meta.NoKindMatchError{GroupKind: kind, SearchedVersions: versions}
		}
	}
	return &meta.RESTMapping{GroupVersionKind: kind.WithVersion(a.servedVersion)}, nil
}

func TestMapperCachesOnlySuccessfulLookups(t *testing.T) {
	t.Parallel()
	server := &countingMapper{servedVersion: "v1"}
	m := &cachingMapper{RESTMapper: server}
	kind := schema.GroupKind{Group: "workitem.dev", Kind: "WorkItem"}
	for range 3 {
		mapping, err := m.RESTMapping(kind, "v1")
		if err != nil || mapping.GroupVersionKind != kind.WithVersion("v1") {
			t.Fatalf("the mapping is %v, %v", mapping, err)
		}
	}
	if server.calls != 1 {
		t.Errorf("underlying mapper was called %d times, want once", server.calls)
	}
	// Misses are not cached, because the kind may be installed later.
	if _, err := m.RESTMapping(kind, "v2"); !meta.IsNoMatchError(err) {
		t.Errorf("missing version: got %v, want NoMatch", err)
	}
	server.servedVersion = "v2"
	if _, err := m.RESTMapping(kind, "v2"); err != nil {
		t.Errorf("newly installed version: %v", err)
	}
}
