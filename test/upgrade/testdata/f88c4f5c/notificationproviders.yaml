- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:50:47Z"
    generation: 1
    name: accepting
    namespace: released
    uid: 6332a825-9992-4f05-a123-7bdccc7d9c33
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
      url: http://127.0.0.1:33291/accepting
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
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
    creationTimestamp: "2027-01-02T06:53:10Z"
    generation: 2
    name: commenting
    namespace: released
    uid: b574982b-7852-47be-b903-211743741fd5
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAcknowledge: Notify
    onAmbiguous: Retry
    onEnd: Tell
    retry:
      deadline: 24h0m0s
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
      url: http://127.0.0.1:33291/commented-issues
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: Ticket
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2027-01-02T06:53:14Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2027-01-02T06:53:13Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:53:02Z"
    generation: 2
    name: editing
    namespace: released
    uid: 35fe41b6-333b-46cf-a114-1c68410e4952
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 24h0m0s
      initialBackoff: 1s
      maxBackoff: 10m0s
    slack:
      apiURL: http://127.0.0.1:33291/api/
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
    - lastTransitionTime: "2027-01-02T06:53:02Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-02T06:53:11Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 2
      since: "2027-01-02T06:53:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:50:47Z"
    generation: 1
    name: failing
    namespace: released
    uid: c30ab744-1735-4b5a-9a57-2ad5af4ffc51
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
      url: http://127.0.0.1:33291/failing
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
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
    creationTimestamp: "2027-01-02T06:50:47Z"
    generation: 1
    name: gone
    namespace: released
    uid: 8ca93827-0b14-4393-bc56-74fa44dd8e32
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
      url: http://127.0.0.1:33291/gone
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: 'the receiver returned HTTP 410; the endpoint was removed permanently,
        so update the provider with a new address. Pending notifications are sent
        when the provider or one of its Secrets changes. If you fixed only the receiver,
        run: kubectl -n released annotate notificationproviders.workitem.dev gone
        --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: EndpointGone
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:19Z"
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
      observedCorrectionTime: "2027-01-02T06:50:47Z"
      reason: EndpointGone
      since: "2027-01-02T06:54:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:52:00Z"
    generation: 2
    name: grouping
    namespace: released
    uid: 32d30039-67d6-41a0-91ca-45d02acc75a0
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
      deadline: 24h0m0s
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
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-02T06:53:22Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 5
      since: "2027-01-02T06:53:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:50:47Z"
    generation: 1
    name: holding
    namespace: released
    uid: 3f056b64-59c9-41e8-b83c-3bbb7323f752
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
      url: http://127.0.0.1:33291/holding
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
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
    creationTimestamp: "2027-01-02T06:50:47Z"
    generation: 1
    name: limited
    namespace: released
    uid: 7c792864-bd8d-4ba0-a135-a28ac3462468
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
      url: http://127.0.0.1:33291/limited
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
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
      observedCorrectionTime: "2027-01-02T06:50:47Z"
      reason: RateLimited
      since: "2027-01-02T06:54:30Z"
      until: "2027-01-02T06:54:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:52:00Z"
    generation: 2
    name: mail
    namespace: released
    uid: 9a34605e-51a6-4430-9038-a0e61982c16e
  spec:
    email:
      from: work@example.com
      host: 127.0.0.1
      port: 39693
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
      deadline: 24h0m0s
      initialBackoff: 1s
      maxBackoff: 10m0s
    suspend: true
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: Email
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2027-01-02T06:53:19Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 3
      since: "2027-01-02T06:53:17Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:50:47Z"
    generation: 1
    name: not-found
    namespace: released
    uid: 539e2616-cdac-4c8c-aae5-6747cd1c1ee0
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
      url: http://127.0.0.1:33291/not-found
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: 'the receiver returned HTTP 404; fix the provider''s address. Pending
        notifications are sent when the provider or one of its Secrets changes. If
        you fixed only the receiver, run: kubectl -n released annotate notificationproviders.workitem.dev
        not-found --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:18Z"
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
      observedCorrectionTime: "2027-01-02T06:50:47Z"
      reason: EndpointNotFound
      since: "2027-01-02T06:54:30Z"
      until: "2027-01-02T06:54:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:52:00Z"
    generation: 2
    name: pager
    namespace: released
    uid: 52078f7c-1715-4a50-b5b7-1a5932a18525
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
      url: http://127.0.0.1:33291/pager
    retry:
      deadline: 24h0m0s
      initialBackoff: 1s
      maxBackoff: 10m0s
    suspend: true
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: PagerDuty
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-02T06:53:19Z"
    guarantee: EffectivelyOnce
    observedGeneration: 2
    waiting:
      notifications: 2
      since: "2027-01-02T06:53:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:50:47Z"
    generation: 1
    name: plain
    namespace: released
    uid: 16408f73-ddb4-4c12-94f6-f8172047bb79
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
      url: http://127.0.0.1:33291/plain
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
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
    creationTimestamp: "2027-01-02T06:50:47Z"
    generation: 1
    name: refusing
    namespace: released
    uid: 2b76f0e4-1ca5-4c0c-a320-dffb9bd1818f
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
      url: http://127.0.0.1:33291/refusing
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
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
    creationTimestamp: "2027-01-02T06:50:47Z"
    generation: 1
    name: rejecting
    namespace: released
    uid: cb5464ef-e6f3-478b-8801-a22786ea81a1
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
      url: http://127.0.0.1:33291/rejecting
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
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
    creationTimestamp: "2027-01-02T06:50:47Z"
    generation: 1
    name: silent
    namespace: released
    uid: a23e898f-ba95-44b8-805a-20c5aca23952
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
      url: http://127.0.0.1:33291/silent
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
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
    creationTimestamp: "2027-01-02T06:52:00Z"
    generation: 2
    name: slack
    namespace: released
    uid: 0c03082c-63c2-4064-94fc-f72c3f86cffe
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    retry:
      deadline: 24h0m0s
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
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-02T06:53:19Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2027-01-02T06:53:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:50:47Z"
    generation: 1
    name: suspended
    namespace: released
    uid: b6a711b8-bb1b-47f1-bea2-f661c399c8c6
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
      url: http://127.0.0.1:33291/suspended
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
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
      since: "2027-01-02T06:52:04Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:52:00Z"
    generation: 2
    name: teams
    namespace: released
    uid: 8197eb95-b13f-4b7d-bd07-fc2435d903d7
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
      deadline: 24h0m0s
      initialBackoff: 1s
      maxBackoff: 10m0s
    suspend: true
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: MicrosoftTeams
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-02T06:53:19Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2027-01-02T06:53:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:53:02Z"
    generation: 2
    name: tickets
    namespace: released
    uid: a285400b-ac85-434c-8aaa-bc4312e3e47f
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAcknowledge: Notify
    onAmbiguous: Hold
    onEnd: Tell
    retry:
      deadline: 24h0m0s
      initialBackoff: 1s
      maxBackoff: 10m0s
    suspend: true
    ticket:
      body: '{''title'': event.data.headline, ''state'': event.data.transition ==
        ''Cleared'' ? ''closed'' : ''open''}'
      idField: number
      url: http://127.0.0.1:33291/issues
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: Ticket
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:02Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:02Z"
      message: later reminders, overdue notifications and escalations only edit the
        ticket, which notifies no one; copy spec.ticket.body, updateBody and comment
        from the current sample for your tracker
      observedGeneration: 2
      reason: UpdatesSilent
      status: "True"
      type: UpdatesSilent
    correction:
      generation: 2
      time: "2027-01-02T06:53:10Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 2
      since: "2027-01-02T06:53:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:50:47Z"
    generation: 2
    name: tracker
    namespace: released
    uid: 653b2b91-8b8b-46cc-aed2-28e0e8e7cfea
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    onEnd: Tell
    retry:
      deadline: 1h0m0s
      initialBackoff: 100ms
      maxBackoff: 1s
    suspend: true
    timeout: 2m0s
    ttlAfterFinished: 168h0m0s
    type: Webhook
    webhook:
      url: http://127.0.0.1:33291/tracker
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2027-01-02T06:52:19Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-02T06:50:47Z"
    generation: 1
    name: unauthorized
    namespace: released
    uid: 9263c627-8ec9-4bea-acdb-7aed412a22b4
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
      url: http://127.0.0.1:33291/unauthorized
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: 'the receiver returned HTTP 403; fix the provider''s credentials, or
        grant them access at the receiver. Pending notifications are sent when the
        provider or one of its Secrets changes. If you fixed only the receiver, run:
        kubectl -n released annotate notificationproviders.workitem.dev unauthorized
        --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:18Z"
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
      observedCorrectionTime: "2027-01-02T06:50:47Z"
      reason: Forbidden
      since: "2027-01-02T06:54:30Z"
      until: "2027-01-02T06:54:36Z"
