// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

const (
	// monthCount is the number of months that are shown: the current one and the 12 after it.
	monthCount  = 13
	monthLayout = "January 2006"
)

// endOfLastMonth returns the last second of the last month on the board, in the time zone of now.
func endOfLastMonth(now time.Time) time.Time {
	startOfNext := time.Date(now.Year(), now.Month()+monthCount, 1, 0, 0, 0, 0, now.Location())
	return startOfNext.Add(-time.Second)
}

// buildMonths counts the matching work: first the overdue items, then each month, then all later work.
func buildMonths(inv *inventory, v *view) *ui.Months {
	overdue := ui.Period{
		Label:     "Overdue",
		IsOverdue: true,
		URL:       v.buildURL(listPath, map[string]string{itemquery.ParamPhase: string(v1alpha1.PhaseOverdue)}),
	}
	upcoming := listPeriods(inv.now, v)
	for _, entry := range inv.listAll() {
		if entry.Due.IsZero() || !v.query.IsMatch(entry) {
			continue
		}
		period := &overdue
		if !isOverdue(entry) {
			due := entry.Due.In(inv.now.Location())
			offset := (due.Year()-inv.now.Year())*12 + int(due.Month()-inv.now.Month())
			offset = max(offset, 0)          // Past work that a schedule has failed to create counts in the current month.
			offset = min(offset, monthCount) // The last period is "Later".
			period = &upcoming[offset]
		}
		period.Total++
		if isImportant(entry) {
			period.Important++
		}
		if isScheduled(entry) {
			period.Scheduled++
		}
	}
	out := &ui.Months{
		Caption: "Unfinished work by month, in the board's time zone (" + inv.now.Format("MST") + ")",
		Periods: append([]ui.Period{overdue}, upcoming...),
	}
	for _, period := range out.Periods {
		out.Largest = max(out.Largest, period.Total)
	}
	return out
}

// listPeriods returns the months and the time after them, without counts. The first period has no start, because it
// includes past work that a schedule has failed to create.
func listPeriods(now time.Time, v *view) []ui.Period {
	periods := make([]ui.Period, monthCount+1)
	for i := range periods {
		filters := map[string]string{itemquery.ParamPhase: string(v1alpha1.PhaseOpen + "," + itemquery.PhaseScheduled)}
		// Unlike midnight, noon exists on every day in every time zone.
		firstDay := time.Date(now.Year(), now.Month()+time.Month(i), 1, 12, 0, 0, 0, now.Location())
		if i > 0 {
			filters[itemquery.ParamDueFrom] = firstDay.Format(time.DateOnly)
		}
		if i < monthCount {
			lastDay := firstDay.AddDate(0, 1, -1)
			filters[itemquery.ParamDueTo] = lastDay.Format(time.DateOnly)
			periods[i].Label = firstDay.Format(monthLayout)
		} else {
			periods[i].Label = "Later"
		}
		periods[i].URL = v.buildURL(listPath, filters)
	}
	return periods
}
