- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-27T12:13:07Z"
    generation: 1
    name: accepting
    namespace: released
    uid: f76fe546-5bf0-40e1-ada3-b227c140d046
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
      url: http://127.0.0.1:40119/accepting
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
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
    creationTimestamp: "2026-12-27T12:13:07Z"
    generation: 1
    name: failing
    namespace: released
    uid: 9ac48232-702c-4f56-9712-211922745005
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
      url: http://127.0.0.1:40119/failing
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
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
    creationTimestamp: "2026-12-27T12:13:07Z"
    generation: 1
    name: gone
    namespace: released
    uid: 8055d89b-716c-4e86-9e97-1ac1dd98b7d6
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
      url: http://127.0.0.1:40119/gone
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: 'the receiver returned HTTP 410; the endpoint was removed permanently,
        so update the provider with a new address. Pending notifications are sent
        when the provider or one of its Secrets changes. If you fixed only the receiver,
        run: kubectl -n released annotate notificationproviders.workitem.dev gone
        --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: EndpointGone
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:03Z"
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
      observedCorrectionTime: "2026-12-27T12:13:07Z"
      reason: EndpointGone
      since: "2026-12-27T12:17:03Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-27T12:16:00Z"
    generation: 2
    name: grouping
    namespace: released
    uid: 03719883-3dc6-40b2-9cde-5ace00a0bf16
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
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@221
      time: "2026-12-27T12:16:32Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 5
      since: "2026-12-27T12:16:31Z"
      until: "2026-12-27T12:17:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-27T12:13:07Z"
    generation: 1
    name: holding
    namespace: released
    uid: 05827354-b88e-4802-8409-00e8c6db991f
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
      url: http://127.0.0.1:40119/holding
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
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
    creationTimestamp: "2026-12-27T12:13:07Z"
    generation: 1
    name: limited
    namespace: released
    uid: 152f80af-e2de-41c6-b8d9-9589edb34f54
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
      url: http://127.0.0.1:40119/limited
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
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
      observedCorrectionTime: "2026-12-27T12:13:07Z"
      reason: RateLimited
      since: "2026-12-27T12:17:14Z"
      until: "2026-12-27T12:17:20Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-27T12:16:00Z"
    generation: 2
    name: mail
    namespace: released
    uid: d4bd7080-772a-47f5-a5c8-fce31a0ec6c3
  spec:
    email:
      from: work@example.com
      host: 127.0.0.1
      port: 38697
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
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2026-12-27T12:16:29Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2026-12-27T12:16:28Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-27T12:13:07Z"
    generation: 1
    name: not-found
    namespace: released
    uid: 353981e3-b0ca-4362-b5f2-0bb3230166d2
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
      url: http://127.0.0.1:40119/not-found
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: 'the receiver returned HTTP 404; fix the provider''s address. Pending
        notifications are sent when the provider or one of its Secrets changes. If
        you fixed only the receiver, run: kubectl -n released annotate notificationproviders.workitem.dev
        not-found --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:03Z"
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
      observedCorrectionTime: "2026-12-27T12:13:07Z"
      reason: EndpointNotFound
      since: "2026-12-27T12:17:15Z"
      until: "2026-12-27T12:17:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-27T12:16:00Z"
    generation: 2
    name: pager
    namespace: released
    uid: c872e239-3fc6-4db9-80ed-9e4e0272cbe6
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
      url: http://127.0.0.1:40119/pager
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
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@221
      time: "2026-12-27T12:16:29Z"
    guarantee: EffectivelyOnce
    observedGeneration: 2
    waiting:
      notifications: 2
      since: "2026-12-27T12:16:28Z"
      until: "2026-12-27T12:17:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-27T12:13:07Z"
    generation: 1
    name: plain
    namespace: released
    uid: 7dc6c101-b92a-44e9-a9d8-b85197f869af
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
      url: http://127.0.0.1:40119/plain
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:02Z"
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
    creationTimestamp: "2026-12-27T12:13:07Z"
    generation: 1
    name: refusing
    namespace: released
    uid: 9e4ba8a4-f323-4408-b959-fef7d9686ceb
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
      url: http://127.0.0.1:40119/refusing
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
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
    creationTimestamp: "2026-12-27T12:13:07Z"
    generation: 1
    name: rejecting
    namespace: released
    uid: 81d41f46-f8c4-45a6-9271-bd485c0f2afc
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
      url: http://127.0.0.1:40119/rejecting
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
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
    creationTimestamp: "2026-12-27T12:13:07Z"
    generation: 1
    name: silent
    namespace: released
    uid: d0b442e5-a692-4c73-8ceb-e1921d428618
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
      url: http://127.0.0.1:40119/silent
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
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
    creationTimestamp: "2026-12-27T12:16:00Z"
    generation: 2
    name: slack
    namespace: released
    uid: 8acfd457-755e-49bb-bb53-82465e7db283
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
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@221
      time: "2026-12-27T12:16:29Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2026-12-27T12:16:28Z"
      until: "2026-12-27T12:17:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-27T12:13:07Z"
    generation: 1
    name: suspended
    namespace: released
    uid: 387b8a1d-fa97-41c9-a5cf-914761ddb32a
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
      url: http://127.0.0.1:40119/suspended
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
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
      notifications: 1
      since: "2026-12-27T12:16:04Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-27T12:16:00Z"
    generation: 2
    name: teams
    namespace: released
    uid: d93e8786-fd1a-49ec-ad1e-feb43fd7298e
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
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@221
      time: "2026-12-27T12:16:29Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2026-12-27T12:16:28Z"
      until: "2026-12-27T12:17:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-27T12:13:07Z"
    generation: 2
    name: tracker
    namespace: released
    uid: fe4dd27c-0ba1-472e-9331-42f7088c97b7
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
      url: http://127.0.0.1:40119/tracker
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2026-12-27T12:16:45Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2026-12-27T12:16:44Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2026-12-27T12:13:07Z"
    generation: 1
    name: unauthorized
    namespace: released
    uid: 7d75927e-f676-457c-9e07-d12ee8d83e32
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
      url: http://127.0.0.1:40119/unauthorized
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: 'the receiver returned HTTP 403; fix the provider''s credentials, or
        grant them access at the receiver. Pending notifications are sent when the
        provider or one of its Secrets changes. If you fixed only the receiver, run:
        kubectl -n released annotate notificationproviders.workitem.dev unauthorized
        --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:03Z"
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
      observedCorrectionTime: "2026-12-27T12:13:07Z"
      reason: Forbidden
      since: "2026-12-27T12:17:15Z"
      until: "2026-12-27T12:17:21Z"
