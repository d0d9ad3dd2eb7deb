// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"context"
	"fmt"
	"path/filepath"
	"runtime"
)

var etcdTarget = target{binary: "etcd", module: "etcd", pkg: etcdModule, linkFlags: "-s -w"}

// PinnedEtcd returns the path and the version of the etcd that hack/tools pins, and builds it if it is not cached. The etcd of
// [Assets] may be too old for the API server to serve lists from its watch cache.
func PinnedEtcd(ctx context.Context, logf Logf) (path, version string, err error) {
	root, err := ModuleRoot()
	if err != nil {
		return "", "", err
	}
	pinned, err := readPins(root)
	if err != nil {
		return "", "", err
	}
	cache, err := cacheDir()
	if err != nil {
		return "", "", err
	}
	dir := filepath.Join(cache, fmt.Sprintf("etcd-%s-%s-%s", pinned.etcd, runtime.GOOS, runtime.GOARCH))
	err = newBuilder(root, pinned, logf).buildMissing(ctx, dir, []target{etcdTarget})
	return filepath.Join(dir, etcdTarget.binary), pinned.etcd, err
}
