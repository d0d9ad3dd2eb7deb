// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

var priorityWords = map[v1alpha1.WorkItemPriority][]string{
	v1alpha1.PriorityLow:      {"low", "lowest", "minor", "trivial"},
	v1alpha1.PriorityNormal:   {"normal", "medium", "none", "no priority", "undefined"},
	v1alpha1.PriorityHigh:     {"high", "major", "important"},
	v1alpha1.PriorityCritical: {"critical", "highest", "blocker", "urgent"},
}

// collapseWhitespace trims a text, and replaces each run of spaces, tabs and line breaks with one space.
func collapseWhitespace(text string) string {
	return strings.Join(strings.Fields(text), " ")
}

func parsePriority(text string) (v1alpha1.WorkItemPriority, error) {
	word := strings.TrimLeft(strings.ToLower(text), "0123456789 -.") // As in "1 - Critical".
	for priority, words := range priorityWords {
		if slices.Contains(words, word) {
			return priority, nil
		}
	}
	return "", errors.New("the priority must be Low, Normal, Medium, High or Critical")
}

var (
	completedWords = []string{"done", "complete", "completed", "closed", "finished", "resolved"}
	cancelledWords = []string{
		"cancelled", "canceled", "won't do", "wont do", "won't fix", "wont fix", "wontfix", "not planned", "duplicate",
	}
	activeWords = []string{
		"open", "active", "new", "todo", "to do", "pending", "planned", "not started", "in progress", "blocked", "overdue",
		"valid", "expiring", "expired", "no", "n", "false", "0",
		"backlog", "selected for development", "in review", "on hold", "waiting", "reopened", "unresolved",
		"not done", "not complete", "not completed", "not finished", "not resolved",
	}
	finishedWordPattern = regexp.MustCompile(`(?i)\b(` + strings.Join(slices.Concat(completedWords, cancelledWords), "|") + `)\b`)
	// A check mark or a date means done only below a header that matches doneHeaderPattern.
	checkMarkPattern  = regexp.MustCompile(`^(yes|y|x|true|1|100%|[✓✔✅☑]\x{fe0f}?)$`)
	dateLikePattern   = regexp.MustCompile(`^\d+[-/.]\w+[-/.]\d+.*$`)
	doneHeaderPattern = regexp.MustCompile(`^(is|due|date)?(done|completed?|completion|closed|finished|resolved)(at|on|date)?(time)?$`)
)

// parseStatus returns the state that a status cell means. header is the header of the cell's column: "x" or a date means done
// only in a column such as "Done".
//
// For an unknown word such as "renewed", isKnown is false and the state is notFinished. Finishing the item by mistake would stop
// its notifications.
func parseStatus(cell spreadsheet.Cell, header string) (state v1alpha1.WorkItemState, isKnown bool) {
	text := strings.ReplaceAll(strings.ToLower(cell.Text), "’", "'")
	switch {
	case isChecked(cell, header) || slices.Contains(completedWords, strings.Trim(text, " .!✓✔✅☑\ufe0f")):
		return v1alpha1.StateCompleted, true
	case slices.Contains(cancelledWords, text):
		return v1alpha1.StateCancelled, true
	}
	return notFinished, slices.Contains(activeWords, text) || noValuePattern.MatchString(text)
}

// mentionsFinishing reports whether a cell has a word for done or cancelled, as in "Cancelled by client", and is no known status of
// open work.
func mentionsFinishing(cell spreadsheet.Cell) bool {
	text := strings.NewReplacer("’", "'", "_", " ").Replace(strings.ToLower(cell.Text))
	return finishedWordPattern.MatchString(text) && !slices.Contains(activeWords, text)
}

// isChecked reports whether a cell has a check mark or a date below a header such as "Done".
func isChecked(cell spreadsheet.Cell, header string) bool {
	if cell.Text == "" || !doneHeaderPattern.MatchString(extractHeaderName(header)) {
		return false
	}
	if cell.Text == "1" && strings.Contains(header, "%") {
		return false // In a column "% Complete", 1 may mean one percent.
	}
	return checkMarkPattern.MatchString(strings.ToLower(cell.Text)) || looksLikeDate(cell)
}

// looksLikeDate reports whether a cell is a valid date, or starts with something in the form of a date. That includes a date with
// a remark, such as "2026-11-19 by Ada", and a date that does not exist, such as 0000-00-00. decideDone later
// decides whether such a cell completes its row.
func looksLikeDate(cell spreadsheet.Cell) bool {
	return dateLikePattern.MatchString(cell.Text) || isDate(trimRemark(cell))
}

var (
	addressPattern = regexp.MustCompile(`\S@\S`)
	listPattern    = regexp.MustCompile(`[,;\n]| / |@\S+ +@`)
	// surnameFirstPattern matches a name as directories write it, such as "Rossi, Ada".
	surnameFirstPattern = regexp.MustCompile(`^\p{Lu}[^\s,;]*, \p{Lu}[^\s,;]*( \p{Lu}\.?)?$`)
)

// isSingleAssignee reports whether a cell has one name or one plain email address. A provider can look up a recipient only for
// such a value. "Ada; Bob" is a list, but "Rossi, Ada" is one name.
func isSingleAssignee(text string) bool {
	if addressPattern.MatchString(text) {
		address, _ := apiutil.ParsePlainAddress(text)
		return address != ""
	}
	return !listPattern.MatchString(text) || surnameFirstPattern.MatchString(text)
}

// parseLinks parses URLs that are separated by whitespace, or uses the cell's hyperlink target. The schema validates them.
func parseLinks(cell spreadsheet.Cell) []v1alpha1.Link {
	// Use the hyperlink only if the text is a label such as "Runbook". A URL in the text takes precedence, because a user who
	// edits the text can leave the old hyperlink behind.
	if cell.Link != "" && !strings.Contains(cell.Text, "://") {
		return []v1alpha1.Link{{URL: cell.Link}}
	}
	var links []v1alpha1.Link
	for url := range strings.FieldsSeq(cell.Text) {
		links = append(links, v1alpha1.Link{URL: strings.TrimRight(url, ",;")})
	}
	return links
}
