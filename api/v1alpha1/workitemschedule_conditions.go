// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ConditionMissedTimes is True if due times of a WorkItemSchedule passed without items, for example because the operator was down. It is
// absent otherwise. Schedules also have the common Ready and Stalled conditions.
const ConditionMissedTimes = "MissedTimes"

// The reasons of a WorkItemSchedule's conditions, besides ReasonReconciled and ReasonSuspended.
const (
	// ReasonScheduleInvalid means that the schedule is invalid. The message suggests a fix.
	ReasonScheduleInvalid = "ScheduleInvalid"
	// ReasonItemRefused means that an item could not be created or deleted. The message contains the item's name and the cause, often the
	// API server's error.
	ReasonItemRefused = "ItemRefused"
)
