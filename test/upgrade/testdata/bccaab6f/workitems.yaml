- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:26Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:26Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:31Z"
    name: abandoned
    namespace: released
    uid: 2e41ecc1-964e-4436-86e1-46eafac5c0b8
  spec:
    dueTime: "2027-01-09T17:33:27Z"
    notify:
    - providerName: rejecting
    priority: Normal
    state: Active
    title: Do abandoned
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:26Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:26Z"
      message: due at 2027-01-09T17:33:27Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:26Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:27Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:33:27Z"
        providerName: rejecting
        reason: Refused
        result: DeadLettered
        time: "2027-01-09T17:34:31Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:33:27Z"
        title: Do abandoned
      startTime: "2027-01-09T17:34:26Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:2e41ecc1-964e-4436-86e1-46eafac5c0b8:status:Overdue:1:rejecting
      occurrence: 1
      outboxName: abandoned-overdue-1-34b8f4ed
      phase: Superseded
      providerName: rejecting
      reason: Abandoned
      transition: Overdue
      transitionTime: "2027-01-09T17:34:26Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:26Z"
    overdueTime: "2027-01-09T17:33:27Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:26Z"
    uid: 2e41ecc1-964e-4436-86e1-46eafac5c0b8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:00Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:assignee: {}
          f:lastAction: {}
          f:recentActions: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:34:32Z"
    name: assigned-unseen
    namespace: released
    uid: c436d943-e27d-4aab-9a83-d72b091a4efb
  spec:
    assignee: bob
    dueTime: "2027-02-08T17:32:01Z"
    lastAction:
      assignee: bob
      by: admin
      dueTime: "2027-02-08T17:32:01Z"
      time: "2027-01-09T17:34:32Z"
      type: Assigned
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - assignee: bob
      by: admin
      dueTime: "2027-02-08T17:32:01Z"
      number: 1
      time: "2027-01-09T17:34:32Z"
      type: Assigned
    state: Active
    title: Do assigned-unseen
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: due at 2027-02-08T17:32:01Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-02-08T17:32:01Z"
    history:
      observed:
        dueTime: "2027-02-08T17:32:01Z"
        title: Do assigned-unseen
      startTime: "2027-01-09T17:32:01Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-09T17:32:01Z"
    uid: c436d943-e27d-4aab-9a83-d72b091a4efb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/added-by: oidc:editor@example.com
      workitem.dev/edit-time: "2027-01-09T17:32:50Z"
      workitem.dev/edited-by: oidc:editor@example.com
    creationTimestamp: "2027-01-09T17:32:50Z"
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
      time: "2027-01-09T17:32:50Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:rescheduled: {}
      manager: workitem-answers
      operation: Update
      time: "2027-01-09T17:32:50Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:50Z"
    name: board-edited-dd59477041e3
    namespace: released
    uid: 9e4d69c0-9b2c-4cee-94d7-600b0a6311ed
  spec:
    allDay: true
    assignee: ada@example.com
    dueTime: "2027-04-19T09:00:00Z"
    lastAction:
      by: oidc:editor@example.com
      dueTime: "2027-07-28T09:00:00Z"
      time: "2027-01-09T17:32:50Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: oidc:editor@example.com
      dueTime: "2027-04-19T09:00:00Z"
      note: 'Title: “Board edited” → “Edited by a user”'
      number: 1
      submission: 3afa40e9d72c4f2b
      time: "2027-01-09T17:32:50Z"
      type: Edited
    - by: oidc:editor@example.com
      dueTime: "2027-04-19T09:00:00Z"
      newDueTime: "2027-07-28T09:00:00Z"
      number: 2
      submission: 3afa40e9d72c4f2b
      time: "2027-01-09T17:32:50Z"
      type: Rescheduled
    renewal:
      every: 1y
      timeZone: Etc/UTC
    rescheduled:
      dueTime: "2027-07-28T09:00:00Z"
      replaces: "2027-04-19T09:00:00Z"
      time: "2027-01-09T17:32:50Z"
    state: Active
    timeZone: Etc/UTC
    title: Edited by a user
  status:
    assignee: ada@example.com
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:50Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:50Z"
      message: due at 2027-07-28T09:00:00Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:50Z"
      message: no notification is due yet
      observedGeneration: 3
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-07-28"
    history:
      actions:
      - by: oidc:editor@example.com
        dueTime: "2027-04-19T09:00:00Z"
        note: 'Title: “Board edited” → “Edited by a user”'
        recordedTime: "2027-01-09T17:32:50Z"
        time: "2027-01-09T17:32:50Z"
        type: Edited
      - by: oidc:editor@example.com
        dueTime: "2027-04-19T09:00:00Z"
        newDueTime: "2027-07-28T09:00:00Z"
        recordedTime: "2027-01-09T17:32:50Z"
        time: "2027-01-09T17:32:50Z"
        type: Rescheduled
      observed:
        actionNumber: 2
        dueTime: "2027-07-28T09:00:00Z"
        recorded:
        - sha256:8f737ca09c07732e
        title: Edited by a user
      startTime: "2027-01-09T17:32:50Z"
    observedGeneration: 3
    phase: Open
    rescheduledDueTime: "2027-07-28T09:00:00Z"
    rescheduledTimeZone: Etc/UTC
    transitionTime: "2027-01-09T17:32:50Z"
    uid: 9e4d69c0-9b2c-4cee-94d7-600b0a6311ed
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/added-by: oidc:editor@example.com
    creationTimestamp: "2027-01-09T17:32:50Z"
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
      time: "2027-01-09T17:32:50Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:50Z"
    name: board-open-5dc7682dfa74
    namespace: released
    uid: b18373e5-2544-4da3-b6d7-ba6512bf844a
  spec:
    allDay: true
    assignee: ada@example.com
    dueTime: "2027-04-19T09:00:00Z"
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
    - lastTransitionTime: "2027-01-09T17:32:50Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:50Z"
      message: due at 2027-04-19T09:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:50Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-04-19"
    history:
      observed:
        dueTime: "2027-04-19T09:00:00Z"
        title: Board open
      startTime: "2027-01-09T17:32:50Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-09T17:32:50Z"
    uid: b18373e5-2544-4da3-b6d7-ba6512bf844a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/added-by: oidc:editor@example.com
    creationTimestamp: "2027-01-09T17:32:50Z"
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
      time: "2027-01-09T17:32:50Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:50Z"
    name: board-overdue-19b1c6f65b21
    namespace: released
    uid: 245e9192-9b57-4589-bf6c-b0664aacecb9
  spec:
    allDay: true
    assignee: ada@example.com
    dueTime: "2027-01-06T09:00:00Z"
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
    - lastTransitionTime: "2027-01-09T17:32:50Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:50Z"
      message: due at 2027-01-06T09:00:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:50Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-06"
    history:
      deliveries:
      - dueTime: "2027-01-06T09:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:50Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-06T09:00:00Z"
        title: Board overdue
      startTime: "2027-01-09T17:32:50Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:245e9192-9b57-4589-bf6c-b0664aacecb9:status:Overdue:1:plain
      occurrence: 1
      outboxName: board-overdue-19b1c6f65b21-overdue-1-95c4709c
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:50Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:50Z"
    overdueTime: "2027-01-06T09:00:00Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:32:50Z"
    uid: 245e9192-9b57-4589-bf6c-b0664aacecb9
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:17Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:17Z"
    name: cancelled
    namespace: released
    uid: 36580a25-1281-4541-9197-84190854b95a
  spec:
    dueTime: "2027-01-09T17:31:16Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Cancelled
    title: Do cancelled
  status:
    cancelledDueTime: "2027-01-09T17:31:16Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:17Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:17Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T17:31:16Z"
    history:
      actions:
      - dueTime: "2027-01-09T17:31:16Z"
        recordedTime: "2027-01-09T17:32:17Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: accepting
        result: Sent
        time: "2027-01-09T17:32:16Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:16Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:31:16Z"
        title: Do cancelled
      startTime: "2027-01-09T17:32:15Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:36580a25-1281-4541-9197-84190854b95a:status:Overdue:1:accepting
      occurrence: 1
      outboxName: cancelled-overdue-1-a482b07a
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-09T17:32:15Z"
    - deadline: 1
      idempotencyKey: work-item:36580a25-1281-4541-9197-84190854b95a:status:Overdue:1:plain
      occurrence: 1
      outboxName: cancelled-overdue-1-04476ccf
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:15Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:15Z"
    overdueTime: "2027-01-09T17:31:16Z"
    phase: Cancelled
    transitionTime: "2027-01-09T17:32:17Z"
    uid: 36580a25-1281-4541-9197-84190854b95a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:18Z"
    name: channels-pending
    namespace: released
    uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
  spec:
    dueTime: "2027-01-09T17:32:19Z"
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
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: due at 2027-01-09T17:32:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:18Z"
      message: the Overdue notification to slack is due but has not been delivered;
        fix the cause that `kubectl -n released describe notificationoutbox channels-pending-overdue-1-0d43eafb`
        or `kubectl -n released describe notificationproviders.workitem.dev slack`
        shows, such as a wrong token or spec.suspend, and it is sent automatically
      observedGeneration: 1
      reason: NotDelivered
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:32:19Z"
    history:
      observed:
        dueTime: "2027-01-09T17:32:19Z"
        title: Do channels-pending
      startTime: "2027-01-09T17:33:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:d875474f-4066-4cbf-bbf8-223b1d0f3d4d:status:Overdue:1:slack
      occurrence: 1
      outboxName: channels-pending-overdue-1-0d43eafb
      phase: Pending
      problem: Stalled
      providerName: slack
      transition: Overdue
      transitionTime: "2027-01-09T17:33:18Z"
    - deadline: 1
      idempotencyKey: work-item:d875474f-4066-4cbf-bbf8-223b1d0f3d4d:status:Overdue:1:teams
      occurrence: 1
      outboxName: channels-pending-overdue-1-ead2aa08
      phase: Pending
      providerName: teams
      transition: Overdue
      transitionTime: "2027-01-09T17:33:18Z"
    - deadline: 1
      idempotencyKey: work-item:d875474f-4066-4cbf-bbf8-223b1d0f3d4d:status:Overdue:1:pager
      incidentKey: work-item:d875474f-4066-4cbf-bbf8-223b1d0f3d4d:status:Overdue:1:pager
      occurrence: 1
      outboxName: channels-pending-overdue-1-3a3d6438
      phase: Pending
      providerName: pager
      transition: Overdue
      transitionTime: "2027-01-09T17:33:18Z"
    - deadline: 1
      idempotencyKey: work-item:d875474f-4066-4cbf-bbf8-223b1d0f3d4d:status:Overdue:1:mail
      occurrence: 1
      outboxName: channels-pending-overdue-1-3c08f89c
      phase: Pending
      providerName: mail
      transition: Overdue
      transitionTime: "2027-01-09T17:33:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:18Z"
    overdueTime: "2027-01-09T17:32:19Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:18Z"
    uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:13Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:13Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:14Z"
    name: channels-sent
    namespace: released
    uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
  spec:
    dueTime: "2027-01-09T17:32:14Z"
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
    - lastTransitionTime: "2027-01-09T17:33:13Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:13Z"
      message: due at 2027-01-09T17:32:14Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:14Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:32:14Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:32:14Z"
        providerName: slack
        result: Sent
        time: "2027-01-09T17:33:13Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:32:14Z"
        providerName: teams
        result: Sent
        time: "2027-01-09T17:33:13Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:32:14Z"
        providerName: pager
        result: Sent
        time: "2027-01-09T17:33:14Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:32:14Z"
        providerName: mail
        recipient: ada@example.com, bob@example.com
        result: Sent
        time: "2027-01-09T17:33:13Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:32:14Z"
        title: Do channels-sent
      startTime: "2027-01-09T17:33:13Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:bf01b8bb-53a1-4885-98ac-ed00296c11fb:status:Overdue:1:slack
      occurrence: 1
      outboxName: channels-sent-overdue-1-6e5db4da
      phase: Sent
      providerName: slack
      transition: Overdue
      transitionTime: "2027-01-09T17:33:13Z"
    - deadline: 1
      idempotencyKey: work-item:bf01b8bb-53a1-4885-98ac-ed00296c11fb:status:Overdue:1:teams
      occurrence: 1
      outboxName: channels-sent-overdue-1-afb09edf
      phase: Sent
      providerName: teams
      transition: Overdue
      transitionTime: "2027-01-09T17:33:13Z"
    - deadline: 1
      idempotencyKey: work-item:bf01b8bb-53a1-4885-98ac-ed00296c11fb:status:Overdue:1:pager
      incidentKey: work-item:bf01b8bb-53a1-4885-98ac-ed00296c11fb:status:Overdue:1:pager
      occurrence: 1
      outboxName: channels-sent-overdue-1-7831040b
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-09T17:33:13Z"
    - deadline: 1
      idempotencyKey: work-item:bf01b8bb-53a1-4885-98ac-ed00296c11fb:status:Overdue:1:mail
      occurrence: 1
      outboxName: channels-sent-overdue-1-d8ec6e6c
      phase: Sent
      providerName: mail
      transition: Overdue
      transitionTime: "2027-01-09T17:33:13Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:13Z"
    overdueTime: "2027-01-09T17:32:14Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:13Z"
    uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"c7f52598ff92"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"c7f52598ff92"}}'
      workitem.dev/object: cm-acknowledged
      workitem.dev/object-date: "2027-01-09T16:32:05Z"
    creationTimestamp: "2027-01-09T17:32:05Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 04448b3c-21e2-49f0-a961-8b385e43f3b7
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
          f:recentActions: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:05Z"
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
      time: "2027-01-09T17:32:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:05Z"
    name: cm-acknowledged-2027-01-09-2119a36c
    namespace: released
    uid: c1ee1ada-31e4-4094-9caf-185fcec50a3a
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-09T16:32:05Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-09T17:32:05Z"
      uid: c1ee1ada-31e4-4094-9caf-185fcec50a3a
      until: "2027-01-10T17:32:05Z"
    assignee: ada
    dueTime: "2027-01-09T16:32:05Z"
    notify:
    - providerName: tracker
    priority: High
    recentActions:
    - by: admin
      dueTime: "2027-01-09T16:32:05Z"
      number: 1
      time: "2027-01-09T17:32:05Z"
      type: Acknowledged
      until: "2027-01-10T17:32:05Z"
    reminders:
    - before: 7d
    state: Active
    title: Renew cm-acknowledged
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: due at 2027-01-09T16:32:05Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: acknowledged by admin until 2027-01-10T17:32:05Z
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    due: "2027-01-09T16:32:05Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T16:32:05Z"
        recordedTime: "2027-01-09T17:32:05Z"
        time: "2027-01-09T17:32:05Z"
        type: Acknowledged
        until: "2027-01-10T17:32:05Z"
      deliveries:
      - dueTime: "2027-01-09T16:32:05Z"
        providerName: tracker
        result: Sent
        time: "2027-01-09T17:32:05Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T16:32:05Z"
        recorded:
        - sha256:94a1f5d30ebfa8dd
        title: Renew cm-acknowledged
      startTime: "2027-01-09T17:32:05Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c1ee1ada-31e4-4094-9caf-185fcec50a3a:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-acknowledged-2027-01-09-2119a36c-overdue-1-55cdd1c2
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-09T17:32:05Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:05Z"
    overdueTime: "2027-01-09T16:32:05Z"
    phase: Overdue
    reminderDueTime: "2027-01-09T16:32:05Z"
    transitionTime: "2027-01-09T17:32:05Z"
    uid: c1ee1ada-31e4-4094-9caf-185fcec50a3a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"160865c3b154"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"160865c3b154"}}'
      workitem.dev/object: cm-adopted
      workitem.dev/object-date: "2027-01-06"
    creationTimestamp: "2027-01-09T17:33:26Z"
    generation: 1
    labels:
      workitem.dev/object-uid: efcc2aa9-4c72-4780-a691-8c39e26f79ab
      workitem.dev/source: renamed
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
      time: "2027-01-09T17:33:26Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:26Z"
    name: cm-adopted-2027-01-06-cb3768d5
    namespace: released
    uid: 1004a7d8-eb74-441d-98ad-ae58f8b9c910
  spec:
    assignee: ada
    dueTime: "2027-01-06T00:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-adopted
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:26Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:26Z"
      message: due at 2027-01-06T00:00:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:26Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-06T00:00:00Z"
    history:
      deliveries:
      - dueTime: "2027-01-06T00:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:33:26Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-06T00:00:00Z"
        title: Renew cm-adopted
      startTime: "2027-01-09T17:33:26Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:1004a7d8-eb74-441d-98ad-ae58f8b9c910:status:Overdue:1:plain
      occurrence: 1
      outboxName: cm-adopted-2027-01-06-cb3768d5-overdue-1-f9d2a68d
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:33:26Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:26Z"
    overdueTime: "2027-01-06T00:00:00Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:26Z"
    uid: 1004a7d8-eb74-441d-98ad-ae58f8b9c910
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"d91398f836cc"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"d91398f836cc"}}'
      workitem.dev/object: cm-cancelled
      workitem.dev/object-date: "2027-01-09T16:32:06Z"
    creationTimestamp: "2027-01-09T17:32:06Z"
    generation: 2
    labels:
      workitem.dev/object-uid: f10b9db5-dcc6-477d-8dbd-a98287c3b743
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:06Z"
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
      time: "2027-01-09T17:32:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:06Z"
    name: cm-cancelled-2027-01-09-fbed1ed6
    namespace: released
    uid: a156e026-90e9-4b21-862a-f4f4eed08779
  spec:
    assignee: ada
    dueTime: "2027-01-09T16:32:06Z"
    lastAction:
      by: admin
      dueTime: "2027-01-09T16:32:06Z"
      time: "2027-01-09T17:32:06Z"
      type: Cancelled
    notify:
    - providerName: tracker
    priority: High
    recentActions:
    - by: admin
      dueTime: "2027-01-09T16:32:06Z"
      number: 1
      time: "2027-01-09T17:32:06Z"
      type: Cancelled
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-cancelled
  status:
    assignee: ada
    cancelledDueTime: "2027-01-09T16:32:06Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T16:32:06Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T16:32:06Z"
        recordedTime: "2027-01-09T17:32:06Z"
        time: "2027-01-09T17:32:06Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-09T16:32:06Z"
        providerName: tracker
        result: Sent
        time: "2027-01-09T17:32:06Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T16:32:06Z"
        recorded:
        - sha256:57380870db21a205
        title: Renew cm-cancelled
      startTime: "2027-01-09T17:32:06Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:a156e026-90e9-4b21-862a-f4f4eed08779:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-cancelled-2027-01-09-fbed1ed6-overdue-1-d468c10e
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-09T17:32:06Z"
    - cleared:
        reason: Cancelled
      deadline: 1
      idempotencyKey: work-item:a156e026-90e9-4b21-862a-f4f4eed08779:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-cancelled-2027-01-09-fbed1ed6-cleared-1-1-ee9ef150
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-09T17:32:06Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:06Z"
    overdueTime: "2027-01-09T16:32:06Z"
    phase: Cancelled
    reminderDueTime: "2027-01-09T16:32:06Z"
    transitionTime: "2027-01-09T17:32:06Z"
    uid: a156e026-90e9-4b21-862a-f4f4eed08779
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"c19ebe019364"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"c19ebe019364"}}'
      workitem.dev/object: cm-completed
      workitem.dev/object-date: "2027-01-09T16:32:05Z"
    creationTimestamp: "2027-01-09T17:32:05Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 8b4393bb-1a80-47ae-990b-2856d79c541d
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
      time: "2027-01-09T17:32:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:06Z"
    name: cm-completed-2027-01-09-07514bd9
    namespace: released
    uid: 33936805-6ef8-494d-9b9e-1adad411fc7b
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2027-01-09T16:32:05Z"
      time: "2027-01-09T17:32:06Z"
    dueTime: "2027-01-09T16:32:05Z"
    notify:
    - providerName: tracker
    priority: High
    recentActions:
    - by: admin
      dueTime: "2027-01-09T16:32:05Z"
      number: 1
      time: "2027-01-09T17:32:06Z"
      type: Completed
    reminders:
    - before: 7d
    state: Completed
    title: Renew cm-completed
  status:
    assignee: ada
    completedDueTime: "2027-01-09T16:32:05Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T16:32:05Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T16:32:05Z"
        recordedTime: "2027-01-09T17:32:06Z"
        time: "2027-01-09T17:32:06Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-09T16:32:05Z"
        providerName: tracker
        result: Sent
        time: "2027-01-09T17:32:05Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T16:32:05Z"
        recorded:
        - sha256:cdc5ddfa84e2bc73
        title: Renew cm-completed
      startTime: "2027-01-09T17:32:05Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:33936805-6ef8-494d-9b9e-1adad411fc7b:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-completed-2027-01-09-07514bd9-overdue-1-ebc364a4
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-09T17:32:05Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:33936805-6ef8-494d-9b9e-1adad411fc7b:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-completed-2027-01-09-07514bd9-cleared-1-1-88c7b1cd
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-09T17:32:06Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:05Z"
    overdueTime: "2027-01-09T16:32:05Z"
    phase: Completed
    reminderDueTime: "2027-01-09T16:32:05Z"
    transitionTime: "2027-01-09T17:32:06Z"
    uid: 33936805-6ef8-494d-9b9e-1adad411fc7b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"ac7823a43952"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"ac7823a43952"}}'
      workitem.dev/object: cm-deleted
      workitem.dev/object-deletion-time: "2027-01-09T17:32:15Z"
      workitem.dev/withdrawn-object-date: "2027-01-09T16:32:09Z"
    creationTimestamp: "2027-01-09T17:32:10Z"
    generation: 2
    labels:
      workitem.dev/object-uid: c92bf800-cfd4-4439-af6a-06c710dc57b6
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
      time: "2027-01-09T17:34:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:15Z"
    name: cm-deleted-2027-01-09-f1bce6b4
    namespace: released
    uid: 699ff120-ff45-489d-9629-dea5a6701f1f
  spec:
    assignee: ada
    dueTime: "2027-01-09T16:32:09Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-deleted
  status:
    assignee: ada
    cancelledDueTime: "2027-01-09T16:32:09Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:10Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:10Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T16:32:09Z"
    history:
      actions:
      - dueTime: "2027-01-09T16:32:09Z"
        recordedTime: "2027-01-09T17:34:15Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-09T16:32:09Z"
        providerName: tracker
        result: Sent
        time: "2027-01-09T17:32:10Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T16:32:09Z"
        title: Renew cm-deleted
      startTime: "2027-01-09T17:32:10Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:699ff120-ff45-489d-9629-dea5a6701f1f:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-deleted-2027-01-09-f1bce6b4-overdue-1-501ad944
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-09T17:32:10Z"
    - cleared:
        reason: Cancelled
      deadline: 1
      idempotencyKey: work-item:699ff120-ff45-489d-9629-dea5a6701f1f:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-deleted-2027-01-09-f1bce6b4-cleared-1-1-637c19bb
      phase: Recorded
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-09T17:34:15Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:10Z"
    overdueTime: "2027-01-09T16:32:09Z"
    phase: Cancelled
    reminderDueTime: "2027-01-09T16:32:09Z"
    transitionTime: "2027-01-09T17:34:15Z"
    uid: 699ff120-ff45-489d-9629-dea5a6701f1f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"f08d7e12e1df"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"f08d7e12e1df"}}'
      workitem.dev/object: cm-earlier-template-open
      workitem.dev/object-date: "2027-02-08T17:32:04Z"
    creationTimestamp: "2027-01-09T17:32:04Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 8f4a0ed2-cada-4d67-9ce1-baa2b5b5e1aa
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
      time: "2027-01-09T17:32:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:04Z"
    name: cm-earlier-template-open-2027-02-08-1fcf6401
    namespace: released
    uid: 27b796e2-57ec-49c3-8cb9-85e18feb0afe
  spec:
    assignee: ada
    dueTime: "2027-02-08T17:32:04Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-earlier-template-open
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: due at 2027-02-08T17:32:04Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-02-08T17:32:04Z"
    history:
      observed:
        dueTime: "2027-02-08T17:32:04Z"
        title: Renew cm-earlier-template-open
      startTime: "2027-01-09T17:32:04Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-09T17:32:04Z"
    uid: 27b796e2-57ec-49c3-8cb9-85e18feb0afe
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"92037be5ca6a"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"92037be5ca6a"}}'
      workitem.dev/object: cm-earlier-template-overdue
      workitem.dev/object-date: "2027-01-09T16:32:04Z"
    creationTimestamp: "2027-01-09T17:32:04Z"
    generation: 1
    labels:
      workitem.dev/object-uid: b39bd72a-4022-42e1-a58a-900208c189cd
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
      time: "2027-01-09T17:32:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:04Z"
    name: cm-earlier-template-overdue-2027-01-09-532fb54f
    namespace: released
    uid: 319d1828-43df-403b-b65d-31890b87618c
  spec:
    assignee: ada
    dueTime: "2027-01-09T16:32:04Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-earlier-template-overdue
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: due at 2027-01-09T16:32:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T16:32:04Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T16:32:04Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:04Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T16:32:04Z"
        title: Renew cm-earlier-template-overdue
      startTime: "2027-01-09T17:32:04Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:319d1828-43df-403b-b65d-31890b87618c:status:Overdue:1:plain
      occurrence: 1
      outboxName: cm-earlier-template-overdue-2027-01-09-532fb54f-overdue-1-ae64cade
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:04Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:04Z"
    overdueTime: "2027-01-09T16:32:04Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:32:04Z"
    uid: 319d1828-43df-403b-b65d-31890b87618c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"0340cd88a8f8"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"0340cd88a8f8"}}'
      workitem.dev/object: cm-edited
      workitem.dev/object-date: "2027-02-08T17:32:06Z"
    creationTimestamp: "2027-01-09T17:32:06Z"
    generation: 2
    labels:
      workitem.dev/object-uid: e2b3b7cf-1545-4482-ba9e-cdd8aeb1d4a7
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:06Z"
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
      time: "2027-01-09T17:32:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:06Z"
    name: cm-edited-2027-02-08-20873569
    namespace: released
    uid: ed19597d-592b-45d2-b209-4364abb5a5f0
  spec:
    assignee: carol
    dueTime: "2027-02-08T17:32:06Z"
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
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: due at 2027-02-08T17:32:06Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-02-08T17:32:06Z"
    history:
      actions:
      - assignee: carol
        dueTime: "2027-02-08T17:32:06Z"
        previousAssignee: ada
        recordedTime: "2027-01-09T17:32:06Z"
        type: Assigned
      observed:
        dueTime: "2027-02-08T17:32:06Z"
        title: Edited by a user
      startTime: "2027-01-09T17:32:06Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2027-02-08T17:32:06Z"
    transitionTime: "2027-01-09T17:32:06Z"
    uid: ed19597d-592b-45d2-b209-4364abb5a5f0
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"031c5d9d0317"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"031c5d9d0317"}}'
      workitem.dev/object: cm-limited-b
      workitem.dev/object-date: "2027-02-08"
    creationTimestamp: "2027-01-09T17:33:24Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 3528096b-34d0-4fb0-96d1-dc17c2df2ad2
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
      time: "2027-01-09T17:33:24Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:24Z"
    name: cm-limited-b-2027-02-08-c7d7db3c
    namespace: released
    uid: 82362b2f-345c-420d-a158-460f0dafd130
  spec:
    assignee: ada
    dueTime: "2027-02-08T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-limited-b
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:24Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:24Z"
      message: due at 2027-02-08T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:24Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-02-08T08:00:00Z"
    history:
      observed:
        dueTime: "2027-02-08T08:00:00Z"
        title: Renew cm-limited-b
      startTime: "2027-01-09T17:33:24Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-09T17:33:24Z"
    uid: 82362b2f-345c-420d-a158-460f0dafd130
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"25c5add38404"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"25c5add38404"}}'
      workitem.dev/object: cm-moved
      workitem.dev/object-date: "2027-04-09T17:32:07Z"
      workitem.dev/previous-object-date: "2027-01-09T16:32:07Z"
    creationTimestamp: "2027-01-09T17:32:07Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 3d169942-7de5-4943-b65c-d3edf89c0f98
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
      time: "2027-01-09T17:32:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:07Z"
    name: cm-moved-2027-01-09-965bab8b
    namespace: released
    uid: acab07c6-d183-4fda-8c1c-fa7864fa474b
  spec:
    assignee: ada
    dueTime: "2027-04-09T17:32:07Z"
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
    - lastTransitionTime: "2027-01-09T17:32:07Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:07Z"
      message: due at 2027-04-09T17:32:07Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:07Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 2
    due: "2027-04-09T17:32:07Z"
    history:
      actions:
      - dueTime: "2027-01-09T16:32:07Z"
        newDueTime: "2027-04-09T17:32:07Z"
        recordedTime: "2027-01-09T17:32:07Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-09T16:32:07Z"
        providerName: tracker
        result: Sent
        time: "2027-01-09T17:32:07Z"
        transition: Overdue
      observed:
        dueTime: "2027-04-09T17:32:07Z"
        title: Renew cm-moved
      startTime: "2027-01-09T17:32:07Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:acab07c6-d183-4fda-8c1c-fa7864fa474b:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-moved-2027-01-09-965bab8b-overdue-1-fb168e02
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-09T17:32:07Z"
    - cleared:
        reason: Rescheduled
      deadline: 1
      idempotencyKey: work-item:acab07c6-d183-4fda-8c1c-fa7864fa474b:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-moved-2027-01-09-965bab8b-cleared-1-1-f73990f9
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-09T17:32:07Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:07Z"
    overdueTime: "2027-01-09T16:32:07Z"
    phase: Open
    previousDueTime: "2027-01-09T16:32:07Z"
    reminderDueTime: "2027-04-09T17:32:07Z"
    reminderPreviousDueTime: "2027-01-09T16:32:07Z"
    reminderStartTime: "2027-01-09T17:32:07Z"
    transitionTime: "2027-01-09T17:32:07Z"
    uid: acab07c6-d183-4fda-8c1c-fa7864fa474b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"e8b54495e6c5"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"e8b54495e6c5"}}'
      workitem.dev/object: cm-moved-completed
      workitem.dev/object-date: "2027-01-09T16:32:07Z"
      workitem.dev/object-date-replaced: 6ed88961bfbc
    creationTimestamp: "2027-01-09T17:32:07Z"
    generation: 3
    labels:
      workitem.dev/object-uid: 56bb4fb9-72cc-43b6-979e-b997783d8cec
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:08Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:08Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-applied: {}
            f:workitem.dev/object: {}
            f:workitem.dev/object-date: {}
            f:workitem.dev/object-date-replaced: {}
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
      time: "2027-01-09T17:32:10Z"
    name: cm-moved-completed-2027-01-09-f3cfc50f
    namespace: released
    uid: 8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2027-04-09T17:32:07Z"
      time: "2027-01-09T17:32:08Z"
    dueTime: "2027-04-09T17:32:07Z"
    notify:
    - providerName: tracker
    priority: High
    recentActions:
    - by: admin
      dueTime: "2027-04-09T17:32:07Z"
      number: 1
      time: "2027-01-09T17:32:08Z"
      type: Completed
    reminders:
    - before: 7d
    state: Completed
    title: Renew cm-moved-completed
  status:
    assignee: ada
    completedDueTime: "2027-04-09T17:32:07Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:07Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:07Z"
      message: the item is completed
      observedGeneration: 3
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:08Z"
      message: the item was completed or cancelled before an overdue notification
        or escalation was due
      observedGeneration: 3
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:08Z"
      message: the item is completed
      observedGeneration: 3
      reason: Completed
      status: "True"
      type: Finished
    deadline: 2
    due: "2027-04-09T17:32:07Z"
    history:
      actions:
      - dueTime: "2027-01-09T16:32:07Z"
        newDueTime: "2027-04-09T17:32:07Z"
        recordedTime: "2027-01-09T17:32:07Z"
        type: Rescheduled
      - by: admin
        dueTime: "2027-04-09T17:32:07Z"
        recordedTime: "2027-01-09T17:32:08Z"
        time: "2027-01-09T17:32:08Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-09T16:32:07Z"
        providerName: tracker
        result: Sent
        time: "2027-01-09T17:32:07Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-04-09T17:32:07Z"
        recorded:
        - sha256:56e6bb91f8aa200a
        title: Renew cm-moved-completed
      startTime: "2027-01-09T17:32:07Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-moved-completed-2027-01-09-f3cfc50f-overdue-1-eea0149e
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-09T17:32:07Z"
    - cleared:
        reason: Rescheduled
      deadline: 1
      idempotencyKey: work-item:8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-moved-completed-2027-01-09-f3cfc50f-cleared-1-1-dee9c0cb
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-09T17:32:07Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:07Z"
    overdueTime: "2027-01-09T16:32:07Z"
    phase: Completed
    previousDueTime: "2027-01-09T16:32:07Z"
    reminderDueTime: "2027-04-09T17:32:07Z"
    reminderPreviousDueTime: "2027-01-09T16:32:07Z"
    reminderStartTime: "2027-01-09T17:32:07Z"
    transitionTime: "2027-01-09T17:32:08Z"
    uid: 8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"e8b54495e6c5"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"e8b54495e6c5"}}'
      workitem.dev/object: cm-moved-completed
      workitem.dev/object-date: "2027-04-09T17:32:07Z"
    creationTimestamp: "2027-01-09T17:32:10Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 56bb4fb9-72cc-43b6-979e-b997783d8cec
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
      time: "2027-01-09T17:32:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:10Z"
    name: cm-moved-completed-2027-04-09-62d3187c
    namespace: released
    uid: d3fcc956-3d7d-4611-9b1d-05a3205a36df
  spec:
    assignee: ada
    dueTime: "2027-04-09T17:32:07Z"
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
    - lastTransitionTime: "2027-01-09T17:32:10Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:10Z"
      message: due at 2027-04-09T17:32:07Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:10Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-04-09T17:32:07Z"
    history:
      observed:
        dueTime: "2027-04-09T17:32:07Z"
        title: Renew cm-moved-completed
      startTime: "2027-01-09T17:32:10Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-04-09T17:32:07Z"
    transitionTime: "2027-01-09T17:32:10Z"
    uid: d3fcc956-3d7d-4611-9b1d-05a3205a36df
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"9b00afd55091"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"9b00afd55091"}}'
      workitem.dev/object: cm-open
      workitem.dev/object-date: "2027-02-08T17:32:04Z"
    creationTimestamp: "2027-01-09T17:32:04Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 9c54a027-745f-4e4e-9b8c-e5e2ae695373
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
      time: "2027-01-09T17:32:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:04Z"
    name: cm-open-2027-02-08-891c126f
    namespace: released
    uid: 9b192b1e-981b-4169-b230-1d29bec2fc53
  spec:
    assignee: ada
    dueTime: "2027-02-08T17:32:04Z"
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
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: due at 2027-02-08T17:32:04Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-02-08T17:32:04Z"
    history:
      observed:
        dueTime: "2027-02-08T17:32:04Z"
        title: Renew cm-open
      startTime: "2027-01-09T17:32:04Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-02-08T17:32:04Z"
    transitionTime: "2027-01-09T17:32:04Z"
    uid: 9b192b1e-981b-4169-b230-1d29bec2fc53
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"3ec7e362364c"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"3ec7e362364c"}}'
      workitem.dev/object: cm-orphaned
      workitem.dev/object-date: "2027-02-08"
    creationTimestamp: "2027-01-09T17:33:24Z"
    generation: 1
    labels:
      workitem.dev/object-uid: dbf94ff3-985d-42db-8ef2-cb49aacb8931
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
      time: "2027-01-09T17:33:24Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:24Z"
    name: cm-orphaned-2027-02-08-1a82be88
    namespace: released
    uid: bef49f22-dff8-4259-acec-6cb02e466166
  spec:
    assignee: ada
    dueTime: "2027-02-08T00:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-orphaned
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:24Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:24Z"
      message: due at 2027-02-08T00:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:24Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-02-08T00:00:00Z"
    history:
      observed:
        dueTime: "2027-02-08T00:00:00Z"
        title: Renew cm-orphaned
      startTime: "2027-01-09T17:33:24Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-09T17:33:24Z"
    uid: bef49f22-dff8-4259-acec-6cb02e466166
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"54984e325450"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"54984e325450"}}'
      workitem.dev/object: cm-overdue
      workitem.dev/object-date: "2027-01-09T16:32:04Z"
    creationTimestamp: "2027-01-09T17:32:04Z"
    generation: 1
    labels:
      workitem.dev/object-uid: ad261f0d-e4c5-4c27-a7aa-20210bb4dbc6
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
      time: "2027-01-09T17:32:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:04Z"
    name: cm-overdue-2027-01-09-dbc50d2c
    namespace: released
    uid: d78584cd-74ab-40b0-9280-85905b331dd3
  spec:
    assignee: ada
    dueTime: "2027-01-09T16:32:04Z"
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
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: due at 2027-01-09T16:32:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T16:32:04Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T16:32:04Z"
        providerName: tracker
        result: Sent
        time: "2027-01-09T17:32:04Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T16:32:04Z"
        title: Renew cm-overdue
      startTime: "2027-01-09T17:32:04Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:d78584cd-74ab-40b0-9280-85905b331dd3:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-overdue-2027-01-09-dbc50d2c-overdue-1-b0f2c0a7
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-09T17:32:04Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:04Z"
    overdueTime: "2027-01-09T16:32:04Z"
    phase: Overdue
    reminderDueTime: "2027-01-09T16:32:04Z"
    transitionTime: "2027-01-09T17:32:04Z"
    uid: d78584cd-74ab-40b0-9280-85905b331dd3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"1b0ed536deb3","spec/title":"1fff8c4779fd"},"fields":{"spec/assignee":"1b0ed536deb3","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"1fff8c4779fd"}}'
      workitem.dev/object: cm-reassigned
      workitem.dev/object-date: "2027-01-09T16:32:06Z"
    creationTimestamp: "2027-01-09T17:32:06Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 6ade65c5-fb6c-40cb-aa32-12fd7b8e674c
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
      time: "2027-01-09T17:32:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:07Z"
    name: cm-reassigned-2027-01-09-ca9a73e8
    namespace: released
    uid: 0150c877-ec2a-4dc1-89d3-6a0db3c3c0c9
  spec:
    assignee: bob
    dueTime: "2027-01-09T16:32:06Z"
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
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: due at 2027-01-09T16:32:06Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:07Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T16:32:06Z"
    history:
      actions:
      - assignee: bob
        dueTime: "2027-01-09T16:32:06Z"
        previousAssignee: ada
        recordedTime: "2027-01-09T17:32:07Z"
        type: Assigned
      deliveries:
      - dueTime: "2027-01-09T16:32:06Z"
        providerName: tracker
        result: Sent
        time: "2027-01-09T17:32:07Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T16:32:06Z"
        title: Renew cm-reassigned
      startTime: "2027-01-09T17:32:06Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:0150c877-ec2a-4dc1-89d3-6a0db3c3c0c9:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-reassigned-2027-01-09-ca9a73e8-overdue-1-29992903
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-09T17:32:06Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:06Z"
    overdueTime: "2027-01-09T16:32:06Z"
    phase: Overdue
    reminderDueTime: "2027-01-09T16:32:06Z"
    transitionTime: "2027-01-09T17:32:06Z"
    uid: 0150c877-ec2a-4dc1-89d3-6a0db3c3c0c9
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"ff4966087596"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"ff4966087596"}}'
      workitem.dev/object: cm-reminded
      workitem.dev/object-date: "2027-01-12"
    creationTimestamp: "2027-01-09T17:32:04Z"
    generation: 1
    labels:
      workitem.dev/object-uid: b06c299d-5a6e-4c46-a397-79636fdcbba3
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
      time: "2027-01-09T17:32:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:04Z"
    name: cm-reminded-2027-01-12-d041394c
    namespace: released
    uid: ddec7e3b-e868-426b-a306-5672e7283b9c
  spec:
    assignee: ada
    dueTime: "2027-01-12T00:00:00Z"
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
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: due at 2027-01-12T00:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: waiting for the overdue notification or an escalation; reminders do
        not count, so see status.notifications for them
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-12T00:00:00Z"
    history:
      deliveries:
      - dueTime: "2027-01-12T00:00:00Z"
        providerName: tracker
        result: Sent
        time: "2027-01-09T17:32:04Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-12T00:00:00Z"
        title: Renew cm-reminded
      startTime: "2027-01-09T17:32:04Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ddec7e3b-e868-426b-a306-5672e7283b9c:status:Reminder-604800-1799712000:1:tracker
      occurrence: 1
      outboxName: cm-reminded-2027-01-12-d041394c-reminder-604800-1799712000-1-dc32786d
      phase: Sent
      providerName: tracker
      transition: Reminder
      transitionTime: "2027-01-09T17:32:04Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-12T00:00:00Z"
    transitionTime: "2027-01-09T17:32:04Z"
    uid: ddec7e3b-e868-426b-a306-5672e7283b9c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"478024616347"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"478024616347"}}'
      workitem.dev/object: cm-retained
      workitem.dev/object-deletion-time: "2027-01-09T17:32:04Z"
      workitem.dev/withdrawn-object-date: "2027-01-06"
    creationTimestamp: "2027-01-09T17:32:03Z"
    generation: 2
    labels:
      workitem.dev/object-uid: ab199c4e-dac1-4c68-a36a-928b7b2be67f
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
      time: "2027-01-09T17:34:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:04Z"
    name: cm-retained-2027-01-06-31348fc6
    namespace: released
    uid: b3b472b0-1098-4943-b8d2-6922e4dbeb3d
  spec:
    assignee: ada
    dueTime: "2027-01-06T00:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Cancelled
    title: Renew cm-retained
  status:
    assignee: ada
    cancelledDueTime: "2027-01-06T00:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:03Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:04Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:03Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:04Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-06T00:00:00Z"
    history:
      actions:
      - dueTime: "2027-01-06T00:00:00Z"
        recordedTime: "2027-01-09T17:34:04Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-06T00:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:03Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-06T00:00:00Z"
        title: Renew cm-retained
      startTime: "2027-01-09T17:32:03Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b3b472b0-1098-4943-b8d2-6922e4dbeb3d:status:Overdue:1:plain
      occurrence: 1
      outboxName: cm-retained-2027-01-06-31348fc6-overdue-1-6be235fe
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:03Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:03Z"
    overdueTime: "2027-01-06T00:00:00Z"
    phase: Cancelled
    transitionTime: "2027-01-09T17:34:04Z"
    uid: b3b472b0-1098-4943-b8d2-6922e4dbeb3d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"7991dec34808"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"7991dec34808"}}'
      workitem.dev/object: cm-snoozed
      workitem.dev/object-date: "2027-01-09T16:32:05Z"
    creationTimestamp: "2027-01-09T17:32:05Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 2a17f78d-48b7-4169-b7fe-d9ae9f10413d
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:05Z"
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
      time: "2027-01-09T17:32:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:05Z"
    name: cm-snoozed-2027-01-09-c8512c3d
    namespace: released
    uid: f6030d62-d42f-4443-a927-7862df8a71b3
  spec:
    assignee: ada
    dueTime: "2027-01-09T16:32:05Z"
    lastAction:
      by: admin
      dueTime: "2027-01-09T16:32:05Z"
      time: "2027-01-09T17:32:05Z"
      type: Snoozed
      until: "2027-01-10T17:32:05Z"
    notify:
    - providerName: tracker
    priority: High
    recentActions:
    - by: admin
      dueTime: "2027-01-09T16:32:05Z"
      number: 1
      time: "2027-01-09T17:32:05Z"
      type: Snoozed
      until: "2027-01-10T17:32:05Z"
    reminders:
    - before: 7d
    snoozedUntil: "2027-01-10T17:32:05Z"
    state: Active
    title: Renew cm-snoozed
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: due at 2027-01-09T16:32:05Z, snoozed until 2027-01-10T17:32:05Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T16:32:05Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T16:32:05Z"
        recordedTime: "2027-01-09T17:32:05Z"
        time: "2027-01-09T17:32:05Z"
        type: Snoozed
        until: "2027-01-10T17:32:05Z"
      deliveries:
      - dueTime: "2027-01-09T16:32:05Z"
        providerName: tracker
        result: Sent
        time: "2027-01-09T17:32:05Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T16:32:05Z"
        recorded:
        - sha256:d4df50aa29459d24
        snoozedUntil: "2027-01-10T17:32:05Z"
        title: Renew cm-snoozed
      startTime: "2027-01-09T17:32:05Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:f6030d62-d42f-4443-a927-7862df8a71b3:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-snoozed-2027-01-09-c8512c3d-overdue-1-96211826
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-09T17:32:05Z"
    - cleared:
        reason: Snoozed
      deadline: 1
      idempotencyKey: work-item:f6030d62-d42f-4443-a927-7862df8a71b3:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-snoozed-2027-01-09-c8512c3d-cleared-1-1-901eb6e5
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-09T17:32:05Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:05Z"
    overdueTime: "2027-01-09T16:32:05Z"
    phase: Open
    reminderDueTime: "2027-01-09T16:32:05Z"
    transitionTime: "2027-01-09T17:32:05Z"
    uid: f6030d62-d42f-4443-a927-7862df8a71b3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"721686af9c45"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"721686af9c45"}}'
      workitem.dev/object: cm-withdrawn
      workitem.dev/withdrawn-object-date: "2027-01-09T16:32:09Z"
    creationTimestamp: "2027-01-09T17:32:09Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 6d073ba4-51b4-45ff-ba52-6e049f4c3fe7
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
      time: "2027-01-09T17:32:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:15Z"
    name: cm-withdrawn-2027-01-09-d44eef11
    namespace: released
    uid: c87c055c-6ff4-4d80-b7b0-8dc8e26a1371
  spec:
    assignee: ada
    dueTime: "2027-01-09T16:32:09Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-withdrawn
  status:
    assignee: ada
    cancelledDueTime: "2027-01-09T16:32:09Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:09Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:10Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:09Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:10Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T16:32:09Z"
    history:
      actions:
      - dueTime: "2027-01-09T16:32:09Z"
        recordedTime: "2027-01-09T17:32:10Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-09T16:32:09Z"
        providerName: tracker
        result: Sent
        time: "2027-01-09T17:32:09Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T16:32:09Z"
        title: Renew cm-withdrawn
      startTime: "2027-01-09T17:32:09Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c87c055c-6ff4-4d80-b7b0-8dc8e26a1371:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-2027-01-09-d44eef11-overdue-1-33f95c49
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-09T17:32:09Z"
    - cleared:
        reason: Cancelled
      deadline: 1
      idempotencyKey: work-item:c87c055c-6ff4-4d80-b7b0-8dc8e26a1371:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-2027-01-09-d44eef11-cleared-1-1-387acb4a
      phase: DeadLettered
      providerName: tracker
      reason: Refused
      transition: Cleared
      transitionTime: "2027-01-09T17:32:10Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:09Z"
    overdueTime: "2027-01-09T16:32:09Z"
    phase: Cancelled
    reminderDueTime: "2027-01-09T16:32:09Z"
    transitionTime: "2027-01-09T17:32:10Z"
    uid: c87c055c-6ff4-4d80-b7b0-8dc8e26a1371
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"75fa2623bd05"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"75fa2623bd05"}}'
      workitem.dev/object: cm-withdrawn-acknowledged
      workitem.dev/withdrawn-object-date: "2027-01-09T16:32:08Z"
    creationTimestamp: "2027-01-09T17:32:08Z"
    generation: 3
    labels:
      workitem.dev/object-uid: c709d29b-1ac6-4456-8d27-5d31791f22da
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
          f:recentActions: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:09Z"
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
      time: "2027-01-09T17:32:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:09Z"
    name: cm-withdrawn-acknowledged-2027-01-09-8f80b7d3
    namespace: released
    uid: 606fb218-0cb0-4a4f-be0f-fe818db2330a
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-09T16:32:08Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-09T17:32:09Z"
      uid: 606fb218-0cb0-4a4f-be0f-fe818db2330a
      until: "2027-01-10T17:32:09Z"
    assignee: ada
    dueTime: "2027-01-09T16:32:08Z"
    notify:
    - providerName: tracker
    priority: High
    recentActions:
    - by: admin
      dueTime: "2027-01-09T16:32:08Z"
      number: 1
      time: "2027-01-09T17:32:09Z"
      type: Acknowledged
      until: "2027-01-10T17:32:09Z"
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-withdrawn-acknowledged
  status:
    assignee: ada
    cancelledDueTime: "2027-01-09T16:32:08Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:08Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:09Z"
      message: the item is cancelled
      observedGeneration: 3
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:08Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:09Z"
      message: the item is cancelled
      observedGeneration: 3
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T16:32:08Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T16:32:08Z"
        recordedTime: "2027-01-09T17:32:09Z"
        time: "2027-01-09T17:32:09Z"
        type: Acknowledged
        until: "2027-01-10T17:32:09Z"
      - dueTime: "2027-01-09T16:32:08Z"
        recordedTime: "2027-01-09T17:32:09Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-09T16:32:08Z"
        providerName: tracker
        result: Sent
        time: "2027-01-09T17:32:08Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T16:32:08Z"
        recorded:
        - sha256:6e28dd58e02c4d3d
        title: Renew cm-withdrawn-acknowledged
      startTime: "2027-01-09T17:32:08Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:606fb218-0cb0-4a4f-be0f-fe818db2330a:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-acknowledged-2027-01-09-8f80b7d3-overdue-1-9fc90881
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-09T17:32:08Z"
    - cleared:
        reason: Cancelled
      deadline: 1
      idempotencyKey: work-item:606fb218-0cb0-4a4f-be0f-fe818db2330a:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-acknowledged-2027-01-09-8f80b7d3-cleared-1-1-0cd24e61
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-09T17:32:09Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:08Z"
    overdueTime: "2027-01-09T16:32:08Z"
    phase: Cancelled
    reminderDueTime: "2027-01-09T16:32:08Z"
    transitionTime: "2027-01-09T17:32:09Z"
    uid: 606fb218-0cb0-4a4f-be0f-fe818db2330a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"40a938ecc15b"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"40a938ecc15b"}}'
      workitem.dev/object: cm-withdrawn-edited
      workitem.dev/withdrawn-object-date: "2027-02-08T17:32:09Z"
    creationTimestamp: "2027-01-09T17:32:09Z"
    generation: 3
    labels:
      workitem.dev/object-uid: 7e13369e-a05f-44f8-b7ba-2e50b1731749
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:09Z"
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
      time: "2027-01-09T17:32:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:09Z"
    name: cm-withdrawn-edited-2027-02-08-3cde47b5
    namespace: released
    uid: 6dcf5f8e-9339-4032-83f3-8b428d078671
  spec:
    assignee: ada
    dueTime: "2027-02-08T17:32:09Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Edited by a user
  status:
    assignee: ada
    cancelledDueTime: "2027-02-08T17:32:09Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:09Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:09Z"
      message: the item is cancelled
      observedGeneration: 3
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:09Z"
      message: the item was completed or cancelled before an overdue notification
        or escalation was due
      observedGeneration: 3
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:09Z"
      message: the item is cancelled
      observedGeneration: 3
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-02-08T17:32:09Z"
    history:
      actions:
      - dueTime: "2027-02-08T17:32:09Z"
        recordedTime: "2027-01-09T17:32:09Z"
        type: Cancelled
      observed:
        dueTime: "2027-02-08T17:32:09Z"
        title: Edited by a user
      startTime: "2027-01-09T17:32:09Z"
    observedGeneration: 3
    phase: Cancelled
    reminderDueTime: "2027-02-08T17:32:09Z"
    transitionTime: "2027-01-09T17:32:09Z"
    uid: 6dcf5f8e-9339-4032-83f3-8b428d078671
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:11Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:33:13Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:13Z"
    name: commented-closing
    namespace: released
    uid: 565fc0d8-56bb-4c6e-8696-8a0a3a475985
  spec:
    completion:
      by: admin
      dueTime: "2027-01-09T17:32:12Z"
      time: "2027-01-09T17:33:13Z"
    dueTime: "2027-01-09T17:32:12Z"
    notify:
    - providerName: commenting
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:32:12Z"
      number: 1
      time: "2027-01-09T17:33:13Z"
      type: Completed
    state: Completed
    title: commented-closing
  status:
    completedDueTime: "2027-01-09T17:32:12Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:13Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:12Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:33:13Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T17:32:12Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:32:12Z"
        recordedTime: "2027-01-09T17:33:13Z"
        time: "2027-01-09T17:33:13Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-09T17:32:12Z"
        providerName: commenting
        result: Sent
        time: "2027-01-09T17:33:11Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:32:12Z"
        recorded:
        - sha256:0d71ac71ade07086
        title: commented-closing
      startTime: "2027-01-09T17:33:11Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:565fc0d8-56bb-4c6e-8696-8a0a3a475985:status:Overdue:1:commenting
      occurrence: 1
      outboxName: commented-closing-overdue-1-d4098ace
      phase: Sent
      providerName: commenting
      receipt: 11@9fa51459
      ticketIdentity: 3dd9c099.
      transition: Overdue
      transitionTime: "2027-01-09T17:33:11Z"
    - cleared:
        reason: Completed
        ticket: Close
      deadline: 1
      idempotencyKey: work-item:565fc0d8-56bb-4c6e-8696-8a0a3a475985:status:Cleared-1:1:commenting
      occurrence: 1
      outboxName: commented-closing-cleared-1-1-05b5aea3
      phase: Recorded
      providerName: commenting
      transition: Cleared
      transitionTime: "2027-01-09T17:33:13Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:11Z"
    overdueTime: "2027-01-09T17:32:12Z"
    phase: Completed
    transitionTime: "2027-01-09T17:33:13Z"
    uid: 565fc0d8-56bb-4c6e-8696-8a0a3a475985
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:11Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:33:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:12Z"
    name: commented-completed
    namespace: released
    uid: 895483f9-81c0-48bc-9e45-54f7aa385d1b
  spec:
    completion:
      by: admin
      dueTime: "2027-01-09T17:32:12Z"
      time: "2027-01-09T17:33:12Z"
    dueTime: "2027-01-09T17:32:12Z"
    notify:
    - providerName: commenting
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:32:12Z"
      number: 1
      time: "2027-01-09T17:33:12Z"
      type: Completed
    state: Completed
    title: commented-completed
  status:
    completedDueTime: "2027-01-09T17:32:12Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:12Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:33:12Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T17:32:12Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:32:12Z"
        recordedTime: "2027-01-09T17:33:12Z"
        time: "2027-01-09T17:33:12Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-09T17:32:12Z"
        providerName: commenting
        result: Sent
        time: "2027-01-09T17:33:11Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:32:12Z"
        recorded:
        - sha256:ca86349e5ef5500b
        title: commented-completed
      startTime: "2027-01-09T17:33:11Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:895483f9-81c0-48bc-9e45-54f7aa385d1b:status:Overdue:1:commenting
      occurrence: 1
      outboxName: commented-completed-overdue-1-5631f9d8
      phase: Sent
      providerName: commenting
      receipt: 9@9fa51459
      ticketIdentity: 6ad4a6b1.
      transition: Overdue
      transitionTime: "2027-01-09T17:33:11Z"
    - cleared:
        reason: Completed
        ticket: Close
      deadline: 1
      idempotencyKey: work-item:895483f9-81c0-48bc-9e45-54f7aa385d1b:status:Cleared-1:1:commenting
      occurrence: 1
      outboxName: commented-completed-cleared-1-1-5d1c5b93
      phase: Sent
      providerName: commenting
      transition: Cleared
      transitionTime: "2027-01-09T17:33:12Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:11Z"
    overdueTime: "2027-01-09T17:32:12Z"
    phase: Completed
    transitionTime: "2027-01-09T17:33:12Z"
    uid: 895483f9-81c0-48bc-9e45-54f7aa385d1b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
    generation: 3
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:33:12Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:13Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:13Z"
    name: commented-renewed
    namespace: released
    uid: f22bf7e2-9051-4257-9cf4-f1d53f402bec
  spec:
    completion:
      by: admin
      dueTime: "2027-01-09T17:32:12Z"
      time: "2027-01-09T17:33:12Z"
    dueTime: "2027-01-09T17:32:12Z"
    notify:
    - providerName: commenting
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:32:12Z"
      newDueTime: "2027-11-05T17:32:12Z"
      number: 1
      time: "2027-01-09T17:33:12Z"
      type: Completed
    reminders:
    - before: 365d
    rescheduled:
      dueTime: "2027-11-05T17:32:12Z"
      replaces: "2027-01-09T17:32:12Z"
      time: "2027-01-09T17:33:12Z"
    state: Completed
    title: commented-renewed
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:12Z"
      message: due at 2027-11-05T17:32:12Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:12Z"
      message: waiting for the overdue notification or an escalation; reminders do
        not count, so see status.notifications for them
      observedGeneration: 3
      reason: Pending
      status: "False"
      type: Notified
    deadline: 2
    due: "2027-11-05T17:32:12Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:32:12Z"
        recordedTime: "2027-01-09T17:33:12Z"
        time: "2027-01-09T17:33:12Z"
        type: Completed
      - dueTime: "2027-01-09T17:32:12Z"
        newDueTime: "2027-11-05T17:32:12Z"
        recordedTime: "2027-01-09T17:33:12Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-09T17:32:12Z"
        providerName: commenting
        result: Sent
        time: "2027-01-09T17:33:11Z"
        transition: Overdue
      - dueTime: "2027-11-05T17:32:12Z"
        providerName: commenting
        result: Sent
        time: "2027-01-09T17:33:13Z"
        transition: Reminder
      observed:
        actionNumber: 1
        dueTime: "2027-11-05T17:32:12Z"
        recorded:
        - sha256:ca86349e5ef5500b
        title: commented-renewed
      startTime: "2027-01-09T17:33:11Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:f22bf7e2-9051-4257-9cf4-f1d53f402bec:status:Overdue:1:commenting
      occurrence: 1
      outboxName: commented-renewed-overdue-1-9f213a42
      phase: Sent
      providerName: commenting
      receipt: 10@9fa51459
      ticketIdentity: 7a5df5ff.
      transition: Overdue
      transitionTime: "2027-01-09T17:33:11Z"
    - cleared:
        reason: Completed
        ticket: Close
      deadline: 1
      idempotencyKey: work-item:f22bf7e2-9051-4257-9cf4-f1d53f402bec:status:Cleared-1:1:commenting
      occurrence: 1
      outboxName: commented-renewed-cleared-1-1-0c3748d8
      phase: Sent
      providerName: commenting
      transition: Cleared
      transitionTime: "2027-01-09T17:33:12Z"
    - deadline: 2
      idempotencyKey: work-item:f22bf7e2-9051-4257-9cf4-f1d53f402bec:status:Reminder-31536000-1825435932:2:commenting
      occurrence: 2
      outboxName: commented-renewed-reminder-31536000-1825435932-2-8b0a30a0
      phase: Sent
      providerName: commenting
      receipt: 12@9fa51459
      ticketIdentity: "16594094."
      transition: Reminder
      transitionTime: "2027-01-09T17:33:13Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:11Z"
    overdueTime: "2027-01-09T17:32:12Z"
    phase: Open
    previousDueTime: "2027-01-09T17:32:12Z"
    reminderDueTime: "2027-11-05T17:32:12Z"
    rescheduledDueTime: "2027-11-05T17:32:12Z"
    transitionTime: "2027-01-09T17:33:12Z"
    uid: f22bf7e2-9051-4257-9cf4-f1d53f402bec
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:11Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:33:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:12Z"
    name: commented-snoozed
    namespace: released
    uid: 2961ef37-200b-4bc1-a1c0-99ef57001233
  spec:
    dueTime: "2027-01-09T17:32:12Z"
    lastAction:
      by: admin
      dueTime: "2027-01-09T17:32:12Z"
      time: "2027-01-09T17:33:12Z"
      type: Snoozed
      until: "2027-01-10T17:33:12Z"
    notify:
    - providerName: commenting
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:32:12Z"
      number: 1
      time: "2027-01-09T17:33:12Z"
      type: Snoozed
      until: "2027-01-10T17:33:12Z"
    snoozedUntil: "2027-01-10T17:33:12Z"
    state: Active
    title: commented-snoozed
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:12Z"
      message: due at 2027-01-09T17:32:12Z, snoozed until 2027-01-10T17:33:12Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:32:12Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:32:12Z"
        recordedTime: "2027-01-09T17:33:12Z"
        time: "2027-01-09T17:33:12Z"
        type: Snoozed
        until: "2027-01-10T17:33:12Z"
      deliveries:
      - dueTime: "2027-01-09T17:32:12Z"
        providerName: commenting
        result: Sent
        time: "2027-01-09T17:33:11Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:32:12Z"
        recorded:
        - sha256:47a7da685b3d6572
        snoozedUntil: "2027-01-10T17:33:12Z"
        title: commented-snoozed
      startTime: "2027-01-09T17:33:11Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:2961ef37-200b-4bc1-a1c0-99ef57001233:status:Overdue:1:commenting
      occurrence: 1
      outboxName: commented-snoozed-overdue-1-469da720
      phase: Sent
      providerName: commenting
      receipt: 8@9fa51459
      ticketIdentity: 9aaf689f.
      transition: Overdue
      transitionTime: "2027-01-09T17:33:11Z"
    - cleared:
        reason: Snoozed
        ticket: Update
      deadline: 1
      idempotencyKey: work-item:2961ef37-200b-4bc1-a1c0-99ef57001233:status:Cleared-1:1:commenting
      occurrence: 1
      outboxName: commented-snoozed-cleared-1-1-4ad48425
      phase: Sent
      providerName: commenting
      transition: Cleared
      transitionTime: "2027-01-09T17:33:12Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:11Z"
    overdueTime: "2027-01-09T17:32:12Z"
    phase: Open
    transitionTime: "2027-01-09T17:33:12Z"
    uid: 2961ef37-200b-4bc1-a1c0-99ef57001233
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:16Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:16Z"
    name: completed
    namespace: released
    uid: ad52856c-1214-42b3-8888-cda701ba75a7
  spec:
    dueTime: "2027-01-09T17:31:16Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do completed
  status:
    completedDueTime: "2027-01-09T17:31:16Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T17:31:16Z"
    history:
      actions:
      - dueTime: "2027-01-09T17:31:16Z"
        recordedTime: "2027-01-09T17:32:16Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: accepting
        result: Sent
        time: "2027-01-09T17:32:16Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:16Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:31:16Z"
        title: Do completed
      startTime: "2027-01-09T17:32:15Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ad52856c-1214-42b3-8888-cda701ba75a7:status:Overdue:1:accepting
      occurrence: 1
      outboxName: completed-overdue-1-a4c744b5
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-09T17:32:15Z"
    - deadline: 1
      idempotencyKey: work-item:ad52856c-1214-42b3-8888-cda701ba75a7:status:Overdue:1:plain
      occurrence: 1
      outboxName: completed-overdue-1-237862f3
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:15Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:15Z"
    overdueTime: "2027-01-09T17:31:16Z"
    phase: Completed
    transitionTime: "2027-01-09T17:32:16Z"
    uid: ad52856c-1214-42b3-8888-cda701ba75a7
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:16Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:16Z"
    name: completed-early
    namespace: released
    uid: 5f5ab7a9-01ea-486c-a5ef-6687ef52c949
  spec:
    dueTime: "2027-01-09T18:32:16Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do completed-early
  status:
    completedDueTime: "2027-01-09T18:32:16Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the item was completed or cancelled before an overdue notification
        or escalation was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T18:32:16Z"
    history:
      actions:
      - dueTime: "2027-01-09T18:32:16Z"
        recordedTime: "2027-01-09T17:32:16Z"
        type: Completed
      observed:
        dueTime: "2027-01-09T18:32:16Z"
        title: Do completed-early
      startTime: "2027-01-09T17:32:15Z"
    observedGeneration: 2
    phase: Completed
    transitionTime: "2027-01-09T17:32:16Z"
    uid: 5f5ab7a9-01ea-486c-a5ef-6687ef52c949
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:17Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:17Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:17Z"
    name: completed-unheard
    namespace: released
    uid: 41e6401d-ed80-4429-8d95-3cc4534cfe5d
  spec:
    dueTime: "2027-01-09T17:33:18Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Completed
    title: Do completed-unheard
  status:
    completedDueTime: "2027-01-09T17:33:18Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 2
      reason: NotAllSent
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T17:33:18Z"
    history:
      actions:
      - dueTime: "2027-01-09T17:33:18Z"
        recordedTime: "2027-01-09T17:34:17Z"
        type: Completed
      observed:
        dueTime: "2027-01-09T17:33:18Z"
        title: Do completed-unheard
      startTime: "2027-01-09T17:34:17Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:41e6401d-ed80-4429-8d95-3cc4534cfe5d:status:Overdue:1:suspended
      occurrence: 1
      outboxName: completed-unheard-overdue-1-5196384a
      phase: Superseded
      providerName: suspended
      reason: WorkItemCompleted
      transition: Overdue
      transitionTime: "2027-01-09T17:34:17Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:17Z"
    overdueTime: "2027-01-09T17:33:18Z"
    phase: Completed
    transitionTime: "2027-01-09T17:34:17Z"
    uid: 41e6401d-ed80-4429-8d95-3cc4534cfe5d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:58Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueDate: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:timeZone: {}
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:58Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:58Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:58Z"
    name: date-completed
    namespace: released
    uid: 280cf279-982c-402e-ab05-939d0f206825
  spec:
    completion:
      by: admin
      dueDate: "2027-01-06"
      time: "2027-01-09T17:32:58Z"
    dueDate: "2027-01-06"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-06T14:00:00Z"
      number: 1
      time: "2027-01-09T17:32:58Z"
      type: Completed
    state: Completed
    timeZone: Etc/GMT+5
    title: Do date-completed
  status:
    completedDueTime: "2027-01-06T14:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-06"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-06T14:00:00Z"
        recordedTime: "2027-01-09T17:32:58Z"
        time: "2027-01-09T17:32:58Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-06T14:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:58Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-06T14:00:00Z"
        recorded:
        - sha256:697d2c56bd704e99
        title: Do date-completed
      startTime: "2027-01-09T17:32:58Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:280cf279-982c-402e-ab05-939d0f206825:status:Overdue:1:plain
      occurrence: 1
      outboxName: date-completed-overdue-1-928959c6
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:58Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:58Z"
    overdueTime: "2027-01-06T14:00:00Z"
    phase: Completed
    transitionTime: "2027-01-09T17:32:58Z"
    uid: 280cf279-982c-402e-ab05-939d0f206825
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:58Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueDate: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:58Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:58Z"
    name: date-open
    namespace: released
    uid: 08a2c8d5-1c3e-4352-bbc5-b3963bb6e79e
  spec:
    dueDate: "2027-02-08"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    timeZone: Etc/GMT+5
    title: Do date-open
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: due at 2027-02-08T14:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-02-08"
    history:
      observed:
        dueTime: "2027-02-08T14:00:00Z"
        title: Do date-open
      startTime: "2027-01-09T17:32:58Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-09T17:32:58Z"
    uid: 08a2c8d5-1c3e-4352-bbc5-b3963bb6e79e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:58Z"
    generation: 2
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueDate: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:timeZone: {}
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:58Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:59Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:59Z"
    name: date-renewed
    namespace: released
    uid: a619fe2c-0db8-46b4-90c5-6d445fed07b3
  spec:
    completion:
      by: admin
      dueDate: "2027-01-06"
      time: "2027-01-09T17:32:59Z"
    dueDate: "2027-01-06"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-06T14:00:00Z"
      newDueTime: "2028-01-09T14:00:00Z"
      number: 1
      time: "2027-01-09T17:32:59Z"
      type: Completed
    rescheduled:
      dueDate: "2028-01-09"
      replacesDate: "2027-01-06"
      time: "2027-01-09T17:32:59Z"
    state: Completed
    timeZone: Etc/GMT+5
    title: Do date-renewed
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:59Z"
      message: due at 2028-01-09T14:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:59Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 2
    due: "2028-01-09"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-06T14:00:00Z"
        recordedTime: "2027-01-09T17:32:59Z"
        time: "2027-01-09T17:32:59Z"
        type: Completed
      - dueTime: "2027-01-06T14:00:00Z"
        newDueTime: "2028-01-09T14:00:00Z"
        recordedTime: "2027-01-09T17:32:59Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-06T14:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:58Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2028-01-09T14:00:00Z"
        recorded:
        - sha256:21081e3e35524e04
        title: Do date-renewed
      startTime: "2027-01-09T17:32:58Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:a619fe2c-0db8-46b4-90c5-6d445fed07b3:status:Overdue:1:plain
      occurrence: 1
      outboxName: date-renewed-overdue-1-90e6ef69
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:58Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:58Z"
    overdueTime: "2027-01-06T14:00:00Z"
    phase: Open
    previousDueTime: "2027-01-06T14:00:00Z"
    rescheduledDueTime: "2028-01-09T14:00:00Z"
    transitionTime: "2027-01-09T17:32:59Z"
    uid: a619fe2c-0db8-46b4-90c5-6d445fed07b3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:58Z"
    generation: 1
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:dueDate: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:58Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:58Z"
    name: date-today
    namespace: released
    uid: 61ac6296-2488-4f7f-bb7c-29cf4f31cd74
  spec:
    dueDate: "2027-01-09"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    timeZone: Etc/GMT+5
    title: Do date-today
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: due at 2027-01-09T14:00:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    dayEndTime: "2027-01-10T05:00:00Z"
    deadline: 1
    due: "2027-01-09"
    history:
      deliveries:
      - dueTime: "2027-01-09T14:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:58Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T14:00:00Z"
        title: Do date-today
      startTime: "2027-01-09T17:32:58Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:61ac6296-2488-4f7f-bb7c-29cf4f31cd74:status:Overdue:1:plain
      occurrence: 1
      outboxName: date-today-overdue-1-1a938b0b
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:58Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:58Z"
    overdueTime: "2027-01-09T14:00:00Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:32:58Z"
    uid: 61ac6296-2488-4f7f-bb7c-29cf4f31cd74
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:57Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:57Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:57Z"
    name: day-open
    namespace: released
    uid: 692ab2ce-984d-42f9-a8e5-d7fd3f0680f2
  spec:
    allDay: true
    dueTime: "2027-02-08T17:32:58Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    timeZone: Etc/GMT+5
    title: Do day-open
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:57Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:57Z"
      message: due at 2027-02-08T17:32:58Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:57Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-02-08"
    history:
      observed:
        dueTime: "2027-02-08T17:32:58Z"
        title: Do day-open
      startTime: "2027-01-09T17:32:57Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-09T17:32:57Z"
    uid: 692ab2ce-984d-42f9-a8e5-d7fd3f0680f2
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:57Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:57Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:57Z"
    name: day-overdue
    namespace: released
    uid: 1b47ae48-510d-4f4b-a801-ca02d07b9df0
  spec:
    allDay: true
    dueTime: "2027-01-09T16:32:58Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    timeZone: Etc/GMT+5
    title: Do day-overdue
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:57Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:57Z"
      message: due at 2027-01-09T16:32:58Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:57Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    dayEndTime: "2027-01-10T05:00:00Z"
    deadline: 1
    due: "2027-01-09"
    history:
      deliveries:
      - dueTime: "2027-01-09T16:32:58Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:57Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T16:32:58Z"
        title: Do day-overdue
      startTime: "2027-01-09T17:32:57Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:1b47ae48-510d-4f4b-a801-ca02d07b9df0:status:Overdue:1:plain
      occurrence: 1
      outboxName: day-overdue-overdue-1-aad9a845
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:57Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:57Z"
    overdueTime: "2027-01-09T16:32:58Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:32:57Z"
    uid: 1b47ae48-510d-4f4b-a801-ca02d07b9df0
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:57Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:57Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:58Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:58Z"
    name: day-rescheduled
    namespace: released
    uid: ec0c97fd-9211-44f7-bc60-03ca6ec66662
  spec:
    allDay: true
    dueTime: "2027-02-08T17:32:58Z"
    lastAction:
      by: admin
      dueTime: "2027-03-10T17:32:58Z"
      time: "2027-01-09T17:32:58Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-02-08T17:32:58Z"
      newDueTime: "2027-03-10T17:32:58Z"
      number: 1
      time: "2027-01-09T17:32:58Z"
      type: Rescheduled
    rescheduled:
      dueTime: "2027-03-10T17:32:58Z"
      replaces: "2027-02-08T17:32:58Z"
      time: "2027-01-09T17:32:58Z"
    state: Active
    timeZone: Etc/GMT+5
    title: Do day-rescheduled
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:57Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:57Z"
      message: due at 2027-03-10T17:32:58Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:57Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-03-10"
    history:
      actions:
      - by: admin
        dueTime: "2027-02-08T17:32:58Z"
        newDueTime: "2027-03-10T17:32:58Z"
        recordedTime: "2027-01-09T17:32:58Z"
        time: "2027-01-09T17:32:58Z"
        type: Rescheduled
      observed:
        actionNumber: 1
        dueTime: "2027-03-10T17:32:58Z"
        recorded:
        - sha256:87bc7ff12958b8d3
        title: Do day-rescheduled
      startTime: "2027-01-09T17:32:57Z"
    observedGeneration: 2
    phase: Open
    rescheduledDueTime: "2027-03-10T17:32:58Z"
    rescheduledTimeZone: Etc/GMT+5
    transitionTime: "2027-01-09T17:32:57Z"
    uid: ec0c97fd-9211-44f7-bc60-03ca6ec66662
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/digest-rows: '[{"title":"Renew cm-overdue","item":"released/cm-overdue-2027-01-09-dbc50d2c"},{"title":"Renew
        cm-acknowledged","item":"released/cm-acknowledged-2027-01-09-2119a36c"},{"title":"Renew
        cm-reassigned","item":"released/cm-reassigned-2027-01-09-ca9a73e8"},{"title":"Renew
        cm-deleted","item":"released/cm-deleted-2027-01-09-f1bce6b4"},{"title":"Imported
        overdue","item":"released/imported-overdue"},{"title":"Renew cm-adopted","item":"released/cm-adopted-2027-01-06-cb3768d5"},{"title":"Renew
        cm-retained","item":"released/cm-retained-2027-01-06-31348fc6"},{"title":"Board
        overdue","item":"released/board-overdue-19b1c6f65b21"},{"title":"Do renewed-overridden-overdue","item":"released/renewed-overridden-overdue"},{"title":"Do
        repeated","item":"released/repeated"},{"title":"Renew cm-earlier-template-overdue","item":"released/cm-earlier-template-overdue-2027-01-09-532fb54f"},{"title":"Do
        restored-incident","item":"released/restored-incident"},{"title":"Do restored-last","item":"released/restored-last"},{"title":"Do
        restored-acknowledged","item":"released/restored-acknowledged"},{"title":"Do
        restored-held","item":"released/restored-held"},{"title":"Do restored-pending","item":"released/restored-pending"},{"title":"Do
        escalated","item":"released/escalated"},{"title":"Do overdue","item":"released/overdue"},{"title":"Do
        unheard","item":"released/unheard"},{"title":"Do plugin-acknowledged","item":"released/plugin-acknowledged"},{"title":"Do
        plugin-ack-expired","item":"released/plugin-ack-expired"},{"title":"Review
        missed","item":"released/missed-20270109t1732"},{"title":"Do undone","item":"released/undone"},{"title":"tracked-open","item":"released/tracked-open"},{"title":"tracked-acknowledged","item":"released/tracked-acknowledged"},{"title":"tracked-held","item":"released/tracked-held"},{"title":"tracked-pending","item":"released/tracked-pending"},{"title":"Do
        channels-sent","item":"released/channels-sent"},{"title":"Do incident-acknowledged","item":"released/incident-acknowledged"},{"title":"Do
        mail-rerouted","item":"released/mail-rerouted"},{"title":"Do mail-rerouting","item":"released/mail-rerouting"},{"title":"Do
        channels-pending","item":"released/channels-pending"},{"title":"Do grouping-0","item":"released/grouping-0"},{"title":"Do
        grouping-1","item":"released/grouping-1"},{"title":"Do grouping-2","item":"released/grouping-2"},{"title":"Do
        mail-deferred","item":"released/mail-deferred"},{"title":"Do snoozed-twice","item":"released/snoozed-twice"},{"title":"Do
        grouping-3","item":"released/grouping-3"},{"title":"Do grouping-4","item":"released/grouping-4"},{"title":"Do
        grouping-5","item":"released/grouping-5"},{"title":"Do grouping-6","item":"released/grouping-6"},{"title":"Do
        grouping-7","item":"released/grouping-7"},{"title":"Do grouping-8","item":"released/grouping-8"},{"title":"Do
        grouping-9","item":"released/grouping-9"},{"title":"Do rescheduled-overdue","item":"released/rescheduled-overdue"},{"title":"Do
        date-today","item":"released/date-today"},{"title":"Do day-overdue","item":"released/day-overdue"},{"title":"Renew
        cm-reminded","item":"released/cm-reminded-2027-01-12-d041394c"},{"title":"Do
        open","item":"released/open"},{"title":"Do snoozed","item":"released/snoozed"},{"title":"Do
        reopened","item":"released/reopened"},{"title":"Do reminded","item":"released/reminded"},{"title":"Do
        plugin-reopened","item":"released/plugin-reopened"},{"title":"Review started","item":"released/started-open-20270112t0800"},{"title":"Review
        interval"},{"title":"Review run-early","item":"released/run-early-20270112t0900"},{"title":"Review
        waiting"},{"title":"Do rescheduled-reminded","item":"released/rescheduled-reminded"},{"title":"Audit","item":"released/former-20270114t0900"},{"title":"Do
        lapsed-snooze","item":"released/lapsed-snooze"},{"title":"Renew cm-snoozed","item":"released/cm-snoozed-2027-01-09-c8512c3d"},{"title":"Do
        plugin-snoozed","item":"released/plugin-snoozed"},{"title":"commented-snoozed","item":"released/commented-snoozed"}]'
      workitem.dev/digest-time: "2027-01-09T17:34:00Z"
    creationTimestamp: "2027-01-09T17:34:00Z"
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
      time: "2027-01-09T17:34:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:00Z"
    name: digest-pending-20270109t1734
    namespace: released
    uid: 1d908c39-f76f-4d01-967a-0ce73450724b
  spec:
    description: |-
      Overdue (45)
      • Renew cm-overdue (High, due Sat 9 Jan 16:32, ada)
      • Renew cm-acknowledged (High, due Sat 9 Jan 16:32, ada, acknowledged)
      • Renew cm-reassigned (High, due Sat 9 Jan 16:32, bob)
      • Renew cm-deleted (High, due Sat 9 Jan 16:32, ada)
      • Imported overdue (due 31 Jan 2020, bob)
      • Renew cm-adopted (due Wed 6 Jan 00:00, ada)
      • Renew cm-retained (due Wed 6 Jan 00:00, ada)
      • Board overdue (due Wed 6 Jan, ada@example.com)
      • Do renewed-overridden-overdue (renewed-overridden-overdue, due Wed 6 Jan 18:32)
      • Do repeated (repeated, due Fri 8 Jan 17:32)
      • Renew cm-earlier-template-overdue (due Sat 9 Jan 16:32, ada)
      • Do restored-incident (restored-incident, due Sat 9 Jan 17:31)
      • Do restored-last (restored-last, due Sat 9 Jan 17:31)
      • Do restored-acknowledged (restored-acknowledged, due Sat 9 Jan 17:31, acknowledged)
      • Do restored-held (restored-held, due Sat 9 Jan 17:31)
      • Do restored-pending (restored-pending, due Sat 9 Jan 17:31)
      • Do escalated (escalated, due Sat 9 Jan 17:31)
      • Do overdue (overdue, due Sat 9 Jan 17:31)
      • Do unheard (unheard, due Sat 9 Jan 17:31)
      • Do plugin-acknowledged (plugin-acknowledged, due Sat 9 Jan 17:31, acknowledged)
      • Do plugin-ack-expired (plugin-ack-expired, due Sat 9 Jan 17:31)
      • Review missed (due Sat 9 Jan 17:32)
      • Do undone (undone, due Sat 9 Jan 17:32)
      • tracked-open (tracked-open, due Sat 9 Jan 17:32)
      • tracked-acknowledged (tracked-acknowledged, due Sat 9 Jan 17:32, acknowledged)
      • tracked-held (tracked-held, due Sat 9 Jan 17:32)
      • tracked-pending (tracked-pending, due Sat 9 Jan 17:32)
      • Do channels-sent (channels-sent, due Sat 9 Jan 17:32)
      • Do incident-acknowledged (incident-acknowledged, due Sat 9 Jan 17:32, acknowledged)
      • Do mail-rerouted (mail-rerouted, due Sat 9 Jan 17:32, carol)
      • Do mail-rerouting (mail-rerouting, due Sat 9 Jan 17:32, carol)
      • Do channels-pending (channels-pending, due Sat 9 Jan 17:32)
      • Do grouping-0 (grouping-0, due Sat 9 Jan 17:32)
      • Do grouping-1 (grouping-1, due Sat 9 Jan 17:32)
      • Do grouping-2 (grouping-2, due Sat 9 Jan 17:32)
      • Do mail-deferred (mail-deferred, due Sat 9 Jan 17:32, dave)
      • Do snoozed-twice (snoozed-twice, due Sat 9 Jan 17:32)
      • Do grouping-3 (grouping-3, due Sat 9 Jan 17:32)
      • Do grouping-4 (grouping-4, due Sat 9 Jan 17:32)
      • Do grouping-5 (grouping-5, due Sat 9 Jan 17:32)
      • Do grouping-6 (grouping-6, due Sat 9 Jan 17:32)
      • Do grouping-7 (grouping-7, due Sat 9 Jan 17:32)
      • Do grouping-8 (grouping-8, due Sat 9 Jan 17:32)
      • Do grouping-9 (grouping-9, due Sat 9 Jan 17:32)
      • Do rescheduled-overdue (rescheduled-overdue, due Sat 9 Jan 17:32)

      Due today (2)
      • Do date-today (date-today, due Sat 9 Jan)
      • Do day-overdue (day-overdue, due Sat 9 Jan)

      Due within 7 days (13)
      • Renew cm-reminded (High, due Tue 12 Jan 00:00, ada)
      • Do open (open, due Sat 9 Jan 18:32)
      • Do snoozed (snoozed, due Sat 9 Jan 18:32)
      • Do reopened (reopened, due Sat 9 Jan 18:32)
      • Do reminded (reminded, due Mon 11 Jan 17:32)
      • Do plugin-reopened (plugin-reopened, due Mon 11 Jan 17:32, bob)
      • Review started (open, due Tue 12 Jan 08:00, ada)
      • Review interval (due Tue 12 Jan 09:00, scheduled)
      • Review run-early (due Tue 12 Jan 09:00)
      • Review waiting (due Tue 12 Jan 09:00, scheduled)
      • Do rescheduled-reminded (rescheduled-reminded, due Tue 12 Jan 17:32)
      • Audit (due Thu 14 Jan 09:00)
      • Do lapsed-snooze (lapsed-snooze, due Sat 16 Jan 17:33)

      Snoozed (3)
      • Renew cm-snoozed (High, due Sat 9 Jan 16:32, ada, snoozed until Sun 10 Jan 17:32)
      • Do plugin-snoozed (plugin-snoozed, due Sat 9 Jan 17:31, snoozed until Sun 10 Jan 17:32)
      • commented-snoozed (commented-snoozed, due Sat 9 Jan 17:32, snoozed until Sun 10 Jan 17:33)

      Some work of 1 schedule is missing (schedule released/invalid: schedule has the invalid value "25" for the hour: use 0 to 23; * matches any value, 1,4 is a list, 1-5 is a range and */2 is a step).

      As of Sat 9 Jan 2027 17:34 (UTC).
    dueTime: "2027-01-09T17:34:00Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: 'Review digest-pending: 45 overdue, 15 due within 7 days, 3 snoozed'
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:00Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:00Z"
      message: due at 2027-01-09T17:34:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:00Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:34:00Z"
    history:
      observed:
        dueTime: "2027-01-09T17:34:00Z"
        title: 'Review digest-pending: 45 overdue, 15 due within 7 days, 3 snoozed'
      startTime: "2027-01-09T17:34:00Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:1d908c39-f76f-4d01-967a-0ce73450724b:status:Overdue:1:suspended
      occurrence: 1
      outboxName: digest-pending-20270109t1734-overdue-1-38a286a6
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2027-01-09T17:34:00Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:00Z"
    overdueTime: "2027-01-09T17:34:00Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:00Z"
    uid: 1d908c39-f76f-4d01-967a-0ce73450724b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/digest-rows: '[{"title":"Renew cm-overdue","item":"released/cm-overdue-2027-01-09-dbc50d2c"},{"title":"Renew
        cm-acknowledged","item":"released/cm-acknowledged-2027-01-09-2119a36c"},{"title":"Renew
        cm-reassigned","item":"released/cm-reassigned-2027-01-09-ca9a73e8"},{"title":"Renew
        cm-deleted","item":"released/cm-deleted-2027-01-09-f1bce6b4"},{"title":"Imported
        overdue","item":"released/imported-overdue"},{"title":"Renew cm-adopted","item":"released/cm-adopted-2027-01-06-cb3768d5"},{"title":"Renew
        cm-retained","item":"released/cm-retained-2027-01-06-31348fc6"},{"title":"Board
        overdue","item":"released/board-overdue-19b1c6f65b21"},{"title":"Do renewed-overridden-overdue","item":"released/renewed-overridden-overdue"},{"title":"Do
        repeated","item":"released/repeated"},{"title":"Renew cm-earlier-template-overdue","item":"released/cm-earlier-template-overdue-2027-01-09-532fb54f"},{"title":"Do
        restored-incident","item":"released/restored-incident"},{"title":"Do restored-last","item":"released/restored-last"},{"title":"Do
        restored-acknowledged","item":"released/restored-acknowledged"},{"title":"Do
        restored-held","item":"released/restored-held"},{"title":"Do restored-pending","item":"released/restored-pending"},{"title":"Do
        escalated","item":"released/escalated"},{"title":"Do overdue","item":"released/overdue"},{"title":"Do
        unheard","item":"released/unheard"},{"title":"Do plugin-acknowledged","item":"released/plugin-acknowledged"},{"title":"Do
        plugin-ack-expired","item":"released/plugin-ack-expired"},{"title":"Review
        missed","item":"released/missed-20270109t1732"},{"title":"Do undone","item":"released/undone"},{"title":"tracked-open","item":"released/tracked-open"},{"title":"tracked-acknowledged","item":"released/tracked-acknowledged"},{"title":"tracked-held","item":"released/tracked-held"},{"title":"tracked-pending","item":"released/tracked-pending"},{"title":"Do
        channels-sent","item":"released/channels-sent"},{"title":"Do incident-acknowledged","item":"released/incident-acknowledged"},{"title":"Do
        mail-rerouted","item":"released/mail-rerouted"},{"title":"Do mail-rerouting","item":"released/mail-rerouting"},{"title":"Do
        channels-pending","item":"released/channels-pending"},{"title":"Do grouping-0","item":"released/grouping-0"},{"title":"Do
        grouping-1","item":"released/grouping-1"},{"title":"Do grouping-2","item":"released/grouping-2"},{"title":"Do
        mail-deferred","item":"released/mail-deferred"},{"title":"Do snoozed-twice","item":"released/snoozed-twice"},{"title":"Do
        grouping-3","item":"released/grouping-3"},{"title":"Do grouping-4","item":"released/grouping-4"},{"title":"Do
        grouping-5","item":"released/grouping-5"},{"title":"Do grouping-6","item":"released/grouping-6"},{"title":"Do
        grouping-7","item":"released/grouping-7"},{"title":"Do grouping-8","item":"released/grouping-8"},{"title":"Do
        grouping-9","item":"released/grouping-9"},{"title":"Do rescheduled-overdue","item":"released/rescheduled-overdue"},{"title":"Do
        date-today","item":"released/date-today"},{"title":"Do day-overdue","item":"released/day-overdue"},{"title":"Renew
        cm-reminded","item":"released/cm-reminded-2027-01-12-d041394c"},{"title":"Do
        open","item":"released/open"},{"title":"Do snoozed","item":"released/snoozed"},{"title":"Do
        reopened","item":"released/reopened"},{"title":"Do reminded","item":"released/reminded"},{"title":"Do
        plugin-reopened","item":"released/plugin-reopened"},{"title":"Review started","item":"released/started-open-20270112t0800"},{"title":"Review
        interval"},{"title":"Review run-early","item":"released/run-early-20270112t0900"},{"title":"Review
        waiting"},{"title":"Do rescheduled-reminded","item":"released/rescheduled-reminded"},{"title":"Audit","item":"released/former-20270114t0900"},{"title":"Do
        lapsed-snooze","item":"released/lapsed-snooze"},{"title":"Renew cm-snoozed","item":"released/cm-snoozed-2027-01-09-c8512c3d"},{"title":"Do
        plugin-snoozed","item":"released/plugin-snoozed"},{"title":"commented-snoozed","item":"released/commented-snoozed"}]'
      workitem.dev/digest-time: "2027-01-09T17:34:00Z"
    creationTimestamp: "2027-01-09T17:34:00Z"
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
      time: "2027-01-09T17:34:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:02Z"
    name: digest-sent-20270109t1734
    namespace: released
    uid: 837101e7-4f4e-48e6-a4e7-c0de008a2e3e
  spec:
    completion:
      dueTime: "2027-01-09T17:34:00Z"
      note: The digest was sent.
      time: "2027-01-09T17:34:02Z"
    description: |-
      Overdue (45)
      • Renew cm-overdue (High, due Sat 9 Jan 16:32, ada)
      • Renew cm-acknowledged (High, due Sat 9 Jan 16:32, ada, acknowledged)
      • Renew cm-reassigned (High, due Sat 9 Jan 16:32, bob)
      • Renew cm-deleted (High, due Sat 9 Jan 16:32, ada)
      • Imported overdue (due 31 Jan 2020, bob)
      • Renew cm-adopted (due Wed 6 Jan 00:00, ada)
      • Renew cm-retained (due Wed 6 Jan 00:00, ada)
      • Board overdue (due Wed 6 Jan, ada@example.com)
      • Do renewed-overridden-overdue (renewed-overridden-overdue, due Wed 6 Jan 18:32)
      • Do repeated (repeated, due Fri 8 Jan 17:32)
      • Renew cm-earlier-template-overdue (due Sat 9 Jan 16:32, ada)
      • Do restored-incident (restored-incident, due Sat 9 Jan 17:31)
      • Do restored-last (restored-last, due Sat 9 Jan 17:31)
      • Do restored-acknowledged (restored-acknowledged, due Sat 9 Jan 17:31, acknowledged)
      • Do restored-held (restored-held, due Sat 9 Jan 17:31)
      • Do restored-pending (restored-pending, due Sat 9 Jan 17:31)
      • Do escalated (escalated, due Sat 9 Jan 17:31)
      • Do overdue (overdue, due Sat 9 Jan 17:31)
      • Do unheard (unheard, due Sat 9 Jan 17:31)
      • Do plugin-acknowledged (plugin-acknowledged, due Sat 9 Jan 17:31, acknowledged)
      • Do plugin-ack-expired (plugin-ack-expired, due Sat 9 Jan 17:31)
      • Review missed (due Sat 9 Jan 17:32)
      • Do undone (undone, due Sat 9 Jan 17:32)
      • tracked-open (tracked-open, due Sat 9 Jan 17:32)
      • tracked-acknowledged (tracked-acknowledged, due Sat 9 Jan 17:32, acknowledged)
      • tracked-held (tracked-held, due Sat 9 Jan 17:32)
      • tracked-pending (tracked-pending, due Sat 9 Jan 17:32)
      • Do channels-sent (channels-sent, due Sat 9 Jan 17:32)
      • Do incident-acknowledged (incident-acknowledged, due Sat 9 Jan 17:32, acknowledged)
      • Do mail-rerouted (mail-rerouted, due Sat 9 Jan 17:32, carol)
      • Do mail-rerouting (mail-rerouting, due Sat 9 Jan 17:32, carol)
      • Do channels-pending (channels-pending, due Sat 9 Jan 17:32)
      • Do grouping-0 (grouping-0, due Sat 9 Jan 17:32)
      • Do grouping-1 (grouping-1, due Sat 9 Jan 17:32)
      • Do grouping-2 (grouping-2, due Sat 9 Jan 17:32)
      • Do mail-deferred (mail-deferred, due Sat 9 Jan 17:32, dave)
      • Do snoozed-twice (snoozed-twice, due Sat 9 Jan 17:32)
      • Do grouping-3 (grouping-3, due Sat 9 Jan 17:32)
      • Do grouping-4 (grouping-4, due Sat 9 Jan 17:32)
      • Do grouping-5 (grouping-5, due Sat 9 Jan 17:32)
      • Do grouping-6 (grouping-6, due Sat 9 Jan 17:32)
      • Do grouping-7 (grouping-7, due Sat 9 Jan 17:32)
      • Do grouping-8 (grouping-8, due Sat 9 Jan 17:32)
      • Do grouping-9 (grouping-9, due Sat 9 Jan 17:32)
      • Do rescheduled-overdue (rescheduled-overdue, due Sat 9 Jan 17:32)

      Due today (2)
      • Do date-today (date-today, due Sat 9 Jan)
      • Do day-overdue (day-overdue, due Sat 9 Jan)

      Due within 7 days (13)
      • Renew cm-reminded (High, due Tue 12 Jan 00:00, ada)
      • Do open (open, due Sat 9 Jan 18:32)
      • Do snoozed (snoozed, due Sat 9 Jan 18:32)
      • Do reopened (reopened, due Sat 9 Jan 18:32)
      • Do reminded (reminded, due Mon 11 Jan 17:32)
      • Do plugin-reopened (plugin-reopened, due Mon 11 Jan 17:32, bob)
      • Review started (open, due Tue 12 Jan 08:00, ada)
      • Review interval (due Tue 12 Jan 09:00, scheduled)
      • Review run-early (due Tue 12 Jan 09:00)
      • Review waiting (due Tue 12 Jan 09:00, scheduled)
      • Do rescheduled-reminded (rescheduled-reminded, due Tue 12 Jan 17:32)
      • Audit (due Thu 14 Jan 09:00)
      • Do lapsed-snooze (lapsed-snooze, due Sat 16 Jan 17:33)

      Snoozed (3)
      • Renew cm-snoozed (High, due Sat 9 Jan 16:32, ada, snoozed until Sun 10 Jan 17:32)
      • Do plugin-snoozed (plugin-snoozed, due Sat 9 Jan 17:31, snoozed until Sun 10 Jan 17:32)
      • commented-snoozed (commented-snoozed, due Sat 9 Jan 17:32, snoozed until Sun 10 Jan 17:33)

      Some work of 1 schedule is missing (schedule released/invalid: schedule has the invalid value "25" for the hour: use 0 to 23; * matches any value, 1,4 is a list, 1-5 is a range and */2 is a step).

      As of Sat 9 Jan 2027 17:34 (UTC).
    dueTime: "2027-01-09T17:34:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    title: 'Review digest-sent: 45 overdue, 15 due within 7 days, 3 snoozed'
  status:
    completedDueTime: "2027-01-09T17:34:00Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:00Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:02Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:01Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:02Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T17:34:00Z"
    history:
      actions:
      - dueTime: "2027-01-09T17:34:00Z"
        note: The digest was sent.
        recordedTime: "2027-01-09T17:34:02Z"
        time: "2027-01-09T17:34:02Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-09T17:34:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:34:01Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:34:00Z"
        recorded:
        - sha256:852c45064dadb0b3
        title: 'Review digest-sent: 45 overdue, 15 due within 7 days, 3 snoozed'
      startTime: "2027-01-09T17:34:00Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:837101e7-4f4e-48e6-a4e7-c0de008a2e3e:status:Overdue:1:plain
      occurrence: 1
      outboxName: digest-sent-20270109t1734-overdue-1-e5c1c452
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:34:00Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:00Z"
    overdueTime: "2027-01-09T17:34:00Z"
    phase: Completed
    transitionTime: "2027-01-09T17:34:02Z"
    uid: 837101e7-4f4e-48e6-a4e7-c0de008a2e3e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:16Z"
    name: escalated
    namespace: released
    uid: cb03c706-64cb-4701-bcf2-8d4e14b0d854
  spec:
    dueTime: "2027-01-09T17:31:16Z"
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
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: due at 2027-01-09T17:31:16Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:31:16Z"
    escalationLevel: 1
    history:
      deliveries:
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: accepting
        result: Sent
        time: "2027-01-09T17:32:15Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:16Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:31:16Z"
        escalationLevel: 1
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:16Z"
        transition: Escalated
      observed:
        dueTime: "2027-01-09T17:31:16Z"
        title: Do escalated
      startTime: "2027-01-09T17:32:15Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:cb03c706-64cb-4701-bcf2-8d4e14b0d854:status:Overdue:1:accepting
      occurrence: 1
      outboxName: escalated-overdue-1-a2bd604f
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-09T17:32:15Z"
    - deadline: 1
      idempotencyKey: work-item:cb03c706-64cb-4701-bcf2-8d4e14b0d854:status:Overdue:1:plain
      occurrence: 1
      outboxName: escalated-overdue-1-7d6291e0
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:15Z"
    - deadline: 1
      escalationLevel: 1
      idempotencyKey: work-item:cb03c706-64cb-4701-bcf2-8d4e14b0d854:status:Escalated-1:1:plain
      occurrence: 1
      outboxName: escalated-escalated-1-1-d7cd25f6
      phase: Sent
      providerName: plain
      transition: Escalated
      transitionTime: "2027-01-09T17:32:15Z"
    notifyOccurrence: 1
    observedEscalations:
    - 0s
    - 1h0m0s
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:15Z"
    overdueTime: "2027-01-09T17:31:16Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    uid: cb03c706-64cb-4701-bcf2-8d4e14b0d854
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"fields":{"spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/reminders":"b93ceb4ce508","spec/title":"e3bcec432e03"}}'
    creationTimestamp: "2027-01-09T17:33:25Z"
    generation: 1
    labels:
      workitem.dev/schedule: renamed
      workitem.dev/scheduled-time: 20270114t0900
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:25Z"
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
            f:workitem.dev/scheduled-time: {}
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
      manager: workitem-operator
      operation: Update
      time: "2027-01-09T17:33:26Z"
    name: former-20270114t0900
    namespace: released
    uid: 1dbc2000-a72d-4e48-bc69-45552ba0caf5
  spec:
    dueTime: "2027-01-14T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    state: Active
    title: Audit
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:25Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:25Z"
      message: due at 2027-01-14T09:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:25Z"
      message: waiting for the overdue notification or an escalation; reminders do
        not count, so see status.notifications for them
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-14T09:00:00Z"
    history:
      deliveries:
      - dueTime: "2027-01-14T09:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:33:25Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-14T09:00:00Z"
        title: Audit
      startTime: "2027-01-09T17:33:25Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:1dbc2000-a72d-4e48-bc69-45552ba0caf5:status:Reminder-604800-1799917200:1:plain
      occurrence: 1
      outboxName: former-20270114t0900-reminder-604800-1799917200-1-8628504a
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-09T17:33:25Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-14T09:00:00Z"
    transitionTime: "2027-01-09T17:33:25Z"
    uid: 1dbc2000-a72d-4e48-bc69-45552ba0caf5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:20Z"
    name: grouping-0
    namespace: released
    uid: 0f9123be-a974-4c5f-ab74-ce389758a04c
  spec:
    dueTime: "2027-01-09T17:32:19Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-0
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: due at 2027-01-09T17:32:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:20Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:32:19Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:32:19Z"
        providerName: grouping
        result: Sent
        time: "2027-01-09T17:33:20Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:32:19Z"
        title: Do grouping-0
      startTime: "2027-01-09T17:33:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:0f9123be-a974-4c5f-ab74-ce389758a04c:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-0-overdue-1-4161de46
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-09T17:33:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:18Z"
    overdueTime: "2027-01-09T17:32:19Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:18Z"
    uid: 0f9123be-a974-4c5f-ab74-ce389758a04c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:20Z"
    name: grouping-1
    namespace: released
    uid: 52adae8a-b2dd-4261-bca5-5156c8fc735f
  spec:
    dueTime: "2027-01-09T17:32:19Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-1
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: due at 2027-01-09T17:32:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:20Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:32:19Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:32:19Z"
        providerName: grouping
        result: Sent
        time: "2027-01-09T17:33:20Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:32:19Z"
        title: Do grouping-1
      startTime: "2027-01-09T17:33:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:52adae8a-b2dd-4261-bca5-5156c8fc735f:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-1-overdue-1-0a02c46a
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-09T17:33:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:18Z"
    overdueTime: "2027-01-09T17:32:19Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:18Z"
    uid: 52adae8a-b2dd-4261-bca5-5156c8fc735f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:21Z"
    name: grouping-2
    namespace: released
    uid: 3a079a90-e451-4392-8d2a-75984e44216f
  spec:
    dueTime: "2027-01-09T17:32:19Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-2
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: due at 2027-01-09T17:32:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:32:19Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:32:19Z"
        providerName: grouping
        result: Sent
        time: "2027-01-09T17:33:20Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:32:19Z"
        title: Do grouping-2
      startTime: "2027-01-09T17:33:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:3a079a90-e451-4392-8d2a-75984e44216f:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-2-overdue-1-a1c20093
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-09T17:33:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:18Z"
    overdueTime: "2027-01-09T17:32:19Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:18Z"
    uid: 3a079a90-e451-4392-8d2a-75984e44216f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:19Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:20Z"
    name: grouping-3
    namespace: released
    uid: b2be3571-4853-4dad-9e85-3e35a1a60dbe
  spec:
    dueTime: "2027-01-09T17:32:20Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-3
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:19Z"
      message: due at 2027-01-09T17:32:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:20Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:32:20Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:32:20Z"
        providerName: grouping
        result: Sent
        time: "2027-01-09T17:33:20Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:32:20Z"
        title: Do grouping-3
      startTime: "2027-01-09T17:33:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b2be3571-4853-4dad-9e85-3e35a1a60dbe:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-3-overdue-1-718d62c4
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-09T17:33:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:19Z"
    overdueTime: "2027-01-09T17:32:20Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:19Z"
    uid: b2be3571-4853-4dad-9e85-3e35a1a60dbe
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:19Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:20Z"
    name: grouping-4
    namespace: released
    uid: 04a62318-1c66-4da7-8f25-cf4510796b8c
  spec:
    dueTime: "2027-01-09T17:32:20Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-4
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:19Z"
      message: due at 2027-01-09T17:32:20Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:20Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:32:20Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:32:20Z"
        providerName: grouping
        result: Sent
        time: "2027-01-09T17:33:20Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:32:20Z"
        title: Do grouping-4
      startTime: "2027-01-09T17:33:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:04a62318-1c66-4da7-8f25-cf4510796b8c:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-4-overdue-1-6623785c
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-09T17:33:19Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:19Z"
    overdueTime: "2027-01-09T17:32:20Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:19Z"
    uid: 04a62318-1c66-4da7-8f25-cf4510796b8c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:21Z"
    name: grouping-5
    namespace: released
    uid: 9774639e-d00f-4599-bca5-2ba286679ba5
  spec:
    dueTime: "2027-01-09T17:32:22Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-5
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: due at 2027-01-09T17:32:22Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:21Z"
      message: the Overdue notification to grouping is due but has not been delivered;
        fix the cause that `kubectl -n released describe notificationoutbox grouping-5-overdue-1-e8ee9997`
        or `kubectl -n released describe notificationproviders.workitem.dev grouping`
        shows, such as a wrong token or spec.suspend, and it is sent automatically
      observedGeneration: 1
      reason: NotDelivered
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:32:22Z"
    history:
      observed:
        dueTime: "2027-01-09T17:32:22Z"
        title: Do grouping-5
      startTime: "2027-01-09T17:33:21Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:9774639e-d00f-4599-bca5-2ba286679ba5:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-5-overdue-1-e8ee9997
      phase: Pending
      problem: Stalled
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-09T17:33:21Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:21Z"
    overdueTime: "2027-01-09T17:32:22Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:21Z"
    uid: 9774639e-d00f-4599-bca5-2ba286679ba5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:21Z"
    name: grouping-6
    namespace: released
    uid: f6d2b054-83e6-4172-ab4a-b017499a43db
  spec:
    dueTime: "2027-01-09T17:32:22Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-6
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: due at 2027-01-09T17:32:22Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:21Z"
      message: the Overdue notification to grouping is due but has not been delivered;
        fix the cause that `kubectl -n released describe notificationoutbox grouping-6-overdue-1-6e33d342`
        or `kubectl -n released describe notificationproviders.workitem.dev grouping`
        shows, such as a wrong token or spec.suspend, and it is sent automatically
      observedGeneration: 1
      reason: NotDelivered
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:32:22Z"
    history:
      observed:
        dueTime: "2027-01-09T17:32:22Z"
        title: Do grouping-6
      startTime: "2027-01-09T17:33:21Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:f6d2b054-83e6-4172-ab4a-b017499a43db:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-6-overdue-1-6e33d342
      phase: Pending
      problem: Stalled
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-09T17:33:21Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:21Z"
    overdueTime: "2027-01-09T17:32:22Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:21Z"
    uid: f6d2b054-83e6-4172-ab4a-b017499a43db
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:21Z"
    name: grouping-7
    namespace: released
    uid: 7b889ad4-270e-450c-b994-cc4608ea1577
  spec:
    dueTime: "2027-01-09T17:32:22Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-7
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: due at 2027-01-09T17:32:22Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:21Z"
      message: the Overdue notification to grouping is due but has not been delivered;
        fix the cause that `kubectl -n released describe notificationoutbox grouping-7-overdue-1-6d770ab2`
        or `kubectl -n released describe notificationproviders.workitem.dev grouping`
        shows, such as a wrong token or spec.suspend, and it is sent automatically
      observedGeneration: 1
      reason: NotDelivered
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:32:22Z"
    history:
      observed:
        dueTime: "2027-01-09T17:32:22Z"
        title: Do grouping-7
      startTime: "2027-01-09T17:33:21Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:7b889ad4-270e-450c-b994-cc4608ea1577:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-7-overdue-1-6d770ab2
      phase: Pending
      problem: Stalled
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-09T17:33:21Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:21Z"
    overdueTime: "2027-01-09T17:32:22Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:21Z"
    uid: 7b889ad4-270e-450c-b994-cc4608ea1577
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:21Z"
    name: grouping-8
    namespace: released
    uid: 3cc937e4-b347-4551-b741-84f965a70a27
  spec:
    dueTime: "2027-01-09T17:32:22Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-8
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: due at 2027-01-09T17:32:22Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:21Z"
      message: the Overdue notification to grouping is due but has not been delivered;
        fix the cause that `kubectl -n released describe notificationoutbox grouping-8-overdue-1-e83cea28`
        or `kubectl -n released describe notificationproviders.workitem.dev grouping`
        shows, such as a wrong token or spec.suspend, and it is sent automatically
      observedGeneration: 1
      reason: NotDelivered
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:32:22Z"
    history:
      observed:
        dueTime: "2027-01-09T17:32:22Z"
        title: Do grouping-8
      startTime: "2027-01-09T17:33:21Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:3cc937e4-b347-4551-b741-84f965a70a27:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-8-overdue-1-e83cea28
      phase: Pending
      problem: Stalled
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-09T17:33:21Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:21Z"
    overdueTime: "2027-01-09T17:32:22Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:21Z"
    uid: 3cc937e4-b347-4551-b741-84f965a70a27
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:21Z"
    name: grouping-9
    namespace: released
    uid: 774c440f-c761-46d7-a55a-fef579312dbb
  spec:
    dueTime: "2027-01-09T17:32:22Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-9
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: due at 2027-01-09T17:32:22Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:21Z"
      message: the Overdue notification to grouping is due but has not been delivered;
        fix the cause that `kubectl -n released describe notificationoutbox grouping-9-overdue-1-55fd855e`
        or `kubectl -n released describe notificationproviders.workitem.dev grouping`
        shows, such as a wrong token or spec.suspend, and it is sent automatically
      observedGeneration: 1
      reason: NotDelivered
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:32:22Z"
    history:
      observed:
        dueTime: "2027-01-09T17:32:22Z"
        title: Do grouping-9
      startTime: "2027-01-09T17:33:21Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:774c440f-c761-46d7-a55a-fef579312dbb:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-9-overdue-1-55fd855e
      phase: Pending
      problem: Stalled
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-09T17:33:21Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:21Z"
    overdueTime: "2027-01-09T17:32:22Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:21Z"
    uid: 774c440f-c761-46d7-a55a-fef579312dbb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:59Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:59Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:59Z"
    name: halfway
    namespace: released
    uid: af970807-0830-4e87-9709-4cca4f6bfad4
  spec:
    dueTime: "2027-01-29T17:33:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Active
    title: Do halfway
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:59Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:59Z"
      message: due at 2027-01-29T17:33:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:59Z"
      message: waiting for the overdue notification or an escalation; reminders do
        not count, so see status.notifications for them
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-29T17:33:00Z"
    history:
      actions:
      - dueTime: "2027-01-19T17:33:00Z"
        newDueTime: "2027-01-29T17:33:00Z"
        recordedTime: "2027-01-09T17:32:59Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-19T17:33:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:59Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-29T17:33:00Z"
        title: Do halfway
      startTime: "2027-01-09T17:32:59Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:af970807-0830-4e87-9709-4cca4f6bfad4:status:Reminder-2592000-1800379980:1:plain
      occurrence: 1
      outboxName: halfway-reminder-2592000-1800379980-1-d4ffc1e1
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-09T17:32:59Z"
    observedGeneration: 2
    phase: Open
    reminderCatchUpTime: "2027-01-19T17:33:00Z"
    reminderDueTime: "2027-01-29T17:33:00Z"
    reminderPreviousDueTime: "2027-01-19T17:33:00Z"
    reminderStartTime: "2027-01-09T17:32:59Z"
    transitionTime: "2027-01-09T17:32:59Z"
    uid: af970807-0830-4e87-9709-4cca4f6bfad4
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:59Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:00Z"
    name: holding-completion
    namespace: released
    uid: d601e1cd-b31c-4197-a7ca-b77fb8ee6e14
  spec:
    dueTime: "2027-01-06T16:33:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do holding-completion
  status:
    completedDueTime: "2027-01-06T16:33:00Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:59Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:00Z"
      message: the item is completed
      observedGeneration: 3
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:00Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:33:00Z"
      message: the item is completed
      observedGeneration: 3
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-06T16:33:00Z"
    history:
      actions:
      - dueTime: "2027-01-06T17:33:00Z"
        recordedTime: "2027-01-09T17:33:00Z"
        type: Completed
      - dueTime: "2027-01-06T17:33:00Z"
        newDueTime: "2027-01-06T16:33:00Z"
        recordedTime: "2027-01-09T17:33:00Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-06T17:33:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:33:00Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-06T16:33:00Z"
        title: Do holding-completion
      startTime: "2027-01-09T17:32:59Z"
    movedActions:
    - dueTime: "2027-01-06T17:33:00Z"
      state: Holding
      type: Completed
    notifications:
    - deadline: 1
      idempotencyKey: work-item:d601e1cd-b31c-4197-a7ca-b77fb8ee6e14:status:Overdue:1:plain
      occurrence: 1
      outboxName: holding-completion-overdue-1-e2a07a48
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:59Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:59Z"
    overdueTime: "2027-01-06T17:33:00Z"
    phase: Completed
    transitionTime: "2027-01-09T17:33:00Z"
    uid: d601e1cd-b31c-4197-a7ca-b77fb8ee6e14
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"81b637d8fcd2","dueTime":"f602980157aa","state":"d353a99eb455","title":"45227f739180"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-07-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY","choices":{"columns":{"status":"Status"},"revision":1}}'
    creationTimestamp: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:51Z"
    name: imported-cancelled
    namespace: released
    uid: cc169fd9-4787-4fa1-804c-c7760f95066f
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
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the item is cancelled
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the item was completed or cancelled before an overdue notification
        or escalation was due
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the item is cancelled
      observedGeneration: 1
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    due: "2020-07-15"
    history:
      actions:
      - dueTime: "2020-07-15T07:00:00Z"
        recordedTime: "2027-01-09T17:32:51Z"
        type: Cancelled
      observed:
        dueTime: "2020-07-15T07:00:00Z"
        title: Imported cancelled
      startTime: "2027-01-09T17:32:51Z"
    observedGeneration: 1
    phase: Cancelled
    transitionTime: "2027-01-09T17:32:51Z"
    uid: cc169fd9-4787-4fa1-804c-c7760f95066f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"fdee430d40bd","dueTime":"49a15baae6dd","title":"8939344187c3"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-08-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY","choices":{"columns":{"status":"Status"},"revision":1}}'
    creationTimestamp: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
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
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:52Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:52Z"
    name: imported-completed
    namespace: released
    uid: 4c6506bb-7fc2-4e6e-81d0-233a9ad01cd5
  spec:
    allDay: true
    assignee: ada
    completion:
      by: admin
      dueTime: "2020-08-15T07:00:00Z"
      time: "2027-01-09T17:32:52Z"
    dueTime: "2020-08-15T07:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2020-08-15T07:00:00Z"
      number: 1
      time: "2027-01-09T17:32:52Z"
      type: Completed
    reminders:
    - before: 30d
    state: Completed
    timeZone: Europe/Berlin
    title: Imported completed
  status:
    assignee: ada
    completedDueTime: "2020-08-15T07:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:52Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:52Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2020-08-15"
    history:
      actions:
      - by: admin
        dueTime: "2020-08-15T07:00:00Z"
        recordedTime: "2027-01-09T17:32:52Z"
        time: "2027-01-09T17:32:52Z"
        type: Completed
      deliveries:
      - dueTime: "2020-08-15T07:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:51Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2020-08-15T07:00:00Z"
        recorded:
        - sha256:b26aadef99034f8e
        title: Imported completed
      startTime: "2027-01-09T17:32:51Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:4c6506bb-7fc2-4e6e-81d0-233a9ad01cd5:status:Overdue:1:plain
      occurrence: 1
      outboxName: imported-completed-overdue-1-73ad909f
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:51Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:51Z"
    overdueTime: "2020-08-15T07:00:00Z"
    phase: Completed
    reminderDueTime: "2020-08-15T07:00:00Z"
    transitionTime: "2027-01-09T17:32:52Z"
    uid: 4c6506bb-7fc2-4e6e-81d0-233a9ad01cd5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"fdee430d40bd","dueTime":"6658c87881ce","title":"190cb993c33f"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-02-01
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY","choices":{"columns":{"status":"Status"},"revision":1}}'
    creationTimestamp: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:51Z"
    name: imported-day-first
    namespace: released
    uid: d5081ac9-0d7f-4091-a62c-3e68a500d2cc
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
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: due at 2090-02-01T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2090-02-01"
    history:
      observed:
        dueTime: "2090-02-01T08:00:00Z"
        title: Imported day first
      startTime: "2027-01-09T17:32:51Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2090-02-01T08:00:00Z"
    transitionTime: "2027-01-09T17:32:51Z"
    uid: d5081ac9-0d7f-4091-a62c-3e68a500d2cc
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"81b637d8fcd2","dueTime":"51785feae4b7","state":"22a970d2e5b1","title":"a218eef617fd"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-06-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY","choices":{"columns":{"status":"Status"},"revision":1}}'
    creationTimestamp: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:51Z"
    name: imported-done
    namespace: released
    uid: 56b7ecbb-841f-4490-979e-0a187d3c3eca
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
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the item is completed
      observedGeneration: 1
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the item was completed or cancelled before an overdue notification
        or escalation was due
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the item is completed
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2020-06-15"
    history:
      actions:
      - dueTime: "2020-06-15T07:00:00Z"
        note: Marked as done in the imported file
        recordedTime: "2027-01-09T17:32:51Z"
        type: Completed
      observed:
        dueTime: "2020-06-15T07:00:00Z"
        recorded:
        - sha256:7daf0c6c9972d3a4
        title: Imported done
      startTime: "2027-01-09T17:32:51Z"
    observedGeneration: 1
    phase: Completed
    transitionTime: "2027-01-09T17:32:51Z"
    uid: 56b7ecbb-841f-4490-979e-0a187d3c3eca
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"fdee430d40bd","dueTime":"2495828d875a","title":"7f4c6c1782d9"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-05-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY","choices":{"columns":{"status":"Status"},"revision":1}}'
    creationTimestamp: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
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
          f:recentActions: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:53Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:53Z"
    name: imported-edited
    namespace: released
    uid: a970c1f2-8ba4-446a-af8b-97cf7daa82f4
  spec:
    allDay: true
    assignee: carol
    dueTime: "2090-05-15T07:00:00Z"
    lastAction:
      assignee: carol
      by: admin
      dueTime: "2090-05-15T07:00:00Z"
      time: "2027-01-09T17:32:53Z"
      type: Assigned
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - assignee: carol
      by: admin
      dueTime: "2090-05-15T07:00:00Z"
      number: 1
      time: "2027-01-09T17:32:53Z"
      type: Assigned
    reminders:
    - before: 30d
    state: Active
    timeZone: Europe/Berlin
    title: Imported edited
  status:
    assignee: carol
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: due at 2090-05-15T07:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2090-05-15"
    history:
      actions:
      - assignee: carol
        by: admin
        dueTime: "2090-05-15T07:00:00Z"
        previousAssignee: ada
        recordedTime: "2027-01-09T17:32:53Z"
        time: "2027-01-09T17:32:53Z"
        type: Assigned
      observed:
        actionNumber: 1
        dueTime: "2090-05-15T07:00:00Z"
        recorded:
        - sha256:5413bdbdb0ce879b
        title: Imported edited
      startTime: "2027-01-09T17:32:51Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2090-05-15T07:00:00Z"
    transitionTime: "2027-01-09T17:32:51Z"
    uid: a970c1f2-8ba4-446a-af8b-97cf7daa82f4
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"fdee430d40bd","dueTime":"53a5ad503426","priority":"c4ebc6d4a583","title":"1d3771d832b6"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-03-25
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY","choices":{"columns":{"status":"Status"},"revision":1}}'
    creationTimestamp: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:51Z"
    name: imported-open
    namespace: released
    uid: edb66215-b307-46e4-bbc2-1aa1105983e2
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
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: due at 2090-03-25T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2090-03-25"
    history:
      observed:
        dueTime: "2090-03-25T08:00:00Z"
        title: Imported open
      startTime: "2027-01-09T17:32:51Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2090-03-25T08:00:00Z"
    transitionTime: "2027-01-09T17:32:51Z"
    uid: edb66215-b307-46e4-bbc2-1aa1105983e2
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"81b637d8fcd2","dueTime":"88562cfbbbea","title":"c4cfc86d9378"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-01-31
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY","choices":{"columns":{"status":"Status"},"revision":1}}'
    creationTimestamp: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:51Z"
    name: imported-overdue
    namespace: released
    uid: 769594da-de38-42ef-b161-c7e0824bf491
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
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: due at 2020-01-31T08:00:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2020-01-31"
    history:
      deliveries:
      - dueTime: "2020-01-31T08:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:51Z"
        transition: Overdue
      observed:
        dueTime: "2020-01-31T08:00:00Z"
        title: Imported overdue
      startTime: "2027-01-09T17:32:51Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:769594da-de38-42ef-b161-c7e0824bf491:status:Overdue:1:plain
      occurrence: 1
      outboxName: imported-overdue-overdue-1-1929f9da
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:51Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:51Z"
    overdueTime: "2020-01-31T08:00:00Z"
    phase: Overdue
    reminderDueTime: "2020-01-31T08:00:00Z"
    transitionTime: "2027-01-09T17:32:51Z"
    uid: 769594da-de38-42ef-b161-c7e0824bf491
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"81b637d8fcd2","dueTime":"d95948ca0dae","title":"7c6de05ce5a0"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-06-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY","missing":true,"choices":{"columns":{"status":"Status"},"revision":1}}'
    creationTimestamp: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:54Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:54Z"
    name: imported-removed
    namespace: released
    uid: 3488db16-e5fb-4e7c-a82c-8b723a559150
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
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:54Z"
      message: the item was completed or cancelled before an overdue notification
        or escalation was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:54Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    due: "2090-06-15"
    history:
      actions:
      - dueTime: "2090-06-15T07:00:00Z"
        recordedTime: "2027-01-09T17:32:54Z"
        type: Cancelled
      observed:
        dueTime: "2090-06-15T07:00:00Z"
        title: Imported removed
      startTime: "2027-01-09T17:32:51Z"
    observedGeneration: 2
    phase: Cancelled
    reminderDueTime: "2090-06-15T07:00:00Z"
    transitionTime: "2027-01-09T17:32:54Z"
    uid: 3488db16-e5fb-4e7c-a82c-8b723a559150
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"fdee430d40bd","dueTime":"c6fd8417ec6c","title":"4c0b980b93ec"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-09-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY","choices":{"columns":{"status":"Status"},"revision":1}}'
    creationTimestamp: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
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
          f:recentActions: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:52Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:52Z"
    name: imported-renewed
    namespace: released
    uid: 956388ca-f5a9-4dad-a34b-b56128b7bcae
  spec:
    allDay: true
    assignee: ada
    completion:
      by: admin
      dueTime: "2020-09-15T07:00:00Z"
      time: "2027-01-09T17:32:52Z"
    dueTime: "2020-09-15T07:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2020-09-15T07:00:00Z"
      newDueTime: "2090-09-15T07:00:00Z"
      number: 1
      time: "2027-01-09T17:32:52Z"
      type: Completed
    reminders:
    - before: 30d
    rescheduled:
      dueTime: "2090-09-15T07:00:00Z"
      replaces: "2020-09-15T07:00:00Z"
      time: "2027-01-09T17:32:52Z"
    state: Completed
    timeZone: Europe/Berlin
    title: Imported renewed
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:52Z"
      message: due at 2090-09-15T07:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:52Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 2
    due: "2090-09-15"
    history:
      actions:
      - by: admin
        dueTime: "2020-09-15T07:00:00Z"
        recordedTime: "2027-01-09T17:32:52Z"
        time: "2027-01-09T17:32:52Z"
        type: Completed
      - dueTime: "2020-09-15T07:00:00Z"
        newDueTime: "2090-09-15T07:00:00Z"
        recordedTime: "2027-01-09T17:32:52Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2020-09-15T07:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:51Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2090-09-15T07:00:00Z"
        recorded:
        - sha256:4d27d8b5240cca92
        title: Imported renewed
      startTime: "2027-01-09T17:32:51Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:956388ca-f5a9-4dad-a34b-b56128b7bcae:status:Overdue:1:plain
      occurrence: 1
      outboxName: imported-renewed-overdue-1-b72c2e09
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:51Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:51Z"
    overdueTime: "2020-09-15T07:00:00Z"
    phase: Open
    previousDueTime: "2020-09-15T07:00:00Z"
    reminderDueTime: "2090-09-15T07:00:00Z"
    reminderPreviousDueTime: "2020-09-15T07:00:00Z"
    reminderStartTime: "2027-01-09T17:32:52Z"
    rescheduledDueTime: "2090-09-15T07:00:00Z"
    rescheduledTimeZone: Europe/Berlin
    transitionTime: "2027-01-09T17:32:52Z"
    uid: 956388ca-f5a9-4dad-a34b-b56128b7bcae
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"99f0b5e419f7","assignee":"fdee430d40bd","dueTime":"bca1b45c2695","title":"50a05c94f65f"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-04-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY","choices":{"columns":{"status":"Status"},"revision":1}}'
    creationTimestamp: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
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
          f:recentActions: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:53Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:53Z"
    name: imported-rescheduled
    namespace: released
    uid: 2c382e1f-2605-4c41-8be5-d96a992fe24f
  spec:
    allDay: true
    assignee: ada
    dueTime: "2090-04-15T07:00:00Z"
    lastAction:
      by: admin
      dueTime: "2090-04-30T07:00:00Z"
      time: "2027-01-09T17:32:53Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2090-04-15T07:00:00Z"
      newDueTime: "2090-04-30T07:00:00Z"
      number: 1
      time: "2027-01-09T17:32:53Z"
      type: Rescheduled
    reminders:
    - before: 30d
    rescheduled:
      dueTime: "2090-04-30T07:00:00Z"
      replaces: "2090-04-15T07:00:00Z"
      time: "2027-01-09T17:32:53Z"
    state: Active
    timeZone: Europe/Berlin
    title: Imported rescheduled
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: due at 2090-04-30T07:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2090-04-30"
    history:
      actions:
      - by: admin
        dueTime: "2090-04-15T07:00:00Z"
        newDueTime: "2090-04-30T07:00:00Z"
        recordedTime: "2027-01-09T17:32:53Z"
        time: "2027-01-09T17:32:53Z"
        type: Rescheduled
      observed:
        actionNumber: 1
        dueTime: "2090-04-30T07:00:00Z"
        recorded:
        - sha256:463451ae0f4f441f
        title: Imported rescheduled
      startTime: "2027-01-09T17:32:51Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2090-04-30T07:00:00Z"
    reminderPreviousDueTime: "2090-04-15T07:00:00Z"
    reminderStartTime: "2027-01-09T17:32:53Z"
    rescheduledDueTime: "2090-04-30T07:00:00Z"
    rescheduledTimeZone: Europe/Berlin
    transitionTime: "2027-01-09T17:32:51Z"
    uid: 2c382e1f-2605-4c41-8be5-d96a992fe24f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"title":"0dd2f1a2236d"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"timeZone":"Europe/Berlin","choices":{"columns":{"status":"Status"},"revision":1}}'
    creationTimestamp: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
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
      time: "2027-01-09T17:32:51Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:51Z"
    name: imported-undated
    namespace: released
    uid: e28e6acb-d9b5-4063-b02a-0e1d33faa613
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
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the item has no dueTime
      observedGeneration: 1
      reason: NoDueTime
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        title: Imported undated
      startTime: "2027-01-09T17:32:51Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-09T17:32:51Z"
    uid: e28e6acb-d9b5-4063-b02a-0e1d33faa613
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:14Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:14Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
          f:recentActions: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:33:14Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:15Z"
    name: incident-acknowledged
    namespace: released
    uid: de7e6380-b208-430b-9c96-e34956f42949
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-09T17:32:15Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-09T17:33:14Z"
      uid: de7e6380-b208-430b-9c96-e34956f42949
      until: "2027-01-10T17:33:14Z"
    dueTime: "2027-01-09T17:32:15Z"
    notify:
    - providerName: pager
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:32:15Z"
      number: 1
      time: "2027-01-09T17:33:14Z"
      type: Acknowledged
      until: "2027-01-10T17:33:14Z"
    state: Active
    title: Do incident-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:14Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:14Z"
      message: due at 2027-01-09T17:32:15Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:14Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:33:14Z"
      message: acknowledged by admin until 2027-01-10T17:33:14Z
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    due: "2027-01-09T17:32:15Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:32:15Z"
        recordedTime: "2027-01-09T17:33:14Z"
        time: "2027-01-09T17:33:14Z"
        type: Acknowledged
        until: "2027-01-10T17:33:14Z"
      deliveries:
      - dueTime: "2027-01-09T17:32:15Z"
        providerName: pager
        result: Sent
        time: "2027-01-09T17:33:14Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:32:15Z"
        recorded:
        - sha256:902b4ed82856c7c2
        title: Do incident-acknowledged
      startTime: "2027-01-09T17:33:14Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:de7e6380-b208-430b-9c96-e34956f42949:status:Overdue:1:pager
      incidentKey: work-item:de7e6380-b208-430b-9c96-e34956f42949:status:Overdue:1:pager
      occurrence: 1
      outboxName: incident-acknowledged-overdue-1-af984683
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-09T17:33:14Z"
    - acknowledges: incident-acknowledged-overdue-1-af984683
      deadline: 1
      idempotencyKey: work-item:de7e6380-b208-430b-9c96-e34956f42949:status:Acknowledged-1:1:pager
      occurrence: 1
      outboxName: incident-acknowledged-acknowledged-1-1-5a97e09d
      phase: Sent
      providerName: pager
      transition: Acknowledged
      transitionTime: "2027-01-09T17:33:14Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:14Z"
    overdueTime: "2027-01-09T17:32:15Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:14Z"
    uid: de7e6380-b208-430b-9c96-e34956f42949
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:33:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:16Z"
    name: incident-resolved
    namespace: released
    uid: 6f708a2e-f54e-496c-9acb-27c80a375098
  spec:
    completion:
      by: admin
      dueTime: "2027-01-09T17:32:16Z"
      time: "2027-01-09T17:33:15Z"
    dueTime: "2027-01-09T17:32:16Z"
    notify:
    - providerName: pager
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:32:16Z"
      number: 1
      time: "2027-01-09T17:33:15Z"
      type: Completed
    state: Completed
    title: Do incident-resolved
  status:
    completedDueTime: "2027-01-09T17:32:16Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:15Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:15Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:15Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:33:15Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T17:32:16Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:32:16Z"
        recordedTime: "2027-01-09T17:33:15Z"
        time: "2027-01-09T17:33:15Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-09T17:32:16Z"
        providerName: pager
        result: Sent
        time: "2027-01-09T17:33:15Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:32:16Z"
        recorded:
        - sha256:a46b4a6d7f3e87a9
        title: Do incident-resolved
      startTime: "2027-01-09T17:33:15Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:6f708a2e-f54e-496c-9acb-27c80a375098:status:Overdue:1:pager
      incidentKey: work-item:6f708a2e-f54e-496c-9acb-27c80a375098:status:Overdue:1:pager
      occurrence: 1
      outboxName: incident-resolved-overdue-1-aa89dfc2
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-09T17:33:15Z"
    - cleared:
        outboxName: incident-resolved-overdue-1-aa89dfc2
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:6f708a2e-f54e-496c-9acb-27c80a375098:status:Cleared-1:1:pager
      occurrence: 1
      outboxName: incident-resolved-cleared-1-1-9df6128b
      phase: Sent
      providerName: pager
      transition: Cleared
      transitionTime: "2027-01-09T17:33:15Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:15Z"
    overdueTime: "2027-01-09T17:32:16Z"
    phase: Completed
    transitionTime: "2027-01-09T17:33:15Z"
    uid: 6f708a2e-f54e-496c-9acb-27c80a375098
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:59Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:00Z"
    name: lapsed-completion
    namespace: released
    uid: 6314862d-c979-4e2c-b8b1-205fbef9608c
  spec:
    dueTime: "2027-03-07T17:33:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do lapsed-completion
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:59Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:00Z"
      message: due at 2027-03-07T17:33:00Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:00Z"
      message: no notification is due yet
      observedGeneration: 3
      reason: Pending
      status: "False"
      type: Notified
    deadline: 2
    due: "2027-03-07T17:33:00Z"
    history:
      actions:
      - dueTime: "2027-01-06T17:33:00Z"
        recordedTime: "2027-01-09T17:33:00Z"
        type: Completed
      - dueTime: "2027-01-06T17:33:00Z"
        newDueTime: "2027-03-07T17:33:00Z"
        recordedTime: "2027-01-09T17:33:00Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-06T17:33:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:59Z"
        transition: Overdue
      observed:
        dueTime: "2027-03-07T17:33:00Z"
        title: Do lapsed-completion
      startTime: "2027-01-09T17:32:59Z"
    movedActions:
    - dueTime: "2027-01-06T17:33:00Z"
      state: Lapsed
      type: Completed
    notifications:
    - deadline: 1
      idempotencyKey: work-item:6314862d-c979-4e2c-b8b1-205fbef9608c:status:Overdue:1:plain
      occurrence: 1
      outboxName: lapsed-completion-overdue-1-8a09e61b
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:59Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:59Z"
    overdueTime: "2027-01-06T17:33:00Z"
    phase: Open
    previousDueTime: "2027-01-06T17:33:00Z"
    transitionTime: "2027-01-09T17:33:00Z"
    uid: 6314862d-c979-4e2c-b8b1-205fbef9608c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:59Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:33:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:00Z"
    name: lapsed-snooze
    namespace: released
    uid: 32abe09a-1e6a-4356-a089-73ff5081d470
  spec:
    dueTime: "2027-01-16T17:33:00Z"
    lastAction:
      by: admin
      dueTime: "2027-01-06T17:33:00Z"
      note: Waiting for the quote
      time: "2027-01-09T17:33:00Z"
      type: Snoozed
      until: "2027-01-29T17:33:00Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-06T17:33:00Z"
      note: Waiting for the quote
      number: 1
      time: "2027-01-09T17:33:00Z"
      type: Snoozed
      until: "2027-01-29T17:33:00Z"
    snoozedUntil: "2027-01-29T17:33:00Z"
    state: Active
    title: Do lapsed-snooze
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:59Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:00Z"
      message: due at 2027-01-16T17:33:00Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:00Z"
      message: no notification is due yet
      observedGeneration: 3
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-16T17:33:00Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-06T17:33:00Z"
        note: Waiting for the quote
        recordedTime: "2027-01-09T17:33:00Z"
        time: "2027-01-09T17:33:00Z"
        type: Snoozed
        until: "2027-01-29T17:33:00Z"
      - dueTime: "2027-01-06T17:33:00Z"
        newDueTime: "2027-01-16T17:33:00Z"
        recordedTime: "2027-01-09T17:33:00Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-06T17:33:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:59Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-16T17:33:00Z"
        recorded:
        - sha256:98c99de3168b2b33
        snoozedUntil: "2027-01-29T17:33:00Z"
        title: Do lapsed-snooze
      startTime: "2027-01-09T17:32:59Z"
    movedActions:
    - dueTime: "2027-01-06T17:33:00Z"
      record: sha256:98c99de3168b2b33
      state: Lapsed
      type: Snoozed
      until: "2027-01-29T17:33:00Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:32abe09a-1e6a-4356-a089-73ff5081d470:status:Overdue:1:plain
      occurrence: 1
      outboxName: lapsed-snooze-overdue-1-29d4dfe1
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:59Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:59Z"
    overdueTime: "2027-01-06T17:33:00Z"
    phase: Open
    transitionTime: "2027-01-09T17:33:00Z"
    uid: 32abe09a-1e6a-4356-a089-73ff5081d470
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"3136130510f0","title":"5612b8cced6e"},"flags":{"label
        workitem.dev/import":"a7b236a17789","notify":"a116c9ed46d6","reminders":"a7c742643c7c","renewal":"8648eb31e34a","repeatEvery":"cc31fc5f8da4"},"localDue":"2090-05-25
        09:00:00","timeZone":"UTC"}'
    creationTimestamp: "2027-01-09T17:32:57Z"
    generation: 2
    labels:
      workitem.dev/import: leases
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
          f:renewal: {}
          f:repeatEvery: {}
          f:state: {}
          f:timeZone: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-09T17:32:57Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:reminders: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:57Z"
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
      time: "2027-01-09T17:32:57Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:57Z"
    name: lease-office
    namespace: released
    uid: 2a4f38a4-3f02-4e8d-9756-884e0beac97a
  spec:
    allDay: true
    dueTime: "2090-05-25T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    renewal:
      every: 9d
      timeZone: UTC
    repeatEvery: 1h30m
    state: Active
    timeZone: UTC
    title: Lease office
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:57Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:57Z"
      message: due at 2090-05-25T09:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:57Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2090-05-25"
    history:
      observed:
        dueTime: "2090-05-25T09:00:00Z"
        title: Lease office
      startTime: "2027-01-09T17:32:57Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2090-05-25T09:00:00Z"
    transitionTime: "2027-01-09T17:32:57Z"
    uid: 2a4f38a4-3f02-4e8d-9756-884e0beac97a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:18Z"
    name: mail-deferred
    namespace: released
    uid: c5b810fd-19ae-4e3f-9e2b-843172890e37
  spec:
    assignee: dave
    dueTime: "2027-01-09T17:32:19Z"
    notify:
    - providerName: mail
    priority: Normal
    state: Active
    title: Do mail-deferred
  status:
    assignee: dave
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: due at 2027-01-09T17:32:19Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:18Z"
      message: the Overdue notification to mail is due but has not been delivered;
        fix the cause that `kubectl -n released describe notificationoutbox mail-deferred-overdue-1-e2d33cd0`
        or `kubectl -n released describe notificationproviders.workitem.dev mail`
        shows, such as a wrong token or spec.suspend, and it is sent automatically
      observedGeneration: 1
      reason: NotDelivered
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:32:19Z"
    history:
      observed:
        dueTime: "2027-01-09T17:32:19Z"
        title: Do mail-deferred
      startTime: "2027-01-09T17:33:18Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c5b810fd-19ae-4e3f-9e2b-843172890e37:status:Overdue:1:mail
      occurrence: 1
      outboxName: mail-deferred-overdue-1-e2d33cd0
      phase: Pending
      problem: Stalled
      providerName: mail
      transition: Overdue
      transitionTime: "2027-01-09T17:33:18Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:18Z"
    overdueTime: "2027-01-09T17:32:19Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:18Z"
    uid: c5b810fd-19ae-4e3f-9e2b-843172890e37
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:16Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:16Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:17Z"
    name: mail-rerouted
    namespace: released
    uid: aa6c11fe-b781-477f-a634-71628ad55188
  spec:
    assignee: carol
    dueTime: "2027-01-09T17:32:17Z"
    notify:
    - providerName: mail
    priority: Normal
    state: Active
    title: Do mail-rerouted
  status:
    assignee: carol
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:16Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:16Z"
      message: due at 2027-01-09T17:32:17Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:17Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:33:17Z"
      message: the receiver of mail did not accept a notification for the assignee
        "carol", so it went to the default recipient; fix spec.assignee, the provider's
        spec.recipients, or the mailbox or channel, and then run `kubectl workitem
        -n released snooze mail-rerouted --for 1m`, or set spec.snoozedUntil a minute
        ahead, to send it again; a later delivery, or acknowledging the item, clears
        this condition
      observedGeneration: 1
      reason: AssigneeNotReached
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:32:17Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:32:17Z"
        providerName: mail
        reason: RecipientRefused
        recipient: ada@example.com, bob@example.com
        result: Sent
        time: "2027-01-09T17:33:17Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:32:17Z"
        title: Do mail-rerouted
      startTime: "2027-01-09T17:33:16Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:aa6c11fe-b781-477f-a634-71628ad55188:status:Overdue:1:mail
      occurrence: 1
      outboxName: mail-rerouted-overdue-1-1d2853d3
      phase: Sent
      providerName: mail
      transition: Overdue
      transitionTime: "2027-01-09T17:33:16Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:16Z"
    overdueTime: "2027-01-09T17:32:17Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:16Z"
    uid: aa6c11fe-b781-477f-a634-71628ad55188
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:17Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:17Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:17Z"
    name: mail-rerouting
    namespace: released
    uid: 9c2caee3-5bec-4fad-9783-1df6ccee562c
  spec:
    assignee: carol
    dueTime: "2027-01-09T17:32:18Z"
    notify:
    - providerName: mail
    priority: Normal
    state: Active
    title: Do mail-rerouting
  status:
    assignee: carol
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:17Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:17Z"
      message: due at 2027-01-09T17:32:18Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:17Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: the Overdue notification to mail is due but has not been delivered;
        fix the cause that `kubectl -n released describe notificationoutbox mail-rerouting-overdue-1-fd2539b6`
        or `kubectl -n released describe notificationproviders.workitem.dev mail`
        shows, such as a wrong token or spec.suspend, and it is sent automatically
      observedGeneration: 1
      reason: NotDelivered
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:32:18Z"
    history:
      observed:
        dueTime: "2027-01-09T17:32:18Z"
        title: Do mail-rerouting
      startTime: "2027-01-09T17:33:17Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:9c2caee3-5bec-4fad-9783-1df6ccee562c:status:Overdue:1:mail
      occurrence: 1
      outboxName: mail-rerouting-overdue-1-fd2539b6
      phase: Pending
      problem: Stalled
      providerName: mail
      transition: Overdue
      transitionTime: "2027-01-09T17:33:17Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:17Z"
    overdueTime: "2027-01-09T17:32:18Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:17Z"
    uid: 9c2caee3-5bec-4fad-9783-1df6ccee562c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:21Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:26Z"
    name: marked
    namespace: released
    uid: f7fd33ba-2a79-485f-b425-496f50ab8dbb
  spec:
    dueTime: "2027-01-09T17:33:22Z"
    notify:
    - providerName: rejecting
    priority: Normal
    state: Active
    title: Do marked
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:21Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:21Z"
      message: due at 2027-01-09T17:33:22Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:26Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:22Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:33:22Z"
        providerName: rejecting
        reason: Refused
        result: DeadLettered
        time: "2027-01-09T17:34:26Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:33:22Z"
        providerName: rejecting
        reason: MarkedSent
        result: Sent
        time: "2027-01-09T17:34:26Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:33:22Z"
        title: Do marked
      startTime: "2027-01-09T17:34:21Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:f7fd33ba-2a79-485f-b425-496f50ab8dbb:status:Overdue:1:rejecting
      occurrence: 1
      outboxName: marked-overdue-1-29947e56
      phase: Sent
      providerName: rejecting
      reason: MarkedSent
      transition: Overdue
      transitionTime: "2027-01-09T17:34:21Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:21Z"
    overdueTime: "2027-01-09T17:33:22Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:21Z"
    uid: f7fd33ba-2a79-485f-b425-496f50ab8dbb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"fields":{"spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"a5788dc46691"}}'
    creationTimestamp: "2027-01-09T17:32:01Z"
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
      time: "2027-01-09T17:32:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:01Z"
    name: missed-20270109t1732
    namespace: released
    uid: fd02a4f7-96df-44dd-b0b5-a9724937147f
  spec:
    dueTime: "2027-01-09T17:32:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Review missed
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: due at 2027-01-09T17:32:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:32:00Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:32:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:01Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:32:00Z"
        title: Review missed
      startTime: "2027-01-09T17:32:01Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:fd02a4f7-96df-44dd-b0b5-a9724937147f:status:Overdue:1:plain
      occurrence: 1
      outboxName: missed-20270109t1732-overdue-1-0022270d
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:01Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:01Z"
    overdueTime: "2027-01-09T17:32:00Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:32:01Z"
    uid: fd02a4f7-96df-44dd-b0b5-a9724937147f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:15Z"
    name: open
    namespace: released
    uid: 67450e57-0403-439c-be5f-855786e60bbe
  spec:
    dueTime: "2027-01-09T18:32:16Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do open
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: due at 2027-01-09T18:32:16Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T18:32:16Z"
    history:
      observed:
        dueTime: "2027-01-09T18:32:16Z"
        title: Do open
      startTime: "2027-01-09T17:32:15Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-09T17:32:15Z"
    uid: 67450e57-0403-439c-be5f-855786e60bbe
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:15Z"
    name: overdue
    namespace: released
    uid: da0664b5-a93d-4c66-89b5-9545c7dafe15
  spec:
    dueTime: "2027-01-09T17:31:16Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do overdue
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: due at 2027-01-09T17:31:16Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:31:16Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: accepting
        result: Sent
        time: "2027-01-09T17:32:15Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:15Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:31:16Z"
        title: Do overdue
      startTime: "2027-01-09T17:32:15Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:da0664b5-a93d-4c66-89b5-9545c7dafe15:status:Overdue:1:accepting
      occurrence: 1
      outboxName: overdue-overdue-1-38a8e833
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-09T17:32:15Z"
    - deadline: 1
      idempotencyKey: work-item:da0664b5-a93d-4c66-89b5-9545c7dafe15:status:Overdue:1:plain
      occurrence: 1
      outboxName: overdue-overdue-1-b7c87159
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:15Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:15Z"
    overdueTime: "2027-01-09T17:31:16Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    uid: da0664b5-a93d-4c66-89b5-9545c7dafe15
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"d48f26bb6cf3","reminders":"d85ac9d3ff8f","title":"b38e0ca1a9c1"},"flags":{"label
        workitem.dev/import":"f9b6938a67e1","notify":"a116c9ed46d6"},"localDue":"2090-03-25
        09:00:00","timeZone":"UTC","choices":{"columns":{"remind":"Notice","status":"Stage"},"revision":1}}'
    creationTimestamp: "2027-01-09T17:32:55Z"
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
      time: "2027-01-09T17:32:55Z"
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
      time: "2027-01-09T17:32:55Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:55Z"
    name: permit-parking
    namespace: released
    uid: 2b633f41-b238-45d2-b886-01c352d4bb98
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
    - lastTransitionTime: "2027-01-09T17:32:55Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:55Z"
      message: due at 2090-03-25T09:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:55Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2090-03-25"
    history:
      observed:
        dueTime: "2090-03-25T09:00:00Z"
        title: Permit parking
      startTime: "2027-01-09T17:32:55Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2090-03-25T09:00:00Z"
    transitionTime: "2027-01-09T17:32:55Z"
    uid: 2b633f41-b238-45d2-b886-01c352d4bb98
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"f5abbfcce37b","reminders":"e3ba17e32240","title":"c05100b91ebf"},"flags":{"label
        workitem.dev/import":"f9b6938a67e1","notify":"a116c9ed46d6"},"localDue":"2090-04-25
        09:00:00","timeZone":"UTC","choices":{"columns":{"remind":"Notice","status":"Stage"},"revision":1}}'
    creationTimestamp: "2027-01-09T17:32:55Z"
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
      time: "2027-01-09T17:32:55Z"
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
      time: "2027-01-09T17:32:55Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:55Z"
    name: permit-signage
    namespace: released
    uid: 93c23c46-de12-4652-8c2f-90b13e8ac31e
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
    - lastTransitionTime: "2027-01-09T17:32:55Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:55Z"
      message: due at 2090-04-25T09:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:55Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2090-04-25"
    history:
      observed:
        dueTime: "2090-04-25T09:00:00Z"
        title: Permit signage
      startTime: "2027-01-09T17:32:55Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2090-04-25T09:00:00Z"
    transitionTime: "2027-01-09T17:32:55Z"
    uid: 93c23c46-de12-4652-8c2f-90b13e8ac31e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:20Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:20Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
          f:recentActions: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:20Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:25Z"
    name: plugin-ack-expired
    namespace: released
    uid: 41faf2b9-7a5d-4741-9bc0-2272bd3d05e6
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-09T17:31:21Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-09T17:32:20Z"
      uid: 41faf2b9-7a5d-4741-9bc0-2272bd3d05e6
      until: "2027-01-09T17:32:25Z"
    dueTime: "2027-01-09T17:31:21Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:31:21Z"
      number: 1
      time: "2027-01-09T17:32:20Z"
      type: Acknowledged
      until: "2027-01-09T17:32:25Z"
    state: Active
    title: Do plugin-ack-expired
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:20Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:20Z"
      message: due at 2027-01-09T17:31:21Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:25Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:31:21Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:31:21Z"
        recordedTime: "2027-01-09T17:32:20Z"
        time: "2027-01-09T17:32:20Z"
        type: Acknowledged
        until: "2027-01-09T17:32:25Z"
      deliveries:
      - dueTime: "2027-01-09T17:31:21Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:20Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:31:21Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:25Z"
        transition: Repeated
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:31:21Z"
        recorded:
        - sha256:e1c674184d53d85c
        title: Do plugin-ack-expired
      startTime: "2027-01-09T17:32:20Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:41faf2b9-7a5d-4741-9bc0-2272bd3d05e6:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-ack-expired-overdue-1-289cf1c8
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:20Z"
    - cause: AcknowledgementEnded
      deadline: 1
      idempotencyKey: work-item:41faf2b9-7a5d-4741-9bc0-2272bd3d05e6:status:Repeated-1:1:plain
      occurrence: 1
      outboxName: plugin-ack-expired-repeated-1-1-260bce77
      phase: Sent
      providerName: plain
      transition: Repeated
      transitionTime: "2027-01-09T17:32:25Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:20Z"
    overdueTime: "2027-01-09T17:31:21Z"
    phase: Overdue
    repeatTime: "2027-01-09T17:32:25Z"
    transitionTime: "2027-01-09T17:32:20Z"
    uid: 41faf2b9-7a5d-4741-9bc0-2272bd3d05e6
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:19Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
          f:recentActions: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:20Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:20Z"
    name: plugin-acknowledged
    namespace: released
    uid: 326aba4e-84e7-4622-8507-cb17807dbdb1
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-09T17:31:20Z"
      note: Waiting for the CA
      occurrence: 1
      phase: Overdue
      time: "2027-01-09T17:32:19Z"
      uid: 326aba4e-84e7-4622-8507-cb17807dbdb1
      until: "2027-01-09T21:32:19Z"
    dueTime: "2027-01-09T17:31:20Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:31:20Z"
      note: Waiting for the CA
      number: 1
      time: "2027-01-09T17:32:19Z"
      type: Acknowledged
      until: "2027-01-09T21:32:19Z"
    state: Active
    title: Do plugin-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: due at 2027-01-09T17:31:20Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:20Z"
      message: acknowledged by admin until 2027-01-09T21:32:19Z
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    due: "2027-01-09T17:31:20Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:31:20Z"
        note: Waiting for the CA
        recordedTime: "2027-01-09T17:32:20Z"
        time: "2027-01-09T17:32:19Z"
        type: Acknowledged
        until: "2027-01-09T21:32:19Z"
      deliveries:
      - dueTime: "2027-01-09T17:31:20Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:19Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:31:20Z"
        recorded:
        - sha256:5aaa4ddee46d9702
        title: Do plugin-acknowledged
      startTime: "2027-01-09T17:32:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:326aba4e-84e7-4622-8507-cb17807dbdb1:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-acknowledged-overdue-1-3b2744da
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:19Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:19Z"
    overdueTime: "2027-01-09T17:31:20Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:32:19Z"
    uid: 326aba4e-84e7-4622-8507-cb17807dbdb1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:21Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:21Z"
    name: plugin-cancelled
    namespace: released
    uid: 7062c404-f302-44c3-bd38-8305dcc1cf44
  spec:
    dueTime: "2027-01-09T17:31:22Z"
    lastAction:
      by: admin
      dueTime: "2027-01-09T17:31:22Z"
      time: "2027-01-09T17:32:21Z"
      type: Cancelled
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:31:22Z"
      number: 1
      time: "2027-01-09T17:32:21Z"
      type: Cancelled
    state: Cancelled
    title: Do plugin-cancelled
  status:
    cancelledDueTime: "2027-01-09T17:31:22Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:21Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:21Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:21Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:21Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T17:31:22Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:31:22Z"
        recordedTime: "2027-01-09T17:32:21Z"
        time: "2027-01-09T17:32:21Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-09T17:31:22Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:21Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:31:22Z"
        recorded:
        - sha256:a5440b7978386e3b
        title: Do plugin-cancelled
      startTime: "2027-01-09T17:32:21Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:7062c404-f302-44c3-bd38-8305dcc1cf44:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-cancelled-overdue-1-4ed54d8e
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:21Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:21Z"
    overdueTime: "2027-01-09T17:31:22Z"
    phase: Cancelled
    transitionTime: "2027-01-09T17:32:21Z"
    uid: 7062c404-f302-44c3-bd38-8305dcc1cf44
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:21Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:21Z"
    name: plugin-completed
    namespace: released
    uid: 629599cc-c76e-4c62-8804-29e69e2f485a
  spec:
    completion:
      by: admin
      dueTime: "2027-01-09T17:31:22Z"
      note: Serial 4711
      time: "2027-01-09T17:32:21Z"
    dueTime: "2027-01-09T17:31:22Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:31:22Z"
      note: Serial 4711
      number: 1
      time: "2027-01-09T17:32:21Z"
      type: Completed
    state: Completed
    title: Do plugin-completed
  status:
    completedDueTime: "2027-01-09T17:31:22Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:21Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:21Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:21Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:21Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T17:31:22Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:31:22Z"
        note: Serial 4711
        recordedTime: "2027-01-09T17:32:21Z"
        time: "2027-01-09T17:32:21Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-09T17:31:22Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:21Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:31:22Z"
        recorded:
        - sha256:8f123e4316ea252f
        title: Do plugin-completed
      startTime: "2027-01-09T17:32:21Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:629599cc-c76e-4c62-8804-29e69e2f485a:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-completed-overdue-1-8fe5e4f9
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:21Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:21Z"
    overdueTime: "2027-01-09T17:31:22Z"
    phase: Completed
    transitionTime: "2027-01-09T17:32:21Z"
    uid: 629599cc-c76e-4c62-8804-29e69e2f485a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:22Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:assignee: {}
          f:lastAction: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:22Z"
    name: plugin-reopened
    namespace: released
    uid: 4454b85f-7a7e-4100-8a85-82f81fa726ee
  spec:
    assignee: bob
    dueTime: "2027-01-11T17:32:22Z"
    lastAction:
      by: admin
      dueTime: "2027-01-11T17:32:22Z"
      time: "2027-01-09T17:32:22Z"
      type: Reopened
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - assignee: bob
      by: admin
      dueTime: "2027-01-11T17:32:22Z"
      number: 1
      time: "2027-01-09T17:32:22Z"
      type: Assigned
    - by: admin
      dueTime: "2027-01-11T17:32:22Z"
      note: Too early
      number: 2
      time: "2027-01-09T17:32:22Z"
      type: Completed
    - by: admin
      dueTime: "2027-01-11T17:32:22Z"
      number: 3
      time: "2027-01-09T17:32:22Z"
      type: Reopened
    state: Active
    title: Do plugin-reopened
  status:
    assignee: bob
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:22Z"
      message: the status is up to date with the spec
      observedGeneration: 4
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:22Z"
      message: due at 2027-01-11T17:32:22Z
      observedGeneration: 4
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:22Z"
      message: no notification is due yet
      observedGeneration: 4
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-11T17:32:22Z"
    history:
      actions:
      - assignee: bob
        by: admin
        dueTime: "2027-01-11T17:32:22Z"
        previousAssignee: ""
        recordedTime: "2027-01-09T17:32:22Z"
        time: "2027-01-09T17:32:22Z"
        type: Assigned
      - by: admin
        dueTime: "2027-01-11T17:32:22Z"
        note: Too early
        recordedTime: "2027-01-09T17:32:22Z"
        time: "2027-01-09T17:32:22Z"
        type: Completed
      - by: admin
        dueTime: "2027-01-11T17:32:22Z"
        recordedTime: "2027-01-09T17:32:22Z"
        time: "2027-01-09T17:32:22Z"
        type: Reopened
      observed:
        actionNumber: 3
        dueTime: "2027-01-11T17:32:22Z"
        recorded:
        - sha256:2253df5efacc7f19
        title: Do plugin-reopened
      startTime: "2027-01-09T17:32:22Z"
    observedGeneration: 4
    phase: Open
    transitionTime: "2027-01-09T17:32:22Z"
    uid: 4454b85f-7a7e-4100-8a85-82f81fa726ee
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:20Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:20Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:20Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:21Z"
    name: plugin-snoozed
    namespace: released
    uid: b6491f45-ca7c-46ce-9ae1-fe16f85f35ca
  spec:
    dueTime: "2027-01-09T17:31:21Z"
    lastAction:
      by: admin
      dueTime: "2027-01-09T17:31:21Z"
      time: "2027-01-09T17:32:20Z"
      type: Snoozed
      until: "2027-01-10T17:32:20Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:31:21Z"
      number: 1
      time: "2027-01-09T17:32:20Z"
      type: Snoozed
      until: "2027-01-10T17:32:20Z"
    snoozedUntil: "2027-01-10T17:32:20Z"
    state: Active
    title: Do plugin-snoozed
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:20Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:20Z"
      message: due at 2027-01-09T17:31:21Z, snoozed until 2027-01-10T17:32:20Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:20Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:31:21Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:31:21Z"
        recordedTime: "2027-01-09T17:32:20Z"
        time: "2027-01-09T17:32:20Z"
        type: Snoozed
        until: "2027-01-10T17:32:20Z"
      deliveries:
      - dueTime: "2027-01-09T17:31:21Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:20Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:31:21Z"
        recorded:
        - sha256:717e19d7deb3b1cf
        snoozedUntil: "2027-01-10T17:32:20Z"
        title: Do plugin-snoozed
      startTime: "2027-01-09T17:32:20Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b6491f45-ca7c-46ce-9ae1-fe16f85f35ca:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-snoozed-overdue-1-2340df8c
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:20Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:20Z"
    overdueTime: "2027-01-09T17:31:21Z"
    phase: Open
    transitionTime: "2027-01-09T17:32:20Z"
    uid: b6491f45-ca7c-46ce-9ae1-fe16f85f35ca
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:19Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:19Z"
    name: reminded
    namespace: released
    uid: acec6edd-74be-4017-841e-94445ea3cfa0
  spec:
    dueTime: "2027-01-11T17:32:20Z"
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
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: due at 2027-01-11T17:32:20Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: waiting for the overdue notification or an escalation; reminders do
        not count, so see status.notifications for them
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-11T17:32:20Z"
    history:
      deliveries:
      - dueTime: "2027-01-11T17:32:20Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:19Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-11T17:32:20Z"
        title: Do reminded
      startTime: "2027-01-09T17:32:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:acec6edd-74be-4017-841e-94445ea3cfa0:status:Reminder-604800-1799688740:1:plain
      occurrence: 1
      outboxName: reminded-reminder-604800-1799688740-1-a3452a9b
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-09T17:32:19Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-11T17:32:20Z"
    transitionTime: "2027-01-09T17:32:19Z"
    uid: acec6edd-74be-4017-841e-94445ea3cfa0
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:35Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:35Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:36Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:36Z"
    name: renewed
    namespace: released
    uid: 46e45608-a359-4254-8d87-bf14ce8db207
  spec:
    completion:
      by: admin
      dueTime: "2027-01-06T17:32:36Z"
      time: "2027-01-09T17:32:36Z"
    dueTime: "2027-01-06T17:32:36Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-06T17:32:36Z"
      newDueTime: "2028-01-09T17:32:36Z"
      number: 1
      time: "2027-01-09T17:32:36Z"
      type: Completed
    rescheduled:
      dueTime: "2028-01-09T17:32:36Z"
      replaces: "2027-01-06T17:32:36Z"
      time: "2027-01-09T17:32:36Z"
    state: Completed
    title: Do renewed
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:35Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: due at 2028-01-09T17:32:36Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 2
    due: "2028-01-09T17:32:36Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-06T17:32:36Z"
        recordedTime: "2027-01-09T17:32:36Z"
        time: "2027-01-09T17:32:36Z"
        type: Completed
      - dueTime: "2027-01-06T17:32:36Z"
        newDueTime: "2028-01-09T17:32:36Z"
        recordedTime: "2027-01-09T17:32:36Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-06T17:32:36Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:35Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2028-01-09T17:32:36Z"
        recorded:
        - sha256:3438726ffa0988b1
        title: Do renewed
      startTime: "2027-01-09T17:32:35Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:46e45608-a359-4254-8d87-bf14ce8db207:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-overdue-1-b999503b
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:35Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:35Z"
    overdueTime: "2027-01-06T17:32:36Z"
    phase: Open
    previousDueTime: "2027-01-06T17:32:36Z"
    rescheduledDueTime: "2028-01-09T17:32:36Z"
    transitionTime: "2027-01-09T17:32:36Z"
    uid: 46e45608-a359-4254-8d87-bf14ce8db207
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:35Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:35Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:35Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:35Z"
    name: renewed-by-interval
    namespace: released
    uid: d75caf53-0024-4147-9928-249b5910ba4d
  spec:
    completion:
      by: admin
      dueTime: "2027-01-06T17:32:36Z"
      time: "2027-01-09T17:32:35Z"
    dueTime: "2027-01-06T17:32:36Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-06T17:32:36Z"
      newDueTime: "2028-01-06T17:32:36Z"
      number: 1
      time: "2027-01-09T17:32:35Z"
      type: Completed
    renewal:
      every: 1y
    rescheduled:
      dueTime: "2028-01-06T17:32:36Z"
      replaces: "2027-01-06T17:32:36Z"
      time: "2027-01-09T17:32:35Z"
    state: Completed
    title: Do renewed-by-interval
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:35Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:35Z"
      message: due at 2028-01-06T17:32:36Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:35Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 2
    due: "2028-01-06T17:32:36Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-06T17:32:36Z"
        recordedTime: "2027-01-09T17:32:35Z"
        time: "2027-01-09T17:32:35Z"
        type: Completed
      - dueTime: "2027-01-06T17:32:36Z"
        newDueTime: "2028-01-06T17:32:36Z"
        recordedTime: "2027-01-09T17:32:35Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-06T17:32:36Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:35Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2028-01-06T17:32:36Z"
        recorded:
        - sha256:d3d3bcf4affab4a8
        title: Do renewed-by-interval
      startTime: "2027-01-09T17:32:35Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:d75caf53-0024-4147-9928-249b5910ba4d:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-by-interval-overdue-1-fe07ab20
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:35Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:35Z"
    overdueTime: "2027-01-06T17:32:36Z"
    phase: Open
    previousDueTime: "2027-01-06T17:32:36Z"
    rescheduledDueTime: "2028-01-06T17:32:36Z"
    transitionTime: "2027-01-09T17:32:35Z"
    uid: d75caf53-0024-4147-9928-249b5910ba4d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:36Z"
    generation: 3
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:36Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:37Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:37Z"
    name: renewed-misleading
    namespace: released
    uid: 79871d9c-c8ed-41ab-a702-410d3b217b66
  spec:
    completion:
      by: admin
      dueTime: "2027-01-06T17:32:37Z"
      time: "2027-01-09T17:32:36Z"
    dueTime: "2027-01-06T16:32:37Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-06T17:32:37Z"
      newDueTime: "2028-01-09T17:32:37Z"
      number: 1
      time: "2027-01-09T17:32:36Z"
      type: Completed
    rescheduled:
      dueTime: "2028-01-09T17:32:37Z"
      replaces: "2027-01-06T17:32:37Z"
      time: "2027-01-09T17:32:36Z"
    state: Completed
    title: Do renewed-misleading
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: due at 2028-01-09T17:32:37Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: no notification is due yet
      observedGeneration: 3
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: spec.dueTime 2027-01-06T16:32:37Z is not after the last completed due
        time, so the item stays due at 2028-01-09T17:32:37Z; update its manifest or
        spreadsheet
      observedGeneration: 3
      reason: DueTimeCompleted
      status: "True"
      type: Misleading
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: spec.dueTime 2027-01-06T16:32:37Z is not after the last completed due
        time, so the item stays due at 2028-01-09T17:32:37Z; update its manifest or
        spreadsheet
      observedGeneration: 3
      reason: DueTimeCompleted
      status: "True"
      type: Degraded
    deadline: 2
    due: "2028-01-09T17:32:37Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-06T17:32:37Z"
        recordedTime: "2027-01-09T17:32:36Z"
        time: "2027-01-09T17:32:36Z"
        type: Completed
      - dueTime: "2027-01-06T17:32:37Z"
        newDueTime: "2028-01-09T17:32:37Z"
        recordedTime: "2027-01-09T17:32:36Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-06T17:32:37Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:36Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2028-01-09T17:32:37Z"
        recorded:
        - sha256:1cb0ce1a0023d01d
        title: Do renewed-misleading
      startTime: "2027-01-09T17:32:36Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:79871d9c-c8ed-41ab-a702-410d3b217b66:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-misleading-overdue-1-a262e35a
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:36Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:36Z"
    overdueTime: "2027-01-06T17:32:37Z"
    overriddenReschedule:
      dueTime: "2028-01-09T17:32:37Z"
      replaces: "2027-01-06T17:32:37Z"
      time: "2027-01-09T17:32:36Z"
    phase: Open
    previousDueTime: "2027-01-06T17:32:37Z"
    rescheduledDueTime: "2028-01-09T17:32:37Z"
    transitionTime: "2027-01-09T17:32:36Z"
    uid: 79871d9c-c8ed-41ab-a702-410d3b217b66
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:36Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:36Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:36Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:36Z"
    name: renewed-overridden
    namespace: released
    uid: 9dd1d25d-fcbe-467b-af63-fc083a9be02b
  spec:
    completion:
      by: admin
      dueTime: "2027-01-06T17:32:37Z"
      time: "2027-01-09T17:32:36Z"
    dueTime: "2027-07-25T17:32:37Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-06T17:32:37Z"
      newDueTime: "2028-01-09T17:32:37Z"
      number: 1
      time: "2027-01-09T17:32:36Z"
      type: Completed
    rescheduled:
      dueTime: "2028-01-09T17:32:37Z"
      replaces: "2027-01-06T17:32:37Z"
      time: "2027-01-09T17:32:36Z"
    state: Completed
    title: Do renewed-overridden
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: due at 2027-07-25T17:32:37Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: no notification is due yet
      observedGeneration: 3
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: a change of spec.dueTime has dropped the due time 2028-01-09T17:32:37Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule renewed-overridden --to 2028-01-09T17:32:37Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 3
      reason: DueTimeChanged
      status: "True"
      type: DueTimeDropped
    deadline: 2
    due: "2027-07-25T17:32:37Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-06T17:32:37Z"
        recordedTime: "2027-01-09T17:32:36Z"
        time: "2027-01-09T17:32:36Z"
        type: Completed
      - dueTime: "2027-01-06T17:32:37Z"
        newDueTime: "2028-01-09T17:32:37Z"
        recordedTime: "2027-01-09T17:32:36Z"
        type: Rescheduled
      - dueTime: "2028-01-09T17:32:37Z"
        newDueTime: "2027-07-25T17:32:37Z"
        recordedTime: "2027-01-09T17:32:36Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-06T17:32:37Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:36Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-07-25T17:32:37Z"
        recorded:
        - sha256:1cb0ce1a0023d01d
        title: Do renewed-overridden
      startTime: "2027-01-09T17:32:36Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:9dd1d25d-fcbe-467b-af63-fc083a9be02b:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-overridden-overdue-1-0fc28ba4
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:36Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:36Z"
    overdueTime: "2027-01-06T17:32:37Z"
    overriddenReschedule:
      dueTime: "2028-01-09T17:32:37Z"
      replaces: "2027-01-06T17:32:37Z"
      time: "2027-01-09T17:32:36Z"
    phase: Open
    previousDueTime: "2027-01-06T17:32:37Z"
    transitionTime: "2027-01-09T17:32:36Z"
    uid: 9dd1d25d-fcbe-467b-af63-fc083a9be02b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:36Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:36Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:36Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:37Z"
    name: renewed-overridden-overdue
    namespace: released
    uid: 93475d3c-c4e5-4088-9ee1-d84c9352e647
  spec:
    completion:
      by: admin
      dueTime: "2027-01-06T17:32:37Z"
      time: "2027-01-09T17:32:36Z"
    dueTime: "2027-01-06T18:32:37Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-06T17:32:37Z"
      newDueTime: "2028-01-09T17:32:37Z"
      number: 1
      time: "2027-01-09T17:32:36Z"
      type: Completed
    rescheduled:
      dueTime: "2028-01-09T17:32:37Z"
      replaces: "2027-01-06T17:32:37Z"
      time: "2027-01-09T17:32:36Z"
    state: Completed
    title: Do renewed-overridden-overdue
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: due at 2027-01-06T18:32:37Z
      observedGeneration: 3
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: a change of spec.dueTime has dropped the due time 2028-01-09T17:32:37Z
        that a user set, so that time sends no notification; to set the next due time
        again, run `kubectl workitem -n released complete renewed-overridden-overdue
        --next 2028-01-09T17:32:37Z`; to confirm the current due time instead, reschedule
        the item to that time
      observedGeneration: 3
      reason: DueTimeChanged
      status: "True"
      type: DueTimeDropped
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: a change of spec.dueTime has dropped the due time 2028-01-09T17:32:37Z
        that a user set, so that time sends no notification; to set the next due time
        again, run `kubectl workitem -n released complete renewed-overridden-overdue
        --next 2028-01-09T17:32:37Z`; to confirm the current due time instead, reschedule
        the item to that time
      observedGeneration: 3
      reason: DueTimeDropped
      status: "True"
      type: Degraded
    deadline: 2
    due: "2027-01-06T18:32:37Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-06T17:32:37Z"
        recordedTime: "2027-01-09T17:32:36Z"
        time: "2027-01-09T17:32:36Z"
        type: Completed
      - dueTime: "2027-01-06T17:32:37Z"
        newDueTime: "2028-01-09T17:32:37Z"
        recordedTime: "2027-01-09T17:32:36Z"
        type: Rescheduled
      - dueTime: "2028-01-09T17:32:37Z"
        newDueTime: "2027-01-06T18:32:37Z"
        recordedTime: "2027-01-09T17:32:36Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-06T17:32:37Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:36Z"
        transition: Overdue
      - dueTime: "2027-01-06T18:32:37Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:36Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-06T18:32:37Z"
        recorded:
        - sha256:1cb0ce1a0023d01d
        title: Do renewed-overridden-overdue
      startTime: "2027-01-09T17:32:36Z"
    notifications:
    - deadline: 2
      idempotencyKey: work-item:93475d3c-c4e5-4088-9ee1-d84c9352e647:status:Overdue:2:plain
      occurrence: 2
      outboxName: renewed-overridden-overdue-overdue-2-1e5a007a
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:36Z"
    notifyOccurrence: 2
    observedGeneration: 3
    occurrence: 2
    occurrenceTime: "2027-01-09T17:32:36Z"
    overdueTime: "2027-01-06T18:32:37Z"
    overriddenReschedule:
      dueTime: "2028-01-09T17:32:37Z"
      replaces: "2027-01-06T17:32:37Z"
      time: "2027-01-09T17:32:36Z"
    phase: Overdue
    previousDueTime: "2027-01-06T17:32:37Z"
    transitionTime: "2027-01-09T17:32:36Z"
    uid: 93475d3c-c4e5-4088-9ee1-d84c9352e647
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:17Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:17Z"
    name: reopened
    namespace: released
    uid: b534500a-189d-4ff4-8fbd-8070c5de4297
  spec:
    dueTime: "2027-01-09T18:32:18Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do reopened
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:17Z"
      message: due at 2027-01-09T18:32:18Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:17Z"
      message: no notification is due yet
      observedGeneration: 3
      reason: Pending
      status: "False"
      type: Notified
    deadline: 2
    due: "2027-01-09T18:32:18Z"
    history:
      actions:
      - dueTime: "2027-01-09T17:31:16Z"
        recordedTime: "2027-01-09T17:32:17Z"
        type: Completed
      - dueTime: "2027-01-09T17:31:16Z"
        newDueTime: "2027-01-09T18:32:18Z"
        recordedTime: "2027-01-09T17:32:17Z"
        type: Rescheduled
      - dueTime: "2027-01-09T18:32:18Z"
        recordedTime: "2027-01-09T17:32:17Z"
        type: Reopened
      deliveries:
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: accepting
        result: Sent
        time: "2027-01-09T17:32:16Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:16Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T18:32:18Z"
        title: Do reopened
      startTime: "2027-01-09T17:32:16Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b534500a-189d-4ff4-8fbd-8070c5de4297:status:Overdue:1:accepting
      occurrence: 1
      outboxName: reopened-overdue-1-c273dcc0
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-09T17:32:16Z"
    - deadline: 1
      idempotencyKey: work-item:b534500a-189d-4ff4-8fbd-8070c5de4297:status:Overdue:1:plain
      occurrence: 1
      outboxName: reopened-overdue-1-f57a3672
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:16Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:16Z"
    overdueTime: "2027-01-09T17:31:16Z"
    phase: Open
    previousDueTime: "2027-01-09T17:31:16Z"
    transitionTime: "2027-01-09T17:32:17Z"
    uid: b534500a-189d-4ff4-8fbd-8070c5de4297
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:19Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:19Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:35Z"
    name: repeated
    namespace: released
    uid: 76338f33-50c0-4858-8a1c-19d24ac30090
  spec:
    dueTime: "2027-01-08T17:32:35Z"
    notify:
    - providerName: plain
    priority: Normal
    repeatEvery: 1d
    state: Active
    title: Do repeated
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: due at 2027-01-08T17:32:35Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:35Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-08T17:32:35Z"
    history:
      deliveries:
      - dueTime: "2027-01-08T17:32:35Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:19Z"
        transition: Overdue
      - dueTime: "2027-01-08T17:32:35Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:35Z"
        transition: Repeated
      observed:
        dueTime: "2027-01-08T17:32:35Z"
        title: Do repeated
      startTime: "2027-01-09T17:32:19Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:76338f33-50c0-4858-8a1c-19d24ac30090:status:Overdue:1:plain
      occurrence: 1
      outboxName: repeated-overdue-1-ff66988b
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:19Z"
    - deadline: 1
      idempotencyKey: work-item:76338f33-50c0-4858-8a1c-19d24ac30090:status:Repeated-1:1:plain
      occurrence: 1
      outboxName: repeated-repeated-1-1-2a982866
      phase: Sent
      providerName: plain
      transition: Repeated
      transitionTime: "2027-01-09T17:32:35Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:19Z"
    overdueTime: "2027-01-08T17:32:35Z"
    phase: Overdue
    repeatTime: "2027-01-09T17:32:35Z"
    transitionTime: "2027-01-09T17:32:19Z"
    uid: 76338f33-50c0-4858-8a1c-19d24ac30090
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:37Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:37Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:37Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:37Z"
    name: rescheduled
    namespace: released
    uid: c96be620-2696-4b56-89cd-d8c7a6c21a9b
  spec:
    dueTime: "2027-01-09T17:31:38Z"
    lastAction:
      by: admin
      dueTime: "2027-02-08T17:31:38Z"
      time: "2027-01-09T17:32:37Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:31:38Z"
      newDueTime: "2027-02-08T17:31:38Z"
      number: 1
      time: "2027-01-09T17:32:37Z"
      type: Rescheduled
    rescheduled:
      dueTime: "2027-02-08T17:31:38Z"
      replaces: "2027-01-09T17:31:38Z"
      time: "2027-01-09T17:32:37Z"
    state: Active
    title: Do rescheduled
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: due at 2027-02-08T17:31:38Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-02-08T17:31:38Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:31:38Z"
        newDueTime: "2027-02-08T17:31:38Z"
        recordedTime: "2027-01-09T17:32:37Z"
        time: "2027-01-09T17:32:37Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-09T17:31:38Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:37Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-02-08T17:31:38Z"
        recorded:
        - sha256:5341dc8f845af190
        title: Do rescheduled
      startTime: "2027-01-09T17:32:37Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c96be620-2696-4b56-89cd-d8c7a6c21a9b:status:Overdue:1:plain
      occurrence: 1
      outboxName: rescheduled-overdue-1-b22e9470
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:37Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:37Z"
    overdueTime: "2027-01-09T17:31:38Z"
    phase: Open
    rescheduledDueTime: "2027-02-08T17:31:38Z"
    transitionTime: "2027-01-09T17:32:37Z"
    uid: c96be620-2696-4b56-89cd-d8c7a6c21a9b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:38Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:38Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:39Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:49Z"
    name: rescheduled-overdue
    namespace: released
    uid: a0a0646a-5391-4700-8a5e-e3d6c10044ad
  spec:
    dueTime: "2027-03-10T17:32:39Z"
    lastAction:
      by: admin
      dueTime: "2027-01-09T17:32:49Z"
      time: "2027-01-09T17:32:39Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-03-10T17:32:39Z"
      newDueTime: "2027-01-09T17:32:49Z"
      number: 1
      time: "2027-01-09T17:32:39Z"
      type: Rescheduled
    rescheduled:
      dueTime: "2027-01-09T17:32:49Z"
      replaces: "2027-03-10T17:32:39Z"
      time: "2027-01-09T17:32:39Z"
    state: Active
    title: Do rescheduled-overdue
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:38Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:49Z"
      message: due at 2027-01-09T17:32:49Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:49Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:32:49Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-03-10T17:32:39Z"
        newDueTime: "2027-01-09T17:32:49Z"
        recordedTime: "2027-01-09T17:32:39Z"
        time: "2027-01-09T17:32:39Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-09T17:32:49Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:49Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:32:49Z"
        recorded:
        - sha256:650337c64131ae16
        title: Do rescheduled-overdue
      startTime: "2027-01-09T17:32:38Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:a0a0646a-5391-4700-8a5e-e3d6c10044ad:status:Overdue:1:plain
      occurrence: 1
      outboxName: rescheduled-overdue-overdue-1-9f21c1be
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:49Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:49Z"
    overdueTime: "2027-01-09T17:32:49Z"
    phase: Overdue
    rescheduledDueTime: "2027-01-09T17:32:49Z"
    transitionTime: "2027-01-09T17:32:49Z"
    uid: a0a0646a-5391-4700-8a5e-e3d6c10044ad
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:37Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:38Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:38Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:38Z"
    name: rescheduled-overridden
    namespace: released
    uid: 72dd43e6-0891-49e3-920e-f9a1468bf7f2
  spec:
    dueTime: "2027-03-11T17:32:38Z"
    lastAction:
      by: admin
      dueTime: "2027-02-08T17:32:38Z"
      time: "2027-01-09T17:32:38Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-03-10T17:32:38Z"
      newDueTime: "2027-02-08T17:32:38Z"
      number: 1
      time: "2027-01-09T17:32:38Z"
      type: Rescheduled
    reminders:
    - before: 7d
    rescheduled:
      dueTime: "2027-02-08T17:32:38Z"
      replaces: "2027-03-10T17:32:38Z"
      time: "2027-01-09T17:32:38Z"
    state: Active
    title: Do rescheduled-overridden
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: due at 2027-03-11T17:32:38Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: no notification is due yet
      observedGeneration: 3
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:38Z"
      message: a change of spec.dueTime has dropped the due time 2027-02-08T17:32:38Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule rescheduled-overridden --to 2027-02-08T17:32:38Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 3
      reason: DueTimeChanged
      status: "True"
      type: DueTimeDropped
    - lastTransitionTime: "2027-01-09T17:32:38Z"
      message: a change of spec.dueTime has dropped the due time 2027-02-08T17:32:38Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule rescheduled-overridden --to 2027-02-08T17:32:38Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 3
      reason: DueTimeDropped
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-03-11T17:32:38Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-03-10T17:32:38Z"
        newDueTime: "2027-02-08T17:32:38Z"
        recordedTime: "2027-01-09T17:32:38Z"
        time: "2027-01-09T17:32:38Z"
        type: Rescheduled
      - dueTime: "2027-02-08T17:32:38Z"
        newDueTime: "2027-03-11T17:32:38Z"
        recordedTime: "2027-01-09T17:32:38Z"
        type: Rescheduled
      observed:
        actionNumber: 1
        dueTime: "2027-03-11T17:32:38Z"
        recorded:
        - sha256:e00050138b7ecd94
        title: Do rescheduled-overridden
      startTime: "2027-01-09T17:32:37Z"
    observedGeneration: 3
    overriddenReschedule:
      dueTime: "2027-02-08T17:32:38Z"
      replaces: "2027-03-10T17:32:38Z"
      time: "2027-01-09T17:32:38Z"
    phase: Open
    reminderDueTime: "2027-03-11T17:32:38Z"
    reminderPreviousDueTime: "2027-02-08T17:32:38Z"
    reminderStartTime: "2027-01-09T17:32:38Z"
    transitionTime: "2027-01-09T17:32:37Z"
    uid: 72dd43e6-0891-49e3-920e-f9a1468bf7f2
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:37Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:37Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:37Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:38Z"
    name: rescheduled-reminded
    namespace: released
    uid: 873f66cb-0236-4cbd-b265-12415de425a3
  spec:
    dueTime: "2027-03-10T17:32:38Z"
    lastAction:
      by: admin
      dueTime: "2027-01-12T17:32:38Z"
      time: "2027-01-09T17:32:37Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-03-10T17:32:38Z"
      newDueTime: "2027-01-12T17:32:38Z"
      number: 1
      time: "2027-01-09T17:32:37Z"
      type: Rescheduled
    reminders:
    - before: 7d
    rescheduled:
      dueTime: "2027-01-12T17:32:38Z"
      replaces: "2027-03-10T17:32:38Z"
      time: "2027-01-09T17:32:37Z"
    state: Active
    title: Do rescheduled-reminded
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: due at 2027-01-12T17:32:38Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: waiting for the overdue notification or an escalation; reminders do
        not count, so see status.notifications for them
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-12T17:32:38Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-03-10T17:32:38Z"
        newDueTime: "2027-01-12T17:32:38Z"
        recordedTime: "2027-01-09T17:32:37Z"
        time: "2027-01-09T17:32:37Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-12T17:32:38Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:37Z"
        transition: Reminder
      observed:
        actionNumber: 1
        dueTime: "2027-01-12T17:32:38Z"
        recorded:
        - sha256:e5dc133bd7fb7ce5
        title: Do rescheduled-reminded
      startTime: "2027-01-09T17:32:37Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:873f66cb-0236-4cbd-b265-12415de425a3:status:Reminder-604800-1799775158:1:plain
      occurrence: 1
      outboxName: rescheduled-reminded-reminder-604800-1799775158-1-b209c135
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-09T17:32:37Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2027-01-12T17:32:38Z"
    reminderPreviousDueTime: "2027-03-10T17:32:38Z"
    reminderStartTime: "2027-01-09T17:32:37Z"
    rescheduledDueTime: "2027-01-12T17:32:38Z"
    transitionTime: "2027-01-09T17:32:37Z"
    uid: 873f66cb-0236-4cbd-b265-12415de425a3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:37Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:38Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:32:38Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:38Z"
    name: rescheduled-reverted
    namespace: released
    uid: 457ecd00-b4f2-4690-af20-a71b96dac05f
  spec:
    dueTime: "2027-03-10T17:32:38Z"
    lastAction:
      by: admin
      dueTime: "2027-02-08T17:32:38Z"
      time: "2027-01-09T17:32:38Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-03-10T17:32:38Z"
      newDueTime: "2027-02-08T17:32:38Z"
      number: 1
      time: "2027-01-09T17:32:38Z"
      type: Rescheduled
    reminders:
    - before: 7d
    rescheduled:
      dueTime: "2027-02-08T17:32:38Z"
      replaces: "2027-03-10T17:32:38Z"
      time: "2027-01-09T17:32:38Z"
    state: Active
    title: Do rescheduled-reverted
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: the status is up to date with the spec
      observedGeneration: 4
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: due at 2027-03-10T17:32:38Z
      observedGeneration: 4
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: no notification is due yet
      observedGeneration: 4
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:38Z"
      message: a change of spec.dueTime has dropped the due time 2027-02-08T17:32:38Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule rescheduled-reverted --to 2027-02-08T17:32:38Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 4
      reason: DueTimeChanged
      status: "True"
      type: DueTimeDropped
    - lastTransitionTime: "2027-01-09T17:32:38Z"
      message: a change of spec.dueTime has dropped the due time 2027-02-08T17:32:38Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule rescheduled-reverted --to 2027-02-08T17:32:38Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 4
      reason: DueTimeDropped
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-03-10T17:32:38Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-03-10T17:32:38Z"
        newDueTime: "2027-02-08T17:32:38Z"
        recordedTime: "2027-01-09T17:32:38Z"
        time: "2027-01-09T17:32:38Z"
        type: Rescheduled
      - dueTime: "2027-02-08T17:32:38Z"
        newDueTime: "2027-03-11T17:32:38Z"
        recordedTime: "2027-01-09T17:32:38Z"
        type: Rescheduled
      - dueTime: "2027-03-11T17:32:38Z"
        newDueTime: "2027-03-10T17:32:38Z"
        recordedTime: "2027-01-09T17:32:38Z"
        type: Rescheduled
      observed:
        actionNumber: 1
        dueTime: "2027-03-10T17:32:38Z"
        recorded:
        - sha256:e00050138b7ecd94
        title: Do rescheduled-reverted
      startTime: "2027-01-09T17:32:37Z"
    observedGeneration: 4
    overriddenReschedule:
      dueTime: "2027-02-08T17:32:38Z"
      replaces: "2027-03-10T17:32:38Z"
      time: "2027-01-09T17:32:38Z"
    phase: Open
    reminderDueTime: "2027-03-10T17:32:38Z"
    reminderPreviousDueTime: "2027-03-11T17:32:38Z"
    reminderStartTime: "2027-01-09T17:32:38Z"
    transitionTime: "2027-01-09T17:32:37Z"
    uid: 457ecd00-b4f2-4690-af20-a71b96dac05f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:02Z"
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
          f:recentActions: {}
          f:state: {}
          f:title: {}
      manager: workitem-restore
      operation: Update
      time: "2027-01-09T17:32:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:03Z"
    name: restored-acknowledged
    namespace: released
    uid: 41852a46-7e8c-4ab4-a9cf-8c7a1590fbdb
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-09T17:31:03Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-09T17:32:02Z"
      uid: 9cb5bb07-bc30-41e1-a89f-46e5084522d7
      until: "2027-01-10T17:32:02Z"
    dueTime: "2027-01-09T17:31:03Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:31:03Z"
      number: 1
      time: "2027-01-09T17:32:02Z"
      type: Acknowledged
      until: "2027-01-10T17:32:02Z"
    state: Active
    title: Do restored-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:02Z"
      message: due at 2027-01-09T17:31:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:02Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:02Z"
      message: acknowledged by admin until 2027-01-10T17:32:02Z
      observedGeneration: 1
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    due: "2027-01-09T17:31:03Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:31:03Z"
        recordedTime: "2027-01-09T17:32:02Z"
        time: "2027-01-09T17:32:02Z"
        type: Acknowledged
        until: "2027-01-10T17:32:02Z"
      deliveries:
      - dueTime: "2027-01-09T17:31:03Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:02Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:31:03Z"
        recorded:
        - sha256:27e68b88bf8c40a8
        title: Do restored-acknowledged
      startTime: "2027-01-09T17:32:02Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:9cb5bb07-bc30-41e1-a89f-46e5084522d7:status:Overdue:1:plain
      occurrence: 1
      outboxName: restored-acknowledged-overdue-1-35db9597
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:02Z"
    overdueTime: "2027-01-09T17:31:03Z"
    phase: Overdue
    previousUIDs:
    - 9cb5bb07-bc30-41e1-a89f-46e5084522d7
    transitionTime: "2027-01-09T17:32:02Z"
    uid: 41852a46-7e8c-4ab4-a9cf-8c7a1590fbdb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:02Z"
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
      time: "2027-01-09T17:32:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:03Z"
    name: restored-held
    namespace: released
    uid: 6cb1e6ac-2287-4a2d-8c01-0b0c549379d9
  spec:
    dueTime: "2027-01-09T17:31:03Z"
    notify:
    - providerName: holding
    priority: Normal
    state: Active
    title: Do restored-held
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:02Z"
      message: due at 2027-01-09T17:31:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:02Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:03Z"
      message: the Overdue notification to holding may not have arrived (AmbiguousOutcome);
        check the receiver and `kubectl -n released describe notificationoutbox restored-held-overdue-1-d8aa8d51`,
        and run `kubectl -n released annotate notificationoutbox restored-held-overdue-1-d8aa8d51
        --overwrite workitem.dev/decision=Replay workitem.dev/decision-reason=checked
        workitem.dev/decision-by="$(kubectl auth whoami -o jsonpath='{.status.userInfo.username}')"`,
        with MarkSent if it has arrived; a later delivery, or acknowledging the item,
        clears this condition
      observedGeneration: 1
      reason: Held
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:31:03Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:31:03Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2027-01-09T17:32:02Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:31:03Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2027-01-09T17:32:03Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:31:03Z"
        title: Do restored-held
      startTime: "2027-01-09T17:32:02Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:6cb1e6ac-2287-4a2d-8c01-0b0c549379d9:status:Overdue:1:holding
      occurrence: 1
      outboxName: restored-held-overdue-1-d8aa8d51
      phase: Held
      previousKey: work-item:e14e3fb0-31d8-4ef8-a59c-4c8576e26c13:status:Overdue:1:holding
      providerName: holding
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2027-01-09T17:32:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:02Z"
    overdueTime: "2027-01-09T17:31:03Z"
    phase: Overdue
    previousUIDs:
    - e14e3fb0-31d8-4ef8-a59c-4c8576e26c13
    transitionTime: "2027-01-09T17:32:02Z"
    uid: 6cb1e6ac-2287-4a2d-8c01-0b0c549379d9
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:02Z"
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
      time: "2027-01-09T17:32:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:03Z"
    name: restored-incident
    namespace: released
    uid: 4d6bbf06-e21a-4998-b74e-5601b9a5357d
  spec:
    dueTime: "2027-01-09T17:31:01Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do restored-incident
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: due at 2027-01-09T17:31:01Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:31:01Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:31:01Z"
        providerName: pager
        result: Sent
        time: "2027-01-09T17:32:01Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:31:01Z"
        title: Do restored-incident
      startTime: "2027-01-09T17:32:01Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:6c59e54b-7fc6-48f8-8891-fd35b0d6144c:status:Overdue:1:pager
      incidentKey: work-item:6c59e54b-7fc6-48f8-8891-fd35b0d6144c:status:Overdue:1:pager
      occurrence: 1
      outboxName: restored-incident-overdue-1-a9d56312
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-09T17:32:01Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:01Z"
    overdueTime: "2027-01-09T17:31:01Z"
    phase: Overdue
    previousUIDs:
    - 6c59e54b-7fc6-48f8-8891-fd35b0d6144c
    transitionTime: "2027-01-09T17:32:01Z"
    uid: 4d6bbf06-e21a-4998-b74e-5601b9a5357d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:32Z"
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
      time: "2027-01-09T17:34:32Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-restore
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:32Z"
    name: restored-last
    namespace: released
    uid: 5f0cbf67-923c-43a6-bebe-5cae22bc54f7
  spec:
    dueTime: "2027-01-09T17:31:02Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do restored-last
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: due at 2027-01-09T17:31:02Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:02Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:31:02Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:31:02Z"
        providerName: pager
        result: Sent
        time: "2027-01-09T17:32:02Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:31:02Z"
        title: Do restored-last
      startTime: "2027-01-09T17:32:01Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:11efafa4-f417-4e8d-8736-03d8db459e70:status:Overdue:1:pager
      incidentKey: work-item:11efafa4-f417-4e8d-8736-03d8db459e70:status:Overdue:1:pager
      occurrence: 1
      outboxName: restored-last-overdue-1-fcb45ab9
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-09T17:32:01Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:01Z"
    overdueTime: "2027-01-09T17:31:02Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:32:01Z"
    uid: 11efafa4-f417-4e8d-8736-03d8db459e70
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:02Z"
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
      time: "2027-01-09T17:32:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:03Z"
    name: restored-pending
    namespace: released
    uid: ac788a49-8c3e-4651-ba02-c48620224d2a
  spec:
    dueTime: "2027-01-09T17:31:03Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do restored-pending
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:02Z"
      message: due at 2027-01-09T17:31:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:33:03Z"
      message: the Overdue notification to suspended is due but has not been delivered;
        fix the cause that `kubectl -n released describe notificationoutbox restored-pending-overdue-1-cef19400`
        or `kubectl -n released describe notificationproviders.workitem.dev suspended`
        shows, such as a wrong token or spec.suspend, and it is sent automatically
      observedGeneration: 1
      reason: NotDelivered
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:31:03Z"
    history:
      observed:
        dueTime: "2027-01-09T17:31:03Z"
        title: Do restored-pending
      startTime: "2027-01-09T17:32:02Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ac788a49-8c3e-4651-ba02-c48620224d2a:status:Overdue:1:suspended
      occurrence: 1
      outboxName: restored-pending-overdue-1-cef19400
      phase: Pending
      previousKey: work-item:d4593e1d-90d5-4573-8fff-3b44810b1344:status:Overdue:1:suspended
      problem: Stalled
      providerName: suspended
      transition: Overdue
      transitionTime: "2027-01-09T17:32:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:02Z"
    overdueTime: "2027-01-09T17:31:03Z"
    phase: Overdue
    previousUIDs:
    - d4593e1d-90d5-4573-8fff-3b44810b1344
    transitionTime: "2027-01-09T17:32:02Z"
    uid: ac788a49-8c3e-4651-ba02-c48620224d2a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"fields":{"spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"cb6cbe19502f"}}'
    creationTimestamp: "2027-01-09T17:33:22Z"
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
      time: "2027-01-09T17:33:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:22Z"
    name: run-early-20270112t0900
    namespace: released
    uid: eaeec000-4987-4278-a231-db5407527ee3
  spec:
    dueTime: "2027-01-12T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Review run-early
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:22Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:22Z"
      message: due at 2027-01-12T09:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:22Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-12T09:00:00Z"
    history:
      observed:
        dueTime: "2027-01-12T09:00:00Z"
        title: Review run-early
      startTime: "2027-01-09T17:33:22Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-09T17:33:22Z"
    uid: eaeec000-4987-4278-a231-db5407527ee3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:16Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:16Z"
    name: snoozed
    namespace: released
    uid: 8e4551ba-118c-4cb0-9608-79115e1a85af
  spec:
    dueTime: "2027-01-09T18:32:17Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do snoozed
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: due at 2027-01-09T18:32:17Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T18:32:17Z"
    history:
      actions:
      - dueTime: "2027-01-09T17:31:16Z"
        newDueTime: "2027-01-09T18:32:17Z"
        recordedTime: "2027-01-09T17:32:16Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: accepting
        result: Sent
        time: "2027-01-09T17:32:16Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:16Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T18:32:17Z"
        title: Do snoozed
      startTime: "2027-01-09T17:32:15Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:8e4551ba-118c-4cb0-9608-79115e1a85af:status:Overdue:1:accepting
      occurrence: 1
      outboxName: snoozed-overdue-1-12d8c5b8
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-09T17:32:15Z"
    - deadline: 1
      idempotencyKey: work-item:8e4551ba-118c-4cb0-9608-79115e1a85af:status:Overdue:1:plain
      occurrence: 1
      outboxName: snoozed-overdue-1-cf2f46be
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:15Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:15Z"
    overdueTime: "2027-01-09T17:31:16Z"
    phase: Open
    transitionTime: "2027-01-09T17:32:16Z"
    uid: 8e4551ba-118c-4cb0-9608-79115e1a85af
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:16Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:19Z"
    name: snoozed-twice
    namespace: released
    uid: b089c666-c488-4096-b6fd-fefa13528dda
  spec:
    dueTime: "2027-01-09T17:32:19Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do snoozed-twice
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: due at 2027-01-09T17:32:19Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:32:19Z"
    history:
      actions:
      - dueTime: "2027-01-09T17:31:16Z"
        newDueTime: "2027-01-09T17:32:19Z"
        recordedTime: "2027-01-09T17:32:16Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: accepting
        result: Sent
        time: "2027-01-09T17:32:16Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:31:16Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:16Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:32:19Z"
        providerName: accepting
        result: Sent
        time: "2027-01-09T17:32:19Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:32:19Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:32:19Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:32:19Z"
        title: Do snoozed-twice
      startTime: "2027-01-09T17:32:15Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b089c666-c488-4096-b6fd-fefa13528dda:status:Overdue:2:accepting
      occurrence: 2
      outboxName: snoozed-twice-overdue-2-6430da2f
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-09T17:32:19Z"
    - deadline: 1
      idempotencyKey: work-item:b089c666-c488-4096-b6fd-fefa13528dda:status:Overdue:2:plain
      occurrence: 2
      outboxName: snoozed-twice-overdue-2-aa9de74d
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:32:19Z"
    notifyOccurrence: 2
    observedGeneration: 2
    occurrence: 2
    occurrenceTime: "2027-01-09T17:32:19Z"
    overdueTime: "2027-01-09T17:32:19Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:32:19Z"
    uid: b089c666-c488-4096-b6fd-fefa13528dda
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"fields":{"spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/reminders":"b93ceb4ce508","spec/title":"c94151cdea09"}}'
    creationTimestamp: "2027-01-09T17:33:21Z"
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
      time: "2027-01-09T17:33:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:33:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:23Z"
    name: started-completed-20270112t0800
    namespace: released
    uid: be716843-4f0e-4e47-97a1-91b742ec464d
  spec:
    completion:
      by: admin
      dueTime: "2027-01-12T08:00:00Z"
      time: "2027-01-09T17:33:23Z"
    dueTime: "2027-01-12T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-12T08:00:00Z"
      number: 1
      time: "2027-01-09T17:33:23Z"
      type: Completed
    reminders:
    - before: 7d
    state: Completed
    title: Review started
  status:
    completedDueTime: "2027-01-12T08:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:23Z"
      message: the item was completed or cancelled before an overdue notification
        or escalation was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-09T17:33:23Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-12T08:00:00Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-12T08:00:00Z"
        recordedTime: "2027-01-09T17:33:23Z"
        time: "2027-01-09T17:33:23Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-12T08:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:33:21Z"
        transition: Reminder
      observed:
        actionNumber: 1
        dueTime: "2027-01-12T08:00:00Z"
        recorded:
        - sha256:a34e26646c2bc255
        title: Review started
      startTime: "2027-01-09T17:33:21Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:be716843-4f0e-4e47-97a1-91b742ec464d:status:Reminder-604800-1799740800:1:plain
      occurrence: 1
      outboxName: started-completed-20270112t0800-reminder-604800-1799740800-1-ab0cbe2a
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-09T17:33:21Z"
    observedGeneration: 2
    phase: Completed
    reminderDueTime: "2027-01-12T08:00:00Z"
    transitionTime: "2027-01-09T17:33:23Z"
    uid: be716843-4f0e-4e47-97a1-91b742ec464d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/reminders":"b93ceb4ce508","spec/title":"c94151cdea09"}}'
    creationTimestamp: "2027-01-09T17:33:21Z"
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
      time: "2027-01-09T17:33:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:21Z"
    name: started-open-20270112t0800
    namespace: released
    uid: 3612a7ad-f3e8-47c2-890a-a7f54292fb25
  spec:
    assignee: ada
    dueTime: "2027-01-12T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    state: Active
    title: Review started
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: due at 2027-01-12T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: waiting for the overdue notification or an escalation; reminders do
        not count, so see status.notifications for them
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-12T08:00:00Z"
    history:
      deliveries:
      - dueTime: "2027-01-12T08:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:33:21Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-12T08:00:00Z"
        title: Review started
      startTime: "2027-01-09T17:33:21Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:3612a7ad-f3e8-47c2-890a-a7f54292fb25:status:Reminder-604800-1799740800:1:plain
      occurrence: 1
      outboxName: started-open-20270112t0800-reminder-604800-1799740800-1-4b74f04e
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-09T17:33:21Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-12T08:00:00Z"
    transitionTime: "2027-01-09T17:33:21Z"
    uid: 3612a7ad-f3e8-47c2-890a-a7f54292fb25
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"dueTime":"3786821a7f06","title":"04f5ee20f551"},"flags":{"label
        workitem.dev/import":"085154084c74","notify":"a116c9ed46d6"},"localDue":"2090-03-01
        14:00:00","timeZone":"UTC"}'
    creationTimestamp: "2027-01-09T17:32:54Z"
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
      time: "2027-01-09T17:32:54Z"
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
      time: "2027-01-09T17:32:54Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:54Z"
    name: task-1
    namespace: released
    uid: 4731ceec-11e4-4979-9b9c-740cf08ce040
  spec:
    dueTime: "2090-03-01T14:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Rotate the signing key
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:54Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:54Z"
      message: due at 2090-03-01T14:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:54Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2090-03-01T14:00:00Z"
    history:
      observed:
        dueTime: "2090-03-01T14:00:00Z"
        title: Rotate the signing key
      startTime: "2027-01-09T17:32:54Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-09T17:32:54Z"
    uid: 4731ceec-11e4-4979-9b9c-740cf08ce040
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"allDay":"7e5f76c94a63","dueTime":"63f3be0b4523","state":"22a970d2e5b1","title":"46b9ba620cc6"},"flags":{"label
        workitem.dev/import":"085154084c74","notify":"a116c9ed46d6"},"localDue":"2020-03-01
        09:00:00","localDone":"2020-02-27 09:00:00","timeZone":"UTC"}'
    creationTimestamp: "2027-01-09T17:32:54Z"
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
      time: "2027-01-09T17:32:54Z"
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
      time: "2027-01-09T17:32:54Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:54Z"
    name: task-2
    namespace: released
    uid: de550a06-7a79-4758-b800-78f11947c032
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
    - lastTransitionTime: "2027-01-09T17:32:54Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:54Z"
      message: the item is completed
      observedGeneration: 1
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:54Z"
      message: the item was completed or cancelled before an overdue notification
        or escalation was due
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    - lastTransitionTime: "2027-01-09T17:32:54Z"
      message: the item is completed
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2020-03-01"
    history:
      actions:
      - dueTime: "2020-03-01T09:00:00Z"
        note: Marked as done in the imported file
        recordedTime: "2027-01-09T17:32:54Z"
        time: "2020-02-27T09:00:00Z"
        type: Completed
      observed:
        dueTime: "2020-03-01T09:00:00Z"
        recorded:
        - sha256:400715bd0d4063d0
        title: File the report
      startTime: "2027-01-09T17:32:54Z"
    observedGeneration: 1
    phase: Completed
    transitionTime: "2027-01-09T17:32:54Z"
    uid: de550a06-7a79-4758-b800-78f11947c032
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:02Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
          f:recentActions: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:33:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:07Z"
    name: tracked-acknowledged
    namespace: released
    uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-09T17:32:03Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-09T17:33:07Z"
      uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
      until: "2027-01-10T17:33:07Z"
    dueTime: "2027-01-09T17:32:03Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:32:03Z"
      number: 1
      time: "2027-01-09T17:33:07Z"
      type: Acknowledged
      until: "2027-01-10T17:33:07Z"
    state: Active
    title: tracked-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:02Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:02Z"
      message: due at 2027-01-09T17:32:03Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:02Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:33:07Z"
      message: acknowledged by admin until 2027-01-10T17:33:07Z
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    due: "2027-01-09T17:32:03Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:32:03Z"
        recordedTime: "2027-01-09T17:33:07Z"
        time: "2027-01-09T17:33:07Z"
        type: Acknowledged
        until: "2027-01-10T17:33:07Z"
      deliveries:
      - dueTime: "2027-01-09T17:32:03Z"
        providerName: tickets
        result: Sent
        time: "2027-01-09T17:33:02Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:32:03Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-09T17:33:02Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:32:03Z"
        recorded:
        - sha256:85ea1d22c9f06a13
        title: tracked-acknowledged
      startTime: "2027-01-09T17:33:02Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:4a52cc1a-feb6-4e8c-91d3-941afeb26053:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-acknowledged-overdue-1-0f61cbce
      phase: Sent
      providerName: tickets
      receipt: 2@843d3524
      ticketIdentity: b281bc2c.
      transition: Overdue
      transitionTime: "2027-01-09T17:33:02Z"
    - deadline: 1
      idempotencyKey: work-item:4a52cc1a-feb6-4e8c-91d3-941afeb26053:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-acknowledged-overdue-1-c0071315
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796130000.000002/#ops@1796130000.000002
      transition: Overdue
      transitionTime: "2027-01-09T17:33:02Z"
    - acknowledges: tracked-acknowledged-overdue-1-0f61cbce
      deadline: 1
      idempotencyKey: work-item:4a52cc1a-feb6-4e8c-91d3-941afeb26053:status:Acknowledged-1:1:tickets
      occurrence: 1
      outboxName: tracked-acknowledged-acknowledged-1-1-e15d4808
      phase: Sent
      providerName: tickets
      transition: Acknowledged
      transitionTime: "2027-01-09T17:33:07Z"
    - acknowledges: tracked-acknowledged-overdue-1-c0071315
      deadline: 1
      idempotencyKey: work-item:4a52cc1a-feb6-4e8c-91d3-941afeb26053:status:Acknowledged-1:1:editing
      occurrence: 1
      outboxName: tracked-acknowledged-acknowledged-1-1-dfc83f05
      phase: Sent
      providerName: editing
      transition: Acknowledged
      transitionTime: "2027-01-09T17:33:07Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:02Z"
    overdueTime: "2027-01-09T17:32:03Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:02Z"
    uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:04Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:33:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:10Z"
    name: tracked-closing
    namespace: released
    uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
  spec:
    completion:
      by: admin
      dueTime: "2027-01-09T17:32:05Z"
      time: "2027-01-09T17:33:10Z"
    dueTime: "2027-01-09T17:32:05Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:32:05Z"
      number: 1
      time: "2027-01-09T17:33:10Z"
      type: Completed
    state: Completed
    title: tracked-closing
  status:
    completedDueTime: "2027-01-09T17:32:05Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:05Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:05Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T17:32:05Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:32:05Z"
        recordedTime: "2027-01-09T17:33:10Z"
        time: "2027-01-09T17:33:10Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-09T17:32:05Z"
        providerName: tickets
        result: Sent
        time: "2027-01-09T17:33:05Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:32:05Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-09T17:33:05Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:32:05Z"
        recorded:
        - sha256:9eddcc800e65e3ea
        title: tracked-closing
      startTime: "2027-01-09T17:33:05Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-closing-overdue-1-eb988465
      phase: Sent
      providerName: tickets
      receipt: 5@843d3524
      ticketIdentity: 7f861bce.
      transition: Overdue
      transitionTime: "2027-01-09T17:33:05Z"
    - deadline: 1
      idempotencyKey: work-item:d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-closing-overdue-1-579977e8
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796151600.000005/#ops@1796151600.000005
      transition: Overdue
      transitionTime: "2027-01-09T17:33:05Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84:status:Cleared-1:1:tickets
      occurrence: 1
      outboxName: tracked-closing-cleared-1-1-623754a3
      phase: Recorded
      providerName: tickets
      transition: Cleared
      transitionTime: "2027-01-09T17:33:10Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84:status:Cleared-1:1:editing
      occurrence: 1
      outboxName: tracked-closing-cleared-1-1-e665462f
      phase: Recorded
      providerName: editing
      transition: Cleared
      transitionTime: "2027-01-09T17:33:10Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:05Z"
    overdueTime: "2027-01-09T17:32:05Z"
    phase: Completed
    transitionTime: "2027-01-09T17:33:10Z"
    uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:03Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:33:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:08Z"
    name: tracked-completed
    namespace: released
    uid: ed5ccec0-311b-407e-b138-872359533692
  spec:
    completion:
      by: admin
      dueTime: "2027-01-09T17:32:04Z"
      time: "2027-01-09T17:33:07Z"
    dueTime: "2027-01-09T17:32:04Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:32:04Z"
      number: 1
      time: "2027-01-09T17:33:07Z"
      type: Completed
    state: Completed
    title: tracked-completed
  status:
    completedDueTime: "2027-01-09T17:32:04Z"
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:03Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:07Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:03Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:33:07Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "True"
      type: Finished
    deadline: 1
    due: "2027-01-09T17:32:04Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:32:04Z"
        recordedTime: "2027-01-09T17:33:07Z"
        time: "2027-01-09T17:33:07Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-09T17:32:04Z"
        providerName: tickets
        result: Sent
        time: "2027-01-09T17:33:03Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:32:04Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-09T17:33:03Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2027-01-09T17:32:04Z"
        recorded:
        - sha256:b05b1716f6466e6b
        title: tracked-completed
      startTime: "2027-01-09T17:33:03Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ed5ccec0-311b-407e-b138-872359533692:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-completed-overdue-1-0db8d18b
      phase: Sent
      providerName: tickets
      receipt: 3@843d3524
      ticketIdentity: 8c9a013a.
      transition: Overdue
      transitionTime: "2027-01-09T17:33:03Z"
    - deadline: 1
      idempotencyKey: work-item:ed5ccec0-311b-407e-b138-872359533692:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-completed-overdue-1-97fe9a6f
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796137200.000003/#ops@1796137200.000003
      transition: Overdue
      transitionTime: "2027-01-09T17:33:03Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:ed5ccec0-311b-407e-b138-872359533692:status:Cleared-1:1:tickets
      occurrence: 1
      outboxName: tracked-completed-cleared-1-1-36da14dc
      phase: Sent
      providerName: tickets
      transition: Cleared
      transitionTime: "2027-01-09T17:33:07Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:ed5ccec0-311b-407e-b138-872359533692:status:Cleared-1:1:editing
      occurrence: 1
      outboxName: tracked-completed-cleared-1-1-71f63f92
      phase: Sent
      providerName: editing
      transition: Cleared
      transitionTime: "2027-01-09T17:33:07Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:03Z"
    overdueTime: "2027-01-09T17:32:04Z"
    phase: Completed
    transitionTime: "2027-01-09T17:33:07Z"
    uid: ed5ccec0-311b-407e-b138-872359533692
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:10Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:10Z"
    name: tracked-held
    namespace: released
    uid: 381c9beb-b617-455b-ad4e-c5d7b4e649dd
  spec:
    dueTime: "2027-01-09T17:32:11Z"
    notify:
    - providerName: tickets
    priority: Normal
    state: Active
    title: tracked-held
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: due at 2027-01-09T17:32:11Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: a request of tickets may have opened a ticket whose ID is not known,
        because its response was lost or a backup lacks it; search the tracker for
        the item's title, close any such ticket by hand, and run `kubectl -n released
        annotate notificationoutbox tracked-held-overdue-1-827d7733 --overwrite workitem.dev/decision=Replay
        workitem.dev/decision-reason=checked workitem.dev/decision-by="$(kubectl auth
        whoami -o jsonpath='{.status.userInfo.username}')"`
      observedGeneration: 1
      reason: Held
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:32:11Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:32:11Z"
        providerName: tickets
        reason: AmbiguousOutcome
        result: Held
        time: "2027-01-09T17:33:10Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:32:11Z"
        title: tracked-held
      startTime: "2027-01-09T17:33:10Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:381c9beb-b617-455b-ad4e-c5d7b4e649dd:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-held-overdue-1-827d7733
      phase: Held
      problem: TicketUnknown
      providerName: tickets
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2027-01-09T17:33:10Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:10Z"
    overdueTime: "2027-01-09T17:32:11Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:10Z"
    uid: 381c9beb-b617-455b-ad4e-c5d7b4e649dd
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:01Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:01Z"
    name: tracked-open
    namespace: released
    uid: 13209a2f-e602-400a-8b9a-8601fd7c571f
  spec:
    dueTime: "2027-01-09T17:32:02Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Active
    title: tracked-open
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:01Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:01Z"
      message: due at 2027-01-09T17:32:02Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:01Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:32:02Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:32:02Z"
        providerName: tickets
        result: Sent
        time: "2027-01-09T17:33:01Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:32:02Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-09T17:33:01Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:32:02Z"
        title: tracked-open
      startTime: "2027-01-09T17:33:01Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:13209a2f-e602-400a-8b9a-8601fd7c571f:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-open-overdue-1-9aa33525
      phase: Sent
      providerName: tickets
      receipt: 1@843d3524
      ticketIdentity: fe675fe7.
      transition: Overdue
      transitionTime: "2027-01-09T17:33:01Z"
    - deadline: 1
      idempotencyKey: work-item:13209a2f-e602-400a-8b9a-8601fd7c571f:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-open-overdue-1-7ca26720
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796122800.000001/#ops@1796122800.000001
      transition: Overdue
      transitionTime: "2027-01-09T17:33:01Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:01Z"
    overdueTime: "2027-01-09T17:32:02Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:01Z"
    uid: 13209a2f-e602-400a-8b9a-8601fd7c571f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:10Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:10Z"
    name: tracked-pending
    namespace: released
    uid: 7e5894ad-d438-4714-8acd-36855339f479
  spec:
    dueTime: "2027-01-09T17:32:11Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Active
    title: tracked-pending
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: due at 2027-01-09T17:32:11Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:10Z"
      message: the Overdue notification to tickets is due but has not been delivered;
        fix the cause that `kubectl -n released describe notificationoutbox tracked-pending-overdue-1-27a8b944`
        or `kubectl -n released describe notificationproviders.workitem.dev tickets`
        shows, such as a wrong token or spec.suspend, and it is sent automatically
      observedGeneration: 1
      reason: NotDelivered
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:32:11Z"
    history:
      observed:
        dueTime: "2027-01-09T17:32:11Z"
        title: tracked-pending
      startTime: "2027-01-09T17:33:10Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:7e5894ad-d438-4714-8acd-36855339f479:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-pending-overdue-1-27a8b944
      phase: Pending
      problem: Stalled
      providerName: tickets
      transition: Overdue
      transitionTime: "2027-01-09T17:33:10Z"
    - deadline: 1
      idempotencyKey: work-item:7e5894ad-d438-4714-8acd-36855339f479:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-pending-overdue-1-ca17bfff
      phase: Pending
      providerName: editing
      transition: Overdue
      transitionTime: "2027-01-09T17:33:10Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:10Z"
    overdueTime: "2027-01-09T17:32:11Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:33:10Z"
    uid: 7e5894ad-d438-4714-8acd-36855339f479
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:04Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:recentActions: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:33:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:09Z"
    name: tracked-renewed
    namespace: released
    uid: ab30feef-9861-4656-94a8-7a614e02d6d6
  spec:
    completion:
      by: admin
      dueTime: "2027-01-09T17:32:05Z"
      time: "2027-01-09T17:33:07Z"
    dueTime: "2027-01-09T17:32:05Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:32:05Z"
      newDueTime: "2028-01-09T17:32:05Z"
      number: 1
      time: "2027-01-09T17:33:07Z"
      type: Completed
    rescheduled:
      dueTime: "2028-01-09T17:32:05Z"
      replaces: "2027-01-09T17:32:05Z"
      time: "2027-01-09T17:33:07Z"
    state: Completed
    title: tracked-renewed
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:04Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:07Z"
      message: due at 2028-01-09T17:32:05Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:07Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 2
    due: "2028-01-09T17:32:05Z"
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:32:05Z"
        recordedTime: "2027-01-09T17:33:07Z"
        time: "2027-01-09T17:33:07Z"
        type: Completed
      - dueTime: "2027-01-09T17:32:05Z"
        newDueTime: "2028-01-09T17:32:05Z"
        recordedTime: "2027-01-09T17:33:07Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-09T17:32:05Z"
        providerName: tickets
        result: Sent
        time: "2027-01-09T17:33:04Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:32:05Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-09T17:33:04Z"
        transition: Overdue
      observed:
        actionNumber: 1
        dueTime: "2028-01-09T17:32:05Z"
        recorded:
        - sha256:5b5bc953dbefff7d
        title: tracked-renewed
      startTime: "2027-01-09T17:33:04Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ab30feef-9861-4656-94a8-7a614e02d6d6:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-renewed-overdue-1-29dfc4fb
      phase: Sent
      providerName: tickets
      receipt: 4@843d3524
      ticketIdentity: 75992a5a.
      transition: Overdue
      transitionTime: "2027-01-09T17:33:04Z"
    - deadline: 1
      idempotencyKey: work-item:ab30feef-9861-4656-94a8-7a614e02d6d6:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-renewed-overdue-1-92e70808
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796144400.000004/#ops@1796144400.000004
      transition: Overdue
      transitionTime: "2027-01-09T17:33:04Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:ab30feef-9861-4656-94a8-7a614e02d6d6:status:Cleared-1:1:tickets
      occurrence: 1
      outboxName: tracked-renewed-cleared-1-1-778edd8f
      phase: Sent
      providerName: tickets
      transition: Cleared
      transitionTime: "2027-01-09T17:33:07Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:ab30feef-9861-4656-94a8-7a614e02d6d6:status:Cleared-1:1:editing
      occurrence: 1
      outboxName: tracked-renewed-cleared-1-1-36de78c1
      phase: Sent
      providerName: editing
      transition: Cleared
      transitionTime: "2027-01-09T17:33:07Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-09T17:33:04Z"
    overdueTime: "2027-01-09T17:32:05Z"
    phase: Open
    previousDueTime: "2027-01-09T17:32:05Z"
    rescheduledDueTime: "2028-01-09T17:32:05Z"
    transitionTime: "2027-01-09T17:33:07Z"
    uid: ab30feef-9861-4656-94a8-7a614e02d6d6
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:15Z"
    name: undated
    namespace: released
    uid: c81d8b65-2066-411a-9f54-d3308c78158c
  spec:
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do undated
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the item has no dueTime
      observedGeneration: 1
      reason: NoDueTime
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        title: Do undated
      startTime: "2027-01-09T17:32:15Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-09T17:32:15Z"
    uid: c81d8b65-2066-411a-9f54-d3308c78158c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:33:00Z"
    generation: 3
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
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:33:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:recentActions: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-09T17:33:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:33:01Z"
    name: undone
    namespace: released
    uid: e7e4de82-6bea-4d92-84f7-3e6b75909db8
  spec:
    dueTime: "2027-01-09T17:32:01Z"
    escalations:
    - after: 0s
      notify:
      - providerName: plain
    lastAction:
      by: admin
      dueTime: "2027-01-09T17:32:01Z"
      time: "2027-01-09T17:33:01Z"
      type: Reopened
    notify:
    - providerName: plain
    priority: Normal
    recentActions:
    - by: admin
      dueTime: "2027-01-09T17:32:01Z"
      number: 1
      time: "2027-01-09T17:33:01Z"
      type: Completed
    - by: admin
      dueTime: "2027-01-09T17:32:01Z"
      number: 2
      time: "2027-01-09T17:33:01Z"
      type: Reopened
    state: Active
    title: Do undone
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:00Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:01Z"
      message: due at 2027-01-09T17:32:01Z
      observedGeneration: 3
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:33:01Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:32:01Z"
    escalationLevel: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-09T17:32:01Z"
        recordedTime: "2027-01-09T17:33:01Z"
        time: "2027-01-09T17:33:01Z"
        type: Completed
      - by: admin
        dueTime: "2027-01-09T17:32:01Z"
        recordedTime: "2027-01-09T17:33:01Z"
        time: "2027-01-09T17:33:01Z"
        type: Reopened
      deliveries:
      - dueTime: "2027-01-09T17:32:01Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:33:00Z"
        transition: Overdue
      - dueTime: "2027-01-09T17:32:01Z"
        escalationLevel: 1
        providerName: plain
        result: Sent
        time: "2027-01-09T17:33:00Z"
        transition: Escalated
      - dueTime: "2027-01-09T17:32:01Z"
        providerName: plain
        result: Sent
        time: "2027-01-09T17:33:01Z"
        transition: Overdue
      observed:
        actionNumber: 2
        dueTime: "2027-01-09T17:32:01Z"
        recorded:
        - sha256:cc97263b9062eb58
        title: Do undone
      startTime: "2027-01-09T17:33:00Z"
    notifications:
    - deadline: 1
      escalationLevel: 1
      idempotencyKey: work-item:e7e4de82-6bea-4d92-84f7-3e6b75909db8:status:Escalated-1:2:plain
      occurrence: 2
      outboxName: undone-escalated-1-2-4be11e9a
      phase: Superseded
      providerName: plain
      reason: AlreadyEscalated
      transition: Escalated
      transitionTime: "2027-01-09T17:33:00Z"
    - deadline: 1
      idempotencyKey: work-item:e7e4de82-6bea-4d92-84f7-3e6b75909db8:status:Overdue:2:plain
      occurrence: 2
      outboxName: undone-overdue-2-49051bf4
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-09T17:33:01Z"
    notifyOccurrence: 2
    observedEscalations:
    - 0s
    observedGeneration: 3
    occurrence: 2
    occurrenceTime: "2027-01-09T17:33:01Z"
    overdueTime: "2027-01-09T17:32:01Z"
    phase: Overdue
    resumedOccurrence: 1
    transitionTime: "2027-01-09T17:33:01Z"
    uid: e7e4de82-6bea-4d92-84f7-3e6b75909db8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:32:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:32:15Z"
    name: unheard
    namespace: released
    uid: 6a070b86-0a69-4c15-904c-fdcb6644fac3
  spec:
    dueTime: "2027-01-09T17:31:16Z"
    priority: Normal
    state: Active
    title: Do unheard
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: due at 2027-01-09T17:31:16Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: spec.notify and spec.escalations list no providers
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    deadline: 1
    due: "2027-01-09T17:31:16Z"
    history:
      observed:
        dueTime: "2027-01-09T17:31:16Z"
        title: Do unheard
      startTime: "2027-01-09T17:32:15Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:32:15Z"
    overdueTime: "2027-01-09T17:31:16Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    uid: 6a070b86-0a69-4c15-904c-fdcb6644fac3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:15Z"
    name: waits-for-failing
    namespace: released
    uid: 079ae6af-1005-4341-ab78-4155651a71ca
  spec:
    dueTime: "2027-01-09T17:33:16Z"
    notify:
    - providerName: failing
    priority: Normal
    state: Active
    title: Do waits-for-failing
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: due at 2027-01-09T17:33:16Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:16Z"
    history:
      observed:
        dueTime: "2027-01-09T17:33:16Z"
        title: Do waits-for-failing
      startTime: "2027-01-09T17:34:15Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:079ae6af-1005-4341-ab78-4155651a71ca:status:Overdue:1:failing
      occurrence: 1
      outboxName: waits-for-failing-overdue-1-a4bd4352
      phase: Recorded
      providerName: failing
      transition: Overdue
      transitionTime: "2027-01-09T17:34:15Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:15Z"
    overdueTime: "2027-01-09T17:33:16Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:15Z"
    uid: 079ae6af-1005-4341-ab78-4155651a71ca
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:16Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:16Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:16Z"
    name: waits-for-gone
    namespace: released
    uid: 47708b4c-c35a-4e11-8579-97b789b222c1
  spec:
    dueTime: "2027-01-09T17:33:17Z"
    notify:
    - providerName: gone
    priority: Normal
    state: Active
    title: Do waits-for-gone
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: due at 2027-01-09T17:33:17Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:17Z"
    history:
      observed:
        dueTime: "2027-01-09T17:33:17Z"
        title: Do waits-for-gone
      startTime: "2027-01-09T17:34:16Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:47708b4c-c35a-4e11-8579-97b789b222c1:status:Overdue:1:gone
      occurrence: 1
      outboxName: waits-for-gone-overdue-1-2e6e8cbb
      phase: Recorded
      providerName: gone
      transition: Overdue
      transitionTime: "2027-01-09T17:34:16Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:16Z"
    overdueTime: "2027-01-09T17:33:17Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:16Z"
    uid: 47708b4c-c35a-4e11-8579-97b789b222c1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:17Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:17Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:17Z"
    name: waits-for-gone-too
    namespace: released
    uid: 6a6169c0-70f3-4a72-abcd-c2241cb18b2f
  spec:
    dueTime: "2027-01-09T17:33:18Z"
    notify:
    - providerName: gone
    priority: Normal
    state: Active
    title: Do waits-for-gone-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: due at 2027-01-09T17:33:18Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:18Z"
    history:
      observed:
        dueTime: "2027-01-09T17:33:18Z"
        title: Do waits-for-gone-too
      startTime: "2027-01-09T17:34:17Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:6a6169c0-70f3-4a72-abcd-c2241cb18b2f:status:Overdue:1:gone
      occurrence: 1
      outboxName: waits-for-gone-too-overdue-1-29684559
      phase: Recorded
      providerName: gone
      transition: Overdue
      transitionTime: "2027-01-09T17:34:17Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:17Z"
    overdueTime: "2027-01-09T17:33:18Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:17Z"
    uid: 6a6169c0-70f3-4a72-abcd-c2241cb18b2f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:16Z"
    name: waits-for-holding
    namespace: released
    uid: 49428b62-3f4e-41e5-8a18-39edf07f95d7
  spec:
    dueTime: "2027-01-09T17:33:16Z"
    notify:
    - providerName: holding
    priority: Normal
    state: Active
    title: Do waits-for-holding
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: due at 2027-01-09T17:33:16Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the Overdue notification to holding may not have arrived (AmbiguousOutcome);
        check the receiver and `kubectl -n released describe notificationoutbox waits-for-holding-overdue-1-71d09a2a`,
        and run `kubectl -n released annotate notificationoutbox waits-for-holding-overdue-1-71d09a2a
        --overwrite workitem.dev/decision=Replay workitem.dev/decision-reason=checked
        workitem.dev/decision-by="$(kubectl auth whoami -o jsonpath='{.status.userInfo.username}')"`,
        with MarkSent if it has arrived; a later delivery, or acknowledging the item,
        clears this condition
      observedGeneration: 1
      reason: Held
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:33:16Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:33:16Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2027-01-09T17:34:15Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:33:16Z"
        title: Do waits-for-holding
      startTime: "2027-01-09T17:34:15Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:49428b62-3f4e-41e5-8a18-39edf07f95d7:status:Overdue:1:holding
      occurrence: 1
      outboxName: waits-for-holding-overdue-1-71d09a2a
      phase: Held
      providerName: holding
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2027-01-09T17:34:15Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:15Z"
    overdueTime: "2027-01-09T17:33:16Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:15Z"
    uid: 49428b62-3f4e-41e5-8a18-39edf07f95d7
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:15Z"
    name: waits-for-limited
    namespace: released
    uid: 063b17ad-9905-470c-8ee7-6d1df201748d
  spec:
    dueTime: "2027-01-09T17:33:16Z"
    notify:
    - providerName: limited
    priority: Normal
    state: Active
    title: Do waits-for-limited
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: due at 2027-01-09T17:33:16Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:16Z"
    history:
      observed:
        dueTime: "2027-01-09T17:33:16Z"
        title: Do waits-for-limited
      startTime: "2027-01-09T17:34:15Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:063b17ad-9905-470c-8ee7-6d1df201748d:status:Overdue:1:limited
      occurrence: 1
      outboxName: waits-for-limited-overdue-1-08a0b4d4
      phase: Recorded
      providerName: limited
      transition: Overdue
      transitionTime: "2027-01-09T17:34:15Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:15Z"
    overdueTime: "2027-01-09T17:33:16Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:15Z"
    uid: 063b17ad-9905-470c-8ee7-6d1df201748d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:16Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:16Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:21Z"
    name: waits-for-missing
    namespace: released
    uid: c83e752c-7455-44b3-8fe1-1283d226f000
  spec:
    dueTime: "2027-01-09T17:33:17Z"
    notify:
    - providerName: missing
    priority: Normal
    state: Active
    title: Do waits-for-missing
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: 'waiting for the NotificationProvider to be created: missing'
      observedGeneration: 1
      reason: ProviderNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: 'waiting for the NotificationProvider to be created: missing'
      observedGeneration: 1
      reason: ProviderNotFound
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: due at 2027-01-09T17:33:17Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:21Z"
      message: 'NotificationProvider not found: missing; create it to send the pending
        notifications, or fix the provider name in the WorkItem'
      observedGeneration: 1
      reason: NotTold
      status: "True"
      type: ProviderMissing
    - lastTransitionTime: "2027-01-09T17:34:21Z"
      message: 'NotificationProvider not found: missing; create it to send the pending
        notifications, or fix the provider name in the WorkItem'
      observedGeneration: 1
      reason: ProviderNotFound
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:33:17Z"
    history:
      observed:
        dueTime: "2027-01-09T17:33:17Z"
        title: Do waits-for-missing
      startTime: "2027-01-09T17:34:16Z"
    missingProviders:
    - name: missing
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c83e752c-7455-44b3-8fe1-1283d226f000:status:Overdue:1:missing
      occurrence: 1
      outboxName: waits-for-missing-overdue-1-7f233b15
      phase: Recorded
      providerName: missing
      transition: Overdue
      transitionTime: "2027-01-09T17:34:16Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:16Z"
    overdueTime: "2027-01-09T17:33:17Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:16Z"
    uid: c83e752c-7455-44b3-8fe1-1283d226f000
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:16Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:16Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:16Z"
    name: waits-for-not-found
    namespace: released
    uid: 96b68a3f-846f-4d85-a196-3a266ae9624b
  spec:
    dueTime: "2027-01-09T17:33:17Z"
    notify:
    - providerName: not-found
    priority: Normal
    state: Active
    title: Do waits-for-not-found
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: due at 2027-01-09T17:33:17Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:17Z"
    history:
      observed:
        dueTime: "2027-01-09T17:33:17Z"
        title: Do waits-for-not-found
      startTime: "2027-01-09T17:34:16Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:96b68a3f-846f-4d85-a196-3a266ae9624b:status:Overdue:1:not-found
      occurrence: 1
      outboxName: waits-for-not-found-overdue-1-0c8185f5
      phase: Recorded
      providerName: not-found
      transition: Overdue
      transitionTime: "2027-01-09T17:34:16Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:16Z"
    overdueTime: "2027-01-09T17:33:17Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:16Z"
    uid: 96b68a3f-846f-4d85-a196-3a266ae9624b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:17Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:17Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:17Z"
    name: waits-for-not-found-too
    namespace: released
    uid: c174a4c7-a605-4a8d-9ad9-03761b1a9730
  spec:
    dueTime: "2027-01-09T17:33:18Z"
    notify:
    - providerName: not-found
    priority: Normal
    state: Active
    title: Do waits-for-not-found-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: due at 2027-01-09T17:33:18Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:18Z"
    history:
      observed:
        dueTime: "2027-01-09T17:33:18Z"
        title: Do waits-for-not-found-too
      startTime: "2027-01-09T17:34:17Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c174a4c7-a605-4a8d-9ad9-03761b1a9730:status:Overdue:1:not-found
      occurrence: 1
      outboxName: waits-for-not-found-too-overdue-1-33b23eb8
      phase: Recorded
      providerName: not-found
      transition: Overdue
      transitionTime: "2027-01-09T17:34:17Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:17Z"
    overdueTime: "2027-01-09T17:33:18Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:17Z"
    uid: c174a4c7-a605-4a8d-9ad9-03761b1a9730
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:20Z"
    name: waits-for-refusing
    namespace: released
    uid: 3a524590-1942-40aa-859e-96390f819bc4
  spec:
    dueTime: "2027-01-09T17:33:16Z"
    notify:
    - providerName: refusing
    priority: Normal
    state: Active
    title: Do waits-for-refusing
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: due at 2027-01-09T17:33:16Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-09T17:34:20Z"
      message: the Overdue notification to refusing failed (Refused); fix the cause
        that `kubectl -n released describe notificationoutbox waits-for-refusing-overdue-1-c555863d`
        shows, and run `kubectl -n released annotate notificationoutbox waits-for-refusing-overdue-1-c555863d
        --overwrite workitem.dev/decision=Replay workitem.dev/decision-reason=checked
        workitem.dev/decision-by="$(kubectl auth whoami -o jsonpath='{.status.userInfo.username}')"`;
        a later delivery, or acknowledging the item, clears this condition
      observedGeneration: 1
      reason: DeadLettered
      status: "True"
      type: Degraded
    deadline: 1
    due: "2027-01-09T17:33:16Z"
    history:
      deliveries:
      - dueTime: "2027-01-09T17:33:16Z"
        providerName: refusing
        reason: Refused
        result: DeadLettered
        time: "2027-01-09T17:34:20Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-09T17:33:16Z"
        title: Do waits-for-refusing
      startTime: "2027-01-09T17:34:15Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:3a524590-1942-40aa-859e-96390f819bc4:status:Overdue:1:refusing
      occurrence: 1
      outboxName: waits-for-refusing-overdue-1-c555863d
      phase: DeadLettered
      providerName: refusing
      reason: Refused
      transition: Overdue
      transitionTime: "2027-01-09T17:34:15Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:15Z"
    overdueTime: "2027-01-09T17:33:16Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:15Z"
    uid: 3a524590-1942-40aa-859e-96390f819bc4
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:15Z"
    name: waits-for-silent
    namespace: released
    uid: c2b822a9-2285-462f-8ce3-5a0efc156126
  spec:
    dueTime: "2027-01-09T17:33:16Z"
    notify:
    - providerName: silent
    priority: Normal
    state: Active
    title: Do waits-for-silent
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: due at 2027-01-09T17:33:16Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:16Z"
    history:
      observed:
        dueTime: "2027-01-09T17:33:16Z"
        title: Do waits-for-silent
      startTime: "2027-01-09T17:34:15Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c2b822a9-2285-462f-8ce3-5a0efc156126:status:Overdue:1:silent
      occurrence: 1
      outboxName: waits-for-silent-overdue-1-f17419b2
      phase: Recorded
      providerName: silent
      transition: Overdue
      transitionTime: "2027-01-09T17:34:15Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:15Z"
    overdueTime: "2027-01-09T17:33:16Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:15Z"
    uid: c2b822a9-2285-462f-8ce3-5a0efc156126
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:17Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:17Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:17Z"
    name: waits-for-silent-too
    namespace: released
    uid: c74fb5af-ec97-47ea-a7e1-f0efade44cc3
  spec:
    dueTime: "2027-01-09T17:33:18Z"
    notify:
    - providerName: silent
    priority: Normal
    state: Active
    title: Do waits-for-silent-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: due at 2027-01-09T17:33:18Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:18Z"
    history:
      observed:
        dueTime: "2027-01-09T17:33:18Z"
        title: Do waits-for-silent-too
      startTime: "2027-01-09T17:34:17Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c74fb5af-ec97-47ea-a7e1-f0efade44cc3:status:Overdue:1:silent
      occurrence: 1
      outboxName: waits-for-silent-too-overdue-1-cfff6325
      phase: Recorded
      providerName: silent
      transition: Overdue
      transitionTime: "2027-01-09T17:34:17Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:17Z"
    overdueTime: "2027-01-09T17:33:18Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:17Z"
    uid: c74fb5af-ec97-47ea-a7e1-f0efade44cc3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:16Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:16Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:16Z"
    name: waits-for-suspended
    namespace: released
    uid: c4570997-64d3-44be-9db5-da37386f8193
  spec:
    dueTime: "2027-01-09T17:33:17Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do waits-for-suspended
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: due at 2027-01-09T17:33:17Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:17Z"
    history:
      observed:
        dueTime: "2027-01-09T17:33:17Z"
        title: Do waits-for-suspended
      startTime: "2027-01-09T17:34:16Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c4570997-64d3-44be-9db5-da37386f8193:status:Overdue:1:suspended
      occurrence: 1
      outboxName: waits-for-suspended-overdue-1-4a827c9a
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2027-01-09T17:34:16Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:16Z"
    overdueTime: "2027-01-09T17:33:17Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:16Z"
    uid: c4570997-64d3-44be-9db5-da37386f8193
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:17Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:17Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:17Z"
    name: waits-for-suspended-too
    namespace: released
    uid: 2437b606-d127-49c1-84ed-28838ff0f308
  spec:
    dueTime: "2027-01-09T17:33:18Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do waits-for-suspended-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: due at 2027-01-09T17:33:18Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:18Z"
    history:
      observed:
        dueTime: "2027-01-09T17:33:18Z"
        title: Do waits-for-suspended-too
      startTime: "2027-01-09T17:34:17Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:2437b606-d127-49c1-84ed-28838ff0f308:status:Overdue:1:suspended
      occurrence: 1
      outboxName: waits-for-suspended-too-overdue-1-3f26fc40
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2027-01-09T17:34:17Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:17Z"
    overdueTime: "2027-01-09T17:33:18Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:17Z"
    uid: 2437b606-d127-49c1-84ed-28838ff0f308
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:15Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:16Z"
    name: waits-for-unauthorized
    namespace: released
    uid: 002a12a7-98ec-4e56-9c03-13066c0190e1
  spec:
    dueTime: "2027-01-09T17:33:16Z"
    notify:
    - providerName: unauthorized
    priority: Normal
    state: Active
    title: Do waits-for-unauthorized
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: due at 2027-01-09T17:33:16Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:16Z"
    history:
      observed:
        dueTime: "2027-01-09T17:33:16Z"
        title: Do waits-for-unauthorized
      startTime: "2027-01-09T17:34:16Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:002a12a7-98ec-4e56-9c03-13066c0190e1:status:Overdue:1:unauthorized
      occurrence: 1
      outboxName: waits-for-unauthorized-overdue-1-aae0b4ec
      phase: Recorded
      providerName: unauthorized
      transition: Overdue
      transitionTime: "2027-01-09T17:34:16Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:16Z"
    overdueTime: "2027-01-09T17:33:16Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:16Z"
    uid: 002a12a7-98ec-4e56-9c03-13066c0190e1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-09T17:34:16Z"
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
      manager: upgrade.test
      operation: Update
      time: "2027-01-09T17:34:16Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-09T17:34:16Z"
    name: waits-for-unauthorized-too
    namespace: released
    uid: 13985e24-4310-42df-a1fd-2413c8ac9427
  spec:
    dueTime: "2027-01-09T17:33:17Z"
    notify:
    - providerName: unauthorized
    priority: Normal
    state: Active
    title: Do waits-for-unauthorized-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: due at 2027-01-09T17:33:17Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    due: "2027-01-09T17:33:17Z"
    history:
      observed:
        dueTime: "2027-01-09T17:33:17Z"
        title: Do waits-for-unauthorized-too
      startTime: "2027-01-09T17:34:16Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:13985e24-4310-42df-a1fd-2413c8ac9427:status:Overdue:1:unauthorized
      occurrence: 1
      outboxName: waits-for-unauthorized-too-overdue-1-d7e61e5e
      phase: Recorded
      providerName: unauthorized
      transition: Overdue
      transitionTime: "2027-01-09T17:34:16Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-09T17:34:16Z"
    overdueTime: "2027-01-09T17:33:17Z"
    phase: Overdue
    transitionTime: "2027-01-09T17:34:16Z"
    uid: 13985e24-4310-42df-a1fd-2413c8ac9427
