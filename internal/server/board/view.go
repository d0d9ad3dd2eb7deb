// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
)

// The paths of the two views, and the URL parameters that are not part of an itemquery.Query.
const (
	listPath   = ""
	monthsPath = "months"

	paramPage   = "page"
	paramReload = "reload"
	// paramMine selects the items of the signed-in user.
	paramMine = "mine"
	// paramYears turns the pages of the months view. 0 is the one with the current month.
	paramYears = "years"
	// paramTeam selects the items of one or more namespaces.
	paramTeam = "namespace"
)

var (
	// activePhases are listed unless the user selects others, or a period.
	activePhases = []v1alpha1.WorkItemPhase{v1alpha1.PhaseOverdue, v1alpha1.PhaseOpen, itemquery.PhaseScheduled}
	allPhases    = slices.Concat(activePhases, itemquery.FinishedPhases)
	// filterParams are the parameters that "Clear filters" removes.
	filterParams = append(slices.Clone(itemquery.FilterParams), paramTeam)
	// listOnlyParams are ignored by the months view, whose rows already divide the work by phase and due time. Its links back
	// to the list keep them.
	listOnlyParams = []string{itemquery.ParamPhase, itemquery.ParamDueFrom, itemquery.ParamDueTo, itemquery.ParamSortBy}
)

// view is what the user has chosen on the overview: the list or the months, the filters, the order and the page. All of it is in
// the URL.
type view struct {
	path string
	// params has one value for each URL parameter that is not blank.
	params url.Values
	query  itemquery.Query
	page   int
	years  int
	// isStart is true for the URL of the list without a query.
	isStart bool
}

// parseView returns the view that a URL selects. If the URL is invalid, parseView returns a partly filled view with the error,
// because the error page still shows the navigation links and the filter form.
func parseView(path, rawQuery string, now time.Time) (*view, error) {
	v := &view{path: path, params: url.Values{}, page: 1}
	v.isStart = path == listPath && rawQuery == ""
	if _, isDownload := findDownload(path); isDownload {
		// A download takes the same filters as the list. If they are invalid, the user gets the list with the error instead of a file.
		v.path = listPath
	}
	params, err := url.ParseQuery(rawQuery) // After an error, params still has the well-formed parameters.
	for name, values := range params {
		text := strings.TrimSpace(strings.Join(values, ",")) // phase=Open&phase=Overdue means phase=Open,Overdue.
		if text != "" {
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
	if text := v.params.Get(paramYears); text != "" {
		v.years, err = strconv.Atoi(text)
		if err != nil || max(v.years, -v.years) > maxYears {
			return v, &itemquery.ValueError{Param: paramYears, Value: text, Remedy: fmt.Sprintf("use a number from -%d to %[1]d", maxYears)}
		}
	}
	applicable := maps.Clone(v.params)
	maps.DeleteFunc(applicable, func(name string, _ []string) bool { return !v.isApplicable(name) })
	v.query, err = itemquery.Parse(applicable, allPhases, now)
	v.query.IsOpenAllDay = true
	// Without a range, only the next date of recurring work is listed, because one daily schedule would fill several pages.
	v.query.HasForecast = v.query.HasDueRange()
	if len(v.query.Phases) == 0 && v.query.IsPeriod() {
		v.query.Phases = allPhases // Its report would otherwise show that nothing was completed.
	}
	if len(v.query.Phases) == 0 {
		v.query.Phases = activePhases
	}
	if teams := v.params.Get(paramTeam); teams != "" {
		v.query.Namespaces = strings.Split(strings.ToLower(teams), ",")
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
	if path != monthsPath {
		params.Del(paramYears)
	}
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

// buildCurrentURL returns a link to the view itself.
func (v *view) buildCurrentURL() string {
	return v.buildURL(v.path, map[string]string{paramPage: v.params.Get(paramPage)})
}

// withoutFilters returns a copy of the view whose links have no filters.
func (v *view) withoutFilters() *view {
	unfiltered := &view{path: v.path, params: maps.Clone(v.params)}
	for _, name := range filterParams {
		unfiltered.params.Del(name)
	}
	return unfiltered
}

// buildResetURL returns a link to the view without filters.
func (v *view) buildResetURL() string { return v.withoutFilters().buildURL(v.path, nil) }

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

// encodeReturnQuery returns the query for a link that leaves the list, with which the next page can link back to it.
func (v *view) encodeReturnQuery() string {
	if v.isStart || v.path != listPath {
		return ""
	}
	return "?" + url.Values{paramList: {v.params.Encode()}}.Encode()
}

func (v *view) hasFilters() bool {
	return slices.ContainsFunc(filterParams, func(name string) bool { return v.params.Has(name) && v.isApplicable(name) })
}

// withoutListParams returns a copy of the months view whose links lead to lists of what it counts.
func (v *view) withoutListParams() *view {
	counted := &view{path: v.path, params: maps.Clone(v.params)}
	for _, name := range listOnlyParams {
		counted.params.Del(name)
	}
	return counted
}

// sortKey returns the key by which the list is sorted.
func (v *view) sortKey() itemquery.SortKey { return cmp.Or(v.query.SortBy, itemquery.SortByUrgency) }
