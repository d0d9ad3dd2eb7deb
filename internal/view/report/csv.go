// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"encoding/csv"
	"io"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// WriteCSV writes one row per deadline.
func (r *Report) WriteCSV(w io.Writer, separator rune) error {
	// Without a byte order mark, Excel reads the file in the system's code page.
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return err
	}
	out := csv.NewWriter(w)
	out.Comma = separator
	out.UseCRLF = true
	if err := out.Write(Columns); err != nil {
		return err
	}
	texts := make([]string, len(Columns))
	for cells := range r.listTable(r.Items, r.describeLimits()+prefixIfSet(" ", r.DescribeEarlierOverdue())) {
		for i, cell := range cells {
			texts[i] = escapeFormulas(cell.Text, separator)
		}
		if err := out.Write(texts); err != nil {
			return err
		}
	}
	out.Flush()
	return out.Error()
}

// escapeFormulas inserts an apostrophe wherever a spreadsheet could start a cell with a formula.
//
// That is not only the start of the text. Excel splits on the separator of the user's locale. If that is not the file's,
// it sees our quotes in the middle of a cell and ignores them, so its own separator and each line break start a new cell.
func escapeFormulas(text string, separator rune) string {
	text = strings.ReplaceAll(text, "\t", " ")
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
