---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: notificationoutboxes.workitem.dev
spec:
  group: workitem.dev
  names:
    categories:
    - workitem-objects
    kind: NotificationOutbox
    listKind: NotificationOutboxList
    plural: notificationoutboxes
    shortNames:
    - nob
    singular: notificationoutbox
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Pending, Sent, DeadLettered, Held or Superseded; empty means Pending
      jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .spec.transition
      name: Transition
      type: string
    - jsonPath: .spec.providerName
      name: Provider
      type: string
    - jsonPath: .status.attempts
      name: Attempts
      type: integer
    - jsonPath: .status.guarantee
      name: Guarantee
      type: string
    - jsonPath: .status.conditions[?(@.type=="Delivered")].reason
      name: Reason
      priority: 1
      type: string
    - jsonPath: .status.nextAttemptTime
      name: Next
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: Set if the outbox is sent only when its WorkItem is deleted, to
        resolve an incident
      jsonPath: .status.conditions[?(@.reason=="AwaitingDeletion")].reason
      name: Dormant
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          NotificationOutbox tracks the delivery of one notification to one provider. The operator creates
          it from an entry in a WorkItem's status.notifications, or to resolve an incident after its
          WorkItem is deleted. Do not create outboxes manually.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: spec defines the notification to deliver. It is immutable.
            properties:
              escalationLevel:
                description: |-
                  escalationLevel is the number of the escalation step that fired, starting at 1, or the provider's next unused number
                  if the steps were edited. It is set only for the Escalated transition.
                format: int32
                maximum: 8
                minimum: 1
                type: integer
              idempotencyKey:
                description: |-
                  idempotencyKey identifies the notification to the receiver. Every delivery attempt uses the same
                  key.
                maxLength: 255
                minLength: 1
                type: string
              occurrence:
                description: |-
                  occurrence is the number of the occurrence, starting at 1. A new occurrence begins each time the
                  item becomes overdue.
                format: int32
                maximum: 2147483647
                minimum: 1
                type: integer
              payload:
                description: payload is the content that every delivery attempt sends.
                properties:
                  body:
                    description: body is the rendered request body. The maximum size
                      is 20480 bytes.
                    maxLength: 20480
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: body must be at most 20480 bytes in UTF-8; shorten
                        the description
                      rule: bytes(self).size() <= 20480
                  contentType:
                    description: |-
                      contentType is the media type of the body. If omitted, the provider's configuration determines
                      it for each request.
                    maxLength: 128
                    minLength: 1
                    type: string
                  entry:
                    description: |-
                      entry replaces the body if the notification is sent in a grouped message. A notification without
                      an entry is always sent individually.
                    properties:
                      answerURL:
                        description: answerURL is the notification's answer link,
                          without its signature.
                        maxLength: 2048
                        minLength: 1
                        type: string
                      headline:
                        description: headline is the one-line summary of the notification.
                        maxLength: 512
                        minLength: 1
                        type: string
                    required:
                    - headline
                    type: object
                  expressionError:
                    description: |-
                      expressionError is the error from evaluating the provider's CEL expression for this event. If it
                      is set, the affected body has the default format of the provider type.
                    maxLength: 1024
                    minLength: 1
                    type: string
                  format:
                    description: format is the provider type that the body was rendered
                      for.
                    enum:
                    - Webhook
                    - Slack
                    - MicrosoftTeams
                    - PagerDuty
                    - Email
                    - Ticket
                    type: string
                  providerGeneration:
                    description: |-
                      providerGeneration is the metadata.generation of the provider whose expression failed. It is set
                      together with expressionError.
                    format: int64
                    minimum: 0
                    type: integer
                  recipient:
                    description: |-
                      recipient is the recipient of the earlier notification that this one follows up on. It is
                      omitted for the provider's default recipient.
                    maxLength: 320
                    minLength: 1
                    type: string
                  replyTo:
                    description: |-
                      replyTo is the receipt of the earlier notification that this one follows up on, for example the
                      incident to resolve.
                    maxLength: 1024
                    minLength: 1
                    type: string
                  ticket:
                    description: |-
                      ticket replaces the body if the notification's ticket already exists. It is set only for a Ticket
                      provider with comments.
                    properties:
                      comment:
                        description: comment is the result of spec.ticket.comment.body.
                        maxLength: 20480
                        minLength: 1
                        type: string
                      update:
                        description: update is the result of spec.ticket.updateBody.
                          It is omitted if that failed for a follow-up.
                        maxLength: 20480
                        minLength: 1
                        type: string
                    required:
                    - comment
                    type: object
                required:
                - body
                - format
                type: object
              payloadDigest:
                description: |-
                  payloadDigest is the digest of payload.body and any bodies in payload.ticket, concatenated. Its
                  format is `sha256:` followed by 64 lowercase hexadecimal digits.
                maxLength: 71
                minLength: 71
                type: string
                x-kubernetes-validations:
                - message: 'payloadDigest must be the digest of payload.body, as sha256:
                    followed by 64 lowercase hexadecimal digits'
                  rule: self.matches('^sha256:[0-9a-f]{64}$')
              previousKey:
                description: |-
                  previousKey is the idempotency key that the notification had before its WorkItem was restored from
                  a backup. The receiver may already have accepted the notification with that key.
                maxLength: 255
                minLength: 1
                type: string
              providerName:
                description: |-
                  providerName is the NotificationProvider to notify: a name in the same namespace, such as
                  ops-webhook, or the namespace/name of a shared provider, such as platform/pager.
                maxLength: 127
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: providerName must be a DNS label such as ops-webhook (up
                    to 63 lowercase letters, digits and '-', starting and ending with
                    a letter or digit), or namespace/name for a shared provider, such
                    as platform/pager
                  rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
              transition:
                description: |-
                  transition is the event that triggered the notification: Overdue, Escalated, Reminder, Repeated,
                  Acknowledged or Cleared.
                enum:
                - Overdue
                - Escalated
                - Reminder
                - Repeated
                - Acknowledged
                - Cleared
                type: string
              transitionTime:
                description: |-
                  transitionTime is when the operator recorded the transition. If it is omitted, the time is in the
                  payload.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: transitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              workItemRef:
                description: workItemRef references the WorkItem that the notification
                  is about.
                properties:
                  name:
                    description: name is the name of a WorkItem in the same namespace.
                    maxLength: 253
                    minLength: 1
                    type: string
                  uid:
                    description: |-
                      uid is the UID of the WorkItem. It distinguishes the item from a deleted or recreated item with
                      the same name.
                    maxLength: 64
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: uid must be the metadata.uid of a WorkItem, for example
                        5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10
                      rule: self.matches('^[-0-9a-zA-Z]+$')
                required:
                - name
                - uid
                type: object
            required:
            - idempotencyKey
            - occurrence
            - payload
            - payloadDigest
            - providerName
            - transition
            - workItemRef
            type: object
            x-kubernetes-map-type: atomic
            x-kubernetes-validations:
            - message: spec is immutable because every delivery attempt must send
                the same key and payload; to resend the notification, use kubectl
                workitem outbox replay
              rule: self == oldSelf
            - message: escalationLevel must be set if and only if transition is Escalated
              rule: (self.transition == 'Escalated') == has(self.escalationLevel)
            - message: idempotencyKey must be work-item:<workItemRef.uid>:status:<transition>:<occurrence>:<providerName>;
                only the operator should create outboxes
              rule: 'self.idempotencyKey.split('':'') == [''work-item'', self.workItemRef.uid,
                ''status'', has(self.escalationLevel) ? [''Escalated-1'', ''Escalated-2'',
                ''Escalated-3'', ''Escalated-4'', ''Escalated-5'', ''Escalated-6'',
                ''Escalated-7'', ''Escalated-8''][self.escalationLevel - 1] : self.transition
                == ''Overdue'' ? ''Overdue'' : self.idempotencyKey.contains('':status:''
                + self.transition + ''-'') ? self.idempotencyKey.split('':'')[3] :
                ''-'', string(self.occurrence), self.providerName]'
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of the delivery. Only the operator
              writes it.
            properties:
              attempts:
                description: |-
                  attempts is the number of delivery attempts, including attempts that might not have reached the
                  receiver.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              conditions:
                description: |-
                  conditions contains the Delivered condition. Reconciling and Stalled are present only while they
                  are True.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
                x-kubernetes-validations:
                - message: lastTransitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.all(c, c.lastTransitionTime.getFullYear() >= 1970 &&
                    c.lastTransitionTime.getFullYear() <= 9999)
              decision:
                description: decision is the last manual decision that was applied
                  to this outbox.
                properties:
                  action:
                    description: 'action is the requested action: Replay, MarkSent
                      or Abandon.'
                    enum:
                    - Replay
                    - MarkSent
                    - Abandon
                    type: string
                  by:
                    description: |-
                      by is the user who made the decision. It is the value of the workitem.dev/decision-by annotation
                      or, if that is not set, the field manager that set workitem.dev/decision.
                    maxLength: 253
                    minLength: 0
                    type: string
                  reason:
                    description: reason is the justification that the user gave.
                    maxLength: 1024
                    minLength: 0
                    type: string
                  time:
                    description: time is when the operator applied the decision.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                required:
                - action
                type: object
              earlierRejections:
                description: earlierRejections is the number of rejected attempts
                  that are no longer listed in history.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              earlyRetries:
                description: |-
                  earlyRetries counts the daily retries that were brought forward because the provider had accepted
                  another notification. That happens only once.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              excusedSeconds:
                description: excusedSeconds is the total length of earlier pauses
                  of the retry deadline, in seconds.
                format: int64
                minimum: 0
                type: integer
              excusedSince:
                description: |-
                  excusedSince is when the retry deadline was paused, for example because the provider is
                  suspended, missing, not Ready or missing its Secret. It is omitted while the deadline is
                  running.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: excusedSince must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              finishedTime:
                description: |-
                  finishedTime is when the phase became Sent, DeadLettered, Held or Superseded. The provider's
                  ttlAfterFinished is measured from this time.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: finishedTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              firstAttemptTime:
                description: |-
                  firstAttemptTime is when the first attempt started. The provider's idempotency.window is
                  measured from this time.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: firstAttemptTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              guarantee:
                description: |-
                  guarantee is the current delivery guarantee for this notification. A retry can cause a duplicate
                  with AtLeastOnce, but not with EffectivelyOnce.
                enum:
                - AtLeastOnce
                - EffectivelyOnce
                type: string
              history:
                description: history contains the last 10 finished attempts, oldest
                  first.
                items:
                  description: Attempt describes one delivery attempt.
                  properties:
                    deferredSince:
                      description: |-
                        deferredSince is when the mail server first deferred the recipient. It is set only if this attempt
                        was deferred too. After an hour or half of the retry deadline, whichever is sooner, the
                        notification goes to the namespace's or the provider's default recipient.
                      format: date-time
                      type: string
                      x-kubernetes-validations:
                      - message: deferredSince must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                          9999
                    finishTime:
                      description: |-
                        finishTime is when the attempt finished. It is omitted while the attempt is in progress, and if
                        the replica stopped before recording the outcome.
                      format: date-time
                      type: string
                      x-kubernetes-validations:
                      - message: finishTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                          9999
                    group:
                      description: |-
                        group is an opaque identifier of the grouped message that this attempt was part of. It is
                        omitted if the notification was sent individually, and until the outcome is known.
                      maxLength: 64
                      minLength: 1
                      type: string
                    holder:
                      description: holder identifies the replica that ran the attempt.
                        It matches the holderIdentity of the Lease.
                      maxLength: 253
                      minLength: 0
                      type: string
                    httpStatus:
                      description: httpStatus is the HTTP status code of the response.
                        It is omitted if there was no HTTP response.
                      format: int32
                      maximum: 999
                      minimum: 100
                      type: integer
                    message:
                      description: message is a human-readable description of the
                        outcome. It never contains credentials.
                      maxLength: 2048
                      minLength: 0
                      type: string
                    namespaceRecipient:
                      description: |-
                        namespaceRecipient is the entry of the provider's spec.namespaceRecipients to which the attempt
                        went. If recipient is set too, that was mentioned in this channel.
                      maxLength: 320
                      minLength: 1
                      type: string
                    number:
                      description: number is the sequence number of the attempt, starting
                        at 1.
                      format: int32
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    outcome:
                      description: outcome is Accepted, Rejected or Ambiguous. It
                        is omitted while the attempt is in progress.
                      enum:
                      - Accepted
                      - Rejected
                      - Ambiguous
                      type: string
                    reason:
                      description: reason is a CamelCase reason for the outcome.
                      maxLength: 128
                      minLength: 0
                      type: string
                    recipient:
                      description: |-
                        recipient is the recipient selected by the provider's spec.recipients or
                        spec.email.assigneeDomains. It is omitted for the provider's or the namespace's default recipient.
                      maxLength: 320
                      minLength: 1
                      type: string
                    startTime:
                      description: startTime is when the attempt started.
                      format: date-time
                      type: string
                      x-kubernetes-validations:
                      - message: startTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                          9999
                  required:
                  - number
                  type: object
                maxItems: 10
                type: array
                x-kubernetes-list-type: atomic
              lastAttempt:
                description: lastAttempt is the current or most recent delivery attempt.
                properties:
                  deferredSince:
                    description: |-
                      deferredSince is when the mail server first deferred the recipient. It is set only if this attempt
                      was deferred too. After an hour or half of the retry deadline, whichever is sooner, the
                      notification goes to the namespace's or the provider's default recipient.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: deferredSince must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                  finishTime:
                    description: |-
                      finishTime is when the attempt finished. It is omitted while the attempt is in progress, and if
                      the replica stopped before recording the outcome.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: finishTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                  group:
                    description: |-
                      group is an opaque identifier of the grouped message that this attempt was part of. It is
                      omitted if the notification was sent individually, and until the outcome is known.
                    maxLength: 64
                    minLength: 1
                    type: string
                  holder:
                    description: holder identifies the replica that ran the attempt.
                      It matches the holderIdentity of the Lease.
                    maxLength: 253
                    minLength: 0
                    type: string
                  httpStatus:
                    description: httpStatus is the HTTP status code of the response.
                      It is omitted if there was no HTTP response.
                    format: int32
                    maximum: 999
                    minimum: 100
                    type: integer
                  message:
                    description: message is a human-readable description of the outcome.
                      It never contains credentials.
                    maxLength: 2048
                    minLength: 0
                    type: string
                  namespaceRecipient:
                    description: |-
                      namespaceRecipient is the entry of the provider's spec.namespaceRecipients to which the attempt
                      went. If recipient is set too, that was mentioned in this channel.
                    maxLength: 320
                    minLength: 1
                    type: string
                  number:
                    description: number is the sequence number of the attempt, starting
                      at 1.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  outcome:
                    description: outcome is Accepted, Rejected or Ambiguous. It is
                      omitted while the attempt is in progress.
                    enum:
                    - Accepted
                    - Rejected
                    - Ambiguous
                    type: string
                  reason:
                    description: reason is a CamelCase reason for the outcome.
                    maxLength: 128
                    minLength: 0
                    type: string
                  recipient:
                    description: |-
                      recipient is the recipient selected by the provider's spec.recipients or
                      spec.email.assigneeDomains. It is omitted for the provider's or the namespace's default recipient.
                    maxLength: 320
                    minLength: 1
                    type: string
                  startTime:
                    description: startTime is when the attempt started.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: startTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                required:
                - number
                type: object
              nextAttemptTime:
                description: nextAttemptTime is the earliest time for the next attempt.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: nextAttemptTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              observedCorrectionTime:
                description: |-
                  observedCorrectionTime is the time of the provider's creation or last configuration change, as
                  observed at the last attempt. A later configuration change triggers an immediate retry,
                  regardless of nextAttemptTime.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: observedCorrectionTime must be an RFC 3339 time such as
                    2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              observedGeneration:
                description: |-
                  observedGeneration is the last metadata.generation that the operator reconciled. It is -1 before
                  the first reconciliation.
                format: int64
                minimum: -1
                type: integer
              phase:
                description: |-
                  phase is the delivery phase: Pending, Sent, DeadLettered, Held or Superseded. An empty phase
                  means Pending.
                enum:
                - Pending
                - Sent
                - DeadLettered
                - Held
                - Superseded
                type: string
              receipt:
                description: |-
                  receipt is the identifier that the receiver assigned to the message, if any. Follow-up
                  notifications use it, for example to reply in the same thread. An outbox that resolves an
                  incident after a deletion has the receipt of the notification that opened the incident.
                maxLength: 1024
                minLength: 0
                type: string
              recipients:
                description: |-
                  recipients contains the delivery state of each email recipient. It is set only after the server
                  accepted the message for some recipients but not for all.
                items:
                  description: RecipientStatus is the delivery state of one email
                    recipient.
                  properties:
                    address:
                      description: address is the email address. It is omitted if
                        the provider is in another namespace.
                      maxLength: 320
                      minLength: 0
                      type: string
                    id:
                      description: id is a hash of the idempotency key and the address.
                      maxLength: 64
                      minLength: 1
                      type: string
                    message:
                      description: |-
                        message is the error from the SMTP server. It is omitted if the provider is in another
                        namespace.
                      maxLength: 256
                      minLength: 0
                      type: string
                    state:
                      description: |-
                        state is Accepted, Deferred or Rejected. Deferred recipients are retried automatically. Rejected
                        recipients are retried only by a manual replay.
                      enum:
                      - Accepted
                      - Deferred
                      - Rejected
                      type: string
                  required:
                  - id
                  - state
                  type: object
                maxItems: 50
                type: array
                x-kubernetes-list-type: atomic
              retryStartTime:
                description: |-
                  retryStartTime is the time of the first attempt or of the last manual replay. The provider's
                  retry.deadline is measured from this time.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: retryStartTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              sentTime:
                description: sentTime is when the provider accepted the notification.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: sentTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              serverErrorsSince:
                description: |-
                  serverErrorsSince is when the receiver began to respond with server errors that may each hide a
                  delivery, such as HTTP 500. It is omitted if history has none. After a day, such errors are
                  retried once a day.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: serverErrorsSince must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              ticketIdentity:
                description: |-
                  ticketIdentity tells the ticket of the receipt apart from another one with the same URL and number.
                  It is a digest of the fields id and created_at, and is omitted if the tracker returned neither.
                  It ends with ".unread" if the ticket could not be read when it was created, nor for any update since.
                maxLength: 64
                minLength: 1
                type: string
            type: object
            x-kubernetes-map-type: atomic
        required:
        - spec
        type: object
    selectableFields:
    - jsonPath: .status.phase
    - jsonPath: .spec.providerName
    served: true
    storage: true
    subresources:
      status: {}
