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
