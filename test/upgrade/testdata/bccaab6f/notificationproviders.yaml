- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 1
    name: accepting
    namespace: released
    uid: 12830c0c-bd78-4ee7-b33e-582d3166701c
  spec:
    idempotency:
      dialect: IETF
      mode: Keyed
      window: 24h
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 1s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:43389/accepting
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the provider is ready to send notifications
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    correction:
      generation: 1
    guarantee: EffectivelyOnce
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
    generation: 2
    name: commenting
    namespace: released
    uid: 19fc7f49-4bd5-44b4-a3b6-883973a9119e
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAcknowledge: Notify
    onAmbiguous: Retry
    onEnd: Notify
    retry:
      deadline: 8760h0m0s
      initialBackoff: 1s
      maxBackoff: 10m0s
    suspend: true
    ticket:
      body: '{''title'': event.ticketTitle(), ''body'': event.ticketDescription()}'
      comment:
        body: '{''body'': event.ticketComment()}'
        path: comments
      idField: number
      updateBody: 'event.data.deadlineEnded ? {''state'': ''closed''} : {''state'':
        ''open'', ''title'': event.ticketTitle()}'
      url: http://127.0.0.1:43389/commented-issues
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: Ticket
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2027-01-09T17:33:14Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2027-01-09T17:33:13Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:33:01Z"
    generation: 2
    name: editing
    namespace: released
    uid: 27dc975f-411f-4aa2-80fd-2cd67be9f90c
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 8760h0m0s
      initialBackoff: 1s
      maxBackoff: 10m0s
    slack:
      apiURL: http://127.0.0.1:43389/api/
      channel: '#ops'
      followUps: Edit
      tokenFrom:
        secretKeyRef:
          key: token
          name: services
    suspend: true
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: Slack
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-09T17:33:11Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 2
      since: "2027-01-09T17:33:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 1
    name: failing
    namespace: released
    uid: fd7fae6f-cebc-46f0-9138-76bf0caa2338
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h
    leaseDuration: 5s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 5s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:43389/failing
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the provider is ready to send notifications
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 1
    name: gone
    namespace: released
    uid: 3ab52f79-387c-49be-a648-6246eb6f3300
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 1s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:43389/gone
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: 'the receiver returned HTTP 410; the endpoint was removed permanently,
        so update the provider with a new address. Pending notifications are sent
        when the provider or one of its Secrets changes. If you fixed only the receiver,
        run: kubectl -n released annotate notificationproviders.workitem.dev gone
        --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: EndpointGone
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: 'the receiver returned HTTP 410; the endpoint was removed permanently,
        so update the provider with a new address. Pending notifications are sent
        when the provider or one of its Secrets changes. If you fixed only the receiver,
        run: kubectl -n released annotate notificationproviders.workitem.dev gone
        --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: EndpointGone
      status: "True"
      type: Stalled
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
    pause:
      generation: 1
      message: 'the receiver returned HTTP 410; the endpoint was removed permanently,
        so update the provider with a new address. Pending notifications are sent
        when the provider or one of its Secrets changes. If you fixed only the receiver,
        run: kubectl -n released annotate notificationproviders.workitem.dev gone
        --overwrite workitem.dev/retry-now="$(date)"'
      observedCorrectionTime: "2027-01-09T17:30:46Z"
      reason: EndpointGone
      since: "2027-01-09T17:34:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:32:00Z"
    generation: 2
    name: grouping
    namespace: released
    uid: 421f0cc8-2e0c-4eca-a44b-e9fbf64b6382
  spec:
    grouping:
      wait: 2s
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 8760h0m0s
      initialBackoff: 1s
      maxBackoff: 10m0s
    slack:
      webhookURLFrom:
        secretKeyRef:
          key: grouping
          name: services
    suspend: true
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: Slack
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-09T17:33:22Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 5
      since: "2027-01-09T17:33:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 1
    name: holding
    namespace: released
    uid: e3aa689e-9678-4d31-953e-122a2b373e99
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Hold
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 1s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:43389/holding
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the provider is ready to send notifications
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 1
    name: limited
    namespace: released
    uid: 943c41e8-e942-438a-907a-e4cf7575fd70
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h
    leaseDuration: 5s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 5s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:43389/limited
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the provider is ready to send notifications
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
    pause:
      generation: 1
      message: the receiver returned HTTP 429
      observedCorrectionTime: "2027-01-09T17:30:46Z"
      reason: RateLimited
      since: "2027-01-09T17:34:27Z"
      until: "2027-01-09T17:34:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:32:00Z"
    generation: 2
    name: mail
    namespace: released
    uid: f836f126-7bfb-4f84-9ca1-9a260cb6b9a7
  spec:
    email:
      from: work@example.com
      host: 127.0.0.1
      port: 40105
      tls:
        mode: None
      to:
      - ada@example.com
      - bob@example.com
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    recipients:
      carol: carol@example.com
      dave: dave@example.com
    retry:
      deadline: 8760h0m0s
      initialBackoff: 1s
      maxBackoff: 10m0s
    suspend: true
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: Email
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2027-01-09T17:33:19Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 3
      since: "2027-01-09T17:33:17Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 1
    name: not-found
    namespace: released
    uid: 93cd8f40-2861-4928-8adc-022d62059d6f
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h
    leaseDuration: 5s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 5s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:43389/not-found
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: 'the receiver returned HTTP 404; fix the provider''s address. Pending
        notifications are sent when the provider or one of its Secrets changes. If
        you fixed only the receiver, run: kubectl -n released annotate notificationproviders.workitem.dev
        not-found --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: 'the receiver returned HTTP 404; fix the provider''s address. Pending
        notifications are sent when the provider or one of its Secrets changes. If
        you fixed only the receiver, run: kubectl -n released annotate notificationproviders.workitem.dev
        not-found --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: EndpointNotFound
      status: "True"
      type: Stalled
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
    pause:
      generation: 1
      message: 'the receiver returned HTTP 404; fix the provider''s address. Pending
        notifications are sent when the provider or one of its Secrets changes. If
        you fixed only the receiver, run: kubectl -n released annotate notificationproviders.workitem.dev
        not-found --overwrite workitem.dev/retry-now="$(date)"'
      observedCorrectionTime: "2027-01-09T17:30:46Z"
      reason: EndpointNotFound
      since: "2027-01-09T17:34:28Z"
      until: "2027-01-09T17:34:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:32:00Z"
    generation: 2
    name: pager
    namespace: released
    uid: d09f4cd9-ec8c-4e97-a979-8c6003db36dd
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    pagerDuty:
      routingKeyFrom:
        secretKeyRef:
          key: pager
          name: services
      url: http://127.0.0.1:43389/pager
    retry:
      deadline: 8760h0m0s
      initialBackoff: 1s
      maxBackoff: 10m0s
    suspend: true
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: PagerDuty
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-09T17:33:19Z"
    guarantee: EffectivelyOnce
    observedGeneration: 2
    waiting:
      notifications: 2
      since: "2027-01-09T17:33:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 1
    name: plain
    namespace: released
    uid: f3b157e7-9fa5-4c48-a16b-8342d109bba2
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 1s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:43389/plain
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the provider is ready to send notifications
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 1
    name: refusing
    namespace: released
    uid: 936952a0-9b6e-4094-83c2-075129d14184
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 1s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:43389/refusing
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the provider is ready to send notifications
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 1
    name: rejecting
    namespace: released
    uid: ecf62eb4-cf79-48b5-8dd7-854b1fc2adaa
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 1s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:43389/rejecting
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the provider is ready to send notifications
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 1
    name: silent
    namespace: released
    uid: 75653e8e-711d-4a76-9b33-fc9b92ac1638
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h
    leaseDuration: 5s
    maxInFlight: 1
    onAmbiguous: Retry
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 1s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:43389/silent
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the provider is ready to send notifications
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:32:00Z"
    generation: 2
    name: slack
    namespace: released
    uid: 235a6a25-f490-40a6-a085-2d13902d6075
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 8760h0m0s
      initialBackoff: 1s
      maxBackoff: 10m0s
    slack:
      webhookURLFrom:
        secretKeyRef:
          key: slack
          name: services
    suspend: true
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: Slack
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-09T17:33:19Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2027-01-09T17:33:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 1
    name: suspended
    namespace: released
    uid: 4dfa5fe3-7b33-456e-b1a8-959437a11d1c
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 1s
    suspend: true
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:43389/suspended
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 1
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
    waiting:
      notifications: 2
      since: "2027-01-09T17:32:03Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:32:00Z"
    generation: 2
    name: teams
    namespace: released
    uid: cb08e539-d18d-412e-9184-1d772e1b6607
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    microsoftTeams:
      urlFrom:
        secretKeyRef:
          key: teams
          name: services
    onAmbiguous: Retry
    retry:
      deadline: 8760h0m0s
      initialBackoff: 1s
      maxBackoff: 10m0s
    suspend: true
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: MicrosoftTeams
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-09T17:33:19Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2027-01-09T17:33:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:33:01Z"
    generation: 2
    name: tickets
    namespace: released
    uid: a029c60e-78a5-4bd9-8803-fc03407d4c3e
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAcknowledge: Notify
    onAmbiguous: Hold
    onEnd: Notify
    retry:
      deadline: 8760h0m0s
      initialBackoff: 1s
      maxBackoff: 10m0s
    suspend: true
    ticket:
      body: '{''title'': event.data.headline, ''state'': event.data.transition ==
        ''Cleared'' ? ''closed'' : ''open''}'
      idField: number
      url: http://127.0.0.1:43389/issues
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: Ticket
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:01Z"
      message: later reminders, overdue notifications and escalations only edit the
        ticket, which notifies no one; copy spec.ticket.body, updateBody and comment
        from the current sample for your tracker
      observedGeneration: 2
      reason: UpdatesSilent
      status: "True"
      type: UpdatesSilent
    correction:
      generation: 2
      time: "2027-01-09T17:33:11Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 3
      since: "2027-01-09T17:33:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 2
    name: tracker
    namespace: released
    uid: 0e5f2737-db38-4bd0-a135-7cfe379a77a6
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    onEnd: Notify
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 1s
    suspend: true
    timeout: 2m0s
    ttlAfterFinished: 168h0m0s
    type: Webhook
    webhook:
      url: http://127.0.0.1:43389/tracker
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2027-01-09T17:32:16Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 1
    name: unauthorized
    namespace: released
    uid: 527e1cef-6c3f-474c-9a85-eb914e4e48e7
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h
    leaseDuration: 5s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 5s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:43389/unauthorized
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: 'the receiver returned HTTP 403; fix the provider''s credentials, or
        grant them access at the receiver. Pending notifications are sent when the
        provider or one of its Secrets changes. If you fixed only the receiver, run:
        kubectl -n released annotate notificationproviders.workitem.dev unauthorized
        --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: 'the receiver returned HTTP 403; fix the provider''s credentials, or
        grant them access at the receiver. Pending notifications are sent when the
        provider or one of its Secrets changes. If you fixed only the receiver, run:
        kubectl -n released annotate notificationproviders.workitem.dev unauthorized
        --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: Forbidden
      status: "True"
      type: Stalled
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
    pause:
      generation: 1
      message: 'the receiver returned HTTP 403; fix the provider''s credentials, or
        grant them access at the receiver. Pending notifications are sent when the
        provider or one of its Secrets changes. If you fixed only the receiver, run:
        kubectl -n released annotate notificationproviders.workitem.dev unauthorized
        --overwrite workitem.dev/retry-now="$(date)"'
      observedCorrectionTime: "2027-01-09T17:30:46Z"
      reason: Forbidden
      since: "2027-01-09T17:34:28Z"
      until: "2027-01-09T17:34:34Z"
