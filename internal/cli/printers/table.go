// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package printers

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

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
	// Summary, if set, names the columns that are printed without -o wide, in their order.
	Summary []string
	// PipeWidth is the width of the table if there is no terminal; 0 means unlimited.
	PipeWidth int
	// Droppable names the columns that may be omitted on a narrow terminal. Empty ones are dropped first, then the
	// others in this order.
	Droppable []string
	// Shortenable names a column of free text that is cut off to the width that the others leave.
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
			chosen = t.chooseLayout(rows, wide, cmp.Or(f.Width(), t.PipeWidth))
		}
		table := chosen.newTable(t.Columns, rows)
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
	// text is the position of the Shortenable column among them, or -1. Its cells are cut off at textWidth.
	text, textWidth int
	// widths has the widest cell so far of that column and of each one after it.
	widths []int
}

// chooseLayout returns the columns that fit into width; 0 means unlimited. A wide table keeps all columns.
func (t *Table) chooseLayout(rows []metav1.TableRow, wide bool, width int) *layout {
	visible := t.listColumns(wide)
	if wide || width == 0 {
		return &layout{visible: visible, text: -1}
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
	chosen := &layout{visible: visible, text: t.findColumn(visible, t.Shortenable)}
	if chosen.text >= 0 {
		spare := max(width-total, 0)
		chosen.textWidth = widths[visible[chosen.text]] + spare
		chosen.widths = make([]int, len(visible)-chosen.text)
	}
	return chosen
}

// listColumns returns the indexes of the columns that are printed if the width is unlimited.
func (t *Table) listColumns(wide bool) []int {
	var visible []int
	for i, column := range t.Columns {
		if column.Priority == 0 || wide {
			visible = append(visible, i)
		}
	}
	if wide || t.Summary == nil {
		return visible
	}
	var summary []int
	for _, name := range t.Summary {
		summary = append(summary, visible[t.findColumn(visible, name)])
	}
	return summary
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

// newTable returns the visible part of rows.
func (l *layout) newTable(columns []metav1.TableColumnDefinition, rows []metav1.TableRow) *metav1.Table {
	table := &metav1.Table{ColumnDefinitions: pickIndexes(columns, l.visible), Rows: rows}
	for i := range rows {
		rows[i].Cells = pickIndexes(rows[i].Cells, l.visible)
	}
	if l.text >= 0 {
		l.joinFromText(table)
	}
	return table
}

// joinFromText shortens the text column, and makes one column of it and those after it. kubectl's printer would measure the text
// in bytes, so that an accent or the ellipsis pushes the rest over the edge.
func (l *layout) joinFromText(table *metav1.Table) {
	var header []string
	for _, column := range table.ColumnDefinitions[l.text:] {
		header = append(header, column.Name)
	}
	lines := [][]string{header}
	for _, row := range table.Rows {
		var texts []string
		for _, cell := range row.Cells[l.text:] {
			texts = append(texts, fmt.Sprint(cell))
		}
		texts[0] = term.Shorten(texts[0], l.textWidth)
		lines = append(lines, texts)
	}
	for _, texts := range lines {
		for i, text := range texts {
			l.widths[i] = max(l.widths[i], term.MeasureWidth(text))
		}
	}
	table.ColumnDefinitions = append(table.ColumnDefinitions[:l.text], metav1.TableColumnDefinition{Name: l.align(header)})
	for i, texts := range lines[1:] {
		table.Rows[i].Cells = append(table.Rows[i].Cells[:l.text], l.align(texts))
	}
}

func (l *layout) align(texts []string) string {
	var line strings.Builder
	for i, text := range texts {
		line.WriteString(text + strings.Repeat(" ", l.widths[i]-term.MeasureWidth(text)+ColumnGap))
	}
	return strings.TrimRight(line.String(), " ")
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
