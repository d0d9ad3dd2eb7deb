// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/cli-runtime/pkg/printers"
)

// table says how objects of a kind are printed for people.
type table struct {
	// columns are the heads; one with a Priority above 0 is printed with -o wide only.
	columns []metav1.TableColumnDefinition
	// spare are the columns that a narrow terminal does without: those that are empty, then the
	// first one first.
	spare []string
	// cells returns what stands below them for one object.
	cells func(obj runtime.Object) []any
	// options has WithNamespace and NoHeaders.
	options printers.PrintOptions
}

// printer prints objects and lists as lines of one table: the columns keep their widths.
func (t *table) printer(f *factory, wide bool) func(runtime.Object) error {
	options := t.options
	options.Wide = wide
	p := printers.NewTablePrinter(options)
	out := f.Out
	if f.coloured() {
		out = newColorWriter(out)
	}
	w := printers.GetNewTabWriter(out)
	var left []int // The columns that are printed, once it is known how wide they are.
	return func(obj runtime.Object) error {
		rows, err := t.rows(obj)
		if err != nil {
			return err
		}
		if left == nil {
			left = t.fitting(rows, wide, f.width())
		}
		if err := p.PrintObj(&metav1.Table{ColumnDefinitions: pick(t.columns, left), Rows: picked(rows, left)}, w); err != nil {
			return err
		}
		return w.Flush()
	}
}

// gap is what stands between two columns.
const gap = 3

// fitting are the columns that fit into the width of a terminal; 0 is any width. Who asks for a wide
// table gets all of it.
func (t *table) fitting(rows []metav1.TableRow, wide bool, width int) []int {
	var left []int
	widths := make([]int, len(t.columns))
	total := -gap
	for i, column := range t.columns {
		widths[i] = utf8.RuneCountInString(column.Name)
		for _, row := range rows {
			widths[i] = max(widths[i], utf8.RuneCountInString(fmt.Sprint(row.Cells[i])))
		}
		if wide || column.Priority == 0 {
			left = append(left, i)
			total += widths[i] + gap
		}
	}
	if t.options.WithNamespace {
		total += t.namespaceWidth(rows) + gap
	}
	for _, name := range slices.Concat(t.empty(rows), t.spare) {
		if wide || width == 0 || total <= width {
			break
		}
		left = slices.DeleteFunc(left, func(i int) bool {
			if t.columns[i].Name != name {
				return false
			}
			total -= widths[i] + gap
			return true
		})
	}
	return left
}

// empty are the spare columns that say nothing in these rows.
func (t *table) empty(rows []metav1.TableRow) []string {
	return slices.DeleteFunc(slices.Clone(t.spare), func(name string) bool {
		i := slices.IndexFunc(t.columns, func(column metav1.TableColumnDefinition) bool { return column.Name == name })
		return slices.ContainsFunc(rows, func(row metav1.TableRow) bool { return row.Cells[i] != none })
	})
}

func (*table) namespaceWidth(rows []metav1.TableRow) int {
	width := len("NAMESPACE")
	for _, row := range rows {
		if m, err := meta.Accessor(row.Object.Object); err == nil {
			width = max(width, len(m.GetNamespace()))
		}
	}
	return width
}

// pick returns what has these places.
func pick[T any](all []T, places []int) []T {
	some := make([]T, 0, len(places))
	for _, i := range places {
		some = append(some, all[i])
	}
	return some
}

func picked(rows []metav1.TableRow, places []int) []metav1.TableRow {
	for i := range rows {
		rows[i].Cells = pick(rows[i].Cells, places)
	}
	return rows
}

func (t *table) rows(obj runtime.Object) ([]metav1.TableRow, error) {
	objects := []runtime.Object{obj}
	if meta.IsListType(obj) {
		var err error
		if objects, err = meta.ExtractList(obj); err != nil {
			return nil, err
		}
	}
	rows := make([]metav1.TableRow, 0, len(objects))
	for _, o := range objects {
		rows = append(rows, metav1.TableRow{Cells: t.cells(o), Object: runtime.RawExtension{Object: o}})
	}
	return rows, nil
}

// age is how long ago a time is, as kubectl writes it.
func age(t metav1.Time, now time.Time) string {
	if t.IsZero() {
		return "<unknown>"
	}
	return duration.HumanDuration(now.Sub(t.Time))
}

// relativeTime is a time as people say it: "in 3h", "5m ago". None is "<none>".
func relativeTime(t *metav1.Time, now time.Time) string {
	if t.IsZero() {
		return none
	}
	if d := t.Sub(now); d > 0 {
		return "in " + duration.HumanDuration(d.Round(time.Second))
	}
	return duration.HumanDuration(now.Sub(t.Time)) + " ago"
}

// none stands in a cell that has nothing to say, as kubectl has it.
const none = "<none>"

func orNone[T ~string](value T) string {
	if value == "" {
		return none
	}
	return string(value)
}

// timestamp is a time in RFC 3339.
func timestamp(t *metav1.Time) string {
	if t.IsZero() {
		return none
	}
	return t.UTC().Format(time.RFC3339)
}
