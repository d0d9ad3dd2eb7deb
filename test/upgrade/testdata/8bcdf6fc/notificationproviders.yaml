- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:43:47Z"
    generation: 1
    name: accepting
    namespace: released
    uid: 193c2bd9-9bff-4b73-aaca-3197fc04180f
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
      url: http://127.0.0.1:34715/accepting
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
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
    creationTimestamp: "2027-01-01T11:46:34Z"
    generation: 2
    name: commenting
    namespace: released
    uid: 7e8e3ff1-9189-4599-8519-3d7af8c58d3f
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
      url: http://127.0.0.1:34715/commented-issues
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: Ticket
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2027-01-01T11:46:37Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2027-01-01T11:46:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:46:26Z"
    generation: 2
    name: editing
    namespace: released
    uid: d5a4be31-472c-4536-8cef-772343d1ec87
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
      apiURL: http://127.0.0.1:34715/api/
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
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-01T11:46:34Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 2
      since: "2027-01-01T11:46:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:43:47Z"
    generation: 1
    name: failing
    namespace: released
    uid: fd92afd7-bc33-48bd-bf41-0017376fbeb0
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
      url: http://127.0.0.1:34715/failing
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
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
    creationTimestamp: "2027-01-01T11:43:47Z"
    generation: 1
    name: gone
    namespace: released
    uid: 3465d5f2-9d87-4eb6-8387-002670237125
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
      url: http://127.0.0.1:34715/gone
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: 'the receiver returned HTTP 410; the endpoint was removed permanently,
        so update the provider with a new address. Pending notifications are sent
        when the provider or one of its Secrets changes. If you fixed only the receiver,
        run: kubectl -n released annotate notificationproviders.workitem.dev gone
        --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: EndpointGone
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:48Z"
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
      observedCorrectionTime: "2027-01-01T11:43:47Z"
      reason: EndpointGone
      since: "2027-01-01T11:47:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:45:25Z"
    generation: 2
    name: grouping
    namespace: released
    uid: 6bed7a92-6a6f-4b2d-b792-4f53ba48af7e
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
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-01T11:46:43Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 5
      since: "2027-01-01T11:46:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:43:47Z"
    generation: 1
    name: holding
    namespace: released
    uid: 8d6362b7-cb65-443f-9822-d8b6ef167946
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
      url: http://127.0.0.1:34715/holding
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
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
    creationTimestamp: "2027-01-01T11:43:47Z"
    generation: 1
    name: limited
    namespace: released
    uid: a175927e-6e22-4719-97d9-33734f69feb8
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
      url: http://127.0.0.1:34715/limited
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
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
      observedCorrectionTime: "2027-01-01T11:43:47Z"
      reason: RateLimited
      since: "2027-01-01T11:47:59Z"
      until: "2027-01-01T11:48:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:45:25Z"
    generation: 2
    name: mail
    namespace: released
    uid: 969d1195-6d8f-46cf-940a-6083eb0e3c9c
  spec:
    email:
      from: work@example.com
      host: 127.0.0.1
      port: 41139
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
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2027-01-01T11:46:40Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2027-01-01T11:46:39Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:43:47Z"
    generation: 1
    name: not-found
    namespace: released
    uid: e9a5242a-d3bc-4c48-8f1c-69ffa764b068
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
      url: http://127.0.0.1:34715/not-found
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: 'the receiver returned HTTP 404; fix the provider''s address. Pending
        notifications are sent when the provider or one of its Secrets changes. If
        you fixed only the receiver, run: kubectl -n released annotate notificationproviders.workitem.dev
        not-found --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:48Z"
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
      observedCorrectionTime: "2027-01-01T11:43:47Z"
      reason: EndpointNotFound
      since: "2027-01-01T11:48:00Z"
      until: "2027-01-01T11:48:06Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:45:25Z"
    generation: 2
    name: pager
    namespace: released
    uid: 34e8bc59-caa2-4ab8-956b-7228daa78548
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
      url: http://127.0.0.1:34715/pager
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
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-01T11:46:40Z"
    guarantee: EffectivelyOnce
    observedGeneration: 2
    waiting:
      notifications: 2
      since: "2027-01-01T11:46:39Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:43:47Z"
    generation: 1
    name: plain
    namespace: released
    uid: d323f518-6e6a-4833-8ca7-95e6b53c51df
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
      url: http://127.0.0.1:34715/plain
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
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
    creationTimestamp: "2027-01-01T11:43:47Z"
    generation: 1
    name: refusing
    namespace: released
    uid: 53be9248-7e84-445c-8548-80ada1b4e1c2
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
      url: http://127.0.0.1:34715/refusing
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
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
    creationTimestamp: "2027-01-01T11:43:47Z"
    generation: 1
    name: rejecting
    namespace: released
    uid: 1b5005ce-227c-412d-8e45-bb320c169aab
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
      url: http://127.0.0.1:34715/rejecting
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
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
    creationTimestamp: "2027-01-01T11:43:47Z"
    generation: 1
    name: silent
    namespace: released
    uid: 5795d5ce-06a1-4825-a9b7-3f9f5e7fe2ea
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
      url: http://127.0.0.1:34715/silent
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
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
    creationTimestamp: "2027-01-01T11:45:25Z"
    generation: 2
    name: slack
    namespace: released
    uid: c51610c3-6ea3-47af-b525-a18c3fb89d3a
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
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-01T11:46:40Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2027-01-01T11:46:39Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:43:47Z"
    generation: 1
    name: suspended
    namespace: released
    uid: faa8ffa5-a5ec-42a9-850d-23f7334047d7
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
      url: http://127.0.0.1:34715/suspended
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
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
      since: "2027-01-01T11:45:31Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:45:25Z"
    generation: 2
    name: teams
    namespace: released
    uid: 2ab0c164-08bf-4bdc-8630-6e2cccb46e5b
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
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
      time: "2027-01-01T11:46:40Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 1
      since: "2027-01-01T11:46:39Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:46:26Z"
    generation: 2
    name: tickets
    namespace: released
    uid: 033c1aef-5abd-4305-af2f-91a08380586d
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
      url: http://127.0.0.1:34715/issues
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: Ticket
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: later reminders, overdue notifications and escalations only edit the
        ticket, which notifies no one; copy spec.ticket.body, updateBody and comment
        from the current sample for your tracker
      observedGeneration: 2
      reason: UpdatesSilent
      status: "True"
      type: UpdatesSilent
    correction:
      generation: 2
      time: "2027-01-01T11:46:34Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
    waiting:
      notifications: 2
      since: "2027-01-01T11:46:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:43:47Z"
    generation: 2
    name: tracker
    namespace: released
    uid: 726b632d-8928-44a6-8d1c-5fecf5dca4c7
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
      url: http://127.0.0.1:34715/tracker
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      time: "2027-01-01T11:45:48Z"
    guarantee: AtLeastOnce
    observedGeneration: 2
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-01T11:43:47Z"
    generation: 1
    name: unauthorized
    namespace: released
    uid: 4dde880c-6406-4440-890a-0b62006f07d0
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
      url: http://127.0.0.1:34715/unauthorized
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: 'the receiver returned HTTP 403; fix the provider''s credentials, or
        grant them access at the receiver. Pending notifications are sent when the
        provider or one of its Secrets changes. If you fixed only the receiver, run:
        kubectl -n released annotate notificationproviders.workitem.dev unauthorized
        --overwrite workitem.dev/retry-now="$(date)"'
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:48Z"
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
      observedCorrectionTime: "2027-01-01T11:43:47Z"
      reason: Forbidden
      since: "2027-01-01T11:48:00Z"
      until: "2027-01-01T11:48:06Z"
