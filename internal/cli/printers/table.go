// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package printers

import (
	"fmt"
	"slices"
	"unicode/utf8"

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
	// Columns are the column definitions. Those with a Priority above 0 are printed only with -o wide.
	Columns []metav1.TableColumnDefinition
	// Droppable names the columns that may be omitted on a narrow terminal. Empty ones are dropped first, then the
	// others in this order.
	Droppable []string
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
	var visible []int // Indexes of the printed columns, chosen on the first call.
	return func(obj runtime.Object) error {
		objects, err := ExtractObjects(obj)
		if err != nil {
			return err
		}
		rows := t.buildRows(objects)
		if visible == nil {
			visible = t.selectColumns(rows, wide, f.Width())
		}
		table := &metav1.Table{ColumnDefinitions: pickIndexes(t.Columns, visible), Rows: pickCells(rows, visible)}
		if err := p.PrintObj(table, w); err != nil {
			return err
		}
		return w.Flush()
	}
}

// ColumnGap is the number of spaces between columns.
const ColumnGap = 3

// selectColumns returns the indexes of the columns that fit into width; 0 means unlimited. A wide table keeps all
// columns.
func (t *Table) selectColumns(rows []metav1.TableRow, wide bool, width int) []int {
	var visible []int
	widths := make([]int, len(t.Columns))
	total := -ColumnGap // No gap follows the last column.
	for i, column := range t.Columns {
		widths[i] = utf8.RuneCountInString(column.Name)
		for _, row := range rows {
			widths[i] = max(widths[i], utf8.RuneCountInString(fmt.Sprint(row.Cells[i])))
		}
		if wide || column.Priority == 0 {
			visible = append(visible, i)
			total += widths[i] + ColumnGap
		}
	}
	if wide || width == 0 {
		return visible
	}
	if t.Options.WithNamespace {
		total += t.namespaceWidth(rows) + ColumnGap
	}
	for _, name := range slices.Concat(t.emptyColumns(rows), t.Droppable) {
		if total <= width {
			break
		}
		at := slices.IndexFunc(visible, func(i int) bool { return t.Columns[i].Name == name })
		if at < 0 {
			continue // The column is only for -o wide, or was already dropped as an empty one.
		}
		total -= widths[visible[at]] + ColumnGap
		visible = slices.Delete(visible, at, at+1)
	}
	return visible
}

// emptyColumns returns the droppable columns that are display.None in every row.
func (t *Table) emptyColumns(rows []metav1.TableRow) []string {
	return slices.DeleteFunc(slices.Clone(t.Droppable), func(name string) bool {
		i := slices.IndexFunc(t.Columns, func(column metav1.TableColumnDefinition) bool { return column.Name == name })
		return slices.ContainsFunc(rows, func(row metav1.TableRow) bool { return row.Cells[i] != display.None })
	})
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

func pickCells(rows []metav1.TableRow, indexes []int) []metav1.TableRow {
	for i := range rows {
		rows[i].Cells = pickIndexes(rows[i].Cells, indexes)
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
