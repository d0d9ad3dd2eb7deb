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
