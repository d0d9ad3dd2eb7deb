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
