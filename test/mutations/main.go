// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"regexp"
	"syscall"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
)

// errNotAllCaught is not printed, because the report already contains the details.
var errNotAllCaught = errors.New("some mutations were not caught")

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	// Restore the default handler after the first signal, so that a second one exits immediately.
	context.AfterFunc(ctx, stop)
	err := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	code := 1
	switch {
	case err == nil || errors.Is(err, flag.ErrHelp):
		code = 0
	case ctx.Err() != nil:
		fmt.Fprintln(os.Stderr, "mutations: interrupted")
		code = 130
	case errors.Is(err, errNotAllCaught):
	default:
		fmt.Fprintln(os.Stderr, "mutations:", err)
	}
	os.Exit(code) //nolint:forbidigo // This is main.
}

// flags holds the command-line flags.
type flags struct {
	only     *regexp.Regexp
	sample   int
	list     bool
	markdown bool
	keep     bool
	verbose  bool
}

func parseFlags(args []string, stderr io.Writer) (flags, error) {
	var f flags
	set := flag.NewFlagSet("mutations", flag.ContinueOnError)
	set.SetOutput(stderr)
	only := set.String("run", "", "run only the mutations whose name matches this `regexp`")
	set.IntVar(&f.sample, "sample", 0, "run only `n` mutations, which are the same in every run")
	set.BoolVar(&f.list, "list", false, "list the mutations without running them")
	set.BoolVar(&f.markdown, "markdown", false, "print the mutations as a Markdown table without running them")
	set.BoolVar(&f.keep, "keep", false, "keep the mutated copies and the output of their tests")
	set.BoolVar(&f.verbose, "v", false, "show the first log line of each failure")
	if err := set.Parse(args); err != nil {
		return f, err
	}
	if set.NArg() > 0 {
		return f, fmt.Errorf("unexpected argument %q", set.Arg(0))
	}
	if f.sample < 0 {
		return f, fmt.Errorf("-sample %d: it must not be negative", f.sample)
	}
	var err error
	f.only, err = regexp.Compile(*only)
	if err != nil {
		return f, fmt.Errorf("-run: %w", err)
	}
	return f, nil
}

func run(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	f, err := parseFlags(args, stderr)
	if err != nil {
		return err
	}
	all, err := load(mutationsYAML)
	if err != nil {
		return err
	}
	var chosen []mutation
	for _, m := range all {
		if f.only.MatchString(m.Name) {
			chosen = append(chosen, m)
		}
	}
	if len(chosen) == 0 {
		return fmt.Errorf("no mutation has a name that matches %q", f.only)
	}
	if f.sample > 0 {
		chosen = sample(chosen, f.sample)
		fmt.Fprintln(stdout, "Sample:", names(chosen))
	}
	switch {
	case f.list:
		return printList(stdout, chosen)
	case f.markdown:
		return printMarkdown(stdout, chosen)
	}
	return runAll(ctx, f, chosen, stdout, stderr)
}

// runAll tests mutations of the checkout that contains the working directory, and prints the report.
func runAll(ctx context.Context, f flags, chosen []mutation, stdout, stderr io.Writer) (err error) {
	root, err := controlplane.ModuleRoot()
	if err != nil {
		return err
	}
	runner, err := newRunner(ctx, root, chosen, stderr)
	if err != nil {
		return err
	}
	runner.verbose, runner.keep = f.verbose, f.keep
	defer func() { err = errors.Join(err, runner.close()) }()
	results, err := runner.runAll(ctx, chosen)
	if err != nil {
		return err
	}
	return report(stdout, runner.pristine, results)
}
