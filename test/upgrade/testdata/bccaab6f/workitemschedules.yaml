- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-09T17:33:26Z"
    generation: 1
    name: digest-pending
    namespace: released
    uid: da6658e6-e789-4f32-b781-419eb0a60f1f
  spec:
    digest:
      within: 7d
    schedule: 34 17 9 1 *
    template:
      spec:
        notify:
        - providerName: suspended
        title: Review digest-pending
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:26Z"
      message: the next items will be created at 2028-01-09T17:34:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2027-01-09T17:34:00Z"
    nextDueTime: "2028-01-09T17:34:00Z"
    observedEntries:
    - ""
    observedGeneration: 1
    observedSchedule: 34 17 9 1 * UTC
    openItems: 1
    startTime: "2027-01-09T17:33:26Z"
    upcomingDueTime: "2028-01-09T17:34:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-09T17:33:26Z"
    generation: 1
    name: digest-sent
    namespace: released
    uid: fa8a5e36-e431-4d4d-b3ca-6255174e02f4
  spec:
    digest:
      within: 7d
    schedule: 34 17 9 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review digest-sent
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:26Z"
      message: the next items will be created at 2028-01-09T17:34:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2027-01-09T17:34:00Z"
    nextDueTime: "2028-01-09T17:34:00Z"
    observedEntries:
    - ""
    observedGeneration: 1
    observedSchedule: 34 17 9 1 * UTC
    startTime: "2027-01-09T17:33:26Z"
    upcomingDueTime: "2028-01-09T17:34:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 1
    name: interval
    namespace: released
    uid: ce0c9366-c812-4fc7-ac75-8e9239593d2d
  spec:
    recurrence:
      every: 90d
      start: 2027-01-12T09:00
    template:
      spec:
        notify:
        - providerName: plain
        title: Review interval
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the next items will be created at 2027-01-12T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2027-01-12T09:00:00Z"
    observedEntries:
    - ""
    observedGeneration: 1
    observedRecurrence:
      every: 90d
      start: 2027-01-12T09:00
    observedSchedule: every 90d from 2027-01-12T09:00 UTC
    startTime: "2027-01-09T17:33:21Z"
    upcomingDueTime: "2027-01-12T09:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 2
    name: invalid
    namespace: released
    uid: 624cf51a-d4e6-4c5b-8ac2-5f78bbef06a4
  spec:
    schedule: 0 25 * * *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review invalid
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: 'schedule has the invalid value "25" for the hour: use 0 to 23; * matches
        any value, 1,4 is a list, 1-5 is a range and */2 is a step'
      observedGeneration: 2
      reason: ScheduleInvalid
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: 'schedule has the invalid value "25" for the hour: use 0 to 23; * matches
        any value, 1,4 is a list, 1-5 is a range and */2 is a step'
      observedGeneration: 2
      reason: ScheduleInvalid
      status: "True"
      type: Stalled
    interruptionTime: "2027-01-09T17:33:21Z"
    observedEntries:
    - ""
    observedGeneration: 2
    observedSchedule: 0 9 12 1 * UTC
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-09T17:30:46Z"
    generation: 1
    name: missed
    namespace: released
    uid: b596c848-b0d4-4979-a987-e0b6cdb3fccb
  spec:
    schedule: 31,32 17 9 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review missed
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the next items will be created at 2028-01-09T17:31:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: No items were created for 2027-01-09T17:31:00Z because the operator
        was down, the schedule was invalid or the items were rejected. Items are created
        only for the most recent missed due time
      observedGeneration: 1
      reason: MissedTimes
      status: "True"
      type: MissedTimes
    lastDueTime: "2027-01-09T17:32:00Z"
    nextDueTime: "2028-01-09T17:31:00Z"
    observedEntries:
    - ""
    observedGeneration: 1
    observedSchedule: 31,32 17 9 1 * UTC
    openItems: 1
    startTime: "2027-01-09T17:30:46Z"
    upcomingDueTime: "2028-01-09T17:31:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-09T17:33:25Z"
    generation: 1
    name: renamed
    namespace: released
    uid: f7554e4e-81f2-4017-83ca-916c581a89cb
  spec:
    schedule: 0 9 14 1 *
    template:
      spec:
        notify:
        - providerName: plain
        reminders:
        - before: 7d
        title: Audit
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:25Z"
      message: the next items will be created at 2028-01-07T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2027-01-14T09:00:00Z"
    nextDueTime: "2028-01-14T09:00:00Z"
    observedEntries:
    - ""
    observedGeneration: 1
    observedSchedule: 0 9 14 1 * UTC
    openItems: 1
    startTime: "2027-01-09T17:33:25Z"
    upcomingDueTime: "2027-01-14T09:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 1
    name: run-early
    namespace: released
    uid: 05d25cc6-1fd5-49f5-be9d-d2c5c7ec47ef
  spec:
    schedule: 0 9 12 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review run-early
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the next items will be created at 2027-01-12T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2027-01-12T09:00:00Z"
    observedEntries:
    - ""
    observedGeneration: 1
    observedSchedule: 0 9 12 1 * UTC
    openItems: 1
    startTime: "2027-01-09T17:33:21Z"
    upcomingDueTime: "2027-01-12T09:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 1
    name: started
    namespace: released
    uid: 5ad64b05-7489-49ff-a067-e9a338ad565a
  spec:
    each:
    - assignee: ada
      name: open
    - name: completed
    - name: deleted
    keepFinished: 52w
    schedule: 0 9 12 1 *
    template:
      spec:
        notify:
        - providerName: plain
        reminders:
        - before: 7d
        title: Review started
    timeZone: Europe/Berlin
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the next items will be created at 2028-01-05T08:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2027-01-12T08:00:00Z"
    nextDueTime: "2028-01-12T08:00:00Z"
    observedEntries:
    - open
    - completed
    - deleted
    observedGeneration: 1
    observedSchedule: 0 9 12 1 * Europe/Berlin
    openItems: 1
    startTime: "2027-01-09T17:33:21Z"
    upcomingDueTime: "2027-01-12T08:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 1
    name: suspended
    namespace: released
    uid: 299a3f7b-9454-4184-837f-89c4977567d3
  spec:
    schedule: 0 9 12 1 *
    suspend: true
    template:
      spec:
        notify:
        - providerName: plain
        title: Review suspended
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: 'spec.suspend is set: no items are created, and due times that pass
        during the suspension are skipped'
      observedGeneration: 1
      reason: Suspended
      status: "True"
      type: Ready
    observedEntries:
    - ""
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 1
    name: waiting
    namespace: released
    uid: b5182bf8-ce33-4802-94c6-8109e61a2fe1
  spec:
    schedule: 0 9 12 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review waiting
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the next items will be created at 2027-01-12T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2027-01-12T09:00:00Z"
    observedEntries:
    - ""
    observedGeneration: 1
    observedSchedule: 0 9 12 1 * UTC
    startTime: "2027-01-09T17:33:21Z"
    upcomingDueTime: "2027-01-12T09:00:00Z"
