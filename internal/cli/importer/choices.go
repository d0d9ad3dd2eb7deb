// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// doneFields are the fields that can finish a row.
var doneFields = []Field{FieldStatus, FieldCompletedAt}

// rememberedFields are the fields whose --column flag also applies to later runs.
var rememberedFields = []Field{FieldID, FieldName, FieldTime, FieldStatus, FieldCompletedAt, FieldRemind}

// keyFields are remembered only if they are ignored. choices.Numbering remembers that a column has keys.
var keyFields = []Field{FieldID, FieldName}

// choices has the --column flags for rememberedFields. Each item records them.
type choices struct {
	Columns Mapping `json:"columns,omitempty"`
	// Reminders has the value of --remind while a column adds to it. Both fill one field, so omitting either would drop its part.
	Reminders []v1alpha1.Reminder `json:"reminders,omitempty"`
	Numbering numbering           `json:"numbering,omitzero"`
	// Revision increases with each change, because items that have lost their row keep the older choices.
	Revision int `json:"revision,omitempty"`
}

// currentChoices returns the latest choices of an import, updated with the flags of this run.
func currentChoices(options Options) choices {
	var latest choices
	for _, item := range slices.Concat(options.listOwnItems(), options.resumed) {
		if recorded := readRecord(item).Choices; recorded.Revision > latest.Revision {
			latest = recorded
		}
	}
	current := Mapping{}
	for _, field := range rememberedFields {
		header, isRecorded := latest.Columns[field]
		isReassigned := len(options.Mapping.listFieldsChosenFor(header)) > 0
		if options.Mapping.isSpecified(field) {
			current[field] = options.Mapping[field]
		} else if isRecorded && !isReassigned {
			current[field] = header
		}
		if slices.Contains(keyFields, field) && !current.isIgnored(field) {
			delete(current, field)
		}
	}
	var reminders []v1alpha1.Reminder
	if current[FieldRemind] != "" {
		reminders = options.Defaults.Spec.Reminders
		if len(reminders) == 0 {
			reminders = latest.Reminders
		}
	}
	if maps.Equal(current, latest.Columns) && formatReminders(reminders) == formatReminders(latest.Reminders) {
		return latest
	}
	return choices{Columns: current, Reminders: reminders, Numbering: latest.Numbering, Revision: latest.Revision + 1}
}

// addTo returns the flags of this run with the choices of earlier ones, and a note for each of those.
func (c choices) addTo(flags Mapping, headerRow spreadsheet.Row) (combined Mapping, notes []string) {
	combined = Mapping{}
	maps.Copy(combined, flags)
	candidates := c.Columns.findCandidates(headerRow)
	for _, field := range rememberedFields {
		header, isChosen := c.Columns[field]
		if !isChosen || flags.isSpecified(field) {
			continue
		}
		flag := formatColumnFlag(field, header)
		if header != "" && len(candidates[field]) == 0 {
			notes = append(notes, "the file has no column for "+flag+" of an earlier run")
			continue
		}
		combined[field] = header
		notes = append(notes, "using "+flag+" as in an earlier run")
	}
	return combined, notes
}

// isIgnored reports whether the user has passed an empty --column for a field.
func (m Mapping) isIgnored(field Field) bool { return m.isSpecified(field) && m[field] == "" }

// withIgnoredColumns returns a parser that reads the doneFields that the user ignores, or nil if none is needed. Its messages
// are not shown.
func (p *parser) withIgnoredColumns(table *spreadsheet.Table) *parser {
	if !slices.ContainsFunc(doneFields, p.Mapping.isIgnored) {
		return nil
	}
	if p.columns.canSet(FieldStatus) {
		return nil // The remaining column decides, and its empty cells reopen their items.
	}
	options := p.Options
	options.Mapping = maps.Clone(p.Mapping)
	maps.DeleteFunc(options.Mapping, func(field Field, header string) bool { return header == "" && slices.Contains(doneFields, field) })
	mapped, err := options.Mapping.mapColumns(table)
	if err != nil {
		return nil // For example, two columns compete for the status, so no import has read them.
	}
	other := &parser{Import: &Import{Options: options, Entries: p.Entries, columns: mapped, missing: p.missing}, readings: p.readings}
	if err := other.prepareDates(); err != nil {
		return nil
	}
	return other
}

// isDoneDenied reports whether a row was done in the last import, and the user has settled a doubt about that by ignoring the
// column. Ignoring a column does not reopen work that was certainly done.
func (p *parser) isDoneDenied(entry *Entry) bool {
	if p.unfiltered == nil || !entry.lastImport.isDone() {
		return false
	}
	ignored := p.unfiltered.decideDone(entry, p.unfiltered.readDoneCells(entry))
	return ignored.isRejected()
}

var plainHeaderPattern = regexp.MustCompile(`^[\pL\d ()]*$`)

// formatColumnFlag returns a --column flag that is safe to paste into a shell.
func formatColumnFlag(field Field, header string) string {
	if !plainHeaderPattern.MatchString(header) {
		normalized := normalizeHeader(header)
		if normalized == "" {
			return "--column " + string(field) + "=" + spreadsheet.Quote(header) // Only a user can have chosen a header such as "✓".
		}
		header = normalized
	}
	value := string(field) + "=" + header
	if strings.ContainsAny(header, " ()") {
		value = `"` + value + `"`
	}
	return "--column " + value
}
