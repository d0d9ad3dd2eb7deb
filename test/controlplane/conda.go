// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// installFromConda fills dir with conda-forge's control plane and node binaries. They are self-contained, so the
// conda environment is not kept.
func installFromConda(ctx context.Context, kubernetesVersion, dir string) error {
	conda, err := findConda()
	if err != nil {
		return err
	}
	staging, err := newStaging(dir)
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(staging) }()

	prefix, version := filepath.Join(staging, "env"), strings.TrimPrefix(kubernetesVersion, "v")
	cmd := exec.CommandContext(ctx, conda, "create", "--yes",
		"--override-channels", "--channel", "conda-forge", "--prefix", prefix,
		"kubernetes-server=="+version, "kubernetes-client=="+version, "etcd=="+strings.TrimPrefix(condaEtcd, "v"))
	cmd.WaitDelay = stopGrace
	ownProcessGroup(cmd)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s create: %w\n%s", conda, err, out)
	}
	bin := filepath.Join(prefix, "bin")
	if _, err := readInstalledVersions(ctx, bin); err != nil {
		return err
	}
	// Some platforms have no node binaries. The control plane moves last, because it marks dir as complete.
	node := slices.DeleteFunc(slices.Clone(kubernetesNodeBinaries), func(name string) bool { return !isBinary(bin, name) })
	return publish(bin, dir, append(node, binaries[:]...)...)
}

func findConda() (string, error) {
	for _, name := range []string{"micromamba", "mamba", "conda"} {
		if path, err := exec.LookPath(name); err == nil {
			return path, nil
		}
	}
	return "", errors.New("micromamba, mamba and conda are not on PATH")
}
