// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"
	"github.com/google/uuid"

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

// WriteCalendar writes an iCalendar file with one event per item, at its current due time. It omits items without one.
func (r *Report) WriteCalendar(w io.Writer) error {
	calendar := ics.NewCalendar()
	calendar.SetProductId("-//workitem.dev//kubectl workitem//EN")
	calendar.SetName(r.nameCalendar())
	description := r.describeLimits()
	if r.lacksUpcoming {
		description += " Upcoming due times of one or more schedules are missing."
	}
	calendar.SetDescription(description)
	calendar.SetXWRCalDesc(description)
	for _, item := range r.listDatedItems() {
		calendar.AddVEvent(r.newEvent(&item))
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
func (r *Report) CountEvents() int { return len(r.listDatedItems()) }

func (r *Report) listDatedItems() []Item {
	return slices.DeleteFunc(slices.Concat(r.Items, r.upcoming), func(item Item) bool { return item.DueTime.IsZero() })
}

// newEventUID depends only on the namespace and name. These survive rescheduling and a restore, and are known before a
// schedule creates the item. Changing it would duplicate the events in users' calendars.
func newEventUID(item *Item) string {
	return uuid.NewSHA1(uuid.NameSpaceURL, []byte("https://workitem.dev/workitems/"+item.Namespace+"/"+item.Name)).String()
}

// sequence increases with the time of the export, because calendars replace an event only with one of a higher sequence. An
// item's generation would go back if the item is recreated or restored.
func (r *Report) sequence() int {
	const startOf2020 = 1577836800 // With this epoch, the seconds fit the 32 bits of RFC 5545 until 2088.
	return int(max(0, r.ExportTime.Unix()-startOf2020))
}

func (r *Report) newEvent(item *Item) *ics.VEvent {
	event := ics.NewEvent(newEventUID(item))
	event.SetDtStampTime(r.ExportTime)
	event.SetSequence(r.sequence())
	setEventTime(event, item)
	event.SetTimeTransparency(ics.TransparencyTransparent)
	event.SetPriority(calendarPriorities[item.Priority])
	summary := joinLines(item.Title)
	status := ics.ObjectStatusConfirmed
	switch item.State {
	case v1alpha1.StateCompleted: // Events have no such status.
		if !item.hasOutlivedCompletion {
			summary = "Completed: " + summary
		}
	case v1alpha1.StateCancelled:
		status = ics.ObjectStatusCancelled
	case v1alpha1.StateActive:
	}
	event.SetSummary(summary)
	event.SetStatus(status)
	description := cleanText(r.describeEvent(item))
	// Some calendars render HTML in a description. An invisible word joiner keeps a tag from being one.
	event.SetDescription(tagPattern.ReplaceAllString(description, "<\u2060$1"))
	return event
}

func setEventTime(event *ics.VEvent, item *Item) {
	if !item.calendar.IsAllDay {
		event.SetStartAt(item.DueTime)
		event.SetProperty(ics.ComponentPropertyDuration, "PT15M")
		return
	}
	day := datetime.StartOfDay(item.calendar.In(item.DueTime, nil), time.UTC)
	event.SetAllDayStartAt(day)
	event.SetAllDayEndAt(day.AddDate(0, 0, 1)) // The end is exclusive.
}

func (r *Report) describeEvent(item *Item) string {
	facts := []string{"WorkItem: " + item.Namespace + "/" + item.Name}
	if item.Assignee != "" {
		facts = append(facts, "Assignee: "+item.Assignee)
	}
	if item.schedule != "" {
		facts = append(facts, "The schedule "+item.schedule+" has not created this item yet.")
	}
	for _, link := range item.Links {
		facts = append(facts, strings.TrimSpace(link.Title+" "+link.URL))
	}
	paragraphs := []string{item.Description, strings.Join(facts, "\n")}
	for i := range item.Deadlines {
		d := &item.Deadlines[i]
		zone := r.TimeZone
		if d.Calendar.IsAllDay {
			zone = "all day; times in " + zone
		}
		heading := "Due " + r.formatDueTime(d) + " (" + zone + "): " + d.Outcome.Label()
		heading += prefixIfSet(", snoozed until ", r.formatTime(d.SnoozedUntil, minuteLayout))
		if d.Title != item.Title {
			heading += ", as " + joinLines(d.Title)
		}
		lines := append([]string{heading}, r.describeActions(d)...)
		paragraphs = append(paragraphs, strings.Join(lines, "\n"))
	}
	paragraphs = append(paragraphs, strings.TrimSpace(r.describeGaps(item)+" "+r.Notice))
	return strings.TrimSpace(strings.Join(paragraphs, "\n\n"))
}
