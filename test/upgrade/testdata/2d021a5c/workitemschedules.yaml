- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-31T07:16:00Z"
    generation: 1
    name: digest-pending
    namespace: released
    uid: ad2947a8-9903-4f18-aeb1-69137a8d545f
  spec:
    digest:
      within: 7d
    schedule: 17 07 31 12 *
    template:
      spec:
        notify:
        - providerName: suspended
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:16:00Z"
      message: the next items will be created at 2027-12-31T07:17:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2026-12-31T07:17:00Z"
    nextDueTime: "2027-12-31T07:17:00Z"
    observedGeneration: 1
    observedSchedule: 17 07 31 12 * UTC
    openItems: 1
    startTime: "2026-12-31T07:16:00Z"
    upcomingDueTime: "2027-12-31T07:17:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-31T07:16:00Z"
    generation: 1
    name: digest-sent
    namespace: released
    uid: 9311dfce-d9a5-4997-b4b5-a8850776bcfa
  spec:
    digest:
      within: 7d
    schedule: 17 07 31 12 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:16:00Z"
      message: the next items will be created at 2027-12-31T07:17:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2026-12-31T07:17:00Z"
    nextDueTime: "2027-12-31T07:17:00Z"
    observedGeneration: 1
    observedSchedule: 17 07 31 12 * UTC
    startTime: "2026-12-31T07:16:00Z"
    upcomingDueTime: "2027-12-31T07:17:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    generation: 1
    name: interval
    namespace: released
    uid: eb6e7405-1e5b-4607-88a4-6bd79566a069
  spec:
    recurrence:
      every: 90d
      start: 2027-01-03T09:00
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the schedule uses spec.recurrence or a cron extension, so it stalls
        after a rollback to an operator that lacks them
      observedGeneration: 1
      reason: ExtendedSyntax
      status: "True"
      type: ExtendedSyntax
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the next items will be created at 2027-01-03T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2027-01-03T09:00:00Z"
    observedGeneration: 1
    observedRecurrence:
      every: 90d
      start: 2027-01-03T09:00
    observedSchedule: every 90d from 2027-01-03T09:00 UTC
    startTime: "2026-12-31T07:15:48Z"
    upcomingDueTime: "2027-01-03T09:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    generation: 1
    name: invalid
    namespace: released
    uid: 33f155a0-3fc0-41e7-b591-81864d730216
  spec:
    schedule: 0 9 3 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
    timeZone: Europe/Nowhere
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: 'timeZone "Europe/Nowhere" is unknown: use an IANA name such as Europe/Berlin
        or UTC'
      observedGeneration: 1
      reason: ScheduleInvalid
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:48Z"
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
    creationTimestamp: "2026-12-31T07:13:01Z"
    generation: 1
    name: missed
    namespace: released
    uid: 64228314-d602-41d5-a254-976e6007f2db
  spec:
    schedule: 14,15 07 31 12 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: the next items will be created at 2027-12-31T07:14:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: No items were created for 2026-12-31T07:14:00Z because the operator
        was down or the items were rejected. Items are created only for the most recent
        missed due time
      observedGeneration: 1
      reason: MissedTimes
      status: "True"
      type: MissedTimes
    lastDueTime: "2026-12-31T07:15:00Z"
    nextDueTime: "2027-12-31T07:14:00Z"
    observedGeneration: 1
    observedSchedule: 14,15 07 31 12 * UTC
    openItems: 1
    startTime: "2026-12-31T07:13:01Z"
    upcomingDueTime: "2027-12-31T07:14:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    generation: 1
    name: run-early
    namespace: released
    uid: 830e72c4-f890-422e-828c-4219db0f7cf0
  spec:
    schedule: 0 9 3 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the next items will be created at 2027-01-03T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2027-01-03T09:00:00Z"
    observedGeneration: 1
    observedSchedule: 0 9 3 1 * UTC
    openItems: 1
    startTime: "2026-12-31T07:15:48Z"
    upcomingDueTime: "2027-01-03T09:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    generation: 1
    name: started
    namespace: released
    uid: eb6bba57-cfa4-4430-9af5-35baa8de858d
  spec:
    each:
    - assignee: ada
      name: open
    - name: completed
    - name: deleted
    keepFinished: 52w
    schedule: 0 9 3 1 *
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
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the next items will be created at 2027-12-27T08:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2027-01-03T08:00:00Z"
    nextDueTime: "2028-01-03T08:00:00Z"
    observedGeneration: 1
    observedSchedule: 0 9 3 1 * Europe/Berlin
    openItems: 1
    startTime: "2026-12-31T07:15:48Z"
    upcomingDueTime: "2027-01-03T08:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    generation: 1
    name: suspended
    namespace: released
    uid: 8051490c-39f9-478a-b050-3cac5803e111
  spec:
    schedule: 0 9 3 1 *
    suspend: true
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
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
    creationTimestamp: "2026-12-31T07:15:48Z"
    generation: 1
    name: waiting
    namespace: released
    uid: de6a5a83-9151-4a4f-b034-91e8ab3c4c10
  spec:
    schedule: 0 9 3 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the next items will be created at 2027-01-03T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2027-01-03T09:00:00Z"
    observedGeneration: 1
    observedSchedule: 0 9 3 1 * UTC
    startTime: "2026-12-31T07:15:48Z"
    upcomingDueTime: "2027-01-03T09:00:00Z"
