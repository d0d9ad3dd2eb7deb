// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"golang.org/x/mod/semver"
)

// VersionVariable names the environment variable that selects the Kubernetes version: a pinned minor version
// such as 1.30, or any full version. If it is empty, each source provides its newest pinned version.
const VersionVariable = "ENVTEST_K8S_VERSION"

// The newest pinned versions are in hack/tools, because they can also be built from source.
const (
	oldestKubernetes = "v1.30.3"
	condaKubernetes  = "v1.34.3"
	condaEtcd        = "v3.4.16"
)

var fullVersion = regexp.MustCompile(`\d+\.\d+\.\d+`)

// resolveVersion returns the full version for a value of VersionVariable.
func resolveVersion(requested string, pinned pins) (string, error) {
	var minors []string
	for _, version := range []string{oldestKubernetes, condaKubernetes, pinned.kubernetes} {
		if isVersionMatch(version, requested) {
			return version, nil
		}
		minors = append(minors, strings.TrimPrefix(semver.MajorMinor(version), "v"))
	}
	if version := "v" + strings.TrimPrefix(requested, "v"); semver.Canonical(version) == version {
		return version, nil
	}
	return "", fmt.Errorf("%s is %q: use %s or a full version such as 1.32.3", VersionVariable, requested, strings.Join(minors, ", "))
}

func isVersionMatch(version, requested string) bool {
	requested = "v" + strings.TrimPrefix(requested, "v")
	return requested == version || requested == semver.MajorMinor(version)
}

// readInstalledVersions runs the binaries in dir, so it also finds those that cannot run on this machine.
func readInstalledVersions(ctx context.Context, dir string) (pins, error) {
	kubernetes, err := readBinaryVersion(ctx, filepath.Join(dir, "kube-apiserver"))
	if err != nil {
		return pins{}, err
	}
	etcd, err := readBinaryVersion(ctx, filepath.Join(dir, "etcd"))
	return pins{kubernetes: kubernetes, etcd: etcd}, err
}

func readBinaryVersion(ctx context.Context, binary string) (string, error) {
	out, err := exec.CommandContext(ctx, binary, "--version").CombinedOutput() //nolint:gosec // The user selects the binaries.
	if err != nil {
		return "", fmt.Errorf("running %s --version (delete a cached file to reinstall it): %w\n%s", binary, err, out)
	}
	return "v" + string(fullVersion.Find(out)), nil
}
