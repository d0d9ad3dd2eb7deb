// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"net/http"
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/inspect"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// serveOverview returns the overview page, with the list of items or the counts by month. v and parseErr are the results of
// parseView. After an error, the page shows the filter form and the error, but no results.
func (b *server) serveOverview(ctx context.Context, inv *inventory, v *view, parseErr error) (int, ui.Board) {
	out := ui.Board{
		Title:       "All deadlines",
		Scope:       b.scope,
		Summary:     inv.summarizeOverdue(&v.query),
		Warning:     b.describeStaleMirrors(),
		Toolbar:     v.buildToolbar(parseErr),
		IsReloading: v.params.Has(paramReload),
		ReloadURL:   v.buildReloadToggleURL(),
	}
	owners := b.listOwnersOf(inv)
	out.Toolbar.Owners = owners
	out.Toolbar.Teams = v.buildTeamMenu(inv.listTeams())
	if parseErr != nil {
		resetURL := v.withoutFilters().buildURL(v.path, map[string]string{itemquery.ParamSortBy: ""})
		out.Alerts = []ui.Note{{ID: "invalid", Text: describeInvalidURL(parseErr), LinkText: "Clear filters", URL: resetURL}}
		return http.StatusBadRequest, out
	}
	out.URL = v.buildCurrentURL()
	var omitted omissions
	if v.path == monthsPath {
		out.Title = "Deadlines by month"
		out.Months = b.buildMonths(inv, v, &omitted)
		out.Notes = noteUndatedItems(inv, v)
	} else {
		out.List = b.buildList(ctx, inv, v, b.listMatches(inv, &v.query, &omitted))
		if out.List == nil {
			out.Empty = explainEmptyList(v)
		}
		out.Notes = noteFinishedItems(inv, v)
	}
	out.Notes = append(out.Notes, omitted.listNotes()...)
	out.Hints = append(noteHiddenOverdue(inv, v), noteOtherOwners(owners, v)...)
	out.Alerts = noteStalledSchedules(inv)
	out.IdleSchedules = inv.listIdleSchedules()
	out.Notes = append(out.Notes, b.listScheduleNotes(inv, v)...)
	return http.StatusOK, out
}

// describeStaleMirrors returns a warning if the cached items or outboxes are out of date, and "" if they are current.
// listScheduleNotes reports outdated schedules.
func (b *server) describeStaleMirrors() string {
	if since, cause := b.items.StaleSince(); !since.IsZero() {
		return b.describeStaleness(since, cause)
	}
	if !b.hasOutboxes() {
		return ""
	}
	if _, cause := b.outboxes.StaleSince(); cause != nil {
		return apiutil.Capitalize(inspect.IncompleteStatusWarning) + ": " + b.describeMirrorFailure(cause) + "."
	}
	return ""
}

// explainEmptyList returns what to show in place of a list without rows.
func explainEmptyList(v *view) *ui.EmptyList {
	if v.hasFilters() {
		return &ui.EmptyList{
			Title:  "No deadlines match",
			Advice: "Check the spelling, or use fewer filters.",
			Link:   &ui.Link{Title: "Clear filters", URL: v.buildResetURL()},
		}
	}
	return &ui.EmptyList{Title: "No open deadlines"}
}

// noteHiddenOverdue returns a hint if the filters hide overdue work, and nil otherwise.
func noteHiddenOverdue(inv *inventory, v *view) []ui.Note {
	hidden := inv.count(func(e itemquery.Entry) bool { return inv.isOverdue(e) && !v.query.IsMatch(e) })
	if hidden == 0 {
		return nil
	}
	return []ui.Note{{
		ID:       "hidden",
		Text:     "The filters hide " + apiutil.Pluralize(hidden, "overdue deadline", "overdue deadlines") + ".",
		LinkText: "Show all overdue",
		URL:      v.withoutFilters().buildURL(listPath, map[string]string{itemquery.ParamDueTo: "now"}),
	}}
}

// noteStalledSchedules returns an alert if any schedules fail to create their items, and nil otherwise.
func noteStalledSchedules(inv *inventory) []ui.Note {
	stalled := filter(inv.listIdleSchedules(), func(s ui.IdleSchedule) bool { return s.HasProblem })
	if len(stalled) == 0 {
		return nil
	}
	return []ui.Note{{
		ID:       "stalled",
		Text:     apiutil.Pluralize(len(stalled), "schedule is not creating its deadlines.", "schedules are not creating their deadlines."),
		LinkText: "Show the cause",
		URL:      "#schedules",
	}}
}

// noteUndatedItems returns a note for the months view, which cannot count items without a due time. The note gives the number of
// such items that are open and match the filters. The result is nil if there are none.
func noteUndatedItems(inv *inventory, v *view) []ui.Note {
	open := v.query
	open.Phases = []v1alpha1.WorkItemPhase{v1alpha1.PhaseOpen}
	n := inv.count(func(e itemquery.Entry) bool { return e.Due.IsZero() && open.IsMatch(e) })
	if n == 0 {
		return nil
	}
	// The link sorts by due time in descending order, which puts the items without a due time first.
	return []ui.Note{{
		ID:       "undated",
		Text:     "Not counted: " + apiutil.Pluralize(n, "deadline", "deadlines") + " without a due date.",
		LinkText: "List them first",
		URL:      v.withoutListParams().buildURL(listPath, map[string]string{itemquery.ParamSortBy: "-" + string(itemquery.SortByDue)}),
	}}
}

// noteFinishedItems returns a note for the list view, which omits finished deadlines by default. The note gives the number of
// those that match the filters. The result is nil if there are none.
func noteFinishedItems(inv *inventory, v *view) []ui.Note {
	if !slices.Equal(v.query.Phases, activePhases) {
		return nil // The user has chosen other phases, or a period.
	}
	finished := v.query
	finished.Phases = itemquery.FinishedPhases
	n := 0
	for _, timeline := range inv.timelines {
		n += len(filter(finished.Select(timeline).Entries, inv.isListed))
	}
	if n == 0 {
		return nil
	}
	return []ui.Note{{
		ID:       "finished",
		Text:     "Not listed: " + apiutil.Pluralize(n, "finished deadline", "finished deadlines") + ".",
		LinkText: "Show them too",
		URL:      v.buildURL(listPath, map[string]string{itemquery.ParamPhase: itemquery.AllPhases}),
	}}
}

// listScheduleNotes returns notes that explain which scheduled work is missing from the page. Without them, a user could
// assume that the page shows all of it.
func (b *server) listScheduleNotes(inv *inventory, v *view) (notes []ui.Note) {
	if !slices.Contains(v.query.Phases, itemquery.PhaseScheduled) {
		return nil // The user has filtered out scheduled work.
	}
	if _, cause := b.schedules.StaleSince(); cause != nil {
		message := b.describeMirrorFailure(cause)
		notes = append(notes, ui.Note{ID: "unread", Text: "The upcoming work of schedules may be missing: " + message + "."})
	}
	if inv.count(itemquery.Entry.IsScheduled) == 0 && inv.count(isRenewing) == 0 {
		return notes // There is no scheduled work to omit.
	}
	if v.path == listPath && !v.query.HasDueRange() {
		return append(notes, ui.Note{
			ID:   "later",
			Text: "Only the next date of recurring work is listed. Filter by due date to see more.",
		})
	}
	if v.path == listPath && v.query.DueTo.IsZero() {
		return append(notes, ui.Note{ID: "later", Text: "Recurring work is listed for one year. Set “Due to” to see more."})
	}
	if v.path == monthsPath && v.years >= 0 {
		return append(notes, ui.Note{ID: "later", Text: "“Later” counts one more year of recurring work."})
	}
	return notes
}
