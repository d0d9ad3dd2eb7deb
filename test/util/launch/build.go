// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package launch

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"github.com/gofrs/flock"
)

// Build builds the manager of a checkout as the file binary, with additional flags for go build.
func Build(ctx context.Context, source, binary string, flags ...string) error {
	return buildCommand(ctx, source, "manager", binary, flags...)
}

// BuildCached builds a command below cmd as the file binary. Go does not cache linked programs, but skips
// linking if the output file is up to date, so all test packages build into bin/test and copy from there.
func BuildCached(ctx context.Context, source, command, binary string) error {
	cached := filepath.Join(source, "bin", "test", command)
	if err := os.MkdirAll(filepath.Dir(cached), 0o750); err != nil {
		return fmt.Errorf("creating the build directory: %w", err)
	}
	lock := flock.New(cached + ".lock")
	if _, err := lock.TryLockContext(ctx, 100*time.Millisecond); err != nil {
		return fmt.Errorf("locking %s: %w", cached, err)
	}
	defer func() { _ = lock.Unlock() }()
	if err := buildCommand(ctx, source, command, cached); err != nil {
		return err
	}
	// If this process wrote the copy, a concurrent fork could inherit the open file and cause "text file busy".
	if out, err := exec.CommandContext(ctx, "cp", cached, binary).CombinedOutput(); err != nil {
		return fmt.Errorf("copying %s: %w\n%s", cached, err, out)
	}
	return nil
}

func buildCommand(ctx context.Context, source, command, binary string, flags ...string) error {
	// Linking is faster without debug information. Stack traces do not need it.
	cmd := exec.CommandContext(ctx, "go", slices.Concat([]string{"build", "-ldflags=-w", "-o", binary}, flags, []string{"./cmd/" + command})...)
	cmd.Dir = source
	cmd.Env = append(cmd.Environ(), "GOMAXPROCS=") // A suite limits its child processes, but waits for this one.
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("building %s: %w\n%s", command, err, out)
	}
	return nil
}
