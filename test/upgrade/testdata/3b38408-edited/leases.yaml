- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-05T04:13:32Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: ahead-escalated-1-1-6206995a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: ahead-escalated-1-1-6206995a
      uid: d8e37a29-69df-4670-b094-1e7b07ac8cf4
    uid: 8dfbdd66-a670-4909-87ab-217f1f7d4962
  spec:
    acquireTime: "2027-01-05T04:13:32.274323Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:32.274323Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-05T04:13:32Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: ahead-overdue-1-144f25e4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: ahead-overdue-1-144f25e4
      uid: 2f739cae-1657-4afd-b5f1-51ade35713a9
    uid: c183b5c8-2d0d-487f-9854-bb791c31151f
  spec:
    acquireTime: "2027-01-05T04:13:32.197805Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:32.197805Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 18e6d0b4-c16f-4427-98af-1e14235dcd81 2027-01-05T04:13:34.015079714Z
        0faf7682-8905-4bdb-b610-e4680aafba02
    creationTimestamp: "2027-01-05T04:13:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: handover-overdue-1-9762f775
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: handover-overdue-1-9762f775
      uid: dd42b5e9-f00a-4680-8239-af54380ba037
    uid: 5ace28e2-917a-4be4-9415-d81c73ca0006
  spec:
    acquireTime: "2027-01-05T04:13:34.015114Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:34.015114Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-05T04:13:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: handover-repeated-1-1-418478d9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: handover-repeated-1-1-418478d9
      uid: e763bc54-5dbf-4e2d-a4f4-ccdc23cd7cee
    uid: 3f983ecb-3d10-48f6-ab6e-aded27d5e597
  spec:
    acquireTime: "2027-01-05T04:13:34.620002Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:34.620002Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: inserted-escalated-1-1-059c4b34
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: inserted-escalated-1-1-059c4b34
      uid: fa301206-f85c-439f-9004-8fab81a4b227
    uid: 67b9e745-e8da-487d-a781-9a34f90015ee
  spec:
    acquireTime: "2027-01-05T04:13:31.812459Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:31.812459Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-05T04:13:32Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: inserted-escalated-1-1-3a1e8901
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: inserted-escalated-1-1-3a1e8901
      uid: 979d2386-edb8-4428-ac19-d0ef5f21bd6e
    uid: 8e78e382-3973-4a3a-94d7-74edfd77c7c4
  spec:
    acquireTime: "2027-01-05T04:13:32.809496Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:32.809496Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: inserted-overdue-1-c7092fad
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: inserted-overdue-1-c7092fad
      uid: 977e83ba-d845-49a1-a53d-bac14c9c3ce9
    uid: 39124c82-02b1-4b44-8d50-46ae9108beb0
  spec:
    acquireTime: "2027-01-05T04:13:31.772260Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:31.772260Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: c36cfd65-56b0-4539-9088-22868565208e 2027-01-05T04:13:34.98184924Z
        a08f3a7d-8438-40f0-abf3-0329795df877
    creationTimestamp: "2027-01-05T04:13:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: moved-cleared-1-1-b7d80f86
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: moved-cleared-1-1-b7d80f86
      uid: c97e9469-9f65-41ba-9138-289c5646844d
    uid: c7962659-31d6-46af-9a6d-00f9ac385ca3
  spec:
    acquireTime: "2027-01-05T04:13:34.981868Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:34.981868Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: c36cfd65-56b0-4539-9088-22868565208e 2027-01-05T04:13:34.728598519Z
        ebb68c42-fc2f-47d0-899f-d78cd02d01cf
    creationTimestamp: "2027-01-05T04:13:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: moved-reminder-86400-1799158415-1-2a874f9f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: moved-reminder-86400-1799158415-1-2a874f9f
      uid: 9ff60399-1b07-4fe5-b3b0-9d24c52003ef
    uid: 7adb72de-e550-40e3-8b64-61f44648cd09
  spec:
    acquireTime: "2027-01-05T04:13:34.728617Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:34.728617Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-05T04:13:32Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: postponed-escalated-1-1-89bd0f89
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: postponed-escalated-1-1-89bd0f89
      uid: d1e84004-f2b4-440e-99a8-42f9e9cfe7a7
    uid: 7364d32f-3938-4927-bdfd-0e816d941ab4
  spec:
    acquireTime: "2027-01-05T04:13:31.995150Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:31.995150Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: postponed-overdue-1-8436291c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: postponed-overdue-1-8436291c
      uid: 7663543b-adf5-4650-af33-fc6a4db984a8
    uid: 5d5da2f1-d69c-442b-886b-bb09179882c7
  spec:
    acquireTime: "2027-01-05T04:13:31.960999Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:31.960999Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: c36cfd65-56b0-4539-9088-22868565208e 2027-01-05T04:13:34.27801552Z
        4ef438ad-4b04-4853-bb69-6e1b3fb891e4
    creationTimestamp: "2027-01-05T04:13:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: released-acknowledged-1-1-bf8720a6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: released-acknowledged-1-1-bf8720a6
      uid: 8708a29b-b192-421b-9519-bd2714e5ac00
    uid: 2f19f8aa-a9b8-4044-b161-0c7e20b70125
  spec:
    acquireTime: "2027-01-05T04:13:34.278033Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:34.278033Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-05T04:13:33Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: released-escalated-1-1-8513896f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: released-escalated-1-1-8513896f
      uid: 09ec61c3-6e72-47f6-a188-66fc9b3ba7a7
    uid: 6366ab84-2917-43a1-ad72-78af9463899b
  spec:
    acquireTime: "2027-01-05T04:13:33.061303Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:33.061303Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: c36cfd65-56b0-4539-9088-22868565208e 2027-01-05T04:13:33.048360985Z
        671689c4-91c9-45b0-97ff-9a806cdddf98
    creationTimestamp: "2027-01-05T04:13:33Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: released-overdue-1-1732092e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: released-overdue-1-1732092e
      uid: eb0e8b70-b11c-47e4-a293-748bb6406f26
    uid: 4d6995f6-2069-4b5c-9405-0b48aff75dca
  spec:
    acquireTime: "2027-01-05T04:13:33.048377Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:33.048377Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-05T04:13:34Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: released-repeated-1-1-c2e80b4e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: released-repeated-1-1-c2e80b4e
      uid: 4e2cbd73-2867-42a4-bce4-42b8ddb63c9e
    uid: d2433459-d9f8-43de-b039-cca767a5b72e
  spec:
    acquireTime: "2027-01-05T04:13:34.466450Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:34.466450Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: removed-escalated-1-1-7eca5670
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: removed-escalated-1-1-7eca5670
      uid: 9bf68ef1-4cdf-42e8-bd5c-11c2821aa180
    uid: 40ee7607-3ddb-412a-acee-170bf1090f61
  spec:
    acquireTime: "2027-01-05T04:13:31.576175Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:31.576175Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: removed-overdue-1-4571735a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: removed-overdue-1-4571735a
      uid: 6d086728-cfd2-4259-aa56-23c628b597b4
    uid: aa2e3535-a2bd-4826-a65c-8a8a84aa6c69
  spec:
    acquireTime: "2027-01-05T04:13:31.480374Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:31.480374Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-05T04:13:32Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: timer-overdue-1-77471920
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: timer-overdue-1-77471920
      uid: dffa8756-5428-46a7-a872-bae80fefed2d
    uid: d089d2de-91ea-4296-9b50-3255696eca1d
  spec:
    acquireTime: "2027-01-05T04:13:32.867205Z"
    holderIdentity: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-05T04:13:32.867205Z"
