- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:13Z"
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
      time: "2026-12-27T12:17:13Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:18Z"
    name: abandoned
    namespace: released
    uid: 7ad24dbf-5133-4466-82e4-cefc26f47bd7
  spec:
    dueTime: "2026-12-27T12:16:14Z"
    notify:
    - providerName: rejecting
    priority: Normal
    state: Active
    title: Do abandoned
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:13Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:13Z"
      message: due at 2026-12-27T12:16:14Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:13Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:16:14Z"
        providerName: rejecting
        reason: Refused
        result: DeadLettered
        time: "2026-12-27T12:17:18Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:16:14Z"
      startTime: "2026-12-27T12:17:13Z"
    notifications:
    - idempotencyKey: work-item:7ad24dbf-5133-4466-82e4-cefc26f47bd7:status:Overdue:1:rejecting
      occurrence: 1
      outboxName: abandoned-overdue-1-ab3c2e00
      phase: Superseded
      providerName: rejecting
      reason: Abandoned
      transition: Overdue
      transitionTime: "2026-12-27T12:17:13Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:13Z"
    overdueTime: "2026-12-27T12:16:14Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:13Z"
    uid: 7ad24dbf-5133-4466-82e4-cefc26f47bd7
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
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
      time: "2026-12-27T12:16:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:07Z"
    name: cancelled
    namespace: released
    uid: aae127f2-85df-4b7f-bc83-06aa55f609d3
  spec:
    dueTime: "2026-12-27T12:15:05Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Cancelled
    title: Do cancelled
  status:
    cancelledDueTime: "2026-12-27T12:15:05Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:07Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:06Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-27T12:15:05Z"
        recordedTime: "2026-12-27T12:16:07Z"
        type: Cancelled
      deliveries:
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: accepting
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:05Z"
      startTime: "2026-12-27T12:16:04Z"
    notifications:
    - idempotencyKey: work-item:aae127f2-85df-4b7f-bc83-06aa55f609d3:status:Overdue:1:accepting
      occurrence: 1
      outboxName: cancelled-overdue-1-a065c48f
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-27T12:16:04Z"
    - idempotencyKey: work-item:aae127f2-85df-4b7f-bc83-06aa55f609d3:status:Overdue:1:plain
      occurrence: 1
      outboxName: cancelled-overdue-1-146c5c17
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:04Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:04Z"
    overdueTime: "2026-12-27T12:15:05Z"
    phase: Cancelled
    transitionTime: "2026-12-27T12:16:07Z"
    uid: aae127f2-85df-4b7f-bc83-06aa55f609d3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:28Z"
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
      time: "2026-12-27T12:16:28Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:28Z"
    name: channels-pending
    namespace: released
    uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
  spec:
    dueTime: "2026-12-27T12:15:29Z"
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
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: due at 2026-12-27T12:15:29Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:15:29Z"
      startTime: "2026-12-27T12:16:28Z"
    notifications:
    - idempotencyKey: work-item:3a0e0339-f3c1-4334-a516-ff730e3293f3:status:Overdue:1:slack
      occurrence: 1
      outboxName: channels-pending-overdue-1-d28d9d2e
      phase: Recorded
      providerName: slack
      transition: Overdue
      transitionTime: "2026-12-27T12:16:28Z"
    - idempotencyKey: work-item:3a0e0339-f3c1-4334-a516-ff730e3293f3:status:Overdue:1:teams
      occurrence: 1
      outboxName: channels-pending-overdue-1-9ff3c41e
      phase: Recorded
      providerName: teams
      transition: Overdue
      transitionTime: "2026-12-27T12:16:28Z"
    - idempotencyKey: work-item:3a0e0339-f3c1-4334-a516-ff730e3293f3:status:Overdue:1:pager
      incidentKey: work-item:3a0e0339-f3c1-4334-a516-ff730e3293f3:status:Overdue:1:pager
      occurrence: 1
      outboxName: channels-pending-overdue-1-7004e105
      phase: Recorded
      providerName: pager
      transition: Overdue
      transitionTime: "2026-12-27T12:16:28Z"
    - idempotencyKey: work-item:3a0e0339-f3c1-4334-a516-ff730e3293f3:status:Overdue:1:mail
      occurrence: 1
      outboxName: channels-pending-overdue-1-53639c05
      phase: Recorded
      providerName: mail
      transition: Overdue
      transitionTime: "2026-12-27T12:16:28Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:28Z"
    overdueTime: "2026-12-27T12:15:29Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:28Z"
    uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:25Z"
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
      time: "2026-12-27T12:16:25Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:25Z"
    name: channels-sent
    namespace: released
    uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
  spec:
    dueTime: "2026-12-27T12:15:26Z"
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
    - lastTransitionTime: "2026-12-27T12:16:25Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:25Z"
      message: due at 2026-12-27T12:15:26Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:25Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:15:26Z"
        providerName: slack
        result: Sent
        time: "2026-12-27T12:16:25Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:15:26Z"
        providerName: teams
        result: Sent
        time: "2026-12-27T12:16:25Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:15:26Z"
        providerName: pager
        result: Sent
        time: "2026-12-27T12:16:25Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:15:26Z"
        providerName: mail
        recipient: ada@example.com, bob@example.com
        result: Sent
        time: "2026-12-27T12:16:25Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:26Z"
      startTime: "2026-12-27T12:16:25Z"
    notifications:
    - idempotencyKey: work-item:465ea0d8-14e4-4cf1-80a8-55c5638962ce:status:Overdue:1:slack
      occurrence: 1
      outboxName: channels-sent-overdue-1-04ca2f09
      phase: Sent
      providerName: slack
      transition: Overdue
      transitionTime: "2026-12-27T12:16:25Z"
    - idempotencyKey: work-item:465ea0d8-14e4-4cf1-80a8-55c5638962ce:status:Overdue:1:teams
      occurrence: 1
      outboxName: channels-sent-overdue-1-5ec7ba4a
      phase: Sent
      providerName: teams
      transition: Overdue
      transitionTime: "2026-12-27T12:16:25Z"
    - idempotencyKey: work-item:465ea0d8-14e4-4cf1-80a8-55c5638962ce:status:Overdue:1:pager
      incidentKey: work-item:465ea0d8-14e4-4cf1-80a8-55c5638962ce:status:Overdue:1:pager
      occurrence: 1
      outboxName: channels-sent-overdue-1-4ca74a37
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2026-12-27T12:16:25Z"
    - idempotencyKey: work-item:465ea0d8-14e4-4cf1-80a8-55c5638962ce:status:Overdue:1:mail
      occurrence: 1
      outboxName: channels-sent-overdue-1-a5269193
      phase: Sent
      providerName: mail
      transition: Overdue
      transitionTime: "2026-12-27T12:16:25Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:25Z"
    overdueTime: "2026-12-27T12:15:26Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:25Z"
    uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"c7f52598ff92"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"c7f52598ff92"}}'
      workitem.dev/object: cm-acknowledged
      workitem.dev/object-date: "2026-12-27T11:16:34Z"
    creationTimestamp: "2026-12-27T12:16:34Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 9e13cce0-7356-4752-898c-4f907629c168
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-27T12:16:34Z"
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
      time: "2026-12-27T12:16:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:34Z"
    name: cm-acknowledged-2026-12-27-cf489e9d
    namespace: released
    uid: f197d8d4-9d3f-49cf-bbfb-c6f96dd9ab71
  spec:
    acknowledgement:
      by: admin
      dueTime: "2026-12-27T11:16:34Z"
      occurrence: 1
      phase: Overdue
      time: "2026-12-27T12:16:34Z"
      uid: f197d8d4-9d3f-49cf-bbfb-c6f96dd9ab71
    assignee: ada
    dueTime: "2026-12-27T11:16:34Z"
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
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: due at 2026-12-27T11:16:34Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: acknowledged by admin
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    history:
      actions:
      - by: admin
        dueTime: "2026-12-27T11:16:34Z"
        recordedTime: "2026-12-27T12:16:34Z"
        time: "2026-12-27T12:16:34Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2026-12-27T11:16:34Z"
        providerName: tracker
        result: Sent
        time: "2026-12-27T12:16:34Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T11:16:34Z"
        recorded:
        - sha256:0e8a40065bd5c51a
      startTime: "2026-12-27T12:16:34Z"
    notifications:
    - idempotencyKey: work-item:f197d8d4-9d3f-49cf-bbfb-c6f96dd9ab71:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-acknowledged-2026-12-27-cf489e9d-overdue-1-0e88c7de
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-27T12:16:34Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:34Z"
    overdueTime: "2026-12-27T11:16:34Z"
    phase: Overdue
    reminderDueTime: "2026-12-27T11:16:34Z"
    transitionTime: "2026-12-27T12:16:34Z"
    uid: f197d8d4-9d3f-49cf-bbfb-c6f96dd9ab71
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"d91398f836cc"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"d91398f836cc"}}'
      workitem.dev/object: cm-cancelled
      workitem.dev/object-date: "2026-12-27T11:16:36Z"
    creationTimestamp: "2026-12-27T12:16:36Z"
    generation: 2
    labels:
      workitem.dev/object-uid: acc2db8e-f709-4d54-aa1b-4c98d03bc1da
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
      time: "2026-12-27T12:16:36Z"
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
      time: "2026-12-27T12:16:36Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:36Z"
    name: cm-cancelled-2026-12-27-aa23dcac
    namespace: released
    uid: 326b2062-d631-4020-ae56-68a268952851
  spec:
    assignee: ada
    dueTime: "2026-12-27T11:16:36Z"
    lastAction:
      by: admin
      dueTime: "2026-12-27T11:16:36Z"
      time: "2026-12-27T12:16:36Z"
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
    cancelledDueTime: "2026-12-27T11:16:36Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:36Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:36Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:36Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-27T11:16:36Z"
        recordedTime: "2026-12-27T12:16:36Z"
        time: "2026-12-27T12:16:36Z"
        type: Cancelled
      deliveries:
      - dueTime: "2026-12-27T11:16:36Z"
        providerName: tracker
        result: Sent
        time: "2026-12-27T12:16:36Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T11:16:36Z"
        recorded:
        - sha256:e3e53e974a645ce8
      startTime: "2026-12-27T12:16:36Z"
    notifications:
    - idempotencyKey: work-item:326b2062-d631-4020-ae56-68a268952851:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-cancelled-2026-12-27-aa23dcac-overdue-1-d8435fdd
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-27T12:16:36Z"
    - cleared:
        reason: Cancelled
      idempotencyKey: work-item:326b2062-d631-4020-ae56-68a268952851:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-cancelled-2026-12-27-aa23dcac-cleared-1-1-46dd5de7
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2026-12-27T12:16:36Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:36Z"
    overdueTime: "2026-12-27T11:16:36Z"
    phase: Cancelled
    reminderDueTime: "2026-12-27T11:16:36Z"
    transitionTime: "2026-12-27T12:16:36Z"
    uid: 326b2062-d631-4020-ae56-68a268952851
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"c19ebe019364"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"c19ebe019364"}}'
      workitem.dev/object: cm-completed
      workitem.dev/object-date: "2026-12-27T11:16:35Z"
    creationTimestamp: "2026-12-27T12:16:35Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 2cbe2b69-cbc9-414c-a177-25bce6a1e86f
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
      time: "2026-12-27T12:16:35Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-27T12:16:36Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:36Z"
    name: cm-completed-2026-12-27-0d66f4e1
    namespace: released
    uid: 02c8e4c1-de87-47af-9a69-880c79ae340a
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2026-12-27T11:16:35Z"
      time: "2026-12-27T12:16:36Z"
    dueTime: "2026-12-27T11:16:35Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Completed
    title: Renew cm-completed
  status:
    assignee: ada
    completedDueTime: "2026-12-27T11:16:35Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:35Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:36Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:35Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-27T11:16:35Z"
        recordedTime: "2026-12-27T12:16:36Z"
        time: "2026-12-27T12:16:36Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-27T11:16:35Z"
        providerName: tracker
        result: Sent
        time: "2026-12-27T12:16:35Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T11:16:35Z"
        recorded:
        - sha256:1f6de6c6ca16d6e6
      startTime: "2026-12-27T12:16:35Z"
    notifications:
    - idempotencyKey: work-item:02c8e4c1-de87-47af-9a69-880c79ae340a:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-completed-2026-12-27-0d66f4e1-overdue-1-83b3343c
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-27T12:16:35Z"
    - cleared:
        reason: Completed
      idempotencyKey: work-item:02c8e4c1-de87-47af-9a69-880c79ae340a:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-completed-2026-12-27-0d66f4e1-cleared-1-1-5d82fcc4
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2026-12-27T12:16:36Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:35Z"
    overdueTime: "2026-12-27T11:16:35Z"
    phase: Completed
    reminderDueTime: "2026-12-27T11:16:35Z"
    transitionTime: "2026-12-27T12:16:36Z"
    uid: 02c8e4c1-de87-47af-9a69-880c79ae340a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"ac7823a43952"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"ac7823a43952"}}'
      workitem.dev/object: cm-deleted
      workitem.dev/withdrawn-object-date: "2026-12-27T11:16:38Z"
    creationTimestamp: "2026-12-27T12:16:38Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 7323739d-7756-4bd9-af92-87f71bb4d1a6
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
      time: "2026-12-27T12:16:44Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:44Z"
    name: cm-deleted-2026-12-27-add7fa52
    namespace: released
    uid: ccea4039-a49e-44c2-8022-5f73a70bde73
  spec:
    assignee: ada
    dueTime: "2026-12-27T11:16:38Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-deleted
  status:
    assignee: ada
    cancelledDueTime: "2026-12-27T11:16:38Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:38Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:44Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:38Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-27T11:16:38Z"
        recordedTime: "2026-12-27T12:16:44Z"
        type: Cancelled
      deliveries:
      - dueTime: "2026-12-27T11:16:38Z"
        providerName: tracker
        result: Sent
        time: "2026-12-27T12:16:38Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T11:16:38Z"
      startTime: "2026-12-27T12:16:38Z"
    notifications:
    - idempotencyKey: work-item:ccea4039-a49e-44c2-8022-5f73a70bde73:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-deleted-2026-12-27-add7fa52-overdue-1-1500a84d
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-27T12:16:38Z"
    - cleared:
        reason: Cancelled
      idempotencyKey: work-item:ccea4039-a49e-44c2-8022-5f73a70bde73:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-deleted-2026-12-27-add7fa52-cleared-1-1-6c0f525e
      phase: Recorded
      providerName: tracker
      transition: Cleared
      transitionTime: "2026-12-27T12:16:44Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:38Z"
    overdueTime: "2026-12-27T11:16:38Z"
    phase: Cancelled
    reminderDueTime: "2026-12-27T11:16:38Z"
    transitionTime: "2026-12-27T12:16:44Z"
    uid: ccea4039-a49e-44c2-8022-5f73a70bde73
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"f08d7e12e1df"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"f08d7e12e1df"}}'
      workitem.dev/object: cm-earlier-template-open
      workitem.dev/object-date: "2027-01-26T12:16:32Z"
    creationTimestamp: "2026-12-27T12:16:32Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 322c50ae-cdcd-4902-8f92-28d75755a67f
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
      time: "2026-12-27T12:16:32Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:32Z"
    name: cm-earlier-template-open-2027-01-26-15747e2f
    namespace: released
    uid: 2ca189c9-f441-4b52-bb40-82c3e296bd96
  spec:
    assignee: ada
    dueTime: "2027-01-26T12:16:32Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-earlier-template-open
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:32Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:32Z"
      message: due at 2027-01-26T12:16:32Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:32Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2027-01-26T12:16:32Z"
      startTime: "2026-12-27T12:16:32Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-27T12:16:32Z"
    uid: 2ca189c9-f441-4b52-bb40-82c3e296bd96
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"92037be5ca6a"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"92037be5ca6a"}}'
      workitem.dev/object: cm-earlier-template-overdue
      workitem.dev/object-date: "2026-12-27T11:16:33Z"
    creationTimestamp: "2026-12-27T12:16:33Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 39df01ae-d758-4590-bc48-bc3ddd44aa8d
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
      time: "2026-12-27T12:16:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:33Z"
    name: cm-earlier-template-overdue-2026-12-27-1a5bcaaa
    namespace: released
    uid: c1fcb38e-db46-4ca3-9e68-f5f8c5ee584d
  spec:
    assignee: ada
    dueTime: "2026-12-27T11:16:33Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-earlier-template-overdue
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:33Z"
      message: due at 2026-12-27T11:16:33Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:33Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T11:16:33Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:33Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T11:16:33Z"
      startTime: "2026-12-27T12:16:33Z"
    notifications:
    - idempotencyKey: work-item:c1fcb38e-db46-4ca3-9e68-f5f8c5ee584d:status:Overdue:1:plain
      occurrence: 1
      outboxName: cm-earlier-template-overdue-2026-12-27-1a5bcaaa-overdue-1-4cd60025
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:33Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:33Z"
    overdueTime: "2026-12-27T11:16:33Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:33Z"
    uid: c1fcb38e-db46-4ca3-9e68-f5f8c5ee584d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"0340cd88a8f8"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"0340cd88a8f8"}}'
      workitem.dev/object: cm-edited
      workitem.dev/object-date: "2027-01-26T12:16:36Z"
    creationTimestamp: "2026-12-27T12:16:36Z"
    generation: 2
    labels:
      workitem.dev/object-uid: ba57e588-ceb7-4b5f-9929-5b5281d3a2e5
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
      time: "2026-12-27T12:16:36Z"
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
      time: "2026-12-27T12:16:36Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:36Z"
    name: cm-edited-2027-01-26-e5af6df4
    namespace: released
    uid: a8405e63-c246-417c-ae6b-b87d3c30d5cc
  spec:
    assignee: carol
    dueTime: "2027-01-26T12:16:36Z"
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
    - lastTransitionTime: "2026-12-27T12:16:36Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:36Z"
      message: due at 2027-01-26T12:16:36Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:36Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    history:
      actions:
      - assignee: carol
        dueTime: "2027-01-26T12:16:36Z"
        recordedTime: "2026-12-27T12:16:36Z"
        type: Assigned
      observed:
        dueTime: "2027-01-26T12:16:36Z"
      startTime: "2026-12-27T12:16:36Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2027-01-26T12:16:36Z"
    transitionTime: "2026-12-27T12:16:36Z"
    uid: a8405e63-c246-417c-ae6b-b87d3c30d5cc
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"031c5d9d0317"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"031c5d9d0317"}}'
      workitem.dev/object: cm-limited-b
      workitem.dev/object-date: "2027-01-26"
    creationTimestamp: "2026-12-27T12:16:44Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 7dfa3c6d-ad13-465c-97c6-7955cfb7d83a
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
      time: "2026-12-27T12:16:44Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:44Z"
    name: cm-limited-b-2027-01-26-8383f988
    namespace: released
    uid: d1bb40f1-632d-44f8-9f62-c7db2fc97d44
  spec:
    assignee: ada
    dueTime: "2027-01-26T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-limited-b
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:44Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:44Z"
      message: due at 2027-01-26T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:44Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2027-01-26T08:00:00Z"
      startTime: "2026-12-27T12:16:44Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-27T12:16:44Z"
    uid: d1bb40f1-632d-44f8-9f62-c7db2fc97d44
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"25c5add38404"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"25c5add38404"}}'
      workitem.dev/object: cm-moved
      workitem.dev/object-date: "2027-03-27T12:16:37Z"
      workitem.dev/previous-object-date: "2026-12-27T11:16:37Z"
    creationTimestamp: "2026-12-27T12:16:37Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 9e9e20fa-4052-4c1d-90ee-f4b6ef8fc0dd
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
      time: "2026-12-27T12:16:37Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:37Z"
    name: cm-moved-2026-12-27-ccf127c0
    namespace: released
    uid: 4f0e462e-5451-4a42-b914-ab1d222ee042
  spec:
    assignee: ada
    dueTime: "2027-03-27T12:16:37Z"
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
    - lastTransitionTime: "2026-12-27T12:16:37Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:37Z"
      message: due at 2027-03-27T12:16:37Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:37Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-27T11:16:37Z"
        newDueTime: "2027-03-27T12:16:37Z"
        recordedTime: "2026-12-27T12:16:37Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-27T11:16:37Z"
        providerName: tracker
        result: Sent
        time: "2026-12-27T12:16:37Z"
        transition: Overdue
      observed:
        dueTime: "2027-03-27T12:16:37Z"
      startTime: "2026-12-27T12:16:37Z"
    notifications:
    - idempotencyKey: work-item:4f0e462e-5451-4a42-b914-ab1d222ee042:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-moved-2026-12-27-ccf127c0-overdue-1-4af27706
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-27T12:16:37Z"
    - cleared:
        reason: Rescheduled
      idempotencyKey: work-item:4f0e462e-5451-4a42-b914-ab1d222ee042:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-moved-2026-12-27-ccf127c0-cleared-1-1-90e65d0d
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2026-12-27T12:16:37Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:37Z"
    overdueTime: "2026-12-27T11:16:37Z"
    phase: Open
    reminderDueTime: "2027-03-27T12:16:37Z"
    reminderPreviousDueTime: "2026-12-27T11:16:37Z"
    reminderStartTime: "2026-12-27T12:16:37Z"
    transitionTime: "2026-12-27T12:16:37Z"
    uid: 4f0e462e-5451-4a42-b914-ab1d222ee042
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"e8b54495e6c5"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"e8b54495e6c5"}}'
      workitem.dev/object: cm-moved-completed
      workitem.dev/object-date: "2026-12-27T11:16:37Z"
    creationTimestamp: "2026-12-27T12:16:37Z"
    generation: 3
    labels:
      workitem.dev/object-uid: b3e1b2e8-80ba-41f7-aa8e-6878e6820899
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
      time: "2026-12-27T12:16:38Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:38Z"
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
      time: "2026-12-27T12:16:40Z"
    name: cm-moved-completed-2026-12-27-e890f973
    namespace: released
    uid: 105d6ce1-fd68-4fe5-a405-1a0a85e63d08
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2027-03-27T12:16:37Z"
      time: "2026-12-27T12:16:38Z"
    dueTime: "2027-03-27T12:16:37Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Completed
    title: Renew cm-moved-completed
  status:
    assignee: ada
    completedDueTime: "2027-03-27T12:16:37Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:37Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:37Z"
      message: the item is completed
      observedGeneration: 3
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:37Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-27T11:16:37Z"
        newDueTime: "2027-03-27T12:16:37Z"
        recordedTime: "2026-12-27T12:16:37Z"
        type: Rescheduled
      - by: admin
        dueTime: "2027-03-27T12:16:37Z"
        recordedTime: "2026-12-27T12:16:38Z"
        time: "2026-12-27T12:16:38Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-27T11:16:37Z"
        providerName: tracker
        result: Sent
        time: "2026-12-27T12:16:37Z"
        transition: Overdue
      observed:
        dueTime: "2027-03-27T12:16:37Z"
        recorded:
        - sha256:62de4019f32a05a4
      startTime: "2026-12-27T12:16:37Z"
    notifications:
    - idempotencyKey: work-item:105d6ce1-fd68-4fe5-a405-1a0a85e63d08:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-moved-completed-2026-12-27-e890f973-overdue-1-c9381a2d
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-27T12:16:37Z"
    - cleared:
        reason: Rescheduled
      idempotencyKey: work-item:105d6ce1-fd68-4fe5-a405-1a0a85e63d08:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-moved-completed-2026-12-27-e890f973-cleared-1-1-8adf2e83
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2026-12-27T12:16:37Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:37Z"
    overdueTime: "2026-12-27T11:16:37Z"
    phase: Completed
    reminderDueTime: "2027-03-27T12:16:37Z"
    reminderPreviousDueTime: "2026-12-27T11:16:37Z"
    reminderStartTime: "2026-12-27T12:16:37Z"
    transitionTime: "2026-12-27T12:16:38Z"
    uid: 105d6ce1-fd68-4fe5-a405-1a0a85e63d08
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"e8b54495e6c5"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"e8b54495e6c5"}}'
      workitem.dev/object: cm-moved-completed
      workitem.dev/object-date: "2027-03-27T12:16:37Z"
    creationTimestamp: "2026-12-27T12:16:40Z"
    generation: 1
    labels:
      workitem.dev/object-uid: b3e1b2e8-80ba-41f7-aa8e-6878e6820899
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
      time: "2026-12-27T12:16:40Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:40Z"
    name: cm-moved-completed-2027-03-27-bd79167f
    namespace: released
    uid: c48701d0-2de2-4395-a9a1-ccf100abf90f
  spec:
    assignee: ada
    dueTime: "2027-03-27T12:16:37Z"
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
    - lastTransitionTime: "2026-12-27T12:16:40Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:40Z"
      message: due at 2027-03-27T12:16:37Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:40Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2027-03-27T12:16:37Z"
      startTime: "2026-12-27T12:16:40Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-03-27T12:16:37Z"
    transitionTime: "2026-12-27T12:16:40Z"
    uid: c48701d0-2de2-4395-a9a1-ccf100abf90f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"9b00afd55091"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"9b00afd55091"}}'
      workitem.dev/object: cm-open
      workitem.dev/object-date: "2027-01-26T12:16:33Z"
    creationTimestamp: "2026-12-27T12:16:33Z"
    generation: 1
    labels:
      workitem.dev/object-uid: d045bf9b-475c-412e-a901-8fffa75434b8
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
      time: "2026-12-27T12:16:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:33Z"
    name: cm-open-2027-01-26-cdf78369
    namespace: released
    uid: e76408b5-4fcd-4a5a-9aca-f637d865a8f8
  spec:
    assignee: ada
    dueTime: "2027-01-26T12:16:33Z"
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
    - lastTransitionTime: "2026-12-27T12:16:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:33Z"
      message: due at 2027-01-26T12:16:33Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:33Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2027-01-26T12:16:33Z"
      startTime: "2026-12-27T12:16:33Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-26T12:16:33Z"
    transitionTime: "2026-12-27T12:16:33Z"
    uid: e76408b5-4fcd-4a5a-9aca-f637d865a8f8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"3ec7e362364c"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"3ec7e362364c"}}'
      workitem.dev/object: cm-orphaned
      workitem.dev/object-date: "2027-01-26"
    creationTimestamp: "2026-12-27T12:16:45Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 3394ad40-835a-4e23-aade-d2f8660bbdc9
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
      time: "2026-12-27T12:16:45Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:45Z"
    name: cm-orphaned-2027-01-26-5579f503
    namespace: released
    uid: b1f0de01-76be-40d9-86d5-c10111ae2867
  spec:
    assignee: ada
    dueTime: "2027-01-26T00:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-orphaned
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:45Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:45Z"
      message: due at 2027-01-26T00:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:45Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2027-01-26T00:00:00Z"
      startTime: "2026-12-27T12:16:45Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-27T12:16:45Z"
    uid: b1f0de01-76be-40d9-86d5-c10111ae2867
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"54984e325450"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"54984e325450"}}'
      workitem.dev/object: cm-overdue
      workitem.dev/object-date: "2026-12-27T11:16:33Z"
    creationTimestamp: "2026-12-27T12:16:33Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 7ed1e468-91a3-4779-8c34-a8042a88cd61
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
      time: "2026-12-27T12:16:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:33Z"
    name: cm-overdue-2026-12-27-a1c47947
    namespace: released
    uid: f9ddfbb6-b4f2-4b71-a966-5f8bbcfd456d
  spec:
    assignee: ada
    dueTime: "2026-12-27T11:16:33Z"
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
    - lastTransitionTime: "2026-12-27T12:16:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:33Z"
      message: due at 2026-12-27T11:16:33Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:33Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T11:16:33Z"
        providerName: tracker
        result: Sent
        time: "2026-12-27T12:16:33Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T11:16:33Z"
      startTime: "2026-12-27T12:16:33Z"
    notifications:
    - idempotencyKey: work-item:f9ddfbb6-b4f2-4b71-a966-5f8bbcfd456d:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-overdue-2026-12-27-a1c47947-overdue-1-224126bc
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-27T12:16:33Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:33Z"
    overdueTime: "2026-12-27T11:16:33Z"
    phase: Overdue
    reminderDueTime: "2026-12-27T11:16:33Z"
    transitionTime: "2026-12-27T12:16:33Z"
    uid: f9ddfbb6-b4f2-4b71-a966-5f8bbcfd456d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"1b0ed536deb3","spec/title":"1fff8c4779fd"},"fields":{"spec/assignee":"1b0ed536deb3","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"1fff8c4779fd"}}'
      workitem.dev/object: cm-reassigned
      workitem.dev/object-date: "2026-12-27T11:16:36Z"
    creationTimestamp: "2026-12-27T12:16:36Z"
    generation: 2
    labels:
      workitem.dev/object-uid: cd980bd4-f7cc-431d-b37e-bdc1f51f12a2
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
      time: "2026-12-27T12:16:37Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:37Z"
    name: cm-reassigned-2026-12-27-9c6b1ece
    namespace: released
    uid: 17fdeac6-6b59-403c-a5be-9cf558754aed
  spec:
    assignee: bob
    dueTime: "2026-12-27T11:16:36Z"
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
    - lastTransitionTime: "2026-12-27T12:16:36Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:36Z"
      message: due at 2026-12-27T11:16:36Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:37Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - assignee: bob
        dueTime: "2026-12-27T11:16:36Z"
        recordedTime: "2026-12-27T12:16:37Z"
        type: Assigned
      deliveries:
      - dueTime: "2026-12-27T11:16:36Z"
        providerName: tracker
        result: Sent
        time: "2026-12-27T12:16:37Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T11:16:36Z"
      startTime: "2026-12-27T12:16:36Z"
    notifications:
    - idempotencyKey: work-item:17fdeac6-6b59-403c-a5be-9cf558754aed:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-reassigned-2026-12-27-9c6b1ece-overdue-1-2f62dd74
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-27T12:16:36Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:36Z"
    overdueTime: "2026-12-27T11:16:36Z"
    phase: Overdue
    reminderDueTime: "2026-12-27T11:16:36Z"
    transitionTime: "2026-12-27T12:16:36Z"
    uid: 17fdeac6-6b59-403c-a5be-9cf558754aed
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"ff4966087596"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"ff4966087596"}}'
      workitem.dev/object: cm-reminded
      workitem.dev/object-date: "2026-12-30"
    creationTimestamp: "2026-12-27T12:16:34Z"
    generation: 1
    labels:
      workitem.dev/object-uid: bdeb0038-9a11-4840-8d82-d676ceee1d2c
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
      time: "2026-12-27T12:16:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:34Z"
    name: cm-reminded-2026-12-30-1310ec50
    namespace: released
    uid: 8f6a701f-913d-4cd0-8455-0736455d7db3
  spec:
    assignee: ada
    dueTime: "2026-12-30T00:00:00Z"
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
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: due at 2026-12-30T00:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-30T00:00:00Z"
        providerName: tracker
        result: Sent
        time: "2026-12-27T12:16:34Z"
        transition: Reminder
      observed:
        dueTime: "2026-12-30T00:00:00Z"
      startTime: "2026-12-27T12:16:34Z"
    notifications:
    - idempotencyKey: work-item:8f6a701f-913d-4cd0-8455-0736455d7db3:status:Reminder-604800-1798588800:1:tracker
      occurrence: 1
      outboxName: cm-reminded-2026-12-30-1310ec50-reminder-604800-1798588800-1-17fd3223
      phase: Sent
      providerName: tracker
      transition: Reminder
      transitionTime: "2026-12-27T12:16:34Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2026-12-30T00:00:00Z"
    transitionTime: "2026-12-27T12:16:34Z"
    uid: 8f6a701f-913d-4cd0-8455-0736455d7db3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"7991dec34808"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"7991dec34808"}}'
      workitem.dev/object: cm-snoozed
      workitem.dev/object-date: "2026-12-27T11:16:34Z"
    creationTimestamp: "2026-12-27T12:16:34Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 109b72e9-afa8-45b1-ba85-b73dc8c72f2a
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
      time: "2026-12-27T12:16:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-27T12:16:35Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:35Z"
    name: cm-snoozed-2026-12-27-49c58e28
    namespace: released
    uid: 865eb762-038d-46d4-81eb-4a68bab86942
  spec:
    assignee: ada
    dueTime: "2026-12-27T11:16:34Z"
    lastAction:
      by: admin
      dueTime: "2026-12-27T11:16:34Z"
      time: "2026-12-27T12:16:35Z"
      type: Snoozed
      until: "2026-12-28T12:16:35Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    snoozedUntil: "2026-12-28T12:16:35Z"
    state: Active
    title: Renew cm-snoozed
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:35Z"
      message: due at 2026-12-27T11:16:34Z, snoozed until 2026-12-28T12:16:35Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-27T11:16:34Z"
        recordedTime: "2026-12-27T12:16:35Z"
        time: "2026-12-27T12:16:35Z"
        type: Snoozed
        until: "2026-12-28T12:16:35Z"
      deliveries:
      - dueTime: "2026-12-27T11:16:34Z"
        providerName: tracker
        result: Sent
        time: "2026-12-27T12:16:34Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T11:16:34Z"
        recorded:
        - sha256:fa597cae156606f3
        snoozedUntil: "2026-12-28T12:16:35Z"
      startTime: "2026-12-27T12:16:34Z"
    notifications:
    - idempotencyKey: work-item:865eb762-038d-46d4-81eb-4a68bab86942:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-snoozed-2026-12-27-49c58e28-overdue-1-18fa6e62
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-27T12:16:34Z"
    - cleared:
        reason: Snoozed
      idempotencyKey: work-item:865eb762-038d-46d4-81eb-4a68bab86942:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-snoozed-2026-12-27-49c58e28-cleared-1-1-eaefe4c3
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2026-12-27T12:16:35Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:34Z"
    overdueTime: "2026-12-27T11:16:34Z"
    phase: Open
    reminderDueTime: "2026-12-27T11:16:34Z"
    transitionTime: "2026-12-27T12:16:35Z"
    uid: 865eb762-038d-46d4-81eb-4a68bab86942
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"721686af9c45"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"721686af9c45"}}'
      workitem.dev/object: cm-withdrawn
      workitem.dev/withdrawn-object-date: "2026-12-27T11:16:38Z"
    creationTimestamp: "2026-12-27T12:16:38Z"
    generation: 2
    labels:
      workitem.dev/object-uid: f7394f61-4fca-425f-ac1d-929874a1f5dc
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
      time: "2026-12-27T12:16:39Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:44Z"
    name: cm-withdrawn-2026-12-27-3f9b064c
    namespace: released
    uid: 11390f84-33b3-4411-8979-9bdb8b6e98b9
  spec:
    assignee: ada
    dueTime: "2026-12-27T11:16:38Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-withdrawn
  status:
    assignee: ada
    cancelledDueTime: "2026-12-27T11:16:38Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:38Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:39Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:38Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-27T11:16:38Z"
        recordedTime: "2026-12-27T12:16:39Z"
        type: Cancelled
      deliveries:
      - dueTime: "2026-12-27T11:16:38Z"
        providerName: tracker
        result: Sent
        time: "2026-12-27T12:16:38Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T11:16:38Z"
      startTime: "2026-12-27T12:16:38Z"
    notifications:
    - idempotencyKey: work-item:11390f84-33b3-4411-8979-9bdb8b6e98b9:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-2026-12-27-3f9b064c-overdue-1-05f3d92e
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-27T12:16:38Z"
    - cleared:
        reason: Cancelled
      idempotencyKey: work-item:11390f84-33b3-4411-8979-9bdb8b6e98b9:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-2026-12-27-3f9b064c-cleared-1-1-e51a0230
      phase: DeadLettered
      providerName: tracker
      reason: Refused
      transition: Cleared
      transitionTime: "2026-12-27T12:16:39Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:38Z"
    overdueTime: "2026-12-27T11:16:38Z"
    phase: Cancelled
    reminderDueTime: "2026-12-27T11:16:38Z"
    transitionTime: "2026-12-27T12:16:39Z"
    uid: 11390f84-33b3-4411-8979-9bdb8b6e98b9
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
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
      time: "2026-12-27T12:16:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:06Z"
    name: completed
    namespace: released
    uid: 8b8f28df-b693-4e45-bfe1-88c08ffaca4e
  spec:
    dueTime: "2026-12-27T12:15:05Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do completed
  status:
    completedDueTime: "2026-12-27T12:15:05Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:06Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-27T12:15:05Z"
        recordedTime: "2026-12-27T12:16:06Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: accepting
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:05Z"
      startTime: "2026-12-27T12:16:04Z"
    notifications:
    - idempotencyKey: work-item:8b8f28df-b693-4e45-bfe1-88c08ffaca4e:status:Overdue:1:accepting
      occurrence: 1
      outboxName: completed-overdue-1-bea9a577
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-27T12:16:04Z"
    - idempotencyKey: work-item:8b8f28df-b693-4e45-bfe1-88c08ffaca4e:status:Overdue:1:plain
      occurrence: 1
      outboxName: completed-overdue-1-2840284e
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:04Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:04Z"
    overdueTime: "2026-12-27T12:15:05Z"
    phase: Completed
    transitionTime: "2026-12-27T12:16:06Z"
    uid: 8b8f28df-b693-4e45-bfe1-88c08ffaca4e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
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
      time: "2026-12-27T12:16:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:06Z"
    name: completed-early
    namespace: released
    uid: 650db0f7-a6e9-44d0-ab4d-a9ebea98092d
  spec:
    dueTime: "2026-12-27T13:16:05Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do completed-early
  status:
    completedDueTime: "2026-12-27T13:16:05Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:06Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-27T13:16:05Z"
        recordedTime: "2026-12-27T12:16:06Z"
        type: Completed
      observed:
        dueTime: "2026-12-27T13:16:05Z"
      startTime: "2026-12-27T12:16:04Z"
    observedGeneration: 2
    phase: Completed
    transitionTime: "2026-12-27T12:16:06Z"
    uid: 650db0f7-a6e9-44d0-ab4d-a9ebea98092d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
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
      time: "2026-12-27T12:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:03Z"
    name: completed-unheard
    namespace: released
    uid: baf0a15f-e64d-4ecd-aa21-0ca3fb8d30a3
  spec:
    dueTime: "2026-12-27T12:16:04Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Completed
    title: Do completed-unheard
  status:
    completedDueTime: "2026-12-27T12:16:04Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 2
      reason: NotAllSent
      status: "False"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-27T12:16:04Z"
        recordedTime: "2026-12-27T12:17:03Z"
        type: Completed
      observed:
        dueTime: "2026-12-27T12:16:04Z"
      startTime: "2026-12-27T12:17:03Z"
    notifications:
    - idempotencyKey: work-item:baf0a15f-e64d-4ecd-aa21-0ca3fb8d30a3:status:Overdue:1:suspended
      occurrence: 1
      outboxName: completed-unheard-overdue-1-52da9d1f
      phase: Superseded
      providerName: suspended
      reason: WorkItemCompleted
      transition: Overdue
      transitionTime: "2026-12-27T12:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:03Z"
    overdueTime: "2026-12-27T12:16:04Z"
    phase: Completed
    transitionTime: "2026-12-27T12:17:03Z"
    uid: baf0a15f-e64d-4ecd-aa21-0ca3fb8d30a3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/digest-time: "2026-12-27T12:17:00Z"
    creationTimestamp: "2026-12-27T12:17:00Z"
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
      time: "2026-12-27T12:17:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:00Z"
    name: digest-pending-20261227t1217
    namespace: released
    uid: d3e2181e-bf1b-410b-b511-aaabf290db9d
  spec:
    description: |-
      Overdue (30)
      • Do repeated (repeated, due Sat 26 Dec 12:16)
      • Renew cm-earlier-template-overdue (cm-earlier-template-overdue-2026-12-27-1a5bcaaa, due Sun 27 Dec 11:16, ada)
      • Renew cm-overdue (cm-overdue-2026-12-27-a1c47947, due Sun 27 Dec 11:16, ada)
      • Renew cm-acknowledged (cm-acknowledged-2026-12-27-cf489e9d, due Sun 27 Dec 11:16, ada, acknowledged)
      • Renew cm-reassigned (cm-reassigned-2026-12-27-9c6b1ece, due Sun 27 Dec 11:16, bob)
      • Do restored-acknowledged (restored-acknowledged, due Sun 27 Dec 12:15, acknowledged)
      • Do restored-incident (restored-incident, due Sun 27 Dec 12:15)
      • Do restored-last (restored-last, due Sun 27 Dec 12:15)
      • Do restored-held (restored-held, due Sun 27 Dec 12:15)
      • Do restored-pending (restored-pending, due Sun 27 Dec 12:15)
      • Do escalated (escalated, due Sun 27 Dec 12:15)
      • Do overdue (overdue, due Sun 27 Dec 12:15)
      • Do unheard (unheard, due Sun 27 Dec 12:15)
      • Do plugin-ack-expired (plugin-ack-expired, due Sun 27 Dec 12:15)
      • Do plugin-acknowledged (plugin-acknowledged, due Sun 27 Dec 12:15, acknowledged)
      • Do channels-sent (channels-sent, due Sun 27 Dec 12:15)
      • Do incident-acknowledged (incident-acknowledged, due Sun 27 Dec 12:15, acknowledged)
      • Do channels-pending (channels-pending, due Sun 27 Dec 12:15)
      • Do grouping-0 (grouping-0, due Sun 27 Dec 12:15)
      • Do grouping-1 (grouping-1, due Sun 27 Dec 12:15)
      • Do grouping-2 (grouping-2, due Sun 27 Dec 12:15)
      • Do grouping-3 (grouping-3, due Sun 27 Dec 12:15)
      • Do grouping-4 (grouping-4, due Sun 27 Dec 12:15)
      • Do grouping-5 (grouping-5, due Sun 27 Dec 12:15)
      • Do grouping-6 (grouping-6, due Sun 27 Dec 12:15)
      • Do grouping-7 (grouping-7, due Sun 27 Dec 12:15)
      • Do grouping-8 (grouping-8, due Sun 27 Dec 12:15)
      • Do grouping-9 (grouping-9, due Sun 27 Dec 12:15)
      • Review access (missed-20261227t1216, due Sun 27 Dec 12:16)
      • Do snoozed-twice (snoozed-twice, due Sun 27 Dec 12:16)

      Due within 7 days (8)
      • Do open (open, due Sun 27 Dec 13:16)
      • Do snoozed (snoozed, due Sun 27 Dec 13:16)
      • Do reopened (reopened, due Sun 27 Dec 13:16)
      • Do reminded (reminded, due Tue 29 Dec 12:16)
      • Do plugin-reopened (plugin-reopened, due Tue 29 Dec 12:16, bob)
      • Renew cm-reminded (cm-reminded-2026-12-30-1310ec50, due Wed 30 Dec 00:00, ada)
      • Review access (started-open-20261230t0800, due Wed 30 Dec 08:00, ada)
      • Review access (run-early-20261230t0900, due Wed 30 Dec 09:00)

      Snoozed (2)
      • Renew cm-snoozed (cm-snoozed-2026-12-27-49c58e28, due Sun 27 Dec 11:16, ada, snoozed until Mon 28 Dec 12:16)
      • Do plugin-snoozed (plugin-snoozed, due Sun 27 Dec 12:15, snoozed until Mon 28 Dec 12:16)

      As of Sun 27 Dec 2026 12:17 (UTC).
    dueTime: "2026-12-27T12:17:00Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: 'Review access: 30 overdue, 8 due within 7 days, 2 snoozed'
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:00Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:00Z"
      message: due at 2026-12-27T12:17:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:00Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:17:00Z"
      startTime: "2026-12-27T12:17:00Z"
    notifications:
    - idempotencyKey: work-item:d3e2181e-bf1b-410b-b511-aaabf290db9d:status:Overdue:1:suspended
      occurrence: 1
      outboxName: digest-pending-20261227t1217-overdue-1-7ff5453e
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2026-12-27T12:17:00Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:00Z"
    overdueTime: "2026-12-27T12:17:00Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:00Z"
    uid: d3e2181e-bf1b-410b-b511-aaabf290db9d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/digest-time: "2026-12-27T12:17:00Z"
    creationTimestamp: "2026-12-27T12:17:00Z"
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
      time: "2026-12-27T12:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:02Z"
    name: digest-sent-20261227t1217
    namespace: released
    uid: ddaf3dd8-0827-4678-bb36-9eb303a3f249
  spec:
    completion:
      dueTime: "2026-12-27T12:17:00Z"
      note: The digest was sent.
      time: "2026-12-27T12:17:02Z"
    description: |-
      Overdue (30)
      • Do repeated (repeated, due Sat 26 Dec 12:16)
      • Renew cm-earlier-template-overdue (cm-earlier-template-overdue-2026-12-27-1a5bcaaa, due Sun 27 Dec 11:16, ada)
      • Renew cm-overdue (cm-overdue-2026-12-27-a1c47947, due Sun 27 Dec 11:16, ada)
      • Renew cm-acknowledged (cm-acknowledged-2026-12-27-cf489e9d, due Sun 27 Dec 11:16, ada, acknowledged)
      • Renew cm-reassigned (cm-reassigned-2026-12-27-9c6b1ece, due Sun 27 Dec 11:16, bob)
      • Do restored-acknowledged (restored-acknowledged, due Sun 27 Dec 12:15, acknowledged)
      • Do restored-incident (restored-incident, due Sun 27 Dec 12:15)
      • Do restored-last (restored-last, due Sun 27 Dec 12:15)
      • Do restored-held (restored-held, due Sun 27 Dec 12:15)
      • Do restored-pending (restored-pending, due Sun 27 Dec 12:15)
      • Do escalated (escalated, due Sun 27 Dec 12:15)
      • Do overdue (overdue, due Sun 27 Dec 12:15)
      • Do unheard (unheard, due Sun 27 Dec 12:15)
      • Do plugin-ack-expired (plugin-ack-expired, due Sun 27 Dec 12:15)
      • Do plugin-acknowledged (plugin-acknowledged, due Sun 27 Dec 12:15, acknowledged)
      • Do channels-sent (channels-sent, due Sun 27 Dec 12:15)
      • Do incident-acknowledged (incident-acknowledged, due Sun 27 Dec 12:15, acknowledged)
      • Do channels-pending (channels-pending, due Sun 27 Dec 12:15)
      • Do grouping-0 (grouping-0, due Sun 27 Dec 12:15)
      • Do grouping-1 (grouping-1, due Sun 27 Dec 12:15)
      • Do grouping-2 (grouping-2, due Sun 27 Dec 12:15)
      • Do grouping-3 (grouping-3, due Sun 27 Dec 12:15)
      • Do grouping-4 (grouping-4, due Sun 27 Dec 12:15)
      • Do grouping-5 (grouping-5, due Sun 27 Dec 12:15)
      • Do grouping-6 (grouping-6, due Sun 27 Dec 12:15)
      • Do grouping-7 (grouping-7, due Sun 27 Dec 12:15)
      • Do grouping-8 (grouping-8, due Sun 27 Dec 12:15)
      • Do grouping-9 (grouping-9, due Sun 27 Dec 12:15)
      • Review access (missed-20261227t1216, due Sun 27 Dec 12:16)
      • Do snoozed-twice (snoozed-twice, due Sun 27 Dec 12:16)

      Due within 7 days (8)
      • Do open (open, due Sun 27 Dec 13:16)
      • Do snoozed (snoozed, due Sun 27 Dec 13:16)
      • Do reopened (reopened, due Sun 27 Dec 13:16)
      • Do reminded (reminded, due Tue 29 Dec 12:16)
      • Do plugin-reopened (plugin-reopened, due Tue 29 Dec 12:16, bob)
      • Renew cm-reminded (cm-reminded-2026-12-30-1310ec50, due Wed 30 Dec 00:00, ada)
      • Review access (started-open-20261230t0800, due Wed 30 Dec 08:00, ada)
      • Review access (run-early-20261230t0900, due Wed 30 Dec 09:00)

      Snoozed (2)
      • Renew cm-snoozed (cm-snoozed-2026-12-27-49c58e28, due Sun 27 Dec 11:16, ada, snoozed until Mon 28 Dec 12:16)
      • Do plugin-snoozed (plugin-snoozed, due Sun 27 Dec 12:15, snoozed until Mon 28 Dec 12:16)

      As of Sun 27 Dec 2026 12:17 (UTC).
    dueTime: "2026-12-27T12:17:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    title: 'Review access: 30 overdue, 8 due within 7 days, 2 snoozed'
  status:
    completedDueTime: "2026-12-27T12:17:00Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:00Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:00Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-27T12:17:00Z"
        note: The digest was sent.
        recordedTime: "2026-12-27T12:17:02Z"
        time: "2026-12-27T12:17:02Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-27T12:17:00Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:17:00Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:17:00Z"
        recorded:
        - sha256:8e52252e71e86290
      startTime: "2026-12-27T12:17:00Z"
    notifications:
    - idempotencyKey: work-item:ddaf3dd8-0827-4678-bb36-9eb303a3f249:status:Overdue:1:plain
      occurrence: 1
      outboxName: digest-sent-20261227t1217-overdue-1-29f4c419
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:17:00Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:00Z"
    overdueTime: "2026-12-27T12:17:00Z"
    phase: Completed
    transitionTime: "2026-12-27T12:17:02Z"
    uid: ddaf3dd8-0827-4678-bb36-9eb303a3f249
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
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
      time: "2026-12-27T12:16:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:06Z"
    name: escalated
    namespace: released
    uid: 756c26bf-6de4-4449-b133-97fb6b867320
  spec:
    dueTime: "2026-12-27T12:15:05Z"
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
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: due at 2026-12-27T12:15:05Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:06Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    escalationLevel: 1
    history:
      deliveries:
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: accepting
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:15:05Z"
        escalationLevel: 1
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Escalated
      observed:
        dueTime: "2026-12-27T12:15:05Z"
      startTime: "2026-12-27T12:16:04Z"
    notifications:
    - idempotencyKey: work-item:756c26bf-6de4-4449-b133-97fb6b867320:status:Overdue:1:accepting
      occurrence: 1
      outboxName: escalated-overdue-1-c893b5af
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-27T12:16:04Z"
    - idempotencyKey: work-item:756c26bf-6de4-4449-b133-97fb6b867320:status:Overdue:1:plain
      occurrence: 1
      outboxName: escalated-overdue-1-33b5f3da
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:04Z"
    - escalationLevel: 1
      idempotencyKey: work-item:756c26bf-6de4-4449-b133-97fb6b867320:status:Escalated-1:1:plain
      occurrence: 1
      outboxName: escalated-escalated-1-1-e25b9209
      phase: Sent
      providerName: plain
      transition: Escalated
      transitionTime: "2026-12-27T12:16:04Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:04Z"
    overdueTime: "2026-12-27T12:15:05Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    uid: 756c26bf-6de4-4449-b133-97fb6b867320
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:28Z"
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
      time: "2026-12-27T12:16:28Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:31Z"
    name: grouping-0
    namespace: released
    uid: 0d13daf8-b0af-4996-b197-f25fd1538217
  spec:
    dueTime: "2026-12-27T12:15:29Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-0
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: due at 2026-12-27T12:15:29Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:15:29Z"
        providerName: grouping
        result: Sent
        time: "2026-12-27T12:16:30Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:29Z"
      startTime: "2026-12-27T12:16:28Z"
    notifications:
    - idempotencyKey: work-item:0d13daf8-b0af-4996-b197-f25fd1538217:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-0-overdue-1-d6cd9b0c
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-27T12:16:28Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:28Z"
    overdueTime: "2026-12-27T12:15:29Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:28Z"
    uid: 0d13daf8-b0af-4996-b197-f25fd1538217
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:28Z"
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
      time: "2026-12-27T12:16:28Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:31Z"
    name: grouping-1
    namespace: released
    uid: f28b763e-5aa6-419d-a6d2-87ce1afd8278
  spec:
    dueTime: "2026-12-27T12:15:29Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-1
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: due at 2026-12-27T12:15:29Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:15:29Z"
        providerName: grouping
        result: Sent
        time: "2026-12-27T12:16:30Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:29Z"
      startTime: "2026-12-27T12:16:28Z"
    notifications:
    - idempotencyKey: work-item:f28b763e-5aa6-419d-a6d2-87ce1afd8278:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-1-overdue-1-078af2b0
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-27T12:16:28Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:28Z"
    overdueTime: "2026-12-27T12:15:29Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:28Z"
    uid: f28b763e-5aa6-419d-a6d2-87ce1afd8278
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:28Z"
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
      time: "2026-12-27T12:16:28Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:30Z"
    name: grouping-2
    namespace: released
    uid: 59128b83-3266-4a62-9131-30f51a9ee775
  spec:
    dueTime: "2026-12-27T12:15:29Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-2
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: due at 2026-12-27T12:15:29Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:30Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:15:29Z"
        providerName: grouping
        result: Sent
        time: "2026-12-27T12:16:30Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:29Z"
      startTime: "2026-12-27T12:16:28Z"
    notifications:
    - idempotencyKey: work-item:59128b83-3266-4a62-9131-30f51a9ee775:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-2-overdue-1-b673ff18
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-27T12:16:28Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:28Z"
    overdueTime: "2026-12-27T12:15:29Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:28Z"
    uid: 59128b83-3266-4a62-9131-30f51a9ee775
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:28Z"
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
      time: "2026-12-27T12:16:28Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:31Z"
    name: grouping-3
    namespace: released
    uid: 23c829e8-31e8-4de8-ba53-9847cbb71522
  spec:
    dueTime: "2026-12-27T12:15:29Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-3
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: due at 2026-12-27T12:15:29Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:15:29Z"
        providerName: grouping
        result: Sent
        time: "2026-12-27T12:16:30Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:29Z"
      startTime: "2026-12-27T12:16:28Z"
    notifications:
    - idempotencyKey: work-item:23c829e8-31e8-4de8-ba53-9847cbb71522:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-3-overdue-1-c417d692
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-27T12:16:28Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:28Z"
    overdueTime: "2026-12-27T12:15:29Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:28Z"
    uid: 23c829e8-31e8-4de8-ba53-9847cbb71522
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:29Z"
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
      time: "2026-12-27T12:16:29Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:31Z"
    name: grouping-4
    namespace: released
    uid: 76cc1a8d-14eb-45d9-a6e2-84d07606710f
  spec:
    dueTime: "2026-12-27T12:15:30Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-4
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:29Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:29Z"
      message: due at 2026-12-27T12:15:30Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:30Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:15:30Z"
        providerName: grouping
        result: Sent
        time: "2026-12-27T12:16:30Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:30Z"
      startTime: "2026-12-27T12:16:29Z"
    notifications:
    - idempotencyKey: work-item:76cc1a8d-14eb-45d9-a6e2-84d07606710f:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-4-overdue-1-812e7584
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-27T12:16:29Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:29Z"
    overdueTime: "2026-12-27T12:15:30Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:29Z"
    uid: 76cc1a8d-14eb-45d9-a6e2-84d07606710f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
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
      time: "2026-12-27T12:16:31Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:31Z"
    name: grouping-5
    namespace: released
    uid: 134dd1cb-d8dd-4e21-875d-7990fbf823fb
  spec:
    dueTime: "2026-12-27T12:15:32Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-5
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: due at 2026-12-27T12:15:32Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:15:32Z"
      startTime: "2026-12-27T12:16:31Z"
    notifications:
    - idempotencyKey: work-item:134dd1cb-d8dd-4e21-875d-7990fbf823fb:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-5-overdue-1-3a415e13
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-27T12:16:31Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:31Z"
    overdueTime: "2026-12-27T12:15:32Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:31Z"
    uid: 134dd1cb-d8dd-4e21-875d-7990fbf823fb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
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
      time: "2026-12-27T12:16:31Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:31Z"
    name: grouping-6
    namespace: released
    uid: 8392e17c-72e4-410c-a1ca-b0a2202184f7
  spec:
    dueTime: "2026-12-27T12:15:32Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-6
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: due at 2026-12-27T12:15:32Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:15:32Z"
      startTime: "2026-12-27T12:16:31Z"
    notifications:
    - idempotencyKey: work-item:8392e17c-72e4-410c-a1ca-b0a2202184f7:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-6-overdue-1-027dba0f
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-27T12:16:31Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:31Z"
    overdueTime: "2026-12-27T12:15:32Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:31Z"
    uid: 8392e17c-72e4-410c-a1ca-b0a2202184f7
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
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
      time: "2026-12-27T12:16:31Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:31Z"
    name: grouping-7
    namespace: released
    uid: bb51c1d7-684a-4e35-8e8b-cec5f3b38d23
  spec:
    dueTime: "2026-12-27T12:15:32Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-7
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: due at 2026-12-27T12:15:32Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:15:32Z"
      startTime: "2026-12-27T12:16:31Z"
    notifications:
    - idempotencyKey: work-item:bb51c1d7-684a-4e35-8e8b-cec5f3b38d23:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-7-overdue-1-0f332c7e
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-27T12:16:31Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:31Z"
    overdueTime: "2026-12-27T12:15:32Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:31Z"
    uid: bb51c1d7-684a-4e35-8e8b-cec5f3b38d23
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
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
      time: "2026-12-27T12:16:31Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:31Z"
    name: grouping-8
    namespace: released
    uid: 30ab743b-a467-4b2a-9eb9-92a7ee2e2c13
  spec:
    dueTime: "2026-12-27T12:15:32Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-8
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: due at 2026-12-27T12:15:32Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:15:32Z"
      startTime: "2026-12-27T12:16:31Z"
    notifications:
    - idempotencyKey: work-item:30ab743b-a467-4b2a-9eb9-92a7ee2e2c13:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-8-overdue-1-783a047e
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-27T12:16:31Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:31Z"
    overdueTime: "2026-12-27T12:15:32Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:31Z"
    uid: 30ab743b-a467-4b2a-9eb9-92a7ee2e2c13
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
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
      time: "2026-12-27T12:16:31Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:31Z"
    name: grouping-9
    namespace: released
    uid: 99449b7c-e0c2-4891-984d-0e9fda774720
  spec:
    dueTime: "2026-12-27T12:15:32Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-9
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: due at 2026-12-27T12:15:32Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:15:32Z"
      startTime: "2026-12-27T12:16:31Z"
    notifications:
    - idempotencyKey: work-item:99449b7c-e0c2-4891-984d-0e9fda774720:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-9-overdue-1-1247a63a
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-27T12:16:31Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:31Z"
    overdueTime: "2026-12-27T12:15:32Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:31Z"
    uid: 99449b7c-e0c2-4891-984d-0e9fda774720
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:25Z"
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
      time: "2026-12-27T12:16:25Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-27T12:16:26Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:26Z"
    name: incident-acknowledged
    namespace: released
    uid: 7c1f37f7-b1f6-48bc-a339-e0243d712a73
  spec:
    acknowledgement:
      by: admin
      dueTime: "2026-12-27T12:15:26Z"
      occurrence: 1
      phase: Overdue
      time: "2026-12-27T12:16:26Z"
      uid: 7c1f37f7-b1f6-48bc-a339-e0243d712a73
    dueTime: "2026-12-27T12:15:26Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do incident-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:25Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:25Z"
      message: due at 2026-12-27T12:15:26Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:26Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2026-12-27T12:16:26Z"
      message: acknowledged by admin
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    history:
      actions:
      - by: admin
        dueTime: "2026-12-27T12:15:26Z"
        recordedTime: "2026-12-27T12:16:26Z"
        time: "2026-12-27T12:16:26Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2026-12-27T12:15:26Z"
        providerName: pager
        result: Sent
        time: "2026-12-27T12:16:26Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:26Z"
        recorded:
        - sha256:38a5012878234615
      startTime: "2026-12-27T12:16:25Z"
    notifications:
    - idempotencyKey: work-item:7c1f37f7-b1f6-48bc-a339-e0243d712a73:status:Overdue:1:pager
      incidentKey: work-item:7c1f37f7-b1f6-48bc-a339-e0243d712a73:status:Overdue:1:pager
      occurrence: 1
      outboxName: incident-acknowledged-overdue-1-88498c9b
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2026-12-27T12:16:25Z"
    - acknowledges: incident-acknowledged-overdue-1-88498c9b
      idempotencyKey: work-item:7c1f37f7-b1f6-48bc-a339-e0243d712a73:status:Acknowledged-1:1:pager
      occurrence: 1
      outboxName: incident-acknowledged-acknowledged-1-1-345c8606
      phase: Sent
      providerName: pager
      transition: Acknowledged
      transitionTime: "2026-12-27T12:16:26Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:25Z"
    overdueTime: "2026-12-27T12:15:26Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:25Z"
    uid: 7c1f37f7-b1f6-48bc-a339-e0243d712a73
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:26Z"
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
      time: "2026-12-27T12:16:26Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-27T12:16:27Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:27Z"
    name: incident-resolved
    namespace: released
    uid: 6387a9ac-4ef2-4dd0-92ae-df42962998fd
  spec:
    completion:
      by: admin
      dueTime: "2026-12-27T12:15:27Z"
      time: "2026-12-27T12:16:27Z"
    dueTime: "2026-12-27T12:15:27Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Completed
    title: Do incident-resolved
  status:
    completedDueTime: "2026-12-27T12:15:27Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:26Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:27Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:27Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-27T12:15:27Z"
        recordedTime: "2026-12-27T12:16:27Z"
        time: "2026-12-27T12:16:27Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-27T12:15:27Z"
        providerName: pager
        result: Sent
        time: "2026-12-27T12:16:27Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:27Z"
        recorded:
        - sha256:7e688cdeeb6d5547
      startTime: "2026-12-27T12:16:26Z"
    notifications:
    - idempotencyKey: work-item:6387a9ac-4ef2-4dd0-92ae-df42962998fd:status:Overdue:1:pager
      incidentKey: work-item:6387a9ac-4ef2-4dd0-92ae-df42962998fd:status:Overdue:1:pager
      occurrence: 1
      outboxName: incident-resolved-overdue-1-5c8c64c4
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2026-12-27T12:16:26Z"
    - cleared:
        outboxName: incident-resolved-overdue-1-5c8c64c4
        reason: Completed
      idempotencyKey: work-item:6387a9ac-4ef2-4dd0-92ae-df42962998fd:status:Cleared-1:1:pager
      occurrence: 1
      outboxName: incident-resolved-cleared-1-1-292df2fa
      phase: Sent
      providerName: pager
      transition: Cleared
      transitionTime: "2026-12-27T12:16:27Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:26Z"
    overdueTime: "2026-12-27T12:15:27Z"
    phase: Completed
    transitionTime: "2026-12-27T12:16:27Z"
    uid: 6387a9ac-4ef2-4dd0-92ae-df42962998fd
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:08Z"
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
      time: "2026-12-27T12:17:08Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:13Z"
    name: marked
    namespace: released
    uid: c1e141c9-02ad-47f1-9b91-d49d2fd2380c
  spec:
    dueTime: "2026-12-27T12:16:09Z"
    notify:
    - providerName: rejecting
    priority: Normal
    state: Active
    title: Do marked
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:08Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:08Z"
      message: due at 2026-12-27T12:16:09Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:13Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:16:09Z"
        providerName: rejecting
        reason: Refused
        result: DeadLettered
        time: "2026-12-27T12:17:13Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:16:09Z"
        providerName: rejecting
        reason: MarkedSent
        result: Sent
        time: "2026-12-27T12:17:13Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:16:09Z"
      startTime: "2026-12-27T12:17:08Z"
    notifications:
    - idempotencyKey: work-item:c1e141c9-02ad-47f1-9b91-d49d2fd2380c:status:Overdue:1:rejecting
      occurrence: 1
      outboxName: marked-overdue-1-0880827f
      phase: Sent
      providerName: rejecting
      reason: MarkedSent
      transition: Overdue
      transitionTime: "2026-12-27T12:17:08Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:08Z"
    overdueTime: "2026-12-27T12:16:09Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:08Z"
    uid: c1e141c9-02ad-47f1-9b91-d49d2fd2380c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:01Z"
    generation: 1
    labels:
      workitem.dev/schedule: missed
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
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
      time: "2026-12-27T12:16:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:01Z"
    name: missed-20261227t1216
    namespace: released
    uid: 391403a3-2869-4e68-bfc2-aca5669ccebf
  spec:
    dueTime: "2026-12-27T12:16:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: due at 2026-12-27T12:16:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:16:00Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:01Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:16:00Z"
      startTime: "2026-12-27T12:16:01Z"
    notifications:
    - idempotencyKey: work-item:391403a3-2869-4e68-bfc2-aca5669ccebf:status:Overdue:1:plain
      occurrence: 1
      outboxName: missed-20261227t1216-overdue-1-40dbe631
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:01Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:01Z"
    overdueTime: "2026-12-27T12:16:00Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:01Z"
    uid: 391403a3-2869-4e68-bfc2-aca5669ccebf
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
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
      time: "2026-12-27T12:16:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:04Z"
    name: open
    namespace: released
    uid: 5e2a204f-2904-4c57-aac9-1f32b4b369a2
  spec:
    dueTime: "2026-12-27T13:16:04Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do open
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: due at 2026-12-27T13:16:04Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T13:16:04Z"
      startTime: "2026-12-27T12:16:04Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-27T12:16:04Z"
    uid: 5e2a204f-2904-4c57-aac9-1f32b4b369a2
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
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
      time: "2026-12-27T12:16:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:05Z"
    name: overdue
    namespace: released
    uid: df0a16dd-62f3-4479-9c4e-90341b7a29c7
  spec:
    dueTime: "2026-12-27T12:15:05Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do overdue
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: due at 2026-12-27T12:15:05Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: accepting
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:05Z"
      startTime: "2026-12-27T12:16:04Z"
    notifications:
    - idempotencyKey: work-item:df0a16dd-62f3-4479-9c4e-90341b7a29c7:status:Overdue:1:accepting
      occurrence: 1
      outboxName: overdue-overdue-1-66acb29c
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-27T12:16:04Z"
    - idempotencyKey: work-item:df0a16dd-62f3-4479-9c4e-90341b7a29c7:status:Overdue:1:plain
      occurrence: 1
      outboxName: overdue-overdue-1-bf42584b
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:04Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:04Z"
    overdueTime: "2026-12-27T12:15:05Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    uid: df0a16dd-62f3-4479-9c4e-90341b7a29c7
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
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
      time: "2026-12-27T12:16:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-27T12:16:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:15Z"
    name: plugin-ack-expired
    namespace: released
    uid: c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1
  spec:
    acknowledgement:
      by: admin
      dueTime: "2026-12-27T12:15:10Z"
      occurrence: 1
      phase: Overdue
      time: "2026-12-27T12:16:10Z"
      uid: c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1
      until: "2026-12-27T12:16:15Z"
    dueTime: "2026-12-27T12:15:10Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do plugin-ack-expired
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: due at 2026-12-27T12:15:10Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:15Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-27T12:15:10Z"
        recordedTime: "2026-12-27T12:16:10Z"
        time: "2026-12-27T12:16:10Z"
        type: Acknowledged
        until: "2026-12-27T12:16:15Z"
      deliveries:
      - dueTime: "2026-12-27T12:15:10Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:09Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:15:10Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:15Z"
        transition: Repeated
      observed:
        dueTime: "2026-12-27T12:15:10Z"
        recorded:
        - sha256:82e1cbcd423579da
      startTime: "2026-12-27T12:16:09Z"
    notifications:
    - idempotencyKey: work-item:c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-ack-expired-overdue-1-fb101772
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:09Z"
    - cause: AcknowledgementEnded
      idempotencyKey: work-item:c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1:status:Repeated-1:1:plain
      occurrence: 1
      outboxName: plugin-ack-expired-repeated-1-1-c1d60bd0
      phase: Sent
      providerName: plain
      transition: Repeated
      transitionTime: "2026-12-27T12:16:15Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:09Z"
    overdueTime: "2026-12-27T12:15:10Z"
    phase: Overdue
    repeatTime: "2026-12-27T12:16:15Z"
    transitionTime: "2026-12-27T12:16:09Z"
    uid: c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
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
      time: "2026-12-27T12:16:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-27T12:16:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:09Z"
    name: plugin-acknowledged
    namespace: released
    uid: 2a586f1a-0d77-4dcb-8be4-4e6b87bedf34
  spec:
    acknowledgement:
      by: admin
      dueTime: "2026-12-27T12:15:10Z"
      note: Waiting for the CA
      occurrence: 1
      phase: Overdue
      time: "2026-12-27T12:16:09Z"
      uid: 2a586f1a-0d77-4dcb-8be4-4e6b87bedf34
      until: "2026-12-27T16:16:09Z"
    dueTime: "2026-12-27T12:15:10Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do plugin-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: due at 2026-12-27T12:15:10Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: acknowledged by admin until 2026-12-27T16:16:09Z
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    history:
      actions:
      - by: admin
        dueTime: "2026-12-27T12:15:10Z"
        note: Waiting for the CA
        recordedTime: "2026-12-27T12:16:09Z"
        time: "2026-12-27T12:16:09Z"
        type: Acknowledged
        until: "2026-12-27T16:16:09Z"
      deliveries:
      - dueTime: "2026-12-27T12:15:10Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:09Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:10Z"
        recorded:
        - sha256:46fdbd31e255f5c6
      startTime: "2026-12-27T12:16:09Z"
    notifications:
    - idempotencyKey: work-item:2a586f1a-0d77-4dcb-8be4-4e6b87bedf34:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-acknowledged-overdue-1-db0675d8
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:09Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:09Z"
    overdueTime: "2026-12-27T12:15:10Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:09Z"
    uid: 2a586f1a-0d77-4dcb-8be4-4e6b87bedf34
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:11Z"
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
      time: "2026-12-27T12:16:11Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-27T12:16:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:12Z"
    name: plugin-cancelled
    namespace: released
    uid: f7141fc6-2f98-4ea4-ae62-bf3ca46ea28a
  spec:
    dueTime: "2026-12-27T12:15:12Z"
    lastAction:
      by: admin
      dueTime: "2026-12-27T12:15:12Z"
      time: "2026-12-27T12:16:12Z"
      type: Cancelled
    notify:
    - providerName: plain
    priority: Normal
    state: Cancelled
    title: Do plugin-cancelled
  status:
    cancelledDueTime: "2026-12-27T12:15:12Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:11Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:12Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:11Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-27T12:15:12Z"
        recordedTime: "2026-12-27T12:16:12Z"
        time: "2026-12-27T12:16:12Z"
        type: Cancelled
      deliveries:
      - dueTime: "2026-12-27T12:15:12Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:11Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:12Z"
        recorded:
        - sha256:20f0ae1cbb101e8f
      startTime: "2026-12-27T12:16:11Z"
    notifications:
    - idempotencyKey: work-item:f7141fc6-2f98-4ea4-ae62-bf3ca46ea28a:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-cancelled-overdue-1-e4f3de94
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:11Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:11Z"
    overdueTime: "2026-12-27T12:15:12Z"
    phase: Cancelled
    transitionTime: "2026-12-27T12:16:12Z"
    uid: f7141fc6-2f98-4ea4-ae62-bf3ca46ea28a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:10Z"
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
      time: "2026-12-27T12:16:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-27T12:16:11Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:11Z"
    name: plugin-completed
    namespace: released
    uid: ad7550a8-6184-43e9-9630-08362caaec88
  spec:
    completion:
      by: admin
      dueTime: "2026-12-27T12:15:11Z"
      note: Serial 4711
      time: "2026-12-27T12:16:11Z"
    dueTime: "2026-12-27T12:15:11Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do plugin-completed
  status:
    completedDueTime: "2026-12-27T12:15:11Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:10Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:11Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:11Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-27T12:15:11Z"
        note: Serial 4711
        recordedTime: "2026-12-27T12:16:11Z"
        time: "2026-12-27T12:16:11Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-27T12:15:11Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:11Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:11Z"
        recorded:
        - sha256:3cc162abc217f034
      startTime: "2026-12-27T12:16:10Z"
    notifications:
    - idempotencyKey: work-item:ad7550a8-6184-43e9-9630-08362caaec88:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-completed-overdue-1-8c33683b
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:10Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:10Z"
    overdueTime: "2026-12-27T12:15:11Z"
    phase: Completed
    transitionTime: "2026-12-27T12:16:11Z"
    uid: ad7550a8-6184-43e9-9630-08362caaec88
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:12Z"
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
      time: "2026-12-27T12:16:12Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:assignee: {}
          f:lastAction: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-27T12:16:13Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:13Z"
    name: plugin-reopened
    namespace: released
    uid: 0b532d75-326e-4cfe-b5e2-9b09b93b6589
  spec:
    assignee: bob
    dueTime: "2026-12-29T12:16:13Z"
    lastAction:
      by: admin
      dueTime: "2026-12-29T12:16:13Z"
      time: "2026-12-27T12:16:13Z"
      type: Reopened
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do plugin-reopened
  status:
    assignee: bob
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:12Z"
      message: the status is up to date with the spec
      observedGeneration: 4
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:12Z"
      message: due at 2026-12-29T12:16:13Z
      observedGeneration: 4
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:13Z"
      message: no notification is due yet
      observedGeneration: 4
      reason: Pending
      status: "False"
      type: Notified
    history:
      actions:
      - assignee: bob
        by: admin
        dueTime: "2026-12-29T12:16:13Z"
        recordedTime: "2026-12-27T12:16:12Z"
        time: "2026-12-27T12:16:12Z"
        type: Assigned
      - by: admin
        dueTime: "2026-12-29T12:16:13Z"
        note: Too early
        recordedTime: "2026-12-27T12:16:12Z"
        time: "2026-12-27T12:16:12Z"
        type: Completed
      - by: admin
        dueTime: "2026-12-29T12:16:13Z"
        recordedTime: "2026-12-27T12:16:13Z"
        time: "2026-12-27T12:16:13Z"
        type: Reopened
      observed:
        dueTime: "2026-12-29T12:16:13Z"
        recorded:
        - sha256:4e3dbcdbeca5bf0b
      startTime: "2026-12-27T12:16:12Z"
    observedGeneration: 4
    phase: Open
    transitionTime: "2026-12-27T12:16:13Z"
    uid: 0b532d75-326e-4cfe-b5e2-9b09b93b6589
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:10Z"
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
      time: "2026-12-27T12:16:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-27T12:16:10Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:10Z"
    name: plugin-snoozed
    namespace: released
    uid: 9b60fdc6-9b68-48fb-a15b-740e7dc14e25
  spec:
    dueTime: "2026-12-27T12:15:11Z"
    lastAction:
      by: admin
      dueTime: "2026-12-27T12:15:11Z"
      time: "2026-12-27T12:16:10Z"
      type: Snoozed
      until: "2026-12-28T12:16:10Z"
    notify:
    - providerName: plain
    priority: Normal
    snoozedUntil: "2026-12-28T12:16:10Z"
    state: Active
    title: Do plugin-snoozed
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:10Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:10Z"
      message: due at 2026-12-27T12:15:11Z, snoozed until 2026-12-28T12:16:10Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:10Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-27T12:15:11Z"
        recordedTime: "2026-12-27T12:16:10Z"
        time: "2026-12-27T12:16:10Z"
        type: Snoozed
        until: "2026-12-28T12:16:10Z"
      deliveries:
      - dueTime: "2026-12-27T12:15:11Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:10Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:11Z"
        recorded:
        - sha256:f5e6a2e7deff9cf6
        snoozedUntil: "2026-12-28T12:16:10Z"
      startTime: "2026-12-27T12:16:10Z"
    notifications:
    - idempotencyKey: work-item:9b60fdc6-9b68-48fb-a15b-740e7dc14e25:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-snoozed-overdue-1-b9d125f5
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:10Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:10Z"
    overdueTime: "2026-12-27T12:15:11Z"
    phase: Open
    transitionTime: "2026-12-27T12:16:10Z"
    uid: 9b60fdc6-9b68-48fb-a15b-740e7dc14e25
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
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
      time: "2026-12-27T12:16:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:09Z"
    name: reminded
    namespace: released
    uid: b3c4786c-a342-4ce7-8d07-194f33ce3dda
  spec:
    dueTime: "2026-12-29T12:16:10Z"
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
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: due at 2026-12-29T12:16:10Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-29T12:16:10Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:09Z"
        transition: Reminder
      observed:
        dueTime: "2026-12-29T12:16:10Z"
      startTime: "2026-12-27T12:16:09Z"
    notifications:
    - idempotencyKey: work-item:b3c4786c-a342-4ce7-8d07-194f33ce3dda:status:Reminder-604800-1798546570:1:plain
      occurrence: 1
      outboxName: reminded-reminder-604800-1798546570-1-02402fc6
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2026-12-27T12:16:09Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2026-12-29T12:16:10Z"
    transitionTime: "2026-12-27T12:16:09Z"
    uid: b3c4786c-a342-4ce7-8d07-194f33ce3dda
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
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
      time: "2026-12-27T12:16:07Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:07Z"
    name: reopened
    namespace: released
    uid: 00470183-0025-4acf-88ab-8eff584a33b6
  spec:
    dueTime: "2026-12-27T13:16:08Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do reopened
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:06Z"
      message: due at 2026-12-27T13:16:08Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:06Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-27T12:15:05Z"
        recordedTime: "2026-12-27T12:16:06Z"
        type: Completed
      - dueTime: "2026-12-27T12:15:05Z"
        newDueTime: "2026-12-27T13:16:08Z"
        recordedTime: "2026-12-27T12:16:07Z"
        type: Rescheduled
      - dueTime: "2026-12-27T13:16:08Z"
        recordedTime: "2026-12-27T12:16:07Z"
        type: Reopened
      deliveries:
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: accepting
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T13:16:08Z"
      startTime: "2026-12-27T12:16:04Z"
    notifications:
    - idempotencyKey: work-item:00470183-0025-4acf-88ab-8eff584a33b6:status:Overdue:1:accepting
      occurrence: 1
      outboxName: reopened-overdue-1-5160f6d7
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-27T12:16:04Z"
    - idempotencyKey: work-item:00470183-0025-4acf-88ab-8eff584a33b6:status:Overdue:1:plain
      occurrence: 1
      outboxName: reopened-overdue-1-ae845774
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:04Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:04Z"
    overdueTime: "2026-12-27T12:15:05Z"
    phase: Open
    transitionTime: "2026-12-27T12:16:07Z"
    uid: 00470183-0025-4acf-88ab-8eff584a33b6
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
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
      time: "2026-12-27T12:16:09Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:25Z"
    name: repeated
    namespace: released
    uid: bd593a47-2d2e-4138-8444-02a8de6944f4
  spec:
    dueTime: "2026-12-26T12:16:25Z"
    notify:
    - providerName: plain
    priority: Normal
    repeatEvery: 1d
    state: Active
    title: Do repeated
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: due at 2026-12-26T12:16:25Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:25Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-26T12:16:25Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:09Z"
        transition: Overdue
      - dueTime: "2026-12-26T12:16:25Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:25Z"
        transition: Repeated
      observed:
        dueTime: "2026-12-26T12:16:25Z"
      startTime: "2026-12-27T12:16:09Z"
    notifications:
    - idempotencyKey: work-item:bd593a47-2d2e-4138-8444-02a8de6944f4:status:Overdue:1:plain
      occurrence: 1
      outboxName: repeated-overdue-1-d2a65198
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:09Z"
    - idempotencyKey: work-item:bd593a47-2d2e-4138-8444-02a8de6944f4:status:Repeated-1:1:plain
      occurrence: 1
      outboxName: repeated-repeated-1-1-2cd2e5c4
      phase: Sent
      providerName: plain
      transition: Repeated
      transitionTime: "2026-12-27T12:16:25Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:09Z"
    overdueTime: "2026-12-26T12:16:25Z"
    phase: Overdue
    repeatTime: "2026-12-27T12:16:25Z"
    transitionTime: "2026-12-27T12:16:09Z"
    uid: bd593a47-2d2e-4138-8444-02a8de6944f4
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:03Z"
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
      time: "2026-12-27T12:16:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:04Z"
    name: restored-acknowledged
    namespace: released
    uid: 50d5e96c-1462-4325-8f15-969f3ba3f3f6
  spec:
    acknowledgement:
      by: admin
      dueTime: "2026-12-27T12:15:01Z"
      occurrence: 1
      phase: Overdue
      time: "2026-12-27T12:16:03Z"
      uid: d9554f71-65c2-4959-ae74-7b1d1c534440
    dueTime: "2026-12-27T12:15:01Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do restored-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: due at 2026-12-27T12:15:01Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2026-12-27T12:16:03Z"
      message: acknowledged by admin
      observedGeneration: 1
      reason: Taken
      status: "True"
      type: Acknowledged
    history:
      actions:
      - by: admin
        dueTime: "2026-12-27T12:15:01Z"
        recordedTime: "2026-12-27T12:16:03Z"
        time: "2026-12-27T12:16:03Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2026-12-27T12:15:01Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:01Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:01Z"
        recorded:
        - sha256:dd116bc6933c7cf0
      startTime: "2026-12-27T12:16:01Z"
    notifications:
    - idempotencyKey: work-item:d9554f71-65c2-4959-ae74-7b1d1c534440:status:Overdue:1:plain
      occurrence: 1
      outboxName: restored-acknowledged-overdue-1-c1413d29
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:01Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:01Z"
    overdueTime: "2026-12-27T12:15:01Z"
    phase: Overdue
    previousUIDs:
    - d9554f71-65c2-4959-ae74-7b1d1c534440
    transitionTime: "2026-12-27T12:16:01Z"
    uid: 50d5e96c-1462-4325-8f15-969f3ba3f3f6
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:03Z"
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
      time: "2026-12-27T12:16:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:05Z"
    name: restored-held
    namespace: released
    uid: 6214c182-d4fa-45f3-ab84-e716e68de023
  spec:
    dueTime: "2026-12-27T12:15:04Z"
    notify:
    - providerName: holding
    priority: Normal
    state: Active
    title: Do restored-held
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:03Z"
      message: due at 2026-12-27T12:15:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:03Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:15:04Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2026-12-27T12:16:03Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:15:04Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:04Z"
      startTime: "2026-12-27T12:16:03Z"
    notifications:
    - idempotencyKey: work-item:6214c182-d4fa-45f3-ab84-e716e68de023:status:Overdue:1:holding
      occurrence: 1
      outboxName: restored-held-overdue-1-bcc6daf0
      phase: Held
      previousKey: work-item:5c2258a7-91a5-4dff-b0a9-5c697d277c89:status:Overdue:1:holding
      providerName: holding
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2026-12-27T12:16:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:03Z"
    overdueTime: "2026-12-27T12:15:04Z"
    phase: Overdue
    previousUIDs:
    - 5c2258a7-91a5-4dff-b0a9-5c697d277c89
    transitionTime: "2026-12-27T12:16:03Z"
    uid: 6214c182-d4fa-45f3-ab84-e716e68de023
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:03Z"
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
      time: "2026-12-27T12:16:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:04Z"
    name: restored-incident
    namespace: released
    uid: 09ccaabf-99aa-4400-9ca0-5de1ac339eb0
  spec:
    dueTime: "2026-12-27T12:15:02Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do restored-incident
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: due at 2026-12-27T12:15:02Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:02Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:15:02Z"
        providerName: pager
        result: Sent
        time: "2026-12-27T12:16:02Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:02Z"
      startTime: "2026-12-27T12:16:01Z"
    notifications:
    - idempotencyKey: work-item:46dec82e-6d09-4179-9d3a-dedefb922757:status:Overdue:1:pager
      incidentKey: work-item:46dec82e-6d09-4179-9d3a-dedefb922757:status:Overdue:1:pager
      occurrence: 1
      outboxName: restored-incident-overdue-1-016b3659
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2026-12-27T12:16:01Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:01Z"
    overdueTime: "2026-12-27T12:15:02Z"
    phase: Overdue
    previousUIDs:
    - 46dec82e-6d09-4179-9d3a-dedefb922757
    transitionTime: "2026-12-27T12:16:01Z"
    uid: 09ccaabf-99aa-4400-9ca0-5de1ac339eb0
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:18Z"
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
      time: "2026-12-27T12:17:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-restore
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:18Z"
    name: restored-last
    namespace: released
    uid: ff6fc22e-4942-48ba-ab11-e3b7e153ad03
  spec:
    dueTime: "2026-12-27T12:15:03Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do restored-last
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:02Z"
      message: due at 2026-12-27T12:15:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:02Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:15:03Z"
        providerName: pager
        result: Sent
        time: "2026-12-27T12:16:02Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:15:03Z"
      startTime: "2026-12-27T12:16:02Z"
    notifications:
    - idempotencyKey: work-item:392a75f5-bca6-42e2-ab28-7d38614d0e23:status:Overdue:1:pager
      incidentKey: work-item:392a75f5-bca6-42e2-ab28-7d38614d0e23:status:Overdue:1:pager
      occurrence: 1
      outboxName: restored-last-overdue-1-73ca1192
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2026-12-27T12:16:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:02Z"
    overdueTime: "2026-12-27T12:15:03Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:02Z"
    uid: 392a75f5-bca6-42e2-ab28-7d38614d0e23
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:03Z"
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
      time: "2026-12-27T12:16:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:04Z"
    name: restored-pending
    namespace: released
    uid: 73b26d6f-fc37-4973-a028-9c0f66752a50
  spec:
    dueTime: "2026-12-27T12:15:04Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do restored-pending
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:03Z"
      message: due at 2026-12-27T12:15:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:15:04Z"
      startTime: "2026-12-27T12:16:03Z"
    notifications:
    - idempotencyKey: work-item:73b26d6f-fc37-4973-a028-9c0f66752a50:status:Overdue:1:suspended
      occurrence: 1
      outboxName: restored-pending-overdue-1-c013500c
      phase: Recorded
      previousKey: work-item:d9a740e5-30c0-479a-9146-e2b419980eb0:status:Overdue:1:suspended
      providerName: suspended
      transition: Overdue
      transitionTime: "2026-12-27T12:16:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:03Z"
    overdueTime: "2026-12-27T12:15:04Z"
    phase: Overdue
    previousUIDs:
    - d9a740e5-30c0-479a-9146-e2b419980eb0
    transitionTime: "2026-12-27T12:16:03Z"
    uid: 73b26d6f-fc37-4973-a028-9c0f66752a50
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:32Z"
    generation: 1
    labels:
      workitem.dev/schedule: run-early
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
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
      time: "2026-12-27T12:16:32Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:32Z"
    name: run-early-20261230t0900
    namespace: released
    uid: ce7ea7e1-d5ff-4950-a3b5-b99ba6bf159a
  spec:
    dueTime: "2026-12-30T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:32Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:32Z"
      message: due at 2026-12-30T09:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:32Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-30T09:00:00Z"
      startTime: "2026-12-27T12:16:32Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-27T12:16:32Z"
    uid: ce7ea7e1-d5ff-4950-a3b5-b99ba6bf159a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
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
      time: "2026-12-27T12:16:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:06Z"
    name: snoozed
    namespace: released
    uid: 4df682e3-8cbf-4df3-a5d9-01f8437e8a87
  spec:
    dueTime: "2026-12-27T13:16:07Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do snoozed
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:06Z"
      message: due at 2026-12-27T13:16:07Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:06Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-27T12:15:05Z"
        newDueTime: "2026-12-27T13:16:07Z"
        recordedTime: "2026-12-27T12:16:06Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: accepting
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T13:16:07Z"
      startTime: "2026-12-27T12:16:04Z"
    notifications:
    - idempotencyKey: work-item:4df682e3-8cbf-4df3-a5d9-01f8437e8a87:status:Overdue:1:accepting
      occurrence: 1
      outboxName: snoozed-overdue-1-fdf47e3b
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-27T12:16:04Z"
    - idempotencyKey: work-item:4df682e3-8cbf-4df3-a5d9-01f8437e8a87:status:Overdue:1:plain
      occurrence: 1
      outboxName: snoozed-overdue-1-8f3804d4
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:04Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:04Z"
    overdueTime: "2026-12-27T12:15:05Z"
    phase: Open
    transitionTime: "2026-12-27T12:16:06Z"
    uid: 4df682e3-8cbf-4df3-a5d9-01f8437e8a87
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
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
      time: "2026-12-27T12:16:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:09Z"
    name: snoozed-twice
    namespace: released
    uid: 252a1107-c876-4435-a15e-9f0ac7712570
  spec:
    dueTime: "2026-12-27T12:16:09Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do snoozed-twice
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: due at 2026-12-27T12:16:09Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-27T12:15:05Z"
        newDueTime: "2026-12-27T12:16:09Z"
        recordedTime: "2026-12-27T12:16:06Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: accepting
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:15:05Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:05Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:16:09Z"
        providerName: accepting
        result: Sent
        time: "2026-12-27T12:16:09Z"
        transition: Overdue
      - dueTime: "2026-12-27T12:16:09Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:09Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:16:09Z"
      startTime: "2026-12-27T12:16:04Z"
    notifications:
    - idempotencyKey: work-item:252a1107-c876-4435-a15e-9f0ac7712570:status:Overdue:2:accepting
      occurrence: 2
      outboxName: snoozed-twice-overdue-2-81433565
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-27T12:16:09Z"
    - idempotencyKey: work-item:252a1107-c876-4435-a15e-9f0ac7712570:status:Overdue:2:plain
      occurrence: 2
      outboxName: snoozed-twice-overdue-2-eb1a5423
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-27T12:16:09Z"
    notifyOccurrence: 2
    observedGeneration: 2
    occurrence: 2
    occurrenceTime: "2026-12-27T12:16:09Z"
    overdueTime: "2026-12-27T12:16:09Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:09Z"
    uid: 252a1107-c876-4435-a15e-9f0ac7712570
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 2
    labels:
      workitem.dev/entry: completed
      workitem.dev/schedule: started
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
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
      time: "2026-12-27T12:16:31Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-27T12:16:32Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:32Z"
    name: started-completed-20261230t0800
    namespace: released
    uid: befb1c86-7262-408e-ab01-a978bc0f1094
  spec:
    completion:
      by: admin
      dueTime: "2026-12-30T08:00:00Z"
      time: "2026-12-27T12:16:32Z"
    dueTime: "2026-12-30T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    state: Completed
    title: Review access
  status:
    completedDueTime: "2026-12-30T08:00:00Z"
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:32Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-30T08:00:00Z"
        recordedTime: "2026-12-27T12:16:32Z"
        time: "2026-12-27T12:16:32Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-30T08:00:00Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:32Z"
        transition: Reminder
      observed:
        dueTime: "2026-12-30T08:00:00Z"
        recorded:
        - sha256:541196a41d9308d8
      startTime: "2026-12-27T12:16:31Z"
    notifications:
    - idempotencyKey: work-item:befb1c86-7262-408e-ab01-a978bc0f1094:status:Reminder-604800-1798617600:1:plain
      occurrence: 1
      outboxName: started-completed-20261230t0800-reminder-604800-1798617600-1-65ab3385
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2026-12-27T12:16:31Z"
    observedGeneration: 2
    phase: Completed
    reminderDueTime: "2026-12-30T08:00:00Z"
    transitionTime: "2026-12-27T12:16:32Z"
    uid: befb1c86-7262-408e-ab01-a978bc0f1094
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    labels:
      workitem.dev/entry: open
      workitem.dev/schedule: started
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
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
      time: "2026-12-27T12:16:31Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:32Z"
    name: started-open-20261230t0800
    namespace: released
    uid: 5acdb42d-ed61-421c-9083-172ae8d45432
  spec:
    assignee: ada
    dueTime: "2026-12-30T08:00:00Z"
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
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: due at 2026-12-30T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-30T08:00:00Z"
        providerName: plain
        result: Sent
        time: "2026-12-27T12:16:31Z"
        transition: Reminder
      observed:
        dueTime: "2026-12-30T08:00:00Z"
      startTime: "2026-12-27T12:16:31Z"
    notifications:
    - idempotencyKey: work-item:5acdb42d-ed61-421c-9083-172ae8d45432:status:Reminder-604800-1798617600:1:plain
      occurrence: 1
      outboxName: started-open-20261230t0800-reminder-604800-1798617600-1-5cbf52e8
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2026-12-27T12:16:31Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2026-12-30T08:00:00Z"
    transitionTime: "2026-12-27T12:16:31Z"
    uid: 5acdb42d-ed61-421c-9083-172ae8d45432
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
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
      time: "2026-12-27T12:16:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:04Z"
    name: undated
    namespace: released
    uid: 3706b28f-41f0-4a7c-a09f-1d140b5cdeb8
  spec:
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do undated
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the item has no dueTime
      observedGeneration: 1
      reason: NoDueTime
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      startTime: "2026-12-27T12:16:04Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-27T12:16:04Z"
    uid: 3706b28f-41f0-4a7c-a09f-1d140b5cdeb8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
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
      time: "2026-12-27T12:16:04Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:16:04Z"
    name: unheard
    namespace: released
    uid: dbfaffeb-6cf8-46c3-a826-7a946fb4e131
  spec:
    dueTime: "2026-12-27T12:15:05Z"
    priority: Normal
    state: Active
    title: Do unheard
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: due at 2026-12-27T12:15:05Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: spec.notify and spec.escalations list no providers
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:15:05Z"
      startTime: "2026-12-27T12:16:04Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:16:04Z"
    overdueTime: "2026-12-27T12:15:05Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    uid: dbfaffeb-6cf8-46c3-a826-7a946fb4e131
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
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
      time: "2026-12-27T12:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:02Z"
    name: waits-for-failing
    namespace: released
    uid: eb2cac8d-bf24-4204-b79f-97cf93e2e47c
  spec:
    dueTime: "2026-12-27T12:16:03Z"
    notify:
    - providerName: failing
    priority: Normal
    state: Active
    title: Do waits-for-failing
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: due at 2026-12-27T12:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:16:03Z"
      startTime: "2026-12-27T12:17:02Z"
    notifications:
    - idempotencyKey: work-item:eb2cac8d-bf24-4204-b79f-97cf93e2e47c:status:Overdue:1:failing
      occurrence: 1
      outboxName: waits-for-failing-overdue-1-ede7ce72
      phase: Recorded
      providerName: failing
      transition: Overdue
      transitionTime: "2026-12-27T12:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:02Z"
    overdueTime: "2026-12-27T12:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:02Z"
    uid: eb2cac8d-bf24-4204-b79f-97cf93e2e47c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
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
      time: "2026-12-27T12:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:03Z"
    name: waits-for-gone
    namespace: released
    uid: 7ef854cc-83cf-403d-8efc-c2591ffda401
  spec:
    dueTime: "2026-12-27T12:16:04Z"
    notify:
    - providerName: gone
    priority: Normal
    state: Active
    title: Do waits-for-gone
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: due at 2026-12-27T12:16:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:16:04Z"
      startTime: "2026-12-27T12:17:03Z"
    notifications:
    - idempotencyKey: work-item:7ef854cc-83cf-403d-8efc-c2591ffda401:status:Overdue:1:gone
      occurrence: 1
      outboxName: waits-for-gone-overdue-1-c5417b62
      phase: Recorded
      providerName: gone
      transition: Overdue
      transitionTime: "2026-12-27T12:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:03Z"
    overdueTime: "2026-12-27T12:16:04Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    uid: 7ef854cc-83cf-403d-8efc-c2591ffda401
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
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
      time: "2026-12-27T12:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:03Z"
    name: waits-for-gone-too
    namespace: released
    uid: 138ac98e-5d1d-4c37-b36e-194dbbf428ac
  spec:
    dueTime: "2026-12-27T12:16:04Z"
    notify:
    - providerName: gone
    priority: Normal
    state: Active
    title: Do waits-for-gone-too
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: due at 2026-12-27T12:16:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:16:04Z"
      startTime: "2026-12-27T12:17:03Z"
    notifications:
    - idempotencyKey: work-item:138ac98e-5d1d-4c37-b36e-194dbbf428ac:status:Overdue:1:gone
      occurrence: 1
      outboxName: waits-for-gone-too-overdue-1-4ee027c1
      phase: Recorded
      providerName: gone
      transition: Overdue
      transitionTime: "2026-12-27T12:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:03Z"
    overdueTime: "2026-12-27T12:16:04Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    uid: 138ac98e-5d1d-4c37-b36e-194dbbf428ac
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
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
      time: "2026-12-27T12:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:02Z"
    name: waits-for-holding
    namespace: released
    uid: 7d588bab-6dae-455e-9946-76ccdc41aa32
  spec:
    dueTime: "2026-12-27T12:16:03Z"
    notify:
    - providerName: holding
    priority: Normal
    state: Active
    title: Do waits-for-holding
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: due at 2026-12-27T12:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:16:03Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2026-12-27T12:17:02Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:16:03Z"
      startTime: "2026-12-27T12:17:02Z"
    notifications:
    - idempotencyKey: work-item:7d588bab-6dae-455e-9946-76ccdc41aa32:status:Overdue:1:holding
      occurrence: 1
      outboxName: waits-for-holding-overdue-1-e9315143
      phase: Held
      providerName: holding
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2026-12-27T12:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:02Z"
    overdueTime: "2026-12-27T12:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:02Z"
    uid: 7d588bab-6dae-455e-9946-76ccdc41aa32
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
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
      time: "2026-12-27T12:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:02Z"
    name: waits-for-limited
    namespace: released
    uid: 5c8439cb-1eae-4b11-93a3-140bff578014
  spec:
    dueTime: "2026-12-27T12:16:03Z"
    notify:
    - providerName: limited
    priority: Normal
    state: Active
    title: Do waits-for-limited
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: due at 2026-12-27T12:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:16:03Z"
      startTime: "2026-12-27T12:17:02Z"
    notifications:
    - idempotencyKey: work-item:5c8439cb-1eae-4b11-93a3-140bff578014:status:Overdue:1:limited
      occurrence: 1
      outboxName: waits-for-limited-overdue-1-9e9a5d2e
      phase: Recorded
      providerName: limited
      transition: Overdue
      transitionTime: "2026-12-27T12:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:02Z"
    overdueTime: "2026-12-27T12:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:02Z"
    uid: 5c8439cb-1eae-4b11-93a3-140bff578014
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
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
      time: "2026-12-27T12:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:08Z"
    name: waits-for-missing
    namespace: released
    uid: 2429ca08-5784-4fa9-82a0-d2fecd7d0dfe
  spec:
    dueTime: "2026-12-27T12:16:04Z"
    notify:
    - providerName: missing
    priority: Normal
    state: Active
    title: Do waits-for-missing
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: 'waiting for the NotificationProvider to be created: missing'
      observedGeneration: 1
      reason: ProviderNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: 'waiting for the NotificationProvider to be created: missing'
      observedGeneration: 1
      reason: ProviderNotFound
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: due at 2026-12-27T12:16:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2026-12-27T12:17:08Z"
      message: 'NotificationProvider not found: missing; create it to send the pending
        notifications, or fix the provider name in the WorkItem'
      observedGeneration: 1
      reason: NotTold
      status: "True"
      type: ProviderMissing
    history:
      observed:
        dueTime: "2026-12-27T12:16:04Z"
      startTime: "2026-12-27T12:17:03Z"
    notifications:
    - idempotencyKey: work-item:2429ca08-5784-4fa9-82a0-d2fecd7d0dfe:status:Overdue:1:missing
      occurrence: 1
      outboxName: waits-for-missing-overdue-1-c03258fb
      phase: Recorded
      providerName: missing
      transition: Overdue
      transitionTime: "2026-12-27T12:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:03Z"
    overdueTime: "2026-12-27T12:16:04Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    uid: 2429ca08-5784-4fa9-82a0-d2fecd7d0dfe
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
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
      time: "2026-12-27T12:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:03Z"
    name: waits-for-not-found
    namespace: released
    uid: f46a3364-6a5e-4e78-8fae-3014b5bae3b8
  spec:
    dueTime: "2026-12-27T12:16:04Z"
    notify:
    - providerName: not-found
    priority: Normal
    state: Active
    title: Do waits-for-not-found
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: due at 2026-12-27T12:16:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:16:04Z"
      startTime: "2026-12-27T12:17:03Z"
    notifications:
    - idempotencyKey: work-item:f46a3364-6a5e-4e78-8fae-3014b5bae3b8:status:Overdue:1:not-found
      occurrence: 1
      outboxName: waits-for-not-found-overdue-1-1ae5fbd7
      phase: Recorded
      providerName: not-found
      transition: Overdue
      transitionTime: "2026-12-27T12:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:03Z"
    overdueTime: "2026-12-27T12:16:04Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    uid: f46a3364-6a5e-4e78-8fae-3014b5bae3b8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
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
      time: "2026-12-27T12:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:03Z"
    name: waits-for-not-found-too
    namespace: released
    uid: 2b409e33-4c91-4caa-bafa-1b477f11d64a
  spec:
    dueTime: "2026-12-27T12:16:04Z"
    notify:
    - providerName: not-found
    priority: Normal
    state: Active
    title: Do waits-for-not-found-too
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: due at 2026-12-27T12:16:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:16:04Z"
      startTime: "2026-12-27T12:17:03Z"
    notifications:
    - idempotencyKey: work-item:2b409e33-4c91-4caa-bafa-1b477f11d64a:status:Overdue:1:not-found
      occurrence: 1
      outboxName: waits-for-not-found-too-overdue-1-eb5ae063
      phase: Recorded
      providerName: not-found
      transition: Overdue
      transitionTime: "2026-12-27T12:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:03Z"
    overdueTime: "2026-12-27T12:16:04Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    uid: 2b409e33-4c91-4caa-bafa-1b477f11d64a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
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
      time: "2026-12-27T12:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:07Z"
    name: waits-for-refusing
    namespace: released
    uid: 5f9e7465-cc01-4254-be72-b032ba765a49
  spec:
    dueTime: "2026-12-27T12:16:03Z"
    notify:
    - providerName: refusing
    priority: Normal
    state: Active
    title: Do waits-for-refusing
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: due at 2026-12-27T12:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-27T12:16:03Z"
        providerName: refusing
        reason: Refused
        result: DeadLettered
        time: "2026-12-27T12:17:07Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-27T12:16:03Z"
      startTime: "2026-12-27T12:17:02Z"
    notifications:
    - idempotencyKey: work-item:5f9e7465-cc01-4254-be72-b032ba765a49:status:Overdue:1:refusing
      occurrence: 1
      outboxName: waits-for-refusing-overdue-1-d4267819
      phase: DeadLettered
      providerName: refusing
      reason: Refused
      transition: Overdue
      transitionTime: "2026-12-27T12:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:02Z"
    overdueTime: "2026-12-27T12:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:02Z"
    uid: 5f9e7465-cc01-4254-be72-b032ba765a49
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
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
      time: "2026-12-27T12:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:02Z"
    name: waits-for-silent
    namespace: released
    uid: 1168f2c6-4a49-4dba-919f-b6b17b3167fd
  spec:
    dueTime: "2026-12-27T12:16:03Z"
    notify:
    - providerName: silent
    priority: Normal
    state: Active
    title: Do waits-for-silent
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: due at 2026-12-27T12:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:16:03Z"
      startTime: "2026-12-27T12:17:02Z"
    notifications:
    - idempotencyKey: work-item:1168f2c6-4a49-4dba-919f-b6b17b3167fd:status:Overdue:1:silent
      occurrence: 1
      outboxName: waits-for-silent-overdue-1-ce923732
      phase: Recorded
      providerName: silent
      transition: Overdue
      transitionTime: "2026-12-27T12:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:02Z"
    overdueTime: "2026-12-27T12:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:02Z"
    uid: 1168f2c6-4a49-4dba-919f-b6b17b3167fd
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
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
      time: "2026-12-27T12:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:03Z"
    name: waits-for-silent-too
    namespace: released
    uid: 29aac8a5-8fdd-415d-8d5c-aaa80b5a087c
  spec:
    dueTime: "2026-12-27T12:16:04Z"
    notify:
    - providerName: silent
    priority: Normal
    state: Active
    title: Do waits-for-silent-too
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: due at 2026-12-27T12:16:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:16:04Z"
      startTime: "2026-12-27T12:17:03Z"
    notifications:
    - idempotencyKey: work-item:29aac8a5-8fdd-415d-8d5c-aaa80b5a087c:status:Overdue:1:silent
      occurrence: 1
      outboxName: waits-for-silent-too-overdue-1-5ce8afd4
      phase: Recorded
      providerName: silent
      transition: Overdue
      transitionTime: "2026-12-27T12:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:03Z"
    overdueTime: "2026-12-27T12:16:04Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    uid: 29aac8a5-8fdd-415d-8d5c-aaa80b5a087c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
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
      time: "2026-12-27T12:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:03Z"
    name: waits-for-suspended
    namespace: released
    uid: d9b16f56-dc0d-4c21-a742-cac8cb1ba28f
  spec:
    dueTime: "2026-12-27T12:16:04Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do waits-for-suspended
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: due at 2026-12-27T12:16:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:16:04Z"
      startTime: "2026-12-27T12:17:03Z"
    notifications:
    - idempotencyKey: work-item:d9b16f56-dc0d-4c21-a742-cac8cb1ba28f:status:Overdue:1:suspended
      occurrence: 1
      outboxName: waits-for-suspended-overdue-1-ab3b8e98
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2026-12-27T12:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:03Z"
    overdueTime: "2026-12-27T12:16:04Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    uid: d9b16f56-dc0d-4c21-a742-cac8cb1ba28f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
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
      time: "2026-12-27T12:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:03Z"
    name: waits-for-suspended-too
    namespace: released
    uid: dcbee789-77d1-496e-9593-d23d5bc72ee3
  spec:
    dueTime: "2026-12-27T12:16:04Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do waits-for-suspended-too
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: due at 2026-12-27T12:16:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:16:04Z"
      startTime: "2026-12-27T12:17:03Z"
    notifications:
    - idempotencyKey: work-item:dcbee789-77d1-496e-9593-d23d5bc72ee3:status:Overdue:1:suspended
      occurrence: 1
      outboxName: waits-for-suspended-too-overdue-1-4663170f
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2026-12-27T12:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:03Z"
    overdueTime: "2026-12-27T12:16:04Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    uid: dcbee789-77d1-496e-9593-d23d5bc72ee3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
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
      time: "2026-12-27T12:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:02Z"
    name: waits-for-unauthorized
    namespace: released
    uid: 7aea4288-8efd-438f-81fc-8099e382b46b
  spec:
    dueTime: "2026-12-27T12:16:03Z"
    notify:
    - providerName: unauthorized
    priority: Normal
    state: Active
    title: Do waits-for-unauthorized
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: due at 2026-12-27T12:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:16:03Z"
      startTime: "2026-12-27T12:17:02Z"
    notifications:
    - idempotencyKey: work-item:7aea4288-8efd-438f-81fc-8099e382b46b:status:Overdue:1:unauthorized
      occurrence: 1
      outboxName: waits-for-unauthorized-overdue-1-59cf7829
      phase: Recorded
      providerName: unauthorized
      transition: Overdue
      transitionTime: "2026-12-27T12:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:02Z"
    overdueTime: "2026-12-27T12:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:02Z"
    uid: 7aea4288-8efd-438f-81fc-8099e382b46b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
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
      time: "2026-12-27T12:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-27T12:17:03Z"
    name: waits-for-unauthorized-too
    namespace: released
    uid: c8f37e17-1a71-434e-9556-4751e1fade54
  spec:
    dueTime: "2026-12-27T12:16:04Z"
    notify:
    - providerName: unauthorized
    priority: Normal
    state: Active
    title: Do waits-for-unauthorized-too
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: due at 2026-12-27T12:16:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-27T12:16:04Z"
      startTime: "2026-12-27T12:17:03Z"
    notifications:
    - idempotencyKey: work-item:c8f37e17-1a71-434e-9556-4751e1fade54:status:Overdue:1:unauthorized
      occurrence: 1
      outboxName: waits-for-unauthorized-too-overdue-1-f0972a6c
      phase: Recorded
      providerName: unauthorized
      transition: Overdue
      transitionTime: "2026-12-27T12:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-27T12:17:03Z"
    overdueTime: "2026-12-27T12:16:04Z"
    phase: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    uid: c8f37e17-1a71-434e-9556-4751e1fade54
