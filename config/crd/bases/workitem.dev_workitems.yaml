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
