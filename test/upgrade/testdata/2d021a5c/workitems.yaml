- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:08Z"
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
      time: "2026-12-31T07:17:08Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:13Z"
    name: abandoned
    namespace: released
    uid: 5bf8c179-8f16-482a-bb11-c507f9cdaaf3
  spec:
    dueTime: "2026-12-31T07:16:09Z"
    notify:
    - providerName: rejecting
    priority: Normal
    state: Active
    title: Do abandoned
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:08Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:08Z"
      message: due at 2026-12-31T07:16:09Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:08Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:16:09Z"
        providerName: rejecting
        reason: Refused
        result: DeadLettered
        time: "2026-12-31T07:17:13Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:16:09Z"
      startTime: "2026-12-31T07:17:08Z"
    notifications:
    - idempotencyKey: work-item:5bf8c179-8f16-482a-bb11-c507f9cdaaf3:status:Overdue:1:rejecting
      occurrence: 1
      outboxName: abandoned-overdue-1-3537d6c5
      phase: Superseded
      providerName: rejecting
      reason: Abandoned
      transition: Overdue
      transitionTime: "2026-12-31T07:17:08Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:08Z"
    overdueTime: "2026-12-31T07:16:09Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:08Z"
    uid: 5bf8c179-8f16-482a-bb11-c507f9cdaaf3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:03Z"
    name: cancelled
    namespace: released
    uid: eef03e9c-305d-44b5-958f-932c4160132b
  spec:
    dueTime: "2026-12-31T07:14:02Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Cancelled
    title: Do cancelled
  status:
    cancelledDueTime: "2026-12-31T07:14:02Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:03Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-31T07:14:02Z"
        recordedTime: "2026-12-31T07:15:03Z"
        type: Cancelled
      deliveries:
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: accepting
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:02Z"
      startTime: "2026-12-31T07:15:02Z"
    notifications:
    - idempotencyKey: work-item:eef03e9c-305d-44b5-958f-932c4160132b:status:Overdue:1:accepting
      occurrence: 1
      outboxName: cancelled-overdue-1-2c51650b
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-31T07:15:02Z"
    - idempotencyKey: work-item:eef03e9c-305d-44b5-958f-932c4160132b:status:Overdue:1:plain
      occurrence: 1
      outboxName: cancelled-overdue-1-8beacc30
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:02Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:02Z"
    overdueTime: "2026-12-31T07:14:02Z"
    phase: Cancelled
    transitionTime: "2026-12-31T07:15:03Z"
    uid: eef03e9c-305d-44b5-958f-932c4160132b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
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
      time: "2026-12-31T07:15:45Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:45Z"
    name: channels-pending
    namespace: released
    uid: 79331a20-db56-4d3f-a285-7f9e384cf716
  spec:
    dueTime: "2026-12-31T07:14:46Z"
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
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: due at 2026-12-31T07:14:46Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:14:46Z"
      startTime: "2026-12-31T07:15:45Z"
    notifications:
    - idempotencyKey: work-item:79331a20-db56-4d3f-a285-7f9e384cf716:status:Overdue:1:slack
      occurrence: 1
      outboxName: channels-pending-overdue-1-66a37a6f
      phase: Recorded
      providerName: slack
      transition: Overdue
      transitionTime: "2026-12-31T07:15:45Z"
    - idempotencyKey: work-item:79331a20-db56-4d3f-a285-7f9e384cf716:status:Overdue:1:teams
      occurrence: 1
      outboxName: channels-pending-overdue-1-6d01685a
      phase: Recorded
      providerName: teams
      transition: Overdue
      transitionTime: "2026-12-31T07:15:45Z"
    - idempotencyKey: work-item:79331a20-db56-4d3f-a285-7f9e384cf716:status:Overdue:1:pager
      incidentKey: work-item:79331a20-db56-4d3f-a285-7f9e384cf716:status:Overdue:1:pager
      occurrence: 1
      outboxName: channels-pending-overdue-1-cfaf3756
      phase: Recorded
      providerName: pager
      transition: Overdue
      transitionTime: "2026-12-31T07:15:45Z"
    - idempotencyKey: work-item:79331a20-db56-4d3f-a285-7f9e384cf716:status:Overdue:1:mail
      occurrence: 1
      outboxName: channels-pending-overdue-1-a08ec972
      phase: Recorded
      providerName: mail
      transition: Overdue
      transitionTime: "2026-12-31T07:15:45Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:45Z"
    overdueTime: "2026-12-31T07:14:46Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    uid: 79331a20-db56-4d3f-a285-7f9e384cf716
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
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
      time: "2026-12-31T07:15:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:43Z"
    name: channels-sent
    namespace: released
    uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
  spec:
    dueTime: "2026-12-31T07:14:43Z"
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
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: due at 2026-12-31T07:14:43Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:43Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:14:43Z"
        providerName: slack
        result: Sent
        time: "2026-12-31T07:15:42Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:43Z"
        providerName: teams
        result: Sent
        time: "2026-12-31T07:15:42Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:43Z"
        providerName: pager
        result: Sent
        time: "2026-12-31T07:15:43Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:43Z"
        providerName: mail
        recipient: ada@example.com, bob@example.com
        result: Sent
        time: "2026-12-31T07:15:42Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:43Z"
      startTime: "2026-12-31T07:15:42Z"
    notifications:
    - idempotencyKey: work-item:91a3e48e-5a54-4601-99e6-2bc0b82107fb:status:Overdue:1:slack
      occurrence: 1
      outboxName: channels-sent-overdue-1-5835c80a
      phase: Sent
      providerName: slack
      transition: Overdue
      transitionTime: "2026-12-31T07:15:42Z"
    - idempotencyKey: work-item:91a3e48e-5a54-4601-99e6-2bc0b82107fb:status:Overdue:1:teams
      occurrence: 1
      outboxName: channels-sent-overdue-1-4f14f8e7
      phase: Sent
      providerName: teams
      transition: Overdue
      transitionTime: "2026-12-31T07:15:42Z"
    - idempotencyKey: work-item:91a3e48e-5a54-4601-99e6-2bc0b82107fb:status:Overdue:1:pager
      incidentKey: work-item:91a3e48e-5a54-4601-99e6-2bc0b82107fb:status:Overdue:1:pager
      occurrence: 1
      outboxName: channels-sent-overdue-1-b8c5abb5
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2026-12-31T07:15:42Z"
    - idempotencyKey: work-item:91a3e48e-5a54-4601-99e6-2bc0b82107fb:status:Overdue:1:mail
      occurrence: 1
      outboxName: channels-sent-overdue-1-a81c79b8
      phase: Sent
      providerName: mail
      transition: Overdue
      transitionTime: "2026-12-31T07:15:42Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:42Z"
    overdueTime: "2026-12-31T07:14:43Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:42Z"
    uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"c7f52598ff92"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"c7f52598ff92"}}'
      workitem.dev/object: cm-acknowledged
      workitem.dev/object-date: "2026-12-31T06:15:50Z"
    creationTimestamp: "2026-12-31T07:15:50Z"
    generation: 2
    labels:
      workitem.dev/object-uid: d5bfb8bc-505e-43d1-aa91-8c085bef9545
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:50Z"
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
      time: "2026-12-31T07:15:50Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:50Z"
    name: cm-acknowledged-2026-12-31-e7770b62
    namespace: released
    uid: 1b33d111-00ed-4f9f-89b0-5ca537cbd43d
  spec:
    acknowledgement:
      by: admin
      dueTime: "2026-12-31T06:15:50Z"
      occurrence: 1
      phase: Overdue
      time: "2026-12-31T07:15:50Z"
      uid: 1b33d111-00ed-4f9f-89b0-5ca537cbd43d
    assignee: ada
    dueTime: "2026-12-31T06:15:50Z"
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
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: due at 2026-12-31T06:15:50Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: acknowledged by admin
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T06:15:50Z"
        recordedTime: "2026-12-31T07:15:50Z"
        time: "2026-12-31T07:15:50Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2026-12-31T06:15:50Z"
        providerName: tracker
        result: Sent
        time: "2026-12-31T07:15:50Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T06:15:50Z"
        recorded:
        - sha256:1cccb7368c68c523
      startTime: "2026-12-31T07:15:50Z"
    notifications:
    - idempotencyKey: work-item:1b33d111-00ed-4f9f-89b0-5ca537cbd43d:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-acknowledged-2026-12-31-e7770b62-overdue-1-ba57e675
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-31T07:15:50Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:50Z"
    overdueTime: "2026-12-31T06:15:50Z"
    phase: Overdue
    reminderDueTime: "2026-12-31T06:15:50Z"
    transitionTime: "2026-12-31T07:15:50Z"
    uid: 1b33d111-00ed-4f9f-89b0-5ca537cbd43d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"d91398f836cc"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"d91398f836cc"}}'
      workitem.dev/object: cm-cancelled
      workitem.dev/object-date: "2026-12-31T06:15:51Z"
    creationTimestamp: "2026-12-31T07:15:51Z"
    generation: 2
    labels:
      workitem.dev/object-uid: a4356364-4815-42c6-a4ef-d011dde138c7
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
      time: "2026-12-31T07:15:51Z"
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
      time: "2026-12-31T07:15:51Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:51Z"
    name: cm-cancelled-2026-12-31-166f5fdc
    namespace: released
    uid: ebf45964-d818-43fd-b12d-f14dd0a82334
  spec:
    assignee: ada
    dueTime: "2026-12-31T06:15:51Z"
    lastAction:
      by: admin
      dueTime: "2026-12-31T06:15:51Z"
      time: "2026-12-31T07:15:51Z"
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
    cancelledDueTime: "2026-12-31T06:15:51Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T06:15:51Z"
        recordedTime: "2026-12-31T07:15:51Z"
        time: "2026-12-31T07:15:51Z"
        type: Cancelled
      deliveries:
      - dueTime: "2026-12-31T06:15:51Z"
        providerName: tracker
        result: Sent
        time: "2026-12-31T07:15:51Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T06:15:51Z"
        recorded:
        - sha256:1455ee68bf119fa1
      startTime: "2026-12-31T07:15:51Z"
    notifications:
    - idempotencyKey: work-item:ebf45964-d818-43fd-b12d-f14dd0a82334:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-cancelled-2026-12-31-166f5fdc-overdue-1-b8f23f2b
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-31T07:15:51Z"
    - cleared:
        reason: Cancelled
      idempotencyKey: work-item:ebf45964-d818-43fd-b12d-f14dd0a82334:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-cancelled-2026-12-31-166f5fdc-cleared-1-1-0c31a992
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2026-12-31T07:15:51Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:51Z"
    overdueTime: "2026-12-31T06:15:51Z"
    phase: Cancelled
    reminderDueTime: "2026-12-31T06:15:51Z"
    transitionTime: "2026-12-31T07:15:51Z"
    uid: ebf45964-d818-43fd-b12d-f14dd0a82334
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"c19ebe019364"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"c19ebe019364"}}'
      workitem.dev/object: cm-completed
      workitem.dev/object-date: "2026-12-31T06:15:50Z"
    creationTimestamp: "2026-12-31T07:15:51Z"
    generation: 2
    labels:
      workitem.dev/object-uid: b0327368-cee7-4208-9450-6fa05e358017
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
      time: "2026-12-31T07:15:51Z"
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
      time: "2026-12-31T07:15:51Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:51Z"
    name: cm-completed-2026-12-31-8adf996c
    namespace: released
    uid: c0e6046c-7f4f-44b7-995d-3c14e7de9dd8
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2026-12-31T06:15:50Z"
      time: "2026-12-31T07:15:51Z"
    dueTime: "2026-12-31T06:15:50Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Completed
    title: Renew cm-completed
  status:
    assignee: ada
    completedDueTime: "2026-12-31T06:15:50Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T06:15:50Z"
        recordedTime: "2026-12-31T07:15:51Z"
        time: "2026-12-31T07:15:51Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-31T06:15:50Z"
        providerName: tracker
        result: Sent
        time: "2026-12-31T07:15:51Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T06:15:50Z"
        recorded:
        - sha256:ac2b28006272c71d
      startTime: "2026-12-31T07:15:51Z"
    notifications:
    - idempotencyKey: work-item:c0e6046c-7f4f-44b7-995d-3c14e7de9dd8:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-completed-2026-12-31-8adf996c-overdue-1-6d58ed0f
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-31T07:15:51Z"
    - cleared:
        reason: Completed
      idempotencyKey: work-item:c0e6046c-7f4f-44b7-995d-3c14e7de9dd8:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-completed-2026-12-31-8adf996c-cleared-1-1-cd6b3166
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2026-12-31T07:15:51Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:51Z"
    overdueTime: "2026-12-31T06:15:50Z"
    phase: Completed
    reminderDueTime: "2026-12-31T06:15:50Z"
    transitionTime: "2026-12-31T07:15:51Z"
    uid: c0e6046c-7f4f-44b7-995d-3c14e7de9dd8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"ac7823a43952"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"ac7823a43952"}}'
      workitem.dev/object: cm-deleted
      workitem.dev/withdrawn-object-date: "2026-12-31T06:15:54Z"
    creationTimestamp: "2026-12-31T07:15:54Z"
    generation: 2
    labels:
      workitem.dev/object-uid: ff115616-8ea9-447c-a0ea-2740777db2ea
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
      time: "2026-12-31T07:15:59Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:59Z"
    name: cm-deleted-2026-12-31-35a428f7
    namespace: released
    uid: 0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f
  spec:
    assignee: ada
    dueTime: "2026-12-31T06:15:54Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-deleted
  status:
    assignee: ada
    cancelledDueTime: "2026-12-31T06:15:54Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:54Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:54Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-31T06:15:54Z"
        recordedTime: "2026-12-31T07:15:59Z"
        type: Cancelled
      deliveries:
      - dueTime: "2026-12-31T06:15:54Z"
        providerName: tracker
        result: Sent
        time: "2026-12-31T07:15:54Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T06:15:54Z"
      startTime: "2026-12-31T07:15:54Z"
    notifications:
    - idempotencyKey: work-item:0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-deleted-2026-12-31-35a428f7-overdue-1-5d33f5d0
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-31T07:15:54Z"
    - cleared:
        reason: Cancelled
      idempotencyKey: work-item:0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-deleted-2026-12-31-35a428f7-cleared-1-1-40a4aa46
      phase: Recorded
      providerName: tracker
      transition: Cleared
      transitionTime: "2026-12-31T07:15:59Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:54Z"
    overdueTime: "2026-12-31T06:15:54Z"
    phase: Cancelled
    reminderDueTime: "2026-12-31T06:15:54Z"
    transitionTime: "2026-12-31T07:15:59Z"
    uid: 0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"f08d7e12e1df"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"f08d7e12e1df"}}'
      workitem.dev/object: cm-earlier-template-open
      workitem.dev/object-date: "2027-01-30T07:15:49Z"
    creationTimestamp: "2026-12-31T07:15:49Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 79674139-ee14-436e-8b6a-759b9af65e67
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
      time: "2026-12-31T07:15:49Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:49Z"
    name: cm-earlier-template-open-2027-01-30-ad8ee277
    namespace: released
    uid: 8832e133-59cf-4167-a105-c59b238a5b69
  spec:
    assignee: ada
    dueTime: "2027-01-30T07:15:49Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-earlier-template-open
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:49Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:49Z"
      message: due at 2027-01-30T07:15:49Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:49Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2027-01-30T07:15:49Z"
      startTime: "2026-12-31T07:15:49Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-31T07:15:49Z"
    uid: 8832e133-59cf-4167-a105-c59b238a5b69
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"92037be5ca6a"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"92037be5ca6a"}}'
      workitem.dev/object: cm-earlier-template-overdue
      workitem.dev/object-date: "2026-12-31T06:15:49Z"
    creationTimestamp: "2026-12-31T07:15:49Z"
    generation: 1
    labels:
      workitem.dev/object-uid: c4f08558-6347-4eb0-948f-5def73f723f8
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
      time: "2026-12-31T07:15:49Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:49Z"
    name: cm-earlier-template-overdue-2026-12-31-313f59b2
    namespace: released
    uid: 97b8e954-8fe6-4d38-a88c-d6118d98e6a9
  spec:
    assignee: ada
    dueTime: "2026-12-31T06:15:49Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-earlier-template-overdue
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:49Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:49Z"
      message: due at 2026-12-31T06:15:49Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:49Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T06:15:49Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:49Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T06:15:49Z"
      startTime: "2026-12-31T07:15:49Z"
    notifications:
    - idempotencyKey: work-item:97b8e954-8fe6-4d38-a88c-d6118d98e6a9:status:Overdue:1:plain
      occurrence: 1
      outboxName: cm-earlier-template-overdue-2026-12-31-313f59b2-overdue-1-51912ee3
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:49Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:49Z"
    overdueTime: "2026-12-31T06:15:49Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:49Z"
    uid: 97b8e954-8fe6-4d38-a88c-d6118d98e6a9
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"0340cd88a8f8"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"0340cd88a8f8"}}'
      workitem.dev/object: cm-edited
      workitem.dev/object-date: "2027-01-30T07:15:51Z"
    creationTimestamp: "2026-12-31T07:15:51Z"
    generation: 2
    labels:
      workitem.dev/object-uid: bf23e21f-43ce-4536-9da6-8fd7bb1da891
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
      time: "2026-12-31T07:15:51Z"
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
      time: "2026-12-31T07:15:51Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:51Z"
    name: cm-edited-2027-01-30-cc093ee2
    namespace: released
    uid: dfbc3af7-6a16-4930-9e8f-ffe9eb46cf60
  spec:
    assignee: carol
    dueTime: "2027-01-30T07:15:51Z"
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
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: due at 2027-01-30T07:15:51Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    history:
      actions:
      - assignee: carol
        dueTime: "2027-01-30T07:15:51Z"
        previousAssignee: ada
        recordedTime: "2026-12-31T07:15:51Z"
        type: Assigned
      observed:
        dueTime: "2027-01-30T07:15:51Z"
      startTime: "2026-12-31T07:15:51Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2027-01-30T07:15:51Z"
    transitionTime: "2026-12-31T07:15:51Z"
    uid: dfbc3af7-6a16-4930-9e8f-ffe9eb46cf60
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"8bbed53da0a5"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"8bbed53da0a5"}}'
      workitem.dev/object: cm-limited-a
      workitem.dev/object-date: "2027-01-30"
    creationTimestamp: "2026-12-31T07:15:59Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 9392cef4-56a8-4487-803e-c137372edc02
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
      time: "2026-12-31T07:15:59Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:59Z"
    name: cm-limited-a-2027-01-30-2874f84a
    namespace: released
    uid: 8a2c7f72-3680-4a23-9a68-f459a8bf1e21
  spec:
    assignee: ada
    dueTime: "2027-01-30T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-limited-a
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: due at 2027-01-30T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2027-01-30T08:00:00Z"
      startTime: "2026-12-31T07:15:59Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-31T07:15:59Z"
    uid: 8a2c7f72-3680-4a23-9a68-f459a8bf1e21
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"25c5add38404"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"25c5add38404"}}'
      workitem.dev/object: cm-moved
      workitem.dev/object-date: "2027-03-31T07:15:52Z"
      workitem.dev/previous-object-date: "2026-12-31T06:15:51Z"
    creationTimestamp: "2026-12-31T07:15:51Z"
    generation: 2
    labels:
      workitem.dev/object-uid: ea5f6c2e-e905-4225-b816-be0019c6ef73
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
      time: "2026-12-31T07:15:52Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:52Z"
    name: cm-moved-2026-12-31-fba5e261
    namespace: released
    uid: 6267e8ba-bc83-460c-8a95-232beb6c3e64
  spec:
    assignee: ada
    dueTime: "2027-03-31T07:15:52Z"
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
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:52Z"
      message: due at 2027-03-31T07:15:52Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-31T06:15:51Z"
        newDueTime: "2027-03-31T07:15:52Z"
        recordedTime: "2026-12-31T07:15:52Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-31T06:15:51Z"
        providerName: tracker
        result: Sent
        time: "2026-12-31T07:15:51Z"
        transition: Overdue
      observed:
        dueTime: "2027-03-31T07:15:52Z"
      startTime: "2026-12-31T07:15:51Z"
    notifications:
    - idempotencyKey: work-item:6267e8ba-bc83-460c-8a95-232beb6c3e64:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-moved-2026-12-31-fba5e261-overdue-1-f04f0726
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-31T07:15:51Z"
    - cleared:
        reason: Rescheduled
      idempotencyKey: work-item:6267e8ba-bc83-460c-8a95-232beb6c3e64:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-moved-2026-12-31-fba5e261-cleared-1-1-17f85916
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2026-12-31T07:15:52Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:51Z"
    overdueTime: "2026-12-31T06:15:51Z"
    phase: Open
    reminderDueTime: "2027-03-31T07:15:52Z"
    reminderPreviousDueTime: "2026-12-31T06:15:51Z"
    reminderStartTime: "2026-12-31T07:15:52Z"
    transitionTime: "2026-12-31T07:15:52Z"
    uid: 6267e8ba-bc83-460c-8a95-232beb6c3e64
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"e8b54495e6c5"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"e8b54495e6c5"}}'
      workitem.dev/object: cm-moved-completed
      workitem.dev/object-date: "2026-12-31T06:15:52Z"
    creationTimestamp: "2026-12-31T07:15:52Z"
    generation: 3
    labels:
      workitem.dev/object-uid: 09ffe9c6-fd68-4d43-82dd-c234c873a45b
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
      time: "2026-12-31T07:15:53Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:53Z"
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
      time: "2026-12-31T07:15:55Z"
    name: cm-moved-completed-2026-12-31-e3483b8f
    namespace: released
    uid: c6a4a36f-69a6-4484-a0eb-4ff79101d94b
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2027-03-31T07:15:52Z"
      time: "2026-12-31T07:15:53Z"
    dueTime: "2027-03-31T07:15:52Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Completed
    title: Renew cm-moved-completed
  status:
    assignee: ada
    completedDueTime: "2027-03-31T07:15:52Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:52Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:52Z"
      message: the item is completed
      observedGeneration: 3
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:52Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-31T06:15:52Z"
        newDueTime: "2027-03-31T07:15:52Z"
        recordedTime: "2026-12-31T07:15:52Z"
        type: Rescheduled
      - by: admin
        dueTime: "2027-03-31T07:15:52Z"
        recordedTime: "2026-12-31T07:15:53Z"
        time: "2026-12-31T07:15:53Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-31T06:15:52Z"
        providerName: tracker
        result: Sent
        time: "2026-12-31T07:15:52Z"
        transition: Overdue
      observed:
        dueTime: "2027-03-31T07:15:52Z"
        recorded:
        - sha256:509093127a87c84d
      startTime: "2026-12-31T07:15:52Z"
    notifications:
    - idempotencyKey: work-item:c6a4a36f-69a6-4484-a0eb-4ff79101d94b:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-moved-completed-2026-12-31-e3483b8f-overdue-1-ac29e2fc
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-31T07:15:52Z"
    - cleared:
        reason: Rescheduled
      idempotencyKey: work-item:c6a4a36f-69a6-4484-a0eb-4ff79101d94b:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-moved-completed-2026-12-31-e3483b8f-cleared-1-1-007acacc
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2026-12-31T07:15:52Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:52Z"
    overdueTime: "2026-12-31T06:15:52Z"
    phase: Completed
    reminderDueTime: "2027-03-31T07:15:52Z"
    reminderPreviousDueTime: "2026-12-31T06:15:52Z"
    reminderStartTime: "2026-12-31T07:15:52Z"
    transitionTime: "2026-12-31T07:15:53Z"
    uid: c6a4a36f-69a6-4484-a0eb-4ff79101d94b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"e8b54495e6c5"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"e8b54495e6c5"}}'
      workitem.dev/object: cm-moved-completed
      workitem.dev/object-date: "2027-03-31T07:15:52Z"
    creationTimestamp: "2026-12-31T07:15:55Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 09ffe9c6-fd68-4d43-82dd-c234c873a45b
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
      time: "2026-12-31T07:15:55Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:55Z"
    name: cm-moved-completed-2027-03-31-ac4f0491
    namespace: released
    uid: 6bcffceb-9bdc-4802-a888-4a5300f9c391
  spec:
    assignee: ada
    dueTime: "2027-03-31T07:15:52Z"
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
    - lastTransitionTime: "2026-12-31T07:15:55Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:55Z"
      message: due at 2027-03-31T07:15:52Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:55Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2027-03-31T07:15:52Z"
      startTime: "2026-12-31T07:15:55Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-03-31T07:15:52Z"
    transitionTime: "2026-12-31T07:15:55Z"
    uid: 6bcffceb-9bdc-4802-a888-4a5300f9c391
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"9b00afd55091"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"9b00afd55091"}}'
      workitem.dev/object: cm-open
      workitem.dev/object-date: "2027-01-30T07:15:49Z"
    creationTimestamp: "2026-12-31T07:15:49Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 7c224151-b8a6-4315-b9a9-9a37642941df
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
      time: "2026-12-31T07:15:49Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:49Z"
    name: cm-open-2027-01-30-50084935
    namespace: released
    uid: b90d213d-1e69-4197-bb9c-f1dc0c0e79c4
  spec:
    assignee: ada
    dueTime: "2027-01-30T07:15:49Z"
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
    - lastTransitionTime: "2026-12-31T07:15:49Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:49Z"
      message: due at 2027-01-30T07:15:49Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:49Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2027-01-30T07:15:49Z"
      startTime: "2026-12-31T07:15:49Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-30T07:15:49Z"
    transitionTime: "2026-12-31T07:15:49Z"
    uid: b90d213d-1e69-4197-bb9c-f1dc0c0e79c4
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"3ec7e362364c"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"6915d3972c78","spec/priority":"863603b1fc1a","spec/title":"3ec7e362364c"}}'
      workitem.dev/object: cm-orphaned
      workitem.dev/object-date: "2027-01-30"
    creationTimestamp: "2026-12-31T07:15:59Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 15ebadd3-29c6-4965-9fae-c639619cf94f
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
      time: "2026-12-31T07:15:59Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:59Z"
    name: cm-orphaned-2027-01-30-6223831d
    namespace: released
    uid: e59e9d6b-8dbb-4208-a37c-a13e6ea00041
  spec:
    assignee: ada
    dueTime: "2027-01-30T00:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Renew cm-orphaned
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: due at 2027-01-30T00:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2027-01-30T00:00:00Z"
      startTime: "2026-12-31T07:15:59Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-31T07:15:59Z"
    uid: e59e9d6b-8dbb-4208-a37c-a13e6ea00041
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"54984e325450"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"54984e325450"}}'
      workitem.dev/object: cm-overdue
      workitem.dev/object-date: "2026-12-31T06:15:49Z"
    creationTimestamp: "2026-12-31T07:15:49Z"
    generation: 1
    labels:
      workitem.dev/object-uid: cdef65db-9a0e-4a46-bdcb-2a4cad450954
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
      time: "2026-12-31T07:15:49Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:50Z"
    name: cm-overdue-2026-12-31-64851ecf
    namespace: released
    uid: 4a3c5689-d8bf-474f-87c6-ba6777f9c20d
  spec:
    assignee: ada
    dueTime: "2026-12-31T06:15:49Z"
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
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: due at 2026-12-31T06:15:49Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T06:15:49Z"
        providerName: tracker
        result: Sent
        time: "2026-12-31T07:15:50Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T06:15:49Z"
      startTime: "2026-12-31T07:15:50Z"
    notifications:
    - idempotencyKey: work-item:4a3c5689-d8bf-474f-87c6-ba6777f9c20d:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-overdue-2026-12-31-64851ecf-overdue-1-17be5880
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-31T07:15:50Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:50Z"
    overdueTime: "2026-12-31T06:15:49Z"
    phase: Overdue
    reminderDueTime: "2026-12-31T06:15:49Z"
    transitionTime: "2026-12-31T07:15:50Z"
    uid: 4a3c5689-d8bf-474f-87c6-ba6777f9c20d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"1b0ed536deb3","spec/title":"1fff8c4779fd"},"fields":{"spec/assignee":"1b0ed536deb3","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"1fff8c4779fd"}}'
      workitem.dev/object: cm-reassigned
      workitem.dev/object-date: "2026-12-31T06:15:51Z"
    creationTimestamp: "2026-12-31T07:15:51Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 2dd7702d-82f9-4d80-ad52-d13a8f3cc6cf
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
      time: "2026-12-31T07:15:51Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:51Z"
    name: cm-reassigned-2026-12-31-818db66e
    namespace: released
    uid: e8fb8a0f-ade5-4fd8-8502-3626a854d54d
  spec:
    assignee: bob
    dueTime: "2026-12-31T06:15:51Z"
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
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: due at 2026-12-31T06:15:51Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - assignee: bob
        dueTime: "2026-12-31T06:15:51Z"
        previousAssignee: ada
        recordedTime: "2026-12-31T07:15:51Z"
        type: Assigned
      deliveries:
      - dueTime: "2026-12-31T06:15:51Z"
        providerName: tracker
        result: Sent
        time: "2026-12-31T07:15:51Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T06:15:51Z"
      startTime: "2026-12-31T07:15:51Z"
    notifications:
    - idempotencyKey: work-item:e8fb8a0f-ade5-4fd8-8502-3626a854d54d:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-reassigned-2026-12-31-818db66e-overdue-1-71db768e
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-31T07:15:51Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:51Z"
    overdueTime: "2026-12-31T06:15:51Z"
    phase: Overdue
    reminderDueTime: "2026-12-31T06:15:51Z"
    transitionTime: "2026-12-31T07:15:51Z"
    uid: e8fb8a0f-ade5-4fd8-8502-3626a854d54d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"ff4966087596"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"ff4966087596"}}'
      workitem.dev/object: cm-reminded
      workitem.dev/object-date: "2027-01-03"
    creationTimestamp: "2026-12-31T07:15:50Z"
    generation: 1
    labels:
      workitem.dev/object-uid: 2e279f08-a608-48e3-98b7-fe50148ae6f1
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
      time: "2026-12-31T07:15:50Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:50Z"
    name: cm-reminded-2027-01-03-0ac5c994
    namespace: released
    uid: 0d984525-195d-4510-94fd-36de72627a4e
  spec:
    assignee: ada
    dueTime: "2027-01-03T00:00:00Z"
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
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: due at 2027-01-03T00:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2027-01-03T00:00:00Z"
        providerName: tracker
        result: Sent
        time: "2026-12-31T07:15:50Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-03T00:00:00Z"
      startTime: "2026-12-31T07:15:50Z"
    notifications:
    - idempotencyKey: work-item:0d984525-195d-4510-94fd-36de72627a4e:status:Reminder-604800-1798934400:1:tracker
      occurrence: 1
      outboxName: cm-reminded-2027-01-03-0ac5c994-reminder-604800-1798934400-1-868110ee
      phase: Sent
      providerName: tracker
      transition: Reminder
      transitionTime: "2026-12-31T07:15:50Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-03T00:00:00Z"
    transitionTime: "2026-12-31T07:15:50Z"
    uid: 0d984525-195d-4510-94fd-36de72627a4e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"7991dec34808"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"7991dec34808"}}'
      workitem.dev/object: cm-snoozed
      workitem.dev/object-date: "2026-12-31T06:15:50Z"
    creationTimestamp: "2026-12-31T07:15:50Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 950b39f2-2bc3-46af-940d-0ffd33df7a9d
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
      time: "2026-12-31T07:15:50Z"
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
      time: "2026-12-31T07:15:50Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:51Z"
    name: cm-snoozed-2026-12-31-04574f77
    namespace: released
    uid: 6baafaa8-704d-41f4-83aa-65b24ecf44f9
  spec:
    assignee: ada
    dueTime: "2026-12-31T06:15:50Z"
    lastAction:
      by: admin
      dueTime: "2026-12-31T06:15:50Z"
      time: "2026-12-31T07:15:50Z"
      type: Snoozed
      until: "2027-01-01T07:15:50Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    snoozedUntil: "2027-01-01T07:15:50Z"
    state: Active
    title: Renew cm-snoozed
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: due at 2026-12-31T06:15:50Z, snoozed until 2027-01-01T07:15:50Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T06:15:50Z"
        recordedTime: "2026-12-31T07:15:50Z"
        time: "2026-12-31T07:15:50Z"
        type: Snoozed
        until: "2027-01-01T07:15:50Z"
      deliveries:
      - dueTime: "2026-12-31T06:15:50Z"
        providerName: tracker
        result: Sent
        time: "2026-12-31T07:15:50Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T06:15:50Z"
        recorded:
        - sha256:5b54f8df906c4ebd
        snoozedUntil: "2027-01-01T07:15:50Z"
      startTime: "2026-12-31T07:15:50Z"
    notifications:
    - idempotencyKey: work-item:6baafaa8-704d-41f4-83aa-65b24ecf44f9:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-snoozed-2026-12-31-04574f77-overdue-1-60f93f15
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-31T07:15:50Z"
    - cleared:
        reason: Snoozed
      idempotencyKey: work-item:6baafaa8-704d-41f4-83aa-65b24ecf44f9:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-snoozed-2026-12-31-04574f77-cleared-1-1-2adc41bf
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2026-12-31T07:15:50Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:50Z"
    overdueTime: "2026-12-31T06:15:50Z"
    phase: Open
    reminderDueTime: "2026-12-31T06:15:50Z"
    transitionTime: "2026-12-31T07:15:50Z"
    uid: 6baafaa8-704d-41f4-83aa-65b24ecf44f9
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"721686af9c45"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"721686af9c45"}}'
      workitem.dev/object: cm-withdrawn
      workitem.dev/withdrawn-object-date: "2026-12-31T06:15:53Z"
    creationTimestamp: "2026-12-31T07:15:53Z"
    generation: 2
    labels:
      workitem.dev/object-uid: 6aa1eb1a-2243-4e5d-baf7-533067b12d7b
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
      time: "2026-12-31T07:15:54Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:59Z"
    name: cm-withdrawn-2026-12-31-68f2124b
    namespace: released
    uid: 62ed4673-ddfe-4ba2-8235-55cc841b18e3
  spec:
    assignee: ada
    dueTime: "2026-12-31T06:15:53Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-withdrawn
  status:
    assignee: ada
    cancelledDueTime: "2026-12-31T06:15:53Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:53Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:54Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:53Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-31T06:15:53Z"
        recordedTime: "2026-12-31T07:15:54Z"
        type: Cancelled
      deliveries:
      - dueTime: "2026-12-31T06:15:53Z"
        providerName: tracker
        result: Sent
        time: "2026-12-31T07:15:53Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T06:15:53Z"
      startTime: "2026-12-31T07:15:53Z"
    notifications:
    - idempotencyKey: work-item:62ed4673-ddfe-4ba2-8235-55cc841b18e3:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-2026-12-31-68f2124b-overdue-1-a560c800
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-31T07:15:53Z"
    - cleared:
        reason: Cancelled
      idempotencyKey: work-item:62ed4673-ddfe-4ba2-8235-55cc841b18e3:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-2026-12-31-68f2124b-cleared-1-1-400ddca6
      phase: DeadLettered
      providerName: tracker
      reason: Refused
      transition: Cleared
      transitionTime: "2026-12-31T07:15:54Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:53Z"
    overdueTime: "2026-12-31T06:15:53Z"
    phase: Cancelled
    reminderDueTime: "2026-12-31T06:15:53Z"
    transitionTime: "2026-12-31T07:15:54Z"
    uid: 62ed4673-ddfe-4ba2-8235-55cc841b18e3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"75fa2623bd05"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"75fa2623bd05"}}'
      workitem.dev/object: cm-withdrawn-acknowledged
      workitem.dev/withdrawn-object-date: "2026-12-31T06:15:53Z"
    creationTimestamp: "2026-12-31T07:15:53Z"
    generation: 3
    labels:
      workitem.dev/object-uid: f72da158-5a7c-4b03-9354-a6b63040ea2e
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:53Z"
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
      time: "2026-12-31T07:15:53Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:53Z"
    name: cm-withdrawn-acknowledged-2026-12-31-a23f7a82
    namespace: released
    uid: 2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8
  spec:
    acknowledgement:
      by: admin
      dueTime: "2026-12-31T06:15:53Z"
      occurrence: 1
      phase: Overdue
      time: "2026-12-31T07:15:53Z"
      uid: 2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8
    assignee: ada
    dueTime: "2026-12-31T06:15:53Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Renew cm-withdrawn-acknowledged
  status:
    assignee: ada
    cancelledDueTime: "2026-12-31T06:15:53Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:53Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:53Z"
      message: the item is cancelled
      observedGeneration: 3
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:53Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T06:15:53Z"
        recordedTime: "2026-12-31T07:15:53Z"
        time: "2026-12-31T07:15:53Z"
        type: Acknowledged
      - dueTime: "2026-12-31T06:15:53Z"
        recordedTime: "2026-12-31T07:15:53Z"
        type: Cancelled
      deliveries:
      - dueTime: "2026-12-31T06:15:53Z"
        providerName: tracker
        result: Sent
        time: "2026-12-31T07:15:53Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T06:15:53Z"
        recorded:
        - sha256:6d1bf87f50a2f3b2
      startTime: "2026-12-31T07:15:53Z"
    notifications:
    - idempotencyKey: work-item:2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8:status:Overdue:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-acknowledged-2026-12-31-a23f7a82-overdue-1-4bd62cb0
      phase: Sent
      providerName: tracker
      transition: Overdue
      transitionTime: "2026-12-31T07:15:53Z"
    - cleared:
        reason: Cancelled
      idempotencyKey: work-item:2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8:status:Cleared-1:1:tracker
      occurrence: 1
      outboxName: cm-withdrawn-acknowledged-2026-12-31-a23f7a82-cleared-1-1-5fa3f4c2
      phase: Sent
      providerName: tracker
      transition: Cleared
      transitionTime: "2026-12-31T07:15:53Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:53Z"
    overdueTime: "2026-12-31T06:15:53Z"
    phase: Cancelled
    reminderDueTime: "2026-12-31T06:15:53Z"
    transitionTime: "2026-12-31T07:15:53Z"
    uid: 2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-applied: '{"dateExpression":"50db25d61ac1","textExpressions":"c7ee4e44634b","results":{"spec/assignee":"982c2f9e71df","spec/title":"40a938ecc15b"},"fields":{"spec/assignee":"982c2f9e71df","spec/notify":"9bd21d627b52","spec/priority":"b77127463c51","spec/reminders":"b93ceb4ce508","spec/title":"40a938ecc15b"}}'
      workitem.dev/object: cm-withdrawn-edited
      workitem.dev/withdrawn-object-date: "2027-01-30T07:15:53Z"
    creationTimestamp: "2026-12-31T07:15:53Z"
    generation: 3
    labels:
      workitem.dev/object-uid: e74c4ae5-9eb3-40fa-96e0-fc8b8b7934da
      workitem.dev/source: expiries
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2026-12-31T07:15:53Z"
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
      time: "2026-12-31T07:15:53Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:53Z"
    name: cm-withdrawn-edited-2027-01-30-56de6ea7
    namespace: released
    uid: bba02106-2304-4c08-8960-bba3dc833507
  spec:
    assignee: ada
    dueTime: "2027-01-30T07:15:53Z"
    notify:
    - providerName: tracker
    priority: High
    reminders:
    - before: 7d
    state: Cancelled
    title: Edited by a user
  status:
    assignee: ada
    cancelledDueTime: "2027-01-30T07:15:53Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:53Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:53Z"
      message: the item is cancelled
      observedGeneration: 3
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:53Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 3
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    history:
      actions:
      - dueTime: "2027-01-30T07:15:53Z"
        recordedTime: "2026-12-31T07:15:53Z"
        type: Cancelled
      observed:
        dueTime: "2027-01-30T07:15:53Z"
      startTime: "2026-12-31T07:15:53Z"
    observedGeneration: 3
    phase: Cancelled
    reminderDueTime: "2027-01-30T07:15:53Z"
    transitionTime: "2026-12-31T07:15:53Z"
    uid: bba02106-2304-4c08-8960-bba3dc833507
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:02Z"
    name: completed
    namespace: released
    uid: 6121cc30-f669-4568-ba34-103c567506bc
  spec:
    dueTime: "2026-12-31T07:14:02Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do completed
  status:
    completedDueTime: "2026-12-31T07:14:02Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-31T07:14:02Z"
        recordedTime: "2026-12-31T07:15:02Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: accepting
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:02Z"
      startTime: "2026-12-31T07:15:02Z"
    notifications:
    - idempotencyKey: work-item:6121cc30-f669-4568-ba34-103c567506bc:status:Overdue:1:accepting
      occurrence: 1
      outboxName: completed-overdue-1-0c07d716
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-31T07:15:02Z"
    - idempotencyKey: work-item:6121cc30-f669-4568-ba34-103c567506bc:status:Overdue:1:plain
      occurrence: 1
      outboxName: completed-overdue-1-ecf6de18
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:02Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:02Z"
    overdueTime: "2026-12-31T07:14:02Z"
    phase: Completed
    transitionTime: "2026-12-31T07:15:02Z"
    uid: 6121cc30-f669-4568-ba34-103c567506bc
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:02Z"
    name: completed-early
    namespace: released
    uid: 91dd6f4c-e440-48f5-8fcc-9df5b3cbcddb
  spec:
    dueTime: "2026-12-31T08:15:02Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do completed-early
  status:
    completedDueTime: "2026-12-31T08:15:02Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-31T08:15:02Z"
        recordedTime: "2026-12-31T07:15:02Z"
        type: Completed
      observed:
        dueTime: "2026-12-31T08:15:02Z"
      startTime: "2026-12-31T07:15:02Z"
    observedGeneration: 2
    phase: Completed
    transitionTime: "2026-12-31T07:15:02Z"
    uid: 91dd6f4c-e440-48f5-8fcc-9df5b3cbcddb
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:03Z"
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
      time: "2026-12-31T07:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:03Z"
    name: completed-unheard
    namespace: released
    uid: ee751de4-d483-45ed-9f21-962d312bd4a1
  spec:
    dueTime: "2026-12-31T07:16:04Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Completed
    title: Do completed-unheard
  status:
    completedDueTime: "2026-12-31T07:16:04Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 2
      reason: NotAllSent
      status: "False"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-31T07:16:04Z"
        recordedTime: "2026-12-31T07:17:03Z"
        type: Completed
      observed:
        dueTime: "2026-12-31T07:16:04Z"
      startTime: "2026-12-31T07:17:03Z"
    notifications:
    - idempotencyKey: work-item:ee751de4-d483-45ed-9f21-962d312bd4a1:status:Overdue:1:suspended
      occurrence: 1
      outboxName: completed-unheard-overdue-1-d1544e56
      phase: Superseded
      providerName: suspended
      reason: WorkItemCompleted
      transition: Overdue
      transitionTime: "2026-12-31T07:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:03Z"
    overdueTime: "2026-12-31T07:16:04Z"
    phase: Completed
    transitionTime: "2026-12-31T07:17:03Z"
    uid: ee751de4-d483-45ed-9f21-962d312bd4a1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/digest-time: "2026-12-31T07:17:00Z"
    creationTimestamp: "2026-12-31T07:17:00Z"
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
      time: "2026-12-31T07:17:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:00Z"
    name: digest-pending-20261231t0717
    namespace: released
    uid: 9ba84bc7-07f6-47dd-8198-badfb871b376
  spec:
    description: |-
      Overdue (37)
      • Renew cm-overdue (High, due Thu 31 Dec 06:15, ada)
      • Renew cm-acknowledged (High, due Thu 31 Dec 06:15, ada, acknowledged)
      • Renew cm-reassigned (High, due Thu 31 Dec 06:15, bob)
      • Imported overdue (due 31 Jan 2020 08:00, bob)
      • Do renewed-overridden-overdue (renewed-overridden-overdue, due Mon 28 Dec 08:15)
      • Do repeated (repeated, due Wed 30 Dec 07:15)
      • Renew cm-earlier-template-overdue (due Thu 31 Dec 06:15, ada)
      • Do restored-acknowledged (restored-acknowledged, due Thu 31 Dec 07:14, acknowledged)
      • Do restored-incident (restored-incident, due Thu 31 Dec 07:14)
      • Do restored-last (restored-last, due Thu 31 Dec 07:14)
      • Do escalated (escalated, due Thu 31 Dec 07:14)
      • Do overdue (overdue, due Thu 31 Dec 07:14)
      • Do restored-held (restored-held, due Thu 31 Dec 07:14)
      • Do restored-pending (restored-pending, due Thu 31 Dec 07:14)
      • Do unheard (unheard, due Thu 31 Dec 07:14)
      • Do plugin-ack-expired (plugin-ack-expired, due Thu 31 Dec 07:14)
      • Do plugin-acknowledged (plugin-acknowledged, due Thu 31 Dec 07:14, acknowledged)
      • tracked-open (tracked-open, due Thu 31 Dec 07:14)
      • tracked-acknowledged (tracked-acknowledged, due Thu 31 Dec 07:14, acknowledged)
      • Do channels-sent (channels-sent, due Thu 31 Dec 07:14)
      • tracked-held (tracked-held, due Thu 31 Dec 07:14)
      • tracked-pending (tracked-pending, due Thu 31 Dec 07:14)
      • Do incident-acknowledged (incident-acknowledged, due Thu 31 Dec 07:14, acknowledged)
      • Do channels-pending (channels-pending, due Thu 31 Dec 07:14)
      • Do grouping-0 (grouping-0, due Thu 31 Dec 07:14)
      • Do grouping-1 (grouping-1, due Thu 31 Dec 07:14)
      • Do grouping-2 (grouping-2, due Thu 31 Dec 07:14)
      • Do grouping-3 (grouping-3, due Thu 31 Dec 07:14)
      • Do grouping-4 (grouping-4, due Thu 31 Dec 07:14)
      • Do grouping-5 (grouping-5, due Thu 31 Dec 07:14)
      • Do grouping-6 (grouping-6, due Thu 31 Dec 07:14)
      • Do grouping-7 (grouping-7, due Thu 31 Dec 07:14)
      • Do grouping-8 (grouping-8, due Thu 31 Dec 07:14)
      • Do grouping-9 (grouping-9, due Thu 31 Dec 07:14)
      • Review access (due Thu 31 Dec 07:15)
      • Do snoozed-twice (snoozed-twice, due Thu 31 Dec 07:15)
      • Do rescheduled-overdue (rescheduled-overdue, due Thu 31 Dec 07:15)

      Due within 7 days (11)
      • Renew cm-reminded (High, due 3 Jan 2027 00:00, ada)
      • Do open (open, due Thu 31 Dec 08:15)
      • Do snoozed (snoozed, due Thu 31 Dec 08:15)
      • Do reopened (reopened, due Thu 31 Dec 08:15)
      • Do reminded (reminded, due 2 Jan 2027 07:15)
      • Do plugin-reopened (plugin-reopened, due 2 Jan 2027 07:15, bob)
      • Do rescheduled-reminded (rescheduled-reminded, due 3 Jan 2027 07:15)
      • Review access (open, due 3 Jan 2027 08:00, ada)
      • Review access (due 3 Jan 2027 09:00, scheduled)
      • Review access (due 3 Jan 2027 09:00)
      • Review access (due 3 Jan 2027 09:00, scheduled)

      Snoozed (2)
      • Renew cm-snoozed (High, due Thu 31 Dec 06:15, ada, snoozed until 1 Jan 2027 07:15)
      • Do plugin-snoozed (plugin-snoozed, due Thu 31 Dec 07:14, snoozed until 1 Jan 2027 07:15)

      Some work of 1 schedule is missing (schedule released/invalid: timeZone "Europe/Nowhere" is unknown: use an IANA name such as Europe/Berlin or UTC).

      As of Thu 31 Dec 2026 07:17 (UTC).
    dueTime: "2026-12-31T07:17:00Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: 'Review access: 37 overdue, 11 due within 7 days, 2 snoozed'
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:00Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:00Z"
      message: due at 2026-12-31T07:17:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:00Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:17:00Z"
      startTime: "2026-12-31T07:17:00Z"
    notifications:
    - idempotencyKey: work-item:9ba84bc7-07f6-47dd-8198-badfb871b376:status:Overdue:1:suspended
      occurrence: 1
      outboxName: digest-pending-20261231t0717-overdue-1-1884996f
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2026-12-31T07:17:00Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:00Z"
    overdueTime: "2026-12-31T07:17:00Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:00Z"
    uid: 9ba84bc7-07f6-47dd-8198-badfb871b376
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/digest-time: "2026-12-31T07:17:00Z"
    creationTimestamp: "2026-12-31T07:17:00Z"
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
      time: "2026-12-31T07:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:02Z"
    name: digest-sent-20261231t0717
    namespace: released
    uid: a02b5107-1c13-4e71-a005-6e428ff021d7
  spec:
    completion:
      dueTime: "2026-12-31T07:17:00Z"
      note: The digest was sent.
      time: "2026-12-31T07:17:02Z"
    description: |-
      Overdue (37)
      • Renew cm-overdue (High, due Thu 31 Dec 06:15, ada)
      • Renew cm-acknowledged (High, due Thu 31 Dec 06:15, ada, acknowledged)
      • Renew cm-reassigned (High, due Thu 31 Dec 06:15, bob)
      • Imported overdue (due 31 Jan 2020 08:00, bob)
      • Do renewed-overridden-overdue (renewed-overridden-overdue, due Mon 28 Dec 08:15)
      • Do repeated (repeated, due Wed 30 Dec 07:15)
      • Renew cm-earlier-template-overdue (due Thu 31 Dec 06:15, ada)
      • Do restored-acknowledged (restored-acknowledged, due Thu 31 Dec 07:14, acknowledged)
      • Do restored-incident (restored-incident, due Thu 31 Dec 07:14)
      • Do restored-last (restored-last, due Thu 31 Dec 07:14)
      • Do escalated (escalated, due Thu 31 Dec 07:14)
      • Do overdue (overdue, due Thu 31 Dec 07:14)
      • Do restored-held (restored-held, due Thu 31 Dec 07:14)
      • Do restored-pending (restored-pending, due Thu 31 Dec 07:14)
      • Do unheard (unheard, due Thu 31 Dec 07:14)
      • Do plugin-ack-expired (plugin-ack-expired, due Thu 31 Dec 07:14)
      • Do plugin-acknowledged (plugin-acknowledged, due Thu 31 Dec 07:14, acknowledged)
      • tracked-open (tracked-open, due Thu 31 Dec 07:14)
      • tracked-acknowledged (tracked-acknowledged, due Thu 31 Dec 07:14, acknowledged)
      • Do channels-sent (channels-sent, due Thu 31 Dec 07:14)
      • tracked-held (tracked-held, due Thu 31 Dec 07:14)
      • tracked-pending (tracked-pending, due Thu 31 Dec 07:14)
      • Do incident-acknowledged (incident-acknowledged, due Thu 31 Dec 07:14, acknowledged)
      • Do channels-pending (channels-pending, due Thu 31 Dec 07:14)
      • Do grouping-0 (grouping-0, due Thu 31 Dec 07:14)
      • Do grouping-1 (grouping-1, due Thu 31 Dec 07:14)
      • Do grouping-2 (grouping-2, due Thu 31 Dec 07:14)
      • Do grouping-3 (grouping-3, due Thu 31 Dec 07:14)
      • Do grouping-4 (grouping-4, due Thu 31 Dec 07:14)
      • Do grouping-5 (grouping-5, due Thu 31 Dec 07:14)
      • Do grouping-6 (grouping-6, due Thu 31 Dec 07:14)
      • Do grouping-7 (grouping-7, due Thu 31 Dec 07:14)
      • Do grouping-8 (grouping-8, due Thu 31 Dec 07:14)
      • Do grouping-9 (grouping-9, due Thu 31 Dec 07:14)
      • Review access (due Thu 31 Dec 07:15)
      • Do snoozed-twice (snoozed-twice, due Thu 31 Dec 07:15)
      • Do rescheduled-overdue (rescheduled-overdue, due Thu 31 Dec 07:15)

      Due within 7 days (11)
      • Renew cm-reminded (High, due 3 Jan 2027 00:00, ada)
      • Do open (open, due Thu 31 Dec 08:15)
      • Do snoozed (snoozed, due Thu 31 Dec 08:15)
      • Do reopened (reopened, due Thu 31 Dec 08:15)
      • Do reminded (reminded, due 2 Jan 2027 07:15)
      • Do plugin-reopened (plugin-reopened, due 2 Jan 2027 07:15, bob)
      • Do rescheduled-reminded (rescheduled-reminded, due 3 Jan 2027 07:15)
      • Review access (open, due 3 Jan 2027 08:00, ada)
      • Review access (due 3 Jan 2027 09:00, scheduled)
      • Review access (due 3 Jan 2027 09:00)
      • Review access (due 3 Jan 2027 09:00, scheduled)

      Snoozed (2)
      • Renew cm-snoozed (High, due Thu 31 Dec 06:15, ada, snoozed until 1 Jan 2027 07:15)
      • Do plugin-snoozed (plugin-snoozed, due Thu 31 Dec 07:14, snoozed until 1 Jan 2027 07:15)

      Some work of 1 schedule is missing (schedule released/invalid: timeZone "Europe/Nowhere" is unknown: use an IANA name such as Europe/Berlin or UTC).

      As of Thu 31 Dec 2026 07:17 (UTC).
    dueTime: "2026-12-31T07:17:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    title: 'Review access: 37 overdue, 11 due within 7 days, 2 snoozed'
  status:
    completedDueTime: "2026-12-31T07:17:00Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:00Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:00Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-31T07:17:00Z"
        note: The digest was sent.
        recordedTime: "2026-12-31T07:17:02Z"
        time: "2026-12-31T07:17:02Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-31T07:17:00Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:17:00Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:17:00Z"
        recorded:
        - sha256:9de3b0c9dc473ee4
      startTime: "2026-12-31T07:17:00Z"
    notifications:
    - idempotencyKey: work-item:a02b5107-1c13-4e71-a005-6e428ff021d7:status:Overdue:1:plain
      occurrence: 1
      outboxName: digest-sent-20261231t0717-overdue-1-d0c598f4
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:17:00Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:00Z"
    overdueTime: "2026-12-31T07:17:00Z"
    phase: Completed
    transitionTime: "2026-12-31T07:17:02Z"
    uid: a02b5107-1c13-4e71-a005-6e428ff021d7
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:02Z"
    name: escalated
    namespace: released
    uid: 60e62382-63e5-4582-8f24-7d1fc848526f
  spec:
    dueTime: "2026-12-31T07:14:02Z"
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
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: due at 2026-12-31T07:14:02Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    escalationLevel: 1
    history:
      deliveries:
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: accepting
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:02Z"
        escalationLevel: 1
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Escalated
      observed:
        dueTime: "2026-12-31T07:14:02Z"
      startTime: "2026-12-31T07:15:02Z"
    notifications:
    - idempotencyKey: work-item:60e62382-63e5-4582-8f24-7d1fc848526f:status:Overdue:1:accepting
      occurrence: 1
      outboxName: escalated-overdue-1-20dc06f0
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-31T07:15:02Z"
    - idempotencyKey: work-item:60e62382-63e5-4582-8f24-7d1fc848526f:status:Overdue:1:plain
      occurrence: 1
      outboxName: escalated-overdue-1-a9021171
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:02Z"
    - escalationLevel: 1
      idempotencyKey: work-item:60e62382-63e5-4582-8f24-7d1fc848526f:status:Escalated-1:1:plain
      occurrence: 1
      outboxName: escalated-escalated-1-1-5883e402
      phase: Sent
      providerName: plain
      transition: Escalated
      transitionTime: "2026-12-31T07:15:02Z"
    notifyOccurrence: 1
    observedEscalations:
    - 0s
    - 1h0m0s
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:02Z"
    overdueTime: "2026-12-31T07:14:02Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    uid: 60e62382-63e5-4582-8f24-7d1fc848526f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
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
      time: "2026-12-31T07:15:45Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:47Z"
    name: grouping-0
    namespace: released
    uid: 0ab66682-d4e6-4589-8f25-4603721b971d
  spec:
    dueTime: "2026-12-31T07:14:46Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-0
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: due at 2026-12-31T07:14:46Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:14:46Z"
        providerName: grouping
        result: Sent
        time: "2026-12-31T07:15:47Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:46Z"
      startTime: "2026-12-31T07:15:45Z"
    notifications:
    - idempotencyKey: work-item:0ab66682-d4e6-4589-8f25-4603721b971d:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-0-overdue-1-9950dc55
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-31T07:15:45Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:45Z"
    overdueTime: "2026-12-31T07:14:46Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    uid: 0ab66682-d4e6-4589-8f25-4603721b971d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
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
      time: "2026-12-31T07:15:45Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:47Z"
    name: grouping-1
    namespace: released
    uid: a1a9abb4-60c5-425e-a10e-89fe05d8f961
  spec:
    dueTime: "2026-12-31T07:14:46Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-1
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: due at 2026-12-31T07:14:46Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:14:46Z"
        providerName: grouping
        result: Sent
        time: "2026-12-31T07:15:47Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:46Z"
      startTime: "2026-12-31T07:15:45Z"
    notifications:
    - idempotencyKey: work-item:a1a9abb4-60c5-425e-a10e-89fe05d8f961:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-1-overdue-1-13fffcd5
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-31T07:15:45Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:45Z"
    overdueTime: "2026-12-31T07:14:46Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    uid: a1a9abb4-60c5-425e-a10e-89fe05d8f961
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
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
      time: "2026-12-31T07:15:45Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:47Z"
    name: grouping-2
    namespace: released
    uid: 52b9388b-b6a5-40ac-bc1a-9422f510af6b
  spec:
    dueTime: "2026-12-31T07:14:46Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-2
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: due at 2026-12-31T07:14:46Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:14:46Z"
        providerName: grouping
        result: Sent
        time: "2026-12-31T07:15:47Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:46Z"
      startTime: "2026-12-31T07:15:45Z"
    notifications:
    - idempotencyKey: work-item:52b9388b-b6a5-40ac-bc1a-9422f510af6b:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-2-overdue-1-40cca66c
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-31T07:15:45Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:45Z"
    overdueTime: "2026-12-31T07:14:46Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    uid: 52b9388b-b6a5-40ac-bc1a-9422f510af6b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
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
      time: "2026-12-31T07:15:45Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:47Z"
    name: grouping-3
    namespace: released
    uid: ffb95684-7301-4522-8c09-6c8495456890
  spec:
    dueTime: "2026-12-31T07:14:46Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-3
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: due at 2026-12-31T07:14:46Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:14:46Z"
        providerName: grouping
        result: Sent
        time: "2026-12-31T07:15:47Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:46Z"
      startTime: "2026-12-31T07:15:45Z"
    notifications:
    - idempotencyKey: work-item:ffb95684-7301-4522-8c09-6c8495456890:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-3-overdue-1-a73475c7
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-31T07:15:45Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:45Z"
    overdueTime: "2026-12-31T07:14:46Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    uid: ffb95684-7301-4522-8c09-6c8495456890
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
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
      time: "2026-12-31T07:15:45Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:47Z"
    name: grouping-4
    namespace: released
    uid: b4c421a0-ec94-43c9-ae5e-e87df3c15657
  spec:
    dueTime: "2026-12-31T07:14:46Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-4
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: due at 2026-12-31T07:14:46Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:14:46Z"
        providerName: grouping
        result: Sent
        time: "2026-12-31T07:15:47Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:46Z"
      startTime: "2026-12-31T07:15:45Z"
    notifications:
    - idempotencyKey: work-item:b4c421a0-ec94-43c9-ae5e-e87df3c15657:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-4-overdue-1-df765bbd
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-31T07:15:45Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:45Z"
    overdueTime: "2026-12-31T07:14:46Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    uid: b4c421a0-ec94-43c9-ae5e-e87df3c15657
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:47Z"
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
      time: "2026-12-31T07:15:47Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:47Z"
    name: grouping-5
    namespace: released
    uid: d69764a9-296b-41a4-933e-c71bc62dc344
  spec:
    dueTime: "2026-12-31T07:14:48Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-5
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: due at 2026-12-31T07:14:48Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:14:48Z"
      startTime: "2026-12-31T07:15:47Z"
    notifications:
    - idempotencyKey: work-item:d69764a9-296b-41a4-933e-c71bc62dc344:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-5-overdue-1-cc90751b
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-31T07:15:47Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:47Z"
    overdueTime: "2026-12-31T07:14:48Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:47Z"
    uid: d69764a9-296b-41a4-933e-c71bc62dc344
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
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
      time: "2026-12-31T07:15:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:48Z"
    name: grouping-6
    namespace: released
    uid: 244a1e29-50a3-4da0-8f87-12e440bec5a5
  spec:
    dueTime: "2026-12-31T07:14:49Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-6
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: due at 2026-12-31T07:14:49Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:14:49Z"
      startTime: "2026-12-31T07:15:48Z"
    notifications:
    - idempotencyKey: work-item:244a1e29-50a3-4da0-8f87-12e440bec5a5:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-6-overdue-1-dd5c5f38
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-31T07:15:48Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:48Z"
    overdueTime: "2026-12-31T07:14:49Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:48Z"
    uid: 244a1e29-50a3-4da0-8f87-12e440bec5a5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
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
      time: "2026-12-31T07:15:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:48Z"
    name: grouping-7
    namespace: released
    uid: 007a4391-60c8-412f-aaf2-a9c37b5a4a73
  spec:
    dueTime: "2026-12-31T07:14:49Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-7
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: due at 2026-12-31T07:14:49Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:14:49Z"
      startTime: "2026-12-31T07:15:48Z"
    notifications:
    - idempotencyKey: work-item:007a4391-60c8-412f-aaf2-a9c37b5a4a73:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-7-overdue-1-b6b592a2
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-31T07:15:48Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:48Z"
    overdueTime: "2026-12-31T07:14:49Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:48Z"
    uid: 007a4391-60c8-412f-aaf2-a9c37b5a4a73
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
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
      time: "2026-12-31T07:15:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:48Z"
    name: grouping-8
    namespace: released
    uid: 79916f41-7be2-4204-beeb-6aa301ca37bc
  spec:
    dueTime: "2026-12-31T07:14:49Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-8
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: due at 2026-12-31T07:14:49Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:14:49Z"
      startTime: "2026-12-31T07:15:48Z"
    notifications:
    - idempotencyKey: work-item:79916f41-7be2-4204-beeb-6aa301ca37bc:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-8-overdue-1-9e18c5da
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-31T07:15:48Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:48Z"
    overdueTime: "2026-12-31T07:14:49Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:48Z"
    uid: 79916f41-7be2-4204-beeb-6aa301ca37bc
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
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
      time: "2026-12-31T07:15:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:48Z"
    name: grouping-9
    namespace: released
    uid: 63f689ca-4371-4157-8538-9084bb7aab1c
  spec:
    dueTime: "2026-12-31T07:14:49Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-9
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: due at 2026-12-31T07:14:49Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:14:49Z"
      startTime: "2026-12-31T07:15:48Z"
    notifications:
    - idempotencyKey: work-item:63f689ca-4371-4157-8538-9084bb7aab1c:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-9-overdue-1-743386cf
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2026-12-31T07:15:48Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:48Z"
    overdueTime: "2026-12-31T07:14:49Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:48Z"
    uid: 63f689ca-4371-4157-8538-9084bb7aab1c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"81b637d8fcd2","dueTime":"f602980157aa","state":"d353a99eb455","title":"45227f739180"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-07-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 1
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-imported: {}
          f:labels:
            .: {}
            f:workitem.dev/import: {}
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
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:33Z"
    name: imported-cancelled
    namespace: released
    uid: 1a1836fa-9594-48be-ad72-911155fab7bd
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
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the item is cancelled
      observedGeneration: 1
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    history:
      actions:
      - dueTime: "2020-07-15T07:00:00Z"
        recordedTime: "2026-12-31T07:15:33Z"
        type: Cancelled
      observed:
        dueTime: "2020-07-15T07:00:00Z"
      startTime: "2026-12-31T07:15:33Z"
    observedGeneration: 1
    phase: Cancelled
    transitionTime: "2026-12-31T07:15:33Z"
    uid: 1a1836fa-9594-48be-ad72-911155fab7bd
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"fdee430d40bd","dueTime":"49a15baae6dd","title":"8939344187c3"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-08-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 2
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-imported: {}
          f:labels:
            .: {}
            f:workitem.dev/import: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:completion: {}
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
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:33Z"
    name: imported-completed
    namespace: released
    uid: 41993295-277e-4ad3-9389-55eb90065b1e
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2020-08-15T07:00:00Z"
      time: "2026-12-31T07:15:33Z"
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
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2020-08-15T07:00:00Z"
        recordedTime: "2026-12-31T07:15:33Z"
        time: "2026-12-31T07:15:33Z"
        type: Completed
      deliveries:
      - dueTime: "2020-08-15T07:00:00Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:33Z"
        transition: Overdue
      observed:
        dueTime: "2020-08-15T07:00:00Z"
        recorded:
        - sha256:b4c2ca29ed129e10
      startTime: "2026-12-31T07:15:33Z"
    notifications:
    - idempotencyKey: work-item:41993295-277e-4ad3-9389-55eb90065b1e:status:Overdue:1:plain
      occurrence: 1
      outboxName: imported-completed-overdue-1-8c8da0c1
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:33Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:33Z"
    overdueTime: "2020-08-15T07:00:00Z"
    phase: Completed
    reminderDueTime: "2020-08-15T07:00:00Z"
    transitionTime: "2026-12-31T07:15:33Z"
    uid: 41993295-277e-4ad3-9389-55eb90065b1e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"fdee430d40bd","dueTime":"6658c87881ce","title":"190cb993c33f"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-02-01
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 1
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-imported: {}
          f:labels:
            .: {}
            f:workitem.dev/import: {}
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
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:33Z"
    name: imported-day-first
    namespace: released
    uid: a4945f69-4276-4730-9f2f-0c530aedda7e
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
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: due at 2090-02-01T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2090-02-01T08:00:00Z"
      startTime: "2026-12-31T07:15:33Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2090-02-01T08:00:00Z"
    transitionTime: "2026-12-31T07:15:33Z"
    uid: a4945f69-4276-4730-9f2f-0c530aedda7e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"81b637d8fcd2","dueTime":"51785feae4b7","state":"22a970d2e5b1","title":"a218eef617fd"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-06-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 1
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-imported: {}
          f:labels:
            .: {}
            f:workitem.dev/import: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:completion: {}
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
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:33Z"
    name: imported-done
    namespace: released
    uid: 209cfa07-41e2-4af2-a949-e7169d0ef1ca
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
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the item is completed
      observedGeneration: 1
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    history:
      actions:
      - dueTime: "2020-06-15T07:00:00Z"
        note: Marked as done in the imported file
        recordedTime: "2026-12-31T07:15:33Z"
        type: Completed
      observed:
        dueTime: "2020-06-15T07:00:00Z"
        recorded:
        - sha256:7daf0c6c9972d3a4
      startTime: "2026-12-31T07:15:33Z"
    observedGeneration: 1
    phase: Completed
    transitionTime: "2026-12-31T07:15:33Z"
    uid: 209cfa07-41e2-4af2-a949-e7169d0ef1ca
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"fdee430d40bd","dueTime":"2495828d875a","title":"7f4c6c1782d9"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-05-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 2
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-imported: {}
          f:labels:
            .: {}
            f:workitem.dev/import: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:lastAction: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:34Z"
    name: imported-edited
    namespace: released
    uid: 94f7d729-e18b-43b6-b0cd-4b9dea7daada
  spec:
    assignee: carol
    dueTime: "2090-05-15T07:00:00Z"
    lastAction:
      assignee: carol
      by: admin
      dueTime: "2090-05-15T07:00:00Z"
      time: "2026-12-31T07:15:34Z"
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
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: due at 2090-05-15T07:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    history:
      actions:
      - assignee: carol
        by: admin
        dueTime: "2090-05-15T07:00:00Z"
        previousAssignee: ada
        recordedTime: "2026-12-31T07:15:34Z"
        time: "2026-12-31T07:15:34Z"
        type: Assigned
      observed:
        dueTime: "2090-05-15T07:00:00Z"
        recorded:
        - sha256:05d2a55e98bf0449
      startTime: "2026-12-31T07:15:33Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2090-05-15T07:00:00Z"
    transitionTime: "2026-12-31T07:15:33Z"
    uid: 94f7d729-e18b-43b6-b0cd-4b9dea7daada
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"fdee430d40bd","dueTime":"53a5ad503426","priority":"c4ebc6d4a583","title":"1d3771d832b6"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-03-25
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 1
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-imported: {}
          f:labels:
            .: {}
            f:workitem.dev/import: {}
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
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:33Z"
    name: imported-open
    namespace: released
    uid: 39ec0715-3ddf-4ce6-8211-6aa83bca33b5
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
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: due at 2090-03-25T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2090-03-25T08:00:00Z"
      startTime: "2026-12-31T07:15:33Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2090-03-25T08:00:00Z"
    transitionTime: "2026-12-31T07:15:33Z"
    uid: 39ec0715-3ddf-4ce6-8211-6aa83bca33b5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"81b637d8fcd2","dueTime":"88562cfbbbea","title":"c4cfc86d9378"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-01-31
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 1
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-imported: {}
          f:labels:
            .: {}
            f:workitem.dev/import: {}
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
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:33Z"
    name: imported-overdue
    namespace: released
    uid: cd417d59-7dcf-4850-a2aa-a87a545885f9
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
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: due at 2020-01-31T08:00:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2020-01-31T08:00:00Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:33Z"
        transition: Overdue
      observed:
        dueTime: "2020-01-31T08:00:00Z"
      startTime: "2026-12-31T07:15:33Z"
    notifications:
    - idempotencyKey: work-item:cd417d59-7dcf-4850-a2aa-a87a545885f9:status:Overdue:1:plain
      occurrence: 1
      outboxName: imported-overdue-overdue-1-259a1ab6
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:33Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:33Z"
    overdueTime: "2020-01-31T08:00:00Z"
    phase: Overdue
    reminderDueTime: "2020-01-31T08:00:00Z"
    transitionTime: "2026-12-31T07:15:33Z"
    uid: cd417d59-7dcf-4850-a2aa-a87a545885f9
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"81b637d8fcd2","dueTime":"d95948ca0dae","title":"7c6de05ce5a0"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-06-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY","missing":true}'
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 2
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-imported: {}
          f:labels:
            .: {}
            f:workitem.dev/import: {}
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
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:34Z"
    name: imported-removed
    namespace: released
    uid: db86e8d8-57c6-4316-bd84-d3dafebea1a5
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
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:34Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    history:
      actions:
      - dueTime: "2090-06-15T07:00:00Z"
        recordedTime: "2026-12-31T07:15:34Z"
        type: Cancelled
      observed:
        dueTime: "2090-06-15T07:00:00Z"
      startTime: "2026-12-31T07:15:33Z"
    observedGeneration: 2
    phase: Cancelled
    reminderDueTime: "2090-06-15T07:00:00Z"
    transitionTime: "2026-12-31T07:15:34Z"
    uid: db86e8d8-57c6-4316-bd84-d3dafebea1a5
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"fdee430d40bd","dueTime":"c6fd8417ec6c","title":"4c0b980b93ec"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2020-09-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 2
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-imported: {}
          f:labels:
            .: {}
            f:workitem.dev/import: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:completion: {}
          f:dueTime: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:rescheduled: {}
          f:state: {}
          f:title: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:33Z"
    name: imported-renewed
    namespace: released
    uid: cbae7d4e-b951-4c54-9288-68d3099d6ae3
  spec:
    assignee: ada
    completion:
      by: admin
      dueTime: "2020-09-15T07:00:00Z"
      time: "2026-12-31T07:15:33Z"
    dueTime: "2020-09-15T07:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    rescheduled:
      dueTime: "2090-09-15T07:00:00Z"
      replaces: "2020-09-15T07:00:00Z"
      time: "2026-12-31T07:15:33Z"
    state: Completed
    title: Imported renewed
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: due at 2090-09-15T07:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2020-09-15T07:00:00Z"
        recordedTime: "2026-12-31T07:15:33Z"
        time: "2026-12-31T07:15:33Z"
        type: Completed
      - dueTime: "2020-09-15T07:00:00Z"
        newDueTime: "2090-09-15T07:00:00Z"
        recordedTime: "2026-12-31T07:15:33Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2020-09-15T07:00:00Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:33Z"
        transition: Overdue
      observed:
        dueTime: "2090-09-15T07:00:00Z"
        recorded:
        - sha256:cc2b95a6028bec0c
      startTime: "2026-12-31T07:15:33Z"
    notifications:
    - idempotencyKey: work-item:cbae7d4e-b951-4c54-9288-68d3099d6ae3:status:Overdue:1:plain
      occurrence: 1
      outboxName: imported-renewed-overdue-1-2210fb32
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:33Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:33Z"
    overdueTime: "2020-09-15T07:00:00Z"
    phase: Open
    reminderDueTime: "2090-09-15T07:00:00Z"
    reminderPreviousDueTime: "2020-09-15T07:00:00Z"
    reminderStartTime: "2026-12-31T07:15:33Z"
    rescheduledDueTime: "2090-09-15T07:00:00Z"
    transitionTime: "2026-12-31T07:15:33Z"
    uid: cbae7d4e-b951-4c54-9288-68d3099d6ae3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"assignee":"fdee430d40bd","dueTime":"bca1b45c2695","title":"50a05c94f65f"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"localDue":"2090-04-15
        09:00:00","timeZone":"Europe/Berlin","dateStyle":"1/1","dateOrder":"DMY"}'
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 2
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-imported: {}
          f:labels:
            .: {}
            f:workitem.dev/import: {}
        f:spec:
          .: {}
          f:assignee: {}
          f:dueTime: {}
          f:lastAction: {}
          f:notify:
            .: {}
            k:{"providerName":"plain"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:reminders: {}
          f:rescheduled: {}
          f:state: {}
          f:title: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:33Z"
    name: imported-rescheduled
    namespace: released
    uid: 582a3df5-733b-46dd-98b7-50559ca858ac
  spec:
    assignee: ada
    dueTime: "2090-04-15T07:00:00Z"
    lastAction:
      by: admin
      dueTime: "2090-04-30T07:00:00Z"
      time: "2026-12-31T07:15:33Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 30d
    rescheduled:
      dueTime: "2090-04-30T07:00:00Z"
      replaces: "2090-04-15T07:00:00Z"
      time: "2026-12-31T07:15:33Z"
    state: Active
    title: Imported rescheduled
  status:
    assignee: ada
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: due at 2090-04-30T07:00:00Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2090-04-15T07:00:00Z"
        newDueTime: "2090-04-30T07:00:00Z"
        recordedTime: "2026-12-31T07:15:33Z"
        time: "2026-12-31T07:15:33Z"
        type: Rescheduled
      observed:
        dueTime: "2090-04-30T07:00:00Z"
        recorded:
        - sha256:f362bf215d2c9aae
      startTime: "2026-12-31T07:15:33Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2090-04-30T07:00:00Z"
    reminderPreviousDueTime: "2090-04-15T07:00:00Z"
    reminderStartTime: "2026-12-31T07:15:33Z"
    rescheduledDueTime: "2090-04-30T07:00:00Z"
    transitionTime: "2026-12-31T07:15:33Z"
    uid: 582a3df5-733b-46dd-98b7-50559ca858ac
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"title":"0dd2f1a2236d"},"flags":{"label
        workitem.dev/import":"b094db7ce2f9","notify":"a116c9ed46d6","reminders":"e3ba17e32240"},"timeZone":"Europe/Berlin"}'
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 1
    labels:
      workitem.dev/import: contracts
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-imported: {}
          f:labels:
            .: {}
            f:workitem.dev/import: {}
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
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:33Z"
    name: imported-undated
    namespace: released
    uid: cd602b2e-dd28-468f-b23e-f446e6f1ed5c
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
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the item has no dueTime
      observedGeneration: 1
      reason: NoDueTime
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      startTime: "2026-12-31T07:15:33Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-31T07:15:33Z"
    uid: cd602b2e-dd28-468f-b23e-f446e6f1ed5c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:43Z"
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
      time: "2026-12-31T07:15:43Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:43Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:44Z"
    name: incident-acknowledged
    namespace: released
    uid: 6c3b7cd8-9b54-41b2-a8ff-b835016694a8
  spec:
    acknowledgement:
      by: admin
      dueTime: "2026-12-31T07:14:44Z"
      occurrence: 1
      phase: Overdue
      time: "2026-12-31T07:15:43Z"
      uid: 6c3b7cd8-9b54-41b2-a8ff-b835016694a8
    dueTime: "2026-12-31T07:14:44Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do incident-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:43Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:43Z"
      message: due at 2026-12-31T07:14:44Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:43Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2026-12-31T07:15:43Z"
      message: acknowledged by admin
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T07:14:44Z"
        recordedTime: "2026-12-31T07:15:43Z"
        time: "2026-12-31T07:15:43Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2026-12-31T07:14:44Z"
        providerName: pager
        result: Sent
        time: "2026-12-31T07:15:43Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:44Z"
        recorded:
        - sha256:a296c60c84b7c3a1
      startTime: "2026-12-31T07:15:43Z"
    notifications:
    - idempotencyKey: work-item:6c3b7cd8-9b54-41b2-a8ff-b835016694a8:status:Overdue:1:pager
      incidentKey: work-item:6c3b7cd8-9b54-41b2-a8ff-b835016694a8:status:Overdue:1:pager
      occurrence: 1
      outboxName: incident-acknowledged-overdue-1-a4dfb793
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2026-12-31T07:15:43Z"
    - acknowledges: incident-acknowledged-overdue-1-a4dfb793
      idempotencyKey: work-item:6c3b7cd8-9b54-41b2-a8ff-b835016694a8:status:Acknowledged-1:1:pager
      occurrence: 1
      outboxName: incident-acknowledged-acknowledged-1-1-1c6719bb
      phase: Sent
      providerName: pager
      transition: Acknowledged
      transitionTime: "2026-12-31T07:15:43Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:43Z"
    overdueTime: "2026-12-31T07:14:44Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:43Z"
    uid: 6c3b7cd8-9b54-41b2-a8ff-b835016694a8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:44Z"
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
      time: "2026-12-31T07:15:44Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:44Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:45Z"
    name: incident-resolved
    namespace: released
    uid: 366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df
  spec:
    completion:
      by: admin
      dueTime: "2026-12-31T07:14:45Z"
      time: "2026-12-31T07:15:44Z"
    dueTime: "2026-12-31T07:14:45Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Completed
    title: Do incident-resolved
  status:
    completedDueTime: "2026-12-31T07:14:45Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:44Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:44Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:44Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T07:14:45Z"
        recordedTime: "2026-12-31T07:15:44Z"
        time: "2026-12-31T07:15:44Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-31T07:14:45Z"
        providerName: pager
        result: Sent
        time: "2026-12-31T07:15:44Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:45Z"
        recorded:
        - sha256:50ba681097ea9338
      startTime: "2026-12-31T07:15:44Z"
    notifications:
    - idempotencyKey: work-item:366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df:status:Overdue:1:pager
      incidentKey: work-item:366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df:status:Overdue:1:pager
      occurrence: 1
      outboxName: incident-resolved-overdue-1-355e0f78
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2026-12-31T07:15:44Z"
    - cleared:
        outboxName: incident-resolved-overdue-1-355e0f78
        reason: Completed
      idempotencyKey: work-item:366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df:status:Cleared-1:1:pager
      occurrence: 1
      outboxName: incident-resolved-cleared-1-1-1136b933
      phase: Sent
      providerName: pager
      transition: Cleared
      transitionTime: "2026-12-31T07:15:44Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:44Z"
    overdueTime: "2026-12-31T07:14:45Z"
    phase: Completed
    transitionTime: "2026-12-31T07:15:44Z"
    uid: 366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:13Z"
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
      time: "2026-12-31T07:17:13Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:18Z"
    name: marked
    namespace: released
    uid: 83caa2f5-e168-4e15-b061-984dce8eb085
  spec:
    dueTime: "2026-12-31T07:16:14Z"
    notify:
    - providerName: rejecting
    priority: Normal
    state: Active
    title: Do marked
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:13Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:13Z"
      message: due at 2026-12-31T07:16:14Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:18Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:16:14Z"
        providerName: rejecting
        reason: Refused
        result: DeadLettered
        time: "2026-12-31T07:17:18Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:16:14Z"
        providerName: rejecting
        reason: MarkedSent
        result: Sent
        time: "2026-12-31T07:17:18Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:16:14Z"
      startTime: "2026-12-31T07:17:13Z"
    notifications:
    - idempotencyKey: work-item:83caa2f5-e168-4e15-b061-984dce8eb085:status:Overdue:1:rejecting
      occurrence: 1
      outboxName: marked-overdue-1-1a86cae4
      phase: Sent
      providerName: rejecting
      reason: MarkedSent
      transition: Overdue
      transitionTime: "2026-12-31T07:17:13Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:13Z"
    overdueTime: "2026-12-31T07:16:14Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:13Z"
    uid: 83caa2f5-e168-4e15-b061-984dce8eb085
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:00Z"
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
      time: "2026-12-31T07:15:00Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:00Z"
    name: missed-20261231t0715
    namespace: released
    uid: c6f21bee-7572-4473-a41b-3af8c22ddef7
  spec:
    dueTime: "2026-12-31T07:15:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: due at 2026-12-31T07:15:00Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:15:00Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:00Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:15:00Z"
      startTime: "2026-12-31T07:15:00Z"
    notifications:
    - idempotencyKey: work-item:c6f21bee-7572-4473-a41b-3af8c22ddef7:status:Overdue:1:plain
      occurrence: 1
      outboxName: missed-20261231t0715-overdue-1-bd61b760
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:00Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:00Z"
    overdueTime: "2026-12-31T07:15:00Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:00Z"
    uid: c6f21bee-7572-4473-a41b-3af8c22ddef7
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:02Z"
    name: open
    namespace: released
    uid: 60c2b086-1052-4a5c-91e7-cbdea37dbc40
  spec:
    dueTime: "2026-12-31T08:15:02Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do open
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: due at 2026-12-31T08:15:02Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T08:15:02Z"
      startTime: "2026-12-31T07:15:02Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-31T07:15:02Z"
    uid: 60c2b086-1052-4a5c-91e7-cbdea37dbc40
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:02Z"
    name: overdue
    namespace: released
    uid: 242e3900-bc32-46f3-b1a2-ea4cdf3c8782
  spec:
    dueTime: "2026-12-31T07:14:02Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do overdue
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: due at 2026-12-31T07:14:02Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: accepting
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:02Z"
      startTime: "2026-12-31T07:15:02Z"
    notifications:
    - idempotencyKey: work-item:242e3900-bc32-46f3-b1a2-ea4cdf3c8782:status:Overdue:1:accepting
      occurrence: 1
      outboxName: overdue-overdue-1-6bdabd12
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-31T07:15:02Z"
    - idempotencyKey: work-item:242e3900-bc32-46f3-b1a2-ea4cdf3c8782:status:Overdue:1:plain
      occurrence: 1
      outboxName: overdue-overdue-1-f4d9f731
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:02Z"
    overdueTime: "2026-12-31T07:14:02Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    uid: 242e3900-bc32-46f3-b1a2-ea4cdf3c8782
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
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
      time: "2026-12-31T07:15:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:10Z"
    name: plugin-ack-expired
    namespace: released
    uid: 98b3337f-9b9d-44bf-8d98-bdf55af4ee3f
  spec:
    acknowledgement:
      by: admin
      dueTime: "2026-12-31T07:14:06Z"
      occurrence: 1
      phase: Overdue
      time: "2026-12-31T07:15:05Z"
      uid: 98b3337f-9b9d-44bf-8d98-bdf55af4ee3f
      until: "2026-12-31T07:15:10Z"
    dueTime: "2026-12-31T07:14:06Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do plugin-ack-expired
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: due at 2026-12-31T07:14:06Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:10Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T07:14:06Z"
        recordedTime: "2026-12-31T07:15:05Z"
        time: "2026-12-31T07:15:05Z"
        type: Acknowledged
        until: "2026-12-31T07:15:10Z"
      deliveries:
      - dueTime: "2026-12-31T07:14:06Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:05Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:06Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:10Z"
        transition: Repeated
      observed:
        dueTime: "2026-12-31T07:14:06Z"
        recorded:
        - sha256:c5170919dfe7348d
      startTime: "2026-12-31T07:15:05Z"
    notifications:
    - idempotencyKey: work-item:98b3337f-9b9d-44bf-8d98-bdf55af4ee3f:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-ack-expired-overdue-1-d7211238
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:05Z"
    - cause: AcknowledgementEnded
      idempotencyKey: work-item:98b3337f-9b9d-44bf-8d98-bdf55af4ee3f:status:Repeated-1:1:plain
      occurrence: 1
      outboxName: plugin-ack-expired-repeated-1-1-772f2b4e
      phase: Sent
      providerName: plain
      transition: Repeated
      transitionTime: "2026-12-31T07:15:10Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:05Z"
    overdueTime: "2026-12-31T07:14:06Z"
    phase: Overdue
    repeatTime: "2026-12-31T07:15:10Z"
    transitionTime: "2026-12-31T07:15:05Z"
    uid: 98b3337f-9b9d-44bf-8d98-bdf55af4ee3f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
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
      time: "2026-12-31T07:15:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:05Z"
    name: plugin-acknowledged
    namespace: released
    uid: d096264d-f4cb-4657-81bd-36f8e27768cf
  spec:
    acknowledgement:
      by: admin
      dueTime: "2026-12-31T07:14:06Z"
      note: Waiting for the CA
      occurrence: 1
      phase: Overdue
      time: "2026-12-31T07:15:05Z"
      uid: d096264d-f4cb-4657-81bd-36f8e27768cf
      until: "2026-12-31T11:15:05Z"
    dueTime: "2026-12-31T07:14:06Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do plugin-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: due at 2026-12-31T07:14:06Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: acknowledged by admin until 2026-12-31T11:15:05Z
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T07:14:06Z"
        note: Waiting for the CA
        recordedTime: "2026-12-31T07:15:05Z"
        time: "2026-12-31T07:15:05Z"
        type: Acknowledged
        until: "2026-12-31T11:15:05Z"
      deliveries:
      - dueTime: "2026-12-31T07:14:06Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:05Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:06Z"
        recorded:
        - sha256:f12e0ae98016978f
      startTime: "2026-12-31T07:15:05Z"
    notifications:
    - idempotencyKey: work-item:d096264d-f4cb-4657-81bd-36f8e27768cf:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-acknowledged-overdue-1-92022c3a
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:05Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:05Z"
    overdueTime: "2026-12-31T07:14:06Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:05Z"
    uid: d096264d-f4cb-4657-81bd-36f8e27768cf
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:06Z"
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
      time: "2026-12-31T07:15:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:06Z"
    name: plugin-cancelled
    namespace: released
    uid: bc6290f7-26a1-45c1-a14d-b118aff848bf
  spec:
    dueTime: "2026-12-31T07:14:07Z"
    lastAction:
      by: admin
      dueTime: "2026-12-31T07:14:07Z"
      time: "2026-12-31T07:15:06Z"
      type: Cancelled
    notify:
    - providerName: plain
    priority: Normal
    state: Cancelled
    title: Do plugin-cancelled
  status:
    cancelledDueTime: "2026-12-31T07:14:07Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:06Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:06Z"
      message: the item is cancelled
      observedGeneration: 2
      reason: Cancelled
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:06Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T07:14:07Z"
        recordedTime: "2026-12-31T07:15:06Z"
        time: "2026-12-31T07:15:06Z"
        type: Cancelled
      deliveries:
      - dueTime: "2026-12-31T07:14:07Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:06Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:07Z"
        recorded:
        - sha256:f7e15da426fa9ed5
      startTime: "2026-12-31T07:15:06Z"
    notifications:
    - idempotencyKey: work-item:bc6290f7-26a1-45c1-a14d-b118aff848bf:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-cancelled-overdue-1-b21c48a5
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:06Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:06Z"
    overdueTime: "2026-12-31T07:14:07Z"
    phase: Cancelled
    transitionTime: "2026-12-31T07:15:06Z"
    uid: bc6290f7-26a1-45c1-a14d-b118aff848bf
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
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
      time: "2026-12-31T07:15:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:06Z"
    name: plugin-completed
    namespace: released
    uid: a2c40233-53a0-414d-b54c-bd595d92a387
  spec:
    completion:
      by: admin
      dueTime: "2026-12-31T07:14:06Z"
      note: Serial 4711
      time: "2026-12-31T07:15:06Z"
    dueTime: "2026-12-31T07:14:06Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Completed
    title: Do plugin-completed
  status:
    completedDueTime: "2026-12-31T07:14:06Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:06Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T07:14:06Z"
        note: Serial 4711
        recordedTime: "2026-12-31T07:15:06Z"
        time: "2026-12-31T07:15:06Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-31T07:14:06Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:05Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:06Z"
        recorded:
        - sha256:8486d857027c0ebc
      startTime: "2026-12-31T07:15:05Z"
    notifications:
    - idempotencyKey: work-item:a2c40233-53a0-414d-b54c-bd595d92a387:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-completed-overdue-1-37943c20
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:05Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:05Z"
    overdueTime: "2026-12-31T07:14:06Z"
    phase: Completed
    transitionTime: "2026-12-31T07:15:06Z"
    uid: a2c40233-53a0-414d-b54c-bd595d92a387
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:06Z"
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
      time: "2026-12-31T07:15:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:assignee: {}
          f:lastAction: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:06Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:06Z"
    name: plugin-reopened
    namespace: released
    uid: cb8179b8-5ca6-47a9-8f75-d38373863e2e
  spec:
    assignee: bob
    dueTime: "2027-01-02T07:15:07Z"
    lastAction:
      by: admin
      dueTime: "2027-01-02T07:15:07Z"
      time: "2026-12-31T07:15:06Z"
      type: Reopened
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do plugin-reopened
  status:
    assignee: bob
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:06Z"
      message: the status is up to date with the spec
      observedGeneration: 4
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:06Z"
      message: due at 2027-01-02T07:15:07Z
      observedGeneration: 4
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:06Z"
      message: no notification is due yet
      observedGeneration: 4
      reason: Pending
      status: "False"
      type: Notified
    history:
      actions:
      - assignee: bob
        by: admin
        dueTime: "2027-01-02T07:15:07Z"
        previousAssignee: ""
        recordedTime: "2026-12-31T07:15:06Z"
        time: "2026-12-31T07:15:06Z"
        type: Assigned
      - by: admin
        dueTime: "2027-01-02T07:15:07Z"
        note: Too early
        recordedTime: "2026-12-31T07:15:06Z"
        time: "2026-12-31T07:15:06Z"
        type: Completed
      - by: admin
        dueTime: "2027-01-02T07:15:07Z"
        recordedTime: "2026-12-31T07:15:06Z"
        time: "2026-12-31T07:15:06Z"
        type: Reopened
      observed:
        dueTime: "2027-01-02T07:15:07Z"
        recorded:
        - sha256:f1e074706ca711f8
      startTime: "2026-12-31T07:15:06Z"
    observedGeneration: 4
    phase: Open
    transitionTime: "2026-12-31T07:15:06Z"
    uid: cb8179b8-5ca6-47a9-8f75-d38373863e2e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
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
      time: "2026-12-31T07:15:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:snoozedUntil: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:05Z"
    name: plugin-snoozed
    namespace: released
    uid: 392f5842-b91d-4947-86b0-56705f0426ee
  spec:
    dueTime: "2026-12-31T07:14:06Z"
    lastAction:
      by: admin
      dueTime: "2026-12-31T07:14:06Z"
      time: "2026-12-31T07:15:05Z"
      type: Snoozed
      until: "2027-01-01T07:15:05Z"
    notify:
    - providerName: plain
    priority: Normal
    snoozedUntil: "2027-01-01T07:15:05Z"
    state: Active
    title: Do plugin-snoozed
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: due at 2026-12-31T07:14:06Z, snoozed until 2027-01-01T07:15:05Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T07:14:06Z"
        recordedTime: "2026-12-31T07:15:05Z"
        time: "2026-12-31T07:15:05Z"
        type: Snoozed
        until: "2027-01-01T07:15:05Z"
      deliveries:
      - dueTime: "2026-12-31T07:14:06Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:05Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:06Z"
        recorded:
        - sha256:b4587c9694aefeda
        snoozedUntil: "2027-01-01T07:15:05Z"
      startTime: "2026-12-31T07:15:05Z"
    notifications:
    - idempotencyKey: work-item:392f5842-b91d-4947-86b0-56705f0426ee:status:Overdue:1:plain
      occurrence: 1
      outboxName: plugin-snoozed-overdue-1-7c994b1e
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:05Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:05Z"
    overdueTime: "2026-12-31T07:14:06Z"
    phase: Open
    transitionTime: "2026-12-31T07:15:05Z"
    uid: 392f5842-b91d-4947-86b0-56705f0426ee
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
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
      time: "2026-12-31T07:15:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:05Z"
    name: reminded
    namespace: released
    uid: 8a5a060e-1c21-4b4c-9a3e-7774be3fa92e
  spec:
    dueTime: "2027-01-02T07:15:06Z"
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
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: due at 2027-01-02T07:15:06Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2027-01-02T07:15:06Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:05Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-02T07:15:06Z"
      startTime: "2026-12-31T07:15:05Z"
    notifications:
    - idempotencyKey: work-item:8a5a060e-1c21-4b4c-9a3e-7774be3fa92e:status:Reminder-604800-1798874106:1:plain
      occurrence: 1
      outboxName: reminded-reminder-604800-1798874106-1-b5b9bc77
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2026-12-31T07:15:05Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-02T07:15:06Z"
    transitionTime: "2026-12-31T07:15:05Z"
    uid: 8a5a060e-1c21-4b4c-9a3e-7774be3fa92e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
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
      time: "2026-12-31T07:15:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:21Z"
    name: renewed
    namespace: released
    uid: 9c9401c1-747f-4b5c-8762-be90f4b37fec
  spec:
    completion:
      by: admin
      dueTime: "2026-12-28T07:15:22Z"
      time: "2026-12-31T07:15:21Z"
    dueTime: "2026-12-28T07:15:22Z"
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2027-12-31T07:15:22Z"
      replaces: "2026-12-28T07:15:22Z"
      time: "2026-12-31T07:15:21Z"
    state: Completed
    title: Do renewed
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: due at 2027-12-31T07:15:22Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-28T07:15:22Z"
        recordedTime: "2026-12-31T07:15:21Z"
        time: "2026-12-31T07:15:21Z"
        type: Completed
      - dueTime: "2026-12-28T07:15:22Z"
        newDueTime: "2027-12-31T07:15:22Z"
        recordedTime: "2026-12-31T07:15:21Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-28T07:15:22Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:21Z"
        transition: Overdue
      observed:
        dueTime: "2027-12-31T07:15:22Z"
        recorded:
        - sha256:ecd11008330957ff
      startTime: "2026-12-31T07:15:21Z"
    notifications:
    - idempotencyKey: work-item:9c9401c1-747f-4b5c-8762-be90f4b37fec:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-overdue-1-3f5dd26b
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:21Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:21Z"
    overdueTime: "2026-12-28T07:15:22Z"
    phase: Open
    rescheduledDueTime: "2027-12-31T07:15:22Z"
    transitionTime: "2026-12-31T07:15:21Z"
    uid: 9c9401c1-747f-4b5c-8762-be90f4b37fec
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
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
      time: "2026-12-31T07:15:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:21Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:21Z"
    name: renewed-by-interval
    namespace: released
    uid: ba841e7b-0b4c-4492-9006-86690546a47c
  spec:
    completion:
      by: admin
      dueTime: "2026-12-28T07:15:22Z"
      time: "2026-12-31T07:15:21Z"
    dueTime: "2026-12-28T07:15:22Z"
    notify:
    - providerName: plain
    priority: Normal
    renewal:
      every: 1y
    rescheduled:
      dueTime: "2027-12-28T07:15:22Z"
      replaces: "2026-12-28T07:15:22Z"
      time: "2026-12-31T07:15:21Z"
    state: Completed
    title: Do renewed-by-interval
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: due at 2027-12-28T07:15:22Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-28T07:15:22Z"
        recordedTime: "2026-12-31T07:15:21Z"
        time: "2026-12-31T07:15:21Z"
        type: Completed
      - dueTime: "2026-12-28T07:15:22Z"
        newDueTime: "2027-12-28T07:15:22Z"
        recordedTime: "2026-12-31T07:15:21Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-28T07:15:22Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:21Z"
        transition: Overdue
      observed:
        dueTime: "2027-12-28T07:15:22Z"
        recorded:
        - sha256:ecd11008330957ff
      startTime: "2026-12-31T07:15:21Z"
    notifications:
    - idempotencyKey: work-item:ba841e7b-0b4c-4492-9006-86690546a47c:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-by-interval-overdue-1-e752b562
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:21Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:21Z"
    overdueTime: "2026-12-28T07:15:22Z"
    phase: Open
    rescheduledDueTime: "2027-12-28T07:15:22Z"
    transitionTime: "2026-12-31T07:15:21Z"
    uid: ba841e7b-0b4c-4492-9006-86690546a47c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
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
      time: "2026-12-31T07:15:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:22Z"
    name: renewed-misleading
    namespace: released
    uid: 10d5a401-8cea-4c09-94e9-10caba4e66db
  spec:
    completion:
      by: admin
      dueTime: "2026-12-28T07:15:22Z"
      time: "2026-12-31T07:15:22Z"
    dueTime: "2026-12-28T06:15:22Z"
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2027-12-31T07:15:22Z"
      replaces: "2026-12-28T07:15:22Z"
      time: "2026-12-31T07:15:22Z"
    state: Completed
    title: Do renewed-misleading
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: due at 2027-12-31T07:15:22Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: spec.dueTime 2026-12-28T06:15:22Z is not after the last completed due
        time, so the item stays due at 2027-12-31T07:15:22Z; update its manifest or
        spreadsheet
      observedGeneration: 3
      reason: DueTimeCompleted
      status: "True"
      type: Misleading
    history:
      actions:
      - by: admin
        dueTime: "2026-12-28T07:15:22Z"
        recordedTime: "2026-12-31T07:15:22Z"
        time: "2026-12-31T07:15:22Z"
        type: Completed
      - dueTime: "2026-12-28T07:15:22Z"
        newDueTime: "2027-12-31T07:15:22Z"
        recordedTime: "2026-12-31T07:15:22Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-28T07:15:22Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:21Z"
        transition: Overdue
      observed:
        dueTime: "2027-12-31T07:15:22Z"
        recorded:
        - sha256:35e9ab809dd38622
      startTime: "2026-12-31T07:15:21Z"
    notifications:
    - idempotencyKey: work-item:10d5a401-8cea-4c09-94e9-10caba4e66db:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-misleading-overdue-1-9d2885dc
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:21Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:21Z"
    overdueTime: "2026-12-28T07:15:22Z"
    overriddenReschedule:
      dueTime: "2027-12-31T07:15:22Z"
      replaces: "2026-12-28T07:15:22Z"
      time: "2026-12-31T07:15:22Z"
    phase: Open
    rescheduledDueTime: "2027-12-31T07:15:22Z"
    transitionTime: "2026-12-31T07:15:22Z"
    uid: 10d5a401-8cea-4c09-94e9-10caba4e66db
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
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
      time: "2026-12-31T07:15:21Z"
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
      time: "2026-12-31T07:15:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:22Z"
    name: renewed-overridden
    namespace: released
    uid: 5260cb02-4fec-4d04-9df4-ecc35f05ce3a
  spec:
    completion:
      by: admin
      dueTime: "2026-12-28T07:15:22Z"
      time: "2026-12-31T07:15:21Z"
    dueTime: "2027-07-16T07:15:22Z"
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2027-12-31T07:15:22Z"
      replaces: "2026-12-28T07:15:22Z"
      time: "2026-12-31T07:15:21Z"
    state: Completed
    title: Do renewed-overridden
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: due at 2027-07-16T07:15:22Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-28T07:15:22Z"
        recordedTime: "2026-12-31T07:15:21Z"
        time: "2026-12-31T07:15:21Z"
        type: Completed
      - dueTime: "2026-12-28T07:15:22Z"
        newDueTime: "2027-12-31T07:15:22Z"
        recordedTime: "2026-12-31T07:15:21Z"
        type: Rescheduled
      - dueTime: "2027-12-31T07:15:22Z"
        newDueTime: "2027-07-16T07:15:22Z"
        recordedTime: "2026-12-31T07:15:22Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-28T07:15:22Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:21Z"
        transition: Overdue
      observed:
        dueTime: "2027-07-16T07:15:22Z"
        recorded:
        - sha256:ecd11008330957ff
      startTime: "2026-12-31T07:15:21Z"
    notifications:
    - idempotencyKey: work-item:5260cb02-4fec-4d04-9df4-ecc35f05ce3a:status:Overdue:1:plain
      occurrence: 1
      outboxName: renewed-overridden-overdue-1-79290269
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:21Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:21Z"
    overdueTime: "2026-12-28T07:15:22Z"
    overriddenReschedule:
      dueTime: "2027-12-31T07:15:22Z"
      replaces: "2026-12-28T07:15:22Z"
      time: "2026-12-31T07:15:21Z"
    phase: Open
    transitionTime: "2026-12-31T07:15:21Z"
    uid: 5260cb02-4fec-4d04-9df4-ecc35f05ce3a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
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
      time: "2026-12-31T07:15:21Z"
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
      time: "2026-12-31T07:15:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:22Z"
    name: renewed-overridden-overdue
    namespace: released
    uid: fbd12618-49cd-4501-bf0f-7c3310c4c859
  spec:
    completion:
      by: admin
      dueTime: "2026-12-28T07:15:22Z"
      time: "2026-12-31T07:15:21Z"
    dueTime: "2026-12-28T08:15:22Z"
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2027-12-31T07:15:22Z"
      replaces: "2026-12-28T07:15:22Z"
      time: "2026-12-31T07:15:21Z"
    state: Completed
    title: Do renewed-overridden-overdue
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: due at 2026-12-28T08:15:22Z
      observedGeneration: 3
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-28T07:15:22Z"
        recordedTime: "2026-12-31T07:15:21Z"
        time: "2026-12-31T07:15:21Z"
        type: Completed
      - dueTime: "2026-12-28T07:15:22Z"
        newDueTime: "2027-12-31T07:15:22Z"
        recordedTime: "2026-12-31T07:15:21Z"
        type: Rescheduled
      - dueTime: "2027-12-31T07:15:22Z"
        newDueTime: "2026-12-28T08:15:22Z"
        recordedTime: "2026-12-31T07:15:22Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-28T07:15:22Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:21Z"
        transition: Overdue
      - dueTime: "2026-12-28T08:15:22Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:22Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-28T08:15:22Z"
        recorded:
        - sha256:ecd11008330957ff
      startTime: "2026-12-31T07:15:21Z"
    notifications:
    - idempotencyKey: work-item:fbd12618-49cd-4501-bf0f-7c3310c4c859:status:Overdue:2:plain
      occurrence: 2
      outboxName: renewed-overridden-overdue-overdue-2-ce3a071e
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:22Z"
    notifyOccurrence: 2
    observedGeneration: 3
    occurrence: 2
    occurrenceTime: "2026-12-31T07:15:22Z"
    overdueTime: "2026-12-28T08:15:22Z"
    overriddenReschedule:
      dueTime: "2027-12-31T07:15:22Z"
      replaces: "2026-12-28T07:15:22Z"
      time: "2026-12-31T07:15:21Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:22Z"
    uid: fbd12618-49cd-4501-bf0f-7c3310c4c859
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:03Z"
    name: reopened
    namespace: released
    uid: f9a61108-113d-477b-b44f-1edebbf11c44
  spec:
    dueTime: "2026-12-31T08:15:04Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do reopened
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: due at 2026-12-31T08:15:04Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-31T07:14:02Z"
        recordedTime: "2026-12-31T07:15:02Z"
        type: Completed
      - dueTime: "2026-12-31T07:14:02Z"
        newDueTime: "2026-12-31T08:15:04Z"
        recordedTime: "2026-12-31T07:15:03Z"
        type: Rescheduled
      - dueTime: "2026-12-31T08:15:04Z"
        recordedTime: "2026-12-31T07:15:03Z"
        type: Reopened
      deliveries:
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: accepting
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T08:15:04Z"
      startTime: "2026-12-31T07:15:02Z"
    notifications:
    - idempotencyKey: work-item:f9a61108-113d-477b-b44f-1edebbf11c44:status:Overdue:1:accepting
      occurrence: 1
      outboxName: reopened-overdue-1-628b4211
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-31T07:15:02Z"
    - idempotencyKey: work-item:f9a61108-113d-477b-b44f-1edebbf11c44:status:Overdue:1:plain
      occurrence: 1
      outboxName: reopened-overdue-1-0ff17b3b
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:02Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:02Z"
    overdueTime: "2026-12-31T07:14:02Z"
    phase: Open
    transitionTime: "2026-12-31T07:15:03Z"
    uid: f9a61108-113d-477b-b44f-1edebbf11c44
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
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
      time: "2026-12-31T07:15:05Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:21Z"
    name: repeated
    namespace: released
    uid: d10773d9-8637-4331-bf18-b94bcbb55ff6
  spec:
    dueTime: "2026-12-30T07:15:21Z"
    notify:
    - providerName: plain
    priority: Normal
    repeatEvery: 1d
    state: Active
    title: Do repeated
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: due at 2026-12-30T07:15:21Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-30T07:15:21Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:05Z"
        transition: Overdue
      - dueTime: "2026-12-30T07:15:21Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:21Z"
        transition: Repeated
      observed:
        dueTime: "2026-12-30T07:15:21Z"
      startTime: "2026-12-31T07:15:05Z"
    notifications:
    - idempotencyKey: work-item:d10773d9-8637-4331-bf18-b94bcbb55ff6:status:Overdue:1:plain
      occurrence: 1
      outboxName: repeated-overdue-1-ae38862e
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:05Z"
    - idempotencyKey: work-item:d10773d9-8637-4331-bf18-b94bcbb55ff6:status:Repeated-1:1:plain
      occurrence: 1
      outboxName: repeated-repeated-1-1-bdf8fb8c
      phase: Sent
      providerName: plain
      transition: Repeated
      transitionTime: "2026-12-31T07:15:21Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:05Z"
    overdueTime: "2026-12-30T07:15:21Z"
    phase: Overdue
    repeatTime: "2026-12-31T07:15:21Z"
    transitionTime: "2026-12-31T07:15:05Z"
    uid: d10773d9-8637-4331-bf18-b94bcbb55ff6
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:22Z"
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
      time: "2026-12-31T07:15:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:22Z"
    name: rescheduled
    namespace: released
    uid: e5f0dda1-454a-40e0-8dc0-3dedd48f1e04
  spec:
    dueTime: "2026-12-31T07:14:23Z"
    lastAction:
      by: admin
      dueTime: "2027-01-30T07:14:23Z"
      time: "2026-12-31T07:15:22Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2027-01-30T07:14:23Z"
      replaces: "2026-12-31T07:14:23Z"
      time: "2026-12-31T07:15:22Z"
    state: Active
    title: Do rescheduled
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: due at 2027-01-30T07:14:23Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T07:14:23Z"
        newDueTime: "2027-01-30T07:14:23Z"
        recordedTime: "2026-12-31T07:15:22Z"
        time: "2026-12-31T07:15:22Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-31T07:14:23Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:22Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-30T07:14:23Z"
        recorded:
        - sha256:c954c87af57fbefd
      startTime: "2026-12-31T07:15:22Z"
    notifications:
    - idempotencyKey: work-item:e5f0dda1-454a-40e0-8dc0-3dedd48f1e04:status:Overdue:1:plain
      occurrence: 1
      outboxName: rescheduled-overdue-1-51c13da7
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:22Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:22Z"
    overdueTime: "2026-12-31T07:14:23Z"
    phase: Open
    rescheduledDueTime: "2027-01-30T07:14:23Z"
    transitionTime: "2026-12-31T07:15:22Z"
    uid: e5f0dda1-454a-40e0-8dc0-3dedd48f1e04
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:23Z"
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
      time: "2026-12-31T07:15:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:33Z"
    name: rescheduled-overdue
    namespace: released
    uid: 987810d8-c738-411b-82b1-77eb0e4eae5e
  spec:
    dueTime: "2027-03-01T07:15:24Z"
    lastAction:
      by: admin
      dueTime: "2026-12-31T07:15:33Z"
      time: "2026-12-31T07:15:23Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    rescheduled:
      dueTime: "2026-12-31T07:15:33Z"
      replaces: "2027-03-01T07:15:24Z"
      time: "2026-12-31T07:15:23Z"
    state: Active
    title: Do rescheduled-overdue
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:23Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: due at 2026-12-31T07:15:33Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2027-03-01T07:15:24Z"
        newDueTime: "2026-12-31T07:15:33Z"
        recordedTime: "2026-12-31T07:15:23Z"
        time: "2026-12-31T07:15:23Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-31T07:15:33Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:33Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:15:33Z"
        recorded:
        - sha256:e9a51d681bf2e5cf
      startTime: "2026-12-31T07:15:23Z"
    notifications:
    - idempotencyKey: work-item:987810d8-c738-411b-82b1-77eb0e4eae5e:status:Overdue:1:plain
      occurrence: 1
      outboxName: rescheduled-overdue-overdue-1-28517f24
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:33Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:33Z"
    overdueTime: "2026-12-31T07:15:33Z"
    phase: Overdue
    rescheduledDueTime: "2026-12-31T07:15:33Z"
    transitionTime: "2026-12-31T07:15:33Z"
    uid: 987810d8-c738-411b-82b1-77eb0e4eae5e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:22Z"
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
      time: "2026-12-31T07:15:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:22Z"
    name: rescheduled-overridden
    namespace: released
    uid: de6030e4-80b9-4fc8-8343-1feed992c0c1
  spec:
    dueTime: "2027-03-02T07:15:23Z"
    lastAction:
      by: admin
      dueTime: "2027-01-30T07:15:23Z"
      time: "2026-12-31T07:15:22Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    rescheduled:
      dueTime: "2027-01-30T07:15:23Z"
      replaces: "2027-03-01T07:15:23Z"
      time: "2026-12-31T07:15:22Z"
    state: Active
    title: Do rescheduled-overridden
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: due at 2027-03-02T07:15:23Z
      observedGeneration: 3
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: no notification is due yet
      observedGeneration: 3
      reason: Pending
      status: "False"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2027-03-01T07:15:23Z"
        newDueTime: "2027-01-30T07:15:23Z"
        recordedTime: "2026-12-31T07:15:22Z"
        time: "2026-12-31T07:15:22Z"
        type: Rescheduled
      - dueTime: "2027-01-30T07:15:23Z"
        newDueTime: "2027-03-02T07:15:23Z"
        recordedTime: "2026-12-31T07:15:22Z"
        type: Rescheduled
      observed:
        dueTime: "2027-03-02T07:15:23Z"
        recorded:
        - sha256:4cd6099c333da18e
      startTime: "2026-12-31T07:15:22Z"
    observedGeneration: 3
    overriddenReschedule:
      dueTime: "2027-01-30T07:15:23Z"
      replaces: "2027-03-01T07:15:23Z"
      time: "2026-12-31T07:15:22Z"
    phase: Open
    reminderDueTime: "2027-03-02T07:15:23Z"
    reminderPreviousDueTime: "2027-01-30T07:15:23Z"
    reminderStartTime: "2026-12-31T07:15:22Z"
    transitionTime: "2026-12-31T07:15:22Z"
    uid: de6030e4-80b9-4fc8-8343-1feed992c0c1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:22Z"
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
      time: "2026-12-31T07:15:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:22Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:22Z"
    name: rescheduled-reminded
    namespace: released
    uid: 53253052-ea3d-4ad0-96f6-d763eb7621ef
  spec:
    dueTime: "2027-03-01T07:15:23Z"
    lastAction:
      by: admin
      dueTime: "2027-01-03T07:15:23Z"
      time: "2026-12-31T07:15:22Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    rescheduled:
      dueTime: "2027-01-03T07:15:23Z"
      replaces: "2027-03-01T07:15:23Z"
      time: "2026-12-31T07:15:22Z"
    state: Active
    title: Do rescheduled-reminded
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: due at 2027-01-03T07:15:23Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2027-03-01T07:15:23Z"
        newDueTime: "2027-01-03T07:15:23Z"
        recordedTime: "2026-12-31T07:15:22Z"
        time: "2026-12-31T07:15:22Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-03T07:15:23Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:22Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-03T07:15:23Z"
        recorded:
        - sha256:642e77bd3960a6cf
      startTime: "2026-12-31T07:15:22Z"
    notifications:
    - idempotencyKey: work-item:53253052-ea3d-4ad0-96f6-d763eb7621ef:status:Reminder-604800-1798960523:1:plain
      occurrence: 1
      outboxName: rescheduled-reminded-reminder-604800-1798960523-1-d41f6dd5
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2026-12-31T07:15:22Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2027-01-03T07:15:23Z"
    reminderPreviousDueTime: "2027-03-01T07:15:23Z"
    reminderStartTime: "2026-12-31T07:15:22Z"
    rescheduledDueTime: "2027-01-03T07:15:23Z"
    transitionTime: "2026-12-31T07:15:22Z"
    uid: 53253052-ea3d-4ad0-96f6-d763eb7621ef
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:22Z"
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
      time: "2026-12-31T07:15:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:lastAction: {}
          f:rescheduled: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:23Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:23Z"
    name: rescheduled-reverted
    namespace: released
    uid: 33f30c53-351e-4b10-8a66-f5c218925a9c
  spec:
    dueTime: "2027-03-01T07:15:23Z"
    lastAction:
      by: admin
      dueTime: "2027-01-30T07:15:23Z"
      time: "2026-12-31T07:15:23Z"
      type: Rescheduled
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    rescheduled:
      dueTime: "2027-01-30T07:15:23Z"
      replaces: "2027-03-01T07:15:23Z"
      time: "2026-12-31T07:15:23Z"
    state: Active
    title: Do rescheduled-reverted
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: the status is up to date with the spec
      observedGeneration: 4
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: due at 2027-03-01T07:15:23Z
      observedGeneration: 4
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: no notification is due yet
      observedGeneration: 4
      reason: Pending
      status: "False"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2027-03-01T07:15:23Z"
        newDueTime: "2027-01-30T07:15:23Z"
        recordedTime: "2026-12-31T07:15:23Z"
        time: "2026-12-31T07:15:23Z"
        type: Rescheduled
      - dueTime: "2027-01-30T07:15:23Z"
        newDueTime: "2027-03-02T07:15:23Z"
        recordedTime: "2026-12-31T07:15:23Z"
        type: Rescheduled
      - dueTime: "2027-03-02T07:15:23Z"
        newDueTime: "2027-03-01T07:15:23Z"
        recordedTime: "2026-12-31T07:15:23Z"
        type: Rescheduled
      observed:
        dueTime: "2027-03-01T07:15:23Z"
        recorded:
        - sha256:e16a7ce453eb8121
      startTime: "2026-12-31T07:15:22Z"
    observedGeneration: 4
    overriddenReschedule:
      dueTime: "2027-01-30T07:15:23Z"
      replaces: "2027-03-01T07:15:23Z"
      time: "2026-12-31T07:15:23Z"
    phase: Open
    reminderDueTime: "2027-03-01T07:15:23Z"
    reminderPreviousDueTime: "2027-03-02T07:15:23Z"
    reminderStartTime: "2026-12-31T07:15:23Z"
    transitionTime: "2026-12-31T07:15:22Z"
    uid: 33f30c53-351e-4b10-8a66-f5c218925a9c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:02Z"
    name: restored-acknowledged
    namespace: released
    uid: d0f10175-659a-4223-97e8-799c6724365f
  spec:
    acknowledgement:
      by: admin
      dueTime: "2026-12-31T07:14:01Z"
      occurrence: 1
      phase: Overdue
      time: "2026-12-31T07:15:01Z"
      uid: 12415537-32de-4f4d-ba67-3d21f5947d9d
    dueTime: "2026-12-31T07:14:01Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do restored-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: due at 2026-12-31T07:14:01Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2026-12-31T07:15:01Z"
      message: acknowledged by admin
      observedGeneration: 1
      reason: Taken
      status: "True"
      type: Acknowledged
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T07:14:01Z"
        recordedTime: "2026-12-31T07:15:01Z"
        time: "2026-12-31T07:15:01Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2026-12-31T07:14:01Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:00Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:01Z"
        recorded:
        - sha256:16b3003049784e2a
      startTime: "2026-12-31T07:15:00Z"
    notifications:
    - idempotencyKey: work-item:12415537-32de-4f4d-ba67-3d21f5947d9d:status:Overdue:1:plain
      occurrence: 1
      outboxName: restored-acknowledged-overdue-1-802dd096
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:00Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:00Z"
    overdueTime: "2026-12-31T07:14:01Z"
    phase: Overdue
    previousUIDs:
    - 12415537-32de-4f4d-ba67-3d21f5947d9d
    transitionTime: "2026-12-31T07:15:00Z"
    uid: d0f10175-659a-4223-97e8-799c6724365f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:02Z"
    name: restored-held
    namespace: released
    uid: 64bc1e07-810f-4d82-b2fb-f479bc788eec
  spec:
    dueTime: "2026-12-31T07:14:02Z"
    notify:
    - providerName: holding
    priority: Normal
    state: Active
    title: Do restored-held
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:01Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:01Z"
      message: due at 2026-12-31T07:14:02Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:01Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2026-12-31T07:15:01Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:02Z"
      startTime: "2026-12-31T07:15:01Z"
    notifications:
    - idempotencyKey: work-item:64bc1e07-810f-4d82-b2fb-f479bc788eec:status:Overdue:1:holding
      occurrence: 1
      outboxName: restored-held-overdue-1-6d3d3fe5
      phase: Held
      previousKey: work-item:cb622c15-108d-4973-b824-b8293e8c13bf:status:Overdue:1:holding
      providerName: holding
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2026-12-31T07:15:01Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:01Z"
    overdueTime: "2026-12-31T07:14:02Z"
    phase: Overdue
    previousUIDs:
    - cb622c15-108d-4973-b824-b8293e8c13bf
    transitionTime: "2026-12-31T07:15:01Z"
    uid: 64bc1e07-810f-4d82-b2fb-f479bc788eec
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:02Z"
    name: restored-incident
    namespace: released
    uid: 1cbf3973-ab54-4765-92ba-0ce0abea6800
  spec:
    dueTime: "2026-12-31T07:14:01Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do restored-incident
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: due at 2026-12-31T07:14:01Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:14:01Z"
        providerName: pager
        result: Sent
        time: "2026-12-31T07:15:00Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:01Z"
      startTime: "2026-12-31T07:15:00Z"
    notifications:
    - idempotencyKey: work-item:e735f189-9541-4079-9edd-f275b17afede:status:Overdue:1:pager
      incidentKey: work-item:e735f189-9541-4079-9edd-f275b17afede:status:Overdue:1:pager
      occurrence: 1
      outboxName: restored-incident-overdue-1-caede6d7
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2026-12-31T07:15:00Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:00Z"
    overdueTime: "2026-12-31T07:14:01Z"
    phase: Overdue
    previousUIDs:
    - e735f189-9541-4079-9edd-f275b17afede
    transitionTime: "2026-12-31T07:15:00Z"
    uid: 1cbf3973-ab54-4765-92ba-0ce0abea6800
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:18Z"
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
      time: "2026-12-31T07:17:18Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-restore
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:18Z"
    name: restored-last
    namespace: released
    uid: 3fb64784-2a96-4807-bb7a-e4a33d5205a6
  spec:
    dueTime: "2026-12-31T07:14:01Z"
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do restored-last
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: due at 2026-12-31T07:14:01Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:01Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:14:01Z"
        providerName: pager
        result: Sent
        time: "2026-12-31T07:15:01Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:01Z"
      startTime: "2026-12-31T07:15:00Z"
    notifications:
    - idempotencyKey: work-item:80950719-3c76-4a48-9938-0673a515a1c2:status:Overdue:1:pager
      incidentKey: work-item:80950719-3c76-4a48-9938-0673a515a1c2:status:Overdue:1:pager
      occurrence: 1
      outboxName: restored-last-overdue-1-8fca9660
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2026-12-31T07:15:00Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:00Z"
    overdueTime: "2026-12-31T07:14:01Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:00Z"
    uid: 80950719-3c76-4a48-9938-0673a515a1c2
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:02Z"
    name: restored-pending
    namespace: released
    uid: 711f9057-99ea-4f74-9eca-a7ddbc2b3d50
  spec:
    dueTime: "2026-12-31T07:14:02Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do restored-pending
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:01Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:01Z"
      message: due at 2026-12-31T07:14:02Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:01Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:14:02Z"
      startTime: "2026-12-31T07:15:01Z"
    notifications:
    - idempotencyKey: work-item:711f9057-99ea-4f74-9eca-a7ddbc2b3d50:status:Overdue:1:suspended
      occurrence: 1
      outboxName: restored-pending-overdue-1-7d45b034
      phase: Recorded
      previousKey: work-item:0e564bc5-768b-494f-b36f-e52c79760977:status:Overdue:1:suspended
      providerName: suspended
      transition: Overdue
      transitionTime: "2026-12-31T07:15:01Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:01Z"
    overdueTime: "2026-12-31T07:14:02Z"
    phase: Overdue
    previousUIDs:
    - 0e564bc5-768b-494f-b36f-e52c79760977
    transitionTime: "2026-12-31T07:15:01Z"
    uid: 711f9057-99ea-4f74-9eca-a7ddbc2b3d50
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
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
      time: "2026-12-31T07:15:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:48Z"
    name: run-early-20270103t0900
    namespace: released
    uid: 29811965-59b0-4679-a76b-a02b397a64b6
  spec:
    dueTime: "2027-01-03T09:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: due at 2027-01-03T09:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2027-01-03T09:00:00Z"
      startTime: "2026-12-31T07:15:48Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-31T07:15:48Z"
    uid: 29811965-59b0-4679-a76b-a02b397a64b6
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:02Z"
    name: snoozed
    namespace: released
    uid: 62ba2def-c54f-4ed9-a586-4b0dbbf937db
  spec:
    dueTime: "2026-12-31T08:15:03Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do snoozed
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: due at 2026-12-31T08:15:03Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-31T07:14:02Z"
        newDueTime: "2026-12-31T08:15:03Z"
        recordedTime: "2026-12-31T07:15:02Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: accepting
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T08:15:03Z"
      startTime: "2026-12-31T07:15:02Z"
    notifications:
    - idempotencyKey: work-item:62ba2def-c54f-4ed9-a586-4b0dbbf937db:status:Overdue:1:accepting
      occurrence: 1
      outboxName: snoozed-overdue-1-c77d267a
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-31T07:15:02Z"
    - idempotencyKey: work-item:62ba2def-c54f-4ed9-a586-4b0dbbf937db:status:Overdue:1:plain
      occurrence: 1
      outboxName: snoozed-overdue-1-037cb7e7
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:02Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:02Z"
    overdueTime: "2026-12-31T07:14:02Z"
    phase: Open
    transitionTime: "2026-12-31T07:15:02Z"
    uid: 62ba2def-c54f-4ed9-a586-4b0dbbf937db
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:05Z"
    name: snoozed-twice
    namespace: released
    uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
  spec:
    dueTime: "2026-12-31T07:15:05Z"
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do snoozed-twice
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: due at 2026-12-31T07:15:05Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - dueTime: "2026-12-31T07:14:02Z"
        newDueTime: "2026-12-31T07:15:05Z"
        recordedTime: "2026-12-31T07:15:02Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: accepting
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:02Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:02Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:15:05Z"
        providerName: accepting
        result: Sent
        time: "2026-12-31T07:15:05Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:15:05Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:05Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:15:05Z"
      startTime: "2026-12-31T07:15:02Z"
    notifications:
    - idempotencyKey: work-item:d16f8d4d-94d6-486e-a3f8-a31e2156bd29:status:Overdue:2:accepting
      occurrence: 2
      outboxName: snoozed-twice-overdue-2-959cafea
      phase: Sent
      providerName: accepting
      transition: Overdue
      transitionTime: "2026-12-31T07:15:05Z"
    - idempotencyKey: work-item:d16f8d4d-94d6-486e-a3f8-a31e2156bd29:status:Overdue:2:plain
      occurrence: 2
      outboxName: snoozed-twice-overdue-2-d9cf2ec6
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2026-12-31T07:15:05Z"
    notifyOccurrence: 2
    observedGeneration: 2
    occurrence: 2
    occurrenceTime: "2026-12-31T07:15:05Z"
    overdueTime: "2026-12-31T07:15:05Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:05Z"
    uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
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
      time: "2026-12-31T07:15:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:49Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:49Z"
    name: started-completed-20270103t0800
    namespace: released
    uid: 91fc50bc-1854-4c29-8efe-7e6b59efa43d
  spec:
    completion:
      by: admin
      dueTime: "2027-01-03T08:00:00Z"
      time: "2026-12-31T07:15:49Z"
    dueTime: "2027-01-03T08:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    reminders:
    - before: 7d
    state: Completed
    title: Review access
  status:
    completedDueTime: "2027-01-03T08:00:00Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:49Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 2
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2027-01-03T08:00:00Z"
        recordedTime: "2026-12-31T07:15:49Z"
        time: "2026-12-31T07:15:49Z"
        type: Completed
      deliveries:
      - dueTime: "2027-01-03T08:00:00Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:48Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-03T08:00:00Z"
        recorded:
        - sha256:bf4e884f28a4f81e
      startTime: "2026-12-31T07:15:48Z"
    notifications:
    - idempotencyKey: work-item:91fc50bc-1854-4c29-8efe-7e6b59efa43d:status:Reminder-604800-1798963200:1:plain
      occurrence: 1
      outboxName: started-completed-20270103t0800-reminder-604800-1798963200-1-d8a406ad
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2026-12-31T07:15:48Z"
    observedGeneration: 2
    phase: Completed
    reminderDueTime: "2027-01-03T08:00:00Z"
    transitionTime: "2026-12-31T07:15:49Z"
    uid: 91fc50bc-1854-4c29-8efe-7e6b59efa43d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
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
      time: "2026-12-31T07:15:48Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:48Z"
    name: started-open-20270103t0800
    namespace: released
    uid: 609dace7-5466-4adb-96ee-34a8418af938
  spec:
    assignee: ada
    dueTime: "2027-01-03T08:00:00Z"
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
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: due at 2027-01-03T08:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2027-01-03T08:00:00Z"
        providerName: plain
        result: Sent
        time: "2026-12-31T07:15:48Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-03T08:00:00Z"
      startTime: "2026-12-31T07:15:48Z"
    notifications:
    - idempotencyKey: work-item:609dace7-5466-4adb-96ee-34a8418af938:status:Reminder-604800-1798963200:1:plain
      occurrence: 1
      outboxName: started-open-20270103t0800-reminder-604800-1798963200-1-c85c5a2b
      phase: Sent
      providerName: plain
      transition: Reminder
      transitionTime: "2026-12-31T07:15:48Z"
    observedGeneration: 1
    phase: Open
    reminderDueTime: "2027-01-03T08:00:00Z"
    transitionTime: "2026-12-31T07:15:48Z"
    uid: 609dace7-5466-4adb-96ee-34a8418af938
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"dueTime":"3786821a7f06","title":"04f5ee20f551"},"flags":{"label
        workitem.dev/import":"085154084c74","notify":"a116c9ed46d6"},"localDue":"2090-03-01
        14:00:00","timeZone":"UTC"}'
    creationTimestamp: "2026-12-31T07:15:34Z"
    generation: 1
    labels:
      workitem.dev/import: tasks
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-imported: {}
          f:labels:
            .: {}
            f:workitem.dev/import: {}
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
      time: "2026-12-31T07:15:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:34Z"
    name: task-1
    namespace: released
    uid: df994e56-2099-4906-888c-a0a82424ff90
  spec:
    dueTime: "2090-03-01T14:00:00Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Rotate the signing key
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:34Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:34Z"
      message: due at 2090-03-01T14:00:00Z
      observedGeneration: 1
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:34Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2090-03-01T14:00:00Z"
      startTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-31T07:15:34Z"
    uid: df994e56-2099-4906-888c-a0a82424ff90
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    annotations:
      workitem.dev/last-imported: '{"cells":{"dueTime":"63f3be0b4523","state":"22a970d2e5b1","title":"46b9ba620cc6"},"flags":{"label
        workitem.dev/import":"085154084c74","notify":"a116c9ed46d6"},"localDue":"2020-03-01
        09:00:00","localDone":"2020-02-27 09:00:00","timeZone":"UTC"}'
    creationTimestamp: "2026-12-31T07:15:34Z"
    generation: 1
    labels:
      workitem.dev/import: tasks
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:workitem.dev/last-imported: {}
          f:labels:
            .: {}
            f:workitem.dev/import: {}
        f:spec:
          .: {}
          f:completion: {}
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
      time: "2026-12-31T07:15:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:34Z"
    name: task-2
    namespace: released
    uid: b5e8146b-53b7-4d5e-8190-37d81381077f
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
    - lastTransitionTime: "2026-12-31T07:15:34Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:34Z"
      message: the item is completed
      observedGeneration: 1
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:34Z"
      message: the item was completed or cancelled before any notification was due
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    history:
      actions:
      - dueTime: "2020-03-01T09:00:00Z"
        note: Marked as done in the imported file
        recordedTime: "2026-12-31T07:15:34Z"
        time: "2020-02-27T09:00:00Z"
        type: Completed
      observed:
        dueTime: "2020-03-01T09:00:00Z"
        recorded:
        - sha256:400715bd0d4063d0
      startTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Completed
    transitionTime: "2026-12-31T07:15:34Z"
    uid: b5e8146b-53b7-4d5e-8190-37d81381077f
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:35Z"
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
      time: "2026-12-31T07:15:35Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:acknowledgement: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:39Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:40Z"
    name: tracked-acknowledged
    namespace: released
    uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
  spec:
    acknowledgement:
      by: admin
      dueTime: "2026-12-31T07:14:36Z"
      occurrence: 1
      phase: Overdue
      time: "2026-12-31T07:15:39Z"
      uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
    dueTime: "2026-12-31T07:14:36Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Active
    title: tracked-acknowledged
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:35Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:35Z"
      message: due at 2026-12-31T07:14:36Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:36Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2026-12-31T07:15:39Z"
      message: acknowledged by admin
      observedGeneration: 2
      reason: Taken
      status: "True"
      type: Acknowledged
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T07:14:36Z"
        recordedTime: "2026-12-31T07:15:39Z"
        time: "2026-12-31T07:15:39Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2026-12-31T07:14:36Z"
        providerName: tickets
        result: Sent
        time: "2026-12-31T07:15:35Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:36Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2026-12-31T07:15:36Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:36Z"
        recorded:
        - sha256:23fb7e87d4bae51c
      startTime: "2026-12-31T07:15:35Z"
    notifications:
    - idempotencyKey: work-item:ffab66f5-b399-4b5a-806d-db58b6a3d763:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-acknowledged-overdue-1-c1d64d1e
      phase: Sent
      providerName: tickets
      receipt: 2@ee2fb5d3
      transition: Overdue
      transitionTime: "2026-12-31T07:15:35Z"
    - idempotencyKey: work-item:ffab66f5-b399-4b5a-806d-db58b6a3d763:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-acknowledged-overdue-1-d7db7a9f
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796130000.000002/#ops@1796130000.000002
      transition: Overdue
      transitionTime: "2026-12-31T07:15:35Z"
    - acknowledges: tracked-acknowledged-overdue-1-c1d64d1e
      idempotencyKey: work-item:ffab66f5-b399-4b5a-806d-db58b6a3d763:status:Acknowledged-1:1:tickets
      occurrence: 1
      outboxName: tracked-acknowledged-acknowledged-1-1-7aa94bb0
      phase: Sent
      providerName: tickets
      transition: Acknowledged
      transitionTime: "2026-12-31T07:15:39Z"
    - acknowledges: tracked-acknowledged-overdue-1-d7db7a9f
      idempotencyKey: work-item:ffab66f5-b399-4b5a-806d-db58b6a3d763:status:Acknowledged-1:1:editing
      occurrence: 1
      outboxName: tracked-acknowledged-acknowledged-1-1-e39e6d2e
      phase: Sent
      providerName: editing
      transition: Acknowledged
      transitionTime: "2026-12-31T07:15:39Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:35Z"
    overdueTime: "2026-12-31T07:14:36Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:35Z"
    uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:38Z"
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
      time: "2026-12-31T07:15:38Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:42Z"
    name: tracked-closing
    namespace: released
    uid: 4eca6bff-341d-4482-bb52-76628f21351c
  spec:
    completion:
      by: admin
      dueTime: "2026-12-31T07:14:39Z"
      time: "2026-12-31T07:15:42Z"
    dueTime: "2026-12-31T07:14:39Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Completed
    title: tracked-closing
  status:
    completedDueTime: "2026-12-31T07:14:39Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:38Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:39Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T07:14:39Z"
        recordedTime: "2026-12-31T07:15:42Z"
        time: "2026-12-31T07:15:42Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-31T07:14:39Z"
        providerName: tickets
        result: Sent
        time: "2026-12-31T07:15:38Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:39Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2026-12-31T07:15:39Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:39Z"
        recorded:
        - sha256:e7a881490e455a37
      startTime: "2026-12-31T07:15:38Z"
    notifications:
    - idempotencyKey: work-item:4eca6bff-341d-4482-bb52-76628f21351c:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-closing-overdue-1-99d52a62
      phase: Sent
      providerName: tickets
      receipt: 5@ee2fb5d3
      transition: Overdue
      transitionTime: "2026-12-31T07:15:38Z"
    - idempotencyKey: work-item:4eca6bff-341d-4482-bb52-76628f21351c:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-closing-overdue-1-b774de5b
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796151600.000005/#ops@1796151600.000005
      transition: Overdue
      transitionTime: "2026-12-31T07:15:38Z"
    - cleared:
        reason: Completed
      idempotencyKey: work-item:4eca6bff-341d-4482-bb52-76628f21351c:status:Cleared-1:1:tickets
      occurrence: 1
      outboxName: tracked-closing-cleared-1-1-e11b6c9b
      phase: Recorded
      providerName: tickets
      transition: Cleared
      transitionTime: "2026-12-31T07:15:42Z"
    - cleared:
        reason: Completed
      idempotencyKey: work-item:4eca6bff-341d-4482-bb52-76628f21351c:status:Cleared-1:1:editing
      occurrence: 1
      outboxName: tracked-closing-cleared-1-1-f1ccde58
      phase: Recorded
      providerName: editing
      transition: Cleared
      transitionTime: "2026-12-31T07:15:42Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:38Z"
    overdueTime: "2026-12-31T07:14:39Z"
    phase: Completed
    transitionTime: "2026-12-31T07:15:42Z"
    uid: 4eca6bff-341d-4482-bb52-76628f21351c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:36Z"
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
      time: "2026-12-31T07:15:36Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:39Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:41Z"
    name: tracked-completed
    namespace: released
    uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
  spec:
    completion:
      by: admin
      dueTime: "2026-12-31T07:14:37Z"
      time: "2026-12-31T07:15:39Z"
    dueTime: "2026-12-31T07:14:37Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Completed
    title: tracked-completed
  status:
    completedDueTime: "2026-12-31T07:14:37Z"
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:36Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:39Z"
      message: the item is completed
      observedGeneration: 2
      reason: Completed
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:37Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T07:14:37Z"
        recordedTime: "2026-12-31T07:15:39Z"
        time: "2026-12-31T07:15:39Z"
        type: Completed
      deliveries:
      - dueTime: "2026-12-31T07:14:37Z"
        providerName: tickets
        result: Sent
        time: "2026-12-31T07:15:36Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:37Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2026-12-31T07:15:37Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:37Z"
        recorded:
        - sha256:feee568f2654b779
      startTime: "2026-12-31T07:15:36Z"
    notifications:
    - idempotencyKey: work-item:e7663ca4-1508-460f-b2ad-f466fc47bf45:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-completed-overdue-1-930fd460
      phase: Sent
      providerName: tickets
      receipt: 3@ee2fb5d3
      transition: Overdue
      transitionTime: "2026-12-31T07:15:36Z"
    - idempotencyKey: work-item:e7663ca4-1508-460f-b2ad-f466fc47bf45:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-completed-overdue-1-10a89cd0
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796137200.000003/#ops@1796137200.000003
      transition: Overdue
      transitionTime: "2026-12-31T07:15:36Z"
    - cleared:
        reason: Completed
      idempotencyKey: work-item:e7663ca4-1508-460f-b2ad-f466fc47bf45:status:Cleared-1:1:tickets
      occurrence: 1
      outboxName: tracked-completed-cleared-1-1-d3563b5e
      phase: Sent
      providerName: tickets
      transition: Cleared
      transitionTime: "2026-12-31T07:15:39Z"
    - cleared:
        reason: Completed
      idempotencyKey: work-item:e7663ca4-1508-460f-b2ad-f466fc47bf45:status:Cleared-1:1:editing
      occurrence: 1
      outboxName: tracked-completed-cleared-1-1-a82c6218
      phase: Sent
      providerName: editing
      transition: Cleared
      transitionTime: "2026-12-31T07:15:39Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:36Z"
    overdueTime: "2026-12-31T07:14:37Z"
    phase: Completed
    transitionTime: "2026-12-31T07:15:39Z"
    uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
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
      time: "2026-12-31T07:15:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:42Z"
    name: tracked-held
    namespace: released
    uid: 55036e11-a6bb-43dd-88e8-2a0d2539fb11
  spec:
    dueTime: "2026-12-31T07:14:43Z"
    notify:
    - providerName: tickets
    priority: Normal
    state: Active
    title: tracked-held
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: due at 2026-12-31T07:14:43Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:14:43Z"
        providerName: tickets
        reason: AmbiguousOutcome
        result: Held
        time: "2026-12-31T07:15:42Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:43Z"
      startTime: "2026-12-31T07:15:42Z"
    notifications:
    - idempotencyKey: work-item:55036e11-a6bb-43dd-88e8-2a0d2539fb11:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-held-overdue-1-6d1b75f5
      phase: Held
      providerName: tickets
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2026-12-31T07:15:42Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:42Z"
    overdueTime: "2026-12-31T07:14:43Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:42Z"
    uid: 55036e11-a6bb-43dd-88e8-2a0d2539fb11
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:34Z"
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
      time: "2026-12-31T07:15:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:35Z"
    name: tracked-open
    namespace: released
    uid: 71c374c6-70fd-46e3-919c-47a1deb10e8a
  spec:
    dueTime: "2026-12-31T07:14:35Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Active
    title: tracked-open
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:34Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:34Z"
      message: due at 2026-12-31T07:14:35Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:35Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:14:35Z"
        providerName: tickets
        result: Sent
        time: "2026-12-31T07:15:34Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:35Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2026-12-31T07:15:35Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:14:35Z"
      startTime: "2026-12-31T07:15:34Z"
    notifications:
    - idempotencyKey: work-item:71c374c6-70fd-46e3-919c-47a1deb10e8a:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-open-overdue-1-09e56c86
      phase: Sent
      providerName: tickets
      receipt: 1@ee2fb5d3
      transition: Overdue
      transitionTime: "2026-12-31T07:15:34Z"
    - idempotencyKey: work-item:71c374c6-70fd-46e3-919c-47a1deb10e8a:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-open-overdue-1-a19d080f
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796122800.000001/#ops@1796122800.000001
      transition: Overdue
      transitionTime: "2026-12-31T07:15:34Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:34Z"
    overdueTime: "2026-12-31T07:14:35Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:34Z"
    uid: 71c374c6-70fd-46e3-919c-47a1deb10e8a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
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
      time: "2026-12-31T07:15:42Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:42Z"
    name: tracked-pending
    namespace: released
    uid: cff4ac35-f127-4e99-a0a8-e4f0eec10b5c
  spec:
    dueTime: "2026-12-31T07:14:43Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    state: Active
    title: tracked-pending
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: due at 2026-12-31T07:14:43Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:14:43Z"
      startTime: "2026-12-31T07:15:42Z"
    notifications:
    - idempotencyKey: work-item:cff4ac35-f127-4e99-a0a8-e4f0eec10b5c:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-pending-overdue-1-b34f1de4
      phase: Recorded
      providerName: tickets
      transition: Overdue
      transitionTime: "2026-12-31T07:15:42Z"
    - idempotencyKey: work-item:cff4ac35-f127-4e99-a0a8-e4f0eec10b5c:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-pending-overdue-1-7a3b9cbe
      phase: Recorded
      providerName: editing
      transition: Overdue
      transitionTime: "2026-12-31T07:15:42Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:42Z"
    overdueTime: "2026-12-31T07:14:43Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:42Z"
    uid: cff4ac35-f127-4e99-a0a8-e4f0eec10b5c
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:37Z"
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
      time: "2026-12-31T07:15:37Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:completion: {}
          f:rescheduled: {}
          f:state: {}
      manager: workitem-cli
      operation: Update
      time: "2026-12-31T07:15:39Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:42Z"
    name: tracked-renewed
    namespace: released
    uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
  spec:
    completion:
      by: admin
      dueTime: "2026-12-31T07:14:38Z"
      time: "2026-12-31T07:15:39Z"
    dueTime: "2026-12-31T07:14:38Z"
    notify:
    - providerName: tickets
    - providerName: editing
    priority: Normal
    rescheduled:
      dueTime: "2027-12-31T07:14:38Z"
      replaces: "2026-12-31T07:14:38Z"
      time: "2026-12-31T07:15:39Z"
    state: Completed
    title: tracked-renewed
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:37Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:39Z"
      message: due at 2027-12-31T07:14:38Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:38Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    history:
      actions:
      - by: admin
        dueTime: "2026-12-31T07:14:38Z"
        recordedTime: "2026-12-31T07:15:39Z"
        time: "2026-12-31T07:15:39Z"
        type: Completed
      - dueTime: "2026-12-31T07:14:38Z"
        newDueTime: "2027-12-31T07:14:38Z"
        recordedTime: "2026-12-31T07:15:39Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2026-12-31T07:14:38Z"
        providerName: tickets
        result: Sent
        time: "2026-12-31T07:15:37Z"
        transition: Overdue
      - dueTime: "2026-12-31T07:14:38Z"
        providerName: editing
        recipient: '#ops'
        result: Sent
        time: "2026-12-31T07:15:38Z"
        transition: Overdue
      observed:
        dueTime: "2027-12-31T07:14:38Z"
        recorded:
        - sha256:4a713635821471bb
      startTime: "2026-12-31T07:15:37Z"
    notifications:
    - idempotencyKey: work-item:983a3dbe-c39e-45b6-9bfb-912294904b46:status:Overdue:1:tickets
      occurrence: 1
      outboxName: tracked-renewed-overdue-1-c74ea232
      phase: Sent
      providerName: tickets
      receipt: 4@ee2fb5d3
      transition: Overdue
      transitionTime: "2026-12-31T07:15:37Z"
    - idempotencyKey: work-item:983a3dbe-c39e-45b6-9bfb-912294904b46:status:Overdue:1:editing
      occurrence: 1
      outboxName: tracked-renewed-overdue-1-c7cffcda
      phase: Sent
      providerName: editing
      receipt: C0OPS/1796144400.000004/#ops@1796144400.000004
      transition: Overdue
      transitionTime: "2026-12-31T07:15:37Z"
    - cleared:
        reason: Completed
      idempotencyKey: work-item:983a3dbe-c39e-45b6-9bfb-912294904b46:status:Cleared-1:1:tickets
      occurrence: 1
      outboxName: tracked-renewed-cleared-1-1-498aa445
      phase: Sent
      providerName: tickets
      transition: Cleared
      transitionTime: "2026-12-31T07:15:39Z"
    - cleared:
        reason: Completed
      idempotencyKey: work-item:983a3dbe-c39e-45b6-9bfb-912294904b46:status:Cleared-1:1:editing
      occurrence: 1
      outboxName: tracked-renewed-cleared-1-1-627fe098
      phase: Sent
      providerName: editing
      transition: Cleared
      transitionTime: "2026-12-31T07:15:39Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:37Z"
    overdueTime: "2026-12-31T07:14:38Z"
    phase: Open
    rescheduledDueTime: "2027-12-31T07:14:38Z"
    transitionTime: "2026-12-31T07:15:39Z"
    uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:02Z"
    name: undated
    namespace: released
    uid: 72bc8c99-5831-4aaa-802e-374082dabbb0
  spec:
    notify:
    - providerName: accepting
    - providerName: plain
    priority: Normal
    state: Active
    title: Do undated
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the item has no dueTime
      observedGeneration: 1
      reason: NoDueTime
      status: "False"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: no notification is due yet
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      startTime: "2026-12-31T07:15:02Z"
    observedGeneration: 1
    phase: Open
    transitionTime: "2026-12-31T07:15:02Z"
    uid: 72bc8c99-5831-4aaa-802e-374082dabbb0
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:15:01Z"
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
      time: "2026-12-31T07:15:01Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:15:02Z"
    name: unheard
    namespace: released
    uid: d75e1f8a-83fd-47cf-bad0-8915a822654a
  spec:
    dueTime: "2026-12-31T07:14:02Z"
    priority: Normal
    state: Active
    title: Do unheard
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: due at 2026-12-31T07:14:02Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: spec.notify and spec.escalations list no providers
      observedGeneration: 1
      reason: NobodyToNotify
      status: Unknown
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:14:02Z"
      startTime: "2026-12-31T07:15:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:15:02Z"
    overdueTime: "2026-12-31T07:14:02Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    uid: d75e1f8a-83fd-47cf-bad0-8915a822654a
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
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
      time: "2026-12-31T07:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:02Z"
    name: waits-for-failing
    namespace: released
    uid: 36462acf-9138-49c3-b6cd-7a2e04ec7a43
  spec:
    dueTime: "2026-12-31T07:16:03Z"
    notify:
    - providerName: failing
    priority: Normal
    state: Active
    title: Do waits-for-failing
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: due at 2026-12-31T07:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:16:03Z"
      startTime: "2026-12-31T07:17:02Z"
    notifications:
    - idempotencyKey: work-item:36462acf-9138-49c3-b6cd-7a2e04ec7a43:status:Overdue:1:failing
      occurrence: 1
      outboxName: waits-for-failing-overdue-1-8174d2cc
      phase: Recorded
      providerName: failing
      transition: Overdue
      transitionTime: "2026-12-31T07:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:02Z"
    overdueTime: "2026-12-31T07:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    uid: 36462acf-9138-49c3-b6cd-7a2e04ec7a43
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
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
      time: "2026-12-31T07:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:02Z"
    name: waits-for-gone
    namespace: released
    uid: fc93c61d-ee81-4b63-8444-78b20a8eabcf
  spec:
    dueTime: "2026-12-31T07:16:03Z"
    notify:
    - providerName: gone
    priority: Normal
    state: Active
    title: Do waits-for-gone
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: due at 2026-12-31T07:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:16:03Z"
      startTime: "2026-12-31T07:17:02Z"
    notifications:
    - idempotencyKey: work-item:fc93c61d-ee81-4b63-8444-78b20a8eabcf:status:Overdue:1:gone
      occurrence: 1
      outboxName: waits-for-gone-overdue-1-50d8dc5b
      phase: Recorded
      providerName: gone
      transition: Overdue
      transitionTime: "2026-12-31T07:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:02Z"
    overdueTime: "2026-12-31T07:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    uid: fc93c61d-ee81-4b63-8444-78b20a8eabcf
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:03Z"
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
      time: "2026-12-31T07:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:03Z"
    name: waits-for-gone-too
    namespace: released
    uid: 7012bde2-2ee3-4aaa-ab10-3acaa34bed06
  spec:
    dueTime: "2026-12-31T07:16:04Z"
    notify:
    - providerName: gone
    priority: Normal
    state: Active
    title: Do waits-for-gone-too
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: due at 2026-12-31T07:16:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:16:04Z"
      startTime: "2026-12-31T07:17:03Z"
    notifications:
    - idempotencyKey: work-item:7012bde2-2ee3-4aaa-ab10-3acaa34bed06:status:Overdue:1:gone
      occurrence: 1
      outboxName: waits-for-gone-too-overdue-1-cf604361
      phase: Recorded
      providerName: gone
      transition: Overdue
      transitionTime: "2026-12-31T07:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:03Z"
    overdueTime: "2026-12-31T07:16:04Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:03Z"
    uid: 7012bde2-2ee3-4aaa-ab10-3acaa34bed06
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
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
      time: "2026-12-31T07:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:02Z"
    name: waits-for-holding
    namespace: released
    uid: d0b8996b-ee82-4451-940b-9ab5512d83c8
  spec:
    dueTime: "2026-12-31T07:16:03Z"
    notify:
    - providerName: holding
    priority: Normal
    state: Active
    title: Do waits-for-holding
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: due at 2026-12-31T07:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:16:03Z"
        providerName: holding
        reason: AmbiguousOutcome
        result: Held
        time: "2026-12-31T07:17:02Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:16:03Z"
      startTime: "2026-12-31T07:17:02Z"
    notifications:
    - idempotencyKey: work-item:d0b8996b-ee82-4451-940b-9ab5512d83c8:status:Overdue:1:holding
      occurrence: 1
      outboxName: waits-for-holding-overdue-1-be00e1e8
      phase: Held
      providerName: holding
      reason: AmbiguousOutcome
      transition: Overdue
      transitionTime: "2026-12-31T07:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:02Z"
    overdueTime: "2026-12-31T07:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    uid: d0b8996b-ee82-4451-940b-9ab5512d83c8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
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
      time: "2026-12-31T07:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:02Z"
    name: waits-for-limited
    namespace: released
    uid: 01981014-4e50-44b6-8dab-319495ed1b31
  spec:
    dueTime: "2026-12-31T07:16:03Z"
    notify:
    - providerName: limited
    priority: Normal
    state: Active
    title: Do waits-for-limited
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: due at 2026-12-31T07:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:16:03Z"
      startTime: "2026-12-31T07:17:02Z"
    notifications:
    - idempotencyKey: work-item:01981014-4e50-44b6-8dab-319495ed1b31:status:Overdue:1:limited
      occurrence: 1
      outboxName: waits-for-limited-overdue-1-6ce032bc
      phase: Recorded
      providerName: limited
      transition: Overdue
      transitionTime: "2026-12-31T07:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:02Z"
    overdueTime: "2026-12-31T07:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    uid: 01981014-4e50-44b6-8dab-319495ed1b31
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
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
      time: "2026-12-31T07:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:07Z"
    name: waits-for-missing
    namespace: released
    uid: 0213073e-63fe-4231-b19f-5255c1f37bb7
  spec:
    dueTime: "2026-12-31T07:16:03Z"
    notify:
    - providerName: missing
    priority: Normal
    state: Active
    title: Do waits-for-missing
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: 'waiting for the NotificationProvider to be created: missing'
      observedGeneration: 1
      reason: ProviderNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: 'waiting for the NotificationProvider to be created: missing'
      observedGeneration: 1
      reason: ProviderNotFound
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: due at 2026-12-31T07:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    - lastTransitionTime: "2026-12-31T07:17:07Z"
      message: 'NotificationProvider not found: missing; create it to send the pending
        notifications, or fix the provider name in the WorkItem'
      observedGeneration: 1
      reason: NotTold
      status: "True"
      type: ProviderMissing
    history:
      observed:
        dueTime: "2026-12-31T07:16:03Z"
      startTime: "2026-12-31T07:17:02Z"
    notifications:
    - idempotencyKey: work-item:0213073e-63fe-4231-b19f-5255c1f37bb7:status:Overdue:1:missing
      occurrence: 1
      outboxName: waits-for-missing-overdue-1-4f812fb7
      phase: Recorded
      providerName: missing
      transition: Overdue
      transitionTime: "2026-12-31T07:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:02Z"
    overdueTime: "2026-12-31T07:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    uid: 0213073e-63fe-4231-b19f-5255c1f37bb7
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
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
      time: "2026-12-31T07:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:02Z"
    name: waits-for-not-found
    namespace: released
    uid: 17009e54-2e6d-4a99-966f-25a7fe559fd7
  spec:
    dueTime: "2026-12-31T07:16:03Z"
    notify:
    - providerName: not-found
    priority: Normal
    state: Active
    title: Do waits-for-not-found
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: due at 2026-12-31T07:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:16:03Z"
      startTime: "2026-12-31T07:17:02Z"
    notifications:
    - idempotencyKey: work-item:17009e54-2e6d-4a99-966f-25a7fe559fd7:status:Overdue:1:not-found
      occurrence: 1
      outboxName: waits-for-not-found-overdue-1-ca7e3ab2
      phase: Recorded
      providerName: not-found
      transition: Overdue
      transitionTime: "2026-12-31T07:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:02Z"
    overdueTime: "2026-12-31T07:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    uid: 17009e54-2e6d-4a99-966f-25a7fe559fd7
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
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
      time: "2026-12-31T07:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:03Z"
    name: waits-for-not-found-too
    namespace: released
    uid: d0530e23-363b-401e-af28-37f09a2da87d
  spec:
    dueTime: "2026-12-31T07:16:03Z"
    notify:
    - providerName: not-found
    priority: Normal
    state: Active
    title: Do waits-for-not-found-too
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: due at 2026-12-31T07:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:16:03Z"
      startTime: "2026-12-31T07:17:03Z"
    notifications:
    - idempotencyKey: work-item:d0530e23-363b-401e-af28-37f09a2da87d:status:Overdue:1:not-found
      occurrence: 1
      outboxName: waits-for-not-found-too-overdue-1-7eb6c91a
      phase: Recorded
      providerName: not-found
      transition: Overdue
      transitionTime: "2026-12-31T07:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:03Z"
    overdueTime: "2026-12-31T07:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:03Z"
    uid: d0530e23-363b-401e-af28-37f09a2da87d
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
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
      time: "2026-12-31T07:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:07Z"
    name: waits-for-refusing
    namespace: released
    uid: 0f356016-75d9-4d8c-bb06-575e8186ebb8
  spec:
    dueTime: "2026-12-31T07:16:03Z"
    notify:
    - providerName: refusing
    priority: Normal
    state: Active
    title: Do waits-for-refusing
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: due at 2026-12-31T07:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: at least one notification ended without being sent; see status.notifications
      observedGeneration: 1
      reason: NotAllSent
      status: "False"
      type: Notified
    history:
      deliveries:
      - dueTime: "2026-12-31T07:16:03Z"
        providerName: refusing
        reason: Refused
        result: DeadLettered
        time: "2026-12-31T07:17:07Z"
        transition: Overdue
      observed:
        dueTime: "2026-12-31T07:16:03Z"
      startTime: "2026-12-31T07:17:02Z"
    notifications:
    - idempotencyKey: work-item:0f356016-75d9-4d8c-bb06-575e8186ebb8:status:Overdue:1:refusing
      occurrence: 1
      outboxName: waits-for-refusing-overdue-1-1d4bde33
      phase: DeadLettered
      providerName: refusing
      reason: Refused
      transition: Overdue
      transitionTime: "2026-12-31T07:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:02Z"
    overdueTime: "2026-12-31T07:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    uid: 0f356016-75d9-4d8c-bb06-575e8186ebb8
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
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
      time: "2026-12-31T07:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:02Z"
    name: waits-for-silent
    namespace: released
    uid: b818b7dc-675a-4ee4-a9db-3f8fea07283b
  spec:
    dueTime: "2026-12-31T07:16:03Z"
    notify:
    - providerName: silent
    priority: Normal
    state: Active
    title: Do waits-for-silent
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: due at 2026-12-31T07:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:16:03Z"
      startTime: "2026-12-31T07:17:02Z"
    notifications:
    - idempotencyKey: work-item:b818b7dc-675a-4ee4-a9db-3f8fea07283b:status:Overdue:1:silent
      occurrence: 1
      outboxName: waits-for-silent-overdue-1-d6c5bca3
      phase: Recorded
      providerName: silent
      transition: Overdue
      transitionTime: "2026-12-31T07:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:02Z"
    overdueTime: "2026-12-31T07:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    uid: b818b7dc-675a-4ee4-a9db-3f8fea07283b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:03Z"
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
      time: "2026-12-31T07:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:03Z"
    name: waits-for-silent-too
    namespace: released
    uid: 85e09863-43f6-4bf5-bead-992f685aa5cf
  spec:
    dueTime: "2026-12-31T07:16:04Z"
    notify:
    - providerName: silent
    priority: Normal
    state: Active
    title: Do waits-for-silent-too
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: due at 2026-12-31T07:16:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:16:04Z"
      startTime: "2026-12-31T07:17:03Z"
    notifications:
    - idempotencyKey: work-item:85e09863-43f6-4bf5-bead-992f685aa5cf:status:Overdue:1:silent
      occurrence: 1
      outboxName: waits-for-silent-too-overdue-1-d96537bb
      phase: Recorded
      providerName: silent
      transition: Overdue
      transitionTime: "2026-12-31T07:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:03Z"
    overdueTime: "2026-12-31T07:16:04Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:03Z"
    uid: 85e09863-43f6-4bf5-bead-992f685aa5cf
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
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
      time: "2026-12-31T07:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:02Z"
    name: waits-for-suspended
    namespace: released
    uid: f8ce2cdb-569e-4673-aa7f-ad42552842e1
  spec:
    dueTime: "2026-12-31T07:16:03Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do waits-for-suspended
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: due at 2026-12-31T07:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:16:03Z"
      startTime: "2026-12-31T07:17:02Z"
    notifications:
    - idempotencyKey: work-item:f8ce2cdb-569e-4673-aa7f-ad42552842e1:status:Overdue:1:suspended
      occurrence: 1
      outboxName: waits-for-suspended-overdue-1-75a4c207
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2026-12-31T07:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:02Z"
    overdueTime: "2026-12-31T07:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    uid: f8ce2cdb-569e-4673-aa7f-ad42552842e1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:03Z"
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
      time: "2026-12-31T07:17:03Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:03Z"
    name: waits-for-suspended-too
    namespace: released
    uid: e5a33a18-ef9b-4423-9ef6-bd77394179b3
  spec:
    dueTime: "2026-12-31T07:16:04Z"
    notify:
    - providerName: suspended
    priority: Normal
    state: Active
    title: Do waits-for-suspended-too
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: due at 2026-12-31T07:16:04Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:16:04Z"
      startTime: "2026-12-31T07:17:03Z"
    notifications:
    - idempotencyKey: work-item:e5a33a18-ef9b-4423-9ef6-bd77394179b3:status:Overdue:1:suspended
      occurrence: 1
      outboxName: waits-for-suspended-too-overdue-1-4a8f6df1
      phase: Recorded
      providerName: suspended
      transition: Overdue
      transitionTime: "2026-12-31T07:17:03Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:03Z"
    overdueTime: "2026-12-31T07:16:04Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:03Z"
    uid: e5a33a18-ef9b-4423-9ef6-bd77394179b3
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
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
      time: "2026-12-31T07:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:02Z"
    name: waits-for-unauthorized
    namespace: released
    uid: 2a3a5b0d-3290-485f-986e-521be5d491a4
  spec:
    dueTime: "2026-12-31T07:16:03Z"
    notify:
    - providerName: unauthorized
    priority: Normal
    state: Active
    title: Do waits-for-unauthorized
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: due at 2026-12-31T07:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:16:03Z"
      startTime: "2026-12-31T07:17:02Z"
    notifications:
    - idempotencyKey: work-item:2a3a5b0d-3290-485f-986e-521be5d491a4:status:Overdue:1:unauthorized
      occurrence: 1
      outboxName: waits-for-unauthorized-overdue-1-a8341956
      phase: Recorded
      providerName: unauthorized
      transition: Overdue
      transitionTime: "2026-12-31T07:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:02Z"
    overdueTime: "2026-12-31T07:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    uid: 2a3a5b0d-3290-485f-986e-521be5d491a4
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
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
      time: "2026-12-31T07:17:02Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2026-12-31T07:17:02Z"
    name: waits-for-unauthorized-too
    namespace: released
    uid: 9fb1ccee-d2ad-4a89-b39f-ae0c69bba313
  spec:
    dueTime: "2026-12-31T07:16:03Z"
    notify:
    - providerName: unauthorized
    priority: Normal
    state: Active
    title: Do waits-for-unauthorized-too
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: due at 2026-12-31T07:16:03Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: at least one notification is pending
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    history:
      observed:
        dueTime: "2026-12-31T07:16:03Z"
      startTime: "2026-12-31T07:17:02Z"
    notifications:
    - idempotencyKey: work-item:9fb1ccee-d2ad-4a89-b39f-ae0c69bba313:status:Overdue:1:unauthorized
      occurrence: 1
      outboxName: waits-for-unauthorized-too-overdue-1-dca93548
      phase: Recorded
      providerName: unauthorized
      transition: Overdue
      transitionTime: "2026-12-31T07:17:02Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2026-12-31T07:17:02Z"
    overdueTime: "2026-12-31T07:16:03Z"
    phase: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    uid: 9fb1ccee-d2ad-4a89-b39f-ae0c69bba313
