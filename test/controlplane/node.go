// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"context"
	"fmt"
	"path/filepath"
	"runtime"
	"slices"

	"golang.org/x/mod/semver"
)

const (
	controllerManager = "kube-controller-manager"
	containerdModule  = "github.com/containerd/containerd/v2"
	corednsModule     = "github.com/coredns/coredns"
	// containerdTags exclude the snapshotters that need kernel headers or a device.
	containerdTags = "no_btrfs,no_devmapper,no_zfs,urfave_cli_no_docs"
)

var kubernetesNodeBinaries = []string{"kubelet", "kube-proxy", "kube-scheduler", controllerManager}

// NodeAssets returns a directory with the cluster binaries that the directory of [Assets] lacks: containerd,
// CoreDNS and, unless they came from conda-forge, the controller manager, the scheduler, kubelet and kube-proxy.
// They are built from the sources pinned in hack/tools. Concurrent processes share one build, and an interrupted
// build continues.
func NodeAssets(ctx context.Context, logf Logf) (string, error) {
	assets, err := Assets(ctx, logf)
	if err != nil {
		return "", err
	}
	return buildNodeAssets(ctx, logf, assets, func(t target) bool { return isBinary(assets, t.binary) })
}

// ControllerManager returns the path of kube-controller-manager. It builds that binary if the directory of
// [Assets] lacks it.
func ControllerManager(ctx context.Context, logf Logf) (string, error) {
	dir, err := Assets(ctx, logf)
	if err == nil && !isBinary(dir, controllerManager) {
		dir, err = buildNodeAssets(ctx, logf, dir, func(t target) bool { return t.binary != controllerManager })
	}
	return filepath.Join(dir, controllerManager), err
}

func buildNodeAssets(ctx context.Context, logf Logf, assets string, shouldSkip func(target) bool) (string, error) {
	root, err := ModuleRoot()
	if err != nil {
		return "", err
	}
	pinned, err := readPins(root)
	if err != nil {
		return "", err
	}
	if err := checkNodeVersion(ctx, assets, pinned); err != nil {
		return "", err
	}
	containerd, err := requiredVersion(toolModule(root, "containerd"), containerdModule)
	if err != nil {
		return "", err
	}
	coredns, err := requiredVersion(toolModule(root, "coredns"), corednsModule)
	if err != nil {
		return "", err
	}
	cache, err := cacheDir()
	if err != nil {
		return "", err
	}
	dir := filepath.Join(cache, fmt.Sprintf("node-%s-%s-%s-%s-%s",
		pinned.kubernetes, containerd, coredns, runtime.GOOS, runtime.GOARCH))
	return dir, newBuilder(root, pinned, logf).buildMissing(ctx, dir, slices.DeleteFunc(nodeTargets(pinned, containerd), shouldSkip))
}

// checkNodeVersion fails if Kubernetes components have to be built for an API server of another minor version.
func checkNodeVersion(ctx context.Context, assets string, pinned pins) error {
	if isBinary(assets, controllerManager) {
		return nil
	}
	installed, err := readInstalledVersions(ctx, assets)
	if minor := semver.MajorMinor(pinned.kubernetes); err == nil && !isVersionMatch(installed.kubernetes, minor) {
		return fmt.Errorf("%s has Kubernetes %s without %s, which can be built only for %s: set %s=%[4]s",
			assets, installed.kubernetes, controllerManager, minor, VersionVariable)
	}
	return err
}

func nodeTargets(pinned pins, containerdVersion string) []target {
	var targets []target
	for _, name := range kubernetesNodeBinaries {
		targets = append(targets, target{
			binary: name, module: "kubernetes", pkg: kubernetesModule + "/cmd/" + name, linkFlags: pinned.kubernetesLinkFlags(),
		})
	}
	for _, name := range []string{"containerd", "containerd-shim-runc-v2", "ctr"} {
		targets = append(targets, target{
			binary: name, module: "containerd", pkg: containerdModule + "/cmd/" + name, tags: containerdTags,
			linkFlags: "-s -w -X " + containerdModule + "/version.Version=" + containerdVersion,
		})
	}
	return append(targets, target{binary: "coredns", module: "coredns", pkg: ".", linkFlags: "-s -w"})
}

// buildMissing compiles the targets that are missing from dir. A lock serializes concurrent processes.
func (b builder) buildMissing(ctx context.Context, dir string, targets []target) error {
	complete := func() bool {
		return !slices.ContainsFunc(targets, func(t target) bool { return !isBinary(dir, t.binary) })
	}
	if complete() {
		return nil
	}
	unlock, err := lock(ctx, filepath.Join(filepath.Dir(dir), "lock"), b.logf)
	if err != nil {
		return err
	}
	defer unlock()
	// The previous holder of the lock may have built them.
	if complete() {
		return nil
	}
	if err := removeStaging(filepath.Dir(dir)); err != nil {
		return err
	}
	b.logf("Building binaries from source. This one-time build takes up to 15 minutes on two idle cores. They are cached in %s.", dir)
	return b.compile(ctx, dir, targets)
}
