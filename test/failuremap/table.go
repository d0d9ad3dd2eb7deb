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

// errNoBlock is why a page cannot be read.
var errNoBlock = errors.New("the page has no line " + beginMark + " with a line " + endMark + " after it")

// line is one line of the table: a window, and a cell for each design. A cell that
// was not measured is empty.
type line struct {
	window string
	cells  []string
}

// split cuts a page into what is before, in and after the block, without the marks.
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

// readTable reads the table of a page: its cells by the name of the window.
func readTable(page string) (map[string][]string, error) {
	_, block, _, err := split(page)
	if err != nil {
		return nil, err
	}
	out := map[string][]string{}
	for n, text := range strings.Split(strings.TrimSpace(block), "\n") {
		if n < 2 {
			continue // The header, and what is below it.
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

// writeTable puts a table, and the notes on it, into a page.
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

// listed is a note as an item of a list.
func formatListItem(note string, width int) string {
	return "- " + strings.Join(wrap(note, width-len("- ")), "\n  ") + "\n"
}

// The widths of the table in plain text, in characters: 160 in all; and that of the notes
// in the page.
const (
	windowWidth = 34
	cellWidth   = 40
	gap         = "  "
	pageWidth   = 120
)

// plainTable is the table, and the notes on it, as aligned text.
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

// wrap cuts a text into lines of at most width characters, between words.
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
