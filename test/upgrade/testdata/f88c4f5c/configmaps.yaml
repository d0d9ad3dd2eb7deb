- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-02T05:52:06Z"
      owner: ada
    creationTimestamp: "2027-01-02T06:52:06Z"
    labels:
      source: expiries
    name: cm-acknowledged
    namespace: released
    uid: 9996d1ee-1670-439b-967e-f82e71b5d143
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-02T05:52:08Z"
      owner: ada
    creationTimestamp: "2027-01-02T06:52:08Z"
    labels:
      source: expiries
    name: cm-cancelled
    namespace: released
    uid: 7c9d4fcd-f284-4ab4-97c5-af50fc99501f
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-02T05:52:08Z"
      owner: ada
    creationTimestamp: "2027-01-02T06:52:08Z"
    labels:
      source: expiries
    name: cm-completed
    namespace: released
    uid: 3a53225b-7b41-4451-b52f-c0a06a91438a
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-01T06:52:05Z"
      owner: ada
    creationTimestamp: "2027-01-02T06:52:05Z"
    labels:
      source: expiries
    name: cm-earlier-template-open
    namespace: released
    uid: 3551fdbe-43d7-4d15-b799-eef0bdc66d08
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-02T05:52:05Z"
      owner: ada
    creationTimestamp: "2027-01-02T06:52:05Z"
    labels:
      source: expiries
    name: cm-earlier-template-overdue
    namespace: released
    uid: 24dc2c11-40a2-4bdf-b173-f5219fdfc3d8
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-01T06:52:09Z"
      owner: ada
    creationTimestamp: "2027-01-02T06:52:09Z"
    labels:
      source: expiries
    name: cm-edited
    namespace: released
    uid: 4e67bbe2-c469-4e19-b54c-f69a16a6f8c3
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: soon
      owner: ada
    creationTimestamp: "2027-01-02T06:52:06Z"
    labels:
      source: expiries
    name: cm-failing
    namespace: released
    uid: a2241182-4b50-4abb-8e1f-f065c70895dd
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-01"
      owner: ada
    creationTimestamp: "2027-01-02T06:53:26Z"
    labels:
      source: limited
    name: cm-limited-a
    namespace: released
    uid: 8e802486-380f-4241-bf95-7d51543212a3
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-01"
      owner: ada
    creationTimestamp: "2027-01-02T06:53:26Z"
    labels:
      source: limited
    name: cm-limited-b
    namespace: released
    uid: 2dee97d0-15dd-4e8d-b973-8bf28e6d55cd
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-04-02T06:52:10Z"
      owner: ada
    creationTimestamp: "2027-01-02T06:52:09Z"
    labels:
      source: expiries
    name: cm-moved
    namespace: released
    uid: 60877078-87cb-429f-a0a4-e4d5b3209d58
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-04-02T06:52:11Z"
      owner: ada
    creationTimestamp: "2027-01-02T06:52:10Z"
    labels:
      source: expiries
    name: cm-moved-completed
    namespace: released
    uid: a1737b25-b341-45b0-a669-9042bb7d73c7
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-01T06:52:05Z"
      owner: ada
    creationTimestamp: "2027-01-02T06:52:05Z"
    labels:
      source: expiries
    name: cm-open
    namespace: released
    uid: f51c2bfa-6c81-4e24-826b-dd67ce810bbc
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-01"
      owner: ada
    creationTimestamp: "2027-01-02T06:53:26Z"
    labels:
      source: deleted
    name: cm-orphaned
    namespace: released
    uid: a832b351-6f14-47ce-b36d-026d761a7df2
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-02T05:52:06Z"
      owner: ada
    creationTimestamp: "2027-01-02T06:52:06Z"
    labels:
      source: expiries
    name: cm-overdue
    namespace: released
    uid: 277f7db8-a5ec-4e1d-baef-601e4dfa917b
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-02T05:52:09Z"
      owner: bob
    creationTimestamp: "2027-01-02T06:52:09Z"
    labels:
      source: expiries
    name: cm-reassigned
    namespace: released
    uid: 51802489-1670-42b0-aca3-0086ef8f9066
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-05"
      owner: ada
    creationTimestamp: "2027-01-02T06:52:06Z"
    labels:
      source: expiries
    name: cm-reminded
    namespace: released
    uid: add29661-6777-4fcd-a34f-8b04f8b08190
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-01-02T05:52:07Z"
      owner: ada
    creationTimestamp: "2027-01-02T06:52:07Z"
    labels:
      source: expiries
    name: cm-snoozed
    namespace: released
    uid: be118a23-aaa4-4fd3-9826-a032a9c9aa91
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      expires: "2027-02-01"
      owner: ada
    creationTimestamp: "2027-01-02T06:53:26Z"
    labels:
      source: suspended
    name: cm-suspended
    namespace: released
    uid: 4e291a48-12bd-4d73-ae8a-58a1100b90f9
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2027-01-02T06:52:06Z"
    labels:
      source: expiries
    name: cm-undated
    namespace: released
    uid: 17d41248-0dc2-40ce-bcba-2d2a2708b0c8
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2027-01-02T06:52:12Z"
    labels:
      source: expiries
    name: cm-withdrawn
    namespace: released
    uid: 6a2c2772-7e33-42ed-ab88-10cb3828e5ff
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2027-01-02T06:52:11Z"
    labels:
      source: expiries
    name: cm-withdrawn-acknowledged
    namespace: released
    uid: 374155a0-8bc5-4c70-aa95-5a8d487c8eb5
- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      owner: ada
    creationTimestamp: "2027-01-02T06:52:12Z"
    labels:
      source: expiries
    name: cm-withdrawn-edited
    namespace: released
    uid: 21ca6f7d-fddf-498b-b168-ef214b379771
