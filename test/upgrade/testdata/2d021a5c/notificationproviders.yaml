- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:13:00Z"
    generation: 1
    name: accepting
    namespace: released
    uid: 549a0c98-628b-41e0-b946-eb93d92e2604
  spec:
    idempotency:
      dialect: IETF
      mode: Keyed
      window: 24h
    leaseDuration: 5s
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
      url: http://127.0.0.1:46021/accepting
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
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
    creationTimestamp: "2026-12-31T07:15:34Z"
    generation: 2
    name: editing
    namespace: released
    uid: f3df8522-944d-4546-9bed-c10907c316f6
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
      apiURL: http://127.0.0.1:46021/api/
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
    - lastTransitionTime: "2026-12-31T07:15:34Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2026-12-31T07:15:43Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 2
      since: "2026-12-31T07:15:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:13:00Z"
    generation: 1
    name: failing
    namespace: released
    uid: e85abe5a-1eab-4b22-ab74-122b7b2e3aea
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
      url: http://127.0.0.1:46021/failing
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: the provider is ready to send notifications
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
    waiting:
      notifications: 1
      since: "2026-12-31T07:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:13:00Z"
    generation: 1
    name: gone
    namespace: released
    uid: f5bd5f37-f70b-4e82-8469-7ca3039d2fc0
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
      maxBackoff: 1s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:46021/gone
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: 'the receiver returned HTTP 410; the endpoint was removed permanently,
        so update the provider with a new address. Pending notifications are sent
        when the provider or one of its Secrets changes. If you fixed only the receiver,
        run: kubectl -n released annotate notificationproviders.workitem.dev gone
        --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: EndpointGone
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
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
      observedCorrectionTime: "2026-12-31T07:13:00Z"
      reason: EndpointGone
      since: "2026-12-31T07:17:02Z"
    waiting:
      notifications: 1
      since: "2026-12-31T07:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:15:00Z"
    generation: 2
    name: grouping
    namespace: released
    uid: 01e95bd6-6431-43fd-bf19-79ba04e239ef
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
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2026-12-31T07:15:48Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 5
      since: "2026-12-31T07:15:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:13:00Z"
    generation: 1
    name: holding
    namespace: released
    uid: c648b735-135b-4f7e-9edd-7ebcd19b2d59
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h
    leaseDuration: 5s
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
      url: http://127.0.0.1:46021/holding
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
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
    creationTimestamp: "2026-12-31T07:13:00Z"
    generation: 1
    name: limited
    namespace: released
    uid: 435353cc-e475-4dd5-a7e5-ff957c63a943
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
      url: http://127.0.0.1:46021/limited
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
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
      observedCorrectionTime: "2026-12-31T07:13:00Z"
      reason: RateLimited
      since: "2026-12-31T07:17:14Z"
      until: "2026-12-31T07:17:20Z"
    waiting:
      notifications: 1
      since: "2026-12-31T07:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:15:00Z"
    generation: 2
    name: mail
    namespace: released
    uid: af993f41-a7ed-45f3-b29a-ef2ab2ab8c8f
  spec:
    email:
      from: work@example.com
      host: 127.0.0.1
      port: 35553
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
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2026-12-31T07:15:46Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2026-12-31T07:15:45Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:13:00Z"
    generation: 1
    name: not-found
    namespace: released
    uid: 6d0ff7d4-04a0-4c9c-8660-9062714481ac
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
      url: http://127.0.0.1:46021/not-found
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: 'the receiver returned HTTP 404; fix the provider''s address. Pending
        notifications are sent when the provider or one of its Secrets changes. If
        you fixed only the receiver, run: kubectl -n released annotate notificationproviders.workitem.dev
        not-found --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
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
      observedCorrectionTime: "2026-12-31T07:13:00Z"
      reason: EndpointNotFound
      since: "2026-12-31T07:17:14Z"
      until: "2026-12-31T07:17:20Z"
    waiting:
      notifications: 1
      since: "2026-12-31T07:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:15:00Z"
    generation: 2
    name: pager
    namespace: released
    uid: ee26d93e-f294-4f8a-a323-55f2093efad9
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
      url: http://127.0.0.1:46021/pager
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
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2026-12-31T07:15:46Z"
    guarantee: EffectivelyOnce
    observedGeneration: 2
    waiting:
      notifications: 2
      since: "2026-12-31T07:15:45Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:13:00Z"
    generation: 1
    name: plain
    namespace: released
    uid: 79b0c85b-d6f0-4ac7-93d2-df647f79e0be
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
      maxBackoff: 1s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:46021/plain
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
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
    creationTimestamp: "2026-12-31T07:13:00Z"
    generation: 1
    name: refusing
    namespace: released
    uid: 38594b92-c110-47b2-b044-4cda61b5a14d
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
      maxBackoff: 1s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:46021/refusing
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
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
    creationTimestamp: "2026-12-31T07:13:00Z"
    generation: 1
    name: rejecting
    namespace: released
    uid: 50e7a1fa-2770-468a-83ac-7e3eddb40871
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
      maxBackoff: 1s
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:46021/rejecting
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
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
    creationTimestamp: "2026-12-31T07:13:00Z"
    generation: 1
    name: silent
    namespace: released
    uid: 8ede07ec-0220-4efa-8acc-bac48057e786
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
      url: http://127.0.0.1:46021/silent
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: the provider is ready to send notifications
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
    waiting:
      notifications: 1
      since: "2026-12-31T07:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:15:00Z"
    generation: 2
    name: slack
    namespace: released
    uid: e6da9874-4f5b-497e-990d-f7dc3601d90b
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
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2026-12-31T07:15:46Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2026-12-31T07:15:45Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:13:00Z"
    generation: 1
    name: suspended
    namespace: released
    uid: cd3342ef-73de-484d-840b-92e317594b8a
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
      maxBackoff: 1s
    suspend: true
    timeout: 2m0s
    ttlAfterFinished: 168h
    type: Webhook
    webhook:
      url: http://127.0.0.1:46021/suspended
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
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
      notifications: 3
      since: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:15:00Z"
    generation: 2
    name: teams
    namespace: released
    uid: 6682608d-30ab-4189-a666-aaa88dccfa3a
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
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2026-12-31T07:15:46Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2026-12-31T07:15:45Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:15:34Z"
    generation: 2
    name: tickets
    namespace: released
    uid: 2419a76a-dc3c-4253-ade0-93fd94206e8c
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
      url: http://127.0.0.1:46021/issues
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: Ticket
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:34Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2026-12-31T07:15:43Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 2
      since: "2026-12-31T07:15:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:13:00Z"
    generation: 2
    name: tracker
    namespace: released
    uid: 3feeaee5-6040-475e-8c48-3e7e059b968a
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 5s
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
      url: http://127.0.0.1:46021/tracker
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2026-12-31T07:16:00Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2026-12-31T07:15:59Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-31T07:13:00Z"
    generation: 1
    name: unauthorized
    namespace: released
    uid: 5cfbd828-3a73-4654-be1b-64cdd67905a2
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
      url: http://127.0.0.1:46021/unauthorized
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: 'the receiver returned HTTP 403; fix the provider''s credentials, or
        grant them access at the receiver. Pending notifications are sent when the
        provider or one of its Secrets changes. If you fixed only the receiver, run:
        kubectl -n released annotate notificationproviders.workitem.dev unauthorized
        --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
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
      observedCorrectionTime: "2026-12-31T07:13:00Z"
      reason: Forbidden
      since: "2026-12-31T07:17:14Z"
      until: "2026-12-31T07:17:20Z"
    waiting:
      notifications: 2
      since: "2026-12-31T07:17:02Z"
