- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-01T11:46:47Z"
    generation: 1
    name: digest-pending
    namespace: released
    uid: 29d3c8a0-c741-4913-9bd2-df2b535b43a7
  spec:
    digest:
      within: 7d
    schedule: 47 11 1 1 *
    template:
      spec:
        notify:
        - providerName: suspended
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:47Z"
      message: the next items will be created at 2028-01-01T11:47:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2027-01-01T11:47:00Z"
    nextDueTime: "2028-01-01T11:47:00Z"
    observedGeneration: 1
    observedSchedule: 47 11 1 1 * UTC
    openItems: 1
    startTime: "2027-01-01T11:46:47Z"
    upcomingDueTime: "2028-01-01T11:47:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-01T11:46:47Z"
    generation: 1
    name: digest-sent
    namespace: released
    uid: 46872e1e-14c8-4c35-b94e-84acde43e4b5
  spec:
    digest:
      within: 7d
    schedule: 47 11 1 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:47Z"
      message: the next items will be created at 2028-01-01T11:47:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2027-01-01T11:47:00Z"
    nextDueTime: "2028-01-01T11:47:00Z"
    observedGeneration: 1
    observedSchedule: 47 11 1 1 * UTC
    startTime: "2027-01-01T11:46:47Z"
    upcomingDueTime: "2028-01-01T11:47:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    generation: 1
    name: interval
    namespace: released
    uid: f14d9385-e7fa-4366-a005-097fd10cfef8
  spec:
    recurrence:
      every: 90d
      start: 2027-01-04T09:00
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the schedule uses spec.recurrence or a cron extension, so it stalls
        after a rollback to an operator that lacks them
      observedGeneration: 1
      reason: ExtendedSyntax
      status: "True"
      type: ExtendedSyntax
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the next items will be created at 2027-01-04T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2027-01-04T09:00:00Z"
    observedGeneration: 1
    observedRecurrence:
      every: 90d
      start: 2027-01-04T09:00
    observedSchedule: every 90d from 2027-01-04T09:00 UTC
    startTime: "2027-01-01T11:46:42Z"
    upcomingDueTime: "2027-01-04T09:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    generation: 1
    name: invalid
    namespace: released
    uid: e20a0582-213c-45db-8ce5-5724021f3e31
  spec:
    schedule: 0 9 4 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
    timeZone: Europe/Nowhere
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: 'timeZone "Europe/Nowhere" is unknown: use an IANA name such as Europe/Berlin
        or UTC'
      observedGeneration: 1
      reason: ScheduleInvalid
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: 'timeZone "Europe/Nowhere" is unknown: use an IANA name such as Europe/Berlin
        or UTC'
      observedGeneration: 1
      reason: ScheduleInvalid
      status: "True"
      type: Stalled
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-01T11:43:48Z"
    generation: 1
    name: missed
    namespace: released
    uid: bdf693be-592d-45d6-95a8-a298ba6778eb
  spec:
    schedule: 44,45 11 1 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: the next items will be created at 2028-01-01T11:44:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: No items were created for 2027-01-01T11:44:00Z because the operator
        was down or the items were rejected. Items are created only for the most recent
        missed due time
      observedGeneration: 1
      reason: MissedTimes
      status: "True"
      type: MissedTimes
    lastDueTime: "2027-01-01T11:45:00Z"
    nextDueTime: "2028-01-01T11:44:00Z"
    observedGeneration: 1
    observedSchedule: 44,45 11 1 1 * UTC
    openItems: 1
    startTime: "2027-01-01T11:43:48Z"
    upcomingDueTime: "2028-01-01T11:44:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    generation: 1
    name: run-early
    namespace: released
    uid: 305fdb0a-c42e-405e-aa65-9626fe78e84c
  spec:
    schedule: 0 9 4 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the next items will be created at 2027-01-04T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2027-01-04T09:00:00Z"
    observedGeneration: 1
    observedSchedule: 0 9 4 1 * UTC
    openItems: 1
    startTime: "2027-01-01T11:46:42Z"
    upcomingDueTime: "2027-01-04T09:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    generation: 1
    name: started
    namespace: released
    uid: f6385a35-1d49-4074-8a15-83db837b4753
  spec:
    each:
    - assignee: ada
      name: open
    - name: completed
    - name: deleted
    keepFinished: 52w
    schedule: 0 9 4 1 *
    template:
      spec:
        notify:
        - providerName: plain
        reminders:
        - before: 7d
        title: Review access
    timeZone: Europe/Berlin
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the next items will be created at 2027-12-28T08:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2027-01-04T08:00:00Z"
    nextDueTime: "2028-01-04T08:00:00Z"
    observedGeneration: 1
    observedSchedule: 0 9 4 1 * Europe/Berlin
    openItems: 1
    startTime: "2027-01-01T11:46:42Z"
    upcomingDueTime: "2027-01-04T08:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    generation: 1
    name: suspended
    namespace: released
    uid: 053df6af-dca5-410b-a6f2-4fc9e4d09dfe
  spec:
    schedule: 0 9 4 1 *
    suspend: true
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: 'spec.suspend is set: no items are created, and due times that pass
        during the suspension are skipped'
      observedGeneration: 1
      reason: Suspended
      status: "True"
      type: Ready
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    generation: 1
    name: waiting
    namespace: released
    uid: 4deaf807-9c70-4002-8806-943671fa8269
  spec:
    schedule: 0 9 4 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the next items will be created at 2027-01-04T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2027-01-04T09:00:00Z"
    observedGeneration: 1
    observedSchedule: 0 9 4 1 * UTC
    startTime: "2027-01-01T11:46:42Z"
    upcomingDueTime: "2027-01-04T09:00:00Z"
