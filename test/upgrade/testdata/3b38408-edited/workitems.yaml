- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-05T04:13:32Z"
    generation: 2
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
          f:state: {}
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-05T04:13:32Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-05T04:13:32Z"
    name: ahead
    namespace: released
    uid: 7644b65f-3f21-4152-818b-0f2facc4ef32
  spec:
    dueTime: "2027-01-05T03:13:33Z"
    escalations:
    - after: 12h0m0s
      notify:
      - providerName: plain
    - after: 24h0m0s
      notify:
      - providerName: plain
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do ahead
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: due at 2027-01-05T03:13:33Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    escalationLevel: 1
    history:
      deliveries:
      - dueTime: "2027-01-05T03:13:33Z"
        providerName: plain
        result: Sent
        time: "2027-01-05T04:13:32Z"
        transition: Overdue
      - dueTime: "2027-01-05T03:13:33Z"
        escalationLevel: 1
        providerName: plain
        result: Sent
        time: "2027-01-05T04:13:32Z"
        transition: Escalated
      observed:
        dueTime: "2027-01-05T03:13:33Z"
      startTime: "2027-01-05T04:13:32Z"
    notifications:
    - idempotencyKey: work-item:7644b65f-3f21-4152-818b-0f2facc4ef32:status:Overdue:1:plain
      occurrence: 1
      outboxName: ahead-overdue-1-144f25e4
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-05T04:13:32Z"
    - escalationLevel: 1
      idempotencyKey: work-item:7644b65f-3f21-4152-818b-0f2facc4ef32:status:Escalated-1:1:plain
      occurrence: 1
      outboxName: ahead-escalated-1-1-6206995a
      phase: Sent
      providerName: plain
      transition: Escalated
      transitionTime: "2027-01-05T04:13:32Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-05T04:13:32Z"
    overdueTime: "2027-01-05T03:13:33Z"
    phase: Overdue
    transitionTime: "2027-01-05T04:13:32Z"
    uid: 7644b65f-3f21-4152-818b-0f2facc4ef32
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-05T04:13:32Z"
    generation: 3
    managedFields:
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:acknowledgement: {}
          f:assignee: {}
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
      time: "2027-01-05T04:13:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-05T04:13:34Z"
    name: handover
    namespace: released
    uid: c736d20d-7496-49b4-aba0-3e8749575679
  spec:
    acknowledgement:
      by: lead
      occurrence: 1
      phase: Overdue
    assignee: bob
    dueTime: "2027-01-05T04:12:33Z"
    notify:
    - providerName: grouping
    priority: Normal
    state: Active
    title: Do handover
  status:
    assignee: bob
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: due at 2027-01-05T04:12:33Z
      observedGeneration: 3
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-05T04:13:34Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    - lastTransitionTime: "2027-01-05T04:13:34Z"
      message: acknowledged by lead
      observedGeneration: 3
      reason: Taken
      status: "True"
      type: Acknowledged
    history:
      actions:
      - assignee: bob
        dueTime: "2027-01-05T04:12:33Z"
        recordedTime: "2027-01-05T04:13:34Z"
        type: Assigned
      - by: lead
        dueTime: "2027-01-05T04:12:33Z"
        recordedTime: "2027-01-05T04:13:34Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2027-01-05T04:12:33Z"
        providerName: grouping
        result: Sent
        time: "2027-01-05T04:13:34Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-05T04:12:33Z"
        recorded:
        - sha256:5af643fd18e5b54b
      startTime: "2027-01-05T04:13:32Z"
    notifications:
    - idempotencyKey: work-item:c736d20d-7496-49b4-aba0-3e8749575679:status:Overdue:1:grouping
      occurrence: 1
      outboxName: handover-overdue-1-9762f775
      phase: Sent
      providerName: grouping
      transition: Overdue
      transitionTime: "2027-01-05T04:13:32Z"
    - cause: Reassigned
      idempotencyKey: work-item:c736d20d-7496-49b4-aba0-3e8749575679:status:Repeated-1:1:grouping
      occurrence: 1
      outboxName: handover-repeated-1-1-418478d9
      phase: Superseded
      providerName: grouping
      reason: Lapsed
      transition: Repeated
      transitionTime: "2027-01-05T04:13:34Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-05T04:13:32Z"
    overdueTime: "2027-01-05T04:12:33Z"
    phase: Overdue
    transitionTime: "2027-01-05T04:13:32Z"
    uid: c736d20d-7496-49b4-aba0-3e8749575679
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    generation: 2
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
          f:state: {}
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-05T04:13:32Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-05T04:13:32Z"
    name: inserted
    namespace: released
    uid: 70088c8d-e799-4acf-852a-651413ed1dab
  spec:
    dueTime: "2027-01-05T03:13:32Z"
    escalations:
    - after: 0s
      notify:
      - providerName: accepting
    - after: 1m0s
      notify:
      - providerName: plain
    - after: 24h0m0s
      notify:
      - providerName: plain
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do inserted
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: due at 2027-01-05T03:13:32Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    escalationLevel: 2
    history:
      deliveries:
      - dueTime: "2027-01-05T03:13:32Z"
        providerName: plain
        result: Sent
        time: "2027-01-05T04:13:31Z"
        transition: Overdue
      - dueTime: "2027-01-05T03:13:32Z"
        escalationLevel: 1
        providerName: plain
        result: Sent
        time: "2027-01-05T04:13:31Z"
        transition: Escalated
      - dueTime: "2027-01-05T03:13:32Z"
        escalationLevel: 1
        providerName: accepting
        result: Sent
        time: "2027-01-05T04:13:32Z"
        transition: Escalated
      observed:
        dueTime: "2027-01-05T03:13:32Z"
      startTime: "2027-01-05T04:13:31Z"
    notifications:
    - idempotencyKey: work-item:70088c8d-e799-4acf-852a-651413ed1dab:status:Overdue:1:plain
      occurrence: 1
      outboxName: inserted-overdue-1-c7092fad
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-05T04:13:31Z"
    - escalationLevel: 1
      idempotencyKey: work-item:70088c8d-e799-4acf-852a-651413ed1dab:status:Escalated-1:1:plain
      occurrence: 1
      outboxName: inserted-escalated-1-1-059c4b34
      phase: Sent
      providerName: plain
      transition: Escalated
      transitionTime: "2027-01-05T04:13:31Z"
    - escalationLevel: 1
      idempotencyKey: work-item:70088c8d-e799-4acf-852a-651413ed1dab:status:Escalated-1:1:accepting
      occurrence: 1
      outboxName: inserted-escalated-1-1-3a1e8901
      phase: Sent
      providerName: accepting
      transition: Escalated
      transitionTime: "2027-01-05T04:13:32Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-05T04:13:31Z"
    overdueTime: "2027-01-05T03:13:32Z"
    phase: Overdue
    transitionTime: "2027-01-05T04:13:32Z"
    uid: 70088c8d-e799-4acf-852a-651413ed1dab
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-05T04:13:34Z"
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
          f:reminders: {}
          f:state: {}
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-05T04:13:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-05T04:13:35Z"
    name: moved
    namespace: released
    uid: ca1c30de-b995-4e74-876a-c9d0a209b679
  spec:
    dueTime: "2027-01-05T13:13:35Z"
    notify:
    - providerName: pager
    priority: Normal
    reminders:
    - before: 1d
    state: Active
    title: Do moved
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:34Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T04:13:34Z"
      message: due at 2027-01-05T13:13:35Z
      observedGeneration: 2
      reason: NotDue
      status: "False"
      type: Overdue
    - lastTransitionTime: "2027-01-05T04:13:34Z"
      message: no notification is due yet
      observedGeneration: 2
      reason: Pending
      status: "False"
      type: Notified
    history:
      actions:
      - dueTime: "2027-01-05T14:13:35Z"
        newDueTime: "2027-01-05T13:13:35Z"
        recordedTime: "2027-01-05T04:13:34Z"
        type: Rescheduled
      deliveries:
      - dueTime: "2027-01-05T14:13:35Z"
        providerName: pager
        result: Sent
        time: "2027-01-05T04:13:34Z"
        transition: Reminder
      observed:
        dueTime: "2027-01-05T13:13:35Z"
      startTime: "2027-01-05T04:13:34Z"
    notifications:
    - idempotencyKey: work-item:ca1c30de-b995-4e74-876a-c9d0a209b679:status:Reminder-86400-1799158415:1:pager
      incidentKey: work-item:ca1c30de-b995-4e74-876a-c9d0a209b679:status:Reminder-86400-1799158415:1:pager
      occurrence: 1
      outboxName: moved-reminder-86400-1799158415-1-2a874f9f
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Reminder
      transitionTime: "2027-01-05T04:13:34Z"
    - cleared:
        outboxName: moved-reminder-86400-1799158415-1-2a874f9f
        reason: Rescheduled
      idempotencyKey: work-item:ca1c30de-b995-4e74-876a-c9d0a209b679:status:Cleared-1:1:pager
      occurrence: 1
      outboxName: moved-cleared-1-1-b7d80f86
      phase: Sent
      providerName: pager
      transition: Cleared
      transitionTime: "2027-01-05T04:13:34Z"
    observedGeneration: 2
    phase: Open
    reminderDueTime: "2027-01-05T13:13:35Z"
    reminderPreviousDueTime: "2027-01-05T14:13:35Z"
    reminderStartTime: "2027-01-05T04:13:34Z"
    transitionTime: "2027-01-05T04:13:34Z"
    uid: ca1c30de-b995-4e74-876a-c9d0a209b679
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    generation: 2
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
          f:state: {}
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-05T04:13:32Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-05T04:13:32Z"
    name: postponed
    namespace: released
    uid: ddd6f537-bd2b-4315-97a2-6f05567637bf
  spec:
    dueTime: "2027-01-05T03:13:32Z"
    escalations:
    - after: 1h0m0s
      notify:
      - providerName: plain
    - after: 24h0m0s
      notify:
      - providerName: plain
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do postponed
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: due at 2027-01-05T03:13:32Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    escalationLevel: 1
    history:
      deliveries:
      - dueTime: "2027-01-05T03:13:32Z"
        providerName: plain
        result: Sent
        time: "2027-01-05T04:13:31Z"
        transition: Overdue
      - dueTime: "2027-01-05T03:13:32Z"
        escalationLevel: 1
        providerName: plain
        result: Sent
        time: "2027-01-05T04:13:32Z"
        transition: Escalated
      observed:
        dueTime: "2027-01-05T03:13:32Z"
      startTime: "2027-01-05T04:13:31Z"
    notifications:
    - idempotencyKey: work-item:ddd6f537-bd2b-4315-97a2-6f05567637bf:status:Overdue:1:plain
      occurrence: 1
      outboxName: postponed-overdue-1-8436291c
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-05T04:13:31Z"
    - escalationLevel: 1
      idempotencyKey: work-item:ddd6f537-bd2b-4315-97a2-6f05567637bf:status:Escalated-1:1:plain
      occurrence: 1
      outboxName: postponed-escalated-1-1-89bd0f89
      phase: Sent
      providerName: plain
      transition: Escalated
      transitionTime: "2027-01-05T04:13:31Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-05T04:13:31Z"
    overdueTime: "2027-01-05T03:13:32Z"
    phase: Overdue
    transitionTime: "2027-01-05T04:13:31Z"
    uid: ddd6f537-bd2b-4315-97a2-6f05567637bf
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-05T04:13:33Z"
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
            k:{"providerName":"pager"}:
              .: {}
              f:providerName: {}
          f:priority: {}
          f:state: {}
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-05T04:13:34Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-05T04:13:34Z"
    name: released
    namespace: released
    uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
  spec:
    dueTime: "2027-01-05T04:12:33Z"
    escalations:
    - after: 0s
      notify:
      - providerName: plain
    notify:
    - providerName: pager
    priority: Normal
    state: Active
    title: Do released
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:33Z"
      message: the status is up to date with the spec
      observedGeneration: 3
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T04:13:33Z"
      message: due at 2027-01-05T04:12:33Z
      observedGeneration: 3
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-05T04:13:34Z"
      message: all notifications were sent
      observedGeneration: 3
      reason: AllSent
      status: "True"
      type: Notified
    escalationLevel: 1
    history:
      actions:
      - by: lead
        dueTime: "2027-01-05T04:12:33Z"
        recordedTime: "2027-01-05T04:13:34Z"
        type: Acknowledged
      deliveries:
      - dueTime: "2027-01-05T04:12:33Z"
        providerName: pager
        result: Sent
        time: "2027-01-05T04:13:33Z"
        transition: Overdue
      - dueTime: "2027-01-05T04:12:33Z"
        escalationLevel: 1
        providerName: plain
        result: Sent
        time: "2027-01-05T04:13:33Z"
        transition: Escalated
      - dueTime: "2027-01-05T04:12:33Z"
        providerName: plain
        result: Sent
        time: "2027-01-05T04:13:34Z"
        transition: Repeated
      observed:
        dueTime: "2027-01-05T04:12:33Z"
      startTime: "2027-01-05T04:13:33Z"
    notifications:
    - idempotencyKey: work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Overdue:1:pager
      incidentKey: work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Overdue:1:pager
      occurrence: 1
      outboxName: released-overdue-1-1732092e
      phase: Sent
      providerName: pager
      receipt: 0dd9bc7568e2c142
      transition: Overdue
      transitionTime: "2027-01-05T04:13:33Z"
    - escalationLevel: 1
      idempotencyKey: work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Escalated-1:1:plain
      occurrence: 1
      outboxName: released-escalated-1-1-8513896f
      phase: Sent
      providerName: plain
      transition: Escalated
      transitionTime: "2027-01-05T04:13:33Z"
    - acknowledges: released-overdue-1-1732092e
      idempotencyKey: work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Acknowledged-1:1:pager
      occurrence: 1
      outboxName: released-acknowledged-1-1-bf8720a6
      phase: Sent
      providerName: pager
      transition: Acknowledged
      transitionTime: "2027-01-05T04:13:34Z"
    - cause: AcknowledgementEnded
      idempotencyKey: work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Repeated-1:1:plain
      occurrence: 1
      outboxName: released-repeated-1-1-c2e80b4e
      phase: Sent
      providerName: plain
      transition: Repeated
      transitionTime: "2027-01-05T04:13:34Z"
    notifyOccurrence: 1
    observedGeneration: 3
    occurrence: 1
    occurrenceTime: "2027-01-05T04:13:33Z"
    overdueTime: "2027-01-05T04:12:33Z"
    phase: Overdue
    repeatTime: "2027-01-05T04:13:34Z"
    transitionTime: "2027-01-05T04:13:33Z"
    uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    generation: 2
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
          f:state: {}
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-05T04:13:32Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-05T04:13:32Z"
    name: removed
    namespace: released
    uid: 3d1c45bf-74a5-4ba5-b464-7f59d770586b
  spec:
    dueTime: "2027-01-05T03:13:31Z"
    escalations:
    - after: 24h0m0s
      notify:
      - providerName: plain
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do removed
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: the status is up to date with the spec
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: due at 2027-01-05T03:13:31Z
      observedGeneration: 2
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: all notifications were sent
      observedGeneration: 2
      reason: AllSent
      status: "True"
      type: Notified
    escalationLevel: 1
    history:
      deliveries:
      - dueTime: "2027-01-05T03:13:31Z"
        providerName: plain
        result: Sent
        time: "2027-01-05T04:13:31Z"
        transition: Overdue
      - dueTime: "2027-01-05T03:13:31Z"
        escalationLevel: 1
        providerName: plain
        result: Sent
        time: "2027-01-05T04:13:31Z"
        transition: Escalated
      observed:
        dueTime: "2027-01-05T03:13:31Z"
      startTime: "2027-01-05T04:13:31Z"
    notifications:
    - idempotencyKey: work-item:3d1c45bf-74a5-4ba5-b464-7f59d770586b:status:Overdue:1:plain
      occurrence: 1
      outboxName: removed-overdue-1-4571735a
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-05T04:13:31Z"
    - escalationLevel: 1
      idempotencyKey: work-item:3d1c45bf-74a5-4ba5-b464-7f59d770586b:status:Escalated-1:1:plain
      occurrence: 1
      outboxName: removed-escalated-1-1-7eca5670
      phase: Sent
      providerName: plain
      transition: Escalated
      transitionTime: "2027-01-05T04:13:31Z"
    notifyOccurrence: 1
    observedGeneration: 2
    occurrence: 1
    occurrenceTime: "2027-01-05T04:13:31Z"
    overdueTime: "2027-01-05T03:13:31Z"
    phase: Overdue
    transitionTime: "2027-01-05T04:13:31Z"
    uid: 3d1c45bf-74a5-4ba5-b464-7f59d770586b
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItem
  metadata:
    creationTimestamp: "2027-01-05T04:13:32Z"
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
          f:state: {}
          f:title: {}
      manager: upgrade.test
      operation: Update
      time: "2027-01-05T04:13:32Z"
    - apiVersion: workitem.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status: {}
      manager: workitem-operator
      operation: Update
      subresource: status
      time: "2027-01-05T04:13:32Z"
    name: timer
    namespace: released
    uid: f5f48830-5780-45e3-9737-69fe2480bc3e
  spec:
    dueTime: "2027-01-05T04:13:32Z"
    notify:
    - providerName: plain
    priority: Normal
    state: Active
    title: Do timer
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: the status is up to date with the spec
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: due at 2027-01-05T04:13:32Z
      observedGeneration: 1
      reason: DuePassed
      status: "True"
      type: Overdue
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: all notifications were sent
      observedGeneration: 1
      reason: AllSent
      status: "True"
      type: Notified
    history:
      deliveries:
      - dueTime: "2027-01-05T04:13:32Z"
        providerName: plain
        result: Sent
        time: "2027-01-05T04:13:32Z"
        transition: Overdue
      observed:
        dueTime: "2027-01-05T04:13:32Z"
      startTime: "2027-01-05T04:13:32Z"
    notifications:
    - idempotencyKey: work-item:f5f48830-5780-45e3-9737-69fe2480bc3e:status:Overdue:1:plain
      occurrence: 1
      outboxName: timer-overdue-1-77471920
      phase: Sent
      providerName: plain
      transition: Overdue
      transitionTime: "2027-01-05T04:13:32Z"
    notifyOccurrence: 1
    observedGeneration: 1
    occurrence: 1
    occurrenceTime: "2027-01-05T04:13:32Z"
    overdueTime: "2027-01-05T04:13:32Z"
    phase: Overdue
    transitionTime: "2027-01-05T04:13:32Z"
    uid: f5f48830-5780-45e3-9737-69fe2480bc3e
