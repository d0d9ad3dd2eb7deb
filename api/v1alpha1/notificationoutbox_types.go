// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// OutboxPhase is the delivery phase of a NotificationOutbox. An empty phase means Pending.
// +kubebuilder:validation:Enum=Pending;Sent;DeadLettered;Held;Superseded
type OutboxPhase string

// The phases of an outbox. docs/concepts/lifecycle.md describes them.
const (
	// OutboxPending means that the notification still has to be sent.
	OutboxPending OutboxPhase = "Pending"
	// OutboxSent means that the provider accepted the notification. It is terminal.
	OutboxSent OutboxPhase = "Sent"
	// OutboxDeadLettered means that the operator stopped retrying. A user can replay the notification.
	OutboxDeadLettered OutboxPhase = "DeadLettered"
	// OutboxHeld means that the provider may or may not have accepted the notification. A user must decide whether to replay it.
	OutboxHeld OutboxPhase = "Held"
	// OutboxSuperseded means that the notification was no longer needed.
	OutboxSuperseded OutboxPhase = "Superseded"
)

// Guarantee is a delivery guarantee. It indicates whether a retry can cause a duplicate.
// +kubebuilder:validation:Enum=AtLeastOnce;EffectivelyOnce
type Guarantee string

// Delivery guarantees.
const (
	// GuaranteeAtLeastOnce means that a retry may cause a duplicate.
	GuaranteeAtLeastOnce Guarantee = "AtLeastOnce"
	// GuaranteeEffectivelyOnce means that a retry causes no duplicate, because the provider still has the idempotency key of the first
	// request.
	GuaranteeEffectivelyOnce Guarantee = "EffectivelyOnce"
)

// AttemptOutcome is the result of a delivery attempt.
// +kubebuilder:validation:Enum=Accepted;Rejected;Ambiguous
type AttemptOutcome string

// The outcomes of an attempt.
const (
	// OutcomeAccepted means that the provider accepted the notification for at least one recipient.
	OutcomeAccepted AttemptOutcome = "Accepted"
	// OutcomeRejected means that the provider rejected the notification or was never reached.
	OutcomeRejected AttemptOutcome = "Rejected"
	// OutcomeAmbiguous means that the provider may or may not have accepted the notification.
	OutcomeAmbiguous AttemptOutcome = "Ambiguous"
)

// DecisionAction is a manual action on a NotificationOutbox.
// +kubebuilder:validation:Enum=Replay;MarkSent;Abandon
type DecisionAction string

// Decisions that a user can set in the annotation workitem.dev/decision.
const (
	// DecisionReplay resends a Held or DeadLettered notification with the same key and payload. A notification that is waiting for its next
	// attempt is sent immediately.
	DecisionReplay DecisionAction = "Replay"
	// DecisionMarkSent marks the notification as delivered.
	DecisionMarkSent DecisionAction = "MarkSent"
	// DecisionAbandon records that the notification must not be sent.
	DecisionAbandon DecisionAction = "Abandon"
)

// Payload is the rendered content of a notification. It is immutable.
type Payload struct {
	// format is the provider type that the body was rendered for.
	// +required
	Format ProviderType `json:"format,omitempty"`

	// body is the rendered request body. The maximum size is 20480 bytes.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=20480
	// +kubebuilder:validation:XValidation:rule="bytes(self).size() <= 20480",message="body must be at most 20480 bytes in UTF-8; shorten the description"
	Body string `json:"body,omitempty"`

	// contentType is the media type of the body. If omitted, the provider's configuration determines
	// it for each request.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	ContentType string `json:"contentType,omitempty"`

	// replyTo is the receipt of the earlier notification that this one follows up on, for example the
	// incident to resolve.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	ReplyTo string `json:"replyTo,omitempty"`

	// recipient is the recipient of the earlier notification that this one follows up on. It is
	// omitted for the provider's default recipient.
	// +optional
	Recipient Recipient `json:"recipient,omitempty"`

	// entry replaces the body if the notification is sent in a grouped message. A notification without
	// an entry is always sent individually.
	// +optional
	Entry *GroupEntry `json:"entry,omitempty"`

	// ticket replaces the body if the notification's ticket already exists. It is set only for a Ticket
	// provider with comments.
	// +optional
	Ticket *TicketPayload `json:"ticket,omitempty"`

	// expressionError is the error from evaluating the provider's CEL expression for this event. If it
	// is set, the affected body has the default format of the provider type.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	ExpressionError string `json:"expressionError,omitempty"`

	// providerGeneration is the metadata.generation of the provider whose expression failed. It is set
	// together with expressionError.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ProviderGeneration int64 `json:"providerGeneration,omitempty"`
}

// NotificationOutboxSpec defines the notification to deliver. It is immutable.
//
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="spec is immutable because every delivery attempt must send the same key and payload; to resend the notification, use kubectl workitem outbox replay"
// +kubebuilder:validation:XValidation:rule="(self.transition == 'Escalated') == has(self.escalationLevel)",message="escalationLevel must be set if and only if transition is Escalated"
// +kubebuilder:validation:XValidation:rule="self.idempotencyKey.split(':') == ['work-item', self.workItemRef.uid, 'status', has(self.escalationLevel) ? ['Escalated-1', 'Escalated-2', 'Escalated-3', 'Escalated-4', 'Escalated-5', 'Escalated-6', 'Escalated-7', 'Escalated-8'][self.escalationLevel - 1] : self.transition == 'Overdue' ? 'Overdue' : self.idempotencyKey.contains(':status:' + self.transition + '-') ? self.idempotencyKey.split(':')[3] : '-', string(self.occurrence), self.providerName]",message="idempotencyKey must be work-item:<workItemRef.uid>:status:<transition>:<occurrence>:<providerName>; only the operator should create outboxes"
type NotificationOutboxSpec struct {
	// workItemRef references the WorkItem that the notification is about.
	// +required
	WorkItemRef WorkItemReference `json:"workItemRef,omitzero"`

	// transition is the event that triggered the notification: Overdue, Escalated, Reminder, Repeated,
	// Acknowledged or Cleared.
	// +required
	Transition Transition `json:"transition,omitempty"`

	// escalationLevel is the number of the escalation step that fired, starting at 1, or the provider's next unused number
	// if the steps were edited. It is set only for the Escalated transition.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=8
	EscalationLevel int32 `json:"escalationLevel,omitempty"`

	// occurrence is the number of the occurrence, starting at 1. A new occurrence begins each time the
	// item becomes overdue.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Occurrence int32 `json:"occurrence,omitempty"`

	// transitionTime is when the operator recorded the transition. If it is omitted, the time is in the
	// payload.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="transitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	TransitionTime *metav1.Time `json:"transitionTime,omitempty"`

	// providerName is the NotificationProvider to notify: a name in the same namespace, such as
	// ops-webhook, or the namespace/name of a shared provider, such as platform/pager.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=127
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')`,message="providerName must be a DNS label such as ops-webhook (up to 63 lowercase letters, digits and '-', starting and ending with a letter or digit), or namespace/name for a shared provider, such as platform/pager"
	ProviderName string `json:"providerName,omitempty"`

	// idempotencyKey identifies the notification to the receiver. Every delivery attempt uses the same
	// key.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	IdempotencyKey string `json:"idempotencyKey,omitempty"`

	// previousKey is the idempotency key that the notification had before its WorkItem was restored from
	// a backup. The receiver may already have accepted the notification with that key.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	PreviousKey string `json:"previousKey,omitempty"`

	// payload is the content that every delivery attempt sends.
	// +required
	Payload Payload `json:"payload,omitzero"`

	// payloadDigest is the digest of payload.body and any bodies in payload.ticket, concatenated. Its
	// format is `sha256:` followed by 64 lowercase hexadecimal digits.
	// +required
	// +kubebuilder:validation:MinLength=71
	// +kubebuilder:validation:MaxLength=71
	// +kubebuilder:validation:XValidation:rule="self.matches('^sha256:[0-9a-f]{64}$')",message="payloadDigest must be the digest of payload.body, as sha256: followed by 64 lowercase hexadecimal digits"
	PayloadDigest string `json:"payloadDigest,omitempty"`
}

// Attempt describes one delivery attempt.
type Attempt struct {
	// number is the sequence number of the attempt, starting at 1.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Number int32 `json:"number,omitempty"`

	// holder identifies the replica that ran the attempt. It matches the holderIdentity of the Lease.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	Holder string `json:"holder,omitempty"`

	// recipient is the recipient selected by the provider's spec.recipients or
	// spec.email.assigneeDomains. It is omitted for the provider's or the namespace's default recipient.
	// +optional
	Recipient Recipient `json:"recipient,omitempty"`

	// namespaceRecipient is the entry of the provider's spec.namespaceRecipients to which the attempt
	// went. If recipient is set too, that was mentioned in this channel.
	// +optional
	NamespaceRecipient Recipient `json:"namespaceRecipient,omitempty"`

	// deferredSince is when the mail server first deferred the recipient. It is set only if this attempt
	// was deferred too. After an hour or half of the retry deadline, whichever is sooner, the
	// notification goes to the namespace's or the provider's default recipient.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="deferredSince must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	DeferredSince *metav1.Time `json:"deferredSince,omitempty"`

	// group is an opaque identifier of the grouped message that this attempt was part of. It is
	// omitted if the notification was sent individually, and until the outcome is known.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Group string `json:"group,omitempty"`

	// startTime is when the attempt started.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="startTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	StartTime *metav1.Time `json:"startTime,omitempty"`

	// finishTime is when the attempt finished. It is omitted while the attempt is in progress, and if
	// the replica stopped before recording the outcome.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="finishTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	FinishTime *metav1.Time `json:"finishTime,omitempty"`

	// outcome is Accepted, Rejected or Ambiguous. It is omitted while the attempt is in progress.
	// +optional
	Outcome AttemptOutcome `json:"outcome,omitempty"`

	// reason is a CamelCase reason for the outcome.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`

	// httpStatus is the HTTP status code of the response. It is omitted if there was no HTTP response.
	// +optional
	// +kubebuilder:validation:Minimum=100
	// +kubebuilder:validation:Maximum=999
	HTTPStatus int32 `json:"httpStatus,omitempty"`

	// message is a human-readable description of the outcome. It never contains credentials.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=2048
	Message string `json:"message,omitempty"`
}

// RecipientState is the result of a delivery for one recipient.
// +kubebuilder:validation:Enum=Accepted;Deferred;Rejected
type RecipientState string

// The recipient states.
const (
	// RecipientAccepted means that the server accepted the message for this recipient.
	RecipientAccepted RecipientState = "Accepted"
	// RecipientDeferred means that the server reported a temporary failure.
	RecipientDeferred RecipientState = "Deferred"
	// RecipientRejected means that the server reported a permanent failure.
	RecipientRejected RecipientState = "Rejected"
)

// RecipientStatus is the delivery state of one email recipient.
type RecipientStatus struct {
	// id is a hash of the idempotency key and the address.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	ID string `json:"id,omitempty"`

	// state is Accepted, Deferred or Rejected. Deferred recipients are retried automatically. Rejected
	// recipients are retried only by a manual replay.
	// +required
	State RecipientState `json:"state,omitempty"`

	// address is the email address. It is omitted if the provider is in another namespace.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=320
	Address string `json:"address,omitempty"`

	// message is the error from the SMTP server. It is omitted if the provider is in another
	// namespace.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=256
	Message string `json:"message,omitempty"`
}

// Decision records a manual decision that the operator applied to a NotificationOutbox.
type Decision struct {
	// action is the requested action: Replay, MarkSent or Abandon.
	// +required
	Action DecisionAction `json:"action,omitempty"`

	// reason is the justification that the user gave.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`

	// by is the user who made the decision. It is the value of the workitem.dev/decision-by annotation
	// or, if that is not set, the field manager that set workitem.dev/decision.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	By string `json:"by,omitempty"`

	// time is when the operator applied the decision.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Time *metav1.Time `json:"time,omitempty"`
}

// NotificationOutboxStatus is the observed state of a delivery. Only the dispatcher writes it. A
// replica must hold the claim to record an attempt or a final phase, but not to report that
// delivery is blocked or to apply a decision to a finished outbox.
type NotificationOutboxStatus struct {
	// conditions contains the Delivered condition. Reconciling and Stalled are present only while they
	// are True.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(c, c.lastTransitionTime.getFullYear() >= 1970 && c.lastTransitionTime.getFullYear() <= 9999)",message="lastTransitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// observedGeneration is the last metadata.generation that the operator reconciled. It is -1 before
	// the first reconciliation.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// phase is the delivery phase: Pending, Sent, DeadLettered, Held or Superseded. An empty phase
	// means Pending.
	// +optional
	Phase OutboxPhase `json:"phase,omitempty"`

	// guarantee is the current delivery guarantee for this notification. A retry can cause a duplicate
	// with AtLeastOnce, but not with EffectivelyOnce.
	// +optional
	Guarantee Guarantee `json:"guarantee,omitempty"`

	// attempts is the number of delivery attempts, including attempts that might not have reached the
	// receiver.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	Attempts int32 `json:"attempts,omitempty"`

	// firstAttemptTime is when the first attempt started. The provider's idempotency.window is
	// measured from this time.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="firstAttemptTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	FirstAttemptTime *metav1.Time `json:"firstAttemptTime,omitempty"`

	// retryStartTime is the time of the first attempt or of the last manual replay. The provider's
	// retry.deadline is measured from this time.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="retryStartTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	RetryStartTime *metav1.Time `json:"retryStartTime,omitempty"`

	// serverErrorsSince is when the receiver began to respond with server errors that may each hide a
	// delivery, such as HTTP 500. It is omitted if history has none. After a day, such errors are
	// retried once a day.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="serverErrorsSince must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ServerErrorsSince *metav1.Time `json:"serverErrorsSince,omitempty"`

	// earlyRetries counts the daily retries that were brought forward because the provider had accepted
	// another notification. That happens only once.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	EarlyRetries int32 `json:"earlyRetries,omitempty"`

	// nextAttemptTime is the earliest time for the next attempt.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="nextAttemptTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	NextAttemptTime *metav1.Time `json:"nextAttemptTime,omitempty"`

	// observedCorrectionTime is the time of the provider's creation or last configuration change, as
	// observed at the last attempt. A later configuration change triggers an immediate retry,
	// regardless of nextAttemptTime.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="observedCorrectionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ObservedCorrectionTime *metav1.Time `json:"observedCorrectionTime,omitempty"`

	// excusedSince is when the retry deadline was paused, for example because the provider is
	// suspended, missing, not Ready or missing its Secret. It is omitted while the deadline is
	// running.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="excusedSince must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ExcusedSince *metav1.Time `json:"excusedSince,omitempty"`

	// excusedSeconds is the total length of earlier pauses of the retry deadline, in seconds.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ExcusedSeconds int64 `json:"excusedSeconds,omitempty"`

	// lastAttempt is the current or most recent delivery attempt.
	// +optional
	LastAttempt *Attempt `json:"lastAttempt,omitempty"`

	// history contains the last 10 finished attempts, oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	History []Attempt `json:"history,omitempty"`

	// earlierRejections is the number of rejected attempts that are no longer listed in history.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	EarlierRejections int32 `json:"earlierRejections,omitempty"`

	// recipients contains the delivery state of each email recipient. It is set only after the server
	// accepted the message for some recipients but not for all.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=50
	Recipients []RecipientStatus `json:"recipients,omitempty"`

	// sentTime is when the provider accepted the notification.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="sentTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	SentTime *metav1.Time `json:"sentTime,omitempty"`

	// receipt is the identifier that the receiver assigned to the message, if any. Follow-up
	// notifications use it, for example to reply in the same thread. An outbox that resolves an
	// incident after a deletion has the receipt of the notification that opened the incident.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=1024
	Receipt string `json:"receipt,omitempty"`

	// ticketIdentity tells the ticket of the receipt apart from another one with the same URL and number.
	// It is a digest of the fields id and created_at, and is omitted if the tracker returned neither.
	// It ends with ".unread" if the ticket could not be read when it was created, nor for any update since.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	TicketIdentity string `json:"ticketIdentity,omitempty"`

	// finishedTime is when the phase became Sent, DeadLettered, Held or Superseded. The provider's
	// ttlAfterFinished is measured from this time.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="finishedTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	FinishedTime *metav1.Time `json:"finishedTime,omitempty"`

	// decision is the last manual decision that was applied to this outbox.
	// +optional
	Decision *Decision `json:"decision,omitempty"`
}

// NotificationOutbox tracks the delivery of one notification to one provider. The operator creates
// it from an entry in a WorkItem's status.notifications, or to resolve an incident after its
// WorkItem is deleted. Do not create outboxes manually.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=notificationoutboxes,shortName=nob,categories=workitem-objects
// +kubebuilder:selectablefield:JSONPath=`.status.phase`
// +kubebuilder:selectablefield:JSONPath=`.spec.providerName`
// +kubebuilder:printcolumn:name="Phase",type=string,JSONPath=`.status.phase`,description="Pending, Sent, DeadLettered, Held or Superseded; empty means Pending"
// +kubebuilder:printcolumn:name="Transition",type=string,JSONPath=`.spec.transition`
// +kubebuilder:printcolumn:name="Provider",type=string,JSONPath=`.spec.providerName`
// +kubebuilder:printcolumn:name="Attempts",type=integer,JSONPath=`.status.attempts`
// +kubebuilder:printcolumn:name="Guarantee",type=string,JSONPath=`.status.guarantee`
// +kubebuilder:printcolumn:name="Reason",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="Delivered")].reason`
// +kubebuilder:printcolumn:name="Next",type=string,priority=1,JSONPath=`.status.nextAttemptTime`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Dormant",type=string,JSONPath=`.status.conditions[?(@.reason=="AwaitingDeletion")].reason`,description="Set if the outbox is sent only when its WorkItem is deleted, to resolve an incident"
type NotificationOutbox struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec defines the notification to deliver. It is immutable.
	// +required
	// +structType=atomic
	Spec NotificationOutboxSpec `json:"spec"`

	// status is the observed state of the delivery. Only the operator writes it.
	// +optional
	// +kubebuilder:default:={"observedGeneration":-1}
	// +structType=atomic
	Status NotificationOutboxStatus `json:"status,omitempty,omitzero"`
}

// NotificationOutboxList is a list of NotificationOutboxes.
//
// +kubebuilder:object:root=true
type NotificationOutboxList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	// Items are the NotificationOutboxes.
	Items []NotificationOutbox `json:"items"`
}
