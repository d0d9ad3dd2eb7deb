apiVersion: v1
kind: Namespace
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
    workitem.dev/protected: "true"
  name: workitem-system
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    workitem.dev/protected: "true"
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
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    workitem.dev/protected: "true"
  name: notificationproviders.workitem.dev
spec:
  group: workitem.dev
  names:
    categories:
    - workitem-objects
    kind: NotificationProvider
    listKind: NotificationProviderList
    plural: notificationproviders
    shortNames:
    - np
    singular: notificationprovider
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.type
      name: Type
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .status.guarantee
      name: Guarantee
      type: string
    - jsonPath: .spec.suspend
      name: Suspend
      type: boolean
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          NotificationProvider is a destination for notifications: a Slack channel, a Microsoft Teams
          workflow, a PagerDuty service, email recipients, an issue tracker or a webhook.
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
            description: spec defines where and how notifications are sent.
            properties:
              commands:
                description: |-
                  commands is Include or Omit. With Omit, messages have no kubectl commands, for recipients who use
                  only the answer link. Defaults to Include.
                enum:
                - Include
                - Omit
                type: string
              email:
                description: email configures the SMTP server, sender and recipients.
                  It is required if type is Email.
                properties:
                  assigneeDomains:
                    description: |-
                      assigneeDomains lists up to 50 domains whose addresses can be notified as assignees. If an item's
                      assignee is a single plain address in one of them, such as ada@example.com, that address replaces
                      to. Case is ignored, and subdomains must be listed separately. An entry in spec.recipients takes
                      precedence. Every user who can write WorkItems that use this provider can send email to any
                      address in these domains.
                    items:
                      description: EmailDomain is the part of an email address after
                        the @, for example `example.com`.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: each entry in assigneeDomains must be an ASCII domain
                          name without @ or wildcards, such as example.com
                        rule: self.matches('^[-A-Za-z0-9]+([.][-A-Za-z0-9]+)*$')
                    maxItems: 50
                    type: array
                    x-kubernetes-list-type: set
                  auth:
                    description: auth configures SMTP authentication. If omitted,
                      the operator does not authenticate.
                    properties:
                      oauth2:
                        description: oauth2 authenticates with an access token (XOAUTH2)
                          instead of a password.
                        properties:
                          clientID:
                            description: clientID is the OAuth 2.0 client ID.
                            maxLength: 1024
                            minLength: 1
                            type: string
                          clientSecretFrom:
                            description: clientSecretFrom reads the client secret
                              from a Secret.
                            properties:
                              secretKeyRef:
                                description: secretKeyRef references the Secret and
                                  key that contain the value.
                                properties:
                                  key:
                                    description: key is the key in the Secret's data.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: key must be a valid Secret key (letters,
                                        digits, '-', '_' and '.'), for example whsec
                                      rule: self.matches('^[-._a-zA-Z0-9]+$')
                                  name:
                                    description: name is the name of the Secret. The
                                      Secret does not need to exist yet.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: name must be a valid Secret name (lowercase
                                        letters, digits, '-' and '.'), for example
                                        ops-webhook
                                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                                required:
                                - key
                                - name
                                type: object
                            required:
                            - secretKeyRef
                            type: object
                          endpointParams:
                            additionalProperties:
                              description: OAuth2Parameter is a value in a token request.
                              maxLength: 1024
                              minLength: 1
                              type: string
                            description: endpointParams contains up to 32 additional
                              parameters for the token request, such as audience.
                            maxProperties: 32
                            type: object
                          scopes:
                            description: scopes lists up to 32 scopes to request.
                            items:
                              description: OAuth2Parameter is a value in a token request.
                              maxLength: 1024
                              minLength: 1
                              type: string
                            maxItems: 32
                            type: array
                            x-kubernetes-list-type: atomic
                          tls:
                            description: tls configures TLS for the token endpoint.
                              The TLS settings of the receiver do not apply to it.
                            minProperties: 1
                            properties:
                              caSecretRef:
                                description: |-
                                  caSecretRef references a PEM-encoded CA bundle for verifying the token endpoint's certificate.
                                  Defaults to the system CAs.
                                properties:
                                  key:
                                    description: key is the key in the Secret's data.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: key must be a valid Secret key (letters,
                                        digits, '-', '_' and '.'), for example whsec
                                      rule: self.matches('^[-._a-zA-Z0-9]+$')
                                  name:
                                    description: name is the name of the Secret. The
                                      Secret does not need to exist yet.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: name must be a valid Secret name (lowercase
                                        letters, digits, '-' and '.'), for example
                                        ops-webhook
                                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                                required:
                                - key
                                - name
                                type: object
                              serverName:
                                description: |-
                                  serverName is sent in the TLS handshake (SNI), and the server's certificate is verified
                                  against it. Defaults to the host that the operator connects to.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: serverName must be a host name without
                                    a port, such as server.example.com
                                  rule: self.matches('^[-A-Za-z0-9_.]+$')
                            type: object
                          tokenURL:
                            description: |-
                              tokenURL is the URL of the token endpoint. The operator's blocked address ranges also apply to
                              it.
                            maxLength: 2048
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: tokenURL must be an http or https URL without
                                user information or a fragment, for example https://login.example.com/oauth2/token
                              rule: self.matches('^[\\x21-\\x7e]+$') && isURL(self)
                                && url(self).getScheme() in ['http', 'https'] && url(self).getHostname()
                                != '' && (url(self).getPort() == '' || int(url(self).getPort())
                                < 65536) && !self.matches('^[^/?#]*//[^/?#]*@') &&
                                !self.contains('#')
                        required:
                        - clientID
                        - clientSecretFrom
                        - tokenURL
                        type: object
                      passwordFrom:
                        description: passwordFrom reads the password from a Secret.
                        properties:
                          secretKeyRef:
                            description: secretKeyRef references the Secret and key
                              that contain the value.
                            properties:
                              key:
                                description: key is the key in the Secret's data.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: key must be a valid Secret key (letters,
                                    digits, '-', '_' and '.'), for example whsec
                                  rule: self.matches('^[-._a-zA-Z0-9]+$')
                              name:
                                description: name is the name of the Secret. The Secret
                                  does not need to exist yet.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: name must be a valid Secret name (lowercase
                                    letters, digits, '-' and '.'), for example ops-webhook
                                  rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                            required:
                            - key
                            - name
                            type: object
                        required:
                        - secretKeyRef
                        type: object
                      username:
                        description: username is the SMTP user name.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: username must not contain control characters; remove
                            them
                          rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                    required:
                    - username
                    type: object
                    x-kubernetes-validations:
                    - message: exactly one of passwordFrom and oauth2 must be set;
                        use oauth2 if the server has disabled passwords
                      rule: has(self.passwordFrom) != has(self.oauth2)
                  from:
                    description: from is the sender address, for example `work@example.com`
                      or `Work items <work@example.com>`.
                    maxLength: 320
                    minLength: 3
                    type: string
                    x-kubernetes-validations:
                    - message: from must be an email address, such as work@example.com
                        or 'Work items <work@example.com>'
                      rule: self.matches('^([-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+|([^\\x00-\\x1f\\x7f<>,;:@\"]*|\"[^\\x00-\\x1f\\x7f\"]*\")
                        *<[-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+>)$')
                  hello:
                    description: |-
                      hello is the host name that the operator sends in the EHLO command. Defaults to the domain of
                      the from address.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: hello must be a host name such as egress.example.com,
                        or an address in brackets such as [192.0.2.1]
                      rule: self.matches('^([-A-Za-z0-9_.]+|\\[(IPv6:)?[0-9A-Fa-f:.]+\\])$')
                  host:
                    description: host is the host name or IP address of the SMTP server.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: host must be a host name or IP address without a port,
                        such as smtp.example.com
                      rule: self.matches('^[A-Za-z0-9_]([-A-Za-z0-9_.]*[A-Za-z0-9])?[.]?$')
                        || self.matches('^[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*$')
                  port:
                    description: |-
                      port is the port of the SMTP server. The default depends on tls.mode: 587 for StartTLS, 465 for
                      Implicit and 25 for None.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                  replyTimeout:
                    description: |-
                      replyTimeout is how long the operator waits for the server's response after sending the complete
                      message. Earlier steps of the SMTP session use spec.timeout. Defaults to 10m, because a server
                      can take that long and an early retry would deliver a duplicate. It must be between 1s and 1h.
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: replyTimeout must be a duration such as 10m, between
                        1s and 1h
                      rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                        && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                        '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                        '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                        - timestamp(0)].all(d, d >= duration('1s') && d <= duration('1h0m0s')))
                  tls:
                    description: tls configures encryption. If omitted, the operator
                      uses STARTTLS.
                    minProperties: 1
                    properties:
                      caSecretRef:
                        description: |-
                          caSecretRef references a PEM-encoded CA bundle for verifying the server's certificate. Defaults
                          to the system CAs.
                        properties:
                          key:
                            description: key is the key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: key must be a valid Secret key (letters, digits,
                                '-', '_' and '.'), for example whsec
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the name of the Secret. The Secret
                              does not need to exist yet.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: name must be a valid Secret name (lowercase
                                letters, digits, '-' and '.'), for example ops-webhook
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                      mode:
                        description: |-
                          mode is StartTLS (upgrade the connection with STARTTLS), Implicit (use TLS from the start) or
                          None (no encryption). Defaults to StartTLS.
                        enum:
                        - StartTLS
                        - Implicit
                        - None
                        type: string
                      serverName:
                        description: |-
                          serverName is sent in the TLS handshake (SNI), and the server's certificate is verified
                          against it. Defaults to the host that the operator connects to.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: serverName must be a host name without a port,
                            such as server.example.com
                          rule: self.matches('^[-A-Za-z0-9_.]+$')
                    type: object
                  to:
                    description: to lists 1 to 50 recipient addresses. Recipients
                      can see each other's addresses.
                    items:
                      description: |-
                        EmailAddress is an email address with an optional display name, for example `ops@example.com` or
                        `Ops <ops@example.com>`.
                      maxLength: 320
                      minLength: 3
                      type: string
                      x-kubernetes-validations:
                      - message: each entry in to must be a single email address,
                          such as ops@example.com
                        rule: self.matches('^([-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+|([^\\x00-\\x1f\\x7f<>,;:@\"]*|\"[^\\x00-\\x1f\\x7f\"]*\")
                          *<[-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+>)$')
                    maxItems: 50
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                required:
                - from
                - host
                - to
                type: object
                x-kubernetes-validations:
                - message: auth must not be set if tls.mode is None, because the credentials
                    would be sent unencrypted; enable TLS or remove auth
                  rule: '!has(self.auth) || !has(self.tls) || !has(self.tls.mode)
                    || self.tls.mode != ''None'''
              grouping:
                description: |-
                  grouping combines notifications that are due at about the same time into one message that lists
                  each item. It is supported for Slack, MicrosoftTeams and Email. If omitted, each notification is a
                  separate message.
                properties:
                  wait:
                    default: 30s
                    description: |-
                      wait is how long the operator collects notifications after the first one becomes due. Items with
                      Critical priority do not wait. Defaults to 30s. It must be between 1s and 10m, and shorter than
                      retry.deadline.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: wait must be a duration such as 30s, between 1s and
                        10m
                      rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                        && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                        '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                        '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                        - timestamp(0)].all(d, d >= duration('1s') && d <= duration('10m0s')))
                type: object
              headline:
                description: |-
                  headline is a CEL expression over `event` that replaces only the headline of a message, which
                  is also the email subject and the PagerDuty summary. For example:
                  `'Billing: ' + event.data.headline`. If the expression fails for an event, the default headline
                  is used. It cannot be combined with text.
                maxLength: 4096
                minLength: 1
                type: string
              idempotency:
                default:
                  dialect: IETF
                  mode: None
                  window: 24h
                description: |-
                  idempotency describes how a webhook receiver handles idempotency keys. By default, the operator
                  assumes that a retry can cause a duplicate. Other provider types ignore this field.
                properties:
                  dialect:
                    default: IETF
                    description: |-
                      dialect is the encoding of the key: IETF (in double quotes), Raw (without quotes) or UUID (a UUID
                      that is derived from the key). In the URL, the key never has quotes. Defaults to IETF.
                    enum:
                    - IETF
                    - Raw
                    - UUID
                    type: string
                  mode:
                    default: None
                    description: |-
                      mode is Keyed if the receiver deduplicates requests by idempotency key, and None if it does not.
                      Defaults to None.
                    enum:
                    - Keyed
                    - None
                    type: string
                  pathSegment:
                    description: |-
                      pathSegment is Append to also send the key as the last segment of the URL's path, or Omit.
                      Defaults to Omit.
                    enum:
                    - Append
                    - Omit
                    type: string
                  queryParameter:
                    description: |-
                      queryParameter is the name of a query parameter in which the key is also sent, for example
                      requestId. It replaces a parameter with that name in the URL.
                    maxLength: 64
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: queryParameter must be only the name of a parameter
                        (letters, digits, '-', '_' and '.'), for example requestId
                      rule: self.matches('^[-._a-zA-Z0-9]+$')
                  window:
                    default: 24h
                    description: |-
                      window is how long the receiver remembers a key, measured from the first delivery attempt.
                      Defaults to 24h. It must be between 1s and 3650d.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: window must be a duration such as 24h, between 1s and
                        3650d
                      rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                        && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                        '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                        '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                        - timestamp(0)].all(d, d >= duration('1s') && d <= duration('87600h0m0s')))
                type: object
              leaseDuration:
                default: 60s
                description: |-
                  leaseDuration is how long a replica's claim on a notification lasts without renewal. If a
                  replica crashes during a request, the next delivery attempt waits until the claim expires.
                  Defaults to 60s. It must be between 5s and 1h, and is rounded up to whole seconds.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: leaseDuration must be a duration such as 60s, between 5s
                    and 1h
                  rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                    && [(timestamp(int('0' + self.find('[0-9]+w').replace('w', ''))
                    * 604800 + int('0' + self.find('[0-9]+d').replace('d', '')) *
                    86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                    - timestamp(0)].all(d, d >= duration('5s') && d <= duration('1h0m0s')))
              maxInFlight:
                default: 16
                description: |-
                  maxInFlight is the maximum number of concurrent requests to this provider per replica. Defaults
                  to 16. It must be between 1 and 1000.
                format: int32
                maximum: 1000
                minimum: 1
                type: integer
              microsoftTeams:
                description: |-
                  microsoftTeams configures the Microsoft Teams workflow. It is required if type is
                  MicrosoftTeams.
                properties:
                  urlFrom:
                    description: |-
                      urlFrom reads the workflow URL from a Secret. To get the URL, open the Workflows app in Teams
                      and create a workflow that posts to a channel or chat when it receives a webhook request. Legacy
                      Office 365 connector URLs are not supported.
                    properties:
                      secretKeyRef:
                        description: secretKeyRef references the Secret and key that
                          contain the value.
                        properties:
                          key:
                            description: key is the key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: key must be a valid Secret key (letters, digits,
                                '-', '_' and '.'), for example whsec
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the name of the Secret. The Secret
                              does not need to exist yet.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: name must be a valid Secret name (lowercase
                                letters, digits, '-' and '.'), for example ops-webhook
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                    required:
                    - secretKeyRef
                    type: object
                required:
                - urlFrom
                type: object
              namespaceRecipients:
                additionalProperties:
                  description: |-
                    Recipient is a Slack channel, a Slack or Microsoft Teams mention, or an email address that applies
                    to the items of one assignee or namespace.
                  maxLength: 320
                  minLength: 1
                  type: string
                description: |-
                  namespaceRecipients maps the namespace of an item to its recipient: a channel for a Slack bot, or
                  an address for Email. It replaces slack.channel or email.to for that namespace, and recipients
                  applies on top of it. It takes the place of an assignee's channel or address that is rejected. If
                  it is rejected itself, the notification goes to the provider's default recipient.
                maxProperties: 200
                type: object
                x-kubernetes-validations:
                - message: namespaceRecipients keys must be names of namespaces, such
                    as payments, without wildcards
                  rule: self.all(n, n.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$'))
              onAcknowledge:
                description: |-
                  onAcknowledge specifies whether the provider is notified when a user acknowledges an item. Notify
                  sends a follow-up after the earlier notifications and acknowledges incidents. Ignore sends no
                  follow-up. Defaults to Notify for PagerDuty and with `slack.followUps: Edit` or ticket.comment,
                  and to Ignore otherwise.
                enum:
                - Notify
                - Ignore
                type: string
              onAmbiguous:
                default: Retry
                description: |-
                  onAmbiguous specifies what to do when it is unknown whether the receiver accepted a
                  notification, for example after a timeout. Retry resends it with the same idempotency key. Hold
                  waits for a manual decision. The update of a ticket is always retried. Defaults to Retry.
                enum:
                - Retry
                - Hold
                type: string
              onEnd:
                description: |-
                  onEnd specifies whether a notified provider is told when the item is completed, cancelled,
                  rescheduled or snoozed. Notify sends a follow-up after the earlier notifications and resolves
                  incidents. Ignore sends no follow-up. Defaults to Notify for PagerDuty and with
                  `slack.followUps: Edit` or ticket.comment, and to Ignore otherwise.
                enum:
                - Notify
                - Tell
                - Ignore
                type: string
              pagerDuty:
                description: pagerDuty configures the PagerDuty service. It is required
                  if type is PagerDuty.
                properties:
                  region:
                    description: |-
                      region is the service region of the account: US or EU. Use EU if the account's address ends in
                      .eu.pagerduty.com. Defaults to US.
                    enum:
                    - US
                    - EU
                    type: string
                  routingKeyFrom:
                    description: |-
                      routingKeyFrom reads the key of an Events API v2 integration from a Secret. During a key
                      rotation, the value can contain the new key followed by a space and the old key.
                    properties:
                      secretKeyRef:
                        description: secretKeyRef references the Secret and key that
                          contain the value.
                        properties:
                          key:
                            description: key is the key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: key must be a valid Secret key (letters, digits,
                                '-', '_' and '.'), for example whsec
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the name of the Secret. The Secret
                              does not need to exist yet.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: name must be a valid Secret name (lowercase
                                letters, digits, '-' and '.'), for example ops-webhook
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                    required:
                    - secretKeyRef
                    type: object
                  url:
                    description: |-
                      url overrides the endpoint, for services that are compatible with the PagerDuty Events API v2.
                      It is mutually exclusive with region.
                    maxLength: 2048
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: url must be an http or https URL without user information
                        or a fragment, for example https://events.example.com/v2/enqueue
                      rule: self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme()
                        in ['http', 'https'] && url(self).getHostname() != '' && !self.matches('^[^/?#]*//[^/?#]*@')
                        && !self.contains('#')
                required:
                - routingKeyFrom
                type: object
                x-kubernetes-validations:
                - message: region and url must not both be set; remove one of them
                  rule: '!has(self.region) || !has(self.url)'
              quiet:
                description: |-
                  quiet configures quiet hours, such as nights and weekends. During quiet hours, notifications are
                  delayed and their retry deadline is paused. Afterward, the latest notification for each item is
                  sent.
                properties:
                  dates:
                    description: dates lists up to 100 whole days or ranges of days,
                      such as public holidays.
                    items:
                      description: |-
                        QuietDate is a day such as 2026-12-25, or an inclusive range of days such as
                        2026-12-24/2027-01-01.
                      maxLength: 21
                      minLength: 10
                      type: string
                      x-kubernetes-validations:
                      - message: dates must contain days such as 2026-12-25, or ranges
                          such as 2026-12-24/2027-01-01
                        rule: self.matches('^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])(/[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01]))?$')
                          && (self.size() < 21 || self.substring(0, 10) <= self.substring(11))
                    maxItems: 100
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  timeZone:
                    description: timeZone is the IANA time zone of all times and dates,
                      for example Europe/Berlin.
                    maxLength: 64
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: timeZone must be an IANA time zone name, for example
                        Europe/Berlin or UTC
                      optionalOldSelf: true
                      rule: (oldSelf.hasValue() && oldSelf.value() == self) || !(self
                        in ['Local', 'localtime']) && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')
                        && timestamp(0).getHours(self) >= 0
                  weekly:
                    description: weekly lists up to 16 time ranges that recur every
                      week.
                    items:
                      description: QuietTime is a recurring time range during which
                        a provider is not notified.
                      properties:
                        from:
                          description: |-
                            from is the start of the range, as a time of day in the time zone of the quiet hours, for
                            example 20:00.
                          maxLength: 5
                          minLength: 5
                          type: string
                          x-kubernetes-validations:
                          - message: from must be a time of day between 00:00 and
                              23:59, for example 20:00
                            rule: self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]$')
                        to:
                          description: |-
                            to is the end of the range, for example 07:00. If it is not later than from, the range ends on
                            the next day. Use 24:00 for the end of the day.
                          maxLength: 5
                          minLength: 5
                          type: string
                          x-kubernetes-validations:
                          - message: to must be a time of day between 00:00 and 24:00,
                              for example 07:00
                            rule: self.matches('^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$')
                        weekdays:
                          description: weekdays lists the days on which the range
                            starts. Defaults to every day.
                          items:
                            description: Weekday is a day of the week.
                            enum:
                            - Monday
                            - Tuesday
                            - Wednesday
                            - Thursday
                            - Friday
                            - Saturday
                            - Sunday
                            type: string
                          maxItems: 7
                          type: array
                          x-kubernetes-list-type: set
                      required:
                      - from
                      - to
                      type: object
                    maxItems: 16
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - timeZone
                type: object
                x-kubernetes-validations:
                - message: weekly or dates must be set to define the quiet hours
                  rule: has(self.weekly) || has(self.dates)
              rateLimit:
                description: |-
                  rateLimit limits delivery attempts across all replicas. The default depends on the type: 25 per
                  5m with a burst of 5 for MicrosoftTeams, 1 per second for Slack, 2 per second for PagerDuty, and
                  no limit for the other types.
                properties:
                  burst:
                    description: |-
                      burst is the number of delivery attempts that can start at once. Further attempts are spaced
                      evenly. Defaults to the value of requests.
                    format: int32
                    maximum: 10000
                    minimum: 1
                    type: integer
                  period:
                    default: 1m
                    description: period is the length of the sliding window. Defaults
                      to 1m. It must be between 1s and 24h.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: period must be a duration such as 5m, between 1s and
                        24h
                      rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                        && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                        '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                        '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                        - timestamp(0)].all(d, d >= duration('1s') && d <= duration('24h0m0s')))
                  requests:
                    description: |-
                      requests is the maximum number of delivery attempts in any period. It must be between 1 and
                      10000.
                    format: int32
                    maximum: 10000
                    minimum: 1
                    type: integer
                required:
                - requests
                type: object
                x-kubernetes-validations:
                - message: burst must not be greater than requests; lower or omit
                    it
                  rule: '!has(self.burst) || self.burst <= self.requests'
              recipients:
                additionalProperties:
                  description: |-
                    Recipient is a Slack channel, a Slack or Microsoft Teams mention, or an email address that applies
                    to the items of one assignee or namespace.
                  maxLength: 320
                  minLength: 1
                  type: string
                description: |-
                  recipients maps assignees to recipients. For Slack, a value is a channel to post to, or a member
                  ID, user group ID, @here or @channel to mention. For MicrosoftTeams, it is a user to mention. For
                  Email, it is an address that replaces email.to. If a channel or an address is rejected, the
                  notification goes to the default recipient. Mentions are not verified. If no key matches the
                  assignee exactly, case and surrounding spaces are ignored.
                maxProperties: 200
                type: object
                x-kubernetes-validations:
                - message: recipients keys must be assignees of 1 to 253 characters;
                    items without an assignee use the default recipient
                  rule: self.all(a, a.size() >= 1 && a.size() <= 253)
              retry:
                default:
                  deadline: 8760h
                  initialBackoff: 1s
                  maxBackoff: 10m
                description: retry configures the backoff and the deadline for retrying
                  failed deliveries.
                properties:
                  deadline:
                    default: 8760h
                    description: |-
                      deadline is how long the operator retries a notification that still applies, measured from the
                      first delivery attempt. The deadline is paused while the provider is suspended, missing, not Ready
                      or missing its Secret. Defaults to 8760h, which is a year. It must be between 1s and 3650d.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: deadline must be a duration such as 24h, between 1s
                        and 3650d
                      rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                        && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                        '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                        '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                        - timestamp(0)].all(d, d >= duration('1s') && d <= duration('87600h0m0s')))
                  initialBackoff:
                    default: 1s
                    description: |-
                      initialBackoff is the minimum delay between two delivery attempts. Each delay is chosen at
                      random between initialBackoff and an upper bound that doubles with every attempt, up to
                      maxBackoff. Defaults to 1s. It must be between 100ms and 3650d.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: initialBackoff must be a duration such as 1s, between
                        100ms and 3650d
                      rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                        && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                        '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                        '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                        - timestamp(0)].all(d, d >= duration('100ms') && d <= duration('87600h0m0s')))
                  maxBackoff:
                    default: 10m
                    description: |-
                      maxBackoff is the maximum delay between two delivery attempts, except after a day of server errors
                      that may each hide a delivery. It also caps the receiver's Retry-After value. Defaults to 10m. It
                      must be between 100ms and 3650d and must not exceed deadline, so set it if deadline is shorter
                      than 10m.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: maxBackoff must be a duration such as 10m, between
                        100ms and 3650d
                      rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                        && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                        '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                        '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                        - timestamp(0)].all(d, d >= duration('100ms') && d <= duration('87600h0m0s')))
                type: object
                x-kubernetes-validations:
                - message: initialBackoff must not be longer than maxBackoff; shorten
                    initialBackoff or set a longer maxBackoff
                  rule: '![self.initialBackoff, self.maxBackoff].all(d, (d != ''''
                    && d.matches(''^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'')))
                    || (timestamp(int(''0'' + self.initialBackoff.find(''[0-9]+w'').replace(''w'',
                    '''')) * 604800 + int(''0'' + self.initialBackoff.find(''[0-9]+d'').replace(''d'',
                    '''')) * 86400) + duration(''0s'' + self.initialBackoff.find(''([0-9.]+(h|m|s|ms|us|µs|ns))+$'')))
                    <= (timestamp(int(''0'' + self.maxBackoff.find(''[0-9]+w'').replace(''w'',
                    '''')) * 604800 + int(''0'' + self.maxBackoff.find(''[0-9]+d'').replace(''d'',
                    '''')) * 86400) + duration(''0s'' + self.maxBackoff.find(''([0-9.]+(h|m|s|ms|us|µs|ns))+$'')))'
                - message: maxBackoff must not be longer than deadline; set a shorter
                    maxBackoff (its default is 10m) or a longer deadline
                  rule: '![self.maxBackoff, self.deadline].all(d, (d != '''' && d.matches(''^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'')))
                    || (timestamp(int(''0'' + self.maxBackoff.find(''[0-9]+w'').replace(''w'',
                    '''')) * 604800 + int(''0'' + self.maxBackoff.find(''[0-9]+d'').replace(''d'',
                    '''')) * 86400) + duration(''0s'' + self.maxBackoff.find(''([0-9.]+(h|m|s|ms|us|µs|ns))+$'')))
                    <= (timestamp(int(''0'' + self.deadline.find(''[0-9]+w'').replace(''w'',
                    '''')) * 604800 + int(''0'' + self.deadline.find(''[0-9]+d'').replace(''d'',
                    '''')) * 86400) + duration(''0s'' + self.deadline.find(''([0-9.]+(h|m|s|ms|us|µs|ns))+$'')))'
              sharedWith:
                description: |-
                  sharedWith allows items in other namespaces to use this provider without access to its Secrets.
                  If omitted, only items in the same namespace can use it.
                properties:
                  namespaceSelector:
                    description: |-
                      namespaceSelector selects the namespaces by label. Items in those namespaces reference the
                      provider as namespace/name, for example platform/pager.
                    properties:
                      matchExpressions:
                        description: matchExpressions lists up to 32 requirements
                          that an object's labels must meet.
                        items:
                          description: SelectorRequirement is a requirement on one
                            label.
                          properties:
                            key:
                              description: key is the label key.
                              maxLength: 317
                              minLength: 1
                              type: string
                            operator:
                              description: operator is In, NotIn, Exists or DoesNotExist.
                              enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                              type: string
                            values:
                              description: values lists up to 256 values for the In
                                and NotIn operators.
                              items:
                                description: LabelValue is a label value of at most
                                  63 characters.
                                maxLength: 63
                                minLength: 0
                                type: string
                              maxItems: 256
                              type: array
                              x-kubernetes-list-type: atomic
                          required:
                          - key
                          - operator
                          type: object
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      matchLabels:
                        additionalProperties:
                          description: LabelValue is a label value of at most 63 characters.
                          maxLength: 63
                          minLength: 0
                          type: string
                        description: matchLabels contains up to 32 labels that an
                          object must have.
                        maxProperties: 32
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: 'namespaceSelector must not be empty; to share with
                        all namespaces, use matchExpressions: [{key: kubernetes.io/metadata.name,
                        operator: Exists}]'
                      rule: has(self.matchLabels) && self.matchLabels.size() > 0 ||
                        has(self.matchExpressions) && self.matchExpressions.size()
                        > 0
                    - fieldPath: .matchExpressions
                      message: matchExpressions must have values for the In and NotIn
                        operators, and no values for other operators
                      rule: '!has(self.matchExpressions) || self.matchExpressions.all(e,
                        (e.operator in [''In'', ''NotIn'']) == (has(e.values) && e.values.size()
                        > 0))'
                required:
                - namespaceSelector
                type: object
              slack:
                description: slack configures the Slack channel and credentials. It
                  is required if type is Slack.
                properties:
                  apiURL:
                    description: |-
                      apiURL is the base URL of the Slack Web API. Defaults to https://slack.com/api/. For GovSlack,
                      use https://slack-gov.com/api/.
                    maxLength: 2048
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: apiURL must be an http or https URL without user information,
                        a query or a fragment, for example https://slack-gov.com/api/
                      rule: self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme()
                        in ['http', 'https'] && url(self).getHostname() != '' && !self.matches('^[^/?#]*//[^/?#]*@')
                        && !self.matches('[?#]')
                  channel:
                    description: |-
                      channel is the ID or name of the channel to post to, for example C0123456789 or #ops. It is
                      required with tokenFrom. Prefer the ID, which does not change when the channel is renamed.
                    maxLength: 81
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'channel must be a channel ID, such as C0123456789,
                        or a channel name, such as #ops'
                      rule: self.matches('^#?[^#@\\s\\x00-\\x1f]+$')
                  followUps:
                    description: |-
                      followUps controls the messages that `onEnd: Notify` and `onAcknowledge: Notify` send.
                      Broadcast (the default) shows them in the channel and mentions the recipient. Quiet keeps them in
                      the thread and mentions no one. Edit replaces the first and the latest message, and requires
                      tokenFrom. Reminders, escalations and repeats are always broadcast.
                    enum:
                    - Broadcast
                    - Quiet
                    - Edit
                    type: string
                  tokenFrom:
                    description: |-
                      tokenFrom reads a bot token (xoxb-...) from a Secret. The bot needs the chat:write scope and
                      must be a member of the channel. Follow-up notifications for an overdue item are posted in the
                      thread of the first message.
                    properties:
                      secretKeyRef:
                        description: secretKeyRef references the Secret and key that
                          contain the value.
                        properties:
                          key:
                            description: key is the key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: key must be a valid Secret key (letters, digits,
                                '-', '_' and '.'), for example whsec
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the name of the Secret. The Secret
                              does not need to exist yet.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: name must be a valid Secret name (lowercase
                                letters, digits, '-' and '.'), for example ops-webhook
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                    required:
                    - secretKeyRef
                    type: object
                  webhookURLFrom:
                    description: |-
                      webhookURLFrom reads the URL of an incoming webhook from a Secret. Each notification is posted
                      as a separate message. Set either webhookURLFrom, or tokenFrom and channel.
                    properties:
                      secretKeyRef:
                        description: secretKeyRef references the Secret and key that
                          contain the value.
                        properties:
                          key:
                            description: key is the key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: key must be a valid Secret key (letters, digits,
                                '-', '_' and '.'), for example whsec
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the name of the Secret. The Secret
                              does not need to exist yet.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: name must be a valid Secret name (lowercase
                                letters, digits, '-' and '.'), for example ops-webhook
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                    required:
                    - secretKeyRef
                    type: object
                type: object
                x-kubernetes-validations:
                - message: exactly one of webhookURLFrom and tokenFrom must be set;
                    use webhookURLFrom for an incoming webhook or tokenFrom for a
                    bot token
                  rule: has(self.webhookURLFrom) != has(self.tokenFrom)
                - message: channel must be set with tokenFrom and omitted with webhookURLFrom,
                    because an incoming webhook posts to a fixed channel
                  rule: has(self.channel) == has(self.tokenFrom)
                - message: apiURL must only be set together with tokenFrom
                  rule: '!has(self.apiURL) || has(self.tokenFrom)'
                - message: followUps must not be Edit with webhookURLFrom, because
                    an incoming webhook cannot edit messages; use tokenFrom and channel
                  rule: '!has(self.followUps) || self.followUps != ''Edit'' || has(self.tokenFrom)'
              suspend:
                description: |-
                  suspend stops all delivery to this provider. Notifications remain pending and their retry
                  deadline is paused.
                type: boolean
              text:
                description: |-
                  text is a CEL expression over `event` that replaces the whole message. Its first line is the
                  headline. For Email and PagerDuty, a result of one line replaces only the subject or summary.
                  If the expression fails for an event, the default message is sent. Webhook providers ignore this
                  field and use webhook.body.
                maxLength: 4096
                minLength: 1
                type: string
              ticket:
                description: ticket configures the issue tracker. It is required if
                  type is Ticket.
                properties:
                  body:
                    description: |-
                      body is a CEL expression over `event` that returns the JSON body that creates a ticket. Any reminder,
                      overdue notification, escalation or repeat can be the one that creates it. If evaluation fails, only
                      the default title is sent, as the field title. The maximum length is 4096 characters.
                    maxLength: 4096
                    minLength: 1
                    type: string
                  comment:
                    description: |-
                      comment configures the comment that follows each update. Trackers notify no one of an edit, so
                      without it, users learn only that a ticket was opened or closed. With it, onEnd defaults to Notify and
                      onAcknowledge to Notify, and each delivery attempt counts as three requests for rateLimit instead of two.
                    properties:
                      body:
                        description: |-
                          body is a CEL expression over `event` that returns the JSON body of the comment. If evaluation
                          fails, the default text is sent, as the field body. The maximum length is 4096 characters.
                        maxLength: 4096
                        minLength: 1
                        type: string
                      path:
                        description: |-
                          path is the last segment of the address URL/ID/PATH, to which the comment is sent with POST:
                          comments for GitHub and Gitea, and notes for GitLab. Defaults to comments.
                        maxLength: 64
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: path must be one segment of a URL (letters, digits,
                            '-' and '_'), for example comments
                          rule: self.matches('^[-_a-zA-Z0-9]+$')
                    required:
                    - body
                    type: object
                  headers:
                    description: headers lists up to 32 additional headers for each
                      request, such as Authorization.
                    items:
                      description: WebhookHeader is an additional HTTP header for
                        webhook requests.
                      properties:
                        name:
                          description: |-
                            name is the header name. Headers that the operator or the HTTP transport sets are not allowed,
                            such as Idempotency-Key, webhook-id, webhook-timestamp, webhook-signature, Content-Type and
                            Host.
                          maxLength: 128
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: name must be a valid HTTP header name, for example
                              X-Team
                            rule: self.matches("^[-!#$%&'*+.^_|~0-9a-zA-Z]+$")
                          - message: name must not be a header that the operator or
                              the HTTP transport sets, such as Idempotency-Key, webhook-id,
                              webhook-timestamp, webhook-signature, Content-Type (see
                              webhook.format), Host or Connection; choose a different
                              name
                            rule: '!(self.lowerAscii() in [''idempotency-key'', ''x-idempotency-key'',
                              ''webhook-id'', ''webhook-timestamp'', ''webhook-signature'',
                              ''content-type'', ''content-length'', ''content-encoding'',
                              ''host'', ''connection'', ''keep-alive'', ''proxy-authorization'',
                              ''proxy-connection'', ''te'', ''trailer'', ''transfer-encoding'',
                              ''upgrade'', ''expect'', ''http2-settings''])'
                        value:
                          description: |-
                            value is the header value. It is visible to any user who can read the provider, so use valueFrom
                            for credentials.
                          maxLength: 4096
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: value must consist of printable ASCII characters,
                              without line breaks; encode other characters
                            rule: self.matches('^[\\t\\x20-\\x7e]*$')
                        valueFrom:
                          description: valueFrom reads the header value from a Secret.
                          properties:
                            secretKeyRef:
                              description: secretKeyRef references the Secret and
                                key that contain the value.
                              properties:
                                key:
                                  description: key is the key in the Secret's data.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                  x-kubernetes-validations:
                                  - message: key must be a valid Secret key (letters,
                                      digits, '-', '_' and '.'), for example whsec
                                    rule: self.matches('^[-._a-zA-Z0-9]+$')
                                name:
                                  description: name is the name of the Secret. The
                                    Secret does not need to exist yet.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                  x-kubernetes-validations:
                                  - message: name must be a valid Secret name (lowercase
                                      letters, digits, '-' and '.'), for example ops-webhook
                                    rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                              required:
                              - key
                              - name
                              type: object
                          required:
                          - secretKeyRef
                          type: object
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: exactly one of value and valueFrom must be set; use
                          valueFrom to read a credential from a Secret
                        rule: has(self.value) != has(self.valueFrom)
                    maxItems: 32
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                    x-kubernetes-validations:
                    - message: headers must have unique names (case-insensitive);
                        remove the duplicate
                      rule: self.all(h, self.exists_one(o, o.name.lowerAscii() ==
                        h.name.lowerAscii()))
                  idField:
                    description: |-
                      idField is the top-level field of the tracker's JSON response that identifies the new ticket in
                      URLs: number for GitHub and Gitea, and iid for GitLab.
                    maxLength: 64
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: idField must be the name of a top-level field (letters,
                        digits, '-' and '_'), for example number
                      rule: self.matches('^[-_a-zA-Z0-9]+$')
                  previousURLs:
                    description: |-
                      previousURLs lists up to 8 former URLs of the same repository, for example from before it was
                      renamed. The tickets that were created there are updated at the current URL, by the same IDs. Only
                      the host and the path are compared, so omit any credential.
                    items:
                      description: TicketURL is an address at which tickets were created.
                      maxLength: 2048
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: each entry of previousURLs must be an http or https
                          URL without user information, a query or a fragment, for
                          example https://api.github.com/repos/acme/old-name/issues
                        rule: self.matches('^https?://[^/?#@ ]+(/[^?# ]*)?$') && isURL(self)
                    maxItems: 8
                    type: array
                    x-kubernetes-list-type: set
                  proxy:
                    description: |-
                      proxy is Cluster to send requests through the HTTP proxy set by the --provider-proxy flag, or
                      None to connect directly. Defaults to Cluster.
                    enum:
                    - Cluster
                    - None
                    type: string
                  tls:
                    description: |-
                      tls configures a custom CA, a client certificate or a server name. If omitted, the operator
                      trusts the system CAs and presents no client certificate.
                    properties:
                      caSecretRef:
                        description: |-
                          caSecretRef references a PEM-encoded CA bundle for verifying the receiver's certificate.
                          Defaults to the system CAs.
                        properties:
                          key:
                            description: key is the key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: key must be a valid Secret key (letters, digits,
                                '-', '_' and '.'), for example whsec
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the name of the Secret. The Secret
                              does not need to exist yet.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: name must be a valid Secret name (lowercase
                                letters, digits, '-' and '.'), for example ops-webhook
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                      clientCertSecretRef:
                        description: |-
                          clientCertSecretRef references a client certificate for mutual TLS. The value contains the
                          PEM-encoded certificate, any intermediate certificates and the private key. If the key name ends
                          in .crt, the private key can instead be stored under the matching .key name. For a Secret of
                          type kubernetes.io/tls, use the key tls.crt.
                        properties:
                          key:
                            description: key is the key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: key must be a valid Secret key (letters, digits,
                                '-', '_' and '.'), for example whsec
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the name of the Secret. The Secret
                              does not need to exist yet.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: name must be a valid Secret name (lowercase
                                letters, digits, '-' and '.'), for example ops-webhook
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                      serverName:
                        description: |-
                          serverName is sent in the TLS handshake (SNI), and the server's certificate is verified
                          against it. Defaults to the host that the operator connects to.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: serverName must be a host name without a port,
                            such as server.example.com
                          rule: self.matches('^[-A-Za-z0-9_.]+$')
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .caSecretRef
                      message: tls must have caSecretRef, clientCertSecretRef or serverName;
                        omit tls to trust the system CAs
                      reason: FieldValueRequired
                      rule: has(self.caSecretRef) || has(self.clientCertSecretRef)
                        || has(self.serverName)
                  updateBody:
                    description: |-
                      updateBody is a CEL expression over `event` that returns the JSON body that updates a ticket. It
                      should close the ticket if `event.data.deadlineEnded` is true, and open it otherwise. Set it together
                      with comment. Without both, body is also used for updates. If evaluation fails, only the title is
                      updated, and an Acknowledged or Cleared notification is dead-lettered.
                      The maximum length is 4096 characters.
                    maxLength: 4096
                    minLength: 1
                    type: string
                  updateMethod:
                    description: 'updateMethod is the HTTP method that updates a ticket:
                      POST, PUT or PATCH. Defaults to PATCH.'
                    enum:
                    - POST
                    - PUT
                    - PATCH
                    type: string
                  url:
                    description: |-
                      url is the HTTP or HTTPS address at which tickets are created, for example
                      https://api.github.com/repos/acme/ops/issues. Set either url or urlFrom. If its host or path
                      changes, the existing tickets are no longer updated, unless previousURLs lists the old URL.
                    maxLength: 2048
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: url must be an absolute http or https URL with a host
                        and without spaces or non-ASCII characters, for example https://hooks.example.com/ops
                      rule: self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme()
                        in ['http', 'https'] && url(self).getHostname() != '' && (url(self).getPort()
                        == '' || (int(url(self).getPort()) > 0 && int(url(self).getPort())
                        < 65536))
                    - message: url must not contain user information or a fragment;
                        store credentials in a Secret and use urlFrom or headers[].valueFrom
                      rule: '!self.matches(''^[^/?#]*//[^/?#]*@'') && !self.contains(''#'')'
                  urlFrom:
                    description: urlFrom reads the URL from a Secret. Use it if the
                      URL contains a credential.
                    properties:
                      secretKeyRef:
                        description: secretKeyRef references the Secret and key that
                          contain the value.
                        properties:
                          key:
                            description: key is the key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: key must be a valid Secret key (letters, digits,
                                '-', '_' and '.'), for example whsec
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the name of the Secret. The Secret
                              does not need to exist yet.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: name must be a valid Secret name (lowercase
                                letters, digits, '-' and '.'), for example ops-webhook
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                    required:
                    - secretKeyRef
                    type: object
                required:
                - body
                - idField
                type: object
                x-kubernetes-validations:
                - message: updateBody and comment must be set together; copy both
                    from the sample for your tracker
                  rule: has(self.updateBody) == has(self.comment)
                - message: exactly one of url and urlFrom must be set; use urlFrom
                    if the URL contains a credential
                  rule: has(self.url) != has(self.urlFrom)
              timeZone:
                description: |-
                  timeZone is the IANA time zone in which messages show times, such as Europe/Berlin. Defaults to
                  quiet.timeZone, then to the item's timeZone, and then to UTC.
                maxLength: 64
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: timeZone must be an IANA time zone name, such as Europe/Berlin
                    or UTC
                  optionalOldSelf: true
                  rule: (oldSelf.hasValue() && oldSelf.value() == self) || !(self
                    in ['Local', 'localtime']) && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')
                    && timestamp(0).getHours(self) >= 0
              timeout:
                default: 10s
                description: timeout is the time limit for one request. Defaults to
                  10s. It must be between 100ms and 1h.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: timeout must be a duration such as 10s, between 100ms and
                    1h
                  rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                    && [(timestamp(int('0' + self.find('[0-9]+w').replace('w', ''))
                    * 604800 + int('0' + self.find('[0-9]+d').replace('d', '')) *
                    86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                    - timestamp(0)].all(d, d >= duration('100ms') && d <= duration('1h0m0s')))
              ttlAfterFinished:
                default: 168h
                description: |-
                  ttlAfterFinished is the retention period for a finished NotificationOutbox and its Lease.
                  Defaults to 168h. It must be between 10m and 3650d.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: ttlAfterFinished must be a duration such as 1w, between
                    10m and 3650d; the minimum prevents duplicates from a replica
                    with a stale cache
                  rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                    && [(timestamp(int('0' + self.find('[0-9]+w').replace('w', ''))
                    * 604800 + int('0' + self.find('[0-9]+d').replace('d', '')) *
                    86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                    - timestamp(0)].all(d, d >= duration('10m0s') && d <= duration('87600h0m0s')))
              type:
                description: |-
                  type is the type of service: Webhook, Slack, MicrosoftTeams, PagerDuty, Email or Ticket. The
                  matching field, such as webhook, must also be set.
                enum:
                - Webhook
                - Slack
                - MicrosoftTeams
                - PagerDuty
                - Email
                - Ticket
                type: string
              webhook:
                description: webhook configures the HTTP endpoint. It is required
                  if type is Webhook.
                properties:
                  answerURL:
                    description: |-
                      answerURL is Include to add an answer link to events as data.answerURL, or Omit to leave it out.
                      Defaults to Omit. Anyone who obtains the link, for example from the receiver's logs, can act on
                      the item. Links require the operator's --answer-url flag.
                    enum:
                    - Include
                    - Omit
                    type: string
                  body:
                    description: |-
                      body is a CEL expression that returns the request body if format is Expression, for example
                      `{'text': event.data.title + ' is due'}`. The variable event contains the event that the other
                      formats send. A map or list is encoded as JSON, and a string is sent as text/plain. If
                      evaluation fails, the event is sent in the CloudEvents format. The maximum length is 4096
                      characters.
                    maxLength: 4096
                    minLength: 1
                    type: string
                  contentType:
                    description: |-
                      contentType is the media type of the result of the body expression. With
                      application/x-www-form-urlencoded, a map is encoded as a form. Defaults to application/json, or
                      text/plain for a string.
                    maxLength: 128
                    minLength: 3
                    type: string
                    x-kubernetes-validations:
                    - message: contentType must be a media type, such as application/x-www-form-urlencoded
                      rule: self.matches('^[-+.A-Za-z0-9_]+/[-+.A-Za-z0-9_]+(;[\\x20-\\x7e]+)?$')
                  format:
                    description: |-
                      format is the format of the request body. CloudEvents sends the event as
                      application/cloudevents+json, JSON sends it as application/json, and Expression sends the result
                      of the body expression. Defaults to CloudEvents.
                    enum:
                    - CloudEvents
                    - JSON
                    - Expression
                    type: string
                  headers:
                    description: headers lists up to 32 additional headers for each
                      request.
                    items:
                      description: WebhookHeader is an additional HTTP header for
                        webhook requests.
                      properties:
                        name:
                          description: |-
                            name is the header name. Headers that the operator or the HTTP transport sets are not allowed,
                            such as Idempotency-Key, webhook-id, webhook-timestamp, webhook-signature, Content-Type and
                            Host.
                          maxLength: 128
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: name must be a valid HTTP header name, for example
                              X-Team
                            rule: self.matches("^[-!#$%&'*+.^_|~0-9a-zA-Z]+$")
                          - message: name must not be a header that the operator or
                              the HTTP transport sets, such as Idempotency-Key, webhook-id,
                              webhook-timestamp, webhook-signature, Content-Type (see
                              webhook.format), Host or Connection; choose a different
                              name
                            rule: '!(self.lowerAscii() in [''idempotency-key'', ''x-idempotency-key'',
                              ''webhook-id'', ''webhook-timestamp'', ''webhook-signature'',
                              ''content-type'', ''content-length'', ''content-encoding'',
                              ''host'', ''connection'', ''keep-alive'', ''proxy-authorization'',
                              ''proxy-connection'', ''te'', ''trailer'', ''transfer-encoding'',
                              ''upgrade'', ''expect'', ''http2-settings''])'
                        value:
                          description: |-
                            value is the header value. It is visible to any user who can read the provider, so use valueFrom
                            for credentials.
                          maxLength: 4096
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: value must consist of printable ASCII characters,
                              without line breaks; encode other characters
                            rule: self.matches('^[\\t\\x20-\\x7e]*$')
                        valueFrom:
                          description: valueFrom reads the header value from a Secret.
                          properties:
                            secretKeyRef:
                              description: secretKeyRef references the Secret and
                                key that contain the value.
                              properties:
                                key:
                                  description: key is the key in the Secret's data.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                  x-kubernetes-validations:
                                  - message: key must be a valid Secret key (letters,
                                      digits, '-', '_' and '.'), for example whsec
                                    rule: self.matches('^[-._a-zA-Z0-9]+$')
                                name:
                                  description: name is the name of the Secret. The
                                    Secret does not need to exist yet.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                  x-kubernetes-validations:
                                  - message: name must be a valid Secret name (lowercase
                                      letters, digits, '-' and '.'), for example ops-webhook
                                    rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                              required:
                              - key
                              - name
                              type: object
                          required:
                          - secretKeyRef
                          type: object
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: exactly one of value and valueFrom must be set; use
                          valueFrom to read a credential from a Secret
                        rule: has(self.value) != has(self.valueFrom)
                    maxItems: 32
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                    x-kubernetes-validations:
                    - message: headers must have unique names (case-insensitive);
                        remove the duplicate
                      rule: self.all(h, self.exists_one(o, o.name.lowerAscii() ==
                        h.name.lowerAscii()))
                  method:
                    description: 'method is the HTTP method: POST, PUT or PATCH. Defaults
                      to POST.'
                    enum:
                    - POST
                    - PUT
                    - PATCH
                    type: string
                  oauth2:
                    description: oauth2 authenticates each request with an OAuth 2.0
                      bearer token.
                    properties:
                      clientID:
                        description: clientID is the OAuth 2.0 client ID.
                        maxLength: 1024
                        minLength: 1
                        type: string
                      clientSecretFrom:
                        description: clientSecretFrom reads the client secret from
                          a Secret.
                        properties:
                          secretKeyRef:
                            description: secretKeyRef references the Secret and key
                              that contain the value.
                            properties:
                              key:
                                description: key is the key in the Secret's data.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: key must be a valid Secret key (letters,
                                    digits, '-', '_' and '.'), for example whsec
                                  rule: self.matches('^[-._a-zA-Z0-9]+$')
                              name:
                                description: name is the name of the Secret. The Secret
                                  does not need to exist yet.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: name must be a valid Secret name (lowercase
                                    letters, digits, '-' and '.'), for example ops-webhook
                                  rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                            required:
                            - key
                            - name
                            type: object
                        required:
                        - secretKeyRef
                        type: object
                      endpointParams:
                        additionalProperties:
                          description: OAuth2Parameter is a value in a token request.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        description: endpointParams contains up to 32 additional parameters
                          for the token request, such as audience.
                        maxProperties: 32
                        type: object
                      scopes:
                        description: scopes lists up to 32 scopes to request.
                        items:
                          description: OAuth2Parameter is a value in a token request.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      tls:
                        description: tls configures TLS for the token endpoint. The
                          TLS settings of the receiver do not apply to it.
                        minProperties: 1
                        properties:
                          caSecretRef:
                            description: |-
                              caSecretRef references a PEM-encoded CA bundle for verifying the token endpoint's certificate.
                              Defaults to the system CAs.
                            properties:
                              key:
                                description: key is the key in the Secret's data.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: key must be a valid Secret key (letters,
                                    digits, '-', '_' and '.'), for example whsec
                                  rule: self.matches('^[-._a-zA-Z0-9]+$')
                              name:
                                description: name is the name of the Secret. The Secret
                                  does not need to exist yet.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: name must be a valid Secret name (lowercase
                                    letters, digits, '-' and '.'), for example ops-webhook
                                  rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                            required:
                            - key
                            - name
                            type: object
                          serverName:
                            description: |-
                              serverName is sent in the TLS handshake (SNI), and the server's certificate is verified
                              against it. Defaults to the host that the operator connects to.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: serverName must be a host name without a port,
                                such as server.example.com
                              rule: self.matches('^[-A-Za-z0-9_.]+$')
                        type: object
                      tokenURL:
                        description: |-
                          tokenURL is the URL of the token endpoint. The operator's blocked address ranges also apply to
                          it.
                        maxLength: 2048
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: tokenURL must be an http or https URL without user
                            information or a fragment, for example https://login.example.com/oauth2/token
                          rule: self.matches('^[\\x21-\\x7e]+$') && isURL(self) &&
                            url(self).getScheme() in ['http', 'https'] && url(self).getHostname()
                            != '' && (url(self).getPort() == '' || int(url(self).getPort())
                            < 65536) && !self.matches('^[^/?#]*//[^/?#]*@') && !self.contains('#')
                    required:
                    - clientID
                    - clientSecretFrom
                    - tokenURL
                    type: object
                  proxy:
                    description: |-
                      proxy is Cluster to send requests through the HTTP proxy set by the --provider-proxy flag, or
                      None to connect directly. Defaults to Cluster.
                    enum:
                    - Cluster
                    - None
                    type: string
                  signingSecretRef:
                    description: |-
                      signingSecretRef references a Standard Webhooks key (whsec_...) for signing requests. During a
                      key rotation, the value can contain two keys separated by a space. If omitted, requests are not
                      signed.
                    properties:
                      key:
                        description: key is the key in the Secret's data.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: key must be a valid Secret key (letters, digits,
                            '-', '_' and '.'), for example whsec
                          rule: self.matches('^[-._a-zA-Z0-9]+$')
                      name:
                        description: name is the name of the Secret. The Secret does
                          not need to exist yet.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: name must be a valid Secret name (lowercase letters,
                            digits, '-' and '.'), for example ops-webhook
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    required:
                    - key
                    - name
                    type: object
                  tls:
                    description: |-
                      tls configures a custom CA, a client certificate or a server name. If omitted, the operator
                      trusts the system CAs and presents no client certificate.
                    properties:
                      caSecretRef:
                        description: |-
                          caSecretRef references a PEM-encoded CA bundle for verifying the receiver's certificate.
                          Defaults to the system CAs.
                        properties:
                          key:
                            description: key is the key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: key must be a valid Secret key (letters, digits,
                                '-', '_' and '.'), for example whsec
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the name of the Secret. The Secret
                              does not need to exist yet.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: name must be a valid Secret name (lowercase
                                letters, digits, '-' and '.'), for example ops-webhook
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                      clientCertSecretRef:
                        description: |-
                          clientCertSecretRef references a client certificate for mutual TLS. The value contains the
                          PEM-encoded certificate, any intermediate certificates and the private key. If the key name ends
                          in .crt, the private key can instead be stored under the matching .key name. For a Secret of
                          type kubernetes.io/tls, use the key tls.crt.
                        properties:
                          key:
                            description: key is the key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: key must be a valid Secret key (letters, digits,
                                '-', '_' and '.'), for example whsec
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the name of the Secret. The Secret
                              does not need to exist yet.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: name must be a valid Secret name (lowercase
                                letters, digits, '-' and '.'), for example ops-webhook
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                      serverName:
                        description: |-
                          serverName is sent in the TLS handshake (SNI), and the server's certificate is verified
                          against it. Defaults to the host that the operator connects to.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: serverName must be a host name without a port,
                            such as server.example.com
                          rule: self.matches('^[-A-Za-z0-9_.]+$')
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .caSecretRef
                      message: tls must have caSecretRef, clientCertSecretRef or serverName;
                        omit tls to trust the system CAs
                      reason: FieldValueRequired
                      rule: has(self.caSecretRef) || has(self.clientCertSecretRef)
                        || has(self.serverName)
                  url:
                    description: url is the HTTP or HTTPS address of the receiver.
                      Set either url or urlFrom.
                    maxLength: 2048
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: url must be an absolute http or https URL with a host
                        and without spaces or non-ASCII characters, for example https://hooks.example.com/ops
                      rule: self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme()
                        in ['http', 'https'] && url(self).getHostname() != '' && (url(self).getPort()
                        == '' || (int(url(self).getPort()) > 0 && int(url(self).getPort())
                        < 65536))
                    - message: url must not contain user information or a fragment;
                        store credentials in a Secret and use urlFrom or headers[].valueFrom
                      rule: '!self.matches(''^[^/?#]*//[^/?#]*@'') && !self.contains(''#'')'
                  urlFrom:
                    description: urlFrom reads the URL from a Secret. Use it if the
                      URL contains a credential.
                    properties:
                      secretKeyRef:
                        description: secretKeyRef references the Secret and key that
                          contain the value.
                        properties:
                          key:
                            description: key is the key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: key must be a valid Secret key (letters, digits,
                                '-', '_' and '.'), for example whsec
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the name of the Secret. The Secret
                              does not need to exist yet.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: name must be a valid Secret name (lowercase
                                letters, digits, '-' and '.'), for example ops-webhook
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                    required:
                    - secretKeyRef
                    type: object
                type: object
                x-kubernetes-validations:
                - message: exactly one of url and urlFrom must be set; use urlFrom
                    if the URL contains a credential
                  rule: has(self.url) != has(self.urlFrom)
                - message: body must be set if and only if format is Expression
                  rule: has(self.body) == (has(self.format) && self.format == 'Expression')
                - message: 'contentType must only be set together with format: Expression
                    and body'
                  rule: '!has(self.contentType) || has(self.body)'
                - message: oauth2 must not be set together with an Authorization header;
                    remove one of them
                  rule: '!has(self.oauth2) || !has(self.headers) || self.headers.all(h,
                    h.name.lowerAscii() != ''authorization'')'
            required:
            - type
            type: object
            x-kubernetes-validations:
            - message: webhook must be set when type is Webhook; specify webhook.url
                or webhook.urlFrom
              rule: self.type != 'Webhook' || has(self.webhook)
            - message: slack must be set when type is Slack; specify slack.webhookURLFrom,
                or slack.tokenFrom and slack.channel
              rule: self.type != 'Slack' || has(self.slack)
            - message: microsoftTeams must be set when type is MicrosoftTeams; specify
                microsoftTeams.urlFrom
              rule: self.type != 'MicrosoftTeams' || has(self.microsoftTeams)
            - message: pagerDuty must be set when type is PagerDuty; specify pagerDuty.routingKeyFrom
              rule: self.type != 'PagerDuty' || has(self.pagerDuty)
            - message: email must be set when type is Email; specify email.host, email.from
                and email.to
              rule: self.type != 'Email' || has(self.email)
            - message: ticket must be set when type is Ticket; specify ticket.url
                or ticket.urlFrom, ticket.body and ticket.idField
              rule: self.type != 'Ticket' || has(self.ticket)
            - message: headline and text must not be set when type is Ticket; use
                ticket.body
              rule: self.type != 'Ticket' || !has(self.headline) && !has(self.text)
            - fieldPath: .recipients
              message: recipients must only be set when type is Slack, MicrosoftTeams
                or Email; a webhook can route by data.assignee, and PagerDuty needs
                one provider per team
              rule: '!has(self.recipients) || self.type in [''Slack'', ''MicrosoftTeams'',
                ''Email'']'
            - fieldPath: .recipients
              message: recipients must be channels (#payments or C0123456789), member
                IDs (U0614TZR7), user group IDs (S0614TZR7), @here or @channel when
                type is Slack
              rule: '!has(self.recipients) || self.type != ''Slack'' || self.recipients.all(a,
                self.recipients[a].matches(''^(#[^#@\\s\\x00-\\x1f]{1,80}|[CDGSUW][A-Z0-9]{1,31}|@here|@channel)$''))'
            - fieldPath: .recipients
              message: recipients must not be channels when slack.webhookURLFrom is
                set, because an incoming webhook posts to one channel; use mentions,
                or use slack.tokenFrom
              rule: '!has(self.recipients) || self.type != ''Slack'' || !has(self.slack)
                || !has(self.slack.webhookURLFrom) || self.recipients.all(a, self.recipients[a].matches(''^[SUW@]''))'
            - fieldPath: .recipients
              message: recipients must be user principal names, such as ada@example.com,
                or Microsoft Entra object IDs when type is MicrosoftTeams
              rule: '!has(self.recipients) || self.type != ''MicrosoftTeams'' || self.recipients.all(a,
                self.recipients[a].matches(''^([-!#\\x27+^_~.0-9A-Za-z]{1,64}@[-.0-9A-Za-z]{1,48}|[0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12})$''))'
            - fieldPath: .headline
              message: headline must not be set together with text, whose first line
                is the headline
              rule: '!has(self.headline) || !has(self.text)'
            - fieldPath: .headline
              message: headline must not be set when type is Webhook; use webhook.body
              rule: '!has(self.headline) || self.type != ''Webhook'''
            - fieldPath: .recipients
              message: recipients must be email addresses without a display name,
                such as ada@example.com, when type is Email
              rule: '!has(self.recipients) || self.type != ''Email'' || self.recipients.all(a,
                self.recipients[a].matches(''^[-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+$''))'
            - fieldPath: .namespaceRecipients
              message: namespaceRecipients must only be set when type is Email, or
                Slack with slack.tokenFrom; for the other types and for an incoming
                webhook, create one provider per team
              rule: '!has(self.namespaceRecipients) || self.type == ''Email'' || self.type
                == ''Slack'' && has(self.slack) && has(self.slack.tokenFrom)'
            - fieldPath: .namespaceRecipients
              message: 'namespaceRecipients must be channels, such as #payments or
                C0123456789, when type is Slack; put mentions in recipients'
              rule: '!has(self.namespaceRecipients) || self.type != ''Slack'' || self.namespaceRecipients.all(n,
                self.namespaceRecipients[n].matches(''^(#[^#@\\s\\x00-\\x1f]{1,80}|[CDG][A-Z0-9]{1,31})$''))'
            - fieldPath: .namespaceRecipients
              message: namespaceRecipients must be email addresses without a display
                name, such as payments@example.com, when type is Email
              rule: '!has(self.namespaceRecipients) || self.type != ''Email'' || self.namespaceRecipients.all(n,
                self.namespaceRecipients[n].matches(''^[-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+$''))'
            - fieldPath: .grouping
              message: grouping must only be set when type is Slack, MicrosoftTeams
                or Email; webhooks and PagerDuty need one request per notification
              rule: '!has(self.grouping) || self.type in [''Slack'', ''MicrosoftTeams'',
                ''Email'']'
            - fieldPath: .grouping
              message: grouping must not be set when onAmbiguous is Hold, because
                one ambiguous request would hold all notifications of the group; remove
                one of the two
              rule: '!has(self.grouping) || self.onAmbiguous != ''Hold'''
            - fieldPath: .grouping.wait
              message: grouping.wait must be shorter than retry.deadline, because
                retries also wait for their group; set a shorter wait or a longer
                deadline
              rule: '!has(self.grouping) || ![self.grouping.wait, self.retry.deadline].all(d,
                (d != '''' && d.matches(''^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'')))
                || (timestamp(int(''0'' + self.grouping.wait.find(''[0-9]+w'').replace(''w'',
                '''')) * 604800 + int(''0'' + self.grouping.wait.find(''[0-9]+d'').replace(''d'',
                '''')) * 86400) + duration(''0s'' + self.grouping.wait.find(''([0-9.]+(h|m|s|ms|us|µs|ns))+$'')))
                < (timestamp(int(''0'' + self.retry.deadline.find(''[0-9]+w'').replace(''w'',
                '''')) * 604800 + int(''0'' + self.retry.deadline.find(''[0-9]+d'').replace(''d'',
                '''')) * 86400) + duration(''0s'' + self.retry.deadline.find(''([0-9.]+(h|m|s|ms|us|µs|ns))+$'')))'
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of the provider. Only the operator
              writes it.
            properties:
              conditions:
                description: |-
                  conditions contains the Ready condition. Reconciling, Stalled, ExpressionFailed,
                  QuietHoursInvalid and UpdatesSilent are present only while they are True.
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
              correction:
                description: correction records the last configuration change.
                properties:
                  generation:
                    description: generation is the last observed metadata.generation.
                    format: int64
                    minimum: 0
                    type: integer
                  retryNow:
                    description: |-
                      retryNow is the last handled value of the workitem.dev/retry-now annotation, truncated to 1024
                      bytes.
                    maxLength: 1024
                    minLength: 0
                    type: string
                  secrets:
                    description: |-
                      secrets lists the last observed Secret versions, as comma-separated name@resourceVersion pairs.
                      The operator reads Secrets only while a notification needs them.
                    maxLength: 16384
                    minLength: 0
                    type: string
                  time:
                    description: |-
                      time is when the operator last detected a change to the spec, a Secret or the
                      workitem.dev/retry-now annotation. Notifications that failed before this time are retried
                      immediately. It is omitted if the configuration has never changed.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                type: object
              guarantee:
                description: |-
                  guarantee is the delivery guarantee: EffectivelyOnce if the receiver deduplicates requests by
                  idempotency key, and AtLeastOnce otherwise.
                enum:
                - AtLeastOnce
                - EffectivelyOnce
                type: string
              observedGeneration:
                description: |-
                  observedGeneration is the last metadata.generation that the operator reconciled. It is -1 before
                  the first reconciliation.
                format: int64
                minimum: -1
                type: integer
              pause:
                description: pause is set while delivery is paused because of a response
                  from the receiver.
                properties:
                  generation:
                    description: |-
                      generation is the provider's metadata.generation at the time of the request. Changing the spec
                      ends the pause.
                    format: int64
                    minimum: 0
                    type: integer
                  message:
                    description: message describes the response and how to fix the
                      problem. It never contains credentials.
                    maxLength: 2048
                    minLength: 0
                    type: string
                  observedCorrectionTime:
                    description: |-
                      observedCorrectionTime is the time of the provider's creation or last configuration change, as
                      observed at the time of the request. A later configuration change ends the pause.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: observedCorrectionTime must be an RFC 3339 time such
                        as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                  reason:
                    description: |-
                      reason is the cause of the pause. RateLimited, Unavailable, RequestTimeout and TooEarly mean
                      that the receiver requested the pause. Redirected, Unauthorized, Forbidden, EndpointNotFound,
                      EndpointGone, RefusesAll and TimesOut mean that the provider's configuration or the receiver
                      must be fixed.
                    maxLength: 128
                    minLength: 1
                    type: string
                  scope:
                    description: |-
                      scope is DefaultRecipient if the receiver rejected only the provider's default addresses or
                      channel. Notifications for other addresses or channels are then still sent. It is omitted if the
                      pause applies to all notifications.
                    enum:
                    - DefaultRecipient
                    type: string
                  secrets:
                    description: |-
                      secrets lists the Secret versions that the request used, as comma-separated name@resourceVersion
                      pairs. Changing one of these Secrets ends the pause.
                    maxLength: 16384
                    minLength: 0
                    type: string
                  since:
                    description: since is the time of the response that caused the
                      pause.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: since must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                  until:
                    description: |-
                      until is the earliest time for the next request. It is omitted if only a configuration change
                      can end the pause.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: until must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                required:
                - reason
                type: object
              waiting:
                description: |-
                  waiting describes the backlog. It is set only after notifications have been waiting for some
                  time.
                properties:
                  notifications:
                    description: |-
                      notifications is the approximate number of waiting notifications. It is updated when the number
                      changes by more than 25%.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  since:
                    description: since is when the oldest waiting notification was
                      recorded.
                    format: date-time
                    type: string
                  until:
                    description: |-
                      until is the estimated time at which the backlog is cleared, assuming that only the rate limit
                      delays it. It is omitted if the rate limit is unknown or the backlog makes no progress.
                    format: date-time
                    type: string
                required:
                - notifications
                type: object
            type: object
            x-kubernetes-map-type: atomic
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: metadata.name must be a DNS label of at most 63 characters, without
            dots, because it is part of every idempotency key; for example ops-webhook
          rule: self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') && self.metadata.name.size()
            <= 63
    selectableFields:
    - jsonPath: .spec.type
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    workitem.dev/protected: "true"
  name: workitemclasses.workitem.dev
spec:
  group: workitem.dev
  names:
    kind: WorkItemClass
    listKind: WorkItemClassList
    plural: workitemclasses
    shortNames:
    - wic
    singular: workitemclass
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - description: The first provider to notify
      jsonPath: .spec.notify[0].providerName
      name: Notify
      type: string
    - jsonPath: .spec.timeZone
      name: Time zone
      type: string
    - jsonPath: .spec.repeatEvery
      name: Repeat
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          WorkItemClass has the providers, reminders, escalations and time zone of the items that omit
          them. It grants no access to a provider.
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
            description: |-
              spec has the values that items inherit. Editing it has the effect of the same edit to each
              active item that inherits the field.
            properties:
              escalations:
                description: |-
                  escalations lists up to 8 steps that notify additional providers while an item remains overdue.
                  The steps must be in increasing order of `after`.
                items:
                  description: EscalationStep notifies additional providers when an
                    item remains overdue.
                  properties:
                    after:
                      description: |-
                        after is the delay between the due time and this step, for example 2h or 3d. A step with 0s
                        fires at the due time. For a snoozed item, the delay is measured from snoozedUntil. The maximum
                        is 3650d.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: after must be a duration such as 2h, 3d or 1d12h,
                          without fractions of days, and either 0s or between 1ms
                          and 3650d
                        rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                          && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                          '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                          '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                          - timestamp(0)].all(d, d >= duration('1ms') && d <= duration('87600h0m0s')))
                          || ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                          && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                          '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                          '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                          - timestamp(0)].all(d, d >= duration('0s') && d <= duration('0s')))
                    notify:
                      description: notify lists the providers to notify at this step.
                        It must have 1 to 16 entries.
                      items:
                        description: NotifyTarget references a NotificationProvider
                          to notify.
                        properties:
                          providerName:
                            description: |-
                              providerName is the name of a NotificationProvider in the same namespace, for example
                              ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                              example platform/pager. The provider does not need to exist yet.
                            maxLength: 127
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: providerName must be a DNS label such as ops-webhook
                                (up to 63 lowercase letters, digits and '-', starting
                                and ending with a letter or digit), or namespace/name
                                for a shared provider, such as platform/pager
                              rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                        required:
                        - providerName
                        type: object
                      maxItems: 16
                      minItems: 1
                      type: array
                      x-kubernetes-list-map-keys:
                      - providerName
                      x-kubernetes-list-type: map
                  required:
                  - after
                  - notify
                  type: object
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: escalations must be in increasing order of after, without
                    duplicates; reorder the steps or change their after values
                  rule: self.exists(e, !(e.after != '' && e.after.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$')))
                    || [self.map(e, (timestamp(int('0' + e.after.find('[0-9]+w').replace('w',
                    '')) * 604800 + int('0' + e.after.find('[0-9]+d').replace('d',
                    '')) * 86400) + duration('0s' + e.after.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$'))))].all(l,
                    l.isSorted() && l.all(t, l.exists_one(o, o == t)))
              notify:
                description: |-
                  notify lists up to 16 providers to notify when an item becomes overdue. A name without a
                  namespace refers to the provider in the item's namespace.
                items:
                  description: NotifyTarget references a NotificationProvider to notify.
                  properties:
                    providerName:
                      description: |-
                        providerName is the name of a NotificationProvider in the same namespace, for example
                        ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                        example platform/pager. The provider does not need to exist yet.
                      maxLength: 127
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: providerName must be a DNS label such as ops-webhook
                          (up to 63 lowercase letters, digits and '-', starting and
                          ending with a letter or digit), or namespace/name for a
                          shared provider, such as platform/pager
                        rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                  required:
                  - providerName
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - providerName
                x-kubernetes-list-type: map
              reminders:
                description: reminders lists up to 8 notifications to send before
                  an item is due.
                items:
                  description: Reminder sends a notification before an item is due.
                  properties:
                    before:
                      description: |-
                        before is how long before the due time the reminder is sent, for example 30d, 2w, 36h or 1d12h. A day
                        is 24 hours. It must be between 1m and 520w. It can also be calendar months (1mo to 99mo) or years
                        (1y to 9y), which are counted in the item's time zone.
                      maxLength: 32
                      minLength: 2
                      type: string
                      x-kubernetes-validations:
                      - message: before must be a period such as 30d, 2w, 36h or 1d12h,
                          between 1m and 520w, or months or years such as 3mo or 1y
                        rule: self.matches('^(?:([1-9][0-9]?)mo|([1-9])y)$') || ((self
                          != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                          && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                          '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                          '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                          - timestamp(0)].all(d, d >= duration('1m0s') && d <= duration('87360h0m0s')))
                    notify:
                      description: |-
                        notify lists up to 16 providers that receive the reminder. Defaults to the providers in
                        spec.notify.
                      items:
                        description: NotifyTarget references a NotificationProvider
                          to notify.
                        properties:
                          providerName:
                            description: |-
                              providerName is the name of a NotificationProvider in the same namespace, for example
                              ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                              example platform/pager. The provider does not need to exist yet.
                            maxLength: 127
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: providerName must be a DNS label such as ops-webhook
                                (up to 63 lowercase letters, digits and '-', starting
                                and ending with a letter or digit), or namespace/name
                                for a shared provider, such as platform/pager
                              rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                        required:
                        - providerName
                        type: object
                      maxItems: 16
                      type: array
                      x-kubernetes-list-map-keys:
                      - providerName
                      x-kubernetes-list-type: map
                  required:
                  - before
                  type: object
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: each reminder must have a different before value; 1d and
                    24h count as the same value, as do 1y and 12mo
                  rule: 'self.exists(r, !r.before.matches(''^(?:([1-9][0-9]?)mo|([1-9])y)$'')
                    && !(r.before != '''' && r.before.matches(''^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'')))
                    || [self.map(r, r.before.endsWith(''mo'') ? timestamp(-int(r.before.find(''[0-9]+'')))
                    : r.before.endsWith(''y'') ? timestamp(-12 * int(r.before.find(''[0-9]+'')))
                    : (timestamp(int(''0'' + r.before.find(''[0-9]+w'').replace(''w'',
                    '''')) * 604800 + int(''0'' + r.before.find(''[0-9]+d'').replace(''d'',
                    '''')) * 86400) + duration(''0s'' + r.before.find(''([0-9.]+(h|m|s|ms|us|µs|ns))+$''))))].all(l,
                    l.all(t, l.exists_one(o, o == t)))'
              repeatEvery:
                description: |-
                  repeatEvery is the interval for re-notifying the most recently notified providers while an item
                  is overdue, for example 1d or 4h. It must be between 5m and 520w.
                maxLength: 32
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: repeatEvery must be a period such as 1d, 4h or 30m, between
                    5m and 520w
                  rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                    && [(timestamp(int('0' + self.find('[0-9]+w').replace('w', ''))
                    * 604800 + int('0' + self.find('[0-9]+d').replace('d', '')) *
                    86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                    - timestamp(0)].all(d, d >= duration('5m0s') && d <= duration('87360h0m0s')))
              timeZone:
                description: |-
                  timeZone is the IANA time zone of an item that has dueDate and no time zone of its own, for
                  example Europe/Berlin.
                maxLength: 64
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: timeZone must be an IANA time zone name, for example Europe/Berlin
                    or UTC
                  optionalOldSelf: true
                  rule: (oldSelf.hasValue() && oldSelf.value() == self) || !(self
                    in ['Local', 'localtime']) && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')
                    && timestamp(0).getHours(self) >= 0
            type: object
        type: object
    served: true
    storage: true
    subresources: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    workitem.dev/protected: "true"
  name: workitems.workitem.dev
spec:
  group: workitem.dev
  names:
    categories:
    - workitem-objects
    kind: WorkItem
    listKind: WorkItemList
    plural: workitems
    shortNames:
    - wi
    singular: workitem
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Open, Overdue, Completed or Cancelled
      jsonPath: .status.phase
      name: Phase
      type: string
    - description: The day of the current deadline in the item's time zone, or its
        time in UTC if it has no zone
      jsonPath: .status.due
      name: Due
      type: string
    - jsonPath: .spec.assignee
      name: Assignee
      type: string
    - description: Why the item needs attention. The Degraded condition has the remedy
      jsonPath: .status.conditions[?(@.type=="Degraded")].reason
      name: Problem
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.priority
      name: Priority
      priority: 1
      type: string
    - description: Whether all notifications of the latest occurrence were sent
      jsonPath: .status.conditions[?(@.type=="Notified")].status
      name: Notified
      priority: 1
      type: string
    - description: The due time of the current deadline
      jsonPath: .status.history.observed.dueTime
      name: Due time
      priority: 1
      type: string
    - description: The due time that applies instead of spec.dueTime after a renewal
        or rescheduling
      jsonPath: .status.rescheduledDueTime
      name: Rescheduled
      priority: 1
      type: string
    - description: The end of the latest snooze
      jsonPath: .spec.snoozedUntil
      name: Snoozed until
      priority: 1
      type: string
    - description: The acknowledgement that currently applies
      jsonPath: .status.conditions[?(@.type=="Acknowledged")].message
      name: Acknowledged
      priority: 1
      type: string
    - jsonPath: .spec.title
      name: Title
      priority: 1
      type: string
    - description: The WorkItemClass from which the item inherits
      jsonPath: .status.inherited.className
      name: Class
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          WorkItem is a task with a due time. When the due time passes, the operator notifies the
          configured providers and escalates while the item remains overdue.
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
            description: spec defines the task, its due time and the providers to
              notify.
            properties:
              acknowledgement:
                description: |-
                  acknowledgement records that a user is working on the item. While it applies, reminders, repeats
                  and further escalation steps are suppressed. Omit it from manifests in Git so that reapplying
                  them does not overwrite it.
                properties:
                  by:
                    description: by is the user who acknowledged the item. The maximum
                      length is 253 characters.
                    maxLength: 253
                    minLength: 0
                    type: string
                    x-kubernetes-validations:
                    - message: by must not contain control characters; remove them
                      rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                  dueTime:
                    description: |-
                      dueTime is the item's due time when the item was acknowledged, in RFC 3339 format with
                      whole seconds. An acknowledgement given before the item is due applies only to this due time, so
                      reminders resume if the item is rescheduled.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                  linkUser:
                    description: linkUser describes the user of an answer link. Only
                      the answer page sets it.
                    minProperties: 1
                    properties:
                      name:
                        description: name is the name that the user entered. The maximum
                          length is 100 characters.
                        maxLength: 100
                        minLength: 1
                        type: string
                      recipient:
                        description: recipient is the address or channel to which
                          the link was sent, if the history has it.
                        maxLength: 320
                        minLength: 1
                        type: string
                    type: object
                  note:
                    description: note is a free-form comment. The maximum length is
                      4096 characters.
                    maxLength: 4096
                    minLength: 0
                    type: string
                    x-kubernetes-validations:
                    - message: note must not contain control characters other than
                        tab, newline and carriage return; remove them
                      rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                  occurrence:
                    description: |-
                      occurrence is the occurrence that the acknowledgement applies to. Use status.occurrence for an
                      overdue item, and status.occurrence plus 1 for an item that is not due yet.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  phase:
                    description: |-
                      phase is the phase of the item when the user acknowledged it: Open or Overdue. The
                      acknowledgement applies only in that phase. Defaults to the phase in which the operator first
                      observes the acknowledgement. A modified acknowledgement is treated as a new one.
                    enum:
                    - Open
                    - Overdue
                    - Completed
                    - Cancelled
                    type: string
                    x-kubernetes-validations:
                    - message: phase must be Open or Overdue; a completed or cancelled
                        item cannot be acknowledged
                      rule: self in ['Open', 'Overdue']
                  time:
                    description: |-
                      time is when the item was acknowledged, in RFC 3339 format with whole seconds. It is
                      informational and does not affect how long the acknowledgement applies.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                  uid:
                    description: |-
                      uid is the metadata.uid of the acknowledged item. A copy has a different UID, so the
                      acknowledgement does not apply to it. It does apply to an item that was restored with its status.
                    maxLength: 64
                    minLength: 1
                    type: string
                  until:
                    description: |-
                      until is when the acknowledgement expires, in RFC 3339 format with whole seconds. If omitted,
                      the acknowledgement of an overdue item lasts for 24 hours, and that of an open item until it is due.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: until must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                required:
                - occurrence
                type: object
                x-kubernetes-map-type: atomic
              allDay:
                description: |-
                  allDay means that the work is on time until the day of dueTime ends. That day is shown without
                  a time, and is the one in timeZone, or else in renewal.timeZone or UTC. The item still notifies
                  and enters the Overdue phase at dueTime, and notifies once more if the day ends unfinished.
                type: boolean
              assignee:
                description: |-
                  assignee is the user or team responsible for the item. Notifications include it, and Slack,
                  MicrosoftTeams and Email providers can route by it with spec.recipients. Changing it ends the
                  acknowledgement and, after a reminder or while the item is overdue, notifies the new recipient.
                  The maximum length is 253 characters.
                maxLength: 253
                minLength: 0
                type: string
                x-kubernetes-validations:
                - message: assignee must not contain control characters; remove them
                  rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                - message: assignee must not contain the Unicode replacement character
                    (U+FFFD); save the file as UTF-8
                  optionalOldSelf: true
                  rule: '!self.contains(''\ufffd'') || (oldSelf.hasValue() && oldSelf.value()
                    == self)'
              className:
                description: |-
                  className is the WorkItemClass that supplies notify, reminders, repeatEvery and escalations if the
                  item omits them, and the time zone of a dueDate. An item without className and without notify gets
                  the class in its namespace's annotation workitem.dev/class, or else the class named default.
                maxLength: 253
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: className must be the name of a WorkItemClass, in lowercase
                    letters, digits, '-' and '.'
                  rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
              completion:
                description: |-
                  completion records who completed the item and when. Set it together with state: Completed. Omit
                  it from manifests in Git so that reapplying them does not overwrite it.
                minProperties: 1
                properties:
                  by:
                    description: by is the user who completed the item. The maximum
                      length is 253 characters.
                    maxLength: 253
                    minLength: 0
                    type: string
                    x-kubernetes-validations:
                    - message: by must not contain control characters; remove them
                      rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                  dueDate:
                    description: dueDate is the completed due day, in place of dueTime.
                      If both are set, the later one counts.
                    maxLength: 64
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: dueDate must be a day that exists, written as 2027-03-01,
                        from 1971 to 9998; for a time of day, use dueTime
                      rule: self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))(T00:00:00Z)?$')
                        && [int(self.substring(0, 4))].all(y, y > 1970 && y < 9999
                        && (!self.contains('-02-29') || y % 4 == 0 && (y % 100 !=
                        0 || y % 400 == 0)))
                  dueTime:
                    description: |-
                      dueTime is the item's due time when the item was completed, in RFC 3339 format with whole
                      seconds. If the due time moves past this time, the item becomes active again even though
                      spec.state is Completed.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                  linkUser:
                    description: linkUser describes the user of an answer link. Only
                      the answer page sets it.
                    minProperties: 1
                    properties:
                      name:
                        description: name is the name that the user entered. The maximum
                          length is 100 characters.
                        maxLength: 100
                        minLength: 1
                        type: string
                      recipient:
                        description: recipient is the address or channel to which
                          the link was sent, if the history has it.
                        maxLength: 320
                        minLength: 1
                        type: string
                    type: object
                  note:
                    description: |-
                      note is a free-form comment, for example a certificate serial number. The maximum length is 4096
                      characters.
                    maxLength: 4096
                    minLength: 0
                    type: string
                    x-kubernetes-validations:
                    - message: note must not contain control characters other than
                        tab, newline and carriage return; remove them
                      rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                  time:
                    description: |-
                      time is when the item was completed, in RFC 3339 format with whole seconds. It is informational
                      and does not affect the item's phase.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                type: object
                x-kubernetes-map-type: atomic
              description:
                description: |-
                  description contains the details of the task. The maximum length is 4096 characters.
                  Notifications include it, truncated if the payload would exceed 20 kB.
                maxLength: 4096
                minLength: 0
                type: string
                x-kubernetes-validations:
                - message: description must not contain control characters other than
                    tab, newline and carriage return; remove them
                  rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                - message: description must not contain the Unicode replacement character
                    (U+FFFD); save the file as UTF-8
                  optionalOldSelf: true
                  rule: '!self.contains(''\ufffd'') || (oldSelf.hasValue() && oldSelf.value()
                    == self)'
              dueDate:
                description: |-
                  dueDate is the day on which the item is due, for example 2027-03-01. It means the same as allDay
                  with a dueTime of 09:00 on that day. Set either dueDate or dueTime.
                maxLength: 64
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: dueDate must be a day that exists, written as 2027-03-01,
                    from 1971 to 9998; for a time of day, use dueTime
                  rule: self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))(T00:00:00Z)?$')
                    && [int(self.substring(0, 4))].all(y, y > 1970 && y < 9999 &&
                    (!self.contains('-02-29') || y % 4 == 0 && (y % 100 != 0 || y
                    % 400 == 0)))
              dueTime:
                description: |-
                  dueTime is when the item becomes overdue, in RFC 3339 format with whole seconds, for example
                  2026-12-01T09:00:00Z. Without it or dueDate, the item never becomes overdue. Moving either into the
                  future returns an overdue item to the Open phase.
                maxLength: 64
                type: string
                x-kubernetes-validations:
                - message: dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                    or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                    a time zone and a year from 1970 to 9999
                  messageExpression: 'self.matches(''^[0-9]{4}-[0-9]{2}-[0-9]{2}$'')
                    ? ''dueTime is missing the time of day; for a whole day, use dueDate:
                    '' + self : self.matches(''^[0-9]{4}-[0-9]{2}-[0-9]{2} '') ? ''dueTime
                    has a space between the date and the time; use T as the separator,
                    as in 2026-12-01T09:00:00Z'' : self.matches(''T[0-9:.]+[+-][0-9]{4}$'')
                    ? ''dueTime is missing the colon in its UTC offset; use '' + self.substring(0,
                    self.size() - 2) + '':'' + self.substring(self.size() - 2) : self.matches(''T[0-9:.]+$'')
                    ? ''dueTime is missing the time zone; add Z for UTC, or an offset
                    such as +01:00'' : self.matches(''^[0-9]{4}-[0-9]{2}-[0-9]{2}T'')
                    && !(self.matches(''^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T'')
                    && (!self.matches(''^[0-9]{4}-02-29'') || int(self.substring(0,
                    4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0,
                    4)) % 400 == 0))) ? ''dueTime is not a valid calendar date: ''
                    + self.substring(0, 10) : ''dueTime must be an RFC 3339 time such
                    as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00, with a T
                    separator, whole seconds, a time zone and a year from 1970 to
                    9999'''
                  rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                    && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') && timestamp(self)
                    <= timestamp('9999-12-31T23:59:59Z') && self.matches('T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]')
                    && self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T')
                    && (!self.matches('^[0-9]{4}-02-29') || int(self.substring(0,
                    4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0,
                    4)) % 400 == 0))
              escalations:
                description: |-
                  escalations lists up to 8 steps that notify additional providers while the item remains overdue.
                  The steps must be in increasing order of `after`. Defaults to those of the item's class. An empty
                  list means none.
                items:
                  description: EscalationStep notifies additional providers when an
                    item remains overdue.
                  properties:
                    after:
                      description: |-
                        after is the delay between the due time and this step, for example 2h or 3d. A step with 0s
                        fires at the due time. For a snoozed item, the delay is measured from snoozedUntil. The maximum
                        is 3650d.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: after must be a duration such as 2h, 3d or 1d12h,
                          without fractions of days, and either 0s or between 1ms
                          and 3650d
                        rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                          && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                          '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                          '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                          - timestamp(0)].all(d, d >= duration('1ms') && d <= duration('87600h0m0s')))
                          || ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                          && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                          '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                          '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                          - timestamp(0)].all(d, d >= duration('0s') && d <= duration('0s')))
                    notify:
                      description: notify lists the providers to notify at this step.
                        It must have 1 to 16 entries.
                      items:
                        description: NotifyTarget references a NotificationProvider
                          to notify.
                        properties:
                          providerName:
                            description: |-
                              providerName is the name of a NotificationProvider in the same namespace, for example
                              ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                              example platform/pager. The provider does not need to exist yet.
                            maxLength: 127
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: providerName must be a DNS label such as ops-webhook
                                (up to 63 lowercase letters, digits and '-', starting
                                and ending with a letter or digit), or namespace/name
                                for a shared provider, such as platform/pager
                              rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                        required:
                        - providerName
                        type: object
                      maxItems: 16
                      minItems: 1
                      type: array
                      x-kubernetes-list-map-keys:
                      - providerName
                      x-kubernetes-list-type: map
                  required:
                  - after
                  - notify
                  type: object
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: escalations must be in increasing order of after, without
                    duplicates; reorder the steps or change their after values
                  rule: self.exists(e, !(e.after != '' && e.after.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$')))
                    || [self.map(e, (timestamp(int('0' + e.after.find('[0-9]+w').replace('w',
                    '')) * 604800 + int('0' + e.after.find('[0-9]+d').replace('d',
                    '')) * 86400) + duration('0s' + e.after.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$'))))].all(l,
                    l.isSorted() && l.all(t, l.exists_one(o, o == t)))
              lastAction:
                description: |-
                  lastAction records who last cancelled, snoozed, reopened, assigned or rescheduled the item.
                  Set it together with the change that it describes. Omit it from manifests in Git.
                properties:
                  assignee:
                    description: |-
                      assignee is the value of spec.assignee after an Assigned action, or after a Rescheduled action
                      that also changed it. The assignment is attributed to the user only if the two match.
                      The maximum length is 253 characters.
                    maxLength: 253
                    minLength: 0
                    type: string
                  by:
                    description: by is the user who took the action. The maximum length
                      is 253 characters.
                    maxLength: 253
                    minLength: 0
                    type: string
                    x-kubernetes-validations:
                    - message: by must not contain control characters; remove them
                      rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                  dueTime:
                    description: dueTime is the item's due time after the action,
                      in RFC 3339 format with whole seconds.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                  linkUser:
                    description: linkUser describes the user of an answer link. Only
                      the answer page sets it.
                    minProperties: 1
                    properties:
                      name:
                        description: name is the name that the user entered. The maximum
                          length is 100 characters.
                        maxLength: 100
                        minLength: 1
                        type: string
                      recipient:
                        description: recipient is the address or channel to which
                          the link was sent, if the history has it.
                        maxLength: 320
                        minLength: 1
                        type: string
                    type: object
                  note:
                    description: note is a free-form comment, for example a reason.
                      The maximum length is 4096 characters.
                    maxLength: 4096
                    minLength: 0
                    type: string
                    x-kubernetes-validations:
                    - message: note must not contain control characters other than
                        tab, newline and carriage return; remove them
                      rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                  time:
                    description: time is when the user took the action, in RFC 3339
                      format with whole seconds.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                  type:
                    description: type is Cancelled, Snoozed, Reopened, Assigned or
                      Rescheduled.
                    enum:
                    - Acknowledged
                    - Completed
                    - Cancelled
                    - Snoozed
                    - Reopened
                    - Assigned
                    - Rescheduled
                    - Edited
                    type: string
                    x-kubernetes-validations:
                    - message: type must be Cancelled, Snoozed, Reopened, Assigned
                        or Rescheduled; use spec.completion or spec.acknowledgement
                        for other actions
                      rule: self in ['Cancelled', 'Snoozed', 'Reopened', 'Assigned',
                        'Rescheduled']
                  until:
                    description: |-
                      until is the value of spec.snoozedUntil after a Snoozed or Reopened action, in RFC 3339 format
                      with whole seconds. The action is recorded only if the two match.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: until must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                required:
                - type
                type: object
                x-kubernetes-map-type: atomic
              links:
                description: links lists up to 8 related pages, such as a runbook.
                  Notifications include them.
                items:
                  description: Link is a web page related to an item, such as a runbook.
                  properties:
                    title:
                      description: |-
                        title is the link text, for example Runbook. Defaults to the URL. The maximum length is 128
                        characters.
                      maxLength: 128
                      minLength: 0
                      type: string
                      x-kubernetes-validations:
                      - message: title must not contain control characters; remove
                          them
                        rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                      - message: title must not contain the Unicode replacement character
                          (U+FFFD); save the file as UTF-8
                        rule: '!self.contains(''\ufffd'')'
                    url:
                      description: url is the HTTP or HTTPS address of the page. The
                        maximum length is 1024 characters.
                      maxLength: 1024
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: url must be an http or https URL without spaces or
                          non-ASCII characters, for example https://wiki.example.com/certs
                        rule: self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme()
                          in ['http', 'https'] && url(self).getHostname() != ''
                  required:
                  - url
                  type: object
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              notify:
                description: |-
                  notify lists up to 16 providers to notify when the item becomes overdue. Defaults to those of the
                  item's class. An empty list means none.
                items:
                  description: NotifyTarget references a NotificationProvider to notify.
                  properties:
                    providerName:
                      description: |-
                        providerName is the name of a NotificationProvider in the same namespace, for example
                        ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                        example platform/pager. The provider does not need to exist yet.
                      maxLength: 127
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: providerName must be a DNS label such as ops-webhook
                          (up to 63 lowercase letters, digits and '-', starting and
                          ending with a letter or digit), or namespace/name for a
                          shared provider, such as platform/pager
                        rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                  required:
                  - providerName
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: notify must not name a provider twice
                  rule: self.all(a, self.exists_one(b, b.providerName == a.providerName))
              priority:
                default: Normal
                description: |-
                  priority is Low, Normal, High or Critical. Defaults to Normal. When several notifications are
                  queued for one provider, higher priorities are sent first.
                enum:
                - Low
                - Normal
                - High
                - Critical
                type: string
              recentActions:
                description: |-
                  recentActions lists the latest 16 actions that users took with the kubectl plugin or on a page,
                  oldest first. The operator copies them to the history. Omit it from manifests in Git.
                items:
                  description: |-
                    RecentAction is the record of a user action, which is written together with that action.
                    Adding a record does not take the action.
                  properties:
                    assignee:
                      description: assignee is the assignee after an Assigned action.
                        It is omitted if the assignee was removed.
                      maxLength: 253
                      minLength: 1
                      type: string
                    by:
                      description: by is the user who took the action. The maximum
                        length is 253 characters.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: by must not contain control characters; remove them
                        rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                    completedDueTime:
                      description: completedDueTime is the due time that a Completed
                        action names, if that is not dueTime.
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: completedDueTime must be a UTC time such as 2026-12-01T09:00:00Z,
                          with whole seconds and a year from 1970 to 9999
                        rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z$')
                          && timestamp(self) >= timestamp('1970-01-01T00:00:00Z')
                    dueTime:
                      description: dueTime is the item's due time before the action.
                        It is omitted if the item had none.
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: dueTime must be a UTC time such as 2026-12-01T09:00:00Z,
                          with whole seconds and a year from 1970 to 9999
                        rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z$')
                          && timestamp(self) >= timestamp('1970-01-01T00:00:00Z')
                    linkUser:
                      description: linkUser describes the user of an answer link.
                        Only the answer page sets it.
                      minProperties: 1
                      properties:
                        name:
                          description: name is the name that the user entered. The
                            maximum length is 100 characters.
                          maxLength: 100
                          minLength: 1
                          type: string
                        recipient:
                          description: recipient is the address or channel to which
                            the link was sent, if the history has it.
                          maxLength: 320
                          minLength: 1
                          type: string
                      type: object
                    newDueTime:
                      description: newDueTime is the item's due time after the action,
                        if that has changed it.
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: newDueTime must be a UTC time such as 2026-12-01T09:00:00Z,
                          with whole seconds and a year from 1970 to 9999
                        rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z$')
                          && timestamp(self) >= timestamp('1970-01-01T00:00:00Z')
                    note:
                      description: note is the user's comment, or what an edit has
                        changed. The maximum length is 2102 characters.
                      maxLength: 2102
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: note must not contain control characters other than
                          tab, newline and carriage return; remove them
                        rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                    number:
                      description: number counts the item's records, starting at 1.
                      format: int32
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    previousSnoozedUntil:
                      description: |-
                        previousSnoozedUntil is the value of spec.snoozedUntil that undoing a Completed or Snoozed action
                        restores. It may have passed, because escalations count from the end of a snooze.
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: previousSnoozedUntil must be a UTC time such as 2026-12-01T09:00:00Z,
                          with whole seconds and a year from 1970 to 9999
                        rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z$')
                          && timestamp(self) >= timestamp('1970-01-01T00:00:00Z')
                    submission:
                      description: |-
                        submission identifies the form that was submitted, so that a page recognizes it if it arrives
                        again. The plugin omits it.
                      maxLength: 64
                      minLength: 1
                      type: string
                    time:
                      description: time is when the user took the action.
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: time must be a UTC time such as 2026-12-01T09:00:00Z,
                          with whole seconds and a year from 1970 to 9999
                        rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z$')
                          && timestamp(self) >= timestamp('1970-01-01T00:00:00Z')
                    type:
                      description: type is Acknowledged, Completed, Cancelled, Snoozed,
                        Reopened, Assigned, Rescheduled or Edited.
                      enum:
                      - Acknowledged
                      - Completed
                      - Cancelled
                      - Snoozed
                      - Reopened
                      - Assigned
                      - Rescheduled
                      - Edited
                      type: string
                    until:
                      description: until is when a snooze or an acknowledgement ends.
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: until must be a UTC time such as 2026-12-01T09:00:00Z,
                          with whole seconds and a year from 1970 to 9999
                        rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z$')
                          && timestamp(self) >= timestamp('1970-01-01T00:00:00Z')
                  required:
                  - number
                  - type
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: recentActions must be in increasing order of number, without
                    duplicates
                  rule: '[self.map(a, a.number)].all(l, l.isSorted() && l.all(n, l.indexOf(n)
                    == l.lastIndexOf(n)))'
              reminders:
                description: |-
                  reminders lists up to 8 notifications to send before dueTime. If several reminders are due at
                  once, only the latest is sent. Defaults to those of the item's class. An empty list means none.
                items:
                  description: Reminder sends a notification before an item is due.
                  properties:
                    before:
                      description: |-
                        before is how long before the due time the reminder is sent, for example 30d, 2w, 36h or 1d12h. A day
                        is 24 hours. It must be between 1m and 520w. It can also be calendar months (1mo to 99mo) or years
                        (1y to 9y), which are counted in the item's time zone.
                      maxLength: 32
                      minLength: 2
                      type: string
                      x-kubernetes-validations:
                      - message: before must be a period such as 30d, 2w, 36h or 1d12h,
                          between 1m and 520w, or months or years such as 3mo or 1y
                        rule: self.matches('^(?:([1-9][0-9]?)mo|([1-9])y)$') || ((self
                          != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                          && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                          '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                          '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                          - timestamp(0)].all(d, d >= duration('1m0s') && d <= duration('87360h0m0s')))
                    notify:
                      description: |-
                        notify lists up to 16 providers that receive the reminder. Defaults to the providers in
                        spec.notify.
                      items:
                        description: NotifyTarget references a NotificationProvider
                          to notify.
                        properties:
                          providerName:
                            description: |-
                              providerName is the name of a NotificationProvider in the same namespace, for example
                              ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                              example platform/pager. The provider does not need to exist yet.
                            maxLength: 127
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: providerName must be a DNS label such as ops-webhook
                                (up to 63 lowercase letters, digits and '-', starting
                                and ending with a letter or digit), or namespace/name
                                for a shared provider, such as platform/pager
                              rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                        required:
                        - providerName
                        type: object
                      maxItems: 16
                      type: array
                      x-kubernetes-list-map-keys:
                      - providerName
                      x-kubernetes-list-type: map
                  required:
                  - before
                  type: object
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: each reminder must have a different before value; 1d and
                    24h count as the same value, as do 1y and 12mo
                  rule: 'self.exists(r, !r.before.matches(''^(?:([1-9][0-9]?)mo|([1-9])y)$'')
                    && !(r.before != '''' && r.before.matches(''^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'')))
                    || [self.map(r, r.before.endsWith(''mo'') ? timestamp(-int(r.before.find(''[0-9]+'')))
                    : r.before.endsWith(''y'') ? timestamp(-12 * int(r.before.find(''[0-9]+'')))
                    : (timestamp(int(''0'' + r.before.find(''[0-9]+w'').replace(''w'',
                    '''')) * 604800 + int(''0'' + r.before.find(''[0-9]+d'').replace(''d'',
                    '''')) * 86400) + duration(''0s'' + r.before.find(''([0-9.]+(h|m|s|ms|us|µs|ns))+$''))))].all(l,
                    l.all(t, l.exists_one(o, o == t)))'
              renewal:
                description: |-
                  renewal supplies the next due time when a user completes the item with the kubectl plugin, on
                  the answer page or on the team board. The operator does not renew an item by itself.
                properties:
                  every:
                    description: every is the interval in years, months, weeks or
                      days, for example 1y, 3mo, 2w or 90d.
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: every must be whole days, weeks, months or years, such
                        as 90d, 2w, 3mo or 1y, and at most 9999d or 999 months or
                        years
                      rule: (self.matches('^(?:([1-9][0-9]{0,2})mo|([1-9][0-9]{0,2})y)$')
                        || (self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                        && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                        '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                        '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))].all(t,
                        t >= timestamp(86400) && t <= timestamp(9999 * 86400) && t
                        == timestamp(int(t) / 86400 * 86400)))
                  from:
                    description: from is DueTime or Completion. Defaults to DueTime.
                    enum:
                    - DueTime
                    - Completion
                    type: string
                  timeZone:
                    description: |-
                      timeZone is the IANA time zone in which days and months are counted, for example Europe/Berlin.
                      Defaults to spec.timeZone or the inherited zone, or else to that of the item's import. Without any,
                      days count in UTC. If that gives another day than the user's zone, the user has to enter the day.
                    maxLength: 64
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: timeZone must be an IANA time zone name, for example
                        Europe/Berlin or UTC
                      optionalOldSelf: true
                      rule: (oldSelf.hasValue() && oldSelf.value() == self) || !(self
                        in ['Local', 'localtime']) && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')
                        && timestamp(0).getHours(self) >= 0
                required:
                - every
                type: object
                x-kubernetes-map-type: atomic
              repeatEvery:
                description: |-
                  repeatEvery is the interval for re-notifying the most recently notified providers while the item
                  is overdue, for example 1d or 4h. Intervals are measured from
                  the time the item became overdue. It must be between 5m and 520w. A repeat to PagerDuty
                  triggers the same incident again, unless the operator acknowledged that incident.
                maxLength: 32
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: repeatEvery must be a period such as 1d, 4h or 30m, between
                    5m and 520w
                  rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                    && [(timestamp(int('0' + self.find('[0-9]+w').replace('w', ''))
                    * 604800 + int('0' + self.find('[0-9]+d').replace('d', '')) *
                    86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                    - timestamp(0)].all(d, d >= duration('5m0s') && d <= duration('87360h0m0s')))
              rescheduled:
                description: |-
                  rescheduled replaces dueTime or dueDate after a user has renewed or rescheduled the item. It stops
                  applying when that field changes, except to a time that was already completed. Omit it from
                  manifests in Git so that reapplying them does not overwrite it.
                properties:
                  dueDate:
                    description: dueDate is the new due day, in place of dueTime.
                      It means 09:00 in the item's time zone.
                    maxLength: 64
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: dueDate must be a day that exists, written as 2027-03-01,
                        from 1971 to 9998; for a time of day, use dueTime
                      rule: self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))(T00:00:00Z)?$')
                        && [int(self.substring(0, 4))].all(y, y > 1970 && y < 9999
                        && (!self.contains('-02-29') || y % 4 == 0 && (y % 100 !=
                        0 || y % 400 == 0)))
                  dueTime:
                    description: dueTime is the new due time, in RFC 3339 format with
                      whole seconds.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                  replaces:
                    description: replaces is the value of spec.dueTime when the new
                      due time was set. Omit it if there was none.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: replaces must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                  replacesDate:
                    description: replacesDate is the value of spec.dueDate when the
                      new due time was set, in place of replaces.
                    maxLength: 64
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: replacesDate must be a day that exists, written as
                        2027-03-01, from 1971 to 9998; for a time of day, use replaces
                      rule: self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))(T00:00:00Z)?$')
                        && [int(self.substring(0, 4))].all(y, y > 1970 && y < 9999
                        && (!self.contains('-02-29') || y % 4 == 0 && (y % 100 !=
                        0 || y % 400 == 0)))
                  time:
                    description: time is when the new due time was set. A completion
                      with a later time is not part of a renewal.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                type: object
                x-kubernetes-map-type: atomic
                x-kubernetes-validations:
                - message: exactly one of dueTime and dueDate must be set; in a merge
                    patch, set the other to null
                  rule: has(self.dueTime) != has(self.dueDate)
                - message: replaces and replacesDate must not both be set; in a merge
                    patch, set one to null
                  rule: '!has(self.replaces) || !has(self.replacesDate)'
              snoozedUntil:
                description: |-
                  snoozedUntil snoozes the item until the given time, in RFC 3339 format with whole seconds. The
                  item becomes overdue at the later of dueTime and snoozedUntil, and notifications are suppressed
                  during the snooze. The snooze lapses if the item gets another deadline. Omit it from manifests in
                  Git so that reapplying them does not overwrite it.
                maxLength: 64
                type: string
                x-kubernetes-validations:
                - message: snoozedUntil must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                    or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                    a time zone and a year from 1970 to 9999
                  messageExpression: 'self.matches(''^[0-9]{4}-[0-9]{2}-[0-9]{2}$'')
                    ? ''snoozedUntil is missing the time of day; use '' + self + ''T09:00:00Z''
                    : self.matches(''^[0-9]{4}-[0-9]{2}-[0-9]{2} '') ? ''snoozedUntil
                    has a space between the date and the time; use T as the separator,
                    as in 2026-12-01T09:00:00Z'' : self.matches(''T[0-9:.]+[+-][0-9]{4}$'')
                    ? ''snoozedUntil is missing the colon in its UTC offset; use ''
                    + self.substring(0, self.size() - 2) + '':'' + self.substring(self.size()
                    - 2) : self.matches(''T[0-9:.]+$'') ? ''snoozedUntil is missing
                    the time zone; add Z for UTC, or an offset such as +01:00'' :
                    self.matches(''^[0-9]{4}-[0-9]{2}-[0-9]{2}T'') && !(self.matches(''^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T'')
                    && (!self.matches(''^[0-9]{4}-02-29'') || int(self.substring(0,
                    4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0,
                    4)) % 400 == 0))) ? ''snoozedUntil is not a valid calendar date:
                    '' + self.substring(0, 10) : ''snoozedUntil must be an RFC 3339
                    time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00,
                    with a T separator, whole seconds, a time zone and a year from
                    1970 to 9999'''
                  rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                    && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') && timestamp(self)
                    <= timestamp('9999-12-31T23:59:59Z') && self.matches('T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]')
                    && self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T')
                    && (!self.matches('^[0-9]{4}-02-29') || int(self.substring(0,
                    4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0,
                    4)) % 400 == 0))
              state:
                default: Active
                description: |-
                  state is the desired state: Active, Completed or Cancelled. Defaults to Active. Completing or
                  cancelling an item stops its undelivered notifications. It holds for the current deadline: to
                  reopen the item, set state to Active, or give it another dueTime that is later or still ahead.
                enum:
                - Active
                - Completed
                - Cancelled
                type: string
              timeZone:
                description: |-
                  timeZone is the IANA time zone in which the item's days are shown, entered and counted, for
                  example Australia/Sydney. It does not change the instant of dueTime. With dueDate, it defaults to
                  renewal.timeZone, the namespace's annotation workitem.dev/time-zone, the class's time zone or UTC.
                maxLength: 64
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: timeZone must be an IANA time zone name, for example Europe/Berlin
                    or UTC
                  optionalOldSelf: true
                  rule: (oldSelf.hasValue() && oldSelf.value() == self) || !(self
                    in ['Local', 'localtime']) && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')
                    && timestamp(0).getHours(self) >= 0
              title:
                description: |-
                  title is a one-line summary of the task, included in notifications. It must be 1 to 256
                  characters long.
                maxLength: 256
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: title must not contain control characters other than tab,
                    newline and carriage return; remove them
                  rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                - message: title must not contain the Unicode replacement character
                    (U+FFFD); save the file as UTF-8
                  optionalOldSelf: true
                  rule: '!self.contains(''\ufffd'') || (oldSelf.hasValue() && oldSelf.value()
                    == self)'
            required:
            - title
            type: object
            x-kubernetes-validations:
            - message: dueDate and dueTime must not both be set; remove one from the
                manifest, or from the stored item by patching it to null
              rule: '!has(self.dueDate) || !has(self.dueTime)'
            - message: allDay must not be false with dueDate; remove allDay, or use
                dueTime for a time of day
              rule: '!has(self.dueDate) || !has(self.allDay) || self.allDay'
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of the item. Only the operator
              writes it.
            properties:
              acknowledgedPhase:
                description: |-
                  acknowledgedPhase is the phase in which the operator first observed an acknowledgement that does
                  not specify a phase.
                enum:
                - Open
                - Overdue
                - Completed
                - Cancelled
                type: string
              acknowledgementDigest:
                description: |-
                  acknowledgementDigest identifies the acknowledgement that acknowledgedPhase refers to. Its
                  format is `sha256:` followed by 64 lowercase hexadecimal digits.
                maxLength: 71
                minLength: 71
                type: string
              acknowledgementEnd:
                description: acknowledgementEnd is when an overdue item's acknowledgement
                  expires, if that has no until.
                properties:
                  record:
                    description: record identifies the acknowledgement.
                    maxLength: 71
                    minLength: 1
                    type: string
                  time:
                    description: time is 24 hours after the acknowledgement began
                      to apply.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                required:
                - record
                - time
                type: object
              assignee:
                description: assignee is the last value of spec.assignee that the
                  operator observed.
                maxLength: 253
                minLength: 1
                type: string
              cancelledDueTime:
                description: |-
                  cancelledDueTime is the item's due time when the operator last observed the item as
                  cancelled. It is omitted unless the item is cancelled.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: cancelledDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              completedDueTime:
                description: |-
                  completedDueTime is the item's due time when the operator last observed the item as
                  completed. It is omitted unless the item is completed.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: completedDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              conditions:
                description: |-
                  conditions contains the Ready, Overdue and Notified conditions. Acknowledged, Reconciling,
                  Stalled, ProviderMissing, IncidentUnresolved, DeletionResolveMissing, DueTimeDropped,
                  Misleading, Degraded and Finished are present only while they are True.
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
              dayEndTime:
                description: |-
                  dayEndTime is when the day of an overdue all-day item ends, and a repeat says that it was missed. It
                  is omitted once that has happened.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: dayEndTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              deadline:
                description: |-
                  deadline distinguishes the item's current deadline from earlier ones, so that each gets its own
                  thread and ticket. It increases when the next deadline begins, for example with a renewal. An
                  omitted value means 1.
                format: int32
                maximum: 2147483647
                minimum: 1
                type: integer
              due:
                description: |-
                  due is the current deadline for display: its day in the item's time zone, such as 2027-03-01. For
                  an item that has no time zone and is not an all-day item, it is the time in UTC.
                maxLength: 32
                minLength: 1
                type: string
              endedAcknowledgementDigest:
                description: |-
                  endedAcknowledgementDigest identifies an acknowledgement that no longer applies because the item
                  was reassigned. It has the same format as acknowledgementDigest.
                maxLength: 71
                minLength: 71
                type: string
              escalationLevel:
                description: escalationLevel is the number of escalation steps that
                  have fired in the latest occurrence.
                format: int32
                maximum: 8
                minimum: 0
                type: integer
              history:
                description: history contains the latest deadlines, user actions and
                  notifications.
                properties:
                  actions:
                    description: actions lists the latest 32 user actions, oldest
                      first.
                    items:
                      description: ActionRecord is a user action in the history of
                        an item.
                      properties:
                        assignee:
                          description: assignee is the assignee after an Assigned
                            action. It is omitted if the assignee was removed.
                          maxLength: 253
                          minLength: 1
                          type: string
                        by:
                          description: |-
                            by is the user who took the action. It is omitted if the change did not name one, as when a
                            manifest is applied.
                          maxLength: 253
                          minLength: 1
                          type: string
                        dueTime:
                          description: dueTime is the deadline that the action applied
                            to. For Rescheduled, it is the previous one.
                          format: date-time
                          type: string
                          x-kubernetes-validations:
                          - message: dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                            rule: self.getFullYear() >= 1970 && self.getFullYear()
                              <= 9999
                        linkUser:
                          description: linkUser describes the user of an answer link.
                            Only the answer page sets it.
                          minProperties: 1
                          properties:
                            name:
                              description: name is the name that the user entered.
                                The maximum length is 100 characters.
                              maxLength: 100
                              minLength: 1
                              type: string
                            recipient:
                              description: recipient is the address or channel to
                                which the link was sent, if the history has it.
                              maxLength: 320
                              minLength: 1
                              type: string
                          type: object
                        missedBefore:
                          description: |-
                            missedBefore is the number of actions before this one that left spec.recentActions before the
                            operator could record them.
                          format: int32
                          maximum: 2147483647
                          minimum: 1
                          type: integer
                        newDueTime:
                          description: newDueTime is the deadline after a Rescheduled
                            action. It is omitted if the deadline was removed.
                          format: date-time
                          type: string
                          x-kubernetes-validations:
                          - message: newDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                            rule: self.getFullYear() >= 1970 && self.getFullYear()
                              <= 9999
                        note:
                          description: note is the user's comment, truncated to 2102
                            characters.
                          maxLength: 2102
                          minLength: 1
                          type: string
                        origin:
                          description: |-
                            origin is the cause of a Rescheduled action: User, Manifest, Renewal or Undo. The last two follow
                            the Completed or Reopened action that they belong to.
                          enum:
                          - User
                          - Manifest
                          - Renewal
                          - Undo
                          type: string
                        previousAssignee:
                          description: |-
                            previousAssignee is the assignee before an Assigned action. It is empty if there was none, and
                            omitted if it is unknown.
                          maxLength: 253
                          minLength: 0
                          type: string
                        previousTitle:
                          description: |-
                            previousTitle is the title that the item had at a Completed, Cancelled or Rescheduled action, if it
                            has changed since. Only builds up to bccaab6f set it.
                          maxLength: 256
                          minLength: 1
                          type: string
                        recordedTime:
                          description: recordedTime is when the operator recorded
                            the action.
                          format: date-time
                          type: string
                          x-kubernetes-validations:
                          - message: recordedTime must be an RFC 3339 time such as
                              2026-12-01T09:00:00Z
                            rule: self.getFullYear() >= 1970 && self.getFullYear()
                              <= 9999
                        time:
                          description: time is when the action was taken, according
                            to the user's client.
                          format: date-time
                          type: string
                          x-kubernetes-validations:
                          - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                            rule: self.getFullYear() >= 1970 && self.getFullYear()
                              <= 9999
                        type:
                          description: type is Acknowledged, Completed, Cancelled,
                            Snoozed, Reopened, Assigned, Rescheduled or Edited.
                          enum:
                          - Acknowledged
                          - Completed
                          - Cancelled
                          - Snoozed
                          - Reopened
                          - Assigned
                          - Rescheduled
                          - Edited
                          type: string
                        undone:
                          description: |-
                            undone is what a Reopened action has undone: Completion, Renewal, Cancellation, Snooze or
                            Acknowledgement. It is omitted if that is unknown.
                          enum:
                          - Completion
                          - Renewal
                          - Cancellation
                          - Snooze
                          - Acknowledgement
                          type: string
                        until:
                          description: until is when a snooze or an acknowledgement
                            ends.
                          format: date-time
                          type: string
                          x-kubernetes-validations:
                          - message: until must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                            rule: self.getFullYear() >= 1970 && self.getFullYear()
                              <= 9999
                      required:
                      - recordedTime
                      - type
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  deadlines:
                    description: |-
                      deadlines has the records of the item's deadlines. It is omitted while the item is open for its
                      first due time.
                    properties:
                      completedFormerDueTime:
                        description: |-
                          completedFormerDueTime is a due time that a user completed after lastMove had replaced it. If the
                          same work is completed again for the current due time, it counts once.
                        format: date-time
                        type: string
                        x-kubernetes-validations:
                        - message: completedFormerDueTime must be an RFC 3339 time
                            such as 2026-12-01T09:00:00Z
                          rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                            9999
                      current:
                        description: |-
                          current is the item's deadline. It has an outcome only while the item is completed or cancelled,
                          and then keeps the due time that was finished.
                        properties:
                          allDay:
                            description: allDay means that the work was on time until
                              that day ended.
                            type: boolean
                          anchorTime:
                            description: |-
                              anchorTime is the earlier due time whose day of the month and time of day the item's renewals keep.
                              For example, it stays 31 January while a monthly item is due on 28 February.
                            format: date-time
                            type: string
                            x-kubernetes-validations:
                            - message: anchorTime must be an RFC 3339 time such as
                                2026-12-01T09:00:00Z
                              rule: self.getFullYear() >= 1970 && self.getFullYear()
                                <= 9999
                          assignee:
                            description: |-
                              assignee is the item's assignee when the deadline ended. It is empty if there was none, and omitted
                              if it is unknown.
                            maxLength: 253
                            minLength: 0
                            type: string
                          by:
                            description: by is the user who completed, cancelled or
                              postponed the deadline, if the change named one.
                            maxLength: 253
                            minLength: 1
                            type: string
                          dueTime:
                            description: dueTime is the deadline's last due time.
                              It is omitted if there was none.
                            format: date-time
                            type: string
                            x-kubernetes-validations:
                            - message: dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                              rule: self.getFullYear() >= 1970 && self.getFullYear()
                                <= 9999
                          firstDueTime:
                            description: firstDueTime is the deadline's first due
                              time, if it was moved.
                            format: date-time
                            type: string
                            x-kubernetes-validations:
                            - message: firstDueTime must be an RFC 3339 time such
                                as 2026-12-01T09:00:00Z
                              rule: self.getFullYear() >= 1970 && self.getFullYear()
                                <= 9999
                          formerAssignees:
                            description: formerAssignees lists the first 8 assignees
                              who were replaced while the work was late.
                            items:
                              description: FormerAssignee is an assignee who was replaced.
                              properties:
                                name:
                                  description: name is the assignee. It is empty if
                                    there was none, and omitted if it is unknown.
                                  maxLength: 253
                                  minLength: 0
                                  type: string
                                until:
                                  description: until is when the item was reassigned.
                                  format: date-time
                                  type: string
                                  x-kubernetes-validations:
                                  - message: until must be an RFC 3339 time such as
                                      2026-12-01T09:00:00Z
                                    rule: self.getFullYear() >= 1970 && self.getFullYear()
                                      <= 9999
                              required:
                              - until
                              type: object
                            maxItems: 8
                            type: array
                            x-kubernetes-list-type: atomic
                          linkUser:
                            description: linkUser describes the user of an answer
                              link.
                            minProperties: 1
                            properties:
                              name:
                                description: name is the name that the user entered.
                                  The maximum length is 100 characters.
                                maxLength: 100
                                minLength: 1
                                type: string
                              recipient:
                                description: recipient is the address or channel to
                                  which the link was sent, if the history has it.
                                maxLength: 320
                                minLength: 1
                                type: string
                            type: object
                          newDueTime:
                            description: |-
                              newDueTime is the due time to which the item was postponed. A completion or a cancellation has it
                              only if the item was postponed first.
                            format: date-time
                            type: string
                            x-kubernetes-validations:
                            - message: newDueTime must be an RFC 3339 time such as
                                2026-12-01T09:00:00Z
                              rule: self.getFullYear() >= 1970 && self.getFullYear()
                                <= 9999
                          note:
                            description: |-
                              note is the user's comment, truncated to 2102 characters. If the records exceed 96 KiB, the oldest
                              notes are truncated further.
                            maxLength: 2102
                            minLength: 1
                            type: string
                          outcome:
                            description: |-
                              outcome is CompletedOnTime, CompletedLate, Completed, Cancelled, Missed, Extended, Rescheduled or
                              Unknown. It is omitted while the deadline is open.
                            enum:
                            - CompletedOnTime
                            - CompletedLate
                            - Completed
                            - Cancelled
                            - Missed
                            - Extended
                            - Rescheduled
                            - Unknown
                            type: string
                          outcomeTime:
                            description: outcomeTime is when the deadline ended. It
                              is omitted if that is unknown.
                            format: date-time
                            type: string
                            x-kubernetes-validations:
                            - message: outcomeTime must be an RFC 3339 time such as
                                2026-12-01T09:00:00Z
                              rule: self.getFullYear() >= 1970 && self.getFullYear()
                                <= 9999
                          priority:
                            description: priority is the item's priority when the
                              deadline ended.
                            enum:
                            - Low
                            - Normal
                            - High
                            - Critical
                            type: string
                          renewedDueTime:
                            description: |-
                              renewedDueTime is the due time that a user set when completing the last completed deadline before
                              this one. It is omitted if a manifest set the next due time.
                            format: date-time
                            type: string
                            x-kubernetes-validations:
                            - message: renewedDueTime must be an RFC 3339 time such
                                as 2026-12-01T09:00:00Z
                              rule: self.getFullYear() >= 1970 && self.getFullYear()
                                <= 9999
                          skipped:
                            description: skipped describes the later dates of a renewing
                              item that passed before this deadline ended.
                            properties:
                              count:
                                description: count is the number of dates, which follow
                                  the record's dueTime.
                                format: int32
                                maximum: 2147483647
                                minimum: 1
                                type: integer
                              every:
                                description: every is the renewal interval.
                                maxLength: 32
                                minLength: 2
                                type: string
                              timeZone:
                                description: timeZone is the time zone in which the
                                  intervals count, if the item had one.
                                maxLength: 64
                                minLength: 1
                                type: string
                            required:
                            - count
                            - every
                            type: object
                          startTime:
                            description: startTime is when the deadline was set, or
                              was last moved before the work was late.
                            format: date-time
                            type: string
                            x-kubernetes-validations:
                            - message: startTime must be an RFC 3339 time such as
                                2026-12-01T09:00:00Z
                              rule: self.getFullYear() >= 1970 && self.getFullYear()
                                <= 9999
                          timeZone:
                            description: timeZone is the time zone that decided the
                              day of dueTime, if the item had one.
                            maxLength: 64
                            minLength: 1
                            type: string
                          title:
                            description: title is the item's title when the deadline
                              ended.
                            maxLength: 256
                            minLength: 1
                            type: string
                        required:
                        - startTime
                        type: object
                      ended:
                        description: |-
                          ended lists the latest 128 earlier deadlines, in the order in which they ended. A completion or
                          a cancellation takes precedence over another record of the same due time.
                        items:
                          description: DeadlineRecord describes a deadline as it was
                            when it ended. Later edits of the item do not change it.
                          properties:
                            allDay:
                              description: allDay means that the work was on time
                                until that day ended.
                              type: boolean
                            anchorTime:
                              description: |-
                                anchorTime is the earlier due time whose day of the month and time of day the item's renewals keep.
                                For example, it stays 31 January while a monthly item is due on 28 February.
                              format: date-time
                              type: string
                              x-kubernetes-validations:
                              - message: anchorTime must be an RFC 3339 time such
                                  as 2026-12-01T09:00:00Z
                                rule: self.getFullYear() >= 1970 && self.getFullYear()
                                  <= 9999
                            assignee:
                              description: |-
                                assignee is the item's assignee when the deadline ended. It is empty if there was none, and omitted
                                if it is unknown.
                              maxLength: 253
                              minLength: 0
                              type: string
                            by:
                              description: by is the user who completed, cancelled
                                or postponed the deadline, if the change named one.
                              maxLength: 253
                              minLength: 1
                              type: string
                            dueTime:
                              description: dueTime is the deadline's last due time.
                                It is omitted if there was none.
                              format: date-time
                              type: string
                              x-kubernetes-validations:
                              - message: dueTime must be an RFC 3339 time such as
                                  2026-12-01T09:00:00Z
                                rule: self.getFullYear() >= 1970 && self.getFullYear()
                                  <= 9999
                            firstDueTime:
                              description: firstDueTime is the deadline's first due
                                time, if it was moved.
                              format: date-time
                              type: string
                              x-kubernetes-validations:
                              - message: firstDueTime must be an RFC 3339 time such
                                  as 2026-12-01T09:00:00Z
                                rule: self.getFullYear() >= 1970 && self.getFullYear()
                                  <= 9999
                            formerAssignees:
                              description: formerAssignees lists the first 8 assignees
                                who were replaced while the work was late.
                              items:
                                description: FormerAssignee is an assignee who was
                                  replaced.
                                properties:
                                  name:
                                    description: name is the assignee. It is empty
                                      if there was none, and omitted if it is unknown.
                                    maxLength: 253
                                    minLength: 0
                                    type: string
                                  until:
                                    description: until is when the item was reassigned.
                                    format: date-time
                                    type: string
                                    x-kubernetes-validations:
                                    - message: until must be an RFC 3339 time such
                                        as 2026-12-01T09:00:00Z
                                      rule: self.getFullYear() >= 1970 && self.getFullYear()
                                        <= 9999
                                required:
                                - until
                                type: object
                              maxItems: 8
                              type: array
                              x-kubernetes-list-type: atomic
                            linkUser:
                              description: linkUser describes the user of an answer
                                link.
                              minProperties: 1
                              properties:
                                name:
                                  description: name is the name that the user entered.
                                    The maximum length is 100 characters.
                                  maxLength: 100
                                  minLength: 1
                                  type: string
                                recipient:
                                  description: recipient is the address or channel
                                    to which the link was sent, if the history has
                                    it.
                                  maxLength: 320
                                  minLength: 1
                                  type: string
                              type: object
                            newDueTime:
                              description: |-
                                newDueTime is the due time to which the item was postponed. A completion or a cancellation has it
                                only if the item was postponed first.
                              format: date-time
                              type: string
                              x-kubernetes-validations:
                              - message: newDueTime must be an RFC 3339 time such
                                  as 2026-12-01T09:00:00Z
                                rule: self.getFullYear() >= 1970 && self.getFullYear()
                                  <= 9999
                            note:
                              description: |-
                                note is the user's comment, truncated to 2102 characters. If the records exceed 96 KiB, the oldest
                                notes are truncated further.
                              maxLength: 2102
                              minLength: 1
                              type: string
                            outcome:
                              description: |-
                                outcome is CompletedOnTime, CompletedLate, Completed, Cancelled, Missed, Extended, Rescheduled or
                                Unknown. It is omitted while the deadline is open.
                              enum:
                              - CompletedOnTime
                              - CompletedLate
                              - Completed
                              - Cancelled
                              - Missed
                              - Extended
                              - Rescheduled
                              - Unknown
                              type: string
                            outcomeTime:
                              description: outcomeTime is when the deadline ended.
                                It is omitted if that is unknown.
                              format: date-time
                              type: string
                              x-kubernetes-validations:
                              - message: outcomeTime must be an RFC 3339 time such
                                  as 2026-12-01T09:00:00Z
                                rule: self.getFullYear() >= 1970 && self.getFullYear()
                                  <= 9999
                            priority:
                              description: priority is the item's priority when the
                                deadline ended.
                              enum:
                              - Low
                              - Normal
                              - High
                              - Critical
                              type: string
                            renewedDueTime:
                              description: |-
                                renewedDueTime is the due time that a user set when completing the last completed deadline before
                                this one. It is omitted if a manifest set the next due time.
                              format: date-time
                              type: string
                              x-kubernetes-validations:
                              - message: renewedDueTime must be an RFC 3339 time such
                                  as 2026-12-01T09:00:00Z
                                rule: self.getFullYear() >= 1970 && self.getFullYear()
                                  <= 9999
                            skipped:
                              description: skipped describes the later dates of a
                                renewing item that passed before this deadline ended.
                              properties:
                                count:
                                  description: count is the number of dates, which
                                    follow the record's dueTime.
                                  format: int32
                                  maximum: 2147483647
                                  minimum: 1
                                  type: integer
                                every:
                                  description: every is the renewal interval.
                                  maxLength: 32
                                  minLength: 2
                                  type: string
                                timeZone:
                                  description: timeZone is the time zone in which
                                    the intervals count, if the item had one.
                                  maxLength: 64
                                  minLength: 1
                                  type: string
                              required:
                              - count
                              - every
                              type: object
                            startTime:
                              description: startTime is when the deadline was set,
                                or was last moved before the work was late.
                              format: date-time
                              type: string
                              x-kubernetes-validations:
                              - message: startTime must be an RFC 3339 time such as
                                  2026-12-01T09:00:00Z
                                rule: self.getFullYear() >= 1970 && self.getFullYear()
                                  <= 9999
                            timeZone:
                              description: timeZone is the time zone that decided
                                the day of dueTime, if the item had one.
                              maxLength: 64
                              minLength: 1
                              type: string
                            title:
                              description: title is the item's title when the deadline
                                ended.
                              maxLength: 256
                              minLength: 1
                              type: string
                          required:
                          - startTime
                          type: object
                        maxItems: 128
                        type: array
                        x-kubernetes-list-type: atomic
                      formerDueTimes:
                        description: |-
                          formerDueTimes lists the latest 32 due times that the item has left, oldest first. A command from
                          an old message can name one of them.
                        items:
                          description: FormerDueTime is a due time that was replaced
                            or removed.
                          properties:
                            dueTime:
                              description: dueTime is the due time that the item had.
                              format: date-time
                              type: string
                              x-kubernetes-validations:
                              - message: dueTime must be an RFC 3339 time such as
                                  2026-12-01T09:00:00Z
                                rule: self.getFullYear() >= 1970 && self.getFullYear()
                                  <= 9999
                            until:
                              description: until is when the operator recorded the
                                change.
                              format: date-time
                              type: string
                              x-kubernetes-validations:
                              - message: until must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                                rule: self.getFullYear() >= 1970 && self.getFullYear()
                                  <= 9999
                          required:
                          - dueTime
                          - until
                          type: object
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      gapEndTime:
                        description: gapEndTime is the due time before which deadlines
                          may be missing from ended.
                        format: date-time
                        type: string
                        x-kubernetes-validations:
                        - message: gapEndTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                          rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                            9999
                      lastMove:
                        description: lastMove is the latest change of the current
                          deadline's due time.
                        properties:
                          formerDueTime:
                            description: |-
                              formerDueTime is the due time that the deadline had before. It counts again if the new one turns out
                              to be a typo.
                            format: date-time
                            type: string
                            x-kubernetes-validations:
                            - message: formerDueTime must be an RFC 3339 time such
                                as 2026-12-01T09:00:00Z
                              rule: self.getFullYear() >= 1970 && self.getFullYear()
                                <= 9999
                          origin:
                            description: origin is what changed it.
                            enum:
                            - User
                            - Manifest
                            - Renewal
                            - Undo
                            type: string
                          time:
                            description: time is when the due time was changed.
                            format: date-time
                            type: string
                            x-kubernetes-validations:
                            - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                              rule: self.getFullYear() >= 1970 && self.getFullYear()
                                <= 9999
                        required:
                        - origin
                        - time
                        type: object
                      unfinishedDueTime:
                        description: |-
                          unfinishedDueTime is a due time that a manifest or a sheet has replaced before anyone finished it.
                          A user who completes the item without naming a due time may mean this one.
                        format: date-time
                        type: string
                        x-kubernetes-validations:
                        - message: unfinishedDueTime must be an RFC 3339 time such
                            as 2026-12-01T09:00:00Z
                          rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                            9999
                    required:
                    - current
                    type: object
                  deliveries:
                    description: deliveries lists the latest 64 results of notifications,
                      oldest first.
                    items:
                      description: DeliveryRecord is the result of a notification
                        in the history of an item.
                      properties:
                        count:
                          description: count is the number of repeats that this record
                            combines. It is omitted for a single notification.
                          format: int32
                          maximum: 2147483647
                          minimum: 1
                          type: integer
                        dueTime:
                          description: dueTime is the deadline that the notification
                            was about, if it is known.
                          format: date-time
                          type: string
                          x-kubernetes-validations:
                          - message: dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                            rule: self.getFullYear() >= 1970 && self.getFullYear()
                              <= 9999
                        escalationLevel:
                          description: escalationLevel is the number of the escalation
                            step. It is set only for Escalated.
                          format: int32
                          maximum: 8
                          minimum: 1
                          type: integer
                        providerName:
                          description: providerName is the NotificationProvider, as
                            referenced in the item's spec.
                          maxLength: 127
                          minLength: 1
                          type: string
                        reason:
                          description: reason is a CamelCase reason for the result.
                            It is omitted for an ordinary delivery.
                          maxLength: 128
                          minLength: 1
                          type: string
                        recipient:
                          description: |-
                            recipient is the recipient that the provider selected for the assignee or the namespace, or else the
                            provider's email addresses or Slack channel, unless the provider is in another namespace.
                          maxLength: 320
                          minLength: 1
                          type: string
                        result:
                          description: result is Sent, DeadLettered or Held.
                          enum:
                          - Recorded
                          - Pending
                          - Sent
                          - DeadLettered
                          - Held
                          - Superseded
                          type: string
                        time:
                          description: time is when the notification finished. For
                            combined repeats, it is the time of the latest.
                          format: date-time
                          type: string
                          x-kubernetes-validations:
                          - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                            rule: self.getFullYear() >= 1970 && self.getFullYear()
                              <= 9999
                        transition:
                          description: transition is Reminder, Overdue, Escalated
                            or Repeated.
                          enum:
                          - Overdue
                          - Escalated
                          - Reminder
                          - Repeated
                          - Acknowledged
                          - Cleared
                          type: string
                      required:
                      - providerName
                      - result
                      - time
                      - transition
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  droppedActions:
                    description: droppedActions is the number of older records that
                      were removed from actions.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  droppedDeliveries:
                    description: droppedDeliveries is the number of older records
                      that were removed from deliveries.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  observed:
                    description: observed is the operator's state for detecting actions.
                    properties:
                      actionNumber:
                        description: actionNumber is the number of the last observed
                          record in spec.recentActions.
                        format: int32
                        maximum: 2147483647
                        minimum: 1
                        type: integer
                      allDay:
                        description: allDay means that dueTime stood for a whole day.
                        type: boolean
                      dueTime:
                        description: dueTime is the last observed due time.
                        format: date-time
                        type: string
                        x-kubernetes-validations:
                        - message: dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                          rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                            9999
                      priority:
                        description: priority is the last observed value of spec.priority.
                        enum:
                        - Low
                        - Normal
                        - High
                        - Critical
                        type: string
                      recorded:
                        description: recorded identifies the acknowledgement, completion
                          and lastAction that the operator has observed.
                        items:
                          description: ActionDigest identifies the value of spec.acknowledgement,
                            spec.completion or spec.lastAction.
                          maxLength: 71
                          minLength: 1
                          type: string
                        maxItems: 3
                        type: array
                        x-kubernetes-list-type: atomic
                      snoozedUntil:
                        description: snoozedUntil is the last observed value of spec.snoozedUntil.
                        format: date-time
                        type: string
                        x-kubernetes-validations:
                        - message: snoozedUntil must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                          rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                            9999
                      timeZone:
                        description: timeZone is the time zone that decided the day
                          of dueTime, if there was one.
                        maxLength: 64
                        minLength: 1
                        type: string
                      title:
                        description: title is the last observed value of spec.title.
                        maxLength: 256
                        minLength: 1
                        type: string
                    type: object
                  startTime:
                    description: startTime is when the operator began to record the
                      history.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: startTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                required:
                - startTime
                type: object
              inherited:
                description: |-
                  inherited has the values that the item gets from its class and its namespace. The item keeps them
                  while it is finished, or while its class is missing.
                properties:
                  className:
                    description: |-
                      className is the WorkItemClass that the values come from. It is omitted if the item only
                      inherits the time zone of its namespace.
                    maxLength: 253
                    minLength: 1
                    type: string
                  escalations:
                    description: escalations lists the steps that notify additional
                      providers while the item remains overdue.
                    items:
                      description: EscalationStep notifies additional providers when
                        an item remains overdue.
                      properties:
                        after:
                          description: |-
                            after is the delay between the due time and this step, for example 2h or 3d. A step with 0s
                            fires at the due time. For a snoozed item, the delay is measured from snoozedUntil. The maximum
                            is 3650d.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - message: after must be a duration such as 2h, 3d or 1d12h,
                              without fractions of days, and either 0s or between
                              1ms and 3650d
                            rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                              && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                              '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                              '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                              - timestamp(0)].all(d, d >= duration('1ms') && d <=
                              duration('87600h0m0s'))) || ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                              && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                              '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                              '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                              - timestamp(0)].all(d, d >= duration('0s') && d <= duration('0s')))
                        notify:
                          description: notify lists the providers to notify at this
                            step. It must have 1 to 16 entries.
                          items:
                            description: NotifyTarget references a NotificationProvider
                              to notify.
                            properties:
                              providerName:
                                description: |-
                                  providerName is the name of a NotificationProvider in the same namespace, for example
                                  ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                                  example platform/pager. The provider does not need to exist yet.
                                maxLength: 127
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: providerName must be a DNS label such as
                                    ops-webhook (up to 63 lowercase letters, digits
                                    and '-', starting and ending with a letter or
                                    digit), or namespace/name for a shared provider,
                                    such as platform/pager
                                  rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                            required:
                            - providerName
                            type: object
                          maxItems: 16
                          minItems: 1
                          type: array
                          x-kubernetes-list-map-keys:
                          - providerName
                          x-kubernetes-list-type: map
                      required:
                      - after
                      - notify
                      type: object
                    maxItems: 8
                    type: array
                    x-kubernetes-list-type: atomic
                  notify:
                    description: notify lists the providers to notify when the item
                      becomes overdue.
                    items:
                      description: NotifyTarget references a NotificationProvider
                        to notify.
                      properties:
                        providerName:
                          description: |-
                            providerName is the name of a NotificationProvider in the same namespace, for example
                            ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                            example platform/pager. The provider does not need to exist yet.
                          maxLength: 127
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: providerName must be a DNS label such as ops-webhook
                              (up to 63 lowercase letters, digits and '-', starting
                              and ending with a letter or digit), or namespace/name
                              for a shared provider, such as platform/pager
                            rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                      required:
                      - providerName
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  reminders:
                    description: reminders lists the notifications to send before
                      the item is due.
                    items:
                      description: Reminder sends a notification before an item is
                        due.
                      properties:
                        before:
                          description: |-
                            before is how long before the due time the reminder is sent, for example 30d, 2w, 36h or 1d12h. A day
                            is 24 hours. It must be between 1m and 520w. It can also be calendar months (1mo to 99mo) or years
                            (1y to 9y), which are counted in the item's time zone.
                          maxLength: 32
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: before must be a period such as 30d, 2w, 36h
                              or 1d12h, between 1m and 520w, or months or years such
                              as 3mo or 1y
                            rule: self.matches('^(?:([1-9][0-9]?)mo|([1-9])y)$') ||
                              ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                              && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                              '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                              '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                              - timestamp(0)].all(d, d >= duration('1m0s') && d <=
                              duration('87360h0m0s')))
                        notify:
                          description: |-
                            notify lists up to 16 providers that receive the reminder. Defaults to the providers in
                            spec.notify.
                          items:
                            description: NotifyTarget references a NotificationProvider
                              to notify.
                            properties:
                              providerName:
                                description: |-
                                  providerName is the name of a NotificationProvider in the same namespace, for example
                                  ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                                  example platform/pager. The provider does not need to exist yet.
                                maxLength: 127
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: providerName must be a DNS label such as
                                    ops-webhook (up to 63 lowercase letters, digits
                                    and '-', starting and ending with a letter or
                                    digit), or namespace/name for a shared provider,
                                    such as platform/pager
                                  rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                            required:
                            - providerName
                            type: object
                          maxItems: 16
                          type: array
                          x-kubernetes-list-map-keys:
                          - providerName
                          x-kubernetes-list-type: map
                      required:
                      - before
                      type: object
                    maxItems: 8
                    type: array
                    x-kubernetes-list-type: atomic
                  repeatEvery:
                    description: repeatEvery is the interval for re-notifying providers
                      while the item is overdue.
                    maxLength: 32
                    minLength: 2
                    type: string
                  timeZone:
                    description: timeZone is the time zone of the item's days.
                    maxLength: 64
                    minLength: 1
                    type: string
                  timeZoneFrom:
                    description: timeZoneFrom is Class or Namespace. It is omitted
                      if the item inherits no time zone.
                    enum:
                    - Class
                    - Namespace
                    type: string
                type: object
              missingProviders:
                description: missingProviders lists the providers that the conditions
                  report as missing, by name.
                items:
                  description: MissingProvider is a provider that an item needs, and
                    that does not exist or is not shared with its namespace.
                  properties:
                    name:
                      description: name is the provider, as referenced in the item's
                        spec.
                      maxLength: 127
                      minLength: 1
                      type: string
                    sharedNamesakes:
                      description: |-
                        sharedNamesakes lists up to 3 providers with this name that other namespaces share with the item's, as
                        NAMESPACE/NAME.
                      items:
                        description: SharedProviderName refers to a provider of another
                          namespace, as NAMESPACE/NAME.
                        maxLength: 317
                        minLength: 1
                        type: string
                      maxItems: 3
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - name
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              movedActions:
                description: |-
                  movedActions lists the user actions in the spec that were taken before the due time last changed,
                  each with the due time for which it holds.
                items:
                  description: |-
                    MovedAction is a completion, cancellation, snooze or acknowledgement that is still in the spec,
                    although the due time has changed since.
                  properties:
                    dueTime:
                      description: dueTime is the due time for which the action holds.
                        It is omitted if the item had none.
                      format: date-time
                      type: string
                      x-kubernetes-validations:
                      - message: dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                          9999
                    record:
                      description: |-
                        record identifies the completion, acknowledgement or lastAction that describes the action, if
                        there is one. Another record is another action.
                      maxLength: 71
                      minLength: 1
                      type: string
                    state:
                      description: |-
                        state is Lapsed if the item is now due for another deadline, and so ignores the action. It is
                        Holding if the due time was only corrected, or has returned.
                      enum:
                      - Holding
                      - Lapsed
                      type: string
                    type:
                      description: type is Completed, Cancelled, Snoozed or Acknowledged.
                      enum:
                      - Acknowledged
                      - Completed
                      - Cancelled
                      - Snoozed
                      - Reopened
                      - Assigned
                      - Rescheduled
                      - Edited
                      type: string
                    until:
                      description: until is the value of spec.snoozedUntil. It is
                        set only for Snoozed.
                      format: date-time
                      type: string
                      x-kubernetes-validations:
                      - message: until must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                          9999
                  required:
                  - state
                  - type
                  type: object
                maxItems: 4
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              notifications:
                description: |-
                  notifications contains one entry for each notification of the latest occurrence. Entries from
                  earlier occurrences remain until their final phase is reported, or while a ticket needs them.
                items:
                  description: |-
                    Intent records that one provider must be notified of one transition. The operator stores it in
                    the same status update as the transition, and then creates a NotificationOutbox from it.
                  properties:
                    acknowledges:
                      description: |-
                        acknowledges is the name of the NotificationOutbox whose incident or message this notification
                        acknowledges. It is set only for the Acknowledged transition.
                      maxLength: 253
                      minLength: 1
                      type: string
                    cause:
                      description: |-
                        cause is why a Repeated notification was recorded: AcknowledgementEnded or Reassigned. It is
                        omitted for a repeat that repeatEvery caused, and for other transitions.
                      enum:
                      - AcknowledgementEnded
                      - Reassigned
                      type: string
                    cleared:
                      description: cleared contains the details of a Cleared notification.
                        It is omitted for other transitions.
                      properties:
                        cause:
                          description: |-
                            cause is Reassigned if the notification only announces a new assignee in a ticket. The reason
                            is then Rescheduled. It is NotRenewed if the notification announces that a completion has ended
                            an item's renewals.
                          enum:
                          - Reassigned
                          - NotRenewed
                          type: string
                        openedBy:
                          description: |-
                            openedBy is the provider that opened the ticket, if it no longer exists and another one changes the
                            ticket in its place.
                          maxLength: 127
                          minLength: 1
                          type: string
                        outboxName:
                          description: |-
                            outboxName is the name of the NotificationOutbox whose incident this notification resolves. It
                            is omitted if the provider receives one Cleared notification for the whole thread or ticket.
                          maxLength: 253
                          minLength: 1
                          type: string
                        reason:
                          description: |-
                            reason is what happened to the item: Completed, Cancelled, Rescheduled or Snoozed. It
                            is Replaced if the item is still overdue and a new incident replaces an acknowledged one.
                          enum:
                          - Completed
                          - Cancelled
                          - Rescheduled
                          - Snoozed
                          - Replaced
                          type: string
                        ticket:
                          description: |-
                            ticket is what the notification does to the deadline's ticket: Update, Close or Reopen. It is set
                            only for a Ticket provider with comments.
                          enum:
                          - Update
                          - Close
                          - Reopen
                          type: string
                      required:
                      - reason
                      type: object
                    creationOutcome:
                      description: |-
                        creationOutcome is Ambiguous if this notification, or an earlier one for the same deadline and
                        provider, may have created a ticket whose ID is not known. It is omitted otherwise.
                      enum:
                      - Accepted
                      - Rejected
                      - Ambiguous
                      type: string
                    deadline:
                      description: |-
                        deadline is the value of status.deadline when the notification was recorded. Follow-ups have that
                        of the notification that they update. It is omitted if it is unknown.
                      format: int32
                      maximum: 2147483647
                      minimum: 1
                      type: integer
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
                        idempotencyKey identifies the notification to the receiver. Its format is
                        `work-item:<uid>:status:<transition>:<occurrence>:<providerName>`.
                      maxLength: 255
                      minLength: 1
                      type: string
                    incidentKey:
                      description: |-
                        incidentKey identifies the incident that the notification triggers, such as the dedup_key in
                        PagerDuty. A repeat can have the key of an earlier notification. It is omitted for providers
                        without incidents. For other providers, an omitted value means idempotencyKey.
                      maxLength: 255
                      minLength: 1
                      type: string
                    occurrence:
                      description: |-
                        occurrence is the number of the occurrence, starting at 1. A new occurrence begins each time the
                        item becomes overdue. Reminders belong to the upcoming occurrence.
                      format: int32
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    onEnd:
                      description: |-
                        onEnd is Ignore if the notification opened an incident or a ticket that is to stay open. It stands
                        in for the provider's spec.onEnd while the provider is missing, and is otherwise omitted.
                      enum:
                      - Notify
                      - Tell
                      - Ignore
                      type: string
                    outboxName:
                      description: outboxName is the name of the NotificationOutbox
                        that delivers the notification.
                      maxLength: 253
                      minLength: 1
                      type: string
                    outcome:
                      description: |-
                        outcome is Ambiguous if the notification is Superseded but an attempt may have been delivered. It
                        then still gets its follow-up, such as a resolve. The field is omitted otherwise.
                      enum:
                      - Accepted
                      - Rejected
                      - Ambiguous
                      type: string
                    phase:
                      description: |-
                        phase is the delivery phase: Recorded, Pending, Sent, DeadLettered, Held or Superseded. It can
                        lag behind the phase of the NotificationOutbox, which is authoritative.
                      enum:
                      - Recorded
                      - Pending
                      - Sent
                      - DeadLettered
                      - Held
                      - Superseded
                      type: string
                    previousKey:
                      description: |-
                        previousKey is the idempotency key that the notification had before the item was restored from a
                        backup. The notification may have been sent with that key after the backup was taken.
                      maxLength: 255
                      minLength: 1
                      type: string
                    problem:
                      description: |-
                        problem is Stalled while the item's Degraded condition reports this notification as NotDelivered.
                        It is OutboxDeleted if the notification has failed and its NotificationOutbox no longer exists, so
                        that it cannot be replayed. It is TicketUnknown if the notification is held, and may have created a
                        ticket that is to be closed.
                      enum:
                      - Stalled
                      - OutboxDeleted
                      - TicketUnknown
                      type: string
                    providerName:
                      description: providerName is the NotificationProvider to notify,
                        as referenced in the item's spec.
                      maxLength: 127
                      minLength: 1
                      type: string
                    reason:
                      description: |-
                        reason is a CamelCase reason why the notification finished or is about to finish. It is omitted
                        if the phase needs no explanation.
                      maxLength: 128
                      minLength: 0
                      type: string
                    receipt:
                      description: |-
                        receipt identifies the incident, ticket or editable message of the notification. It is needed to
                        update that when the NotificationOutbox no longer exists, for example after a restore.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    ticketIdentity:
                      description: ticketIdentity is the status.ticketIdentity of
                        the NotificationOutbox.
                      maxLength: 64
                      minLength: 1
                      type: string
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
                      description: transitionTime is when the transition was recorded.
                      format: date-time
                      type: string
                      x-kubernetes-validations:
                      - message: transitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                          9999
                    unconfirmedRequest:
                      description: unconfirmedRequest is the request that creationOutcome
                        is about, if it is known.
                      properties:
                        httpStatus:
                          description: httpStatus is the error that it got, such as
                            503. It is omitted if a response was lost or had no ID.
                          format: int32
                          maximum: 999
                          minimum: 100
                          type: integer
                        time:
                          description: time is when the request was first attempted.
                          format: date-time
                          type: string
                          x-kubernetes-validations:
                          - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                            rule: self.getFullYear() >= 1970 && self.getFullYear()
                              <= 9999
                      required:
                      - time
                      type: object
                  required:
                  - idempotencyKey
                  - occurrence
                  - outboxName
                  - phase
                  - providerName
                  - transition
                  type: object
                maxItems: 2048
                type: array
                x-kubernetes-list-map-keys:
                - outboxName
                x-kubernetes-list-type: map
              notifyOccurrence:
                description: |-
                  notifyOccurrence is the latest occurrence to which changes of spec.notify and spec.escalations
                  apply. During that occurrence, added providers are notified and removed providers are not. If it
                  differs from occurrence, such changes apply from the next occurrence on.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              observedEscalations:
                description: |-
                  observedEscalations lists the after value of each step in spec.escalations, as the operator last
                  observed it. It distinguishes a step that has not fired yet from one that was retimed. It is
                  omitted unless the item is overdue. If an overdue item lacks it, its steps count as unchanged.
                items:
                  description: StepDelay is the after value of an escalation step,
                    such as 1h30m0s.
                  maxLength: 32
                  minLength: 1
                  type: string
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              observedGeneration:
                description: |-
                  observedGeneration is the last metadata.generation that the operator reconciled. It is -1 before
                  the first reconciliation.
                format: int64
                minimum: -1
                type: integer
              occurrence:
                description: occurrence is the number of times that the item has become
                  overdue.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              occurrenceTime:
                description: occurrenceTime is when the latest occurrence was recorded.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: occurrenceTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              overdueTime:
                description: overdueTime is the due time, or the end of a snooze,
                  that started the latest occurrence.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: overdueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              overriddenReschedule:
                description: |-
                  overriddenReschedule is a copy of spec.rescheduled after a change of spec.dueTime has overridden
                  it. It keeps a revert of that change from applying it again.
                properties:
                  dueDate:
                    description: dueDate is the new due day, in place of dueTime.
                      It means 09:00 in the item's time zone.
                    maxLength: 64
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: dueDate must be a day that exists, written as 2027-03-01,
                        from 1971 to 9998; for a time of day, use dueTime
                      rule: self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))(T00:00:00Z)?$')
                        && [int(self.substring(0, 4))].all(y, y > 1970 && y < 9999
                        && (!self.contains('-02-29') || y % 4 == 0 && (y % 100 !=
                        0 || y % 400 == 0)))
                  dueTime:
                    description: dueTime is the new due time, in RFC 3339 format with
                      whole seconds.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                  replaces:
                    description: replaces is the value of spec.dueTime when the new
                      due time was set. Omit it if there was none.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: replaces must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                  replacesDate:
                    description: replacesDate is the value of spec.dueDate when the
                      new due time was set, in place of replaces.
                    maxLength: 64
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: replacesDate must be a day that exists, written as
                        2027-03-01, from 1971 to 9998; for a time of day, use replaces
                      rule: self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))(T00:00:00Z)?$')
                        && [int(self.substring(0, 4))].all(y, y > 1970 && y < 9999
                        && (!self.contains('-02-29') || y % 4 == 0 && (y % 100 !=
                        0 || y % 400 == 0)))
                  time:
                    description: time is when the new due time was set. A completion
                      with a later time is not part of a renewal.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00, with a T separator, whole seconds,
                        a time zone and a year from 1970 to 9999
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                type: object
                x-kubernetes-validations:
                - message: exactly one of dueTime and dueDate must be set; in a merge
                    patch, set the other to null
                  rule: has(self.dueTime) != has(self.dueDate)
                - message: replaces and replacesDate must not both be set; in a merge
                    patch, set one to null
                  rule: '!has(self.replaces) || !has(self.replacesDate)'
              phase:
                description: 'phase is the observed phase: Open, Overdue, Completed
                  or Cancelled.'
                enum:
                - Open
                - Overdue
                - Completed
                - Cancelled
                type: string
              previousDueTime:
                description: |-
                  previousDueTime is the last due time of the previous deadline. If the item returns to it, as when
                  a renewal is undone, that deadline continues.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: previousDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              previousUIDs:
                description: |-
                  previousUIDs lists the UIDs that the item had before its last 8 restores, oldest first.
                  Acknowledgements and answer links that name one of them still apply.
                items:
                  description: |-
                    UID is a type that holds unique ID values, including UUIDs.  Because we
                    don't ONLY use UUIDs, this is an alias to string.  Being a type captures
                    intent and helps make sure that UIDs and names do not get conflated.
                  maxLength: 64
                  minLength: 1
                  type: string
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              reminderCatchUpTime:
                description: |-
                  reminderCatchUpTime is when a reminder whose time has passed is sent for a changed due time. It
                  is omitted once that has happened.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: reminderCatchUpTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              reminderDueTime:
                description: |-
                  reminderDueTime is the due time that the current reminders refer to. It is omitted if the item
                  has no reminders.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: reminderDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              reminderPreviousDueTime:
                description: |-
                  reminderPreviousDueTime is the value that reminderDueTime had until reminderStartTime. It is
                  omitted if that is unknown.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: reminderPreviousDueTime must be an RFC 3339 time such as
                    2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              reminderResumeTime:
                description: |-
                  reminderResumeTime is the end of a snooze before the due time, at which the latest reminder is
                  sent again. It is omitted once that has happened.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: reminderResumeTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              reminderStartTime:
                description: |-
                  reminderStartTime is when the operator observed that the due time moved to reminderDueTime.
                  Of the reminders that were already due at that time, a provider gets at most one.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: reminderStartTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              reopenTime:
                description: |-
                  reopenTime is when an upgrade of the operator reopened the item, if its due time had passed by
                  then. Escalations are measured from it. It is removed when the item gets a later due time.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: reopenTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              repeatTime:
                description: repeatTime is when a repeat was last due or an acknowledgement
                  last ended in the latest occurrence.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: repeatTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              rescheduledDueTime:
                description: rescheduledDueTime is the due time in spec.rescheduled.
                  It is omitted unless that applies.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: rescheduledDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              rescheduledTimeZone:
                description: |-
                  rescheduledTimeZone is the time zone in which the times in spec.rescheduled stand for days. An
                  item with dueDate keeps those days if it gets another zone.
                maxLength: 64
                minLength: 1
                type: string
              resumedOccurrence:
                description: |-
                  resumedOccurrence is the earlier occurrence that the latest one continues, because a user has undone
                  the action that ended it. Its acknowledgement and its answer links still apply.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              transitionTime:
                description: |-
                  transitionTime is when the operator last recorded a change of phase, occurrence or
                  escalationLevel.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: transitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              uid:
                description: |-
                  uid is the metadata.uid of the item that this status belongs to. If it differs, the status was
                  restored from a backup, and the operator adopts it. If it is omitted, the idempotency keys show the UID.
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
    - jsonPath: .spec.assignee
    - jsonPath: .spec.priority
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    workitem.dev/protected: "true"
  name: workitemschedules.workitem.dev
spec:
  group: workitem.dev
  names:
    categories:
    - workitem-objects
    kind: WorkItemSchedule
    listKind: WorkItemScheduleList
    plural: workitemschedules
    shortNames:
    - wis
    singular: workitemschedule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.schedule
      name: Schedule
      type: string
    - jsonPath: .spec.timeZone
      name: Time zone
      type: string
    - jsonPath: .spec.suspend
      name: Suspend
      type: boolean
    - description: Next due time
      jsonPath: .status.upcomingDueTime
      name: Next due
      type: string
    - description: Number of items that are neither completed nor cancelled
      jsonPath: .status.openItems
      name: Open
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: Cron expression or interval in spec.recurrence
      jsonPath: .spec.recurrence['cron','every']
      name: Recurrence
      type: string
    - description: Excluded dates
      jsonPath: .spec.recurrence.exclude
      name: Exclude
      priority: 1
      type: string
    - description: Why the next items may notify no one
      jsonPath: .status.conditions[?(@.type=="Degraded")].reason
      name: Problem
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: WorkItemSchedule creates WorkItems for a recurring task on a
          cron schedule or at a fixed interval.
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
            description: spec defines the recurring task and its due times.
            properties:
              digest:
                description: |-
                  digest makes each item a summary of the items that are overdue or due soon, instead of a task.
                  The operator completes it after its notifications are sent. With each, an entry's digest lists
                  the items of its assignee. The template cannot have reminders, escalations or repeatEvery.
                properties:
                  namespaceSelector:
                    description: |-
                      namespaceSelector selects the namespaces whose items are listed. If omitted, only the schedule's
                      own namespace is listed. An empty selector selects all namespaces. The manager flag
                      --digest-namespaces must name the schedule's namespace; otherwise no digest is created.
                    properties:
                      matchExpressions:
                        description: matchExpressions lists up to 32 requirements
                          that an object's labels must meet.
                        items:
                          description: SelectorRequirement is a requirement on one
                            label.
                          properties:
                            key:
                              description: key is the label key.
                              maxLength: 317
                              minLength: 1
                              type: string
                            operator:
                              description: operator is In, NotIn, Exists or DoesNotExist.
                              enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                              type: string
                            values:
                              description: values lists up to 256 values for the In
                                and NotIn operators.
                              items:
                                description: LabelValue is a label value of at most
                                  63 characters.
                                maxLength: 63
                                minLength: 0
                                type: string
                              maxItems: 256
                              type: array
                              x-kubernetes-list-type: atomic
                          required:
                          - key
                          - operator
                          type: object
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      matchLabels:
                        additionalProperties:
                          description: LabelValue is a label value of at most 63 characters.
                          maxLength: 63
                          minLength: 0
                          type: string
                        description: matchLabels contains up to 32 labels that an
                          object must have.
                        maxProperties: 32
                        type: object
                    type: object
                  selector:
                    description: selector limits the digest to items with these labels.
                      If omitted, all items are considered.
                    properties:
                      matchExpressions:
                        description: matchExpressions lists up to 32 requirements
                          that an object's labels must meet.
                        items:
                          description: SelectorRequirement is a requirement on one
                            label.
                          properties:
                            key:
                              description: key is the label key.
                              maxLength: 317
                              minLength: 1
                              type: string
                            operator:
                              description: operator is In, NotIn, Exists or DoesNotExist.
                              enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                              type: string
                            values:
                              description: values lists up to 256 values for the In
                                and NotIn operators.
                              items:
                                description: LabelValue is a label value of at most
                                  63 characters.
                                maxLength: 63
                                minLength: 0
                                type: string
                              maxItems: 256
                              type: array
                              x-kubernetes-list-type: atomic
                          required:
                          - key
                          - operator
                          type: object
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      matchLabels:
                        additionalProperties:
                          description: LabelValue is a label value of at most 63 characters.
                          maxLength: 63
                          minLength: 0
                          type: string
                        description: matchLabels contains up to 32 labels that an
                          object must have.
                        maxProperties: 32
                        type: object
                    type: object
                  within:
                    default: 30d
                    description: |-
                      within is how far ahead the digest looks for due times, for example 30d or 3mo. Overdue items are
                      always listed. Defaults to 30d. It must be between 1m and 520w, or up to 99mo or 9y.
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: within must be a period such as 30d or 2w, between
                        1m and 520w, or months or years such as 3mo or 1y
                      rule: self.matches('^(?:([1-9][0-9]?)mo|([1-9])y)$') || ((self
                        != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                        && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                        '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                        '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                        - timestamp(0)].all(d, d >= duration('1m0s') && d <= duration('87360h0m0s')))
                type: object
              each:
                description: |-
                  each lists up to 200 entries, such as teams, that get a separate item at each due time. If
                  omitted, the schedule creates one item per due time. A new entry also gets an item for each
                  future due time that already has items.
                items:
                  description: |-
                    ScheduledFor is an entry, such as a team, for which a schedule creates a separate item at each
                    due time.
                  properties:
                    assignee:
                      description: assignee overrides the template's assignee for
                        this entry. The maximum length is 253 characters.
                      maxLength: 253
                      minLength: 0
                      type: string
                      x-kubernetes-validations:
                      - message: assignee must not contain control characters; remove
                          them
                        rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                      - message: assignee must not contain the Unicode replacement
                          character (U+FFFD); save the file as UTF-8
                        rule: '!self.contains(''\ufffd'')'
                    name:
                      description: |-
                        name identifies the entry and becomes part of the item's name. It must be a DNS label of at most
                        40 characters. In a digest, * stands for every assignee who has items and no other entry.
                      maxLength: 40
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: name must be a DNS label (lowercase letters, digits
                          and '-', starting and ending with a letter or digit), for
                          example billing
                        rule: self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?|[*])$')
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: the entry * stands for every assignee, so it must not
                      have one
                    rule: self.name != '*' || !has(self.assignee)
                maxItems: 200
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              keepFinished:
                description: |-
                  keepFinished is the retention period for completed and cancelled items, for example 90d or 2y. It
                  must be between 1m and 520w, or up to 99mo or 9y. If omitted, finished items are not deleted
                  automatically.
                maxLength: 32
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: keepFinished must be a period such as 104w or 730d, between
                    1m and 520w, or months or years such as 3mo or 1y
                  rule: self.matches('^(?:([1-9][0-9]?)mo|([1-9])y)$') || ((self !=
                    '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                    && [(timestamp(int('0' + self.find('[0-9]+w').replace('w', ''))
                    * 604800 + int('0' + self.find('[0-9]+d').replace('d', '')) *
                    86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                    - timestamp(0)].all(d, d >= duration('1m0s') && d <= duration('87360h0m0s')))
              recurrence:
                description: recurrence is the alternative to schedule for fixed intervals
                  and excluded dates.
                properties:
                  cron:
                    description: cron is a cron expression with the same syntax as
                      spec.schedule.
                    maxLength: 128
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: cron must have five fields (minute, hour, day of month,
                        month and day of week) and no time zone, for example 0 9 1
                        * *
                      rule: '!self.contains(''TZ='') && !self.startsWith(''@every'')
                        && (self.startsWith(''@'') || self.trim().matches(''^\\S+(\\s+\\S+){4}$''))'
                  every:
                    description: |-
                      every is the interval between due times: whole days (d), weeks (w), months (mo) or years (y),
                      for example 2w or 18mo. Each due time has the local time of day of start. If a month is too short
                      for the day of start, its last day is used.
                    maxLength: 32
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: every must be whole days, weeks, months or years, such
                        as 90d, 2w, 3mo or 1y, and at most 9999d or 999 months or
                        years
                      rule: (self.matches('^(?:([1-9][0-9]{0,2})mo|([1-9][0-9]{0,2})y)$')
                        || (self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                        && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                        '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                        '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))].all(t,
                        t >= timestamp(86400) && t <= timestamp(9999 * 86400) && t
                        == timestamp(int(t) / 86400 * 86400)))
                  exclude:
                    description: |-
                      exclude lists up to 100 days or ranges of days in the schedule's time zone. Items that already
                      exist are not affected.
                    items:
                      description: |-
                        ExcludedDate is a day such as 2027-03-26, a day of every year such as 12-25 (month, then day), or an
                        inclusive range of either, such as 2027-08-02/2027-08-20 or 12-24/01-01. It can also be a day of the
                        week such as SUN, or a range such as SAT-SUN.
                      maxLength: 21
                      minLength: 3
                      type: string
                      x-kubernetes-validations:
                      - message: exclude must contain days between 2000 and 2099 such
                          as 2027-03-26, yearly days such as 12-25, or ranges such
                          as 2027-08-02/2027-08-20 and 12-24/01-01, or days of the
                          week such as SAT-SUN
                        rule: self.matches('^(?i)(MON|TUE|WED|THU|FRI|SAT|SUN)(-(MON|TUE|WED|THU|FRI|SAT|SUN))?$')
                          || self.matches('^(20[0-9]{2}-(0[1-9]|1[0-2])-[0-3][0-9](/20[0-9]{2}-(0[1-9]|1[0-2])-[0-3][0-9]|T00:00:00Z)?|(0[1-9]|1[0-2])-[0-3][0-9](/(0[1-9]|1[0-2])-[0-3][0-9])?)$')
                          && (self.size() < 21 || self.substring(0, 10) <= self.substring(11))
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                  onExcluded:
                    description: |-
                      onExcluded is Skip, NextWorkingDay or PreviousWorkingDay. It applies to a due time on an excluded
                      day. A new exclude requires it, and a stored one without it skips that day. A working day is any day that is not excluded, so moving
                      requires an entry for the weekend, such as SAT-SUN. Due times that move to the same time get one item.
                      A due time that would move by more than 92 days is skipped.
                    enum:
                    - Skip
                    - NextWorkingDay
                    - PreviousWorkingDay
                    type: string
                  start:
                    description: |-
                      start is the first due time of the interval, as a date and time in the schedule's time zone, for
                      example 2027-01-04T14:00. A day alone means 09:00. It can be in the past; no items are created for due times before the
                      schedule was created.
                    maxLength: 32
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: start must be a day such as 2027-01-04, or a local
                        time such as 2027-01-04T09:00, between 1970 and 2099 and without
                        seconds or a time zone
                      rule: self.matches('^(19[7-9][0-9]|20[0-9]{2})-(0[1-9]|1[0-2])-[0-3][0-9](T([01][0-9]|2[0-3]):[0-5][0-9]|T00:00:00Z)?$')
                type: object
                x-kubernetes-validations:
                - message: exactly one of cron and every must be set
                  rule: has(self.cron) != has(self.every)
                - message: 'every and start must be set together, for example every:
                    2w and start: 2027-01-04T09:00'
                  rule: has(self.every) == has(self.start)
                - message: exclude must contain a day of the week if onExcluded is
                    set; add an entry such as SAT-SUN
                  rule: '!has(self.onExcluded) || self.onExcluded == ''Skip'' || (has(self.exclude)
                    && self.exclude.exists(e, e.matches(''^[A-Za-z]'')))'
              schedule:
                description: |-
                  schedule is a cron expression for the due times, with the five fields minute, hour, day of
                  month, month and day of week. For example, `0 9 15 1,4,7,10 *` is 09:00 on the 15th of January,
                  April, July and October. The day of month can be L (last day), LW (last weekday) or 15W (weekday
                  nearest to the 15th), and the day of week can be MON#1 (first Monday) or FRI#L (last Friday).
                  Each item is created by the time of its first reminder, or at its due time if it has no
                  reminders. Set either schedule or recurrence.
                maxLength: 128
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: schedule must not contain a time zone; set timeZone instead
                  rule: '!self.contains(''TZ='')'
                - message: schedule must not use @every; use a five-field cron expression,
                    for example 0 9 * * 1 for 09:00 every Monday
                  rule: '!self.startsWith(''@every'')'
                - message: schedule must have five fields (minute, hour, day of month,
                    month and day of week), for example 0 9 1 * * for 09:00 on the
                    first day of every month
                  rule: self.startsWith('@') || self.trim().matches('^\\S+(\\s+\\S+){4}$')
              suspend:
                description: |-
                  suspend stops the schedule from creating items. Due times that pass while it is suspended are
                  skipped.
                type: boolean
              template:
                description: |-
                  template describes the items to create. It must specify a title. Open items keep their values
                  until they are annotated with workitem.dev/reapply-template.
                properties:
                  metadata:
                    description: metadata contains the labels and annotations of each
                      item.
                    properties:
                      annotations:
                        additionalProperties:
                          description: AnnotationValue is an annotation value of at
                            most 4096 characters.
                          maxLength: 4096
                          minLength: 0
                          type: string
                        description: annotations contains up to 32 annotations to
                          set on each item.
                        maxProperties: 32
                        type: object
                      labels:
                        additionalProperties:
                          description: LabelValue is a label value of at most 63 characters.
                          maxLength: 63
                          minLength: 0
                          type: string
                        description: labels contains up to 32 labels to set on each
                          item.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: labels must have values that consist of letters,
                            digits, '-', '_' and '.' and start and end with a letter
                            or digit; use annotations for other text
                          rule: self.all(key, self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))
                    type: object
                  spec:
                    description: spec is the spec of each item.
                    properties:
                      allDay:
                        description: |-
                          allDay means that the work is on time until its day ends, and that the day is shown without a
                          time. A source that reads certificates ignores it, because a certificate expires at an instant.
                        type: boolean
                      assignee:
                        description: assignee is the user or team responsible for
                          the item. The maximum length is 253 characters.
                        maxLength: 253
                        minLength: 0
                        type: string
                        x-kubernetes-validations:
                        - message: assignee must not contain control characters; remove
                            them
                          rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                        - message: assignee must not contain the Unicode replacement
                            character (U+FFFD); save the file as UTF-8
                          rule: '!self.contains(''\ufffd'')'
                      className:
                        description: className is the WorkItemClass of each item.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: className must be the name of a WorkItemClass,
                            in lowercase letters, digits, '-' and '.'
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                      description:
                        description: description contains the details of the task.
                          The maximum length is 4096 characters.
                        maxLength: 4096
                        minLength: 0
                        type: string
                        x-kubernetes-validations:
                        - message: description must not contain control characters
                            other than tab, newline and carriage return; remove them
                          rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                        - message: description must not contain the Unicode replacement
                            character (U+FFFD); save the file as UTF-8
                          rule: '!self.contains(''\ufffd'')'
                      escalations:
                        description: |-
                          escalations lists up to 8 steps that notify additional providers while an item remains overdue.
                          The steps must be in increasing order of `after`.
                        items:
                          description: EscalationStep notifies additional providers
                            when an item remains overdue.
                          properties:
                            after:
                              description: |-
                                after is the delay between the due time and this step, for example 2h or 3d. A step with 0s
                                fires at the due time. For a snoozed item, the delay is measured from snoozedUntil. The maximum
                                is 3650d.
                              maxLength: 32
                              type: string
                              x-kubernetes-validations:
                              - message: after must be a duration such as 2h, 3d or
                                  1d12h, without fractions of days, and either 0s
                                  or between 1ms and 3650d
                                rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                                  && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                                  '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                                  '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                                  - timestamp(0)].all(d, d >= duration('1ms') && d
                                  <= duration('87600h0m0s'))) || ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                                  && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                                  '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                                  '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                                  - timestamp(0)].all(d, d >= duration('0s') && d
                                  <= duration('0s')))
                            notify:
                              description: notify lists the providers to notify at
                                this step. It must have 1 to 16 entries.
                              items:
                                description: NotifyTarget references a NotificationProvider
                                  to notify.
                                properties:
                                  providerName:
                                    description: |-
                                      providerName is the name of a NotificationProvider in the same namespace, for example
                                      ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                                      example platform/pager. The provider does not need to exist yet.
                                    maxLength: 127
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: providerName must be a DNS label such
                                        as ops-webhook (up to 63 lowercase letters,
                                        digits and '-', starting and ending with a
                                        letter or digit), or namespace/name for a
                                        shared provider, such as platform/pager
                                      rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                                required:
                                - providerName
                                type: object
                              maxItems: 16
                              minItems: 1
                              type: array
                              x-kubernetes-list-map-keys:
                              - providerName
                              x-kubernetes-list-type: map
                          required:
                          - after
                          - notify
                          type: object
                        maxItems: 8
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: escalations must be in increasing order of after,
                            without duplicates; reorder the steps or change their
                            after values
                          rule: self.exists(e, !(e.after != '' && e.after.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$')))
                            || [self.map(e, (timestamp(int('0' + e.after.find('[0-9]+w').replace('w',
                            '')) * 604800 + int('0' + e.after.find('[0-9]+d').replace('d',
                            '')) * 86400) + duration('0s' + e.after.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$'))))].all(l,
                            l.isSorted() && l.all(t, l.exists_one(o, o == t)))
                      links:
                        description: links lists up to 8 related pages, such as a
                          runbook.
                        items:
                          description: Link is a web page related to an item, such
                            as a runbook.
                          properties:
                            title:
                              description: |-
                                title is the link text, for example Runbook. Defaults to the URL. The maximum length is 128
                                characters.
                              maxLength: 128
                              minLength: 0
                              type: string
                              x-kubernetes-validations:
                              - message: title must not contain control characters;
                                  remove them
                                rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                              - message: title must not contain the Unicode replacement
                                  character (U+FFFD); save the file as UTF-8
                                rule: '!self.contains(''\ufffd'')'
                            url:
                              description: url is the HTTP or HTTPS address of the
                                page. The maximum length is 1024 characters.
                              maxLength: 1024
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: url must be an http or https URL without
                                  spaces or non-ASCII characters, for example https://wiki.example.com/certs
                                rule: self.matches('^[\\x21-\\x7e]+$') && isURL(self)
                                  && url(self).getScheme() in ['http', 'https'] &&
                                  url(self).getHostname() != ''
                          required:
                          - url
                          type: object
                        maxItems: 8
                        type: array
                        x-kubernetes-list-type: atomic
                      notify:
                        description: |-
                          notify lists up to 16 providers to notify when an item becomes overdue. Defaults to those of the
                          item's class. An empty list means none, as it does for reminders and escalations.
                        items:
                          description: NotifyTarget references a NotificationProvider
                            to notify.
                          properties:
                            providerName:
                              description: |-
                                providerName is the name of a NotificationProvider in the same namespace, for example
                                ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                                example platform/pager. The provider does not need to exist yet.
                              maxLength: 127
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: providerName must be a DNS label such as
                                  ops-webhook (up to 63 lowercase letters, digits
                                  and '-', starting and ending with a letter or digit),
                                  or namespace/name for a shared provider, such as
                                  platform/pager
                                rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                          required:
                          - providerName
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: notify must not name a provider twice
                          rule: self.all(a, self.exists_one(b, b.providerName == a.providerName))
                      priority:
                        description: priority is Low, Normal, High or Critical. Defaults
                          to Normal.
                        enum:
                        - Low
                        - Normal
                        - High
                        - Critical
                        type: string
                      reminders:
                        description: reminders lists up to 8 notifications to send
                          before an item is due.
                        items:
                          description: Reminder sends a notification before an item
                            is due.
                          properties:
                            before:
                              description: |-
                                before is how long before the due time the reminder is sent, for example 30d, 2w, 36h or 1d12h. A day
                                is 24 hours. It must be between 1m and 520w. It can also be calendar months (1mo to 99mo) or years
                                (1y to 9y), which are counted in the item's time zone.
                              maxLength: 32
                              minLength: 2
                              type: string
                              x-kubernetes-validations:
                              - message: before must be a period such as 30d, 2w,
                                  36h or 1d12h, between 1m and 520w, or months or
                                  years such as 3mo or 1y
                                rule: self.matches('^(?:([1-9][0-9]?)mo|([1-9])y)$')
                                  || ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                                  && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                                  '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                                  '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                                  - timestamp(0)].all(d, d >= duration('1m0s') &&
                                  d <= duration('87360h0m0s')))
                            notify:
                              description: |-
                                notify lists up to 16 providers that receive the reminder. Defaults to the providers in
                                spec.notify.
                              items:
                                description: NotifyTarget references a NotificationProvider
                                  to notify.
                                properties:
                                  providerName:
                                    description: |-
                                      providerName is the name of a NotificationProvider in the same namespace, for example
                                      ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                                      example platform/pager. The provider does not need to exist yet.
                                    maxLength: 127
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: providerName must be a DNS label such
                                        as ops-webhook (up to 63 lowercase letters,
                                        digits and '-', starting and ending with a
                                        letter or digit), or namespace/name for a
                                        shared provider, such as platform/pager
                                      rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                                required:
                                - providerName
                                type: object
                              maxItems: 16
                              type: array
                              x-kubernetes-list-map-keys:
                              - providerName
                              x-kubernetes-list-type: map
                          required:
                          - before
                          type: object
                        maxItems: 8
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each reminder must have a different before value;
                            1d and 24h count as the same value, as do 1y and 12mo
                          rule: 'self.exists(r, !r.before.matches(''^(?:([1-9][0-9]?)mo|([1-9])y)$'')
                            && !(r.before != '''' && r.before.matches(''^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'')))
                            || [self.map(r, r.before.endsWith(''mo'') ? timestamp(-int(r.before.find(''[0-9]+'')))
                            : r.before.endsWith(''y'') ? timestamp(-12 * int(r.before.find(''[0-9]+'')))
                            : (timestamp(int(''0'' + r.before.find(''[0-9]+w'').replace(''w'',
                            '''')) * 604800 + int(''0'' + r.before.find(''[0-9]+d'').replace(''d'',
                            '''')) * 86400) + duration(''0s'' + r.before.find(''([0-9.]+(h|m|s|ms|us|µs|ns))+$''))))].all(l,
                            l.all(t, l.exists_one(o, o == t)))'
                      repeatEvery:
                        description: |-
                          repeatEvery is the interval for re-notifying the most recently notified providers while an item
                          is overdue, for example 1d or 4h. It must be between 5m and 520w.
                        maxLength: 32
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: repeatEvery must be a period such as 1d, 4h or
                            30m, between 5m and 520w
                          rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                            && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                            '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                            '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                            - timestamp(0)].all(d, d >= duration('5m0s') && d <= duration('87360h0m0s')))
                      timeZone:
                        description: |-
                          timeZone is the IANA time zone in which each item's days are shown and counted. With allDay, it
                          defaults to the time zone of the schedule or source. If a source has none, its days at 09:00
                          inherit one from their namespace or class.
                        maxLength: 64
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: timeZone must be an IANA time zone name, for example
                            Europe/Berlin or UTC
                          optionalOldSelf: true
                          rule: (oldSelf.hasValue() && oldSelf.value() == self) ||
                            !(self in ['Local', 'localtime']) && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')
                            && timestamp(0).getHours(self) >= 0
                      title:
                        description: title is a one-line summary of the task. The
                          maximum length is 256 characters.
                        maxLength: 256
                        minLength: 0
                        type: string
                        x-kubernetes-validations:
                        - message: title must not contain control characters other
                            than tab, newline and carriage return; remove them
                          rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                        - message: title must not contain the Unicode replacement
                            character (U+FFFD); save the file as UTF-8
                          rule: '!self.contains(''\ufffd'')'
                    type: object
                type: object
              timeZone:
                description: timeZone is the IANA time zone of the schedule, for example
                  Europe/Berlin. Defaults to UTC.
                maxLength: 64
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: timeZone must be an IANA time zone name, for example Europe/Berlin
                    or UTC
                  optionalOldSelf: true
                  rule: (oldSelf.hasValue() && oldSelf.value() == self) || !(self
                    in ['Local', 'localtime']) && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')
                    && timestamp(0).getHours(self) >= 0
            type: object
            x-kubernetes-validations:
            - message: exactly one of schedule and recurrence must be set; to exclude
                dates from a cron expression, move it to recurrence.cron
              rule: has(self.schedule) != has(self.recurrence)
            - message: template.spec.title must be set
              rule: has(self.template) && has(self.template.spec) && has(self.template.spec.title)
                && self.template.spec.title.size() > 0
            - message: template.spec must not have reminders, escalations or repeatEvery
                when digest is set, because a digest is sent once; remove them
              rule: '!has(self.digest) || !has(self.template) || !has(self.template.spec)
                || (!has(self.template.spec.repeatEvery) && (!has(self.template.spec.reminders)
                || self.template.spec.reminders.size() == 0) && (!has(self.template.spec.escalations)
                || self.template.spec.escalations.size() == 0))'
            - message: digest must be set if each has the entry *; otherwise, list
                the entries by name
              rule: has(self.digest) || !has(self.each) || self.each.all(e, e.name
                != '*')
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of the schedule. Only the operator
              writes it.
            properties:
              conditions:
                description: |-
                  conditions contains the Ready condition. Stalled, Degraded, MissedTimes, ProviderMissing, Misleading,
                  Duplicate and ItemsOutdated are present only while they are True. MissedTimes means that due times passed without
                  items being created, for example because the operator was down. It is removed when the next items
                  are created on time.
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
              inherited:
                description: |-
                  inherited has the values that the next items will get from their class. It is omitted if they
                  have no class, or if it is missing.
                properties:
                  className:
                    description: |-
                      className is the WorkItemClass that the values come from. It is omitted if the item only
                      inherits the time zone of its namespace.
                    maxLength: 253
                    minLength: 1
                    type: string
                  escalations:
                    description: escalations lists the steps that notify additional
                      providers while the item remains overdue.
                    items:
                      description: EscalationStep notifies additional providers when
                        an item remains overdue.
                      properties:
                        after:
                          description: |-
                            after is the delay between the due time and this step, for example 2h or 3d. A step with 0s
                            fires at the due time. For a snoozed item, the delay is measured from snoozedUntil. The maximum
                            is 3650d.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - message: after must be a duration such as 2h, 3d or 1d12h,
                              without fractions of days, and either 0s or between
                              1ms and 3650d
                            rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                              && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                              '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                              '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                              - timestamp(0)].all(d, d >= duration('1ms') && d <=
                              duration('87600h0m0s'))) || ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                              && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                              '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                              '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                              - timestamp(0)].all(d, d >= duration('0s') && d <= duration('0s')))
                        notify:
                          description: notify lists the providers to notify at this
                            step. It must have 1 to 16 entries.
                          items:
                            description: NotifyTarget references a NotificationProvider
                              to notify.
                            properties:
                              providerName:
                                description: |-
                                  providerName is the name of a NotificationProvider in the same namespace, for example
                                  ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                                  example platform/pager. The provider does not need to exist yet.
                                maxLength: 127
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: providerName must be a DNS label such as
                                    ops-webhook (up to 63 lowercase letters, digits
                                    and '-', starting and ending with a letter or
                                    digit), or namespace/name for a shared provider,
                                    such as platform/pager
                                  rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                            required:
                            - providerName
                            type: object
                          maxItems: 16
                          minItems: 1
                          type: array
                          x-kubernetes-list-map-keys:
                          - providerName
                          x-kubernetes-list-type: map
                      required:
                      - after
                      - notify
                      type: object
                    maxItems: 8
                    type: array
                    x-kubernetes-list-type: atomic
                  notify:
                    description: notify lists the providers to notify when the item
                      becomes overdue.
                    items:
                      description: NotifyTarget references a NotificationProvider
                        to notify.
                      properties:
                        providerName:
                          description: |-
                            providerName is the name of a NotificationProvider in the same namespace, for example
                            ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                            example platform/pager. The provider does not need to exist yet.
                          maxLength: 127
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: providerName must be a DNS label such as ops-webhook
                              (up to 63 lowercase letters, digits and '-', starting
                              and ending with a letter or digit), or namespace/name
                              for a shared provider, such as platform/pager
                            rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                      required:
                      - providerName
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  reminders:
                    description: reminders lists the notifications to send before
                      the item is due.
                    items:
                      description: Reminder sends a notification before an item is
                        due.
                      properties:
                        before:
                          description: |-
                            before is how long before the due time the reminder is sent, for example 30d, 2w, 36h or 1d12h. A day
                            is 24 hours. It must be between 1m and 520w. It can also be calendar months (1mo to 99mo) or years
                            (1y to 9y), which are counted in the item's time zone.
                          maxLength: 32
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: before must be a period such as 30d, 2w, 36h
                              or 1d12h, between 1m and 520w, or months or years such
                              as 3mo or 1y
                            rule: self.matches('^(?:([1-9][0-9]?)mo|([1-9])y)$') ||
                              ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                              && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                              '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                              '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                              - timestamp(0)].all(d, d >= duration('1m0s') && d <=
                              duration('87360h0m0s')))
                        notify:
                          description: |-
                            notify lists up to 16 providers that receive the reminder. Defaults to the providers in
                            spec.notify.
                          items:
                            description: NotifyTarget references a NotificationProvider
                              to notify.
                            properties:
                              providerName:
                                description: |-
                                  providerName is the name of a NotificationProvider in the same namespace, for example
                                  ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                                  example platform/pager. The provider does not need to exist yet.
                                maxLength: 127
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: providerName must be a DNS label such as
                                    ops-webhook (up to 63 lowercase letters, digits
                                    and '-', starting and ending with a letter or
                                    digit), or namespace/name for a shared provider,
                                    such as platform/pager
                                  rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                            required:
                            - providerName
                            type: object
                          maxItems: 16
                          type: array
                          x-kubernetes-list-map-keys:
                          - providerName
                          x-kubernetes-list-type: map
                      required:
                      - before
                      type: object
                    maxItems: 8
                    type: array
                    x-kubernetes-list-type: atomic
                  repeatEvery:
                    description: repeatEvery is the interval for re-notifying providers
                      while the item is overdue.
                    maxLength: 32
                    minLength: 2
                    type: string
                  timeZone:
                    description: timeZone is the time zone of the item's days.
                    maxLength: 64
                    minLength: 1
                    type: string
                  timeZoneFrom:
                    description: timeZoneFrom is Class or Namespace. It is omitted
                      if the item inherits no time zone.
                    enum:
                    - Class
                    - Namespace
                    type: string
                type: object
              interruptionTime:
                description: |-
                  interruptionTime is since when an invalid spec has kept the schedule from creating items. Once
                  the spec is fixed, the latest due time after it gets its items. A suspension clears it.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: interruptionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              lastDueTime:
                description: |-
                  lastDueTime is the latest due time for which items were created. It can be in the future.
                  Deleted items are not recreated.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: lastDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              nextDueTime:
                description: nextDueTime is the due time of the next items to be created.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: nextDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              observedEntries:
                description: |-
                  observedEntries has the names in spec.each that lastDueTime and startedDueTimes apply to, or one
                  empty name if there is no each. Any other entry still needs the items that are due in the future.
                items:
                  description: ObservedEntry is the name of an entry in a schedule's
                    spec.each, or empty for a schedule without each.
                  maxLength: 40
                  minLength: 0
                  type: string
                maxItems: 200
                type: array
                x-kubernetes-list-type: atomic
              observedGeneration:
                description: observedGeneration is the last metadata.generation that
                  the operator reconciled.
                format: int64
                minimum: -1
                type: integer
              observedRecurrence:
                description: observedRecurrence is the value of spec.recurrence that
                  is in effect.
                properties:
                  cron:
                    description: cron is a cron expression with the same syntax as
                      spec.schedule.
                    maxLength: 128
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: cron must have five fields (minute, hour, day of month,
                        month and day of week) and no time zone, for example 0 9 1
                        * *
                      rule: '!self.contains(''TZ='') && !self.startsWith(''@every'')
                        && (self.startsWith(''@'') || self.trim().matches(''^\\S+(\\s+\\S+){4}$''))'
                  every:
                    description: |-
                      every is the interval between due times: whole days (d), weeks (w), months (mo) or years (y),
                      for example 2w or 18mo. Each due time has the local time of day of start. If a month is too short
                      for the day of start, its last day is used.
                    maxLength: 32
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: every must be whole days, weeks, months or years, such
                        as 90d, 2w, 3mo or 1y, and at most 9999d or 999 months or
                        years
                      rule: (self.matches('^(?:([1-9][0-9]{0,2})mo|([1-9][0-9]{0,2})y)$')
                        || (self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                        && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                        '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                        '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))].all(t,
                        t >= timestamp(86400) && t <= timestamp(9999 * 86400) && t
                        == timestamp(int(t) / 86400 * 86400)))
                  exclude:
                    description: |-
                      exclude lists up to 100 days or ranges of days in the schedule's time zone. Items that already
                      exist are not affected.
                    items:
                      description: |-
                        ExcludedDate is a day such as 2027-03-26, a day of every year such as 12-25 (month, then day), or an
                        inclusive range of either, such as 2027-08-02/2027-08-20 or 12-24/01-01. It can also be a day of the
                        week such as SUN, or a range such as SAT-SUN.
                      maxLength: 21
                      minLength: 3
                      type: string
                      x-kubernetes-validations:
                      - message: exclude must contain days between 2000 and 2099 such
                          as 2027-03-26, yearly days such as 12-25, or ranges such
                          as 2027-08-02/2027-08-20 and 12-24/01-01, or days of the
                          week such as SAT-SUN
                        rule: self.matches('^(?i)(MON|TUE|WED|THU|FRI|SAT|SUN)(-(MON|TUE|WED|THU|FRI|SAT|SUN))?$')
                          || self.matches('^(20[0-9]{2}-(0[1-9]|1[0-2])-[0-3][0-9](/20[0-9]{2}-(0[1-9]|1[0-2])-[0-3][0-9]|T00:00:00Z)?|(0[1-9]|1[0-2])-[0-3][0-9](/(0[1-9]|1[0-2])-[0-3][0-9])?)$')
                          && (self.size() < 21 || self.substring(0, 10) <= self.substring(11))
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                  onExcluded:
                    description: |-
                      onExcluded is Skip, NextWorkingDay or PreviousWorkingDay. It applies to a due time on an excluded
                      day. A new exclude requires it, and a stored one without it skips that day. A working day is any day that is not excluded, so moving
                      requires an entry for the weekend, such as SAT-SUN. Due times that move to the same time get one item.
                      A due time that would move by more than 92 days is skipped.
                    enum:
                    - Skip
                    - NextWorkingDay
                    - PreviousWorkingDay
                    type: string
                  start:
                    description: |-
                      start is the first due time of the interval, as a date and time in the schedule's time zone, for
                      example 2027-01-04T14:00. A day alone means 09:00. It can be in the past; no items are created for due times before the
                      schedule was created.
                    maxLength: 32
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: start must be a day such as 2027-01-04, or a local
                        time such as 2027-01-04T09:00, between 1970 and 2099 and without
                        seconds or a time zone
                      rule: self.matches('^(19[7-9][0-9]|20[0-9]{2})-(0[1-9]|1[0-2])-[0-3][0-9](T([01][0-9]|2[0-3]):[0-5][0-9]|T00:00:00Z)?$')
                type: object
                x-kubernetes-validations:
                - message: exactly one of cron and every must be set
                  rule: has(self.cron) != has(self.every)
                - message: 'every and start must be set together, for example every:
                    2w and start: 2027-01-04T09:00'
                  rule: has(self.every) == has(self.start)
                - message: exclude must contain a day of the week if onExcluded is
                    set; add an entry such as SAT-SUN
                  rule: '!has(self.onExcluded) || self.onExcluded == ''Skip'' || (has(self.exclude)
                    && self.exclude.exists(e, e.matches(''^[A-Za-z]'')))'
              observedSchedule:
                description: |-
                  observedSchedule is the cron expression or a summary of the recurrence in effect, followed by
                  its time zone.
                maxLength: 256
                minLength: 0
                type: string
              openItems:
                description: openItems is the number of the schedule's items that
                  are neither completed nor cancelled.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              startTime:
                description: |-
                  startTime is when observedSchedule took effect: when the schedule was created, changed or
                  resumed. No items are created for earlier due times. It is omitted while the schedule is
                  suspended or invalid.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: startTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              startedDueTimes:
                description: |-
                  startedDueTimes lists up to 100 due times after lastDueTime that already have items. A due time
                  is listed while an item for it or for an earlier due time cannot be created. Deleted items are
                  not recreated.
                items:
                  description: StartedDueTime is a due time for which a schedule has
                    created some or all of its items.
                  properties:
                    dueTime:
                      description: dueTime is the due time of the items.
                      format: date-time
                      type: string
                      x-kubernetes-validations:
                      - message: dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                          9999
                    missing:
                      description: |-
                        missing lists the entries in spec.each whose items could not be created. The operator retries
                        them.
                      items:
                        description: EntryName is the name of an entry in a schedule's
                          spec.each.
                        maxLength: 40
                        minLength: 1
                        type: string
                      maxItems: 200
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - dueTime
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              upcomingDueTime:
                description: |-
                  upcomingDueTime is the earlier of nextDueTime and the earliest future due time of an open item.
                  It can differ from nextDueTime because items with reminders are created before they are due.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: upcomingDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
            type: object
            x-kubernetes-map-type: atomic
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    workitem.dev/protected: "true"
  name: workitemsources.workitem.dev
spec:
  group: workitem.dev
  names:
    kind: WorkItemSource
    listKind: WorkItemSourceList
    plural: workitemsources
    shortNames:
    - wisrc
    singular: workitemsource
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.resource.resource
      name: Resource
      type: string
    - jsonPath: .status.objects
      name: Objects
      type: integer
    - description: Objects that have no date
      jsonPath: .status.undated
      name: Undated
      type: integer
    - description: Number of items that are neither completed nor cancelled
      jsonPath: .status.openItems
      name: Open
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: Objects whose item could not be created or updated
      jsonPath: .status.failed
      name: Failed
      type: integer
    - description: Why some dates may have no item or notify no one
      jsonPath: .status.conditions[?(@.type=="Degraded")].reason
      name: Problem
      type: string
    - description: Series that have an open item, but that Prometheus no longer returns
      jsonPath: .status.missingSeries
      name: Missing
      priority: 1
      type: integer
    - jsonPath: .spec.prometheus.query
      name: Query
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          WorkItemSource creates WorkItems from dates in other Kubernetes objects or in Prometheus, such as the expiry time
          of a certificate. It is cluster-scoped.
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
            description: spec defines the objects to watch and how to derive WorkItems
              from them.
            properties:
              assigneeExpression:
                description: |-
                  assigneeExpression is a CEL expression that overrides the template's assignee. It can use the
                  variables object and namespace.
                maxLength: 4096
                minLength: 1
                type: string
              certificates:
                description: |-
                  certificates makes the source read the certificates in Secrets or ConfigMaps and discard all
                  other data, such as private keys. dueTimeExpression must then call certificateExpiries or
                  certificateExpiry. For Secrets, the planner needs the flag --read-tls-secrets. If omitted, a
                  source reads only the metadata of Secrets.
                properties:
                  keys:
                    description: |-
                      keys lists up to 16 keys of each Secret whose certificates expressions can read. Defaults to
                      tls.crt and ca.crt.
                    items:
                      description: SourceSecretKey is a key in the data of a Secret.
                      maxLength: 253
                      minLength: 1
                      type: string
                    maxItems: 16
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                    x-kubernetes-validations:
                    - message: keys must be keys of a Secret's data, for example server.pem
                      rule: self.all(k, k.matches('^[-._a-zA-Z0-9]+$'))
                  namespaces:
                    description: |-
                      namespaces lists the namespaces to read, so that the operator needs permission only there.
                      Defaults to all namespaces, which requires cluster-wide permission.
                    items:
                      description: NamespaceName is the name of a namespace.
                      maxLength: 63
                      minLength: 1
                      type: string
                    maxItems: 100
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                    x-kubernetes-validations:
                    - message: namespaces must be valid namespace names, for example
                        platform
                      rule: self.all(n, n.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))
                  secretType:
                    description: |-
                      secretType is the type of the Secrets to read, for example Opaque. Defaults to kubernetes.io/tls.
                      The planner receives all Secrets of this type in the namespaces.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: secretType must be written as Opaque; it is case-sensitive
                      rule: self == 'Opaque' || self.lowerAscii() != 'opaque'
                type: object
              classNameExpression:
                description: |-
                  classNameExpression is a CEL expression that overrides the template's className. It can use the
                  variables object and namespace.
                maxLength: 4096
                minLength: 1
                type: string
              descriptionExpression:
                description: |-
                  descriptionExpression is a CEL expression that overrides the template's description. It can use
                  the variables object and namespace.
                maxLength: 4096
                minLength: 1
                type: string
              dueAt:
                description: |-
                  dueAt is the time of day at which items are due, for example 09:00. For a timestamp, the item is
                  due at the last such time before it. For a date without a time, the item is due at this time on
                  that day. If omitted, items are due at the timestamp itself, or at 00:00 for a date without a
                  time.
                maxLength: 5
                minLength: 5
                type: string
                x-kubernetes-validations:
                - message: dueAt must be a time of day between 00:00 and 23:59, for
                    example 09:00
                  rule: self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]$')
              dueTimeExpression:
                description: |-
                  dueTimeExpression is a CEL expression that returns the date of an object, for example
                  `object.status.notAfter`. It can use the variables object, namespace, item and otherSources. The result is a
                  timestamp, a string such as 2027-03-01T09:00:00Z or 2027-03-01, or null. If the result is null
                  or a referenced field is missing, the object has no date. The result of certificateExpiries gives
                  one item for each expiry, which the other expressions can name with the variable certificate.
                  It is required with resource. With prometheus, it defaults to the value of the series.
                maxLength: 4096
                minLength: 1
                type: string
              itemNamespace:
                description: |-
                  itemNamespace is the namespace in which items for series and cluster-scoped objects are created. Items for
                  namespaced objects are always created in the object's namespace. The item for a Namespace is
                  created in that namespace unless this field is set.
                maxLength: 63
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: itemNamespace must be a valid namespace name, for example
                    platform
                  rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
              keepWithdrawn:
                description: |-
                  keepWithdrawn is how long an item with a missed deadline stays in reports after the source has
                  withdrawn it, for example 2y. It must be between 1m and 520w, or up to 99mo or 9y,
                  but such an item is kept for at least 24 hours. Defaults to 400d.
                maxLength: 32
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: keepWithdrawn must be a period such as 104w or 730d, between
                    1m and 520w, or months or years such as 3mo or 1y
                  rule: self.matches('^(?:([1-9][0-9]?)mo|([1-9])y)$') || ((self !=
                    '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                    && [(timestamp(int('0' + self.find('[0-9]+w').replace('w', ''))
                    * 604800 + int('0' + self.find('[0-9]+d').replace('d', '')) *
                    86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                    - timestamp(0)].all(d, d >= duration('1m0s') && d <= duration('87360h0m0s')))
              limitPerNamespace:
                default: 1000
                description: |-
                  limitPerNamespace is the maximum number of items that the source creates in one namespace.
                  Defaults to 1000.
                format: int32
                maximum: 10000
                minimum: 1
                type: integer
              namespaceExpression:
                description: |-
                  namespaceExpression is a CEL expression that returns the namespace for the item of a series, for
                  example `series.labels.?namespace`. It needs prometheus and namespaceSelector. If the result is
                  empty, or is no namespace that the selector matches, the item is created in itemNamespace.
                maxLength: 4096
                minLength: 1
                type: string
              namespaceSelector:
                description: |-
                  namespaceSelector restricts the source to objects in namespaces with matching labels. Defaults
                  to all namespaces. With prometheus, it selects the namespaces that namespaceExpression may return.
                properties:
                  matchExpressions:
                    description: matchExpressions lists up to 32 requirements that
                      an object's labels must meet.
                    items:
                      description: SelectorRequirement is a requirement on one label.
                      properties:
                        key:
                          description: key is the label key.
                          maxLength: 317
                          minLength: 1
                          type: string
                        operator:
                          description: operator is In, NotIn, Exists or DoesNotExist.
                          enum:
                          - In
                          - NotIn
                          - Exists
                          - DoesNotExist
                          type: string
                        values:
                          description: values lists up to 256 values for the In and
                            NotIn operators.
                          items:
                            description: LabelValue is a label value of at most 63
                              characters.
                            maxLength: 63
                            minLength: 0
                            type: string
                          maxItems: 256
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - key
                      - operator
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  matchLabels:
                    additionalProperties:
                      description: LabelValue is a label value of at most 63 characters.
                      maxLength: 63
                      minLength: 0
                      type: string
                    description: matchLabels contains up to 32 labels that an object
                      must have.
                    maxProperties: 32
                    type: object
                type: object
              prometheus:
                description: |-
                  prometheus makes the source read dates from the server in the planner's flag --prometheus-url.
                  Each series is one object, which all expressions read as series.labels and series.value instead of object. An item
                  keeps its date if its series disappears.
                properties:
                  identityLabels:
                    description: |-
                      identityLabels lists the labels that identify a deadline, for example instance. Every series must
                      have all of them. Series with the same values share one item, which gets the earliest date.
                    items:
                      description: SeriesLabel is the name of a label of a Prometheus
                        series.
                      maxLength: 253
                      minLength: 1
                      type: string
                    maxItems: 16
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                  interval:
                    default: 5m
                    description: interval is the time between queries. It must be
                      between 10s and 1d. Defaults to 5m.
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: interval must be a duration such as 5m, between 10s
                        and 1d
                      rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                        && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                        '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                        '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                        - timestamp(0)].all(d, d >= duration('10s') && d <= duration('24h0m0s')))
                  query:
                    description: |-
                      query is a PromQL query that returns up to 10,000 series, for example
                      probe_ssl_earliest_cert_expiry. The value of each series is a date in Unix seconds.
                    maxLength: 4096
                    minLength: 1
                    type: string
                  tolerance:
                    default: 1h
                    description: |-
                      tolerance is the smallest move of a date that reaches its item. It keeps a date that is computed
                      from the current time from moving with each query. It must be between 0s and 7d. Defaults to 1h.
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: tolerance must be a duration such as 25h, between 0s
                        and 7d
                      rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                        && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                        '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                        '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                        - timestamp(0)].all(d, d >= duration('0s') && d <= duration('168h0m0s')))
                required:
                - identityLabels
                - query
                type: object
              read:
                description: |-
                  read is the part of each object that the planner requests and caches: the whole Object, which is the
                  default, or only its Metadata. Expressions can read nothing else.
                enum:
                - Object
                - Metadata
                type: string
              resource:
                description: |-
                  resource identifies the resource to watch. Its CRD does not need to be installed yet. The
                  operator needs RBAC permission to read it; see docs/guides/sources.md. Exactly one of resource
                  and prometheus must be set.
                properties:
                  group:
                    description: group is the API group, for example cert-manager.io.
                      It is empty for the core group.
                    maxLength: 253
                    minLength: 0
                    type: string
                  resource:
                    description: resource is the plural resource name, for example
                      certificates.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: resource must be the lowercase plural name shown by
                        kubectl api-resources, for example certificates
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                  version:
                    description: |-
                      version is the API version, for example v1. Defaults to the highest served version, preferring
                      stable versions.
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - resource
                type: object
                x-kubernetes-validations:
                - message: group must not be workitem.dev, because a source cannot
                    watch the operator's own resources
                  rule: '!has(self.group) || self.group != ''workitem.dev'''
              selector:
                description: selector restricts the source to objects with matching
                  labels. Defaults to all objects.
                properties:
                  matchExpressions:
                    description: matchExpressions lists up to 32 requirements that
                      an object's labels must meet.
                    items:
                      description: SelectorRequirement is a requirement on one label.
                      properties:
                        key:
                          description: key is the label key.
                          maxLength: 317
                          minLength: 1
                          type: string
                        operator:
                          description: operator is In, NotIn, Exists or DoesNotExist.
                          enum:
                          - In
                          - NotIn
                          - Exists
                          - DoesNotExist
                          type: string
                        values:
                          description: values lists up to 256 values for the In and
                            NotIn operators.
                          items:
                            description: LabelValue is a label value of at most 63
                              characters.
                            maxLength: 63
                            minLength: 0
                            type: string
                          maxItems: 256
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - key
                      - operator
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  matchLabels:
                    additionalProperties:
                      description: LabelValue is a label value of at most 63 characters.
                      maxLength: 63
                      minLength: 0
                      type: string
                    description: matchLabels contains up to 32 labels that an object
                      must have.
                    maxProperties: 32
                    type: object
                type: object
              suspend:
                description: suspend stops the source from creating and updating items.
                type: boolean
              template:
                description: |-
                  template describes the items to create. It is reapplied to an open item when the object's date
                  changes, except for fields that a user has edited.
                properties:
                  metadata:
                    description: metadata contains the labels and annotations of each
                      item.
                    properties:
                      annotations:
                        additionalProperties:
                          description: AnnotationValue is an annotation value of at
                            most 4096 characters.
                          maxLength: 4096
                          minLength: 0
                          type: string
                        description: annotations contains up to 32 annotations to
                          set on each item.
                        maxProperties: 32
                        type: object
                      labels:
                        additionalProperties:
                          description: LabelValue is a label value of at most 63 characters.
                          maxLength: 63
                          minLength: 0
                          type: string
                        description: labels contains up to 32 labels to set on each
                          item.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: labels must have values that consist of letters,
                            digits, '-', '_' and '.' and start and end with a letter
                            or digit; use annotations for other text
                          rule: self.all(key, self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))
                    type: object
                  spec:
                    description: spec is the spec of each item.
                    properties:
                      allDay:
                        description: |-
                          allDay means that the work is on time until its day ends, and that the day is shown without a
                          time. A source that reads certificates ignores it, because a certificate expires at an instant.
                        type: boolean
                      assignee:
                        description: assignee is the user or team responsible for
                          the item. The maximum length is 253 characters.
                        maxLength: 253
                        minLength: 0
                        type: string
                        x-kubernetes-validations:
                        - message: assignee must not contain control characters; remove
                            them
                          rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                        - message: assignee must not contain the Unicode replacement
                            character (U+FFFD); save the file as UTF-8
                          rule: '!self.contains(''\ufffd'')'
                      className:
                        description: className is the WorkItemClass of each item.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: className must be the name of a WorkItemClass,
                            in lowercase letters, digits, '-' and '.'
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                      description:
                        description: description contains the details of the task.
                          The maximum length is 4096 characters.
                        maxLength: 4096
                        minLength: 0
                        type: string
                        x-kubernetes-validations:
                        - message: description must not contain control characters
                            other than tab, newline and carriage return; remove them
                          rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                        - message: description must not contain the Unicode replacement
                            character (U+FFFD); save the file as UTF-8
                          rule: '!self.contains(''\ufffd'')'
                      escalations:
                        description: |-
                          escalations lists up to 8 steps that notify additional providers while an item remains overdue.
                          The steps must be in increasing order of `after`.
                        items:
                          description: EscalationStep notifies additional providers
                            when an item remains overdue.
                          properties:
                            after:
                              description: |-
                                after is the delay between the due time and this step, for example 2h or 3d. A step with 0s
                                fires at the due time. For a snoozed item, the delay is measured from snoozedUntil. The maximum
                                is 3650d.
                              maxLength: 32
                              type: string
                              x-kubernetes-validations:
                              - message: after must be a duration such as 2h, 3d or
                                  1d12h, without fractions of days, and either 0s
                                  or between 1ms and 3650d
                                rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                                  && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                                  '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                                  '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                                  - timestamp(0)].all(d, d >= duration('1ms') && d
                                  <= duration('87600h0m0s'))) || ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                                  && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                                  '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                                  '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                                  - timestamp(0)].all(d, d >= duration('0s') && d
                                  <= duration('0s')))
                            notify:
                              description: notify lists the providers to notify at
                                this step. It must have 1 to 16 entries.
                              items:
                                description: NotifyTarget references a NotificationProvider
                                  to notify.
                                properties:
                                  providerName:
                                    description: |-
                                      providerName is the name of a NotificationProvider in the same namespace, for example
                                      ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                                      example platform/pager. The provider does not need to exist yet.
                                    maxLength: 127
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: providerName must be a DNS label such
                                        as ops-webhook (up to 63 lowercase letters,
                                        digits and '-', starting and ending with a
                                        letter or digit), or namespace/name for a
                                        shared provider, such as platform/pager
                                      rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                                required:
                                - providerName
                                type: object
                              maxItems: 16
                              minItems: 1
                              type: array
                              x-kubernetes-list-map-keys:
                              - providerName
                              x-kubernetes-list-type: map
                          required:
                          - after
                          - notify
                          type: object
                        maxItems: 8
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: escalations must be in increasing order of after,
                            without duplicates; reorder the steps or change their
                            after values
                          rule: self.exists(e, !(e.after != '' && e.after.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$')))
                            || [self.map(e, (timestamp(int('0' + e.after.find('[0-9]+w').replace('w',
                            '')) * 604800 + int('0' + e.after.find('[0-9]+d').replace('d',
                            '')) * 86400) + duration('0s' + e.after.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$'))))].all(l,
                            l.isSorted() && l.all(t, l.exists_one(o, o == t)))
                      links:
                        description: links lists up to 8 related pages, such as a
                          runbook.
                        items:
                          description: Link is a web page related to an item, such
                            as a runbook.
                          properties:
                            title:
                              description: |-
                                title is the link text, for example Runbook. Defaults to the URL. The maximum length is 128
                                characters.
                              maxLength: 128
                              minLength: 0
                              type: string
                              x-kubernetes-validations:
                              - message: title must not contain control characters;
                                  remove them
                                rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                              - message: title must not contain the Unicode replacement
                                  character (U+FFFD); save the file as UTF-8
                                rule: '!self.contains(''\ufffd'')'
                            url:
                              description: url is the HTTP or HTTPS address of the
                                page. The maximum length is 1024 characters.
                              maxLength: 1024
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: url must be an http or https URL without
                                  spaces or non-ASCII characters, for example https://wiki.example.com/certs
                                rule: self.matches('^[\\x21-\\x7e]+$') && isURL(self)
                                  && url(self).getScheme() in ['http', 'https'] &&
                                  url(self).getHostname() != ''
                          required:
                          - url
                          type: object
                        maxItems: 8
                        type: array
                        x-kubernetes-list-type: atomic
                      notify:
                        description: |-
                          notify lists up to 16 providers to notify when an item becomes overdue. Defaults to those of the
                          item's class. An empty list means none, as it does for reminders and escalations.
                        items:
                          description: NotifyTarget references a NotificationProvider
                            to notify.
                          properties:
                            providerName:
                              description: |-
                                providerName is the name of a NotificationProvider in the same namespace, for example
                                ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                                example platform/pager. The provider does not need to exist yet.
                              maxLength: 127
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: providerName must be a DNS label such as
                                  ops-webhook (up to 63 lowercase letters, digits
                                  and '-', starting and ending with a letter or digit),
                                  or namespace/name for a shared provider, such as
                                  platform/pager
                                rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                          required:
                          - providerName
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: notify must not name a provider twice
                          rule: self.all(a, self.exists_one(b, b.providerName == a.providerName))
                      priority:
                        description: priority is Low, Normal, High or Critical. Defaults
                          to Normal.
                        enum:
                        - Low
                        - Normal
                        - High
                        - Critical
                        type: string
                      reminders:
                        description: reminders lists up to 8 notifications to send
                          before an item is due.
                        items:
                          description: Reminder sends a notification before an item
                            is due.
                          properties:
                            before:
                              description: |-
                                before is how long before the due time the reminder is sent, for example 30d, 2w, 36h or 1d12h. A day
                                is 24 hours. It must be between 1m and 520w. It can also be calendar months (1mo to 99mo) or years
                                (1y to 9y), which are counted in the item's time zone.
                              maxLength: 32
                              minLength: 2
                              type: string
                              x-kubernetes-validations:
                              - message: before must be a period such as 30d, 2w,
                                  36h or 1d12h, between 1m and 520w, or months or
                                  years such as 3mo or 1y
                                rule: self.matches('^(?:([1-9][0-9]?)mo|([1-9])y)$')
                                  || ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                                  && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                                  '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                                  '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                                  - timestamp(0)].all(d, d >= duration('1m0s') &&
                                  d <= duration('87360h0m0s')))
                            notify:
                              description: |-
                                notify lists up to 16 providers that receive the reminder. Defaults to the providers in
                                spec.notify.
                              items:
                                description: NotifyTarget references a NotificationProvider
                                  to notify.
                                properties:
                                  providerName:
                                    description: |-
                                      providerName is the name of a NotificationProvider in the same namespace, for example
                                      ops-webhook. To use a provider that another namespace shares, specify namespace/name, for
                                      example platform/pager. The provider does not need to exist yet.
                                    maxLength: 127
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: providerName must be a DNS label such
                                        as ops-webhook (up to 63 lowercase letters,
                                        digits and '-', starting and ending with a
                                        letter or digit), or namespace/name for a
                                        shared provider, such as platform/pager
                                      rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                                required:
                                - providerName
                                type: object
                              maxItems: 16
                              type: array
                              x-kubernetes-list-map-keys:
                              - providerName
                              x-kubernetes-list-type: map
                          required:
                          - before
                          type: object
                        maxItems: 8
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each reminder must have a different before value;
                            1d and 24h count as the same value, as do 1y and 12mo
                          rule: 'self.exists(r, !r.before.matches(''^(?:([1-9][0-9]?)mo|([1-9])y)$'')
                            && !(r.before != '''' && r.before.matches(''^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'')))
                            || [self.map(r, r.before.endsWith(''mo'') ? timestamp(-int(r.before.find(''[0-9]+'')))
                            : r.before.endsWith(''y'') ? timestamp(-12 * int(r.before.find(''[0-9]+'')))
                            : (timestamp(int(''0'' + r.before.find(''[0-9]+w'').replace(''w'',
                            '''')) * 604800 + int(''0'' + r.before.find(''[0-9]+d'').replace(''d'',
                            '''')) * 86400) + duration(''0s'' + r.before.find(''([0-9.]+(h|m|s|ms|us|µs|ns))+$''))))].all(l,
                            l.all(t, l.exists_one(o, o == t)))'
                      repeatEvery:
                        description: |-
                          repeatEvery is the interval for re-notifying the most recently notified providers while an item
                          is overdue, for example 1d or 4h. It must be between 5m and 520w.
                        maxLength: 32
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: repeatEvery must be a period such as 1d, 4h or
                            30m, between 5m and 520w
                          rule: ((self != '' && self.matches('^(?:0|(?:([0-9]{1,3})w)?(?:([0-9]{1,4})d)?((?:0*(?:(?:[0-9]{0,5}[.][0-9]+|[0-9]{1,5})h|(?:[0-9]{0,7}[.][0-9]+|[0-9]{1,7})m|(?:[0-9]{0,9}[.][0-9]+|[0-9]{1,9})s|(?:[0-9]{0,12}[.][0-9]+|[0-9]{1,12})(?:ms|us|µs|ns)))*))$'))
                            && [(timestamp(int('0' + self.find('[0-9]+w').replace('w',
                            '')) * 604800 + int('0' + self.find('[0-9]+d').replace('d',
                            '')) * 86400) + duration('0s' + self.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))
                            - timestamp(0)].all(d, d >= duration('5m0s') && d <= duration('87360h0m0s')))
                      timeZone:
                        description: |-
                          timeZone is the IANA time zone in which each item's days are shown and counted. With allDay, it
                          defaults to the time zone of the schedule or source. If a source has none, its days at 09:00
                          inherit one from their namespace or class.
                        maxLength: 64
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: timeZone must be an IANA time zone name, for example
                            Europe/Berlin or UTC
                          optionalOldSelf: true
                          rule: (oldSelf.hasValue() && oldSelf.value() == self) ||
                            !(self in ['Local', 'localtime']) && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')
                            && timestamp(0).getHours(self) >= 0
                      title:
                        description: title is a one-line summary of the task. The
                          maximum length is 256 characters.
                        maxLength: 256
                        minLength: 0
                        type: string
                        x-kubernetes-validations:
                        - message: title must not contain control characters other
                            than tab, newline and carriage return; remove them
                          rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                        - message: title must not contain the Unicode replacement
                            character (U+FFFD); save the file as UTF-8
                          rule: '!self.contains(''\ufffd'')'
                    type: object
                type: object
              timeZone:
                description: timeZone is the IANA time zone of dueAt and of dates
                  without a UTC offset. Defaults to UTC.
                maxLength: 64
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: timeZone must be an IANA time zone name, for example Europe/Berlin
                    or UTC
                  optionalOldSelf: true
                  rule: (oldSelf.hasValue() && oldSelf.value() == self) || !(self
                    in ['Local', 'localtime']) && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')
                    && timestamp(0).getHours(self) >= 0
              titleExpression:
                description: |-
                  titleExpression is a CEL expression that overrides the template's title, for example
                  `'Certificate ' + object.metadata.name + ' expires'`. It can use the variables object and
                  namespace.
                maxLength: 4096
                minLength: 1
                type: string
            type: object
            x-kubernetes-validations:
            - message: exactly one of resource and prometheus must be set
              rule: has(self.resource) != has(self.prometheus)
            - fieldPath: .dueTimeExpression
              message: dueTimeExpression must be set unless prometheus is set
              reason: FieldValueRequired
              rule: has(self.prometheus) || has(self.dueTimeExpression)
            - fieldPath: .itemNamespace
              message: itemNamespace must be set if prometheus is set
              reason: FieldValueRequired
              rule: '!has(self.prometheus) || has(self.itemNamespace)'
            - message: selector, certificates and read must not be set with prometheus;
                select series in prometheus.query
              rule: '!has(self.prometheus) || !(has(self.selector) || has(self.certificates)
                || has(self.read))'
            - message: namespaceExpression must not be set with resource, because
                the item of an object is in that object's namespace
              rule: '!has(self.namespaceExpression) || has(self.prometheus)'
            - message: with prometheus, namespaceExpression and namespaceSelector
                must be set together; the selector says which namespaces the expression
                may choose
              rule: '!has(self.prometheus) || has(self.namespaceExpression) == has(self.namespaceSelector)'
            - message: read must not be Metadata if certificates is set, because certificates
                are not metadata
              rule: '!has(self.certificates) || !has(self.read) || self.read != ''Metadata'''
            - message: resource must be secrets or configmaps if certificates is set
              rule: '!has(self.certificates) || has(self.prometheus) || (has(self.resource)
                && (!has(self.resource.group) || self.resource.group.size() == 0)
                && self.resource.resource in [''secrets'', ''configmaps''])'
            - message: resource must be secrets if certificates.secretType or certificates.keys
                is set
              rule: '!has(self.certificates) || has(self.prometheus) || (has(self.resource)
                && self.resource.resource == ''secrets'') || (!has(self.certificates.secretType)
                && !has(self.certificates.keys))'
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of the source. Only the operator
              writes it.
            properties:
              conditions:
                description: |-
                  conditions contains the Ready condition. Reconciling and Stalled are present only while they are
                  True. ObjectsFailed is True while some objects cannot be processed, LimitReached while a
                  namespace has more dates than limitPerNamespace, ItemsOutdated while open items have values
                  from an earlier template, NamespacesNotFound while certificates.namespaces lists a missing one,
                  ExpiryHidden while an expired certificate hides a later one, Duplicate while another source with the same spec has the items,
                  CertificatesReplaced while a certificate has no open item because a later one replaces it, and
                  SeriesMissing while Prometheus no longer returns the series of some open items.
                  Degraded is present while dates may lack an item or notify no one, and gives the most severe cause.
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
              failed:
                description: failed is the number of selected objects whose item could
                  not be created or updated.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              missingSeries:
                description: missingSeries is the number of series that have an open
                  item, but that Prometheus no longer returns.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              objects:
                description: objects is the number of selected objects.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              observedGeneration:
                description: observedGeneration is the last metadata.generation that
                  the operator reconciled.
                format: int64
                minimum: -1
                type: integer
              observedSelectors:
                description: |-
                  observedSelectors identifies the settings that selected the objects when the operator last updated
                  the items. Its format can change.
                maxLength: 71
                minLength: 1
                type: string
              openItems:
                description: openItems is the number of the source's items that are
                  neither completed nor cancelled.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              outdatedItems:
                description: outdatedItems is the number of open items that still
                  have values from an earlier template.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              undated:
                description: undated is the number of selected objects that have no
                  date.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
            type: object
            x-kubernetes-map-type: atomic
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: metadata.name must have at most 63 characters, because it is used
            as a label value on the items
          rule: self.metadata.name.size() <= 63
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: manager
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator
  namespace: workitem-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: planner
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-planner
  namespace: workitem-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-election
  namespace: workitem-system
rules:
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
  - get
  - update
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
  name: workitem-admin
rules:
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - get
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  - notificationproviders
  - workitems
  - workitemschedules
  - workitemsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - process
  - update
- apiGroups:
  - workitem.dev
  resources:
  - notificationproviders
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - update
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - delete
  - patch
- apiGroups:
  - workitem.dev
  resources:
  - workitemschedules
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: workitem-editor
rules:
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - get
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  - notificationproviders
  - workitems
  - workitemschedules
  - workitemsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - process
  - update
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - patch
- apiGroups:
  - workitem.dev
  resources:
  - workitemschedules
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-metrics-reader
rules:
- nonResourceURLs:
  - /metrics
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-callers
rules:
- apiGroups:
  - authentication.k8s.io
  resources:
  - tokenreviews
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
- apiGroups:
  - discovery.k8s.io
  resourceNames:
  - kubernetes
  resources:
  - endpointslices
  verbs:
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-class-reader
rules:
- apiGroups:
  - workitem.dev
  resources:
  - workitemclasses
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-dispatcher
rules:
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - get
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
  - get
  - list
  - update
  - watch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes/status
  - notificationproviders/status
  verbs:
  - patch
  - update
- apiGroups:
  - workitem.dev
  resources:
  - notificationproviders
  verbs:
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-planner
rules:
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - list
  - watch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - list
  - watch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
- apiGroups:
  - workitem.dev
  resources:
  - notificationproviders
  - workitemclasses
  verbs:
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - update
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitemschedules
  - workitemsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitemschedules/status
  - workitemsources/status
  verbs:
  - patch
  - update
---
aggregationRule:
  clusterRoleSelectors:
  - matchLabels:
      workitem.dev/aggregate-to-source: "true"
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-planner-sources
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-sharing
rules:
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-workitem
rules:
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - create
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - notificationproviders
  verbs:
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems/status
  verbs:
  - patch
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-responder
rules:
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  - notificationproviders
  - workitems
  - workitemschedules
  - workitemsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-restorer
rules:
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  - workitemschedules
  verbs:
  - restore
- apiGroups:
  - workitem.dev
  resources:
  - workitems/status
  - workitemschedules/status
  verbs:
  - get
  - patch
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: workitem-viewer
rules:
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  - notificationproviders
  - workitems
  - workitemschedules
  - workitemsources
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-election
  namespace: workitem-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: workitem-operator-election
subjects:
- kind: ServiceAccount
  name: workitem-operator
  namespace: workitem-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-callers
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-callers
subjects:
- kind: ServiceAccount
  name: workitem-operator
  namespace: workitem-system
- kind: ServiceAccount
  name: workitem-operator-planner
  namespace: workitem-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-class-reader
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-class-reader
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: system:authenticated
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-dispatcher
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-dispatcher
subjects:
- kind: ServiceAccount
  name: workitem-operator
  namespace: workitem-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-planner
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-planner
subjects:
- kind: ServiceAccount
  name: workitem-operator-planner
  namespace: workitem-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-planner-sources
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-planner-sources
subjects:
- kind: ServiceAccount
  name: workitem-operator-planner
  namespace: workitem-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-sharing
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-sharing
subjects:
- kind: ServiceAccount
  name: workitem-operator
  namespace: workitem-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-workitem
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-workitem
subjects:
- kind: ServiceAccount
  name: workitem-operator
  namespace: workitem-system
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: manager
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-metrics
  namespace: workitem-system
spec:
  ports:
  - name: https
    port: 8443
    targetPort: metrics
  selector:
    app.kubernetes.io/component: manager
    app.kubernetes.io/name: workitem-operator
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: planner
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-metrics-planner
  namespace: workitem-system
spec:
  ports:
  - name: https
    port: 8443
    targetPort: metrics
  selector:
    app.kubernetes.io/component: planner
    app.kubernetes.io/name: workitem-operator
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: manager
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-trigger
  namespace: workitem-system
spec:
  ports:
  - name: https
    port: 443
    targetPort: trigger
  selector:
    app.kubernetes.io/component: manager
    app.kubernetes.io/name: workitem-operator
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: manager
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator
  namespace: workitem-system
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: manager
      app.kubernetes.io/name: workitem-operator
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: manager
      labels:
        app.kubernetes.io/component: manager
        app.kubernetes.io/name: workitem-operator
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: manager
                  app.kubernetes.io/name: workitem-operator
              topologyKey: kubernetes.io/hostname
            weight: 100
      containers:
      - args:
        - --leader-elect
        - --metrics-bind-address=:8443
        - --metrics-secure
        - --health-probe-bind-address=:8081
        - --trigger-bind-address=:9443
        command:
        - /manager
        env:
        - name: AUTOMEMLIMIT
          value: "0.9"
        image: ghcr.io/workitem-operator/manager:dev
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          httpGet:
            path: /healthz
            port: health
          periodSeconds: 20
          timeoutSeconds: 5
        name: manager
        ports:
        - containerPort: 8443
          name: metrics
        - containerPort: 8081
          name: health
        - containerPort: 9443
          name: trigger
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: /healthz
            port: health
          periodSeconds: 2
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: workitem-operator
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: manager
            app.kubernetes.io/name: workitem-operator
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: planner
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-planner
  namespace: workitem-system
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: planner
      app.kubernetes.io/name: workitem-operator
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: manager
      labels:
        app.kubernetes.io/component: planner
        app.kubernetes.io/name: workitem-operator
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: planner
                  app.kubernetes.io/name: workitem-operator
              topologyKey: kubernetes.io/hostname
            weight: 100
      containers:
      - args:
        - --controllers=schedule,source
        - --metrics-bind-address=:8443
        - --metrics-secure
        - --health-probe-bind-address=:8081
        command:
        - /manager
        env:
        - name: AUTOMEMLIMIT
          value: "0.9"
        image: ghcr.io/workitem-operator/manager:dev
        livenessProbe:
          httpGet:
            path: /healthz
            port: health
          periodSeconds: 20
          timeoutSeconds: 5
        name: manager
        ports:
        - containerPort: 8443
          name: metrics
        - containerPort: 8081
          name: health
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: /healthz
            port: health
          periodSeconds: 2
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: workitem-operator-planner
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: planner
            app.kubernetes.io/name: workitem-operator
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: manager
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator
  namespace: workitem-system
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: manager
      app.kubernetes.io/name: workitem-operator
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: planner
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-planner
  namespace: workitem-system
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: planner
      app.kubernetes.io/name: workitem-operator
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-ambiguities
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: '!request.userInfo.username.matches(''^system:serviceaccount:[^:]+:[^:]*workitem-operator[^:]*$'')'
    name: is-not-operator
  - expression: request.operation != 'CREATE' || !dyn(object.metadata).?labels.orValue({})
      .exists(key, key in ['velero.io/restore-name', 'workitem.dev/board', 'workitem.dev/schedule'])
    name: is-not-copy
  matchConstraints:
    resourceRules:
    - apiGroups:
      - workitem.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - workitemclasses
      - workitems
      - workitemschedules
      - workitemsources
  validations:
  - expression: variables.newMinutes.size() == 0
    message: a reminder of an all-day item is in minutes, not months; write 3mo for
      months, or 0h3m to confirm minutes
    messageExpression: '''the reminder '' + variables.newMinutes[0] + (variables.isClass
      ? '' of a class'' : '' of an all-day item'') + '' is in minutes, not months;
      write '' + variables.newMinutes[0] + ''o for months, or 0h'' + variables.newMinutes[0]
      + '' to confirm minutes'''
  - expression: variables.skipped[0].all(day, day in variables.skipped[1])
    message: spec.recurrence.exclude needs spec.recurrence.onExcluded; set it to Skip
      to drop a deadline on an excluded day, or to NextWorkingDay or PreviousWorkingDay
      to move it
  variables:
  - expression: '[dyn(object).?spec.orValue({}), request.operation == ''CREATE'' ?
      dyn({}) : dyn(oldObject).?spec.orValue({})]'
    name: specs
  - expression: request.resource.resource == 'workitemclasses'
    name: isClass
  - expression: 'variables.specs.map(s, variables.isClass || request.resource.resource
      == ''workitems'' ? s : s.?template.?spec.orValue({})) .map(s, !variables.isClass
      && !has(s.dueDate) && !s.?allDay.orValue(false) ? [] : s.?reminders.orValue([]).map(r,
      string(r.before)) .filter(b, b.matches(''^([1-46-9]|11|12|13|18|24|36)m$'')))'
    name: minutes
  - expression: variables.minutes[0].filter(b, !(b in variables.minutes[1]))
    name: newMinutes
  - expression: 'variables.specs.map(s, s.?recurrence.?onExcluded.hasValue() ? []
      : s.?recurrence.?exclude.orValue([]))'
    name: skipped
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-answers
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: request.operation == 'UPDATE' || (request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-board[^:]*$')
      && (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:')
      || authorizer.group('workitem.dev').resource('workitems').check('patch').allowed()))
    name: is-update-or-board
  - expression: '!authorizer.group(''workitem.dev'').resource(''workitems'').namespace(request.namespace).name(request.name).check(''update'').allowed()'
    name: lacks-update-permission
  matchConstraints:
    resourceRules:
    - apiGroups:
      - workitem.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - workitems
  validations:
  - expression: '!variables.creates || (variables.changesOnlyAllowedFields && variables.isFromBoard
      && ''workitem.dev/added-by'' in variables.annotations)'
    message: the board can only create an active WorkItem with the fields of its form,
      notification settings, the label workitem.dev/board=true and the annotation
      workitem.dev/added-by
  - expression: variables.creates || variables.wasFromBoard || !variables.isFromBoard
    message: making this WorkItem editable on the board requires the workitem-editor
      role
  - expression: variables.creates || variables.changesOnlyAllowedFields
    message: you can only change state, completion, acknowledgement, snoozedUntil,
      rescheduled, lastAction and recentActions on this WorkItem; changing other fields
      requires the workitem-editor role
  - expression: variables.records.all(r, r in variables.oldRecords || (variables.oldRecords.all(old,
      old.number < r.number) && (variables.records.exists(previous, previous.number
      + 1 == r.number) || variables.observedNumber + 1 == r.number))) && variables.oldRecords.all(old,
      old in variables.records || (variables.records.size() == 16 && old.number <
      variables.records[0].number))
    message: you can only append to spec.recentActions, and drop the oldest records
      from a full list; other changes require the workitem-editor role
  - expression: variables.creates || object.spec.?rescheduled == oldObject.spec.?rescheduled
      || !has(object.spec.rescheduled) || !['workitem.dev/schedule', 'workitem.dev/source'].exists(label,
      label in object.metadata.?labels.orValue({}))
    message: this WorkItem gets its due time from its schedule or source; snooze it
      instead
  - expression: variables.deniedChanges.size() == 0
    message: changing labels or annotations that are not in this policy's exemptKeys
      requires the workitem-editor role
    messageExpression: '(variables.creates ? ''the new item has '' : ''the update
      changes '') + variables.deniedChanges.join('', '') + ''. If you did not request
      that, a mutating admission '' + ''policy or webhook did: ask an administrator
      to add its keys to exemptKeys in this policy (Helm: policies.exemptKeys). ''
      + ''Changing other keys, or any that start with workitem.dev/, requires the
      workitem-editor role'''
  - expression: object.metadata.?ownerReferences.orValue([]) == variables.old.metadata.?ownerReferences.orValue([])
      && object.metadata.?finalizers.orValue([]) == variables.old.metadata.?finalizers.orValue([])
    message: changing the owner references or finalizers of this WorkItem requires
      the workitem-editor role; if a mutating admission policy or webhook changes
      them, ask an administrator to exclude WorkItems from it
  variables:
  - expression: '[]'
    name: exemptKeys
  - expression: variables.exemptKeys.filter(key, !key.startsWith('workitem.dev/'))
    name: ignoredKeys
  - expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-board[^:]*$')
      && (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:')
      || authorizer.group('workitem.dev').resource('workitems').check('patch').allowed())
    name: board
  - expression: request.operation == 'CREATE'
    name: creates
  - expression: 'variables.creates ? dyn({''metadata'': dyn({}), ''spec'': dyn({''state'':
      ''Active''})}) : dyn(oldObject)'
    name: old
  - expression: '[variables.old.metadata, dyn(object.metadata)].map(m, m.?labels[?''workitem.dev/board''].orValue('''')
      == ''true'' && ![''workitem.dev/import'', ''workitem.dev/schedule'', ''workitem.dev/source''].exists(key,
      key in m.labels) && ![''kubectl.kubernetes.io/last-applied-configuration'',
      ''meta.helm.sh/release-name'', ''argocd.argoproj.io/tracking-id''] .exists(key,
      key in m.?annotations.orValue({})) && !m.?managedFields.orValue([]).exists(f,
      f.operation == ''Apply'' && f.?fieldsV1[?''f:spec''][?''f:title''].hasValue()))'
    name: fromBoard
  - expression: variables.fromBoard[0]
    name: wasFromBoard
  - expression: variables.fromBoard[1]
    name: isFromBoard
  - expression: variables.board && variables.wasFromBoard && authorizer.group('workitem.dev').resource('workitems').namespace(request.namespace).check('create').allowed()
    name: edits
  - expression: '[''assignee'', ''description'', ''links'', ''priority'', ''renewal'',
      ''title'']'
    name: formFields
  - expression: '[''acknowledgement'', ''completion'', ''lastAction'', ''recentActions'',
      ''rescheduled'', ''snoozedUntil'', ''state''] + (variables.board ? [''assignee'']
      : [])'
    name: answers
  - expression: 'variables.creates ? variables.formFields + [''allDay'', ''className'',
      ''dueDate'', ''dueTime'', ''escalations'', ''notify'', ''reminders'', ''repeatEvery'',
      ''timeZone''] : variables.answers + (variables.edits ? variables.formFields
      : [])'
    name: allowedFields
  - expression: 'variables.ignoredKeys + (variables.creates ? [''workitem.dev/board'']
      : [])'
    name: allowedLabels
  - expression: 'variables.ignoredKeys + (variables.creates ? [''workitem.dev/added-by'']
      : []) + (variables.edits ? [''workitem.dev/edited-by'', ''workitem.dev/edit-time'']
      : [])'
    name: allowedAnnotations
  - expression: dyn(object.spec)
    name: spec
  - expression: variables.old.spec
    name: oldSpec
  - expression: object.metadata.?labels.orValue({})
    name: labels
  - expression: variables.old.metadata.?labels.orValue({})
    name: oldLabels
  - expression: variables.labels.filter(key, !(key in variables.oldLabels)) + variables.oldLabels.filter(key,
      variables.labels[?key] != variables.oldLabels[?key])
    name: changedLabels
  - expression: object.metadata.?annotations.orValue({})
    name: annotations
  - expression: variables.old.metadata.?annotations.orValue({})
    name: oldAnnotations
  - expression: variables.annotations.filter(key, !(key in variables.oldAnnotations))
      + variables.oldAnnotations.filter(key, variables.annotations[?key] != variables.oldAnnotations[?key])
    name: changedAnnotations
  - expression: variables.changedLabels.filter(key, !(key in variables.allowedLabels)).map(key,
      'the label ' + key) + variables.changedAnnotations.filter(key, !(key in variables.allowedAnnotations)).map(key,
      'the annotation ' + key)
    name: deniedChanges
  - expression: variables.spec.all(field, field in variables.allowedFields || (field
      in variables.oldSpec && variables.spec[field] == variables.oldSpec[field]))
      && variables.oldSpec.all(field, field in variables.allowedFields || field in
      variables.spec)
    name: changesOnlyAllowedFields
  - expression: variables.spec.?recentActions.orValue([])
    name: records
  - expression: variables.oldSpec.?recentActions.orValue([])
    name: oldRecords
  - expression: variables.old.?status.?history.?observed.?actionNumber.orValue(0)
    name: observedNumber
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-completions
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: request.operation == 'UPDATE' || (request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-board[^:]*$')
      && (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:')
      || authorizer.group('workitem.dev').resource('workitems').check('patch').allowed()))
    name: is-update-or-board
  matchConstraints:
    resourceRules:
    - apiGroups:
      - workitem.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - workitems
  validations:
  - expression: '!variables.completed || variables.page || (variables.board && object.spec.?completion.?by.orValue('''').startsWith(variables.userPrefix))
      || object.spec.?completion.?by.orValue(request.userInfo.username) == request.userInfo.username
      || variables.restoresCompletion'
    message: spec.completion.by must be your own user name
    messageExpression: '"spec.completion.by must be your own user name, " + request.userInfo.username'
  - expression: '!variables.acknowledged || variables.page || (variables.board &&
      object.spec.?acknowledgement.?by.orValue('''').startsWith(variables.userPrefix))
      || object.spec.?acknowledgement.?by.orValue(request.userInfo.username) == request.userInfo.username'
    message: spec.acknowledgement.by must be your own user name
    messageExpression: '"spec.acknowledgement.by must be your own user name, " + request.userInfo.username'
  - expression: '!variables.attributed || variables.page || (variables.board && object.spec.?lastAction.?by.orValue('''').startsWith(variables.userPrefix))
      || object.spec.?lastAction.?by.orValue(request.userInfo.username) == request.userInfo.username'
    message: spec.lastAction.by must be your own user name
    messageExpression: '"spec.lastAction.by must be your own user name, " + request.userInfo.username'
  - expression: variables.page || variables.newRecords.all(r, (variables.board &&
      r.?by.orValue('').startsWith(variables.userPrefix)) || r.?by.orValue(request.userInfo.username)
      == request.userInfo.username)
    message: each new record in spec.recentActions must have your own user name
    messageExpression: '"each new record in spec.recentActions must have your own
      user name, " + request.userInfo.username'
  - expression: '!variables.page || (variables.newRecords.size() <= 1 && variables.newRecords.all(r,
      r.?by.orValue('''').startsWith(''link:'') && r.type in [''Acknowledged'', ''Completed'',
      ''Snoozed'', ''Reopened'']))'
    message: the answer page can only add one record of its own actions to spec.recentActions;
      the by field must start with link
  - expression: '!variables.board || [''workitem.dev/added-by'', ''workitem.dev/edited-by''].all(key,
      object.metadata.?annotations[?key].orValue('''').startsWith(variables.userPrefix)
      || object.metadata.?annotations[?key].orValue('''') == (request.operation ==
      ''UPDATE'' ? oldObject.metadata.?annotations[?key].orValue('''') : ''''))'
    message: the board can only record user names that start with this policy's userPrefix
  - expression: '!variables.page || ((!variables.completed || variables.completes
      || variables.undoesCompletion) && (!variables.rescheduled || variables.renews
      || variables.undoesCompletion) && (!variables.acknowledged || object.spec.?acknowledgement.?by.orValue('''').startsWith(''link:''))
      && (!variables.attributed || (object.spec.?lastAction.?by.orValue('''').startsWith(''link:'')
      && (variables.action == ''Snoozed'' || variables.undoesSnooze || variables.undoesCompletion)))
      && (object.spec.?state == oldObject.spec.?state || variables.undoesCompletion
      || (object.spec.?state.orValue('''') == ''Completed'' && variables.completed)))'
    message: 'the answer page can only acknowledge, complete and snooze a WorkItem,
      renew it, and undo the action of a link; the by field must start with link:'
  variables:
  - expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-answers[^:]*$')
      && (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:')
      || authorizer.group('workitem.dev').resource('workitems').check('patch').allowed())
    name: page
  - expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-board[^:]*$')
      && (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:')
      || authorizer.group('workitem.dev').resource('workitems').check('patch').allowed())
    name: board
  - expression: '"oidc:"'
    name: userPrefix
  - expression: request.operation == 'UPDATE' && object.spec.?completion != oldObject.spec.?completion
    name: completed
  - expression: request.operation == 'UPDATE' && object.spec.?acknowledgement != oldObject.spec.?acknowledgement
    name: acknowledged
  - expression: request.operation == 'UPDATE' && object.spec.?lastAction != oldObject.spec.?lastAction
    name: attributed
  - expression: request.operation == 'UPDATE' && object.spec.?rescheduled != oldObject.spec.?rescheduled
    name: rescheduled
  - expression: dyn(object.spec).?recentActions.orValue([]) .filter(r, request.operation
      == 'UPDATE' && !(r in dyn(oldObject.spec).?recentActions.orValue([])))
    name: newRecords
  - expression: 'variables.attributed ? object.spec.?lastAction.?type.orValue('''')
      : '''''
    name: action
  - expression: 'object.spec.?timeZone.or(object.spec.?renewal.?timeZone).orValue(!has(object.spec.dueDate)
      ? ''UTC'' : dyn(oldObject).?status.?inherited.?timeZone.orValue(''UTC''))'
    name: zone
  - expression: '[dyn(oldObject.spec), dyn(oldObject.spec).?rescheduled.orValue({}),
      dyn(oldObject.spec).?completion.orValue({}), dyn(object.spec).?rescheduled.orValue(object.spec),
      dyn(object.spec).?completion.orValue({})] .map(r, (has(r.dueTime) ? [timestamp(r.dueTime)]
      : []) + (!has(r.dueDate) ? [] : [timestamp(r.dueDate.substring(0, 10) + ''T09:00:00Z'')]
      .map(t, t + duration(string((t.getDate(variables.zone) == t.getDate(''UTC'')
      ? 9 : 33) * 60 - t.getHours(variables.zone) * 60 - t.getMinutes(variables.zone))
      + ''m'')) .map(t, t + duration(string(9 * 60 - t.getHours(variables.zone) *
      60 - t.getMinutes(variables.zone)) + ''m''))))'
    name: times
  - expression: variables.times[0] + variables.times[1] + [dyn(oldObject).?status.orValue({})]
      .filter(s, has(s.rescheduledDueTime) && s.?observedGeneration.orValue(0) ==
      oldObject.metadata.generation) .map(s, timestamp(s.rescheduledDueTime))
    name: oldDueTimes
  - expression: variables.times[2]
    name: oldCompleted
  - expression: variables.times[3][0]
    name: newDue
  - expression: variables.times[4]
    name: newCompleted
  - expression: oldObject.?status.?movedActions.orValue([]).exists(a, a.type == 'Completed'
      && a.state == 'Lapsed') && !variables.oldCompleted.exists(t, t in variables.oldDueTimes)
    name: hasCompletionLapsed
  - expression: variables.completed && object.spec.?completion.?by.orValue('').startsWith('link:')
      && (oldObject.spec.?state.orValue('') != 'Completed' || variables.hasCompletionLapsed
      || (oldObject.?status.?observedGeneration.orValue(0) != oldObject.metadata.generation
      || oldObject.?status.?phase.orValue('') != 'Completed') && variables.oldCompleted.size()
      > 0 && variables.oldDueTimes.exists(t, variables.oldCompleted.all(completed,
      t > completed)))
    name: completes
  - expression: variables.completes && object.spec.state == 'Completed' && variables.newCompleted.size()
      > 0 && variables.newCompleted.all(t, t in variables.oldDueTimes && (!has(object.spec.rescheduled)
      || variables.newDue >= t))
    name: renews
  - expression: variables.oldCompleted.exists(t, t == variables.newDue || ((has(object.spec.dueDate)
      || object.spec.?allDay.orValue(false)) && !has(object.spec.rescheduled) && t
      < variables.newDue && variables.newDue < t + duration('25h') && t.getDate(variables.zone)
      == variables.newDue.getDate(variables.zone)))
    name: returnsToCompleted
  - expression: dyn(object.spec).?completion.orValue({})
    name: completion
  - expression: dyn(oldObject).?status.?history.orValue({})
    name: history
  - expression: 'variables.completed && object.spec.state == ''Active'' && has(object.spec.rescheduled)
      && has(variables.completion.time) && variables.newRecords.exists(r, r.type ==
      ''Reopened'') && variables.newCompleted.all(t, t < variables.newDue) && [dyn(oldObject.spec).?recentActions.orValue([]),
      variables.history.?actions.orValue([]), variables.history.?deadlines.?ended.orValue([])].exists(records,
      records.exists(r, (has(r.type) ? r.type : r.?outcome.orValue('''')).startsWith(''Completed'')
      && (has(r.type) ? r.?time : r.?outcomeTime) == variables.completion.?time &&
      r.?by.orValue('''') == variables.completion.?by.orValue('''') && r.?note.orValue('''')
      == variables.completion.?note.orValue('''') && r.?linkUser == variables.completion.?linkUser
      && has(r.dueTime) && (variables.newCompleted == [timestamp(r.dueTime)] || (has(r.timeZone)
      && has(variables.completion.dueDate) && !has(variables.completion.dueTime) &&
      variables.newCompleted.all(t, t.getFullYear(variables.zone) == timestamp(r.dueTime).getFullYear(r.timeZone)
      && t.getDayOfYear(variables.zone) == timestamp(r.dueTime).getDayOfYear(r.timeZone))))))'
    name: restoresCompletion
  - expression: variables.action == 'Reopened' && oldObject.spec.?completion.?by.orValue('').startsWith('link:')
      && oldObject.spec.state == 'Completed' && object.spec.state == 'Active' && (!has(object.spec.completion)
      || variables.restoresCompletion) && (!variables.rescheduled || variables.returnsToCompleted)
    name: undoesCompletion
  - expression: variables.action == 'Reopened' && oldObject.spec.?lastAction.?by.orValue('').startsWith('link:')
      && has(oldObject.spec.snoozedUntil) && (!has(object.spec.snoozedUntil) || timestamp(object.spec.snoozedUntil)
      < timestamp(oldObject.spec.snoozedUntil))
    name: undoesSnooze
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-decisions
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups:
      - workitem.dev
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - notificationoutboxes
  validations:
  - expression: '!variables.decides || variables.reason.trim() != '''''
    message: a decision requires a reason; also set the annotation workitem.dev/decision-reason
  - expression: '!variables.decides || variables.by == request.userInfo.username'
    message: the annotation workitem.dev/decision-by must be your own user name
    messageExpression: '"the annotation workitem.dev/decision-by must be your own
      user name, " + request.userInfo.username'
  - expression: variables.collector || (object.metadata.?ownerReferences.orValue([])
      == oldObject.metadata.?ownerReferences.orValue([]) && object.metadata.?finalizers.orValue([])
      == oldObject.metadata.?finalizers.orValue([]) && object.metadata.?labels[?'workitem.dev/workitem-uid'].orValue('')
      == oldObject.metadata.?labels[?'workitem.dev/workitem-uid'].orValue(''))
    message: the owner references, finalizers and workitem.dev/workitem-uid label
      of a NotificationOutbox must not be changed
  variables:
  - expression: object.metadata.?annotations[?'workitem.dev/decision'].orValue('')
    name: decision
  - expression: object.metadata.?annotations[?'workitem.dev/decision-reason'].orValue('')
    name: reason
  - expression: object.metadata.?annotations[?'workitem.dev/decision-by'].orValue('')
    name: by
  - expression: variables.decision != '' && (variables.decision != oldObject.metadata.?annotations[?'workitem.dev/decision'].orValue('')
      || variables.reason != oldObject.metadata.?annotations[?'workitem.dev/decision-reason'].orValue('')
      || variables.by != oldObject.metadata.?annotations[?'workitem.dev/decision-by'].orValue(''))
    name: decides
  - expression: request.userInfo.username in ['system:kube-controller-manager', 'system:serviceaccount:kube-system:generic-garbage-collector']
    name: collector
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-kubectl-answers
spec:
  failurePolicy: Ignore
  matchConditions:
  - expression: dyn(request.options).?fieldManager.orValue('').startsWith('kubectl')
      && !(dyn(request.options).?fieldManager.orValue('') in ['kubectl-client-side-apply',
      'kubectl-last-applied'])
    name: kubectl-edits
  matchConstraints:
    resourceRules:
    - apiGroups:
      - workitem.dev
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - workitems
  validations:
  - expression: object.spec.?state == oldObject.spec.?state && object.spec.?snoozedUntil
      == oldObject.spec.?snoozedUntil && object.spec.?rescheduled == oldObject.spec.?rescheduled
      && object.spec.?completion == oldObject.spec.?completion && object.spec.?acknowledgement
      == oldObject.spec.?acknowledgement
    message: if Flux manages this WorkItem, it will revert this change; use kubectl
      workitem, or add --field-manager=workitem-cli
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-leases
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator[^:]*$')
      && (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:')
      || authorizer.group('authentication.k8s.io').resource('tokenreviews').check('create').allowed())
    name: is-operator
  matchConstraints:
    resourceRules:
    - apiGroups:
      - coordination.k8s.io
      apiVersions:
      - v1
      operations:
      - CREATE
      - UPDATE
      resources:
      - leases
  validations:
  - expression: variables.election || variables.claim
    message: the WorkItem operator can only write its leader election Lease, and Leases
      that have the label workitem.dev/claim=outbox and the name of the NotificationOutbox
      that owns them
  - expression: variables.election || variables.claimBefore
    message: the WorkItem operator must not take over a Lease that is not a claim
      on a NotificationOutbox
  variables:
  - expression: request.userInfo.username.startsWith('system:serviceaccount:' + request.namespace
      + ':') && (object.metadata.name == 'workitem-operator.workitem.dev' || object.metadata.name.endsWith('.workitem-operator.workitem.dev'))
    name: election
  - expression: object.metadata.name.matches('-(overdue|escalated|reminder|repeated|acknowledged|cleared)(-.+)?-[0-9]+-[0-9a-f]{8}$')
      && object.metadata.?labels[?'workitem.dev/claim'].orValue('') == 'outbox' &&
      object.metadata.?ownerReferences.orValue([]).exists(owner, owner.apiVersion
      == 'workitem.dev/v1alpha1' && owner.kind == 'NotificationOutbox' && owner.name
      == object.metadata.name)
    name: claim
  - expression: oldObject == null || (oldObject.metadata.?labels[?'workitem.dev/claim'].orValue('')
      == 'outbox' && oldObject.metadata.?ownerReferences.orValue([]).exists(owner,
      owner.apiVersion == 'workitem.dev/v1alpha1' && owner.kind == 'NotificationOutbox'
      && owner.name == oldObject.metadata.name))
    name: claimBefore
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-pauses
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: request.operation != 'CREATE' || !('velero.io/restore-name' in dyn(object.metadata).?labels.orValue({}))
    name: is-not-restore
  matchConstraints:
    resourceRules:
    - apiGroups:
      - workitem.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - workitems
  validations:
  - expression: variables.ends[0].all(end, end in variables.ends[1] || variables.starts.exists(start,
      end - duration('87696h') <= start))
    message: a snooze or an acknowledgement cannot last for more than 10 years; check
      the year, or cancel the item
  variables:
  - expression: '[dyn(object).spec, request.operation == ''CREATE'' ? dyn({}) : dyn(oldObject).spec]
      .map(s, [s.?snoozedUntil, s.?acknowledgement.?until] .filter(t, t.hasValue()).map(t,
      timestamp(t.value())))'
    name: ends
  - expression: (dyn(object.metadata).?managedFields.orValue([]).map(f, f.?time) +
      [dyn(object.metadata).?creationTimestamp, dyn(object).spec.?dueTime, dyn(object).spec.?rescheduled.?dueTime])
      .filter(t, t.hasValue()).map(t, timestamp(t.value())) + [dyn(object).spec.?dueDate,
      dyn(object).spec.?rescheduled.?dueDate] .filter(d, d.hasValue()).map(d, timestamp(d.value().substring(0,
      10) + 'T09:00:00Z'))
    name: starts
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  finalizers:
  - workitem.dev/protection
  name: workitem-operator-protection
spec:
  failurePolicy: Fail
  matchConstraints:
    objectSelector:
      matchLabels:
        workitem.dev/protected: "true"
    resourceRules:
    - apiGroups:
      - apiextensions.k8s.io
      apiVersions:
      - v1
      operations:
      - DELETE
      resources:
      - customresourcedefinitions
    - apiGroups:
      - ""
      apiVersions:
      - v1
      operations:
      - DELETE
      resources:
      - namespaces
  validations:
  - expression: "false"
    message: kept, because deleting it would delete deadlines, providers or Secrets;
      to delete them permanently, follow https://github.com/workitem-operator/workitem-operator/blob/main/docs/operations/install.md#deleting-all-data
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-records
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: '!(request.userInfo.username.matches(''^system:serviceaccount:[^:]+:[^:]*workitem-operator[^:]*$'')
      && (request.userInfo.username.startsWith(''system:serviceaccount:workitem-system:'')
      || authorizer.group(''authentication.k8s.io'').resource(''tokenreviews'').check(''create'').allowed()))'
    name: is-not-operator
  matchConstraints:
    resourceRules:
    - apiGroups:
      - workitem.dev
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - notificationoutboxes/status
      - notificationproviders/status
      - workitems/status
      - workitemschedules/status
      - workitemsources/status
    - apiGroups:
      - workitem.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      resources:
      - notificationoutboxes
  validations:
  - expression: request.operation != 'UPDATE' || variables.isRestorer
    message: only the WorkItem operator can write the status; change the spec, or
      annotate the NotificationOutbox with a decision
  - expression: '!variables.isRestorer || oldObject.?status.?observedGeneration.orValue(-1)
      < 1 || object.?status == oldObject.?status'
    message: only the WorkItem operator can write the status of an object that already
      has a status; to restore it from a backup, delete the object and restore it
      with the label velero.io/restore-name
  - expression: request.operation != 'CREATE'
    message: only the WorkItem operator can create a NotificationOutbox; create a
      WorkItem that references the provider
  variables:
  - expression: request.resource.resource in ['workitems', 'workitemschedules'] &&
      authorizer.group('workitem.dev').resource(request.resource.resource).check('restore').allowed()
    name: isRestorer
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-warnings
spec:
  failurePolicy: Ignore
  matchConditions:
  - expression: '!request.userInfo.username.matches(''^system:serviceaccount:[^:]+:[^:]*workitem-operator[^:]*$'')'
    name: is-not-operator
  - expression: '!(dyn(request.options).?fieldManager.orValue('''') in [''kubectl-workitem'',
      ''workitem-import'', ''workitem-answers''])'
    name: is-not-plugin-or-page
  matchConstraints:
    resourceRules:
    - apiGroups:
      - workitem.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - workitems
      - workitemschedules
      - workitemsources
  validations:
  - expression: variables.newlyUnusable.size() == 0 || variables.isFinished
    message: a reminder or repeatEvery has no provider, so it sends nothing; add a
      provider to notify
    messageExpression: object.metadata.name + ' has no provider for ' + variables.newlyUnusable.join('
      and ') + '; add one to ' + variables.path + '.notify'
  - expression: '!variables.newlyMissesDay'
    message: midnight UTC is the day before in the item's time zone; replace dueTime
      with dueDate
    messageExpression: 'object.metadata.name + '' is due at midnight UTC, which is
      the day before in '' + variables.zone + ''; replace spec.dueTime with dueDate:
      '' + string(variables.spec.dueTime).substring(0, 10)'
  - expression: '!variables.changesCompletedTime || variables.toComplete.size() ==
      0 || variables.completesKnownTime || variables.recordsEarlierWork'
    message: the item has no record of the due time in spec.completion; set it to
      the due time that you completed
    messageExpression: object.metadata.name + ' has no record of the due time ' +
      string(variables.spec.completion.?dueDate.orValue(variables.spec.completion.?dueTime.orValue('')))
      + '; to complete the work that is due ' + variables.toComplete[1] + ', set spec.completion.'
      + variables.toComplete[0] + ' to that ' + variables.toComplete[2]
  variables:
  - expression: request.resource.resource == 'workitems'
    name: isItem
  - expression: request.operation == 'CREATE'
    name: creates
  - expression: '(variables.creates ? [dyn(object)] : [dyn(object), dyn(oldObject)])
      .map(o, variables.isItem ? o.spec : o.spec.?template.?spec.orValue({}))'
    name: specs
  - expression: variables.specs[0]
    name: spec
  - expression: variables.specs[1]
    name: oldSpec
  - expression: 'variables.isItem ? ''spec'' : ''spec.template.spec'''
    name: path
  - expression: 'variables.specs.map(s, (variables.isItem && !has(s.dueTime) && !has(s.dueDate))
      || (has(s.notify) ? s.notify.size() > 0 : has(s.className) || (s.?escalations.orValue([]).size()
      == 0 && s.?reminders.orValue([]).all(r, r.?notify.orValue([]).size() == 0)))
      ? [] : s.?reminders.orValue([]).filter(r, r.?notify.orValue([]).size() == 0).map(r,
      ''the reminder '' + string(r.before)) + (has(s.repeatEvery) && !has(s.className)
      && s.?escalations.orValue([]).size() == 0 ? [''repeatEvery''] : []))'
    name: unusable
  - expression: variables.unusable[0].filter(setting, variables.creates || !(setting
      in variables.unusable[1]))
    name: newlyUnusable
  - expression: '''1900-01-01T00:00:00Z'''
    name: unset
  - expression: 'string(variables.spec.?timeZone.or(variables.spec.?renewal.?timeZone).orValue(!has(variables.spec.dueDate)
      ? ''UTC'' : dyn(object).?status.?inherited.?timeZone.orValue(''UTC'')))'
    name: zone
  - expression: 'variables.specs.map(s, [dyn(s), dyn(s.?completion.orValue({})), dyn(s.?rescheduled.orValue({})),
      dyn({?''dueTime'': s.?rescheduled.?replaces, ?''dueDate'': s.?rescheduled.?replacesDate})]
      .map(r, ([timestamp(r.?dueTime.orValue(variables.unset))] + (!has(r.dueDate)
      ? [] : [timestamp(r.dueDate.substring(0, 10) + ''T09:00:00Z'')] .map(t, t +
      duration(string((t.getDate(variables.zone) == t.getDate(''UTC'') ? 9 : 33) *
      60 - t.getHours(variables.zone) * 60 - t.getMinutes(variables.zone)) + ''m''))
      .map(t, t + duration(string(9 * 60 - t.getHours(variables.zone) * 60 - t.getMinutes(variables.zone))
      + ''m'')))).max())) .map(t, {''manifest'': t[0], ''completed'': t[1], ''rescheduled'':
      t[2], ''replaced'': t[3]})'
    name: times
  - expression: variables.times[0]
    name: after
  - expression: variables.times[1]
    name: before
  - expression: variables.specs.map(s, s.?allDay.orValue(false) && has(s.dueTime)
      && timestamp(s.dueTime).getDate('UTC') != timestamp(s.dueTime).getDate(s.?timeZone.orValue(s.?renewal.?timeZone.orValue('UTC'))))
    name: missesDay
  - expression: variables.spec.?dueTime.orValue('').endsWith('T00:00:00Z') && variables.missesDay[0]
      && (variables.creates || !variables.missesDay[1] || variables.after.manifest
      != variables.before.manifest) && !dyn(object.metadata).?labels.orValue({}).exists(key,
      key in ['workitem.dev/schedule', 'workitem.dev/source'])
    name: newlyMissesDay
  - expression: variables.after.manifest <= variables.after.completed && variables.after.completed
      < variables.after.rescheduled
    name: keepsRenewal
  - expression: variables.spec.?completion.?dueTime.hasValue() || variables.spec.?completion.?dueDate.hasValue()
    name: namesCompleted
  - expression: variables.namesCompleted && (variables.after.completed < variables.after.manifest
      || variables.keepsRenewal)
    name: hasLaterDeadline
  - expression: variables.isItem && !dyn(object).?status.?movedActions.orValue([]).exists(a,
      a.type == variables.spec.state && a.state == 'Lapsed') && (variables.spec.state
      == 'Cancelled' || (variables.spec.state == 'Completed' && !variables.hasLaterDeadline))
    name: isFinished
  - expression: variables.isItem && !variables.creates && variables.namesCompleted
      && (variables.spec.completion.?dueDate != variables.oldSpec.?completion.?dueDate
      || variables.after.completed != variables.before.completed)
    name: changesCompletedTime
  - expression: has(variables.oldSpec.rescheduled) && (((has(variables.oldSpec.dueTime)
      || has(variables.oldSpec.dueDate)) && variables.before.manifest <= variables.before.completed
      && variables.before.completed < variables.before.rescheduled) || (variables.before.replaced
      == variables.before.manifest && dyn(oldObject).?status.?overriddenReschedule
      != variables.oldSpec.?rescheduled))
    name: wasRescheduled
  - expression: '[variables.wasRescheduled ? variables.oldSpec.rescheduled : variables.oldSpec].map(r,
      has(r.dueDate) ? [''dueDate'', ''on '' + string(r.dueDate).substring(0, 10),
      ''day''] : has(r.dueTime) ? [''dueTime'', ''at '' + string(r.dueTime), ''time'']
      : [])[0]'
    name: toComplete
  - expression: ([dyn(oldObject).?status.?history.?observed.?dueTime] + dyn(oldObject).?status.?history.?deadlines.?formerDueTimes.orValue([]).map(f,
      f.?dueTime) + dyn(oldObject).?status.?history.?actions.orValue([]).filter(a,
      a.type == 'Rescheduled').map(a, a.?dueTime)) .filter(t, t.hasValue()).map(t,
      timestamp(t.value()))
    name: recordedDueTimes
  - expression: has(variables.spec.completion.dueDate) || has(variables.spec.dueDate)
      || variables.spec.?allDay.orValue(false)
    name: completesDay
  - expression: (variables.recordedDueTimes + [variables.after.manifest, variables.after.rescheduled,
      variables.after.replaced, variables.before.manifest, variables.before.rescheduled,
      variables.before.replaced]) .exists(t, t == variables.after.completed || (variables.completesDay
      && t.getFullYear(variables.zone) == variables.after.completed.getFullYear(variables.zone)
      && t.getDayOfYear(variables.zone) == variables.after.completed.getDayOfYear(variables.zone)))
    name: completesKnownTime
  - expression: has(variables.spec.completion.time) && variables.spec.?completion.?time
      != variables.oldSpec.?completion.?time && (variables.after.completed < variables.after.manifest
      || variables.after.completed < variables.after.rescheduled)
    name: recordsEarlierWork
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-ambiguities
spec:
  policyName: workitem-operator-ambiguities
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-answers
spec:
  policyName: workitem-operator-answers
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-completions
spec:
  policyName: workitem-operator-completions
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-decisions
spec:
  policyName: workitem-operator-decisions
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-kubectl-answers
spec:
  policyName: workitem-operator-kubectl-answers
  validationActions:
  - Warn
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-leases
spec:
  policyName: workitem-operator-leases
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-pauses
spec:
  policyName: workitem-operator-pauses
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  finalizers:
  - workitem.dev/protection
  name: workitem-operator-protection
spec:
  policyName: workitem-operator-protection
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-records
spec:
  policyName: workitem-operator-records
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-warnings
spec:
  policyName: workitem-operator-warnings
  validationActions:
  - Warn
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator
  namespace: workitem-system
spec:
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    - port: 5353
      protocol: UDP
    - port: 5353
      protocol: TCP
  - ports:
    - port: 443
    - port: 6443
    - port: 8443
  - to:
    - namespaceSelector: {}
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 169.254.0.0/16
        - 168.63.129.16/32
    - ipBlock:
        cidr: ::/0
        except:
        - fe80::/10
  ingress:
  - ports:
    - port: metrics
    - port: trigger
    - port: health
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/component
      operator: NotIn
      values:
      - planner
      - answers
      - board
    matchLabels:
      app.kubernetes.io/name: workitem-operator
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-planner
  namespace: workitem-system
spec:
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    - port: 5353
      protocol: UDP
    - port: 5353
      protocol: TCP
  - ports:
    - port: 443
    - port: 6443
    - port: 8443
  ingress:
  - ports:
    - port: metrics
    - port: health
  podSelector:
    matchLabels:
      app.kubernetes.io/component: planner
      app.kubernetes.io/name: workitem-operator
  policyTypes:
  - Ingress
  - Egress
