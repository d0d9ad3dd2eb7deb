- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-05T04:13:30Z"
    generation: 1
    name: accepting
    namespace: released
    uid: 746f07f3-8bd0-4e09-8fe0-7a3d994bb79f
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
      url: http://127.0.0.1:37431/accepting
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:31Z"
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
    creationTimestamp: "2027-01-05T04:13:30Z"
    generation: 3
    name: grouping
    namespace: released
    uid: 18e6d0b4-c16f-4427-98af-1e14235dcd81
  spec:
    grouping:
      wait: 1s
    idempotency:
      dialect: IETF
      mode: None
      window: 24h0m0s
    leaseDuration: 1m0s
    maxInFlight: 16
    onAmbiguous: Retry
    recipients:
      bob: U0614TZR7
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
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: 'spec.suspend is set: notifications are queued until the provider is
        resumed'
      observedGeneration: 3
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 3
      secrets: services@220
      time: "2027-01-05T04:13:35Z"
    guarantee: AtLeastOnce
    observedGeneration: 3
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-05T04:13:30Z"
    generation: 1
    name: pager
    namespace: released
    uid: c36cfd65-56b0-4539-9088-22868565208e
  spec:
    idempotency:
      dialect: IETF
      mode: None
      window: 24h
    leaseDuration: 60s
    maxInFlight: 16
    onAmbiguous: Retry
    pagerDuty:
      routingKeyFrom:
        secretKeyRef:
          key: pager
          name: services
      url: http://127.0.0.1:37431/pager
    retry:
      deadline: 24h
      initialBackoff: 1s
      maxBackoff: 10m
    timeout: 10s
    ttlAfterFinished: 168h
    type: PagerDuty
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: the provider is ready to send notifications
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    correction:
      generation: 1
      secrets: services@220
    guarantee: EffectivelyOnce
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-05T04:13:30Z"
    generation: 1
    name: plain
    namespace: released
    uid: 97eccf82-3bad-4f69-b352-d191ccdb8c44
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
      url: http://127.0.0.1:37431/plain
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: the provider is ready to send notifications
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    correction:
      generation: 1
    guarantee: AtLeastOnce
    observedGeneration: 1
