// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// The condition types of a WorkItem. The WorkItem controller sets all of them.
const (
	// ConditionReady is True when the status is up to date with the spec and every pending
	// notification has an outbox. kstatus reads it.
	ConditionReady = "Ready"
	// ConditionReconciling is True while the operator waits for a dependency, such as a provider. It is absent otherwise. kstatus reads it.
	ConditionReconciling = "Reconciling"
	// ConditionStalled is True while progress requires manual intervention. It is absent otherwise. kstatus reads it.
	ConditionStalled = "Stalled"
	// ConditionOverdue is True while the item is overdue.
	ConditionOverdue = "Overdue"
	// ConditionAcknowledged is True while spec.acknowledgement applies to the item. It is absent otherwise.
	ConditionAcknowledged = "Acknowledged"
	// ConditionNotified is True when every notification of the latest occurrence was sent, and False before that. It stays False if one
	// finished without being sent. A renewal or postponement resets it. It is Unknown when there is no provider to notify.
	ConditionNotified = "Notified"
	// ConditionProviderMissing is True while the item references a NotificationProvider that does not
	// exist. It is absent otherwise, and does not affect Ready. To clear it, create the provider or
	// reference a different one.
	ConditionProviderMissing = "ProviderMissing"
	// ConditionIncidentUnresolved is True while an incident stays open because the notification that resolves it
	// failed or is blocked. It is absent otherwise, and does not affect Ready.
	ConditionIncidentUnresolved = "IncidentUnresolved"
	// ConditionDeletionResolveMissing is True while the operator cannot create the outbox that would resolve an open incident after the
	// item is deleted. It is absent otherwise, and does not affect Ready.
	ConditionDeletionResolveMissing = "DeletionResolveMissing"
	// ConditionDueTimeDropped is True while a change of spec.dueTime has replaced the due time of a renewal or rescheduling
	// with another one. It is absent otherwise, and does not affect Ready.
	ConditionDueTimeDropped = "DueTimeDropped"
	// ConditionDegraded is True while the item needs attention. Its reason and message give the worst problem and its remedy.
	// It is absent otherwise, and does not affect Ready.
	ConditionDegraded = "Degraded"
	// ConditionFinished is True while the item is completed or cancelled. It is absent otherwise. If a finished item
	// lacks it, the next status update adds it.
	ConditionFinished = "Finished"
)

// The reasons that only the Degraded condition has. Its other reasons come from the item's conditions, outboxes and providers.
const (
	// ReasonMovedWhileFinished means that the due time changed after the item was completed or cancelled, and sends no notification.
	ReasonMovedWhileFinished = "MovedWhileFinished"
	// ReasonMovedWhileSnoozed means that the due time changed after the item was snoozed, and the snooze silences it.
	ReasonMovedWhileSnoozed = "MovedWhileSnoozed"
	// ReasonTimeZoneMismatch means that a renewal or a reminder counts in another time zone than the item's, and gets the wrong day.
	ReasonTimeZoneMismatch = "TimeZoneMismatch"
	// ReasonAssigneeNotReached means that a notification went to the namespace's or the provider's default recipient, because the
	// receiver did not accept it for the assignee.
	ReasonAssigneeNotReached = "AssigneeNotReached"
	// ReasonNamespaceNotReached means that a notification went to the provider's default recipient, because the receiver did not
	// accept it for the entry in spec.namespaceRecipients. It is also the reason of that delivery in the item's history.
	ReasonNamespaceNotReached = "NamespaceNotReached"
	// ReasonClassNotFound means that the item's class is missing or unreadable, or that an annotation of its namespace is invalid.
	// The item keeps the values that it has inherited.
	ReasonClassNotFound = "ClassNotFound"
	// ReasonNotDelivered means that a notification has been due for a minute and is in no ordinary wait, such as quiet hours.
	// Its provider may be failing, paused or suspended.
	ReasonNotDelivered = "NotDelivered"
)

// The reasons of a WorkItem's conditions.
const (
	// ReasonReconciled means that the object is up to date.
	ReasonReconciled = "Reconciled"
	// ReasonNotRenewed means that an item with spec.renewal was completed without a next due time.
	ReasonNotRenewed = "NotRenewed"
	// ReasonDueTimeCompleted means that spec.dueTime changed to a time that was already completed, so spec.rescheduled still applies.
	ReasonDueTimeCompleted = "DueTimeCompleted"
	// ReasonDueTimeChanged means that spec.dueTime changed after a user had renewed or rescheduled the item.
	ReasonDueTimeChanged = "DueTimeChanged"
	// ReasonCompletionOutdated means that a rescheduled item was completed for an earlier due time, so it is still active.
	ReasonCompletionOutdated = "CompletionOutdated"
	// ReasonProviderNotFound means that a notification waits for its NotificationProvider to be
	// created.
	ReasonProviderNotFound = "ProviderNotFound"
	// ReasonNotTold means that a notification was not sent because its NotificationProvider does not exist.
	ReasonNotTold = "NotTold"
	// ReasonOutboxNameTaken means that another object has the name of an outbox. The operator
	// creates the outbox once that object is deleted.
	ReasonOutboxNameTaken = "OutboxNameTaken"
	// ReasonOutboxRefused means that the API server rejects the creation of an outbox, for example because of a quota. The message includes
	// the API server's error.
	ReasonOutboxRefused = "OutboxRefused"
	// ReasonDuePassed means that the due time passed.
	ReasonDuePassed = "DuePassed"
	// ReasonNotDue means that the due time has not passed yet.
	ReasonNotDue = "NotDue"
	// ReasonNoDueTime means that the item has no due time.
	ReasonNoDueTime = "NoDueTime"
	// ReasonCompleted means that the user completed the item.
	ReasonCompleted = "Completed"
	// ReasonCancelled means that the user cancelled the item.
	ReasonCancelled = "Cancelled"
	// ReasonTaken means that a user acknowledged the item.
	ReasonTaken = "Taken"
	// ReasonNobodyToNotify means that there is no provider to notify.
	ReasonNobodyToNotify = "NobodyToNotify"
	// ReasonPending means that at least one notification is still pending.
	ReasonPending = "Pending"
	// ReasonAllSent means that every notification was sent.
	ReasonAllSent = "AllSent"
	// ReasonNotAllSent means that at least one notification ended as DeadLettered,
	// Held or Superseded.
	ReasonNotAllSent = "NotAllSent"
	// ReasonDeadLettered means that a notification is DeadLettered.
	ReasonDeadLettered = "DeadLettered"
	// ReasonHeld means that a notification is Held.
	ReasonHeld = "Held"
	// ReasonRetrying means that the notification that resolves an incident failed and is being retried.
	ReasonRetrying = "Retrying"
)
