// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"fmt"
	"os"
	"path/filepath"
)

const stagingPattern = "staging-*"

// newStaging creates a directory for unfinished files next to dir. It is on the same file system, so finished files can
// be renamed into dir atomically. The caller removes it.
func newStaging(dir string) (string, error) {
	staging, err := os.MkdirTemp(filepath.Dir(dir), stagingPattern)
	if err != nil {
		return "", fmt.Errorf("creating the staging directory: %w", err)
	}
	return staging, nil
}

// removeStaging removes the staging directories of killed processes. The caller must hold the lock.
func removeStaging(root string) error {
	left, err := filepath.Glob(filepath.Join(root, stagingPattern))
	if err != nil {
		return fmt.Errorf("listing stale staging files: %w", err)
	}
	for _, dir := range left {
		if err := os.RemoveAll(dir); err != nil {
			return fmt.Errorf("removing stale staging files: %w", err)
		}
	}
	return nil
}

// publish moves finished binaries from staging to dir.
func publish(staging, dir string, names ...string) error {
	if err := os.MkdirAll(dir, 0o750); err != nil {
		return fmt.Errorf("creating the cache directory: %w", err)
	}
	for _, name := range names {
		file := filepath.Join(staging, name)
		if err := os.Chmod(file, 0o755); err != nil {
			return fmt.Errorf("making %s executable: %w", name, err)
		}
		if err := os.Rename(file, filepath.Join(dir, name)); err != nil {
			return fmt.Errorf("moving %s into the cache: %w", name, err)
		}
	}
	return nil
}
