// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"errors"
	"fmt"
	"strings"
)

const (
	beginMark = "<!-- failure-map: begin -->"
	endMark   = "<!-- failure-map: end -->"
)

// errNoBlock is returned for a page without the table's markers.
var errNoBlock = errors.New("the page has no line " + beginMark + " with a line " + endMark + " after it")

// line is one line of the table: a window, and a cell for each design. A cell that
// was not measured is empty.
type line struct {
	window string
	cells  []string
}

// split returns the text before, between and after the markers.
func split(page string) (before, block, after string, err error) {
	before, rest, found := strings.Cut(page, beginMark+"\n")
	if !found {
		return "", "", "", errNoBlock
	}
	block, after, found = strings.Cut(rest, endMark+"\n")
	if !found {
		return "", "", "", errNoBlock
	}
	return before, block, after, nil
}

// readTable returns the cells of a page's table by window name.
func readTable(page string) (map[string][]string, error) {
	_, block, _, err := split(page)
	if err != nil {
		return nil, err
	}
	out := map[string][]string{}
	for n, text := range strings.Split(strings.TrimSpace(block), "\n") {
		if n < 2 {
			continue // The header and its separator.
		}
		if !strings.HasPrefix(text, "|") {
			break // The notes.
		}
		fields := strings.Split(strings.Trim(strings.TrimSpace(text), "|"), "|")
		for i := range fields {
			fields[i] = strings.TrimSpace(fields[i])
		}
		out[fields[0]] = fields[1:]
	}
	return out, nil
}

// writeTable replaces the table and its notes in a page.
func writeTable(page string, header line, lines []line, notes []string) (string, error) {
	before, _, after, err := split(page)
	if err != nil {
		return "", err
	}
	var out strings.Builder
	out.WriteString(before + beginMark + "\n")
	writeMarkdownRow(&out, header)
	out.WriteString(strings.Repeat("|---", len(header.cells)+1) + "|\n")
	for _, l := range lines {
		writeMarkdownRow(&out, l)
	}
	out.WriteString("\n")
	for _, note := range notes {
		out.WriteString(formatListItem(note, pageWidth))
	}
	out.WriteString(endMark + "\n" + after)
	return out.String(), nil
}

func writeMarkdownRow(out *strings.Builder, l line) {
	fmt.Fprintf(out, "| %s | %s |\n", l.window, strings.Join(l.cells, " | "))
}

// formatListItem formats a note as a Markdown list item.
func formatListItem(note string, width int) string {
	return "- " + strings.Join(wrap(note, width-len("- ")), "\n  ") + "\n"
}

// Widths in characters. The plain text table is 160 wide in total. pageWidth applies to the notes in the page.
const (
	windowWidth = 34
	cellWidth   = 40
	gap         = "  "
	pageWidth   = 120
)

// plainTable formats the table and its notes as aligned text.
func plainTable(header line, lines []line, notes []string) string {
	var out strings.Builder
	full := windowWidth + len(header.cells)*(len(gap)+cellWidth)
	writePlainRow(&out, header)
	out.WriteString(strings.Repeat("-", full) + "\n")
	for _, l := range lines {
		writePlainRow(&out, l)
	}
	out.WriteString("\n")
	for _, note := range notes {
		out.WriteString(formatListItem(note, full))
	}
	return out.String()
}

func writePlainRow(out *strings.Builder, l line) {
	columns := [][]string{wrap(l.window, windowWidth)}
	height := len(columns[0])
	for _, text := range l.cells {
		if text == "" {
			text = "-"
		}
		wrapped := wrap(text, cellWidth)
		columns = append(columns, wrapped)
		height = max(height, len(wrapped))
	}
	for n := range height {
		var row strings.Builder
		for i, column := range columns {
			width, text := cellWidth, ""
			if i == 0 {
				width = windowWidth
			}
			if n < len(column) {
				text = column[n]
			}
			fmt.Fprintf(&row, "%-*s%s", width, text, gap)
		}
		out.WriteString(strings.TrimRight(row.String(), " ") + "\n")
	}
}

// wrap breaks text between words into lines of at most width characters.
func wrap(text string, width int) []string {
	lines := []string{""}
	for word := range strings.FieldsSeq(text) {
		last := &lines[len(lines)-1]
		switch {
		case *last == "":
			*last = word
		case len(*last)+1+len(word) <= width:
			*last += " " + word
		default:
			lines = append(lines, word)
		}
	}
	return lines
}
