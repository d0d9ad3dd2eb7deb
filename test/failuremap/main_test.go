// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

var (
	repeat = flag.Int("repeat", 10, "how often each window is measured for each design; the figures must be the same each time")
	write  = flag.Bool("write", false, "write what was measured into docs/failure-windows.md instead of comparing it")
)

// parallel is how many runs are under way at once: they wait most of the time.
const parallel = "24"

// results is what this run of the program measured.
var results = &resultSet{texts: map[cellKey][]string{}}

func TestMain(m *testing.M) {
	os.Exit(run(m, os.Stdout)) //nolint:forbidigo // TestMain is the main of the test binary.
}

// run runs the tests and prints the table afterwards, whatever became of them.
func run(m *testing.M, out io.Writer) int {
	if err := flag.Set("test.parallel", parallel); err != nil { // The command line may say otherwise.
		fmt.Fprintln(os.Stderr, "setting -test.parallel:", err)
		return 1
	}
	flag.Parse()
	if !framework.IsFullRun() {
		return m.Run() // What is left needs no API server.
	}
	code := framework.Main(m)
	results.print(out)
	switch {
	case !*write:
	case code != 0:
		fmt.Fprintln(os.Stderr, "the table is not written: a test failed")
	default:
		if err := results.write(); err != nil {
			fmt.Fprintln(os.Stderr, "writing the table:", err)
			return 1
		}
	}
	return code
}

// place is a cell of the table: the window's id, and the number of the design.
type cellKey struct {
	window string
	column int
}

// ledger keeps what was measured. It is safe for concurrent use.
type resultSet struct {
	mu          sync.Mutex
	texts       map[cellKey][]string
	differences int
}

// add notes one repetition. It fails the test if an earlier one showed something else.
func (l *resultSet) add(t *testing.T, w window, column int, text string) {
	t.Helper()
	l.mu.Lock()
	defer l.mu.Unlock()
	at := cellKey{w.id, column}
	l.texts[at] = append(l.texts[at], text)
	if first := l.texts[at][0]; first != text {
		l.differences++
		t.Errorf("two repetitions differ\n  window:  %s\n  design:  %s\n  earlier: %s\n  now:     %s", w.name(), header().cells[column], first, text)
	}
}

// line is what was measured of a window, and how often; never if it was not.
func (l *resultSet) line(w window) (out line, runs int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	out.window = w.name()
	for column := range header().cells {
		text, texts := "", l.texts[cellKey{w.id, column}]
		if n := len(texts); n > 0 {
			text = texts[0]
			if runs == 0 || n < runs {
				runs = n
			}
		}
		out.cells = append(out.cells, text)
	}
	return out, runs
}

// compare fails the test of a window if the page says something else of it.
func (l *resultSet) compare(t *testing.T, w window) {
	t.Helper()
	if *write {
		return
	}
	_, page, err := readPage()
	if err != nil {
		t.Error("reading the page:", err)
		return
	}
	known, err := readTable(page)
	if err != nil {
		t.Error("reading the page:", err)
		return
	}
	measured, _ := l.line(w)
	for column, text := range measured.cells {
		documented := "nothing"
		if cells := known[w.name()]; column < len(cells) {
			documented = cells[column]
		}
		if text == "" || text == documented {
			continue // What was not measured is not compared.
		}
		l.mu.Lock()
		l.differences++
		l.mu.Unlock()
		t.Errorf("docs/failure-windows.md says something else; -write records a change that is intended\n  window:   %s\n  design:   %s\n  page:     %s\n  measured: %s",
			w.name(), header().cells[column], documented, text)
	}
}

// print prints what was measured, if anything was. Of the cells that were not measured
// equally often, the least often measured one counts.
func (l *resultSet) print(out io.Writer) {
	var lines []line
	least := 0
	for _, w := range windows() {
		measured, runs := l.line(w)
		if runs == 0 {
			continue
		}
		lines = append(lines, measured)
		if least == 0 || runs < least {
			least = runs
		}
	}
	if len(lines) == 0 {
		return
	}
	fmt.Fprint(out, "\n", plainTable(header(), lines, notes()), "\n")
	fmt.Fprintf(out, "failure-map: %s, %s of each, %s\n", pluralize(len(lines), "window"), pluralize(least, "run"), pluralize(l.differences, "difference"))
}

// write writes what was measured into the page. What was not measured stays.
func (l *resultSet) write() error {
	path, page, err := readPage()
	if err != nil {
		return err
	}
	known, err := readTable(page)
	if err != nil {
		return err
	}
	var lines []line
	for _, w := range windows() {
		measured, _ := l.line(w)
		for column := range measured.cells {
			if cells := known[w.name()]; measured.cells[column] == "" && column < len(cells) {
				measured.cells[column] = cells[column]
			}
		}
		lines = append(lines, measured)
	}
	page, err = writeTable(page, header(), lines, notes())
	if err != nil {
		return err
	}
	if err := os.WriteFile(path, []byte(page), 0o644); err != nil {
		return fmt.Errorf("writing the page: %w", err)
	}
	return nil
}

// readPage reads the page that the table is in.
func readPage() (path, page string, err error) {
	root, err := controlplane.ModuleRoot()
	if err != nil {
		return "", "", err
	}
	path = filepath.Join(root, "docs", "failure-windows.md")
	raw, err := os.ReadFile(path)
	if err != nil {
		return "", "", fmt.Errorf("reading the page: %w", err)
	}
	return path, string(raw), nil
}
