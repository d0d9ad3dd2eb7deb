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
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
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
          NotificationProvider is a service that the operator sends notifications to, such as a
          webhook.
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
            description: spec says where notifications are sent, and how.
            properties:
              email:
                description: email says who gets e-mails, and which server takes them.
                  It must be set if type is Email.
                properties:
                  auth:
                    description: auth is the account with which the operator logs
                      in. Without it, it does not log in.
                    properties:
                      oauth2:
                        description: oauth2 authenticates with an access token (XOAUTH2)
                          instead of a password.
                        properties:
                          clientID:
                            description: clientID identifies the application.
                            maxLength: 1024
                            minLength: 1
                            type: string
                          clientSecretFrom:
                            description: clientSecretFrom takes the client secret
                              from a Secret.
                            properties:
                              secretKeyRef:
                                description: secretKeyRef names the Secret and the
                                  key within it.
                                properties:
                                  key:
                                    description: key is a key in the Secret's data.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'key must be a key of a Secret: letters,
                                        digits, ''-'', ''_'' and ''.'', for example
                                        whsec'
                                      rule: self.matches('^[-._a-zA-Z0-9]+$')
                                  name:
                                    description: name is the Secret's name. The Secret
                                      may be created later.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'name must be the name of a Secret:
                                        lower-case letters, digits, ''-'' and ''.'',
                                        for example ops-webhook'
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
                            description: endpointParams are additional parameters
                              of the token request, such as audience; at most 32.
                            maxProperties: 32
                            type: object
                          scopes:
                            description: scopes are the scopes to request; at most
                              32.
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
                                description: caSecretRef names a CA bundle in PEM
                                  that is trusted instead of the system's CAs.
                                properties:
                                  key:
                                    description: key is a key in the Secret's data.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'key must be a key of a Secret: letters,
                                        digits, ''-'', ''_'' and ''.'', for example
                                        whsec'
                                      rule: self.matches('^[-._a-zA-Z0-9]+$')
                                  name:
                                    description: name is the Secret's name. The Secret
                                      may be created later.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'name must be the name of a Secret:
                                        lower-case letters, digits, ''-'' and ''.'',
                                        for example ops-webhook'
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
                              tokenURL is the token endpoint. Addresses that are blocked for providers are blocked for
                              it, too.
                            maxLength: 2048
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: tokenURL must be an http or https URL without
                                user and fragment, for example https://login.example.com/oauth2/token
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
                        description: passwordFrom takes the password from a Secret.
                        properties:
                          secretKeyRef:
                            description: secretKeyRef names the Secret and the key
                              within it.
                            properties:
                              key:
                                description: key is a key in the Secret's data.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'key must be a key of a Secret: letters,
                                    digits, ''-'', ''_'' and ''.'', for example whsec'
                                  rule: self.matches('^[-._a-zA-Z0-9]+$')
                              name:
                                description: name is the Secret's name. The Secret
                                  may be created later.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'name must be the name of a Secret: lower-case
                                    letters, digits, ''-'' and ''.'', for example
                                    ops-webhook'
                                  rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                            required:
                            - key
                            - name
                            type: object
                        required:
                        - secretKeyRef
                        type: object
                      username:
                        description: username is the name of the account.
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
                    description: |-
                      from is the sender's address, such as work@example.com, or
                      "Work items <work@example.com>".
                    maxLength: 320
                    minLength: 3
                    type: string
                    x-kubernetes-validations:
                    - message: from must be an e-mail address, such as work@example.com
                        or 'Work items <work@example.com>'
                      rule: self.matches('^([-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+|([^\\x00-\\x1f\\x7f<>,;:@\"]*|\"[^\\x00-\\x1f\\x7f\"]*\")
                        *<[-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+>)$')
                  hello:
                    description: hello is the host name that the operator sends in
                      EHLO. Defaults to the domain of from.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: hello must be a host name such as egress.example.com,
                        or an address in brackets such as [192.0.2.1]
                      rule: self.matches('^([-A-Za-z0-9_.]+|\\[(IPv6:)?[0-9A-Fa-f:.]+\\])$')
                  host:
                    description: host is the name or the address of the mail server.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: host must be the name of a mail server without a port,
                        such as smtp.example.com, or its IP address
                      rule: self.matches('^[A-Za-z0-9_]([-A-Za-z0-9_.]*[A-Za-z0-9])?[.]?$')
                        || self.matches('^[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*$')
                  port:
                    description: |-
                      port is the port of the mail server. By default it is 587 for StartTLS, 465 for Implicit
                      and 25 for None.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                  replyTimeout:
                    description: |-
                      replyTimeout is how long the operator waits for the server's answer once it has sent the
                      whole e-mail. Defaults to 10m: a server may take so long, and an e-mail that is sent again
                      too soon arrives twice. Minimum 1s, maximum 1h. What comes before that has the time of
                      spec.timeout.
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: replyTimeout must be a duration such as 10m, between
                        1s and 1h
                      rule: self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self)
                        >= duration('1s') && duration(self) <= duration('1h')
                  tls:
                    description: tls says how the connection is encrypted. Without
                      it, the operator uses STARTTLS.
                    minProperties: 1
                    properties:
                      caSecretRef:
                        description: |-
                          caSecretRef names a bundle of certificate authorities in PEM. The server's certificate
                          must be issued by one of them. Without it, the operator trusts the certificate
                          authorities of its system.
                        properties:
                          key:
                            description: key is a key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'key must be a key of a Secret: letters, digits,
                                ''-'', ''_'' and ''.'', for example whsec'
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the Secret's name. The Secret may
                              be created later.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'name must be the name of a Secret: lower-case
                                letters, digits, ''-'' and ''.'', for example ops-webhook'
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                      mode:
                        description: |-
                          mode says when the connection is encrypted: after the command STARTTLS (StartTLS, the
                          default), from the beginning (Implicit), or never (None).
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
                    description: 'to lists who gets the e-mails: at least 1 address,
                      at most 50. All see each other''s.'
                    items:
                      description: |-
                        EmailAddress is an e-mail address, with or without a name: ops@example.com or
                        "Ops <ops@example.com>".
                      maxLength: 320
                      minLength: 3
                      type: string
                      x-kubernetes-validations:
                      - message: each entry of to must be one e-mail address, such
                          as ops@example.com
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
                - message: 'auth must not be set if tls.mode is None: anybody on the
                    way could read the password'
                  rule: '!has(self.auth) || !has(self.tls) || !has(self.tls.mode)
                    || self.tls.mode != ''None'''
              idempotency:
                default:
                  dialect: IETF
                  mode: None
                  window: 24h
                description: |-
                  idempotency says how the webhook treats idempotency keys. Without it, every call may take
                  effect. For other types the operator knows that, and ignores this field.
                properties:
                  dialect:
                    default: IETF
                    description: |-
                      dialect is how the key is written in the header Idempotency-Key: in double quotes (IETF,
                      the default) or without them (Raw).
                    enum:
                    - IETF
                    - Raw
                    type: string
                  mode:
                    default: None
                    description: |-
                      mode is Keyed if the provider recognises a repeated call by its key, so that the call
                      does not take effect again. It is None (the default) if the provider does not.
                    enum:
                    - Keyed
                    - None
                    type: string
                  window:
                    default: 24h
                    description: |-
                      window is how long the provider recognises a key, counted from the first attempt.
                      Defaults to 24h. Minimum 1s, maximum 87600h.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: window must be a duration such as 24h, between 1s and
                        87600h
                      rule: self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self)
                        >= duration('1s') && duration(self) <= duration('87600h')
                type: object
              leaseDuration:
                default: 60s
                description: |-
                  leaseDuration is how long a replica's claim on a notification lasts unless the replica
                  renews it. Defaults to 60s. Minimum 5s, maximum 1h, rounded up to whole seconds. If a
                  replica stops during a call, the next attempt waits until its claim has run out.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: leaseDuration must be a duration such as 60s, between 5s
                    and 1h
                  rule: self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self)
                    >= duration('5s') && duration(self) <= duration('1h')
              maxInFlight:
                default: 16
                description: |-
                  maxInFlight is how many calls to this provider each replica makes at the same time.
                  Defaults to 16. Minimum 1, maximum 1000.
                format: int32
                maximum: 1000
                minimum: 1
                type: integer
              microsoftTeams:
                description: |-
                  microsoftTeams says which workflow in Microsoft Teams posts the notifications. It must be
                  set if type is MicrosoftTeams.
                properties:
                  urlFrom:
                    description: |-
                      urlFrom takes the URL of a workflow from a Secret: in Teams, open the Workflows app, and
                      create a workflow that posts to a channel or chat when it receives a webhook request. The
                      URLs of the former connectors do not work any more.
                    properties:
                      secretKeyRef:
                        description: secretKeyRef names the Secret and the key within
                          it.
                        properties:
                          key:
                            description: key is a key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'key must be a key of a Secret: letters, digits,
                                ''-'', ''_'' and ''.'', for example whsec'
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the Secret's name. The Secret may
                              be created later.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'name must be the name of a Secret: lower-case
                                letters, digits, ''-'' and ''.'', for example ops-webhook'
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
              onAmbiguous:
                default: Retry
                description: |-
                  onAmbiguous says what to do when the provider may or may not have accepted a
                  notification, for example after a timeout. Retry (the default) sends it again with the
                  same key. Hold leaves the decision to a person.
                enum:
                - Retry
                - Hold
                type: string
              onEnd:
                description: |-
                  onEnd says whether the provider hears that an item is not overdue any more: completed,
                  cancelled, rescheduled or snoozed. Tell notifies it after what it was notified of before,
                  and resolves incidents. Ignore does not. Without it, PagerDuty is told and others are not.
                enum:
                - Tell
                - Ignore
                type: string
              pagerDuty:
                description: |-
                  pagerDuty says which service in PagerDuty gets the incidents. It must be set if type is
                  PagerDuty.
                properties:
                  region:
                    description: |-
                      region is where the account is kept: US (the default), or EU if its address ends in
                      .eu.pagerduty.com.
                    enum:
                    - US
                    - EU
                    type: string
                  routingKeyFrom:
                    description: |-
                      routingKeyFrom takes the integration key of the service from a Secret. The service needs
                      an integration of the type Events API v2. During a rotation the value may have the new
                      and the old key, in this order, separated by a space.
                    properties:
                      secretKeyRef:
                        description: secretKeyRef names the Secret and the key within
                          it.
                        properties:
                          key:
                            description: key is a key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'key must be a key of a Secret: letters, digits,
                                ''-'', ''_'' and ''.'', for example whsec'
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the Secret's name. The Secret may
                              be created later.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'name must be the name of a Secret: lower-case
                                letters, digits, ''-'' and ''.'', for example ops-webhook'
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                    required:
                    - secretKeyRef
                    type: object
                  url:
                    description: url is where events are sent instead, for a service
                      that takes PagerDuty's Events API v2.
                    maxLength: 2048
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: url must be an http or https URL without user and fragment,
                        for example https://events.example.com/v2/enqueue
                      rule: self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme()
                        in ['http', 'https'] && url(self).getHostname() != '' && !self.matches('^[^/?#]*//[^/?#]*@')
                        && !self.contains('#')
                required:
                - routingKeyFrom
                type: object
                x-kubernetes-validations:
                - message: only one of region and url must be set
                  rule: '!has(self.region) || !has(self.url)'
              quiet:
                description: |-
                  quiet says when the provider is left alone, for example at night. Notifications wait, and the
                  wait does not count towards their retry deadline. Afterwards the newest one of each item is
                  sent.
                properties:
                  dates:
                    description: dates lists whole days and ranges of them, for example
                      holidays; at most 100.
                    items:
                      description: |-
                        QuietDate is a day such as 2026-12-25, or a range such as 2026-12-24/2027-01-01, whose last day is
                        quiet, too.
                      maxLength: 21
                      minLength: 10
                      type: string
                      x-kubernetes-validations:
                      - message: dates must have days such as 2026-12-25, or ranges
                          such as 2026-12-24/2027-01-01
                        rule: self.matches('^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])(/[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01]))?$')
                          && (self.size() < 21 || self.substring(0, 10) <= self.substring(11))
                    maxItems: 100
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  timeZone:
                    description: |-
                      timeZone is the time zone of all times and dates, by its name in the IANA database, for example
                      Europe/Berlin.
                    maxLength: 64
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: timeZone must be the name of a time zone, for example
                        Europe/Berlin or UTC
                      rule: self != 'Local' && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')
                  weekly:
                    description: weekly lists quiet times that come back each week;
                      at most 16.
                    items:
                      description: QuietTime is a time of day at which a provider
                        is left alone.
                      properties:
                        from:
                          description: |-
                            from and to are times of day such as 20:00, in the time zone of the quiet hours. If to is not
                            later than from, it is on the next day. 24:00 is the end of the day.
                          maxLength: 5
                          minLength: 5
                          type: string
                          x-kubernetes-validations:
                          - message: from must be a time of day between 00:00 and
                              23:59, for example 20:00
                            rule: self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]$')
                        to:
                          description: to is the end; see from.
                          maxLength: 5
                          minLength: 5
                          type: string
                          x-kubernetes-validations:
                          - message: to must be a time of day between 00:00 and 24:00,
                              for example 07:00
                            rule: self.matches('^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$')
                        weekdays:
                          description: weekdays are the days on which this begins.
                            Without them it begins on each day.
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
                - message: 'weekly or dates must be set: say when it is quiet'
                  rule: has(self.weekly) || has(self.dates)
              rateLimit:
                description: |-
                  rateLimit limits delivery attempts across all replicas. It replaces the default of the type:
                  25 in 5m with a burst of 5 for MicrosoftTeams, 1 per second for Slack, 2 per second for
                  PagerDuty, and no limit for Webhook and Email.
                properties:
                  burst:
                    description: |-
                      burst is how many attempts may be made at once. Further ones are spaced evenly. Without it,
                      all requests of a period may be made at once.
                    format: int32
                    maximum: 10000
                    minimum: 1
                    type: integer
                  period:
                    default: 1m
                    description: period is the length of the sliding window. Defaults
                      to 1m. Minimum 1s, maximum 24h.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: period must be a duration such as 5m, between 1s and
                        24h
                      rule: self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self)
                        >= duration('1s') && duration(self) <= duration('24h')
                  requests:
                    description: requests is the maximum number of attempts within
                      any period. Minimum 1, maximum 10000.
                    format: int32
                    maximum: 10000
                    minimum: 1
                    type: integer
                required:
                - requests
                type: object
                x-kubernetes-validations:
                - message: burst must not be greater than requests; lower it or leave
                    it out
                  rule: '!has(self.burst) || self.burst <= self.requests'
              recipients:
                additionalProperties:
                  description: |-
                    Recipient is who gets a notification in place of a provider's usual recipient: a channel or a
                    person in Slack, or an e-mail address.
                  maxLength: 320
                  minLength: 1
                  type: string
                description: |-
                  recipients says who is told of the items of an assignee, in place of the provider's usual
                  recipient. Each key is an assignee; at most 200. For Slack, a value is a channel, such as
                  #payments, or a person whom the message mentions, by the member ID. For Email it is an address.
                  If the service refuses a recipient, the usual one is told. Other types do without this field.
                maxProperties: 200
                type: object
                x-kubernetes-validations:
                - message: recipients must have assignees as keys, of 1 to 253 characters;
                    items without an assignee go to the usual recipient
                  rule: self.all(a, a.size() >= 1 && a.size() <= 253)
              retry:
                default:
                  deadline: 24h
                  initialBackoff: 1s
                  maxBackoff: 10m
                description: retry says how often, and for how long, the operator
                  tries to send a notification.
                properties:
                  deadline:
                    default: 24h
                    description: |-
                      deadline is how long the operator goes on trying, counted from the first attempt.
                      Defaults to 24h. Minimum 1s, maximum 87600h. Time does not count while the provider is
                      suspended, missing, without its Secret or not Ready.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: deadline must be a duration such as 24h, between 1s
                        and 87600h
                      rule: self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self)
                        >= duration('1s') && duration(self) <= duration('87600h')
                  initialBackoff:
                    default: 1s
                    description: |-
                      initialBackoff is the shortest pause between two attempts. Defaults to 1s. Minimum 100ms,
                      maximum 87600h. The longest possible pause doubles with each attempt, up to maxBackoff.
                      The actual pause is random between the two.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: initialBackoff must be a duration such as 1s, between
                        100ms and 87600h
                      rule: self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self)
                        >= duration('100ms') && duration(self) <= duration('87600h')
                  maxBackoff:
                    default: 10m
                    description: |-
                      maxBackoff is the longest pause between two attempts. Defaults to 10m. Minimum 100ms,
                      maximum 87600h. It also limits the provider's Retry-After. It must not be longer than
                      deadline: if deadline is under 10m, set maxBackoff too.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: maxBackoff must be a duration such as 10m, between
                        100ms and 87600h
                      rule: self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self)
                        >= duration('100ms') && duration(self) <= duration('87600h')
                type: object
                x-kubernetes-validations:
                - message: initialBackoff must not be longer than maxBackoff; shorten
                    initialBackoff or set a longer maxBackoff
                  rule: '![self.initialBackoff, self.maxBackoff].all(d, d.matches(''^([0-9.]+(ms|s|m|h))+$''))
                    || duration(self.initialBackoff) <= duration(self.maxBackoff)'
                - message: maxBackoff must not be longer than deadline; set a shorter
                    maxBackoff (its default is 10m) or a longer deadline
                  rule: '![self.maxBackoff, self.deadline].all(d, d.matches(''^([0-9.]+(ms|s|m|h))+$''))
                    || duration(self.maxBackoff) <= duration(self.deadline)'
              sharedWith:
                description: |-
                  sharedWith lets items of other namespaces use the provider, without a provider or a Secret of
                  their own. Without it, only items of the same namespace can.
                properties:
                  namespaceSelector:
                    description: |-
                      namespaceSelector selects the namespaces by their labels. Their items name the provider with
                      its namespace, for example platform/pager.
                    properties:
                      matchExpressions:
                        description: matchExpressions lists what else must be true
                          of the labels; at most 32.
                        items:
                          description: SelectorRequirement is what must be true of
                            one label.
                          properties:
                            key:
                              description: key is the name of the label.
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
                              description: values are those that In and NotIn compare
                                with; at most 256.
                              items:
                                description: LabelValue is the value of a label; at
                                  most 63 characters.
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
                          description: LabelValue is the value of a label; at most
                            63 characters.
                          maxLength: 63
                          minLength: 0
                          type: string
                        description: matchLabels has labels that an object must have,
                          with their values; at most 32.
                        maxProperties: 32
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: 'namespaceSelector must not be empty; to share with
                        all namespaces, write matchExpressions: [{key: kubernetes.io/metadata.name,
                        operator: Exists}]'
                      rule: has(self.matchLabels) && self.matchLabels.size() > 0 ||
                        has(self.matchExpressions) && self.matchExpressions.size()
                        > 0
                    - fieldPath: .matchExpressions
                      message: matchExpressions must have values for the operators
                        In and NotIn, and for no others
                      rule: '!has(self.matchExpressions) || self.matchExpressions.all(e,
                        (e.operator in [''In'', ''NotIn'']) == (has(e.values) && e.values.size()
                        > 0))'
                required:
                - namespaceSelector
                type: object
              slack:
                description: slack says which channel in Slack is told. It must be
                  set if type is Slack.
                properties:
                  apiURL:
                    description: |-
                      apiURL is where Slack's Web API is, if it is not https://slack.com/api/. GovSlack has
                      https://slack-gov.com/api/.
                    maxLength: 2048
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: apiURL must be an http or https URL without user, query
                        and fragment, for example https://slack-gov.com/api/
                      rule: self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme()
                        in ['http', 'https'] && url(self).getHostname() != '' && !self.matches('^[^/?#]*//[^/?#]*@')
                        && !self.matches('[?#]')
                  channel:
                    description: |-
                      channel is the channel to write to with tokenFrom: its ID, such as C0123456789, or its
                      name, such as #ops. An ID stays the same when the channel is renamed.
                    maxLength: 81
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'channel must be the ID of a channel, such as C0123456789,
                        or its name, such as #ops'
                      rule: self.matches('^#?[^#@\\s\\x00-\\x1f]+$')
                  tokenFrom:
                    description: |-
                      tokenFrom takes the token of a bot (xoxb-…) from a Secret. The bot needs the scope
                      chat:write and must be in the channel. What follows after the first notification of an
                      overdue item goes into its thread.
                    properties:
                      secretKeyRef:
                        description: secretKeyRef names the Secret and the key within
                          it.
                        properties:
                          key:
                            description: key is a key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'key must be a key of a Secret: letters, digits,
                                ''-'', ''_'' and ''.'', for example whsec'
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the Secret's name. The Secret may
                              be created later.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'name must be the name of a Secret: lower-case
                                letters, digits, ''-'' and ''.'', for example ops-webhook'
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
                      webhookURLFrom takes the URL of an incoming webhook from a Secret. Each notification is a
                      message of its own. Set either webhookURLFrom, or tokenFrom and channel.
                    properties:
                      secretKeyRef:
                        description: secretKeyRef names the Secret and the key within
                          it.
                        properties:
                          key:
                            description: key is a key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'key must be a key of a Secret: letters, digits,
                                ''-'', ''_'' and ''.'', for example whsec'
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the Secret's name. The Secret may
                              be created later.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'name must be the name of a Secret: lower-case
                                letters, digits, ''-'' and ''.'', for example ops-webhook'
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
                - message: 'exactly one of webhookURLFrom and tokenFrom must be set:
                    the URL of an incoming webhook, or the token of a bot'
                  rule: has(self.webhookURLFrom) != has(self.tokenFrom)
                - message: 'channel must be set together with tokenFrom, and only
                    then: an incoming webhook has a channel of its own'
                  rule: has(self.channel) == has(self.tokenFrom)
                - message: apiURL must only be set together with tokenFrom
                  rule: '!has(self.apiURL) || has(self.tokenFrom)'
              suspend:
                description: |-
                  suspend stops all calls to this provider while it is true. Notifications wait, and the
                  wait does not count towards their retry deadline.
                type: boolean
              text:
                description: |-
                  text gives the words of each notification, instead of those that the type has for people.
                  It is an expression in CEL over event, the event that webhooks are sent, and gives a
                  string; at most 4096 characters. The first line is the headline. For example
                  event.data.title + ' is due'. If it fails for an event, the type's own words are sent.
                  Webhooks ignore this field; they have webhook.body.
                maxLength: 4096
                minLength: 1
                type: string
              timeout:
                default: 10s
                description: timeout is how long one call may take. Defaults to 10s.
                  Minimum 100ms, maximum 1h.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: timeout must be a duration such as 10s, between 100ms and
                    1h
                  rule: self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self)
                    >= duration('100ms') && duration(self) <= duration('1h')
              ttlAfterFinished:
                default: 168h
                description: |-
                  ttlAfterFinished is how long a finished outbox and its Lease are kept. Defaults to 168h.
                  Minimum 10m, maximum 87600h.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: 'ttlAfterFinished must be a duration such as 168h, between
                    10m and 87600h: a replica with an old cache relies on the outbox
                    being kept that long'
                  rule: self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self)
                    >= duration('10m') && duration(self) <= duration('87600h')
              type:
                description: |-
                  type is the kind of service: Webhook, Slack, MicrosoftTeams, PagerDuty or Email. The
                  member that belongs to it, such as webhook, must be set too.
                enum:
                - Webhook
                - Slack
                - MicrosoftTeams
                - PagerDuty
                - Email
                type: string
              webhook:
                description: webhook says where the webhook is and how to call it.
                  It must be set if type is Webhook.
                properties:
                  answerURL:
                    description: |-
                      answerURL says whether events have data.answerURL (Include) or not (Omit, the default): the
                      address of a page on which people can answer. Whoever has it can do so, also from the
                      receiver's logs. Events have it only if the operator runs with --answer-url.
                    enum:
                    - Include
                    - Omit
                    type: string
                  body:
                    description: |-
                      body makes the body of each call with format: Expression. It is an expression in CEL over
                      event, the event that other formats send; at most 4096 characters. A map or list becomes
                      JSON, a string is sent as text/plain. For example {'text': event.data.title + ' is due'}.
                      If it fails for an event, that event is sent as with CloudEvents.
                    maxLength: 4096
                    minLength: 1
                    type: string
                  contentType:
                    description: |-
                      contentType is the media type of what body returns. With application/x-www-form-urlencoded,
                      a map is encoded as a form. Defaults to application/json, or text/plain for a string.
                    maxLength: 128
                    minLength: 3
                    type: string
                    x-kubernetes-validations:
                    - message: contentType must be a media type, such as application/x-www-form-urlencoded
                      rule: self.matches('^[-+.A-Za-z0-9_]+/[-+.A-Za-z0-9_]+(;[\\x20-\\x7e]+)?$')
                  format:
                    description: |-
                      format is the form of the body. With CloudEvents (the default) and JSON it is the event,
                      as application/cloudevents+json or as application/json. With Expression it is what body
                      gives.
                    enum:
                    - CloudEvents
                    - JSON
                    - Expression
                    type: string
                  headers:
                    description: headers are added to each call; at most 32.
                    items:
                      description: WebhookHeader is an additional header of each call.
                      properties:
                        name:
                          description: |-
                            name is the name of the header. It must not be one that the operator or HTTP itself sets,
                            such as Idempotency-Key, webhook-id, webhook-timestamp, webhook-signature, Content-Type
                            or Host.
                          maxLength: 128
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: name must be the name of an HTTP header, for
                              example X-Team
                            rule: self.matches("^[-!#$%&'*+.^_|~0-9a-zA-Z]+$")
                          - message: 'name must not be one of the headers that the
                              operator or the transport sets: Idempotency-Key, webhook-id,
                              webhook-timestamp, webhook-signature, Content-Type (see
                              webhook.format), Host, Connection and the like; choose
                              another'
                            rule: '!(self.lowerAscii() in [''idempotency-key'', ''x-idempotency-key'',
                              ''webhook-id'', ''webhook-timestamp'', ''webhook-signature'',
                              ''content-type'', ''content-length'', ''content-encoding'',
                              ''host'', ''connection'', ''keep-alive'', ''proxy-authorization'',
                              ''proxy-connection'', ''te'', ''trailer'', ''transfer-encoding'',
                              ''upgrade'', ''expect'', ''http2-settings''])'
                        value:
                          description: |-
                            value is the value of the header. Everybody who may read the provider can see it: use
                            valueFrom for credentials.
                          maxLength: 4096
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: value must consist of printable ASCII characters,
                              without line breaks; encode anything else
                            rule: self.matches('^[\\t\\x20-\\x7e]*$')
                        valueFrom:
                          description: valueFrom takes the value of the header from
                            a Secret.
                          properties:
                            secretKeyRef:
                              description: secretKeyRef names the Secret and the key
                                within it.
                              properties:
                                key:
                                  description: key is a key in the Secret's data.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                  x-kubernetes-validations:
                                  - message: 'key must be a key of a Secret: letters,
                                      digits, ''-'', ''_'' and ''.'', for example
                                      whsec'
                                    rule: self.matches('^[-._a-zA-Z0-9]+$')
                                name:
                                  description: name is the Secret's name. The Secret
                                    may be created later.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                  x-kubernetes-validations:
                                  - message: 'name must be the name of a Secret: lower-case
                                      letters, digits, ''-'' and ''.'', for example
                                      ops-webhook'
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
                      - message: exactly one of value and valueFrom must be set; a
                          credential belongs in a Secret, under valueFrom
                        rule: has(self.value) != has(self.valueFrom)
                    maxItems: 32
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                    x-kubernetes-validations:
                    - message: headers must not repeat a name, whatever its case;
                        keep one of them
                      rule: self.all(h, self.exists_one(o, o.name.lowerAscii() ==
                        h.name.lowerAscii()))
                  method:
                    description: 'method is the HTTP method: POST (the default), PUT
                      or PATCH.'
                    enum:
                    - POST
                    - PUT
                    - PATCH
                    type: string
                  oauth2:
                    description: oauth2 adds a bearer token to each request.
                    properties:
                      clientID:
                        description: clientID identifies the application.
                        maxLength: 1024
                        minLength: 1
                        type: string
                      clientSecretFrom:
                        description: clientSecretFrom takes the client secret from
                          a Secret.
                        properties:
                          secretKeyRef:
                            description: secretKeyRef names the Secret and the key
                              within it.
                            properties:
                              key:
                                description: key is a key in the Secret's data.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'key must be a key of a Secret: letters,
                                    digits, ''-'', ''_'' and ''.'', for example whsec'
                                  rule: self.matches('^[-._a-zA-Z0-9]+$')
                              name:
                                description: name is the Secret's name. The Secret
                                  may be created later.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'name must be the name of a Secret: lower-case
                                    letters, digits, ''-'' and ''.'', for example
                                    ops-webhook'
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
                        description: endpointParams are additional parameters of the
                          token request, such as audience; at most 32.
                        maxProperties: 32
                        type: object
                      scopes:
                        description: scopes are the scopes to request; at most 32.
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
                            description: caSecretRef names a CA bundle in PEM that
                              is trusted instead of the system's CAs.
                            properties:
                              key:
                                description: key is a key in the Secret's data.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'key must be a key of a Secret: letters,
                                    digits, ''-'', ''_'' and ''.'', for example whsec'
                                  rule: self.matches('^[-._a-zA-Z0-9]+$')
                              name:
                                description: name is the Secret's name. The Secret
                                  may be created later.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'name must be the name of a Secret: lower-case
                                    letters, digits, ''-'' and ''.'', for example
                                    ops-webhook'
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
                          tokenURL is the token endpoint. Addresses that are blocked for providers are blocked for
                          it, too.
                        maxLength: 2048
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: tokenURL must be an http or https URL without user
                            and fragment, for example https://login.example.com/oauth2/token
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
                      proxy says whether the operator calls the receiver through the HTTP proxy of its flag
                      --provider-proxy (Cluster, the default) or directly (None).
                    enum:
                    - Cluster
                    - None
                    type: string
                  signingSecretRef:
                    description: |-
                      signingSecretRef names a Standard Webhooks key (whsec_…) to sign each call with. During a
                      key rotation, the value may have two keys, separated by a space. Without it, calls are
                      not signed.
                    properties:
                      key:
                        description: key is a key in the Secret's data.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'key must be a key of a Secret: letters, digits,
                            ''-'', ''_'' and ''.'', for example whsec'
                          rule: self.matches('^[-._a-zA-Z0-9]+$')
                      name:
                        description: name is the Secret's name. The Secret may be
                          created later.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'name must be the name of a Secret: lower-case
                            letters, digits, ''-'' and ''.'', for example ops-webhook'
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    required:
                    - key
                    - name
                    type: object
                  tls:
                    description: |-
                      tls has the certificates for HTTPS calls. Without it, the operator trusts the certificate
                      authorities of its system and shows no client certificate.
                    properties:
                      caSecretRef:
                        description: |-
                          caSecretRef names a bundle of certificate authorities in PEM. The receiver's certificate
                          must be issued by one of them. Without it, the operator trusts the certificate
                          authorities of its system.
                        properties:
                          key:
                            description: key is a key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'key must be a key of a Secret: letters, digits,
                                ''-'', ''_'' and ''.'', for example whsec'
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the Secret's name. The Secret may
                              be created later.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'name must be the name of a Secret: lower-case
                                letters, digits, ''-'' and ''.'', for example ops-webhook'
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - key
                        - name
                        type: object
                      clientCertSecretRef:
                        description: |-
                          clientCertSecretRef names a client certificate, for a receiver that asks for one. The
                          value has the certificate, intermediate certificates if there are any, and the private
                          key, all in PEM. If the key's name ends in .crt, the private key may be under the same
                          name with .key instead. So for a Secret of the type kubernetes.io/tls, use the key
                          tls.crt.
                        properties:
                          key:
                            description: key is a key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'key must be a key of a Secret: letters, digits,
                                ''-'', ''_'' and ''.'', for example whsec'
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the Secret's name. The Secret may
                              be created later.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'name must be the name of a Secret: lower-case
                                letters, digits, ''-'' and ''.'', for example ops-webhook'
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
                        leave tls out to trust the system's certificate authorities
                      reason: FieldValueRequired
                      rule: has(self.caSecretRef) || has(self.clientCertSecretRef)
                        || has(self.serverName)
                  url:
                    description: |-
                      url is the http or https address that notifications are posted to. Set either url or
                      urlFrom.
                    maxLength: 2048
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: url must be an absolute http or https URL with a host
                        and without spaces or letters beyond ASCII, for example https://hooks.example.com/ops
                      rule: self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme()
                        in ['http', 'https'] && url(self).getHostname() != '' && (url(self).getPort()
                        == '' || (int(url(self).getPort()) > 0 && int(url(self).getPort())
                        < 65536))
                    - message: url must have neither user information nor a fragment;
                        put credentials into a Secret and use urlFrom or headers[].valueFrom
                      rule: '!self.matches(''^[^/?#]*//[^/?#]*@'') && !self.contains(''#'')'
                  urlFrom:
                    description: |-
                      urlFrom takes the URL from a Secret. Use it for a service whose URL is itself a
                      credential.
                    properties:
                      secretKeyRef:
                        description: secretKeyRef names the Secret and the key within
                          it.
                        properties:
                          key:
                            description: key is a key in the Secret's data.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'key must be a key of a Secret: letters, digits,
                                ''-'', ''_'' and ''.'', for example whsec'
                              rule: self.matches('^[-._a-zA-Z0-9]+$')
                          name:
                            description: name is the Secret's name. The Secret may
                              be created later.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'name must be the name of a Secret: lower-case
                                letters, digits, ''-'' and ''.'', for example ops-webhook'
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
                - message: exactly one of url and urlFrom must be set; a URL that
                    is itself a credential belongs in a Secret, under urlFrom
                  rule: has(self.url) != has(self.urlFrom)
                - message: 'body must be set together with format: Expression, and
                    only then'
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
            - message: 'webhook must be set when type is Webhook: give webhook.url
                or webhook.urlFrom'
              rule: self.type != 'Webhook' || has(self.webhook)
            - message: 'slack must be set when type is Slack: give slack.webhookURLFrom,
                or slack.tokenFrom and slack.channel'
              rule: self.type != 'Slack' || has(self.slack)
            - message: 'microsoftTeams must be set when type is MicrosoftTeams: give
                microsoftTeams.urlFrom'
              rule: self.type != 'MicrosoftTeams' || has(self.microsoftTeams)
            - message: 'pagerDuty must be set when type is PagerDuty: give pagerDuty.routingKeyFrom'
              rule: self.type != 'PagerDuty' || has(self.pagerDuty)
            - message: 'email must be set when type is Email: give email.host, email.from
                and email.to'
              rule: self.type != 'Email' || has(self.email)
            - fieldPath: .recipients
              message: 'recipients must only be set when type is Slack or Email: a
                webhook finds the assignee in the event (data.assignee), and PagerDuty
                and MicrosoftTeams need a provider for each team; remove recipients'
              rule: '!has(self.recipients) || self.type in [''Slack'', ''Email'']'
            - fieldPath: .recipients
              message: 'recipients must be channels, such as #payments or C0123456789,
                or people by their member ID, such as U0614TZR7, when type is Slack'
              rule: '!has(self.recipients) || self.type != ''Slack'' || self.recipients.all(a,
                self.recipients[a].matches(''^(#[^#@\\s\\x00-\\x1f]{1,80}|[CDGUW][A-Z0-9]{1,31})$''))'
            - fieldPath: .recipients
              message: 'recipients must be people by their member ID, such as U0614TZR7,
                when slack.webhookURLFrom is set: an incoming webhook cannot choose
                its channel; to name channels, use slack.tokenFrom'
              rule: '!has(self.recipients) || self.type != ''Slack'' || !has(self.slack)
                || !has(self.slack.webhookURLFrom) || self.recipients.all(a, self.recipients[a].matches(''^[UW]''))'
            - fieldPath: .recipients
              message: recipients must be e-mail addresses without a name, such as
                ada@example.com, when type is Email
              rule: '!has(self.recipients) || self.type != ''Email'' || self.recipients.all(a,
                self.recipients[a].matches(''^[-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+$''))'
          status:
            default:
              observedGeneration: -1
            description: status says whether the provider can be called. Only the
              operator writes it.
            properties:
              conditions:
                description: |-
                  conditions has Ready, and Reconciling, Stalled, ExpressionFailed or QuietHoursInvalid while one
                  of them is True.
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
                description: correction says when somebody last corrected the provider.
                properties:
                  generation:
                    description: generation is the metadata.generation that the operator
                      saw last.
                    format: int64
                    minimum: 0
                    type: integer
                  retryNow:
                    description: |-
                      retryNow is the last value of the annotation workitem.dev/retry-now that the operator
                      handled; at most its first 1,024 bytes.
                    maxLength: 1024
                    minLength: 0
                    type: string
                  secrets:
                    description: |-
                      secrets lists the versions of the provider's Secrets that the operator saw last, as
                      name@resourceVersion separated by commas. The operator reads Secrets only while a
                      notification needs them.
                    maxLength: 16384
                    minLength: 0
                    type: string
                  time:
                    description: |-
                      time is when the operator last noticed a correction: a change of the spec or of a Secret,
                      or a new value of the annotation workitem.dev/retry-now. Notifications that failed before
                      are then sent again at once. It is absent if there was no correction.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                type: object
              guarantee:
                description: |-
                  guarantee is EffectivelyOnce if the provider recognises idempotency keys, and AtLeastOnce
                  otherwise.
                enum:
                - AtLeastOnce
                - EffectivelyOnce
                type: string
              observedGeneration:
                description: |-
                  observedGeneration is the metadata.generation that this status is based on. It is -1
                  until the operator has processed the provider.
                format: int64
                minimum: -1
                type: integer
              pause:
                description: pause is present while nothing is sent to the provider
                  because of one of its answers.
                properties:
                  generation:
                    description: |-
                      generation is the provider's metadata.generation at the time of the call. A change of the
                      spec ends the pause.
                    format: int64
                    minimum: 0
                    type: integer
                  message:
                    description: |-
                      message describes the provider's answer and what to do about it. It never contains a
                      secret.
                    maxLength: 2048
                    minLength: 0
                    type: string
                  observedCorrectionTime:
                    description: |-
                      observedCorrectionTime is when the provider had last been created or corrected, as known
                      at the time of the call. A later correction ends the pause.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: observedCorrectionTime must be an RFC 3339 time such
                        as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                  reason:
                    description: |-
                      reason says why. With RateLimited, Unavailable, RequestTimeout or TooEarly the provider
                      asked for a pause. With Redirected, Unauthorized, Forbidden, EndpointNotFound,
                      EndpointGone, RefusesAll or TimesOut the provider or its receiver has to be corrected.
                    maxLength: 128
                    minLength: 1
                    type: string
                  secrets:
                    description: |-
                      secrets lists the versions of the provider's Secrets that the call used, as
                      name@resourceVersion separated by commas. A change of one of them ends the pause.
                    maxLength: 16384
                    minLength: 0
                    type: string
                  since:
                    description: since is when the provider gave the answer that caused
                      the pause.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: since must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                  until:
                    description: |-
                      until is when the next call may be made. It is absent if only a correction ends the
                      pause.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: until must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                      rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
                required:
                - reason
                type: object
              waiting:
                description: waiting is present while notifications have been waiting
                  for the provider for some time.
                properties:
                  notifications:
                    description: notifications is about how many wait. It is written
                      again when it has changed by more than a quarter.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  since:
                    description: since is when the oldest of them was recorded.
                    format: date-time
                    type: string
                  until:
                    description: |-
                      until is about when the last of them is sent, if nothing but the service's own limit delays them. It is
                      absent if that limit is not known.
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
            dots, because it is a part of every idempotency key; for example ops-webhook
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
    controller-gen.kubebuilder.io/version: v0.23.0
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
    - jsonPath: .spec.priority
      name: Priority
      type: string
    - description: When the item becomes overdue
      jsonPath: .spec.dueTime
      name: Due
      type: string
    - jsonPath: .spec.assignee
      name: Assignee
      type: string
    - description: Whether everybody who has to be notified was notified
      jsonPath: .status.conditions[?(@.type=="Notified")].status
      name: Notified
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          WorkItem is something that has to be done by a due time. When that time passes, the operator
          notifies the providers that the item names.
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
            description: spec says what has to be done, by when, and who is notified.
            properties:
              acknowledgement:
                description: |-
                  acknowledgement says who has the item while it is not done. As long as it holds, no reminder, no
                  repetition and no further step of escalations is sent. Leave it out of manifests: then
                  deploying them again does not undo it.
                properties:
                  by:
                    description: by is who has the item; at most 253 characters.
                    maxLength: 253
                    minLength: 0
                    type: string
                    x-kubernetes-validations:
                    - message: by must not contain control characters; remove them
                      rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                  dueTime:
                    description: |-
                      dueTime is the dueTime that the item had, in RFC 3339 with whole seconds. Before the item is due, the
                      acknowledgement holds only for that one: people are reminded of another one.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: 'dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole
                        seconds, from 1970 to 9999'
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                  note:
                    description: note is a remark; at most 4096 characters.
                    maxLength: 4096
                    minLength: 0
                    type: string
                    x-kubernetes-validations:
                    - message: note must not contain control characters other than
                        tab, newline and carriage return; remove them
                      rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                  occurrence:
                    description: |-
                      occurrence is the occurrence that is acknowledged: status.occurrence of an item that is
                      overdue, and one more before the item is due.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  phase:
                    description: |-
                      phase is the phase of the item that the person saw: Open or Overdue. The acknowledgement
                      holds only in that phase. Without it, that is the phase in which the operator sees the
                      acknowledgement first. An acknowledgement that is changed counts as a new one.
                    enum:
                    - Open
                    - Overdue
                    - Completed
                    - Cancelled
                    type: string
                    x-kubernetes-validations:
                    - message: phase must be Open or Overdue, as status.phase was;
                        an item that has ended cannot be acknowledged
                      rule: self in ['Open', 'Overdue']
                  time:
                    description: |-
                      time is when they said so, in RFC 3339 with whole seconds. It is for readers; the operator does
                      not use it.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: 'time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole
                        seconds, from 1970 to 9999'
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                  uid:
                    description: |-
                      uid is the metadata.uid of the item. An item that is copied or restored has another one, and
                      begins without an acknowledgement.
                    maxLength: 64
                    minLength: 1
                    type: string
                  until:
                    description: |-
                      until is when the acknowledgement ends, in RFC 3339 with whole seconds. Without it, it holds
                      until the occurrence is over.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: 'until must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole
                        seconds, from 1970 to 9999'
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                required:
                - occurrence
                type: object
                x-kubernetes-map-type: atomic
              assignee:
                description: |-
                  assignee is who has to do it; at most 253 characters. It is part of every notification.
                  The operator does not use it.
                maxLength: 253
                minLength: 0
                type: string
                x-kubernetes-validations:
                - message: assignee must not contain control characters; remove them
                  rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                - message: 'assignee must not have damaged characters (U+FFFD): save
                    the file as UTF-8'
                  optionalOldSelf: true
                  rule: '!self.contains(''\ufffd'') || (oldSelf.hasValue() && oldSelf.value()
                    == self)'
              completion:
                description: |-
                  completion says who completed the item and when. It goes with the state Completed. Leave
                  it out of manifests: then deploying them again does not undo it.
                minProperties: 1
                properties:
                  by:
                    description: by is who completed the item; at most 253 characters.
                    maxLength: 253
                    minLength: 0
                    type: string
                    x-kubernetes-validations:
                    - message: by must not contain control characters; remove them
                      rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                  dueTime:
                    description: |-
                      dueTime is the dueTime that the item had when it was completed, in RFC 3339 with whole
                      seconds. If the item has a later dueTime, it has to be done again: it is active, although
                      its state is Completed.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: 'dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole
                        seconds, from 1970 to 9999'
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                  note:
                    description: note is a remark, for example a serial number; at
                      most 4096 characters.
                    maxLength: 4096
                    minLength: 0
                    type: string
                    x-kubernetes-validations:
                    - message: note must not contain control characters other than
                        tab, newline and carriage return; remove them
                      rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                  time:
                    description: |-
                      time is when the item was completed, in RFC 3339 with whole seconds. It is for readers;
                      the operator does not use it.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: 'time must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole
                        seconds, from 1970 to 9999'
                      rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                        && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') &&
                        timestamp(self) <= timestamp('9999-12-31T23:59:59Z')
                type: object
                x-kubernetes-map-type: atomic
              description:
                description: |-
                  description has the details; at most 4096 characters. It is part of every notification,
                  where it is shortened if the whole body would be longer than 20 kB.
                maxLength: 4096
                minLength: 0
                type: string
                x-kubernetes-validations:
                - message: description must not contain control characters other than
                    tab, newline and carriage return; remove them
                  rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                - message: 'description must not have damaged characters (U+FFFD):
                    save the file as UTF-8'
                  optionalOldSelf: true
                  rule: '!self.contains(''\ufffd'') || (oldSelf.hasValue() && oldSelf.value()
                    == self)'
              dueTime:
                description: |-
                  dueTime is when the item becomes overdue, in RFC 3339 with whole seconds, for example
                  2026-12-01T09:00:00Z. Without it the item never becomes overdue. To open an overdue item
                  again, move dueTime into the future.
                maxLength: 64
                type: string
                x-kubernetes-validations:
                - message: 'dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                    or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole
                    seconds, from 1970 to 9999'
                  messageExpression: 'self.matches(''^[0-9]{4}-[0-9]{2}-[0-9]{2}$'')
                    ? ''dueTime lacks a time of day: write '' + self + ''T09:00:00Z''
                    : self.matches(''^[0-9]{4}-[0-9]{2}-[0-9]{2} '') ? ''dueTime has
                    a space between the date and the time: write a T there, as in
                    2026-12-01T09:00:00Z'' : self.matches(''T[0-9:.]+[+-][0-9]{4}$'')
                    ? ''dueTime has a time zone without a colon: write '' + self.substring(0,
                    self.size() - 2) + '':'' + self.substring(self.size() - 2) : self.matches(''T[0-9:.]+$'')
                    ? ''dueTime lacks a time zone: add Z for UTC, or an offset such
                    as +01:00'' : self.matches(''^[0-9]{4}-[0-9]{2}-[0-9]{2}T'') &&
                    !(self.matches(''^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T'')
                    && (!self.matches(''^[0-9]{4}-02-29'') || int(self.substring(0,
                    4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0,
                    4)) % 400 == 0))) ? ''dueTime names a day that does not exist:
                    '' + self.substring(0, 10) : ''dueTime must be an RFC 3339 time
                    such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00: with
                    a T, a time zone and whole seconds, from 1970 to 9999'''
                  rule: self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                    && timestamp(self) >= timestamp('1970-01-01T00:00:00Z') && timestamp(self)
                    <= timestamp('9999-12-31T23:59:59Z') && self.matches('T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]')
                    && self.matches('^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T')
                    && (!self.matches('^[0-9]{4}-02-29') || int(self.substring(0,
                    4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0,
                    4)) % 400 == 0))
              escalations:
                description: |-
                  escalations notify more providers the longer the item stays overdue; at most 8 steps, in
                  increasing order of `after`.
                items:
                  description: EscalationStep notifies more providers when an item
                    stays overdue.
                  properties:
                    after:
                      description: |-
                        after is how long after the due time the step fires, for example 2h or 90m. With 0s it
                        fires at the due time. Maximum 87600h. If the item is snoozed, the time counts from
                        snoozedUntil.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: 'after must be a duration such as 2h or 1h30m: 0s,
                          or between 1ms and 87600h'
                        messageExpression: 'self.matches(''^[0-9]+[dw]'') ? ''after
                          must be in hours, minutes and seconds: write 24h for 1d,
                          and 168h for 1w'' : ''after must be a duration such as 2h
                          or 1h30m: 0s, or between 1ms and 87600h'''
                        rule: self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') &&
                          (duration(self) == duration('0s') || duration(self) >= duration('1ms')
                          && duration(self) <= duration('87600h'))
                    notify:
                      description: notify lists the providers to notify at this step;
                        at least 1, at most 16.
                      items:
                        description: NotifyTarget names one provider to notify.
                        properties:
                          providerName:
                            description: |-
                              providerName is the name of a NotificationProvider in the same namespace, such as
                              ops-webhook, or of one that another namespace shares with this one, such as platform/pager:
                              its namespace, a slash and its name. The provider may be created later.
                            maxLength: 127
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'providerName must be a DNS label: lower-case
                                letters, digits and ''-'', beginning and ending with
                                a letter or digit, at most 63, for example ops-webhook;
                                or two with a slash between them for a provider that
                                another namespace shares, for example platform/pager'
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
                - message: escalations must be in increasing order of after, each
                    longer than the one before; reorder or change them
                  rule: self.exists(e, !e.after.matches('^([0-9.]+(ms|s|m|h))+$'))
                    || (self.map(e, duration(e.after)).isSorted() && self.all(e, self.exists_one(o,
                    duration(o.after) == duration(e.after))))
              links:
                description: |-
                  links lists pages that help with the item, such as a runbook; at most 8. They are part of
                  every notification.
                items:
                  description: Link is a page that helps with an item.
                  properties:
                    title:
                      description: |-
                        title is what the link is called, for example Runbook; at most 128 characters. Without it,
                        people see the URL.
                      maxLength: 128
                      minLength: 0
                      type: string
                      x-kubernetes-validations:
                      - message: title must not contain control characters; remove
                          them
                        rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                      - message: 'title must not have damaged characters (U+FFFD):
                          save the file as UTF-8'
                        rule: '!self.contains(''\ufffd'')'
                    url:
                      description: url is an http or https URL; at most 1024 characters.
                      maxLength: 1024
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: url must be an http or https URL without spaces or
                          letters beyond ASCII, for example https://wiki.example.com/certs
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
                  notify lists the providers to notify when the item becomes overdue; at most 16. Without
                  it nobody is notified at that time.
                items:
                  description: NotifyTarget names one provider to notify.
                  properties:
                    providerName:
                      description: |-
                        providerName is the name of a NotificationProvider in the same namespace, such as
                        ops-webhook, or of one that another namespace shares with this one, such as platform/pager:
                        its namespace, a slash and its name. The provider may be created later.
                      maxLength: 127
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: 'providerName must be a DNS label: lower-case letters,
                          digits and ''-'', beginning and ending with a letter or
                          digit, at most 63, for example ops-webhook; or two with
                          a slash between them for a provider that another namespace
                          shares, for example platform/pager'
                        rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                  required:
                  - providerName
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - providerName
                x-kubernetes-list-type: map
              priority:
                default: Normal
                description: |-
                  priority is Low, Normal, High or Critical. Defaults to Normal. Of the notifications that
                  wait for the same provider, those with the highest priority are sent first.
                enum:
                - Low
                - Normal
                - High
                - Critical
                type: string
              reminders:
                description: |-
                  reminders notify people before dueTime; at most 8. If the times of several have passed at once,
                  only the last one is sent.
                items:
                  description: Reminder notifies people before an item is due.
                  properties:
                    before:
                      description: |-
                        before is how long before dueTime the reminder is sent: weeks, days, hours and minutes, for
                        example 30d, 2w, 36h or 1d12h. A day has 24 hours. Minimum 1m, maximum 520w.
                      maxLength: 16
                      minLength: 2
                      type: string
                      x-kubernetes-validations:
                      - message: before must be a period such as 30d, 2w, 36h or 1d12h,
                          between 1m and 520w
                        rule: self.matches('^([0-9]{1,3}w)?([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,7}m)?$')
                          && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                          >= 60 && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                          <= 314496000
                    notify:
                      description: |-
                        notify lists the providers to notify; at most 16. Without it, those of spec.notify are
                        notified.
                      items:
                        description: NotifyTarget names one provider to notify.
                        properties:
                          providerName:
                            description: |-
                              providerName is the name of a NotificationProvider in the same namespace, such as
                              ops-webhook, or of one that another namespace shares with this one, such as platform/pager:
                              its namespace, a slash and its name. The provider may be created later.
                            maxLength: 127
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'providerName must be a DNS label: lower-case
                                letters, digits and ''-'', beginning and ending with
                                a letter or digit, at most 63, for example ops-webhook;
                                or two with a slash between them for a provider that
                                another namespace shares, for example platform/pager'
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
                - message: each reminder must have another length of time before dueTime;
                    1d and 24h are the same
                  rule: '[self.map(r, int(''0''+r.before.find(''[0-9]+w'').replace(''w'',''''))*604800+int(''0''+r.before.find(''[0-9]+d'').replace(''d'',''''))*86400+int(''0''+r.before.find(''[0-9]+h'').replace(''h'',''''))*3600+int(''0''+r.before.find(''[0-9]+m'').replace(''m'',''''))*60)].all(all,
                    all.all(s, all.exists_one(o, o == s)))'
              repeatEvery:
                description: |-
                  repeatEvery notifies those again who were notified last, as long as the item is overdue: every
                  so many weeks, days, hours and minutes, for example 1d or 4h. It counts from the time from
                  which the item is overdue. Minimum 5m, maximum 520w. PagerDuty repeats by itself.
                maxLength: 16
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: repeatEvery must be a period such as 1d, 4h or 30m, between
                    5m and 520w
                  rule: self.matches('^([0-9]{1,3}w)?([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,7}m)?$')
                    && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                    >= 300 && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                    <= 314496000
              snoozedUntil:
                description: |-
                  snoozedUntil puts the item off until a time, in RFC 3339 with whole seconds. The item is
                  due at dueTime or at snoozedUntil, whichever is later, and nobody is notified before.
                  Leave it out of manifests: then deploying them again does not undo it.
                maxLength: 64
                type: string
                x-kubernetes-validations:
                - message: 'snoozedUntil must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                    or 2026-12-01T10:00:00+01:00: with a T, a time zone and whole
                    seconds, from 1970 to 9999'
                  messageExpression: 'self.matches(''^[0-9]{4}-[0-9]{2}-[0-9]{2}$'')
                    ? ''snoozedUntil lacks a time of day: write '' + self + ''T09:00:00Z''
                    : self.matches(''^[0-9]{4}-[0-9]{2}-[0-9]{2} '') ? ''snoozedUntil
                    has a space between the date and the time: write a T there, as
                    in 2026-12-01T09:00:00Z'' : self.matches(''T[0-9:.]+[+-][0-9]{4}$'')
                    ? ''snoozedUntil has a time zone without a colon: write '' + self.substring(0,
                    self.size() - 2) + '':'' + self.substring(self.size() - 2) : self.matches(''T[0-9:.]+$'')
                    ? ''snoozedUntil lacks a time zone: add Z for UTC, or an offset
                    such as +01:00'' : self.matches(''^[0-9]{4}-[0-9]{2}-[0-9]{2}T'')
                    && !(self.matches(''^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9]))T'')
                    && (!self.matches(''^[0-9]{4}-02-29'') || int(self.substring(0,
                    4)) % 4 == 0 && (int(self.substring(0, 4)) % 100 != 0 || int(self.substring(0,
                    4)) % 400 == 0))) ? ''snoozedUntil names a day that does not exist:
                    '' + self.substring(0, 10) : ''snoozedUntil must be an RFC 3339
                    time such as 2026-12-01T09:00:00Z or 2026-12-01T10:00:00+01:00:
                    with a T, a time zone and whole seconds, from 1970 to 9999'''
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
                  state is Active, Completed or Cancelled. Defaults to Active. Once the item is completed
                  or cancelled, notifications that were not accepted yet are no longer sent. To open the
                  item again, set state to Active, or set a dueTime that is later than completion.dueTime.
                enum:
                - Active
                - Completed
                - Cancelled
                type: string
              title:
                description: |-
                  title says in one line what has to be done; 1 to 256 characters. It is part of every
                  notification.
                maxLength: 256
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: title must not contain control characters other than tab,
                    newline and carriage return; remove them
                  rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                - message: 'title must not have damaged characters (U+FFFD): save
                    the file as UTF-8'
                  optionalOldSelf: true
                  rule: '!self.contains(''\ufffd'') || (oldSelf.hasValue() && oldSelf.value()
                    == self)'
            required:
            - title
            type: object
          status:
            default:
              observedGeneration: -1
            description: status is what the operator last recorded. Only the operator
              writes it.
            properties:
              acknowledgedPhase:
                description: |-
                  acknowledgedPhase is the phase in which the operator first saw an acknowledgement that names
                  none.
                enum:
                - Open
                - Overdue
                - Completed
                - Cancelled
                type: string
              acknowledgementDigest:
                description: |-
                  acknowledgementDigest says which acknowledgement acknowledgedPhase is about: sha256: and the SHA-256
                  digest of it, in 64 lower-case hexadecimal digits.
                maxLength: 71
                minLength: 71
                type: string
              completedDueTime:
                description: |-
                  completedDueTime is the dueTime that the item had when the operator last saw it
                  completed. It is absent for an item that is not completed.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: completedDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              conditions:
                description: |-
                  conditions has Ready, Overdue and Notified. Acknowledged, Reconciling, Stalled and
                  ProviderMissing are present only while they are True.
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
              escalationLevel:
                description: escalationLevel is how many escalation steps have fired
                  in the latest occurrence.
                format: int32
                maximum: 8
                minimum: 0
                type: integer
              notifications:
                description: |-
                  notifications has one entry for each notification of the latest occurrence. Entries of
                  earlier occurrences stay until their end is reported.
                items:
                  description: |-
                    Intent is the decision to notify one provider of one transition. It is recorded in the same
                    write as the transition. The operator makes the outbox from it.
                  properties:
                    acknowledges:
                      description: |-
                        acknowledges names the notification whose incident is acknowledged. It is absent for the
                        transitions other than Acknowledged.
                      maxLength: 253
                      minLength: 1
                      type: string
                    cleared:
                      description: |-
                        cleared says what a notification of the transition Cleared is about. It is absent for the
                        other transitions.
                      properties:
                        outboxName:
                          description: |-
                            outboxName names the notification whose incident is resolved. It is absent if the provider
                            hears of all notifications of the occurrence at once.
                          maxLength: 253
                          minLength: 1
                          type: string
                        reason:
                          description: |-
                            reason says why the item is not overdue any more: Completed, Cancelled, Rescheduled or
                            Snoozed.
                          enum:
                          - Completed
                          - Cancelled
                          - Rescheduled
                          - Snoozed
                          type: string
                      required:
                      - reason
                      type: object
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
                        idempotencyKey identifies the notification at the provider:
                        work-item:<uid>:status:<transition>:<occurrence>:<providerName>.
                      maxLength: 255
                      minLength: 1
                      type: string
                    occurrence:
                      description: |-
                        occurrence says which occurrence this is, counted from 1. An occurrence begins each time
                        the item becomes overdue. A reminder belongs to the one to come.
                      format: int32
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    outboxName:
                      description: outboxName is the name of the notification's NotificationOutbox.
                      maxLength: 253
                      minLength: 1
                      type: string
                    phase:
                      description: |-
                        phase is Recorded, Pending, Sent, DeadLettered, Held or Superseded. It can lag behind the
                        outbox, whose phase is always up to date.
                      enum:
                      - Recorded
                      - Pending
                      - Sent
                      - DeadLettered
                      - Held
                      - Superseded
                      type: string
                    providerName:
                      description: providerName names the NotificationProvider to
                        notify, as the item does.
                      maxLength: 127
                      minLength: 1
                      type: string
                    reason:
                      description: |-
                        reason says in one CamelCase word why the notification ended, or is about to end. It is
                        absent if phase says enough.
                      maxLength: 128
                      minLength: 0
                      type: string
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
                      description: transitionTime is when the transition was recorded.
                      format: date-time
                      type: string
                      x-kubernetes-validations:
                      - message: transitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                          9999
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
                  notifyOccurrence is the latest occurrence that follows changes of notify and escalations.
                  While it lasts, a provider that is added to them is notified, and one that is removed is
                  not. An occurrence that an earlier version of the operator began does not follow such
                  changes.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              observedGeneration:
                description: |-
                  observedGeneration is the metadata.generation that this status is based on. It is -1
                  until the operator has processed the item.
                format: int64
                minimum: -1
                type: integer
              occurrence:
                description: occurrence is how many times the item has become overdue.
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
                description: overdueTime is the due time that passed when the latest
                  occurrence began.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: overdueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              phase:
                description: phase is Open, Overdue, Completed or Cancelled.
                enum:
                - Open
                - Overdue
                - Completed
                - Cancelled
                type: string
              reminderDueTime:
                description: |-
                  reminderDueTime is the dueTime for which reminders are sent. If it was moved, reminderStartTime
                  is when the operator saw that: reminders whose time had passed by then are not sent. Both are
                  absent for an item without reminders.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: reminderDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              reminderStartTime:
                description: reminderStartTime belongs to reminderDueTime.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: reminderStartTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              transitionTime:
                description: |-
                  transitionTime is when the operator last recorded a change of phase, occurrence or
                  escalationLevel.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: transitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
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
    controller-gen.kubebuilder.io/version: v0.23.0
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
    - description: When work is due next
      jsonPath: .status.upcomingDueTime
      name: Next due
      type: string
    - description: How many of its items are not done
      jsonPath: .status.openItems
      name: Open
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: WorkItemSchedule makes a WorkItem each time that work comes back.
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
            description: spec says when work comes back, and what it is.
            properties:
              each:
                description: |-
                  each lists those for whom an item of their own is made each time; at most 200. Without it, there is
                  one item each time.
                items:
                  description: ScheduledFor is one of those for whom a schedule makes
                    an item each time.
                  properties:
                    assignee:
                      description: assignee is who has to do it, instead of the assignee
                        of the template; at most 253 characters.
                      maxLength: 253
                      minLength: 0
                      type: string
                      x-kubernetes-validations:
                      - message: assignee must not contain control characters; remove
                          them
                        rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                      - message: 'assignee must not have damaged characters (U+FFFD):
                          save the file as UTF-8'
                        rule: '!self.contains(''\ufffd'')'
                    name:
                      description: 'name is a part of the item''s name: at most 40
                        lower-case letters, digits and ''-''.'
                      maxLength: 40
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: 'name must be a DNS label: lower-case letters, digits
                          and ''-'', beginning and ending with a letter or digit,
                          for example billing'
                        rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                  required:
                  - name
                  type: object
                maxItems: 200
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              keepFinished:
                description: |-
                  keepFinished is how long an item is kept once it is completed or cancelled, as evidence: weeks, days,
                  hours and minutes, for example 104w. Without it, items are kept until somebody deletes them.
                maxLength: 16
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: keepFinished must be a period such as 104w or 730d, between
                    1m and 520w
                  rule: self.matches('^([0-9]{1,3}w)?([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,7}m)?$')
                    && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                    >= 60 && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                    <= 314496000
              schedule:
                description: |-
                  schedule says when the work is due, in the five fields of cron: minute, hour, day, month and
                  weekday. For example, "0 9 15 1,4,7,10 *" is 09:00 on the 15th of each quarter's
                  first month. An item is made at its first reminder, or when it is due if it has none.
                maxLength: 128
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: schedule must have no time zone; set timeZone instead
                  rule: '!self.contains(''TZ='')'
                - message: 'schedule must say when, not how often: write five fields,
                    for example 0 9 * * 1 for 09:00 on each Monday'
                  rule: '!self.startsWith(''@every'')'
                - message: 'schedule must have five fields: minute, hour, day, month
                    and weekday, for example 0 9 1 * * for 09:00 on the first of each
                    month'
                  rule: self.startsWith('@') || self.trim().matches('^\\S+(\\s+\\S+){4}$')
              suspend:
                description: suspend stops the schedule from making items. What was
                  due meanwhile is not made up for.
                type: boolean
              template:
                description: |-
                  template is what the items are made of. It must have a title. A change of it is for items that are made
                  later.
                properties:
                  metadata:
                    description: metadata has the labels and annotations of each item.
                    properties:
                      annotations:
                        additionalProperties:
                          description: AnnotationValue is the value of an annotation;
                            at most 4096 characters.
                          maxLength: 4096
                          minLength: 0
                          type: string
                        description: annotations are those of each item; at most 32.
                        maxProperties: 32
                        type: object
                      labels:
                        additionalProperties:
                          description: LabelValue is the value of a label; at most
                            63 characters.
                          maxLength: 63
                          minLength: 0
                          type: string
                        description: labels are those of each item; at most 32.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: labels must have values of letters, digits, '-',
                            '_' and '.', beginning and ending with a letter or digit;
                            put other text into annotations
                          rule: self.all(key, self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))
                    type: object
                  spec:
                    description: spec has the other fields of each item.
                    properties:
                      assignee:
                        description: assignee is who has to do it; at most 253 characters.
                        maxLength: 253
                        minLength: 0
                        type: string
                        x-kubernetes-validations:
                        - message: assignee must not contain control characters; remove
                            them
                          rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                        - message: 'assignee must not have damaged characters (U+FFFD):
                            save the file as UTF-8'
                          rule: '!self.contains(''\ufffd'')'
                      description:
                        description: description has the details; at most 4096 characters.
                        maxLength: 4096
                        minLength: 0
                        type: string
                        x-kubernetes-validations:
                        - message: description must not contain control characters
                            other than tab, newline and carriage return; remove them
                          rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                        - message: 'description must not have damaged characters (U+FFFD):
                            save the file as UTF-8'
                          rule: '!self.contains(''\ufffd'')'
                      escalations:
                        description: |-
                          escalations notify more providers the longer an item stays overdue; at most 8 steps, in increasing
                          order of `after`.
                        items:
                          description: EscalationStep notifies more providers when
                            an item stays overdue.
                          properties:
                            after:
                              description: |-
                                after is how long after the due time the step fires, for example 2h or 90m. With 0s it
                                fires at the due time. Maximum 87600h. If the item is snoozed, the time counts from
                                snoozedUntil.
                              maxLength: 32
                              type: string
                              x-kubernetes-validations:
                              - message: 'after must be a duration such as 2h or 1h30m:
                                  0s, or between 1ms and 87600h'
                                messageExpression: 'self.matches(''^[0-9]+[dw]'')
                                  ? ''after must be in hours, minutes and seconds:
                                  write 24h for 1d, and 168h for 1w'' : ''after must
                                  be a duration such as 2h or 1h30m: 0s, or between
                                  1ms and 87600h'''
                                rule: self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$')
                                  && (duration(self) == duration('0s') || duration(self)
                                  >= duration('1ms') && duration(self) <= duration('87600h'))
                            notify:
                              description: notify lists the providers to notify at
                                this step; at least 1, at most 16.
                              items:
                                description: NotifyTarget names one provider to notify.
                                properties:
                                  providerName:
                                    description: |-
                                      providerName is the name of a NotificationProvider in the same namespace, such as
                                      ops-webhook, or of one that another namespace shares with this one, such as platform/pager:
                                      its namespace, a slash and its name. The provider may be created later.
                                    maxLength: 127
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'providerName must be a DNS label:
                                        lower-case letters, digits and ''-'', beginning
                                        and ending with a letter or digit, at most
                                        63, for example ops-webhook; or two with a
                                        slash between them for a provider that another
                                        namespace shares, for example platform/pager'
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
                            each longer than the one before; reorder or change them
                          rule: self.exists(e, !e.after.matches('^([0-9.]+(ms|s|m|h))+$'))
                            || (self.map(e, duration(e.after)).isSorted() && self.all(e,
                            self.exists_one(o, duration(o.after) == duration(e.after))))
                      links:
                        description: links lists pages that help with the item, such
                          as a runbook; at most 8.
                        items:
                          description: Link is a page that helps with an item.
                          properties:
                            title:
                              description: |-
                                title is what the link is called, for example Runbook; at most 128 characters. Without it,
                                people see the URL.
                              maxLength: 128
                              minLength: 0
                              type: string
                              x-kubernetes-validations:
                              - message: title must not contain control characters;
                                  remove them
                                rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                              - message: 'title must not have damaged characters (U+FFFD):
                                  save the file as UTF-8'
                                rule: '!self.contains(''\ufffd'')'
                            url:
                              description: url is an http or https URL; at most 1024
                                characters.
                              maxLength: 1024
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: url must be an http or https URL without
                                  spaces or letters beyond ASCII, for example https://wiki.example.com/certs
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
                        description: notify lists the providers to notify when an
                          item becomes overdue; at most 16.
                        items:
                          description: NotifyTarget names one provider to notify.
                          properties:
                            providerName:
                              description: |-
                                providerName is the name of a NotificationProvider in the same namespace, such as
                                ops-webhook, or of one that another namespace shares with this one, such as platform/pager:
                                its namespace, a slash and its name. The provider may be created later.
                              maxLength: 127
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: 'providerName must be a DNS label: lower-case
                                  letters, digits and ''-'', beginning and ending
                                  with a letter or digit, at most 63, for example
                                  ops-webhook; or two with a slash between them for
                                  a provider that another namespace shares, for example
                                  platform/pager'
                                rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                          required:
                          - providerName
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-list-map-keys:
                        - providerName
                        x-kubernetes-list-type: map
                      priority:
                        description: priority is Low, Normal, High or Critical. Without
                          it, it is Normal.
                        enum:
                        - Low
                        - Normal
                        - High
                        - Critical
                        type: string
                      reminders:
                        description: reminders notify people before an item is due;
                          at most 8.
                        items:
                          description: Reminder notifies people before an item is
                            due.
                          properties:
                            before:
                              description: |-
                                before is how long before dueTime the reminder is sent: weeks, days, hours and minutes, for
                                example 30d, 2w, 36h or 1d12h. A day has 24 hours. Minimum 1m, maximum 520w.
                              maxLength: 16
                              minLength: 2
                              type: string
                              x-kubernetes-validations:
                              - message: before must be a period such as 30d, 2w,
                                  36h or 1d12h, between 1m and 520w
                                rule: self.matches('^([0-9]{1,3}w)?([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,7}m)?$')
                                  && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                                  >= 60 && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                                  <= 314496000
                            notify:
                              description: |-
                                notify lists the providers to notify; at most 16. Without it, those of spec.notify are
                                notified.
                              items:
                                description: NotifyTarget names one provider to notify.
                                properties:
                                  providerName:
                                    description: |-
                                      providerName is the name of a NotificationProvider in the same namespace, such as
                                      ops-webhook, or of one that another namespace shares with this one, such as platform/pager:
                                      its namespace, a slash and its name. The provider may be created later.
                                    maxLength: 127
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'providerName must be a DNS label:
                                        lower-case letters, digits and ''-'', beginning
                                        and ending with a letter or digit, at most
                                        63, for example ops-webhook; or two with a
                                        slash between them for a provider that another
                                        namespace shares, for example platform/pager'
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
                        - message: each reminder must have another length of time
                            before dueTime; 1d and 24h are the same
                          rule: '[self.map(r, int(''0''+r.before.find(''[0-9]+w'').replace(''w'',''''))*604800+int(''0''+r.before.find(''[0-9]+d'').replace(''d'',''''))*86400+int(''0''+r.before.find(''[0-9]+h'').replace(''h'',''''))*3600+int(''0''+r.before.find(''[0-9]+m'').replace(''m'',''''))*60)].all(all,
                            all.all(s, all.exists_one(o, o == s)))'
                      repeatEvery:
                        description: |-
                          repeatEvery notifies those again who were notified last, as long as an item is overdue; see the
                          field of a WorkItem.
                        maxLength: 16
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: repeatEvery must be a period such as 1d, 4h or
                            30m, between 5m and 520w
                          rule: self.matches('^([0-9]{1,3}w)?([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,7}m)?$')
                            && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                            >= 300 && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                            <= 314496000
                      title:
                        description: title says in one line what has to be done; at
                          most 256 characters.
                        maxLength: 256
                        minLength: 0
                        type: string
                        x-kubernetes-validations:
                        - message: title must not contain control characters other
                            than tab, newline and carriage return; remove them
                          rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                        - message: 'title must not have damaged characters (U+FFFD):
                            save the file as UTF-8'
                          rule: '!self.contains(''\ufffd'')'
                    type: object
                type: object
              timeZone:
                description: |-
                  timeZone is the time zone of schedule, by its name in the IANA database, for example Europe/Berlin.
                  Without it, that is UTC.
                maxLength: 64
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: timeZone must be the name of a time zone, for example Europe/Berlin
                    or UTC
                  rule: self != 'Local' && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')
            required:
            - schedule
            type: object
            x-kubernetes-validations:
            - message: template.spec.title must say what has to be done
              rule: has(self.template) && has(self.template.spec) && has(self.template.spec.title)
                && self.template.spec.title.size() > 0
          status:
            default:
              observedGeneration: -1
            description: status is what the operator last recorded. Only the operator
              writes it.
            properties:
              conditions:
                description: |-
                  conditions has Ready. Stalled is present only while it is True. MissedTimes is present, and True, if
                  due times passed without items, for example because no operator ran. It stays until the next items
                  are made in time.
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
              lastDueTime:
                description: |-
                  lastDueTime is the latest due time for which items were made. It may be ahead. An item that
                  somebody deletes is not made again.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: lastDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              nextDueTime:
                description: nextDueTime is the due time of the items that are made
                  next.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: nextDueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              observedGeneration:
                description: observedGeneration is the metadata.generation that this
                  status is based on.
                format: int64
                minimum: -1
                type: integer
              observedSchedule:
                description: observedSchedule is the schedule that the operator follows,
                  with its time zone at the end.
                maxLength: 256
                minLength: 0
                type: string
              openItems:
                description: openItems is how many items of the schedule are not done.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              startTime:
                description: |-
                  startTime is when the operator began to follow that schedule: when it was created or changed, or
                  when suspend was taken out. Earlier due times get no items. It is absent while the schedule is
                  suspended or invalid.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: startTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                  rule: self.getFullYear() >= 1970 && self.getFullYear() <= 9999
              startedDueTimes:
                description: |-
                  startedDueTimes lists due times after lastDueTime that have items already: others of the same due time,
                  or of an earlier one, were refused. An item that somebody deletes is not made again. At most 100.
                items:
                  description: StartedDueTime is a due time of a schedule that has
                    items already, perhaps not all.
                  properties:
                    dueTime:
                      description: dueTime is when the items are due.
                      format: date-time
                      type: string
                      x-kubernetes-validations:
                      - message: dueTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z
                        rule: self.getFullYear() >= 1970 && self.getFullYear() <=
                          9999
                    missing:
                      description: missing has the names of those in spec.each whose
                        items were refused. They are tried again.
                      items:
                        description: EntryName is the name of one of those for whom
                          a schedule makes an item each time.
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
                  upcomingDueTime is when work is due next: nextDueTime, or the earliest future due time of an open item if
                  that is sooner. With reminders, items exist before they are due.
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
    controller-gen.kubebuilder.io/version: v0.23.0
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
    - description: How many of its items are not done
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
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: WorkItemSource makes a WorkItem for each date that other objects
          have, such as the end of a certificate.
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
            description: spec says which objects have dates, and what is to be done
              by then.
            properties:
              assigneeExpression:
                description: assigneeExpression gives the assignee in the same way.
                maxLength: 4096
                minLength: 1
                type: string
              descriptionExpression:
                description: descriptionExpression gives the description in the same
                  way.
                maxLength: 4096
                minLength: 1
                type: string
              dueAt:
                description: |-
                  dueAt is the time of day at which items are due, for example 09:00: the last one before the date's
                  time, or that of the day if the date has no time. Without it, items are due at the time itself, and
                  at 00:00 for a day.
                maxLength: 5
                minLength: 5
                type: string
                x-kubernetes-validations:
                - message: dueAt must be a time of day between 00:00 and 23:59, for
                    example 09:00
                  rule: self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]$')
              dueTimeExpression:
                description: |-
                  dueTimeExpression gives the date of an object, in CEL over object and namespace: a time, a text such
                  as 2027-03-01T09:00:00Z or 2027-03-01, or null if the object has none. For example,
                  object.status.notAfter. A field that an object lacks means that it has no date.
                maxLength: 4096
                minLength: 1
                type: string
              itemNamespace:
                description: |-
                  itemNamespace is the namespace of the items of objects that are in no namespace. An object in a
                  namespace has its item there. A Namespace has it in itself, unless this is set.
                maxLength: 63
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: itemNamespace must be the name of a namespace, for example
                    platform
                  rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
              limitPerNamespace:
                default: 1000
                description: limitPerNamespace is how many items the source makes
                  in one namespace at most. Defaults to 1000.
                format: int32
                maximum: 10000
                minimum: 1
                type: integer
              namespaceSelector:
                description: namespaceSelector selects the namespaces whose objects
                  count, by their labels. Without it, all do.
                properties:
                  matchExpressions:
                    description: matchExpressions lists what else must be true of
                      the labels; at most 32.
                    items:
                      description: SelectorRequirement is what must be true of one
                        label.
                      properties:
                        key:
                          description: key is the name of the label.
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
                          description: values are those that In and NotIn compare
                            with; at most 256.
                          items:
                            description: LabelValue is the value of a label; at most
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
                      description: LabelValue is the value of a label; at most 63
                        characters.
                      maxLength: 63
                      minLength: 0
                      type: string
                    description: matchLabels has labels that an object must have,
                      with their values; at most 32.
                    maxProperties: 32
                    type: object
                type: object
              resource:
                description: |-
                  resource names the kind of objects. It may be installed later. The operator needs the right to read
                  it: see docs/guides/sources.md.
                properties:
                  group:
                    description: group is the API group, for example cert-manager.io.
                      It is empty for the core group.
                    maxLength: 253
                    minLength: 0
                    type: string
                  resource:
                    description: resource is the plural name, for example certificates.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: resource must be the plural name in lower-case letters,
                        for example certificates, as kubectl api-resources shows it
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                  version:
                    description: |-
                      version is the version of the group, for example v1. Without it, the source uses the highest served
                      version, preferring stable ones.
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - resource
                type: object
                x-kubernetes-validations:
                - message: 'group must not be workitem.dev: a source makes WorkItems,
                    and must not make them of its own'
                  rule: '!has(self.group) || self.group != ''workitem.dev'''
              selector:
                description: selector selects the objects by their labels. Without
                  it, all do.
                properties:
                  matchExpressions:
                    description: matchExpressions lists what else must be true of
                      the labels; at most 32.
                    items:
                      description: SelectorRequirement is what must be true of one
                        label.
                      properties:
                        key:
                          description: key is the name of the label.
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
                          description: values are those that In and NotIn compare
                            with; at most 256.
                          items:
                            description: LabelValue is the value of a label; at most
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
                      description: LabelValue is the value of a label; at most 63
                        characters.
                      maxLength: 63
                      minLength: 0
                      type: string
                    description: matchLabels has labels that an object must have,
                      with their values; at most 32.
                    maxProperties: 32
                    type: object
                type: object
              suspend:
                description: suspend stops the source from making and changing items.
                type: boolean
              template:
                description: |-
                  template has the fields of new items. It is reapplied to an open item when its date moves, except for
                  fields that a user has changed.
                properties:
                  metadata:
                    description: metadata has the labels and annotations of each item.
                    properties:
                      annotations:
                        additionalProperties:
                          description: AnnotationValue is the value of an annotation;
                            at most 4096 characters.
                          maxLength: 4096
                          minLength: 0
                          type: string
                        description: annotations are those of each item; at most 32.
                        maxProperties: 32
                        type: object
                      labels:
                        additionalProperties:
                          description: LabelValue is the value of a label; at most
                            63 characters.
                          maxLength: 63
                          minLength: 0
                          type: string
                        description: labels are those of each item; at most 32.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: labels must have values of letters, digits, '-',
                            '_' and '.', beginning and ending with a letter or digit;
                            put other text into annotations
                          rule: self.all(key, self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))
                    type: object
                  spec:
                    description: spec has the other fields of each item.
                    properties:
                      assignee:
                        description: assignee is who has to do it; at most 253 characters.
                        maxLength: 253
                        minLength: 0
                        type: string
                        x-kubernetes-validations:
                        - message: assignee must not contain control characters; remove
                            them
                          rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                        - message: 'assignee must not have damaged characters (U+FFFD):
                            save the file as UTF-8'
                          rule: '!self.contains(''\ufffd'')'
                      description:
                        description: description has the details; at most 4096 characters.
                        maxLength: 4096
                        minLength: 0
                        type: string
                        x-kubernetes-validations:
                        - message: description must not contain control characters
                            other than tab, newline and carriage return; remove them
                          rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                        - message: 'description must not have damaged characters (U+FFFD):
                            save the file as UTF-8'
                          rule: '!self.contains(''\ufffd'')'
                      escalations:
                        description: |-
                          escalations notify more providers the longer an item stays overdue; at most 8 steps, in increasing
                          order of `after`.
                        items:
                          description: EscalationStep notifies more providers when
                            an item stays overdue.
                          properties:
                            after:
                              description: |-
                                after is how long after the due time the step fires, for example 2h or 90m. With 0s it
                                fires at the due time. Maximum 87600h. If the item is snoozed, the time counts from
                                snoozedUntil.
                              maxLength: 32
                              type: string
                              x-kubernetes-validations:
                              - message: 'after must be a duration such as 2h or 1h30m:
                                  0s, or between 1ms and 87600h'
                                messageExpression: 'self.matches(''^[0-9]+[dw]'')
                                  ? ''after must be in hours, minutes and seconds:
                                  write 24h for 1d, and 168h for 1w'' : ''after must
                                  be a duration such as 2h or 1h30m: 0s, or between
                                  1ms and 87600h'''
                                rule: self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$')
                                  && (duration(self) == duration('0s') || duration(self)
                                  >= duration('1ms') && duration(self) <= duration('87600h'))
                            notify:
                              description: notify lists the providers to notify at
                                this step; at least 1, at most 16.
                              items:
                                description: NotifyTarget names one provider to notify.
                                properties:
                                  providerName:
                                    description: |-
                                      providerName is the name of a NotificationProvider in the same namespace, such as
                                      ops-webhook, or of one that another namespace shares with this one, such as platform/pager:
                                      its namespace, a slash and its name. The provider may be created later.
                                    maxLength: 127
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'providerName must be a DNS label:
                                        lower-case letters, digits and ''-'', beginning
                                        and ending with a letter or digit, at most
                                        63, for example ops-webhook; or two with a
                                        slash between them for a provider that another
                                        namespace shares, for example platform/pager'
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
                            each longer than the one before; reorder or change them
                          rule: self.exists(e, !e.after.matches('^([0-9.]+(ms|s|m|h))+$'))
                            || (self.map(e, duration(e.after)).isSorted() && self.all(e,
                            self.exists_one(o, duration(o.after) == duration(e.after))))
                      links:
                        description: links lists pages that help with the item, such
                          as a runbook; at most 8.
                        items:
                          description: Link is a page that helps with an item.
                          properties:
                            title:
                              description: |-
                                title is what the link is called, for example Runbook; at most 128 characters. Without it,
                                people see the URL.
                              maxLength: 128
                              minLength: 0
                              type: string
                              x-kubernetes-validations:
                              - message: title must not contain control characters;
                                  remove them
                                rule: '!self.matches(''[\\x00-\\x1f\\x7f-\\x{9f}]'')'
                              - message: 'title must not have damaged characters (U+FFFD):
                                  save the file as UTF-8'
                                rule: '!self.contains(''\ufffd'')'
                            url:
                              description: url is an http or https URL; at most 1024
                                characters.
                              maxLength: 1024
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: url must be an http or https URL without
                                  spaces or letters beyond ASCII, for example https://wiki.example.com/certs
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
                        description: notify lists the providers to notify when an
                          item becomes overdue; at most 16.
                        items:
                          description: NotifyTarget names one provider to notify.
                          properties:
                            providerName:
                              description: |-
                                providerName is the name of a NotificationProvider in the same namespace, such as
                                ops-webhook, or of one that another namespace shares with this one, such as platform/pager:
                                its namespace, a slash and its name. The provider may be created later.
                              maxLength: 127
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: 'providerName must be a DNS label: lower-case
                                  letters, digits and ''-'', beginning and ending
                                  with a letter or digit, at most 63, for example
                                  ops-webhook; or two with a slash between them for
                                  a provider that another namespace shares, for example
                                  platform/pager'
                                rule: self.matches('^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/)?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
                          required:
                          - providerName
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-list-map-keys:
                        - providerName
                        x-kubernetes-list-type: map
                      priority:
                        description: priority is Low, Normal, High or Critical. Without
                          it, it is Normal.
                        enum:
                        - Low
                        - Normal
                        - High
                        - Critical
                        type: string
                      reminders:
                        description: reminders notify people before an item is due;
                          at most 8.
                        items:
                          description: Reminder notifies people before an item is
                            due.
                          properties:
                            before:
                              description: |-
                                before is how long before dueTime the reminder is sent: weeks, days, hours and minutes, for
                                example 30d, 2w, 36h or 1d12h. A day has 24 hours. Minimum 1m, maximum 520w.
                              maxLength: 16
                              minLength: 2
                              type: string
                              x-kubernetes-validations:
                              - message: before must be a period such as 30d, 2w,
                                  36h or 1d12h, between 1m and 520w
                                rule: self.matches('^([0-9]{1,3}w)?([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,7}m)?$')
                                  && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                                  >= 60 && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                                  <= 314496000
                            notify:
                              description: |-
                                notify lists the providers to notify; at most 16. Without it, those of spec.notify are
                                notified.
                              items:
                                description: NotifyTarget names one provider to notify.
                                properties:
                                  providerName:
                                    description: |-
                                      providerName is the name of a NotificationProvider in the same namespace, such as
                                      ops-webhook, or of one that another namespace shares with this one, such as platform/pager:
                                      its namespace, a slash and its name. The provider may be created later.
                                    maxLength: 127
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'providerName must be a DNS label:
                                        lower-case letters, digits and ''-'', beginning
                                        and ending with a letter or digit, at most
                                        63, for example ops-webhook; or two with a
                                        slash between them for a provider that another
                                        namespace shares, for example platform/pager'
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
                        - message: each reminder must have another length of time
                            before dueTime; 1d and 24h are the same
                          rule: '[self.map(r, int(''0''+r.before.find(''[0-9]+w'').replace(''w'',''''))*604800+int(''0''+r.before.find(''[0-9]+d'').replace(''d'',''''))*86400+int(''0''+r.before.find(''[0-9]+h'').replace(''h'',''''))*3600+int(''0''+r.before.find(''[0-9]+m'').replace(''m'',''''))*60)].all(all,
                            all.all(s, all.exists_one(o, o == s)))'
                      repeatEvery:
                        description: |-
                          repeatEvery notifies those again who were notified last, as long as an item is overdue; see the
                          field of a WorkItem.
                        maxLength: 16
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: repeatEvery must be a period such as 1d, 4h or
                            30m, between 5m and 520w
                          rule: self.matches('^([0-9]{1,3}w)?([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,7}m)?$')
                            && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                            >= 300 && int('0'+self.find('[0-9]+w').replace('w',''))*604800+int('0'+self.find('[0-9]+d').replace('d',''))*86400+int('0'+self.find('[0-9]+h').replace('h',''))*3600+int('0'+self.find('[0-9]+m').replace('m',''))*60
                            <= 314496000
                      title:
                        description: title says in one line what has to be done; at
                          most 256 characters.
                        maxLength: 256
                        minLength: 0
                        type: string
                        x-kubernetes-validations:
                        - message: title must not contain control characters other
                            than tab, newline and carriage return; remove them
                          rule: '!self.matches(''[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x{9f}]'')'
                        - message: 'title must not have damaged characters (U+FFFD):
                            save the file as UTF-8'
                          rule: '!self.contains(''\ufffd'')'
                    type: object
                type: object
              timeZone:
                description: |-
                  timeZone is the time zone of dueAt and of dates without an offset, by its name in the IANA database.
                  Without it, that is UTC.
                maxLength: 64
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: timeZone must be the name of a time zone, for example Europe/Berlin
                    or UTC
                  rule: self != 'Local' && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')
              titleExpression:
                description: |-
                  titleExpression gives the title of an item, in CEL over object and namespace, instead of that of the
                  template. For example, 'Certificate ' + object.metadata.name + ' expires'.
                maxLength: 4096
                minLength: 1
                type: string
            required:
            - dueTimeExpression
            - resource
            type: object
          status:
            default:
              observedGeneration: -1
            description: status is what the operator last recorded. Only the operator
              writes it.
            properties:
              conditions:
                description: |-
                  conditions has Ready. Reconciling and Stalled are present only while they are True. ObjectsFailed is
                  True while an expression fails for some objects, LimitReached while a namespace has more dates than
                  limitPerNamespace, and ItemsOutdated while open items have values from an earlier template.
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
              objects:
                description: objects is how many objects are selected.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              observedGeneration:
                description: observedGeneration is the metadata.generation that this
                  status is based on.
                format: int64
                minimum: -1
                type: integer
              openItems:
                description: openItems is how many items of the source are not done.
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
                description: undated is how many of them have no date.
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
        - message: 'metadata.name must have at most 63 characters: it is a label of
            the items'
          rule: self.metadata.name.size() <= 63
    served: true
    storage: true
    subresources:
      status: {}
