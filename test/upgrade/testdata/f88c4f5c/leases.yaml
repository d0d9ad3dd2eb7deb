- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:29Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: abandoned-overdue-1-ceaf9ac4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: abandoned-overdue-1-ceaf9ac4
      uid: b2dfb808-9d6a-474d-9ec8-1a469220e7bb
    uid: 27bc53ec-76d8-45e5-82df-2b8f8a359fb1
  spec:
    acquireTime: "2027-01-02T06:54:29.238084Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:34.005309Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:55Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: board-overdue-1619d69c52-overdue-1-a5f478d9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: board-overdue-1619d69c52-overdue-1-a5f478d9
      uid: 5ac8d90b-7295-4c32-901b-504314806610
    uid: d9b9d245-18b0-4001-ac62-c52514973300
  spec:
    acquireTime: "2027-01-02T06:52:55.391673Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:55.391673Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cancelled-overdue-1-3cd15088
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cancelled-overdue-1-3cd15088
      uid: 57f49a2a-8834-472e-97e4-f6ed468c8e4a
    uid: 61799ffe-5069-4480-a193-da96937ea306
  spec:
    acquireTime: "2027-01-02T06:52:19.051165Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:19.051165Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cancelled-overdue-1-e0119714
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cancelled-overdue-1-e0119714
      uid: 292ac78e-f512-4032-843c-e36de3fa9ad5
    uid: 57244bfb-7758-4fe8-81b7-d60fe4469dc9
  spec:
    acquireTime: "2027-01-02T06:52:19.198908Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:19.198908Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 0c03082c-63c2-4064-94fc-f72c3f86cffe 2027-01-02T06:53:14.021562472Z
        b4c21201-a775-4857-919a-3ade8d233b3f
    creationTimestamp: "2027-01-02T06:53:14Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-58472782
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-58472782
      uid: 8acfd5c5-e54a-44b0-96d4-f03d62c182fa
    uid: 11aa4aa3-0ee7-4a9c-ac6d-133e10f0c078
  spec:
    acquireTime: "2027-01-02T06:53:14.021586Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:14.021586Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 52078f7c-1715-4a50-b5b7-1a5932a18525 2027-01-02T06:53:14.112013542Z
        58d98165-887d-4a8f-80f8-b7caaa820025
    creationTimestamp: "2027-01-02T06:53:14Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-78599f3c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-78599f3c
      uid: 532d7e7b-9a51-40a1-a70b-a47ce2c3369d
    uid: dd3be387-0b3d-49ef-915c-3afe2dca6f74
  spec:
    acquireTime: "2027-01-02T06:53:14.112035Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:14.112035Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:14Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-b8c5f6a0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-b8c5f6a0
      uid: bd8e4e56-ed68-4bb5-a902-9e1f53645162
    uid: 2535027a-d016-4a81-a852-7417dbab1cef
  spec:
    acquireTime: "2027-01-02T06:53:14.157533Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:14.157533Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 8197eb95-b13f-4b7d-bd07-fc2435d903d7 2027-01-02T06:53:14.05656795Z
        165fc255-8d5d-4a36-8ffd-541a82ef067e
    creationTimestamp: "2027-01-02T06:53:14Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-c1e5ac73
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-c1e5ac73
      uid: e1ba0bc6-0b9a-47d6-8d8f-02918675d759
    uid: ee453791-dcf5-497f-9abd-dc1d353f0a16
  spec:
    acquireTime: "2027-01-02T06:53:14.056614Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:14.056614Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-acknowledged-2027-01-02-90f15f11-overdue-1-66864259
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-acknowledged-2027-01-02-90f15f11-overdue-1-66864259
      uid: fc34ca74-6189-45fb-b987-269b6de8b38f
    uid: 0b1abbb4-b51d-40b1-ad83-1af1e6a1b855
  spec:
    acquireTime: "2027-01-02T06:52:07.039440Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:07.039440Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-cancelled-2027-01-02-4ecf05c0-cleared-1-1-0a032977
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-cancelled-2027-01-02-4ecf05c0-cleared-1-1-0a032977
      uid: 34e28704-0906-4247-9e62-0335ad1a9cd0
    uid: 9407b55e-95b5-4c87-ad8f-3b0603da6924
  spec:
    acquireTime: "2027-01-02T06:52:09.294654Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:09.294654Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-cancelled-2027-01-02-4ecf05c0-overdue-1-d9c6956a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-cancelled-2027-01-02-4ecf05c0-overdue-1-d9c6956a
      uid: b18b1c94-1f9a-4670-b405-731f1568951e
    uid: 642980c8-dacd-4d82-86f6-70cd575c2f4c
  spec:
    acquireTime: "2027-01-02T06:52:08.732742Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:08.732742Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-completed-2027-01-02-08d78147-cleared-1-1-3f663583
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-completed-2027-01-02-08d78147-cleared-1-1-3f663583
      uid: e6bca115-28ff-44cd-a031-5efae6f8690d
    uid: 3694fdad-b035-4231-8ea2-c9be88950e0c
  spec:
    acquireTime: "2027-01-02T06:52:08.643053Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:08.643053Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-completed-2027-01-02-08d78147-overdue-1-9c487ee5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-completed-2027-01-02-08d78147-overdue-1-9c487ee5
      uid: 69096dcf-3c13-419a-afcf-5135bec10691
    uid: a09b63e5-8791-4d28-b564-31f77020cfa8
  spec:
    acquireTime: "2027-01-02T06:52:08.195791Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:08.195791Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:13Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-deleted-2027-01-02-aa43b26d-overdue-1-f7aacfdb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-deleted-2027-01-02-aa43b26d-overdue-1-f7aacfdb
      uid: 9067d712-de99-4798-91f6-da6e57413a27
    uid: fd748946-9f6c-42cc-9ac1-17cc5f76604c
  spec:
    acquireTime: "2027-01-02T06:52:13.274395Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:13.274395Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-earlier-template-overdue-2027-01-02-e0c3f6bf-overdue-1-13bc6a4b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-earlier-template-overdue-2027-01-02-e0c3f6bf-overdue-1-13bc6a4b
      uid: 80bbfba6-57c0-4de4-b71a-37c3f82559be
    uid: 80b53bb5-b320-4125-ab92-e8388ef2c098
  spec:
    acquireTime: "2027-01-02T06:52:05.679216Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:05.679216Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:10Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-2027-01-02-905dd414-cleared-1-1-d4eeceb9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-2027-01-02-905dd414-cleared-1-1-d4eeceb9
      uid: 72b4c01f-2ecc-448a-8d50-c8476f3acaf0
    uid: 0d443b94-0a7f-4010-b6f8-6dc07b26be4c
  spec:
    acquireTime: "2027-01-02T06:52:10.766127Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:10.766127Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:10Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-2027-01-02-905dd414-overdue-1-773670df
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-2027-01-02-905dd414-overdue-1-773670df
      uid: 301084dd-2e8a-4d1f-bdd7-b254736c6ade
    uid: 860037e6-c015-4f1d-b331-9fd54b56c38a
  spec:
    acquireTime: "2027-01-02T06:52:10.129546Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:10.129546Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:11Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-completed-2027-01-02-c9df4e0b-cleared-1-1-df69993e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-completed-2027-01-02-c9df4e0b-cleared-1-1-df69993e
      uid: 2db9f0e1-ee1c-4f54-b1cf-64ac00775b06
    uid: f360afcb-f6d0-46b4-b65d-e3d96c086fe8
  spec:
    acquireTime: "2027-01-02T06:52:11.179678Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:11.179678Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:10Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-completed-2027-01-02-c9df4e0b-overdue-1-d5675641
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-completed-2027-01-02-c9df4e0b-overdue-1-d5675641
      uid: 9a1c7a46-4185-40ca-8ce7-908afd58103b
    uid: 42bf7e50-40c8-464b-931f-791c06bf2a55
  spec:
    acquireTime: "2027-01-02T06:52:10.758955Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:10.758955Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:06Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-overdue-2027-01-02-9403c9e9-overdue-1-8521d845
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-overdue-2027-01-02-9403c9e9-overdue-1-8521d845
      uid: b553a8b3-0e3f-4764-ad4d-5874f1e5be34
    uid: 0d6b8e9e-1ed6-4a44-98c3-8f6a2a39cea2
  spec:
    acquireTime: "2027-01-02T06:52:06.451145Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:06.451145Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-reassigned-2027-01-02-4713beed-overdue-1-2c6a796b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-reassigned-2027-01-02-4713beed-overdue-1-2c6a796b
      uid: 8e9bf423-7ce2-477f-b36f-b969d0565341
    uid: 50db4c29-4a1e-4dd8-a5e0-179c4ccf15ac
  spec:
    acquireTime: "2027-01-02T06:52:09.581157Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:09.581157Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:06Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-reminded-2027-01-05-8314fa20-reminder-604800-1799107200-1-b1b374a9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-reminded-2027-01-05-8314fa20-reminder-604800-1799107200-1-b1b374a9
      uid: 56b4b500-dd16-462a-9c53-1a8a1d25c144
    uid: 4476b0d6-ed37-4c29-8fd6-a7ba820efb31
  spec:
    acquireTime: "2027-01-02T06:52:06.804251Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:06.804251Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-retained-2026-12-30-2ec84b5c-overdue-1-1705cf41
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-retained-2026-12-30-2ec84b5c-overdue-1-1705cf41
      uid: 9a54cef9-6306-4db0-8887-f3f65ffb41e9
    uid: e9257cca-9504-4ae3-b154-42167dd7bc1b
  spec:
    acquireTime: "2027-01-02T06:52:05.189708Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:05.189708Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-snoozed-2027-01-02-9a45430d-cleared-1-1-6bd6f7f3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-snoozed-2027-01-02-9a45430d-cleared-1-1-6bd6f7f3
      uid: 3ec3c204-45a3-40e1-88fb-9111e6cdd571
    uid: c05f86e2-6ea0-4922-8098-e98dbae0e277
  spec:
    acquireTime: "2027-01-02T06:52:08.055869Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:08.055869Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-snoozed-2027-01-02-9a45430d-overdue-1-6b4ebd58
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-snoozed-2027-01-02-9a45430d-overdue-1-6b4ebd58
      uid: 7e8aa10f-035d-4d74-8c79-85b95f34af25
    uid: a400c0af-e3cd-4d04-b1f1-e57bc7431b45
  spec:
    acquireTime: "2027-01-02T06:52:07.577297Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:07.577297Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:13Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-2027-01-02-081fd7b9-cleared-1-1-c682c69d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-2027-01-02-081fd7b9-cleared-1-1-c682c69d
      uid: 2620d9e9-9458-466a-afd9-a0af885c43ae
    uid: 49394ea7-2dde-4004-8127-1819314e553f
  spec:
    acquireTime: "2027-01-02T06:52:13.552165Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:18.000849Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:13Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-2027-01-02-081fd7b9-overdue-1-3778cdb2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-2027-01-02-081fd7b9-overdue-1-3778cdb2
      uid: 71029b84-802f-4888-8deb-b1b982e66da6
    uid: cd649bfe-7597-46f7-813b-c1dc5f5b58d0
  spec:
    acquireTime: "2027-01-02T06:52:13.049540Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:13.049540Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:12Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-acknowledged-2027-01-02-54ccff64-cleared-1-1-b7b1b517
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-acknowledged-2027-01-02-54ccff64-cleared-1-1-b7b1b517
      uid: dbbad1e7-6c79-4c91-8779-edc1ba1fada2
    uid: 5a255f7b-b459-45a2-9a5b-09914e47d532
  spec:
    acquireTime: "2027-01-02T06:52:12.709651Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:12.709651Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:12Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-acknowledged-2027-01-02-54ccff64-overdue-1-5efa523c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-acknowledged-2027-01-02-54ccff64-overdue-1-5efa523c
      uid: c2cfb86a-fe7a-4949-a3ac-4db671dd94f7
    uid: 18650024-d976-4fc7-be57-c987a9561d2b
  spec:
    acquireTime: "2027-01-02T06:52:11.998580Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:11.998580Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:11Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-closing-overdue-1-49df8e7f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-closing-overdue-1-49df8e7f
      uid: 2df04eae-5e79-434c-a38c-39a3c7b5c655
    uid: f3eab28a-f141-4cd0-9a38-fa2b3c31dc37
  spec:
    acquireTime: "2027-01-02T06:53:11.377087Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:11.377087Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:12Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-completed-cleared-1-1-73f1879b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-completed-cleared-1-1-73f1879b
      uid: 30423d48-bc42-4a4f-8286-7ff1b2c6846e
    uid: 56f5b3b2-d048-4513-b1d8-14bd6c9fcd9b
  spec:
    acquireTime: "2027-01-02T06:53:12.493626Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:12.493626Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:10Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-completed-overdue-1-39e72eac
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-completed-overdue-1-39e72eac
      uid: dec0fd9d-3a3d-4f17-bf71-9fb67b05d678
    uid: 409f9854-0e6a-4865-a946-b57265d6322d
  spec:
    acquireTime: "2027-01-02T06:53:10.965936Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:10.965936Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:12Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-renewed-cleared-1-1-7e03bb16
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-renewed-cleared-1-1-7e03bb16
      uid: ae780afb-7166-4516-837b-d8158963a6ac
    uid: da1c1987-1ae7-414d-8790-10d592936393
  spec:
    acquireTime: "2027-01-02T06:53:12.901858Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:12.901858Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:11Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-renewed-overdue-1-94057b93
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-renewed-overdue-1-94057b93
      uid: 8b9bc4f9-8212-46d6-96fe-810996c2ff32
    uid: ffae45db-e810-4a01-910e-0379dfe29a34
  spec:
    acquireTime: "2027-01-02T06:53:11.206840Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:11.206840Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:13Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-renewed-reminder-31536000-1824792732-2-df803a42
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-renewed-reminder-31536000-1824792732-2-df803a42
      uid: c97cf87d-78c4-4a62-b180-7d5ff09115c1
    uid: 52d0083e-4293-4181-9c9a-b3123a49de53
  spec:
    acquireTime: "2027-01-02T06:53:13.154157Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:13.154157Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:11Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-snoozed-cleared-1-1-dbd5d905
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-snoozed-cleared-1-1-dbd5d905
      uid: 018efe51-2f9b-42fc-9b27-e19a0d25304c
    uid: ec4e5a04-1fd2-4882-b47e-2b3c5a5896d1
  spec:
    acquireTime: "2027-01-02T06:53:11.918482Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:11.918482Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:10Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-snoozed-overdue-1-b9d1c3e8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-snoozed-overdue-1-b9d1c3e8
      uid: 734596cc-f87c-4b9f-84a9-6c0fb74c24e5
    uid: 74b2469e-9af1-4d46-b742-ca985b96c048
  spec:
    acquireTime: "2027-01-02T06:53:10.762838Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:10.762838Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-overdue-1-294884ce
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-overdue-1-294884ce
      uid: 9c389218-0a18-426d-ac96-b2970ba0ad4b
    uid: 4649cad8-ab56-4af0-b8af-b9fb43f7a7ab
  spec:
    acquireTime: "2027-01-02T06:52:19.187165Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:19.187165Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-overdue-1-b76e8e8c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-overdue-1-b76e8e8c
      uid: 395eead2-f232-41a7-850f-a7e3c67b3884
    uid: 17215b6c-c5e1-4652-a5b4-903d163356c7
  spec:
    acquireTime: "2027-01-02T06:52:19.067714Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:19.067714Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-unheard-overdue-1-116ce49b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-unheard-overdue-1-116ce49b
      uid: b08417a1-ac20-4f78-b06b-d1811bc5e1e0
    uid: d3a298f6-ef60-4291-8725-0d9bee12ddaf
  spec:
    acquireTime: "2027-01-02T06:54:19.921013Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:19.921013Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:00Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: day-overdue-overdue-1-7a4ce64a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: day-overdue-overdue-1-7a4ce64a
      uid: 984d3143-ba2c-433a-9605-389bd3f14def
    uid: eb216e37-147e-4c01-a155-7614cf1ecca6
  spec:
    acquireTime: "2027-01-02T06:53:00.760380Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:00.760380Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:00Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: digest-sent-20270102t0654-overdue-1-49592c3c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: digest-sent-20270102t0654-overdue-1-49592c3c
      uid: 59aa29ef-e767-4018-8e5a-0d42b1738b72
    uid: 525aff84-437b-437a-bb0c-a06cb0b001ec
  spec:
    acquireTime: "2027-01-02T06:54:00.872205Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:00.872205Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-escalated-1-1-c5331e57
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-escalated-1-1-c5331e57
      uid: 586495a4-03a2-4fd3-9a44-25e99a670493
    uid: 5b8b882e-8bc8-461b-b573-cb45f5b58e42
  spec:
    acquireTime: "2027-01-02T06:52:18.983779Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:18.983779Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-overdue-1-2ac4a245
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-overdue-1-2ac4a245
      uid: 16927b98-0790-4d3a-9e33-5a4833657d90
    uid: b58da661-d7cf-4bed-9375-f1b95123e2bf
  spec:
    acquireTime: "2027-01-02T06:52:18.827924Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:18.827924Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-overdue-1-a4fc0531
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-overdue-1-a4fc0531
      uid: 539a4d26-0c83-4c92-91af-15c3c7fc7d0f
    uid: f075ba4e-4e1b-48f1-a77d-1465e637b915
  spec:
    acquireTime: "2027-01-02T06:52:18.718862Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:18.718862Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 32d30039-67d6-41a0-91ca-45d02acc75a0 2027-01-02T06:53:21.409319572Z
        849188e1-bd2b-4a4c-b859-8c6d74324ed3
    creationTimestamp: "2027-01-02T06:53:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-0-overdue-1-03229670
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-0-overdue-1-03229670
      uid: 74359de5-a4f5-42fb-94c3-a1d1958867f7
    uid: da3cfa1f-70fc-4ae7-9a94-08ff58e233ed
  spec:
    acquireTime: "2027-01-02T06:53:21.409642Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:21.409642Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-1-overdue-1-1dce9b02
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-1-overdue-1-1dce9b02
      uid: c86bc1c5-e884-4e83-b79f-74348e4a8152
    uid: f8456f38-5238-4563-a58c-842fc071a75e
  spec:
    acquireTime: "2027-01-02T06:53:21.420138Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:21.420138Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-2-overdue-1-c645b307
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-2-overdue-1-c645b307
      uid: 595919d4-a374-4899-bc7b-2c65b73e3c88
    uid: 7e40e5cd-e911-41c4-baac-28f6ca04b50c
  spec:
    acquireTime: "2027-01-02T06:53:21.420257Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:21.420257Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-3-overdue-1-2d063132
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-3-overdue-1-2d063132
      uid: f03d3640-ce57-44e1-9544-04e4bbdab22f
    uid: b2fe26b4-2fb8-4fe0-993e-dcb2c07d437b
  spec:
    acquireTime: "2027-01-02T06:53:21.420350Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:21.420350Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-4-overdue-1-910baca7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-4-overdue-1-910baca7
      uid: 05c4dce5-6069-4d3d-b163-6fadbf8aea6d
    uid: 9fe5cb26-a290-43fc-ae6a-d8394f791f60
  spec:
    acquireTime: "2027-01-02T06:53:21.419895Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:21.419895Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:01Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: halfway-reminder-2592000-1799736782-1-bd20d174
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: halfway-reminder-2592000-1799736782-1-bd20d174
      uid: fed227a9-d003-422a-9bac-ec3573cff05b
    uid: 46fee0ad-f659-4e76-b22c-305029c17c45
  spec:
    acquireTime: "2027-01-02T06:53:01.177256Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:01.177256Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:56Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: imported-completed-overdue-1-3e8403a9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: imported-completed-overdue-1-3e8403a9
      uid: a2a18958-ea42-46e5-bf35-303e2c155090
    uid: dfb0b969-f2eb-467d-a4be-8f3b6b2ff336
  spec:
    acquireTime: "2027-01-02T06:52:56.895900Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:56.895900Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:56Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: imported-overdue-overdue-1-59b688d8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: imported-overdue-overdue-1-59b688d8
      uid: 815252c9-8742-4d58-b57f-501dcc321e70
    uid: ed2921c1-2ab5-46a2-9344-a6bd8fd4dfb7
  spec:
    acquireTime: "2027-01-02T06:52:56.856161Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:56.856161Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:56Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: imported-renewed-overdue-1-db1c6034
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: imported-renewed-overdue-1-db1c6034
      uid: 648037c9-e87e-4918-bc96-72e7ca843144
    uid: 0e254dae-5c26-4220-8132-ba8858083f42
  spec:
    acquireTime: "2027-01-02T06:52:56.840223Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:56.840223Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 52078f7c-1715-4a50-b5b7-1a5932a18525 2027-01-02T06:53:15.292673963Z
        0fcfbb69-6a5e-4d46-838a-b1c23733c8fa
    creationTimestamp: "2027-01-02T06:53:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-acknowledged-acknowledged-1-1-a283df8b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-acknowledged-acknowledged-1-1-a283df8b
      uid: aafa9fa4-7bf4-4298-a0e9-a0142eba9e6f
    uid: 46b2aa58-e890-44e0-a7a1-7ef08eb4ab76
  spec:
    acquireTime: "2027-01-02T06:53:15.292696Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:15.292696Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 52078f7c-1715-4a50-b5b7-1a5932a18525 2027-01-02T06:53:14.57356721Z
        a1cc650f-a4d9-41ce-a8b2-888780d3b462
    creationTimestamp: "2027-01-02T06:53:14Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-acknowledged-overdue-1-b3337bf2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-acknowledged-overdue-1-b3337bf2
      uid: fe2aa89c-f3b2-4ba8-9ab7-0e30e2b2826a
    uid: de0a56ff-058d-4da0-bc4c-c0bb85fda1c9
  spec:
    acquireTime: "2027-01-02T06:53:14.573589Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:14.573589Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 52078f7c-1715-4a50-b5b7-1a5932a18525 2027-01-02T06:53:16.369177382Z
        3cfcd1cc-5a06-4eb5-9c8e-8d2bcc77f99b
    creationTimestamp: "2027-01-02T06:53:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-resolved-cleared-1-1-ebbc0f1a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-resolved-cleared-1-1-ebbc0f1a
      uid: c3859d5e-6ff1-4c69-b679-9c0ddc1a5db8
    uid: 2e94be85-a564-4666-82f8-4722390c7c66
  spec:
    acquireTime: "2027-01-02T06:53:16.369210Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:16.369210Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 52078f7c-1715-4a50-b5b7-1a5932a18525 2027-01-02T06:53:15.605723859Z
        1edd6e7b-ee26-4292-acb8-486a86156cb6
    creationTimestamp: "2027-01-02T06:53:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-resolved-overdue-1-a61b4c21
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-resolved-overdue-1-a61b4c21
      uid: 289660d5-d75c-49b9-9e0c-3875540873dc
    uid: 7b8d8328-058a-4d52-a1bd-3ab80cf0fd3b
  spec:
    acquireTime: "2027-01-02T06:53:15.605746Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:15.605746Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: mail-deferred-overdue-1-0df05031
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: mail-deferred-overdue-1-0df05031
      uid: b62f48b2-b817-46de-91ec-3d4b96932f4b
    uid: 2f4745b5-8588-4c6b-8085-2ba29a495dce
  spec:
    acquireTime: "2027-01-02T06:53:18.239739Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:18.239739Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: mail-rerouted-overdue-1-4e766cfc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: mail-rerouted-overdue-1-4e766cfc
      uid: 33509de9-8a49-4d01-94f0-c7e0c4521946
    uid: 4a6dfad4-1a05-4885-acbb-953ea4271894
  spec:
    acquireTime: "2027-01-02T06:53:16.567822Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:17.000969Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:17Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: mail-rerouting-overdue-1-a93d38c3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: mail-rerouting-overdue-1-a93d38c3
      uid: 285a0834-09f2-4f37-a6e0-c38b23a3c3f7
    uid: df96950c-4920-4c66-9cc0-055eed59e222
  spec:
    acquireTime: "2027-01-02T06:53:17.354421Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:18.005601Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:24Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: marked-overdue-1-74ca309e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: marked-overdue-1-74ca309e
      uid: 874a84ca-6b16-4ae0-964d-f7dca2c382dd
    uid: 3e5d93cf-f2b7-43df-b019-f4f3f6e53966
  spec:
    acquireTime: "2027-01-02T06:54:24.367766Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:29.001299Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:01Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: missed-20270102t0652-overdue-1-39a02eb1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: missed-20270102t0652-overdue-1-39a02eb1
      uid: e9ce974d-4715-4d4c-9227-4a5329489f8b
    uid: 5d075948-b690-4e23-af18-632806f5c5b0
  spec:
    acquireTime: "2027-01-02T06:52:01.281229Z"
    holderIdentity: vm_41473109-b941-4d93-9132-a165a3e3f232
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:01.281229Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:01Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: moved-while-finished-overdue-1-56a5ff31
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: moved-while-finished-overdue-1-56a5ff31
      uid: 16aa1c1f-74ae-476f-977c-0c747690a87e
    uid: 5e00c6f3-202f-4eb3-bec5-c7790ef9686a
  spec:
    acquireTime: "2027-01-02T06:53:01.369807Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:01.369807Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:01Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: moved-while-snoozed-overdue-1-1e80d50c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: moved-while-snoozed-overdue-1-1e80d50c
      uid: 03c0f0fd-e7ff-4fba-a839-4816111ebeba
    uid: aacf0d40-c7ba-412c-a8a5-a1d7955ed76d
  spec:
    acquireTime: "2027-01-02T06:53:01.536637Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:01.536637Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: overdue-overdue-1-bc94a1bc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: overdue-overdue-1-bc94a1bc
      uid: 6d7988a5-a79f-499b-a215-a22e4c212fdb
    uid: 6a9ff9f0-0fcf-4e15-9338-4a682b89f8e0
  spec:
    acquireTime: "2027-01-02T06:52:18.751375Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:18.751375Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: overdue-overdue-1-dfbdda3b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: overdue-overdue-1-dfbdda3b
      uid: a73de86c-ad7b-476e-af1e-ce5b8a417f75
    uid: 7a02d2e7-49da-4a48-8d8e-de61f96611de
  spec:
    acquireTime: "2027-01-02T06:52:18.694660Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:18.694660Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:22Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-ack-expired-overdue-1-db2a5ea7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-ack-expired-overdue-1-db2a5ea7
      uid: 36e02d5e-4001-4cf0-932c-d9a0e17c75c5
    uid: 95d40f51-15a0-4e33-84e4-2e1d59f0e63f
  spec:
    acquireTime: "2027-01-02T06:52:22.886138Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:22.886138Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:28Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-ack-expired-repeated-1-1-0e60150b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-ack-expired-repeated-1-1-0e60150b
      uid: 7abb24a9-2012-4fa1-ab2a-a28502634931
    uid: a26456c1-fa4a-41c2-9da6-0edaa5082f1d
  spec:
    acquireTime: "2027-01-02T06:52:28.029007Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:28.029007Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:24Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-acknowledged-overdue-1-c5703cae
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-acknowledged-overdue-1-c5703cae
      uid: e28825e5-f484-45ce-8f8a-2b4beaeeeb14
    uid: b9134e72-2a69-4145-9612-5e489d7232fe
  spec:
    acquireTime: "2027-01-02T06:52:24.827629Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:24.827629Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:24Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-cancelled-overdue-1-c6754f75
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-cancelled-overdue-1-c6754f75
      uid: 1e7993d9-704d-4599-9ae5-7f55eaca0404
    uid: dff7ebdf-662c-471c-8f94-c1adf9219afd
  spec:
    acquireTime: "2027-01-02T06:52:24.177160Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:24.177160Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:23Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-completed-overdue-1-6cf931e5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-completed-overdue-1-6cf931e5
      uid: 57ad20e8-7d35-4aff-87af-f65ea7848c76
    uid: 6eae65fe-2bae-43ec-978a-5b7bdefb0be1
  spec:
    acquireTime: "2027-01-02T06:52:23.694196Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:23.694196Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:23Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-snoozed-overdue-1-237fbb51
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-snoozed-overdue-1-237fbb51
      uid: 9fb6361c-acb7-4a9b-9eac-3e78000faa7d
    uid: 64f92b2f-60f8-4950-b387-6b8aeef3022c
  spec:
    acquireTime: "2027-01-02T06:52:23.297531Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:23.297531Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:22Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reminded-reminder-604800-1799045543-1-535cdbe5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reminded-reminder-604800-1799045543-1-535cdbe5
      uid: 8f533783-73b2-4da5-9ff7-5444ded50c2c
    uid: 025e85fc-9700-4239-aa61-091e22d8ea27
  spec:
    acquireTime: "2027-01-02T06:52:22.633546Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:22.633546Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:38Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-by-interval-overdue-1-26c1a18e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-by-interval-overdue-1-26c1a18e
      uid: d0bb2440-ce02-40e9-91c1-0f72942f04e5
    uid: d9dccb5b-c3c2-4a4c-aba4-e3f81229b396
  spec:
    acquireTime: "2027-01-02T06:52:38.478982Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:38.478982Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:40Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-misleading-overdue-1-0f58ab6d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-misleading-overdue-1-0f58ab6d
      uid: 2885c2ac-a2c6-4436-b083-7815291daf93
    uid: 6f5c7a51-e8f7-43c1-ba58-252fefcb7bff
  spec:
    acquireTime: "2027-01-02T06:52:40.877029Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:40.877029Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:39Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overdue-1-aafa3bdd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overdue-1-aafa3bdd
      uid: 52133c25-2bc0-4cd1-baf1-15da4fc26929
    uid: 5d14c781-87b8-4f43-b31f-9c8ace25f920
  spec:
    acquireTime: "2027-01-02T06:52:39.291339Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:39.291339Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:39Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overridden-overdue-1-5c5b57eb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overridden-overdue-1-5c5b57eb
      uid: a0103acd-99e4-45cc-9283-ed1eb418c2ed
    uid: 35dde2bf-5604-4f58-8fb6-80417c353356
  spec:
    acquireTime: "2027-01-02T06:52:39.761775Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:39.761775Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:40Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overridden-overdue-overdue-1-fcb2fece
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overridden-overdue-overdue-1-fcb2fece
      uid: f6a82e8b-c809-4f0b-9e57-0cf365b43fdd
    uid: 7c1457e2-ec50-4ce8-8337-163f55bd409e
  spec:
    acquireTime: "2027-01-02T06:52:40.379248Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:40.379248Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:41Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overridden-overdue-overdue-2-1c9ec0a4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overridden-overdue-overdue-2-1c9ec0a4
      uid: dc2280be-a6ab-43bb-a56d-2c18915d967b
    uid: e6525a4e-6bbb-499e-9b69-30b4c346b8db
  spec:
    acquireTime: "2027-01-02T06:52:41.561325Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:41.561325Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reopened-overdue-1-339d4b46
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reopened-overdue-1-339d4b46
      uid: 0f788683-2389-4b83-b7f3-24dd47434e8e
    uid: d9eed914-ccdc-4469-9465-3b963ff94b3d
  spec:
    acquireTime: "2027-01-02T06:52:19.179936Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:19.179936Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reopened-overdue-1-7625db73
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reopened-overdue-1-7625db73
      uid: 50489190-6966-4096-9c4a-d7bd6c960f21
    uid: 73457ffb-ce52-4615-93ec-e8747e564043
  spec:
    acquireTime: "2027-01-02T06:52:19.078471Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:19.078471Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:22Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: repeated-overdue-1-54549ce0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: repeated-overdue-1-54549ce0
      uid: 9a643b8d-3c19-4276-944e-0bdcf2188919
    uid: b032e10f-7203-47e8-b06d-d5a0bdf96dca
  spec:
    acquireTime: "2027-01-02T06:52:22.872314Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:22.872314Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:38Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: repeated-repeated-1-1-a5b91506
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: repeated-repeated-1-1-a5b91506
      uid: 7c2e7aab-aea5-4ace-9186-ffd8f0a9c498
    uid: d3402e10-0028-42eb-a0f2-078ce7e6ee45
  spec:
    acquireTime: "2027-01-02T06:52:38.061810Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:38.061810Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:41Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: rescheduled-overdue-1-1b09a4bb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: rescheduled-overdue-1-1b09a4bb
      uid: ed736179-4016-4ed4-ba7a-e22436652fd6
    uid: 47d81b92-020f-42e1-b2fd-74251d0279a0
  spec:
    acquireTime: "2027-01-02T06:52:41.778296Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:41.778296Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:54Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: rescheduled-overdue-overdue-1-ac24f8a2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: rescheduled-overdue-overdue-1-ac24f8a2
      uid: 3d08268e-0bc7-40c7-8f74-632649cd9078
    uid: b9dfd98f-a062-4846-8f5a-f562858ee2eb
  spec:
    acquireTime: "2027-01-02T06:52:54.069191Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:54.069191Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:42Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: rescheduled-reminded-reminder-604800-1799131963-1-bc70800c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: rescheduled-reminded-reminder-604800-1799131963-1-bc70800c
      uid: 98a500a8-15b2-4041-b2a8-13a4991f1262
    uid: 7c253802-3010-41bc-a1cc-349c2eb0226e
  spec:
    acquireTime: "2027-01-02T06:52:42.873607Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:42.873607Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: restored-held-overdue-1-1a0b3e6c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: restored-held-overdue-1-1a0b3e6c
      uid: 139427b5-acb5-4add-9530-398708c69c60
    uid: 916b4137-ada5-439b-baff-c89f52ad5264
  spec:
    acquireTime: "2027-01-02T06:52:05.023417Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:05.023417Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-overdue-1-adf860b2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-overdue-1-adf860b2
      uid: 0cbf0020-79e3-4343-873b-f2062f6b2210
    uid: 80b5644f-6c26-441a-8fc6-56bc7763215f
  spec:
    acquireTime: "2027-01-02T06:52:18.784131Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:18.784131Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-overdue-1-bf5a7d4f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-overdue-1-bf5a7d4f
      uid: a39edb74-7510-4838-9776-68f567e69e07
    uid: 351c8c39-128b-467d-bbc9-d6d95d7f9fb9
  spec:
    acquireTime: "2027-01-02T06:52:18.913983Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:18.913983Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-1-679238d0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-1-679238d0
      uid: e9640ac1-75e6-4fae-93b7-a6f7f9e5e994
    uid: bc6c9d9d-ccaa-4ad3-958a-5b8ee1140051
  spec:
    acquireTime: "2027-01-02T06:52:18.914157Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:18.914157Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-1-c009d4b8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-1-c009d4b8
      uid: 88711eca-889a-4d19-90ef-ee5f43322b06
    uid: 16315fcc-f5ba-4be9-9879-1dd946730fbf
  spec:
    acquireTime: "2027-01-02T06:52:19.033651Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:19.033651Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:22Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-2-0890ab87
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-2-0890ab87
      uid: b8d7f0c5-c450-42a1-a1d2-fdd718b21c00
    uid: 693f5b98-1aa8-4847-b88b-c35ad475c2d1
  spec:
    acquireTime: "2027-01-02T06:52:22.180558Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:22.180558Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:52:22Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-2-3420c382
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-2-3420c382
      uid: 76e3cda3-2f4c-4696-92e5-c45edde6a321
    uid: 55d87493-7290-4e24-a19f-79734f7c41e9
  spec:
    acquireTime: "2027-01-02T06:52:22.119591Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:52:22.119591Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:23Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-completed-20270105t0800-reminder-604800-1799136000-1-d5805e66
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-completed-20270105t0800-reminder-604800-1799136000-1-d5805e66
      uid: dd28449b-7782-45df-8543-29c01f0dc237
    uid: 16aeab15-7a30-48e0-9bde-28a5f405021a
  spec:
    acquireTime: "2027-01-02T06:53:23.138883Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:23.138883Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:23Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-deleted-20270105t0800-reminder-604800-1799136000-1-fac7f204
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-deleted-20270105t0800-reminder-604800-1799136000-1-fac7f204
      uid: 07f495c6-f270-494a-af6b-c5ce22ce5c33
    uid: 84578938-37b3-4135-b6b4-214cb0a3e61b
  spec:
    acquireTime: "2027-01-02T06:53:23.132917Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:23.132917Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-open-20270105t0800-reminder-604800-1799136000-1-a80a42c8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-open-20270105t0800-reminder-604800-1799136000-1-a80a42c8
      uid: 13a51019-9966-4f15-88f9-55cea063b18c
    uid: cfdb7002-4349-4f1b-a47e-db80b82eb769
  spec:
    acquireTime: "2027-01-02T06:53:22.973286Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:22.973286Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 35fe41b6-333b-46cf-a114-1c68410e4952 2027-01-02T06:53:07.263439322Z
        ed792442-729b-45cf-afa6-e2073ec31835
    creationTimestamp: "2027-01-02T06:53:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-acknowledged-1-1-6d6d6a82
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-acknowledged-1-1-6d6d6a82
      uid: a4ff4663-679c-4c7d-b053-72888cf55898
    uid: b85d54c9-b04e-4764-a130-2548ce4f6cc3
  spec:
    acquireTime: "2027-01-02T06:53:07.263464Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:07.263464Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-acknowledged-1-1-c5e1f4d3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-acknowledged-1-1-c5e1f4d3
      uid: 60c153d2-9177-4a77-ae1b-5bdb9a217e08
    uid: fb1b5f0a-c101-4aed-852e-fc59f496a18a
  spec:
    acquireTime: "2027-01-02T06:53:07.132633Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:07.132633Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 35fe41b6-333b-46cf-a114-1c68410e4952 2027-01-02T06:53:03.103339962Z
        9be819c6-aece-4afe-bfe7-8e6cf3453d2b
    creationTimestamp: "2027-01-02T06:53:03Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-overdue-1-40e361f3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-overdue-1-40e361f3
      uid: cbf15790-3e99-402a-8ae4-ca31277c3092
    uid: a94e5de1-ee30-4ed2-8842-fc0bf1ef5e4b
  spec:
    acquireTime: "2027-01-02T06:53:03.103365Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:03.103365Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-overdue-1-7b72a155
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-overdue-1-7b72a155
      uid: 3e547e8b-d628-4e60-835d-c0aeedb459a0
    uid: 0c9674af-bfb1-4ac5-be06-89a87c4c8e5c
  spec:
    acquireTime: "2027-01-02T06:53:02.837552Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:02.837552Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 35fe41b6-333b-46cf-a114-1c68410e4952 2027-01-02T06:53:06.25723708Z
        4a1e9c05-ef50-4f9f-b1dd-d6713bba929e
    creationTimestamp: "2027-01-02T06:53:06Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-closing-overdue-1-d62c1d2d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-closing-overdue-1-d62c1d2d
      uid: 757595d5-d783-4cda-bcce-eea92c032338
    uid: 508a8ce8-e5aa-413b-9699-3194fc57c192
  spec:
    acquireTime: "2027-01-02T06:53:06.257263Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:06.257263Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-closing-overdue-1-ecb96935
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-closing-overdue-1-ecb96935
      uid: 63cebaa7-9678-4203-b711-b503779362f1
    uid: 4b205cc8-b51c-4663-8960-0fb9af255f67
  spec:
    acquireTime: "2027-01-02T06:53:05.788284Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:05.788284Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-cleared-1-1-5334d4a3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-cleared-1-1-5334d4a3
      uid: fd4c5ef0-5d6e-4908-b28d-9f10eadbe81d
    uid: 383a0bce-0a23-4241-88b5-29fc774090d0
  spec:
    acquireTime: "2027-01-02T06:53:07.521251Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:07.521251Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 35fe41b6-333b-46cf-a114-1c68410e4952 2027-01-02T06:53:09.262465413Z
        03561cf6-476f-45ff-8bae-396ba69dec32
    creationTimestamp: "2027-01-02T06:53:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-cleared-1-1-a91853b2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-cleared-1-1-a91853b2
      uid: c4069380-538d-45d9-97c2-23ae4e9b1e0a
    uid: 8fc21b72-8c40-4308-8143-4f69fabd9851
  spec:
    acquireTime: "2027-01-02T06:53:09.262511Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:09.262511Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 35fe41b6-333b-46cf-a114-1c68410e4952 2027-01-02T06:53:04.070965536Z
        bd5771c4-3331-42e7-a9d7-a6fd037e4e2d
    creationTimestamp: "2027-01-02T06:53:04Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-overdue-1-4694f63d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-overdue-1-4694f63d
      uid: 8b6669cc-6f4b-4bbe-9ddb-f6174bfa574b
    uid: 535eec59-8555-493b-8784-0c578b519361
  spec:
    acquireTime: "2027-01-02T06:53:04.070990Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:04.070990Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:03Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-overdue-1-8d2ee390
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-overdue-1-8d2ee390
      uid: 55ec3c86-e9f7-4069-aa07-3081bc217b8f
    uid: 7c0d4478-4b48-4af2-b85c-13878dd65b03
  spec:
    acquireTime: "2027-01-02T06:53:03.941675Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:03.941675Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-held-overdue-1-4c5d1389
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-held-overdue-1-4c5d1389
      uid: 5b2d6f95-3923-440e-bd29-9c48f9b762a5
    uid: b5c3f4e2-48c9-446f-9680-f806f1b70243
  spec:
    acquireTime: "2027-01-02T06:53:09.776027Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:09.776027Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 35fe41b6-333b-46cf-a114-1c68410e4952 2027-01-02T06:53:02.52779505Z
        713f55c3-a655-4af2-b197-5162cce97218
    creationTimestamp: "2027-01-02T06:53:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-open-overdue-1-8ef3b319
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-open-overdue-1-8ef3b319
      uid: a0db171c-4a88-4b04-b4cd-6b366392687a
    uid: e9725c72-f11b-4809-8f8e-91aa9d1bbb68
  spec:
    acquireTime: "2027-01-02T06:53:02.527817Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:02.527817Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-open-overdue-1-c3d06c6c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-open-overdue-1-c3d06c6c
      uid: 2043c05a-7fec-4b87-97c4-243f16165985
    uid: e6c38235-3145-4c23-a278-5b16f06a1c7d
  spec:
    acquireTime: "2027-01-02T06:53:02.507420Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:02.507420Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 35fe41b6-333b-46cf-a114-1c68410e4952 2027-01-02T06:53:08.127591101Z
        9c093b29-d737-446c-a892-45beb34d068a
    creationTimestamp: "2027-01-02T06:53:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-cleared-1-1-1b39dd16
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-cleared-1-1-1b39dd16
      uid: 1ebd26e5-056f-483e-81ba-e8ee0818fc9b
    uid: c73f44cc-f0de-4005-a32e-059553358804
  spec:
    acquireTime: "2027-01-02T06:53:08.127610Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:08.127610Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-cleared-1-1-371274fe
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-cleared-1-1-371274fe
      uid: 268bfd3d-503e-44fa-ad1b-2d35f5ad9932
    uid: c21ae33f-e8a3-41f9-b66d-c0bbc6b0dcd5
  spec:
    acquireTime: "2027-01-02T06:53:08.071739Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:08.071739Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:53:04Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-overdue-1-4c63f816
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-overdue-1-4c63f816
      uid: a1ceabe4-7876-4486-8110-afb783ff26bb
    uid: 68350bfc-7608-4a99-9c3d-096c49eeb953
  spec:
    acquireTime: "2027-01-02T06:53:04.674540Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:04.674540Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 35fe41b6-333b-46cf-a114-1c68410e4952 2027-01-02T06:53:05.302041806Z
        599a61db-7b85-4331-8983-af26ee6e4d65
    creationTimestamp: "2027-01-02T06:53:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-overdue-1-9ae7c960
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-overdue-1-9ae7c960
      uid: 438b4b52-a2f6-42fe-aed3-6ba016795eea
    uid: e4ded581-ba29-4911-b2eb-ca4757a71999
  spec:
    acquireTime: "2027-01-02T06:53:05.302068Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:53:05.302068Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-failing-overdue-1-795372a2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-failing-overdue-1-795372a2
      uid: 4ae53979-1bfd-4061-a67b-89f1d362d4de
    uid: 9d271aae-d25d-4b5c-9cec-9c6c8042ee0d
  spec:
    acquireTime: "2027-01-02T06:54:30.001142Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:30.001142Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-gone-overdue-1-b53a636a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-gone-overdue-1-b53a636a
      uid: e493c562-e731-4d4b-8b1a-0180ba518892
    uid: 25743ca9-6fb5-444a-97c7-dda08f8d0ad7
  spec:
    acquireTime: "2027-01-02T06:54:19.070817Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:19.070817Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-holding-overdue-1-5f110fab
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-holding-overdue-1-5f110fab
      uid: ebb06fcc-4354-481e-96c5-113c4b0d552c
    uid: 06410b4e-359f-4ddd-bbcc-bde3bddae6d7
  spec:
    acquireTime: "2027-01-02T06:54:18.597762Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:18.597762Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-limited-overdue-1-d4f99ce4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-limited-overdue-1-d4f99ce4
      uid: 0bd8ce6b-027f-4a6d-9d32-8cf19eecff25
    uid: 176bde6f-c09e-4ee9-8b79-fa606664320b
  spec:
    acquireTime: "2027-01-02T06:54:18.236785Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:30.004429Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-not-found-overdue-1-4fe26d35
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-not-found-overdue-1-4fe26d35
      uid: 137d7273-7d48-42dd-bc64-8416f120a753
    uid: 88132384-0bc7-4348-b482-2ad8a98adb6d
  spec:
    acquireTime: "2027-01-02T06:54:18.893059Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:30.004632Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:24Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-not-found-too-overdue-1-01fee2f5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-not-found-too-overdue-1-01fee2f5
      uid: 4abb8f7b-bece-4488-9304-a08b153fe070
    uid: 9ac51d76-321b-48b0-9203-f0c8cc67ae9b
  spec:
    acquireTime: "2027-01-02T06:54:24.003258Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:24.003258Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-refusing-overdue-1-ca0d393d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-refusing-overdue-1-ca0d393d
      uid: 1167a940-dcb3-400a-a645-0b0d82312b16
    uid: 000437c9-4e0c-4c4f-80a7-88e4f06bf615
  spec:
    acquireTime: "2027-01-02T06:54:18.445411Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:23.001076Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-silent-overdue-1-a2f4764d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-silent-overdue-1-a2f4764d
      uid: 4242ff23-6b93-4277-8658-7894b78a3910
    uid: c9c44580-519c-47da-90f8-0754ce293717
  spec:
    acquireTime: "2027-01-02T06:54:18.315643Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:33.466922Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-unauthorized-overdue-1-5261c42e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-unauthorized-overdue-1-5261c42e
      uid: a33b291e-0d8a-4c6e-99a0-48570926fcad
    uid: 38882988-162c-4c9d-ad33-0590d2deb3e8
  spec:
    acquireTime: "2027-01-02T06:54:18.741230Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:30.004024Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-02T06:54:24Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-unauthorized-too-overdue-1-156351a3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-unauthorized-too-overdue-1-156351a3
      uid: 98e00f6a-c0ee-4d5e-9e25-7a553b37f696
    uid: 1b164d5d-5ba9-4844-8663-11c9e1151152
  spec:
    acquireTime: "2027-01-02T06:54:24.004239Z"
    holderIdentity: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-02T06:54:24.004239Z"
