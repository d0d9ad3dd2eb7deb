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

// bench is where one mutation is tried: a directory with a copy of the tree, with what
// is built of it, and with the temporary files of its tests.
type trial struct {
	mutation

	dir      string
	tree     string
	pristine string
	env      []string
	timeout  time.Duration
	// tested is how long the tests ran.
	testDuration time.Duration
}

func (l *runner) trial(name string, m mutation) *trial {
	dir := filepath.Join(l.dir, name)
	b := &trial{mutation: m, dir: dir, tree: filepath.Join(dir, "tree"), pristine: l.pristine, timeout: unitTimeout}
	assets := ""
	if m.isIntegration() {
		assets, b.timeout = l.assets, integrationTimeout
	}
	b.env = environment(assets, b.temp())
	return b
}

func (b *trial) temp() string   { return filepath.Join(b.dir, "tmp") }
func (b *trial) binary() string { return filepath.Join(b.dir, "mutated.test") }

// try mutates the tree, builds it and runs the tests.
func (b *trial) run(ctx context.Context) (v outcomeKind, failedTests []string, output string, err error) {
	if err := copyTree(b.pristine, b.tree); err != nil {
		return errored, nil, "", err
	}
	if err := apply(b.tree, b.mutation); err != nil {
		return errored, nil, "", err
	}
	if err := b.build(ctx); err != nil {
		return errored, nil, "", err
	}
	run, err := b.test(ctx, b.Tests)
	if err != nil {
		return errored, nil, "", err
	}
	v, failedTests, err = classify(b.mutation, run)
	if v == caught {
		return v, failedTests, firstLogLine(run.output), err
	}
	return v, failedTests, tail(run.output, 40), err
}

// build compiles every package of the product, and the tests as a program. What does
// not compile proves nothing.
func (b *trial) build(ctx context.Context) error {
	if err := os.MkdirAll(b.temp(), 0o755); err != nil {
		return fmt.Errorf("making a directory for temporary files: %w", err)
	}
	building := command{dir: b.tree, env: b.env, timeout: buildTimeout}
	for _, args := range [][]string{
		// This compiles like go build, and does not link the programs.
		{"list", "-export", "./api/...", "./cmd/...", "./controllers/...", "./internal/..."},
		{"test", "-c", "-ldflags=-s", "-o", b.binary(), b.Package},
	} {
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
func (b *trial) test(ctx context.Context, pattern string) (testRun, error) {
	testing := command{dir: filepath.Join(b.tree, b.Package), env: b.env, timeout: b.timeout}
	start := time.Now()
	stdout, stderr, code, err := testing.run(ctx, b.binary(), "-test.v", "-test.failfast", "-test.run="+pattern)
	b.testDuration = time.Since(start)
	if ctx.Err() != nil {
		return testRun{}, err
	}
	// For -keep; nothing else reads it.
	if err := os.WriteFile(filepath.Join(b.dir, "output.txt"), []byte(stdout+stderr), 0o644); err != nil {
		return testRun{}, fmt.Errorf("writing the output of the tests: %w", err)
	}
	run := testRun{output: stdout, code: code, timedOut: errors.Is(err, context.DeadlineExceeded)}
	if err != nil && !run.timedOut {
		return testRun{}, err
	}
	return run, os.Remove(b.binary())
}
