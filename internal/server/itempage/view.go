// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// maxHistory is the maximum number of past events on a page.
const maxHistory = 20

// buildItemPage returns the page for an item, without the form.
func buildItemPage(item *v1alpha1.WorkItem, who actor, cluster string, now time.Time) ui.Item {
	spec := &item.Spec
	d := deadline.Of(item)
	state := observeState(item, now)
	page := ui.Item{
		Now:         now,
		Title:       spec.Title,
		State:       describeState(item, state.phase, now),
		IsOverdue:   state.phase == v1alpha1.PhaseOverdue,
		Due:         apiutil.TimeOf(d.Due).Local(),
		Calendar:    deadline.CalendarOf(item),
		Warnings:    listItemWarnings(item, who),
		Description: strings.TrimSpace(normalizeNewlines(spec.Description)),
		Facts:       listFacts(item, who),
		Details:     listDetails(item, cluster),
		Upcoming:    listUpcoming(item, now),
		History:     listHistory(item, who, now),
	}
	if item.Status.Phase == "" && inheritance.UsesClass(item) {
		page.AwaitsClass = true
		page.Upcoming = nil
	}
	if snapshot.IsOperatorLate(item, now) {
		page.IsOperatorLate = true
		page.Problems = []ui.Problem{{
			Text:  "The operator has not acted on this deadline, so its notifications are not being sent. Tell your administrator.",
			Cause: "check that the manager is running and watches the namespace " + item.Namespace,
		}}
	}
	if d.IsSnoozedAt(now) {
		page.SnoozedUntil = d.SnoozeEnd.Local()
		if snooze := deadline.OriginalSnoozeAction(item); snooze != nil {
			page.SnoozedBy = who.describeAuthor(snooze.By, snooze.LinkUser)
			page.SnoozeNote = apiutil.OmitLinkName(snooze.Note, snooze.LinkUser)
		}
	}
	if d.IsActive() && d.Due != nil {
		page.Distance = ui.DescribeDueDistance(page.Calendar, d.Due.Time, now.Local())
		page.IsLate = page.Calendar.IsLate(d.Due.Time, now)
		page.IsOverdue = page.IsOverdue && !page.Calendar.IsDueToday(d.Due.Time, now)
	}
	for _, link := range spec.Links {
		title := cmp.Or(strings.TrimSpace(link.Title), link.URL)
		page.Links = append(page.Links, ui.Link{Title: title, URL: link.URL})
	}
	if state.isAcknowledged {
		ack := spec.Acknowledgement
		page.Acknowledgement = &ui.Acknowledgement{
			By:    who.describeAuthor(ack.By, ack.LinkUser),
			Since: apiutil.TimeOf(ack.Time).Local(),
			Until: apiutil.TimeOf(item.AcknowledgedUntil()).Local(),
			Note:  apiutil.OmitLinkName(ack.Note, ack.LinkUser),
		}
	}
	return page
}

// describeState returns the label for the state of an item, such as "Overdue".
func describeState(item *v1alpha1.WorkItem, phase v1alpha1.WorkItemPhase, now time.Time) string {
	d := deadline.Of(item)
	switch {
	case d.IsSnoozedAt(now):
		return "Snoozed"
	case !d.IsActive():
		return string(d.StateAt(now)) // "Completed" or "Cancelled".
	case isDueToday(item, now):
		return ui.DueToday
	case phase == v1alpha1.PhaseOverdue:
		return "Overdue"
	case d.Due == nil:
		return "No due date"
	default:
		return "Not due yet"
	}
}

// listFacts returns what every reader should know about an item.
func listFacts(item *v1alpha1.WorkItem, who actor) []ui.Fact {
	facts := []ui.Fact{
		{Name: "For", Value: item.Labels[v1alpha1.LabelEntry]}, // The entry of a schedule's spec.each.
		{Name: "Owner", Value: who.omitSignInPrefix(item.Spec.Assignee)},
		{Name: "Team", Value: item.Namespace},
		{Name: "Time zone", Value: item.Settings().TimeZone},
	}
	if deadline.HasRenewalInterval(item) {
		facts = append(facts, ui.Fact{Name: "Renews", Value: boarditem.DescribeRenewal(item.Spec.Renewal.Every)})
	}
	if item.Spec.Priority != v1alpha1.PriorityNormal {
		facts = append(facts, ui.Fact{Name: "Priority", Value: string(item.Spec.Priority)})
	}
	return omitEmpty(facts)
}

// listDetails returns what an administrator needs to find an item.
func listDetails(item *v1alpha1.WorkItem, cluster string) []ui.Fact {
	return omitEmpty([]ui.Fact{
		{Name: "WorkItem", Value: item.Namespace + "/" + item.Name},
		{Name: "Cluster", Value: cluster},
		{Name: "Schedule", Value: item.Labels[v1alpha1.LabelSchedule]},
		{Name: "Source", Value: item.Labels[v1alpha1.LabelSource]},
	})
}

func omitEmpty(facts []ui.Fact) []ui.Fact {
	return slices.DeleteFunc(facts, func(fact ui.Fact) bool { return fact.Value == "" })
}

// transitionLabels describes the transitions that the page lists, other than Overdue.
var transitionLabels = map[v1alpha1.Transition]string{
	v1alpha1.TransitionReminder:  "Reminder",
	v1alpha1.TransitionEscalated: "Escalation",
	v1alpha1.TransitionRepeated:  "Repeat notification",
}

// describeTransition names a transition that fires at the given time. It returns "" for one that the page omits.
func describeTransition(item *v1alpha1.WorkItem, transition v1alpha1.Transition, at time.Time) string {
	if transition == v1alpha1.TransitionOverdue {
		return report.NameOverdueNotification(deadline.CalendarOf(item), apiutil.TimeOf(deadline.CurrentDueTime(item)), at)
	}
	return transitionLabels[transition]
}

// deliveryProblems describes the phases of a notification whose delivery is not confirmed.
var deliveryProblems = map[v1alpha1.NotificationPhase]string{
	v1alpha1.NotificationRecorded:     "pending",
	v1alpha1.NotificationPending:      "pending",
	v1alpha1.NotificationHeld:         "delivery unconfirmed",
	v1alpha1.NotificationDeadLettered: "delivery failed",
}

// listAcknowledgements returns the ended acknowledgements of the current deadline and their releases, newest first.
func listAcknowledgements(item *v1alpha1.WorkItem, who actor, now time.Time) []ui.Event {
	var events []ui.Event
	actions := history.Of(item, now).Actions
	isAcknowledged := observeState(item, now).isAcknowledged
	for _, record := range slices.Backward(actions) {
		if isAcknowledged && record.Type == v1alpha1.ActionAcknowledged {
			isAcknowledged = false // The page shows the current one above.
			continue
		}
		isRelease := record.Undone == v1alpha1.UndoneAcknowledgement
		if (record.Type != v1alpha1.ActionAcknowledged && !isRelease) || !record.DueTime.Equal(deadline.CurrentDueTime(item)) {
			continue
		}
		label := "Acknowledgement"
		if isRelease {
			label = history.DescribeUndone(record.Undone)
		}
		label += " by " + who.describeAuthor(record.By, record.LinkUser)
		if note := apiutil.OmitLinkName(record.Note, record.LinkUser); note != "" {
			label += ": " + note
		}
		events = append(events, ui.Event{At: history.TimeOf(&record).Local(), Description: label})
	}
	return events
}

// listHistory returns the item's latest acknowledgements and notifications, newest first. It omits follow-ups and superseded
// notifications.
func listHistory(item *v1alpha1.WorkItem, who actor, now time.Time) []ui.Event {
	events := listAcknowledgements(item, who, now)
	// Iterate backward, so that of two notifications with the same time, the one that was recorded later is listed first.
	for _, notification := range slices.Backward(item.Status.Notifications) {
		label := describeTransition(item, notification.Transition, apiutil.TimeOf(notification.TransitionTime))
		if label == "" || notification.Phase == v1alpha1.NotificationSuperseded {
			continue
		}
		if notification.TransitionTime == nil {
			continue // It has no time to show or to sort by.
		}
		events = append(events, ui.Event{
			At:          notification.TransitionTime.Local(),
			Recipient:   notification.ProviderName,
			Description: label,
			Problem:     deliveryProblems[notification.Phase],
		})
	}
	slices.SortStableFunc(events, func(a, b ui.Event) int { return b.At.Compare(a.At) })
	return events[:min(len(events), maxHistory)]
}
