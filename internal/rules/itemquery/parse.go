// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itemquery

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// The parameters of a query. They are both the flags of "list" and the URL parameters of the board.
const (
	ParamSearch       = "search"
	ParamPhase        = "phase"
	ParamPriority     = "priority"
	ParamAssignee     = "assignee"
	ParamAcknowledged = "acknowledged"
	ParamDueFrom      = "due-from"
	ParamDueTo        = "due-to"
	ParamSortBy       = "sort-by"
)

// FilterParams lists the parameters that select entries.
var FilterParams = []string{ParamSearch, ParamPhase, ParamPriority, ParamAssignee, ParamAcknowledged, ParamDueFrom, ParamDueTo}

// AllPhases is the value of ParamPhase that selects every phase.
const AllPhases = "All"

// fieldPaths are the spellings of sort keys that users know from "kubectl get --sort-by".
var fieldPaths = map[string]SortKey{
	".metadata.name": SortByName, ".metadata.creationTimestamp": SortByCreated,
	".spec.dueTime": SortByDue, ".spec.dueDate": SortByDue,
	".spec.priority": SortByPriority, ".spec.title": SortByTitle, ".spec.assignee": SortByAssignee,
}

// ValueError is an invalid value of a parameter.
type ValueError struct{ Param, Value, Remedy string }

// Error implements error.
func (e *ValueError) Error() string {
	return fmt.Sprintf("invalid %s value %q: %s", e.Param, e.Value, e.Remedy)
}

// Parse builds a query from flags or URL parameters. A blank parameter counts as unset. validPhases are the values that
// ParamPhase accepts. Dates are in the time zone of now. The error is a *ValueError for the first invalid parameter.
func Parse(params map[string][]string, validPhases []v1alpha1.WorkItemPhase, now time.Time) (Query, error) {
	// These are the times for a date without a time of day, so that a range includes all of its first and its last day.
	const startOfDay, endOfDay = 0, 24*time.Hour - time.Second
	p := &parser{params: params}
	q := Query{
		Now:          now,
		Words:        strings.Fields(fold(p.readText(ParamSearch))),
		Phases:       p.parsePhases(validPhases),
		Priorities:   parseChoices(p, ParamPriority, Priorities),
		DueFrom:      p.parseTime(ParamDueFrom, now, startOfDay),
		DueTo:        includeRepeatedHour(p.parseTime(ParamDueTo, now, endOfDay)),
		Assignee:     p.parseAssignee(),
		Acknowledged: p.parseAcknowledged(),
	}
	if !q.DueTo.IsZero() && q.DueTo.Before(q.DueFrom) {
		p.reject(ParamDueTo, p.readText(ParamDueTo), "it is before the start of the range; use a later time")
	}
	q.Exact.From = !q.DueFrom.IsZero() && !datetime.IsDay(p.readText(ParamDueFrom))
	q.Exact.To = !q.DueTo.IsZero() && !datetime.IsDay(p.readText(ParamDueTo))
	q.SortBy, q.IsDescending = p.parseOrder()
	return q, p.err
}

// includeRepeatedHour moves the end of a day to its second occurrence, if it has one. In Santiago, daylight saving time ends
// at midnight, so 23:00 follows the first 23:59:59 of that day.
func includeRepeatedHour(end time.Time) time.Time {
	const lastSecond = "23:59:59"
	again := end.Add(time.Hour)
	if end.Format(time.TimeOnly) == lastSecond && again.Format(time.TimeOnly) == lastSecond {
		return again
	}
	return end
}

// parser reads parameters and keeps the first error.
type parser struct {
	params map[string][]string
	err    error
}

func (p *parser) reject(param, value, remedy string) {
	if p.err == nil {
		p.err = &ValueError{Param: param, Value: value, Remedy: remedy}
	}
}

// readText returns the values of a parameter, separated by commas.
func (p *parser) readText(param string) string {
	return strings.TrimSpace(strings.Join(p.params[param], ","))
}

// parsePhases returns the selected phases. AllPhases selects all of validPhases.
func (p *parser) parsePhases(validPhases []v1alpha1.WorkItemPhase) []v1alpha1.WorkItemPhase {
	choices := append(slices.Clone(validPhases), AllPhases)
	selected := parseChoices(p, ParamPhase, choices)
	if slices.Contains(selected, AllPhases) {
		return validPhases
	}
	return selected
}

// parseAssignee returns the filter for Query.Assignee. The value "none" selects the unassigned items.
func (p *parser) parseAssignee() *string {
	assignee := p.readText(ParamAssignee)
	switch strings.ToLower(assignee) {
	case "":
		return nil
	case "none", "<none>": // The plugin shows a missing value as <none>.
		return new("")
	}
	return &assignee
}

func (p *parser) parseAcknowledged() *bool {
	text := p.readText(ParamAcknowledged)
	if text == "" {
		return nil
	}
	choice := findChoice(p, ParamAcknowledged, text, []string{"true", "false"})
	return new(choice == "true")
}

// parseChoices parses a comma-separated parameter, each of whose values must be one of choices.
func parseChoices[T ~string](p *parser, param string, choices []T) []T {
	text := p.readText(param)
	if text == "" {
		return nil
	}
	var found []T
	for value := range strings.SplitSeq(text, ",") {
		found = append(found, findChoice(p, param, strings.TrimSpace(value), choices))
	}
	return found
}

// findChoice returns the choice that equals value, ignoring case. If there is none, it records an error in p.
func findChoice[T ~string](p *parser, param, value string, choices []T) T {
	for _, choice := range choices {
		if strings.EqualFold(string(choice), value) {
			return choice
		}
	}
	p.reject(param, value, "use "+FormatChoices(choices))
	return ""
}

// FormatChoices lists two or more values, as in "a, b or c".
func FormatChoices[T ~string](choices []T) string {
	var names []string
	for _, choice := range choices[:len(choices)-1] {
		names = append(names, string(choice))
	}
	return strings.Join(names, ", ") + " or " + string(choices[len(choices)-1])
}

// parseOrder parses a sort key, such as "due", or its field path. A leading minus sign reverses the order.
func (p *parser) parseOrder() (key SortKey, isDescending bool) {
	text := p.readText(ParamSortBy)
	if text == "" {
		return "", false
	}
	keyText, isDescending := strings.CutPrefix(text, "-")
	if keyText == "" {
		keyText = text // The error must quote what the user wrote, which is only the minus sign.
	}
	if key, isFieldPath := fieldPaths[keyText]; isFieldPath {
		return key, isDescending
	}
	return findChoice(p, ParamSortBy, keyText, SortKeys), isDescending
}

// parseTime parses a date, "now", or a period from now such as 30d, 3mo or -7d. timeOfDay applies to a date without a time.
// The result is zero if the parameter is unset.
func (p *parser) parseTime(param string, now time.Time, timeOfDay time.Duration) time.Time {
	text := p.readText(param)
	if text == "" {
		return time.Time{}
	}
	if strings.EqualFold(text, "now") {
		return now
	}
	at, err := datetime.ParseRelativeBound(text, now)
	if errors.Is(err, datetime.ErrFormat) {
		at, err = datetime.ParseFrom(text, now, timeOfDay)
	}
	if errors.Is(err, datetime.ErrFormat) {
		p.reject(param, text, "use a date such as 2027-03-01, today or now, or a period from now such as 30d, 3mo or -7d")
	} else if err != nil {
		p.reject(param, text, err.Error())
	}
	return at
}
