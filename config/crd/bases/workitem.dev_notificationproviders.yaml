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
