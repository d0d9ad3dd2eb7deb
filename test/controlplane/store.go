// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/mod/semver"
)

// source is one way to install the control plane binaries.
type source struct {
	name       string
	kubernetes string
	// variant distinguishes the cache directories of sources that have the same Kubernetes version.
	variant string
	install func(ctx context.Context, kubernetesVersion, dir string) error
}

// store caches binaries below dir, in one directory for each source.
type store struct {
	dir string
	// sources are in the order in which they are tried.
	sources []source
	logf    Logf
}

func newStore(requestedVersion string, logf Logf) (store, error) {
	root, err := ModuleRoot()
	if err != nil {
		return store{}, err
	}
	pinned, err := readPins(root)
	if err != nil {
		return store{}, err
	}
	dir, err := cacheDir()
	if err != nil {
		return store{}, fmt.Errorf("%w (%s can name a directory instead)", err, AssetsVariable)
	}
	sources := slices.DeleteFunc([]source{
		{"the envtest release", selectPrebuiltVersion(requestedVersion, envtestVersions), "prebuilt", newDownloader().fetch},
		{"conda-forge", selectPrebuiltVersion(requestedVersion, condaVersions), "conda-" + condaEtcd, installFromConda},
	}, func(s source) bool { return s.kubernetes == "" })
	if isVersionMatch(pinned.kubernetes, requestedVersion) {
		build := func(ctx context.Context, _, dir string) error { return newBuilder(root, pinned, logf).build(ctx, dir) }
		sources = append(sources, source{"source", pinned.kubernetes, pinned.etcd, build})
	}
	if len(sources) == 0 {
		return store{}, fmt.Errorf("%s is %q: use a full version such as 1.32.3, or the minor version of a pinned release (%s)",
			VersionVariable, requestedVersion, strings.Join(envtestVersions, ", "))
	}
	return store{dir: dir, sources: sources, logf: logf}, nil
}

func (s store) sourceDir(from source) string {
	return filepath.Join(s.dir, fmt.Sprintf("%s-%s-%s-%s", from.kubernetes, from.variant, runtime.GOOS, runtime.GOARCH))
}

// findCached returns the complete directory with the newest Kubernetes version, or "".
func (s store) findCached() string {
	newestFirst := func(a, b source) int { return semver.Compare(b.kubernetes, a.kubernetes) }
	for _, from := range slices.SortedStableFunc(slices.Values(s.sources), newestFirst) {
		if dir := s.sourceDir(from); len(missingBinaries(dir)) == 0 {
			return dir
		}
	}
	return ""
}

func (s store) findOrInstall(ctx context.Context) (string, error) {
	if dir := s.findCached(); dir != "" {
		return dir, nil
	}
	unlock, err := lock(ctx, filepath.Join(s.dir, "lock"), s.logf)
	if err != nil {
		return "", err
	}
	defer unlock()
	// The previous holder of the lock may have installed the binaries.
	if dir := s.findCached(); dir != "" {
		return dir, nil
	}
	if err := removeStaging(s.dir); err != nil {
		return "", err
	}
	return s.install(ctx)
}

// install tries the sources in order. Their errors matter to the user only if all of them fail.
func (s store) install(ctx context.Context) (string, error) {
	var failures []error
	for _, from := range s.sources {
		s.logf("Installing Kubernetes %s from %s.", from.kubernetes, from.name)
		err := from.install(ctx, from.kubernetes, s.sourceDir(from))
		if err == nil {
			return s.sourceDir(from), nil
		}
		if ctx.Err() != nil {
			return "", context.Cause(ctx)
		}
		s.logf("Kubernetes %s is not available from %s.", from.kubernetes, from.name)
		failures = append(failures, fmt.Errorf("installing from %s: %w", from.name, err))
	}
	return "", fmt.Errorf("no control plane could be installed: select another version with %s, "+
		"or set %s to a directory with etcd, kube-apiserver and kubectl\n%w", VersionVariable, AssetsVariable, errors.Join(failures...))
}
