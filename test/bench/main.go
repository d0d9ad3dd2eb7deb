// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Command bench measures the manager, as a process of its own, against a real API server
// on this machine, and beside a bare client that does only the four writes of a delivery:
// the floor. Both run in turn on the same API server, so the ratio of the two says more
// than either number.
//
// It prints a table, writes the figures as JSON if asked to, and fails if a notification
// was lost or sent twice. Figures that miss their target are marked, and fail it only with
// -gate, whose targets hold on any machine.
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
	"strings"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// errWrong means that the table has told already what is wrong.
var errTargetMissed = errors.New("not every figure is what it has to be")

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	// After the first signal the default is back, so that a second one ends the program at once.
	context.AfterFunc(ctx, stop)
	log.SetLogger(logr.Discard())
	if err := run(ctx, os.Args[1:], os.Stdout, os.Stderr); err != nil && !errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1) //nolint:forbidigo // This is main.
	}
}

// flags are what the command line says.
type flags struct {
	only    *regexp.Regexp
	sizes   sizes
	strict  bool
	json    string
	profile string
	others  []string
	soak    time.Duration
}

func parseFlags(args []string, stderr io.Writer) (flags, error) {
	f := flags{sizes: core}
	set := flag.NewFlagSet("bench", flag.ContinueOnError)
	set.SetOutput(stderr)
	only := set.String("run", "", "measure only the cases whose name matches this `regexp`")
	everything := set.Bool("full", false, "measure with more items and for longer")
	set.BoolVar(&f.strict, "gate", false, "measure little, and fail if a target is missed that holds on any machine")
	set.StringVar(&f.json, "json", "", "write the figures to this `file`")
	set.StringVar(&f.profile, "profile", "", "write CPU profiles of the bursts to this `directory`")
	set.Func("other", "compare the burst with this manager, too: a `binary`; may be repeated", func(path string) error {
		f.others = append(f.others, path)
		return nil
	})
	set.DurationVar(&f.soak, "soak", 0, "measure nothing, but make, complete and delete items for this `time` while managers are killed")
	items := set.Int("burst", 0, "how many `items` a burst has")
	objects := set.Int("sources", 0, "how many `objects` with a date a source has")
	pairs := set.Int("pairs", 0, "how many `runs` of floor and operator are compared")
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
	if *items > 0 {
		f.sizes.burst = *items
	}
	if *objects > 0 {
		f.sizes.sources = *objects
	}
	if *pairs > 0 {
		f.sizes.pairs = *pairs
	}
	var err error
	if f.only, err = regexp.Compile(*only); err != nil {
		return f, fmt.Errorf("-run: %w", err)
	}
	return f, nil
}

func run(ctx context.Context, args []string, stdout, stderr io.Writer) (err error) {
	f, err := parseFlags(args, stderr)
	if err != nil {
		return err
	}
	start := time.Now()
	w, err := newHarness(ctx, func(format string, args ...any) {
		fmt.Fprintf(stderr, "%5.0f s  %s\n", time.Since(start).Seconds(), fmt.Sprintf(format, args...))
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, w.close()) }()
	w.others = f.others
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
		// After each case: a run that is interrupted keeps what it has measured.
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

// cases are those to run.
func (f *flags) cases() []benchCase {
	if f.soak == 0 {
		return cases
	}
	return []benchCase{{"soak", func(ctx context.Context, l *lab, _ sizes, r *report) error { return soak(ctx, l, f.soak, r) }}}
}

// measure runs one case on an API server of its own.
func (w *harness) measure(ctx context.Context, c benchCase, s sizes, r *report) (err error) {
	l, err := w.startLab(ctx)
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

// everywhere are the targets that hold on any machine, however slow and busy it is, by the
// beginning of the figure's name.
var portableTargets = map[string]string{
	"duplicates": "<= 0", "losses": "<= 0", "requests in": "<= 0",
	"writes until Sent": "<= 4.05", "writes to report": "<= 1.05", "uncached reads": "<= 0.05", "POST events": "<= 2",
	"ratio to the floor": ">= 0.45",
}

// relax has every figure measured by the targets that hold everywhere, and by no other.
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

// summary is the last line of the output.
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

// verdict is an error if something is wrong that no machine is an excuse for.
func (r *report) checkTargets(strict bool) error {
	for _, f := range r.Figures {
		if f.isOffTarget() && (strict || f.Name == "duplicates" || f.Name == "losses") {
			return errTargetMissed
		}
	}
	return nil
}
