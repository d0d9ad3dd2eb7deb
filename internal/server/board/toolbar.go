// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// The values of the status filter that select several phases.
const (
	unfinishedPhases = "Overdue,Open,Scheduled"
	finishedPhases   = "Completed,Cancelled,Missed,Skipped,Unknown"
	missedPhases     = "Missed,Skipped"
)

// listFields returns the empty fields of the Filters menu. The first choice of a field turns it off.
func listFields() []ui.Field {
	priorities := []ui.Choice{{Label: "Any"}}
	for _, priority := range itemquery.Priorities {
		priorities = append(priorities, ui.Choice{Label: string(priority), Value: string(priority)})
	}
	return []ui.Field{
		{Name: itemquery.ParamAssignee, Label: "Owner", Type: "text", HasOwners: true},
		{Name: itemquery.ParamPhase, Label: "Status", Choices: []ui.Choice{
			{Label: "Unfinished, or all in a period"},
			{Label: "Unfinished", Value: unfinishedPhases},
			{Label: "Overdue, not snoozed", Value: string(v1alpha1.PhaseOverdue)},
			{Label: "Upcoming or snoozed", Value: string(v1alpha1.PhaseOpen)},
			{Label: "Scheduled", Value: string(itemquery.PhaseScheduled)},
			{Label: "Finished", Value: finishedPhases},
			{Label: "Completed", Value: string(v1alpha1.PhaseCompleted)},
			{Label: "Cancelled", Value: string(v1alpha1.PhaseCancelled)},
			{Label: string(groupMissed), Value: missedPhases},
			{Label: "All", Value: itemquery.AllPhases},
		}},
		{Name: itemquery.ParamPriority, Label: "Priority", Choices: priorities},
		{Name: itemquery.ParamDueFrom, Label: "Due from", Type: "date"},
		{Name: itemquery.ParamDueTo, Label: "Due to", Type: "date"},
		{Name: itemquery.ParamAcknowledged, Label: "Acknowledged", Choices: []ui.Choice{
			{Label: "Any"}, {Label: "Yes", Value: "true"}, {Label: "No", Value: "false"},
		}},
		{Name: itemquery.ParamSortBy, Label: "Sort by", Choices: []ui.Choice{
			{Label: "Urgency"},
			{Label: "Earliest date", Value: "due"},
			{Label: "Latest date", Value: "-due"},
			{Label: "Highest priority", Value: "priority"},
			{Label: "Lowest priority", Value: "-priority"},
			{Label: "Title, A to Z", Value: "title"},
			{Label: "Title, Z to A", Value: "-title"},
			{Label: "Owner, A to Z", Value: "assignee"},
			{Label: "Owner, Z to A", Value: "-assignee"},
		}},
	}
}

// buildToolbar returns the search and the filters, with the values from the URL. parseErr is the error from parseView, or nil.
// If it names a URL parameter, the field for that parameter is marked as invalid.
func (v *view) buildToolbar(parseErr error) ui.Toolbar {
	toolbar := ui.Toolbar{Action: "./" + v.path, Search: v.params.Get(itemquery.ParamSearch)}
	invalid, _ := errors.AsType[*itemquery.ValueError](parseErr)
	for _, field := range listFields() {
		if !v.isApplicable(field.Name) {
			continue
		}
		field = fillField(field, v.params.Get(field.Name))
		field.IsInvalid = invalid != nil && invalid.Param == field.Name
		toolbar.Fields = append(toolbar.Fields, field)
		if field.Value != "" {
			removeURL := v.buildURL(v.path, map[string]string{field.Name: ""})
			toolbar.Applied = append(toolbar.Applied, ui.Link{Title: field.Label + ": " + describeValue(field), URL: removeURL})
		}
	}

	// Submitting the form replaces all URL parameters, so hidden fields carry over those that links have set.
	carried := []string{paramMine, paramTeam}
	if v.path == monthsPath {
		carried = slices.Concat(carried, listOnlyParams, []string{paramYears})
	}
	for _, name := range carried {
		if v.params.Has(name) {
			toolbar.Hidden = append(toolbar.Hidden, ui.Field{Name: name, Value: v.params.Get(name)})
		}
	}
	if v.hasFilters() {
		toolbar.ResetURL = v.buildResetURL()
	}
	return toolbar
}

// buildTeamMenu returns the menu that filters by team, or nil if there is nothing to choose.
func (v *view) buildTeamMenu(teams []string) *ui.TeamMenu {
	selected := strings.Join(v.query.Namespaces, ", ")
	if len(teams) < 2 && selected == "" {
		return nil
	}
	choose := func(label, team string) ui.Choice {
		return ui.Choice{Label: label, Value: v.buildURL(v.path, map[string]string{paramTeam: team}), IsSelected: team == selected}
	}
	menu := &ui.TeamMenu{Selected: cmp.Or(selected, "All"), Choices: []ui.Choice{choose("All teams", "")}}
	for _, team := range teams {
		menu.Choices = append(menu.Choices, choose(team, team))
	}
	return menu
}

// describeValue returns the value of a filled field in the words of the page.
func describeValue(field ui.Field) string {
	for _, choice := range field.Choices {
		if choice.IsSelected {
			return choice.Label
		}
	}
	if date, err := time.Parse(time.DateOnly, field.Value); err == nil {
		return date.Format("2 Jan 2006")
	}
	return field.Value
}

// describeInvalidURL returns an error from parseView as a sentence. It calls a parameter by the label of its field.
func describeInvalidURL(parseErr error) string {
	if invalid, ok := errors.AsType[*itemquery.ValueError](parseErr); ok {
		for _, field := range listFields() {
			if field.Name == invalid.Param {
				return fmt.Sprintf("“%s” cannot be “%s”. %s.", field.Label, invalid.Value, apiutil.Capitalize(invalid.Remedy))
			}
		}
	}
	return apiutil.Capitalize(parseErr.Error()) + "."
}

// fillField returns the field with its value set from the URL. A URL can hold values that a date picker or a select element
// cannot show, so fillField changes the field to fit the value. Otherwise the user would not see the filter, and submitting the
// form would drop the filter.
func fillField(field ui.Field, value string) ui.Field {
	field.Value = value
	if field.Type == "date" && value != "" {
		if _, err := time.Parse(time.DateOnly, value); err != nil {
			field.Type = "text" // A date picker cannot show a relative time such as 30d.
		}
	}
	if field.Choices == nil {
		return field
	}
	for i, choice := range field.Choices {
		if strings.EqualFold(choice.Value, value) { // The filters ignore case, so priority=high selects High.
			field.Choices[i].IsSelected = true
			return field
		}
	}
	// No option matches the value, for example because the URL lists two phases: Open,Overdue. Add an option for it.
	label := strings.ReplaceAll(value, ",", ", ")
	field.Choices = append(field.Choices, ui.Choice{Label: label, Value: value, IsSelected: true})
	return field
}
