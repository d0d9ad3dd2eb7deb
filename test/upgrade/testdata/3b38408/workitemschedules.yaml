- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-27T12:16:45Z"
    generation: 1
    name: digest-pending
    namespace: released
    uid: a5ff525e-eb19-4195-a66c-cd5a8b8ec97d
  spec:
    digest:
      within: 7d
    schedule: 17 12 27 12 *
    template:
      spec:
        notify:
        - providerName: suspended
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:45Z"
      message: the next items will be created at 2027-12-27T12:17:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2026-12-27T12:17:00Z"
    nextDueTime: "2027-12-27T12:17:00Z"
    observedGeneration: 1
    observedSchedule: 17 12 27 12 * UTC
    openItems: 1
    startTime: "2026-12-27T12:16:45Z"
    upcomingDueTime: "2027-12-27T12:17:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-27T12:16:45Z"
    generation: 1
    name: digest-sent
    namespace: released
    uid: 8b99bb0e-8f59-4b06-a7ae-7599d01d0734
  spec:
    digest:
      within: 7d
    schedule: 17 12 27 12 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:45Z"
      message: the next items will be created at 2027-12-27T12:17:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2026-12-27T12:17:00Z"
    nextDueTime: "2027-12-27T12:17:00Z"
    observedGeneration: 1
    observedSchedule: 17 12 27 12 * UTC
    startTime: "2026-12-27T12:16:45Z"
    upcomingDueTime: "2027-12-27T12:17:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    name: interval
    namespace: released
    uid: 454ab320-4f9e-4c79-b138-344c3cdb6638
  spec:
    recurrence:
      every: 90d
      start: 2026-12-30T09:00
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the schedule uses spec.recurrence or a cron extension, so it stalls
        after a rollback to an operator that lacks them
      observedGeneration: 1
      reason: ExtendedSyntax
      status: "True"
      type: ExtendedSyntax
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the next items will be created at 2026-12-30T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2026-12-30T09:00:00Z"
    observedGeneration: 1
    observedRecurrence:
      every: 90d
      start: 2026-12-30T09:00
    observedSchedule: every 90d from 2026-12-30T09:00 UTC
    startTime: "2026-12-27T12:16:31Z"
    upcomingDueTime: "2026-12-30T09:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    name: invalid
    namespace: released
    uid: a9971f78-3a9e-40c5-877d-a941e8981368
  spec:
    schedule: 0 9 30 12 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
    timeZone: Europe/Nowhere
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: 'timeZone "Europe/Nowhere" is unknown: use an IANA name such as Europe/Berlin
        or UTC'
      observedGeneration: 1
      reason: ScheduleInvalid
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:31Z"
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
    creationTimestamp: "2026-12-27T12:14:15Z"
    generation: 1
    name: missed
    namespace: released
    uid: d31cbeff-3010-4769-9e53-b87d13ac7525
  spec:
    schedule: 15,16 12 27 12 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: the next items will be created at 2027-12-27T12:15:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: No items were created for 2026-12-27T12:15:00Z because the operator
        was down or the items were rejected. Items are created only for the most recent
        missed due time
      observedGeneration: 1
      reason: MissedTimes
      status: "True"
      type: MissedTimes
    lastDueTime: "2026-12-27T12:16:00Z"
    nextDueTime: "2027-12-27T12:15:00Z"
    observedGeneration: 1
    observedSchedule: 15,16 12 27 12 * UTC
    openItems: 1
    startTime: "2026-12-27T12:14:15Z"
    upcomingDueTime: "2027-12-27T12:15:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    name: run-early
    namespace: released
    uid: 6884b02c-de53-4369-88d1-889666e84b3d
  spec:
    schedule: 0 9 30 12 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the next items will be created at 2026-12-30T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2026-12-30T09:00:00Z"
    observedGeneration: 1
    observedSchedule: 0 9 30 12 * UTC
    openItems: 1
    startTime: "2026-12-27T12:16:31Z"
    upcomingDueTime: "2026-12-30T09:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    name: started
    namespace: released
    uid: a8b5dd9e-1ad0-4c81-854d-ae45138d157f
  spec:
    each:
    - assignee: ada
      name: open
    - name: completed
    - name: deleted
    keepFinished: 52w
    schedule: 0 9 30 12 *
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
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the next items will be created at 2027-12-23T08:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    lastDueTime: "2026-12-30T08:00:00Z"
    nextDueTime: "2027-12-30T08:00:00Z"
    observedGeneration: 1
    observedSchedule: 0 9 30 12 * Europe/Berlin
    openItems: 1
    startTime: "2026-12-27T12:16:31Z"
    upcomingDueTime: "2026-12-30T08:00:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSchedule
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    name: suspended
    namespace: released
    uid: e7a8dc96-b4e3-415f-9d2d-6c32c88610d4
  spec:
    schedule: 0 9 30 12 *
    suspend: true
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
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
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    name: waiting
    namespace: released
    uid: a81eaa04-5b04-4b7a-b13b-bb20a5eb1545
  spec:
    schedule: 0 9 30 12 *
    template:
      spec:
        notify:
        - providerName: plain
        title: Review access
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the next items will be created at 2026-12-30T09:00:00Z
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    nextDueTime: "2026-12-30T09:00:00Z"
    observedGeneration: 1
    observedSchedule: 0 9 30 12 * UTC
    startTime: "2026-12-27T12:16:31Z"
    upcomingDueTime: "2026-12-30T09:00:00Z"
