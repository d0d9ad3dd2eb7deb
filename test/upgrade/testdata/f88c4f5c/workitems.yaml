- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:29Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"rejecting"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:29Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:34Z"
    name: abandoned
    namespace: released
    uid: 179ad042-512d-45a2-9133-662141e7a495
  spec:
    dueTime: "2027-01-02T06:53:30Z"
    notify:
    - providerName: rejecting
    priority: Normal
    state: Active
    title: Do abandoned
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:29Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:29Z"
      message: due at 2027-01-02T06:53:30Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:29Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:53:30Z"
        providerName: rejecting
        reason: Refused
        result: DeadLettered
        time: "2027-01-02T06:54:34Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:53:30Z"
      startTime: "2027-01-02T06:54:29Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:179ad042-512d-45a2-9133-662141e7a495:status:Overdue:1:rejecting
      occurrence: 1
      outboxName: abandoned-overdue-1-ceaf9ac4
      phase: Superseded
      providerName: rejecting
      reason: Abandoned
      transition: Overdue
      transitionTime: "2027-01-02T06:54:29Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:29Z"
    overdueTime: "2027-01-02T06:53:30Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:29Z"
    uid: 179ad042-512d-45a2-9133-662141e7a495
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/added-by: oidc:editor@example.com
      workitem.dev/edit-time: "2027-01-02T06:52:55Z"
      workitem.dev/edited-by: oidc:editor@example.com
    creationTimestamp: "2027-01-02T06:52:55Z"
    generation: 3
    labels:
      workitem.dev/board: "true"
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/added-by: {}
            f:workitem.dev/edit-time: {}
            f:workitem.dev/edited-by: {}
          f:labels:
            .: {}
            f:workitem.dev/board: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:renewal: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:55Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-answers
      operation: Update
      time: "2027-01-02T06:52:55Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:55Z"
    name: board-edited-fcc9f18231
    namespace: released
    uid: 5397d1ca-7e64-4a07-8297-656e74c18308
  spec:
    allDay: true
    assignee: ada@example.com
    dueTime: "2027-04-12T09:00:00Z"
    lastAction:
      by: oidc:editor@example.com
      dueTime: "2027-07-21T09:00:00Z"
      time: "2027-01-02T06:52:55Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    renewal:
      every: 1y
      timeZone: Etc/UTC
    rescheduled:
      dueTime: "2027-07-21T09:00:00Z"
      replaces: "2027-04-12T09:00:00Z"
      time: "2027-01-02T06:52:55Z"
    state: Active
    timeZone: Etc/UTC
    title: Edited by a user
  status:
    assignee: ada@example.com
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:55Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:55Z"
      message: due at 2027-07-21T09:00:00Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:55Z"
      message: no notification is due yet
      observedGeneration: 3
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: oidc:editor@example.com
        dueTime: "2027-04-12T09:00:00Z"
        newDueTime: "2027-07-21T09:00:00Z"
        recordedTime: "2027-01-02T06:52:55Z"
        time: "2027-01-02T06:52:55Z"
        type: Rescheduled
      observed:
        dueTime: "2027-07-21T09:00:00Z"
        recorded:
        - sha256:cd342a2557aa4ec4
      startTime: "2027-01-02T06:52:55Z"
    observedGeneration: 3
    phase: Open
    rescheduledDueTime: "2027-07-21T09:00:00Z"
    transitionTime: "2027-01-02T06:52:55Z"
    uid: 5397d1ca-7e64-4a07-8297-656e74c18308
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/added-by: oidc:editor@example.com
    creationTimestamp: "2027-01-02T06:52:55Z"
    generation: 1
    labels:
      workitem.dev/board: "true"
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/added-by: {}
          f:labels:
            .: {}
            f:workitem.dev/board: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:renewal: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:55Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:55Z"
    name: board-open-e254aa42e7
    namespace: released
    uid: 3d38a906-308d-411d-9c16-4c93adb91b1d
  spec:
    allDay: true
    assignee: ada@example.com
    dueTime: "2027-04-12T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    renewal:
      every: 1y
      timeZone: Etc/UTC
    state: Active
    timeZone: Etc/UTC
    title: Board open
  status:
    assignee: ada@example.com
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:55Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:55Z"
      message: due at 2027-04-12T09:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:55Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-04-12T09:00:00Z"
      startTime: "2027-01-02T06:52:55Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-02T06:52:55Z"
    uid: 3d38a906-308d-411d-9c16-4c93adb91b1d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/added-by: oidc:editor@example.com
    creationTimestamp: "2027-01-02T06:52:55Z"
    generation: 1
    labels:
      workitem.dev/board: "true"
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/added-by: {}
          f:labels:
            .: {}
            f:workitem.dev/board: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:renewal: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:55Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:55Z"
    name: board-overdue-1619d69c52
    namespace: released
    uid: 0d5dfc34-cc00-4e1d-b3f6-9812c06582e4
  spec:
    allDay: true
    assignee: ada@example.com
    dueTime: "2026-12-30T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    renewal:
      every: 1y
      timeZone: Etc/UTC
    state: Active
    timeZone: Etc/UTC
    title: Board overdue
  status:
    assignee: ada@example.com
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:55Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:55Z"
      message: due at 2026-12-30T09:00:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:55Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2026-12-30T09:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:55Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-30T09:00:00Z"
      startTime: "2027-01-02T06:52:55Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:0d5dfc34-cc00-4e1d-b3f6-9812c06582e4:status:Overdue:1:plain
      occurrence: 1
      outboxName: board-overdue-1619d69c52-overdue-1-a5f478d9
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:55Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:55Z"
    overdueTime: "2026-12-30T09:00:00Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:52:55Z"
    uid: 0d5dfc34-cc00-4e1d-b3f6-9812c06582e4
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"accepting"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:19Z"
    name: cancelled
    namespace: released
    uid: a74bc82d-4a12-4154-aec4-6357c6c19256
  spec:
    dueTime: "2027-01-02T06:51:19Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Cancelled
    title: Do cancelled
  status:
    cancelledDueTime: "2027-01-02T06:51:19Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-02T06:51:19Z"
        recordedTime: "2027-01-02T06:52:19Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: accepting
        result: Sent
        time: "2027-01-02T06:52:19Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:19Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:51:19Z"
      startTime: "2027-01-02T06:52:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:a74bc82d-4a12-4154-aec4-6357c6c19256:status:Overdue:1:accepting
      occurrence: 1
      outboxName: cancelled-overdue-1-3cd15088
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-02T06:52:18Z"
    - deadline: 1
      idempotencyKey: work-item:a74bc82d-4a12-4154-aec4-6357c6c19256:status:Overdue:1:plain
      occurrence: 1
      outboxName: cancelled-overdue-1-e0119714
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:18Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:18Z"
    overdueTime: "2027-01-02T06:51:19Z"
    phase: Cancelled
    transitionTime: "2027-01-02T06:52:19Z"
    uid: a74bc82d-4a12-4154-aec4-6357c6c19256
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"mail"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"pager"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"slack"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"teams"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:18Z"
    name: channels-pending
    namespace: released
    uid: 27600abe-24cd-41d9-a4a3-0619113a1742
  spec:
    dueTime: "2027-01-02T06:52:19Z"
    notify:
    - providerName: slack
    - providerName: teams
    - providerName: pager
    - providerName: mail
    priority: Normal
    state: Active
    title: Do channels-pending
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:18Z"
      message: due at 2027-01-02T06:52:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:18Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:52:19Z"
      startTime: "2027-01-02T06:53:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:27600abe-24cd-41d9-a4a3-0619113a1742:status:Overdue:1:slack
      occurrence: 1
      outboxName: channels-pending-overdue-1-f1ff2a66
      phase: Recorded
      providerName: slack
      transition: Overdue
      transitionTime: "2027-01-02T06:53:18Z"
    - deadline: 1
      idempotencyKey: work-item:27600abe-24cd-41d9-a4a3-0619113a1742:status:Overdue:1:teams
      occurrence: 1
      outboxName: channels-pending-overdue-1-96100a51
      phase: Recorded
      providerName: teams
      transition: Overdue
      transitionTime: "2027-01-02T06:53:18Z"
    - deadline: 1
      idempotencyKey: work-item:27600abe-24cd-41d9-a4a3-0619113a1742:status:Overdue:1:pager
      incidentKey: work-item:27600abe-24cd-41d9-a4a3-0619113a1742:status:Overdue:1:pager
      occurrence: 1
      outboxName: channels-pending-overdue-1-066a6623
      phase: Recorded
      providerName: pager
      transition: Overdue
      transitionTime: "2027-01-02T06:53:18Z"
    - deadline: 1
      idempotencyKey: work-item:27600abe-24cd-41d9-a4a3-0619113a1742:status:Overdue:1:mail
      occurrence: 1
      outboxName: channels-pending-overdue-1-c555c94b
      phase: Recorded
      providerName: mail
      transition: Overdue
      transitionTime: "2027-01-02T06:53:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:18Z"
    overdueTime: "2027-01-02T06:52:19Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:18Z"
    uid: 27600abe-24cd-41d9-a4a3-0619113a1742
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:13Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"mail"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"pager"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"slack"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"teams"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:13Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:14Z"
    name: channels-sent
    namespace: released
    uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
  spec:
    dueTime: "2027-01-02T06:52:14Z"
    notify:
    - providerName: slack
    - providerName: teams
    - providerName: pager
    - providerName: mail
    priority: Normal
    state: Active
    title: Do channels-sent
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:13Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:13Z"
      message: due at 2027-01-02T06:52:14Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:14Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:52:14Z"
        providerName: slack
        result: Sent
        time: "2027-01-02T06:53:14Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:52:14Z"
        providerName: teams
        result: Sent
        time: "2027-01-02T06:53:14Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:52:14Z"
        providerName: pager
        result: Sent
        time: "2027-01-02T06:53:14Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:52:14Z"
        providerName: mail
        recipient: ada@example.com, bob@example.com
        result: Sent
        time: "2027-01-02T06:53:14Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:14Z"
      startTime: "2027-01-02T06:53:13Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:5a7d3188-699c-4fdf-84f7-dd00c42f6b5c:status:Overdue:1:slack
      occurrence: 1
      outboxName: channels-sent-overdue-1-58472782
      phase: Sent
      providerName: slack
      transition: Overdue
      transitionTime: "2027-01-02T06:53:13Z"
    - deadline: 1
      idempotencyKey: work-item:5a7d3188-699c-4fdf-84f7-dd00c42f6b5c:status:Overdue:1:teams
      occurrence: 1
      outboxName: channels-sent-overdue-1-c1e5ac73
      phase: Sent
      providerName: teams
      transition: Overdue
      transitionTime: "2027-01-02T06:53:13Z"
    - deadline: 1
      idempotencyKey: work-item:5a7d3188-699c-4fdf-84f7-dd00c42f6b5c:status:Overdue:1:pager
      incidentKey: work-item:5a7d3188-699c-4fdf-84f7-dd00c42f6b5c:status:Overdue:1:pager
      occurrence: 1
      outboxName: channels-sent-overdue-1-78599f3c
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-02T06:53:13Z"
    - deadline: 1
      idempotencyKey: work-item:5a7d3188-699c-4fdf-84f7-dd00c42f6b5c:status:Overdue:1:mail
      occurrence: 1
      outboxName: channels-sent-overdue-1-b8c5f6a0
      phase: Sent
      providerName: mail
      transition: Overdue
      transitionTime: "2027-01-02T06:53:13Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:13Z"
    overdueTime: "2027-01-02T06:52:14Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:13Z"
    uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"c7f52598ff92"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"c7f52598ff92"}}'
      workitem.dev/object: cm-acknowledged
      workitem.dev/object-date: "2027-01-02T05:52:06Z"
    creationTimestamp: "2027-01-02T06:52:06Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 9996d1ee-1670-439b-967e-f82e71b5d143
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:07Z"
    name: cm-acknowledged-2027-01-02-90f15f11
    namespace: released
    uid: cef889a5-886a-4f0e-974e-d748b1766679
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-02T05:52:06Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-02T06:52:07Z"
      uid: cef889a5-886a-4f0e-974e-d748b1766679
    assignee: ada
    dueTime: "2027-01-02T05:52:06Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Active
    title: Renew cm-acknowledged
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: due at 2027-01-02T05:52:06Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:07Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:07Z"
      message: acknowledged by admin
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T05:52:06Z"
        recordedTime: "2027-01-02T06:52:07Z"
        time: "2027-01-02T06:52:07Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2027-01-02T05:52:06Z"
        providerName: tracker
        result: Sent
        time: "2027-01-02T06:52:07Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T05:52:06Z"
        recorded:
        - sha256:7999a79bba2ffe76
      startTime: "2027-01-02T06:52:06Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:cef889a5-886a-4f0e-974e-d748b1766679:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-acknowledged-2027-01-02-90f15f11-overdue-1-66864259
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-02T06:52:06Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:06Z"
    overdueTime: "2027-01-02T05:52:06Z"
    phase: Overdue
    reminderDueTime: "2027-01-02T05:52:06Z"
    transitionTime: "2027-01-02T06:52:06Z"
    uid: cef889a5-886a-4f0e-974e-d748b1766679
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"d91398f836cc"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"d91398f836cc"}}'
      workitem.dev/object: cm-cancelled
      workitem.dev/object-date: "2027-01-02T05:52:08Z"
    creationTimestamp: "2027-01-02T06:52:08Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 7c9d4fcd-f284-4ab4-97c5-af50fc99501f
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:08Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:09Z"
    name: cm-cancelled-2027-01-02-4ecf05c0
    namespace: released
    uid: b7cb50cb-bbd5-438a-b19e-8b3fb695a73c
  spec:
    assignee: ada
    dueTime: "2027-01-02T05:52:08Z"
    lastAction:
      by: admin
      dueTime: "2027-01-02T05:52:08Z"
      time: "2027-01-02T06:52:09Z"
      type: Cancelled
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-cancelled
  status:
    assignee: ada
    cancelledDueTime: "2027-01-02T05:52:08Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:08Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:09Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:08Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:09Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T05:52:08Z"
        recordedTime: "2027-01-02T06:52:09Z"
        time: "2027-01-02T06:52:09Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-02T05:52:08Z"
        providerName: tracker
        result: Sent
        time: "2027-01-02T06:52:08Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T05:52:08Z"
        recorded:
        - sha256:530cf69371642f46
      startTime: "2027-01-02T06:52:08Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b7cb50cb-bbd5-438a-b19e-8b3fb695a73c:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-cancelled-2027-01-02-4ecf05c0-overdue-1-d9c6956a
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-02T06:52:08Z"
    - cleared:
        reason: Cancelled
      deadline: 1
      idempotencyKey: work-item:b7cb50cb-bbd5-438a-b19e-8b3fb695a73c:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-cancelled-2027-01-02-4ecf05c0-cleared-1-1-0a032977
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-02T06:52:09Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:08Z"
    overdueTime: "2027-01-02T05:52:08Z"
    phase: Cancelled
    reminderDueTime: "2027-01-02T05:52:08Z"
    transitionTime: "2027-01-02T06:52:09Z"
    uid: b7cb50cb-bbd5-438a-b19e-8b3fb695a73c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"c19ebe019364"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"c19ebe019364"}}'
      workitem.dev/object: cm-completed
      workitem.dev/object-date: "2027-01-02T05:52:08Z"
    creationTimestamp: "2027-01-02T06:52:08Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 3a53225b-7b41-4451-b52f-c0a06a91438a
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:08Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:08Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:08Z"
    name: cm-completed-2027-01-02-08d78147
    namespace: released
    uid: 4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2027-01-02T05:52:08Z"
      time: "2027-01-02T06:52:08Z"
    dueTime: "2027-01-02T05:52:08Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Completed
    title: Renew cm-completed
  status:
    assignee: ada
    completedDueTime: "2027-01-02T05:52:08Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:08Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:08Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:08Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:08Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T05:52:08Z"
        recordedTime: "2027-01-02T06:52:08Z"
        time: "2027-01-02T06:52:08Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-02T05:52:08Z"
        providerName: tracker
        result: Sent
        time: "2027-01-02T06:52:08Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T05:52:08Z"
        recorded:
        - sha256:5cf6bc34b73f3218
      startTime: "2027-01-02T06:52:08Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-completed-2027-01-02-08d78147-overdue-1-9c487ee5
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-02T06:52:08Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-completed-2027-01-02-08d78147-cleared-1-1-3f663583
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-02T06:52:08Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:08Z"
    overdueTime: "2027-01-02T05:52:08Z"
    phase: Completed
    reminderDueTime: "2027-01-02T05:52:08Z"
    transitionTime: "2027-01-02T06:52:08Z"
    uid: 4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"ac7823a43952"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"ac7823a43952"}}'
      workitem.dev/object: cm-deleted
      workitem.dev/object-deletion-time: "2027-01-02T06:52:18Z"
      workitem.dev/withdrawn-object-date: "2027-01-02T05:52:13Z"
    creationTimestamp: "2027-01-02T06:52:13Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 7e3b7b5a-38cf-42e1-8b64-e29124991cbb
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-deletion-time: {}
            f:workitem.dev/withdrawn-object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:54:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:18Z"
    name: cm-deleted-2027-01-02-aa43b26d
    namespace: released
    uid: 1f20e6f5-e31d-439b-bcd5-d6f40b229a55
  spec:
    assignee: ada
    dueTime: "2027-01-02T05:52:13Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-deleted
  status:
    assignee: ada
    cancelledDueTime: "2027-01-02T05:52:13Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:13Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:13Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-02T05:52:13Z"
        recordedTime: "2027-01-02T06:54:18Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-02T05:52:13Z"
        providerName: tracker
        result: Sent
        time: "2027-01-02T06:52:13Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T05:52:13Z"
      startTime: "2027-01-02T06:52:13Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:1f20e6f5-e31d-439b-bcd5-d6f40b229a55:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-deleted-2027-01-02-aa43b26d-overdue-1-f7aacfdb
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-02T06:52:13Z"
    - cleared:
        reason: Cancelled
      deadline: 1
      idempotencyKey: work-item:1f20e6f5-e31d-439b-bcd5-d6f40b229a55:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-deleted-2027-01-02-aa43b26d-cleared-1-1-48f8fe50
      phase: Recorded
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-02T06:54:18Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:13Z"
    overdueTime: "2027-01-02T05:52:13Z"
    phase: Cancelled
    reminderDueTime: "2027-01-02T05:52:13Z"
    transitionTime: "2027-01-02T06:54:18Z"
    uid: 1f20e6f5-e31d-439b-bcd5-d6f40b229a55
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"f08d7e12e1df"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"f08d7e12e1df"}}'
      workitem.dev/object: cm-earlier-template-open
      workitem.dev/object-date: "2027-02-01T06:52:05Z"
    creationTimestamp: "2027-01-02T06:52:05Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 3551fdbe-43d7-4d15-b799-eef0bdc66d08
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:05Z"
    name: cm-earlier-template-open-2027-02-01-9d4ef70a
    namespace: released
    uid: a7dddcd9-adaf-4566-aff9-443b75e6ba2a
  spec:
    assignee: ada
    dueTime: "2027-02-01T06:52:05Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-earlier-template-open
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: due at 2027-02-01T06:52:05Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-02-01T06:52:05Z"
      startTime: "2027-01-02T06:52:05Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-02T06:52:05Z"
    uid: a7dddcd9-adaf-4566-aff9-443b75e6ba2a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"92037be5ca6a"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"92037be5ca6a"}}'
      workitem.dev/object: cm-earlier-template-overdue
      workitem.dev/object-date: "2027-01-02T05:52:05Z"
    creationTimestamp: "2027-01-02T06:52:05Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 24dc2c11-40a2-4bdf-b173-f5219fdfc3d8
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:05Z"
    name: cm-earlier-template-overdue-2027-01-02-e0c3f6bf
    namespace: released
    uid: 20f81e76-08b0-4f0d-a05a-cc76d9919302
  spec:
    assignee: ada
    dueTime: "2027-01-02T05:52:05Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-earlier-template-overdue
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: due at 2027-01-02T05:52:05Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T05:52:05Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:05Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T05:52:05Z"
      startTime: "2027-01-02T06:52:05Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:20f81e76-08b0-4f0d-a05a-cc76d9919302:status:Overdue:1:plain
      occurrence: 1
      outboxName: cm-earlier-template-overdue-2027-01-02-e0c3f6bf-overdue-1-13bc6a4b
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:05Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:05Z"
    overdueTime: "2027-01-02T05:52:05Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:52:05Z"
    uid: 20f81e76-08b0-4f0d-a05a-cc76d9919302
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"0340cd88a8f8"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"0340cd88a8f8"}}'
      workitem.dev/object: cm-edited
      workitem.dev/object-date: "2027-02-01T06:52:09Z"
    creationTimestamp: "2027-01-02T06:52:09Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 4e67bbe2-c469-4e19-b54c-f69a16a6f8c3
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:assignee: {}
          f:notify:
            k:{"providerName":"accepting"}:
              .: {}
              f:providerName: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:09Z"
    name: cm-edited-2027-02-01-258e08da
    namespace: released
    uid: 9c6c26f7-4642-4591-a1e3-e153611904f8
  spec:
    assignee: carol
    dueTime: "2027-02-01T06:52:09Z"
    notify:
    - providerName: accepting
    priority: High
    reminders:
    - before: 7d
    state: Active
    title: Edited by a user
  status:
    assignee: carol
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:09Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:09Z"
      message: due at 2027-02-01T06:52:09Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:09Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      actions:
      - assignee: carol
        dueTime: "2027-02-01T06:52:09Z"
        previousAssignee: ada
        recordedTime: "2027-01-02T06:52:09Z"
        type: Assigned
      observed:
        dueTime: "2027-02-01T06:52:09Z"
      startTime: "2027-01-02T06:52:09Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2027-02-01T06:52:09Z"
    transitionTime: "2027-01-02T06:52:09Z"
    uid: 9c6c26f7-4642-4591-a1e3-e153611904f8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"8bbed53da0a5"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"8bbed53da0a5"}}'
      workitem.dev/object: cm-limited-a
      workitem.dev/object-date: "2027-02-01"
    creationTimestamp: "2027-01-02T06:53:26Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 8e802486-380f-4241-bf95-7d51543212a3
      workitem.dev/source: limited
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:53:26Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:26Z"
    name: cm-limited-a-2027-02-01-898276e0
    namespace: released
    uid: 584efc38-e725-4c49-aff5-7f19a81e37b7
  spec:
    assignee: ada
    dueTime: "2027-02-01T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-limited-a
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:26Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:26Z"
      message: due at 2027-02-01T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:26Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-02-01T08:00:00Z"
      startTime: "2027-01-02T06:53:26Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-02T06:53:26Z"
    uid: 584efc38-e725-4c49-aff5-7f19a81e37b7
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"25c5add38404"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"25c5add38404"}}'
      workitem.dev/object: cm-moved
      workitem.dev/object-date: "2027-04-02T06:52:10Z"
      workitem.dev/previous-object-date: "2027-01-02T05:52:09Z"
    creationTimestamp: "2027-01-02T06:52:09Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 60877078-87cb-429f-a0a4-e4d5b3209d58
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
            f:workitem.dev/previous-object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:10Z"
    name: cm-moved-2027-01-02-905dd414
    namespace: released
    uid: e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5
  spec:
    assignee: ada
    dueTime: "2027-04-02T06:52:10Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Active
    title: Renew cm-moved
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:09Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:10Z"
      message: due at 2027-04-02T06:52:10Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:10Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - dueTime: "2027-01-02T05:52:09Z"
        newDueTime: "2027-04-02T06:52:10Z"
        recordedTime: "2027-01-02T06:52:10Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-02T05:52:09Z"
        providerName: tracker
        result: Sent
        time: "2027-01-02T06:52:10Z"
        transition: Overdue
      observed:
        dueTime: "2027-04-02T06:52:10Z"
      startTime: "2027-01-02T06:52:09Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-moved-2027-01-02-905dd414-overdue-1-773670df
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-02T06:52:09Z"
    - cleared:
        reason: Rescheduled
      deadline: 1
      idempotencyKey: work-item:e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-moved-2027-01-02-905dd414-cleared-1-1-d4eeceb9
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-02T06:52:10Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:09Z"
    overdueTime: "2027-01-02T05:52:09Z"
    phase: Open
    previousDueTime: "2027-01-02T05:52:09Z"
    reminderDueTime: "2027-04-02T06:52:10Z"
    reminderPreviousDueTime: "2027-01-02T05:52:09Z"
    reminderStartTime: "2027-01-02T06:52:10Z"
    transitionTime: "2027-01-02T06:52:10Z"
    uid: e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"e8b54495e6c5"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"e8b54495e6c5"}}'
      workitem.dev/object: cm-moved-completed
      workitem.dev/object-date: "2027-01-02T05:52:10Z"
    creationTimestamp: "2027-01-02T06:52:10Z"
    generation: 3
    labels:
      workitem.dev/object-uid: a1737b25-b341-45b0-a669-9042bb7d73c7
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:11Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:11Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:11Z"
    name: cm-moved-completed-2027-01-02-c9df4e0b
    namespace: released
    uid: 71d60eae-e4a8-4897-8b02-af2069f88719
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2027-04-02T06:52:11Z"
      time: "2027-01-02T06:52:11Z"
    dueTime: "2027-04-02T06:52:11Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Completed
    title: Renew cm-moved-completed
  status:
    assignee: ada
    completedDueTime: "2027-04-02T06:52:11Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:10Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:11Z"
      message: the item is completed
      observedGeneration: 3
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:10Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:11Z"
      message: the item is completed
      observedGeneration: 3
      reason: Completed
      status: "True"
      type: Finished
    deadline: 2
    history:
      actions:
      - dueTime: "2027-01-02T05:52:10Z"
        newDueTime: "2027-04-02T06:52:11Z"
        recordedTime: "2027-01-02T06:52:11Z"
        type: Rescheduled
      - by: admin
        dueTime: "2027-04-02T06:52:11Z"
        recordedTime: "2027-01-02T06:52:11Z"
        time: "2027-01-02T06:52:11Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-02T05:52:10Z"
        providerName: tracker
        result: Sent
        time: "2027-01-02T06:52:10Z"
        transition: Overdue
      observed:
        dueTime: "2027-04-02T06:52:11Z"
        recorded:
        - sha256:12b6506196bb6652
      startTime: "2027-01-02T06:52:10Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:71d60eae-e4a8-4897-8b02-af2069f88719:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-moved-completed-2027-01-02-c9df4e0b-overdue-1-d5675641
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-02T06:52:10Z"
    - cleared:
        reason: Rescheduled
      deadline: 1
      idempotencyKey: work-item:71d60eae-e4a8-4897-8b02-af2069f88719:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-moved-completed-2027-01-02-c9df4e0b-cleared-1-1-df69993e
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-02T06:52:11Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:10Z"
    overdueTime: "2027-01-02T05:52:10Z"
    phase: Completed
    previousDueTime: "2027-01-02T05:52:10Z"
    reminderDueTime: "2027-04-02T06:52:11Z"
    reminderPreviousDueTime: "2027-01-02T05:52:10Z"
    reminderStartTime: "2027-01-02T06:52:11Z"
    transitionTime: "2027-01-02T06:52:11Z"
    uid: 71d60eae-e4a8-4897-8b02-af2069f88719
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"e8b54495e6c5"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"e8b54495e6c5"}}'
      workitem.dev/object: cm-moved-completed
      workitem.dev/object-date: "2027-04-02T06:52:11Z"
    creationTimestamp: "2027-01-02T06:52:11Z"
    generation: 1
    labels:
      workitem.dev/object-uid: a1737b25-b341-45b0-a669-9042bb7d73c7
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:11Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:11Z"
    name: cm-moved-completed-2027-04-02-1dd4c437
    namespace: released
    uid: d7fa19b6-a64a-46a3-a08c-5075ca20a38b
  spec:
    assignee: ada
    dueTime: "2027-04-02T06:52:11Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Active
    title: Renew cm-moved-completed
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:11Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:11Z"
      message: due at 2027-04-02T06:52:11Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:11Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-04-02T06:52:11Z"
      startTime: "2027-01-02T06:52:11Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-04-02T06:52:11Z"
    transitionTime: "2027-01-02T06:52:11Z"
    uid: d7fa19b6-a64a-46a3-a08c-5075ca20a38b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"9b00afd55091"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"9b00afd55091"}}'
      workitem.dev/object: cm-open
      workitem.dev/object-date: "2027-02-01T06:52:05Z"
    creationTimestamp: "2027-01-02T06:52:06Z"
    generation: 1
    labels:
      workitem.dev/object-uid: f51c2bfa-6c81-4e24-826b-dd67ce810bbc
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:06Z"
    name: cm-open-2027-02-01-7a990cf8
    namespace: released
    uid: 7ae7f853-7066-4cd9-a6e9-7c163718fa60
  spec:
    assignee: ada
    dueTime: "2027-02-01T06:52:05Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Active
    title: Renew cm-open
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: due at 2027-02-01T06:52:05Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-02-01T06:52:05Z"
      startTime: "2027-01-02T06:52:06Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-02-01T06:52:05Z"
    transitionTime: "2027-01-02T06:52:06Z"
    uid: 7ae7f853-7066-4cd9-a6e9-7c163718fa60
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"3ec7e362364c"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"3ec7e362364c"}}'
      workitem.dev/object: cm-orphaned
      workitem.dev/object-date: "2027-02-01"
    creationTimestamp: "2027-01-02T06:53:26Z"
    generation: 1
    labels:
      workitem.dev/object-uid: a832b351-6f14-47ce-b36d-026d761a7df2
      workitem.dev/source: deleted
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:53:26Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:26Z"
    name: cm-orphaned-2027-02-01-77564a54
    namespace: released
    uid: 713746d8-3592-400e-9e68-c905b593bf9f
  spec:
    assignee: ada
    dueTime: "2027-02-01T00:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-orphaned
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:26Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:26Z"
      message: due at 2027-02-01T00:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:26Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-02-01T00:00:00Z"
      startTime: "2027-01-02T06:53:26Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-02T06:53:26Z"
    uid: 713746d8-3592-400e-9e68-c905b593bf9f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"54984e325450"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"54984e325450"}}'
      workitem.dev/object: cm-overdue
      workitem.dev/object-date: "2027-01-02T05:52:06Z"
    creationTimestamp: "2027-01-02T06:52:06Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 277f7db8-a5ec-4e1d-baef-601e4dfa917b
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:06Z"
    name: cm-overdue-2027-01-02-9403c9e9
    namespace: released
    uid: aa3f5ca4-ef44-4552-a9af-7c78e1ae66f9
  spec:
    assignee: ada
    dueTime: "2027-01-02T05:52:06Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Active
    title: Renew cm-overdue
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: due at 2027-01-02T05:52:06Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T05:52:06Z"
        providerName: tracker
        result: Sent
        time: "2027-01-02T06:52:06Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T05:52:06Z"
      startTime: "2027-01-02T06:52:06Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:aa3f5ca4-ef44-4552-a9af-7c78e1ae66f9:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-overdue-2027-01-02-9403c9e9-overdue-1-8521d845
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-02T06:52:06Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:06Z"
    overdueTime: "2027-01-02T05:52:06Z"
    phase: Overdue
    reminderDueTime: "2027-01-02T05:52:06Z"
    transitionTime: "2027-01-02T06:52:06Z"
    uid: aa3f5ca4-ef44-4552-a9af-7c78e1ae66f9
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"1b0ed536deb3","spec/title":"1fff8c4779fd"},"fields":{"spec/assignee":"1b0ed536deb3","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"1fff8c4779fd"}}'
      workitem.dev/object: cm-reassigned
      workitem.dev/object-date: "2027-01-02T05:52:09Z"
    creationTimestamp: "2027-01-02T06:52:09Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 51802489-1670-42b0-aca3-0086ef8f9066
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:09Z"
    name: cm-reassigned-2027-01-02-4713beed
    namespace: released
    uid: 9ea2981f-9e79-4f22-a6d0-3135394627f8
  spec:
    assignee: bob
    dueTime: "2027-01-02T05:52:09Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Active
    title: Renew cm-reassigned
  status:
    assignee: bob
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:09Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:09Z"
      message: due at 2027-01-02T05:52:09Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:09Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - assignee: bob
        dueTime: "2027-01-02T05:52:09Z"
        previousAssignee: ada
        recordedTime: "2027-01-02T06:52:09Z"
        type: Assigned
      deliveries:
      - dueTime: "2027-01-02T05:52:09Z"
        providerName: tracker
        result: Sent
        time: "2027-01-02T06:52:09Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T05:52:09Z"
      startTime: "2027-01-02T06:52:09Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:9ea2981f-9e79-4f22-a6d0-3135394627f8:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-reassigned-2027-01-02-4713beed-overdue-1-2c6a796b
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-02T06:52:09Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:09Z"
    overdueTime: "2027-01-02T05:52:09Z"
    phase: Overdue
    reminderDueTime: "2027-01-02T05:52:09Z"
    transitionTime: "2027-01-02T06:52:09Z"
    uid: 9ea2981f-9e79-4f22-a6d0-3135394627f8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"ff4966087596"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"ff4966087596"}}'
      workitem.dev/object: cm-reminded
      workitem.dev/object-date: "2027-01-05"
    creationTimestamp: "2027-01-02T06:52:06Z"
    generation: 1
    labels:
      workitem.dev/object-uid: add29661-6777-4fcd-a34f-8b04f8b08190
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:06Z"
    name: cm-reminded-2027-01-05-8314fa20
    namespace: released
    uid: 097748ab-9193-4d4b-a284-e9b4977c7dbc
  spec:
    assignee: ada
    dueTime: "2027-01-05T00:00:00Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Active
    title: Renew cm-reminded
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: due at 2027-01-05T00:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-05T00:00:00Z"
        providerName: tracker
        result: Sent
        time: "2027-01-02T06:52:06Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-05T00:00:00Z"
      startTime: "2027-01-02T06:52:06Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:097748ab-9193-4d4b-a284-e9b4977c7dbc:status:Reminder-604800-1799107200:1:tracker
      occurrence: 1
      outboxName: cm-reminded-2027-01-05-8314fa20-reminder-604800-1799107200-1-b1b374a9
      phase: Sent
      providerName: tracker
      transition: Reminder
      transitionTime: "2027-01-02T06:52:06Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-05T00:00:00Z"
    transitionTime: "2027-01-02T06:52:06Z"
    uid: 097748ab-9193-4d4b-a284-e9b4977c7dbc
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"478024616347"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"478024616347"}}'
      workitem.dev/object: cm-retained
      workitem.dev/object-deletion-time: "2027-01-02T06:52:05Z"
      workitem.dev/withdrawn-object-date: "2026-12-30"
    creationTimestamp: "2027-01-02T06:52:05Z"
    generation: 2
    labels:
      workitem.dev/object-uid: e4e95519-8851-49d0-9f54-3ed2ac3e6c4b
      workitem.dev/source: retaining
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-deletion-time: {}
            f:workitem.dev/withdrawn-object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:54:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:05Z"
    name: cm-retained-2026-12-30-2ec84b5c
    namespace: released
    uid: 34de4a08-6df6-441c-83b3-a8c5ff0f7113
  spec:
    assignee: ada
    dueTime: "2026-12-30T00:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Cancelled
    title: Renew cm-retained
  status:
    assignee: ada
    cancelledDueTime: "2026-12-30T00:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:05Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:54:05Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - dueTime: "2026-12-30T00:00:00Z"
        recordedTime: "2027-01-02T06:54:05Z"
        type: Cancelled
      deliveries:
      - dueTime: "2026-12-30T00:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:05Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-30T00:00:00Z"
      startTime: "2027-01-02T06:52:05Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:34de4a08-6df6-441c-83b3-a8c5ff0f7113:status:Overdue:1:plain
      occurrence: 1
      outboxName: cm-retained-2026-12-30-2ec84b5c-overdue-1-1705cf41
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:05Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:05Z"
    overdueTime: "2026-12-30T00:00:00Z"
    phase: Cancelled
    transitionTime: "2027-01-02T06:54:05Z"
    uid: 34de4a08-6df6-441c-83b3-a8c5ff0f7113
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"7991dec34808"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"7991dec34808"}}'
      workitem.dev/object: cm-snoozed
      workitem.dev/object-date: "2027-01-02T05:52:07Z"
    creationTimestamp: "2027-01-02T06:52:07Z"
    generation: 2
    labels:
      workitem.dev/object-uid: be118a23-aaa4-4fd3-9826-a032a9c9aa91
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:08Z"
    name: cm-snoozed-2027-01-02-9a45430d
    namespace: released
    uid: 387c9712-3e3d-4224-8c6a-54299986ff76
  spec:
    assignee: ada
    dueTime: "2027-01-02T05:52:07Z"
    lastAction:
      by: admin
      dueTime: "2027-01-02T05:52:07Z"
      time: "2027-01-02T06:52:07Z"
      type: Snoozed
      until: "2027-01-03T06:52:07Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    snoozedUntil: "2027-01-03T06:52:07Z"
    state: Active
    title: Renew cm-snoozed
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:07Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:08Z"
      message: due at 2027-01-02T05:52:07Z, snoozed until 2027-01-03T06:52:07Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:07Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T05:52:07Z"
        recordedTime: "2027-01-02T06:52:08Z"
        time: "2027-01-02T06:52:07Z"
        type: Snoozed
        until: "2027-01-03T06:52:07Z"
      deliveries:
      - dueTime: "2027-01-02T05:52:07Z"
        providerName: tracker
        result: Sent
        time: "2027-01-02T06:52:07Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T05:52:07Z"
        recorded:
        - sha256:3f22168af47d2302
        snoozedUntil: "2027-01-03T06:52:07Z"
      startTime: "2027-01-02T06:52:07Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:387c9712-3e3d-4224-8c6a-54299986ff76:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-snoozed-2027-01-02-9a45430d-overdue-1-6b4ebd58
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-02T06:52:07Z"
    - cleared:
        reason: Snoozed
      deadline: 1
      idempotencyKey: work-item:387c9712-3e3d-4224-8c6a-54299986ff76:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-snoozed-2027-01-02-9a45430d-cleared-1-1-6bd6f7f3
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-02T06:52:08Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:07Z"
    overdueTime: "2027-01-02T05:52:07Z"
    phase: Open
    reminderDueTime: "2027-01-02T05:52:07Z"
    transitionTime: "2027-01-02T06:52:08Z"
    uid: 387c9712-3e3d-4224-8c6a-54299986ff76
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"721686af9c45"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"721686af9c45"}}'
      workitem.dev/object: cm-withdrawn
      workitem.dev/withdrawn-object-date: "2027-01-02T05:52:12Z"
    creationTimestamp: "2027-01-02T06:52:12Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 6a2c2772-7e33-42ed-ab88-10cb3828e5ff
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/withdrawn-object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:13Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:18Z"
    name: cm-withdrawn-2027-01-02-081fd7b9
    namespace: released
    uid: 8f1fbe08-494f-41e2-a50b-30da50ec3fb0
  spec:
    assignee: ada
    dueTime: "2027-01-02T05:52:12Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-withdrawn
  status:
    assignee: ada
    cancelledDueTime: "2027-01-02T05:52:12Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:12Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:13Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:13Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:13Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-02T05:52:12Z"
        recordedTime: "2027-01-02T06:52:13Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-02T05:52:12Z"
        providerName: tracker
        result: Sent
        time: "2027-01-02T06:52:13Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T05:52:12Z"
      startTime: "2027-01-02T06:52:12Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:8f1fbe08-494f-41e2-a50b-30da50ec3fb0:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-2027-01-02-081fd7b9-overdue-1-3778cdb2
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-02T06:52:12Z"
    - cleared:
        reason: Cancelled
      deadline: 1
      idempotencyKey: work-item:8f1fbe08-494f-41e2-a50b-30da50ec3fb0:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-2027-01-02-081fd7b9-cleared-1-1-c682c69d
      phase: DeadLettered
      providerName: tracker
      reason: Refused
      transition: Cleared
      transitionTime: "2027-01-02T06:52:13Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:12Z"
    overdueTime: "2027-01-02T05:52:12Z"
    phase: Cancelled
    reminderDueTime: "2027-01-02T05:52:12Z"
    transitionTime: "2027-01-02T06:52:13Z"
    uid: 8f1fbe08-494f-41e2-a50b-30da50ec3fb0
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"75fa2623bd05"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"75fa2623bd05"}}'
      workitem.dev/object: cm-withdrawn-acknowledged
      workitem.dev/withdrawn-object-date: "2027-01-02T05:52:11Z"
    creationTimestamp: "2027-01-02T06:52:11Z"
    generation: 3
    labels:
      workitem.dev/object-uid: 374155a0-8bc5-4c70-aa95-5a8d487c8eb5
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/withdrawn-object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:12Z"
    name: cm-withdrawn-acknowledged-2027-01-02-54ccff64
    namespace: released
    uid: d9a699f3-8f95-4e93-af14-28478f202993
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-02T05:52:11Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-02T06:52:12Z"
      uid: d9a699f3-8f95-4e93-af14-28478f202993
    assignee: ada
    dueTime: "2027-01-02T05:52:11Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-withdrawn-acknowledged
  status:
    assignee: ada
    cancelledDueTime: "2027-01-02T05:52:11Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:11Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:12Z"
      message: the item is cancelled
      observedGeneration: 3
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:12Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:12Z"
      message: the item is cancelled
      observedGeneration: 3
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T05:52:11Z"
        recordedTime: "2027-01-02T06:52:12Z"
        time: "2027-01-02T06:52:12Z"
        type: Acknowledged
      - dueTime: "2027-01-02T05:52:11Z"
        recordedTime: "2027-01-02T06:52:12Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-02T05:52:11Z"
        providerName: tracker
        result: Sent
        time: "2027-01-02T06:52:12Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T05:52:11Z"
        recorded:
        - sha256:3ab3c6890b143fc7
      startTime: "2027-01-02T06:52:11Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:d9a699f3-8f95-4e93-af14-28478f202993:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-acknowledged-2027-01-02-54ccff64-overdue-1-5efa523c
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-02T06:52:11Z"
    - cleared:
        reason: Cancelled
      deadline: 1
      idempotencyKey: work-item:d9a699f3-8f95-4e93-af14-28478f202993:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-acknowledged-2027-01-02-54ccff64-cleared-1-1-b7b1b517
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-02T06:52:12Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:11Z"
    overdueTime: "2027-01-02T05:52:11Z"
    phase: Cancelled
    reminderDueTime: "2027-01-02T05:52:11Z"
    transitionTime: "2027-01-02T06:52:12Z"
    uid: d9a699f3-8f95-4e93-af14-28478f202993
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"40a938ecc15b"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"40a938ecc15b"}}'
      workitem.dev/object: cm-withdrawn-edited
      workitem.dev/withdrawn-object-date: "2027-02-01T06:52:12Z"
    creationTimestamp: "2027-01-02T06:52:12Z"
    generation: 3
    labels:
      workitem.dev/object-uid: 21ca6f7d-fddf-498b-b168-ef214b379771
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/withdrawn-object-date: {}
          f:labels:
            .: {}
            f:workitem.dev/object-uid: {}
            f:workitem.dev/source: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tracker"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:12Z"
    name: cm-withdrawn-edited-2027-02-01-6dd1920f
    namespace: released
    uid: 96c1222d-e342-4b82-83ee-9d9c4027bffb
  spec:
    assignee: ada
    dueTime: "2027-02-01T06:52:12Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Edited by a user
  status:
    assignee: ada
    cancelledDueTime: "2027-02-01T06:52:12Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:12Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:12Z"
      message: the item is cancelled
      observedGeneration: 3
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:12Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 3
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:12Z"
      message: the item is cancelled
      observedGeneration: 3
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - dueTime: "2027-02-01T06:52:12Z"
        recordedTime: "2027-01-02T06:52:12Z"
        type: Cancelled
      observed:
        dueTime: "2027-02-01T06:52:12Z"
      startTime: "2027-01-02T06:52:12Z"
    observedGeneration: 3
    phase: Cancelled
    reminderDueTime: "2027-02-01T06:52:12Z"
    transitionTime: "2027-01-02T06:52:12Z"
    uid: 96c1222d-e342-4b82-83ee-9d9c4027bffb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:11Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"commenting"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:11Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:13Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:13Z"
    name: commented-closing
    namespace: released
    uid: 31986e68-6435-4bcc-a83a-69b4ba2dc911
  spec:
    completion:
      by: admin
      dueTime: "2027-01-02T06:52:12Z"
      time: "2027-01-02T06:53:13Z"
    dueTime: "2027-01-02T06:52:12Z"
    notify:
    - providerName: commenting
    priority: Normal
    state: Completed
    title: commented-closing
  status:
    completedDueTime: "2027-01-02T06:52:12Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:11Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:13Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:11Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:53:13Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:52:12Z"
        recordedTime: "2027-01-02T06:53:13Z"
        time: "2027-01-02T06:53:13Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-02T06:52:12Z"
        providerName: commenting
        result: Sent
        time: "2027-01-02T06:53:11Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:12Z"
        recorded:
        - sha256:fa45f3cc13fd1943
      startTime: "2027-01-02T06:53:11Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:31986e68-6435-4bcc-a83a-69b4ba2dc911:status:Overdue:1:commenting
      occurrence: 1
      outboxName: commented-closing-overdue-1-49df8e7f
      phase: Sent
      providerName: commenting
      receipt: 10@47850a33
      transition: Overdue
      transitionTime: "2027-01-02T06:53:11Z"
    - cleared:
        reason: Completed
        ticket: Close
      deadline: 1
      idempotencyKey: work-item:31986e68-6435-4bcc-a83a-69b4ba2dc911:status:Cleared-1:1:commenting
      occurrence: 1
      outboxName: commented-closing-cleared-1-1-383fbd85
      phase: Recorded
      providerName: commenting
      transition: Cleared
      transitionTime: "2027-01-02T06:53:13Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:11Z"
    overdueTime: "2027-01-02T06:52:12Z"
    phase: Completed
    transitionTime: "2027-01-02T06:53:13Z"
    uid: 31986e68-6435-4bcc-a83a-69b4ba2dc911
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:10Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"commenting"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:12Z"
    name: commented-completed
    namespace: released
    uid: d7b1c0a1-e45b-46c2-a682-845a5aca2e53
  spec:
    completion:
      by: admin
      dueTime: "2027-01-02T06:52:11Z"
      time: "2027-01-02T06:53:12Z"
    dueTime: "2027-01-02T06:52:11Z"
    notify:
    - providerName: commenting
    priority: Normal
    state: Completed
    title: commented-completed
  status:
    completedDueTime: "2027-01-02T06:52:11Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:12Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:11Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:53:12Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:52:11Z"
        recordedTime: "2027-01-02T06:53:12Z"
        time: "2027-01-02T06:53:12Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-02T06:52:11Z"
        providerName: commenting
        result: Sent
        time: "2027-01-02T06:53:10Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:11Z"
        recorded:
        - sha256:aa6a6d92fef0be9e
      startTime: "2027-01-02T06:53:10Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:d7b1c0a1-e45b-46c2-a682-845a5aca2e53:status:Overdue:1:commenting
      occurrence: 1
      outboxName: commented-completed-overdue-1-39e72eac
      phase: Sent
      providerName: commenting
      receipt: 8@47850a33
      transition: Overdue
      transitionTime: "2027-01-02T06:53:10Z"
    - cleared:
        reason: Completed
        ticket: Close
      deadline: 1
      idempotencyKey: work-item:d7b1c0a1-e45b-46c2-a682-845a5aca2e53:status:Cleared-1:1:commenting
      occurrence: 1
      outboxName: commented-completed-cleared-1-1-73f1879b
      phase: Sent
      providerName: commenting
      transition: Cleared
      transitionTime: "2027-01-02T06:53:12Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:10Z"
    overdueTime: "2027-01-02T06:52:11Z"
    phase: Completed
    transitionTime: "2027-01-02T06:53:12Z"
    uid: d7b1c0a1-e45b-46c2-a682-845a5aca2e53
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:11Z"
    generation: 3
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"commenting"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:13Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:13Z"
    name: commented-renewed
    namespace: released
    uid: 56314fe5-b206-479c-a469-5f34e5524ed1
  spec:
    completion:
      by: admin
      dueTime: "2027-01-02T06:52:12Z"
      time: "2027-01-02T06:53:12Z"
    dueTime: "2027-01-02T06:52:12Z"
    notify:
    - providerName: commenting
    priority: Normal
    reminders:
    - before: 365d
    rescheduled:
      dueTime: "2027-10-29T06:52:12Z"
      replaces: "2027-01-02T06:52:12Z"
      time: "2027-01-02T06:53:12Z"
    state: Completed
    title: commented-renewed
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:11Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:12Z"
      message: due at 2027-10-29T06:52:12Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:11Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:52:12Z"
        recordedTime: "2027-01-02T06:53:12Z"
        time: "2027-01-02T06:53:12Z"
        type: Completed
      - dueTime: "2027-01-02T06:52:12Z"
        newDueTime: "2027-10-29T06:52:12Z"
        recordedTime: "2027-01-02T06:53:12Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-02T06:52:12Z"
        providerName: commenting
        result: Sent
        time: "2027-01-02T06:53:11Z"
        transition: Overdue
      - dueTime: "2027-10-29T06:52:12Z"
        providerName: commenting
        result: Sent
        time: "2027-01-02T06:53:13Z"
        transition: Reminder
      observed:
        dueTime: "2027-10-29T06:52:12Z"
        recorded:
        - sha256:af437d18f2deb002
      startTime: "2027-01-02T06:53:11Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:56314fe5-b206-479c-a469-5f34e5524ed1:status:Overdue:1:commenting
      occurrence: 1
      outboxName: commented-renewed-overdue-1-94057b93
      phase: Sent
      providerName: commenting
      receipt: 9@47850a33
      transition: Overdue
      transitionTime: "2027-01-02T06:53:11Z"
    - cleared:
        reason: Completed
        ticket: Close
      deadline: 1
      idempotencyKey: work-item:56314fe5-b206-479c-a469-5f34e5524ed1:status:Cleared-1:1:commenting
      occurrence: 1
      outboxName: commented-renewed-cleared-1-1-7e03bb16
      phase: Sent
      providerName: commenting
      transition: Cleared
      transitionTime: "2027-01-02T06:53:12Z"
    - deadline: 2
      idempotencyKey: work-item:56314fe5-b206-479c-a469-5f34e5524ed1:status:Reminder-31536000-1824792732:2:commenting
      occurrence: 2
      outboxName: commented-renewed-reminder-31536000-1824792732-2-df803a42
      phase: Sent
      providerName: commenting
      receipt: 11@47850a33
      transition: Reminder
      transitionTime: "2027-01-02T06:53:13Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:11Z"
    overdueTime: "2027-01-02T06:52:12Z"
    phase: Open
    previousDueTime: "2027-01-02T06:52:12Z"
    reminderDueTime: "2027-10-29T06:52:12Z"
    rescheduledDueTime: "2027-10-29T06:52:12Z"
    transitionTime: "2027-01-02T06:53:12Z"
    uid: 56314fe5-b206-479c-a469-5f34e5524ed1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:10Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"commenting"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:11Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:12Z"
    name: commented-snoozed
    namespace: released
    uid: f9352440-bc49-47c9-b605-c1dadb46e333
  spec:
    dueTime: "2027-01-02T06:52:11Z"
    lastAction:
      by: admin
      dueTime: "2027-01-02T06:52:11Z"
      time: "2027-01-02T06:53:11Z"
      type: Snoozed
      until: "2027-01-03T06:53:11Z"
    notify:
    - providerName: commenting
    priority: Normal
    snoozedUntil: "2027-01-03T06:53:11Z"
    state: Active
    title: commented-snoozed
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:11Z"
      message: due at 2027-01-02T06:52:11Z, snoozed until 2027-01-03T06:53:11Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:52:11Z"
        recordedTime: "2027-01-02T06:53:11Z"
        time: "2027-01-02T06:53:11Z"
        type: Snoozed
        until: "2027-01-03T06:53:11Z"
      deliveries:
      - dueTime: "2027-01-02T06:52:11Z"
        providerName: commenting
        result: Sent
        time: "2027-01-02T06:53:10Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:11Z"
        recorded:
        - sha256:e37433e0cc1783ec
        snoozedUntil: "2027-01-03T06:53:11Z"
      startTime: "2027-01-02T06:53:10Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:f9352440-bc49-47c9-b605-c1dadb46e333:status:Overdue:1:commenting
      occurrence: 1
      outboxName: commented-snoozed-overdue-1-b9d1c3e8
      phase: Sent
      providerName: commenting
      receipt: 7@47850a33
      transition: Overdue
      transitionTime: "2027-01-02T06:53:10Z"
    - cleared:
        reason: Snoozed
        ticket: Update
      deadline: 1
      idempotencyKey: work-item:f9352440-bc49-47c9-b605-c1dadb46e333:status:Cleared-1:1:commenting
      occurrence: 1
      outboxName: commented-snoozed-cleared-1-1-dbd5d905
      phase: Sent
      providerName: commenting
      transition: Cleared
      transitionTime: "2027-01-02T06:53:11Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:10Z"
    overdueTime: "2027-01-02T06:52:11Z"
    phase: Open
    transitionTime: "2027-01-02T06:53:11Z"
    uid: f9352440-bc49-47c9-b605-c1dadb46e333
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"accepting"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:19Z"
    name: completed
    namespace: released
    uid: 0a42ab67-9af4-46e6-8d27-b698eda41a66
  spec:
    dueTime: "2027-01-02T06:51:19Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do completed
  status:
    completedDueTime: "2027-01-02T06:51:19Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-02T06:51:19Z"
        recordedTime: "2027-01-02T06:52:19Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: accepting
        result: Sent
        time: "2027-01-02T06:52:19Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:19Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:51:19Z"
      startTime: "2027-01-02T06:52:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:0a42ab67-9af4-46e6-8d27-b698eda41a66:status:Overdue:1:accepting
      occurrence: 1
      outboxName: completed-overdue-1-b76e8e8c
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-02T06:52:18Z"
    - deadline: 1
      idempotencyKey: work-item:0a42ab67-9af4-46e6-8d27-b698eda41a66:status:Overdue:1:plain
      occurrence: 1
      outboxName: completed-overdue-1-294884ce
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:18Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:18Z"
    overdueTime: "2027-01-02T06:51:19Z"
    phase: Completed
    transitionTime: "2027-01-02T06:52:19Z"
    uid: 0a42ab67-9af4-46e6-8d27-b698eda41a66
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"accepting"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:19Z"
    name: completed-early
    namespace: released
    uid: df21fa36-ca4a-4547-a7fc-630f702e0caa
  spec:
    dueTime: "2027-01-02T07:52:19Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do completed-early
  status:
    completedDueTime: "2027-01-02T07:52:19Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-02T07:52:19Z"
        recordedTime: "2027-01-02T06:52:19Z"
        type: Completed
      observed:
        dueTime: "2027-01-02T07:52:19Z"
      startTime: "2027-01-02T06:52:18Z"
    observedGeneration: 2
    phase: Completed
    transitionTime: "2027-01-02T06:52:19Z"
    uid: df21fa36-ca4a-4547-a7fc-630f702e0caa
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"suspended"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:19Z"
    name: completed-unheard
    namespace: released
    uid: e8fe37ed-db2d-4a2b-a90e-d3caee28bcdd
  spec:
    dueTime: "2027-01-02T06:53:20Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Completed
    title: Do completed-unheard
  status:
    completedDueTime: "2027-01-02T06:53:20Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 2
      reason: NotAllSent
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-02T06:53:20Z"
        recordedTime: "2027-01-02T06:54:19Z"
        type: Completed
      observed:
        dueTime: "2027-01-02T06:53:20Z"
      startTime: "2027-01-02T06:54:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:e8fe37ed-db2d-4a2b-a90e-d3caee28bcdd:status:Overdue:1:suspended
      occurrence: 1
      outboxName: completed-unheard-overdue-1-116ce49b
      phase: Superseded
      providerName: suspended
      reason: WorkItemCompleted
      transition: Overdue
      transitionTime: "2027-01-02T06:54:19Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:19Z"
    overdueTime: "2027-01-02T06:53:20Z"
    phase: Completed
    transitionTime: "2027-01-02T06:54:19Z"
    uid: e8fe37ed-db2d-4a2b-a90e-d3caee28bcdd
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:00Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:allDay: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:00Z"
    name: day-open
    namespace: released
    uid: be315c24-fe79-4ddd-9a18-fb8bf92ded3b
  spec:
    allDay: true
    dueTime: "2027-02-01T06:53:01Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    timeZone: Australia/Sydney
    title: Do day-open
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: due at 2027-02-01T06:53:01Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-02-01T06:53:01Z"
      startTime: "2027-01-02T06:53:00Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-02T06:53:00Z"
    uid: be315c24-fe79-4ddd-9a18-fb8bf92ded3b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:00Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:allDay: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:00Z"
    name: day-overdue
    namespace: released
    uid: 1ca9c92c-5e4d-4db6-a99e-763eed127f98
  spec:
    allDay: true
    dueTime: "2027-01-02T05:53:01Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    timeZone: Australia/Sydney
    title: Do day-overdue
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: due at 2027-01-02T05:53:01Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T05:53:01Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:53:00Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T05:53:01Z"
      startTime: "2027-01-02T06:53:00Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:1ca9c92c-5e4d-4db6-a99e-763eed127f98:status:Overdue:1:plain
      occurrence: 1
      outboxName: day-overdue-overdue-1-7a4ce64a
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:53:00Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:00Z"
    overdueTime: "2027-01-02T05:53:01Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:00Z"
    uid: 1ca9c92c-5e4d-4db6-a99e-763eed127f98
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:00Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:allDay: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:01Z"
    name: day-rescheduled
    namespace: released
    uid: 0f144a8d-36b9-46a2-b309-2d7c6fa68905
  spec:
    allDay: true
    dueTime: "2027-02-01T06:53:01Z"
    lastAction:
      by: admin
      dueTime: "2027-03-03T06:53:01Z"
      time: "2027-01-02T06:53:01Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2027-03-03T06:53:01Z"
      replaces: "2027-02-01T06:53:01Z"
      time: "2027-01-02T06:53:01Z"
    state: Active
    timeZone: Australia/Sydney
    title: Do day-rescheduled
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: due at 2027-03-03T06:53:01Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-02-01T06:53:01Z"
        newDueTime: "2027-03-03T06:53:01Z"
        recordedTime: "2027-01-02T06:53:01Z"
        time: "2027-01-02T06:53:01Z"
        type: Rescheduled
      observed:
        dueTime: "2027-03-03T06:53:01Z"
        recorded:
        - sha256:6c96a5634dd5c4e4
      startTime: "2027-01-02T06:53:00Z"
    observedGeneration: 2
    phase: Open
    rescheduledDueTime: "2027-03-03T06:53:01Z"
    transitionTime: "2027-01-02T06:53:00Z"
    uid: 0f144a8d-36b9-46a2-b309-2d7c6fa68905
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/digest-rows: '[{"title":"Renew cm-acknowledged","item":"released/cm-acknowledged-2027-01-02-90f15f11"},{"title":"Renew
        cm-overdue","item":"released/cm-overdue-2027-01-02-9403c9e9"},{"title":"Renew
        cm-reassigned","item":"released/cm-reassigned-2027-01-02-4713beed"},{"title":"Renew
        cm-deleted","item":"released/cm-deleted-2027-01-02-aa43b26d"},{"title":"Imported
        overdue","item":"released/imported-overdue"},{"title":"Renew cm-retained","item":"released/cm-retained-2026-12-30-2ec84b5c"},{"title":"Do
        renewed-overridden-overdue","item":"released/renewed-overridden-overdue"},{"title":"Board
        overdue","item":"released/board-overdue-1619d69c52"},{"title":"Do repeated","item":"released/repeated"},{"title":"Renew
        cm-earlier-template-overdue","item":"released/cm-earlier-template-overdue-2027-01-02-e0c3f6bf"},{"title":"Do
        restored-last","item":"released/restored-last"},{"title":"Do restored-acknowledged","item":"released/restored-acknowledged"},{"title":"Do
        restored-incident","item":"released/restored-incident"},{"title":"Do restored-held","item":"released/restored-held"},{"title":"Do
        restored-pending","item":"released/restored-pending"},{"title":"Do escalated","item":"released/escalated"},{"title":"Do
        overdue","item":"released/overdue"},{"title":"Do unheard","item":"released/unheard"},{"title":"Do
        plugin-ack-expired","item":"released/plugin-ack-expired"},{"title":"Do plugin-acknowledged","item":"released/plugin-acknowledged"},{"title":"Review
        access","item":"released/missed-20270102t0652"},{"title":"tracked-acknowledged","item":"released/tracked-acknowledged"},{"title":"tracked-open","item":"released/tracked-open"},{"title":"tracked-held","item":"released/tracked-held"},{"title":"tracked-pending","item":"released/tracked-pending"},{"title":"Do
        channels-sent","item":"released/channels-sent"},{"title":"Do incident-acknowledged","item":"released/incident-acknowledged"},{"title":"Do
        mail-rerouted","item":"released/mail-rerouted"},{"title":"Do mail-rerouting","item":"released/mail-rerouting"},{"title":"Do
        channels-pending","item":"released/channels-pending"},{"title":"Do mail-deferred","item":"released/mail-deferred"},{"title":"Do
        grouping-0","item":"released/grouping-0"},{"title":"Do grouping-1","item":"released/grouping-1"},{"title":"Do
        grouping-2","item":"released/grouping-2"},{"title":"Do grouping-3","item":"released/grouping-3"},{"title":"Do
        grouping-4","item":"released/grouping-4"},{"title":"Do grouping-5","item":"released/grouping-5"},{"title":"Do
        grouping-6","item":"released/grouping-6"},{"title":"Do snoozed-twice","item":"released/snoozed-twice"},{"title":"Do
        grouping-7","item":"released/grouping-7"},{"title":"Do grouping-8","item":"released/grouping-8"},{"title":"Do
        grouping-9","item":"released/grouping-9"},{"title":"Do rescheduled-overdue","item":"released/rescheduled-overdue"},{"title":"Do
        day-overdue","item":"released/day-overdue"},{"title":"Renew cm-reminded","item":"released/cm-reminded-2027-01-05-8314fa20"},{"title":"Do
        open","item":"released/open"},{"title":"Do reopened","item":"released/reopened"},{"title":"Do
        snoozed","item":"released/snoozed"},{"title":"Do reminded","item":"released/reminded"},{"title":"Do
        plugin-reopened","item":"released/plugin-reopened"},{"title":"Do rescheduled-reminded","item":"released/rescheduled-reminded"},{"title":"Review
        access","item":"released/started-open-20270105t0800"},{"title":"Review access"},{"title":"Review
        access","item":"released/run-early-20270105t0900"},{"title":"Review access"},{"title":"Renew
        cm-snoozed","item":"released/cm-snoozed-2027-01-02-9a45430d"},{"title":"Do
        plugin-snoozed","item":"released/plugin-snoozed"},{"title":"commented-snoozed","item":"released/commented-snoozed"}]'
      workitem.dev/digest-time: "2027-01-02T06:54:00Z"
    creationTimestamp: "2027-01-02T06:54:00Z"
    generation: 1
    labels:
      workitem.dev/digest: "true"
      workitem.dev/schedule: digest-pending
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/digest-rows: {}
            f:workitem.dev/digest-time: {}
          f:labels:
            .: {}
            f:workitem.dev/digest: {}
            f:workitem.dev/schedule: {}
        f:spec:
          .: {}
          f:description: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"suspended"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:54:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:00Z"
    name: digest-pending-20270102t0654
    namespace: released
    uid: ddac6972-9e9b-4067-80ab-65bce130b94f
  spec:
    description: |-
      Overdue (43)
      • Renew cm-acknowledged (High, due Sat 2 Jan 05:52, ada, acknowledged)
      • Renew cm-overdue (High, due Sat 2 Jan 05:52, ada)
      • Renew cm-reassigned (High, due Sat 2 Jan 05:52, bob)
      • Renew cm-deleted (High, due Sat 2 Jan 05:52, ada)
      • Imported overdue (due 31 Jan 2020, bob)
      • Renew cm-retained (due 30 Dec 2026 00:00, ada)
      • Do renewed-overridden-overdue (renewed-overridden-overdue, due 30 Dec 2026 07:52)
      • Board overdue (due 30 Dec 2026, ada@example.com)
      • Do repeated (repeated, due Fri 1 Jan 06:52)
      • Renew cm-earlier-template-overdue (due Sat 2 Jan 05:52, ada)
      • Do restored-last (restored-last, due Sat 2 Jan 06:51)
      • Do restored-acknowledged (restored-acknowledged, due Sat 2 Jan 06:51, acknowledged)
      • Do restored-incident (restored-incident, due Sat 2 Jan 06:51)
      • Do restored-held (restored-held, due Sat 2 Jan 06:51)
      • Do restored-pending (restored-pending, due Sat 2 Jan 06:51)
      • Do escalated (escalated, due Sat 2 Jan 06:51)
      • Do overdue (overdue, due Sat 2 Jan 06:51)
      • Do unheard (unheard, due Sat 2 Jan 06:51)
      • Do plugin-ack-expired (plugin-ack-expired, due Sat 2 Jan 06:51)
      • Do plugin-acknowledged (plugin-acknowledged, due Sat 2 Jan 06:51, acknowledged)
      • Review access (due Sat 2 Jan 06:52)
      • tracked-acknowledged (tracked-acknowledged, due Sat 2 Jan 06:52, acknowledged)
      • tracked-open (tracked-open, due Sat 2 Jan 06:52)
      • tracked-held (tracked-held, due Sat 2 Jan 06:52)
      • tracked-pending (tracked-pending, due Sat 2 Jan 06:52)
      • Do channels-sent (channels-sent, due Sat 2 Jan 06:52)
      • Do incident-acknowledged (incident-acknowledged, due Sat 2 Jan 06:52, acknowledged)
      • Do mail-rerouted (mail-rerouted, due Sat 2 Jan 06:52, carol)
      • Do mail-rerouting (mail-rerouting, due Sat 2 Jan 06:52, carol)
      • Do channels-pending (channels-pending, due Sat 2 Jan 06:52)
      • Do mail-deferred (mail-deferred, due Sat 2 Jan 06:52, dave)
      • Do grouping-0 (grouping-0, due Sat 2 Jan 06:52)
      • Do grouping-1 (grouping-1, due Sat 2 Jan 06:52)
      • Do grouping-2 (grouping-2, due Sat 2 Jan 06:52)
      • Do grouping-3 (grouping-3, due Sat 2 Jan 06:52)
      • Do grouping-4 (grouping-4, due Sat 2 Jan 06:52)
      • Do grouping-5 (grouping-5, due Sat 2 Jan 06:52)
      • Do grouping-6 (grouping-6, due Sat 2 Jan 06:52)
      • Do snoozed-twice (snoozed-twice, due Sat 2 Jan 06:52)
      • Do grouping-7 (grouping-7, due Sat 2 Jan 06:52)
      • Do grouping-8 (grouping-8, due Sat 2 Jan 06:52)
      • Do grouping-9 (grouping-9, due Sat 2 Jan 06:52)
      • Do rescheduled-overdue (rescheduled-overdue, due Sat 2 Jan 06:52)

      Due today (1)
      • Do day-overdue (day-overdue, due Sat 2 Jan)

      Due within 7 days (11)
      • Renew cm-reminded (High, due Tue 5 Jan 00:00, ada)
      • Do open (open, due Sat 2 Jan 07:52)
      • Do reopened (reopened, due Sat 2 Jan 07:52)
      • Do snoozed (snoozed, due Sat 2 Jan 07:52)
      • Do reminded (reminded, due Mon 4 Jan 06:52)
      • Do plugin-reopened (plugin-reopened, due Mon 4 Jan 06:52, bob)
      • Do rescheduled-reminded (rescheduled-reminded, due Tue 5 Jan 06:52)
      • Review access (open, due Tue 5 Jan 08:00, ada)
      • Review access (due Tue 5 Jan 09:00, scheduled)
      • Review access (due Tue 5 Jan 09:00)
      • Review access (due Tue 5 Jan 09:00, scheduled)

      Snoozed (3)
      • Renew cm-snoozed (High, due Sat 2 Jan 05:52, ada, snoozed until Sun 3 Jan 06:52)
      • Do plugin-snoozed (plugin-snoozed, due Sat 2 Jan 06:51, snoozed until Sun 3 Jan 06:52)
      • commented-snoozed (commented-snoozed, due Sat 2 Jan 06:52, snoozed until Sun 3 Jan 06:53)

      Some work of 1 schedule is missing (schedule released/invalid: timeZone "Europe/Nowhere" is unknown: use an IANA name such as Europe/Berlin or UTC).

      As of Sat 2 Jan 2027 06:54 (UTC).
    dueTime: "2027-01-02T06:54:00Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: 'Review access: 43 overdue, 12 due within 7 days, 3 snoozed'
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:00Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:00Z"
      message: due at 2027-01-02T06:54:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:00Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:54:00Z"
      startTime: "2027-01-02T06:54:00Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ddac6972-9e9b-4067-80ab-65bce130b94f:status:Overdue:1:suspended
      occurrence: 1
      outboxName: digest-pending-20270102t0654-overdue-1-18d84777
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2027-01-02T06:54:00Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:00Z"
    overdueTime: "2027-01-02T06:54:00Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:00Z"
    uid: ddac6972-9e9b-4067-80ab-65bce130b94f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/digest-rows: '[{"title":"Renew cm-acknowledged","item":"released/cm-acknowledged-2027-01-02-90f15f11"},{"title":"Renew
        cm-overdue","item":"released/cm-overdue-2027-01-02-9403c9e9"},{"title":"Renew
        cm-reassigned","item":"released/cm-reassigned-2027-01-02-4713beed"},{"title":"Renew
        cm-deleted","item":"released/cm-deleted-2027-01-02-aa43b26d"},{"title":"Imported
        overdue","item":"released/imported-overdue"},{"title":"Renew cm-retained","item":"released/cm-retained-2026-12-30-2ec84b5c"},{"title":"Do
        renewed-overridden-overdue","item":"released/renewed-overridden-overdue"},{"title":"Board
        overdue","item":"released/board-overdue-1619d69c52"},{"title":"Do repeated","item":"released/repeated"},{"title":"Renew
        cm-earlier-template-overdue","item":"released/cm-earlier-template-overdue-2027-01-02-e0c3f6bf"},{"title":"Do
        restored-last","item":"released/restored-last"},{"title":"Do restored-acknowledged","item":"released/restored-acknowledged"},{"title":"Do
        restored-incident","item":"released/restored-incident"},{"title":"Do restored-held","item":"released/restored-held"},{"title":"Do
        restored-pending","item":"released/restored-pending"},{"title":"Do escalated","item":"released/escalated"},{"title":"Do
        overdue","item":"released/overdue"},{"title":"Do unheard","item":"released/unheard"},{"title":"Do
        plugin-ack-expired","item":"released/plugin-ack-expired"},{"title":"Do plugin-acknowledged","item":"released/plugin-acknowledged"},{"title":"Review
        access","item":"released/missed-20270102t0652"},{"title":"tracked-acknowledged","item":"released/tracked-acknowledged"},{"title":"tracked-open","item":"released/tracked-open"},{"title":"tracked-held","item":"released/tracked-held"},{"title":"tracked-pending","item":"released/tracked-pending"},{"title":"Do
        channels-sent","item":"released/channels-sent"},{"title":"Do incident-acknowledged","item":"released/incident-acknowledged"},{"title":"Do
        mail-rerouted","item":"released/mail-rerouted"},{"title":"Do mail-rerouting","item":"released/mail-rerouting"},{"title":"Do
        channels-pending","item":"released/channels-pending"},{"title":"Do mail-deferred","item":"released/mail-deferred"},{"title":"Do
        grouping-0","item":"released/grouping-0"},{"title":"Do grouping-1","item":"released/grouping-1"},{"title":"Do
        grouping-2","item":"released/grouping-2"},{"title":"Do grouping-3","item":"released/grouping-3"},{"title":"Do
        grouping-4","item":"released/grouping-4"},{"title":"Do grouping-5","item":"released/grouping-5"},{"title":"Do
        grouping-6","item":"released/grouping-6"},{"title":"Do snoozed-twice","item":"released/snoozed-twice"},{"title":"Do
        grouping-7","item":"released/grouping-7"},{"title":"Do grouping-8","item":"released/grouping-8"},{"title":"Do
        grouping-9","item":"released/grouping-9"},{"title":"Do rescheduled-overdue","item":"released/rescheduled-overdue"},{"title":"Do
        day-overdue","item":"released/day-overdue"},{"title":"Renew cm-reminded","item":"released/cm-reminded-2027-01-05-8314fa20"},{"title":"Do
        open","item":"released/open"},{"title":"Do reopened","item":"released/reopened"},{"title":"Do
        snoozed","item":"released/snoozed"},{"title":"Do reminded","item":"released/reminded"},{"title":"Do
        plugin-reopened","item":"released/plugin-reopened"},{"title":"Do rescheduled-reminded","item":"released/rescheduled-reminded"},{"title":"Review
        access","item":"released/started-open-20270105t0800"},{"title":"Review access"},{"title":"Review
        access","item":"released/run-early-20270105t0900"},{"title":"Review access"},{"title":"Renew
        cm-snoozed","item":"released/cm-snoozed-2027-01-02-9a45430d"},{"title":"Do
        plugin-snoozed","item":"released/plugin-snoozed"},{"title":"commented-snoozed","item":"released/commented-snoozed"}]'
      workitem.dev/digest-time: "2027-01-02T06:54:00Z"
    creationTimestamp: "2027-01-02T06:54:00Z"
    generation: 2
    labels:
      workitem.dev/digest: "true"
      workitem.dev/schedule: digest-sent
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/digest-rows: {}
            f:workitem.dev/digest-time: {}
          f:labels:
            .: {}
            f:workitem.dev/digest: {}
            f:workitem.dev/schedule: {}
        f:spec:
          .: {}
          f:completion: {}
          f:description: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:54:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:02Z"
    name: digest-sent-20270102t0654
    namespace: released
    uid: cc3b6c93-e9e0-4748-ab9b-0bfd0cd69d9e
  spec:
    completion:
      dueTime: "2027-01-02T06:54:00Z"
      note: The digest was sent.
      time: "2027-01-02T06:54:02Z"
    description: |-
      Overdue (43)
      • Renew cm-acknowledged (High, due Sat 2 Jan 05:52, ada, acknowledged)
      • Renew cm-overdue (High, due Sat 2 Jan 05:52, ada)
      • Renew cm-reassigned (High, due Sat 2 Jan 05:52, bob)
      • Renew cm-deleted (High, due Sat 2 Jan 05:52, ada)
      • Imported overdue (due 31 Jan 2020, bob)
      • Renew cm-retained (due 30 Dec 2026 00:00, ada)
      • Do renewed-overridden-overdue (renewed-overridden-overdue, due 30 Dec 2026 07:52)
      • Board overdue (due 30 Dec 2026, ada@example.com)
      • Do repeated (repeated, due Fri 1 Jan 06:52)
      • Renew cm-earlier-template-overdue (due Sat 2 Jan 05:52, ada)
      • Do restored-last (restored-last, due Sat 2 Jan 06:51)
      • Do restored-acknowledged (restored-acknowledged, due Sat 2 Jan 06:51, acknowledged)
      • Do restored-incident (restored-incident, due Sat 2 Jan 06:51)
      • Do restored-held (restored-held, due Sat 2 Jan 06:51)
      • Do restored-pending (restored-pending, due Sat 2 Jan 06:51)
      • Do escalated (escalated, due Sat 2 Jan 06:51)
      • Do overdue (overdue, due Sat 2 Jan 06:51)
      • Do unheard (unheard, due Sat 2 Jan 06:51)
      • Do plugin-ack-expired (plugin-ack-expired, due Sat 2 Jan 06:51)
      • Do plugin-acknowledged (plugin-acknowledged, due Sat 2 Jan 06:51, acknowledged)
      • Review access (due Sat 2 Jan 06:52)
      • tracked-acknowledged (tracked-acknowledged, due Sat 2 Jan 06:52, acknowledged)
      • tracked-open (tracked-open, due Sat 2 Jan 06:52)
      • tracked-held (tracked-held, due Sat 2 Jan 06:52)
      • tracked-pending (tracked-pending, due Sat 2 Jan 06:52)
      • Do channels-sent (channels-sent, due Sat 2 Jan 06:52)
      • Do incident-acknowledged (incident-acknowledged, due Sat 2 Jan 06:52, acknowledged)
      • Do mail-rerouted (mail-rerouted, due Sat 2 Jan 06:52, carol)
      • Do mail-rerouting (mail-rerouting, due Sat 2 Jan 06:52, carol)
      • Do channels-pending (channels-pending, due Sat 2 Jan 06:52)
      • Do mail-deferred (mail-deferred, due Sat 2 Jan 06:52, dave)
      • Do grouping-0 (grouping-0, due Sat 2 Jan 06:52)
      • Do grouping-1 (grouping-1, due Sat 2 Jan 06:52)
      • Do grouping-2 (grouping-2, due Sat 2 Jan 06:52)
      • Do grouping-3 (grouping-3, due Sat 2 Jan 06:52)
      • Do grouping-4 (grouping-4, due Sat 2 Jan 06:52)
      • Do grouping-5 (grouping-5, due Sat 2 Jan 06:52)
      • Do grouping-6 (grouping-6, due Sat 2 Jan 06:52)
      • Do snoozed-twice (snoozed-twice, due Sat 2 Jan 06:52)
      • Do grouping-7 (grouping-7, due Sat 2 Jan 06:52)
      • Do grouping-8 (grouping-8, due Sat 2 Jan 06:52)
      • Do grouping-9 (grouping-9, due Sat 2 Jan 06:52)
      • Do rescheduled-overdue (rescheduled-overdue, due Sat 2 Jan 06:52)

      Due today (1)
      • Do day-overdue (day-overdue, due Sat 2 Jan)

      Due within 7 days (11)
      • Renew cm-reminded (High, due Tue 5 Jan 00:00, ada)
      • Do open (open, due Sat 2 Jan 07:52)
      • Do reopened (reopened, due Sat 2 Jan 07:52)
      • Do snoozed (snoozed, due Sat 2 Jan 07:52)
      • Do reminded (reminded, due Mon 4 Jan 06:52)
      • Do plugin-reopened (plugin-reopened, due Mon 4 Jan 06:52, bob)
      • Do rescheduled-reminded (rescheduled-reminded, due Tue 5 Jan 06:52)
      • Review access (open, due Tue 5 Jan 08:00, ada)
      • Review access (due Tue 5 Jan 09:00, scheduled)
      • Review access (due Tue 5 Jan 09:00)
      • Review access (due Tue 5 Jan 09:00, scheduled)

      Snoozed (3)
      • Renew cm-snoozed (High, due Sat 2 Jan 05:52, ada, snoozed until Sun 3 Jan 06:52)
      • Do plugin-snoozed (plugin-snoozed, due Sat 2 Jan 06:51, snoozed until Sun 3 Jan 06:52)
      • commented-snoozed (commented-snoozed, due Sat 2 Jan 06:52, snoozed until Sun 3 Jan 06:53)

      Some work of 1 schedule is missing (schedule released/invalid: timeZone "Europe/Nowhere" is unknown: use an IANA name such as Europe/Berlin or UTC).

      As of Sat 2 Jan 2027 06:54 (UTC).
    dueTime: "2027-01-02T06:54:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    title: 'Review access: 43 overdue, 12 due within 7 days, 3 snoozed'
  status:
    completedDueTime: "2027-01-02T06:54:00Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:00Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:02Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:00Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:54:02Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-02T06:54:00Z"
        note: The digest was sent.
        recordedTime: "2027-01-02T06:54:02Z"
        time: "2027-01-02T06:54:02Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-02T06:54:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:54:00Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:54:00Z"
        recorded:
        - sha256:84893a4ecd1bb5a0
      startTime: "2027-01-02T06:54:00Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:cc3b6c93-e9e0-4748-ab9b-0bfd0cd69d9e:status:Overdue:1:plain
      occurrence: 1
      outboxName: digest-sent-20270102t0654-overdue-1-49592c3c
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:54:00Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:00Z"
    overdueTime: "2027-01-02T06:54:00Z"
    phase: Completed
    transitionTime: "2027-01-02T06:54:02Z"
    uid: cc3b6c93-e9e0-4748-ab9b-0bfd0cd69d9e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:escalations: {}
          f:notify:
            .: {}
            k:{"providerName":"accepting"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:19Z"
    name: escalated
    namespace: released
    uid: 462aa266-2585-4f64-ba8a-3f3f3da82fd3
  spec:
    dueTime: "2027-01-02T06:51:19Z"
    escalations:
    - after: 0s
      notify:
      - providerName: plain
    - after: 1h0m0s
      notify:
      - providerName: accepting
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do escalated
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: due at 2027-01-02T06:51:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    escalationLevel: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: accepting
        result: Sent
        time: "2027-01-02T06:52:18Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:18Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:51:19Z"
        escalationLevel: 1
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:19Z"
        transition: Escalated
      observed:
        dueTime: "2027-01-02T06:51:19Z"
      startTime: "2027-01-02T06:52:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:462aa266-2585-4f64-ba8a-3f3f3da82fd3:status:Overdue:1:accepting
      occurrence: 1
      outboxName: escalated-overdue-1-a4fc0531
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-02T06:52:18Z"
    - deadline: 1
      idempotencyKey: work-item:462aa266-2585-4f64-ba8a-3f3f3da82fd3:status:Overdue:1:plain
      occurrence: 1
      outboxName: escalated-overdue-1-2ac4a245
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:18Z"
    - deadline: 1
      escalationLevel: 1
      idempotencyKey: work-item:462aa266-2585-4f64-ba8a-3f3f3da82fd3:status:Escalated-1:1:plain
      occurrence: 1
      outboxName: escalated-escalated-1-1-c5331e57
      phase: Sent
      providerName: plain
      transition: Escalated
      transitionTime: "2027-01-02T06:52:18Z"
    notifyOccurrence: 1
    observedEscalations:
    - 0s
    - 1h0m0s
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:18Z"
    overdueTime: "2027-01-02T06:51:19Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    uid: 462aa266-2585-4f64-ba8a-3f3f3da82fd3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:19Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"grouping"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:21Z"
    name: grouping-0
    namespace: released
    uid: d003dd89-9286-4152-bdfd-4e2dcfc581a2
  spec:
    dueTime: "2027-01-02T06:52:20Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-0
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: due at 2027-01-02T06:52:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:52:20Z"
        providerName: grouping
        result: Sent
        time: "2027-01-02T06:53:21Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:20Z"
      startTime: "2027-01-02T06:53:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:d003dd89-9286-4152-bdfd-4e2dcfc581a2:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-0-overdue-1-03229670
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-02T06:53:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:19Z"
    overdueTime: "2027-01-02T06:52:20Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:19Z"
    uid: d003dd89-9286-4152-bdfd-4e2dcfc581a2
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:19Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"grouping"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:21Z"
    name: grouping-1
    namespace: released
    uid: e062098b-c5ce-4e98-b176-b347e28642d2
  spec:
    dueTime: "2027-01-02T06:52:20Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-1
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: due at 2027-01-02T06:52:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:52:20Z"
        providerName: grouping
        result: Sent
        time: "2027-01-02T06:53:21Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:20Z"
      startTime: "2027-01-02T06:53:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:e062098b-c5ce-4e98-b176-b347e28642d2:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-1-overdue-1-1dce9b02
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-02T06:53:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:19Z"
    overdueTime: "2027-01-02T06:52:20Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:19Z"
    uid: e062098b-c5ce-4e98-b176-b347e28642d2
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:19Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"grouping"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:21Z"
    name: grouping-2
    namespace: released
    uid: b56e7153-8d6c-4b3e-882f-5e9c7227c95b
  spec:
    dueTime: "2027-01-02T06:52:20Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-2
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: due at 2027-01-02T06:52:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:52:20Z"
        providerName: grouping
        result: Sent
        time: "2027-01-02T06:53:21Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:20Z"
      startTime: "2027-01-02T06:53:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b56e7153-8d6c-4b3e-882f-5e9c7227c95b:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-2-overdue-1-c645b307
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-02T06:53:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:19Z"
    overdueTime: "2027-01-02T06:52:20Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:19Z"
    uid: b56e7153-8d6c-4b3e-882f-5e9c7227c95b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:19Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"grouping"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:21Z"
    name: grouping-3
    namespace: released
    uid: 88a57b4f-2f8d-444c-83de-f848aaadb6ae
  spec:
    dueTime: "2027-01-02T06:52:20Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-3
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: due at 2027-01-02T06:52:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:52:20Z"
        providerName: grouping
        result: Sent
        time: "2027-01-02T06:53:21Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:20Z"
      startTime: "2027-01-02T06:53:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:88a57b4f-2f8d-444c-83de-f848aaadb6ae:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-3-overdue-1-2d063132
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-02T06:53:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:19Z"
    overdueTime: "2027-01-02T06:52:20Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:19Z"
    uid: 88a57b4f-2f8d-444c-83de-f848aaadb6ae
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:19Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"grouping"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:21Z"
    name: grouping-4
    namespace: released
    uid: 80d363bc-2f7d-4706-9adc-5955cc6b4c99
  spec:
    dueTime: "2027-01-02T06:52:20Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-4
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: due at 2027-01-02T06:52:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:52:20Z"
        providerName: grouping
        result: Sent
        time: "2027-01-02T06:53:21Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:20Z"
      startTime: "2027-01-02T06:53:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:80d363bc-2f7d-4706-9adc-5955cc6b4c99:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-4-overdue-1-910baca7
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-02T06:53:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:19Z"
    overdueTime: "2027-01-02T06:52:20Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:19Z"
    uid: 80d363bc-2f7d-4706-9adc-5955cc6b4c99
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:21Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"grouping"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:21Z"
    name: grouping-5
    namespace: released
    uid: 2690d396-bde0-4f8c-8a1f-efca03aa7e3a
  spec:
    dueTime: "2027-01-02T06:52:22Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-5
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: due at 2027-01-02T06:52:22Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:52:22Z"
      startTime: "2027-01-02T06:53:21Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:2690d396-bde0-4f8c-8a1f-efca03aa7e3a:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-5-overdue-1-ee749f36
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-02T06:53:21Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:21Z"
    overdueTime: "2027-01-02T06:52:22Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:21Z"
    uid: 2690d396-bde0-4f8c-8a1f-efca03aa7e3a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:21Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"grouping"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:21Z"
    name: grouping-6
    namespace: released
    uid: ec704df3-c7f7-4c00-9ecc-ece8d3eac6c8
  spec:
    dueTime: "2027-01-02T06:52:22Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-6
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: due at 2027-01-02T06:52:22Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:52:22Z"
      startTime: "2027-01-02T06:53:21Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ec704df3-c7f7-4c00-9ecc-ece8d3eac6c8:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-6-overdue-1-62d7cb15
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-02T06:53:21Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:21Z"
    overdueTime: "2027-01-02T06:52:22Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:21Z"
    uid: ec704df3-c7f7-4c00-9ecc-ece8d3eac6c8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"grouping"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:22Z"
    name: grouping-7
    namespace: released
    uid: 06226d0a-204c-44d7-918e-26612b07a5af
  spec:
    dueTime: "2027-01-02T06:52:23Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-7
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: due at 2027-01-02T06:52:23Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:52:23Z"
      startTime: "2027-01-02T06:53:22Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:06226d0a-204c-44d7-918e-26612b07a5af:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-7-overdue-1-1143b0d6
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-02T06:53:22Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:22Z"
    overdueTime: "2027-01-02T06:52:23Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:22Z"
    uid: 06226d0a-204c-44d7-918e-26612b07a5af
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"grouping"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:22Z"
    name: grouping-8
    namespace: released
    uid: f3599d78-ced1-4244-9329-33a4ff374c25
  spec:
    dueTime: "2027-01-02T06:52:23Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-8
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: due at 2027-01-02T06:52:23Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:52:23Z"
      startTime: "2027-01-02T06:53:22Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:f3599d78-ced1-4244-9329-33a4ff374c25:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-8-overdue-1-bfdc8d23
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-02T06:53:22Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:22Z"
    overdueTime: "2027-01-02T06:52:23Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:22Z"
    uid: f3599d78-ced1-4244-9329-33a4ff374c25
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"grouping"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:22Z"
    name: grouping-9
    namespace: released
    uid: a39348e8-0482-4c98-9ec9-336a08dbadfc
  spec:
    dueTime: "2027-01-02T06:52:23Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-9
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: due at 2027-01-02T06:52:23Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:52:23Z"
      startTime: "2027-01-02T06:53:22Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:a39348e8-0482-4c98-9ec9-336a08dbadfc:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-9-overdue-1-e2c9a5fe
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-02T06:53:22Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:22Z"
    overdueTime: "2027-01-02T06:52:23Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:22Z"
    uid: a39348e8-0482-4c98-9ec9-336a08dbadfc
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:01Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:01Z"
    name: halfway
    namespace: released
    uid: 59034d34-6548-423c-8cb9-14ddd1ccc161
  spec:
    dueTime: "2027-01-22T06:53:02Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Active
    title: Do halfway
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:01Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:01Z"
      message: due at 2027-01-22T06:53:02Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:01Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-12T06:53:02Z"
        newDueTime: "2027-01-22T06:53:02Z"
        recordedTime: "2027-01-02T06:53:01Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-12T06:53:02Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:53:01Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-22T06:53:02Z"
      startTime: "2027-01-02T06:53:01Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:59034d34-6548-423c-8cb9-14ddd1ccc161:status:Reminder-2592000-1799736782:1:plain
      occurrence: 1
      outboxName: halfway-reminder-2592000-1799736782-1-bd20d174
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-02T06:53:01Z"
    observedGeneration: 2
    phase: Open
    reminderCatchUpTime: "2027-01-12T06:53:01Z"
    reminderDueTime: "2027-01-22T06:53:02Z"
    reminderPreviousDueTime: "2027-01-12T06:53:02Z"
    reminderStartTime: "2027-01-02T06:53:01Z"
    transitionTime: "2027-01-02T06:53:01Z"
    uid: 59034d34-6548-423c-8cb9-14ddd1ccc161
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"81b637d8fcd2","dueTime":"f602980157aa","state":"d353a99eb455","title":"45227f739180"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-07-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 1
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
        f:spec:
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:56Z"
    name: imported-cancelled
    namespace: released
    uid: 4437822c-96d8-4b0b-81b5-15db6120b8c5
  spec:
    allDay: true
    assignee: bob
    dueTime: "2020-07-15T07:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Cancelled
    timeZone: Europe/Berlin
    title: Imported cancelled
  status:
    assignee: bob
    cancelledDueTime: "2020-07-15T07:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the item is cancelled
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the item is cancelled
      observedGeneration: 1
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - dueTime: "2020-07-15T07:00:00Z"
        recordedTime: "2027-01-02T06:52:56Z"
        type: Cancelled
      observed:
        dueTime: "2020-07-15T07:00:00Z"
      startTime: "2027-01-02T06:52:56Z"
    observedGeneration: 1
    phase: Cancelled
    transitionTime: "2027-01-02T06:52:56Z"
    uid: 4437822c-96d8-4b0b-81b5-15db6120b8c5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"fdee430d40bd","dueTime":"49a15baae6dd","title":"8939344187c3"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-08-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 2
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:57Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:57Z"
    name: imported-completed
    namespace: released
    uid: e71634e3-73ea-47be-a8da-44b7a60b3b25
  spec:
    allDay: true
    assignee: ada
    completion:
      by: admin
      dueTime: "2020-08-15T07:00:00Z"
      time: "2027-01-02T06:52:57Z"
    dueTime: "2020-08-15T07:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Completed
    timeZone: Europe/Berlin
    title: Imported completed
  status:
    assignee: ada
    completedDueTime: "2020-08-15T07:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:57Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:57Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:57Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2020-08-15T07:00:00Z"
        recordedTime: "2027-01-02T06:52:57Z"
        time: "2027-01-02T06:52:57Z"
        type: Completed
      deliveries:
      - dueTime: "2020-08-15T07:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:57Z"
        transition: Overdue
      observed:
        dueTime: "2020-08-15T07:00:00Z"
        recorded:
        - sha256:0d4791a591c45b20
      startTime: "2027-01-02T06:52:56Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:e71634e3-73ea-47be-a8da-44b7a60b3b25:status:Overdue:1:plain
      occurrence: 1
      outboxName: imported-completed-overdue-1-3e8403a9
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:56Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:56Z"
    overdueTime: "2020-08-15T07:00:00Z"
    phase: Completed
    reminderDueTime: "2020-08-15T07:00:00Z"
    transitionTime: "2027-01-02T06:52:57Z"
    uid: e71634e3-73ea-47be-a8da-44b7a60b3b25
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"fdee430d40bd","dueTime":"6658c87881ce","title":"190cb993c33f"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-02-01
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 1
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:56Z"
    name: imported-day-first
    namespace: released
    uid: 1bd620c5-fd59-4799-a1e7-b125ebaa4e86
  spec:
    allDay: true
    assignee: ada
    dueTime: "2090-02-01T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Active
    timeZone: Europe/Berlin
    title: Imported day first
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: due at 2090-02-01T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2090-02-01T08:00:00Z"
      startTime: "2027-01-02T06:52:56Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2090-02-01T08:00:00Z"
    transitionTime: "2027-01-02T06:52:56Z"
    uid: 1bd620c5-fd59-4799-a1e7-b125ebaa4e86
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"81b637d8fcd2","dueTime":"51785feae4b7","state":"22a970d2e5b1","title":"a218eef617fd"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-06-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 1
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:56Z"
    name: imported-done
    namespace: released
    uid: a9e81501-b16c-48b4-9467-6af79bc40404
  spec:
    allDay: true
    assignee: bob
    completion:
      dueTime: "2020-06-15T07:00:00Z"
      note: Marked as done in the imported file
    dueTime: "2020-06-15T07:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Completed
    timeZone: Europe/Berlin
    title: Imported done
  status:
    assignee: bob
    completedDueTime: "2020-06-15T07:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the item is completed
      observedGeneration: 1
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the item is completed
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - dueTime: "2020-06-15T07:00:00Z"
        note: Marked as done in the imported file
        recordedTime: "2027-01-02T06:52:56Z"
        type: Completed
      observed:
        dueTime: "2020-06-15T07:00:00Z"
        recorded:
        - sha256:7daf0c6c9972d3a4
      startTime: "2027-01-02T06:52:56Z"
    observedGeneration: 1
    phase: Completed
    transitionTime: "2027-01-02T06:52:56Z"
    uid: a9e81501-b16c-48b4-9467-6af79bc40404
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"fdee430d40bd","dueTime":"2495828d875a","title":"7f4c6c1782d9"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-05-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 2
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
        f:spec:
          f:assignee: {}
          f:lastAction: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:58Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:58Z"
    name: imported-edited
    namespace: released
    uid: 5d49f13a-224d-4064-b829-4df5a6c4a6e5
  spec:
    allDay: true
    assignee: carol
    dueTime: "2090-05-15T07:00:00Z"
    lastAction:
      assignee: carol
      by: admin
      dueTime: "2090-05-15T07:00:00Z"
      time: "2027-01-02T06:52:58Z"
      type: Assigned
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Active
    timeZone: Europe/Berlin
    title: Imported edited
  status:
    assignee: carol
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: due at 2090-05-15T07:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      actions:
      - assignee: carol
        by: admin
        dueTime: "2090-05-15T07:00:00Z"
        previousAssignee: ada
        recordedTime: "2027-01-02T06:52:58Z"
        time: "2027-01-02T06:52:58Z"
        type: Assigned
      observed:
        dueTime: "2090-05-15T07:00:00Z"
        recorded:
        - sha256:872f1ebf0d31c245
      startTime: "2027-01-02T06:52:56Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2090-05-15T07:00:00Z"
    transitionTime: "2027-01-02T06:52:56Z"
    uid: 5d49f13a-224d-4064-b829-4df5a6c4a6e5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"fdee430d40bd","dueTime":"53a5ad503426","priority":"c4ebc6d4a583","title":"1d3771d832b6"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-03-25
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 1
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:56Z"
    name: imported-open
    namespace: released
    uid: 54dc33de-fcaa-48e9-9c77-bbe6ff28b514
  spec:
    allDay: true
    assignee: ada
    dueTime: "2090-03-25T08:00:00Z"
    notify:
    - providerName: plain
    priority: High
    reminders:
    - before: 30d
    state: Active
    timeZone: Europe/Berlin
    title: Imported open
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: due at 2090-03-25T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2090-03-25T08:00:00Z"
      startTime: "2027-01-02T06:52:56Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2090-03-25T08:00:00Z"
    transitionTime: "2027-01-02T06:52:56Z"
    uid: 54dc33de-fcaa-48e9-9c77-bbe6ff28b514
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"81b637d8fcd2","dueTime":"88562cfbbbea","title":"c4cfc86d9378"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-01-31
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 1
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:57Z"
    name: imported-overdue
    namespace: released
    uid: a19a60ff-84d5-44fd-b30c-cb0c35d63982
  spec:
    allDay: true
    assignee: bob
    dueTime: "2020-01-31T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Active
    timeZone: Europe/Berlin
    title: Imported overdue
  status:
    assignee: bob
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: due at 2020-01-31T08:00:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:57Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2020-01-31T08:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:56Z"
        transition: Overdue
      observed:
        dueTime: "2020-01-31T08:00:00Z"
      startTime: "2027-01-02T06:52:56Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:a19a60ff-84d5-44fd-b30c-cb0c35d63982:status:Overdue:1:plain
      occurrence: 1
      outboxName: imported-overdue-overdue-1-59b688d8
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:56Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:56Z"
    overdueTime: "2020-01-31T08:00:00Z"
    phase: Overdue
    reminderDueTime: "2020-01-31T08:00:00Z"
    transitionTime: "2027-01-02T06:52:56Z"
    uid: a19a60ff-84d5-44fd-b30c-cb0c35d63982
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"81b637d8fcd2","dueTime":"d95948ca0dae","title":"7c6de05ce5a0"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-06-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY","missing":true}'
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 2
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
        f:spec:
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:59Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:59Z"
    name: imported-removed
    namespace: released
    uid: 46fe4aa9-acaf-42a1-80fd-1a78ae0c6127
  spec:
    allDay: true
    assignee: bob
    dueTime: "2090-06-15T07:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Cancelled
    timeZone: Europe/Berlin
    title: Imported removed
  status:
    assignee: bob
    cancelledDueTime: "2090-06-15T07:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:59Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:59Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - dueTime: "2090-06-15T07:00:00Z"
        recordedTime: "2027-01-02T06:52:59Z"
        type: Cancelled
      observed:
        dueTime: "2090-06-15T07:00:00Z"
      startTime: "2027-01-02T06:52:56Z"
    observedGeneration: 2
    phase: Cancelled
    reminderDueTime: "2090-06-15T07:00:00Z"
    transitionTime: "2027-01-02T06:52:59Z"
    uid: 46fe4aa9-acaf-42a1-80fd-1a78ae0c6127
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"fdee430d40bd","dueTime":"c6fd8417ec6c","title":"4c0b980b93ec"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-09-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 2
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:58Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:58Z"
    name: imported-renewed
    namespace: released
    uid: 1cb322df-e514-42ac-bcd2-884f8ee73d20
  spec:
    allDay: true
    assignee: ada
    completion:
      by: admin
      dueTime: "2020-09-15T07:00:00Z"
      time: "2027-01-02T06:52:58Z"
    dueTime: "2020-09-15T07:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    rescheduled:
      dueTime: "2090-09-15T07:00:00Z"
      replaces: "2020-09-15T07:00:00Z"
      time: "2027-01-02T06:52:58Z"
    state: Completed
    timeZone: Europe/Berlin
    title: Imported renewed
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:58Z"
      message: due at 2090-09-15T07:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:57Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2020-09-15T07:00:00Z"
        recordedTime: "2027-01-02T06:52:58Z"
        time: "2027-01-02T06:52:58Z"
        type: Completed
      - dueTime: "2020-09-15T07:00:00Z"
        newDueTime: "2090-09-15T07:00:00Z"
        recordedTime: "2027-01-02T06:52:58Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2020-09-15T07:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:56Z"
        transition: Overdue
      observed:
        dueTime: "2090-09-15T07:00:00Z"
        recorded:
        - sha256:ea8319ef5f72702f
      startTime: "2027-01-02T06:52:56Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:1cb322df-e514-42ac-bcd2-884f8ee73d20:status:Overdue:1:plain
      occurrence: 1
      outboxName: imported-renewed-overdue-1-db1c6034
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:56Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:56Z"
    overdueTime: "2020-09-15T07:00:00Z"
    phase: Open
    previousDueTime: "2020-09-15T07:00:00Z"
    reminderDueTime: "2090-09-15T07:00:00Z"
    reminderPreviousDueTime: "2020-09-15T07:00:00Z"
    reminderStartTime: "2027-01-02T06:52:58Z"
    rescheduledDueTime: "2090-09-15T07:00:00Z"
    transitionTime: "2027-01-02T06:52:58Z"
    uid: 1cb322df-e514-42ac-bcd2-884f8ee73d20
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"fdee430d40bd","dueTime":"bca1b45c2695","title":"50a05c94f65f"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-04-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 2
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:58Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:58Z"
    name: imported-rescheduled
    namespace: released
    uid: eeaa20bc-6d78-4806-a522-0daf474622d5
  spec:
    allDay: true
    assignee: ada
    dueTime: "2090-04-15T07:00:00Z"
    lastAction:
      by: admin
      dueTime: "2090-04-30T07:00:00Z"
      time: "2027-01-02T06:52:58Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    rescheduled:
      dueTime: "2090-04-30T07:00:00Z"
      replaces: "2090-04-15T07:00:00Z"
      time: "2027-01-02T06:52:58Z"
    state: Active
    timeZone: Europe/Berlin
    title: Imported rescheduled
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: due at 2090-04-30T07:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2090-04-15T07:00:00Z"
        newDueTime: "2090-04-30T07:00:00Z"
        recordedTime: "2027-01-02T06:52:58Z"
        time: "2027-01-02T06:52:58Z"
        type: Rescheduled
      observed:
        dueTime: "2090-04-30T07:00:00Z"
        recorded:
        - sha256:5b532bd4b43444fa
      startTime: "2027-01-02T06:52:56Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2090-04-30T07:00:00Z"
    reminderPreviousDueTime: "2090-04-15T07:00:00Z"
    reminderStartTime: "2027-01-02T06:52:58Z"
    rescheduledDueTime: "2090-04-30T07:00:00Z"
    transitionTime: "2027-01-02T06:52:56Z"
    uid: eeaa20bc-6d78-4806-a522-0daf474622d5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"title":"0dd2f1a2236d"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"timeZone":"Europe/Berlin"}'
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 1
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:56Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:56Z"
    name: imported-undated
    namespace: released
    uid: 254341ce-ca86-4b65-b1a4-eafee0127c4e
  spec:
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Active
    title: Imported undated
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the item has no dueTime
      observedGeneration: 1
      reason: NoDueTime
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      startTime: "2027-01-02T06:52:56Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-02T06:52:56Z"
    uid: 254341ce-ca86-4b65-b1a4-eafee0127c4e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:14Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"pager"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:14Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:15Z"
    name: incident-acknowledged
    namespace: released
    uid: 88f0da0b-54be-4349-bd8f-c08d34c7917f
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-02T06:52:15Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-02T06:53:15Z"
      uid: 88f0da0b-54be-4349-bd8f-c08d34c7917f
    dueTime: "2027-01-02T06:52:15Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do incident-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:14Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:14Z"
      message: due at 2027-01-02T06:52:15Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:14Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:53:15Z"
      message: acknowledged by admin
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:52:15Z"
        recordedTime: "2027-01-02T06:53:15Z"
        time: "2027-01-02T06:53:15Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2027-01-02T06:52:15Z"
        providerName: pager
        result: Sent
        time: "2027-01-02T06:53:14Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:15Z"
        recorded:
        - sha256:0f3561e20bc98c6f
      startTime: "2027-01-02T06:53:14Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:88f0da0b-54be-4349-bd8f-c08d34c7917f:status:Overdue:1:pager
      incidentKey: work-item:88f0da0b-54be-4349-bd8f-c08d34c7917f:status:Overdue:1:pager
      occurrence: 1
      outboxName: incident-acknowledged-overdue-1-b3337bf2
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-02T06:53:14Z"
    - acknowledges: incident-acknowledged-overdue-1-b3337bf2
      deadline: 1
      idempotencyKey: work-item:88f0da0b-54be-4349-bd8f-c08d34c7917f:status:Acknowledged-1:1:pager
      occurrence: 1
      outboxName: incident-acknowledged-acknowledged-1-1-a283df8b
      phase: Sent
      providerName: pager
      transition: Acknowledged
      transitionTime: "2027-01-02T06:53:15Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:14Z"
    overdueTime: "2027-01-02T06:52:15Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:14Z"
    uid: 88f0da0b-54be-4349-bd8f-c08d34c7917f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:15Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"pager"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:16Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:16Z"
    name: incident-resolved
    namespace: released
    uid: 8d4c3a28-67ee-4794-a53c-02ef60a052c4
  spec:
    completion:
      by: admin
      dueTime: "2027-01-02T06:52:16Z"
      time: "2027-01-02T06:53:16Z"
    dueTime: "2027-01-02T06:52:16Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Completed
    title: Do incident-resolved
  status:
    completedDueTime: "2027-01-02T06:52:16Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:15Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:16Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:15Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:53:16Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:52:16Z"
        recordedTime: "2027-01-02T06:53:16Z"
        time: "2027-01-02T06:53:16Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-02T06:52:16Z"
        providerName: pager
        result: Sent
        time: "2027-01-02T06:53:15Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:16Z"
        recorded:
        - sha256:e44cf7d90e55fd20
      startTime: "2027-01-02T06:53:15Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:8d4c3a28-67ee-4794-a53c-02ef60a052c4:status:Overdue:1:pager
      incidentKey: work-item:8d4c3a28-67ee-4794-a53c-02ef60a052c4:status:Overdue:1:pager
      occurrence: 1
      outboxName: incident-resolved-overdue-1-a61b4c21
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-02T06:53:15Z"
    - cleared:
        outboxName: incident-resolved-overdue-1-a61b4c21
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:8d4c3a28-67ee-4794-a53c-02ef60a052c4:status:Cleared-1:1:pager
      occurrence: 1
      outboxName: incident-resolved-cleared-1-1-ebbc0f1a
      phase: Sent
      providerName: pager
      transition: Cleared
      transitionTime: "2027-01-02T06:53:16Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:15Z"
    overdueTime: "2027-01-02T06:52:16Z"
    phase: Completed
    transitionTime: "2027-01-02T06:53:16Z"
    uid: 8d4c3a28-67ee-4794-a53c-02ef60a052c4
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"mail"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:18Z"
    name: mail-deferred
    namespace: released
    uid: 142619bd-391e-4a6e-98c0-a9978389c85a
  spec:
    assignee: dave
    dueTime: "2027-01-02T06:52:19Z"
    notify:
    - providerName: mail
    priority: Normal
    state: Active
    title: Do mail-deferred
  status:
    assignee: dave
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:18Z"
      message: due at 2027-01-02T06:52:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:18Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:52:19Z"
      startTime: "2027-01-02T06:53:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:142619bd-391e-4a6e-98c0-a9978389c85a:status:Overdue:1:mail
      occurrence: 1
      outboxName: mail-deferred-overdue-1-0df05031
      phase: Recorded
      providerName: mail
      transition: Overdue
      transitionTime: "2027-01-02T06:53:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:18Z"
    overdueTime: "2027-01-02T06:52:19Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:18Z"
    uid: 142619bd-391e-4a6e-98c0-a9978389c85a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:16Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"mail"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:16Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:17Z"
    name: mail-rerouted
    namespace: released
    uid: 577bcde3-6556-48b5-ba8f-0aed29e97118
  spec:
    assignee: carol
    dueTime: "2027-01-02T06:52:17Z"
    notify:
    - providerName: mail
    priority: Normal
    state: Active
    title: Do mail-rerouted
  status:
    assignee: carol
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:16Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:16Z"
      message: due at 2027-01-02T06:52:17Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:17Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:53:17Z"
      message: the receiver of mail did not accept a notification for the assignee
        "carol", so it went to the default recipient; fix spec.assignee, the provider's
        spec.recipients, or the mailbox or channel; a later delivery, or acknowledging
        the item, clears this condition
      observedGeneration: 1
      reason: AssigneeNotReached
      status: "True"
      type: Degraded
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:52:17Z"
        providerName: mail
        reason: RecipientRefused
        recipient: ada@example.com, bob@example.com
        result: Sent
        time: "2027-01-02T06:53:17Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:17Z"
      startTime: "2027-01-02T06:53:16Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:577bcde3-6556-48b5-ba8f-0aed29e97118:status:Overdue:1:mail
      occurrence: 1
      outboxName: mail-rerouted-overdue-1-4e766cfc
      phase: Sent
      providerName: mail
      transition: Overdue
      transitionTime: "2027-01-02T06:53:16Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:16Z"
    overdueTime: "2027-01-02T06:52:17Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:16Z"
    uid: 577bcde3-6556-48b5-ba8f-0aed29e97118
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:17Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"mail"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:17Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:17Z"
    name: mail-rerouting
    namespace: released
    uid: 353b7ac7-75bc-4850-9e94-cf31970ff632
  spec:
    assignee: carol
    dueTime: "2027-01-02T06:52:18Z"
    notify:
    - providerName: mail
    priority: Normal
    state: Active
    title: Do mail-rerouting
  status:
    assignee: carol
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:17Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:17Z"
      message: due at 2027-01-02T06:52:18Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:17Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:52:18Z"
      startTime: "2027-01-02T06:53:17Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:353b7ac7-75bc-4850-9e94-cf31970ff632:status:Overdue:1:mail
      occurrence: 1
      outboxName: mail-rerouting-overdue-1-a93d38c3
      phase: Recorded
      providerName: mail
      transition: Overdue
      transitionTime: "2027-01-02T06:53:17Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:17Z"
    overdueTime: "2027-01-02T06:52:18Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:17Z"
    uid: 353b7ac7-75bc-4850-9e94-cf31970ff632
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:24Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"rejecting"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:24Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:29Z"
    name: marked
    namespace: released
    uid: cf3fa1c6-956f-43b7-830b-006a3a3f0d61
  spec:
    dueTime: "2027-01-02T06:53:25Z"
    notify:
    - providerName: rejecting
    priority: Normal
    state: Active
    title: Do marked
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:24Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:24Z"
      message: due at 2027-01-02T06:53:25Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:29Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:53:25Z"
        providerName: rejecting
        reason: Refused
        result: DeadLettered
        time: "2027-01-02T06:54:29Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:53:25Z"
        providerName: rejecting
        reason: MarkedSent
        result: Sent
        time: "2027-01-02T06:54:29Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:53:25Z"
      startTime: "2027-01-02T06:54:24Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:cf3fa1c6-956f-43b7-830b-006a3a3f0d61:status:Overdue:1:rejecting
      occurrence: 1
      outboxName: marked-overdue-1-74ca309e
      phase: Sent
      providerName: rejecting
      reason: MarkedSent
      transition: Overdue
      transitionTime: "2027-01-02T06:54:24Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:24Z"
    overdueTime: "2027-01-02T06:53:25Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:24Z"
    uid: cf3fa1c6-956f-43b7-830b-006a3a3f0d61
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"fields":{"spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"28daa592ac10"}}'
    creationTimestamp: "2027-01-02T06:52:01Z"
    generation: 1
    labels:
      workitem.dev/schedule: missed
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
          f:labels:
            .: {}
            f:workitem.dev/schedule: {}
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:52:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:01Z"
    name: missed-20270102t0652
    namespace: released
    uid: 77f959c1-56f6-4ace-bb5a-de827da54f45
  spec:
    dueTime: "2027-01-02T06:52:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: due at 2027-01-02T06:52:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:52:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:01Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:00Z"
      startTime: "2027-01-02T06:52:01Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:77f959c1-56f6-4ace-bb5a-de827da54f45:status:Overdue:1:plain
      occurrence: 1
      outboxName: missed-20270102t0652-overdue-1-39a02eb1
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:01Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:01Z"
    overdueTime: "2027-01-02T06:52:00Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:52:01Z"
    uid: 77f959c1-56f6-4ace-bb5a-de827da54f45
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:01Z"
    generation: 3
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:01Z"
    name: moved-while-finished
    namespace: released
    uid: 4d8d717a-1d69-4fc4-996c-c6e7fa10a81d
  spec:
    dueTime: "2027-03-03T06:53:02Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do moved-while-finished
  status:
    completedDueTime: "2027-03-03T06:53:02Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:01Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:01Z"
      message: the item is completed
      observedGeneration: 3
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:01Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:53:01Z"
      message: the item is completed
      observedGeneration: 3
      reason: Completed
      status: "True"
      type: Finished
    - lastTransitionTime: "2027-01-02T06:53:01Z"
      message: the due time changed from 2027-01-02T06:52:02Z after the item was completed,
        so it sends no notification; to reopen the item, set spec.state to Active;
        to keep it completed, restore the due time or set spec.completion.dueTime
        to the new one
      observedGeneration: 3
      reason: MovedWhileFinished
      status: "True"
      type: Degraded
    deadline: 2
    history:
      actions:
      - dueTime: "2027-01-02T06:52:02Z"
        recordedTime: "2027-01-02T06:53:01Z"
        type: Completed
      - dueTime: "2027-01-02T06:52:02Z"
        newDueTime: "2027-03-03T06:53:02Z"
        recordedTime: "2027-01-02T06:53:01Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-02T06:52:02Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:53:01Z"
        transition: Overdue
      observed:
        dueTime: "2027-03-03T06:53:02Z"
      startTime: "2027-01-02T06:53:01Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:4d8d717a-1d69-4fc4-996c-c6e7fa10a81d:status:Overdue:1:plain
      occurrence: 1
      outboxName: moved-while-finished-overdue-1-56a5ff31
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:53:01Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:01Z"
    overdueTime: "2027-01-02T06:52:02Z"
    phase: Completed
    previousDueTime: "2027-01-02T06:52:02Z"
    transitionTime: "2027-01-02T06:53:01Z"
    uid: 4d8d717a-1d69-4fc4-996c-c6e7fa10a81d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:01Z"
    generation: 3
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:02Z"
    name: moved-while-snoozed
    namespace: released
    uid: d0ce4596-d0d0-431a-9327-ab772be164f6
  spec:
    dueTime: "2027-01-12T06:53:03Z"
    lastAction:
      by: admin
      dueTime: "2027-01-02T06:52:02Z"
      note: Waiting for the quote
      time: "2027-01-02T06:53:02Z"
      type: Snoozed
      until: "2027-01-22T06:53:02Z"
    notify:
    - providerName: plain
    priority: Normal
    snoozedUntil: "2027-01-22T06:53:02Z"
    state: Active
    title: Do moved-while-snoozed
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:01Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:02Z"
      message: due at 2027-01-12T06:53:03Z, snoozed until 2027-01-22T06:53:02Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:01Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:53:02Z"
      message: the due time changed after the item was snoozed, and no notification
        is sent until the snooze ends; remove spec.snoozedUntil, or snooze the item
        again
      observedGeneration: 3
      reason: MovedWhileSnoozed
      status: "True"
      type: Degraded
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:52:02Z"
        note: Waiting for the quote
        recordedTime: "2027-01-02T06:53:02Z"
        time: "2027-01-02T06:53:02Z"
        type: Snoozed
        until: "2027-01-22T06:53:02Z"
      - dueTime: "2027-01-02T06:52:02Z"
        newDueTime: "2027-01-12T06:53:03Z"
        recordedTime: "2027-01-02T06:53:02Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-02T06:52:02Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:53:01Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-12T06:53:03Z"
        recorded:
        - sha256:6b0ad9d2f3560dea
        snoozedUntil: "2027-01-22T06:53:02Z"
      startTime: "2027-01-02T06:53:01Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:d0ce4596-d0d0-431a-9327-ab772be164f6:status:Overdue:1:plain
      occurrence: 1
      outboxName: moved-while-snoozed-overdue-1-1e80d50c
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:53:01Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:01Z"
    overdueTime: "2027-01-02T06:52:02Z"
    phase: Open
    transitionTime: "2027-01-02T06:53:02Z"
    uid: d0ce4596-d0d0-431a-9327-ab772be164f6
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"accepting"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:18Z"
    name: open
    namespace: released
    uid: 52ec146d-e061-47cb-92f5-ad2f7f40a532
  spec:
    dueTime: "2027-01-02T07:52:19Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do open
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: due at 2027-01-02T07:52:19Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T07:52:19Z"
      startTime: "2027-01-02T06:52:18Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-02T06:52:18Z"
    uid: 52ec146d-e061-47cb-92f5-ad2f7f40a532
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"accepting"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:19Z"
    name: overdue
    namespace: released
    uid: 3a9d562d-4a09-4bd5-9c07-57bcdc96fdde
  spec:
    dueTime: "2027-01-02T06:51:19Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do overdue
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: due at 2027-01-02T06:51:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: accepting
        result: Sent
        time: "2027-01-02T06:52:18Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:18Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:51:19Z"
      startTime: "2027-01-02T06:52:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:3a9d562d-4a09-4bd5-9c07-57bcdc96fdde:status:Overdue:1:accepting
      occurrence: 1
      outboxName: overdue-overdue-1-dfbdda3b
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-02T06:52:18Z"
    - deadline: 1
      idempotencyKey: work-item:3a9d562d-4a09-4bd5-9c07-57bcdc96fdde:status:Overdue:1:plain
      occurrence: 1
      outboxName: overdue-overdue-1-bc94a1bc
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:18Z"
    overdueTime: "2027-01-02T06:51:19Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    uid: 3a9d562d-4a09-4bd5-9c07-57bcdc96fdde
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"d48f26bb6cf3","reminders":"d85ac9d3ff8f","title":"b38e0ca1a9c1"},"flags":{"label
        workitem.dev/import":"f9b6938a67e1","notify":"a116c9ed46d6"},"localDue":"2090-03-25
        09:00:00","timeZone":"UTC","choices":{"columns":{"remind":"Notice","status":"Stage"},"revision":1}}'
    creationTimestamp: "2027-01-02T06:53:00Z"
    generation: 1
    labels:
      workitem.dev/import: permits
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:53:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:00Z"
    name: permit-parking
    namespace: released
    uid: 9e7ce032-2b8d-412e-b505-e85c086eb00e
  spec:
    allDay: true
    dueTime: "2090-03-25T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 60d
    state: Active
    timeZone: UTC
    title: Permit parking
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: due at 2090-03-25T09:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2090-03-25T09:00:00Z"
      startTime: "2027-01-02T06:53:00Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2090-03-25T09:00:00Z"
    transitionTime: "2027-01-02T06:53:00Z"
    uid: 9e7ce032-2b8d-412e-b505-e85c086eb00e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"f5abbfcce37b","reminders":"e3ba17e32240","title":"c05100b91ebf"},"flags":{"label
        workitem.dev/import":"f9b6938a67e1","notify":"a116c9ed46d6"},"localDue":"2090-04-25
        09:00:00","timeZone":"UTC","choices":{"columns":{"remind":"Notice","status":"Stage"},"revision":1}}'
    creationTimestamp: "2027-01-02T06:53:00Z"
    generation: 1
    labels:
      workitem.dev/import: permits
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:53:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:00Z"
    name: permit-signage
    namespace: released
    uid: 7caaa191-682d-4cfc-ab84-54653f9cce48
  spec:
    allDay: true
    dueTime: "2090-04-25T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Active
    timeZone: UTC
    title: Permit signage
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: due at 2090-04-25T09:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2090-04-25T09:00:00Z"
      startTime: "2027-01-02T06:53:00Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2090-04-25T09:00:00Z"
    transitionTime: "2027-01-02T06:53:00Z"
    uid: 7caaa191-682d-4cfc-ab84-54653f9cce48
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:22Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:28Z"
    name: plugin-ack-expired
    namespace: released
    uid: 7347d0fb-2380-4059-b87d-6466930fc0c5
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-02T06:51:23Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-02T06:52:23Z"
      uid: 7347d0fb-2380-4059-b87d-6466930fc0c5
      until: "2027-01-02T06:52:28Z"
    dueTime: "2027-01-02T06:51:23Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do plugin-ack-expired
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: due at 2027-01-02T06:51:23Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:28Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:51:23Z"
        recordedTime: "2027-01-02T06:52:23Z"
        time: "2027-01-02T06:52:23Z"
        type: Acknowledged
        until: "2027-01-02T06:52:28Z"
      deliveries:
      - dueTime: "2027-01-02T06:51:23Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:22Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:51:23Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:28Z"
        transition: Repeated
      observed:
        dueTime: "2027-01-02T06:51:23Z"
        recorded:
        - sha256:3fa36ad9e3219a31
      startTime: "2027-01-02T06:52:22Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:7347d0fb-2380-4059-b87d-6466930fc0c5:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-ack-expired-overdue-1-db2a5ea7
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:22Z"
    - cause: AcknowledgementEnded
      deadline: 1
      idempotencyKey: work-item:7347d0fb-2380-4059-b87d-6466930fc0c5:status:Repeated-1:1:plain
      occurrence: 1
      outboxName: plugin-ack-expired-repeated-1-1-0e60150b
      phase: Sent
      providerName: plain
      transition: Repeated
      transitionTime: "2027-01-02T06:52:28Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:22Z"
    overdueTime: "2027-01-02T06:51:23Z"
    phase: Overdue
    repeatTime: "2027-01-02T06:52:28Z"
    transitionTime: "2027-01-02T06:52:22Z"
    uid: 7347d0fb-2380-4059-b87d-6466930fc0c5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:24Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:24Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:25Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:25Z"
    name: plugin-acknowledged
    namespace: released
    uid: 773ff63f-299f-4864-a600-719d66a1eeef
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-02T06:51:25Z"
      note: Waiting for the CA
      occurrence: 1
      phase: Overdue
      time: "2027-01-02T06:52:25Z"
      uid: 773ff63f-299f-4864-a600-719d66a1eeef
      until: "2027-01-02T10:52:25Z"
    dueTime: "2027-01-02T06:51:25Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do plugin-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:24Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:24Z"
      message: due at 2027-01-02T06:51:25Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:24Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:25Z"
      message: acknowledged by admin until 2027-01-02T10:52:25Z
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:51:25Z"
        note: Waiting for the CA
        recordedTime: "2027-01-02T06:52:25Z"
        time: "2027-01-02T06:52:25Z"
        type: Acknowledged
        until: "2027-01-02T10:52:25Z"
      deliveries:
      - dueTime: "2027-01-02T06:51:25Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:24Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:51:25Z"
        recorded:
        - sha256:fddffff943ef9b99
      startTime: "2027-01-02T06:52:24Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:773ff63f-299f-4864-a600-719d66a1eeef:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-acknowledged-overdue-1-c5703cae
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:24Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:24Z"
    overdueTime: "2027-01-02T06:51:25Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:52:24Z"
    uid: 773ff63f-299f-4864-a600-719d66a1eeef
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:24Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:24Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:24Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:24Z"
    name: plugin-cancelled
    namespace: released
    uid: f897e2df-8596-4e1e-9159-465fa6c0d3ea
  spec:
    dueTime: "2027-01-02T06:51:25Z"
    lastAction:
      by: admin
      dueTime: "2027-01-02T06:51:25Z"
      time: "2027-01-02T06:52:24Z"
      type: Cancelled
    notify:
    - providerName: plain
    priority: Normal
    state: Cancelled
    title: Do plugin-cancelled
  status:
    cancelledDueTime: "2027-01-02T06:51:25Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:24Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:24Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:24Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:24Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:51:25Z"
        recordedTime: "2027-01-02T06:52:24Z"
        time: "2027-01-02T06:52:24Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-02T06:51:25Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:24Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:51:25Z"
        recorded:
        - sha256:d3633577896478a7
      startTime: "2027-01-02T06:52:24Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:f897e2df-8596-4e1e-9159-465fa6c0d3ea:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-cancelled-overdue-1-c6754f75
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:24Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:24Z"
    overdueTime: "2027-01-02T06:51:25Z"
    phase: Cancelled
    transitionTime: "2027-01-02T06:52:24Z"
    uid: f897e2df-8596-4e1e-9159-465fa6c0d3ea
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:23Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:24Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:24Z"
    name: plugin-completed
    namespace: released
    uid: 695d887d-15e3-4fca-872d-1c5ccd1ad2a9
  spec:
    completion:
      by: admin
      dueTime: "2027-01-02T06:51:24Z"
      note: Serial 4711
      time: "2027-01-02T06:52:24Z"
    dueTime: "2027-01-02T06:51:24Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do plugin-completed
  status:
    completedDueTime: "2027-01-02T06:51:24Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:23Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:24Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:23Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:24Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:51:24Z"
        note: Serial 4711
        recordedTime: "2027-01-02T06:52:24Z"
        time: "2027-01-02T06:52:24Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-02T06:51:24Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:23Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:51:24Z"
        recorded:
        - sha256:758c34e58b7c1fa4
      startTime: "2027-01-02T06:52:23Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:695d887d-15e3-4fca-872d-1c5ccd1ad2a9:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-completed-overdue-1-6cf931e5
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:23Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:23Z"
    overdueTime: "2027-01-02T06:51:24Z"
    phase: Completed
    transitionTime: "2027-01-02T06:52:24Z"
    uid: 695d887d-15e3-4fca-872d-1c5ccd1ad2a9
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:25Z"
    generation: 4
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:25Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:assignee: {}
          f:lastAction: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:26Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:26Z"
    name: plugin-reopened
    namespace: released
    uid: 7cacafc8-6fb6-4fd4-95cb-88a748e610bb
  spec:
    assignee: bob
    dueTime: "2027-01-04T06:52:26Z"
    lastAction:
      by: admin
      dueTime: "2027-01-04T06:52:26Z"
      time: "2027-01-02T06:52:26Z"
      type: Reopened
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do plugin-reopened
  status:
    assignee: bob
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:25Z"
      message: the status is up to date with the spec
      observedGeneration: 4
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:25Z"
      message: due at 2027-01-04T06:52:26Z
      observedGeneration: 4
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:26Z"
      message: no notification is due yet
      observedGeneration: 4
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      actions:
      - assignee: bob
        by: admin
        dueTime: "2027-01-04T06:52:26Z"
        previousAssignee: ""
        recordedTime: "2027-01-02T06:52:25Z"
        time: "2027-01-02T06:52:25Z"
        type: Assigned
      - by: admin
        dueTime: "2027-01-04T06:52:26Z"
        note: Too early
        recordedTime: "2027-01-02T06:52:25Z"
        time: "2027-01-02T06:52:25Z"
        type: Completed
      - by: admin
        dueTime: "2027-01-04T06:52:26Z"
        recordedTime: "2027-01-02T06:52:26Z"
        time: "2027-01-02T06:52:26Z"
        type: Reopened
      observed:
        dueTime: "2027-01-04T06:52:26Z"
        recorded:
        - sha256:2f3cb63bfff28140
      startTime: "2027-01-02T06:52:25Z"
    observedGeneration: 4
    phase: Open
    transitionTime: "2027-01-02T06:52:26Z"
    uid: 7cacafc8-6fb6-4fd4-95cb-88a748e610bb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:23Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:23Z"
    name: plugin-snoozed
    namespace: released
    uid: 2e4823f5-027d-4eef-a2a8-1277d048479b
  spec:
    dueTime: "2027-01-02T06:51:24Z"
    lastAction:
      by: admin
      dueTime: "2027-01-02T06:51:24Z"
      time: "2027-01-02T06:52:23Z"
      type: Snoozed
      until: "2027-01-03T06:52:23Z"
    notify:
    - providerName: plain
    priority: Normal
    snoozedUntil: "2027-01-03T06:52:23Z"
    state: Active
    title: Do plugin-snoozed
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:23Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:23Z"
      message: due at 2027-01-02T06:51:24Z, snoozed until 2027-01-03T06:52:23Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:23Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:51:24Z"
        recordedTime: "2027-01-02T06:52:23Z"
        time: "2027-01-02T06:52:23Z"
        type: Snoozed
        until: "2027-01-03T06:52:23Z"
      deliveries:
      - dueTime: "2027-01-02T06:51:24Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:23Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:51:24Z"
        recorded:
        - sha256:c9bbe6a9b194f0bd
        snoozedUntil: "2027-01-03T06:52:23Z"
      startTime: "2027-01-02T06:52:23Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:2e4823f5-027d-4eef-a2a8-1277d048479b:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-snoozed-overdue-1-237fbb51
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:23Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:23Z"
    overdueTime: "2027-01-02T06:51:24Z"
    phase: Open
    transitionTime: "2027-01-02T06:52:23Z"
    uid: 2e4823f5-027d-4eef-a2a8-1277d048479b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:22Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:22Z"
    name: reminded
    namespace: released
    uid: 7e7520c3-2dc7-4a00-833c-37e5e233754f
  spec:
    dueTime: "2027-01-04T06:52:23Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    - before: 1d
    state: Active
    title: Do reminded
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: due at 2027-01-04T06:52:23Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-04T06:52:23Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:22Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-04T06:52:23Z"
      startTime: "2027-01-02T06:52:22Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:7e7520c3-2dc7-4a00-833c-37e5e233754f:status:Reminder-604800-1799045543:1:plain
      occurrence: 1
      outboxName: reminded-reminder-604800-1799045543-1-535cdbe5
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-02T06:52:22Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-04T06:52:23Z"
    transitionTime: "2027-01-02T06:52:22Z"
    uid: 7e7520c3-2dc7-4a00-833c-37e5e233754f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:39Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:39Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:39Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:39Z"
    name: renewed
    namespace: released
    uid: ddf92cae-493f-4ea0-9cf6-8b5c7f663f8a
  spec:
    completion:
      by: admin
      dueTime: "2026-12-30T06:52:40Z"
      time: "2027-01-02T06:52:39Z"
    dueTime: "2026-12-30T06:52:40Z"
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2028-01-02T06:52:40Z"
      replaces: "2026-12-30T06:52:40Z"
      time: "2027-01-02T06:52:39Z"
    state: Completed
    title: Do renewed
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:39Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:39Z"
      message: due at 2028-01-02T06:52:40Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:39Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2026-12-30T06:52:40Z"
        recordedTime: "2027-01-02T06:52:39Z"
        time: "2027-01-02T06:52:39Z"
        type: Completed
      - dueTime: "2026-12-30T06:52:40Z"
        newDueTime: "2028-01-02T06:52:40Z"
        recordedTime: "2027-01-02T06:52:39Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-30T06:52:40Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:39Z"
        transition: Overdue
      observed:
        dueTime: "2028-01-02T06:52:40Z"
        recorded:
        - sha256:920557d15e1554af
      startTime: "2027-01-02T06:52:39Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ddf92cae-493f-4ea0-9cf6-8b5c7f663f8a:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-overdue-1-aafa3bdd
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:39Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:39Z"
    overdueTime: "2026-12-30T06:52:40Z"
    phase: Open
    previousDueTime: "2026-12-30T06:52:40Z"
    rescheduledDueTime: "2028-01-02T06:52:40Z"
    transitionTime: "2027-01-02T06:52:39Z"
    uid: ddf92cae-493f-4ea0-9cf6-8b5c7f663f8a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:38Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:renewal: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:38Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:38Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:39Z"
    name: renewed-by-interval
    namespace: released
    uid: ca7db19c-e821-4459-bdaa-d3133bb6e861
  spec:
    completion:
      by: admin
      dueTime: "2026-12-30T06:52:39Z"
      time: "2027-01-02T06:52:38Z"
    dueTime: "2026-12-30T06:52:39Z"
    notify:
    - providerName: plain
    priority: Normal
    renewal:
      every: 1y
    rescheduled:
      dueTime: "2027-12-30T06:52:39Z"
      replaces: "2026-12-30T06:52:39Z"
      time: "2027-01-02T06:52:38Z"
    state: Completed
    title: Do renewed-by-interval
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:38Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:39Z"
      message: due at 2027-12-30T06:52:39Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:38Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2026-12-30T06:52:39Z"
        recordedTime: "2027-01-02T06:52:39Z"
        time: "2027-01-02T06:52:38Z"
        type: Completed
      - dueTime: "2026-12-30T06:52:39Z"
        newDueTime: "2027-12-30T06:52:39Z"
        recordedTime: "2027-01-02T06:52:39Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-30T06:52:39Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:38Z"
        transition: Overdue
      observed:
        dueTime: "2027-12-30T06:52:39Z"
        recorded:
        - sha256:c2b1b710b8944d18
      startTime: "2027-01-02T06:52:38Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ca7db19c-e821-4459-bdaa-d3133bb6e861:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-by-interval-overdue-1-26c1a18e
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:38Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:38Z"
    overdueTime: "2026-12-30T06:52:39Z"
    phase: Open
    previousDueTime: "2026-12-30T06:52:39Z"
    rescheduledDueTime: "2027-12-30T06:52:39Z"
    transitionTime: "2027-01-02T06:52:39Z"
    uid: ca7db19c-e821-4459-bdaa-d3133bb6e861
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:40Z"
    generation: 3
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:41Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:41Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:41Z"
    name: renewed-misleading
    namespace: released
    uid: 52213332-1927-4dbd-b2d4-6abe523d6ef5
  spec:
    completion:
      by: admin
      dueTime: "2026-12-30T06:52:41Z"
      time: "2027-01-02T06:52:41Z"
    dueTime: "2026-12-30T05:52:41Z"
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2028-01-02T06:52:41Z"
      replaces: "2026-12-30T06:52:41Z"
      time: "2027-01-02T06:52:41Z"
    state: Completed
    title: Do renewed-misleading
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:40Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:41Z"
      message: due at 2028-01-02T06:52:41Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:40Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:41Z"
      message: spec.dueTime 2026-12-30T05:52:41Z is not after the last completed due
        time, so the item stays due at 2028-01-02T06:52:41Z; update its manifest or
        spreadsheet
      observedGeneration: 3
      reason: DueTimeCompleted
      status: "True"
      type: Misleading
    - lastTransitionTime: "2027-01-02T06:52:41Z"
      message: spec.dueTime 2026-12-30T05:52:41Z is not after the last completed due
        time, so the item stays due at 2028-01-02T06:52:41Z; update its manifest or
        spreadsheet
      observedGeneration: 3
      reason: DueTimeCompleted
      status: "True"
      type: Degraded
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2026-12-30T06:52:41Z"
        recordedTime: "2027-01-02T06:52:41Z"
        time: "2027-01-02T06:52:41Z"
        type: Completed
      - dueTime: "2026-12-30T06:52:41Z"
        newDueTime: "2028-01-02T06:52:41Z"
        recordedTime: "2027-01-02T06:52:41Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-30T06:52:41Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:40Z"
        transition: Overdue
      observed:
        dueTime: "2028-01-02T06:52:41Z"
        recorded:
        - sha256:322ad41710870709
      startTime: "2027-01-02T06:52:40Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:52213332-1927-4dbd-b2d4-6abe523d6ef5:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-misleading-overdue-1-0f58ab6d
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:40Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:40Z"
    overdueTime: "2026-12-30T06:52:41Z"
    overriddenReschedule:
      dueTime: "2028-01-02T06:52:41Z"
      replaces: "2026-12-30T06:52:41Z"
      time: "2027-01-02T06:52:41Z"
    phase: Open
    previousDueTime: "2026-12-30T06:52:41Z"
    rescheduledDueTime: "2028-01-02T06:52:41Z"
    transitionTime: "2027-01-02T06:52:41Z"
    uid: 52213332-1927-4dbd-b2d4-6abe523d6ef5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:39Z"
    generation: 3
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:40Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:41Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:41Z"
    name: renewed-overridden
    namespace: released
    uid: fad4aaa5-ba39-4741-a62b-ede26c4bf253
  spec:
    completion:
      by: admin
      dueTime: "2026-12-30T06:52:40Z"
      time: "2027-01-02T06:52:40Z"
    dueTime: "2027-07-18T06:52:40Z"
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2028-01-02T06:52:40Z"
      replaces: "2026-12-30T06:52:40Z"
      time: "2027-01-02T06:52:40Z"
    state: Completed
    title: Do renewed-overridden
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:39Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:40Z"
      message: due at 2027-07-18T06:52:40Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:39Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:41Z"
      message: a change of spec.dueTime has dropped the due time 2028-01-02T06:52:40Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule renewed-overridden --to 2028-01-02T06:52:40Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 3
      reason: DueTimeChanged
      status: "True"
      type: DueTimeDropped
    - lastTransitionTime: "2027-01-02T06:52:41Z"
      message: a change of spec.dueTime has dropped the due time 2028-01-02T06:52:40Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule renewed-overridden --to 2028-01-02T06:52:40Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 3
      reason: DueTimeDropped
      status: "True"
      type: Degraded
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2026-12-30T06:52:40Z"
        recordedTime: "2027-01-02T06:52:40Z"
        time: "2027-01-02T06:52:40Z"
        type: Completed
      - dueTime: "2026-12-30T06:52:40Z"
        newDueTime: "2028-01-02T06:52:40Z"
        recordedTime: "2027-01-02T06:52:40Z"
        type: Rescheduled
      - dueTime: "2028-01-02T06:52:40Z"
        newDueTime: "2027-07-18T06:52:40Z"
        recordedTime: "2027-01-02T06:52:41Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-30T06:52:40Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:39Z"
        transition: Overdue
      observed:
        dueTime: "2027-07-18T06:52:40Z"
        recorded:
        - sha256:45695aadba65df08
      startTime: "2027-01-02T06:52:39Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:fad4aaa5-ba39-4741-a62b-ede26c4bf253:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-overridden-overdue-1-5c5b57eb
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:39Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:39Z"
    overdueTime: "2026-12-30T06:52:40Z"
    overriddenReschedule:
      dueTime: "2028-01-02T06:52:40Z"
      replaces: "2026-12-30T06:52:40Z"
      time: "2027-01-02T06:52:40Z"
    phase: Open
    previousDueTime: "2026-12-30T06:52:40Z"
    transitionTime: "2027-01-02T06:52:40Z"
    uid: fad4aaa5-ba39-4741-a62b-ede26c4bf253
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:40Z"
    generation: 3
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:40Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:41Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:41Z"
    name: renewed-overridden-overdue
    namespace: released
    uid: eba9e2b1-d9d4-4a84-a828-c58c60e04007
  spec:
    completion:
      by: admin
      dueTime: "2026-12-30T06:52:41Z"
      time: "2027-01-02T06:52:40Z"
    dueTime: "2026-12-30T07:52:41Z"
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2028-01-02T06:52:41Z"
      replaces: "2026-12-30T06:52:41Z"
      time: "2027-01-02T06:52:40Z"
    state: Completed
    title: Do renewed-overridden-overdue
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:40Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:41Z"
      message: due at 2026-12-30T07:52:41Z
      observedGeneration: 3
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:41Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:41Z"
      message: a change of spec.dueTime has dropped the due time 2028-01-02T06:52:41Z
        that a user set, so that time sends no notification; to set the next due time
        again, run `kubectl workitem -n released complete renewed-overridden-overdue
        --next 2028-01-02T06:52:41Z`; to confirm the current due time instead, reschedule
        the item to that time
      observedGeneration: 3
      reason: DueTimeChanged
      status: "True"
      type: DueTimeDropped
    - lastTransitionTime: "2027-01-02T06:52:41Z"
      message: a change of spec.dueTime has dropped the due time 2028-01-02T06:52:41Z
        that a user set, so that time sends no notification; to set the next due time
        again, run `kubectl workitem -n released complete renewed-overridden-overdue
        --next 2028-01-02T06:52:41Z`; to confirm the current due time instead, reschedule
        the item to that time
      observedGeneration: 3
      reason: DueTimeDropped
      status: "True"
      type: Degraded
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2026-12-30T06:52:41Z"
        recordedTime: "2027-01-02T06:52:40Z"
        time: "2027-01-02T06:52:40Z"
        type: Completed
      - dueTime: "2026-12-30T06:52:41Z"
        newDueTime: "2028-01-02T06:52:41Z"
        recordedTime: "2027-01-02T06:52:40Z"
        type: Rescheduled
      - dueTime: "2028-01-02T06:52:41Z"
        newDueTime: "2026-12-30T07:52:41Z"
        recordedTime: "2027-01-02T06:52:41Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-30T06:52:41Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:40Z"
        transition: Overdue
      - dueTime: "2026-12-30T07:52:41Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:41Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-30T07:52:41Z"
        recorded:
        - sha256:6a92306d7267eecd
      startTime: "2027-01-02T06:52:40Z"
    notifications:
    - deadline: 2
      idempotencyKey: work-item:eba9e2b1-d9d4-4a84-a828-c58c60e04007:status:Overdue:2:plain
      occurrence: 2
      outboxName: renewed-overridden-overdue-overdue-2-1c9ec0a4
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:41Z"
    notifyOccurrence: 2
    observedGeneration: 3
    occurrence: 2
    occurrenceTime: "2027-01-02T06:52:41Z"
    overdueTime: "2026-12-30T07:52:41Z"
    overriddenReschedule:
      dueTime: "2028-01-02T06:52:41Z"
      replaces: "2026-12-30T06:52:41Z"
      time: "2027-01-02T06:52:40Z"
    phase: Overdue
    previousDueTime: "2026-12-30T06:52:41Z"
    transitionTime: "2027-01-02T06:52:41Z"
    uid: eba9e2b1-d9d4-4a84-a828-c58c60e04007
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 3
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"accepting"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:19Z"
    name: reopened
    namespace: released
    uid: 4c438453-94ac-49e1-80d6-9162707b2760
  spec:
    dueTime: "2027-01-02T07:52:20Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do reopened
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: due at 2027-01-02T07:52:20Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - dueTime: "2027-01-02T06:51:19Z"
        recordedTime: "2027-01-02T06:52:19Z"
        type: Completed
      - dueTime: "2027-01-02T06:51:19Z"
        newDueTime: "2027-01-02T07:52:20Z"
        recordedTime: "2027-01-02T06:52:19Z"
        type: Rescheduled
      - dueTime: "2027-01-02T07:52:20Z"
        recordedTime: "2027-01-02T06:52:19Z"
        type: Reopened
      deliveries:
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: accepting
        result: Sent
        time: "2027-01-02T06:52:19Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:19Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T07:52:20Z"
      startTime: "2027-01-02T06:52:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:4c438453-94ac-49e1-80d6-9162707b2760:status:Overdue:1:accepting
      occurrence: 1
      outboxName: reopened-overdue-1-7625db73
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-02T06:52:18Z"
    - deadline: 1
      idempotencyKey: work-item:4c438453-94ac-49e1-80d6-9162707b2760:status:Overdue:1:plain
      occurrence: 1
      outboxName: reopened-overdue-1-339d4b46
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:18Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:18Z"
    overdueTime: "2027-01-02T06:51:19Z"
    phase: Open
    previousDueTime: "2027-01-02T06:51:19Z"
    transitionTime: "2027-01-02T06:52:19Z"
    uid: 4c438453-94ac-49e1-80d6-9162707b2760
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:22Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:repeatEvery: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:38Z"
    name: repeated
    namespace: released
    uid: 1aa541b3-fe4d-4c6f-81be-0012f715b134
  spec:
    dueTime: "2027-01-01T06:52:38Z"
    notify:
    - providerName: plain
    priority: Normal
    repeatEvery: 1d
    state: Active
    title: Do repeated
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: due at 2027-01-01T06:52:38Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:38Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T06:52:38Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:22Z"
        transition: Overdue
      - dueTime: "2027-01-01T06:52:38Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:38Z"
        transition: Repeated
      observed:
        dueTime: "2027-01-01T06:52:38Z"
      startTime: "2027-01-02T06:52:22Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:1aa541b3-fe4d-4c6f-81be-0012f715b134:status:Overdue:1:plain
      occurrence: 1
      outboxName: repeated-overdue-1-54549ce0
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:22Z"
    - deadline: 1
      idempotencyKey: work-item:1aa541b3-fe4d-4c6f-81be-0012f715b134:status:Repeated-1:1:plain
      occurrence: 1
      outboxName: repeated-repeated-1-1-a5b91506
      phase: Sent
      providerName: plain
      transition: Repeated
      transitionTime: "2027-01-02T06:52:38Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:22Z"
    overdueTime: "2027-01-01T06:52:38Z"
    phase: Overdue
    repeatTime: "2027-01-02T06:52:38Z"
    transitionTime: "2027-01-02T06:52:22Z"
    uid: 1aa541b3-fe4d-4c6f-81be-0012f715b134
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:41Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:41Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:42Z"
    name: rescheduled
    namespace: released
    uid: 66a1a003-cc15-4840-8227-b573d4b77049
  spec:
    dueTime: "2027-01-02T06:51:42Z"
    lastAction:
      by: admin
      dueTime: "2027-02-01T06:51:42Z"
      time: "2027-01-02T06:52:42Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2027-02-01T06:51:42Z"
      replaces: "2027-01-02T06:51:42Z"
      time: "2027-01-02T06:52:42Z"
    state: Active
    title: Do rescheduled
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:41Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:42Z"
      message: due at 2027-02-01T06:51:42Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:41Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:51:42Z"
        newDueTime: "2027-02-01T06:51:42Z"
        recordedTime: "2027-01-02T06:52:42Z"
        time: "2027-01-02T06:52:42Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-02T06:51:42Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:41Z"
        transition: Overdue
      observed:
        dueTime: "2027-02-01T06:51:42Z"
        recorded:
        - sha256:6e655679da442da0
      startTime: "2027-01-02T06:52:41Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:66a1a003-cc15-4840-8227-b573d4b77049:status:Overdue:1:plain
      occurrence: 1
      outboxName: rescheduled-overdue-1-1b09a4bb
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:41Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:41Z"
    overdueTime: "2027-01-02T06:51:42Z"
    phase: Open
    rescheduledDueTime: "2027-02-01T06:51:42Z"
    transitionTime: "2027-01-02T06:52:42Z"
    uid: 66a1a003-cc15-4840-8227-b573d4b77049
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:43Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:43Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:44Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:54Z"
    name: rescheduled-overdue
    namespace: released
    uid: a3f5084e-77e2-40ec-8752-f4e27af9a82d
  spec:
    dueTime: "2027-03-03T06:52:44Z"
    lastAction:
      by: admin
      dueTime: "2027-01-02T06:52:54Z"
      time: "2027-01-02T06:52:44Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2027-01-02T06:52:54Z"
      replaces: "2027-03-03T06:52:44Z"
      time: "2027-01-02T06:52:44Z"
    state: Active
    title: Do rescheduled-overdue
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:43Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:54Z"
      message: due at 2027-01-02T06:52:54Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:54Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-03-03T06:52:44Z"
        newDueTime: "2027-01-02T06:52:54Z"
        recordedTime: "2027-01-02T06:52:44Z"
        time: "2027-01-02T06:52:44Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-02T06:52:54Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:54Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:54Z"
        recorded:
        - sha256:a94c53aeec5dece7
      startTime: "2027-01-02T06:52:43Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:a3f5084e-77e2-40ec-8752-f4e27af9a82d:status:Overdue:1:plain
      occurrence: 1
      outboxName: rescheduled-overdue-overdue-1-ac24f8a2
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:54Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:54Z"
    overdueTime: "2027-01-02T06:52:54Z"
    phase: Overdue
    rescheduledDueTime: "2027-01-02T06:52:54Z"
    transitionTime: "2027-01-02T06:52:54Z"
    uid: a3f5084e-77e2-40ec-8752-f4e27af9a82d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:42Z"
    generation: 3
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:43Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:43Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:43Z"
    name: rescheduled-overridden
    namespace: released
    uid: 9d143a8e-a47c-4165-b491-816f422359be
  spec:
    dueTime: "2027-03-04T06:52:43Z"
    lastAction:
      by: admin
      dueTime: "2027-02-01T06:52:43Z"
      time: "2027-01-02T06:52:43Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    rescheduled:
      dueTime: "2027-02-01T06:52:43Z"
      replaces: "2027-03-03T06:52:43Z"
      time: "2027-01-02T06:52:43Z"
    state: Active
    title: Do rescheduled-overridden
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:42Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:42Z"
      message: due at 2027-03-04T06:52:43Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:42Z"
      message: no notification is due yet
      observedGeneration: 3
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:43Z"
      message: a change of spec.dueTime has dropped the due time 2027-02-01T06:52:43Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule rescheduled-overridden --to 2027-02-01T06:52:43Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 3
      reason: DueTimeChanged
      status: "True"
      type: DueTimeDropped
    - lastTransitionTime: "2027-01-02T06:52:43Z"
      message: a change of spec.dueTime has dropped the due time 2027-02-01T06:52:43Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule rescheduled-overridden --to 2027-02-01T06:52:43Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 3
      reason: DueTimeDropped
      status: "True"
      type: Degraded
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-03-03T06:52:43Z"
        newDueTime: "2027-02-01T06:52:43Z"
        recordedTime: "2027-01-02T06:52:43Z"
        time: "2027-01-02T06:52:43Z"
        type: Rescheduled
      - dueTime: "2027-02-01T06:52:43Z"
        newDueTime: "2027-03-04T06:52:43Z"
        recordedTime: "2027-01-02T06:52:43Z"
        type: Rescheduled
      observed:
        dueTime: "2027-03-04T06:52:43Z"
        recorded:
        - sha256:1fc63b918207f214
      startTime: "2027-01-02T06:52:42Z"
    observedGeneration: 3
    overriddenReschedule:
      dueTime: "2027-02-01T06:52:43Z"
      replaces: "2027-03-03T06:52:43Z"
      time: "2027-01-02T06:52:43Z"
    phase: Open
    reminderDueTime: "2027-03-04T06:52:43Z"
    reminderPreviousDueTime: "2027-02-01T06:52:43Z"
    reminderStartTime: "2027-01-02T06:52:43Z"
    transitionTime: "2027-01-02T06:52:42Z"
    uid: 9d143a8e-a47c-4165-b491-816f422359be
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:42Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:42Z"
    name: rescheduled-reminded
    namespace: released
    uid: 356c332f-1e26-41ab-a51a-804eadd3b8ab
  spec:
    dueTime: "2027-03-03T06:52:43Z"
    lastAction:
      by: admin
      dueTime: "2027-01-05T06:52:43Z"
      time: "2027-01-02T06:52:42Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    rescheduled:
      dueTime: "2027-01-05T06:52:43Z"
      replaces: "2027-03-03T06:52:43Z"
      time: "2027-01-02T06:52:42Z"
    state: Active
    title: Do rescheduled-reminded
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:42Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:42Z"
      message: due at 2027-01-05T06:52:43Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:42Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-03-03T06:52:43Z"
        newDueTime: "2027-01-05T06:52:43Z"
        recordedTime: "2027-01-02T06:52:42Z"
        time: "2027-01-02T06:52:42Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-05T06:52:43Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:42Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-05T06:52:43Z"
        recorded:
        - sha256:47a9f1533d69e47e
      startTime: "2027-01-02T06:52:42Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:356c332f-1e26-41ab-a51a-804eadd3b8ab:status:Reminder-604800-1799131963:1:plain
      occurrence: 1
      outboxName: rescheduled-reminded-reminder-604800-1799131963-1-bc70800c
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-02T06:52:42Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2027-01-05T06:52:43Z"
    reminderPreviousDueTime: "2027-03-03T06:52:43Z"
    reminderStartTime: "2027-01-02T06:52:42Z"
    rescheduledDueTime: "2027-01-05T06:52:43Z"
    transitionTime: "2027-01-02T06:52:42Z"
    uid: 356c332f-1e26-41ab-a51a-804eadd3b8ab
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:42Z"
    generation: 4
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:43Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:43Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:43Z"
    name: rescheduled-reverted
    namespace: released
    uid: 6b1636a9-5e18-445c-93df-d4df2f686425
  spec:
    dueTime: "2027-03-03T06:52:43Z"
    lastAction:
      by: admin
      dueTime: "2027-02-01T06:52:43Z"
      time: "2027-01-02T06:52:43Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    rescheduled:
      dueTime: "2027-02-01T06:52:43Z"
      replaces: "2027-03-03T06:52:43Z"
      time: "2027-01-02T06:52:43Z"
    state: Active
    title: Do rescheduled-reverted
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:42Z"
      message: the status is up to date with the spec
      observedGeneration: 4
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:42Z"
      message: due at 2027-03-03T06:52:43Z
      observedGeneration: 4
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:42Z"
      message: no notification is due yet
      observedGeneration: 4
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:43Z"
      message: a change of spec.dueTime has dropped the due time 2027-02-01T06:52:43Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule rescheduled-reverted --to 2027-02-01T06:52:43Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 4
      reason: DueTimeChanged
      status: "True"
      type: DueTimeDropped
    - lastTransitionTime: "2027-01-02T06:52:43Z"
      message: a change of spec.dueTime has dropped the due time 2027-02-01T06:52:43Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule rescheduled-reverted --to 2027-02-01T06:52:43Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 4
      reason: DueTimeDropped
      status: "True"
      type: Degraded
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-03-03T06:52:43Z"
        newDueTime: "2027-02-01T06:52:43Z"
        recordedTime: "2027-01-02T06:52:43Z"
        time: "2027-01-02T06:52:43Z"
        type: Rescheduled
      - dueTime: "2027-02-01T06:52:43Z"
        newDueTime: "2027-03-04T06:52:43Z"
        recordedTime: "2027-01-02T06:52:43Z"
        type: Rescheduled
      - dueTime: "2027-03-04T06:52:43Z"
        newDueTime: "2027-03-03T06:52:43Z"
        recordedTime: "2027-01-02T06:52:43Z"
        type: Rescheduled
      observed:
        dueTime: "2027-03-03T06:52:43Z"
        recorded:
        - sha256:1fc63b918207f214
      startTime: "2027-01-02T06:52:42Z"
    observedGeneration: 4
    overriddenReschedule:
      dueTime: "2027-02-01T06:52:43Z"
      replaces: "2027-03-03T06:52:43Z"
      time: "2027-01-02T06:52:43Z"
    phase: Open
    reminderDueTime: "2027-03-03T06:52:43Z"
    reminderPreviousDueTime: "2027-03-04T06:52:43Z"
    reminderStartTime: "2027-01-02T06:52:43Z"
    transitionTime: "2027-01-02T06:52:42Z"
    uid: 6b1636a9-5e18-445c-93df-d4df2f686425
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:03Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:acknowledgement: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-restore
      operation: Update
      time: "2027-01-02T06:52:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:04Z"
    name: restored-acknowledged
    namespace: released
    uid: b5946d74-1a93-4883-b1d5-d195cd6841bd
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-02T06:51:03Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-02T06:52:03Z"
      uid: fbfa94ba-517e-4415-8c2d-58e1119007d3
    dueTime: "2027-01-02T06:51:03Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do restored-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:02Z"
      message: due at 2027-01-02T06:51:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:02Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:03Z"
      message: acknowledged by admin
      observedGeneration: 1
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:51:03Z"
        recordedTime: "2027-01-02T06:52:03Z"
        time: "2027-01-02T06:52:03Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2027-01-02T06:51:03Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:02Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:51:03Z"
        recorded:
        - sha256:7babd667bbbceb72
      startTime: "2027-01-02T06:52:02Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:fbfa94ba-517e-4415-8c2d-58e1119007d3:status:Overdue:1:plain
      occurrence: 1
      outboxName: restored-acknowledged-overdue-1-667d1c03
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:02Z"
    overdueTime: "2027-01-02T06:51:03Z"
    phase: Overdue
    previousUIDs:
    - fbfa94ba-517e-4415-8c2d-58e1119007d3
    transitionTime: "2027-01-02T06:52:02Z"
    uid: b5946d74-1a93-4883-b1d5-d195cd6841bd
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:04Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"holding"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-restore
      operation: Update
      time: "2027-01-02T06:52:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:05Z"
    name: restored-held
    namespace: released
    uid: f4b0f526-398b-49e9-9ec5-b7753c35bd0a
  spec:
    dueTime: "2027-01-02T06:51:04Z"
    notify:
    - providerName: holding
    priority: Normal
    state: Active
    title: Do restored-held
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:03Z"
      message: due at 2027-01-02T06:51:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:03Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: the Overdue notification to holding may not have arrived (AmbiguousOutcome);
        check the receiver and `kubectl -n released describe notificationoutbox restored-held-overdue-1-1a0b3e6c`,
        and run `kubectl -n released annotate notificationoutbox restored-held-overdue-1-1a0b3e6c
        --overwrite workitem.dev/decision=Replay workitem.dev/decision-reason=checked
        workitem.dev/decision-by="$(kubectl auth whoami -o jsonpath='{.status.userInfo.username}')"`,
        with MarkSent if it has arrived; a later delivery, or acknowledging the item,
        clears this condition
      observedGeneration: 1
      reason: Held
      status: "True"
      type: Degraded
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:51:04Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2027-01-02T06:52:03Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:51:04Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2027-01-02T06:52:05Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:51:04Z"
      startTime: "2027-01-02T06:52:03Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:f4b0f526-398b-49e9-9ec5-b7753c35bd0a:status:Overdue:1:holding
      occurrence: 1
      outboxName: restored-held-overdue-1-1a0b3e6c
      phase: Held
      previousKey: work-item:bbd6bb03-bf46-481e-9f85-4ce9fbca2e88:status:Overdue:1:holding
      providerName: holding
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2027-01-02T06:52:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:03Z"
    overdueTime: "2027-01-02T06:51:04Z"
    phase: Overdue
    previousUIDs:
    - bbd6bb03-bf46-481e-9f85-4ce9fbca2e88
    transitionTime: "2027-01-02T06:52:03Z"
    uid: f4b0f526-398b-49e9-9ec5-b7753c35bd0a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:03Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"pager"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-restore
      operation: Update
      time: "2027-01-02T06:52:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:04Z"
    name: restored-incident
    namespace: released
    uid: f987a9e0-0ee6-4b15-8bbb-dd8e667dd94d
  spec:
    dueTime: "2027-01-02T06:51:03Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do restored-incident
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:02Z"
      message: due at 2027-01-02T06:51:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:02Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:51:03Z"
        providerName: pager
        result: Sent
        time: "2027-01-02T06:52:02Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:51:03Z"
      startTime: "2027-01-02T06:52:02Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:7308b397-4988-4b48-b678-8391e8b67457:status:Overdue:1:pager
      incidentKey: work-item:7308b397-4988-4b48-b678-8391e8b67457:status:Overdue:1:pager
      occurrence: 1
      outboxName: restored-incident-overdue-1-79d77112
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-02T06:52:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:02Z"
    overdueTime: "2027-01-02T06:51:03Z"
    phase: Overdue
    previousUIDs:
    - 7308b397-4988-4b48-b678-8391e8b67457
    transitionTime: "2027-01-02T06:52:02Z"
    uid: f987a9e0-0ee6-4b15-8bbb-dd8e667dd94d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:35Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"pager"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-restore
      operation: Update
      time: "2027-01-02T06:54:35Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-restore
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:35Z"
    name: restored-last
    namespace: released
    uid: b1dedaca-c28a-467a-ba11-a9d98efc2202
  spec:
    dueTime: "2027-01-02T06:51:01Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do restored-last
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: due at 2027-01-02T06:51:01Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:51:01Z"
        providerName: pager
        result: Sent
        time: "2027-01-02T06:52:01Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:51:01Z"
      startTime: "2027-01-02T06:52:01Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:39a86a04-6150-45cf-9ba5-c85ed03f3df1:status:Overdue:1:pager
      incidentKey: work-item:39a86a04-6150-45cf-9ba5-c85ed03f3df1:status:Overdue:1:pager
      occurrence: 1
      outboxName: restored-last-overdue-1-3af9e5c4
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-02T06:52:01Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:01Z"
    overdueTime: "2027-01-02T06:51:01Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:52:01Z"
    uid: 39a86a04-6150-45cf-9ba5-c85ed03f3df1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:03Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"suspended"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-restore
      operation: Update
      time: "2027-01-02T06:52:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:04Z"
    name: restored-pending
    namespace: released
    uid: ee26a280-3e73-40ec-a622-657182ab4bd8
  spec:
    dueTime: "2027-01-02T06:51:04Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do restored-pending
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:03Z"
      message: due at 2027-01-02T06:51:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:51:04Z"
      startTime: "2027-01-02T06:52:03Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ee26a280-3e73-40ec-a622-657182ab4bd8:status:Overdue:1:suspended
      occurrence: 1
      outboxName: restored-pending-overdue-1-ca46a28a
      phase: Recorded
      previousKey: work-item:977703f5-69ce-4d84-9abb-0457d4e62c80:status:Overdue:1:suspended
      providerName: suspended
      transition: Overdue
      transitionTime: "2027-01-02T06:52:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:03Z"
    overdueTime: "2027-01-02T06:51:04Z"
    phase: Overdue
    previousUIDs:
    - 977703f5-69ce-4d84-9abb-0457d4e62c80
    transitionTime: "2027-01-02T06:52:03Z"
    uid: ee26a280-3e73-40ec-a622-657182ab4bd8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"fields":{"spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"28daa592ac10"}}'
    creationTimestamp: "2027-01-02T06:53:23Z"
    generation: 1
    labels:
      workitem.dev/schedule: run-early
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
          f:labels:
            .: {}
            f:workitem.dev/schedule: {}
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:23Z"
    name: run-early-20270105t0900
    namespace: released
    uid: d0280bde-2826-46dd-b747-b87453e83cd9
  spec:
    dueTime: "2027-01-05T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:23Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:23Z"
      message: due at 2027-01-05T09:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:23Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-05T09:00:00Z"
      startTime: "2027-01-02T06:53:23Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-02T06:53:23Z"
    uid: d0280bde-2826-46dd-b747-b87453e83cd9
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"accepting"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:19Z"
    name: snoozed
    namespace: released
    uid: d1495017-8ded-46bc-97c3-b484542af150
  spec:
    dueTime: "2027-01-02T07:52:20Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do snoozed
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: due at 2027-01-02T07:52:20Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-02T06:51:19Z"
        newDueTime: "2027-01-02T07:52:20Z"
        recordedTime: "2027-01-02T06:52:19Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: accepting
        result: Sent
        time: "2027-01-02T06:52:18Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:19Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T07:52:20Z"
      startTime: "2027-01-02T06:52:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:d1495017-8ded-46bc-97c3-b484542af150:status:Overdue:1:accepting
      occurrence: 1
      outboxName: snoozed-overdue-1-adf860b2
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-02T06:52:18Z"
    - deadline: 1
      idempotencyKey: work-item:d1495017-8ded-46bc-97c3-b484542af150:status:Overdue:1:plain
      occurrence: 1
      outboxName: snoozed-overdue-1-bf5a7d4f
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:18Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:18Z"
    overdueTime: "2027-01-02T06:51:19Z"
    phase: Open
    transitionTime: "2027-01-02T06:52:19Z"
    uid: d1495017-8ded-46bc-97c3-b484542af150
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"accepting"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:22Z"
    name: snoozed-twice
    namespace: released
    uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
  spec:
    dueTime: "2027-01-02T06:52:22Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do snoozed-twice
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: due at 2027-01-02T06:52:22Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-02T06:51:19Z"
        newDueTime: "2027-01-02T06:52:22Z"
        recordedTime: "2027-01-02T06:52:19Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: accepting
        result: Sent
        time: "2027-01-02T06:52:19Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:51:19Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:19Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:52:22Z"
        providerName: accepting
        result: Sent
        time: "2027-01-02T06:52:22Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:52:22Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:52:22Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:22Z"
      startTime: "2027-01-02T06:52:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:728bf4e6-bbaf-4502-b30c-ec2cb6213cb1:status:Overdue:2:accepting
      occurrence: 2
      outboxName: snoozed-twice-overdue-2-3420c382
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-02T06:52:22Z"
    - deadline: 1
      idempotencyKey: work-item:728bf4e6-bbaf-4502-b30c-ec2cb6213cb1:status:Overdue:2:plain
      occurrence: 2
      outboxName: snoozed-twice-overdue-2-0890ab87
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-02T06:52:22Z"
    notifyOccurrence: 2
    observedGeneration: 2
    occurrence: 2
    occurrenceTime: "2027-01-02T06:52:22Z"
    overdueTime: "2027-01-02T06:52:22Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:52:22Z"
    uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"fields":{"spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/reminders":"b93ceb4ce508","spec/title":"28daa592ac10"}}'
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 2
    labels:
      workitem.dev/entry: completed
      workitem.dev/schedule: started
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
          f:labels:
            .: {}
            f:workitem.dev/entry: {}
            f:workitem.dev/schedule: {}
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:53:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:25Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:25Z"
    name: started-completed-20270105t0800
    namespace: released
    uid: c2b9349d-e884-48be-8f5c-199ae6bd84ff
  spec:
    completion:
      by: admin
      dueTime: "2027-01-05T08:00:00Z"
      time: "2027-01-02T06:53:25Z"
    dueTime: "2027-01-05T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    state: Completed
    title: Review access
  status:
    completedDueTime: "2027-01-05T08:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:25Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-02T06:53:25Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-05T08:00:00Z"
        recordedTime: "2027-01-02T06:53:25Z"
        time: "2027-01-02T06:53:25Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-05T08:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:53:23Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-05T08:00:00Z"
        recorded:
        - sha256:9cc279e81bc2793e
      startTime: "2027-01-02T06:53:22Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c2b9349d-e884-48be-8f5c-199ae6bd84ff:status:Reminder-604800-1799136000:1:plain
      occurrence: 1
      outboxName: started-completed-20270105t0800-reminder-604800-1799136000-1-d5805e66
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-02T06:53:22Z"
    observedGeneration: 2
    phase: Completed
    reminderDueTime: "2027-01-05T08:00:00Z"
    transitionTime: "2027-01-02T06:53:25Z"
    uid: c2b9349d-e884-48be-8f5c-199ae6bd84ff
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/reminders":"b93ceb4ce508","spec/title":"28daa592ac10"}}'
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    labels:
      workitem.dev/entry: open
      workitem.dev/schedule: started
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
          f:labels:
            .: {}
            f:workitem.dev/entry: {}
            f:workitem.dev/schedule: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-02T06:53:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:23Z"
    name: started-open-20270105t0800
    namespace: released
    uid: 1373f090-15f9-44e8-9937-d8b161280cdc
  spec:
    assignee: ada
    dueTime: "2027-01-05T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    state: Active
    title: Review access
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: due at 2027-01-05T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-05T08:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-02T06:53:23Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-05T08:00:00Z"
      startTime: "2027-01-02T06:53:22Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:1373f090-15f9-44e8-9937-d8b161280cdc:status:Reminder-604800-1799136000:1:plain
      occurrence: 1
      outboxName: started-open-20270105t0800-reminder-604800-1799136000-1-a80a42c8
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-02T06:53:22Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-05T08:00:00Z"
    transitionTime: "2027-01-02T06:53:22Z"
    uid: 1373f090-15f9-44e8-9937-d8b161280cdc
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"dueTime":"3786821a7f06","title":"04f5ee20f551"},"flags":{"label
        workitem.dev/import":"085154084c74","notify":"a116c9ed46d6"},"localDue":"2090-03-01
        14:00:00","timeZone":"UTC"}'
    creationTimestamp: "2027-01-02T06:52:59Z"
    generation: 1
    labels:
      workitem.dev/import: tasks
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:59Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:59Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:59Z"
    name: task-1
    namespace: released
    uid: 7f161e94-e176-48a9-a020-ab9ce65cec07
  spec:
    dueTime: "2090-03-01T14:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Rotate the signing key
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:59Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:59Z"
      message: due at 2090-03-01T14:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:59Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2090-03-01T14:00:00Z"
      startTime: "2027-01-02T06:52:59Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-02T06:52:59Z"
    uid: 7f161e94-e176-48a9-a020-ab9ce65cec07
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"63f3be0b4523","state":"22a970d2e5b1","title":"46b9ba620cc6"},"flags":{"label
        workitem.dev/import":"085154084c74","notify":"a116c9ed46d6"},"localDue":"2020-03-01
        09:00:00","localDone":"2020-02-27 09:00:00","timeZone":"UTC"}'
    creationTimestamp: "2027-01-02T06:52:59Z"
    generation: 1
    labels:
      workitem.dev/import: tasks
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels: {}
        f:spec:
          .: {}
          f:allDay: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-02T06:52:59Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:workitem.dev/last-imported: {}
          f:labels:
            f:workitem.dev/import: {}
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:52:59Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:59Z"
    name: task-2
    namespace: released
    uid: ef197601-b813-435f-b9b8-7e2a3e82f112
  spec:
    allDay: true
    completion:
      dueTime: "2020-03-01T09:00:00Z"
      note: Marked as done in the imported file
      time: "2020-02-27T09:00:00Z"
    dueTime: "2020-03-01T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    timeZone: UTC
    title: File the report
  status:
    completedDueTime: "2020-03-01T09:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:59Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:59Z"
      message: the item is completed
      observedGeneration: 1
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:59Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-02T06:52:59Z"
      message: the item is completed
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - dueTime: "2020-03-01T09:00:00Z"
        note: Marked as done in the imported file
        recordedTime: "2027-01-02T06:52:59Z"
        time: "2020-02-27T09:00:00Z"
        type: Completed
      observed:
        dueTime: "2020-03-01T09:00:00Z"
        recorded:
        - sha256:400715bd0d4063d0
      startTime: "2027-01-02T06:52:59Z"
    observedGeneration: 1
    phase: Completed
    transitionTime: "2027-01-02T06:52:59Z"
    uid: ef197601-b813-435f-b9b8-7e2a3e82f112
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:02Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"editing"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"tickets"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:07Z"
    name: tracked-acknowledged
    namespace: released
    uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-02T06:52:03Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-02T06:53:07Z"
      uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
    dueTime: "2027-01-02T06:52:03Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Active
    title: tracked-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:02Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:02Z"
      message: due at 2027-01-02T06:52:03Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:03Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:53:07Z"
      message: acknowledged by admin
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:52:03Z"
        recordedTime: "2027-01-02T06:53:07Z"
        time: "2027-01-02T06:53:07Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2027-01-02T06:52:03Z"
        providerName: tickets
        result: Sent
        time: "2027-01-02T06:53:02Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:52:03Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-02T06:53:03Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:03Z"
        recorded:
        - sha256:b78b0f8c6573a77f
      startTime: "2027-01-02T06:53:02Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:fd7ffaf0-41dc-4db1-b2d4-8be4f657491d:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-acknowledged-overdue-1-7b72a155
      phase: Sent
      providerName: tickets
      receipt: 2@b24d87fe
      transition: Overdue
      transitionTime: "2027-01-02T06:53:02Z"
    - deadline: 1
      idempotencyKey: work-item:fd7ffaf0-41dc-4db1-b2d4-8be4f657491d:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-acknowledged-overdue-1-40e361f3
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796130000.000002/#ops@1796130000.000002
      transition: Overdue
      transitionTime: "2027-01-02T06:53:02Z"
    - acknowledges: tracked-acknowledged-overdue-1-7b72a155
      deadline: 1
      idempotencyKey: work-item:fd7ffaf0-41dc-4db1-b2d4-8be4f657491d:status:Acknowledged-1:1:tickets
      occurrence: 1
      outboxName: tracked-acknowledged-acknowledged-1-1-c5e1f4d3
      phase: Sent
      providerName: tickets
      transition: Acknowledged
      transitionTime: "2027-01-02T06:53:07Z"
    - acknowledges: tracked-acknowledged-overdue-1-40e361f3
      deadline: 1
      idempotencyKey: work-item:fd7ffaf0-41dc-4db1-b2d4-8be4f657491d:status:Acknowledged-1:1:editing
      occurrence: 1
      outboxName: tracked-acknowledged-acknowledged-1-1-6d6d6a82
      phase: Sent
      providerName: editing
      transition: Acknowledged
      transitionTime: "2027-01-02T06:53:07Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:02Z"
    overdueTime: "2027-01-02T06:52:03Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:02Z"
    uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:05Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"editing"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"tickets"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:10Z"
    name: tracked-closing
    namespace: released
    uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
  spec:
    completion:
      by: admin
      dueTime: "2027-01-02T06:52:06Z"
      time: "2027-01-02T06:53:10Z"
    dueTime: "2027-01-02T06:52:06Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Completed
    title: tracked-closing
  status:
    completedDueTime: "2027-01-02T06:52:06Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:05Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:06Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:52:06Z"
        recordedTime: "2027-01-02T06:53:10Z"
        time: "2027-01-02T06:53:10Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-02T06:52:06Z"
        providerName: tickets
        result: Sent
        time: "2027-01-02T06:53:05Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:52:06Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-02T06:53:06Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:06Z"
        recorded:
        - sha256:1e3efeb30d3d9aa9
      startTime: "2027-01-02T06:53:05Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:9c64b553-840d-41a9-ba82-1cfbcb856a1e:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-closing-overdue-1-ecb96935
      phase: Sent
      providerName: tickets
      receipt: 5@b24d87fe
      transition: Overdue
      transitionTime: "2027-01-02T06:53:05Z"
    - deadline: 1
      idempotencyKey: work-item:9c64b553-840d-41a9-ba82-1cfbcb856a1e:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-closing-overdue-1-d62c1d2d
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796151600.000005/#ops@1796151600.000005
      transition: Overdue
      transitionTime: "2027-01-02T06:53:05Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:9c64b553-840d-41a9-ba82-1cfbcb856a1e:status:Cleared-1:1:tickets
      occurrence: 1
      outboxName: tracked-closing-cleared-1-1-93784fb8
      phase: Recorded
      providerName: tickets
      transition: Cleared
      transitionTime: "2027-01-02T06:53:10Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:9c64b553-840d-41a9-ba82-1cfbcb856a1e:status:Cleared-1:1:editing
      occurrence: 1
      outboxName: tracked-closing-cleared-1-1-625d6f41
      phase: Recorded
      providerName: editing
      transition: Cleared
      transitionTime: "2027-01-02T06:53:10Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:05Z"
    overdueTime: "2027-01-02T06:52:06Z"
    phase: Completed
    transitionTime: "2027-01-02T06:53:10Z"
    uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:03Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"editing"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"tickets"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:09Z"
    name: tracked-completed
    namespace: released
    uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
  spec:
    completion:
      by: admin
      dueTime: "2027-01-02T06:52:04Z"
      time: "2027-01-02T06:53:07Z"
    dueTime: "2027-01-02T06:52:04Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Completed
    title: tracked-completed
  status:
    completedDueTime: "2027-01-02T06:52:04Z"
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:03Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:07Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:04Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:53:07Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:52:04Z"
        recordedTime: "2027-01-02T06:53:07Z"
        time: "2027-01-02T06:53:07Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-02T06:52:04Z"
        providerName: tickets
        result: Sent
        time: "2027-01-02T06:53:03Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:52:04Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-02T06:53:04Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:04Z"
        recorded:
        - sha256:e5fa3aff8039714d
      startTime: "2027-01-02T06:53:03Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b72094c5-3faa-4d1c-b3fb-303d81fc69db:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-completed-overdue-1-8d2ee390
      phase: Sent
      providerName: tickets
      receipt: 3@b24d87fe
      transition: Overdue
      transitionTime: "2027-01-02T06:53:03Z"
    - deadline: 1
      idempotencyKey: work-item:b72094c5-3faa-4d1c-b3fb-303d81fc69db:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-completed-overdue-1-4694f63d
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796137200.000003/#ops@1796137200.000003
      transition: Overdue
      transitionTime: "2027-01-02T06:53:03Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:b72094c5-3faa-4d1c-b3fb-303d81fc69db:status:Cleared-1:1:tickets
      occurrence: 1
      outboxName: tracked-completed-cleared-1-1-5334d4a3
      phase: Sent
      providerName: tickets
      transition: Cleared
      transitionTime: "2027-01-02T06:53:07Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:b72094c5-3faa-4d1c-b3fb-303d81fc69db:status:Cleared-1:1:editing
      occurrence: 1
      outboxName: tracked-completed-cleared-1-1-a91853b2
      phase: Sent
      providerName: editing
      transition: Cleared
      transitionTime: "2027-01-02T06:53:07Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:03Z"
    overdueTime: "2027-01-02T06:52:04Z"
    phase: Completed
    transitionTime: "2027-01-02T06:53:07Z"
    uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:09Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"tickets"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:09Z"
    name: tracked-held
    namespace: released
    uid: 70c6d24a-4166-4c81-be6f-69dfb6652d7a
  spec:
    dueTime: "2027-01-02T06:52:10Z"
    notify:
    - providerName: tickets
    priority: Normal
    state: Active
    title: tracked-held
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:09Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:09Z"
      message: due at 2027-01-02T06:52:10Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:09Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:53:09Z"
      message: the Overdue notification to tickets may not have arrived (AmbiguousOutcome);
        check the receiver and `kubectl -n released describe notificationoutbox tracked-held-overdue-1-4c5d1389`,
        and run `kubectl -n released annotate notificationoutbox tracked-held-overdue-1-4c5d1389
        --overwrite workitem.dev/decision=Replay workitem.dev/decision-reason=checked
        workitem.dev/decision-by="$(kubectl auth whoami -o jsonpath='{.status.userInfo.username}')"`,
        with MarkSent if it has arrived; a later delivery, or acknowledging the item,
        clears this condition
      observedGeneration: 1
      reason: Held
      status: "True"
      type: Degraded
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:52:10Z"
        providerName: tickets
        reason: AmbiguousOutcome
        result: Held
        time: "2027-01-02T06:53:09Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:10Z"
      startTime: "2027-01-02T06:53:09Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:70c6d24a-4166-4c81-be6f-69dfb6652d7a:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-held-overdue-1-4c5d1389
      phase: Held
      providerName: tickets
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2027-01-02T06:53:09Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:09Z"
    overdueTime: "2027-01-02T06:52:10Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:09Z"
    uid: 70c6d24a-4166-4c81-be6f-69dfb6652d7a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:02Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"editing"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"tickets"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:02Z"
    name: tracked-open
    namespace: released
    uid: 4b6e1176-dbdc-46df-ab93-e9aa738bec14
  spec:
    dueTime: "2027-01-02T06:52:03Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Active
    title: tracked-open
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:02Z"
      message: due at 2027-01-02T06:52:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:02Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:52:03Z"
        providerName: tickets
        result: Sent
        time: "2027-01-02T06:53:02Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:52:03Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-02T06:53:02Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:52:03Z"
      startTime: "2027-01-02T06:53:02Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:4b6e1176-dbdc-46df-ab93-e9aa738bec14:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-open-overdue-1-c3d06c6c
      phase: Sent
      providerName: tickets
      receipt: 1@b24d87fe
      transition: Overdue
      transitionTime: "2027-01-02T06:53:02Z"
    - deadline: 1
      idempotencyKey: work-item:4b6e1176-dbdc-46df-ab93-e9aa738bec14:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-open-overdue-1-8ef3b319
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796122800.000001/#ops@1796122800.000001
      transition: Overdue
      transitionTime: "2027-01-02T06:53:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:02Z"
    overdueTime: "2027-01-02T06:52:03Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:02Z"
    uid: 4b6e1176-dbdc-46df-ab93-e9aa738bec14
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:10Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"editing"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"tickets"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:10Z"
    name: tracked-pending
    namespace: released
    uid: 2ec3732c-46b9-4d3d-9634-16609cd21cfd
  spec:
    dueTime: "2027-01-02T06:52:11Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Active
    title: tracked-pending
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: due at 2027-01-02T06:52:11Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:52:11Z"
      startTime: "2027-01-02T06:53:10Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:2ec3732c-46b9-4d3d-9634-16609cd21cfd:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-pending-overdue-1-65d8b7a1
      phase: Recorded
      providerName: tickets
      transition: Overdue
      transitionTime: "2027-01-02T06:53:10Z"
    - deadline: 1
      idempotencyKey: work-item:2ec3732c-46b9-4d3d-9634-16609cd21cfd:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-pending-overdue-1-37dad0e8
      phase: Recorded
      providerName: editing
      transition: Overdue
      transitionTime: "2027-01-02T06:53:10Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:10Z"
    overdueTime: "2027-01-02T06:52:11Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:53:10Z"
    uid: 2ec3732c-46b9-4d3d-9634-16609cd21cfd
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:53:04Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"editing"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"tickets"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:53:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-02T06:53:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:53:08Z"
    name: tracked-renewed
    namespace: released
    uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
  spec:
    completion:
      by: admin
      dueTime: "2027-01-02T06:52:05Z"
      time: "2027-01-02T06:53:07Z"
    dueTime: "2027-01-02T06:52:05Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    rescheduled:
      dueTime: "2028-01-02T06:52:05Z"
      replaces: "2027-01-02T06:52:05Z"
      time: "2027-01-02T06:53:07Z"
    state: Completed
    title: tracked-renewed
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:04Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:07Z"
      message: due at 2028-01-02T06:52:05Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:53:05Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2027-01-02T06:52:05Z"
        recordedTime: "2027-01-02T06:53:07Z"
        time: "2027-01-02T06:53:07Z"
        type: Completed
      - dueTime: "2027-01-02T06:52:05Z"
        newDueTime: "2028-01-02T06:52:05Z"
        recordedTime: "2027-01-02T06:53:07Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-02T06:52:05Z"
        providerName: tickets
        result: Sent
        time: "2027-01-02T06:53:04Z"
        transition: Overdue
      - dueTime: "2027-01-02T06:52:05Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-02T06:53:05Z"
        transition: Overdue
      observed:
        dueTime: "2028-01-02T06:52:05Z"
        recorded:
        - sha256:92e3cd73a6019316
      startTime: "2027-01-02T06:53:04Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:bbe8873c-b818-4da2-9bcc-9ae09d64cb0f:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-renewed-overdue-1-4c63f816
      phase: Sent
      providerName: tickets
      receipt: 4@b24d87fe
      transition: Overdue
      transitionTime: "2027-01-02T06:53:04Z"
    - deadline: 1
      idempotencyKey: work-item:bbe8873c-b818-4da2-9bcc-9ae09d64cb0f:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-renewed-overdue-1-9ae7c960
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796144400.000004/#ops@1796144400.000004
      transition: Overdue
      transitionTime: "2027-01-02T06:53:04Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:bbe8873c-b818-4da2-9bcc-9ae09d64cb0f:status:Cleared-1:1:tickets
      occurrence: 1
      outboxName: tracked-renewed-cleared-1-1-371274fe
      phase: Sent
      providerName: tickets
      transition: Cleared
      transitionTime: "2027-01-02T06:53:07Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:bbe8873c-b818-4da2-9bcc-9ae09d64cb0f:status:Cleared-1:1:editing
      occurrence: 1
      outboxName: tracked-renewed-cleared-1-1-1b39dd16
      phase: Sent
      providerName: editing
      transition: Cleared
      transitionTime: "2027-01-02T06:53:07Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-02T06:53:04Z"
    overdueTime: "2027-01-02T06:52:05Z"
    phase: Open
    previousDueTime: "2027-01-02T06:52:05Z"
    rescheduledDueTime: "2028-01-02T06:52:05Z"
    transitionTime: "2027-01-02T06:53:07Z"
    uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:notify:
            .: {}
            k:{"providerName":"accepting"}:
              .: {}
              f:providerName: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:18Z"
    name: undated
    namespace: released
    uid: bab2f335-0cc2-4f91-9d0d-930e55eee1b5
  spec:
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do undated
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the item has no dueTime
      observedGeneration: 1
      reason: NoDueTime
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      startTime: "2027-01-02T06:52:18Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-02T06:52:18Z"
    uid: bab2f335-0cc2-4f91-9d0d-930e55eee1b5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:52:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:52:18Z"
    name: unheard
    namespace: released
    uid: 6bbb0a00-e9d8-4e60-952c-fca1b1e2f2d0
  spec:
    dueTime: "2027-01-02T06:51:19Z"
    priority: Normal
    state: Active
    title: Do unheard
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: due at 2027-01-02T06:51:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: spec.notify and spec.escalations list no providers
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:51:19Z"
      startTime: "2027-01-02T06:52:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:52:18Z"
    overdueTime: "2027-01-02T06:51:19Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    uid: 6bbb0a00-e9d8-4e60-952c-fca1b1e2f2d0
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"failing"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:18Z"
    name: waits-for-failing
    namespace: released
    uid: fed2dc95-7c48-4657-8887-37c8a366a0ab
  spec:
    dueTime: "2027-01-02T06:53:19Z"
    notify:
    - providerName: failing
    priority: Normal
    state: Active
    title: Do waits-for-failing
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: due at 2027-01-02T06:53:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:53:19Z"
      startTime: "2027-01-02T06:54:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:fed2dc95-7c48-4657-8887-37c8a366a0ab:status:Overdue:1:failing
      occurrence: 1
      outboxName: waits-for-failing-overdue-1-795372a2
      phase: Recorded
      providerName: failing
      transition: Overdue
      transitionTime: "2027-01-02T06:54:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:18Z"
    overdueTime: "2027-01-02T06:53:19Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    uid: fed2dc95-7c48-4657-8887-37c8a366a0ab
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"gone"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:19Z"
    name: waits-for-gone
    namespace: released
    uid: e45bcf91-0eb5-4a1a-bcba-5badbe5f5589
  spec:
    dueTime: "2027-01-02T06:53:19Z"
    notify:
    - providerName: gone
    priority: Normal
    state: Active
    title: Do waits-for-gone
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: due at 2027-01-02T06:53:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:53:19Z"
      startTime: "2027-01-02T06:54:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:e45bcf91-0eb5-4a1a-bcba-5badbe5f5589:status:Overdue:1:gone
      occurrence: 1
      outboxName: waits-for-gone-overdue-1-b53a636a
      phase: Recorded
      providerName: gone
      transition: Overdue
      transitionTime: "2027-01-02T06:54:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:18Z"
    overdueTime: "2027-01-02T06:53:19Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    uid: e45bcf91-0eb5-4a1a-bcba-5badbe5f5589
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"gone"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:19Z"
    name: waits-for-gone-too
    namespace: released
    uid: 611e4b8f-cbfb-41ba-bb98-9b87eee510cd
  spec:
    dueTime: "2027-01-02T06:53:20Z"
    notify:
    - providerName: gone
    priority: Normal
    state: Active
    title: Do waits-for-gone-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: due at 2027-01-02T06:53:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:53:20Z"
      startTime: "2027-01-02T06:54:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:611e4b8f-cbfb-41ba-bb98-9b87eee510cd:status:Overdue:1:gone
      occurrence: 1
      outboxName: waits-for-gone-too-overdue-1-f8d2241b
      phase: Recorded
      providerName: gone
      transition: Overdue
      transitionTime: "2027-01-02T06:54:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:19Z"
    overdueTime: "2027-01-02T06:53:20Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    uid: 611e4b8f-cbfb-41ba-bb98-9b87eee510cd
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"holding"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:18Z"
    name: waits-for-holding
    namespace: released
    uid: 9abe77a5-20a5-43fa-9fbb-71d271a313bb
  spec:
    dueTime: "2027-01-02T06:53:19Z"
    notify:
    - providerName: holding
    priority: Normal
    state: Active
    title: Do waits-for-holding
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: due at 2027-01-02T06:53:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the Overdue notification to holding may not have arrived (AmbiguousOutcome);
        check the receiver and `kubectl -n released describe notificationoutbox waits-for-holding-overdue-1-5f110fab`,
        and run `kubectl -n released annotate notificationoutbox waits-for-holding-overdue-1-5f110fab
        --overwrite workitem.dev/decision=Replay workitem.dev/decision-reason=checked
        workitem.dev/decision-by="$(kubectl auth whoami -o jsonpath='{.status.userInfo.username}')"`,
        with MarkSent if it has arrived; a later delivery, or acknowledging the item,
        clears this condition
      observedGeneration: 1
      reason: Held
      status: "True"
      type: Degraded
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:53:19Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2027-01-02T06:54:18Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:53:19Z"
      startTime: "2027-01-02T06:54:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:9abe77a5-20a5-43fa-9fbb-71d271a313bb:status:Overdue:1:holding
      occurrence: 1
      outboxName: waits-for-holding-overdue-1-5f110fab
      phase: Held
      providerName: holding
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2027-01-02T06:54:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:18Z"
    overdueTime: "2027-01-02T06:53:19Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    uid: 9abe77a5-20a5-43fa-9fbb-71d271a313bb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"limited"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:18Z"
    name: waits-for-limited
    namespace: released
    uid: f8caf0c2-801e-461b-a7c5-e6b786a0f095
  spec:
    dueTime: "2027-01-02T06:53:19Z"
    notify:
    - providerName: limited
    priority: Normal
    state: Active
    title: Do waits-for-limited
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: due at 2027-01-02T06:53:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:53:19Z"
      startTime: "2027-01-02T06:54:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:f8caf0c2-801e-461b-a7c5-e6b786a0f095:status:Overdue:1:limited
      occurrence: 1
      outboxName: waits-for-limited-overdue-1-d4f99ce4
      phase: Recorded
      providerName: limited
      transition: Overdue
      transitionTime: "2027-01-02T06:54:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:18Z"
    overdueTime: "2027-01-02T06:53:19Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    uid: f8caf0c2-801e-461b-a7c5-e6b786a0f095
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"missing"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:24Z"
    name: waits-for-missing
    namespace: released
    uid: 9c71463b-f0f0-40f5-8a0e-0b65f602fa2f
  spec:
    dueTime: "2027-01-02T06:53:20Z"
    notify:
    - providerName: missing
    priority: Normal
    state: Active
    title: Do waits-for-missing
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: 'waiting for the NotificationProvider to be created: missing'
      observedGeneration: 1
      reason: ProviderNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: 'waiting for the NotificationProvider to be created: missing'
      observedGeneration: 1
      reason: ProviderNotFound
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: due at 2027-01-02T06:53:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:54:24Z"
      message: 'NotificationProvider not found: missing; create it to send the pending
        notifications, or fix the provider name in the WorkItem'
      observedGeneration: 1
      reason: NotTold
      status: "True"
      type: ProviderMissing
    - lastTransitionTime: "2027-01-02T06:54:24Z"
      message: 'NotificationProvider not found: missing; create it to send the pending
        notifications, or fix the provider name in the WorkItem'
      observedGeneration: 1
      reason: ProviderNotFound
      status: "True"
      type: Degraded
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:53:20Z"
      startTime: "2027-01-02T06:54:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:9c71463b-f0f0-40f5-8a0e-0b65f602fa2f:status:Overdue:1:missing
      occurrence: 1
      outboxName: waits-for-missing-overdue-1-8b128924
      phase: Recorded
      providerName: missing
      transition: Overdue
      transitionTime: "2027-01-02T06:54:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:19Z"
    overdueTime: "2027-01-02T06:53:20Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    uid: 9c71463b-f0f0-40f5-8a0e-0b65f602fa2f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"not-found"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:18Z"
    name: waits-for-not-found
    namespace: released
    uid: a7c68148-88ba-4979-97d6-355ae9e79c7f
  spec:
    dueTime: "2027-01-02T06:53:19Z"
    notify:
    - providerName: not-found
    priority: Normal
    state: Active
    title: Do waits-for-not-found
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: due at 2027-01-02T06:53:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:53:19Z"
      startTime: "2027-01-02T06:54:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:a7c68148-88ba-4979-97d6-355ae9e79c7f:status:Overdue:1:not-found
      occurrence: 1
      outboxName: waits-for-not-found-overdue-1-4fe26d35
      phase: Recorded
      providerName: not-found
      transition: Overdue
      transitionTime: "2027-01-02T06:54:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:18Z"
    overdueTime: "2027-01-02T06:53:19Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    uid: a7c68148-88ba-4979-97d6-355ae9e79c7f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"not-found"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:19Z"
    name: waits-for-not-found-too
    namespace: released
    uid: 3ba9fc37-4a90-49d5-8323-849ae87bc34b
  spec:
    dueTime: "2027-01-02T06:53:20Z"
    notify:
    - providerName: not-found
    priority: Normal
    state: Active
    title: Do waits-for-not-found-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: due at 2027-01-02T06:53:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:53:20Z"
      startTime: "2027-01-02T06:54:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:3ba9fc37-4a90-49d5-8323-849ae87bc34b:status:Overdue:1:not-found
      occurrence: 1
      outboxName: waits-for-not-found-too-overdue-1-01fee2f5
      phase: Recorded
      providerName: not-found
      transition: Overdue
      transitionTime: "2027-01-02T06:54:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:19Z"
    overdueTime: "2027-01-02T06:53:20Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    uid: 3ba9fc37-4a90-49d5-8323-849ae87bc34b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"refusing"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:23Z"
    name: waits-for-refusing
    namespace: released
    uid: 51b574b1-e317-4e8c-b942-e1062eb86790
  spec:
    dueTime: "2027-01-02T06:53:19Z"
    notify:
    - providerName: refusing
    priority: Normal
    state: Active
    title: Do waits-for-refusing
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: due at 2027-01-02T06:53:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-02T06:54:23Z"
      message: the Overdue notification to refusing failed (Refused); fix the cause
        that `kubectl -n released describe notificationoutbox waits-for-refusing-overdue-1-ca0d393d`
        shows, and run `kubectl -n released annotate notificationoutbox waits-for-refusing-overdue-1-ca0d393d
        --overwrite workitem.dev/decision=Replay workitem.dev/decision-reason=checked
        workitem.dev/decision-by="$(kubectl auth whoami -o jsonpath='{.status.userInfo.username}')"`;
        a later delivery, or acknowledging the item, clears this condition
      observedGeneration: 1
      reason: DeadLettered
      status: "True"
      type: Degraded
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-02T06:53:19Z"
        providerName: refusing
        reason: Refused
        result: DeadLettered
        time: "2027-01-02T06:54:23Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-02T06:53:19Z"
      startTime: "2027-01-02T06:54:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:51b574b1-e317-4e8c-b942-e1062eb86790:status:Overdue:1:refusing
      occurrence: 1
      outboxName: waits-for-refusing-overdue-1-ca0d393d
      phase: DeadLettered
      providerName: refusing
      reason: Refused
      transition: Overdue
      transitionTime: "2027-01-02T06:54:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:18Z"
    overdueTime: "2027-01-02T06:53:19Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    uid: 51b574b1-e317-4e8c-b942-e1062eb86790
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"silent"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:18Z"
    name: waits-for-silent
    namespace: released
    uid: 251a6053-e130-499a-830a-da2989f23b63
  spec:
    dueTime: "2027-01-02T06:53:19Z"
    notify:
    - providerName: silent
    priority: Normal
    state: Active
    title: Do waits-for-silent
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: due at 2027-01-02T06:53:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:53:19Z"
      startTime: "2027-01-02T06:54:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:251a6053-e130-499a-830a-da2989f23b63:status:Overdue:1:silent
      occurrence: 1
      outboxName: waits-for-silent-overdue-1-a2f4764d
      phase: Recorded
      providerName: silent
      transition: Overdue
      transitionTime: "2027-01-02T06:54:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:18Z"
    overdueTime: "2027-01-02T06:53:19Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    uid: 251a6053-e130-499a-830a-da2989f23b63
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"silent"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:19Z"
    name: waits-for-silent-too
    namespace: released
    uid: 8e9d106a-caf4-4a9c-8916-d4853dd5a911
  spec:
    dueTime: "2027-01-02T06:53:20Z"
    notify:
    - providerName: silent
    priority: Normal
    state: Active
    title: Do waits-for-silent-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: due at 2027-01-02T06:53:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:53:20Z"
      startTime: "2027-01-02T06:54:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:8e9d106a-caf4-4a9c-8916-d4853dd5a911:status:Overdue:1:silent
      occurrence: 1
      outboxName: waits-for-silent-too-overdue-1-dffb2003
      phase: Recorded
      providerName: silent
      transition: Overdue
      transitionTime: "2027-01-02T06:54:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:19Z"
    overdueTime: "2027-01-02T06:53:20Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    uid: 8e9d106a-caf4-4a9c-8916-d4853dd5a911
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"suspended"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:19Z"
    name: waits-for-suspended
    namespace: released
    uid: 324a9b47-2a2e-4f82-b468-0586f415d29a
  spec:
    dueTime: "2027-01-02T06:53:20Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do waits-for-suspended
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: due at 2027-01-02T06:53:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:53:20Z"
      startTime: "2027-01-02T06:54:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:324a9b47-2a2e-4f82-b468-0586f415d29a:status:Overdue:1:suspended
      occurrence: 1
      outboxName: waits-for-suspended-overdue-1-351dcaff
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2027-01-02T06:54:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:19Z"
    overdueTime: "2027-01-02T06:53:20Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    uid: 324a9b47-2a2e-4f82-b468-0586f415d29a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"suspended"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:19Z"
    name: waits-for-suspended-too
    namespace: released
    uid: 49f980e1-c148-41fb-93fd-a8f5e0632eef
  spec:
    dueTime: "2027-01-02T06:53:20Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do waits-for-suspended-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: due at 2027-01-02T06:53:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:53:20Z"
      startTime: "2027-01-02T06:54:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:49f980e1-c148-41fb-93fd-a8f5e0632eef:status:Overdue:1:suspended
      occurrence: 1
      outboxName: waits-for-suspended-too-overdue-1-fcecc7d6
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2027-01-02T06:54:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:19Z"
    overdueTime: "2027-01-02T06:53:20Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    uid: 49f980e1-c148-41fb-93fd-a8f5e0632eef
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"unauthorized"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:18Z"
    name: waits-for-unauthorized
    namespace: released
    uid: 0912d1f6-fa3b-4a37-b9b7-113bfea9a530
  spec:
    dueTime: "2027-01-02T06:53:19Z"
    notify:
    - providerName: unauthorized
    priority: Normal
    state: Active
    title: Do waits-for-unauthorized
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: due at 2027-01-02T06:53:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:53:19Z"
      startTime: "2027-01-02T06:54:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:0912d1f6-fa3b-4a37-b9b7-113bfea9a530:status:Overdue:1:unauthorized
      occurrence: 1
      outboxName: waits-for-unauthorized-overdue-1-5261c42e
      phase: Recorded
      providerName: unauthorized
      transition: Overdue
      transitionTime: "2027-01-02T06:54:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:18Z"
    overdueTime: "2027-01-02T06:53:19Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    uid: 0912d1f6-fa3b-4a37-b9b7-113bfea9a530
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"unauthorized"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: pin-upgrade3.test
      operation: Update
      time: "2027-01-02T06:54:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-02T06:54:19Z"
    name: waits-for-unauthorized-too
    namespace: released
    uid: 44c6fcac-a275-4ac6-8cb1-35bfd70eec78
  spec:
    dueTime: "2027-01-02T06:53:20Z"
    notify:
    - providerName: unauthorized
    priority: Normal
    state: Active
    title: Do waits-for-unauthorized-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: due at 2027-01-02T06:53:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-02T06:53:20Z"
      startTime: "2027-01-02T06:54:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:44c6fcac-a275-4ac6-8cb1-35bfd70eec78:status:Overdue:1:unauthorized
      occurrence: 1
      outboxName: waits-for-unauthorized-too-overdue-1-156351a3
      phase: Recorded
      providerName: unauthorized
      transition: Overdue
      transitionTime: "2027-01-02T06:54:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-02T06:54:19Z"
    overdueTime: "2027-01-02T06:53:20Z"
    phase: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    uid: 44c6fcac-a275-4ac6-8cb1-35bfd70eec78
