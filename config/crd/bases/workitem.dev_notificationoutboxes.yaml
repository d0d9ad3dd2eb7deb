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
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          NotificationOutbox is one notification on its way to one provider. Only the operator creates
          outboxes, from the notifications in the status of a WorkItem.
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
            description: spec is the request to the provider. It is immutable.
            properties:
              escalationLevel:
                description: |-
                  escalationLevel is the number of the escalation step that fired, counted from 1. It is
                  absent for the other transitions.
                format: int32
                maximum: 8
                minimum: 1
                type: integer
              idempotencyKey:
                description: |-
                  idempotencyKey identifies the notification at the provider. Every attempt sends the same
                  key.
                maxLength: 255
                minLength: 1
                type: string
              occurrence:
                description: |-
                  occurrence says which occurrence this is, counted from 1. An occurrence begins each time
                  the item becomes overdue.
                format: int32
                maximum: 2147483647
                minimum: 1
                type: integer
              payload:
                description: payload is the request body that every attempt sends.
                properties:
                  body:
                    description: body is the request body, byte for byte, at most
                      20 kB.
                    maxLength: 20480
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: body must be at most 20480 bytes in UTF-8; shorten
                        the description
                      rule: bytes(self).size() <= 20480
                  contentType:
                    description: |-
                      contentType is the media type of the body. It is absent if the provider decides that with
                      each call.
                    maxLength: 128
                    minLength: 1
                    type: string
                  expressionError:
                    description: |-
                      expressionError says why the provider's expression failed for this event, which is sent in
                      the form that the provider's type has of its own. It is absent if that did not happen.
                    maxLength: 1024
                    minLength: 1
                    type: string
                  format:
                    description: format is the type of provider that the body was
                      rendered for.
                    enum:
                    - Webhook
                    - Slack
                    - MicrosoftTeams
                    - PagerDuty
                    - Email
                    type: string
                  providerGeneration:
                    description: |-
                      providerGeneration is the provider's metadata.generation that had the expression. It is
                      present together with expressionError.
                    format: int64
                    minimum: 0
                    type: integer
                  recipient:
                    description: |-
                      recipient is who got the earlier notification that this one refers to. It is absent if that
                      was the provider's usual recipient.
                    maxLength: 320
                    minLength: 1
                    type: string
                  replyTo:
                    description: |-
                      replyTo is the receipt of the earlier notification that this one refers to, for example of
                      the incident that it resolves. It is absent if there is none.
                    maxLength: 1024
                    minLength: 1
                    type: string
                required:
                - body
                - format
                type: object
              payloadDigest:
                description: |-
                  payloadDigest is the SHA-256 digest of payload.body: sha256: and 64 lower-case
                  hexadecimal digits.
                maxLength: 71
                minLength: 71
                type: string
                x-kubernetes-validations:
                - message: 'payloadDigest must be sha256: and 64 lower-case hexadecimal
                    digits, of the bytes of payload.body'
                  rule: self.matches('^sha256:[0-9a-f]{64}$')
              providerName:
                description: |-
                  providerName names the NotificationProvider to notify: one in the same namespace, such as
                  ops-webhook, or one that another namespace shares, such as platform/pager.
                maxLength: 127
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'providerName must be a DNS label: lower-case letters,
                    digits and ''-'', beginning and ending with a letter or digit,
                    at most 63, for example ops-webhook; or two with a slash between
                    them, for example platform/pager'
                  rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
              transition:
                description: |-
                  transition is what the provider is notified of: Overdue, Escalated, Reminder, Repeated,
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
                  transitionTime is when the operator committed the transition. Outboxes of earlier
                  versions do not have it.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: transitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              workItemRef:
                description: workItemRef names the WorkItem that the notification
                  is about.
                properties:
                  name:
                    description: name is the name of a WorkItem in the same namespace.
                    maxLength: 253
                    minLength: 1
                    type: string
                  uid:
                    description: |-
                      uid is the WorkItem's UID. A WorkItem that is deleted and created again has the same
                      name, but another UID.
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
            - message: 'spec is immutable: every attempt sends the same key and the
                same bytes; to send it again, annotate the outbox with workitem.dev/decision=Replay'
              rule: self == oldSelf
            - message: escalationLevel must be set for the transition Escalated, and
                only for it
              rule: (self.transition == 'Escalated') == has(self.escalationLevel)
            - message: payload.contentType must be set unless payload.format is Webhook
                and transition is Overdue or Escalated; an earlier version of the
                operator, which renders webhooks only, must not make this outbox
              rule: self.payload.format == 'Webhook' && self.transition in ['Overdue',
                'Escalated'] || has(self.payload.contentType)
            - message: idempotencyKey must be work-item:<workItemRef.uid>:status:<transition>:<occurrence>:<providerName>;
                outboxes are made by the operator, not by hand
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
            description: status is the state of the delivery. Only the operator writes
              it.
            properties:
              attempts:
                description: |-
                  attempts is the number of attempts. An attempt counts even if it may not have reached the
                  provider.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              conditions:
                description: conditions has Delivered, and Reconciling or Stalled
                  while one of them is True.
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
                description: decision is the last decision that a person made about
                  this outbox.
                properties:
                  action:
                    description: action is what was decided.
                    enum:
                    - Replay
                    - MarkSent
                    - Abandon
                    type: string
                  by:
                    description: |-
                      by is who decided: the annotation workitem.dev/decision-by, or the name of the client
                      that set the annotation workitem.dev/decision.
                    maxLength: 253
                    minLength: 0
                    type: string
                  reason:
                    description: reason is why the person decided so, in their own
                      words.
                    maxLength: 1024
                    minLength: 0
                    type: string
                  time:
                    description: time is when the operator carried the decision out.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                required:
                - action
                type: object
              earlierRejections:
                description: |-
                  earlierRejections counts the attempts before those of history that the provider certainly
                  did not take over.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              excusedSeconds:
                description: |-
                  excusedSeconds is the sum of earlier times that did not count towards the retry deadline,
                  in seconds.
                format: int64
                minimum: 0
                type: integer
              excusedSince:
                description: |-
                  excusedSince is when the retry deadline stopped counting, because the provider is
                  suspended, missing, without its Secret, or not Ready. It is absent while the deadline
                  counts.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: excusedSince must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              finishedTime:
                description: |-
                  finishedTime is when the phase became Sent, DeadLettered, Held or Superseded. The
                  provider's ttlAfterFinished counts from here.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: finishedTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              firstAttemptTime:
                description: |-
                  firstAttemptTime is when the first attempt began. The provider's idempotency.window
                  counts from here.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: firstAttemptTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              guarantee:
                description: |-
                  guarantee is what holds for this notification now. With EffectivelyOnce a repeated call
                  does not take effect again. With AtLeastOnce it may.
                enum:
                - AtLeastOnce
                - EffectivelyOnce
                type: string
              history:
                description: history has the last 10 finished attempts, the oldest
                  first.
                items:
                  description: Attempt is one attempt to send a notification.
                  properties:
                    finishTime:
                      description: |-
                        finishTime is when the outcome was known. It is absent while the attempt is running, and
                        if the process that made it was lost.
                      format: date-time
                      type: string
                      x-kubernetes-validations:
                      - message: finishTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                          9999
                    holder:
                      description: holder is the process that made the attempt. It
                        is the holderIdentity of the Lease.
                      maxLength: 253
                      minLength: 0
                      type: string
                    httpStatus:
                      description: |-
                        httpStatus is the HTTP status of the provider's answer. It is absent if there was no
                        answer.
                      format: int32
                      maximum: 999
                      minimum: 100
                      type: integer
                    message:
                      description: message has the details. It never contains a secret.
                      maxLength: 2048
                      minLength: 0
                      type: string
                    number:
                      description: number is the number of this attempt, counted from
                        1.
                      format: int32
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    outcome:
                      description: outcome is Accepted, Rejected or Ambiguous. It
                        is absent while the attempt is running.
                      enum:
                      - Accepted
                      - Rejected
                      - Ambiguous
                      type: string
                    reason:
                      description: reason says in one CamelCase word why the attempt
                        had this outcome.
                      maxLength: 128
                      minLength: 0
                      type: string
                    recipient:
                      description: |-
                        recipient is who was to get the notification, by the provider's recipients. It is absent if
                        that was the provider's usual recipient.
                      maxLength: 320
                      minLength: 1
                      type: string
                    startTime:
                      description: startTime is when the attempt began.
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
                description: lastAttempt is the attempt that is running, or else the
                  last one.
                properties:
                  finishTime:
                    description: |-
                      finishTime is when the outcome was known. It is absent while the attempt is running, and
                      if the process that made it was lost.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: finishTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                  holder:
                    description: holder is the process that made the attempt. It is
                      the holderIdentity of the Lease.
                    maxLength: 253
                    minLength: 0
                    type: string
                  httpStatus:
                    description: |-
                      httpStatus is the HTTP status of the provider's answer. It is absent if there was no
                      answer.
                    format: int32
                    maximum: 999
                    minimum: 100
                    type: integer
                  message:
                    description: message has the details. It never contains a secret.
                    maxLength: 2048
                    minLength: 0
                    type: string
                  number:
                    description: number is the number of this attempt, counted from
                      1.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  outcome:
                    description: outcome is Accepted, Rejected or Ambiguous. It is
                      absent while the attempt is running.
                    enum:
                    - Accepted
                    - Rejected
                    - Ambiguous
                    type: string
                  reason:
                    description: reason says in one CamelCase word why the attempt
                      had this outcome.
                    maxLength: 128
                    minLength: 0
                    type: string
                  recipient:
                    description: |-
                      recipient is who was to get the notification, by the provider's recipients. It is absent if
                      that was the provider's usual recipient.
                    maxLength: 320
                    minLength: 1
                    type: string
                  startTime:
                    description: startTime is when the attempt began.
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
                  observedCorrectionTime is when the provider had last been created or corrected, as known
                  at the last attempt. A later correction makes the next attempt due at once, whatever
                  nextAttemptTime is.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: observedCorrectionTime must be an RFC 3339 time such as
                    2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              observedGeneration:
                description: |-
                  observedGeneration is the metadata.generation that this status is based on. It is -1
                  until the operator has processed the outbox.
                format: int64
                minimum: -1
                type: integer
              phase:
                description: |-
                  phase is Pending, Sent, DeadLettered, Held or Superseded. Without a phase the outbox is
                  Pending.
                enum:
                - Pending
                - Sent
                - DeadLettered
                - Held
                - Superseded
                type: string
              receipt:
                description: |-
                  receipt is what the provider calls the message that it accepted, if it told that. Later
                  notifications refer to it, for example to answer in the same thread.
                maxLength: 1024
                minLength: 0
                type: string
              recipients:
                description: |-
                  recipients has the state of each recipient. It is present only after an attempt that the
                  server accepted for some recipients but not for all.
                items:
                  description: RecipientStatus is the delivery state of one recipient
                    of an e-mail.
                  properties:
                    address:
                      description: address is the e-mail address. It is omitted if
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
                      description: message is the server's error. It is omitted if
                        the provider is in another namespace.
                      maxLength: 256
                      minLength: 0
                      type: string
                    state:
                      description: |-
                        state is Accepted, Deferred or Rejected. Deferred recipients are retried automatically, and
                        Rejected ones by a replay.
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
                  retryStartTime is when the provider's retry.deadline began to count: at the first
                  attempt, or at the last replay by a person.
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
