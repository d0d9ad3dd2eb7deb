// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// adoptedDueTimes maps each due time that a user set, and whose day a manifest then adopted with another hour, to the
// manifest's due time. The two are one deadline, unless something happened to the first.
func adoptedDueTimes(actions []Action, calendar deadline.Calendar) map[time.Time]time.Time {
	adopted := map[time.Time]time.Time{}
	var setByUser time.Time
	for _, move := range actions {
		if move.Type != v1alpha1.ActionRescheduled {
			continue
		}
		delete(adopted, move.NewDueTime) // The item has returned to that due time.
		followsOutcome := slices.ContainsFunc(actions, func(a Action) bool {
			return a.dueTime.Equal(move.dueTime) && (a.Type == v1alpha1.ActionCompleted || a.Type == v1alpha1.ActionCancelled)
		})
		if followsOutcome || !move.Time.IsZero() { // The move of a renewal has no time of its own.
			setByUser = move.NewDueTime
			continue
		}
		isSameDay := deadline.AdoptsDay(move.NewDueTime, move.dueTime)
		wasMissed := calendar.IsLate(move.dueTime, move.findTime())
		if move.dueTime.Equal(setByUser) && isSameDay && !wasMissed {
			adopted[move.dueTime] = move.NewDueTime
		}
	}
	return adopted
}

// retimedDueTimes maps each due time of a finished day to the hour that a manifest has given that day since.
func retimedDueTimes(actions []Action, calendar deadline.Calendar) map[time.Time]time.Time {
	retimed := map[time.Time]time.Time{}
	var hours []time.Time // The due times that the finished day has had.
	for _, a := range actions {
		if a.Type == v1alpha1.ActionCompleted || a.Type == v1alpha1.ActionCancelled {
			hours = []time.Time{a.dueTime}
		}
		isMove := a.Type == v1alpha1.ActionRescheduled
		if a.Type == v1alpha1.ActionReopened || (isMove && !a.Time.IsZero()) {
			hours = nil // A user has made the item active.
		}
		if !isMove {
			continue
		}
		delete(retimed, a.NewDueTime) // The item has returned to that due time.
		if !slices.ContainsFunc(hours, a.dueTime.Equal) || !calendar.IsSameDay(a.dueTime, a.NewDueTime) {
			continue
		}
		hours = append(hours, a.NewDueTime)
		for _, hour := range hours {
			retimed[hour] = a.NewDueTime
		}
	}
	return retimed
}
