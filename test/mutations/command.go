// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

const (
	// buildTimeout is long because the first build on a machine compiles all dependencies.
	buildTimeout = 20 * time.Minute
	// unitTimeout and integrationTimeout limit the tests of one mutation, and the baseline run of a package. The tests'
	// own timeouts are shorter.
	unitTimeout        = 2 * time.Minute
	integrationTimeout = 5 * time.Minute
)

// copyVariable is the environment variable that is set for tests that run in a copy of the tree.
const copyVariable = "WORKITEM_TEST_TREE_COPY"

// command runs a program in a directory and kills any processes that it leaves behind.
type command struct {
	dir     string
	env     []string
	timeout time.Duration
}

// run returns the program's output and exit status. It returns an error if the program could not be started or did not
// exit by itself. In the second case the error wraps ctx's error, or context.DeadlineExceeded after the timeout.
func (c command) run(ctx context.Context, name string, args ...string) (stdout, stderr string, code int, err error) {
	bounded, stop := context.WithTimeout(ctx, c.timeout)
	defer stop()
	cmd := exec.CommandContext(bounded, name, args...)
	cmd.Dir, cmd.Env = c.dir, c.env
	var out, errs bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errs
	setNewSession(cmd)
	cmd.Cancel = func() error {
		killSession(cmd.Process.Pid)
		return cmd.Process.Kill()
	}
	// Orphaned child processes may keep the output pipes open.
	cmd.WaitDelay = time.Second
	err = cmd.Run()
	if cmd.Process != nil {
		killSession(cmd.Process.Pid)
	}
	if cause := bounded.Err(); cause != nil {
		return out.String(), errs.String(), -1, fmt.Errorf("running %s: %w", name, cause)
	}
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.Exited() {
		return out.String(), errs.String(), exit.ExitCode(), nil
	}
	if err != nil {
		return out.String(), errs.String(), -1, fmt.Errorf("running %s: %w", name, err)
	}
	return out.String(), errs.String(), 0, nil
}

// environment returns the environment for building and running tests. It sets -trimpath, so that all copies of the tree
// share the build cache, and disables cgo, which is not needed.
func environment(assets, temp string) []string {
	env := slices.DeleteFunc(os.Environ(), func(v string) bool {
		name, _, _ := strings.Cut(v, "=")
		return slices.Contains([]string{"GOFLAGS", "CGO_ENABLED", "GOWORK", "KUBEBUILDER_ASSETS", "TMPDIR"}, name)
	})
	env = append(env, "GOFLAGS="+strings.TrimSpace(os.Getenv("GOFLAGS")+" -trimpath"), "CGO_ENABLED=0", "GOWORK=off", "TMPDIR="+temp)
	env = append(env, copyVariable+"=1")
	if assets != "" {
		env = append(env, "KUBEBUILDER_ASSETS="+assets)
	}
	return env
}
