- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-31T06:15:50Z"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:50Z"
    labels:
      source: expiries
    name: cm-acknowledged
    namespace: released
    uid: d5bfb8bc-505e-43d1-aa91-8c085bef9545
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-31T06:15:51Z"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:51Z"
    labels:
      source: expiries
    name: cm-cancelled
    namespace: released
    uid: a4356364-4815-42c6-a4ef-d011dde138c7
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-31T06:15:50Z"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:51Z"
    labels:
      source: expiries
    name: cm-completed
    namespace: released
    uid: b0327368-cee7-4208-9450-6fa05e358017
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-30T07:15:49Z"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:49Z"
    labels:
      source: expiries
    name: cm-earlier-template-open
    namespace: released
    uid: 79674139-ee14-436e-8b6a-759b9af65e67
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-31T06:15:49Z"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:49Z"
    labels:
      source: expiries
    name: cm-earlier-template-overdue
    namespace: released
    uid: c4f08558-6347-4eb0-948f-5def73f723f8
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-30T07:15:51Z"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:51Z"
    labels:
      source: expiries
    name: cm-edited
    namespace: released
    uid: bf23e21f-43ce-4536-9da6-8fd7bb1da891
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: soon
      owner: ada
    creationTimestamp: "2026-12-31T07:15:50Z"
    labels:
      source: expiries
    name: cm-failing
    namespace: released
    uid: 913c4aac-6155-4005-9ca5-60a6889c2c65
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-30"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:59Z"
    labels:
      source: limited
    name: cm-limited-a
    namespace: released
    uid: 9392cef4-56a8-4487-803e-c137372edc02
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-30"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:59Z"
    labels:
      source: limited
    name: cm-limited-b
    namespace: released
    uid: aeb5e164-bb7d-4cc8-a8f3-b3194907016e
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-03-31T07:15:52Z"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:51Z"
    labels:
      source: expiries
    name: cm-moved
    namespace: released
    uid: ea5f6c2e-e905-4225-b816-be0019c6ef73
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-03-31T07:15:52Z"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:52Z"
    labels:
      source: expiries
    name: cm-moved-completed
    namespace: released
    uid: 09ffe9c6-fd68-4d43-82dd-c234c873a45b
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-30T07:15:49Z"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:49Z"
    labels:
      source: expiries
    name: cm-open
    namespace: released
    uid: 7c224151-b8a6-4315-b9a9-9a37642941df
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-30"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:59Z"
    labels:
      source: deleted
    name: cm-orphaned
    namespace: released
    uid: 15ebadd3-29c6-4965-9fae-c639619cf94f
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-31T06:15:49Z"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:49Z"
    labels:
      source: expiries
    name: cm-overdue
    namespace: released
    uid: cdef65db-9a0e-4a46-bdcb-2a4cad450954
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-31T06:15:51Z"
      owner: bob
    creationTimestamp: "2026-12-31T07:15:51Z"
    labels:
      source: expiries
    name: cm-reassigned
    namespace: released
    uid: 2dd7702d-82f9-4d80-ad52-d13a8f3cc6cf
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-03"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:50Z"
    labels:
      source: expiries
    name: cm-reminded
    namespace: released
    uid: 2e279f08-a608-48e3-98b7-fe50148ae6f1
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2026-12-31T06:15:50Z"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:50Z"
    labels:
      source: expiries
    name: cm-snoozed
    namespace: released
    uid: 950b39f2-2bc3-46af-940d-0ffd33df7a9d
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-30"
      owner: ada
    creationTimestamp: "2026-12-31T07:15:59Z"
    labels:
      source: suspended
    name: cm-suspended
    namespace: released
    uid: b115ead5-08aa-431a-bd4e-08bb30349659
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2026-12-31T07:15:50Z"
    labels:
      source: expiries
    name: cm-undated
    namespace: released
    uid: ad773bf2-8094-4404-a2b8-24c81959e76d
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2026-12-31T07:15:53Z"
    labels:
      source: expiries
    name: cm-withdrawn
    namespace: released
    uid: 6aa1eb1a-2243-4e5d-baf7-533067b12d7b
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2026-12-31T07:15:53Z"
    labels:
      source: expiries
    name: cm-withdrawn-acknowledged
    namespace: released
    uid: f72da158-5a7c-4b03-9354-a6b63040ea2e
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2026-12-31T07:15:53Z"
    labels:
      source: expiries
    name: cm-withdrawn-edited
    namespace: released
    uid: e74c4ae5-9eb3-40fa-96e0-fc8b8b7934da
