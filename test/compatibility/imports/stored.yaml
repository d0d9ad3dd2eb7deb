# Items that the plugin of an earlier commit stored with other names, dates or states than today's. Importing the file again must
# keep each item, and give it the due time and state in "want".
- args: task-id.csv
  commit: 3b38408
  reason: Task ID identifies the row, so that a changed title keeps its item.
  time: '2027-01-01T11:46:34Z'
  want:
  - 2026-12-01T09:00:00Z Active
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"cd03255cc478","title":"95fdf0c80cdf"},"flags":{"label workitem.dev/import":"7d394c395767"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: task-id
      name: renew-ga
    spec:
      dueTime: '2026-12-01T09:00:00Z'
      title: Renew GA
- args: training.csv --column completed-at=
  commit: 2d021a5c
  reason: The date on which a training was completed does not complete its expiry.
  time: '2027-01-01T11:46:46Z'
  want:
  - 2026-11-20T09:00:00Z Active
  - 2027-03-01T09:00:00Z Active
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","state":"22a970d2e5b1","title":"fadf5734aeb9"},"flags":{"label workitem.dev/import":"c2fb788c7dee"},"localDue":"2026-11-20 09:00:00","localDone":"2023-11-20
          09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: training
      name: forklift-licence
    spec:
      completion:
        dueTime: '2026-11-20T09:00:00Z'
        note: Marked as done in the imported file
        time: '2023-11-20T09:00:00Z'
      dueTime: '2026-11-20T09:00:00Z'
      state: Completed
      title: Forklift licence
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"14f0e35fb44d","title":"bc3dfbbc586f"},"flags":{"label workitem.dev/import":"c2fb788c7dee"},"localDue":"2027-03-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: training
      name: fire-warden
    spec:
      dueTime: '2027-03-01T09:00:00Z'
      title: Fire warden
- args: training-completed.csv --column status=
  commit: 3b38408
  reason: The user has settled that the date of a training does not complete its expiry.
  time: '2027-01-01T11:46:34Z'
  want:
  - 2026-11-20T09:00:00Z Active
  - 2026-11-21T09:00:00Z Active
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","state":"22a970d2e5b1","title":"fadf5734aeb9"},"flags":{"label workitem.dev/import":"e37286fb93af"},"localDue":"2026-11-20 09:00:00","localDone":"2023-11-20
          09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: training-completed
      name: forklift-licence
    spec:
      completion:
        dueTime: '2026-11-20T09:00:00Z'
        note: Marked as done in the imported file
        time: '2023-11-20T09:00:00Z'
      dueTime: '2026-11-20T09:00:00Z'
      state: Completed
      title: Forklift licence
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"6f0aec3131a5","state":"22a970d2e5b1","title":"2a93a8a442e3"},"flags":{"label workitem.dev/import":"e37286fb93af"},"localDue":"2026-11-21 09:00:00","localDone":"2026-11-18
          09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: training-completed
      name: certificate
    spec:
      completion:
        dueTime: '2026-11-21T09:00:00Z'
        note: Marked as done in the imported file
        time: '2026-11-18T09:00:00Z'
      dueTime: '2026-11-21T09:00:00Z'
      state: Completed
      title: Certificate
- args: training-completed.csv --column status=
  commit: 2d021a5c
  reason: The user has settled that the date of a training does not complete its expiry.
  time: '2027-01-01T11:46:46Z'
  want:
  - 2026-11-20T09:00:00Z Active
  - 2026-11-21T09:00:00Z Active
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","state":"22a970d2e5b1","title":"fadf5734aeb9"},"flags":{"label workitem.dev/import":"e37286fb93af"},"localDue":"2026-11-20 09:00:00","localDone":"2023-11-20
          09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: training-completed
      name: forklift-licence
    spec:
      completion:
        dueTime: '2026-11-20T09:00:00Z'
        note: Marked as done in the imported file
        time: '2023-11-20T09:00:00Z'
      dueTime: '2026-11-20T09:00:00Z'
      state: Completed
      title: Forklift licence
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"6f0aec3131a5","state":"22a970d2e5b1","title":"2a93a8a442e3"},"flags":{"label workitem.dev/import":"e37286fb93af"},"localDue":"2026-11-21 09:00:00","localDone":"2026-11-18
          09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: training-completed
      name: certificate
    spec:
      completion:
        dueTime: '2026-11-21T09:00:00Z'
        note: Marked as done in the imported file
        time: '2026-11-18T09:00:00Z'
      dueTime: '2026-11-21T09:00:00Z'
      state: Completed
      title: Certificate
- args: date-completed.csv --column completed-at=
  commit: 2d021a5c
  reason: Last year's date of completion does not complete this year's deadline.
  time: '2027-01-01T11:46:46Z'
  want:
  - 2026-12-20T09:00:00Z Active
  - 2027-03-01T09:00:00Z Active
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"14f0e35fb44d","state":"22a970d2e5b1","title":"8220dbb430d7"},"flags":{"label workitem.dev/import":"ba09f3dadd0e"},"localDue":"2027-03-01 09:00:00","localDone":"2024-03-01
          09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: date-completed
      name: first-aid-training
    spec:
      completion:
        dueTime: '2027-03-01T09:00:00Z'
        note: Marked as done in the imported file
        time: '2024-03-01T09:00:00Z'
      dueTime: '2027-03-01T09:00:00Z'
      state: Completed
      title: First aid training
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a6c13b00328c","state":"22a970d2e5b1","title":"8377b855d99f"},"flags":{"label workitem.dev/import":"ba09f3dadd0e"},"localDue":"2026-12-20 09:00:00","localDone":"2025-12-20
          09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: date-completed
      name: fire-drill
    spec:
      completion:
        dueTime: '2026-12-20T09:00:00Z'
        note: Marked as done in the imported file
        time: '2025-12-20T09:00:00Z'
      dueTime: '2026-12-20T09:00:00Z'
      state: Completed
      title: Fire drill
- args: completed-at.csv
  commit: 3b38408
  reason: A row with a recent date of completion is finished.
  time: '2027-01-01T11:46:34Z'
  want:
  - 2026-11-05T09:00:00Z Completed
  - 2027-03-01T09:00:00Z Active
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"7dc31eb00160","title":"bb6aea287396"},"flags":{"label workitem.dev/import":"8d9fc4dab345"},"localDue":"2026-11-05 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: completed-at
      name: audit
    spec:
      dueTime: '2026-11-05T09:00:00Z'
      title: Audit
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"14f0e35fb44d","title":"aff0766a5290"},"flags":{"label workitem.dev/import":"8d9fc4dab345"},"localDue":"2027-03-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: completed-at
      name: review
    spec:
      dueTime: '2027-03-01T09:00:00Z'
      title: Review
- args: header-zone.csv --time-zone America/Los_Angeles
  commit: 3b38408
  reason: The time zone in the header applies.
  time: '2027-01-01T11:46:34Z'
  want:
  - 2027-03-01T18:00:00Z Active
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"ceff77c7aadc","title":"509b1035c55f"},"flags":{"label workitem.dev/import":"8463a25927f9"},"localDue":"2027-03-01 18:00:00","timeZone":"America/Los_Angeles"}'
      labels:
        workitem.dev/import: header-zone
      name: freeze
    spec:
      dueTime: '2027-03-02T02:00:00Z'
      title: Freeze
- args: closed-on-corrected.csv --import-name closed-on
  commit: 3b38408
  reason: A date from which the user has removed a remark completes its row, and a placeholder does not.
  time: '2027-01-01T11:46:34Z'
  want:
  - 2026-11-20T09:00:00Z Active
  - 2026-11-20T09:00:00Z Active
  - 2026-11-20T09:00:00Z Active
  - 2026-11-20T09:00:00Z Completed
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","title":"559aead08264"},"flags":{"label workitem.dev/import":"4a48c368facd"},"localDue":"2026-11-20 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: closed-on
      name: a
    spec:
      dueTime: '2026-11-20T09:00:00Z'
      title: A
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","title":"df7e70e50215"},"flags":{"label workitem.dev/import":"4a48c368facd"},"localDue":"2026-11-20 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: closed-on
      name: b
    spec:
      dueTime: '2026-11-20T09:00:00Z'
      title: B
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","title":"6b23c0d5f35d"},"flags":{"label workitem.dev/import":"4a48c368facd"},"localDue":"2026-11-20 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: closed-on
      name: c
    spec:
      dueTime: '2026-11-20T09:00:00Z'
      title: C
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","title":"3f39d5c348e5"},"flags":{"label workitem.dev/import":"4a48c368facd"},"localDue":"2026-11-20 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: closed-on
      name: d
    spec:
      dueTime: '2026-11-20T09:00:00Z'
      title: D
- args: closed-on-corrected.csv --import-name closed-on
  commit: 2d021a5c
  reason: A date from which the user has removed a remark completes its row, and a placeholder does not.
  time: '2027-01-01T11:46:46Z'
  want:
  - 2026-11-20T09:00:00Z Active
  - 2026-11-20T09:00:00Z Active
  - 2026-11-20T09:00:00Z Active
  - 2026-11-20T09:00:00Z Completed
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","state":"22a970d2e5b1","title":"559aead08264"},"flags":{"label workitem.dev/import":"4a48c368facd"},"localDue":"2026-11-20 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: closed-on
      name: a
    spec:
      completion:
        dueTime: '2026-11-20T09:00:00Z'
        note: Marked as done in the imported file
      dueTime: '2026-11-20T09:00:00Z'
      state: Completed
      title: A
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","state":"22a970d2e5b1","title":"df7e70e50215"},"flags":{"label workitem.dev/import":"4a48c368facd"},"localDue":"2026-11-20 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: closed-on
      name: b
    spec:
      completion:
        dueTime: '2026-11-20T09:00:00Z'
        note: Marked as done in the imported file
      dueTime: '2026-11-20T09:00:00Z'
      state: Completed
      title: B
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","state":"22a970d2e5b1","title":"6b23c0d5f35d"},"flags":{"label workitem.dev/import":"4a48c368facd"},"localDue":"2026-11-20 09:00:00","localDone":"1900-01-01
          09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: closed-on
      name: c
    spec:
      completion:
        dueTime: '2026-11-20T09:00:00Z'
        note: Marked as done in the imported file
      dueTime: '2026-11-20T09:00:00Z'
      state: Completed
      title: C
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","state":"22a970d2e5b1","title":"3f39d5c348e5"},"flags":{"label workitem.dev/import":"4a48c368facd"},"localDue":"2026-11-20 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: closed-on
      name: d
    spec:
      completion:
        dueTime: '2026-11-20T09:00:00Z'
        note: Marked as done in the imported file
      dueTime: '2026-11-20T09:00:00Z'
      state: Completed
      title: D
- args: closed-on-corrected.csv --import-name closed-on
  commit: 8bcdf6fc
  reason: A date from which the user has removed a remark completes its row, and a placeholder does not.
  time: '2027-01-01T11:46:53Z'
  want:
  - 2026-11-20T09:00:00Z Active
  - 2026-11-20T09:00:00Z Active
  - 2026-11-20T09:00:00Z Active
  - 2026-11-20T09:00:00Z Completed
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","title":"559aead08264"},"flags":{"label workitem.dev/import":"4a48c368facd"},"localDue":"2026-11-20 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: closed-on
      name: a
    spec:
      dueTime: '2026-11-20T09:00:00Z'
      title: A
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","title":"df7e70e50215"},"flags":{"label workitem.dev/import":"4a48c368facd"},"localDue":"2026-11-20 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: closed-on
      name: b
    spec:
      dueTime: '2026-11-20T09:00:00Z'
      title: B
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","title":"6b23c0d5f35d"},"flags":{"label workitem.dev/import":"4a48c368facd"},"localDue":"2026-11-20 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: closed-on
      name: c
    spec:
      dueTime: '2026-11-20T09:00:00Z'
      title: C
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"a560d91699ba","title":"3f39d5c348e5"},"flags":{"label workitem.dev/import":"4a48c368facd"},"localDue":"2026-11-20 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: closed-on
      name: d
    spec:
      dueTime: '2026-11-20T09:00:00Z'
      title: D
- args: zero-dates.csv
  commit: 3b38408
  reason: A recent date of completion completes its row, and a placeholder does not.
  time: '2027-01-01T11:46:34Z'
  want:
  - 2026-12-01T09:00:00Z Active
  - 2026-12-01T09:00:00Z Active
  - 2026-12-01T09:00:00Z Completed
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"cd03255cc478","title":"e7c1f91c1adb"},"flags":{"label workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: zero-dates
      name: filed
    spec:
      dueTime: '2026-12-01T09:00:00Z'
      title: Filed
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"cd03255cc478","title":"f8f792aced92"},"flags":{"label workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: zero-dates
      name: not-filed
    spec:
      dueTime: '2026-12-01T09:00:00Z'
      title: Not filed
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"cd03255cc478","title":"d7c6522bc41e"},"flags":{"label workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: zero-dates
      name: also-not-filed
    spec:
      dueTime: '2026-12-01T09:00:00Z'
      title: Also not filed
- args: zero-dates.csv
  commit: 2d021a5c
  reason: A recent date of completion completes its row, and a placeholder does not.
  time: '2027-01-01T11:46:46Z'
  want:
  - 2026-12-01T09:00:00Z Active
  - 2026-12-01T09:00:00Z Active
  - 2026-12-01T09:00:00Z Completed
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"cd03255cc478","state":"22a970d2e5b1","title":"e7c1f91c1adb"},"flags":{"label workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","localDone":"2026-11-30
          09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: zero-dates
      name: filed
    spec:
      completion:
        dueTime: '2026-12-01T09:00:00Z'
        note: Marked as done in the imported file
        time: '2026-11-30T09:00:00Z'
      dueTime: '2026-12-01T09:00:00Z'
      state: Completed
      title: Filed
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"cd03255cc478","state":"22a970d2e5b1","title":"f8f792aced92"},"flags":{"label workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: zero-dates
      name: not-filed
    spec:
      completion:
        dueTime: '2026-12-01T09:00:00Z'
        note: Marked as done in the imported file
      dueTime: '2026-12-01T09:00:00Z'
      state: Completed
      title: Not filed
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"cd03255cc478","state":"22a970d2e5b1","title":"d7c6522bc41e"},"flags":{"label workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: zero-dates
      name: also-not-filed
    spec:
      completion:
        dueTime: '2026-12-01T09:00:00Z'
        note: Marked as done in the imported file
      dueTime: '2026-12-01T09:00:00Z'
      state: Completed
      title: Also not filed
- args: zero-dates.csv --column completed-at=finished-on
  commit: 2d021a5c
  reason: A placeholder completes no row, even in a column that the user has chosen.
  time: '2027-01-01T11:46:46Z'
  want:
  - 2026-12-01T09:00:00Z Active
  - 2026-12-01T09:00:00Z Active
  - 2026-12-01T09:00:00Z Completed
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"cd03255cc478","state":"22a970d2e5b1","title":"e7c1f91c1adb"},"flags":{"label workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","localDone":"2026-11-30
          09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: zero-dates
      name: filed
    spec:
      completion:
        dueTime: '2026-12-01T09:00:00Z'
        note: Marked as done in the imported file
        time: '2026-11-30T09:00:00Z'
      dueTime: '2026-12-01T09:00:00Z'
      state: Completed
      title: Filed
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"cd03255cc478","state":"22a970d2e5b1","title":"f8f792aced92"},"flags":{"label workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: zero-dates
      name: not-filed
    spec:
      completion:
        dueTime: '2026-12-01T09:00:00Z'
        note: Marked as done in the imported file
      dueTime: '2026-12-01T09:00:00Z'
      state: Completed
      title: Not filed
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"cd03255cc478","state":"22a970d2e5b1","title":"d7c6522bc41e"},"flags":{"label workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: zero-dates
      name: also-not-filed
    spec:
      completion:
        dueTime: '2026-12-01T09:00:00Z'
        note: Marked as done in the imported file
      dueTime: '2026-12-01T09:00:00Z'
      state: Completed
      title: Also not filed
- args: zero-dates.csv --column completed-at=finished-on
  commit: 8bcdf6fc
  reason: A placeholder completes no row, even in a column that the user has chosen.
  time: '2027-01-01T11:46:53Z'
  want:
  - 2026-12-01T09:00:00Z Active
  - 2026-12-01T09:00:00Z Active
  - 2026-12-01T09:00:00Z Completed
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"cd03255cc478","state":"22a970d2e5b1","title":"e7c1f91c1adb"},"flags":{"label workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","localDone":"2026-11-30
          09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: zero-dates
      name: filed
    spec:
      completion:
        dueTime: '2026-12-01T09:00:00Z'
        note: Marked as done in the imported file
        time: '2026-11-30T09:00:00Z'
      dueTime: '2026-12-01T09:00:00Z'
      state: Completed
      title: Filed
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"cd03255cc478","state":"22a970d2e5b1","title":"f8f792aced92"},"flags":{"label workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: zero-dates
      name: not-filed
    spec:
      completion:
        dueTime: '2026-12-01T09:00:00Z'
        note: Marked as done in the imported file
      dueTime: '2026-12-01T09:00:00Z'
      state: Completed
      title: Not filed
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"dueTime":"cd03255cc478","state":"22a970d2e5b1","title":"d7c6522bc41e"},"flags":{"label workitem.dev/import":"7e7583b4da21"},"localDue":"2026-12-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: zero-dates
      name: also-not-filed
    spec:
      completion:
        dueTime: '2026-12-01T09:00:00Z'
        note: Marked as done in the imported file
      dueTime: '2026-12-01T09:00:00Z'
      state: Completed
      title: Also not filed
- args: statuses.csv
  commit: a163f13e
  reason: The items are named after row numbers, which no longer name new ones.
  time: '2027-01-05T04:03:02Z'
  want:
  - 2026-11-01T09:00:00Z Active
  - 2026-11-01T09:00:00Z Active
  - 2026-11-01T09:00:00Z Cancelled
  - 2026-11-01T09:00:00Z Completed
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"ae08979bc5d8","title":"ed077f3d8125"},"flags":{"label
          workitem.dev/import":"145a211dae5f"},"localDue":"2026-11-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: statuses
      name: "1"
    spec:
      allDay: true
      dueTime: "2026-11-01T09:00:00Z"
      timeZone: UTC
      title: Open
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"ae08979bc5d8","state":"22a970d2e5b1","title":"11a6767d5674"},"flags":{"label
          workitem.dev/import":"145a211dae5f"},"localDue":"2026-11-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: statuses
      name: "2"
    spec:
      allDay: true
      completion:
        dueTime: "2026-11-01T09:00:00Z"
        note: Marked as done in the imported file
      dueTime: "2026-11-01T09:00:00Z"
      state: Completed
      timeZone: UTC
      title: Done
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"ae08979bc5d8","state":"d353a99eb455","title":"d353a99eb455"},"flags":{"label
          workitem.dev/import":"145a211dae5f"},"localDue":"2026-11-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: statuses
      name: "3"
    spec:
      allDay: true
      dueTime: "2026-11-01T09:00:00Z"
      state: Cancelled
      timeZone: UTC
      title: Cancelled
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"ae08979bc5d8","title":"b764cdc0eab7"},"flags":{"label
          workitem.dev/import":"145a211dae5f"},"localDue":"2026-11-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: statuses
      name: "4"
    spec:
      allDay: true
      dueTime: "2026-11-01T09:00:00Z"
      timeZone: UTC
      title: Unknown
- args: issue-key-blank.csv
  commit: a163f13e
  reason: A key column with an empty cell is now refused, but only without stored items.
  time: '2027-01-05T04:03:02Z'
  want:
  - 2027-03-01T09:00:00Z Active
  - 2027-04-01T09:00:00Z Active
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"14f0e35fb44d","title":"1c0405390890"},"flags":{"label
          workitem.dev/import":"11a176129ae0"},"localDue":"2027-03-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: issue-key-blank
      name: renew-a
    spec:
      allDay: true
      dueTime: "2027-03-01T09:00:00Z"
      timeZone: UTC
      title: Renew A
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"e9166d4738ab","title":"a6b9c61e4bfb"},"flags":{"label
          workitem.dev/import":"11a176129ae0"},"localDue":"2027-04-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: issue-key-blank
      name: renew-b
    spec:
      allDay: true
      dueTime: "2027-04-01T09:00:00Z"
      timeZone: UTC
      title: Renew B
- args: issue-key-repeated.csv
  commit: a163f13e
  reason: A key column with a repeated cell is now refused, but only without stored items.
  time: '2027-01-05T04:03:02Z'
  want:
  - 2027-03-01T09:00:00Z Active
  - 2027-04-01T09:00:00Z Active
  items:
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"14f0e35fb44d","title":"1c0405390890"},"flags":{"label
          workitem.dev/import":"eb0416e98a40"},"localDue":"2027-03-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: issue-key-repeated
      name: renew-a
    spec:
      allDay: true
      dueTime: "2027-03-01T09:00:00Z"
      timeZone: UTC
      title: Renew A
  - apiVersion: workitem.dev/v1alpha1
    kind: WorkItem
    metadata:
      annotations:
        workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"e9166d4738ab","title":"a6b9c61e4bfb"},"flags":{"label
          workitem.dev/import":"eb0416e98a40"},"localDue":"2027-04-01 09:00:00","timeZone":"UTC"}'
      labels:
        workitem.dev/import: issue-key-repeated
      name: renew-b
    spec:
      allDay: true
      dueTime: "2027-04-01T09:00:00Z"
      timeZone: UTC
      title: Renew B
