- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:13Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: abandoned-overdue-1-ab3c2e00
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: abandoned-overdue-1-ab3c2e00
      uid: d0cf5e2a-7e23-4e39-ab09-f1d31b42bb83
    uid: 9cb40aef-8537-439a-a242-dc71a09d7bcd
  spec:
    acquireTime: "2026-12-27T12:17:13.272769Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:18.001251Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cancelled-overdue-1-146c5c17
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cancelled-overdue-1-146c5c17
      uid: 9aa1cb28-e0fd-4dff-8e1f-277b6b775843
    uid: c74a0fce-782f-4057-8ce6-a28f670dd6c8
  spec:
    acquireTime: "2026-12-27T12:16:05.651305Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.651305Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cancelled-overdue-1-a065c48f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cancelled-overdue-1-a065c48f
      uid: 600ad3c3-9409-427b-9d99-4988477107d7
    uid: b0821a06-7700-4c69-b329-f7ab156acb20
  spec:
    acquireTime: "2026-12-27T12:16:05.146387Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.146387Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 8acfd457-755e-49bb-bb53-82465e7db283 2026-12-27T12:16:25.449230465Z
        08fc01f9-4f23-4da4-8bd5-16dfa718d993
    creationTimestamp: "2026-12-27T12:16:25Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-04ca2f09
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-04ca2f09
      uid: ee5907ad-7c83-405b-959a-550e9064ac74
    uid: d977117c-5c75-4bed-8ef3-fc0704f9a630
  spec:
    acquireTime: "2026-12-27T12:16:25.449408Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:25.449408Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: c872e239-3fc6-4db9-80ed-9e4e0272cbe6 2026-12-27T12:16:25.597069698Z
        747f43ee-85f8-49a6-a00c-7bdca49cfa6c
    creationTimestamp: "2026-12-27T12:16:25Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-4ca74a37
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-4ca74a37
      uid: a8ad1237-2ca8-4f07-b917-73454c2e7d38
    uid: 7cc4a393-90d1-4f35-8b7c-22e7a9fe2610
  spec:
    acquireTime: "2026-12-27T12:16:25.597106Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:25.597106Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d93e8786-fd1a-49ec-ad1e-feb43fd7298e 2026-12-27T12:16:25.512584781Z
        ce666008-10f8-4ce2-a044-482630c65d83
    creationTimestamp: "2026-12-27T12:16:25Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-5ec7ba4a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-5ec7ba4a
      uid: 826ca03a-71be-4e04-bb9f-844c40d6e45a
    uid: 0715e9c4-7a5c-4f17-b7b0-6b5aa135a102
  spec:
    acquireTime: "2026-12-27T12:16:25.512628Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:25.512628Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:25Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-a5269193
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-a5269193
      uid: 9694dc90-b6be-46c6-a68e-c40adfc78897
    uid: 20054215-3f8c-406e-af42-2886428a447d
  spec:
    acquireTime: "2026-12-27T12:16:25.692361Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:25.692361Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-acknowledged-2026-12-27-cf489e9d-overdue-1-0e88c7de
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-acknowledged-2026-12-27-cf489e9d-overdue-1-0e88c7de
      uid: c164741d-2f37-41af-835e-9f57061b5a0a
    uid: 057aae71-df03-4aff-9291-510d18b0a7d4
  spec:
    acquireTime: "2026-12-27T12:16:34.264819Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:34.264819Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-cancelled-2026-12-27-aa23dcac-cleared-1-1-46dd5de7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-cancelled-2026-12-27-aa23dcac-cleared-1-1-46dd5de7
      uid: af0c520f-0073-4567-ad64-94be4868b9ce
    uid: bbaafa59-f3e9-4701-87e6-fb280a81a183
  spec:
    acquireTime: "2026-12-27T12:16:36.769355Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:36.769355Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-cancelled-2026-12-27-aa23dcac-overdue-1-d8435fdd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-cancelled-2026-12-27-aa23dcac-overdue-1-d8435fdd
      uid: 2e535916-0e1e-4f7d-a44d-e7e62f9a2918
    uid: 9fc02a32-9b0c-4030-91e9-d9d6abaa8e4d
  spec:
    acquireTime: "2026-12-27T12:16:36.277185Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:36.277185Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-completed-2026-12-27-0d66f4e1-cleared-1-1-5d82fcc4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-completed-2026-12-27-0d66f4e1-cleared-1-1-5d82fcc4
      uid: 8276ef6b-883f-4ddc-9ffc-1c3b535f5bab
    uid: 4b37af74-cec4-401a-aca2-0de0f3e3735d
  spec:
    acquireTime: "2026-12-27T12:16:36.221270Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:36.221270Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:35Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-completed-2026-12-27-0d66f4e1-overdue-1-83b3343c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-completed-2026-12-27-0d66f4e1-overdue-1-83b3343c
      uid: 737185c2-344b-4ad2-b2a3-ffdd02e28c37
    uid: 35e9211c-337e-4ddb-acda-fb75fcb1dad4
  spec:
    acquireTime: "2026-12-27T12:16:35.694738Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:35.694738Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:38Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-deleted-2026-12-27-add7fa52-overdue-1-1500a84d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-deleted-2026-12-27-add7fa52-overdue-1-1500a84d
      uid: 152a8ffa-ec98-4b8b-a77b-ec2f2fd7a847
    uid: c972974c-e222-4975-8bba-5b231f087552
  spec:
    acquireTime: "2026-12-27T12:16:38.929265Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:38.929265Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:33Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-earlier-template-overdue-2026-12-27-1a5bcaaa-overdue-1-4cd60025
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-earlier-template-overdue-2026-12-27-1a5bcaaa-overdue-1-4cd60025
      uid: 62b3e1b7-245d-40fa-9f25-c06c4e399230
    uid: 37b4c8b6-22dc-4b96-a844-302a86118f7f
  spec:
    acquireTime: "2026-12-27T12:16:33.250480Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:33.250480Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:37Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-2026-12-27-ccf127c0-cleared-1-1-90e65d0d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-2026-12-27-ccf127c0-cleared-1-1-90e65d0d
      uid: 97d31633-e79d-465a-b2cd-79b6a722a02d
    uid: bca0d0fb-1f29-40b3-b061-8e3a4f0b6176
  spec:
    acquireTime: "2026-12-27T12:16:37.584538Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:37.584538Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:37Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-2026-12-27-ccf127c0-overdue-1-4af27706
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-2026-12-27-ccf127c0-overdue-1-4af27706
      uid: 4c8f594a-f13e-4016-a69d-aa4c885bae91
    uid: 0ddfe89e-85af-49ff-ac4c-9853cb42e584
  spec:
    acquireTime: "2026-12-27T12:16:37.406764Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:37.406764Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:37Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-completed-2026-12-27-e890f973-cleared-1-1-8adf2e83
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-completed-2026-12-27-e890f973-cleared-1-1-8adf2e83
      uid: 226093da-5f22-44bc-bafa-da04e54b5bf4
    uid: 8d150295-3650-406d-9425-fe49dc1f6ef8
  spec:
    acquireTime: "2026-12-27T12:16:37.794744Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:37.794744Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:37Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-completed-2026-12-27-e890f973-overdue-1-c9381a2d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-completed-2026-12-27-e890f973-overdue-1-c9381a2d
      uid: ace5de7b-b735-4f3f-b1ff-74b4ef6f6626
    uid: 36b61934-14c6-4c66-8efa-9fb7753c4d06
  spec:
    acquireTime: "2026-12-27T12:16:37.628592Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:37.628592Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:33Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-overdue-2026-12-27-a1c47947-overdue-1-224126bc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-overdue-2026-12-27-a1c47947-overdue-1-224126bc
      uid: a8a0da5e-8894-4648-b2ac-0f7452adb5e6
    uid: b79e9e87-c74e-44b6-bd85-edc646038be8
  spec:
    acquireTime: "2026-12-27T12:16:33.890351Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:33.890351Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-reassigned-2026-12-27-9c6b1ece-overdue-1-2f62dd74
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-reassigned-2026-12-27-9c6b1ece-overdue-1-2f62dd74
      uid: 916eb790-1bf5-4998-b250-10506f8be730
    uid: 8f6010e5-e397-4e0f-a3ee-904b02e7b30e
  spec:
    acquireTime: "2026-12-27T12:16:36.971887Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:36.971887Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-reminded-2026-12-30-1310ec50-reminder-604800-1798588800-1-17fd3223
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-reminded-2026-12-30-1310ec50-reminder-604800-1798588800-1-17fd3223
      uid: 17b64b5f-74e9-406f-94d9-699918969a64
    uid: 644e51db-f2d8-4ade-b167-f1020ed1b105
  spec:
    acquireTime: "2026-12-27T12:16:34.064316Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:34.064316Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:35Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-snoozed-2026-12-27-49c58e28-cleared-1-1-eaefe4c3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-snoozed-2026-12-27-49c58e28-cleared-1-1-eaefe4c3
      uid: ac691d16-26a3-4252-9bb8-b12c497a83c0
    uid: 61b3b8c0-625e-484e-994c-14c973499539
  spec:
    acquireTime: "2026-12-27T12:16:35.560933Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:35.560933Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-snoozed-2026-12-27-49c58e28-overdue-1-18fa6e62
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-snoozed-2026-12-27-49c58e28-overdue-1-18fa6e62
      uid: e9794223-fd12-4b76-8a69-28f449cb787c
    uid: 8973afcb-aeb0-485c-9875-3755a6a07833
  spec:
    acquireTime: "2026-12-27T12:16:34.864397Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:34.864397Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:39Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-2026-12-27-3f9b064c-cleared-1-1-e51a0230
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-2026-12-27-3f9b064c-cleared-1-1-e51a0230
      uid: e9100d0c-fa3b-4143-99d4-35986d2334c8
    uid: 4cec9c85-5114-482f-87f5-99ff308f9143
  spec:
    acquireTime: "2026-12-27T12:16:39.145904Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:44.001319Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:38Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-2026-12-27-3f9b064c-overdue-1-05f3d92e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-2026-12-27-3f9b064c-overdue-1-05f3d92e
      uid: 9b12834f-6ded-46bc-9d05-3254f5fe1b0a
    uid: e2d9d1c3-d1ba-4de7-9c5a-e9f56dc2f34f
  spec:
    acquireTime: "2026-12-27T12:16:38.784393Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:38.784393Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-overdue-1-2840284e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-overdue-1-2840284e
      uid: ae904ba8-6d85-47d6-8475-76870431fa35
    uid: 8e2abb1d-025f-4934-bcbb-15b5fe75109b
  spec:
    acquireTime: "2026-12-27T12:16:05.287249Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.287249Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-overdue-1-bea9a577
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-overdue-1-bea9a577
      uid: 5207a52f-8e89-48f6-a424-e9ca48f33daa
    uid: a2aa1eda-b7e5-4b37-950e-0eacb69ed6f5
  spec:
    acquireTime: "2026-12-27T12:16:05.151200Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.151200Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-unheard-overdue-1-52da9d1f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-unheard-overdue-1-52da9d1f
      uid: 4a19d3f4-3a35-4fdf-93d3-2d0d59984140
    uid: 2ce78b65-e24d-4abf-87a3-3ccfa4793386
  spec:
    acquireTime: "2026-12-27T12:17:03.806974Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:03.806974Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:00Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: digest-sent-20261227t1217-overdue-1-29f4c419
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: digest-sent-20261227t1217-overdue-1-29f4c419
      uid: c726b3b4-1766-4e4d-bc7a-efa53b88233b
    uid: 3a7c6c5b-6962-4f4a-931b-c67c2bfdca8d
  spec:
    acquireTime: "2026-12-27T12:17:00.246020Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:00.246020Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-escalated-1-1-e25b9209
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-escalated-1-1-e25b9209
      uid: e3320c2d-513d-42ad-b09d-911ddc36d92f
    uid: c34792b5-08ae-4a2d-9c97-d4636c35d9c2
  spec:
    acquireTime: "2026-12-27T12:16:05.723306Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.723306Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-overdue-1-33b5f3da
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-overdue-1-33b5f3da
      uid: ce30681b-83ab-4d8b-ae4e-f29e5d8a2ecc
    uid: ae0d02c6-c990-4514-9865-d5d04f91bc9e
  spec:
    acquireTime: "2026-12-27T12:16:05.178245Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.178245Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-overdue-1-c893b5af
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-overdue-1-c893b5af
      uid: 483f2e89-ead2-475a-aaef-2b8ebe73db9c
    uid: 4beb0ea8-3dea-41d0-8cad-7707802d05dd
  spec:
    acquireTime: "2026-12-27T12:16:05.103704Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.103704Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 03719883-3dc6-40b2-9cde-5ace00a0bf16 2026-12-27T12:16:30.831868612Z
        9fba4d92-5197-42fb-a3c2-a962c4505ef2
    creationTimestamp: "2026-12-27T12:16:30Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-0-overdue-1-d6cd9b0c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-0-overdue-1-d6cd9b0c
      uid: a457b58c-2ac7-4ec2-a87e-5f452639a820
    uid: 6fab841a-c69d-4137-aa41-99a42a0d3e33
  spec:
    acquireTime: "2026-12-27T12:16:30.832398Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:30.832398Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:30Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-1-overdue-1-078af2b0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-1-overdue-1-078af2b0
      uid: 6feb3cbc-c755-4954-a470-5896189e0951
    uid: 308e54c7-3e56-4899-92ff-c043ba80acf4
  spec:
    acquireTime: "2026-12-27T12:16:30.848095Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:30.848095Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:30Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-2-overdue-1-b673ff18
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-2-overdue-1-b673ff18
      uid: ed9a4587-4980-4c6a-a496-8814ba2f87fa
    uid: 06e6203e-1307-495e-a37b-fd8512a49f4c
  spec:
    acquireTime: "2026-12-27T12:16:30.848214Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:30.848214Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:30Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-3-overdue-1-c417d692
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-3-overdue-1-c417d692
      uid: 69555761-c699-43a7-a2b7-8903eb8b4e9f
    uid: 7d71155c-cce0-409f-b25a-8ef45c9ce3ec
  spec:
    acquireTime: "2026-12-27T12:16:30.848336Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:30.848336Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:30Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-4-overdue-1-812e7584
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-4-overdue-1-812e7584
      uid: ca5ebcfd-247f-4669-881a-5690d7e37d45
    uid: dcf109d4-bd63-4916-87d0-531c6a04a3da
  spec:
    acquireTime: "2026-12-27T12:16:30.847490Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:30.847490Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: c872e239-3fc6-4db9-80ed-9e4e0272cbe6 2026-12-27T12:16:26.73222163Z
        1c7a3574-b1ab-47fa-8f5c-fc73bb89146d
    creationTimestamp: "2026-12-27T12:16:26Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-acknowledged-acknowledged-1-1-345c8606
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-acknowledged-acknowledged-1-1-345c8606
      uid: c02940ab-97ba-49b9-a77b-c8e182725edc
    uid: e4980250-61a4-4cb7-966f-7c2cb3e280b8
  spec:
    acquireTime: "2026-12-27T12:16:26.732254Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:26.732254Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: c872e239-3fc6-4db9-80ed-9e4e0272cbe6 2026-12-27T12:16:26.000431445Z
        842455a4-f011-4bbc-9fcc-bd1171b07da9
    creationTimestamp: "2026-12-27T12:16:26Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-acknowledged-overdue-1-88498c9b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-acknowledged-overdue-1-88498c9b
      uid: ea00c5b8-8435-468b-859a-31184d235fd6
    uid: 92bb0377-e99f-4659-a415-af0b32282f54
  spec:
    acquireTime: "2026-12-27T12:16:26.000461Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:26.000461Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: c872e239-3fc6-4db9-80ed-9e4e0272cbe6 2026-12-27T12:16:27.911663282Z
        2c6deb7c-c51c-4064-bfd4-5a2fb198d11a
    creationTimestamp: "2026-12-27T12:16:27Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-resolved-cleared-1-1-292df2fa
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-resolved-cleared-1-1-292df2fa
      uid: ee8de2ad-011d-4552-8d59-3c594e4da445
    uid: fe7212f2-b342-466f-95a0-c8809fba900f
  spec:
    acquireTime: "2026-12-27T12:16:27.911717Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:27.911717Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: c872e239-3fc6-4db9-80ed-9e4e0272cbe6 2026-12-27T12:16:27.00075146Z
        bb3f4961-4c21-4960-a4d9-f45638c5de41
    creationTimestamp: "2026-12-27T12:16:27Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-resolved-overdue-1-5c8c64c4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-resolved-overdue-1-5c8c64c4
      uid: 76af1644-00ea-415a-8771-fa52917e8f10
    uid: 79ec9a22-2e2b-4fc9-9c51-d1799818d91f
  spec:
    acquireTime: "2026-12-27T12:16:27.000776Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:27.000776Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: marked-overdue-1-0880827f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: marked-overdue-1-0880827f
      uid: 83895ad5-f07e-41c2-9e81-d0d68117fed7
    uid: 9a58e1cd-4e54-40b8-bd6f-b932d25811d6
  spec:
    acquireTime: "2026-12-27T12:17:08.155619Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:13.000959Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:01Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: missed-20261227t1216-overdue-1-40dbe631
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: missed-20261227t1216-overdue-1-40dbe631
      uid: d87c4d92-26c8-4e5a-bdfd-909300485ea8
    uid: 78373711-1e72-4e8b-9147-9fe2022fa969
  spec:
    acquireTime: "2026-12-27T12:16:01.373539Z"
    holderIdentity: vm_80de0792-1001-4984-a32e-26212a62f030
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:01.373539Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: overdue-overdue-1-66acb29c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: overdue-overdue-1-66acb29c
      uid: b046a772-b02b-4181-b5fb-88e0244c1796
    uid: 592b70f0-f745-4b2e-9c1f-092593849395
  spec:
    acquireTime: "2026-12-27T12:16:05.098992Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.098992Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: overdue-overdue-1-bf42584b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: overdue-overdue-1-bf42584b
      uid: 75c3d600-107a-4d29-b8fb-1e1a83f4b302
    uid: a75652e5-d70b-4108-84de-03ef8635acba
  spec:
    acquireTime: "2026-12-27T12:16:05.179340Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.179340Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-ack-expired-overdue-1-fb101772
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-ack-expired-overdue-1-fb101772
      uid: cf1aab9e-0e8f-42e8-82fc-0a0e4f190ce9
    uid: c47abb5e-7b95-446b-9d38-a67c07142f30
  spec:
    acquireTime: "2026-12-27T12:16:09.989412Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:09.989412Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-ack-expired-repeated-1-1-c1d60bd0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-ack-expired-repeated-1-1-c1d60bd0
      uid: 677ce437-0855-44c1-a1a6-8da187af2264
    uid: 31c39034-5368-439f-9431-1200ee83436c
  spec:
    acquireTime: "2026-12-27T12:16:15.039148Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:15.039148Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-acknowledged-overdue-1-db0675d8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-acknowledged-overdue-1-db0675d8
      uid: 1d9a42a0-3b8c-4668-8598-dac90050274c
    uid: b8ff894a-1b46-4532-89af-f80422cab740
  spec:
    acquireTime: "2026-12-27T12:16:09.396304Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:09.396304Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:11Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-cancelled-overdue-1-e4f3de94
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-cancelled-overdue-1-e4f3de94
      uid: 542a9c0b-a8cc-4a56-a7de-4d53dfddb02f
    uid: ae80ccfa-0ae6-4621-bb60-366b09aa6d68
  spec:
    acquireTime: "2026-12-27T12:16:11.563745Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:11.563745Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:10Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-completed-overdue-1-8c33683b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-completed-overdue-1-8c33683b
      uid: e618f6cf-ddc5-43fe-bf47-2599bd98515f
    uid: aafb4ec5-0192-436d-b7b0-8860c32d5a63
  spec:
    acquireTime: "2026-12-27T12:16:10.988230Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:10.988230Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:10Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-snoozed-overdue-1-b9d125f5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-snoozed-overdue-1-b9d125f5
      uid: ee691d6f-ea9e-4931-98ad-59167766d4d0
    uid: 9a4779ba-0ca1-468c-887e-26a44c4b147d
  spec:
    acquireTime: "2026-12-27T12:16:10.435727Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:10.435727Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reminded-reminder-604800-1798546570-1-02402fc6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reminded-reminder-604800-1798546570-1-02402fc6
      uid: d022557b-cf34-4b66-9f3a-0a51cd3b010f
    uid: 5343c598-e1b5-4eb4-b3eb-50a40a4e09e4
  spec:
    acquireTime: "2026-12-27T12:16:09.212924Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:09.212924Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reopened-overdue-1-5160f6d7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reopened-overdue-1-5160f6d7
      uid: 3329812b-3d0c-4fdd-88fc-97721f532c0d
    uid: 75ade3f4-d514-4f3c-8bef-7eaf0190878a
  spec:
    acquireTime: "2026-12-27T12:16:05.178920Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.178920Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reopened-overdue-1-ae845774
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reopened-overdue-1-ae845774
      uid: bcf2627f-9ba9-4365-8cf1-90f4c99e0a71
    uid: 9eea3a1a-37b8-49a6-ac29-61908354fef7
  spec:
    acquireTime: "2026-12-27T12:16:05.422777Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.422777Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: repeated-overdue-1-d2a65198
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: repeated-overdue-1-d2a65198
      uid: a1da6f93-df57-4f60-a849-a2926cb83374
    uid: 8be32dcd-7713-4d4c-b5e6-7a06e3eaa2a6
  spec:
    acquireTime: "2026-12-27T12:16:09.347604Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:09.347604Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:25Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: repeated-repeated-1-1-2cd2e5c4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: repeated-repeated-1-1-2cd2e5c4
      uid: efeee8ef-63bd-46ca-b048-7b0af70c6431
    uid: 0103dec7-1153-4667-b55f-1ba9b416688f
  spec:
    acquireTime: "2026-12-27T12:16:25.066542Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:25.066542Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: restored-held-overdue-1-bcc6daf0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: restored-held-overdue-1-bcc6daf0
      uid: 54b492af-a58d-4879-8dbf-59f595d89ba1
    uid: 2af3b6ca-818d-4fe9-80dd-06a15f9b70ab
  spec:
    acquireTime: "2026-12-27T12:16:05.039223Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.039223Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-overdue-1-8f3804d4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-overdue-1-8f3804d4
      uid: 45b016aa-c4a5-4efd-bc2c-8ed759d4a5a8
    uid: bf52bc5f-f88b-4afd-92c7-22c7d166786e
  spec:
    acquireTime: "2026-12-27T12:16:05.288051Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.288051Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-overdue-1-fdf47e3b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-overdue-1-fdf47e3b
      uid: 72d06c20-0b69-4054-bd0c-06fefca06ac8
    uid: 7aa7ef7f-e516-48e3-8d4f-8c04997ae52b
  spec:
    acquireTime: "2026-12-27T12:16:05.099195Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.099195Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-1-2c49de42
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-1-2c49de42
      uid: 302f9899-ad45-4e1a-be11-c26835f8e87f
    uid: d892b89a-c2ab-4334-b98e-b394ac565306
  spec:
    acquireTime: "2026-12-27T12:16:05.097712Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.097712Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-1-81f86200
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-1-81f86200
      uid: a817a9db-a325-441b-bd40-f7e815b97db6
    uid: e253ff74-f004-4183-94f8-d2167563e719
  spec:
    acquireTime: "2026-12-27T12:16:05.178615Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:05.178615Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-2-81433565
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-2-81433565
      uid: f5754f4b-6c10-46c2-a013-d0ce53ade9c9
    uid: 708cf3da-ef23-4206-9b09-c4ccae524bc0
  spec:
    acquireTime: "2026-12-27T12:16:09.054811Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:09.054811Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-2-eb1a5423
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-2-eb1a5423
      uid: df9a14be-2220-4bb4-8b12-9dd78fb4a5ae
    uid: 4c64e943-3ac3-4add-aace-1e60dd3c5df2
  spec:
    acquireTime: "2026-12-27T12:16:09.081780Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:09.081780Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:32Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-completed-20261230t0800-reminder-604800-1798617600-1-65ab3385
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-completed-20261230t0800-reminder-604800-1798617600-1-65ab3385
      uid: 52cda18d-acc8-4e04-acd8-9e48fc16fe7c
    uid: d35845ee-bd44-4f10-8df7-9eede4874e74
  spec:
    acquireTime: "2026-12-27T12:16:32.005757Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:32.005757Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:32Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-deleted-20261230t0800-reminder-604800-1798617600-1-ea33c4ae
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-deleted-20261230t0800-reminder-604800-1798617600-1-ea33c4ae
      uid: bbf17272-276d-43df-9e75-c2df9a743e7f
    uid: 78705109-b7b6-48e6-8587-2dca71a3b813
  spec:
    acquireTime: "2026-12-27T12:16:32.044266Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:32.044266Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-open-20261230t0800-reminder-604800-1798617600-1-5cbf52e8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-open-20261230t0800-reminder-604800-1798617600-1-5cbf52e8
      uid: 3029d9da-d1e8-4107-a982-3b4b0f005995
    uid: 29727b1d-eb8b-4e64-b7fd-74cca722915c
  spec:
    acquireTime: "2026-12-27T12:16:31.894463Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:16:31.894463Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-failing-overdue-1-ede7ce72
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-failing-overdue-1-ede7ce72
      uid: aee21903-5bc8-4e06-b2a1-df2165570159
    uid: 555c0628-2e53-4248-88c1-9c40f422f637
  spec:
    acquireTime: "2026-12-27T12:17:14.001283Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:14.001283Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-gone-overdue-1-c5417b62
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-gone-overdue-1-c5417b62
      uid: c68f9a5c-64c5-4f64-b332-6172b37e957f
    uid: d4338b79-ac15-48f0-b8ba-bd9d1060d0e0
  spec:
    acquireTime: "2026-12-27T12:17:03.124128Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:03.124128Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-holding-overdue-1-e9315143
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-holding-overdue-1-e9315143
      uid: 70297509-80e1-406b-803d-8f1ac6ae96c9
    uid: 795000bf-160b-44ad-808e-5fb40128bc52
  spec:
    acquireTime: "2026-12-27T12:17:02.905288Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:02.905288Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-limited-overdue-1-9e9a5d2e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-limited-overdue-1-9e9a5d2e
      uid: bfe04113-a6b9-4696-9e5e-d201aa6622f7
    uid: 77df5b9d-cea7-4b8e-a68f-09538372e013
  spec:
    acquireTime: "2026-12-27T12:17:02.653680Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:14.000876Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-not-found-overdue-1-1ae5fbd7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-not-found-overdue-1-1ae5fbd7
      uid: 30f5ef20-9074-4f53-a8e1-e99ab3e7cdc0
    uid: 47714315-2a2e-4720-ac1b-30f3375dd16b
  spec:
    acquireTime: "2026-12-27T12:17:03.055990Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:15.002487Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-not-found-too-overdue-1-eb5ae063
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-not-found-too-overdue-1-eb5ae063
      uid: 9ddd6891-8065-4589-850d-0bf458e57305
    uid: 92eec11b-1bf8-4e19-96aa-15001a9f191c
  spec:
    acquireTime: "2026-12-27T12:17:09.001980Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:09.001980Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-refusing-overdue-1-d4267819
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-refusing-overdue-1-d4267819
      uid: 57d94446-cbcd-499b-b16f-f5e31f01904a
    uid: 9136700f-c4f0-43d4-be05-7dc53d7f7e13
  spec:
    acquireTime: "2026-12-27T12:17:02.823124Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:07.000964Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-silent-overdue-1-ce923732
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-silent-overdue-1-ce923732
      uid: de65f29c-1627-4609-8f4e-6447a44a7f0f
    uid: 37e3319d-49ce-43ee-9a20-d1dad64e036c
  spec:
    acquireTime: "2026-12-27T12:17:02.756139Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:17.866426Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-unauthorized-overdue-1-59cf7829
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-unauthorized-overdue-1-59cf7829
      uid: 3048397d-748a-4c50-adab-9cd0b3390128
    uid: 0ca2dc42-9b93-4d54-9b93-fa8482224d4e
  spec:
    acquireTime: "2026-12-27T12:17:02.988997Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:15.001042Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-27T12:17:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-unauthorized-too-overdue-1-f0972a6c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-unauthorized-too-overdue-1-f0972a6c
      uid: 20ba8514-15a2-4ba1-8eb0-28473fc97480
    uid: 4ac93c97-5d0d-4e48-b17e-2817bab636c2
  spec:
    acquireTime: "2026-12-27T12:17:09.001592Z"
    holderIdentity: vm_f7ffadfb-50c0-4e15-877d-02b684395822
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2026-12-27T12:17:09.001592Z"
