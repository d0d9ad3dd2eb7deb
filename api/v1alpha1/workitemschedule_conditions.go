// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ConditionMissedTimes is True if due times of a WorkItemSchedule passed without items, for example because the operator was down. It is
// absent otherwise. Schedules also have the common Ready and Stalled conditions.
const ConditionMissedTimes = "MissedTimes"

// ConditionMisleading is True if a valid setting of a WorkItem or WorkItemSchedule probably does not mean what its author intended. It is
// absent otherwise, and does not affect Ready.
const ConditionMisleading = "Misleading"

// ConditionDuplicate is True while a WorkItemSchedule or WorkItemSource leaves items to another one that has the same spec. It is absent
// otherwise, and does not affect Ready.
const ConditionDuplicate = "Duplicate"

// The reasons of a WorkItemSchedule's conditions, besides ReasonReconciled, ReasonSuspended, ReasonNobodyToNotify,
// ReasonClassNotFound and ReasonProviderNotFound.
const (
	// ReasonScheduleInvalid means that the schedule is invalid. The message suggests a fix.
	ReasonScheduleInvalid = "ScheduleInvalid"
	// ReasonItemRefused means that an item could not be created, finished or deleted. The message contains the item's name and the cause,
	// often the API server's error.
	ReasonItemRefused = "ItemRefused"
	// ReasonDigestNotAllowed means that spec.digest.namespaceSelector is set, but --digest-namespaces does not name the schedule's namespace.
	ReasonDigestNotAllowed = "DigestNotAllowed"
	// ReasonDigestNotSent means that a notification of the latest digest finished without being sent or has no outbox.
	ReasonDigestNotSent = "DigestNotSent"
)
