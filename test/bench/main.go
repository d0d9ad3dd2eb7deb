// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Command bench measures a manager process against a real local API server. It compares the manager with the floor: a baseline
// client that performs only the four writes of a delivery. Both run in turn on the same API server, so their ratio is more
// meaningful than either number.
//
// It prints a table, optionally writes the figures as JSON, and fails if a notification was lost or duplicated. Figures that
// miss their target are marked, but fail the run only with -gate, whose targets are machine-independent.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// errTargetMissed means that a figure missed its target. The table shows the details.
var errTargetMissed = errors.New("some results missed their targets")

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	// Restore the default handler after the first signal, so that a second one exits immediately.
	context.AfterFunc(ctx, stop)
	log.SetLogger(logr.Discard())
	if err := run(ctx, os.Args[1:], os.Stdout, os.Stderr); err != nil && !errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1) //nolint:forbidigo // This is main.
	}
}

// flags holds the command-line options.
type flags struct {
	only    *regexp.Regexp
	sizes   sizes
	strict  bool
	json    string
	profile string
	others  []string
	// otherManifests is the file that installs the others.
	otherManifests string
	soak           time.Duration
	// markdown is a results file to print instead of running the benchmarks.
	markdown string
	// usesTestPlane selects the control plane of the tests, which needs no build of Kubernetes.
	usesTestPlane bool
	commands      commandOptions
}

func parseFlags(args []string, stderr io.Writer) (flags, error) {
	f := flags{sizes: core}
	set := flag.NewFlagSet("bench", flag.ContinueOnError)
	set.SetOutput(stderr)
	only := set.String("run", "", "run only the cases whose name matches this `regexp`")
	everything := set.Bool("full", false, "run with more items and for longer")
	set.BoolVar(&f.strict, "gate", false, "run a short benchmark and fail if a hardware-independent target is missed")
	set.StringVar(&f.json, "json", "", "write the results as JSON to this `file`")
	set.StringVar(&f.profile, "profile", "", "write CPU profiles of the bursts and relists, and heap profiles of the used case to this `directory`")
	set.Func("other", "also run the burst, neighbour and used cases with this manager `binary` (repeatable)", func(path string) error {
		f.others = append(f.others, path)
		return nil
	})
	set.StringVar(&f.otherManifests, "other-manifests", "", "apply this `file` for the bursts of the other binaries, such as their install.yaml")
	set.DurationVar(&f.soak, "soak", 0, "run a soak test for this `duration`: create, complete and delete items while managers are killed")
	set.StringVar(&f.markdown, "markdown", "", "print the results in this JSON `file` as a Markdown table, and run nothing")
	set.BoolVar(&f.usesTestPlane, "test-plane", false, "use the control plane of the tests instead of building the pinned one")
	tasks := set.String("tasks", "", "in the commands case, run only the tasks whose name matches this `regexp`")
	set.Uint64Var(&f.commands.seed, "seed", 1, "`number` that determines the items of the commands case")
	set.Func("other-plugin", "also run the commands case with this plugin `binary`", func(path string) (err error) {
		f.commands.otherPlugin, err = filepath.Abs(path)
		return err
	})
	overrideSizes := addSizeFlags(set)
	if err := set.Parse(args); err != nil {
		return f, err
	}
	if set.NArg() > 0 {
		return f, fmt.Errorf("unexpected argument %q", set.Arg(0))
	}
	switch {
	case f.strict:
		f.sizes = gate
		if *only == "" {
			*only = "burst|idle|sources"
		}
	case *everything:
		f.sizes = full
	}
	overrideSizes(&f.sizes)
	var err error
	f.only, err = regexp.Compile(*only)
	if err != nil {
		return f, fmt.Errorf("-run: %w", err)
	}
	f.commands.only, err = regexp.Compile(*tasks)
	if err != nil {
		return f, fmt.Errorf("-tasks: %w", err)
	}
	return f, nil
}

// addSizeFlags adds the flags that set the size of a case. It returns a function that applies the parsed values.
func addSizeFlags(set *flag.FlagSet) func(*sizes) {
	var given sizes
	set.IntVar(&given.burst, "burst", 0, "number of `items` in a burst")
	set.IntVar(&given.sources, "sources", 0, "number of `objects` that the WorkItemSource selects")
	set.IntVar(&given.heirs, "class", 0, "number of `items` whose class is edited")
	set.IntVar(&given.pairs, "pairs", 0, "number of `runs` that compare the operator with the floor (the API writes alone), or a task with kubectl")
	set.IntVar(&given.grouping, "grouping", 0, "number of `items` in the grouping case")
	set.Func("idle", "comma-separated `numbers` of idle items", parseCounts(&given.idle))
	set.Func("used", "comma-separated `numbers` of used items, each with ten retained notifications", parseCounts(&given.used))
	set.Func("storm", "comma-separated `numbers` of items to group with a raised rate limit", parseCounts(&given.storms))
	set.Func("commands", "comma-separated `numbers` of items for the commands and the board", parseCounts(&given.commands))
	return func(s *sizes) {
		s.burst, s.sources = cmp.Or(max(given.burst, 0), s.burst), cmp.Or(max(given.sources, 0), s.sources)
		s.pairs, s.grouping = cmp.Or(max(given.pairs, 0), s.pairs), cmp.Or(max(given.grouping, 0), s.grouping)
		s.heirs = cmp.Or(max(given.heirs, 0), s.heirs)
		if given.idle != nil {
			s.idle = given.idle
		}
		if given.used != nil {
			s.used = given.used
		}
		if given.storms != nil {
			s.storms = given.storms
		}
		if given.commands != nil {
			s.commands = given.commands
		}
	}
}

// parseCounts returns a flag parser that stores a list of positive numbers in ascending order.
func parseCounts(counts *[]int) func(string) error {
	return func(list string) error {
		for text := range strings.SplitSeq(list, ",") {
			n, err := strconv.Atoi(text)
			if err != nil || n <= 0 {
				return fmt.Errorf("%q is not a positive number", text)
			}
			*counts = append(*counts, n)
		}
		slices.Sort(*counts)
		*counts = slices.Compact(*counts)
		return nil
	}
}

func run(ctx context.Context, args []string, stdout, stderr io.Writer) (err error) {
	f, err := parseFlags(args, stderr)
	if err != nil {
		return err
	}
	if f.markdown != "" {
		return printMarkdown(stdout, f.markdown)
	}
	start := time.Now()
	w, err := newHarness(ctx, func(format string, args ...any) {
		fmt.Fprintf(stderr, "%5.0f s  %s\n", time.Since(start).Seconds(), fmt.Sprintf(format, args...))
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, w.close()) }()
	w.others, w.otherManifests = f.others, f.otherManifests
	findAssets := controlplane.PinnedAssets
	if f.strict || f.usesTestPlane {
		findAssets = controlplane.Assets // The gate's targets hold on any version, so it needs no build of Kubernetes.
	}
	w.assets, err = findAssets(ctx, w.logf)
	if err != nil {
		return err
	}
	if f.profile != "" {
		w.profiler = &profiler{dir: f.profile}
	}
	r := &report{Time: start.UTC().Truncate(time.Second), Machine: describeMachine(w.root)}
	for _, c := range f.cases() {
		if !f.only.MatchString(c.name) {
			continue
		}
		w.logf("%s", c.name)
		if err := w.measure(ctx, c, f.sizes, r); err != nil {
			r.print(stdout)
			return fmt.Errorf("%s: %w", c.name, err)
		}
		if f.json == "" {
			continue
		}
		// Write after each case, so that an interrupted run keeps its results.
		if err := r.write(f.json); err != nil {
			return err
		}
	}
	if f.strict {
		r.applyPortableTargets()
	}
	r.print(stdout)
	fmt.Fprintln(stdout, r.summary())
	return r.checkTargets(f.strict)
}

// cases returns the cases to run.
func (f *flags) cases() []benchCase {
	if f.soak == 0 {
		return slices.Concat(cases, stormCases(f.sizes.storms), commandCases(f.sizes.commands, f.commands))
	}
	return []benchCase{{"soak", func(ctx context.Context, l *lab, _ sizes, r *report) error { return soak(ctx, l, f.soak, r) }}}
}

// measure runs one case on its own API server.
func (w *harness) measure(ctx context.Context, c benchCase, s sizes, r *report) (err error) {
	var plane launch.PlaneOptions
	if c.name == caseUsed || strings.HasPrefix(c.name, caseCommands) {
		plane, err = w.prepareUsedPlane(ctx)
		if err != nil {
			return err
		}
	}
	l, err := w.startLab(ctx, plane)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.close()) }()
	if r.Machine.Server == "" {
		if version, err := l.discovery.ServerVersion(); err == nil {
			r.Machine.Server = version.GitVersion
		}
	}
	return c.run(ctx, l, s, r)
}

// portableTargets are the targets that hold on any machine, however slow or busy, keyed by figure name prefix.
var portableTargets = map[string]string{
	"duplicates": "<= 0", "losses": "<= 0", "requests in": "<= 0",
	"writes until Sent": "<= 4.05", "writes to report": "<= 1.05", "uncached reads": "<= 0.05", "POST events": "<= 2",
	"ratio to the floor": ">= 0.45",
}

// applyPortableTargets replaces all targets with portableTargets.
func (r *report) applyPortableTargets() {
	for i := range r.Figures {
		r.Figures[i].Target = ""
		for name, target := range portableTargets {
			if strings.HasPrefix(r.Figures[i].Name, name) {
				r.Figures[i].Target = target
			}
		}
	}
}

// summary returns the last line of the output.
func (r *report) summary() string {
	duplicates, losses, missed := 0.0, 0.0, 0
	for _, f := range r.Figures {
		switch f.Name {
		case "duplicates":
			duplicates += f.Value
		case "losses":
			losses += f.Value
		}
		if f.isOffTarget() {
			missed++
		}
	}
	var out []string
	if ratio := r.burstFigure("ratio to the floor"); ratio > 0 {
		out = append(out, fmt.Sprintf("ratio %s of the floor, %s writes until Sent, %s to report",
			formatNumber(ratio), formatNumber(r.burstFigure("writes until Sent")), formatNumber(r.burstFigure("writes to report"))))
	}
	out = append(out, fmt.Sprintf("%.0f duplicates, %.0f losses, %d targets missed", duplicates, losses, missed))
	return "bench: " + strings.Join(out, ", ")
}

// checkTargets returns an error for a violated guarantee and, if strict is set, for any missed target.
func (r *report) checkTargets(strict bool) error {
	for _, f := range r.Figures {
		if f.isOffTarget() && (strict || f.isErrorCount()) {
			return errTargetMissed
		}
	}
	return nil
}
