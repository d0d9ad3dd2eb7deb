// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

func (a *addition) showNotice(err error) (int, ui.Page) {
	status, message := a.explain(err)
	return status, ui.Notice{Title: "Cannot add a deadline", Message: ui.Sentence{Before: message}, IsNeutral: true, BoardURL: findListURL(a.req)}
}

// showFields returns the first page. err may be nil.
func (a *addition) showFields(err error) (int, ui.Page) {
	status, message := a.explain(err)
	page := a.buildFields()
	page.IsNew = true
	page.Heading = "New deadline"
	page.Button = "Continue"
	page.BackURL = findListURL(a.req)
	page.Failure = message
	page.Hidden[fieldNotifications] = a.offerID
	page.Reminders = listReminderChoices(a.Values[boarditem.FieldReminder])
	page.DateHint = "On time until that day ends in the team's time zone, which the next step shows."
	if slices.Equal(a.teams, []string{a.team}) { // The user cannot choose a team in another zone.
		page.DateHint = boarditem.DescribeWholeDay(a.findDayZone())
	}
	page.IsOwnerOptional = slices.ContainsFunc(a.teams, a.hasDefaultClass) // The user can still choose another team.

	// The chosen team stays selected even if the user's teams could not be loaded.
	if !slices.Contains(a.teams, a.team) {
		page.Teams = []ui.Choice{{Label: cmp.Or(a.team, "Choose a team"), Value: a.team, IsSelected: true}}
	}
	var owners []string
	for _, team := range a.teams {
		page.Teams = append(page.Teams, ui.Choice{Label: team, Value: team, IsSelected: team == a.team})
		owners = append(owners, a.board.listOwners(team, a.user)...)
	}
	slices.Sort(owners)
	page.Owners = slices.Compact(owners)
	return status, page
}

func listReminderChoices(chosen string) []ui.Choice {
	choices := []ui.Choice{{Label: "None", IsSelected: chosen == ""}}
	for _, lead := range boarditem.LeadTimes {
		choices = append(choices, ui.Choice{Label: boarditem.DescribeLength(lead) + " before", Value: lead, IsSelected: lead == chosen})
	}
	return choices
}

// showPreview returns the second page. err may be nil.
func (a *addition) showPreview(err error) (int, ui.Page) {
	status, message := a.explain(err)
	offers := a.listOffers(a.team) // check has found at least one.
	selected := slices.IndexFunc(offers, a.isChosen)
	if selected < 0 && hasDefault(offers) {
		selected = 0
	}
	item := a.buildItem(offers[max(selected, 0)])
	zone := item.Settings().TimeZone
	if slices.ContainsFunc(offers, func(offer boarditem.Offer) bool { return a.buildItem(offer).Settings().TimeZone != zone }) {
		zone = "" // Each option names its own.
	}
	page := ui.DeadlinePreview{
		Frame:    a.board.buildUserFrame(a.req, a.user),
		Failure:  message,
		Warnings: a.listWarnings(item),
		Title:    item.Spec.Title,
		Due:      deadline.CurrentDueTime(item).In(a.Time.Location()),
		Calendar: deadline.CalendarOf(item),
		Facts: []ui.Fact{
			{Name: "Owner", Value: item.Spec.Assignee},
			{Name: "Team", Value: a.team},
			{Name: "Time zone", Value: zone},
			{Name: "Renews", Value: boarditem.DescribeRenewal(a.Values[boarditem.FieldRenewal])},
			{Name: "Priority", Value: string(item.Spec.Priority)},
			{Name: "Link", Value: a.Values[boarditem.FieldLink]},
		},
		Hidden: maps.Clone(a.Values),
	}
	page.Facts = filter(page.Facts, func(fact ui.Fact) bool { return fact.Value != "" })
	maps.Copy(page.Hidden, a.buildHidden())
	page.Hidden[fieldTeam] = a.team
	added := a.listAdded()
	page.Hidden[fieldAdded] = strconv.Itoa(len(added))
	for _, earlier := range added {
		page.Warnings = append(page.Warnings, "This form has already added “"+earlier.Spec.Title+"”. To correct that one, open it from the list.")
	}

	team := a.loadTeam(a.team)
	defaultClass := team.DefaultClass()
	for i, offer := range offers {
		extended, ok := offer.WithReminder(a.Values[boarditem.FieldReminder])
		offered := a.buildItem(extended)
		option := ui.NotificationOption{
			ID:         offer.ID,
			Usage:      describeUsage(offer),
			Steps:      extended.Applied().Describe(),
			First:      describeFirstNotification(offered, a.Time),
			ClassUse:   describeClassUse(offer, extended, defaultClass),
			Warning:    describeUnusable(offer, team.Providers),
			IsSelected: i == selected,
		}
		if !ok {
			option.First = ui.Sentence{Before: tooManyRemindersMessage}
		}
		if own := offered.Settings().TimeZone; own != zone && own != "" {
			option.Steps = append(option.Steps, "Time zone: "+own)
		}
		page.Options = append(page.Options, option)
	}
	return status, page
}

// hasDefault reports whether the first offer is the only one, the team's class or the most common one. Among unused providers, it
// might be a pager.
func hasDefault(offers []boarditem.Offer) bool {
	return len(offers) == 1 || offers[0].IsDefaultClass() || offers[0].Count > 0
}

func describeUsage(offer boarditem.Offer) string {
	if offer.Count == 0 {
		return "Not used by this team yet."
	}
	return "Used by " + apiutil.Pluralize(offer.Count, "deadline", "deadlines") + " of this team."
}

// listWarnings returns the reasons to doubt that the user wants to add an item.
func (a *addition) listWarnings(item *v1alpha1.WorkItem) []string {
	warnings := []string{describeDoubtfulDate(item, a.Time), a.describeDoubtfulOwner(a.team)}
	isNamesake := func(e itemquery.Entry) bool {
		return e.Item.Namespace == a.team && !e.IsFinished() && strings.EqualFold(e.Item.Spec.Title, item.Spec.Title)
	}
	if slices.ContainsFunc(a.board.loadInventory().entries, isNamesake) {
		warnings = append(warnings, "The team already has an open deadline with this title. To correct that one, open it from the list.")
	}
	return filter(warnings, func(warning string) bool { return warning != "" })
}

func describeFirstNotification(item *v1alpha1.WorkItem, now time.Time) ui.Sentence {
	first, ok := boarditem.FindFirstNotification(item, now)
	if !ok {
		return ui.Sentence{Before: "No notification would be sent for this date."}
	}
	via := ", via " + boarditem.DescribeTargets(first.Notify) + "."
	if !first.At.After(now) {
		return ui.Sentence{Before: "First notification: as soon as you add the deadline" + via}
	}
	return ui.Sentence{Before: "First notification:", At: first.At.In(now.Location()), After: via}
}
