// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"context"
	"fmt"
	"path/filepath"
	"runtime"
)

// PinnedAssets returns a directory with the binaries that hack/tools pins, and builds them if they are not cached. Those of
// [Assets] may be older. The directory is a separate one, so that a benchmark does not change the version that the tests use.
func PinnedAssets(ctx context.Context, logf Logf) (string, error) {
	root, err := ModuleRoot()
	if err != nil {
		return "", err
	}
	pinned, err := readPins(root)
	if err != nil {
		return "", err
	}
	cache, err := cacheDir()
	if err != nil {
		return "", err
	}
	dir := filepath.Join(cache, fmt.Sprintf("pinned-%s-%s-%s-%s", pinned.kubernetes, pinned.etcd, runtime.GOOS, runtime.GOARCH))
	b := newBuilder(root, pinned, logf)
	return dir, b.buildMissing(ctx, dir, b.targets())
}
