- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-02T06:53:27Z"
    generation: 1
    name: digest-pending
    namespace: released
    uid: 93a07b26-27ac-4393-a701-b671b786b20c
  spec:
    digest:
      within: 7d
    schedule: 54 06 2 1 *
    template:
      spec:
        notify:
        - providerName: suspended
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:27Z"
      message: the next items will be created at 2028-01-02T06:54:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2027-01-02T06:54:00Z"
    nextDueTime: "2028-01-02T06:54:00Z"
    observedGeneration: 1
    observedSchedule: 54 06 2 1 * UTC
    openItems: 1
    startTime: "2027-01-02T06:53:27Z"
    upcomingDueTime: "2028-01-02T06:54:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-02T06:53:27Z"
    generation: 1
    name: digest-sent
    namespace: released
    uid: 15c42a9a-fe54-4a81-8065-e1948a716721
  spec:
    digest:
      within: 7d
    schedule: 54 06 2 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:27Z"
      message: the next items will be created at 2028-01-02T06:54:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2027-01-02T06:54:00Z"
    nextDueTime: "2028-01-02T06:54:00Z"
    observedGeneration: 1
    observedSchedule: 54 06 2 1 * UTC
    startTime: "2027-01-02T06:53:27Z"
    upcomingDueTime: "2028-01-02T06:54:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    name: interval
    namespace: released
    uid: 03adc781-dfd4-4c2c-a72b-ec587bb66a17
  spec:
    recurrence:
      every: 90d
      start: 2027-01-05T09:00
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the schedule uses spec.recurrence or a cron extension, so it stalls
        after a rollback to an operator that lacks them
      observedGeneration: 1
      reason: ExtendedSyntax
      status: "True"
      type: ExtendedSyntax
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the next items will be created at 2027-01-05T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2027-01-05T09:00:00Z"
    observedGeneration: 1
    observedRecurrence:
      every: 90d
      start: 2027-01-05T09:00
    observedSchedule: every 90d from 2027-01-05T09:00 UTC
    startTime: "2027-01-02T06:53:22Z"
    upcomingDueTime: "2027-01-05T09:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    name: invalid
    namespace: released
    uid: b175ed17-4492-4954-8b9a-d18bb9137809
  spec:
    schedule: 0 9 5 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
    timeZone: Europe/Nowhere
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: 'timeZone "Europe/Nowhere" is unknown: use an IANA name such as Europe/Berlin
        or UTC'
      observedGeneration: 1
      reason: ScheduleInvalid
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:22Z"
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
    creationTimestamp: "2027-01-02T06:50:49Z"
    generation: 1
    name: missed
    namespace: released
    uid: 4f0d0966-900c-40ed-84df-eeb3927c7d98
  spec:
    schedule: 51,52 06 2 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: the next items will be created at 2028-01-02T06:51:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: No items were created for 2027-01-02T06:51:00Z because the operator
        was down or the items were rejected. Items are created only for the most recent
        missed due time
      observedGeneration: 1
      reason: MissedTimes
      status: "True"
      type: MissedTimes
    lastDueTime: "2027-01-02T06:52:00Z"
    nextDueTime: "2028-01-02T06:51:00Z"
    observedGeneration: 1
    observedSchedule: 51,52 06 2 1 * UTC
    openItems: 1
    startTime: "2027-01-02T06:50:49Z"
    upcomingDueTime: "2028-01-02T06:51:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    name: run-early
    namespace: released
    uid: 124ccddd-803d-4331-b4e9-bc64666a8d31
  spec:
    schedule: 0 9 5 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the next items will be created at 2027-01-05T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2027-01-05T09:00:00Z"
    observedGeneration: 1
    observedSchedule: 0 9 5 1 * UTC
    openItems: 1
    startTime: "2027-01-02T06:53:22Z"
    upcomingDueTime: "2027-01-05T09:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    name: started
    namespace: released
    uid: 7af14aae-a6b8-4ca5-9577-79859e060de6
  spec:
    each:
    - assignee: ada
      name: open
    - name: completed
    - name: deleted
    keepFinished: 52w
    schedule: 0 9 5 1 *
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
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the next items will be created at 2027-12-29T08:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2027-01-05T08:00:00Z"
    nextDueTime: "2028-01-05T08:00:00Z"
    observedGeneration: 1
    observedSchedule: 0 9 5 1 * Europe/Berlin
    openItems: 1
    startTime: "2027-01-02T06:53:22Z"
    upcomingDueTime: "2027-01-05T08:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    name: suspended
    namespace: released
    uid: c1360ea9-4cf1-48cc-9e33-219c9ee6e7a1
  spec:
    schedule: 0 9 5 1 *
    suspend: true
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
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
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    name: waiting
    namespace: released
    uid: b2421024-36a8-4dd1-8d0e-78546789ff1d
  spec:
    schedule: 0 9 5 1 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the next items will be created at 2027-01-05T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2027-01-05T09:00:00Z"
    observedGeneration: 1
    observedSchedule: 0 9 5 1 * UTC
    startTime: "2027-01-02T06:53:22Z"
    upcomingDueTime: "2027-01-05T09:00:00Z"
