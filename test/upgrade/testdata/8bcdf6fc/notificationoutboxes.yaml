- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:58Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: baa90ac6-8574-4c75-8a48-5b3df12e8df6
    name: abandoned-overdue-1-b6cdf4df
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: abandoned
      uid: baa90ac6-8574-4c75-8a48-5b3df12e8df6
    uid: 0177b225-ff8e-433b-a20a-e426132927f2
  spec:
    idempotencyKey: work-item:baa90ac6-8574-4c75-8a48-5b3df12e8df6:status:Overdue:1:rejecting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:baa90ac6-8574-4c75-8a48-5b3df12e8df6:status:Overdue:1:rejecting","source":"/namespaces/released/workitems/abandoned","type":"dev.workitem.overdue.v1","subject":"abandoned","time":"2027-01-01T11:47:58Z","datacontenttype":"application/json","data":{"namespace":"released","name":"abandoned","uid":"baa90ac6-8574-4c75-8a48-5b3df12e8df6","title":"Do
        abandoned","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:59Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do abandoned","shortID":"b6cdf4df829e56a89fe5d976"}}'
      format: Webhook
    payloadDigest: sha256:e6b61d7556c44b6fe48b710f48192a67b81edb49e6d55cb8caf3e39420f88bfe
    providerName: rejecting
    transition: Overdue
    transitionTime: "2027-01-01T11:47:58Z"
    workItemRef:
      name: abandoned
      uid: baa90ac6-8574-4c75-8a48-5b3df12e8df6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:58Z"
      message: 'by ada: They were called.'
      observedGeneration: 1
      reason: Abandoned
      status: "False"
      type: Delivered
    decision:
      action: Abandon
      by: ada
      reason: They were called.
      time: "2027-01-01T11:48:03Z"
    finishedTime: "2027-01-01T11:48:03Z"
    firstAttemptTime: "2027-01-01T11:47:58Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:47:58Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-01T11:47:58Z"
    lastAttempt:
      finishTime: "2027-01-01T11:47:58Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-01T11:47:58Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Superseded
    retryStartTime: "2027-01-01T11:47:58Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 13d807c8-274c-49d5-83e4-9d288f3dcaba
    name: board-overdue-0be2fa60be-overdue-1-7ec90cd4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: board-overdue-0be2fa60be
      uid: 13d807c8-274c-49d5-83e4-9d288f3dcaba
    uid: 3026db8d-7fab-4880-8828-3ac7d8fa7139
  spec:
    idempotencyKey: work-item:13d807c8-274c-49d5-83e4-9d288f3dcaba:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:13d807c8-274c-49d5-83e4-9d288f3dcaba:status:Overdue:1:plain","source":"/namespaces/released/workitems/board-overdue-0be2fa60be","type":"dev.workitem.overdue.v1","subject":"board-overdue-0be2fa60be","time":"2027-01-01T11:46:22Z","datacontenttype":"application/json","data":{"namespace":"released","name":"board-overdue-0be2fa60be","uid":"13d807c8-274c-49d5-83e4-9d288f3dcaba","title":"Board
        overdue","description":"","assignee":"ada@example.com","priority":"Normal","dueTime":"2026-12-29T09:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"3
        days overdue: Board overdue","shortID":"7ec90cd49adade51e6075ab1"}}'
      format: Webhook
    payloadDigest: sha256:9ea4ff9fa3a7fadded20bdb53313cddc358715e4fa10e0c36d861da3d37bda94
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:46:22Z"
    workItemRef:
      name: board-overdue-0be2fa60be
      uid: 13d807c8-274c-49d5-83e4-9d288f3dcaba
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:22Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:22Z"
    firstAttemptTime: "2027-01-01T11:46:22Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:22Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:22Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:22Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:22Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:22Z"
    sentTime: "2027-01-01T11:46:22Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: cf9c3cb5-8342-4377-8158-b105c47d9943
    name: cancelled-overdue-1-4cb260a7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cancelled
      uid: cf9c3cb5-8342-4377-8158-b105c47d9943
    uid: 5e56d4c2-ea1e-49c3-af6c-4d794a83a683
  spec:
    idempotencyKey: work-item:cf9c3cb5-8342-4377-8158-b105c47d9943:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:cf9c3cb5-8342-4377-8158-b105c47d9943:status:Overdue:1:plain","source":"/namespaces/released/workitems/cancelled","type":"dev.workitem.overdue.v1","subject":"cancelled","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cancelled","uid":"cf9c3cb5-8342-4377-8158-b105c47d9943","title":"Do
        cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do cancelled","shortID":"4cb260a7cf01de4902b6fad8"}}'
      format: Webhook
    payloadDigest: sha256:d1bdf97ecebad92279583d70a35b1bc7ffab551e26a5289121a6986594cac9f9
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: cancelled
      uid: cf9c3cb5-8342-4377-8158-b105c47d9943
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:48Z"
    firstAttemptTime: "2027-01-01T11:45:48Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:48Z"
    sentTime: "2027-01-01T11:45:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: cf9c3cb5-8342-4377-8158-b105c47d9943
    name: cancelled-overdue-1-b78a1090
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cancelled
      uid: cf9c3cb5-8342-4377-8158-b105c47d9943
    uid: 58105473-b074-4845-9258-62254b4faa16
  spec:
    idempotencyKey: work-item:cf9c3cb5-8342-4377-8158-b105c47d9943:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:cf9c3cb5-8342-4377-8158-b105c47d9943:status:Overdue:1:accepting","source":"/namespaces/released/workitems/cancelled","type":"dev.workitem.overdue.v1","subject":"cancelled","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cancelled","uid":"cf9c3cb5-8342-4377-8158-b105c47d9943","title":"Do
        cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do cancelled","shortID":"b78a1090f415e53c7302494b"}}'
      format: Webhook
    payloadDigest: sha256:e443ecda67a915f6c4752af29751e183ff6e4548681509ef0145da60c3643235
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: cancelled
      uid: cf9c3cb5-8342-4377-8158-b105c47d9943
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:48Z"
    firstAttemptTime: "2027-01-01T11:45:48Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:48Z"
    sentTime: "2027-01-01T11:45:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: channels-pending-cleared-deletion-bfba5bb97342-1-3161b06b
    namespace: released
    uid: 58078b7c-07dc-4079-a961-5b2f68216d86
  spec:
    idempotencyKey: work-item:83d4ac35-6d22-41b8-8880-f9fcf5707abb:status:Cleared-deletion-bfba5bb97342:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:83d4ac35-6d22-41b8-8880-f9fcf5707abb:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:7bf6b1a3d0dbde53e7af522441b41bef0fef4a466826dcd984c6d44fa469d07c
    providerName: pager
    transition: Cleared
    workItemRef:
      name: channels-pending
      uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: 'dormant: resolves the incident work-item:83d4ac35-6d22-41b8-8880-f9fcf5707abb:status:Overdue:1:pager
        if the WorkItem is deleted; no action is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
    name: channels-pending-overdue-1-3785ace4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
    uid: 15de70ad-b62f-4387-8634-592e8f7c28ce
  spec:
    idempotencyKey: work-item:83d4ac35-6d22-41b8-8880-f9fcf5707abb:status:Overdue:1:teams
    occurrence: 1
    payload:
      body: '{"type":"message","summary":"Overdue: Do channels-pending","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","contentUrl":null,"content":{"$schema":"http://adaptivecards.io/schemas/adaptive-card.json","type":"AdaptiveCard","version":"1.2","fallbackText":"Overdue:
        Do channels-pending","msteams":{"width":"Full"},"body":[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Overdue:
        Do channels-pending","size":"Medium","weight":"Bolder"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Due:
        ","weight":"Bolder"},{"type":"TextRun","text":"Friday, 1 January 2027, 11:45
        UTC"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Priority:
        ","weight":"Bolder"},{"type":"TextRun","text":"Normal"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Work
        item: ","weight":"Bolder"},{"type":"TextRun","text":"released/channels-pending"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Acknowledge:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem ack channels-pending
        -n released --due 2027-01-01T11:45:40Z --for 24h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Snooze:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem snooze channels-pending
        -n released --due 2027-01-01T11:45:40Z --for 2h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Mark
        as done: ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem complete
        channels-pending -n released --due 2027-01-01T11:45:40Z","fontType":"Monospace"}]}]}}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-pending'
      format: MicrosoftTeams
    payloadDigest: sha256:6175d1bdee16816c36826655f8d2a655bbbafcdbb3c570ba596f6336dbcb0cf0
    providerName: teams
    transition: Overdue
    transitionTime: "2027-01-01T11:46:39Z"
    workItemRef:
      name: channels-pending
      uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: the NotificationProvider teams is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: the NotificationProvider teams is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:39Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
    name: channels-pending-overdue-1-bfba5bb9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
    uid: cc54decd-e36c-4e10-8f04-6a55ab3a2cb4
  spec:
    idempotencyKey: work-item:83d4ac35-6d22-41b8-8880-f9fcf5707abb:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:83d4ac35-6d22-41b8-8880-f9fcf5707abb:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do channels-pending","source":"released/channels-pending","severity":"warning","timestamp":"2027-01-01T11:46:39Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack channels-pending -n released --due 2027-01-01T11:45:40Z --for
        24h","Due":"Friday, 1 January 2027, 11:45 UTC","Mark as done":"kubectl workitem
        complete channels-pending -n released --due 2027-01-01T11:45:40Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze channels-pending -n released --due 2027-01-01T11:45:40Z --for
        2h","Work item":"released/channels-pending"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:40315f9a4fd88b37cca41a56f9be2452e40c3e052015a6a5f86b673c0436e9cf
    providerName: pager
    transition: Overdue
    transitionTime: "2027-01-01T11:46:39Z"
    workItemRef:
      name: channels-pending
      uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:39Z"
    guarantee: EffectivelyOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
    name: channels-pending-overdue-1-dfbea531
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
    uid: 52387f95-44cf-4003-a892-d9bebd2f38a0
  spec:
    idempotencyKey: work-item:83d4ac35-6d22-41b8-8880-f9fcf5707abb:status:Overdue:1:slack
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do channels-pending","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do channels-pending","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1798803940,"format":"{date_long}, {time}","fallback":"Friday,
        1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority: Normal\nWork
        item: released/channels-pending"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack channels-pending -n released --due 2027-01-01T11:45:40Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze channels-pending -n released --due 2027-01-01T11:45:40Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete channels-pending -n released --due 2027-01-01T11:45:40Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-pending'
      format: Slack
    payloadDigest: sha256:ea0d4afe2a10e498949931d59cce1408a09681025d73120b60b8478a987225b9
    providerName: slack
    transition: Overdue
    transitionTime: "2027-01-01T11:46:39Z"
    workItemRef:
      name: channels-pending
      uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: the NotificationProvider slack is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: the NotificationProvider slack is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:39Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
    name: channels-pending-overdue-1-e9bcbcbf
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
    uid: 7b4902a1-01d4-4f36-b5e1-701f162f0879
  spec:
    idempotencyKey: work-item:83d4ac35-6d22-41b8-8880-f9fcf5707abb:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do channels-pending","text":"Overdue: Do channels-pending\n\nDue:
        Friday, 1 January 2027, 11:45 UTC\nPriority: Normal\nWork item: released/channels-pending\n\nAcknowledge:\nkubectl
        workitem ack channels-pending -n released --due 2027-01-01T11:45:40Z --for
        24h\n\nSnooze:\nkubectl workitem snooze channels-pending -n released --due
        2027-01-01T11:45:40Z --for 2h\n\nMark as done:\nkubectl workitem complete
        channels-pending -n released --due 2027-01-01T11:45:40Z\n","html":"<!doctype
        html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\"
        content=\"width=device-width\">\n<meta name=\"color-scheme\" content=\"light
        dark\">\n<title>Work item</title>\n</head>\n<body style=\"margin:0\">\n<div
        style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c62828\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do channels-pending</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Friday, 1 January 2027, 11:45 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/channels-pending</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack channels-pending -n released --due 2027-01-01T11:45:40Z --for
        24h</pre>\n<p style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze channels-pending -n released --due 2027-01-01T11:45:40Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete channels-pending -n released --due 2027-01-01T11:45:40Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do channels-pending'
      format: Email
    payloadDigest: sha256:74c14d1b099c8336b1598d5f44d5307a86d6226627703d2619dfb938be2987e5
    providerName: mail
    transition: Overdue
    transitionTime: "2027-01-01T11:46:39Z"
    workItemRef:
      name: channels-pending
      uid: 83d4ac35-6d22-41b8-8880-f9fcf5707abb
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:39Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: channels-sent-cleared-deletion-3c31d827d6ec-1-5655f5ac
    namespace: released
    uid: 6a2c2557-787e-441b-a0e0-ae4812656071
  spec:
    idempotencyKey: work-item:c4956b36-6359-4811-bfce-7f77117ae6a3:status:Cleared-deletion-3c31d827d6ec:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:c4956b36-6359-4811-bfce-7f77117ae6a3:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:c870fd246f0b9c903b4d1c0f86d46b2534616285fc34aa1db8ee5aec175aba74
    providerName: pager
    transition: Cleared
    workItemRef:
      name: channels-sent
      uid: c4956b36-6359-4811-bfce-7f77117ae6a3
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:36Z"
      message: 'dormant: resolves the incident work-item:c4956b36-6359-4811-bfce-7f77117ae6a3:status:Overdue:1:pager
        if the WorkItem is deleted; no action is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
    receipt: 0dd9bc7568e2c142
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c4956b36-6359-4811-bfce-7f77117ae6a3
    name: channels-sent-overdue-1-2dcfdc50
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: c4956b36-6359-4811-bfce-7f77117ae6a3
    uid: c65534e4-3c6f-44ea-8a21-e65a30f9c963
  spec:
    idempotencyKey: work-item:c4956b36-6359-4811-bfce-7f77117ae6a3:status:Overdue:1:slack
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do channels-sent","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do channels-sent","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803937,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/channels-sent"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack channels-sent -n released --due 2027-01-01T11:45:37Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze channels-sent -n released --due 2027-01-01T11:45:37Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete channels-sent -n released --due 2027-01-01T11:45:37Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-sent'
      format: Slack
    payloadDigest: sha256:7a4981fdad93671a25a1ee74e7da474498cd815efe85af20e2337b4922926efe
    providerName: slack
    transition: Overdue
    transitionTime: "2027-01-01T11:46:36Z"
    workItemRef:
      name: channels-sent
      uid: c4956b36-6359-4811-bfce-7f77117ae6a3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:36Z"
      message: 'the receiver returned HTTP 200: ok'
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:36Z"
    firstAttemptTime: "2027-01-01T11:46:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:36Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: 'the receiver returned HTTP 200: ok'
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:36Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:36Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: 'the receiver returned HTTP 200: ok'
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:36Z"
    observedCorrectionTime: "2027-01-01T11:45:25Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:36Z"
    sentTime: "2027-01-01T11:46:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c4956b36-6359-4811-bfce-7f77117ae6a3
    name: channels-sent-overdue-1-3c31d827
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: c4956b36-6359-4811-bfce-7f77117ae6a3
    uid: 496d78ca-9170-44f5-8e7b-355773a27c6c
  spec:
    idempotencyKey: work-item:c4956b36-6359-4811-bfce-7f77117ae6a3:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:c4956b36-6359-4811-bfce-7f77117ae6a3:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do channels-sent","source":"released/channels-sent","severity":"warning","timestamp":"2027-01-01T11:46:36Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack channels-sent -n released --due 2027-01-01T11:45:37Z --for 24h","Due":"Friday,
        1 January 2027, 11:45 UTC","Mark as done":"kubectl workitem complete channels-sent
        -n released --due 2027-01-01T11:45:37Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze channels-sent -n released --due 2027-01-01T11:45:37Z --for
        2h","Work item":"released/channels-sent"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:cb9d9ed9ef2a61d15c1dfb19e7a11a166bc0154b843f08aca2ded1ac5a93debc
    providerName: pager
    transition: Overdue
    transitionTime: "2027-01-01T11:46:36Z"
    workItemRef:
      name: channels-sent
      uid: c4956b36-6359-4811-bfce-7f77117ae6a3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:37Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:37Z"
    firstAttemptTime: "2027-01-01T11:46:37Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-01T11:46:37Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:37Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:37Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:37Z"
    observedCorrectionTime: "2027-01-01T11:45:25Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-01T11:46:37Z"
    sentTime: "2027-01-01T11:46:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c4956b36-6359-4811-bfce-7f77117ae6a3
    name: channels-sent-overdue-1-78ab510a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: c4956b36-6359-4811-bfce-7f77117ae6a3
    uid: e9640e1f-6d18-41b5-b0a1-cc8c991234ea
  spec:
    idempotencyKey: work-item:c4956b36-6359-4811-bfce-7f77117ae6a3:status:Overdue:1:teams
    occurrence: 1
    payload:
      body: '{"type":"message","summary":"Overdue: Do channels-sent","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","contentUrl":null,"content":{"$schema":"http://adaptivecards.io/schemas/adaptive-card.json","type":"AdaptiveCard","version":"1.2","fallbackText":"Overdue:
        Do channels-sent","msteams":{"width":"Full"},"body":[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Overdue:
        Do channels-sent","size":"Medium","weight":"Bolder"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Due:
        ","weight":"Bolder"},{"type":"TextRun","text":"Friday, 1 January 2027, 11:45
        UTC"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Priority:
        ","weight":"Bolder"},{"type":"TextRun","text":"Normal"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Work
        item: ","weight":"Bolder"},{"type":"TextRun","text":"released/channels-sent"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Acknowledge:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem ack channels-sent
        -n released --due 2027-01-01T11:45:37Z --for 24h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Snooze:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem snooze channels-sent
        -n released --due 2027-01-01T11:45:37Z --for 2h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Mark
        as done: ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem complete
        channels-sent -n released --due 2027-01-01T11:45:37Z","fontType":"Monospace"}]}]}}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-sent'
      format: MicrosoftTeams
    payloadDigest: sha256:013dd5f8ed96f3a4c5178791ef7d02f183eaccadd7744d6e83271e4a2a3d53a8
    providerName: teams
    transition: Overdue
    transitionTime: "2027-01-01T11:46:36Z"
    workItemRef:
      name: channels-sent
      uid: c4956b36-6359-4811-bfce-7f77117ae6a3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:36Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:36Z"
    firstAttemptTime: "2027-01-01T11:46:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:36Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:36Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:36Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:36Z"
    observedCorrectionTime: "2027-01-01T11:45:25Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:36Z"
    sentTime: "2027-01-01T11:46:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:37Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c4956b36-6359-4811-bfce-7f77117ae6a3
    name: channels-sent-overdue-1-822d9625
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: c4956b36-6359-4811-bfce-7f77117ae6a3
    uid: b02adaa8-fcd8-4a4c-a40a-9265ae504d55
  spec:
    idempotencyKey: work-item:c4956b36-6359-4811-bfce-7f77117ae6a3:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do channels-sent","text":"Overdue: Do channels-sent\n\nDue:
        Friday, 1 January 2027, 11:45 UTC\nPriority: Normal\nWork item: released/channels-sent\n\nAcknowledge:\nkubectl
        workitem ack channels-sent -n released --due 2027-01-01T11:45:37Z --for 24h\n\nSnooze:\nkubectl
        workitem snooze channels-sent -n released --due 2027-01-01T11:45:37Z --for
        2h\n\nMark as done:\nkubectl workitem complete channels-sent -n released --due
        2027-01-01T11:45:37Z\n","html":"<!doctype html>\n<html lang=\"en\">\n<head>\n<meta
        charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n<meta
        name=\"color-scheme\" content=\"light dark\">\n<title>Work item</title>\n</head>\n<body
        style=\"margin:0\">\n<div style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c62828\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do channels-sent</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Friday, 1 January 2027, 11:45 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/channels-sent</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack channels-sent -n released --due 2027-01-01T11:45:37Z --for 24h</pre>\n<p
        style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze channels-sent -n released --due 2027-01-01T11:45:37Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete channels-sent -n released --due 2027-01-01T11:45:37Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do channels-sent'
      format: Email
    payloadDigest: sha256:f0fd3d6148885bb6765e5ce6fc9a007616a232804e9e783c2f94838e1b81048c
    providerName: mail
    transition: Overdue
    transitionTime: "2027-01-01T11:46:36Z"
    workItemRef:
      name: channels-sent
      uid: c4956b36-6359-4811-bfce-7f77117ae6a3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:37Z"
      message: the mail server replied 250 2.0.0 queued as 4711
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:37Z"
    firstAttemptTime: "2027-01-01T11:46:37Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:37Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:37Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:37Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:37Z"
    observedCorrectionTime: "2027-01-01T11:45:25Z"
    observedGeneration: 1
    phase: Sent
    receipt: <work-item.c4956b36-6359-4811-bfce-7f77117ae6a3.status.Overdue.1.mail@example.com>
    retryStartTime: "2027-01-01T11:46:37Z"
    sentTime: "2027-01-01T11:46:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: dbd628fb-9503-4733-92ec-3b68676df525
    name: cm-acknowledged-2027-01-01-db0a5018-overdue-1-8aab236d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-acknowledged-2027-01-01-db0a5018
      uid: dbd628fb-9503-4733-92ec-3b68676df525
    uid: ddcd367c-b6e6-440d-a4e6-a38c4c471b33
  spec:
    idempotencyKey: work-item:dbd628fb-9503-4733-92ec-3b68676df525:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:dbd628fb-9503-4733-92ec-3b68676df525:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-acknowledged-2027-01-01-db0a5018","type":"dev.workitem.overdue.v1","subject":"cm-acknowledged-2027-01-01-db0a5018","time":"2027-01-01T11:45:33Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-acknowledged-2027-01-01-db0a5018","uid":"dbd628fb-9503-4733-92ec-3b68676df525","title":"Renew
        cm-acknowledged","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:33Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-acknowledged","shortID":"8aab236d00250181771af8f4"}}'
      format: Webhook
    payloadDigest: sha256:c9529dcf466ed21769835651e39cf2e18e1f27d13b4823e080b1e7359eef1a85
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-01T11:45:33Z"
    workItemRef:
      name: cm-acknowledged-2027-01-01-db0a5018
      uid: dbd628fb-9503-4733-92ec-3b68676df525
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:33Z"
    firstAttemptTime: "2027-01-01T11:45:33Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:33Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:33Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:33Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:33Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:33Z"
    sentTime: "2027-01-01T11:45:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8ed09701-7ffa-4f6c-8dfb-f845656747be
    name: cm-cancelled-2027-01-01-402ddf52-cleared-1-1-ad574a04
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-cancelled-2027-01-01-402ddf52
      uid: 8ed09701-7ffa-4f6c-8dfb-f845656747be
    uid: 7d8f980f-8d43-4caa-aeb9-8ef95b63436b
  spec:
    idempotencyKey: work-item:8ed09701-7ffa-4f6c-8dfb-f845656747be:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8ed09701-7ffa-4f6c-8dfb-f845656747be:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-cancelled-2027-01-01-402ddf52","type":"dev.workitem.cleared.v1","subject":"cm-cancelled-2027-01-01-402ddf52","time":"2027-01-01T11:45:36Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-cancelled-2027-01-01-402ddf52","uid":"8ed09701-7ffa-4f6c-8dfb-f845656747be","title":"Renew
        cm-cancelled","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:36Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:8ed09701-7ffa-4f6c-8dfb-f845656747be:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-cancelled","shortID":"ad574a0488e6a1e736291b47","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:279a4bba2caf0f0fa181a6379a3284dc82cfb6b5d850f62fbc74f0efeda9ddda
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-01T11:45:36Z"
    workItemRef:
      name: cm-cancelled-2027-01-01-402ddf52
      uid: 8ed09701-7ffa-4f6c-8dfb-f845656747be
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:37Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:37Z"
    firstAttemptTime: "2027-01-01T11:45:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:37Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:36Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:37Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:36Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:36Z"
    sentTime: "2027-01-01T11:45:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8ed09701-7ffa-4f6c-8dfb-f845656747be
    name: cm-cancelled-2027-01-01-402ddf52-overdue-1-1056c83d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-cancelled-2027-01-01-402ddf52
      uid: 8ed09701-7ffa-4f6c-8dfb-f845656747be
    uid: 8fae7b33-591a-45c1-a067-bb8b14997343
  spec:
    idempotencyKey: work-item:8ed09701-7ffa-4f6c-8dfb-f845656747be:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8ed09701-7ffa-4f6c-8dfb-f845656747be:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-cancelled-2027-01-01-402ddf52","type":"dev.workitem.overdue.v1","subject":"cm-cancelled-2027-01-01-402ddf52","time":"2027-01-01T11:45:36Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-cancelled-2027-01-01-402ddf52","uid":"8ed09701-7ffa-4f6c-8dfb-f845656747be","title":"Renew
        cm-cancelled","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:36Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-cancelled","shortID":"1056c83db268fb535600eeed"}}'
      format: Webhook
    payloadDigest: sha256:f9b9ed74fc3232571b2e78dd40133841e1d204c88f6645e56f780f1f98781b9f
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-01T11:45:36Z"
    workItemRef:
      name: cm-cancelled-2027-01-01-402ddf52
      uid: 8ed09701-7ffa-4f6c-8dfb-f845656747be
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:36Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:36Z"
    firstAttemptTime: "2027-01-01T11:45:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:36Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:36Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:36Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:36Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:36Z"
    sentTime: "2027-01-01T11:45:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5934ecfa-218f-4aba-8d65-649e987361c0
    name: cm-completed-2027-01-01-a6ae9e39-cleared-1-1-9cb1c038
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-completed-2027-01-01-a6ae9e39
      uid: 5934ecfa-218f-4aba-8d65-649e987361c0
    uid: 9e30aea0-8cc4-42d7-8915-eb729b295cbd
  spec:
    idempotencyKey: work-item:5934ecfa-218f-4aba-8d65-649e987361c0:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:5934ecfa-218f-4aba-8d65-649e987361c0:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-completed-2027-01-01-a6ae9e39","type":"dev.workitem.cleared.v1","subject":"cm-completed-2027-01-01-a6ae9e39","time":"2027-01-01T11:45:36Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-completed-2027-01-01-a6ae9e39","uid":"5934ecfa-218f-4aba-8d65-649e987361c0","title":"Renew
        cm-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:35Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Completed","clears":["work-item:5934ecfa-218f-4aba-8d65-649e987361c0:status:Overdue:1:tracker"],"headline":"Completed:
        Renew cm-completed","completedBy":"admin","shortID":"9cb1c038990968e4c23056a9","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:4c7d91d8ab210c6bc31fb8a371bfb7e38471964b56012b62c4664e638e359c0f
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-01T11:45:36Z"
    workItemRef:
      name: cm-completed-2027-01-01-a6ae9e39
      uid: 5934ecfa-218f-4aba-8d65-649e987361c0
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:36Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:36Z"
    firstAttemptTime: "2027-01-01T11:45:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:36Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:36Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:36Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:36Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:36Z"
    sentTime: "2027-01-01T11:45:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:35Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5934ecfa-218f-4aba-8d65-649e987361c0
    name: cm-completed-2027-01-01-a6ae9e39-overdue-1-56203a3a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-completed-2027-01-01-a6ae9e39
      uid: 5934ecfa-218f-4aba-8d65-649e987361c0
    uid: 285eb3e1-ec5f-4cbb-b8c6-282cb03a599b
  spec:
    idempotencyKey: work-item:5934ecfa-218f-4aba-8d65-649e987361c0:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:5934ecfa-218f-4aba-8d65-649e987361c0:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-completed-2027-01-01-a6ae9e39","type":"dev.workitem.overdue.v1","subject":"cm-completed-2027-01-01-a6ae9e39","time":"2027-01-01T11:45:35Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-completed-2027-01-01-a6ae9e39","uid":"5934ecfa-218f-4aba-8d65-649e987361c0","title":"Renew
        cm-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:35Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-completed","shortID":"56203a3a8515e6311276dfc9"}}'
      format: Webhook
    payloadDigest: sha256:bd9327ed3f8d32519947867eabe79c1dd8d9639c8623d2a7d0ba2f38c36e0fd3
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-01T11:45:35Z"
    workItemRef:
      name: cm-completed-2027-01-01-a6ae9e39
      uid: 5934ecfa-218f-4aba-8d65-649e987361c0
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:35Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:35Z"
    firstAttemptTime: "2027-01-01T11:45:35Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:35Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:35Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:35Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:35Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:35Z"
    sentTime: "2027-01-01T11:45:35Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6
    name: cm-deleted-2027-01-01-6f5daa79-cleared-1-1-290710c4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-deleted-2027-01-01-6f5daa79
      uid: 84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6
    uid: 03a2770f-903c-4c87-9169-738606708929
  spec:
    idempotencyKey: work-item:84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-deleted-2027-01-01-6f5daa79","type":"dev.workitem.cleared.v1","subject":"cm-deleted-2027-01-01-6f5daa79","time":"2027-01-01T11:47:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-deleted-2027-01-01-6f5daa79","uid":"84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6","title":"Renew
        cm-deleted","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:41Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-deleted","shortID":"290710c4a5c077bbf2ac1866","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:ba4aebc3b50d8c297dee038263bfce0ad8d4dcf6b6255799a60cfec7ba8b0890
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-01T11:47:47Z"
    workItemRef:
      name: cm-deleted-2027-01-01-6f5daa79
      uid: 84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the NotificationProvider tracker is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the NotificationProvider tracker is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:47:47Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6
    name: cm-deleted-2027-01-01-6f5daa79-overdue-1-276b809c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-deleted-2027-01-01-6f5daa79
      uid: 84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6
    uid: ff60531f-341f-42b6-93c1-d39bbaae8bfe
  spec:
    idempotencyKey: work-item:84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-deleted-2027-01-01-6f5daa79","type":"dev.workitem.overdue.v1","subject":"cm-deleted-2027-01-01-6f5daa79","time":"2027-01-01T11:45:42Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-deleted-2027-01-01-6f5daa79","uid":"84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6","title":"Renew
        cm-deleted","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:41Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-deleted","shortID":"276b809c17baa1daccc1d62e"}}'
      format: Webhook
    payloadDigest: sha256:deb7ef4d2951c8c14538dad4ac5498e6681ac1e48032adcd25f91a6f7254e261
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-01T11:45:42Z"
    workItemRef:
      name: cm-deleted-2027-01-01-6f5daa79
      uid: 84dc6e8c-3a24-4437-b3fe-76e8b9d8eec6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:42Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:42Z"
    firstAttemptTime: "2027-01-01T11:45:42Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:42Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:42Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:42Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:42Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:42Z"
    sentTime: "2027-01-01T11:45:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:32Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 432a4379-aa1a-4bfd-b890-73424f3025be
    name: cm-earlier-template-overdue-2027-01-01-76922d8b-overdue-1-c2bb1fca
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-earlier-template-overdue-2027-01-01-76922d8b
      uid: 432a4379-aa1a-4bfd-b890-73424f3025be
    uid: 395a4f05-4501-4d87-8c1a-fbc0c39f0a34
  spec:
    idempotencyKey: work-item:432a4379-aa1a-4bfd-b890-73424f3025be:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:432a4379-aa1a-4bfd-b890-73424f3025be:status:Overdue:1:plain","source":"/namespaces/released/workitems/cm-earlier-template-overdue-2027-01-01-76922d8b","type":"dev.workitem.overdue.v1","subject":"cm-earlier-template-overdue-2027-01-01-76922d8b","time":"2027-01-01T11:45:32Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-earlier-template-overdue-2027-01-01-76922d8b","uid":"432a4379-aa1a-4bfd-b890-73424f3025be","title":"Renew
        cm-earlier-template-overdue","description":"","assignee":"ada","priority":"Normal","dueTime":"2027-01-01T10:45:32Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-earlier-template-overdue","shortID":"c2bb1fca52fc1cbc85b82fd2"}}'
      format: Webhook
    payloadDigest: sha256:4965e478cf7473fee0a12ae2d03de379c30c803c90af7c274420b0b654b3e381
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:32Z"
    workItemRef:
      name: cm-earlier-template-overdue-2027-01-01-76922d8b
      uid: 432a4379-aa1a-4bfd-b890-73424f3025be
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:32Z"
    firstAttemptTime: "2027-01-01T11:45:32Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:32Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:32Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:32Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:32Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:32Z"
    sentTime: "2027-01-01T11:45:32Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:38Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 81558ee0-8148-4128-b8a2-c41030ed1422
    name: cm-moved-2027-01-01-d5b75069-cleared-1-1-d92c3379
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-2027-01-01-d5b75069
      uid: 81558ee0-8148-4128-b8a2-c41030ed1422
    uid: 95aa8cfd-f8f8-43f5-9bd2-778560ae074c
  spec:
    idempotencyKey: work-item:81558ee0-8148-4128-b8a2-c41030ed1422:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:81558ee0-8148-4128-b8a2-c41030ed1422:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-moved-2027-01-01-d5b75069","type":"dev.workitem.cleared.v1","subject":"cm-moved-2027-01-01-d5b75069","time":"2027-01-01T11:45:38Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-2027-01-01-d5b75069","uid":"81558ee0-8148-4128-b8a2-c41030ed1422","title":"Renew
        cm-moved","description":"","assignee":"ada","priority":"High","dueTime":"2027-04-01T11:45:38Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Rescheduled","clears":["work-item:81558ee0-8148-4128-b8a2-c41030ed1422:status:Overdue:1:tracker"],"headline":"Rescheduled:
        Renew cm-moved","shortID":"d92c33796eab39f64ca72ad9","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:dc12f7f117042d4525fc31edc410e68b9ef674d35ffa81ea8db79dca6b0586fc
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-01T11:45:38Z"
    workItemRef:
      name: cm-moved-2027-01-01-d5b75069
      uid: 81558ee0-8148-4128-b8a2-c41030ed1422
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:38Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:38Z"
    firstAttemptTime: "2027-01-01T11:45:38Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:38Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:38Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:38Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:38Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:38Z"
    sentTime: "2027-01-01T11:45:38Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:37Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 81558ee0-8148-4128-b8a2-c41030ed1422
    name: cm-moved-2027-01-01-d5b75069-overdue-1-148c16d7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-2027-01-01-d5b75069
      uid: 81558ee0-8148-4128-b8a2-c41030ed1422
    uid: c5fe0a59-719d-4816-9633-1e39e6b9f340
  spec:
    idempotencyKey: work-item:81558ee0-8148-4128-b8a2-c41030ed1422:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:81558ee0-8148-4128-b8a2-c41030ed1422:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-moved-2027-01-01-d5b75069","type":"dev.workitem.overdue.v1","subject":"cm-moved-2027-01-01-d5b75069","time":"2027-01-01T11:45:37Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-2027-01-01-d5b75069","uid":"81558ee0-8148-4128-b8a2-c41030ed1422","title":"Renew
        cm-moved","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:37Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-moved","shortID":"148c16d793b20b2c264977d4"}}'
      format: Webhook
    payloadDigest: sha256:dba589d884a8095620796aa9a4e8130bf802a4ab0d839ff6cf7588255b9e9224
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-01T11:45:37Z"
    workItemRef:
      name: cm-moved-2027-01-01-d5b75069
      uid: 81558ee0-8148-4128-b8a2-c41030ed1422
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:37Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:37Z"
    firstAttemptTime: "2027-01-01T11:45:37Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:37Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:37Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:37Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:37Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:37Z"
    sentTime: "2027-01-01T11:45:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 79b38158-30ae-461a-a58f-d804a4eebe34
    name: cm-moved-completed-2027-01-01-592e2eca-cleared-1-1-04cfb63a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-completed-2027-01-01-592e2eca
      uid: 79b38158-30ae-461a-a58f-d804a4eebe34
    uid: 103239ec-aed2-4050-aa2b-925bc911c02b
  spec:
    idempotencyKey: work-item:79b38158-30ae-461a-a58f-d804a4eebe34:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:79b38158-30ae-461a-a58f-d804a4eebe34:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-moved-completed-2027-01-01-592e2eca","type":"dev.workitem.cleared.v1","subject":"cm-moved-completed-2027-01-01-592e2eca","time":"2027-01-01T11:45:38Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-completed-2027-01-01-592e2eca","uid":"79b38158-30ae-461a-a58f-d804a4eebe34","title":"Renew
        cm-moved-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-04-01T11:45:38Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Rescheduled","clears":["work-item:79b38158-30ae-461a-a58f-d804a4eebe34:status:Overdue:1:tracker"],"headline":"Rescheduled:
        Renew cm-moved-completed","shortID":"04cfb63a7993f2014f747c84","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:36f7a67be7c23293d615e66f86ddc82961f5c355fe602be816d3e0ea98f9a68f
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-01T11:45:38Z"
    workItemRef:
      name: cm-moved-completed-2027-01-01-592e2eca
      uid: 79b38158-30ae-461a-a58f-d804a4eebe34
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:39Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:39Z"
    firstAttemptTime: "2027-01-01T11:45:39Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:39Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:39Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:39Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:39Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:39Z"
    sentTime: "2027-01-01T11:45:39Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:38Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 79b38158-30ae-461a-a58f-d804a4eebe34
    name: cm-moved-completed-2027-01-01-592e2eca-overdue-1-87e74af6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-completed-2027-01-01-592e2eca
      uid: 79b38158-30ae-461a-a58f-d804a4eebe34
    uid: 220c0c70-124d-48ce-a2e5-afb81d11ca78
  spec:
    idempotencyKey: work-item:79b38158-30ae-461a-a58f-d804a4eebe34:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:79b38158-30ae-461a-a58f-d804a4eebe34:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-moved-completed-2027-01-01-592e2eca","type":"dev.workitem.overdue.v1","subject":"cm-moved-completed-2027-01-01-592e2eca","time":"2027-01-01T11:45:38Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-completed-2027-01-01-592e2eca","uid":"79b38158-30ae-461a-a58f-d804a4eebe34","title":"Renew
        cm-moved-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:38Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-moved-completed","shortID":"87e74af64c48b721170f5274"}}'
      format: Webhook
    payloadDigest: sha256:d4cc836bb6579dcce3071ce256fd9078ac726dd3fccae8e17f01f44da97e935c
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-01T11:45:38Z"
    workItemRef:
      name: cm-moved-completed-2027-01-01-592e2eca
      uid: 79b38158-30ae-461a-a58f-d804a4eebe34
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:38Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:38Z"
    firstAttemptTime: "2027-01-01T11:45:38Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:38Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:38Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:38Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:38Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:38Z"
    sentTime: "2027-01-01T11:45:38Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1a732cda-b402-4a8f-8ba6-2129876255c0
    name: cm-overdue-2027-01-01-07344647-overdue-1-0f346a4c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-overdue-2027-01-01-07344647
      uid: 1a732cda-b402-4a8f-8ba6-2129876255c0
    uid: fb2ba16e-cbb9-4fd2-8416-5a8b75a94d9d
  spec:
    idempotencyKey: work-item:1a732cda-b402-4a8f-8ba6-2129876255c0:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1a732cda-b402-4a8f-8ba6-2129876255c0:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-overdue-2027-01-01-07344647","type":"dev.workitem.overdue.v1","subject":"cm-overdue-2027-01-01-07344647","time":"2027-01-01T11:45:33Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-overdue-2027-01-01-07344647","uid":"1a732cda-b402-4a8f-8ba6-2129876255c0","title":"Renew
        cm-overdue","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:33Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-overdue","shortID":"0f346a4c87c7aa8f3698202c"}}'
      format: Webhook
    payloadDigest: sha256:cbae78c2150a13ffd8caf235fc62b1825a61d752c055c45373fb69cdfb20fc32
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-01T11:45:33Z"
    workItemRef:
      name: cm-overdue-2027-01-01-07344647
      uid: 1a732cda-b402-4a8f-8ba6-2129876255c0
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:33Z"
    firstAttemptTime: "2027-01-01T11:45:33Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:33Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:33Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:33Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:33Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:33Z"
    sentTime: "2027-01-01T11:45:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:37Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1c121c65-ed53-4491-955d-6a2a07cf3ca5
    name: cm-reassigned-2027-01-01-c7b379e3-overdue-1-ebc209f7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-reassigned-2027-01-01-c7b379e3
      uid: 1c121c65-ed53-4491-955d-6a2a07cf3ca5
    uid: 311f7ede-2d87-4be0-bf70-ed3bc900d333
  spec:
    idempotencyKey: work-item:1c121c65-ed53-4491-955d-6a2a07cf3ca5:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1c121c65-ed53-4491-955d-6a2a07cf3ca5:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-reassigned-2027-01-01-c7b379e3","type":"dev.workitem.overdue.v1","subject":"cm-reassigned-2027-01-01-c7b379e3","time":"2027-01-01T11:45:37Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-reassigned-2027-01-01-c7b379e3","uid":"1c121c65-ed53-4491-955d-6a2a07cf3ca5","title":"Renew
        cm-reassigned","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:37Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-reassigned","shortID":"ebc209f79011c6695667e886"}}'
      format: Webhook
    payloadDigest: sha256:5f4643e2427763fb89ecadde1f5fc4965f27f499ab0559cd0e935a7b8c0aca15
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-01T11:45:37Z"
    workItemRef:
      name: cm-reassigned-2027-01-01-c7b379e3
      uid: 1c121c65-ed53-4491-955d-6a2a07cf3ca5
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:37Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:37Z"
    firstAttemptTime: "2027-01-01T11:45:37Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:37Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:37Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:37Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:37Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:37Z"
    sentTime: "2027-01-01T11:45:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 11530778-01ad-41cd-a237-db788e308030
    name: cm-reminded-2027-01-04-7fb547f5-reminder-604800-1799020800-1-b6480ad2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-reminded-2027-01-04-7fb547f5
      uid: 11530778-01ad-41cd-a237-db788e308030
    uid: 197ad061-3a76-4b5e-9082-81037500c748
  spec:
    idempotencyKey: work-item:11530778-01ad-41cd-a237-db788e308030:status:Reminder-604800-1799020800:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:11530778-01ad-41cd-a237-db788e308030:status:Reminder-604800-1799020800:1:tracker","source":"/namespaces/released/workitems/cm-reminded-2027-01-04-7fb547f5","type":"dev.workitem.reminder.v1","subject":"cm-reminded-2027-01-04-7fb547f5","time":"2027-01-01T11:45:33Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-reminded-2027-01-04-7fb547f5","uid":"11530778-01ad-41cd-a237-db788e308030","title":"Renew
        cm-reminded","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-04T00:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        4 January 2027, 00:00 UTC: Renew cm-reminded","shortID":"b6480ad22e6767b31273ca14"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:024d95cf72ea5bf520cffe2189c5103b96c2a4c23dc2bfa8cb33207923225f33
    providerName: tracker
    transition: Reminder
    transitionTime: "2027-01-01T11:45:33Z"
    workItemRef:
      name: cm-reminded-2027-01-04-7fb547f5
      uid: 11530778-01ad-41cd-a237-db788e308030
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:33Z"
    firstAttemptTime: "2027-01-01T11:45:33Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:33Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:33Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:33Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:33Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:33Z"
    sentTime: "2027-01-01T11:45:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:32Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: db6d05e4-60d5-452e-8288-8bbea39bc14e
    name: cm-retained-2026-12-29-230eb314-overdue-1-a2ca7c88
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-retained-2026-12-29-230eb314
      uid: db6d05e4-60d5-452e-8288-8bbea39bc14e
    uid: e59a6dd3-85d8-4865-835b-6379b9ece960
  spec:
    idempotencyKey: work-item:db6d05e4-60d5-452e-8288-8bbea39bc14e:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:db6d05e4-60d5-452e-8288-8bbea39bc14e:status:Overdue:1:plain","source":"/namespaces/released/workitems/cm-retained-2026-12-29-230eb314","type":"dev.workitem.overdue.v1","subject":"cm-retained-2026-12-29-230eb314","time":"2027-01-01T11:45:32Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-retained-2026-12-29-230eb314","uid":"db6d05e4-60d5-452e-8288-8bbea39bc14e","title":"Renew
        cm-retained","description":"","assignee":"ada","priority":"Normal","dueTime":"2026-12-29T00:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"3
        days overdue: Renew cm-retained","shortID":"a2ca7c8839bf1059cad94220"}}'
      format: Webhook
    payloadDigest: sha256:ad98e2b0ca7fcb85f0770587aebe1b3e88460fd2a7387742709988d16e9bab87
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:32Z"
    workItemRef:
      name: cm-retained-2026-12-29-230eb314
      uid: db6d05e4-60d5-452e-8288-8bbea39bc14e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:32Z"
    firstAttemptTime: "2027-01-01T11:45:32Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:32Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:32Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:32Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:32Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:32Z"
    sentTime: "2027-01-01T11:45:32Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:35Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 36763e34-7523-4f57-8fbd-b619417a898e
    name: cm-snoozed-2027-01-01-69d33f28-cleared-1-1-21c7ba5b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-snoozed-2027-01-01-69d33f28
      uid: 36763e34-7523-4f57-8fbd-b619417a898e
    uid: 4e3de963-fef6-4ecc-baea-a28f09de9e64
  spec:
    idempotencyKey: work-item:36763e34-7523-4f57-8fbd-b619417a898e:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:36763e34-7523-4f57-8fbd-b619417a898e:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-snoozed-2027-01-01-69d33f28","type":"dev.workitem.cleared.v1","subject":"cm-snoozed-2027-01-01-69d33f28","time":"2027-01-01T11:45:35Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-snoozed-2027-01-01-69d33f28","uid":"36763e34-7523-4f57-8fbd-b619417a898e","title":"Renew
        cm-snoozed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:34Z","snoozedUntil":"2027-01-02T11:45:35Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Snoozed","clears":["work-item:36763e34-7523-4f57-8fbd-b619417a898e:status:Overdue:1:tracker"],"headline":"Snoozed:
        Renew cm-snoozed","shortID":"21c7ba5bb195686341b37f69"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:7a8675a254fb866ead1c3a05e79e8d5b0cd452153ba11c5b0e35de3e69140eea
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-01T11:45:35Z"
    workItemRef:
      name: cm-snoozed-2027-01-01-69d33f28
      uid: 36763e34-7523-4f57-8fbd-b619417a898e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:35Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:35Z"
    firstAttemptTime: "2027-01-01T11:45:35Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:35Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:35Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:35Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:35Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:35Z"
    sentTime: "2027-01-01T11:45:35Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 36763e34-7523-4f57-8fbd-b619417a898e
    name: cm-snoozed-2027-01-01-69d33f28-overdue-1-716eb8f4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-snoozed-2027-01-01-69d33f28
      uid: 36763e34-7523-4f57-8fbd-b619417a898e
    uid: e8be4354-3a68-4940-b510-b09022c38aac
  spec:
    idempotencyKey: work-item:36763e34-7523-4f57-8fbd-b619417a898e:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:36763e34-7523-4f57-8fbd-b619417a898e:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-snoozed-2027-01-01-69d33f28","type":"dev.workitem.overdue.v1","subject":"cm-snoozed-2027-01-01-69d33f28","time":"2027-01-01T11:45:34Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-snoozed-2027-01-01-69d33f28","uid":"36763e34-7523-4f57-8fbd-b619417a898e","title":"Renew
        cm-snoozed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:34Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-snoozed","shortID":"716eb8f4bc4ad8fbb32206f1"}}'
      format: Webhook
    payloadDigest: sha256:4ae91e814ea62543f0a39028bc487717f454ca103e557fe9be3d22557c814cc3
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-01T11:45:34Z"
    workItemRef:
      name: cm-snoozed-2027-01-01-69d33f28
      uid: 36763e34-7523-4f57-8fbd-b619417a898e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:34Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:34Z"
    firstAttemptTime: "2027-01-01T11:45:34Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:34Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:34Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:34Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:34Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:34Z"
    sentTime: "2027-01-01T11:45:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8e743662-f906-4225-82fa-06e3ce45b12e
    name: cm-withdrawn-2027-01-01-4196f513-cleared-1-1-a5b8c918
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-2027-01-01-4196f513
      uid: 8e743662-f906-4225-82fa-06e3ce45b12e
    uid: ef3fcb16-5335-4f19-a043-e577093a1440
  spec:
    idempotencyKey: work-item:8e743662-f906-4225-82fa-06e3ce45b12e:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8e743662-f906-4225-82fa-06e3ce45b12e:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-2027-01-01-4196f513","type":"dev.workitem.cleared.v1","subject":"cm-withdrawn-2027-01-01-4196f513","time":"2027-01-01T11:45:42Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-2027-01-01-4196f513","uid":"8e743662-f906-4225-82fa-06e3ce45b12e","title":"Renew
        cm-withdrawn","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:41Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:8e743662-f906-4225-82fa-06e3ce45b12e:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-withdrawn","shortID":"a5b8c91886987cb04b084a34","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:a27fa071e40230643c14697507543031fd55faf2ff5e54af56f3e45298e4e9f9
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-01T11:45:42Z"
    workItemRef:
      name: cm-withdrawn-2027-01-01-4196f513
      uid: 8e743662-f906-4225-82fa-06e3ce45b12e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:42Z"
      message: the receiver returned HTTP 400; a replay sends the same 820 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        cm-withdrawn-2027-01-01-4196f513-cleared-1-1-a5b8c918`
      observedGeneration: 1
      reason: Refused
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the receiver returned HTTP 400; a replay sends the same 820 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        cm-withdrawn-2027-01-01-4196f513-cleared-1-1-a5b8c918`
      observedGeneration: 1
      reason: Refused
      status: "True"
      type: Stalled
    finishedTime: "2027-01-01T11:45:47Z"
    firstAttemptTime: "2027-01-01T11:45:42Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:42Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-01T11:45:42Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:42Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-01T11:45:42Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: DeadLettered
    retryStartTime: "2027-01-01T11:45:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:41Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8e743662-f906-4225-82fa-06e3ce45b12e
    name: cm-withdrawn-2027-01-01-4196f513-overdue-1-fa8d7085
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-2027-01-01-4196f513
      uid: 8e743662-f906-4225-82fa-06e3ce45b12e
    uid: c586c4c5-4a20-4837-855a-3e2de2b19aab
  spec:
    idempotencyKey: work-item:8e743662-f906-4225-82fa-06e3ce45b12e:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8e743662-f906-4225-82fa-06e3ce45b12e:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-2027-01-01-4196f513","type":"dev.workitem.overdue.v1","subject":"cm-withdrawn-2027-01-01-4196f513","time":"2027-01-01T11:45:41Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-2027-01-01-4196f513","uid":"8e743662-f906-4225-82fa-06e3ce45b12e","title":"Renew
        cm-withdrawn","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:41Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-withdrawn","shortID":"fa8d7085e3d48413148d3036"}}'
      format: Webhook
    payloadDigest: sha256:554a4c56f77d8ceb779fcb9fae3a007f0db079ec38107a63eb3f4cac40ecc72c
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-01T11:45:41Z"
    workItemRef:
      name: cm-withdrawn-2027-01-01-4196f513
      uid: 8e743662-f906-4225-82fa-06e3ce45b12e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:41Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:41Z"
    firstAttemptTime: "2027-01-01T11:45:41Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:41Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:41Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:41Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:41Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:41Z"
    sentTime: "2027-01-01T11:45:41Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:41Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9ed625a9-4797-4f68-b93f-37b07038176a
    name: cm-withdrawn-acknowledged-2027-01-01-2fa3fd59-cleared-1-1-473dd626
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-acknowledged-2027-01-01-2fa3fd59
      uid: 9ed625a9-4797-4f68-b93f-37b07038176a
    uid: cdaa1834-a7c5-4e3d-abbb-cbf121d8ef01
  spec:
    idempotencyKey: work-item:9ed625a9-4797-4f68-b93f-37b07038176a:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:9ed625a9-4797-4f68-b93f-37b07038176a:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-acknowledged-2027-01-01-2fa3fd59","type":"dev.workitem.cleared.v1","subject":"cm-withdrawn-acknowledged-2027-01-01-2fa3fd59","time":"2027-01-01T11:45:41Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-acknowledged-2027-01-01-2fa3fd59","uid":"9ed625a9-4797-4f68-b93f-37b07038176a","title":"Renew
        cm-withdrawn-acknowledged","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:40Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:9ed625a9-4797-4f68-b93f-37b07038176a:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-withdrawn-acknowledged","shortID":"473dd6267777ee111ecfb15b","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:cd2192a969cee96c909cb2f78625e1ec40eb2003b5c95b098b546f011e5b6588
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-01T11:45:41Z"
    workItemRef:
      name: cm-withdrawn-acknowledged-2027-01-01-2fa3fd59
      uid: 9ed625a9-4797-4f68-b93f-37b07038176a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:41Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:41Z"
    firstAttemptTime: "2027-01-01T11:45:41Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:41Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:41Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:41Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:41Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:41Z"
    sentTime: "2027-01-01T11:45:41Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:40Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9ed625a9-4797-4f68-b93f-37b07038176a
    name: cm-withdrawn-acknowledged-2027-01-01-2fa3fd59-overdue-1-fd186a64
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-acknowledged-2027-01-01-2fa3fd59
      uid: 9ed625a9-4797-4f68-b93f-37b07038176a
    uid: 092fdc52-e3b7-4401-ae43-8ede1a26b694
  spec:
    idempotencyKey: work-item:9ed625a9-4797-4f68-b93f-37b07038176a:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:9ed625a9-4797-4f68-b93f-37b07038176a:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-acknowledged-2027-01-01-2fa3fd59","type":"dev.workitem.overdue.v1","subject":"cm-withdrawn-acknowledged-2027-01-01-2fa3fd59","time":"2027-01-01T11:45:40Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-acknowledged-2027-01-01-2fa3fd59","uid":"9ed625a9-4797-4f68-b93f-37b07038176a","title":"Renew
        cm-withdrawn-acknowledged","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-01T10:45:40Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-withdrawn-acknowledged","shortID":"fd186a648577c98eef4cca8a"}}'
      format: Webhook
    payloadDigest: sha256:cccc260ebdc7048e53c360010ba6eb055b65bb1c40ada52b42964466cde08e17
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-01T11:45:40Z"
    workItemRef:
      name: cm-withdrawn-acknowledged-2027-01-01-2fa3fd59
      uid: 9ed625a9-4797-4f68-b93f-37b07038176a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:40Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:40Z"
    firstAttemptTime: "2027-01-01T11:45:40Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:40Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:40Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:40Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:40Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:40Z"
    sentTime: "2027-01-01T11:45:40Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f0500cbd-a042-41f9-a262-534b9cfaa895
    name: commented-closing-cleared-1-1-7dd6892d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-closing
      uid: f0500cbd-a042-41f9-a262-534b9cfaa895
    uid: 183702f8-10c4-4fdf-bf2d-405d8aafd7e5
  spec:
    idempotencyKey: work-item:f0500cbd-a042-41f9-a262-534b9cfaa895:status:Cleared-1:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Completed**\n\n- **Work item:** `released/commented-closing`\n\nAcknowledge:
        `kubectl workitem ack commented-closing -n released --due 2027-01-01T11:45:35Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-closing -n released
        --due 2027-01-01T11:45:35Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-closing -n released --due 2027-01-01T11:45:35Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-closing (due 1 January 2027, 11:45 UTC)"}'
      contentType: application/json
      format: Ticket
      replyTo: 10@9deebc0a
      ticket:
        comment: '{"body":"**Completed** by `admin`\n\n- **Work item:** `released/commented-closing`"}'
        update: '{"state":"closed"}'
    payloadDigest: sha256:ee323ac24b434f212dcbfc851a8b5a5bd06cad43debd66bb3cdc878c93f3f766
    providerName: commenting
    transition: Cleared
    transitionTime: "2027-01-01T11:46:36Z"
    workItemRef:
      name: commented-closing
      uid: f0500cbd-a042-41f9-a262-534b9cfaa895
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:36Z"
      message: the NotificationProvider commenting is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:36Z"
      message: the NotificationProvider commenting is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:36Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f0500cbd-a042-41f9-a262-534b9cfaa895
    name: commented-closing-overdue-1-80b62cfe
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-closing
      uid: f0500cbd-a042-41f9-a262-534b9cfaa895
    uid: e7dbdfb7-62ee-4fa1-a51a-a2d1f3ee8199
  spec:
    idempotencyKey: work-item:f0500cbd-a042-41f9-a262-534b9cfaa895:status:Overdue:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Overdue**\n\n- **Due:** Friday, 1 January 2027, 11:45 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-closing`\n\nAcknowledge:
        `kubectl workitem ack commented-closing -n released --due 2027-01-01T11:45:35Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-closing -n released
        --due 2027-01-01T11:45:35Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-closing -n released --due 2027-01-01T11:45:35Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-closing (due 1 January 2027, 11:45 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Overdue**\n\n- **Due:** Friday, 1 January 2027, 11:45
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-closing`\n\nAcknowledge:
          `kubectl workitem ack commented-closing -n released --due 2027-01-01T11:45:35Z
          --for 24h`\n\nSnooze: `kubectl workitem snooze commented-closing -n released
          --due 2027-01-01T11:45:35Z --for 2h`\n\nMark as done: `kubectl workitem
          complete commented-closing -n released --due 2027-01-01T11:45:35Z`"}'
        update: '{"state":"open","title":"commented-closing (due 1 January 2027, 11:45
          UTC)"}'
    payloadDigest: sha256:ece24ed9f3f6f816081eb9c57a225b6482c5358c19b293b0f70e48999631cc5a
    providerName: commenting
    transition: Overdue
    transitionTime: "2027-01-01T11:46:34Z"
    workItemRef:
      name: commented-closing
      uid: f0500cbd-a042-41f9-a262-534b9cfaa895
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: the receiver returned HTTP 201 and created the ticket 10
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:34Z"
    firstAttemptTime: "2027-01-01T11:46:34Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:34Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 10
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:34Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:34Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 10
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:34Z"
    observedCorrectionTime: "2027-01-01T11:46:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 10@9deebc0a
    retryStartTime: "2027-01-01T11:46:34Z"
    sentTime: "2027-01-01T11:46:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:35Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f26aa764-837c-41a2-ac2a-c461a29ed6a1
    name: commented-completed-cleared-1-1-22b83c5e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-completed
      uid: f26aa764-837c-41a2-ac2a-c461a29ed6a1
    uid: 0d3025a8-afed-4b2b-9372-43b135a18895
  spec:
    idempotencyKey: work-item:f26aa764-837c-41a2-ac2a-c461a29ed6a1:status:Cleared-1:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Completed**\n\n- **Work item:** `released/commented-completed`\n\nAcknowledge:
        `kubectl workitem ack commented-completed -n released --due 2027-01-01T11:45:35Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-completed -n released
        --due 2027-01-01T11:45:35Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-completed -n released --due 2027-01-01T11:45:35Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-completed (due 1 January 2027, 11:45 UTC)"}'
      contentType: application/json
      format: Ticket
      replyTo: 8@9deebc0a
      ticket:
        comment: '{"body":"**Completed** by `admin`\n\n- **Work item:** `released/commented-completed`"}'
        update: '{"state":"closed"}'
    payloadDigest: sha256:601b2b729efaa4b9fa720c07e8c4a773549ed713968361cd42b320f61363387d
    providerName: commenting
    transition: Cleared
    transitionTime: "2027-01-01T11:46:35Z"
    workItemRef:
      name: commented-completed
      uid: f26aa764-837c-41a2-ac2a-c461a29ed6a1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:35Z"
      message: the receiver returned HTTP 201 and added a comment to the ticket 8
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:35Z"
    firstAttemptTime: "2027-01-01T11:46:35Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:35Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 8
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:35Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:35Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 8
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:35Z"
    observedCorrectionTime: "2027-01-01T11:46:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 8@9deebc0a
    retryStartTime: "2027-01-01T11:46:35Z"
    sentTime: "2027-01-01T11:46:35Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f26aa764-837c-41a2-ac2a-c461a29ed6a1
    name: commented-completed-overdue-1-f3e2ab58
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-completed
      uid: f26aa764-837c-41a2-ac2a-c461a29ed6a1
    uid: 042322d1-27ee-48a5-9587-c37cbb17cf49
  spec:
    idempotencyKey: work-item:f26aa764-837c-41a2-ac2a-c461a29ed6a1:status:Overdue:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Overdue**\n\n- **Due:** Friday, 1 January 2027, 11:45 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-completed`\n\nAcknowledge:
        `kubectl workitem ack commented-completed -n released --due 2027-01-01T11:45:35Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-completed -n released
        --due 2027-01-01T11:45:35Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-completed -n released --due 2027-01-01T11:45:35Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-completed (due 1 January 2027, 11:45 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Overdue**\n\n- **Due:** Friday, 1 January 2027, 11:45
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-completed`\n\nAcknowledge:
          `kubectl workitem ack commented-completed -n released --due 2027-01-01T11:45:35Z
          --for 24h`\n\nSnooze: `kubectl workitem snooze commented-completed -n released
          --due 2027-01-01T11:45:35Z --for 2h`\n\nMark as done: `kubectl workitem
          complete commented-completed -n released --due 2027-01-01T11:45:35Z`"}'
        update: '{"state":"open","title":"commented-completed (due 1 January 2027,
          11:45 UTC)"}'
    payloadDigest: sha256:1896ae935c0e52355422ccd079c20abb3071a8e57c1c320f257560e2558974d1
    providerName: commenting
    transition: Overdue
    transitionTime: "2027-01-01T11:46:34Z"
    workItemRef:
      name: commented-completed
      uid: f26aa764-837c-41a2-ac2a-c461a29ed6a1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: the receiver returned HTTP 201 and created the ticket 8
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:34Z"
    firstAttemptTime: "2027-01-01T11:46:34Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:34Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 8
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:34Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:34Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 8
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:34Z"
    observedCorrectionTime: "2027-01-01T11:46:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 8@9deebc0a
    retryStartTime: "2027-01-01T11:46:34Z"
    sentTime: "2027-01-01T11:46:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:35Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 742f92fe-c113-4391-a0de-ca0721ccaf9b
    name: commented-renewed-cleared-1-1-89f876ce
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-renewed
      uid: 742f92fe-c113-4391-a0de-ca0721ccaf9b
    uid: 4051ff60-67a1-4c9a-9d65-e2eb78c8eed6
  spec:
    idempotencyKey: work-item:742f92fe-c113-4391-a0de-ca0721ccaf9b:status:Cleared-1:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Completed**\n\n- **Next due:** Thursday, 28 October 2027,
        11:45 UTC\n- **Work item:** `released/commented-renewed`\n\nAcknowledge: `kubectl
        workitem ack commented-renewed -n released --due 2027-10-28T11:45:35Z --for
        24h`\n\nSnooze: `kubectl workitem snooze commented-renewed -n released --due
        2027-10-28T11:45:35Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-renewed -n released --due 2027-10-28T11:45:35Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-renewed (due 28 October 2027, 11:45 UTC)"}'
      contentType: application/json
      format: Ticket
      replyTo: 9@9deebc0a
      ticket:
        comment: '{"body":"**Completed** by `admin`\n\n- **Next due:** Thursday, 28
          October 2027, 11:45 UTC\n- **Work item:** `released/commented-renewed`"}'
        update: '{"state":"closed"}'
    payloadDigest: sha256:182ea5f422c601f0ca92ae0dc038125ae12073d85aea44597e219d740625ddcf
    providerName: commenting
    transition: Cleared
    transitionTime: "2027-01-01T11:46:35Z"
    workItemRef:
      name: commented-renewed
      uid: 742f92fe-c113-4391-a0de-ca0721ccaf9b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:36Z"
      message: the receiver returned HTTP 201 and added a comment to the ticket 9
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:36Z"
    firstAttemptTime: "2027-01-01T11:46:35Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:36Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 9
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:35Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:36Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 9
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:35Z"
    observedCorrectionTime: "2027-01-01T11:46:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 9@9deebc0a
    retryStartTime: "2027-01-01T11:46:35Z"
    sentTime: "2027-01-01T11:46:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 742f92fe-c113-4391-a0de-ca0721ccaf9b
    name: commented-renewed-overdue-1-ed7bcfd3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-renewed
      uid: 742f92fe-c113-4391-a0de-ca0721ccaf9b
    uid: c6722fe8-8e73-47ee-a1d0-31c7daf41ed0
  spec:
    idempotencyKey: work-item:742f92fe-c113-4391-a0de-ca0721ccaf9b:status:Overdue:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Overdue**\n\n- **Due:** Friday, 1 January 2027, 11:45 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-renewed`\n\nAcknowledge:
        `kubectl workitem ack commented-renewed -n released --due 2027-01-01T11:45:35Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-renewed -n released
        --due 2027-01-01T11:45:35Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-renewed -n released --due 2027-01-01T11:45:35Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-renewed (due 1 January 2027, 11:45 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Overdue**\n\n- **Due:** Friday, 1 January 2027, 11:45
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-renewed`\n\nAcknowledge:
          `kubectl workitem ack commented-renewed -n released --due 2027-01-01T11:45:35Z
          --for 24h`\n\nSnooze: `kubectl workitem snooze commented-renewed -n released
          --due 2027-01-01T11:45:35Z --for 2h`\n\nMark as done: `kubectl workitem
          complete commented-renewed -n released --due 2027-01-01T11:45:35Z`"}'
        update: '{"state":"open","title":"commented-renewed (due 1 January 2027, 11:45
          UTC)"}'
    payloadDigest: sha256:593877f7e85fa613458eb9b3f72421fc12184cbc6790a87920625a2d7a0c217b
    providerName: commenting
    transition: Overdue
    transitionTime: "2027-01-01T11:46:34Z"
    workItemRef:
      name: commented-renewed
      uid: 742f92fe-c113-4391-a0de-ca0721ccaf9b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: the receiver returned HTTP 201 and created the ticket 9
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:34Z"
    firstAttemptTime: "2027-01-01T11:46:34Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:34Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 9
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:34Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:34Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 9
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:34Z"
    observedCorrectionTime: "2027-01-01T11:46:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 9@9deebc0a
    retryStartTime: "2027-01-01T11:46:34Z"
    sentTime: "2027-01-01T11:46:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 742f92fe-c113-4391-a0de-ca0721ccaf9b
    name: commented-renewed-reminder-31536000-1824723935-2-ed59191e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-renewed
      uid: 742f92fe-c113-4391-a0de-ca0721ccaf9b
    uid: 775a4802-f4a0-4294-bf34-cd1819bb4013
  spec:
    idempotencyKey: work-item:742f92fe-c113-4391-a0de-ca0721ccaf9b:status:Reminder-31536000-1824723935:2:commenting
    occurrence: 2
    payload:
      body: '{"body":"**Reminder**\n\n- **Due:** Thursday, 28 October 2027, 11:45
        UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-renewed`\n\nAcknowledge:
        `kubectl workitem ack commented-renewed -n released --due 2027-10-28T11:45:35Z
        --for 24h`\n\nMark as done: `kubectl workitem complete commented-renewed -n
        released --due 2027-10-28T11:45:35Z`\n\n_This was the state when the issue
        was opened. If there are comments, the latest has the current due time and
        commands. Closing this issue does not complete the work item._","title":"commented-renewed
        (due 28 October 2027, 11:45 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Reminder**\n\n- **Due:** Thursday, 28 October 2027, 11:45
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-renewed`\n\nAcknowledge:
          `kubectl workitem ack commented-renewed -n released --due 2027-10-28T11:45:35Z
          --for 24h`\n\nMark as done: `kubectl workitem complete commented-renewed
          -n released --due 2027-10-28T11:45:35Z`"}'
        update: '{"state":"open","title":"commented-renewed (due 28 October 2027,
          11:45 UTC)"}'
    payloadDigest: sha256:f1865d25e8950ef4164866c33de0bca8738595abf9e36aabd31083badfd9ee6b
    providerName: commenting
    transition: Reminder
    transitionTime: "2027-01-01T11:46:36Z"
    workItemRef:
      name: commented-renewed
      uid: 742f92fe-c113-4391-a0de-ca0721ccaf9b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:36Z"
      message: the receiver returned HTTP 201 and created the ticket 11
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:36Z"
    firstAttemptTime: "2027-01-01T11:46:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:36Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 11
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:36Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:36Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 11
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:36Z"
    observedCorrectionTime: "2027-01-01T11:46:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 11@9deebc0a
    retryStartTime: "2027-01-01T11:46:36Z"
    sentTime: "2027-01-01T11:46:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:35Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4e50e79f-93f0-4836-acb3-6c6721012169
    name: commented-snoozed-cleared-1-1-0fa6b5a8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-snoozed
      uid: 4e50e79f-93f0-4836-acb3-6c6721012169
    uid: b413b281-6705-49b2-a4bb-7c727deafee5
  spec:
    idempotencyKey: work-item:4e50e79f-93f0-4836-acb3-6c6721012169:status:Cleared-1:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Snoozed**\n\n- **Due:** Friday, 1 January 2027, 11:45 UTC\n-
        **Snoozed until:** Saturday, 2 January 2027, 11:46 UTC\n- **Assignee:** None\n-
        **Priority:** Normal\n- **Work item:** `released/commented-snoozed`\n\nAcknowledge:
        `kubectl workitem ack commented-snoozed -n released --due 2027-01-01T11:45:35Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-snoozed -n released
        --due 2027-01-01T11:45:35Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-snoozed -n released --due 2027-01-01T11:45:35Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-snoozed (due 1 January 2027, 11:45 UTC)"}'
      contentType: application/json
      format: Ticket
      replyTo: 7@9deebc0a
      ticket:
        comment: '{"body":"**Snoozed** by `admin`\n\n- **Due:** Friday, 1 January
          2027, 11:45 UTC\n- **Snoozed until:** Saturday, 2 January 2027, 11:46 UTC\n-
          **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-snoozed`\n\nMark
          as done: `kubectl workitem complete commented-snoozed -n released --due
          2027-01-01T11:45:35Z`"}'
        update: '{"state":"open","title":"commented-snoozed (due 1 January 2027, 11:45
          UTC)"}'
    payloadDigest: sha256:c99983408e710e3653db05b98d38fe8754f267f81cd9caaef9b26012b582b3b4
    providerName: commenting
    transition: Cleared
    transitionTime: "2027-01-01T11:46:35Z"
    workItemRef:
      name: commented-snoozed
      uid: 4e50e79f-93f0-4836-acb3-6c6721012169
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:35Z"
      message: the receiver returned HTTP 201 and added a comment to the ticket 7
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:35Z"
    firstAttemptTime: "2027-01-01T11:46:35Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:35Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 7
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:35Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:35Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 7
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:35Z"
    observedCorrectionTime: "2027-01-01T11:46:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 7@9deebc0a
    retryStartTime: "2027-01-01T11:46:35Z"
    sentTime: "2027-01-01T11:46:35Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4e50e79f-93f0-4836-acb3-6c6721012169
    name: commented-snoozed-overdue-1-d542a065
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-snoozed
      uid: 4e50e79f-93f0-4836-acb3-6c6721012169
    uid: 6e86c3d0-5444-4647-92b0-93f3c5f23e23
  spec:
    idempotencyKey: work-item:4e50e79f-93f0-4836-acb3-6c6721012169:status:Overdue:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Overdue**\n\n- **Due:** Friday, 1 January 2027, 11:45 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-snoozed`\n\nAcknowledge:
        `kubectl workitem ack commented-snoozed -n released --due 2027-01-01T11:45:35Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-snoozed -n released
        --due 2027-01-01T11:45:35Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-snoozed -n released --due 2027-01-01T11:45:35Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-snoozed (due 1 January 2027, 11:45 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Overdue**\n\n- **Due:** Friday, 1 January 2027, 11:45
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-snoozed`\n\nAcknowledge:
          `kubectl workitem ack commented-snoozed -n released --due 2027-01-01T11:45:35Z
          --for 24h`\n\nSnooze: `kubectl workitem snooze commented-snoozed -n released
          --due 2027-01-01T11:45:35Z --for 2h`\n\nMark as done: `kubectl workitem
          complete commented-snoozed -n released --due 2027-01-01T11:45:35Z`"}'
        update: '{"state":"open","title":"commented-snoozed (due 1 January 2027, 11:45
          UTC)"}'
    payloadDigest: sha256:1005ec2d3f448e20c9eac759daafd13a9d93ab996b73aa6610dcc448a01a441e
    providerName: commenting
    transition: Overdue
    transitionTime: "2027-01-01T11:46:34Z"
    workItemRef:
      name: commented-snoozed
      uid: 4e50e79f-93f0-4836-acb3-6c6721012169
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: the receiver returned HTTP 201 and created the ticket 7
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:34Z"
    firstAttemptTime: "2027-01-01T11:46:34Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:34Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 7
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:34Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:34Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 7
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:34Z"
    observedCorrectionTime: "2027-01-01T11:46:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 7@9deebc0a
    retryStartTime: "2027-01-01T11:46:34Z"
    sentTime: "2027-01-01T11:46:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6ef48849-d3c1-418b-998c-e9974f291dbd
    name: completed-overdue-1-206865a8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed
      uid: 6ef48849-d3c1-418b-998c-e9974f291dbd
    uid: 60901c74-49f8-4693-9660-732286ec6425
  spec:
    idempotencyKey: work-item:6ef48849-d3c1-418b-998c-e9974f291dbd:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6ef48849-d3c1-418b-998c-e9974f291dbd:status:Overdue:1:accepting","source":"/namespaces/released/workitems/completed","type":"dev.workitem.overdue.v1","subject":"completed","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed","uid":"6ef48849-d3c1-418b-998c-e9974f291dbd","title":"Do
        completed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed","shortID":"206865a855e2b92b8f6b92b6"}}'
      format: Webhook
    payloadDigest: sha256:386233aa59b3bab032fbb675a531f36222e080fb171c0cede45d93e22b70cba8
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: completed
      uid: 6ef48849-d3c1-418b-998c-e9974f291dbd
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:48Z"
    firstAttemptTime: "2027-01-01T11:45:48Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:48Z"
    sentTime: "2027-01-01T11:45:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6ef48849-d3c1-418b-998c-e9974f291dbd
    name: completed-overdue-1-9cf36901
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed
      uid: 6ef48849-d3c1-418b-998c-e9974f291dbd
    uid: 677b1cb3-bc89-4eb7-80da-185fa1510802
  spec:
    idempotencyKey: work-item:6ef48849-d3c1-418b-998c-e9974f291dbd:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6ef48849-d3c1-418b-998c-e9974f291dbd:status:Overdue:1:plain","source":"/namespaces/released/workitems/completed","type":"dev.workitem.overdue.v1","subject":"completed","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed","uid":"6ef48849-d3c1-418b-998c-e9974f291dbd","title":"Do
        completed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed","shortID":"9cf3690165461d2aa7a0d65b"}}'
      format: Webhook
    payloadDigest: sha256:5a9222ba5e0917341ad2f93648c8ec66499b6c69e620d5f7064375c25750aaa4
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: completed
      uid: 6ef48849-d3c1-418b-998c-e9974f291dbd
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:48Z"
    firstAttemptTime: "2027-01-01T11:45:48Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:48Z"
    sentTime: "2027-01-01T11:45:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:50Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 484e5422-a9b2-4623-9c3e-6c261fb0e2f0
    name: completed-unheard-overdue-1-253b2452
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed-unheard
      uid: 484e5422-a9b2-4623-9c3e-6c261fb0e2f0
    uid: d6bc907a-7279-4099-81ec-50d30035266e
  spec:
    idempotencyKey: work-item:484e5422-a9b2-4623-9c3e-6c261fb0e2f0:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:484e5422-a9b2-4623-9c3e-6c261fb0e2f0:status:Overdue:1:suspended","source":"/namespaces/released/workitems/completed-unheard","type":"dev.workitem.overdue.v1","subject":"completed-unheard","time":"2027-01-01T11:47:50Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed-unheard","uid":"484e5422-a9b2-4623-9c3e-6c261fb0e2f0","title":"Do
        completed-unheard","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:50Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed-unheard","shortID":"253b2452a4424fd0a4c38c9b"}}'
      format: Webhook
    payloadDigest: sha256:e247b7df3ce693e358eeb25941d45256caef9a6ed9b0a092a312e064b24031b4
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-01T11:47:50Z"
    workItemRef:
      name: completed-unheard
      uid: 484e5422-a9b2-4623-9c3e-6c261fb0e2f0
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:50Z"
      message: the WorkItem was completed
      observedGeneration: 1
      reason: WorkItemCompleted
      status: "False"
      type: Delivered
    finishedTime: "2027-01-01T11:47:50Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Superseded
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 33d80b84-878e-4531-9a2b-6bd95ce008b8
    name: digest-pending-20270101t1147-overdue-1-7ded4289
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: digest-pending-20270101t1147
      uid: 33d80b84-878e-4531-9a2b-6bd95ce008b8
    uid: 238038fe-456b-432e-81c3-69efff3453d8
  spec:
    idempotencyKey: work-item:33d80b84-878e-4531-9a2b-6bd95ce008b8:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:33d80b84-878e-4531-9a2b-6bd95ce008b8:status:Overdue:1:suspended","source":"/namespaces/released/workitems/digest-pending-20270101t1147","type":"dev.workitem.overdue.v1","subject":"digest-pending-20270101t1147","time":"2027-01-01T11:47:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"digest-pending-20270101t1147","uid":"33d80b84-878e-4531-9a2b-6bd95ce008b8","title":"Review
        access: 40 overdue, 11 due within 7 days, 3 snoozed","description":"Overdue
        (40)\n• Renew cm-acknowledged (High, due Fri 1 Jan 10:45, ada, acknowledged)\n•
        Renew cm-overdue (High, due Fri 1 Jan 10:45, ada)\n• Renew cm-reassigned (High,
        due Fri 1 Jan 10:45, bob)\n• Renew cm-deleted (High, due Fri 1 Jan 10:45,
        ada)\n• Imported overdue (due 31 Jan 2020 08:00, bob)\n• Renew cm-retained
        (due 29 Dec 2026 00:00, ada)\n• Board overdue (board-overdue-0be2fa60be, due
        29 Dec 2026 09:00, ada@example.com)\n• Do renewed-overridden-overdue (renewed-overridden-overdue,
        due 29 Dec 2026 12:46)\n• Do repeated (repeated, due 31 Dec 2026 11:46)\n•
        Renew cm-earlier-template-overdue (due Fri 1 Jan 10:45, ada)\n• Do restored-incident
        (restored-incident, due Fri 1 Jan 11:44)\n• Do restored-acknowledged (restored-acknowledged,
        due Fri 1 Jan 11:44, acknowledged)\n• Do restored-last (restored-last, due
        Fri 1 Jan 11:44)\n• Do restored-held (restored-held, due Fri 1 Jan 11:44)\n•
        Do restored-pending (restored-pending, due Fri 1 Jan 11:44)\n• Do escalated
        (escalated, due Fri 1 Jan 11:44)\n• Do overdue (overdue, due Fri 1 Jan 11:44)\n•
        Do unheard (unheard, due Fri 1 Jan 11:44)\n• Do plugin-ack-expired (plugin-ack-expired,
        due Fri 1 Jan 11:44)\n• Do plugin-acknowledged (plugin-acknowledged, due Fri
        1 Jan 11:44, acknowledged)\n• Review access (due Fri 1 Jan 11:45)\n• tracked-acknowledged
        (tracked-acknowledged, due Fri 1 Jan 11:45, acknowledged)\n• tracked-open
        (tracked-open, due Fri 1 Jan 11:45)\n• tracked-held (tracked-held, due Fri
        1 Jan 11:45)\n• tracked-pending (tracked-pending, due Fri 1 Jan 11:45)\n•
        Do channels-sent (channels-sent, due Fri 1 Jan 11:45)\n• Do incident-acknowledged
        (incident-acknowledged, due Fri 1 Jan 11:45, acknowledged)\n• Do channels-pending
        (channels-pending, due Fri 1 Jan 11:45)\n• Do grouping-0 (grouping-0, due
        Fri 1 Jan 11:45)\n• Do grouping-1 (grouping-1, due Fri 1 Jan 11:45)\n• Do
        grouping-2 (grouping-2, due Fri 1 Jan 11:45)\n• Do grouping-3 (grouping-3,
        due Fri 1 Jan 11:45)\n• Do grouping-4 (grouping-4, due Fri 1 Jan 11:45)\n•
        Do grouping-5 (grouping-5, due Fri 1 Jan 11:45)\n• Do grouping-6 (grouping-6,
        due Fri 1 Jan 11:45)\n• Do grouping-7 (grouping-7, due Fri 1 Jan 11:45)\n•
        Do grouping-8 (grouping-8, due Fri 1 Jan 11:45)\n• Do grouping-9 (grouping-9,
        due Fri 1 Jan 11:45)\n• Do snoozed-twice (snoozed-twice, due Fri 1 Jan 11:45)\n•
        Do rescheduled-overdue (rescheduled-overdue, due Fri 1 Jan 11:46)\n\nDue within
        7 days (11)\n• Renew cm-reminded (High, due Mon 4 Jan 00:00, ada)\n• Do open
        (open, due Fri 1 Jan 12:45)\n• Do snoozed (snoozed, due Fri 1 Jan 12:45)\n•
        Do reopened (reopened, due Fri 1 Jan 12:45)\n• Do reminded (reminded, due
        Sun 3 Jan 11:45)\n• Do plugin-reopened (plugin-reopened, due Sun 3 Jan 11:45,
        bob)\n• Review access (open, due Mon 4 Jan 08:00, ada)\n• Review access (due
        Mon 4 Jan 09:00, scheduled)\n• Review access (due Mon 4 Jan 09:00)\n• Review
        access (due Mon 4 Jan 09:00, scheduled)\n• Do rescheduled-reminded (rescheduled-reminded,
        due Mon 4 Jan 11:46)\n\nSnoozed (3)\n• Renew cm-snoozed (High, due Fri 1 Jan
        10:45, ada, snoozed until Sat 2 Jan 11:45)\n• Do plugin-snoozed (plugin-snoozed,
        due Fri 1 Jan 11:44, snoozed until Sat 2 Jan 11:45)\n• commented-snoozed (commented-snoozed,
        due Fri 1 Jan 11:45, snoozed until Sat 2 Jan 11:46)\n\nSome work of 1 schedule
        is missing (schedule released/invalid: timeZone \"Europe/Nowhere\" is unknown:
        use an IANA name such as Europe/Berlin or UTC).\n\nAs of Fri 1 Jan 2027 11:47
        (UTC).","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:47:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Review
        access: 40 overdue, 11 due within 7 days, 3 snoozed","digest":true,"shortID":"7ded428995549b1a7b3234c7"}}'
      format: Webhook
    payloadDigest: sha256:efc9a8df13eda18a3abe1b3f0fa71335d438a436ef5df773a12969e153102f1e
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-01T11:47:02Z"
    workItemRef:
      name: digest-pending-20270101t1147
      uid: 33d80b84-878e-4531-9a2b-6bd95ce008b8
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:03Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:03Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:47:03Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 61291ba6-a8d9-4103-ad67-4226d3579025
    name: digest-sent-20270101t1147-overdue-1-2a0bdfda
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: digest-sent-20270101t1147
      uid: 61291ba6-a8d9-4103-ad67-4226d3579025
    uid: 7addf731-68e6-474a-87ee-0b3e83a1b52e
  spec:
    idempotencyKey: work-item:61291ba6-a8d9-4103-ad67-4226d3579025:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:61291ba6-a8d9-4103-ad67-4226d3579025:status:Overdue:1:plain","source":"/namespaces/released/workitems/digest-sent-20270101t1147","type":"dev.workitem.overdue.v1","subject":"digest-sent-20270101t1147","time":"2027-01-01T11:47:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"digest-sent-20270101t1147","uid":"61291ba6-a8d9-4103-ad67-4226d3579025","title":"Review
        access: 40 overdue, 11 due within 7 days, 3 snoozed","description":"Overdue
        (40)\n• Renew cm-acknowledged (High, due Fri 1 Jan 10:45, ada, acknowledged)\n•
        Renew cm-overdue (High, due Fri 1 Jan 10:45, ada)\n• Renew cm-reassigned (High,
        due Fri 1 Jan 10:45, bob)\n• Renew cm-deleted (High, due Fri 1 Jan 10:45,
        ada)\n• Imported overdue (due 31 Jan 2020 08:00, bob)\n• Renew cm-retained
        (due 29 Dec 2026 00:00, ada)\n• Board overdue (board-overdue-0be2fa60be, due
        29 Dec 2026 09:00, ada@example.com)\n• Do renewed-overridden-overdue (renewed-overridden-overdue,
        due 29 Dec 2026 12:46)\n• Do repeated (repeated, due 31 Dec 2026 11:46)\n•
        Renew cm-earlier-template-overdue (due Fri 1 Jan 10:45, ada)\n• Do restored-incident
        (restored-incident, due Fri 1 Jan 11:44)\n• Do restored-acknowledged (restored-acknowledged,
        due Fri 1 Jan 11:44, acknowledged)\n• Do restored-last (restored-last, due
        Fri 1 Jan 11:44)\n• Do restored-held (restored-held, due Fri 1 Jan 11:44)\n•
        Do restored-pending (restored-pending, due Fri 1 Jan 11:44)\n• Do escalated
        (escalated, due Fri 1 Jan 11:44)\n• Do overdue (overdue, due Fri 1 Jan 11:44)\n•
        Do unheard (unheard, due Fri 1 Jan 11:44)\n• Do plugin-ack-expired (plugin-ack-expired,
        due Fri 1 Jan 11:44)\n• Do plugin-acknowledged (plugin-acknowledged, due Fri
        1 Jan 11:44, acknowledged)\n• Review access (due Fri 1 Jan 11:45)\n• tracked-acknowledged
        (tracked-acknowledged, due Fri 1 Jan 11:45, acknowledged)\n• tracked-open
        (tracked-open, due Fri 1 Jan 11:45)\n• tracked-held (tracked-held, due Fri
        1 Jan 11:45)\n• tracked-pending (tracked-pending, due Fri 1 Jan 11:45)\n•
        Do channels-sent (channels-sent, due Fri 1 Jan 11:45)\n• Do incident-acknowledged
        (incident-acknowledged, due Fri 1 Jan 11:45, acknowledged)\n• Do channels-pending
        (channels-pending, due Fri 1 Jan 11:45)\n• Do grouping-0 (grouping-0, due
        Fri 1 Jan 11:45)\n• Do grouping-1 (grouping-1, due Fri 1 Jan 11:45)\n• Do
        grouping-2 (grouping-2, due Fri 1 Jan 11:45)\n• Do grouping-3 (grouping-3,
        due Fri 1 Jan 11:45)\n• Do grouping-4 (grouping-4, due Fri 1 Jan 11:45)\n•
        Do grouping-5 (grouping-5, due Fri 1 Jan 11:45)\n• Do grouping-6 (grouping-6,
        due Fri 1 Jan 11:45)\n• Do grouping-7 (grouping-7, due Fri 1 Jan 11:45)\n•
        Do grouping-8 (grouping-8, due Fri 1 Jan 11:45)\n• Do grouping-9 (grouping-9,
        due Fri 1 Jan 11:45)\n• Do snoozed-twice (snoozed-twice, due Fri 1 Jan 11:45)\n•
        Do rescheduled-overdue (rescheduled-overdue, due Fri 1 Jan 11:46)\n\nDue within
        7 days (11)\n• Renew cm-reminded (High, due Mon 4 Jan 00:00, ada)\n• Do open
        (open, due Fri 1 Jan 12:45)\n• Do snoozed (snoozed, due Fri 1 Jan 12:45)\n•
        Do reopened (reopened, due Fri 1 Jan 12:45)\n• Do reminded (reminded, due
        Sun 3 Jan 11:45)\n• Do plugin-reopened (plugin-reopened, due Sun 3 Jan 11:45,
        bob)\n• Review access (open, due Mon 4 Jan 08:00, ada)\n• Review access (due
        Mon 4 Jan 09:00, scheduled)\n• Review access (due Mon 4 Jan 09:00)\n• Review
        access (due Mon 4 Jan 09:00, scheduled)\n• Do rescheduled-reminded (rescheduled-reminded,
        due Mon 4 Jan 11:46)\n\nSnoozed (3)\n• Renew cm-snoozed (High, due Fri 1 Jan
        10:45, ada, snoozed until Sat 2 Jan 11:45)\n• Do plugin-snoozed (plugin-snoozed,
        due Fri 1 Jan 11:44, snoozed until Sat 2 Jan 11:45)\n• commented-snoozed (commented-snoozed,
        due Fri 1 Jan 11:45, snoozed until Sat 2 Jan 11:46)\n\nSome work of 1 schedule
        is missing (schedule released/invalid: timeZone \"Europe/Nowhere\" is unknown:
        use an IANA name such as Europe/Berlin or UTC).\n\nAs of Fri 1 Jan 2027 11:47
        (UTC).","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:47:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Review
        access: 40 overdue, 11 due within 7 days, 3 snoozed","digest":true,"shortID":"2a0bdfda1045a13f18eecb1a"}}'
      format: Webhook
    payloadDigest: sha256:49655339abec766174947095e0fe35b0c3a51ed8df96c340d81af0a14b39df1f
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:47:02Z"
    workItemRef:
      name: digest-sent-20270101t1147
      uid: 61291ba6-a8d9-4103-ad67-4226d3579025
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:47:02Z"
    firstAttemptTime: "2027-01-01T11:47:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:47:02Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:47:02Z"
    lastAttempt:
      finishTime: "2027-01-01T11:47:02Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:47:02Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:47:02Z"
    sentTime: "2027-01-01T11:47:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f67006be-36f8-4364-9f99-6af9743c31bf
    name: escalated-escalated-1-1-3f2888f8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: f67006be-36f8-4364-9f99-6af9743c31bf
    uid: c432c0ef-5db6-4384-b081-74fc2e483abb
  spec:
    escalationLevel: 1
    idempotencyKey: work-item:f67006be-36f8-4364-9f99-6af9743c31bf:status:Escalated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f67006be-36f8-4364-9f99-6af9743c31bf:status:Escalated-1:1:plain","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.escalated.v1","subject":"escalated","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"f67006be-36f8-4364-9f99-6af9743c31bf","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Escalated","occurrence":1,"escalationLevel":1,"headline":"Escalation
        1, overdue: Do escalated","shortID":"3f2888f809d9df7a3d95da24"}}'
      format: Webhook
    payloadDigest: sha256:917a8b1df9179f5b889c4b2309a729d5b872df9518bee2d42ea824a9093939a4
    providerName: plain
    transition: Escalated
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: escalated
      uid: f67006be-36f8-4364-9f99-6af9743c31bf
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:48Z"
    firstAttemptTime: "2027-01-01T11:45:47Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:47Z"
    sentTime: "2027-01-01T11:45:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f67006be-36f8-4364-9f99-6af9743c31bf
    name: escalated-overdue-1-e26f9137
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: f67006be-36f8-4364-9f99-6af9743c31bf
    uid: aacc98c5-6403-473b-9f6f-c79ad39680f9
  spec:
    idempotencyKey: work-item:f67006be-36f8-4364-9f99-6af9743c31bf:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f67006be-36f8-4364-9f99-6af9743c31bf:status:Overdue:1:accepting","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.overdue.v1","subject":"escalated","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"f67006be-36f8-4364-9f99-6af9743c31bf","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do escalated","shortID":"e26f9137e0808c833a233f33"}}'
      format: Webhook
    payloadDigest: sha256:46f35fe0dc307e2fe166c57ed83594c26aa97e3895c51391ac63ca3b96708a10
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: escalated
      uid: f67006be-36f8-4364-9f99-6af9743c31bf
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:47Z"
    firstAttemptTime: "2027-01-01T11:45:47Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-01T11:45:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:47Z"
    sentTime: "2027-01-01T11:45:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f67006be-36f8-4364-9f99-6af9743c31bf
    name: escalated-overdue-1-f1234662
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: f67006be-36f8-4364-9f99-6af9743c31bf
    uid: 4a218f5d-548d-47c8-9296-4d21700d08ab
  spec:
    idempotencyKey: work-item:f67006be-36f8-4364-9f99-6af9743c31bf:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f67006be-36f8-4364-9f99-6af9743c31bf:status:Overdue:1:plain","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.overdue.v1","subject":"escalated","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"f67006be-36f8-4364-9f99-6af9743c31bf","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do escalated","shortID":"f123466230e690197fcab277"}}'
      format: Webhook
    payloadDigest: sha256:9b65ec83afefe4ad9ca75591cb47a89e33d80f3e9e7ba30f517423808deb04c7
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: escalated
      uid: f67006be-36f8-4364-9f99-6af9743c31bf
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:47Z"
    firstAttemptTime: "2027-01-01T11:45:47Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:47Z"
    sentTime: "2027-01-01T11:45:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:40Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b8432f6b-5b49-4deb-bdde-e6019b0ef51f
    name: grouping-0-overdue-1-5088bd81
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-0
      uid: b8432f6b-5b49-4deb-bdde-e6019b0ef51f
    uid: 3615d404-494d-48bf-8390-97c6bab3bb0c
  spec:
    idempotencyKey: work-item:b8432f6b-5b49-4deb-bdde-e6019b0ef51f:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-0","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-0","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803941,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-0"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-0 -n released --due 2027-01-01T11:45:41Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-0 -n released --due 2027-01-01T11:45:41Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-0 -n released --due 2027-01-01T11:45:41Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-0'
      format: Slack
    payloadDigest: sha256:c40e2337af7cbd29f5b2a381fbd6594693e0414e89f05e95d10da9c191c569c4
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-01T11:46:40Z"
    workItemRef:
      name: grouping-0
      uid: b8432f6b-5b49-4deb-bdde-e6019b0ef51f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:42Z"
    firstAttemptTime: "2027-01-01T11:46:42Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:42Z"
      group: 7cb42ecc352eb149f6f93717
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:42Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:42Z"
      group: 7cb42ecc352eb149f6f93717
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:42Z"
    observedCorrectionTime: "2027-01-01T11:45:25Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:42Z"
    sentTime: "2027-01-01T11:46:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:40Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 871e4ea5-87a1-4f2a-925c-1cf3575a7ae3
    name: grouping-1-overdue-1-90cdba49
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-1
      uid: 871e4ea5-87a1-4f2a-925c-1cf3575a7ae3
    uid: 7de90fe0-eb4c-4d0e-9ffd-959d4ed74750
  spec:
    idempotencyKey: work-item:871e4ea5-87a1-4f2a-925c-1cf3575a7ae3:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-1","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-1","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803941,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-1"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-1 -n released --due 2027-01-01T11:45:41Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-1 -n released --due 2027-01-01T11:45:41Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-1 -n released --due 2027-01-01T11:45:41Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-1'
      format: Slack
    payloadDigest: sha256:4f21cde7dcd9b73af2b3f92ac5f133626e5e62aed13633ce21e786a6a7f084d6
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-01T11:46:40Z"
    workItemRef:
      name: grouping-1
      uid: 871e4ea5-87a1-4f2a-925c-1cf3575a7ae3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:42Z"
    firstAttemptTime: "2027-01-01T11:46:42Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:42Z"
      group: 7cb42ecc352eb149f6f93717
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:42Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:42Z"
      group: 7cb42ecc352eb149f6f93717
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:42Z"
    observedCorrectionTime: "2027-01-01T11:45:25Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:42Z"
    sentTime: "2027-01-01T11:46:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:40Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2e51cc85-47bd-4325-bf87-da46e4655dd3
    name: grouping-2-overdue-1-0d247c39
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-2
      uid: 2e51cc85-47bd-4325-bf87-da46e4655dd3
    uid: 6c65ec74-5d9b-4576-a915-8afc1939d737
  spec:
    idempotencyKey: work-item:2e51cc85-47bd-4325-bf87-da46e4655dd3:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-2","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-2","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803941,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-2"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-2 -n released --due 2027-01-01T11:45:41Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-2 -n released --due 2027-01-01T11:45:41Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-2 -n released --due 2027-01-01T11:45:41Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-2'
      format: Slack
    payloadDigest: sha256:919bd310feabd4047bae98afbd693dde06bfb9b96f3d5b9bd7818f3f8c44b038
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-01T11:46:40Z"
    workItemRef:
      name: grouping-2
      uid: 2e51cc85-47bd-4325-bf87-da46e4655dd3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:42Z"
    firstAttemptTime: "2027-01-01T11:46:42Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:42Z"
      group: 7cb42ecc352eb149f6f93717
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:42Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:42Z"
      group: 7cb42ecc352eb149f6f93717
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:42Z"
    observedCorrectionTime: "2027-01-01T11:45:25Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:42Z"
    sentTime: "2027-01-01T11:46:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:40Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9c291375-dc6a-4859-954f-ef9cf1939587
    name: grouping-3-overdue-1-1c7366d5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-3
      uid: 9c291375-dc6a-4859-954f-ef9cf1939587
    uid: beabebf6-9c84-4b40-8d03-a53dc962c5db
  spec:
    idempotencyKey: work-item:9c291375-dc6a-4859-954f-ef9cf1939587:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-3","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-3","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803941,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-3"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-3 -n released --due 2027-01-01T11:45:41Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-3 -n released --due 2027-01-01T11:45:41Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-3 -n released --due 2027-01-01T11:45:41Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-3'
      format: Slack
    payloadDigest: sha256:fda9f1a93a6d34baa2b5008634937756264f24651eaf1e28926a7c834d70261a
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-01T11:46:40Z"
    workItemRef:
      name: grouping-3
      uid: 9c291375-dc6a-4859-954f-ef9cf1939587
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:42Z"
    firstAttemptTime: "2027-01-01T11:46:42Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:42Z"
      group: 7cb42ecc352eb149f6f93717
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:42Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:42Z"
      group: 7cb42ecc352eb149f6f93717
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:42Z"
    observedCorrectionTime: "2027-01-01T11:45:25Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:42Z"
    sentTime: "2027-01-01T11:46:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:40Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a7fcdccd-0b67-4f25-8b17-1cd57c1b1ade
    name: grouping-4-overdue-1-7f84dacd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-4
      uid: a7fcdccd-0b67-4f25-8b17-1cd57c1b1ade
    uid: 4db2e687-17fc-4ec7-9c38-87fd0ce6d1ce
  spec:
    idempotencyKey: work-item:a7fcdccd-0b67-4f25-8b17-1cd57c1b1ade:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-4","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-4","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803941,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-4"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-4 -n released --due 2027-01-01T11:45:41Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-4 -n released --due 2027-01-01T11:45:41Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-4 -n released --due 2027-01-01T11:45:41Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-4'
      format: Slack
    payloadDigest: sha256:ac8ff038bfbfcc61b8f6626bc5d1acd55bba8da8f60f2ab497d2dfe71245775d
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-01T11:46:40Z"
    workItemRef:
      name: grouping-4
      uid: a7fcdccd-0b67-4f25-8b17-1cd57c1b1ade
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:42Z"
    firstAttemptTime: "2027-01-01T11:46:42Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:42Z"
      group: 7cb42ecc352eb149f6f93717
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:42Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:42Z"
      group: 7cb42ecc352eb149f6f93717
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:42Z"
    observedCorrectionTime: "2027-01-01T11:45:25Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:42Z"
    sentTime: "2027-01-01T11:46:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c1b46cfa-41e1-481f-a07a-3609050d1aa7
    name: grouping-5-overdue-1-b7617605
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-5
      uid: c1b46cfa-41e1-481f-a07a-3609050d1aa7
    uid: 7dec2435-8768-4bfe-8e51-ce8fc402c78a
  spec:
    idempotencyKey: work-item:c1b46cfa-41e1-481f-a07a-3609050d1aa7:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-5","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-5","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803943,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-5"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-5 -n released --due 2027-01-01T11:45:43Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-5 -n released --due 2027-01-01T11:45:43Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-5 -n released --due 2027-01-01T11:45:43Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-5'
      format: Slack
    payloadDigest: sha256:ccdad655c1a1c38ca8aa83626692d5db99e766effe61aa632d1f1a2159bc788c
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-01T11:46:42Z"
    workItemRef:
      name: grouping-5
      uid: c1b46cfa-41e1-481f-a07a-3609050d1aa7
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:42Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: eec18e90-556c-4de8-bdae-2ef7b238674b
    name: grouping-6-overdue-1-2549db8d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-6
      uid: eec18e90-556c-4de8-bdae-2ef7b238674b
    uid: 9bd35276-1ac9-42b4-bcbd-f5bd217fff8c
  spec:
    idempotencyKey: work-item:eec18e90-556c-4de8-bdae-2ef7b238674b:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-6","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-6","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803943,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-6"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-6 -n released --due 2027-01-01T11:45:43Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-6 -n released --due 2027-01-01T11:45:43Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-6 -n released --due 2027-01-01T11:45:43Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-6'
      format: Slack
    payloadDigest: sha256:3d584519e9bb4ff43eeb846a41eb600eeb3da452943e7aae6ece1adccbeff378
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-01T11:46:42Z"
    workItemRef:
      name: grouping-6
      uid: eec18e90-556c-4de8-bdae-2ef7b238674b
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:42Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a4563f3e-d393-41b9-bf73-2436f377b611
    name: grouping-7-overdue-1-e9422ab1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-7
      uid: a4563f3e-d393-41b9-bf73-2436f377b611
    uid: 5f46cb0b-51c4-4ee4-98e6-4c0fa7ae23aa
  spec:
    idempotencyKey: work-item:a4563f3e-d393-41b9-bf73-2436f377b611:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-7","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-7","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803943,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-7"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-7 -n released --due 2027-01-01T11:45:43Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-7 -n released --due 2027-01-01T11:45:43Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-7 -n released --due 2027-01-01T11:45:43Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-7'
      format: Slack
    payloadDigest: sha256:c29e57e34604edbe2778ae9ed66e0743b8bddc7c5e7ed3a7e202a482ac63e862
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-01T11:46:42Z"
    workItemRef:
      name: grouping-7
      uid: a4563f3e-d393-41b9-bf73-2436f377b611
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:42Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9909dda4-f431-4c07-ab18-3a76a6075bbf
    name: grouping-8-overdue-1-5e1071a3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-8
      uid: 9909dda4-f431-4c07-ab18-3a76a6075bbf
    uid: 49cb1f02-8b9e-4ff0-8a31-f13257bef56b
  spec:
    idempotencyKey: work-item:9909dda4-f431-4c07-ab18-3a76a6075bbf:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-8","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-8","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803943,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-8"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-8 -n released --due 2027-01-01T11:45:43Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-8 -n released --due 2027-01-01T11:45:43Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-8 -n released --due 2027-01-01T11:45:43Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-8'
      format: Slack
    payloadDigest: sha256:7486a768f597d3b0c304b5c0e19327a77e6c8ab36f23eb1dd2f493ba03d999a2
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-01T11:46:42Z"
    workItemRef:
      name: grouping-8
      uid: 9909dda4-f431-4c07-ab18-3a76a6075bbf
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:42Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 90db8038-2c71-4861-a682-7a88474eef6d
    name: grouping-9-overdue-1-69357094
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-9
      uid: 90db8038-2c71-4861-a682-7a88474eef6d
    uid: 4af81962-a8d6-4266-ab7d-5e6ceced94f8
  spec:
    idempotencyKey: work-item:90db8038-2c71-4861-a682-7a88474eef6d:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-9","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-9","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803943,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-9"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-9 -n released --due 2027-01-01T11:45:43Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-9 -n released --due 2027-01-01T11:45:43Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-9 -n released --due 2027-01-01T11:45:43Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-9'
      format: Slack
    payloadDigest: sha256:1769522f1191ae88cce90c97726e39634b2f11a532a9152ed64586ff41437197
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-01T11:46:42Z"
    workItemRef:
      name: grouping-9
      uid: 90db8038-2c71-4861-a682-7a88474eef6d
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:42Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:42Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:23Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 66bf3574-6984-4a97-a4b4-50b3b82c8047
    name: imported-completed-overdue-1-13a22059
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: imported-completed
      uid: 66bf3574-6984-4a97-a4b4-50b3b82c8047
    uid: 004182f0-a8e2-4c81-8c69-2730d8677404
  spec:
    idempotencyKey: work-item:66bf3574-6984-4a97-a4b4-50b3b82c8047:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:66bf3574-6984-4a97-a4b4-50b3b82c8047:status:Overdue:1:plain","source":"/namespaces/released/workitems/imported-completed","type":"dev.workitem.overdue.v1","subject":"imported-completed","time":"2027-01-01T11:46:23Z","datacontenttype":"application/json","data":{"namespace":"released","name":"imported-completed","uid":"66bf3574-6984-4a97-a4b4-50b3b82c8047","title":"Imported
        completed","description":"","assignee":"ada","priority":"Normal","dueTime":"2020-08-15T07:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2330
        days overdue: Imported completed","shortID":"13a22059963acd27cf0eb0cd"}}'
      format: Webhook
    payloadDigest: sha256:30787455df4e2736cd78fff4fcc891cb45509d7cb752febbcbba9279b38cdbfd
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:46:23Z"
    workItemRef:
      name: imported-completed
      uid: 66bf3574-6984-4a97-a4b4-50b3b82c8047
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:24Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:24Z"
    firstAttemptTime: "2027-01-01T11:46:23Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:24Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:23Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:24Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:23Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:23Z"
    sentTime: "2027-01-01T11:46:24Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:23Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: cc20940d-200f-4baa-9f01-a63de9cb8cd2
    name: imported-overdue-overdue-1-9e16d9c6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: imported-overdue
      uid: cc20940d-200f-4baa-9f01-a63de9cb8cd2
    uid: 3e80d6cf-2430-4f8d-8019-d065244df68c
  spec:
    idempotencyKey: work-item:cc20940d-200f-4baa-9f01-a63de9cb8cd2:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:cc20940d-200f-4baa-9f01-a63de9cb8cd2:status:Overdue:1:plain","source":"/namespaces/released/workitems/imported-overdue","type":"dev.workitem.overdue.v1","subject":"imported-overdue","time":"2027-01-01T11:46:23Z","datacontenttype":"application/json","data":{"namespace":"released","name":"imported-overdue","uid":"cc20940d-200f-4baa-9f01-a63de9cb8cd2","title":"Imported
        overdue","description":"","assignee":"bob","priority":"Normal","dueTime":"2020-01-31T08:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2527
        days overdue: Imported overdue","shortID":"9e16d9c60f4c7791703dc515"}}'
      format: Webhook
    payloadDigest: sha256:833d2fceef3d0a98dca3cbc5e1e57c8ad6c20d436fd3bf0ca1114adddf69a229
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:46:23Z"
    workItemRef:
      name: imported-overdue
      uid: cc20940d-200f-4baa-9f01-a63de9cb8cd2
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:24Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:24Z"
    firstAttemptTime: "2027-01-01T11:46:23Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:24Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:23Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:24Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:23Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:23Z"
    sentTime: "2027-01-01T11:46:24Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:23Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: df14901f-7839-4ef3-b7e1-82c7e5d6eb48
    name: imported-renewed-overdue-1-2776213d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: imported-renewed
      uid: df14901f-7839-4ef3-b7e1-82c7e5d6eb48
    uid: bae68227-5728-41bf-8262-66733ed03157
  spec:
    idempotencyKey: work-item:df14901f-7839-4ef3-b7e1-82c7e5d6eb48:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:df14901f-7839-4ef3-b7e1-82c7e5d6eb48:status:Overdue:1:plain","source":"/namespaces/released/workitems/imported-renewed","type":"dev.workitem.overdue.v1","subject":"imported-renewed","time":"2027-01-01T11:46:23Z","datacontenttype":"application/json","data":{"namespace":"released","name":"imported-renewed","uid":"df14901f-7839-4ef3-b7e1-82c7e5d6eb48","title":"Imported
        renewed","description":"","assignee":"ada","priority":"Normal","dueTime":"2020-09-15T07:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2299
        days overdue: Imported renewed","shortID":"2776213dc1152337a1f5f4b8"}}'
      format: Webhook
    payloadDigest: sha256:5f1fe335480ca513eecd6b03603ffa80c5de20af19d09bac4346580ce7fbf344
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:46:23Z"
    workItemRef:
      name: imported-renewed
      uid: df14901f-7839-4ef3-b7e1-82c7e5d6eb48
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:24Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:24Z"
    firstAttemptTime: "2027-01-01T11:46:23Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:24Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:23Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:24Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:23Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:23Z"
    sentTime: "2027-01-01T11:46:24Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:38Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2c523808-29a8-4106-bf0c-fe666e5f3ec2
    name: incident-acknowledged-acknowledged-1-1-2535ce59
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-acknowledged
      uid: 2c523808-29a8-4106-bf0c-fe666e5f3ec2
    uid: ee47ad59-4f63-48d2-b009-cf8b2ae4bf50
  spec:
    idempotencyKey: work-item:2c523808-29a8-4106-bf0c-fe666e5f3ec2:status:Acknowledged-1:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"acknowledge","dedup_key":"work-item:2c523808-29a8-4106-bf0c-fe666e5f3ec2:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
      replyTo: 0dd9bc7568e2c142
    payloadDigest: sha256:e4e3f69c3537ffdfa638718665ba5b81bb3a78fca02eb2764e549a6279f48687
    providerName: pager
    transition: Acknowledged
    transitionTime: "2027-01-01T11:46:38Z"
    workItemRef:
      name: incident-acknowledged
      uid: 2c523808-29a8-4106-bf0c-fe666e5f3ec2
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:38Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:38Z"
    firstAttemptTime: "2027-01-01T11:46:38Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-01T11:46:38Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:38Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:38Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:38Z"
    observedCorrectionTime: "2027-01-01T11:45:25Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-01T11:46:38Z"
    sentTime: "2027-01-01T11:46:38Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:37Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: incident-acknowledged-cleared-deletion-b49aefb62964-1-c340ef3e
    namespace: released
    uid: f9e37955-3a68-4cbb-b33c-16ce5414c6d8
  spec:
    idempotencyKey: work-item:2c523808-29a8-4106-bf0c-fe666e5f3ec2:status:Cleared-deletion-b49aefb62964:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:2c523808-29a8-4106-bf0c-fe666e5f3ec2:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:3f2bbdbb041612d8f4e1672f984f2c68a423e7eabd66e96be1af347399beb88f
    providerName: pager
    transition: Cleared
    workItemRef:
      name: incident-acknowledged
      uid: 2c523808-29a8-4106-bf0c-fe666e5f3ec2
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:37Z"
      message: 'dormant: resolves the incident work-item:2c523808-29a8-4106-bf0c-fe666e5f3ec2:status:Overdue:1:pager
        if the WorkItem is deleted; no action is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
    receipt: 0dd9bc7568e2c142
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:37Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2c523808-29a8-4106-bf0c-fe666e5f3ec2
    name: incident-acknowledged-overdue-1-b49aefb6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-acknowledged
      uid: 2c523808-29a8-4106-bf0c-fe666e5f3ec2
    uid: 925152eb-bd8b-456d-86e6-3af130d5f191
  spec:
    idempotencyKey: work-item:2c523808-29a8-4106-bf0c-fe666e5f3ec2:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:2c523808-29a8-4106-bf0c-fe666e5f3ec2:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do incident-acknowledged","source":"released/incident-acknowledged","severity":"warning","timestamp":"2027-01-01T11:46:37Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack incident-acknowledged -n released --due 2027-01-01T11:45:38Z
        --for 24h","Due":"Friday, 1 January 2027, 11:45 UTC","Mark as done":"kubectl
        workitem complete incident-acknowledged -n released --due 2027-01-01T11:45:38Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze incident-acknowledged -n released --due 2027-01-01T11:45:38Z
        --for 2h","Work item":"released/incident-acknowledged"}},"client":"WorkItem
        operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:890f1273da2e36ec74717195e17409ef750d6afc601e66f3b6677bf098837740
    providerName: pager
    transition: Overdue
    transitionTime: "2027-01-01T11:46:37Z"
    workItemRef:
      name: incident-acknowledged
      uid: 2c523808-29a8-4106-bf0c-fe666e5f3ec2
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:37Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:37Z"
    firstAttemptTime: "2027-01-01T11:46:37Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-01T11:46:37Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:37Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:37Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:37Z"
    observedCorrectionTime: "2027-01-01T11:45:25Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-01T11:46:37Z"
    sentTime: "2027-01-01T11:46:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: incident-deleted-cleared-deletion-8c302240dc8c-1-6142518d
    namespace: released
    uid: b4077d6d-806e-43c5-8fc8-5c24c03a8f22
  spec:
    idempotencyKey: work-item:91299a6a-36fb-4f8d-9144-1ba2bb0f1b25:status:Cleared-deletion-8c302240dc8c:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:91299a6a-36fb-4f8d-9144-1ba2bb0f1b25:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:ac8b6a26c8fab558fb074140e974f3fd099f4e3b8eebbca8c80cbc46b72d0348
    providerName: pager
    transition: Cleared
    workItemRef:
      name: incident-deleted
      uid: 91299a6a-36fb-4f8d-9144-1ba2bb0f1b25
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:39Z"
    guarantee: EffectivelyOnce
    nextAttemptTime: "2027-01-01T11:47:50Z"
    observedGeneration: 1
    phase: Pending
    receipt: 0dd9bc7568e2c142
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:38Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7c99bc07-58e7-4b34-8964-6029ba26f989
    name: incident-resolved-cleared-1-1-d29e2d4d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-resolved
      uid: 7c99bc07-58e7-4b34-8964-6029ba26f989
    uid: 5d1ed3f9-28ef-4844-a15c-18a422c06671
  spec:
    idempotencyKey: work-item:7c99bc07-58e7-4b34-8964-6029ba26f989:status:Cleared-1:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:7c99bc07-58e7-4b34-8964-6029ba26f989:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
      replyTo: 0dd9bc7568e2c142
    payloadDigest: sha256:fc630ac0fe78d4e2b85440d71c4b3270d719ec9824f36c917d241693450a0b95
    providerName: pager
    transition: Cleared
    transitionTime: "2027-01-01T11:46:38Z"
    workItemRef:
      name: incident-resolved
      uid: 7c99bc07-58e7-4b34-8964-6029ba26f989
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:39Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:39Z"
    firstAttemptTime: "2027-01-01T11:46:38Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-01T11:46:39Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:38Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:39Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:38Z"
    observedCorrectionTime: "2027-01-01T11:45:25Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-01T11:46:38Z"
    sentTime: "2027-01-01T11:46:39Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:38Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7c99bc07-58e7-4b34-8964-6029ba26f989
    name: incident-resolved-overdue-1-ecdafab2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-resolved
      uid: 7c99bc07-58e7-4b34-8964-6029ba26f989
    uid: d4c08eba-bcb7-40ae-81aa-ae6cac768882
  spec:
    idempotencyKey: work-item:7c99bc07-58e7-4b34-8964-6029ba26f989:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:7c99bc07-58e7-4b34-8964-6029ba26f989:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do incident-resolved","source":"released/incident-resolved","severity":"warning","timestamp":"2027-01-01T11:46:38Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack incident-resolved -n released --due 2027-01-01T11:45:39Z --for
        24h","Due":"Friday, 1 January 2027, 11:45 UTC","Mark as done":"kubectl workitem
        complete incident-resolved -n released --due 2027-01-01T11:45:39Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze incident-resolved -n released --due 2027-01-01T11:45:39Z --for
        2h","Work item":"released/incident-resolved"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:83750797651f24438af3b317e9772c53358d0c442f9938d8cd2b406bf7ace0be
    providerName: pager
    transition: Overdue
    transitionTime: "2027-01-01T11:46:38Z"
    workItemRef:
      name: incident-resolved
      uid: 7c99bc07-58e7-4b34-8964-6029ba26f989
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:38Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:38Z"
    firstAttemptTime: "2027-01-01T11:46:38Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-01T11:46:38Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:38Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:38Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:38Z"
    observedCorrectionTime: "2027-01-01T11:45:25Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-01T11:46:38Z"
    sentTime: "2027-01-01T11:46:38Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:53Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 334e6a4b-647d-4620-8c88-088576ebe3ed
    name: marked-overdue-1-da432117
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: marked
      uid: 334e6a4b-647d-4620-8c88-088576ebe3ed
    uid: d3902eb2-2ef5-461b-864a-230aadf42a4d
  spec:
    idempotencyKey: work-item:334e6a4b-647d-4620-8c88-088576ebe3ed:status:Overdue:1:rejecting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:334e6a4b-647d-4620-8c88-088576ebe3ed:status:Overdue:1:rejecting","source":"/namespaces/released/workitems/marked","type":"dev.workitem.overdue.v1","subject":"marked","time":"2027-01-01T11:47:53Z","datacontenttype":"application/json","data":{"namespace":"released","name":"marked","uid":"334e6a4b-647d-4620-8c88-088576ebe3ed","title":"Do
        marked","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:54Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do marked","shortID":"da432117147f64675f656e89"}}'
      format: Webhook
    payloadDigest: sha256:eb999fc9fc486e4481f5c95ce9bc83b1f77898c385b02c63f364cdb2b4a13e2d
    providerName: rejecting
    transition: Overdue
    transitionTime: "2027-01-01T11:47:53Z"
    workItemRef:
      name: marked
      uid: 334e6a4b-647d-4620-8c88-088576ebe3ed
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:58Z"
      message: 'by ada: They were called.'
      observedGeneration: 1
      reason: MarkedSent
      status: "True"
      type: Delivered
    decision:
      action: MarkSent
      by: ada
      reason: They were called.
      time: "2027-01-01T11:47:58Z"
    finishedTime: "2027-01-01T11:47:58Z"
    firstAttemptTime: "2027-01-01T11:47:53Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:47:53Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-01T11:47:53Z"
    lastAttempt:
      finishTime: "2027-01-01T11:47:53Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-01T11:47:53Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:47:53Z"
    sentTime: "2027-01-01T11:47:58Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:27Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: acc4d79d-a693-4e3b-8467-5c03f6f3b8bd
    name: missed-20270101t1145-overdue-1-66ce6e55
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: missed-20270101t1145
      uid: acc4d79d-a693-4e3b-8467-5c03f6f3b8bd
    uid: 158c9714-3565-459d-b85b-2c23a8bbc04d
  spec:
    idempotencyKey: work-item:acc4d79d-a693-4e3b-8467-5c03f6f3b8bd:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:acc4d79d-a693-4e3b-8467-5c03f6f3b8bd:status:Overdue:1:plain","source":"/namespaces/released/workitems/missed-20270101t1145","type":"dev.workitem.overdue.v1","subject":"missed-20270101t1145","time":"2027-01-01T11:45:27Z","datacontenttype":"application/json","data":{"namespace":"released","name":"missed-20270101t1145","uid":"acc4d79d-a693-4e3b-8467-5c03f6f3b8bd","title":"Review
        access","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:45:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Review access","shortID":"66ce6e55af6a6a3d5c1f4013"}}'
      format: Webhook
    payloadDigest: sha256:3c0dc018bb58b066d50cc19ee23278b71d68be6193e1f2e460a7518192f1c31d
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:27Z"
    workItemRef:
      name: missed-20270101t1145
      uid: acc4d79d-a693-4e3b-8467-5c03f6f3b8bd
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:27Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:27Z"
    firstAttemptTime: "2027-01-01T11:45:27Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:27Z"
      holder: vm_b0132332-9f65-4cd4-9027-2435b80a00d6
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:27Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:27Z"
      holder: vm_b0132332-9f65-4cd4-9027-2435b80a00d6
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:27Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:27Z"
    sentTime: "2027-01-01T11:45:27Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8b673073-1f5e-4841-8c84-71a217151723
    name: overdue-overdue-1-26c9b3e9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: overdue
      uid: 8b673073-1f5e-4841-8c84-71a217151723
    uid: dc01b581-8585-4159-881d-968ae6f693b1
  spec:
    idempotencyKey: work-item:8b673073-1f5e-4841-8c84-71a217151723:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8b673073-1f5e-4841-8c84-71a217151723:status:Overdue:1:plain","source":"/namespaces/released/workitems/overdue","type":"dev.workitem.overdue.v1","subject":"overdue","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"overdue","uid":"8b673073-1f5e-4841-8c84-71a217151723","title":"Do
        overdue","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do overdue","shortID":"26c9b3e9a75a2761d723d95f"}}'
      format: Webhook
    payloadDigest: sha256:ed27a00039ce4520976aec8fb99069565f04ed439ca05e9e64c6d13fcd013e2d
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: overdue
      uid: 8b673073-1f5e-4841-8c84-71a217151723
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:47Z"
    firstAttemptTime: "2027-01-01T11:45:47Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:47Z"
    sentTime: "2027-01-01T11:45:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8b673073-1f5e-4841-8c84-71a217151723
    name: overdue-overdue-1-340c3c2d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: overdue
      uid: 8b673073-1f5e-4841-8c84-71a217151723
    uid: 24ea34c4-a16b-4357-9df0-62c578664f18
  spec:
    idempotencyKey: work-item:8b673073-1f5e-4841-8c84-71a217151723:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8b673073-1f5e-4841-8c84-71a217151723:status:Overdue:1:accepting","source":"/namespaces/released/workitems/overdue","type":"dev.workitem.overdue.v1","subject":"overdue","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"overdue","uid":"8b673073-1f5e-4841-8c84-71a217151723","title":"Do
        overdue","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do overdue","shortID":"340c3c2df1a77e2f15305685"}}'
      format: Webhook
    payloadDigest: sha256:09fde85f72b82df6baf97a13ebd6636ec20e9a8d8eaa959bc18e4547f37da156
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: overdue
      uid: 8b673073-1f5e-4841-8c84-71a217151723
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:47Z"
    firstAttemptTime: "2027-01-01T11:45:47Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-01T11:45:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:47Z"
    sentTime: "2027-01-01T11:45:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:52Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f29a6736-c71c-4214-974f-0674bd653b4f
    name: plugin-ack-expired-overdue-1-3749edc4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-ack-expired
      uid: f29a6736-c71c-4214-974f-0674bd653b4f
    uid: 20200298-2c45-49fc-9ccf-d7ee7e830d77
  spec:
    idempotencyKey: work-item:f29a6736-c71c-4214-974f-0674bd653b4f:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f29a6736-c71c-4214-974f-0674bd653b4f:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-ack-expired","type":"dev.workitem.overdue.v1","subject":"plugin-ack-expired","time":"2027-01-01T11:45:52Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-ack-expired","uid":"f29a6736-c71c-4214-974f-0674bd653b4f","title":"Do
        plugin-ack-expired","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:53Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-ack-expired","shortID":"3749edc4dea9b25fad717718"}}'
      format: Webhook
    payloadDigest: sha256:58bebfaac0278138415b1b987aca550ff5f91d7c9648ab7db99553710762f4ee
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:52Z"
    workItemRef:
      name: plugin-ack-expired
      uid: f29a6736-c71c-4214-974f-0674bd653b4f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:52Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:52Z"
    firstAttemptTime: "2027-01-01T11:45:52Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:52Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:52Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:52Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:52Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:52Z"
    sentTime: "2027-01-01T11:45:52Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:58Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f29a6736-c71c-4214-974f-0674bd653b4f
    name: plugin-ack-expired-repeated-1-1-12e21f8b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-ack-expired
      uid: f29a6736-c71c-4214-974f-0674bd653b4f
    uid: 4fb35e19-e261-4318-949a-0c7f99604d59
  spec:
    idempotencyKey: work-item:f29a6736-c71c-4214-974f-0674bd653b4f:status:Repeated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f29a6736-c71c-4214-974f-0674bd653b4f:status:Repeated-1:1:plain","source":"/namespaces/released/workitems/plugin-ack-expired","type":"dev.workitem.repeated.v1","subject":"plugin-ack-expired","time":"2027-01-01T11:45:58Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-ack-expired","uid":"f29a6736-c71c-4214-974f-0674bd653b4f","title":"Do
        plugin-ack-expired","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:53Z","transition":"Repeated","occurrence":1,"escalationLevel":0,"headline":"Acknowledgement
        ended, overdue: Do plugin-ack-expired","cause":"AcknowledgementEnded","shortID":"12e21f8b37e02dff319efed1"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:a69d3da9fecb39f17068ff5c522af43bd8129db3fc8cdbbe69d8c1b1d8b8c3e1
    providerName: plain
    transition: Repeated
    transitionTime: "2027-01-01T11:45:58Z"
    workItemRef:
      name: plugin-ack-expired
      uid: f29a6736-c71c-4214-974f-0674bd653b4f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:58Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:58Z"
    firstAttemptTime: "2027-01-01T11:45:58Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:58Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:58Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:58Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:58Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:58Z"
    sentTime: "2027-01-01T11:45:58Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:52Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 33fa1e8c-52b6-4a8a-a37d-50a906dad677
    name: plugin-acknowledged-overdue-1-124c79a5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-acknowledged
      uid: 33fa1e8c-52b6-4a8a-a37d-50a906dad677
    uid: 243ba585-98a3-473e-bc76-5442b56594ad
  spec:
    idempotencyKey: work-item:33fa1e8c-52b6-4a8a-a37d-50a906dad677:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:33fa1e8c-52b6-4a8a-a37d-50a906dad677:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-acknowledged","type":"dev.workitem.overdue.v1","subject":"plugin-acknowledged","time":"2027-01-01T11:45:52Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-acknowledged","uid":"33fa1e8c-52b6-4a8a-a37d-50a906dad677","title":"Do
        plugin-acknowledged","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:53Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-acknowledged","shortID":"124c79a525d3679269772eb0"}}'
      format: Webhook
    payloadDigest: sha256:8ed759093d57761347b0e1abb686c1ec83d5a3e09a28e221b280b4352634d3d6
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:52Z"
    workItemRef:
      name: plugin-acknowledged
      uid: 33fa1e8c-52b6-4a8a-a37d-50a906dad677
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:52Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:52Z"
    firstAttemptTime: "2027-01-01T11:45:52Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:52Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:52Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:52Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:52Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:52Z"
    sentTime: "2027-01-01T11:45:52Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ddd7a13e-c775-44c5-807a-3fb2504452e6
    name: plugin-cancelled-overdue-1-c870df3c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-cancelled
      uid: ddd7a13e-c775-44c5-807a-3fb2504452e6
    uid: 0889ab24-3996-4170-a31e-2d44c4c62988
  spec:
    idempotencyKey: work-item:ddd7a13e-c775-44c5-807a-3fb2504452e6:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ddd7a13e-c775-44c5-807a-3fb2504452e6:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-cancelled","type":"dev.workitem.overdue.v1","subject":"plugin-cancelled","time":"2027-01-01T11:45:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-cancelled","uid":"ddd7a13e-c775-44c5-807a-3fb2504452e6","title":"Do
        plugin-cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:52Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-cancelled","shortID":"c870df3c17f175a033259304"}}'
      format: Webhook
    payloadDigest: sha256:b03e8d0b584870737c5e21a9a760715046a615d7ee8dcb45455c2cedc6ea894f
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:51Z"
    workItemRef:
      name: plugin-cancelled
      uid: ddd7a13e-c775-44c5-807a-3fb2504452e6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:51Z"
    firstAttemptTime: "2027-01-01T11:45:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:51Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:51Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:51Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:51Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:51Z"
    sentTime: "2027-01-01T11:45:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:53Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6cd9c9c7-5950-4dbb-8bc6-6a62d491d1a1
    name: plugin-completed-overdue-1-70c3b5ca
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-completed
      uid: 6cd9c9c7-5950-4dbb-8bc6-6a62d491d1a1
    uid: f717136b-86b6-4cb9-bbb9-0ffdd5a2205a
  spec:
    idempotencyKey: work-item:6cd9c9c7-5950-4dbb-8bc6-6a62d491d1a1:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6cd9c9c7-5950-4dbb-8bc6-6a62d491d1a1:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-completed","type":"dev.workitem.overdue.v1","subject":"plugin-completed","time":"2027-01-01T11:45:53Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-completed","uid":"6cd9c9c7-5950-4dbb-8bc6-6a62d491d1a1","title":"Do
        plugin-completed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:54Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-completed","shortID":"70c3b5caaeb5e4304e8f7eb3"}}'
      format: Webhook
    payloadDigest: sha256:4c665a48e492ccb64fc2a6719deb532aeae4995dc8aa4ae168b2d0a92ca034aa
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:53Z"
    workItemRef:
      name: plugin-completed
      uid: 6cd9c9c7-5950-4dbb-8bc6-6a62d491d1a1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:53Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:53Z"
    firstAttemptTime: "2027-01-01T11:45:53Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:53Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:53Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:53Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:53Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:53Z"
    sentTime: "2027-01-01T11:45:53Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:53Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a597f190-5b1e-45eb-b055-ef127e6e35a3
    name: plugin-snoozed-overdue-1-b3e26c48
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-snoozed
      uid: a597f190-5b1e-45eb-b055-ef127e6e35a3
    uid: 659d85de-fb7a-475f-b2f7-839d4581551c
  spec:
    idempotencyKey: work-item:a597f190-5b1e-45eb-b055-ef127e6e35a3:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:a597f190-5b1e-45eb-b055-ef127e6e35a3:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-snoozed","type":"dev.workitem.overdue.v1","subject":"plugin-snoozed","time":"2027-01-01T11:45:53Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-snoozed","uid":"a597f190-5b1e-45eb-b055-ef127e6e35a3","title":"Do
        plugin-snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:54Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-snoozed","shortID":"b3e26c48afce4ef926000aa3"}}'
      format: Webhook
    payloadDigest: sha256:33f1dde2f2263c8b672b5c75444d40f348acc4ffab0145723c341b8fbfc6775d
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:53Z"
    workItemRef:
      name: plugin-snoozed
      uid: a597f190-5b1e-45eb-b055-ef127e6e35a3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:53Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:53Z"
    firstAttemptTime: "2027-01-01T11:45:53Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:53Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:53Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:53Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:53Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:53Z"
    sentTime: "2027-01-01T11:45:53Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d5372399-0cea-422b-a257-bfeebfa813df
    name: reminded-reminder-604800-1798976752-1-ac929b65
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reminded
      uid: d5372399-0cea-422b-a257-bfeebfa813df
    uid: b1d781fe-5170-40d2-ab06-8855b048348c
  spec:
    idempotencyKey: work-item:d5372399-0cea-422b-a257-bfeebfa813df:status:Reminder-604800-1798976752:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d5372399-0cea-422b-a257-bfeebfa813df:status:Reminder-604800-1798976752:1:plain","source":"/namespaces/released/workitems/reminded","type":"dev.workitem.reminder.v1","subject":"reminded","time":"2027-01-01T11:45:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reminded","uid":"d5372399-0cea-422b-a257-bfeebfa813df","title":"Do
        reminded","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-03T11:45:52Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        3 January 2027, 11:45 UTC: Do reminded","shortID":"ac929b6565087bacbb573b64"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:a991278971d3a8d449615e03772c81b0880d8bc79f6034f1aa38e87987901604
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-01T11:45:51Z"
    workItemRef:
      name: reminded
      uid: d5372399-0cea-422b-a257-bfeebfa813df
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:51Z"
    firstAttemptTime: "2027-01-01T11:45:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:51Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:51Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:51Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:51Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:51Z"
    sentTime: "2027-01-01T11:45:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0b25ffb8-474b-49df-bf01-84ef8001c3d5
    name: renewed-by-interval-overdue-1-8f76842f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-by-interval
      uid: 0b25ffb8-474b-49df-bf01-84ef8001c3d5
    uid: 0fd05d28-2389-4c31-95b4-0670fdecccc1
  spec:
    idempotencyKey: work-item:0b25ffb8-474b-49df-bf01-84ef8001c3d5:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:0b25ffb8-474b-49df-bf01-84ef8001c3d5:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-by-interval","type":"dev.workitem.overdue.v1","subject":"renewed-by-interval","time":"2027-01-01T11:46:07Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-by-interval","uid":"0b25ffb8-474b-49df-bf01-84ef8001c3d5","title":"Do
        renewed-by-interval","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-29T11:46:08Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-by-interval","shortID":"8f76842fbf575c21dc6bba5a"}}'
      format: Webhook
    payloadDigest: sha256:d7dbc5d457c03d34aeeb5c22cd43c600ddc76ea297154272efa9b9bf3f2abcee
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:46:07Z"
    workItemRef:
      name: renewed-by-interval
      uid: 0b25ffb8-474b-49df-bf01-84ef8001c3d5
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:07Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:07Z"
    firstAttemptTime: "2027-01-01T11:46:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:07Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:07Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:07Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:07Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:07Z"
    sentTime: "2027-01-01T11:46:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6658081a-7797-4cfa-a47d-3296f44f7dbf
    name: renewed-misleading-overdue-1-826bdac0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-misleading
      uid: 6658081a-7797-4cfa-a47d-3296f44f7dbf
    uid: 5522e4b1-385d-4a3a-a0a4-1d8a77457aee
  spec:
    idempotencyKey: work-item:6658081a-7797-4cfa-a47d-3296f44f7dbf:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6658081a-7797-4cfa-a47d-3296f44f7dbf:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-misleading","type":"dev.workitem.overdue.v1","subject":"renewed-misleading","time":"2027-01-01T11:46:08Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-misleading","uid":"6658081a-7797-4cfa-a47d-3296f44f7dbf","title":"Do
        renewed-misleading","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-29T11:46:09Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-misleading","shortID":"826bdac0dca3820ddaf415d4"}}'
      format: Webhook
    payloadDigest: sha256:e7fac3c0848d82c0750a893e884beda9238ae88cec2d2ba8f06ae3ab488a2924
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:46:08Z"
    workItemRef:
      name: renewed-misleading
      uid: 6658081a-7797-4cfa-a47d-3296f44f7dbf
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:09Z"
    firstAttemptTime: "2027-01-01T11:46:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:09Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:09Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:09Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:09Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:09Z"
    sentTime: "2027-01-01T11:46:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 63c9d0c5-94f6-4309-a5a9-49c5fa9bdff3
    name: renewed-overdue-1-dc1a5a09
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed
      uid: 63c9d0c5-94f6-4309-a5a9-49c5fa9bdff3
    uid: 9a6ec702-c893-45e7-a456-2e235b25284f
  spec:
    idempotencyKey: work-item:63c9d0c5-94f6-4309-a5a9-49c5fa9bdff3:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:63c9d0c5-94f6-4309-a5a9-49c5fa9bdff3:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed","type":"dev.workitem.overdue.v1","subject":"renewed","time":"2027-01-01T11:46:07Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed","uid":"63c9d0c5-94f6-4309-a5a9-49c5fa9bdff3","title":"Do
        renewed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-29T11:46:08Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed","shortID":"dc1a5a09f253501ea5be9ffa"}}'
      format: Webhook
    payloadDigest: sha256:868fb1c6ff47975ef5cb7d516cbae2273435a70b4ec1196d768bc460d8b2b916
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:46:07Z"
    workItemRef:
      name: renewed
      uid: 63c9d0c5-94f6-4309-a5a9-49c5fa9bdff3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:07Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:07Z"
    firstAttemptTime: "2027-01-01T11:46:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:07Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:07Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:07Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:07Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:07Z"
    sentTime: "2027-01-01T11:46:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:08Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0310d3f8-48ec-4b20-bd0d-71b79c2e399f
    name: renewed-overridden-overdue-1-7411cfbe
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-overridden
      uid: 0310d3f8-48ec-4b20-bd0d-71b79c2e399f
    uid: a452ea33-4fb4-480b-bc0a-1a3ecef7ca24
  spec:
    idempotencyKey: work-item:0310d3f8-48ec-4b20-bd0d-71b79c2e399f:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:0310d3f8-48ec-4b20-bd0d-71b79c2e399f:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-overridden","type":"dev.workitem.overdue.v1","subject":"renewed-overridden","time":"2027-01-01T11:46:07Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-overridden","uid":"0310d3f8-48ec-4b20-bd0d-71b79c2e399f","title":"Do
        renewed-overridden","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-29T11:46:08Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-overridden","shortID":"7411cfbed54d7033a9af4b36"}}'
      format: Webhook
    payloadDigest: sha256:e0b0beadf3ff33306445d5ce122591051adc02553c31f395755f901d041349f8
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:46:07Z"
    workItemRef:
      name: renewed-overridden
      uid: 0310d3f8-48ec-4b20-bd0d-71b79c2e399f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:08Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:08Z"
    firstAttemptTime: "2027-01-01T11:46:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:08Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:08Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:08Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:08Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:08Z"
    sentTime: "2027-01-01T11:46:08Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:08Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9f5c0bc0-763d-4ab3-a6cf-7df47cb39306
    name: renewed-overridden-overdue-overdue-1-47db73e3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-overridden-overdue
      uid: 9f5c0bc0-763d-4ab3-a6cf-7df47cb39306
    uid: e53af1b2-809e-47d9-8620-a8a74cd02d29
  spec:
    idempotencyKey: work-item:9f5c0bc0-763d-4ab3-a6cf-7df47cb39306:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:9f5c0bc0-763d-4ab3-a6cf-7df47cb39306:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-overridden-overdue","type":"dev.workitem.overdue.v1","subject":"renewed-overridden-overdue","time":"2027-01-01T11:46:08Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-overridden-overdue","uid":"9f5c0bc0-763d-4ab3-a6cf-7df47cb39306","title":"Do
        renewed-overridden-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-29T11:46:09Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-overridden-overdue","shortID":"47db73e3f10da2c0a61c4cb5"}}'
      format: Webhook
    payloadDigest: sha256:83e694cdc73dc9366da66cebf1d4707d4563566972de78c4f0ea4f52938dfa8b
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:46:08Z"
    workItemRef:
      name: renewed-overridden-overdue
      uid: 9f5c0bc0-763d-4ab3-a6cf-7df47cb39306
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:08Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:08Z"
    firstAttemptTime: "2027-01-01T11:46:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:08Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:08Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:08Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:08Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:08Z"
    sentTime: "2027-01-01T11:46:08Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9f5c0bc0-763d-4ab3-a6cf-7df47cb39306
    name: renewed-overridden-overdue-overdue-2-4663aa34
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-overridden-overdue
      uid: 9f5c0bc0-763d-4ab3-a6cf-7df47cb39306
    uid: b3310973-8f2d-4a0e-87da-2c6a012e4fca
  spec:
    idempotencyKey: work-item:9f5c0bc0-763d-4ab3-a6cf-7df47cb39306:status:Overdue:2:plain
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:9f5c0bc0-763d-4ab3-a6cf-7df47cb39306:status:Overdue:2:plain","source":"/namespaces/released/workitems/renewed-overridden-overdue","type":"dev.workitem.overdue.v1","subject":"renewed-overridden-overdue","time":"2027-01-01T11:46:09Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-overridden-overdue","uid":"9f5c0bc0-763d-4ab3-a6cf-7df47cb39306","title":"Do
        renewed-overridden-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-29T12:46:09Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-overridden-overdue","shortID":"4663aa34339009e968f92843"}}'
      format: Webhook
    payloadDigest: sha256:8285c01c6457215ac843fe56a6aed27d407bca369e2a8cb23fe1a837c5ae3fa2
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:46:09Z"
    workItemRef:
      name: renewed-overridden-overdue
      uid: 9f5c0bc0-763d-4ab3-a6cf-7df47cb39306
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:09Z"
    firstAttemptTime: "2027-01-01T11:46:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:09Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:09Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:09Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:09Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:09Z"
    sentTime: "2027-01-01T11:46:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 22e8a36b-eb4f-4f21-9e64-e33025e689c1
    name: reopened-overdue-1-3bb75966
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reopened
      uid: 22e8a36b-eb4f-4f21-9e64-e33025e689c1
    uid: 68b2585c-dc0d-4969-892f-e52716ecb4c9
  spec:
    idempotencyKey: work-item:22e8a36b-eb4f-4f21-9e64-e33025e689c1:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:22e8a36b-eb4f-4f21-9e64-e33025e689c1:status:Overdue:1:plain","source":"/namespaces/released/workitems/reopened","type":"dev.workitem.overdue.v1","subject":"reopened","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reopened","uid":"22e8a36b-eb4f-4f21-9e64-e33025e689c1","title":"Do
        reopened","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do reopened","shortID":"3bb75966be6f9f6050bac714"}}'
      format: Webhook
    payloadDigest: sha256:9426a2e44a6bbdfd549a1edff0def4ced6d1fe0938f85c7fd987d946e9820975
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: reopened
      uid: 22e8a36b-eb4f-4f21-9e64-e33025e689c1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:48Z"
    firstAttemptTime: "2027-01-01T11:45:48Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:48Z"
    sentTime: "2027-01-01T11:45:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 22e8a36b-eb4f-4f21-9e64-e33025e689c1
    name: reopened-overdue-1-bcc2add8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reopened
      uid: 22e8a36b-eb4f-4f21-9e64-e33025e689c1
    uid: b17df408-cccd-4baa-89ea-8e35b4a5a674
  spec:
    idempotencyKey: work-item:22e8a36b-eb4f-4f21-9e64-e33025e689c1:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:22e8a36b-eb4f-4f21-9e64-e33025e689c1:status:Overdue:1:accepting","source":"/namespaces/released/workitems/reopened","type":"dev.workitem.overdue.v1","subject":"reopened","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reopened","uid":"22e8a36b-eb4f-4f21-9e64-e33025e689c1","title":"Do
        reopened","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do reopened","shortID":"bcc2add8077d381da19a8938"}}'
      format: Webhook
    payloadDigest: sha256:33d9cf1bf66a9ee7ff18e5acd6072a4e520691a2985d232c51c13f76aa9f75d5
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: reopened
      uid: 22e8a36b-eb4f-4f21-9e64-e33025e689c1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:48Z"
    firstAttemptTime: "2027-01-01T11:45:48Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:48Z"
    sentTime: "2027-01-01T11:45:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6582ca11-befd-4606-9564-2f0f7ccb3744
    name: repeated-overdue-1-6550fe7d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: repeated
      uid: 6582ca11-befd-4606-9564-2f0f7ccb3744
    uid: 09e14f2f-e2a3-4e1e-a4c9-aa77817d32c1
  spec:
    idempotencyKey: work-item:6582ca11-befd-4606-9564-2f0f7ccb3744:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6582ca11-befd-4606-9564-2f0f7ccb3744:status:Overdue:1:plain","source":"/namespaces/released/workitems/repeated","type":"dev.workitem.overdue.v1","subject":"repeated","time":"2027-01-01T11:45:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"repeated","uid":"6582ca11-befd-4606-9564-2f0f7ccb3744","title":"Do
        repeated","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T11:46:07Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"23
        hours overdue: Do repeated","shortID":"6550fe7d732522e294c5c435"}}'
      format: Webhook
    payloadDigest: sha256:1ae81136d9badd7feefb1f54116351d74a476fc8da8f21f9cbc032f2e52a81d5
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:51Z"
    workItemRef:
      name: repeated
      uid: 6582ca11-befd-4606-9564-2f0f7ccb3744
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:51Z"
    firstAttemptTime: "2027-01-01T11:45:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:51Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:51Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:51Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:51Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:51Z"
    sentTime: "2027-01-01T11:45:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6582ca11-befd-4606-9564-2f0f7ccb3744
    name: repeated-repeated-1-1-78d6f265
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: repeated
      uid: 6582ca11-befd-4606-9564-2f0f7ccb3744
    uid: 93d09c1b-40d7-43c9-901f-b5dafd4ca104
  spec:
    idempotencyKey: work-item:6582ca11-befd-4606-9564-2f0f7ccb3744:status:Repeated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6582ca11-befd-4606-9564-2f0f7ccb3744:status:Repeated-1:1:plain","source":"/namespaces/released/workitems/repeated","type":"dev.workitem.repeated.v1","subject":"repeated","time":"2027-01-01T11:46:07Z","datacontenttype":"application/json","data":{"namespace":"released","name":"repeated","uid":"6582ca11-befd-4606-9564-2f0f7ccb3744","title":"Do
        repeated","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T11:46:07Z","transition":"Repeated","occurrence":1,"escalationLevel":0,"headline":"Still
        open, 24 hours overdue: Do repeated","shortID":"78d6f265f3560c1ec0d4dcb2"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:6e558813cc231c75c12cbbeb19d3a1b7728dc32972504c4dc5f360facabd1bfc
    providerName: plain
    transition: Repeated
    transitionTime: "2027-01-01T11:46:07Z"
    workItemRef:
      name: repeated
      uid: 6582ca11-befd-4606-9564-2f0f7ccb3744
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:07Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:07Z"
    firstAttemptTime: "2027-01-01T11:46:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:07Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:07Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:07Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:07Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:07Z"
    sentTime: "2027-01-01T11:46:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3c70e426-e7a0-4f0a-a2c8-27070de46a36
    name: rescheduled-overdue-1-1cb309a1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: rescheduled
      uid: 3c70e426-e7a0-4f0a-a2c8-27070de46a36
    uid: 6baedcc0-c485-4714-b32e-3d9f96bcafd3
  spec:
    idempotencyKey: work-item:3c70e426-e7a0-4f0a-a2c8-27070de46a36:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:3c70e426-e7a0-4f0a-a2c8-27070de46a36:status:Overdue:1:plain","source":"/namespaces/released/workitems/rescheduled","type":"dev.workitem.overdue.v1","subject":"rescheduled","time":"2027-01-01T11:46:09Z","datacontenttype":"application/json","data":{"namespace":"released","name":"rescheduled","uid":"3c70e426-e7a0-4f0a-a2c8-27070de46a36","title":"Do
        rescheduled","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:45:10Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do rescheduled","shortID":"1cb309a17fc8a6331d5a3ced"}}'
      format: Webhook
    payloadDigest: sha256:0406e3f75f0ed6b235d8e192eee3d78887a865a108e157f5c308591c5bf34919
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:46:09Z"
    workItemRef:
      name: rescheduled
      uid: 3c70e426-e7a0-4f0a-a2c8-27070de46a36
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:09Z"
    firstAttemptTime: "2027-01-01T11:46:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:09Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:09Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:09Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:09Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:09Z"
    sentTime: "2027-01-01T11:46:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2b8026f4-0c94-4791-80a9-725a76c350b8
    name: rescheduled-overdue-overdue-1-12b1d98d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: rescheduled-overdue
      uid: 2b8026f4-0c94-4791-80a9-725a76c350b8
    uid: 84921625-ea3d-4227-8aa0-cd2db6aba9dd
  spec:
    idempotencyKey: work-item:2b8026f4-0c94-4791-80a9-725a76c350b8:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:2b8026f4-0c94-4791-80a9-725a76c350b8:status:Overdue:1:plain","source":"/namespaces/released/workitems/rescheduled-overdue","type":"dev.workitem.overdue.v1","subject":"rescheduled-overdue","time":"2027-01-01T11:46:22Z","datacontenttype":"application/json","data":{"namespace":"released","name":"rescheduled-overdue","uid":"2b8026f4-0c94-4791-80a9-725a76c350b8","title":"Do
        rescheduled-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:22Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do rescheduled-overdue","shortID":"12b1d98d2915484c796df40a"}}'
      format: Webhook
    payloadDigest: sha256:b89ed4b6230dbd1e401a29dfcc9226d48c267f1ed7fe5d8029f01bab5fd47280
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:46:22Z"
    workItemRef:
      name: rescheduled-overdue
      uid: 2b8026f4-0c94-4791-80a9-725a76c350b8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:22Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:22Z"
    firstAttemptTime: "2027-01-01T11:46:22Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:22Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:22Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:22Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:22Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:22Z"
    sentTime: "2027-01-01T11:46:22Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:11Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5b5b0f7f-0012-44de-836c-dc4afc90bb8d
    name: rescheduled-reminded-reminder-604800-1799063171-1-cff51033
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: rescheduled-reminded
      uid: 5b5b0f7f-0012-44de-836c-dc4afc90bb8d
    uid: 9866c9d1-a783-4eba-ad38-258fe64f0766
  spec:
    idempotencyKey: work-item:5b5b0f7f-0012-44de-836c-dc4afc90bb8d:status:Reminder-604800-1799063171:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:5b5b0f7f-0012-44de-836c-dc4afc90bb8d:status:Reminder-604800-1799063171:1:plain","source":"/namespaces/released/workitems/rescheduled-reminded","type":"dev.workitem.reminder.v1","subject":"rescheduled-reminded","time":"2027-01-01T11:46:11Z","datacontenttype":"application/json","data":{"namespace":"released","name":"rescheduled-reminded","uid":"5b5b0f7f-0012-44de-836c-dc4afc90bb8d","title":"Do
        rescheduled-reminded","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-04T11:46:11Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        4 January 2027, 11:46 UTC: Do rescheduled-reminded","shortID":"cff5103377fd43438ac2803b"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:9cc360f580016b8a5bc87ad41a890e460f6f7903160b0bdc81e135746d195816
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-01T11:46:11Z"
    workItemRef:
      name: rescheduled-reminded
      uid: 5b5b0f7f-0012-44de-836c-dc4afc90bb8d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:11Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:11Z"
    firstAttemptTime: "2027-01-01T11:46:11Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:11Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:11Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:11Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:11Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:11Z"
    sentTime: "2027-01-01T11:46:11Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2e5ac36d-8ad8-4385-9fbf-8c517559b1b2
    name: restored-held-overdue-1-635c0da0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: restored-held
      uid: 2e5ac36d-8ad8-4385-9fbf-8c517559b1b2
    uid: c0f4535a-910e-479d-9139-874e022e719d
  spec:
    idempotencyKey: work-item:2e5ac36d-8ad8-4385-9fbf-8c517559b1b2:status:Overdue:1:holding
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:2e5ac36d-8ad8-4385-9fbf-8c517559b1b2:status:Overdue:1:holding","source":"/namespaces/released/workitems/restored-held","type":"dev.workitem.overdue.v1","subject":"restored-held","time":"2027-01-01T11:45:29Z","datacontenttype":"application/json","data":{"namespace":"released","name":"restored-held","uid":"2e5ac36d-8ad8-4385-9fbf-8c517559b1b2","title":"Do
        restored-held","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:30Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do restored-held","shortID":"635c0da0abd58bd8a1b45417"}}'
      format: Webhook
    payloadDigest: sha256:03761ddd60817c89d70467ee1965838c0d76e1aabd72f738f3fee308c3c64609
    previousKey: work-item:ea791b8a-50f7-46fd-9ba6-2a856738b6d4:status:Overdue:1:holding
    providerName: holding
    transition: Overdue
    transitionTime: "2027-01-01T11:45:29Z"
    workItemRef:
      name: restored-held
      uid: 2e5ac36d-8ad8-4385-9fbf-8c517559b1b2
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: the WorkItem was restored from a backup, and the provider may already
        have accepted this notification with the key work-item:ea791b8a-50f7-46fd-9ba6-2a856738b6d4:status:Overdue:1:holding;
        to send the notification again, run `kubectl workitem -n released outbox replay
        restored-held-overdue-1-635c0da0`; if it has arrived, run `kubectl workitem
        -n released outbox resolve restored-held-overdue-1-635c0da0 --mark sent --reason
        "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: the WorkItem was restored from a backup, and the provider may already
        have accepted this notification with the key work-item:ea791b8a-50f7-46fd-9ba6-2a856738b6d4:status:Overdue:1:holding;
        to send the notification again, run `kubectl workitem -n released outbox replay
        restored-held-overdue-1-635c0da0`; if it has arrived, run `kubectl workitem
        -n released outbox resolve restored-held-overdue-1-635c0da0 --mark sent --reason
        "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2027-01-01T11:45:32Z"
    observedGeneration: 1
    phase: Held
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: restored-incident-cleared-deletion-32066223dcfc-1-f1843d42
    namespace: released
    uid: 80da9402-1bbf-40ec-9d87-adabffd683d0
  spec:
    idempotencyKey: work-item:ad59beb3-5892-44ab-9acd-5aa80b42da62:status:Cleared-deletion-32066223dcfc:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:ad59beb3-5892-44ab-9acd-5aa80b42da62:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:f0ccc8e08177db94271e61d5c4bb0edd6977451872008a03847e17cb9e2fd549
    providerName: pager
    transition: Cleared
    workItemRef:
      name: restored-incident
      uid: ad59beb3-5892-44ab-9acd-5aa80b42da62
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: 'dormant: resolves the incident work-item:ad59beb3-5892-44ab-9acd-5aa80b42da62:status:Overdue:1:pager
        if the WorkItem is deleted; no action is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
    receipt: 0dd9bc7568e2c142
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c53f3f08-f29b-40fe-b24b-89900f3fe6ac
    name: restored-pending-overdue-1-ff1caf88
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: restored-pending
      uid: c53f3f08-f29b-40fe-b24b-89900f3fe6ac
    uid: 61cd118f-80a7-47e7-b691-9ab74b5d1d6c
  spec:
    idempotencyKey: work-item:c53f3f08-f29b-40fe-b24b-89900f3fe6ac:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c53f3f08-f29b-40fe-b24b-89900f3fe6ac:status:Overdue:1:suspended","source":"/namespaces/released/workitems/restored-pending","type":"dev.workitem.overdue.v1","subject":"restored-pending","time":"2027-01-01T11:45:29Z","datacontenttype":"application/json","data":{"namespace":"released","name":"restored-pending","uid":"c53f3f08-f29b-40fe-b24b-89900f3fe6ac","title":"Do
        restored-pending","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:30Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do restored-pending","shortID":"ff1caf88aea3bc61dcc4e140"}}'
      format: Webhook
    payloadDigest: sha256:91e666c305fa7dc1e65fe287fb393a84e82b9ac8a3e000eaecd0cbd903a77465
    previousKey: work-item:7147a1e6-52c1-4fbc-b41b-ec3de7bc9d5c:status:Overdue:1:suspended
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-01T11:45:29Z"
    workItemRef:
      name: restored-pending
      uid: c53f3f08-f29b-40fe-b24b-89900f3fe6ac
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:45:32Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:45:32Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3f85ec5c-70df-44f1-9f05-dff58c41698c
    name: snoozed-overdue-1-79ca39e7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed
      uid: 3f85ec5c-70df-44f1-9f05-dff58c41698c
    uid: 980f9eac-b9bb-4e99-b925-96e5aa49d944
  spec:
    idempotencyKey: work-item:3f85ec5c-70df-44f1-9f05-dff58c41698c:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:3f85ec5c-70df-44f1-9f05-dff58c41698c:status:Overdue:1:accepting","source":"/namespaces/released/workitems/snoozed","type":"dev.workitem.overdue.v1","subject":"snoozed","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed","uid":"3f85ec5c-70df-44f1-9f05-dff58c41698c","title":"Do
        snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed","shortID":"79ca39e7a45d32b8e5e40532"}}'
      format: Webhook
    payloadDigest: sha256:ce7b2ae517cc299598860339fb9e591b541b082ece67281614eda4f3b948bf63
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: snoozed
      uid: 3f85ec5c-70df-44f1-9f05-dff58c41698c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:47Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:47Z"
    firstAttemptTime: "2027-01-01T11:45:47Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-01T11:45:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:47Z"
    sentTime: "2027-01-01T11:45:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3f85ec5c-70df-44f1-9f05-dff58c41698c
    name: snoozed-overdue-1-eb94b36e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed
      uid: 3f85ec5c-70df-44f1-9f05-dff58c41698c
    uid: 40e50feb-2fc0-4232-8313-da19489a3365
  spec:
    idempotencyKey: work-item:3f85ec5c-70df-44f1-9f05-dff58c41698c:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:3f85ec5c-70df-44f1-9f05-dff58c41698c:status:Overdue:1:plain","source":"/namespaces/released/workitems/snoozed","type":"dev.workitem.overdue.v1","subject":"snoozed","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed","uid":"3f85ec5c-70df-44f1-9f05-dff58c41698c","title":"Do
        snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed","shortID":"eb94b36e6d9a02ac5de77b2c"}}'
      format: Webhook
    payloadDigest: sha256:722bb4edc6f04cc95952a105fdadc7d4b659d9eceb04ca53a5f8c1dd139680a8
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: snoozed
      uid: 3f85ec5c-70df-44f1-9f05-dff58c41698c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:48Z"
    firstAttemptTime: "2027-01-01T11:45:48Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:48Z"
    sentTime: "2027-01-01T11:45:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
    name: snoozed-twice-overdue-1-6c636f8b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
    uid: 35fda364-f7f5-42b3-8e7a-6917d1ca8767
  spec:
    idempotencyKey: work-item:5b6eb258-ab85-479d-a585-74ba6b48b78a:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:5b6eb258-ab85-479d-a585-74ba6b48b78a:status:Overdue:1:accepting","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"5b6eb258-ab85-479d-a585-74ba6b48b78a","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"6c636f8b9612b8b57c4b6bb5"}}'
      format: Webhook
    payloadDigest: sha256:b746180758c6495aad19c707a345c0a19e2fe26cecc800a84be7d09629972291
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: snoozed-twice
      uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:48Z"
    firstAttemptTime: "2027-01-01T11:45:47Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:47Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:47Z"
    sentTime: "2027-01-01T11:45:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
    name: snoozed-twice-overdue-1-755cd10f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
    uid: 2a48939e-7ad6-4107-bafc-19ed8df76f9c
  spec:
    idempotencyKey: work-item:5b6eb258-ab85-479d-a585-74ba6b48b78a:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:5b6eb258-ab85-479d-a585-74ba6b48b78a:status:Overdue:1:plain","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2027-01-01T11:45:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"5b6eb258-ab85-479d-a585-74ba6b48b78a","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:44:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"755cd10f59aa6e9cb3c71c85"}}'
      format: Webhook
    payloadDigest: sha256:f19fb132e0af08a4dbba5351bb0abed38a0a8cdaef80c1eb8c37c6c92ecf3ff4
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:47Z"
    workItemRef:
      name: snoozed-twice
      uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:48Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:48Z"
    firstAttemptTime: "2027-01-01T11:45:48Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:48Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:48Z"
    sentTime: "2027-01-01T11:45:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
    name: snoozed-twice-overdue-2-43e2519f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
    uid: eca4cb66-4433-4072-8457-6f5b89a37eba
  spec:
    idempotencyKey: work-item:5b6eb258-ab85-479d-a585-74ba6b48b78a:status:Overdue:2:accepting
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:5b6eb258-ab85-479d-a585-74ba6b48b78a:status:Overdue:2:accepting","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2027-01-01T11:45:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"5b6eb258-ab85-479d-a585-74ba6b48b78a","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:45:51Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"43e2519f195513d5f0d98c27"}}'
      format: Webhook
    payloadDigest: sha256:2f460939b05e3a3448a0180c1f12615c75b139ef2e6ae926806186cbd2eab9cf
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-01T11:45:51Z"
    workItemRef:
      name: snoozed-twice
      uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:51Z"
    firstAttemptTime: "2027-01-01T11:45:51Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-01T11:45:51Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:51Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:51Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:51Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:51Z"
    sentTime: "2027-01-01T11:45:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:45:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
    name: snoozed-twice-overdue-2-e5b8fe4a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
    uid: a916e918-3a42-4dd6-8fe0-cbfb603d7813
  spec:
    idempotencyKey: work-item:5b6eb258-ab85-479d-a585-74ba6b48b78a:status:Overdue:2:plain
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:5b6eb258-ab85-479d-a585-74ba6b48b78a:status:Overdue:2:plain","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2027-01-01T11:45:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"5b6eb258-ab85-479d-a585-74ba6b48b78a","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:45:51Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"e5b8fe4a1c609b7679089bce"}}'
      format: Webhook
    payloadDigest: sha256:77b346166b82fd3e6885d15003e9d73b1539d781994d7856b0e3ad7d71950a67
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-01T11:45:51Z"
    workItemRef:
      name: snoozed-twice
      uid: 5b6eb258-ab85-479d-a585-74ba6b48b78a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:45:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:45:51Z"
    firstAttemptTime: "2027-01-01T11:45:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:45:51Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:51Z"
    lastAttempt:
      finishTime: "2027-01-01T11:45:51Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:45:51Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:45:51Z"
    sentTime: "2027-01-01T11:45:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:43Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e2f11a97-80c4-4c4a-8228-930f80d9a51e
    name: started-completed-20270104t0800-reminder-604800-1799049600-1-2aeea787
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-completed-20270104t0800
      uid: e2f11a97-80c4-4c4a-8228-930f80d9a51e
    uid: d9168a87-eb1a-40ba-b508-b1a0840805f7
  spec:
    idempotencyKey: work-item:e2f11a97-80c4-4c4a-8228-930f80d9a51e:status:Reminder-604800-1799049600:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:e2f11a97-80c4-4c4a-8228-930f80d9a51e:status:Reminder-604800-1799049600:1:plain","source":"/namespaces/released/workitems/started-completed-20270104t0800","type":"dev.workitem.reminder.v1","subject":"started-completed-20270104t0800","time":"2027-01-01T11:46:43Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-completed-20270104t0800","uid":"e2f11a97-80c4-4c4a-8228-930f80d9a51e","title":"Review
        access","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-04T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        4 January 2027, 08:00 UTC: Review access (completed)","entry":"completed","shortID":"2aeea7873031e91f052e3e2a"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:077b38f35e64bca0ce4a2cd5d9bfc051a3949dbfde300d58bb8826c19d0acf3e
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-01T11:46:43Z"
    workItemRef:
      name: started-completed-20270104t0800
      uid: e2f11a97-80c4-4c4a-8228-930f80d9a51e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:43Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:43Z"
    firstAttemptTime: "2027-01-01T11:46:43Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:43Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:43Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:43Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:43Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:43Z"
    sentTime: "2027-01-01T11:46:43Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:43Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e051cb0f-780d-430f-a56f-eeef2fb88a58
    name: started-deleted-20270104t0800-reminder-604800-1799049600-1-31013777
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-deleted-20270104t0800
      uid: e051cb0f-780d-430f-a56f-eeef2fb88a58
    uid: cc603bff-bf72-4210-a13c-a7a5eada8ff7
  spec:
    idempotencyKey: work-item:e051cb0f-780d-430f-a56f-eeef2fb88a58:status:Reminder-604800-1799049600:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:e051cb0f-780d-430f-a56f-eeef2fb88a58:status:Reminder-604800-1799049600:1:plain","source":"/namespaces/released/workitems/started-deleted-20270104t0800","type":"dev.workitem.reminder.v1","subject":"started-deleted-20270104t0800","time":"2027-01-01T11:46:43Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-deleted-20270104t0800","uid":"e051cb0f-780d-430f-a56f-eeef2fb88a58","title":"Review
        access","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-04T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        4 January 2027, 08:00 UTC: Review access (deleted)","entry":"deleted","shortID":"31013777ea3537bfb3ee5939"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:8761dd65c48e6850e454be43411f6df648c5f287a1ed1a7ba69f678201924828
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-01T11:46:43Z"
    workItemRef:
      name: started-deleted-20270104t0800
      uid: e051cb0f-780d-430f-a56f-eeef2fb88a58
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:43Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:43Z"
    firstAttemptTime: "2027-01-01T11:46:43Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:43Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:43Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:43Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:43Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:43Z"
    sentTime: "2027-01-01T11:46:43Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:43Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ad9f1172-492a-4d72-a582-56e98c55578c
    name: started-open-20270104t0800-reminder-604800-1799049600-1-eace20f5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-open-20270104t0800
      uid: ad9f1172-492a-4d72-a582-56e98c55578c
    uid: b18eecdd-d043-4f0a-90f2-dd5aa13b5589
  spec:
    idempotencyKey: work-item:ad9f1172-492a-4d72-a582-56e98c55578c:status:Reminder-604800-1799049600:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ad9f1172-492a-4d72-a582-56e98c55578c:status:Reminder-604800-1799049600:1:plain","source":"/namespaces/released/workitems/started-open-20270104t0800","type":"dev.workitem.reminder.v1","subject":"started-open-20270104t0800","time":"2027-01-01T11:46:43Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-open-20270104t0800","uid":"ad9f1172-492a-4d72-a582-56e98c55578c","title":"Review
        access","description":"","assignee":"ada","priority":"Normal","dueTime":"2027-01-04T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        4 January 2027, 08:00 UTC: Review access (open)","entry":"open","shortID":"eace20f5b7914e0d545ac3e4"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:62a144f717d2975d6a6b6864524e77bd1faf9800b226f01bcf9521307e1e21b6
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-01T11:46:43Z"
    workItemRef:
      name: started-open-20270104t0800
      uid: ad9f1172-492a-4d72-a582-56e98c55578c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:43Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:43Z"
    firstAttemptTime: "2027-01-01T11:46:43Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:43Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:43Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:43Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:43Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-01T11:46:43Z"
    sentTime: "2027-01-01T11:46:43Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:30Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
    name: tracked-acknowledged-acknowledged-1-1-95e8d62b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
    uid: f22043a8-01f9-4ebd-b66f-47c29c28bd19
  spec:
    idempotencyKey: work-item:1e3dd118-a1ca-474e-8c51-fc485be2e5eb:status:Acknowledged-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Acknowledged by admin: tracked-acknowledged"}'
      contentType: application/json
      format: Ticket
      replyTo: 2@f6d13ba4
    payloadDigest: sha256:c3d9fa807542fa23ba9a10a5ebffaca51c05c850f76ff081a9d6b7d68f81b5a5
    providerName: tickets
    transition: Acknowledged
    transitionTime: "2027-01-01T11:46:30Z"
    workItemRef:
      name: tracked-acknowledged
      uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:30Z"
      message: the receiver returned HTTP 200 and updated the ticket 2 without a comment
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:30Z"
    firstAttemptTime: "2027-01-01T11:46:30Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:30Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 2 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:30Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:30Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 2 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:30Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: 2@f6d13ba4
    retryStartTime: "2027-01-01T11:46:30Z"
    sentTime: "2027-01-01T11:46:30Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:30Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
    name: tracked-acknowledged-acknowledged-1-1-e25fa7cd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
    uid: a11bbc1d-6ba8-4795-be6d-09978802e7e2
  spec:
    idempotencyKey: work-item:1e3dd118-a1ca-474e-8c51-fc485be2e5eb:status:Acknowledged-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Acknowledged by admin: tracked-acknowledged","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledged
        by admin: tracked-acknowledged","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1798803927,"format":"{date_long}, {time}","fallback":"Friday,
        1 January 2027, 11:45 UTC"},{"type":"text","text":"\nWork item: released/tracked-acknowledged"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-acknowledged -n released --due 2027-01-01T11:45:27Z
        --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-acknowledged -n released --due 2027-01-01T11:45:27Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796130000.000002/#ops@1796130000.000002
    payloadDigest: sha256:d4a49cf121a14f3d94a6b0bcef3a7f1ffb87d212f446c7c20024a368960319d1
    providerName: editing
    transition: Acknowledged
    transitionTime: "2027-01-01T11:46:30Z"
    workItemRef:
      name: tracked-acknowledged
      uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:31Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:31Z"
    firstAttemptTime: "2027-01-01T11:46:30Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:31Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:30Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:31Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:30Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796130000.000002/#ops@1796130000.000002
    retryStartTime: "2027-01-01T11:46:30Z"
    sentTime: "2027-01-01T11:46:31Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:26Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
    name: tracked-acknowledged-overdue-1-6e3cd185
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
    uid: 9a3c3168-aa38-4bfd-8586-91c8c7d56703
  spec:
    idempotencyKey: work-item:1e3dd118-a1ca-474e-8c51-fc485be2e5eb:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-acknowledged"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:300512fac4e158029a728cbb3f678527e5720beb1cfc64edbcbb5c368c74aa6f
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-01T11:46:26Z"
    workItemRef:
      name: tracked-acknowledged
      uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: the receiver returned HTTP 201 and created the ticket 2
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:26Z"
    firstAttemptTime: "2027-01-01T11:46:26Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:26Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 2
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:26Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:26Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 2
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:26Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: 2@f6d13ba4
    retryStartTime: "2027-01-01T11:46:26Z"
    sentTime: "2027-01-01T11:46:26Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:26Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
    name: tracked-acknowledged-overdue-1-8cefd6f4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
    uid: 6cb212ba-1ae7-44b5-982e-1e71ce45870e
  spec:
    idempotencyKey: work-item:1e3dd118-a1ca-474e-8c51-fc485be2e5eb:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-acknowledged","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-acknowledged","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1798803927,"format":"{date_long}, {time}","fallback":"Friday,
        1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority: Normal\nWork
        item: released/tracked-acknowledged"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-acknowledged -n released --due 2027-01-01T11:45:27Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-acknowledged -n released --due 2027-01-01T11:45:27Z
        --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-acknowledged -n released --due 2027-01-01T11:45:27Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-acknowledged'
      format: Slack
    payloadDigest: sha256:91347433a1a7e1b93f91ef42d9918b5d23a2b6f528b5213fc4f252e992c654bf
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-01T11:46:26Z"
    workItemRef:
      name: tracked-acknowledged
      uid: 1e3dd118-a1ca-474e-8c51-fc485be2e5eb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:27Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:27Z"
    firstAttemptTime: "2027-01-01T11:46:26Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:27Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:26Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:27Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:26Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796130000.000002/#ops@1796130000.000002
    retryStartTime: "2027-01-01T11:46:26Z"
    sentTime: "2027-01-01T11:46:27Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
    name: tracked-closing-cleared-1-1-3b03447f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
    uid: 73df3f1f-7c7f-47ad-aadb-c6526a971c27
  spec:
    idempotencyKey: work-item:c1d79214-8dfc-44f5-a69a-4be0f46a709b:status:Cleared-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Completed: tracked-closing","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Completed:
        tracked-closing","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803930,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nCompleted
        by: admin\nWork item: released/tracked-closing"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796151600.000005/#ops@1796151600.000005
    payloadDigest: sha256:e3f11769cd1361437a6ae1b819e9a8f0a581830cd752fbb5ea80667a4a8b8d72
    providerName: editing
    transition: Cleared
    transitionTime: "2027-01-01T11:46:34Z"
    workItemRef:
      name: tracked-closing
      uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:34Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
    name: tracked-closing-cleared-1-1-d4680120
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
    uid: 6756bb9b-d378-4c5d-98d0-12acbe0e1f13
  spec:
    idempotencyKey: work-item:c1d79214-8dfc-44f5-a69a-4be0f46a709b:status:Cleared-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"closed","title":"Completed: tracked-closing"}'
      contentType: application/json
      format: Ticket
      replyTo: 5@f6d13ba4
    payloadDigest: sha256:468e8ad9de729300947c430a7cdb2a9fb5492f971de8d8285a793c49fe2c3f7c
    providerName: tickets
    transition: Cleared
    transitionTime: "2027-01-01T11:46:34Z"
    workItemRef:
      name: tracked-closing
      uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:34Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:34Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:29Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
    name: tracked-closing-overdue-1-0a009ad7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
    uid: 7505e49c-801b-457b-88a9-2ebf1a85587b
  spec:
    idempotencyKey: work-item:c1d79214-8dfc-44f5-a69a-4be0f46a709b:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-closing","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-closing","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803930,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-closing"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-closing -n released --due 2027-01-01T11:45:30Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-closing -n released --due 2027-01-01T11:45:30Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-closing -n released --due 2027-01-01T11:45:30Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-closing'
      format: Slack
    payloadDigest: sha256:99f6a336479102160fa56f5f9d6f1dd3282b31cf85f96cb917ec7890216471b9
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-01T11:46:29Z"
    workItemRef:
      name: tracked-closing
      uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:30Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:30Z"
    firstAttemptTime: "2027-01-01T11:46:29Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:30Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:29Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:30Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:29Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796151600.000005/#ops@1796151600.000005
    retryStartTime: "2027-01-01T11:46:29Z"
    sentTime: "2027-01-01T11:46:30Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:29Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
    name: tracked-closing-overdue-1-67f0fc8a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
    uid: 256f637c-91d8-4cb1-9dfb-e5854aaa8564
  spec:
    idempotencyKey: work-item:c1d79214-8dfc-44f5-a69a-4be0f46a709b:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-closing"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:2ea2ef9c2c3073e15106976cd4c6248e653b3998f3bc16e9db954f6d659b4c55
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-01T11:46:29Z"
    workItemRef:
      name: tracked-closing
      uid: c1d79214-8dfc-44f5-a69a-4be0f46a709b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:29Z"
      message: the receiver returned HTTP 201 and created the ticket 5
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:29Z"
    firstAttemptTime: "2027-01-01T11:46:29Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:29Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 5
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:29Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:29Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 5
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:29Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: 5@f6d13ba4
    retryStartTime: "2027-01-01T11:46:29Z"
    sentTime: "2027-01-01T11:46:29Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
    name: tracked-completed-cleared-1-1-875e41da
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
    uid: 70006804-2a25-4370-8863-27b665443b15
  spec:
    idempotencyKey: work-item:b9f660a8-44d6-4c31-830b-4e3f54cd3aee:status:Cleared-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"closed","title":"Completed: tracked-completed"}'
      contentType: application/json
      format: Ticket
      replyTo: 3@f6d13ba4
    payloadDigest: sha256:18d9176a03f68b0ed772fe2ba2e559f568554cc1994647920965f19ac46f2e6d
    providerName: tickets
    transition: Cleared
    transitionTime: "2027-01-01T11:46:31Z"
    workItemRef:
      name: tracked-completed
      uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:31Z"
      message: the receiver returned HTTP 200 and updated the ticket 3 without a comment
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:31Z"
    firstAttemptTime: "2027-01-01T11:46:31Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:31Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 3 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:31Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:31Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 3 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:31Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: 3@f6d13ba4
    retryStartTime: "2027-01-01T11:46:31Z"
    sentTime: "2027-01-01T11:46:31Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
    name: tracked-completed-cleared-1-1-e7eba8e9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
    uid: 1e6a6f26-da4d-4fff-939e-ca818507c16d
  spec:
    idempotencyKey: work-item:b9f660a8-44d6-4c31-830b-4e3f54cd3aee:status:Cleared-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Completed: tracked-completed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Completed:
        tracked-completed","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803928,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nCompleted
        by: admin\nWork item: released/tracked-completed"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796137200.000003/#ops@1796137200.000003
    payloadDigest: sha256:9fe523e2dba238e22f73c0ccb85b95528beebe1089cceb6533561890a0d340e8
    providerName: editing
    transition: Cleared
    transitionTime: "2027-01-01T11:46:31Z"
    workItemRef:
      name: tracked-completed
      uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:32Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:32Z"
    firstAttemptTime: "2027-01-01T11:46:31Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:32Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:31Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:32Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:31Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796137200.000003/#ops@1796137200.000003
    retryStartTime: "2027-01-01T11:46:31Z"
    sentTime: "2027-01-01T11:46:32Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:27Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
    name: tracked-completed-overdue-1-48ff48cc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
    uid: 13b53932-bda3-4c1b-88ec-3d90f7e540f3
  spec:
    idempotencyKey: work-item:b9f660a8-44d6-4c31-830b-4e3f54cd3aee:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-completed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-completed","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803928,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-completed"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-completed -n released --due 2027-01-01T11:45:28Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-completed -n released --due 2027-01-01T11:45:28Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-completed -n released --due 2027-01-01T11:45:28Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-completed'
      format: Slack
    payloadDigest: sha256:f45fe0af5a2479eb4f11b94ad8f5b37247d1ffddc7203a29d1bc0586a70ef760
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-01T11:46:27Z"
    workItemRef:
      name: tracked-completed
      uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:28Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:28Z"
    firstAttemptTime: "2027-01-01T11:46:27Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:28Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:27Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:28Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:27Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796137200.000003/#ops@1796137200.000003
    retryStartTime: "2027-01-01T11:46:27Z"
    sentTime: "2027-01-01T11:46:28Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:27Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
    name: tracked-completed-overdue-1-83180991
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
    uid: 5b6e0b5c-30ee-460e-82e3-b8c9a76edeeb
  spec:
    idempotencyKey: work-item:b9f660a8-44d6-4c31-830b-4e3f54cd3aee:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-completed"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:0b0469d575a97f1be4c8431d9339a72aa13415fc893505fc9e4cbb9706f60b63
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-01T11:46:27Z"
    workItemRef:
      name: tracked-completed
      uid: b9f660a8-44d6-4c31-830b-4e3f54cd3aee
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:27Z"
      message: the receiver returned HTTP 201 and created the ticket 3
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:27Z"
    firstAttemptTime: "2027-01-01T11:46:27Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:27Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 3
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:27Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:27Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 3
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:27Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: 3@f6d13ba4
    retryStartTime: "2027-01-01T11:46:27Z"
    sentTime: "2027-01-01T11:46:27Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1853134e-434a-49ec-b8ce-9d3b1511bc9f
    name: tracked-held-overdue-1-1258ac21
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-held
      uid: 1853134e-434a-49ec-b8ce-9d3b1511bc9f
    uid: a55544a9-de33-4f22-9d59-bb1aa8e5c73d
  spec:
    idempotencyKey: work-item:1853134e-434a-49ec-b8ce-9d3b1511bc9f:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-held"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:096ac236bcbe891ba6b7eb9da91f3e5d13c05627ca8245453694e171e1be6eb6
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-01T11:46:33Z"
    workItemRef:
      name: tracked-held
      uid: 1853134e-434a-49ec-b8ce-9d3b1511bc9f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:33Z"
      message: 'no response was received: EOF; close the ticket if it exists, and
        run `kubectl workitem -n released outbox replay tracked-held-overdue-1-1258ac21`'
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:33Z"
      message: 'no response was received: EOF; close the ticket if it exists, and
        run `kubectl workitem -n released outbox replay tracked-held-overdue-1-1258ac21`'
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2027-01-01T11:46:33Z"
    firstAttemptTime: "2027-01-01T11:46:33Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:33Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      message: 'no response was received: EOF'
      number: 1
      outcome: Ambiguous
      reason: ConnectionLost
      startTime: "2027-01-01T11:46:33Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:33Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      message: 'no response was received: EOF'
      number: 1
      outcome: Ambiguous
      reason: ConnectionLost
      startTime: "2027-01-01T11:46:33Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Held
    retryStartTime: "2027-01-01T11:46:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:26Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 398eeb9f-9c35-459c-af71-0a2b34b02d5a
    name: tracked-open-overdue-1-1522de42
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-open
      uid: 398eeb9f-9c35-459c-af71-0a2b34b02d5a
    uid: 4ccabb6f-cca9-4ccf-8a05-d25e582d07c8
  spec:
    idempotencyKey: work-item:398eeb9f-9c35-459c-af71-0a2b34b02d5a:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-open","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-open","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803927,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-open"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-open -n released --due 2027-01-01T11:45:27Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-open -n released --due 2027-01-01T11:45:27Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-open -n released --due 2027-01-01T11:45:27Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-open'
      format: Slack
    payloadDigest: sha256:d10f30b0214d21493f1ed908996ba2db3be278b63e80f28ffa4f88f4b8c9462d
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-01T11:46:26Z"
    workItemRef:
      name: tracked-open
      uid: 398eeb9f-9c35-459c-af71-0a2b34b02d5a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:26Z"
    firstAttemptTime: "2027-01-01T11:46:26Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:26Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:26Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:26Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:26Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796122800.000001/#ops@1796122800.000001
    retryStartTime: "2027-01-01T11:46:26Z"
    sentTime: "2027-01-01T11:46:26Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:26Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 398eeb9f-9c35-459c-af71-0a2b34b02d5a
    name: tracked-open-overdue-1-d1ecfab9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-open
      uid: 398eeb9f-9c35-459c-af71-0a2b34b02d5a
    uid: c85a730c-d203-46b0-a87f-f27749134755
  spec:
    idempotencyKey: work-item:398eeb9f-9c35-459c-af71-0a2b34b02d5a:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-open"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:5b222d7933c04b4d3a85fa6722745df4a9ab843241f37571e8ac57c345af7710
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-01T11:46:26Z"
    workItemRef:
      name: tracked-open
      uid: 398eeb9f-9c35-459c-af71-0a2b34b02d5a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:26Z"
      message: the receiver returned HTTP 201 and created the ticket 1
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:26Z"
    firstAttemptTime: "2027-01-01T11:46:26Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:26Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 1
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:26Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:26Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 1
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:26Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: 1@f6d13ba4
    retryStartTime: "2027-01-01T11:46:26Z"
    sentTime: "2027-01-01T11:46:26Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b7ca03c4-767a-4ec0-84b0-07dbb0173158
    name: tracked-pending-overdue-1-09562cd4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-pending
      uid: b7ca03c4-767a-4ec0-84b0-07dbb0173158
    uid: 6e038f2d-6cf5-4a72-bddf-5a9ba2d2ed3f
  spec:
    idempotencyKey: work-item:b7ca03c4-767a-4ec0-84b0-07dbb0173158:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-pending"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:63c5db02c1a2febe8069bff95bd2927cb9734c4c2647d29abcf976e95b90b6de
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-01T11:46:33Z"
    workItemRef:
      name: tracked-pending
      uid: b7ca03c4-767a-4ec0-84b0-07dbb0173158
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:33Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:33Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:33Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b7ca03c4-767a-4ec0-84b0-07dbb0173158
    name: tracked-pending-overdue-1-df9b6052
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-pending
      uid: b7ca03c4-767a-4ec0-84b0-07dbb0173158
    uid: 1c996802-97cf-44d6-8a94-df809981c0a7
  spec:
    idempotencyKey: work-item:b7ca03c4-767a-4ec0-84b0-07dbb0173158:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-pending","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-pending","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803934,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-pending"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-pending -n released --due 2027-01-01T11:45:34Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-pending -n released --due 2027-01-01T11:45:34Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-pending -n released --due 2027-01-01T11:45:34Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-pending'
      format: Slack
    payloadDigest: sha256:3fef7876adb0c804089e26ef9a10d6cc3d4f25be004a134f6f7d4145e9129b15
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-01T11:46:33Z"
    workItemRef:
      name: tracked-pending
      uid: b7ca03c4-767a-4ec0-84b0-07dbb0173158
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:33Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:46:33Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:46:33Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
    name: tracked-renewed-cleared-1-1-cfd8b84d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
    uid: 6446c4d5-2335-40d8-bbb9-1565ac670ad8
  spec:
    idempotencyKey: work-item:b5705256-d95d-4c9e-9d39-7006a79fa2d3:status:Cleared-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"closed","title":"Completed: tracked-renewed"}'
      contentType: application/json
      format: Ticket
      replyTo: 4@f6d13ba4
    payloadDigest: sha256:c4c9ea01f5555694fe3e5a73933da01586d21e3a6ec4acd49b902c2916d88b2a
    providerName: tickets
    transition: Cleared
    transitionTime: "2027-01-01T11:46:31Z"
    workItemRef:
      name: tracked-renewed
      uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:31Z"
      message: the receiver returned HTTP 200 and updated the ticket 4 without a comment
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:31Z"
    firstAttemptTime: "2027-01-01T11:46:31Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:31Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 4 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:31Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:31Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 4 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:31Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: 4@f6d13ba4
    retryStartTime: "2027-01-01T11:46:31Z"
    sentTime: "2027-01-01T11:46:31Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
    name: tracked-renewed-cleared-1-1-ef8fee44
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
    uid: 055abd2b-805a-4a34-8bbb-c2a3466287f6
  spec:
    idempotencyKey: work-item:b5705256-d95d-4c9e-9d39-7006a79fa2d3:status:Cleared-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Completed: tracked-renewed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Completed:
        tracked-renewed","style":{"bold":true}},{"type":"text","text":"\nNext due:
        Saturday, 1 January 2028, 11:45 UTC\nCompleted by: admin\nWork item: released/tracked-renewed"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796144400.000004/#ops@1796144400.000004
    payloadDigest: sha256:bf88c18aee1ac57a6fbb39f860942681d1fcf62c3c4437c0cbf807791dc31805
    providerName: editing
    transition: Cleared
    transitionTime: "2027-01-01T11:46:31Z"
    workItemRef:
      name: tracked-renewed
      uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:33Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:33Z"
    firstAttemptTime: "2027-01-01T11:46:32Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:33Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:32Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:33Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:32Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796144400.000004/#ops@1796144400.000004
    retryStartTime: "2027-01-01T11:46:32Z"
    sentTime: "2027-01-01T11:46:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:28Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
    name: tracked-renewed-overdue-1-2bf4206d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
    uid: 9a843bf3-233b-4088-9a9f-deedd973f8ea
  spec:
    idempotencyKey: work-item:b5705256-d95d-4c9e-9d39-7006a79fa2d3:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-renewed"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:7e9e8c376b8ec2e4391a0a1f0cfc5a1de202e65a4408dfe2f2d32bcf41d90fa9
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-01T11:46:28Z"
    workItemRef:
      name: tracked-renewed
      uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:28Z"
      message: the receiver returned HTTP 201 and created the ticket 4
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:28Z"
    firstAttemptTime: "2027-01-01T11:46:28Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:28Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 4
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:28Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:28Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 4
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:28Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: 4@f6d13ba4
    retryStartTime: "2027-01-01T11:46:28Z"
    sentTime: "2027-01-01T11:46:28Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:46:28Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
    name: tracked-renewed-overdue-1-ec25936e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
    uid: e1e53a79-b7eb-4c31-872d-ea82b4ab648b
  spec:
    idempotencyKey: work-item:b5705256-d95d-4c9e-9d39-7006a79fa2d3:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-renewed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-renewed","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798803929,"format":"{date_long},
        {time}","fallback":"Friday, 1 January 2027, 11:45 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-renewed"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-renewed -n released --due 2027-01-01T11:45:29Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-renewed -n released --due 2027-01-01T11:45:29Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-renewed -n released --due 2027-01-01T11:45:29Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-renewed'
      format: Slack
    payloadDigest: sha256:5a5076d4a53d0ae3e5f3195d88de866eda42fece41742823ee1469197ef4d2b0
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-01T11:46:28Z"
    workItemRef:
      name: tracked-renewed
      uid: b5705256-d95d-4c9e-9d39-7006a79fa2d3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:46:29Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-01T11:46:29Z"
    firstAttemptTime: "2027-01-01T11:46:28Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:46:29Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:28Z"
    lastAttempt:
      finishTime: "2027-01-01T11:46:29Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-01T11:46:28Z"
    observedCorrectionTime: "2027-01-01T11:46:26Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796144400.000004/#ops@1796144400.000004
    retryStartTime: "2027-01-01T11:46:28Z"
    sentTime: "2027-01-01T11:46:29Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 100d8b33-1d26-411f-ade9-790be89911a7
    name: waits-for-failing-overdue-1-affee706
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-failing
      uid: 100d8b33-1d26-411f-ade9-790be89911a7
    uid: dfd477c9-40d3-42b4-8a12-30b1baef8a1b
  spec:
    idempotencyKey: work-item:100d8b33-1d26-411f-ade9-790be89911a7:status:Overdue:1:failing
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:100d8b33-1d26-411f-ade9-790be89911a7:status:Overdue:1:failing","source":"/namespaces/released/workitems/waits-for-failing","type":"dev.workitem.overdue.v1","subject":"waits-for-failing","time":"2027-01-01T11:47:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-failing","uid":"100d8b33-1d26-411f-ade9-790be89911a7","title":"Do
        waits-for-failing","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-failing","shortID":"affee706b797aed18a559a5b"}}'
      format: Webhook
    payloadDigest: sha256:027c0ccefbdaeb1aa259714100e6f4657a4578b34953525f53c9e62abc3b23ed
    providerName: failing
    transition: Overdue
    transitionTime: "2027-01-01T11:47:47Z"
    workItemRef:
      name: waits-for-failing
      uid: 100d8b33-1d26-411f-ade9-790be89911a7
  status:
    attempts: 3
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the receiver returned HTTP 500
      observedGeneration: 1
      reason: ServerError
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the receiver returned HTTP 500
      observedGeneration: 1
      reason: ServerError
      status: "True"
      type: Reconciling
    firstAttemptTime: "2027-01-01T11:47:47Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:47:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-01T11:47:47Z"
    - finishTime: "2027-01-01T11:47:53Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 2
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-01T11:47:53Z"
    - finishTime: "2027-01-01T11:47:59Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 3
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-01T11:47:59Z"
    lastAttempt:
      finishTime: "2027-01-01T11:47:59Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 3
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-01T11:47:59Z"
    nextAttemptTime: "2027-01-01T11:48:05Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-01T11:47:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b636f17b-6d77-492b-9a5a-573041ff6b64
    name: waits-for-gone-overdue-1-9cf412a7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-gone
      uid: b636f17b-6d77-492b-9a5a-573041ff6b64
    uid: ce7d47c2-4509-44ce-8913-d748f3b7156c
  spec:
    idempotencyKey: work-item:b636f17b-6d77-492b-9a5a-573041ff6b64:status:Overdue:1:gone
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:b636f17b-6d77-492b-9a5a-573041ff6b64:status:Overdue:1:gone","source":"/namespaces/released/workitems/waits-for-gone","type":"dev.workitem.overdue.v1","subject":"waits-for-gone","time":"2027-01-01T11:47:48Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-gone","uid":"b636f17b-6d77-492b-9a5a-573041ff6b64","title":"Do
        waits-for-gone","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:49Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-gone","shortID":"9cf412a7bbc0d5989cad1f03"}}'
      format: Webhook
    payloadDigest: sha256:8656fbd1d99a5d7938a6c8a3bb3956912bfeae1345445c6c54c27cc8fa2a76e4
    providerName: gone
    transition: Overdue
    transitionTime: "2027-01-01T11:47:48Z"
    workItemRef:
      name: waits-for-gone
      uid: b636f17b-6d77-492b-9a5a-573041ff6b64
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the receiver returned HTTP 410
      observedGeneration: 1
      reason: EndpointGone
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the receiver returned HTTP 410
      observedGeneration: 1
      reason: EndpointGone
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:47:48Z"
    firstAttemptTime: "2027-01-01T11:47:48Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:47:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 410
      message: the receiver returned HTTP 410
      number: 1
      outcome: Rejected
      reason: EndpointGone
      startTime: "2027-01-01T11:47:48Z"
    lastAttempt:
      finishTime: "2027-01-01T11:47:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 410
      message: the receiver returned HTTP 410
      number: 1
      outcome: Rejected
      reason: EndpointGone
      startTime: "2027-01-01T11:47:48Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-01T11:47:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:49Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b8f83459-955c-4745-b307-4694674d0f90
    name: waits-for-gone-too-overdue-1-e2ed6151
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-gone-too
      uid: b8f83459-955c-4745-b307-4694674d0f90
    uid: 07628b28-f8b8-45b6-abd6-dd40bf267063
  spec:
    idempotencyKey: work-item:b8f83459-955c-4745-b307-4694674d0f90:status:Overdue:1:gone
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:b8f83459-955c-4745-b307-4694674d0f90:status:Overdue:1:gone","source":"/namespaces/released/workitems/waits-for-gone-too","type":"dev.workitem.overdue.v1","subject":"waits-for-gone-too","time":"2027-01-01T11:47:49Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-gone-too","uid":"b8f83459-955c-4745-b307-4694674d0f90","title":"Do
        waits-for-gone-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:50Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-gone-too","shortID":"e2ed6151c3bdafbcf7215450"}}'
      format: Webhook
    payloadDigest: sha256:b9becd05c6a1d57c12ba6db9074fd102b392037bd9f769c701064be34f379cfb
    providerName: gone
    transition: Overdue
    transitionTime: "2027-01-01T11:47:49Z"
    workItemRef:
      name: waits-for-gone-too
      uid: b8f83459-955c-4745-b307-4694674d0f90
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: 'the NotificationProvider gone is not Ready: EndpointGone'
      observedGeneration: 1
      reason: ProviderNotReady
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: 'the NotificationProvider gone is not Ready: EndpointGone'
      observedGeneration: 1
      reason: ProviderNotReady
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:47:49Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6d717935-f169-4804-a487-92dd8dfeb158
    name: waits-for-holding-overdue-1-ba1ea150
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-holding
      uid: 6d717935-f169-4804-a487-92dd8dfeb158
    uid: 3343f80f-dda2-4e10-8645-c5c154ce2fca
  spec:
    idempotencyKey: work-item:6d717935-f169-4804-a487-92dd8dfeb158:status:Overdue:1:holding
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6d717935-f169-4804-a487-92dd8dfeb158:status:Overdue:1:holding","source":"/namespaces/released/workitems/waits-for-holding","type":"dev.workitem.overdue.v1","subject":"waits-for-holding","time":"2027-01-01T11:47:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-holding","uid":"6d717935-f169-4804-a487-92dd8dfeb158","title":"Do
        waits-for-holding","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-holding","shortID":"ba1ea150838d775a1c1a09b7"}}'
      format: Webhook
    payloadDigest: sha256:5de33979956eff34befb909b035d40ae0486ea548689fdd223b51aacba04e0a5
    providerName: holding
    transition: Overdue
    transitionTime: "2027-01-01T11:47:47Z"
    workItemRef:
      name: waits-for-holding
      uid: 6d717935-f169-4804-a487-92dd8dfeb158
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the receiver returned HTTP 500; to send the notification again, run
        `kubectl workitem -n released outbox replay waits-for-holding-overdue-1-ba1ea150`;
        if it has arrived, run `kubectl workitem -n released outbox resolve waits-for-holding-overdue-1-ba1ea150
        --mark sent --reason "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the receiver returned HTTP 500; to send the notification again, run
        `kubectl workitem -n released outbox replay waits-for-holding-overdue-1-ba1ea150`;
        if it has arrived, run `kubectl workitem -n released outbox resolve waits-for-holding-overdue-1-ba1ea150
        --mark sent --reason "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2027-01-01T11:47:47Z"
    firstAttemptTime: "2027-01-01T11:47:47Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:47:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-01T11:47:47Z"
    lastAttempt:
      finishTime: "2027-01-01T11:47:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-01T11:47:47Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Held
    retryStartTime: "2027-01-01T11:47:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d4db9b8d-a4b9-475d-a0bb-9d76fbb98599
    name: waits-for-limited-overdue-1-38ea28f5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-limited
      uid: d4db9b8d-a4b9-475d-a0bb-9d76fbb98599
    uid: c48d5789-86f1-4cb9-92ee-5cae6f9d6a67
  spec:
    idempotencyKey: work-item:d4db9b8d-a4b9-475d-a0bb-9d76fbb98599:status:Overdue:1:limited
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d4db9b8d-a4b9-475d-a0bb-9d76fbb98599:status:Overdue:1:limited","source":"/namespaces/released/workitems/waits-for-limited","type":"dev.workitem.overdue.v1","subject":"waits-for-limited","time":"2027-01-01T11:47:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-limited","uid":"d4db9b8d-a4b9-475d-a0bb-9d76fbb98599","title":"Do
        waits-for-limited","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-limited","shortID":"38ea28f59da7b5384e155fa0"}}'
      format: Webhook
    payloadDigest: sha256:2de8dd6149b1396537e1d28e522146efd2ffdca6fddbbbb0bd5af7500fdcb4c7
    providerName: limited
    transition: Overdue
    transitionTime: "2027-01-01T11:47:47Z"
    workItemRef:
      name: waits-for-limited
      uid: d4db9b8d-a4b9-475d-a0bb-9d76fbb98599
  status:
    attempts: 3
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the receiver returned HTTP 429
      observedGeneration: 1
      reason: RateLimited
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: the receiver returned HTTP 429
      observedGeneration: 1
      reason: RateLimited
      status: "True"
      type: Reconciling
    firstAttemptTime: "2027-01-01T11:47:47Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:47:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 1
      outcome: Rejected
      reason: RateLimited
      startTime: "2027-01-01T11:47:47Z"
    - finishTime: "2027-01-01T11:47:53Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 2
      outcome: Rejected
      reason: RateLimited
      startTime: "2027-01-01T11:47:53Z"
    - finishTime: "2027-01-01T11:47:59Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 3
      outcome: Rejected
      reason: RateLimited
      startTime: "2027-01-01T11:47:59Z"
    lastAttempt:
      finishTime: "2027-01-01T11:47:59Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 3
      outcome: Rejected
      reason: RateLimited
      startTime: "2027-01-01T11:47:59Z"
    nextAttemptTime: "2027-01-01T11:48:05Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-01T11:47:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c044d02a-71a2-4fa3-a39b-60c60dc955f5
    name: waits-for-not-found-overdue-1-f6cbd970
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-not-found
      uid: c044d02a-71a2-4fa3-a39b-60c60dc955f5
    uid: 900b24cb-65cb-4c50-b5de-1a60b7e5c5af
  spec:
    idempotencyKey: work-item:c044d02a-71a2-4fa3-a39b-60c60dc955f5:status:Overdue:1:not-found
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c044d02a-71a2-4fa3-a39b-60c60dc955f5:status:Overdue:1:not-found","source":"/namespaces/released/workitems/waits-for-not-found","type":"dev.workitem.overdue.v1","subject":"waits-for-not-found","time":"2027-01-01T11:47:48Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-not-found","uid":"c044d02a-71a2-4fa3-a39b-60c60dc955f5","title":"Do
        waits-for-not-found","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:49Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-not-found","shortID":"f6cbd9700ead92c28ba42c65"}}'
      format: Webhook
    payloadDigest: sha256:84db8a3c7994d051f372c1ea9ad3b8ed37ed0a76126adbffd67156b78d93903b
    providerName: not-found
    transition: Overdue
    transitionTime: "2027-01-01T11:47:48Z"
    workItemRef:
      name: waits-for-not-found
      uid: c044d02a-71a2-4fa3-a39b-60c60dc955f5
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "True"
      type: Reconciling
    excusedSeconds: 12
    excusedSince: "2027-01-01T11:48:00Z"
    firstAttemptTime: "2027-01-01T11:47:48Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:47:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-01T11:47:48Z"
    - finishTime: "2027-01-01T11:48:00Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 2
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-01T11:48:00Z"
    lastAttempt:
      finishTime: "2027-01-01T11:48:00Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 2
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-01T11:48:00Z"
    nextAttemptTime: "2027-01-01T11:48:06Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-01T11:47:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:49Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 37218065-905d-4d8e-878a-0286b1221670
    name: waits-for-not-found-too-overdue-1-38116a5f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-not-found-too
      uid: 37218065-905d-4d8e-878a-0286b1221670
    uid: b02fee6e-5222-4c8a-8082-a12deb8879ae
  spec:
    idempotencyKey: work-item:37218065-905d-4d8e-878a-0286b1221670:status:Overdue:1:not-found
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:37218065-905d-4d8e-878a-0286b1221670:status:Overdue:1:not-found","source":"/namespaces/released/workitems/waits-for-not-found-too","type":"dev.workitem.overdue.v1","subject":"waits-for-not-found-too","time":"2027-01-01T11:47:48Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-not-found-too","uid":"37218065-905d-4d8e-878a-0286b1221670","title":"Do
        waits-for-not-found-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:49Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-not-found-too","shortID":"38116a5fe4dc8382a12f1a72"}}'
      format: Webhook
    payloadDigest: sha256:5d2f847371bc0f8667c1524f90e57d167df38b1d0a155fec4fb6c553caf85110
    providerName: not-found
    transition: Overdue
    transitionTime: "2027-01-01T11:47:48Z"
    workItemRef:
      name: waits-for-not-found-too
      uid: 37218065-905d-4d8e-878a-0286b1221670
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:47:54Z"
    firstAttemptTime: "2027-01-01T11:47:54Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:47:54Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-01T11:47:54Z"
    lastAttempt:
      finishTime: "2027-01-01T11:47:54Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-01T11:47:54Z"
    nextAttemptTime: "2027-01-01T11:48:00Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-01T11:47:54Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 054e66ba-2352-4ec2-9e46-c4c759219143
    name: waits-for-refusing-overdue-1-baa71561
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-refusing
      uid: 054e66ba-2352-4ec2-9e46-c4c759219143
    uid: a2c360a7-0cb8-463a-a93e-3ac145c20e50
  spec:
    idempotencyKey: work-item:054e66ba-2352-4ec2-9e46-c4c759219143:status:Overdue:1:refusing
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:054e66ba-2352-4ec2-9e46-c4c759219143:status:Overdue:1:refusing","source":"/namespaces/released/workitems/waits-for-refusing","type":"dev.workitem.overdue.v1","subject":"waits-for-refusing","time":"2027-01-01T11:47:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-refusing","uid":"054e66ba-2352-4ec2-9e46-c4c759219143","title":"Do
        waits-for-refusing","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-refusing","shortID":"baa71561ac7f7c6ade03d4e7"}}'
      format: Webhook
    payloadDigest: sha256:216dfc2e88590619195351ca74457d9f337191f3a8738f317d4ba4c42d7d1ff9
    providerName: refusing
    transition: Overdue
    transitionTime: "2027-01-01T11:47:47Z"
    workItemRef:
      name: waits-for-refusing
      uid: 054e66ba-2352-4ec2-9e46-c4c759219143
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:47Z"
      message: 'the receiver returned HTTP 400; a replay sends the same 653 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        waits-for-refusing-overdue-1-baa71561`. To send a new message instead, run
        `kubectl workitem -n released snooze waits-for-refusing --for 1m`: the item
        becomes overdue again and all its providers are notified again'
      observedGeneration: 1
      reason: Refused
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:52Z"
      message: 'the receiver returned HTTP 400; a replay sends the same 653 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        waits-for-refusing-overdue-1-baa71561`. To send a new message instead, run
        `kubectl workitem -n released snooze waits-for-refusing --for 1m`: the item
        becomes overdue again and all its providers are notified again'
      observedGeneration: 1
      reason: Refused
      status: "True"
      type: Stalled
    finishedTime: "2027-01-01T11:47:52Z"
    firstAttemptTime: "2027-01-01T11:47:47Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:47:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-01T11:47:47Z"
    lastAttempt:
      finishTime: "2027-01-01T11:47:47Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-01T11:47:47Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: DeadLettered
    retryStartTime: "2027-01-01T11:47:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 189a28b2-22cd-4e77-8541-75f6035dc076
    name: waits-for-silent-overdue-1-5cce83db
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-silent
      uid: 189a28b2-22cd-4e77-8541-75f6035dc076
    uid: 8f6879e8-3c0e-4ee3-88c6-02d8fd3db325
  spec:
    idempotencyKey: work-item:189a28b2-22cd-4e77-8541-75f6035dc076:status:Overdue:1:silent
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:189a28b2-22cd-4e77-8541-75f6035dc076:status:Overdue:1:silent","source":"/namespaces/released/workitems/waits-for-silent","type":"dev.workitem.overdue.v1","subject":"waits-for-silent","time":"2027-01-01T11:47:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-silent","uid":"189a28b2-22cd-4e77-8541-75f6035dc076","title":"Do
        waits-for-silent","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-silent","shortID":"5cce83db2acd7738f83b07b7"}}'
      format: Webhook
    payloadDigest: sha256:8899d4fd0e0922578df4a6a05dbec22ca0817e1fa4a1a32ae2bc2488bd1f62b8
    providerName: silent
    transition: Overdue
    transitionTime: "2027-01-01T11:47:47Z"
    workItemRef:
      name: waits-for-silent
      uid: 189a28b2-22cd-4e77-8541-75f6035dc076
  status:
    observedGeneration: -1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:49Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5f5c050e-94ad-459a-ac64-35bef5eeebe2
    name: waits-for-silent-too-overdue-1-1bd71fd1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-silent-too
      uid: 5f5c050e-94ad-459a-ac64-35bef5eeebe2
    uid: c74097d2-c4dd-4026-a47e-e313e0a7b74a
  spec:
    idempotencyKey: work-item:5f5c050e-94ad-459a-ac64-35bef5eeebe2:status:Overdue:1:silent
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:5f5c050e-94ad-459a-ac64-35bef5eeebe2:status:Overdue:1:silent","source":"/namespaces/released/workitems/waits-for-silent-too","type":"dev.workitem.overdue.v1","subject":"waits-for-silent-too","time":"2027-01-01T11:47:49Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-silent-too","uid":"5f5c050e-94ad-459a-ac64-35bef5eeebe2","title":"Do
        waits-for-silent-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:50Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-silent-too","shortID":"1bd71fd1b3e1232676896d24"}}'
      format: Webhook
    payloadDigest: sha256:2a524b02f41f7c4fbf91f8b1658dcc3a43035e68dadb984c496baf7e4ce42a72
    providerName: silent
    transition: Overdue
    transitionTime: "2027-01-01T11:47:49Z"
    workItemRef:
      name: waits-for-silent-too
      uid: 5f5c050e-94ad-459a-ac64-35bef5eeebe2
  status:
    observedGeneration: -1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ff003776-3c04-408f-a682-a28bc02ca222
    name: waits-for-suspended-overdue-1-df0bcd2e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-suspended
      uid: ff003776-3c04-408f-a682-a28bc02ca222
    uid: 6607781c-ebac-482d-9c42-9195530bd2b0
  spec:
    idempotencyKey: work-item:ff003776-3c04-408f-a682-a28bc02ca222:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ff003776-3c04-408f-a682-a28bc02ca222:status:Overdue:1:suspended","source":"/namespaces/released/workitems/waits-for-suspended","type":"dev.workitem.overdue.v1","subject":"waits-for-suspended","time":"2027-01-01T11:47:48Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-suspended","uid":"ff003776-3c04-408f-a682-a28bc02ca222","title":"Do
        waits-for-suspended","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:49Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-suspended","shortID":"df0bcd2e6a5a58ef00a260a6"}}'
      format: Webhook
    payloadDigest: sha256:ae53f64e245641e86f5f2780acb644e2075d47e38940bea7d126355f66dc375b
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-01T11:47:48Z"
    workItemRef:
      name: waits-for-suspended
      uid: ff003776-3c04-408f-a682-a28bc02ca222
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:47:48Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:49Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ed4c6e7b-9339-4a3b-8a7a-c920feaa83bb
    name: waits-for-suspended-too-overdue-1-9e99abd4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-suspended-too
      uid: ed4c6e7b-9339-4a3b-8a7a-c920feaa83bb
    uid: 820957d6-7c84-467b-92f4-3b20b90a161f
  spec:
    idempotencyKey: work-item:ed4c6e7b-9339-4a3b-8a7a-c920feaa83bb:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ed4c6e7b-9339-4a3b-8a7a-c920feaa83bb:status:Overdue:1:suspended","source":"/namespaces/released/workitems/waits-for-suspended-too","type":"dev.workitem.overdue.v1","subject":"waits-for-suspended-too","time":"2027-01-01T11:47:49Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-suspended-too","uid":"ed4c6e7b-9339-4a3b-8a7a-c920feaa83bb","title":"Do
        waits-for-suspended-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:50Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-suspended-too","shortID":"9e99abd459fbb7e0dc03322e"}}'
      format: Webhook
    payloadDigest: sha256:4267c8aca2e4d50cc82e98e86f5a8a75f40e6a6ad0270046f7cf71f46c1ae087
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-01T11:47:49Z"
    workItemRef:
      name: waits-for-suspended-too
      uid: ed4c6e7b-9339-4a3b-8a7a-c920feaa83bb
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:49Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:47:49Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 403fa54b-c53a-4112-bf57-fa8c10161b07
    name: waits-for-unauthorized-overdue-1-008d91d7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-unauthorized
      uid: 403fa54b-c53a-4112-bf57-fa8c10161b07
    uid: 709d49d1-e0a7-4aaa-b940-fd8def3f8592
  spec:
    idempotencyKey: work-item:403fa54b-c53a-4112-bf57-fa8c10161b07:status:Overdue:1:unauthorized
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:403fa54b-c53a-4112-bf57-fa8c10161b07:status:Overdue:1:unauthorized","source":"/namespaces/released/workitems/waits-for-unauthorized","type":"dev.workitem.overdue.v1","subject":"waits-for-unauthorized","time":"2027-01-01T11:47:47Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-unauthorized","uid":"403fa54b-c53a-4112-bf57-fa8c10161b07","title":"Do
        waits-for-unauthorized","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:48Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-unauthorized","shortID":"008d91d7ea213212b95958d6"}}'
      format: Webhook
    payloadDigest: sha256:9a3d92c8729cd15f9d231dcc1dfeb89deefc7c653b6ad5158dae193ebae1a742
    providerName: unauthorized
    transition: Overdue
    transitionTime: "2027-01-01T11:47:47Z"
    workItemRef:
      name: waits-for-unauthorized
      uid: 403fa54b-c53a-4112-bf57-fa8c10161b07
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "True"
      type: Reconciling
    excusedSeconds: 12
    excusedSince: "2027-01-01T11:48:00Z"
    firstAttemptTime: "2027-01-01T11:47:47Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:47:48Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-01T11:47:47Z"
    - finishTime: "2027-01-01T11:48:00Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 2
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-01T11:48:00Z"
    lastAttempt:
      finishTime: "2027-01-01T11:48:00Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 2
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-01T11:48:00Z"
    nextAttemptTime: "2027-01-01T11:48:06Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-01T11:47:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-01T11:47:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8820f9ba-3784-4c8d-9156-1e8a7b665979
    name: waits-for-unauthorized-too-overdue-1-8ac9d03c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-unauthorized-too
      uid: 8820f9ba-3784-4c8d-9156-1e8a7b665979
    uid: 280c3efb-cdf1-4f4d-ae4a-b22902fc6e31
  spec:
    idempotencyKey: work-item:8820f9ba-3784-4c8d-9156-1e8a7b665979:status:Overdue:1:unauthorized
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8820f9ba-3784-4c8d-9156-1e8a7b665979:status:Overdue:1:unauthorized","source":"/namespaces/released/workitems/waits-for-unauthorized-too","type":"dev.workitem.overdue.v1","subject":"waits-for-unauthorized-too","time":"2027-01-01T11:47:48Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-unauthorized-too","uid":"8820f9ba-3784-4c8d-9156-1e8a7b665979","title":"Do
        waits-for-unauthorized-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T11:46:49Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-unauthorized-too","shortID":"8ac9d03c0bec03d3f0cc7400"}}'
      format: Webhook
    payloadDigest: sha256:8ebb15b33edc1703cf79d54eb7dc158ce828bed0a81c49c471d4796960feeb8c
    providerName: unauthorized
    transition: Overdue
    transitionTime: "2027-01-01T11:47:48Z"
    workItemRef:
      name: waits-for-unauthorized-too
      uid: 8820f9ba-3784-4c8d-9156-1e8a7b665979
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-01T11:47:48Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-01T11:47:54Z"
    firstAttemptTime: "2027-01-01T11:47:54Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-01T11:47:54Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-01T11:47:54Z"
    lastAttempt:
      finishTime: "2027-01-01T11:47:54Z"
      holder: vm_468cfc55-0206-41b0-b866-7f5311e3f215
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-01T11:47:54Z"
    nextAttemptTime: "2027-01-01T11:48:00Z"
    observedCorrectionTime: "2027-01-01T11:43:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-01T11:47:54Z"
