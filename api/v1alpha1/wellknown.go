// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Kinds of this group, as used in owner references and Events.
const (
	// KindWorkItem is the kind of a WorkItem.
	KindWorkItem = "WorkItem"
	// KindNotificationOutbox is the kind of a NotificationOutbox.
	KindNotificationOutbox = "NotificationOutbox"
	// KindNotificationProvider is the kind of a NotificationProvider.
	KindNotificationProvider = "NotificationProvider"
	// KindWorkItemSchedule is the kind of a WorkItemSchedule.
	KindWorkItemSchedule = "WorkItemSchedule"
	// KindWorkItemSource is the kind of a WorkItemSource.
	KindWorkItemSource = "WorkItemSource"
	// KindWorkItemClass is the kind of a WorkItemClass.
	KindWorkItemClass = "WorkItemClass"
)

// LabelClaim marks the Leases that are claims on outboxes. Every Lease cache selects on it. Otherwise the manager would also watch all node
// Leases, each of which changes every ten seconds.
const LabelClaim = GroupName + "/claim"

// LabelClaimValue is the only value of LabelClaim.
const LabelClaimValue = "outbox"

// AnnotationReservation on a claim counts its latest delivery attempt towards the provider's rate
// limit.
const AnnotationReservation = GroupName + "/rate-limit-reservation"

// LabelWorkItemUID on an outbox contains the UID of its WorkItem, for use with a label selector.
const LabelWorkItemUID = GroupName + "/workitem-uid"

// LabelDeletionResolve selects the outboxes that resolve an incident after its WorkItem is deleted. Its value is "true".
const LabelDeletionResolve = GroupName + "/deletion-resolve"

// Labels on items that the operator creates.
const (
	// LabelSchedule contains the name of the WorkItemSchedule in the same namespace.
	LabelSchedule = GroupName + "/schedule"
	// LabelEntry contains the name of the entry of the schedule's spec.each for which the item was created.
	LabelEntry = GroupName + "/entry"
	// LabelScheduledTime contains the due time of the schedule that an item stands for, in UTC, such as 20270115t0800. It is set when a
	// schedule adopts or moves the item, whose name cannot change.
	LabelScheduledTime = GroupName + "/scheduled-time"
	// LabelSource contains the name of the WorkItemSource, and LabelObjectUID the UID of the object that the item tracks.
	LabelSource    = GroupName + "/source"
	LabelObjectUID = GroupName + "/object-uid"
)

// Metadata on items that `kubectl workitem import` creates.
const (
	// LabelImport contains the name of the import.
	LabelImport = GroupName + "/import"
	// AnnotationLastImported contains digests of what was last imported, to recognize the cells that changed.
	AnnotationLastImported = GroupName + "/last-imported"
)

// Annotations on items that a WorkItemSource creates.
const (
	// AnnotationObject contains the name of the object that the item tracks, or the identity of its series.
	AnnotationObject = GroupName + "/object"
	// AnnotationObjectDate contains the date as read from the object. It is absent if the source cancelled the item because the date was
	// removed.
	AnnotationObjectDate = GroupName + "/object-date"
	// AnnotationPreviousDate contains the date before its last change.
	AnnotationPreviousDate = GroupName + "/previous-object-date"
	// AnnotationWithdrawnDate replaces AnnotationObjectDate while the date is missing.
	AnnotationWithdrawnDate = GroupName + "/withdrawn-object-date"
	// AnnotationObjectDeletionTime contains when the source noticed that the item's object was deleted, in RFC 3339. It is removed when
	// another object with the same name takes over the item.
	AnnotationObjectDeletionTime = GroupName + "/object-deletion-time"
	// AnnotationDateReplaced marks a finished item whose object has other dates instead of the item's. It contains a digest of the
	// settings with which the source read them.
	AnnotationDateReplaced = GroupName + "/object-date-replaced"
	// AnnotationCertificate names the certificate that an item tracks, if its object can have several.
	AnnotationCertificate = GroupName + "/certificate"
	// AnnotationTrackedExpiries records the results of certificateExpiry on an item whose date differs from them, for example by 30 days.
	AnnotationTrackedExpiries = GroupName + "/tracked-expiries"
	// AnnotationValidity records the validity of the object's certificate, to recognize a renewal that does not extend it.
	AnnotationValidity = GroupName + "/certificate-validity"
	// AnnotationLastApplied contains digests of what the source or schedule last wrote, to recognize fields that a user changed.
	AnnotationLastApplied = GroupName + "/last-applied"
	// AnnotationReapplyTemplate, set by a user, makes the source or schedule reapply its template immediately, and is
	// then removed.
	AnnotationReapplyTemplate = GroupName + "/reapply-template"
	// AnnotationResumedOccurrences names occurrences that only a withdrawal separates, as "FIRST-LAST/ITEM-UID".
	// An acknowledgement of one of them also applies to the later ones.
	AnnotationResumedOccurrences = GroupName + "/resumed-occurrences"
)

// AnnotationOptionalResource names a resource as RESOURCE.GROUP on a WorkItemSource. If that is the source's resource, the source is
// Ready while the resource is not installed. Repeating the name keeps a typo in spec.resource from passing as a missing CRD.
const AnnotationOptionalResource = GroupName + "/optional-resource"

// AnnotationTraceParent contains an outbox's trace context in the W3C traceparent format. It is set only if tracing was enabled when the
// outbox was created.
const AnnotationTraceParent = GroupName + "/traceparent"

// Annotations that a user sets to apply a manual decision to an outbox. The operator applies the decision, records an Event, and removes
// the annotations.
const (
	// AnnotationDecision is the decision: one of the DecisionAction values.
	AnnotationDecision = GroupName + "/decision"
	// AnnotationDecisionReason is the user's reason. It is required and truncated to 1,024 bytes.
	AnnotationDecisionReason = GroupName + "/decision-reason"
	// AnnotationDecisionBy is the user's name. Only the installation's admission policy verifies that it matches the authenticated user.
	AnnotationDecisionBy = GroupName + "/decision-by"
)
