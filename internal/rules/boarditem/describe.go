// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// Describe returns a line for each step that notifies a provider, such as "7 days before: remind via mail".
func (s Settings) Describe() []string { return s.describeExcept(Settings{}) }

// describeExcept omits the lines of the fields that own sets.
func (s Settings) describeExcept(own Settings) []string {
	var steps []string
	if own.Reminders == nil {
		steps = s.describeReminders()
	}
	if own.Notify == nil && len(s.Notify) > 0 {
		steps = append(steps, "When due: notify via "+DescribeTargets(s.Notify))
	}
	if own.Escalations == nil {
		steps = append(steps, s.describeEscalations()...)
	}
	canRepeat := len(s.Notify) > 0 || len(s.Escalations) > 0
	if own.RepeatEvery == "" && s.RepeatEvery != "" && canRepeat {
		steps = append(steps, "While overdue: repeat every "+strings.TrimPrefix(DescribeLength(s.RepeatEvery), "1 "))
	}
	return steps
}

func (s Settings) describeReminders() []string {
	var steps []string
	for _, reminder := range s.sortedReminders() {
		targets := reminder.Notify
		if len(targets) == 0 {
			targets = s.Notify
		}
		if len(targets) > 0 {
			steps = append(steps, DescribeLength(reminder.Before)+" before: remind via "+DescribeTargets(targets))
		}
	}
	return steps
}

func (s Settings) describeEscalations() []string {
	var steps []string
	for _, step := range s.Escalations {
		when := "When due"
		if step.After.Duration > 0 {
			when = datetime.DescribePeriod(step.After.Duration) + " late"
		}
		steps = append(steps, when+": escalate via "+DescribeTargets(step.Notify))
	}
	return steps
}

// DescribeInherited returns a line for each value that an item gets from its class, and for each from its namespace.
func DescribeInherited(item *v1alpha1.WorkItem) (fromClass, fromNamespace []string) {
	inherited := item.Status.Inherited
	if inherited == nil {
		return nil, nil
	}
	fromClass = ReadSettings(item).describeExcept(readOwnSettings(item))
	if !item.Spec.InheritsZone() || inherited.TimeZone == "" {
		return fromClass, nil
	}
	zone := "Time zone: " + inherited.TimeZone
	if inherited.TimeZoneFrom == v1alpha1.ZoneFromNamespace {
		return fromClass, []string{zone}
	}
	return append(fromClass, zone), nil
}

func measureLeadTime(reminder v1alpha1.Reminder) time.Duration {
	lead, _ := datetime.ParseLeadTime(reminder.Before) // The API server has validated it.
	return lead.Longest()
}

// DescribeTargets returns the sorted names of providers.
func DescribeTargets(targets []v1alpha1.NotifyTarget) string {
	var names []string
	for _, target := range targets {
		names = append(names, target.ProviderName)
	}
	slices.Sort(names)
	return strings.Join(names, " and ")
}

// DescribeLength spells out a lead time or an interval: 3mo is "3 months", and 2w is "14 days".
func DescribeLength(text string) string {
	if period, err := datetime.ParsePeriod(text); err == nil {
		return datetime.DescribePeriod(period)
	}
	if interval, err := datetime.ParseInterval(text); err == nil {
		return interval.Describe()
	}
	return text
}

// DescribeRenewal returns a renewal interval, which may be empty, in words.
func DescribeRenewal(every string) string {
	if every == "" {
		return "Never"
	}
	return "Every " + strings.TrimPrefix(DescribeLength(every), "1 ")
}

// DescribeDateField explains what a day that a user enters for an item means. zone is the page's. Without this, a user in Berlin
// could correct 14 January, 23:00 to the 15th, which is the 16th for the item's team in Sydney.
func DescribeDateField(item *v1alpha1.WorkItem, zone *time.Location) string {
	if calendar := deadline.CalendarOf(item); calendar.IsAllDay {
		return DescribeWholeDay(calendar.Zone)
	}
	if deadline.CurrentDueTime(item) == nil {
		return ""
	}
	due := deadline.CurrentDueTime(item).In(deadline.DayZone(item, zone))
	name := due.Location().String()
	if _, isKnown := v1alpha1.LoadZone(name); !isKnown {
		name = due.Format("MST")
	}
	return "Due at " + due.Format("15:04") + " on that day, in the time zone " + name + "."
}

// DescribeWholeDay explains the date of an all-day item.
func DescribeWholeDay(zone *time.Location) string {
	return "On time until that day ends in " + zone.String() + "."
}
