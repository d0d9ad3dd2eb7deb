---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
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
