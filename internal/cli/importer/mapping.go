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
)

// Fields lists the fields in the order in which they are shown.
var Fields = []Field{
	FieldID, FieldName, FieldTitle, FieldDue, FieldAssignee, FieldPriority, FieldDescription, FieldLink, FieldStatus, FieldCompletedAt,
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

// lastResortHeaders apply after knownHeaders, unless a name column is the title, or the user has chosen or ignored the status column.
var lastResortHeaders = map[Field][]string{
	FieldTitle:       {"cardname", "applicationname", "displayname", "user", "cycle"},
	FieldDue:         {buildUTCHeaders()},
	FieldCompletedAt: {"completed", "done"},
}

// buildUTCHeaders returns one group with the known due headers as they are in "Due date UTC".
func buildUTCHeaders() string {
	var headers []string
	for _, header := range listKnownHeaders(FieldDue) {
		headers = append(headers, header+"utc")
	}
	return strings.Join(headers, " ")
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

// isOptional reports whether the column with a header is optional as a field.
func (m Mapping) isOptional(field Field, header string) bool {
	if _, isChosen := m[field]; isChosen {
		return false
	}
	return field == FieldCompletedAt || slices.Contains(optionalHeaders, extractHeaderName(header))
}

// headerRemark matches a hint in a header, as in "Due (dd/mm/yyyy)".
var headerRemark = regexp.MustCompile(`\(.*\)|\[.*\]|（.*）`)

// extractHeaderName returns a normalized header without its remark.
func extractHeaderName(text string) string {
	return normalizeHeader(headerRemark.ReplaceAllString(text, ""))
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

// ParseMapping parses values such as due=Ablauf.
func ParseMapping(texts []string) (Mapping, error) {
	m := Mapping{}
	for _, text := range texts {
		name, header, hasHeader := strings.Cut(text, "=")
		// Any known header names its field, so deadline=Ablauf is the same as due=Ablauf.
		name = normalizeHeader(name)
		at := slices.IndexFunc(Fields, func(f Field) bool { return slices.Contains(listKnownHeaders(f), name) })
		if !hasHeader || at < 0 {
			return nil, fmt.Errorf("invalid --column value %q: use FIELD=HEADER, where FIELD is one of %v", text, Fields)
		}
		m[Fields[at]] = strings.TrimSpace(header)
	}
	return m, nil
}

// ScoreHeader returns the number of fields that a row has headers for.
func (m Mapping) ScoreHeader(row spreadsheet.Row) int {
	found := m.findCandidates(row)
	lacksDueHeader := found[FieldDue] == nil
	if len(found) > 1 && lacksDueHeader && slices.ContainsFunc(row.Cells, isDate) {
		return 1 // A row of data such as "2027-03-01, User, Closed" does not start a second table.
	}
	return len(found)
}

// findCandidates returns the columns that match each field.
func (m Mapping) findCandidates(header spreadsheet.Row) map[Field][]int {
	found := map[Field][]int{}
	// unchosen has the columns that the user did not choose for any field, by header.
	unchosen := map[string][]int{}
	for i, cell := range header.Cells {
		normalized := normalizeHeader(cell.Text)
		isChosen := false
		for field, chosen := range m {
			if chosen == "" {
				continue // The user ignores the field.
			}
			// A header without letters or digits, such as "#", matches only as it is written.
			isSameName := normalized != "" && normalizeHeader(chosen) == normalized
			if chosen == cell.Text || isSameName {
				found[field] = append(found[field], i)
				isChosen = true
			}
		}
		if !isChosen {
			name := extractHeaderName(cell.Text)
			unchosen[name] = append(unchosen[name], i)
		}
	}
	for _, field := range Fields {
		if _, isChosen := m[field]; isChosen {
			continue
		}
		hasName := found[FieldName] != nil
		groups := m.listHeaders(field, hasName)
		matches := takeKnownColumns(groups, unchosen)
		if matches != nil {
			found[field] = matches
		}
	}
	return found
}

// listHeaders returns the groups of headers that a field has in a table.
func (m Mapping) listHeaders(field Field, hasName bool) []string {
	if field == FieldTitle && hasName {
		return knownHeaders[field] // The name is a better title than a column such as "User".
	}
	if _, isStatusChosen := m[FieldStatus]; field == FieldCompletedAt && isStatusChosen {
		return knownHeaders[field] // With --column status=, a column "Done" must not finish rows as a date of completion.
	}
	return slices.Concat(knownHeaders[field], lastResortHeaders[field])
}

// takeKnownColumns returns the columns of the first group of headers that has any, and removes them from byHeader.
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
