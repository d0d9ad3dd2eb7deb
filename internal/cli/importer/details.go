// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"regexp"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// maxDescriptionLength is the limit of the WorkItem schema.
const maxDescriptionLength = 4096

// detailFields do not decide whether or when an item notifies, so the user can do without their columns.
var detailFields = []Field{FieldAssignee, FieldPriority, FieldDescription, FieldLink}

func (p *parser) isDetail(field Field) bool {
	return p.columns.isOptional[field] || slices.Contains(detailFields, field)
}

// hasPlaceholder reports whether a cell has a text such as n/a instead of a priority or a link.
func hasPlaceholder(field Field, cell spreadsheet.Cell) bool {
	if _, isPriority := priorities[strings.ToLower(cell.Text)]; isPriority || cell.Link != "" {
		return false
	}
	return (field == FieldPriority || field == FieldLink) && placeholderPattern.MatchString(cell.Text)
}

// dropCell reports an unusable cell of a detail. It rejects the file, unless that may have the column for another purpose.
func (p *parser) dropCell(row int, field Field, cause string) {
	column := p.columns.describe(p.columns.index[field])
	// The field is part of the format, so that each field gets its own message.
	if p.columns.isOptional[field] {
		p.rowNotes.add(row, "ignored the cell in %s for the field "+string(field)+": %s", column, cause)
		return
	}
	p.refuse(row, "cannot use the cell in %s: %s; correct it, or ignore the column with "+formatColumnFlag(field, ""), column, cause)
}

// markEmpty records that a field has its default although its cell has a value.
func (e *Entry) markEmpty(field Field) {
	e.filled = slices.DeleteFunc(e.filled, func(filled Field) bool { return filled == field })
}

func (p *parser) setPriority(entry *Entry, text string) {
	priority, err := parsePriority(text)
	if err != nil {
		p.dropCell(entry.Row, FieldPriority, err.Error())
		entry.markEmpty(FieldPriority)
		return
	}
	entry.Item.Spec.Priority = priority
}

// fitDescription shortens a description that is too long. In an optional column, validateRow ignores it instead.
func (p *parser) fitDescription(entry *Entry, text string) string {
	characters := []rune(text)
	if len(characters) <= maxDescriptionLength || p.columns.isOptional[FieldDescription] {
		return text
	}
	p.warn(entry.Row, "the description is shortened to %d characters", maxDescriptionLength)
	return string(characters[:maxDescriptionLength-1]) + "…"
}

// linkPattern matches a word that is meant as a link, although the schema may reject it.
var linkPattern = regexp.MustCompile(`://|^www\.|\w\.\pL+/`)

// trimLinks removes the words around the links of a cell such as "see https://example.com". It reports whether there were any.
func (p *parser) trimLinks(entry *Entry) bool {
	if p.columns.isOptional[FieldLink] {
		return false
	}
	links := slices.DeleteFunc(slices.Clone(entry.Item.Spec.Links), func(link v1alpha1.Link) bool { return !linkPattern.MatchString(link.URL) })
	if len(links) == 0 || len(links) == len(entry.Item.Spec.Links) {
		return false
	}
	entry.Item.Spec.Links = links
	p.warn(entry.Row, "ignored the words around the URLs in the link cell")
	return true
}
