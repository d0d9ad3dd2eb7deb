- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:29Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 179ad042-512d-45a2-9133-662141e7a495
    name: abandoned-overdue-1-ceaf9ac4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: abandoned
      uid: 179ad042-512d-45a2-9133-662141e7a495
    uid: b2dfb808-9d6a-474d-9ec8-1a469220e7bb
  spec:
    idempotencyKey: work-item:179ad042-512d-45a2-9133-662141e7a495:status:Overdue:1:rejecting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:179ad042-512d-45a2-9133-662141e7a495:status:Overdue:1:rejecting","source":"/namespaces/released/workitems/abandoned","type":"dev.workitem.overdue.v1","subject":"abandoned","time":"2027-01-02T06:54:29Z","datacontenttype":"application/json","data":{"namespace":"released","name":"abandoned","uid":"179ad042-512d-45a2-9133-662141e7a495","title":"Do
        abandoned","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:30Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do abandoned","shortID":"ceaf9ac4a22dd5e54738d0a4"}}'
      format: Webhook
    payloadDigest: sha256:a93f65ce09f8ba7588b6b0bf8ecd74264016722b5798cee10b0689c32204c57b
    providerName: rejecting
    transition: Overdue
    transitionTime: "2027-01-02T06:54:29Z"
    workItemRef:
      name: abandoned
      uid: 179ad042-512d-45a2-9133-662141e7a495
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:29Z"
      message: 'by ada: They were called.'
      observedGeneration: 1
      reason: Abandoned
      status: "False"
      type: Delivered
    decision:
      action: Abandon
      by: ada
      reason: They were called.
      time: "2027-01-02T06:54:34Z"
    finishedTime: "2027-01-02T06:54:34Z"
    firstAttemptTime: "2027-01-02T06:54:29Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:54:29Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-02T06:54:29Z"
    lastAttempt:
      finishTime: "2027-01-02T06:54:29Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-02T06:54:29Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Superseded
    retryStartTime: "2027-01-02T06:54:29Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:55Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0d5dfc34-cc00-4e1d-b3f6-9812c06582e4
    name: board-overdue-1619d69c52-overdue-1-a5f478d9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: board-overdue-1619d69c52
      uid: 0d5dfc34-cc00-4e1d-b3f6-9812c06582e4
    uid: 5ac8d90b-7295-4c32-901b-504314806610
  spec:
    idempotencyKey: work-item:0d5dfc34-cc00-4e1d-b3f6-9812c06582e4:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:0d5dfc34-cc00-4e1d-b3f6-9812c06582e4:status:Overdue:1:plain","source":"/namespaces/released/workitems/board-overdue-1619d69c52","type":"dev.workitem.overdue.v1","subject":"board-overdue-1619d69c52","time":"2027-01-02T06:52:55Z","datacontenttype":"application/json","data":{"namespace":"released","name":"board-overdue-1619d69c52","uid":"0d5dfc34-cc00-4e1d-b3f6-9812c06582e4","title":"Board
        overdue","description":"","assignee":"ada@example.com","priority":"Normal","dueTime":"2026-12-30T09:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"3
        days overdue: Board overdue","shortID":"a5f478d9d0fbeae68475a505","dueDay":"2026-12-30","timeZone":"Etc/UTC"}}'
      format: Webhook
    payloadDigest: sha256:771da1ca4077a580c7c0410ecfa9efa44aa60c786bbc3b31a4f1d48e2a45444c
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:55Z"
    workItemRef:
      name: board-overdue-1619d69c52
      uid: 0d5dfc34-cc00-4e1d-b3f6-9812c06582e4
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:55Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:55Z"
    firstAttemptTime: "2027-01-02T06:52:55Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:55Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:55Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:55Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:55Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:55Z"
    sentTime: "2027-01-02T06:52:55Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a74bc82d-4a12-4154-aec4-6357c6c19256
    name: cancelled-overdue-1-3cd15088
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cancelled
      uid: a74bc82d-4a12-4154-aec4-6357c6c19256
    uid: 57f49a2a-8834-472e-97e4-f6ed468c8e4a
  spec:
    idempotencyKey: work-item:a74bc82d-4a12-4154-aec4-6357c6c19256:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:a74bc82d-4a12-4154-aec4-6357c6c19256:status:Overdue:1:accepting","source":"/namespaces/released/workitems/cancelled","type":"dev.workitem.overdue.v1","subject":"cancelled","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cancelled","uid":"a74bc82d-4a12-4154-aec4-6357c6c19256","title":"Do
        cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do cancelled","shortID":"3cd150884b813ec27314d31c"}}'
      format: Webhook
    payloadDigest: sha256:83db243ef89b475acab1b8cb1e7bece5ffa3d0a9dba09a5d5415b8021b1ee407
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: cancelled
      uid: a74bc82d-4a12-4154-aec4-6357c6c19256
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:19Z"
    firstAttemptTime: "2027-01-02T06:52:19Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:19Z"
    sentTime: "2027-01-02T06:52:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a74bc82d-4a12-4154-aec4-6357c6c19256
    name: cancelled-overdue-1-e0119714
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cancelled
      uid: a74bc82d-4a12-4154-aec4-6357c6c19256
    uid: 292ac78e-f512-4032-843c-e36de3fa9ad5
  spec:
    idempotencyKey: work-item:a74bc82d-4a12-4154-aec4-6357c6c19256:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:a74bc82d-4a12-4154-aec4-6357c6c19256:status:Overdue:1:plain","source":"/namespaces/released/workitems/cancelled","type":"dev.workitem.overdue.v1","subject":"cancelled","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cancelled","uid":"a74bc82d-4a12-4154-aec4-6357c6c19256","title":"Do
        cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do cancelled","shortID":"e0119714d90e9eb2931f8749"}}'
      format: Webhook
    payloadDigest: sha256:2c5fe5039612d50db26ecfeeec463888774d7aa48628261435920bb013dfafbb
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: cancelled
      uid: a74bc82d-4a12-4154-aec4-6357c6c19256
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:19Z"
    firstAttemptTime: "2027-01-02T06:52:19Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:19Z"
    sentTime: "2027-01-02T06:52:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: channels-pending-cleared-deletion-066a6623b8f5-1-3a626fc2
    namespace: released
    uid: dfa5024c-75bd-416d-92b7-d9dc63d91d36
  spec:
    idempotencyKey: work-item:27600abe-24cd-41d9-a4a3-0619113a1742:status:Cleared-deletion-066a6623b8f5:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:27600abe-24cd-41d9-a4a3-0619113a1742:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:f1a33bbb29e0b247dc448c15809d4ee13d65c06281a7fabd8281ea4441a24506
    providerName: pager
    transition: Cleared
    workItemRef:
      name: channels-pending
      uid: 27600abe-24cd-41d9-a4a3-0619113a1742
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:18Z"
      message: 'dormant: resolves the incident work-item:27600abe-24cd-41d9-a4a3-0619113a1742:status:Overdue:1:pager
        if the WorkItem is deleted; no action is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 27600abe-24cd-41d9-a4a3-0619113a1742
    name: channels-pending-overdue-1-066a6623
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 27600abe-24cd-41d9-a4a3-0619113a1742
    uid: 531c2bed-5025-4eda-a355-16273e9d49b9
  spec:
    idempotencyKey: work-item:27600abe-24cd-41d9-a4a3-0619113a1742:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:27600abe-24cd-41d9-a4a3-0619113a1742:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do channels-pending","source":"released/channels-pending","severity":"warning","timestamp":"2027-01-02T06:53:18Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack channels-pending -n released --due 2027-01-02T06:52:19Z --for
        24h","Due":"Saturday, 2 January 2027, 06:52 UTC","Mark as done":"kubectl workitem
        complete channels-pending -n released --due 2027-01-02T06:52:19Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze channels-pending -n released --due 2027-01-02T06:52:19Z --for
        2h","Work item":"released/channels-pending"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:93e1be5a763cd28ca41a64f46140487f06856189e055367811b470072b10e263
    providerName: pager
    transition: Overdue
    transitionTime: "2027-01-02T06:53:18Z"
    workItemRef:
      name: channels-pending
      uid: 27600abe-24cd-41d9-a4a3-0619113a1742
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:19Z"
    guarantee: EffectivelyOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 27600abe-24cd-41d9-a4a3-0619113a1742
    name: channels-pending-overdue-1-96100a51
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 27600abe-24cd-41d9-a4a3-0619113a1742
    uid: c028384d-9f66-420e-9c35-693fa1b1a370
  spec:
    idempotencyKey: work-item:27600abe-24cd-41d9-a4a3-0619113a1742:status:Overdue:1:teams
    occurrence: 1
    payload:
      body: '{"type":"message","summary":"Overdue: Do channels-pending","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","contentUrl":null,"content":{"$schema":"http://adaptivecards.io/schemas/adaptive-card.json","type":"AdaptiveCard","version":"1.2","fallbackText":"Overdue:
        Do channels-pending","msteams":{"width":"Full"},"body":[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Overdue:
        Do channels-pending","size":"Medium","weight":"Bolder"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Due:
        ","weight":"Bolder"},{"type":"TextRun","text":"Saturday, 2 January 2027, 06:52
        UTC"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Priority:
        ","weight":"Bolder"},{"type":"TextRun","text":"Normal"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Work
        item: ","weight":"Bolder"},{"type":"TextRun","text":"released/channels-pending"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Acknowledge:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem ack channels-pending
        -n released --due 2027-01-02T06:52:19Z --for 24h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Snooze:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem snooze channels-pending
        -n released --due 2027-01-02T06:52:19Z --for 2h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Mark
        as done: ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem complete
        channels-pending -n released --due 2027-01-02T06:52:19Z","fontType":"Monospace"}]}]}}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-pending'
      format: MicrosoftTeams
    payloadDigest: sha256:69170c89c383174676c9134ba0fbd8770ba89b8ab71a437a96c2e117bc77f97b
    providerName: teams
    transition: Overdue
    transitionTime: "2027-01-02T06:53:18Z"
    workItemRef:
      name: channels-pending
      uid: 27600abe-24cd-41d9-a4a3-0619113a1742
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:18Z"
      message: the NotificationProvider teams is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:18Z"
      message: the NotificationProvider teams is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:18Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 27600abe-24cd-41d9-a4a3-0619113a1742
    name: channels-pending-overdue-1-c555c94b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 27600abe-24cd-41d9-a4a3-0619113a1742
    uid: 430f7856-37f9-4860-9da4-8961a6b6534c
  spec:
    idempotencyKey: work-item:27600abe-24cd-41d9-a4a3-0619113a1742:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do channels-pending","text":"Overdue: Do channels-pending\n\nDue:
        Saturday, 2 January 2027, 06:52 UTC\nPriority: Normal\nWork item: released/channels-pending\n\nAcknowledge:\nkubectl
        workitem ack channels-pending -n released --due 2027-01-02T06:52:19Z --for
        24h\n\nSnooze:\nkubectl workitem snooze channels-pending -n released --due
        2027-01-02T06:52:19Z --for 2h\n\nMark as done:\nkubectl workitem complete
        channels-pending -n released --due 2027-01-02T06:52:19Z\n","html":"<!doctype
        html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\"
        content=\"width=device-width\">\n<meta name=\"color-scheme\" content=\"light
        dark\">\n<title>Work item</title>\n</head>\n<body style=\"margin:0\">\n<div
        role=\"main\" style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c62828\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do channels-pending</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Saturday, 2 January 2027, 06:52 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/channels-pending</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack channels-pending -n released --due 2027-01-02T06:52:19Z --for
        24h</pre>\n<p style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze channels-pending -n released --due 2027-01-02T06:52:19Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete channels-pending -n released --due 2027-01-02T06:52:19Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do channels-pending'
      format: Email
    payloadDigest: sha256:04b4f9b06d3130be10222e568c545bc660c464cf5a127a0fbc0382c8d42f028f
    providerName: mail
    transition: Overdue
    transitionTime: "2027-01-02T06:53:18Z"
    workItemRef:
      name: channels-pending
      uid: 27600abe-24cd-41d9-a4a3-0619113a1742
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:19Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 27600abe-24cd-41d9-a4a3-0619113a1742
    name: channels-pending-overdue-1-f1ff2a66
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 27600abe-24cd-41d9-a4a3-0619113a1742
    uid: 17e5d9f6-c8e3-4aec-84c5-2204a2cf6339
  spec:
    idempotencyKey: work-item:27600abe-24cd-41d9-a4a3-0619113a1742:status:Overdue:1:slack
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do channels-pending","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do channels-pending","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1798872739,"format":"{date_long}, {time}","fallback":"Saturday,
        2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority: Normal\nWork
        item: released/channels-pending"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack channels-pending -n released --due 2027-01-02T06:52:19Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze channels-pending -n released --due 2027-01-02T06:52:19Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete channels-pending -n released --due 2027-01-02T06:52:19Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-pending'
      format: Slack
    payloadDigest: sha256:3efa0645ae298310dd1cad1469542c9773de9ea972c932d734202113ec0e63cc
    providerName: slack
    transition: Overdue
    transitionTime: "2027-01-02T06:53:18Z"
    workItemRef:
      name: channels-pending
      uid: 27600abe-24cd-41d9-a4a3-0619113a1742
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:18Z"
      message: the NotificationProvider slack is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:18Z"
      message: the NotificationProvider slack is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:18Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: channels-sent-cleared-deletion-78599f3c1be5-1-bdce8c37
    namespace: released
    uid: 5b0136b7-86b4-4c48-8ca2-cc1bf3f45b30
  spec:
    idempotencyKey: work-item:5a7d3188-699c-4fdf-84f7-dd00c42f6b5c:status:Cleared-deletion-78599f3c1be5:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:5a7d3188-699c-4fdf-84f7-dd00c42f6b5c:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:45e68f596dc8b0c02f13708aeb40873a6c8fd4302b8058dc7cbc6bf6cac29a53
    providerName: pager
    transition: Cleared
    workItemRef:
      name: channels-sent
      uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:13Z"
      message: 'dormant: resolves the incident work-item:5a7d3188-699c-4fdf-84f7-dd00c42f6b5c:status:Overdue:1:pager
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
    creationTimestamp: "2027-01-02T06:53:14Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
    name: channels-sent-overdue-1-58472782
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
    uid: 8acfd5c5-e54a-44b0-96d4-f03d62c182fa
  spec:
    idempotencyKey: work-item:5a7d3188-699c-4fdf-84f7-dd00c42f6b5c:status:Overdue:1:slack
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do channels-sent","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do channels-sent","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872734,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/channels-sent"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack channels-sent -n released --due 2027-01-02T06:52:14Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze channels-sent -n released --due 2027-01-02T06:52:14Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete channels-sent -n released --due 2027-01-02T06:52:14Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-sent'
      format: Slack
    payloadDigest: sha256:89ee69ef23e9cb88ce0ed82974f57f23862cb160d4ed3dc6ff3dcea534b9d2b1
    providerName: slack
    transition: Overdue
    transitionTime: "2027-01-02T06:53:13Z"
    workItemRef:
      name: channels-sent
      uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:14Z"
      message: 'the receiver returned HTTP 200: ok'
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:14Z"
    firstAttemptTime: "2027-01-02T06:53:14Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:14Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: 'the receiver returned HTTP 200: ok'
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:14Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:14Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: 'the receiver returned HTTP 200: ok'
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:14Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:14Z"
    sentTime: "2027-01-02T06:53:14Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:14Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
    name: channels-sent-overdue-1-78599f3c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
    uid: 532d7e7b-9a51-40a1-a70b-a47ce2c3369d
  spec:
    idempotencyKey: work-item:5a7d3188-699c-4fdf-84f7-dd00c42f6b5c:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:5a7d3188-699c-4fdf-84f7-dd00c42f6b5c:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do channels-sent","source":"released/channels-sent","severity":"warning","timestamp":"2027-01-02T06:53:13Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack channels-sent -n released --due 2027-01-02T06:52:14Z --for 24h","Due":"Saturday,
        2 January 2027, 06:52 UTC","Mark as done":"kubectl workitem complete channels-sent
        -n released --due 2027-01-02T06:52:14Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze channels-sent -n released --due 2027-01-02T06:52:14Z --for
        2h","Work item":"released/channels-sent"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:90478d77515f887ee9f511b607d42639a0f4ea4f2d302902e4790eb25e022934
    providerName: pager
    transition: Overdue
    transitionTime: "2027-01-02T06:53:13Z"
    workItemRef:
      name: channels-sent
      uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:14Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:14Z"
    firstAttemptTime: "2027-01-02T06:53:14Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-02T06:53:14Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:14Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:14Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:14Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-02T06:53:14Z"
    sentTime: "2027-01-02T06:53:14Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:14Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
    name: channels-sent-overdue-1-b8c5f6a0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
    uid: bd8e4e56-ed68-4bb5-a902-9e1f53645162
  spec:
    idempotencyKey: work-item:5a7d3188-699c-4fdf-84f7-dd00c42f6b5c:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do channels-sent","text":"Overdue: Do channels-sent\n\nDue:
        Saturday, 2 January 2027, 06:52 UTC\nPriority: Normal\nWork item: released/channels-sent\n\nAcknowledge:\nkubectl
        workitem ack channels-sent -n released --due 2027-01-02T06:52:14Z --for 24h\n\nSnooze:\nkubectl
        workitem snooze channels-sent -n released --due 2027-01-02T06:52:14Z --for
        2h\n\nMark as done:\nkubectl workitem complete channels-sent -n released --due
        2027-01-02T06:52:14Z\n","html":"<!doctype html>\n<html lang=\"en\">\n<head>\n<meta
        charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n<meta
        name=\"color-scheme\" content=\"light dark\">\n<title>Work item</title>\n</head>\n<body
        style=\"margin:0\">\n<div role=\"main\" style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c62828\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do channels-sent</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Saturday, 2 January 2027, 06:52 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/channels-sent</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack channels-sent -n released --due 2027-01-02T06:52:14Z --for 24h</pre>\n<p
        style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze channels-sent -n released --due 2027-01-02T06:52:14Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete channels-sent -n released --due 2027-01-02T06:52:14Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do channels-sent'
      format: Email
    payloadDigest: sha256:a6cffb2832c27615568c3a7a559585e38396fa303daf50251c6400af761f63d7
    providerName: mail
    transition: Overdue
    transitionTime: "2027-01-02T06:53:13Z"
    workItemRef:
      name: channels-sent
      uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:14Z"
      message: the mail server replied 250 2.0.0 queued as 4711
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:14Z"
    firstAttemptTime: "2027-01-02T06:53:14Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:14Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:14Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:14Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:14Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: <work-item.5a7d3188-699c-4fdf-84f7-dd00c42f6b5c.status.Overdue.1.mail@example.com>
    retryStartTime: "2027-01-02T06:53:14Z"
    sentTime: "2027-01-02T06:53:14Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:14Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
    name: channels-sent-overdue-1-c1e5ac73
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
    uid: e1ba0bc6-0b9a-47d6-8d8f-02918675d759
  spec:
    idempotencyKey: work-item:5a7d3188-699c-4fdf-84f7-dd00c42f6b5c:status:Overdue:1:teams
    occurrence: 1
    payload:
      body: '{"type":"message","summary":"Overdue: Do channels-sent","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","contentUrl":null,"content":{"$schema":"http://adaptivecards.io/schemas/adaptive-card.json","type":"AdaptiveCard","version":"1.2","fallbackText":"Overdue:
        Do channels-sent","msteams":{"width":"Full"},"body":[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Overdue:
        Do channels-sent","size":"Medium","weight":"Bolder"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Due:
        ","weight":"Bolder"},{"type":"TextRun","text":"Saturday, 2 January 2027, 06:52
        UTC"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Priority:
        ","weight":"Bolder"},{"type":"TextRun","text":"Normal"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Work
        item: ","weight":"Bolder"},{"type":"TextRun","text":"released/channels-sent"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Acknowledge:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem ack channels-sent
        -n released --due 2027-01-02T06:52:14Z --for 24h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Snooze:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem snooze channels-sent
        -n released --due 2027-01-02T06:52:14Z --for 2h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Mark
        as done: ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem complete
        channels-sent -n released --due 2027-01-02T06:52:14Z","fontType":"Monospace"}]}]}}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-sent'
      format: MicrosoftTeams
    payloadDigest: sha256:321d794cbf882cdef324ad21f3111dd6f6a382a7c770979918f8056d49241ed8
    providerName: teams
    transition: Overdue
    transitionTime: "2027-01-02T06:53:13Z"
    workItemRef:
      name: channels-sent
      uid: 5a7d3188-699c-4fdf-84f7-dd00c42f6b5c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:14Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:14Z"
    firstAttemptTime: "2027-01-02T06:53:14Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:14Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:14Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:14Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:14Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:14Z"
    sentTime: "2027-01-02T06:53:14Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: cef889a5-886a-4f0e-974e-d748b1766679
    name: cm-acknowledged-2027-01-02-90f15f11-overdue-1-66864259
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-acknowledged-2027-01-02-90f15f11
      uid: cef889a5-886a-4f0e-974e-d748b1766679
    uid: fc34ca74-6189-45fb-b987-269b6de8b38f
  spec:
    idempotencyKey: work-item:cef889a5-886a-4f0e-974e-d748b1766679:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:cef889a5-886a-4f0e-974e-d748b1766679:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-acknowledged-2027-01-02-90f15f11","type":"dev.workitem.overdue.v1","subject":"cm-acknowledged-2027-01-02-90f15f11","time":"2027-01-02T06:52:06Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-acknowledged-2027-01-02-90f15f11","uid":"cef889a5-886a-4f0e-974e-d748b1766679","title":"Renew
        cm-acknowledged","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:06Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-acknowledged","shortID":"66864259f87ce2c337f095c5"}}'
      format: Webhook
    payloadDigest: sha256:5a9509ec10938246755b86d74d8634e4beb6790938ee5899265b1cdcc662533b
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-02T06:52:06Z"
    workItemRef:
      name: cm-acknowledged-2027-01-02-90f15f11
      uid: cef889a5-886a-4f0e-974e-d748b1766679
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:07Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:07Z"
    firstAttemptTime: "2027-01-02T06:52:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:07Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:07Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:07Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:07Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:07Z"
    sentTime: "2027-01-02T06:52:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b7cb50cb-bbd5-438a-b19e-8b3fb695a73c
    name: cm-cancelled-2027-01-02-4ecf05c0-cleared-1-1-0a032977
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-cancelled-2027-01-02-4ecf05c0
      uid: b7cb50cb-bbd5-438a-b19e-8b3fb695a73c
    uid: 34e28704-0906-4247-9e62-0335ad1a9cd0
  spec:
    idempotencyKey: work-item:b7cb50cb-bbd5-438a-b19e-8b3fb695a73c:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:b7cb50cb-bbd5-438a-b19e-8b3fb695a73c:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-cancelled-2027-01-02-4ecf05c0","type":"dev.workitem.cleared.v1","subject":"cm-cancelled-2027-01-02-4ecf05c0","time":"2027-01-02T06:52:09Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-cancelled-2027-01-02-4ecf05c0","uid":"b7cb50cb-bbd5-438a-b19e-8b3fb695a73c","title":"Renew
        cm-cancelled","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:08Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:b7cb50cb-bbd5-438a-b19e-8b3fb695a73c:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-cancelled","shortID":"0a03297741dde4f4918bda71","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:c9149205bd3ca283c4155f73c5c958239c3bc61d1602726a072118112cdeda83
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-02T06:52:09Z"
    workItemRef:
      name: cm-cancelled-2027-01-02-4ecf05c0
      uid: b7cb50cb-bbd5-438a-b19e-8b3fb695a73c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:09Z"
    firstAttemptTime: "2027-01-02T06:52:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:09Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:09Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:09Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:09Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:09Z"
    sentTime: "2027-01-02T06:52:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:08Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b7cb50cb-bbd5-438a-b19e-8b3fb695a73c
    name: cm-cancelled-2027-01-02-4ecf05c0-overdue-1-d9c6956a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-cancelled-2027-01-02-4ecf05c0
      uid: b7cb50cb-bbd5-438a-b19e-8b3fb695a73c
    uid: b18b1c94-1f9a-4670-b405-731f1568951e
  spec:
    idempotencyKey: work-item:b7cb50cb-bbd5-438a-b19e-8b3fb695a73c:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:b7cb50cb-bbd5-438a-b19e-8b3fb695a73c:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-cancelled-2027-01-02-4ecf05c0","type":"dev.workitem.overdue.v1","subject":"cm-cancelled-2027-01-02-4ecf05c0","time":"2027-01-02T06:52:08Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-cancelled-2027-01-02-4ecf05c0","uid":"b7cb50cb-bbd5-438a-b19e-8b3fb695a73c","title":"Renew
        cm-cancelled","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:08Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-cancelled","shortID":"d9c6956a0043481395c263bd"}}'
      format: Webhook
    payloadDigest: sha256:3abcfd849e651b5b66d932828c137ced41eef944c7cb7de99606aed3e156f31b
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-02T06:52:08Z"
    workItemRef:
      name: cm-cancelled-2027-01-02-4ecf05c0
      uid: b7cb50cb-bbd5-438a-b19e-8b3fb695a73c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:08Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:08Z"
    firstAttemptTime: "2027-01-02T06:52:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:08Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:08Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:08Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:08Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:08Z"
    sentTime: "2027-01-02T06:52:08Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:08Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd
    name: cm-completed-2027-01-02-08d78147-cleared-1-1-3f663583
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-completed-2027-01-02-08d78147
      uid: 4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd
    uid: e6bca115-28ff-44cd-a031-5efae6f8690d
  spec:
    idempotencyKey: work-item:4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-completed-2027-01-02-08d78147","type":"dev.workitem.cleared.v1","subject":"cm-completed-2027-01-02-08d78147","time":"2027-01-02T06:52:08Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-completed-2027-01-02-08d78147","uid":"4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd","title":"Renew
        cm-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:08Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Completed","clears":["work-item:4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd:status:Overdue:1:tracker"],"headline":"Completed:
        Renew cm-completed","completedBy":"admin","shortID":"3f663583292e51ef546ba21b","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:5c6dbf3125f600ee0b3510f40efe3cb86d1e5cd6f61fe0ab55eb5262a8737a31
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-02T06:52:08Z"
    workItemRef:
      name: cm-completed-2027-01-02-08d78147
      uid: 4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:08Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:08Z"
    firstAttemptTime: "2027-01-02T06:52:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:08Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:08Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:08Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:08Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:08Z"
    sentTime: "2027-01-02T06:52:08Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:08Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd
    name: cm-completed-2027-01-02-08d78147-overdue-1-9c487ee5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-completed-2027-01-02-08d78147
      uid: 4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd
    uid: 69096dcf-3c13-419a-afcf-5135bec10691
  spec:
    idempotencyKey: work-item:4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-completed-2027-01-02-08d78147","type":"dev.workitem.overdue.v1","subject":"cm-completed-2027-01-02-08d78147","time":"2027-01-02T06:52:08Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-completed-2027-01-02-08d78147","uid":"4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd","title":"Renew
        cm-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:08Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-completed","shortID":"9c487ee58d13b4dd94462516"}}'
      format: Webhook
    payloadDigest: sha256:8a96ce4de5af34a945acda8b32d8dc9c827c9310ebb55f3ea75c4eb049df6af5
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-02T06:52:08Z"
    workItemRef:
      name: cm-completed-2027-01-02-08d78147
      uid: 4d3c17c1-59d9-4b97-8c63-bd0bd642f8dd
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:08Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:08Z"
    firstAttemptTime: "2027-01-02T06:52:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:08Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:08Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:08Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:08Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:08Z"
    sentTime: "2027-01-02T06:52:08Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1f20e6f5-e31d-439b-bcd5-d6f40b229a55
    name: cm-deleted-2027-01-02-aa43b26d-cleared-1-1-48f8fe50
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-deleted-2027-01-02-aa43b26d
      uid: 1f20e6f5-e31d-439b-bcd5-d6f40b229a55
    uid: b9865e7f-c25b-4f29-b31a-35bbd75c5e8f
  spec:
    idempotencyKey: work-item:1f20e6f5-e31d-439b-bcd5-d6f40b229a55:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1f20e6f5-e31d-439b-bcd5-d6f40b229a55:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-deleted-2027-01-02-aa43b26d","type":"dev.workitem.cleared.v1","subject":"cm-deleted-2027-01-02-aa43b26d","time":"2027-01-02T06:54:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-deleted-2027-01-02-aa43b26d","uid":"1f20e6f5-e31d-439b-bcd5-d6f40b229a55","title":"Renew
        cm-deleted","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:13Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:1f20e6f5-e31d-439b-bcd5-d6f40b229a55:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-deleted","shortID":"48f8fe502e0ff01771d6530d","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:e5a50690d7ea18d4304d008bc59bd7d1625e2ce1a17ddc19da5595d0ffc61483
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-02T06:54:18Z"
    workItemRef:
      name: cm-deleted-2027-01-02-aa43b26d
      uid: 1f20e6f5-e31d-439b-bcd5-d6f40b229a55
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the NotificationProvider tracker is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the NotificationProvider tracker is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:54:18Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1f20e6f5-e31d-439b-bcd5-d6f40b229a55
    name: cm-deleted-2027-01-02-aa43b26d-overdue-1-f7aacfdb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-deleted-2027-01-02-aa43b26d
      uid: 1f20e6f5-e31d-439b-bcd5-d6f40b229a55
    uid: 9067d712-de99-4798-91f6-da6e57413a27
  spec:
    idempotencyKey: work-item:1f20e6f5-e31d-439b-bcd5-d6f40b229a55:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1f20e6f5-e31d-439b-bcd5-d6f40b229a55:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-deleted-2027-01-02-aa43b26d","type":"dev.workitem.overdue.v1","subject":"cm-deleted-2027-01-02-aa43b26d","time":"2027-01-02T06:52:13Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-deleted-2027-01-02-aa43b26d","uid":"1f20e6f5-e31d-439b-bcd5-d6f40b229a55","title":"Renew
        cm-deleted","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:13Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-deleted","shortID":"f7aacfdb6a526a9697809aa0"}}'
      format: Webhook
    payloadDigest: sha256:6294a1c4996eebe01b5801fad1017ff7a28fa9064c627994235bbac08082687f
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-02T06:52:13Z"
    workItemRef:
      name: cm-deleted-2027-01-02-aa43b26d
      uid: 1f20e6f5-e31d-439b-bcd5-d6f40b229a55
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:13Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:13Z"
    firstAttemptTime: "2027-01-02T06:52:13Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:13Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:13Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:13Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:13Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:13Z"
    sentTime: "2027-01-02T06:52:13Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 20f81e76-08b0-4f0d-a05a-cc76d9919302
    name: cm-earlier-template-overdue-2027-01-02-e0c3f6bf-overdue-1-13bc6a4b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-earlier-template-overdue-2027-01-02-e0c3f6bf
      uid: 20f81e76-08b0-4f0d-a05a-cc76d9919302
    uid: 80bbfba6-57c0-4de4-b71a-37c3f82559be
  spec:
    idempotencyKey: work-item:20f81e76-08b0-4f0d-a05a-cc76d9919302:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:20f81e76-08b0-4f0d-a05a-cc76d9919302:status:Overdue:1:plain","source":"/namespaces/released/workitems/cm-earlier-template-overdue-2027-01-02-e0c3f6bf","type":"dev.workitem.overdue.v1","subject":"cm-earlier-template-overdue-2027-01-02-e0c3f6bf","time":"2027-01-02T06:52:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-earlier-template-overdue-2027-01-02-e0c3f6bf","uid":"20f81e76-08b0-4f0d-a05a-cc76d9919302","title":"Renew
        cm-earlier-template-overdue","description":"","assignee":"ada","priority":"Normal","dueTime":"2027-01-02T05:52:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-earlier-template-overdue","shortID":"13bc6a4b4a56787403f3779a"}}'
      format: Webhook
    payloadDigest: sha256:1d6e099ed741d5027b3e8d78e7d1fa17de3d79ad9fae6cfe6b0e416f82f1d654
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:05Z"
    workItemRef:
      name: cm-earlier-template-overdue-2027-01-02-e0c3f6bf
      uid: 20f81e76-08b0-4f0d-a05a-cc76d9919302
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:05Z"
    firstAttemptTime: "2027-01-02T06:52:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:05Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:05Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:05Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:05Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:05Z"
    sentTime: "2027-01-02T06:52:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5
    name: cm-moved-2027-01-02-905dd414-cleared-1-1-d4eeceb9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-2027-01-02-905dd414
      uid: e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5
    uid: 72b4c01f-2ecc-448a-8d50-c8476f3acaf0
  spec:
    idempotencyKey: work-item:e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-moved-2027-01-02-905dd414","type":"dev.workitem.cleared.v1","subject":"cm-moved-2027-01-02-905dd414","time":"2027-01-02T06:52:10Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-2027-01-02-905dd414","uid":"e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5","title":"Renew
        cm-moved","description":"","assignee":"ada","priority":"High","dueTime":"2027-04-02T06:52:10Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Rescheduled","clears":["work-item:e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5:status:Overdue:1:tracker"],"headline":"Rescheduled:
        Renew cm-moved","shortID":"d4eeceb9372adaa63a6518dd","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:fd93fbb0819b6ff39894cfb99e152b12b1bc03fd4ce4be6d014406b8fb9ceaa1
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-02T06:52:10Z"
    workItemRef:
      name: cm-moved-2027-01-02-905dd414
      uid: e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:10Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:10Z"
    firstAttemptTime: "2027-01-02T06:52:10Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:10Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:10Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:10Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:10Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:10Z"
    sentTime: "2027-01-02T06:52:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5
    name: cm-moved-2027-01-02-905dd414-overdue-1-773670df
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-2027-01-02-905dd414
      uid: e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5
    uid: 301084dd-2e8a-4d1f-bdd7-b254736c6ade
  spec:
    idempotencyKey: work-item:e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-moved-2027-01-02-905dd414","type":"dev.workitem.overdue.v1","subject":"cm-moved-2027-01-02-905dd414","time":"2027-01-02T06:52:09Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-2027-01-02-905dd414","uid":"e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5","title":"Renew
        cm-moved","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:09Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-moved","shortID":"773670df1f3c4cd2f62705b3"}}'
      format: Webhook
    payloadDigest: sha256:79665c9e1799fe087bc9c9161c47a4dcd17d3a4e4b71184ee8d1328d8f2ccbdb
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-02T06:52:09Z"
    workItemRef:
      name: cm-moved-2027-01-02-905dd414
      uid: e71cfb8e-eaaf-4849-9fb1-4e4c9968fcd5
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:10Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:10Z"
    firstAttemptTime: "2027-01-02T06:52:10Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:10Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:10Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:10Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:10Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:10Z"
    sentTime: "2027-01-02T06:52:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:11Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 71d60eae-e4a8-4897-8b02-af2069f88719
    name: cm-moved-completed-2027-01-02-c9df4e0b-cleared-1-1-df69993e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-completed-2027-01-02-c9df4e0b
      uid: 71d60eae-e4a8-4897-8b02-af2069f88719
    uid: 2db9f0e1-ee1c-4f54-b1cf-64ac00775b06
  spec:
    idempotencyKey: work-item:71d60eae-e4a8-4897-8b02-af2069f88719:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:71d60eae-e4a8-4897-8b02-af2069f88719:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-moved-completed-2027-01-02-c9df4e0b","type":"dev.workitem.cleared.v1","subject":"cm-moved-completed-2027-01-02-c9df4e0b","time":"2027-01-02T06:52:11Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-completed-2027-01-02-c9df4e0b","uid":"71d60eae-e4a8-4897-8b02-af2069f88719","title":"Renew
        cm-moved-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-04-02T06:52:11Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Rescheduled","clears":["work-item:71d60eae-e4a8-4897-8b02-af2069f88719:status:Overdue:1:tracker"],"headline":"Rescheduled:
        Renew cm-moved-completed","shortID":"df69993e503aa6f1554f67b7","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:c4af3ba71e627e4859d98e1b2a0150cba41c2c818915a681ec6139b22b14c221
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-02T06:52:11Z"
    workItemRef:
      name: cm-moved-completed-2027-01-02-c9df4e0b
      uid: 71d60eae-e4a8-4897-8b02-af2069f88719
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:11Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:11Z"
    firstAttemptTime: "2027-01-02T06:52:11Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:11Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:11Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:11Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:11Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:11Z"
    sentTime: "2027-01-02T06:52:11Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 71d60eae-e4a8-4897-8b02-af2069f88719
    name: cm-moved-completed-2027-01-02-c9df4e0b-overdue-1-d5675641
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-completed-2027-01-02-c9df4e0b
      uid: 71d60eae-e4a8-4897-8b02-af2069f88719
    uid: 9a1c7a46-4185-40ca-8ce7-908afd58103b
  spec:
    idempotencyKey: work-item:71d60eae-e4a8-4897-8b02-af2069f88719:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:71d60eae-e4a8-4897-8b02-af2069f88719:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-moved-completed-2027-01-02-c9df4e0b","type":"dev.workitem.overdue.v1","subject":"cm-moved-completed-2027-01-02-c9df4e0b","time":"2027-01-02T06:52:10Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-completed-2027-01-02-c9df4e0b","uid":"71d60eae-e4a8-4897-8b02-af2069f88719","title":"Renew
        cm-moved-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:10Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-moved-completed","shortID":"d56756412b75592073517589"}}'
      format: Webhook
    payloadDigest: sha256:7a32a7a6fde0a28d08314ae45072233de4704c6250e6ea5f2a68e51ca4743f6b
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-02T06:52:10Z"
    workItemRef:
      name: cm-moved-completed-2027-01-02-c9df4e0b
      uid: 71d60eae-e4a8-4897-8b02-af2069f88719
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:10Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:10Z"
    firstAttemptTime: "2027-01-02T06:52:10Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:10Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:10Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:10Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:10Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:10Z"
    sentTime: "2027-01-02T06:52:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:06Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: aa3f5ca4-ef44-4552-a9af-7c78e1ae66f9
    name: cm-overdue-2027-01-02-9403c9e9-overdue-1-8521d845
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-overdue-2027-01-02-9403c9e9
      uid: aa3f5ca4-ef44-4552-a9af-7c78e1ae66f9
    uid: b553a8b3-0e3f-4764-ad4d-5874f1e5be34
  spec:
    idempotencyKey: work-item:aa3f5ca4-ef44-4552-a9af-7c78e1ae66f9:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:aa3f5ca4-ef44-4552-a9af-7c78e1ae66f9:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-overdue-2027-01-02-9403c9e9","type":"dev.workitem.overdue.v1","subject":"cm-overdue-2027-01-02-9403c9e9","time":"2027-01-02T06:52:06Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-overdue-2027-01-02-9403c9e9","uid":"aa3f5ca4-ef44-4552-a9af-7c78e1ae66f9","title":"Renew
        cm-overdue","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:06Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-overdue","shortID":"8521d845a7ff33957e9ec462"}}'
      format: Webhook
    payloadDigest: sha256:58d490bfd8d343e747fb628b3ef2165d7033f29724bd396a71e92bc1c2142bcc
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-02T06:52:06Z"
    workItemRef:
      name: cm-overdue-2027-01-02-9403c9e9
      uid: aa3f5ca4-ef44-4552-a9af-7c78e1ae66f9
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:06Z"
    firstAttemptTime: "2027-01-02T06:52:06Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:06Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:06Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:06Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:06Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:06Z"
    sentTime: "2027-01-02T06:52:06Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9ea2981f-9e79-4f22-a6d0-3135394627f8
    name: cm-reassigned-2027-01-02-4713beed-overdue-1-2c6a796b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-reassigned-2027-01-02-4713beed
      uid: 9ea2981f-9e79-4f22-a6d0-3135394627f8
    uid: 8e9bf423-7ce2-477f-b36f-b969d0565341
  spec:
    idempotencyKey: work-item:9ea2981f-9e79-4f22-a6d0-3135394627f8:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:9ea2981f-9e79-4f22-a6d0-3135394627f8:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-reassigned-2027-01-02-4713beed","type":"dev.workitem.overdue.v1","subject":"cm-reassigned-2027-01-02-4713beed","time":"2027-01-02T06:52:09Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-reassigned-2027-01-02-4713beed","uid":"9ea2981f-9e79-4f22-a6d0-3135394627f8","title":"Renew
        cm-reassigned","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:09Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-reassigned","shortID":"2c6a796bc9c4049da6929de5"}}'
      format: Webhook
    payloadDigest: sha256:60a0cb896a46947afc4177a2b25b2a9e79344198121a3d31276b153ccba5784c
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-02T06:52:09Z"
    workItemRef:
      name: cm-reassigned-2027-01-02-4713beed
      uid: 9ea2981f-9e79-4f22-a6d0-3135394627f8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:09Z"
    firstAttemptTime: "2027-01-02T06:52:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:09Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:09Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:09Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:09Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:09Z"
    sentTime: "2027-01-02T06:52:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:06Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 097748ab-9193-4d4b-a284-e9b4977c7dbc
    name: cm-reminded-2027-01-05-8314fa20-reminder-604800-1799107200-1-b1b374a9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-reminded-2027-01-05-8314fa20
      uid: 097748ab-9193-4d4b-a284-e9b4977c7dbc
    uid: 56b4b500-dd16-462a-9c53-1a8a1d25c144
  spec:
    idempotencyKey: work-item:097748ab-9193-4d4b-a284-e9b4977c7dbc:status:Reminder-604800-1799107200:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:097748ab-9193-4d4b-a284-e9b4977c7dbc:status:Reminder-604800-1799107200:1:tracker","source":"/namespaces/released/workitems/cm-reminded-2027-01-05-8314fa20","type":"dev.workitem.reminder.v1","subject":"cm-reminded-2027-01-05-8314fa20","time":"2027-01-02T06:52:06Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-reminded-2027-01-05-8314fa20","uid":"097748ab-9193-4d4b-a284-e9b4977c7dbc","title":"Renew
        cm-reminded","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-05T00:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        5 January 2027, 00:00 UTC: Renew cm-reminded","shortID":"b1b374a908a8662d89f1745b"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:123750611e1eba082ccf7fa251c5cc88c5ed2d33714c39640603dd86acdd48ea
    providerName: tracker
    transition: Reminder
    transitionTime: "2027-01-02T06:52:06Z"
    workItemRef:
      name: cm-reminded-2027-01-05-8314fa20
      uid: 097748ab-9193-4d4b-a284-e9b4977c7dbc
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:06Z"
    firstAttemptTime: "2027-01-02T06:52:06Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:06Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:06Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:06Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:06Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:06Z"
    sentTime: "2027-01-02T06:52:06Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 34de4a08-6df6-441c-83b3-a8c5ff0f7113
    name: cm-retained-2026-12-30-2ec84b5c-overdue-1-1705cf41
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-retained-2026-12-30-2ec84b5c
      uid: 34de4a08-6df6-441c-83b3-a8c5ff0f7113
    uid: 9a54cef9-6306-4db0-8887-f3f65ffb41e9
  spec:
    idempotencyKey: work-item:34de4a08-6df6-441c-83b3-a8c5ff0f7113:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:34de4a08-6df6-441c-83b3-a8c5ff0f7113:status:Overdue:1:plain","source":"/namespaces/released/workitems/cm-retained-2026-12-30-2ec84b5c","type":"dev.workitem.overdue.v1","subject":"cm-retained-2026-12-30-2ec84b5c","time":"2027-01-02T06:52:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-retained-2026-12-30-2ec84b5c","uid":"34de4a08-6df6-441c-83b3-a8c5ff0f7113","title":"Renew
        cm-retained","description":"","assignee":"ada","priority":"Normal","dueTime":"2026-12-30T00:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"3
        days overdue: Renew cm-retained","shortID":"1705cf4132418d4254a42c83"}}'
      format: Webhook
    payloadDigest: sha256:2d83e091e298b5a0470779459d5045d80d6ce3ce4e10d499efb45070c005bb58
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:05Z"
    workItemRef:
      name: cm-retained-2026-12-30-2ec84b5c
      uid: 34de4a08-6df6-441c-83b3-a8c5ff0f7113
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:05Z"
    firstAttemptTime: "2027-01-02T06:52:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:05Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:05Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:05Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:05Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:05Z"
    sentTime: "2027-01-02T06:52:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:08Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 387c9712-3e3d-4224-8c6a-54299986ff76
    name: cm-snoozed-2027-01-02-9a45430d-cleared-1-1-6bd6f7f3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-snoozed-2027-01-02-9a45430d
      uid: 387c9712-3e3d-4224-8c6a-54299986ff76
    uid: 3ec3c204-45a3-40e1-88fb-9111e6cdd571
  spec:
    idempotencyKey: work-item:387c9712-3e3d-4224-8c6a-54299986ff76:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:387c9712-3e3d-4224-8c6a-54299986ff76:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-snoozed-2027-01-02-9a45430d","type":"dev.workitem.cleared.v1","subject":"cm-snoozed-2027-01-02-9a45430d","time":"2027-01-02T06:52:08Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-snoozed-2027-01-02-9a45430d","uid":"387c9712-3e3d-4224-8c6a-54299986ff76","title":"Renew
        cm-snoozed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:07Z","snoozedUntil":"2027-01-03T06:52:07Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Snoozed","clears":["work-item:387c9712-3e3d-4224-8c6a-54299986ff76:status:Overdue:1:tracker"],"headline":"Snoozed:
        Renew cm-snoozed","shortID":"6bd6f7f3ce3e77142851c07d"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:5e49777d52e472f70b3c35bfb059925a4a053d44da4804c5b4ee77760728449d
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-02T06:52:08Z"
    workItemRef:
      name: cm-snoozed-2027-01-02-9a45430d
      uid: 387c9712-3e3d-4224-8c6a-54299986ff76
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:08Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:08Z"
    firstAttemptTime: "2027-01-02T06:52:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:08Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:08Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:08Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:08Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:08Z"
    sentTime: "2027-01-02T06:52:08Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 387c9712-3e3d-4224-8c6a-54299986ff76
    name: cm-snoozed-2027-01-02-9a45430d-overdue-1-6b4ebd58
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-snoozed-2027-01-02-9a45430d
      uid: 387c9712-3e3d-4224-8c6a-54299986ff76
    uid: 7e8aa10f-035d-4d74-8c79-85b95f34af25
  spec:
    idempotencyKey: work-item:387c9712-3e3d-4224-8c6a-54299986ff76:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:387c9712-3e3d-4224-8c6a-54299986ff76:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-snoozed-2027-01-02-9a45430d","type":"dev.workitem.overdue.v1","subject":"cm-snoozed-2027-01-02-9a45430d","time":"2027-01-02T06:52:07Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-snoozed-2027-01-02-9a45430d","uid":"387c9712-3e3d-4224-8c6a-54299986ff76","title":"Renew
        cm-snoozed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:07Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-snoozed","shortID":"6b4ebd58710ae2cebb2a2941"}}'
      format: Webhook
    payloadDigest: sha256:0f4f2099dd1420b336d9f622340fdbdd677f4a924b739e766a77a016cb111064
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-02T06:52:07Z"
    workItemRef:
      name: cm-snoozed-2027-01-02-9a45430d
      uid: 387c9712-3e3d-4224-8c6a-54299986ff76
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:07Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:07Z"
    firstAttemptTime: "2027-01-02T06:52:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:07Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:07Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:07Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:07Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:07Z"
    sentTime: "2027-01-02T06:52:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8f1fbe08-494f-41e2-a50b-30da50ec3fb0
    name: cm-withdrawn-2027-01-02-081fd7b9-cleared-1-1-c682c69d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-2027-01-02-081fd7b9
      uid: 8f1fbe08-494f-41e2-a50b-30da50ec3fb0
    uid: 2620d9e9-9458-466a-afd9-a0af885c43ae
  spec:
    idempotencyKey: work-item:8f1fbe08-494f-41e2-a50b-30da50ec3fb0:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8f1fbe08-494f-41e2-a50b-30da50ec3fb0:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-2027-01-02-081fd7b9","type":"dev.workitem.cleared.v1","subject":"cm-withdrawn-2027-01-02-081fd7b9","time":"2027-01-02T06:52:13Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-2027-01-02-081fd7b9","uid":"8f1fbe08-494f-41e2-a50b-30da50ec3fb0","title":"Renew
        cm-withdrawn","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:12Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:8f1fbe08-494f-41e2-a50b-30da50ec3fb0:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-withdrawn","shortID":"c682c69dc0a4ba98f3d95888","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:85567d76b22aec147aa97437c14d389202e3ee6e5711ea8a0e7bc2cda0a24b3d
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-02T06:52:13Z"
    workItemRef:
      name: cm-withdrawn-2027-01-02-081fd7b9
      uid: 8f1fbe08-494f-41e2-a50b-30da50ec3fb0
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:13Z"
      message: the receiver returned HTTP 400; a replay sends the same 820 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        cm-withdrawn-2027-01-02-081fd7b9-cleared-1-1-c682c69d`
      observedGeneration: 1
      reason: Refused
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the receiver returned HTTP 400; a replay sends the same 820 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        cm-withdrawn-2027-01-02-081fd7b9-cleared-1-1-c682c69d`
      observedGeneration: 1
      reason: Refused
      status: "True"
      type: Stalled
    finishedTime: "2027-01-02T06:52:18Z"
    firstAttemptTime: "2027-01-02T06:52:13Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:13Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-02T06:52:13Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:13Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-02T06:52:13Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: DeadLettered
    retryStartTime: "2027-01-02T06:52:13Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8f1fbe08-494f-41e2-a50b-30da50ec3fb0
    name: cm-withdrawn-2027-01-02-081fd7b9-overdue-1-3778cdb2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-2027-01-02-081fd7b9
      uid: 8f1fbe08-494f-41e2-a50b-30da50ec3fb0
    uid: 71029b84-802f-4888-8deb-b1b982e66da6
  spec:
    idempotencyKey: work-item:8f1fbe08-494f-41e2-a50b-30da50ec3fb0:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8f1fbe08-494f-41e2-a50b-30da50ec3fb0:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-2027-01-02-081fd7b9","type":"dev.workitem.overdue.v1","subject":"cm-withdrawn-2027-01-02-081fd7b9","time":"2027-01-02T06:52:12Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-2027-01-02-081fd7b9","uid":"8f1fbe08-494f-41e2-a50b-30da50ec3fb0","title":"Renew
        cm-withdrawn","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:12Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-withdrawn","shortID":"3778cdb217e27d2b14e02d77"}}'
      format: Webhook
    payloadDigest: sha256:255ba8c9f6c94bead8bc3889ce60a6b72ce2fe44d876af1a1d38c7b1ab2c2c92
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-02T06:52:12Z"
    workItemRef:
      name: cm-withdrawn-2027-01-02-081fd7b9
      uid: 8f1fbe08-494f-41e2-a50b-30da50ec3fb0
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:13Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:13Z"
    firstAttemptTime: "2027-01-02T06:52:13Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:13Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:13Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:13Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:13Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:13Z"
    sentTime: "2027-01-02T06:52:13Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:12Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d9a699f3-8f95-4e93-af14-28478f202993
    name: cm-withdrawn-acknowledged-2027-01-02-54ccff64-cleared-1-1-b7b1b517
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-acknowledged-2027-01-02-54ccff64
      uid: d9a699f3-8f95-4e93-af14-28478f202993
    uid: dbbad1e7-6c79-4c91-8779-edc1ba1fada2
  spec:
    idempotencyKey: work-item:d9a699f3-8f95-4e93-af14-28478f202993:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d9a699f3-8f95-4e93-af14-28478f202993:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-acknowledged-2027-01-02-54ccff64","type":"dev.workitem.cleared.v1","subject":"cm-withdrawn-acknowledged-2027-01-02-54ccff64","time":"2027-01-02T06:52:12Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-acknowledged-2027-01-02-54ccff64","uid":"d9a699f3-8f95-4e93-af14-28478f202993","title":"Renew
        cm-withdrawn-acknowledged","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:11Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:d9a699f3-8f95-4e93-af14-28478f202993:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-withdrawn-acknowledged","shortID":"b7b1b517cc05452de506f7be","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:eec1eb5741931a54435a837bb292e9e2f20e1ec8be8d8d0b6d84712c17d66f19
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-02T06:52:12Z"
    workItemRef:
      name: cm-withdrawn-acknowledged-2027-01-02-54ccff64
      uid: d9a699f3-8f95-4e93-af14-28478f202993
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:12Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:12Z"
    firstAttemptTime: "2027-01-02T06:52:12Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:12Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:12Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:12Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:12Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:12Z"
    sentTime: "2027-01-02T06:52:12Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:11Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d9a699f3-8f95-4e93-af14-28478f202993
    name: cm-withdrawn-acknowledged-2027-01-02-54ccff64-overdue-1-5efa523c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-acknowledged-2027-01-02-54ccff64
      uid: d9a699f3-8f95-4e93-af14-28478f202993
    uid: c2cfb86a-fe7a-4949-a3ac-4db671dd94f7
  spec:
    idempotencyKey: work-item:d9a699f3-8f95-4e93-af14-28478f202993:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d9a699f3-8f95-4e93-af14-28478f202993:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-acknowledged-2027-01-02-54ccff64","type":"dev.workitem.overdue.v1","subject":"cm-withdrawn-acknowledged-2027-01-02-54ccff64","time":"2027-01-02T06:52:11Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-acknowledged-2027-01-02-54ccff64","uid":"d9a699f3-8f95-4e93-af14-28478f202993","title":"Renew
        cm-withdrawn-acknowledged","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-02T05:52:11Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-withdrawn-acknowledged","shortID":"5efa523c91f93518e9217ab9"}}'
      format: Webhook
    payloadDigest: sha256:530b6d1dc4e429ac29b772c0bf93d58947fd24c79193bf44fe746043f31c9591
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-02T06:52:11Z"
    workItemRef:
      name: cm-withdrawn-acknowledged-2027-01-02-54ccff64
      uid: d9a699f3-8f95-4e93-af14-28478f202993
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:12Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:12Z"
    firstAttemptTime: "2027-01-02T06:52:11Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:12Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:11Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:12Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:11Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:11Z"
    sentTime: "2027-01-02T06:52:12Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 31986e68-6435-4bcc-a83a-69b4ba2dc911
    name: commented-closing-cleared-1-1-383fbd85
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-closing
      uid: 31986e68-6435-4bcc-a83a-69b4ba2dc911
    uid: d033b1e1-b0dc-40bc-bc41-a8cb33636caa
  spec:
    idempotencyKey: work-item:31986e68-6435-4bcc-a83a-69b4ba2dc911:status:Cleared-1:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Completed**\n\n- **Work item:** `released/commented-closing`\n\nAcknowledge:
        `kubectl workitem ack commented-closing -n released --due 2027-01-02T06:52:12Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-closing -n released
        --due 2027-01-02T06:52:12Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-closing -n released --due 2027-01-02T06:52:12Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-closing (due 2 January 2027, 06:52 UTC)"}'
      contentType: application/json
      format: Ticket
      replyTo: 10@47850a33
      ticket:
        comment: '{"body":"**Completed** by `admin`\n\n- **Work item:** `released/commented-closing`"}'
        update: '{"state":"closed"}'
    payloadDigest: sha256:73ceffe0e714bf1a3d5cb413bb23fadfe8eaab64870268d149ae08daf97c5344
    providerName: commenting
    transition: Cleared
    transitionTime: "2027-01-02T06:53:13Z"
    workItemRef:
      name: commented-closing
      uid: 31986e68-6435-4bcc-a83a-69b4ba2dc911
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:13Z"
      message: the NotificationProvider commenting is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:13Z"
      message: the NotificationProvider commenting is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:13Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:11Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 31986e68-6435-4bcc-a83a-69b4ba2dc911
    name: commented-closing-overdue-1-49df8e7f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-closing
      uid: 31986e68-6435-4bcc-a83a-69b4ba2dc911
    uid: 2df04eae-5e79-434c-a38c-39a3c7b5c655
  spec:
    idempotencyKey: work-item:31986e68-6435-4bcc-a83a-69b4ba2dc911:status:Overdue:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Overdue**\n\n- **Due:** Saturday, 2 January 2027, 06:52 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-closing`\n\nAcknowledge:
        `kubectl workitem ack commented-closing -n released --due 2027-01-02T06:52:12Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-closing -n released
        --due 2027-01-02T06:52:12Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-closing -n released --due 2027-01-02T06:52:12Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-closing (due 2 January 2027, 06:52 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Overdue**\n\n- **Due:** Saturday, 2 January 2027, 06:52
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-closing`\n\nAcknowledge:
          `kubectl workitem ack commented-closing -n released --due 2027-01-02T06:52:12Z
          --for 24h`\n\nSnooze: `kubectl workitem snooze commented-closing -n released
          --due 2027-01-02T06:52:12Z --for 2h`\n\nMark as done: `kubectl workitem
          complete commented-closing -n released --due 2027-01-02T06:52:12Z`"}'
        update: '{"state":"open","title":"commented-closing (due 2 January 2027, 06:52
          UTC)"}'
    payloadDigest: sha256:5287424f2e4eca2fa640fc59b86b6686fdcfa05fa7156a4d39205be680cf08b5
    providerName: commenting
    transition: Overdue
    transitionTime: "2027-01-02T06:53:11Z"
    workItemRef:
      name: commented-closing
      uid: 31986e68-6435-4bcc-a83a-69b4ba2dc911
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:11Z"
      message: the receiver returned HTTP 201 and created the ticket 10
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:11Z"
    firstAttemptTime: "2027-01-02T06:53:11Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:11Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 10
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:11Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:11Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 10
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:11Z"
    observedCorrectionTime: "2027-01-02T06:53:10Z"
    observedGeneration: 1
    phase: Sent
    receipt: 10@47850a33
    retryStartTime: "2027-01-02T06:53:11Z"
    sentTime: "2027-01-02T06:53:11Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:12Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d7b1c0a1-e45b-46c2-a682-845a5aca2e53
    name: commented-completed-cleared-1-1-73f1879b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-completed
      uid: d7b1c0a1-e45b-46c2-a682-845a5aca2e53
    uid: 30423d48-bc42-4a4f-8286-7ff1b2c6846e
  spec:
    idempotencyKey: work-item:d7b1c0a1-e45b-46c2-a682-845a5aca2e53:status:Cleared-1:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Completed**\n\n- **Work item:** `released/commented-completed`\n\nAcknowledge:
        `kubectl workitem ack commented-completed -n released --due 2027-01-02T06:52:11Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-completed -n released
        --due 2027-01-02T06:52:11Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-completed -n released --due 2027-01-02T06:52:11Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-completed (due 2 January 2027, 06:52 UTC)"}'
      contentType: application/json
      format: Ticket
      replyTo: 8@47850a33
      ticket:
        comment: '{"body":"**Completed** by `admin`\n\n- **Work item:** `released/commented-completed`"}'
        update: '{"state":"closed"}'
    payloadDigest: sha256:6a5ceb7c96560bac0140bcf9ed28af85e07510ad84ad5a9ca9fad0a292539349
    providerName: commenting
    transition: Cleared
    transitionTime: "2027-01-02T06:53:12Z"
    workItemRef:
      name: commented-completed
      uid: d7b1c0a1-e45b-46c2-a682-845a5aca2e53
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:12Z"
      message: the receiver returned HTTP 201 and added a comment to the ticket 8
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:12Z"
    firstAttemptTime: "2027-01-02T06:53:12Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:12Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 8
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:12Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:12Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 8
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:12Z"
    observedCorrectionTime: "2027-01-02T06:53:10Z"
    observedGeneration: 1
    phase: Sent
    receipt: 8@47850a33
    retryStartTime: "2027-01-02T06:53:12Z"
    sentTime: "2027-01-02T06:53:12Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d7b1c0a1-e45b-46c2-a682-845a5aca2e53
    name: commented-completed-overdue-1-39e72eac
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-completed
      uid: d7b1c0a1-e45b-46c2-a682-845a5aca2e53
    uid: dec0fd9d-3a3d-4f17-bf71-9fb67b05d678
  spec:
    idempotencyKey: work-item:d7b1c0a1-e45b-46c2-a682-845a5aca2e53:status:Overdue:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Overdue**\n\n- **Due:** Saturday, 2 January 2027, 06:52 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-completed`\n\nAcknowledge:
        `kubectl workitem ack commented-completed -n released --due 2027-01-02T06:52:11Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-completed -n released
        --due 2027-01-02T06:52:11Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-completed -n released --due 2027-01-02T06:52:11Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-completed (due 2 January 2027, 06:52 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Overdue**\n\n- **Due:** Saturday, 2 January 2027, 06:52
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-completed`\n\nAcknowledge:
          `kubectl workitem ack commented-completed -n released --due 2027-01-02T06:52:11Z
          --for 24h`\n\nSnooze: `kubectl workitem snooze commented-completed -n released
          --due 2027-01-02T06:52:11Z --for 2h`\n\nMark as done: `kubectl workitem
          complete commented-completed -n released --due 2027-01-02T06:52:11Z`"}'
        update: '{"state":"open","title":"commented-completed (due 2 January 2027,
          06:52 UTC)"}'
    payloadDigest: sha256:c7d211cb223838dc443945ad5bff7e93021354d190c6c3aafe35c537806c3704
    providerName: commenting
    transition: Overdue
    transitionTime: "2027-01-02T06:53:10Z"
    workItemRef:
      name: commented-completed
      uid: d7b1c0a1-e45b-46c2-a682-845a5aca2e53
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the receiver returned HTTP 201 and created the ticket 8
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:10Z"
    firstAttemptTime: "2027-01-02T06:53:10Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:10Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 8
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:10Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:10Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 8
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:10Z"
    observedCorrectionTime: "2027-01-02T06:53:10Z"
    observedGeneration: 1
    phase: Sent
    receipt: 8@47850a33
    retryStartTime: "2027-01-02T06:53:10Z"
    sentTime: "2027-01-02T06:53:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:12Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 56314fe5-b206-479c-a469-5f34e5524ed1
    name: commented-renewed-cleared-1-1-7e03bb16
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-renewed
      uid: 56314fe5-b206-479c-a469-5f34e5524ed1
    uid: ae780afb-7166-4516-837b-d8158963a6ac
  spec:
    idempotencyKey: work-item:56314fe5-b206-479c-a469-5f34e5524ed1:status:Cleared-1:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Completed**\n\n- **Next due:** Friday, 29 October 2027, 06:52
        UTC\n- **Work item:** `released/commented-renewed`\n\nAcknowledge: `kubectl
        workitem ack commented-renewed -n released --due 2027-10-29T06:52:12Z --for
        24h`\n\nSnooze: `kubectl workitem snooze commented-renewed -n released --due
        2027-10-29T06:52:12Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-renewed -n released --due 2027-10-29T06:52:12Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-renewed (due 29 October 2027, 06:52 UTC)"}'
      contentType: application/json
      format: Ticket
      replyTo: 9@47850a33
      ticket:
        comment: '{"body":"**Completed** by `admin`\n\n- **Next due:** Friday, 29
          October 2027, 06:52 UTC\n- **Work item:** `released/commented-renewed`"}'
        update: '{"state":"closed"}'
    payloadDigest: sha256:618aaa901f152104f6219a9a214d8aac445dfb8807b08e084f76e0d8c807ffe3
    providerName: commenting
    transition: Cleared
    transitionTime: "2027-01-02T06:53:12Z"
    workItemRef:
      name: commented-renewed
      uid: 56314fe5-b206-479c-a469-5f34e5524ed1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:12Z"
      message: the receiver returned HTTP 201 and added a comment to the ticket 9
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:12Z"
    firstAttemptTime: "2027-01-02T06:53:12Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:12Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 9
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:12Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:12Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 9
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:12Z"
    observedCorrectionTime: "2027-01-02T06:53:10Z"
    observedGeneration: 1
    phase: Sent
    receipt: 9@47850a33
    retryStartTime: "2027-01-02T06:53:12Z"
    sentTime: "2027-01-02T06:53:12Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:11Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 56314fe5-b206-479c-a469-5f34e5524ed1
    name: commented-renewed-overdue-1-94057b93
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-renewed
      uid: 56314fe5-b206-479c-a469-5f34e5524ed1
    uid: 8b9bc4f9-8212-46d6-96fe-810996c2ff32
  spec:
    idempotencyKey: work-item:56314fe5-b206-479c-a469-5f34e5524ed1:status:Overdue:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Overdue**\n\n- **Due:** Saturday, 2 January 2027, 06:52 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-renewed`\n\nAcknowledge:
        `kubectl workitem ack commented-renewed -n released --due 2027-01-02T06:52:12Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-renewed -n released
        --due 2027-01-02T06:52:12Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-renewed -n released --due 2027-01-02T06:52:12Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-renewed (due 2 January 2027, 06:52 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Overdue**\n\n- **Due:** Saturday, 2 January 2027, 06:52
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-renewed`\n\nAcknowledge:
          `kubectl workitem ack commented-renewed -n released --due 2027-01-02T06:52:12Z
          --for 24h`\n\nSnooze: `kubectl workitem snooze commented-renewed -n released
          --due 2027-01-02T06:52:12Z --for 2h`\n\nMark as done: `kubectl workitem
          complete commented-renewed -n released --due 2027-01-02T06:52:12Z`"}'
        update: '{"state":"open","title":"commented-renewed (due 2 January 2027, 06:52
          UTC)"}'
    payloadDigest: sha256:a86f1cc6255f5bb4c707b235df8d659c55c1cb61268107eb4477158bb093300e
    providerName: commenting
    transition: Overdue
    transitionTime: "2027-01-02T06:53:11Z"
    workItemRef:
      name: commented-renewed
      uid: 56314fe5-b206-479c-a469-5f34e5524ed1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:11Z"
      message: the receiver returned HTTP 201 and created the ticket 9
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:11Z"
    firstAttemptTime: "2027-01-02T06:53:11Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:11Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 9
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:11Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:11Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 9
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:11Z"
    observedCorrectionTime: "2027-01-02T06:53:10Z"
    observedGeneration: 1
    phase: Sent
    receipt: 9@47850a33
    retryStartTime: "2027-01-02T06:53:11Z"
    sentTime: "2027-01-02T06:53:11Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 56314fe5-b206-479c-a469-5f34e5524ed1
    name: commented-renewed-reminder-31536000-1824792732-2-df803a42
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-renewed
      uid: 56314fe5-b206-479c-a469-5f34e5524ed1
    uid: c97cf87d-78c4-4a62-b180-7d5ff09115c1
  spec:
    idempotencyKey: work-item:56314fe5-b206-479c-a469-5f34e5524ed1:status:Reminder-31536000-1824792732:2:commenting
    occurrence: 2
    payload:
      body: '{"body":"**Reminder**\n\n- **Due:** Friday, 29 October 2027, 06:52 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-renewed`\n\nAcknowledge:
        `kubectl workitem ack commented-renewed -n released --due 2027-10-29T06:52:12Z
        --for 24h`\n\nMark as done: `kubectl workitem complete commented-renewed -n
        released --due 2027-10-29T06:52:12Z`\n\n_This was the state when the issue
        was opened. If there are comments, the latest has the current due time and
        commands. Closing this issue does not complete the work item._","title":"commented-renewed
        (due 29 October 2027, 06:52 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Reminder**\n\n- **Due:** Friday, 29 October 2027, 06:52
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-renewed`\n\nAcknowledge:
          `kubectl workitem ack commented-renewed -n released --due 2027-10-29T06:52:12Z
          --for 24h`\n\nMark as done: `kubectl workitem complete commented-renewed
          -n released --due 2027-10-29T06:52:12Z`"}'
        update: '{"state":"open","title":"commented-renewed (due 29 October 2027,
          06:52 UTC)"}'
    payloadDigest: sha256:b96a544f2340e692e3e012d6064a56d8ff4d3fa72119e4ead3ebf500fc7ea8e4
    providerName: commenting
    transition: Reminder
    transitionTime: "2027-01-02T06:53:13Z"
    workItemRef:
      name: commented-renewed
      uid: 56314fe5-b206-479c-a469-5f34e5524ed1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:13Z"
      message: the receiver returned HTTP 201 and created the ticket 11
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:13Z"
    firstAttemptTime: "2027-01-02T06:53:13Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:13Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 11
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:13Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:13Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 11
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:13Z"
    observedCorrectionTime: "2027-01-02T06:53:10Z"
    observedGeneration: 1
    phase: Sent
    receipt: 11@47850a33
    retryStartTime: "2027-01-02T06:53:13Z"
    sentTime: "2027-01-02T06:53:13Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:11Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f9352440-bc49-47c9-b605-c1dadb46e333
    name: commented-snoozed-cleared-1-1-dbd5d905
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-snoozed
      uid: f9352440-bc49-47c9-b605-c1dadb46e333
    uid: 018efe51-2f9b-42fc-9b27-e19a0d25304c
  spec:
    idempotencyKey: work-item:f9352440-bc49-47c9-b605-c1dadb46e333:status:Cleared-1:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Snoozed**\n\n- **Due:** Saturday, 2 January 2027, 06:52 UTC\n-
        **Snoozed until:** Sunday, 3 January 2027, 06:53 UTC\n- **Assignee:** None\n-
        **Priority:** Normal\n- **Work item:** `released/commented-snoozed`\n\nAcknowledge:
        `kubectl workitem ack commented-snoozed -n released --due 2027-01-02T06:52:11Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-snoozed -n released
        --due 2027-01-02T06:52:11Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-snoozed -n released --due 2027-01-02T06:52:11Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-snoozed (due 2 January 2027, 06:52 UTC)"}'
      contentType: application/json
      format: Ticket
      replyTo: 7@47850a33
      ticket:
        comment: '{"body":"**Snoozed** by `admin`\n\n- **Due:** Saturday, 2 January
          2027, 06:52 UTC\n- **Snoozed until:** Sunday, 3 January 2027, 06:53 UTC\n-
          **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-snoozed`\n\nMark
          as done: `kubectl workitem complete commented-snoozed -n released --due
          2027-01-02T06:52:11Z`"}'
        update: '{"state":"open","title":"commented-snoozed (due 2 January 2027, 06:52
          UTC)"}'
    payloadDigest: sha256:daed0d4bf26f92b64cefdf171c821fae0dc90bb9c5df9b70041b19a94e741ab5
    providerName: commenting
    transition: Cleared
    transitionTime: "2027-01-02T06:53:11Z"
    workItemRef:
      name: commented-snoozed
      uid: f9352440-bc49-47c9-b605-c1dadb46e333
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:11Z"
      message: the receiver returned HTTP 201 and added a comment to the ticket 7
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:11Z"
    firstAttemptTime: "2027-01-02T06:53:11Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:11Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 7
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:11Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:11Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 7
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:11Z"
    observedCorrectionTime: "2027-01-02T06:53:10Z"
    observedGeneration: 1
    phase: Sent
    receipt: 7@47850a33
    retryStartTime: "2027-01-02T06:53:11Z"
    sentTime: "2027-01-02T06:53:11Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f9352440-bc49-47c9-b605-c1dadb46e333
    name: commented-snoozed-overdue-1-b9d1c3e8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-snoozed
      uid: f9352440-bc49-47c9-b605-c1dadb46e333
    uid: 734596cc-f87c-4b9f-84a9-6c0fb74c24e5
  spec:
    idempotencyKey: work-item:f9352440-bc49-47c9-b605-c1dadb46e333:status:Overdue:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Overdue**\n\n- **Due:** Saturday, 2 January 2027, 06:52 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-snoozed`\n\nAcknowledge:
        `kubectl workitem ack commented-snoozed -n released --due 2027-01-02T06:52:11Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-snoozed -n released
        --due 2027-01-02T06:52:11Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-snoozed -n released --due 2027-01-02T06:52:11Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-snoozed (due 2 January 2027, 06:52 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Overdue**\n\n- **Due:** Saturday, 2 January 2027, 06:52
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-snoozed`\n\nAcknowledge:
          `kubectl workitem ack commented-snoozed -n released --due 2027-01-02T06:52:11Z
          --for 24h`\n\nSnooze: `kubectl workitem snooze commented-snoozed -n released
          --due 2027-01-02T06:52:11Z --for 2h`\n\nMark as done: `kubectl workitem
          complete commented-snoozed -n released --due 2027-01-02T06:52:11Z`"}'
        update: '{"state":"open","title":"commented-snoozed (due 2 January 2027, 06:52
          UTC)"}'
    payloadDigest: sha256:912b76bbba64c5eb87ff4a7cf7c4d5246199ab4a7fe291f25620ff7915771712
    providerName: commenting
    transition: Overdue
    transitionTime: "2027-01-02T06:53:10Z"
    workItemRef:
      name: commented-snoozed
      uid: f9352440-bc49-47c9-b605-c1dadb46e333
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the receiver returned HTTP 201 and created the ticket 7
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:10Z"
    firstAttemptTime: "2027-01-02T06:53:10Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:10Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 7
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:10Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:10Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 7
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:10Z"
    observedCorrectionTime: "2027-01-02T06:53:10Z"
    observedGeneration: 1
    phase: Sent
    receipt: 7@47850a33
    retryStartTime: "2027-01-02T06:53:10Z"
    sentTime: "2027-01-02T06:53:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0a42ab67-9af4-46e6-8d27-b698eda41a66
    name: completed-overdue-1-294884ce
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed
      uid: 0a42ab67-9af4-46e6-8d27-b698eda41a66
    uid: 9c389218-0a18-426d-ac96-b2970ba0ad4b
  spec:
    idempotencyKey: work-item:0a42ab67-9af4-46e6-8d27-b698eda41a66:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:0a42ab67-9af4-46e6-8d27-b698eda41a66:status:Overdue:1:plain","source":"/namespaces/released/workitems/completed","type":"dev.workitem.overdue.v1","subject":"completed","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed","uid":"0a42ab67-9af4-46e6-8d27-b698eda41a66","title":"Do
        completed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed","shortID":"294884cea6fa6555d14e3729"}}'
      format: Webhook
    payloadDigest: sha256:78dc01e115182a9fba518458e8d8dfc63860956a1399ba72fadd48aac96fa1f3
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: completed
      uid: 0a42ab67-9af4-46e6-8d27-b698eda41a66
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:19Z"
    firstAttemptTime: "2027-01-02T06:52:19Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:19Z"
    sentTime: "2027-01-02T06:52:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0a42ab67-9af4-46e6-8d27-b698eda41a66
    name: completed-overdue-1-b76e8e8c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed
      uid: 0a42ab67-9af4-46e6-8d27-b698eda41a66
    uid: 395eead2-f232-41a7-850f-a7e3c67b3884
  spec:
    idempotencyKey: work-item:0a42ab67-9af4-46e6-8d27-b698eda41a66:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:0a42ab67-9af4-46e6-8d27-b698eda41a66:status:Overdue:1:accepting","source":"/namespaces/released/workitems/completed","type":"dev.workitem.overdue.v1","subject":"completed","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed","uid":"0a42ab67-9af4-46e6-8d27-b698eda41a66","title":"Do
        completed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed","shortID":"b76e8e8c0d9440d8462b9370"}}'
      format: Webhook
    payloadDigest: sha256:15d8f4a6ce9c5d636c0808e6f2f0ff4498ad40d136ab0a92c78875b3995edcec
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: completed
      uid: 0a42ab67-9af4-46e6-8d27-b698eda41a66
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:19Z"
    firstAttemptTime: "2027-01-02T06:52:19Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:19Z"
    sentTime: "2027-01-02T06:52:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e8fe37ed-db2d-4a2b-a90e-d3caee28bcdd
    name: completed-unheard-overdue-1-116ce49b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed-unheard
      uid: e8fe37ed-db2d-4a2b-a90e-d3caee28bcdd
    uid: b08417a1-ac20-4f78-b06b-d1811bc5e1e0
  spec:
    idempotencyKey: work-item:e8fe37ed-db2d-4a2b-a90e-d3caee28bcdd:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:e8fe37ed-db2d-4a2b-a90e-d3caee28bcdd:status:Overdue:1:suspended","source":"/namespaces/released/workitems/completed-unheard","type":"dev.workitem.overdue.v1","subject":"completed-unheard","time":"2027-01-02T06:54:19Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed-unheard","uid":"e8fe37ed-db2d-4a2b-a90e-d3caee28bcdd","title":"Do
        completed-unheard","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:20Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed-unheard","shortID":"116ce49bd863d8db681ab8a5"}}'
      format: Webhook
    payloadDigest: sha256:7e85f3c1dccd1708fe85fcbd73acce143141b427d6d5a96d2adb25691b6868b8
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    workItemRef:
      name: completed-unheard
      uid: e8fe37ed-db2d-4a2b-a90e-d3caee28bcdd
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the WorkItem was completed
      observedGeneration: 1
      reason: WorkItemCompleted
      status: "False"
      type: Delivered
    finishedTime: "2027-01-02T06:54:19Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Superseded
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:00Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1ca9c92c-5e4d-4db6-a99e-763eed127f98
    name: day-overdue-overdue-1-7a4ce64a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: day-overdue
      uid: 1ca9c92c-5e4d-4db6-a99e-763eed127f98
    uid: 984d3143-ba2c-433a-9605-389bd3f14def
  spec:
    idempotencyKey: work-item:1ca9c92c-5e4d-4db6-a99e-763eed127f98:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1ca9c92c-5e4d-4db6-a99e-763eed127f98:status:Overdue:1:plain","source":"/namespaces/released/workitems/day-overdue","type":"dev.workitem.overdue.v1","subject":"day-overdue","time":"2027-01-02T06:53:00Z","datacontenttype":"application/json","data":{"namespace":"released","name":"day-overdue","uid":"1ca9c92c-5e4d-4db6-a99e-763eed127f98","title":"Do
        day-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T05:53:01Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Due
        today (2 January): Do day-overdue","shortID":"7a4ce64ab7a81db42c1804f9","dueDay":"2027-01-02","timeZone":"Australia/Sydney"}}'
      format: Webhook
    payloadDigest: sha256:15fd58a108f8044c73a8cbb143afe6e9ae3a23e199ba3231a55d0bf9ef46c011
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:53:00Z"
    workItemRef:
      name: day-overdue
      uid: 1ca9c92c-5e4d-4db6-a99e-763eed127f98
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:00Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:00Z"
    firstAttemptTime: "2027-01-02T06:53:00Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:00Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:00Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:00Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:00Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:00Z"
    sentTime: "2027-01-02T06:53:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:00Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ddac6972-9e9b-4067-80ab-65bce130b94f
    name: digest-pending-20270102t0654-overdue-1-18d84777
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: digest-pending-20270102t0654
      uid: ddac6972-9e9b-4067-80ab-65bce130b94f
    uid: 6de429b9-1d72-413b-9649-94d0da34e460
  spec:
    idempotencyKey: work-item:ddac6972-9e9b-4067-80ab-65bce130b94f:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ddac6972-9e9b-4067-80ab-65bce130b94f:status:Overdue:1:suspended","source":"/namespaces/released/workitems/digest-pending-20270102t0654","type":"dev.workitem.overdue.v1","subject":"digest-pending-20270102t0654","time":"2027-01-02T06:54:00Z","datacontenttype":"application/json","data":{"namespace":"released","name":"digest-pending-20270102t0654","uid":"ddac6972-9e9b-4067-80ab-65bce130b94f","title":"Review
        access: 43 overdue, 12 due within 7 days, 3 snoozed","description":"Overdue
        (43)\n• Renew cm-acknowledged (High, due Sat 2 Jan 05:52, ada, acknowledged)\n•
        Renew cm-overdue (High, due Sat 2 Jan 05:52, ada)\n• Renew cm-reassigned (High,
        due Sat 2 Jan 05:52, bob)\n• Renew cm-deleted (High, due Sat 2 Jan 05:52,
        ada)\n• Imported overdue (due 31 Jan 2020, bob)\n• Renew cm-retained (due
        30 Dec 2026 00:00, ada)\n• Do renewed-overridden-overdue (renewed-overridden-overdue,
        due 30 Dec 2026 07:52)\n• Board overdue (due 30 Dec 2026, ada@example.com)\n•
        Do repeated (repeated, due Fri 1 Jan 06:52)\n• Renew cm-earlier-template-overdue
        (due Sat 2 Jan 05:52, ada)\n• Do restored-last (restored-last, due Sat 2 Jan
        06:51)\n• Do restored-acknowledged (restored-acknowledged, due Sat 2 Jan 06:51,
        acknowledged)\n• Do restored-incident (restored-incident, due Sat 2 Jan 06:51)\n•
        Do restored-held (restored-held, due Sat 2 Jan 06:51)\n• Do restored-pending
        (restored-pending, due Sat 2 Jan 06:51)\n• Do escalated (escalated, due Sat
        2 Jan 06:51)\n• Do overdue (overdue, due Sat 2 Jan 06:51)\n• Do unheard (unheard,
        due Sat 2 Jan 06:51)\n• Do plugin-ack-expired (plugin-ack-expired, due Sat
        2 Jan 06:51)\n• Do plugin-acknowledged (plugin-acknowledged, due Sat 2 Jan
        06:51, acknowledged)\n• Review access (due Sat 2 Jan 06:52)\n• tracked-acknowledged
        (tracked-acknowledged, due Sat 2 Jan 06:52, acknowledged)\n• tracked-open
        (tracked-open, due Sat 2 Jan 06:52)\n• tracked-held (tracked-held, due Sat
        2 Jan 06:52)\n• tracked-pending (tracked-pending, due Sat 2 Jan 06:52)\n•
        Do channels-sent (channels-sent, due Sat 2 Jan 06:52)\n• Do incident-acknowledged
        (incident-acknowledged, due Sat 2 Jan 06:52, acknowledged)\n• Do mail-rerouted
        (mail-rerouted, due Sat 2 Jan 06:52, carol)\n• Do mail-rerouting (mail-rerouting,
        due Sat 2 Jan 06:52, carol)\n• Do channels-pending (channels-pending, due
        Sat 2 Jan 06:52)\n• Do mail-deferred (mail-deferred, due Sat 2 Jan 06:52,
        dave)\n• Do grouping-0 (grouping-0, due Sat 2 Jan 06:52)\n• Do grouping-1
        (grouping-1, due Sat 2 Jan 06:52)\n• Do grouping-2 (grouping-2, due Sat 2
        Jan 06:52)\n• Do grouping-3 (grouping-3, due Sat 2 Jan 06:52)\n• Do grouping-4
        (grouping-4, due Sat 2 Jan 06:52)\n• Do grouping-5 (grouping-5, due Sat 2
        Jan 06:52)\n• Do grouping-6 (grouping-6, due Sat 2 Jan 06:52)\n• Do snoozed-twice
        (snoozed-twice, due Sat 2 Jan 06:52)\n• Do grouping-7 (grouping-7, due Sat
        2 Jan 06:52)\n• Do grouping-8 (grouping-8, due Sat 2 Jan 06:52)\n• Do grouping-9
        (grouping-9, due Sat 2 Jan 06:52)\n• Do rescheduled-overdue (rescheduled-overdue,
        due Sat 2 Jan 06:52)\n\nDue today (1)\n• Do day-overdue (day-overdue, due
        Sat 2 Jan)\n\nDue within 7 days (11)\n• Renew cm-reminded (High, due Tue 5
        Jan 00:00, ada)\n• Do open (open, due Sat 2 Jan 07:52)\n• Do reopened (reopened,
        due Sat 2 Jan 07:52)\n• Do snoozed (snoozed, due Sat 2 Jan 07:52)\n• Do reminded
        (reminded, due Mon 4 Jan 06:52)\n• Do plugin-reopened (plugin-reopened, due
        Mon 4 Jan 06:52, bob)\n• Do rescheduled-reminded (rescheduled-reminded, due
        Tue 5 Jan 06:52)\n• Review access (open, due Tue 5 Jan 08:00, ada)\n• Review
        access (due Tue 5 Jan 09:00, scheduled)\n• Review access (due Tue 5 Jan 09:00)\n•
        Review access (due Tue 5 Jan 09:00, scheduled)\n\nSnoozed (3)\n• Renew cm-snoozed
        (High, due Sat 2 Jan 05:52, ada, snoozed until Sun 3 Jan 06:52)\n• Do plugin-snoozed
        (plugin-snoozed, due Sat 2 Jan 06:51, snoozed until Sun 3 Jan 06:52)\n• commented-snoozed
        (commented-snoozed, due Sat 2 Jan 06:52, snoozed until Sun 3 Jan 06:53)\n\nSome
        work of 1 schedule is missing (schedule released/invalid: timeZone \"Europe/Nowhere\"
        is unknown: use an IANA name such as Europe/Berlin or UTC).\n\nAs of Sat 2
        Jan 2027 06:54 (UTC).","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:54:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Review
        access: 43 overdue, 12 due within 7 days, 3 snoozed","digest":true,"shortID":"18d84777c240c1be8233835f"}}'
      format: Webhook
    payloadDigest: sha256:c78edcdd6fd693c61a67e1ba655b04810cd48d3a914cf6d287de402eba555100
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-02T06:54:00Z"
    workItemRef:
      name: digest-pending-20270102t0654
      uid: ddac6972-9e9b-4067-80ab-65bce130b94f
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:00Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:00Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:54:00Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:00Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: cc3b6c93-e9e0-4748-ab9b-0bfd0cd69d9e
    name: digest-sent-20270102t0654-overdue-1-49592c3c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: digest-sent-20270102t0654
      uid: cc3b6c93-e9e0-4748-ab9b-0bfd0cd69d9e
    uid: 59aa29ef-e767-4018-8e5a-0d42b1738b72
  spec:
    idempotencyKey: work-item:cc3b6c93-e9e0-4748-ab9b-0bfd0cd69d9e:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:cc3b6c93-e9e0-4748-ab9b-0bfd0cd69d9e:status:Overdue:1:plain","source":"/namespaces/released/workitems/digest-sent-20270102t0654","type":"dev.workitem.overdue.v1","subject":"digest-sent-20270102t0654","time":"2027-01-02T06:54:00Z","datacontenttype":"application/json","data":{"namespace":"released","name":"digest-sent-20270102t0654","uid":"cc3b6c93-e9e0-4748-ab9b-0bfd0cd69d9e","title":"Review
        access: 43 overdue, 12 due within 7 days, 3 snoozed","description":"Overdue
        (43)\n• Renew cm-acknowledged (High, due Sat 2 Jan 05:52, ada, acknowledged)\n•
        Renew cm-overdue (High, due Sat 2 Jan 05:52, ada)\n• Renew cm-reassigned (High,
        due Sat 2 Jan 05:52, bob)\n• Renew cm-deleted (High, due Sat 2 Jan 05:52,
        ada)\n• Imported overdue (due 31 Jan 2020, bob)\n• Renew cm-retained (due
        30 Dec 2026 00:00, ada)\n• Do renewed-overridden-overdue (renewed-overridden-overdue,
        due 30 Dec 2026 07:52)\n• Board overdue (due 30 Dec 2026, ada@example.com)\n•
        Do repeated (repeated, due Fri 1 Jan 06:52)\n• Renew cm-earlier-template-overdue
        (due Sat 2 Jan 05:52, ada)\n• Do restored-last (restored-last, due Sat 2 Jan
        06:51)\n• Do restored-acknowledged (restored-acknowledged, due Sat 2 Jan 06:51,
        acknowledged)\n• Do restored-incident (restored-incident, due Sat 2 Jan 06:51)\n•
        Do restored-held (restored-held, due Sat 2 Jan 06:51)\n• Do restored-pending
        (restored-pending, due Sat 2 Jan 06:51)\n• Do escalated (escalated, due Sat
        2 Jan 06:51)\n• Do overdue (overdue, due Sat 2 Jan 06:51)\n• Do unheard (unheard,
        due Sat 2 Jan 06:51)\n• Do plugin-ack-expired (plugin-ack-expired, due Sat
        2 Jan 06:51)\n• Do plugin-acknowledged (plugin-acknowledged, due Sat 2 Jan
        06:51, acknowledged)\n• Review access (due Sat 2 Jan 06:52)\n• tracked-acknowledged
        (tracked-acknowledged, due Sat 2 Jan 06:52, acknowledged)\n• tracked-open
        (tracked-open, due Sat 2 Jan 06:52)\n• tracked-held (tracked-held, due Sat
        2 Jan 06:52)\n• tracked-pending (tracked-pending, due Sat 2 Jan 06:52)\n•
        Do channels-sent (channels-sent, due Sat 2 Jan 06:52)\n• Do incident-acknowledged
        (incident-acknowledged, due Sat 2 Jan 06:52, acknowledged)\n• Do mail-rerouted
        (mail-rerouted, due Sat 2 Jan 06:52, carol)\n• Do mail-rerouting (mail-rerouting,
        due Sat 2 Jan 06:52, carol)\n• Do channels-pending (channels-pending, due
        Sat 2 Jan 06:52)\n• Do mail-deferred (mail-deferred, due Sat 2 Jan 06:52,
        dave)\n• Do grouping-0 (grouping-0, due Sat 2 Jan 06:52)\n• Do grouping-1
        (grouping-1, due Sat 2 Jan 06:52)\n• Do grouping-2 (grouping-2, due Sat 2
        Jan 06:52)\n• Do grouping-3 (grouping-3, due Sat 2 Jan 06:52)\n• Do grouping-4
        (grouping-4, due Sat 2 Jan 06:52)\n• Do grouping-5 (grouping-5, due Sat 2
        Jan 06:52)\n• Do grouping-6 (grouping-6, due Sat 2 Jan 06:52)\n• Do snoozed-twice
        (snoozed-twice, due Sat 2 Jan 06:52)\n• Do grouping-7 (grouping-7, due Sat
        2 Jan 06:52)\n• Do grouping-8 (grouping-8, due Sat 2 Jan 06:52)\n• Do grouping-9
        (grouping-9, due Sat 2 Jan 06:52)\n• Do rescheduled-overdue (rescheduled-overdue,
        due Sat 2 Jan 06:52)\n\nDue today (1)\n• Do day-overdue (day-overdue, due
        Sat 2 Jan)\n\nDue within 7 days (11)\n• Renew cm-reminded (High, due Tue 5
        Jan 00:00, ada)\n• Do open (open, due Sat 2 Jan 07:52)\n• Do reopened (reopened,
        due Sat 2 Jan 07:52)\n• Do snoozed (snoozed, due Sat 2 Jan 07:52)\n• Do reminded
        (reminded, due Mon 4 Jan 06:52)\n• Do plugin-reopened (plugin-reopened, due
        Mon 4 Jan 06:52, bob)\n• Do rescheduled-reminded (rescheduled-reminded, due
        Tue 5 Jan 06:52)\n• Review access (open, due Tue 5 Jan 08:00, ada)\n• Review
        access (due Tue 5 Jan 09:00, scheduled)\n• Review access (due Tue 5 Jan 09:00)\n•
        Review access (due Tue 5 Jan 09:00, scheduled)\n\nSnoozed (3)\n• Renew cm-snoozed
        (High, due Sat 2 Jan 05:52, ada, snoozed until Sun 3 Jan 06:52)\n• Do plugin-snoozed
        (plugin-snoozed, due Sat 2 Jan 06:51, snoozed until Sun 3 Jan 06:52)\n• commented-snoozed
        (commented-snoozed, due Sat 2 Jan 06:52, snoozed until Sun 3 Jan 06:53)\n\nSome
        work of 1 schedule is missing (schedule released/invalid: timeZone \"Europe/Nowhere\"
        is unknown: use an IANA name such as Europe/Berlin or UTC).\n\nAs of Sat 2
        Jan 2027 06:54 (UTC).","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:54:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Review
        access: 43 overdue, 12 due within 7 days, 3 snoozed","digest":true,"shortID":"49592c3c549117073eccb228"}}'
      format: Webhook
    payloadDigest: sha256:03bb5241a8d3ed55055c5d18b09396558a8ef907ae1e2dfb019b4bd8b40695c0
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:54:00Z"
    workItemRef:
      name: digest-sent-20270102t0654
      uid: cc3b6c93-e9e0-4748-ab9b-0bfd0cd69d9e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:00Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:54:00Z"
    firstAttemptTime: "2027-01-02T06:54:00Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:54:00Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:54:00Z"
    lastAttempt:
      finishTime: "2027-01-02T06:54:00Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:54:00Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:54:00Z"
    sentTime: "2027-01-02T06:54:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 462aa266-2585-4f64-ba8a-3f3f3da82fd3
    name: escalated-escalated-1-1-c5331e57
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: 462aa266-2585-4f64-ba8a-3f3f3da82fd3
    uid: 586495a4-03a2-4fd3-9a44-25e99a670493
  spec:
    escalationLevel: 1
    idempotencyKey: work-item:462aa266-2585-4f64-ba8a-3f3f3da82fd3:status:Escalated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:462aa266-2585-4f64-ba8a-3f3f3da82fd3:status:Escalated-1:1:plain","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.escalated.v1","subject":"escalated","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"462aa266-2585-4f64-ba8a-3f3f3da82fd3","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Escalated","occurrence":1,"escalationLevel":1,"headline":"Escalation
        1, overdue: Do escalated","shortID":"c5331e57847cd1f609fd816f"}}'
      format: Webhook
    payloadDigest: sha256:88dfc9ddbc067cf605b7a657bd9b6b5a4dd9f5de59d1b10ef2421db0bf896aa9
    providerName: plain
    transition: Escalated
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: escalated
      uid: 462aa266-2585-4f64-ba8a-3f3f3da82fd3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:19Z"
    firstAttemptTime: "2027-01-02T06:52:18Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:18Z"
    sentTime: "2027-01-02T06:52:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 462aa266-2585-4f64-ba8a-3f3f3da82fd3
    name: escalated-overdue-1-2ac4a245
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: 462aa266-2585-4f64-ba8a-3f3f3da82fd3
    uid: 16927b98-0790-4d3a-9e33-5a4833657d90
  spec:
    idempotencyKey: work-item:462aa266-2585-4f64-ba8a-3f3f3da82fd3:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:462aa266-2585-4f64-ba8a-3f3f3da82fd3:status:Overdue:1:plain","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.overdue.v1","subject":"escalated","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"462aa266-2585-4f64-ba8a-3f3f3da82fd3","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do escalated","shortID":"2ac4a2455209423722e294d6"}}'
      format: Webhook
    payloadDigest: sha256:8a2a1e0e85f83841282a0ff7adb767995494482c8e605451f2a92a618d32d26e
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: escalated
      uid: 462aa266-2585-4f64-ba8a-3f3f3da82fd3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:18Z"
    firstAttemptTime: "2027-01-02T06:52:18Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:18Z"
    sentTime: "2027-01-02T06:52:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 462aa266-2585-4f64-ba8a-3f3f3da82fd3
    name: escalated-overdue-1-a4fc0531
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: 462aa266-2585-4f64-ba8a-3f3f3da82fd3
    uid: 539a4d26-0c83-4c92-91af-15c3c7fc7d0f
  spec:
    idempotencyKey: work-item:462aa266-2585-4f64-ba8a-3f3f3da82fd3:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:462aa266-2585-4f64-ba8a-3f3f3da82fd3:status:Overdue:1:accepting","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.overdue.v1","subject":"escalated","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"462aa266-2585-4f64-ba8a-3f3f3da82fd3","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do escalated","shortID":"a4fc0531a61024284c0463a7"}}'
      format: Webhook
    payloadDigest: sha256:9bd2f75a32ae95ac6232e4cf391461fb48f1f6829ab2e835d92d5745aff48053
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: escalated
      uid: 462aa266-2585-4f64-ba8a-3f3f3da82fd3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:18Z"
    firstAttemptTime: "2027-01-02T06:52:18Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-02T06:52:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:18Z"
    sentTime: "2027-01-02T06:52:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d003dd89-9286-4152-bdfd-4e2dcfc581a2
    name: grouping-0-overdue-1-03229670
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-0
      uid: d003dd89-9286-4152-bdfd-4e2dcfc581a2
    uid: 74359de5-a4f5-42fb-94c3-a1d1958867f7
  spec:
    idempotencyKey: work-item:d003dd89-9286-4152-bdfd-4e2dcfc581a2:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-0","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-0","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872740,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-0"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-0 -n released --due 2027-01-02T06:52:20Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-0 -n released --due 2027-01-02T06:52:20Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-0 -n released --due 2027-01-02T06:52:20Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-0'
      format: Slack
    payloadDigest: sha256:d8a7f761868df7be5929ffa312e6fafca5cc4e09d9a642d0b83a7a8e0f258ed3
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-02T06:53:19Z"
    workItemRef:
      name: grouping-0
      uid: d003dd89-9286-4152-bdfd-4e2dcfc581a2
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:21Z"
    firstAttemptTime: "2027-01-02T06:53:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:21Z"
      group: 20b85c96d1b5de9d15bbe2a5
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:21Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:21Z"
      group: 20b85c96d1b5de9d15bbe2a5
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:21Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:21Z"
    sentTime: "2027-01-02T06:53:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e062098b-c5ce-4e98-b176-b347e28642d2
    name: grouping-1-overdue-1-1dce9b02
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-1
      uid: e062098b-c5ce-4e98-b176-b347e28642d2
    uid: c86bc1c5-e884-4e83-b79f-74348e4a8152
  spec:
    idempotencyKey: work-item:e062098b-c5ce-4e98-b176-b347e28642d2:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-1","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-1","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872740,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-1"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-1 -n released --due 2027-01-02T06:52:20Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-1 -n released --due 2027-01-02T06:52:20Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-1 -n released --due 2027-01-02T06:52:20Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-1'
      format: Slack
    payloadDigest: sha256:d0c836a10033ebeba691a2638a99495b9e9c213e3f59caa07e23f6b67d9e00cc
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-02T06:53:19Z"
    workItemRef:
      name: grouping-1
      uid: e062098b-c5ce-4e98-b176-b347e28642d2
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:21Z"
    firstAttemptTime: "2027-01-02T06:53:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:21Z"
      group: 20b85c96d1b5de9d15bbe2a5
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:21Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:21Z"
      group: 20b85c96d1b5de9d15bbe2a5
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:21Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:21Z"
    sentTime: "2027-01-02T06:53:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b56e7153-8d6c-4b3e-882f-5e9c7227c95b
    name: grouping-2-overdue-1-c645b307
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-2
      uid: b56e7153-8d6c-4b3e-882f-5e9c7227c95b
    uid: 595919d4-a374-4899-bc7b-2c65b73e3c88
  spec:
    idempotencyKey: work-item:b56e7153-8d6c-4b3e-882f-5e9c7227c95b:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-2","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-2","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872740,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-2"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-2 -n released --due 2027-01-02T06:52:20Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-2 -n released --due 2027-01-02T06:52:20Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-2 -n released --due 2027-01-02T06:52:20Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-2'
      format: Slack
    payloadDigest: sha256:0d363c5331d576b22467524a504ce9c47747a2722709fc912d6bb5998e828206
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-02T06:53:19Z"
    workItemRef:
      name: grouping-2
      uid: b56e7153-8d6c-4b3e-882f-5e9c7227c95b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:21Z"
    firstAttemptTime: "2027-01-02T06:53:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:21Z"
      group: 20b85c96d1b5de9d15bbe2a5
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:21Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:21Z"
      group: 20b85c96d1b5de9d15bbe2a5
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:21Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:21Z"
    sentTime: "2027-01-02T06:53:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 88a57b4f-2f8d-444c-83de-f848aaadb6ae
    name: grouping-3-overdue-1-2d063132
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-3
      uid: 88a57b4f-2f8d-444c-83de-f848aaadb6ae
    uid: f03d3640-ce57-44e1-9544-04e4bbdab22f
  spec:
    idempotencyKey: work-item:88a57b4f-2f8d-444c-83de-f848aaadb6ae:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-3","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-3","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872740,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-3"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-3 -n released --due 2027-01-02T06:52:20Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-3 -n released --due 2027-01-02T06:52:20Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-3 -n released --due 2027-01-02T06:52:20Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-3'
      format: Slack
    payloadDigest: sha256:202d03fc75ce1c8abb23b5c89d801524559f29c59ca589c92ccdec8c26a27795
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-02T06:53:19Z"
    workItemRef:
      name: grouping-3
      uid: 88a57b4f-2f8d-444c-83de-f848aaadb6ae
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:21Z"
    firstAttemptTime: "2027-01-02T06:53:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:21Z"
      group: 20b85c96d1b5de9d15bbe2a5
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:21Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:21Z"
      group: 20b85c96d1b5de9d15bbe2a5
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:21Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:21Z"
    sentTime: "2027-01-02T06:53:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 80d363bc-2f7d-4706-9adc-5955cc6b4c99
    name: grouping-4-overdue-1-910baca7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-4
      uid: 80d363bc-2f7d-4706-9adc-5955cc6b4c99
    uid: 05c4dce5-6069-4d3d-b163-6fadbf8aea6d
  spec:
    idempotencyKey: work-item:80d363bc-2f7d-4706-9adc-5955cc6b4c99:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-4","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-4","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872740,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-4"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-4 -n released --due 2027-01-02T06:52:20Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-4 -n released --due 2027-01-02T06:52:20Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-4 -n released --due 2027-01-02T06:52:20Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-4'
      format: Slack
    payloadDigest: sha256:c4fc1c5fddf52cf45a81eadae983fb2b6f15c3264b1cbe525886e11fb23372e6
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-02T06:53:19Z"
    workItemRef:
      name: grouping-4
      uid: 80d363bc-2f7d-4706-9adc-5955cc6b4c99
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:21Z"
    firstAttemptTime: "2027-01-02T06:53:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:21Z"
      group: 20b85c96d1b5de9d15bbe2a5
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:21Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:21Z"
      group: 20b85c96d1b5de9d15bbe2a5
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:21Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:21Z"
    sentTime: "2027-01-02T06:53:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2690d396-bde0-4f8c-8a1f-efca03aa7e3a
    name: grouping-5-overdue-1-ee749f36
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-5
      uid: 2690d396-bde0-4f8c-8a1f-efca03aa7e3a
    uid: be681095-1c55-447f-9ac5-5b2e9916e24d
  spec:
    idempotencyKey: work-item:2690d396-bde0-4f8c-8a1f-efca03aa7e3a:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-5","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-5","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872742,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-5"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-5 -n released --due 2027-01-02T06:52:22Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-5 -n released --due 2027-01-02T06:52:22Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-5 -n released --due 2027-01-02T06:52:22Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-5'
      format: Slack
    payloadDigest: sha256:747d4b70511f07ae1d34829f733f545f88a24858a9014827cc166ef9d33519c4
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-02T06:53:21Z"
    workItemRef:
      name: grouping-5
      uid: 2690d396-bde0-4f8c-8a1f-efca03aa7e3a
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:21Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:21Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ec704df3-c7f7-4c00-9ecc-ece8d3eac6c8
    name: grouping-6-overdue-1-62d7cb15
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-6
      uid: ec704df3-c7f7-4c00-9ecc-ece8d3eac6c8
    uid: 17c2c2ef-28b0-4fe6-93df-e4ee3516951a
  spec:
    idempotencyKey: work-item:ec704df3-c7f7-4c00-9ecc-ece8d3eac6c8:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-6","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-6","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872742,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-6"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-6 -n released --due 2027-01-02T06:52:22Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-6 -n released --due 2027-01-02T06:52:22Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-6 -n released --due 2027-01-02T06:52:22Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-6'
      format: Slack
    payloadDigest: sha256:915a61f508202ce45a917464822a9c4de533444272847080d5cffeb9efbea006
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-02T06:53:21Z"
    workItemRef:
      name: grouping-6
      uid: ec704df3-c7f7-4c00-9ecc-ece8d3eac6c8
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:22Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 06226d0a-204c-44d7-918e-26612b07a5af
    name: grouping-7-overdue-1-1143b0d6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-7
      uid: 06226d0a-204c-44d7-918e-26612b07a5af
    uid: cd1407b6-e14d-4044-8fe5-2950be984aa2
  spec:
    idempotencyKey: work-item:06226d0a-204c-44d7-918e-26612b07a5af:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-7","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-7","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872743,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-7"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-7 -n released --due 2027-01-02T06:52:23Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-7 -n released --due 2027-01-02T06:52:23Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-7 -n released --due 2027-01-02T06:52:23Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-7'
      format: Slack
    payloadDigest: sha256:ad0ccc5ece9044fe075ee2324fe57817dc51ad3447a6aa8c8cc538d4c1b5b94f
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-02T06:53:22Z"
    workItemRef:
      name: grouping-7
      uid: 06226d0a-204c-44d7-918e-26612b07a5af
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:22Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f3599d78-ced1-4244-9329-33a4ff374c25
    name: grouping-8-overdue-1-bfdc8d23
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-8
      uid: f3599d78-ced1-4244-9329-33a4ff374c25
    uid: 9848009b-da14-49d1-93f7-f4e565175b17
  spec:
    idempotencyKey: work-item:f3599d78-ced1-4244-9329-33a4ff374c25:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-8","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-8","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872743,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-8"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-8 -n released --due 2027-01-02T06:52:23Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-8 -n released --due 2027-01-02T06:52:23Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-8 -n released --due 2027-01-02T06:52:23Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-8'
      format: Slack
    payloadDigest: sha256:be67617d6f5220072bc9e977984822cac17644d248a1547e946dc7888a0f7970
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-02T06:53:22Z"
    workItemRef:
      name: grouping-8
      uid: f3599d78-ced1-4244-9329-33a4ff374c25
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:22Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a39348e8-0482-4c98-9ec9-336a08dbadfc
    name: grouping-9-overdue-1-e2c9a5fe
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-9
      uid: a39348e8-0482-4c98-9ec9-336a08dbadfc
    uid: b2df20c4-bd02-4625-a59d-c5a872161a36
  spec:
    idempotencyKey: work-item:a39348e8-0482-4c98-9ec9-336a08dbadfc:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-9","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-9","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872743,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-9"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-9 -n released --due 2027-01-02T06:52:23Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-9 -n released --due 2027-01-02T06:52:23Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-9 -n released --due 2027-01-02T06:52:23Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-9'
      format: Slack
    payloadDigest: sha256:62b80b23b10e54ba94f882a3eda3fd181ff2e094c941f45b5d7e2d5f2d9bb5a6
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-02T06:53:22Z"
    workItemRef:
      name: grouping-9
      uid: a39348e8-0482-4c98-9ec9-336a08dbadfc
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:22Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:22Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:01Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 59034d34-6548-423c-8cb9-14ddd1ccc161
    name: halfway-reminder-2592000-1799736782-1-bd20d174
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: halfway
      uid: 59034d34-6548-423c-8cb9-14ddd1ccc161
    uid: fed227a9-d003-422a-9bac-ec3573cff05b
  spec:
    idempotencyKey: work-item:59034d34-6548-423c-8cb9-14ddd1ccc161:status:Reminder-2592000-1799736782:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:59034d34-6548-423c-8cb9-14ddd1ccc161:status:Reminder-2592000-1799736782:1:plain","source":"/namespaces/released/workitems/halfway","type":"dev.workitem.reminder.v1","subject":"halfway","time":"2027-01-02T06:53:01Z","datacontenttype":"application/json","data":{"namespace":"released","name":"halfway","uid":"59034d34-6548-423c-8cb9-14ddd1ccc161","title":"Do
        halfway","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-12T06:53:02Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        12 January 2027, 06:53 UTC: Do halfway","shortID":"bd20d174df0ba334f0754483"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:3023f759c2d18a390d763b0ae328a576b7cc958bcfff351c16bc43c0ef1055a4
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-02T06:53:01Z"
    workItemRef:
      name: halfway
      uid: 59034d34-6548-423c-8cb9-14ddd1ccc161
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:01Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:01Z"
    firstAttemptTime: "2027-01-02T06:53:01Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:01Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:01Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:01Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:01Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:01Z"
    sentTime: "2027-01-02T06:53:01Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e71634e3-73ea-47be-a8da-44b7a60b3b25
    name: imported-completed-overdue-1-3e8403a9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: imported-completed
      uid: e71634e3-73ea-47be-a8da-44b7a60b3b25
    uid: a2a18958-ea42-46e5-bf35-303e2c155090
  spec:
    idempotencyKey: work-item:e71634e3-73ea-47be-a8da-44b7a60b3b25:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:e71634e3-73ea-47be-a8da-44b7a60b3b25:status:Overdue:1:plain","source":"/namespaces/released/workitems/imported-completed","type":"dev.workitem.overdue.v1","subject":"imported-completed","time":"2027-01-02T06:52:56Z","datacontenttype":"application/json","data":{"namespace":"released","name":"imported-completed","uid":"e71634e3-73ea-47be-a8da-44b7a60b3b25","title":"Imported
        completed","description":"","assignee":"ada","priority":"Normal","dueTime":"2020-08-15T07:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2331
        days overdue: Imported completed","shortID":"3e8403a979cb46c6a86b1cf8","dueDay":"2020-08-15","timeZone":"Europe/Berlin"}}'
      format: Webhook
    payloadDigest: sha256:d99eab9e115205bfa38bf5df00e619f3175c072536a209c86d57bb0f60051b8f
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:56Z"
    workItemRef:
      name: imported-completed
      uid: e71634e3-73ea-47be-a8da-44b7a60b3b25
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:57Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:57Z"
    firstAttemptTime: "2027-01-02T06:52:56Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:57Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:56Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:57Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:56Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:56Z"
    sentTime: "2027-01-02T06:52:57Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a19a60ff-84d5-44fd-b30c-cb0c35d63982
    name: imported-overdue-overdue-1-59b688d8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: imported-overdue
      uid: a19a60ff-84d5-44fd-b30c-cb0c35d63982
    uid: 815252c9-8742-4d58-b57f-501dcc321e70
  spec:
    idempotencyKey: work-item:a19a60ff-84d5-44fd-b30c-cb0c35d63982:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:a19a60ff-84d5-44fd-b30c-cb0c35d63982:status:Overdue:1:plain","source":"/namespaces/released/workitems/imported-overdue","type":"dev.workitem.overdue.v1","subject":"imported-overdue","time":"2027-01-02T06:52:56Z","datacontenttype":"application/json","data":{"namespace":"released","name":"imported-overdue","uid":"a19a60ff-84d5-44fd-b30c-cb0c35d63982","title":"Imported
        overdue","description":"","assignee":"bob","priority":"Normal","dueTime":"2020-01-31T08:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2528
        days overdue: Imported overdue","shortID":"59b688d8104654da3c447903","dueDay":"2020-01-31","timeZone":"Europe/Berlin"}}'
      format: Webhook
    payloadDigest: sha256:b1e44979fd5be12f2831b3b4d738f715ac25207fd07f32cde250c5d52a7e9c50
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:56Z"
    workItemRef:
      name: imported-overdue
      uid: a19a60ff-84d5-44fd-b30c-cb0c35d63982
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:56Z"
    firstAttemptTime: "2027-01-02T06:52:56Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:56Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:56Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:56Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:56Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:56Z"
    sentTime: "2027-01-02T06:52:56Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:56Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1cb322df-e514-42ac-bcd2-884f8ee73d20
    name: imported-renewed-overdue-1-db1c6034
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: imported-renewed
      uid: 1cb322df-e514-42ac-bcd2-884f8ee73d20
    uid: 648037c9-e87e-4918-bc96-72e7ca843144
  spec:
    idempotencyKey: work-item:1cb322df-e514-42ac-bcd2-884f8ee73d20:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1cb322df-e514-42ac-bcd2-884f8ee73d20:status:Overdue:1:plain","source":"/namespaces/released/workitems/imported-renewed","type":"dev.workitem.overdue.v1","subject":"imported-renewed","time":"2027-01-02T06:52:56Z","datacontenttype":"application/json","data":{"namespace":"released","name":"imported-renewed","uid":"1cb322df-e514-42ac-bcd2-884f8ee73d20","title":"Imported
        renewed","description":"","assignee":"ada","priority":"Normal","dueTime":"2020-09-15T07:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2300
        days overdue: Imported renewed","shortID":"db1c60347672763c292f2ffe","dueDay":"2020-09-15","timeZone":"Europe/Berlin"}}'
      format: Webhook
    payloadDigest: sha256:6373d0ef6f2da9a097aa838238cc4e6720590cecf0ffb69dbfcce1eded9557e3
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:56Z"
    workItemRef:
      name: imported-renewed
      uid: 1cb322df-e514-42ac-bcd2-884f8ee73d20
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:56Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:56Z"
    firstAttemptTime: "2027-01-02T06:52:56Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:56Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:56Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:56Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:56Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:56Z"
    sentTime: "2027-01-02T06:52:56Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 88f0da0b-54be-4349-bd8f-c08d34c7917f
    name: incident-acknowledged-acknowledged-1-1-a283df8b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-acknowledged
      uid: 88f0da0b-54be-4349-bd8f-c08d34c7917f
    uid: aafa9fa4-7bf4-4298-a0e9-a0142eba9e6f
  spec:
    idempotencyKey: work-item:88f0da0b-54be-4349-bd8f-c08d34c7917f:status:Acknowledged-1:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"acknowledge","dedup_key":"work-item:88f0da0b-54be-4349-bd8f-c08d34c7917f:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
      replyTo: 0dd9bc7568e2c142
    payloadDigest: sha256:44561fe6392becabb4843d2017e3ad8f6d9f05a5bca9d86362f1d73de7abf869
    providerName: pager
    transition: Acknowledged
    transitionTime: "2027-01-02T06:53:15Z"
    workItemRef:
      name: incident-acknowledged
      uid: 88f0da0b-54be-4349-bd8f-c08d34c7917f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:15Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:15Z"
    firstAttemptTime: "2027-01-02T06:53:15Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-02T06:53:15Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:15Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:15Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:15Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-02T06:53:15Z"
    sentTime: "2027-01-02T06:53:15Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:14Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: incident-acknowledged-cleared-deletion-b3337bf2f9b9-1-60b46203
    namespace: released
    uid: e82e45d3-8007-4be8-b6b0-a8081ae69b7b
  spec:
    idempotencyKey: work-item:88f0da0b-54be-4349-bd8f-c08d34c7917f:status:Cleared-deletion-b3337bf2f9b9:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:88f0da0b-54be-4349-bd8f-c08d34c7917f:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:58406e06c22cd7a2a768c483dff4e3f669d4c0f538b41d78a9e0fa315ccbbc7a
    providerName: pager
    transition: Cleared
    workItemRef:
      name: incident-acknowledged
      uid: 88f0da0b-54be-4349-bd8f-c08d34c7917f
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:14Z"
      message: 'dormant: resolves the incident work-item:88f0da0b-54be-4349-bd8f-c08d34c7917f:status:Overdue:1:pager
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
    creationTimestamp: "2027-01-02T06:53:14Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 88f0da0b-54be-4349-bd8f-c08d34c7917f
    name: incident-acknowledged-overdue-1-b3337bf2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-acknowledged
      uid: 88f0da0b-54be-4349-bd8f-c08d34c7917f
    uid: fe2aa89c-f3b2-4ba8-9ab7-0e30e2b2826a
  spec:
    idempotencyKey: work-item:88f0da0b-54be-4349-bd8f-c08d34c7917f:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:88f0da0b-54be-4349-bd8f-c08d34c7917f:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do incident-acknowledged","source":"released/incident-acknowledged","severity":"warning","timestamp":"2027-01-02T06:53:14Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack incident-acknowledged -n released --due 2027-01-02T06:52:15Z
        --for 24h","Due":"Saturday, 2 January 2027, 06:52 UTC","Mark as done":"kubectl
        workitem complete incident-acknowledged -n released --due 2027-01-02T06:52:15Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze incident-acknowledged -n released --due 2027-01-02T06:52:15Z
        --for 2h","Work item":"released/incident-acknowledged"}},"client":"WorkItem
        operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:d42d1f78672cac54d7fba666b51d693a1133059cf532f5d8553310a243ad9045
    providerName: pager
    transition: Overdue
    transitionTime: "2027-01-02T06:53:14Z"
    workItemRef:
      name: incident-acknowledged
      uid: 88f0da0b-54be-4349-bd8f-c08d34c7917f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:14Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:14Z"
    firstAttemptTime: "2027-01-02T06:53:14Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-02T06:53:14Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:14Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:14Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:14Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-02T06:53:14Z"
    sentTime: "2027-01-02T06:53:14Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: incident-deleted-cleared-deletion-10ebc714503c-1-63787357
    namespace: released
    uid: ec3af3a0-3683-46f2-80b4-ed3771d348f9
  spec:
    idempotencyKey: work-item:4786f6ab-0497-4581-a44d-259ac2d23dae:status:Cleared-deletion-10ebc714503c:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:4786f6ab-0497-4581-a44d-259ac2d23dae:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:63e042178693eacee2bd6394cd3f53c4b53f5789b4ae009b30c254fb1dcd9a04
    providerName: pager
    transition: Cleared
    workItemRef:
      name: incident-deleted
      uid: 4786f6ab-0497-4581-a44d-259ac2d23dae
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:19Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:19Z"
    guarantee: EffectivelyOnce
    nextAttemptTime: "2027-01-02T06:54:30Z"
    observedGeneration: 1
    phase: Pending
    receipt: 0dd9bc7568e2c142
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8d4c3a28-67ee-4794-a53c-02ef60a052c4
    name: incident-resolved-cleared-1-1-ebbc0f1a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-resolved
      uid: 8d4c3a28-67ee-4794-a53c-02ef60a052c4
    uid: c3859d5e-6ff1-4c69-b679-9c0ddc1a5db8
  spec:
    idempotencyKey: work-item:8d4c3a28-67ee-4794-a53c-02ef60a052c4:status:Cleared-1:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:8d4c3a28-67ee-4794-a53c-02ef60a052c4:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
      replyTo: 0dd9bc7568e2c142
    payloadDigest: sha256:6847615b4474772b3aeafef73fdafb5f2e83db282094a482632e831f14e44886
    providerName: pager
    transition: Cleared
    transitionTime: "2027-01-02T06:53:16Z"
    workItemRef:
      name: incident-resolved
      uid: 8d4c3a28-67ee-4794-a53c-02ef60a052c4
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:16Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:16Z"
    firstAttemptTime: "2027-01-02T06:53:16Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-02T06:53:16Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:16Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:16Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:16Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-02T06:53:16Z"
    sentTime: "2027-01-02T06:53:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8d4c3a28-67ee-4794-a53c-02ef60a052c4
    name: incident-resolved-overdue-1-a61b4c21
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-resolved
      uid: 8d4c3a28-67ee-4794-a53c-02ef60a052c4
    uid: 289660d5-d75c-49b9-9e0c-3875540873dc
  spec:
    idempotencyKey: work-item:8d4c3a28-67ee-4794-a53c-02ef60a052c4:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:8d4c3a28-67ee-4794-a53c-02ef60a052c4:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do incident-resolved","source":"released/incident-resolved","severity":"warning","timestamp":"2027-01-02T06:53:15Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack incident-resolved -n released --due 2027-01-02T06:52:16Z --for
        24h","Due":"Saturday, 2 January 2027, 06:52 UTC","Mark as done":"kubectl workitem
        complete incident-resolved -n released --due 2027-01-02T06:52:16Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze incident-resolved -n released --due 2027-01-02T06:52:16Z --for
        2h","Work item":"released/incident-resolved"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:57867d5b82f4be2a5376f7193f924ba4a9d17b5fb3b768c4cc18ddc831d31248
    providerName: pager
    transition: Overdue
    transitionTime: "2027-01-02T06:53:15Z"
    workItemRef:
      name: incident-resolved
      uid: 8d4c3a28-67ee-4794-a53c-02ef60a052c4
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:15Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:15Z"
    firstAttemptTime: "2027-01-02T06:53:15Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-02T06:53:15Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:15Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:15Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:15Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-02T06:53:15Z"
    sentTime: "2027-01-02T06:53:15Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 142619bd-391e-4a6e-98c0-a9978389c85a
    name: mail-deferred-overdue-1-0df05031
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: mail-deferred
      uid: 142619bd-391e-4a6e-98c0-a9978389c85a
    uid: b62f48b2-b817-46de-91ec-3d4b96932f4b
  spec:
    idempotencyKey: work-item:142619bd-391e-4a6e-98c0-a9978389c85a:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do mail-deferred","text":"Overdue: Do mail-deferred\n\nDue:
        Saturday, 2 January 2027, 06:52 UTC\nAssignee: dave\nPriority: Normal\nWork
        item: released/mail-deferred\n\nAcknowledge:\nkubectl workitem ack mail-deferred
        -n released --due 2027-01-02T06:52:19Z --for 24h\n\nSnooze:\nkubectl workitem
        snooze mail-deferred -n released --due 2027-01-02T06:52:19Z --for 2h\n\nMark
        as done:\nkubectl workitem complete mail-deferred -n released --due 2027-01-02T06:52:19Z\n","html":"<!doctype
        html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\"
        content=\"width=device-width\">\n<meta name=\"color-scheme\" content=\"light
        dark\">\n<title>Work item</title>\n</head>\n<body style=\"margin:0\">\n<div
        role=\"main\" style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c62828\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do mail-deferred</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Saturday, 2 January 2027, 06:52 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Assignee</th><td
        dir=\"auto\" style=\"padding:2px 0\">dave</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/mail-deferred</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack mail-deferred -n released --due 2027-01-02T06:52:19Z --for 24h</pre>\n<p
        style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze mail-deferred -n released --due 2027-01-02T06:52:19Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete mail-deferred -n released --due 2027-01-02T06:52:19Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do mail-deferred'
      format: Email
    payloadDigest: sha256:6285b38e4fe0785913428cb7e21fdc51d0daf18d15fd2216a7868dc88268972a
    providerName: mail
    transition: Overdue
    transitionTime: "2027-01-02T06:53:18Z"
    workItemRef:
      name: mail-deferred
      uid: 142619bd-391e-4a6e-98c0-a9978389c85a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:18Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:18Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:18Z"
    firstAttemptTime: "2027-01-02T06:53:18Z"
    guarantee: AtLeastOnce
    history:
    - deferredSince: "2027-01-02T06:53:18Z"
      finishTime: "2027-01-02T06:53:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      message: 'the mail server did not accept any recipient (spec.email.to, spec.recipients
        or the assignee): 450 4.2.1 try again later'
      number: 1
      outcome: Rejected
      reason: Unavailable
      recipient: dave@example.com
      startTime: "2027-01-02T06:53:18Z"
    lastAttempt:
      deferredSince: "2027-01-02T06:53:18Z"
      finishTime: "2027-01-02T06:53:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      message: 'the mail server did not accept any recipient (spec.email.to, spec.recipients
        or the assignee): 450 4.2.1 try again later'
      number: 1
      outcome: Rejected
      reason: Unavailable
      recipient: dave@example.com
      startTime: "2027-01-02T06:53:18Z"
    nextAttemptTime: "2027-01-02T06:53:20Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-02T06:53:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 577bcde3-6556-48b5-ba8f-0aed29e97118
    name: mail-rerouted-overdue-1-4e766cfc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: mail-rerouted
      uid: 577bcde3-6556-48b5-ba8f-0aed29e97118
    uid: 33509de9-8a49-4d01-94f0-c7e0c4521946
  spec:
    idempotencyKey: work-item:577bcde3-6556-48b5-ba8f-0aed29e97118:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do mail-rerouted","text":"Overdue: Do mail-rerouted\n\nDue:
        Saturday, 2 January 2027, 06:52 UTC\nAssignee: carol\nPriority: Normal\nWork
        item: released/mail-rerouted\n\nAcknowledge:\nkubectl workitem ack mail-rerouted
        -n released --due 2027-01-02T06:52:17Z --for 24h\n\nSnooze:\nkubectl workitem
        snooze mail-rerouted -n released --due 2027-01-02T06:52:17Z --for 2h\n\nMark
        as done:\nkubectl workitem complete mail-rerouted -n released --due 2027-01-02T06:52:17Z\n","html":"<!doctype
        html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\"
        content=\"width=device-width\">\n<meta name=\"color-scheme\" content=\"light
        dark\">\n<title>Work item</title>\n</head>\n<body style=\"margin:0\">\n<div
        role=\"main\" style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c62828\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do mail-rerouted</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Saturday, 2 January 2027, 06:52 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Assignee</th><td
        dir=\"auto\" style=\"padding:2px 0\">carol</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/mail-rerouted</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack mail-rerouted -n released --due 2027-01-02T06:52:17Z --for 24h</pre>\n<p
        style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze mail-rerouted -n released --due 2027-01-02T06:52:17Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete mail-rerouted -n released --due 2027-01-02T06:52:17Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do mail-rerouted'
      format: Email
    payloadDigest: sha256:12a3a3f70973dbc25527d6a6fed6690869ea791e524f0fe0451590b92214c01b
    providerName: mail
    transition: Overdue
    transitionTime: "2027-01-02T06:53:16Z"
    workItemRef:
      name: mail-rerouted
      uid: 577bcde3-6556-48b5-ba8f-0aed29e97118
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:17Z"
      message: the mail server replied 250 2.0.0 queued as 4711
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:17Z"
    firstAttemptTime: "2027-01-02T06:53:16Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:16Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      message: 'carol@example.com, the recipient for assignee "carol", was rejected,
        so the default recipient is notified instead. Check spec.recipients of the
        provider mail and the receiver''s settings: the mail server did not accept
        any recipient (spec.email.to, spec.recipients or the assignee): 550 5.1.1
        no such user'
      number: 1
      outcome: Rejected
      reason: RecipientRefused
      recipient: carol@example.com
      startTime: "2027-01-02T06:53:16Z"
    - finishTime: "2027-01-02T06:53:17Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 2
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:17Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:17Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 2
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:17Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: <work-item.577bcde3-6556-48b5-ba8f-0aed29e97118.status.Overdue.1.mail@example.com>
    retryStartTime: "2027-01-02T06:53:16Z"
    sentTime: "2027-01-02T06:53:17Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:17Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 353b7ac7-75bc-4850-9e94-cf31970ff632
    name: mail-rerouting-overdue-1-a93d38c3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: mail-rerouting
      uid: 353b7ac7-75bc-4850-9e94-cf31970ff632
    uid: 285a0834-09f2-4f37-a6e0-c38b23a3c3f7
  spec:
    idempotencyKey: work-item:353b7ac7-75bc-4850-9e94-cf31970ff632:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do mail-rerouting","text":"Overdue: Do mail-rerouting\n\nDue:
        Saturday, 2 January 2027, 06:52 UTC\nAssignee: carol\nPriority: Normal\nWork
        item: released/mail-rerouting\n\nAcknowledge:\nkubectl workitem ack mail-rerouting
        -n released --due 2027-01-02T06:52:18Z --for 24h\n\nSnooze:\nkubectl workitem
        snooze mail-rerouting -n released --due 2027-01-02T06:52:18Z --for 2h\n\nMark
        as done:\nkubectl workitem complete mail-rerouting -n released --due 2027-01-02T06:52:18Z\n","html":"<!doctype
        html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\"
        content=\"width=device-width\">\n<meta name=\"color-scheme\" content=\"light
        dark\">\n<title>Work item</title>\n</head>\n<body style=\"margin:0\">\n<div
        role=\"main\" style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c62828\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do mail-rerouting</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Saturday, 2 January 2027, 06:52 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Assignee</th><td
        dir=\"auto\" style=\"padding:2px 0\">carol</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/mail-rerouting</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack mail-rerouting -n released --due 2027-01-02T06:52:18Z --for 24h</pre>\n<p
        style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze mail-rerouting -n released --due 2027-01-02T06:52:18Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete mail-rerouting -n released --due 2027-01-02T06:52:18Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do mail-rerouting'
      format: Email
    payloadDigest: sha256:6fdd2f53571cf3821dae756c651315a09328393ea558256d4c347fcd991c0b8b
    providerName: mail
    transition: Overdue
    transitionTime: "2027-01-02T06:53:17Z"
    workItemRef:
      name: mail-rerouting
      uid: 353b7ac7-75bc-4850-9e94-cf31970ff632
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:17Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:17Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:18Z"
    firstAttemptTime: "2027-01-02T06:53:17Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:17Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      message: 'carol@example.com, the recipient for assignee "carol", was rejected,
        so the default recipient is notified instead. Check spec.recipients of the
        provider mail and the receiver''s settings: the mail server did not accept
        any recipient (spec.email.to, spec.recipients or the assignee): 550 5.1.1
        no such user'
      number: 1
      outcome: Rejected
      reason: RecipientRefused
      recipient: carol@example.com
      startTime: "2027-01-02T06:53:17Z"
    - finishTime: "2027-01-02T06:53:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      message: 'the mail server did not accept any recipient (spec.email.to, spec.recipients
        or the assignee): 450 4.2.1 try again later'
      number: 2
      outcome: Rejected
      reason: Unavailable
      startTime: "2027-01-02T06:53:18Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      message: 'the mail server did not accept any recipient (spec.email.to, spec.recipients
        or the assignee): 450 4.2.1 try again later'
      number: 2
      outcome: Rejected
      reason: Unavailable
      startTime: "2027-01-02T06:53:18Z"
    nextAttemptTime: "2027-01-02T06:53:20Z"
    observedCorrectionTime: "2027-01-02T06:52:00Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-02T06:53:17Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:24Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: cf3fa1c6-956f-43b7-830b-006a3a3f0d61
    name: marked-overdue-1-74ca309e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: marked
      uid: cf3fa1c6-956f-43b7-830b-006a3a3f0d61
    uid: 874a84ca-6b16-4ae0-964d-f7dca2c382dd
  spec:
    idempotencyKey: work-item:cf3fa1c6-956f-43b7-830b-006a3a3f0d61:status:Overdue:1:rejecting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:cf3fa1c6-956f-43b7-830b-006a3a3f0d61:status:Overdue:1:rejecting","source":"/namespaces/released/workitems/marked","type":"dev.workitem.overdue.v1","subject":"marked","time":"2027-01-02T06:54:24Z","datacontenttype":"application/json","data":{"namespace":"released","name":"marked","uid":"cf3fa1c6-956f-43b7-830b-006a3a3f0d61","title":"Do
        marked","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:25Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do marked","shortID":"74ca309e3f32cee5f461175a"}}'
      format: Webhook
    payloadDigest: sha256:9132676ae5e9457d7ca52bcc481ad6fed39505fa0d0f0db920b58ce42819eb5b
    providerName: rejecting
    transition: Overdue
    transitionTime: "2027-01-02T06:54:24Z"
    workItemRef:
      name: marked
      uid: cf3fa1c6-956f-43b7-830b-006a3a3f0d61
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:29Z"
      message: 'by ada: They were called.'
      observedGeneration: 1
      reason: MarkedSent
      status: "True"
      type: Delivered
    decision:
      action: MarkSent
      by: ada
      reason: They were called.
      time: "2027-01-02T06:54:29Z"
    finishedTime: "2027-01-02T06:54:29Z"
    firstAttemptTime: "2027-01-02T06:54:24Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:54:24Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-02T06:54:24Z"
    lastAttempt:
      finishTime: "2027-01-02T06:54:24Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-02T06:54:24Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:54:24Z"
    sentTime: "2027-01-02T06:54:29Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:01Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 77f959c1-56f6-4ace-bb5a-de827da54f45
    name: missed-20270102t0652-overdue-1-39a02eb1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: missed-20270102t0652
      uid: 77f959c1-56f6-4ace-bb5a-de827da54f45
    uid: e9ce974d-4715-4d4c-9227-4a5329489f8b
  spec:
    idempotencyKey: work-item:77f959c1-56f6-4ace-bb5a-de827da54f45:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:77f959c1-56f6-4ace-bb5a-de827da54f45:status:Overdue:1:plain","source":"/namespaces/released/workitems/missed-20270102t0652","type":"dev.workitem.overdue.v1","subject":"missed-20270102t0652","time":"2027-01-02T06:52:01Z","datacontenttype":"application/json","data":{"namespace":"released","name":"missed-20270102t0652","uid":"77f959c1-56f6-4ace-bb5a-de827da54f45","title":"Review
        access","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:52:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Review access","shortID":"39a02eb17729f25077166025"}}'
      format: Webhook
    payloadDigest: sha256:81ffcdb285929bc999ccddf6032a3343940e739ac6094d85cf2fac83e042d59c
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:01Z"
    workItemRef:
      name: missed-20270102t0652
      uid: 77f959c1-56f6-4ace-bb5a-de827da54f45
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:01Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:01Z"
    firstAttemptTime: "2027-01-02T06:52:01Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:01Z"
      holder: vm_41473109-b941-4d93-9132-a165a3e3f232
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:01Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:01Z"
      holder: vm_41473109-b941-4d93-9132-a165a3e3f232
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:01Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:01Z"
    sentTime: "2027-01-02T06:52:01Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:01Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4d8d717a-1d69-4fc4-996c-c6e7fa10a81d
    name: moved-while-finished-overdue-1-56a5ff31
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: moved-while-finished
      uid: 4d8d717a-1d69-4fc4-996c-c6e7fa10a81d
    uid: 16aa1c1f-74ae-476f-977c-0c747690a87e
  spec:
    idempotencyKey: work-item:4d8d717a-1d69-4fc4-996c-c6e7fa10a81d:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:4d8d717a-1d69-4fc4-996c-c6e7fa10a81d:status:Overdue:1:plain","source":"/namespaces/released/workitems/moved-while-finished","type":"dev.workitem.overdue.v1","subject":"moved-while-finished","time":"2027-01-02T06:53:01Z","datacontenttype":"application/json","data":{"namespace":"released","name":"moved-while-finished","uid":"4d8d717a-1d69-4fc4-996c-c6e7fa10a81d","title":"Do
        moved-while-finished","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:52:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do moved-while-finished","shortID":"56a5ff31c4eaa88200edfddc"}}'
      format: Webhook
    payloadDigest: sha256:e7cfe12de61eee2bb02491cc5c1119ad9cdd74996a65511be2e7be06dbc6596c
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:53:01Z"
    workItemRef:
      name: moved-while-finished
      uid: 4d8d717a-1d69-4fc4-996c-c6e7fa10a81d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:01Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:01Z"
    firstAttemptTime: "2027-01-02T06:53:01Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:01Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:01Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:01Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:01Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:01Z"
    sentTime: "2027-01-02T06:53:01Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:01Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d0ce4596-d0d0-431a-9327-ab772be164f6
    name: moved-while-snoozed-overdue-1-1e80d50c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: moved-while-snoozed
      uid: d0ce4596-d0d0-431a-9327-ab772be164f6
    uid: 03c0f0fd-e7ff-4fba-a839-4816111ebeba
  spec:
    idempotencyKey: work-item:d0ce4596-d0d0-431a-9327-ab772be164f6:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d0ce4596-d0d0-431a-9327-ab772be164f6:status:Overdue:1:plain","source":"/namespaces/released/workitems/moved-while-snoozed","type":"dev.workitem.overdue.v1","subject":"moved-while-snoozed","time":"2027-01-02T06:53:01Z","datacontenttype":"application/json","data":{"namespace":"released","name":"moved-while-snoozed","uid":"d0ce4596-d0d0-431a-9327-ab772be164f6","title":"Do
        moved-while-snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:52:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do moved-while-snoozed","shortID":"1e80d50cf011417ad8d75423"}}'
      format: Webhook
    payloadDigest: sha256:ba87d13cc173d687366986b349172c1156ad1634f6d5e1c77fbc9a980a90077c
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:53:01Z"
    workItemRef:
      name: moved-while-snoozed
      uid: d0ce4596-d0d0-431a-9327-ab772be164f6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:01Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:01Z"
    firstAttemptTime: "2027-01-02T06:53:01Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:01Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:01Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:01Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:01Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:01Z"
    sentTime: "2027-01-02T06:53:01Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3a9d562d-4a09-4bd5-9c07-57bcdc96fdde
    name: overdue-overdue-1-bc94a1bc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: overdue
      uid: 3a9d562d-4a09-4bd5-9c07-57bcdc96fdde
    uid: 6d7988a5-a79f-499b-a215-a22e4c212fdb
  spec:
    idempotencyKey: work-item:3a9d562d-4a09-4bd5-9c07-57bcdc96fdde:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:3a9d562d-4a09-4bd5-9c07-57bcdc96fdde:status:Overdue:1:plain","source":"/namespaces/released/workitems/overdue","type":"dev.workitem.overdue.v1","subject":"overdue","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"overdue","uid":"3a9d562d-4a09-4bd5-9c07-57bcdc96fdde","title":"Do
        overdue","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do overdue","shortID":"bc94a1bcf470183fed061dc5"}}'
      format: Webhook
    payloadDigest: sha256:fe34a734a7a7a77e1711f314a78a7c27278b235fd62c731e1e341b24d2ba68f7
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: overdue
      uid: 3a9d562d-4a09-4bd5-9c07-57bcdc96fdde
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:18Z"
    firstAttemptTime: "2027-01-02T06:52:18Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:18Z"
    sentTime: "2027-01-02T06:52:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3a9d562d-4a09-4bd5-9c07-57bcdc96fdde
    name: overdue-overdue-1-dfbdda3b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: overdue
      uid: 3a9d562d-4a09-4bd5-9c07-57bcdc96fdde
    uid: a73de86c-ad7b-476e-af1e-ce5b8a417f75
  spec:
    idempotencyKey: work-item:3a9d562d-4a09-4bd5-9c07-57bcdc96fdde:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:3a9d562d-4a09-4bd5-9c07-57bcdc96fdde:status:Overdue:1:accepting","source":"/namespaces/released/workitems/overdue","type":"dev.workitem.overdue.v1","subject":"overdue","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"overdue","uid":"3a9d562d-4a09-4bd5-9c07-57bcdc96fdde","title":"Do
        overdue","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do overdue","shortID":"dfbdda3b72c74223d5983061"}}'
      format: Webhook
    payloadDigest: sha256:c7c0fe4426316bc048c4c01db2f87301580f255de8e18ec84d39aab98f228f6b
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: overdue
      uid: 3a9d562d-4a09-4bd5-9c07-57bcdc96fdde
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:18Z"
    firstAttemptTime: "2027-01-02T06:52:18Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-02T06:52:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:18Z"
    sentTime: "2027-01-02T06:52:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7347d0fb-2380-4059-b87d-6466930fc0c5
    name: plugin-ack-expired-overdue-1-db2a5ea7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-ack-expired
      uid: 7347d0fb-2380-4059-b87d-6466930fc0c5
    uid: 36e02d5e-4001-4cf0-932c-d9a0e17c75c5
  spec:
    idempotencyKey: work-item:7347d0fb-2380-4059-b87d-6466930fc0c5:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:7347d0fb-2380-4059-b87d-6466930fc0c5:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-ack-expired","type":"dev.workitem.overdue.v1","subject":"plugin-ack-expired","time":"2027-01-02T06:52:22Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-ack-expired","uid":"7347d0fb-2380-4059-b87d-6466930fc0c5","title":"Do
        plugin-ack-expired","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:23Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-ack-expired","shortID":"db2a5ea7ac1ef6e7b7ae2092"}}'
      format: Webhook
    payloadDigest: sha256:a6e5b920ed9284c952ec8210c399d2f3d6478ad0f1d7157a418ada2fbc3fb58d
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:22Z"
    workItemRef:
      name: plugin-ack-expired
      uid: 7347d0fb-2380-4059-b87d-6466930fc0c5
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:22Z"
    firstAttemptTime: "2027-01-02T06:52:22Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:22Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:22Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:22Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:22Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:22Z"
    sentTime: "2027-01-02T06:52:22Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:28Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7347d0fb-2380-4059-b87d-6466930fc0c5
    name: plugin-ack-expired-repeated-1-1-0e60150b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-ack-expired
      uid: 7347d0fb-2380-4059-b87d-6466930fc0c5
    uid: 7abb24a9-2012-4fa1-ab2a-a28502634931
  spec:
    idempotencyKey: work-item:7347d0fb-2380-4059-b87d-6466930fc0c5:status:Repeated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:7347d0fb-2380-4059-b87d-6466930fc0c5:status:Repeated-1:1:plain","source":"/namespaces/released/workitems/plugin-ack-expired","type":"dev.workitem.repeated.v1","subject":"plugin-ack-expired","time":"2027-01-02T06:52:28Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-ack-expired","uid":"7347d0fb-2380-4059-b87d-6466930fc0c5","title":"Do
        plugin-ack-expired","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:23Z","transition":"Repeated","occurrence":1,"escalationLevel":0,"headline":"Acknowledgement
        ended, overdue: Do plugin-ack-expired","cause":"AcknowledgementEnded","shortID":"0e60150b3863f7464fbc5bb8"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:4a810f4392222d7889b5741155a38865b9ab59399eb23888b4eeb2b0f089bf9e
    providerName: plain
    transition: Repeated
    transitionTime: "2027-01-02T06:52:28Z"
    workItemRef:
      name: plugin-ack-expired
      uid: 7347d0fb-2380-4059-b87d-6466930fc0c5
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:28Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:28Z"
    firstAttemptTime: "2027-01-02T06:52:28Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:28Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:28Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:28Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:28Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:28Z"
    sentTime: "2027-01-02T06:52:28Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:24Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 773ff63f-299f-4864-a600-719d66a1eeef
    name: plugin-acknowledged-overdue-1-c5703cae
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-acknowledged
      uid: 773ff63f-299f-4864-a600-719d66a1eeef
    uid: e28825e5-f484-45ce-8f8a-2b4beaeeeb14
  spec:
    idempotencyKey: work-item:773ff63f-299f-4864-a600-719d66a1eeef:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:773ff63f-299f-4864-a600-719d66a1eeef:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-acknowledged","type":"dev.workitem.overdue.v1","subject":"plugin-acknowledged","time":"2027-01-02T06:52:24Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-acknowledged","uid":"773ff63f-299f-4864-a600-719d66a1eeef","title":"Do
        plugin-acknowledged","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:25Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-acknowledged","shortID":"c5703cae99f030ea47b82664"}}'
      format: Webhook
    payloadDigest: sha256:29c2c4b9f58a336add1188607a508583e9abcf22dd8632cd7a9560918d4771fa
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:24Z"
    workItemRef:
      name: plugin-acknowledged
      uid: 773ff63f-299f-4864-a600-719d66a1eeef
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:24Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:24Z"
    firstAttemptTime: "2027-01-02T06:52:24Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:24Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:24Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:24Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:24Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:24Z"
    sentTime: "2027-01-02T06:52:24Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:24Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f897e2df-8596-4e1e-9159-465fa6c0d3ea
    name: plugin-cancelled-overdue-1-c6754f75
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-cancelled
      uid: f897e2df-8596-4e1e-9159-465fa6c0d3ea
    uid: 1e7993d9-704d-4599-9ae5-7f55eaca0404
  spec:
    idempotencyKey: work-item:f897e2df-8596-4e1e-9159-465fa6c0d3ea:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f897e2df-8596-4e1e-9159-465fa6c0d3ea:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-cancelled","type":"dev.workitem.overdue.v1","subject":"plugin-cancelled","time":"2027-01-02T06:52:24Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-cancelled","uid":"f897e2df-8596-4e1e-9159-465fa6c0d3ea","title":"Do
        plugin-cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:25Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-cancelled","shortID":"c6754f75a5d15c13cb2a0b07"}}'
      format: Webhook
    payloadDigest: sha256:98dacce53133c8d76fdec2a3e89e59b66650b23efb5da08d05018e7402b578cb
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:24Z"
    workItemRef:
      name: plugin-cancelled
      uid: f897e2df-8596-4e1e-9159-465fa6c0d3ea
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:24Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:24Z"
    firstAttemptTime: "2027-01-02T06:52:24Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:24Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:24Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:24Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:24Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:24Z"
    sentTime: "2027-01-02T06:52:24Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:23Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 695d887d-15e3-4fca-872d-1c5ccd1ad2a9
    name: plugin-completed-overdue-1-6cf931e5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-completed
      uid: 695d887d-15e3-4fca-872d-1c5ccd1ad2a9
    uid: 57ad20e8-7d35-4aff-87af-f65ea7848c76
  spec:
    idempotencyKey: work-item:695d887d-15e3-4fca-872d-1c5ccd1ad2a9:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:695d887d-15e3-4fca-872d-1c5ccd1ad2a9:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-completed","type":"dev.workitem.overdue.v1","subject":"plugin-completed","time":"2027-01-02T06:52:23Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-completed","uid":"695d887d-15e3-4fca-872d-1c5ccd1ad2a9","title":"Do
        plugin-completed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:24Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-completed","shortID":"6cf931e5bc6e62a3825eb3da"}}'
      format: Webhook
    payloadDigest: sha256:ac0a6d85c81d53fab4a5f82965e6c810f33cfa886282055312bb38e77e9a24b6
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:23Z"
    workItemRef:
      name: plugin-completed
      uid: 695d887d-15e3-4fca-872d-1c5ccd1ad2a9
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:23Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:23Z"
    firstAttemptTime: "2027-01-02T06:52:23Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:23Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:23Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:23Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:23Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:23Z"
    sentTime: "2027-01-02T06:52:23Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:23Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2e4823f5-027d-4eef-a2a8-1277d048479b
    name: plugin-snoozed-overdue-1-237fbb51
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-snoozed
      uid: 2e4823f5-027d-4eef-a2a8-1277d048479b
    uid: 9fb6361c-acb7-4a9b-9eac-3e78000faa7d
  spec:
    idempotencyKey: work-item:2e4823f5-027d-4eef-a2a8-1277d048479b:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:2e4823f5-027d-4eef-a2a8-1277d048479b:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-snoozed","type":"dev.workitem.overdue.v1","subject":"plugin-snoozed","time":"2027-01-02T06:52:23Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-snoozed","uid":"2e4823f5-027d-4eef-a2a8-1277d048479b","title":"Do
        plugin-snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:24Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-snoozed","shortID":"237fbb51e446678e6e1b8222"}}'
      format: Webhook
    payloadDigest: sha256:f273cbe323d471f91938f9d7e352a6f99cf15ac8cdbf0ade13ceb18c96f36b3f
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:23Z"
    workItemRef:
      name: plugin-snoozed
      uid: 2e4823f5-027d-4eef-a2a8-1277d048479b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:23Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:23Z"
    firstAttemptTime: "2027-01-02T06:52:23Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:23Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:23Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:23Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:23Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:23Z"
    sentTime: "2027-01-02T06:52:23Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7e7520c3-2dc7-4a00-833c-37e5e233754f
    name: reminded-reminder-604800-1799045543-1-535cdbe5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reminded
      uid: 7e7520c3-2dc7-4a00-833c-37e5e233754f
    uid: 8f533783-73b2-4da5-9ff7-5444ded50c2c
  spec:
    idempotencyKey: work-item:7e7520c3-2dc7-4a00-833c-37e5e233754f:status:Reminder-604800-1799045543:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:7e7520c3-2dc7-4a00-833c-37e5e233754f:status:Reminder-604800-1799045543:1:plain","source":"/namespaces/released/workitems/reminded","type":"dev.workitem.reminder.v1","subject":"reminded","time":"2027-01-02T06:52:22Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reminded","uid":"7e7520c3-2dc7-4a00-833c-37e5e233754f","title":"Do
        reminded","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-04T06:52:23Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        4 January 2027, 06:52 UTC: Do reminded","shortID":"535cdbe5bb650678ba35e868"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:db68411f91e1a2f4499fa88a10f2a5b64558776c9b426b62b512d7c13dbb7313
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-02T06:52:22Z"
    workItemRef:
      name: reminded
      uid: 7e7520c3-2dc7-4a00-833c-37e5e233754f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:22Z"
    firstAttemptTime: "2027-01-02T06:52:22Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:22Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:22Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:22Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:22Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:22Z"
    sentTime: "2027-01-02T06:52:22Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:38Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ca7db19c-e821-4459-bdaa-d3133bb6e861
    name: renewed-by-interval-overdue-1-26c1a18e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-by-interval
      uid: ca7db19c-e821-4459-bdaa-d3133bb6e861
    uid: d0bb2440-ce02-40e9-91c1-0f72942f04e5
  spec:
    idempotencyKey: work-item:ca7db19c-e821-4459-bdaa-d3133bb6e861:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ca7db19c-e821-4459-bdaa-d3133bb6e861:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-by-interval","type":"dev.workitem.overdue.v1","subject":"renewed-by-interval","time":"2027-01-02T06:52:38Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-by-interval","uid":"ca7db19c-e821-4459-bdaa-d3133bb6e861","title":"Do
        renewed-by-interval","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-30T06:52:39Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-by-interval","shortID":"26c1a18ea8795b5e10c89fe7"}}'
      format: Webhook
    payloadDigest: sha256:5bdc32b2b785984c8b04478969f88e508db19f862b43d132281e690afa1b9211
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:38Z"
    workItemRef:
      name: renewed-by-interval
      uid: ca7db19c-e821-4459-bdaa-d3133bb6e861
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:38Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:38Z"
    firstAttemptTime: "2027-01-02T06:52:38Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:38Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:38Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:38Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:38Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:38Z"
    sentTime: "2027-01-02T06:52:38Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:40Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 52213332-1927-4dbd-b2d4-6abe523d6ef5
    name: renewed-misleading-overdue-1-0f58ab6d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-misleading
      uid: 52213332-1927-4dbd-b2d4-6abe523d6ef5
    uid: 2885c2ac-a2c6-4436-b083-7815291daf93
  spec:
    idempotencyKey: work-item:52213332-1927-4dbd-b2d4-6abe523d6ef5:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:52213332-1927-4dbd-b2d4-6abe523d6ef5:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-misleading","type":"dev.workitem.overdue.v1","subject":"renewed-misleading","time":"2027-01-02T06:52:40Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-misleading","uid":"52213332-1927-4dbd-b2d4-6abe523d6ef5","title":"Do
        renewed-misleading","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-30T06:52:41Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-misleading","shortID":"0f58ab6dc730945208db5ffe"}}'
      format: Webhook
    payloadDigest: sha256:463a365146d9f23967237269404319bf58ac8945337c19b7f19313aa24dcbbad
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:40Z"
    workItemRef:
      name: renewed-misleading
      uid: 52213332-1927-4dbd-b2d4-6abe523d6ef5
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:40Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:40Z"
    firstAttemptTime: "2027-01-02T06:52:40Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:40Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:40Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:40Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:40Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:40Z"
    sentTime: "2027-01-02T06:52:40Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ddf92cae-493f-4ea0-9cf6-8b5c7f663f8a
    name: renewed-overdue-1-aafa3bdd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed
      uid: ddf92cae-493f-4ea0-9cf6-8b5c7f663f8a
    uid: 52133c25-2bc0-4cd1-baf1-15da4fc26929
  spec:
    idempotencyKey: work-item:ddf92cae-493f-4ea0-9cf6-8b5c7f663f8a:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ddf92cae-493f-4ea0-9cf6-8b5c7f663f8a:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed","type":"dev.workitem.overdue.v1","subject":"renewed","time":"2027-01-02T06:52:39Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed","uid":"ddf92cae-493f-4ea0-9cf6-8b5c7f663f8a","title":"Do
        renewed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-30T06:52:40Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed","shortID":"aafa3bdd1038f95ec7b46526"}}'
      format: Webhook
    payloadDigest: sha256:04ee6b930710473363df7f181ada765a52385cc5f2ec1ba1f7fce15d1dc1e20d
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:39Z"
    workItemRef:
      name: renewed
      uid: ddf92cae-493f-4ea0-9cf6-8b5c7f663f8a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:39Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:39Z"
    firstAttemptTime: "2027-01-02T06:52:39Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:39Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:39Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:39Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:39Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:39Z"
    sentTime: "2027-01-02T06:52:39Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: fad4aaa5-ba39-4741-a62b-ede26c4bf253
    name: renewed-overridden-overdue-1-5c5b57eb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-overridden
      uid: fad4aaa5-ba39-4741-a62b-ede26c4bf253
    uid: a0103acd-99e4-45cc-9283-ed1eb418c2ed
  spec:
    idempotencyKey: work-item:fad4aaa5-ba39-4741-a62b-ede26c4bf253:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:fad4aaa5-ba39-4741-a62b-ede26c4bf253:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-overridden","type":"dev.workitem.overdue.v1","subject":"renewed-overridden","time":"2027-01-02T06:52:39Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-overridden","uid":"fad4aaa5-ba39-4741-a62b-ede26c4bf253","title":"Do
        renewed-overridden","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-30T06:52:40Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-overridden","shortID":"5c5b57ebe9862a83e39e407d"}}'
      format: Webhook
    payloadDigest: sha256:0ec3ec8dc7dc6af4174a8506c73851459c8c5639ab1133c813e436022a9c2a01
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:39Z"
    workItemRef:
      name: renewed-overridden
      uid: fad4aaa5-ba39-4741-a62b-ede26c4bf253
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:39Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:39Z"
    firstAttemptTime: "2027-01-02T06:52:39Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:39Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:39Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:39Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:39Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:39Z"
    sentTime: "2027-01-02T06:52:39Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:40Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: eba9e2b1-d9d4-4a84-a828-c58c60e04007
    name: renewed-overridden-overdue-overdue-1-fcb2fece
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-overridden-overdue
      uid: eba9e2b1-d9d4-4a84-a828-c58c60e04007
    uid: f6a82e8b-c809-4f0b-9e57-0cf365b43fdd
  spec:
    idempotencyKey: work-item:eba9e2b1-d9d4-4a84-a828-c58c60e04007:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:eba9e2b1-d9d4-4a84-a828-c58c60e04007:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-overridden-overdue","type":"dev.workitem.overdue.v1","subject":"renewed-overridden-overdue","time":"2027-01-02T06:52:40Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-overridden-overdue","uid":"eba9e2b1-d9d4-4a84-a828-c58c60e04007","title":"Do
        renewed-overridden-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-30T06:52:41Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-overridden-overdue","shortID":"fcb2feceb85d856b7b3a9974"}}'
      format: Webhook
    payloadDigest: sha256:a40ee216ae5e4ef10466a71315e73d04cb506007ad51ce43199983022c4b4460
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:40Z"
    workItemRef:
      name: renewed-overridden-overdue
      uid: eba9e2b1-d9d4-4a84-a828-c58c60e04007
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:40Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:40Z"
    firstAttemptTime: "2027-01-02T06:52:40Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:40Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:40Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:40Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:40Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:40Z"
    sentTime: "2027-01-02T06:52:40Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:41Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: eba9e2b1-d9d4-4a84-a828-c58c60e04007
    name: renewed-overridden-overdue-overdue-2-1c9ec0a4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-overridden-overdue
      uid: eba9e2b1-d9d4-4a84-a828-c58c60e04007
    uid: dc2280be-a6ab-43bb-a56d-2c18915d967b
  spec:
    idempotencyKey: work-item:eba9e2b1-d9d4-4a84-a828-c58c60e04007:status:Overdue:2:plain
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:eba9e2b1-d9d4-4a84-a828-c58c60e04007:status:Overdue:2:plain","source":"/namespaces/released/workitems/renewed-overridden-overdue","type":"dev.workitem.overdue.v1","subject":"renewed-overridden-overdue","time":"2027-01-02T06:52:41Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-overridden-overdue","uid":"eba9e2b1-d9d4-4a84-a828-c58c60e04007","title":"Do
        renewed-overridden-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-30T07:52:41Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-overridden-overdue","shortID":"1c9ec0a437102e86a2182161"}}'
      format: Webhook
    payloadDigest: sha256:5b5d4283f870826e3695ea9b91dfd6017cca4ee0aad17ca56609d5d77646e0d2
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:41Z"
    workItemRef:
      name: renewed-overridden-overdue
      uid: eba9e2b1-d9d4-4a84-a828-c58c60e04007
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:41Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:41Z"
    firstAttemptTime: "2027-01-02T06:52:41Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:41Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:41Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:41Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:41Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:41Z"
    sentTime: "2027-01-02T06:52:41Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4c438453-94ac-49e1-80d6-9162707b2760
    name: reopened-overdue-1-339d4b46
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reopened
      uid: 4c438453-94ac-49e1-80d6-9162707b2760
    uid: 0f788683-2389-4b83-b7f3-24dd47434e8e
  spec:
    idempotencyKey: work-item:4c438453-94ac-49e1-80d6-9162707b2760:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:4c438453-94ac-49e1-80d6-9162707b2760:status:Overdue:1:plain","source":"/namespaces/released/workitems/reopened","type":"dev.workitem.overdue.v1","subject":"reopened","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reopened","uid":"4c438453-94ac-49e1-80d6-9162707b2760","title":"Do
        reopened","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do reopened","shortID":"339d4b465b15598208959502"}}'
      format: Webhook
    payloadDigest: sha256:37ababcc512574987155ae97cac6598fddaedaf430039bad12a1fffb31b24ac4
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: reopened
      uid: 4c438453-94ac-49e1-80d6-9162707b2760
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:19Z"
    firstAttemptTime: "2027-01-02T06:52:19Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:19Z"
    sentTime: "2027-01-02T06:52:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4c438453-94ac-49e1-80d6-9162707b2760
    name: reopened-overdue-1-7625db73
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reopened
      uid: 4c438453-94ac-49e1-80d6-9162707b2760
    uid: 50489190-6966-4096-9c4a-d7bd6c960f21
  spec:
    idempotencyKey: work-item:4c438453-94ac-49e1-80d6-9162707b2760:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:4c438453-94ac-49e1-80d6-9162707b2760:status:Overdue:1:accepting","source":"/namespaces/released/workitems/reopened","type":"dev.workitem.overdue.v1","subject":"reopened","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reopened","uid":"4c438453-94ac-49e1-80d6-9162707b2760","title":"Do
        reopened","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do reopened","shortID":"7625db737e72ab4a79d5628b"}}'
      format: Webhook
    payloadDigest: sha256:c801189f0d6e6b3e27f0761f4bfd04c3dba10c29059a0f80d0e291fcc2dd4489
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: reopened
      uid: 4c438453-94ac-49e1-80d6-9162707b2760
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:19Z"
    firstAttemptTime: "2027-01-02T06:52:19Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:19Z"
    sentTime: "2027-01-02T06:52:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1aa541b3-fe4d-4c6f-81be-0012f715b134
    name: repeated-overdue-1-54549ce0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: repeated
      uid: 1aa541b3-fe4d-4c6f-81be-0012f715b134
    uid: 9a643b8d-3c19-4276-944e-0bdcf2188919
  spec:
    idempotencyKey: work-item:1aa541b3-fe4d-4c6f-81be-0012f715b134:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1aa541b3-fe4d-4c6f-81be-0012f715b134:status:Overdue:1:plain","source":"/namespaces/released/workitems/repeated","type":"dev.workitem.overdue.v1","subject":"repeated","time":"2027-01-02T06:52:22Z","datacontenttype":"application/json","data":{"namespace":"released","name":"repeated","uid":"1aa541b3-fe4d-4c6f-81be-0012f715b134","title":"Do
        repeated","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T06:52:38Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"23
        hours overdue: Do repeated","shortID":"54549ce03d8701a2f7fa9abb"}}'
      format: Webhook
    payloadDigest: sha256:c367ded0e3a9e53f46b13c5c75f36662aaf7df2a83c7e8f8a49e68c6dc31bde8
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:22Z"
    workItemRef:
      name: repeated
      uid: 1aa541b3-fe4d-4c6f-81be-0012f715b134
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:22Z"
    firstAttemptTime: "2027-01-02T06:52:22Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:22Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:22Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:22Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:22Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:22Z"
    sentTime: "2027-01-02T06:52:22Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:38Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1aa541b3-fe4d-4c6f-81be-0012f715b134
    name: repeated-repeated-1-1-a5b91506
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: repeated
      uid: 1aa541b3-fe4d-4c6f-81be-0012f715b134
    uid: 7c2e7aab-aea5-4ace-9186-ffd8f0a9c498
  spec:
    idempotencyKey: work-item:1aa541b3-fe4d-4c6f-81be-0012f715b134:status:Repeated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1aa541b3-fe4d-4c6f-81be-0012f715b134:status:Repeated-1:1:plain","source":"/namespaces/released/workitems/repeated","type":"dev.workitem.repeated.v1","subject":"repeated","time":"2027-01-02T06:52:38Z","datacontenttype":"application/json","data":{"namespace":"released","name":"repeated","uid":"1aa541b3-fe4d-4c6f-81be-0012f715b134","title":"Do
        repeated","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-01T06:52:38Z","transition":"Repeated","occurrence":1,"escalationLevel":0,"headline":"Still
        open, 24 hours overdue: Do repeated","shortID":"a5b91506ee359b5ff7021a31"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:3ceee55c5afc838c11590297fd7901f036bb385c3591abc9874cc039789b4aac
    providerName: plain
    transition: Repeated
    transitionTime: "2027-01-02T06:52:38Z"
    workItemRef:
      name: repeated
      uid: 1aa541b3-fe4d-4c6f-81be-0012f715b134
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:38Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:38Z"
    firstAttemptTime: "2027-01-02T06:52:38Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:38Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:38Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:38Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:38Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:38Z"
    sentTime: "2027-01-02T06:52:38Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:41Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 66a1a003-cc15-4840-8227-b573d4b77049
    name: rescheduled-overdue-1-1b09a4bb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: rescheduled
      uid: 66a1a003-cc15-4840-8227-b573d4b77049
    uid: ed736179-4016-4ed4-ba7a-e22436652fd6
  spec:
    idempotencyKey: work-item:66a1a003-cc15-4840-8227-b573d4b77049:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:66a1a003-cc15-4840-8227-b573d4b77049:status:Overdue:1:plain","source":"/namespaces/released/workitems/rescheduled","type":"dev.workitem.overdue.v1","subject":"rescheduled","time":"2027-01-02T06:52:41Z","datacontenttype":"application/json","data":{"namespace":"released","name":"rescheduled","uid":"66a1a003-cc15-4840-8227-b573d4b77049","title":"Do
        rescheduled","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:42Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do rescheduled","shortID":"1b09a4bbed1c800efbe1e112"}}'
      format: Webhook
    payloadDigest: sha256:b4316be1bd1d577c55afa02f56a646f00ec335da5af7a12640d39391327b3667
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:41Z"
    workItemRef:
      name: rescheduled
      uid: 66a1a003-cc15-4840-8227-b573d4b77049
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:41Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:41Z"
    firstAttemptTime: "2027-01-02T06:52:41Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:41Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:41Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:41Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:41Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:41Z"
    sentTime: "2027-01-02T06:52:41Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:54Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a3f5084e-77e2-40ec-8752-f4e27af9a82d
    name: rescheduled-overdue-overdue-1-ac24f8a2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: rescheduled-overdue
      uid: a3f5084e-77e2-40ec-8752-f4e27af9a82d
    uid: 3d08268e-0bc7-40c7-8f74-632649cd9078
  spec:
    idempotencyKey: work-item:a3f5084e-77e2-40ec-8752-f4e27af9a82d:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:a3f5084e-77e2-40ec-8752-f4e27af9a82d:status:Overdue:1:plain","source":"/namespaces/released/workitems/rescheduled-overdue","type":"dev.workitem.overdue.v1","subject":"rescheduled-overdue","time":"2027-01-02T06:52:54Z","datacontenttype":"application/json","data":{"namespace":"released","name":"rescheduled-overdue","uid":"a3f5084e-77e2-40ec-8752-f4e27af9a82d","title":"Do
        rescheduled-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:52:54Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do rescheduled-overdue","shortID":"ac24f8a27ff3fdc3731ecf53"}}'
      format: Webhook
    payloadDigest: sha256:06e32a7b16a69ced6f2c2ee82bda7847f6d8af54e843164a2055c8c2819e5e8b
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:54Z"
    workItemRef:
      name: rescheduled-overdue
      uid: a3f5084e-77e2-40ec-8752-f4e27af9a82d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:54Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:54Z"
    firstAttemptTime: "2027-01-02T06:52:54Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:54Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:54Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:54Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:54Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:54Z"
    sentTime: "2027-01-02T06:52:54Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 356c332f-1e26-41ab-a51a-804eadd3b8ab
    name: rescheduled-reminded-reminder-604800-1799131963-1-bc70800c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: rescheduled-reminded
      uid: 356c332f-1e26-41ab-a51a-804eadd3b8ab
    uid: 98a500a8-15b2-4041-b2a8-13a4991f1262
  spec:
    idempotencyKey: work-item:356c332f-1e26-41ab-a51a-804eadd3b8ab:status:Reminder-604800-1799131963:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:356c332f-1e26-41ab-a51a-804eadd3b8ab:status:Reminder-604800-1799131963:1:plain","source":"/namespaces/released/workitems/rescheduled-reminded","type":"dev.workitem.reminder.v1","subject":"rescheduled-reminded","time":"2027-01-02T06:52:42Z","datacontenttype":"application/json","data":{"namespace":"released","name":"rescheduled-reminded","uid":"356c332f-1e26-41ab-a51a-804eadd3b8ab","title":"Do
        rescheduled-reminded","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T06:52:43Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        5 January 2027, 06:52 UTC: Do rescheduled-reminded","shortID":"bc70800cca28126587f633e6"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:aa149dc6deb0d9dfc004bc4acb4068b48ae0f2dc365966accc111fc97ef19240
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-02T06:52:42Z"
    workItemRef:
      name: rescheduled-reminded
      uid: 356c332f-1e26-41ab-a51a-804eadd3b8ab
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:42Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:42Z"
    firstAttemptTime: "2027-01-02T06:52:42Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:42Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:42Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:42Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:42Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:42Z"
    sentTime: "2027-01-02T06:52:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f4b0f526-398b-49e9-9ec5-b7753c35bd0a
    name: restored-held-overdue-1-1a0b3e6c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: restored-held
      uid: f4b0f526-398b-49e9-9ec5-b7753c35bd0a
    uid: 139427b5-acb5-4add-9530-398708c69c60
  spec:
    idempotencyKey: work-item:f4b0f526-398b-49e9-9ec5-b7753c35bd0a:status:Overdue:1:holding
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f4b0f526-398b-49e9-9ec5-b7753c35bd0a:status:Overdue:1:holding","source":"/namespaces/released/workitems/restored-held","type":"dev.workitem.overdue.v1","subject":"restored-held","time":"2027-01-02T06:52:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"restored-held","uid":"f4b0f526-398b-49e9-9ec5-b7753c35bd0a","title":"Do
        restored-held","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do restored-held","shortID":"1a0b3e6c37fc71ca3f9a0abc"}}'
      format: Webhook
    payloadDigest: sha256:4d1be76645b63ed18dae300db7e12a183e706ff520f72191768ae66440c963bb
    previousKey: work-item:bbd6bb03-bf46-481e-9f85-4ce9fbca2e88:status:Overdue:1:holding
    providerName: holding
    transition: Overdue
    transitionTime: "2027-01-02T06:52:03Z"
    workItemRef:
      name: restored-held
      uid: f4b0f526-398b-49e9-9ec5-b7753c35bd0a
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: the WorkItem was restored from a backup, and the provider may already
        have accepted this notification with the key work-item:bbd6bb03-bf46-481e-9f85-4ce9fbca2e88:status:Overdue:1:holding;
        to send the notification again, run `kubectl workitem -n released outbox replay
        restored-held-overdue-1-1a0b3e6c`; if it has arrived, run `kubectl workitem
        -n released outbox resolve restored-held-overdue-1-1a0b3e6c --mark sent --reason
        "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: the WorkItem was restored from a backup, and the provider may already
        have accepted this notification with the key work-item:bbd6bb03-bf46-481e-9f85-4ce9fbca2e88:status:Overdue:1:holding;
        to send the notification again, run `kubectl workitem -n released outbox replay
        restored-held-overdue-1-1a0b3e6c`; if it has arrived, run `kubectl workitem
        -n released outbox resolve restored-held-overdue-1-1a0b3e6c --mark sent --reason
        "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2027-01-02T06:52:05Z"
    observedGeneration: 1
    phase: Held
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: restored-incident-cleared-deletion-79d771129162-1-f8a158a8
    namespace: released
    uid: 14e5627f-4214-4803-bcc5-d0d6ac9f45c6
  spec:
    idempotencyKey: work-item:7308b397-4988-4b48-b678-8391e8b67457:status:Cleared-deletion-79d771129162:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:7308b397-4988-4b48-b678-8391e8b67457:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:1ad8c6342aa2cdb36265cae5907957ea468322d5bf1d82202856b84b9c792750
    providerName: pager
    transition: Cleared
    workItemRef:
      name: restored-incident
      uid: 7308b397-4988-4b48-b678-8391e8b67457
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:04Z"
      message: 'dormant: resolves the incident work-item:7308b397-4988-4b48-b678-8391e8b67457:status:Overdue:1:pager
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
    creationTimestamp: "2027-01-02T06:52:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ee26a280-3e73-40ec-a622-657182ab4bd8
    name: restored-pending-overdue-1-ca46a28a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: restored-pending
      uid: ee26a280-3e73-40ec-a622-657182ab4bd8
    uid: a67566b3-0e6a-4447-adef-34196e74830f
  spec:
    idempotencyKey: work-item:ee26a280-3e73-40ec-a622-657182ab4bd8:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ee26a280-3e73-40ec-a622-657182ab4bd8:status:Overdue:1:suspended","source":"/namespaces/released/workitems/restored-pending","type":"dev.workitem.overdue.v1","subject":"restored-pending","time":"2027-01-02T06:52:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"restored-pending","uid":"ee26a280-3e73-40ec-a622-657182ab4bd8","title":"Do
        restored-pending","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do restored-pending","shortID":"ca46a28af04f41af79b41f91"}}'
      format: Webhook
    payloadDigest: sha256:d7c7422e7c3439dbed3cc96e54f19887a5717e07b2ddf543f6fb89292b8a0d7c
    previousKey: work-item:977703f5-69ce-4d84-9abb-0457d4e62c80:status:Overdue:1:suspended
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-02T06:52:03Z"
    workItemRef:
      name: restored-pending
      uid: ee26a280-3e73-40ec-a622-657182ab4bd8
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:52:05Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:52:05Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d1495017-8ded-46bc-97c3-b484542af150
    name: snoozed-overdue-1-adf860b2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed
      uid: d1495017-8ded-46bc-97c3-b484542af150
    uid: 0cbf0020-79e3-4343-873b-f2062f6b2210
  spec:
    idempotencyKey: work-item:d1495017-8ded-46bc-97c3-b484542af150:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d1495017-8ded-46bc-97c3-b484542af150:status:Overdue:1:accepting","source":"/namespaces/released/workitems/snoozed","type":"dev.workitem.overdue.v1","subject":"snoozed","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed","uid":"d1495017-8ded-46bc-97c3-b484542af150","title":"Do
        snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed","shortID":"adf860b273f22f4357b68523"}}'
      format: Webhook
    payloadDigest: sha256:3b0d36507f186bd9b5c9bc19b95b6d2f15e8d823561e00e7a3868c015bccb4df
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: snoozed
      uid: d1495017-8ded-46bc-97c3-b484542af150
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:18Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:18Z"
    firstAttemptTime: "2027-01-02T06:52:18Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-02T06:52:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:18Z"
    sentTime: "2027-01-02T06:52:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d1495017-8ded-46bc-97c3-b484542af150
    name: snoozed-overdue-1-bf5a7d4f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed
      uid: d1495017-8ded-46bc-97c3-b484542af150
    uid: a39edb74-7510-4838-9776-68f567e69e07
  spec:
    idempotencyKey: work-item:d1495017-8ded-46bc-97c3-b484542af150:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d1495017-8ded-46bc-97c3-b484542af150:status:Overdue:1:plain","source":"/namespaces/released/workitems/snoozed","type":"dev.workitem.overdue.v1","subject":"snoozed","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed","uid":"d1495017-8ded-46bc-97c3-b484542af150","title":"Do
        snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed","shortID":"bf5a7d4f61e7628062a0117c"}}'
      format: Webhook
    payloadDigest: sha256:d1ddfc6cfaa74fe0d6ed37ecceb216305d603c0fe3220de2cf0a29d7acd25049
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: snoozed
      uid: d1495017-8ded-46bc-97c3-b484542af150
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:19Z"
    firstAttemptTime: "2027-01-02T06:52:18Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:18Z"
    sentTime: "2027-01-02T06:52:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
    name: snoozed-twice-overdue-1-679238d0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
    uid: e9640ac1-75e6-4fae-93b7-a6f7f9e5e994
  spec:
    idempotencyKey: work-item:728bf4e6-bbaf-4502-b30c-ec2cb6213cb1:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:728bf4e6-bbaf-4502-b30c-ec2cb6213cb1:status:Overdue:1:accepting","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"728bf4e6-bbaf-4502-b30c-ec2cb6213cb1","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"679238d060d4289cb82c55b0"}}'
      format: Webhook
    payloadDigest: sha256:013b810ffa534584eb5913774dc72b9107535dcc80b1c72109be3e14a3f6bfad
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: snoozed-twice
      uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:19Z"
    firstAttemptTime: "2027-01-02T06:52:18Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:18Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:18Z"
    sentTime: "2027-01-02T06:52:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
    name: snoozed-twice-overdue-1-c009d4b8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
    uid: 88711eca-889a-4d19-90ef-ee5f43322b06
  spec:
    idempotencyKey: work-item:728bf4e6-bbaf-4502-b30c-ec2cb6213cb1:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:728bf4e6-bbaf-4502-b30c-ec2cb6213cb1:status:Overdue:1:plain","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2027-01-02T06:52:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"728bf4e6-bbaf-4502-b30c-ec2cb6213cb1","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:51:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"c009d4b8919e187d8976892f"}}'
      format: Webhook
    payloadDigest: sha256:417aafefe46aca60e6afb5a42c45279ce3dc93881558f27648c4948e901c8f7c
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:18Z"
    workItemRef:
      name: snoozed-twice
      uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:19Z"
    firstAttemptTime: "2027-01-02T06:52:19Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:19Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:19Z"
    sentTime: "2027-01-02T06:52:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
    name: snoozed-twice-overdue-2-0890ab87
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
    uid: b8d7f0c5-c450-42a1-a1d2-fdd718b21c00
  spec:
    idempotencyKey: work-item:728bf4e6-bbaf-4502-b30c-ec2cb6213cb1:status:Overdue:2:plain
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:728bf4e6-bbaf-4502-b30c-ec2cb6213cb1:status:Overdue:2:plain","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2027-01-02T06:52:22Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"728bf4e6-bbaf-4502-b30c-ec2cb6213cb1","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:52:22Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"0890ab875febb769209c57dc"}}'
      format: Webhook
    payloadDigest: sha256:92aace39f4b4cc1155963aa937afd545aaf857aa36de1133e27a7355fbf4ae03
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-02T06:52:22Z"
    workItemRef:
      name: snoozed-twice
      uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:22Z"
    firstAttemptTime: "2027-01-02T06:52:22Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:52:22Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:22Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:22Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:22Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:22Z"
    sentTime: "2027-01-02T06:52:22Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:52:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
    name: snoozed-twice-overdue-2-3420c382
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
    uid: 76e3cda3-2f4c-4696-92e5-c45edde6a321
  spec:
    idempotencyKey: work-item:728bf4e6-bbaf-4502-b30c-ec2cb6213cb1:status:Overdue:2:accepting
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:728bf4e6-bbaf-4502-b30c-ec2cb6213cb1:status:Overdue:2:accepting","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2027-01-02T06:52:22Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"728bf4e6-bbaf-4502-b30c-ec2cb6213cb1","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:52:22Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"3420c382570c3e8b7ba38293"}}'
      format: Webhook
    payloadDigest: sha256:81e62072f49843f3dbeea6529fb26c2ea1923433b815a23685470ffb4c7478d8
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-02T06:52:22Z"
    workItemRef:
      name: snoozed-twice
      uid: 728bf4e6-bbaf-4502-b30c-ec2cb6213cb1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:22Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:52:22Z"
    firstAttemptTime: "2027-01-02T06:52:22Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-02T06:52:22Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:22Z"
    lastAttempt:
      finishTime: "2027-01-02T06:52:22Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:52:22Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:52:22Z"
    sentTime: "2027-01-02T06:52:22Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:23Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c2b9349d-e884-48be-8f5c-199ae6bd84ff
    name: started-completed-20270105t0800-reminder-604800-1799136000-1-d5805e66
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-completed-20270105t0800
      uid: c2b9349d-e884-48be-8f5c-199ae6bd84ff
    uid: dd28449b-7782-45df-8543-29c01f0dc237
  spec:
    idempotencyKey: work-item:c2b9349d-e884-48be-8f5c-199ae6bd84ff:status:Reminder-604800-1799136000:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c2b9349d-e884-48be-8f5c-199ae6bd84ff:status:Reminder-604800-1799136000:1:plain","source":"/namespaces/released/workitems/started-completed-20270105t0800","type":"dev.workitem.reminder.v1","subject":"started-completed-20270105t0800","time":"2027-01-02T06:53:22Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-completed-20270105t0800","uid":"c2b9349d-e884-48be-8f5c-199ae6bd84ff","title":"Review
        access","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        5 January 2027, 08:00 UTC: Review access (completed)","entry":"completed","shortID":"d5805e66567d811da08261b3"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:825bc91d12cb74b75c9c89100b4dfda5b8482699ad70dc4cd3598f04ab5b85aa
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-02T06:53:22Z"
    workItemRef:
      name: started-completed-20270105t0800
      uid: c2b9349d-e884-48be-8f5c-199ae6bd84ff
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:23Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:23Z"
    firstAttemptTime: "2027-01-02T06:53:23Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:23Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:23Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:23Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:23Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:23Z"
    sentTime: "2027-01-02T06:53:23Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:23Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d46b9fe9-1e66-4564-bf40-4acaf3196bd6
    name: started-deleted-20270105t0800-reminder-604800-1799136000-1-fac7f204
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-deleted-20270105t0800
      uid: d46b9fe9-1e66-4564-bf40-4acaf3196bd6
    uid: 07f495c6-f270-494a-af6b-c5ce22ce5c33
  spec:
    idempotencyKey: work-item:d46b9fe9-1e66-4564-bf40-4acaf3196bd6:status:Reminder-604800-1799136000:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d46b9fe9-1e66-4564-bf40-4acaf3196bd6:status:Reminder-604800-1799136000:1:plain","source":"/namespaces/released/workitems/started-deleted-20270105t0800","type":"dev.workitem.reminder.v1","subject":"started-deleted-20270105t0800","time":"2027-01-02T06:53:22Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-deleted-20270105t0800","uid":"d46b9fe9-1e66-4564-bf40-4acaf3196bd6","title":"Review
        access","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        5 January 2027, 08:00 UTC: Review access (deleted)","entry":"deleted","shortID":"fac7f2040a4d5047786dfca8"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:0b6ef8ed680b2a28122c76382d6d9c0e9aa9c415d408ac251c2b17def39b23eb
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-02T06:53:22Z"
    workItemRef:
      name: started-deleted-20270105t0800
      uid: d46b9fe9-1e66-4564-bf40-4acaf3196bd6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:23Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:23Z"
    firstAttemptTime: "2027-01-02T06:53:23Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:23Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:23Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:23Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:23Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:23Z"
    sentTime: "2027-01-02T06:53:23Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1373f090-15f9-44e8-9937-d8b161280cdc
    name: started-open-20270105t0800-reminder-604800-1799136000-1-a80a42c8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-open-20270105t0800
      uid: 1373f090-15f9-44e8-9937-d8b161280cdc
    uid: 13a51019-9966-4f15-88f9-55cea063b18c
  spec:
    idempotencyKey: work-item:1373f090-15f9-44e8-9937-d8b161280cdc:status:Reminder-604800-1799136000:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1373f090-15f9-44e8-9937-d8b161280cdc:status:Reminder-604800-1799136000:1:plain","source":"/namespaces/released/workitems/started-open-20270105t0800","type":"dev.workitem.reminder.v1","subject":"started-open-20270105t0800","time":"2027-01-02T06:53:22Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-open-20270105t0800","uid":"1373f090-15f9-44e8-9937-d8b161280cdc","title":"Review
        access","description":"","assignee":"ada","priority":"Normal","dueTime":"2027-01-05T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        5 January 2027, 08:00 UTC: Review access (open)","entry":"open","shortID":"a80a42c821cb731e3e85c090"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:eae99ba7fa8b0cfa2d0d2f1593cb22a667b9076b75d68e31f5396ab09354328f
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-02T06:53:22Z"
    workItemRef:
      name: started-open-20270105t0800
      uid: 1373f090-15f9-44e8-9937-d8b161280cdc
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:23Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:23Z"
    firstAttemptTime: "2027-01-02T06:53:22Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:23Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:22Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:23Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:22Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-02T06:53:22Z"
    sentTime: "2027-01-02T06:53:23Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
    name: tracked-acknowledged-acknowledged-1-1-6d6d6a82
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
    uid: a4ff4663-679c-4c7d-b053-72888cf55898
  spec:
    idempotencyKey: work-item:fd7ffaf0-41dc-4db1-b2d4-8be4f657491d:status:Acknowledged-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Acknowledged by admin: tracked-acknowledged","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledged
        by admin: tracked-acknowledged","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1798872723,"format":"{date_long}, {time}","fallback":"Saturday,
        2 January 2027, 06:52 UTC"},{"type":"text","text":"\nWork item: released/tracked-acknowledged"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-acknowledged -n released --due 2027-01-02T06:52:03Z
        --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-acknowledged -n released --due 2027-01-02T06:52:03Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796130000.000002/#ops@1796130000.000002
    payloadDigest: sha256:1b9f9e053b81e28de0d989c590ba983b358e74faa58fbc845b715f3c687a91f3
    providerName: editing
    transition: Acknowledged
    transitionTime: "2027-01-02T06:53:07Z"
    workItemRef:
      name: tracked-acknowledged
      uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:07Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:07Z"
    firstAttemptTime: "2027-01-02T06:53:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:07Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:07Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:07Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:07Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796130000.000002/#ops@1796130000.000002
    retryStartTime: "2027-01-02T06:53:07Z"
    sentTime: "2027-01-02T06:53:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
    name: tracked-acknowledged-acknowledged-1-1-c5e1f4d3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
    uid: 60c153d2-9177-4a77-ae1b-5bdb9a217e08
  spec:
    idempotencyKey: work-item:fd7ffaf0-41dc-4db1-b2d4-8be4f657491d:status:Acknowledged-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Acknowledged by admin: tracked-acknowledged"}'
      contentType: application/json
      format: Ticket
      replyTo: 2@b24d87fe
    payloadDigest: sha256:c3d9fa807542fa23ba9a10a5ebffaca51c05c850f76ff081a9d6b7d68f81b5a5
    providerName: tickets
    transition: Acknowledged
    transitionTime: "2027-01-02T06:53:07Z"
    workItemRef:
      name: tracked-acknowledged
      uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:07Z"
      message: the receiver returned HTTP 200 and updated the ticket 2 without a comment
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:07Z"
    firstAttemptTime: "2027-01-02T06:53:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:07Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 2 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:07Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:07Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 2 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:07Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: 2@b24d87fe
    retryStartTime: "2027-01-02T06:53:07Z"
    sentTime: "2027-01-02T06:53:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
    name: tracked-acknowledged-overdue-1-40e361f3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
    uid: cbf15790-3e99-402a-8ae4-ca31277c3092
  spec:
    idempotencyKey: work-item:fd7ffaf0-41dc-4db1-b2d4-8be4f657491d:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-acknowledged","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-acknowledged","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1798872723,"format":"{date_long}, {time}","fallback":"Saturday,
        2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority: Normal\nWork
        item: released/tracked-acknowledged"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-acknowledged -n released --due 2027-01-02T06:52:03Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-acknowledged -n released --due 2027-01-02T06:52:03Z
        --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-acknowledged -n released --due 2027-01-02T06:52:03Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-acknowledged'
      format: Slack
    payloadDigest: sha256:9d49b2b38fa67033a4e4c35f8cf13ce33b5d6dbeecbfc2398311dac86768ea20
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-02T06:53:02Z"
    workItemRef:
      name: tracked-acknowledged
      uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:03Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:03Z"
    firstAttemptTime: "2027-01-02T06:53:03Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:03Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:03Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:03Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:03Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796130000.000002/#ops@1796130000.000002
    retryStartTime: "2027-01-02T06:53:03Z"
    sentTime: "2027-01-02T06:53:03Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
    name: tracked-acknowledged-overdue-1-7b72a155
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
    uid: 3e547e8b-d628-4e60-835d-c0aeedb459a0
  spec:
    idempotencyKey: work-item:fd7ffaf0-41dc-4db1-b2d4-8be4f657491d:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-acknowledged"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:300512fac4e158029a728cbb3f678527e5720beb1cfc64edbcbb5c368c74aa6f
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-02T06:53:02Z"
    workItemRef:
      name: tracked-acknowledged
      uid: fd7ffaf0-41dc-4db1-b2d4-8be4f657491d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:02Z"
      message: the receiver returned HTTP 201 and created the ticket 2
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:02Z"
    firstAttemptTime: "2027-01-02T06:53:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:02Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 2
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:02Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:02Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 2
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:02Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: 2@b24d87fe
    retryStartTime: "2027-01-02T06:53:02Z"
    sentTime: "2027-01-02T06:53:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
    name: tracked-closing-cleared-1-1-625d6f41
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
    uid: acd08396-d19a-4f46-b0e6-21d5e7f076f7
  spec:
    idempotencyKey: work-item:9c64b553-840d-41a9-ba82-1cfbcb856a1e:status:Cleared-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Completed: tracked-closing","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Completed:
        tracked-closing","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872726,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nCompleted
        by: admin\nWork item: released/tracked-closing"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796151600.000005/#ops@1796151600.000005
    payloadDigest: sha256:76187e08e77547179f54a9f3ecb4f7a4ef4f8f2f4c9d52dc51005f3a10404572
    providerName: editing
    transition: Cleared
    transitionTime: "2027-01-02T06:53:10Z"
    workItemRef:
      name: tracked-closing
      uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:10Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
    name: tracked-closing-cleared-1-1-93784fb8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
    uid: 34d179d9-bc10-408c-a920-311144da6a7e
  spec:
    idempotencyKey: work-item:9c64b553-840d-41a9-ba82-1cfbcb856a1e:status:Cleared-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"closed","title":"Completed: tracked-closing"}'
      contentType: application/json
      format: Ticket
      replyTo: 5@b24d87fe
    payloadDigest: sha256:468e8ad9de729300947c430a7cdb2a9fb5492f971de8d8285a793c49fe2c3f7c
    providerName: tickets
    transition: Cleared
    transitionTime: "2027-01-02T06:53:10Z"
    workItemRef:
      name: tracked-closing
      uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:10Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
    name: tracked-closing-overdue-1-d62c1d2d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
    uid: 757595d5-d783-4cda-bcce-eea92c032338
  spec:
    idempotencyKey: work-item:9c64b553-840d-41a9-ba82-1cfbcb856a1e:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-closing","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-closing","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872726,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-closing"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-closing -n released --due 2027-01-02T06:52:06Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-closing -n released --due 2027-01-02T06:52:06Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-closing -n released --due 2027-01-02T06:52:06Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-closing'
      format: Slack
    payloadDigest: sha256:5a160ffffd743a91c89f9659198706dc4525c3379c5a5cbb32d4989a3a610bf5
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-02T06:53:05Z"
    workItemRef:
      name: tracked-closing
      uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:06Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:06Z"
    firstAttemptTime: "2027-01-02T06:53:06Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:06Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:06Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:06Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:06Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796151600.000005/#ops@1796151600.000005
    retryStartTime: "2027-01-02T06:53:06Z"
    sentTime: "2027-01-02T06:53:06Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
    name: tracked-closing-overdue-1-ecb96935
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
    uid: 63cebaa7-9678-4203-b711-b503779362f1
  spec:
    idempotencyKey: work-item:9c64b553-840d-41a9-ba82-1cfbcb856a1e:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-closing"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:2ea2ef9c2c3073e15106976cd4c6248e653b3998f3bc16e9db954f6d659b4c55
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-02T06:53:05Z"
    workItemRef:
      name: tracked-closing
      uid: 9c64b553-840d-41a9-ba82-1cfbcb856a1e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:05Z"
      message: the receiver returned HTTP 201 and created the ticket 5
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:05Z"
    firstAttemptTime: "2027-01-02T06:53:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:05Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 5
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:05Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:05Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 5
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:05Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: 5@b24d87fe
    retryStartTime: "2027-01-02T06:53:05Z"
    sentTime: "2027-01-02T06:53:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
    name: tracked-completed-cleared-1-1-5334d4a3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
    uid: fd4c5ef0-5d6e-4908-b28d-9f10eadbe81d
  spec:
    idempotencyKey: work-item:b72094c5-3faa-4d1c-b3fb-303d81fc69db:status:Cleared-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"closed","title":"Completed: tracked-completed"}'
      contentType: application/json
      format: Ticket
      replyTo: 3@b24d87fe
    payloadDigest: sha256:18d9176a03f68b0ed772fe2ba2e559f568554cc1994647920965f19ac46f2e6d
    providerName: tickets
    transition: Cleared
    transitionTime: "2027-01-02T06:53:07Z"
    workItemRef:
      name: tracked-completed
      uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:07Z"
      message: the receiver returned HTTP 200 and updated the ticket 3 without a comment
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:07Z"
    firstAttemptTime: "2027-01-02T06:53:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:07Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 3 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:07Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:07Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 3 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:07Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: 3@b24d87fe
    retryStartTime: "2027-01-02T06:53:07Z"
    sentTime: "2027-01-02T06:53:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
    name: tracked-completed-cleared-1-1-a91853b2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
    uid: c4069380-538d-45d9-97c2-23ae4e9b1e0a
  spec:
    idempotencyKey: work-item:b72094c5-3faa-4d1c-b3fb-303d81fc69db:status:Cleared-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Completed: tracked-completed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Completed:
        tracked-completed","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872724,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nCompleted
        by: admin\nWork item: released/tracked-completed"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796137200.000003/#ops@1796137200.000003
    payloadDigest: sha256:d111337c420e406e61d73cf5abc91115bebd464bc945f1d1e2dedd41e1a11f6e
    providerName: editing
    transition: Cleared
    transitionTime: "2027-01-02T06:53:07Z"
    workItemRef:
      name: tracked-completed
      uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:09Z"
    firstAttemptTime: "2027-01-02T06:53:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:09Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:09Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:09Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:09Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796137200.000003/#ops@1796137200.000003
    retryStartTime: "2027-01-02T06:53:09Z"
    sentTime: "2027-01-02T06:53:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
    name: tracked-completed-overdue-1-4694f63d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
    uid: 8b6669cc-6f4b-4bbe-9ddb-f6174bfa574b
  spec:
    idempotencyKey: work-item:b72094c5-3faa-4d1c-b3fb-303d81fc69db:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-completed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-completed","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872724,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-completed"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-completed -n released --due 2027-01-02T06:52:04Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-completed -n released --due 2027-01-02T06:52:04Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-completed -n released --due 2027-01-02T06:52:04Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-completed'
      format: Slack
    payloadDigest: sha256:0f933b5c6483c3798db779a9fe14a7942198959772af16f03d41358da58dd697
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-02T06:53:03Z"
    workItemRef:
      name: tracked-completed
      uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:04Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:04Z"
    firstAttemptTime: "2027-01-02T06:53:04Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:04Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:04Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:04Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:04Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796137200.000003/#ops@1796137200.000003
    retryStartTime: "2027-01-02T06:53:04Z"
    sentTime: "2027-01-02T06:53:04Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
    name: tracked-completed-overdue-1-8d2ee390
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
    uid: 55ec3c86-e9f7-4069-aa07-3081bc217b8f
  spec:
    idempotencyKey: work-item:b72094c5-3faa-4d1c-b3fb-303d81fc69db:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-completed"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:0b0469d575a97f1be4c8431d9339a72aa13415fc893505fc9e4cbb9706f60b63
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-02T06:53:03Z"
    workItemRef:
      name: tracked-completed
      uid: b72094c5-3faa-4d1c-b3fb-303d81fc69db
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:03Z"
      message: the receiver returned HTTP 201 and created the ticket 3
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:03Z"
    firstAttemptTime: "2027-01-02T06:53:03Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:03Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 3
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:03Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:03Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 3
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:03Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: 3@b24d87fe
    retryStartTime: "2027-01-02T06:53:03Z"
    sentTime: "2027-01-02T06:53:03Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 70c6d24a-4166-4c81-be6f-69dfb6652d7a
    name: tracked-held-overdue-1-4c5d1389
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-held
      uid: 70c6d24a-4166-4c81-be6f-69dfb6652d7a
    uid: 5b2d6f95-3923-440e-bd29-9c48f9b762a5
  spec:
    idempotencyKey: work-item:70c6d24a-4166-4c81-be6f-69dfb6652d7a:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-held"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:096ac236bcbe891ba6b7eb9da91f3e5d13c05627ca8245453694e171e1be6eb6
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-02T06:53:09Z"
    workItemRef:
      name: tracked-held
      uid: 70c6d24a-4166-4c81-be6f-69dfb6652d7a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:09Z"
      message: 'no response was received: EOF; close the ticket if it exists, and
        run `kubectl workitem -n released outbox replay tracked-held-overdue-1-4c5d1389`'
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:09Z"
      message: 'no response was received: EOF; close the ticket if it exists, and
        run `kubectl workitem -n released outbox replay tracked-held-overdue-1-4c5d1389`'
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2027-01-02T06:53:09Z"
    firstAttemptTime: "2027-01-02T06:53:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:09Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      message: 'no response was received: EOF'
      number: 1
      outcome: Ambiguous
      reason: ConnectionLost
      startTime: "2027-01-02T06:53:09Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:09Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      message: 'no response was received: EOF'
      number: 1
      outcome: Ambiguous
      reason: ConnectionLost
      startTime: "2027-01-02T06:53:09Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Held
    retryStartTime: "2027-01-02T06:53:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4b6e1176-dbdc-46df-ab93-e9aa738bec14
    name: tracked-open-overdue-1-8ef3b319
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-open
      uid: 4b6e1176-dbdc-46df-ab93-e9aa738bec14
    uid: a0db171c-4a88-4b04-b4cd-6b366392687a
  spec:
    idempotencyKey: work-item:4b6e1176-dbdc-46df-ab93-e9aa738bec14:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-open","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-open","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872723,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-open"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-open -n released --due 2027-01-02T06:52:03Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-open -n released --due 2027-01-02T06:52:03Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-open -n released --due 2027-01-02T06:52:03Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-open'
      format: Slack
    payloadDigest: sha256:c1a4ff9546c64e92b7aac16b74fa080fe075c8e2f3da1e967244861ba62bdea2
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-02T06:53:02Z"
    workItemRef:
      name: tracked-open
      uid: 4b6e1176-dbdc-46df-ab93-e9aa738bec14
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:02Z"
    firstAttemptTime: "2027-01-02T06:53:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:02Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:02Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:02Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:02Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796122800.000001/#ops@1796122800.000001
    retryStartTime: "2027-01-02T06:53:02Z"
    sentTime: "2027-01-02T06:53:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4b6e1176-dbdc-46df-ab93-e9aa738bec14
    name: tracked-open-overdue-1-c3d06c6c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-open
      uid: 4b6e1176-dbdc-46df-ab93-e9aa738bec14
    uid: 2043c05a-7fec-4b87-97c4-243f16165985
  spec:
    idempotencyKey: work-item:4b6e1176-dbdc-46df-ab93-e9aa738bec14:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-open"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:5b222d7933c04b4d3a85fa6722745df4a9ab843241f37571e8ac57c345af7710
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-02T06:53:02Z"
    workItemRef:
      name: tracked-open
      uid: 4b6e1176-dbdc-46df-ab93-e9aa738bec14
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:02Z"
      message: the receiver returned HTTP 201 and created the ticket 1
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:02Z"
    firstAttemptTime: "2027-01-02T06:53:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:02Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 1
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:02Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:02Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 1
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:02Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: 1@b24d87fe
    retryStartTime: "2027-01-02T06:53:02Z"
    sentTime: "2027-01-02T06:53:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2ec3732c-46b9-4d3d-9634-16609cd21cfd
    name: tracked-pending-overdue-1-37dad0e8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-pending
      uid: 2ec3732c-46b9-4d3d-9634-16609cd21cfd
    uid: c13529d9-de16-464e-9071-cf7cc3372d4b
  spec:
    idempotencyKey: work-item:2ec3732c-46b9-4d3d-9634-16609cd21cfd:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-pending","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-pending","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872731,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-pending"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-pending -n released --due 2027-01-02T06:52:11Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-pending -n released --due 2027-01-02T06:52:11Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-pending -n released --due 2027-01-02T06:52:11Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-pending'
      format: Slack
    payloadDigest: sha256:05428718e3558eae7af32c50b8f3e76089f62005c89b8cfd9c9550e1aa6e5243
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-02T06:53:10Z"
    workItemRef:
      name: tracked-pending
      uid: 2ec3732c-46b9-4d3d-9634-16609cd21cfd
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:10Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2ec3732c-46b9-4d3d-9634-16609cd21cfd
    name: tracked-pending-overdue-1-65d8b7a1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-pending
      uid: 2ec3732c-46b9-4d3d-9634-16609cd21cfd
    uid: 3e6f41fa-01f9-4dc5-b58b-92c512268bc4
  spec:
    idempotencyKey: work-item:2ec3732c-46b9-4d3d-9634-16609cd21cfd:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-pending"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:63c5db02c1a2febe8069bff95bd2927cb9734c4c2647d29abcf976e95b90b6de
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-02T06:53:10Z"
    workItemRef:
      name: tracked-pending
      uid: 2ec3732c-46b9-4d3d-9634-16609cd21cfd
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:53:10Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:53:10Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:08Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
    name: tracked-renewed-cleared-1-1-1b39dd16
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
    uid: 1ebd26e5-056f-483e-81ba-e8ee0818fc9b
  spec:
    idempotencyKey: work-item:bbe8873c-b818-4da2-9bcc-9ae09d64cb0f:status:Cleared-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Completed: tracked-renewed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Completed:
        tracked-renewed","style":{"bold":true}},{"type":"text","text":"\nNext due:
        Sunday, 2 January 2028, 06:52 UTC\nCompleted by: admin\nWork item: released/tracked-renewed"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796144400.000004/#ops@1796144400.000004
    payloadDigest: sha256:42585c51064c5acb0b1312ba17ecb4833b4cf83c9a1729930c2d52e2a99de225
    providerName: editing
    transition: Cleared
    transitionTime: "2027-01-02T06:53:07Z"
    workItemRef:
      name: tracked-renewed
      uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:08Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:08Z"
    firstAttemptTime: "2027-01-02T06:53:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:08Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:08Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:08Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:08Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796144400.000004/#ops@1796144400.000004
    retryStartTime: "2027-01-02T06:53:08Z"
    sentTime: "2027-01-02T06:53:08Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:08Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
    name: tracked-renewed-cleared-1-1-371274fe
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
    uid: 268bfd3d-503e-44fa-ad1b-2d35f5ad9932
  spec:
    idempotencyKey: work-item:bbe8873c-b818-4da2-9bcc-9ae09d64cb0f:status:Cleared-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"closed","title":"Completed: tracked-renewed"}'
      contentType: application/json
      format: Ticket
      replyTo: 4@b24d87fe
    payloadDigest: sha256:c4c9ea01f5555694fe3e5a73933da01586d21e3a6ec4acd49b902c2916d88b2a
    providerName: tickets
    transition: Cleared
    transitionTime: "2027-01-02T06:53:07Z"
    workItemRef:
      name: tracked-renewed
      uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:08Z"
      message: the receiver returned HTTP 200 and updated the ticket 4 without a comment
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:08Z"
    firstAttemptTime: "2027-01-02T06:53:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:08Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 4 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:08Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:08Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 4 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:08Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: 4@b24d87fe
    retryStartTime: "2027-01-02T06:53:08Z"
    sentTime: "2027-01-02T06:53:08Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
    name: tracked-renewed-overdue-1-4c63f816
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
    uid: a1ceabe4-7876-4486-8110-afb783ff26bb
  spec:
    idempotencyKey: work-item:bbe8873c-b818-4da2-9bcc-9ae09d64cb0f:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-renewed"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:7e9e8c376b8ec2e4391a0a1f0cfc5a1de202e65a4408dfe2f2d32bcf41d90fa9
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-02T06:53:04Z"
    workItemRef:
      name: tracked-renewed
      uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:04Z"
      message: the receiver returned HTTP 201 and created the ticket 4
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:04Z"
    firstAttemptTime: "2027-01-02T06:53:04Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:04Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 4
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:04Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:04Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 4
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:04Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: 4@b24d87fe
    retryStartTime: "2027-01-02T06:53:04Z"
    sentTime: "2027-01-02T06:53:04Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:53:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
    name: tracked-renewed-overdue-1-9ae7c960
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
    uid: 438b4b52-a2f6-42fe-aed3-6ba016795eea
  spec:
    idempotencyKey: work-item:bbe8873c-b818-4da2-9bcc-9ae09d64cb0f:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-renewed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-renewed","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798872725,"format":"{date_long},
        {time}","fallback":"Saturday, 2 January 2027, 06:52 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-renewed"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-renewed -n released --due 2027-01-02T06:52:05Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-renewed -n released --due 2027-01-02T06:52:05Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-renewed -n released --due 2027-01-02T06:52:05Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-renewed'
      format: Slack
    payloadDigest: sha256:be2358568b99c2cbe26e70e2683b98dec8825a52364206285482f79495d4d6f6
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-02T06:53:04Z"
    workItemRef:
      name: tracked-renewed
      uid: bbe8873c-b818-4da2-9bcc-9ae09d64cb0f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:53:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-02T06:53:05Z"
    firstAttemptTime: "2027-01-02T06:53:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:53:05Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:05Z"
    lastAttempt:
      finishTime: "2027-01-02T06:53:05Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-02T06:53:05Z"
    observedCorrectionTime: "2027-01-02T06:53:02Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796144400.000004/#ops@1796144400.000004
    retryStartTime: "2027-01-02T06:53:05Z"
    sentTime: "2027-01-02T06:53:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: fed2dc95-7c48-4657-8887-37c8a366a0ab
    name: waits-for-failing-overdue-1-795372a2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-failing
      uid: fed2dc95-7c48-4657-8887-37c8a366a0ab
    uid: 4ae53979-1bfd-4061-a67b-89f1d362d4de
  spec:
    idempotencyKey: work-item:fed2dc95-7c48-4657-8887-37c8a366a0ab:status:Overdue:1:failing
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:fed2dc95-7c48-4657-8887-37c8a366a0ab:status:Overdue:1:failing","source":"/namespaces/released/workitems/waits-for-failing","type":"dev.workitem.overdue.v1","subject":"waits-for-failing","time":"2027-01-02T06:54:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-failing","uid":"fed2dc95-7c48-4657-8887-37c8a366a0ab","title":"Do
        waits-for-failing","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-failing","shortID":"795372a2c0530de5fbfe14dc"}}'
      format: Webhook
    payloadDigest: sha256:551f28dfe6e4d2c923500a5816b7ee6592ff2d22478e4db55afd3e07caff2987
    providerName: failing
    transition: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    workItemRef:
      name: waits-for-failing
      uid: fed2dc95-7c48-4657-8887-37c8a366a0ab
  status:
    attempts: 3
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the receiver returned HTTP 500
      observedGeneration: 1
      reason: ServerError
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the receiver returned HTTP 500
      observedGeneration: 1
      reason: ServerError
      status: "True"
      type: Reconciling
    firstAttemptTime: "2027-01-02T06:54:18Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:54:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-02T06:54:18Z"
    - finishTime: "2027-01-02T06:54:24Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 2
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-02T06:54:24Z"
    - finishTime: "2027-01-02T06:54:30Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 3
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-02T06:54:30Z"
    lastAttempt:
      finishTime: "2027-01-02T06:54:30Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 3
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-02T06:54:30Z"
    nextAttemptTime: "2027-01-02T06:54:36Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-02T06:54:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e45bcf91-0eb5-4a1a-bcba-5badbe5f5589
    name: waits-for-gone-overdue-1-b53a636a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-gone
      uid: e45bcf91-0eb5-4a1a-bcba-5badbe5f5589
    uid: e493c562-e731-4d4b-8b1a-0180ba518892
  spec:
    idempotencyKey: work-item:e45bcf91-0eb5-4a1a-bcba-5badbe5f5589:status:Overdue:1:gone
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:e45bcf91-0eb5-4a1a-bcba-5badbe5f5589:status:Overdue:1:gone","source":"/namespaces/released/workitems/waits-for-gone","type":"dev.workitem.overdue.v1","subject":"waits-for-gone","time":"2027-01-02T06:54:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-gone","uid":"e45bcf91-0eb5-4a1a-bcba-5badbe5f5589","title":"Do
        waits-for-gone","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-gone","shortID":"b53a636a96c3f77fe90f6513"}}'
      format: Webhook
    payloadDigest: sha256:e5abc4034aa0b500568267c7887d0b555bf5890a0b2d970b0e7647402075f5da
    providerName: gone
    transition: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    workItemRef:
      name: waits-for-gone
      uid: e45bcf91-0eb5-4a1a-bcba-5badbe5f5589
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the receiver returned HTTP 410
      observedGeneration: 1
      reason: EndpointGone
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the receiver returned HTTP 410
      observedGeneration: 1
      reason: EndpointGone
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:54:19Z"
    firstAttemptTime: "2027-01-02T06:54:19Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:54:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 410
      message: the receiver returned HTTP 410
      number: 1
      outcome: Rejected
      reason: EndpointGone
      startTime: "2027-01-02T06:54:19Z"
    lastAttempt:
      finishTime: "2027-01-02T06:54:19Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 410
      message: the receiver returned HTTP 410
      number: 1
      outcome: Rejected
      reason: EndpointGone
      startTime: "2027-01-02T06:54:19Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-02T06:54:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 611e4b8f-cbfb-41ba-bb98-9b87eee510cd
    name: waits-for-gone-too-overdue-1-f8d2241b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-gone-too
      uid: 611e4b8f-cbfb-41ba-bb98-9b87eee510cd
    uid: 2136a4f8-fb96-4eec-b2ba-6ab43008fa65
  spec:
    idempotencyKey: work-item:611e4b8f-cbfb-41ba-bb98-9b87eee510cd:status:Overdue:1:gone
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:611e4b8f-cbfb-41ba-bb98-9b87eee510cd:status:Overdue:1:gone","source":"/namespaces/released/workitems/waits-for-gone-too","type":"dev.workitem.overdue.v1","subject":"waits-for-gone-too","time":"2027-01-02T06:54:19Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-gone-too","uid":"611e4b8f-cbfb-41ba-bb98-9b87eee510cd","title":"Do
        waits-for-gone-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:20Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-gone-too","shortID":"f8d2241b1715aaba35ba76e3"}}'
      format: Webhook
    payloadDigest: sha256:b31970219085cf2d41e292b8dba47e42f1ceb9092d153b617902cbd8de625d2b
    providerName: gone
    transition: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    workItemRef:
      name: waits-for-gone-too
      uid: 611e4b8f-cbfb-41ba-bb98-9b87eee510cd
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: 'the NotificationProvider gone is not Ready: EndpointGone'
      observedGeneration: 1
      reason: ProviderNotReady
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: 'the NotificationProvider gone is not Ready: EndpointGone'
      observedGeneration: 1
      reason: ProviderNotReady
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:54:19Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9abe77a5-20a5-43fa-9fbb-71d271a313bb
    name: waits-for-holding-overdue-1-5f110fab
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-holding
      uid: 9abe77a5-20a5-43fa-9fbb-71d271a313bb
    uid: ebb06fcc-4354-481e-96c5-113c4b0d552c
  spec:
    idempotencyKey: work-item:9abe77a5-20a5-43fa-9fbb-71d271a313bb:status:Overdue:1:holding
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:9abe77a5-20a5-43fa-9fbb-71d271a313bb:status:Overdue:1:holding","source":"/namespaces/released/workitems/waits-for-holding","type":"dev.workitem.overdue.v1","subject":"waits-for-holding","time":"2027-01-02T06:54:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-holding","uid":"9abe77a5-20a5-43fa-9fbb-71d271a313bb","title":"Do
        waits-for-holding","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-holding","shortID":"5f110fab4e3cecb702405052"}}'
      format: Webhook
    payloadDigest: sha256:c954e13a1d99dfa27bab59c8f592e393b7f81e2e83f0f5d5c0f5e195b2349de1
    providerName: holding
    transition: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    workItemRef:
      name: waits-for-holding
      uid: 9abe77a5-20a5-43fa-9fbb-71d271a313bb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the receiver returned HTTP 500; to send the notification again, run
        `kubectl workitem -n released outbox replay waits-for-holding-overdue-1-5f110fab`;
        if it has arrived, run `kubectl workitem -n released outbox resolve waits-for-holding-overdue-1-5f110fab
        --mark sent --reason "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the receiver returned HTTP 500; to send the notification again, run
        `kubectl workitem -n released outbox replay waits-for-holding-overdue-1-5f110fab`;
        if it has arrived, run `kubectl workitem -n released outbox resolve waits-for-holding-overdue-1-5f110fab
        --mark sent --reason "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2027-01-02T06:54:18Z"
    firstAttemptTime: "2027-01-02T06:54:18Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:54:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-02T06:54:18Z"
    lastAttempt:
      finishTime: "2027-01-02T06:54:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-02T06:54:18Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Held
    retryStartTime: "2027-01-02T06:54:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f8caf0c2-801e-461b-a7c5-e6b786a0f095
    name: waits-for-limited-overdue-1-d4f99ce4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-limited
      uid: f8caf0c2-801e-461b-a7c5-e6b786a0f095
    uid: 0bd8ce6b-027f-4a6d-9d32-8cf19eecff25
  spec:
    idempotencyKey: work-item:f8caf0c2-801e-461b-a7c5-e6b786a0f095:status:Overdue:1:limited
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f8caf0c2-801e-461b-a7c5-e6b786a0f095:status:Overdue:1:limited","source":"/namespaces/released/workitems/waits-for-limited","type":"dev.workitem.overdue.v1","subject":"waits-for-limited","time":"2027-01-02T06:54:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-limited","uid":"f8caf0c2-801e-461b-a7c5-e6b786a0f095","title":"Do
        waits-for-limited","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-limited","shortID":"d4f99ce41b05feeadb2cac72"}}'
      format: Webhook
    payloadDigest: sha256:20ccb910fd67cb98dd6649fb74991de032e3bc45de5216006a56bbd0d24e5f3d
    providerName: limited
    transition: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    workItemRef:
      name: waits-for-limited
      uid: f8caf0c2-801e-461b-a7c5-e6b786a0f095
  status:
    attempts: 3
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the receiver returned HTTP 429
      observedGeneration: 1
      reason: RateLimited
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the receiver returned HTTP 429
      observedGeneration: 1
      reason: RateLimited
      status: "True"
      type: Reconciling
    firstAttemptTime: "2027-01-02T06:54:18Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:54:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 1
      outcome: Rejected
      reason: RateLimited
      startTime: "2027-01-02T06:54:18Z"
    - finishTime: "2027-01-02T06:54:24Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 2
      outcome: Rejected
      reason: RateLimited
      startTime: "2027-01-02T06:54:24Z"
    - finishTime: "2027-01-02T06:54:30Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 3
      outcome: Rejected
      reason: RateLimited
      startTime: "2027-01-02T06:54:30Z"
    lastAttempt:
      finishTime: "2027-01-02T06:54:30Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 3
      outcome: Rejected
      reason: RateLimited
      startTime: "2027-01-02T06:54:30Z"
    nextAttemptTime: "2027-01-02T06:54:36Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-02T06:54:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a7c68148-88ba-4979-97d6-355ae9e79c7f
    name: waits-for-not-found-overdue-1-4fe26d35
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-not-found
      uid: a7c68148-88ba-4979-97d6-355ae9e79c7f
    uid: 137d7273-7d48-42dd-bc64-8416f120a753
  spec:
    idempotencyKey: work-item:a7c68148-88ba-4979-97d6-355ae9e79c7f:status:Overdue:1:not-found
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:a7c68148-88ba-4979-97d6-355ae9e79c7f:status:Overdue:1:not-found","source":"/namespaces/released/workitems/waits-for-not-found","type":"dev.workitem.overdue.v1","subject":"waits-for-not-found","time":"2027-01-02T06:54:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-not-found","uid":"a7c68148-88ba-4979-97d6-355ae9e79c7f","title":"Do
        waits-for-not-found","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-not-found","shortID":"4fe26d35c0301a73725837ef"}}'
      format: Webhook
    payloadDigest: sha256:a8f875063585534f11af165fdac3d44f01fcc0cc6cf8b231aee2cc0c5c0e472f
    providerName: not-found
    transition: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    workItemRef:
      name: waits-for-not-found
      uid: a7c68148-88ba-4979-97d6-355ae9e79c7f
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "True"
      type: Reconciling
    excusedSeconds: 12
    excusedSince: "2027-01-02T06:54:30Z"
    firstAttemptTime: "2027-01-02T06:54:18Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:54:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-02T06:54:18Z"
    - finishTime: "2027-01-02T06:54:30Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 2
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-02T06:54:30Z"
    lastAttempt:
      finishTime: "2027-01-02T06:54:30Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 2
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-02T06:54:30Z"
    nextAttemptTime: "2027-01-02T06:54:36Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-02T06:54:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3ba9fc37-4a90-49d5-8323-849ae87bc34b
    name: waits-for-not-found-too-overdue-1-01fee2f5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-not-found-too
      uid: 3ba9fc37-4a90-49d5-8323-849ae87bc34b
    uid: 4abb8f7b-bece-4488-9304-a08b153fe070
  spec:
    idempotencyKey: work-item:3ba9fc37-4a90-49d5-8323-849ae87bc34b:status:Overdue:1:not-found
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:3ba9fc37-4a90-49d5-8323-849ae87bc34b:status:Overdue:1:not-found","source":"/namespaces/released/workitems/waits-for-not-found-too","type":"dev.workitem.overdue.v1","subject":"waits-for-not-found-too","time":"2027-01-02T06:54:19Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-not-found-too","uid":"3ba9fc37-4a90-49d5-8323-849ae87bc34b","title":"Do
        waits-for-not-found-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:20Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-not-found-too","shortID":"01fee2f5ff11760a726f202e"}}'
      format: Webhook
    payloadDigest: sha256:91e601189c6725bcec841b4914d4b383ffdfeb19d3ca1c8eb51cc543050859d2
    providerName: not-found
    transition: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    workItemRef:
      name: waits-for-not-found-too
      uid: 3ba9fc37-4a90-49d5-8323-849ae87bc34b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:54:24Z"
    firstAttemptTime: "2027-01-02T06:54:24Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:54:24Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-02T06:54:24Z"
    lastAttempt:
      finishTime: "2027-01-02T06:54:24Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-02T06:54:24Z"
    nextAttemptTime: "2027-01-02T06:54:30Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-02T06:54:24Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 51b574b1-e317-4e8c-b942-e1062eb86790
    name: waits-for-refusing-overdue-1-ca0d393d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-refusing
      uid: 51b574b1-e317-4e8c-b942-e1062eb86790
    uid: 1167a940-dcb3-400a-a645-0b0d82312b16
  spec:
    idempotencyKey: work-item:51b574b1-e317-4e8c-b942-e1062eb86790:status:Overdue:1:refusing
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:51b574b1-e317-4e8c-b942-e1062eb86790:status:Overdue:1:refusing","source":"/namespaces/released/workitems/waits-for-refusing","type":"dev.workitem.overdue.v1","subject":"waits-for-refusing","time":"2027-01-02T06:54:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-refusing","uid":"51b574b1-e317-4e8c-b942-e1062eb86790","title":"Do
        waits-for-refusing","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-refusing","shortID":"ca0d393d0e8d39995aea1002"}}'
      format: Webhook
    payloadDigest: sha256:f1316b6f47af14fabcb037b5eedd5eb8e2065c8cbd13f077b04cfb67898bff7f
    providerName: refusing
    transition: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    workItemRef:
      name: waits-for-refusing
      uid: 51b574b1-e317-4e8c-b942-e1062eb86790
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: 'the receiver returned HTTP 400; a replay sends the same 653 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        waits-for-refusing-overdue-1-ca0d393d`. To send a new message instead, run
        `kubectl workitem -n released snooze waits-for-refusing --for 1m`: the item
        becomes overdue again and all its providers are notified again'
      observedGeneration: 1
      reason: Refused
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:23Z"
      message: 'the receiver returned HTTP 400; a replay sends the same 653 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        waits-for-refusing-overdue-1-ca0d393d`. To send a new message instead, run
        `kubectl workitem -n released snooze waits-for-refusing --for 1m`: the item
        becomes overdue again and all its providers are notified again'
      observedGeneration: 1
      reason: Refused
      status: "True"
      type: Stalled
    finishedTime: "2027-01-02T06:54:23Z"
    firstAttemptTime: "2027-01-02T06:54:18Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:54:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-02T06:54:18Z"
    lastAttempt:
      finishTime: "2027-01-02T06:54:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-02T06:54:18Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: DeadLettered
    retryStartTime: "2027-01-02T06:54:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 251a6053-e130-499a-830a-da2989f23b63
    name: waits-for-silent-overdue-1-a2f4764d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-silent
      uid: 251a6053-e130-499a-830a-da2989f23b63
    uid: 4242ff23-6b93-4277-8658-7894b78a3910
  spec:
    idempotencyKey: work-item:251a6053-e130-499a-830a-da2989f23b63:status:Overdue:1:silent
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:251a6053-e130-499a-830a-da2989f23b63:status:Overdue:1:silent","source":"/namespaces/released/workitems/waits-for-silent","type":"dev.workitem.overdue.v1","subject":"waits-for-silent","time":"2027-01-02T06:54:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-silent","uid":"251a6053-e130-499a-830a-da2989f23b63","title":"Do
        waits-for-silent","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-silent","shortID":"a2f4764d30ee4a8c32449bc0"}}'
      format: Webhook
    payloadDigest: sha256:392c4f1a06cce6f304e52f6826442c79c12c6caa05e53fd8a6e98b01f4a905a1
    providerName: silent
    transition: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    workItemRef:
      name: waits-for-silent
      uid: 251a6053-e130-499a-830a-da2989f23b63
  status:
    observedGeneration: -1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8e9d106a-caf4-4a9c-8916-d4853dd5a911
    name: waits-for-silent-too-overdue-1-dffb2003
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-silent-too
      uid: 8e9d106a-caf4-4a9c-8916-d4853dd5a911
    uid: 0be1a4da-796d-449b-b8ee-579259dec2d5
  spec:
    idempotencyKey: work-item:8e9d106a-caf4-4a9c-8916-d4853dd5a911:status:Overdue:1:silent
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8e9d106a-caf4-4a9c-8916-d4853dd5a911:status:Overdue:1:silent","source":"/namespaces/released/workitems/waits-for-silent-too","type":"dev.workitem.overdue.v1","subject":"waits-for-silent-too","time":"2027-01-02T06:54:19Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-silent-too","uid":"8e9d106a-caf4-4a9c-8916-d4853dd5a911","title":"Do
        waits-for-silent-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:20Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-silent-too","shortID":"dffb200389e9437b396c0de1"}}'
      format: Webhook
    payloadDigest: sha256:e057630a6aad8ffdc9dbb85a1a41eeeb650741536e5109011eb26016185accaa
    providerName: silent
    transition: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    workItemRef:
      name: waits-for-silent-too
      uid: 8e9d106a-caf4-4a9c-8916-d4853dd5a911
  status:
    observedGeneration: -1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 324a9b47-2a2e-4f82-b468-0586f415d29a
    name: waits-for-suspended-overdue-1-351dcaff
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-suspended
      uid: 324a9b47-2a2e-4f82-b468-0586f415d29a
    uid: 265dd45c-c935-4f69-96be-814d682ce5ae
  spec:
    idempotencyKey: work-item:324a9b47-2a2e-4f82-b468-0586f415d29a:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:324a9b47-2a2e-4f82-b468-0586f415d29a:status:Overdue:1:suspended","source":"/namespaces/released/workitems/waits-for-suspended","type":"dev.workitem.overdue.v1","subject":"waits-for-suspended","time":"2027-01-02T06:54:19Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-suspended","uid":"324a9b47-2a2e-4f82-b468-0586f415d29a","title":"Do
        waits-for-suspended","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:20Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-suspended","shortID":"351dcaff7e4e7ece55cbb904"}}'
      format: Webhook
    payloadDigest: sha256:6ac4235289f0871e86d77cb0452c34f6f20338690b915e7673dbcc33920de576
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    workItemRef:
      name: waits-for-suspended
      uid: 324a9b47-2a2e-4f82-b468-0586f415d29a
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:54:19Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 49f980e1-c148-41fb-93fd-a8f5e0632eef
    name: waits-for-suspended-too-overdue-1-fcecc7d6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-suspended-too
      uid: 49f980e1-c148-41fb-93fd-a8f5e0632eef
    uid: 7308bc43-ce1b-40c4-b933-f227ed3e98fe
  spec:
    idempotencyKey: work-item:49f980e1-c148-41fb-93fd-a8f5e0632eef:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:49f980e1-c148-41fb-93fd-a8f5e0632eef:status:Overdue:1:suspended","source":"/namespaces/released/workitems/waits-for-suspended-too","type":"dev.workitem.overdue.v1","subject":"waits-for-suspended-too","time":"2027-01-02T06:54:19Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-suspended-too","uid":"49f980e1-c148-41fb-93fd-a8f5e0632eef","title":"Do
        waits-for-suspended-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:20Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-suspended-too","shortID":"fcecc7d608bbcbb0d9215b77"}}'
      format: Webhook
    payloadDigest: sha256:5c8f4df5aa8702b73d7b4f00cd5706bfe7f29cc9dcc2a6bf81d558443cf9b73f
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    workItemRef:
      name: waits-for-suspended-too
      uid: 49f980e1-c148-41fb-93fd-a8f5e0632eef
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:54:19Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0912d1f6-fa3b-4a37-b9b7-113bfea9a530
    name: waits-for-unauthorized-overdue-1-5261c42e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-unauthorized
      uid: 0912d1f6-fa3b-4a37-b9b7-113bfea9a530
    uid: a33b291e-0d8a-4c6e-99a0-48570926fcad
  spec:
    idempotencyKey: work-item:0912d1f6-fa3b-4a37-b9b7-113bfea9a530:status:Overdue:1:unauthorized
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:0912d1f6-fa3b-4a37-b9b7-113bfea9a530:status:Overdue:1:unauthorized","source":"/namespaces/released/workitems/waits-for-unauthorized","type":"dev.workitem.overdue.v1","subject":"waits-for-unauthorized","time":"2027-01-02T06:54:18Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-unauthorized","uid":"0912d1f6-fa3b-4a37-b9b7-113bfea9a530","title":"Do
        waits-for-unauthorized","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:19Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-unauthorized","shortID":"5261c42ebb846382bc9f0615"}}'
      format: Webhook
    payloadDigest: sha256:0109dea163c49b29a7188b66be87ffb834763e5b7ab5bd097c82425822f384c6
    providerName: unauthorized
    transition: Overdue
    transitionTime: "2027-01-02T06:54:18Z"
    workItemRef:
      name: waits-for-unauthorized
      uid: 0912d1f6-fa3b-4a37-b9b7-113bfea9a530
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:18Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "True"
      type: Reconciling
    excusedSeconds: 12
    excusedSince: "2027-01-02T06:54:30Z"
    firstAttemptTime: "2027-01-02T06:54:18Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:54:18Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-02T06:54:18Z"
    - finishTime: "2027-01-02T06:54:30Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 2
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-02T06:54:30Z"
    lastAttempt:
      finishTime: "2027-01-02T06:54:30Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 2
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-02T06:54:30Z"
    nextAttemptTime: "2027-01-02T06:54:36Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-02T06:54:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-02T06:54:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 44c6fcac-a275-4ac6-8cb1-35bfd70eec78
    name: waits-for-unauthorized-too-overdue-1-156351a3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-unauthorized-too
      uid: 44c6fcac-a275-4ac6-8cb1-35bfd70eec78
    uid: 98e00f6a-c0ee-4d5e-9e25-7a553b37f696
  spec:
    idempotencyKey: work-item:44c6fcac-a275-4ac6-8cb1-35bfd70eec78:status:Overdue:1:unauthorized
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:44c6fcac-a275-4ac6-8cb1-35bfd70eec78:status:Overdue:1:unauthorized","source":"/namespaces/released/workitems/waits-for-unauthorized-too","type":"dev.workitem.overdue.v1","subject":"waits-for-unauthorized-too","time":"2027-01-02T06:54:19Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-unauthorized-too","uid":"44c6fcac-a275-4ac6-8cb1-35bfd70eec78","title":"Do
        waits-for-unauthorized-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T06:53:20Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-unauthorized-too","shortID":"156351a3cd045c9cbda85868"}}'
      format: Webhook
    payloadDigest: sha256:1821d77ac412547f2e17a093e6acb702b1d99161e579bb4fd2b94f2fa3fe6164
    providerName: unauthorized
    transition: Overdue
    transitionTime: "2027-01-02T06:54:19Z"
    workItemRef:
      name: waits-for-unauthorized-too
      uid: 44c6fcac-a275-4ac6-8cb1-35bfd70eec78
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-02T06:54:19Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-02T06:54:24Z"
    firstAttemptTime: "2027-01-02T06:54:24Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-02T06:54:24Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-02T06:54:24Z"
    lastAttempt:
      finishTime: "2027-01-02T06:54:24Z"
      holder: vm_5ea6dc0c-55ea-4724-89ee-0134bfefe995
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-02T06:54:24Z"
    nextAttemptTime: "2027-01-02T06:54:30Z"
    observedCorrectionTime: "2027-01-02T06:50:47Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-02T06:54:24Z"
