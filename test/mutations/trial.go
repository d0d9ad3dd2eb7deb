// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// trial tests one mutation in a directory that holds a copy of the tree, the test binary and the tests' temporary
// files.
type trial struct {
	mutation

	dir          string
	tree         string
	pristine     string
	env          []string
	timeout      time.Duration
	testDuration time.Duration
}

func (r *runner) trial(name string, m mutation) *trial {
	dir := filepath.Join(r.dir, name)
	t := &trial{mutation: m, dir: dir, tree: filepath.Join(dir, "tree"), pristine: r.pristine, timeout: unitTimeout}
	assets := ""
	if m.isIntegration() {
		assets, t.timeout = r.assets, integrationTimeout
	}
	t.env = environment(assets, t.temp())
	return t
}

func (t *trial) temp() string   { return filepath.Join(t.dir, "tmp") }
func (t *trial) binary() string { return filepath.Join(t.dir, "mutated.test") }

// run mutates the tree, builds it and runs the tests.
func (t *trial) run(ctx context.Context) (v outcomeKind, failedTests []string, output string, err error) {
	if err := copyTree(t.pristine, t.tree); err != nil {
		return errored, nil, "", err
	}
	if err := apply(t.tree, t.mutation); err != nil {
		return errored, nil, "", err
	}
	if err := t.build(ctx); err != nil {
		return errored, nil, "", err
	}
	run, err := t.test(ctx, t.Tests)
	if err != nil {
		return errored, nil, "", err
	}
	v, failedTests, err = classify(t.mutation, run)
	if v == caught {
		return v, failedTests, firstLogLine(run.output), err
	}
	return v, failedTests, tail(run.output, 40), err
}

// build compiles what the named tests run. A mutation that does not compile proves nothing.
func (t *trial) build(ctx context.Context) error {
	if err := os.MkdirAll(t.temp(), 0o755); err != nil {
		return fmt.Errorf("creating a directory for temporary files: %w", err)
	}
	builds := [][]string{{"test", "-c", "-vet=off", "-ldflags=-s", "-o", t.binary(), t.Package}}
	if t.isIntegration() {
		// A test that builds the manager would report a compile error as its own failure. This compiles without linking.
		builds = append(builds, []string{"list", "-export", "./cmd/manager"})
	}
	building := command{dir: t.tree, env: t.env, timeout: buildTimeout}
	for _, args := range builds {
		_, stderr, code, err := building.run(ctx, "go", args...)
		if err != nil {
			return err
		}
		if code != 0 {
			return fmt.Errorf("the tree does not compile:\n%s", tail(stderr, 20))
		}
	}
	return nil
}

// test runs the tests that match a pattern, and stops after the first that fails.
func (t *trial) test(ctx context.Context, pattern string) (testRun, error) {
	testing := command{dir: filepath.Join(t.tree, t.Package), env: t.env, timeout: t.timeout}
	start := time.Now()
	stdout, stderr, code, err := testing.run(ctx, t.binary(), "-test.v", "-test.failfast", "-test.run="+pattern)
	t.testDuration = time.Since(start)
	if ctx.Err() != nil {
		return testRun{}, err
	}
	// For -keep; nothing else reads it.
	if err := os.WriteFile(filepath.Join(t.dir, "output.txt"), []byte(stdout+stderr), 0o644); err != nil {
		return testRun{}, fmt.Errorf("writing the output of the tests: %w", err)
	}
	run := testRun{output: stdout, code: code, timedOut: errors.Is(err, context.DeadlineExceeded)}
	if err != nil && !run.timedOut {
		return testRun{}, err
	}
	return run, os.Remove(t.binary())
}
