// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"errors"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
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
	// paramTeam selects the items of one or more namespaces.
	paramTeam = "namespace"
)

var (
	// activePhases are listed unless the user selects others.
	activePhases = []v1alpha1.WorkItemPhase{v1alpha1.PhaseOverdue, v1alpha1.PhaseOpen, itemquery.PhaseScheduled}
	allPhases    = append(slices.Clone(activePhases), v1alpha1.PhaseCompleted, v1alpha1.PhaseCancelled)
	// filterParams are the parameters that "Clear filters" removes.
	filterParams = append(slices.Clone(itemquery.FilterParams), paramTeam)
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
	now    time.Time
	// isStart is true for the URL of the list without a query.
	isStart bool
}

// parseView returns the view that a URL selects. If the URL is invalid, parseView returns a partly filled view with the error,
// because the error page still shows the navigation links and the filter form.
func parseView(path, rawQuery string, now time.Time) (*view, error) {
	v := &view{path: path, params: url.Values{}, page: 1, now: now}
	v.isStart = path == listPath && rawQuery == ""
	if _, isDownload := findDownload(path); isDownload {
		// A download takes the same filters as the list. If they are invalid, the user gets the list with the error instead of a file.
		v.path = listPath
	}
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
	if teams := v.params.Get(paramTeam); teams != "" {
		v.query.Namespaces = strings.Split(strings.ToLower(teams), ",")
	}
	return v, err
}

// isMatch reports whether an entry passes the filters. The board's links use the bound "now" to separate overdue work from the
// rest, so for an all-day item it lies between yesterday and today in the item's time zone.
func (v *view) isMatch(e itemquery.Entry) bool {
	calendar := deadline.CalendarOf(e.Item)
	if !calendar.IsAllDay {
		return v.query.IsMatch(e)
	}
	query := v.query
	e = withShownPhase(e, v.now)
	if v.isNow(itemquery.ParamDueFrom) {
		query.DueFrom = query.DueFrom.In(calendar.Zone)
	}
	if v.isNow(itemquery.ParamDueTo) {
		today := datetime.StartOfDay(query.DueTo.In(calendar.Zone), calendar.Zone)
		query.DueTo = today.Add(-time.Second)
	}
	return query.IsMatch(e)
}

// withShownPhase returns an entry for the status filter, for which all-day work is not overdue on its day.
func withShownPhase(e itemquery.Entry, now time.Time) itemquery.Entry {
	if e.Phase == v1alpha1.PhaseOverdue && deadline.CalendarOf(e.Item).IsDueToday(e.Due, now) {
		e.Phase = v1alpha1.PhaseOpen
	}
	return e
}

func (v *view) isNow(param string) bool {
	return strings.EqualFold(strings.TrimSpace(v.params.Get(param)), "now")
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

func (v *view) hasFilters() bool { return slices.ContainsFunc(filterParams, v.params.Has) }

// sortKey returns the key by which the list is sorted.
func (v *view) sortKey() itemquery.SortKey { return cmp.Or(v.query.SortBy, itemquery.SortByUrgency) }
