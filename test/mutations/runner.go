// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
)

// maxWorkers limits the load, because a test that fails on an overloaded machine would count as catching its mutation.
const maxWorkers = 4

// runner tests mutations in a temporary directory, which holds an unmodified copy of the tree and one copy per trial.
type runner struct {
	dir      string
	pristine string
	assets   string
	keep     bool
	verbose  bool

	mu  sync.Mutex
	log io.Writer
}

// newRunner copies the tree. It locates the API server binaries if a mutation needs them.
func newRunner(ctx context.Context, root string, list []mutation, log io.Writer) (*runner, error) {
	r := &runner{log: log}
	if slices.ContainsFunc(list, mutation.isIntegration) {
		var err error
		r.assets, err = controlplane.Assets(ctx, func(format string, args ...any) { r.logf(format, args...) })
		if err != nil {
			return nil, err
		}
	}
	var err error
	r.dir, err = os.MkdirTemp("", "workitem-mutations-*")
	if err != nil {
		return nil, fmt.Errorf("creating a directory for the copies: %w", err)
	}
	r.pristine = filepath.Join(r.dir, "unchanged")
	if err := copyTree(root, r.pristine); err != nil {
		return nil, errors.Join(err, os.RemoveAll(r.dir))
	}
	return r, nil
}

// close removes the copies, unless -keep is set.
func (r *runner) close() error {
	if r.keep {
		r.logf("The copies and the output of the tests are in %s", r.dir)
		return nil
	}
	return os.RemoveAll(r.dir)
}

func (r *runner) logf(format string, args ...any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	fmt.Fprintf(r.log, format+"\n", args...)
}

// runAll tests the mutations and returns their results in order. It first runs their tests on the unmodified tree, and
// returns an error without testing any mutation if those fail or are missing.
func (r *runner) runAll(ctx context.Context, list []mutation) ([]result, error) {
	byPackage := map[string][]mutation{}
	for _, m := range list {
		byPackage[m.Package] = append(byPackage[m.Package], m)
	}
	for pkg, group := range byPackage {
		if err := r.runBaseline(ctx, pkg, group); err != nil {
			return nil, fmt.Errorf("%s: %w", pkg, err)
		}
	}
	results := make([]result, len(list))
	work := make(chan int)
	var workers sync.WaitGroup
	for range min(runtime.GOMAXPROCS(0), maxWorkers) {
		workers.Go(func() {
			for i := range work {
				results[i] = r.run(ctx, list[i])
				r.logProgress(results[i])
			}
		})
	}
	for i := range list {
		work <- i
	}
	close(work)
	workers.Wait()
	return results, ctx.Err()
}

func (r *runner) logProgress(res result) {
	switch {
	case errors.Is(res.err, context.Canceled):
	case res.outcomeKind == caught && r.verbose:
		r.logf("%s: caught by %s in %.1f s, of which the tests took %.1f s: %.300s", res.Name, res.outcome(), res.duration.Seconds(), res.testDuration.Seconds(), res.output)
	case res.outcomeKind == caught:
		r.logf("%s: caught by %s in %.1f s", res.Name, res.outcome(), res.duration.Seconds())
	default:
		r.logf("%s: %s", res.Name, res.outcome())
	}
}

// runBaseline runs the tests of a package's mutations on the unmodified tree.
func (r *runner) runBaseline(ctx context.Context, pkg string, group []mutation) error {
	start := time.Now()
	var patterns []string
	for _, m := range group {
		if !slices.Contains(patterns, m.Tests) {
			patterns = append(patterns, m.Tests)
		}
	}
	trial := r.trial("unchanged-"+strings.Trim(strings.ReplaceAll(pkg, "/", "-"), ".-"), group[0])
	trial.tree = r.pristine
	if err := trial.build(ctx); err != nil {
		return fmt.Errorf("without a mutation: %w", err)
	}
	run, err := trial.test(ctx, strings.Join(patterns, "|"))
	if err != nil {
		return err
	}
	if err := checkBaseline(group, run); err != nil {
		return fmt.Errorf("%w\n%s", err, tail(run.output, 60))
	}
	r.logf("%s: %d tests and subtests pass without a mutation, in %.1f s", pkg, len(parseTestResults(run.output).passed), time.Since(start).Seconds())
	return nil
}

// run applies one mutation and runs the tests that must catch it.
func (r *runner) run(ctx context.Context, m mutation) result {
	start := time.Now()
	res := result{mutation: m}
	t := r.trial(m.Name, m)
	res.outcomeKind, res.failedTests, res.output, res.err = t.run(ctx)
	res.duration, res.testDuration = time.Since(start), t.testDuration
	if !r.keep {
		res.err = errors.Join(res.err, os.RemoveAll(t.dir))
	}
	if res.err != nil {
		res.outcomeKind = errored
	}
	return res
}
