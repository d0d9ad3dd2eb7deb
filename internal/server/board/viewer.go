// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"slices"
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
	// isMineOnly is true if the user has chosen "My items".
	isMineOnly bool
}

// authorize returns the user as a viewer, with the namespaces in which the user may list items and schedules. Each check can cost
// an access review, so only the namespaces that occur in the inventory are checked.
func (t *teamBoard) authorize(ctx context.Context, user *signin.User, inv *inventory) (*viewer, error) {
	withItems := map[string]bool{}
	for _, entry := range inv.entries {
		withItems[entry.Item.Namespace] = true
	}
	itemNamespaces, err := t.access.filterNamespaces(ctx, user, itemsResource, withItems)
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

// isListed reports whether an entry belongs on the user's overview. The user must be allowed to see the entry and, if "My items"
// is selected, must be its assignee.
func (user *viewer) isListed(e itemquery.Entry) bool {
	if !user.itemNamespaces[e.Item.Namespace] {
		return false
	}
	if isScheduled(e) && !user.scheduleNamespaces[e.Item.Namespace] {
		return false // The entry previews a future item, so it would reveal a schedule that the user may not list.
	}
	if !user.isMineOnly {
		return true
	}
	isAssignee := func(name string) bool { return apiutil.IsSameAssignee(name, e.Item.Spec.Assignee) }
	return isAssignee(user.Name) || slices.ContainsFunc(user.Aliases, isAssignee)
}

// personalize extends the overview that both boards share with the parts for a signed-in user: the user's name, the "My items"
// link, the download links, and notes that explain why items may be missing.
func (user *viewer) personalize(page *ui.Board, v *view) {
	page.Views = user.listViews(v)
	if page.List != nil {
		user.addDownloads(page, v)
	}
	if len(user.itemNamespaces) == 0 {
		// The user sees no items. Either none exist, or the user lacks a role.
		page.Notes = append(page.Notes, ui.Note{
			ID: "access",
			Text: "If you expect items here, ask your cluster administrator to grant " + user.Name +
				" the role workitem-viewer or workitem-responder in your team's namespace.",
		})
		return
	}
	if user.isMineOnly {
		page.Scope += ", assigned to you"
		// Under "My items", the page was built without the items of other users. If ada also filters by the assignee bob, the
		// page has the alert "No item is assigned to bob" even if bob has items. Remove that alert.
		page.Alerts = slices.DeleteFunc(page.Alerts, func(alert ui.Note) bool { return alert.ID == "assignee" })
		// Name is omitted, because Aliases has the same name without the sign-in prefix.
		page.Notes = append(page.Notes, ui.Note{
			ID:   "mine",
			Text: "Your items are those assigned to " + strings.Join(user.Aliases, " or ") + ".",
		})
	}
}

// listViews returns the links to the three views of the team board, and marks the current one.
func (user *viewer) listViews(v *view) []ui.Choice {
	mine := map[string]string{paramMine: "true"}
	team := map[string]string{paramMine: ""} // An empty value removes the parameter.
	return []ui.Choice{
		{Label: "My items", Value: v.buildURL(listPath, mine), IsSelected: v.path == listPath && user.isMineOnly},
		{Label: "Team's items", Value: v.buildURL(listPath, team), IsSelected: v.path == listPath && !user.isMineOnly},
		{Label: "Months", Value: v.buildURL(monthsPath, team), IsSelected: v.path == monthsPath && !user.isMineOnly},
	}
}

// addDownloads adds the links that export the list with its current filters. If the user may see any schedules, the list can
// include scheduled work, so a note explains which download has it too.
func (user *viewer) addDownloads(page *ui.Board, v *view) {
	switch {
	case v.query.HasDueRange():
		// The period can have deadlines even if the list is empty, as when all its items were renewed.
		page.DownloadLabel = "Download the deadlines of this period"
	case len(page.List.Rows) > 0:
		page.DownloadLabel = "Download these items"
	default:
		return
	}
	for _, file := range downloads {
		page.Downloads = append(page.Downloads, ui.Link{Title: file.label, URL: v.buildURL(file.path, nil)})
	}
	if len(user.scheduleNamespaces) > 0 {
		page.Notes = append(page.Notes, ui.Note{
			ID:   "downloads",
			Text: "Of the downloads, only the calendar includes scheduled work.",
		})
	}
}
