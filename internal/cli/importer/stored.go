// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"regexp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// The format bccaab6f respelled a period before it hashed it, for example 168h0m0s as 7d. It kept the spellings that match these
// patterns. With another hash, an unchanged import would write the period again, and undo a user's edit.
var (
	hashedPeriodPattern   = regexp.MustCompile(`^(\d+(mo|y)|(\d+w)?(\d+d)?(\d+h)?(\d+m)?)$`)
	hashedIntervalPattern = regexp.MustCompile(`^[1-9]\d*(d|w|mo|y)$`)
)

// formatPeriod returns a reminder or a repeat in the spelling that the record hashes.
func formatPeriod(text string) string { return respell(text, hashedPeriodPattern) }

// formatInterval does the same for a renewal.
func formatInterval(text string) string { return respell(text, hashedIntervalPattern) }

func respell(text string, kept *regexp.Regexp) string {
	if kept.MatchString(text) {
		return text
	}
	length, _ := v1alpha1.ParseDuration(text) // The import or the API server has validated it.
	return datetime.FormatPeriod(length.Truncate(time.Second))
}

// hasPlaceholder reports whether the last import stored a placeholder as the value of a field, as the format bccaab6f did for the
// owner "Unassigned". It stays that value until its cell changes.
func (r *record) hasPlaceholder(field Field, text string) bool {
	if field == FieldPriority && strings.EqualFold(text, "none") {
		text = string(v1alpha1.PriorityNormal)
	}
	hash, isStored := r.Cells[string(field)]
	return isStored && hash == hashText(text)
}

// hasIgnoredLinks reports whether a row's item has no link from an optional column such as "Card URL". The format bccaab6f ignored
// such a cell if it needed encoding, so encoding it now would change the item of an unchanged row.
func (p *parser) hasIgnoredLinks(entry *Entry) bool {
	return p.columns.isOptional[FieldLink] && entry.match != nil && entry.lastImport.Cells["links"] == ""
}
