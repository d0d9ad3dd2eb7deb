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
type lab struct {
	dir      string
	pristine string
	assets   string
	keep     bool
	verbose  bool

	mu  sync.Mutex
	log io.Writer
}

// newLab copies the tree. The API server is looked up if a mutation needs it.
func newLab(ctx context.Context, root string, list []mutation, log io.Writer) (*lab, error) {
	l := &lab{log: log}
	if slices.ContainsFunc(list, mutation.integration) {
		var err error
		if l.assets, err = controlplane.Assets(ctx, func(format string, args ...any) { l.say(format, args...) }); err != nil {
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
func (l *lab) close() error {
	if l.keep {
		l.say("The copies and the output of the tests are in %s", l.dir)
		return nil
	}
	return os.RemoveAll(l.dir)
}

func (l *lab) say(format string, args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	fmt.Fprintf(l.log, format+"\n", args...)
}

// tryAll tries mutations and returns what became of each, in their order. It begins
// with the tests without a mutation: if those fail, or if a mutation does not fit, it
// returns an error and tries nothing.
func (l *lab) tryAll(ctx context.Context, list []mutation) ([]result, error) {
	results := make([]result, len(list))
	var quick, slow []int
	byPackage := map[string][]mutation{}
	for i, m := range list {
		byPackage[m.Package] = append(byPackage[m.Package], m)
		if m.integration() {
			slow = append(slow, i)
		} else {
			quick = append(quick, i)
		}
	}
	for pkg, group := range byPackage {
		if err := l.baseline(ctx, pkg, group); err != nil {
			return nil, fmt.Errorf("%s: %w", pkg, err)
		}
	}
	try := func(i int) {
		results[i] = l.try(ctx, list[i])
		l.progress(results[i])
	}
	work := make(chan int)
	var workers sync.WaitGroup
	for range runtime.NumCPU() {
		workers.Go(func() {
			for i := range work {
				try(i)
			}
		})
	}
	for _, i := range quick {
		work <- i
	}
	close(work)
	workers.Wait()
	for _, i := range slow {
		try(i)
	}
	return results, ctx.Err()
}

func (l *lab) progress(r result) {
	switch {
	case errors.Is(r.err, context.Canceled):
	case r.verdict == caught && l.verbose:
		l.say("%s: caught by %s in %.1f s, of which the tests took %.1f s: %.300s", r.Name, r.outcome(), r.took.Seconds(), r.tested.Seconds(), r.output)
	case r.verdict == caught:
		l.say("%s: caught by %s in %.1f s", r.Name, r.outcome(), r.took.Seconds())
	default:
		l.say("%s: %s", r.Name, r.outcome())
	}
}

// baseline runs the tests that have to catch the mutations of a package without any of
// them.
func (l *lab) baseline(ctx context.Context, pkg string, group []mutation) error {
	start := time.Now()
	var patterns []string
	for _, m := range group {
		if !slices.Contains(patterns, m.Tests) {
			patterns = append(patterns, m.Tests)
		}
	}
	bench := l.bench("unchanged-"+strings.Trim(strings.ReplaceAll(pkg, "/", "-"), ".-"), group[0])
	bench.tree = l.pristine
	if err := bench.build(ctx); err != nil {
		return fmt.Errorf("without a mutation: %w", err)
	}
	run, err := bench.test(ctx, strings.Join(patterns, "|"))
	if err != nil {
		return err
	}
	if err := judgeBaseline(group, run); err != nil {
		return fmt.Errorf("%w\n%s", err, tail(run.output, 60))
	}
	l.say("%s: %d tests and subtests pass without a mutation, in %.1f s", pkg, len(tallyOf(run.output).passed), time.Since(start).Seconds())
	return nil
}

// try carries one mutation out and runs the tests that have to catch it.
func (l *lab) try(ctx context.Context, m mutation) result {
	start := time.Now()
	r := result{mutation: m}
	b := l.bench(m.Name, m)
	r.verdict, r.by, r.output, r.err = b.try(ctx)
	r.took, r.tested = time.Since(start), b.tested
	if !l.keep {
		r.err = errors.Join(r.err, os.RemoveAll(b.dir))
	}
	if r.err != nil {
		r.verdict = broken
	}
	return r
}
