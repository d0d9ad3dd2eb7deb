- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-01T10:45:33Z"
      owner: ada
    creationTimestamp: "2027-01-01T11:45:33Z"
    labels:
      source: expiries
    name: cm-acknowledged
    namespace: released
    uid: 8336be53-8d20-4c7d-a8d3-1eda9ced4ce3
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-01T10:45:36Z"
      owner: ada
    creationTimestamp: "2027-01-01T11:45:36Z"
    labels:
      source: expiries
    name: cm-cancelled
    namespace: released
    uid: f5387756-3d55-4df1-9ff1-c8e56e2deef7
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-01T10:45:35Z"
      owner: ada
    creationTimestamp: "2027-01-01T11:45:35Z"
    labels:
      source: expiries
    name: cm-completed
    namespace: released
    uid: 0f05a961-6a67-4fd2-a029-b6afff5d5305
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-31T11:45:32Z"
      owner: ada
    creationTimestamp: "2027-01-01T11:45:32Z"
    labels:
      source: expiries
    name: cm-earlier-template-open
    namespace: released
    uid: 05e2f870-5323-4751-9771-642fb11c12bc
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-01T10:45:32Z"
      owner: ada
    creationTimestamp: "2027-01-01T11:45:32Z"
    labels:
      source: expiries
    name: cm-earlier-template-overdue
    namespace: released
    uid: 8556c3e9-2642-42f2-a2bc-b411db6a5ca1
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-31T11:45:36Z"
      owner: ada
    creationTimestamp: "2027-01-01T11:45:36Z"
    labels:
      source: expiries
    name: cm-edited
    namespace: released
    uid: f9781b3c-3ea2-43ee-b959-975fab237a1b
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: soon
      owner: ada
    creationTimestamp: "2027-01-01T11:45:33Z"
    labels:
      source: expiries
    name: cm-failing
    namespace: released
    uid: 8f793279-ed61-45b8-ac2a-2263bcee047c
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-31"
      owner: ada
    creationTimestamp: "2027-01-01T11:46:45Z"
    labels:
      source: limited
    name: cm-limited-a
    namespace: released
    uid: 6d3c6fca-c87c-41ee-ba95-813ac9429389
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-31"
      owner: ada
    creationTimestamp: "2027-01-01T11:46:45Z"
    labels:
      source: limited
    name: cm-limited-b
    namespace: released
    uid: f3f949b8-d5d6-40fb-a111-ffe3257c4122
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-04-01T11:45:38Z"
      owner: ada
    creationTimestamp: "2027-01-01T11:45:37Z"
    labels:
      source: expiries
    name: cm-moved
    namespace: released
    uid: 09c07e19-813f-49b6-a39c-982de01d584a
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-04-01T11:45:38Z"
      owner: ada
    creationTimestamp: "2027-01-01T11:45:38Z"
    labels:
      source: expiries
    name: cm-moved-completed
    namespace: released
    uid: 793b2642-a4fd-440d-b8a0-7c27f1d01711
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-31T11:45:33Z"
      owner: ada
    creationTimestamp: "2027-01-01T11:45:33Z"
    labels:
      source: expiries
    name: cm-open
    namespace: released
    uid: 7ccb17ca-443b-4e63-a357-76b310bf7e62
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-31"
      owner: ada
    creationTimestamp: "2027-01-01T11:46:45Z"
    labels:
      source: deleted
    name: cm-orphaned
    namespace: released
    uid: 22272aa2-2bf7-4b85-aa5c-774ba5d33908
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-01T10:45:33Z"
      owner: ada
    creationTimestamp: "2027-01-01T11:45:33Z"
    labels:
      source: expiries
    name: cm-overdue
    namespace: released
    uid: b4c5aba9-0710-498f-afd9-6508aa600511
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-01T10:45:37Z"
      owner: bob
    creationTimestamp: "2027-01-01T11:45:37Z"
    labels:
      source: expiries
    name: cm-reassigned
    namespace: released
    uid: f3d0cc4a-a5dc-44e1-b73e-c557bb99196c
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-04"
      owner: ada
    creationTimestamp: "2027-01-01T11:45:33Z"
    labels:
      source: expiries
    name: cm-reminded
    namespace: released
    uid: 827846a1-c87a-4730-8099-a14af88350e2
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-01T10:45:34Z"
      owner: ada
    creationTimestamp: "2027-01-01T11:45:34Z"
    labels:
      source: expiries
    name: cm-snoozed
    namespace: released
    uid: a6325f38-8c6d-45f5-9f50-0ba5ff702ff2
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-31"
      owner: ada
    creationTimestamp: "2027-01-01T11:46:45Z"
    labels:
      source: suspended
    name: cm-suspended
    namespace: released
    uid: 5521d281-d64d-4b09-885b-70260ef63711
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2027-01-01T11:45:33Z"
    labels:
      source: expiries
    name: cm-undated
    namespace: released
    uid: a1038b6e-ac5d-4a03-bf6c-56ea6ea66682
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2027-01-01T11:45:41Z"
    labels:
      source: expiries
    name: cm-withdrawn
    namespace: released
    uid: bd59377c-cb06-4775-87a3-6937df35380e
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2027-01-01T11:45:40Z"
    labels:
      source: expiries
    name: cm-withdrawn-acknowledged
    namespace: released
    uid: d584d678-328e-4ef1-b748-dfae1dfb9935
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2027-01-01T11:45:41Z"
    labels:
      source: expiries
    name: cm-withdrawn-edited
    namespace: released
    uid: 9bf701d1-e890-44da-9f8d-7b0b681c356a
