// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"cmp"
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// MaxReminders is the limit of the CRD.
const MaxReminders = 8

// LeadTimes lists the values of FieldReminder.
var LeadTimes = []string{"1d", "3d", "7d", "14d", "30d", "6w", "60d", "90d", "1mo", "2mo", "3mo", "4mo", "6mo", "9mo", "1y"}

// WithReminder returns the offer with one more reminder, unless before is empty or it has that reminder already. ok is false if
// there is no room for it. Lists are not merged, so inherited reminders are copied: the new one would otherwise replace them.
func (o Offer) WithReminder(before string) (extended Offer, ok bool) {
	lead, err := datetime.ParseLeadTime(before)
	if err != nil {
		return o, true
	}
	applied := o.Applied()
	for _, reminder := range applied.Reminders {
		if other, _ := datetime.ParseLeadTime(reminder.Before); other == lead {
			return o, true
		}
	}
	if len(applied.Reminders) >= MaxReminders {
		return o, false
	}
	added := v1alpha1.Reminder{Before: before, Notify: applied.findFirstTargets()}
	o.Settings.Reminders = slices.Concat([]v1alpha1.Reminder{added}, applied.Reminders)
	return o, true
}

// findFirstTargets returns the providers that are notified first, or nil for those of Notify. A team that reminds by email and
// pages when an item is due must not be paged three months early.
func (s Settings) findFirstTargets() []v1alpha1.NotifyTarget {
	for _, reminder := range s.sortedReminders() {
		if len(reminder.Notify) > 0 || len(s.Notify) > 0 {
			return reminder.Notify
		}
	}
	if len(s.Notify) == 0 && len(s.Escalations) > 0 {
		return s.Escalations[0].Notify
	}
	return nil
}

// sortedReminders returns the reminders, earliest first.
func (s Settings) sortedReminders() []v1alpha1.Reminder {
	earliestFirst := func(a, b v1alpha1.Reminder) int { return cmp.Compare(measureLeadTime(b), measureLeadTime(a)) }
	return slices.SortedFunc(slices.Values(s.Reminders), earliestFirst)
}
