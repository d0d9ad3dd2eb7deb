- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:26Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: abandoned-overdue-1-34b8f4ed
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: abandoned-overdue-1-34b8f4ed
      uid: 882db691-1db3-4857-85bb-2c6641d1dbaa
    uid: cf5239ca-3eb2-4962-9d8d-af856c976bab
  spec:
    acquireTime: "2027-01-09T17:34:26.596328Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:31.000951Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:50Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: board-overdue-19b1c6f65b21-overdue-1-95c4709c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: board-overdue-19b1c6f65b21-overdue-1-95c4709c
      uid: fedee309-a521-4334-8ace-3b811411f4ba
    uid: 8803687c-cc4c-4396-bec2-7e79987b8716
  spec:
    acquireTime: "2027-01-09T17:32:50.470795Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:50.470795Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cancelled-overdue-1-04476ccf
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cancelled-overdue-1-04476ccf
      uid: b7760498-1339-4635-9583-abeaed70b7b6
    uid: ce96cefc-dc07-441e-adc3-4285663ac83a
  spec:
    acquireTime: "2027-01-09T17:32:16.445701Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:16.445701Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cancelled-overdue-1-a482b07a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cancelled-overdue-1-a482b07a
      uid: 1a390479-5683-4f42-a861-1956b908c3b6
    uid: b574813a-c684-4653-89a2-6d29eea03051
  spec:
    acquireTime: "2027-01-09T17:32:16.216740Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:16.216740Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 235a6a25-f490-40a6-a085-2d13902d6075 2027-01-09T17:33:13.789990244Z
        2a2cea4d-d228-4543-9809-be79310bb5fd
    creationTimestamp: "2027-01-09T17:33:13Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-6e5db4da
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-6e5db4da
      uid: d19d9c16-da96-4cbf-bd41-6ce854d51f3b
    uid: 47387721-ed72-45e9-a884-5141afea3229
  spec:
    acquireTime: "2027-01-09T17:33:13.790103Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:13.790103Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d09f4cd9-ec8c-4e97-a979-8c6003db36dd 2027-01-09T17:33:13.856276258Z
        c8d9318d-5cd6-49e6-8884-265afe2b9735
    creationTimestamp: "2027-01-09T17:33:13Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-7831040b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-7831040b
      uid: c5f13076-51d0-4867-aac4-92feba88fd85
    uid: 47046a6d-2881-4470-8195-2e35b5cda325
  spec:
    acquireTime: "2027-01-09T17:33:13.856304Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:13.856304Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: cb08e539-d18d-412e-9184-1d772e1b6607 2027-01-09T17:33:13.803292446Z
        975e2c91-3128-4f3a-8f71-6ded479d87f5
    creationTimestamp: "2027-01-09T17:33:13Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-afb09edf
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-afb09edf
      uid: 84f9a48a-2ac7-408e-8f7c-b8ed087d5bca
    uid: 3a5115e0-fcb6-49f4-9c16-3c9a901e02eb
  spec:
    acquireTime: "2027-01-09T17:33:13.803333Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:13.803333Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:13Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: channels-sent-overdue-1-d8ec6e6c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: channels-sent-overdue-1-d8ec6e6c
      uid: 7f922772-1083-4c59-bf3c-e50f4d5977e5
    uid: 3ac5e1f1-e253-4fac-b65d-7a090e3bdbe7
  spec:
    acquireTime: "2027-01-09T17:33:13.922019Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:13.922019Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-acknowledged-2027-01-09-2119a36c-overdue-1-55cdd1c2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-acknowledged-2027-01-09-2119a36c-overdue-1-55cdd1c2
      uid: ef1d93e7-fa02-4567-a424-2add825869f9
    uid: a70535d5-dc6f-4a19-8986-9e54d201b7b7
  spec:
    acquireTime: "2027-01-09T17:32:05.108922Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:05.108922Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:26Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-adopted-2027-01-06-cb3768d5-overdue-1-f9d2a68d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-adopted-2027-01-06-cb3768d5-overdue-1-f9d2a68d
      uid: 05e12195-74f0-4b01-9b42-684dcc6ed277
    uid: 392dcd61-f59c-486b-8206-d4f7000ec243
  spec:
    acquireTime: "2027-01-09T17:33:26.219761Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:26.219761Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:06Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-cancelled-2027-01-09-fbed1ed6-cleared-1-1-ee9ef150
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-cancelled-2027-01-09-fbed1ed6-cleared-1-1-ee9ef150
      uid: 8f07677c-802f-48a2-90c1-2414dd4f26eb
    uid: cfca265c-2af8-4aae-9e2b-24f9e1dd8c4b
  spec:
    acquireTime: "2027-01-09T17:32:06.756175Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:06.756175Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:06Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-cancelled-2027-01-09-fbed1ed6-overdue-1-d468c10e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-cancelled-2027-01-09-fbed1ed6-overdue-1-d468c10e
      uid: 269c1e53-a301-4b03-957a-8f0f8e4dd7a8
    uid: f3813de5-2b7e-4ec8-b7a1-bdd32b6795b7
  spec:
    acquireTime: "2027-01-09T17:32:06.317765Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:06.317765Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:06Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-completed-2027-01-09-07514bd9-cleared-1-1-88c7b1cd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-completed-2027-01-09-07514bd9-cleared-1-1-88c7b1cd
      uid: 93400048-9e00-4e15-ae3f-acd2411287f3
    uid: cb2abd31-3b8d-4a21-b4c8-d205c4be8c15
  spec:
    acquireTime: "2027-01-09T17:32:06.122961Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:06.122961Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-completed-2027-01-09-07514bd9-overdue-1-ebc364a4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-completed-2027-01-09-07514bd9-overdue-1-ebc364a4
      uid: 9104dcf7-5dca-4d10-aa42-8be66ed4ffa3
    uid: 023a19aa-3156-4325-bd19-7b976e27e957
  spec:
    acquireTime: "2027-01-09T17:32:05.647739Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:05.647739Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:10Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-deleted-2027-01-09-f1bce6b4-overdue-1-501ad944
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-deleted-2027-01-09-f1bce6b4-overdue-1-501ad944
      uid: 094df35d-57f0-40d8-9b60-d029248b17bd
    uid: 804a26ef-d076-475e-8c58-550162c4a162
  spec:
    acquireTime: "2027-01-09T17:32:10.070055Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:10.070055Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:04Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-earlier-template-overdue-2027-01-09-532fb54f-overdue-1-ae64cade
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-earlier-template-overdue-2027-01-09-532fb54f-overdue-1-ae64cade
      uid: c00c2215-8b4c-4bc0-a7a6-bbfeaeb20f57
    uid: 90b8d5ae-71f7-433b-ad66-27fd54bb53d2
  spec:
    acquireTime: "2027-01-09T17:32:04.407005Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:04.407005Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-2027-01-09-965bab8b-cleared-1-1-f73990f9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-2027-01-09-965bab8b-cleared-1-1-f73990f9
      uid: 8a74ef86-de78-42be-b2b1-d21b5cde7b33
    uid: 8ee82487-5230-48ea-afad-c84fa050570c
  spec:
    acquireTime: "2027-01-09T17:32:07.461051Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:07.461051Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-2027-01-09-965bab8b-overdue-1-fb168e02
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-2027-01-09-965bab8b-overdue-1-fb168e02
      uid: 4c510815-7e68-41c6-a3ae-27e25003b2a6
    uid: 26adb48f-2d4c-4064-930e-d9123ecf5479
  spec:
    acquireTime: "2027-01-09T17:32:07.249777Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:07.249777Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-completed-2027-01-09-f3cfc50f-cleared-1-1-dee9c0cb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-completed-2027-01-09-f3cfc50f-cleared-1-1-dee9c0cb
      uid: 77400305-671e-464d-a0d9-9aebabbb33ef
    uid: 4e4aa07c-ff86-4fa1-89b4-f0754dba6c8b
  spec:
    acquireTime: "2027-01-09T17:32:07.753021Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:07.753021Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-moved-completed-2027-01-09-f3cfc50f-overdue-1-eea0149e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-moved-completed-2027-01-09-f3cfc50f-overdue-1-eea0149e
      uid: 940c4d0c-5a45-464b-940f-b3fc31ef3319
    uid: 71d90370-c01a-43e1-90dd-6c40d4b876e9
  spec:
    acquireTime: "2027-01-09T17:32:07.465697Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:07.465697Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:04Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-overdue-2027-01-09-dbc50d2c-overdue-1-b0f2c0a7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-overdue-2027-01-09-dbc50d2c-overdue-1-b0f2c0a7
      uid: e0b3264a-2d00-46a6-aa70-d407793b07c3
    uid: 3daa5321-9d8c-4a14-85d9-d4886b1bfd8f
  spec:
    acquireTime: "2027-01-09T17:32:04.799901Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:04.799901Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-reassigned-2027-01-09-ca9a73e8-overdue-1-29992903
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-reassigned-2027-01-09-ca9a73e8-overdue-1-29992903
      uid: 86a9281d-8f20-4df7-b87d-a4677a61fee6
    uid: fd15ab95-ffa7-4abd-92cc-9c28d4553353
  spec:
    acquireTime: "2027-01-09T17:32:07.050984Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:07.050984Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:04Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-reminded-2027-01-12-d041394c-reminder-604800-1799712000-1-dc32786d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-reminded-2027-01-12-d041394c-reminder-604800-1799712000-1-dc32786d
      uid: fe4775b1-3d1e-4ced-a360-964a08488057
    uid: 19339ad5-2231-4141-9be3-9c7a13a671d5
  spec:
    acquireTime: "2027-01-09T17:32:04.939943Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:04.939943Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:03Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-retained-2027-01-06-31348fc6-overdue-1-6be235fe
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-retained-2027-01-06-31348fc6-overdue-1-6be235fe
      uid: e713f382-5163-4751-b1b3-cc2f099d6976
    uid: 2af29bd5-e493-4a05-a179-aba2106e330c
  spec:
    acquireTime: "2027-01-09T17:32:03.921456Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:03.921456Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-snoozed-2027-01-09-c8512c3d-cleared-1-1-901eb6e5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-snoozed-2027-01-09-c8512c3d-cleared-1-1-901eb6e5
      uid: 2da5683e-0337-48e9-af10-24e46e222acb
    uid: b2471194-1e23-4d2e-b89a-2a26c14bd550
  spec:
    acquireTime: "2027-01-09T17:32:05.583855Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:05.583855Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-snoozed-2027-01-09-c8512c3d-overdue-1-96211826
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-snoozed-2027-01-09-c8512c3d-overdue-1-96211826
      uid: 13822091-a0fd-449f-9c0c-029d45e9d680
    uid: 0c6fbb9e-be47-4ee9-984f-12f970be382a
  spec:
    acquireTime: "2027-01-09T17:32:05.371454Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:05.371454Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:10Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-2027-01-09-d44eef11-cleared-1-1-387acb4a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-2027-01-09-d44eef11-cleared-1-1-387acb4a
      uid: b3d9a4a6-d3ef-46bb-a584-30be68820156
    uid: accfabe5-9db9-4712-b89b-8ab73218e646
  spec:
    acquireTime: "2027-01-09T17:32:10.261471Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:15.000628Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-2027-01-09-d44eef11-overdue-1-33f95c49
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-2027-01-09-d44eef11-overdue-1-33f95c49
      uid: 796dcd90-fb19-41f8-bf2d-041f0df77dde
    uid: 9c31c45c-4557-4f43-aa4e-e335d38c5d19
  spec:
    acquireTime: "2027-01-09T17:32:09.869888Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:09.869888Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-acknowledged-2027-01-09-8f80b7d3-cleared-1-1-0cd24e61
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-acknowledged-2027-01-09-8f80b7d3-cleared-1-1-0cd24e61
      uid: f37f626a-4138-4c78-b5a6-1d9d5bab5c54
    uid: 800bc3fb-6cb0-48b6-bd15-0aec6d9e1e03
  spec:
    acquireTime: "2027-01-09T17:32:09.601412Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:09.601412Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: cm-withdrawn-acknowledged-2027-01-09-8f80b7d3-overdue-1-9fc90881
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: cm-withdrawn-acknowledged-2027-01-09-8f80b7d3-overdue-1-9fc90881
      uid: 0ed3737d-b083-4ab6-9446-109a011857b1
    uid: b9936537-5b7c-4305-adb9-0a68a181038a
  spec:
    acquireTime: "2027-01-09T17:32:08.786772Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:08.786772Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-closing-overdue-1-d4098ace
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-closing-overdue-1-d4098ace
      uid: 352d03ad-07c4-4725-9301-4c25cf2a912a
    uid: 7c419e3e-7769-473b-b943-26f23dde914c
  spec:
    acquireTime: "2027-01-09T17:33:11.959058Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:11.959058Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:12Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-completed-cleared-1-1-5d1c5b93
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-completed-cleared-1-1-5d1c5b93
      uid: 32f3fa81-5624-4122-8021-3abe060ceec8
    uid: f873b6a1-6924-40c2-a38d-769a6e466d5d
  spec:
    acquireTime: "2027-01-09T17:33:12.681011Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:12.681011Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-completed-overdue-1-5631f9d8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-completed-overdue-1-5631f9d8
      uid: 2957d33c-bcbe-4a68-a915-1f9de391713c
    uid: 76146049-1c0c-490b-848e-6c3e8a5a641b
  spec:
    acquireTime: "2027-01-09T17:33:11.585261Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:11.585261Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:12Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-renewed-cleared-1-1-0c3748d8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-renewed-cleared-1-1-0c3748d8
      uid: 0d2d695a-fe53-46d0-b390-d884222c1c88
    uid: 87dca3bd-41d4-498a-b2b3-f66cfc3c732b
  spec:
    acquireTime: "2027-01-09T17:33:12.940951Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:12.940951Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-renewed-overdue-1-9f213a42
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-renewed-overdue-1-9f213a42
      uid: ad187250-caef-45d8-b90a-92c7869ad343
    uid: 552ac4ca-fb35-4480-9f80-2a5f051c54d9
  spec:
    acquireTime: "2027-01-09T17:33:11.763391Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:11.763391Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:13Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-renewed-reminder-31536000-1825435932-2-8b0a30a0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-renewed-reminder-31536000-1825435932-2-8b0a30a0
      uid: f5292f42-a99d-443f-a560-a62dca325770
    uid: 6bca3f59-8de1-44f2-b325-238bd8b31f27
  spec:
    acquireTime: "2027-01-09T17:33:13.137083Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:13.137083Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:12Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-snoozed-cleared-1-1-4ad48425
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-snoozed-cleared-1-1-4ad48425
      uid: f37b15f9-711c-463e-917a-a4a3ca296132
    uid: a17862c6-7541-4638-ad30-af822352298d
  spec:
    acquireTime: "2027-01-09T17:33:12.304937Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:12.304937Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: commented-snoozed-overdue-1-469da720
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: commented-snoozed-overdue-1-469da720
      uid: 81c7be1a-55c4-47fa-a728-99f12a4282ca
    uid: 446e7bd9-03ee-4550-8a3c-ee7e6d398655
  spec:
    acquireTime: "2027-01-09T17:33:11.392480Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:11.392480Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-overdue-1-237862f3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-overdue-1-237862f3
      uid: 8f80deb5-d5de-42a4-a863-31bdad5bc2ee
    uid: fe5e0bea-1248-4ffa-9b27-2e1c9536358e
  spec:
    acquireTime: "2027-01-09T17:32:16.262502Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:16.262502Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-overdue-1-a4c744b5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-overdue-1-a4c744b5
      uid: 6f3efd4d-fa35-4fa1-9271-14476c697c68
    uid: 000c8a09-f75e-407e-abd2-aafeb4fc9dfe
  spec:
    acquireTime: "2027-01-09T17:32:16.166624Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:16.166624Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:17Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: completed-unheard-overdue-1-5196384a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: completed-unheard-overdue-1-5196384a
      uid: ca70eb3a-56ab-4e36-80a1-8d5fac3395dc
    uid: efcabf3f-5ea8-4bf0-bc47-79e3b982abc4
  spec:
    acquireTime: "2027-01-09T17:34:17.641071Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:17.641071Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:58Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: date-completed-overdue-1-928959c6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: date-completed-overdue-1-928959c6
      uid: e320c263-4ee6-4872-9580-2320d58033ac
    uid: 44b411c6-dd7c-479c-b645-88ca9595fc21
  spec:
    acquireTime: "2027-01-09T17:32:58.714099Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:58.714099Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:58Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: date-renewed-overdue-1-90e6ef69
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: date-renewed-overdue-1-90e6ef69
      uid: 0485fbda-9a46-4987-b301-8d073abccc86
    uid: ed067740-1153-46e6-ad52-6680fd5d48df
  spec:
    acquireTime: "2027-01-09T17:32:58.284194Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:58.284194Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:58Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: date-today-overdue-1-1a938b0b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: date-today-overdue-1-1a938b0b
      uid: 34045b91-5e8e-4447-be45-9bc05ea48e46
    uid: 31607c9e-d048-4ac6-ba9e-e2dd3a51bd3b
  spec:
    acquireTime: "2027-01-09T17:32:58.524334Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:58.524334Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:57Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: day-overdue-overdue-1-aad9a845
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: day-overdue-overdue-1-aad9a845
      uid: d4876f30-ef45-4609-9a5a-5afa6fa2f060
    uid: b4d5328e-21ce-4c50-aa56-f5dc1f876f3b
  spec:
    acquireTime: "2027-01-09T17:32:57.638665Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:57.638665Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:01Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: digest-sent-20270109t1734-overdue-1-e5c1c452
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: digest-sent-20270109t1734-overdue-1-e5c1c452
      uid: 01de804f-a919-430b-ac92-f726c0123dae
    uid: 087182cf-3ca9-4bfc-aca7-a8c2e7b8df13
  spec:
    acquireTime: "2027-01-09T17:34:01.027432Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:01.027432Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-escalated-1-1-d7cd25f6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-escalated-1-1-d7cd25f6
      uid: cb6124cc-a31a-4dbe-8aa5-4b85a58109fd
    uid: 73b4e320-97b1-4039-bf1c-656384b26546
  spec:
    acquireTime: "2027-01-09T17:32:16.106402Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:16.106402Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-overdue-1-7d6291e0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-overdue-1-7d6291e0
      uid: 2db52465-947c-418a-8e33-6b7c32fd9b50
    uid: 89433a37-75ab-4545-8e27-90df6d0ef653
  spec:
    acquireTime: "2027-01-09T17:32:15.936814Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:15.936814Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: escalated-overdue-1-a2bd604f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: escalated-overdue-1-a2bd604f
      uid: 358b0a27-3587-4b91-a0d1-1e88ed7009d6
    uid: 67cbc009-7b59-4cbd-82fc-36bd5a0f2bad
  spec:
    acquireTime: "2027-01-09T17:32:15.879076Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:15.879076Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:25Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: former-20270114t0900-reminder-604800-1799917200-1-8628504a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: former-20270114t0900-reminder-604800-1799917200-1-8628504a
      uid: 221a298d-e226-45d6-a96d-ba171cfe3b6f
    uid: 196d29a7-7956-4b11-b500-05bfa65d8d99
  spec:
    acquireTime: "2027-01-09T17:33:25.522901Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:25.522901Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 421f0cc8-2e0c-4eca-a44b-e9fbf64b6382 2027-01-09T17:33:20.857245595Z
        e3f6daa4-2f91-40e8-83fa-06a6eb19051f
    creationTimestamp: "2027-01-09T17:33:20Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-0-overdue-1-4161de46
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-0-overdue-1-4161de46
      uid: 5449dd6f-6b7f-4adb-8da6-65f5159057a9
    uid: e56851d5-3b95-4431-b84f-2b7a05a5d8c6
  spec:
    acquireTime: "2027-01-09T17:33:20.857591Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:20.857591Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:20Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-1-overdue-1-0a02c46a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-1-overdue-1-0a02c46a
      uid: 6e2d79f0-21bb-455d-8f9a-6210dea9673c
    uid: 7668ea2e-9571-48d6-ae18-8916d10e6b87
  spec:
    acquireTime: "2027-01-09T17:33:20.863994Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:20.863994Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:20Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-2-overdue-1-a1c20093
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-2-overdue-1-a1c20093
      uid: 32c99cac-4361-46c5-b7cc-dfe110624fec
    uid: 6b1cd611-6022-4975-973b-989485add9a5
  spec:
    acquireTime: "2027-01-09T17:33:20.864185Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:20.864185Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:20Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-3-overdue-1-718d62c4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-3-overdue-1-718d62c4
      uid: 3f2efedc-4cf0-4e4d-8168-e07f5cd7c8f1
    uid: 6faa1852-a7bc-46f9-aaa2-38cf83a9f5d5
  spec:
    acquireTime: "2027-01-09T17:33:20.864285Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:20.864285Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:20Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: grouping-4-overdue-1-6623785c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: grouping-4-overdue-1-6623785c
      uid: 32a85c03-5a82-433b-a79c-484bbcc15358
    uid: 2cbfc60c-c390-4027-b111-993429e6dcd5
  spec:
    acquireTime: "2027-01-09T17:33:20.863588Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:20.863588Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:59Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: halfway-reminder-2592000-1800379980-1-d4ffc1e1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: halfway-reminder-2592000-1800379980-1-d4ffc1e1
      uid: 5a6880d4-cd3f-4722-84d8-32c0990bda57
    uid: b5054fbc-7249-4829-9afd-6f3d03d52663
  spec:
    acquireTime: "2027-01-09T17:32:59.423299Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:59.423299Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:00Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: holding-completion-overdue-1-e2a07a48
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: holding-completion-overdue-1-e2a07a48
      uid: 91323aa2-49d9-4c74-80f9-e6d1ee422a78
    uid: 5651013a-8c99-4c95-8835-e6ccfb77124a
  spec:
    acquireTime: "2027-01-09T17:33:00.038723Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:00.038723Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: imported-completed-overdue-1-73ad909f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: imported-completed-overdue-1-73ad909f
      uid: 87f77496-024f-438f-9d74-b2243c558136
    uid: 7c48d4ef-aef6-4bbb-a2eb-0d4d82814979
  spec:
    acquireTime: "2027-01-09T17:32:51.801346Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:51.801346Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: imported-overdue-overdue-1-1929f9da
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: imported-overdue-overdue-1-1929f9da
      uid: 230be46c-1758-4a37-9182-d016a8209137
    uid: 00fcfafe-ddd9-4821-92e8-cbfc2c1f2a0d
  spec:
    acquireTime: "2027-01-09T17:32:51.711753Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:51.711753Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:51Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: imported-renewed-overdue-1-b72c2e09
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: imported-renewed-overdue-1-b72c2e09
      uid: a018c30c-5090-4dfb-9ded-1171920ca5f8
    uid: f217fac7-a27a-4d29-af3a-061f8ad4c380
  spec:
    acquireTime: "2027-01-09T17:32:51.803556Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:51.803556Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d09f4cd9-ec8c-4e97-a979-8c6003db36dd 2027-01-09T17:33:14.868861591Z
        811230ab-a151-4abe-a196-592a6d6173fe
    creationTimestamp: "2027-01-09T17:33:14Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-acknowledged-acknowledged-1-1-5a97e09d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-acknowledged-acknowledged-1-1-5a97e09d
      uid: 93ba1403-6336-447b-8f0f-f3e942ec9f47
    uid: adcfd605-000e-4463-9d02-d58886d110c7
  spec:
    acquireTime: "2027-01-09T17:33:14.868889Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:14.868889Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d09f4cd9-ec8c-4e97-a979-8c6003db36dd 2027-01-09T17:33:14.358016738Z
        ec76f623-7767-4fec-af99-0d9a93860a1a
    creationTimestamp: "2027-01-09T17:33:14Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-acknowledged-overdue-1-af984683
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-acknowledged-overdue-1-af984683
      uid: 89a5460b-d5b1-4097-9815-a1f6b99be4ee
    uid: fb15074a-5190-4fea-91bd-5fea88385eae
  spec:
    acquireTime: "2027-01-09T17:33:14.358078Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:14.358078Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d09f4cd9-ec8c-4e97-a979-8c6003db36dd 2027-01-09T17:33:15.912323485Z
        d3fed8d7-19a8-4b95-a45d-7f1e5adad8a4
    creationTimestamp: "2027-01-09T17:33:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-resolved-cleared-1-1-9df6128b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-resolved-cleared-1-1-9df6128b
      uid: 79e398b6-0337-4c95-943f-a94aba1c296c
    uid: 46d9e272-3c29-40cc-a875-60f7a50d0e4b
  spec:
    acquireTime: "2027-01-09T17:33:15.912364Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:15.912364Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: d09f4cd9-ec8c-4e97-a979-8c6003db36dd 2027-01-09T17:33:15.340082513Z
        32aceb71-6bbc-477c-a474-69db4d9cd297
    creationTimestamp: "2027-01-09T17:33:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: incident-resolved-overdue-1-aa89dfc2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: incident-resolved-overdue-1-aa89dfc2
      uid: 968575b2-0bd2-4aa1-9994-d05228053fab
    uid: 26cdc8cd-573c-429d-a87d-4fa892348dc5
  spec:
    acquireTime: "2027-01-09T17:33:15.340104Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:15.340104Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:59Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: lapsed-completion-overdue-1-8a09e61b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: lapsed-completion-overdue-1-8a09e61b
      uid: 98c7e292-1167-45a3-8a80-cacda6822523
    uid: d91d40d7-d8c4-409a-b0af-085c21e6dc9b
  spec:
    acquireTime: "2027-01-09T17:32:59.692631Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:59.692631Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:59Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: lapsed-snooze-overdue-1-29d4dfe1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: lapsed-snooze-overdue-1-29d4dfe1
      uid: 9c03cdaf-bf33-4121-950d-8c5254a66eb8
    uid: 5e7be40f-2b4a-4e8a-a346-ba9c47a321e2
  spec:
    acquireTime: "2027-01-09T17:32:59.874219Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:59.874219Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: mail-deferred-overdue-1-e2d33cd0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: mail-deferred-overdue-1-e2d33cd0
      uid: 3ac1dd86-fb58-4bf6-b0f2-8093fcf32180
    uid: 16e45736-f4f8-46b4-aef9-bdc3284d6f56
  spec:
    acquireTime: "2027-01-09T17:33:18.183427Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:18.183427Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: mail-rerouted-overdue-1-1d2853d3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: mail-rerouted-overdue-1-1d2853d3
      uid: e8b83df0-0d5b-414a-8ccb-35053ce6628a
    uid: afda7ce0-53b5-470a-a1ea-56cc799fa0f9
  spec:
    acquireTime: "2027-01-09T17:33:16.216802Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:17.001617Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:17Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: mail-rerouting-overdue-1-fd2539b6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: mail-rerouting-overdue-1-fd2539b6
      uid: 03e45811-3de8-4f1e-a6f1-9104f513f94f
    uid: 16177475-0f84-4530-a66e-30e4e62bf3dc
  spec:
    acquireTime: "2027-01-09T17:33:17.385549Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:18.001040Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: marked-overdue-1-29947e56
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: marked-overdue-1-29947e56
      uid: 6a6d6b3e-21d6-4a90-85bf-eaed7b6c8522
    uid: 7bad2273-14d3-4b05-90e8-4f37c73c140b
  spec:
    acquireTime: "2027-01-09T17:34:21.268235Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:26.001755Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:01Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: missed-20270109t1732-overdue-1-0022270d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: missed-20270109t1732-overdue-1-0022270d
      uid: 5b990382-5c00-4128-a759-40f77b3e3fd5
    uid: 95057157-2beb-477e-917c-b95dce1b7d68
  spec:
    acquireTime: "2027-01-09T17:32:01.438933Z"
    holderIdentity: vm_cd019c27-01bc-472b-a0c8-6ded0bda0032
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:01.438933Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: overdue-overdue-1-38a8e833
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: overdue-overdue-1-38a8e833
      uid: f8bb5b75-d0fe-4c80-9c82-6102e8e25074
    uid: 3a602de2-661f-4d31-a2ee-4a6a393340e1
  spec:
    acquireTime: "2027-01-09T17:32:15.728414Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:15.728414Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: overdue-overdue-1-b7c87159
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: overdue-overdue-1-b7c87159
      uid: 2010827f-39ea-4b20-9aaf-fa89da461f61
    uid: a1e0ae4d-9759-4b54-ae5d-ef7e29e9ff83
  spec:
    acquireTime: "2027-01-09T17:32:15.792844Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:15.792844Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:20Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-ack-expired-overdue-1-289cf1c8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-ack-expired-overdue-1-289cf1c8
      uid: 54b9e894-ad92-447a-9714-44b5ff3df8ed
    uid: 006490cd-0d6d-4959-8b55-c5853932cd6d
  spec:
    acquireTime: "2027-01-09T17:32:20.166069Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:20.166069Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:25Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-ack-expired-repeated-1-1-260bce77
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-ack-expired-repeated-1-1-260bce77
      uid: 3165988a-408a-4364-87d3-de0a16b8ea45
    uid: def6a8df-3868-4563-9ff8-58349900d9c7
  spec:
    acquireTime: "2027-01-09T17:32:25.064304Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:25.064304Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-acknowledged-overdue-1-3b2744da
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-acknowledged-overdue-1-3b2744da
      uid: f2c13672-a021-439f-adff-0a4d1e4c39f0
    uid: 58ec1b0b-ea08-42f7-805d-34c920fff7aa
  spec:
    acquireTime: "2027-01-09T17:32:19.475200Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:19.475200Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-cancelled-overdue-1-4ed54d8e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-cancelled-overdue-1-4ed54d8e
      uid: c87c4f33-9a9e-4d9a-b346-ceaf1ef4eaa9
    uid: 4a1faa92-7767-4a17-a3ea-e4174d8d0afe
  spec:
    acquireTime: "2027-01-09T17:32:21.643942Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:21.643942Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-completed-overdue-1-8fe5e4f9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-completed-overdue-1-8fe5e4f9
      uid: f446a35f-c24a-47cc-a1b1-98e45e3cda05
    uid: 1edd6277-9d8a-4c55-bea2-23be959d168d
  spec:
    acquireTime: "2027-01-09T17:32:21.120368Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:21.120368Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:20Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: plugin-snoozed-overdue-1-2340df8c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: plugin-snoozed-overdue-1-2340df8c
      uid: 7326019c-90dd-46b5-b85e-2da1eebef3d3
    uid: d17eb9fd-2b80-4666-b476-a89a37fe7100
  spec:
    acquireTime: "2027-01-09T17:32:20.721590Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:20.721590Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reminded-reminder-604800-1799688740-1-a3452a9b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reminded-reminder-604800-1799688740-1-a3452a9b
      uid: 3bfc3f77-a869-485b-9bd5-6742b83e431b
    uid: 2e911e61-76b3-4360-8360-6e2854fded35
  spec:
    acquireTime: "2027-01-09T17:32:19.269009Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:19.269009Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:35Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-by-interval-overdue-1-fe07ab20
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-by-interval-overdue-1-fe07ab20
      uid: ef614940-0448-4e1b-b824-56b621840663
    uid: ffc89ecd-c147-43ce-8294-ff86970dcd38
  spec:
    acquireTime: "2027-01-09T17:32:35.440252Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:35.440252Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-misleading-overdue-1-a262e35a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-misleading-overdue-1-a262e35a
      uid: 0d5811d8-2195-447d-9007-5bf6318e0040
    uid: 0a4840cb-66cb-429b-b497-48d558ea4172
  spec:
    acquireTime: "2027-01-09T17:32:36.688988Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:36.688988Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:35Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overdue-1-b999503b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overdue-1-b999503b
      uid: 9af3f69c-1fb2-48de-b953-0a700eafd1dc
    uid: 6f68360d-2504-49d4-81fc-d0df3cedfdf1
  spec:
    acquireTime: "2027-01-09T17:32:35.771857Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:35.771857Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overridden-overdue-1-0fc28ba4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overridden-overdue-1-0fc28ba4
      uid: 85830dbc-783f-42cb-871b-303a7fb7f75c
    uid: 03b16183-5b28-4772-9f14-cb921c6b4e2f
  spec:
    acquireTime: "2027-01-09T17:32:36.136106Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:36.136106Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overridden-overdue-overdue-1-5da50e8f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overridden-overdue-overdue-1-5da50e8f
      uid: a316608d-d351-4bbe-8a9d-09795163c243
    uid: 8413bacd-6f19-4bc2-911d-7efee2a61ac9
  spec:
    acquireTime: "2027-01-09T17:32:36.490138Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:36.490138Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:36Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: renewed-overridden-overdue-overdue-2-1e5a007a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: renewed-overridden-overdue-overdue-2-1e5a007a
      uid: 04e8433a-fd5c-420e-8a2a-aad88603d65d
    uid: bab86bd2-2a9b-4271-9d3b-2016b6c3403f
  spec:
    acquireTime: "2027-01-09T17:32:36.974372Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:36.974372Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reopened-overdue-1-c273dcc0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reopened-overdue-1-c273dcc0
      uid: a8a3f483-7b54-4051-83e7-da44308a8a26
    uid: dd961e10-6dab-4311-b63c-988d7121dda3
  spec:
    acquireTime: "2027-01-09T17:32:16.166336Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:16.166336Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: reopened-overdue-1-f57a3672
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: reopened-overdue-1-f57a3672
      uid: edc8e9d9-b04a-4cc4-8b82-35bbce673cca
    uid: 05afede2-881b-4691-bf68-26afc158c234
  spec:
    acquireTime: "2027-01-09T17:32:16.325758Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:16.325758Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: repeated-overdue-1-ff66988b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: repeated-overdue-1-ff66988b
      uid: 6adbae2d-61da-44da-a99c-d6461c54fcb0
    uid: 4bbd5519-cf11-4d35-a5bd-5a4d0c2c20e0
  spec:
    acquireTime: "2027-01-09T17:32:19.501228Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:19.501228Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:35Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: repeated-repeated-1-1-2a982866
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: repeated-repeated-1-1-2a982866
      uid: 7f02045a-8f00-4ba6-973d-bc252e419a99
    uid: b62ead01-534c-4b9a-bdf2-2db966265e98
  spec:
    acquireTime: "2027-01-09T17:32:35.028050Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:35.028050Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:37Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: rescheduled-overdue-1-b22e9470
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: rescheduled-overdue-1-b22e9470
      uid: 053687ee-4e35-4728-a2b4-db8aaf662617
    uid: a68d7b76-490a-4423-bb8a-79fdd4710ea0
  spec:
    acquireTime: "2027-01-09T17:32:37.133777Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:37.133777Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:49Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: rescheduled-overdue-overdue-1-9f21c1be
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: rescheduled-overdue-overdue-1-9f21c1be
      uid: a1b6c5db-3c88-4bc0-ba5b-44fea3af680c
    uid: c629a513-e864-4f65-896e-02873780bbde
  spec:
    acquireTime: "2027-01-09T17:32:49.039629Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:49.039629Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:37Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: rescheduled-reminded-reminder-604800-1799775158-1-b209c135
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: rescheduled-reminded-reminder-604800-1799775158-1-b209c135
      uid: 73cc9e9e-7455-463f-acf3-89f0cb8b5180
    uid: cdd51837-2a90-4bcf-8232-6be8c6e3d6c8
  spec:
    acquireTime: "2027-01-09T17:32:37.971707Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:37.971707Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:03Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: restored-held-overdue-1-d8aa8d51
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: restored-held-overdue-1-d8aa8d51
      uid: ec66753c-fdfd-4202-acf3-c45c9541bb5e
    uid: 23524f35-a44d-439a-b81a-eb9bd4353b6f
  spec:
    acquireTime: "2027-01-09T17:32:03.763808Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:03.763808Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-overdue-1-12d8c5b8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-overdue-1-12d8c5b8
      uid: d4440d13-71f5-4951-95f0-5ac9fd80d52d
    uid: 4a1b16fc-4db6-4f94-8d62-a51506fc9f6e
  spec:
    acquireTime: "2027-01-09T17:32:16.010223Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:16.010223Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-overdue-1-cf2f46be
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-overdue-1-cf2f46be
      uid: db35cc20-ac58-4201-a349-5933fbf7c012
    uid: db658d8f-c47e-4362-a4ee-50be583454ed
  spec:
    acquireTime: "2027-01-09T17:32:16.105056Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:16.105056Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-1-5d5d6772
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-1-5d5d6772
      uid: 6599e00d-7804-41c6-a78e-d27f60aae02f
    uid: e5fb47e8-0ab8-43c0-b8d8-206e18bde89b
  spec:
    acquireTime: "2027-01-09T17:32:16.108876Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:16.108876Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-1-74816259
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-1-74816259
      uid: 624fc3f6-bda2-48b9-834d-eadda361bd75
    uid: 4b841bef-d723-4bf0-b985-9ee587906e27
  spec:
    acquireTime: "2027-01-09T17:32:15.999421Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:15.999421Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-2-6430da2f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-2-6430da2f
      uid: 24f2ae32-54e7-4420-9444-040d20ce3256
    uid: 07a06963-423b-4169-8cf2-c9b2d07937db
  spec:
    acquireTime: "2027-01-09T17:32:19.045666Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:19.045666Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:32:19Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: snoozed-twice-overdue-2-aa9de74d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: snoozed-twice-overdue-2-aa9de74d
      uid: 73132f0f-94fb-426b-a232-ac06de32f42c
    uid: ec6792a9-c735-44cc-873a-1cdd267342f7
  spec:
    acquireTime: "2027-01-09T17:32:19.076141Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:32:19.076141Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-completed-20270112t0800-reminder-604800-1799740800-1-ab0cbe2a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-completed-20270112t0800-reminder-604800-1799740800-1-ab0cbe2a
      uid: 5768e4e8-2983-43c4-8940-f094f690f0b9
    uid: b0e0bb69-8947-4ae0-838a-c62c9ffedf82
  spec:
    acquireTime: "2027-01-09T17:33:21.898380Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:21.898380Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-deleted-20270112t0800-reminder-604800-1799740800-1-aca25a8a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-deleted-20270112t0800-reminder-604800-1799740800-1-aca25a8a
      uid: 2178dfb8-c56a-435f-951b-85824ea88b7b
    uid: 531bea39-aed1-4962-8048-fbb72d2a0e8c
  spec:
    acquireTime: "2027-01-09T17:33:21.910868Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:21.910868Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: started-open-20270112t0800-reminder-604800-1799740800-1-4b74f04e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: started-open-20270112t0800-reminder-604800-1799740800-1-4b74f04e
      uid: bc91282b-007d-49eb-bbc1-782df1ff57ef
    uid: f5ad6a2f-9084-4b6e-a9e4-ad8516613de1
  spec:
    acquireTime: "2027-01-09T17:33:21.843159Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:21.843159Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 27dc975f-411f-4aa2-80fd-2cd67be9f90c 2027-01-09T17:33:07.567895378Z
        54726b49-491e-4b37-85f2-4287ad74f18c
    creationTimestamp: "2027-01-09T17:33:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-acknowledged-1-1-dfc83f05
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-acknowledged-1-1-dfc83f05
      uid: 6740d485-7d60-443f-a734-f9c9a0d07e8c
    uid: a8fa5cc9-d045-4d78-b55a-7af65a5d8831
  spec:
    acquireTime: "2027-01-09T17:33:07.567922Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:07.567922Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-acknowledged-1-1-e15d4808
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-acknowledged-1-1-e15d4808
      uid: 369c5587-9273-4f83-bef3-33b07e6308b5
    uid: f811a7f8-6d09-4755-b82d-059d2eef9afb
  spec:
    acquireTime: "2027-01-09T17:33:07.391106Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:07.391106Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-overdue-1-0f61cbce
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-overdue-1-0f61cbce
      uid: 4776b4e6-ad50-478f-ae6a-8194391ee1d4
    uid: 0f64e3ee-3efc-480a-86ac-b587dfeace14
  spec:
    acquireTime: "2027-01-09T17:33:02.067084Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:02.067084Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 27dc975f-411f-4aa2-80fd-2cd67be9f90c 2027-01-09T17:33:02.414040858Z
        fed33003-2a58-4613-9107-c94de4414977
    creationTimestamp: "2027-01-09T17:33:02Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-acknowledged-overdue-1-c0071315
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-acknowledged-overdue-1-c0071315
      uid: a17d0545-6059-452f-b8b5-be63b21135d9
    uid: 967a2c04-44cb-4c07-a236-e5c591e37675
  spec:
    acquireTime: "2027-01-09T17:33:02.414068Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:02.414068Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 27dc975f-411f-4aa2-80fd-2cd67be9f90c 2027-01-09T17:33:05.439850421Z
        2ff1e4e7-010f-4278-8c1f-567da07b3458
    creationTimestamp: "2027-01-09T17:33:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-closing-overdue-1-579977e8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-closing-overdue-1-579977e8
      uid: 1706d5f2-70cd-4a59-b652-8b0b01607d0a
    uid: 4acba1cb-f307-4674-9581-fd10d376a683
  spec:
    acquireTime: "2027-01-09T17:33:05.439895Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:05.439895Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:05Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-closing-overdue-1-eb988465
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-closing-overdue-1-eb988465
      uid: 9c0ddb73-7f5f-439e-8c20-22db3bc120bf
    uid: 43c99af0-5e89-4a27-ba9c-ddd2144b40af
  spec:
    acquireTime: "2027-01-09T17:33:05.069560Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:05.069560Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-cleared-1-1-36da14dc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-cleared-1-1-36da14dc
      uid: 1c7699a5-f32f-4c49-9fc9-0e9ae0d70af6
    uid: a7a9c53d-c09f-4828-bbcb-eb8e22986a41
  spec:
    acquireTime: "2027-01-09T17:33:07.603081Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:07.603081Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 27dc975f-411f-4aa2-80fd-2cd67be9f90c 2027-01-09T17:33:08.419472192Z
        73f6884a-8f4a-474c-a579-5ff15b4437a2
    creationTimestamp: "2027-01-09T17:33:08Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-cleared-1-1-71f63f92
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-cleared-1-1-71f63f92
      uid: af9747a0-a2d7-43a4-94dd-3cc13cd0c2d6
    uid: 80fb2a75-5b0f-4361-a58e-5a58f03cf090
  spec:
    acquireTime: "2027-01-09T17:33:08.419670Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:08.419670Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:03Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-overdue-1-0db8d18b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-overdue-1-0db8d18b
      uid: 04a93df4-fbe0-46db-883b-af94a4a6680c
    uid: 317ebb96-34a4-434d-9058-be74c7974a66
  spec:
    acquireTime: "2027-01-09T17:33:03.170750Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:03.170750Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 27dc975f-411f-4aa2-80fd-2cd67be9f90c 2027-01-09T17:33:03.47588096Z
        8be41aab-a3f9-43e1-b88a-7717c7571520
    creationTimestamp: "2027-01-09T17:33:03Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-completed-overdue-1-97fe9a6f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-completed-overdue-1-97fe9a6f
      uid: def2b664-6781-4e4d-85ae-98704dbc3b83
    uid: de338bad-8558-476d-9745-7982937f14e5
  spec:
    acquireTime: "2027-01-09T17:33:03.475909Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:03.475909Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:10Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-held-overdue-1-827d7733
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-held-overdue-1-827d7733
      uid: 0aff4cc3-9cd5-40f0-abd3-750855d8ff99
    uid: 4d95ac9e-6da0-42c0-bf6a-2cf78f752db8
  spec:
    acquireTime: "2027-01-09T17:33:10.286821Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:10.286821Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 27dc975f-411f-4aa2-80fd-2cd67be9f90c 2027-01-09T17:33:01.789109622Z
        20058ef0-4cf0-4c08-a090-f29f28f3136d
    creationTimestamp: "2027-01-09T17:33:01Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-open-overdue-1-7ca26720
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-open-overdue-1-7ca26720
      uid: bf8d60b1-ba29-4de9-8a91-87d90b34e53f
    uid: a8ca22df-a780-43fc-b2c7-f37e3cf46e74
  spec:
    acquireTime: "2027-01-09T17:33:01.789132Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:01.789132Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:01Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-open-overdue-1-9aa33525
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-open-overdue-1-9aa33525
      uid: 76f6a2e7-da99-4aaa-9bd5-df7b88d5d8d9
    uid: dea1feaa-5e63-4221-9e58-b211c2600d66
  spec:
    acquireTime: "2027-01-09T17:33:01.766902Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:01.766902Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 27dc975f-411f-4aa2-80fd-2cd67be9f90c 2027-01-09T17:33:09.457468776Z
        e4a697a1-3aa3-4996-bbcd-507eabc08df8
    creationTimestamp: "2027-01-09T17:33:09Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-cleared-1-1-36de78c1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-cleared-1-1-36de78c1
      uid: 7dc23f26-f434-47bd-b5cb-4e6d21192288
    uid: 46b9bb70-17fc-4732-8ddd-3d870612904b
  spec:
    acquireTime: "2027-01-09T17:33:09.457501Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:09.457501Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:07Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-cleared-1-1-778edd8f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-cleared-1-1-778edd8f
      uid: b64f900d-4677-4ede-965d-e737087c686d
    uid: 1409eb7b-02c9-4fc7-a640-19fb723d3540
  spec:
    acquireTime: "2027-01-09T17:33:07.772588Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:07.772588Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:04Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-overdue-1-29dfc4fb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-overdue-1-29dfc4fb
      uid: 0ef49092-634c-44c0-859e-387fe16bd559
    uid: 9176665a-2286-4479-9537-38ef87b61063
  spec:
    acquireTime: "2027-01-09T17:33:04.334206Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:04.334206Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      workitem.dev/rate-limit-reservation: 27dc975f-411f-4aa2-80fd-2cd67be9f90c 2027-01-09T17:33:04.426622338Z
        8bd8843e-755c-4b63-95c0-559aed1f6c37
    creationTimestamp: "2027-01-09T17:33:04Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: tracked-renewed-overdue-1-92e70808
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: tracked-renewed-overdue-1-92e70808
      uid: fcd4550e-d6cd-45ca-82ba-f6a06d12a84c
    uid: 880f1aa1-9a63-4ba5-b7cb-7f9ad3c21d0e
  spec:
    acquireTime: "2027-01-09T17:33:04.426647Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:04.426647Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:00Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: undone-escalated-1-1-5aa7667e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: undone-escalated-1-1-5aa7667e
      uid: 7b770f60-4c8c-4f08-80bd-84fd3e19a9a0
    uid: c4568bc2-6cf0-4d69-aad6-413defeb6217
  spec:
    acquireTime: "2027-01-09T17:33:00.951773Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:00.951773Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:00Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: undone-overdue-1-8803d6ff
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: undone-overdue-1-8803d6ff
      uid: 422621de-5cb4-4151-80fe-12d055a4eac5
    uid: c3ec3c5f-cce5-4834-8184-65cd0796c1e4
  spec:
    acquireTime: "2027-01-09T17:33:00.913584Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:00.913584Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:33:01Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: undone-overdue-2-49051bf4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: undone-overdue-2-49051bf4
      uid: d93321e4-e647-4c46-bc7a-a64684dedde4
    uid: af74b9d7-981e-4f64-9865-4a8f882977ef
  spec:
    acquireTime: "2027-01-09T17:33:01.571449Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:33:01.571449Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-failing-overdue-1-a4bd4352
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-failing-overdue-1-a4bd4352
      uid: 16733c6d-0274-4ade-944f-50dc85623aeb
    uid: c2a56048-67d0-48d6-a4e0-1f497db30710
  spec:
    acquireTime: "2027-01-09T17:34:27.001303Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:27.001303Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-gone-overdue-1-2e6e8cbb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-gone-overdue-1-2e6e8cbb
      uid: 0ffadef0-80b3-4d87-a472-d279f6ac1d12
    uid: 5c0c86ef-d1b3-4a9f-88f8-7422f444b6bd
  spec:
    acquireTime: "2027-01-09T17:34:16.579981Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:16.579981Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-holding-overdue-1-71d09a2a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-holding-overdue-1-71d09a2a
      uid: 520b6433-d429-4cec-8b77-669ce7309390
    uid: 89a24869-d6cb-4542-bbc9-1254e1d90caa
  spec:
    acquireTime: "2027-01-09T17:34:15.939092Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:15.939092Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-limited-overdue-1-08a0b4d4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-limited-overdue-1-08a0b4d4
      uid: c00cb9bf-f684-45b0-8203-80da51605371
    uid: 41b0558d-32d4-4992-97e4-a01fb804aed5
  spec:
    acquireTime: "2027-01-09T17:34:15.521130Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:27.000948Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-not-found-overdue-1-0c8185f5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-not-found-overdue-1-0c8185f5
      uid: 63332b59-8b53-435c-a2ba-4edb5eebab51
    uid: 848f1279-f1f7-420f-8a42-9ca91718603c
  spec:
    acquireTime: "2027-01-09T17:34:16.387352Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:28.000704Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:22Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-not-found-too-overdue-1-33b23eb8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-not-found-too-overdue-1-33b23eb8
      uid: 60dde8ed-6dea-4d85-9cf9-6dc5dd34c2ed
    uid: 08176347-eb87-4475-9b25-2adb433b6556
  spec:
    acquireTime: "2027-01-09T17:34:22.000855Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:22.000855Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-refusing-overdue-1-c555863d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-refusing-overdue-1-c555863d
      uid: ffba25f9-461f-4b67-b0bd-a0a9385d86fe
    uid: eb8d48d0-7bb6-4551-9cc3-269ab638d05f
  spec:
    acquireTime: "2027-01-09T17:34:15.785064Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 60
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:20.001465Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-silent-overdue-1-f17419b2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-silent-overdue-1-f17419b2
      uid: 74c90728-9563-4b9a-ad1c-0f21bcb47783
    uid: 1399574d-6aad-49b9-9d0a-950a2163d987
  spec:
    acquireTime: "2027-01-09T17:34:15.676465Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:30.789967Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:16Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-unauthorized-overdue-1-aae0b4ec
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-unauthorized-overdue-1-aae0b4ec
      uid: 1f28db7e-eef4-470e-b7c3-60127292ece0
    uid: 334bdcf3-81c0-456d-b251-b8e403000d8f
  spec:
    acquireTime: "2027-01-09T17:34:16.134085Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:28.000862Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-09T17:34:22Z"
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/claim: outbox
    name: waits-for-unauthorized-too-overdue-1-d7e61e5e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      kind: NotificationOutbox
      name: waits-for-unauthorized-too-overdue-1-d7e61e5e
      uid: 685bbb43-d4d4-4687-932a-0fa8eca45340
    uid: 3d6ec4d2-9a98-4dc0-a028-423f05da8019
  spec:
    acquireTime: "2027-01-09T17:34:22.001512Z"
    holderIdentity: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
    leaseDurationSeconds: 5
    leaseTransitions: 0
    renewTime: "2027-01-09T17:34:22.001512Z"
