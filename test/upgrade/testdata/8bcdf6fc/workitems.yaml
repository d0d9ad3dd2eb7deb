- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:58Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:58Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:48:03Z"
    name: abandoned
    namespace: released
    uid: baa90ac6-8574-4c75-8a48-5b3df12e8df6
  spec:
    dueTime: "2027-01-01T11:46:59Z"
    notify:
    - providerName: rejecting
    priority: Normal
    state: Active
    title: Do abandoned
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:58Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:58Z"
      message: due at 2027-01-01T11:46:59Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:58Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:46:59Z"
        providerName: rejecting
        reason: Refused
        result: DeadLettered
        time: "2027-01-01T11:48:03Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:46:59Z"
      startTime: "2027-01-01T11:47:58Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:baa90ac6-8574-4c75-8a48-5b3df12e8df6:status:Overdue:1:rejecting
      occurrence: 1
      outboxName: abandoned-overdue-1-b6cdf4df
      phase: Superseded
      providerName: rejecting
      reason: Abandoned
      transition: Overdue
      transitionTime: "2027-01-01T11:47:58Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:58Z"
    overdueTime: "2027-01-01T11:46:59Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:58Z"
    uid: baa90ac6-8574-4c75-8a48-5b3df12e8df6
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/added-by: oidc:editor@example.com
      workitem.dev/edit-time: "2027-01-01T11:46:23Z"
      workitem.dev/edited-by: oidc:editor@example.com
    creationTimestamp: "2027-01-01T11:46:23Z"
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
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-answers
      operation: Update
      time: "2027-01-01T11:46:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:23Z"
    name: board-edited-b97866342d
    namespace: released
    uid: 20426489-d8fd-4e0d-a573-e8e83487370c
  spec:
    assignee: ada@example.com
    dueTime: "2027-04-11T09:00:00Z"
    lastAction:
      by: oidc:editor@example.com
      dueTime: "2027-07-20T09:00:00Z"
      time: "2027-01-01T11:46:23Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    renewal:
      every: 1y
      timeZone: Etc/UTC
    rescheduled:
      dueTime: "2027-07-20T09:00:00Z"
      replaces: "2027-04-11T09:00:00Z"
      time: "2027-01-01T11:46:23Z"
    state: Active
    title: Edited by a user
  status:
    assignee: ada@example.com
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: due at 2027-07-20T09:00:00Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: no notification is due yet
      observedGeneration: 3
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: oidc:editor@example.com
        dueTime: "2027-04-11T09:00:00Z"
        newDueTime: "2027-07-20T09:00:00Z"
        recordedTime: "2027-01-01T11:46:23Z"
        time: "2027-01-01T11:46:23Z"
        type: Rescheduled
      observed:
        dueTime: "2027-07-20T09:00:00Z"
        recorded:
        - sha256:9252c1a43789fc47
      startTime: "2027-01-01T11:46:23Z"
    observedGeneration: 3
    phase: Open
    rescheduledDueTime: "2027-07-20T09:00:00Z"
    transitionTime: "2027-01-01T11:46:23Z"
    uid: 20426489-d8fd-4e0d-a573-e8e83487370c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/added-by: oidc:editor@example.com
    creationTimestamp: "2027-01-01T11:46:22Z"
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
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:22Z"
    name: board-open-57ad111325
    namespace: released
    uid: b06f1dde-0a5b-44ab-8cf1-f00b32643224
  spec:
    assignee: ada@example.com
    dueTime: "2027-04-11T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    renewal:
      every: 1y
      timeZone: Etc/UTC
    state: Active
    title: Board open
  status:
    assignee: ada@example.com
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:22Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:22Z"
      message: due at 2027-04-11T09:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:22Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-04-11T09:00:00Z"
      startTime: "2027-01-01T11:46:22Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-01T11:46:22Z"
    uid: b06f1dde-0a5b-44ab-8cf1-f00b32643224
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/added-by: oidc:editor@example.com
    creationTimestamp: "2027-01-01T11:46:22Z"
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
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:22Z"
    name: board-overdue-0be2fa60be
    namespace: released
    uid: 13d807c8-274c-49d5-83e4-9d288f3dcaba
  spec:
    assignee: ada@example.com
    dueTime: "2026-12-29T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    renewal:
      every: 1y
      timeZone: Etc/UTC
    state: Active
    title: Board overdue
  status:
    assignee: ada@example.com
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:22Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:22Z"
      message: due at 2026-12-29T09:00:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:22Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2026-12-29T09:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:22Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-29T09:00:00Z"
      startTime: "2027-01-01T11:46:22Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:13d807c8-274c-49d5-83e4-9d288f3dcaba:status:Overdue:1:plain
      occurrence: 1
      outboxName: board-overdue-0be2fa60be-overdue-1-7ec90cd4
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:46:22Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:22Z"
    overdueTime: "2026-12-29T09:00:00Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:22Z"
    uid: 13d807c8-274c-49d5-83e4-9d288f3dcaba
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:49Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:49Z"
    name: cancelled
    namespace: released
    uid: cf9c3cb5-8342-4377-8158-b105c47d9943
  spec:
    dueTime: "2027-01-01T11:44:48Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Cancelled
    title: Do cancelled
  status:
    cancelledDueTime: "2027-01-01T11:44:48Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:49Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-01T11:44:48Z"
        recordedTime: "2027-01-01T11:45:49Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: accepting
        result: Sent
        time: "2027-01-01T11:45:48Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:48Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:44:48Z"
      startTime: "2027-01-01T11:45:47Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:cf9c3cb5-8342-4377-8158-b105c47d9943:status:Overdue:1:accepting
      occurrence: 1
      outboxName: cancelled-overdue-1-b78a1090
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-01T11:45:47Z"
    - deadline: 1
      idempotencyKey: work-item:cf9c3cb5-8342-4377-8158-b105c47d9943:status:Overdue:1:plain
      occurrence: 1
      outboxName: cancelled-overdue-1-4cb260a7
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:47Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:47Z"
    overdueTime: "2027-01-01T11:44:48Z"
    phase: Cancelled
    transitionTime: "2027-01-01T11:45:49Z"
    uid: cf9c3cb5-8342-4377-8158-b105c47d9943
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:39Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:39Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:39Z"
    name: channels-pending
    namespace: released
    uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
  spec:
    dueTime: "2027-01-01T11:45:40Z"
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
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: due at 2027-01-01T11:45:40Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:45:40Z"
      startTime: "2027-01-01T11:46:39Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:83d4ac35-6d22-41b8-8880-f9fcf5707abb:status:Overdue:1:slack
      occurrence: 1
      outboxName: channels-pending-overdue-1-dfbea531
      phase: Recorded
      providerName: slack
      transition: Overdue
      transitionTime: "2027-01-01T11:46:39Z"
    - deadline: 1
      idempotencyKey: work-item:83d4ac35-6d22-41b8-8880-f9fcf5707abb:status:Overdue:1:teams
      occurrence: 1
      outboxName: channels-pending-overdue-1-3785ace4
      phase: Recorded
      providerName: teams
      transition: Overdue
      transitionTime: "2027-01-01T11:46:39Z"
    - deadline: 1
      idempotencyKey: work-item:83d4ac35-6d22-41b8-8880-f9fcf5707abb:status:Overdue:1:pager
      incidentKey: work-item:83d4ac35-6d22-41b8-8880-f9fcf5707abb:status:Overdue:1:pager
      occurrence: 1
      outboxName: channels-pending-overdue-1-bfba5bb9
      phase: Recorded
      providerName: pager
      transition: Overdue
      transitionTime: "2027-01-01T11:46:39Z"
    - deadline: 1
      idempotencyKey: work-item:83d4ac35-6d22-41b8-8880-f9fcf5707abb:status:Overdue:1:mail
      occurrence: 1
      outboxName: channels-pending-overdue-1-e9bcbcbf
      phase: Recorded
      providerName: mail
      transition: Overdue
      transitionTime: "2027-01-01T11:46:39Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:39Z"
    overdueTime: "2027-01-01T11:45:40Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:39Z"
    uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:36Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:36Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:37Z"
    name: channels-sent
    namespace: released
    uid: c4956b36-6359-4811-bfce-7f77117ae6a3
  spec:
    dueTime: "2027-01-01T11:45:37Z"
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
    - lastTransitionTime: "2027-01-01T11:46:36Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:36Z"
      message: due at 2027-01-01T11:45:37Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:37Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:45:37Z"
        providerName: slack
        result: Sent
        time: "2027-01-01T11:46:36Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:45:37Z"
        providerName: teams
        result: Sent
        time: "2027-01-01T11:46:36Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:45:37Z"
        providerName: pager
        result: Sent
        time: "2027-01-01T11:46:37Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:45:37Z"
        providerName: mail
        recipient: ada@example.com, bob@example.com
        result: Sent
        time: "2027-01-01T11:46:37Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:37Z"
      startTime: "2027-01-01T11:46:36Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c4956b36-6359-4811-bfce-7f77117ae6a3:status:Overdue:1:slack
      occurrence: 1
      outboxName: channels-sent-overdue-1-2dcfdc50
      phase: Sent
      providerName: slack
      transition: Overdue
      transitionTime: "2027-01-01T11:46:36Z"
    - deadline: 1
      idempotencyKey: work-item:c4956b36-6359-4811-bfce-7f77117ae6a3:status:Overdue:1:teams
      occurrence: 1
      outboxName: channels-sent-overdue-1-78ab510a
      phase: Sent
      providerName: teams
      transition: Overdue
      transitionTime: "2027-01-01T11:46:36Z"
    - deadline: 1
      idempotencyKey: work-item:c4956b36-6359-4811-bfce-7f77117ae6a3:status:Overdue:1:pager
      incidentKey: work-item:c4956b36-6359-4811-bfce-7f77117ae6a3:status:Overdue:1:pager
      occurrence: 1
      outboxName: channels-sent-overdue-1-3c31d827
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-01T11:46:36Z"
    - deadline: 1
      idempotencyKey: work-item:c4956b36-6359-4811-bfce-7f77117ae6a3:status:Overdue:1:mail
      occurrence: 1
      outboxName: channels-sent-overdue-1-822d9625
      phase: Sent
      providerName: mail
      transition: Overdue
      transitionTime: "2027-01-01T11:46:36Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:36Z"
    overdueTime: "2027-01-01T11:45:37Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:36Z"
    uid: c4956b36-6359-4811-bfce-7f77117ae6a3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"c7f52598ff92"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"c7f52598ff92"}}'
      workitem.dev/object: cm-acknowledged
      workitem.dev/object-date: "2027-01-01T10:45:33Z"
    creationTimestamp: "2027-01-01T11:45:33Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 8336be53-8d20-4c7d-a8d3-1eda9ced4ce3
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
      time: "2027-01-01T11:45:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:45:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:34Z"
    name: cm-acknowledged-2027-01-01-db0a5018
    namespace: released
    uid: dbd628fb-9503-4733-92ec-3b68676df525
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-01T10:45:33Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-01T11:45:34Z"
      uid: dbd628fb-9503-4733-92ec-3b68676df525
    assignee: ada
    dueTime: "2027-01-01T10:45:33Z"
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
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: due at 2027-01-01T10:45:33Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-01T11:45:34Z"
      message: acknowledged by admin
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T10:45:33Z"
        recordedTime: "2027-01-01T11:45:34Z"
        time: "2027-01-01T11:45:34Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2027-01-01T10:45:33Z"
        providerName: tracker
        result: Sent
        time: "2027-01-01T11:45:33Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T10:45:33Z"
        recorded:
        - sha256:90060067c2707b77
      startTime: "2027-01-01T11:45:33Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:dbd628fb-9503-4733-92ec-3b68676df525:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-acknowledged-2027-01-01-db0a5018-overdue-1-8aab236d
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-01T11:45:33Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:33Z"
    overdueTime: "2027-01-01T10:45:33Z"
    phase: Overdue
    reminderDueTime: "2027-01-01T10:45:33Z"
    transitionTime: "2027-01-01T11:45:33Z"
    uid: dbd628fb-9503-4733-92ec-3b68676df525
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"d91398f836cc"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"d91398f836cc"}}'
      workitem.dev/object: cm-cancelled
      workitem.dev/object-date: "2027-01-01T10:45:36Z"
    creationTimestamp: "2027-01-01T11:45:36Z"
    generation: 2
    labels:
      workitem.dev/object-uid: f5387756-3d55-4df1-9ff1-c8e56e2deef7
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:45:36Z"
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
      time: "2027-01-01T11:45:36Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:37Z"
    name: cm-cancelled-2027-01-01-402ddf52
    namespace: released
    uid: 8ed09701-7ffa-4f6c-8dfb-f845656747be
  spec:
    assignee: ada
    dueTime: "2027-01-01T10:45:36Z"
    lastAction:
      by: admin
      dueTime: "2027-01-01T10:45:36Z"
      time: "2027-01-01T11:45:36Z"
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
    cancelledDueTime: "2027-01-01T10:45:36Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:36Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:36Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:36Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T10:45:36Z"
        recordedTime: "2027-01-01T11:45:36Z"
        time: "2027-01-01T11:45:36Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-01T10:45:36Z"
        providerName: tracker
        result: Sent
        time: "2027-01-01T11:45:36Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T10:45:36Z"
        recorded:
        - sha256:ed283e46b52c76fb
      startTime: "2027-01-01T11:45:36Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:8ed09701-7ffa-4f6c-8dfb-f845656747be:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-cancelled-2027-01-01-402ddf52-overdue-1-1056c83d
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-01T11:45:36Z"
    - cleared:
        reason: Cancelled
      deadline: 1
      idempotencyKey: work-item:8ed09701-7ffa-4f6c-8dfb-f845656747be:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-cancelled-2027-01-01-402ddf52-cleared-1-1-ad574a04
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-01T11:45:36Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:36Z"
    overdueTime: "2027-01-01T10:45:36Z"
    phase: Cancelled
    reminderDueTime: "2027-01-01T10:45:36Z"
    transitionTime: "2027-01-01T11:45:36Z"
    uid: 8ed09701-7ffa-4f6c-8dfb-f845656747be
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"c19ebe019364"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"c19ebe019364"}}'
      workitem.dev/object: cm-completed
      workitem.dev/object-date: "2027-01-01T10:45:35Z"
    creationTimestamp: "2027-01-01T11:45:35Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 0f05a961-6a67-4fd2-a029-b6afff5d5305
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
      time: "2027-01-01T11:45:35Z"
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
      time: "2027-01-01T11:45:35Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:36Z"
    name: cm-completed-2027-01-01-a6ae9e39
    namespace: released
    uid: 5934ecfa-218f-4aba-8d65-649e987361c0
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2027-01-01T10:45:35Z"
      time: "2027-01-01T11:45:35Z"
    dueTime: "2027-01-01T10:45:35Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Completed
    title: Renew cm-completed
  status:
    assignee: ada
    completedDueTime: "2027-01-01T10:45:35Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:35Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:36Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:35Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T10:45:35Z"
        recordedTime: "2027-01-01T11:45:36Z"
        time: "2027-01-01T11:45:35Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-01T10:45:35Z"
        providerName: tracker
        result: Sent
        time: "2027-01-01T11:45:35Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T10:45:35Z"
        recorded:
        - sha256:3638b1191aed7ed2
      startTime: "2027-01-01T11:45:35Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:5934ecfa-218f-4aba-8d65-649e987361c0:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-completed-2027-01-01-a6ae9e39-overdue-1-56203a3a
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-01T11:45:35Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:5934ecfa-218f-4aba-8d65-649e987361c0:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-completed-2027-01-01-a6ae9e39-cleared-1-1-9cb1c038
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-01T11:45:36Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:35Z"
    overdueTime: "2027-01-01T10:45:35Z"
    phase: Completed
    reminderDueTime: "2027-01-01T10:45:35Z"
    transitionTime: "2027-01-01T11:45:36Z"
    uid: 5934ecfa-218f-4aba-8d65-649e987361c0
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"ac7823a43952"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"ac7823a43952"}}'
      workitem.dev/object: cm-deleted
      workitem.dev/object-deletion-time: "2027-01-01T11:45:47Z"
      workitem.dev/withdrawn-object-date: "2027-01-01T10:45:41Z"
    creationTimestamp: "2027-01-01T11:45:42Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 88a6efbb-9bf2-4666-8fe7-798d4ebc976d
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
      time: "2027-01-01T11:47:47Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:47Z"
    name: cm-deleted-2027-01-01-6f5daa79
    namespace: released
    uid: 84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6
  spec:
    assignee: ada
    dueTime: "2027-01-01T10:45:41Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-deleted
  status:
    assignee: ada
    cancelledDueTime: "2027-01-01T10:45:41Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:42Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:42Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-01T10:45:41Z"
        recordedTime: "2027-01-01T11:47:47Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-01T10:45:41Z"
        providerName: tracker
        result: Sent
        time: "2027-01-01T11:45:42Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T10:45:41Z"
      startTime: "2027-01-01T11:45:42Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-deleted-2027-01-01-6f5daa79-overdue-1-276b809c
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-01T11:45:42Z"
    - cleared:
        reason: Cancelled
      deadline: 1
      idempotencyKey: work-item:84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-deleted-2027-01-01-6f5daa79-cleared-1-1-290710c4
      phase: Recorded
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-01T11:47:47Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:42Z"
    overdueTime: "2027-01-01T10:45:41Z"
    phase: Cancelled
    reminderDueTime: "2027-01-01T10:45:41Z"
    transitionTime: "2027-01-01T11:47:47Z"
    uid: 84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"f08d7e12e1df"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"f08d7e12e1df"}}'
      workitem.dev/object: cm-earlier-template-open
      workitem.dev/object-date: "2027-01-31T11:45:32Z"
    creationTimestamp: "2027-01-01T11:45:32Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 05e2f870-5323-4751-9771-642fb11c12bc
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
      time: "2027-01-01T11:45:32Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:32Z"
    name: cm-earlier-template-open-2027-01-31-32f319bf
    namespace: released
    uid: 3f2c5588-8052-4f87-b707-09cdb27cebf2
  spec:
    assignee: ada
    dueTime: "2027-01-31T11:45:32Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-earlier-template-open
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: due at 2027-01-31T11:45:32Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-31T11:45:32Z"
      startTime: "2027-01-01T11:45:32Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-01T11:45:32Z"
    uid: 3f2c5588-8052-4f87-b707-09cdb27cebf2
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"92037be5ca6a"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"92037be5ca6a"}}'
      workitem.dev/object: cm-earlier-template-overdue
      workitem.dev/object-date: "2027-01-01T10:45:32Z"
    creationTimestamp: "2027-01-01T11:45:32Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 8556c3e9-2642-42f2-a2bc-b411db6a5ca1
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
      time: "2027-01-01T11:45:32Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:32Z"
    name: cm-earlier-template-overdue-2027-01-01-76922d8b
    namespace: released
    uid: 432a4379-aa1a-4bfd-b890-73424f3025be
  spec:
    assignee: ada
    dueTime: "2027-01-01T10:45:32Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-earlier-template-overdue
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: due at 2027-01-01T10:45:32Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T10:45:32Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:32Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T10:45:32Z"
      startTime: "2027-01-01T11:45:32Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:432a4379-aa1a-4bfd-b890-73424f3025be:status:Overdue:1:plain
      occurrence: 1
      outboxName: cm-earlier-template-overdue-2027-01-01-76922d8b-overdue-1-c2bb1fca
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:32Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:32Z"
    overdueTime: "2027-01-01T10:45:32Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:45:32Z"
    uid: 432a4379-aa1a-4bfd-b890-73424f3025be
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"0340cd88a8f8"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"0340cd88a8f8"}}'
      workitem.dev/object: cm-edited
      workitem.dev/object-date: "2027-01-31T11:45:36Z"
    creationTimestamp: "2027-01-01T11:45:36Z"
    generation: 2
    labels:
      workitem.dev/object-uid: f9781b3c-3ea2-43ee-b959-975fab237a1b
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
          f:dueTime: {}
          f:notify: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
      manager: workitem-operator
      operation: Update
      time: "2027-01-01T11:45:36Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:37Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:37Z"
    name: cm-edited-2027-01-31-4494a69f
    namespace: released
    uid: 91a80713-5a98-4f4e-8c44-c2ecc8098c0a
  spec:
    assignee: carol
    dueTime: "2027-01-31T11:45:36Z"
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
    - lastTransitionTime: "2027-01-01T11:45:36Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:36Z"
      message: due at 2027-01-31T11:45:36Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:36Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      actions:
      - assignee: carol
        dueTime: "2027-01-31T11:45:36Z"
        previousAssignee: ada
        recordedTime: "2027-01-01T11:45:37Z"
        type: Assigned
      observed:
        dueTime: "2027-01-31T11:45:36Z"
      startTime: "2027-01-01T11:45:36Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2027-01-31T11:45:36Z"
    transitionTime: "2027-01-01T11:45:36Z"
    uid: 91a80713-5a98-4f4e-8c44-c2ecc8098c0a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"031c5d9d0317"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"031c5d9d0317"}}'
      workitem.dev/object: cm-limited-b
      workitem.dev/object-date: "2027-01-31"
    creationTimestamp: "2027-01-01T11:46:45Z"
    generation: 1
    labels:
      workitem.dev/object-uid: f3f949b8-d5d6-40fb-a111-ffe3257c4122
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
      time: "2027-01-01T11:46:45Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:46Z"
    name: cm-limited-b-2027-01-31-8231cb55
    namespace: released
    uid: dda8d2f5-c9fe-4b42-84db-4bd61da87055
  spec:
    assignee: ada
    dueTime: "2027-01-31T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-limited-b
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:46Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:46Z"
      message: due at 2027-01-31T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:46Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-31T08:00:00Z"
      startTime: "2027-01-01T11:46:46Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-01T11:46:46Z"
    uid: dda8d2f5-c9fe-4b42-84db-4bd61da87055
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"25c5add38404"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"25c5add38404"}}'
      workitem.dev/object: cm-moved
      workitem.dev/object-date: "2027-04-01T11:45:38Z"
      workitem.dev/previous-object-date: "2027-01-01T10:45:37Z"
    creationTimestamp: "2027-01-01T11:45:37Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 09c07e19-813f-49b6-a39c-982de01d584a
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
      time: "2027-01-01T11:45:38Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:38Z"
    name: cm-moved-2027-01-01-d5b75069
    namespace: released
    uid: 81558ee0-8148-4128-b8a2-c41030ed1422
  spec:
    assignee: ada
    dueTime: "2027-04-01T11:45:38Z"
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
    - lastTransitionTime: "2027-01-01T11:45:37Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:38Z"
      message: due at 2027-04-01T11:45:38Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:38Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - dueTime: "2027-01-01T10:45:37Z"
        newDueTime: "2027-04-01T11:45:38Z"
        recordedTime: "2027-01-01T11:45:38Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-01T10:45:37Z"
        providerName: tracker
        result: Sent
        time: "2027-01-01T11:45:37Z"
        transition: Overdue
      observed:
        dueTime: "2027-04-01T11:45:38Z"
      startTime: "2027-01-01T11:45:37Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:81558ee0-8148-4128-b8a2-c41030ed1422:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-moved-2027-01-01-d5b75069-overdue-1-148c16d7
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-01T11:45:37Z"
    - cleared:
        reason: Rescheduled
      deadline: 1
      idempotencyKey: work-item:81558ee0-8148-4128-b8a2-c41030ed1422:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-moved-2027-01-01-d5b75069-cleared-1-1-d92c3379
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-01T11:45:38Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:37Z"
    overdueTime: "2027-01-01T10:45:37Z"
    phase: Open
    previousDueTime: "2027-01-01T10:45:37Z"
    reminderDueTime: "2027-04-01T11:45:38Z"
    reminderPreviousDueTime: "2027-01-01T10:45:37Z"
    reminderStartTime: "2027-01-01T11:45:38Z"
    transitionTime: "2027-01-01T11:45:38Z"
    uid: 81558ee0-8148-4128-b8a2-c41030ed1422
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"e8b54495e6c5"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"e8b54495e6c5"}}'
      workitem.dev/object: cm-moved-completed
      workitem.dev/object-date: "2027-01-01T10:45:38Z"
    creationTimestamp: "2027-01-01T11:45:38Z"
    generation: 3
    labels:
      workitem.dev/object-uid: 793b2642-a4fd-440d-b8a0-7c27f1d01711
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
      time: "2027-01-01T11:45:40Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:40Z"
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
      time: "2027-01-01T11:45:42Z"
    name: cm-moved-completed-2027-01-01-592e2eca
    namespace: released
    uid: 79b38158-30ae-461a-a58f-d804a4eebe34
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2027-04-01T11:45:38Z"
      time: "2027-01-01T11:45:40Z"
    dueTime: "2027-04-01T11:45:38Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Completed
    title: Renew cm-moved-completed
  status:
    assignee: ada
    completedDueTime: "2027-04-01T11:45:38Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:38Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:38Z"
      message: the item is completed
      observedGeneration: 3
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:38Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - dueTime: "2027-01-01T10:45:38Z"
        newDueTime: "2027-04-01T11:45:38Z"
        recordedTime: "2027-01-01T11:45:38Z"
        type: Rescheduled
      - by: admin
        dueTime: "2027-04-01T11:45:38Z"
        recordedTime: "2027-01-01T11:45:40Z"
        time: "2027-01-01T11:45:40Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-01T10:45:38Z"
        providerName: tracker
        result: Sent
        time: "2027-01-01T11:45:38Z"
        transition: Overdue
      observed:
        dueTime: "2027-04-01T11:45:38Z"
        recorded:
        - sha256:17f58defd54e2fa9
      startTime: "2027-01-01T11:45:38Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:79b38158-30ae-461a-a58f-d804a4eebe34:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-moved-completed-2027-01-01-592e2eca-overdue-1-87e74af6
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-01T11:45:38Z"
    - cleared:
        reason: Rescheduled
      deadline: 1
      idempotencyKey: work-item:79b38158-30ae-461a-a58f-d804a4eebe34:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-moved-completed-2027-01-01-592e2eca-cleared-1-1-04cfb63a
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-01T11:45:38Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:38Z"
    overdueTime: "2027-01-01T10:45:38Z"
    phase: Completed
    previousDueTime: "2027-01-01T10:45:38Z"
    reminderDueTime: "2027-04-01T11:45:38Z"
    reminderPreviousDueTime: "2027-01-01T10:45:38Z"
    reminderStartTime: "2027-01-01T11:45:38Z"
    transitionTime: "2027-01-01T11:45:40Z"
    uid: 79b38158-30ae-461a-a58f-d804a4eebe34
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"e8b54495e6c5"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"e8b54495e6c5"}}'
      workitem.dev/object: cm-moved-completed
      workitem.dev/object-date: "2027-04-01T11:45:38Z"
    creationTimestamp: "2027-01-01T11:45:42Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 793b2642-a4fd-440d-b8a0-7c27f1d01711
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
      time: "2027-01-01T11:45:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:42Z"
    name: cm-moved-completed-2027-04-01-835d3e44
    namespace: released
    uid: b3c46a22-6631-44ed-b41e-d4451d2748d3
  spec:
    assignee: ada
    dueTime: "2027-04-01T11:45:38Z"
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
    - lastTransitionTime: "2027-01-01T11:45:42Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:42Z"
      message: due at 2027-04-01T11:45:38Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:42Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-04-01T11:45:38Z"
      startTime: "2027-01-01T11:45:42Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-04-01T11:45:38Z"
    transitionTime: "2027-01-01T11:45:42Z"
    uid: b3c46a22-6631-44ed-b41e-d4451d2748d3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"9b00afd55091"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"9b00afd55091"}}'
      workitem.dev/object: cm-open
      workitem.dev/object-date: "2027-01-31T11:45:33Z"
    creationTimestamp: "2027-01-01T11:45:33Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 7ccb17ca-443b-4e63-a357-76b310bf7e62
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
      time: "2027-01-01T11:45:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:33Z"
    name: cm-open-2027-01-31-ef277fb9
    namespace: released
    uid: bb54676e-266a-4a02-8115-9b68575f8086
  spec:
    assignee: ada
    dueTime: "2027-01-31T11:45:33Z"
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
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: due at 2027-01-31T11:45:33Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-31T11:45:33Z"
      startTime: "2027-01-01T11:45:33Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-31T11:45:33Z"
    transitionTime: "2027-01-01T11:45:33Z"
    uid: bb54676e-266a-4a02-8115-9b68575f8086
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"3ec7e362364c"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"3ec7e362364c"}}'
      workitem.dev/object: cm-orphaned
      workitem.dev/object-date: "2027-01-31"
    creationTimestamp: "2027-01-01T11:46:46Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 22272aa2-2bf7-4b85-aa5c-774ba5d33908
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
      time: "2027-01-01T11:46:46Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:46Z"
    name: cm-orphaned-2027-01-31-da6fc950
    namespace: released
    uid: 2a876edd-abf9-4ae8-9e0f-b00247703f2f
  spec:
    assignee: ada
    dueTime: "2027-01-31T00:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-orphaned
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:46Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:46Z"
      message: due at 2027-01-31T00:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:46Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-31T00:00:00Z"
      startTime: "2027-01-01T11:46:46Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-01T11:46:46Z"
    uid: 2a876edd-abf9-4ae8-9e0f-b00247703f2f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"54984e325450"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"54984e325450"}}'
      workitem.dev/object: cm-overdue
      workitem.dev/object-date: "2027-01-01T10:45:33Z"
    creationTimestamp: "2027-01-01T11:45:33Z"
    generation: 1
    labels:
      workitem.dev/object-uid: b4c5aba9-0710-498f-afd9-6508aa600511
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
      time: "2027-01-01T11:45:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:33Z"
    name: cm-overdue-2027-01-01-07344647
    namespace: released
    uid: 1a732cda-b402-4a8f-8ba6-2129876255c0
  spec:
    assignee: ada
    dueTime: "2027-01-01T10:45:33Z"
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
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: due at 2027-01-01T10:45:33Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T10:45:33Z"
        providerName: tracker
        result: Sent
        time: "2027-01-01T11:45:33Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T10:45:33Z"
      startTime: "2027-01-01T11:45:33Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:1a732cda-b402-4a8f-8ba6-2129876255c0:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-overdue-2027-01-01-07344647-overdue-1-0f346a4c
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-01T11:45:33Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:33Z"
    overdueTime: "2027-01-01T10:45:33Z"
    phase: Overdue
    reminderDueTime: "2027-01-01T10:45:33Z"
    transitionTime: "2027-01-01T11:45:33Z"
    uid: 1a732cda-b402-4a8f-8ba6-2129876255c0
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"1b0ed536deb3","spec/title":"1fff8c4779fd"},"fields":{"spec/assignee":"1b0ed536deb3","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"1fff8c4779fd"}}'
      workitem.dev/object: cm-reassigned
      workitem.dev/object-date: "2027-01-01T10:45:37Z"
    creationTimestamp: "2027-01-01T11:45:37Z"
    generation: 2
    labels:
      workitem.dev/object-uid: f3d0cc4a-a5dc-44e1-b73e-c557bb99196c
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
      time: "2027-01-01T11:45:37Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:37Z"
    name: cm-reassigned-2027-01-01-c7b379e3
    namespace: released
    uid: 1c121c65-ed53-4491-955d-6a2a07cf3ca5
  spec:
    assignee: bob
    dueTime: "2027-01-01T10:45:37Z"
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
    - lastTransitionTime: "2027-01-01T11:45:37Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:37Z"
      message: due at 2027-01-01T10:45:37Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:37Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - assignee: bob
        dueTime: "2027-01-01T10:45:37Z"
        previousAssignee: ada
        recordedTime: "2027-01-01T11:45:37Z"
        type: Assigned
      deliveries:
      - dueTime: "2027-01-01T10:45:37Z"
        providerName: tracker
        result: Sent
        time: "2027-01-01T11:45:37Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T10:45:37Z"
      startTime: "2027-01-01T11:45:37Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:1c121c65-ed53-4491-955d-6a2a07cf3ca5:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-reassigned-2027-01-01-c7b379e3-overdue-1-ebc209f7
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-01T11:45:37Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:37Z"
    overdueTime: "2027-01-01T10:45:37Z"
    phase: Overdue
    reminderDueTime: "2027-01-01T10:45:37Z"
    transitionTime: "2027-01-01T11:45:37Z"
    uid: 1c121c65-ed53-4491-955d-6a2a07cf3ca5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"ff4966087596"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"ff4966087596"}}'
      workitem.dev/object: cm-reminded
      workitem.dev/object-date: "2027-01-04"
    creationTimestamp: "2027-01-01T11:45:33Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 827846a1-c87a-4730-8099-a14af88350e2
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
      time: "2027-01-01T11:45:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:33Z"
    name: cm-reminded-2027-01-04-7fb547f5
    namespace: released
    uid: 11530778-01ad-41cd-a237-db788e308030
  spec:
    assignee: ada
    dueTime: "2027-01-04T00:00:00Z"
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
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: due at 2027-01-04T00:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-04T00:00:00Z"
        providerName: tracker
        result: Sent
        time: "2027-01-01T11:45:33Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-04T00:00:00Z"
      startTime: "2027-01-01T11:45:33Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:11530778-01ad-41cd-a237-db788e308030:status:Reminder-604800-1799020800:1:tracker
      occurrence: 1
      outboxName: cm-reminded-2027-01-04-7fb547f5-reminder-604800-1799020800-1-b6480ad2
      phase: Sent
      providerName: tracker
      transition: Reminder
      transitionTime: "2027-01-01T11:45:33Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-04T00:00:00Z"
    transitionTime: "2027-01-01T11:45:33Z"
    uid: 11530778-01ad-41cd-a237-db788e308030
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"478024616347"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"478024616347"}}'
      workitem.dev/object: cm-retained
      workitem.dev/object-deletion-time: "2027-01-01T11:45:32Z"
      workitem.dev/withdrawn-object-date: "2026-12-29"
    creationTimestamp: "2027-01-01T11:45:32Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 3022467a-bca4-47a1-8153-3a3399996d97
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
      time: "2027-01-01T11:47:32Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:32Z"
    name: cm-retained-2026-12-29-230eb314
    namespace: released
    uid: db6d05e4-60d5-452e-8288-8bbea39bc14e
  spec:
    assignee: ada
    dueTime: "2026-12-29T00:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Cancelled
    title: Renew cm-retained
  status:
    assignee: ada
    cancelledDueTime: "2026-12-29T00:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:32Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2026-12-29T00:00:00Z"
        recordedTime: "2027-01-01T11:47:32Z"
        type: Cancelled
      deliveries:
      - dueTime: "2026-12-29T00:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:32Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-29T00:00:00Z"
      startTime: "2027-01-01T11:45:32Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:db6d05e4-60d5-452e-8288-8bbea39bc14e:status:Overdue:1:plain
      occurrence: 1
      outboxName: cm-retained-2026-12-29-230eb314-overdue-1-a2ca7c88
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:32Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:32Z"
    overdueTime: "2026-12-29T00:00:00Z"
    phase: Cancelled
    transitionTime: "2027-01-01T11:47:32Z"
    uid: db6d05e4-60d5-452e-8288-8bbea39bc14e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"7991dec34808"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"7991dec34808"}}'
      workitem.dev/object: cm-snoozed
      workitem.dev/object-date: "2027-01-01T10:45:34Z"
    creationTimestamp: "2027-01-01T11:45:34Z"
    generation: 2
    labels:
      workitem.dev/object-uid: a6325f38-8c6d-45f5-9f50-0ba5ff702ff2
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
      time: "2027-01-01T11:45:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:45:35Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:35Z"
    name: cm-snoozed-2027-01-01-69d33f28
    namespace: released
    uid: 36763e34-7523-4f57-8fbd-b619417a898e
  spec:
    assignee: ada
    dueTime: "2027-01-01T10:45:34Z"
    lastAction:
      by: admin
      dueTime: "2027-01-01T10:45:34Z"
      time: "2027-01-01T11:45:35Z"
      type: Snoozed
      until: "2027-01-02T11:45:35Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    snoozedUntil: "2027-01-02T11:45:35Z"
    state: Active
    title: Renew cm-snoozed
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:34Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:35Z"
      message: due at 2027-01-01T10:45:34Z, snoozed until 2027-01-02T11:45:35Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:34Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T10:45:34Z"
        recordedTime: "2027-01-01T11:45:35Z"
        time: "2027-01-01T11:45:35Z"
        type: Snoozed
        until: "2027-01-02T11:45:35Z"
      deliveries:
      - dueTime: "2027-01-01T10:45:34Z"
        providerName: tracker
        result: Sent
        time: "2027-01-01T11:45:34Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T10:45:34Z"
        recorded:
        - sha256:69b909340a0bfed2
        snoozedUntil: "2027-01-02T11:45:35Z"
      startTime: "2027-01-01T11:45:34Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:36763e34-7523-4f57-8fbd-b619417a898e:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-snoozed-2027-01-01-69d33f28-overdue-1-716eb8f4
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-01T11:45:34Z"
    - cleared:
        reason: Snoozed
      deadline: 1
      idempotencyKey: work-item:36763e34-7523-4f57-8fbd-b619417a898e:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-snoozed-2027-01-01-69d33f28-cleared-1-1-21c7ba5b
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-01T11:45:35Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:34Z"
    overdueTime: "2027-01-01T10:45:34Z"
    phase: Open
    reminderDueTime: "2027-01-01T10:45:34Z"
    transitionTime: "2027-01-01T11:45:35Z"
    uid: 36763e34-7523-4f57-8fbd-b619417a898e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"721686af9c45"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"721686af9c45"}}'
      workitem.dev/object: cm-withdrawn
      workitem.dev/withdrawn-object-date: "2027-01-01T10:45:41Z"
    creationTimestamp: "2027-01-01T11:45:41Z"
    generation: 2
    labels:
      workitem.dev/object-uid: bd59377c-cb06-4775-87a3-6937df35380e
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
      time: "2027-01-01T11:45:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:47Z"
    name: cm-withdrawn-2027-01-01-4196f513
    namespace: released
    uid: 8e743662-f906-4225-82fa-06e3ce45b12e
  spec:
    assignee: ada
    dueTime: "2027-01-01T10:45:41Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-withdrawn
  status:
    assignee: ada
    cancelledDueTime: "2027-01-01T10:45:41Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:41Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:42Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:41Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-01T10:45:41Z"
        recordedTime: "2027-01-01T11:45:42Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-01T10:45:41Z"
        providerName: tracker
        result: Sent
        time: "2027-01-01T11:45:41Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T10:45:41Z"
      startTime: "2027-01-01T11:45:41Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:8e743662-f906-4225-82fa-06e3ce45b12e:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-2027-01-01-4196f513-overdue-1-fa8d7085
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-01T11:45:41Z"
    - cleared:
        reason: Cancelled
      deadline: 1
      idempotencyKey: work-item:8e743662-f906-4225-82fa-06e3ce45b12e:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-2027-01-01-4196f513-cleared-1-1-a5b8c918
      phase: DeadLettered
      providerName: tracker
      reason: Refused
      transition: Cleared
      transitionTime: "2027-01-01T11:45:42Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:41Z"
    overdueTime: "2027-01-01T10:45:41Z"
    phase: Cancelled
    reminderDueTime: "2027-01-01T10:45:41Z"
    transitionTime: "2027-01-01T11:45:42Z"
    uid: 8e743662-f906-4225-82fa-06e3ce45b12e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"75fa2623bd05"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"75fa2623bd05"}}'
      workitem.dev/object: cm-withdrawn-acknowledged
      workitem.dev/withdrawn-object-date: "2027-01-01T10:45:40Z"
    creationTimestamp: "2027-01-01T11:45:40Z"
    generation: 3
    labels:
      workitem.dev/object-uid: d584d678-328e-4ef1-b748-dfae1dfb9935
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:45:40Z"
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
      time: "2027-01-01T11:45:41Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:41Z"
    name: cm-withdrawn-acknowledged-2027-01-01-2fa3fd59
    namespace: released
    uid: 9ed625a9-4797-4f68-b93f-37b07038176a
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-01T10:45:40Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-01T11:45:40Z"
      uid: 9ed625a9-4797-4f68-b93f-37b07038176a
    assignee: ada
    dueTime: "2027-01-01T10:45:40Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-withdrawn-acknowledged
  status:
    assignee: ada
    cancelledDueTime: "2027-01-01T10:45:40Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:40Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:41Z"
      message: the item is cancelled
      observedGeneration: 3
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:40Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T10:45:40Z"
        recordedTime: "2027-01-01T11:45:40Z"
        time: "2027-01-01T11:45:40Z"
        type: Acknowledged
      - dueTime: "2027-01-01T10:45:40Z"
        recordedTime: "2027-01-01T11:45:41Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-01T10:45:40Z"
        providerName: tracker
        result: Sent
        time: "2027-01-01T11:45:40Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T10:45:40Z"
        recorded:
        - sha256:2a3c2b38860e4aa9
      startTime: "2027-01-01T11:45:40Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:9ed625a9-4797-4f68-b93f-37b07038176a:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-acknowledged-2027-01-01-2fa3fd59-overdue-1-fd186a64
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2027-01-01T11:45:40Z"
    - cleared:
        reason: Cancelled
      deadline: 1
      idempotencyKey: work-item:9ed625a9-4797-4f68-b93f-37b07038176a:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-acknowledged-2027-01-01-2fa3fd59-cleared-1-1-473dd626
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2027-01-01T11:45:41Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:40Z"
    overdueTime: "2027-01-01T10:45:40Z"
    phase: Cancelled
    reminderDueTime: "2027-01-01T10:45:40Z"
    transitionTime: "2027-01-01T11:45:41Z"
    uid: 9ed625a9-4797-4f68-b93f-37b07038176a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"40a938ecc15b"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"40a938ecc15b"}}'
      workitem.dev/object: cm-withdrawn-edited
      workitem.dev/withdrawn-object-date: "2027-01-31T11:45:41Z"
    creationTimestamp: "2027-01-01T11:45:41Z"
    generation: 3
    labels:
      workitem.dev/object-uid: 9bf701d1-e890-44da-9f8d-7b0b681c356a
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:title: {}
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:41Z"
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
      time: "2027-01-01T11:45:41Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:41Z"
    name: cm-withdrawn-edited-2027-01-31-e0965ed2
    namespace: released
    uid: 7dae601b-0c41-4d78-af8b-4e354a6d6d87
  spec:
    assignee: ada
    dueTime: "2027-01-31T11:45:41Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Edited by a user
  status:
    assignee: ada
    cancelledDueTime: "2027-01-31T11:45:41Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:41Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:41Z"
      message: the item is cancelled
      observedGeneration: 3
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:41Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 3
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-31T11:45:41Z"
        recordedTime: "2027-01-01T11:45:41Z"
        type: Cancelled
      observed:
        dueTime: "2027-01-31T11:45:41Z"
      startTime: "2027-01-01T11:45:41Z"
    observedGeneration: 3
    phase: Cancelled
    reminderDueTime: "2027-01-31T11:45:41Z"
    transitionTime: "2027-01-01T11:45:41Z"
    uid: 7dae601b-0c41-4d78-af8b-4e354a6d6d87
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:36Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:36Z"
    name: commented-closing
    namespace: released
    uid: f0500cbd-a042-41f9-a262-534b9cfaa895
  spec:
    completion:
      by: admin
      dueTime: "2027-01-01T11:45:35Z"
      time: "2027-01-01T11:46:36Z"
    dueTime: "2027-01-01T11:45:35Z"
    notify:
    - providerName: commenting
    priority: Normal
    state: Completed
    title: commented-closing
  status:
    completedDueTime: "2027-01-01T11:45:35Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:36Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:45:35Z"
        recordedTime: "2027-01-01T11:46:36Z"
        time: "2027-01-01T11:46:36Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-01T11:45:35Z"
        providerName: commenting
        result: Sent
        time: "2027-01-01T11:46:34Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:35Z"
        recorded:
        - sha256:910a6e306289a2ec
      startTime: "2027-01-01T11:46:34Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:f0500cbd-a042-41f9-a262-534b9cfaa895:status:Overdue:1:commenting
      occurrence: 1
      outboxName: commented-closing-overdue-1-80b62cfe
      phase: Sent
      providerName: commenting
      receipt: 10@9deebc0a
      transition: Overdue
      transitionTime: "2027-01-01T11:46:34Z"
    - cleared:
        reason: Completed
        ticket: Close
      deadline: 1
      idempotencyKey: work-item:f0500cbd-a042-41f9-a262-534b9cfaa895:status:Cleared-1:1:commenting
      occurrence: 1
      outboxName: commented-closing-cleared-1-1-7dd6892d
      phase: Recorded
      providerName: commenting
      transition: Cleared
      transitionTime: "2027-01-01T11:46:36Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:34Z"
    overdueTime: "2027-01-01T11:45:35Z"
    phase: Completed
    transitionTime: "2027-01-01T11:46:36Z"
    uid: f0500cbd-a042-41f9-a262-534b9cfaa895
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:35Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:35Z"
    name: commented-completed
    namespace: released
    uid: f26aa764-837c-41a2-ac2a-c461a29ed6a1
  spec:
    completion:
      by: admin
      dueTime: "2027-01-01T11:45:35Z"
      time: "2027-01-01T11:46:35Z"
    dueTime: "2027-01-01T11:45:35Z"
    notify:
    - providerName: commenting
    priority: Normal
    state: Completed
    title: commented-completed
  status:
    completedDueTime: "2027-01-01T11:45:35Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:35Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:45:35Z"
        recordedTime: "2027-01-01T11:46:35Z"
        time: "2027-01-01T11:46:35Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-01T11:45:35Z"
        providerName: commenting
        result: Sent
        time: "2027-01-01T11:46:34Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:35Z"
        recorded:
        - sha256:5b7890a187bc27c7
      startTime: "2027-01-01T11:46:34Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:f26aa764-837c-41a2-ac2a-c461a29ed6a1:status:Overdue:1:commenting
      occurrence: 1
      outboxName: commented-completed-overdue-1-f3e2ab58
      phase: Sent
      providerName: commenting
      receipt: 8@9deebc0a
      transition: Overdue
      transitionTime: "2027-01-01T11:46:34Z"
    - cleared:
        reason: Completed
        ticket: Close
      deadline: 1
      idempotencyKey: work-item:f26aa764-837c-41a2-ac2a-c461a29ed6a1:status:Cleared-1:1:commenting
      occurrence: 1
      outboxName: commented-completed-cleared-1-1-22b83c5e
      phase: Sent
      providerName: commenting
      transition: Cleared
      transitionTime: "2027-01-01T11:46:35Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:34Z"
    overdueTime: "2027-01-01T11:45:35Z"
    phase: Completed
    transitionTime: "2027-01-01T11:46:35Z"
    uid: f26aa764-837c-41a2-ac2a-c461a29ed6a1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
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
      time: "2027-01-01T11:46:35Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:36Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:36Z"
    name: commented-renewed
    namespace: released
    uid: 742f92fe-c113-4391-a0de-ca0721ccaf9b
  spec:
    completion:
      by: admin
      dueTime: "2027-01-01T11:45:35Z"
      time: "2027-01-01T11:46:35Z"
    dueTime: "2027-01-01T11:45:35Z"
    notify:
    - providerName: commenting
    priority: Normal
    reminders:
    - before: 365d
    rescheduled:
      dueTime: "2027-10-28T11:45:35Z"
      replaces: "2027-01-01T11:45:35Z"
      time: "2027-01-01T11:46:35Z"
    state: Completed
    title: commented-renewed
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:35Z"
      message: due at 2027-10-28T11:45:35Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:45:35Z"
        recordedTime: "2027-01-01T11:46:35Z"
        time: "2027-01-01T11:46:35Z"
        type: Completed
      - dueTime: "2027-01-01T11:45:35Z"
        newDueTime: "2027-10-28T11:45:35Z"
        recordedTime: "2027-01-01T11:46:35Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-01T11:45:35Z"
        providerName: commenting
        result: Sent
        time: "2027-01-01T11:46:34Z"
        transition: Overdue
      - dueTime: "2027-10-28T11:45:35Z"
        providerName: commenting
        result: Sent
        time: "2027-01-01T11:46:36Z"
        transition: Reminder
      observed:
        dueTime: "2027-10-28T11:45:35Z"
        recorded:
        - sha256:5b7890a187bc27c7
      startTime: "2027-01-01T11:46:34Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:742f92fe-c113-4391-a0de-ca0721ccaf9b:status:Overdue:1:commenting
      occurrence: 1
      outboxName: commented-renewed-overdue-1-ed7bcfd3
      phase: Sent
      providerName: commenting
      receipt: 9@9deebc0a
      transition: Overdue
      transitionTime: "2027-01-01T11:46:34Z"
    - cleared:
        reason: Completed
        ticket: Close
      deadline: 1
      idempotencyKey: work-item:742f92fe-c113-4391-a0de-ca0721ccaf9b:status:Cleared-1:1:commenting
      occurrence: 1
      outboxName: commented-renewed-cleared-1-1-89f876ce
      phase: Sent
      providerName: commenting
      transition: Cleared
      transitionTime: "2027-01-01T11:46:35Z"
    - deadline: 2
      idempotencyKey: work-item:742f92fe-c113-4391-a0de-ca0721ccaf9b:status:Reminder-31536000-1824723935:2:commenting
      occurrence: 2
      outboxName: commented-renewed-reminder-31536000-1824723935-2-ed59191e
      phase: Sent
      providerName: commenting
      receipt: 11@9deebc0a
      transition: Reminder
      transitionTime: "2027-01-01T11:46:36Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:34Z"
    overdueTime: "2027-01-01T11:45:35Z"
    phase: Open
    previousDueTime: "2027-01-01T11:45:35Z"
    reminderDueTime: "2027-10-28T11:45:35Z"
    rescheduledDueTime: "2027-10-28T11:45:35Z"
    transitionTime: "2027-01-01T11:46:35Z"
    uid: 742f92fe-c113-4391-a0de-ca0721ccaf9b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:35Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:35Z"
    name: commented-snoozed
    namespace: released
    uid: 4e50e79f-93f0-4836-acb3-6c6721012169
  spec:
    dueTime: "2027-01-01T11:45:35Z"
    lastAction:
      by: admin
      dueTime: "2027-01-01T11:45:35Z"
      time: "2027-01-01T11:46:34Z"
      type: Snoozed
      until: "2027-01-02T11:46:34Z"
    notify:
    - providerName: commenting
    priority: Normal
    snoozedUntil: "2027-01-02T11:46:34Z"
    state: Active
    title: commented-snoozed
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:35Z"
      message: due at 2027-01-01T11:45:35Z, snoozed until 2027-01-02T11:46:34Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:45:35Z"
        recordedTime: "2027-01-01T11:46:35Z"
        time: "2027-01-01T11:46:34Z"
        type: Snoozed
        until: "2027-01-02T11:46:34Z"
      deliveries:
      - dueTime: "2027-01-01T11:45:35Z"
        providerName: commenting
        result: Sent
        time: "2027-01-01T11:46:34Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:35Z"
        recorded:
        - sha256:0ddd07678bc3916c
        snoozedUntil: "2027-01-02T11:46:34Z"
      startTime: "2027-01-01T11:46:34Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:4e50e79f-93f0-4836-acb3-6c6721012169:status:Overdue:1:commenting
      occurrence: 1
      outboxName: commented-snoozed-overdue-1-d542a065
      phase: Sent
      providerName: commenting
      receipt: 7@9deebc0a
      transition: Overdue
      transitionTime: "2027-01-01T11:46:34Z"
    - cleared:
        reason: Snoozed
        ticket: Update
      deadline: 1
      idempotencyKey: work-item:4e50e79f-93f0-4836-acb3-6c6721012169:status:Cleared-1:1:commenting
      occurrence: 1
      outboxName: commented-snoozed-cleared-1-1-0fa6b5a8
      phase: Sent
      providerName: commenting
      transition: Cleared
      transitionTime: "2027-01-01T11:46:35Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:34Z"
    overdueTime: "2027-01-01T11:45:35Z"
    phase: Open
    transitionTime: "2027-01-01T11:46:35Z"
    uid: 4e50e79f-93f0-4836-acb3-6c6721012169
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:48Z"
    name: completed
    namespace: released
    uid: 6ef48849-d3c1-418b-998c-e9974f291dbd
  spec:
    dueTime: "2027-01-01T11:44:48Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do completed
  status:
    completedDueTime: "2027-01-01T11:44:48Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-01T11:44:48Z"
        recordedTime: "2027-01-01T11:45:48Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: accepting
        result: Sent
        time: "2027-01-01T11:45:48Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:48Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:44:48Z"
      startTime: "2027-01-01T11:45:47Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:6ef48849-d3c1-418b-998c-e9974f291dbd:status:Overdue:1:accepting
      occurrence: 1
      outboxName: completed-overdue-1-206865a8
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-01T11:45:47Z"
    - deadline: 1
      idempotencyKey: work-item:6ef48849-d3c1-418b-998c-e9974f291dbd:status:Overdue:1:plain
      occurrence: 1
      outboxName: completed-overdue-1-9cf36901
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:47Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:47Z"
    overdueTime: "2027-01-01T11:44:48Z"
    phase: Completed
    transitionTime: "2027-01-01T11:45:48Z"
    uid: 6ef48849-d3c1-418b-998c-e9974f291dbd
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:48Z"
    name: completed-early
    namespace: released
    uid: 13cfdf2a-0844-4c34-acab-ec5df7c23978
  spec:
    dueTime: "2027-01-01T12:45:48Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do completed-early
  status:
    completedDueTime: "2027-01-01T12:45:48Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-01T12:45:48Z"
        recordedTime: "2027-01-01T11:45:48Z"
        type: Completed
      observed:
        dueTime: "2027-01-01T12:45:48Z"
      startTime: "2027-01-01T11:45:47Z"
    observedGeneration: 2
    phase: Completed
    transitionTime: "2027-01-01T11:45:48Z"
    uid: 13cfdf2a-0844-4c34-acab-ec5df7c23978
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:49Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:50Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:50Z"
    name: completed-unheard
    namespace: released
    uid: 484e5422-a9b2-4623-9c3e-6c261fb0e2f0
  spec:
    dueTime: "2027-01-01T11:46:50Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Completed
    title: Do completed-unheard
  status:
    completedDueTime: "2027-01-01T11:46:50Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:50Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:50Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:50Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 2
      reason: NotAllSent
      status: "False"
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-01T11:46:50Z"
        recordedTime: "2027-01-01T11:47:50Z"
        type: Completed
      observed:
        dueTime: "2027-01-01T11:46:50Z"
      startTime: "2027-01-01T11:47:50Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:484e5422-a9b2-4623-9c3e-6c261fb0e2f0:status:Overdue:1:suspended
      occurrence: 1
      outboxName: completed-unheard-overdue-1-253b2452
      phase: Superseded
      providerName: suspended
      reason: WorkItemCompleted
      transition: Overdue
      transitionTime: "2027-01-01T11:47:50Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:50Z"
    overdueTime: "2027-01-01T11:46:50Z"
    phase: Completed
    transitionTime: "2027-01-01T11:47:50Z"
    uid: 484e5422-a9b2-4623-9c3e-6c261fb0e2f0
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/digest-rows: '[{"title":"Renew cm-acknowledged","item":"released/cm-acknowledged-2027-01-01-db0a5018"},{"title":"Renew
        cm-overdue","item":"released/cm-overdue-2027-01-01-07344647"},{"title":"Renew
        cm-reassigned","item":"released/cm-reassigned-2027-01-01-c7b379e3"},{"title":"Renew
        cm-deleted","item":"released/cm-deleted-2027-01-01-6f5daa79"},{"title":"Imported
        overdue","item":"released/imported-overdue"},{"title":"Renew cm-retained","item":"released/cm-retained-2026-12-29-230eb314"},{"title":"Board
        overdue","item":"released/board-overdue-0be2fa60be"},{"title":"Do renewed-overridden-overdue","item":"released/renewed-overridden-overdue"},{"title":"Do
        repeated","item":"released/repeated"},{"title":"Renew cm-earlier-template-overdue","item":"released/cm-earlier-template-overdue-2027-01-01-76922d8b"},{"title":"Do
        restored-incident","item":"released/restored-incident"},{"title":"Do restored-acknowledged","item":"released/restored-acknowledged"},{"title":"Do
        restored-last","item":"released/restored-last"},{"title":"Do restored-held","item":"released/restored-held"},{"title":"Do
        restored-pending","item":"released/restored-pending"},{"title":"Do escalated","item":"released/escalated"},{"title":"Do
        overdue","item":"released/overdue"},{"title":"Do unheard","item":"released/unheard"},{"title":"Do
        plugin-ack-expired","item":"released/plugin-ack-expired"},{"title":"Do plugin-acknowledged","item":"released/plugin-acknowledged"},{"title":"Review
        access","item":"released/missed-20270101t1145"},{"title":"tracked-acknowledged","item":"released/tracked-acknowledged"},{"title":"tracked-open","item":"released/tracked-open"},{"title":"tracked-held","item":"released/tracked-held"},{"title":"tracked-pending","item":"released/tracked-pending"},{"title":"Do
        channels-sent","item":"released/channels-sent"},{"title":"Do incident-acknowledged","item":"released/incident-acknowledged"},{"title":"Do
        channels-pending","item":"released/channels-pending"},{"title":"Do grouping-0","item":"released/grouping-0"},{"title":"Do
        grouping-1","item":"released/grouping-1"},{"title":"Do grouping-2","item":"released/grouping-2"},{"title":"Do
        grouping-3","item":"released/grouping-3"},{"title":"Do grouping-4","item":"released/grouping-4"},{"title":"Do
        grouping-5","item":"released/grouping-5"},{"title":"Do grouping-6","item":"released/grouping-6"},{"title":"Do
        grouping-7","item":"released/grouping-7"},{"title":"Do grouping-8","item":"released/grouping-8"},{"title":"Do
        grouping-9","item":"released/grouping-9"},{"title":"Do snoozed-twice","item":"released/snoozed-twice"},{"title":"Do
        rescheduled-overdue","item":"released/rescheduled-overdue"},{"title":"Renew
        cm-reminded","item":"released/cm-reminded-2027-01-04-7fb547f5"},{"title":"Do
        open","item":"released/open"},{"title":"Do snoozed","item":"released/snoozed"},{"title":"Do
        reopened","item":"released/reopened"},{"title":"Do reminded","item":"released/reminded"},{"title":"Do
        plugin-reopened","item":"released/plugin-reopened"},{"title":"Review access","item":"released/started-open-20270104t0800"},{"title":"Review
        access"},{"title":"Review access","item":"released/run-early-20270104t0900"},{"title":"Review
        access"},{"title":"Do rescheduled-reminded","item":"released/rescheduled-reminded"},{"title":"Renew
        cm-snoozed","item":"released/cm-snoozed-2027-01-01-69d33f28"},{"title":"Do
        plugin-snoozed","item":"released/plugin-snoozed"},{"title":"commented-snoozed","item":"released/commented-snoozed"}]'
      workitem.dev/digest-time: "2027-01-01T11:47:00Z"
    creationTimestamp: "2027-01-01T11:47:02Z"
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
      time: "2027-01-01T11:47:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:02Z"
    name: digest-pending-20270101t1147
    namespace: released
    uid: 33d80b84-878e-4531-9a2b-6bd95ce008b8
  spec:
    description: |-
      Overdue (40)
      • Renew cm-acknowledged (High, due Fri 1 Jan 10:45, ada, acknowledged)
      • Renew cm-overdue (High, due Fri 1 Jan 10:45, ada)
      • Renew cm-reassigned (High, due Fri 1 Jan 10:45, bob)
      • Renew cm-deleted (High, due Fri 1 Jan 10:45, ada)
      • Imported overdue (due 31 Jan 2020 08:00, bob)
      • Renew cm-retained (due 29 Dec 2026 00:00, ada)
      • Board overdue (board-overdue-0be2fa60be, due 29 Dec 2026 09:00, ada@example.com)
      • Do renewed-overridden-overdue (renewed-overridden-overdue, due 29 Dec 2026 12:46)
      • Do repeated (repeated, due 31 Dec 2026 11:46)
      • Renew cm-earlier-template-overdue (due Fri 1 Jan 10:45, ada)
      • Do restored-incident (restored-incident, due Fri 1 Jan 11:44)
      • Do restored-acknowledged (restored-acknowledged, due Fri 1 Jan 11:44, acknowledged)
      • Do restored-last (restored-last, due Fri 1 Jan 11:44)
      • Do restored-held (restored-held, due Fri 1 Jan 11:44)
      • Do restored-pending (restored-pending, due Fri 1 Jan 11:44)
      • Do escalated (escalated, due Fri 1 Jan 11:44)
      • Do overdue (overdue, due Fri 1 Jan 11:44)
      • Do unheard (unheard, due Fri 1 Jan 11:44)
      • Do plugin-ack-expired (plugin-ack-expired, due Fri 1 Jan 11:44)
      • Do plugin-acknowledged (plugin-acknowledged, due Fri 1 Jan 11:44, acknowledged)
      • Review access (due Fri 1 Jan 11:45)
      • tracked-acknowledged (tracked-acknowledged, due Fri 1 Jan 11:45, acknowledged)
      • tracked-open (tracked-open, due Fri 1 Jan 11:45)
      • tracked-held (tracked-held, due Fri 1 Jan 11:45)
      • tracked-pending (tracked-pending, due Fri 1 Jan 11:45)
      • Do channels-sent (channels-sent, due Fri 1 Jan 11:45)
      • Do incident-acknowledged (incident-acknowledged, due Fri 1 Jan 11:45, acknowledged)
      • Do channels-pending (channels-pending, due Fri 1 Jan 11:45)
      • Do grouping-0 (grouping-0, due Fri 1 Jan 11:45)
      • Do grouping-1 (grouping-1, due Fri 1 Jan 11:45)
      • Do grouping-2 (grouping-2, due Fri 1 Jan 11:45)
      • Do grouping-3 (grouping-3, due Fri 1 Jan 11:45)
      • Do grouping-4 (grouping-4, due Fri 1 Jan 11:45)
      • Do grouping-5 (grouping-5, due Fri 1 Jan 11:45)
      • Do grouping-6 (grouping-6, due Fri 1 Jan 11:45)
      • Do grouping-7 (grouping-7, due Fri 1 Jan 11:45)
      • Do grouping-8 (grouping-8, due Fri 1 Jan 11:45)
      • Do grouping-9 (grouping-9, due Fri 1 Jan 11:45)
      • Do snoozed-twice (snoozed-twice, due Fri 1 Jan 11:45)
      • Do rescheduled-overdue (rescheduled-overdue, due Fri 1 Jan 11:46)

      Due within 7 days (11)
      • Renew cm-reminded (High, due Mon 4 Jan 00:00, ada)
      • Do open (open, due Fri 1 Jan 12:45)
      • Do snoozed (snoozed, due Fri 1 Jan 12:45)
      • Do reopened (reopened, due Fri 1 Jan 12:45)
      • Do reminded (reminded, due Sun 3 Jan 11:45)
      • Do plugin-reopened (plugin-reopened, due Sun 3 Jan 11:45, bob)
      • Review access (open, due Mon 4 Jan 08:00, ada)
      • Review access (due Mon 4 Jan 09:00, scheduled)
      • Review access (due Mon 4 Jan 09:00)
      • Review access (due Mon 4 Jan 09:00, scheduled)
      • Do rescheduled-reminded (rescheduled-reminded, due Mon 4 Jan 11:46)

      Snoozed (3)
      • Renew cm-snoozed (High, due Fri 1 Jan 10:45, ada, snoozed until Sat 2 Jan 11:45)
      • Do plugin-snoozed (plugin-snoozed, due Fri 1 Jan 11:44, snoozed until Sat 2 Jan 11:45)
      • commented-snoozed (commented-snoozed, due Fri 1 Jan 11:45, snoozed until Sat 2 Jan 11:46)

      Some work of 1 schedule is missing (schedule released/invalid: timeZone "Europe/Nowhere" is unknown: use an IANA name such as Europe/Berlin or UTC).

      As of Fri 1 Jan 2027 11:47 (UTC).
    dueTime: "2027-01-01T11:47:00Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: 'Review access: 40 overdue, 11 due within 7 days, 3 snoozed'
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:02Z"
      message: due at 2027-01-01T11:47:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:47:00Z"
      startTime: "2027-01-01T11:47:02Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:33d80b84-878e-4531-9a2b-6bd95ce008b8:status:Overdue:1:suspended
      occurrence: 1
      outboxName: digest-pending-20270101t1147-overdue-1-7ded4289
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2027-01-01T11:47:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:02Z"
    overdueTime: "2027-01-01T11:47:00Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:02Z"
    uid: 33d80b84-878e-4531-9a2b-6bd95ce008b8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/digest-rows: '[{"title":"Renew cm-acknowledged","item":"released/cm-acknowledged-2027-01-01-db0a5018"},{"title":"Renew
        cm-overdue","item":"released/cm-overdue-2027-01-01-07344647"},{"title":"Renew
        cm-reassigned","item":"released/cm-reassigned-2027-01-01-c7b379e3"},{"title":"Renew
        cm-deleted","item":"released/cm-deleted-2027-01-01-6f5daa79"},{"title":"Imported
        overdue","item":"released/imported-overdue"},{"title":"Renew cm-retained","item":"released/cm-retained-2026-12-29-230eb314"},{"title":"Board
        overdue","item":"released/board-overdue-0be2fa60be"},{"title":"Do renewed-overridden-overdue","item":"released/renewed-overridden-overdue"},{"title":"Do
        repeated","item":"released/repeated"},{"title":"Renew cm-earlier-template-overdue","item":"released/cm-earlier-template-overdue-2027-01-01-76922d8b"},{"title":"Do
        restored-incident","item":"released/restored-incident"},{"title":"Do restored-acknowledged","item":"released/restored-acknowledged"},{"title":"Do
        restored-last","item":"released/restored-last"},{"title":"Do restored-held","item":"released/restored-held"},{"title":"Do
        restored-pending","item":"released/restored-pending"},{"title":"Do escalated","item":"released/escalated"},{"title":"Do
        overdue","item":"released/overdue"},{"title":"Do unheard","item":"released/unheard"},{"title":"Do
        plugin-ack-expired","item":"released/plugin-ack-expired"},{"title":"Do plugin-acknowledged","item":"released/plugin-acknowledged"},{"title":"Review
        access","item":"released/missed-20270101t1145"},{"title":"tracked-acknowledged","item":"released/tracked-acknowledged"},{"title":"tracked-open","item":"released/tracked-open"},{"title":"tracked-held","item":"released/tracked-held"},{"title":"tracked-pending","item":"released/tracked-pending"},{"title":"Do
        channels-sent","item":"released/channels-sent"},{"title":"Do incident-acknowledged","item":"released/incident-acknowledged"},{"title":"Do
        channels-pending","item":"released/channels-pending"},{"title":"Do grouping-0","item":"released/grouping-0"},{"title":"Do
        grouping-1","item":"released/grouping-1"},{"title":"Do grouping-2","item":"released/grouping-2"},{"title":"Do
        grouping-3","item":"released/grouping-3"},{"title":"Do grouping-4","item":"released/grouping-4"},{"title":"Do
        grouping-5","item":"released/grouping-5"},{"title":"Do grouping-6","item":"released/grouping-6"},{"title":"Do
        grouping-7","item":"released/grouping-7"},{"title":"Do grouping-8","item":"released/grouping-8"},{"title":"Do
        grouping-9","item":"released/grouping-9"},{"title":"Do snoozed-twice","item":"released/snoozed-twice"},{"title":"Do
        rescheduled-overdue","item":"released/rescheduled-overdue"},{"title":"Renew
        cm-reminded","item":"released/cm-reminded-2027-01-04-7fb547f5"},{"title":"Do
        open","item":"released/open"},{"title":"Do snoozed","item":"released/snoozed"},{"title":"Do
        reopened","item":"released/reopened"},{"title":"Do reminded","item":"released/reminded"},{"title":"Do
        plugin-reopened","item":"released/plugin-reopened"},{"title":"Review access","item":"released/started-open-20270104t0800"},{"title":"Review
        access"},{"title":"Review access","item":"released/run-early-20270104t0900"},{"title":"Review
        access"},{"title":"Do rescheduled-reminded","item":"released/rescheduled-reminded"},{"title":"Renew
        cm-snoozed","item":"released/cm-snoozed-2027-01-01-69d33f28"},{"title":"Do
        plugin-snoozed","item":"released/plugin-snoozed"},{"title":"commented-snoozed","item":"released/commented-snoozed"}]'
      workitem.dev/digest-time: "2027-01-01T11:47:00Z"
    creationTimestamp: "2027-01-01T11:47:02Z"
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
      time: "2027-01-01T11:47:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:04Z"
    name: digest-sent-20270101t1147
    namespace: released
    uid: 61291ba6-a8d9-4103-ad67-4226d3579025
  spec:
    completion:
      dueTime: "2027-01-01T11:47:00Z"
      note: The digest was sent.
      time: "2027-01-01T11:47:04Z"
    description: |-
      Overdue (40)
      • Renew cm-acknowledged (High, due Fri 1 Jan 10:45, ada, acknowledged)
      • Renew cm-overdue (High, due Fri 1 Jan 10:45, ada)
      • Renew cm-reassigned (High, due Fri 1 Jan 10:45, bob)
      • Renew cm-deleted (High, due Fri 1 Jan 10:45, ada)
      • Imported overdue (due 31 Jan 2020 08:00, bob)
      • Renew cm-retained (due 29 Dec 2026 00:00, ada)
      • Board overdue (board-overdue-0be2fa60be, due 29 Dec 2026 09:00, ada@example.com)
      • Do renewed-overridden-overdue (renewed-overridden-overdue, due 29 Dec 2026 12:46)
      • Do repeated (repeated, due 31 Dec 2026 11:46)
      • Renew cm-earlier-template-overdue (due Fri 1 Jan 10:45, ada)
      • Do restored-incident (restored-incident, due Fri 1 Jan 11:44)
      • Do restored-acknowledged (restored-acknowledged, due Fri 1 Jan 11:44, acknowledged)
      • Do restored-last (restored-last, due Fri 1 Jan 11:44)
      • Do restored-held (restored-held, due Fri 1 Jan 11:44)
      • Do restored-pending (restored-pending, due Fri 1 Jan 11:44)
      • Do escalated (escalated, due Fri 1 Jan 11:44)
      • Do overdue (overdue, due Fri 1 Jan 11:44)
      • Do unheard (unheard, due Fri 1 Jan 11:44)
      • Do plugin-ack-expired (plugin-ack-expired, due Fri 1 Jan 11:44)
      • Do plugin-acknowledged (plugin-acknowledged, due Fri 1 Jan 11:44, acknowledged)
      • Review access (due Fri 1 Jan 11:45)
      • tracked-acknowledged (tracked-acknowledged, due Fri 1 Jan 11:45, acknowledged)
      • tracked-open (tracked-open, due Fri 1 Jan 11:45)
      • tracked-held (tracked-held, due Fri 1 Jan 11:45)
      • tracked-pending (tracked-pending, due Fri 1 Jan 11:45)
      • Do channels-sent (channels-sent, due Fri 1 Jan 11:45)
      • Do incident-acknowledged (incident-acknowledged, due Fri 1 Jan 11:45, acknowledged)
      • Do channels-pending (channels-pending, due Fri 1 Jan 11:45)
      • Do grouping-0 (grouping-0, due Fri 1 Jan 11:45)
      • Do grouping-1 (grouping-1, due Fri 1 Jan 11:45)
      • Do grouping-2 (grouping-2, due Fri 1 Jan 11:45)
      • Do grouping-3 (grouping-3, due Fri 1 Jan 11:45)
      • Do grouping-4 (grouping-4, due Fri 1 Jan 11:45)
      • Do grouping-5 (grouping-5, due Fri 1 Jan 11:45)
      • Do grouping-6 (grouping-6, due Fri 1 Jan 11:45)
      • Do grouping-7 (grouping-7, due Fri 1 Jan 11:45)
      • Do grouping-8 (grouping-8, due Fri 1 Jan 11:45)
      • Do grouping-9 (grouping-9, due Fri 1 Jan 11:45)
      • Do snoozed-twice (snoozed-twice, due Fri 1 Jan 11:45)
      • Do rescheduled-overdue (rescheduled-overdue, due Fri 1 Jan 11:46)

      Due within 7 days (11)
      • Renew cm-reminded (High, due Mon 4 Jan 00:00, ada)
      • Do open (open, due Fri 1 Jan 12:45)
      • Do snoozed (snoozed, due Fri 1 Jan 12:45)
      • Do reopened (reopened, due Fri 1 Jan 12:45)
      • Do reminded (reminded, due Sun 3 Jan 11:45)
      • Do plugin-reopened (plugin-reopened, due Sun 3 Jan 11:45, bob)
      • Review access (open, due Mon 4 Jan 08:00, ada)
      • Review access (due Mon 4 Jan 09:00, scheduled)
      • Review access (due Mon 4 Jan 09:00)
      • Review access (due Mon 4 Jan 09:00, scheduled)
      • Do rescheduled-reminded (rescheduled-reminded, due Mon 4 Jan 11:46)

      Snoozed (3)
      • Renew cm-snoozed (High, due Fri 1 Jan 10:45, ada, snoozed until Sat 2 Jan 11:45)
      • Do plugin-snoozed (plugin-snoozed, due Fri 1 Jan 11:44, snoozed until Sat 2 Jan 11:45)
      • commented-snoozed (commented-snoozed, due Fri 1 Jan 11:45, snoozed until Sat 2 Jan 11:46)

      Some work of 1 schedule is missing (schedule released/invalid: timeZone "Europe/Nowhere" is unknown: use an IANA name such as Europe/Berlin or UTC).

      As of Fri 1 Jan 2027 11:47 (UTC).
    dueTime: "2027-01-01T11:47:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    title: 'Review access: 40 overdue, 11 due within 7 days, 3 snoozed'
  status:
    completedDueTime: "2027-01-01T11:47:00Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:02Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:04Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:03Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-01T11:47:00Z"
        note: The digest was sent.
        recordedTime: "2027-01-01T11:47:04Z"
        time: "2027-01-01T11:47:04Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-01T11:47:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:47:02Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:47:00Z"
        recorded:
        - sha256:5351e3871031ea55
      startTime: "2027-01-01T11:47:02Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:61291ba6-a8d9-4103-ad67-4226d3579025:status:Overdue:1:plain
      occurrence: 1
      outboxName: digest-sent-20270101t1147-overdue-1-2a0bdfda
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:47:02Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:02Z"
    overdueTime: "2027-01-01T11:47:00Z"
    phase: Completed
    transitionTime: "2027-01-01T11:47:04Z"
    uid: 61291ba6-a8d9-4103-ad67-4226d3579025
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:47Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:48Z"
    name: escalated
    namespace: released
    uid: f67006be-36f8-4364-9f99-6af9743c31bf
  spec:
    dueTime: "2027-01-01T11:44:48Z"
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
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: due at 2027-01-01T11:44:48Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    escalationLevel: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: accepting
        result: Sent
        time: "2027-01-01T11:45:47Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:47Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:44:48Z"
        escalationLevel: 1
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:48Z"
        transition: Escalated
      observed:
        dueTime: "2027-01-01T11:44:48Z"
      startTime: "2027-01-01T11:45:47Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:f67006be-36f8-4364-9f99-6af9743c31bf:status:Overdue:1:accepting
      occurrence: 1
      outboxName: escalated-overdue-1-e26f9137
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-01T11:45:47Z"
    - deadline: 1
      idempotencyKey: work-item:f67006be-36f8-4364-9f99-6af9743c31bf:status:Overdue:1:plain
      occurrence: 1
      outboxName: escalated-overdue-1-f1234662
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:47Z"
    - deadline: 1
      escalationLevel: 1
      idempotencyKey: work-item:f67006be-36f8-4364-9f99-6af9743c31bf:status:Escalated-1:1:plain
      occurrence: 1
      outboxName: escalated-escalated-1-1-3f2888f8
      phase: Sent
      providerName: plain
      transition: Escalated
      transitionTime: "2027-01-01T11:45:47Z"
    notifyOccurrence: 1
    observedEscalations:
    - 0s
    - 1h0m0s
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:47Z"
    overdueTime: "2027-01-01T11:44:48Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    uid: f67006be-36f8-4364-9f99-6af9743c31bf
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:40Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:40Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:42Z"
    name: grouping-0
    namespace: released
    uid: b8432f6b-5b49-4deb-bdde-e6019b0ef51f
  spec:
    dueTime: "2027-01-01T11:45:41Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-0
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:40Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:40Z"
      message: due at 2027-01-01T11:45:41Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:45:41Z"
        providerName: grouping
        result: Sent
        time: "2027-01-01T11:46:42Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:41Z"
      startTime: "2027-01-01T11:46:40Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b8432f6b-5b49-4deb-bdde-e6019b0ef51f:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-0-overdue-1-5088bd81
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-01T11:46:40Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:40Z"
    overdueTime: "2027-01-01T11:45:41Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:40Z"
    uid: b8432f6b-5b49-4deb-bdde-e6019b0ef51f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:40Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:40Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:42Z"
    name: grouping-1
    namespace: released
    uid: 871e4ea5-87a1-4f2a-925c-1cf3575a7ae3
  spec:
    dueTime: "2027-01-01T11:45:41Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-1
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:40Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:40Z"
      message: due at 2027-01-01T11:45:41Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:45:41Z"
        providerName: grouping
        result: Sent
        time: "2027-01-01T11:46:42Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:41Z"
      startTime: "2027-01-01T11:46:40Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:871e4ea5-87a1-4f2a-925c-1cf3575a7ae3:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-1-overdue-1-90cdba49
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-01T11:46:40Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:40Z"
    overdueTime: "2027-01-01T11:45:41Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:40Z"
    uid: 871e4ea5-87a1-4f2a-925c-1cf3575a7ae3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:40Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:40Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:42Z"
    name: grouping-2
    namespace: released
    uid: 2e51cc85-47bd-4325-bf87-da46e4655dd3
  spec:
    dueTime: "2027-01-01T11:45:41Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-2
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:40Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:40Z"
      message: due at 2027-01-01T11:45:41Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:45:41Z"
        providerName: grouping
        result: Sent
        time: "2027-01-01T11:46:42Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:41Z"
      startTime: "2027-01-01T11:46:40Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:2e51cc85-47bd-4325-bf87-da46e4655dd3:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-2-overdue-1-0d247c39
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-01T11:46:40Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:40Z"
    overdueTime: "2027-01-01T11:45:41Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:40Z"
    uid: 2e51cc85-47bd-4325-bf87-da46e4655dd3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:40Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:40Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:42Z"
    name: grouping-3
    namespace: released
    uid: 9c291375-dc6a-4859-954f-ef9cf1939587
  spec:
    dueTime: "2027-01-01T11:45:41Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-3
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:40Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:40Z"
      message: due at 2027-01-01T11:45:41Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:45:41Z"
        providerName: grouping
        result: Sent
        time: "2027-01-01T11:46:42Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:41Z"
      startTime: "2027-01-01T11:46:40Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:9c291375-dc6a-4859-954f-ef9cf1939587:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-3-overdue-1-1c7366d5
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-01T11:46:40Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:40Z"
    overdueTime: "2027-01-01T11:45:41Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:40Z"
    uid: 9c291375-dc6a-4859-954f-ef9cf1939587
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:40Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:40Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:42Z"
    name: grouping-4
    namespace: released
    uid: a7fcdccd-0b67-4f25-8b17-1cd57c1b1ade
  spec:
    dueTime: "2027-01-01T11:45:41Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-4
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:40Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:40Z"
      message: due at 2027-01-01T11:45:41Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:45:41Z"
        providerName: grouping
        result: Sent
        time: "2027-01-01T11:46:42Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:41Z"
      startTime: "2027-01-01T11:46:40Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:a7fcdccd-0b67-4f25-8b17-1cd57c1b1ade:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-4-overdue-1-7f84dacd
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-01T11:46:40Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:40Z"
    overdueTime: "2027-01-01T11:45:41Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:40Z"
    uid: a7fcdccd-0b67-4f25-8b17-1cd57c1b1ade
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:42Z"
    name: grouping-5
    namespace: released
    uid: c1b46cfa-41e1-481f-a07a-3609050d1aa7
  spec:
    dueTime: "2027-01-01T11:45:43Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-5
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: due at 2027-01-01T11:45:43Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:45:43Z"
      startTime: "2027-01-01T11:46:42Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c1b46cfa-41e1-481f-a07a-3609050d1aa7:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-5-overdue-1-b7617605
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-01T11:46:42Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:42Z"
    overdueTime: "2027-01-01T11:45:43Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:42Z"
    uid: c1b46cfa-41e1-481f-a07a-3609050d1aa7
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:42Z"
    name: grouping-6
    namespace: released
    uid: eec18e90-556c-4de8-bdae-2ef7b238674b
  spec:
    dueTime: "2027-01-01T11:45:43Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-6
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: due at 2027-01-01T11:45:43Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:45:43Z"
      startTime: "2027-01-01T11:46:42Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:eec18e90-556c-4de8-bdae-2ef7b238674b:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-6-overdue-1-2549db8d
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-01T11:46:42Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:42Z"
    overdueTime: "2027-01-01T11:45:43Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:42Z"
    uid: eec18e90-556c-4de8-bdae-2ef7b238674b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:42Z"
    name: grouping-7
    namespace: released
    uid: a4563f3e-d393-41b9-bf73-2436f377b611
  spec:
    dueTime: "2027-01-01T11:45:43Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: due at 2027-01-01T11:45:43Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:45:43Z"
      startTime: "2027-01-01T11:46:42Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:a4563f3e-d393-41b9-bf73-2436f377b611:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-7-overdue-1-e9422ab1
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-01T11:46:42Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:42Z"
    overdueTime: "2027-01-01T11:45:43Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:42Z"
    uid: a4563f3e-d393-41b9-bf73-2436f377b611
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:42Z"
    name: grouping-8
    namespace: released
    uid: 9909dda4-f431-4c07-ab18-3a76a6075bbf
  spec:
    dueTime: "2027-01-01T11:45:43Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-8
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: due at 2027-01-01T11:45:43Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:45:43Z"
      startTime: "2027-01-01T11:46:42Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:9909dda4-f431-4c07-ab18-3a76a6075bbf:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-8-overdue-1-5e1071a3
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-01T11:46:42Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:42Z"
    overdueTime: "2027-01-01T11:45:43Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:42Z"
    uid: 9909dda4-f431-4c07-ab18-3a76a6075bbf
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:42Z"
    name: grouping-9
    namespace: released
    uid: 90db8038-2c71-4861-a682-7a88474eef6d
  spec:
    dueTime: "2027-01-01T11:45:43Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-9
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: due at 2027-01-01T11:45:43Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:45:43Z"
      startTime: "2027-01-01T11:46:42Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:90db8038-2c71-4861-a682-7a88474eef6d:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-9-overdue-1-69357094
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-01T11:46:42Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:42Z"
    overdueTime: "2027-01-01T11:45:43Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:42Z"
    uid: 90db8038-2c71-4861-a682-7a88474eef6d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"81b637d8fcd2","dueTime":"f602980157aa","state":"d353a99eb455","title":"45227f739180"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-07-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-01T11:46:23Z"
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
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:23Z"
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
      time: "2027-01-01T11:46:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:23Z"
    name: imported-cancelled
    namespace: released
    uid: 61d21cd8-001f-4956-80ac-73db18f6cae5
  spec:
    assignee: bob
    dueTime: "2020-07-15T07:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Cancelled
    title: Imported cancelled
  status:
    assignee: bob
    cancelledDueTime: "2020-07-15T07:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the item is cancelled
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2020-07-15T07:00:00Z"
        recordedTime: "2027-01-01T11:46:23Z"
        type: Cancelled
      observed:
        dueTime: "2020-07-15T07:00:00Z"
      startTime: "2027-01-01T11:46:23Z"
    observedGeneration: 1
    phase: Cancelled
    transitionTime: "2027-01-01T11:46:23Z"
    uid: 61d21cd8-001f-4956-80ac-73db18f6cae5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"fdee430d40bd","dueTime":"49a15baae6dd","title":"8939344187c3"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-08-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-01T11:46:23Z"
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
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:23Z"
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
      time: "2027-01-01T11:46:24Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:24Z"
    name: imported-completed
    namespace: released
    uid: 66bf3574-6984-4a97-a4b4-50b3b82c8047
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2020-08-15T07:00:00Z"
      time: "2027-01-01T11:46:24Z"
    dueTime: "2020-08-15T07:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Completed
    title: Imported completed
  status:
    assignee: ada
    completedDueTime: "2020-08-15T07:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:24Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:24Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2020-08-15T07:00:00Z"
        recordedTime: "2027-01-01T11:46:24Z"
        time: "2027-01-01T11:46:24Z"
        type: Completed
      deliveries:
      - dueTime: "2020-08-15T07:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:24Z"
        transition: Overdue
      observed:
        dueTime: "2020-08-15T07:00:00Z"
        recorded:
        - sha256:cd4006ae4b5d4bc2
      startTime: "2027-01-01T11:46:23Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:66bf3574-6984-4a97-a4b4-50b3b82c8047:status:Overdue:1:plain
      occurrence: 1
      outboxName: imported-completed-overdue-1-13a22059
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:46:23Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:23Z"
    overdueTime: "2020-08-15T07:00:00Z"
    phase: Completed
    reminderDueTime: "2020-08-15T07:00:00Z"
    transitionTime: "2027-01-01T11:46:24Z"
    uid: 66bf3574-6984-4a97-a4b4-50b3b82c8047
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"fdee430d40bd","dueTime":"6658c87881ce","title":"190cb993c33f"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-02-01
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-01T11:46:23Z"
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
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:23Z"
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
      time: "2027-01-01T11:46:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:23Z"
    name: imported-day-first
    namespace: released
    uid: 7cd1e871-6afc-4c15-9a65-159638e218ee
  spec:
    assignee: ada
    dueTime: "2090-02-01T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Active
    title: Imported day first
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: due at 2090-02-01T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2090-02-01T08:00:00Z"
      startTime: "2027-01-01T11:46:23Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2090-02-01T08:00:00Z"
    transitionTime: "2027-01-01T11:46:23Z"
    uid: 7cd1e871-6afc-4c15-9a65-159638e218ee
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"81b637d8fcd2","dueTime":"51785feae4b7","state":"22a970d2e5b1","title":"a218eef617fd"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-06-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-01T11:46:23Z"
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
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:23Z"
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
      time: "2027-01-01T11:46:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:23Z"
    name: imported-done
    namespace: released
    uid: f24325b9-373f-49a9-b09f-93603391c4f0
  spec:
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
    title: Imported done
  status:
    assignee: bob
    completedDueTime: "2020-06-15T07:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the item is completed
      observedGeneration: 1
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2020-06-15T07:00:00Z"
        note: Marked as done in the imported file
        recordedTime: "2027-01-01T11:46:23Z"
        type: Completed
      observed:
        dueTime: "2020-06-15T07:00:00Z"
        recorded:
        - sha256:7daf0c6c9972d3a4
      startTime: "2027-01-01T11:46:23Z"
    observedGeneration: 1
    phase: Completed
    transitionTime: "2027-01-01T11:46:23Z"
    uid: f24325b9-373f-49a9-b09f-93603391c4f0
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"fdee430d40bd","dueTime":"2495828d875a","title":"7f4c6c1782d9"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-05-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-01T11:46:23Z"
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
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:23Z"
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
      time: "2027-01-01T11:46:25Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:25Z"
    name: imported-edited
    namespace: released
    uid: a7d237ec-1748-4350-94b3-8ce9b6395c7a
  spec:
    assignee: carol
    dueTime: "2090-05-15T07:00:00Z"
    lastAction:
      assignee: carol
      by: admin
      dueTime: "2090-05-15T07:00:00Z"
      time: "2027-01-01T11:46:25Z"
      type: Assigned
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Active
    title: Imported edited
  status:
    assignee: carol
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: due at 2090-05-15T07:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:23Z"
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
        recordedTime: "2027-01-01T11:46:25Z"
        time: "2027-01-01T11:46:25Z"
        type: Assigned
      observed:
        dueTime: "2090-05-15T07:00:00Z"
        recorded:
        - sha256:2e38a72eaf6deb5f
      startTime: "2027-01-01T11:46:23Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2090-05-15T07:00:00Z"
    transitionTime: "2027-01-01T11:46:23Z"
    uid: a7d237ec-1748-4350-94b3-8ce9b6395c7a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"fdee430d40bd","dueTime":"53a5ad503426","priority":"c4ebc6d4a583","title":"1d3771d832b6"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-03-25
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-01T11:46:23Z"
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
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:23Z"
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
      time: "2027-01-01T11:46:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:23Z"
    name: imported-open
    namespace: released
    uid: 3928a73a-fe7d-42f6-bd25-2b73162fb0ad
  spec:
    assignee: ada
    dueTime: "2090-03-25T08:00:00Z"
    notify:
    - providerName: plain
    priority: High
    reminders:
    - before: 30d
    state: Active
    title: Imported open
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: due at 2090-03-25T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2090-03-25T08:00:00Z"
      startTime: "2027-01-01T11:46:23Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2090-03-25T08:00:00Z"
    transitionTime: "2027-01-01T11:46:23Z"
    uid: 3928a73a-fe7d-42f6-bd25-2b73162fb0ad
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"81b637d8fcd2","dueTime":"88562cfbbbea","title":"c4cfc86d9378"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-01-31
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-01T11:46:23Z"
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
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:23Z"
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
      time: "2027-01-01T11:46:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:24Z"
    name: imported-overdue
    namespace: released
    uid: cc20940d-200f-4baa-9f01-a63de9cb8cd2
  spec:
    assignee: bob
    dueTime: "2020-01-31T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Active
    title: Imported overdue
  status:
    assignee: bob
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: due at 2020-01-31T08:00:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:24Z"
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
        time: "2027-01-01T11:46:24Z"
        transition: Overdue
      observed:
        dueTime: "2020-01-31T08:00:00Z"
      startTime: "2027-01-01T11:46:23Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:cc20940d-200f-4baa-9f01-a63de9cb8cd2:status:Overdue:1:plain
      occurrence: 1
      outboxName: imported-overdue-overdue-1-9e16d9c6
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:46:23Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:23Z"
    overdueTime: "2020-01-31T08:00:00Z"
    phase: Overdue
    reminderDueTime: "2020-01-31T08:00:00Z"
    transitionTime: "2027-01-01T11:46:23Z"
    uid: cc20940d-200f-4baa-9f01-a63de9cb8cd2
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"81b637d8fcd2","dueTime":"d95948ca0dae","title":"7c6de05ce5a0"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-06-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY","missing":true}'
    creationTimestamp: "2027-01-01T11:46:23Z"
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
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:23Z"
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
      time: "2027-01-01T11:46:25Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:25Z"
    name: imported-removed
    namespace: released
    uid: 3682fea2-a1c0-4930-9195-580b5b022391
  spec:
    assignee: bob
    dueTime: "2090-06-15T07:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    state: Cancelled
    title: Imported removed
  status:
    assignee: bob
    cancelledDueTime: "2090-06-15T07:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:25Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2090-06-15T07:00:00Z"
        recordedTime: "2027-01-01T11:46:25Z"
        type: Cancelled
      observed:
        dueTime: "2090-06-15T07:00:00Z"
      startTime: "2027-01-01T11:46:23Z"
    observedGeneration: 2
    phase: Cancelled
    reminderDueTime: "2090-06-15T07:00:00Z"
    transitionTime: "2027-01-01T11:46:25Z"
    uid: 3682fea2-a1c0-4930-9195-580b5b022391
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"fdee430d40bd","dueTime":"c6fd8417ec6c","title":"4c0b980b93ec"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-09-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-01T11:46:23Z"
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
          f:assignee: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:23Z"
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
      time: "2027-01-01T11:46:24Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:24Z"
    name: imported-renewed
    namespace: released
    uid: df14901f-7839-4ef3-b7e1-82c7e5d6eb48
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2020-09-15T07:00:00Z"
      time: "2027-01-01T11:46:24Z"
    dueTime: "2020-09-15T07:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    rescheduled:
      dueTime: "2090-09-15T07:00:00Z"
      replaces: "2020-09-15T07:00:00Z"
      time: "2027-01-01T11:46:24Z"
    state: Completed
    title: Imported renewed
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:24Z"
      message: due at 2090-09-15T07:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:24Z"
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
        recordedTime: "2027-01-01T11:46:24Z"
        time: "2027-01-01T11:46:24Z"
        type: Completed
      - dueTime: "2020-09-15T07:00:00Z"
        newDueTime: "2090-09-15T07:00:00Z"
        recordedTime: "2027-01-01T11:46:24Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2020-09-15T07:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:24Z"
        transition: Overdue
      observed:
        dueTime: "2090-09-15T07:00:00Z"
        recorded:
        - sha256:e5a6db6b18b3596a
      startTime: "2027-01-01T11:46:23Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:df14901f-7839-4ef3-b7e1-82c7e5d6eb48:status:Overdue:1:plain
      occurrence: 1
      outboxName: imported-renewed-overdue-1-2776213d
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:46:23Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:23Z"
    overdueTime: "2020-09-15T07:00:00Z"
    phase: Open
    previousDueTime: "2020-09-15T07:00:00Z"
    reminderDueTime: "2090-09-15T07:00:00Z"
    reminderPreviousDueTime: "2020-09-15T07:00:00Z"
    reminderStartTime: "2027-01-01T11:46:24Z"
    rescheduledDueTime: "2090-09-15T07:00:00Z"
    transitionTime: "2027-01-01T11:46:24Z"
    uid: df14901f-7839-4ef3-b7e1-82c7e5d6eb48
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"fdee430d40bd","dueTime":"bca1b45c2695","title":"50a05c94f65f"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-04-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2027-01-01T11:46:23Z"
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
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:23Z"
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
      time: "2027-01-01T11:46:24Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:24Z"
    name: imported-rescheduled
    namespace: released
    uid: a4940c48-5451-4dc4-96a7-b69016846d09
  spec:
    assignee: ada
    dueTime: "2090-04-15T07:00:00Z"
    lastAction:
      by: admin
      dueTime: "2090-04-30T07:00:00Z"
      time: "2027-01-01T11:46:24Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    rescheduled:
      dueTime: "2090-04-30T07:00:00Z"
      replaces: "2090-04-15T07:00:00Z"
      time: "2027-01-01T11:46:24Z"
    state: Active
    title: Imported rescheduled
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: due at 2090-04-30T07:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:23Z"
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
        recordedTime: "2027-01-01T11:46:24Z"
        time: "2027-01-01T11:46:24Z"
        type: Rescheduled
      observed:
        dueTime: "2090-04-30T07:00:00Z"
        recorded:
        - sha256:3a2c56faa81b42ff
      startTime: "2027-01-01T11:46:23Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2090-04-30T07:00:00Z"
    reminderPreviousDueTime: "2090-04-15T07:00:00Z"
    reminderStartTime: "2027-01-01T11:46:24Z"
    rescheduledDueTime: "2090-04-30T07:00:00Z"
    transitionTime: "2027-01-01T11:46:23Z"
    uid: a4940c48-5451-4dc4-96a7-b69016846d09
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"title":"0dd2f1a2236d"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"timeZone":"Europe/Berlin"}'
    creationTimestamp: "2027-01-01T11:46:23Z"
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
      time: "2027-01-01T11:46:23Z"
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
      time: "2027-01-01T11:46:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:23Z"
    name: imported-undated
    namespace: released
    uid: 398ced24-1e9f-4f7c-b7c0-dfe4a65c892c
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
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: the item has no dueTime
      observedGeneration: 1
      reason: NoDueTime
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:23Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      startTime: "2027-01-01T11:46:23Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-01T11:46:23Z"
    uid: 398ced24-1e9f-4f7c-b7c0-dfe4a65c892c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:37Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:37Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:38Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:38Z"
    name: incident-acknowledged
    namespace: released
    uid: 2c523808-29a8-4106-bf0c-fe666e5f3ec2
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-01T11:45:38Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-01T11:46:38Z"
      uid: 2c523808-29a8-4106-bf0c-fe666e5f3ec2
    dueTime: "2027-01-01T11:45:38Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do incident-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:37Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:37Z"
      message: due at 2027-01-01T11:45:38Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:37Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-01T11:46:38Z"
      message: acknowledged by admin
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:45:38Z"
        recordedTime: "2027-01-01T11:46:38Z"
        time: "2027-01-01T11:46:38Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2027-01-01T11:45:38Z"
        providerName: pager
        result: Sent
        time: "2027-01-01T11:46:37Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:38Z"
        recorded:
        - sha256:57eb262a2a480c28
      startTime: "2027-01-01T11:46:37Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:2c523808-29a8-4106-bf0c-fe666e5f3ec2:status:Overdue:1:pager
      incidentKey: work-item:2c523808-29a8-4106-bf0c-fe666e5f3ec2:status:Overdue:1:pager
      occurrence: 1
      outboxName: incident-acknowledged-overdue-1-b49aefb6
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-01T11:46:37Z"
    - acknowledges: incident-acknowledged-overdue-1-b49aefb6
      deadline: 1
      idempotencyKey: work-item:2c523808-29a8-4106-bf0c-fe666e5f3ec2:status:Acknowledged-1:1:pager
      occurrence: 1
      outboxName: incident-acknowledged-acknowledged-1-1-2535ce59
      phase: Sent
      providerName: pager
      transition: Acknowledged
      transitionTime: "2027-01-01T11:46:38Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:37Z"
    overdueTime: "2027-01-01T11:45:38Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:37Z"
    uid: 2c523808-29a8-4106-bf0c-fe666e5f3ec2
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:38Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:38Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:38Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:39Z"
    name: incident-resolved
    namespace: released
    uid: 7c99bc07-58e7-4b34-8964-6029ba26f989
  spec:
    completion:
      by: admin
      dueTime: "2027-01-01T11:45:39Z"
      time: "2027-01-01T11:46:38Z"
    dueTime: "2027-01-01T11:45:39Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Completed
    title: Do incident-resolved
  status:
    completedDueTime: "2027-01-01T11:45:39Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:38Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:38Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:38Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:45:39Z"
        recordedTime: "2027-01-01T11:46:38Z"
        time: "2027-01-01T11:46:38Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-01T11:45:39Z"
        providerName: pager
        result: Sent
        time: "2027-01-01T11:46:38Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:39Z"
        recorded:
        - sha256:770c1b3d2d67eb95
      startTime: "2027-01-01T11:46:38Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:7c99bc07-58e7-4b34-8964-6029ba26f989:status:Overdue:1:pager
      incidentKey: work-item:7c99bc07-58e7-4b34-8964-6029ba26f989:status:Overdue:1:pager
      occurrence: 1
      outboxName: incident-resolved-overdue-1-ecdafab2
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-01T11:46:38Z"
    - cleared:
        outboxName: incident-resolved-overdue-1-ecdafab2
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:7c99bc07-58e7-4b34-8964-6029ba26f989:status:Cleared-1:1:pager
      occurrence: 1
      outboxName: incident-resolved-cleared-1-1-d29e2d4d
      phase: Sent
      providerName: pager
      transition: Cleared
      transitionTime: "2027-01-01T11:46:38Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:38Z"
    overdueTime: "2027-01-01T11:45:39Z"
    phase: Completed
    transitionTime: "2027-01-01T11:46:38Z"
    uid: 7c99bc07-58e7-4b34-8964-6029ba26f989
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:53Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:53Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:58Z"
    name: marked
    namespace: released
    uid: 334e6a4b-647d-4620-8c88-088576ebe3ed
  spec:
    dueTime: "2027-01-01T11:46:54Z"
    notify:
    - providerName: rejecting
    priority: Normal
    state: Active
    title: Do marked
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:53Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:53Z"
      message: due at 2027-01-01T11:46:54Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:58Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:46:54Z"
        providerName: rejecting
        reason: Refused
        result: DeadLettered
        time: "2027-01-01T11:47:58Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:46:54Z"
        providerName: rejecting
        reason: MarkedSent
        result: Sent
        time: "2027-01-01T11:47:58Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:46:54Z"
      startTime: "2027-01-01T11:47:53Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:334e6a4b-647d-4620-8c88-088576ebe3ed:status:Overdue:1:rejecting
      occurrence: 1
      outboxName: marked-overdue-1-da432117
      phase: Sent
      providerName: rejecting
      reason: MarkedSent
      transition: Overdue
      transitionTime: "2027-01-01T11:47:53Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:53Z"
    overdueTime: "2027-01-01T11:46:54Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:53Z"
    uid: 334e6a4b-647d-4620-8c88-088576ebe3ed
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"fields":{"spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"28daa592ac10"}}'
    creationTimestamp: "2027-01-01T11:45:27Z"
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
      time: "2027-01-01T11:45:27Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:27Z"
    name: missed-20270101t1145
    namespace: released
    uid: acc4d79d-a693-4e3b-8467-5c03f6f3b8bd
  spec:
    dueTime: "2027-01-01T11:45:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: due at 2027-01-01T11:45:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:45:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:27Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:00Z"
      startTime: "2027-01-01T11:45:27Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:acc4d79d-a693-4e3b-8467-5c03f6f3b8bd:status:Overdue:1:plain
      occurrence: 1
      outboxName: missed-20270101t1145-overdue-1-66ce6e55
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:27Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:27Z"
    overdueTime: "2027-01-01T11:45:00Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:45:27Z"
    uid: acc4d79d-a693-4e3b-8467-5c03f6f3b8bd
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:47Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:47Z"
    name: open
    namespace: released
    uid: b2253d25-4d8b-4170-8178-998bdb422c30
  spec:
    dueTime: "2027-01-01T12:45:48Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do open
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: due at 2027-01-01T12:45:48Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T12:45:48Z"
      startTime: "2027-01-01T11:45:47Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-01T11:45:47Z"
    uid: b2253d25-4d8b-4170-8178-998bdb422c30
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:47Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:47Z"
    name: overdue
    namespace: released
    uid: 8b673073-1f5e-4841-8c84-71a217151723
  spec:
    dueTime: "2027-01-01T11:44:48Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do overdue
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: due at 2027-01-01T11:44:48Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: accepting
        result: Sent
        time: "2027-01-01T11:45:47Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:47Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:44:48Z"
      startTime: "2027-01-01T11:45:47Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:8b673073-1f5e-4841-8c84-71a217151723:status:Overdue:1:accepting
      occurrence: 1
      outboxName: overdue-overdue-1-340c3c2d
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-01T11:45:47Z"
    - deadline: 1
      idempotencyKey: work-item:8b673073-1f5e-4841-8c84-71a217151723:status:Overdue:1:plain
      occurrence: 1
      outboxName: overdue-overdue-1-26c9b3e9
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:47Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:47Z"
    overdueTime: "2027-01-01T11:44:48Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    uid: 8b673073-1f5e-4841-8c84-71a217151723
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:52Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:52Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:45:53Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:58Z"
    name: plugin-ack-expired
    namespace: released
    uid: f29a6736-c71c-4214-974f-0674bd653b4f
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-01T11:44:53Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-01T11:45:53Z"
      uid: f29a6736-c71c-4214-974f-0674bd653b4f
      until: "2027-01-01T11:45:58Z"
    dueTime: "2027-01-01T11:44:53Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do plugin-ack-expired
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:52Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:52Z"
      message: due at 2027-01-01T11:44:53Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:58Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:44:53Z"
        recordedTime: "2027-01-01T11:45:53Z"
        time: "2027-01-01T11:45:53Z"
        type: Acknowledged
        until: "2027-01-01T11:45:58Z"
      deliveries:
      - dueTime: "2027-01-01T11:44:53Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:52Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:44:53Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:58Z"
        transition: Repeated
      observed:
        dueTime: "2027-01-01T11:44:53Z"
        recorded:
        - sha256:45849336a1c7dfdf
      startTime: "2027-01-01T11:45:52Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:f29a6736-c71c-4214-974f-0674bd653b4f:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-ack-expired-overdue-1-3749edc4
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:52Z"
    - cause: AcknowledgementEnded
      deadline: 1
      idempotencyKey: work-item:f29a6736-c71c-4214-974f-0674bd653b4f:status:Repeated-1:1:plain
      occurrence: 1
      outboxName: plugin-ack-expired-repeated-1-1-12e21f8b
      phase: Sent
      providerName: plain
      transition: Repeated
      transitionTime: "2027-01-01T11:45:58Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:52Z"
    overdueTime: "2027-01-01T11:44:53Z"
    phase: Overdue
    repeatTime: "2027-01-01T11:45:58Z"
    transitionTime: "2027-01-01T11:45:52Z"
    uid: f29a6736-c71c-4214-974f-0674bd653b4f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:52Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:52Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:45:52Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:52Z"
    name: plugin-acknowledged
    namespace: released
    uid: 33fa1e8c-52b6-4a8a-a37d-50a906dad677
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-01T11:44:53Z"
      note: Waiting for the CA
      occurrence: 1
      phase: Overdue
      time: "2027-01-01T11:45:52Z"
      uid: 33fa1e8c-52b6-4a8a-a37d-50a906dad677
      until: "2027-01-01T15:45:52Z"
    dueTime: "2027-01-01T11:44:53Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do plugin-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:52Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:52Z"
      message: due at 2027-01-01T11:44:53Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:52Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-01T11:45:52Z"
      message: acknowledged by admin until 2027-01-01T15:45:52Z
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:44:53Z"
        note: Waiting for the CA
        recordedTime: "2027-01-01T11:45:52Z"
        time: "2027-01-01T11:45:52Z"
        type: Acknowledged
        until: "2027-01-01T15:45:52Z"
      deliveries:
      - dueTime: "2027-01-01T11:44:53Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:52Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:44:53Z"
        recorded:
        - sha256:deb5da782e573215
      startTime: "2027-01-01T11:45:52Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:33fa1e8c-52b6-4a8a-a37d-50a906dad677:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-acknowledged-overdue-1-124c79a5
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:52Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:52Z"
    overdueTime: "2027-01-01T11:44:53Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:45:52Z"
    uid: 33fa1e8c-52b6-4a8a-a37d-50a906dad677
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:51Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:51Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:45:52Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:52Z"
    name: plugin-cancelled
    namespace: released
    uid: ddd7a13e-c775-44c5-807a-3fb2504452e6
  spec:
    dueTime: "2027-01-01T11:44:52Z"
    lastAction:
      by: admin
      dueTime: "2027-01-01T11:44:52Z"
      time: "2027-01-01T11:45:52Z"
      type: Cancelled
    notify:
    - providerName: plain
    priority: Normal
    state: Cancelled
    title: Do plugin-cancelled
  status:
    cancelledDueTime: "2027-01-01T11:44:52Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:52Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:44:52Z"
        recordedTime: "2027-01-01T11:45:52Z"
        time: "2027-01-01T11:45:52Z"
        type: Cancelled
      deliveries:
      - dueTime: "2027-01-01T11:44:52Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:51Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:44:52Z"
        recorded:
        - sha256:8e5670289338cfa4
      startTime: "2027-01-01T11:45:51Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ddd7a13e-c775-44c5-807a-3fb2504452e6:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-cancelled-overdue-1-c870df3c
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:51Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:51Z"
    overdueTime: "2027-01-01T11:44:52Z"
    phase: Cancelled
    transitionTime: "2027-01-01T11:45:52Z"
    uid: ddd7a13e-c775-44c5-807a-3fb2504452e6
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:53Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:53Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:45:54Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:54Z"
    name: plugin-completed
    namespace: released
    uid: 6cd9c9c7-5950-4dbb-8bc6-6a62d491d1a1
  spec:
    completion:
      by: admin
      dueTime: "2027-01-01T11:44:54Z"
      note: Serial 4711
      time: "2027-01-01T11:45:54Z"
    dueTime: "2027-01-01T11:44:54Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do plugin-completed
  status:
    completedDueTime: "2027-01-01T11:44:54Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:53Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:54Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:53Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:44:54Z"
        note: Serial 4711
        recordedTime: "2027-01-01T11:45:54Z"
        time: "2027-01-01T11:45:54Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-01T11:44:54Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:53Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:44:54Z"
        recorded:
        - sha256:725aa9ee20786fa9
      startTime: "2027-01-01T11:45:53Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:6cd9c9c7-5950-4dbb-8bc6-6a62d491d1a1:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-completed-overdue-1-70c3b5ca
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:53Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:53Z"
    overdueTime: "2027-01-01T11:44:54Z"
    phase: Completed
    transitionTime: "2027-01-01T11:45:54Z"
    uid: 6cd9c9c7-5950-4dbb-8bc6-6a62d491d1a1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:54Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:54Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:assignee: {}
          f:lastAction: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:45:55Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:55Z"
    name: plugin-reopened
    namespace: released
    uid: 2a6fca74-d460-4b9b-b685-4bd256b1129b
  spec:
    assignee: bob
    dueTime: "2027-01-03T11:45:55Z"
    lastAction:
      by: admin
      dueTime: "2027-01-03T11:45:55Z"
      time: "2027-01-01T11:45:55Z"
      type: Reopened
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do plugin-reopened
  status:
    assignee: bob
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:54Z"
      message: the status is up to date with the spec
      observedGeneration: 4
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:54Z"
      message: due at 2027-01-03T11:45:55Z
      observedGeneration: 4
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:55Z"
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
        dueTime: "2027-01-03T11:45:55Z"
        previousAssignee: ""
        recordedTime: "2027-01-01T11:45:54Z"
        time: "2027-01-01T11:45:54Z"
        type: Assigned
      - by: admin
        dueTime: "2027-01-03T11:45:55Z"
        note: Too early
        recordedTime: "2027-01-01T11:45:55Z"
        time: "2027-01-01T11:45:55Z"
        type: Completed
      - by: admin
        dueTime: "2027-01-03T11:45:55Z"
        recordedTime: "2027-01-01T11:45:55Z"
        time: "2027-01-01T11:45:55Z"
        type: Reopened
      observed:
        dueTime: "2027-01-03T11:45:55Z"
        recorded:
        - sha256:c2dcd442b34b1b9e
      startTime: "2027-01-01T11:45:54Z"
    observedGeneration: 4
    phase: Open
    transitionTime: "2027-01-01T11:45:55Z"
    uid: 2a6fca74-d460-4b9b-b685-4bd256b1129b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:53Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:53Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:45:53Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:53Z"
    name: plugin-snoozed
    namespace: released
    uid: a597f190-5b1e-45eb-b055-ef127e6e35a3
  spec:
    dueTime: "2027-01-01T11:44:54Z"
    lastAction:
      by: admin
      dueTime: "2027-01-01T11:44:54Z"
      time: "2027-01-01T11:45:53Z"
      type: Snoozed
      until: "2027-01-02T11:45:53Z"
    notify:
    - providerName: plain
    priority: Normal
    snoozedUntil: "2027-01-02T11:45:53Z"
    state: Active
    title: Do plugin-snoozed
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:53Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:53Z"
      message: due at 2027-01-01T11:44:54Z, snoozed until 2027-01-02T11:45:53Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:53Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:44:54Z"
        recordedTime: "2027-01-01T11:45:53Z"
        time: "2027-01-01T11:45:53Z"
        type: Snoozed
        until: "2027-01-02T11:45:53Z"
      deliveries:
      - dueTime: "2027-01-01T11:44:54Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:53Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:44:54Z"
        recorded:
        - sha256:c01913fd5112e29e
        snoozedUntil: "2027-01-02T11:45:53Z"
      startTime: "2027-01-01T11:45:53Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:a597f190-5b1e-45eb-b055-ef127e6e35a3:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-snoozed-overdue-1-b3e26c48
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:53Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:53Z"
    overdueTime: "2027-01-01T11:44:54Z"
    phase: Open
    transitionTime: "2027-01-01T11:45:53Z"
    uid: a597f190-5b1e-45eb-b055-ef127e6e35a3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:51Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:51Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:51Z"
    name: reminded
    namespace: released
    uid: d5372399-0cea-422b-a257-bfeebfa813df
  spec:
    dueTime: "2027-01-03T11:45:52Z"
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
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: due at 2027-01-03T11:45:52Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-03T11:45:52Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:51Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-03T11:45:52Z"
      startTime: "2027-01-01T11:45:51Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:d5372399-0cea-422b-a257-bfeebfa813df:status:Reminder-604800-1798976752:1:plain
      occurrence: 1
      outboxName: reminded-reminder-604800-1798976752-1-ac929b65
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-01T11:45:51Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-03T11:45:52Z"
    transitionTime: "2027-01-01T11:45:51Z"
    uid: d5372399-0cea-422b-a257-bfeebfa813df
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:07Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:07Z"
    name: renewed
    namespace: released
    uid: 63c9d0c5-94f6-4309-a5a9-49c5fa9bdff3
  spec:
    completion:
      by: admin
      dueTime: "2026-12-29T11:46:08Z"
      time: "2027-01-01T11:46:07Z"
    dueTime: "2026-12-29T11:46:08Z"
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2028-01-01T11:46:08Z"
      replaces: "2026-12-29T11:46:08Z"
      time: "2027-01-01T11:46:07Z"
    state: Completed
    title: Do renewed
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:07Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:07Z"
      message: due at 2028-01-01T11:46:08Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:07Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2026-12-29T11:46:08Z"
        recordedTime: "2027-01-01T11:46:07Z"
        time: "2027-01-01T11:46:07Z"
        type: Completed
      - dueTime: "2026-12-29T11:46:08Z"
        newDueTime: "2028-01-01T11:46:08Z"
        recordedTime: "2027-01-01T11:46:07Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-29T11:46:08Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:07Z"
        transition: Overdue
      observed:
        dueTime: "2028-01-01T11:46:08Z"
        recorded:
        - sha256:016a336e5d7a31ba
      startTime: "2027-01-01T11:46:07Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:63c9d0c5-94f6-4309-a5a9-49c5fa9bdff3:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-overdue-1-dc1a5a09
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:46:07Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:07Z"
    overdueTime: "2026-12-29T11:46:08Z"
    phase: Open
    previousDueTime: "2026-12-29T11:46:08Z"
    rescheduledDueTime: "2028-01-01T11:46:08Z"
    transitionTime: "2027-01-01T11:46:07Z"
    uid: 63c9d0c5-94f6-4309-a5a9-49c5fa9bdff3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:07Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:07Z"
    name: renewed-by-interval
    namespace: released
    uid: 0b25ffb8-474b-49df-bf01-84ef8001c3d5
  spec:
    completion:
      by: admin
      dueTime: "2026-12-29T11:46:08Z"
      time: "2027-01-01T11:46:07Z"
    dueTime: "2026-12-29T11:46:08Z"
    notify:
    - providerName: plain
    priority: Normal
    renewal:
      every: 1y
    rescheduled:
      dueTime: "2027-12-29T11:46:08Z"
      replaces: "2026-12-29T11:46:08Z"
      time: "2027-01-01T11:46:07Z"
    state: Completed
    title: Do renewed-by-interval
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:07Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:07Z"
      message: due at 2027-12-29T11:46:08Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:07Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2026-12-29T11:46:08Z"
        recordedTime: "2027-01-01T11:46:07Z"
        time: "2027-01-01T11:46:07Z"
        type: Completed
      - dueTime: "2026-12-29T11:46:08Z"
        newDueTime: "2027-12-29T11:46:08Z"
        recordedTime: "2027-01-01T11:46:07Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-29T11:46:08Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:07Z"
        transition: Overdue
      observed:
        dueTime: "2027-12-29T11:46:08Z"
        recorded:
        - sha256:016a336e5d7a31ba
      startTime: "2027-01-01T11:46:07Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:0b25ffb8-474b-49df-bf01-84ef8001c3d5:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-by-interval-overdue-1-8f76842f
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:46:07Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:07Z"
    overdueTime: "2026-12-29T11:46:08Z"
    phase: Open
    previousDueTime: "2026-12-29T11:46:08Z"
    rescheduledDueTime: "2027-12-29T11:46:08Z"
    transitionTime: "2027-01-01T11:46:07Z"
    uid: 0b25ffb8-474b-49df-bf01-84ef8001c3d5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:08Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:09Z"
    name: renewed-misleading
    namespace: released
    uid: 6658081a-7797-4cfa-a47d-3296f44f7dbf
  spec:
    completion:
      by: admin
      dueTime: "2026-12-29T11:46:09Z"
      time: "2027-01-01T11:46:09Z"
    dueTime: "2026-12-29T10:46:09Z"
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2028-01-01T11:46:09Z"
      replaces: "2026-12-29T11:46:09Z"
      time: "2027-01-01T11:46:09Z"
    state: Completed
    title: Do renewed-misleading
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:08Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:09Z"
      message: due at 2028-01-01T11:46:09Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:09Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-01T11:46:09Z"
      message: spec.dueTime 2026-12-29T10:46:09Z is not after the last completed due
        time, so the item stays due at 2028-01-01T11:46:09Z; update its manifest or
        spreadsheet
      observedGeneration: 3
      reason: DueTimeCompleted
      status: "True"
      type: Misleading
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2026-12-29T11:46:09Z"
        recordedTime: "2027-01-01T11:46:09Z"
        time: "2027-01-01T11:46:09Z"
        type: Completed
      - dueTime: "2026-12-29T11:46:09Z"
        newDueTime: "2028-01-01T11:46:09Z"
        recordedTime: "2027-01-01T11:46:09Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-29T11:46:09Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:09Z"
        transition: Overdue
      observed:
        dueTime: "2028-01-01T11:46:09Z"
        recorded:
        - sha256:a7c96f757106e8b8
      startTime: "2027-01-01T11:46:08Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:6658081a-7797-4cfa-a47d-3296f44f7dbf:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-misleading-overdue-1-826bdac0
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:46:08Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:08Z"
    overdueTime: "2026-12-29T11:46:09Z"
    overriddenReschedule:
      dueTime: "2028-01-01T11:46:09Z"
      replaces: "2026-12-29T11:46:09Z"
      time: "2027-01-01T11:46:09Z"
    phase: Open
    previousDueTime: "2026-12-29T11:46:09Z"
    rescheduledDueTime: "2028-01-01T11:46:09Z"
    transitionTime: "2027-01-01T11:46:09Z"
    uid: 6658081a-7797-4cfa-a47d-3296f44f7dbf
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:07Z"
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
      time: "2027-01-01T11:46:08Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:09Z"
    name: renewed-overridden
    namespace: released
    uid: 0310d3f8-48ec-4b20-bd0d-71b79c2e399f
  spec:
    completion:
      by: admin
      dueTime: "2026-12-29T11:46:08Z"
      time: "2027-01-01T11:46:08Z"
    dueTime: "2027-07-17T11:46:08Z"
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2028-01-01T11:46:08Z"
      replaces: "2026-12-29T11:46:08Z"
      time: "2027-01-01T11:46:08Z"
    state: Completed
    title: Do renewed-overridden
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:07Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:08Z"
      message: due at 2027-07-17T11:46:08Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:08Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-01T11:46:09Z"
      message: a change of spec.dueTime has dropped the due time 2028-01-01T11:46:08Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule renewed-overridden --to 2028-01-01T11:46:08Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 3
      reason: DueTimeChanged
      status: "True"
      type: DueTimeDropped
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2026-12-29T11:46:08Z"
        recordedTime: "2027-01-01T11:46:08Z"
        time: "2027-01-01T11:46:08Z"
        type: Completed
      - dueTime: "2026-12-29T11:46:08Z"
        newDueTime: "2028-01-01T11:46:08Z"
        recordedTime: "2027-01-01T11:46:08Z"
        type: Rescheduled
      - dueTime: "2028-01-01T11:46:08Z"
        newDueTime: "2027-07-17T11:46:08Z"
        recordedTime: "2027-01-01T11:46:09Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-29T11:46:08Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:08Z"
        transition: Overdue
      observed:
        dueTime: "2027-07-17T11:46:08Z"
        recorded:
        - sha256:f35701548677abbf
      startTime: "2027-01-01T11:46:07Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:0310d3f8-48ec-4b20-bd0d-71b79c2e399f:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-overridden-overdue-1-7411cfbe
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:46:07Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:07Z"
    overdueTime: "2026-12-29T11:46:08Z"
    overriddenReschedule:
      dueTime: "2028-01-01T11:46:08Z"
      replaces: "2026-12-29T11:46:08Z"
      time: "2027-01-01T11:46:08Z"
    phase: Open
    previousDueTime: "2026-12-29T11:46:08Z"
    transitionTime: "2027-01-01T11:46:08Z"
    uid: 0310d3f8-48ec-4b20-bd0d-71b79c2e399f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:08Z"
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
      time: "2027-01-01T11:46:08Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:09Z"
    name: renewed-overridden-overdue
    namespace: released
    uid: 9f5c0bc0-763d-4ab3-a6cf-7df47cb39306
  spec:
    completion:
      by: admin
      dueTime: "2026-12-29T11:46:09Z"
      time: "2027-01-01T11:46:08Z"
    dueTime: "2026-12-29T12:46:09Z"
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2028-01-01T11:46:09Z"
      replaces: "2026-12-29T11:46:09Z"
      time: "2027-01-01T11:46:08Z"
    state: Completed
    title: Do renewed-overridden-overdue
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:08Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:09Z"
      message: due at 2026-12-29T12:46:09Z
      observedGeneration: 3
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:09Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-01T11:46:09Z"
      message: a change of spec.dueTime has dropped the due time 2028-01-01T11:46:09Z
        that a user set, so that time sends no notification; to set the next due time
        again, run `kubectl workitem -n released complete renewed-overridden-overdue
        --next 2028-01-01T11:46:09Z`; to confirm the current due time instead, reschedule
        the item to that time
      observedGeneration: 3
      reason: DueTimeChanged
      status: "True"
      type: DueTimeDropped
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2026-12-29T11:46:09Z"
        recordedTime: "2027-01-01T11:46:08Z"
        time: "2027-01-01T11:46:08Z"
        type: Completed
      - dueTime: "2026-12-29T11:46:09Z"
        newDueTime: "2028-01-01T11:46:09Z"
        recordedTime: "2027-01-01T11:46:08Z"
        type: Rescheduled
      - dueTime: "2028-01-01T11:46:09Z"
        newDueTime: "2026-12-29T12:46:09Z"
        recordedTime: "2027-01-01T11:46:09Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-29T11:46:09Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:08Z"
        transition: Overdue
      - dueTime: "2026-12-29T12:46:09Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:09Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-29T12:46:09Z"
        recorded:
        - sha256:c57f7ec1835a0846
      startTime: "2027-01-01T11:46:08Z"
    notifications:
    - deadline: 2
      idempotencyKey: work-item:9f5c0bc0-763d-4ab3-a6cf-7df47cb39306:status:Overdue:2:plain
      occurrence: 2
      outboxName: renewed-overridden-overdue-overdue-2-4663aa34
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:46:09Z"
    notifyOccurrence: 2
    observedGeneration: 3
    occurrence: 2
    occurrenceTime: "2027-01-01T11:46:09Z"
    overdueTime: "2026-12-29T12:46:09Z"
    overriddenReschedule:
      dueTime: "2028-01-01T11:46:09Z"
      replaces: "2026-12-29T11:46:09Z"
      time: "2027-01-01T11:46:08Z"
    phase: Overdue
    previousDueTime: "2026-12-29T11:46:09Z"
    transitionTime: "2027-01-01T11:46:09Z"
    uid: 9f5c0bc0-763d-4ab3-a6cf-7df47cb39306
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:49Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:49Z"
    name: reopened
    namespace: released
    uid: 22e8a36b-eb4f-4f21-9e64-e33025e689c1
  spec:
    dueTime: "2027-01-01T12:45:50Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do reopened
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:49Z"
      message: due at 2027-01-01T12:45:50Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - dueTime: "2027-01-01T11:44:48Z"
        recordedTime: "2027-01-01T11:45:49Z"
        type: Completed
      - dueTime: "2027-01-01T11:44:48Z"
        newDueTime: "2027-01-01T12:45:50Z"
        recordedTime: "2027-01-01T11:45:49Z"
        type: Rescheduled
      - dueTime: "2027-01-01T12:45:50Z"
        recordedTime: "2027-01-01T11:45:49Z"
        type: Reopened
      deliveries:
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: accepting
        result: Sent
        time: "2027-01-01T11:45:48Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:48Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T12:45:50Z"
      startTime: "2027-01-01T11:45:47Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:22e8a36b-eb4f-4f21-9e64-e33025e689c1:status:Overdue:1:accepting
      occurrence: 1
      outboxName: reopened-overdue-1-bcc2add8
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-01T11:45:47Z"
    - deadline: 1
      idempotencyKey: work-item:22e8a36b-eb4f-4f21-9e64-e33025e689c1:status:Overdue:1:plain
      occurrence: 1
      outboxName: reopened-overdue-1-3bb75966
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:47Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:47Z"
    overdueTime: "2027-01-01T11:44:48Z"
    phase: Open
    previousDueTime: "2027-01-01T11:44:48Z"
    transitionTime: "2027-01-01T11:45:49Z"
    uid: 22e8a36b-eb4f-4f21-9e64-e33025e689c1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:51Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:51Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:07Z"
    name: repeated
    namespace: released
    uid: 6582ca11-befd-4606-9564-2f0f7ccb3744
  spec:
    dueTime: "2026-12-31T11:46:07Z"
    notify:
    - providerName: plain
    priority: Normal
    repeatEvery: 1d
    state: Active
    title: Do repeated
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: due at 2026-12-31T11:46:07Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:07Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2026-12-31T11:46:07Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:51Z"
        transition: Overdue
      - dueTime: "2026-12-31T11:46:07Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:07Z"
        transition: Repeated
      observed:
        dueTime: "2026-12-31T11:46:07Z"
      startTime: "2027-01-01T11:45:51Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:6582ca11-befd-4606-9564-2f0f7ccb3744:status:Overdue:1:plain
      occurrence: 1
      outboxName: repeated-overdue-1-6550fe7d
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:51Z"
    - deadline: 1
      idempotencyKey: work-item:6582ca11-befd-4606-9564-2f0f7ccb3744:status:Repeated-1:1:plain
      occurrence: 1
      outboxName: repeated-repeated-1-1-78d6f265
      phase: Sent
      providerName: plain
      transition: Repeated
      transitionTime: "2027-01-01T11:46:07Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:51Z"
    overdueTime: "2026-12-31T11:46:07Z"
    phase: Overdue
    repeatTime: "2027-01-01T11:46:07Z"
    transitionTime: "2027-01-01T11:45:51Z"
    uid: 6582ca11-befd-4606-9564-2f0f7ccb3744
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:09Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:10Z"
    name: rescheduled
    namespace: released
    uid: 3c70e426-e7a0-4f0a-a2c8-27070de46a36
  spec:
    dueTime: "2027-01-01T11:45:10Z"
    lastAction:
      by: admin
      dueTime: "2027-01-31T11:45:10Z"
      time: "2027-01-01T11:46:10Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2027-01-31T11:45:10Z"
      replaces: "2027-01-01T11:45:10Z"
      time: "2027-01-01T11:46:10Z"
    state: Active
    title: Do rescheduled
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:09Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:10Z"
      message: due at 2027-01-31T11:45:10Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:09Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:45:10Z"
        newDueTime: "2027-01-31T11:45:10Z"
        recordedTime: "2027-01-01T11:46:10Z"
        time: "2027-01-01T11:46:10Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-01T11:45:10Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:09Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-31T11:45:10Z"
        recorded:
        - sha256:dfcbb60233477826
      startTime: "2027-01-01T11:46:09Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:3c70e426-e7a0-4f0a-a2c8-27070de46a36:status:Overdue:1:plain
      occurrence: 1
      outboxName: rescheduled-overdue-1-1cb309a1
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:46:09Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:09Z"
    overdueTime: "2027-01-01T11:45:10Z"
    phase: Open
    rescheduledDueTime: "2027-01-31T11:45:10Z"
    transitionTime: "2027-01-01T11:46:10Z"
    uid: 3c70e426-e7a0-4f0a-a2c8-27070de46a36
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:12Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:22Z"
    name: rescheduled-overdue
    namespace: released
    uid: 2b8026f4-0c94-4791-80a9-725a76c350b8
  spec:
    dueTime: "2027-03-02T11:46:13Z"
    lastAction:
      by: admin
      dueTime: "2027-01-01T11:46:22Z"
      time: "2027-01-01T11:46:12Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2027-01-01T11:46:22Z"
      replaces: "2027-03-02T11:46:13Z"
      time: "2027-01-01T11:46:12Z"
    state: Active
    title: Do rescheduled-overdue
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:12Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:22Z"
      message: due at 2027-01-01T11:46:22Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:22Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-03-02T11:46:13Z"
        newDueTime: "2027-01-01T11:46:22Z"
        recordedTime: "2027-01-01T11:46:12Z"
        time: "2027-01-01T11:46:12Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-01T11:46:22Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:22Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:46:22Z"
        recorded:
        - sha256:bdf84fc83e60fb0a
      startTime: "2027-01-01T11:46:12Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:2b8026f4-0c94-4791-80a9-725a76c350b8:status:Overdue:1:plain
      occurrence: 1
      outboxName: rescheduled-overdue-overdue-1-12b1d98d
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:46:22Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:22Z"
    overdueTime: "2027-01-01T11:46:22Z"
    phase: Overdue
    rescheduledDueTime: "2027-01-01T11:46:22Z"
    transitionTime: "2027-01-01T11:46:22Z"
    uid: 2b8026f4-0c94-4791-80a9-725a76c350b8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:10Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:11Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:11Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:11Z"
    name: rescheduled-overridden
    namespace: released
    uid: 4dcccebe-e3d4-499a-babd-94f7b38c8f33
  spec:
    dueTime: "2027-03-03T11:46:11Z"
    lastAction:
      by: admin
      dueTime: "2027-01-31T11:46:11Z"
      time: "2027-01-01T11:46:11Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    rescheduled:
      dueTime: "2027-01-31T11:46:11Z"
      replaces: "2027-03-02T11:46:11Z"
      time: "2027-01-01T11:46:11Z"
    state: Active
    title: Do rescheduled-overridden
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:10Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:10Z"
      message: due at 2027-03-03T11:46:11Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:10Z"
      message: no notification is due yet
      observedGeneration: 3
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-01T11:46:11Z"
      message: a change of spec.dueTime has dropped the due time 2027-01-31T11:46:11Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule rescheduled-overridden --to 2027-01-31T11:46:11Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 3
      reason: DueTimeChanged
      status: "True"
      type: DueTimeDropped
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-03-02T11:46:11Z"
        newDueTime: "2027-01-31T11:46:11Z"
        recordedTime: "2027-01-01T11:46:11Z"
        time: "2027-01-01T11:46:11Z"
        type: Rescheduled
      - dueTime: "2027-01-31T11:46:11Z"
        newDueTime: "2027-03-03T11:46:11Z"
        recordedTime: "2027-01-01T11:46:11Z"
        type: Rescheduled
      observed:
        dueTime: "2027-03-03T11:46:11Z"
        recorded:
        - sha256:ebec4fff6c8683f8
      startTime: "2027-01-01T11:46:10Z"
    observedGeneration: 3
    overriddenReschedule:
      dueTime: "2027-01-31T11:46:11Z"
      replaces: "2027-03-02T11:46:11Z"
      time: "2027-01-01T11:46:11Z"
    phase: Open
    reminderDueTime: "2027-03-03T11:46:11Z"
    reminderPreviousDueTime: "2027-01-31T11:46:11Z"
    reminderStartTime: "2027-01-01T11:46:11Z"
    transitionTime: "2027-01-01T11:46:10Z"
    uid: 4dcccebe-e3d4-499a-babd-94f7b38c8f33
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:10Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:11Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:11Z"
    name: rescheduled-reminded
    namespace: released
    uid: 5b5b0f7f-0012-44de-836c-dc4afc90bb8d
  spec:
    dueTime: "2027-03-02T11:46:11Z"
    lastAction:
      by: admin
      dueTime: "2027-01-04T11:46:11Z"
      time: "2027-01-01T11:46:11Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    rescheduled:
      dueTime: "2027-01-04T11:46:11Z"
      replaces: "2027-03-02T11:46:11Z"
      time: "2027-01-01T11:46:11Z"
    state: Active
    title: Do rescheduled-reminded
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:10Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:10Z"
      message: due at 2027-01-04T11:46:11Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:10Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-03-02T11:46:11Z"
        newDueTime: "2027-01-04T11:46:11Z"
        recordedTime: "2027-01-01T11:46:11Z"
        time: "2027-01-01T11:46:11Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-04T11:46:11Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:11Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-04T11:46:11Z"
        recorded:
        - sha256:f18acb0638d4b0d4
      startTime: "2027-01-01T11:46:10Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:5b5b0f7f-0012-44de-836c-dc4afc90bb8d:status:Reminder-604800-1799063171:1:plain
      occurrence: 1
      outboxName: rescheduled-reminded-reminder-604800-1799063171-1-cff51033
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-01T11:46:11Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2027-01-04T11:46:11Z"
    reminderPreviousDueTime: "2027-03-02T11:46:11Z"
    reminderStartTime: "2027-01-01T11:46:11Z"
    rescheduledDueTime: "2027-01-04T11:46:11Z"
    transitionTime: "2027-01-01T11:46:10Z"
    uid: 5b5b0f7f-0012-44de-836c-dc4afc90bb8d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:10Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:12Z"
    name: rescheduled-reverted
    namespace: released
    uid: d67b4107-33dd-4523-9b8a-f46a9770b11c
  spec:
    dueTime: "2027-03-02T11:46:11Z"
    lastAction:
      by: admin
      dueTime: "2027-01-31T11:46:11Z"
      time: "2027-01-01T11:46:12Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    rescheduled:
      dueTime: "2027-01-31T11:46:11Z"
      replaces: "2027-03-02T11:46:11Z"
      time: "2027-01-01T11:46:12Z"
    state: Active
    title: Do rescheduled-reverted
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:10Z"
      message: the status is up to date with the spec
      observedGeneration: 4
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:10Z"
      message: due at 2027-03-02T11:46:11Z
      observedGeneration: 4
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:10Z"
      message: no notification is due yet
      observedGeneration: 4
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-01T11:46:12Z"
      message: a change of spec.dueTime has dropped the due time 2027-01-31T11:46:11Z
        that a user set, so that time sends no notification; to restore it, run `kubectl
        workitem -n released reschedule rescheduled-reverted --to 2027-01-31T11:46:11Z`;
        to confirm the current due time instead, reschedule the item to that time
      observedGeneration: 4
      reason: DueTimeChanged
      status: "True"
      type: DueTimeDropped
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-03-02T11:46:11Z"
        newDueTime: "2027-01-31T11:46:11Z"
        recordedTime: "2027-01-01T11:46:12Z"
        time: "2027-01-01T11:46:12Z"
        type: Rescheduled
      - dueTime: "2027-01-31T11:46:11Z"
        newDueTime: "2027-03-03T11:46:11Z"
        recordedTime: "2027-01-01T11:46:12Z"
        type: Rescheduled
      - dueTime: "2027-03-03T11:46:11Z"
        newDueTime: "2027-03-02T11:46:11Z"
        recordedTime: "2027-01-01T11:46:12Z"
        type: Rescheduled
      observed:
        dueTime: "2027-03-02T11:46:11Z"
        recorded:
        - sha256:514a929eb4373930
      startTime: "2027-01-01T11:46:10Z"
    observedGeneration: 4
    overriddenReschedule:
      dueTime: "2027-01-31T11:46:11Z"
      replaces: "2027-03-02T11:46:11Z"
      time: "2027-01-01T11:46:12Z"
    phase: Open
    reminderDueTime: "2027-03-02T11:46:11Z"
    reminderPreviousDueTime: "2027-03-03T11:46:11Z"
    reminderStartTime: "2027-01-01T11:46:12Z"
    transitionTime: "2027-01-01T11:46:10Z"
    uid: d67b4107-33dd-4523-9b8a-f46a9770b11c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:29Z"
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
      time: "2027-01-01T11:45:29Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:31Z"
    name: restored-acknowledged
    namespace: released
    uid: e042cddb-7fbc-4f0a-b607-577272bc6559
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-01T11:44:29Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-01T11:45:29Z"
      uid: 17d50a85-b161-4938-9589-872f7c2d0ac9
    dueTime: "2027-01-01T11:44:29Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do restored-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:28Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:28Z"
      message: due at 2027-01-01T11:44:29Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:28Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-01T11:45:29Z"
      message: acknowledged by admin
      observedGeneration: 1
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:44:29Z"
        recordedTime: "2027-01-01T11:45:29Z"
        time: "2027-01-01T11:45:29Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2027-01-01T11:44:29Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:28Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:44:29Z"
        recorded:
        - sha256:59d3ccf4bd87ec53
      startTime: "2027-01-01T11:45:28Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:17d50a85-b161-4938-9589-872f7c2d0ac9:status:Overdue:1:plain
      occurrence: 1
      outboxName: restored-acknowledged-overdue-1-53898382
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:28Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:28Z"
    overdueTime: "2027-01-01T11:44:29Z"
    phase: Overdue
    previousUIDs:
    - 17d50a85-b161-4938-9589-872f7c2d0ac9
    transitionTime: "2027-01-01T11:45:28Z"
    uid: e042cddb-7fbc-4f0a-b607-577272bc6559
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:30Z"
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
      time: "2027-01-01T11:45:30Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:32Z"
    name: restored-held
    namespace: released
    uid: 2e5ac36d-8ad8-4385-9fbf-8c517559b1b2
  spec:
    dueTime: "2027-01-01T11:44:30Z"
    notify:
    - providerName: holding
    priority: Normal
    state: Active
    title: Do restored-held
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:29Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:29Z"
      message: due at 2027-01-01T11:44:30Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:29Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:44:30Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2027-01-01T11:45:29Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:44:30Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2027-01-01T11:45:32Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:44:30Z"
      startTime: "2027-01-01T11:45:29Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:2e5ac36d-8ad8-4385-9fbf-8c517559b1b2:status:Overdue:1:holding
      occurrence: 1
      outboxName: restored-held-overdue-1-635c0da0
      phase: Held
      previousKey: work-item:ea791b8a-50f7-46fd-9ba6-2a856738b6d4:status:Overdue:1:holding
      providerName: holding
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2027-01-01T11:45:29Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:29Z"
    overdueTime: "2027-01-01T11:44:30Z"
    phase: Overdue
    previousUIDs:
    - ea791b8a-50f7-46fd-9ba6-2a856738b6d4
    transitionTime: "2027-01-01T11:45:29Z"
    uid: 2e5ac36d-8ad8-4385-9fbf-8c517559b1b2
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:30Z"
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
      time: "2027-01-01T11:45:30Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:31Z"
    name: restored-incident
    namespace: released
    uid: fa9fb5a3-2b4a-4d77-8239-ea57a08c554f
  spec:
    dueTime: "2027-01-01T11:44:26Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do restored-incident
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: due at 2027-01-01T11:44:26Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:28Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:44:26Z"
        providerName: pager
        result: Sent
        time: "2027-01-01T11:45:27Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:44:26Z"
      startTime: "2027-01-01T11:45:27Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ad59beb3-5892-44ab-9acd-5aa80b42da62:status:Overdue:1:pager
      incidentKey: work-item:ad59beb3-5892-44ab-9acd-5aa80b42da62:status:Overdue:1:pager
      occurrence: 1
      outboxName: restored-incident-overdue-1-32066223
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-01T11:45:27Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:27Z"
    overdueTime: "2027-01-01T11:44:26Z"
    phase: Overdue
    previousUIDs:
    - ad59beb3-5892-44ab-9acd-5aa80b42da62
    transitionTime: "2027-01-01T11:45:27Z"
    uid: fa9fb5a3-2b4a-4d77-8239-ea57a08c554f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:48:03Z"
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
      time: "2027-01-01T11:48:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-restore
      operation: Update
      subresource: status
      time: "2027-01-01T11:48:03Z"
    name: restored-last
    namespace: released
    uid: 94c18110-f90d-4f35-a43f-0358d9dcf948
  spec:
    dueTime: "2027-01-01T11:44:29Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do restored-last
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:28Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:28Z"
      message: due at 2027-01-01T11:44:29Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:28Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:44:29Z"
        providerName: pager
        result: Sent
        time: "2027-01-01T11:45:28Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:44:29Z"
      startTime: "2027-01-01T11:45:28Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:086e6c53-9315-43c8-835a-67f87f3f93d1:status:Overdue:1:pager
      incidentKey: work-item:086e6c53-9315-43c8-835a-67f87f3f93d1:status:Overdue:1:pager
      occurrence: 1
      outboxName: restored-last-overdue-1-419d2639
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-01T11:45:28Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:28Z"
    overdueTime: "2027-01-01T11:44:29Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:45:28Z"
    uid: 086e6c53-9315-43c8-835a-67f87f3f93d1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:30Z"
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
      time: "2027-01-01T11:45:30Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:31Z"
    name: restored-pending
    namespace: released
    uid: c53f3f08-f29b-40fe-b24b-89900f3fe6ac
  spec:
    dueTime: "2027-01-01T11:44:30Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do restored-pending
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:29Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:29Z"
      message: due at 2027-01-01T11:44:30Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:29Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:44:30Z"
      startTime: "2027-01-01T11:45:29Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c53f3f08-f29b-40fe-b24b-89900f3fe6ac:status:Overdue:1:suspended
      occurrence: 1
      outboxName: restored-pending-overdue-1-ff1caf88
      phase: Recorded
      previousKey: work-item:7147a1e6-52c1-4fbc-b41b-ec3de7bc9d5c:status:Overdue:1:suspended
      providerName: suspended
      transition: Overdue
      transitionTime: "2027-01-01T11:45:29Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:29Z"
    overdueTime: "2027-01-01T11:44:30Z"
    phase: Overdue
    previousUIDs:
    - 7147a1e6-52c1-4fbc-b41b-ec3de7bc9d5c
    transitionTime: "2027-01-01T11:45:29Z"
    uid: c53f3f08-f29b-40fe-b24b-89900f3fe6ac
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"fields":{"spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"28daa592ac10"}}'
    creationTimestamp: "2027-01-01T11:46:43Z"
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
      time: "2027-01-01T11:46:43Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:43Z"
    name: run-early-20270104t0900
    namespace: released
    uid: 32663c4f-1ded-437e-a29c-6edea97cdf92
  spec:
    dueTime: "2027-01-04T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:43Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:43Z"
      message: due at 2027-01-04T09:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:43Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-04T09:00:00Z"
      startTime: "2027-01-01T11:46:43Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-01T11:46:43Z"
    uid: 32663c4f-1ded-437e-a29c-6edea97cdf92
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:48Z"
    name: snoozed
    namespace: released
    uid: 3f85ec5c-70df-44f1-9f05-dff58c41698c
  spec:
    dueTime: "2027-01-01T12:45:49Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do snoozed
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: due at 2027-01-01T12:45:49Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-01T11:44:48Z"
        newDueTime: "2027-01-01T12:45:49Z"
        recordedTime: "2027-01-01T11:45:48Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: accepting
        result: Sent
        time: "2027-01-01T11:45:47Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:48Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T12:45:49Z"
      startTime: "2027-01-01T11:45:47Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:3f85ec5c-70df-44f1-9f05-dff58c41698c:status:Overdue:1:accepting
      occurrence: 1
      outboxName: snoozed-overdue-1-79ca39e7
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-01T11:45:47Z"
    - deadline: 1
      idempotencyKey: work-item:3f85ec5c-70df-44f1-9f05-dff58c41698c:status:Overdue:1:plain
      occurrence: 1
      outboxName: snoozed-overdue-1-eb94b36e
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:47Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:47Z"
    overdueTime: "2027-01-01T11:44:48Z"
    phase: Open
    transitionTime: "2027-01-01T11:45:48Z"
    uid: 3f85ec5c-70df-44f1-9f05-dff58c41698c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:51Z"
    name: snoozed-twice
    namespace: released
    uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
  spec:
    dueTime: "2027-01-01T11:45:51Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do snoozed-twice
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: due at 2027-01-01T11:45:51Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2027-01-01T11:44:48Z"
        newDueTime: "2027-01-01T11:45:51Z"
        recordedTime: "2027-01-01T11:45:48Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: accepting
        result: Sent
        time: "2027-01-01T11:45:48Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:44:48Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:48Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:45:51Z"
        providerName: accepting
        result: Sent
        time: "2027-01-01T11:45:51Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:45:51Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:45:51Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:51Z"
      startTime: "2027-01-01T11:45:47Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:5b6eb258-ab85-479d-a585-74ba6b48b78a:status:Overdue:2:accepting
      occurrence: 2
      outboxName: snoozed-twice-overdue-2-43e2519f
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2027-01-01T11:45:51Z"
    - deadline: 1
      idempotencyKey: work-item:5b6eb258-ab85-479d-a585-74ba6b48b78a:status:Overdue:2:plain
      occurrence: 2
      outboxName: snoozed-twice-overdue-2-e5b8fe4a
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-01T11:45:51Z"
    notifyOccurrence: 2
    observedGeneration: 2
    occurrence: 2
    occurrenceTime: "2027-01-01T11:45:51Z"
    overdueTime: "2027-01-01T11:45:51Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:45:51Z"
    uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"fields":{"spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/reminders":"b93ceb4ce508","spec/title":"28daa592ac10"}}'
    creationTimestamp: "2027-01-01T11:46:43Z"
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
      time: "2027-01-01T11:46:43Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:45Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:45Z"
    name: started-completed-20270104t0800
    namespace: released
    uid: e2f11a97-80c4-4c4a-8228-930f80d9a51e
  spec:
    completion:
      by: admin
      dueTime: "2027-01-04T08:00:00Z"
      time: "2027-01-01T11:46:45Z"
    dueTime: "2027-01-04T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    state: Completed
    title: Review access
  status:
    completedDueTime: "2027-01-04T08:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:43Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:43Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:45Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-04T08:00:00Z"
        recordedTime: "2027-01-01T11:46:45Z"
        time: "2027-01-01T11:46:45Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-04T08:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:43Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-04T08:00:00Z"
        recorded:
        - sha256:477693856d76526e
      startTime: "2027-01-01T11:46:43Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:e2f11a97-80c4-4c4a-8228-930f80d9a51e:status:Reminder-604800-1799049600:1:plain
      occurrence: 1
      outboxName: started-completed-20270104t0800-reminder-604800-1799049600-1-2aeea787
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-01T11:46:43Z"
    observedGeneration: 2
    phase: Completed
    reminderDueTime: "2027-01-04T08:00:00Z"
    transitionTime: "2027-01-01T11:46:45Z"
    uid: e2f11a97-80c4-4c4a-8228-930f80d9a51e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/reminders":"b93ceb4ce508","spec/title":"28daa592ac10"}}'
    creationTimestamp: "2027-01-01T11:46:42Z"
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
      time: "2027-01-01T11:46:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:43Z"
    name: started-open-20270104t0800
    namespace: released
    uid: ad9f1172-492a-4d72-a582-56e98c55578c
  spec:
    assignee: ada
    dueTime: "2027-01-04T08:00:00Z"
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
    - lastTransitionTime: "2027-01-01T11:46:43Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:43Z"
      message: due at 2027-01-04T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:43Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-04T08:00:00Z"
        providerName: plain
        result: Sent
        time: "2027-01-01T11:46:43Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-04T08:00:00Z"
      startTime: "2027-01-01T11:46:43Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ad9f1172-492a-4d72-a582-56e98c55578c:status:Reminder-604800-1799049600:1:plain
      occurrence: 1
      outboxName: started-open-20270104t0800-reminder-604800-1799049600-1-eace20f5
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2027-01-01T11:46:43Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-04T08:00:00Z"
    transitionTime: "2027-01-01T11:46:43Z"
    uid: ad9f1172-492a-4d72-a582-56e98c55578c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"dueTime":"3786821a7f06","title":"04f5ee20f551"},"flags":{"label
        workitem.dev/import":"085154084c74","notify":"a116c9ed46d6"},"localDue":"2090-03-01
        14:00:00","timeZone":"UTC"}'
    creationTimestamp: "2027-01-01T11:46:25Z"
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
      time: "2027-01-01T11:46:25Z"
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
      time: "2027-01-01T11:46:25Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:25Z"
    name: task-1
    namespace: released
    uid: daab8075-d01b-4f48-9538-30563c738893
  spec:
    dueTime: "2090-03-01T14:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Rotate the signing key
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:25Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:25Z"
      message: due at 2090-03-01T14:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:25Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2090-03-01T14:00:00Z"
      startTime: "2027-01-01T11:46:25Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-01T11:46:25Z"
    uid: daab8075-d01b-4f48-9538-30563c738893
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"dueTime":"63f3be0b4523","state":"22a970d2e5b1","title":"46b9ba620cc6"},"flags":{"label
        workitem.dev/import":"085154084c74","notify":"a116c9ed46d6"},"localDue":"2020-03-01
        09:00:00","localDone":"2020-02-27 09:00:00","timeZone":"UTC"}'
    creationTimestamp: "2027-01-01T11:46:25Z"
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
          f:title: {}
      manager: kubectl-workitem
      operation: Update
      time: "2027-01-01T11:46:25Z"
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
      time: "2027-01-01T11:46:25Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:26Z"
    name: task-2
    namespace: released
    uid: 744364b0-b80d-4224-a77d-aafef452ef9e
  spec:
    completion:
      dueTime: "2020-03-01T09:00:00Z"
      note: Marked as done in the imported file
      time: "2020-02-27T09:00:00Z"
    dueTime: "2020-03-01T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    title: File the report
  status:
    completedDueTime: "2020-03-01T09:00:00Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: the item is completed
      observedGeneration: 1
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    deadline: 1
    history:
      actions:
      - dueTime: "2020-03-01T09:00:00Z"
        note: Marked as done in the imported file
        recordedTime: "2027-01-01T11:46:26Z"
        time: "2020-02-27T09:00:00Z"
        type: Completed
      observed:
        dueTime: "2020-03-01T09:00:00Z"
        recorded:
        - sha256:400715bd0d4063d0
      startTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Completed
    transitionTime: "2027-01-01T11:46:26Z"
    uid: 744364b0-b80d-4224-a77d-aafef452ef9e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:26Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:26Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:30Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:31Z"
    name: tracked-acknowledged
    namespace: released
    uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
  spec:
    acknowledgement:
      by: admin
      dueTime: "2027-01-01T11:45:27Z"
      occurrence: 1
      phase: Overdue
      time: "2027-01-01T11:46:30Z"
      uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
    dueTime: "2027-01-01T11:45:27Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Active
    title: tracked-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: due at 2027-01-01T11:45:27Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:27Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-01T11:46:30Z"
      message: acknowledged by admin
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:45:27Z"
        recordedTime: "2027-01-01T11:46:30Z"
        time: "2027-01-01T11:46:30Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2027-01-01T11:45:27Z"
        providerName: tickets
        result: Sent
        time: "2027-01-01T11:46:26Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:45:27Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-01T11:46:27Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:27Z"
        recorded:
        - sha256:c7019b94bb197e71
      startTime: "2027-01-01T11:46:26Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:1e3dd118-a1ca-474e-8c51-fc485be2e5eb:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-acknowledged-overdue-1-6e3cd185
      phase: Sent
      providerName: tickets
      receipt: 2@f6d13ba4
      transition: Overdue
      transitionTime: "2027-01-01T11:46:26Z"
    - deadline: 1
      idempotencyKey: work-item:1e3dd118-a1ca-474e-8c51-fc485be2e5eb:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-acknowledged-overdue-1-8cefd6f4
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796130000.000002/#ops@1796130000.000002
      transition: Overdue
      transitionTime: "2027-01-01T11:46:26Z"
    - acknowledges: tracked-acknowledged-overdue-1-6e3cd185
      deadline: 1
      idempotencyKey: work-item:1e3dd118-a1ca-474e-8c51-fc485be2e5eb:status:Acknowledged-1:1:tickets
      occurrence: 1
      outboxName: tracked-acknowledged-acknowledged-1-1-95e8d62b
      phase: Sent
      providerName: tickets
      transition: Acknowledged
      transitionTime: "2027-01-01T11:46:30Z"
    - acknowledges: tracked-acknowledged-overdue-1-8cefd6f4
      deadline: 1
      idempotencyKey: work-item:1e3dd118-a1ca-474e-8c51-fc485be2e5eb:status:Acknowledged-1:1:editing
      occurrence: 1
      outboxName: tracked-acknowledged-acknowledged-1-1-e25fa7cd
      phase: Sent
      providerName: editing
      transition: Acknowledged
      transitionTime: "2027-01-01T11:46:30Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:26Z"
    overdueTime: "2027-01-01T11:45:27Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:26Z"
    uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:29Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:29Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:34Z"
    name: tracked-closing
    namespace: released
    uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
  spec:
    completion:
      by: admin
      dueTime: "2027-01-01T11:45:30Z"
      time: "2027-01-01T11:46:34Z"
    dueTime: "2027-01-01T11:45:30Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Completed
    title: tracked-closing
  status:
    completedDueTime: "2027-01-01T11:45:30Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:29Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:30Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:45:30Z"
        recordedTime: "2027-01-01T11:46:34Z"
        time: "2027-01-01T11:46:34Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-01T11:45:30Z"
        providerName: tickets
        result: Sent
        time: "2027-01-01T11:46:29Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:45:30Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-01T11:46:30Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:30Z"
        recorded:
        - sha256:63dc4ecd445d224c
      startTime: "2027-01-01T11:46:29Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c1d79214-8dfc-44f5-a69a-4be0f46a709b:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-closing-overdue-1-67f0fc8a
      phase: Sent
      providerName: tickets
      receipt: 5@f6d13ba4
      transition: Overdue
      transitionTime: "2027-01-01T11:46:29Z"
    - deadline: 1
      idempotencyKey: work-item:c1d79214-8dfc-44f5-a69a-4be0f46a709b:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-closing-overdue-1-0a009ad7
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796151600.000005/#ops@1796151600.000005
      transition: Overdue
      transitionTime: "2027-01-01T11:46:29Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:c1d79214-8dfc-44f5-a69a-4be0f46a709b:status:Cleared-1:1:tickets
      occurrence: 1
      outboxName: tracked-closing-cleared-1-1-d4680120
      phase: Recorded
      providerName: tickets
      transition: Cleared
      transitionTime: "2027-01-01T11:46:34Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:c1d79214-8dfc-44f5-a69a-4be0f46a709b:status:Cleared-1:1:editing
      occurrence: 1
      outboxName: tracked-closing-cleared-1-1-3b03447f
      phase: Recorded
      providerName: editing
      transition: Cleared
      transitionTime: "2027-01-01T11:46:34Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:29Z"
    overdueTime: "2027-01-01T11:45:30Z"
    phase: Completed
    transitionTime: "2027-01-01T11:46:34Z"
    uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:27Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:27Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:31Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:32Z"
    name: tracked-completed
    namespace: released
    uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
  spec:
    completion:
      by: admin
      dueTime: "2027-01-01T11:45:28Z"
      time: "2027-01-01T11:46:31Z"
    dueTime: "2027-01-01T11:45:28Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Completed
    title: tracked-completed
  status:
    completedDueTime: "2027-01-01T11:45:28Z"
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:27Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:31Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:28Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:45:28Z"
        recordedTime: "2027-01-01T11:46:31Z"
        time: "2027-01-01T11:46:31Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-01T11:45:28Z"
        providerName: tickets
        result: Sent
        time: "2027-01-01T11:46:27Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:45:28Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-01T11:46:28Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:28Z"
        recorded:
        - sha256:ff73408a2307e02b
      startTime: "2027-01-01T11:46:27Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b9f660a8-44d6-4c31-830b-4e3f54cd3aee:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-completed-overdue-1-83180991
      phase: Sent
      providerName: tickets
      receipt: 3@f6d13ba4
      transition: Overdue
      transitionTime: "2027-01-01T11:46:27Z"
    - deadline: 1
      idempotencyKey: work-item:b9f660a8-44d6-4c31-830b-4e3f54cd3aee:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-completed-overdue-1-48ff48cc
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796137200.000003/#ops@1796137200.000003
      transition: Overdue
      transitionTime: "2027-01-01T11:46:27Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:b9f660a8-44d6-4c31-830b-4e3f54cd3aee:status:Cleared-1:1:tickets
      occurrence: 1
      outboxName: tracked-completed-cleared-1-1-875e41da
      phase: Sent
      providerName: tickets
      transition: Cleared
      transitionTime: "2027-01-01T11:46:31Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:b9f660a8-44d6-4c31-830b-4e3f54cd3aee:status:Cleared-1:1:editing
      occurrence: 1
      outboxName: tracked-completed-cleared-1-1-e7eba8e9
      phase: Sent
      providerName: editing
      transition: Cleared
      transitionTime: "2027-01-01T11:46:31Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:27Z"
    overdueTime: "2027-01-01T11:45:28Z"
    phase: Completed
    transitionTime: "2027-01-01T11:46:31Z"
    uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:33Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:33Z"
    name: tracked-held
    namespace: released
    uid: 1853134e-434a-49ec-b8ce-9d3b1511bc9f
  spec:
    dueTime: "2027-01-01T11:45:34Z"
    notify:
    - providerName: tickets
    priority: Normal
    state: Active
    title: tracked-held
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:33Z"
      message: due at 2027-01-01T11:45:34Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:33Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:45:34Z"
        providerName: tickets
        reason: AmbiguousOutcome
        result: Held
        time: "2027-01-01T11:46:33Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:34Z"
      startTime: "2027-01-01T11:46:33Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:1853134e-434a-49ec-b8ce-9d3b1511bc9f:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-held-overdue-1-1258ac21
      phase: Held
      providerName: tickets
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2027-01-01T11:46:33Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:33Z"
    overdueTime: "2027-01-01T11:45:34Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:33Z"
    uid: 1853134e-434a-49ec-b8ce-9d3b1511bc9f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:26Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:26Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:26Z"
    name: tracked-open
    namespace: released
    uid: 398eeb9f-9c35-459c-af71-0a2b34b02d5a
  spec:
    dueTime: "2027-01-01T11:45:27Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Active
    title: tracked-open
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: due at 2027-01-01T11:45:27Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:45:27Z"
        providerName: tickets
        result: Sent
        time: "2027-01-01T11:46:26Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:45:27Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-01T11:46:26Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:45:27Z"
      startTime: "2027-01-01T11:46:26Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:398eeb9f-9c35-459c-af71-0a2b34b02d5a:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-open-overdue-1-d1ecfab9
      phase: Sent
      providerName: tickets
      receipt: 1@f6d13ba4
      transition: Overdue
      transitionTime: "2027-01-01T11:46:26Z"
    - deadline: 1
      idempotencyKey: work-item:398eeb9f-9c35-459c-af71-0a2b34b02d5a:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-open-overdue-1-1522de42
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796122800.000001/#ops@1796122800.000001
      transition: Overdue
      transitionTime: "2027-01-01T11:46:26Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:26Z"
    overdueTime: "2027-01-01T11:45:27Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:26Z"
    uid: 398eeb9f-9c35-459c-af71-0a2b34b02d5a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:33Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:33Z"
    name: tracked-pending
    namespace: released
    uid: b7ca03c4-767a-4ec0-84b0-07dbb0173158
  spec:
    dueTime: "2027-01-01T11:45:34Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Active
    title: tracked-pending
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:33Z"
      message: due at 2027-01-01T11:45:34Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:33Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:45:34Z"
      startTime: "2027-01-01T11:46:33Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b7ca03c4-767a-4ec0-84b0-07dbb0173158:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-pending-overdue-1-09562cd4
      phase: Recorded
      providerName: tickets
      transition: Overdue
      transitionTime: "2027-01-01T11:46:33Z"
    - deadline: 1
      idempotencyKey: work-item:b7ca03c4-767a-4ec0-84b0-07dbb0173158:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-pending-overdue-1-df9b6052
      phase: Recorded
      providerName: editing
      transition: Overdue
      transitionTime: "2027-01-01T11:46:33Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:33Z"
    overdueTime: "2027-01-01T11:45:34Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:46:33Z"
    uid: b7ca03c4-767a-4ec0-84b0-07dbb0173158
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:46:28Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:46:28Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2027-01-01T11:46:31Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:46:33Z"
    name: tracked-renewed
    namespace: released
    uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
  spec:
    completion:
      by: admin
      dueTime: "2027-01-01T11:45:29Z"
      time: "2027-01-01T11:46:31Z"
    dueTime: "2027-01-01T11:45:29Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    rescheduled:
      dueTime: "2028-01-01T11:45:29Z"
      replaces: "2027-01-01T11:45:29Z"
      time: "2027-01-01T11:46:31Z"
    state: Completed
    title: tracked-renewed
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:28Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:31Z"
      message: due at 2028-01-01T11:45:29Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:46:29Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    deadline: 2
    history:
      actions:
      - by: admin
        dueTime: "2027-01-01T11:45:29Z"
        recordedTime: "2027-01-01T11:46:31Z"
        time: "2027-01-01T11:46:31Z"
        type: Completed
      - dueTime: "2027-01-01T11:45:29Z"
        newDueTime: "2028-01-01T11:45:29Z"
        recordedTime: "2027-01-01T11:46:31Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-01T11:45:29Z"
        providerName: tickets
        result: Sent
        time: "2027-01-01T11:46:28Z"
        transition: Overdue
      - dueTime: "2027-01-01T11:45:29Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2027-01-01T11:46:29Z"
        transition: Overdue
      observed:
        dueTime: "2028-01-01T11:45:29Z"
        recorded:
        - sha256:c8efeb5f51e229c8
      startTime: "2027-01-01T11:46:28Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b5705256-d95d-4c9e-9d39-7006a79fa2d3:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-renewed-overdue-1-2bf4206d
      phase: Sent
      providerName: tickets
      receipt: 4@f6d13ba4
      transition: Overdue
      transitionTime: "2027-01-01T11:46:28Z"
    - deadline: 1
      idempotencyKey: work-item:b5705256-d95d-4c9e-9d39-7006a79fa2d3:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-renewed-overdue-1-ec25936e
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796144400.000004/#ops@1796144400.000004
      transition: Overdue
      transitionTime: "2027-01-01T11:46:28Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:b5705256-d95d-4c9e-9d39-7006a79fa2d3:status:Cleared-1:1:tickets
      occurrence: 1
      outboxName: tracked-renewed-cleared-1-1-cfd8b84d
      phase: Sent
      providerName: tickets
      transition: Cleared
      transitionTime: "2027-01-01T11:46:31Z"
    - cleared:
        reason: Completed
      deadline: 1
      idempotencyKey: work-item:b5705256-d95d-4c9e-9d39-7006a79fa2d3:status:Cleared-1:1:editing
      occurrence: 1
      outboxName: tracked-renewed-cleared-1-1-ef8fee44
      phase: Sent
      providerName: editing
      transition: Cleared
      transitionTime: "2027-01-01T11:46:31Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-01T11:46:28Z"
    overdueTime: "2027-01-01T11:45:29Z"
    phase: Open
    previousDueTime: "2027-01-01T11:45:29Z"
    rescheduledDueTime: "2028-01-01T11:45:29Z"
    transitionTime: "2027-01-01T11:46:31Z"
    uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:47Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:47Z"
    name: undated
    namespace: released
    uid: ddd6413d-1553-4e3c-a1bd-71413ba5d594
  spec:
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do undated
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the item has no dueTime
      observedGeneration: 1
      reason: NoDueTime
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      startTime: "2027-01-01T11:45:47Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2027-01-01T11:45:47Z"
    uid: ddd6413d-1553-4e3c-a1bd-71413ba5d594
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:45:47Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:45:47Z"
    name: unheard
    namespace: released
    uid: ed7b357b-dd8f-454e-8949-b943e33e4dd4
  spec:
    dueTime: "2027-01-01T11:44:48Z"
    priority: Normal
    state: Active
    title: Do unheard
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: due at 2027-01-01T11:44:48Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: spec.notify and spec.escalations list no providers
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:44:48Z"
      startTime: "2027-01-01T11:45:47Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:45:47Z"
    overdueTime: "2027-01-01T11:44:48Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    uid: ed7b357b-dd8f-454e-8949-b943e33e4dd4
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:47Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:47Z"
    name: waits-for-failing
    namespace: released
    uid: 100d8b33-1d26-411f-ade9-790be89911a7
  spec:
    dueTime: "2027-01-01T11:46:48Z"
    notify:
    - providerName: failing
    priority: Normal
    state: Active
    title: Do waits-for-failing
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: due at 2027-01-01T11:46:48Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:46:48Z"
      startTime: "2027-01-01T11:47:47Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:100d8b33-1d26-411f-ade9-790be89911a7:status:Overdue:1:failing
      occurrence: 1
      outboxName: waits-for-failing-overdue-1-affee706
      phase: Recorded
      providerName: failing
      transition: Overdue
      transitionTime: "2027-01-01T11:47:47Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:47Z"
    overdueTime: "2027-01-01T11:46:48Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:47Z"
    uid: 100d8b33-1d26-411f-ade9-790be89911a7
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:48Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:48Z"
    name: waits-for-gone
    namespace: released
    uid: b636f17b-6d77-492b-9a5a-573041ff6b64
  spec:
    dueTime: "2027-01-01T11:46:49Z"
    notify:
    - providerName: gone
    priority: Normal
    state: Active
    title: Do waits-for-gone
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: due at 2027-01-01T11:46:49Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:46:49Z"
      startTime: "2027-01-01T11:47:48Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b636f17b-6d77-492b-9a5a-573041ff6b64:status:Overdue:1:gone
      occurrence: 1
      outboxName: waits-for-gone-overdue-1-9cf412a7
      phase: Recorded
      providerName: gone
      transition: Overdue
      transitionTime: "2027-01-01T11:47:48Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:48Z"
    overdueTime: "2027-01-01T11:46:49Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:48Z"
    uid: b636f17b-6d77-492b-9a5a-573041ff6b64
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:49Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:49Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:49Z"
    name: waits-for-gone-too
    namespace: released
    uid: b8f83459-955c-4745-b307-4694674d0f90
  spec:
    dueTime: "2027-01-01T11:46:50Z"
    notify:
    - providerName: gone
    priority: Normal
    state: Active
    title: Do waits-for-gone-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: due at 2027-01-01T11:46:50Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:46:50Z"
      startTime: "2027-01-01T11:47:49Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:b8f83459-955c-4745-b307-4694674d0f90:status:Overdue:1:gone
      occurrence: 1
      outboxName: waits-for-gone-too-overdue-1-e2ed6151
      phase: Recorded
      providerName: gone
      transition: Overdue
      transitionTime: "2027-01-01T11:47:49Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:49Z"
    overdueTime: "2027-01-01T11:46:50Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:49Z"
    uid: b8f83459-955c-4745-b307-4694674d0f90
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:47Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:47Z"
    name: waits-for-holding
    namespace: released
    uid: 6d717935-f169-4804-a487-92dd8dfeb158
  spec:
    dueTime: "2027-01-01T11:46:48Z"
    notify:
    - providerName: holding
    priority: Normal
    state: Active
    title: Do waits-for-holding
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: due at 2027-01-01T11:46:48Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:46:48Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2027-01-01T11:47:47Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:46:48Z"
      startTime: "2027-01-01T11:47:47Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:6d717935-f169-4804-a487-92dd8dfeb158:status:Overdue:1:holding
      occurrence: 1
      outboxName: waits-for-holding-overdue-1-ba1ea150
      phase: Held
      providerName: holding
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2027-01-01T11:47:47Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:47Z"
    overdueTime: "2027-01-01T11:46:48Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:47Z"
    uid: 6d717935-f169-4804-a487-92dd8dfeb158
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:47Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:47Z"
    name: waits-for-limited
    namespace: released
    uid: d4db9b8d-a4b9-475d-a0bb-9d76fbb98599
  spec:
    dueTime: "2027-01-01T11:46:48Z"
    notify:
    - providerName: limited
    priority: Normal
    state: Active
    title: Do waits-for-limited
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: due at 2027-01-01T11:46:48Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:46:48Z"
      startTime: "2027-01-01T11:47:47Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:d4db9b8d-a4b9-475d-a0bb-9d76fbb98599:status:Overdue:1:limited
      occurrence: 1
      outboxName: waits-for-limited-overdue-1-38ea28f5
      phase: Recorded
      providerName: limited
      transition: Overdue
      transitionTime: "2027-01-01T11:47:47Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:47Z"
    overdueTime: "2027-01-01T11:46:48Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:47Z"
    uid: d4db9b8d-a4b9-475d-a0bb-9d76fbb98599
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:48Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:53Z"
    name: waits-for-missing
    namespace: released
    uid: dd33544d-6766-4a6c-bd15-e9a222aef45c
  spec:
    dueTime: "2027-01-01T11:46:49Z"
    notify:
    - providerName: missing
    priority: Normal
    state: Active
    title: Do waits-for-missing
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: 'waiting for the NotificationProvider to be created: missing'
      observedGeneration: 1
      reason: ProviderNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: 'waiting for the NotificationProvider to be created: missing'
      observedGeneration: 1
      reason: ProviderNotFound
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: due at 2027-01-01T11:46:49Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2027-01-01T11:47:53Z"
      message: 'NotificationProvider not found: missing; create it to send the pending
        notifications, or fix the provider name in the WorkItem'
      observedGeneration: 1
      reason: NotTold
      status: "True"
      type: ProviderMissing
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:46:49Z"
      startTime: "2027-01-01T11:47:48Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:dd33544d-6766-4a6c-bd15-e9a222aef45c:status:Overdue:1:missing
      occurrence: 1
      outboxName: waits-for-missing-overdue-1-701ba935
      phase: Recorded
      providerName: missing
      transition: Overdue
      transitionTime: "2027-01-01T11:47:48Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:48Z"
    overdueTime: "2027-01-01T11:46:49Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:48Z"
    uid: dd33544d-6766-4a6c-bd15-e9a222aef45c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:48Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:48Z"
    name: waits-for-not-found
    namespace: released
    uid: c044d02a-71a2-4fa3-a39b-60c60dc955f5
  spec:
    dueTime: "2027-01-01T11:46:49Z"
    notify:
    - providerName: not-found
    priority: Normal
    state: Active
    title: Do waits-for-not-found
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: due at 2027-01-01T11:46:49Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:46:49Z"
      startTime: "2027-01-01T11:47:48Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:c044d02a-71a2-4fa3-a39b-60c60dc955f5:status:Overdue:1:not-found
      occurrence: 1
      outboxName: waits-for-not-found-overdue-1-f6cbd970
      phase: Recorded
      providerName: not-found
      transition: Overdue
      transitionTime: "2027-01-01T11:47:48Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:48Z"
    overdueTime: "2027-01-01T11:46:49Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:48Z"
    uid: c044d02a-71a2-4fa3-a39b-60c60dc955f5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:48Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:48Z"
    name: waits-for-not-found-too
    namespace: released
    uid: 37218065-905d-4d8e-878a-0286b1221670
  spec:
    dueTime: "2027-01-01T11:46:49Z"
    notify:
    - providerName: not-found
    priority: Normal
    state: Active
    title: Do waits-for-not-found-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: due at 2027-01-01T11:46:49Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:46:49Z"
      startTime: "2027-01-01T11:47:48Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:37218065-905d-4d8e-878a-0286b1221670:status:Overdue:1:not-found
      occurrence: 1
      outboxName: waits-for-not-found-too-overdue-1-38116a5f
      phase: Recorded
      providerName: not-found
      transition: Overdue
      transitionTime: "2027-01-01T11:47:48Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:48Z"
    overdueTime: "2027-01-01T11:46:49Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:48Z"
    uid: 37218065-905d-4d8e-878a-0286b1221670
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:47Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:52Z"
    name: waits-for-refusing
    namespace: released
    uid: 054e66ba-2352-4ec2-9e46-c4c759219143
  spec:
    dueTime: "2027-01-01T11:46:48Z"
    notify:
    - providerName: refusing
    priority: Normal
    state: Active
    title: Do waits-for-refusing
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: due at 2027-01-01T11:46:48Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    deadline: 1
    history:
      deliveries:
      - dueTime: "2027-01-01T11:46:48Z"
        providerName: refusing
        reason: Refused
        result: DeadLettered
        time: "2027-01-01T11:47:52Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-01T11:46:48Z"
      startTime: "2027-01-01T11:47:47Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:054e66ba-2352-4ec2-9e46-c4c759219143:status:Overdue:1:refusing
      occurrence: 1
      outboxName: waits-for-refusing-overdue-1-baa71561
      phase: DeadLettered
      providerName: refusing
      reason: Refused
      transition: Overdue
      transitionTime: "2027-01-01T11:47:47Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:47Z"
    overdueTime: "2027-01-01T11:46:48Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:47Z"
    uid: 054e66ba-2352-4ec2-9e46-c4c759219143
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:47Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:47Z"
    name: waits-for-silent
    namespace: released
    uid: 189a28b2-22cd-4e77-8541-75f6035dc076
  spec:
    dueTime: "2027-01-01T11:46:48Z"
    notify:
    - providerName: silent
    priority: Normal
    state: Active
    title: Do waits-for-silent
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: due at 2027-01-01T11:46:48Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:46:48Z"
      startTime: "2027-01-01T11:47:47Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:189a28b2-22cd-4e77-8541-75f6035dc076:status:Overdue:1:silent
      occurrence: 1
      outboxName: waits-for-silent-overdue-1-5cce83db
      phase: Recorded
      providerName: silent
      transition: Overdue
      transitionTime: "2027-01-01T11:47:47Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:47Z"
    overdueTime: "2027-01-01T11:46:48Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:47Z"
    uid: 189a28b2-22cd-4e77-8541-75f6035dc076
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:49Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:49Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:49Z"
    name: waits-for-silent-too
    namespace: released
    uid: 5f5c050e-94ad-459a-ac64-35bef5eeebe2
  spec:
    dueTime: "2027-01-01T11:46:50Z"
    notify:
    - providerName: silent
    priority: Normal
    state: Active
    title: Do waits-for-silent-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: due at 2027-01-01T11:46:50Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:46:50Z"
      startTime: "2027-01-01T11:47:49Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:5f5c050e-94ad-459a-ac64-35bef5eeebe2:status:Overdue:1:silent
      occurrence: 1
      outboxName: waits-for-silent-too-overdue-1-1bd71fd1
      phase: Recorded
      providerName: silent
      transition: Overdue
      transitionTime: "2027-01-01T11:47:49Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:49Z"
    overdueTime: "2027-01-01T11:46:50Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:49Z"
    uid: 5f5c050e-94ad-459a-ac64-35bef5eeebe2
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:48Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:48Z"
    name: waits-for-suspended
    namespace: released
    uid: ff003776-3c04-408f-a682-a28bc02ca222
  spec:
    dueTime: "2027-01-01T11:46:49Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do waits-for-suspended
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: due at 2027-01-01T11:46:49Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:46:49Z"
      startTime: "2027-01-01T11:47:48Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ff003776-3c04-408f-a682-a28bc02ca222:status:Overdue:1:suspended
      occurrence: 1
      outboxName: waits-for-suspended-overdue-1-df0bcd2e
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2027-01-01T11:47:48Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:48Z"
    overdueTime: "2027-01-01T11:46:49Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:48Z"
    uid: ff003776-3c04-408f-a682-a28bc02ca222
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:49Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:49Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:49Z"
    name: waits-for-suspended-too
    namespace: released
    uid: ed4c6e7b-9339-4a3b-8a7a-c920feaa83bb
  spec:
    dueTime: "2027-01-01T11:46:50Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do waits-for-suspended-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: due at 2027-01-01T11:46:50Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:46:50Z"
      startTime: "2027-01-01T11:47:49Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:ed4c6e7b-9339-4a3b-8a7a-c920feaa83bb:status:Overdue:1:suspended
      occurrence: 1
      outboxName: waits-for-suspended-too-overdue-1-9e99abd4
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2027-01-01T11:47:49Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:49Z"
    overdueTime: "2027-01-01T11:46:50Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:49Z"
    uid: ed4c6e7b-9339-4a3b-8a7a-c920feaa83bb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:47Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:47Z"
    name: waits-for-unauthorized
    namespace: released
    uid: 403fa54b-c53a-4112-bf57-fa8c10161b07
  spec:
    dueTime: "2027-01-01T11:46:48Z"
    notify:
    - providerName: unauthorized
    priority: Normal
    state: Active
    title: Do waits-for-unauthorized
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: due at 2027-01-01T11:46:48Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:46:48Z"
      startTime: "2027-01-01T11:47:47Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:403fa54b-c53a-4112-bf57-fa8c10161b07:status:Overdue:1:unauthorized
      occurrence: 1
      outboxName: waits-for-unauthorized-overdue-1-008d91d7
      phase: Recorded
      providerName: unauthorized
      transition: Overdue
      transitionTime: "2027-01-01T11:47:47Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:47Z"
    overdueTime: "2027-01-01T11:46:48Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:47Z"
    uid: 403fa54b-c53a-4112-bf57-fa8c10161b07
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-01T11:47:48Z"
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
      manager: u1
      operation: Update
      time: "2027-01-01T11:47:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-01T11:47:48Z"
    name: waits-for-unauthorized-too
    namespace: released
    uid: 8820f9ba-3784-4c8d-9156-1e8a7b665979
  spec:
    dueTime: "2027-01-01T11:46:49Z"
    notify:
    - providerName: unauthorized
    priority: Normal
    state: Active
    title: Do waits-for-unauthorized-too
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: due at 2027-01-01T11:46:49Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    deadline: 1
    history:
      observed:
        dueTime: "2027-01-01T11:46:49Z"
      startTime: "2027-01-01T11:47:48Z"
    notifications:
    - deadline: 1
      idempotencyKey: work-item:8820f9ba-3784-4c8d-9156-1e8a7b665979:status:Overdue:1:unauthorized
      occurrence: 1
      outboxName: waits-for-unauthorized-too-overdue-1-8ac9d03c
      phase: Recorded
      providerName: unauthorized
      transition: Overdue
      transitionTime: "2027-01-01T11:47:48Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-01T11:47:48Z"
    overdueTime: "2027-01-01T11:46:49Z"
    phase: Overdue
    transitionTime: "2027-01-01T11:47:48Z"
    uid: 8820f9ba-3784-4c8d-9156-1e8a7b665979
