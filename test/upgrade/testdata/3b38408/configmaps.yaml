- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-27T11:16:34Z"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:34Z"
    labels:
      source: expiries
    name: cm-acknowledged
    namespace: released
    uid: 9e13cce0-7356-4752-898c-4f907629c168
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-27T11:16:36Z"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:36Z"
    labels:
      source: expiries
    name: cm-cancelled
    namespace: released
    uid: acc2db8e-f709-4d54-aa1b-4c98d03bc1da
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-27T11:16:35Z"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:35Z"
    labels:
      source: expiries
    name: cm-completed
    namespace: released
    uid: 2cbe2b69-cbc9-414c-a177-25bce6a1e86f
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-26T12:16:32Z"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:32Z"
    labels:
      source: expiries
    name: cm-earlier-template-open
    namespace: released
    uid: 322c50ae-cdcd-4902-8f92-28d75755a67f
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-27T11:16:33Z"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:33Z"
    labels:
      source: expiries
    name: cm-earlier-template-overdue
    namespace: released
    uid: 39df01ae-d758-4590-bc48-bc3ddd44aa8d
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-26T12:16:36Z"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:36Z"
    labels:
      source: expiries
    name: cm-edited
    namespace: released
    uid: ba57e588-ceb7-4b5f-9929-5b5281d3a2e5
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: soon
      owner: ada
    creationTimestamp: "2026-12-27T12:16:34Z"
    labels:
      source: expiries
    name: cm-failing
    namespace: released
    uid: f1bdac1f-b08f-4572-a038-0b8c8b29bd82
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-26"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:44Z"
    labels:
      source: limited
    name: cm-limited-a
    namespace: released
    uid: 47f9fb48-55d2-4a83-9fc3-e24898964d56
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-26"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:44Z"
    labels:
      source: limited
    name: cm-limited-b
    namespace: released
    uid: 7dfa3c6d-ad13-465c-97c6-7955cfb7d83a
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-03-27T12:16:37Z"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:37Z"
    labels:
      source: expiries
    name: cm-moved
    namespace: released
    uid: 9e9e20fa-4052-4c1d-90ee-f4b6ef8fc0dd
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-03-27T12:16:37Z"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:37Z"
    labels:
      source: expiries
    name: cm-moved-completed
    namespace: released
    uid: b3e1b2e8-80ba-41f7-aa8e-6878e6820899
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-26T12:16:33Z"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:33Z"
    labels:
      source: expiries
    name: cm-open
    namespace: released
    uid: d045bf9b-475c-412e-a901-8fffa75434b8
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-26"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:44Z"
    labels:
      source: deleted
    name: cm-orphaned
    namespace: released
    uid: 3394ad40-835a-4e23-aade-d2f8660bbdc9
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-27T11:16:33Z"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:33Z"
    labels:
      source: expiries
    name: cm-overdue
    namespace: released
    uid: 7ed1e468-91a3-4779-8c34-a8042a88cd61
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-27T11:16:36Z"
      owner: bob
    creationTimestamp: "2026-12-27T12:16:36Z"
    labels:
      source: expiries
    name: cm-reassigned
    namespace: released
    uid: cd980bd4-f7cc-431d-b37e-bdc1f51f12a2
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-30"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:34Z"
    labels:
      source: expiries
    name: cm-reminded
    namespace: released
    uid: bdeb0038-9a11-4840-8d82-d676ceee1d2c
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-27T11:16:34Z"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:34Z"
    labels:
      source: expiries
    name: cm-snoozed
    namespace: released
    uid: 109b72e9-afa8-45b1-ba85-b73dc8c72f2a
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-26"
      owner: ada
    creationTimestamp: "2026-12-27T12:16:44Z"
    labels:
      source: suspended
    name: cm-suspended
    namespace: released
    uid: 3ac9a5f0-04e5-4096-8f6d-51d59dc2e802
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2026-12-27T12:16:34Z"
    labels:
      source: expiries
    name: cm-undated
    namespace: released
    uid: 26f05244-6ae5-4ce4-b0ec-8085ddf282c5
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2026-12-27T12:16:38Z"
    labels:
      source: expiries
    name: cm-withdrawn
    namespace: released
    uid: f7394f61-4fca-425f-ac1d-929874a1f5dc
