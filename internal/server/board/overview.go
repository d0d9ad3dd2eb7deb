// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/apierror"
	"github.com/workitem-operator/workitem-operator/internal/notify/inspect"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// serveOverview returns the list or the months.
func (b *server) serveOverview(ctx context.Context, inv *inventory, path, rawQuery string) (int, ui.Board) {
	v, err := parseView(path, rawQuery, inv.now)
	out := ui.Board{
		Scope:   b.scope,
		Summary: inv.summarize(),
		Warning: b.describeMirrors(),
		Form:    v.buildForm(err),
		Views: []ui.Choice{
			{Label: "Items", Value: v.buildURL(listPath, nil), IsSelected: path == listPath},
			{Label: "Months", Value: v.buildURL(monthsPath, nil), IsSelected: path == monthsPath},
		},
		IsReloading: v.params.Has(paramReload),
	}
	// The link turns reloading on or off, and stays on the same page of the list.
	toggle := map[string]string{paramPage: v.params.Get(paramPage), paramReload: "true"}
	if out.IsReloading {
		toggle[paramReload] = ""
	}
	out.ReloadURL = v.buildURL(path, toggle)
	if err != nil {
		out.Alerts = []ui.Note{{ID: "invalid", Text: apiutil.Capitalize(err.Error()) + ".", LinkText: "Show all items", URL: "./"}}
		return http.StatusBadRequest, out
	}
	if path == monthsPath {
		out.Months = buildMonths(inv, v)
		out.Notes = noteUndatedItems(inv, v)
	} else {
		out.List = b.buildList(ctx, inv, v)
		out.Notes = noteFinishedItems(inv, v)
	}
	out.Alerts = listAlerts(inv, v)
	out.IdleSchedules = inv.listIdleSchedules()
	out.Notes = append(out.Notes, b.listScheduleNotes(inv, v)...)
	return http.StatusOK, out
}

// describeMirrors reports that the items or the outboxes are out of date. It returns "" if they are current.
func (b *server) describeMirrors() string {
	if since, cause := b.items.StaleSince(); !since.IsZero() {
		return b.describeStaleness(since, cause)
	}
	if !b.hasOutboxes() {
		return ""
	}
	if _, cause := b.outboxes.StaleSince(); cause != nil {
		message, _ := apierror.Describe(cause, b.APIServer)
		return apiutil.Capitalize(inspect.IncompleteStatusWarning) + ": " + message + "."
	}
	return ""
}

// listAlerts reports the problems that the results do not show.
func listAlerts(inv *inventory, v *view) (alerts []ui.Note) {
	if n := inv.count(func(e itemquery.Entry) bool { return isOverdue(e) && !v.query.IsMatch(e) }); n > 0 {
		alerts = append(alerts, ui.Note{
			ID:       "hidden",
			Text:     "The filters hide " + apiutil.Pluralize(n, "overdue item", "overdue items") + ".",
			LinkText: "Show all overdue items",
			URL:      "./?" + itemquery.ParamPhase + "=" + string(v1alpha1.PhaseOverdue),
		})
	}
	name := v.query.Assignee
	isNameGiven := name != nil && *name != "" // An empty name selects the unassigned items.
	if isNameGiven && inv.count(v.query.HasAssignee) == 0 {
		alerts = append(alerts, ui.Note{
			ID:   "assignee",
			Text: "No item is assigned to “" + *name + "”. Check the spelling, or search for part of a name.",
		})
	}
	stalled := slices.DeleteFunc(inv.listIdleSchedules(), func(s ui.IdleSchedule) bool { return !s.HasProblem })
	if len(stalled) > 0 {
		alerts = append(alerts, ui.Note{
			ID: "stalled",
			Text: apiutil.Pluralize(len(stalled),
				"schedule is not creating its items.", "schedules are not creating their items."),
			LinkText: "Show the cause",
			URL:      "#schedules",
		})
	}
	return alerts
}

// noteUndatedItems reports the matching items that belong to no month.
func noteUndatedItems(inv *inventory, v *view) []ui.Note {
	open := v.query
	open.Phases = []v1alpha1.WorkItemPhase{v1alpha1.PhaseOpen}
	n := inv.count(func(e itemquery.Entry) bool { return e.Due.IsZero() && open.IsMatch(e) })
	if n == 0 {
		return nil
	}
	return []ui.Note{{
		ID:       "undated",
		Text:     "Not counted: " + apiutil.Pluralize(n, "item", "items") + " without a due time.",
		LinkText: "Show items without a due time first",
		URL:      v.buildURL(listPath, map[string]string{itemquery.ParamSortBy: "-" + string(itemquery.SortByDue)}),
	}}
}

// noteFinishedItems reports the matching items that the list leaves out by default.
func noteFinishedItems(inv *inventory, v *view) []ui.Note {
	if v.params.Has(itemquery.ParamPhase) {
		return nil // The user has chosen the phases.
	}
	finished := v.query
	finished.Phases = []v1alpha1.WorkItemPhase{v1alpha1.PhaseCompleted, v1alpha1.PhaseCancelled}
	n := inv.count(finished.IsMatch)
	if n == 0 {
		return nil
	}
	return []ui.Note{{
		ID:       "finished",
		Text:     "Not listed: " + apiutil.Pluralize(n, "completed or cancelled item", "completed or cancelled items") + ".",
		LinkText: "Show finished items",
		URL:      v.buildURL(listPath, map[string]string{itemquery.ParamPhase: "Completed,Cancelled"}),
	}}
}

// listScheduleNotes reports which scheduled work the view lacks.
func (b *server) listScheduleNotes(inv *inventory, v *view) (notes []ui.Note) {
	if !slices.Contains(v.query.Phases, itemquery.PhaseScheduled) {
		return nil
	}
	if _, cause := b.schedules.StaleSince(); cause != nil {
		message, _ := apierror.Describe(cause, b.APIServer)
		notes = append(notes, ui.Note{ID: "unread", Text: "The upcoming work of schedules may be missing: " + message + "."})
	}
	if inv.count(isScheduled) == 0 {
		return notes
	}
	if v.path == listPath && !v.query.HasDueRange() {
		return append(notes, ui.Note{
			ID:   "later",
			Text: "Only the next due time of each schedule is listed. Filter by due time to see more.",
		})
	}
	lastMonth := endOfLastMonth(inv.now).Format(monthLayout)
	notes = append(notes, ui.Note{
		ID:   "later",
		Text: "Scheduled work after " + lastMonth + " is omitted, unless it is the next of its schedule.",
	})
	for i, f := range inv.schedules {
		if f.OmittedFrom.IsZero() {
			continue
		}
		name := b.formatName(f.schedule.Namespace, f.schedule.Name)
		from := f.OmittedFrom.UTC().Format(time.RFC3339)
		notes = append(notes, ui.Note{
			ID:   "truncated-" + strconv.Itoa(i),
			Text: "The schedule " + name + " has too many due times to show. Its work is omitted from " + from + ".",
		})
	}
	return notes
}
