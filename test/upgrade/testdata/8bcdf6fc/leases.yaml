- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:58Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: abandoned-overdue-1-b6cdf4df
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: abandoned-overdue-1-b6cdf4df
      uid: 0177b225-ff8e-433b-a20a-e426132927f2
    uid: 34ed531a-5d4c-4cd8-a897-5c3abe868190
  spec:
    acquireTime: "2027-01-01T11:47:58.549666Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:48:03.001297Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:22Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: board-overdue-0be2fa60be-overdue-1-7ec90cd4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: board-overdue-0be2fa60be-overdue-1-7ec90cd4
      uid: 3026db8d-7fab-4880-8828-3ac7d8fa7139
    uid: 61f69124-0709-447d-a0cb-505958065523
  spec:
    acquireTime: "2027-01-01T11:46:22.938345Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:22.938345Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cancelled-overdue-1-4cb260a7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cancelled-overdue-1-4cb260a7
      uid: 5e56d4c2-ea1e-49c3-af6c-4d794a83a683
    uid: ab38f6ed-df84-4a68-91d3-b7e04196ee89
  spec:
    acquireTime: "2027-01-01T11:45:48.292785Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:48.292785Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cancelled-overdue-1-b78a1090
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cancelled-overdue-1-b78a1090
      uid: 58105473-b074-4845-9258-62254b4faa16
    uid: 2603cb11-c110-42a7-984c-60d6792725ab
  spec:
    acquireTime: "2027-01-01T11:45:48.153857Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:48.153857Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: c51610c3-6ea3-47af-b525-a18c3fb89d3a 2027-01-01T11:46:36.896304413Z
        0168ad61-8aeb-4dbe-9821-96e1d81629bc
    creationTimestamp: "2027-01-01T11:46:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-2dcfdc50
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-2dcfdc50
      uid: c65534e4-3c6f-44ea-8a21-e65a30f9c963
    uid: c07ef1f9-44ad-462c-8ec1-02cff4d7ccd8
  spec:
    acquireTime: "2027-01-01T11:46:36.896322Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:36.896322Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 34e8bc59-caa2-4ab8-956b-7228daa78548 2027-01-01T11:46:37.009053042Z
        81286436-74a8-4f63-8f1b-5565178d2b70
    creationTimestamp: "2027-01-01T11:46:37Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-3c31d827
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-3c31d827
      uid: 496d78ca-9170-44f5-8e7b-355773a27c6c
    uid: e150d1ac-92a4-48a1-b95a-1244d597749f
  spec:
    acquireTime: "2027-01-01T11:46:37.009078Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:37.009078Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 2ab0c164-08bf-4bdc-8630-6e2cccb46e5b 2027-01-01T11:46:36.92343675Z
        dc90bd39-807d-4504-8d52-2e51062e1400
    creationTimestamp: "2027-01-01T11:46:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-78ab510a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-78ab510a
      uid: e9640e1f-6d18-41b5-b0a1-cc8c991234ea
    uid: 5ed705c4-ab43-437c-9a7d-059ea057cd36
  spec:
    acquireTime: "2027-01-01T11:46:36.923459Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:36.923459Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:37Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-822d9625
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-822d9625
      uid: b02adaa8-fcd8-4a4c-a40a-9265ae504d55
    uid: 28d52e4c-442c-4369-8c5c-56707f1eb80c
  spec:
    acquireTime: "2027-01-01T11:46:37.054667Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:37.054667Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:33Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-acknowledged-2027-01-01-db0a5018-overdue-1-8aab236d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-acknowledged-2027-01-01-db0a5018-overdue-1-8aab236d
      uid: ddcd367c-b6e6-440d-a4e6-a38c4c471b33
    uid: 857d58c3-858e-4d3d-b38f-facdb03502af
  spec:
    acquireTime: "2027-01-01T11:45:33.823045Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:33.823045Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-cancelled-2027-01-01-402ddf52-cleared-1-1-ad574a04
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-cancelled-2027-01-01-402ddf52-cleared-1-1-ad574a04
      uid: 7d8f980f-8d43-4caa-aeb9-8ef95b63436b
    uid: 5ddbd96b-243b-4576-9d89-4ee45014936a
  spec:
    acquireTime: "2027-01-01T11:45:36.891782Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:36.891782Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-cancelled-2027-01-01-402ddf52-overdue-1-1056c83d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-cancelled-2027-01-01-402ddf52-overdue-1-1056c83d
      uid: 8fae7b33-591a-45c1-a067-bb8b14997343
    uid: 8017842e-8257-40c5-9ad1-9680aeb7a15e
  spec:
    acquireTime: "2027-01-01T11:45:36.238148Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:36.238148Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-completed-2027-01-01-a6ae9e39-cleared-1-1-9cb1c038
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-completed-2027-01-01-a6ae9e39-cleared-1-1-9cb1c038
      uid: 9e30aea0-8cc4-42d7-8915-eb729b295cbd
    uid: eb56a85c-24f4-4e5f-bf5d-2d1f9444b168
  spec:
    acquireTime: "2027-01-01T11:45:36.173516Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:36.173516Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:35Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-completed-2027-01-01-a6ae9e39-overdue-1-56203a3a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-completed-2027-01-01-a6ae9e39-overdue-1-56203a3a
      uid: 285eb3e1-ec5f-4cbb-b8c6-282cb03a599b
    uid: 031a2319-3588-4581-9e9c-397dece91cb6
  spec:
    acquireTime: "2027-01-01T11:45:35.441434Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:35.441434Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:42Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-deleted-2027-01-01-6f5daa79-overdue-1-276b809c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-deleted-2027-01-01-6f5daa79-overdue-1-276b809c
      uid: ff60531f-341f-42b6-93c1-d39bbaae8bfe
    uid: 1b084443-f34f-4617-89bf-396f2c460898
  spec:
    acquireTime: "2027-01-01T11:45:42.089093Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:42.089093Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:32Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-earlier-template-overdue-2027-01-01-76922d8b-overdue-1-c2bb1fca
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-earlier-template-overdue-2027-01-01-76922d8b-overdue-1-c2bb1fca
      uid: 395a4f05-4501-4d87-8c1a-fbc0c39f0a34
    uid: b81f3642-5a86-427a-be3f-31f34a8d0631
  spec:
    acquireTime: "2027-01-01T11:45:32.913481Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:32.913481Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:38Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-2027-01-01-d5b75069-cleared-1-1-d92c3379
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-2027-01-01-d5b75069-cleared-1-1-d92c3379
      uid: 95aa8cfd-f8f8-43f5-9bd2-778560ae074c
    uid: fef83d8d-a639-4801-9819-f45433bcf8c7
  spec:
    acquireTime: "2027-01-01T11:45:38.669625Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:38.669625Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:37Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-2027-01-01-d5b75069-overdue-1-148c16d7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-2027-01-01-d5b75069-overdue-1-148c16d7
      uid: c5fe0a59-719d-4816-9633-1e39e6b9f340
    uid: 1bde1987-3771-496c-beac-66843aad287c
  spec:
    acquireTime: "2027-01-01T11:45:37.897494Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:37.897494Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:39Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-completed-2027-01-01-592e2eca-cleared-1-1-04cfb63a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-completed-2027-01-01-592e2eca-cleared-1-1-04cfb63a
      uid: 103239ec-aed2-4050-aa2b-925bc911c02b
    uid: ac53af6d-7002-4f2a-a5ec-4cb624b9d026
  spec:
    acquireTime: "2027-01-01T11:45:39.048038Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:39.048038Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:38Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-completed-2027-01-01-592e2eca-overdue-1-87e74af6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-completed-2027-01-01-592e2eca-overdue-1-87e74af6
      uid: 220c0c70-124d-48ce-a2e5-afb81d11ca78
    uid: 9c06bbde-47ff-46a4-a6e8-09e51e2aa23f
  spec:
    acquireTime: "2027-01-01T11:45:38.483167Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:38.483167Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:33Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-overdue-2027-01-01-07344647-overdue-1-0f346a4c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-overdue-2027-01-01-07344647-overdue-1-0f346a4c
      uid: fb2ba16e-cbb9-4fd2-8416-5a8b75a94d9d
    uid: b83fff1c-c68c-4e89-a66b-0188e70306c8
  spec:
    acquireTime: "2027-01-01T11:45:33.359843Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:33.359843Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:37Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-reassigned-2027-01-01-c7b379e3-overdue-1-ebc209f7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-reassigned-2027-01-01-c7b379e3-overdue-1-ebc209f7
      uid: 311f7ede-2d87-4be0-bf70-ed3bc900d333
    uid: bf170841-139d-4b1a-8733-4ec857e6c05e
  spec:
    acquireTime: "2027-01-01T11:45:37.540686Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:37.540686Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:33Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-reminded-2027-01-04-7fb547f5-reminder-604800-1799020800-1-b6480ad2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-reminded-2027-01-04-7fb547f5-reminder-604800-1799020800-1-b6480ad2
      uid: 197ad061-3a76-4b5e-9082-81037500c748
    uid: a40b18d3-3b35-4022-be05-c1ebd6f4f2ab
  spec:
    acquireTime: "2027-01-01T11:45:33.597513Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:33.597513Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:32Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-retained-2026-12-29-230eb314-overdue-1-a2ca7c88
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-retained-2026-12-29-230eb314-overdue-1-a2ca7c88
      uid: e59a6dd3-85d8-4865-835b-6379b9ece960
    uid: 7bc622e9-a3f0-4e1f-9b80-f6eed6047f87
  spec:
    acquireTime: "2027-01-01T11:45:32.414082Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:32.414082Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:35Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-snoozed-2027-01-01-69d33f28-cleared-1-1-21c7ba5b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-snoozed-2027-01-01-69d33f28-cleared-1-1-21c7ba5b
      uid: 4e3de963-fef6-4ecc-baea-a28f09de9e64
    uid: ee3c6b86-9658-4ec4-ac6e-1f0f3db73ed3
  spec:
    acquireTime: "2027-01-01T11:45:35.355744Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:35.355744Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-snoozed-2027-01-01-69d33f28-overdue-1-716eb8f4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-snoozed-2027-01-01-69d33f28-overdue-1-716eb8f4
      uid: e8be4354-3a68-4940-b510-b09022c38aac
    uid: dc612797-d3c1-44f6-9eab-990e5d1f5b57
  spec:
    acquireTime: "2027-01-01T11:45:34.472528Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:34.472528Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:42Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-2027-01-01-4196f513-cleared-1-1-a5b8c918
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-2027-01-01-4196f513-cleared-1-1-a5b8c918
      uid: ef3fcb16-5335-4f19-a043-e577093a1440
    uid: e15fd643-3b36-4f81-8764-2bd246e0bc71
  spec:
    acquireTime: "2027-01-01T11:45:42.321017Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:47.012808Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:41Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-2027-01-01-4196f513-overdue-1-fa8d7085
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-2027-01-01-4196f513-overdue-1-fa8d7085
      uid: c586c4c5-4a20-4837-855a-3e2de2b19aab
    uid: 675680b5-6880-4a53-ab69-f64d88a75bcf
  spec:
    acquireTime: "2027-01-01T11:45:41.879148Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:41.879148Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:41Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-acknowledged-2027-01-01-2fa3fd59-cleared-1-1-473dd626
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-acknowledged-2027-01-01-2fa3fd59-cleared-1-1-473dd626
      uid: cdaa1834-a7c5-4e3d-abbb-cbf121d8ef01
    uid: a0306e54-411a-4daa-ad05-8a86ce270013
  spec:
    acquireTime: "2027-01-01T11:45:41.567249Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:41.567249Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:40Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-acknowledged-2027-01-01-2fa3fd59-overdue-1-fd186a64
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-acknowledged-2027-01-01-2fa3fd59-overdue-1-fd186a64
      uid: 092fdc52-e3b7-4401-ae43-8ede1a26b694
    uid: 3fecfc97-5410-4b87-af2a-85f694ac3134
  spec:
    acquireTime: "2027-01-01T11:45:40.473451Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:40.473451Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-closing-overdue-1-80b62cfe
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-closing-overdue-1-80b62cfe
      uid: e7dbdfb7-62ee-4fa1-a51a-a2d1f3ee8199
    uid: 2d5204d5-0ba9-46af-932a-a233d7144dbe
  spec:
    acquireTime: "2027-01-01T11:46:34.717375Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:34.717375Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:35Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-completed-cleared-1-1-22b83c5e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-completed-cleared-1-1-22b83c5e
      uid: 0d3025a8-afed-4b2b-9372-43b135a18895
    uid: 712b1ecc-2ff8-445c-81cd-a08723b2e3b7
  spec:
    acquireTime: "2027-01-01T11:46:35.602980Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:35.602980Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-completed-overdue-1-f3e2ab58
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-completed-overdue-1-f3e2ab58
      uid: 042322d1-27ee-48a5-9587-c37cbb17cf49
    uid: d896322f-86c5-47b8-8454-7a29dea7ca98
  spec:
    acquireTime: "2027-01-01T11:46:34.448661Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:34.448661Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:35Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-renewed-cleared-1-1-89f876ce
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-renewed-cleared-1-1-89f876ce
      uid: 4051ff60-67a1-4c9a-9d65-e2eb78c8eed6
    uid: 085c0232-c954-4303-a5e0-cc89cbda278c
  spec:
    acquireTime: "2027-01-01T11:46:35.989365Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:35.989365Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-renewed-overdue-1-ed7bcfd3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-renewed-overdue-1-ed7bcfd3
      uid: c6722fe8-8e73-47ee-a1d0-31c7daf41ed0
    uid: 3bce4a47-6197-49fb-8248-70b6bf5a4b57
  spec:
    acquireTime: "2027-01-01T11:46:34.605470Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:34.605470Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-renewed-reminder-31536000-1824723935-2-ed59191e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-renewed-reminder-31536000-1824723935-2-ed59191e
      uid: 775a4802-f4a0-4294-bf34-cd1819bb4013
    uid: 6fd7ee08-da6a-491c-b52b-3f4b7b2e8951
  spec:
    acquireTime: "2027-01-01T11:46:36.177188Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:36.177188Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:35Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-snoozed-cleared-1-1-0fa6b5a8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-snoozed-cleared-1-1-0fa6b5a8
      uid: b413b281-6705-49b2-a4bb-7c727deafee5
    uid: db664fa7-fd3a-435d-8ef7-7edd5bd33cef
  spec:
    acquireTime: "2027-01-01T11:46:35.100825Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:35.100825Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-snoozed-overdue-1-d542a065
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-snoozed-overdue-1-d542a065
      uid: 6e86c3d0-5444-4647-92b0-93f3c5f23e23
    uid: 9426faef-0fb6-419d-839b-b79a63cc4e39
  spec:
    acquireTime: "2027-01-01T11:46:34.334978Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:34.334978Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-overdue-1-206865a8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-overdue-1-206865a8
      uid: 60901c74-49f8-4693-9660-732286ec6425
    uid: 3c9b01c8-9892-4f1d-ae34-82c7de68e95d
  spec:
    acquireTime: "2027-01-01T11:45:48.095591Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:48.095591Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-overdue-1-9cf36901
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-overdue-1-9cf36901
      uid: 677b1cb3-bc89-4eb7-80da-185fa1510802
    uid: 38a93364-e4e4-4279-9200-808ae23a2f47
  spec:
    acquireTime: "2027-01-01T11:45:48.258458Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:48.258458Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:50Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-unheard-overdue-1-253b2452
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-unheard-overdue-1-253b2452
      uid: d6bc907a-7279-4099-81ec-50d30035266e
    uid: 6eb25b04-9adf-4a4a-b8fa-4157e6a9a19b
  spec:
    acquireTime: "2027-01-01T11:47:50.342712Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:47:50.342712Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: digest-sent-20270101t1147-overdue-1-2a0bdfda
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: digest-sent-20270101t1147-overdue-1-2a0bdfda
      uid: 7addf731-68e6-474a-87ee-0b3e83a1b52e
    uid: 21371c9b-4eb5-4a02-837d-f863213abdaf
  spec:
    acquireTime: "2027-01-01T11:47:02.779567Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:47:02.779567Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-escalated-1-1-3f2888f8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-escalated-1-1-3f2888f8
      uid: c432c0ef-5db6-4384-b081-74fc2e483abb
    uid: 30118556-15a9-4882-9ece-2bfd0b1bb3d3
  spec:
    acquireTime: "2027-01-01T11:45:47.997472Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:47.997472Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-overdue-1-e26f9137
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-overdue-1-e26f9137
      uid: aacc98c5-6403-473b-9f6f-c79ad39680f9
    uid: ebffecf4-23ad-416c-a07f-5ed60a57c472
  spec:
    acquireTime: "2027-01-01T11:45:47.700569Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:47.700569Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-overdue-1-f1234662
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-overdue-1-f1234662
      uid: 4a218f5d-548d-47c8-9296-4d21700d08ab
    uid: 48618224-e75e-4765-be27-d72f42266f04
  spec:
    acquireTime: "2027-01-01T11:45:47.759126Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:47.759126Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 6bed7a92-6a6f-4b2d-b792-4f53ba48af7e 2027-01-01T11:46:42.102060674Z
        f89efaaf-c4b7-45ee-8c41-fa43607e57ee
    creationTimestamp: "2027-01-01T11:46:42Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-0-overdue-1-5088bd81
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-0-overdue-1-5088bd81
      uid: 3615d404-494d-48bf-8390-97c6bab3bb0c
    uid: 9447dec1-d01b-46ac-aa91-e1df6de0c6fc
  spec:
    acquireTime: "2027-01-01T11:46:42.102400Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:42.102400Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-1-overdue-1-90cdba49
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-1-overdue-1-90cdba49
      uid: 7de90fe0-eb4c-4d0e-9ffd-959d4ed74750
    uid: 5e72ad92-fa7e-4305-9dc1-794e6bfc7d02
  spec:
    acquireTime: "2027-01-01T11:46:42.108137Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:42.108137Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-2-overdue-1-0d247c39
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-2-overdue-1-0d247c39
      uid: 6c65ec74-5d9b-4576-a915-8afc1939d737
    uid: a3ec55d2-b42c-4a77-aa87-a4ca595f939a
  spec:
    acquireTime: "2027-01-01T11:46:42.108307Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:42.108307Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-3-overdue-1-1c7366d5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-3-overdue-1-1c7366d5
      uid: beabebf6-9c84-4b40-8d03-a53dc962c5db
    uid: 0586ec0e-7b67-4d13-abcb-f1b40a614569
  spec:
    acquireTime: "2027-01-01T11:46:42.108386Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:42.108386Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-4-overdue-1-7f84dacd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-4-overdue-1-7f84dacd
      uid: 4db2e687-17fc-4ec7-9c38-87fd0ce6d1ce
    uid: 52d5d05a-b5d7-49a8-af41-bb4387e96ce8
  spec:
    acquireTime: "2027-01-01T11:46:42.107957Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:42.107957Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:23Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: imported-completed-overdue-1-13a22059
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: imported-completed-overdue-1-13a22059
      uid: 004182f0-a8e2-4c81-8c69-2730d8677404
    uid: 4e70be10-97cd-40e6-9c42-921bbfc11a6e
  spec:
    acquireTime: "2027-01-01T11:46:23.976818Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:23.976818Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:24Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: imported-overdue-overdue-1-9e16d9c6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: imported-overdue-overdue-1-9e16d9c6
      uid: 3e80d6cf-2430-4f8d-8019-d065244df68c
    uid: 3a4609ac-007f-4266-92a7-fa742f66e429
  spec:
    acquireTime: "2027-01-01T11:46:23.984676Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:23.984676Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:23Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: imported-renewed-overdue-1-2776213d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: imported-renewed-overdue-1-2776213d
      uid: bae68227-5728-41bf-8262-66733ed03157
    uid: 0c0af366-b70c-4313-b8f9-739a9baf8e0d
  spec:
    acquireTime: "2027-01-01T11:46:23.976609Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:23.976609Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 34e8bc59-caa2-4ab8-956b-7228daa78548 2027-01-01T11:46:38.097665744Z
        734f3e63-f53a-4bd4-8ee5-1952b4f74b79
    creationTimestamp: "2027-01-01T11:46:38Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-acknowledged-acknowledged-1-1-2535ce59
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-acknowledged-acknowledged-1-1-2535ce59
      uid: ee47ad59-4f63-48d2-b009-cf8b2ae4bf50
    uid: d205507f-4e15-4042-be16-dea47cea54fd
  spec:
    acquireTime: "2027-01-01T11:46:38.097692Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:38.097692Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 34e8bc59-caa2-4ab8-956b-7228daa78548 2027-01-01T11:46:37.46678498Z
        afd44d03-e811-4891-b989-73d9c69217ca
    creationTimestamp: "2027-01-01T11:46:37Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-acknowledged-overdue-1-b49aefb6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-acknowledged-overdue-1-b49aefb6
      uid: 925152eb-bd8b-456d-86e6-3af130d5f191
    uid: 1b6c9ca8-4909-4fee-8c8d-9afcb363c633
  spec:
    acquireTime: "2027-01-01T11:46:37.466807Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:37.466807Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 34e8bc59-caa2-4ab8-956b-7228daa78548 2027-01-01T11:46:38.974036015Z
        19a187c2-3db5-4bc2-97ed-36e81c89c853
    creationTimestamp: "2027-01-01T11:46:38Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-resolved-cleared-1-1-d29e2d4d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-resolved-cleared-1-1-d29e2d4d
      uid: 5d1ed3f9-28ef-4844-a15c-18a422c06671
    uid: 8f21719f-9488-4c69-bc4e-f29d9002b157
  spec:
    acquireTime: "2027-01-01T11:46:38.974063Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:38.974063Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 34e8bc59-caa2-4ab8-956b-7228daa78548 2027-01-01T11:46:38.467555767Z
        d5e0ced2-56af-4946-b600-f27b88c96c52
    creationTimestamp: "2027-01-01T11:46:38Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-resolved-overdue-1-ecdafab2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-resolved-overdue-1-ecdafab2
      uid: d4c08eba-bcb7-40ae-81aa-ae6cac768882
    uid: 9a0c55b0-afed-4810-980d-1efce4aa4305
  spec:
    acquireTime: "2027-01-01T11:46:38.467578Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:38.467578Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:53Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: marked-overdue-1-da432117
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: marked-overdue-1-da432117
      uid: d3902eb2-2ef5-461b-864a-230aadf42a4d
    uid: db186e84-7f4f-4707-9c26-9a188e5bd6cb
  spec:
    acquireTime: "2027-01-01T11:47:53.128020Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:47:58.003792Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:27Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: missed-20270101t1145-overdue-1-66ce6e55
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: missed-20270101t1145-overdue-1-66ce6e55
      uid: 158c9714-3565-459d-b85b-2c23a8bbc04d
    uid: 530ed587-2271-4932-8667-a5027064a7a7
  spec:
    acquireTime: "2027-01-01T11:45:27.627596Z"
    holderIdentity: vm_b0132332-9f65-4cd4-9027-2435b80a00d6
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:27.627596Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: overdue-overdue-1-26c9b3e9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: overdue-overdue-1-26c9b3e9
      uid: dc01b581-8585-4159-881d-968ae6f693b1
    uid: c1b78347-3e26-4a76-b9ae-7c9449dc1c39
  spec:
    acquireTime: "2027-01-01T11:45:47.646262Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:47.646262Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: overdue-overdue-1-340c3c2d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: overdue-overdue-1-340c3c2d
      uid: 24ea34c4-a16b-4357-9df0-62c578664f18
    uid: 178a8852-559d-4f5e-844b-0d38f734b7d8
  spec:
    acquireTime: "2027-01-01T11:45:47.530235Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:47.530235Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:52Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-ack-expired-overdue-1-3749edc4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-ack-expired-overdue-1-3749edc4
      uid: 20200298-2c45-49fc-9ccf-d7ee7e830d77
    uid: bd78c31a-7bd0-4ecd-a7c1-2ff7a30445bf
  spec:
    acquireTime: "2027-01-01T11:45:52.737118Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:52.737118Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:58Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-ack-expired-repeated-1-1-12e21f8b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-ack-expired-repeated-1-1-12e21f8b
      uid: 4fb35e19-e261-4318-949a-0c7f99604d59
    uid: 6728e473-85df-4c50-b99f-6215191e451f
  spec:
    acquireTime: "2027-01-01T11:45:58.053996Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:58.053996Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:52Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-acknowledged-overdue-1-124c79a5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-acknowledged-overdue-1-124c79a5
      uid: 243ba585-98a3-473e-bc76-5442b56594ad
    uid: 6aa1b25e-96ce-4db7-87b1-288dadb5ffa3
  spec:
    acquireTime: "2027-01-01T11:45:52.176030Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:52.176030Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-cancelled-overdue-1-c870df3c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-cancelled-overdue-1-c870df3c
      uid: 0889ab24-3996-4170-a31e-2d44c4c62988
    uid: 7f1655d5-33f0-4f0a-bc22-9879033c0c88
  spec:
    acquireTime: "2027-01-01T11:45:51.690138Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:51.690138Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:53Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-completed-overdue-1-70c3b5ca
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-completed-overdue-1-70c3b5ca
      uid: f717136b-86b6-4cb9-bbb9-0ffdd5a2205a
    uid: 55c1a346-e73b-42a9-b5e6-9ae21a15723e
  spec:
    acquireTime: "2027-01-01T11:45:53.739513Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:53.739513Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:53Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-snoozed-overdue-1-b3e26c48
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-snoozed-overdue-1-b3e26c48
      uid: 659d85de-fb7a-475f-b2f7-839d4581551c
    uid: 2cb1af84-6c68-4a8e-b46c-96ebae82a99e
  spec:
    acquireTime: "2027-01-01T11:45:53.226814Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:53.226814Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reminded-reminder-604800-1798976752-1-ac929b65
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reminded-reminder-604800-1798976752-1-ac929b65
      uid: b1d781fe-5170-40d2-ab06-8855b048348c
    uid: edd40ee6-de1e-4355-b252-4cf703c39934
  spec:
    acquireTime: "2027-01-01T11:45:51.410845Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:51.410845Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-by-interval-overdue-1-8f76842f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-by-interval-overdue-1-8f76842f
      uid: 0fd05d28-2389-4c31-95b4-0670fdecccc1
    uid: e21a3e35-fb45-4159-807b-3e657ec6bdce
  spec:
    acquireTime: "2027-01-01T11:46:07.245244Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:07.245244Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-misleading-overdue-1-826bdac0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-misleading-overdue-1-826bdac0
      uid: 5522e4b1-385d-4a3a-a0a4-1d8a77457aee
    uid: c87b60cc-8463-42e5-b251-8d229c7f1b34
  spec:
    acquireTime: "2027-01-01T11:46:09.029816Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:09.029816Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overdue-1-dc1a5a09
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overdue-1-dc1a5a09
      uid: 9a6ec702-c893-45e7-a456-2e235b25284f
    uid: bb524aff-0a39-47ec-bc3a-8adaac568605
  spec:
    acquireTime: "2027-01-01T11:46:07.635506Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:07.635506Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overridden-overdue-1-7411cfbe
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overridden-overdue-1-7411cfbe
      uid: a452ea33-4fb4-480b-bc0a-1a3ecef7ca24
    uid: 205b62f4-3e60-4487-a735-869d1dfa5376
  spec:
    acquireTime: "2027-01-01T11:46:08.069818Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:08.069818Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overridden-overdue-overdue-1-47db73e3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overridden-overdue-overdue-1-47db73e3
      uid: e53af1b2-809e-47d9-8620-a8a74cd02d29
    uid: c4275157-cd3e-4c2e-a175-5c7b1215e49e
  spec:
    acquireTime: "2027-01-01T11:46:08.606344Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:08.606344Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overridden-overdue-overdue-2-4663aa34
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overridden-overdue-overdue-2-4663aa34
      uid: b3310973-8f2d-4a0e-87da-2c6a012e4fca
    uid: 7fb33b36-5206-4a17-850d-143052749173
  spec:
    acquireTime: "2027-01-01T11:46:09.611089Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:09.611089Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reopened-overdue-1-3bb75966
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reopened-overdue-1-3bb75966
      uid: 68b2585c-dc0d-4969-892f-e52716ecb4c9
    uid: 705f90e6-f1bf-4275-b034-e6ebf3c10be2
  spec:
    acquireTime: "2027-01-01T11:45:48.412628Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:48.412628Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reopened-overdue-1-bcc2add8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reopened-overdue-1-bcc2add8
      uid: b17df408-cccd-4baa-89ea-8e35b4a5a674
    uid: b2e1285b-cb93-4108-bf37-88da4f99ef7c
  spec:
    acquireTime: "2027-01-01T11:45:48.284463Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:48.284463Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: repeated-overdue-1-6550fe7d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: repeated-overdue-1-6550fe7d
      uid: 09e14f2f-e2a3-4e1e-a4c9-aa77817d32c1
    uid: 3e80cecd-ff86-43e1-9143-66a79aec3f6d
  spec:
    acquireTime: "2027-01-01T11:45:51.578959Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:51.578959Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: repeated-repeated-1-1-78d6f265
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: repeated-repeated-1-1-78d6f265
      uid: 93d09c1b-40d7-43c9-901f-b5dafd4ca104
    uid: d9b3b944-f46e-4f7b-bb35-06a0f4dc9627
  spec:
    acquireTime: "2027-01-01T11:46:07.048794Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:07.048794Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: rescheduled-overdue-1-1cb309a1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: rescheduled-overdue-1-1cb309a1
      uid: 6baedcc0-c485-4714-b32e-3d9f96bcafd3
    uid: 1fcfdf29-f9be-473e-89cf-e70528a4c50f
  spec:
    acquireTime: "2027-01-01T11:46:09.909957Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:09.909957Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:22Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: rescheduled-overdue-overdue-1-12b1d98d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: rescheduled-overdue-overdue-1-12b1d98d
      uid: 84921625-ea3d-4227-8aa0-cd2db6aba9dd
    uid: 67aa84d0-fd9d-4b66-bd06-28b236d6698a
  spec:
    acquireTime: "2027-01-01T11:46:22.044537Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:22.044537Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:11Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: rescheduled-reminded-reminder-604800-1799063171-1-cff51033
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: rescheduled-reminded-reminder-604800-1799063171-1-cff51033
      uid: 9866c9d1-a783-4eba-ad38-258fe64f0766
    uid: 95f38362-dd9c-4b9a-bd47-f9360c720766
  spec:
    acquireTime: "2027-01-01T11:46:11.458095Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:11.458095Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:32Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: restored-held-overdue-1-635c0da0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: restored-held-overdue-1-635c0da0
      uid: c0f4535a-910e-479d-9139-874e022e719d
    uid: 999d64af-d9c4-4c71-b2df-b0681d6a3135
  spec:
    acquireTime: "2027-01-01T11:45:32.134837Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:32.134837Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-overdue-1-79ca39e7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-overdue-1-79ca39e7
      uid: 980f9eac-b9bb-4e99-b925-96e5aa49d944
    uid: 076e2874-65e7-49c1-9be8-6936d51b9407
  spec:
    acquireTime: "2027-01-01T11:45:47.899779Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:47.899779Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-overdue-1-eb94b36e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-overdue-1-eb94b36e
      uid: 40e50feb-2fc0-4232-8313-da19489a3365
    uid: 8a7623e9-b39b-4b46-9297-0d3e8522399a
  spec:
    acquireTime: "2027-01-01T11:45:48.042481Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:48.042481Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-1-6c636f8b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-1-6c636f8b
      uid: 35fda364-f7f5-42b3-8e7a-6917d1ca8767
    uid: 3631a3c7-4445-42e2-b5b6-2da6e74ff5c6
  spec:
    acquireTime: "2027-01-01T11:45:47.987340Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:47.987340Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-1-755cd10f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-1-755cd10f
      uid: 2a48939e-7ad6-4107-bafc-19ed8df76f9c
    uid: 0c099740-aeb8-42b5-a6a4-d82003e8c85b
  spec:
    acquireTime: "2027-01-01T11:45:48.122470Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:48.122470Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-2-43e2519f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-2-43e2519f
      uid: eca4cb66-4433-4072-8457-6f5b89a37eba
    uid: fb230a08-7af6-4346-bd4b-3d1bc71a5cec
  spec:
    acquireTime: "2027-01-01T11:45:51.067432Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:51.067432Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:45:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-2-e5b8fe4a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-2-e5b8fe4a
      uid: a916e918-3a42-4dd6-8fe0-cbfb603d7813
    uid: a5561cdf-8db6-4c6e-b68c-45d339c016d7
  spec:
    acquireTime: "2027-01-01T11:45:51.108448Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:45:51.108448Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:43Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-completed-20270104t0800-reminder-604800-1799049600-1-2aeea787
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-completed-20270104t0800-reminder-604800-1799049600-1-2aeea787
      uid: d9168a87-eb1a-40ba-b508-b1a0840805f7
    uid: 11a819a3-3096-4330-afc3-a8361f33e52b
  spec:
    acquireTime: "2027-01-01T11:46:43.132614Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:43.132614Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:43Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-deleted-20270104t0800-reminder-604800-1799049600-1-31013777
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-deleted-20270104t0800-reminder-604800-1799049600-1-31013777
      uid: cc603bff-bf72-4210-a13c-a7a5eada8ff7
    uid: d0202b9c-0a73-4bfc-928a-6e24394bc4f0
  spec:
    acquireTime: "2027-01-01T11:46:43.163894Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:43.163894Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:43Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-open-20270104t0800-reminder-604800-1799049600-1-eace20f5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-open-20270104t0800-reminder-604800-1799049600-1-eace20f5
      uid: b18eecdd-d043-4f0a-90f2-dd5aa13b5589
    uid: 9ef5e804-cbae-49c8-bd68-329e0b6413b8
  spec:
    acquireTime: "2027-01-01T11:46:43.064077Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:43.064077Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:30Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-acknowledged-1-1-95e8d62b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-acknowledged-1-1-95e8d62b
      uid: f22043a8-01f9-4ebd-b66f-47c29c28bd19
    uid: 83bfdc4c-ce65-46ad-910a-7fdd0ed8c28c
  spec:
    acquireTime: "2027-01-01T11:46:30.570532Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:30.570532Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d5a4be31-472c-4536-8cef-772343d1ec87 2027-01-01T11:46:30.981202896Z
        8a5b72a4-fbe1-47c0-8f1f-8f4fae9af10c
    creationTimestamp: "2027-01-01T11:46:30Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-acknowledged-1-1-e25fa7cd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-acknowledged-1-1-e25fa7cd
      uid: a11bbc1d-6ba8-4795-be6d-09978802e7e2
    uid: fd70a318-7150-49b3-9748-d4163c77e64a
  spec:
    acquireTime: "2027-01-01T11:46:30.981226Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:30.981226Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:26Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-overdue-1-6e3cd185
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-overdue-1-6e3cd185
      uid: 9a3c3168-aa38-4bfd-8586-91c8c7d56703
    uid: ae0cb266-b4b0-4117-954f-76084fb909d7
  spec:
    acquireTime: "2027-01-01T11:46:26.357320Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:26.357320Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d5a4be31-472c-4536-8cef-772343d1ec87 2027-01-01T11:46:26.768460216Z
        9906922f-05b8-4436-ae9c-bb07c071755c
    creationTimestamp: "2027-01-01T11:46:26Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-overdue-1-8cefd6f4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-overdue-1-8cefd6f4
      uid: 6cb212ba-1ae7-44b5-982e-1e71ce45870e
    uid: fa3ade57-cc28-4f0c-8163-7dda840c37fc
  spec:
    acquireTime: "2027-01-01T11:46:26.768478Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:26.768478Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d5a4be31-472c-4536-8cef-772343d1ec87 2027-01-01T11:46:29.954348889Z
        56ad55b9-2fce-4f9f-a578-712e754935f7
    creationTimestamp: "2027-01-01T11:46:29Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-closing-overdue-1-0a009ad7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-closing-overdue-1-0a009ad7
      uid: 7505e49c-801b-457b-88a9-2ebf1a85587b
    uid: 54ddc46b-447e-48d9-8e73-939d3d4943ca
  spec:
    acquireTime: "2027-01-01T11:46:29.954385Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:29.954385Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:29Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-closing-overdue-1-67f0fc8a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-closing-overdue-1-67f0fc8a
      uid: 256f637c-91d8-4cb1-9dfb-e5854aaa8564
    uid: c89553f4-8781-4dee-b708-0db68a78a11e
  spec:
    acquireTime: "2027-01-01T11:46:29.362938Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:29.362938Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:31Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-cleared-1-1-875e41da
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-cleared-1-1-875e41da
      uid: 70006804-2a25-4370-8863-27b665443b15
    uid: a34296fa-aa49-4d97-89ad-c3c0946fbd5e
  spec:
    acquireTime: "2027-01-01T11:46:31.148824Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:31.148824Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d5a4be31-472c-4536-8cef-772343d1ec87 2027-01-01T11:46:31.959236749Z
        a3d0f721-f935-4f58-a6d0-3b33c53b8f58
    creationTimestamp: "2027-01-01T11:46:31Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-cleared-1-1-e7eba8e9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-cleared-1-1-e7eba8e9
      uid: 1e6a6f26-da4d-4fff-939e-ca818507c16d
    uid: 3baf5fe8-6e74-487e-9498-72d18bbacd6a
  spec:
    acquireTime: "2027-01-01T11:46:31.959261Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:31.959261Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d5a4be31-472c-4536-8cef-772343d1ec87 2027-01-01T11:46:27.994842435Z
        c0efe02b-fb48-4b18-ab4a-b0f6962ac9f2
    creationTimestamp: "2027-01-01T11:46:27Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-overdue-1-48ff48cc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-overdue-1-48ff48cc
      uid: 13b53932-bda3-4c1b-88ec-3d90f7e540f3
    uid: efa12a83-3d50-48e7-a7ea-7b62a5d94f46
  spec:
    acquireTime: "2027-01-01T11:46:27.994865Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:27.994865Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:27Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-overdue-1-83180991
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-overdue-1-83180991
      uid: 5b6e0b5c-30ee-460e-82e3-b8c9a76edeeb
    uid: 85cea85c-4e11-4880-b37f-74ec45a7e85f
  spec:
    acquireTime: "2027-01-01T11:46:27.394063Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:27.394063Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:33Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-held-overdue-1-1258ac21
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-held-overdue-1-1258ac21
      uid: a55544a9-de33-4f22-9d59-bb1aa8e5c73d
    uid: cec9b3e3-e5f6-458e-bd9c-1a66414b67ee
  spec:
    acquireTime: "2027-01-01T11:46:33.430700Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:33.430700Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d5a4be31-472c-4536-8cef-772343d1ec87 2027-01-01T11:46:26.224931227Z
        cee399b3-818b-4ab9-aaa8-ab00e48f1733
    creationTimestamp: "2027-01-01T11:46:26Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-open-overdue-1-1522de42
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-open-overdue-1-1522de42
      uid: 4ccabb6f-cca9-4ccf-8a05-d25e582d07c8
    uid: fee472e1-ffc9-4266-96e3-29cd5d75cdd5
  spec:
    acquireTime: "2027-01-01T11:46:26.224944Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:26.224944Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:26Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-open-overdue-1-d1ecfab9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-open-overdue-1-d1ecfab9
      uid: c85a730c-d203-46b0-a87f-f27749134755
    uid: f3baebd1-48f3-4dfb-9cb6-187d5c2fc1fa
  spec:
    acquireTime: "2027-01-01T11:46:26.205914Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:26.205914Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:31Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-cleared-1-1-cfd8b84d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-cleared-1-1-cfd8b84d
      uid: 6446c4d5-2335-40d8-bbb9-1565ac670ad8
    uid: 404c8921-6bd3-4124-88c0-c6b27572563e
  spec:
    acquireTime: "2027-01-01T11:46:31.726370Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:31.726370Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d5a4be31-472c-4536-8cef-772343d1ec87 2027-01-01T11:46:32.884919556Z
        217951f7-dd8c-4604-b39e-1cdf5deb148f
    creationTimestamp: "2027-01-01T11:46:32Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-cleared-1-1-ef8fee44
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-cleared-1-1-ef8fee44
      uid: 055abd2b-805a-4a34-8bbb-c2a3466287f6
    uid: 37a7f8f4-927e-4d69-94c5-133ce2db2f3a
  spec:
    acquireTime: "2027-01-01T11:46:32.884970Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:32.884970Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:46:28Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-overdue-1-2bf4206d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-overdue-1-2bf4206d
      uid: 9a843bf3-233b-4088-9a9f-deedd973f8ea
    uid: 4f8b2854-972d-4b12-abed-af07c2b8dcf4
  spec:
    acquireTime: "2027-01-01T11:46:28.354487Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:28.354487Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d5a4be31-472c-4536-8cef-772343d1ec87 2027-01-01T11:46:28.831763923Z
        ae429b13-3db7-49f4-ab86-759138a332d8
    creationTimestamp: "2027-01-01T11:46:28Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-overdue-1-ec25936e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-overdue-1-ec25936e
      uid: e1e53a79-b7eb-4c31-872d-ea82b4ab648b
    uid: 7f607b71-7bea-4411-ada5-1105f9fbafa9
  spec:
    acquireTime: "2027-01-01T11:46:28.831800Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:46:28.831800Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-failing-overdue-1-affee706
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-failing-overdue-1-affee706
      uid: dfd477c9-40d3-42b4-8a12-30b1baef8a1b
    uid: 16d0f764-6ce3-43f4-b2f4-6c04e5ff46b0
  spec:
    acquireTime: "2027-01-01T11:47:59.002920Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-01T11:47:59.002920Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-gone-overdue-1-9cf412a7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-gone-overdue-1-9cf412a7
      uid: ce7d47c2-4509-44ce-8913-d748f3b7156c
    uid: 61a1ee09-747f-4169-8ae6-7175111dbcad
  spec:
    acquireTime: "2027-01-01T11:47:48.398518Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:47:48.398518Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-holding-overdue-1-ba1ea150
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-holding-overdue-1-ba1ea150
      uid: 3343f80f-dda2-4e10-8645-c5c154ce2fca
    uid: 15181c7b-806f-465f-a39d-b9be8e230a14
  spec:
    acquireTime: "2027-01-01T11:47:47.851925Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:47:47.851925Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-limited-overdue-1-38ea28f5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-limited-overdue-1-38ea28f5
      uid: c48d5789-86f1-4cb9-92ee-5cae6f9d6a67
    uid: 74c628c2-6864-4863-8a3c-8fb4c85ac104
  spec:
    acquireTime: "2027-01-01T11:47:47.492617Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-01T11:47:59.002738Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-not-found-overdue-1-f6cbd970
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-not-found-overdue-1-f6cbd970
      uid: 900b24cb-65cb-4c50-b5de-1a60b7e5c5af
    uid: f4911c2d-8c37-422e-9b3e-df781b1349c4
  spec:
    acquireTime: "2027-01-01T11:47:48.185586Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-01T11:48:00.004883Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:54Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-not-found-too-overdue-1-38116a5f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-not-found-too-overdue-1-38116a5f
      uid: b02fee6e-5222-4c8a-8082-a12deb8879ae
    uid: d0e8700d-934e-4735-b5cd-528ae962ac85
  spec:
    acquireTime: "2027-01-01T11:47:54.009927Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-01T11:47:54.009927Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-refusing-overdue-1-baa71561
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-refusing-overdue-1-baa71561
      uid: a2c360a7-0cb8-463a-a93e-3ac145c20e50
    uid: b04b6e62-a3f6-4e91-827c-ce7fb3512d4f
  spec:
    acquireTime: "2027-01-01T11:47:47.722432Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-01T11:47:52.000920Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-silent-overdue-1-5cce83db
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-silent-overdue-1-5cce83db
      uid: 8f6879e8-3c0e-4ee3-88c6-02d8fd3db325
    uid: c3a8e881-5d90-4bae-9ba6-77ba13a8bfc5
  spec:
    acquireTime: "2027-01-01T11:47:47.594839Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-01T11:48:02.740546Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-unauthorized-overdue-1-008d91d7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-unauthorized-overdue-1-008d91d7
      uid: 709d49d1-e0a7-4aaa-b940-fd8def3f8592
    uid: c7abfc8a-6f59-48d8-9780-67b93e70fd49
  spec:
    acquireTime: "2027-01-01T11:47:47.972459Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-01T11:48:00.007016Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T11:47:54Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-unauthorized-too-overdue-1-8ac9d03c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-unauthorized-too-overdue-1-8ac9d03c
      uid: 280c3efb-cdf1-4f4d-ae4a-b22902fc6e31
    uid: bf09fdc3-ded9-4493-b2d6-7d5d54f400fa
  spec:
    acquireTime: "2027-01-01T11:47:54.015528Z"
    holderIdentity: vm_468cfc55-0206-41b0-b866-7f5311e3f215
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-01T11:47:54.015528Z"
