- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-05T04:09:33Z"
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
      time: "2027-01-05T04:09:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-05T04:09:33Z"
    name: grouping-0
    namespace: released
    uid: 1efc8e12-9155-4d2b-a499-caddb029d802
  spec:
    dueTime: "2027-01-05T04:08:34Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-0
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: due at 2027-01-05T04:08:34Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: at least one notification is not finished
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    notifications:
    - idempotencyKey: work-item:1efc8e12-9155-4d2b-a499-caddb029d802:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-0-overdue-1-6a93d54f
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-05T04:09:33Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-05T04:09:33Z"
    overdueTime: "2027-01-05T04:08:34Z"
    phase: Overdue
    transitionTime: "2027-01-05T04:09:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-05T04:09:33Z"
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
      time: "2027-01-05T04:09:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-05T04:09:33Z"
    name: grouping-1
    namespace: released
    uid: e86c9c90-774f-4c02-8090-1c8ea789fac0
  spec:
    dueTime: "2027-01-05T04:08:34Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-1
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: due at 2027-01-05T04:08:34Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: at least one notification is not finished
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    notifications:
    - idempotencyKey: work-item:e86c9c90-774f-4c02-8090-1c8ea789fac0:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-1-overdue-1-4810bd39
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-05T04:09:33Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-05T04:09:33Z"
    overdueTime: "2027-01-05T04:08:34Z"
    phase: Overdue
    transitionTime: "2027-01-05T04:09:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-05T04:09:33Z"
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
      time: "2027-01-05T04:09:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-05T04:09:33Z"
    name: grouping-2
    namespace: released
    uid: 59830059-eac6-4647-b167-2e12f37822a3
  spec:
    dueTime: "2027-01-05T04:08:34Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-2
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: due at 2027-01-05T04:08:34Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: at least one notification is not finished
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    notifications:
    - idempotencyKey: work-item:59830059-eac6-4647-b167-2e12f37822a3:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-2-overdue-1-a4485b27
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-05T04:09:33Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-05T04:09:33Z"
    overdueTime: "2027-01-05T04:08:34Z"
    phase: Overdue
    transitionTime: "2027-01-05T04:09:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-05T04:09:33Z"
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
      time: "2027-01-05T04:09:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-05T04:09:33Z"
    name: grouping-3
    namespace: released
    uid: 6d9d3f2f-d705-4bd1-964a-3472becf9674
  spec:
    dueTime: "2027-01-05T04:08:34Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-3
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: due at 2027-01-05T04:08:34Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: at least one notification is not finished
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    notifications:
    - idempotencyKey: work-item:6d9d3f2f-d705-4bd1-964a-3472becf9674:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-3-overdue-1-a02ed59b
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-05T04:09:33Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-05T04:09:33Z"
    overdueTime: "2027-01-05T04:08:34Z"
    phase: Overdue
    transitionTime: "2027-01-05T04:09:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-05T04:09:33Z"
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
      time: "2027-01-05T04:09:33Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-05T04:09:33Z"
    name: grouping-4
    namespace: released
    uid: 7ee29ced-96f1-4851-9ff4-c94676d88360
  spec:
    dueTime: "2027-01-05T04:08:34Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do grouping-4
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: due at 2027-01-05T04:08:34Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: at least one notification is not finished
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Notified
    notifications:
    - idempotencyKey: work-item:7ee29ced-96f1-4851-9ff4-c94676d88360:status:Overdue:1:grouping
      occurrence: 1
      outboxName: grouping-4-overdue-1-f7426a27
      phase: Recorded
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-05T04:09:33Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-05T04:09:33Z"
    overdueTime: "2027-01-05T04:08:34Z"
    phase: Overdue
    transitionTime: "2027-01-05T04:09:33Z"
