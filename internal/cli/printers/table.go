// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package printers

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/term"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// Table defines the human-readable output for a kind.
type Table struct {
	// Columns are the column definitions. Those with a Priority above 0 are printed only with -o wide. Of two columns with
	// the same name, only the first is printed, so a column can have one position with -o wide and a later one without.
	Columns []metav1.TableColumnDefinition
	// Droppable names the columns that may be omitted on a narrow terminal. Empty ones are dropped first, then the
	// others in this order.
	Droppable []string
	// Shortenable names a column of free text that is cut off at the edge of the terminal if it is the last one printed.
	Shortenable string
	// Cells returns the row for one object.
	Cells func(obj runtime.Object) []any
	// Options sets WithNamespace and NoHeaders.
	Options printers.PrintOptions
}

// CellsOf adapts a function for one kind to Table.Cells.
func CellsOf[T runtime.Object](cells func(T) []any) func(runtime.Object) []any {
	return func(obj runtime.Object) []any { return cells(obj.(T)) }
}

// newPrinter returns a function that prints objects and lists as rows of one table. Column widths carry over between
// calls.
func (t *Table) newPrinter(f *cmdutil.Factory, wide bool) func(runtime.Object) error {
	options := t.Options
	options.Wide = wide
	p := printers.NewTablePrinter(options)
	out := f.Out
	if f.IsColorEnabled() {
		out = term.NewColorWriter(out)
	}
	w := printers.GetNewTabWriter(out)
	var chosen *layout // It is chosen on the first call.
	return func(obj runtime.Object) error {
		objects, err := ExtractObjects(obj)
		if err != nil {
			return err
		}
		rows := t.buildRows(objects)
		if chosen == nil {
			chosen = t.chooseLayout(rows, wide, f.Width())
		}
		table := &metav1.Table{ColumnDefinitions: pickIndexes(t.Columns, chosen.visible), Rows: chosen.pickCells(rows)}
		if err := p.PrintObj(table, w); err != nil {
			return err
		}
		return w.Flush()
	}
}

// ColumnGap is the number of spaces between columns.
const ColumnGap = 3

// minShortenedWidth is the width below which a shortened text is no longer useful.
const minShortenedWidth = 14

// layout is the part of a table that fits the terminal.
type layout struct {
	// visible holds the indexes of the printed columns.
	visible []int
	// isShortened is true if the cells of the last column are cut off at lastWidth.
	isShortened bool
	lastWidth   int
}

// chooseLayout returns the columns that fit into width; 0 means unlimited. A wide table keeps all columns.
func (t *Table) chooseLayout(rows []metav1.TableRow, wide bool, width int) *layout {
	visible := t.listColumns(wide)
	if wide || width == 0 {
		return &layout{visible: visible}
	}
	widths := make([]int, len(t.Columns))
	total := -ColumnGap // No gap follows the last column.
	for _, i := range visible {
		widths[i] = t.measureColumn(rows, i)
		total += widths[i] + ColumnGap
	}
	if t.Options.WithNamespace {
		total += t.namespaceWidth(rows) + ColumnGap
	}
	for _, name := range slices.Concat(t.emptyColumns(rows, visible), t.Droppable) {
		if total <= width {
			break
		}
		at := t.findColumn(visible, name)
		if at < 0 {
			continue // The column is only for -o wide, or was already dropped as an empty one.
		}
		total -= widths[visible[at]] + ColumnGap
		visible = slices.Delete(visible, at, at+1)
	}
	last := visible[len(visible)-1]
	spare := max(width-total, 0)
	return &layout{visible: visible, isShortened: t.Columns[last].Name == t.Shortenable, lastWidth: widths[last] + spare}
}

// listColumns returns the indexes of the columns that are printed if the width is unlimited.
func (t *Table) listColumns(wide bool) []int {
	var visible []int
	for i, column := range t.Columns {
		if column.Priority > 0 && !wide {
			continue
		}
		if t.findColumn(visible, column.Name) < 0 {
			visible = append(visible, i)
		}
	}
	return visible
}

// findColumn returns the position of a column among the visible ones, or -1.
func (t *Table) findColumn(visible []int, name string) int {
	return slices.IndexFunc(visible, func(i int) bool { return t.Columns[i].Name == name })
}

// measureColumn returns the least width that a column needs.
func (t *Table) measureColumn(rows []metav1.TableRow, i int) int {
	name := t.Columns[i].Name
	width := term.MeasureWidth(name)
	for _, row := range rows {
		width = max(width, term.MeasureWidth(fmt.Sprint(row.Cells[i])))
	}
	if name == t.Shortenable {
		return min(width, minShortenedWidth)
	}
	return width
}

// emptyColumns returns the visible, droppable columns that are display.None in every row.
func (t *Table) emptyColumns(rows []metav1.TableRow, visible []int) []string {
	var names []string
	for _, name := range t.Droppable {
		at := t.findColumn(visible, name)
		if at < 0 {
			continue
		}
		hasValue := func(row metav1.TableRow) bool { return row.Cells[visible[at]] != display.None }
		if !slices.ContainsFunc(rows, hasValue) {
			names = append(names, name)
		}
	}
	return names
}

func (*Table) namespaceWidth(rows []metav1.TableRow) int {
	width := len("NAMESPACE")
	for _, row := range rows {
		if m, err := meta.Accessor(row.Object.Object); err == nil {
			width = max(width, len(m.GetNamespace()))
		}
	}
	return width
}

// pickIndexes returns the elements at the given indexes.
func pickIndexes[T any](all []T, indexes []int) []T {
	some := make([]T, 0, len(indexes))
	for _, i := range indexes {
		some = append(some, all[i])
	}
	return some
}

func (l *layout) pickCells(rows []metav1.TableRow) []metav1.TableRow {
	for i := range rows {
		cells := pickIndexes(rows[i].Cells, l.visible)
		if l.isShortened {
			last := len(cells) - 1
			cells[last] = term.Shorten(fmt.Sprint(cells[last]), l.lastWidth)
		}
		rows[i].Cells = cells
	}
	return rows
}

// ExtractObjects returns the items of a list, or obj itself if it is not a list.
func ExtractObjects(obj runtime.Object) ([]runtime.Object, error) {
	if meta.IsListType(obj) {
		return meta.ExtractList(obj)
	}
	return []runtime.Object{obj}, nil
}

func (t *Table) buildRows(objects []runtime.Object) []metav1.TableRow {
	rows := make([]metav1.TableRow, 0, len(objects))
	for _, o := range objects {
		rows = append(rows, metav1.TableRow{Cells: t.Cells(o), Object: runtime.RawExtension{Object: o}})
	}
	return rows
}
