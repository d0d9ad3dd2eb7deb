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
		Scope: b.scope, Summary: inv.summarize(), Warning: b.describeMirrors(), Form: v.buildForm(err),
		Views: []ui.Choice{
			{Label: "Items", Value: v.buildURL(listPath, nil), IsSelected: path == listPath},
			{Label: "Months", Value: v.buildURL(monthsPath, nil), IsSelected: path == monthsPath},
		},
		IsReloading: v.params.Has(paramReload),
	}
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
	} else {
		out.List = b.buildList(ctx, inv, v)
	}
	out.Alerts, out.IdleSchedules = listAlerts(inv, v), inv.listIdleSchedules()
	out.Notes = append(listUnlistedItems(inv, v), b.listScheduleNotes(inv, v)...)
	return http.StatusOK, out
}

// describeMirrors reports that the items or the outboxes are out of date. It returns "" if they are current.
func (b *server) describeMirrors() string {
	if since, cause := b.items.StaleSince(); !since.IsZero() {
		return b.describeStaleness(since, cause)
	}
	if b.outboxes == nil {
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
			ID: "hidden", Text: "The filters hide " + apiutil.Pluralize(n, "overdue item", "overdue items") + ".",
			LinkText: "Show all overdue items", URL: "./?" + itemquery.ParamPhase + "=" + string(v1alpha1.PhaseOverdue),
		})
	}
	if name := v.query.Assignee; name != nil && *name != "" && inv.count(v.query.HasAssignee) == 0 {
		alerts = append(alerts, ui.Note{
			ID: "assignee", Text: "No item is assigned to “" + *name + "”. Check the spelling, or search for part of a name.",
		})
	}
	stalled := slices.DeleteFunc(inv.listIdleSchedules(), func(s ui.IdleSchedule) bool { return !s.HasProblem })
	if len(stalled) > 0 {
		alerts = append(alerts, ui.Note{
			ID: "stalled", Text: apiutil.Pluralize(len(stalled), "schedule is not creating its items.", "schedules are not creating their items."),
			LinkText: "Show the cause", URL: "#schedules",
		})
	}
	return alerts
}

// listUnlistedItems reports the matching items that the view leaves out by default.
func listUnlistedItems(inv *inventory, v *view) []ui.Note {
	q := v.query
	if v.path == monthsPath {
		q.Phases = []v1alpha1.WorkItemPhase{v1alpha1.PhaseOpen}
		if n := inv.count(func(e itemquery.Entry) bool { return e.Due.IsZero() && q.IsMatch(e) }); n > 0 {
			return []ui.Note{{
				ID: "undated", Text: "Not counted: " + apiutil.Pluralize(n, "item", "items") + " without a due time.",
				LinkText: "Show items without a due time first",
				URL:      v.buildURL(listPath, map[string]string{itemquery.ParamSortBy: "-" + string(itemquery.SortByDue)}),
			}}
		}
		return nil
	}
	q.Phases = []v1alpha1.WorkItemPhase{v1alpha1.PhaseCompleted, v1alpha1.PhaseCancelled}
	if n := inv.count(q.IsMatch); n > 0 && !v.params.Has(itemquery.ParamPhase) {
		return []ui.Note{{
			ID: "finished", Text: "Not listed: " + apiutil.Pluralize(n, "completed or cancelled item", "completed or cancelled items") + ".",
			LinkText: "Show finished items", URL: v.buildURL(listPath, map[string]string{itemquery.ParamPhase: "Completed,Cancelled"}),
		}}
	}
	return nil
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
		return append(notes, ui.Note{ID: "later", Text: "Only the next due time of each schedule is listed. Filter by due time to see more."})
	}
	lastMonth := startOfMonth(inv.now, monthCount).Add(-time.Second).Format(monthLayout)
	notes = append(notes, ui.Note{
		ID: "later", Text: "Scheduled work after " + lastMonth + " is omitted, unless it is the next of its schedule.",
	})
	for i, f := range inv.schedules {
		if !f.OmittedFrom.IsZero() {
			notes = append(notes, ui.Note{ID: "truncated-" + strconv.Itoa(i), Text: "The schedule " + b.formatName(f.schedule.Namespace, f.schedule.Name) +
				" has too many due times to show. Its work is omitted from " + f.OmittedFrom.UTC().Format(time.RFC3339) + "."})
		}
	}
	return notes
}
