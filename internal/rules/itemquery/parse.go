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
	".spec.dueTime": SortByDue, ".spec.priority": SortByPriority, ".spec.title": SortByTitle, ".spec.assignee": SortByAssignee,
}

// ValueError is an invalid value of a parameter.
type ValueError struct{ Param, Value, Remedy string }

// Error implements error.
func (e *ValueError) Error() string {
	return fmt.Sprintf("invalid %s value %q: %s", e.Param, e.Value, e.Remedy)
}

// Parse builds a query from parameters, of which blank ones are unset. phases are the valid phases. Dates are in the
// time zone of now. The error is a *ValueError.
func Parse(params map[string][]string, phases []v1alpha1.WorkItemPhase, now time.Time) (Query, error) {
	p := &parser{params: params}
	q := Query{
		Words:      strings.Fields(strings.ToLower(p.readText(ParamSearch))),
		Phases:     parseChoices(p, ParamPhase, append(slices.Clone(phases), AllPhases)),
		Priorities: parseChoices(p, ParamPriority, Priorities),
		DueFrom:    p.parseTime(ParamDueFrom, now, 0),
		DueTo:      p.parseTime(ParamDueTo, now, 24*time.Hour-time.Second),
	}
	if slices.Contains(q.Phases, AllPhases) {
		q.Phases = phases
	}
	if assignee := p.readText(ParamAssignee); assignee != "" {
		switch strings.ToLower(assignee) {
		case "none", "<none>":
			q.Assignee = new("")
		default:
			q.Assignee = &assignee
		}
	}
	if text := p.readText(ParamAcknowledged); text != "" {
		choice := findChoice(p, ParamAcknowledged, text, []string{"true", "false"})
		q.Acknowledged = new(choice == "true")
	}
	if !q.DueTo.IsZero() && q.DueTo.Before(q.DueFrom) {
		p.reject(ParamDueTo, p.readText(ParamDueTo), "it is before the start of the range; use a later time")
	}
	q.SortBy, q.IsDescending = p.parseOrder()
	return q, p.err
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

// findChoice returns the choice that equals value, ignoring case.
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

func (p *parser) parseOrder() (key SortKey, isDescending bool) {
	text := p.readText(ParamSortBy)
	if text == "" {
		return "", false
	}
	name, isDescending := strings.CutPrefix(text, "-")
	if name == "" {
		name = text // The error must quote what the user wrote, which is only the minus sign.
	}
	if key, isFieldPath := fieldPaths[name]; isFieldPath {
		return key, isDescending
	}
	return findChoice(p, ParamSortBy, name, SortKeys), isDescending
}

// parseTime parses a date, or a period before or after now. timeOfDay applies to a day without a time.
func (p *parser) parseTime(param string, now time.Time, timeOfDay time.Duration) time.Time {
	text := p.readText(param)
	if text == "" {
		return time.Time{}
	}
	if strings.EqualFold(text, "now") {
		return now
	}
	length, isPast := strings.CutPrefix(text, "-")
	if span, err := datetime.ParsePeriod(length); err == nil {
		if span < time.Hour { // 3m for three months would report that nothing is due.
			p.reject(param, text, "m means minutes, and the shortest period is 1h; for months, use days such as 90d")
		}
		if isPast {
			span = -span
		}
		return now.Add(span)
	}
	at, err := datetime.ParseFrom(text, now, timeOfDay)
	if errors.Is(err, datetime.ErrFormat) {
		p.reject(param, text, "use a date such as 2027-03-01, today or now, or a period from now such as 30d or -7d")
	} else if err != nil {
		p.reject(param, text, err.Error())
	}
	return at
}
