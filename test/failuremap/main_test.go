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
	repeat = flag.Int("repeat", 10, "how often each window is measured for each design; the results must be identical")
	write  = flag.Bool("write", false, "write the results to docs/development/failure-windows.md instead of comparing them")
)

// parallel is the default for -test.parallel. It is high because runs spend most of their time waiting.
const parallel = "24"

// results holds the measurements of this run.
var results = &resultSet{texts: map[cellKey][]string{}}

func TestMain(m *testing.M) {
	os.Exit(run(m, os.Stdout)) //nolint:forbidigo // TestMain is the main of the test binary.
}

// run runs the tests and then prints the table, even if they failed.
func run(m *testing.M, out io.Writer) int {
	if err := flag.Set("test.parallel", parallel); err != nil { // The command line may override it.
		fmt.Fprintln(os.Stderr, "setting -test.parallel:", err)
		return 1
	}
	flag.Parse()
	if !framework.IsFullRun() {
		return m.Run() // The remaining tests need no API server.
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

// cellKey identifies a cell of the table by window ID and design index.
type cellKey struct {
	window string
	column int
}

// resultSet collects measurements. It is safe for concurrent use.
type resultSet struct {
	mu          sync.Mutex
	texts       map[cellKey][]string
	differences int
}

// add records one repetition. It fails the test if an earlier repetition had a different result.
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

// line returns a window's measurements and the number of runs, which is 0 if it was not measured.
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

// compare fails the test if a window's measurements differ from the page.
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
			continue // Unmeasured cells are not compared.
		}
		l.mu.Lock()
		l.differences++
		l.mu.Unlock()
		t.Errorf("docs/development/failure-windows.md differs; run with -write if the change is intended\n  window:   %s\n  design:   %s\n  page:     %s\n  measured: %s",
			w.name(), header().cells[column], documented, text)
	}
}

// print prints the measurements, if there are any. The number of runs that it reports is the minimum over all cells.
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

// write writes the measurements to the page and keeps the cells that were not measured.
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

// readPage reads the page that contains the table.
func readPage() (path, page string, err error) {
	root, err := controlplane.ModuleRoot()
	if err != nil {
		return "", "", err
	}
	path = filepath.Join(root, "docs", "development", "failure-windows.md")
	raw, err := os.ReadFile(path)
	if err != nil {
		return "", "", fmt.Errorf("reading the page: %w", err)
	}
	return path, string(raw), nil
}
