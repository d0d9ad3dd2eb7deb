// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"errors"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// The paths of the two views, and the URL parameters that are not part of an itemquery.Query.
const (
	listPath   = ""
	monthsPath = "months"

	paramPage   = "page"
	paramReload = "reload"
	// paramMine selects the items of the signed-in user.
	paramMine = "mine"
)

var (
	// activePhases are listed unless the user selects others.
	activePhases = []v1alpha1.WorkItemPhase{v1alpha1.PhaseOverdue, v1alpha1.PhaseOpen, itemquery.PhaseScheduled}
	allPhases    = append(slices.Clone(activePhases), v1alpha1.PhaseCompleted, v1alpha1.PhaseCancelled)
	// listOnlyParams are ignored by the months view, whose rows already divide the work by phase and due time.
	listOnlyParams = []string{itemquery.ParamPhase, itemquery.ParamDueFrom, itemquery.ParamDueTo, itemquery.ParamSortBy}
)

// view is what the user has chosen on the overview: the list or the months, the filters, the order and the page. All of it is in
// the URL.
type view struct {
	path string
	// params has one value for each URL parameter that applies to the view and is not blank.
	params url.Values
	query  itemquery.Query
	page   int
}

// parseView returns the view that a URL selects. If the URL is invalid, parseView returns a partly filled view with the error,
// because the error page still shows the navigation links and the filter form.
func parseView(path, rawQuery string, now time.Time) (*view, error) {
	v := &view{path: path, params: url.Values{}, page: 1}
	params, err := url.ParseQuery(rawQuery) // After an error, params still has the well-formed parameters.
	for name, values := range params {
		text := strings.TrimSpace(strings.Join(values, ",")) // phase=Open&phase=Overdue means phase=Open,Overdue.
		if text != "" && v.isApplicable(name) {
			v.params.Set(name, text)
		}
	}
	if err != nil {
		return v, errors.New("the URL is malformed: " + err.Error())
	}
	if text := v.params.Get(paramPage); text != "" {
		v.page, err = strconv.Atoi(text)
		if err != nil || v.page < 1 {
			return v, &itemquery.ValueError{Param: paramPage, Value: text, Remedy: "use a number from 1"}
		}
	}
	v.query, err = itemquery.Parse(v.params, allPhases, now)
	if len(v.query.Phases) == 0 {
		v.query.Phases = activePhases
	}
	return v, err
}

// isApplicable reports whether the view uses a URL parameter.
func (v *view) isApplicable(param string) bool {
	return v.path == listPath || !slices.Contains(listOnlyParams, param)
}

// buildURL returns a link to path with the view's current URL parameters. The page number is dropped, so that a changed list
// starts on its first page. Each entry of changes then sets a parameter, or removes the parameter if the value is empty.
func (v *view) buildURL(path string, changes map[string]string) string {
	params := maps.Clone(v.params)
	params.Del(paramPage)
	for name, value := range changes {
		if value == "" {
			params.Del(name)
		} else {
			params.Set(name, value)
		}
	}
	// The link is relative, so that it keeps the token with which every path of the local board starts.
	if len(params) == 0 {
		return "./" + path
	}
	return "./" + path + "?" + params.Encode()
}

// buildResetURL returns a link to the view without filters.
func (v *view) buildResetURL() string {
	changes := map[string]string{}
	for _, name := range itemquery.FilterParams {
		changes[name] = ""
	}
	return v.buildURL(v.path, changes)
}

// buildReloadToggleURL returns a link that turns automatic reloading on or off, and stays on the same page of the list.
func (v *view) buildReloadToggleURL() string {
	// buildURL drops the page number unless changes sets it.
	changes := map[string]string{paramPage: v.params.Get(paramPage)}
	if v.params.Has(paramReload) {
		changes[paramReload] = ""
	} else {
		changes[paramReload] = "true"
	}
	return v.buildURL(v.path, changes)
}

func (v *view) hasFilters() bool { return slices.ContainsFunc(itemquery.FilterParams, v.params.Has) }

// buildForm returns the filter form, filled in with the values from the URL. parseErr is the error from parseView, or nil. If
// parseErr names a URL parameter, the field for that parameter is marked as invalid.
func (v *view) buildForm(parseErr error) ui.FilterForm {
	phases := append(slices.Clone(allPhases), itemquery.AllPhases)
	fields := []ui.Field{
		{Name: itemquery.ParamSearch, Label: "Search", Type: "search"},
		{Name: itemquery.ParamPhase, Label: "Status", Choices: listChoices("Unfinished", phases)},
		{Name: itemquery.ParamPriority, Label: "Priority", Choices: listChoices("Any", itemquery.Priorities)},
		{Name: itemquery.ParamAssignee, Label: "Assignee", Type: "text"},
		{Name: itemquery.ParamAcknowledged, Label: "Acknowledged", Choices: []ui.Choice{
			{Label: "Any"}, {Label: "Yes", Value: "true"}, {Label: "No", Value: "false"},
		}},
		{Name: itemquery.ParamDueFrom, Label: "Due from", Type: "date"},
		{Name: itemquery.ParamDueTo, Label: "Due to", Type: "date"},
	}
	invalid, _ := errors.AsType[*itemquery.ValueError](parseErr)
	var form ui.FilterForm
	for _, field := range fields {
		if v.isApplicable(field.Name) {
			field.IsInvalid = invalid != nil && invalid.Param == field.Name
			form.Fields = append(form.Fields, fillField(field, v.params.Get(field.Name)))
		}
	}

	// Submitting the form replaces all URL parameters, so hidden fields must carry over the sort order and "My items". An invalid
	// sort order is not carried over, because the user cannot correct a hidden field.
	order := v.params.Get(itemquery.ParamSortBy)
	isOrderValid := v.query.SortBy != "" // Parsing leaves SortBy empty for an unknown sort key.
	if order != "" && isOrderValid {
		form.Fields = append(form.Fields, ui.Field{Name: itemquery.ParamSortBy, Type: "hidden", Value: order})
	}
	if v.params.Get(paramMine) == "true" {
		form.Fields = append(form.Fields, ui.Field{Name: paramMine, Type: "hidden", Value: "true"})
	}
	if v.hasFilters() {
		form.ResetURL = v.buildResetURL()
	}
	return form
}

// listChoices returns the options of a select element. The first one, unsetLabel, turns the filter off.
func listChoices[T ~string](unsetLabel string, values []T) []ui.Choice {
	choices := []ui.Choice{{Label: unsetLabel}}
	for _, value := range values {
		choices = append(choices, ui.Choice{Label: string(value), Value: string(value)})
	}
	return choices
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
	// No option matches the value, for example because the URL lists two phases: Completed,Cancelled. Add an option for it.
	label := strings.ReplaceAll(value, ",", ", ")
	field.Choices = append(field.Choices, ui.Choice{Label: label, Value: value, IsSelected: true})
	return field
}
