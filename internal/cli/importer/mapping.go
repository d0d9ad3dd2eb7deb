// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// Field is the meaning of a column.
type Field string

// The fields that a column can have.
const (
	FieldID          Field = "id"
	FieldName        Field = "name"
	FieldTitle       Field = "title"
	FieldDue         Field = "due"
	FieldAssignee    Field = "assignee"
	FieldPriority    Field = "priority"
	FieldDescription Field = "description"
	FieldLink        Field = "link"
	FieldStatus      Field = "status"
	FieldCompletedAt Field = "completed-at"
	// FieldTime is the time of day of FieldDue. findTimeColumn recognizes it.
	FieldTime Field = "time"
	// FieldRemind has no known headers, because a column "Reminder" can as well have a date or a note.
	FieldRemind Field = "remind"
)

// Fields lists the fields in the order in which they are shown.
var Fields = []Field{
	FieldID, FieldName, FieldTitle, FieldDue, FieldTime, FieldAssignee, FieldPriority, FieldDescription, FieldLink, FieldStatus,
	FieldCompletedAt, FieldRemind,
}

// knownHeaders has the normalized headers of each field, in groups. A group is a string of headers with spaces between them. A
// later group applies only if the table has no header of an earlier one: "title" wins over "task", but "task" and "summary" conflict.
var knownHeaders = map[Field][]string{
	FieldID:    {"id", "issuekey", "taskid", "cardid"},
	FieldName:  {"name"},
	FieldTitle: {"title", "task taskname summary subject item itemname workitem what"},
	FieldDue: {
		"due duedate duetime dueon dueby dueat deadline expires expireson expiresat expiry expirydate expiration " +
			"expirationdate expiredate validuntil validto notafter renewby renewaldate", "enddate",
		"enddatetime secretenddate certificateenddate passwordnextrotation eol endoflife",
	},
	FieldAssignee:    {"assignee assignedto", "owner responsible"},
	FieldPriority:    {"priority prio"},
	FieldDescription: {"description", "notes note", "comments comment details remarks", "carddescription"},
	FieldLink:        {"link links", "runbook", "cardurl"},
	FieldStatus:      {"status state", "done completed", "duecomplete", "complete", "isdone", "iscompleted", "resolution"},
	FieldCompletedAt: {
		"completedat", "completedon", "completeddate", "completedtime", "completeddatetime", "datecompleted", "completiondate",
		"doneat", "doneon", "donedate", "datedone", "closedat", "closedon", "closeddate", "dateclosed",
		"resolvedat", "resolvedon", "resolveddate", "resolutiondate", "finishedat", "finishedon", "resolved", "closed", "finished",
	},
}

// lastResortHeaders apply if a table has none of a field's knownHeaders. listHeaders has the exceptions.
var lastResortHeaders = map[Field][]string{
	FieldTitle:       {"cardname", "applicationname", "displayname", "user", "cycle"},
	FieldDue:         {strings.Join(listKnownHeaders(FieldDue), "utc ") + "utc"}, // As in "Due date UTC".
	FieldCompletedAt: {"completed", "done"},
}

// listKnownHeaders returns the headers of all groups of a field.
func listKnownHeaders(field Field) []string {
	return strings.Fields(strings.Join(knownHeaders[field], " "))
}

// optionalHeaders are those that other tools export, and that a file may have for another purpose. Unless the user chooses such a
// column, its content is never a reason to refuse the file. The same holds for all headers of FieldCompletedAt.
var optionalHeaders = []string{
	"issuekey", "taskid", "cardid", "carddescription", "cardurl", "duecomplete", "complete", "isdone", "iscompleted", "resolution",
}

// isOptional reports whether a column's unusable cells are ignored instead of rejected. A column that the user chose is never
// optional.
func (m Mapping) isOptional(field Field, header string) bool {
	if m.isSpecified(field) {
		return false
	}
	return field == FieldCompletedAt || slices.Contains(optionalHeaders, extractHeaderName(header))
}

// headerRemark matches a hint in a header, as in "Due (dd/mm/yyyy)".
var headerRemark = regexp.MustCompile(`\(.*\)|\[.*\]|（.*）`)

// extractHeaderName returns a normalized header without its remark.
func extractHeaderName(text string) string {
	if strings.ContainsAny(text, "([（") { // The search for a second header passes every cell, and the pattern is slow.
		text = headerRemark.ReplaceAllString(text, "")
	}
	return normalizeHeader(text)
}

// normalizeHeader removes the differences between spellings such as "Due date", due_date and "DUE DATE:".
func normalizeHeader(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, text)
}

// Mapping has the headers that the user chose for fields. An empty header ignores the field.
type Mapping map[Field]string

// isSpecified reports whether the user has passed --column for a field, either to choose its header or to ignore it.
func (m Mapping) isSpecified(field Field) bool {
	_, ok := m[field]
	return ok
}

// ParseMapping parses the values of --column. They have the form FIELD=HEADER, such as due=Ablauf.
func ParseMapping(texts []string) (Mapping, error) {
	mapping := Mapping{}
	for _, text := range texts {
		name, header, hasHeader := strings.Cut(text, "=")
		// FIELD can be any of the known headers of a field, so deadline=Ablauf is the same as due=Ablauf.
		name = normalizeHeader(name)
		index := slices.IndexFunc(Fields, func(f Field) bool { return name == string(f) || slices.Contains(listKnownHeaders(f), name) })
		if !hasHeader || index < 0 {
			return nil, fmt.Errorf("invalid --column value %q: use FIELD=HEADER, where FIELD is one of %v", text, Fields)
		}
		field := Fields[index]
		header = strings.TrimSpace(header)
		if previous, isMapped := mapping[field]; isMapped && previous != header {
			return nil, fmt.Errorf("--column gives both %q and %q for %s; give one of them", previous, header, field)
		}
		mapping[field] = header
	}
	return mapping, nil
}

// ScoreHeader rates how much a row looks like the header row: the score is the number of fields whose header the row has.
// spreadsheet.Read takes the row with the highest score as the header. It rejects a file in which another row looks like the
// header of a second table, which needs a score of at least 2.
func (m Mapping) ScoreHeader(row spreadsheet.Row) int {
	found := m.findCandidates(row)
	lacksDueHeader := found[FieldDue] == nil
	// In a row of data such as "2027-03-01, User, Closed", two values happen to be known headers. The date shows that the row is
	// data, so keep its score below 2.
	if len(found) > 1 && lacksDueHeader && slices.ContainsFunc(row.Cells, isDate) {
		return 1
	}
	return len(found)
}

// findCandidates returns, for each field, the columns whose header matches the field. A column that the user chose with --column
// belongs to the chosen field. The remaining columns are matched with the known headers of the remaining fields.
func (m Mapping) findCandidates(header spreadsheet.Row) map[Field][]int {
	found := map[Field][]int{}
	remainingByHeader := map[string][]int{}
	for column, cell := range header.Cells {
		chosenFields := m.listFieldsChosenFor(cell.Text)
		for _, field := range chosenFields {
			found[field] = append(found[field], column)
		}
		if len(chosenFields) == 0 {
			name := extractHeaderName(cell.Text)
			remainingByHeader[name] = append(remainingByHeader[name], column)
		}
	}
	for _, field := range Fields {
		if m.isSpecified(field) {
			continue
		}
		hasNameColumn := found[FieldName] != nil // Only the title needs this, and Fields lists the name before the title.
		groups := m.listHeaders(field, hasNameColumn)
		if matches := takeKnownColumns(groups, remainingByHeader); matches != nil {
			found[field] = matches
		}
	}
	return found
}

// listFieldsChosenFor returns the fields for which the user chose the given header with --column. Case and punctuation do not
// matter.
func (m Mapping) listFieldsChosenFor(header string) (fields []Field) {
	normalized := normalizeHeader(header)
	for field, chosen := range m {
		if chosen == "" {
			continue // The user ignores the field.
		}
		// A header without letters or digits, such as "#", matches only as it is written.
		isSameName := normalized != "" && normalizeHeader(chosen) == normalized
		if chosen == header || isSameName {
			fields = append(fields, field)
		}
	}
	return fields
}

// listHeaders returns the groups of headers by which a field is recognized, best first: its knownHeaders, and usually its
// lastResortHeaders.
func (m Mapping) listHeaders(field Field, hasNameColumn bool) []string {
	if field == FieldTitle && hasNameColumn {
		// Omit the last resorts such as "User". The name column is a better fallback for the title.
		return knownHeaders[field]
	}
	if field == FieldCompletedAt && m.isSpecified(FieldStatus) {
		// Omit the last resorts "Done" and "Completed". The user has chosen another status column or none, so these columns must
		// not finish rows in the role of a date of completion.
		return knownHeaders[field]
	}
	return slices.Concat(knownHeaders[field], lastResortHeaders[field])
}

// takeKnownColumns returns the columns that match the first group of headers with any match. Each group is a list of headers with
// spaces between them. The returned columns are removed from byHeader, so that a column such as "Done" cannot be both the status
// and the date of completion.
func takeKnownColumns(groups []string, byHeader map[string][]int) (matches []int) {
	for _, group := range groups {
		for name := range strings.FieldsSeq(group) {
			matches = append(matches, byHeader[name]...)
			delete(byHeader, name)
		}
		if len(matches) > 0 {
			break
		}
	}
	return matches
}
