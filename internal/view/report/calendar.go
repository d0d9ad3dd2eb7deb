// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// calendarPriorities maps to the scale of RFC 5545, on which 1 is the highest.
var calendarPriorities = map[v1alpha1.WorkItemPriority]int{
	v1alpha1.PriorityCritical: 1, v1alpha1.PriorityHigh: 3, v1alpha1.PriorityNormal: 5, v1alpha1.PriorityLow: 9,
}

// tagPattern matches the start of an HTML tag.
var tagPattern = regexp.MustCompile(`<([a-zA-Z/!?])`)

// WriteCalendar writes an iCalendar file with one event for each deadline that has a due time.
func (r *Report) WriteCalendar(w io.Writer) error {
	calendar := ics.NewCalendar()
	calendar.SetProductId("-//workitem.dev//kubectl workitem//EN")
	calendar.SetName(r.nameCalendar())
	description := r.describeLimits() + prefixIfSet(" ", r.DescribeEarlierOverdue())
	if gaps := r.Summary.ItemsWithGaps; gaps > 0 {
		description += fmt.Sprintf(" Items with known gaps in their history: %d.", gaps)
	}
	if r.lacksUpcoming {
		description += " Upcoming due times of one or more renewals or schedules are missing."
	}
	calendar.SetDescription(description)
	calendar.SetXWRCalDesc(description)
	for _, row := range r.listDatedRows() {
		calendar.AddVEvent(r.inZoneOf(row.Deadline).newEvent(row.Item, row.Deadline))
	}
	if len(calendar.Components) == 0 {
		addUTCZone(calendar) // RFC 5545 requires a component, and calendars do not display this one.
	}
	return calendar.SerializeTo(w, ics.WithNewLineWindows)
}

func (r *Report) nameCalendar() string {
	if r.options.Scope != "" {
		return apiutil.Capitalize(r.options.Scope)
	}
	return "Work items: " + r.describeScope()
}

func addUTCZone(calendar *ics.Calendar) {
	standard := calendar.AddTimezone("UTC").AddStandard()
	standard.SetProperty(ics.ComponentPropertyDtStart, "19700101T000000")
	standard.SetProperty(ics.ComponentProperty(ics.PropertyTzoffsetfrom), "+0000")
	standard.SetProperty(ics.ComponentProperty(ics.PropertyTzoffsetto), "+0000")
}

// CountEvents returns the number of events in the calendar.
func (r *Report) CountEvents() int { return len(r.listDatedRows()) }

func (r *Report) listDatedRows() []row {
	rows := listRows(slices.Concat(r.Items, r.upcoming))
	return slices.DeleteFunc(rows, func(row row) bool { return row.Deadline.DueTime.IsZero() })
}

// sequence increases with the time of the export, because calendars replace an event only with one of a higher sequence. An
// item's generation would go back if the item is recreated or restored.
func (r *Report) sequence() int {
	const startOf2020 = 1577836800 // With this epoch, the seconds fit the 32 bits of RFC 5545 until 2088.
	return int(max(0, r.ExportTime.Unix()-startOf2020))
}

// summaryPrefixes marks the deadlines that have ended. An event has a status only for a cancellation, and Outlook ignores it.
var summaryPrefixes = map[Outcome]string{
	OutcomeCompletedOnTime: "Completed: ", OutcomeCompletedLate: "Completed: ", OutcomeCompleted: "Completed: ",
	OutcomeExtended: "Extended: ", OutcomeMissed: "Missed: ", OutcomeSkipped: "Skipped: ", OutcomeRescheduled: "Rescheduled: ",
	OutcomeCancelled: "Cancelled: ",
}

func (r *Report) newEvent(item *Item, d *Deadline) *ics.VEvent {
	event := ics.NewEvent(d.eventUID)
	event.SetDtStampTime(r.ExportTime)
	event.SetSequence(r.sequence())
	setEventTime(event, d)
	event.SetTimeTransparency(ics.TransparencyTransparent)
	event.SetPriority(calendarPriorities[d.Priority])
	event.SetSummary(summaryPrefixes[d.Outcome] + joinLines(d.Title))
	status := ics.ObjectStatusConfirmed
	if d.Outcome == OutcomeCancelled {
		status = ics.ObjectStatusCancelled
	}
	event.SetStatus(status)
	description := cleanText(r.describeEvent(item, d))
	// Some calendars render HTML in a description. An invisible word joiner keeps a tag from being one.
	event.SetDescription(tagPattern.ReplaceAllString(description, "<\u2060$1"))
	return event
}

func setEventTime(event *ics.VEvent, d *Deadline) {
	if !d.Calendar.IsAllDay {
		event.SetStartAt(d.DueTime)
		event.SetProperty(ics.ComponentPropertyDuration, "PT15M")
		return
	}
	day := datetime.StartOfDay(d.Calendar.In(d.DueTime, nil), time.UTC)
	event.SetAllDayStartAt(day)
	// The end is exclusive. An event without one lasts a day too, and the format has no date after 9999-12-31.
	const lastYear = 9999
	if end := day.AddDate(0, 0, 1); end.Year() <= lastYear {
		event.SetAllDayEndAt(end)
	}
}

func (r *Report) describeEvent(item *Item, d *Deadline) string {
	facts := []string{"WorkItem: " + item.Namespace + "/" + item.Name}
	if assignee := r.describeOwner(d.Assignee, d.IsAssigneeUnknown); assignee != "" {
		facts = append(facts, "Assignee: "+assignee)
	}
	if item.schedule != "" {
		facts = append(facts, "The schedule "+item.schedule+" has not created this item yet.")
	}
	for _, link := range item.Links {
		facts = append(facts, strings.TrimSpace(link.Title+" "+link.URL))
	}
	zone := r.TimeZone
	if d.Calendar.IsAllDay {
		zone = "all day; times in " + zone
	}
	heading := "Due " + r.formatDue(d.Calendar, d.DueTime) + " (" + zone + "): " + d.Outcome.Label()
	heading += prefixIfSet(", snoozed until ", r.formatMinute(d.SnoozedUntil))
	lines := append([]string{heading}, r.describeActions(d)...)
	limits := strings.TrimSpace(r.describeGaps(item) + " " + r.Notice)
	paragraphs := []string{item.Description, strings.Join(facts, "\n"), strings.Join(lines, "\n"), limits}
	return strings.TrimSpace(strings.Join(paragraphs, "\n\n"))
}
