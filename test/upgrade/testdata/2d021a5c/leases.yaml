- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: abandoned-overdue-1-3537d6c5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: abandoned-overdue-1-3537d6c5
      uid: 6f6ac0fa-0b02-41c7-af00-b5da8c42e8c6
    uid: d24d5acc-2244-4fc0-b0d8-a28cb992c2ed
  spec:
    acquireTime: "2026-12-31T07:17:08.113164Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:13.001502Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cancelled-overdue-1-2c51650b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cancelled-overdue-1-2c51650b
      uid: 8189c152-1c51-430c-887e-0d5b0cd8e749
    uid: fc055320-8df4-4640-9036-dab39b72c8bd
  spec:
    acquireTime: "2026-12-31T07:15:02.508114Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.508114Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cancelled-overdue-1-8beacc30
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cancelled-overdue-1-8beacc30
      uid: c959cf68-ff53-44b2-a26c-2dc6a362a881
    uid: a2dd0ba5-c135-497b-9de1-d3489e5e6a81
  spec:
    acquireTime: "2026-12-31T07:15:02.581421Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.581421Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 6682608d-30ab-4189-a666-aaa88dccfa3a 2026-12-31T07:15:42.782656667Z
        c0f73349-a21c-463e-acd1-161570fb27e6
    creationTimestamp: "2026-12-31T07:15:42Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-4f14f8e7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-4f14f8e7
      uid: a91b73f5-ef88-4330-8558-3e80fe5d9197
    uid: c24748c0-4522-45a9-85d0-1d2dded99f92
  spec:
    acquireTime: "2026-12-31T07:15:42.782683Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:42.782683Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: e6da9874-4f5b-497e-990d-f7dc3601d90b 2026-12-31T07:15:42.774494907Z
        81562e22-8d76-48ee-af1b-782d9efbf01d
    creationTimestamp: "2026-12-31T07:15:42Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-5835c80a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-5835c80a
      uid: a00a2181-6fe5-41ae-bc2e-181a4e1b1a22
    uid: 9470fd2f-5063-424d-9433-810a20009583
  spec:
    acquireTime: "2026-12-31T07:15:42.774520Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:42.774520Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-a81c79b8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-a81c79b8
      uid: 1cb7fa53-3bcd-40a5-b30f-234777ebcfc1
    uid: b46e736a-97b0-4428-b493-b463e0e90182
  spec:
    acquireTime: "2026-12-31T07:15:42.807491Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:42.807491Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: ee26d93e-f294-4f8a-a323-55f2093efad9 2026-12-31T07:15:42.904172915Z
        1a77d144-4af1-4cb8-b7c7-311f8816af56
    creationTimestamp: "2026-12-31T07:15:42Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-b8c5abb5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-b8c5abb5
      uid: 8badbc79-01b7-47ee-b35b-7d9433a4c33b
    uid: 7e1d0bad-1d6e-4dab-876c-08e4dfbc2716
  spec:
    acquireTime: "2026-12-31T07:15:42.904207Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:42.904207Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:50Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-acknowledged-2026-12-31-e7770b62-overdue-1-ba57e675
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-acknowledged-2026-12-31-e7770b62-overdue-1-ba57e675
      uid: 20717514-d43b-4c5f-8e69-d343779e8a3d
    uid: e9f116c5-4221-4c5e-b432-d2f346fcc5d7
  spec:
    acquireTime: "2026-12-31T07:15:50.606627Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:50.606627Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-cancelled-2026-12-31-166f5fdc-cleared-1-1-0c31a992
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-cancelled-2026-12-31-166f5fdc-cleared-1-1-0c31a992
      uid: 7f5b9716-239e-4775-83f7-58d2f36de68c
    uid: b983d00a-4e68-4cd1-8c4c-2d3814732a1f
  spec:
    acquireTime: "2026-12-31T07:15:51.657244Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:51.657244Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-cancelled-2026-12-31-166f5fdc-overdue-1-b8f23f2b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-cancelled-2026-12-31-166f5fdc-overdue-1-b8f23f2b
      uid: dceed316-a306-4db0-8b83-47f7023cf241
    uid: 4d36ced2-34a1-4391-9562-8c467cb650c1
  spec:
    acquireTime: "2026-12-31T07:15:51.353205Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:51.353205Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-completed-2026-12-31-8adf996c-cleared-1-1-cd6b3166
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-completed-2026-12-31-8adf996c-cleared-1-1-cd6b3166
      uid: 341b6df3-bf0b-40e9-9bc9-bf90a5ad4b66
    uid: 2aeb0b7e-130a-4fa3-a471-b16ab05d881c
  spec:
    acquireTime: "2026-12-31T07:15:51.327315Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:51.327315Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-completed-2026-12-31-8adf996c-overdue-1-6d58ed0f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-completed-2026-12-31-8adf996c-overdue-1-6d58ed0f
      uid: 7e6a1f64-d539-4b02-ae14-4573ff620620
    uid: 2dadfb75-fa62-4d6c-91e1-ba4eded214f2
  spec:
    acquireTime: "2026-12-31T07:15:51.044079Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:51.044079Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:54Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-deleted-2026-12-31-35a428f7-overdue-1-5d33f5d0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-deleted-2026-12-31-35a428f7-overdue-1-5d33f5d0
      uid: 2b7683e4-d1ae-4893-a7a4-0d05edfef426
    uid: 7d053458-2abc-4954-8381-5921545061fa
  spec:
    acquireTime: "2026-12-31T07:15:54.067345Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:54.067345Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:49Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-earlier-template-overdue-2026-12-31-313f59b2-overdue-1-51912ee3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-earlier-template-overdue-2026-12-31-313f59b2-overdue-1-51912ee3
      uid: 93400383-63a4-47d0-99d2-65d49acb33b5
    uid: 7f6ea1ce-edf2-4846-a4b2-0412c3862102
  spec:
    acquireTime: "2026-12-31T07:15:49.583662Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:49.583662Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:52Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-2026-12-31-fba5e261-cleared-1-1-17f85916
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-2026-12-31-fba5e261-cleared-1-1-17f85916
      uid: d45620f5-6e4e-4a56-a633-e7fd764a3ff3
    uid: 9d611c2a-02d8-43a1-8e78-125c5204891f
  spec:
    acquireTime: "2026-12-31T07:15:52.230116Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:52.230116Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-2026-12-31-fba5e261-overdue-1-f04f0726
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-2026-12-31-fba5e261-overdue-1-f04f0726
      uid: 388a861e-7abb-4611-8461-de14c83a8811
    uid: d5039b29-ed0b-4e77-a25d-20623be43933
  spec:
    acquireTime: "2026-12-31T07:15:51.953082Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:51.953082Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:52Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-completed-2026-12-31-e3483b8f-cleared-1-1-007acacc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-completed-2026-12-31-e3483b8f-cleared-1-1-007acacc
      uid: af3e864d-3510-4d32-a042-dcffd6cde92d
    uid: 0a858268-0758-47ba-8c92-61124a4dc46b
  spec:
    acquireTime: "2026-12-31T07:15:52.467291Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:52.467291Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:52Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-completed-2026-12-31-e3483b8f-overdue-1-ac29e2fc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-completed-2026-12-31-e3483b8f-overdue-1-ac29e2fc
      uid: 4a80b858-4360-43f2-9e2a-989d8116d668
    uid: 77f68702-008f-4de3-b961-8c6bafd4e50a
  spec:
    acquireTime: "2026-12-31T07:15:52.213005Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:52.213005Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:50Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-overdue-2026-12-31-64851ecf-overdue-1-17be5880
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-overdue-2026-12-31-64851ecf-overdue-1-17be5880
      uid: adf17de5-6d6f-4125-8841-9948f1565e13
    uid: 41e3d5e3-d955-4551-bdbf-14a42113921f
  spec:
    acquireTime: "2026-12-31T07:15:50.028742Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:50.028742Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-reassigned-2026-12-31-818db66e-overdue-1-71db768e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-reassigned-2026-12-31-818db66e-overdue-1-71db768e
      uid: ee4d98fe-e863-4359-b150-ce98e9d0cddd
    uid: 36435b61-ce25-499d-a4c7-d20246061df3
  spec:
    acquireTime: "2026-12-31T07:15:51.838418Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:51.838418Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:50Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-reminded-2027-01-03-0ac5c994-reminder-604800-1798934400-1-868110ee
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-reminded-2027-01-03-0ac5c994-reminder-604800-1798934400-1-868110ee
      uid: 95615e92-92d1-4e88-bcf3-d2a2c55ccdb6
    uid: 786cdb58-c846-4ff4-8156-9e1fe21427cb
  spec:
    acquireTime: "2026-12-31T07:15:50.259908Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:50.259908Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-snoozed-2026-12-31-04574f77-cleared-1-1-2adc41bf
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-snoozed-2026-12-31-04574f77-cleared-1-1-2adc41bf
      uid: 77a5738a-6cbb-4fa1-9d0c-9e8976ababcc
    uid: 58d1139b-5a48-4a85-955d-eb6c97ff8eb0
  spec:
    acquireTime: "2026-12-31T07:15:51.016997Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:51.016997Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:50Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-snoozed-2026-12-31-04574f77-overdue-1-60f93f15
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-snoozed-2026-12-31-04574f77-overdue-1-60f93f15
      uid: a416f2ae-872f-4e3d-bb56-09d7a84ae126
    uid: d0380b85-128b-4dd7-85c5-fcdf993c81b9
  spec:
    acquireTime: "2026-12-31T07:15:50.844082Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:50.844082Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:54Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-2026-12-31-68f2124b-cleared-1-1-400ddca6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-2026-12-31-68f2124b-cleared-1-1-400ddca6
      uid: 80ed4995-84ff-45a8-b154-22f09f091826
    uid: 1dc6886b-5aaf-45d3-b0fe-5406950be5da
  spec:
    acquireTime: "2026-12-31T07:15:54.299073Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:59.000479Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:53Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-2026-12-31-68f2124b-overdue-1-a560c800
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-2026-12-31-68f2124b-overdue-1-a560c800
      uid: 5e3c2d1a-a17a-4ba7-a6f6-7cf783e1517e
    uid: e0ead050-ae38-48dc-b1fd-bdf69dea188a
  spec:
    acquireTime: "2026-12-31T07:15:53.768540Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:53.768540Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:53Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-acknowledged-2026-12-31-a23f7a82-cleared-1-1-5fa3f4c2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-acknowledged-2026-12-31-a23f7a82-cleared-1-1-5fa3f4c2
      uid: 14a8d132-52ee-489b-bce3-14ebfd41b5a2
    uid: 6ffec589-3183-4ed9-9953-a70aa4344bf1
  spec:
    acquireTime: "2026-12-31T07:15:53.598628Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:53.598628Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:53Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-acknowledged-2026-12-31-a23f7a82-overdue-1-4bd62cb0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-acknowledged-2026-12-31-a23f7a82-overdue-1-4bd62cb0
      uid: c0a96788-faaf-467a-a240-b3d9820b27ed
    uid: 484b9ff5-f9c1-4361-a5c3-be8335bf1638
  spec:
    acquireTime: "2026-12-31T07:15:53.182502Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:53.182502Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-overdue-1-0c07d716
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-overdue-1-0c07d716
      uid: 93dd5830-c444-460d-9e68-ed54dbf97c66
    uid: 7aa1c145-911c-453c-91a3-f7ea852ab50b
  spec:
    acquireTime: "2026-12-31T07:15:02.560552Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.560552Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-overdue-1-ecf6de18
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-overdue-1-ecf6de18
      uid: a3dfdbc4-527b-4704-87a8-8c6f52756ac1
    uid: ff7cdfe3-e071-4c41-96dc-720b7a891b85
  spec:
    acquireTime: "2026-12-31T07:15:02.574538Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.574538Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:03Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-unheard-overdue-1-d1544e56
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-unheard-overdue-1-d1544e56
      uid: 047e6b69-56a6-4efe-96e8-8d32b221958d
    uid: cac43330-1cd3-4a08-87d4-2bb49644f023
  spec:
    acquireTime: "2026-12-31T07:17:03.350861Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:03.350861Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:00Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: digest-sent-20261231t0717-overdue-1-d0c598f4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: digest-sent-20261231t0717-overdue-1-d0c598f4
      uid: 8afa4a9f-f3f2-4f3e-b554-e5ca04269d5f
    uid: 57366f1e-138d-43a9-8286-81ee5729f40f
  spec:
    acquireTime: "2026-12-31T07:17:00.275249Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:00.275249Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-escalated-1-1-5883e402
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-escalated-1-1-5883e402
      uid: bfa67e7f-8fff-410d-8e7e-e47dc54e83e9
    uid: 550c2a9e-91b5-458c-8d48-aa0cea565437
  spec:
    acquireTime: "2026-12-31T07:15:02.748197Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.748197Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-overdue-1-20dc06f0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-overdue-1-20dc06f0
      uid: 324a91ef-ebd4-4fa8-90ce-2ff7bb27a8f6
    uid: 0adedfcb-8d95-459b-9b3a-2b0383873167
  spec:
    acquireTime: "2026-12-31T07:15:02.509872Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.509872Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-overdue-1-a9021171
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-overdue-1-a9021171
      uid: 8a304585-d88e-4ed3-8c23-d9540df13db8
    uid: fefcec50-c41c-4dd1-a413-a5d31bf22208
  spec:
    acquireTime: "2026-12-31T07:15:02.567610Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.567610Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 01e95bd6-6431-43fd-bf19-79ba04e239ef 2026-12-31T07:15:47.765033458Z
        c12c2ea1-1941-4c25-8b99-bc36c252c39a
    creationTimestamp: "2026-12-31T07:15:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-0-overdue-1-9950dc55
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-0-overdue-1-9950dc55
      uid: b10a370b-9692-4fad-8af1-0301877e7cae
    uid: 8e842486-3bcb-4150-8820-4c0d9b11d3cd
  spec:
    acquireTime: "2026-12-31T07:15:47.765339Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:47.765339Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-1-overdue-1-13fffcd5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-1-overdue-1-13fffcd5
      uid: 6dd03bb0-a40c-43a9-acd9-7b6c8088a503
    uid: 4492f2cc-d81f-47f6-9176-b0a4d2e0e96f
  spec:
    acquireTime: "2026-12-31T07:15:47.769784Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:47.769784Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-2-overdue-1-40cca66c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-2-overdue-1-40cca66c
      uid: b3a10ae0-5a4b-4f89-9b5d-c34cb4fb18e8
    uid: d5f2b32b-db6f-4208-ac75-727eb4406caf
  spec:
    acquireTime: "2026-12-31T07:15:47.770044Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:47.770044Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-3-overdue-1-a73475c7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-3-overdue-1-a73475c7
      uid: f7690fdc-865e-43d4-aa9d-cc309ab0b23c
    uid: 903845cf-ca14-4254-b92e-5673c913b672
  spec:
    acquireTime: "2026-12-31T07:15:47.770272Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:47.770272Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:47Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-4-overdue-1-df765bbd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-4-overdue-1-df765bbd
      uid: 15d55111-03b7-4e40-a20b-505d559bb8d3
    uid: df7e138e-96c3-4a6f-b5b2-8668fe9e5c70
  spec:
    acquireTime: "2026-12-31T07:15:47.769374Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:47.769374Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:33Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: imported-completed-overdue-1-8c8da0c1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: imported-completed-overdue-1-8c8da0c1
      uid: 6eb95841-d3a0-4e0e-8217-fa5fdbe9ed09
    uid: c45496f6-507f-4043-91bb-b42c2645ce69
  spec:
    acquireTime: "2026-12-31T07:15:33.449151Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:33.449151Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:33Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: imported-overdue-overdue-1-259a1ab6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: imported-overdue-overdue-1-259a1ab6
      uid: 2ea3c8a1-28ab-431d-8dd5-bfc51526e89f
    uid: c862b9c8-7614-4616-954a-6596c78d8f6a
  spec:
    acquireTime: "2026-12-31T07:15:33.446995Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:33.446995Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:33Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: imported-renewed-overdue-1-2210fb32
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: imported-renewed-overdue-1-2210fb32
      uid: e62951e6-6598-419d-8394-574432bb48d7
    uid: 5f5f69cf-a9bd-4cb4-87a3-21da940b1dde
  spec:
    acquireTime: "2026-12-31T07:15:33.447395Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:33.447395Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: ee26d93e-f294-4f8a-a323-55f2093efad9 2026-12-31T07:15:43.8673087Z
        afd6b4c0-03d0-419e-957b-0f823100afbf
    creationTimestamp: "2026-12-31T07:15:43Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-acknowledged-acknowledged-1-1-1c6719bb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-acknowledged-acknowledged-1-1-1c6719bb
      uid: afa936aa-67f8-47fd-97d1-b283b5fc504e
    uid: b8067e44-4d6b-463b-86fd-7449c8be06a7
  spec:
    acquireTime: "2026-12-31T07:15:43.867330Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:43.867330Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: ee26d93e-f294-4f8a-a323-55f2093efad9 2026-12-31T07:15:43.393774389Z
        391fbdb5-64be-4ad7-8f74-af3eaa2d6706
    creationTimestamp: "2026-12-31T07:15:43Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-acknowledged-overdue-1-a4dfb793
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-acknowledged-overdue-1-a4dfb793
      uid: 3ab7b7ed-473a-4a2e-93fb-6df4d6264660
    uid: 719e7b99-e841-4114-8dea-0fde4ec50e32
  spec:
    acquireTime: "2026-12-31T07:15:43.393817Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:43.393817Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: ee26d93e-f294-4f8a-a323-55f2093efad9 2026-12-31T07:15:44.949411158Z
        94941104-ce6a-479f-9029-71c867532798
    creationTimestamp: "2026-12-31T07:15:44Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-resolved-cleared-1-1-1136b933
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-resolved-cleared-1-1-1136b933
      uid: a91ec544-16c9-4a75-b3e8-be1371d00b2f
    uid: 427c64a0-d3e4-4c9e-a4c8-a7103c26dea1
  spec:
    acquireTime: "2026-12-31T07:15:44.949435Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:44.949435Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: ee26d93e-f294-4f8a-a323-55f2093efad9 2026-12-31T07:15:44.427066403Z
        f62429a0-28b2-49ef-a93c-fdf7b56838b2
    creationTimestamp: "2026-12-31T07:15:44Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-resolved-overdue-1-355e0f78
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-resolved-overdue-1-355e0f78
      uid: b9eee12b-0615-4602-aa18-5833c8781b0c
    uid: fcd596ee-6ee6-4ab4-9a6e-88fd6ee5d457
  spec:
    acquireTime: "2026-12-31T07:15:44.427110Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:44.427110Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:13Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: marked-overdue-1-1a86cae4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: marked-overdue-1-1a86cae4
      uid: a83f96ec-82a9-4cb0-bc73-8044f4069dec
    uid: e28f1a3a-cfd0-422e-9512-dea730e82bcc
  spec:
    acquireTime: "2026-12-31T07:17:13.146550Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:18.000574Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:00Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: missed-20261231t0715-overdue-1-bd61b760
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: missed-20261231t0715-overdue-1-bd61b760
      uid: 3db3a0a6-7bd2-492c-b988-7dd16290238f
    uid: ac4bf8b6-83cc-4254-95f1-3be095541c65
  spec:
    acquireTime: "2026-12-31T07:15:00.623637Z"
    holderIdentity: vm_26b95fed-9887-4d06-b7fb-5bd9aaac0dbb
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:00.623637Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: overdue-overdue-1-6bdabd12
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: overdue-overdue-1-6bdabd12
      uid: ebaf948c-9e56-4601-a06e-1b01e82e39e0
    uid: fa020dc3-ce64-4066-8e94-049ebc83c579
  spec:
    acquireTime: "2026-12-31T07:15:02.490787Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.490787Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: overdue-overdue-1-f4d9f731
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: overdue-overdue-1-f4d9f731
      uid: 2323cc69-1eb8-43ac-9fd3-fc57feb6532f
    uid: 2e294bd8-fb8e-4435-9c14-0469cf83c4cb
  spec:
    acquireTime: "2026-12-31T07:15:02.566985Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.566985Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-ack-expired-overdue-1-d7211238
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-ack-expired-overdue-1-d7211238
      uid: ba823190-fd06-4ae8-82dd-af21ded9949a
    uid: 4df23538-45c7-4f46-85f1-6d8f07939024
  spec:
    acquireTime: "2026-12-31T07:15:05.454875Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:05.454875Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:10Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-ack-expired-repeated-1-1-772f2b4e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-ack-expired-repeated-1-1-772f2b4e
      uid: d2097333-025a-4309-9a3c-daf0d22ce8c3
    uid: c2311b2b-3e61-404a-9f9e-f487ac98b0d7
  spec:
    acquireTime: "2026-12-31T07:15:10.026624Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:10.026624Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-acknowledged-overdue-1-92022c3a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-acknowledged-overdue-1-92022c3a
      uid: 2f84a8df-11ff-49a1-a666-0cf53d51d313
    uid: 9dd0e955-6aac-4a0a-af17-034b923de27c
  spec:
    acquireTime: "2026-12-31T07:15:05.185844Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:05.185844Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:06Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-cancelled-overdue-1-b21c48a5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-cancelled-overdue-1-b21c48a5
      uid: 78f915f1-19db-4f1f-8c07-50df5b79175b
    uid: a4251498-db25-4031-98ac-6acacc765e76
  spec:
    acquireTime: "2026-12-31T07:15:06.186838Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:06.186838Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-completed-overdue-1-37943c20
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-completed-overdue-1-37943c20
      uid: 67f94b6b-8130-40d5-b5a4-72fdef056d2b
    uid: fed09bba-0c79-45c0-bdfc-8576a08b67a6
  spec:
    acquireTime: "2026-12-31T07:15:05.956979Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:05.956979Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-snoozed-overdue-1-7c994b1e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-snoozed-overdue-1-7c994b1e
      uid: dfd257dd-32e0-4ccf-86d7-9d90425fc2fa
    uid: 07ed9e0f-0c4e-46a0-a64d-34b8a027e67f
  spec:
    acquireTime: "2026-12-31T07:15:05.729501Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:05.729501Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reminded-reminder-604800-1798874106-1-b5b9bc77
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reminded-reminder-604800-1798874106-1-b5b9bc77
      uid: a09a6148-b226-4df1-bbc9-9e850f5e25bc
    uid: c76daa97-1e4e-499e-864a-ab9dc248d684
  spec:
    acquireTime: "2026-12-31T07:15:05.109522Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:05.109522Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-by-interval-overdue-1-e752b562
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-by-interval-overdue-1-e752b562
      uid: 96e9e020-3a45-4d7d-93e7-ad6465ef8669
    uid: b1f7bb50-db33-47da-81ed-457872ec5290
  spec:
    acquireTime: "2026-12-31T07:15:21.096274Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:21.096274Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-misleading-overdue-1-9d2885dc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-misleading-overdue-1-9d2885dc
      uid: e39a1538-98b1-4c2b-b5d2-bf527b2c49d4
    uid: 210b8ff4-0458-4ea6-9e72-3c208b6c4f24
  spec:
    acquireTime: "2026-12-31T07:15:21.877587Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:21.877587Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overdue-1-3f5dd26b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overdue-1-3f5dd26b
      uid: fdf9650f-bb07-41bb-83e3-7b12ba8b4935
    uid: 2229fbf5-cb66-4d5d-8cdb-02d18c0ebd29
  spec:
    acquireTime: "2026-12-31T07:15:21.276606Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:21.276606Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overridden-overdue-1-79290269
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overridden-overdue-1-79290269
      uid: 801b1b3c-f16b-47f0-86f4-5949d2ce2f3a
    uid: 1f62436c-5878-4b88-a44e-0f9a8db7d495
  spec:
    acquireTime: "2026-12-31T07:15:21.474987Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:21.474987Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overridden-overdue-overdue-1-c5a2d1bd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overridden-overdue-overdue-1-c5a2d1bd
      uid: 8e0faa18-74d6-4036-a2fd-38724fb40d63
    uid: 7df10d1d-77a7-4cd3-a87f-67eaf1b3a739
  spec:
    acquireTime: "2026-12-31T07:15:21.667175Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:21.667175Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:22Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overridden-overdue-overdue-2-ce3a071e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overridden-overdue-overdue-2-ce3a071e
      uid: 79483c7b-a99b-4a5e-9f97-d6fa4af32933
    uid: 7430f4ab-4b62-4ed5-8ce3-869e9b1a0224
  spec:
    acquireTime: "2026-12-31T07:15:22.138794Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:22.138794Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reopened-overdue-1-0ff17b3b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reopened-overdue-1-0ff17b3b
      uid: 1faad990-935a-432f-8237-7e6e9796f924
    uid: 2ac5eb85-3a7e-4808-805d-9a327c77a137
  spec:
    acquireTime: "2026-12-31T07:15:02.531053Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.531053Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reopened-overdue-1-628b4211
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reopened-overdue-1-628b4211
      uid: 40f42655-f083-46dc-adfe-ba1007c4a057
    uid: 4883dbc8-2e33-47dd-80e1-cf28d35e1ac6
  spec:
    acquireTime: "2026-12-31T07:15:02.491434Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.491434Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: repeated-overdue-1-ae38862e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: repeated-overdue-1-ae38862e
      uid: ae3e1d2a-6972-4da8-bd92-0074a975dbe7
    uid: 6972281c-1297-4e47-a54a-c225bbce88e3
  spec:
    acquireTime: "2026-12-31T07:15:05.169821Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:05.169821Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: repeated-repeated-1-1-bdf8fb8c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: repeated-repeated-1-1-bdf8fb8c
      uid: ba137cf4-2ba8-4b39-a843-764641e40d15
    uid: 93853e4d-150e-4cef-b94a-019e3db2c582
  spec:
    acquireTime: "2026-12-31T07:15:21.018912Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:21.018912Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:22Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: rescheduled-overdue-1-51c13da7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: rescheduled-overdue-1-51c13da7
      uid: 3ad0f0dc-4d05-4e14-90f4-fd3a53338772
    uid: 4138225c-6d1c-4f52-afe1-c2ba09dad2d1
  spec:
    acquireTime: "2026-12-31T07:15:22.256244Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:22.256244Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:33Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: rescheduled-overdue-overdue-1-28517f24
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: rescheduled-overdue-overdue-1-28517f24
      uid: 8ce8370a-9398-4274-bf87-1a26408aa0c3
    uid: 04547f51-abc6-436e-9615-44d98a849735
  spec:
    acquireTime: "2026-12-31T07:15:33.014811Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:33.014811Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:22Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: rescheduled-reminded-reminder-604800-1798960523-1-d41f6dd5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: rescheduled-reminded-reminder-604800-1798960523-1-d41f6dd5
      uid: 5c0008c3-039d-449b-9064-92e03bb0d8da
    uid: 3c2ed915-7a07-4588-9e3b-735dc6543461
  spec:
    acquireTime: "2026-12-31T07:15:22.770214Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:22.770214Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: restored-held-overdue-1-6d3d3fe5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: restored-held-overdue-1-6d3d3fe5
      uid: 1fc84af5-d526-45e2-990a-0072b3952f26
    uid: 1801eb3d-65e6-40f2-b914-cc0fb6dd310a
  spec:
    acquireTime: "2026-12-31T07:15:02.421814Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.421814Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-overdue-1-037cb7e7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-overdue-1-037cb7e7
      uid: cc5a5380-4361-4830-8205-138e7cd1986c
    uid: d89f0b41-f38e-4caf-84fa-d43f2780f4e2
  spec:
    acquireTime: "2026-12-31T07:15:02.557763Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.557763Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-overdue-1-c77d267a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-overdue-1-c77d267a
      uid: 5b098850-126b-4e90-81af-ec10c112365f
    uid: 80612eb1-225f-4063-b51a-98531fd3680e
  spec:
    acquireTime: "2026-12-31T07:15:02.479279Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.479279Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-1-35e220fe
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-1-35e220fe
      uid: b3d8bfa3-ecf3-4b18-8744-64c256a78796
    uid: 44c635d2-eccb-4e7c-a09c-f6301c4748b0
  spec:
    acquireTime: "2026-12-31T07:15:02.491151Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.491151Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-1-f820a82e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-1-f820a82e
      uid: 639f5a13-63d3-4edf-87cb-b061c99bba56
    uid: 333d3e7d-5f3f-4174-ba61-61bb08f2cfb6
  spec:
    acquireTime: "2026-12-31T07:15:02.349236Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:02.349236Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-2-959cafea
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-2-959cafea
      uid: 15372ec6-b76a-4f53-a4ca-b71892de9085
    uid: bea208a9-f205-4006-b887-caecd8fcdab3
  spec:
    acquireTime: "2026-12-31T07:15:05.019900Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:05.019900Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-2-d9cf2ec6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-2-d9cf2ec6
      uid: e5563d94-26cd-447c-acf9-97f4f8d793d9
    uid: 89dba402-17d1-4000-8556-017f38f79dae
  spec:
    acquireTime: "2026-12-31T07:15:05.038029Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:05.038029Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-completed-20270103t0800-reminder-604800-1798963200-1-d8a406ad
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-completed-20270103t0800-reminder-604800-1798963200-1-d8a406ad
      uid: 53af980d-f0d8-4514-a4e1-b64fcaeacbe7
    uid: 779792fc-b301-443d-a63c-d5f1c5ad3532
  spec:
    acquireTime: "2026-12-31T07:15:48.412961Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:48.412961Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-deleted-20270103t0800-reminder-604800-1798963200-1-dce9e172
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-deleted-20270103t0800-reminder-604800-1798963200-1-dce9e172
      uid: 8235b229-928d-4c9e-bef7-72fe62cd022f
    uid: 225ff151-67c4-4b13-8940-2270326f1672
  spec:
    acquireTime: "2026-12-31T07:15:48.414059Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:48.414059Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-open-20270103t0800-reminder-604800-1798963200-1-c85c5a2b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-open-20270103t0800-reminder-604800-1798963200-1-c85c5a2b
      uid: f83f5052-ece3-49db-bbe4-a4fcbafadfe1
    uid: 6d6efb2f-3c7f-4743-86ed-ec6b47c5db86
  spec:
    acquireTime: "2026-12-31T07:15:48.362427Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:48.362427Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:39Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-acknowledged-1-1-7aa94bb0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-acknowledged-1-1-7aa94bb0
      uid: 12bfb1fd-7fdc-4c89-af60-848327af410a
    uid: 99efc9b4-fdcd-4e33-94f1-bb2758be928e
  spec:
    acquireTime: "2026-12-31T07:15:39.251072Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:39.251072Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: f3df8522-944d-4546-9bed-c10907c316f6 2026-12-31T07:15:39.737886026Z
        38b3b327-dcac-47b2-aa6f-10874fdfe551
    creationTimestamp: "2026-12-31T07:15:39Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-acknowledged-1-1-e39e6d2e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-acknowledged-1-1-e39e6d2e
      uid: f1904f64-37ca-4877-85f0-05cacca32772
    uid: 9551dec6-03f5-4d91-b1f1-a991a9bce221
  spec:
    acquireTime: "2026-12-31T07:15:39.737927Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:39.737927Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:35Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-overdue-1-c1d64d1e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-overdue-1-c1d64d1e
      uid: 3d357ba0-345c-40c0-adac-43ea772150f8
    uid: 2863969e-8cb8-4b63-b65e-9f2613b11cc3
  spec:
    acquireTime: "2026-12-31T07:15:35.092875Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:35.092875Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: f3df8522-944d-4546-9bed-c10907c316f6 2026-12-31T07:15:35.66197552Z
        90a88858-4c86-41bf-b742-5f474cdc05d9
    creationTimestamp: "2026-12-31T07:15:35Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-overdue-1-d7db7a9f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-overdue-1-d7db7a9f
      uid: aaa27929-ccf8-4447-9042-b8ff940fbbc4
    uid: e4d45931-6a4b-4494-9cbc-a832d8c0be6f
  spec:
    acquireTime: "2026-12-31T07:15:35.661999Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:35.661999Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:38Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-closing-overdue-1-99d52a62
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-closing-overdue-1-99d52a62
      uid: ac2a4387-b7b1-413f-bd21-078346bf77ea
    uid: 0634c3ca-5ee0-489a-a0c4-f09aba677a55
  spec:
    acquireTime: "2026-12-31T07:15:38.117508Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:38.117508Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: f3df8522-944d-4546-9bed-c10907c316f6 2026-12-31T07:15:38.631762777Z
        b52ff8a6-0ca5-4a11-8bca-b9e2cb750c19
    creationTimestamp: "2026-12-31T07:15:38Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-closing-overdue-1-b774de5b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-closing-overdue-1-b774de5b
      uid: 6d980608-50c6-4794-9b9f-12e73f37c3d0
    uid: 36c51a33-ece2-489a-aa04-82c247414319
  spec:
    acquireTime: "2026-12-31T07:15:38.631787Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:38.631787Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: f3df8522-944d-4546-9bed-c10907c316f6 2026-12-31T07:15:40.590473069Z
        42d128d4-54d9-42fb-a7d0-52886b3c2d7e
    creationTimestamp: "2026-12-31T07:15:40Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-cleared-1-1-a82c6218
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-cleared-1-1-a82c6218
      uid: 428891c0-a2a5-4af0-8eb5-7bedab13900b
    uid: 9d4e2cea-d6b4-423f-a039-0e394953ce53
  spec:
    acquireTime: "2026-12-31T07:15:40.590521Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:40.590521Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:39Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-cleared-1-1-d3563b5e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-cleared-1-1-d3563b5e
      uid: bf161b08-1a6c-4d51-b356-cfd55d539c0a
    uid: 5b803496-d0c0-48ab-bb62-17fde01032ac
  spec:
    acquireTime: "2026-12-31T07:15:39.433438Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:39.433438Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: f3df8522-944d-4546-9bed-c10907c316f6 2026-12-31T07:15:36.692335642Z
        7cc4457e-54d0-494f-8bec-18fc692ed3d2
    creationTimestamp: "2026-12-31T07:15:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-overdue-1-10a89cd0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-overdue-1-10a89cd0
      uid: eaf32a38-5edd-42f0-aed4-841c8154eee2
    uid: 35c7b1ff-4b93-4879-993b-cf784c9dcb55
  spec:
    acquireTime: "2026-12-31T07:15:36.692369Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:36.692369Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-overdue-1-930fd460
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-overdue-1-930fd460
      uid: 457ba228-28f5-4694-9947-5fbb1b3499da
    uid: 03f8f213-2039-4a5f-a2ab-16fde25bce8a
  spec:
    acquireTime: "2026-12-31T07:15:36.091080Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:36.091080Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-held-overdue-1-6d1b75f5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-held-overdue-1-6d1b75f5
      uid: ede6aac1-c9f0-4b96-a3eb-2b7d3cdcc24a
    uid: 8ae84036-1da9-4795-b8cf-128010148014
  spec:
    acquireTime: "2026-12-31T07:15:42.167246Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:42.167246Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-open-overdue-1-09e56c86
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-open-overdue-1-09e56c86
      uid: a1c0d3ce-066a-4e64-9716-9c850d887527
    uid: ac5dccf0-161e-4dec-a0d9-b73c35753e0a
  spec:
    acquireTime: "2026-12-31T07:15:34.982167Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:34.982167Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: f3df8522-944d-4546-9bed-c10907c316f6 2026-12-31T07:15:34.994507565Z
        a2401095-80f2-46af-8854-1eb1e736a4af
    creationTimestamp: "2026-12-31T07:15:35Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-open-overdue-1-a19d080f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-open-overdue-1-a19d080f
      uid: 64135e85-3e5a-42c6-8d22-c89baaa15422
    uid: e3945164-5819-4d76-af34-aa37a279955d
  spec:
    acquireTime: "2026-12-31T07:15:34.994537Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:34.994537Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:39Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-cleared-1-1-498aa445
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-cleared-1-1-498aa445
      uid: 026536bb-9197-41f9-8d21-15ec46e8203a
    uid: 47317bb3-b9a4-4f22-b9c7-e63d128ba58f
  spec:
    acquireTime: "2026-12-31T07:15:39.612262Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:39.612262Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: f3df8522-944d-4546-9bed-c10907c316f6 2026-12-31T07:15:41.634334578Z
        3c217591-baad-48e2-a3fd-327c09c5c010
    creationTimestamp: "2026-12-31T07:15:41Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-cleared-1-1-627fe098
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-cleared-1-1-627fe098
      uid: a8866d62-193d-440e-911e-18b445abe1e5
    uid: f17c0edb-1828-4450-ace4-eebea8bc584b
  spec:
    acquireTime: "2026-12-31T07:15:41.634378Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:41.634378Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:15:37Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-overdue-1-c74ea232
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-overdue-1-c74ea232
      uid: acae8c97-6078-46d8-949d-01af4f5fee35
    uid: a2423a08-4b83-4e37-8999-6526ca6f21e1
  spec:
    acquireTime: "2026-12-31T07:15:37.102412Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:37.102412Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: f3df8522-944d-4546-9bed-c10907c316f6 2026-12-31T07:15:37.613471616Z
        8f24582e-13ea-4aaa-8fcb-43b9f7715600
    creationTimestamp: "2026-12-31T07:15:37Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-overdue-1-c7cffcda
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-overdue-1-c7cffcda
      uid: 2f97202b-1485-4b37-b527-686d92776128
    uid: 08dac301-49b0-4113-a170-ce50001c5cac
  spec:
    acquireTime: "2026-12-31T07:15:37.613495Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-31T07:15:37.613495Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-failing-overdue-1-8174d2cc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-failing-overdue-1-8174d2cc
      uid: 872bbe73-1b92-4295-a687-548ff86d398c
    uid: 1ef38a83-1f6c-42fb-911c-2af13c154278
  spec:
    acquireTime: "2026-12-31T07:17:14.001482Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:14.001482Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-gone-overdue-1-50d8dc5b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-gone-overdue-1-50d8dc5b
      uid: 0a0d8d29-0c2d-4474-8f10-bf6cc8138da5
    uid: 83a74928-5bb2-49ba-b696-9abb246bbbf1
  spec:
    acquireTime: "2026-12-31T07:17:02.797716Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:02.797716Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-holding-overdue-1-be00e1e8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-holding-overdue-1-be00e1e8
      uid: ce6f021b-a9e2-4c28-a98b-950824031c72
    uid: 56adce1e-3e70-4bbe-a493-596b17e2bf03
  spec:
    acquireTime: "2026-12-31T07:17:02.597434Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:02.597434Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-limited-overdue-1-6ce032bc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-limited-overdue-1-6ce032bc
      uid: a1331f7a-4b2b-4908-8fc2-7e21fe3ef4b8
    uid: 9010fd99-469e-4adc-a691-9490a98c14ee
  spec:
    acquireTime: "2026-12-31T07:17:02.401001Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:14.002012Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-not-found-overdue-1-ca7e3ab2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-not-found-overdue-1-ca7e3ab2
      uid: 4fa08d4b-364f-46e5-a73c-9ec270f994fb
    uid: e3c57c79-3b19-45ac-acea-db2a718d119d
  spec:
    acquireTime: "2026-12-31T07:17:02.734808Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:14.002556Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-not-found-too-overdue-1-7eb6c91a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-not-found-too-overdue-1-7eb6c91a
      uid: bb95b67a-ec96-41e4-ba4d-90978c3e5782
    uid: baa0e4f0-7fc5-442e-853e-4410ca75845c
  spec:
    acquireTime: "2026-12-31T07:17:08.001006Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:08.001006Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-refusing-overdue-1-1d4bde33
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-refusing-overdue-1-1d4bde33
      uid: 918ea1b0-a4f3-4156-ba73-95263ae569f0
    uid: 98cc4523-7859-45ad-9a86-3a07dbf6475b
  spec:
    acquireTime: "2026-12-31T07:17:02.538532Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:07.000872Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-silent-overdue-1-d6c5bca3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-silent-overdue-1-d6c5bca3
      uid: 7d84781e-a533-4868-9661-d03b3e0f1cb0
    uid: 83c71c43-5cb6-4ba6-913b-e7c5485a63fa
  spec:
    acquireTime: "2026-12-31T07:17:02.474141Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:17.529469Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-unauthorized-overdue-1-a8341956
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-unauthorized-overdue-1-a8341956
      uid: 45cf773c-35d6-41e2-a7d9-e0be7f2a63b3
    uid: f172fa12-ee5f-44ca-8642-9fa5b7c20b38
  spec:
    acquireTime: "2026-12-31T07:17:02.671575Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:14.002137Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-31T07:17:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-unauthorized-too-overdue-1-dca93548
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-unauthorized-too-overdue-1-dca93548
      uid: 0ac9f514-3621-482f-9fb2-3457dcaabd1e
    uid: 08887de0-4a8a-4c0b-8cd5-ea6d0d7212cb
  spec:
    acquireTime: "2026-12-31T07:17:08.001982Z"
    holderIdentity: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-31T07:17:08.001982Z"
