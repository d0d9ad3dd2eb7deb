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

// The paths of the two views, and the URL parameters that are not part of the query.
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
	// listOnlyParams do not apply to the months, which divide the work by phase and due time themselves.
	listOnlyParams = []string{itemquery.ParamPhase, itemquery.ParamDueFrom, itemquery.ParamDueTo, itemquery.ParamSortBy}
)

// view is the state of the overview. All of it is in the URL.
type view struct {
	path   string
	params url.Values
	query  itemquery.Query
	page   int
}

// parseView reads the URL of a request. The view can build links and the form even if there is an error.
func parseView(path, rawQuery string, now time.Time) (*view, error) {
	params, err := url.ParseQuery(rawQuery)
	v := &view{path: path, params: url.Values{}, page: 1}
	for name, values := range params {
		text := strings.TrimSpace(strings.Join(values, ","))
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

// buildURL returns a link to the first page of the view at path, with the same parameters except for changes. An empty
// value removes a parameter.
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
	return strings.TrimSuffix("./"+path+"?"+params.Encode(), "?")
}

// buildResetURL returns a link to the view without filters.
func (v *view) buildResetURL() string {
	changes := map[string]string{}
	for _, name := range itemquery.FilterParams {
		changes[name] = ""
	}
	return v.buildURL(v.path, changes)
}

func (v *view) hasFilters() bool { return slices.ContainsFunc(itemquery.FilterParams, v.params.Has) }

// buildForm returns the form with the current values. It marks the field that err is about.
func (v *view) buildForm(err error) ui.FilterForm {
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
	invalid, _ := errors.AsType[*itemquery.ValueError](err)
	var form ui.FilterForm
	for _, field := range fields {
		if v.isApplicable(field.Name) {
			field.IsInvalid = invalid != nil && invalid.Param == field.Name
			form.Fields = append(form.Fields, fillField(field, v.params.Get(field.Name)))
		}
	}
	// Hidden fields keep a valid order and "My items" when the user submits the form.
	if order := v.params.Get(itemquery.ParamSortBy); order != "" && v.query.SortBy != "" {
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

func listChoices[T ~string](unsetLabel string, values []T) []ui.Choice {
	choices := []ui.Choice{{Label: unsetLabel}}
	for _, value := range values {
		choices = append(choices, ui.Choice{Label: string(value), Value: string(value)})
	}
	return choices
}

// fillField sets the value of a field. A URL can have values that the control does not offer, such as two phases or the
// date 30d. The control is adapted, so that it neither hides nor drops such a filter.
func fillField(field ui.Field, value string) ui.Field {
	field.Value = value
	if field.Type == "date" && value != "" {
		if _, err := time.Parse(time.DateOnly, value); err != nil {
			field.Type = "text"
		}
	}
	if field.Choices == nil {
		return field
	}
	for i, choice := range field.Choices {
		if strings.EqualFold(choice.Value, value) {
			field.Choices[i].IsSelected = true
			return field
		}
	}
	label := strings.ReplaceAll(value, ",", ", ")
	field.Choices = append(field.Choices, ui.Choice{Label: label, Value: value, IsSelected: true})
	return field
}
