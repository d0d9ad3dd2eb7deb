// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// OutboxPhase is the phase of one notification. An outbox without a phase is Pending.
// +kubebuilder:validation:Enum=Pending;Sent;DeadLettered;Held;Superseded
type OutboxPhase string

// The phases of an outbox. docs/concepts/lifecycle.md shows the transitions.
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

// Guarantee says how often a notification can take effect.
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

// AttemptOutcome is what is known of one attempt.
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

// DecisionAction is what a person decides about an outbox.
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

// Payload is the request body. It never changes.
type Payload struct {
	// format is the type of provider that the body was rendered for.
	// +required
	Format ProviderType `json:"format,omitempty"`

	// body is the request body, byte for byte, at most 20 kB.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=20480
	// +kubebuilder:validation:XValidation:rule="bytes(self).size() <= 20480",message="body must be at most 20480 bytes in UTF-8; shorten the description"
	Body string `json:"body,omitempty"`

	// contentType is the media type of the body. It is absent if the provider decides that with
	// each call.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	ContentType string `json:"contentType,omitempty"`

	// replyTo is the receipt of the earlier notification that this one refers to, for example of
	// the incident that it resolves. It is absent if there is none.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	ReplyTo string `json:"replyTo,omitempty"`

	// recipient is who got the earlier notification that this one refers to. It is absent if that
	// was the provider's usual recipient.
	// +optional
	Recipient Recipient `json:"recipient,omitempty"`

	// expressionError says why the provider's expression failed for this event, which is sent in
	// the form that the provider's type has of its own. It is absent if that did not happen.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	ExpressionError string `json:"expressionError,omitempty"`

	// providerGeneration is the provider's metadata.generation that had the expression. It is
	// present together with expressionError.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ProviderGeneration int64 `json:"providerGeneration,omitempty"`
}

// NotificationOutboxSpec is the request to the provider. It is immutable.
//
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="spec is immutable: every attempt sends the same key and the same bytes; to send it again, annotate the outbox with workitem.dev/decision=Replay"
// +kubebuilder:validation:XValidation:rule="(self.transition == 'Escalated') == has(self.escalationLevel)",message="escalationLevel must be set for the transition Escalated, and only for it"
// +kubebuilder:validation:XValidation:rule="self.payload.format == 'Webhook' && self.transition in ['Overdue', 'Escalated'] || has(self.payload.contentType)",message="payload.contentType must be set unless payload.format is Webhook and transition is Overdue or Escalated; an earlier version of the operator, which renders webhooks only, must not make this outbox"
// +kubebuilder:validation:XValidation:rule="self.idempotencyKey.split(':') == ['work-item', self.workItemRef.uid, 'status', has(self.escalationLevel) ? ['Escalated-1', 'Escalated-2', 'Escalated-3', 'Escalated-4', 'Escalated-5', 'Escalated-6', 'Escalated-7', 'Escalated-8'][self.escalationLevel - 1] : self.transition == 'Overdue' ? 'Overdue' : self.idempotencyKey.contains(':status:' + self.transition + '-') ? self.idempotencyKey.split(':')[3] : '-', string(self.occurrence), self.providerName]",message="idempotencyKey must be work-item:<workItemRef.uid>:status:<transition>:<occurrence>:<providerName>; outboxes are made by the operator, not by hand"
type NotificationOutboxSpec struct {
	// workItemRef names the WorkItem that the notification is about.
	// +required
	WorkItemRef WorkItemReference `json:"workItemRef,omitzero"`

	// transition is what the provider is notified of: Overdue, Escalated, Reminder, Repeated,
	// Acknowledged or Cleared.
	// +required
	Transition Transition `json:"transition,omitempty"`

	// escalationLevel is the number of the escalation step that fired, counted from 1. It is
	// absent for the other transitions.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=8
	EscalationLevel int32 `json:"escalationLevel,omitempty"`

	// occurrence says which occurrence this is, counted from 1. An occurrence begins each time
	// the item becomes overdue.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Occurrence int32 `json:"occurrence,omitempty"`

	// transitionTime is when the operator committed the transition. Outboxes of earlier
	// versions do not have it.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="transitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	TransitionTime *metav1.Time `json:"transitionTime,omitempty"`

	// providerName names the NotificationProvider to notify: one in the same namespace, such as
	// ops-webhook, or one that another namespace shares, such as platform/pager.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=127
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')`,message="providerName must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit, at most 63, for example ops-webhook; or two with a slash between them, for example platform/pager"
	ProviderName string `json:"providerName,omitempty"`

	// idempotencyKey identifies the notification at the provider. Every attempt sends the same
	// key.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	IdempotencyKey string `json:"idempotencyKey,omitempty"`

	// payload is the request body that every attempt sends.
	// +required
	Payload Payload `json:"payload,omitzero"`

	// payloadDigest is the SHA-256 digest of payload.body: sha256: and 64 lower-case
	// hexadecimal digits.
	// +required
	// +kubebuilder:validation:MinLength=71
	// +kubebuilder:validation:MaxLength=71
	// +kubebuilder:validation:XValidation:rule="self.matches('^sha256:[0-9a-f]{64}$')",message="payloadDigest must be sha256: and 64 lower-case hexadecimal digits, of the bytes of payload.body"
	PayloadDigest string `json:"payloadDigest,omitempty"`
}

// Attempt is one attempt to send a notification.
type Attempt struct {
	// number is the number of this attempt, counted from 1.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Number int32 `json:"number,omitempty"`

	// holder is the process that made the attempt. It is the holderIdentity of the Lease.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	Holder string `json:"holder,omitempty"`

	// recipient is who was to get the notification, by the provider's recipients. It is absent if
	// that was the provider's usual recipient.
	// +optional
	Recipient Recipient `json:"recipient,omitempty"`

	// startTime is when the attempt began.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="startTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	StartTime *metav1.Time `json:"startTime,omitempty"`

	// finishTime is when the outcome was known. It is absent while the attempt is running, and
	// if the process that made it was lost.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="finishTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	FinishTime *metav1.Time `json:"finishTime,omitempty"`

	// outcome is Accepted, Rejected or Ambiguous. It is absent while the attempt is running.
	// +optional
	Outcome AttemptOutcome `json:"outcome,omitempty"`

	// reason says in one CamelCase word why the attempt had this outcome.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`

	// httpStatus is the HTTP status of the provider's answer. It is absent if there was no
	// answer.
	// +optional
	// +kubebuilder:validation:Minimum=100
	// +kubebuilder:validation:Maximum=999
	HTTPStatus int32 `json:"httpStatus,omitempty"`

	// message has the details. It never contains a secret.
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

// RecipientStatus is the delivery state of one recipient of an e-mail.
type RecipientStatus struct {
	// id is a hash of the idempotency key and the address.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	ID string `json:"id,omitempty"`

	// state is Accepted, Deferred or Rejected. Deferred recipients are retried automatically, and
	// Rejected ones by a replay.
	// +required
	State RecipientState `json:"state,omitempty"`

	// address is the e-mail address. It is omitted if the provider is in another namespace.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=320
	Address string `json:"address,omitempty"`

	// message is the server's error. It is omitted if the provider is in another namespace.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=256
	Message string `json:"message,omitempty"`
}

// Decision is a person's decision about an outbox, as the operator carried it out.
type Decision struct {
	// action is what was decided.
	// +required
	Action DecisionAction `json:"action,omitempty"`

	// reason is why the person decided so, in their own words.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`

	// by is who decided: the annotation workitem.dev/decision-by, or the name of the client
	// that set the annotation workitem.dev/decision.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	By string `json:"by,omitempty"`

	// time is when the operator carried the decision out.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Time *metav1.Time `json:"time,omitempty"`
}

// NotificationOutboxStatus is the state of the delivery. Only the dispatcher writes it.
// Attempts and ends are written by the holder of the claim. What holds the outbox up, and a
// decision about a finished outbox, need no claim.
type NotificationOutboxStatus struct {
	// conditions has Delivered, and Reconciling or Stalled while one of them is True.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(c, c.lastTransitionTime.getFullYear() >= 1970 && c.lastTransitionTime.getFullYear() <= 9999)",message="lastTransitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// observedGeneration is the metadata.generation that this status is based on. It is -1
	// until the operator has processed the outbox.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// phase is Pending, Sent, DeadLettered, Held or Superseded. Without a phase the outbox is
	// Pending.
	// +optional
	Phase OutboxPhase `json:"phase,omitempty"`

	// guarantee is what holds for this notification now. With EffectivelyOnce a repeated call
	// does not take effect again. With AtLeastOnce it may.
	// +optional
	Guarantee Guarantee `json:"guarantee,omitempty"`

	// attempts is the number of attempts. An attempt counts even if it may not have reached the
	// provider.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	Attempts int32 `json:"attempts,omitempty"`

	// firstAttemptTime is when the first attempt began. The provider's idempotency.window
	// counts from here.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="firstAttemptTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	FirstAttemptTime *metav1.Time `json:"firstAttemptTime,omitempty"`

	// retryStartTime is when the provider's retry.deadline began to count: at the first
	// attempt, or at the last replay by a person.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="retryStartTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	RetryStartTime *metav1.Time `json:"retryStartTime,omitempty"`

	// nextAttemptTime is the earliest time for the next attempt.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="nextAttemptTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	NextAttemptTime *metav1.Time `json:"nextAttemptTime,omitempty"`

	// observedCorrectionTime is when the provider had last been created or corrected, as known
	// at the last attempt. A later correction makes the next attempt due at once, whatever
	// nextAttemptTime is.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="observedCorrectionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ObservedCorrectionTime *metav1.Time `json:"observedCorrectionTime,omitempty"`

	// excusedSince is when the retry deadline stopped counting, because the provider is
	// suspended, missing, without its Secret, or not Ready. It is absent while the deadline
	// counts.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="excusedSince must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ExcusedSince *metav1.Time `json:"excusedSince,omitempty"`

	// excusedSeconds is the sum of earlier times that did not count towards the retry deadline,
	// in seconds.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ExcusedSeconds int64 `json:"excusedSeconds,omitempty"`

	// lastAttempt is the attempt that is running, or else the last one.
	// +optional
	LastAttempt *Attempt `json:"lastAttempt,omitempty"`

	// history has the last 10 finished attempts, the oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	History []Attempt `json:"history,omitempty"`

	// earlierRejections counts the attempts before those of history that the provider certainly
	// did not take over.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	EarlierRejections int32 `json:"earlierRejections,omitempty"`

	// recipients has the state of each recipient. It is present only after an attempt that the
	// server accepted for some recipients but not for all.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=50
	Recipients []RecipientStatus `json:"recipients,omitempty"`

	// sentTime is when the provider accepted the notification.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="sentTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	SentTime *metav1.Time `json:"sentTime,omitempty"`

	// receipt is what the provider calls the message that it accepted, if it told that. Later
	// notifications refer to it, for example to answer in the same thread.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=1024
	Receipt string `json:"receipt,omitempty"`

	// finishedTime is when the phase became Sent, DeadLettered, Held or Superseded. The
	// provider's ttlAfterFinished counts from here.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="finishedTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	FinishedTime *metav1.Time `json:"finishedTime,omitempty"`

	// decision is the last decision that a person made about this outbox.
	// +optional
	Decision *Decision `json:"decision,omitempty"`
}

// NotificationOutbox is one notification on its way to one provider. Only the operator creates
// outboxes, from the notifications in the status of a WorkItem.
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
type NotificationOutbox struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the object's standard metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the request to the provider. It is immutable.
	// +required
	// +structType=atomic
	Spec NotificationOutboxSpec `json:"spec"`

	// status is the state of the delivery. Only the operator writes it.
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
