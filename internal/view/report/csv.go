// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"encoding/csv"
	"io"
	"strconv"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/unicode/norm"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// csvHeader names the columns. Scripts depend on them, so new ones go at the end.
var csvHeader = []string{
	"Namespace", "Name", "Title", "Assignee", "Priority", "Due", "Outcome", "Outcome time", "By", "Note", "Days overdue", "New due",
	"Notified", "Actions", "Notifications", "Description", "Labels", "Time zone", "History gaps", "Notice", "Current assignee",
	"Snoozed until", "Due day", "New due day",
}

// WriteCSV writes one row per deadline.
func (r *Report) WriteCSV(w io.Writer, separator rune) error {
	// Without a byte order mark, Excel reads the file in the system's code page.
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return err
	}
	out := csv.NewWriter(w)
	out.Comma = separator
	out.UseCRLF = true
	if err := out.Write(csvHeader); err != nil {
		return err
	}
	for _, row := range r.listRows() {
		cells := r.formatCells(row)
		for i, cell := range cells {
			cells[i] = escapeFormulas(cell, separator)
		}
		if err := out.Write(cells); err != nil {
			return err
		}
	}
	out.Flush()
	return out.Error()
}

func (r *Report) formatCells(row row) []string {
	item := row.Item
	d := row.Deadline
	// Spreadsheets recognize a time only without a zone, so the zone has its own column.
	format := func(at time.Time) string { return r.formatTime(at, time.DateTime) }
	daysOverdue := ""
	if d.OverdueSeconds > 0 {
		daysOverdue = strconv.Itoa(d.daysOverdue())
	}
	return []string{
		item.Namespace, item.Name, d.Title, d.DescribeAssignee(), string(item.Priority), format(d.DueTime), d.Outcome.Label(),
		format(d.OutcomeTime), apiutil.DescribeUser(d.By, d.LinkUser), d.Note, daysOverdue, format(d.NewDueTime),
		strings.Join(d.listNotified(), ", "),
		strings.Join(r.describeActions(d), "\n"), strings.Join(r.describeNotifications(d), "\n"), item.Description,
		labels.Set(item.Labels).String(), r.TimeZone, r.describeGaps(item), r.describeLimits(), item.Assignee, format(d.SnoozedUntil),
		d.DueDay, d.NewDueDay,
	}
}

// escapeFormulas inserts an apostrophe wherever a spreadsheet could start a cell with a formula.
//
// That is not only the start of the text. Excel splits on the separator of the user's locale. If that is not the file's,
// it sees our quotes in the middle of a cell and ignores them, so its own separator and each line break start a new cell.
func escapeFormulas(text string, separator rune) string {
	text = strings.ReplaceAll(cleanText(text), "\t", " ")
	var out strings.Builder
	isCellStart := true
	for i, c := range text {
		if isCellStart && isFormula(text[i:]) {
			out.WriteByte('\'')
		}
		out.WriteRune(c)
		isCellStart = c != separator && strings.ContainsRune(",;\n", c)
	}
	return out.String()
}

// isFormula reports whether a spreadsheet may evaluate text, after it has trimmed quotes and invisible characters and
// converted full-width forms.
func isFormula(text string) bool {
	for _, c := range text {
		if c == '"' || unicode.IsSpace(c) || unicode.Is(unicode.Cf, c) {
			continue
		}
		first := norm.NFKC.String(string(c))
		return strings.IndexAny(first, "=+-@\u2212") == 0
	}
	return false
}
