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
	// buildLimit is how long a build may take: the first one on a machine compiles
	// everything that the product is made of.
	buildTimeout = 20 * time.Minute
	// unitLimit and integrationLimit are how long the tests of one mutation may take, and
	// those of a package without a mutation. The tests themselves give up sooner.
	unitTimeout        = 2 * time.Minute
	integrationTimeout = 5 * time.Minute
)

// command runs a program in a directory, and leaves nothing of what it started behind.
type command struct {
	dir     string
	env     []string
	timeout time.Duration
}

// run returns what the program wrote and its exit status. The error is for a program
// that could not be run or that did not end by itself: then it wraps ctx's, or
// context.DeadlineExceeded if the limit was reached.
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
	// What the program left behind may hold its output open.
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

// environment is this process's environment for building and running tests: with paths
// left out of what is built, so that every copy of the tree uses what was compiled for
// another one, and without cgo, which nothing here needs.
func environment(assets, temp string) []string {
	env := slices.DeleteFunc(os.Environ(), func(v string) bool {
		name, _, _ := strings.Cut(v, "=")
		return slices.Contains([]string{"GOFLAGS", "CGO_ENABLED", "GOWORK", "KUBEBUILDER_ASSETS", "TMPDIR"}, name)
	})
	env = append(env, "GOFLAGS="+strings.TrimSpace(os.Getenv("GOFLAGS")+" -trimpath"), "CGO_ENABLED=0", "GOWORK=off", "TMPDIR="+temp)
	if assets != "" {
		env = append(env, "KUBEBUILDER_ASSETS="+assets)
	}
	return env
}
