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
