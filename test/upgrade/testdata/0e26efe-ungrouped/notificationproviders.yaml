- apiVersion: workitem.dev/v1alpha1
  kind: NotificationProvider
  metadata:
    creationTimestamp: "2027-01-05T04:09:33Z"
    generation: 2
    name: grouping
    namespace: released
    uid: 45424faf-174a-47cb-b288-6ebb6cfd8b78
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
          key: grouping
          name: services
    suspend: true
    timeout: 10s
    ttlAfterFinished: 168h0m0s
    type: Slack
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: 'spec.suspend is set: nothing is sent, and nothing is lost'
      observedGeneration: 2
      reason: Suspended
      status: "True"
      type: Ready
    correction:
      generation: 2
      secrets: services@220
    guarantee: AtLeastOnce
    observedGeneration: 2
