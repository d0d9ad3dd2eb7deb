- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-09T16:32:05Z"
      owner: ada
    creationTimestamp: "2027-01-09T17:32:05Z"
    labels:
      source: expiries
    name: cm-acknowledged
    namespace: released
    uid: 04448b3c-21e2-49f0-a961-8b385e43f3b7
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-06"
      owner: ada
    creationTimestamp: "2027-01-09T17:33:25Z"
    labels:
      source: former
    name: cm-adopted
    namespace: released
    uid: efcc2aa9-4c72-4780-a691-8c39e26f79ab
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-09T16:32:06Z"
      owner: ada
    creationTimestamp: "2027-01-09T17:32:06Z"
    labels:
      source: expiries
    name: cm-cancelled
    namespace: released
    uid: f10b9db5-dcc6-477d-8dbd-a98287c3b743
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-09T16:32:05Z"
      owner: ada
    creationTimestamp: "2027-01-09T17:32:05Z"
    labels:
      source: expiries
    name: cm-completed
    namespace: released
    uid: 8b4393bb-1a80-47ae-990b-2856d79c541d
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-08T17:32:04Z"
      owner: ada
    creationTimestamp: "2027-01-09T17:32:04Z"
    labels:
      source: expiries
    name: cm-earlier-template-open
    namespace: released
    uid: 8f4a0ed2-cada-4d67-9ce1-baa2b5b5e1aa
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-09T16:32:04Z"
      owner: ada
    creationTimestamp: "2027-01-09T17:32:04Z"
    labels:
      source: expiries
    name: cm-earlier-template-overdue
    namespace: released
    uid: b39bd72a-4022-42e1-a58a-900208c189cd
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-08T17:32:06Z"
      owner: ada
    creationTimestamp: "2027-01-09T17:32:06Z"
    labels:
      source: expiries
    name: cm-edited
    namespace: released
    uid: e2b3b7cf-1545-4482-ba9e-cdd8aeb1d4a7
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: soon
      owner: ada
    creationTimestamp: "2027-01-09T17:32:05Z"
    labels:
      source: expiries
    name: cm-failing
    namespace: released
    uid: 17498408-a4cb-4f2f-bba8-7a8a05b7f3bc
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-08"
      owner: ada
    creationTimestamp: "2027-01-09T17:33:23Z"
    labels:
      source: limited
    name: cm-limited-a
    namespace: released
    uid: 0d37eb0b-cfbf-47c6-b0e1-61df3743e514
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-08"
      owner: ada
    creationTimestamp: "2027-01-09T17:33:23Z"
    labels:
      source: limited
    name: cm-limited-b
    namespace: released
    uid: 3528096b-34d0-4fb0-96d1-dc17c2df2ad2
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-04-09T17:32:07Z"
      owner: ada
    creationTimestamp: "2027-01-09T17:32:07Z"
    labels:
      source: expiries
    name: cm-moved
    namespace: released
    uid: 3d169942-7de5-4943-b65c-d3edf89c0f98
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-04-09T17:32:07Z"
      owner: ada
    creationTimestamp: "2027-01-09T17:32:07Z"
    labels:
      source: expiries
    name: cm-moved-completed
    namespace: released
    uid: 56bb4fb9-72cc-43b6-979e-b997783d8cec
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-08T17:32:04Z"
      owner: ada
    creationTimestamp: "2027-01-09T17:32:04Z"
    labels:
      source: expiries
    name: cm-open
    namespace: released
    uid: 9c54a027-745f-4e4e-9b8c-e5e2ae695373
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-08"
      owner: ada
    creationTimestamp: "2027-01-09T17:33:23Z"
    labels:
      source: deleted
    name: cm-orphaned
    namespace: released
    uid: dbf94ff3-985d-42db-8ef2-cb49aacb8931
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-09T16:32:04Z"
      owner: ada
    creationTimestamp: "2027-01-09T17:32:04Z"
    labels:
      source: expiries
    name: cm-overdue
    namespace: released
    uid: ad261f0d-e4c5-4c27-a7aa-20210bb4dbc6
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-09T16:32:06Z"
      owner: bob
    creationTimestamp: "2027-01-09T17:32:06Z"
    labels:
      source: expiries
    name: cm-reassigned
    namespace: released
    uid: 6ade65c5-fb6c-40cb-aa32-12fd7b8e674c
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-12"
      owner: ada
    creationTimestamp: "2027-01-09T17:32:04Z"
    labels:
      source: expiries
    name: cm-reminded
    namespace: released
    uid: b06c299d-5a6e-4c46-a397-79636fdcbba3
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-09T16:32:05Z"
      owner: ada
    creationTimestamp: "2027-01-09T17:32:05Z"
    labels:
      source: expiries
    name: cm-snoozed
    namespace: released
    uid: 2a17f78d-48b7-4169-b7fe-d9ae9f10413d
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-08"
      owner: ada
    creationTimestamp: "2027-01-09T17:33:23Z"
    labels:
      source: suspended
    name: cm-suspended
    namespace: released
    uid: 739abe84-1397-4207-b688-74d4dcc2e02a
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2027-01-09T17:32:05Z"
    labels:
      source: expiries
    name: cm-undated
    namespace: released
    uid: 967d99d6-b439-4f74-8f58-1bb680df3450
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2027-01-09T17:32:09Z"
    labels:
      source: expiries
    name: cm-withdrawn
    namespace: released
    uid: 6d073ba4-51b4-45ff-ba52-6e049f4c3fe7
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2027-01-09T17:32:08Z"
    labels:
      source: expiries
    name: cm-withdrawn-acknowledged
    namespace: released
    uid: c709d29b-1ac6-4456-8d27-5d31791f22da
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2027-01-09T17:32:09Z"
    labels:
      source: expiries
    name: cm-withdrawn-edited
    namespace: released
    uid: 7e13369e-a05f-44f8-b7ba-2e50b1731749
