// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// viewer is a signed-in user of the team board's overview.
type viewer struct {
	*signin.User
	// itemNamespaces are the namespaces that contain items and in which the user may list items. scheduleNamespaces is the same
	// for schedules.
	itemNamespaces, scheduleNamespaces map[string]bool
	// isMineOnly is true if the user has chosen "Mine".
	isMineOnly bool
	// othersOverdue counts the overdue work that the user may see, and that "Mine" omits.
	othersOverdue int
}

// authorize returns the user as a viewer, with the namespaces in which the user may list items and schedules. Each check can cost
// an access review, so only the namespaces that occur in the inventory are checked.
func (t *teamBoard) authorize(ctx context.Context, user *signin.User, inv *inventory) (*viewer, error) {
	itemNamespaces, err := t.access.filterNamespaces(ctx, user, itemsResource, inv.findTeams())
	if err != nil {
		return nil, err
	}

	withSchedules := map[string]bool{}
	for _, f := range inv.schedules {
		withSchedules[f.schedule.Namespace] = true
	}
	scheduleNamespaces, err := t.access.filterNamespaces(ctx, user, schedulesResource, withSchedules)
	if err != nil {
		return nil, err
	}
	return &viewer{User: user, itemNamespaces: itemNamespaces, scheduleNamespaces: scheduleNamespaces}, nil
}

// isListed reports whether an entry belongs on the user's overview. The user must be allowed to see the entry and, if "Mine"
// is selected, must be its assignee.
func (user *viewer) isListed(e itemquery.Entry) bool {
	if !user.itemNamespaces[e.Item.Namespace] {
		return false
	}
	if e.Kind == itemquery.Planned && !user.scheduleNamespaces[e.Item.Namespace] {
		return false // The entry previews a future item, so it would reveal a schedule that the user may not list.
	}
	return !user.isMineOnly || user.isOwner(e)
}

func (user *viewer) isOwner(e itemquery.Entry) bool { return user.isNamed(e.Assignee) }

func (user *viewer) isNamed(assignee string) bool {
	isAssignee := func(name string) bool { return apiutil.IsSameAssignee(name, assignee) }
	return isAssignee(user.Name) || slices.ContainsFunc(user.Aliases, isAssignee)
}

// selectEntries chooses between "Mine" and "Team", and returns that part of the inventory. A user who has unfinished work starts
// on "Mine". Any other URL without the parameter, such as a bookmark with filters, means "Team".
func (user *viewer) selectEntries(all *inventory, v *view) *inventory {
	team := all.filterFor(user)
	if v.isStart {
		user.isMineOnly = slices.ContainsFunc(team.entries, func(e itemquery.Entry) bool { return user.isOwner(e) && !e.IsFinished() })
	} else {
		user.isMineOnly = v.params.Get(paramMine) == "true"
	}
	// The page's links and its refresh name the choice. Otherwise, clearing the filters of "Team" would lead to "Mine".
	v.params.Set(paramMine, strconv.FormatBool(user.isMineOnly))
	if !user.isMineOnly {
		return team
	}
	user.othersOverdue = team.count(func(e itemquery.Entry) bool { return team.isOverdue(e) && !user.isOwner(e) })
	return team.filterFor(user)
}

// personalize extends the overview that both boards share with the parts for a signed-in user.
func (user *viewer) personalize(page *ui.Board, v *view) {
	page.Frame.Views = user.listViews(v)
	if v.path == listPath {
		page.Title = "Team deadlines"
	}
	if page.List != nil || page.Empty != nil {
		addDownloads(&page.Toolbar, v)
	}
	if user.isMineOnly {
		user.explainMine(page, v)
	}
}

// explainMine makes clear that a page has only the user's work. Overdue work can be assigned to a name that the board does not
// know as the user's, such as a misspelled address.
func (user *viewer) explainMine(page *ui.Board, v *view) {
	page.Title = "My deadlines"
	if page.List != nil {
		page.List.IsMine = true
	}
	// If ada also filters by the owner bob, the page has the hint that bob has no deadline, even if he has.
	page.Hints = slices.DeleteFunc(page.Hints, func(hint ui.Note) bool { return hint.ID == "assignee" })

	teamURL := v.withoutFilters().buildURL(listPath, map[string]string{paramMine: "false"})
	if user.othersOverdue > 0 {
		others := apiutil.Pluralize(user.othersOverdue, "other deadline in your teams is", "other deadlines in your teams are")
		page.Hints = append(page.Hints, ui.Note{ID: "others", Text: others + " overdue.", LinkText: "Show team deadlines", URL: teamURL})
	}

	// Name is omitted, because Aliases has the same name without the sign-in prefix.
	definition := "Your deadlines are those whose owner is " + strings.Join(user.Aliases, " or ") + "."
	if page.Empty != nil && !v.hasFilters() {
		page.Empty = &ui.EmptyList{
			Title:  "No open deadline is assigned to you",
			Advice: definition,
			Link:   &ui.Link{Title: "Show team deadlines", URL: teamURL},
		}
		return
	}
	if page.Empty != nil {
		page.Empty = &ui.EmptyList{
			Title:  "None of your deadlines match",
			Advice: "The one that you are looking for may have another owner.",
			Link:   &ui.Link{Title: "Search team deadlines", URL: v.buildURL(listPath, map[string]string{paramMine: "false"})},
		}
	}
	page.Notes = append(page.Notes, ui.Note{ID: "mine", Text: definition})
}

// listViews returns the links to the three views of the team board, and marks the current one.
func (user *viewer) listViews(v *view) []ui.Choice {
	mine := map[string]string{paramMine: "true"}
	team := map[string]string{paramMine: "false"}
	return []ui.Choice{
		{Label: "Mine", Value: v.buildURL(listPath, mine), IsSelected: v.path == listPath && user.isMineOnly},
		{Label: "Team", Value: v.buildURL(listPath, team), IsSelected: v.path == listPath && !user.isMineOnly},
		{Label: "Months", Value: v.buildURL(monthsPath, team), IsSelected: v.path == monthsPath},
	}
}

// addDownloads adds the links that export the list with its current filters. An empty list has them too, because a report also
// shows what was still overdue from earlier periods.
func addDownloads(toolbar *ui.Toolbar, v *view) {
	toolbar.DownloadHint = "The deadlines in this list. Only the calendar has the scheduled ones, and it omits those without a date."
	if !v.query.HasDueRange() {
		toolbar.DownloadHint += " For a whole period, such as a year, first set its dates under Filters."
	}
	for _, file := range downloads {
		toolbar.Downloads = append(toolbar.Downloads, ui.Download{Label: file.label, Hint: file.hint, URL: v.buildURL(file.path, nil)})
	}
}
