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

// The pinned Kubernetes versions of the prebuilt sources, newest first. Each publishes only some patch releases.
// hack/tools pins the version that is built from source.
var (
	envtestVersions = []string{"v1.37.0", "v1.34.1", "v1.30.3"}
	condaVersions   = []string{"v1.34.3", "v1.30.3"}
)

const condaEtcd = "v3.4.16"

var fullVersion = regexp.MustCompile(`\d+\.\d+\.\d+`)

// selectPrebuiltVersion returns the version that a prebuilt source provides for a value of VersionVariable, or "".
func selectPrebuiltVersion(requested string, pinned []string) string {
	if version := "v" + strings.TrimPrefix(requested, "v"); semver.Canonical(version) == version {
		return version
	}
	for _, version := range pinned {
		if isVersionMatch(version, requested) {
			return version
		}
	}
	return ""
}

// isVersionMatch reports whether a version satisfies a value of VersionVariable.
func isVersionMatch(version, requested string) bool {
	prefixed := "v" + strings.TrimPrefix(requested, "v")
	return requested == "" || prefixed == version || prefixed == semver.MajorMinor(version)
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
	out, err := exec.CommandContext(ctx, binary, "--version").CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("running %s --version (if it is in the cache, delete it to reinstall it): %w\n%s", binary, err, out)
	}
	return "v" + string(fullVersion.Find(out)), nil
}
