// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
)

// numbering is the decision whether the numbers in the key column are keys or row numbers. It is zero if there are no numbers.
type numbering struct {
	// Header is the normalized header of that column, after "#" because it can be empty.
	Header  string `json:"header"`
	AreKeys bool   `json:"keys,omitempty"`
}

func (n numbering) isByRow() bool { return n.Header != "" && !n.AreKeys }

// decideNumbering updates p.choices.Numbering. The decision is made once, because the IDs 101 to 150 would otherwise turn into row
// numbers as their list grows.
func (p *parser) decideNumbering() error {
	field := p.columns.findKeyField()
	stored := len(p.listOwnItems())
	hasNumbers, hasKeys := false, false
	for _, entry := range p.Entries {
		text := strings.TrimRight(p.columns.readCell(entry.cells, field).Text, ".)") // As in a list with "1." or "1)".
		_, err := strconv.ParseUint(text, 10, 64)
		hasNumbers = hasNumbers || err == nil
		hasKeys = hasKeys || (text != "" && !isRowNumber(text, max(len(p.Entries), stored)))
	}
	var decided numbering
	if hasNumbers && !p.isTitleColumn(field) {
		decided = numbering{Header: "#" + normalizeHeader(p.columns.readHeader(field)), AreKeys: hasKeys}
		if p.Mapping.isSpecified(field) {
			decided.AreKeys = true
		} else if decided.Header == p.choices.Numbering.Header {
			decided = p.choices.Numbering
		}
	}
	// Small numbers are keys only if an earlier run has settled that.
	p.areKeysDeclared = p.Mapping.isSpecified(field) || (decided.AreKeys && !hasKeys)
	if decided != p.choices.Numbering {
		p.choices.Numbering = decided
		p.choices.Revision++
	}
	if !decided.isByRow() {
		return nil
	}
	column := p.columns.describe(p.columns.index[field])
	declare := formatColumnFlag(field, p.columns.readHeader(field))
	if p.IsOffline {
		return fmt.Errorf("%s seems to have row numbers, which give no lasting names without a cluster; pass %s if they stay with "+
			"their rows, or %s to name the items after their titles", column, declare, formatColumnFlag(field, ""))
	}
	p.Notes = append(p.Notes, fmt.Sprintf("%s seems to have row numbers, so titles and dates identify the rows; if the numbers stay "+
		"with their rows, pass %s", column, declare))
	return nil
}

// isRowNumber reports whether a list of the given length can have a row with that number. It allows for gaps.
func isRowNumber(text string, length int) bool {
	number, err := strconv.ParseUint(text, 10, 31)
	return err == nil && int(number) <= 2*length
}

// hadRowNumber reports whether the key of an item is a row number. The format a163f13e does not record that.
func (m *matcher) hadRowNumber(c *candidate) bool {
	if recorded := c.last.Choices.Numbering; recorded.Header != "" {
		return recorded.isByRow()
	}
	return !m.choices.Numbering.AreKeys && isRowNumber(c.key, len(m.Existing))
}

// isTitleColumn reports whether a field is the title, as the name is in a table without a title column.
func (p *parser) isTitleColumn(field Field) bool {
	return field != FieldID && p.columns.index[field] == p.columns.index[FieldTitle]
}

// compareNumbers orders keys so that 9 precedes 10.
func compareNumbers(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }
