// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// AssetsVariable names the environment variable that points to a directory with the binaries, as envtest
// and kubebuilder use it.
const AssetsVariable = "KUBEBUILDER_ASSETS"

// Logf logs one line of progress, without a trailing newline.
type Logf func(format string, args ...any)

// binaries are the files in a complete assets directory. The control plane does not need kubectl, but users who inspect
// it do.
var binaries = [...]string{"etcd", "kube-apiserver", "kubectl"}

// Assets returns a directory with etcd, kube-apiserver and kubectl, and logs their versions. It uses the first
// of these that has the Kubernetes version selected by [VersionVariable]:
//
//  1. the directory in KUBEBUILDER_ASSETS, if it is complete;
//  2. the cache below [os.UserCacheDir];
//  3. the envtest release archive;
//  4. conda-forge, if micromamba, mamba or conda is on PATH;
//  5. a build from the sources pinned in hack/tools.
//
// Concurrent processes share one download or build. Cancelling ctx stops it and leaves no incomplete file.
func Assets(ctx context.Context, logf Logf) (string, error) {
	requested := os.Getenv(VersionVariable)
	dir := assetsFromEnvironment(logf)
	if dir == "" {
		s, err := newStore(requested, logf)
		if err != nil {
			return "", err
		}
		dir, err = s.findOrInstall(ctx)
		if err != nil {
			return "", err
		}
	}
	installed, err := readInstalledVersions(ctx, dir)
	if err != nil {
		return "", err
	}
	if !isVersionMatch(installed.kubernetes, requested) {
		return "", fmt.Errorf("%s is %s, but %s has Kubernetes %s: unset %[1]s or %[5]s",
			VersionVariable, requested, dir, installed.kubernetes, AssetsVariable)
	}
	logf("Using Kubernetes %s and etcd %s from %s.", installed.kubernetes, installed.etcd, dir)
	return dir, nil
}

// cacheDir returns the cache root, which holds one directory per set of versions and their shared lock.
func cacheDir() (string, error) {
	userCache, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("finding the cache directory: %w", err)
	}
	return filepath.Join(userCache, "workitem-operator", "controlplane"), nil
}

func assetsFromEnvironment(logf Logf) string {
	dir := os.Getenv(AssetsVariable)
	if dir == "" {
		return ""
	}
	if missing := missingBinaries(dir); len(missing) > 0 {
		logf("%s=%s is not used: it does not exist or lacks %s.", AssetsVariable, dir, strings.Join(missing, ", "))
		return ""
	}
	// Each test package runs in its own directory.
	if absolute, err := filepath.Abs(dir); err == nil {
		return absolute
	}
	return dir
}

// missingBinaries returns the binaries that dir lacks.
func missingBinaries(dir string) []string {
	var missing []string
	for _, name := range binaries {
		if !isBinary(dir, name) {
			missing = append(missing, name)
		}
	}
	return missing
}

func isBinary(dir, name string) bool {
	info, err := os.Stat(filepath.Join(dir, name))
	return err == nil && info.Mode().IsRegular() && info.Mode().Perm()&0o100 != 0
}
