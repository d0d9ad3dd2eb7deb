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

// lab is where mutations are tried: a temporary directory with a copy of the tree as it
// was in the beginning, and one more for each try.
type runner struct {
	dir      string
	pristine string
	assets   string
	keep     bool
	verbose  bool

	mu  sync.Mutex
	log io.Writer
}

// newLab copies the tree. The API server is looked up if a mutation needs it.
func newRunner(ctx context.Context, root string, list []mutation, log io.Writer) (*runner, error) {
	l := &runner{log: log}
	if slices.ContainsFunc(list, mutation.isIntegration) {
		var err error
		if l.assets, err = controlplane.Assets(ctx, func(format string, args ...any) { l.logf(format, args...) }); err != nil {
			return nil, err
		}
	}
	var err error
	if l.dir, err = os.MkdirTemp("", "workitem-mutations-*"); err != nil {
		return nil, fmt.Errorf("making a directory for the copies: %w", err)
	}
	l.pristine = filepath.Join(l.dir, "unchanged")
	if err := copyTree(root, l.pristine); err != nil {
		return nil, errors.Join(err, os.RemoveAll(l.dir))
	}
	return l, nil
}

// close removes the copies, unless they are to be kept.
func (l *runner) close() error {
	if l.keep {
		l.logf("The copies and the output of the tests are in %s", l.dir)
		return nil
	}
	return os.RemoveAll(l.dir)
}

func (l *runner) logf(format string, args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	fmt.Fprintf(l.log, format+"\n", args...)
}

// tryAll tries mutations and returns what became of each, in their order. It begins
// with the tests without a mutation: if those fail, or if a mutation does not fit, it
// returns an error and tries nothing.
func (l *runner) runAll(ctx context.Context, list []mutation) ([]result, error) {
	results := make([]result, len(list))
	var quick, slow []int
	byPackage := map[string][]mutation{}
	for i, m := range list {
		byPackage[m.Package] = append(byPackage[m.Package], m)
		if m.isIntegration() {
			slow = append(slow, i)
		} else {
			quick = append(quick, i)
		}
	}
	for pkg, group := range byPackage {
		if err := l.runBaseline(ctx, pkg, group); err != nil {
			return nil, fmt.Errorf("%s: %w", pkg, err)
		}
	}
	run := func(i int) {
		results[i] = l.run(ctx, list[i])
		l.logProgress(results[i])
	}
	work := make(chan int)
	var workers sync.WaitGroup
	for range runtime.NumCPU() {
		workers.Go(func() {
			for i := range work {
				run(i)
			}
		})
	}
	for _, i := range quick {
		work <- i
	}
	close(work)
	workers.Wait()
	for _, i := range slow {
		run(i)
	}
	return results, ctx.Err()
}

func (l *runner) logProgress(r result) {
	switch {
	case errors.Is(r.err, context.Canceled):
	case r.outcomeKind == caught && l.verbose:
		l.logf("%s: caught by %s in %.1f s, of which the tests took %.1f s: %.300s", r.Name, r.outcome(), r.duration.Seconds(), r.testDuration.Seconds(), r.output)
	case r.outcomeKind == caught:
		l.logf("%s: caught by %s in %.1f s", r.Name, r.outcome(), r.duration.Seconds())
	default:
		l.logf("%s: %s", r.Name, r.outcome())
	}
}

// baseline runs the tests that have to catch the mutations of a package without any of
// them.
func (l *runner) runBaseline(ctx context.Context, pkg string, group []mutation) error {
	start := time.Now()
	var patterns []string
	for _, m := range group {
		if !slices.Contains(patterns, m.Tests) {
			patterns = append(patterns, m.Tests)
		}
	}
	trial := l.trial("unchanged-"+strings.Trim(strings.ReplaceAll(pkg, "/", "-"), ".-"), group[0])
	trial.tree = l.pristine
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
	l.logf("%s: %d tests and subtests pass without a mutation, in %.1f s", pkg, len(parseTestResults(run.output).passed), time.Since(start).Seconds())
	return nil
}

// try carries one mutation out and runs the tests that have to catch it.
func (l *runner) run(ctx context.Context, m mutation) result {
	start := time.Now()
	r := result{mutation: m}
	b := l.trial(m.Name, m)
	r.outcomeKind, r.failedTests, r.output, r.err = b.run(ctx)
	r.duration, r.testDuration = time.Since(start), b.testDuration
	if !l.keep {
		r.err = errors.Join(r.err, os.RemoveAll(b.dir))
	}
	if r.err != nil {
		r.outcomeKind = errored
	}
	return r
}
