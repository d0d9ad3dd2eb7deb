// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"regexp"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// noValue is what users write instead of leaving a cell empty. "Na" is a name.
const noValue = `\p{Pd}*|n/a|(?-i:NA|na)|none|null|tb[acd]|unassigned|not assigned|nobody|\((none|blank)\)|n\.a\.|no[ _]information|not[ _]applicable`

var (
	noValuePattern = regexp.MustCompile(`(?i)^(` + noValue + `)$`)
	// placeholderPattern adds the words that stand for no date, but say something as free text, such as the note "perpetual".
	placeholderPattern = regexp.MustCompile(`(?i)^(` + noValue +
		`|na|never|false|perpetual|unlimited|no[ _](expiry|expiration)|not[ _]supported)$`)
)

// hasNoValue reports whether the cell of a field is empty, or has a placeholder such as n/a.
func hasNoValue(field Field, cell spreadsheet.Cell) bool {
	if field == FieldAssignee || field == FieldDescription {
		return noValuePattern.MatchString(cell.Text)
	}
	if field == FieldLink && cell.Link != "" && cell.Text != "" {
		return false // The text is only the label of a hyperlink.
	}
	return field != FieldTitle && placeholderPattern.MatchString(cell.Text)
}
