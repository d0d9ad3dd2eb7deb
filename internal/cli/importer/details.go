// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"regexp"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// maxDescriptionLength is the limit of the WorkItem schema.
const maxDescriptionLength = 4096

// detailFields do not decide whether or when an item notifies, so the user can do without their columns.
var detailFields = []Field{FieldAssignee, FieldPriority, FieldDescription, FieldLink}

// reportCell reports an unusable cell. It rejects the file, unless that may have the column for another purpose.
func (p *parser) reportCell(entry *Entry, field Field, cause error) {
	column := p.columns.describe(p.columns.index[field])
	// The field is part of the format, so that each field gets its own message.
	switch {
	case p.columns.isOptional[field]:
		p.rowNotes.add(entry.Row, "ignored the cell in %s for the field "+string(field)+": %s", column, cause)
	case slices.Contains(detailFields, field):
		p.refusals.add(entry.Row, "cannot use the cell in %s: %s; correct it, or ignore the column with "+formatColumnFlag(field, ""),
			column, cause)
	default:
		p.addError(entry.cells, field, cause)
	}
}

// fitDescription shortens a description that is too long. In an optional column, reportViolations ignores it instead.
func (p *parser) fitDescription(entry *Entry, text string) string {
	characters := []rune(text)
	if len(characters) <= maxDescriptionLength || p.columns.isOptional[FieldDescription] {
		return text
	}
	p.rowWarnings.add(entry.Row, "the description is shortened to %d characters", maxDescriptionLength)
	return string(characters[:maxDescriptionLength-1]) + "…"
}

// linkPattern matches a word that is meant as a link, although the schema may reject it.
var linkPattern = regexp.MustCompile(`://|^www\.|\w\.\pL+/`)

// trimLinks removes the words around the links of a cell such as "see https://example.com".
func (p *parser) trimLinks(entry *Entry, words []v1alpha1.Link) []v1alpha1.Link {
	links := filter(words, func(link v1alpha1.Link) bool { return linkPattern.MatchString(link.URL) })
	if len(links) == 0 || len(links) == len(words) || p.columns.isOptional[FieldLink] {
		return words
	}
	p.rowWarnings.add(entry.Row, "ignored the words around the URLs in the link cell")
	return links
}

func encodeLinks(links []v1alpha1.Link) {
	for i, link := range links {
		links[i].URL = cmdutil.EncodeLink(strings.ReplaceAll(link.URL, " ", "%20")) // The target of a hyperlink can have spaces.
	}
}
